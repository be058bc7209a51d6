//! Roads of a rush, and the places on them where people cook and live.

use std::path::Path;

use anyhow::{Context, Result};
use api::wire::Point;
use domain::position::Position;
use roads::Extract;

use crate::map::{Extent, extent};
use crate::random::Random;
use crate::world::travel;

/// Centre of the generated streets.
const CENTRE: Point = Point { lat: 43.55, lng: -5.92 };
/// Distance between two generated streets: in metres, and in degrees north and east.
const BLOCK_M: f64 = 200.0;
const BLOCK_DEGREES: [f64; 2] = [0.0018, 0.0025];
/// Share of the pieces of side streets that are missing, in percent.
const MISSING_PERCENT: u32 = 20;
/// Every so many streets, one is a main road without gaps.
const MAIN_EVERY: i64 = 5;

/// Junctions of a city.
#[derive(Debug)]
pub(super) struct Streets {
    pub(super) extent: Extent,
    /// Sorted from south to north.
    junctions: Vec<Point>,
}

impl Streets {
    /// Writes the roads of an extract to a file. Without one, they are a grid of this radius.
    pub(super) fn prepare(extract: Option<&Path>, radius_m: f64, file: &Path) -> Result<Self> {
        let map = match extract {
            Some(path) => Extract::read(path, None)
                .and_then(Extract::prepare)
                .with_context(|| format!("--map {}", path.display()))?,
            None => grid(radius_m)?.prepare()?.invented(),
        };
        map.write(file)?;
        let mut junctions = Vec::from_iter(map.junction_positions().map(Point::from));
        junctions.sort_by(|one, other| one.lat.total_cmp(&other.lat));
        Ok(Self { extent: extent(junctions.clone()).context("the map is empty")?, junctions })
    }

    /// Returns a random place beside a junction within this distance, or `around` if none is found.
    pub(super) fn near(&self, around: Point, within_m: f64, random: &mut Random) -> Point {
        let [first, end] = [-within_m, within_m].map(|north_m| {
            self.junctions.partition_point(|it| travel::offset_m(around, *it).1 < north_m)
        });
        let tried = (first..end).filter_map(|_| random.pick(&self.junctions[first..end]));
        let found = tried.copied().find(|it| travel::distance_m(around, *it) <= within_m);
        found.map_or(around, |junction| travel::near(junction, BLOCK_M / 10.0, random))
    }
}

fn grid(radius_m: f64) -> Result<Extract> {
    let (half, [north, east]) = ((radius_m / BLOCK_M).ceil() as i64, BLOCK_DEGREES);
    let id = |row: i64, column: i64| (row + half) * (2 * half + 1) + column + half + 1;
    let (mut extract, mut random) = (Extract::default(), Random::new(12));
    for (row, column) in (-half..=half).flat_map(|row| (-half..=half).map(move |it| (row, it))) {
        let (lat, lng) = (CENTRE.lat + row as f64 * north, CENTRE.lng + column as f64 * east);
        let here = id(row, column);
        extract.add_point(here, Position::from_degrees(lat, lng)?, &[]);
        for (way, street, along, next) in
            [(0, row, column, id(row, column + 1)), (1, column, row, id(row + 1, column))]
        {
            let is_main = street % MAIN_EVERY == 0;
            if along < half && (is_main || !random.chance(MISSING_PERCENT)) {
                let class = if is_main { "secondary" } else { "residential" };
                extract.add_way(2 * here + way, [here, next], &[("highway", class)]);
            }
        }
    }
    Ok(extract)
}
