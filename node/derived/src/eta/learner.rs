//! Background task that updates the statistics, the projection and the times in lists.

use super::Eta;
use super::facts::{OrderFacts, StepTimes, was_repeated};
use super::habits::PlannedRides;
use super::margins::Margins;
use super::model::Model;
use super::samples::Samples;
use crate::supply::{MapPoint, straight_ms};
use domain::Event;
use domain::courier::Vehicle;
use domain::ids::{CourierId, OrderId, RestaurantId};
use domain::order::{Order, OrderState, OrderTiming};
use domain::time::{SECOND_MS, Timestamp};
use node_process::threads::LongReads;
use node_process::ticks::Ticks;
use std::collections::{HashMap, HashSet};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};
use storage::{CityView, PAGE};
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

/// Interval at which new order events are added to the statistics.
const LEARN_EVERY: Duration = Duration::from_secs(1);
/// Pause after the database could not be read.
const RETRY_AFTER: Duration = Duration::from_secs(30);
/// Interval at which learnt times in lists are updated while the couriers' work stays the same.
const PACE_EVERY_MS: i64 = 5 * SECOND_MS;
/// The pause after a projection or an update of the lists is this many times as long as it was.
const REST_FACTOR: u32 = 20;
/// Least such pause for each open delivery. Among thousands, a few seconds change little, and the
/// orders that this node places enter the projection at once.
const REST_A_DELIVERY: Duration = Duration::from_millis(5);
/// Longest such pause.
const LONGEST_REST: Duration = Duration::from_secs(10);
/// Maximum number of couriers whose last door is remembered.
const COURIERS: usize = 50_000;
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
    ended: Vec<OrderId>,
    /// Whether events are missing, so that the statistics must be built from the database.
    pub(super) is_incomplete: bool,
}

impl Eta {
    /// Queues an event for the background task that updates the statistics. Ignores events that do
    /// not affect time estimates.
    #[expect(clippy::wildcard_enum_match_arm, reason = "few events concern a kitchen's times")]
    pub fn note(&self, event: &Event) {
        let (plan, ended) = match *event {
            Event::OrderAccepted { order_id, restaurant_id, ready_at }
            | Event::ReadyUndone { order_id, restaurant_id, ready_at, .. }
            | Event::OrderDelayed { order_id, restaurant_id, ready_at, .. } => {
                (Some((restaurant_id, order_id, Some(ready_at))), None)
            }
            Event::OrderReady { order_id, restaurant_id, .. }
            | Event::OrderHandedOff { order_id, restaurant_id } => {
                (Some((restaurant_id, order_id, None)), None)
            }
            Event::OrderCancelled { order_id, restaurant_id, .. } => {
                (Some((restaurant_id, order_id, None)), Some(order_id))
            }
            Event::OrderCompleted { order_id, .. }
            | Event::OrderRejected { order_id, .. }
            | Event::OrderExpired { order_id, .. } => (None, Some(order_id)),
            _ => return,
        };
        let mut inbox = self.inbox.lock();
        if inbox.plans.len() + inbox.ended.len() < WAITING_EVENTS {
            inbox.plans.extend(plan);
            inbox.ended.extend(ended);
        } else {
            inbox.is_incomplete = true;
        }
    }
}

/// Learns from finished orders and publishes the statistics.
#[derive(Debug)]
pub struct Learner {
    eta: Arc<Eta>,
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
    samples: Samples,
    /// Moment and place of each courier's last delivery.
    last_doors: HashMap<CourierId, (f64, MapPoint)>,
    /// Ends of the pauses after the last projection, and after the last update of the lists.
    rests_until: [Timestamp; 2],
    /// Time of the last update of the lists, and the version of its projection.
    paced: (Timestamp, u64),
}

/// Data of a completed order for the statistics.
#[derive(Debug)]
struct FinishedOrder {
    id: OrderId,
    placed_at: f64,
    is_scheduled: bool,
    facts: OrderFacts,
    steps: StepTimes,
    /// Courier, vehicle, restaurant and door. `None` for pickup.
    trip: Option<(CourierId, Vehicle, MapPoint, MapPoint)>,
}

/// Returns the pause after work on this many open deliveries. `speed` is 1 in a real city.
fn rest_after(took: Duration, open: usize, speed: u32) -> Duration {
    (took * REST_FACTOR).max(REST_A_DELIVERY * open as u32 / speed).min(LONGEST_REST)
}

impl Learner {
    /// Creates the task that updates the statistics. It reads past orders from the database after
    /// `Eta::rebuild` is called.
    pub fn of(eta: &Arc<Eta>, reached: &watch::Receiver<u64>, stop: CancellationToken) -> Self {
        Self {
            eta: Arc::clone(eta),
            reached: reached.clone(),
            stop,
            model: Model::new(eta.speed),
            loaded: HashSet::new(),
            had_map: false,
            samples: Samples::default(),
            last_doors: HashMap::new(),
            rests_until: Default::default(),
            paced: Default::default(),
        }
    }

    /// Updates the statistics up to once a second until the node stops. The work runs on the thread
    /// pool for slow reads.
    pub async fn run(self, aside: LongReads) {
        let mut pacer = self.eta.clock.pacer();
        let mut ticks = Ticks::from_now(LEARN_EVERY, self.reached.clone());
        let mut this = Box::new(self);
        // The first round then has the restaurants, and requests wait for it.
        let _ = this.stop.run_until_cancelled(this.reached.wait_for(|index| *index > 0)).await;
        loop {
            // Couriers move without a log entry.
            let has_couriers = !this.eta.projector.supply.read().couriers.is_empty();
            tokio::select! {
                () = this.stop.cancelled() => return,
                () = pacer.wait(ticks.next(has_couriers)) => {}
            }
            let round = aside.block(move || (this.round(), this));
            let Some((outcome, back)) = round.await else { return };
            this = back;
            this.eta.has_started.cancel();
            if let Err(error) = outcome {
                tracing::error!(%error, "arrival times cannot be learnt");
                // The events of this round are lost, so the next one reads the database.
                this.eta.inbox.lock().is_incomplete = true;
                this.stop.run_until_cancelled(pacer.pause(RETRY_AFTER)).await;
                ticks.hurry();
            }
        }
    }

    fn round(&mut self) -> Result<(), storage::Error> {
        let Inbox { plans, ended, is_incomplete } = std::mem::take(&mut *self.eta.inbox.lock());
        let (view, now) = (self.eta.reader.view(), self.eta.clock.now());
        // Factors that were learnt for straight lines do not fit a map that is loaded later.
        let has_map = self.eta.roads.times().has_map();
        let is_incomplete =
            std::mem::replace(&mut self.had_map, has_map) != has_map || is_incomplete;
        let has_news = is_incomplete || !plans.is_empty() || !ended.is_empty();
        if is_incomplete {
            self.load(&view, now)?;
            // The projection has the durations of the old statistics.
            self.eta.projector.is_doubtful.store(true, Ordering::Relaxed);
        } else {
            for (restaurant_id, order_id, ready_at) in plans {
                self.model.plan(restaurant_id, order_id, ready_at, now);
            }
            let newest = &ended[ended.len().saturating_sub(ORDERS_AT_ONCE)..];
            for order_id in newest {
                let order = view.order(*order_id)?.filter(|it| !self.loaded.contains(&it.id));
                if let Some(finished) = order.and_then(|it| self.read(&view, &it)) {
                    self.learn(&finished);
                }
            }
        }
        ended.into_iter().for_each(|order_id| self.samples.forget(order_id));
        if has_news {
            if self.model.has_learnt() != self.eta.model.load().has_learnt() {
                self.paced = Default::default();
            }
            self.eta.model.store(Arc::new(self.model.clone()));
        }
        self.project(now)
    }

    /// Renews the projection and the times in lists, unless they are current or it is time to rest.
    fn project(&mut self, now: Timestamp) -> Result<(), storage::Error> {
        let (index, began) = (*self.reached.borrow(), Instant::now());
        if now >= self.rests_until[0] {
            match self.eta.project() {
                Err(storage::Error::BehindRetention { .. }) => self.eta.read_supply(index)?,
                outcome => outcome?,
            }
            self.samples.take(&self.eta.survey());
            self.rests_until[0] = self.rest_end(now, began);
        }
        let (version, began) = (self.eta.projector.supply.read().version, Instant::now());
        let is_old = self.model.has_learnt() && now.ms_since(self.paced.0) >= PACE_EVERY_MS;
        if now >= self.rests_until[1] && (is_old || version != self.paced.1) {
            self.eta.pace_all(index);
            (self.paced, self.rests_until[1]) = ((now, version), self.rest_end(now, began));
        }
        Ok(())
    }

    /// End of the pause after work that has begun at `began`.
    fn rest_end(&self, now: Timestamp, began: Instant) -> Timestamp {
        let open = self.eta.projector.supply.read().loads.len();
        let rest = rest_after(began.elapsed(), open, self.eta.speed);
        now.plus_ms(rest.saturating_sub(LEARN_EVERY).as_millis() as i64)
    }

    /// Builds the statistics from the newest orders in the database.
    fn load(&mut self, view: &CityView, now: Timestamp) -> Result<(), storage::Error> {
        let (mut model, mut loaded) = (Model::new(self.eta.speed), HashSet::new());
        let mut finished = Vec::new();
        self.newest(view, &[OrderState::Completed], |order| {
            loaded.insert(order.id);
            finished.extend(self.read(view, order));
        })?;
        self.newest(view, &[OrderState::Accepted, OrderState::Preparing], |order| {
            model.plan(order.restaurant_id, order.id, order.ready_at, now);
        })?;
        (self.model, self.loaded) = (model, loaded);
        (self.samples, self.last_doors, self.paced) = Default::default();
        finished.sort_by_key(|it| (it.placed_at + it.steps.delivered.unwrap_or(0.0)) as i64);
        finished.iter().for_each(|order| self.learn(order));
        tracing::info!(orders = finished.len(), "arrival times are learnt");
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

    /// Extracts the data for the statistics from an order. `None` unless it was completed in the
    /// usual way, and if the restaurant is not in memory.
    fn read(&self, view: &CityView, order: &Order) -> Option<FinishedOrder> {
        // Their times were chosen or reported by the shop alone.
        if order.is_courier_request() || order.kind.own.is_some() {
            return None;
        }
        if order.status.state() != OrderState::Completed || was_repeated(order) {
            return None;
        }
        let survey = self.eta.survey();
        let (facts, steps) = survey.food().facts_of(order)?;
        let is_exact = !view.has_rounded_door(order).ok()?;
        let trip = order.delivery_id.filter(|_| is_exact).and_then(|id| {
            let delivery = view.delivery(id).ok()??;
            let courier = view.courier(delivery.status.holder()?).ok()??;
            let [pickup, drop] = [delivery.pickup, delivery.drop].map(|it| survey.point(it));
            Some((courier.id, courier.vehicle, pickup, drop))
        });
        let (placed_at, is_scheduled) = (order.placed_at.0 as f64, order.when != OrderTiming::Asap);
        Some(FinishedOrder { id: order.id, placed_at, is_scheduled, facts, steps, trip })
    }

    /// Adds an order to the statistics. Those of one courier must come in the order of their doors.
    fn learn(&mut self, order: &FinishedOrder) {
        let FinishedOrder { facts, steps, placed_at, .. } = order;
        if !order.is_scheduled {
            self.model.learn(facts, steps);
        }
        let Some((courier_id, vehicle, pickup, drop)) = order.trip else { return };
        let (Some(picked_up), Some(delivered)) = (steps.picked_up, steps.delivered) else { return };
        if self.last_doors.len() >= COURIERS {
            self.last_doors.clear();
        }
        let last = self.last_doors.insert(courier_id, (placed_at + delivered, drop));
        let (last, roads) = (last.map(|(at, it)| (at - placed_at, it)), self.eta.survey().roads());
        let from = last.filter(|(at, _)| *at > picked_up).map_or(pickup, |(_, door)| door);
        let rides = PlannedRides {
            to_door_ms: roads(from, drop, vehicle),
            straight_ms: straight_ms(from, drop, vehicle),
            previous: last.map(|(at, door)| (at, roads(door, pickup, vehicle))),
        };
        let is_plausible = self.model.habits.learn(facts, steps, rides);
        if !self.model.habits.is_settled() {
            (self.model.margins, self.samples) = (Margins::default(), Samples::default());
        } else if is_plausible && !order.is_scheduled {
            self.samples.settle(order.id, placed_at + delivered, &mut self.model.margins);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn large_city_renews_its_projection_less_often_unless_it_is_simulated() {
        let rest = |(ms, open, speed)| rest_after(Duration::from_millis(ms), open, speed);
        let rounds = [(1, 48, 1), (20, 1_000, 1), (20, 1_000, 60), (90, 8_000, 1)];
        assert_eq!(rounds.map(|it| rest(it).as_millis()), [240, 5_000, 400, 10_000]);
    }
}
