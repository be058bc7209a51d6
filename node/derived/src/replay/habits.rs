//! Measures how long couriers really take for rides and stops. It uses means, since the slow cases
//! fill a shift too.

use super::day::Staff;
use super::past::{PastOrder, PastTrip, by_courier};
use dispatch::simulation::Habits;
use domain::courier::Vehicle;
use domain::ids::CourierId;
use domain::position::Position;
use domain::time::{MINUTE_MS, Timestamp};
use std::collections::BTreeMap;

/// Time from a pickup or hand-over until the courier rides, in seconds. No step shows it, so the
/// measured pace makes up for its error.
const LEAVING_S: f64 = 60.0;
/// Time from the street to a counter or door that is assumed before any is measured, in seconds.
const STOP_S: f64 = 120.0;
/// Longest stop that counts, and longest delay of a ride, in seconds. Its end was probably reported
/// late.
const LONGEST_S: f64 = 1_200.0;
/// Seconds of riding after which a courier's own pace counts as much as the city's.
const OWN_PACE_AFTER_S: f64 = 900.0;
/// Most by which a single ride or stop differs from its mean, in thousandths.
const SPREAD_PERMILLE: u32 = 400;

/// Expected travel time in seconds.
pub(super) type RoadSeconds = dyn Fn(Position, Position, Vehicle) -> u32 + Send + Sync;

/// Measured behaviour of a city's couriers.
#[derive(Debug)]
pub(super) struct CityHabits {
    pub(super) stops: Habits,
    /// Time from ready food to its pickup by a courier who waits for it.
    pub(super) collect_ms: i64,
    pub(super) declines_permille: u32,
    city_pace: f64,
    paces: BTreeMap<CourierId, f64>,
}

/// Sum of measured values, and of their weights.
#[derive(Clone, Copy, Default)]
struct Mean(f64, f64);

impl Mean {
    fn add(&mut self, value: f64, weight: f64) {
        *self = Self(self.0 + value, self.1 + weight);
    }

    /// Returns the mean together with an assumption of this weight.
    fn with(self, assumed: f64, weight: f64) -> f64 {
        (self.0 + assumed * weight) / (self.1 + weight)
    }
}

/// A courier's stay at one counter or door.
#[derive(Clone, Copy)]
struct Visit {
    position: Position,
    /// Time from which the courier had to come here.
    assigned: Timestamp,
    arrived: Option<Timestamp>,
    /// Time at which all food was ready. `None` at a door.
    ready: Option<Timestamp>,
    done: Timestamp,
}

fn visits(trips: &[(&PastOrder, PastTrip)]) -> Vec<Visit> {
    let both = trips.iter().flat_map(|&(order, PastTrip { assigned, picked_up, .. })| {
        let (trip, ready) = (order.trip, Some(order.ready));
        let arrived = trip.and_then(|it| it.at_store);
        let counter = Visit { position: order.pickup, assigned, arrived, ready, done: picked_up };
        let (arrived, done) = trip.map_or((None, picked_up), |it| (it.at_door, it.ended));
        [counter, Visit { position: order.drop, assigned, arrived, ready: None, done }]
    });
    let mut visits: Vec<Visit> = both.collect();
    visits.sort_by_key(|visit| visit.done);
    visits.dedup_by(|later, first| {
        let is_same = later.position == first.position && later.assigned <= first.done;
        if is_same {
            first.arrived = first.arrived.into_iter().chain(later.arrived).min();
            (first.ready, first.done) = (first.ready.max(later.ready), later.done);
        }
        is_same
    });
    visits
}

impl CityHabits {
    pub(super) fn measure(orders: &[PastOrder], staff: &Staff, road_s: &RoadSeconds) -> Self {
        let seconds = |from: Timestamp, to: Timestamp| to.ms_since(from) as f64 / 1_000.0;
        let [mut walk_in, mut collect, mut door_in, mut city, mut missed] = [Mean::default(); 5];
        let mut all = Vec::new();
        for (id, trips) in by_courier(orders) {
            let Some((courier, _)) = staff.couriers.get(&id) else { continue };
            let answers = courier.answers;
            missed.add(answers.missed.into(), (answers.missed + answers.accepted).into());
            all.push((id, courier.vehicle, visits(&trips)));
        }
        for visit in all.iter().flat_map(|(.., visits)| visits) {
            let Some(arrived) = visit.arrived else { continue };
            let stay = |since| seconds(since, visit.done).min(LONGEST_S);
            match visit.ready {
                None => door_in.add(stay(arrived), 1.0),
                Some(ready) if ready <= arrived => walk_in.add(stay(arrived), 1.0),
                Some(ready) if ready > arrived.plus_ms(3 * MINUTE_MS) => {
                    collect.add(stay(ready), 1.0)
                }
                Some(_) => {}
            }
        }
        let [walk_in_s, door_in_s] = [walk_in, door_in].map(|it| it.with(STOP_S, 2.0));
        let mut own = BTreeMap::<CourierId, Mean>::new();
        for (id, vehicle, visits) in &all {
            for (from, to) in visits.iter().zip(&visits[1..]) {
                let at_door = || to.done.plus_ms(-(door_in_s * 1_000.0) as i64);
                let arrived = to.arrived.or_else(|| to.ready.is_none().then(at_door));
                let Some(arrived) = arrived.filter(|_| to.assigned <= from.done) else { continue };
                let expected = f64::from(road_s(from.position, to.position, *vehicle));
                let taken = (seconds(from.done, arrived) - LEAVING_S).min(expected + LONGEST_S);
                own.entry(*id).or_default().add(taken, expected);
                city.add(taken, expected);
            }
        }
        let city_pace = city.with(1.0, OWN_PACE_AFTER_S);
        Self {
            stops: Habits {
                walk_in_s: walk_in_s as u32,
                hand_over_s: LEAVING_S as u32,
                door_in_s: door_in_s as u32,
                door_out_s: LEAVING_S as u32,
                spread_permille: SPREAD_PERMILLE,
            },
            collect_ms: (collect.with(0.0, 1.0) * 1_000.0) as i64,
            declines_permille: (missed.with(0.0, 1.0) * 1_000.0) as u32,
            city_pace,
            paces: own.iter().map(|(id, it)| (*id, it.with(city_pace, OWN_PACE_AFTER_S))).collect(),
        }
    }

    /// Time of a courier's rides, in thousandths of the expected one.
    pub(super) fn pace_permille(&self, id: CourierId) -> u32 {
        (self.paces.get(&id).unwrap_or(&self.city_pace).clamp(0.02, 5.0) * 1_000.0) as u32
    }
}
