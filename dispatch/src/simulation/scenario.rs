//! Input of a simulated day. All times are minutes of the day, unless they name another unit.

use crate::fleet::{ROUND_DELIVERIES, city_weights};
use crate::planner::{PlaceId, Travel, Weights};
use domain::city::DispatchTerms;
use domain::courier::Vehicle;
use std::sync::Arc;

/// Order of a simulated day.
#[derive(Clone, Copy, Debug)]
pub struct Order {
    /// Minute in which the planner learns of it.
    pub placed: i32,
    /// Number of the restaurant.
    pub restaurant: usize,
    /// Minute in which the food is really ready.
    pub ready: i32,
    /// Size in portions.
    pub size: u32,
    /// `None` if the times are guessed from the restaurant's other orders, and it never ends.
    pub stated: Option<StatedTimes>,
}

/// Times that a city has stored with an order.
#[derive(Clone, Copy, Debug)]
pub struct StatedTimes {
    /// Minute in which the kitchen expects the food.
    pub ready: i32,
    /// End of the promised window.
    pub promised: i32,
    /// Minute in which the order is cancelled if it has no courier.
    pub given_up: i32,
    /// First planned arrival with the shifts for which the promise was made. If the plan differs,
    /// the promise moves with it, as a city's does. `None` keeps the promise.
    pub planned: Option<i32>,
}

/// Shift of a courier.
#[derive(Clone, Copy, Debug)]
pub struct Shift {
    /// First minute.
    pub on: i32,
    /// Last minute for a pickup.
    pub off: i32,
    /// Vehicle of the courier.
    pub vehicle: Vehicle,
    /// Real time of a ride, in thousandths of the time that the planner expects.
    pub pace_permille: u32,
}

/// Durations of stops, in seconds. Those that are no whole minutes are rounded up or down by
/// chance, which keeps their mean.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Habits {
    /// From the street to the counter.
    pub walk_in_s: u32,
    /// From receiving the food to leaving.
    pub hand_over_s: u32,
    /// From the street to the customer.
    pub door_in_s: u32,
    /// From the customer back to the street.
    pub door_out_s: u32,
    /// Most by which a single ride or stop is longer or shorter, in thousandths.
    pub spread_permille: u32,
}

/// Orders and shifts of a day. Places are numbered: first restaurants, then the door of each order,
/// then the start of each shift.
#[derive(Clone)]
pub struct Scenario {
    /// Number of restaurants.
    pub restaurants: usize,
    /// Orders, sorted by `placed`.
    pub orders: Vec<Order>,
    /// Shifts. A person with a break has two.
    pub shifts: Vec<Shift>,
    /// Positions of all places, and the travel times that the planner expects.
    pub travel: Arc<dyn Travel + Send + Sync>,
    /// Durations of stops.
    pub habits: Habits,
}

impl std::fmt::Debug for Scenario {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} orders and {} shifts", self.orders.len(), self.shifts.len())
    }
}

impl Scenario {
    /// Place of an order's customer.
    pub fn door(&self, order: usize) -> PlaceId {
        PlaceId((self.restaurants + order) as u32)
    }

    /// Place at which a shift starts.
    pub fn home(&self, courier: usize) -> PlaceId {
        self.door(self.orders.len() + courier)
    }
}

/// Conditions of the simulation, and settings of the planner. The default is a city's.
#[derive(Clone, Debug)]
pub struct Conditions {
    /// Weights of the planner.
    pub weights: Weights,
    /// Load and range of each vehicle.
    pub terms: DispatchTerms,
    /// True if couriers announce the start and the end of their shifts.
    pub announce: bool,
    /// True if orders may be added and exchanged without asking.
    pub auto_accept: bool,
    /// True if mean preparation times are learnt during the day. Otherwise they are known.
    pub learns: bool,
    /// True if preparation times are known only when the food is ready.
    pub uncertain: bool,
    /// Share of offers that couriers decline, in thousandths.
    pub declines_permille: u32,
    /// Maximum number of routes whose cost the planner calculates in one round.
    pub effort: u64,
    /// Most deliveries without a courier in one round.
    pub round: usize,
    /// Minutes between two searches for better waiting places. With 0, couriers ignore them.
    pub moves_every: i32,
    /// True if idle couriers stop at restaurants on the way to their waiting place. They can be
    /// sent elsewhere from there.
    pub stops_on_way: bool,
    /// True if nothing is planned in minutes without an order.
    pub rests: bool,
    /// Seed of the planner.
    pub seed: u64,
    /// Seed of the couriers' answers and times.
    pub chance: u64,
}

impl Default for Conditions {
    fn default() -> Self {
        Self {
            weights: city_weights(),
            terms: DispatchTerms::default(),
            announce: true,
            auto_accept: false,
            learns: true,
            uncertain: true,
            declines_permille: 0,
            effort: 5_000,
            round: ROUND_DELIVERIES,
            moves_every: 1,
            stops_on_way: true,
            rests: false,
            seed: 1,
            chance: 0,
        }
    }
}
