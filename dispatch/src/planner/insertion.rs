//! Finds the cheapest position for a delivery in the routes of all couriers.

use super::input::Travel;
use super::route::{Leg, Route};
use super::{NOBODY, Planner};
use domain::position::{Position, metres_between};

/// Number of nearest couriers for whom the full cost of taking a delivery is compared. Farther
/// couriers are checked only if they could shorten a customer's wait, not because of other costs.
const COMPARED: usize = 32;
/// Saving in milliseconds that a courier beyond the `COMPARED` nearest must be able to bring to be
/// checked. It grows by this amount with each further courier, so that a large city is not searched
/// for a slightly faster vehicle.
const WORTH_A_LOOK: i64 = 1_000;

/// Cheapest way found to insert a delivery into a route: the courier, and the added cost.
#[derive(Clone, Copy, Debug)]
pub(super) struct Insertion {
    /// Cost that the delivery adds to the plan in this position.
    pub(super) delta: i64,
    /// Lowest cost of inserting the delivery into the route of any other courier, if the search was
    /// asked for it.
    pub(super) second: i64,
    second_courier: u32,
    pub(super) courier: u32,
    pub(super) route: Route,
}

impl Insertion {
    /// Extra cost if the delivery went to the second best courier instead of the best one.
    pub(super) fn regret(&self) -> i64 {
        self.second - self.delta
    }

    fn offer(&mut self, delta: i64, courier: u32, route: Route) {
        if delta < self.delta {
            if self.delta < self.second {
                (self.second, self.second_courier) = (self.delta, self.courier);
            }
            (self.delta, self.courier, self.route) = (delta, courier, route);
        } else if delta < self.second {
            (self.second, self.second_courier) = (delta, courier);
        }
    }
}

/// True if two positions are at most `metres` apart. Most pairs need no exact distance.
fn is_within(a: Position, b: Position, metres: u32) -> bool {
    /// Fewest units of latitude or longitude in a metre.
    const UNITS: i64 = 89;
    let around = i64::from(a.lat_e7.abs_diff(b.lat_e7)) + i64::from(a.lng_e7.abs_diff(b.lng_e7));
    around <= i64::from(metres) * UNITS || metres_between(a, b) <= i64::from(metres)
}

impl Planner {
    /// Whether a courier may carry a delivery. This does not check the length of the ride.
    pub(super) fn suits(&self, courier: u32, job: u32, travel: &impl Travel) -> bool {
        let (who, what) = (&self.couriers[courier as usize], &self.jobs[job as usize]);
        let is_in_reach = || {
            let ends = travel.position(who.place).zip(travel.position(what.pickup));
            ends.is_none_or(|(from, to)| is_within(from, to, who.reach_m))
        };
        self.open[courier as usize]
            && what.needs & !who.skills == 0
            && !what.declined_by.contains(&who.id)
            && is_in_reach()
    }

    /// Finds the cheapest position for a delivery without a route, if it adds less than `limit` to
    /// the cost of the plan. The search ends when no remaining courier can be cheaper, so the
    /// result is exact among the [`COMPARED`] nearest couriers.
    pub(super) fn best(&mut self, job: u32, limit: i64, travel: &impl Travel) -> Insertion {
        self.best_two(job, [limit, i64::MIN], travel)
    }

    /// Finds the cheapest position for a delivery in any route. Also finds the lowest cost with any
    /// other courier, if that is below `second`.
    pub(super) fn best_two(
        &mut self,
        job: u32,
        [delta, second]: [i64; 2],
        travel: &impl Travel,
    ) -> Insertion {
        let (courier, second_courier, route) = (NOBODY, NOBODY, Route::default());
        let mut best = Insertion { delta, second, second_courier, courier, route };
        let load = self.field.loads[job as usize];
        let (rides, shortest) = self.rides(job, travel);
        let work = self.field.work_of_trip(&load, shortest);
        // Largest part of a cost so far that is not a customer's time.
        let mut forgone = 0;
        for rank in 0.. {
            let Some((there, courier)) = self.fleet.ranked(job, rank, &self.field, travel) else {
                break;
            };
            let enough = best.delta.max(best.second);
            let floor = self.field.direct(&load, there, shortest);
            let further = rank.checked_sub(COMPARED);
            if floor + further.map_or(0, |by| forgone + by as i64 * WORTH_A_LOOK) >= enough {
                break;
            }
            let start = &self.field.starts[courier as usize];
            forgone = forgone.max(start.reluctance(&load) + work);
            let bound = self.field.bound_from(start, &load, there, rides[start.vehicle as usize]);
            if bound.is_some_and(|bound| bound < enough)
                && self.suits(courier, job, travel)
                && let Some((delta, route)) = self.cheapest(courier, job, travel)
            {
                best.offer(delta, courier, route);
            }
        }
        best
    }

    /// Updates the best and second best insertion of a delivery, after another delivery was added
    /// to the route of courier `changed`.
    pub(super) fn look_again(
        &mut self,
        job: u32,
        known: &mut Insertion,
        changed: u32,
        travel: &impl Travel,
    ) {
        if [known.courier, known.second_courier].contains(&changed) {
            let limit = self.unplanned_cost(job);
            *known = self.best_two(job, [limit, limit], travel);
            return;
        }
        let bound =
            self.field.bound(changed, job, travel).filter(|_| self.suits(changed, job, travel));
        if bound.is_some_and(|bound| bound < known.second)
            && let Some((delta, route)) = self.cheapest(changed, job, travel)
        {
            known.offer(delta, changed, route);
        }
    }

    /// Returns the travel time from a delivery's restaurant to its customer for each vehicle in
    /// use, and the shortest of these times. In seconds.
    pub(super) fn rides(&self, job: u32, travel: &impl Travel) -> ([i32; 4], i32) {
        let load = &self.field.loads[job as usize];
        let mut rides = [86_400; 4];
        for vehicle in &self.fleet.vehicles {
            rides[*vehicle as usize] = self.field.way(load.pickup, load.drop, *vehicle, travel);
        }
        (rides, rides.into_iter().fold(i32::MAX, i32::min))
    }

    /// Finds the cheapest position for a delivery in one courier's route. Returns its additional
    /// cost and the new route.
    pub(super) fn cheapest(
        &mut self,
        courier: u32,
        job: u32,
        travel: &impl Travel,
    ) -> Option<(i64, Route)> {
        let route = self.routes[courier as usize];
        if route.is_full() {
            return None;
        }
        let counter = self.field.loads[job as usize].pickup;
        let before = self.costs[courier as usize];
        let mut best: Option<(i64, Route)> = None;
        let mut consider = |planner: &mut Self, changed: Route| {
            planner.evaluations += 1;
            let Some(cost) = planner.field.price(courier, &changed, travel) else { return };
            if best.is_none_or(|(delta, _)| cost - before < delta) {
                best = Some((cost - before, changed));
            }
        };
        let (mut first, mut free_from) = (0, 0);
        for trip in route.trips() {
            let end = first + trip.len();
            if self.field.load(trip[0]).pickup == counter {
                for door in first..=end {
                    let mut changed = route;
                    changed.join(first, door, job);
                    consider(self, changed);
                }
            }
            if trip.iter().any(|leg| self.field.load(*leg).held) {
                free_from = end;
            }
            first = end;
        }
        for at in free_from..=route.legs().len() {
            if route.legs().get(at).is_none_or(|leg| leg.opens) {
                let mut changed = route;
                changed.insert(at, Leg { job, opens: true });
                consider(self, changed);
            }
        }
        best
    }

    /// Inserts a delivery at a position that [`best`](Self::best) has found.
    pub(super) fn put(&mut self, job: u32, place: &Insertion) {
        let courier = place.courier as usize;
        self.routes[courier] = place.route;
        self.costs[courier] += place.delta;
        self.owner[job as usize] = place.courier;
    }

    /// Removes a delivery from its route. Returns the cost that this saves.
    pub(super) fn take(&mut self, job: u32, travel: &impl Travel) -> i64 {
        let courier = std::mem::replace(&mut self.owner[job as usize], NOBODY);
        let Some(route) = self.routes.get_mut(courier as usize) else { return 0 };
        route.remove(job);
        let route = *route;
        self.evaluations += 1;
        let before = self.costs[courier as usize];
        // A route without one of its stops still follows all rules.
        let cost = self.field.price(courier, &route, travel).unwrap_or(before);
        self.costs[courier as usize] = cost;
        before - cost
    }
}
