//! Detects places where nobody can order, by their tags.

use super::profile::Skip;
use super::{FoodPlace, Tags};
use domain::calendar::LocalDate;

/// Tags of places that are closed or not open yet. They are used alone, as in `disused=yes`, or
/// before the former key, as in `disused:amenity=restaurant`.
const NOT_IN_USE: [&str; 14] = [
    "disused",
    "abandoned",
    "vacant",
    "closed",
    "ruins",
    "demolished",
    "destroyed",
    "razed",
    "removed",
    "was",
    "historic",
    "construction",
    "proposed",
    "planned",
];
const NO: [&str; 3] = ["no", "false", "0"];
/// Values of `access` for places that are not public, such as canteens and clubs.
const NOT_FOR_ALL: [&str; 5] = ["no", "private", "members", "employees", "permit"];

/// Returns the value of a tag. `None` if it is missing or blank.
pub(super) fn tag<'a>(tags: &'a Tags, key: &str) -> Option<&'a str> {
    tags.get(key).map(|value| value.trim()).filter(|value| !value.is_empty())
}

/// Returns whether `key` is the key `of` for a place that is not in use, such as `disused:amenity`.
pub(super) fn is_former(key: &str, of: &str) -> bool {
    let prefix = key.strip_suffix(of).and_then(|rest| rest.strip_suffix(':'));
    prefix.is_some_and(|prefix| NOT_IN_USE.contains(&prefix))
}

impl FoodPlace {
    /// Returns the reason why nobody can order from this place, for example because it is disused
    /// or private. `None` if people can order.
    pub(crate) fn serves_nobody(&self) -> Option<Skip> {
        let says = |key: &str, values: &[&str]| {
            tag(&self.tags, key).is_some_and(|value| values.contains(&&*value.to_lowercase()))
        };
        let is_over = |prefix: &&str| {
            // A restaurant in a historic building, such as a castle, can be open.
            let is_over = *prefix != "historic" && tag(&self.tags, prefix).is_some();
            let was = tag(&self.tags, &format!("{prefix}:amenity"));
            (is_over && !says(prefix, &NO)) || was == Some(self.amenity.as_str())
        };
        let delivers = tag(&self.tags, "delivery").is_some() && !says("delivery", &NO);
        if NOT_IN_USE.iter().any(is_over) {
            Some(Skip::NotInUse)
        } else if says("access", &NOT_FOR_ALL) {
            Some(Skip::NotForAll)
        } else if says("delivery", &NO) || (says("takeaway", &NO) && !delivers) {
            Some(Skip::NoDelivery)
        } else {
            None
        }
    }

    /// Whether the place closed down before this date, or opens after it. Dates on the map can be a
    /// year or a month, such as `2019-05`.
    pub(super) fn is_closed_on(&self, date: LocalDate) -> bool {
        let today = date.to_string();
        let today = |like: &str| today.get(..like.len()).unwrap_or(&today).to_owned();
        let dated = |key| {
            tag(&self.tags, key).filter(|date| date.starts_with(|sign: char| sign.is_ascii_digit()))
        };
        dated("end_date").is_some_and(|end| *end < *today(end))
            || dated("opening_date").is_some_and(|opens| *opens > *today(opens))
    }
}

#[cfg(test)]
mod tests {
    use super::super::{Amenity, ElementKind};
    use super::*;

    fn place(tags: &str) -> FoodPlace {
        let tags = tags.split(' ').filter_map(|tag| tag.split_once('='));
        FoodPlace {
            kind: ElementKind::Node,
            osm_id: 1,
            amenity: Amenity::Restaurant,
            position: None,
            tags: tags.map(|(key, value)| (key.to_owned(), value.to_owned())).collect(),
        }
    }

    fn skipped(tags: &str) -> Option<Skip> {
        place(tags).serves_nobody()
    }

    #[test]
    fn place_counts_as_closed_after_its_end_date_and_before_its_opening_date() {
        let today = "2026-03-02".parse().unwrap();
        for tags in [
            "end_date=2019",
            "end_date=2026-02",
            "end_date=2026-03-01",
            "opening_date=2027",
            "opening_date=2026-03-03",
        ] {
            assert!(place(tags).is_closed_on(today), "{tags}");
        }
        for tags in [
            "",
            "end_date=2026",
            "end_date=2026-03-02",
            "end_date=2030-01",
            "end_date=soon",
            "opening_date=2026-03",
            "opening_date=2019-05-31",
            "start_date=1890",
        ] {
            assert!(!place(tags).is_closed_on(today), "{tags}");
        }
    }

    #[test]
    fn closed_private_and_non_delivering_places_are_skipped() {
        for tags in [
            "disused=yes",
            "disused:amenity=restaurant",
            "abandoned=yes",
            "abandoned:amenity=restaurant",
            "was:amenity=restaurant",
            "demolished=Yes",
            "construction=yes",
            "ruins=yes",
            "vacant=yes",
        ] {
            assert_eq!(skipped(tags), Some(Skip::NotInUse), "{tags}");
        }
        for tags in ["delivery=no", "delivery=No", "takeaway=no", "delivery=no takeaway=yes"] {
            assert_eq!(skipped(tags), Some(Skip::NoDelivery), "{tags}");
        }
        for tags in ["access=private", "access=members"] {
            assert_eq!(skipped(tags), Some(Skip::NotForAll), "{tags}");
        }
    }

    #[test]
    fn open_places_are_not_skipped() {
        for tags in [
            "",
            "delivery=yes",
            "delivery=only takeaway=no",
            "takeaway=only",
            "disused=no",
            "disused:amenity=bank",
            "was:amenity=cafe",
            "historic=castle",
            "access=customers",
        ] {
            assert_eq!(skipped(tags), None, "{tags}");
        }
    }
}
