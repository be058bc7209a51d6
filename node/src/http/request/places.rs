//! Rejects positions outside the city. They are mistakes, and nothing could be delivered there.

use super::error::{ApiError, ApiResult};
use super::params;
use api::codes::Code;
use api::wire::Point;
use cluster_config::Boundary;
use domain::area::Polygon;
use domain::position::Position;
use geo_index::Area;
use node_derived::lists::kitchens::Kitchens;
use node_process::facts::CityFacts;

/// Area in which restaurants and saved addresses may be.
#[derive(Clone, Copy)]
pub(crate) struct CityArea<'a> {
    /// Square around the city's centre. Lists and searches cover nothing outside of it.
    pub(crate) square: Area,
    /// Outline of the area that the city serves. `None` if it serves the whole square around its
    /// centre.
    pub(crate) boundary: Option<&'a Boundary>,
    /// Holder of the boundary that came with an uploaded map.
    uploaded: Option<&'a Kitchens>,
}

impl<'a> CityArea<'a> {
    pub(crate) fn of(kitchens: &'a Kitchens, facts: &'a CityFacts) -> Self {
        Self {
            square: kitchens.area(),
            boundary: facts.boundary.as_ref(),
            uploaded: Some(kitchens),
        }
    }

    pub(crate) fn without_boundary(square: Area) -> Self {
        Self { square, boundary: None, uploaded: None }
    }

    fn contains(self, position: Position) -> bool {
        let uploaded = self.uploaded.and_then(Kitchens::boundary);
        let boundary = self.boundary.or(uploaded.as_deref());
        self.square.contains(position) && boundary.is_none_or(|it| it.contains(position))
    }
}

/// Validates a position in the city.
pub(crate) fn place(area: CityArea<'_>, pointer: &str, point: Point) -> ApiResult<Position> {
    let position = params::point(pointer, point)?;
    if area.contains(position) { Ok(position) } else { Err(outside(area, pointer, position)) }
}

/// Validates a polygon that covers a part of the city. Corners may lie outside, since zones are
/// often drawn generously. A corner that is outside because of a typical mistake is rejected.
pub(crate) fn polygon(square: Area, pointer: &str, corners: Vec<Point>) -> ApiResult<Polygon> {
    let area = CityArea::without_boundary(square);
    let mut positions = Vec::with_capacity(corners.len());
    for (number, corner) in corners.into_iter().enumerate() {
        let pointer = format!("{pointer}/{number}");
        let position = params::point(&pointer, corner)?;
        if !area.contains(position) && meant(area, position).is_some() {
            return Err(outside(area, &pointer, position));
        }
        positions.push(position);
    }
    let polygon = Polygon(positions);
    let reaches = polygon.0.iter().any(|corner| area.contains(*corner));
    if reaches || polygon.0.is_empty() || polygon.contains(square.centre()) {
        return Ok(polygon);
    }
    Err(ApiError::field(Code::FieldInvalid, pointer, "is outside of the city"))
}

fn outside(area: CityArea<'_>, pointer: &str, position: Position) -> ApiError {
    let rule = match meant(area, position) {
        Some(why) => format!("is outside of the city: {why}?"),
        None => "is outside of the city".to_owned(),
    };
    ApiError::field(Code::FieldInvalid, pointer, rule)
}

/// Typical mistake that explains a position outside the city, such as swapped coordinates.
fn meant(area: CityArea<'_>, position: Position) -> Option<&'static str> {
    let Position { lat_e7: lat, lng_e7: lng } = position;
    let is_there = |lat, lng| area.contains(Position { lat_e7: lat, lng_e7: lng });
    let mistakes = [
        (is_there(lng, lat), "are lat and lng swapped"),
        (
            is_there(lat, -lng) || is_there(-lat, lng) || is_there(-lat, -lng),
            "is a minus sign missing",
        ),
        (
            is_there(-lng, lat) || is_there(lng, -lat),
            "are lat and lng swapped, and a minus sign missing",
        ),
    ];
    mistakes.into_iter().find_map(|(is_so, why)| is_so.then_some(why))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn marisol() -> Area {
        Area::around(Position::from_degrees(43.55, -5.92).unwrap(), 100_000.0).unwrap()
    }

    fn told(lat: f64, lng: f64) -> String {
        told_in(CityArea::without_boundary(marisol()), lat, lng)
    }

    fn told_in(area: CityArea<'_>, lat: f64, lng: f64) -> String {
        match place(area, "/position", Point { lat, lng }) {
            Ok(_) => "taken".to_owned(),
            Err(fail) => fail.problem("/", "").errors[0].detail.clone(),
        }
    }

    #[test]
    fn position_outside_the_city_is_rejected_with_the_likely_mistake() {
        assert_eq!(told(43.55, -5.92), "taken");
        assert_eq!(told(43.0, -5.0), "taken", "a village in the hills");
        assert_eq!(told(-5.92, 43.55), "is outside of the city: are lat and lng swapped?");
        assert_eq!(told(43.55, 5.92), "is outside of the city: is a minus sign missing?");
        assert_eq!(told(-43.55, -5.92), "is outside of the city: is a minus sign missing?");
        assert_eq!(
            told(5.92, 43.55),
            "is outside of the city: are lat and lng swapped, and a minus sign missing?"
        );
        assert_eq!(told(0.0, 0.0), "is outside of the city");
        assert_eq!(told(48.85, 2.35), "is outside of the city");
    }

    #[test]
    fn zone_outside_the_city_is_rejected() {
        let zone = |corners: &[(f64, f64)]| {
            let corners = corners.iter().map(|&(lat, lng)| Point { lat, lng }).collect();
            let fail = polygon(marisol(), "/area", corners).err()?;
            fail.problem("/", "").errors.first().map(|error| error.pointer.clone())
        };
        let good = [(43.54, -5.93), (43.56, -5.93), (43.56, -5.9)];
        assert_eq!(zone(&good), None);
        assert_eq!(
            zone(&[(40.0, -9.0), (47.0, -9.0), (47.0, -2.0), (40.0, -2.0)]),
            None,
            "generous"
        );
        assert_eq!(zone(&good.map(|(lat, lng)| (lng, lat))), Some("/area/0".to_owned()));
        assert_eq!(zone(&[good[0], (43.56, 5.93), good[2]]), Some("/area/1".to_owned()));
        assert_eq!(zone(&[(10.0, 10.0), (11.0, 10.0), (11.0, 11.0)]), Some("/area".to_owned()));
    }

    #[test]
    fn position_outside_the_boundary_is_rejected_even_near_the_centre() {
        // A city just west of Greenwich, with a lake.
        let land = "[[-0.3,51.4],[-0.05,51.4],[-0.05,51.6],[-0.3,51.6],[-0.3,51.4]]";
        let lake = "[[-0.25,51.42],[-0.2,51.42],[-0.2,51.45],[-0.25,51.45],[-0.25,51.42]]";
        let text = format!(r#"{{"type":"Polygon","coordinates":[{land},{lake}]}}"#);
        let boundary = Boundary::parse(&text).unwrap();
        let square = Area::around(Position::from_degrees(51.5, -0.12).unwrap(), 100_000.0).unwrap();
        let told = |lat, lng| {
            told_in(CityArea { square, boundary: Some(&boundary), uploaded: None }, lat, lng)
        };
        assert_eq!(told(51.5, -0.12), "taken");
        assert_eq!(told(51.5, 0.12), "is outside of the city: is a minus sign missing?");
        assert_eq!(told(-0.12, 51.5), "is outside of the city: are lat and lng swapped?");
        assert_eq!(told(51.61, -0.12), "is outside of the city", "the next village");
        assert_eq!(told(51.43, -0.22), "is outside of the city", "in the lake");
    }
}
