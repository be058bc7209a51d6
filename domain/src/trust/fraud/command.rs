//! Commands of operators about fraud.

use super::case::{DecideCase, decide_case};
use super::rules::{PutFraudRules, put_fraud_rules};
use crate::command_table::{commands, text};
use crate::entry::{Actor, Stamp};
use crate::level::Level;
use crate::outcome::{Outcome, Stop};
use crate::view::View;
use serde::{Deserialize, Serialize};

commands! {
    /// Changes the fraud rules, or decides a case.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum FraudCommand {
        PutRules(c: PutFraudRules) = "put_fraud_rules", login FreshFromFive, since Level::ONE,
            because Some(&*c.reason).filter(|why| !why.is_empty())
            => put_fraud_rules(city, stamp, actor, c);
        Decide(c: DecideCase) = "decide_fraud_case", login Any, since Level::ONE,
            about text(c.case_id), because &*c.reason => decide_case(city, stamp, actor, c);
    }

    /// Id of the fraud case, for the audit chain. `None` if the command changes the fraud rules.
    pub fn subject(&self) -> Option<String>;
    pub fn reason(&self) -> Option<&str>;
    pub(crate) fn decide(city: &impl View, stamp: &Stamp, actor: &Actor) -> Result<Outcome, Stop>;
}
