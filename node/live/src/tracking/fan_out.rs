//! Sends the position of a courier to the streams and sockets that follow an order.
//!
//! A new position only wakes a stream. The stream then reads the delivery and the newest position
//! itself. So no position is ever queued, and access is checked for each one that is sent.

use super::Tracking;
use super::fix::{Metres, distance_m};
use super::window::Onlooker;
use crate::hub::frame;
use axum::extract::ws::Utf8Bytes;
use bytes::Bytes;
use domain::ids::{DeliveryId, OrderId};
use domain::time::Timestamp;
use node_process::clock;
use parking_lot::Mutex;
use std::collections::HashMap;
use std::sync::{Arc, Weak};
use std::time::Duration;
use storage::Reader;
use tokio::sync::watch;
use tokio::time::Instant;

/// Shortest time between two new positions on a stream, unless they are [`AT_ONCE_M`] apart.
const NEW_EVERY: Duration = Duration::from_secs(1);
const AT_ONCE_M: f32 = 10.0;
/// Time after which a position is sent again, so that clients learn its age.
const REPEAT_EVERY: Duration = Duration::from_secs(2);
/// Time after which a stream without a position looks again although nothing has woken it.
const LOOK_EVERY: Duration = Duration::from_secs(15);
/// Unused mailboxes are removed once there are this many mailboxes.
const MAILBOXES_BEFORE_SWEEP: usize = 1_024;

/// Signal to the streams of one order that its courier has moved. Cheap to clone.
#[derive(Clone, Debug, Default)]
pub(super) struct Mailbox(Arc<watch::Sender<()>>);

impl Mailbox {
    pub(super) fn wake(&self) {
        if self.0.receiver_count() > 0 {
            self.0.send_replace(());
        }
    }
}

/// Mailboxes of all orders that have a courier or a stream.
#[derive(Debug, Default)]
pub(super) struct Mailboxes(Mutex<MailboxTable>);

#[derive(Debug, Default)]
struct MailboxTable {
    by_order: HashMap<OrderId, Weak<watch::Sender<()>>>,
    sweep_at: usize,
}

impl Mailboxes {
    /// Returns the mailbox of an order. It exists as long as somebody holds it.
    pub(super) fn of(&self, order_id: OrderId) -> Mailbox {
        let mut table = self.0.lock();
        if let Some(sender) = table.by_order.get(&order_id).and_then(Weak::upgrade) {
            return Mailbox(sender);
        }
        if table.by_order.len() >= table.sweep_at {
            table.by_order.retain(|_, sender| sender.strong_count() > 0);
            table.sweep_at = (table.by_order.len() * 2).max(MAILBOXES_BEFORE_SWEEP);
        }
        let mailbox = Mailbox::default();
        table.by_order.insert(order_id, Arc::downgrade(&mailbox.0));
        mailbox
    }
}

/// Time at which a position was measured, and its place as it is shown.
type Sample = (Timestamp, Metres);

/// Decides when a stream sends a position.
#[derive(Clone, Copy, Debug, Default)]
struct Pace(Option<SentPosition>);

#[derive(Clone, Copy, Debug)]
struct SentPosition {
    sample: Sample,
    first_at: Instant,
    /// When the position was last sent. A repeat never delays the next new position.
    last_at: Instant,
}

impl Pace {
    /// Earliest time at which a position may be sent. `None` before the first position.
    fn due(&self, sample: Sample) -> Option<Instant> {
        let sent = self.0?;
        Some(if sample == sent.sample {
            sent.last_at + REPEAT_EVERY
        } else if distance_m(sample.1, sent.sample.1) >= AT_ONCE_M {
            sent.first_at
        } else {
            sent.first_at + NEW_EVERY
        })
    }

    fn note_sent(&mut self, sample: Sample, now: Instant) {
        let first_at = self.0.filter(|sent| sent.sample == sample).map_or(now, |it| it.first_at);
        self.0 = Some(SentPosition { sample, first_at, last_at: now });
    }
}

/// Position of a courier as the JSON of `api::orders::CourierOnMap`.
#[derive(Debug)]
pub struct PositionEvent(String);

impl PositionEvent {
    /// The event in the text format of server-sent events. It has no id.
    pub fn frame(&self) -> Bytes {
        frame(None, "position", &self.0)
    }

    /// The event as the text message of a WebSocket.
    pub fn socket_text(&self) -> Utf8Bytes {
        format!(r#"{{"type":"position","data":{}}}"#, self.0).into()
    }
}

/// Source of the positions of one order's courier for one stream or socket.
#[derive(Debug)]
pub struct CourierTracker {
    tracking: Tracking,
    reader: Reader,
    order_id: OrderId,
    onlooker: Onlooker,
    news: watch::Receiver<()>,
    pace: Pace,
    /// Whether a position is sent again while no new one comes.
    repeats: bool,
    look_at: Instant,
    _mailbox: Mailbox,
}

impl CourierTracker {
    pub fn new(
        tracking: &Tracking,
        reader: &Reader,
        order_id: OrderId,
        onlooker: Onlooker,
    ) -> Self {
        let mailbox = tracking.shared.mailboxes.of(order_id);
        Self {
            tracking: tracking.clone(),
            reader: reader.clone(),
            order_id,
            onlooker,
            news: mailbox.0.subscribe(),
            pace: Pace::default(),
            repeats: true,
            look_at: Instant::now(),
            _mailbox: mailbox,
        }
    }

    /// Sends each position only once, for clients that count its age themselves.
    pub fn stop_repeating(&mut self) {
        self.repeats = false;
    }

    async fn next(&mut self) -> PositionEvent {
        loop {
            // The mailbox is held by this value, so waiting for news cannot fail.
            let _ = tokio::time::timeout_at(self.look_at, self.news.changed()).await;
            if let Some(event) = self.look(Instant::now()) {
                return event;
            }
        }
    }

    /// Returns the position if it is to be sent now, and sets the time of the next look.
    fn look(&mut self, now: Instant) -> Option<PositionEvent> {
        self.look_at = now + LOOK_EVERY;
        let delivery = self.reader.view().delivery(DeliveryId::of(self.order_id)).ok()??;
        let (seen, shown) = self.tracking.sighting(&delivery, self.onlooker, clock::now())?;
        let (at, position) = shown?;
        let sample = (at, self.tracking.shared.area.metres(position));
        if !self.repeats && self.pace.0.is_some_and(|sent| sent.sample == sample) {
            return None;
        }
        if let Some(due) = self.pace.due(sample).filter(|due| *due > now) {
            self.look_at = due;
            return None;
        }
        self.pace.note_sent(sample, now);
        self.look_at = now + if self.repeats { REPEAT_EVERY } else { LOOK_EVERY };
        serde_json::to_string(&seen).ok().map(PositionEvent)
    }
}

/// Waits for the next position to send, or for ever without a tracker. Can be cancelled without
/// losing a position.
pub async fn next_position(tracker: &mut Option<CourierTracker>) -> PositionEvent {
    match tracker {
        Some(tracker) => tracker.next().await,
        None => std::future::pending().await,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sample(at_ms: i64, north_m: f32) -> Sample {
        (Timestamp(at_ms), [0.0, north_m])
    }

    #[test]
    fn position_is_due_at_once_after_10_metres_and_otherwise_after_a_second() {
        let (mut pace, start) = (Pace::default(), Instant::now());
        assert_eq!(pace.due(sample(0, 0.0)), None);
        pace.note_sent(sample(0, 0.0), start);
        assert_eq!(pace.due(sample(200, 10.0)), Some(start));
        assert_eq!(pace.due(sample(200, 9.9)), Some(start + NEW_EVERY));
        assert_eq!(pace.due(sample(200, 0.0)), Some(start + NEW_EVERY));
    }

    #[test]
    fn repeat_of_an_old_position_does_not_delay_a_new_one() {
        let (mut pace, start) = (Pace::default(), Instant::now());
        pace.note_sent(sample(0, 0.0), start);
        assert_eq!(pace.due(sample(0, 0.0)), Some(start + REPEAT_EVERY));
        pace.note_sent(sample(0, 0.0), start + REPEAT_EVERY);
        assert_eq!(pace.due(sample(0, 0.0)), Some(start + 2 * REPEAT_EVERY));
        assert_eq!(pace.due(sample(2_100, 1.0)), Some(start + NEW_EVERY));
    }

    #[test]
    fn mailbox_wakes_the_streams_of_its_order_only_and_is_removed_when_unused() {
        let mailboxes = Mailboxes::default();
        let order = |number: u128| OrderId(number.to_be_bytes());
        let (first, second) = (mailboxes.of(order(1)), mailboxes.of(order(2)));
        let (first_news, second_news) = (first.0.subscribe(), second.0.subscribe());
        (3..5_000).for_each(|number| drop(mailboxes.of(order(number))));
        mailboxes.of(order(1)).wake();
        assert!(first_news.has_changed().unwrap() && !second_news.has_changed().unwrap());
        assert!(mailboxes.0.lock().by_order.len() <= MAILBOXES_BEFORE_SWEEP);
    }
}
