//! Checks the settings of a node and converts them to those of openraft.

use crate::error::StartError;
use crate::settings::Settings;
use openraft::{Config, SnapshotPolicy, StepDownPolicy};

/// Time for which a leader without a majority sends nothing, and then tries again. Without it, a
/// one-way partition can leave a majority without a leader. At least two elections long.
const QUORUM_LOSS_PROBE_MS: u64 = 2_000;
/// Entries that are removed from the front of the log at once.
const PURGE_BATCH: u64 = 1024;
/// Time without progress after which the transfer of a snapshot is aborted.
const SNAPSHOT_SILENCE_MS: u64 = 60_000;

/// Settings of openraft. docs/adr/0002-openraft.md explains each one.
pub(crate) fn config(settings: &Settings) -> Result<Config, StartError> {
    let wrong = |what: String| Err(StartError::Settings(what));
    let city = &settings.city_id;
    let name = |b: u8| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'-';
    if city.is_empty() || city.len() > 63 || !city.bytes().all(name) {
        return wrong(format!("the city id {city:?} can only contain a-z, 0-9 and -"));
    }
    if settings.node_id == 0 {
        return wrong("a node id must be 1 or more".into());
    }
    if settings.tls.is_none() && !settings.listen.ip().is_loopback() {
        return wrong(format!(
            "without TLS the node can only listen on loopback, not on {}",
            settings.listen
        ));
    }
    let timings = settings.timings;
    let config = Config {
        cluster_name: city.clone(),
        heartbeat_interval: timings.heartbeat_ms,
        // Keeps the pause after the last append below two heartbeats. After those, leader_loss.rs
        // checks the leader's port.
        heartbeat_min_interval: Some(timings.heartbeat_ms / 2),
        election_timeout_min: timings.election_min_ms,
        election_timeout_max: timings.election_max_ms,
        enable_pre_vote: Some(true),
        quorum_loss_probe_interval: Some(QUORUM_LOSS_PROBE_MS.max(2 * timings.election_max_ms)),
        enable_leader_restore: Some(false), // it would start an election without a pre-vote
        allow_log_reversion: Some(false),
        removed_leader_step_down: StepDownPolicy::After(2 * timings.heartbeat_ms),
        max_payload_entries: 512,
        max_append_entries: Some(4096),
        api_batch_linger_ms: Some(0),
        snapshot_policy: SnapshotPolicy::Never, // timers.rs decides
        max_in_snapshot_log_to_keep: settings.snapshots.kept_entries,
        purge_batch_size: settings.snapshots.kept_entries.clamp(1, PURGE_BATCH),
        replication_lag_threshold: settings.snapshots.kept_entries.max(200_000),
        install_snapshot_timeout: SNAPSHOT_SILENCE_MS,
        ..Config::default()
    };
    config.validate().map_err(|e| StartError::Settings(e.to_string()))
}
