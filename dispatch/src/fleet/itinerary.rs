//! Orders the stops of the deliveries that one courier has accepted. It needs no plan, so every
//! node can tell a courier where to go next.

use super::Job;
use super::timing::Timing;
use domain::courier::Vehicle;
use domain::delivery::{Delivery, DeliveryState};
use domain::limits::NO_PROGRESS_MS;
use domain::position::Position;
use domain::time::{MINUTE_MS, SECOND_MS, Timestamp};
use std::sync::Arc;

/// Time in which a courier who has accepted a delivery is expected at its restaurant.
const TO_COUNTER_MS: i64 = 12 * MINUTE_MS;

/// Pickup or handover of one delivery.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimedStop {
    /// The delivery, as it was when the stop was planned.
    pub delivery: Arc<Delivery>,
    /// Whether the courier gets the food here. Otherwise they hand it over.
    pub is_pickup: bool,
    /// Position of the restaurant or the customer.
    pub position: Position,
    /// Time of the pickup, or of the arrival at the customer.
    pub at: Timestamp,
}

/// Stops of a courier in driving order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Itinerary {
    /// The stops. A delivery that has failed has none.
    pub stops: Vec<TimedStop>,
    /// Position after the last stop.
    pub end: Position,
    /// Time at which the courier can leave the last stop.
    pub free_at: Timestamp,
}

/// Finds the order of stops in which the customers together wait least. A broken promise costs
/// extra, as in a plan. All deliveries of one restaurant are picked up together. The result is
/// exact, since a courier has at most [`TRIP_ORDERS`](domain::city::TRIP_ORDERS) deliveries.
pub fn itinerary(
    jobs: &[&Job],
    (from, vehicle): (Position, Vehicle),
    now: Timestamp,
    timing: &Timing,
) -> Itinerary {
    let left: Vec<(&Job, bool)> = jobs
        .iter()
        .filter(|job| job.awaits_pickup() || job.is_in_bag())
        .map(|job| (*job, job.is_in_bag()))
        .collect();
    let begun = Itinerary { stops: Vec::new(), end: from, free_at: now };
    let mut search = StopOrders { vehicle, now, timing, rides: Vec::new(), best: None };
    search.complete(begun.clone(), 0, &left);
    search.best.map_or(begun, |(_, best)| best)
}

/// Search for the best sequence of one courier's stops.
struct StopOrders<'a> {
    vehicle: Vehicle,
    now: Timestamp,
    timing: &'a Timing,
    /// Travel times in seconds that were needed so far. Each may be a search on the roads.
    rides: Vec<([Position; 2], i32)>,
    /// Cheapest complete itinerary so far, with its cost.
    best: Option<(i64, Itinerary)>,
}

impl StopOrders<'_> {
    /// Tries the ways to complete the itinerary `begun`, which has cost `spent_ms`. `left` lists
    /// the remaining deliveries, each with whether it has been picked up.
    fn complete(&mut self, begun: Itinerary, spent_ms: i64, left: &[(&Job, bool)]) {
        let least_ms: i64 = left.iter().map(|(job, _)| self.cost_ms(job, begun.free_at)).sum();
        if self.best.as_ref().is_some_and(|(best_ms, _)| spent_ms + least_ms >= *best_ms) {
            return;
        }
        if left.is_empty() {
            self.best = Some((spent_ms, begun));
            return;
        }
        // A courier who stands at a customer's door finishes there first.
        let at_door = left.iter().position(|(job, _)| job.state() == DeliveryState::AtDoor);
        for next in (0..left.len()).filter(|next| at_door.is_none_or(|first| first == *next)) {
            let (mut longer, mut left) = (begun.clone(), left.to_vec());
            let (job, in_bag) = left[next];
            if in_bag {
                left.remove(next);
                let at = self.hand_over(&mut longer, job);
                self.complete(longer, spent_ms + self.cost_ms(job, at), &left);
            } else if !left[..next].iter().any(|(it, in_bag)| !in_bag && it.is_beside(job)) {
                self.pick_up(&mut longer, job, &mut left);
                self.complete(longer, spent_ms, &left);
            }
        }
    }

    /// Cost of reaching a customer at a time, in milliseconds of waiting.
    fn cost_ms(&self, job: &Job, at: Timestamp) -> i64 {
        let weights = &self.timing.weights;
        let late_ms = at.ms_since(job.promised_by).max(0);
        at.ms_since(self.now)
            + late_ms * weights.late_permille / 1_000
            + late_ms.min(1) * weights.broken_promise_s * SECOND_MS
    }

    fn ride_s(&mut self, from: Position, to: Position) -> i32 {
        if let Some((_, seconds)) = self.rides.iter().find(|(ends, _)| *ends == [from, to]) {
            return *seconds;
        }
        let seconds = self.timing.ride_s(from, to, self.vehicle);
        self.rides.push(([from, to], seconds));
        seconds
    }

    fn pick_up(&mut self, route: &mut Itinerary, first: &Job, left: &mut [(&Job, bool)]) {
        let weights = &self.timing.weights;
        let position = first.delivery.pickup;
        let here = |job: &Job| job.is_beside(first);
        let ride_s = self.ride_s(route.end, position);
        let mut at = after(route.free_at, ride_s + weights.walk_in_s);
        let arrived = left.iter().filter(|(job, _)| here(job)).find_map(|(job, _)| job.at_store());
        if let Some(since) = arrived.filter(|_| route.stops.is_empty()) {
            at = after(since, weights.walk_in_s).max(self.now);
        }
        let waiting = left.iter().filter(|(job, in_bag)| !in_bag && here(job));
        at = waiting.map(|(job, _)| job.ready.likely).fold(at, Timestamp::max);
        for (job, in_bag) in left.iter_mut().filter(|(job, in_bag)| !in_bag && here(job)) {
            *in_bag = true;
            let delivery = Arc::clone(&job.delivery);
            route.stops.push(TimedStop { delivery, is_pickup: true, position, at });
        }
        (route.end, route.free_at) = (position, after(at, weights.hand_over_s));
    }

    /// Adds the stop at a customer, and returns its time.
    fn hand_over(&mut self, route: &mut Itinerary, job: &Job) -> Timestamp {
        let weights = &self.timing.weights;
        let position = job.delivery.drop;
        let arrives = job
            .delivery
            .at_door_at
            .unwrap_or_else(|| after(route.free_at, self.ride_s(route.end, position)));
        let at = after(arrives, weights.door_in_s);
        let delivery = Arc::clone(&job.delivery);
        route.stops.push(TimedStop { delivery, is_pickup: false, position, at: at.max(self.now) });
        (route.end, route.free_at) = (position, after(at, weights.door_out_s).max(self.now));
        at.max(self.now)
    }
}

/// Time by which a courier is behind with an accepted delivery, in milliseconds. A courier who is
/// stuck would otherwise seem to be free in a moment for ever, and keep work from others. The
/// vehicle carries up to `orders` deliveries at once.
pub(super) fn overdue_ms(
    job: &Job,
    (vehicle, orders): (Vehicle, u32),
    now: Timestamp,
    timing: &Timing,
) -> i64 {
    let (delivery, weights) = (&job.delivery, &timing.weights);
    let door_s = weights.door_in_s + weights.door_out_s;
    let due = if let Some(arrived) = job.at_store() {
        Some(after(arrived.max(delivery.ready_at), weights.walk_in_s + weights.hand_over_s))
    } else if job.is_in_bag() {
        // Leaves time for other customers on the way.
        let ride_s = orders.max(2) as i32
            * (timing.ride_s(delivery.pickup, delivery.drop, vehicle) + door_s);
        let riding = delivery.last_step_at.map(|left| after(left, weights.hand_over_s + ride_s));
        delivery.at_door_at.map(|arrived| after(arrived, door_s)).or(riding)
    } else if delivery.assigned_at.is_some() {
        // The way may be long. From feature level 3 on, a courier who is stuck loses the delivery.
        None
    } else {
        let accepted = delivery.no_progress_at.map(|at| at.plus_ms(-NO_PROGRESS_MS));
        accepted.map(|at| at.plus_ms(timing.scaled_ms(TO_COUNTER_MS)).max(delivery.ready_at))
    };
    due.map_or(0, |due| now.ms_since(due).max(0))
}

fn after(moment: Timestamp, seconds: i32) -> Timestamp {
    moment.plus_ms(i64::from(seconds) * SECOND_MS)
}
