//! Tests the lengths of deliveries.

use super::{Spot, Town};

/// Creates two river banks, 300 m apart, with a bridge 2 km upstream that has these tags.
fn river(bridge: &str) -> Town {
    let mut town = Town::new();
    town.way(&[(-500, 0), (2_000, 0)], "");
    town.way(&[(2_000, 0), (2_000, 300)], bridge);
    town.way(&[(2_000, 300), (0, 300)], "");
    town
}

fn metres(town: &Town, from: Spot, to: Spot) -> f64 {
    (town.times().delivery_m(town.at(from), town.at(to)) / 10.0).round() * 10.0
}

#[test]
fn delivery_across_a_river_takes_the_bridge_even_if_it_is_only_for_cars() {
    for bridge in ["bridge=yes", "highway=cycleway,bridge=yes", "highway=motorway,oneway=no"] {
        assert_eq!(metres(&river(bridge), (0, -10), (0, 320)), 4_330.0, "{bridge}");
    }
}

#[test]
fn delivery_off_the_map_or_within_one_yard_is_estimated() {
    let town = river("bridge=yes");
    assert_eq!(metres(&town, (0, 0), (0, -1_000)), 1_400.0);
    assert_eq!(metres(&town, (0, -200), (50, -200)), 70.0);
    assert_eq!(metres(&town, (0, -200), (0, -200)), 0.0);
}
