//! Plans routes for all couriers together: which orders they pick up, in which order, and when they
//! must leave.
//!
//! Each courier has a route of trips. A trip goes from one counter to one or more doors. A new
//! delivery is inserted where it costs least. Then deliveries are moved, one by one and in small
//! groups, until the time is over or nothing gets cheaper. Couriers get an offer only when it is
//! time to leave, so most of a plan can still change when the next order arrives. Offered and
//! accepted deliveries stay with their courier, and others may be added to them.
//!
//! ```text
//! sync         reads a snapshot: facts of the log, and positions
//! insert_open  inserts each delivery without a courier at its cheapest position
//! improve      searches for better positions; returns false when nothing is left to try
//! foresee      finds waiting places for idle couriers; needed only now and then
//! due          returns the actions that are due now
//! ```
//!
//! The planner can be discarded at any time, because a new one reads offers and accepted deliveries
//! from its first snapshot. The same snapshots, seed and calls give the same plans on every
//! machine.

mod coverage;
mod due_actions;
mod explain;
mod fleet;
mod input;
mod insertion;
mod positioning;
mod price;
mod random;
mod route;
mod scarcity;
mod search;
mod straight_lines;
mod sync;

pub use coverage::KitchenDemand;
pub use due_actions::{FencedDelivery, Intent, Join, Offer, Suggest, Swap, Withdraw};
pub use explain::{Candidate, PlannerVerdict};
pub use input::{Courier, JobState, PlaceId, PlannerJob, ReadyTime, Snapshot, Travel, Weights};
pub use straight_lines::StraightLines;

use domain::courier::Shift;
use domain::ids::{CourierId, DeliveryId};
use domain::time::Timestamp;
use fleet::Fleet;
use price::Field;
use random::Random;
use route::Route;
use std::collections::BTreeSet;

/// Stands for the courier of a delivery that is in no route.
const NOBODY: u32 = u32::MAX;

/// Planner that improves the routes of all couriers with each new snapshot of couriers and
/// deliveries.
#[derive(Clone, Debug)]
pub struct Planner {
    /// Time of the first snapshot. All times in seconds are relative to it.
    origin: Option<Timestamp>,
    now: i32,
    random: Random,
    /// Deliveries of the last snapshot, sorted by id. Other fields refer to a delivery or courier
    /// by its position in `jobs` or `couriers`.
    jobs: Vec<PlannerJob>,
    couriers: Vec<Courier>,
    field: Field,
    /// Whether each courier may get more deliveries.
    open: Vec<bool>,
    routes: Vec<Route>,
    costs: Vec<i64>,
    owner: Vec<u32>,
    fleet: Fleet,
    /// Couriers who have earned less than their guaranteed pay.
    preferred: BTreeSet<CourierId>,
    /// Waiting time that a courier saves future orders by staying free for an hour, in
    /// milliseconds. Sorted by courier.
    worth: Vec<(CourierId, i64)>,
    /// Announced shifts of couriers who are not in the snapshot.
    coming: Vec<Shift>,
    /// Whether the last forecast had any orders.
    expects_orders: bool,
    /// Deliveries that can be moved to another courier, because nobody has accepted or been offered
    /// them.
    movable: Vec<u32>,
    /// Deliveries that are in no route yet.
    loose: Vec<u32>,
    search: search::Progress,
    /// Next trip of each courier, and the time since which it has been the next one.
    settled: Vec<(CourierId, DeliveryId, i32)>,
    suggestions: Vec<Suggest>,
    evaluations: u64,
}

/// Stop of a route.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlannedStop {
    /// Place of the stop.
    pub place: PlaceId,
    /// Time of the pickup, or of the arrival at the door.
    pub at: Timestamp,
    /// Action at the stop.
    pub kind: StopKind,
}

/// Action of a courier at a stop.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StopKind {
    /// Pick up all of these deliveries.
    PickUp(Vec<DeliveryId>),
    /// Hand over one delivery.
    Drop(DeliveryId),
}

impl Planner {
    /// Creates a planner without any data. The seed determines the order in which the search tries
    /// changes.
    pub fn new(seed: u64, weights: Weights) -> Self {
        Self {
            origin: None,
            now: 0,
            random: Random::new(seed),
            jobs: Vec::new(),
            couriers: Vec::new(),
            field: Field { loads: Vec::new(), starts: Vec::new(), work_permille: 0, weights },
            open: Vec::new(),
            routes: Vec::new(),
            costs: Vec::new(),
            owner: Vec::new(),
            fleet: Fleet::default(),
            preferred: BTreeSet::new(),
            worth: Vec::new(),
            coming: Vec::new(),
            expects_orders: false,
            movable: Vec::new(),
            loose: Vec::new(),
            search: search::Progress::default(),
            settled: Vec::new(),
            suggestions: Vec::new(),
            evaluations: 0,
        }
    }

    /// Names the couriers who have earned less than their guaranteed pay. From the next snapshot
    /// on, they get a delivery if others would be equally fast.
    pub fn prefer(&mut self, couriers: BTreeSet<CourierId>) {
        self.preferred = couriers;
    }

    /// Replaces the weights. Call it before [`sync`](Self::sync), which prices all routes anew.
    pub fn set_weights(&mut self, weights: Weights) {
        self.field.weights = weights;
    }

    /// Names shifts that will start at unknown places. They get no deliveries, but from the next
    /// snapshot on they make couriers less scarce.
    pub fn expect_shifts(&mut self, shifts: Vec<Shift>) {
        self.coming = shifts;
    }

    /// Next stops of a courier, in order. Empty if there are none, or if the courier is unknown.
    pub fn plan(&self, courier: CourierId, travel: &impl Travel) -> Vec<PlannedStop> {
        let Some(courier) = self.courier(courier) else { return Vec::new() };
        let route = &self.routes[courier as usize];
        let mut carried = Vec::new();
        self.field.walk(courier, route, travel, |job| carried.push(job));
        let mut carried = carried.into_iter();
        let mut stops = Vec::new();
        for trip in route.trips() {
            let doors: Vec<_> = carried.by_ref().take(trip.len()).collect();
            let Some(first) = doors.first() else { break };
            let deliveries = trip.iter().map(|leg| self.jobs[leg.job as usize].delivery);
            stops.push(PlannedStop {
                place: self.field.load(trip[0]).pickup,
                at: self.moment(first.pickup),
                kind: StopKind::PickUp(deliveries.collect()),
            });
            stops.extend(doors.iter().map(|door| PlannedStop {
                place: self.jobs[door.job as usize].drop,
                at: self.moment(door.door),
                kind: StopKind::Drop(self.jobs[door.job as usize].delivery),
            }));
        }
        stops
    }

    /// Courier whose route contains a delivery. `None` if it is unplanned or unknown.
    pub fn courier_of(&self, delivery: DeliveryId) -> Option<CourierId> {
        let owner = self.owner[self.job(delivery)? as usize];
        self.couriers.get(owner as usize).map(|courier| courier.id)
    }

    /// Deliveries that no courier can currently take.
    pub fn unplanned(&self) -> impl Iterator<Item = DeliveryId> {
        self.loose.iter().map(|job| self.jobs[*job as usize].delivery)
    }

    /// Number of routes whose cost was calculated so far. It measures the computing effort of the
    /// planner.
    pub fn evaluations(&self) -> u64 {
        self.evaluations
    }

    /// Cost of the whole plan, in thousandths of a second of a customer's waiting time.
    pub fn cost(&self) -> i64 {
        let unplanned = self.loose.iter().map(|job| self.unplanned_cost(*job));
        self.costs.iter().sum::<i64>() + unplanned.sum::<i64>()
    }
}

#[cfg(test)]
mod tests;
