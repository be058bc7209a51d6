//! The area that a city serves, read from a GeoJSON file. Tools use it to check such files. The
//! directory has a faster index to find the city of a position.

use crate::text_file::read_text;
use domain::area::Polygon;
use domain::position::{Position, PositionError};
use geojson::{GeoJson, Geometry, GeometryValue};
use std::path::Path;

/// Maximum size of a file in bytes.
const BYTES: u64 = 64 << 20;
/// Maximum number of values for a corner: longitude, latitude and height. More of them mean that
/// numbers were written with decimal commas.
const NUMBERS: usize = 3;
const CORNERS: u32 = 24;
const METRES_PER_DEGREE: f64 = 111_320.0;

/// Area that a city serves: polygons, which can have holes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Boundary {
    /// For each polygon the outline, followed by its holes.
    polygons: Vec<Vec<Polygon>>,
}

/// Reason why a file is not a valid boundary.
#[derive(Debug, thiserror::Error)]
pub enum BoundaryError {
    /// The file does not exist, cannot be read, or is larger than 64 MiB.
    #[error("the file cannot be read: {0}")]
    Unreadable(std::io::Error),
    /// The file is not GeoJSON.
    #[error("the file is not valid GeoJSON: {0}")]
    NotGeoJson(String),
    /// A corner has an invalid longitude or latitude.
    #[error("a corner is not a valid position: GeoJSON has the longitude first")]
    Place(#[source] PositionError),
    /// A corner has too many numbers.
    #[error(
        "a corner has {0} numbers instead of 2: use a point for decimals, as in [-5.93, 43.54]"
    )]
    Numbers(usize),
    /// The outline of a polygon or hole encloses no area.
    #[error("a ring needs at least 3 corners that are not on one line")]
    Ring,
    /// The file contains a geometry without an area.
    #[error("a boundary must be a Polygon or MultiPolygon, not a {0}")]
    NoArea(&'static str),
    /// The file contains no polygon.
    #[error("the file contains no polygon")]
    Empty,
}

impl Boundary {
    /// Reads all polygons of a file.
    ///
    /// # Errors
    /// If the file cannot be read or is not a valid boundary.
    pub fn load(path: &Path) -> Result<Self, BoundaryError> {
        let size = std::fs::metadata(path).map_err(BoundaryError::Unreadable)?.len();
        if size > BYTES {
            let why = format!("{size} bytes, at most {BYTES}");
            return Err(BoundaryError::Unreadable(std::io::Error::other(why)));
        }
        Self::parse(&read_text(path).map_err(BoundaryError::Unreadable)?)
    }

    /// Reads all polygons of a text.
    ///
    /// # Errors
    /// If the text is not a valid boundary.
    pub fn parse(text: &str) -> Result<Self, BoundaryError> {
        let parsed: Result<GeoJson, _> = text.parse();
        let parsed =
            parsed.map_err(|error: geojson::Error| BoundaryError::NotGeoJson(error.to_string()))?;
        let mut polygons = Vec::new();
        match parsed {
            GeoJson::Geometry(geometry) => add(geometry, &mut polygons)?,
            GeoJson::Feature(feature) => {
                feature.geometry.into_iter().try_for_each(|shape| add(shape, &mut polygons))?;
            }
            GeoJson::FeatureCollection(all) => {
                for feature in all.features {
                    feature.geometry.into_iter().try_for_each(|shape| add(shape, &mut polygons))?;
                }
            }
        }
        if polygons.is_empty() { Err(BoundaryError::Empty) } else { Ok(Self { polygons }) }
    }

    /// Returns the longitudes and latitudes of a closed ring around a position.
    pub fn circle(centre: Position, radius_m: f64) -> Vec<[f64; 2]> {
        let (lat, lng) = (centre.lat(), centre.lng());
        let degrees = radius_m / METRES_PER_DEGREE;
        let four_places = |degrees: f64| (degrees * 1e4).round() / 1e4;
        let corner = |n: u32| {
            let turn = f64::from(n % CORNERS) / f64::from(CORNERS) * std::f64::consts::TAU;
            let east = degrees * turn.cos() / lat.to_radians().cos().max(0.01);
            let (lng, lat) = (lng + east, lat + degrees * turn.sin());
            [four_places(lng.clamp(-180.0, 180.0)), four_places(lat.clamp(-90.0, 90.0))]
        };
        (0..=CORNERS).map(corner).collect()
    }

    /// Whether a position is inside the boundary.
    pub fn contains(&self, place: Position) -> bool {
        self.polygons.iter().any(|rings| {
            let mut rings = rings.iter().map(|ring| ring.contains(place));
            rings.next().unwrap_or(false) && !rings.any(|is_in_hole| is_in_hole)
        })
    }

    /// Returns the centre of the smallest rectangle around the boundary.
    pub fn middle(&self) -> Position {
        let corners = || self.polygons.iter().flatten().flat_map(|ring| &ring.0);
        let middle = |axis: fn(&Position) -> i32| {
            let (least, most) = (corners().map(axis).min(), corners().map(axis).max());
            least.unwrap_or(0).midpoint(most.unwrap_or(0))
        };
        Position { lat_e7: middle(|it| it.lat_e7), lng_e7: middle(|it| it.lng_e7) }
    }

    /// Corners of each polygon: the outline, followed by its holes.
    pub fn into_polygons(self) -> impl Iterator<Item = Vec<Vec<Position>>> {
        let corners = |ring: Polygon| ring.0;
        self.polygons.into_iter().map(move |polygon| polygon.into_iter().map(corners).collect())
    }
}

fn add(geometry: Geometry, polygons: &mut Vec<Vec<Polygon>>) -> Result<(), BoundaryError> {
    match geometry.value {
        GeometryValue::Polygon { coordinates } => polygons.push(polygon(&coordinates)?),
        GeometryValue::MultiPolygon { coordinates } => {
            for rings in coordinates {
                polygons.push(polygon(&rings)?);
            }
        }
        GeometryValue::GeometryCollection { geometries } => {
            geometries.into_iter().try_for_each(|geometry| add(geometry, polygons))?;
        }
        GeometryValue::Point { .. } => return Err(BoundaryError::NoArea("Point")),
        GeometryValue::MultiPoint { .. } => return Err(BoundaryError::NoArea("MultiPoint")),
        GeometryValue::LineString { .. } => return Err(BoundaryError::NoArea("LineString")),
        GeometryValue::MultiLineString { .. } => {
            return Err(BoundaryError::NoArea("MultiLineString"));
        }
    }
    Ok(())
}

fn polygon(rings: &[Vec<geojson::Position>]) -> Result<Vec<Polygon>, BoundaryError> {
    let mut polygon = Vec::with_capacity(rings.len());
    for ring in rings {
        if is_split(ring) {
            return Err(BoundaryError::Numbers(NUMBERS));
        }
        let ring = ring.iter().map(place).collect::<Result<Vec<_>, _>>()?;
        if !encloses_something(&ring) {
            return Err(BoundaryError::Ring);
        }
        polygon.push(Polygon(ring));
    }
    if polygon.is_empty() { Err(BoundaryError::Ring) } else { Ok(polygon) }
}

/// Whether the longitudes were written with decimal commas, as in `[-5,93,43.54]`. Then each corner
/// has two whole numbers before its latitude.
fn is_split(ring: &[geojson::Position]) -> bool {
    let is_whole = |at: &geojson::Position, n: usize| {
        at.as_slice().get(n).is_some_and(|number| number.fract() == 0.0)
    };
    let begins_whole = |at: &geojson::Position| {
        at.as_slice().len() == NUMBERS && is_whole(at, 0) && is_whole(at, 1)
    };
    ring.iter().all(begins_whole) && !ring.iter().all(|at| is_whole(at, 2))
}

/// Converts a corner from GeoJSON, which has the longitude first.
fn place(at: &geojson::Position) -> Result<Position, BoundaryError> {
    let degrees = at.as_slice();
    let axis = |n: usize| degrees.get(n).copied().unwrap_or(f64::NAN);
    if degrees.len() > NUMBERS {
        return Err(BoundaryError::Numbers(degrees.len()));
    }
    Position::from_degrees(axis(1), axis(0)).map_err(BoundaryError::Place)
}

/// Whether the corners are not all on one line.
fn encloses_something(ring: &[Position]) -> bool {
    let Some((first, others)) = ring.split_first() else { return false };
    let way = |to: &Position| {
        let north = i64::from(to.lat_e7) - i64::from(first.lat_e7);
        let east = i64::from(to.lng_e7) - i64::from(first.lng_e7);
        (i128::from(north), i128::from(east))
    };
    let Some(second) = others.iter().find(|corner| *corner != first) else { return false };
    let (north, east) = way(second);
    others.iter().map(way).any(|(up, right)| up * east != right * north)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{CityConfig, SAMPLE_BOUNDARY};
    use expect_test::expect;

    #[test]
    fn only_geojson_with_polygons_is_a_boundary() {
        let square = "[[[0,0],[2,0],[2,2],[0,2],[0,0]]]";
        let hole = "[[[0,0],[9,0],[9,9],[0,9]],[[3,3],[5,3],[5,5]]]";
        let texts = [
            SAMPLE_BOUNDARY.to_owned(),
            format!(r#"{{"type":"Polygon","coordinates":{square}}}"#),
            format!(r#"{{"type":"MultiPolygon","coordinates":[{square},{hole}]}}"#),
            format!(
                r#"{{"type":"Feature","properties":null,"geometry":
                    {{"type":"Polygon","coordinates":{hole}}}}}"#
            ),
            r#"{"type":"Feature","properties":null,"geometry":null}"#.to_owned(),
            r#"{"type":"Point","coordinates":[1,2]}"#.to_owned(),
            r#"{"type":"Polygon","coordinates":[]}"#.to_owned(),
            r#"{"type":"Polygon","coordinates":[[[0,0],[1,1],[0,0]]]}"#.to_owned(),
            r#"{"type":"Polygon","coordinates":[[[0,0],[0,91],[1,91]]]}"#.to_owned(),
            r#"{"type":"Polygon","coordinates":[[[-5,93,43,54],[-5,93,43,56]]]}"#.to_owned(),
            r#"{"type":"Polygon","coordinates":[[[11,57,48.13],[12,1,48.13],[11,8,48.2]]]}"#
                .to_owned(),
            r#"{"type":"Polygon","coordinates":[[[0,0,9.5],[2.5,0,9.5],[2,2.5,9.5]]]}"#.to_owned(),
            r#"{"type":"Polygon","coordinates":[[[0,0,9],[2,0,9],[2,2,9]]]}"#.to_owned(),
            "borders".to_owned(),
        ];
        let mut told = String::new();
        for text in texts {
            told += &match Boundary::parse(&text) {
                Ok(boundary) => format!("{} polygons\n", boundary.into_polygons().count()),
                Err(error) => format!("{error}\n"),
            };
        }
        expect![[r#"
            1 polygons
            1 polygons
            2 polygons
            1 polygons
            the file contains no polygon
            a boundary must be a Polygon or MultiPolygon, not a Point
            a ring needs at least 3 corners that are not on one line
            a ring needs at least 3 corners that are not on one line
            a corner is not a valid position: GeoJSON has the longitude first
            a corner has 4 numbers instead of 2: use a point for decimals, as in [-5.93, 43.54]
            a corner has 3 numbers instead of 2: use a point for decimals, as in [-5.93, 43.54]
            1 polygons
            1 polygons
            the file is not valid GeoJSON: Error while deserializing GeoJSON: expected value at line 1 column 1
        "#]]
        .assert_eq(&told);
    }

    #[test]
    fn position_in_a_hole_is_outside_the_boundary() {
        let ring = |from: u8, to: u8| {
            format!("[[{from},{from}],[{to},{from}],[{to},{to}],[{from},{to}],[{from},{from}]]")
        };
        let text = format!(
            r#"{{"type":"MultiPolygon","coordinates":[[{},{}],[{}]]}}"#,
            ring(0, 9),
            ring(3, 6),
            ring(20, 30)
        );
        let boundary = Boundary::parse(&text).unwrap();
        let holds = |lat, lng| boundary.contains(Position::from_degrees(lat, lng).unwrap());
        assert!(holds(1.0, 1.0) && holds(8.0, 4.0) && holds(25.0, 25.0));
        assert!(!holds(4.0, 4.0) && !holds(10.0, 10.0) && !holds(-1.0, 1.0));
        assert_eq!(boundary.middle(), Position::from_degrees(15.0, 15.0).unwrap());
        let marisol = Boundary::parse(SAMPLE_BOUNDARY).unwrap();
        assert!(marisol.contains(CityConfig::sample().centre.position()));
    }
}
