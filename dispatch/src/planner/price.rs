//! Calculates the cost of a route, by visiting each stop once. Times are in whole seconds.

use super::input::{PlaceId, Travel, Weights};
use super::route::{Leg, Route};
use domain::courier::Vehicle;

/// Remaining shift time, in seconds, from which a courier counts as fully available for future
/// orders. With less time left, keeping the courier free is worth proportionally less.
const USEFUL_S: i32 = 2_400;

/// Data of a delivery for the cost of a route. Times are in seconds since the planner's first
/// snapshot.
#[derive(Clone, Copy, Debug)]
pub(super) struct RouteLoad {
    pub(super) pickup: PlaceId,
    pub(super) drop: PlaceId,
    pub(super) placed: i32,
    pub(super) early: i32,
    pub(super) ready: i32,
    pub(super) promised_by: i32,
    pub(super) size: u32,
    /// Whether the delivery is offered or accepted. It then stays with its courier.
    pub(super) held: bool,
    /// Latest arrival at the customer for an offered or accepted delivery. Other deliveries on the
    /// route must not delay it further.
    pub(super) latest_door: i32,
    /// Rough travel time from the customer back to the restaurants, in seconds. 0 unless couriers
    /// are so scarce that the planner adds a cost for their working time.
    pub(super) back: i32,
}

/// A courier's starting place, availability, capacity and vehicle, as needed to compute the cost of
/// a route.
#[derive(Clone, Copy, Debug)]
pub(super) struct RouteStart {
    pub(super) place: PlaceId,
    pub(super) arrives: i32,
    pub(super) free: i32,
    pub(super) shift_end: i32,
    pub(super) capacity: u32,
    pub(super) orders: usize,
    pub(super) vehicle: Vehicle,
    pub(super) longest_ride: i32,
    /// Extra cost of giving a delivery to a courier who has already earned the guaranteed pay, so
    /// that couriers who have not are preferred.
    pub(super) paid: i64,
    /// Rough travel time from the courier's starting place to the restaurants, in seconds. 0 unless
    /// couriers are so scarce that the planner adds a cost for their working time.
    pub(super) back: i32,
    /// Extra cost of giving a delivery to this courier, for taking them away from expected future
    /// orders.
    pub(super) needed: i64,
}

/// All deliveries, couriers and weights that are needed to compute the cost of routes.
#[derive(Clone, Debug)]
pub(super) struct Field {
    pub(super) loads: Vec<RouteLoad>,
    pub(super) starts: Vec<RouteStart>,
    pub(super) weights: Weights,
    /// Cost of each second that a courier works during the shift. 0 unless couriers are scarce.
    pub(super) work_permille: i64,
}

/// Delivery on a route, with its times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct TimedDelivery {
    pub(super) job: u32,
    /// Time at which the courier has the food.
    pub(super) pickup: i32,
    pub(super) door: i32,
}

/// Valid route with its cost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct PricedRoute {
    /// Cost, measured in milliseconds of a customer's waiting time.
    pub(super) cost: i64,
    pub(super) free: i32,
    pub(super) place: PlaceId,
}

impl RouteStart {
    /// Cost of giving a delivery to this courier rather than to another who is equally fast. A
    /// courier whose shift ends soon is of little use to future orders.
    pub(super) fn reluctance(&self, load: &RouteLoad) -> i64 {
        let left = (self.shift_end - load.ready).clamp(0, USEFUL_S);
        self.paid + self.needed * i64::from(left) / i64::from(USEFUL_S)
    }

    /// Seconds from `from` to `to` that lie before the end of the courier's shift.
    fn in_shift(&self, from: i32, to: i32) -> i32 {
        (to.min(self.shift_end) - from).max(0)
    }
}

impl Field {
    /// Cost of a route. `None` if it breaks a hard rule.
    pub(super) fn price(&self, courier: u32, route: &Route, travel: &impl Travel) -> Option<i64> {
        self.walk(courier, route, travel, |_| ()).map(|priced| priced.cost)
    }

    /// Visits the stops of a route in order, and calls `visit` for each delivery. Hard rules apply
    /// only to trips with a delivery that another courier could take. Other trips are carried out
    /// even if they are late.
    pub(super) fn walk(
        &self,
        courier: u32,
        route: &Route,
        travel: &impl Travel,
        mut visit: impl FnMut(TimedDelivery),
    ) -> Option<PricedRoute> {
        let start = &self.starts[courier as usize];
        let weights = &self.weights;
        let (mut place, mut time, mut arrived) = (start.place, start.free, start.arrives);
        let (mut cost, mut work, mut back) = (0, 0, start.back);
        for trip in route.trips() {
            let counter = self.load(trip[0]).pickup;
            let way = self.way(place, counter, start.vehicle, travel);
            // A courier who is already at the counter has walked in before.
            let stands = if place == counter { arrived } else { time };
            let there = time.max(stands + way + weights.walk_in_s);
            let mut pickup = there;
            let (mut size, mut open) = (0_u32, false);
            for leg in trip {
                let load = self.load(*leg);
                pickup = pickup.max(load.ready);
                size = size.saturating_add(load.size);
                open |= !load.held;
            }
            let is_too_much = size > start.capacity || trip.len() > start.orders;
            if open && (pickup > start.shift_end || is_too_much) {
                return None;
            }
            time = pickup + weights.hand_over_s;
            place = counter;
            for leg in trip {
                let load = self.load(*leg);
                let ride = self.way(place, load.drop, start.vehicle, travel);
                let door = time + ride + weights.door_in_s;
                if load.held && door > load.latest_door {
                    return None;
                }
                cost += self.cost(load, pickup, door) + self.risk(load, there);
                cost += start.reluctance(load);
                if !leg.opens && weights.ride_permille > 0 {
                    let alone = self.way(counter, load.drop, start.vehicle, travel);
                    let longer = door - pickup - weights.hand_over_s - weights.door_in_s - alone;
                    let longer = (longer - weights.ride_grace_s).max(0);
                    cost += i64::from(longer) * weights.ride_permille;
                }
                visit(TimedDelivery { job: leg.job, pickup, door });
                time = door + weights.door_out_s;
                place = load.drop;
            }
            // Time to spare counts half, because a later order may still fit into it.
            work += start.in_shift(pickup - way - weights.walk_in_s, time) + (pickup - there) / 2;
            back = self.load(trip[trip.len() - 1]).back;
            arrived = time;
        }
        work += start.in_shift(time, time + back);
        work -= start.in_shift(start.free, start.free + start.back);
        cost += i64::from(work) * self.work_permille;
        Some(PricedRoute { cost, free: time, place })
    }

    /// Cost of one customer's waiting time.
    #[inline]
    pub(super) fn cost(&self, load: &RouteLoad, pickup: i32, door: i32) -> i64 {
        let weights = &self.weights;
        let late = i64::from((door - load.promised_by).max(0));
        let tight = i64::from((door - load.promised_by + weights.late_lead_s).max(0));
        let waits = i64::from((pickup - load.ready).max(0));
        let starves = i64::from((pickup - load.ready - weights.patience_s).max(0));
        let impatience = match starves {
            0 => 0,
            _ => starves * starves * 1_000 / i64::from(weights.impatience_s.max(1)),
        };
        i64::from(door - load.placed) * 1_000
            + tight * weights.late_permille
            + late.min(1) * weights.broken_promise_s * 1_000
            + waits * weights.stale_food_permille
            + impatience
    }

    /// Cost of the risk that the food is ready earlier than expected and waits for a courier who
    /// reaches the restaurant at the time `there`.
    fn risk(&self, load: &RouteLoad, there: i32) -> i64 {
        i64::from(there.clamp(load.early, load.ready) - load.early)
            * self.weights.early_food_permille
    }

    /// Cost of a delivery on a trip of its own, if the courier is at the restaurant at the time
    /// `there` and the ride takes `ride` seconds. A later arrival or a longer ride never lowers the
    /// cost.
    #[inline]
    pub(super) fn direct(&self, load: &RouteLoad, there: i32, ride: i32) -> i64 {
        let pickup = there.max(load.ready);
        let door = pickup + self.weights.hand_over_s + ride + self.weights.door_in_s;
        self.cost(load, pickup, door) + self.risk(load, there)
    }

    /// Typical cost of the courier's working time for a delivery on a trip of its own: the stops,
    /// the ride and the way back to the restaurants.
    pub(super) fn work_of_trip(&self, load: &RouteLoad, ride: i32) -> i64 {
        let weights = &self.weights;
        let stops =
            weights.walk_in_s + weights.hand_over_s + weights.door_in_s + weights.door_out_s;
        i64::from(stops + ride + load.back) * self.work_permille
    }

    /// Earliest time at which a courier without other work can be at a restaurant's counter.
    pub(super) fn at_counter(&self, courier: u32, counter: PlaceId, travel: &impl Travel) -> i32 {
        let start = &self.starts[courier as usize];
        let way = self.way(start.place, counter, start.vehicle, travel);
        let stands = if start.place == counter { start.arrives } else { start.free };
        start.free.max(stands + way + self.weights.walk_in_s)
    }

    /// Returns the lowest cost that a delivery can add to any route of a courier. It is the cost if
    /// the courier has nothing else to do, because additional stops never make a courier faster.
    /// The cost of the courier's working time is left out. `None` if the courier cannot take the
    /// delivery.
    pub(super) fn bound(&self, courier: u32, job: u32, travel: &impl Travel) -> Option<i64> {
        let (start, load) = (&self.starts[courier as usize], &self.loads[job as usize]);
        let there = self.at_counter(courier, load.pickup, travel);
        self.bound_from(start, load, there, self.way(load.pickup, load.drop, start.vehicle, travel))
    }

    /// Lowest cost that a delivery can add to a courier's route, like [`bound`](Self::bound), but
    /// from travel times that are already known.
    #[inline]
    pub(super) fn bound_from(
        &self,
        start: &RouteStart,
        load: &RouteLoad,
        there: i32,
        ride: i32,
    ) -> Option<i64> {
        let able = there.max(load.ready) <= start.shift_end
            && load.size <= start.capacity
            && ride <= start.longest_ride;
        able.then(|| self.direct(load, there, ride) + start.reluctance(load))
    }

    /// Whether the courier's vehicle allows the length of the ride.
    pub(super) fn reaches(&self, courier: u32, job: u32, travel: &impl Travel) -> bool {
        let (start, load) = (&self.starts[courier as usize], &self.loads[job as usize]);
        self.way(load.pickup, load.drop, start.vehicle, travel) <= start.longest_ride
    }

    /// Returns the times of a delivery if the courier has nothing else to do.
    pub(super) fn alone(&self, courier: u32, job: u32, travel: &impl Travel) -> TimedDelivery {
        let (start, load) = (&self.starts[courier as usize], &self.loads[job as usize]);
        let weights = &self.weights;
        let pickup = self.at_counter(courier, load.pickup, travel).max(load.ready);
        let ride = self.way(load.pickup, load.drop, start.vehicle, travel);
        TimedDelivery { job, pickup, door: pickup + weights.hand_over_s + ride + weights.door_in_s }
    }

    #[inline]
    pub(super) fn load(&self, leg: Leg) -> &RouteLoad {
        &self.loads[leg.job as usize]
    }

    #[inline]
    pub(super) fn way(&self, a: PlaceId, b: PlaceId, by: Vehicle, travel: &impl Travel) -> i32 {
        // No delivery takes longer than a day. The limit also prevents overflows in sums of days.
        if a == b { 0 } else { travel.seconds(a, b, by).clamp(0, 86_400) }
    }
}
