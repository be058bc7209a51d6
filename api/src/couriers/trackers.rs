//! Requests of tracker apps, which report positions while the screen is off.

pub mod osmand;
pub mod owntracks;

use domain::calendar::{LocalDate, local_minute};
use domain::position::Position;
use domain::time::{DAY_MS, MINUTE_MS, Timestamp};
use serde_json::Value;

/// Number from which a time counts milliseconds and not seconds.
const MILLISECONDS_FROM: f64 = 1e11;

/// One position of a tracker app.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TrackerPoint {
    pub position: Position,
    /// `None` if the request has no time.
    pub at: Option<Timestamp>,
    /// True if the time names no zone. `at` then reads it as UTC.
    pub lacks_zone: bool,
    pub speed_mps: Option<f64>,
    pub heading_deg: Option<f64>,
    pub accuracy_m: Option<f64>,
    /// True if an app on the phone simulates the position.
    pub is_mocked: bool,
}

impl TrackerPoint {
    /// Reads a time without a zone as the city's, if it is then nearer to `now` than as UTC.
    #[must_use]
    pub fn in_city(self, time_zone: &str, now: Timestamp) -> Self {
        let Some(utc) = self.at.filter(|_| self.lacks_zone) else { return self };
        let days = LocalDate::of_entry(now, time_zone).days_since(LocalDate::of_entry(now, "UTC"));
        let minutes = i64::from(local_minute(now, time_zone)) - i64::from(local_minute(now, "UTC"));
        let local = utc.plus_ms(-days * DAY_MS - minutes * MINUTE_MS);
        let at = [utc, local].into_iter().min_by_key(|at| at.0.abs_diff(now.0));
        Self { at, lacks_zone: false, ..self }
    }
}

/// Reads a number that may be written as text.
fn number(value: &Value) -> Option<f64> {
    value.as_f64().or_else(|| value.as_str()?.trim().parse().ok()).filter(|it: &f64| it.is_finite())
}

/// Reads a time in seconds, in milliseconds, or in the form of ISO 8601. The outer `None` means
/// that it cannot be read, the inner one that there is none.
fn time(value: &Value) -> Option<Option<Timestamp>> {
    if value.is_null() || value == "" {
        return Some(None);
    }
    let counted = number(value).map(|it| if it < MILLISECONDS_FROM { it * 1_000.0 } else { it });
    let at = counted.map(|ms| Timestamp(ms as i64)).or_else(|| time_without_zone(value));
    at.or_else(|| time_with_zone(value.as_str()?.trim())).map(Some)
}

fn time_without_zone(value: &Value) -> Option<Timestamp> {
    format!("{}Z", value.as_str()?.trim()).parse().ok()
}

fn time_with_zone(text: &str) -> Option<Timestamp> {
    text.parse().ok().or_else(|| {
        let (time, zone) = text.rsplit_once(' ')?;
        let zone = if ["UTC", "GMT"].contains(&zone) { "Z" } else { zone };
        // A plus that is not escaped in a query arrives as a space.
        ["", "+"].iter().find_map(|sign| format!("{}{sign}{zone}", time.trim()).parse().ok())
    })
}

fn position(lat: &Value, lon: &Value) -> Option<Position> {
    Position::from_degrees(number(lat)?, number(lon)?).ok()
}

#[cfg(test)]
mod tests;
