//! Sends messages about events to people, such as customers and restaurant staff: reads the event
//! feed, sends the messages, and records the progress in the city's log.
//!
//! Messages that are sent at once share one log entry for many events. The same entry stores
//! messages that must wait, have failed, or still wait for their provider's answer. Each channel
//! (push, text message, mail, voice call) has a loop for those, in `retries.rs`. So a provider
//! that hangs delays neither new messages nor the other channels. After a change of leader, the new
//! one plans all messages again that were not recorded. They have the same ids, so that nobody sees
//! them twice. Messages for Twilio, which knows no ids, are stored first: see `paid.rs`.

mod paid;
mod retries;

pub use paid::settled_by;

use super::LeaderContext;
use api::notices::NoticeProvider;
use domain::ids::{AccountId, DeviceId, NoticeId};
use domain::limits::{NOTICE_BATCH, NOTICE_KEPT_MS};
use domain::notice::{
    Channel, Notice, NoticeCommand, Recipient, RecordNotices, TriedNotice, TryResult,
    planned_in_entry,
};
use domain::{Command, Cursor, Unreadable, Verdict};
use futures_util::future::join_all;
use node_outbound::notices::{OutgoingMessage, People, SendError};
use node_process::time_check::TimeCheck;
use parking_lot::Mutex;
use std::sync::Arc;
use std::time::Duration;
use storage::FeedEvent;
use tokio::sync::Notify;
use tokio::time::{Instant, interval, timeout_at};
use tokio_util::sync::CancellationToken;

/// Number of events that are read from the database at once.
const PAGE: usize = 200;
/// Maximum number of messages that one log entry records. The messages of a single event may exceed
/// it.
const BATCH: usize = 400;
/// Maximum number of events that cause no message before the notifier saves its position in the
/// event feed anyway.
const QUIET_FACTS: usize = 2_000;
const QUIET_FOR: Duration = Duration::from_secs(3_600);
/// Time for which new events are collected before they are processed together.
const GATHER: Duration = Duration::from_millis(20);
/// Time for which the next events wait for the answers to a batch of messages. Requests without an
/// answer by then go on, and their messages are stored until it comes.
const FIRST_ANSWERS: Duration = Duration::from_millis(100);
/// Delay before messages are planned again after their log entry was rejected or the database could
/// not be read.
const PAUSE: Duration = Duration::from_millis(200);
/// Interval for deleting failed messages that are old enough.
const FORGET_EVERY: Duration = Duration::from_secs(600);

/// The leader's task that sends messages to people.
struct Notifier {
    desk: LeaderContext,
    /// Tells the loop of each channel that messages were stored.
    stored: [Notify; Channel::ALL.len()],
    /// Devices that no longer exist. The next log entry about messages deletes them from their
    /// accounts.
    gone: Mutex<Vec<(AccountId, DeviceId)>>,
}

pub(super) async fn run(desk: LeaderContext, stop: CancellationToken) {
    let notifier = Arc::new(Notifier { desk, stored: Default::default(), gone: Mutex::default() });
    tokio::select! {
        biased;
        () = stop.cancelled() => {}
        () = notifier.follow() => {}
        _ = join_all(Channel::ALL.map(|channel| retries::run(&notifier, channel))) => {}
        () = notifier.forget() => {}
    }
}

/// Messages about some consecutive events.
struct Batch {
    to: Cursor,
    messages: Vec<Notice>,
    /// Number of events in the batch.
    facts: usize,
}

impl Notifier {
    /// Sends messages about new events until the node stops.
    async fn follow(&self) {
        let mut applied = self.desk.city.applied_watch();
        let mut quiet = None;
        loop {
            applied.mark_unchanged();
            match self.step(quiet).await {
                Ok(FollowStep::Idle(seen)) => {
                    quiet = seen;
                    if applied.changed().await.is_err() {
                        return;
                    }
                    tokio::time::sleep(GATHER).await;
                }
                Ok(FollowStep::On(seen)) => {
                    quiet = seen;
                    // Pages without messages never wait, so other tasks need a chance to run.
                    tokio::task::yield_now().await;
                }
                Ok(FollowStep::Refused) => {
                    quiet = None;
                    tokio::time::sleep(PAUSE).await;
                }
                Err(error) => {
                    tracing::error!(
                        %error,
                        "messages cannot be prepared, because stored data cannot be read"
                    );
                    tokio::time::sleep(PAUSE).await;
                }
            }
        }
    }

    /// Reads the next events, sends the messages about them and records the progress.
    async fn step(&self, quiet: Option<SkippedEvents>) -> Result<FollowStep, Unreadable> {
        let Some(recorded) = self.desk.reader.view().notified()?.map(|it| it.through) else {
            return Ok(self.begin().await);
        };
        // Events without a message are not read twice.
        let quiet = quiet.filter(|quiet| quiet.recorded == recorded);
        let from = quiet.map_or(recorded, |quiet| quiet.seen);
        let page = match self.desk.reader.view().feed(from, PAGE) {
            Err(storage::Error::BehindRetention { oldest }) => {
                let restored = self.desk.reader.view().city()?.and_then(|city| city.restored);
                if restored.is_some_and(|restored| from.index <= restored.kept) {
                    tracing::info!("no messages are sent about events from before the restore");
                } else {
                    tracing::error!(
                        %from, %oldest,
                        "events were deleted before messages about them were sent"
                    );
                }
                return Ok(self.move_on(recorded, oldest, Vec::new()).await);
            }
            page => page?,
        };
        let oldest = page.events.first().map_or(0, |it| self.desk.clock.now().ms_since(it.at));
        self.desk.metrics.notices_delay(oldest / 1_000);
        if page.events.is_empty() {
            self.desk.metrics.notices_at(self.desk.city.applied());
            return Ok(FollowStep::Idle(quiet));
        }
        let batch = self.plan(&page.events)?;
        self.desk.metrics.notices_at(batch.to.index);
        let before = quiet.unwrap_or(SkippedEvents {
            recorded,
            seen: from,
            facts: 0,
            since: Instant::now(),
        });
        let quiet = SkippedEvents { seen: batch.to, facts: before.facts + batch.facts, ..before };
        if batch.messages.is_empty()
            && quiet.facts < QUIET_FACTS
            && quiet.since.elapsed() < QUIET_FOR
        {
            return Ok(FollowStep::On(Some(quiet)));
        }
        let keep = self.send_first(batch.messages).await?;
        Ok(self.move_on(recorded, batch.to, keep).await)
    }

    /// Starts at the end of the event feed, so that nobody receives messages about old events.
    async fn begin(&self) -> FollowStep {
        let head = Cursor::after_entry(self.desk.city.applied());
        self.move_on(Cursor::START, head, Vec::new()).await
    }

    async fn move_on(&self, from: Cursor, to: Cursor, keep: Vec<Notice>) -> FollowStep {
        let (tried, forget, now) = (Vec::new(), Vec::new(), Some(self.desk.clock.now()));
        let due: Vec<_> = keep.iter().filter(|it| it.next_at <= now).map(|it| it.channel).collect();
        let record = RecordNotices { from, to, keep, tried, forget, gone: self.take_gone() };
        let command = Command::Notice(Box::new(NoticeCommand::Record(record)));
        match self.desk.propose("notifier", command).await {
            Some(Verdict::Yes { .. }) => {
                due.into_iter().for_each(|channel| self.stored[channel as usize].notify_one());
                FollowStep::On(None)
            }
            Some(Verdict::No(_)) | None => FollowStep::Refused,
        }
    }

    /// Returns devices that no longer exist, so that the next log entry deletes them. If that entry
    /// is rejected, the next message to such a device fails and adds it again.
    fn take_gone(&self) -> Vec<(AccountId, DeviceId)> {
        let mut gone = self.gone.lock();
        let some = gone.len().min(NOTICE_BATCH);
        gone.drain(..some).collect()
    }

    /// Plans the messages about these events, until there are enough for one log entry.
    fn plan(&self, events: &[FeedEvent]) -> Result<Batch, Unreadable> {
        // Messages must not wait for cold storage. Events about moved orders plan none.
        let view = self.desk.reader.view().recent();
        let people = self.people(&view);
        let offered = self.desk.providers.offered();
        let mut batch = Batch { to: Cursor::START, messages: Vec::new(), facts: 0 };
        for FeedEvent { cursor, at, event } in events {
            let mut own = Vec::new();
            for planned in planned_in_entry(&view, cursor.index, event)? {
                let all = people.addressed(*cursor, *at, &planned, &offered)?;
                let useful = |it: &Notice| it.next_at.is_some_and(|at| at < it.useless_from());
                own.extend(all.into_iter().filter(useful));
            }
            if own.len() > NOTICE_BATCH {
                let left_out = own.len() - NOTICE_BATCH;
                tracing::warn!(
                    event = event.name(),
                    left_out,
                    "an event has too many recipients: some of them get no message"
                );
                own.truncate(NOTICE_BATCH);
            }
            if !batch.messages.is_empty() && batch.messages.len() + own.len() > BATCH {
                break;
            }
            batch.messages.append(&mut own);
            batch.to = *cursor;
            batch.facts += 1;
        }
        Ok(batch)
    }

    fn people<'a>(&'a self, view: &'a storage::CityView) -> People<'a> {
        let LeaderContext { vault, facts, clock, providers, .. } = &self.desk;
        People { view, vault, facts, now: clock.now(), providers }
    }

    /// Sends the messages that are due now. Returns those that must be stored.
    async fn send_first(&self, messages: Vec<Notice>) -> Result<Vec<Notice>, Unreadable> {
        let now = self.desk.clock.now();
        let (mut keep, mut letters) = (Vec::new(), Vec::new());
        {
            let view = self.desk.reader.view();
            let people = self.people(&view);
            for notice in messages {
                if notice.next_at > Some(now) {
                    self.desk.metrics.notice(notice.channel, "held");
                    keep.push(notice);
                    continue;
                }
                match people.letter(&notice)? {
                    Some(letter) if self.is_paid(&letter) => keep.push(notice),
                    Some(letter) => letters.push((notice, letter)),
                    // The recipient has logged out or no longer has this contact.
                    None => {}
                }
            }
        }
        let until = Instant::now() + FIRST_ANSWERS;
        let tries = letters.iter().map(|(notice, it)| timeout_at(until, self.send(notice, it)));
        let results = join_all(tries).await;
        for ((notice, _), result) in letters.into_iter().zip(results) {
            let (next_at, error) = match self.or_by_mail(&notice, result.ok().flatten())? {
                Some(TryResult::Done) => continue,
                Some(TryResult::Later { next_at, error }) => (Some(next_at), error),
                Some(TryResult::GivenUp { error }) => (None, error),
                Some(TryResult::ByMail { error }) => {
                    keep.push(Notice { error: Some(error), ..notice.by_mail(now) });
                    continue;
                }
                Some(
                    TryResult::Accepted { .. } | TryResult::Unknown { .. } | TryResult::Missing,
                )
                | None => {
                    keep.push(notice);
                    continue;
                }
            };
            keep.push(Notice { tries: 1, next_at, error: Some(error), ..notice });
        }
        Ok(keep)
    }

    fn or_by_mail(
        &self,
        notice: &Notice,
        result: Option<TryResult>,
    ) -> Result<Option<TryResult>, Unreadable> {
        result.map(|it| self.people(&self.desk.reader.view()).or_by_mail(notice, it)).transpose()
    }

    fn is_paid(&self, letter: &OutgoingMessage) -> bool {
        self.desk.providers.of(letter) == Ok(NoticeProvider::Twilio)
    }

    /// Sends a message that may be repeated, or waits for its open request. `None` if its provider
    /// has no room.
    async fn send(&self, notice: &Notice, letter: &OutgoingMessage) -> Option<TryResult> {
        let answer = self.desk.providers.send(letter, true).await;
        if let (Err(SendError::Gone), Recipient::Device(id, device)) = (&answer, notice.to) {
            self.gone.lock().push((id, device));
        }
        self.counted(notice, answer)
    }

    /// Judges an attempt, and adds it to the metrics. `None` if the message was not tried.
    fn counted(&self, notice: &Notice, answer: Result<(), SendError>) -> Option<TryResult> {
        if answer == Err(SendError::Busy) {
            return None;
        }
        let result = retries::judged(notice, self.desk.clock.now(), answer);
        let word = match &result {
            TryResult::Done | TryResult::Accepted { .. } => "sent",
            TryResult::Later { .. } | TryResult::Unknown { .. } | TryResult::Missing => "later",
            TryResult::GivenUp { .. } | TryResult::ByMail { .. } => "failed",
        };
        self.desk.metrics.notice(notice.channel, word);
        Some(result)
    }

    async fn record(&self, tried: Vec<TriedNotice>, forget: Vec<NoticeId>) -> bool {
        let (from, to) = (Cursor::START, Cursor::START);
        let (keep, gone) = (Vec::new(), self.take_gone());
        let record = RecordNotices { from, to, keep, tried, forget, gone };
        let command = Command::Notice(Box::new(NoticeCommand::Record(record)));
        matches!(self.desk.propose("notifier", command).await, Some(Verdict::Yes { .. }))
    }

    /// Deletes failed messages once operators have had enough time to see them.
    async fn forget(&self) {
        let mut ticks = interval(FORGET_EVERY);
        loop {
            ticks.tick().await;
            let Some(now) = TimeCheck::of(&self.desk.city).certain() else { continue };
            let until = now.plus_ms(-NOTICE_KEPT_MS);
            match self.desk.reader.view().failed_before(until, PAGE) {
                Ok(old) if old.is_empty() => {}
                Ok(old) => {
                    self.record(Vec::new(), old).await;
                }
                Err(error) => tracing::error!(%error, "old messages cannot be read"),
            }
        }
    }
}

/// Events that were read but not recorded, because nobody gets a message about them. Recording each
/// one would cost a log entry.
#[derive(Clone, Copy)]
struct SkippedEvents {
    recorded: Cursor,
    /// Position in the event feed up to which all events were read.
    seen: Cursor,
    facts: usize,
    since: Instant,
}

/// Result of processing some events, which decides how [`Notifier::follow`] continues.
enum FollowStep {
    /// There are no new events. Wait for some.
    Idle(Option<SkippedEvents>),
    /// There may be more events. Continue at once.
    On(Option<SkippedEvents>),
    /// The log entry that records the notifier's progress was rejected because another leader was
    /// faster, or its result is unknown. Read the last recorded feed position again.
    Refused,
}
