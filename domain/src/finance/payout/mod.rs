//! Payout runs: all balances up to a log index are paid at once.
//!
//! ```text
//! balance --run--> in transit --> paid --> failed (the bank has returned it)
//!                    |  ^   `--> failed    A failure gives the balance back.
//!                    v  |
//!                   refused ---> failed    Transfers only: no request is under way.
//! ```
//!
//! No money leaves before the backup has the entry that allows it. A restored city therefore knows
//! every payout that may have been made.

pub(crate) mod account;
pub(crate) mod company;
mod company_name;
pub(crate) mod file;
pub(crate) mod former_courier;
pub(crate) mod run;
pub(crate) mod settle;
pub(crate) mod tax_details;
pub(crate) mod transfer;
pub(crate) mod uncollected;

pub use account::{
    BankAccount, ConfirmConnectAccount, ConnectAccount, NoteRestriction, PayeeTerms,
    SetBankAccount, SetCommission, SetConnectAccount, may_change_account,
};
pub use company::{Companies, FormerCompany, SetRestaurantCompany, is_of_former_company};
pub use company_name::CompanyName;
pub use file::{DownloadFile, FileDownload, FileTerms, ReleaseRun};
pub use former_courier::FormerCourier;
pub use run::{MakeRun, Obstacle, PayoutRun, RunLine, route_of};
pub use settle::{SettlePayout, SettleRun};
pub use tax_details::{Employment, SealedTaxDetails, SetTaxDetails, may_see_tax_details};
pub use transfer::{RESTORED, RecordTransfer, RetryTransfer, TransferAnswer, UNKNOWN_TRANSFER};
pub use uncollected::{DecideUncollected, PaidSpan, UncollectedCause, UncollectedPay};

use crate::calendar::LocalDate;
use crate::ids::RunId;
use crate::ledger::{Earnings, Payout};
use crate::money::Money;
use crate::sealed::Sealed;
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};

/// Period, way and state of a payout.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PayoutDetails {
    /// `None` for a single payout that an operator has recorded.
    pub run_id: Option<RunId>,
    /// Log index up to which earnings are included.
    pub upto: u64,
    /// Last whole day of the payee's previous payout. `None` if that is unknown.
    pub since: Option<LocalDate>,
    /// Last day whose earnings are included.
    pub through: LocalDate,
    /// The payee's balance at `upto`.
    pub earned: Money,
    /// Parts of `earned` whose purpose is known.
    pub earnings: Earnings,
    /// Name of a courier for the statement, encrypted for the city.
    pub name: Option<Sealed>,
    pub route: PayoutRoute,
    pub state: PayoutState,
    /// Number of the current attempt of a transfer, from 1.
    pub attempt: u32,
    /// Time of the last change.
    pub changed_at: Timestamp,
    /// Log index of the last change.
    pub revision: u64,
}

/// Way that the money of a payout takes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PayoutRoute {
    /// A transfer to this connected account at the payment gateway.
    Connect(String),
    /// A line of the run's SEPA file, to this encrypted bank account.
    Sepa(Sealed),
    /// Operators pay it themselves. Contains the encrypted bank account, if there is one.
    ByHand(Option<Sealed>),
    /// The courier's cash covers all earnings, so no money moves.
    SetOff,
}

/// State of a payout.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PayoutState {
    /// The money may be on its way.
    InTransit,
    /// The gateway has refused the last attempt for now, with this code.
    Refused(String),
    Paid,
    /// The payee has the balance again. Contains the reason.
    Failed(String),
}

impl PayoutDetails {
    /// Details of a payout that an operator has recorded outside of a run.
    pub(crate) fn of_single(payout: &Payout, time_zone: &str) -> Self {
        Self {
            run_id: None,
            upto: payout.made_index,
            since: None,
            through: LocalDate::of_entry(payout.made_at, time_zone),
            earned: Money(payout.amount.0 + payout.cash.0),
            earnings: Earnings::new(),
            name: None,
            route: PayoutRoute::ByHand(None),
            state: PayoutState::Paid,
            attempt: 1,
            changed_at: payout.made_at,
            revision: payout.made_index,
        }
    }

    pub fn is_transfer(&self) -> bool {
        matches!(self.route, PayoutRoute::Connect(_))
    }

    /// Returns whether the payout is neither paid nor failed.
    pub fn is_open(&self) -> bool {
        match self.state {
            PayoutState::InTransit | PayoutState::Refused(_) => true,
            PayoutState::Paid | PayoutState::Failed(_) => false,
        }
    }

    pub fn has_failed(&self) -> bool {
        matches!(self.state, PayoutState::Failed(_))
    }
}
