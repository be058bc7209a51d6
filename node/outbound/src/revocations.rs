//! The two calls by which a visited city follows a person's home. Their messages have no `Debug`,
//! so that none reaches a log.
#![expect(missing_debug_implementations, reason = "the messages contain personal data")]

use domain::account::visit::{HomeFacts, HomeLogin, Logouts};
use domain::ids::AccountId;
use serde::{Deserialize, Serialize};

/// Call of a home: read these people again. Question and answer are a [`PeopleList`].
pub const READ_AGAIN: &str = "read-again";
/// Call of a visited city. Sends a list of [`FactsQuestion`], and gets one of [`FactsAnswer`].
pub const READ_PEOPLE: &str = "read-people";
/// Maximum number of people in one call.
pub const PEOPLE_IN_CALL: usize = 32;

/// People to read again, or in the answer those for whom nothing is left to do.
#[derive(Serialize, Deserialize)]
pub struct PeopleList {
    /// Their accounts at home.
    pub accounts: Vec<AccountId>,
}

/// Asks a home about one person.
#[derive(Serialize, Deserialize)]
pub struct FactsQuestion {
    /// The account at home.
    pub account_id: AccountId,
    /// Logins at home that have a session in the asking city.
    pub logins: Vec<HomeLogin>,
    /// Logouts that the home must carry out first.
    pub logouts: Logouts,
}

/// Current facts about one person. Left out if the home cannot tell them now.
#[derive(Serialize, Deserialize)]
pub struct FactsAnswer {
    /// The account at home.
    pub account_id: AccountId,
    /// Ban, logins and erasure.
    pub facts: HomeFacts,
    /// `None` if the person is gone, or the answering node lacks their key.
    pub name: Option<String>,
    /// `None` like the name, and if the person has never replaced their contact.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contact: Option<String>,
}
