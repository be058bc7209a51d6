//! Commands for closing the books, and the record of how far that has come. All of them need
//! feature level 3.

use crate::calendar::LocalDate;
use crate::city::City;
use crate::entry::{Actor, Stamp};
use crate::ledger::booking::{hand_in_cash, pay_tax};
use crate::ledger::{HandInCash, PayTax};
use crate::order::case::inconsistent;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::paper::IssueInvoices;
use crate::paper::invoice::issue_invoices;
use crate::payout::*;
use crate::refund::HandOverRefund;
use crate::refund::hand_over::hand_over_refund;
use crate::sales::past::count_past;
use crate::sales::{CountPast, PastCursor};
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Progress of the city's bookkeeping.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Books {
    /// Next records from below feature level 3 to add to the daily sums.
    pub past: PastCursor,
    /// First day of the next month to invoice. `None` until the past is counted.
    pub next_invoices: Option<LocalDate>,
    /// Log index of the last payout, failed payout or hand-in of cash.
    pub payout_index: u64,
    /// Log index of the last payout run.
    pub run_index: u64,
}

impl Books {
    /// Books of a city without a past.
    pub(crate) fn of_new_city(at: Timestamp, time_zone: &str) -> Self {
        let month = LocalDate::of_entry(at, time_zone).month_start();
        Self { past: PastCursor::Done, next_invoices: Some(month), ..Self::default() }
    }

    /// Loads the books of the city.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn of(city: &impl View) -> Result<Self, Unreadable> {
        Ok(city.books()?.map(Arc::unwrap_or_clone).unwrap_or_default())
    }
}

impl Changes {
    /// Records that balances were paid, which makes earlier previews of a run invalid.
    pub(crate) fn note_payout(&mut self, city: &impl View) -> Result<(), Unreadable> {
        let books = Books { payout_index: self.stamp().index, ..Books::of(city)? };
        self.write(Write::Books(Arc::new(books)));
        Ok(())
    }
}

/// Loads the city, which exists once there is money to book.
pub(crate) fn founded(city: &impl View) -> Result<Arc<City>, Unreadable> {
    city.city()?.ok_or_else(|| inconsistent("money is booked without a city"))
}

/// A command about payouts, papers, cash or sums.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum BooksCommand {
    SetCommission(SetCommission),
    SetBankAccount(SetBankAccount),
    SetConnectAccount(SetConnectAccount),
    ConfirmConnectAccount(ConfirmConnectAccount),
    MakeRun(MakeRun),
    ReleaseRun(ReleaseRun),
    DownloadFile(DownloadFile),
    SettleRun(SettleRun),
    SettlePayout(SettlePayout),
    RecordTransfer(RecordTransfer),
    RetryTransfer(RetryTransfer),
    HandInCash(HandInCash),
    PayTax(PayTax),
    HandOverRefund(HandOverRefund),
    CountPast(CountPast),
    IssueInvoices(IssueInvoices),
}

impl BooksCommand {
    /// Id of the thing that the command changes, for the audit chain.
    pub fn subject(&self) -> Option<String> {
        Some(match self {
            Self::SetCommission(it) => it.restaurant_id.to_string(),
            Self::SetBankAccount(it) => it.owner.to_string(),
            Self::SetConnectAccount(it) => it.restaurant_id.to_string(),
            Self::ConfirmConnectAccount(it) => it.restaurant_id.to_string(),
            Self::MakeRun(MakeRun { run_id, .. })
            | Self::ReleaseRun(ReleaseRun { run_id })
            | Self::DownloadFile(DownloadFile { run_id, .. })
            | Self::SettleRun(SettleRun { run_id, .. }) => run_id.to_string(),
            Self::SettlePayout(SettlePayout { payout_id, .. })
            | Self::RecordTransfer(RecordTransfer { payout_id, .. })
            | Self::RetryTransfer(RetryTransfer { payout_id, .. }) => payout_id.to_string(),
            Self::HandInCash(it) => it.courier_id.to_string(),
            Self::PayTax(it) => it.booking_id.to_string(),
            Self::HandOverRefund(it) => it.refund_id.to_string(),
            Self::CountPast(_) | Self::IssueInvoices(_) => return None,
        })
    }

    /// Reason given by an operator, for the audit chain.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the other commands have no text")]
    pub fn reason(&self) -> Option<&str> {
        match self {
            Self::MakeRun(MakeRun { reason, .. }) | Self::PayTax(PayTax { reason, .. }) => {
                Some(reason)
            }
            Self::SettleRun(SettleRun { failure, .. })
            | Self::SettlePayout(SettlePayout { failure, .. }) => failure.as_deref(),
            _ => None,
        }
    }
}

pub(crate) fn apply_books(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: BooksCommand,
) -> Result<Outcome, Stop> {
    match command {
        BooksCommand::SetCommission(it) => account::set_commission(city, stamp, actor, it),
        BooksCommand::SetBankAccount(it) => account::set_bank(city, stamp, actor, it),
        BooksCommand::SetConnectAccount(it) => account::set_connect(city, stamp, actor, it),
        BooksCommand::ConfirmConnectAccount(it) => account::confirm(city, stamp, actor, it),
        BooksCommand::MakeRun(it) => run::make_run(city, stamp, actor, it),
        BooksCommand::ReleaseRun(it) => file::release_run(city, stamp, actor, it),
        BooksCommand::DownloadFile(it) => file::download_file(city, stamp, actor, it),
        BooksCommand::SettleRun(it) => settle::settle_run(city, stamp, actor, it),
        BooksCommand::SettlePayout(it) => settle::settle_payout(city, stamp, actor, it),
        BooksCommand::RecordTransfer(it) => transfer::record_transfer(city, stamp, actor, it),
        BooksCommand::RetryTransfer(it) => transfer::retry_transfer(city, stamp, actor, it),
        BooksCommand::HandInCash(it) => hand_in_cash(city, stamp, actor, it),
        BooksCommand::PayTax(it) => pay_tax(city, stamp, actor, it),
        BooksCommand::HandOverRefund(it) => hand_over_refund(city, stamp, actor, it),
        BooksCommand::CountPast(it) => count_past(city, stamp, actor, it),
        BooksCommand::IssueInvoices(it) => issue_invoices(city, stamp, actor, it),
    }
}
