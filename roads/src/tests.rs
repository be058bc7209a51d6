//! Tests on small maps that are drawn in metres, and on real extracts.

mod access;
mod directions;
mod distances;
mod exactness;
mod files;
mod speeds;
mod stops;

use crate::geometry::{Plane, UNIT_M};
use crate::{Extract, Narrator, Route, TravelTimes};
use domain::courier::Vehicle;
use domain::position::Position;
use std::collections::BTreeMap;

/// Point of a test map, in metres east and north of its origin.
type Spot = (i32, i32);

/// Map that a test draws. Lines that share a spot meet there.
struct Town {
    origin: Position,
    points: BTreeMap<Spot, (i64, String)>,
    ways: Vec<(Vec<i64>, String)>,
    /// Turn restrictions: the way before the turn, the junction, the way after it, and the tags.
    restrictions: Vec<(i64, i64, i64, String)>,
}

/// Reads tags of the form `key=value,key=value`.
fn tags(text: &str) -> Vec<(&str, &str)> {
    text.split(',').filter_map(|tag| tag.split_once('=')).collect()
}

impl Town {
    fn new() -> Self {
        Self::around(43.55, -5.92)
    }

    fn around(lat: f64, lng: f64) -> Self {
        let origin = Position::from_degrees(lat, lng).unwrap();
        Self { origin, points: BTreeMap::new(), ways: Vec::new(), restrictions: Vec::new() }
    }

    fn at(&self, (east, north): Spot) -> Position {
        let lat = self.origin.lat() + f64::from(north) / UNIT_M / 1e7;
        let lng = self.origin.lng() + f64::from(east) / Plane::around(self.origin).east_m / 1e7;
        Position::from_degrees(lat, (lng + 540.0) % 360.0 - 180.0).unwrap()
    }

    fn point(&mut self, spot: Spot) -> &mut (i64, String) {
        let id = self.points.len() as i64 + 1;
        self.points.entry(spot).or_insert((id, String::new()))
    }

    /// Draws a way, which is a residential street unless its tags say otherwise. Returns its id.
    fn way(&mut self, line: &[Spot], tags: &str) -> i64 {
        let points = line.iter().map(|spot| self.point(*spot).0).collect();
        let is_other = tags.contains("highway=") || tags.contains("route=");
        let tags = if is_other { tags.to_owned() } else { format!("highway=residential,{tags}") };
        self.ways.push((points, tags));
        self.ways.len() as i64
    }

    fn restrict(&mut self, from: i64, via: Spot, to: i64, tags: &str) {
        let via = self.point(via).0;
        self.restrictions.push((from, via, to, format!("type=restriction,{tags}")));
    }

    fn extract(&self) -> Extract {
        let mut extract = Extract::default();
        for (spot, (id, text)) in &self.points {
            extract.add_point(*id, self.at(*spot), &tags(text));
        }
        for (id, (points, text)) in (1..).zip(&self.ways) {
            extract.add_way(id, points.iter().copied(), &tags(text));
        }
        for (from, via, to, text) in &self.restrictions {
            extract.add_restriction(&[*from], *via, &[*to], &tags(text));
        }
        extract
    }

    fn times(&self) -> TravelTimes {
        TravelTimes::on(self.extract().prepare().unwrap(), None)
    }

    fn route(&self, from: Spot, to: Spot, vehicle: Vehicle) -> Route {
        self.times().route(&[self.at(from), self.at(to)], vehicle)
    }

    /// Length of the route, in metres, on foot, by bicycle, by scooter and by car.
    fn metres(&self, from: Spot, to: Spot) -> [i32; 4] {
        let (times, stops) = (self.times(), [self.at(from), self.at(to)]);
        crate::map::VEHICLES.map(|it| times.route(&stops, it).distance_m().round() as i32)
    }

    /// Formats the directions of a route, one step on each line.
    fn steps(&self, from: Spot, to: Spot, vehicle: Vehicle) -> String {
        let narrator = Narrator::new(&self.times(), ["en"]);
        let route = self.route(from, to, vehicle);
        let lines = route.legs[0].steps.iter().map(|step| {
            let (kind, text) = (step.maneuver.as_str(), narrator.instruction(step));
            format!("{kind}, {:.0} m: {text}\n", step.distance_m)
        });
        lines.collect()
    }
}
