//! The file of prepared roads: a header, then the [`RoadMap`] in `bincode`.
//!
//! Raise [`FORMAT`] with each change of the map's types or of the meaning of its order, and keep
//! reading the released formats.

use crate::error::RoadsError;
use crate::graph::Graph;
use crate::map::{RoadMap, Vehicles};
use bincode::config::Config;
use bincode::serde::{decode_from_slice, encode_to_vec};
use domain::position::Position;
use std::io::Write;
use std::path::Path;

/// First bytes of the file. The format and the checksum of the rest follow, little-endian.
const MAGIC: &[u8; 8] = b"fd-roads";
/// Format that this release writes.
const FORMAT: u16 = 2;
/// Format that ends before the list of roads without stops.
const FIRST_FORMAT: u16 = 1;
/// Maximum memory that decoding a file of prepared roads may allocate, in bytes.
const MOST_BYTES: usize = 1 << 31;

fn encoding() -> impl Config {
    bincode::config::standard().with_limit::<MOST_BYTES>()
}

impl RoadMap {
    pub(crate) fn body(&self) -> Vec<u8> {
        let body = match self.is_outdated() {
            true => encode_to_vec(self, encoding()),
            false => encode_to_vec((self, &self.no_stops), encoding()),
        };
        body.expect("plain data can be encoded")
    }

    /// Decodes the bytes after the header. `None` if they are damaged.
    fn of_body(body: &[u8], format: u16) -> Option<Self> {
        let (mut map, mut read): (Self, usize) = decode_from_slice(body, encoding()).ok()?;
        if format != FIRST_FORMAT {
            let (no_stops, more): (Vec<Vehicles>, usize) =
                decode_from_slice(&body[read..], encoding()).ok()?;
            map.no_stops = Some(no_stops).filter(|all| all.len() == map.roads.len())?;
            read += more;
        }
        (read == body.len() && map.is_consistent()).then_some(map)
    }

    /// Encodes the road map as the bytes of a file of prepared roads.
    pub fn to_bytes(&self) -> Vec<u8> {
        let body = self.body();
        let checksum = crc32c::crc32c(&body).to_le_bytes();
        let format = if self.is_outdated() { FIRST_FORMAT } else { FORMAT };
        [MAGIC.as_slice(), &format.to_le_bytes(), &checksum, &body].concat()
    }

    /// Reads the content of a file.
    ///
    /// # Errors
    /// If it is another kind of file, has another format or is damaged.
    pub fn from_bytes(bytes: &[u8]) -> Result<Self, RoadsError> {
        let rest = bytes.strip_prefix(MAGIC).ok_or(RoadsError::OtherFile)?;
        let (format, rest) = rest.split_first_chunk().ok_or(RoadsError::Damaged)?;
        let found = u16::from_le_bytes(*format);
        if !(FIRST_FORMAT..=FORMAT).contains(&found) {
            return Err(RoadsError::OtherFormat { found, known: FORMAT });
        }
        let (checksum, body) = rest.split_first_chunk().ok_or(RoadsError::Damaged)?;
        let checksum = u32::from_le_bytes(*checksum);
        if crc32c::crc32c(body) != checksum {
            return Err(RoadsError::Damaged);
        }
        let map = Self::of_body(body, found).ok_or(RoadsError::Damaged)?;
        Ok(Self { checksum, ..map })
    }

    /// Reads a file.
    ///
    /// # Errors
    /// If it cannot be read, and as [`Self::from_bytes`].
    pub fn read(path: &Path) -> Result<Self, RoadsError> {
        Self::from_bytes(&std::fs::read(path).map_err(RoadsError::Unreadable)?)
    }

    /// Writes the file completely or not at all. Returns its size in bytes.
    ///
    /// # Errors
    /// If the file cannot be written. An existing one is then unchanged.
    pub fn write(&self, path: &Path) -> Result<usize, RoadsError> {
        let bytes = self.to_bytes();
        let mut part = path.as_os_str().to_owned();
        part.push(".part");
        let written = std::fs::File::create(&part).and_then(|mut file| {
            file.write_all(&bytes)?;
            file.sync_all()?;
            std::fs::rename(&part, path)
        });
        if written.is_err() {
            // The returned error contains the cause.
            let _ = std::fs::remove_file(&part);
        }
        written.map(|()| bytes.len()).map_err(RoadsError::Unwritable)
    }

    /// Returns whether every array index in the road map is in range, so that later code need not
    /// check it.
    fn is_consistent(&self) -> bool {
        let links_fit = self.links.iter().all(|link| {
            let [first, last] = link.points;
            link.ends.iter().all(|end| (*end as usize) < self.junctions.len())
                && (link.road as usize) < self.roads.len()
                && first < last
                && (last as usize) < self.points.len()
                && link.length_m.is_finite()
                && link.length_m >= 0.0
        });
        let junctions = self.junctions.iter().map(|junction| &junction.position);
        let arcs = self.arcs();
        !self.links.is_empty()
            && links_fit
            && self.points.iter().chain(junctions).all(|at| is_on_earth(*at))
            && self.bans.is_sorted()
            && self.bans.iter().all(|ban| arcs.contains(&ban.from) && arcs.contains(&ban.to))
            && self.orders_every_node()
    }

    fn orders_every_node(&self) -> bool {
        let mut order = self.order.clone();
        order.sort_unstable();
        order.into_iter().eq(0..Graph::node_count_of(self) as u32)
    }
}

pub(crate) fn is_on_earth(at: Position) -> bool {
    Position::from_degrees(at.lat(), at.lng()).is_ok()
}
