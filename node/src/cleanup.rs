//! Lets each node remove deleted data from its files when that is due
//! (`raft/src/recovery/cleanup.rs`).

use node_process::clock::Clock;
use raft::CityHandle;
use std::time::Duration;
use tokio_util::sync::CancellationToken;

/// Interval for checking whether a cleanup is due.
const LOOK_EVERY: Duration = Duration::from_secs(2);
/// Longest pause after a failure. The first is short, and each one doubles.
const LONGEST_PAUSE: Duration = Duration::from_secs(3_600);

pub(crate) async fn run(city: CityHandle, clock: Clock, stop: CancellationToken) {
    let mut pacer = clock.pacer();
    let mut pause = LOOK_EVERY;
    let cleaning = async {
        loop {
            pacer.pause(pause).await;
            pause = match city.clean_up().await {
                Ok(()) => LOOK_EVERY,
                Err(error) => {
                    tracing::warn!(%error, "old data stays in the files until the next attempt");
                    (pause * 2).min(LONGEST_PAUSE)
                }
            };
        }
    };
    stop.run_until_cancelled(cleaning).await;
}
