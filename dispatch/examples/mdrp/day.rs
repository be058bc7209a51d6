//! Simulates a day minute by minute. The planner learns of an order when it is placed.

mod city;
mod streets;

use crate::forecast::{self, Forecast, moment};
use crate::instance::{HALF_SERVICE, Instance};
use crate::stopwatch::{Tick, timed};
use dispatch::planner::{
    Courier, FencedDelivery, Intent, JobState, Offer, PlaceId, Planner, PlannerJob, ReadyTime,
    Snapshot, StopKind, Weights,
};
use domain::courier::Vehicle;
use domain::ids::{CourierId, DeliveryId};
use std::collections::{BTreeMap, BTreeSet};

/// Time during which a courier is not offered an order again after declining it, in minutes.
const COOL_DOWN: i32 = 10;
/// Time before the start of a shift from which the planner is told of it, in minutes.
const AHEAD: i32 = 120;

/// Longest ride to a waiting place for a courier who already has a planned delivery, in minutes. A
/// ride this short does not delay the delivery.
const SHORT_STEP: i32 = 3;

/// Conditions of the simulation, and settings of the planner.
#[derive(Clone, Debug)]
pub struct DayConditions {
    pub weights: Weights,
    /// Habits of couriers if the day is played as a city runs it. `None` for the planner alone.
    pub city: Option<CityHabits>,
    /// True if every second courier stays at home.
    pub half: bool,
    /// Most orders on a trip. `None` for a city's default, or any number with the planner alone.
    pub orders: Option<u32>,
    /// True if mean preparation times are learnt during the day. Otherwise they are known.
    pub learns: bool,
    /// Whether preparation times are known only when the food is ready.
    pub uncertain: bool,
    /// Share of offers that couriers decline, in thousandths.
    pub declines_permille: u32,
    /// Whether couriers go to a restaurant without accepting an order first, and are given the most
    /// suitable one at its counter.
    pub choose_at_counter: bool,
    /// Maximum number of routes whose cost the planner calculates in one minute.
    pub effort: u64,
    /// Most deliveries without a courier in one round of a city.
    pub round: usize,
    /// Minutes between two searches for better waiting places. 0 turns them off.
    pub moves_every: i32,
    /// Whether idle couriers stop at restaurants on the way to their waiting place. They can be
    /// sent elsewhere from there.
    pub stops_on_way: bool,
    pub seed: u64,
}

/// Choices that a city leaves to its couriers.
#[derive(Clone, Copy, Debug)]
pub struct CityHabits {
    /// True if couriers announce the start and the end of their shifts.
    pub announce: bool,
    /// True if orders may be added and exchanged without asking.
    pub auto_accept: bool,
}

/// Minute of pickup, minute of delivery and courier of a delivered order.
#[derive(Clone, Copy, Debug)]
pub struct Delivered {
    pub pickup: i32,
    pub door: i32,
    pub courier: usize,
}

/// Orders of one restaurant that were picked up together.
#[derive(Clone, Debug)]
pub struct Bundle {
    pub pickup: i32,
    pub courier: usize,
    pub orders: Vec<usize>,
}

/// Results of a simulated day.
#[derive(Clone, Debug, Default)]
pub struct DayResults {
    pub delivered: Vec<Option<Delivered>>,
    /// Minute in which a city first asked a courier for each order.
    pub offered: Vec<Option<i32>>,
    pub bundles: Vec<Bundle>,
    /// Trips of each courier: minute of departure, start and destination.
    pub moves: Vec<Vec<(i32, PlaceId, PlaceId)>>,
    /// Computing time of the planner for each minute.
    pub ticks: Vec<Tick>,
}

#[derive(Clone, Copy, Debug)]
struct SimulatedCourier {
    place: PlaceId,
    arrives: i32,
    free: i32,
    version: u64,
    /// Number of orders that this courier has delivered so far.
    delivered: u32,
    /// Waiting place that an idle courier is going to.
    heading: Option<PlaceId>,
}

struct Day<'a> {
    instance: &'a Instance,
    world: &'a DayConditions,
    means: Vec<i32>,
    now: i32,
    placed: usize,
    fleet: Vec<SimulatedCourier>,
    /// Courier who has accepted each order.
    promised: Vec<Option<usize>>,
    declined: BTreeMap<(usize, usize), i32>,
    fences: Vec<u32>,
    diary: DayResults,
    coin: u64,
}

/// Simulates a whole day.
pub fn play(instance: &Instance, world: &DayConditions) -> DayResults {
    let mut day = Day::new(instance, world);
    let end = instance.shifts.iter().map(|shift| shift.off).max().unwrap_or(0);
    if let Some(habits) = world.city {
        return city::play(day, habits, end);
    }
    let mut planner = Planner::new(world.seed, world.weights.clone());
    for now in 0..=end {
        day.begin(now);
        let snapshot = day.snapshot();
        planner.prefer(day.below_guarantee());
        let foresees = world.moves_every > 0 && now % world.moves_every == 0;
        let demand = foresees.then(|| forecast::demand(instance, day.placed, now, world.uncertain));
        let (intents, tick) = timed(|| {
            planner.sync(&snapshot, instance);
            planner.insert_open(instance);
            planner.improve(instance, world.effort);
            if let Some(demand) = &demand {
                planner.foresee(demand, instance);
            }
            planner.due(instance)
        });
        day.diary.ticks.push(tick);
        day.follow(intents);
        day.pick_up(&planner);
        day.go_on(|id| planner.plan(id, instance).first().map(|stop| stop.place));
    }
    day.diary
}

impl<'a> Day<'a> {
    fn new(instance: &'a Instance, world: &'a DayConditions) -> Self {
        let (orders, couriers) = (instance.orders.len(), instance.shifts.len());
        let state = |courier| SimulatedCourier {
            place: instance.home(courier),
            arrives: i32::MIN / 4,
            free: instance.shifts[courier].on,
            version: 0,
            delivered: 0,
            heading: None,
        };
        let diary = DayResults {
            delivered: vec![None; orders],
            offered: vec![None; orders],
            moves: vec![Vec::new(); couriers],
            ..DayResults::default()
        };
        Self {
            instance,
            world,
            means: forecast::means(instance),
            now: 0,
            placed: 0,
            fleet: (0..couriers).map(state).collect(),
            promised: vec![None; orders],
            declined: BTreeMap::new(),
            fences: vec![0; orders],
            diary,
            coin: 0x9E37_79B9_7F4A_7C15,
        }
    }

    /// Begins a minute.
    fn begin(&mut self, now: i32) {
        self.now = now;
        self.placed = self.instance.orders.partition_point(|order| order.placed <= now);
        if self.world.learns {
            self.means = forecast::means_so_far(self.instance, now);
        }
    }

    fn snapshot(&mut self) -> Snapshot {
        let forecast =
            self.world.uncertain.then(|| Forecast::new(self.instance, &self.means, self.now));
        let mut jobs = Vec::new();
        for order in (0..self.placed).filter(|order| self.diary.delivered[*order].is_none()) {
            // Couriers cannot pick up after their shift, so their accepted orders are open again.
            let holder = self.promised[order];
            self.promised[order] =
                holder.filter(|courier| self.instance.shifts[*courier].off >= self.now);
            let ready = match &forecast {
                Some(forecast) => forecast.ready(order),
                None => ReadyTime::at(moment(self.instance.orders[order].ready)),
            };
            jobs.push(self.job(order, ready));
        }
        let couriers = (0..self.fleet.len()).filter(|courier| {
            let shift = &self.instance.shifts[*courier];
            shift.off >= self.now && shift.on <= self.now + AHEAD
        });
        let couriers = couriers.map(|courier| self.courier(courier)).collect();
        Snapshot { now: moment(self.now), jobs, couriers }
    }

    /// Couriers on duty who would not exceed their guaranteed pay with one more order, so that the
    /// order costs no extra pay.
    fn below_guarantee(&self) -> BTreeSet<CourierId> {
        let below = self.instance.shifts.iter().zip(&self.fleet).enumerate();
        let below = below.filter(|(_, (shift, state))| {
            let guaranteed = f64::from(shift.off - shift.on) / 60.0 * self.instance.pay_per_hour;
            (shift.on - AHEAD..=shift.off).contains(&self.now)
                && f64::from(state.delivered + 1) * self.instance.pay_per_order <= guaranteed
        });
        below.map(|(courier, _)| CourierId(name(courier))).collect()
    }

    fn job(&self, number: usize, ready: ReadyTime) -> PlannerJob {
        let order = &self.instance.orders[number];
        let refusals = self.declined.range((number, 0)..=(number, usize::MAX));
        let declined_by = refusals.filter(|(_, until)| **until > self.now);
        PlannerJob {
            delivery: DeliveryId(name(number)),
            fence: self.fences[number],
            pickup: PlaceId(order.restaurant as u32),
            drop: self.instance.door(number),
            placed_at: moment(order.placed),
            ready,
            promised_by: moment(order.placed + self.instance.target),
            size: 1,
            needs: 0,
            declined_by: declined_by.map(|((_, courier), _)| CourierId(name(*courier))).collect(),
            state: match self.promised[number] {
                Some(courier) => JobState::Promised { courier: CourierId(name(courier)) },
                None => JobState::Open,
            },
        }
    }

    fn courier(&self, number: usize) -> Courier {
        let (state, shift) = (&self.fleet[number], &self.instance.shifts[number]);
        Courier {
            id: CourierId(name(number)),
            version: state.version,
            place: state.place,
            arrives_at: moment(state.arrives.max(-10_000)),
            free_at: moment(state.free),
            seen_at: moment(self.now),
            shift_end: moment(shift.off),
            capacity: u32::MAX,
            orders: self.world.orders.unwrap_or(u32::MAX),
            reach_m: u32::MAX,
            vehicle: Vehicle::Scooter,
            longest_ride_s: i32::MAX,
            skills: 0,
            accepts_permille: 1_000 - self.world.declines_permille,
        }
    }

    fn follow(&mut self, intents: Vec<Intent>) {
        for intent in intents {
            match intent {
                Intent::Offer(offer) => self.offer(&offer),
                Intent::Join(join) => {
                    let courier = number(join.courier.0);
                    for (delivery, _) in &join.deliveries {
                        self.promise(number(delivery.0), courier);
                    }
                }
                Intent::Swap(swap) => {
                    let [(one, _, ours), (other, _, theirs)] = &swap.sides;
                    let give = |day: &mut Self, gives: &[FencedDelivery], to: CourierId| {
                        for (delivery, _) in gives {
                            day.promise(number(delivery.0), number(to.0));
                        }
                    };
                    give(self, ours, *other);
                    give(self, theirs, *one);
                }
                Intent::Suggest(suggest) => {
                    self.fleet[number(suggest.courier.0)].heading = Some(suggest.place);
                }
                // Couriers answer immediately here, so there is no open offer to withdraw.
                Intent::Withdraw(_) => {}
            }
        }
    }

    fn offer(&mut self, offer: &Offer) {
        let courier = number(offer.courier.0);
        let state = self.fleet[courier];
        if state.free > self.now {
            // The offer is early. It can wait until the courier is free, because answers take no
            // time here.
            return;
        }
        let orders = offer.deliveries.iter().map(|(delivery, _)| number(delivery.0));
        let sets_off = state.place != offer.pickup;
        if sets_off || !self.world.choose_at_counter {
            if self.declines() {
                for order in orders {
                    self.declined.insert((order, courier), self.now + COOL_DOWN);
                }
                return;
            }
            self.fleet[courier].version += 1;
        }
        if !self.world.choose_at_counter {
            orders.for_each(|order| self.promise(order, courier));
        }
        if sets_off {
            self.go(courier, offer.pickup);
        }
    }

    fn promise(&mut self, order: usize, courier: usize) {
        self.promised[order] = Some(courier);
        self.fences[order] += 1;
    }

    fn go(&mut self, courier: usize, to: PlaceId) {
        let state = &mut self.fleet[courier];
        let there = self.now + self.instance.minutes(state.place, to);
        self.diary.moves[courier].push((self.now, state.place, to));
        *state = SimulatedCourier { place: to, arrives: there, free: there, ..*state };
    }

    /// Couriers at a counter pick up their next trip if all of its orders are ready.
    fn pick_up(&mut self, planner: &Planner) {
        for courier in 0..self.fleet.len() {
            let (state, shift) = (self.fleet[courier], &self.instance.shifts[courier]);
            let in_time = (state.arrives + HALF_SERVICE).max(state.free).max(shift.on)..=shift.off;
            if state.place.0 as usize >= self.instance.restaurants.len()
                || !in_time.contains(&self.now)
            {
                continue;
            }
            let next = planner.plan(CourierId(name(courier)), self.instance).into_iter().next();
            let Some(stop) = next.filter(|stop| stop.place == state.place) else { continue };
            let StopKind::PickUp(deliveries) = stop.kind else { continue };
            let orders: Vec<usize> = deliveries.iter().map(|id| number(id.0)).collect();
            let theirs = |order: &usize| {
                let promised = self.promised[*order];
                promised == Some(courier) || promised.is_none() && self.world.choose_at_counter
            };
            let ready = |order: &usize| self.instance.orders[*order].ready <= self.now;
            if orders.iter().all(|order| theirs(order) && ready(order)) {
                self.deliver(courier, orders);
            }
        }
    }

    fn deliver(&mut self, courier: usize, orders: Vec<usize>) {
        let pickup = self.now;
        let mut place = self.fleet[courier].place;
        let mut time = pickup + HALF_SERVICE;
        for order in &orders {
            let door = self.instance.door(*order);
            self.diary.moves[courier].push((time, place, door));
            time += self.instance.minutes(place, door) + HALF_SERVICE;
            self.diary.delivered[*order] = Some(Delivered { pickup, door: time, courier });
            time += HALF_SERVICE;
            place = door;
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
    fn go_on(&mut self, planned: impl Fn(CourierId) -> Option<PlaceId>) {
        for courier in 0..self.fleet.len() {
            let state = self.fleet[courier];
            let Some(to) = state.heading.filter(|_| state.free <= self.now) else { continue };
            let plan = planned(CourierId(name(courier)));
            let elsewhere = plan.is_some_and(|place| place != to);
            let next = self.next_stop(state.place, to);
            // Couriers with a plan take only short ways.
            let binds = plan.is_some() && self.instance.minutes(state.place, next) > SHORT_STEP;
            if state.place == to || elsewhere || binds {
                self.fleet[courier].heading = None;
            } else {
                self.go(courier, next);
            }
        }
    }

    fn next_stop(&self, from: PlaceId, to: PlaceId) -> PlaceId {
        let whole = self.instance.minutes(from, to);
        let all = (0..self.instance.restaurants.len() as u32).map(PlaceId);
        let on_way = all.filter(|stop| {
            let first = self.instance.minutes(from, *stop);
            first > 0 && first + self.instance.minutes(*stop, to) <= whole
        });
        let nearest = on_way.min_by_key(|stop| (self.instance.minutes(from, *stop), *stop));
        nearest.filter(|_| self.world.stops_on_way).unwrap_or(to)
    }

    fn declines(&mut self) -> bool {
        self.coin ^= self.coin << 13;
        self.coin ^= self.coin >> 7;
        self.coin ^= self.coin << 17;
        (((self.coin >> 32) * 1_000) >> 32) < u64::from(self.world.declines_permille)
    }
}

/// Converts a number to an id of the product's format.
pub fn name(number: usize) -> [u8; 16] {
    (number as u128).to_be_bytes()
}

fn number(name: [u8; 16]) -> usize {
    u128::from_be_bytes(name) as usize
}
