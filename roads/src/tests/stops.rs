//! Tests on which roads a trip may end.

use super::Town;
use crate::{RoadMap, Source, Stop, TravelTimes};
use domain::courier::Vehicle;

const DOOR: (i32, i32) = (200, 2);

/// Creates a map in which a way with these tags passes 2 m from the door, and a street 78 m.
fn beside(tags: &str) -> Town {
    let mut town = Town::new();
    town.way(&[(0, 0), (400, 0)], tags);
    town.way(&[(0, 0), (0, 80), (400, 80), (400, 0)], "");
    town
}

#[test]
fn stop_is_only_on_a_way_from_which_a_door_can_be_reached() {
    for (tags, vehicle, expected_m) in [
        ("tunnel=yes", Vehicle::Car, 78.0),
        ("covered=yes,layer=-1", Vehicle::Car, 78.0),
        ("highway=service,location=underground", Vehicle::Scooter, 78.0),
        ("highway=footway,level=-2;-1", Vehicle::Foot, 78.0),
        ("highway=corridor,level=2", Vehicle::Foot, 78.0),
        ("highway=corridor", Vehicle::Bicycle, 78.0),
        ("bridge=viaduct,layer=2", Vehicle::Bicycle, 78.0),
        ("highway=motorway", Vehicle::Car, 78.0),
        ("highway=trunk,motorroad=yes", Vehicle::Car, 78.0),
        ("bicycle=use_sidepath", Vehicle::Bicycle, 78.0),
        ("bicycle=use_sidepath", Vehicle::Car, 2.0),
        ("highway=trunk", Vehicle::Car, 2.0),
        ("tunnel=no,bridge=no,layer=-1,level=ground", Vehicle::Car, 2.0),
        ("tunnel=building_passage,layer=-1", Vehicle::Car, 2.0),
        ("highway=footway,covered=arcade", Vehicle::Bicycle, 2.0),
        ("highway=footway,bridge=boardwalk", Vehicle::Foot, 2.0),
        ("highway=corridor,level=0", Vehicle::Foot, 2.0),
    ] {
        let town = beside(tags);
        let (times, door) = (town.times(), town.at(DOOR));
        let route = times.route(&[door, town.at((0, 40)), door], vehicle);
        let nearest = times.nearest(door, vehicle, 1);
        let gaps = [&route.waypoints[0], &route.waypoints[2], &nearest[0]].map(|it| it.gap_m);
        assert_eq!(gaps.map(f64::round), [expected_m; 3], "{tags}, {vehicle:?}");
    }
}

#[test]
fn courier_on_a_bridge_starts_there() {
    let town = beside("bridge=yes");
    let (times, places) = (town.times(), [town.at(DOOR), town.at((400, 40))]);
    assert_eq!(times.route_under_way(&places, Vehicle::Car).distance_m().round(), 240.0);
    let mut stops = places.map(|position| Stop { position, heading_deg: None });
    stops[0].heading_deg = Some(90);
    assert_eq!(times.route_through(&stops, Vehicle::Car).waypoints[0].gap_m.round(), 2.0);
}

#[test]
fn road_whose_cycle_path_is_not_on_the_map_cuts_nobody_off() {
    let mut town = Town::new();
    town.way(&[(0, 0), (100, 0)], "");
    town.way(&[(100, 0), (900, 0)], "bicycle=use_sidepath");
    town.way(&[(900, 0), (1_000, 0)], "");
    assert_eq!(town.route((0, 0), (1_000, 0), Vehicle::Bicycle).source, Source::Roads);
}

#[test]
fn file_of_format_1_is_read_and_has_no_stops_on_motorways() {
    let town = beside("highway=motorway");
    let mut map = town.extract().prepare().unwrap();
    assert!(!RoadMap::from_bytes(&map.to_bytes()).unwrap().is_outdated());
    map.no_stops.clear();
    let old = RoadMap::from_bytes(&map.to_bytes()).unwrap();
    assert!(old.is_outdated());
    let stop = TravelTimes::on(old, None).waypoint(town.at(DOOR), Vehicle::Car);
    assert_eq!(stop.gap_m.round(), 78.0);
}
