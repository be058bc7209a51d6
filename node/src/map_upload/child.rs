//! The work on an extract that is done in child processes, with the code of `fdctl map`.

use super::MapRefusal;
use api::setup::map::{MapSurvey, SurveyedArea, SurveyedTown};
use city_map::{AddressNotation, AdministrativeArea, Bounds, Map, MapError, Surroundings};
use domain::position::Position;
use node_process::parsers::{Parser, report_progress};
use roads::{BoundingBox, Extract, RoadMap, RoadsError, TravelTimes};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::path::{Path, PathBuf};

/// Name of the extract in the folder of an upload.
pub(super) const EXTRACT: &str = "extract.osm.pbf";
pub(super) const BOUNDARY: &str = "boundary.geojson";
pub(super) const MAP: &str = "city.map";
pub(super) const ROADS: &str = "city.roads";
/// Share of a task's progress that the reading of the extract gets.
const READING: f64 = 0.8;

/// Does one [`ChildTask`] in the folder of an upload.
pub(crate) const PARSER: Parser = Parser {
    name: "map",
    seconds: 2 * 60 * 60,
    parse: |input| {
        let (folder, task): (PathBuf, ChildTask) = serde_json::from_slice(input)?;
        Ok(serde_json::to_vec(&task.run(&folder))?)
    },
};

/// Work of one child. Each begins with all of the memory.
#[derive(Debug, Serialize, Deserialize)]
pub(super) enum ChildTask {
    /// Returns the area of the extract, and its survey around this centre.
    Survey(Position),
    /// Writes the map, and returns its numbers of streets and addresses.
    Map(Bounds),
    /// Writes the roads, and returns their length in kilometres.
    Roads(Bounds),
    /// Loads both files as a node does. A map that does not fit would end each node at each start.
    Trial,
}

impl ChildTask {
    fn run(self, folder: &Path) -> Result<Value, MapRefusal> {
        let (extract, reading) =
            (folder.join(EXTRACT), |done: f64| report_progress(done * READING));
        Ok(match self {
            Self::Survey(centre) => {
                let found = Surroundings::read(&extract, centre, &report_progress)?;
                let covered = found.covered;
                json!((covered, survey(found)))
            }
            Self::Map(part) => {
                let map = city_map::from_extract(&extract, Some(part), &reading)?;
                std::fs::write(folder.join(MAP), map.bytes)?;
                json!((map.counts.streets, map.counts.addresses))
            }
            Self::Roads(Bounds { west, south, east, north }) => {
                let part = Some(BoundingBox { west, south, east, north });
                let roads = Extract::read_with_progress(&extract, part, &reading)?.prepare()?;
                roads.write(&folder.join(ROADS))?;
                json!(roads.counts().length_km)
            }
            Self::Trial => {
                let notation = AddressNotation::of(None, search::normalise);
                let map = Map::read(std::fs::read(folder.join(MAP))?.into(), notation)?;
                let times = TravelTimes::on(RoadMap::read(&folder.join(ROADS))?, None);
                std::hint::black_box((&map, &times));
                Value::Null
            }
        })
    }
}

fn survey(Surroundings { areas, roads, waters, towns, .. }: Surroundings) -> MapSurvey {
    let area =
        |AdministrativeArea { id, name, km2, polygons }| SurveyedArea { id, name, km2, polygons };
    let towns = towns.into_iter().map(|(name, at)| SurveyedTown { name, at }).collect();
    MapSurvey { areas: areas.into_iter().map(area).collect(), roads, waters, towns }
}

impl From<MapError> for MapRefusal {
    fn from(error: MapError) -> Self {
        match error {
            MapError::Unreadable(error) => error.into(),
            MapError::NoExtract(_) => Self::Damaged,
            MapError::Nothing => Self::OtherPlace,
            MapError::NoDrawing(_)
            | MapError::NoMap
            | MapError::Damaged
            | MapError::OtherFormat { .. } => Self::Failed,
        }
    }
}

impl From<RoadsError> for MapRefusal {
    fn from(error: RoadsError) -> Self {
        match error {
            RoadsError::Unreadable(error) | RoadsError::Unwritable(error) => error.into(),
            RoadsError::NoExtract(_) => Self::Damaged,
            RoadsError::NoRoads => Self::NoRoads,
            RoadsError::OtherFile | RoadsError::Damaged | RoadsError::OtherFormat { .. } => {
                Self::Failed
            }
        }
    }
}
