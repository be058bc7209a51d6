//! Times of sunrise and sunset for opening hours such as `10:00-sunset`. Weekly hours are the same
//! all year, so only hours that are valid on every day of the year count.

use domain::calendar::{LocalDate, local_minute};
use domain::position::Position;
use domain::time::Timestamp;
use opening_hours::localization::Coordinates;
use opening_hours_syntax::rules::time::TimeEvent;

const EVENTS: [TimeEvent; 4] =
    [TimeEvent::Dawn, TimeEvent::Sunrise, TimeEvent::Sunset, TimeEvent::Dusk];
/// Days between two dates for which the sun is calculated.
const STEP_DAYS: i64 = 7;
/// Safety margin in minutes for sunrise and sunset on the dates that are skipped between two
/// calculated ones.
const MARGIN: u16 = 15;
const NOON: u16 = 720;
const DAY: u16 = 1_440;

/// Earliest and latest minute of dawn, sunrise, sunset and dusk within a year, on local clocks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Sun([(u16, u16); 4]);

impl Sun {
    /// Calculates the times of dawn, sunrise, sunset and dusk for a year from today on. `None` if
    /// one of them is missing on some day, as near the poles.
    pub(crate) fn at(place: Position, time_zone: &str, today: LocalDate) -> Option<Self> {
        let place = Coordinates::new(place.lat(), place.lng())?;
        let mut all = [(DAY, 0); 4];
        for week in 0..=52 {
            let date = today.plus_days(week * STEP_DAYS)?.to_string();
            for (n, event) in EVENTS.into_iter().enumerate() {
                let moment = place.event_time(date.parse().ok()?, event)?;
                let minute = local_minute(Timestamp(moment.timestamp_millis()), time_zone);
                // In the north, dusk can come after midnight, and dawn before it. Such times count
                // as midnight.
                let minute = match (n < 2, minute < NOON) {
                    (true, true) | (false, false) => minute,
                    (true, false) => 0,
                    (false, true) => DAY,
                };
                let (earliest, latest) = &mut all[n];
                *earliest = (*earliest).min(minute.saturating_sub(MARGIN));
                *latest = (*latest).max((minute + MARGIN).min(DAY));
            }
        }
        Some(Self(all))
    }

    /// Earliest and latest time of dawn, sunrise, sunset or dusk over the year, in minutes after
    /// midnight.
    pub(super) fn bounds(&self, event: TimeEvent) -> (u16, u16) {
        let [dawn, sunrise, sunset, dusk] = self.0;
        match event {
            TimeEvent::Dawn => dawn,
            TimeEvent::Sunrise => sunrise,
            TimeEvent::Sunset => sunset,
            TimeEvent::Dusk => dusk,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn earliest_and_latest_sunset_are_those_of_winter_and_summer() {
        let today = "2026-03-02".parse().unwrap();
        let at = |lat, lng| Position::from_degrees(lat, lng).unwrap();
        let porto = Sun::at(at(41.15, -8.61), "Europe/Lisbon", today).unwrap();
        let (earliest, latest) = porto.bounds(TimeEvent::Sunset);
        // Sunset in Porto is at 17:05 in December and at 21:10 in June.
        assert!((1_000..1_025).contains(&earliest), "{earliest}");
        assert!((1_270..1_300).contains(&latest), "{latest}");
        assert!(porto.bounds(TimeEvent::Dusk).0 > earliest);
        let tromso = Sun::at(at(69.65, 18.96), "Europe/Oslo", today);
        assert_eq!(tromso, None, "there are days without a sunset");
    }
}
