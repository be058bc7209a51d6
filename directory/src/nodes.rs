//! A node of a city, with the result of its last health check.

use parking_lot::{Mutex, RwLock};
use serde::Deserialize;
use tokio_util::sync::CancellationToken;

/// Health of a node at the last check.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Health {
    /// The node accepts requests.
    Ready,
    /// The node answers, but is not ready: it is starting, stopping, or has no leader.
    NotReady,
    /// The node does not answer.
    #[default]
    Away,
}

/// Reason why a node gets no request, even if no other node answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Exclusion {
    /// No trusted TLS connection can be made.
    Certificate,
    /// The node reports another slug or number than the file has.
    WrongCity,
    /// The city was restored, and the node is from before that.
    OldIncarnation,
    /// The node only keeps a copy.
    Standby,
}

impl Exclusion {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Certificate => "certificate",
            Self::WrongCity => "wrong_city",
            Self::OldIncarnation => "old_incarnation",
            Self::Standby => "standby",
        }
    }
}

/// A node's answer to `/ready`. Nodes up to release 0.2 have only `applied`.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct NodeReport {
    pub(crate) applied: Option<u64>,
    pub(crate) city: Option<String>,
    pub(crate) city_number: Option<u16>,
    pub(crate) currency: Option<String>,
    pub(crate) time_zone: Option<String>,
    pub(crate) incarnation: Option<u64>,
    pub(crate) region: Option<String>,
    pub(crate) leader_region: Option<String>,
    pub(crate) standby: bool,
    pub(crate) has_directories: bool,
}

impl NodeReport {
    pub(crate) fn is_near_leader(&self) -> bool {
        self.region.is_some() && self.region == self.leader_region
    }
}

/// Knowledge about a node.
#[derive(Debug, Default)]
pub(crate) struct NodeState {
    pub(crate) health: Health,
    /// The last report. It is kept while the node is silent.
    pub(crate) report: NodeReport,
    /// Error of TLS at the last check.
    pub(crate) tls_error: Option<String>,
    /// The exclusion that was logged last.
    pub(crate) logged: Option<Exclusion>,
}

/// A node and its state. It survives a reload that leaves its entry alone.
#[derive(Debug)]
pub(crate) struct CityNode {
    /// `http://host:port` or `https://host:port`.
    pub(crate) address: String,
    pub(crate) state: RwLock<NodeState>,
    stopping: CancellationToken,
    streams: Mutex<CancellationToken>,
}

impl CityNode {
    /// Creates a node that counts as away. Its streams end with `stopping`.
    pub(crate) fn new(address: &str, stopping: &CancellationToken) -> Self {
        Self {
            address: address.to_owned(),
            state: RwLock::default(),
            stopping: stopping.clone(),
            streams: Mutex::new(stopping.child_token()),
        }
    }

    pub(crate) fn is_away(&self) -> bool {
        self.state.read().health == Health::Away
    }

    /// Returns the signal that ends a stream or socket which is opened now.
    pub(crate) fn stream_end(&self) -> CancellationToken {
        self.streams.lock().clone()
    }

    /// Ends the open streams and sockets, so that their clients connect to another node.
    pub(crate) fn end_streams(&self) {
        std::mem::replace(&mut *self.streams.lock(), self.stopping.child_token()).cancel();
    }
}
