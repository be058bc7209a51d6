//! Decisions that restrict a person or take pay, with their reason and their review.
//!
//! A handler that does either calls `Changes::decide`, and `record.rs` completes the decision in
//! the same log entry. The record has no field for internal remarks, so no screen can show one by
//! mistake. Proposals and reports of content are records of the same kind, so operators have one
//! queue.

mod commission;
mod content;
mod effect;
mod explained;
mod record;
mod review;

pub(crate) use record::{complete, propose_quarantine};
pub(crate) use review::lapse;

pub use commission::ANNOUNCED_AT_ONCE;
pub use content::{Content, ReportContent, is_blocked};
pub use explained::Explained;
pub use record::next_quarantine;
pub use review::{AskReview, SettleDecision};

use crate::Command;
use crate::account::{Account, StaffRole};
use crate::authority::AffectedParty;
use crate::command_table::{commands, text};
use crate::entry::{Actor, Stamp};
use crate::ids::{AccountId, CaseId, CourierId, DecisionId, OrderId, RefundId, RestaurantId};
use crate::ledger::Payee;
use crate::level::Level;
use crate::limits::DECISION_ANSWER_MS;
use crate::moderation::BanSubject;
use crate::money::Money;
use crate::outcome::{Outcome, Stop};
use crate::quality::{MeasureLevel, QualityCounter, QualitySubject};
use crate::rating::ReportReason;
use crate::sealed::Digest;
use crate::time::{DAY_MS, Timestamp};
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};

/// A decision about a person or restaurant, a proposal of one, or a report of content. All its
/// texts are encrypted reasons, and empty if there are none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DecisionRecord {
    pub id: DecisionId,
    /// Party that may read the record. `None` for a report without a login.
    pub subject: Option<DecisionSubject>,
    pub matter: Matter,
    pub order_id: Option<OrderId>,
    /// Counts that the matter has added to the quality record at the time `at`.
    pub marks: Vec<QualityCounter>,
    /// The operator who decided or confirmed it. `None` if a rule did.
    pub by: Option<AccountId>,
    /// The operator's reason for the subject.
    pub explanation: String,
    pub at: Timestamp,
    pub state: DecisionState,
    /// The subject's words in a request for a review, or in a report.
    pub request: String,
    pub asked_at: Option<Timestamp>,
    /// The operator's answer to the subject.
    pub answer: String,
    /// Log index of the last change.
    pub revision: u64,
}

/// Party that a decision is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum DecisionSubject {
    Account(AccountId),
    Restaurant(RestaurantId),
    Courier(CourierId),
}

/// Effect of a decision, with the facts that its reversal needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Matter {
    Ban {
        of: BanSubject,
        until: Option<Timestamp>,
    },
    Measure {
        step: MeasureLevel,
        until: Option<Timestamp>,
        points: Option<u32>,
    },
    Quarantine {
        score: u32,
    },
    Pay {
        payee: Payee,
        amount: Money,
        cause: PayCause,
        refund_id: Option<RefundId>,
    },
    Hidden(Content),
    Application,
    Fraud(CaseId),
    /// Notice of a new commission, which cannot be reviewed. `None` for the rates of an agreement.
    Commission {
        millionths: Option<i64>,
        from: Timestamp,
    },
    /// `from` is a keyed hash of the reporter's account or network.
    Report {
        content: Content,
        reason: ReportReason,
        from: Digest,
    },
}

/// Reason for which pay is taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PayCause {
    /// The order ended because the party was late.
    Late,
    /// The food was lost or damaged.
    Lost,
    /// The order was cancelled through the party's fault.
    Cancelled,
    Refund,
    /// The courier lost the delivery to another, without pay for the trip.
    Replaced,
    /// No money came in for the pay.
    Uncollected,
    Deduction,
}

/// State of a decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DecisionState {
    /// A proposal or report that waits for an operator.
    Proposed,
    /// A proposal or report that has had no effect.
    Dismissed,
    Made,
    InReview,
    Upheld,
    Reversed,
}

impl DecisionSubject {
    /// Bytes of the party's id.
    pub fn id_bytes(self) -> [u8; 16] {
        match self {
            Self::Account(id) => id.0,
            Self::Restaurant(id) => id.0,
            Self::Courier(id) => id.0,
        }
    }

    /// Lists the parties whose decisions a person may read and contest.
    pub fn all_of(account: &Account) -> impl Iterator<Item = Self> {
        let managed = account.agreed_staff().filter(|(_, role)| **role >= StaffRole::Manager);
        let own = [Self::Account(account.id)].into_iter().chain(account.courier.map(Self::Courier));
        own.chain(managed.map(|(id, _)| Self::Restaurant(*id)))
    }

    pub(crate) fn of_payee(city: &impl View, payee: Payee) -> Result<Self, Unreadable> {
        Ok(match payee.concerned(city)? {
            AffectedParty::Account(id) => Self::Account(id),
            AffectedParty::Restaurant(id) => Self::Restaurant(id),
            AffectedParty::Courier(id) => Self::Courier(id),
        })
    }

    fn party(self) -> AffectedParty {
        match self {
            Self::Account(id) => AffectedParty::Account(id),
            Self::Restaurant(id) => AffectedParty::Restaurant(id),
            Self::Courier(id) => AffectedParty::Courier(id),
        }
    }

    fn scored(self) -> Option<QualitySubject> {
        match self {
            Self::Account(_) => None,
            Self::Restaurant(id) => Some(QualitySubject::Restaurant(id)),
            Self::Courier(id) => Some(QualitySubject::Courier(id)),
        }
    }
}

impl DecisionId {
    /// Derives the id of the decision that a log entry makes about a party.
    pub fn of_entry(index: u64, subject: DecisionSubject) -> Self {
        let id = subject.id_bytes();
        Self::derive(AccountId(id).city(), &[&index.to_be_bytes(), &id])
    }

    /// Derives the id of the proposal to withhold a courier's pay for an order.
    pub fn of_order(id: OrderId) -> Self {
        Self::derive(id.city(), &[&id.0])
    }
}

impl DecisionRecord {
    /// Time by which an operator must answer. `None` if nothing waits for one.
    pub fn due_at(&self) -> Option<Timestamp> {
        let waits = matches!(self.state, DecisionState::Proposed | DecisionState::InReview);
        let is_short = self.state == DecisionState::Proposed
            && matches!(self.matter, Matter::Quarantine { .. });
        let wait_ms = if is_short { DAY_MS } else { DECISION_ANSWER_MS };
        waits.then(|| self.asked_at.unwrap_or(self.at).plus_ms(wait_ms))
    }

    /// False for a proposal that no operator has confirmed, which its subject cannot read.
    pub fn is_told(&self) -> bool {
        matches!(self.matter, Matter::Report { .. })
            || !matches!(self.state, DecisionState::Proposed | DecisionState::Dismissed)
    }

    /// True if the subject can ask for a review now.
    pub fn is_reviewable(&self) -> bool {
        self.state == DecisionState::Made && self.is_reversible()
    }

    /// True if an operator can reverse the decision now.
    pub fn is_reversible(&self) -> bool {
        !matches!(self.matter, Matter::Report { .. } | Matter::Commission { .. })
            && matches!(
                self.state,
                DecisionState::Made | DecisionState::InReview | DecisionState::Upheld
            )
    }
}

commands! {
    /// Commands about decisions and reports.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum DecisionCommand {
        AskReview(c: AskReview) = "ask_for_review", login Any, since Level::FOUR,
            about text(c.decision_id) => review::ask_review(city, stamp, actor, c);
        Settle(c: SettleDecision) = "settle_decision", login Any, since Level::FOUR,
            about text(c.decision_id) => review::settle(city, stamp, actor, c);
        Report(c: ReportContent) = "report_content", login Any, since Level::FOUR
            => content::report(city, stamp, actor, c);
        /// Tells these restaurants of the city's commission, unless they have their own.
        AnnounceCommission(ids: Vec<RestaurantId>) = "announce_commission", login Any,
            since Level::FOUR => commission::announce(city, stamp, actor, &ids);
    }

    /// Id of the decision, for the audit chain.
    pub fn subject(&self) -> Option<String>;
    pub fn reason(&self) -> Option<&str>;
    pub(crate) fn decide(city: &impl View, stamp: &Stamp, actor: &Actor) -> Result<Outcome, Stop>;
}

impl From<DecisionCommand> for Command {
    fn from(command: DecisionCommand) -> Self {
        Self::Decision(Box::new(command))
    }
}
