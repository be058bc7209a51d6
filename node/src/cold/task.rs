//! Runs the work of cold storage when it is due. Every node notes its mark, and gives back
//! space. The leader moves records every hour, and when an operator asks.

use super::mover::Mover;
use super::verify::named_files;
use super::{ColdStorage, SharedCold, pictures, space};
use anyhow::{Context, bail, ensure};
use domain::cold::{ColdCommand, ColdNote, ColdProgress};
use domain::limits::TEXT_LETTERS;
use domain::sales::PastCursor;
use domain::time::{DAY_MS, HOUR_MS, MINUTE_MS, Timestamp};
use domain::{Actor, Command, Proposal, Rule, Verdict};
use node_process::clock::Clock;
use node_process::facts::CityFacts;
use node_process::metrics::Metrics;
use node_process::threads::LongReads;
use node_process::time_check::TimeCheck;
use raft::CityHandle;
use std::sync::Arc;
use std::time::Duration;
use storage::{CityView, Reader};
use tokio_util::sync::CancellationToken;

/// Longest pause of the leader, after which a failed run is due again.
const CLOCK_EVERY: Duration = Duration::from_secs(61);
/// Shortest time between two looks for work while log entries arrive.
pub(super) const LOOK_EVERY: Duration = Duration::from_millis(500);
/// Timeout for the result of a command.
const VERDICT_WITHIN: Duration = Duration::from_secs(10);
/// Pauses between two runs, in milliseconds: after one that has succeeded, and one that has failed.
const RUN_AFTER_MS: [i64; 2] = [HOUR_MS, MINUTE_MS];

/// Parts of the node that the tasks use.
#[derive(Clone)]
pub(crate) struct ColdTask {
    pub(crate) storage: ColdStorage,
    /// Settings and places with which the tasks have started.
    pub(crate) cold: Arc<SharedCold>,
    pub(crate) city: CityHandle,
    pub(crate) reader: Reader,
    pub(crate) facts: Arc<CityFacts>,
    pub(crate) clock: Clock,
    pub(crate) metrics: Metrics,
    pub(crate) long_reads: LongReads,
}

/// Times of the leader's next work. They begin again with each leader.
#[derive(Debug, Default)]
struct Schedule {
    run_at: Timestamp,
    unused_at: Timestamp,
    /// Log index of the last request for which a run has begun.
    request: Option<u64>,
}

impl ColdTask {
    /// Runs the tasks until `stop`, and starts them again when the settings change.
    pub(crate) async fn run(mut self, stop: CancellationToken) {
        let (long_reads, mut changes) = (self.long_reads.clone(), self.storage.setup.config());
        let tasks = Box::pin(async move {
            loop {
                let former = std::mem::replace(&mut self.cold, self.storage.current());
                let is_in_use = self.cold.places.is_some() || self.cold.keep_private_days.is_some();
                let lead = async {
                    if let Err(error) = Box::pin(self.take_over(&former)).await {
                        tracing::error!(
                            "files may be left in the old place of cold storage: {error:#}. Keep \
                             it until `fdctl cold verify --full` passes"
                        );
                    }
                    self.lead().await;
                };
                let work = async { tokio::join!(lead, self.note_marks(), space::run(&self)) };
                let changed = async {
                    while changes.changed().await.is_ok()
                        && Arc::ptr_eq(&self.cold, &self.storage.current())
                    {}
                };
                tokio::select! {
                    _ = work, if is_in_use => {}
                    () = changed => {}
                }
            }
        });
        stop.run_until_cancelled(long_reads.run(tasks)).await;
    }

    /// Fetches, on the leader, a batch that was recorded between the check of a new place and the
    /// change to it.
    async fn take_over(&self, former: &SharedCold) -> anyhow::Result<()> {
        let (Some(old), Some(new)) = (&former.places, &self.cold.places) else { return Ok(()) };
        let leads = self.city.leadership().borrow().leads;
        if !leads || former.stays_in(&self.cold.settings) || self.storage.is_read_only() {
            return Ok(());
        }
        self.city.read_barrier(VERDICT_WITHIN).await?;
        let named = self.read(|view| Ok(named_files(&view)?)).await?;
        new.fetch_from(old, &named).await
    }

    /// Waits until `holds` is true. It is asked again only after new log entries or a new leader.
    pub(super) async fn until(&self, holds: impl Fn() -> bool) {
        let (mut applied, mut leadership) = (self.city.applied_watch(), self.city.leadership());
        while !holds() {
            tokio::time::sleep(LOOK_EVERY).await;
            tokio::select! {
                _ = applied.changed() => {}
                _ = leadership.changed() => {}
            }
        }
    }

    pub(super) fn progress(&self) -> Result<Arc<ColdProgress>, storage::Error> {
        self.reader.view().cold_progress()
    }

    /// Runs slow work with a view of the city, on a thread that may block.
    pub(super) async fn read<T: Send + 'static>(
        &self,
        work: impl FnOnce(CityView) -> anyhow::Result<T> + Send + 'static,
    ) -> anyhow::Result<T> {
        let view = self.reader.view();
        self.long_reads.block(move || work(view)).await.context("this node is stopping")?
    }

    /// Proposes a command, and waits until this node has applied it. Returns its log index.
    pub(super) async fn propose(&self, command: ColdCommand) -> anyhow::Result<u64> {
        // The tasks are started again only a moment after a change of the places.
        ensure!(Arc::ptr_eq(&self.cold, &self.storage.current()), "the settings have changed");
        // The clock may jump during a run.
        TimeCheck::of(&self.city).certain().context("the city's time is in doubt")?;
        let (name, command) = (command.name(), Command::Cold(Box::new(command)));
        let proposal = Proposal { actor: Actor::System, request_id: "cold".to_owned(), command };
        let applied = self.city.propose(&proposal, VERDICT_WITHIN).await.context(name)?;
        if let Verdict::No(why) = applied.verdict {
            bail!("{name} was refused: {why}");
        }
        self.city.wait_applied(applied.index, VERDICT_WITHIN).await.context(name)?;
        Ok(applied.index)
    }

    /// Returns whether the city accepts the commands of cold storage.
    pub(super) fn may_work(&self) -> Result<bool, storage::Error> {
        let view = self.reader.view();
        Ok(view.has_rule(Rule::ColdStorage)?
            && TimeCheck::of(&self.city).certain().is_some()
            && view.city()?.is_some_and(|city| !city.is_closed())
            && view.books()?.is_some_and(|books| books.past == PastCursor::Done))
    }

    /// Does the leader's work whenever this node leads. Never returns.
    async fn lead(&self) {
        let (mut pacer, mut schedule) = (self.clock.pacer(), Schedule::default());
        let mut leadership = self.city.leadership();
        let is_turn = || {
            let leads = self.city.leadership().borrow().leads;
            leads && self.may_work().unwrap_or(false)
        };
        loop {
            let Schedule { run_at, request, .. } = schedule;
            let has_news = || {
                let asked = self.progress().ok().and_then(|it| Some(it.request?.index));
                let is_due = self.clock.now() >= run_at || asked.is_some() && asked != request;
                if is_turn() { is_due } else { run_at != Timestamp::default() }
            };
            let news = async {
                tokio::time::sleep(LOOK_EVERY).await;
                self.until(has_news).await;
            };
            tokio::select! {
                () = pacer.pause(CLOCK_EVERY) => {}
                () = news => {}
            }
            if !is_turn() {
                schedule = Schedule::default();
                continue;
            }
            let has_ended = async { drop(leadership.wait_for(|now| !now.leads).await) };
            tokio::select! {
                () = self.run_if_due(&mut schedule) => {}
                () = has_ended => {}
            }
        }
    }

    async fn run_if_due(&self, schedule: &mut Schedule) {
        let Ok(progress) = self.progress() else { return };
        let request = progress.request;
        let is_asked = request.is_some_and(|it| Some(it.index) != schedule.request);
        if !is_asked && self.clock.now() < schedule.run_at {
            return;
        }
        schedule.request = request.map(|it| it.index);
        let done = Box::pin(self.run_once(request.and_then(|it| it.before), schedule)).await;
        let problem = done.err().map(|error| {
            tracing::error!(
                "old records cannot be moved or deleted: {error:#}. This is tried again"
            );
            self.metrics.cold_failed();
            format!("{error:#}").chars().take(TEXT_LETTERS).collect()
        });
        let has_failed = problem.is_some();
        // A request clears the stored problem, so it is read again.
        let is_news = self.progress().is_ok_and(|now| now.problem != problem);
        // A request that has failed ends too. Days later nobody would expect its age to apply.
        let finished = request.map(|it| ColdNote::Finished(it.index));
        let mut is_noted = true;
        for note in is_news.then_some(ColdNote::Problem(problem)).into_iter().chain(finished) {
            is_noted &= self.propose(ColdCommand::Note(note)).await.is_ok();
        }
        schedule.run_at =
            self.clock.now().plus_ms(RUN_AFTER_MS[usize::from(has_failed || !is_noted)]);
    }

    async fn run_once(
        &self,
        asked: Option<Timestamp>,
        schedule: &mut Schedule,
    ) -> anyhow::Result<()> {
        // A new leader may not have applied all entries of the last one.
        self.city.read_barrier(VERDICT_WITHIN).await?;
        pictures::date(self).await?;
        if let Some(days) = self.cold.keep_private_days {
            let now = self.clock.now();
            let before = self.cold.days_before(now, days);
            pictures::drop_private(self, before).await?;
            if now >= schedule.unused_at {
                pictures::drop_unused(self, before).await?;
                schedule.unused_at = now.plus_ms(DAY_MS);
            }
        }
        match self.cold.writable() {
            Some(places) => Mover::new(self, places).run(asked).await,
            None if asked.is_some() => bail!("the leader has no `cold.to` that it may write to"),
            None => Ok(()),
        }
    }
}
