//! List of all streets with their houses, and of other places. The search for addresses uses it,
//! and the map file contains it.

use crate::tags::{Address, ElementNames, SearchableKind, SettlementSize, add_names};
use domain::position::Position;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, HashMap, HashSet};

/// Metres per degree of latitude.
const DEGREE_M: f64 = 111_195.0;
/// Lines with the same name that are at least this many metres apart are different streets.
const APART_M: f64 = 400.0;
/// Maximum distance in metres between a house and its street.
const HOUSE_M: f64 = 1_000.0;
/// Distance in metres between the points of a street that are stored. Points that are much closer
/// are left out.
const STEP_M: f64 = 80.0;
/// Maximum distance in metres between a place and the quarter that it belongs to.
const QUARTER_M: f64 = 3_000.0;

/// All streets and places of a map.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Gazetteer {
    /// Area names that are shown after a street or place, for example "4000-527 Porto". Each is
    /// stored once.
    pub(crate) areas: Vec<String>,
    pub(crate) entries: Vec<GazetteerEntry>,
}

/// Type of an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum EntryKind {
    Street,
    Spot,
    /// A town or a part of one. Its name is shown after those of its streets. It stands for an
    /// area, not for an exact position.
    Settled,
}

/// A street or a place.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct GazetteerEntry {
    pub(crate) name: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) others: String,
    pub(crate) kind: EntryKind,
    /// Index in [`Gazetteer::areas`] of the area name that is shown after the name of the street or
    /// place.
    pub(crate) area: u32,
    /// Points along the street. The first one is in its middle.
    pub(crate) points: Vec<Point>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) houses: Vec<HouseNumber>,
}

/// Latitude and longitude, in units of 1e-7 degrees.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Point(pub(crate) i32, pub(crate) i32);

/// House number, its location, and the index of its town's name in [`Gazetteer::areas`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct HouseNumber(pub(crate) String, pub(crate) Point, pub(crate) u32);

impl From<Position> for Point {
    fn from(place: Position) -> Self {
        Self(place.lat_e7, place.lng_e7)
    }
}

impl From<Point> for Position {
    fn from(Point(lat_e7, lng_e7): Point) -> Self {
        Self { lat_e7, lng_e7 }
    }
}

/// Distance in metres between two places of a city. It treats the Earth as flat.
pub(crate) fn metres(one: Position, other: Position) -> f64 {
    let lat = other.lat() - one.lat();
    let lng = (other.lng() - one.lng()) * one.lat().to_radians().cos();
    lat.hypot(lng) * DEGREE_M
}

/// Streets, places and houses that were found while a map is made.
#[derive(Debug, Default)]
pub(crate) struct CollectedPlaces {
    streets: BTreeMap<String, Street>,
    spots: Vec<(ElementNames, Position)>,
    settled: Vec<(ElementNames, SettlementSize, Position)>,
    houses: Vec<(Address, Position)>,
}

/// All streets with the same name.
#[derive(Debug, Default)]
struct Street {
    others: String,
    lines: Vec<Vec<Position>>,
}

impl CollectedPlaces {
    pub(crate) fn name(
        &mut self,
        sought: SearchableKind,
        name: ElementNames,
        line: &[Position],
        at: Position,
    ) {
        match sought {
            SearchableKind::Street => {
                let street = self.streets.entry(name.text).or_default();
                add_names(&mut street.others, &name.others);
                street.lines.push(line.to_vec());
            }
            SearchableKind::Spot => self.spots.push((name, at)),
            SearchableKind::Settled(size) => self.settled.push((name, size, at)),
        }
    }

    pub(crate) fn house(&mut self, address: Address, at: Position) {
        self.houses.push((address, at));
    }

    /// Assigns houses to their streets, and finds the quarter and town of each entry.
    pub(crate) fn finish(self) -> Gazetteer {
        let Self { streets, spots, settled, houses } = self;
        let mut book =
            GazetteerBuilder { settled, numbers: HashMap::new(), gazetteer: Gazetteer::default() };
        let mut of_name: HashMap<String, Vec<usize>> = HashMap::new();
        for (name, Street { others, lines }) in streets {
            for together in grouped(lines) {
                let name = ElementNames { text: name.clone(), others: others.clone() };
                let points = points_along(&together);
                of_name.entry(name.text.clone()).or_default().push(book.len());
                book.add(name, EntryKind::Street, points);
            }
        }
        for (address, at) in houses {
            book.add_house(address, at, &mut of_name);
        }
        for (name, at) in spots {
            book.add(name, EntryKind::Spot, vec![at]);
        }
        for (name, size, at) in book.settled.clone() {
            let town = match size {
                SettlementSize::City | SettlementSize::Town => String::new(),
                SettlementSize::Quarter => {
                    book.nearest(at, false).map_or("", |(_, name)| name).to_owned()
                }
            };
            book.add_in(town, name, EntryKind::Settled, vec![at]);
        }
        for entry in &mut book.gazetteer.entries {
            // A shop in a house can repeat its number.
            let mut said = HashSet::new();
            entry.houses.retain(|house| said.insert(house.0.clone()));
        }
        book.gazetteer
    }
}

/// List of streets and places that is being filled.
struct GazetteerBuilder {
    settled: Vec<(ElementNames, SettlementSize, Position)>,
    /// Index in [`Gazetteer::areas`] of each area name that was added so far.
    numbers: HashMap<String, u32>,
    gazetteer: Gazetteer,
}

impl GazetteerBuilder {
    fn len(&self) -> usize {
        self.gazetteer.entries.len()
    }

    fn area(&mut self, text: String) -> u32 {
        let areas = &mut self.gazetteer.areas;
        let next = u32::try_from(areas.len()).unwrap_or(u32::MAX);
        *self.numbers.entry(text).or_insert_with_key(|text| {
            areas.push(text.clone());
            next
        })
    }

    fn add(&mut self, name: ElementNames, kind: EntryKind, points: Vec<Position>) {
        if let Some(middle) = points.first() {
            self.add_in(self.around(*middle), name, kind, points);
        }
    }

    fn add_in(&mut self, area: String, name: ElementNames, kind: EntryKind, points: Vec<Position>) {
        let area = self.area(area);
        let points = points.into_iter().map(Point::from).collect();
        let ElementNames { text: name, others } = name;
        let entry = GazetteerEntry { name, others, kind, area, points, houses: Vec::new() };
        self.gazetteer.entries.push(entry);
    }

    /// Adds a house to the nearest street with its name. Creates the street if there is none
    /// nearby.
    fn add_house(
        &mut self,
        address: Address,
        at: Position,
        of_name: &mut HashMap<String, Vec<usize>>,
    ) {
        let Address { street, number, area } = address;
        let streets = of_name.entry(street.clone()).or_default();
        let far = |entry: &usize| {
            let points = &self.gazetteer.entries[*entry].points;
            points.iter().map(|point| metres(at, (*point).into())).fold(f64::MAX, f64::min)
        };
        let nearest = streets.iter().map(|entry| (far(entry), *entry));
        let nearest = nearest.min_by(|one, two| one.0.total_cmp(&two.0));
        let entry = match nearest.filter(|(far, _)| *far <= HOUSE_M) {
            Some((_, entry)) => entry,
            None => {
                let entry = self.len();
                streets.push(entry);
                self.add(
                    ElementNames { text: street, others: String::new() },
                    EntryKind::Street,
                    vec![at],
                );
                entry
            }
        };
        let area = match area.is_empty() {
            true => self.gazetteer.entries[entry].area,
            false => self.area(area),
        };
        let houses = &mut self.gazetteer.entries[entry].houses;
        // "12;14" means that one house has two numbers.
        for number in number.split([';', ',']).map(str::trim).filter(|number| !number.is_empty()) {
            houses.push(HouseNumber(number.to_owned(), at.into(), area));
        }
    }

    /// Returns the names of the quarter and town at a position, as far as the map contains them.
    fn around(&self, at: Position) -> String {
        let quarter = self.nearest(at, true).filter(|(far, _)| *far <= QUARTER_M);
        let names = quarter.into_iter().chain(self.nearest(at, false)).map(|(_, name)| name);
        names.collect::<Vec<_>>().join(", ")
    }

    /// Name of the nearest quarter or town, with its distance.
    fn nearest(&self, at: Position, is_quarter: bool) -> Option<(f64, &str)> {
        let those =
            self.settled.iter().filter(|it| (it.1 == SettlementSize::Quarter) == is_quarter);
        let far = those.map(|(name, size, place)| match size {
            // A city is large, so its distance counts as a third.
            SettlementSize::City => (metres(at, *place) / 3.0, &*name.text),
            SettlementSize::Town | SettlementSize::Quarter => (metres(at, *place), &*name.text),
        });
        far.min_by(|one, two| one.0.total_cmp(&two.0))
    }
}

/// Groups lines with the same name into streets. Lines that are near each other are one street.
fn grouped(lines: Vec<Vec<Position>>) -> Vec<Vec<Vec<Position>>> {
    let mut groups: Vec<Vec<Vec<Position>>> = Vec::new();
    for line in lines {
        let (near, far): (Vec<_>, Vec<_>) =
            groups.into_iter().partition(|group| group.iter().any(|other| touch(other, &line)));
        groups = far;
        groups.push(near.into_iter().flatten().chain([line]).collect());
    }
    groups
}

/// Whether an end of one line is near a point of the other.
fn touch(one: &[Position], other: &[Position]) -> bool {
    let ends = |line: &[Position]| [line.first().copied(), line.last().copied()];
    let near = |ends: [Option<Position>; 2], line: &[Position]| {
        let mut ends = ends.into_iter().flatten();
        ends.any(|end| line.iter().any(|point| metres(end, *point) <= APART_M))
    };
    near(ends(one), other) || near(ends(other), one)
}

/// Points along a street. The first one is nearest to its middle.
fn points_along(lines: &[Vec<Position>]) -> Vec<Position> {
    let mut points = Vec::new();
    for line in lines {
        points.extend(line.first());
        for step in line.windows(2) {
            let parts = (metres(step[0], step[1]) / STEP_M).ceil().max(1.0) as i32;
            let between = |from: i32, to: i32, part: i32| {
                let way = (i64::from(to) - i64::from(from)) * i64::from(part) / i64::from(parts);
                from + i32::try_from(way).unwrap_or(0)
            };
            points.extend((1..=parts).map(|part| Position {
                lat_e7: between(step[0].lat_e7, step[1].lat_e7, part),
                lng_e7: between(step[0].lng_e7, step[1].lng_e7, part),
            }));
        }
    }
    thinned(points)
}

/// Removes points that are too close to the previous one, and moves the middle one to the front.
fn thinned(points: Vec<Position>) -> Vec<Position> {
    let mut kept: Vec<Position> = Vec::new();
    for point in points {
        if kept.last().is_none_or(|last| metres(*last, point) >= STEP_M / 2.0) {
            kept.push(point);
        }
    }
    let count = i64::try_from(kept.len()).unwrap_or(i64::MAX).max(1);
    let mean = |of: fn(&Position) -> i32| {
        let sum: i64 = kept.iter().map(|point| i64::from(of(point))).sum();
        i32::try_from(sum / count).unwrap_or(0)
    };
    let middle = Position { lat_e7: mean(|it| it.lat_e7), lng_e7: mean(|it| it.lng_e7) };
    let far = |place: &usize| metres(middle, kept[*place]);
    let nearest = (0..kept.len()).min_by(|one, two| far(one).total_cmp(&far(two)));
    if let Some(nearest) = nearest {
        kept.swap(0, nearest);
    }
    kept
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::expect;

    fn at(lat: f64, lng: f64) -> Position {
        Position::from_degrees(lat, lng).unwrap()
    }

    fn name(text: &str) -> ElementNames {
        ElementNames { text: text.to_owned(), others: String::new() }
    }

    fn house(street: &str, number: &str, area: &str) -> Address {
        Address { street: street.to_owned(), number: number.to_owned(), area: area.to_owned() }
    }

    #[test]
    fn house_belongs_to_the_nearest_street_with_its_name() {
        let mut found = CollectedPlaces::default();
        let mut street = |text: &str, line: &[Position]| {
            found.name(SearchableKind::Street, name(text), line, line[0]);
        };
        street("Rua da Igreja", &[at(41.150, -8.610), at(41.152, -8.610)]);
        street("Rua da Igreja", &[at(41.152, -8.610), at(41.153, -8.611)]);
        // A street with the same name in the next town.
        street("Rua da Igreja", &[at(41.190, -8.680), at(41.191, -8.680)]);
        for (text, size, place) in [
            ("Porto", SettlementSize::City, at(41.150, -8.611)),
            ("Matosinhos", SettlementSize::Town, at(41.185, -8.690)),
            ("Bonfim", SettlementSize::Quarter, at(41.151, -8.600)),
        ] {
            found.name(SearchableKind::Settled(size), name(text), &[place], place);
        }
        found.house(house("Rua da Igreja", "12", "4000-001 Porto"), at(41.151, -8.610));
        found.house(house("Rua da Igreja", "12", "4000-001 Porto"), at(41.151, -8.610));
        found.house(house("Rua da Igreja", "3; 5", ""), at(41.190, -8.681));
        found.house(house("Beco sem Rua", "1", ""), at(41.150, -8.612));
        let Gazetteer { areas, entries } = found.finish();
        let mut table = String::new();
        for GazetteerEntry { name, kind, area, points, houses, .. } in &entries {
            let houses: Vec<_> = houses
                .iter()
                .map(|HouseNumber(number, _, area)| {
                    format!("{number} in {}", areas[*area as usize])
                })
                .collect();
            let (area, points) = (&areas[*area as usize], points.len());
            table += &format!("{kind:?} {name} ({area}), {points} points: {houses:?}\n");
        }
        expect![[r#"
            Street Rua da Igreja (Bonfim, Porto), 6 points: ["12 in 4000-001 Porto"]
            Street Rua da Igreja (Matosinhos), 3 points: ["3 in Matosinhos", "5 in Matosinhos"]
            Street Beco sem Rua (Bonfim, Porto), 1 points: ["1 in Bonfim, Porto"]
            Settled Porto (), 1 points: []
            Settled Matosinhos (), 1 points: []
            Settled Bonfim (Porto), 1 points: []
        "#]]
        .assert_eq(&table);
    }

    #[test]
    fn first_point_of_a_street_is_in_its_middle() {
        let points = points_along(&[vec![at(41.15, -8.62), at(41.15, -8.60)]]);
        assert!(metres(points[0], at(41.15, -8.61)) <= STEP_M, "{:?}", points[0]);
        assert!(points.len() > 15 && points.len() < 40, "{}", points.len());
        assert!(points_along(&[]).is_empty());
    }

    #[test]
    fn distances_between_positions_are_in_metres() {
        assert!((metres(at(41.0, -8.0), at(41.01, -8.0)) - 1_112.0).abs() < 2.0);
        assert!((metres(at(41.0, -8.0), at(41.0, -8.01)) - 839.0).abs() < 2.0);
    }
}
