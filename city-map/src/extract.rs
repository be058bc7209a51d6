//! Reads OpenStreetMap extracts (`.osm.pbf`).
//!
//! Such a file contains first all points, then lines that refer to points, then areas that refer to
//! lines. So it is read three times: to select what is on the map, to find the outlines of areas
//! with several parts, and to find the positions of points. Only data that is on the map is kept in
//! memory, so the map of a city can be made from the file of its country.

use crate::error::MapError;
use crate::make::{ElementShape, MapBuilder};
use crate::plane::Bounds;
use crate::tags::{Layer, TagMeaning, Tags};
use domain::position::Position;
use osmpbf::{BlobDecode, BlobReader, Element, HeaderBBox, RelMemberType};
use std::collections::{HashMap, HashSet};
use std::ops::Range;
use std::path::Path;

/// Attribution that must be shown on each map made from these extracts.
const ATTRIBUTION: &str = "© OpenStreetMap contributors";
/// Number of times that the file is read from the beginning.
pub(crate) const READINGS: f64 = 3.0;
/// Position that stands for points that are missing in the extract.
const NOWHERE: Position = Position { lat_e7: i32::MIN, lng_e7: i32::MIN };

/// Reads an extract, or only the elements that touch the area `part`.
pub(crate) fn read(
    path: &Path,
    part: Option<Bounds>,
    progress: &dyn Fn(f64),
) -> Result<MapBuilder, MapError> {
    let bytes = std::fs::metadata(path).map_err(MapError::Unreadable)?.len().max(1) as f64;
    let told = |reading: f64| move |read: u64| progress((reading + read as f64 / bytes) / READINGS);
    let mut survey = Survey { part, ..Survey::default() };
    let header = each_element(path, &told(0.0), |element| survey.take(element))?;
    let said =
        header.map(|it| Bounds { west: it.left, south: it.bottom, east: it.right, north: it.top });
    let bounds = part.or(said).or(survey.seen).ok_or(MapError::Nothing)?;
    if survey.ways.is_empty() && survey.areas.is_empty() {
        return Err(MapError::Nothing);
    }
    let outlines: HashSet<i64> =
        survey.areas.iter().flat_map(|area| &area.outlines).copied().collect();
    let mut parts = HashMap::new();
    if !outlines.is_empty() {
        each_element(path, &told(1.0), |element| {
            if let Element::Way(way) = element
                && outlines.contains(&way.id())
            {
                parts.insert(way.id(), survey.keep(way.refs()));
            }
        })?;
    }
    let mut nodes = Nodes::of(&survey.nodes);
    let mut maker = MapBuilder::new(bounds, ATTRIBUTION);
    each_element(path, &told(2.0), |element| nodes.take(element, &mut maker))?;
    survey.draw(&nodes, &parts, &mut maker);
    Ok(maker)
}

/// Calls `each` for all elements of an OpenStreetMap extract. Returns the bounding box from the
/// header of the file, if it has one.
pub(crate) fn each_element(
    path: &Path,
    progress: &dyn Fn(u64),
    mut each: impl FnMut(Element<'_>),
) -> Result<Option<HeaderBBox>, MapError> {
    let broken = |error: osmpbf::Error| MapError::NoExtract(Box::new(error));
    let (mut header, mut is_empty) = (None, true);
    for blob in BlobReader::from_path(path).map_err(broken)? {
        let blob = blob.map_err(broken)?;
        progress(blob.offset().map_or(0, |offset| offset.0));
        is_empty = false;
        match blob.decode().map_err(broken)? {
            BlobDecode::OsmHeader(block) => header = block.bbox(),
            BlobDecode::OsmData(block) => block.for_each_element(&mut each),
            BlobDecode::Unknown(_) => {}
        }
    }
    if is_empty { Err(MapError::NoExtract("it is empty".into())) } else { Ok(header) }
}

/// Elements for the map that were found so far. The positions of their points are not known yet.
#[derive(Default)]
struct Survey {
    part: Option<Bounds>,
    /// Bounds of all points.
    seen: Option<Bounds>,
    /// Sorted ids of the points inside `part`, the selected area of the extract. Empty if the whole
    /// extract is used.
    inside: Vec<i64>,
    /// Ids of the OpenStreetMap ways that touch `part`, the selected area of the extract.
    near: HashSet<i64>,
    ways: Vec<OsmWay>,
    areas: Vec<Area>,
    /// Ids of the points of all lines that were selected for the map, one line after the other.
    nodes: Vec<i64>,
}

/// A line, or an area with a single outline.
struct OsmWay {
    meaning: TagMeaning,
    nodes: Range<usize>,
}

/// An area with holes, or with an outline in several parts.
struct Area {
    meaning: TagMeaning,
    outlines: Vec<i64>,
}

impl Survey {
    fn take(&mut self, element: Element<'_>) {
        match element {
            Element::Node(node) => {
                self.see(node.id(), place(node.decimicro_lat(), node.decimicro_lon()));
            }
            Element::DenseNode(node) => {
                self.see(node.id(), place(node.decimicro_lat(), node.decimicro_lon()));
            }
            Element::Way(way) => {
                if self.part.is_some() {
                    let is_inside = |node: i64| self.inside.binary_search(&node).is_ok();
                    if !way.refs().any(is_inside) {
                        return;
                    }
                    self.near.insert(way.id());
                }
                let meaning = TagMeaning::of(&Tags::of(way.tags()));
                if !meaning.is_nothing() {
                    let nodes = self.keep(way.refs());
                    self.ways.push(OsmWay { meaning, nodes });
                }
            }
            Element::Relation(relation) => {
                let tags = Tags::of(relation.tags());
                let meaning = TagMeaning::of(&tags);
                let is_area = meaning.layer.is_some_and(Layer::is_area);
                if tags.get("type") != Some("multipolygon") || !is_area {
                    return;
                }
                let members = relation.members();
                let members = members.filter(|member| member.member_type == RelMemberType::Way);
                let outlines: Vec<i64> = members.map(|member| member.member_id).collect();
                if self.part.is_none() || outlines.iter().any(|way| self.near.contains(way)) {
                    self.areas.push(Area { meaning, outlines });
                }
            }
        }
    }

    fn see(&mut self, id: i64, at: Position) {
        match self.part {
            Some(part) if part.contains(at) => {
                // Files are usually sorted. An unsorted one takes a little longer.
                match self.inside.last() {
                    Some(last) if *last > id => {
                        let place = self.inside.partition_point(|other| *other < id);
                        self.inside.insert(place, id);
                    }
                    Some(_) | None => self.inside.push(id),
                }
            }
            Some(_) => {}
            None => {
                let seen = self.seen.get_or_insert(Bounds {
                    west: at.lng(),
                    south: at.lat(),
                    east: at.lng(),
                    north: at.lat(),
                });
                seen.west = seen.west.min(at.lng());
                seen.south = seen.south.min(at.lat());
                seen.east = seen.east.max(at.lng());
                seen.north = seen.north.max(at.lat());
            }
        }
    }

    fn keep(&mut self, nodes: impl Iterator<Item = i64>) -> Range<usize> {
        let start = self.nodes.len();
        self.nodes.extend(nodes);
        start..self.nodes.len()
    }

    /// Adds all selected elements to the map, after the positions of their points are known.
    fn draw(self, nodes: &Nodes, parts: &HashMap<i64, Range<usize>>, maker: &mut MapBuilder) {
        let Self { ways, areas, nodes: ids, .. } = self;
        let line = |range: &Range<usize>| nodes.line(&ids[range.clone()]);
        for OsmWay { meaning, nodes } in ways {
            let line = line(&nodes);
            let shape = match meaning.layer {
                Some(layer) if layer.is_area() => ElementShape::Area(vec![line]),
                Some(_) | None => ElementShape::Line(line),
            };
            maker.take(meaning, shape);
        }
        for Area { meaning, outlines } in areas {
            let lines = outlines.iter().filter_map(|way| parts.get(way)).map(line);
            maker.take(meaning, ElementShape::Area(lines.collect()));
        }
    }
}

/// Positions of the points of all lines.
pub(crate) struct Nodes {
    /// Sorted ids of the points.
    ids: Vec<i64>,
    places: Vec<Position>,
}

impl Nodes {
    pub(crate) fn of(wanted: &[i64]) -> Self {
        let mut ids = wanted.to_vec();
        ids.sort_unstable();
        ids.dedup();
        let places = vec![NOWHERE; ids.len()];
        Self { ids, places }
    }

    /// Stores the position of a point. A point with tags is also added to the map, for example a
    /// station or a house number.
    fn take(&mut self, element: Element<'_>, maker: &mut MapBuilder) {
        let Some((id, at, tags)) = point(&element) else { return };
        self.locate(id, at);
        let meaning = TagMeaning::of(&tags);
        if !meaning.is_nothing() {
            maker.take(meaning, ElementShape::Point(at));
        }
    }

    /// Stores the position of a point, if a line needs it.
    pub(crate) fn locate(&mut self, id: i64, at: Position) {
        if let Ok(number) = self.ids.binary_search(&id) {
            self.places[number] = at;
        }
    }

    /// Positions of a line, without the points that are missing in the extract.
    pub(crate) fn line(&self, nodes: &[i64]) -> Vec<Position> {
        let place = |id: &i64| self.ids.binary_search(id).ok().map(|number| self.places[number]);
        nodes.iter().filter_map(place).filter(|at| *at != NOWHERE).collect()
    }
}

/// Returns the id, position and tags of an element. `None` if it is no point.
pub(crate) fn point<'a>(element: &Element<'a>) -> Option<(i64, Position, Tags<'a>)> {
    match element {
        Element::Node(it) => {
            Some((it.id(), place(it.decimicro_lat(), it.decimicro_lon()), Tags::of(it.tags())))
        }
        Element::DenseNode(it) => {
            Some((it.id(), place(it.decimicro_lat(), it.decimicro_lon()), Tags::of(it.tags())))
        }
        Element::Way(_) | Element::Relation(_) => None,
    }
}

fn place(lat_e7: i32, lng_e7: i32) -> Position {
    Position { lat_e7, lng_e7 }
}
