//! Finds in an extract what an operator needs to choose a boundary: the administrative areas
//! around the centre, and a sketch of roads, waters and towns.

use crate::error::MapError;
use crate::extract::{Nodes, READINGS, each_element, point};
use crate::join_lines::{is_ring, joined};
use crate::plane::{Bounds, DEGREE_M};
use crate::tags::{Layer, SearchableKind, SettlementSize, TagMeaning, Tags};
use domain::position::Position;
use geo::{Area, Contains, Coord, LineString, MultiPolygon, Polygon, Simplify};
use osmpbf::{Element, RelMemberType, Relation, Way};
use std::collections::{HashMap, HashSet};
use std::path::Path;

/// Distance from the centre up to which main roads and borders are found, in metres.
const REACH_M: f64 = 20_000.0;
/// Distance from the centre up to which all streets are found, in metres.
const CENTRE_M: f64 = 2_000.0;
/// Lowest `admin_level` that is offered. Countries have lower ones.
const STATE_LEVEL: u8 = 4;
const MOST_AREAS: usize = 6;
const MOST_AREA_CORNERS: usize = 1_500;
const MOST_TOWNS: usize = 200;
const MOST_ROAD_POINTS: usize = 18_000;
const MOST_WATER_POINTS: usize = 4_000;
/// Deviation that is allowed in the sketch, about 20 metres.
const SKETCH_DEGREES: f64 = 2e-4;

/// Longitudes and latitudes of a line.
type Line = Vec<[f64; 2]>;

/// Content of an extract around the centre of a city.
#[derive(Debug)]
pub struct Surroundings {
    /// Area that the whole extract covers.
    pub covered: Bounds,
    /// Areas that contain the centre and are complete in the extract, smallest first.
    pub areas: Vec<AdministrativeArea>,
    /// Main roads, and the streets of the centre.
    pub roads: Vec<Line>,
    /// Coasts and rivers.
    pub waters: Vec<Line>,
    /// Names and positions of towns, followed by those of quarters.
    pub towns: Vec<(String, [f64; 2])>,
}

/// A municipality, a district or the like.
#[derive(Debug)]
pub struct AdministrativeArea {
    /// Id of its relation.
    pub id: i64,
    pub name: String,
    pub km2: f64,
    /// For each polygon the outline, followed by its holes.
    pub polygons: Vec<Vec<Line>>,
}

impl Surroundings {
    /// Reads an extract. `progress` gets the progress, from 0 to 1.
    ///
    /// # Errors
    /// If the file is not an extract, and [`MapError::Nothing`] if no road is near the centre.
    pub fn read(path: &Path, centre: Position, progress: &dyn Fn(f64)) -> Result<Self, MapError> {
        let bytes = std::fs::metadata(path).map_err(MapError::Unreadable)?.len().max(1) as f64;
        let reading =
            |number: f64| move |read: u64| progress((number + read as f64 / bytes) / READINGS);
        let spot = Bounds::around([centre]).ok_or(MapError::Nothing)?;
        let (reach, middle) = (spot.wider(REACH_M), spot.wider(CENTRE_M));
        let (mut found, mut seen) = (NearbyElements::default(), spot);
        let header = each_element(path, &reading(0.0), |element| match &element {
            Element::Way(way) => found.way(way),
            Element::Relation(relation) => found.relation(relation),
            Element::Node(_) | Element::DenseNode(_) => {
                let Some((id, at, tags)) = point(&element) else { return };
                (seen.west, seen.east) = (seen.west.min(at.lng()), seen.east.max(at.lng()));
                (seen.south, seen.north) = (seen.south.min(at.lat()), seen.north.max(at.lat()));
                if reach.contains(at) {
                    found.point(id, at, &tags, middle.contains(at));
                }
            }
        })?;
        let NearbyElements { roads, waters, borders, mut towns, has_central_road, .. } = found;
        if !has_central_road {
            return Err(MapError::Nothing);
        }
        let members = borders.iter().flat_map(|border| &border.ways);
        let mut outlines: HashMap<i64, Vec<i64>> = members.map(|id| (*id, Vec::new())).collect();
        each_element(path, &reading(1.0), |element| {
            if let Element::Way(way) = element {
                outlines.entry(way.id()).and_modify(|points| *points = way.refs().collect());
            }
        })?;
        let wanted = roads.iter().chain(&waters).chain(outlines.values()).flatten();
        let mut nodes = Nodes::of(&wanted.copied().collect::<Vec<_>>());
        each_element(path, &reading(2.0), |element| {
            if let Some((id, at, _)) = point(&element) {
                nodes.locate(id, at);
            }
        })?;
        let areas = borders.into_iter().filter_map(|it| it.area(&outlines, &nodes, centre));
        let mut areas: Vec<_> = areas.collect();
        areas.sort_by(|a, b| a.km2.total_cmp(&b.km2));
        areas.truncate(MOST_AREAS);
        towns.sort_by_key(|(is_quarter, _, at)| (*is_quarter, distance(*at, centre)));
        let towns = towns.into_iter().take(MOST_TOWNS);
        let stated = header.map(|it| Bounds {
            west: it.left,
            south: it.bottom,
            east: it.right,
            north: it.top,
        });
        Ok(Self {
            covered: stated.filter(|it| it.contains(centre)).unwrap_or(seen),
            areas,
            roads: sketch(&roads, &nodes, centre, MOST_ROAD_POINTS),
            waters: sketch(&waters, &nodes, centre, MOST_WATER_POINTS),
            towns: towns.map(|(_, name, at)| (name, [at.lng(), at.lat()])).collect(),
        })
    }
}

/// Set of ids with one bit for each. Elements near each other mostly have consecutive ids.
#[derive(Default)]
struct IdSet(HashMap<i64, u64>);

impl IdSet {
    fn insert(&mut self, id: i64) {
        *self.0.entry(id >> 6).or_default() |= 1 << (id & 63);
    }

    fn contains(&self, id: i64) -> bool {
        self.0.get(&(id >> 6)).is_some_and(|bits| bits & (1 << (id & 63)) != 0)
    }
}

/// Result of the first reading. Lines consist of the ids of their points.
#[derive(Default)]
struct NearbyElements {
    points: IdSet,
    central_points: HashSet<i64>,
    ways: IdSet,
    has_central_road: bool,
    roads: Vec<Vec<i64>>,
    waters: Vec<Vec<i64>>,
    borders: Vec<Border>,
    /// Names and positions, after `true` for a quarter.
    towns: Vec<(bool, String, Position)>,
}

impl NearbyElements {
    fn point(&mut self, id: i64, at: Position, tags: &Tags<'_>, is_central: bool) {
        self.points.insert(id);
        if is_central {
            self.central_points.insert(id);
        }
        let TagMeaning { sought, name, .. } = TagMeaning::of(tags);
        if let (Some(SearchableKind::Settled(size)), Some(name)) = (sought, name) {
            self.towns.push((size == SettlementSize::Quarter, name.text, at));
        }
    }

    fn way(&mut self, way: &Way<'_>) {
        if !way.refs().any(|id| self.points.contains(id)) {
            return;
        }
        self.ways.insert(way.id());
        let tags = Tags::of(way.tags());
        let TagMeaning { layer, is_coast, .. } = TagMeaning::of(&tags);
        let is_central =
            tags.get("highway").is_some() && way.refs().any(|id| self.central_points.contains(&id));
        self.has_central_road |= is_central;
        if is_coast || tags.get("waterway") == Some("river") {
            self.waters.push(way.refs().collect());
        } else if matches!(layer, Some(Layer::Motorway | Layer::MainRoad | Layer::Road))
            || (is_central && layer == Some(Layer::Street))
        {
            self.roads.push(way.refs().collect());
        }
    }

    fn relation(&mut self, relation: &Relation<'_>) {
        let tags = Tags::of(relation.tags());
        let level = tags.get("admin_level").and_then(|it| it.parse::<u8>().ok());
        let is_local = level.is_none_or(|level| level >= STATE_LEVEL);
        let is_border = is_local && tags.get("boundary") == Some("administrative");
        let Some(name) = tags.get("name").filter(|_| is_border) else { return };
        let members = relation.members().filter(|it| it.member_type == RelMemberType::Way);
        let ways: Vec<i64> = members.map(|member| member.member_id).collect();
        if ways.iter().any(|id| self.ways.contains(*id)) {
            self.borders.push(Border { id: relation.id(), name: name.to_owned(), ways });
        }
    }
}

/// Relation of an administrative area.
struct Border {
    id: i64,
    name: String,
    ways: Vec<i64>,
}

impl Border {
    /// Joins the outlines. `None` if the extract lacks a part of them, or the centre is outside.
    fn area(
        self,
        outlines: &HashMap<i64, Vec<i64>>,
        nodes: &Nodes,
        centre: Position,
    ) -> Option<AdministrativeArea> {
        let whole = |way: &i64| {
            let ids = outlines.get(way)?;
            Some(nodes.line(ids)).filter(|line| line.len() == ids.len() && line.len() > 1)
        };
        let rings = joined(self.ways.iter().map(whole).collect::<Option<_>>()?, true);
        let closed = |it: &Vec<Position>| is_ring(it).then(|| Polygon::new(degrees(it), vec![]));
        let mut rings: Vec<Polygon> = rings.iter().map(closed).collect::<Option<_>>()?;
        rings.sort_by(|a, b| b.unsigned_area().total_cmp(&a.unsigned_area()));
        let mut area: MultiPolygon = MultiPolygon(Vec::new());
        for ring in rings {
            let (ring, _) = ring.into_inner();
            match area.0.iter_mut().find(|it| ring.0.iter().take(2).any(|at| it.contains(at))) {
                Some(outer) => outer.interiors_push(ring),
                None => area.0.push(Polygon::new(ring, Vec::new())),
            }
        }
        if !area.contains(&Coord { x: centre.lng(), y: centre.lat() }) {
            return None;
        }
        let km2 = area.unsigned_area() * (DEGREE_M / 1e3).powi(2) * centre.lat().to_radians().cos();
        let within = |deviation: f64| -> Vec<Vec<Line>> {
            let rings = |it: &Polygon| -> Vec<Line> {
                let all = std::iter::once(it.exterior()).chain(it.interiors());
                all.map(|ring| simplified(ring, deviation)).filter(|it| it.len() > 3).collect()
            };
            area.iter().map(rings).filter(|it| !it.is_empty()).collect()
        };
        let mut ever_simpler = (1..10).map(|step| within(1e-5 * f64::from(1 << step)));
        let polygons =
            ever_simpler.find(|it| it.iter().flatten().flatten().count() <= MOST_AREA_CORNERS)?;
        Some(AdministrativeArea { id: self.id, name: self.name, km2, polygons })
    }
}

/// Simplifies lines, and keeps the nearest ones with `most` points in all.
fn sketch(ways: &[Vec<i64>], nodes: &Nodes, centre: Position, most: usize) -> Vec<Line> {
    let mut lines = joined(ways.iter().map(|ids| nodes.line(ids)).collect(), true);
    lines.sort_by_cached_key(|line| line.iter().map(|at| distance(*at, centre)).min());
    let mut points = 0;
    let fits = |line: &Line| {
        points += line.len();
        points <= most
    };
    lines.iter().map(|it| simplified(&degrees(it), SKETCH_DEGREES)).take_while(fits).collect()
}

fn degrees(line: &[Position]) -> LineString {
    line.iter().map(|at| Coord { x: at.lng(), y: at.lat() }).collect()
}

fn simplified(line: &LineString, deviation: f64) -> Line {
    let to_a_metre = |at: &Coord| [at.x, at.y].map(|degrees| (degrees * 1e5).round() / 1e5);
    line.simplify(deviation).0.iter().map(to_a_metre).collect()
}

/// Returns a rough distance without a unit, for sorting.
fn distance(a: Position, b: Position) -> u32 {
    a.lat_e7.abs_diff(b.lat_e7).max(a.lng_e7.abs_diff(b.lng_e7))
}
