//! Sends messages about events to people, such as customers and restaurant staff: reads the event
//! feed, sends the messages, and records the progress in the city's log.
//!
//! Messages that are sent at once share one log entry for many events. The same entry stores
//! messages that must wait or whose sending failed. Each channel (push, text message, mail, voice
//! call) has its own loop that retries them, so a provider that is down delays neither new messages
//! nor the other channels. After a change of leader, the new one plans all messages again that were
//! not recorded. They have the same ids, so that providers send them only once.

use super::LeaderContext;
use domain::ids::{AccountId, DeviceId, NoticeId};
use domain::limits::{NOTICE_BATCH, NOTICE_KEPT_MS};
use domain::notice::{
    Channel, Notice, NoticeCommand, Recipient, RecordNotices, TriedNotice, TryResult, planned,
};
use domain::time::{HOUR_MS, MINUTE_MS, SECOND_MS, Timestamp};
use domain::{Command, Cursor, Unreadable, Verdict};
use futures_util::future::try_join_all;
use futures_util::stream::{FuturesUnordered, StreamExt};
use node_outbound::notices::{OutgoingMessage, People, SendError};
use parking_lot::Mutex;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;
use storage::FeedEvent;
use tokio::time::{Instant, MissedTickBehavior, interval, timeout_at};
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
/// Timeout for the first attempts to send a batch of messages. Messages without an answer by then
/// are stored and retried.
const FIRST_TRIES: Duration = Duration::from_secs(2);
/// Maximum number of parallel requests to a provider.
const AT_ONCE: usize = 64;
/// Number of consecutive failures after which a channel's provider counts as unavailable. Then only
/// one message at a time is tried.
const DOWN_AFTER: u32 = 3;
/// Interval for checking whether stored messages are due.
const LOOK_EVERY: Duration = Duration::from_millis(250);
/// Delay before messages are planned again after their log entry was rejected or the database could
/// not be read.
const PAUSE: Duration = Duration::from_millis(200);
/// Interval for deleting failed messages that are old enough.
const FORGET_EVERY: Duration = Duration::from_secs(600);
/// Delays between the attempts to send a message, in milliseconds. After the last one the message
/// has failed for good.
const WAITS_MS: [i64; 8] = [
    5 * SECOND_MS,
    30 * SECOND_MS,
    2 * MINUTE_MS,
    10 * MINUTE_MS,
    30 * MINUTE_MS,
    HOUR_MS,
    2 * HOUR_MS,
    4 * HOUR_MS,
];

/// State of the provider for one channel.
#[derive(Debug, Default)]
struct ChannelState {
    failures: AtomicU32,
}

impl ChannelState {
    fn is_down(&self) -> bool {
        self.failures.load(Ordering::Relaxed) >= DOWN_AFTER
    }

    fn heard(&self, answer: &Result<(), SendError>) {
        match answer {
            Ok(()) | Err(SendError::Refused(_) | SendError::Gone) => {
                self.failures.store(0, Ordering::Relaxed)
            }
            Err(SendError::NoAnswer(_)) => {
                self.failures.fetch_add(1, Ordering::Relaxed);
            }
            // A slow provider is not down.
            Err(SendError::UnderWay) => {}
        }
    }
}

/// The leader's task that sends messages to people.
struct Notifier {
    desk: LeaderContext,
    lanes: [ChannelState; Channel::ALL.len()],
    /// Devices that no longer exist. The next log entry about messages deletes them from their
    /// accounts.
    gone: Mutex<Vec<(AccountId, DeviceId)>>,
}

pub(super) async fn run(desk: LeaderContext, stop: CancellationToken) {
    let notifier = Notifier { desk, lanes: Default::default(), gone: Mutex::default() };
    tokio::select! {
        () = stop.cancelled() => {}
        () = notifier.follow() => {}
        () = notifier.retry(Channel::Push) => {}
        () = notifier.retry(Channel::Sms) => {}
        () = notifier.retry(Channel::Email) => {}
        () = notifier.retry(Channel::Voice) => {}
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
    fn lane(&self, channel: Channel) -> &ChannelState {
        &self.lanes[channel as usize]
    }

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
        let (tried, forget) = (Vec::new(), Vec::new());
        let record = RecordNotices { from, to, keep, tried, forget, gone: self.take_gone() };
        let command = Command::Notice(Box::new(NoticeCommand::Record(record)));
        match self.desk.propose("notifier", command).await {
            Some(Verdict::Yes { .. }) => FollowStep::On(None),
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
        let view = self.desk.reader.view();
        let people = self.people(&view);
        let offered = self.desk.providers.offered();
        let mut batch = Batch { to: Cursor::START, messages: Vec::new(), facts: 0 };
        for FeedEvent { cursor, at, event } in events {
            let mut own = Vec::new();
            for planned in planned(&view, event)? {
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
        let LeaderContext { vault, facts, clock, .. } = &self.desk;
        People { view, vault, facts, now: clock.now() }
    }

    /// Sends the messages that are due now. Returns those that must be stored because they are due
    /// later or failed.
    async fn send_first(&self, messages: Vec<Notice>) -> Result<Vec<Notice>, Unreadable> {
        let now = self.desk.clock.now();
        let until = Instant::now() + FIRST_TRIES;
        let (now_or_never, later): (Vec<_>, Vec<_>) = messages
            .into_iter()
            .partition(|it| it.next_at <= Some(now) && !self.lane(it.channel).is_down());
        let mut keep: Vec<Notice> = later;
        for notice in &keep {
            self.desk.metrics.notice(notice.channel, "held");
        }
        let mut lanes = Vec::new();
        for channel in Channel::ALL {
            let own = now_or_never.iter().filter(|it| it.channel == channel);
            lanes.push(self.send_all(own.cloned().collect(), until));
        }
        for (notice, result) in try_join_all(lanes).await?.into_iter().flatten() {
            match result {
                Some(TryResult::Done) => {}
                Some(TryResult::Later { next_at, error }) => {
                    let (next_at, error) = (Some(next_at), Some(error));
                    keep.push(Notice { tries: 1, next_at, error, ..notice });
                }
                Some(TryResult::GivenUp { error }) => {
                    let error = Some(error);
                    keep.push(Notice { tries: 1, next_at: None, error, ..notice });
                }
                // The time was over before its turn. It is sent with the waiting messages.
                None => keep.push(notice),
            }
        }
        Ok(keep)
    }

    /// Sends messages of one channel, several in parallel, until a moment. Messages that were not
    /// tried by then are returned without a result.
    async fn send_all(
        &self,
        notices: Vec<Notice>,
        until: Instant,
    ) -> Result<Vec<(Notice, Option<TryResult>)>, Unreadable> {
        let mut results = Vec::with_capacity(notices.len());
        let mut letters = Vec::with_capacity(notices.len());
        {
            let view = self.desk.reader.view();
            let people = self.people(&view);
            for notice in notices {
                match people.letter(&notice)? {
                    Some(letter) => letters.push((notice, letter)),
                    // The recipient has logged out or no longer has this contact.
                    None => results.push((notice, Some(TryResult::Done))),
                }
            }
        }
        let mut calls = FuturesUnordered::new();
        for (notice, letter) in letters {
            if calls.len() >= AT_ONCE {
                results.extend(calls.next().await);
            }
            calls.push(self.send(notice, letter, until));
        }
        while let Some(result) = calls.next().await {
            results.push(result);
        }
        Ok(results)
    }

    async fn send(
        &self,
        notice: Notice,
        letter: OutgoingMessage,
        until: Instant,
    ) -> (Notice, Option<TryResult>) {
        if Instant::now() >= until {
            return (notice, None);
        }
        let answer = timeout_at(until, self.desk.providers.send(&letter)).await;
        let answer = answer.unwrap_or_else(|_| Err(self.desk.providers.late(notice.channel)));
        self.lane(notice.channel).heard(&answer);
        if let (Err(SendError::Gone), Recipient::Device(id, device)) = (&answer, notice.to) {
            self.gone.lock().push((id, device));
        }
        let result = judged(&notice, self.desk.clock.now(), answer);
        let word = match &result {
            TryResult::Done => "sent",
            TryResult::Later { .. } => "later",
            TryResult::GivenUp { .. } => "failed",
        };
        self.desk.metrics.notice(notice.channel, word);
        (notice, Some(result))
    }

    /// Sends the stored messages of one channel when they are due, until the node stops.
    async fn retry(&self, channel: Channel) {
        let mut ticks = interval(LOOK_EVERY);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            ticks.tick().await;
            match self.retry_once(channel).await {
                // Full pages follow each other without a delay.
                Ok(true) => ticks.reset_immediately(),
                Ok(false) => {}
                Err(error) => tracing::error!(%error, "waiting messages cannot be read"),
            }
        }
    }

    /// Sends one page of stored messages that are due. Returns whether more may be due.
    async fn retry_once(&self, channel: Channel) -> Result<bool, Unreadable> {
        let now = self.desk.clock.now();
        let due = self.desk.reader.notices_due(channel, now, PAGE)?;
        if due.is_empty() {
            return Ok(false);
        }
        let (useless, useful): (Vec<_>, Vec<_>) =
            due.iter().partition(|notice| notice.useless_from() <= now);
        let down = self.lane(channel).is_down();
        let some = if down { 1 } else { useful.len() };
        let some: Vec<_> = useful.iter().take(some).map(|it| Notice::clone(it)).collect();
        let until = Instant::now() + self.desk.providers.patience();
        let results = self.send_all(some, until).await?.into_iter();
        let mut tried: Vec<_> = results
            .filter_map(|(Notice { id, tries, .. }, result)| {
                result.map(|result| TriedNotice { id, tries, result })
            })
            .collect();
        for Notice { id, tries, error, .. } in useless.into_iter().map(AsRef::as_ref) {
            let error = error.as_deref().unwrap_or("the message is out of date");
            let result = TryResult::GivenUp { error: format!("too late: {error}") };
            tried.push(TriedNotice { id: *id, tries: *tries, result });
        }
        let recorded = self.record(tried, Vec::new()).await;
        Ok(recorded && due.len() == PAGE && !self.lane(channel).is_down())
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
            let until = self.desk.clock.now().plus_ms(-NOTICE_KEPT_MS);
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

/// Decides after an attempt whether a message was sent, is retried later or has failed.
fn judged(notice: &Notice, now: Timestamp, answer: Result<(), SendError>) -> TryResult {
    let error = match answer {
        // The app was removed from the device, so the message is not needed.
        Ok(()) | Err(SendError::Gone) => return TryResult::Done,
        Err(error @ SendError::Refused(_)) => {
            return TryResult::GivenUp { error: error.to_string() };
        }
        Err(error @ (SendError::NoAnswer(_) | SendError::UnderWay)) => error.to_string(),
    };
    let wait = usize::try_from(notice.tries).ok().and_then(|tries| WAITS_MS.get(tries));
    match wait.map(|wait| now.plus_ms(*wait)) {
        Some(next_at) if next_at < notice.useless_from() => TryResult::Later { next_at, error },
        Some(_) => TryResult::GivenUp { error: format!("too late: {error}") },
        None => TryResult::GivenUp { error: format!("too many failed attempts: {error}") },
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::ids::CityNumber;
    use domain::notice::{NoticeDetails, NoticeKind};

    fn notice(kind: NoticeKind) -> Notice {
        let (event, channel) = (Cursor { index: 7, number: 0 }, Channel::Sms);
        let to = Recipient::Account(AccountId([1; 16]));
        Notice {
            id: NoticeId::of(CityNumber(1), event, to, channel),
            event,
            at: Timestamp(0),
            kind,
            about: NoticeDetails::default(),
            to,
            channel,
            tries: 0,
            next_at: None,
            error: None,
            revision: 0,
        }
    }

    fn life(kind: NoticeKind) -> String {
        let mut notice = notice(kind);
        let (mut now, mut told) = (Timestamp(0), String::new());
        loop {
            let no_answer = Err(SendError::NoAnswer("503".to_owned()));
            match judged(&notice, now, no_answer) {
                TryResult::Later { next_at, .. } => {
                    told += &format!("{} s, ", next_at.0 / 1_000);
                    notice.tries += 1;
                    now = next_at;
                }
                TryResult::GivenUp { error } => return told + &error,
                TryResult::Done => return told + "sent",
            }
        }
    }

    #[test]
    fn retries_end_after_the_last_delay_or_when_the_message_is_outdated() {
        expect_test::expect!["5 s, 35 s, 155 s, too late: no answer: 503"]
            .assert_eq(&life(NoticeKind::KitchenSms));
        expect_test::expect![[
            "5 s, 35 s, 155 s, 755 s, 2555 s, 6155 s, 13355 s, 27755 s, too many failed attempts: \
             no answer: 503"
        ]]
        .assert_eq(&life(NoticeKind::RefundDone));
        let refused = Err(SendError::Refused("422".to_owned()));
        let given_up = TryResult::GivenUp { error: "refused: 422".to_owned() };
        assert_eq!(judged(&notice(NoticeKind::RefundDone), Timestamp(0), refused), given_up);
    }
}
