//! Checks the boundary that an operator has chosen, and writes it as GeoJSON.

use super::MapRefusal;
use cluster_config::Boundary;
use domain::position::Position;
use geo_index::Area;
use serde_json::json;

/// Allowed radius of a circle in metres.
pub(crate) const RADIUS_M: std::ops::RangeInclusive<u32> = 500..=50_000;
/// Most corners of a boundary. Its text must fit into one message between nodes.
const MOST_CORNERS: usize = 20_000;

/// Writes polygons as GeoJSON.
pub(crate) fn geojson(polygons: &[Vec<Vec<[f64; 2]>>]) -> String {
    json!({ "type": "MultiPolygon", "coordinates": polygons }).to_string()
}

/// Returns the text to store for a boundary. `square` is the area that lists and searches cover.
pub(crate) fn checked(boundary: &Boundary, square: Area) -> Result<String, MapRefusal> {
    let polygons: Vec<_> = boundary.clone().into_polygons().collect();
    let corners = || polygons.iter().flatten().flatten();
    if corners().count() > MOST_CORNERS {
        return Err(MapRefusal::NoBoundary);
    }
    if !boundary.contains(square.centre()) {
        return Err(MapRefusal::CentreOutside);
    }
    if !corners().all(|corner| square.contains(*corner)) {
        return Err(MapRefusal::TooWide);
    }
    let ring = |ring: &Vec<Position>| Vec::from_iter(ring.iter().map(|at| [at.lng(), at.lat()]));
    Ok(geojson(&Vec::from_iter(polygons.iter().map(|it| Vec::from_iter(it.iter().map(ring))))))
}
