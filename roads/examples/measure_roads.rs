//! Measures the import of an OpenStreetMap extract and the route searches on it, and compares their
//! results with Dijkstra's algorithm.
//!
//!     cargo run --release -p roads --example measure_roads -- FILE.osm.pbf

#![allow(clippy::print_stdout, reason = "the figures are the output")]

use domain::courier::Vehicle;
use domain::position::Position;
use roads::{Extract, RoadMap, TravelTimes};
use std::error::Error;
use std::hint::black_box;
use std::path::PathBuf;
use std::time::Instant;

/// Number of places between which trips are measured.
const PLACES: usize = 1_000;
/// Number of starting roads from which the travel times to all roads are compared with Dijkstra's
/// algorithm.
const STARTS: usize = 10;

fn main() -> Result<(), Box<dyn Error>> {
    let file = std::env::args_os().nth(1).map(PathBuf::from).ok_or("name an extract")?;
    let (extract, read_s) = timed(|| Extract::read(&file, None));
    let extract = extract?;
    let (map, prepare_s) = timed(|| extract.prepare());
    let bytes = map?.to_bytes();
    let (times, load_s) = timed(|| RoadMap::from_bytes(&bytes).map(|it| TravelTimes::on(it, None)));
    let times = times?;
    let map = times.map().ok_or("there is no map")?;
    println!("{:?}, keeps left: {:?}, {} bytes", map.counts(), map.keeps_left(), bytes.len());
    println!("read {read_s:.2} s, prepare {prepare_s:.2} s, load {load_s:.2} s");
    let every = (map.counts().junctions / PLACES).max(1);
    // Ten metres north of junctions, like doors.
    let doors = map.junction_positions().step_by(every).take(PLACES);
    let doors: Vec<_> = doors.map(|at| Position { lat_e7: at.lat_e7 + 900, ..at }).collect();
    let mut different = 0;
    for vehicle in [Vehicle::Foot, Vehicle::Bicycle, Vehicle::Scooter, Vehicle::Car] {
        let comparison = times.compare_with_dijkstra(vehicle, STARTS);
        println!("{vehicle:?}: {comparison:?}");
        different += comparison.different;
        measure(&times, &doors, vehicle);
    }
    if different == 0 { Ok(()) } else { Err("some times differ from Dijkstra's".into()) }
}

fn timed<T>(work: impl FnOnce() -> T) -> (T, f64) {
    let began = Instant::now();
    (black_box(work()), began.elapsed().as_secs_f64())
}

fn measure(times: &TravelTimes, doors: &[Position], vehicle: Vehicle) {
    let count = doors.len();
    let (places, place_s) =
        timed(|| doors.iter().map(|at| times.place(*at, vehicle)).collect::<Vec<_>>());
    let from =
        |start: &roads::Place| places.iter().map(|to| u64::from(start.seconds_to(to))).sum::<u64>();
    let (_, pairs_s) = timed(|| places.iter().map(from).sum::<u64>());
    let (table, table_s) = timed(|| times.table(doors, doors, vehicle));
    println!(
        "  place {:.0} us, pair {:.2} us, table of {count} x {count} {table_s:.2} s",
        place_s * 1e6 / count as f64,
        pairs_s * 1e6 / (count * count) as f64,
    );
    // Trips of 3 to 30 minutes, as deliveries are.
    let trips = (0..table.len()).filter(|at| (180..1_800).contains(&table[*at]));
    let trips: Vec<_> = trips.clone().step_by((trips.count() / PLACES).max(1)).collect();
    let longer = |at: &usize| {
        let route = times.route(&[doors[at / count], doors[at % count]], vehicle);
        (route.duration_s() / f64::from(table[*at]) - 1.0) * 100.0
    };
    let (mut percents, routes_s) = timed(|| trips.iter().map(longer).collect::<Vec<_>>());
    percents.sort_by(f64::total_cmp);
    if let Some(p95) = percents.get(percents.len() * 95 / 100) {
        let each_us = routes_s * 1e6 / trips.len() as f64;
        println!("  route {each_us:.0} us, 95 % at most {p95:.1} % longer than the table");
    }
}
