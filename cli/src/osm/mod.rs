//! Reads restaurants, cafés and fast food from an OpenStreetMap extract.
//!
//! The file is read twice. The first pass finds the places and the nodes that outline their
//! buildings. The second pass finds the positions of these nodes. It is skipped if the ways of the
//! extract contain coordinates. Nothing here depends on a certain city.

pub(crate) mod duplicates;
pub(crate) mod hours;
pub(crate) mod profile;
mod tags;

use anyhow::Context;
use domain::position::Position;
use osmpbf::{BlobDecode, BlobReader, Element};
use std::collections::{BTreeMap, HashMap, HashSet};
use std::path::Path;
use tags::is_former;

/// Supported values of `required_features`: the version of the schema, and the compact form of
/// nodes.
const FEATURES: [&str; 2] = ["OsmSchema-V0.6", "DenseNodes"];

/// Attribution that must be shown with everything that is made from the map.
pub(crate) const ATTRIBUTION: &str = "(c) OpenStreetMap contributors";

/// Tags of a place on the map, by key.
pub(crate) type Tags = BTreeMap<String, String>;

/// Kind of place that sells food. Other values of `amenity` are ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Amenity {
    Restaurant,
    Cafe,
    FastFood,
}

impl Amenity {
    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Restaurant => "restaurant",
            Self::Cafe => "cafe",
            Self::FastFood => "fast_food",
        }
    }

    fn read(text: &str) -> Option<Self> {
        [Self::Restaurant, Self::Cafe, Self::FastFood].into_iter().find(|a| a.as_str() == text)
    }
}

/// Kind of OpenStreetMap element. Ids are unique only within one kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ElementKind {
    Node,
    Way,
}

impl ElementKind {
    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Node => "node",
            Self::Way => "way",
        }
    }
}

/// A place on the map that sells food.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FoodPlace {
    pub(crate) kind: ElementKind,
    pub(crate) osm_id: i64,
    pub(crate) amenity: Amenity,
    /// Position of the place. `None` if the extract does not contain the nodes of its building.
    pub(crate) position: Option<Position>,
    pub(crate) tags: Tags,
}

impl FoodPlace {
    /// Name of the element, such as `node 5`.
    pub(crate) fn on_the_map(&self) -> String {
        format!("{} {}", self.kind.as_str(), self.osm_id)
    }
}

/// Places found in an extract.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Places {
    /// Places that sell food, sorted by element kind and OpenStreetMap id, without duplicates.
    pub(crate) places: Vec<FoodPlace>,
    /// Number of places that are drawn as relations. They are skipped, because a country has only a
    /// few.
    pub(crate) relations: u64,
}

impl Places {
    /// Mean position of all places.
    pub(crate) fn middle(&self) -> Option<Position> {
        middle(self.places.iter().filter_map(|place| place.position))
    }
}

/// Reads an extract. `progress` receives the number of bytes read so far in both passes.
///
/// # Errors
/// If the file cannot be read, or is not an extract.
pub(crate) fn read(path: &Path, progress: &dyn Fn(u64)) -> anyhow::Result<Places> {
    let bytes = std::fs::metadata(path).with_context(|| path.display().to_string())?.len();
    let mut found = FirstPass::default();
    for_each_element(path, progress, |element| found.take(element))?;
    let mut wanted: HashMap<i64, Option<Position>> =
        found.corners().map(|node| (node, None)).collect();
    if !wanted.is_empty() {
        let progress = |done| progress(bytes + done);
        for_each_element(path, &progress, |element| locate(element, &mut wanted))?;
    }
    Ok(found.finish(&wanted))
}

/// Calls `each` for every element of the file, and `progress` for every block.
fn for_each_element(
    path: &Path,
    progress: &dyn Fn(u64),
    mut each: impl FnMut(Element<'_>),
) -> anyhow::Result<()> {
    let blobs = BlobReader::from_path(path).with_context(|| path.display().to_string())?;
    let mut blocks = 0_u64;
    for blob in blobs {
        let blob = blob.context("the file is not an OpenStreetMap extract (.osm.pbf)")?;
        blocks += 1;
        progress(blob.offset().map_or(0, |offset| offset.0));
        match blob.decode().with_context(|| format!("block {blocks} of the extract is damaged"))? {
            BlobDecode::OsmHeader(header) => check(header.required_features())?,
            BlobDecode::Unknown(_) => {}
            BlobDecode::OsmData(block) => block.for_each_element(&mut each),
        }
    }
    anyhow::ensure!(blocks > 0, "the extract is empty");
    Ok(())
}

/// Rejects an extract with unknown features, because it would be misread.
fn check(features: &[String]) -> anyhow::Result<()> {
    let unknown: Vec<_> =
        features.iter().map(String::as_str).filter(|feature| !FEATURES.contains(feature)).collect();
    anyhow::ensure!(
        !unknown.contains(&"HistoricalInformation"),
        "the extract contains deleted data: create one with current data only, using osmium \
         time-filter"
    );
    anyhow::ensure!(
        unknown.is_empty(),
        "the extract needs {}, which fdctl does not support: convert it with osmium cat",
        unknown.join(", ")
    );
    Ok(())
}

/// Places and building outlines found in the first pass over an OpenStreetMap extract.
#[derive(Default)]
struct FirstPass {
    places: Vec<FoodPlace>,
    /// Node ids of each OpenStreetMap way that is a restaurant or similar place, by the id of the
    /// way.
    ways: HashMap<i64, Vec<i64>>,
    relations: u64,
}

impl FirstPass {
    fn take(&mut self, element: Element<'_>) {
        match element {
            Element::Node(node) => {
                let position = position(node.decimicro_lat(), node.decimicro_lon());
                self.push(ElementKind::Node, node.id(), position, node.tags());
            }
            Element::DenseNode(node) => {
                let position = position(node.decimicro_lat(), node.decimicro_lon());
                self.push(ElementKind::Node, node.id(), position, node.tags());
            }
            Element::Way(way) => {
                if !self.push(ElementKind::Way, way.id(), None, way.tags()) {
                    return;
                }
                // With `LocationsOnWays`, the positions of a building's nodes are stored only in
                // the way.
                let own = way.node_locations();
                let own = own.filter_map(|at| position(at.decimicro_lat(), at.decimicro_lon()));
                match (middle(own), self.places.last_mut()) {
                    (Some(middle), Some(place)) => place.position = Some(middle),
                    (None, _) | (_, None) => {
                        self.ways.insert(way.id(), way.refs().collect());
                    }
                }
            }
            Element::Relation(relation) => {
                let is_place =
                    |(key, value): (&str, &str)| key == "amenity" && Amenity::read(value).is_some();
                self.relations += u64::from(relation.tags().any(is_place));
            }
        }
    }

    fn push<'a>(
        &mut self,
        kind: ElementKind,
        osm_id: i64,
        position: Option<Position>,
        tags: impl Iterator<Item = (&'a str, &'a str)> + Clone,
    ) -> bool {
        let amenity_by = |is_key: fn(&str) -> bool| {
            tags.clone().filter(|(key, _)| is_key(key)).find_map(|(_, value)| Amenity::read(value))
        };
        // Former places are read too, so that a restaurant of an earlier import is closed.
        let present = amenity_by(|key| key == "amenity");
        let Some(amenity) = present.or_else(|| amenity_by(|key| is_former(key, "amenity"))) else {
            return false;
        };
        let old_name = tags.clone().find(|(key, _)| *key == "old_name" || is_former(key, "name"));
        let old_name = old_name.filter(|_| present.is_none()).map(|(_, name)| ("name", name));
        // A present name comes later, and replaces the old one.
        let tags = old_name.into_iter().chain(tags);
        let tags = tags.map(|(key, value)| (key.to_owned(), value.to_owned())).collect();
        self.places.push(FoodPlace { kind, osm_id, amenity, position, tags });
        true
    }

    fn corners(&self) -> impl Iterator<Item = i64> + '_ {
        self.ways.values().flatten().copied()
    }

    fn finish(mut self, nodes: &HashMap<i64, Option<Position>>) -> Places {
        for place in &mut self.places {
            if let Some(corners) =
                self.ways.get(&place.osm_id).filter(|_| place.kind == ElementKind::Way)
            {
                place.position =
                    middle(corners.iter().filter_map(|node| nodes.get(node).copied().flatten()));
            }
        }
        // An extract may be unsorted, and may contain a place twice.
        self.places.sort_by_key(|place| (place.kind, place.osm_id));
        self.places.dedup_by_key(|place| (place.kind, place.osm_id));
        Places { places: self.places, relations: self.relations }
    }
}

fn locate(element: Element<'_>, wanted: &mut HashMap<i64, Option<Position>>) {
    let (id, found) = match element {
        Element::Node(node) => (node.id(), position(node.decimicro_lat(), node.decimicro_lon())),
        Element::DenseNode(node) => {
            (node.id(), position(node.decimicro_lat(), node.decimicro_lon()))
        }
        Element::Way(_) | Element::Relation(_) => return,
    };
    if let Some(place) = wanted.get_mut(&id) {
        *place = found;
    }
}

fn position(lat_e7: i32, lng_e7: i32) -> Option<Position> {
    Position::from_degrees(f64::from(lat_e7) / 1e7, f64::from(lng_e7) / 1e7).ok()
}

/// Returns the mean of the corners, which is accurate enough for a building.
fn middle(corners: impl Iterator<Item = Position>) -> Option<Position> {
    let (mut lat, mut lng, mut count) = (0_i64, 0_i64, 0_i64);
    // A closed outline contains its first corner twice, but it must count once.
    for corner in corners.collect::<HashSet<_>>() {
        lat += i64::from(corner.lat_e7);
        lng += i64::from(corner.lng_e7);
        count += 1;
    }
    let mean = |sum: i64| i32::try_from(sum.checked_div(count)?).ok();
    Some(Position { lat_e7: mean(lat)?, lng_e7: mean(lng)? })
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::{Expect, expect};

    /// A protobuf message with the field types that test extracts need.
    #[derive(Default)]
    struct Message(Vec<u8>);

    impl Message {
        fn varint(out: &mut Vec<u8>, mut number: u64) {
            while number > 127 {
                out.push((number & 127) as u8 | 128);
                number >>= 7;
            }
            out.push(number as u8);
        }

        fn zigzag(number: i64) -> u64 {
            ((number << 1) ^ (number >> 63)) as u64
        }

        fn number(mut self, field: u64, number: u64) -> Self {
            Self::varint(&mut self.0, field << 3);
            Self::varint(&mut self.0, number);
            self
        }

        fn bytes(mut self, field: u64, bytes: &[u8]) -> Self {
            Self::varint(&mut self.0, field << 3 | 2);
            Self::varint(&mut self.0, bytes.len() as u64);
            self.0.extend_from_slice(bytes);
            self
        }

        fn packed(self, field: u64, numbers: impl IntoIterator<Item = u64>) -> Self {
            let mut bytes = Vec::new();
            numbers.into_iter().for_each(|number| Self::varint(&mut bytes, number));
            self.bytes(field, &bytes)
        }

        /// Encodes each number as the difference from the previous one.
        fn steps(numbers: Vec<i64>) -> Vec<u64> {
            let step = |last: &mut i64, number| Some(number - std::mem::replace(last, number));
            numbers.into_iter().scan(0, step).map(Self::zigzag).collect()
        }
    }

    /// Creates an extract from lines of text: `node ID LAT LNG tags`, `way ID nodes tags`,
    /// `relation ID tags`.
    fn extract(text: &str) -> Vec<u8> {
        extract_with(&["OsmSchema-V0.6", "DenseNodes"], text)
    }

    /// Creates an extract with these values of `required_features`.
    fn extract_with(features: &[&str], text: &str) -> Vec<u8> {
        let mut strings = vec![String::new()];
        let mut group = Message::default();
        for line in text.lines().map(str::trim).filter(|line| !line.is_empty()) {
            let mut words = line.split_whitespace();
            let kind = words.next().unwrap();
            let id: i64 = words.next().unwrap().parse().unwrap();
            let (tags, plain): (Vec<&str>, Vec<&str>) = words.partition(|word| word.contains('='));
            let (mut keys, mut values) = (Vec::new(), Vec::new());
            for (key, value) in tags.iter().filter_map(|tag| tag.split_once('=')) {
                keys.push(strings.len() as u64);
                values.push(strings.len() as u64 + 1);
                strings.extend([key.to_owned(), value.to_owned()]);
            }
            let (field, id) = match kind {
                "node" => (1, Message::zigzag(id)),
                "way" => (3, id as u64),
                _ => (4, id as u64),
            };
            let mut message = Message::default().number(1, id).packed(2, keys).packed(3, values);
            if kind == "node" {
                let e7 = |at: usize| (plain[at].parse::<f64>().unwrap() * 1e7).round() as i64;
                message = message.number(8, Message::zigzag(e7(0)));
                message = message.number(9, Message::zigzag(e7(1)));
            } else if kind == "way" {
                // A corner is the number of a node, or a position such as `10;20`.
                let places = plain.iter().filter_map(|corner| corner.split_once(';'));
                let (lats, lngs): (Vec<&str>, Vec<&str>) = places.unzip();
                let nodes = plain.iter().filter_map(|node| node.parse().ok()).collect();
                let e7 = |degrees: &&str| (degrees.parse::<f64>().unwrap() * 1e7).round() as i64;
                message = message.packed(8, Message::steps(nodes));
                message = message.packed(9, Message::steps(lats.iter().map(e7).collect()));
                message = message.packed(10, Message::steps(lngs.iter().map(e7).collect()));
            }
            group = group.bytes(field, &message.0);
        }
        let table = strings.iter().fold(Message::default(), |m, s| m.bytes(1, s.as_bytes()));
        let block = Message::default().bytes(1, &table.0).bytes(2, &group.0);
        let header = Message::default();
        let header = features.iter().fold(header, |m, feature| m.bytes(4, feature.as_bytes()));
        [("OSMHeader", header), ("OSMData", block)]
            .into_iter()
            .flat_map(|(kind, content)| {
                let blob = Message::default().bytes(1, &content.0).0;
                let head =
                    Message::default().bytes(1, kind.as_bytes()).number(3, blob.len() as u64);
                [(head.0.len() as u32).to_be_bytes().to_vec(), head.0, blob].concat()
            })
            .collect()
    }

    fn check(text: &str, expected: Expect) {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), extract(text)).unwrap();
        let Places { places, relations } = read(file.path(), &|_| ()).unwrap();
        let mut out = String::new();
        for FoodPlace { kind, osm_id, position, tags, .. } in places {
            let at = position.map_or("nowhere".to_owned(), |p| format!("{},{}", p.lat(), p.lng()));
            out.push_str(&format!("{} {osm_id} at {at} {tags:?}\n", kind.as_str()));
        }
        out.push_str(&format!("{relations} relations\n"));
        expected.assert_eq(&out);
    }

    #[test]
    fn places_drawn_as_nodes_and_buildings_are_found() {
        check(
            "
            node 9 41.1 -8.6 amenity=cafe name=Corner
            node 1 10 20
            node 2 10 20.002
            node 3 10.002 20.002
            node 4 10.002 20
            node 5 12 21 amenity=bank name=Bank
            way 7 1 2 3 4 1 amenity=restaurant name=Square
            way 8 1 2 3 building=yes
            way 6 98 99 amenity=fast_food name=Elsewhere
            relation 3 amenity=restaurant name=Courtyard
            relation 4 type=route
            ",
            expect![[r#"
                node 9 at 41.1,-8.6 {"amenity": "cafe", "name": "Corner"}
                way 6 at nowhere {"amenity": "fast_food", "name": "Elsewhere"}
                way 7 at 10.001,20.001 {"amenity": "restaurant", "name": "Square"}
                1 relations
            "#]],
        );
    }

    #[test]
    fn former_places_are_found_with_their_names_and_serve_nobody() {
        let file = tempfile::NamedTempFile::new().unwrap();
        let text = "
            node 1 10 20 disused:amenity=restaurant name=Ana old_name=Eva
            node 2 10 20 was:amenity=cafe was:name=Ana
            node 3 10 20 amenity=bank abandoned:amenity=fast_food old_name=Ana
            node 4 10 20 disused:amenity=bank name=Bank
        ";
        std::fs::write(file.path(), extract(text)).unwrap();
        let places = read(file.path(), &|_| ()).unwrap().places;
        assert_eq!(places.len(), 3);
        for place in places {
            assert_eq!(place.tags["name"], "Ana");
            assert_eq!(place.serves_nobody(), Some(profile::Skip::NotInUse));
        }
    }

    #[test]
    fn building_is_found_if_its_osm_way_contains_the_node_coordinates() {
        check(
            "
            node 9 41.1 -8.6 amenity=cafe name=Corner
            way 7 1 2 3 4 1 10;20 10;20.002 10.002;20.002 10.002;20 10;20 amenity=cafe name=Square
            ",
            expect![[r#"
                node 9 at 41.1,-8.6 {"amenity": "cafe", "name": "Corner"}
                way 7 at 10.001,20.001 {"amenity": "cafe", "name": "Square"}
                0 relations
            "#]],
        );
    }

    #[test]
    fn extract_with_unknown_features_is_rejected() {
        let file = tempfile::NamedTempFile::new().unwrap();
        let said = |features: &[&str]| {
            let text = "node 9 41.1 -8.6 amenity=cafe name=Corner";
            std::fs::write(file.path(), extract_with(features, text)).unwrap();
            read(file.path(), &|_| ()).map_err(|error| error.to_string()).map(|it| it.places.len())
        };
        assert_eq!(said(&[]), Ok(1));
        assert_eq!(said(&["DenseNodes"]), Ok(1));
        let unknown = said(&["OsmSchema-V0.6", "Time-Travel"]).unwrap_err();
        assert!(unknown.contains("needs Time-Travel"), "{unknown}");
        let deleted = said(&["OsmSchema-V0.6", "HistoricalInformation"]).unwrap_err();
        assert!(deleted.contains("deleted"), "{deleted}");
    }

    #[test]
    fn file_in_another_format_is_rejected() {
        let file = tempfile::NamedTempFile::new().unwrap();
        for bytes in [&b""[..], b"<osm version='0.6'/>", b"\0\0\0\x05hello"] {
            std::fs::write(file.path(), bytes).unwrap();
            assert!(read(file.path(), &|_| ()).is_err(), "{bytes:?}");
        }
        let mut torn = extract("node 9 41.1 -8.6 amenity=cafe name=Corner");
        torn.truncate(torn.len() - 5);
        std::fs::write(file.path(), torn).unwrap();
        assert!(read(file.path(), &|_| ()).is_err(), "the end is missing");
    }
}
