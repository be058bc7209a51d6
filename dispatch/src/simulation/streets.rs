//! Gives a city the travel times of a scenario.
//!
//! A city asks for times between positions, and a scenario has them between numbered places. So
//! the lowest bits of each position hold its number, which moves it by a few metres. A courier
//! cannot turn on the way, so each time from a courier leads through the end of their current ride.

use super::Scenario;
use crate::fleet::Timing;
use crate::planner::PlaceId;
use domain::position::Position;
use std::sync::Arc;

/// Bits of each coordinate that hold a half of the number.
const BITS: u32 = 10;
const MASK: i32 = (1 << BITS) - 1;

/// Positions and travel times of a scenario.
pub(super) struct Streets<'a>(pub(super) &'a Scenario);

impl Streets<'_> {
    /// Position of a restaurant or door.
    pub(super) fn position(&self, place: PlaceId) -> Position {
        self.numbered(place, place.0 as usize)
    }

    /// Position of a courier who is at a place, or on the way there.
    pub(super) fn courier(&self, courier: usize, place: PlaceId) -> Position {
        self.numbered(place, self.0.home(self.0.shifts.len() + courier).0 as usize)
    }

    /// Travel times of one minute. `rides` has each courier's next place, and the minutes to it.
    pub(super) fn timing(&self, rides: Vec<(PlaceId, i32)>) -> Timing {
        let (travel, places) = (Arc::clone(&self.0.travel), self.0.home(self.0.shifts.len()).0);
        Timing::new(1, move |from, to, vehicle| {
            let courier = place(from).0.checked_sub(places);
            let (from, left) = courier.map_or((place(from), 0), |it| rides[it as usize]);
            (left * 60 + travel.seconds(from, place(to), vehicle)).unsigned_abs()
        })
    }

    fn numbered(&self, place: PlaceId, number: usize) -> Position {
        let Position { lat_e7, lng_e7 } =
            self.0.travel.position(place).expect("all places have one");
        let [high, low] = [number as i32 >> BITS, number as i32 & MASK];
        Position { lat_e7: (lat_e7 & !MASK) | high, lng_e7: (lng_e7 & !MASK) | low }
    }
}

/// Number of the place at a position.
pub(super) fn place(position: Position) -> PlaceId {
    PlaceId((((position.lat_e7 & MASK) << BITS) | (position.lng_e7 & MASK)).unsigned_abs())
}
