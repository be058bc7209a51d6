//! Learns how long a city's couriers ride and stop. Before the first delivery, the durations are
//! those that the planner assumes.

use super::facts::{BANDS, OrderFacts, StepTimes};
use super::statistics::{HALF_TRUSTED, Mean, Regression};
use crate::supply::{Durations, MINUTE};
use domain::ids::RestaurantId;
use std::collections::HashMap;

/// Assumed time between the street and a counter or door, each way.
const STOP_MS: f64 = 2.0 * MINUTE;
/// Assumed time until a courier has accepted an offer.
pub(super) const ANSWER_MS: f64 = 0.75 * MINUTE;
/// Longest stop that is learnt as it was. A longer one counts as this.
const LONGEST_STOP_MS: f64 = 8.0 * MINUTE;
/// Number of deliveries that weigh as much as an assumed duration.
const FEW: f64 = 2.0;
/// Number of deliveries after which the durations change only slowly.
const SETTLED_FROM: u32 = 8;
/// Expected deviation of a city from the assumed time to leave a stop, and from planned rides.
const DEVIATIONS: [f64; 2] = [MINUTE, 0.15];
/// Factor by which a delivery may be faster or slower than planned. Beyond it, somebody has tried
/// the apps without riding, or forgotten to report a step.
const PLAUSIBLE: f64 = 5.0;
/// Number of implausibly fast deliveries in a row that show a simulated city.
const SIMULATED_FROM: u32 = 30;

/// Planned times of the rides of a finished delivery, for the courier's vehicle.
#[derive(Clone, Copy, Debug)]
pub(super) struct PlannedRides {
    /// Ride to the door, from the restaurant or from the door before.
    pub to_door_ms: f64,
    /// Time of the ride, estimated from the straight line.
    pub straight_ms: f64,
    /// Moment of the courier's delivery before this one, after the placing of this order, and the
    /// ride from that door to the restaurant. `None` if none is known.
    pub previous: Option<(f64, f64)>,
}

/// Durations of couriers' steps. They are stored at the speed of real life.
#[derive(Clone, Debug)]
pub(super) struct Habits {
    /// Tempo by the configuration.
    stated_tempo: f64,
    /// See [`Durations::tempo`].
    pub tempo: f64,
    /// Number and mean tempo of the latest deliveries, if they were implausibly fast.
    hasty: (u32, Mean),
    deliveries: u32,
    city: CounterHabits,
    counters: HashMap<RestaurantId, CounterHabits>,
    door: Mean,
    turn: Mean,
    /// Deviations of the time to leave a stop and of rides, in units of [`DEVIATIONS`].
    ride: Regression,
    /// Share by which rides are slower than in the whole city, by district and by part of the day.
    districts: HashMap<[i32; 2], Mean>,
    traffic: [Mean; BANDS],
}

#[derive(Clone, Copy, Debug, Default)]
struct CounterHabits {
    walk_in: Mean,
    fetch: Mean,
    /// Ratio of the time on the roads to that estimated from the straight line.
    detour: Mean,
}

impl Default for Habits {
    fn default() -> Self {
        Self::new(1.0)
    }
}

impl Habits {
    pub(super) fn new(tempo: f64) -> Self {
        let (hasty, deliveries, city, counters, door, turn) = Default::default();
        let (stated_tempo, (ride, districts, traffic)) = (tempo, Default::default());
        Self {
            stated_tempo,
            tempo,
            hasty,
            deliveries,
            city,
            counters,
            door,
            turn,
            ride,
            districts,
            traffic,
        }
    }

    pub(super) fn is_settled(&self) -> bool {
        self.deliveries >= SETTLED_FROM
    }

    /// Expected durations for an order.
    pub(super) fn durations(&self, facts: &OrderFacts) -> Durations {
        let (own, tempo) = (self.counter(facts), self.tempo);
        let ((leave_ms, factor), door_ms) = (self.line(), self.door.shrunk(STOP_MS, FEW));
        let slower = self.district(facts) + self.traffic[facts.band].shrunk(0.0, HALF_TRUSTED);
        let walk_in_ms = own.walk_in.shrunk(self.city.walk_in.shrunk(door_ms, FEW), HALF_TRUSTED);
        Durations {
            walk_in_ms: walk_in_ms * tempo,
            fetch_ms: own.fetch.shrunk(self.city.fetch.shrunk(0.0, FEW), HALF_TRUSTED) * tempo,
            leave_ms: leave_ms * tempo,
            door_ms: door_ms * tempo,
            turn_ms: self.turn.shrunk(leave_ms + ANSWER_MS, 2.0 * FEW).max(0.0) * tempo,
            ride_factor: factor * slower.exp() * tempo,
            tempo,
        }
    }

    /// Usual ratio of a restaurant's rides on the roads to their estimate from the straight line.
    pub(super) fn detour(&self, facts: &OrderFacts) -> f64 {
        self.counter(facts).detour.shrunk(self.city.detour.shrunk(1.0, FEW), FEW)
    }

    fn counter(&self, facts: &OrderFacts) -> CounterHabits {
        self.counters.get(&facts.restaurant_id).copied().unwrap_or_default()
    }

    fn district(&self, facts: &OrderFacts) -> f64 {
        self.districts.get(&facts.district).map_or(0.0, |it| it.shrunk(0.0, HALF_TRUSTED))
    }

    /// Time to leave a stop, and the factor for planned rides, in the whole city.
    fn line(&self) -> (f64, f64) {
        let leave_ms = STOP_MS + self.ride.at(&[DEVIATIONS[0], 0.0, 0.0]);
        (leave_ms.max(0.0), (1.0 + self.ride.at(&[0.0, DEVIATIONS[1], 0.0])).max(1.0 / PLAUSIBLE))
    }

    /// Adds a finished delivery. Returns false if its times are not plausible.
    pub(super) fn learn(
        &mut self,
        facts: &OrderFacts,
        steps: &StepTimes,
        rides: PlannedRides,
    ) -> bool {
        let (Some(picked_up), Some(delivered)) = (steps.picked_up, steps.delivered) else {
            return false;
        };
        let left = rides.previous.map_or(picked_up, |(at, _)| at.max(picked_up));
        // Two orders for one house say nothing about rides.
        if left > picked_up && rides.to_door_ms < MINUTE {
            return true;
        }
        if !self.accepts((delivered - left) / (rides.to_door_ms + STOP_MS)) {
            return false;
        }
        let at_door = steps.at_door.unwrap_or(delivered).max(left);
        if left <= picked_up {
            self.learn_pickup(facts, steps, picked_up, rides);
        }
        self.door.add(((delivered - at_door) / self.tempo).clamp(0.0, LONGEST_STOP_MS));
        self.learn_ride(facts, rides.to_door_ms, (at_door - left) / self.tempo);
        self.deliveries = self.deliveries.saturating_add(1);
        true
    }

    /// Returns whether a delivery of this tempo fits the city's. Starts anew if the city turns out
    /// to be simulated, or real after all.
    fn accepts(&mut self, tempo: f64) -> bool {
        let fits = |usual: f64| (usual / PLAUSIBLE..=usual * PLAUSIBLE).contains(&tempo);
        if !fits(self.tempo) && fits(self.stated_tempo) {
            *self = Self::new(self.stated_tempo);
        }
        if fits(self.tempo) {
            self.hasty = Default::default();
            return true;
        }
        if tempo > 0.0 && tempo < self.tempo {
            self.hasty.0 += 1;
            self.hasty.1.add(tempo);
        }
        if self.hasty.0 >= SIMULATED_FROM {
            *self = Self { tempo: self.hasty.1.or(tempo), ..Self::new(self.stated_tempo) };
        }
        false
    }

    fn learn_pickup(
        &mut self,
        facts: &OrderFacts,
        steps: &StepTimes,
        picked_up: f64,
        rides: PlannedRides,
    ) {
        let usual = self.durations(facts);
        let stop = |ms: f64| (ms / usual.tempo).clamp(-STOP_MS, LONGEST_STOP_MS);
        let food = steps.ready.unwrap_or(picked_up).min(picked_up);
        let own = self.counters.entry(facts.restaurant_id).or_default();
        for habits in [own, &mut self.city] {
            habits.detour.add((rides.to_door_ms + MINUTE) / (rides.straight_ms + MINUTE));
            match steps.at_store.filter(|at| *at <= picked_up) {
                Some(at) if food <= at => habits.walk_in.add(stop(picked_up - at)),
                Some(at) if food >= at + usual.walk_in_ms => {
                    habits.fetch.add(stop(picked_up - food))
                }
                Some(_) | None => {}
            }
        }
        // Only food that has waited shows how soon a courier goes on.
        if let (Some((free, way_ms)), Some(at_store)) = (rides.previous, steps.at_store)
            && food <= free
        {
            self.turn.add(stop(at_store - free - way_ms * usual.ride_factor));
        }
    }

    fn learn_ride(&mut self, facts: &OrderFacts, planned_ms: f64, real_ms: f64) {
        let (leave_ms, factor) = self.line();
        let (expected, noise) = (leave_ms + factor * planned_ms, MINUTE + 0.15 * planned_ms);
        let real_ms = real_ms.clamp(expected - 3.0 * noise, expected + 3.0 * noise);
        let slower = ((real_ms - expected) / expected.max(MINUTE)).clamp(-1.0, 1.0);
        let in_district = self.district(facts);
        self.traffic[facts.band].add(slower - in_district);
        self.districts.entry(facts.district).or_default().add(slower);
        let inputs = [DEVIATIONS[0] / noise, DEVIATIONS[1] * planned_ms / noise, 0.0];
        self.ride.add(&inputs, (real_ms - STOP_MS - planned_ms) / noise);
    }
}
