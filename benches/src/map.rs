//! Reads the area of a city from its restaurants.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use api::wire::Point;
use osmpbf::{Element, ElementReader};
use serde_json::{Value, json};

/// OpenStreetMap amenities that the importer treats as restaurants.
const AMENITIES: [&str; 3] = ["restaurant", "cafe", "fast_food"];
/// Distance between the outermost restaurant and the city's boundary, in degrees. It is about four
/// kilometres.
const MARGIN_DEGREES: f64 = 0.04;

/// Attribution that must be shown with everything that is made from the map.
pub const ATTRIBUTION: &str = "map data (c) OpenStreetMap contributors";

/// Area of a city.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Extent {
    /// Median of the restaurants' latitudes and longitudes.
    pub centre: Point,
    /// South-western corner. The area contains all restaurants and the customers around them.
    pub south_west: Point,
    /// North-eastern corner. The area contains all restaurants and the customers around them.
    pub north_east: Point,
}

/// Whether a file is an OpenStreetMap extract.
pub fn is_map(file: &Path) -> bool {
    file.extension().is_some_and(|extension| extension == "pbf")
}

/// Returns the area around all restaurants in a file. Restaurants that are mapped as buildings are
/// skipped.
///
/// # Errors
/// The file cannot be read, or contains no restaurant.
pub fn extent_of(file: &Path) -> Result<Extent> {
    let points = match is_map(file) {
        true => map_points(file)?,
        false => line_points(file)?,
    };
    extent(points).with_context(|| format!("there is no restaurant in {}", file.display()))
}

fn map_points(file: &Path) -> Result<Vec<Point>> {
    let reader = ElementReader::from_path(file);
    let reader = reader.with_context(|| format!("cannot read {}", file.display()))?;
    let mut points = Vec::new();
    reader.for_each(|element| {
        let cooks = |(key, value): (&str, &str)| key == "amenity" && AMENITIES.contains(&value);
        match element {
            Element::Node(node) if node.tags().any(cooks) => {
                points.push(Point { lat: node.lat(), lng: node.lon() });
            }
            Element::DenseNode(node) if node.tags().any(cooks) => {
                points.push(Point { lat: node.lat(), lng: node.lon() });
            }
            // Restaurants that are mapped as buildings are skipped. They are in the same area as
            // the others.
            Element::Node(_) | Element::DenseNode(_) | Element::Way(_) | Element::Relation(_) => {}
        }
    })?;
    Ok(points)
}

fn line_points(file: &Path) -> Result<Vec<Point>> {
    let text = std::fs::read_to_string(file);
    let text = text.with_context(|| format!("cannot read {}", file.display()))?;
    let mut points = Vec::new();
    for (number, line) in text.lines().enumerate().filter(|(_, line)| !line.trim().is_empty()) {
        let line: Value = serde_json::from_str(line)
            .with_context(|| format!("{}, line {}", file.display(), number + 1))?;
        let point = line.pointer("/restaurant/position").cloned().unwrap_or(Value::Null);
        let point = serde_json::from_value(point);
        points.push(point.with_context(|| format!("no position in line {}", number + 1))?);
    }
    Ok(points)
}

/// Returns the area around these points. `None` if there are none.
pub(crate) fn extent(points: Vec<Point>) -> Option<Extent> {
    let sorted = |of: fn(&Point) -> f64| {
        let mut all: Vec<_> = points.iter().map(of).collect();
        all.sort_by(f64::total_cmp);
        all
    };
    let (lats, lngs) = (sorted(|point| point.lat), sorted(|point| point.lng));
    let middle = |all: &[f64]| all.get(all.len() / 2).copied();
    let point = |lat: f64, lng: f64| Point { lat, lng };
    Some(Extent {
        centre: point(middle(&lats)?, middle(&lngs)?),
        south_west: point(lats.first()? - MARGIN_DEGREES, lngs.first()? - MARGIN_DEGREES),
        north_east: point(lats.last()? + MARGIN_DEGREES, lngs.last()? + MARGIN_DEGREES),
    })
}

impl Extent {
    /// Writes the city's boundary for a directory. The boundary is a rectangle.
    ///
    /// # Errors
    /// The file cannot be written.
    pub fn write_boundary(&self, to: &Path, slug: &str) -> Result<PathBuf> {
        ensure!(self.south_west.lat < self.north_east.lat, "a city has an inside");
        let (south, west) = (self.south_west.lat, self.south_west.lng);
        let (north, east) = (self.north_east.lat, self.north_east.lng);
        let ring = [[west, south], [east, south], [east, north], [west, north], [west, south]];
        let geometry = json!({"type": "Polygon", "coordinates": [ring]});
        let feature =
            json!({"type": "Feature", "properties": {"city": slug}, "geometry": geometry});
        let boundary = json!({"type": "FeatureCollection", "features": [feature]});
        std::fs::write(to, boundary.to_string())?;
        Ok(to.to_owned())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn city_centre_is_median_of_restaurant_coordinates() {
        let dir = tempfile::tempdir().unwrap();
        let file = dir.path().join("city.ndjson");
        let lines =
            [(41.15, -8.61), (41.16, -8.60), (41.14, -8.62), (41.15, -8.61), (41.40, -8.30)];
        let text = lines.map(|(lat, lng)| {
            format!("{{\"restaurant\":{{\"position\":{{\"lat\":{lat},\"lng\":{lng}}}}}}}\n\n")
        });
        std::fs::write(&file, text.concat()).unwrap();
        let extent = extent_of(&file).unwrap();
        assert_eq!(extent.centre, Point { lat: 41.15, lng: -8.61 });
        assert!(extent.north_east.lat > 41.40 && extent.south_west.lng < -8.62);
        std::fs::write(&file, "").unwrap();
        assert!(extent_of(&file).is_err());
    }
}
