//! Plays a day as a city runs it, or with the planner alone under the benchmark's rules.

use crate::forecast;
use crate::instance::Instance;
use crate::stopwatch::{Tick, timed};
use dispatch::planner::{
    Courier, FencedDelivery, Intent, JobState, Offer, PlaceId, Planner, PlannerJob, ReadyTime,
    Snapshot, StopKind,
};
use dispatch::simulation::{self, Conditions, Day, DayResults, Forecast, moment, name, number};
use domain::courier::Vehicle;
use domain::ids::{CourierId, DeliveryId};
use std::collections::{BTreeMap, BTreeSet};

/// Time during which a courier is not offered an order again after declining it, in minutes.
const COOL_DOWN: i32 = 10;
/// Time before the start of a shift from which the planner is told of it, in minutes.
const AHEAD: i32 = 120;

/// Conditions of a run.
#[derive(Clone, Debug)]
pub struct DayConditions {
    pub day: Conditions,
    /// True if the day is played as a city runs it. False for the planner alone.
    pub city: bool,
    /// True if every second courier stays at home.
    pub half: bool,
    /// Most orders on a trip. `None` for a city's default, or any number with the planner alone.
    pub orders: Option<u32>,
    /// Whether couriers go to a restaurant without accepting an order first, and are given the most
    /// suitable one at its counter.
    pub choose_at_counter: bool,
}

struct PlannerAlone<'a> {
    instance: &'a Instance,
    world: &'a DayConditions,
    day: Day<'a>,
    declined: BTreeMap<(usize, usize), i32>,
}

/// Simulates a whole day. Also returns the computing time of each round of planning.
pub fn play(instance: &Instance, world: &DayConditions) -> (DayResults, Vec<Tick>) {
    let (scenario, mut rules, mut ticks) = (instance.scenario(), world.day.clone(), Vec::new());
    if world.city {
        rules.terms.scooter.orders = world.orders.unwrap_or(rules.terms.scooter.orders);
        let diary = simulation::play(&scenario, &rules, |round| {
            ticks.push(timed(round).1);
            true
        });
        return (diary.expect("no round gives up"), ticks);
    }
    let day = Day::new(&scenario, &rules);
    let mut alone = PlannerAlone { instance, world, day, declined: BTreeMap::new() };
    let mut planner = Planner::new(rules.seed, rules.weights.clone());
    for now in 0..=instance.shifts.iter().map(|shift| shift.off).max().unwrap_or(0) {
        alone.day.begin(now);
        let (snapshot, placed) = (alone.snapshot(), alone.day.placed);
        planner.prefer(alone.below_guarantee());
        let foresees = rules.moves_every > 0 && now % rules.moves_every == 0;
        let demand = foresees.then(|| forecast::demand(instance, placed, now, rules.uncertain));
        let (intents, tick) = timed(|| {
            planner.sync(&snapshot, instance);
            planner.insert_open(instance);
            planner.improve(instance, rules.effort);
            if let Some(demand) = &demand {
                planner.foresee(demand, instance);
            }
            planner.due(instance)
        });
        ticks.push(tick);
        alone.follow(intents);
        alone.pick_up(&planner);
        alone.day.go_on(|id| planner.plan(id, instance).first().map(|stop| stop.place));
    }
    (alone.day.diary, ticks)
}

impl PlannerAlone<'_> {
    fn snapshot(&mut self) -> Snapshot {
        let forecast = self.world.day.uncertain.then(|| Forecast::new(&self.day));
        let mut jobs = Vec::new();
        for order in (0..self.day.placed).filter(|order| self.day.diary.delivered[*order].is_none())
        {
            // Couriers cannot pick up after their shift, so their accepted orders are open again.
            let holder = self.day.promised[order];
            self.day.promised[order] =
                holder.filter(|courier| self.instance.shifts[*courier].off >= self.day.now);
            let ready = match &forecast {
                Some(forecast) => forecast.ready(&self.instance.orders[order]),
                None => ReadyTime::at(moment(self.instance.orders[order].ready)),
            };
            jobs.push(self.job(order, ready));
        }
        let couriers = (0..self.day.fleet.len()).filter(|courier| {
            let shift = &self.instance.shifts[*courier];
            shift.off >= self.day.now && shift.on <= self.day.now + AHEAD
        });
        let couriers = couriers.map(|courier| self.courier(courier)).collect();
        Snapshot { now: moment(self.day.now), jobs, couriers }
    }

    /// Couriers on duty who would not exceed their guaranteed pay with one more order, so that the
    /// order costs no extra pay.
    fn below_guarantee(&self) -> BTreeSet<CourierId> {
        let below = self.instance.shifts.iter().zip(&self.day.fleet).enumerate();
        let below = below.filter(|(_, (shift, state))| {
            let guaranteed = f64::from(shift.off - shift.on) / 60.0 * self.instance.pay_per_hour;
            (shift.on - AHEAD..=shift.off).contains(&self.day.now)
                && f64::from(state.delivered + 1) * self.instance.pay_per_order <= guaranteed
        });
        below.map(|(courier, _)| CourierId(name(courier))).collect()
    }

    fn job(&self, number: usize, ready: ReadyTime) -> PlannerJob {
        let order = &self.instance.orders[number];
        let refusals = self.declined.range((number, 0)..=(number, usize::MAX));
        let declined_by = refusals.filter(|(_, until)| **until > self.day.now);
        PlannerJob {
            delivery: DeliveryId(name(number)),
            fence: self.day.fences[number],
            pickup: PlaceId(order.restaurant as u32),
            drop: self.instance.door(number),
            placed_at: moment(order.placed),
            ready,
            promised_by: moment(order.placed + self.instance.target),
            size: 1,
            needs: 0,
            declined_by: declined_by.map(|((_, courier), _)| CourierId(name(*courier))).collect(),
            state: match self.day.promised[number] {
                Some(courier) => JobState::Promised { courier: CourierId(name(courier)) },
                None => JobState::Open,
            },
        }
    }

    fn courier(&self, number: usize) -> Courier {
        let (state, shift) = (&self.day.fleet[number], &self.instance.shifts[number]);
        Courier {
            id: CourierId(name(number)),
            version: state.version,
            place: state.place,
            arrives_at: moment(state.arrives.max(-10_000)),
            free_at: moment(state.free),
            seen_at: moment(self.day.now),
            shift_end: moment(shift.off),
            capacity: u32::MAX,
            orders: self.world.orders.unwrap_or(u32::MAX),
            reach_m: u32::MAX,
            vehicle: Vehicle::Scooter,
            longest_ride_s: i32::MAX,
            skills: 0,
            accepts_permille: 1_000 - self.world.day.declines_permille,
        }
    }

    fn follow(&mut self, intents: Vec<Intent>) {
        for intent in intents {
            match intent {
                Intent::Offer(offer) => self.offer(&offer),
                Intent::Join(join) => {
                    let courier = number(join.courier.0);
                    for (delivery, _) in &join.deliveries {
                        self.day.promise(number(delivery.0), courier);
                    }
                }
                Intent::Swap(swap) => {
                    let [(one, _, ours), (other, _, theirs)] = &swap.sides;
                    let give = |this: &mut Self, gives: &[FencedDelivery], to: CourierId| {
                        for (delivery, _) in gives {
                            this.day.promise(number(delivery.0), number(to.0));
                        }
                    };
                    give(self, ours, *other);
                    give(self, theirs, *one);
                }
                Intent::Suggest(suggest) => {
                    self.day.fleet[number(suggest.courier.0)].heading = Some(suggest.place);
                }
                // Couriers answer immediately here, so there is no open offer to withdraw.
                Intent::Withdraw(_) => {}
            }
        }
    }

    fn offer(&mut self, offer: &Offer) {
        let courier = number(offer.courier.0);
        let state = self.day.fleet[courier];
        if state.free > self.day.now {
            // The offer is early. It can wait until the courier is free, because answers take no
            // time here.
            return;
        }
        let orders = offer.deliveries.iter().map(|(delivery, _)| number(delivery.0));
        let sets_off = state.place != offer.pickup;
        if sets_off || !self.world.choose_at_counter {
            if self.day.declines() {
                for order in orders {
                    self.declined.insert((order, courier), self.day.now + COOL_DOWN);
                }
                return;
            }
            self.day.fleet[courier].version += 1;
        }
        if !self.world.choose_at_counter {
            orders.for_each(|order| self.day.promise(order, courier));
        }
        if sets_off {
            self.day.go(courier, offer.pickup);
        }
    }

    /// Couriers at a counter pick up their next trip if all of its orders are ready.
    fn pick_up(&mut self, planner: &Planner) {
        for courier in 0..self.day.fleet.len() {
            let (state, shift) = (self.day.fleet[courier], &self.instance.shifts[courier]);
            let in_time = self.day.at_counter(courier, state.arrives).max(state.free).max(shift.on)
                ..=shift.off;
            if state.place.0 as usize >= self.instance.restaurants.len()
                || !in_time.contains(&self.day.now)
            {
                continue;
            }
            let next = planner.plan(CourierId(name(courier)), self.instance).into_iter().next();
            let Some(stop) = next.filter(|stop| stop.place == state.place) else { continue };
            let StopKind::PickUp(deliveries) = stop.kind else { continue };
            let orders: Vec<usize> = deliveries.iter().map(|id| number(id.0)).collect();
            let theirs = |order: &usize| {
                let promised = self.day.promised[*order];
                promised == Some(courier) || promised.is_none() && self.world.choose_at_counter
            };
            let ready = |order: &usize| self.instance.orders[*order].ready <= self.day.now;
            if orders.iter().all(|order| theirs(order) && ready(order)) {
                self.day.deliver(courier, orders);
            }
        }
    }
}
