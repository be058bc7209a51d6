//! Distances and directions on the ground, also across the 180th meridian.

use domain::position::Position;

/// Mean radius of the Earth in metres.
const EARTH_M: f64 = 6_371_008.8;
/// Metres in one unit of latitude, which is 10^-7 degrees.
pub(crate) const UNIT_M: f64 = EARTH_M * std::f64::consts::PI / 180e7;
/// 180 degrees of longitude, in units of 10^-7 degrees.
const HALF_CIRCLE: i64 = 1_800_000_000;

/// Brings a longitude, or a difference of two, into the range from -180 to 180 degrees.
fn wrapped(units: i64) -> i64 {
    (units + HALF_CIRCLE).rem_euclid(2 * HALF_CIRCLE) - HALF_CIRCLE
}

/// Difference in longitude from one position to another, the shorter way around the Earth, in units
/// of 10^-7 degrees.
pub(crate) fn units_east(from: Position, to: Position) -> i64 {
    wrapped(i64::from(to.lng_e7) - i64::from(from.lng_e7))
}

/// Flat projection of the ground around a position, for computing with metres instead of degrees.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Plane {
    origin: Position,
    /// Metres in one unit of longitude (10^-7 degrees) at the origin's latitude.
    pub east_m: f64,
}

impl Plane {
    pub(crate) fn around(origin: Position) -> Self {
        // The lower limit keeps divisions finite at the poles.
        Self { origin, east_m: UNIT_M * origin.lat().to_radians().cos().max(0.01) }
    }

    /// Metres to the east and to the north of the origin.
    pub(crate) fn metres(&self, at: Position) -> (f64, f64) {
        let north = f64::from(at.lat_e7) - f64::from(self.origin.lat_e7);
        (units_east(self.origin, at) as f64 * self.east_m, north * UNIT_M)
    }
}

/// Great-circle distance in metres.
pub(crate) fn distance_m(from: Position, to: Position) -> f64 {
    let (a, b) = (from.lat().to_radians(), to.lat().to_radians());
    let east = (units_east(from, to) as f64 / 1e7).to_radians();
    let chord = ((b - a) / 2.0).sin().powi(2) + a.cos() * b.cos() * (east / 2.0).sin().powi(2);
    2.0 * EARTH_M * chord.sqrt().min(1.0).asin()
}

/// Direction in degrees, clockwise from north: 0 to 359.
pub(crate) fn bearing(from: Position, to: Position) -> u16 {
    let (east, north) = Plane::around(from).metres(to);
    (east.atan2(north).to_degrees().round() as i32).rem_euclid(360) as u16
}

/// The opposite direction.
pub(crate) fn reversed(bearing: u16) -> u16 {
    (bearing + 180) % 360
}

/// Change of direction in degrees: -180 to 179, positive to the right.
pub(crate) fn angle(before: u16, after: u16) -> i32 {
    (i32::from(after) - i32::from(before) + 180).rem_euclid(360) - 180
}

/// Position on the straight line between two positions. `share` is 0 at `from` and 1 at `to`.
pub(crate) fn between(from: Position, to: Position, share: f64) -> Position {
    let north = (f64::from(to.lat_e7) - f64::from(from.lat_e7)) * share;
    let east = units_east(from, to) as f64 * share;
    Position {
        lat_e7: (f64::from(from.lat_e7) + north).round() as i32,
        lng_e7: wrapped(i64::from(from.lng_e7) + east.round() as i64) as i32,
    }
}

/// Length of a line in metres.
pub(crate) fn length_m(line: &[Position]) -> f64 {
    line.windows(2).map(|pair| distance_m(pair[0], pair[1])).sum()
}

/// Direction in which a line begins. It is measured some metres from the start, because the first
/// segment often only rounds a corner.
pub(crate) fn first_bearing(mut line: impl Iterator<Item = Position>) -> u16 {
    const AHEAD_M: f64 = 15.0;
    let Some(start) = line.next() else { return 0 };
    let (mut last, mut left_m) = (start, AHEAD_M);
    for next in line {
        let metres = distance_m(last, next);
        if metres >= left_m {
            return bearing(start, between(last, next, left_m / metres));
        }
        (last, left_m) = (next, left_m - metres);
    }
    bearing(start, last)
}
