//! Requests of tracker apps, which report positions while the screen is off.

pub mod osmand;
pub mod owntracks;

use domain::position::Position;
use domain::time::Timestamp;
use serde_json::Value;

/// Number from which a time counts milliseconds and not seconds.
const MILLISECONDS_FROM: f64 = 1e11;

/// One position of a tracker app.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TrackerPoint {
    pub position: Position,
    /// `None` if the request has no time.
    pub at: Option<Timestamp>,
    pub speed_mps: Option<f64>,
    pub heading_deg: Option<f64>,
    pub accuracy_m: Option<f64>,
    /// True if an app on the phone simulates the position.
    pub is_mocked: bool,
}

/// Reads a number that may be written as text.
fn number(value: &Value) -> Option<f64> {
    value.as_f64().or_else(|| value.as_str()?.trim().parse().ok()).filter(|it: &f64| it.is_finite())
}

/// Reads a time in seconds, in milliseconds, or in the form of RFC 3339. The outer `None` means
/// that it cannot be read, the inner one that there is none.
fn time(value: &Value) -> Option<Option<Timestamp>> {
    if value.is_null() {
        return Some(None);
    }
    let counted = number(value).map(|it| if it < MILLISECONDS_FROM { it * 1_000.0 } else { it });
    let at = counted.map(|ms| Timestamp(ms as i64)).or_else(|| value.as_str()?.parse().ok())?;
    Some(Some(at))
}

fn position(lat: &Value, lon: &Value) -> Option<Position> {
    Position::from_degrees(number(lat)?, number(lon)?).ok()
}

#[cfg(test)]
mod tests;
