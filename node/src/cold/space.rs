//! Compacts this node's state once a good part of it has moved, so that the disk, snapshots and
//! backups shrink.

use super::ColdTask;
use std::time::Duration;

/// Interval for looking at the amount that has moved, during a move.
const LOOK_EVERY: Duration = Duration::from_secs(5);
/// The state is compacted once the new files in cold storage have this part of its size. Each
/// compaction makes the next full backup upload everything again.
const STATE_PART: u64 = 8;
/// Smallest amount of moved bytes that is worth a compaction.
const WORTH_BYTES: u64 = 1 << 20;

/// Compacts the state whenever that is worth it. Never returns.
pub(super) async fn run(task: &ColdTask) {
    let (mut pacer, mut moved) = (task.clock.pacer(), 0);
    let stored = || task.progress().map_or(0, |progress| progress.bytes);
    let (mut known, mut is_idle) = (stored(), true);
    loop {
        tokio::select! {
            () = pacer.pause(if is_idle { Duration::MAX } else { LOOK_EVERY }) => {}
            () = task.until(move || stored() != known), if is_idle => {}
        }
        let before = std::mem::replace(&mut known, stored());
        moved += known.saturating_sub(before);
        is_idle = known == before
            && task.progress().is_ok_and(|it| it.moving.is_none() && it.request.is_none());
        if is_idle && moved >= WORTH_BYTES && moved >= task.reader.state_bytes() / STATE_PART {
            compact(task).await;
            moved = 0;
        }
    }
}

async fn compact(task: &ColdTask) {
    let before = task.reader.state_bytes();
    for step in task.reader.compaction_steps() {
        // Snapshots keep the old files until the next one is made.
        if task.city.status().disk.is_some_and(|disk| disk.problem().is_some()) {
            return;
        }
        let reader = task.reader.clone();
        task.long_reads.block(move || reader.compact(&step)).await;
    }
    tracing::info!(before, bytes = task.reader.state_bytes(), "the state is compacted");
}
