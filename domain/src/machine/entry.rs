//! Log entries: a command, its actor, and the time set by the leader.

use crate::command::Command;
use crate::ids::{AccountId, ApiKeyId, SessionId};
use crate::key::KeyOwner;
use crate::level::Level;
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};

/// The actor of a command. The node that received the request authenticates it, and `apply` checks
/// its permissions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Actor {
    /// A person with an access token.
    Account {
        account_id: AccountId,
        /// The session of the token.
        session_id: Option<SessionId>,
        /// The account's epoch when the token was signed. A ban or a logout everywhere increases
        /// this number and so invalidates older tokens.
        epoch: u32,
    },
    /// An unauthenticated person who signs up or logs in.
    Anyone,
    /// A task of the leader, such as deadlines, dispatch and payments.
    System,
    /// A program with an API key.
    Key {
        key_id: ApiKeyId,
        /// Restaurant or city that the key belongs to.
        owner: KeyOwner,
        /// The person who created the key. The program can do at most what they can.
        account_id: AccountId,
    },
}

/// A command that somebody proposes for the log, before it is decided.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Proposal {
    pub actor: Actor,
    /// Id of the HTTP request, for logs and the audit chain.
    pub request_id: String,
    pub command: Command,
}

/// Index, time and feature level of a log entry. `at` decreases from entry to entry only after
/// [`TimeCommand::SetBack`](crate::city::TimeCommand::SetBack).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stamp {
    pub index: u64,
    /// Time set by the leader.
    pub at: Timestamp,
    /// Feature level of the city before this log entry. Selects the version of the rules that are
    /// applied to the entry.
    pub level: Level,
}

impl Stamp {
    /// Creates a stamp with this log index and time and the newest feature level, for tests and
    /// benchmarks.
    pub fn newest(index: u64, at: Timestamp) -> Self {
        Self { index, at, level: Level::NEWEST }
    }
}
