//! Lets the leader delete only with the consent of a majority. Each node notes a hash of its
//! settings and of what it reads in the places. So one node with a wrong age, another key or a
//! folder of its own cannot lose records.

use super::places::{PlaceError, catalog_path};
use super::task::{ColdTask, LOOK_EVERY};
use anyhow::bail;
use archive::cold::sha256;
use domain::cold::{ColdCommand, ColdNote, ColdProgress};
use domain::sealed::Digest;
use futures_util::future::OptionFuture;
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout};

/// Pauses between two checks: after one that has succeeded, and one that has failed.
const CHECK_AFTER: [Duration; 2] = [Duration::from_secs(30), Duration::from_secs(2)];
/// Timeout for a check of the places.
const CHECK_WITHIN: Duration = Duration::from_secs(20);
/// Time for which the leader waits for the marks of the other nodes.
const SEEN_WITHIN: Duration = Duration::from_secs(10);
const SEEN_LOOK: Duration = Duration::from_millis(100);
/// Mark of a node that cannot read the places.
const NO_MARK: Digest = Digest([0; 32]);

impl ColdTask {
    /// Computes this node's mark. It includes the newest catalog, so an old mark does not count.
    async fn mark(&self, progress: &ColdProgress) -> Result<Digest, PlaceError> {
        let (years, days) = (self.cold.settings.keep_years, self.cold.keep_private_days);
        let mut all = [years, days.unwrap_or(0)].map(u32::to_be_bytes).concat();
        if let Some(places) = &self.cold.places {
            all.extend(places.marks().await?.0);
            all.extend(places.keys.first_id());
            if let Some((incarnation, index)) = progress.catalog {
                let path = catalog_path(incarnation, index);
                all.extend(
                    places.all_have(&path).await?.then(|| path.bytes()).into_iter().flatten(),
                );
            }
        }
        Ok(Digest(sha256(&all)))
    }

    /// Waits until a majority of the nodes has the mark of this one.
    ///
    /// # Errors
    /// If that does not happen within seconds.
    pub(super) async fn majority_agrees(&self) -> anyhow::Result<()> {
        let mark = self.mark(&*self.progress()?).await?;
        let give_up = Instant::now() + SEEN_WITHIN;
        loop {
            let (status, progress) = (self.city.status(), self.progress()?);
            let voters = status.members.iter().filter(|it| it.voter).map(|it| it.member.id);
            let agrees = |id: &u64| *id == status.node_id || progress.marks.get(id) == Some(&mark);
            let (agreed, others): (Vec<u64>, Vec<u64>) = voters.partition(agrees);
            if agreed.len() > others.len() {
                return Ok(());
            }
            if Instant::now() >= give_up {
                bail!(
                    "the nodes {others:?} do not agree with node {}: all nodes need the same \
                     [cold], [pictures] and cold keys, and a folder must be one that they share",
                    status.node_id
                );
            }
            sleep(SEEN_LOOK).await;
        }
    }

    /// Computes the mark again and again, and tells the city when it changes. Never returns.
    pub(super) async fn note_marks(&self) {
        loop {
            let progress = self.progress().unwrap_or_default();
            *self.cold.exposure.lock() = self.storage.exposure(&self.city);
            let found = timeout(CHECK_WITHIN, self.mark(&progress)).await.map_or_else(
                |_| Err("a place of cold storage does not answer".to_owned()),
                |mark| mark.map_err(|error| error.to_string()),
            );
            // Until the leader has marked them, the places are empty.
            let is_marked = progress.catalog.is_some() || progress.last_batch > 0;
            self.report(match (&found, &self.cold.places) {
                (Ok(_), Some(places)) => places.still_refused().await,
                _ => found.as_ref().err().filter(|_| is_marked).cloned(),
            });
            let (node, mark) = (self.city.status().node_id, found.unwrap_or(NO_MARK));
            let may_work = self.may_work().unwrap_or(false);
            let is_noted = *progress.marks.get(&node).unwrap_or(&NO_MARK) == mark
                || (may_work
                    && self
                        .propose(ColdCommand::Note(ColdNote::Mark { node, mark }))
                        .await
                        .is_ok());
            let has_failed = (may_work && !is_noted) || mark == NO_MARK;
            self.pause(CHECK_AFTER[usize::from(has_failed)], &progress, may_work).await;
        }
    }

    fn report(&self, problem: Option<String>) {
        if let Some(problem) = &problem {
            self.metrics.cold_failed();
            if self.cold.problem.lock().is_none() {
                tracing::error!(problem, "this node cannot read cold storage");
            }
        }
        *self.cold.problem.lock() = problem;
    }

    /// Waits for a time, or until there is a new catalog, a read has failed or work may begin.
    async fn pause(&self, time: Duration, known: &ColdProgress, could_work: bool) {
        let has_changed = async {
            sleep(LOOK_EVERY).await;
            let failure = self.cold.places.as_ref().map(|it| it.has_failed.notified());
            let has_news = || {
                self.progress().is_ok_and(|now| now.catalog != known.catalog)
                    || (!could_work && self.may_work().unwrap_or(false))
            };
            tokio::select! {
                Some(()) = OptionFuture::from(failure) => {}
                () = self.until(has_news) => {}
            }
        };
        let _ = timeout(time, has_changed).await; // either way the next check is due
    }
}
