//! Travel times and the durations of stops, and the numbers by which the planner knows places.

use crate::planner::{PlaceId, Travel, Weights};
use domain::courier::Vehicle;
use domain::ids::RestaurantId;
use domain::position::Position;
use std::cell::Cell;
use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

/// Longest travel time in seconds. It prevents overflows in sums.
const DAY_S: u32 = 86_400;
/// Size of the cache of travel times in one planning round. The planner asks for the same few pairs
/// of places very often.
const REMEMBERED: usize = 1 << 14;

/// Travel times of a city, and the durations of stops.
#[derive(Clone)]
pub struct Timing {
    seconds: Arc<dyn Fn(Position, Position, Vehicle) -> u32 + Send + Sync>,
    speed: u32,
    pub(super) weights: Weights,
}

impl Timing {
    /// Creates the times of a city from a function that gives travel times in seconds. `speed` is
    /// the factor by which simulated couriers are faster than real ones, and 1 in a real city.
    pub fn new(
        speed: u32,
        seconds: impl Fn(Position, Position, Vehicle) -> u32 + Send + Sync + 'static,
    ) -> Self {
        let speed = speed.max(1);
        Self { seconds: Arc::new(seconds), speed, weights: scaled(city_weights(), speed) }
    }

    /// Replaces the [weights of a city](city_weights), to measure others.
    #[must_use]
    pub fn with_weights(self, weights: Weights) -> Self {
        Self { weights: scaled(weights, self.speed), ..self }
    }

    /// Weights of plans, with the durations of stops, at the speed of this city.
    pub fn weights(&self) -> &Weights {
        &self.weights
    }

    /// Travel time in seconds, at the speed of this city.
    pub fn ride_s(&self, from: Position, to: Position, vehicle: Vehicle) -> i32 {
        if from == to {
            return 0;
        }
        (self.seconds)(from, to, vehicle).min(DAY_S).div_ceil(self.speed) as i32
    }

    /// Converts a duration of real life to the speed of this city.
    pub fn scaled_ms(&self, ms: i64) -> i64 {
        ms / i64::from(self.speed)
    }
}

impl fmt::Debug for Timing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Timing").field("speed", &self.speed).finish_non_exhaustive()
    }
}

/// Weights with which a city plans.
pub fn city_weights() -> Weights {
    Weights {
        // The search runs before each decision, so a trip need not wait until the plan has settled.
        settled_s: 0,
        // The only courier of a town has a queue even during a long trip.
        horizon_s: 7_200,
        broken_promise_s: 600,
        ..Weights::default()
    }
}

/// Gives promises more weight. With few couriers an order that is overtaken waits for a whole trip,
/// since nobody else steps in. Lateness costs more too, or a late order would always come last.
pub fn for_few_couriers(weights: Weights) -> Weights {
    Weights {
        broken_promise_s: weights.broken_promise_s * 12,
        late_permille: weights.late_permille * 6,
        late_lead_s: weights.patience_s,
        ..weights
    }
}

/// Divides all durations by the speed.
fn scaled(mut weights: Weights, speed: u32) -> Weights {
    for seconds in [
        &mut weights.ride_grace_s,
        &mut weights.patience_s,
        &mut weights.impatience_s,
        &mut weights.walk_in_s,
        &mut weights.hand_over_s,
        &mut weights.door_in_s,
        &mut weights.door_out_s,
        &mut weights.horizon_s,
        &mut weights.answer_s,
        &mut weights.offer_s,
        &mut weights.longest_lead_s,
        &mut weights.longest_move_s,
        &mut weights.soon_free_s,
        &mut weights.approach_s,
    ] {
        *seconds /= speed as i32;
    }
    weights.change_of_mind_s /= i64::from(speed);
    weights.broken_promise_s /= i64::from(speed);
    weights.move_gain_ms /= i64::from(speed);
    weights
}

/// Travel time between two places, as one round remembers it.
type KnownRide = (PlaceId, PlaceId, Vehicle, i32);

/// Places of one round of planning. They are numbered anew in each round, because couriers move.
#[derive(Debug)]
pub(super) struct Places {
    pub(super) timing: Timing,
    positions: Vec<Position>,
    /// Pickup place of each restaurant. Two restaurants at the same position get different places,
    /// and so does food of one restaurant that waits at two positions.
    counters: BTreeMap<(RestaurantId, [i32; 2]), PlaceId>,
    known: Vec<Cell<Option<KnownRide>>>,
}

impl Places {
    pub(super) fn new(timing: Timing) -> Self {
        let known = vec![Cell::new(None); REMEMBERED];
        Self { timing, positions: Vec::new(), counters: BTreeMap::new(), known }
    }

    /// Adds a place that differs from all others, even from one at the same position.
    pub(super) fn add(&mut self, position: Position) -> PlaceId {
        self.positions.push(position);
        PlaceId(self.positions.len() as u32 - 1)
    }

    /// Returns the place of a restaurant's counter, and adds it if it is new.
    pub(super) fn counter(&mut self, restaurant: RestaurantId, position: Position) -> PlaceId {
        let key = (restaurant, [position.lat_e7, position.lng_e7]);
        if let Some(known) = self.counters.get(&key) {
            return *known;
        }
        let place = self.add(position);
        self.counters.insert(key, place);
        place
    }

    /// Returns the restaurant whose counter this is, with its position.
    pub(super) fn restaurant_at(&self, place: PlaceId) -> Option<(RestaurantId, Position)> {
        let ((restaurant, _), _) = self.counters.iter().find(|(_, counter)| **counter == place)?;
        Some((*restaurant, *self.positions.get(place.0 as usize)?))
    }
}

impl Travel for Places {
    fn position(&self, place: PlaceId) -> Option<Position> {
        self.positions.get(place.0 as usize).copied()
    }

    /// Upper bound of a vehicle's average speed in a city, in metres of straight-line distance per
    /// hour.
    fn top_speed_m_per_h(&self, vehicle: Vehicle) -> i64 {
        let real = match vehicle {
            Vehicle::Foot => 7_000,
            Vehicle::Bicycle => 25_000,
            Vehicle::Scooter => 50_000,
            Vehicle::Car => 90_000,
        };
        real * i64::from(self.timing.speed)
    }

    fn seconds(&self, from: PlaceId, to: PlaceId, vehicle: Vehicle) -> i32 {
        let mixed = from.0.wrapping_mul(0x9e37_79b1) ^ to.0.wrapping_mul(0x85eb_ca6b);
        let slot = &self.known[((mixed >> 16) as usize + vehicle as usize) % REMEMBERED];
        if let Some((a, b, by, seconds)) = slot.get()
            && (a, b, by) == (from, to, vehicle)
        {
            return seconds;
        }
        let [a, b] = [from, to].map(|place| self.positions.get(place.0 as usize));
        let (Some(a), Some(b)) = (a, b) else { return DAY_S as i32 };
        let seconds = self.timing.ride_s(*a, *b, vehicle);
        slot.set(Some((from, to, vehicle, seconds)));
        seconds
    }
}
