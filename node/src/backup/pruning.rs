//! Keeps a clock that is far ahead from making all backups and copies of keys look old.

use anyhow::ensure;
use archive::Archive;
use cluster_config::Config;
use domain::limits::TIME_LARGE_JUMP_MS;
use domain::time::{HOUR_MS, Timestamp};
use node_process::clock;

/// Fails if the newest full backup is long overdue by this machine's clock.
pub(super) async fn check_clock(archive: &Archive, config: &Config) -> anyhow::Result<()> {
    let Some(of) = archive.opened().await?.pop() else { return Ok(()) };
    let Some(index) = archive.bases(of).await?.pop() else { return Ok(()) };
    let (made, now) = (Timestamp(archive.base(of, index).await?.made_ms), clock::now());
    ensure!(
        now.ms_since(made) <= i64::from(config.backup.base_every_h) * HOUR_MS + TIME_LARGE_JUMP_MS,
        "nothing is deleted: the clock shows {now}, but the newest full backup is from {made}. \
         Check the clock and `fdctl city time`, then run `fdctl backup create`"
    );
    Ok(())
}
