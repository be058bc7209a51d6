//! Commands for closing the books, and the record of how far that has come.

use crate::calendar::LocalDate;
use crate::city::City;
use crate::command_table::{commands, text};
use crate::entry::{Actor, Stamp};
use crate::ledger::booking::{AdjustPay, adjust_pay, hand_in_cash, pay_tax, record_shop_payment};
use crate::ledger::{HandInCash, PayTax, RecordShopPayment};
use crate::level::Level;
use crate::order::case::inconsistent;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::paper::IssueInvoices;
use crate::paper::invoice::issue_invoices;
use crate::payment::remedy::{SettleDifference, settle_difference};
use crate::payout::tax_details::set_tax_details;
use crate::payout::*;
use crate::payout::{NoteRestriction, SetTaxDetails};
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

commands! {
    /// A command about payouts, papers, cash or sums.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum BooksCommand {
        SetCommission(c: SetCommission) = "set_commission", login Fresh,
            since if c.from.is_some() { Level::FOUR } else { Level::THREE },
            about text(c.restaurant_id) => account::set_commission(city, stamp, actor, c);
        SetBankAccount(c: SetBankAccount) = "set_bank_account", login Any, since Level::THREE,
            about text(c.owner) => account::set_bank(city, stamp, actor, c);
        SetConnectAccount(c: SetConnectAccount) = "set_connect_account", login Any,
            since Level::THREE, about text(c.restaurant_id)
            => account::set_connect(city, stamp, actor, c);
        ConfirmConnectAccount(c: ConfirmConnectAccount) = "confirm_connect_account", login Any,
            since Level::THREE, about text(c.restaurant_id)
            => account::confirm(city, stamp, actor, c);
        MakeRun(c: MakeRun) = "make_payout_run", login Fresh, since Level::THREE,
            about text(c.run_id), because &*c.reason => run::make_run(city, stamp, actor, c);
        ReleaseRun(c: ReleaseRun) = "release_payout_run", login Fresh, since Level::THREE,
            about text(c.run_id) => file::release_run(city, stamp, actor, c);
        DownloadFile(c: DownloadFile) = "download_payout_file", login Fresh, since c.since(),
            about text(c.run_id) => file::download_file(city, stamp, actor, c);
        SettleRun(c: SettleRun) = "settle_payout_run", login Fresh, since Level::THREE,
            about text(c.run_id), because c.failure.as_deref()
            => settle::settle_run(city, stamp, actor, c);
        SettlePayout(c: SettlePayout) = "settle_payout", login Fresh, since Level::THREE,
            about text(c.payout_id), because c.failure.as_deref()
            => settle::settle_payout(city, stamp, actor, c);
        RecordTransfer(c: RecordTransfer) = "record_transfer", login Any, since Level::THREE,
            about text(c.payout_id) => transfer::record_transfer(city, stamp, actor, c);
        RetryTransfer(c: RetryTransfer) = "retry_transfer", login Fresh, since Level::THREE,
            about text(c.payout_id) => transfer::retry_transfer(city, stamp, actor, c);
        HandInCash(c: HandInCash) = "hand_in_cash", login FreshFromFive, since Level::THREE,
            about text(c.courier_id) => hand_in_cash(city, stamp, actor, c);
        PayTax(c: PayTax) = "pay_tax", login FreshFromFive, since Level::THREE,
            about text(c.booking_id), because &*c.reason => pay_tax(city, stamp, actor, c);
        HandOverRefund(c: HandOverRefund) = "hand_over_refund", login Any, since Level::THREE,
            about text(c.refund_id) => hand_over_refund(city, stamp, actor, c);
        CountPast(c: CountPast) = "count_past", login Any, since Level::THREE
            => count_past(city, stamp, actor, c);
        IssueInvoices(c: IssueInvoices) = "issue_invoices", login Any, since Level::THREE
            => issue_invoices(city, stamp, actor, c);
        DecideUncollected(c: DecideUncollected) = "decide_uncollected_pay", login Fresh,
            since Level::FOUR, about text(c.payee.holder()), because &*c.reason
            => uncollected::decide_uncollected(city, stamp, actor, c);
        SetRestaurantCompany(c: SetRestaurantCompany) = "set_restaurant_company", login Any,
            since Level::FOUR, about text(c.restaurant_id)
            => company::set_company(city, stamp, actor, c);
        AdjustPay(c: AdjustPay) = "adjust_pay", login Fresh, since Level::FOUR,
            about text(c.payee.holder()), because &*c.reason => adjust_pay(city, stamp, actor, c);
        SettleDifference(c: SettleDifference) = "settle_difference", login FreshFromFive,
            since Level::FOUR, because &*c.reason => settle_difference(city, stamp, actor, c);
        RecordShopPayment(c: RecordShopPayment) = "record_shop_payment", login FreshFromFive,
            since Level::FOUR, about text(c.payee_id) => record_shop_payment(city, stamp, actor, c);
        NoteRestriction(c: NoteRestriction) = "note_account_restriction", login Any,
            since Level::FOUR, about text(c.restaurant_id)
            => account::note_restriction(city, stamp, actor, c);
        SetTaxDetails(c: SetTaxDetails) = "set_tax_details", login Any,
            since Level::FOUR, about text(c.payee.holder())
            => set_tax_details(city, stamp, actor, c);
    }

    /// Id of the thing that the command changes, for the audit chain.
    pub fn subject(&self) -> Option<String>;
    pub fn reason(&self) -> Option<&str>;
    pub(crate) fn decide(city: &impl View, stamp: &Stamp, actor: &Actor) -> Result<Outcome, Stop>;
}
