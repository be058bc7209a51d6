//! Fraud detection.
//!
//! Every order is assessed in the entry that places it. The rules read the recent history (trace)
//! of the customer, their device, their card and their address, and add up points as integers. So
//! every replica reaches the same verdict. The values behind the verdict are stored with the order.

mod case;
mod command;
mod counts;
mod impossible_ride;
mod judge;
mod marks;
mod rules;
mod signal;
mod trace;
mod traces;

pub(crate) use case::close_unreviewed_case;
pub(crate) use judge::{AssessedOrder, AssessmentRequest, judge};
pub(crate) use marks::check_bans;
pub(crate) use trace::forget_trace;
pub(crate) use traces::Traces;

pub use case::{CaseAbout, CaseState, CaseStatus, DecideCase, Decision, FraudCase};
pub use command::FraudCommand;
pub use counts::{CountWindow, CounterKind, RecentCounts};
pub use judge::Assessment;
pub use marks::Marks;
pub use rules::{
    FraudRules, FraudVerdict, PutFraudRules, ReviewTimeoutAction, Rule, RuleHit, RuleSet, RulesMode,
};
pub use signal::{Signal, Values};
pub use trace::{Link, PastDelivery, Trace, TraceKey};
