//! Calculates the sea. OpenStreetMap has no area for it, only the coast: a line with land on its
//! left and water on its right.

use crate::cut::clipped;
use crate::join_lines::joined;
use crate::plane::project;
use domain::position::Position;
use geo::{BooleanOps, Coord, LineString, MultiPolygon, Polygon, Rect};

/// Returns the water inside a frame around a city. If a coast ends inside the frame, for example at
/// the end of an extract, it is continued straight to the nearest border. Such a coast is ignored
/// if it does not touch the city.
pub(crate) fn sea(
    coast: Vec<Vec<Position>>,
    city: Rect<f64>,
    frame: Rect<f64>,
) -> MultiPolygon<f64> {
    let (mut runs, mut islands, mut waters) = (Vec::new(), Vec::new(), Vec::new());
    for line in joined(coast, false) {
        let line: Vec<Coord<f64>> = line.into_iter().map(project).collect();
        if clipped(&line, city).is_empty() {
            continue;
        }
        let mut parts = clipped(&line, frame);
        if line.first() == line.last() {
            match rejoined(parts) {
                Ok(ring) if turns_left(&ring) => islands.push(outline(ring)),
                Ok(ring) => waters.push(outline(ring)),
                Err(open) => runs.extend(open),
            }
        } else {
            runs.append(&mut parts);
        }
    }
    let border = Border::of(frame);
    runs.iter_mut().for_each(|run| border.reach(run));
    if !runs.is_empty() {
        waters.extend(border.closed(&runs).into_iter().map(outline));
    } else if !islands.is_empty() {
        // There are only islands, so everything else is water.
        waters.push(frame.to_polygon());
    }
    MultiPolygon(waters).difference(&MultiPolygon(islands))
}

fn outline(ring: Vec<Coord<f64>>) -> Polygon<f64> {
    Polygon::new(LineString(ring), Vec::new())
}

/// Joins the first and the last piece of a closed coast line that was clipped to a rectangle.
/// Returns `Ok` with the whole ring if nothing was clipped, or else `Err` with the pieces.
fn rejoined(mut parts: Vec<Vec<Coord<f64>>>) -> Result<Vec<Coord<f64>>, Vec<Vec<Coord<f64>>>> {
    let begins = parts.first().and_then(|part| part.first()).copied();
    let is_cut = parts.last().and_then(|part| part.last()).copied() != begins;
    if parts.is_empty() || is_cut {
        return Err(parts);
    }
    // The ring begins inside the frame, so its last part continues in the first one.
    let mut last = parts.remove(parts.len() - 1);
    if parts.is_empty() {
        return Ok(last);
    }
    last.extend(parts[0].iter().skip(1));
    parts[0] = last;
    Err(parts)
}

/// Returns whether a closed coast line runs counter-clockwise, which means that land is inside. On
/// the flat map, y increases to the south.
fn turns_left(ring: &[Coord<f64>]) -> bool {
    let Some(first) = ring.first().copied() else { return false };
    let turns = ring.windows(2).map(|step| {
        let (from, to) = (step[0] - first, step[1] - first);
        from.x * to.y - to.x * from.y
    });
    turns.sum::<f64>() < 0.0
}

/// Border of a rectangle as one line, clockwise from the north-western corner.
struct Border {
    frame: Rect<f64>,
    /// Each corner with its distance along the border.
    corners: [(f64, Coord<f64>); 4],
    length: f64,
}

impl Border {
    fn of(frame: Rect<f64>) -> Self {
        let (min, max) = (frame.min(), frame.max());
        let (wide, high) = (frame.width(), frame.height());
        let corners = [
            (0.0, min),
            (wide, Coord { x: max.x, y: min.y }),
            (wide + high, max),
            (2.0 * wide + high, Coord { x: min.x, y: max.y }),
        ];
        Self { frame, corners, length: 2.0 * (wide + high) }
    }

    /// Nearest point of the border, with its distance along the border.
    fn nearest(&self, from: Coord<f64>) -> (f64, Coord<f64>) {
        let (min, max) = (self.frame.min(), self.frame.max());
        let [(_, _), (east, _), (south, _), (west, _)] = self.corners;
        let sides = [
            (from.y - min.y, from.x - min.x, Coord { x: from.x, y: min.y }),
            (max.x - from.x, east + from.y - min.y, Coord { x: max.x, y: from.y }),
            (max.y - from.y, south + max.x - from.x, Coord { x: from.x, y: max.y }),
            (from.x - min.x, west + max.y - from.y, Coord { x: min.x, y: from.y }),
        ];
        let nearest = sides.into_iter().min_by(|one, two| one.0.total_cmp(&two.0));
        nearest.map_or((0.0, min), |(_, place, point)| (place, point))
    }

    /// Extends a line at both ends to the border.
    fn reach(&self, run: &mut Vec<Coord<f64>>) {
        let (Some(first), Some(last)) = (run.first().copied(), run.last().copied()) else { return };
        run.insert(0, self.nearest(first).1);
        run.push(self.nearest(last).1);
    }

    /// Distance along the border from one point to another, clockwise.
    fn way(&self, from: f64, to: f64) -> f64 {
        (to - from).rem_euclid(self.length)
    }

    /// Closes coast lines into rings around the water. Each ring follows a coast line to its end,
    /// and then the map's border to the beginning of the next coast line.
    fn closed(&self, runs: &[Vec<Coord<f64>>]) -> Vec<Vec<Coord<f64>>> {
        let place = |point: Option<&Coord<f64>>| point.map_or(0.0, |point| self.nearest(*point).0);
        let starts: Vec<f64> = runs.iter().map(|run| place(run.first())).collect();
        let mut is_done = vec![false; runs.len()];
        let mut rings = Vec::new();
        for begin in 0..runs.len() {
            let (mut ring, mut run) = (Vec::new(), begin);
            while !is_done[run] {
                is_done[run] = true;
                ring.extend_from_slice(&runs[run]);
                let left = place(runs[run].last());
                let ahead = |start: &f64| self.way(left, *start);
                let next = (0..runs.len())
                    .min_by(|one, two| ahead(&starts[*one]).total_cmp(&ahead(&starts[*two])));
                run = next.unwrap_or(begin);
                ring.extend(self.corners_between(left, starts[run]));
            }
            if !ring.is_empty() {
                rings.push(ring);
            }
        }
        rings
    }

    fn corners_between(&self, from: f64, to: f64) -> Vec<Coord<f64>> {
        let mut passed: Vec<_> = self
            .corners
            .iter()
            .map(|(place, corner)| (self.way(from, *place), *corner))
            .filter(|(way, _)| *way < self.way(from, to))
            .collect();
        passed.sort_by(|one, two| one.0.total_cmp(&two.0));
        passed.into_iter().map(|(_, corner)| corner).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plane::Bounds;
    use geo::{Area, Contains, Point};

    fn at(lat: f64, lng: f64) -> Position {
        Position::from_degrees(lat, lng).unwrap()
    }

    fn frame() -> Rect<f64> {
        Bounds { west: 0.0, south: 0.0, east: 10.0, north: 10.0 }.frame()
    }

    fn line(places: &[(f64, f64)]) -> Vec<Position> {
        places.iter().map(|(lat, lng)| at(*lat, *lng)).collect()
    }

    /// Builds the sea from a coast, and returns the initials of the test points that lie in it:
    /// north, east, south, west or middle.
    fn wet(coast: &[&[(f64, f64)]]) -> String {
        let sea = sea(coast.iter().map(|part| line(part)).collect(), frame(), frame());
        let places =
            [('n', 9.0, 5.0), ('e', 5.0, 9.0), ('s', 1.0, 5.0), ('w', 5.0, 1.0), ('m', 5.0, 5.0)];
        let is_wet = |lat, lng| sea.contains(&Point::from(project(at(lat, lng))));
        places.iter().filter(|(_, lat, lng)| is_wet(*lat, *lng)).map(|(name, ..)| *name).collect()
    }

    #[test]
    fn water_is_on_the_right_of_the_coast() {
        assert_eq!(wet(&[&[(7.0, 12.0), (7.0, -2.0)]]), "n", "walking west, the land is south");
        assert_eq!(wet(&[&[(7.0, -2.0), (7.0, 12.0)]]), "eswm");
        assert_eq!(wet(&[&[(12.0, 3.0), (-2.0, 3.0)]]), "w");
        assert_eq!(wet(&[&[(7.0, 12.0), (7.0, 6.0)], &[(7.0, 6.0), (7.0, -2.0)]]), "n", "in parts");
        assert_eq!(wet(&[]), "");
    }

    #[test]
    fn strait_has_water_between_two_coasts() {
        let (north, south) = ([(7.0, -2.0), (7.0, 12.0)], [(3.0, 12.0), (3.0, -2.0)]);
        assert_eq!(wet(&[&north, &south]), "ewm");
        assert_eq!(wet(&[&south, &north]), "ewm");
    }

    #[test]
    fn islands_are_land_and_surrounded_by_water() {
        let island = [(4.0, 4.0), (4.0, 6.0), (6.0, 6.0), (6.0, 4.0), (4.0, 4.0)];
        assert_eq!(wet(&[&island]), "nesw", "nothing but an island");
        assert_eq!(wet(&[&[(2.0, 12.0), (2.0, -2.0)], &island]), "new");
        let lagoon: Vec<_> = island.into_iter().rev().collect();
        assert_eq!(wet(&[&lagoon]), "m", "round water, land outside");
        // An island that extends beyond the frame and whose line begins inside.
        let half = [(5.0, 8.0), (9.5, 8.0), (9.5, 14.0), (0.5, 14.0), (0.5, 8.0), (5.0, 8.0)];
        assert_eq!(wet(&[&half]), "e");
        let half: Vec<_> = half.into_iter().rev().collect();
        assert_eq!(wet(&[&half]), "nswm");
    }

    #[test]
    fn coast_line_that_ends_inside_the_map_is_extended_to_the_nearest_border() {
        assert_eq!(wet(&[&[(7.0, 9.0), (7.0, 1.0)]]), "n");
        let city = Bounds { west: 4.0, south: 4.0, east: 6.0, north: 6.0 }.frame();
        let wide = |lat, from, to| {
            sea(vec![line(&[(lat, from), (lat, to)])], city, frame()).unsigned_area()
        };
        assert!((wide(5.0, 9.0, 1.0) / wide(5.0, 12.0, -2.0) - 1.0).abs() < 1e-6);
        assert_eq!(wide(7.0, 9.0, 1.0), 0.0, "that of a town in the north");
    }
}
