//! Cities of the world with their locations and time zones. Missing settings of a new city or of a
//! map are derived from them.

use crate::country_of;
use crate::normalize::key;
use domain::position::Position;

const TABLE: &str = include_str!("../cities.tab");
/// Approximate length of one degree of latitude.
const METRES_PER_DEGREE: f64 = 111_320.0;

/// A city with at least 50,000 inhabitants.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Town {
    pub name: &'static str,
    /// Names in other languages, normalized by [`key`].
    others: &'static str,
    /// The centre, accurate to a kilometre.
    pub position: Position,
    /// Inhabitants in thousands.
    pub people: u32,
    /// IANA name of the time zone.
    pub time_zone: &'static str,
}

impl Town {
    /// Country code of ISO 3166.
    pub fn country(&self) -> Option<&'static str> {
        country_of(self.time_zone)
    }

    /// Distance from the centre to a position, in metres.
    pub fn distance_m(&self, place: Position) -> f64 {
        distance_m(self.position, place)
    }
}

/// Distance between two positions in metres. Accurate only for short distances.
pub fn distance_m(one: Position, other: Position) -> f64 {
    let north = one.lat() - other.lat();
    // Takes the short way round the Earth, also across the date line.
    let east = (one.lng() - other.lng() + 540.0).rem_euclid(360.0) - 180.0;
    let east = east * ((one.lat() + other.lat()) / 2.0).to_radians().cos();
    north.hypot(east) * METRES_PER_DEGREE
}

fn towns() -> impl Iterator<Item = Town> {
    let mut time_zone = "";
    TABLE.lines().filter(|line| !line.starts_with('#')).filter_map(move |line| {
        let mut words = line.splitn(4, ' ');
        let (first, second, third) = (words.next()?, words.next(), words.next());
        let Some(names) = words.next() else {
            time_zone = first;
            return None;
        };
        let position = Position::from_degrees(first.parse().ok()?, second?.parse().ok()?).ok()?;
        let (name, others) = names.split_once('|').unwrap_or((names, ""));
        Some(Town { name, others, position, people: third?.parse().ok()?, time_zone })
    })
}

/// Finds cities by name in any known spelling, the largest first.
pub fn named(name: &str) -> Vec<Town> {
    let name = key(name);
    let is_it =
        |town: &Town| key(town.name) == name || town.others.split('|').any(|other| other == name);
    let mut found: Vec<_> = towns().filter(|town| !name.is_empty() && is_it(town)).collect();
    found.sort_by_key(|town| std::cmp::Reverse(town.people));
    found
}

/// Finds the city that is nearest to a position.
pub fn nearest(place: Position) -> Option<Town> {
    towns().min_by(|one, other| one.distance_m(place).total_cmp(&other.distance_m(place)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn city_is_found_by_each_of_its_names() {
        for (name, time_zone) in [
            ("München", "Europe/Berlin"),
            ("munich", "Europe/Berlin"),
            ("Monaco di Baviera", "Europe/Berlin"),
            ("Lisboa", "Europe/Lisbon"),
            ("Lisbon", "Europe/Lisbon"),
            ("Sevilla", "Europe/Madrid"),
            ("AVILES", "Europe/Madrid"),
            ("São Paulo", "America/Sao_Paulo"),
            ("Kyoto", "Asia/Tokyo"),
        ] {
            assert_eq!(named(name).first().map(|town| town.time_zone), Some(time_zone), "{name}");
        }
        let leon = named("León");
        assert!(leon.len() > 1 && leon[0].people > leon[1].people, "{leon:?}");
        assert!(named("Marisol").is_empty() && named("").is_empty() && named("·").is_empty());
    }

    #[test]
    fn position_has_the_country_of_the_nearest_city() {
        for (lat, lng, country) in [
            (41.15, -8.61, "PT"),
            (48.137, 11.575, "DE"),
            (47.38, 8.54, "CH"),
            (48.58, 7.75, "FR"),
            (28.12, -15.43, "ES"),
            (-36.85, 174.76, "NZ"),
            (-17.0, -179.9, "FJ"),
        ] {
            let town = nearest(Position::from_degrees(lat, lng).unwrap()).unwrap();
            assert_eq!(town.country(), Some(country), "{lat},{lng}: {town:?}");
        }
    }

    #[test]
    fn each_line_of_the_built_in_city_list_has_a_valid_country_and_time_zone() {
        let lines = TABLE.lines().filter(|line| !line.starts_with('#'));
        let cities = lines.filter(|line| line.contains(' ')).count();
        let known = towns().filter(|town| domain::calendar::is_known_zone(town.time_zone));
        assert_eq!(known.filter(|town| town.country().is_some()).count(), cities);
    }
}
