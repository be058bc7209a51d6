//! Reads orders and couriers as the loads and lanes of a projection.

use super::Eta;
use super::food::{FoodTimes, is_awaited};
use super::habits::ANSWER_MS;
use super::model::Model;
use crate::supply::{Lane, Load, MINUTE, MapPoint, Presence};
use dispatch::fleet::{Job, Timing, itinerary};
use dispatch::planner::ReadyTime;
use domain::city::{DispatchTerms, VehicleLimits};
use domain::courier::{Courier, Vehicle};
use domain::delivery::{Delivery, DeliveryState};
use domain::order::Order;
use domain::position::Position;
use domain::time::Timestamp;
use std::sync::Arc;
use storage::CityView;

/// Time before an announced shift from which its courier gets a lane.
const COMING_MS: f64 = 90.0 * MINUTE;
/// Assumed time until an absent courier, or one whose delivery has failed, takes new work.
const HELD_UP_MS: f64 = 10.0 * MINUTE;
/// Distance from the last stop within which a courier has not left it.
const AT_STOP_M: f64 = 60.0;
/// Share of a stop that is always still ahead while it has not been reported.
const STILL_AHEAD: f64 = 0.3;

/// Statistics and time from which one estimate or one projection is made.
#[derive(Debug)]
pub(super) struct Survey<'a> {
    pub eta: &'a Eta,
    pub model: Arc<Model>,
    pub now: Timestamp,
}

/// A courier with the deliveries that they have accepted.
#[derive(Debug)]
pub(super) struct CourierRun<'a> {
    pub courier: &'a Courier,
    pub held: Vec<(Arc<Delivery>, Arc<Load>)>,
    /// Last position and its time. `None` if there is none.
    pub seen: Option<(MapPoint, Timestamp)>,
}

pub(super) fn is_in_bag(delivery: &Delivery) -> bool {
    matches!(delivery.status.state(), DeliveryState::PickedUp | DeliveryState::AtDoor)
}

pub(super) fn awaits_pickup(delivery: &Delivery) -> bool {
    matches!(delivery.status.state(), DeliveryState::Assigned | DeliveryState::AtStore)
}

fn at_store(delivery: &Delivery) -> Option<f64> {
    let is_there = delivery.status.state() == DeliveryState::AtStore;
    delivery.at_store_at.filter(|_| is_there).map(|at| at.0 as f64)
}

impl CourierRun<'_> {
    /// Time of the last position, acceptance or step. `None` if there was none.
    pub(super) fn heard_at(&self) -> Option<Timestamp> {
        let steps = self.held.iter().map(|(it, _)| it.last_step_at.max(it.assigned_at));
        steps.fold(self.seen.map(|(_, at)| at), Option::max)
    }

    /// Place and moment from which the courier rides on. `None` without deliveries.
    fn start(&self, now: f64) -> Option<(MapPoint, f64)> {
        let bag = self.held.iter().filter(|(it, _)| is_in_bag(it));
        let Some((delivery, load)) = bag.max_by_key(|(it, _)| it.last_step_at) else {
            return Some((self.seen.map_or(self.held.first()?.1.pickup, |(place, _)| place), now));
        };
        let step = delivery.last_step_at.map_or(now, |at| at.0 as f64);
        let leaves = step + load.durations.leave_ms;
        Some(match self.seen.map(|(place, at)| (place, at.0 as f64)) {
            Some((place, at)) if place.metres_to(load.pickup) <= AT_STOP_M => {
                (place, at.max(leaves))
            }
            Some((place, at)) if at >= step => (place, at),
            Some(_) | None => (load.pickup, leaves),
        })
    }
}

impl Survey<'_> {
    pub(super) fn moment(&self) -> f64 {
        self.now.0 as f64
    }

    pub(super) fn food(&self) -> FoodTimes<'_> {
        FoodTimes { model: &self.model, kitchens: &self.eta.kitchens, now: self.now }
    }

    pub(super) fn point(&self, position: Position) -> MapPoint {
        MapPoint { position, metres: self.eta.kitchens.area.metres(position) }
    }

    /// Returns a function for the planned time of a ride on the city's roads.
    pub(super) fn roads(&self) -> impl Fn(MapPoint, MapPoint, Vehicle) -> f64 + use<> {
        let times = self.eta.roads.times();
        move |from: MapPoint, to: MapPoint, vehicle| match from.position == to.position {
            true => 0.0,
            false => f64::from(times.seconds(from.position, to.position, vehicle)) * 1_000.0,
        }
    }

    /// Last position of a courier, with its time by the city's clock.
    pub(super) fn seen(&self, courier: &Courier) -> Option<(MapPoint, Timestamp)> {
        let seen = self.eta.couriers.get(courier.id, self.eta.clock.outside())?;
        Some((self.point(seen.position), self.now.plus_ms(-seen.age_ms)))
    }

    /// Converts a stored order. `None` if its restaurant is not in memory yet.
    pub(super) fn load(&self, order: &Order, delivery: &Arc<Delivery>) -> Option<Arc<Load>> {
        let ((facts, _), food) = (self.food().facts_of(order)?, self.food().of_order(order));
        let (ready, ready_error_ms) = match is_awaited(order) {
            true => self.food().with_error(food, order.ready_at.is_some()),
            false => (food.likely.0 as f64, 0.0),
        };
        let promised = Some(order.promised.to).filter(|to| *to > order.placed_at);
        Some(Arc::new(Load {
            order_id: Some(order.id),
            delivery: Some(Arc::clone(delivery)),
            restaurant_id: order.restaurant_id,
            pickup: self.point(delivery.pickup),
            drop: self.point(delivery.drop),
            portions: delivery.size,
            ready,
            ready_error_ms,
            promised_by: promised.map_or(f64::INFINITY, |to| to.0 as f64),
            durations: self.model.habits.durations(&facts),
        }))
    }

    /// Lists the accepted deliveries of a courier in the order of the route, each with the moment
    /// at which its customer gets it.
    pub(super) fn doors<'r>(
        &self,
        run: &'r CourierRun<'_>,
        planned_ms: &impl Fn(MapPoint, MapPoint, Vehicle) -> f64,
    ) -> Vec<(&'r Load, f64)> {
        let (now, mut doors) = (self.moment(), Vec::new());
        let Some((mut place, mut time)) = run.start(now) else { return doors };
        let mut counter = None;
        for (number, is_pickup) in self.stops(run, place) {
            let (delivery, load) = &run.held[number];
            let (goal, by) = (if is_pickup { load.pickup } else { load.drop }, load.durations);
            let arrives = time + planned_ms(place, goal, run.courier.vehicle) * by.ride_factor;
            let done = if is_pickup {
                let there = at_store(delivery).filter(|_| doors.is_empty() && counter.is_none());
                let inside = match counter.replace(load.restaurant_id) == Some(load.restaurant_id) {
                    true => time - by.leave_ms,
                    false => there.unwrap_or(arrives) + by.walk_in_ms,
                };
                inside.max(load.ready + by.fetch_ms).max(now)
            } else {
                let is_there = delivery.status.state() == DeliveryState::AtDoor;
                let there = delivery.at_door_at.filter(|_| is_there).map(|at| at.0 as f64);
                let door = there.unwrap_or(arrives.max(now)) + by.door_ms;
                let door = door.max(now + STILL_AHEAD * by.door_ms);
                doors.push((&**load, door));
                counter = None;
                door
            };
            (place, time) = (goal, done + by.leave_ms);
        }
        doors
    }

    /// Stops in the order that the courier's app shows: the number of the delivery, and whether it
    /// is picked up there.
    fn stops(&self, run: &CourierRun<'_>, from: MapPoint) -> Vec<(usize, bool)> {
        match &run.held[..] {
            [(only, _)] if is_in_bag(only) => return vec![(0, false)],
            [(only, _)] if awaits_pickup(only) => return vec![(0, true), (0, false)],
            _ => {}
        }
        let jobs = run.held.iter().map(|(delivery, load)| Job {
            delivery: Arc::clone(delivery),
            placed_at: self.now,
            ready: ReadyTime::at(Timestamp(load.ready as i64)),
            promised_by: Timestamp(load.promised_by.min(self.moment() + COMING_MS) as i64),
        });
        let (jobs, times) = (jobs.collect::<Vec<Job>>(), self.eta.roads.times());
        let timing = Timing::new(self.eta.speed, move |from, to, by| times.seconds(from, to, by));
        let jobs: Vec<&Job> = jobs.iter().collect();
        let route = itinerary(&jobs, (from.position, run.courier.vehicle), self.now, &timing);
        let number = |id| run.held.iter().position(|(it, _)| it.id == id);
        route.stops.iter().filter_map(|it| Some((number(it.delivery.id)?, it.is_pickup))).collect()
    }

    /// Returns whether a courier takes deliveries now. `since` is the start of the shift.
    pub(super) fn is_present(
        &self,
        view: &CityView,
        run: &CourierRun<'_>,
        since: Timestamp,
    ) -> bool {
        let heard_at = run.heard_at().map_or(since, |at| at.max(since));
        run.courier.is_on_shift(self.now)
            && run.courier.may_carry()
            && run.courier.is_reachable(view, self.now.ms_since(heard_at), self.now)
    }

    /// Creates the lane of a courier, after the trip that has begun. `None` for a courier who is
    /// not expected soon.
    pub(super) fn lane(
        &self,
        run: &CourierRun<'_>,
        is_present: bool,
        terms: &DispatchTerms,
        planned_ms: &impl Fn(MapPoint, MapPoint, Vehicle) -> f64,
    ) -> Option<Lane> {
        let (courier, now, tempo) = (run.courier, self.moment(), self.model.habits.tempo);
        let mut lane = Lane {
            courier_id: courier.id,
            presence: if is_present { Presence::OnShift } else { Presence::Absent },
            vehicle: courier.vehicle,
            limits: VehicleLimits {
                orders: terms.orders(courier),
                ..terms.vehicle(courier.vehicle)
            },
            place: run.seen.map(|(place, _)| place),
            free_at: now + ANSWER_MS * tempo,
            until: courier.shift_end().map_or(f64::INFINITY, |at| at.0 as f64),
            now,
            is_bound: false,
            legs: Vec::new(),
        };
        let coming = courier.coming_shift(self.now).filter(|_| !is_present);
        if let Some(shift) = coming.filter(|it| it.from.0 as f64 <= now + COMING_MS) {
            let (free_at, until) = (lane.free_at.max(shift.from.0 as f64), shift.until.0 as f64);
            return Some(Lane { presence: Presence::Coming, place: None, free_at, until, ..lane });
        }
        let doors = self.doors(run, planned_ms);
        let kitchen = run.held.first().map(|(it, _)| it.restaurant_id);
        let can_grow = |it: &Delivery| awaits_pickup(it) && Some(it.restaurant_id) == kitchen;
        if kitchen.is_some() && run.held.iter().all(|(it, _)| can_grow(it)) {
            let loads = doors.iter().map(|(load, _)| Arc::new(Load::clone(load)));
            lane.legs = loads.enumerate().map(|(number, load)| (load, number == 0)).collect();
            let there = run.held.iter().find_map(|(it, load)| Some((load.pickup, at_store(it)?)));
            (lane.place, lane.free_at) = there.map_or((lane.place, now), |(it, at)| (Some(it), at));
            lane.is_bound = true;
        } else if let Some((load, door)) = doors.last() {
            (lane.place, lane.free_at) = (Some(load.drop), door + load.durations.turn_ms);
        }
        if !is_present || !lane.is_bound && doors.len() < courier.carrying.len() {
            lane.free_at += HELD_UP_MS * tempo;
        }
        courier.is_working().then_some(lane)
    }
}
