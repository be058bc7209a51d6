//! A position of a courier in the form that the rules of tracking compute with.

use domain::position::Position;
use domain::time::Timestamp;

/// A place in the city's plane: metres east and north of the centre.
pub(super) type Metres = [f32; 2];

/// One measured position of a courier.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Fix {
    pub at: Timestamp,
    pub position: Position,
    pub metres: Metres,
    /// `None` if the device does not report its speed.
    pub speed_mps: Option<f32>,
}

/// Distance between two places in metres.
pub(super) fn distance_m([ax, ay]: Metres, [bx, by]: Metres) -> f32 {
    let (east, north) = (ax - bx, ay - by);
    (east * east + north * north).sqrt()
}

#[cfg(test)]
impl Fix {
    /// Creates a position that lies this far north of the centre, without a speed.
    pub(super) fn north(at_s: i64, north_m: f32) -> Self {
        let lat_e7 = 435_500_000 + (north_m * 89.93) as i32;
        let position = Position { lat_e7, lng_e7: -59_200_000 };
        Self { at: Timestamp(at_s * 1_000), position, metres: [0.0, north_m], speed_mps: None }
    }

    pub(super) fn with_speed(self, speed_mps: f32) -> Self {
        Self { speed_mps: Some(speed_mps), ..self }
    }
}
