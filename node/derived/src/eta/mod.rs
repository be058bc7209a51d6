//! Estimates when food is ready and when it arrives, from the couriers' work and from the orders
//! that have finished.
//!
//! Statistics and [projection](crate::supply) are derived state: each node has its own, and they
//! may differ a little. The time that is promised to a customer is therefore part of the log entry
//! that places the order.

mod facts;
mod food;
mod habits;
mod learner;
mod margins;
mod model;
mod projector;
mod promises;
mod prospect;
mod samples;
mod shortage;
mod statistics;
mod steady;
mod survey;

/// Estimates the arrival of a restaurant's own delivery from the times that it has stated.
fn own_arrival(order: &Order, ride_ms: i64, now: Timestamp) -> Arrival {
    let left = order.timeline.iter().rfind(|it| it.what == StepKind::Order(OrderState::HandedOff));
    let leaves_at = left.map(|it| it.at).or(order.ready_at.map(|at| at.max(now)));
    let from = leaves_at.map_or(order.promised.from, |at| at.plus_ms(ride_ms)).max(now).0;
    arrival([from, from + ASAP_WINDOW_MS, from, from, from + ASAP_WINDOW_MS], None)
}
#[cfg(test)]
mod tests;

pub use learner::Learner;
pub use promises::QueuePlace;
pub use shortage::Collection;

use crate::lists::kitchens::Kitchens;
use crate::lists::pace::widened;
use api::orders::{Arrival, WaitsFor};
use api::wire::Time;
use arc_swap::ArcSwap;
use domain::delivery::Delivery;
use domain::order::{ASAP_WINDOW_MS, Order, OrderState, StepKind, travel_ms};
use domain::time::Timestamp;
use food::is_awaited;
use geo_index::Couriers;
use learner::Inbox;
use model::{Model, Quantiles};
use node_live::roads::CityRoads;
use node_process::clock::Clock;
use parking_lot::Mutex;
use projector::Projector;
use std::sync::Arc;
use std::time::Duration;
use steady::ShownArrivals;
use storage::Reader;
use survey::{Survey, is_in_bag};
use tokio_util::sync::CancellationToken;

/// Longest waits for the statistics after a start. Stated times are better than no answer.
const SHOWN_WAITS: Duration = Duration::from_secs(2);
const PROMISE_WAITS: Duration = Duration::from_millis(300);

/// Estimated time of an event, such as an order's arrival, as three percentiles.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Estimate {
    /// Early estimate: the event happens before this time with a probability of 20 %.
    pub early: Timestamp,
    /// Median estimate: the event happens before this time with a probability of 50 %.
    pub likely: Timestamp,
    /// Late estimate: the event happens before this time with a probability of 80 %.
    pub late: Timestamp,
}

impl Estimate {
    fn exactly(at: Timestamp) -> Self {
        Self { early: at, likely: at, late: at }
    }

    fn after(start: Timestamp, quantiles: Quantiles) -> Self {
        let [early, likely, late] = quantiles.map(|ms| start.plus_ms(ms.ceil() as i64));
        Self { early, likely, late }
    }
}

/// Estimates when orders are ready and when they arrive.
#[derive(Debug)]
pub struct Eta {
    model: ArcSwap<Model>,
    projector: Projector,
    kitchens: Arc<Kitchens>,
    couriers: Arc<Couriers>,
    roads: CityRoads,
    reader: Reader,
    clock: Clock,
    /// Factor by which simulated couriers are faster than real ones.
    speed: u32,
    inbox: Mutex<Inbox>,
    shown: ShownArrivals,
    /// Cancelled after the first attempt to learn from the stored orders.
    has_started: CancellationToken,
}

impl Eta {
    /// Creates an estimator that has learnt nothing. `speed` is 1 in a real city.
    pub fn new(
        (kitchens, couriers, roads): (&Arc<Kitchens>, &Arc<Couriers>, &CityRoads),
        reader: &Reader,
        clock: &Clock,
        speed: u32,
    ) -> Self {
        Self {
            model: ArcSwap::from_pointee(Model::new(speed)),
            projector: Projector::default(),
            kitchens: Arc::clone(kitchens),
            couriers: Arc::clone(couriers),
            roads: roads.clone(),
            reader: reader.clone(),
            clock: clock.clone(),
            speed,
            inbox: Mutex::default(),
            shown: ShownArrivals::new(),
            has_started: CancellationToken::new(),
        }
    }

    /// Reads the couriers' work from the database, which must include the log entry `index`. The
    /// statistics are rebuilt in the background.
    pub(crate) fn rebuild(&self, index: u64) -> Result<(), storage::Error> {
        self.inbox.lock().is_incomplete = true;
        self.read_supply(index)?;
        self.pace_all(index);
        Ok(())
    }

    /// Waits a moment if this node has just started and not learnt from the stored orders yet. It
    /// would show the kitchens' stated times until then.
    pub async fn learnt(&self) {
        self.learnt_within(SHOWN_WAITS).await;
    }

    /// Waits like [`Self::learnt`] before a promise, but only for a part of an order's second.
    pub async fn learnt_for_promise(&self) {
        self.learnt_within(PROMISE_WAITS).await;
    }

    async fn learnt_within(&self, most: Duration) {
        if !self.has_started.is_cancelled() {
            let _ = tokio::time::timeout(most, self.has_started.cancelled()).await;
        }
    }

    fn survey(&self) -> Survey<'_> {
        Survey { eta: self, model: self.model.load_full(), now: self.clock.now() }
    }

    /// Estimates when the food of an order is ready, or returns when it was.
    pub fn ready(&self, order: &Order, now: Timestamp) -> Estimate {
        food::FoodTimes { model: &self.model.load(), kitchens: &self.kitchens, now }.of_order(order)
    }

    /// Estimates when the customer gets an order, or can pick it up. `None` if it has ended.
    pub fn arrival(&self, order: &Order, delivery: Option<&Delivery>) -> Option<Arrival> {
        if order.status.state().is_terminal() {
            return None;
        }
        if let Some(ride) = order.kind.own.filter(|_| delivery.is_none()) {
            return Some(own_arrival(order, ride.ride_ms, self.clock.now()));
        }
        if delivery.is_some_and(|it| it.status.holder().is_none()) {
            self.project_town();
        }
        let survey = self.survey();
        let delivered = delivery.and_then(|it| survey.at_door(order, &Arc::new(it.clone())));
        let mut arrival = delivered.unwrap_or_else(|| survey.by_kitchen(order));
        // The desk knows of a delay that the past orders do not show.
        if order.corrections.slowed && delivery.is_some_and(|it| it.food_with().is_none()) {
            let extra_ms = order.promised.from.ms_since(arrival.from.0).max(0);
            let Arrival { from, to, early, likely, late, .. } = &mut arrival;
            [from, to, early, likely, late]
                .into_iter()
                .for_each(|at| at.0 = at.0.plus_ms(extra_ms));
        }
        Some(self.shown.choose((order.id, order.revision), arrival, survey.now))
    }
}

impl Survey<'_> {
    /// Estimates a delivery. `None` if its restaurant is not in memory yet.
    fn at_door(&self, order: &Order, delivery: &Arc<Delivery>) -> Option<Arrival> {
        let (load, now) = (self.load(order, delivery)?, self.moment());
        // A scheduled order follows its slot until the kitchen begins.
        if order.kitchen_at > self.now.max(order.placed_at) && is_awaited(order) {
            return Some(self.by_kitchen(order));
        }
        let (projected, waits_for) = self.of_delivery(delivery, &load);
        let times = self.model.margins.around(&projected, now);
        let [early, likely, late, _] = times;
        let [from, to] =
            if is_in_bag(delivery) { [early, late] } else { margins::window(times, now) };
        Some(arrival([from, to, early, likely, late].map(|at| at as i64), waits_for))
    }

    /// Estimates an order without a look at couriers.
    fn by_kitchen(&self, order: &Order) -> Arrival {
        let food = self.food().of_order(order);
        let way_ms = order.delivery_id.map_or(0, |_| travel_ms(order.distance_m));
        let [early, likely, late] = [food.early, food.likely, food.late].map(|at| at.0 + way_ms);
        if !is_awaited(order) {
            return arrival([early, late, early, likely, late], None);
        }
        let late = if early == late { late + ASAP_WINDOW_MS } else { late };
        let [from, to] = widened(early, late, self.now.0);
        arrival([from, to, early, likely, late], None)
    }
}

fn arrival(moments: [i64; 5], waits_for: Option<WaitsFor>) -> Arrival {
    let [from, to, early, likely, late] = moments.map(|ms| Time(Timestamp(ms)));
    Arrival { from, to, early, likely, late, waits_for }
}
