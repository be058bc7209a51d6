//! Data that remains on a simulated disk after a crash: everything that was confirmed, and of the
//! rest only what a real disk may keep.

use crate::engine::settings;
use crate::log::{entries, synced};
use crate::samples;
use domain::order::OrderStatus;
use domain::{View, Write};
use proptest::prelude::*;
use std::io;
use std::time::Duration;
use storage::{Error, LogDb, MemoryDisk, Reader, SyncFault, Writer, open_in_memory};
use tempfile::TempDir;

/// Longer than any test, so that a sync never ends.
const NEVER: Duration = Duration::from_secs(3_600);

struct Node {
    dir: TempDir,
    disk: MemoryDisk,
}

impl Node {
    fn new() -> Self {
        Self { dir: tempfile::tempdir().unwrap(), disk: MemoryDisk::new(7) }
    }

    fn start(&self) -> (Writer, Reader) {
        open_in_memory(&self.disk, self.dir.path(), &settings()).unwrap()
    }
}

fn last(log: &LogDb) -> Option<u64> {
    log.last().unwrap().map(|(index, _)| index)
}

#[tokio::test]
async fn killed_process_loses_writes_that_the_kernel_has_not_accepted() {
    let node = Node::new();
    let (writer, _reader) = node.start();
    let log = writer.log();
    log.put_meta("vote", b"vote 1".to_vec()).await.unwrap();
    log.append(entries(0..10)).await.unwrap();
    synced(&log).await.unwrap();
    log.append(entries(10..12)).await.unwrap();
    log.append(entries(12..20)).await.unwrap();
    assert_eq!(node.disk.kill(), 2, "writes that nobody was told of");
    assert!(log.append(entries(20..21)).await.is_err(), "the dead do not write");
    assert!(writer.flush().is_err());

    let (writer, _reader) = node.start();
    assert_eq!(last(&writer.log()), Some(9));
    assert_eq!(writer.log().get_meta("vote").unwrap().as_deref(), Some(&b"vote 1"[..]));
}

#[tokio::test]
async fn dropping_the_store_loses_unsynced_log_entries() {
    let node = Node::new();
    let (writer, reader) = node.start();
    writer.log().append(entries(0..10)).await.unwrap();
    drop((writer, reader));
    assert_eq!(last(&node.start().0.log()), None);
}

/// Simulates a power failure while three writes are being synced and a fourth is not. Returns the
/// last remaining entry.
async fn cut_while_syncing(random: u64) -> Option<u64> {
    let node = Node::new();
    node.disk.let_syncs_take(NEVER, NEVER);
    let (writer, reader) = node.start();
    let log = writer.log();
    for index in 0..3 {
        log.append(entries(index..index + 1)).await.unwrap();
    }
    log.sync(Box::new(|_| panic!("nobody may be told"))).unwrap();
    tokio::task::yield_now().await; // lets the sync begin
    log.append(entries(3..4)).await.unwrap();
    drop((log, writer, reader));
    node.disk.power_loss(&mut || random);
    last(&node.start().0.log())
}

#[tokio::test]
async fn power_failure_during_a_sync_keeps_a_prefix_of_the_pending_writes() {
    // The disk uses the first random number for the log. The first write there comes from opening
    // it.
    let mut found = Vec::new();
    for random in 0..5 {
        found.push(cut_while_syncing(random).await);
    }
    assert_eq!(found, [None, None, Some(0), Some(1), Some(2)]);
}

#[tokio::test]
async fn data_that_survives_a_killed_process_survives_a_later_power_failure() {
    let node = Node::new();
    node.disk.let_syncs_take(NEVER, NEVER);
    let (writer, _reader) = node.start();
    writer.log().append(entries(0..3)).await.unwrap();
    writer.log().sync(Box::new(|_| panic!("nobody may be told"))).unwrap();
    tokio::task::yield_now().await;
    node.disk.kill();
    let (writer, _reader) = node.start();
    assert_eq!(last(&writer.log()), Some(2), "the kernel had it");
    node.disk.power_loss(&mut || 0);
    assert_eq!(last(&node.start().0.log()), Some(2));
}

#[test]
fn power_failure_loses_an_unflushed_change_and_its_applied_log_index_together() {
    let node = Node::new();
    let (writer, _reader) = node.start();
    let mut placed = writer.begin();
    samples_applied(&mut placed, 1, samples::order());
    placed.commit().unwrap();
    writer.flush().unwrap();
    let mut accepted = samples::order();
    accepted.status = OrderStatus::Accepted;
    let mut batch = writer.begin();
    samples_applied(&mut batch, 2, accepted);
    batch.commit().unwrap();
    assert_eq!(writer.position().unwrap().as_deref(), Some(&[2][..]));
    assert_eq!(writer.durable_position().unwrap().as_deref(), Some(&[1][..]), "only in memory");

    node.disk.power_loss(&mut || 0);
    let (writer, reader) = node.start();
    assert_eq!(writer.position().unwrap().as_deref(), Some(&[1][..]));
    let found = View::order(&reader.view(), samples::order().id).unwrap();
    assert_eq!(found, Some(samples::order().into()), "back together with its effects");
}

fn samples_applied(batch: &mut storage::Batch, index: u64, order: domain::order::Order) {
    let stamp = domain::Stamp::newest(index, domain::time::Timestamp(index as i64));
    let outcome = crate::city::outcome(index, vec![Write::Order(order.into())], Vec::new());
    batch.record(&stamp, b"entry", &crate::city::proposal(), outcome).unwrap();
    batch.set_position(vec![index as u8]);
}

#[tokio::test]
async fn log_accepts_no_writes_after_a_failed_sync() {
    for (fault, survives) in [(SyncFault::Io, Some(4)), (SyncFault::NoSpace, None)] {
        let node = Node::new();
        let (writer, reader) = node.start();
        let log = writer.log();
        log.append(entries(0..5)).await.unwrap();
        node.disk.fail_next_sync(fault);
        assert!(node.disk.fault_is_waiting());
        let error = synced(&log).await.unwrap_err();
        let full = error.kind() == io::ErrorKind::StorageFull;
        assert_eq!(full, fault == SyncFault::NoSpace, "{error}");
        assert!(!node.disk.fault_is_waiting());
        assert!(log.append(entries(5..6)).await.is_err(), "no write behind a hole");
        assert!(log.sync(Box::new(|_| panic!("never called"))).is_err());
        drop((log, writer, reader));
        let (writer, _reader) = node.start();
        assert_eq!(last(&writer.log()), survives, "{fault:?}: whether the kernel had it");
        synced(&writer.log()).await.unwrap();
    }
}

#[test]
fn failed_flush_creates_no_checkpoint() {
    let node = Node::new();
    let (writer, _reader) = node.start();
    node.disk.fail_next_sync(SyncFault::NoSpace);
    let to = node.dir.path().join("checkpoint");
    assert!(matches!(writer.checkpoint(&to), Err(Error::Io { .. })));
    assert!(!to.exists());
}

/// A step in the random history of a log.
#[derive(Clone, Debug)]
enum LogStep {
    Append(u8),
    Vote,
    /// Waits until everything so far is durable.
    Sync,
    /// Begins a sync that is still running during the later steps.
    BeginSync,
    TruncateBy(u8),
}

fn steps() -> impl Strategy<Value = Vec<LogStep>> {
    let step = prop_oneof![
        4 => (1..4u8).prop_map(LogStep::Append),
        1 => Just(LogStep::Vote),
        2 => Just(LogStep::Sync),
        1 => Just(LogStep::BeginSync),
        1 => (1..4u8).prop_map(LogStep::TruncateBy),
    ];
    prop::collection::vec(step, 1..30)
}

/// Entries and vote of a log, as a reader sees them.
#[derive(Clone, Debug, Default, PartialEq)]
struct LogContents {
    entries: Vec<Vec<u8>>,
    vote: Option<Vec<u8>>,
}

impl LogContents {
    fn of(log: &LogDb) -> Self {
        let entries = log.read(0, u64::MAX, usize::MAX).unwrap();
        Self { entries, vote: log.get_meta("vote").unwrap() }
    }
}

/// Executes the steps. Returns all states of the log, and the index of the last durable one.
async fn run(node: &Node, log: &LogDb, steps: &[LogStep]) -> (Vec<LogContents>, usize) {
    let (mut states, mut durable) = (vec![LogContents::of(log)], 0);
    for (number, step) in steps.iter().enumerate() {
        let end = last(log).map_or(0, |last| last + 1);
        match step {
            LogStep::Append(count) => {
                let new = (end..end + u64::from(*count)).map(|index| (index, vec![number as u8]));
                log.append(new.collect()).await.unwrap();
            }
            LogStep::Vote => log.put_meta("vote", vec![number as u8]).await.unwrap(),
            LogStep::Sync => {
                node.disk.let_syncs_take(Duration::ZERO, Duration::ZERO);
                synced(log).await.unwrap();
                durable = states.len() - 1;
            }
            LogStep::BeginSync => {
                node.disk.let_syncs_take(NEVER, NEVER);
                log.sync(Box::new(|_| panic!("nobody may be told"))).unwrap();
                tokio::task::yield_now().await;
            }
            LogStep::TruncateBy(count) => {
                log.truncate_from(end.saturating_sub(u64::from(*count))).await.unwrap();
            }
        }
        states.push(LogContents::of(log));
    }
    (states, durable)
}

/// Removes all syncs after one that never ends, since they would wait forever.
fn without_a_sync_behind_another(mut steps: Vec<LogStep>) -> Vec<LogStep> {
    let first = steps.iter().position(|step| matches!(step, LogStep::BeginSync));
    if let Some(first) = first {
        let (done, rest) = steps.split_at(first + 1);
        let waits = |step: &LogStep| matches!(step, LogStep::Sync | LogStep::BeginSync);
        steps = [done, &rest.iter().filter(|s| !waits(s)).cloned().collect::<Vec<_>>()].concat();
    }
    steps
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, ..ProptestConfig::default() })]

    #[test]
    fn log_after_a_crash_equals_an_earlier_version_that_has_all_synced_writes(
        steps in steps(),
        power in any::<bool>(),
        random in any::<u64>(),
    ) {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_time().build().unwrap();
        runtime.block_on(async {
            let node = Node::new();
            let (writer, reader) = node.start();
            let log = writer.log();
            let (states, durable) = run(&node, &log, &without_a_sync_behind_another(steps)).await;
            drop((log, writer, reader));
            if power {
                node.disk.power_loss(&mut || random);
            } else {
                node.disk.kill();
            }
            let (writer, _reader) = node.start(); // must not be quarantined
            let found = LogContents::of(&writer.log());
            prop_assert!(states[durable..].contains(&found), "{found:?} of {states:?}, {durable}");
            Ok(())
        })?;
    }
}
