//! Hash of all data of this replica, exactly after an entry that requests it.
//!
//! The request is an ordinary command without an effect, so every release can apply it. Each node
//! keeps a view of its state after that entry, and hashes it slowly while the log continues. The
//! hash is the one that `fdctl node hash` shows.

use crate::city::Node;
use crate::types::TypeConfig;
use crate::world::blocking;
use domain::city::TrimFeed;
use domain::sealed::Digest;
use domain::{Actor, Command, Proposal};
use openraft::EntryPayload;
use openraft::storage::EntryResponder;
use parking_lot::Mutex;
use std::io;
use std::sync::{Arc, LazyLock};
use std::time::Duration;
use storage::{CityView, Fingerprinting};
use tokio::time::{Instant, MissedTickBehavior, interval};

/// Bytes of the state that are hashed at a time, with one such read in each [`STEP`].
const STEP_BYTES: u64 = 1 << 20;
/// Interval between two reads. The rate of about 40 MB/s leaves most of the disk's bandwidth to
/// other work.
const STEP: Duration = Duration::from_millis(25);
/// Timeout for writing a request for a hash of all data to the log.
const REQUESTED_WITHIN: Duration = Duration::from_secs(5);

/// Encoded proposal that requests a hash of all data, as it is in the log. Nodes of all releases
/// must recognize the same bytes.
static REQUEST: LazyLock<Vec<u8>> = LazyLock::new(|| storage::codec::encode_proposal(&request()));

type Entry = EntryResponder<TypeConfig>;

/// Returns the proposal that makes all nodes hash their data. It is a command that has no other
/// effect: deleting the events up to log entry 0.
fn request() -> Proposal {
    let command = Command::TrimFeed(TrimFeed { upto: 0 });
    Proposal { actor: Actor::System, request_id: "compare-replicas".to_owned(), command }
}

/// Whether the state after this entry must be hashed.
pub(crate) fn is_request((entry, _): &Entry) -> bool {
    matches!(&entry.payload, EntryPayload::Normal(command) if command.proposal == *REQUEST)
}

/// Splits log entries into groups, so that each request for a hash of all data ends a group.
pub(crate) fn cut(mut entries: Vec<Entry>) -> Vec<Vec<Entry>> {
    let mut parts = Vec::new();
    while let Some(place) = entries.iter().position(is_request) {
        let rest = entries.split_off(place + 1);
        parts.push(std::mem::replace(&mut entries, rest));
    }
    parts.extend((!entries.is_empty()).then_some(entries));
    parts
}

/// Hash of all data after one entry.
#[derive(Clone, Copy, Debug)]
pub(super) struct Hashed {
    pub(super) index: u64,
    pub(super) hash: Digest,
    /// Time at which the hash was finished, in milliseconds since 1970.
    pub(super) at_ms: i64,
}

/// Progress of the newest request for a hash of all data. A later request replaces it.
#[derive(Debug, Default)]
enum Stage {
    #[default]
    NoRequest,
    /// A hash was requested at the log entry with this index and is not computed yet.
    Requested(u64, Arc<CityView>),
    Hashed(Hashed),
}

/// The newest request for a hash, and its result.
#[derive(Debug, Default)]
pub(crate) struct Data(Mutex<Stage>);

impl Data {
    /// Keeps a view of the state after the log entry `index` until its hash is computed.
    pub(crate) fn begin(&self, index: u64, view: CityView) {
        *self.0.lock() = Stage::Requested(index, Arc::new(view));
    }

    pub(super) fn forget(&self) {
        *self.0.lock() = Stage::NoRequest;
    }

    pub(super) fn hashed(&self) -> Option<Hashed> {
        if let Stage::Hashed(hashed) = *self.0.lock() { Some(hashed) } else { None }
    }

    fn requested(&self) -> Option<(u64, Arc<CityView>)> {
        let Stage::Requested(index, view) = &*self.0.lock() else { return None };
        Some((*index, Arc::clone(view)))
    }

    /// Stores the outcome of the request for a hash at the log entry `index`, unless a newer
    /// request has arrived meanwhile.
    fn end(&self, index: u64, with: Stage) {
        let mut stage = self.0.lock();
        if matches!(*stage, Stage::Requested(requested, _) if requested == index) {
            *stage = with;
        }
    }
}

/// Hashes the state after each request, and makes a request when there was none for long enough.
pub(crate) async fn hash_regularly(node: Arc<Node>) {
    let (checksums, timings) = (&node.progress.checksums, node.settings.timings);
    let mut ticks = interval(Duration::from_millis(timings.compare_ms.max(1)));
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let mut last = Instant::now();
    loop {
        ticks.tick().await;
        if let Some((index, view)) = checksums.data.requested() {
            let stage = hash(&node, index, view).await.unwrap_or_else(|error| {
                tracing::warn!(%error, "the data cannot be read to compare it with other nodes");
                Stage::NoRequest
            });
            checksums.data.end(index, stage);
            last = Instant::now();
            continue;
        }
        let is_settled =
            checksums.data.hashed().is_some() && checksums.status().undecided.is_none();
        let pause_ms = if is_settled { timings.compare_data_ms } else { timings.compare_soon_ms };
        // The leader comes first, so that the nodes do not make their requests all at once.
        let delay_ms = if node.leadership.borrow().leads { 0 } else { 3 * timings.compare_ms };
        let is_due = last.elapsed() >= Duration::from_millis(pause_ms.saturating_add(delay_ms));
        if is_due && node.membership().nodes().count() > 1 {
            match node.propose(&request(), REQUESTED_WITHIN).await {
                Ok(_) => last = Instant::now(),
                Err(error) => tracing::debug!(%error, "the comparison of all data has to wait"),
            }
        }
    }
}

/// Hashes the state after the log entry `index`, which requested the hash. Gives up if a newer
/// request arrives.
async fn hash(node: &Node, index: u64, view: Arc<CityView>) -> io::Result<Stage> {
    let mut ticks = interval(STEP);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let mut progress = Fingerprinting::default();
    while node.progress.checksums.data.requested().is_some_and(|(newest, _)| newest == index) {
        ticks.tick().await;
        let view = Arc::clone(&view);
        let step =
            move || view.fingerprint_step(&mut progress, STEP_BYTES).map(|it| (it, progress));
        let hash;
        (hash, progress) = blocking(step).await?.map_err(io::Error::other)?;
        if let Some(hash) = hash {
            let at_ms = node.settings.wall_clock.now_ms();
            return Ok(Stage::Hashed(Hashed { index, hash, at_ms }));
        }
    }
    Ok(Stage::NoRequest)
}

#[cfg(test)]
mod tests {
    use super::*;
    use openraft::alias::{EntryOf, LogIdOf};
    use openraft::entry::RaftEntry;
    use openraft::impls::leader_id_adv::LeaderId;

    #[test]
    fn golden_bytes_of_the_request_for_a_hash_do_not_change() {
        let bytes = b"\x01\x01\x83\xa5actor\xa6System\xaarequest_id\xb0compare-replicas\
            \xa7command\x81\xa8TrimFeed\x81\xa4upto\x00";
        assert_eq!(REQUEST.escape_ascii().to_string(), bytes.escape_ascii().to_string());
        assert_eq!(request().command.since(), domain::Level::ONE);
    }

    #[test]
    fn entries_are_split_after_each_request_for_a_hash() {
        let lengths = |letters: &str| {
            let entry = |(index, letter)| {
                let id = LogIdOf::<TypeConfig>::new(LeaderId { term: 1, node_id: 1 }, index);
                let proposal = if letter == 'R' { REQUEST.clone() } else { b"other".to_vec() };
                let command = crate::types::Command { at_ms: 0, proposal: proposal.into() };
                (EntryOf::<TypeConfig>::new_normal(id, command), None)
            };
            let parts = cut((1..).zip(letters.chars()).map(entry).collect());
            parts.iter().map(Vec::len).collect::<Vec<_>>()
        };
        assert_eq!(lengths("..."), [3]);
        assert_eq!(lengths(".RR.."), [2, 1, 2]);
        assert_eq!(lengths("..R"), [3]);
    }
}
