//! Content of a tile: names, and SVG path data for each layer. Browsers can draw it directly, and
//! it is readable text.

use crate::cut;
use crate::label::{Label, on_line};
use crate::plane::{Block, LEVELS, SIDE, Tile, scale};
use crate::tags::Layer;
use geo::{Area, Coord, LineString, MultiPolygon, Polygon, Rect, Simplify};
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;

/// Number of additional tiles on each side of the city, so that the screen is not half empty at its
/// border.
const AROUND: f64 = 2.0;

/// Amount of detail that is drawn at a zoom level, in units of its tiles.
struct DetailLevel {
    /// Maximum distance between the drawn and the real line.
    tolerance: f64,
    /// Minimum size of areas that are drawn.
    least_area: f64,
}

fn fineness(level: u8) -> DetailLevel {
    // The finest level is shown until a unit is half a pixel, the others until it is a fifth.
    match level {
        15 => DetailLevel { tolerance: 1.0, least_area: 60.0 },
        _ => DetailLevel { tolerance: 3.0, least_area: 1_500.0 },
    }
}

/// All tiles of a map that is being made.
pub(crate) struct Tiles {
    frame: Rect<f64>,
    sheets: BTreeMap<Tile, Sheet>,
}

/// Content of a tile.
#[derive(Default)]
struct Sheet {
    paths: BTreeMap<&'static str, String>,
    /// Labels to draw in this tile, keyed by their priority and text.
    names: BTreeMap<(u8, String), Label>,
}

impl Tiles {
    /// Creates an empty set of tiles for a city. `frame` is its bounding box on the flat map.
    pub(crate) fn new(frame: Rect<f64>) -> Self {
        Self { frame, sheets: BTreeMap::new() }
    }

    /// Returns the area that is covered by tiles at any zoom level. It is larger than the city.
    pub(crate) fn widest(&self) -> Rect<f64> {
        self.block(LEVELS[0]).frame(0.0)
    }

    fn block(&self, level: u8) -> Block {
        Block::touched(level, self.frame, AROUND * SIDE)
    }

    /// Draws an area. Its polygons must not overlap.
    pub(crate) fn area(&mut self, layer: Layer, area: &MultiPolygon<f64>) {
        for level in levels(layer) {
            let (fineness, scale) = (fineness(level), scale(level));
            let mut plain = area.simplify(fineness.tolerance * scale);
            let least = fineness.least_area * scale * scale;
            plain.0.retain(|polygon| polygon.unsigned_area() >= least);
            let within = self.block(level);
            let sheets = &mut self.sheets;
            cut::area(&plain, within, &mut |tile, part| {
                let path = sheets.entry(tile).or_default().paths.entry(layer.key()).or_default();
                part.0.iter().for_each(|polygon| outlines(path, tile, polygon));
            });
        }
    }

    /// Draws a line with its name.
    pub(crate) fn line(&mut self, layer: Layer, name: Option<&str>, line: &LineString<f64>) {
        for level in levels(layer) {
            let plain = line.simplify(fineness(level).tolerance * scale(level));
            let within = self.block(level);
            let sheets = &mut self.sheets;
            cut::line(&plain, within, &mut |tile, part| {
                let points = own(tile, part);
                if points.len() < 2 {
                    return;
                }
                let sheet = sheets.entry(tile).or_default();
                write(sheet.paths.entry(layer.key()).or_default(), &points);
                if let Some((name, label)) = name.zip(on_line(&points)) {
                    sheet.write_name(layer.rank(), name, label);
                }
            });
        }
    }

    /// Adds a label at a point, from zoom level `first_level` on. `room` is its maximum length in
    /// units of the most detailed level. `None` means no limit.
    pub(crate) fn name(
        &mut self,
        rank: u8,
        name: &str,
        first_level: u8,
        at: Coord<f64>,
        room: Option<f64>,
    ) {
        for level in LEVELS.into_iter().filter(|level| *level >= first_level) {
            let here = Block::touched(level, Rect::new(at, at), 0.0).shared(self.block(level));
            let Some(tile) = here.map(Block::first) else { continue };
            let length = room.map_or(SIDE, |room| room / scale(level)) as i32;
            let label = Label { at: tile.own(at), angle: 0, length };
            self.sheets.entry(tile).or_default().write_name(rank, name, label);
        }
    }

    /// All tiles that are not empty, as JSON for the apps.
    pub(crate) fn finish(self) -> impl Iterator<Item = (Tile, Vec<u8>)> {
        let written = self.sheets.into_iter().map(|(tile, sheet)| (tile, sheet.json(tile.level)));
        written.filter_map(|(tile, json)| Some((tile, json?)))
    }
}

fn levels(layer: Layer) -> impl Iterator<Item = u8> {
    LEVELS.into_iter().filter(move |level| *level >= layer.first_level())
}

impl Sheet {
    /// Adds a label to the tile. If the same name has a label already, the one with more room is
    /// kept.
    fn write_name(&mut self, rank: u8, name: &str, label: Label) {
        let kept = self.names.entry((rank, name.to_owned())).or_insert(label);
        if kept.length < label.length {
            *kept = label;
        }
    }

    fn json(self, level: u8) -> Option<Vec<u8>> {
        let paths = self.paths.into_iter().filter(|(_, path)| !path.is_empty());
        let mut members: Map<String, Value> =
            paths.map(|(key, path)| (key.to_owned(), Value::String(path))).collect();
        let mut names: Vec<_> = self.names.into_iter().collect();
        names.retain(|((_, name), label)| label.has_room(name, level));
        // Sorted by rank. Among equals, the one with more room comes first.
        names.sort_by_key(|((rank, _), label)| (*rank, -label.length));
        let names = names.into_iter().map(|((rank, name), label)| {
            let Label { at: (x, y), angle, length } = label;
            json!([name, rank, x, y, angle, length])
        });
        let names: Vec<Value> = names.collect();
        if !names.is_empty() {
            members.insert("l".to_owned(), Value::Array(names));
        }
        (!members.is_empty()).then(|| Value::Object(members).to_string().into_bytes())
    }
}

/// Adds the outline of a polygon and those of its holes.
fn outlines(path: &mut String, tile: Tile, polygon: &Polygon<f64>) {
    outline(path, tile, polygon.exterior(), false);
    polygon.interiors().iter().for_each(|hole| outline(path, tile, hole, true));
}

fn outline(path: &mut String, tile: Tile, ring: &LineString<f64>, is_hole: bool) {
    let mut points = own(tile, &ring.0);
    if points.first() == points.last() {
        points.pop(); // the path is closed automatically
    }
    let area = doubled_area(&points);
    if area == 0 {
        return;
    }
    // Outlines and holes have opposite directions. So a hole stays empty with both SVG fill rules,
    // and overlapping shapes do not create holes.
    if (area > 0) == is_hole {
        points.reverse();
    }
    write(path, &points);
    path.push('z');
}

fn doubled_area(points: &[(i32, i32)]) -> i64 {
    let next = points.iter().cycle().skip(1);
    let turns = points.iter().zip(next).map(|((x, y), (next_x, next_y))| {
        i64::from(*x) * i64::from(*next_y) - i64::from(*next_x) * i64::from(*y)
    });
    turns.sum()
}

/// Converts points to units of the tile, without repeated ones.
fn own(tile: Tile, line: &[Coord<f64>]) -> Vec<(i32, i32)> {
    let mut points: Vec<_> = line.iter().map(|point| tile.own(*point)).collect();
    points.dedup();
    points
}

/// Adds a line to a path: its first point, followed by relative steps.
fn write(path: &mut String, points: &[(i32, i32)]) {
    let Some((first, others)) = points.split_first() else { return };
    path.push_str(&format!("M{} {}l", first.0, first.1));
    let (mut before, mut is_first) = (*first, true);
    for point in others {
        for step in [point.0 - before.0, point.1 - before.1] {
            // A minus sign also separates two numbers.
            if !is_first && step >= 0 {
                path.push(' ');
            }
            path.push_str(&step.to_string());
            is_first = false;
        }
        before = *point;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::expect;

    fn at(x: f64, y: f64) -> Coord<f64> {
        Coord { x, y }
    }

    fn ring(corners: &[(f64, f64)]) -> LineString<f64> {
        corners.iter().chain(&corners[..1]).map(|(x, y)| at(*x, *y)).collect()
    }

    /// Returns empty tiles for a test city that lies inside tile (1, 1) of the most detailed zoom
    /// level.
    fn city() -> Tiles {
        Tiles::new(Rect::new(at(4_200.0, 4_200.0), at(8_000.0, 8_000.0)))
    }

    fn text(tiles: Tiles, level: u8, x: u32, y: u32) -> String {
        let json = tiles.finish().find(|(tile, _)| *tile == Tile { level, x, y });
        json.map_or("nothing".to_owned(), |(_, json)| String::from_utf8(json).unwrap())
    }

    #[test]
    fn tile_contains_paths_and_names() {
        let mut tiles = city();
        let street: LineString<f64> =
            [(4_196.0, 5_096.0), (4_996.0, 5_000.0), (6_096.0, 6_096.0)].into_iter().collect();
        tiles.line(Layer::Street, Some("Rua do Sol"), &street);
        tiles.line(Layer::Path, None, &street);
        let pond = ring(&[(5_096.0, 5_096.0), (5_296.0, 5_096.0), (5_296.0, 5_296.0)]);
        tiles.area(Layer::Water, &MultiPolygon(vec![Polygon::new(pond, Vec::new())]));
        tiles.name(0, "Cedofeita", 15, at(4_106.0, 4_116.0), None);
        expect![[r#"{"l":[["Cedofeita",0,10,20,0,4096],["Rua do Sol",4,1450,1452,45,1553]],"r4":"M100 1000l800-96 1100 1096","r5":"M100 1000l800-96 1100 1096","w":"M1000 1000l200 0 0 200z"}"#]]
        .assert_eq(&text(tiles, 15, 1, 1));
    }

    #[test]
    fn hole_has_the_opposite_direction_of_its_outline() {
        let outer =
            [(4_196.0, 4_196.0), (4_296.0, 4_196.0), (4_296.0, 4_296.0), (4_196.0, 4_296.0)];
        let inner =
            [(4_216.0, 4_216.0), (4_276.0, 4_216.0), (4_276.0, 4_276.0), (4_216.0, 4_276.0)];
        let path = |outer: &[(f64, f64)], inner: &[(f64, f64)]| {
            let mut tiles = city();
            let yard = Polygon::new(ring(outer), vec![ring(inner)]);
            tiles.area(Layer::Building, &MultiPolygon(vec![yard]));
            text(tiles, 15, 1, 1)
        };
        let turned = |corners: [(f64, f64); 4]| {
            let mut corners = corners;
            corners[1..].reverse();
            corners
        };
        let drawn = path(&outer, &inner);
        assert_eq!(drawn, r#"{"b":"M100 100l100 0 0 100-100 0zM120 180l60 0 0-60-60 0z"}"#);
        let drawn = path(&turned(outer), &turned(inner));
        assert_eq!(drawn, r#"{"b":"M200 100l0 100-100 0 0-100zM120 120l0 60 60 0 0-60z"}"#);
    }

    #[test]
    fn shapes_that_are_too_small_are_left_out() {
        let mut tiles = city();
        let speck = ring(&[(4_200.0, 4_200.0), (4_205.0, 4_200.0), (4_205.0, 4_205.0)]);
        tiles.area(Layer::Water, &MultiPolygon(vec![Polygon::new(speck, Vec::new())]));
        let alley: LineString<f64> = [(4_200.0, 4_200.0), (4_230.0, 4_200.0)].into_iter().collect();
        tiles.line(Layer::Path, Some("Travessa do Sol"), &alley);
        // The line is too short for its name.
        assert_eq!(text(tiles, 15, 1, 1), r#"{"r5":"M104 104l30 0"}"#);
        assert_eq!(text(city(), 15, 1, 1), "nothing");
    }
}
