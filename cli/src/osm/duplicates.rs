//! Merges restaurants that are on the map twice, mostly as a point and as the building around it.

use super::{FoodPlace, Tags};
use cluster_config::gazetteer::distance_m;
use cluster_config::normalize::{key, plain};
use serde::Serialize;
use std::collections::BTreeMap;

/// Maximum distance in metres between two places with the same name that are one restaurant.
const NEAR_M: f64 = 100.0;
/// Generic words, such as "café", that are ignored when the names of places are compared.
const KINDS: &str = "restaurant restaurante ristorante restaurang cafe caffe the";

/// Two places on the map that were merged.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct MergedDuplicate {
    pub(crate) name: String,
    pub(crate) kept: String,
    pub(crate) left_out: String,
}

/// Merges duplicate places. The first one stays, and gets the tags that only the other one has.
pub(crate) fn merged(places: Vec<FoodPlace>) -> (Vec<FoodPlace>, Vec<MergedDuplicate>) {
    let (mut kept, mut twice): (Vec<FoodPlace>, Vec<MergedDuplicate>) = (Vec::new(), Vec::new());
    let mut by_name: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for place in places {
        let Some((name, position)) = name(&place.tags).zip(place.position) else {
            kept.push(place);
            continue;
        };
        let alike = by_name.entry(name).or_default();
        let is_near = |n: &&usize| {
            let other = kept[**n].position;
            other.is_some_and(|other| distance_m(other, position) <= NEAR_M)
        };
        let Some(n) = alike.iter().find(is_near).copied() else {
            alike.push(kept.len());
            kept.push(place);
            continue;
        };
        let first = &mut kept[n];
        twice.push(MergedDuplicate {
            name: place.tags.get("name").cloned().unwrap_or_default(),
            kept: first.on_the_map(),
            left_out: place.on_the_map(),
        });
        for (key, value) in place.tags {
            first.tags.entry(key).or_insert(value);
        }
    }
    (kept, twice)
}

/// Normalizes the name of a place for comparison. Generic words are dropped, so that "Café Ana"
/// equals "Ana", unless the name has no other words.
fn name(tags: &Tags) -> Option<String> {
    let name = plain(tags.get("name")?);
    let words = name.split(|letter: char| !letter.is_alphanumeric());
    let own: String = words.filter(|word| !KINDS.split(' ').any(|kind| kind == *word)).collect();
    let name = if own.is_empty() { key(&name) } else { own };
    Some(name).filter(|name| !name.is_empty())
}

#[cfg(test)]
mod tests {
    use super::super::{Amenity, ElementKind};
    use super::*;
    use domain::position::Position;

    /// Creates a place at this distance north of a fixed position.
    fn place(kind: ElementKind, osm_id: i64, name: &str, metres: f64, more: &str) -> FoodPlace {
        let tags = more.split(' ').filter_map(|tag| tag.split_once('='));
        let tags = tags.chain(std::iter::once(("name", name)));
        FoodPlace {
            kind,
            osm_id,
            amenity: Amenity::Restaurant,
            position: Position::from_degrees(41.15 + metres / 111_320.0, -8.61).ok(),
            tags: tags.map(|(key, value)| (key.to_owned(), value.to_owned())).collect(),
        }
    }

    #[test]
    fn point_and_building_with_the_same_name_are_merged() {
        for (one, other) in [
            ("Casa Ana", "Casa Ana"),
            ("Casa Ana", "CASA  ANA"),
            ("O Fórno", "Restaurante \"O Forno\""),
            ("Café Ana", "Ana"),
            ("L'Osteria", "L’Osteria"),
            ("Café", "café"),
        ] {
            let node = place(ElementKind::Node, 5, one, 0.0, "cuisine=regional");
            let way = place(ElementKind::Way, 7, other, 40.0, "opening_hours=24/7 cuisine=pizza");
            let (kept, twice) = merged(vec![node, way]);
            assert_eq!((kept.len(), twice.len()), (1, 1), "{one} and {other}");
            let tags = &kept[0].tags;
            assert_eq!((&*tags["cuisine"], &*tags["opening_hours"]), ("regional", "24/7"));
            assert_eq!((&*twice[0].kept, &*twice[0].left_out), ("node 5", "way 7"));
        }
    }

    #[test]
    fn distant_or_differently_named_places_are_not_merged() {
        let far = [("Casa Ana", "Casa Ana", 150.0), ("Casa Ana", "Casa Anna", 5.0)];
        for (one, other, metres) in far {
            let both = vec![
                place(ElementKind::Node, 5, one, 0.0, ""),
                place(ElementKind::Way, 7, other, metres, ""),
            ];
            assert_eq!(merged(both.clone()), (both, Vec::new()), "{one} and {other}");
        }
        let nowhere = FoodPlace { position: None, ..place(ElementKind::Way, 7, "Ana", 0.0, "") };
        let nameless = place(ElementKind::Node, 8, "", 0.0, "");
        let places = vec![nowhere.clone(), nowhere, nameless.clone(), nameless];
        assert_eq!(merged(places).0.len(), 4);
    }
}
