//! Map of the city, and geocoding.

use crate::wire::Point;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

/// Type of a search result.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum PlaceKind {
    /// A building with its number.
    Address,
    /// A street, at its middle or near the requested number.
    Street,
    /// A district, station, park or other place.
    Place,
}

/// An address, a street or a place of the city.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct PlaceFound {
    /// Name or address, as locals write it.
    #[schema(example = "Calle Mayor 1")]
    pub label: String,
    /// Detail that distinguishes places with the same name, such as the district; may be empty.
    #[schema(example = "Centro, Marisol")]
    pub detail: String,
    pub position: Point,
    pub kind: PlaceKind,
}

/// The answer to `GET /v1/places` and `GET /v1/places/near`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct PlacesFound {
    /// Results, best first. Empty if nothing was found or the city has no map.
    pub data: Vec<PlaceFound>,
}

/// A tile of the city's map. Shapes are SVG path data with 4096 units per side, from the
/// north-western corner. Layers without content are absent.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct MapTile {
    /// Water areas.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "M0 0l4096 0 0 300-4096 0z")]
    pub w: Option<String>,
    /// Parks and forests.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "M900 700l80 0 0 60-80 0z")]
    pub g: Option<String>,
    /// Sand areas.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "M0 300l4096 0 0 40-4096 0z")]
    pub s: Option<String>,
    /// Buildings.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "M100 400l40 0 0 30-40 0z")]
    pub b: Option<String>,
    /// Motorways, as lines.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "M0 3900l4096 80")]
    pub r1: Option<String>,
    /// Main roads, as lines.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "M2000 0l30 4096")]
    pub r2: Option<String>,
    /// District roads, as lines.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "M0 1800l4096-20")]
    pub r3: Option<String>,
    /// Streets, as lines.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "M0 90l812 40 700-10")]
    pub r4: Option<String>,
    /// Paths and steps, as lines.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "M900 700l80 60")]
    pub r5: Option<String>,
    /// Railways, as lines.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "M0 4000l4096 0")]
    pub t: Option<String>,
    /// Labels, most important first: text, rank, x and y of the middle, angle in degrees, and
    /// maximum length of the text. The rank is 0 for districts, 1 to 5 for roads as above, and 9
    /// for parks and water.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(example = json!([["Calle Mayor", 4, 812, 90, -17, 240]]))]
    pub l: Vec<Vec<Value>>,
}
