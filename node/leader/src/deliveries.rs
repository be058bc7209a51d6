//! Sends a webhook all events that it has not received, in order and one request at a time.
//!
//! Progress is recorded in the city's log twice a second and not for each event, so that busy
//! webhooks cause few log entries. Failures are recorded at once, because the delay until the next
//! attempt begins then. Events that were sent but not recorded are sent again by the next leader,
//! with the same id.

use super::LeaderContext;
use domain::ids::WebhookId;
use domain::limits::{WEBHOOK_ATTEMPTS, WEBHOOK_SPREAD_PERMILLE};
use domain::time::{HOUR_MS, MINUTE_MS, Timestamp};
use domain::webhook::{
    Attempt, DeliveryEnd, EndWebhook, RecordDeliveries, Webhook, WebhookCommand, WebhookOwner,
};
use domain::{Command, Cursor, Verdict, Viewer};
use node_outbound::webhooks::{Message, SendResult};
use std::sync::Arc;
use std::time::Duration;
use storage::FeedEvent;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

/// Number of events that are read from the database at once.
const PAGE: usize = 200;
/// Maximum delay until a webhook's successful requests are recorded in the city's log.
const NOTE_AFTER: Duration = Duration::from_millis(500);
/// Number of log entries without an event for a webhook after which its position in the event feed
/// is saved anyway.
const NOTE_ENTRIES: u64 = 1_000;
/// Delay in milliseconds until the next attempt to turn off a webhook whose owner lost permission.
const END_AGAIN_MS: i64 = 10 * MINUTE_MS;
/// Exceeds every delay between two attempts. A later attempt was planned by a clock that was ahead.
const LONGEST_DELAY_MS: i64 = 27 * HOUR_MS;
/// Timeout for this node to apply a log entry that it has proposed.
const APPLIED_WITHIN: Duration = Duration::from_secs(2);

/// Position in the event feed up to which an earlier run has processed all events of a webhook.
/// Valid only while the webhook's record has this revision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ResumePoint {
    pub(super) revision: u64,
    pub(super) done: Cursor,
}

/// Reason why a run ended. A run sends events to one webhook for as long as possible.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RunEnd {
    /// All events were sent.
    Done(ResumePoint),
    /// A request failed. The next attempt is due at this time.
    Until(Timestamp),
    /// The webhook is turned off or deleted.
    Off,
    /// The database could not be read, or the progress could not be recorded. The run can be
    /// repeated without losing events.
    Again,
}

/// Sends events to a webhook until none is left or a request fails.
pub(super) async fn run(
    desk: LeaderContext,
    stop: CancellationToken,
    id: WebhookId,
    from: Option<ResumePoint>,
) -> RunEnd {
    let mut from = from;
    loop {
        let webhook = match desk.reader.view().webhook(id) {
            Ok(Some(webhook)) if webhook.is_on() => webhook,
            Ok(_) => return RunEnd::Off,
            Err(error) => {
                tracing::error!(%error, "a webhook cannot be read");
                return RunEnd::Again;
            }
        };
        match is_kept(&desk, &webhook) {
            Ok(true) => {}
            Ok(false) => return end(&desk, id).await,
            Err(RunAborted) => return RunEnd::Again,
        }
        let due = webhook.failing.map(|failing| failing.next_at);
        let due = due.filter(|due| due.ms_since(desk.clock.now()) < LONGEST_DELAY_MS);
        let again = webhook.again.first().copied();
        let mut run = WebhookRun::new(&desk, &stop, webhook, from.take());
        let step = match (again, due) {
            (Some(event), _) => run.tell_again(event).await,
            (None, Some(due)) if due > desk.clock.now() => return RunEnd::Until(due),
            (None, _) => run.tell_all().await,
        };
        match step {
            Ok(RunStep::Reload) => {}
            Ok(RunStep::Done) => return RunEnd::Done(run.place()),
            Err(RunAborted) => return RunEnd::Again,
        }
    }
}

/// Whether the owner of the webhook still has permission to manage it.
fn is_kept(desk: &LeaderContext, webhook: &Webhook) -> Result<bool, RunAborted> {
    let kept = webhook.is_kept(&desk.reader.view(), desk.clock.now());
    kept.map_err(|error| unreadable(&error))
}

/// Turns off a webhook whose owner lost permission. If the city's log does not accept that, nothing
/// is sent, and the next attempt follows later.
async fn end(desk: &LeaderContext, webhook_id: WebhookId) -> RunEnd {
    let wish = WebhookCommand::End(EndWebhook { webhook_id });
    match desk.propose("webhooks", Command::Webhook(Box::new(wish))).await {
        Some(Verdict::Yes { .. }) => RunEnd::Off,
        Some(Verdict::No(_)) | None => RunEnd::Until(desk.clock.now().plus_ms(END_AGAIN_MS)),
    }
}

/// Tells [`run`] how to continue after some events were sent.
enum RunStep {
    /// Read the webhook's record again and continue.
    Reload,
    Done,
}

/// The run cannot continue: the database or log failed, or this node is no longer the leader.
struct RunAborted;

struct WebhookRun<'a> {
    desk: &'a LeaderContext,
    stop: &'a CancellationToken,
    webhook: Arc<Webhook>,
    url: String,
    revision: u64,
    /// Position in the event feed that was last recorded for the webhook.
    from: Cursor,
    tried: u32,
    /// Position in the event feed up to which all events are processed, recorded or not.
    done: Cursor,
    /// Number of successful requests that are not recorded yet.
    delivered: u32,
    attempts: Vec<Attempt>,
    /// Time of the first successful request that is not recorded yet.
    since: Option<Instant>,
}

impl<'a> WebhookRun<'a> {
    fn new(
        desk: &'a LeaderContext,
        stop: &'a CancellationToken,
        webhook: Arc<Webhook>,
        from: Option<ResumePoint>,
    ) -> Self {
        let seen = from.filter(|from| from.revision == webhook.revision);
        let done = seen.map_or(webhook.cursor, |from| from.done.max(webhook.cursor));
        let url = desk.vault.open(webhook.made_by, &webhook.url).unwrap_or_default();
        Self {
            desk,
            stop,
            url,
            revision: webhook.revision,
            from: webhook.cursor,
            tried: webhook.failing.map_or(0, |failing| failing.attempts),
            done,
            webhook,
            delivered: 0,
            attempts: Vec::new(),
            since: None,
        }
    }

    fn place(&self) -> ResumePoint {
        ResumePoint { revision: self.revision, done: self.done }
    }

    async fn tell_all(&mut self) -> Result<RunStep, RunAborted> {
        let mut applied = self.desk.city.applied_watch();
        loop {
            // Skipping many events never waits, so other tasks need a chance to run.
            tokio::task::yield_now().await;
            if self.stop.is_cancelled() {
                return Err(RunAborted);
            }
            applied.mark_unchanged();
            let page = match self.desk.reader.view().feed(self.done, PAGE) {
                Ok(page) => page,
                Err(storage::Error::BehindRetention { oldest }) => {
                    self.note(DeliveryEnd::Well).await?;
                    tracing::warn!(
                        webhook = %self.webhook.id, %oldest,
                        "a webhook has missed events that are no longer kept: it continues \
                         with the oldest event kept"
                    );
                    self.done = oldest;
                    self.note(DeliveryEnd::Gap).await?;
                    return Ok(RunStep::Reload);
                }
                Err(error) => return Err(unreadable(&error)),
            };
            for event in &page.events {
                if self.changed()? {
                    self.note(DeliveryEnd::Well).await?;
                    return Ok(RunStep::Reload);
                }
                if self.wants(event)? {
                    let Some(sent) = self.send(event).await else {
                        // This node no longer leads. Records the deliveries that were made.
                        self.note(DeliveryEnd::Well).await?;
                        return Err(RunAborted);
                    };
                    if !sent.answer.is_yes() {
                        self.note(self.failed(event.cursor, sent)?).await?;
                        return Ok(RunStep::Reload);
                    }
                    self.delivered += 1;
                    self.since.get_or_insert_with(Instant::now);
                }
                self.done = event.cursor;
                if self.left().is_some_and(|left| left.is_zero()) {
                    self.note(DeliveryEnd::Well).await?;
                }
            }
            if self.done.index.saturating_sub(self.from.index) >= NOTE_ENTRIES {
                self.note(DeliveryEnd::Well).await?;
            }
            if !page.events.is_empty() {
                continue;
            }
            let Some(left) = self.left() else { return Ok(RunStep::Done) };
            // Waits for more events, so that they are recorded together.
            tokio::select! {
                () = self.stop.cancelled() => {}
                _ = tokio::time::timeout(left, applied.changed()) => {}
            }
            if self.stop.is_cancelled() || self.left().is_some_and(|left| left.is_zero()) {
                self.note(DeliveryEnd::Well).await?;
            }
        }
    }

    /// Time left until successful requests must be recorded. `None` if there are none to record.
    fn left(&self) -> Option<Duration> {
        self.since.map(|since| NOTE_AFTER.saturating_sub(since.elapsed()))
    }

    /// Sends one event again because somebody requested that.
    async fn tell_again(&mut self, cursor: Cursor) -> Result<RunStep, RunAborted> {
        let before = cursor.predecessor().unwrap_or_default();
        let page = match self.desk.reader.view().feed(before, 1) {
            Ok(page) => page.events,
            // The event is no longer kept. Removes it from the queue.
            Err(storage::Error::BehindRetention { .. }) => Vec::new(),
            Err(error) => return Err(unreadable(&error)),
        };
        // Repeating an event must not move the cursor.
        self.done = self.from;
        if let Some(event) = page.first().filter(|event| event.cursor == cursor)
            && self.may_see(event)?
        {
            let sent = self.send(event).await.ok_or(RunAborted)?;
            self.delivered = u32::from(sent.answer.is_yes());
        }
        self.note(DeliveryEnd::Again { event: cursor }).await?;
        Ok(RunStep::Reload)
    }

    /// Whether the webhook's record was changed since the run began, or its owner lost permission.
    fn changed(&self) -> Result<bool, RunAborted> {
        let now = self.desk.reader.view().webhook(self.webhook.id);
        let now = now.map_err(|error| unreadable(&error))?;
        let is_same = now.is_some_and(|webhook| webhook.revision == self.revision);
        Ok(!is_same || !is_kept(self.desk, &self.webhook)?)
    }

    fn wants(&self, event: &FeedEvent) -> Result<bool, RunAborted> {
        Ok(self.webhook.wants(event.event.name()) && self.may_see(event)?)
    }

    fn may_see(&self, event: &FeedEvent) -> Result<bool, RunAborted> {
        let viewer = match self.webhook.owner {
            WebhookOwner::City => return Ok(true),
            WebhookOwner::Restaurant(id) => Viewer::Restaurant(id),
        };
        let audience = self.desk.reader.view().audience(&event.event);
        Ok(audience.map_err(|error| unreadable(&error))?.has(viewer))
    }

    /// Sends an event to the webhook. `None` if this node stops leading in the meantime.
    async fn send(&mut self, event: &FeedEvent) -> Option<SendResult> {
        let at = self.desk.clock.outside();
        let id = self.desk.message_id(event.cursor);
        let body = node_live::hub::text(&self.desk.facts, event);
        let webhook = &self.webhook;
        let secrets =
            webhook.secrets_at(at).filter_map(|it| self.desk.vault.open(webhook.made_by, it));
        let secrets: Vec<String> = secrets.collect();
        let message = Message { id: &id, at, body: &body };
        let sent = tokio::select! {
            () = self.stop.cancelled() => return None,
            sent = self.desk.webhooks.send(&self.url, &secrets, message) => sent,
        };
        self.desk.metrics.webhook_told(sent.answer.is_yes());
        let SendResult { answer, took_ms, .. } = sent;
        if self.attempts.len() == WEBHOOK_ATTEMPTS {
            self.attempts.remove(0);
        }
        self.attempts.push(Attempt { event: event.cursor, at, took_ms, answer });
        Some(sent)
    }

    fn failed(&self, event: Cursor, sent: SendResult) -> Result<DeliveryEnd, RunAborted> {
        let drawn = self.desk.vault.random::<2>().map_err(|_| RunAborted)?;
        let range = 2 * WEBHOOK_SPREAD_PERMILLE + 1;
        let spread = i64::from(u16::from_be_bytes(drawn)) % range - WEBHOOK_SPREAD_PERMILLE;
        let spread_permille = i16::try_from(spread).unwrap_or(0);
        Ok(DeliveryEnd::Failed { event, spread_permille, retry_after_ms: sent.retry_after_ms })
    }

    /// Records the progress in the city's log. If the webhook was changed in the meantime, the log
    /// rejects this, and the run begins again with the new record.
    async fn note(&mut self, end: DeliveryEnd) -> Result<(), RunAborted> {
        if end == DeliveryEnd::Well && self.done == self.from {
            return Ok(());
        }
        let record = WebhookCommand::Record(RecordDeliveries {
            webhook_id: self.webhook.id,
            from: self.from,
            tried: self.tried,
            to: self.done,
            delivered: std::mem::take(&mut self.delivered),
            attempts: std::mem::take(&mut self.attempts),
            end,
        });
        let verdict = self.desk.propose("webhooks", Command::Webhook(Box::new(record))).await;
        match verdict {
            Some(Verdict::Yes { index, .. }) => {
                let here = self.desk.city.wait_applied(index, APPLIED_WITHIN).await;
                here.map_err(|_| RunAborted)?;
                (self.revision, self.from, self.tried) = (index, self.done, 0);
                self.since = None;
                Ok(())
            }
            // Either the record has changed, or the result is unknown. The run begins again in both
            // cases.
            Some(Verdict::No(_)) | None => Err(RunAborted),
        }
    }
}

fn unreadable(error: &dyn std::error::Error) -> RunAborted {
    tracing::error!(%error, "the event types of a webhook cannot be read");
    RunAborted
}
