//! Simulates a day of deliveries minute by minute. The planner learns of an order when it is
//! placed.
//!
//! The benchmark plays public instances with it, and a city its own past days.

mod city;
mod day;
mod forecast;
mod scenario;
mod streets;

pub use city::play;
pub use day::{Bundle, Day, DayResults, Delivered, SimulatedCourier};
pub use forecast::Forecast;
pub use scenario::{Conditions, Habits, Order, Scenario, Shift, StatedTimes};

use domain::time::{MINUTE_MS, Timestamp};

/// Converts a minute of the day to a timestamp.
pub fn moment(minute: i32) -> Timestamp {
    Timestamp(i64::from(minute) * MINUTE_MS)
}

/// Converts a number to an id of the product's format.
pub fn name(number: usize) -> [u8; 16] {
    (number as u128).to_be_bytes()
}

/// Converts such an id back.
pub fn number(name: [u8; 16]) -> usize {
    u128::from_be_bytes(name) as usize
}
