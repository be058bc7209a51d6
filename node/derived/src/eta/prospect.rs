//! Projects the arrival of one order, with or without a courier.

use super::margins::ProjectedArrival;
use super::projector::CourierSupply;
use super::survey::{CourierRun, Survey, is_in_bag};
use crate::supply::{Availability, Load, MINUTE, MapPoint, NOBODY_MS, Placement, Presence};
use api::orders::WaitsFor;
use domain::courier::Vehicle;
use domain::delivery::Delivery;
use domain::limits::COURIER_SILENT_MS;
use std::sync::Arc;

/// Wait of ready food from which couriers count as busy.
const BUSY_MS: f64 = 15.0 * MINUTE;
/// Shortest time to the door for food that has no courier.
const UNASSIGNED_MS: f64 = 10.0 * MINUTE;
/// Least and most time for which a silent courier is assumed to stay away. Between them, it is as
/// long again as the silence has lasted.
const SILENCE_MS: [f64; 2] = [8.0 * MINUTE, 30.0 * MINUTE];
/// Usual error of an arrival that rests on an assumption only.
const GUESS_ERROR_MS: f64 = 7.0 * MINUTE;

/// Outcome for a delivery that no courier has accepted.
#[derive(Clone, Copy, Debug)]
pub(super) struct Prospect {
    pub availability: Availability,
    pub vehicle: Vehicle,
    /// Time that the order loses by waiting for its courier, and by other customers on the way.
    wait_ms: f64,
    /// Number of other free couriers. `None` if there is no courier at all.
    spare: Option<usize>,
    /// Longest way to a door for which all this holds.
    pub range_m: u32,
}

impl Prospect {
    /// Judges the courier that the projection has found for a delivery.
    pub(super) fn of(
        load: &Load,
        (placement, search_ms): (Option<Placement>, f64),
        now: f64,
        planned_ms: &impl Fn(MapPoint, MapPoint, Vehicle) -> f64,
    ) -> Self {
        let (ready, tempo) = (load.ready.max(now), load.durations.tempo);
        let nobody = Self {
            availability: Availability::Nobody,
            vehicle: Vehicle::Bicycle,
            wait_ms: NOBODY_MS,
            spare: None,
            range_m: u32::MAX,
        };
        let Some(Placement { lane, spare, range_m }) = placement else { return nobody };
        let times = lane.times_of(load.order_id, planned_ms);
        let onward_ms = load.onward_ms(planned_ms(load.pickup, load.drop, lane.vehicle));
        let wait_ms = (times.door - onward_ms - ready).max(0.0);
        let availability = match lane.presence {
            Presence::Absent => return Self { wait_ms: wait_ms.max(NOBODY_MS), ..nobody },
            Presence::Coming if lane.free_at - ready > BUSY_MS => Availability::Nobody,
            _ if times.sets_off - ready > search_ms => Availability::Nobody,
            _ if times.pickup - ready > BUSY_MS * tempo => Availability::Busy,
            Presence::OnShift | Presence::Coming => Availability::Available,
        };
        Self { availability, vehicle: lane.vehicle, wait_ms, spare: Some(spare), range_m }
    }

    /// Arrival at a door to which the ride has this planned time.
    pub(super) fn arrival(&self, load: &Load, ride_ms: f64, now: f64) -> ProjectedArrival {
        let parts = [self.wait_ms, load.onward_ms(ride_ms)];
        let arrival = ProjectedArrival::planned(load, now, parts, self.spare.unwrap_or(0));
        if self.spare.is_some() { arrival } else { guessed(arrival.door) }
    }
}

fn guessed(door: f64) -> ProjectedArrival {
    ProjectedArrival { stage: None, door, error_ms: GUESS_ERROR_MS }
}

impl CourierSupply {
    /// Finds the courier for a delivery, for [`Prospect::of`]. Times on roads are calculated there,
    /// after the lock has been released.
    pub(super) fn place(&self, load: &Arc<Load>) -> (Option<Placement>, f64) {
        (self.projection.place(load), self.search_ms)
    }

    /// Like [`Self::place`], for a new order with an id: other orders may make room for it.
    pub(super) fn place_new(&self, load: &Arc<Load>) -> (Option<Placement>, f64) {
        if self.movable.is_empty() {
            return self.place(load);
        }
        let mut projection = self.projection.clone();
        projection.add(load);
        projection.improve(&[&self.movable[..], std::slice::from_ref(load)].concat());
        (projection.place(load), self.search_ms)
    }
}

impl Survey<'_> {
    /// Projects a delivery that no courier has accepted, on the city's roads.
    pub(super) fn on_roads(
        &self,
        load: &Load,
        found: (Option<Placement>, f64),
    ) -> (Availability, ProjectedArrival) {
        let (now, roads) = (self.moment(), self.roads());
        let prospect = Prospect::of(load, found, now, &roads);
        let ride_ms = roads(load.pickup, load.drop, prospect.vehicle);
        (prospect.availability, prospect.arrival(load, ride_ms, now))
    }

    /// Projects a stored delivery, and says what it lacks.
    pub(super) fn of_delivery(
        &self,
        delivery: &Arc<Delivery>,
        load: &Arc<Load>,
    ) -> (ProjectedArrival, Option<WaitsFor>) {
        let now = self.moment();
        if delivery.status.holder().is_some() {
            // A delivery that has failed is on no route.
            return self.of_held(delivery, load).unwrap_or((guessed(now + UNASSIGNED_MS), None));
        }
        let found = self.eta.projector.supply.read().place(load);
        let (availability, mut arrival) = self.on_roads(load, found);
        let is_due = load.ready <= now;
        if is_due {
            arrival.door = arrival.door.max(now + UNASSIGNED_MS * load.durations.tempo);
        }
        (arrival, (is_due || availability == Availability::Nobody).then_some(WaitsFor::Courier))
    }

    fn of_held(
        &self,
        delivery: &Arc<Delivery>,
        load: &Arc<Load>,
    ) -> Option<(ProjectedArrival, Option<WaitsFor>)> {
        let (view, now) = (self.eta.reader.view(), self.moment());
        let courier = view.courier(delivery.status.holder()?).ok()??;
        let others = courier.carrying.iter().filter(|id| **id != delivery.id).filter_map(|id| {
            let other = view.delivery(*id).ok()??;
            let order = view.order(other.order_id).ok()??;
            self.load(&order, &other).map(|load| (other, load))
        });
        let mut held: Vec<_> = others.chain([(Arc::clone(delivery), Arc::clone(load))]).collect();
        held.sort_by_key(|(it, _)| it.id);
        let mut run = CourierRun { courier: &courier, held, seen: self.seen(&courier) };
        let silent_ms = run.heard_at().map_or(0, |at| self.now.ms_since(at));
        if silent_ms >= COURIER_SILENT_MS {
            // Nothing says that the courier has come any nearer.
            run.seen = Some((run.seen.map_or(load.pickup, |(place, _)| place), self.now));
        }
        let doors = self.doors(&run, &self.roads());
        let (_, door) = *doors.iter().find(|(it, _)| it.order_id == load.order_id)?;
        if silent_ms < COURIER_SILENT_MS {
            return Some((ProjectedArrival::routed(load, now, door, is_in_bag(delivery)), None));
        }
        let away_ms = (silent_ms as f64).clamp(SILENCE_MS[0], SILENCE_MS[1]);
        Some((guessed(door + away_ms), Some(WaitsFor::Signal)))
    }
}
