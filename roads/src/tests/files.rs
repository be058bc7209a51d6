//! Tests extracts and the file of prepared roads, also with bad content.

use super::{Town, tags};
use crate::{BoundingBox, Extract, RoadMap, RoadsError, TravelTimes};
use domain::courier::Vehicle;

fn varint(mut value: u64) -> Vec<u8> {
    let mut bytes = Vec::new();
    while value >= 128 {
        bytes.push(value as u8 | 128);
        value >>= 7;
    }
    bytes.push(value as u8);
    bytes
}

fn signed(value: i64) -> u64 {
    ((value << 1) ^ (value >> 63)) as u64
}

/// Encodes a numeric field of Protocol Buffers.
fn number(field: u64, value: u64) -> Vec<u8> {
    [varint(field << 3), varint(value)].concat()
}

fn bytes(field: u64, value: &[u8]) -> Vec<u8> {
    [&varint(field << 3 | 2), &varint(value.len() as u64), value].concat()
}

fn list(field: u64, values: impl IntoIterator<Item = u64>) -> Vec<u8> {
    bytes(field, &values.into_iter().flat_map(varint).collect::<Vec<_>>())
}

fn differences(field: u64, ids: &[i64]) -> Vec<u8> {
    let before = std::iter::once(&0).chain(ids);
    list(field, ids.iter().zip(before).map(|(id, before)| signed(id - before)))
}

/// Encodes an element as a block of an extract. `kind` is its field in a group.
fn block(kind: u64, fields: &[Vec<u8>], text: &str) -> Vec<u8> {
    let tags = tags(text);
    let words = tags.iter().flat_map(|(key, value)| [*key, *value]);
    let words = ["", "from", "via", "to"].into_iter().chain(words);
    let words: Vec<u8> = words.flat_map(|word| bytes(1, word.as_bytes())).collect();
    let indices = |field| list(field, (0..tags.len() as u64).map(|tag| 2 + field + 2 * tag));
    let element = [fields.concat(), indices(2), indices(3)].concat();
    let blob = bytes(1, &[bytes(1, &words), bytes(2, &bytes(kind, &element))].concat());
    let header = [bytes(1, b"OSMData"), number(3, blob.len() as u64)].concat();
    [(header.len() as u32).to_be_bytes().to_vec(), header, blob].concat()
}

/// Blocks of the town's extract: points, then ways, then restrictions.
fn blocks(town: &Town) -> Vec<Vec<u8>> {
    let points = town.points.iter().map(|(spot, (id, tags))| {
        let at = town.at(*spot);
        let fields = [(1, *id), (8, at.lat_e7.into()), (9, at.lng_e7.into())];
        block(1, &fields.map(|(field, value)| number(field, signed(value))), tags)
    });
    let ways = (1..).zip(&town.ways);
    let ways = ways.map(|(id, (ids, tags))| block(3, &[number(1, id), differences(8, ids)], tags));
    let turns = (1..).zip(&town.restrictions).map(|(id, (from, via, to, tags))| {
        let members = differences(9, &[*from, *via, *to]);
        block(4, &[number(1, id), list(8, [1, 2, 3]), members, list(10, [1, 0, 1])], tags)
    });
    points.chain(ways).chain(turns).collect()
}

fn import(content: &[u8], part: Option<BoundingBox>) -> Result<RoadMap, RoadsError> {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, content).unwrap();
    Extract::read(file.path(), part)?.prepare()
}

fn village() -> Town {
    let mut town = Town::new();
    let main = town.way(&[(0, 0), (100, 0), (200, 0), (300, 0), (400, 0)], "name=Main Street");
    let side = town.way(&[(400, 0), (400, 100), (400, 200)], "maxspeed=slow");
    town.way(&[(400, 0), (400, -100)], "");
    town.way(&[(5_000, 0), (5_100, 0)], "name=Far Street");
    town.point((400, 100)).1 = "barrier=bollard".to_owned();
    town.restrict(main, (400, 0), side, "restriction=no_left_turn");
    town.restrict(main, (400, 0), 99, "restriction=no_right_turn");
    town
}

#[test]
fn unsorted_or_repeated_elements_give_the_same_map() {
    let mut all = blocks(&village());
    let sorted = import(&all.concat(), None).unwrap();
    assert_eq!(sorted, village().extract().prepare().unwrap());
    let counts = sorted.counts();
    assert_eq!((counts.restrictions, counts.skipped_restrictions, counts.barriers), (1, 1, 1));
    assert_eq!((counts.links, counts.unreadable_limits, counts.cut_roads), (5, 1, 0));
    all.reverse();
    assert_eq!(import(&all.concat(), None).unwrap().to_bytes(), sorted.to_bytes());
    let twice = import(&all.concat().repeat(2), None).unwrap();
    assert_eq!((twice.links, twice.bans), (sorted.links, sorted.bans));
}

#[test]
fn road_with_a_missing_point_has_a_gap() {
    let mut town = village();
    town.points.remove(&(200, 0));
    let map = import(&blocks(&town).concat(), None).unwrap();
    assert_eq!(map.counts().cut_roads, 1);
    let gap = TravelTimes::on(map, None).waypoint(town.at((50, 0)), Vehicle::Foot).gap_m;
    assert_eq!(gap.round(), 250.0, "the part before the gap is an island");
}

#[test]
fn bounding_box_selects_the_roads_that_touch_it() {
    let town = village();
    let part = |from, to| {
        let (from, to) = (town.at(from), town.at(to));
        let part =
            BoundingBox { west: from.lng(), south: from.lat(), east: to.lng(), north: to.lat() };
        import(&blocks(&town).concat(), Some(part))
    };
    let map = part((4_900, -50), (5_050, 50)).unwrap();
    assert_eq!((map.links.len(), map.roads[0].name.as_str()), (1, "Far Street"));
    assert!(matches!(part((2_000, -50), (3_000, 50)), Err(RoadsError::NoRoads)));
}

#[test]
fn file_without_roads_is_rejected_with_the_reason() {
    let whole = blocks(&village()).concat();
    for content in [&b""[..], b"<osm version='0.6'/>", &whole[..whole.len() - 3]] {
        assert!(matches!(import(content, None), Err(RoadsError::NoExtract(_))));
    }
    let (mut no_ways, mut no_points) = (village(), village());
    no_ways.ways.clear();
    no_points.points.clear();
    for town in [no_ways, no_points] {
        assert!(matches!(import(&blocks(&town).concat(), None), Err(RoadsError::NoRoads)));
    }
}

#[test]
fn map_with_a_single_road_has_a_route_for_every_vehicle() {
    for (line, tags) in [
        (&[(0, 0), (100, 0)][..], "oneway=yes"),
        (&[(0, 0), (100, 0)], "highway=steps"),
        (&[(0, 0), (100, 0), (50, 80), (0, 0)], ""),
        (&[(0, 0), (100, 0)], "route=ferry"),
    ] {
        let mut town = Town::new();
        town.way(line, tags);
        town.way(&[(0, 50)], "");
        let metres = town.metres((80, 0), (30, 0));
        assert!(metres.iter().all(|it| [50, 70].contains(it)), "{tags}: {metres:?}");
    }
}

#[test]
fn prepared_file_is_read_back_and_any_damage_is_noticed() {
    let (map, dir) = (village().extract().prepare().unwrap(), tempfile::tempdir().unwrap());
    let path = dir.path().join("city.roads");
    map.write(&path).unwrap();
    assert_eq!(RoadMap::read(&path).unwrap(), map);
    assert_eq!(std::fs::read_dir(dir.path()).unwrap().count(), 1);
    let good = map.to_bytes();
    for at in 0..good.len() {
        let mut changed = good.clone();
        changed[at] ^= 4;
        let error = RoadMap::from_bytes(&changed).unwrap_err();
        assert!(error.to_string().contains("`fdctl map roads`"), "{error}");
        assert_eq!(matches!(error, RoadsError::OtherFormat { .. }), at == 8 || at == 9);
        assert!(RoadMap::from_bytes(&good[..at]).is_err());
    }
}

#[test]
fn altered_map_file_with_a_valid_checksum_is_rejected_or_still_gives_routes() {
    let town = village();
    let (good, stops) = (town.extract().prepare().unwrap().to_bytes(), [(50, 0), (400, 150)]);
    let mut rejected = 0;
    // Points are left alone: one on another continent is valid, and only takes long to index.
    for at in (14..good.len()).filter(|at| good[*at] < 16) {
        let mut changed = good.clone();
        changed[at] ^= 9;
        let checksum = crc32c::crc32c(&changed[14..]);
        changed[10..14].copy_from_slice(&checksum.to_le_bytes());
        match RoadMap::from_bytes(&changed) {
            Ok(map) => {
                let route =
                    TravelTimes::on(map, None).route(&stops.map(|it| town.at(it)), Vehicle::Foot);
                assert!(route.duration_s().is_finite());
            }
            Err(_) => rejected += 1,
        }
    }
    assert!(rejected > 20, "{rejected}");
}

/// Tests of other crates use this extract.
#[test]
fn sample_extract_has_two_streets() {
    let mut town = Town::new();
    town.way(&[(0, 0), (0, 100)], "name=Calle Mayor");
    town.way(&[(0, 100), (0, 300)], "name=Calle del Mar");
    assert_eq!(blocks(&town).concat(), include_bytes!("../../samples/two-streets.osm.pbf"));
}

/// If this fails, raise `FORMAT` in `file.rs`, so that nodes do not misread older files.
#[test]
fn bytes_of_the_map_file_change_only_with_its_format_version() {
    let mut map = village().extract().prepare().unwrap();
    // Lengths may differ in their last bit between machines.
    map.links.iter_mut().for_each(|link| link.length_m = link.length_m.round());
    let newest = map.to_bytes();
    map.no_stops.clear();
    let first = map.to_bytes();
    expect_test::expect!["[01, 00, c8, 20, 3d, 31]"].assert_eq(&format!("{:02x?}", &first[8..14]));
    assert_eq!(newest[8..10], [2, 0]);
    assert_eq!(newest[14..], [&first[14..], &[4, 0, 0, 0, 0][..]].concat());
}
