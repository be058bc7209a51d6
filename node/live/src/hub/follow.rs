//! Reads the event feed from a position (cursor) on and then waits for new events. All streams of
//! the API use this module.
//!
//! A reader receives each event once, in order and without gaps. New events come directly from
//! memory. A new, slow or interrupted reader gets events from the database until it has caught up.

use super::{LiveEvent, LiveHub};
use domain::ids::OrderId;
use domain::mutant::{Mutant, is_planted};
use domain::{Cursor, Viewer};
use node_process::facts::CityFacts;
use std::collections::VecDeque;
use std::sync::Arc;
use storage::{CityView, FEED_PAGE, FeedEvent, Reader};
use tokio::sync::broadcast;
use tokio::sync::broadcast::error::{RecvError, TryRecvError};

/// Number of events that are read at once where the next ones of an order are known to be.
const ORDER_PAGE: usize = 8;

/// Selects the events that a reader of the event feed receives.
#[derive(Clone, Debug)]
pub struct EventFilter {
    /// The person or restaurant who subscribes to the events. They only receive events that they
    /// may see.
    pub viewer: Viewer,
    /// Order whose events are received. `None` for all orders.
    pub order: Option<OrderId>,
    /// Event types such as `order.placed` or `order.*`. Empty for all types.
    pub types: Vec<String>,
}

/// Reason why a reader receives no more events.
#[derive(Debug)]
pub enum FollowEnd {
    /// The events after the reader's position were deleted because of their age.
    Expired {
        /// Position from which events can still be read.
        oldest: Cursor,
    },
    /// The database cannot be read, or the node is stopping.
    Over,
}

/// A reader of the event feed. It receives stored events first and then each new one.
#[derive(Debug)]
pub struct FeedFollower {
    live: LiveHub,
    reader: Reader,
    facts: Arc<CityFacts>,
    which: EventFilter,
    /// Position in the event feed up to which every event was returned, waits in `pending`, or does
    /// not match the filter.
    cursor: Cursor,
    pending: VecDeque<Arc<LiveEvent>>,
    events: broadcast::Receiver<Arc<LiveEvent>>,
    /// Whether events must be read from the database before new ones are received directly.
    behind: bool,
}

impl EventFilter {
    /// Selects all events that the viewer may see.
    pub fn all_for(viewer: Viewer) -> Self {
        Self { viewer, order: None, types: Vec::new() }
    }

    /// Selects all events of an order that the viewer may see.
    pub fn of_order(viewer: Viewer, order: OrderId) -> Self {
        Self { viewer, order: Some(order), types: Vec::new() }
    }

    fn wants(&self, event: &domain::Event) -> bool {
        if self.order.is_some() && event.order_id() != self.order {
            return false;
        }
        let name = event.name();
        self.types.is_empty()
            || self.types.iter().any(|wanted| match wanted.strip_suffix('*') {
                Some(prefix) => name.starts_with(prefix),
                None => wanted == name,
            })
    }
}

impl FeedFollower {
    /// Creates a reader that begins with the first event after this position.
    pub fn new(
        live: &LiveHub,
        reader: &Reader,
        facts: &Arc<CityFacts>,
        which: EventFilter,
        after: Cursor,
    ) -> Self {
        // Subscribes before the first read, so that no event is missed in between.
        let events = live.subscribe(&which);
        Self {
            live: live.clone(),
            reader: reader.clone(),
            facts: Arc::clone(facts),
            which,
            cursor: after,
            pending: VecDeque::new(),
            events,
            behind: true,
        }
    }

    /// Waits for the next event. A caller may stop waiting at any time without losing an event.
    ///
    /// # Errors
    /// If the reader cannot continue, see [`FollowEnd`]. It returns no events afterwards.
    pub async fn next(&mut self) -> Result<Arc<LiveEvent>, FollowEnd> {
        loop {
            if let Some(told) = self.pending.pop_front() {
                return Ok(told);
            }
            if self.behind {
                self.read_page()?;
                // Reading many pages never waits, so other tasks need a chance to run.
                tokio::task::yield_now().await;
                continue;
            }
            match self.events.recv().await {
                Ok(told) => self.take(told),
                Err(RecvError::Lagged(_)) => self.behind = true,
                Err(RecvError::Closed) => self.again(),
            }
        }
    }

    /// Returns the next event if there is one now. `None` if the caller would have to wait.
    ///
    /// # Errors
    /// See [`FollowEnd`].
    pub fn try_next(&mut self) -> Result<Option<Arc<LiveEvent>>, FollowEnd> {
        while self.pending.is_empty() {
            if self.behind {
                self.read_page()?;
                // Reads only one page, so that the caller gets an answer soon. If it was the last
                // one, the loop goes on and drops live events that the page contained. Otherwise
                // they would hold back `passed`.
                if self.behind {
                    break;
                }
                continue;
            }
            match self.events.try_recv() {
                Ok(told) => self.take(told),
                Err(TryRecvError::Empty) => break,
                Err(TryRecvError::Lagged(_)) => self.behind = true,
                Err(TryRecvError::Closed) => self.again(),
            }
        }
        Ok(self.pending.pop_front())
    }

    /// Position in the event feed up to which the reader has received everything that it may see.
    /// It also advances if no event matches the filter. The reader can continue from this position
    /// at any node.
    pub fn passed(&mut self) -> Cursor {
        // Read first: everything up to `reached` was already sent to the subscribers.
        let reached = self.live.reached();
        if let Some(told) = self.pending.front() {
            return before(told.cursor);
        }
        if self.events.is_closed() && self.events.is_empty() {
            self.again();
        }
        if !self.behind && self.events.is_empty() {
            self.cursor = self.cursor.max(Cursor::after_entry(reached));
        }
        self.cursor
    }

    /// Whether stored events must still be read from the database.
    pub fn is_behind(&self) -> bool {
        self.behind
    }

    fn take(&mut self, told: Arc<LiveEvent>) {
        // Already read from the stored feed, or received twice.
        if told.cursor <= self.cursor {
            return;
        }
        self.cursor = told.cursor;
        if self.which.wants(told.event()) && told.is_for(self.which.viewer) {
            self.pending.push_back(told);
        }
    }

    fn again(&mut self) {
        self.events = self.live.subscribe(&self.which);
        self.behind = true;
    }

    fn read_page(&mut self) -> Result<(), FollowEnd> {
        let head = self.live.head();
        let next = self.which.order.and_then(|it| self.live.skip_to_order(it, self.cursor));
        self.cursor = next.unwrap_or(self.cursor);
        let most = if next.is_some_and(|next| next < head) { ORDER_PAGE } else { FEED_PAGE };
        let view = self.reader.view();
        let page = view.feed(self.cursor, most).map_err(FollowEnd::from)?;
        self.behind = page.events.len() == most;
        let back_again = self.cursor != Cursor::default();
        let skipped = usize::from(back_again && is_planted(Mutant::FeedSkips));
        for event in page.events.into_iter().skip(skipped) {
            self.cursor = event.cursor;
            if let Some(told) = self.read(&view, event)? {
                self.pending.push_back(told);
            }
        }
        Ok(())
    }

    fn read(&self, view: &CityView, event: FeedEvent) -> Result<Option<Arc<LiveEvent>>, FollowEnd> {
        if !self.which.wants(&event.event) {
            return Ok(None);
        }
        let audience = view.audience(&event.event)?;
        let told = audience.has(self.which.viewer);
        Ok(told.then(|| Arc::new(LiveEvent::new(&self.facts, event, audience))))
    }
}

impl From<storage::Error> for FollowEnd {
    #[expect(clippy::wildcard_enum_match_arm, reason = "every other failure is the store's")]
    fn from(error: storage::Error) -> Self {
        match error {
            storage::Error::BehindRetention { oldest } => Self::Expired { oldest },
            error => {
                tracing::error!(%error, "events cannot be read for a stream");
                Self::Over
            }
        }
    }
}

/// Returns the position in the event feed that directly precedes `cursor`.
fn before(cursor: Cursor) -> Cursor {
    match cursor.number.checked_sub(1) {
        Some(number) => Cursor { index: cursor.index, number },
        None => Cursor::after_entry(cursor.index.saturating_sub(1)),
    }
}
