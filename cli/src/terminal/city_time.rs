//! Shows times as the clocks of the city do: `2026-03-02T00:30:00.000+01:00`.
//!
//! This is RFC 3339, so options such as `--until` accept it. The offset tells the two hours apart
//! that have the same name when daylight saving time ends.

use crate::connection::GlobalOptions;
use api::client::{ApiCall, Client};
use api::wire::Time;
use domain::calendar::{LocalDate, local_minute};
use domain::time::{MINUTE_MS, Timestamp};
use serde::Deserialize;
use std::sync::OnceLock;
use std::time::{SystemTime, UNIX_EPOCH};

/// Length of a time in UTC, as nodes write it.
const UTC_BYTES: usize = "2026-03-01T18:30:00.000Z".len();

/// Connection to the city. A run of `fdctl` talks to only one.
static CITY: OnceLock<(GlobalOptions, Client)> = OnceLock::new();
static ZONE: OnceLock<Option<String>> = OnceLock::new();

/// The field of `GET /v1/city` that is needed here.
#[derive(Deserialize)]
struct CityZone {
    time_zone: String,
}

/// Sets the city. It is asked for its time zone only when a time is shown.
pub(crate) fn set_city(global: &GlobalOptions, client: &Client) {
    CITY.get_or_init(|| (global.clone(), client.clone()));
}

/// IANA time zone of the city. `None` if the city does not tell it.
pub(crate) fn zone() -> Option<&'static str> {
    let (global, logged_in) = CITY.get()?;
    // The caller blocks the runtime of the command, so the request needs its own.
    let ask = move || {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().ok()?;
        let client = global.client().ok()?;
        client.set_token(logged_in.token());
        let answer = runtime.block_on(client.send::<(), CityZone>(ApiCall::get("/v1/city")));
        Some(answer.ok()?.value.time_zone)
    };
    ZONE.get_or_init(|| std::thread::spawn(ask).join().ok()?).as_deref()
}

/// Returns today's date in the city, or in UTC if its time zone is not known.
pub(crate) fn today() -> LocalDate {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    let now = Timestamp(i64::try_from(since.as_millis()).unwrap_or_default());
    LocalDate::of_entry(now, zone().unwrap_or("UTC"))
}

/// Formats a time for people. It stays in UTC, with a `Z`, if the time zone is not known.
pub(crate) fn local(Time(at): Time) -> String {
    zone().and_then(|zone| in_zone(at, zone)).unwrap_or_else(|| at.to_string())
}

/// Converts the times in a message of a node. Calls `zone` only if there is one.
pub(crate) fn in_message<'a>(text: &str, zone: impl Fn() -> Option<&'a str>) -> String {
    let converted = |part: &str| {
        let (words, time) = part.split_at_checked(part.len().checked_sub(UTC_BYTES)?)?;
        Some(words.to_owned() + &in_zone(time.parse().ok()?, zone()?)?)
    };
    text.split_inclusive('Z').map(|part| converted(part).unwrap_or_else(|| part.into())).collect()
}

fn in_zone(at: Timestamp, zone: &str) -> Option<String> {
    let days = LocalDate::of(at, zone)?.days_since(LocalDate::of(at, "UTC")?);
    let [here, utc] = [zone, "UTC"].map(|zone| i64::from(local_minute(at, zone)));
    let ahead = days * 24 * 60 + here - utc;
    let clock = at.plus_ms(ahead * MINUTE_MS).to_string();
    let (sign, minutes) = (if ahead < 0 { '-' } else { '+' }, ahead.abs());
    Some(format!("{}{sign}{:02}:{:02}", clock.strip_suffix('Z')?, minutes / 60, minutes % 60))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn local_time_has_the_date_of_the_city_and_names_the_same_moment() {
        for (zone, utc, expected) in [
            ("Europe/Madrid", "2026-03-01T23:30:00Z", "2026-03-02T00:30:00.000+01:00"),
            ("Europe/Madrid", "2026-10-25T00:30:00Z", "2026-10-25T02:30:00.000+02:00"),
            ("Europe/Madrid", "2026-10-25T01:30:00Z", "2026-10-25T02:30:00.000+01:00"),
            ("America/St_Johns", "2026-01-01T01:00:00.25Z", "2025-12-31T21:30:00.250-03:30"),
            ("Asia/Kathmandu", "2026-03-01T18:30:00Z", "2026-03-02T00:15:00.000+05:45"),
            ("Pacific/Auckland", "2026-09-26T14:00:00Z", "2026-09-27T03:00:00.000+13:00"),
        ] {
            assert_eq!(in_zone(utc.parse().unwrap(), zone).unwrap(), expected);
            assert_eq!(expected.parse::<Timestamp>(), utc.parse());
        }
        assert_eq!(in_zone(Timestamp(i64::MAX), "Asia/Tokyo"), None);
    }

    #[test]
    fn only_times_change_in_a_message() {
        let text = "Zoë pauses until 2026-03-01T23:30:00.000Z, says Café Z";
        let expected = "Zoë pauses until 2026-03-02T08:30:00.000+09:00, says Café Z";
        assert_eq!(in_message(text, || Some("Asia/Tokyo")), expected);
        assert_eq!(in_message(text, || None), text);
    }
}
