//! Cities for tests. Places are on a grid, and each step takes one second.

use crate::planner::{
    Courier, Intent, JobState, PlaceId, Planner, PlannerJob, ReadyTime, Snapshot, Travel, Weights,
};
use domain::courier::Vehicle;
use domain::ids::{CourierId, DeliveryId};
use domain::time::{MINUTE_MS, Timestamp};
use proptest::prelude::*;

/// Travel times on a grid of streets. Couriers can ride only north, south, east and west.
#[derive(Clone, Debug)]
pub(super) struct Grid;

/// Place with this number of steps to the east and to the north.
pub(super) fn at(east: u32, north: u32) -> PlaceId {
    PlaceId(east * 10_000 + north)
}

impl Travel for Grid {
    fn seconds(&self, from: PlaceId, to: PlaceId, _: Vehicle) -> i32 {
        let steps = |place: PlaceId| [(place.0 / 10_000) as i32, (place.0 % 10_000) as i32];
        let ([x, y], [to_x, to_y]) = (steps(from), steps(to));
        (x - to_x).abs() + (y - to_y).abs()
    }
}

pub(super) fn minute(minute: i64) -> Timestamp {
    Timestamp(1_700_000_000_000 + minute * MINUTE_MS)
}

pub(super) fn delivery(number: u8) -> DeliveryId {
    DeliveryId([number; 16])
}

pub(super) fn who(number: u8) -> CourierId {
    CourierId([number; 16])
}

/// Delivery that was ordered at minute 0 and promised within 40 minutes.
pub(super) fn job(number: u8, pickup: PlaceId, drop: PlaceId, ready: i64) -> PlannerJob {
    PlannerJob {
        delivery: delivery(number),
        fence: 1,
        pickup,
        drop,
        placed_at: minute(0),
        ready: ReadyTime::at(minute(ready)),
        promised_by: minute(40),
        size: 1,
        needs: 0,
        declined_by: Default::default(),
        state: JobState::Open,
    }
}

/// Courier who is free since minute 0, on duty until minute 600, and can carry two deliveries.
pub(super) fn courier(number: u8, place: PlaceId) -> Courier {
    Courier {
        id: who(number),
        version: 7,
        place,
        arrives_at: minute(0),
        free_at: minute(0),
        seen_at: minute(600),
        shift_end: minute(600),
        capacity: 2,
        orders: 4,
        reach_m: u32::MAX,
        vehicle: Vehicle::Bicycle,
        longest_ride_s: 7_200,
        skills: 0,
        accepts_permille: 1_000,
    }
}

pub(super) fn snapshot(now: i64, jobs: &[PlannerJob], couriers: &[Courier]) -> Snapshot {
    Snapshot { now: minute(now), jobs: jobs.to_vec(), couriers: couriers.to_vec() }
}

/// Plans a snapshot until there is no further improvement.
pub(super) fn plan(planner: &mut Planner, snapshot: &Snapshot) -> Vec<Intent> {
    planner.sync(snapshot, &Grid);
    planner.insert_open(&Grid);
    while planner.improve(&Grid, 1_000) {}
    planner.due(&Grid)
}

pub(super) fn planner() -> Planner {
    Planner::new(1, Weights { settled_s: 0, answer_s: 0, ..Weights::default() })
}

fn any_place() -> impl Strategy<Value = PlaceId> {
    (0..900_u32, 0..900_u32).prop_map(|(east, north)| at(east, north))
}

/// Random city with up to `jobs` deliveries from three counters and up to `couriers` couriers. It
/// includes all restrictions, and deliveries that are offered or accepted.
pub(super) fn any_city(jobs: usize, couriers: usize) -> impl Strategy<Value = Snapshot> {
    let one_job = (0..3_usize, any_place(), 0..30_i64, 1..3_u32, 0..4_u32, 0..8_u8, 0..12_u8);
    let one_courier = (any_place(), 0..20_i64, 5..90_i64, 1..4_u32, 0..4_u32);
    let jobs = prop::collection::vec(one_job, 1..=jobs);
    let couriers = prop::collection::vec(one_courier, 1..=couriers);
    let counters = [any_place(), any_place(), any_place()];
    (counters, jobs, couriers).prop_map(|(counters, jobs, couriers)| {
        let couriers: Vec<Courier> = (0_u8..)
            .zip(couriers)
            .map(|(number, (place, free, end, capacity, skills))| Courier {
                free_at: minute(free),
                shift_end: minute(end),
                capacity,
                skills,
                ..courier(number, place)
            })
            .collect();
        let jobs = (0_u8..).zip(jobs).map(
            |(number, (counter, drop, ready, size, needs, declined, holder))| {
                let holds = couriers.get(usize::from(holder)).map(|courier| courier.id);
                PlannerJob {
                    size,
                    needs: if needs == 3 { 1 } else { 0 },
                    declined_by: std::iter::once(who(declined)).collect(),
                    state: holds.map_or(JobState::Open, |courier| JobState::Promised { courier }),
                    ..job(number, counters[counter], drop, ready)
                }
            },
        );
        Snapshot { now: minute(3), jobs: jobs.collect(), couriers }
    })
}
