//! Couriers and orders of a simulated day: how they move, whoever plans.

use super::{Conditions, Scenario, forecast, name};
use crate::planner::PlaceId;
use domain::ids::CourierId;

/// Longest ride to a waiting place for a courier who already has a planned delivery, in minutes. A
/// ride this short does not delay the delivery.
const SHORT_STEP: i32 = 3;

/// Delivery of an order.
#[derive(Clone, Copy, Debug)]
pub struct Delivered {
    /// Minute of the pickup.
    pub pickup: i32,
    /// Minute of the arrival in the customer's street.
    pub street: i32,
    /// Minute of the hand-over.
    pub door: i32,
    /// Number of the shift.
    pub courier: usize,
}

/// Orders of one restaurant that were picked up together.
#[derive(Clone, Debug)]
pub struct Bundle {
    /// Minute of the pickup.
    pub pickup: i32,
    /// Number of the shift.
    pub courier: usize,
    /// Numbers of the orders, in the order of their doors.
    pub orders: Vec<usize>,
}

/// Results of a simulated day.
#[derive(Clone, Debug, Default)]
pub struct DayResults {
    /// Delivery of each order. `None` if it found no courier.
    pub delivered: Vec<Option<Delivered>>,
    /// Minute in which a city first asked a courier for each order.
    pub offered: Vec<Option<i32>>,
    /// Arrival that was planned in the first minute of each order with stated times.
    pub planned: Vec<Option<i32>>,
    /// Pickups, the earliest first.
    pub bundles: Vec<Bundle>,
    /// Trips of each courier: minute of departure, start and destination.
    pub moves: Vec<Vec<(i32, PlaceId, PlaceId)>>,
}

/// State of a courier.
#[derive(Clone, Copy, Debug)]
pub struct SimulatedCourier {
    /// Present place, or the end of the present trip.
    pub place: PlaceId,
    /// Minute of the arrival there.
    pub arrives: i32,
    /// Minute from which the courier can leave.
    pub free: i32,
    /// Number that rises with each change of the courier's work.
    pub version: u64,
    /// Number of orders that this courier has delivered so far.
    pub delivered: u32,
    /// Waiting place that an idle courier is going to.
    pub heading: Option<PlaceId>,
}

/// State of a simulated day.
#[derive(Debug)]
pub struct Day<'a> {
    pub(super) scenario: &'a Scenario,
    pub(super) world: &'a Conditions,
    /// Mean preparation time of each restaurant, as far as it is known.
    pub means: Vec<i32>,
    /// Present minute.
    pub now: i32,
    /// Number of orders that are placed.
    pub placed: usize,
    /// Courier of each shift.
    pub fleet: Vec<SimulatedCourier>,
    /// Courier who has accepted each order.
    pub promised: Vec<Option<usize>>,
    /// Fencing number of each order.
    pub fences: Vec<u32>,
    /// Results so far.
    pub diary: DayResults,
    coin: u64,
}

impl<'a> Day<'a> {
    /// Creates the day before its first minute.
    pub fn new(scenario: &'a Scenario, world: &'a Conditions) -> Self {
        let (orders, couriers) = (scenario.orders.len(), scenario.shifts.len());
        let state = |courier| SimulatedCourier {
            place: scenario.home(courier),
            arrives: i32::MIN / 4,
            free: scenario.shifts[courier].on,
            version: 0,
            delivered: 0,
            heading: None,
        };
        let diary = DayResults {
            delivered: vec![None; orders],
            offered: vec![None; orders],
            planned: vec![None; orders],
            moves: vec![Vec::new(); couriers],
            ..DayResults::default()
        };
        Self {
            scenario,
            world,
            means: forecast::means(scenario),
            now: 0,
            placed: 0,
            fleet: (0..couriers).map(state).collect(),
            promised: vec![None; orders],
            fences: vec![0; orders],
            diary,
            coin: 0x9E37_79B9_7F4A_7C15 ^ world.chance.wrapping_mul(0xD6E8_FEB8_6659_FD93),
        }
    }

    /// Begins a minute.
    pub fn begin(&mut self, now: i32) {
        self.now = now;
        self.placed = self.scenario.orders.partition_point(|order| order.placed <= now);
        if self.world.learns {
            self.means = forecast::means_so_far(self.scenario, now);
        }
    }

    /// Whole minutes that something takes this time. The same `occasion` gives the same result.
    pub(super) fn minutes_of(&self, seconds: u32, occasion: [u32; 3]) -> i32 {
        let mix = |mixed: u64, it: u32| {
            let mixed = (mixed ^ u64::from(it)).wrapping_mul(0x9E37_79B9_7F4A_7C15);
            mixed ^ mixed >> 29
        };
        let chance = mix(occasion.into_iter().fold(self.world.chance, mix), 0);
        let spread = u64::from(self.scenario.habits.spread_permille.min(1_000));
        let permille = 1_000 - spread + (chance >> 32) % (2 * spread + 1);
        ((u64::from(seconds) * permille / 1_000 + chance % 60) / 60) as i32
    }

    /// Minutes that a courier really takes between two places.
    pub(super) fn ride(&self, courier: usize, from: PlaceId, to: PlaceId) -> i32 {
        let shift = &self.scenario.shifts[courier];
        let expected_s = self.scenario.travel.seconds(from, to, shift.vehicle).unsigned_abs();
        self.minutes_of(expected_s * shift.pace_permille / 1_000, [0, from.0, to.0])
    }

    /// Minute from which a courier who arrives at a restaurant is at its counter.
    pub fn at_counter(&self, courier: usize, arrives: i32) -> i32 {
        let occasion = [1, courier as u32, arrives.cast_unsigned()];
        arrives + self.minutes_of(self.scenario.habits.walk_in_s, occasion)
    }

    /// Binds an order to a courier.
    pub fn promise(&mut self, order: usize, courier: usize) {
        self.promised[order] = Some(courier);
        self.fences[order] += 1;
    }

    /// Sends a courier to a place.
    pub fn go(&mut self, courier: usize, to: PlaceId) {
        let there = self.now + self.ride(courier, self.fleet[courier].place, to);
        let state = &mut self.fleet[courier];
        self.diary.moves[courier].push((self.now, state.place, to));
        *state = SimulatedCourier { place: to, arrives: there, free: there, ..*state };
    }

    /// Lets a courier pick up orders now, and bring them to their doors in turn.
    pub fn deliver(&mut self, courier: usize, orders: Vec<usize>) {
        let (pickup, habits) = (self.now, self.scenario.habits);
        let mut place = self.fleet[courier].place;
        let mut time = pickup + self.minutes_of(habits.hand_over_s, [2, place.0, pickup as u32]);
        for order in &orders {
            let next = self.scenario.door(*order);
            self.diary.moves[courier].push((time, place, next));
            let street = time + self.ride(courier, place, next);
            let door = street + self.minutes_of(habits.door_in_s, [3, next.0, 0]);
            self.diary.delivered[*order] = Some(Delivered { pickup, street, door, courier });
            time = door + self.minutes_of(habits.door_out_s, [4, next.0, 0]);
            place = next;
        }
        let version = self.fleet[courier].version + 1;
        let delivered = self.fleet[courier].delivered + orders.len() as u32;
        self.fleet[courier] = SimulatedCourier {
            place,
            arrives: time,
            free: time,
            version,
            delivered,
            heading: None,
        };
        self.diary.bundles.push(Bundle { pickup, courier, orders });
    }

    /// Moves idle couriers towards their waiting places. They stop at each restaurant that is no
    /// detour, because a simulated courier can be redirected only at a stop. `planned` gives the
    /// first place in a courier's plan.
    pub fn go_on(&mut self, planned: impl Fn(CourierId) -> Option<PlaceId>) {
        for courier in 0..self.fleet.len() {
            let state = self.fleet[courier];
            let Some(to) = state.heading.filter(|_| state.free <= self.now) else { continue };
            let plan = planned(CourierId(name(courier)));
            let elsewhere = plan.is_some_and(|place| place != to);
            let next = self.next_stop(courier, state.place, to);
            // Couriers with a plan take only short ways.
            let binds = plan.is_some() && self.ride(courier, state.place, next) > SHORT_STEP;
            if state.place == to || elsewhere || binds {
                self.fleet[courier].heading = None;
            } else {
                self.go(courier, next);
            }
        }
    }

    fn next_stop(&self, courier: usize, from: PlaceId, to: PlaceId) -> PlaceId {
        let whole = self.ride(courier, from, to);
        let all = (0..self.scenario.restaurants as u32).map(PlaceId);
        let on_way = all.filter(|stop| {
            let first = self.ride(courier, from, *stop);
            first > 0 && first + self.ride(courier, *stop, to) <= whole
        });
        let nearest = on_way.min_by_key(|stop| (self.ride(courier, from, *stop), *stop));
        nearest.filter(|_| self.world.stops_on_way).unwrap_or(to)
    }

    /// Decides by chance whether a courier declines an offer.
    pub fn declines(&mut self) -> bool {
        self.coin ^= self.coin << 13;
        self.coin ^= self.coin >> 7;
        self.coin ^= self.coin << 17;
        (((self.coin >> 32) * 1_000) >> 32) < u64::from(self.world.declines_permille)
    }
}
