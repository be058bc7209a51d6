//! Routes, tables of travel times and nearest roads, in the shape of OSRM's answers. Navigation
//! libraries read that shape, so positions are `[lng, lat]`, and distances and times have
//! fractions.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Source of a route or travel time: real roads or an estimate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum NavSource {
    /// The roads of the city.
    Roads,
    /// Straight lines with a usual detour and speed, since there are no roads for some point.
    Estimate,
}

/// Fields that all navigation answers share.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct NavFacts {
    /// Always `Ok`. Errors are problem documents.
    #[schema(example = "Ok")]
    pub code: String,
    pub source: NavSource,
    /// Name of this version of the roads; absent if the node has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "5f0c2a91")]
    pub data_version: Option<String>,
    /// Credit that must be shown with the answer; absent without roads, and in the sample city.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "© OpenStreetMap contributors")]
    pub attribution: Option<String>,
}

/// A route through stops.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct Directions {
    #[serde(flatten)]
    pub facts: NavFacts,
    /// The best route, as the only item.
    pub routes: Vec<NavRoute>,
    /// The stops, moved onto their roads.
    pub waypoints: Vec<NavWaypoint>,
}

/// Travel times from some points to others.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct TravelTable {
    #[serde(flatten)]
    pub facts: NavFacts,
    /// Seconds, rounded up: a row for each source, a column for each destination.
    pub durations: Vec<Vec<u32>>,
    /// The sources, moved onto their roads.
    pub sources: Vec<NavWaypoint>,
    /// The destinations, moved onto their roads.
    pub destinations: Vec<NavWaypoint>,
}

/// Roads near a point.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct NearestRoads {
    #[serde(flatten)]
    pub facts: NavFacts,
    /// Nearest point of each piece of road, the nearest first.
    pub waypoints: Vec<NavWaypoint>,
}

/// A point on a road.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct NavWaypoint {
    /// Name, number or kind of the road; empty in an estimate.
    #[schema(example = "Calle Mayor")]
    pub name: String,
    /// Longitude and latitude.
    #[schema(example = json!([-5.92, 43.55]))]
    pub location: [f64; 2],
    /// Metres from the requested point.
    pub distance: f64,
}

/// A line, in the requested form.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(untagged)]
pub enum NavLine {
    /// A GeoJSON geometry.
    GeoJson(NavLineString),
    /// An encoded polyline.
    Polyline(String),
}

/// A line as a GeoJSON geometry.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct NavLineString {
    /// Always `LineString`.
    #[serde(rename = "type")]
    #[schema(example = "LineString")]
    pub kind: String,
    /// Longitude and latitude of each point.
    #[schema(example = json!([[-5.92, 43.55], [-5.918, 43.551]]))]
    pub coordinates: Vec<[f64; 2]>,
}

/// A route from the first stop to the last.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct NavRoute {
    /// Length of the route, in metres.
    pub distance: f64,
    /// Seconds, without any time at the stops.
    pub duration: f64,
    /// Line of the route on the map; absent with `overview=false`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub geometry: Option<NavLine>,
    /// Parts of the route, one from each stop to the next.
    pub legs: Vec<NavLeg>,
    /// Language of the texts, as a BCP 47 tag.
    #[serde(rename = "voiceLocale")]
    #[schema(example = "en")]
    pub voice_locale: String,
}

/// Part of a route from one stop to the next.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct NavLeg {
    /// Length of the leg, in metres.
    pub distance: f64,
    /// Travel time of the leg, in seconds.
    pub duration: f64,
    /// Names of the two roads on which the leg has its longest steps; may be empty.
    #[schema(example = "Calle Mayor, Avenida del Mar")]
    pub summary: String,
    /// Turn-by-turn steps of the leg; empty unless the request has `steps=true`.
    pub steps: Vec<NavStep>,
    /// Values for each segment of the leg's line; absent unless the request has `annotations`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub annotation: Option<NavAnnotation>,
}

/// Values for each segment of a leg's line.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct NavAnnotation {
    /// Length of each segment, in metres.
    pub distance: Vec<f64>,
    /// Travel time of each segment, in seconds.
    pub duration: Vec<f64>,
    /// Speed on each segment, in metres per second.
    pub speed: Vec<f64>,
}

/// A maneuver and the way to the next one.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct NavStep {
    /// Name, number or kind of the road; empty in an estimate.
    #[schema(example = "Calle Mayor")]
    pub name: String,
    /// Number of the road on signs; absent if it has none.
    #[serde(rename = "ref", default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "N-632")]
    pub reference: Option<String>,
    /// `walking`, `cycling`, `pushing bike`, `driving` or `ferry`.
    #[schema(example = "cycling")]
    pub mode: String,
    /// Side on which traffic keeps: `left` or `right`.
    #[schema(example = "right")]
    pub driving_side: String,
    /// Length of the step, in metres.
    pub distance: f64,
    /// Travel time of the step, in seconds.
    pub duration: f64,
    pub geometry: NavLine,
    pub maneuver: NavManeuver,
    /// Junctions of the step, beginning with that of the maneuver.
    pub intersections: Vec<NavIntersection>,
    /// Text to show during the step, about the next maneuver. Empty at the arrival.
    #[serde(rename = "bannerInstructions")]
    pub banner_instructions: Vec<NavBanner>,
    /// Texts to speak during the step, about the next maneuver. Empty at the arrival.
    #[serde(rename = "voiceInstructions")]
    pub voice_instructions: Vec<NavVoice>,
}

/// Action at the beginning of a step.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct NavManeuver {
    /// `depart`, `turn`, `new name`, `continue`, `merge`, `on ramp`, `off ramp`, `fork`, `end of
    /// road`, `roundabout`, `exit roundabout`, `notification` (a ferry) or `arrive`.
    #[serde(rename = "type")]
    #[schema(example = "turn")]
    pub kind: String,
    /// `straight`, `uturn`, or `left` or `right`, perhaps after `slight` or `sharp`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "left")]
    pub modifier: Option<String>,
    /// Longitude and latitude.
    #[schema(example = json!([-5.92, 43.55]))]
    pub location: [f64; 2],
    /// Direction of travel before the maneuver, in degrees clockwise from north.
    pub bearing_before: u16,
    /// Direction of travel after the maneuver, in degrees clockwise from north.
    pub bearing_after: u16,
    /// Exit of a roundabout, from 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub exit: Option<u8>,
    /// The action as a sentence.
    #[schema(example = "Turn left onto Calle Mayor")]
    pub instruction: String,
}

/// A junction on a route.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct NavIntersection {
    /// Longitude and latitude.
    #[schema(example = json!([-5.92, 43.55]))]
    pub location: [f64; 2],
    /// Direction in which each road leaves, in degrees clockwise from north.
    pub bearings: Vec<u16>,
    /// For each road in `bearings`, whether the vehicle may enter it.
    pub entry: Vec<bool>,
    /// Index in `bearings` of the road by which the route arrives; absent at the departure.
    #[serde(rename = "in", default, skip_serializing_if = "Option::is_none")]
    pub arrives_by: Option<usize>,
    /// Index in `bearings` of the road by which the route leaves; absent at the arrival.
    #[serde(rename = "out", default, skip_serializing_if = "Option::is_none")]
    pub leaves_by: Option<usize>,
}

/// Text to show before a maneuver.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct NavBanner {
    /// Distance before the end of the step from which to show the banner, in metres.
    #[serde(rename = "distanceAlongGeometry")]
    pub distance_along_geometry: f64,
    pub primary: NavBannerText,
}

/// Arrow and text of a banner.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct NavBannerText {
    /// Road after the maneuver.
    #[schema(example = "Calle Mayor")]
    pub text: String,
    /// Type of the maneuver.
    #[serde(rename = "type")]
    #[schema(example = "turn")]
    pub kind: String,
    /// Direction of the maneuver.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "left")]
    pub modifier: Option<String>,
    /// The text in parts.
    pub components: Vec<NavBannerPart>,
}

/// Part of a banner's text.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct NavBannerPart {
    /// Text of the part.
    #[schema(example = "Calle Mayor")]
    pub text: String,
    /// Kind of the part.
    #[serde(rename = "type")]
    pub kind: NavBannerPartKind,
}

/// Kind of a part of a banner.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum NavBannerPartKind {
    /// Plain text.
    Text,
}

/// Text to speak before a maneuver.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct NavVoice {
    /// Metres before the end of the step at which to speak.
    #[serde(rename = "distanceAlongGeometry")]
    pub distance_along_geometry: f64,
    /// Sentence to speak, with units written out in full.
    #[schema(example = "In 200 metres, turn left onto Calle Mayor")]
    pub announcement: String,
}
