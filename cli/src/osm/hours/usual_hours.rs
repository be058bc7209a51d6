//! Usual opening hours by kind of place and country, for places without hours on the map.

use crate::osm::Amenity;
use domain::calendar::{Range, WeeklyHours};
use domain::country::Country;

/// Hours for all other countries: times at which places are open in nearly every country.
const ELSEWHERE: &str = "12:30-14 19:30-21:30/10-17/12-21";

/// Returns the usual hours, which are the same on every day.
pub(crate) fn usual(amenity: Amenity, country: Option<&str>) -> WeeklyHours {
    let habits = country.and_then(Country::of).and_then(|it| it.hours).unwrap_or(ELSEWHERE);
    let place = match amenity {
        Amenity::Restaurant => 0,
        Amenity::Cafe => 1,
        Amenity::FastFood => 2,
    };
    let hours = habits.split('/').nth(place).unwrap_or_default();
    let ranges: Vec<Range> = hours.split(' ').filter_map(range).collect();
    WeeklyHours(std::array::from_fn(|_| ranges.clone()))
}

fn range(text: &str) -> Option<Range> {
    let minute = |clock: &str| -> Option<u16> {
        let (hour, minute) = clock.split_once(':').unwrap_or((clock, "0"));
        Some(hour.parse::<u16>().ok()? * 60 + minute.parse::<u16>().ok()?)
    };
    let (from, to) = text.split_once('-')?;
    Some(Range { from: minute(from)?, to: minute(to)? })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn usual_opening_hours_depend_on_the_country() {
        let kinds = [Amenity::Restaurant, Amenity::Cafe, Amenity::FastFood];
        for Country { code, hours, .. } in Country::all() {
            let habits = Vec::from_iter(hours.unwrap_or(ELSEWHERE).split('/'));
            assert_eq!(habits.len(), kinds.len(), "{code}");
            for (kind, text) in kinds.iter().zip(habits) {
                let day = &usual(*kind, Some(code)).0[0];
                assert_eq!(day.len(), text.split(' ').count(), "{code}: {text}");
                assert!(day.iter().all(|range| range.from < range.to), "{code}: {text}");
            }
        }
        let opens = |country| usual(Amenity::Restaurant, country).0[0][0].from;
        assert_eq!((opens(Some("ES")), opens(Some("DE"))), (13 * 60 + 30, 11 * 60 + 30));
        assert_eq!(opens(Some("XX")), opens(None));
    }
}
