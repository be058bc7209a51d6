//! The upload of an OpenStreetMap extract, from which a city makes its map and its roads.

use crate::wire::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Largest extract in bytes.
pub const EXTRACT_BYTES: u64 = 2_000_000_000;
/// Largest part of an extract in one request, in bytes.
pub const PART_BYTES: usize = 4 << 20;

/// The uploaded map of the city, and the upload of the next one.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct MapStatus {
    /// The uploaded map. Null if there is none.
    pub current: Option<UploadedMap>,
    /// The open upload. Null if there is none.
    pub upload: Option<MapUpload>,
    /// Reason why the last attempt has failed. Null if it has not.
    pub problem: Option<MapProblem>,
    /// Keys in the file of this node that win over an upload, such as `map.file`.
    #[schema(example = json!(["map.roads"]))]
    pub set_in_file: Vec<String>,
    /// True if the city has a boundary, which an upload can keep.
    pub has_boundary: bool,
    /// Size of the largest extract that is accepted.
    pub most_bytes: u64,
}

/// A map that was made from an upload.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct UploadedMap {
    /// Id of its upload.
    pub id: u64,
    /// Name of the extract.
    #[schema(example = "asturias-latest.osm.pbf")]
    pub name: String,
    /// Time at which it replaced the map before.
    pub made_at: Time,
    /// Number of streets that the search finds.
    pub streets: u64,
    /// Number of houses that the search finds.
    pub addresses: u64,
    /// Length of all roads.
    pub roads_km: u64,
    /// True if the node that answers has loaded the map and the boundary.
    pub loaded: bool,
}

/// An upload that has not ended.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct MapUpload {
    /// Id of the upload.
    pub id: u64,
    /// Name of the extract.
    #[schema(example = "asturias-latest.osm.pbf")]
    pub name: String,
    /// Size of the extract.
    pub bytes: u64,
    /// Node that has the extract. The others pass requests on to it.
    pub node_id: u64,
    /// Progress at that node. Null while it does not answer.
    pub progress: Option<MapProgress>,
}

/// Progress of an upload.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct MapProgress {
    /// Present step.
    pub stage: MapStage,
    /// Progress of this step, from 0 to 100.
    pub percent: u8,
    /// Bytes of the extract that have arrived. The next part begins here.
    pub received: u64,
}

/// Step of an upload. `receiving` waits for parts of the extract, and `choosing` for the boundary.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum MapStage {
    /// Parts of the extract are missing.
    #[default]
    Receiving,
    /// The node looks for boundaries in the extract.
    Reading,
    /// The operator must choose the boundary.
    Choosing,
    /// The node makes map and roads, and stores them in the city.
    Making,
}

/// Reason why no map was made.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct MapProblem {
    /// Name of the case, such as `other_place`.
    #[schema(example = "damaged")]
    pub reason: String,
    /// Advice in English.
    #[schema(example = "the extract is cut off: download it again")]
    pub detail: String,
}

/// An extract that is about to be sent.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewMapUpload {
    /// Name of the file.
    #[schema(example = "asturias-latest.osm.pbf")]
    pub name: String,
    /// Size of the file.
    #[schema(example = 52_000_000)]
    pub bytes: u64,
}

/// Content of an extract around the city's centre. Positions are longitude and latitude.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct MapSurvey {
    /// Administrative areas that contain the centre, smallest first.
    pub areas: Vec<SurveyedArea>,
    /// Main roads, and the streets of the centre.
    pub roads: Vec<Vec<[f64; 2]>>,
    /// Coasts and rivers.
    pub waters: Vec<Vec<[f64; 2]>>,
    /// Towns and quarters.
    pub towns: Vec<SurveyedTown>,
}

/// An administrative area in an extract.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SurveyedArea {
    /// Id of its relation in OpenStreetMap.
    pub id: i64,
    /// Name of the area.
    #[schema(example = "Marisol")]
    pub name: String,
    /// Size in square kilometres.
    pub km2: f64,
    /// Coordinates of a GeoJSON `MultiPolygon`.
    pub polygons: Vec<Vec<Vec<[f64; 2]>>>,
}

/// A town or quarter in an extract.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SurveyedTown {
    /// Name of the town.
    #[schema(example = "Marisol")]
    pub name: String,
    /// Longitude and latitude.
    pub at: [f64; 2],
}

/// Boundary of the city: one of `area_id`, `radius_m` and `geojson`. Without any it stays as it is.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BoundaryChoice {
    /// Id of an area in the survey.
    pub area_id: Option<i64>,
    /// Radius of a circle around the centre, from 500 to 50,000.
    #[schema(example = 5_000)]
    pub radius_m: Option<u32>,
    /// Text of a GeoJSON file with polygons.
    #[schema(example = r#"{"type":"Polygon","coordinates":[[[-7,43],[-5,43],[-6,44],[-7,43]]]}"#)]
    pub geojson: Option<String>,
    /// Accepts a boundary although approved restaurants are outside of it.
    #[serde(default)]
    pub leave_restaurants_outside: bool,
}
