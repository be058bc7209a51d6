//! Measures how long a new leader needs for its first plan of a large, generated city.

use crate::stopwatch::{summary, timed};
use dispatch::planner::{
    Courier, JobState, PlaceId, Planner, PlannerJob, ReadyTime, Snapshot, StraightLines, Weights,
};
use dispatch::simulation::{moment, name};
use domain::courier::Vehicle;
use domain::ids::{CourierId, DeliveryId};
use domain::position::Position;
use rand_pcg::Pcg64;
use rand_pcg::rand_core::{Rng, SeedableRng};
use std::collections::BTreeSet;

/// Number of times that a new planner starts.
const ROUNDS: u64 = 7;
/// Number of routes that the planner may evaluate in one planning round.
const EFFORT: u64 = 20_000;
/// Side length of the generated city: 22 km, in units of 1e-7 degrees.
const CITY: u64 = 2_000_000;
/// Twice the largest offset north or east from a restaurant to its customer: 5.5 km, in units of
/// 1e-7 degrees.
const NEIGHBOURHOOD: u64 = 500_000;

/// Parses a size such as `2000x5000`.
pub fn size(text: &str) -> Result<[usize; 2], String> {
    let count = |text: &str| text.parse().ok().filter(|count| (1..=100_000).contains(count));
    let size = text.split_once('x').and_then(|(jobs, fleet)| Some([count(jobs)?, count(fleet)?]));
    size.ok_or("write deliveries x couriers, each from 1 to 100000, such as 2000x5000".to_owned())
}

/// Measures how long a new planner with default weights needs for its first plan of a generated
/// city, and for the next plan one second later. Returns the times as text.
pub fn measure([jobs, couriers]: [usize; 2]) -> String {
    let (mut cold, mut warm, mut unplanned) = (Vec::new(), Vec::new(), 0);
    for seed in 1..=ROUNDS {
        let (mut snapshot, lines) = city(seed, jobs, couriers);
        let mut planner = Planner::new(seed, Weights::default());
        for ticks in [&mut cold, &mut warm] {
            let (_, tick) = timed(|| {
                planner.sync(&snapshot, &lines);
                planner.insert_open(&lines);
                planner.improve(&lines, EFFORT);
                planner.due(&lines)
            });
            ticks.push(tick);
            unplanned = unplanned.max(planner.unplanned().count());
            snapshot.now = snapshot.now.plus_ms(1_000);
        }
    }
    format!(
        "{jobs} deliveries, {couriers} couriers, {ROUNDS} cities; at most {unplanned} unplanned\n\
         first tick: {}\nnext tick:  {}\n",
        summary(&cold),
        summary(&warm),
    )
}

/// Generates a city in which each delivery has a restaurant of its own, which is the slowest case.
/// Food is ready within 25 minutes, and a third of the couriers are busy for up to 20.
fn city(seed: u64, jobs: usize, couriers: usize) -> (Snapshot, StraightLines) {
    let mut random = Pcg64::seed_from_u64(seed);
    let mut below = |end: u64| (random.next_u64() % end) as i32;
    let mut lines = StraightLines::default();
    let mut place = |[north, east]: [i32; 2]| -> PlaceId {
        lines.place(Position { lat_e7: 410_000_000 + north, lng_e7: -87_000_000 + east })
    };
    let job = |number| {
        let counter = [below(CITY), below(CITY)];
        let door = counter.map(|at| at + below(NEIGHBOURHOOD) - NEIGHBOURHOOD as i32 / 2);
        let (placed, ready) = (-below(10), below(25));
        PlannerJob {
            delivery: DeliveryId(name(number)),
            fence: 0,
            pickup: place(counter),
            drop: place(door),
            placed_at: moment(placed),
            ready: ReadyTime { early: moment(ready * 3 / 4), likely: moment(ready) },
            promised_by: moment(placed + 45),
            size: 1,
            needs: 0,
            declined_by: BTreeSet::new(),
            state: JobState::Open,
        }
    };
    let jobs = (0..jobs).map(job).collect();
    let vehicles = [Vehicle::Foot, Vehicle::Bicycle, Vehicle::Scooter, Vehicle::Car];
    let courier = |number| {
        let free_at = moment((below(60) - 40).max(0));
        Courier {
            id: CourierId(name(number)),
            version: 0,
            place: place([below(CITY), below(CITY)]),
            arrives_at: free_at,
            free_at,
            seen_at: moment(0),
            shift_end: moment(20 + below(300)),
            capacity: 2,
            orders: 2,
            reach_m: 12_000,
            vehicle: vehicles[below(4) as usize],
            longest_ride_s: 1_800,
            skills: 0,
            accepts_permille: 800,
        }
    };
    let couriers = (0..couriers).map(courier).collect();
    (Snapshot { now: moment(0), jobs, couriers }, lines)
}
