//! Uploads the Raft log to the backup every few seconds, on the leader. The other nodes check from
//! time to time how far the upload is and keep all later entries, since each may lead next.

use super::comparing::{LogEnd, MAJORITY_WITHIN, longest};
use super::{Backup, BackupPart, TO, keys, rivals, ticks};
use anyhow::Context;
use archive::{Archive, Histories, History, Segment};
use node_process::clock;
use raft::{CommittedEntries, ReadError};
use std::time::Duration;
use tokio::time::Instant;

/// Approximate length of a segment in bytes, before compression.
const SEGMENT_BYTES: usize = 8 << 20;
/// Interval at which nodes that do not lead read the end of the uploaded log.
const LOOK: Duration = Duration::from_secs(5 * 60);
/// Longest interval at which the leader reads all histories, although no mark has changed.
const READ_ALL_EVERY: Duration = Duration::from_secs(3_600);
/// Number of times that it reads them after a change. Another writer may not have seen the change
/// yet, and add one more segment.
const READS_AFTER_CHANGE: u8 = 3;
/// Time after a change for which it also reads them at each check. An upload of the leader before
/// may hang for so long.
const UNSETTLED_FOR: Duration = Duration::from_secs(10 * 60);

/// The log that this node writes while it leads.
struct OwnLog {
    history: History,
    end: LogEnd,
    /// Segment whose upload has failed. It may still arrive, so no other may take its name.
    pending: Option<Segment>,
}

/// State of the uploads during one time as the leader.
#[derive(Default)]
struct Uploads {
    own: Option<OwnLog>,
    is_marked_open: bool,
    /// Marks of the backup, and the time at which they were listed.
    marks: Option<(Vec<String>, Instant)>,
    /// Time at which all histories were last read, and the number of reads that are due.
    read_at: Option<Instant>,
    reads_due: u8,
    changed_at: Option<Instant>,
}

/// Uploads new log entries to the backup while this node leads. Never returns.
pub(super) async fn run(backup: &Backup) {
    let archive = backup.claimed(BackupPart::Log, &backup.to).await;
    let mut ticks = ticks(backup.every);
    let (mut uploads, mut looked) = (Uploads::default(), None::<Instant>);
    loop {
        tokio::select! {
            _ = ticks.tick() => {}
            () = backup.of.state.log_requested() => {}
        }
        let leads = backup.leads();
        if !leads {
            // Another node continues, and judges the histories.
            uploads = Uploads::default();
            backup.history.set_written(None);
            backup.of.state.works(BackupPart::History);
            backup.of.state.note(|known| {
                (known.shipped_ms, known.failed_ms, known.keeps_history) = (None, None, false);
            });
            if looked.is_some_and(|looked| looked.elapsed() < LOOK) {
                continue;
            }
        }
        looked = Some(Instant::now());
        let done = async {
            if leads {
                return uploads.round(backup, &archive).await;
            }
            let found = backup.history.find(backup, &archive).await?;
            backup.of.city.keep_log_from(found.map_or(0, |(_, next)| next));
            Ok(())
        };
        match backup.transfer(BackupPart::Log, done).await {
            Ok(()) => backup.works(BackupPart::Log),
            // Without a majority nothing new is decided either.
            Err(error) if error.is::<ReadError>() => {}
            Err(error) => {
                backup.failed(BackupPart::Log, error.as_ref());
                looked = None;
                // Without any time, an alert on the age of the backup would never fire.
                let now = clock::now().0;
                backup.of.state.note(|known| {
                    known.failed_ms = known.failed_ms.or(leads.then_some(now));
                });
            }
        }
    }
}

impl Uploads {
    /// Looks for other writers, and uploads all new entries.
    async fn round(&mut self, backup: &Backup, archive: &Archive) -> anyhow::Result<()> {
        // Later entries wait for the next upload: a busy city always has some.
        let (began, last) = (clock::now(), backup.of.city.applied());
        // An idle city asks the store only when a check is due.
        let is_idle = self.own.as_ref().is_some_and(|own| own.end.next > last)
            && self.marks.as_ref().is_some_and(|(_, at)| at.elapsed() < backup.check_every())
            && !backup.of.state.known().problems.contains_key(&BackupPart::History);
        if !is_idle {
            self.look(backup, archive).await?;
        }
        let Some(own) = &mut self.own else { return Ok(()) };
        while own.end.next <= last {
            if own.pending.is_none() {
                own.pending = next_segment(backup, &own.end).await?;
            }
            let Some(segment) = own.pending.clone() else { break };
            // Before the entries, which would be ignored without the mark.
            backup.mark_open(archive, &mut self.is_marked_open).await?;
            // Before the entries too, so that the backup has no account without its key.
            keys::upload_changes(backup).await;
            if !backup.leads() {
                return Ok(());
            }
            let next = segment.end();
            let hash = archive.put_segment(&own.history, segment).await?;
            (own.end, own.pending) = (LogEnd { next, hash: Some(hash) }, None);
            own.announce(backup);
        }
        backup.check_versions(archive, TO);
        if backup.of.state.known().problems.contains_key(&BackupPart::History) {
            backup.of.metrics.backup_failed();
        }
        backup.of.state.note(|known| {
            known.shipped_ms = Some(began.0);
            known.shipped = own.end.next.checked_sub(1);
        });
        Ok(())
    }

    /// Reads all histories if that is due. Begins a writer if this node has none, or if another
    /// writer has passed it: the new mark then tells that one that this city is still alive.
    async fn look(&mut self, backup: &Backup, archive: &Archive) -> anyhow::Result<()> {
        let (before, marks) = (self.marks.take(), archive.marks().await?);
        if before.is_none_or(|(before, _)| before != marks) {
            (self.reads_due, self.changed_at) = (READS_AFTER_CHANGE, Some(Instant::now()));
        }
        let is_unsettled = self.changed_at.is_some_and(|at| at.elapsed() < UNSETTLED_FOR);
        let every = if is_unsettled { backup.check_every() } else { READ_ALL_EVERY };
        let is_old = self.read_at.is_none_or(|at| at.elapsed() >= every);
        let keeps_own = backup.of.state.known().keeps_history;
        if self.reads_due > 0 || is_old || self.own.is_none() || keeps_own {
            let mut found = archive.histories().await?;
            if let Some(own) = &self.own
                && let Some(what) = archive.renew_marks(&own.history, &found).await?
            {
                backup.lost(TO, &archive::Error::Missing { what });
                found = archive.histories().await?;
            }
            if self.own.as_ref().is_none_or(|own| found.has_passed(own.history.writer())) {
                self.own = None;
                backup.history.set_written(None);
                self.own = OwnLog::begin(backup, archive, &found).await?;
                found = archive.histories().await?;
            }
            if let Some(own) = &self.own {
                if keeps_own {
                    archive.keep(&own.history, &found).await?;
                    backup.of.state.note(|known| known.keeps_history = false);
                    found = archive.histories().await?;
                }
                rivals::settle(backup, archive, &own.history, &found).await?;
                own.announce(backup);
            }
            (self.read_at, self.reads_due) =
                (Some(Instant::now()), self.reads_due.saturating_sub(1));
        }
        self.marks = Some((marks, Instant::now()));
        Ok(())
    }
}

impl OwnLog {
    /// Begins a writer where the backup and this node's log part. `None` if it no longer leads.
    async fn begin(
        backup: &Backup,
        archive: &Archive,
        found: &Histories,
    ) -> anyhow::Result<Option<Self>> {
        let city = &backup.of.city;
        // A node that only believes that it leads would begin a second history.
        city.read_barrier(MAJORITY_WITHIN).await?;
        if !backup.leads() {
            return Ok(None);
        }
        let common = longest(backup, archive, found).await?;
        let (after, end) = common.map(|it| (it.history, it.end)).unzip();
        let of = (city.incarnation(), city.status().node_id);
        let history = archive.begin(of, after, &origin(backup)).await?;
        Ok(Some(Self { history, end: end.unwrap_or_default(), pending: None }))
    }

    fn announce(&self, backup: &Backup) {
        backup.of.city.keep_log_from(self.end.next);
        backup.history.set_written(Some((self.history.clone(), self.end.next)));
    }
}

/// Names this machine and the data folder, by which an operator tells copies of a city apart.
fn origin(backup: &Backup) -> String {
    let host = std::fs::read_to_string("/proc/sys/kernel/hostname").unwrap_or_default();
    let folder = std::path::absolute(&backup.data_dir).unwrap_or_default();
    format!("{}:{}", host.trim(), folder.display())
}

/// Reads the entries that follow the end of the uploaded log. `None` if there are none.
async fn next_segment(backup: &Backup, end: &LogEnd) -> anyhow::Result<Option<Segment>> {
    let logged = backup.of.city.logged(end.next, SEGMENT_BYTES).await;
    let Some(logged) = logged.context("reading the log of this node")? else { return Ok(None) };
    let CommittedEntries { first, times_ms, entries } = logged;
    let is_gap = first > end.next && end.hash.is_some();
    if is_gap {
        tracing::error!(
            from = end.next,
            to = first,
            "log entries were deleted before they were backed up. The city cannot be restored to a \
             moment between them. A new copy of the state is made"
        );
        backup.of.metrics.backup_gap();
        backup.of.state.want_base();
    }
    let previous = end.hash.clone().filter(|_| !is_gap);
    Ok(Some(Segment { first, times_ms, previous, entries }))
}
