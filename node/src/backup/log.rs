//! Uploads the Raft log to the backup every few seconds, on the leader. The other nodes check from
//! time to time how far the upload is and keep all later entries, since each may lead next.

use super::{Backup, BackupPart, TO, keys, ticks};
use anyhow::{Context, ensure};
use archive::{Archive, Segment};
use node_process::clock;
use raft::CommittedEntries;
use std::time::Duration;
use tokio::time::Instant;

/// Approximate length of a segment in bytes, before compression.
const SEGMENT_BYTES: usize = 8 << 20;
/// Interval at which nodes that do not lead read the end of the uploaded log.
const LOOK: Duration = Duration::from_secs(5 * 60);

/// End of the log in the backup.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct LogEnd {
    /// Index of the next entry.
    next: u64,
    /// Hash of the last segment. `None` if there is none.
    hash: Option<String>,
}

/// Uploads new log entries to the backup while this node leads. Never returns.
pub(super) async fn run(backup: &Backup) {
    let archive = backup.claimed(BackupPart::Log, &backup.to).await;
    let mut ticks = ticks(backup.every);
    let (mut end, mut looked): (Option<LogEnd>, Option<Instant>) = (None, None);
    let mut is_marked = false;
    loop {
        tokio::select! {
            _ = ticks.tick() => {}
            () = backup.of.state.log_requested() => {}
        }
        let leads = backup.of.city.leadership().borrow().leads;
        if !leads {
            // Another node continues, so the known end is outdated.
            end = None;
            backup.of.state.note(|known| known.shipped_ms = None);
            if looked.is_some_and(|looked| looked.elapsed() < LOOK) {
                continue;
            }
        }
        looked = Some(Instant::now());
        let done = async {
            if end.is_none() {
                end = Some(find_end(backup, &archive, leads).await?);
            }
            match &mut end {
                Some(end) if leads => ship(backup, &archive, end, &mut is_marked).await,
                Some(_) | None => Ok(true),
            }
        };
        match backup.transfer(BackupPart::Log, done).await {
            Ok(true) => backup.works(BackupPart::Log),
            Ok(false) => end = None,
            Err(error) => {
                backup.failed(BackupPart::Log, error.as_ref());
                looked = None;
                // Without any time, an alert on the age of the backup would never fire.
                let now = clock::now().0;
                backup.of.state.note(|known| {
                    known.shipped_ms = known.shipped_ms.or(leads.then_some(now));
                });
            }
        }
    }
}

async fn find_end(backup: &Backup, archive: &Archive, leads: bool) -> anyhow::Result<LogEnd> {
    let city = &backup.of.city;
    let newest = archive.newest_segment(city.incarnation()).await?;
    let Some(mut newest) = newest else {
        city.keep_log_from(0);
        return Ok(LogEnd::default());
    };
    let next = newest.segment.end();
    if leads && let Some(last) = newest.segment.entries.pop() {
        // Otherwise the backup would continue with the log of another city.
        ensure!(
            city.has_logged(last).await.context("reading the log of this node")?,
            "the backup has log entries that this city does not have. If old data folders were put \
             back, set another place in backup.to"
        );
    }
    city.keep_log_from(next);
    Ok(LogEnd { next, hash: Some(newest.hash) })
}

/// Uploads all new entries. Returns false if another node uploads the log too.
async fn ship(
    backup: &Backup,
    archive: &Archive,
    end: &mut LogEnd,
    is_marked: &mut bool,
) -> anyhow::Result<bool> {
    let (city, began) = (&backup.of.city, clock::now());
    // Later entries wait for the next upload: a busy city always has some.
    let last = city.applied();
    while end.next <= last {
        let logged = city.logged(end.next, SEGMENT_BYTES).await;
        let Some(logged) = logged.context("reading the log of this node")? else { break };
        let CommittedEntries { first, times_ms, entries } = logged;
        let is_gap = first > end.next && end.hash.is_some();
        if is_gap {
            tracing::error!(
                from = end.next,
                to = first,
                "log entries were deleted before they were backed up. The city cannot be restored \
                 to a moment between them. A new copy of the state is made"
            );
            backup.of.metrics.backup_gap();
            backup.of.state.want_base();
        }
        // Before the entries, which would be ignored without the mark.
        backup.mark_open(archive, is_marked).await?;
        // Before the entries too, so that the backup has no account without its key.
        keys::upload_changes(backup).await;
        let previous = end.hash.clone().filter(|_| !is_gap);
        let segment = Segment { first, times_ms, previous, entries };
        let next = segment.end();
        let Some(hash) = archive.put_segment(city.incarnation(), segment).await? else {
            return Ok(false);
        };
        *end = LogEnd { next, hash: Some(hash) };
        city.keep_log_from(next);
    }
    backup.check_versions(archive, TO);
    backup.of.state.note(|known| {
        known.shipped_ms = Some(began.0);
        known.shipped = end.next.checked_sub(1);
    });
    Ok(true)
}
