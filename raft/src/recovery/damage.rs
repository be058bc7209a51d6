//! Finds damaged data on this node's disk (changed bytes and unreadable sectors) and stops the
//! node. Its answers and snapshots could be wrong, and the two other nodes are intact.
//!
//! All data is read once after the start and then once a day. Damage that other reads find in
//! between is noticed within a second.

use crate::city::Node;
use crate::world::blocking;
use std::io;
use std::sync::Arc;
use std::time::Duration;
use storage::Scrub;
use tokio::time::{Instant, MissedTickBehavior, interval, sleep, sleep_until};

/// Bytes of stored data that are checked for damage at a time.
const STEP_BYTES: u64 = 4 << 20;
/// Shortest interval between two reads. The rate of about 40 MB/s leaves most of the disk's
/// bandwidth to other work.
const STEP: Duration = Duration::from_millis(100);
/// Interval between two reads, as a multiple of the duration of the last one. Reads take longer on
/// a busy machine, so the check slows down there.
const INTERVAL_FACTOR: u32 = 10;
/// Longest interval between two reads.
const LONGEST_STEP: Duration = Duration::from_secs(1);
/// Interval at which [`notice`] checks whether any read has found damage.
const LOOK: Duration = Duration::from_secs(1);
/// Pause after an error that may be temporary.
const TRY_AGAIN_AFTER: Duration = Duration::from_secs(60);
/// Pause between two checks of all stored data for damage.
const AGAIN_AFTER: Duration = Duration::from_secs(24 * 3_600);

/// Reads all data repeatedly. Damage is recorded where it is read, and [`notice`] reacts to it.
pub(crate) async fn read_everything(node: Arc<Node>) {
    loop {
        let began = Instant::now();
        let Some(Scrub { rows, bytes, .. }) = read_once(&node).await else { return };
        tracing::info!(
            rows, bytes, took = ?began.elapsed(),
            "all stored data was checked and is intact"
        );
        sleep_until(began + AGAIN_AFTER).await;
    }
}

/// Reads all data once. `None` if the disk is damaged, since the rest need not be checked then.
async fn read_once(node: &Arc<Node>) -> Option<Scrub> {
    let (mut scrub, mut next) = (Scrub::default(), Instant::now());
    while !scrub.is_done() {
        sleep_until(next).await;
        let began = Instant::now();
        let read = read_on(node, scrub.clone()).await;
        next = began + (began.elapsed() * INTERVAL_FACTOR).clamp(STEP, LONGEST_STEP);
        match read {
            Ok(further) => scrub = further,
            Err(_) if node.writer.damage().is_some() => return None,
            Err(error) => {
                // A temporary error. Continues at the same position: a new start would stop there
                // again, and the data after it would never be read.
                tracing::warn!(%error,
                    "stored data could not be checked; the check will be repeated");
                sleep(TRY_AGAIN_AFTER).await;
            }
        }
    }
    Some(scrub)
}

async fn read_on(node: &Arc<Node>, mut scrub: Scrub) -> io::Result<Scrub> {
    let writer = node.writer.clone();
    let step = move || writer.scrub(&mut scrub, STEP_BYTES).map(|()| scrub);
    blocking(step).await?.map_err(io::Error::other)
}

/// Stops the node if any read has found damage.
pub(crate) async fn notice(node: Arc<Node>) {
    let mut ticks = interval(LOOK);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        node.next_look(&mut ticks).await;
        if let Some(damage) = node.writer.damage() {
            return stop(&node, &damage);
        }
    }
}

/// Reports the damage as the reason to stop. The process then transfers leadership and ends.
fn stop(node: &Node, damage: &str) {
    tracing::error!(damage, "this node's disk is damaged: replace the node");
    node.gate.close();
    let why = format!("its disk is damaged ({damage}); replace this node");
    node.stopped.send_replace(Some(why));
}
