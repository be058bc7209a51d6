//! Lets a request of a test wait until its node has everything that was written before.
//!
//! Nodes answer many requests from their own replica, which may be behind. On a busy machine it can
//! be seconds behind, so a test that writes at one node and reads at another would fail by chance.

use crate::city::PATIENCE;
use node::node::{DerivedProgress, Node};
use parking_lot::Mutex;
use raft::{CityHandle, ReadError};
use std::collections::BTreeMap;
use std::time::{Duration, Instant};

/// Longest wait for the leader, before it is checked again that a majority of the nodes runs.
const ASK_WITHIN: Duration = Duration::from_secs(2);
/// Longest wait for the encryption keys of people. A restored city may have lost some for ever.
const KEYS_WITHIN: Duration = Duration::from_secs(15);
/// Suffixes of the URL paths that read the search index. Only requests to these wait until that
/// index is up to date, because this is slow.
const SEARCHES: [&str; 4] = ["/search", "/autocomplete", "/cuisines", "/restaurants"];

/// The nodes that run in this process, by their HTTP port.
static NODES: Mutex<BTreeMap<u16, RunningNode>> = Mutex::new(BTreeMap::new());

struct RunningNode {
    city: CityHandle,
    progress: DerivedProgress,
    /// HTTP ports of all nodes of this node's city.
    members: Vec<u16>,
    has_lost_keys: bool,
}

/// While this value exists, a test's requests to a node wait until the node has all earlier writes.
/// The value keeps the node's files open, so it must be dropped before the node stops.
pub(crate) struct Registration(u16);

impl Registration {
    /// Registers a running node, so that a test's requests to it wait until it has all earlier
    /// writes. `members` are the HTTP ports of all nodes of the city.
    pub(crate) fn of(node: &Node, members: Vec<u16>) -> Self {
        let (city, progress) = (node.city().clone(), node.progress().clone());
        let port = node.http().port();
        NODES.lock().insert(port, RunningNode { city, progress, members, has_lost_keys: false });
        Self(port)
    }
}

impl Drop for Registration {
    fn drop(&mut self) {
        NODES.lock().remove(&self.0);
    }
}

/// Calls `at` with the node that has this HTTP port. `None` unless this node and a majority of its
/// city's nodes are running.
fn look<T>(port: u16, at: impl FnOnce(&mut RunningNode) -> T) -> Option<T> {
    let mut nodes = NODES.lock();
    let members = &nodes.get(&port)?.members;
    let running = members.iter().filter(|member| nodes.contains_key(*member)).count();
    if running <= members.len() / 2 {
        return None;
    }
    nodes.get_mut(&port).map(at)
}

/// Returns whether the node with this HTTP port and a majority of its city's nodes are running.
pub(crate) fn has_majority(port: u16) -> bool {
    look(port, |_| ()).is_some()
}

/// Waits until the node of this URL has applied all confirmed writes, and has updated the derived
/// data that the URL reads, such as the search index. Returns at once for other servers, and for
/// nodes without a majority.
///
/// # Panics
/// If it takes longer than [`PATIENCE`].
pub(crate) async fn caught_up(url: &reqwest::Url) {
    let Some(port) = url.port() else { return };
    let waiting = async {
        if let Some(index) = applied(port).await {
            derived(port, index, SEARCHES.iter().any(|end| url.path().ends_with(end))).await;
        }
    };
    let waited = tokio::time::timeout(PATIENCE, waiting).await;
    assert!(waited.is_ok(), "not in time: the node catches up for {url}");
}

/// Waits until a node has applied all confirmed writes, and returns its last log entry.
async fn applied(port: u16) -> Option<u64> {
    loop {
        let (city, members) = look(port, |node| (node.city.clone(), node.members.clone()))?;
        let applied = city.applied();
        // Asking the leader takes more processor time than most requests.
        if last_entry(&members).is_some_and(|last| last <= applied) {
            return Some(applied);
        }
        match city.read_barrier(ASK_WITHIN).await {
            Ok(index) => return Some(index),
            Err(ReadError::Stopped) => return None,
            Err(_) => {}
        }
    }
}

/// Returns the highest index in the logs of the nodes with these HTTP ports. No confirmed write has
/// a higher one. `None` unless all of them run and have a log.
fn last_entry(members: &[u16]) -> Option<u64> {
    let nodes = NODES.lock();
    let last = |port| nodes.get(port)?.city.status().last_log;
    members.iter().map(last).try_fold(0, |highest, last| Some(highest.max(last?)))
}

async fn derived(port: u16, index: u64, searches: bool) {
    let began = Instant::now();
    let is_behind = |node: &mut RunningNode| {
        if node.progress.reached() < index || (searches && node.progress.searchable() < index) {
            return true;
        }
        let lacks_keys = node.members.len() > 1 && node.progress.lacks_keys();
        node.has_lost_keys |= lacks_keys && began.elapsed() > KEYS_WITHIN;
        lacks_keys && !node.has_lost_keys
    };
    let mut ticks = tokio::time::interval(Duration::from_millis(2));
    while look(port, is_behind) == Some(true) {
        ticks.tick().await;
    }
}
