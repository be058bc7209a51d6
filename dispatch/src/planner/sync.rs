//! Reads a new snapshot, and keeps the parts of the old plan that are still valid.

use super::fleet::Fleet;
use super::input::{Courier, JobState, PlannerJob, Snapshot, Travel};
use super::price::{RouteLoad, RouteStart};
use super::route::Route;
use super::{NOBODY, Planner};
use domain::ids::{CourierId, DeliveryId};
use domain::time::{SECOND_MS, Timestamp};

/// Highest cost of taking a courier away from future orders, in milliseconds. Forecasts are too
/// rough to let a real customer wait longer for them.
const MOST_NEEDED: i64 = 120_000;

/// Delivery in the previous plan, with its fencing number, which rises when its courier changes.
/// The number is `None` for an offered delivery: withdrawing the offer leaves the number unchanged,
/// but the delivery must not stay with that courier.
type PlannedDelivery = (DeliveryId, Option<u32>);

impl Planner {
    /// Reads a new snapshot. Offered and accepted deliveries go to their courier. Planned ones keep
    /// their place in a route if they can. The rest stay unassigned until
    /// [`insert_open`](Self::insert_open) runs.
    pub fn sync(&mut self, snapshot: &Snapshot, travel: &impl Travel) {
        let old = self.plans_by_name();
        if self.origin.is_none() {
            self.origin = Some(snapshot.now);
        }
        self.now = self.seconds(snapshot.now);
        self.jobs = snapshot.jobs.clone();
        self.jobs.sort_unstable();
        self.jobs.dedup_by_key(|job| job.delivery);
        self.couriers = snapshot.couriers.clone();
        self.couriers.sort_unstable();
        self.couriers.dedup_by_key(|courier| courier.id);
        let shift_ends = self.couriers.iter().map(|courier| self.seconds(courier.shift_end));
        let shift_ends = shift_ends.chain(self.coming.iter().map(|it| self.seconds(it.until)));
        let closes = shift_ends.max().unwrap_or(i32::MAX).max(self.now);
        self.field.loads = self.jobs.iter().map(|job| self.load(job, closes)).collect();
        self.field.starts = self.couriers.iter().map(|courier| self.start(courier)).collect();
        self.open = self.couriers.iter().map(|courier| self.may_get_more(courier)).collect();
        self.owner = vec![NOBODY; self.jobs.len()];
        self.fleet = Fleet::new(&self.field, &self.open, travel);
        self.price_work(closes, travel);
        self.routes = vec![Route::default(); self.couriers.len()];
        self.costs = vec![0; self.couriers.len()];

        let mut held = vec![Vec::new(); self.couriers.len()];
        for (index, job) in self.jobs.iter().enumerate() {
            let holder = job.state.holder().and_then(|id| self.courier(id));
            if let Some(courier) = holder {
                held[courier as usize].push(index as u32);
            }
        }
        for (courier, held) in held.into_iter().enumerate() {
            let id = self.couriers[courier].id;
            let planned = old.binary_search_by_key(&id, |(old, _)| *old);
            let planned = planned.map_or(&[][..], |at| &old[at].1[..]);
            if !held.is_empty() || !planned.is_empty() {
                self.carry_over(courier as u32, &held, planned, travel);
            }
        }
        self.movable = (0..self.jobs.len() as u32)
            .filter(|job| self.jobs[*job as usize].state == JobState::Open)
            .collect();
        self.loose = self.movable.clone();
        self.loose.retain(|job| self.owner[*job as usize] == NOBODY);
        self.begin_search();
    }

    /// Rebuilds the route of one courier: first offered and accepted deliveries, then planned ones.
    fn carry_over(
        &mut self,
        courier: u32,
        held: &[u32],
        planned: &[Vec<PlannedDelivery>],
        travel: &impl Travel,
    ) {
        let keeps = |(delivery, fence): &PlannedDelivery| {
            let job = self.job(*delivery)?;
            let facts = &self.jobs[job as usize];
            let open = facts.state == JobState::Open && Some(facts.fence) == *fence;
            (held.contains(&job) || open && self.suits(courier, job, travel)).then_some(job)
        };
        let mut trips: Vec<Vec<u32>> =
            planned.iter().map(|trip| trip.iter().filter_map(keeps).collect()).collect();
        for job in held {
            if trips.iter().flatten().any(|planned| planned == job) {
                continue;
            }
            let counter = self.jobs[*job as usize].pickup;
            let same = trips.iter_mut().find(|trip| {
                trip.iter().any(|other| {
                    held.contains(other) && self.jobs[*other as usize].pickup == counter
                })
            });
            match same {
                Some(trip) => trip.push(*job),
                None => trips.push(vec![*job]),
            }
        }
        trips.retain(|trip| !trip.is_empty());
        trips.sort_by_key(|trip| !trip.iter().any(|job| held.contains(job)));

        // The route with only these deliveries determines how late each of them may become.
        let mut sure = Route::default();
        for trip in &trips {
            sure.push_trip(trip.iter().copied().filter(|job| held.contains(job)));
        }
        let mut doors = Vec::new();
        let alone = self.field.walk(courier, &sure, travel, |carried| doors.push(carried));
        for carried in doors {
            let load = &mut self.field.loads[carried.job as usize];
            load.latest_door = load.promised_by.max(carried.door);
        }
        let mut route = Route::default();
        for trip in &trips {
            route.push_trip(trip.iter().copied());
        }
        let whole = self.field.price(courier, &route, travel);
        let (route, cost) = match whole {
            Some(cost) => (route, cost),
            None => (sure, alone.map_or(0, |priced| priced.cost)),
        };
        for leg in route.legs() {
            self.owner[leg.job as usize] = courier;
        }
        self.routes[courier as usize] = route;
        self.costs[courier as usize] = cost;
    }

    /// Returns the planned trips of each courier, with ids instead of list indexes, because the
    /// indexes change with each snapshot.
    fn plans_by_name(&self) -> Vec<(CourierId, Vec<Vec<PlannedDelivery>>)> {
        let named = |leg: &super::route::Leg| {
            let job = &self.jobs[leg.job as usize];
            let offered = matches!(job.state, JobState::Offered { .. });
            (job.delivery, (!offered).then_some(job.fence))
        };
        let plans = self.couriers.iter().zip(&self.routes).filter(|(_, route)| !route.is_empty());
        plans
            .map(|(courier, route)| {
                let trips = route.trips().map(|trip| trip.iter().map(named).collect());
                (courier.id, trips.collect())
            })
            .collect()
    }

    /// Converts a delivery to the data from which route costs are computed. An uncertain time at
    /// which the food is ready is limited to `closes`, the end of the last shift, so that a courier
    /// still waits in case the food is early.
    fn load(&self, job: &PlannerJob, closes: i32) -> RouteLoad {
        let (early, ready) = (self.seconds(job.ready.early), self.seconds(job.ready.likely));
        let ready = if early < ready { ready.min(closes) } else { ready };
        RouteLoad {
            pickup: job.pickup,
            drop: job.drop,
            placed: self.seconds(job.placed_at),
            early: early.min(ready),
            ready,
            promised_by: self.seconds(job.promised_by),
            size: job.size,
            held: job.state != JobState::Open,
            latest_door: i32::MAX,
            back: 0,
        }
    }

    fn start(&self, courier: &Courier) -> RouteStart {
        let weights = &self.field.weights;
        let worth = self.worth.binary_search_by_key(&courier.id, |(id, _)| *id);
        let worth = worth.map_or(0, |at| self.worth[at].1);
        let paid = !self.preferred.is_empty() && !self.preferred.contains(&courier.id);
        RouteStart {
            place: courier.place,
            arrives: self.seconds(courier.arrives_at),
            free: self.seconds(courier.free_at).max(self.now),
            shift_end: self.seconds(courier.shift_end),
            capacity: courier.capacity,
            orders: courier.orders as usize,
            vehicle: courier.vehicle,
            longest_ride: courier.longest_ride_s,
            back: 0,
            paid: if paid { weights.paid_s * 1_000 } else { 0 },
            needed: (worth.saturating_mul(weights.spare_permille) / 1_000).min(MOST_NEEDED),
        }
    }

    /// Whether a courier can get more deliveries: on duty now or soon, with a recent position.
    fn may_get_more(&self, courier: &Courier) -> bool {
        let weights = &self.field.weights;
        let age_s = self.now - self.seconds(courier.seen_at);
        age_s <= weights.position_age_s
            && self.seconds(courier.free_at) <= self.now + weights.horizon_s
            && self.seconds(courier.shift_end) >= self.now
    }

    /// Converts a timestamp to seconds since the planner's first snapshot, clamped to about 16
    /// years in either direction.
    pub(super) fn seconds(&self, moment: Timestamp) -> i32 {
        let ms = moment.ms_since(self.origin.unwrap_or(moment));
        ms.div_euclid(SECOND_MS).clamp(-500_000_000, 500_000_000) as i32
    }

    pub(super) fn moment(&self, seconds: i32) -> Timestamp {
        self.origin.unwrap_or_default().plus_ms(i64::from(seconds) * SECOND_MS)
    }

    pub(super) fn job(&self, delivery: DeliveryId) -> Option<u32> {
        let at = self.jobs.binary_search_by_key(&delivery, |job| job.delivery).ok()?;
        u32::try_from(at).ok()
    }

    pub(super) fn courier(&self, id: CourierId) -> Option<u32> {
        let at = self.couriers.binary_search_by_key(&id, |courier| courier.id).ok()?;
        u32::try_from(at).ok()
    }
}
