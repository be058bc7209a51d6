//! Gives a city the travel times of the benchmark.
//!
//! A city asks for times between positions, and the benchmark has them between numbered places. So
//! the lowest bits of each position hold its number, which moves it by a few metres. A courier
//! cannot turn on the way, so each time from a courier leads through the end of their current ride.

use crate::instance::Instance;
use dispatch::fleet::Timing;
use dispatch::planner::{PlaceId, Travel};
use domain::position::Position;
use std::sync::Arc;

/// Bits of each coordinate that hold a half of the number.
const BITS: u32 = 10;
const MASK: i32 = (1 << BITS) - 1;

/// Positions and travel times of an instance.
pub struct Streets(pub Arc<Instance>);

impl Streets {
    /// Position of a restaurant or door.
    pub fn position(&self, place: PlaceId) -> Position {
        self.numbered(place, place.0 as usize)
    }

    /// Position of a courier who is at a place, or on the way there.
    pub fn courier(&self, courier: usize, place: PlaceId) -> Position {
        self.numbered(place, self.0.points.len() + courier)
    }

    /// Travel times of one minute. `rides` has each courier's next place, and the minutes to it.
    pub fn timing(&self, rides: Vec<(PlaceId, i32)>) -> Timing {
        let instance = Arc::clone(&self.0);
        Timing::new(1, move |from, to, _| {
            let courier = (place(from).0 as usize).checked_sub(instance.points.len());
            let (from, left) = courier.map_or((place(from), 0), |courier| rides[courier]);
            (left + instance.minutes(from, place(to))).unsigned_abs() * 60
        })
    }

    fn numbered(&self, place: PlaceId, number: usize) -> Position {
        let Position { lat_e7, lng_e7 } = self.0.position(place).expect("all places have one");
        let [high, low] = [number as i32 >> BITS, number as i32 & MASK];
        Position { lat_e7: (lat_e7 & !MASK) | high, lng_e7: (lng_e7 & !MASK) | low }
    }
}

/// Number of the place at a position.
pub fn place(position: Position) -> PlaceId {
    PlaceId((((position.lat_e7 & MASK) << BITS) | (position.lng_e7 & MASK)).unsigned_abs())
}
