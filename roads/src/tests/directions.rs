//! Tests the steps of routes and their texts.

use super::{Spot, Town};
use crate::texts::LANGUAGES;
use crate::{Narrator, Source, TravelTimes, polyline};
use domain::courier::Vehicle;
use domain::position::Position;
use expect_test::expect;

fn quarter() -> Town {
    let mut town = Town::new();
    town.way(&[(0, 0), (300, 0), (600, 0), (1_500, 0), (1_600, 0)], "name=Harbour Road");
    town.way(&[(300, -100), (300, 0), (300, 100)], "name=Cross Street");
    town.way(&[(600, 0), (700, 20)], "highway=service");
    town.way(&[(1_500, 0), (1_500, 200)], "name=Mill Lane");
    town.way(&[(1_500, 200), (1_500, 400)], "name=Upper Lane");
    town.way(&[(1_300, 400), (1_500, 400), (1_700, 400)], "");
    town.way(&[(1_700, 400), (1_900, 450)], "name=Hill Road");
    town.way(&[(1_700, 400), (1_900, 350)], "ref=N 12");
    town.way(&[(1_900, 350), (1_900, 250)], "highway=footway");
    town
}

#[test]
fn route_has_one_step_for_each_decision() {
    expect![[r#"
        depart, 1400 m: Head east on Harbour Road
        turn, 200 m: Turn left onto Mill Lane
        new name, 200 m: Continue onto Upper Lane
        end of road, 200 m: At the end of the road, turn right onto the street
        fork, 206 m: Keep right onto N 12
        turn, 70 m: Turn right onto the footpath and push your bicycle
        arrive, 0 m: You have arrived
    "#]]
    .assert_eq(&quarter().steps((100, 0), (1_900, 280), Vehicle::Bicycle));
}

#[test]
fn motorway_is_entered_and_left_by_ramps() {
    let mut town = Town::new();
    town.way(&[(0, -100), (200, -100), (3_200, -100), (3_400, -100)], "name=Old Road");
    town.way(&[(200, -100), (300, -20), (500, 0)], "highway=motorway_link,oneway=yes");
    town.way(&[(0, 0), (500, 0), (2_900, 0), (3_400, 0)], "highway=motorway,ref=A 1");
    town.way(&[(2_900, 0), (3_100, -20), (3_200, -100)], "highway=motorway_link,oneway=yes");
    expect![[r#"
        depart, 150 m: Head east on Old Road
        on ramp, 329 m: Turn slightly left onto the ramp
        merge, 2400 m: Merge onto A 1
        off ramp, 329 m: Take the exit on the right
        turn, 100 m: Turn slightly left onto Old Road
        arrive, 0 m: You have arrived
    "#]]
    .assert_eq(&town.steps((50, -100), (3_300, -100), Vehicle::Car));
}

/// A roundabout with four arms, of which the eastern one only leads in.
fn roundabout(is_clockwise: bool) -> Town {
    let mut town = Town::new();
    let mut ring: Vec<Spot> =
        vec![(0, -20), (14, -14), (20, 0), (14, 14), (0, 20), (-14, 14), (-20, 0), (-14, -14)];
    ring.push(ring[0]);
    if is_clockwise {
        ring.reverse();
    }
    town.way(&ring, "junction=roundabout");
    town.way(&[(0, -200), (0, -20)], "name=South Road");
    town.way(&[(200, 0), (20, 0)], "name=East Road,oneway=yes");
    town.way(&[(0, 200), (0, 20)], "name=North Road");
    town.way(&[(-200, 0), (-20, 0)], "name=West Road");
    town
}

#[test]
fn roundabout_is_one_step_and_its_direction_tells_whether_traffic_keeps_left() {
    let (right, left) = (roundabout(false), roundabout(true));
    let steps = [&right, &left].map(|town| town.steps((0, -100), (-100, 0), Vehicle::Car));
    expect![[r#"
        depart, 80 m: Head north on South Road
        roundabout, 171 m: At the roundabout, take the second exit onto West Road
        arrive, 0 m: You have arrived
        depart, 80 m: Head north on South Road
        roundabout, 110 m: At the roundabout, take the first exit onto West Road
        arrive, 0 m: You have arrived
    "#]]
    .assert_eq(&steps.concat());
    assert_eq!([right.times().keeps_left(), left.times().keeps_left()], [false, true]);
    let in_country = |town: &Town, code| {
        TravelTimes::on(town.extract().prepare().unwrap(), Some(code)).keeps_left()
    };
    assert!(in_country(&quarter(), "JP") && !in_country(&quarter(), "PT"));
    let on = |code| TravelTimes::on(quarter().extract().prepare().unwrap(), Some(code));
    assert!(on("US").uses_miles() && !on("CA").uses_miles(), "whatever the speed limits are");
    assert!(!in_country(&right, "JP"), "the map knows better");
}

fn spoken(town: &Town, language: &str, steps: usize) -> String {
    let narrator = Narrator::new(&town.times(), ["xx", language]);
    let route = town.route((100, 0), (1_600, 400), Vehicle::Bicycle);
    let pairs = route.legs[0].steps.windows(2).take(steps);
    let all = pairs.flat_map(|pair| narrator.announcements(&pair[0], &pair[1]));
    all.map(|it| format!("{:.0}: {}\n", it.remaining_m, it.text)).collect()
}

#[test]
fn maneuvers_are_announced_early_and_at_the_junction() {
    expect![[r#"
        1400: Head east on Harbour Road. In 1.4 kilometres, turn left onto Mill Lane
        146: In 150 metres, turn left onto Mill Lane
        29: Turn left onto Mill Lane
        200: In 200 metres, continue onto Upper Lane
        29: Continue onto Upper Lane
        200: In 200 metres, at the end of the road, turn right onto the street
        29: At the end of the road, turn right onto the street
        100: In 100 metres, you will arrive
        29: You have arrived
    "#]]
    .assert_eq(&spoken(&quarter(), "en", 9));
    let others = ["de-AT", "es", "pt_BR", "FR"].map(|language| spoken(&quarter(), language, 1));
    expect![[r#"
        1400: Nehmen Sie Harbour Road Richtung Osten. In 1,4 Kilometern biegen Sie links ab auf Mill Lane
        146: In 150 Metern biegen Sie links ab auf Mill Lane
        29: Biegen Sie links ab auf Mill Lane
        1400: Tome Harbour Road hacia el este. En 1,4 kilómetros, gire a la izquierda hacia Mill Lane
        146: En 150 metros, gire a la izquierda hacia Mill Lane
        29: Gire a la izquierda hacia Mill Lane
        1400: Tome Harbour Road para leste. Dentro de 1,4 quilómetros, vire à esquerda para Mill Lane
        146: Dentro de 150 metros, vire à esquerda para Mill Lane
        29: Vire à esquerda para Mill Lane
        1400: Prenez Harbour Road en direction de l'est. Dans 1,4 kilomètres, tournez à gauche sur Mill Lane
        146: Dans 150 mètres, tournez à gauche sur Mill Lane
        29: Tournez à gauche sur Mill Lane
    "#]].assert_eq(&others.concat());
}

#[test]
fn distances_are_spoken_in_miles_if_the_map_has_speed_limits_in_mph() {
    let mut town = quarter();
    town.way(&[(0, 0), (0, 100)], "maxspeed=20 mph");
    expect![[r#"
        1400: Head east on Harbour Road. In 0.9 miles, turn left onto Mill Lane
        146: In 500 feet, turn left onto Mill Lane
        29: Turn left onto Mill Lane
    "#]]
    .assert_eq(&spoken(&town, "en", 1));
}

#[test]
fn translated_directions_have_the_same_placeholders_as_the_english_ones() {
    let placeholders = |text: String| {
        let mut all: Vec<_> = text.split('{').skip(2).map(|it| it.split('}').next()).collect();
        all.sort_unstable();
        all.into_iter().flatten().map(str::to_owned).collect::<Vec<_>>()
    };
    for texts in LANGUAGES {
        let (own, english) = (format!("{texts:?}"), format!("{:?}", LANGUAGES[0]));
        assert_eq!(placeholders(own), placeholders(english), "{}", texts.tag);
    }
}

#[test]
fn route_without_a_map_is_a_straight_line() {
    let (town, times) = (Town::new(), TravelTimes::default());
    let stops = [(0, 0), (1_000, 0), (1_000, 500)].map(|spot| town.at(spot));
    let route = times.route(&stops, Vehicle::Bicycle);
    assert_eq!((route.source, route.line()), (Source::Estimate, stops.to_vec()));
    assert_eq!((route.distance_m().round(), route.duration_s().round()), (2_100.0, 504.0));
    let narrator = Narrator::new(&times, []);
    let texts = route.legs[1].steps.iter().map(|step| narrator.instruction(step));
    assert_eq!(texts.collect::<Vec<_>>(), ["Head north", "You have arrived"]);
    assert!(times.route(&stops[..1], Vehicle::Car).legs.is_empty());
    assert!(times.route(&[], Vehicle::Car).line().is_empty());
}

#[test]
fn polyline_encoding_matches_the_example_in_its_specification() {
    let line = [(38.5, -120.2), (40.7, -120.95), (43.252, -126.453)];
    let line = line.map(|(lat, lng)| Position::from_degrees(lat, lng).unwrap());
    assert_eq!(polyline(&line, 5), "_p~iF~ps|U_ulLnnqC_mqNvxq`@");
    assert_eq!(polyline(&line, 6), "_izlhA~rlgdF_{geC~ywl@_kwzCn`{nI");
}
