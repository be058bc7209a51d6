//! Tests a restore from the backup each week, on one node.

use crate::backup::proof::{self, ProofContext, ProofFolder};
use crate::http::AppState;
use crate::troubles::BackupMemory;
use domain::calendar::local_minute;
use domain::time::{DAY_MS, HOUR_MS, MINUTE_MS, Timestamp};
use node_process::clock;
use node_process::pacer::Pacer;
use node_process::time_check::TimeCheck;
use std::sync::Arc;
use std::time::Duration;

/// Interval for checking whether a proof is due.
const LOOK_EVERY: Duration = Duration::from_secs(60);
const EVERY_MS: i64 = 7 * DAY_MS;
/// Local hour to which a proof is brought forward, since few people order then.
const QUIET_HOUR: u16 = 4;
/// Pause after a first failure. It doubles, up to a day.
const AGAIN_MS: i64 = 10 * MINUTE_MS;

/// Runs a proof whenever one is due. Never returns.
pub(super) async fn run(parts: &AppState) {
    let mut pacer = Pacer::default();
    loop {
        pacer.pause(LOOK_EVERY).await;
        let (config, now) = (parts.setup.current(), clock::now());
        let Some(memory) = parts.troubles.backup(&config, now, |_| {}) else { continue };
        if !config.backup.weekly_proof
            || !is_due(&memory, now, &parts.facts.time_zone)
            || !may_prove(parts)
        {
            continue;
        }
        let Ok(scratch) = ProofFolder::take(&config) else { continue };
        // A new copy of the state and of all keys mends gaps in the backup.
        if memory.proof.is_some_and(|it| it.failure.is_some()) {
            parts.backup.want_base();
        }
        parts.troubles.backup(&config, now, |it| it.is_proving = true);
        parts.troubles.save().await;
        let context = ProofContext {
            city: parts.city.clone(),
            backup: parts.backup.clone(),
            troubles: parts.troubles.clone(),
            config: Arc::clone(&config),
            cold: None,
        };
        let index = parts.city.applied();
        let proof = async move { proof::run(context, None, index, &scratch).await };
        match parts.long_reads.run(Box::pin(proof)).await {
            Some(Ok(())) => tracing::info!("the weekly test restore has succeeded"),
            Some(Err(why)) => tracing::error!("the weekly test restore has failed: {why}"),
            None => {}
        }
        parts.troubles.backup(&parts.setup.current(), clock::now(), |it| it.is_proving = false);
        parts.troubles.save().await;
    }
}

/// Returns true on the last voter of an open city, unless its backup has a known problem.
fn may_prove(parts: &AppState) -> bool {
    let status = parts.city.status();
    let last = status.members.iter().filter(|it| it.voter).map(|it| it.member.id).max();
    last == Some(status.node_id)
        && status.problems().is_empty()
        && parts.backup.known().problems.is_empty()
        && TimeCheck::of(&parts.city).certain().is_some()
        && matches!(parts.reader.view().city(), Ok(Some(city)) if !city.is_closed())
}

fn is_due(memory: &BackupMemory, now: Timestamp, time_zone: &str) -> bool {
    let last = memory.proof.as_ref();
    let age_ms = now.ms_since(last.map_or(memory.since, |it| it.at));
    let is_quiet = local_minute(now, time_zone) / 60 == QUIET_HOUR;
    match last.and_then(|it| it.failure.as_ref()) {
        Some((_, failures)) => age_ms >= DAY_MS.min(AGAIN_MS << (failures - 1).min(10)),
        None if is_quiet => age_ms >= EVERY_MS - DAY_MS + HOUR_MS,
        None => age_ms >= EVERY_MS,
    }
}
