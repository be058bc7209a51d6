//! Plays a day as a city runs it: [`Fleet`] reads records of couriers and deliveries, and its
//! commands bind each order to a courier.

use super::streets::{self, Streets};
use super::{Conditions, Day, DayResults, Forecast, Scenario, moment, name, number};
use crate::fleet::{
    CourierWork, Fleet, FleetSnapshot, Job, Outlook, RoundDeliveries, Timing, itinerary,
};
use crate::planner::{PlaceId, ReadyTime};
use domain::courier::Vehicle::Scooter;
use domain::courier::{Courier, Shift};
use domain::delivery::{
    Delivery, DeliveryPairing, DeliveryStatus, DispatchCommand, Pass, PassReason,
};
use domain::ids::{AccountId, CourierId, DeliveryId, OrderId, RestaurantId};
use domain::time::MINUTE_MS;
use domain::{Command, Level};
use std::collections::BTreeMap;
use std::convert::Infallible;
use std::sync::Arc;

/// Most rounds in a minute. A further one follows each round that had commands.
const ROUNDS: usize = 4;
/// Number of routes that `Fleet` evaluates before it asks whether time is left.
const SLICE: u64 = 500;
/// Minutes beyond cooking and riding that are promised if the order has no promise of its own.
const WINDOW: i32 = 14;
/// Minutes before its start from which a shift is expected.
const ANNOUNCED: i32 = 60;

struct City<'a> {
    day: Day<'a>,
    streets: Streets<'a>,
    couriers: Vec<Courier>,
    /// Orders that are placed and not handed over, by number.
    jobs: BTreeMap<usize, Job>,
}

/// Simulates a day up to the end of its last shift. `run_round` must call the round of planning
/// that it gets, and may measure it. If it returns false, the day is given up with `None`.
pub fn play(
    scenario: &Scenario,
    world: &Conditions,
    mut run_round: impl FnMut(&mut dyn FnMut()) -> bool,
) -> Option<DayResults> {
    let mut city = City::new(Day::new(scenario, world));
    let mut fleet = Fleet::new(world.seed, city.timing());
    for now in 0..=scenario.shifts.iter().map(|shift| shift.off).max().unwrap_or(0) {
        let next = scenario.orders.get(city.day.placed);
        if world.rests && city.jobs.is_empty() && next.is_none_or(|order| order.placed > now) {
            continue;
        }
        city.begin(now);
        fleet.expect(city.outlook());
        for _ in 0..ROUNDS {
            let (mut input, mut commands) = (Some((city.snapshot(), city.timing())), Vec::new());
            let mut slices = 1..world.effort / SLICE;
            let mut round = || {
                let Some((snapshot, timing)) = input.take() else { return };
                commands = fleet.plan(snapshot, timing, || slices.next().is_some());
            };
            run_round(&mut round).then_some(())?;
            if commands.is_empty() {
                break;
            }
            commands.into_iter().for_each(|command| city.follow(command));
        }
        city.promise_by_plan(&fleet);
        let (_, held) = city.orders();
        held.iter().enumerate().for_each(|(courier, orders)| city.work(courier, orders));
        if world.moves_every > 0 {
            city.go_to_waiting_places(&fleet);
        }
    }
    Some(city.day.diary)
}

impl<'a> City<'a> {
    fn new(day: Day<'a>) -> Self {
        let couriers = day.scenario.shifts.iter().enumerate().map(|(number, shift)| Courier {
            approved: true,
            auto_accept: day.world.auto_accept,
            ..Courier::new(CourierId(name(number)), AccountId(name(number)), shift.vehicle)
        });
        let (streets, couriers) = (Streets(day.scenario), couriers.collect());
        Self { day, streets, couriers, jobs: BTreeMap::new() }
    }

    /// Begins a minute: takes new orders, starts and ends shifts, and estimates ready times.
    fn begin(&mut self, now: i32) {
        let (scenario, known) = (self.day.scenario, self.day.placed);
        self.day.begin(now);
        for order in known..self.day.placed {
            self.jobs.insert(order, self.job(order));
        }
        for (record, shift) in self.couriers.iter_mut().zip(&scenario.shifts) {
            // A pickup is allowed in the last minute.
            let times = Shift { from: moment(shift.on), until: moment(shift.off).plus_ms(1) };
            let announced = self.day.world.announce.then_some(times);
            record.online = (shift.on..=shift.off).contains(&now);
            record.shift_until = announced.filter(|_| record.online).map(|it| it.until);
            record.next_shift = announced.filter(|_| (1..=ANNOUNCED).contains(&(shift.on - now)));
        }
        let delivered = &self.day.diary.delivered;
        self.jobs.retain(|order, _| {
            let is_over = scenario.orders[*order].stated.is_some_and(|it| it.given_up < now);
            let is_wanted = !is_over || self.day.promised[*order].is_some();
            delivered[*order].map_or(is_wanted, |it| it.door > now)
        });
        let forecast = Forecast::new(&self.day);
        for (order, job) in &mut self.jobs {
            let ready = scenario.orders[*order].ready;
            job.ready = forecast.ready(&scenario.orders[*order]);
            if ready <= now || !self.day.world.uncertain {
                job.ready = ReadyTime::at(moment(ready));
                Arc::make_mut(&mut job.delivery).ready_at = moment(ready);
            }
            // No pickup is allowed after the shift, so such food is given back.
            self.day.promised[*order]
                .take_if(|courier| delivered[*order].is_none() && !self.couriers[*courier].online);
        }
    }

    fn job(&self, number: usize) -> Job {
        let scenario = self.day.scenario;
        let order = &scenario.orders[number];
        let (counter, door) = (PlaceId(order.restaurant as u32), scenario.door(number));
        let ready = order.expected(&self.day.means);
        let places = [counter, door].map(|place| self.streets.position(place));
        let ids = (OrderId(name(number)), RestaurantId(name(order.restaurant)), AccountId(name(0)));
        let delivery = Delivery {
            id: DeliveryId(name(number)),
            status: DeliveryStatus::Unassigned,
            size: order.size,
            ..Delivery::new(ids, places, moment(ready))
        };
        let guessed = || ready + scenario.travel.seconds(counter, door, Scooter) / 60 + WINDOW;
        Job {
            delivery: Arc::new(delivery),
            placed_at: moment(order.placed),
            ready: ReadyTime::at(moment(ready)),
            promised_by: moment(order.stated.map_or_else(guessed, |it| it.promised)),
        }
    }

    /// Notes the planned arrivals of new orders, and lets their promises follow.
    fn promise_by_plan(&mut self, fleet: &Fleet) {
        let (orders, now) = (&self.day.scenario.orders, self.day.now);
        let stated = |order: usize| orders[order].stated.filter(|_| orders[order].placed == now);
        if self.day.placed.checked_sub(1).and_then(stated).is_none() {
            return;
        }
        for stop in fleet.plans(None).flat_map(|plan| plan.stops).filter(|it| !it.is_pickup) {
            let (order, minute) = (number(stop.delivery.id.0), (stop.at.0 / MINUTE_MS) as i32);
            let Some((times, job)) = stated(order).zip(self.jobs.get_mut(&order)) else { continue };
            self.day.diary.planned[order] = Some(minute);
            job.promised_by = moment(times.promised + times.planned.map_or(0, |it| minute - it));
        }
    }

    /// A scenario has no earlier weeks, so there are no usual orders.
    fn outlook(&self) -> Outlook {
        let coming = self.couriers.iter().filter(|record| record.next_shift.is_some());
        Outlook { coming: coming.cloned().map(Arc::new).collect(), usual: Vec::new() }
    }

    /// Next place of a courier, and the minutes until they are there.
    fn ride(&self, courier: usize) -> (PlaceId, i32) {
        let (day, state) = (&self.day, &self.day.fleet[courier]);
        let moves = day.diary.moves[courier].iter().rev();
        let ahead =
            moves.map(|(left, from, to)| (*to, left + day.ride(courier, *from, *to) - day.now));
        let next = ahead.take_while(|(_, minutes)| *minutes > 0).last();
        next.unwrap_or((state.place, (state.free - day.now).max(0)))
    }

    fn timing(&self) -> Timing {
        let rides = (0..self.couriers.len()).map(|courier| self.ride(courier));
        self.streets.timing(rides.collect()).with_weights(self.day.world.weights.clone())
    }

    /// Returns an order with the steps that its courier has reported so far.
    fn reported(&self, order: usize) -> Job {
        let (day, mut job) = (&self.day, self.jobs[&order].clone());
        let delivery = Arc::make_mut(&mut job.delivery);
        delivery.fence = day.fences[order];
        let Some(courier) = day.promised[order] else { return job };
        let (courier_id, state) = (CourierId(name(courier)), &day.fleet[courier]);
        delivery.status = match day.diary.delivered[order] {
            Some(trip) if trip.street <= day.now => {
                delivery.at_door_at = Some(moment(trip.street));
                DeliveryStatus::AtDoor { courier_id }
            }
            Some(trip) => {
                delivery.last_step_at = Some(moment(trip.pickup));
                DeliveryStatus::PickedUp { courier_id }
            }
            None if state.place == streets::place(delivery.pickup) && state.arrives <= day.now => {
                delivery.at_store_at = Some(moment(state.arrives));
                DeliveryStatus::AtStore { courier_id }
            }
            None => DeliveryStatus::Assigned { courier_id },
        };
        job
    }

    /// Lists the open orders, and those that each courier has accepted and not handed over.
    fn orders(&self) -> (Vec<usize>, Vec<Vec<usize>>) {
        let (mut open, mut held) = (Vec::new(), vec![Vec::new(); self.couriers.len()]);
        for order in self.jobs.keys() {
            self.day.promised[*order].map_or(&mut open, |courier| &mut held[courier]).push(*order);
        }
        (open, held)
    }

    fn snapshot(&self) -> FleetSnapshot {
        let (now, (mut open, held)) = (moment(self.day.now), self.orders());
        open.sort_by_cached_key(|order| self.jobs[order].delivery.ready_at);
        open.truncate(self.day.world.round);
        let delivery = |order| Arc::clone(&self.jobs[order].delivery);
        let first = |most| Ok::<_, Infallible>(open.iter().take(most).map(delivery).collect());
        let Ok(round) = RoundDeliveries::choose(now, first);
        open.truncate(round.open.len());
        let jobs_of = |orders: &[usize]| orders.iter().map(|it| self.reported(*it)).collect();
        let online = self.couriers.iter().enumerate().filter(|(_, record)| record.online);
        let couriers = online.map(|(courier, record)| {
            let jobs: Vec<Job> = jobs_of(&held[courier]);
            let carrying = jobs.iter().map(|job| job.delivery.id).collect();
            let revision = self.day.fleet[courier].version;
            let record = Arc::new(Courier { carrying, revision, ..record.clone() });
            let position = self.streets.courier(courier, self.ride(courier).0);
            CourierWork { record, seen: Some((position, now)), is_woken_by_push: false, jobs }
        });
        let (open, couriers) = (jobs_of(&open), couriers.collect());
        FleetSnapshot { now, level: Level::NEWEST, terms: self.day.world.terms, open, couriers }
    }

    fn follow(&mut self, command: Command) {
        let Command::Dispatch(command) = command else { panic!("{command:?} is of level 1") };
        let numbers = |it: &DeliveryPairing| (number(it.delivery_id.0), number(it.courier_id.0));
        if let DispatchCommand::Offer(planned) = &*command {
            self.answer(numbers(&planned.pairing));
        } else if let DispatchCommand::Join(planned) = &*command {
            self.assign(numbers(&planned.pairing));
        } else if let DispatchCommand::Swap(sides) = &*command {
            let [(ours, one), (theirs, other)] = sides.each_ref().map(numbers);
            self.day.promise(ours, other);
            self.day.promise(theirs, one);
        }
    }

    /// Answers an offer at once. Couriers decline a restaurant that they reach after their shift.
    fn answer(&mut self, (order, courier): (usize, usize)) {
        let (scenario, state, now) = (self.day.scenario, self.day.fleet[courier], self.day.now);
        let there = match PlaceId(scenario.orders[order].restaurant as u32) {
            counter if counter == state.place => state.arrives,
            counter => state.free.max(now) + self.day.ride(courier, state.place, counter),
        };
        self.day.diary.offered[order].get_or_insert(now);
        let record = &mut self.couriers[courier];
        if self.day.at_counter(courier, there) <= scenario.shifts[courier].off
            && !self.day.declines()
        {
            record.answers.accepted += 1;
            return self.assign((order, courier));
        }
        record.answers.missed += 1;
        let job = self.jobs.get_mut(&order).expect("only known orders are offered");
        let (delivery, courier_id) = (Arc::make_mut(&mut job.delivery), record.id);
        let refusals = delivery.pass_of(courier_id).map_or(0, |pass| pass.refusals) + 1;
        let (reason, at, fence) = (PassReason::Declined, moment(now), self.day.fences[order]);
        delivery.declined_by.insert(courier_id);
        delivery.passes.retain(|pass| pass.courier_id != courier_id);
        delivery.passes.push(Pass { courier_id, reason, at, fence, refusals, marked: false });
    }

    fn assign(&mut self, (order, courier): (usize, usize)) {
        let room = self.day.world.terms.orders(&self.couriers[courier]) as usize;
        assert!(self.day.promised[order].is_none(), "order {order} has two couriers");
        let held = self.jobs.keys().filter(|it| self.day.promised[**it] == Some(courier));
        assert!(held.count() < room, "courier {courier} is full");
        self.day.diary.offered[order].get_or_insert(self.day.now);
        self.day.promise(order, courier);
        self.day.fleet[courier].version += 1;
        let job = self.jobs.get_mut(&order).expect("only known orders are assigned");
        Arc::make_mut(&mut job.delivery).assigned_at = Some(moment(self.day.now));
    }

    /// Lets a courier with an empty bag follow the itinerary that their app shows.
    fn work(&mut self, courier: usize, orders: &[usize]) {
        let (scenario, state, now) = (self.day.scenario, self.day.fleet[courier], self.day.now);
        if orders.is_empty() || state.free > now || !self.couriers[courier].online {
            return;
        }
        let jobs: Vec<Job> = orders.iter().map(|it| self.reported(*it)).collect();
        let from = (self.streets.position(state.place), self.couriers[courier].vehicle);
        let timing = self.streets.timing(Vec::new()).with_weights(self.day.world.weights.clone());
        let stops = itinerary(&jobs.iter().collect::<Vec<_>>(), from, moment(now), &timing).stops;
        let Some(counter) = stops.first().map(|stop| stop.position) else { return };
        if streets::place(counter) != state.place {
            return self.day.go(courier, streets::place(counter));
        }
        let doors = stops.iter().filter(|it| !it.is_pickup && it.delivery.pickup == counter);
        let (ready, cooking): (Vec<usize>, Vec<usize>) = doors
            .map(|stop| number(stop.delivery.id.0))
            .partition(|order| scenario.orders[*order].ready <= now);
        let leaves = cooking.is_empty() || now == scenario.shifts[courier].off;
        if leaves && !ready.is_empty() && self.day.at_counter(courier, state.arrives) <= now {
            self.day.deliver(courier, ready);
        }
    }

    fn go_to_waiting_places(&mut self, fleet: &Fleet) {
        for (record, state) in self.couriers.iter().zip(&mut self.day.fleet) {
            let suggestion = fleet.suggestions().get(&record.id);
            let valid = suggestion.filter(|it| record.online && it.version == state.version);
            state.heading = valid.map(|it| streets::place(it.position));
        }
        let first = fleet.plans(None).filter_map(|plan| {
            Some((plan.courier.record.id, streets::place(plan.stops.first()?.position)))
        });
        let first: BTreeMap<CourierId, PlaceId> = first.collect();
        self.day.go_on(|courier| first.get(&courier).copied());
    }
}
