//! Compares tables and routes with Dijkstra's search, on random maps and on a real one.

use super::Town;
use crate::check::dijkstra;
use crate::hierarchy::Side;
use crate::map::VEHICLES;
use crate::snap::Motion;
use crate::snap::{ArcPoint, Snap};
use crate::{Extract, Leg, Maneuver, Source, TravelTimes};
use domain::courier::Vehicle;
use domain::position::Position;
use rand_pcg::Pcg64;
use rand_pcg::rand_core::{Rng, SeedableRng};

/// Repeatable random numbers.
struct Dice(Pcg64);

impl Dice {
    fn below(&mut self, limit: usize) -> usize {
        (self.0.next_u64() >> 33) as usize % limit
    }
}

/// A grid of streets with all kinds of rules.
fn random_town(dice: &mut Dice) -> Town {
    const KINDS: [&str; 10] = [
        "",
        "",
        "highway=primary",
        "highway=primary,oneway=yes",
        "oneway=-1,oneway:bicycle=no",
        "highway=footway",
        "highway=cycleway",
        "access=private",
        "motor_vehicle=destination",
        "highway=proposed",
    ];
    const POINTS: [&str; 3] =
        ["barrier=bollard", "barrier=gate,access=private", "highway=traffic_signals"];
    let mut town = Town::new();
    for (x, y) in (0..49).map(|cell| (cell % 7 * 100, cell / 7 * 100)) {
        let mut way = |line: &[(i32, i32)]| town.way(line, KINDS[dice.below(KINDS.len())]);
        let east = way(&[(x, y), (x + 50, y + 10), (x + 100, y)]);
        let north = way(&[(x, y), (x, y + 100)]);
        match dice.below(12) {
            0 | 1 => town.restrict(east, (x, y), north, "restriction=no_right_turn"),
            2 => town.restrict(north, (x, y), east, "restriction=only_left_turn,except=bicycle"),
            3 => drop(town.way(&[(x, y), (x + 50, y - 30), (x + 100, y)], "")),
            4 => drop(town.way(&[(x, y), (x + 20, y + 40), (x + 40, y + 30), (x, y)], "")),
            point @ 5..8 => town.point((x + 50, y + 10)).1 = POINTS[point - 5].to_owned(),
            _ => {}
        }
    }
    town
}

fn with_random_speeds(times: &TravelTimes, dice: &mut Dice) -> TravelTimes {
    let arcs = times.map().unwrap().arcs();
    let mut percents = || arcs.clone().map(|arc| (arc, 30 + dice.below(300) as u16)).collect();
    times.0.as_ref().unwrap().with_speeds([(); 4].map(|()| percents())).unwrap()
}

/// Checks that the route between two positions has the least weight, turns included, and makes
/// only allowed turns.
fn check_search(times: &TravelTimes, from: &Snap, to: &Snap, vehicle: Vehicle) {
    let roads = times.0.as_ref().unwrap();
    let (network, by) = (&*roads.network, roads.weights(vehicle));
    let turn = |from, to| network.turn_weight(from, to, vehicle);
    let is_inside = |point: &ArcPoint| 0.0 < point.share && point.share < 1.0;
    if !from.points(Side::Start).iter().chain(to.points(Side::Goal)).all(is_inside)
        || from.arc == to.arc
    {
        return;
    }
    let least = from.points(Side::Start).iter().flat_map(|start| {
        let first = u64::from(by.arcs[start.arc as usize] - by.up_to(*start));
        let all = dijkstra(network, by, start.arc, turn);
        let goals = to.points(Side::Goal).iter();
        goals.map(move |goal| {
            let unused = by.arcs[goal.arc as usize] - by.up_to(*goal);
            all[goal.arc as usize].saturating_add(first) - u64::from(unused)
        })
    });
    let pieces = roads.pieces(from, to, vehicle).unwrap();
    let mut weight = 0;
    for piece in &pieces {
        let up_to = |share| by.up_to(ArcPoint { arc: piece.arc, share });
        weight += u64::from(up_to(piece.to) - up_to(piece.from));
    }
    for pair in pieces.windows(2) {
        let (from, to) = (pair[0].arc, pair[1].arc);
        assert!(network.graph.onward(&network.map, from, vehicle).any(|arc| arc == to));
        weight += u64::from(turn(from, to));
    }
    assert_eq!(Some(weight), least.min(), "{vehicle:?} {from:?} {to:?}");
}

fn check_leg(leg: &Leg) {
    assert_eq!(leg.segments.len() + 1, leg.line.len());
    let (first, last) = (&leg.steps[0], leg.steps.last().unwrap());
    assert_eq!((first.maneuver, last.maneuver), (Maneuver::Depart, Maneuver::Arrive));
    assert!(leg.steps.windows(2).all(|pair| pair[0].points.end() == pair[1].points.start()));
    let metres: f64 = leg.steps.iter().map(|step| step.distance_m).sum();
    let seconds: f64 = leg.steps.iter().map(|step| step.duration_s).sum();
    assert!((metres - leg.distance_m).abs() < 1e-6 && (seconds - leg.duration_s).abs() < 1e-6);
    assert!(
        leg.steps.iter().all(|it| it.intersections[0].position == leg.line[*it.points.start()])
    );
}

/// Checks that the travel time table, single lookups and routes agree on the trips between these
/// positions.
fn check_trips(times: &TravelTimes, places: &[Position], vehicle: Vehicle) {
    let network = &times.0.as_ref().unwrap().network;
    let mut table = times.table(places, places, vehicle).into_iter();
    for (from, to) in places.iter().flat_map(|from| places.iter().map(move |to| (*from, *to))) {
        let seconds = table.next().unwrap();
        assert_eq!(times.seconds(from, to, vehicle), seconds);
        assert_eq!(times.place(from, vehicle).seconds_to(&times.place(to, vehicle)), seconds);
        let route = times.route(&[from, to], vehicle);
        assert_eq!(route.source, Source::Roads);
        assert!(route.duration_s() > f64::from(seconds) - 1.0, "a table has the least time");
        check_leg(&route.legs[0]);
        let [from, to] = [from, to].map(|at| network.snap(at, vehicle, Motion::Stopped).unwrap());
        check_search(times, &from, &to, vehicle);
    }
}

#[test]
fn tables_and_routes_equal_dijkstra_on_random_maps() {
    for seed in 0..12 {
        let mut dice = Dice(Pcg64::seed_from_u64(seed));
        let town = random_town(&mut dice);
        let mut spot = || (150 + dice.below(400) as i32, 150 + dice.below(400) as i32);
        let places = [spot(), spot(), spot(), spot(), (300, 300)].map(|spot| town.at(spot));
        let usual = town.times();
        for times in [with_random_speeds(&usual, &mut dice), usual] {
            for vehicle in VEHICLES {
                let comparison = times.compare_with_dijkstra(vehicle, 30);
                assert!(comparison.compared > 1_000, "{comparison:?}");
                assert_eq!(comparison.different, 0, "seed {seed}, {vehicle:?}");
                check_trips(&times, &places, vehicle);
            }
        }
    }
}

/// Real extracts are too large for the repository. `FD_OSM_DIR` is the folder that contains them.
#[test]
fn tables_and_routes_equal_dijkstra_in_the_centre_of_porto() {
    let Some(path) = test_needs::osm_extract("porto_center_valhalla.osm.pbf") else { return };
    let map = Extract::read(&path, None).unwrap().prepare().unwrap();
    assert_eq!(map.keeps_left(), Some(false));
    assert_eq!(map.counts().restrictions + map.counts().skipped_restrictions, 42);
    let times = TravelTimes::on(map, None);
    let places = [(41.1456, -8.6109), (41.1502, -8.6068), (41.1408, -8.6135), (41.1372, -8.6095)];
    let places = places.map(|(lat, lng)| Position::from_degrees(lat, lng).unwrap());
    for vehicle in VEHICLES {
        let comparison = times.compare_with_dijkstra(vehicle, 3);
        assert!(comparison.compared > 5_000 && comparison.different == 0, "{comparison:?}");
        check_trips(&times, &places, vehicle);
        // This house stands above the Túnel da Ribeira.
        let house = Position::from_degrees(41.141_511, -8.611_079).unwrap();
        let road = times.waypoint(house, vehicle).road.unwrap();
        assert!(!road.label().contains("Túnel"), "{vehicle:?}: {road:?}");
    }
}
