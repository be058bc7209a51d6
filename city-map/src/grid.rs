//! Finds the houses, streets and places near a point. They are sorted by the squares of a grid on
//! the map, so that a search reads only a few squares.

use crate::gazetteer::{EntryKind, GazetteerEntry, HouseNumber, Point, metres};
use domain::position::Position;
use std::collections::HashSet;

/// Number of low bits that are dropped from a coordinate to get its grid square. The side of a
/// square is 2^14 units of 1e-7 degrees.
const SQUARE_BITS: u32 = 14;
/// Length of a square of the grid from south to north, in metres.
const SQUARE_M: f64 = 182.0;
/// Search radii around a point, in grid squares. If too little is found within one radius, the next
/// is tried.
const REACHES: [i32; 3] = [1, 4, 12];
/// A house is listed before its street if it is at most this much farther away, in metres.
const HOUSE_FIRST_M: f64 = 30.0;

/// Houses, streets and places, sorted by the square of the grid that contains them.
#[derive(Debug)]
pub(crate) struct Grid(Vec<GridPoint>);

/// Point of a house, street or place, with its grid square. Points are ordered by row and column of
/// the square.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct GridPoint {
    square: (i32, i32),
    entry: u32,
    /// Index of this point's house in the street's list of houses. An index beyond the end of that
    /// list means that the point lies on the street or place itself, and is not a house.
    number: u32,
}

/// A house, street or place near a point.
#[derive(Debug)]
pub(crate) struct NearbyPlace<'a> {
    pub(crate) entry: usize,
    pub(crate) house: Option<&'a HouseNumber>,
    pub(crate) position: Position,
    metres: f64,
}

fn square(Point(lat_e7, lng_e7): Point) -> (i32, i32) {
    (lat_e7 >> SQUARE_BITS, lng_e7 >> SQUARE_BITS)
}

impl Grid {
    pub(crate) fn of(entries: &[GazetteerEntry]) -> Self {
        let mut cells = Vec::new();
        for (entry, it) in (0..).zip(entries) {
            if it.kind == EntryKind::Settled {
                continue; // a position is in a town, not near it
            }
            let points = it.houses.iter().map(|house| house.1).chain(it.points.iter().copied());
            let cell = |(number, point)| GridPoint { square: square(point), entry, number };
            cells.extend((0..).zip(points).map(cell));
        }
        cells.sort_unstable();
        Self(cells)
    }

    /// Returns the nearest houses, streets and places. Each street occurs once. The maximum
    /// distance is about 2 kilometres.
    pub(crate) fn near<'a>(
        &self,
        entries: &'a [GazetteerEntry],
        at: Position,
        limit: usize,
    ) -> Vec<NearbyPlace<'a>> {
        let narrow = at.lat().to_radians().cos();
        let mut spots = Vec::new();
        for reach in REACHES {
            spots = self.within(entries, at, reach);
            // Results beyond this distance are removed, because something nearer may be in a square
            // that was not searched.
            let sure = f64::from(reach) * SQUARE_M * narrow;
            spots.retain(|spot| spot.metres <= sure + HOUSE_FIRST_M);
            spots.sort_by(|one, other| one.metres.total_cmp(&other.metres));
            let mut said = HashSet::new();
            spots.retain(|spot| spot.house.is_some() || said.insert(spot.entry));
            if spots.len() >= limit {
                break;
            }
        }
        spots.truncate(limit);
        spots
    }

    fn within<'a>(
        &self,
        entries: &'a [GazetteerEntry],
        at: Position,
        reach: i32,
    ) -> Vec<NearbyPlace<'a>> {
        let (row, column) = square(at.into());
        let mut spots = Vec::new();
        for row in row - reach..=row + reach {
            let start = self.0.partition_point(|cell| cell.square < (row, column - reach));
            let cells = self.0[start..].iter();
            let cells = cells.take_while(|cell| cell.square <= (row, column + reach));
            spots.extend(cells.filter_map(|cell| spot(entries, *cell, at)));
        }
        spots
    }
}

fn spot(entries: &[GazetteerEntry], cell: GridPoint, at: Position) -> Option<NearbyPlace<'_>> {
    let (entry, number) = (cell.entry as usize, cell.number as usize);
    let it = entries.get(entry)?;
    let house = it.houses.get(number);
    let (point, later) = match house {
        Some(house) => (house.1, 0.0),
        None => (*it.points.get(number - it.houses.len())?, HOUSE_FIRST_M),
    };
    let position = Position::from(point);
    Some(NearbyPlace { entry, house, position, metres: metres(at, position) + later })
}
