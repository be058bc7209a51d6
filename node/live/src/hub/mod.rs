//! Sends new events to the open streams of this node, such as that of an app that shows an order.
//!
//! One task reads each new event once from the database, determines who may see it and sends it to
//! the streams. Each stream subscribes to a topic (an order, a restaurant, a person), so that an
//! event wakes only those concerned. The event is serialized once for all of them. A stream that
//! missed events in this way reads them from the database (follow.rs).

mod follow;
mod live_event;
mod order_entries;
mod seats;
#[cfg(test)]
mod tests;

pub use follow::{EventFilter, FeedFollower, FollowEnd};
pub use live_event::{LiveEvent, frame, text};
pub use seats::{Seat, TooManyStreams};

use domain::ids::{AccountId, CourierId, OrderId, RestaurantId};
use domain::{Audience, Cursor, Viewer};
use node_process::facts::CityFacts;
use node_process::metrics::Metrics;
use order_entries::OrderEntries;
use parking_lot::{Mutex, RwLock};
use raft::CityHandle;
use seats::Seats;
use std::collections::HashMap;
use std::sync::Arc;
use storage::{FEED_PAGE, Reader};
use tokio::sync::{broadcast, watch};
use tokio_util::sync::CancellationToken;

/// Number of events that a stream of all events may be behind. Beyond that, it must read them from
/// the database.
const ALL_EVENTS: usize = 4_096;
/// Number of events that a stream of a single order, restaurant or person may be behind. Beyond
/// that, it must read them from the database.
const SOME_EVENTS: usize = 64;
/// Topics without a subscriber are removed once there are this many topics.
const TOPICS_BEFORE_SWEEP: usize = 1_024;

/// Topic to which a stream of events can subscribe.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Topic {
    All,
    Order(OrderId),
    Restaurant(RestaurantId),
    Courier(CourierId),
    Person(AccountId),
    /// Deliveries of a courier. Sent to the streams of that person, together with the orders that
    /// they placed as a customer.
    WorkOf(CourierId),
}

/// Sends new events to the open streams of this node, and limits their number. Cheap to clone.
#[derive(Clone, Debug)]
pub struct LiveHub {
    /// Cancelled when the node stops. Then all streams end, and their readers connect to another
    /// node.
    pub stop: CancellationToken,
    shared: Arc<HubState>,
}

#[derive(Debug)]
struct HubState {
    topics: Mutex<Topics>,
    /// Index of the last log entry whose events were sent to the streams.
    reached: watch::Sender<u64>,
    order_entries: RwLock<OrderEntries>,
    seats: Seats,
}

#[derive(Debug)]
struct Topics {
    senders: HashMap<Topic, broadcast::Sender<Arc<LiveEvent>>>,
    sweep_at: usize,
}

impl LiveHub {
    pub fn new(stop: CancellationToken, metrics: Metrics) -> Self {
        let topics = Topics { senders: HashMap::new(), sweep_at: TOPICS_BEFORE_SWEEP };
        let shared = HubState {
            topics: Mutex::new(topics),
            reached: watch::Sender::new(0),
            order_entries: RwLock::new(OrderEntries::after(0)),
            seats: Seats::new(metrics),
        };
        Self { stop, shared: Arc::new(shared) }
    }

    /// Reserves a place for another stream of this account.
    ///
    /// # Errors
    /// If the account or the whole node has too many streams.
    pub fn seat(&self, account: AccountId) -> Result<Seat, TooManyStreams> {
        self.shared.seats.take(account)
    }

    /// Position in the event feed after all events that this node has sent. Streams that only want
    /// new events begin here.
    pub fn head(&self) -> Cursor {
        Cursor::after_entry(self.reached())
    }

    /// Index of the last log entry whose events were sent to the streams.
    fn reached(&self) -> u64 {
        *self.shared.reached.borrow()
    }

    /// Moves a cursor past the events of other orders. `None` if it is too old for that.
    fn skip_to_order(&self, order: OrderId, cursor: Cursor) -> Option<Cursor> {
        // Read first: the list has all entries up to it.
        let reached = self.reached();
        self.shared.order_entries.read().skip(order, cursor, reached)
    }

    /// Subscribes to new events for a stream: to those of one order, or to all that its reader may
    /// see.
    fn subscribe(&self, which: &EventFilter) -> broadcast::Receiver<Arc<LiveEvent>> {
        let topic = match (which.order, which.viewer) {
            (Some(order), _) => Topic::Order(order),
            (None, Viewer::Operator) => Topic::All,
            (None, Viewer::Restaurant(id) | Viewer::Kitchen(id)) => Topic::Restaurant(id),
            (None, Viewer::Courier(id)) => Topic::Courier(id),
            (None, Viewer::Person(account, _)) => Topic::Person(account),
        };
        let mut topics = self.shared.topics.lock();
        let receiver = topics.subscribe(topic);
        if let (None, Viewer::Person(_, Some(courier))) = (which.order, which.viewer)
            && let Some(sender) = topics.senders.get(&topic).cloned()
        {
            topics.senders.insert(Topic::WorkOf(courier), sender);
        }
        receiver
    }

    /// Subscribes to new events about this account.
    pub fn subscribe_account(&self, account: AccountId) -> broadcast::Receiver<Arc<LiveEvent>> {
        self.shared.topics.lock().subscribe(Topic::Person(account))
    }

    fn publish(&self, told: &Arc<LiveEvent>) {
        if let Some(order) = told.event().order_id() {
            self.shared.order_entries.write().add(told.cursor.index, order);
        }
        let mut topics = self.shared.topics.lock();
        let Audience { order, customer, restaurant, courier, account, .. } = told.audience;
        topics.send(Topic::All, told);
        let named = [
            order.map(Topic::Order),
            restaurant.map(Topic::Restaurant),
            courier.map(Topic::Courier),
            courier.map(Topic::WorkOf),
            customer.map(Topic::Person),
            account.filter(|account| Some(*account) != customer).map(Topic::Person),
        ];
        named.into_iter().flatten().for_each(|topic| topics.send(topic, told));
    }

    /// Ends all subscriptions because events up to the log entry `reached` were not sent. The
    /// streams then read them from the database. The topics are removed first, so that no stream
    /// skips the missing events.
    fn interrupt(&self, reached: u64) {
        self.shared.topics.lock().senders.clear();
        self.begin_after(reached);
    }

    /// Records that events are sent from the next log entry on.
    fn begin_after(&self, reached: u64) {
        *self.shared.order_entries.write() = OrderEntries::after(reached);
        self.shared.reached.send_replace(reached);
    }
}

impl Topics {
    fn subscribe(&mut self, topic: Topic) -> broadcast::Receiver<Arc<LiveEvent>> {
        if self.senders.len() >= self.sweep_at {
            self.senders.retain(|_, sender| sender.receiver_count() > 0);
            self.sweep_at = (self.senders.len() * 2).max(TOPICS_BEFORE_SWEEP);
        }
        let events = if topic == Topic::All { ALL_EVENTS } else { SOME_EVENTS };
        self.senders.entry(topic).or_insert_with(|| broadcast::channel(events).0).subscribe()
    }

    fn send(&mut self, topic: Topic, told: &Arc<LiveEvent>) {
        if let Some(sender) = self.senders.get(&topic)
            && sender.send(Arc::clone(told)).is_err()
        {
            // The topic has no subscriber left.
            self.senders.remove(&topic);
        }
    }
}

/// Reads new events from the database as soon as this node has applied their log entry, and sends
/// them to the open streams.
#[derive(Debug)]
pub struct Announcer {
    /// Reads events from the database.
    pub reader: Reader,
    /// Access to the city's log, which signals new entries.
    pub city: CityHandle,
    /// Currency, time zone and other facts about the city, for the text of events.
    pub facts: Arc<CityFacts>,
    /// Sends the events to the open streams.
    pub live: LiveHub,
}

impl Announcer {
    /// Sends new events until `stop`, or until the database cannot be read. In the second case all
    /// streams end.
    pub async fn run(self, stop: CancellationToken) {
        let mut applied = self.city.applied_watch();
        let mut cursor = Cursor::after_entry(*applied.borrow_and_update());
        self.live.begin_after(cursor.index);
        loop {
            tokio::select! {
                () = stop.cancelled() => return,
                changed = applied.changed() => if changed.is_err() { return },
            }
            let applied_now = || self.city.applied();
            cursor = match tell(&self.reader, &self.facts, &self.live, applied_now, cursor) {
                Ok(next) => next,
                // A snapshot has replaced the log.
                Err(storage::Error::BehindRetention { .. }) => {
                    let next = *applied.borrow_and_update();
                    self.live.interrupt(next);
                    Cursor::after_entry(next)
                }
                Err(error) => {
                    tracing::error!(%error, "the feed cannot be read for those who follow it");
                    self.live.stop.cancel();
                    return;
                }
            };
        }
    }
}

/// Sends all events after a position to the open streams. Returns the position for the next call.
fn tell(
    reader: &Reader,
    facts: &Arc<CityFacts>,
    live: &LiveHub,
    applied: impl Fn() -> u64,
    mut cursor: Cursor,
) -> Result<Cursor, storage::Error> {
    loop {
        // Read before the view is taken. Events in between are sent twice, and followers ignore
        // repeats.
        let applied = applied();
        let view = reader.view();
        let page = view.feed(cursor, FEED_PAGE)?;
        let full = page.events.len() == FEED_PAGE;
        cursor = page.next;
        for event in page.events {
            let audience = view.audience(&event.event)?;
            live.publish(&Arc::new(LiveEvent::new(facts, event, audience)));
        }
        if !full {
            live.shared.reached.send_replace(applied.max(cursor.index));
            return Ok(cursor.max(Cursor::after_entry(applied)));
        }
    }
}
