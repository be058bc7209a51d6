//! Members of the city and its leader, as types of this crate.

use crate::types::CityNode;
use crate::wire::proto;

/// A node of the city.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    /// Id of the node. It is never used again after the node has left.
    pub id: u64,
    /// Address at which the other nodes reach this one, as `host:port`.
    pub raft_addr: String,
    /// Address of the node's HTTP API, as `host:port`.
    pub http_addr: String,
}

/// The current leader, as known to this node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Leadership {
    /// The leader. `None` if this node knows none.
    pub leader: Option<Member>,
    /// Term of the leader. Grows with every election.
    pub term: u64,
    /// Whether this node is the leader. Another node may already have taken over, so do not rely on
    /// it for safety.
    pub leads: bool,
}

impl Member {
    pub(crate) fn of(id: u64, node: &CityNode) -> Self {
        Self { id, raft_addr: node.raft_addr.clone(), http_addr: node.http_addr.clone() }
    }

    pub(crate) fn node(&self) -> CityNode {
        CityNode { raft_addr: self.raft_addr.clone(), http_addr: self.http_addr.clone() }
    }
}

impl From<&Member> for proto::Member {
    fn from(member: &Member) -> Self {
        Self { id: member.id, node: Some((&member.node()).into()) }
    }
}

impl From<proto::Member> for Member {
    fn from(member: proto::Member) -> Self {
        let node = member.node.unwrap_or_default();
        Self { id: member.id, raft_addr: node.raft_addr, http_addr: node.http_addr }
    }
}
