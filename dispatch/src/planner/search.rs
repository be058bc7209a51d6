//! Reduces the cost of a plan by moving deliveries, first one by one and then in small groups.

use super::fleet::METRES_PER_SECOND;
use super::input::Travel;
use super::insertion::Insertion;
use super::route::{Leg, Route};
use super::{NOBODY, Planner};
use domain::courier::Vehicle;

/// A delivery without a courier is assumed to arrive after this many seconds, to calculate its
/// cost.
const LATEST_S: i32 = 4 * 3_600;
/// Number of search rounds in which deliveries are moved one at a time, before groups of them are
/// moved.
const ROUNDS: u32 = 2;
/// Minimum and maximum number of deliveries that one step of the search reassigns together.
const GROUP: [usize; 2] = [2, 7];
/// The search ends after this many failed attempts to improve the plan, per delivery that can be
/// reassigned.
const TRIES: usize = 4;
/// Maximum number of other couriers with whom the search tries to swap the last trips of a
/// courier's route.
const PARTNERS: usize = 12;
/// Minimum gain of a change, in thousandths of a second. Smaller gains would make plans unstable.
const GAIN: i64 = 100;
/// The search measures its effort in evaluated routes. This many comparisons of two deliveries
/// count as one route.
const COMPARISONS_PER_ROUTE: u64 = 8;

/// Progress of the search for a cheaper plan since the last snapshot.
#[derive(Clone, Debug, Default)]
pub(super) struct Progress {
    /// Deliveries that have not been tried in this round.
    queue: Vec<u32>,
    rounds_left: u32,
    changed: bool,
    fruitless: usize,
}

/// Saved routes and assignments of deliveries to couriers. They are restored if an attempted change
/// does not make the plan cheaper.
#[derive(Default)]
struct Undo {
    routes: Vec<(u32, Route, i64)>,
    owners: Vec<(u32, u32)>,
}

/// Possible swap of the last trips of two routes: the cost that it saves, the other courier, and
/// both new routes with their costs.
type Exchange = (i64, u32, [(Route, i64); 2]);

impl Planner {
    pub(super) fn begin_search(&mut self) {
        self.search = Progress { rounds_left: ROUNDS, changed: true, ..Progress::default() };
    }

    /// Inserts each delivery without a courier into the route where it costs least, in the order in
    /// which the food is ready. Deliveries that no courier can take stay unassigned.
    pub fn insert_open(&mut self, travel: &impl Travel) {
        let mut waiting = std::mem::take(&mut self.loose);
        waiting.sort_by_key(|job| {
            let load = &self.field.loads[*job as usize];
            (load.ready, load.placed, *job)
        });
        for job in waiting {
            let place = self.best(job, self.unplanned_cost(job), travel);
            if place.courier == NOBODY {
                self.loose.push(job);
            } else {
                self.put(job, &place);
            }
        }
    }

    /// Searches for a cheaper plan until about this number of routes has been evaluated. Returns
    /// whether more time could help.
    pub fn improve(&mut self, travel: &impl Travel, evaluations: u64) -> bool {
        let until = self.evaluations.saturating_add(evaluations);
        while self.evaluations < until {
            if let Some(job) = self.next_alone() {
                let moved = self.relocate(job, travel)
                    || self.is_delayed(job, travel) && self.exchange_ends(job, travel);
                self.search.changed |= moved;
            } else if self.movable.len() < 2 || self.search.fruitless >= self.movable.len() * TRIES
            {
                return false;
            } else if self.ruin_and_recreate(travel) {
                self.search.fruitless = 0;
            } else {
                self.search.fruitless += 1;
            }
        }
        true
    }

    fn next_alone(&mut self) -> Option<u32> {
        let search = &mut self.search;
        if search.queue.is_empty() && search.rounds_left > 0 && search.changed {
            search.rounds_left -= 1;
            search.changed = false;
            search.queue.clone_from(&self.movable);
            self.random.shuffle(&mut search.queue);
        }
        search.queue.pop()
    }

    /// Moves one delivery to a cheaper place in any courier's route, if there is one.
    fn relocate(&mut self, job: u32, travel: &impl Travel) -> bool {
        let courier = self.owner[job as usize];
        if courier == NOBODY {
            return false;
        }
        let old = (self.routes[courier as usize], self.costs[courier as usize]);
        let saved = self.take(job, travel);
        let place = self.best(job, saved - GAIN, travel);
        if place.courier == NOBODY {
            (self.routes[courier as usize], self.costs[courier as usize]) = old;
            self.owner[job as usize] = courier;
            return false;
        }
        self.put(job, &place);
        true
    }

    /// Exchanges the end of a courier's route, from this delivery's trip on, with the end of
    /// another route, if that is cheaper.
    fn exchange_ends(&mut self, job: u32, travel: &impl Travel) -> bool {
        let one = self.owner[job as usize];
        if one == NOBODY {
            return false;
        }
        let ours = self.routes[one as usize];
        let at = ours.legs().iter().position(|leg| leg.job == job).unwrap_or_default();
        let Some(cut) = ours.cuts().take_while(|cut| *cut <= at).last() else { return false };
        let mut best: Option<Exchange> = None;
        for next in 0..PARTNERS {
            let Some((_, other)) = self.fleet.ranked(job, next, &self.field, travel) else { break };
            let theirs = self.routes[other as usize];
            if other == one || !self.may_take(other, &ours.legs()[cut..], travel) {
                continue;
            }
            let before = self.costs[one as usize] + self.costs[other as usize];
            for their_cut in theirs.cuts() {
                if !self.may_take(one, &theirs.legs()[their_cut..], travel) {
                    continue;
                }
                let new =
                    [ours.spliced(cut, &theirs, their_cut), theirs.spliced(their_cut, &ours, cut)];
                let [Some(mine), Some(yours)] = new else { continue };
                self.evaluations += 2;
                let Some(cost) = self.field.price(one, &mine, travel) else { continue };
                let Some(other_cost) = self.field.price(other, &yours, travel) else { continue };
                let saved = before - cost - other_cost;
                if saved >= best.as_ref().map_or(GAIN, |(most, ..)| most + 1) {
                    best = Some((saved, other, [(mine, cost), (yours, other_cost)]));
                }
            }
        }
        let Some((_, other, new)) = best else { return false };
        for (courier, (route, cost)) in [one, other].into_iter().zip(new) {
            for leg in route.legs() {
                self.owner[leg.job as usize] = courier;
            }
            (self.routes[courier as usize], self.costs[courier as usize]) = (route, cost);
        }
        true
    }

    /// Whether a courier may get all of these deliveries. They must suit the courier, and none of
    /// them may be offered or accepted.
    fn may_take(&self, courier: u32, legs: &[Leg], travel: &impl Travel) -> bool {
        legs.iter().all(|leg| {
            !self.field.load(*leg).held
                && self.suits(courier, leg.job, travel)
                && self.field.reaches(courier, leg.job, travel)
        })
    }

    /// Removes a few deliveries that compete for the same couriers, and inserts them again. Those
    /// with the largest cost gap between their best and second best courier come first. The result
    /// is kept if the plan gets cheaper.
    fn ruin_and_recreate(&mut self, travel: &impl Travel) -> bool {
        let seed = self.movable[self.random.below(self.movable.len())];
        if !self.is_delayed(seed, travel) {
            return false;
        }
        let out = self.related_jobs(seed, travel);
        let loose = self.loose.clone();
        let mut undo = Undo::default();
        for job in &out {
            let courier = self.owner[*job as usize];
            undo.owners.push((*job, courier));
            if courier == NOBODY {
                self.loose.retain(|other| other != job);
            } else {
                self.remember(courier, &mut undo);
                self.take(*job, travel);
            }
        }
        self.put_back(out, &mut undo, travel);
        if self.saved_since(&undo) >= GAIN {
            return true;
        }
        for (courier, route, cost) in undo.routes {
            self.routes[courier as usize] = route;
            self.costs[courier as usize] = cost;
        }
        for (job, courier) in undo.owners {
            self.owner[job as usize] = courier;
        }
        self.loose = loose;
        false
    }

    /// Amount by which the plan has become cheaper since `undo` was recorded. Negative if it costs
    /// more.
    fn saved_since(&self, undo: &Undo) -> i64 {
        let routes = undo.routes.iter().map(|(who, _, cost)| cost - self.costs[*who as usize]);
        let unplanned = |job, owner| if owner == NOBODY { self.unplanned_cost(job) } else { 0 };
        let jobs = undo
            .owners
            .iter()
            .map(|&(job, owner)| unplanned(job, owner) - unplanned(job, self.owner[job as usize]));
        routes.chain(jobs).sum()
    }

    /// Returns whether a delivery could arrive sooner if there were no other deliveries. Most
    /// cannot, and trying to improve the plan for those rarely succeeds.
    fn is_delayed(&mut self, job: u32, travel: &impl Travel) -> bool {
        self.evaluations += 1;
        let courier = self.owner[job as usize];
        let Some(route) = self.routes.get(courier as usize) else { return true };
        let load = &self.field.loads[job as usize];
        let mut cost = 0;
        self.field.walk(courier, route, travel, |timed| {
            if timed.job == job {
                cost = self.field.cost(load, timed.pickup, timed.door);
            }
        });
        let first = self.fleet.ranked(job, 0, &self.field, travel);
        let (_, shortest) = self.rides(job, travel);
        first.is_some_and(|(there, _)| self.field.direct(load, there, shortest) < cost)
    }

    /// Inserts removed deliveries into the routes again. It always takes next the delivery with the
    /// largest cost difference between its best and its second best courier.
    fn put_back(&mut self, jobs: Vec<u32>, undo: &mut Undo, travel: &impl Travel) {
        let places = jobs.into_iter().map(|job| {
            let limit = self.unplanned_cost(job);
            (job, self.best_two(job, [limit, limit], travel))
        });
        let mut places: Vec<(u32, Insertion)> = places.collect();
        while let Some(at) = (0..places.len()).max_by_key(|at| (places[*at].1.regret(), *at)) {
            let (job, place) = places.swap_remove(at);
            if place.courier == NOBODY {
                self.loose.push(job);
                continue;
            }
            self.remember(place.courier, undo);
            self.put(job, &place);
            for (job, known) in &mut places {
                self.look_again(*job, known, place.courier, travel);
            }
        }
    }

    /// Returns a delivery, and some others whose food is ready nearby at about the same time.
    fn related_jobs(&mut self, seed: u32, travel: &impl Travel) -> Vec<u32> {
        self.evaluations += self.movable.len() as u64 / COMPARISONS_PER_ROUTE;
        let [least, most] = GROUP;
        let size = (least + self.random.below(most - least + 1)).min(self.movable.len());
        let from = self.field.loads[seed as usize];
        let distance = |job: u32| {
            let load = &self.field.loads[job as usize];
            let way = match [seed, job].map(|job| self.fleet.counter(job)) {
                [Some(one), Some(other)] => one.metres_to(other) / METRES_PER_SECOND,
                _ => i64::from(self.field.way(from.pickup, load.pickup, Vehicle::Scooter, travel)),
            };
            way * 2 + i64::from(load.ready - from.ready).abs()
        };
        let others = self.movable.iter().filter(|job| **job != seed);
        let mut others: Vec<(i64, u32)> = others.map(|job| (distance(*job), *job)).collect();
        let pool = size * 2 - 1;
        if others.len() > pool {
            others.select_nth_unstable(pool);
            others.truncate(pool);
        }
        others.sort_unstable();
        self.random.shuffle(&mut others);
        let chosen = others.into_iter().map(|(_, job)| job).take(size - 1);
        std::iter::once(seed).chain(chosen).collect()
    }

    fn remember(&self, courier: u32, undo: &mut Undo) {
        if undo.routes.iter().all(|(known, ..)| *known != courier) {
            let at = courier as usize;
            undo.routes.push((courier, self.routes[at], self.costs[at]));
        }
    }

    /// Cost of leaving a delivery without a courier. It is always higher than the cost of
    /// delivering it late, however long the delivery has waited.
    pub(super) fn unplanned_cost(&self, job: u32) -> i64 {
        let late = self.now.saturating_add(LATEST_S);
        self.field.weights.unplanned_s * 1_000
            + self.field.cost(&self.field.loads[job as usize], late, late)
    }
}
