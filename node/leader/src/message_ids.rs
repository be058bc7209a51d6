//! Ids of the events that leave the city. Receivers drop a message whose id they already know.

use domain::ids::CityNumber;
use domain::{Cursor, Level, Rule};

/// Returns whether the id of an event contains the city's number: true for events after the upgrade
/// to feature level 2, which was the log entry `since`. `level` is the present one.
pub(super) fn names_city(level: Level, since: u64, event: Cursor) -> bool {
    level.has(Rule::CityInMessageIds) && event.index > since
}

/// Value of the header `webhook-id`.
pub(super) fn of_webhook(city: Option<CityNumber>, event: Cursor) -> String {
    let Cursor { index, number } = event;
    match city {
        Some(CityNumber(city)) => format!("msg_{city}_{index}_{number}"),
        None => format!("msg_{index}_{number}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn events_of_different_cities_never_have_the_same_webhook_id() {
        let id = |city: Option<u16>, index, number| {
            of_webhook(city.map(CityNumber), Cursor { index, number })
        };
        assert_eq!(id(Some(7), 812, 3), "msg_7_812_3");
        assert_ne!(id(Some(7), 812, 3), id(Some(8), 812, 3));
        assert_ne!(id(Some(1), 12, 3), id(Some(11), 2, 3), "the same digits");
        assert_ne!(id(Some(7), 8, 1), id(None, 78, 1), "a city of the first release");
    }

    #[test]
    fn event_from_before_feature_level_2_keeps_its_id_without_the_city_number() {
        let is_named = |level, index| names_city(level, 100, Cursor { index, number: 0 });
        assert_eq!([99, 100, 101].map(|index| is_named(Level::TWO, index)), [false, false, true]);
        assert_eq!([99, 101].map(|index| is_named(Level::THREE, index)), [false, true]);
        assert!(!is_named(Level::ONE, 101), "an older leader would send it without the city");
    }
}
