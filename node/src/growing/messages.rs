//! Question of a new machine and answer of a node, as JSON. Later releases may only add optional
//! fields to the question, so that they can tell an older one why it is refused.

use cluster_config::CityFolder;
use serde::{Deserialize, Serialize};
use std::net::SocketAddr;

#[derive(Serialize, Deserialize)]
pub(crate) struct JoinQuestion {
    pub(crate) release: String,
    pub(crate) secret: [u8; 16],
    /// Host at which the nodes reach the machine. `None` for the address from which it calls.
    pub(crate) host: Option<String>,
    pub(crate) raft_port: u16,
    /// Random bytes whose hash the machine sends to whoever connects to that port.
    pub(crate) echo: [u8; 16],
    /// Listener for apps, with which the machine asks to become a member. `None` only checks.
    pub(crate) http_listen: Option<SocketAddr>,
}

#[derive(Serialize, Deserialize)]
pub(crate) enum JoinAnswer {
    /// The operator must change something.
    Refused(String),
    /// The node cannot decide now.
    Later(String),
    Checked(CheckedJoin),
    Admitted(Admission),
}

/// Confirms that the invitation is valid, and that the node reaches the machine.
#[derive(Serialize, Deserialize)]
pub(crate) struct CheckedJoin {
    /// Host at which the node has reached the machine.
    pub(crate) host: String,
    /// Addresses of the voters that run.
    pub(crate) voters: Vec<String>,
    /// Address of the leader, which alone admits.
    pub(crate) leader: String,
    /// The node's own listener for apps, which the machine takes as its default.
    pub(crate) http_listen: SocketAddr,
    pub(crate) domain: Option<String>,
}

/// Id, addresses and files of a new member.
#[derive(Serialize, Deserialize)]
pub(crate) struct Admission {
    pub(crate) id: u64,
    pub(crate) raft_addr: String,
    pub(crate) http_addr: String,
    pub(crate) folder: CityFolder,
}
