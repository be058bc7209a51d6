//! Collects the roads of an OpenStreetMap extract (`.osm.pbf`).
//!
//! The file is read once for roads and turn restrictions, and once for the points of these roads.
//! So the order of its elements does not matter, and other points never take memory.

use crate::error::RoadsError;
use crate::file::is_on_earth;
use crate::map::{Road, Vehicles};
use crate::tags::{self, Obstacle, Tags};
use domain::position::Position;
use osmpbf::{BlobDecode, BlobReader, Element, RelMemberType, Relation};
use std::io::Seek;
use std::path::Path;

/// Rectangular part of an OpenStreetMap extract, in degrees.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct BoundingBox {
    /// Lowest longitude.
    pub west: f64,
    /// Lowest latitude.
    pub south: f64,
    /// Highest longitude.
    pub east: f64,
    /// Highest latitude.
    pub north: f64,
}

impl BoundingBox {
    fn contains(&self, at: Position) -> bool {
        (self.west..=self.east).contains(&at.lng()) && (self.south..=self.north).contains(&at.lat())
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct OsmPoint {
    pub id: i64,
    pub position: Position,
    pub obstacle: Obstacle,
}

#[derive(Clone, Debug)]
pub(crate) struct OsmWay {
    pub id: i64,
    pub road: Road,
    pub points: Vec<i64>,
    /// Vehicles whose trips do not end on the way.
    pub no_stop: Vehicles,
    /// Time that a ferry takes. `None` if it is unknown.
    pub crossing_s: Option<f32>,
}

#[derive(Clone, Debug)]
pub(crate) struct OsmRestriction {
    pub from: Vec<i64>,
    pub via: i64,
    pub to: Vec<i64>,
    /// Vehicles that must not make this turn.
    pub never: Vehicles,
    /// Vehicles that must make this turn.
    pub only: Vehicles,
}

/// Roads as OpenStreetMap describes them, in any order. [`Self::prepare`] makes a map of them.
#[derive(Clone, Debug, Default)]
pub struct Extract {
    pub(crate) points: Vec<OsmPoint>,
    pub(crate) ways: Vec<OsmWay>,
    pub(crate) restrictions: Vec<OsmRestriction>,
    pub(crate) skipped_restrictions: usize,
    pub(crate) unreadable_limits: usize,
    /// Number of speed limits in miles per hour, minus the number of those in other units. Shows
    /// whether the region uses miles.
    pub(crate) votes_for_miles: i64,
}

impl Extract {
    /// Reads the roads of a file, or only those that touch `part`.
    ///
    /// # Errors
    /// If the file cannot be read or is not a complete extract.
    pub fn read(path: &Path, part: Option<BoundingBox>) -> Result<Self, RoadsError> {
        Self::read_with_progress(path, part, &|_| {})
    }

    /// Reads like [`Self::read`]. `progress` gets the progress, from 0 to 1.
    ///
    /// # Errors
    /// As [`Self::read`].
    pub fn read_with_progress(
        path: &Path,
        part: Option<BoundingBox>,
        progress: &dyn Fn(f64),
    ) -> Result<Self, RoadsError> {
        let reading = |number: f64| move |done: f64| progress((number + done) / 3.0);
        let inside = part.map(|part| points_inside(path, part, &reading(0.0))).transpose()?;
        let is_inside = |id: i64| inside.as_ref().is_none_or(|ids| ids.binary_search(&id).is_ok());
        let mut extract = Self::default();
        each_element(path, &reading(1.0), |element| match element {
            Element::Way(way) if way.refs().any(is_inside) => {
                extract.add_way(way.id(), way.refs(), &way.tags().collect::<Vec<_>>());
            }
            Element::Relation(relation) => extract.add_relation(&relation, is_inside),
            Element::Way(_) | Element::Node(_) | Element::DenseNode(_) => {}
        })?;
        let mut used: Vec<i64> = extract.ways.iter().flat_map(|way| &way.points).copied().collect();
        used.sort_unstable();
        used.dedup();
        each_element(path, &reading(2.0), |element| {
            let point = point(&element).filter(|(id, _)| used.binary_search(id).is_ok());
            let Some((id, position)) = point else { return };
            let tags: Vec<_> = match &element {
                Element::Node(node) => node.tags().collect(),
                Element::DenseNode(node) => node.tags().collect(),
                Element::Way(_) | Element::Relation(_) => Vec::new(),
            };
            extract.add_point(id, position, &tags);
        })?;
        Ok(extract)
    }

    /// Adds an OpenStreetMap node.
    pub fn add_point(&mut self, id: i64, position: Position, tags: &[(&str, &str)]) {
        if is_on_earth(position) {
            self.points.push(OsmPoint { id, position, obstacle: Obstacle::of(Tags(tags)) });
        }
    }

    /// Adds an OpenStreetMap way, if it is a road that some vehicle may use.
    pub fn add_way(
        &mut self,
        id: i64,
        points: impl IntoIterator<Item = i64>,
        tags: &[(&str, &str)],
    ) {
        let tags = Tags(tags);
        let Some(road) = tags::road(tags) else { return };
        if let Some(limit) = tags.get("maxspeed") {
            self.unreadable_limits += usize::from(tags::speed_limit(limit).is_none());
            self.votes_for_miles += if limit.ends_with("mph") { 1 } else { -1 };
        }
        let mut points: Vec<i64> = points.into_iter().collect();
        points.dedup();
        let (no_stop, crossing_s) = (tags::no_stop(tags), tags::crossing_s(tags));
        self.ways.push(OsmWay { id, road, points, no_stop, crossing_s });
    }

    /// Adds a turn restriction from ways over a node to other ways.
    pub fn add_restriction(&mut self, from: &[i64], via: i64, to: &[i64], tags: &[(&str, &str)]) {
        let [never, only] = ["no_", "only_"].map(|prefix| tags::restricted(Tags(tags), prefix));
        let (from, to) = (from.to_vec(), to.to_vec());
        self.restrictions.push(OsmRestriction { from, via, to, never, only });
    }

    fn add_relation(&mut self, relation: &Relation<'_>, is_inside: impl Fn(i64) -> bool) {
        let tags: Vec<_> = relation.tags().collect();
        if !Tags(&tags).get("type").is_some_and(|kind| kind.starts_with("restriction")) {
            return;
        }
        let members = |role: &str, kind: RelMemberType| -> Vec<i64> {
            let all = relation.members().filter(|member| member.member_type == kind);
            let named = all.filter(|member| member.role().is_ok_and(|it| it == role));
            named.map(|member| member.member_id).collect()
        };
        let [from, to] = ["from", "to"].map(|role| members(role, RelMemberType::Way));
        match members("via", RelMemberType::Node)[..] {
            [via] if is_inside(via) => self.add_restriction(&from, via, &to, &tags),
            [_] => {}
            _ => self.skipped_restrictions += 1,
        }
    }
}

/// Sorted ids of the points in a part of the extract.
fn points_inside(
    path: &Path,
    part: BoundingBox,
    progress: &dyn Fn(f64),
) -> Result<Vec<i64>, RoadsError> {
    let mut ids = Vec::new();
    each_element(path, progress, |element| {
        ids.extend(point(&element).filter(|(_, at)| part.contains(*at)).map(|(id, _)| id));
    })?;
    ids.sort_unstable();
    Ok(ids)
}

fn point(element: &Element<'_>) -> Option<(i64, Position)> {
    let (id, lat_e7, lng_e7) = match element {
        Element::Node(node) => (node.id(), node.decimicro_lat(), node.decimicro_lon()),
        Element::DenseNode(node) => (node.id(), node.decimicro_lat(), node.decimicro_lon()),
        Element::Way(_) | Element::Relation(_) => return None,
    };
    Some((id, Position { lat_e7, lng_e7 }))
}

fn each_element(
    path: &Path,
    progress: &dyn Fn(f64),
    mut each: impl FnMut(Element<'_>),
) -> Result<(), RoadsError> {
    let broken = |error: osmpbf::Error| RoadsError::NoExtract(Box::new(error));
    let file = std::fs::File::open(path).map_err(RoadsError::Unreadable)?;
    let bytes = file.metadata().map_err(RoadsError::Unreadable)?.len().max(1);
    let mut is_empty = true;
    for blob in BlobReader::new(std::io::BufReader::new(&file)) {
        progress((&file).stream_position().unwrap_or(0) as f64 / bytes as f64);
        is_empty = false;
        match blob.map_err(broken)?.decode().map_err(broken)? {
            BlobDecode::OsmData(block) => block.for_each_element(&mut each),
            BlobDecode::OsmHeader(_) | BlobDecode::Unknown(_) => {}
        }
    }
    if is_empty { Err(RoadsError::NoExtract("it is empty".into())) } else { Ok(()) }
}
