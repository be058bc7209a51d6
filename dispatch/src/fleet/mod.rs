//! Connects the [`planner`](crate::planner) to a city: reads its records, and returns commands.
//!
//! The leader keeps one [`Fleet`] and gives it a snapshot in each round. Nothing in it must
//! survive: a new one continues from the offers and accepted deliveries in its first snapshot.

mod commands;
mod demand;
mod itinerary;
mod outlook;
mod round;
#[cfg(test)]
mod tests;
mod timing;
mod waiting;

pub use itinerary::{Itinerary, TimedStop, itinerary};
pub use outlook::{Outlook, UsualOrders};
pub use round::{ROUND_DELIVERIES, RoundDeliveries};
pub use timing::{Timing, city_weights, for_few_couriers};

use crate::planner::{self, JobState, Planner, PlannerJob, ReadyTime, StopKind};
use demand::Demand;
use domain::city::DispatchTerms;
use domain::courier::{Courier, Vehicle};
use domain::delivery::{Delivery, DeliveryState, DeliveryStatus};
use domain::ids::{CourierId, DeliveryId, RestaurantId};
use domain::position::Position;
use domain::time::{HOUR_MS, SECOND_MS, Timestamp};
use domain::{Command, Level};
use itinerary::overdue_ms;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;
use std::sync::Arc;
use timing::Places;

/// Number of routes that the planner evaluates between two checks of whether time is left.
const SLICE: u64 = 500;
/// Time between two searches for waiting places.
const FORESEE_EVERY_MS: i64 = 60 * SECOND_MS;
/// Time until the next search for waiting places if there was no courier for the last one.
const NOBODY_MS: i64 = 5 * SECOND_MS;
/// Most couriers in a round that count as few.
const FEW_COURIERS: usize = 5;

/// Delivery with the times of its order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Job {
    /// Record of the delivery.
    pub delivery: Arc<Delivery>,
    /// Time from which the customer waits.
    pub placed_at: Timestamp,
    /// Time at which the food is ready.
    pub ready: ReadyTime,
    /// End of the period that the customer was promised.
    pub promised_by: Timestamp,
}

impl Job {
    fn state(&self) -> DeliveryState {
        self.delivery.status.state()
    }

    fn awaits_pickup(&self) -> bool {
        matches!(self.state(), DeliveryState::Assigned | DeliveryState::AtStore)
    }

    fn is_in_bag(&self) -> bool {
        matches!(self.state(), DeliveryState::PickedUp | DeliveryState::AtDoor)
    }

    /// True if both deliveries are picked up at the same counter.
    fn is_beside(&self, other: &Self) -> bool {
        let (one, other) = (&self.delivery, &other.delivery);
        one.restaurant_id == other.restaurant_id && one.pickup == other.pickup
    }

    /// Time since which the courier has been at the restaurant. `None` if they are not there.
    fn at_store(&self) -> Option<Timestamp> {
        self.delivery.at_store_at.filter(|_| self.state() == DeliveryState::AtStore)
    }
}

/// Courier with position and deliveries.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CourierWork {
    /// Record of the courier.
    pub record: Arc<Courier>,
    /// Last position and its time. `None` if there is none.
    pub seen: Option<(Position, Timestamp)>,
    /// True if the courier is idle, and a push message would wake their phone.
    pub is_woken_by_push: bool,
    /// Accepted deliveries, and the offered one.
    pub jobs: Vec<Job>,
}

impl CourierWork {
    /// Last reported position of the courier. Without one, the restaurant of the courier's first
    /// delivery, or its customer if the courier is at the door. `None` if there is no delivery
    /// either.
    pub fn position(&self) -> Option<Position> {
        let by_step = |job: &Job| match job.state() == DeliveryState::AtDoor {
            true => job.delivery.drop,
            false => job.delivery.pickup,
        };
        self.seen.map(|(position, _)| position).or_else(|| self.jobs.first().map(by_step))
    }

    /// True if the courier has no open offer, and room for this delivery beside their others.
    fn can_add(&self, delivery: &Delivery, terms: &DispatchTerms) -> bool {
        let sizes = self.jobs.iter().map(|job| job.delivery.size);
        let portions = sizes.fold(delivery.size, u32::saturating_add);
        self.record.offered.is_none()
            && terms.has_room(&self.record)
            && portions <= terms.vehicle(self.record.vehicle).portions
    }

    /// Whether the courier is on shift, and not held up by a delivery that has failed.
    fn is_available(&self, now: Timestamp) -> bool {
        let failed =
            |job: &Job| matches!(job.state(), DeliveryState::Failed | DeliveryState::Returning);
        self.record.is_on_shift(now) && self.record.may_carry() && !self.jobs.iter().any(failed)
    }
}

/// State of a city at one moment. The order of the lists does not matter.
#[derive(Clone, Debug)]
pub struct FleetSnapshot {
    /// Time of the snapshot.
    pub now: Timestamp,
    /// Feature level of the city. At level 1 the only command is `OfferDelivery`.
    pub level: Level,
    /// Load and range of each vehicle.
    pub terms: DispatchTerms,
    /// Deliveries without a courier and without an offer.
    pub open: Vec<Job>,
    /// Couriers who have work, and those who could get some.
    pub couriers: Vec<CourierWork>,
}

/// Restaurant near which an idle courier should wait.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Suggestion {
    /// Revision of the courier's record. The suggestion is over once the record changes.
    pub version: u64,
    /// Id of the restaurant.
    pub restaurant: RestaurantId,
    /// Position of the restaurant.
    pub position: Position,
    /// Time at which the suggestion ends.
    pub until: Timestamp,
}

/// Next stops of one courier.
#[derive(Clone, Debug)]
pub struct PlannedCourier<'a> {
    /// Record, position and deliveries of the courier, as of the last planning round.
    pub courier: &'a CourierWork,
    /// Accepted, offered and planned stops, in driving order.
    pub stops: Vec<TimedStop>,
}

/// A courier as of the last planning round, with the stops that can no longer change.
#[derive(Debug)]
struct FleetMember {
    work: CourierWork,
    /// Stops that the planner cannot change. The courier's planned route begins after them.
    fixed: Vec<TimedStop>,
    /// True if the courier is on shift, and has a recent position or can be woken.
    is_present: bool,
    /// True if the courier is present only because a push message would wake their phone.
    must_be_woken: bool,
}

/// Plans of all couriers of a city.
#[derive(Debug)]
pub struct Fleet {
    planner: Planner,
    places: Places,
    /// Time of the last snapshot. `None` before the first one.
    planned_at: Option<Timestamp>,
    /// Deliveries that the planner knows.
    jobs: BTreeMap<DeliveryId, Job>,
    members: BTreeMap<CourierId, FleetMember>,
    demand: Demand,
    outlook: Outlook,
    terms: DispatchTerms,
    foresees_at: Timestamp,
    suggestions: BTreeMap<CourierId, Suggestion>,
}

impl Fleet {
    /// Creates a fleet without plans. The seed determines the order in which changes are tried.
    pub fn new(seed: u64, timing: Timing) -> Self {
        Self {
            planner: Planner::new(seed, timing.weights.clone()),
            places: Places::new(timing),
            planned_at: None,
            jobs: BTreeMap::new(),
            members: BTreeMap::new(),
            demand: Demand::default(),
            outlook: Outlook::default(),
            terms: DispatchTerms::unlimited(),
            foresees_at: Timestamp::default(),
            suggestions: BTreeMap::new(),
        }
    }

    /// Replaces the expected couriers and orders. They count in all rounds until the next call.
    pub fn expect(&mut self, outlook: Outlook) {
        self.outlook = outlook;
    }

    /// Positions of the restaurants for which the next round looks for waiting couriers. Its
    /// snapshot should contain the couriers near them. Empty most of the time.
    pub fn kitchens_to_cover(&self, now: Timestamp) -> Vec<Position> {
        if now < self.foresees_at {
            return Vec::new();
        }
        let busiest = self.demand.busiest(now, &self.outlook.usual, &self.places.timing);
        busiest.into_iter().map(|kitchen| kitchen.position).collect()
    }

    /// Plans one round, and returns the commands that are due: at most one for each courier. The
    /// search for a better plan goes on while `has_time` returns true.
    pub fn plan(
        &mut self,
        snapshot: FleetSnapshot,
        timing: Timing,
        mut has_time: impl FnMut() -> bool,
    ) -> Vec<Command> {
        let (now, level) = (snapshot.now, snapshot.level);
        self.places = Places::new(timing);
        let input = self.read(snapshot);
        let mut kitchens = Vec::new();
        if now >= self.foresees_at {
            kitchens = self.demand.expected(now, &self.outlook.usual, &mut self.places);
        }
        if !kitchens.is_empty() {
            let pause_ms = if input.couriers.is_empty() { NOBODY_MS } else { FORESEE_EVERY_MS };
            self.foresees_at = now.plus_ms(self.places.timing.scaled_ms(pause_ms));
        }
        let weights = self.places.timing.weights.clone();
        let weights = if self.has_few_couriers() { for_few_couriers(weights) } else { weights };
        self.planner.set_weights(weights);
        self.planner.sync(&input, &self.places);
        self.planner.insert_open(&self.places);
        while self.planner.improve(&self.places, SLICE) && has_time() {}
        if !kitchens.is_empty() && !input.couriers.is_empty() {
            self.planner.foresee(&kitchens, &self.places);
        }
        self.suggestions.retain(|_, suggestion| suggestion.until > now);
        self.planned_at = Some(now);
        self.commands(now, level)
    }

    /// Time of the last round. `None` before the first one.
    pub fn planned_at(&self) -> Option<Timestamp> {
        self.planned_at
    }

    /// Deliveries that no courier could take in the last round.
    pub fn unplanned(&self) -> impl Iterator<Item = DeliveryId> {
        self.planner.unplanned()
    }

    /// Suggested waiting places, by courier.
    pub fn suggestions(&self) -> &BTreeMap<CourierId, Suggestion> {
        &self.suggestions
    }

    /// Plans of the couriers of the last round, by id, beginning after the courier `after`.
    pub fn plans(&self, after: Option<CourierId>) -> impl Iterator<Item = PlannedCourier<'_>> {
        let from = after.map_or(Bound::Unbounded, Bound::Excluded);
        self.members.range((from, Bound::Unbounded)).map(|(id, member)| {
            let mut stops = member.fixed.clone();
            for stop in self.planner.plan(*id, &self.places) {
                let (is_pickup, deliveries) = match stop.kind {
                    StopKind::PickUp(deliveries) => (true, deliveries),
                    StopKind::Drop(delivery) => (false, vec![delivery]),
                };
                stops.extend(deliveries.iter().filter_map(|id| self.jobs.get(id)).map(|job| {
                    let delivery = Arc::clone(&job.delivery);
                    let position = if is_pickup { delivery.pickup } else { delivery.drop };
                    TimedStop { delivery, is_pickup, position, at: stop.at }
                }));
            }
            PlannedCourier { courier: &member.work, stops }
        })
    }

    fn has_few_couriers(&self) -> bool {
        self.members.values().filter(|member| member.is_present).count() <= FEW_COURIERS
    }

    /// Keeps the records of a snapshot, and converts them to the input of the planner.
    fn read(&mut self, snapshot: FleetSnapshot) -> planner::Snapshot {
        let FleetSnapshot { now, terms, open, couriers, .. } = snapshot;
        self.terms = terms;
        let held = couriers.iter().flat_map(|work| &work.jobs);
        open.iter().chain(held).for_each(|job| self.demand.count(job));
        self.jobs = open.into_iter().map(|job| (job.delivery.id, job)).collect();
        self.members.clear();
        let couriers = couriers.into_iter().filter_map(|work| self.add(work, now)).collect();
        let coming = self.outlook.coming.iter().filter_map(|courier| courier.coming_shift(now));
        self.planner.expect_shifts(coming.collect());
        let mut jobs = Vec::with_capacity(self.jobs.len());
        let asleep = self.members.iter().filter(|(_, member)| member.must_be_woken);
        let asleep: Vec<CourierId> = asleep.map(|(id, _)| *id).collect();
        for job in self.jobs.values() {
            let mut barred = self.barred(&job.delivery, now);
            if !asleep.is_empty() && self.has_courier_awake(&job.delivery, now) {
                barred.extend(&asleep);
            }
            jobs.push(planner_job(job, barred, &terms, &mut self.places));
        }
        planner::Snapshot { now, jobs, couriers }
    }

    /// Adds a courier and their deliveries. `None` if nothing tells where the courier is.
    fn add(&mut self, work: CourierWork, now: Timestamp) -> Option<planner::Courier> {
        let (position, vehicle) = (work.position()?, work.record.vehicle);
        // Nothing can be added to a trip that has begun or is full.
        let is_fixed = !self.terms.has_room(&work.record) || work.jobs.iter().any(Job::is_in_bag);
        let mut fixed = Vec::new();
        for job in &work.jobs {
            // The list of open deliveries may be older than the courier's record.
            self.jobs.remove(&job.delivery.id);
            if job.state() == DeliveryState::Offering || job.awaits_pickup() && !is_fixed {
                self.jobs.insert(job.delivery.id, job.clone());
            } else {
                fixed.push(job);
            }
        }
        let timing = &self.places.timing;
        let route = itinerary(&fixed, (position, vehicle), now, timing);
        let fresh_from = now.plus_ms(-i64::from(timing.weights.position_age_s) * SECOND_MS);
        let is_fresh = work.seen.is_some_and(|(_, at)| at >= fresh_from);
        let is_present = work.is_available(now) && (is_fresh || work.is_woken_by_push);
        let must_be_woken = is_present && !is_fresh;
        let (limits, orders) = (self.terms.vehicle(vehicle), self.terms.orders(&work.record));
        let behind_ms =
            work.jobs.iter().map(|job| overdue_ms(job, (vehicle, orders), now, timing)).max();
        let free_at = route.free_at.plus_ms(behind_ms.unwrap_or(0));
        let at_store = work.jobs.iter().find_map(|job| Some((&job.delivery, job.at_store()?)));
        let (place, arrives_at) = match at_store.filter(|_| !is_fixed) {
            Some((it, since)) => (self.places.counter(it.restaurant_id, it.pickup), since),
            None => (self.places.add(route.end), free_at),
        };
        let courier = planner::Courier {
            id: work.record.id,
            version: work.record.revision,
            place,
            arrives_at,
            free_at,
            // The planner gives nothing to a courier whose position is old.
            seen_at: if is_present { now } else { now.plus_ms(-HOUR_MS) },
            shift_end: work.record.shift_end().unwrap_or(now.plus_ms(24 * HOUR_MS)),
            capacity: limits.portions,
            orders,
            vehicle,
            longest_ride_s: i32::MAX,
            reach_m: limits.to_restaurant_m,
            skills: !other_than(vehicle),
            accepts_permille: work.record.answers.accepts_permille(),
        };
        let member = FleetMember { work, fixed: route.stops, is_present, must_be_woken };
        self.members.insert(courier.id, member);
        Some(courier)
    }
}

/// The planner's skill of having another vehicle than this one.
fn other_than(vehicle: Vehicle) -> u32 {
    1 << vehicle as u32
}

fn planner_job(
    job: &Job,
    barred: BTreeSet<CourierId>,
    terms: &DispatchTerms,
    places: &mut Places,
) -> PlannerJob {
    let delivery = &job.delivery;
    let vehicles = [Vehicle::Foot, Vehicle::Bicycle, Vehicle::Scooter, Vehicle::Car];
    let unfit = vehicles.into_iter().filter(|it| {
        terms.vehicle(*it).misfit(delivery.size, None, delivery.pickup, delivery.drop).is_some()
    });
    let state = match (delivery.status, delivery.status.holder()) {
        (DeliveryStatus::Offering { courier_id, .. }, _) => {
            JobState::Offered { courier: courier_id }
        }
        (_, Some(courier)) => JobState::Promised { courier },
        (_, None) => JobState::Open,
    };
    PlannerJob {
        delivery: delivery.id,
        fence: delivery.fence,
        pickup: places.counter(delivery.restaurant_id, delivery.pickup),
        drop: places.add(delivery.drop),
        placed_at: job.placed_at,
        ready: job.ready,
        promised_by: job.promised_by,
        size: delivery.size,
        needs: unfit.map(other_than).sum(),
        declined_by: barred,
        state,
    }
}
