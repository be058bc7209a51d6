//! Removes from this node's files what the city has deleted, such as the door of an erased person.
//!
//! The log keeps old commands, RocksDB keeps replaced rows, and snapshots keep old files. A cleanup
//! removes all three every ten days. After an upgrade, it also encrypts the rows of the earlier
//! release. The file `cleaned` is written last, so an interrupted cleanup is repeated.

use crate::city::{CityHandle, Node};
use crate::membership::identity;
use crate::recovery::repair;
use crate::world::blocking;
use domain::city::TrimFeed;
use domain::time::DAY_MS;
use domain::{Actor, Command, Proposal, Rule};
use futures_util::future::BoxFuture;
use std::io;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use storage::{Scrub, Writer};
use tokio::time::{Instant, sleep};

const FILE: &str = "cleaned";
const FORMAT: &str = "fd-cleaned 1";
/// Interval between two cleanups. Each removes the entries that the one before found in the log, so
/// an entry stays for one to two intervals.
const EVERY_MS: i64 = 10 * DAY_MS;
/// Delay of a cleanup from which it no longer waits for the backup, and operators are warned.
const OVERDUE_MS: i64 = 3 * DAY_MS;
/// Timeout of each step that waits for the city or for other work of this node.
const WITHIN: Duration = Duration::from_secs(120);
const LOOK: Duration = Duration::from_millis(20);

/// Content of the file `cleaned`.
#[derive(Clone, Debug, PartialEq, Eq)]
struct LastCleanup {
    /// Time of its start, in milliseconds since 1970.
    at_ms: i64,
    /// Last applied entry at that time.
    index: u64,
    /// Name of the state whose old rows are all encrypted. Empty if there is none.
    encrypted_state: String,
}

impl LastCleanup {
    fn write(&self, dir: &Path) -> io::Result<()> {
        let Self { at_ms, index, encrypted_state } = self;
        let text = format!("{FORMAT}\ntime {at_ms}\nindex {index}\nencrypted {encrypted_state}\n");
        identity::write(dir, FILE, &text)
    }

    fn read(dir: &Path) -> io::Result<Option<Self>> {
        let Some(lines) = identity::read_lines(dir, FILE, FORMAT)? else { return Ok(None) };
        let parse = || {
            let [time, index, encrypted] = lines.as_slice() else { return None };
            Some(Self {
                at_ms: time.strip_prefix("time ")?.parse().ok()?,
                index: index.strip_prefix("index ")?.parse().ok()?,
                encrypted_state: encrypted.strip_prefix("encrypted ")?.to_owned(),
            })
        };
        parse().map(Some).ok_or_else(|| identity::unreadable(FILE))
    }
}

impl CityHandle {
    /// Removes deleted data from this node's files, and encrypts data of earlier releases, if one
    /// of both is due. That rewrites the whole state, with pauses.
    ///
    /// # Errors
    /// The disk is too full or fails, or the city does not answer. Call it again later.
    pub fn clean_up(&self) -> BoxFuture<'_, io::Result<()>> {
        Box::pin(async {
            let Some(due) = self.due_cleanup()? else { return Ok(()) };
            let result = self.run_cleanup(&due).await;
            let failure = result.as_ref().err().filter(|_| due.is_overdue);
            *self.node.cleanup_failure.lock() = failure.map(io::Error::to_string);
            result
        })
    }

    /// Returns a warning if the cleanup has failed for days.
    pub fn cleanup_warning(&self) -> Option<String> {
        let why = self.node.cleanup_failure.lock().clone()?;
        Some(format!("erased or unencrypted data stays on the disk of this node, because {why}"))
    }

    fn due_cleanup(&self) -> io::Result<Option<DueCleanup>> {
        let writer = &self.node.writer;
        let now = LastCleanup {
            at_ms: self.now_ms(),
            index: self.applied(),
            encrypted_state: String::new(),
        };
        let Some(has_plain_rows) = has_plain_rows(writer).map_err(io::Error::other)? else {
            return Ok(None);
        };
        let last = match LastCleanup::read(writer.data_dir())? {
            Some(last) => last,
            None => now.write(writer.data_dir()).map(|()| now.clone())?,
        };
        // The city's time can be set back.
        let age_ms = (now.at_ms - last.at_ms).abs();
        let state = writer.state_name();
        let encrypts = has_plain_rows && last.encrypted_state != state;
        let is_periodic = age_ms >= EVERY_MS;
        let encrypted_state = if has_plain_rows { state } else { String::new() };
        Ok((encrypts || is_periodic).then(|| DueCleanup {
            encrypts,
            purge_upto: is_periodic.then_some(last.index),
            is_overdue: age_ms >= EVERY_MS + OVERDUE_MS,
            done: LastCleanup { encrypted_state, ..if is_periodic { now } else { last } },
        }))
    }

    async fn run_cleanup(&self, due: &DueCleanup) -> io::Result<()> {
        let node = &self.node;
        let makes_snapshot = || due.purge_upto.is_some() || node.shelf.current().is_some();
        let is_needed = (makes_snapshot() && node.keeps_log())
            || due.purge_upto.is_some_and(|upto| node.keeps_log_upto(upto));
        if is_needed && !due.is_overdue {
            return Err(io::Error::other("the backup has not fetched the log yet"));
        }
        if due.encrypts {
            self.encrypt_old_rows().await?;
        }
        self.compact_state().await?;
        if makes_snapshot() {
            self.renew_snapshots().await?;
        }
        if let Some(upto) = due.purge_upto {
            node.raft.trigger().purge_log(upto).await.map_err(io::Error::other)?;
            let log = node.writer.log();
            let is_purged = || Ok(log.read(0, upto + 1, 1)?.is_empty());
            until("another node still reads the old log", is_purged).await?;
        }
        node.on_disk(Writer::compact_log).await?;
        let writer = Arc::clone(&node.writer);
        let done = due.done.clone();
        blocking(move || {
            repair::remove_evidence_before(writer.data_dir(), done.at_ms - EVERY_MS)?;
            done.write(writer.data_dir())
        })
        .await??;
        tracing::info!("deleted and unencrypted data was removed from the files of this node");
        Ok(())
    }

    async fn encrypt_old_rows(&self) -> io::Result<()> {
        tracing::info!("the data of the earlier release is being encrypted");
        let mut progress = Scrub::default();
        while !progress.is_done() {
            let step = move |writer: &Writer| {
                writer.encrypt_old_rows(&mut progress)?;
                Ok(progress)
            };
            progress = self.node.on_disk(step).await?;
        }
        tracing::info!(rows = progress.rows, "the data of the earlier release is encrypted");
        Ok(())
    }

    async fn compact_state(&self) -> io::Result<()> {
        let node = &self.node;
        let old = node.on_disk(Writer::old_files).await?;
        let has_old_view = || node.writer.has_view_before(&old).map_err(io::Error::other);
        if has_old_view()? {
            self.add_entry().await?;
            until("a long read still uses the old data", || Ok(!has_old_view()?)).await?;
        }
        for step in node.writer.reader().compaction_steps() {
            // Snapshots keep each file that is replaced, so the state can take twice its space.
            if node.disk_shortage().is_some() {
                self.renew_snapshots().await?;
            }
            if let Some(shortage) = node.disk_shortage() {
                return Err(io::Error::other(shortage));
            }
            let compact = move |writer: &Writer| {
                writer.reader().compact(&step);
                Ok(())
            };
            node.on_disk(compact).await?;
        }
        node.writer.check_replaced(&old).map_err(io::Error::other)
    }

    /// Replaces all snapshots with one of the present files.
    async fn renew_snapshots(&self) -> io::Result<()> {
        // No second snapshot is made of the same entry.
        self.add_entry().await?;
        self.snapshot(WITHIN).await.map_err(io::Error::other)?;
        let shelf = Arc::clone(&self.node.shelf);
        until("an old snapshot is being sent", || Ok(!shelf.turns.is_sending())).await?;
        blocking(move || shelf.keep_newest(1)).await?
    }

    /// Proposes a command that changes nothing, and waits until this node has applied it.
    async fn add_entry(&self) -> io::Result<()> {
        let command = Command::TrimFeed(TrimFeed { upto: 0 });
        let proposal = Proposal { actor: Actor::System, request_id: "cleanup".to_owned(), command };
        let applied = self.propose(&proposal, WITHIN).await.map_err(io::Error::other)?;
        self.wait_applied(applied.index, WITHIN).await.map(drop).map_err(io::Error::other)
    }
}

/// Work of the next cleanup.
struct DueCleanup {
    encrypts: bool,
    /// Last entry to remove from the log. `None` if the cleanup only encrypts.
    purge_upto: Option<u64>,
    is_overdue: bool,
    /// Content of the file `cleaned` afterwards.
    done: LastCleanup,
}

impl Node {
    /// Runs a blocking step, and pauses for as long as it took, so that requests keep their share.
    async fn on_disk<T: Send + 'static>(
        &self,
        step: impl FnOnce(&Writer) -> Result<T, storage::Error> + Send + 'static,
    ) -> io::Result<T> {
        let began = Instant::now();
        let writer = Arc::clone(&self.writer);
        let result = blocking(move || step(&writer)).await?.map_err(io::Error::other)?;
        sleep(began.elapsed()).await;
        Ok(result)
    }

    fn disk_shortage(&self) -> Option<String> {
        self.condition.disk().and_then(|disk| disk.problem())
    }
}

/// Returns true if the city encrypts its data now, but was founded before it did. `None` if the
/// node has no city yet.
fn has_plain_rows(writer: &Writer) -> Result<Option<bool>, storage::Error> {
    let view = writer.reader().view();
    let Some(city) = view.city()? else { return Ok(None) };
    let founded = view.account(city.founder)?.map_or(0, |founder| founder.created_index);
    let encrypted_from = view.level()?.and_then(|level| level.start_of(Rule::EncryptedStorage));
    Ok(Some(encrypted_from.is_some_and(|index| index > founded)))
}

async fn until(obstacle: &str, is_done: impl Fn() -> io::Result<bool>) -> io::Result<()> {
    let deadline = Instant::now() + WITHIN;
    while !is_done()? {
        if Instant::now() >= deadline {
            return Err(io::Error::other(obstacle.to_owned()));
        }
        sleep(LOOK).await;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn golden_bytes_of_the_file_about_the_last_cleanup_do_not_change() {
        let dir = tempfile::tempdir().unwrap();
        assert_eq!(LastCleanup::read(dir.path()).unwrap(), None);
        for state in ["", "state-000002"] {
            let last = LastCleanup { at_ms: 5, index: 7, encrypted_state: state.to_owned() };
            last.write(dir.path()).unwrap();
            assert_eq!(LastCleanup::read(dir.path()).unwrap(), Some(last));
        }
        let text = std::fs::read_to_string(dir.path().join(FILE)).unwrap();
        assert_eq!(text, "fd-cleaned 1\ntime 5\nindex 7\nencrypted state-000002\n");
    }
}
