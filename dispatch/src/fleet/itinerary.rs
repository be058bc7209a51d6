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

/// Finds the order of stops in which the customers together wait least. All deliveries of one
/// restaurant are picked up together. Every order is tried, since a courier has only a few.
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
    StopOrders { vehicle, now, timing }.best(begun, &left)
}

/// Search for the best sequence of one courier's stops, with the inputs that all sequences share.
struct StopOrders<'a> {
    vehicle: Vehicle,
    now: Timestamp,
    timing: &'a Timing,
}

impl StopOrders<'_> {
    /// Completes the itinerary `begun` so that customers wait least. `left` lists the remaining
    /// deliveries, each with whether it has been picked up.
    fn best(&self, begun: Itinerary, left: &[(&Job, bool)]) -> Itinerary {
        // A courier who stands at a customer's door finishes there first.
        let at_door = left.iter().position(|(job, _)| job.state() == DeliveryState::AtDoor);
        let choices = (0..left.len()).filter(|next| at_door.is_none_or(|first| first == *next));
        let whole = choices.map(|next| {
            let (mut longer, mut left) = (begun.clone(), left.to_vec());
            if left[next].1 {
                self.hand_over(&mut longer, left.remove(next).0);
            } else {
                let first = left[next].0;
                self.pick_up(&mut longer, first, &mut left);
            }
            self.best(longer, &left)
        });
        let waited_ms = |it: &Itinerary| {
            let doors = it.stops.iter().filter(|stop| !stop.is_pickup);
            doors.map(|stop| stop.at.ms_since(self.now)).sum::<i64>()
        };
        whole.min_by_key(waited_ms).unwrap_or(begun)
    }

    fn pick_up(&self, route: &mut Itinerary, first: &Job, left: &mut [(&Job, bool)]) {
        let weights = &self.timing.weights;
        let (restaurant, position) = (first.delivery.restaurant_id, first.delivery.pickup);
        let here = |job: &Job| job.delivery.restaurant_id == restaurant;
        let ride_s = self.timing.ride_s(route.end, position, self.vehicle);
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

    fn hand_over(&self, route: &mut Itinerary, job: &Job) {
        let weights = &self.timing.weights;
        let position = job.delivery.drop;
        let arrives = job.delivery.at_door_at.unwrap_or_else(|| {
            after(route.free_at, self.timing.ride_s(route.end, position, self.vehicle))
        });
        let at = after(arrives, weights.door_in_s);
        let delivery = Arc::clone(&job.delivery);
        route.stops.push(TimedStop { delivery, is_pickup: false, position, at: at.max(self.now) });
        (route.end, route.free_at) = (position, after(at, weights.door_out_s).max(self.now));
    }
}

/// Time by which a courier is behind with an accepted delivery, in milliseconds. A courier who is
/// stuck would otherwise seem to be free in a moment for ever, and keep work from others.
pub(super) fn overdue_ms(job: &Job, vehicle: Vehicle, now: Timestamp, timing: &Timing) -> i64 {
    let (delivery, weights) = (&job.delivery, &timing.weights);
    let door_s = weights.door_in_s + weights.door_out_s;
    let due = if let Some(arrived) = job.at_store() {
        Some(after(arrived.max(delivery.ready_at), weights.walk_in_s + weights.hand_over_s))
    } else if job.is_in_bag() {
        // Leaves time for another customer on the way.
        let ride_s = 2 * (timing.ride_s(delivery.pickup, delivery.drop, vehicle) + door_s);
        let riding = delivery.last_step_at.map(|left| after(left, weights.hand_over_s + ride_s));
        delivery.at_door_at.map(|arrived| after(arrived, door_s)).or(riding)
    } else {
        let by_deadline = delivery.no_progress_at.map(|at| at.plus_ms(-NO_PROGRESS_MS));
        let accepted = by_deadline.map(|at| delivery.assigned_at.unwrap_or(at));
        accepted.map(|at| at.plus_ms(timing.scaled_ms(TO_COUNTER_MS)).max(delivery.ready_at))
    };
    due.map_or(0, |due| now.ms_since(due).max(0))
}

fn after(moment: Timestamp, seconds: i32) -> Timestamp {
    moment.plus_ms(i64::from(seconds) * SECOND_MS)
}
