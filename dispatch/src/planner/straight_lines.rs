//! Estimates travel times without a map, from the straight line, a detour factor and the speed of
//! the vehicle.

use super::input::{PlaceId, Travel};
use crate::distance::metres_between;
use crate::snapshot::Weights;
use domain::courier::Vehicle;
use domain::position::Position;
use domain::time::{HOUR_MS, SECOND_MS};
use std::collections::BTreeMap;

/// Assigns a number to each place, and estimates the travel times between places from their
/// straight-line distance.
#[derive(Clone, Debug, Default)]
pub struct StraightLines {
    positions: Vec<Position>,
    numbers: BTreeMap<[i32; 2], PlaceId>,
    speeds: Weights,
}

impl StraightLines {
    /// Creates an estimator with the speeds and the detour factor of these weights.
    pub fn new(speeds: Weights) -> Self {
        Self { speeds, ..Self::default() }
    }

    /// Returns the number that identifies a geographic position. The same position always has the
    /// same number.
    pub fn place(&mut self, position: Position) -> PlaceId {
        let next = PlaceId(u32::try_from(self.positions.len()).unwrap_or(u32::MAX));
        let number = self.numbers.entry([position.lat_e7, position.lng_e7]).or_insert(next);
        if *number == next {
            self.positions.push(position);
        }
        *number
    }
}

impl Travel for StraightLines {
    /// Travel time in seconds. It is one day if a place is unknown.
    fn seconds(&self, from: PlaceId, to: PlaceId, vehicle: Vehicle) -> i32 {
        let [from, to] = [from, to].map(|place| self.positions.get(place.0 as usize));
        let (Some(from), Some(to)) = (from, to) else { return 86_400 };
        let ms = self.speeds.travel_ms(metres_between(*from, *to), vehicle);
        i32::try_from(ms / SECOND_MS + 1).unwrap_or(i32::MAX)
    }

    fn position(&self, place: PlaceId) -> Option<Position> {
        self.positions.get(place.0 as usize).copied()
    }

    fn top_speed_m_per_h(&self, vehicle: Vehicle) -> i64 {
        const METRES: i64 = 100_000;
        METRES * HOUR_MS / self.speeds.travel_ms(METRES, vehicle).max(1) + 1
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equal_coordinates_get_one_place_id_and_travel_to_an_unknown_id_takes_a_day() {
        let mut lines = StraightLines::new(Weights::default());
        let station = Position { lat_e7: 411_456_000, lng_e7: -86_109_000 };
        let airport = Position { lat_e7: 412_421_000, lng_e7: -86_786_000 };
        let [a, b] = [station, airport].map(|position| lines.place(position));
        assert_eq!(lines.place(station), a);
        // 12,133 m, 1.4 times as long on streets, at 20 km/h.
        assert_eq!(lines.seconds(a, b, Vehicle::Car), 3_058);
        assert_eq!(lines.seconds(a, PlaceId(9), Vehicle::Car), 86_400);
    }
}
