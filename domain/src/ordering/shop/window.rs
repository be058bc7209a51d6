//! The period in which a shop wants its goods at the door, and the pickup that follows from it.

use crate::field;
use crate::limits::SCHEDULED_MS;
use crate::order::{Order, Window, travel_ms};
use crate::rejection::Rejection;
use crate::time::{DAY_MS, MINUTE_MS, Timestamp};

/// Shortest window that the city promises.
pub(super) const SHORTEST_WINDOW_MS: i64 = 15 * MINUTE_MS;
/// Time for a metre of straight distance that no courier beats: 45 km/h.
const FASTEST_MS_PER_M: i64 = 80;
/// Time of a short window that a usual ride leaves unused.
const SPARE_MS: i64 = 5 * MINUTE_MS;

/// Computes the earliest pickup for a window, which is not before the goods are ready. Nobody then
/// arrives early, unless the window is so short that a usual ride must begin sooner.
pub(super) fn pickup_in(window: Window, distance_m: u32, ready_at: Timestamp) -> Timestamp {
    let fastest = window.from.plus_ms(-i64::from(distance_m) * FASTEST_MS_PER_M);
    fastest.min(window.to.plus_ms(-travel_ms(distance_m) - SPARE_MS)).max(ready_at)
}

/// Checks a window, and computes its earliest pickup.
///
/// # Errors
/// If the window is too short, too long or too far ahead, or if the goods cannot arrive in it.
pub fn window_pickup(
    window: Window,
    distance_m: u32,
    ready_at: Timestamp,
    now: Timestamp,
) -> Result<Timestamp, Rejection> {
    let ride_ms = travel_ms(distance_m);
    let (field, rule) = if !(SHORTEST_WINDOW_MS..=DAY_MS).contains(&window.to.ms_since(window.from))
    {
        ("/arrive_between", "from 15 minutes to 24 hours long".to_owned())
    } else if window.from.ms_since(now) > *SCHEDULED_MS.end() {
        ("/arrive_between", "at most 6 days ahead: or set up a standing delivery".to_owned())
    } else if window.to.ms_since(now) < ride_ms {
        ("/arrive_between", format!("open for {} more minutes, for the ride", minutes(ride_ms)))
    } else if window.to.ms_since(ready_at) < ride_ms {
        ("/ready_at", format!("at least {} minutes before the window ends", minutes(ride_ms)))
    } else {
        return Ok(pickup_in(window, distance_m, ready_at.max(now)));
    };
    Err(field::invalid(field, rule))
}

fn minutes(ms: i64) -> i64 {
    (ms + MINUTE_MS - 1) / MINUTE_MS
}

impl Order {
    /// Period in which the shop wants a courier request at the door. `None` if it has named none.
    pub fn window(&self) -> Option<Window> {
        self.parcel()?.window
    }

    /// Time before which no courier may leave with the goods. `None` without a window.
    pub fn earliest_pickup(&self) -> Option<Timestamp> {
        self.window().and(self.first_ready_at)
    }
}
