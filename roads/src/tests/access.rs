//! Tests which roads and turns each vehicle uses.

use super::{Town, tags};
use crate::tags::{Tags, road, speed_limit};
use crate::{FARTHEST_M, Source, Stop, estimate};
use domain::courier::Vehicle;

const WEST: (i32, i32) = (-100, 0);
const EAST: (i32, i32) = (300, 0);
/// Length in metres of the trip across the test map if it takes the short road, not the detour.
const SHORT: i32 = 400;
const AROUND: i32 = 1_400;

/// Creates a map with a short road that has these tags, and a long detour around that road.
fn bypassed(tags: &str) -> Town {
    let mut town = Town::new();
    town.way(&[WEST, (0, 0)], "");
    town.way(&[(0, 0), (100, 0), (200, 0)], tags);
    town.way(&[(200, 0), EAST], "");
    town.way(&[(0, 0), (0, 500), (200, 500), (200, 0)], "");
    town
}

/// Returns the first letters of the vehicles (foot, bicycle, scooter, car) whose route takes the
/// short road and not the detour.
fn through(metres: [i32; 4]) -> String {
    assert!(metres.iter().all(|it| [SHORT, AROUND].contains(it)), "{metres:?}");
    "fbsc".chars().zip(metres).filter(|(_, it)| *it == SHORT).map(|(letter, _)| letter).collect()
}

#[test]
fn most_specific_tag_decides_about_access_and_direction() {
    for (tags, forwards, backwards) in [
        ("", "fbsc", "fbsc"),
        ("highway=motorway", "c", ""),
        ("highway=trunk,motorroad=yes", "c", "c"),
        ("highway=cycleway", "fb", "fb"),
        ("highway=footway,access=yes", "fb", "fb"),
        ("highway=footway,bicycle=no", "f", "f"),
        ("highway=steps", "f", "f"),
        ("highway=construction", "", ""),
        ("access=no,foot=yes", "f", "f"),
        ("vehicle=no,motorcar=yes", "fc", "fc"),
        ("motor_vehicle=no,moped=yes", "fbs", "fbs"),
        ("motor_vehicle=agricultural;delivery", "fbsc", "fbsc"),
        ("motor_vehicle=destination", "fb", "fb"),
        ("access=private", "", ""),
        ("bicycle=use_sidepath", "fsc", "fsc"),
        ("foot=use_sidepath,moped=use_sidepath", "bc", "bc"),
        ("bicycle:forward=use_sidepath", "fsc", "fbsc"),
        ("bicycle=optional_sidepath", "fbsc", "fbsc"),
        ("highway=footway,indoor=yes,level=-1", "", ""),
        ("highway=corridor", "", ""),
        ("highway=service,indoor=yes", "", ""),
        ("highway=footway,indoor=no", "fb", "fb"),
        ("highway=footway,covered=arcade,indoor=yes", "fb", "fb"),
        ("tunnel=building_passage", "fbsc", "fbsc"),
        ("tunnel=yes,layer=-1", "fbsc", "fbsc"),
        ("bridge=yes", "fbsc", "fbsc"),
        ("oneway=yes", "fbsc", "f"),
        ("oneway=-1", "f", "fbsc"),
        ("oneway=yes,oneway:bicycle=no", "fbsc", "fb"),
        ("oneway=yes,cycleway=opposite_lane", "fbsc", "fb"),
        ("oneway=reversible", "f", "f"),
        ("junction=roundabout", "fbsc", "f"),
    ] {
        let town = bypassed(tags);
        let taken = (through(town.metres(WEST, EAST)), through(town.metres(EAST, WEST)));
        assert_eq!(taken, (forwards.to_owned(), backwards.to_owned()), "{tags}");
    }
}

#[test]
fn barrier_stops_only_some_vehicles() {
    for (tags, passing) in [
        ("barrier=bollard", "fb"),
        ("barrier=bollard,moped=yes", "fbs"),
        ("barrier=stile", "f"),
        ("barrier=gate", "fbsc"),
        ("barrier=gate,access=private,foot=yes", "f"),
        ("barrier=wall", ""),
    ] {
        let mut town = bypassed("");
        town.point((100, 0)).1 = tags.to_owned();
        assert_eq!(through(town.metres(WEST, EAST)), passing, "{tags}");
        assert_eq!(town.metres(WEST, (90, 0)), [190; 4], "up to the barrier: {tags}");
    }
}

#[test]
fn private_road_is_used_only_to_reach_places_on_it_and_takes_no_extra_time() {
    let (private, public) = (bypassed("access=private"), bypassed(""));
    assert_eq!(private.metres(WEST, (150, 0)), [250; 4]);
    assert_eq!(private.metres((150, 0), WEST), [250; 4]);
    let seconds =
        |town: &Town| town.times().seconds(town.at(WEST), town.at((150, 0)), Vehicle::Car);
    assert_eq!((seconds(&private), seconds(&public)), (45, 45));
    assert_eq!(private.metres((0, 0), (200, 0)), [1_200; 4], "from one of its ends to the other");
}

#[test]
fn routes_and_travel_time_tables_obey_turn_restrictions() {
    for (tags, to_the_left, metres) in [
        ("restriction=no_left_turn", true, [200, 600, 600, 600]),
        ("restriction=only_straight_on", false, [200, 600, 600, 600]),
        ("restriction=no_left_turn,except=bicycle;moped", true, [200, 200, 200, 600]),
        ("restriction:motorcar=no_left_turn", true, [200, 200, 200, 600]),
        ("restriction:bicycle=no_left_turn", true, [200, 600, 200, 200]),
        ("restriction:conditional=no_left_turn @ (07:00-09:00)", true, [200; 4]),
    ] {
        // Going straight on and three times right leads into the left road.
        let mut town = Town::new();
        let south = town.way(&[(0, -200), (0, 0)], "");
        let west = town.way(&[(0, 0), (-200, 0)], "");
        let north = town.way(&[(0, 0), (0, 100), (100, 100), (100, 0), (0, 0)], "oneway=yes");
        town.restrict(south, (0, 0), if to_the_left { west } else { north }, tags);
        assert_eq!(town.metres((0, -100), (-100, 0)), metres, "{tags}");
        let seconds = town.times().seconds(town.at((0, -100)), town.at((-100, 0)), Vehicle::Car);
        assert_eq!(f64::from(seconds), f64::from(metres[3]) * 3.6 / 20.0, "{tags}");
        assert_eq!(town.metres((-100, 0), (0, -100)), [200; 4], "the other way: {tags}");
    }
}

#[test]
fn car_goes_around_the_block_instead_of_turning_around() {
    let mut town = Town::new();
    town.way(&[(0, 0), (200, 0), (300, 0)], "");
    town.way(&[(200, 0), (200, 100), (300, 100), (300, 0)], "");
    let start = Stop { position: town.at((100, 3)), heading_deg: Some(90) };
    let goal = Stop { position: town.at((50, 0)), heading_deg: None };
    let metres = |vehicle| town.times().route_through(&[start, goal], vehicle).distance_m().round();
    assert_eq!([Vehicle::Foot, Vehicle::Bicycle, Vehicle::Car].map(metres), [50.0, 250.0, 650.0]);
}

#[test]
fn vehicle_goes_around_the_block_to_a_goal_behind_it_on_a_one_way_street() {
    let mut town = Town::new();
    town.way(&[(0, 0), (200, 0), (200, 100), (0, 100), (0, 0)], "oneway=yes");
    assert_eq!(town.metres((50, 0), (150, 0)), [100; 4]);
    assert_eq!(town.metres((150, 0), (50, 0)), [100, 500, 500, 500]);
    assert_eq!(town.metres((50, 5), (50, 5)), [0; 4]);
}

#[test]
fn speed_limits_are_read_in_all_usual_forms() {
    for (text, limit) in [
        ("50", Some(50)),
        ("30 mph", Some(48)),
        ("20mph", Some(32)),
        ("50;30", Some(30)),
        ("walk", Some(7)),
        ("RO:urban", Some(50)),
        ("DE:zone30", Some(30)),
        ("DE:zone:20", Some(20)),
        ("0", None),
        ("-5", None),
        ("NaN", None),
        ("fast", None),
        ("", None),
    ] {
        assert_eq!(speed_limit(text).map(|it| it as i32), limit, "{text}");
    }
    let by_car = |text| road(Tags(&tags(text))).unwrap().km_per_h.map(|speeds| speeds[3] as i32);
    assert_eq!(by_car("highway=primary,maxspeed=20 mph"), [25, 25]);
    assert_eq!(by_car("highway=primary,maxspeed:backward=30"), [40, 24]);
    assert_eq!(by_car("highway=residential,maxspeed=100"), [26, 26]);
}

#[test]
fn ferry_takes_its_tagged_time_and_a_wait() {
    let mut town = Town::new();
    town.way(&[(-100, 0), (0, 0)], "");
    town.way(&[(0, 0), (3_000, 0)], "route=ferry,duration=00:20");
    town.way(&[(3_000, 0), (3_200, 0)], "");
    let (times, from, to) = (town.times(), town.at((-100, 0)), town.at((3_100, 0)));
    assert_eq!(times.seconds(from, to, Vehicle::Bicycle), 24 + 300 + 1_200 + 24);
    assert!(town.steps((-100, 0), (3_100, 0), Vehicle::Foot).contains("3000 m: Take the ferry"));
    assert_eq!(times.route(&[from, to], Vehicle::Car).source, Source::Estimate, "it takes no cars");
}

#[test]
fn position_is_moved_to_a_road_that_the_vehicle_can_reach_and_leave() {
    let mut town = Town::new();
    town.way(&[(0, 0), (500, 0), (1_000, 0)], "name=Main Street");
    town.way(&[(0, 0), (0, 40), (400, 40)], "highway=footway");
    town.way(&[(100, 60), (300, 60)], "name=Island");
    town.way(&[(500, 0), (500, 80), (150, 80)], "name=No Return,oneway=yes,foot=no");
    let (times, door) = (town.times(), town.at((200, 70)));
    let gap = |vehicle| times.waypoint(door, vehicle).gap_m.round();
    assert_eq!((gap(Vehicle::Foot), gap(Vehicle::Car)), (30.0, 70.0));
    let nearest = times.nearest(door, Vehicle::Foot, 2);
    assert_eq!(nearest.iter().map(|it| it.gap_m.round()).collect::<Vec<_>>(), [30.0, 70.0]);

    let far = town.at((200, -(FARTHEST_M as i32) - 5));
    assert_eq!(times.waypoint(far, Vehicle::Car).road, None);
    assert!(times.waypoint(town.at((200, -495)), Vehicle::Car).road.is_some());
    let guess = estimate::seconds(door, far, Vehicle::Car);
    assert_eq!(times.seconds(door, far, Vehicle::Car), guess);
    assert_eq!(times.table(&[door], &[far, door], Vehicle::Car), [guess, 0]);
}

#[test]
fn route_has_the_same_length_at_any_latitude_and_longitude() {
    for (lat, lng) in [(-33.9, 151.2), (0.0, 0.0), (-16.8, 179.999), (69.6, 18.9), (-54.8, -68.3)] {
        let mut town = Town::around(lat, lng);
        town.way(&[(-300, -100), (300, -100), (300, 200)], "");
        assert_eq!(town.metres((-200, -120), (320, 100)), [700; 4], "{lat},{lng}");
    }
}
