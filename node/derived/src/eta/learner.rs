//! Background task that updates the statistics for estimating arrival times. Requests never wait
//! for it.

use super::Eta;
use super::facts::{OrderFacts, StepTimes, band};
use super::model::Model;
use domain::ids::{OrderId, RestaurantId};
use domain::order::{Order, OrderState, OrderTiming};
use domain::time::Timestamp;
use domain::{Event, Level};
use node_process::clock;
use node_process::threads::LongReads;
use std::collections::HashSet;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};
use storage::{CityView, PAGE, Reader};
use tokio::sync::watch;
use tokio::time::MissedTickBehavior;
use tokio_util::sync::CancellationToken;

/// Interval at which new order events are added to the statistics.
const LEARN_EVERY: Duration = Duration::from_secs(1);
/// Pause after the database could not be read.
const RETRY_AFTER: Duration = Duration::from_secs(30);
/// Interval at which the time estimates in restaurant lists and search results are updated.
const PACE_EVERY: Duration = Duration::from_secs(5);
/// Maximum number of finished orders, and of open ones, that are read at a start.
const HISTORY: usize = 10_000;
/// Maximum number of finished orders that are added to the statistics at once. If more are waiting,
/// the older ones are skipped.
const ORDERS_AT_ONCE: usize = 200;
/// Maximum number of order events queued for the statistics. If more arrive, the statistics are
/// rebuilt from the database.
const WAITING_EVENTS: usize = 50_000;

/// Queue of order events that are not in the statistics yet.
#[derive(Debug, Default)]
pub(super) struct Inbox {
    /// Changed orders, each with the time at which its food is due. The time is `None` if the food
    /// is ready or the order is cancelled.
    plans: Vec<(RestaurantId, OrderId, Option<Timestamp>)>,
    completed: Vec<OrderId>,
    /// Whether events are missing, so that the statistics must be built from the database.
    pub(super) is_incomplete: bool,
}

impl Eta {
    /// Queues an event for the background task that updates the statistics. Ignores events that do
    /// not affect time estimates.
    #[expect(clippy::wildcard_enum_match_arm, reason = "few events concern a kitchen's times")]
    pub fn note(&self, event: &Event) {
        let (plan, completed) = match *event {
            Event::OrderAccepted { order_id, restaurant_id, ready_at }
            | Event::OrderDelayed { order_id, restaurant_id, ready_at, .. } => {
                (Some((restaurant_id, order_id, Some(ready_at))), None)
            }
            Event::OrderReady { order_id, restaurant_id, .. }
            | Event::OrderHandedOff { order_id, restaurant_id }
            | Event::OrderCancelled { order_id, restaurant_id, .. } => {
                (Some((restaurant_id, order_id, None)), None)
            }
            Event::OrderCompleted { order_id, .. } => (None, Some(order_id)),
            _ => return,
        };
        let mut inbox = self.inbox.lock();
        if inbox.plans.len() + inbox.completed.len() < WAITING_EVENTS {
            inbox.plans.extend(plan);
            inbox.completed.extend(completed);
        } else {
            inbox.is_incomplete = true;
        }
    }
}

/// Learns from finished orders and publishes the statistics.
#[derive(Debug)]
pub struct Learner {
    eta: Arc<Eta>,
    reader: Reader,
    /// Index of the last log entry that the restaurants in memory include.
    reached: watch::Receiver<u64>,
    stop: CancellationToken,
    model: Model,
    /// Finished orders that were read from the database when the statistics were built. Their
    /// events may still arrive and must not count twice.
    loaded: HashSet<OrderId>,
    /// True if a road map was loaded when the statistics were built. They are rebuilt if this
    /// changes.
    had_map: bool,
    /// Time of the last update of the estimates in restaurant lists. `None` if an update is due at
    /// once.
    paced_at: Option<Instant>,
}

impl Learner {
    /// Creates the task that updates the statistics. It reads past orders from the database after
    /// [`Eta::missed_events`] is called.
    pub fn of(
        eta: &Arc<Eta>,
        reader: &Reader,
        reached: &watch::Receiver<u64>,
        stop: CancellationToken,
    ) -> Self {
        Self {
            eta: Arc::clone(eta),
            reader: reader.clone(),
            reached: reached.clone(),
            stop,
            model: Model::default(),
            loaded: HashSet::new(),
            had_map: false,
            paced_at: None,
        }
    }

    /// Updates the statistics every second until the node stops. The work runs on the thread pool
    /// for slow reads.
    pub async fn run(self, aside: LongReads) {
        let mut ticks = tokio::time::interval(LEARN_EVERY);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let mut this = Box::new(self);
        loop {
            tokio::select! {
                () = this.stop.cancelled() => return,
                _ = ticks.tick() => {}
            }
            let round = aside.block(move || (this.round(), this));
            let Some((outcome, back)) = round.await else { return };
            this = back;
            if let Err(error) = outcome {
                tracing::error!(%error, "arrival times cannot be learnt");
                // The events of this round are lost, so the next one reads the database.
                this.eta.missed_events();
                ticks.reset_after(RETRY_AFTER);
            }
        }
    }

    fn round(&mut self) -> Result<(), storage::Error> {
        let Inbox { plans, completed, is_incomplete } = std::mem::take(&mut *self.eta.inbox.lock());
        let (view, now) = (self.reader.view(), clock::now());
        let level = view.level()?.map_or(Level::ONE, |raised| raised.level);
        self.eta.may_forecast.store(level >= Level::TWO, Ordering::Relaxed);
        // Factors that were learnt for straight lines do not fit a map that is loaded later.
        let has_map = self.eta.roads.times().has_map();
        let is_incomplete =
            std::mem::replace(&mut self.had_map, has_map) != has_map || is_incomplete;
        let has_news = is_incomplete || !plans.is_empty() || !completed.is_empty();
        if is_incomplete {
            self.load(&view, now)?;
        } else {
            for (restaurant_id, order_id, ready_at) in plans {
                self.model.plan(restaurant_id, order_id, ready_at, now);
            }
            let newest = &completed[completed.len().saturating_sub(ORDERS_AT_ONCE)..];
            for order_id in newest.iter().filter(|id| !self.loaded.contains(id)) {
                if let Some((facts, steps)) = view.order(*order_id)?.and_then(|it| self.read(&it)) {
                    self.model.learn(&facts, &steps);
                }
            }
        }
        if has_news {
            self.eta.model.store(Arc::new(self.model.clone()));
        }
        if self.model.has_learnt() && self.paced_at.is_none_or(|at| at.elapsed() >= PACE_EVERY) {
            self.pace(now);
        }
        Ok(())
    }

    /// Builds the statistics from the newest orders in the database.
    fn load(&mut self, view: &CityView, now: Timestamp) -> Result<(), storage::Error> {
        let (mut model, mut loaded, mut finished) = (Model::default(), HashSet::new(), Vec::new());
        self.newest(view, &[OrderState::Completed], |order| {
            loaded.insert(order.id);
            finished.extend(self.read(order));
        })?;
        finished.iter().rev().for_each(|(facts, steps)| model.learn(facts, steps));
        self.newest(view, &[OrderState::Accepted, OrderState::Preparing], |order| {
            model.plan(order.restaurant_id, order.id, order.ready_at, now);
        })?;
        tracing::info!(orders = finished.len(), "arrival times are learnt");
        (self.model, self.loaded, self.paced_at) = (model, loaded, None);
        Ok(())
    }

    /// Visits the newest orders in these states, newest first.
    fn newest(
        &self,
        view: &CityView,
        states: &[OrderState],
        mut visit: impl FnMut(&Order),
    ) -> Result<(), storage::Error> {
        let mut before = None;
        for _ in 0..HISTORY / PAGE {
            let page = view.orders(states, before, PAGE)?;
            page.orders.iter().for_each(|order| visit(order));
            before = page.next;
            if before.is_none() || self.stop.is_cancelled() {
                break;
            }
        }
        Ok(())
    }

    /// Extracts the data for the statistics from a finished order. `None` for a scheduled order,
    /// whose times follow its time slot, and if the restaurant is not in memory.
    fn read(&self, order: &Order) -> Option<(OrderFacts, StepTimes)> {
        self.eta.facts_of(order).filter(|_| order.when == OrderTiming::Asap)
    }

    /// Updates the time estimates in restaurant lists and search results where they have changed
    /// noticeably.
    fn pace(&mut self, now: Timestamp) {
        let (kitchens, index) = (&self.eta.kitchens, *self.reached.borrow());
        let band = band(now, &kitchens.time_zone);
        kitchens.put_paces(index, |kitchen| {
            let mut usual = OrderFacts::usual(&kitchen.restaurant, band);
            usual.load.queue = self.model.queue(usual.restaurant_id, now);
            let pace = self.model.pace(&usual, self.model.backlog_ms(usual.restaurant_id, now));
            kitchen.pace.is_none_or(|old| old.differs_from(&pace)).then_some(pace)
        });
        self.paced_at = Some(Instant::now());
    }
}
