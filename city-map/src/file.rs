//! Format of a map file. Tiles are compressed with gzip, so a node sends them to browsers
//! unchanged.
//!
//! | bytes | contain |
//! |---|---|
//! | 6 | `fd-map` |
//! | 2 | the version of the format, little-endian |
//! | 32 | SHA-256 of everything that follows |
//! | 8 | the length of the tiles and the gazetteer, little-endian |
//! | | the tiles, each as gzip of JSON |
//! | | the gazetteer: gzip of JSON |
//! | the rest | the table of contents: gzip of JSON |

use crate::error::MapError;
use crate::gazetteer::Gazetteer;
use crate::places::{AddressNotation, Places};
use crate::plane::{Bounds, Tile};
use bytes::Bytes;
use data_encoding::HEXLOWER;
use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use std::collections::HashMap;
use std::io::{Read, Write};
use std::ops::Range;

const MAGIC: &[u8; 6] = b"fd-map";
const FORMAT: u16 = 1;
/// Number of bytes of a map file's SHA-256 hash that are used as the id of the map.
const NAME_BYTES: usize = 8;

/// Information about a map.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct MapInfo {
    /// Identifies the content of the map. 16 letters and digits.
    #[serde(skip)]
    pub hash: String,
    /// Area for which the map was made. It also has some tiles around it.
    pub bounds: Bounds,
    /// Attribution that must be shown wherever the map is shown.
    pub attribution: String,
}

#[derive(Debug, Serialize, Deserialize)]
struct MapContents {
    facts: MapInfo,
    gazetteer: Range<usize>,
    /// Zoom level, column, row and length in bytes of each tile, in the order of the file.
    tiles: Vec<(u8, u32, u32, usize)>,
}

/// Creates the content of a map file and returns it with the number of tiles. Stores the hash of
/// the content in `facts`.
pub(crate) fn write(
    facts: &mut MapInfo,
    tiles: impl Iterator<Item = (Tile, Vec<u8>)>,
    gazetteer: &Gazetteer,
) -> (Vec<u8>, usize) {
    let mut body = Vec::new();
    let mut listed = Vec::new();
    for (Tile { level, x, y }, json) in tiles {
        let tile = packed(&json);
        listed.push((level, x, y, tile.len()));
        body.extend_from_slice(&tile);
    }
    let start = body.len();
    body.extend_from_slice(&packed_json(gazetteer));
    let (end, count) = (body.len(), listed.len());
    let contents = MapContents { facts: facts.clone(), gazetteer: start..end, tiles: listed };
    body.extend_from_slice(&packed_json(&contents));

    let length = u64::try_from(end).unwrap_or(u64::MAX).to_le_bytes();
    let hash: [u8; 32] = Sha256::new().chain_update(length).chain_update(&body).finalize().into();
    facts.hash = name(&hash);
    let mut file = MAGIC.to_vec();
    file.extend_from_slice(&FORMAT.to_le_bytes());
    file.extend_from_slice(&hash);
    file.extend_from_slice(&length);
    file.append(&mut body);
    (file, count)
}

fn name(hash: &[u8; 32]) -> String {
    HEXLOWER.encode(&hash[..NAME_BYTES])
}

fn packed(bytes: &[u8]) -> Vec<u8> {
    let mut packer = GzEncoder::new(Vec::new(), Compression::best());
    let written = packer.write_all(bytes).and_then(|()| packer.finish());
    written.expect("memory takes whatever is written to it")
}

fn packed_json(value: &impl Serialize) -> Vec<u8> {
    packed(&serde_json::to_vec(value).expect("its members have names and plain values"))
}

fn unpacked_json<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, MapError> {
    let json = unpacked(bytes).map_err(|_| MapError::Damaged)?;
    serde_json::from_slice(&json).map_err(|_| MapError::Damaged)
}

/// Decompresses a tile, for clients that do not support gzip.
///
/// # Errors
/// If it is not a tile from [`Map::tile`].
pub fn unpacked(tile: &[u8]) -> std::io::Result<Vec<u8>> {
    let mut plain = Vec::new();
    GzDecoder::new(tile).read_to_end(&mut plain)?;
    Ok(plain)
}

/// A map that was read from a file. All of it is in memory, so the file can be replaced meanwhile.
#[derive(Debug)]
pub struct Map {
    facts: MapInfo,
    body: Bytes,
    tiles: HashMap<Tile, Range<usize>>,
    places: Places,
}

impl Map {
    /// Parses the bytes of a map file, as found in a [`BuiltMap`](crate::BuiltMap).
    ///
    /// # Errors
    /// If the file is not a map, is damaged, or has another format.
    pub fn read(file: Bytes, customs: AddressNotation) -> Result<Self, MapError> {
        let rest = file.strip_prefix(MAGIC).ok_or(MapError::NoMap)?;
        let (format, rest) = rest.split_first_chunk().ok_or(MapError::Damaged)?;
        let found = u16::from_le_bytes(*format);
        if found != FORMAT {
            return Err(MapError::OtherFormat { found, known: FORMAT });
        }
        let (said, rest) = rest.split_first_chunk::<32>().ok_or(MapError::Damaged)?;
        let hash: [u8; 32] = Sha256::digest(rest).into();
        let (length, body) = rest.split_first_chunk().ok_or(MapError::Damaged)?;
        let end = usize::try_from(u64::from_le_bytes(*length)).map_err(|_| MapError::Damaged)?;
        let contents = body.get(end..).filter(|_| hash == *said).ok_or(MapError::Damaged)?;
        let MapContents { mut facts, gazetteer, tiles } = unpacked_json(contents)?;
        let gazetteer = body.get(gazetteer).ok_or(MapError::Damaged)?;
        let places = Places::new(unpacked_json(gazetteer)?, customs);
        facts.hash = name(&hash);
        let total = tiles.iter().fold(0_usize, |sum, tile| sum.saturating_add(tile.3));
        if total > end {
            return Err(MapError::Damaged);
        }
        let mut start = 0_usize;
        let place = |(level, x, y, length): (u8, u32, u32, usize)| {
            let from = start;
            start += length;
            (Tile { level, x, y }, from..start)
        };
        let tiles = tiles.into_iter().map(place).collect();
        let body = file.slice_ref(body);
        Ok(Self { facts, body, tiles, places })
    }

    /// Information about the map.
    pub fn facts(&self) -> &MapInfo {
        &self.facts
    }

    /// Returns a tile as gzip of JSON. `None` if the tile is empty.
    pub fn tile(&self, level: u8, x: u32, y: u32) -> Option<Bytes> {
        let place = self.tiles.get(&Tile { level, x, y })?;
        Some(self.body.slice(place.clone()))
    }

    /// Returns the search for addresses and places.
    pub fn places(&self) -> &Places {
        &self.places
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::gazetteer::{EntryKind, GazetteerEntry, Point};

    const CUSTOMS: AddressNotation =
        AddressNotation { normalise: search::normalise, number_first: false };

    fn written(attribution: &str) -> Vec<u8> {
        let bounds = Bounds { west: -8.7, south: 41.1, east: -8.5, north: 41.2 };
        let mut facts =
            MapInfo { hash: String::new(), bounds, attribution: attribution.to_owned() };
        let tiles = [(11, 975, 766), (15, 15_600, 12_268)].map(|(level, x, y)| {
            (Tile { level, x, y }, format!("{{\"w\":\"M{x} {y}l1 1z\"}}").into_bytes())
        });
        let street = GazetteerEntry {
            name: "Rua do Sol".to_owned(),
            others: String::new(),
            kind: EntryKind::Street,
            area: 0,
            points: vec![Point(411_500_000, -86_100_000)],
            houses: Vec::new(),
        };
        let gazetteer = Gazetteer { areas: vec!["Porto".to_owned()], entries: vec![street] };
        let (file, count) = write(&mut facts, tiles.into_iter(), &gazetteer);
        assert_eq!(count, 2);
        file
    }

    fn refused(file: Vec<u8>) -> String {
        Map::read(file.into(), CUSTOMS).unwrap_err().to_string()
    }

    #[test]
    fn map_file_is_read_as_it_was_written() {
        let file = written("© somebody");
        let map = Map::read(file.clone().into(), CUSTOMS).unwrap();
        assert_eq!(map.facts().attribution, "© somebody");
        assert_eq!(map.facts().bounds.west, -8.7);
        let tile = map.tile(15, 15_600, 12_268).unwrap();
        assert_eq!(unpacked(&tile).unwrap(), br#"{"w":"M15600 12268l1 1z"}"#);
        assert!(map.tile(11, 975, 766).is_some() && map.tile(11, 975, 767).is_none());
        let found = map.places().find("sol", Point(411_500_000, -86_100_000).into(), 5);
        assert_eq!((found.len(), &*found[0].detail), (1, "Porto"));
    }

    #[test]
    fn hash_of_a_map_depends_on_its_content() {
        let hash = |file: Vec<u8>| Map::read(file.into(), CUSTOMS).unwrap().facts().hash.clone();
        let (one, again, other) = (written("a"), written("a"), written("b"));
        assert_eq!(one, again);
        assert_eq!(hash(one.clone()).len(), 16);
        assert_eq!(hash(one.clone()), hash(again));
        assert_ne!(hash(one), hash(other));
    }

    #[test]
    fn damaged_or_unsupported_map_file_is_rejected_with_advice_on_how_to_fix_it() {
        let file = written("a");
        assert!(refused(b"PNG".to_vec()).contains("fdctl map make"));
        assert!(refused(Vec::new()).contains("fdctl map make"));
        for end in [6, 8, 39, 47, 60, file.len() - 1] {
            assert!(refused(file[..end].to_vec()).contains("copy or create it again"), "{end}");
        }
        let mut changed = file.clone();
        changed[60] ^= 1;
        assert!(refused(changed).contains("copy or create it again"));
        let mut newer = file;
        newer[6] = 9;
        assert!(refused(newer).contains("format 9"));
    }
}
