//! Distances and movements on the map. The city is small enough to be treated as flat.

use std::collections::VecDeque;
use std::time::Duration;

use api::wire::Point;

use crate::random::Random;

/// Metres in a degree of latitude.
const DEGREE_M: f64 = 111_320.0;

/// Distance between two points in metres.
pub fn distance_m(from: Point, to: Point) -> f64 {
    let (east, north) = offset_m(from, to);
    north.hypot(east)
}

/// Metres from one point to another: to the east, and to the north.
pub fn offset_m(from: Point, to: Point) -> (f64, f64) {
    let east = (to.lng - from.lng) * DEGREE_M * from.lat.to_radians().cos();
    (east, (to.lat - from.lat) * DEGREE_M)
}

/// Position after riding straight towards `to` for this time, at this speed in metres per second.
/// The ride ends at `to`.
pub fn toward(from: Point, to: Point, speed_mps: f64, rides: Duration) -> Point {
    let way = distance_m(from, to);
    let share = if way <= f64::EPSILON { 1.0 } else { speed_mps * rides.as_secs_f64() / way };
    let share = share.min(1.0);
    Point {
        lat: from.lat + (to.lat - from.lat) * share,
        lng: from.lng + (to.lng - from.lng) * share,
    }
}

/// Position after riding these metres along a line. Removes the points that were passed.
pub fn along(mut at: Point, ahead: &mut VecDeque<Point>, mut metres: f64) -> Point {
    while let Some(&next) = ahead.front() {
        let way = distance_m(at, next);
        if way > metres {
            return toward(at, next, metres, Duration::from_secs(1));
        }
        (at, metres) = (next, metres - way);
        ahead.pop_front();
    }
    at
}

/// Random point within this distance, in metres.
pub fn near(around: Point, within_m: f64, random: &mut Random) -> Point {
    let angle = random.fraction() * std::f64::consts::TAU;
    // The square root spreads the points evenly over the circle.
    let way = within_m * random.fraction().sqrt();
    Point {
        lat: around.lat + way * angle.sin() / DEGREE_M,
        lng: around.lng + way * angle.cos() / (DEGREE_M * around.lat.to_radians().cos()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HERE: Point = Point { lat: 43.55, lng: -5.92 };

    #[test]
    fn simulated_courier_follows_a_line_around_its_corner() {
        let corner = Point { lat: HERE.lat + 100.0 / DEGREE_M, ..HERE };
        let goal = Point { lng: corner.lng + 0.01, ..corner };
        let mut ahead = VecDeque::from([HERE, corner, goal]);
        let at = along(HERE, &mut ahead, 130.0);
        let (east, north) = offset_m(HERE, at);
        assert_eq!((east.round(), north.round()), (30.0, 100.0));
        assert_eq!(along(at, &mut ahead, 5_000.0), goal);
    }

    #[test]
    fn simulated_courier_moves_in_a_straight_line_and_stops_at_the_destination() {
        let mut random = Random::new(3);
        for _ in 0..100 {
            let goal = near(HERE, 2_000.0, &mut random);
            let way = distance_m(HERE, goal);
            assert!(way <= 2_001.0, "{way}");
            let half = toward(HERE, goal, way / 2.0, Duration::from_secs(1));
            assert!((distance_m(half, goal) - way / 2.0).abs() < 1.0);
            let end = toward(HERE, goal, way, Duration::from_secs(5));
            assert!(distance_m(end, goal) < 0.01);
        }
    }
}
