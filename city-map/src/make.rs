//! Makes a map. Each shape is drawn into the tiles that it touches, and its name is stored for the
//! search.

use crate::coast::sea;
use crate::drawing;
use crate::error::MapError;
use crate::extract;
use crate::file::{self, MapInfo};
use crate::gazetteer::{CollectedPlaces, EntryKind, Gazetteer};
use crate::join_lines::{is_ring, joined};
use crate::plane::{Bounds, project};
use crate::tags::{Address, ElementNames, Layer, SearchableKind, SettlementSize, TagMeaning};
use crate::tile::Tiles;
use domain::position::Position;
use geo::algorithm::bool_ops::FillRule;
use geo::{BooleanOps, BoundingRect, InteriorPoint, LineString, MultiPolygon, Polygon};
use std::collections::BTreeMap;
use std::path::Path;

/// A new map, ready to be written to a file.
#[derive(Debug)]
pub struct BuiltMap {
    /// Content of the file.
    pub bytes: Vec<u8>,
    /// Information about the map, as [`Map::facts`](crate::Map::facts) returns it.
    pub facts: MapInfo,
    /// Numbers of tiles, streets, addresses and places in the map.
    pub counts: MapCounts,
}

/// Numbers of tiles, streets, addresses and places in a map.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MapCounts {
    pub tiles: usize,
    pub streets: usize,
    pub addresses: usize,
    pub places: usize,
}

/// Makes a map from an OpenStreetMap extract, or from a part of it. `progress` gets the progress,
/// from 0 to 1.
///
/// # Errors
/// If the file is not an extract or has no data in this area.
pub fn from_extract(
    path: &Path,
    part: Option<Bounds>,
    progress: &dyn Fn(f64),
) -> Result<BuiltMap, MapError> {
    Ok(extract::read(path, part, progress)?.finish())
}

/// Makes a map from GeoJSON, for cities that were drawn by hand. `docs/operate/map.md` describes
/// the format.
///
/// # Errors
/// If the drawing contains a mistake.
pub fn from_drawing(geojson: &str) -> Result<BuiltMap, MapError> {
    Ok(drawing::read(geojson)?.finish())
}

/// Shape of an OpenStreetMap element.
#[derive(Debug)]
pub(crate) enum ElementShape {
    Point(Position),
    Line(Vec<Position>),
    /// Outlines and holes. Each is a closed line, or several lines that must be joined.
    Area(Vec<Vec<Position>>),
}

/// A map that is being made.
pub(crate) struct MapBuilder {
    facts: MapInfo,
    tiles: Tiles,
    /// Lines of roads by the name of the road. They are joined before they are drawn, so that there
    /// is more room for names.
    named: BTreeMap<(String, Layer), Vec<Vec<Position>>>,
    coast: Vec<Vec<Position>>,
    found: CollectedPlaces,
}

impl MapBuilder {
    pub(crate) fn new(bounds: Bounds, attribution: &str) -> Self {
        let facts = MapInfo { hash: String::new(), bounds, attribution: attribution.to_owned() };
        Self {
            tiles: Tiles::new(bounds.frame()),
            facts,
            named: BTreeMap::new(),
            coast: Vec::new(),
            found: CollectedPlaces::default(),
        }
    }

    /// Adds an element to the map.
    pub(crate) fn take(&mut self, meaning: TagMeaning, shape: ElementShape) {
        let TagMeaning { layer, is_coast, sought, name, address } = meaning;
        self.note(sought, name.as_deref(), address, &shape);
        match (shape, layer) {
            (ElementShape::Line(line), _) if is_coast => self.coast.push(line),
            (ElementShape::Line(line), Some(layer)) if !layer.is_area() => match name {
                Some(name) => self.named.entry((name.text, layer)).or_default().push(line),
                None => self.tiles.line(layer, None, &flat(line)),
            },
            (ElementShape::Area(parts), Some(layer)) if layer.is_area() => {
                self.area(layer, name.as_deref(), parts);
            }
            (ElementShape::Point(_) | ElementShape::Line(_) | ElementShape::Area(_), _) => {}
        }
    }

    /// Adds an element to the search for addresses, if it is in the city and can be searched.
    fn note(
        &mut self,
        sought: Option<SearchableKind>,
        name: Option<&ElementNames>,
        address: Option<Box<Address>>,
        shape: &ElementShape,
    ) {
        let line = match shape {
            ElementShape::Point(at) => std::slice::from_ref(at),
            ElementShape::Line(line) => line.as_slice(),
            ElementShape::Area(parts) => parts.first().map_or(&[][..], Vec::as_slice),
        };
        if !line.iter().any(|at| self.facts.bounds.contains(*at)) {
            return;
        }
        let Some(at) = middle(line) else { return };
        if let Some(address) = address {
            self.found.house(*address, at);
        }
        let Some((sought, name)) = sought.zip(name) else { return };
        if let SearchableKind::Settled(size) = sought {
            let first_level = match size {
                SettlementSize::City | SettlementSize::Town => 11,
                SettlementSize::Quarter => 13,
            };
            self.tiles.name(0, &name.text, first_level, project(at), None);
        }
        self.found.name(sought, name.clone(), line, at);
    }

    fn area(&mut self, layer: Layer, name: Option<&ElementNames>, parts: Vec<Vec<Position>>) {
        let mut rings = joined(parts, true);
        rings.retain(|ring| is_ring(ring));
        if rings.is_empty() {
            return; // the extract has only a part of the outline
        }
        let is_simple = rings.len() == 1;
        let outline = |ring| Polygon::new(flat(ring), Vec::new());
        let mut area = MultiPolygon(rings.into_iter().map(outline).collect());
        if !is_simple || name.is_some() {
            // A ring inside another one is a hole, whatever role OpenStreetMap states. An outline
            // that crosses itself must be split before a place for its name can be found.
            let frame = self.tiles.widest().to_polygon();
            area = area.intersection_with_fill_rule(&frame, FillRule::EvenOdd);
        }
        if let Some(name) = name {
            self.name_area(layer, &name.text, &area);
        }
        self.tiles.area(layer, &area);
    }

    fn name_area(&mut self, layer: Layer, name: &str, area: &MultiPolygon<f64>) {
        let (Some(at), Some(bounds)) = (area.interior_point(), area.bounding_rect()) else {
            return;
        };
        let room = Some(bounds.width());
        self.tiles.name(layer.rank(), name, layer.first_level(), at.into(), room);
    }

    /// Joins streets, adds the sea and creates the file.
    pub(crate) fn finish(mut self) -> BuiltMap {
        for ((name, layer), lines) in std::mem::take(&mut self.named) {
            for line in joined(lines, true) {
                self.tiles.line(layer, Some(&name), &flat(line));
            }
        }
        let city = self.facts.bounds.frame();
        let sea = sea(std::mem::take(&mut self.coast), city, self.tiles.widest());
        self.tiles.area(Layer::Water, &sea);
        let gazetteer = self.found.finish();
        let (bytes, tiles) = file::write(&mut self.facts, self.tiles.finish(), &gazetteer);
        BuiltMap { bytes, facts: self.facts, counts: MapCounts::of(tiles, &gazetteer) }
    }
}

impl MapCounts {
    fn of(tiles: usize, gazetteer: &Gazetteer) -> Self {
        let entries = &gazetteer.entries;
        let streets = entries.iter().filter(|entry| entry.kind == EntryKind::Street).count();
        let addresses = entries.iter().map(|entry| entry.houses.len()).sum();
        Self { tiles, streets, addresses, places: entries.len() - streets }
    }
}

fn flat(line: Vec<Position>) -> LineString<f64> {
    line.into_iter().map(project).collect()
}

/// Centre of the bounds of these positions.
fn middle(places: &[Position]) -> Option<Position> {
    let Bounds { west, south, east, north } = Bounds::around(places.iter().copied())?;
    Position::from_degrees((south + north) / 2.0, (west + east) / 2.0).ok()
}
