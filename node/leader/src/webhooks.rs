//! Decides which webhooks get an event and when. `deliveries.rs` sends the requests.
//!
//! One task reads the event feed for all webhooks. For an event, it starts a run for each webhook
//! that wants the event. So a thousand webhooks cost only one reading of the feed. A run reads the
//! feed again from its webhook's own position and sends one request at a time, so a slow receiver
//! delays no other.
//!
//! All of this is only in memory. The database contains the position of each webhook, and the next
//! leader continues from there.

use super::LeaderContext;
use super::deliveries::{self, ResumePoint, RunEnd};
use domain::ids::{RestaurantId, WebhookId};
use domain::time::{HOUR_MS, Timestamp};
use domain::webhook::{Webhook, WebhookKeeper, WebhookOwner};
use domain::{Cursor, Event};
use futures_util::FutureExt;
use node_process::ticks::Ticks;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::time::Duration;
use storage::{FEED_PAGE, FeedEvent, PAGE};
use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;

/// Maximum number of webhooks to which events are sent at the same time.
const AT_ONCE: usize = 512;
/// Interval for checking whether failed webhooks are due for a retry.
const LOOK_EVERY: Duration = Duration::from_millis(200);
/// Lag in log entries from which a webhook counts as far behind. After a change of leader, such
/// webhooks read the event feed on their own until they have caught up.
const NEAR_ENTRIES: u64 = 100_000;
/// Interval for saving the event feed position of webhooks that have had no events to send, in
/// milliseconds.
const NOTE_EVERY_MS: i64 = HOUR_MS;
/// Delay in milliseconds before sending to a webhook is retried after the database could not be
/// read or the progress could not be recorded.
const AGAIN_AFTER_MS: i64 = 1_000;

pub(super) async fn run(desk: LeaderContext, stop: CancellationToken) {
    let mut applied = desk.city.applied_watch();
    let mut ticks = Ticks::from_now(LOOK_EVERY, desk.city.applied_watch());
    let mut desks = WebhookScheduler::new(desk, stop.clone());
    while let Err(error) = desks.begin() {
        tracing::error!(%error, "webhooks cannot be read");
        tokio::select! {
            () = stop.cancelled() => return,
            () = ticks.next(true) => {}
        }
    }
    loop {
        let due_in_ms = desks.waiting.first().map(|(at, _)| at.ms_since(desks.desk.clock.now()));
        tokio::select! {
            () = stop.cancelled() => break,
            Some(ended) = desks.running.join_next() => desks.rest(ended),
            changed = applied.changed() => {
                if changed.is_err() {
                    break;
                }
            }
            () = ticks.due_in(due_in_ms) => desks.look_at_the_clock(),
        }
        desks.read();
        desks.start();
    }
    // Waits until all runs have recorded their deliveries, so that the next leader repeats few.
    while desks.running.join_next().await.is_some() {}
}

/// Tracks the state of every webhook, such as idle or waiting for a retry, and starts the tasks
/// that send its events.
struct WebhookScheduler {
    desk: LeaderContext,
    stop: CancellationToken,
    all: BTreeMap<WebhookId, ScheduledWebhook>,
    of_city: BTreeSet<WebhookId>,
    of_restaurant: BTreeMap<RestaurantId, BTreeSet<WebhookId>>,
    /// Webhooks whose last request failed, by the time of the next attempt.
    waiting: BTreeSet<(Timestamp, WebhookId)>,
    /// Webhooks that have events to send and wait because [`AT_ONCE`] others are running.
    ready: VecDeque<WebhookId>,
    running: JoinSet<(WebhookId, RunEnd)>,
    /// Position up to which the event feed was read for all webhooks.
    read: Cursor,
    noted_at: Timestamp,
}

struct ScheduledWebhook {
    webhook: Arc<Webhook>,
    doing: WebhookActivity,
    /// Position in the event feed at which the last task that sent events to this webhook ended.
    from: Option<ResumePoint>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum WebhookActivity {
    /// The webhook has no events to send.
    Idle,
    /// The webhook has events to send and waits in [`WebhookScheduler::ready`].
    Ready,
    /// Events are being sent. True if the webhook must be checked again afterwards, because newer
    /// events may have been missed.
    Running(bool),
    /// The last request failed, and the next attempt is due at this time.
    Waiting(Timestamp),
    /// The webhook is turned off.
    Off,
}

impl WebhookScheduler {
    fn new(desk: LeaderContext, stop: CancellationToken) -> Self {
        let noted_at = desk.clock.now();
        Self {
            desk,
            stop,
            all: BTreeMap::new(),
            of_city: BTreeSet::new(),
            of_restaurant: BTreeMap::new(),
            waiting: BTreeSet::new(),
            ready: VecDeque::new(),
            running: JoinSet::new(),
            read: Cursor::START,
            noted_at,
        }
    }

    /// Reads all webhooks from the database. Starts sending events at once to those that are far
    /// behind or have failed.
    fn begin(&mut self) -> Result<(), storage::Error> {
        let head = self.desk.city.applied();
        let view = self.desk.reader.view();
        let mut begin = Cursor::after_entry(head);
        let mut after = None;
        loop {
            let page = view.webhooks(after, PAGE)?;
            after = page.last().map(|webhook| webhook.id);
            let whole = page.len() == PAGE;
            for webhook in page {
                let near = webhook.cursor.index.saturating_add(NEAR_ENTRIES) >= head;
                let idle = near && webhook.failing.is_none() && webhook.again.is_empty();
                if webhook.is_on() && idle {
                    begin = begin.min(webhook.cursor);
                }
                let id = webhook.id;
                let from = ResumePoint { revision: webhook.revision, done: webhook.cursor };
                self.add(webhook, idle.then_some(from));
                if !idle {
                    self.wake(id);
                }
            }
            if !whole {
                break;
            }
        }
        self.read = begin;
        Ok(())
    }

    /// Starts tracking a webhook. `from` is its position in the event feed, or `None` if the task
    /// that sends its events must find that out.
    fn add(&mut self, webhook: Arc<Webhook>, from: Option<ResumePoint>) {
        let id = webhook.id;
        match webhook.owner {
            WebhookOwner::City => self.of_city.insert(id),
            WebhookOwner::Restaurant(place) => {
                self.of_restaurant.entry(place).or_default().insert(id)
            }
        };
        let doing = if webhook.is_on() { WebhookActivity::Idle } else { WebhookActivity::Off };
        self.all.insert(id, ScheduledWebhook { webhook, doing, from });
    }

    fn forget(&mut self, id: WebhookId) {
        let Some(watched) = self.all.remove(&id) else { return };
        match watched.webhook.owner {
            WebhookOwner::City => drop(self.of_city.remove(&id)),
            WebhookOwner::Restaurant(place) => {
                if let Some(here) = self.of_restaurant.get_mut(&place) {
                    here.remove(&id);
                    if here.is_empty() {
                        self.of_restaurant.remove(&place);
                    }
                }
            }
        }
        if let WebhookActivity::Waiting(until) = watched.doing {
            self.waiting.remove(&(until, id));
        }
    }

    /// Starts a task that sends a webhook its events. If one is running, another follows it.
    fn wake(&mut self, id: WebhookId) {
        let Some(watched) = self.all.get_mut(&id) else { return };
        match watched.doing {
            WebhookActivity::Running(_) => watched.doing = WebhookActivity::Running(true),
            WebhookActivity::Ready => {}
            WebhookActivity::Idle | WebhookActivity::Off => {
                if let (WebhookActivity::Idle, Some(from)) = (watched.doing, &mut watched.from) {
                    // The webhook wanted none of the events that were read since its last run.
                    from.done = from.done.max(self.read);
                }
                watched.doing = WebhookActivity::Ready;
                self.ready.push_back(id);
            }
            WebhookActivity::Waiting(until) => {
                self.waiting.remove(&(until, id));
                watched.doing = WebhookActivity::Ready;
                self.ready.push_back(id);
            }
        }
    }

    fn start(&mut self) {
        while self.running.len() < AT_ONCE
            && let Some(id) = self.ready.pop_front()
        {
            // The webhook may be deleted by now.
            let Some(watched) = self.all.get_mut(&id) else { continue };
            watched.doing = WebhookActivity::Running(false);
            let run = deliveries::run(self.desk.clone(), self.stop.clone(), id, watched.from);
            // A run that panics is repeated later, like one that could not read.
            let whole = AssertUnwindSafe(run).catch_unwind();
            self.running.spawn(async move { (id, whole.await.unwrap_or(RunEnd::Again)) });
        }
    }

    /// Sets the next state of a webhook, such as idle or waiting for a retry, after the task that
    /// sent its events has ended.
    fn rest(&mut self, ended: Result<(WebhookId, RunEnd), tokio::task::JoinError>) {
        let (id, rest) = match ended {
            Ok(ended) => ended,
            Err(error) => {
                tracing::error!(%error,
                    "sending to a webhook was interrupted; it continues automatically");
                return;
            }
        };
        let now = self.desk.clock.now();
        let Some(watched) = self.all.get_mut(&id) else { return };
        let more = watched.doing == WebhookActivity::Running(true);
        watched.doing = match rest {
            RunEnd::Done(from) => {
                watched.from = Some(from);
                WebhookActivity::Idle
            }
            RunEnd::Until(due) => WebhookActivity::Waiting(due),
            RunEnd::Off => WebhookActivity::Off,
            RunEnd::Again => WebhookActivity::Waiting(now.plus_ms(AGAIN_AFTER_MS)),
        };
        match (watched.doing, rest) {
            // New events or a change of the webhook may have come during the run, so another one
            // follows.
            (
                WebhookActivity::Idle | WebhookActivity::Waiting(_) | WebhookActivity::Off,
                RunEnd::Done(_) | RunEnd::Until(_) | RunEnd::Off,
            ) if more => {
                watched.doing = WebhookActivity::Ready;
                self.ready.push_back(id);
            }
            (WebhookActivity::Waiting(due), _) => drop(self.waiting.insert((due, id))),
            (
                WebhookActivity::Idle
                | WebhookActivity::Ready
                | WebhookActivity::Running(_)
                | WebhookActivity::Off,
                _,
            ) => {}
        }
    }

    fn look_at_the_clock(&mut self) {
        let now = self.desk.clock.now();
        while let Some((due, id)) = self.waiting.first().copied()
            && due <= now
        {
            self.wake(id);
        }
        if now.ms_since(self.noted_at) >= NOTE_EVERY_MS {
            self.noted_at = now;
            let idle =
                self.all.iter().filter(|(_, watched)| watched.doing == WebhookActivity::Idle);
            let idle: Vec<WebhookId> = idle.map(|(id, _)| *id).collect();
            idle.into_iter().for_each(|id| self.wake(id));
        }
    }

    /// Reads the new events of the event feed and starts sending them to the webhooks that want
    /// them.
    fn read(&mut self) {
        loop {
            let page = match self.desk.reader.view().feed(self.read, FEED_PAGE) {
                Ok(page) => page,
                Err(storage::Error::BehindRetention { oldest }) => {
                    // Each run finds out which events its webhook has missed.
                    self.read = oldest;
                    let all: Vec<WebhookId> = self.all.keys().copied().collect();
                    all.into_iter().for_each(|id| self.wake(id));
                    continue;
                }
                Err(error) => {
                    tracing::error!(%error, "the feed cannot be read");
                    return;
                }
            };
            for event in &page.events {
                if let Err(error) = self.see(event) {
                    tracing::error!(%error, "webhooks cannot be read");
                    return;
                }
                self.read = event.cursor;
            }
            if page.events.len() < FEED_PAGE {
                return;
            }
        }
    }

    /// Starts sending to the webhooks that subscribe to this event, and to those whose settings or
    /// permissions it may change.
    fn see(&mut self, seen: &FeedEvent) -> Result<(), storage::Error> {
        if let Some(id) = changed(&seen.event) {
            self.reload(id)?;
        }
        if self.all.is_empty() {
            return Ok(());
        }
        // The event may take the owner's permission away.
        let kept = self.all.iter().filter(|(_, it)| concerns(&seen.event, it.webhook.keeper()));
        let kept: Vec<WebhookId> = kept.map(|(id, _)| *id).collect();
        kept.into_iter().for_each(|id| self.wake(id));
        let audience = self.desk.reader.view().audience(&seen.event)?;
        let here = audience.restaurant.and_then(|place| self.of_restaurant.get(&place));
        let told = self.of_city.iter().chain(here.into_iter().flatten()).filter(|id| {
            self.all.get(id).is_some_and(|watched| {
                let behind = watched.from.is_none_or(|from| from.done < seen.cursor);
                let takes =
                    matches!(watched.doing, WebhookActivity::Idle | WebhookActivity::Running(_));
                takes && behind && watched.webhook.wants(seen.event.name())
            })
        });
        let told: Vec<WebhookId> = told.copied().collect();
        told.into_iter().for_each(|id| self.wake(id));
        Ok(())
    }

    fn reload(&mut self, id: WebhookId) -> Result<(), storage::Error> {
        match self.desk.reader.view().webhook(id)? {
            None => self.forget(id),
            Some(webhook) => match self.all.get_mut(&id) {
                None => {
                    self.add(webhook, None);
                    self.wake(id);
                }
                Some(watched) => {
                    watched.webhook = webhook;
                    self.wake(id);
                }
            },
        }
        Ok(())
    }
}

/// Whether an event may have changed the permissions of a webhook's owner.
fn concerns(event: &Event, keeper: WebhookKeeper) -> bool {
    #[expect(clippy::wildcard_enum_match_arm, reason = "no other event changes anybody's rights")]
    match event {
        Event::StaffGranted { account_id, .. }
        | Event::RoleGranted { account_id, .. }
        | Event::RoleTaken { account_id }
        | Event::AccountBanned { account_id, .. }
        | Event::AccountErased { account_id } => *account_id == keeper.account_id,
        Event::KeyRevoked { key_id, .. } => keeper.key.is_some_and(|(_, id)| id == *key_id),
        _ => false,
    }
}

/// Id of the webhook that an event is about. `None` for events about other things.
fn changed(event: &Event) -> Option<WebhookId> {
    #[expect(clippy::wildcard_enum_match_arm, reason = "no other event changes a webhook")]
    match event {
        Event::WebhookPut { webhook_id, .. }
        | Event::WebhookRotated { webhook_id, .. }
        | Event::WebhookDropped { webhook_id, .. }
        | Event::WebhookReplayed { webhook_id, .. } => Some(*webhook_id),
        _ => None,
    }
}
