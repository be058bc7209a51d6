//! Decides which actions are due now. Everything else in a plan can still change.

use super::input::{JobState, PlaceId, Travel};
use super::route::{Leg, Route};
use super::{NOBODY, Planner};
use domain::ids::{CourierId, DeliveryId};
use domain::time::Timestamp;

/// Couriers who are at most this many seconds from the counter can still exchange orders.
const AT_COUNTER_S: i32 = 120;

/// Id of a delivery, with its fence: a number that rises whenever its courier changes.
pub type FencedDelivery = (DeliveryId, u32);

/// Action to propose as a command. The command is rejected if a fence or version in it is outdated.
/// It is then not repeated, because the next snapshot gives a new plan.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Intent {
    /// Offer a trip to a courier.
    Offer(Offer),
    /// Add deliveries to a trip that a courier is about to pick up.
    Join(Join),
    /// Exchange the deliveries of two couriers at the same counter.
    Swap(Swap),
    /// Withdraw an offer, because another courier is much better.
    Withdraw(Withdraw),
    /// Suggest a better waiting place to an idle courier.
    Suggest(Suggest),
}

/// Offer of several deliveries to a courier, who accepts all or none of them. They are in the order
/// of delivery.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    /// Courier who gets the offer.
    pub courier: CourierId,
    /// Version of the courier's data in the snapshot.
    pub version: u64,
    /// Offered deliveries.
    pub deliveries: Vec<FencedDelivery>,
    /// Place of the pickup.
    pub pickup: PlaceId,
    /// Latest time to leave.
    pub leave_by: Timestamp,
}

/// Additional deliveries for a courier who is at the counter or close to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Join {
    /// Id of the courier.
    pub courier: CourierId,
    /// Version of the courier's data in the snapshot.
    pub version: u64,
    /// Additional deliveries.
    pub deliveries: Vec<FencedDelivery>,
}

/// Exchange of deliveries between two couriers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Swap {
    /// Both couriers, with their versions and the deliveries that they give away.
    pub sides: [(CourierId, u64, Vec<FencedDelivery>); 2],
}

/// Offer that must no longer be accepted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Withdraw {
    /// Courier who got the offer.
    pub courier: CourierId,
    /// Version of the courier's data in the snapshot.
    pub version: u64,
    /// Offered delivery.
    pub delivery: FencedDelivery,
}

/// Better waiting place for an idle courier. It is optional, and nothing depends on it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suggest {
    /// Id of the courier.
    pub courier: CourierId,
    /// Version of the courier's data in the snapshot.
    pub version: u64,
    /// Suggested place.
    pub place: PlaceId,
}

impl Planner {
    /// Actions that are due now. Offers and additional deliveries come first, then exchanges,
    /// withdrawals and waiting places. Each waiting place is returned only once.
    pub fn due(&mut self, travel: &impl Travel) -> Vec<Intent> {
        let mut intents = Vec::new();
        let mut settled = Vec::new();
        for courier in 0..self.couriers.len() as u32 {
            let route = self.routes[courier as usize];
            if route.is_empty() {
                continue;
            }
            let held = |trip: &&[Leg]| trip.iter().any(|leg| self.field.load(*leg).held);
            let sure: usize = route.trips().take_while(held).map(<[Leg]>::len).sum();
            self.join(courier, &route, travel, &mut intents);
            let Some(trip) = route.trips().find(|trip| !held(trip)) else { continue };
            let since = self.settled_since(courier, trip);
            settled.push((self.couriers[courier as usize].id, self.named(trip[0].job).0, since));
            if self.now >= since + self.field.weights.settled_s {
                let offer = self.offer(courier, &route.legs()[..sure], trip, travel);
                intents.extend(offer.map(Intent::Offer));
            }
        }
        self.settled = settled;
        self.swaps(travel, &mut intents);
        self.withdrawals(travel, &mut intents);
        intents.extend(std::mem::take(&mut self.suggestions).into_iter().map(Intent::Suggest));
        intents
    }

    /// Returns the time since which this trip has been the courier's next one.
    fn settled_since(&self, courier: u32, trip: &[Leg]) -> i32 {
        let id = self.couriers[courier as usize].id;
        let first = self.named(trip[0].job).0;
        let known = self.settled.binary_search_by_key(&id, |(known, ..)| *known);
        let since = known.ok().filter(|at| self.settled[*at].1 == first);
        since.map_or(self.now, |at| self.settled[at].2)
    }

    /// Adds open deliveries to an accepted or offered trip when the courier is about to pick it up.
    fn join(&self, who: u32, route: &Route, travel: &impl Travel, intents: &mut Vec<Intent>) {
        let Some(trip) = route.trips().next() else { return };
        let (held, open): (Vec<Leg>, Vec<Leg>) =
            trip.iter().partition(|leg| self.field.load(**leg).held);
        if held.is_empty() || open.is_empty() {
            return;
        }
        let mut pickup = i32::MAX;
        self.field.walk(who, route, travel, |carried| pickup = pickup.min(carried.pickup));
        if pickup <= self.now + self.field.weights.answer_s {
            let courier = &self.couriers[who as usize];
            intents.push(Intent::Join(Join {
                courier: courier.id,
                version: courier.version,
                deliveries: open.iter().map(|leg| self.named(leg.job)).collect(),
            }));
        }
    }

    /// Creates the offer of a trip. `None` unless the courier must leave now to be on time for the
    /// food.
    fn offer(&self, who: u32, sure: &[Leg], trip: &[Leg], travel: &impl Travel) -> Option<Offer> {
        let (courier, start) = (&self.couriers[who as usize], &self.field.starts[who as usize]);
        let weights = &self.field.weights;
        let mut before = Route::default();
        for leg in sure {
            before.insert(before.legs().len(), *leg);
        }
        let from = self.field.walk(who, &before, travel, |_| ())?;
        if from.free > self.now + weights.answer_s {
            return None;
        }
        let last = trip.iter().map(|leg| self.field.load(*leg)).max_by_key(|load| load.ready)?;
        let unsure = i64::from(last.ready - last.early) * weights.slack_permille / 1_000;
        let refused = 1_000 - i64::from(courier.accepts_permille.min(1_000));
        let lead = i64::from(weights.answer_s) + refused * i64::from(weights.offer_s) / 1_000;
        let lead = (lead + unsure).min(i64::from(weights.longest_lead_s)) as i32;
        let leave_by = if from.place == last.pickup {
            last.ready.max(start.arrives + weights.walk_in_s) - lead
        } else {
            let way = self.field.way(from.place, last.pickup, start.vehicle, travel);
            last.ready - weights.walk_in_s - way - lead
        };
        (self.now >= leave_by).then(|| Offer {
            courier: courier.id,
            version: courier.version,
            deliveries: trip.iter().map(|leg| self.named(leg.job)).collect(),
            pickup: last.pickup,
            leave_by: self.moment(leave_by),
        })
    }

    /// Finds exchanges between couriers who meet at one counter.
    fn swaps(&mut self, travel: &impl Travel, intents: &mut Vec<Intent>) {
        let mut there: Vec<(PlaceId, u32)> = Vec::new();
        for (courier, route) in self.routes.iter().enumerate() {
            let Some(trip) = route.trips().next() else { continue };
            let promised = trip
                .iter()
                .all(|leg| matches!(self.jobs[leg.job as usize].state, JobState::Promised { .. }));
            let (start, counter) = (&self.field.starts[courier], self.field.load(trip[0]).pickup);
            let way = self.field.way(start.place, counter, start.vehicle, travel);
            if promised && start.free + way <= self.now + AT_COUNTER_S {
                there.push((counter, courier as u32));
            }
        }
        there.sort_unstable();
        for meeting in there.chunk_by(|a, b| a.0 == b.0) {
            let mut free: Vec<u32> = meeting.iter().map(|(_, courier)| *courier).collect();
            while let Some(one) = free.pop() {
                let other = free.iter().position(|other| self.better_swapped(one, *other, travel));
                if let Some(at) = other {
                    let sides = [one, free.swap_remove(at)].map(|who| {
                        let courier = &self.couriers[who as usize];
                        let trip = self.routes[who as usize].trips().next().unwrap_or_default();
                        let gives = trip.iter().map(|leg| self.named(leg.job)).collect();
                        (courier.id, courier.version, gives)
                    });
                    intents.push(Intent::Swap(Swap { sides }));
                }
            }
        }
    }

    /// Whether two couriers should exchange their first trips. An exchange must not make an
    /// accepted delivery later than its promised window.
    fn better_swapped(&mut self, one: u32, other: u32, travel: &impl Travel) -> bool {
        let routes = [one, other].map(|who| self.routes[who as usize]);
        let first = |route: &Route| route.trips().next().map_or(0, <[Leg]>::len);
        let ends = [first(&routes[0]), first(&routes[1])];
        let mut gain = -self.field.weights.change_of_mind_s * 1_000;
        for (who, own, others) in [(one, 0, 1), (other, 1, 0)] {
            let taken = &routes[others].legs()[..ends[others]];
            let rest = &routes[own].legs()[ends[own]..];
            if taken.len() + rest.len() > super::route::MAX_LEGS
                || !taken.iter().all(|leg| {
                    self.suits(who, leg.job, travel) && self.field.reaches(who, leg.job, travel)
                })
            {
                return false;
            }
            let mut route = Route::default();
            for leg in taken.iter().chain(rest) {
                route.insert(route.legs().len(), *leg);
            }
            // Treated as open deliveries, these are checked against the capacity and the end of the
            // shift.
            let mut late = false;
            self.set_held(taken, false);
            let priced = self.field.walk(who, &route, travel, |carried| {
                late |= carried.door > self.field.loads[carried.job as usize].latest_door;
            });
            self.set_held(taken, true);
            self.evaluations += 1;
            let Some(priced) = priced.filter(|_| !late) else { return false };
            gain += self.costs[who as usize] - priced.cost;
        }
        gain > 0
    }

    fn set_held(&mut self, legs: &[Leg], held: bool) {
        for leg in legs {
            self.field.loads[leg.job as usize].held = held;
        }
    }

    /// Withdraws unanswered offers if another courier is much better now.
    fn withdrawals(&mut self, travel: &impl Travel, intents: &mut Vec<Intent>) {
        for job in 0..self.jobs.len() as u32 {
            let JobState::Offered { courier: id } = self.jobs[job as usize].state else { continue };
            let asked = self.owner[job as usize];
            if asked == NOBODY {
                continue;
            }
            let old = (self.routes[asked as usize], self.costs[asked as usize]);
            self.field.loads[job as usize].held = false;
            let saved = self.take(job, travel);
            let enough = saved - self.field.weights.change_of_mind_s * 1_000;
            let place = self.best(job, enough, travel);
            self.field.loads[job as usize].held = true;
            (self.routes[asked as usize], self.costs[asked as usize]) = old;
            self.owner[job as usize] = asked;
            if place.courier != NOBODY && place.courier != asked {
                intents.push(Intent::Withdraw(Withdraw {
                    courier: id,
                    version: self.couriers[asked as usize].version,
                    delivery: self.named(job),
                }));
            }
        }
    }

    fn named(&self, job: u32) -> FencedDelivery {
        let job = &self.jobs[job as usize];
        (job.delivery, job.fence)
    }
}
