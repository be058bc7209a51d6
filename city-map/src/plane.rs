//! The flat map: the Mercator projection and the tiles of common web maps.
//!
//! Coordinates are counted in units of the most detailed zoom level, 4096 for each side of a tile.
//! In a city, a unit is about 20 centimetres.

use domain::position::Position;
use geo::{Coord, Rect};
use serde::{Deserialize, Serialize};
use std::f64::consts::TAU;

/// Zoom levels for which the map has tiles. At level 0, one tile covers the whole world. At each
/// following level, a tile is divided into four.
pub const LEVELS: [u8; 3] = [11, 13, 15];

/// Number of units along a side of each tile.
pub(crate) const SIDE: f64 = 4096.0;
const FINEST: u8 = 15;
/// Width and height of the world map in map units: 2^15 tiles of `SIDE` units each.
const WORLD: f64 = 134_217_728.0;
/// Metres per degree of latitude.
pub(crate) const DEGREE_M: f64 = 111_320.0;
/// Northern and southern limit of web maps, in degrees.
const HIGHEST: f64 = 85.051_128;

/// An area of the Earth in degrees. It does not cross the date line.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Bounds {
    pub west: f64,
    pub south: f64,
    pub east: f64,
    pub north: f64,
}

impl Bounds {
    /// Smallest area that contains all positions. `None` if there are none.
    pub fn around(places: impl IntoIterator<Item = Position>) -> Option<Self> {
        let mut places = places.into_iter();
        let first = places.next()?;
        let (mut low, mut high) = (first, first);
        for Position { lat_e7, lng_e7 } in places {
            low.lat_e7 = low.lat_e7.min(lat_e7);
            low.lng_e7 = low.lng_e7.min(lng_e7);
            high.lat_e7 = high.lat_e7.max(lat_e7);
            high.lng_e7 = high.lng_e7.max(lng_e7);
        }
        Some(Self { west: low.lng(), south: low.lat(), east: high.lng(), north: high.lat() })
    }

    /// Extends the area by a distance in metres on each side.
    #[must_use]
    pub fn wider(self, metres: f64) -> Self {
        let north = metres / DEGREE_M;
        let east = north / self.north.abs().max(self.south.abs()).to_radians().cos().max(0.01);
        Self {
            west: self.west - east,
            south: self.south - north,
            east: self.east + east,
            north: self.north + north,
        }
    }

    /// Returns the part of the area that is also in another one, which must overlap it.
    #[must_use]
    pub fn within(self, other: Self) -> Self {
        Self {
            west: self.west.max(other.west),
            south: self.south.max(other.south),
            east: self.east.min(other.east),
            north: self.north.min(other.north),
        }
    }

    /// Whether a position is inside the area.
    pub fn contains(&self, place: Position) -> bool {
        (self.south..=self.north).contains(&place.lat())
            && (self.west..=self.east).contains(&place.lng())
    }

    /// Projects these bounds to a rectangle in the coordinates of the flat (Mercator) map.
    pub(crate) fn frame(&self) -> Rect<f64> {
        Rect::new(flat(self.north, self.west), flat(self.south, self.east))
    }
}

/// Projects a position to the flat map. Coordinates begin in its north-western corner.
pub(crate) fn project(place: Position) -> Coord<f64> {
    flat(place.lat(), place.lng())
}

fn flat(lat: f64, lng: f64) -> Coord<f64> {
    let lat = lat.clamp(-HIGHEST, HIGHEST).to_radians();
    let (x, y) = ((lng + 180.0) / 360.0, 0.5 - lat.tan().asinh() / TAU);
    Coord { x: (x * WORLD).round(), y: (y * WORLD).round() }
}

/// Number of units of the most detailed zoom level for one unit of this level.
pub(crate) fn scale(level: u8) -> f64 {
    f64::from(1_u32 << (FINEST - level))
}

/// A tile. Columns and rows are counted from the north-western corner of the world.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Tile {
    pub(crate) level: u8,
    pub(crate) x: u32,
    pub(crate) y: u32,
}

impl Tile {
    /// Converts a point of the flat map to units of the tile, counted from its north-western
    /// corner.
    pub(crate) fn own(self, point: Coord<f64>) -> (i32, i32) {
        let scale = scale(self.level);
        let own = |at: f64, tile: u32| (at / scale - f64::from(tile) * SIDE).round() as i32;
        (own(point.x, self.x), own(point.y, self.y))
    }
}

/// A rectangle of tiles of one zoom level. The first and last columns and rows belong to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Block {
    pub(crate) level: u8,
    west: u32,
    north: u32,
    east: u32,
    south: u32,
}

impl Block {
    /// Returns the tiles that a shape touches. The shape is first extended by `margin`, in units of
    /// the zoom level.
    pub(crate) fn touched(level: u8, shape: Rect<f64>, margin: f64) -> Self {
        let (side, last) = (SIDE * scale(level), f64::from((1_u32 << level) - 1));
        let tile = |at: f64| (at / side).floor().clamp(0.0, last) as u32;
        let (min, max, margin) = (shape.min(), shape.max(), margin * scale(level));
        Self {
            level,
            west: tile(min.x - margin),
            north: tile(min.y - margin),
            east: tile(max.x + margin),
            south: tile(max.y + margin),
        }
    }

    /// Tiles that are in both blocks. `None` if there are none.
    pub(crate) fn shared(self, other: Self) -> Option<Self> {
        let block = Self {
            level: self.level,
            west: self.west.max(other.west),
            north: self.north.max(other.north),
            east: self.east.min(other.east),
            south: self.south.min(other.south),
        };
        (block.west <= block.east && block.north <= block.south).then_some(block)
    }

    /// All tiles of the block.
    pub(crate) fn tiles(self) -> impl Iterator<Item = Tile> {
        let Self { level, west, north, east, south } = self;
        (west..=east).flat_map(move |x| (north..=south).map(move |y| Tile { level, x, y }))
    }

    /// Tile in the north-western corner.
    pub(crate) fn first(self) -> Tile {
        Tile { level: self.level, x: self.west, y: self.north }
    }

    /// Splits the block in two, across its longer side. `None` if it is a single tile.
    pub(crate) fn halves(self) -> Option<[Self; 2]> {
        let (wide, high) = (self.east - self.west, self.south - self.north);
        if wide == 0 && high == 0 {
            return None;
        }
        if wide >= high {
            let middle = self.west + wide / 2;
            return Some([Self { east: middle, ..self }, Self { west: middle + 1, ..self }]);
        }
        let middle = self.north + high / 2;
        Some([Self { south: middle, ..self }, Self { north: middle + 1, ..self }])
    }

    /// Area of the block on the flat map. It is extended on each side by `margin`, in units of the
    /// zoom level.
    pub(crate) fn frame(self, margin: f64) -> Rect<f64> {
        let scale = scale(self.level);
        let from = |tile: u32| (f64::from(tile) * SIDE - margin) * scale;
        let to = |tile: u32| (f64::from(tile + 1) * SIDE + margin) * scale;
        Rect::new(
            Coord { x: from(self.west), y: from(self.north) },
            Coord { x: to(self.east), y: to(self.south) },
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn at(lat: f64, lng: f64) -> Position {
        Position::from_degrees(lat, lng).unwrap()
    }

    fn tile(level: u8, place: Position) -> Tile {
        let point = project(place);
        Block::touched(level, Rect::new(point, point), 0.0).first()
    }

    #[test]
    fn tiles_have_the_numbers_of_common_web_maps() {
        let ribeira = at(41.1406, -8.6110);
        assert_eq!(tile(15, ribeira), Tile { level: 15, x: 15_600, y: 12_268 });
        assert_eq!(tile(11, ribeira), Tile { level: 11, x: 975, y: 766 });
        assert_eq!(tile(13, at(0.0, 0.0)), Tile { level: 13, x: 4_096, y: 4_096 });
        assert_eq!(tile(11, at(-90.0, 180.0)), Tile { level: 11, x: 2_047, y: 2_047 });
    }

    #[test]
    fn halving_a_block_of_tiles_repeatedly_yields_as_many_tiles_as_it_has() {
        fn count(block: Block) -> usize {
            match block.halves() {
                Some(halves) => halves.into_iter().map(count).sum(),
                None => 1,
            }
        }
        let bounds = Bounds { west: -8.7, south: 41.0, east: -8.5, north: 41.2 };
        for level in LEVELS {
            let block = Block::touched(level, bounds.frame(), 0.0);
            assert_eq!(count(block), block.tiles().count(), "level {level}");
        }
        let porto = Block::touched(15, bounds.frame(), 0.0);
        let lisbon = Bounds { west: -9.3, south: 38.6, east: -9.0, north: 38.9 };
        assert_eq!(porto.shared(Block::touched(15, lisbon.frame(), 0.0)), None);
        assert_eq!(porto.shared(porto), Some(porto));
    }

    proptest! {
        #[test]
        fn position_is_inside_its_tile(lat in -85.0..85.0f64, lng in -179.9..179.9f64) {
            for level in LEVELS {
                let (x, y) = tile(level, at(lat, lng)).own(project(at(lat, lng)));
                prop_assert!((0..=4096).contains(&x) && (0..=4096).contains(&y), "{} {}", x, y);
            }
        }
    }
}
