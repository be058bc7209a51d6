//! Errors, grouped by what the caller may do next. "Did not happen" and "may have happened" are
//! always separate.

use crate::membership::member::Member;
use domain::Level;

/// Reason for which a proposal has no verdict.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ProposeError {
    /// This attempt left no trace in the log. It can be sent again, here or at the leader. An
    /// earlier attempt with the same id may still have succeeded.
    #[error("the change was not made: {why}")]
    NotProposed {
        /// The leader, as known to this node.
        leader: Option<Member>,
        /// Reason for which the proposal was not appended to the log.
        why: Refusal,
    },
    /// The proposal may be in the log and may still be applied. Send it again only with the same
    /// ids, which make a repeat harmless.
    #[error("it is not known whether the change was made: {why}")]
    Unknown {
        /// Reason for which the outcome of the proposal is unknown.
        why: UnknownCause,
    },
}

/// Reason for which a proposal was not appended to the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Refusal {
    /// No leader could be reached before the deadline.
    #[error("the city has no leader right now")]
    NoLeader,
    /// The leader has not heard from a majority recently, or was elected just now.
    #[error("the leader does not hear from a majority")]
    NoQuorum,
    /// Leadership is being transferred.
    #[error("leadership is being transferred")]
    Transferring,
    /// This node has reached its limit of running proposals. Send fewer at once.
    #[error("the node has too many open changes")]
    Overloaded,
    /// The disk of this node, or of the leader, is almost full. Another node may accept the
    /// proposal.
    #[error("the disk of a node is almost full: see `fdctl city status`")]
    DiskFull,
    /// The proposal is larger than [`PROPOSAL_BYTES`](crate::PROPOSAL_BYTES). A retry is useless.
    #[error("the request is too large")]
    TooLarge,
    /// The leader cannot read the proposal, because its version is older than this node's. Wait for
    /// the end of the upgrade.
    #[error("the leader runs an older release that does not support this yet")]
    Unreadable,
    /// Some members do not support this command yet and would stop. Wait for the end of the
    /// upgrade. [`CityHandle::levels`](crate::CityHandle::levels) says which members are missing.
    #[error("the city is being upgraded, and not all nodes support this yet")]
    Upgrading,
    /// The node is stopping or has stopped.
    #[error("the node has stopped")]
    Stopped,
}

/// Reason for which it is unknown whether a proposal happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum UnknownCause {
    /// The deadline passed after the proposal was passed on.
    #[error("the leader did not answer in time")]
    Deadline,
    /// Another leader was elected before the entry was committed. It may have kept the entry.
    #[error(
        "another node became the leader before the change was stored on a majority of the nodes"
    )]
    LeaderChanged,
    /// The connection broke before the leader's answer arrived.
    #[error("the connection to the leader was lost")]
    ConnectionLost,
    /// The node stopped while the proposal was running.
    #[error("the node stopped")]
    Stopped,
}

/// Reason for which a read cannot be answered at the requested consistency. A read can always be
/// repeated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ReadError {
    /// No leader could be reached before the deadline.
    #[error("the city has no leader right now")]
    NoLeader,
    /// The leader cannot prove that it is still the leader.
    #[error("the leader does not hear from a majority")]
    NoQuorum,
    /// This replica has not applied the requested entry within the deadline.
    #[error(
        "this node has applied the log up to entry {applied}, but entry {wanted} was requested"
    )]
    Behind {
        /// The last applied index.
        applied: u64,
        /// The requested index.
        wanted: u64,
    },
    /// A snapshot is being made, or is being sent to a node that needs the log after it.
    #[error("another snapshot is being taken or sent to a node: try again in a few minutes")]
    SnapshotUnderWay,
    /// The node is stopping or has stopped.
    #[error("the node has stopped")]
    Stopped,
}

/// Reason for which the members of the city were not changed as requested.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum MembershipError {
    /// Nothing was changed. Try again in a moment, or ask the leader.
    #[error("nothing was changed: {why}")]
    NotProposed {
        /// The leader, as known to this node.
        leader: Option<Member>,
        /// Reason for which the change of members was not proposed.
        why: Refusal,
    },
    /// Nothing was changed, and a retry is useless.
    #[error("nothing was changed: {0}")]
    Invalid(String),
    /// The change may have happened in part. Check `status()`, then try again.
    #[error("the change may have been made in part: {0}")]
    Unknown(String),
}

/// Reason for which a node did not start.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    /// The settings are invalid. Correct them.
    #[error("{0}")]
    Settings(String),
    /// The data directory belongs to another node or city. Give this node its own directory.
    #[error("the data folder belongs to {found}, not to {wanted}")]
    Identity {
        /// The node and city that the data directory belongs to.
        found: String,
        /// This node, according to its settings.
        wanted: String,
    },
    /// The state was written by a newer program. Start the release that the other nodes run.
    #[error(
        "the city is at feature level {city}, but this release only supports levels up to \
        {supported}"
    )]
    AboveLevel {
        /// Feature level of the stored state.
        city: Level,
        /// The newest feature level that this node supports.
        supported: Level,
    },
    /// The other nodes use another address for this node than the configured one.
    #[error(
        "the other nodes reach node {id} at {known}, but node.raft_advertise is {configured}. \
         Set it to {known}. To move a node, add one with a new id and remove this one. If this \
         data folder is a copy, see `fdnode restore --help` before you start it"
    )]
    Address {
        /// Id of this node.
        id: u64,
        /// The address that the city has stored.
        known: String,
        /// The configured address.
        configured: String,
    },
    /// Another process already runs as this node.
    #[error(
        "another process answers as node {id} at {addr}. One of the two runs on a copy of the data \
         folder: stop the wrong one. If no other fdnode runs there, correct node.raft_advertise"
    )]
    Twice {
        /// Id of this node.
        id: u64,
        /// Address at which the other nodes reach this one.
        addr: String,
    },
    /// This node's state differs from that of a majority, and it could not fetch a correct one from
    /// any node of that majority. Try again.
    #[error(
        "the data of this node is wrong, and that of the nodes {nodes:?} cannot be fetched \
         ({why}). Start one of them, then start this node again"
    )]
    NotRepaired {
        /// Ids of the nodes whose data agrees, and differs from that of this node.
        nodes: Vec<u64>,
        /// The reason for which the last attempt failed.
        why: String,
    },
    /// The state differs from that of a majority, less than a week after it was repaired. Another
    /// start is useless.
    #[error(
        "this node differs from the others for the second time within a week, in {what}: check \
         its memory and disk, and replace it"
    )]
    DiffersAgain {
        /// Description of the decision or data in which this node differs from the majority.
        what: String,
    },
    /// The node cannot listen on the address.
    #[error("cannot listen on {addr}")]
    Listen {
        /// Address on which the node tried to listen.
        addr: std::net::SocketAddr,
        /// The error of the operating system.
        #[source]
        source: std::io::Error,
    },
    /// Certificates or keys cannot be used. Correct them.
    #[error("the certificates in [tls] cannot be used: run `fdctl config check`")]
    Tls(#[source] Box<dyn std::error::Error + Send + Sync>),
    /// The disk could not be read or written.
    #[error("the data folder cannot be used")]
    Storage(#[from] storage::Error),
    /// A file of the data directory could not be read or written.
    #[error("cannot {doing}")]
    Io {
        /// The failed operation.
        doing: &'static str,
        /// The error of the operating system.
        #[source]
        source: std::io::Error,
    },
    /// The stored data is inconsistent. The node must be replaced.
    #[error("the stored log and state do not match: {0}. Replace this node")]
    Stored(String),
}
