//! Measures searches for the nearest 10 of 100,000 couriers while another thread moves them, and
//! compares the answers with a check of all couriers.
//!
//! `cargo run --release -p geo-index --example nearest -- [SECONDS] [POSITIONS_A_SECOND]`
//!
//! Half of the couriers are within 3 km of the centre, the others within 12 km. They drive at 3 to
//! 15 metres a second. One position in 10,000 is a jump to another place. The exit code is 1 if an
//! answer differs.

#![expect(clippy::print_stdout, reason = "the figures are the result")]

use domain::ids::CourierId;
use domain::position::Position;
use domain::time::Timestamp;
use geo_index::{Area, CourierSlot, Couriers, GeoError, Ping, PingOrigin, Stamp};
use parking_lot::Mutex;
use rand_pcg::Pcg64;
use rand_pcg::rand_core::{Rng, SeedableRng};
use std::f64::consts::TAU;
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

const COURIERS: usize = 100_000;
const NEAREST: usize = 10;
const CENTRE: Position = Position { lat_e7: 411_496_000, lng_e7: -86_110_000 };
/// Number of positions that are stored without a pause, as in a batch of a fleet.
const BATCH: usize = 512;
/// Interval for comparing an answer with a check of all couriers. The couriers wait meanwhile.
const COMPARE_EVERY: Duration = Duration::from_millis(50);

/// Pseudo-random numbers that are the same in each run.
struct Random(Pcg64);

impl Random {
    /// Returns a number from 0 to 1.
    fn unit(&mut self) -> f64 {
        (self.0.next_u64() >> 11) as f64 / (1u64 << 53) as f64
    }

    /// Returns a place in metres east and north of the centre.
    fn place(&mut self) -> [f64; 2] {
        let radius_m = if self.unit() < 0.5 { 3_000.0 } else { 12_000.0 };
        let (distance_m, (east, north)) =
            (radius_m * self.unit().sqrt(), (TAU * self.unit()).sin_cos());
        [distance_m * east, distance_m * north]
    }
}

fn position([east_m, north_m]: [f64; 2]) -> Position {
    let (lat_e7, lng_e7) = ((north_m * 90.0) as i32, (east_m * 119.0) as i32);
    Position { lat_e7: CENTRE.lat_e7 + lat_e7, lng_e7: CENTRE.lng_e7 + lng_e7 }
}

struct Mover {
    slot: CourierSlot,
    place: [f64; 2],
    /// Metres a second to the east and to the north.
    velocity: [f64; 2],
    at: Timestamp,
}

/// The true places of all couriers.
struct Traffic {
    movers: Vec<Mover>,
    random: Random,
    stored: usize,
}

impl Traffic {
    fn new(index: &Couriers) -> Result<Self, GeoError> {
        let (mut random, mut movers) = (Random(Pcg64::seed_from_u64(1)), Vec::new());
        for number in 0..COURIERS as u128 {
            let (speed, (east, north)) =
                (3.0 + 12.0 * random.unit(), (TAU * random.unit()).sin_cos());
            let slot = index.slot(CourierId(number.to_be_bytes()))?;
            let (place, velocity) = (random.place(), [speed * east, speed * north]);
            movers.push(Mover { slot, place, velocity, at: Timestamp(0) });
        }
        Ok(Self { movers, random, stored: 0 })
    }

    /// Moves the next `count` couriers to where they are at this time.
    fn advance(&mut self, index: &Couriers, count: usize, at: Timestamp) -> Result<(), GeoError> {
        for _ in 0..count {
            // A step that has no factor in common with their number visits all, out of order.
            let mover = &mut self.movers[self.stored % COURIERS * 7_919 % COURIERS];
            let seconds = at.ms_since(mover.at) as f64 / 1e3;
            mover.place = match self.random.unit() < 1e-4 {
                true => self.random.place(),
                false => [0, 1].map(|axis| mover.place[axis] + mover.velocity[axis] * seconds),
            };
            mover.at = at;
            let (courier, stamp) = (mover.slot.courier(), Stamp::of_time(0, at));
            let position = position(mover.place);
            let ping = Ping { courier, stamp, at, position, speed_mps: None, heading_deg: None };
            index.store(mover.slot, &ping, PingOrigin::App)?;
            self.stored += 1;
        }
        Ok(())
    }

    /// Finds the nearest couriers without the index.
    fn nearest(&self, area: &Area, place: Position) -> Vec<CourierId> {
        let [x, y] = area.metres(place);
        let rank = |mover: &Mover| {
            let [east, north] = area.metres(position(mover.place));
            let metres = ((east - x) * (east - x) + (north - y) * (north - y)).sqrt();
            (metres.to_bits(), mover.slot.courier())
        };
        let mut all: Vec<_> = self.movers.iter().map(rank).collect();
        all.select_nth_unstable(NEAREST);
        all.truncate(NEAREST);
        all.sort_unstable();
        all.into_iter().map(|(_, courier)| courier).collect()
    }
}

/// The index, and everything that the threads of the measurement share.
struct Run {
    area: Area,
    index: Couriers,
    traffic: Mutex<Traffic>,
    began: Instant,
    over: AtomicBool,
}

impl Run {
    fn now(&self) -> Timestamp {
        Timestamp(self.began.elapsed().as_millis() as i64)
    }

    /// Stores this many positions a second. Returns the time that storing them took.
    fn keep_moving(&self, rate: f64) -> Result<Duration, GeoError> {
        let (mut due, mut busy) = (Instant::now(), Duration::ZERO);
        while !self.over.load(Ordering::Relaxed) {
            due += Duration::from_secs_f64(BATCH as f64 / rate);
            std::thread::sleep(due.saturating_duration_since(Instant::now()));
            let mut traffic = self.traffic.lock();
            let began = Instant::now();
            traffic.advance(&self.index, BATCH, self.now())?;
            busy += began.elapsed();
        }
        Ok(busy)
    }

    /// Rebuilds the index as a node does. Returns the time of each rebuild.
    fn keep_rebuilding(&self) -> Vec<Duration> {
        let (mut built, mut times) = (Instant::now(), Vec::new());
        while !self.over.load(Ordering::Relaxed) {
            std::thread::sleep(Duration::from_millis(100));
            if self.index.is_rebuild_due(built.elapsed(), times.last().copied().unwrap_or_default())
            {
                let began = Instant::now();
                self.index.rebuild();
                times.push(began.elapsed());
                built = Instant::now();
            }
        }
        times
    }

    /// Searches until the time is over. Returns the time of each search, and for each comparison
    /// whether the answers were equal.
    fn keep_searching(&self, lasts: Duration) -> (Vec<Duration>, Vec<bool>) {
        let (mut random, mut times, mut equal) =
            (Random(Pcg64::seed_from_u64(2)), Vec::new(), Vec::new());
        let search = |place| self.index.nearest(place, NEAREST, Timestamp(0), |_| true);
        let mut compared = Instant::now();
        while self.began.elapsed() < lasts {
            let (place, began) = (position(random.place()), Instant::now());
            std::hint::black_box(search(place));
            times.push(began.elapsed());
            if compared.elapsed() >= COMPARE_EVERY {
                let traffic = self.traffic.lock();
                let found = search(place).into_iter().map(|seen| seen.courier);
                equal.push(found.eq(traffic.nearest(&self.area, place)));
                compared = Instant::now();
            }
        }
        self.over.store(true, Ordering::Relaxed);
        (times, equal)
    }
}

fn main() -> Result<ExitCode, Box<dyn std::error::Error>> {
    let argument =
        |place, default: u32| std::env::args().nth(place).map_or(Ok(default), |it| it.parse());
    let (seconds, rate) = (argument(1, 20)?.max(1), argument(2, 200_000)?.max(1_000));
    let area = Area::around(CENTRE, 100_000.0)?;
    let index = Couriers::new(area);
    let mut traffic = Traffic::new(&index)?;
    traffic.advance(&index, COURIERS, Timestamp(0))?;
    index.rebuild();
    let (traffic, over) = (Mutex::new(traffic), AtomicBool::new(false));
    let run = Run { area, index, traffic, began: Instant::now(), over };
    let (storing, rebuilds, (mut times, equal)) = std::thread::scope(|scope| {
        let storing = scope.spawn(|| run.keep_moving(rate.into()));
        let rebuilds = scope.spawn(|| run.keep_rebuilding());
        let searches = run.keep_searching(Duration::from_secs(seconds.into()));
        (storing.join(), rebuilds.join(), searches)
    });
    let storing = storing.map_err(|_| "moving the couriers failed")??;
    let rebuilds = rebuilds.map_err(|_| "rebuilding failed")?;

    let stored = run.traffic.lock().stored - COURIERS;
    let (a_second, each_ns) =
        (stored / seconds as usize, storing.as_nanos() / stored.max(1) as u128);
    println!("{COURIERS} couriers, {a_second} positions a second, {each_ns} ns for each");
    let rebuild = rebuilds.iter().sum::<Duration>() / rebuilds.len().max(1) as u32;
    println!("{} rebuilds of {rebuild:.1?} on average", rebuilds.len());
    times.sort_unstable();
    let [p50, p99, p999] = [500, 990, 999].map(|share| times[times.len() * share / 1_000]);
    let searches = times.len();
    println!("{searches} searches: p50 {p50:.1?}, p99 {p99:.1?}, p99.9 {p999:.1?}");
    let same = equal.iter().filter(|is_equal| **is_equal).count();
    println!("{same} of {} answers equal a check of all couriers", equal.len());
    Ok(if same == equal.len() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}
