//! Estimates when food is ready and when it arrives, from the orders that have finished.
//!
//! The statistics are derived state: each node has its own, and they may differ a little. The time
//! that is promised to a customer is therefore part of the log entry that places the order. Until
//! enough orders have finished, times follow from what restaurants state.

mod facts;
mod learner;
mod model;
mod statistics;
mod steady;
#[cfg(test)]
mod tests;

pub use learner::Learner;

use crate::lists::kitchens::Kitchens;
use crate::lists::pace::widened;
use api::orders::Arrival;
use api::wire::Time;
use arc_swap::ArcSwap;
use domain::courier::Vehicle;
use domain::delivery::Delivery;
use domain::limits::FORECAST_MS;
use domain::order::{
    ASAP_WINDOW_MS, Destination, Forecast, Order, OrderRequest, OrderTiming, RelativeWindow,
    travel_ms,
};
use domain::position::Position;
use domain::restaurant::Restaurant;
use domain::time::{SECOND_MS, Timestamp};
use facts::{OrderFacts, PlannedRide, StepTimes, band};
use learner::Inbox;
use model::{Model, Progress, Quantiles};
use node_live::roads::CityRoads;
use parking_lot::Mutex;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use steady::ShownArrivals;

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

/// Estimates when orders are ready and when they arrive. Callers never wait for an update of the
/// statistics or for the database.
#[derive(Debug)]
pub struct Eta {
    model: ArcSwap<Model>,
    kitchens: Arc<Kitchens>,
    roads: CityRoads,
    /// True if the city's feature level allows a time forecast in the command that places an order.
    may_forecast: AtomicBool,
    inbox: Mutex<Inbox>,
    shown: ShownArrivals,
}

impl Eta {
    /// Creates an estimator that has learnt nothing.
    pub fn new(kitchens: &Arc<Kitchens>, roads: &CityRoads) -> Self {
        Self {
            model: ArcSwap::default(),
            kitchens: Arc::clone(kitchens),
            roads: roads.clone(),
            may_forecast: AtomicBool::new(false),
            inbox: Mutex::default(),
            shown: ShownArrivals::new(),
        }
    }

    /// Requests that the statistics are rebuilt from the database, in the background.
    pub(crate) fn missed_events(&self) {
        self.inbox.lock().is_incomplete = true;
    }

    /// Adds a time forecast to an order request, from which the time promised to the customer is
    /// computed. Changes nothing for a scheduled order, or while the city is at feature level 1.
    pub fn with_forecast(&self, wanted: OrderRequest, now: Timestamp) -> OrderRequest {
        if wanted.when != OrderTiming::Asap || !self.may_forecast.load(Ordering::Relaxed) {
            return wanted;
        }
        let (model, id) = (self.model.load(), wanted.restaurant_id);
        let queue = model.queue(id, now);
        let restaurant = model.has_learnt().then(|| self.kitchens.get(id)).flatten();
        let window = restaurant.map(|restaurant| {
            let mut facts =
                self.facts(&restaurant, now, wanted.destination.as_ref(), wanted.distance_m);
            facts.load.queue = queue;
            facts.basket = wanted.basket.iter().map(|it| (it.dish_id, it.quantity)).collect();
            let progress =
                Progress { backlog_ms: model.backlog_ms(id, now), ..Progress::default() };
            let [early, _, late] = model.arrival(&facts, &progress);
            let [from_ms, to_ms] =
                widened(early as i64, late as i64, 0).map(|ms| ms.clamp(0, FORECAST_MS));
            RelativeWindow { from_ms, to_ms }
        });
        OrderRequest { forecast: Some(Forecast { queue, window }), ..wanted }
    }

    /// Estimates when the food of an order is ready, or returns when it was.
    pub fn ready(&self, order: &Order, now: Timestamp) -> Estimate {
        let model = self.model.load();
        let restaurant = self.kitchens.get(order.restaurant_id);
        let is_learnt = model.has_learnt() && order.when == OrderTiming::Asap;
        let Some(restaurant) = restaurant.filter(|_| is_learnt) else {
            return Estimate::exactly(stated_ready(order, now));
        };
        let usual = self.facts(&restaurant, order.placed_at, None, 0);
        let (facts, steps) = with_order(usual, order);
        Estimate::after(order.placed_at, model.food(&facts, &progress(&model, order, steps, now)))
    }

    /// Estimates when the customer gets an open order, or can pick it up. `courier` is the position
    /// of the courier who has the delivery, if it is recent.
    pub fn arrival(
        &self,
        order: &Order,
        delivery: Option<&Delivery>,
        courier: Option<Position>,
        now: Timestamp,
    ) -> Arrival {
        let steps = StepTimes::of(order, 0);
        let is_out = if delivery.is_some() { steps.picked_up } else { steps.ready }.is_some();
        let courier_ms = delivery.zip(courier).map(|(delivery, courier)| {
            self.planned_ms(courier, if is_out { delivery.drop } else { delivery.pickup })
        });
        let model = self.model.load();
        // A scheduled order follows its slot until a courier has it.
        let is_learnt = model.has_learnt() && (order.when == OrderTiming::Asap || is_out);
        let Estimate { early, likely, late } = match is_learnt.then(|| self.facts_of(order)) {
            Some(Some((facts, steps))) => {
                let progress = Progress { courier_ms, ..progress(&model, order, steps, now) };
                Estimate::after(order.placed_at, model.arrival(&facts, &progress))
            }
            Some(None) | None if delivery.is_none() && is_out => self.ready(order, now),
            Some(None) | None => {
                let at = stated_arrival(order, &steps, courier_ms, now);
                Estimate { late: at.plus_ms(ASAP_WINDOW_MS), ..Estimate::exactly(at) }
            }
        };
        let window = if is_out { [early.0, late.0] } else { widened(early.0, late.0, now.0) };
        let [from, to] = window.map(|ms| Time(Timestamp(ms)));
        let arrival =
            Arrival { from, to, early: Time(early), likely: Time(likely), late: Time(late) };
        self.shown.choose((order.id, order.revision), arrival, now)
    }

    /// Returns the inputs for estimating an order, and the times of its steps so far. `None` if its
    /// restaurant is not in memory yet.
    fn facts_of(&self, order: &Order) -> Option<(OrderFacts, StepTimes)> {
        let restaurant = self.kitchens.get(order.restaurant_id)?;
        let door = order.destination.as_ref();
        Some(with_order(self.facts(&restaurant, order.placed_at, door, order.distance_m), order))
    }

    /// Returns the inputs for estimating an average order of this restaurant that is placed at
    /// `at`.
    fn facts(
        &self,
        restaurant: &Restaurant,
        at: Timestamp,
        door: Option<&Destination>,
        distance_m: u32,
    ) -> OrderFacts {
        let ride = door.map(|door| {
            let planned_ms = self.planned_ms(restaurant.profile.position, door.position);
            PlannedRide { distance_m, planned_ms }
        });
        OrderFacts { ride, ..OrderFacts::usual(restaurant, band(at, &self.kitchens.time_zone)) }
    }

    /// Travel time between two positions by bicycle. The statistics correct it for couriers with
    /// other vehicles.
    fn planned_ms(&self, from: Position, to: Position) -> i64 {
        i64::from(self.roads.times().seconds(from, to, Vehicle::Bicycle)) * SECOND_MS
    }
}

/// Adds an order's dishes and kitchen load to the estimation inputs in `usual`. Also returns the
/// times of the order's steps.
fn with_order(usual: OrderFacts, order: &Order) -> (OrderFacts, StepTimes) {
    let load = order.kitchen_load.unwrap_or_default();
    let lines = order.placed_receipt().lines.iter();
    let basket = lines.map(|line| (line.dish_id, line.quantity)).collect();
    let steps = StepTimes::of(order, usual.stated_ms.saturating_add(load.busy_ms));
    (OrderFacts { load, basket, ..usual }, steps)
}

fn progress(model: &Model, order: &Order, steps: StepTimes, now: Timestamp) -> Progress {
    let backlog_ms = model.backlog_ms(order.restaurant_id, now);
    Progress { steps, now: now.ms_since(order.placed_at) as f64, backlog_ms, courier_ms: None }
}

/// Travel time from the kitchen to the customer, computed from the distance alone. 0 for pickup.
fn stated_way_ms(order: &Order) -> i64 {
    order.destination.as_ref().map_or(0, |_| travel_ms(order.distance_m))
}

/// Time at which the food was ready, or else will be according to the restaurant. Uses no
/// statistics.
fn stated_ready(order: &Order, now: Timestamp) -> Timestamp {
    if let Some(ms) = StepTimes::of(order, 0).food() {
        return order.placed_at.plus_ms(ms as i64);
    }
    order.ready_at.unwrap_or_else(|| order.promised.from.plus_ms(-stated_way_ms(order))).max(now)
}

/// Estimates the arrival without statistics: the ready time that the restaurant states, plus the
/// travel time.
fn stated_arrival(
    order: &Order,
    steps: &StepTimes,
    courier_ms: Option<i64>,
    now: Timestamp,
) -> Timestamp {
    let way_ms = stated_way_ms(order);
    match (steps.picked_up, courier_ms) {
        (None, _) => stated_ready(order, now).max(now).plus_ms(way_ms),
        (Some(_), _) if steps.at_door.is_some() => now,
        (Some(_), Some(ride_ms)) => now.plus_ms(ride_ms),
        (Some(left), None) => order.placed_at.plus_ms(left as i64).plus_ms(way_ms).max(now),
    }
}
