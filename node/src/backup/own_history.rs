//! Tells the tasks of a node which history in the backup is that of its city. The leader knows it,
//! since it writes that history. The other nodes find it by comparing.

use super::comparing::{common_part, longest};
use super::{Backup, BackupPart};
use anyhow::{bail, ensure};
use archive::{Archive, History};
use parking_lot::Mutex;
use raft::{LogMatch, ReadError};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep};

/// Longest wait for the leader's upload of the log.
const UPLOADED_WITHIN: Duration = Duration::from_secs(10 * 60);
/// Intervals at which the leader and the other nodes look for that upload.
const LEADER_LOOKS: Duration = Duration::from_millis(20);
const FOLLOWER_LOOKS: Duration = Duration::from_secs(1);
/// Time after which a follower searches anew if its history has fallen behind and does not grow.
const STALE_AFTER: Duration = Duration::from_secs(2 * 60);

/// The history of this node's city, as far as it is known. Cheap to clone.
#[derive(Clone, Debug, Default)]
pub(super) struct OwnHistory {
    /// The history that this node writes, and the index of its next entry.
    written: Arc<Mutex<Option<(History, u64)>>>,
    /// The history that this node has found as a follower.
    followed: Arc<Mutex<Option<FollowedHistory>>>,
}

/// A history that a follower has found.
#[derive(Clone, Debug)]
struct FollowedHistory {
    history: History,
    /// Marks of the backup at that time.
    marks: Vec<String>,
    /// Index of its next entry, and the last time at which it had grown or was complete.
    next: u64,
    alive_at: Instant,
}

impl FollowedHistory {
    /// Returns true if no new search is needed in a backup that has these marks.
    fn is_valid(&self, marks: &[String]) -> bool {
        self.marks == marks && self.alive_at.elapsed() < STALE_AFTER
    }

    /// Returns true if the history, which now ends before `next`, lacks entries and has not grown.
    fn has_stalled(&self, next: u64, applied: u64) -> bool {
        self.next == next && next <= applied
    }
}

impl OwnHistory {
    /// Notes the history that this node writes, and its next entry. `None` if it writes none.
    pub(super) fn set_written(&self, written: Option<(History, u64)>) {
        *self.written.lock() = written;
    }

    /// Returns the history, with the index of its next entry. `None` until the leader has begun.
    ///
    /// # Errors
    /// If the backup cannot be read.
    pub(super) async fn find(
        &self,
        backup: &Backup,
        archive: &Archive,
    ) -> anyhow::Result<Option<(History, u64)>> {
        if backup.leads() {
            return Ok(self.written.lock().clone());
        }
        match Box::pin(self.follow(backup, archive)).await {
            // That is no problem of the backup.
            Err(error) if error.is::<ReadError>() => Ok(None),
            found => found,
        }
    }

    async fn follow(
        &self,
        backup: &Backup,
        archive: &Archive,
    ) -> anyhow::Result<Option<(History, u64)>> {
        let marks = archive.marks().await?;
        let known = self.followed.lock().clone();
        let known = known.filter(|it| it.is_valid(&marks));
        let common = match &known {
            Some(known) => common_part(backup, archive, &known.history).await?,
            None => longest(backup, archive, &archive.histories().await?).await?,
        };
        let own = common.filter(|it| it.whole != LogMatch::Differs);
        let own = own.map(|it| (it.history.open_ended(), it.end.next));
        *self.followed.lock() = own.clone().map(|(history, next)| {
            let stalled = known.filter(|it| it.has_stalled(next, backup.of.city.applied()));
            let alive_at = stalled.map_or_else(Instant::now, |it| it.alive_at);
            FollowedHistory { history, marks, next, alive_at }
        });
        Ok(own)
    }

    /// Waits until the history has all entries before `next`, and returns it.
    ///
    /// # Errors
    /// If the backup cannot be read, or the log is not uploaded.
    pub(super) async fn reaching(
        &self,
        backup: &Backup,
        archive: &Archive,
        next: u64,
    ) -> anyhow::Result<History> {
        let give_up = Instant::now() + UPLOADED_WITHIN + backup.every;
        loop {
            let found = backup.transfer(BackupPart::Base, self.find(backup, archive)).await?;
            if let Some((history, _)) = found.filter(|(_, end)| *end >= next) {
                return Ok(history);
            }
            // Uploaded files are worth waiting for, since another attempt would send them again.
            let problem = backup.of.state.known().problems.remove(&BackupPart::Log);
            if let Some(problem) = problem.filter(|_| next == 0) {
                bail!("{problem}");
            }
            ensure!(
                Instant::now() < give_up,
                "the leader does not upload the log: see `fdctl backup status` there"
            );
            if backup.leads() {
                backup.of.state.want_log();
            }
            sleep(if backup.leads() { LEADER_LOOKS } else { FOLLOWER_LOOKS }).await;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use archive::{Destination, Keys};

    #[tokio::test]
    async fn follower_searches_anew_if_marks_change_or_its_history_stalls() {
        let dir = tempfile::tempdir().unwrap();
        let at = Destination { to: dir.path().display().to_string(), ..Destination::default() };
        let archive = Archive::open(&at, Arc::new(Keys::new(&[[1; 32]])), "0.5.0").unwrap();
        let history = archive.begin((0, 1), None, "").await.unwrap();
        let marks = archive.marks().await.unwrap();
        tokio::time::pause();
        let alive_at = Instant::now();
        let known = FollowedHistory { history, marks: marks.clone(), next: 8, alive_at };
        assert!(known.is_valid(&marks) && !known.is_valid(&[]));
        assert!(known.has_stalled(8, 8));
        assert!(!known.has_stalled(8, 7), "the history of an idle city is complete");
        assert!(!known.has_stalled(9, 20), "it has grown");
        tokio::time::advance(STALE_AFTER).await;
        assert!(!known.is_valid(&marks));
    }
}
