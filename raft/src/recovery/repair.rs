//! Stops a node that differs from a majority, and replaces its state at the next start. Its log and
//! its vote are kept, so it stays the same member.
//!
//! | in the data folder | meaning                                                           |
//! |--------------------|-------------------------------------------------------------------|
//! | `differs`          | the state is wrong, and must be replaced before the node serves   |
//! | `repaired`         | the same file, renamed after the state was replaced               |
//! | `evidence/`        | a checkpoint of the wrong state, for whoever looks for the cause  |

use crate::city::{CityHandle, Node};
use crate::error::StartError;
use crate::log_store::LogStore;
use crate::membership::identity::{self, Folder};
use crate::membership::own_address;
use crate::peers::network::Peers;
use crate::recovery::snapshot::{self, StoredSnapshot};
use crate::recovery::transfer::{self, SnapshotSender};
use crate::settings::Settings;
use crate::state_machine::StateMachine;
use crate::wire::{MalformedMessage, proto};
use crate::world::blocking;
use futures_util::StreamExt;
use futures_util::stream::BoxStream;
use openraft::storage::RaftLogStorage;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use std::{fs, io};
use tokio::time::{Instant, sleep, timeout};
use tonic::Status;

const DIFFERS: &str = "differs";
const REPAIRED: &str = "repaired";
const EVIDENCE: &str = "evidence";
const FORMAT: &str = "fd-differs 1";

/// Time after a repair in which a node is not repaired again, in milliseconds. Its machine is
/// probably faulty then.
const WEEK_MS: i64 = 7 * 24 * 3_600_000;
/// Number of times that a node under repair asks each other node for its state during one start.
const ROUNDS: usize = 4;
const PAUSE: Duration = Duration::from_secs(1);
/// Time in which a healthy node must apply the log entries that a node under repair needs from it.
const APPLIED_WITHIN: Duration = Duration::from_secs(5);
/// Time in which a healthy node must make the snapshot that a node under repair has asked for.
const SNAPSHOT_WITHIN: Duration = Duration::from_secs(120);

/// Content of the files `differs` and `repaired`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Marker {
    /// Time at which the difference was found, in milliseconds since 1970.
    pub(crate) at_ms: i64,
    /// Ids of the voters whose data was equal to each other's and differed from this node's.
    pub(crate) nodes: Vec<u64>,
    /// Description of the decision or data in which this node differed from the majority.
    pub(crate) what: String,
}

impl Marker {
    fn write(&self, dir: &Path) -> io::Result<()> {
        let Self { at_ms, nodes, what } = self;
        let nodes: Vec<_> = nodes.iter().map(u64::to_string).collect();
        let text = format!("{FORMAT}\ntime {at_ms}\nnodes {}\nin {what}\n", nodes.join(" "));
        identity::write(dir, DIFFERS, &text)
    }

    /// Reads the marker file `differs` or `repaired`. `None` if it does not exist.
    fn read(dir: &Path, file: &str) -> io::Result<Option<Self>> {
        let Some(lines) = identity::read_lines(dir, file, FORMAT)? else { return Ok(None) };
        let parse = || {
            let [time, nodes, what] = lines.as_slice() else { return None };
            let nodes = nodes.strip_prefix("nodes ")?.split(' ').map(|id| id.parse().ok());
            Some(Self {
                at_ms: time.strip_prefix("time ")?.parse().ok()?,
                nodes: nodes.collect::<Option<_>>()?,
                what: what.strip_prefix("in ")?.to_owned(),
            })
        };
        parse().map(Some).ok_or_else(|| identity::unreadable(file))
    }

    /// Whether the node's state was repaired less than a week before it was found to differ from
    /// the other nodes again.
    fn is_repeated(&self, dir: &Path) -> bool {
        last(dir).is_some_and(|before| self.at_ms.saturating_sub(before) < WEEK_MS)
    }
}

/// Returns the time of the last difference that was repaired, in milliseconds since 1970.
pub(crate) fn last(dir: &Path) -> Option<i64> {
    Marker::read(dir, REPAIRED).ok().flatten().map(|marker| marker.at_ms)
}

/// Whether the folder contains a checkpoint of a wrong state.
pub(crate) fn has_evidence(dir: &Path) -> bool {
    dir.join(EVIDENCE).exists()
}

/// Removes the checkpoint of a state that was found to be wrong before this time. It has the data
/// of people who were erased since.
pub(crate) fn remove_evidence_before(dir: &Path, at_ms: i64) -> io::Result<()> {
    if last(dir).is_some_and(|found_ms| found_ms < at_ms) {
        snapshot::remove_dir(&dir.join(EVIDENCE))?;
    }
    Ok(())
}

/// Whether the state in this folder is known to be wrong.
pub(crate) fn is_needed(dir: &Path) -> bool {
    dir.join(DIFFERS).exists()
}

/// Returns the error for a restore from a folder whose state is known to be wrong.
pub(crate) fn unfit_for_restore() -> io::Error {
    io::Error::other(
        "the data in this folder differs from that of the other nodes: use another folder or the \
         backup. If there is neither, delete its file `differs`",
    )
}

impl Node {
    /// Writes the file that marks this node's state as wrong, transfers leadership, keeps the state
    /// as evidence, and stops this node.
    pub(crate) async fn stop_for_repair(&self, marker: Marker) {
        let Marker { nodes, what, .. } = &marker;
        let next = match marker.is_repeated(self.writer.data_dir()) {
            true => "That is the second time within a week: replace this node",
            false => "Start it again, and it fetches their data",
        };
        let why = format!("it differs from the nodes {nodes:?} in {what}. {next}");
        tracing::error!("this node stops: {why}");
        self.gate.close();
        let writer = self.writer.clone();
        if let Err(error) = blocking(move || marker.write(writer.data_dir())).await.flatten() {
            tracing::error!(%error, "the wrong data cannot be marked: replace this node");
        }
        let leads = self.leadership.borrow().leads;
        if leads && let Err(error) = self.transfer_leader(None).await {
            tracing::info!(%error, "leadership was not transferred");
        }
        let writer = self.writer.clone();
        let keep = move || {
            let to = writer.data_dir().join(EVIDENCE);
            snapshot::remove_dir(&to)?;
            writer.checkpoint(&to).map_err(io::Error::other)
        };
        if let Err(error) = blocking(keep).await.flatten() {
            tracing::warn!(%error, "the wrong data could not be kept as evidence");
        }
        self.stopped.send_replace(Some(why));
    }

    /// Makes a snapshot that contains the entry `at_least`, and returns its parts.
    pub(crate) async fn send_state(
        self: Arc<Self>,
        at_least: u64,
    ) -> Result<BoxStream<'static, Result<proto::SnapshotPart, Status>>, Status> {
        self.takes_part().await?;
        if is_needed(self.writer.data_dir()) {
            return Err(Status::unavailable("its own data is wrong"));
        }
        let not_now = |error| Status::unavailable(format!("it has no snapshot: {error}"));
        self.wait_applied(at_least, Instant::now() + APPLIED_WITHIN).await.map_err(not_now)?;
        CityHandle { node: self.clone() }.snapshot(SNAPSHOT_WITHIN).await.map_err(not_now)?;
        let sends = self.shelf.turns.send().await;
        let (_, dir) = self.shelf.current().ok_or(MalformedMessage("no snapshot"))?;
        let manifest = Some((*dir.manifest).clone());
        let begin = proto::SnapshotBegin { route: None, vote: None, manifest };
        let parts =
            SnapshotSender::start(begin, dir, self.settings.snapshots.send_bytes_per_second);
        let parts = parts.into_parts().map(move |part| {
            let _until_the_end = &sends;
            part
        });
        Ok(parts.map(Ok).boxed())
    }
}

/// Replaces the state if it is marked as wrong. Every step can be repeated after a crash, since the
/// marker is renamed last.
///
/// # Errors
/// The node was repaired less than a week before, or none of the nodes in the marker sends its
/// state.
pub(crate) async fn if_needed(
    settings: &Arc<Settings>,
    folder: &Arc<Folder>,
    log: &LogStore,
    machine: StateMachine,
) -> Result<StateMachine, StartError> {
    let io = |source| StartError::Io { doing: "replace the data of this node", source };
    let writer = machine.writer.clone();
    let dir = writer.data_dir();
    let Some(marker) = Marker::read(dir, DIFFERS).map_err(io)? else { return Ok(machine) };
    if marker.is_repeated(dir) {
        return Err(StartError::DiffersAgain { what: marker.what });
    }
    let members = own_address::members(log, &machine).await.map_err(io)?;
    // The log must continue the new state without a gap.
    let purged = log.clone().get_log_state().await.map_err(io)?.last_purged_log_id;
    let at_least = purged.map_or(0, |id| id.index());
    let peers = Peers::new(settings.clone(), folder.clone(), log, &machine);
    let (mut fetched, mut why) = (None, "they are no longer members".to_owned());
    for (attempt, id) in marker.nodes.repeat(ROUNDS).into_iter().enumerate() {
        let Some(member) = members.get(&id) else { continue };
        if attempt > 0 && attempt.is_multiple_of(marker.nodes.len()) {
            sleep(PAUSE).await;
        }
        tracing::info!(id, "this node fetches the data of another node, since its own is wrong");
        match fetch(&peers, (id, &member.raft_addr), &machine, at_least).await {
            Ok(snapshot) => {
                fetched = Some(snapshot);
                break;
            }
            Err(status) => why = format!("node {id}: {}", status.message()),
        }
    }
    let (meta, snapshot) = fetched.ok_or(StartError::NotRepaired { nodes: marker.nodes, why })?;
    let (free, clock) = (machine.free_disk_percent, settings.wall_clock.clone());
    let replace = move || {
        machine.shelf.remove_all()?; // they were made of the wrong state
        machine.install(&meta, snapshot)?;
        // Opened again, since the clock has seen the time of the wrong state.
        StateMachine::open(machine.writer, free, clock)
    };
    let machine = blocking(replace).await.flatten().map_err(io)?;
    machine.stand_for_the_log(log).await.map_err(io)?;
    fs::rename(dir.join(DIFFERS), dir.join(REPAIRED)).map_err(io)?;
    snapshot::sync_dir(dir).map_err(io)?;
    tracing::warn!(index = machine.progress.applied(), "the data of this node was replaced");
    machine.supporting(settings.level)
}

/// Receives a snapshot that contains the entry `at_least` from one node.
async fn fetch(
    peers: &Peers,
    (id, addr): (u64, &str),
    machine: &StateMachine,
    at_least: u64,
) -> Result<StoredSnapshot, Status> {
    let mut client = peers.links(id, addr).ok_or(MalformedMessage("an unusable address"))?.snapshot;
    let request = proto::FetchRequest { route: Some(peers.route(id)), at_least };
    let answer = timeout(APPLIED_WITHIN + SNAPSHOT_WITHIN, client.fetch(request)).await;
    let mut parts = answer.map_err(|_| Status::unavailable("it does not answer"))??.into_inner();
    let first = parts.message().await?.and_then(|first| first.part);
    let Some(proto::snapshot_part::Part::Begin(begin)) = first else {
        return Err(MalformedMessage("a snapshot begins with its manifest").into());
    };
    let manifest = begin.manifest.ok_or(MalformedMessage("no manifest"))?;
    if manifest.last_log_id.is_none_or(|id| id.index < at_least) {
        return Err(MalformedMessage("the snapshot is too old").into());
    }
    transfer::receive(&machine.shelf, manifest, parts).await
}

#[cfg(test)]
mod tests {
    use super::*;

    fn marker(at_ms: i64) -> Marker {
        Marker { at_ms, nodes: vec![1, 30], what: "the data after log entry 7".to_owned() }
    }

    #[test]
    fn golden_bytes_of_the_file_that_marks_a_wrong_state_do_not_change() {
        let dir = tempfile::tempdir().unwrap();
        let dir = dir.path();
        assert_eq!(Marker::read(dir, DIFFERS).unwrap(), None);
        marker(5).write(dir).unwrap();
        expect_test::expect![[r#"
            fd-differs 1
            time 5
            nodes 1 30
            in the data after log entry 7
        "#]]
        .assert_eq(&fs::read_to_string(dir.join(DIFFERS)).unwrap());
        assert_eq!(Marker::read(dir, DIFFERS).unwrap(), Some(marker(5)));
        fs::write(dir.join(DIFFERS), "fd-differs 1\ntime 5\n").unwrap();
        assert!(Marker::read(dir, DIFFERS).is_err());
    }

    #[test]
    fn wrong_state_counts_as_recurring_only_within_a_week_after_the_last_repaired_one() {
        let dir = tempfile::tempdir().unwrap();
        let dir = dir.path();
        marker(100).write(dir).unwrap();
        assert!(!marker(101).is_repeated(dir), "it is not repaired yet");
        fs::rename(dir.join(DIFFERS), dir.join(REPAIRED)).unwrap();
        assert!(marker(99 + WEEK_MS).is_repeated(dir));
        assert!(!marker(100 + WEEK_MS).is_repeated(dir));
    }
}
