//! Requests that must be answered by certain nodes.
//!
//! The city returns the addresses of its nodes, but whoever may add a node chooses its address. A
//! token is therefore never sent there. The request goes to a URL that the operator gave, and that
//! node forwards it.

use crate::connection::CityClient;
use api::admin::{ClusterStatus, Comparison, Member, StateHash};
use api::client::{ApiCall, CallError};
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use std::time::Duration;

const CLUSTER: &str = "/v1/admin/cluster";
const HASH: &str = "/v1/admin/cluster/hash";
/// Timeout for the answer of a single node.
pub(crate) const ONE_NODE: Duration = Duration::from_secs(2);
/// Timeout for the nodes to agree on a log entry.
const AGREED_WITHIN: Duration = Duration::from_secs(6);
/// Timeout for hashing the current state of a node. `WHOLE_STATE_LATER` is the timeout for hashing
/// its state after a log entry that the nodes agreed on.
const WHOLE_STATE: Duration = Duration::from_secs(12);
const WHOLE_STATE_LATER: Duration = Duration::from_secs(120);

/// An answer that contains the id of the node.
trait NodeReply: DeserializeOwned {
    fn node_id(&self) -> u64;
}

impl NodeReply for ClusterStatus {
    fn node_id(&self) -> u64 {
        self.node_id
    }
}

impl NodeReply for StateHash {
    fn node_id(&self) -> u64 {
        self.node_id
    }
}

/// Reason why there is no answer from a node.
#[derive(Debug, thiserror::Error)]
pub(crate) enum NoReplyReason {
    /// The node was not asked: its URL was not given, and the nodes at the given URLs are too old
    /// to forward requests.
    #[error(
        "node {id} was not asked, because your token is only sent to URLs that you give: if http://{http_addr} is yours, add it to --url or FD_URL"
    )]
    NotNamed { id: u64, http_addr: String },
    /// The request to the node failed.
    #[error("node {id} did not answer: {error}")]
    NoAnswer { id: u64, error: CallError },
    /// This node did not take part when the others agreed on the log entry at which to hash their
    /// state.
    #[error("node {id} does not answer, or its release is too old to be compared with the others")]
    NotAgreed { id: u64 },
}

impl CityClient {
    /// Returns the cluster as the leader sees it, because only the leader knows the progress of the
    /// other nodes. If the leader does not answer, returns the view of another node.
    ///
    /// # Errors
    /// If the request is rejected, or no node answers.
    pub(crate) async fn cluster(&self) -> Result<ClusterStatus, CallError> {
        let seen: ClusterStatus = self.get(CLUSTER, &[]).await?;
        let Some(leader) = seen.leader_id.filter(|leader| *leader != seen.node_id) else {
            return Ok(seen);
        };
        let mut round = Round::new(self, CLUSTER, &seen.members, ONE_NODE);
        // The view of another node is sufficient if the leader does not answer.
        let _ = round.hear(leader).await;
        Ok(round.said.remove(&leader).unwrap_or(seen))
    }

    /// Returns the hash of each node's whole state. The nodes are first asked to agree on a log
    /// entry at which all of them compute it. If that fails, each hashes its current state, and the
    /// hashes may belong to different entries.
    pub(crate) async fn hashes(&self, members: &[Member]) -> Vec<Result<StateHash, NoReplyReason>> {
        let client = self.client().with_deadline(AGREED_WITHIN);
        let agreed = client.send::<_, Comparison>(ApiCall::post(HASH, &())).await;
        let agreed = agreed.ok().map(|done| done.value);
        let within = if agreed.is_some() { WHOLE_STATE_LATER } else { WHOLE_STATE };
        let mut round = Round::new(self, HASH, members, within);
        round.at = agreed.as_ref().map(|agreed| agreed.index);
        let mut silent = BTreeMap::new();
        for Member { id, .. } in members {
            if agreed.as_ref().is_some_and(|agreed| !agreed.nodes.contains(id)) {
                silent.insert(*id, NoReplyReason::NotAgreed { id: *id });
            } else if let Err(error) = round.hear(*id).await {
                silent.insert(*id, NoReplyReason::NoAnswer { id: *id, error });
            }
        }
        let of_member = |Member { id, http_addr, .. }: &Member| {
            let not_named = || NoReplyReason::NotNamed { id: *id, http_addr: http_addr.clone() };
            round.said.remove(id).ok_or_else(|| silent.remove(id).unwrap_or_else(not_named))
        };
        members.iter().map(of_member).collect()
    }
}

/// A request that several nodes must answer.
struct Round<'a, T> {
    city: &'a CityClient,
    path: &'static str,
    /// Number of nodes in the city.
    members: usize,
    /// Log entry after which the state is read. `None` for the current state.
    at: Option<u64>,
    within: Duration,
    /// Answers by node id.
    said: BTreeMap<u64, T>,
    /// Number of requests sent so far. It rotates the URLs, so that each request tries a different
    /// one first.
    asked: usize,
}

impl<'a, T: NodeReply> Round<'a, T> {
    fn new(city: &'a CityClient, path: &'static str, members: &[Member], within: Duration) -> Self {
        let members = members.len();
        Self { city, path, members, at: None, within, said: BTreeMap::new(), asked: 0 }
    }

    /// Requests the answer of node `id`, and also keeps answers that come from other nodes instead.
    /// That happens because an older node ignores the parameter `node`, and because `fddirectory`
    /// forwards each request to a different node.
    async fn hear(&mut self, id: u64) -> Result<(), CallError> {
        let named = self.city.addresses();
        for _ in 0..self.members.max(named) {
            if self.said.contains_key(&id) {
                break;
            }
            let client = self.city.client().asking_first(self.asked).with_deadline(self.within);
            self.asked += 1;
            let mut query = vec![("node", id.to_string())];
            query.extend(self.at.map(|at| ("at", at.to_string())));
            let answer: T = client.send(ApiCall::get(self.path).query(&query)).await?.value;
            let is_new = self.said.insert(answer.node_id(), answer).is_none();
            if named == 1 && !is_new {
                break;
            }
        }
        Ok(())
    }
}
