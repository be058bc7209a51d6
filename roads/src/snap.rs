//! Finds the point on a road at which a trip to or from a position ends.

use crate::geometry::{Plane, UNIT_M, angle, bearing, between, distance_m, length_m, units_east};
use crate::hierarchy::Side;
use crate::map::{RoadClass, RoadMap};
use crate::network::Network;
use domain::courier::Vehicle;
use domain::position::Position;

/// Greatest distance between a position and its road, in metres.
pub const FARTHEST_M: f64 = 500.0;
/// Distance in metres within which roads are looked for first.
const NEAR_M: f64 = 60.0;
/// Side of a cell of the grid in metres.
const CELL_M: f64 = 100.0;
/// Metres that are added to the distance of a bridge, tunnel or motorway when the road of a courier
/// is chosen, who may as well stand at a door above or below it.
const NO_STOP_M: f64 = 15.0;
/// Metres that are added to the distance of a road for each degree between the road and the
/// direction of travel, when the nearest road is chosen.
const DEGREE_M: f64 = 0.25;
/// Distance in metres within which a point counts as lying on a junction.
const AT_JUNCTION_M: f64 = 0.5;

/// Movement of a vehicle at a position, which decides the roads that it can be on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Motion {
    /// It stops at a door, so it is not in a tunnel, on a bridge or on a motorway.
    Stopped,
    /// It may be moving, on any road.
    Unknown,
    /// It moves in this direction, in degrees clockwise from north, and its trip goes on that way.
    Heading(u16),
}

/// Point on an arc.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct ArcPoint {
    pub arc: u32,
    /// From 0 at the beginning of the arc to 1 at its end.
    pub share: f64,
}

/// Point on a road that was found for a requested position.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Snap {
    pub position: Position,
    /// Distance in metres from the requested position to the point on the road.
    pub gap_m: f64,
    /// One of the arcs of the road that the point lies on.
    pub arc: u32,
    starts: Vec<ArcPoint>,
    goals: Vec<ArcPoint>,
}

impl Snap {
    /// Points on arcs at which a trip from this place can begin, or a trip to it can end.
    pub(crate) fn points(&self, side: Side) -> &[ArcPoint] {
        match side {
            Side::Start => &self.starts,
            Side::Goal => &self.goals,
        }
    }
}

/// Spatial index that finds road segments by square cells. Only cells with a road take memory.
#[derive(Debug)]
pub(crate) struct Grid {
    origin: Position,
    /// Width of a grid cell, in units of longitude.
    width: f64,
    /// Sorted list with one entry for each road segment in each grid cell that it touches: row,
    /// column, link, and first point of the segment.
    entries: Vec<(i32, i32, u32, u32)>,
}

impl Grid {
    pub(crate) fn of(map: &RoadMap) -> Self {
        let origin = map.points[0];
        let width = CELL_M / Plane::around(origin).east_m;
        let mut grid = Self { origin, width, entries: Vec::new() };
        let links = (0..).zip(&map.links);
        let on_land = links.filter(|(_, it)| map.roads[it.road as usize].class != RoadClass::Ferry);
        for (number, link) in on_land {
            for point in link.points[0]..link.points[1] {
                let [from, to] = [point, point + 1].map(|it| grid.cell(map.points[it as usize]));
                // A long diagonal is cut, so that it does not fill all cells of its bounding box.
                let pieces = (to.0 - from.0).abs().max((to.1 - from.1).abs()).ceil().max(1.0);
                let cell = |piece: u32| {
                    let along = |a: f64, b: f64| a + (b - a) * f64::from(piece) / pieces;
                    (along(from.0, to.0).floor() as i32, along(from.1, to.1).floor() as i32)
                };
                for (a, b) in (0..pieces as u32).map(|piece| (cell(piece), cell(piece + 1))) {
                    for row in a.0.min(b.0)..=a.0.max(b.0) {
                        let columns = a.1.min(b.1)..=a.1.max(b.1);
                        grid.entries.extend(columns.map(|column| (row, column, number, point)));
                    }
                }
            }
        }
        grid.entries.sort_unstable();
        grid.entries.dedup();
        grid.entries.shrink_to_fit();
        grid
    }

    /// Row and column of a position in the grid, with fractions.
    fn cell(&self, at: Position) -> (f64, f64) {
        (f64::from(at.lat_e7) * UNIT_M / CELL_M, units_east(self.origin, at) as f64 / self.width)
    }

    /// Returns all road segments within a distance, and possibly some more, each as its link and
    /// its first point.
    fn near(&self, at: Position, within_m: f64) -> impl Iterator<Item = (u32, u32)> + '_ {
        let (row, column) = self.cell(at);
        let (rows, columns) = (within_m / CELL_M, within_m / Plane::around(at).east_m / self.width);
        let (west, east) = ((column - columns).floor() as i32, (column + columns).floor() as i32);
        ((row - rows).floor() as i32..=(row + rows).floor() as i32).flat_map(move |row| {
            let first = self.entries.partition_point(|entry| (entry.0, entry.1) < (row, west));
            let entries = self.entries[first..].iter();
            entries.take_while(move |it| (it.0, it.1) <= (row, east)).map(|it| (it.2, it.3))
        })
    }
}

/// Point of one road segment that is nearest to the requested position.
#[derive(Clone, Copy, Debug)]
struct Candidate {
    link: u32,
    point: u32,
    /// Fraction of the segment's length that lies before the nearest point.
    share: f64,
    gap_m: f64,
}

impl Network {
    fn is_connected(&self, arc: u32, vehicle: Vehicle) -> bool {
        self.connected[arc as usize].has(vehicle)
    }

    fn candidates(&self, at: Position, vehicle: Vehicle, within_m: f64) -> Vec<Candidate> {
        let plane = Plane::around(at);
        let is_usable = |link: u32| (0..2).any(|back| self.is_connected(2 * link + back, vehicle));
        let nearest = |(link, point): (u32, u32)| {
            let [a, b] = [point, point + 1].map(|it| plane.metres(self.map.points[it as usize]));
            let (east, north) = (b.0 - a.0, b.1 - a.1);
            let square = (east * east + north * north).max(f64::MIN_POSITIVE);
            let share = (-(a.0 * east + a.1 * north) / square).clamp(0.0, 1.0);
            let gap_m = ((a.0 + east * share).powi(2) + (a.1 + north * share).powi(2)).sqrt();
            Candidate { link, point, share, gap_m }
        };
        let segments = self.grid.near(at, within_m).filter(|(link, _)| is_usable(*link));
        segments.map(nearest).filter(|it| it.gap_m <= within_m).collect()
    }

    /// Finds the road for a position. `None` if the vehicle has none within [`FARTHEST_M`].
    pub(crate) fn snap(&self, at: Position, vehicle: Vehicle, motion: Motion) -> Option<Snap> {
        let heading = match motion {
            Motion::Heading(degrees) => Some(degrees),
            Motion::Stopped | Motion::Unknown => None,
        };
        let cost = |candidate: &Candidate, arc: u32| {
            let ends = [candidate.point + arc % 2, candidate.point + 1 - arc % 2];
            let [from, to] = ends.map(|point| self.map.points[point as usize]);
            let extra_m = match heading {
                Some(heading) => f64::from(angle(heading, bearing(from, to)).abs()) * DEGREE_M,
                None if self.map.may_stop(arc, vehicle) => 0.0,
                None => NO_STOP_M,
            };
            candidate.gap_m + extra_m
        };
        let best = |within_m| {
            let all = self.candidates(at, vehicle, within_m).into_iter();
            let may_stop = |it: &Candidate| self.map.may_stop(2 * it.link, vehicle);
            let all = all.filter(|it| motion != Motion::Stopped || may_stop(it));
            let arcs = all.flat_map(|it| [(it, 2 * it.link), (it, 2 * it.link + 1)]);
            let arcs = arcs.filter(|(_, arc)| self.is_connected(*arc, vehicle));
            arcs.map(|(it, arc)| (cost(&it, arc), it, arc)).min_by(|a, b| a.0.total_cmp(&b.0))
        };
        let near = best(NEAR_M).filter(|(cost, ..)| *cost <= NEAR_M);
        let (_, candidate, arc) = near.or_else(|| best(FARTHEST_M))?;
        // People on foot turn around at once.
        let only = heading.filter(|_| vehicle != Vehicle::Foot).map(|_| arc);
        Some(self.snap_to(at, candidate, vehicle, only))
    }

    /// Finds up to `count` road links near a position on which the vehicle may stop, and returns
    /// the nearest point of each, the nearest first.
    pub(crate) fn nearest(&self, at: Position, vehicle: Vehicle, count: usize) -> Vec<Snap> {
        let mut all = self.candidates(at, vehicle, FARTHEST_M);
        all.retain(|it| self.map.may_stop(2 * it.link, vehicle));
        all.sort_by(|a, b| a.link.cmp(&b.link).then(a.gap_m.total_cmp(&b.gap_m)));
        all.dedup_by_key(|candidate| candidate.link);
        all.sort_by(|a, b| a.gap_m.total_cmp(&b.gap_m));
        all.into_iter().take(count).map(|it| self.snap_to(at, it, vehicle, None)).collect()
    }

    fn snap_to(&self, at: Position, to: Candidate, vehicle: Vehicle, only: Option<u32>) -> Snap {
        let (map, arc, point) = (&self.map, 2 * to.link, to.point as usize);
        let link = map.link(arc);
        let mut position = between(map.points[point], map.points[point + 1], to.share);
        let before = &map.points[link.points[0] as usize..=point];
        let before_m = length_m(before) + distance_m(map.points[point], position);
        let whole_m = f64::from(link.length_m).max(f64::MIN_POSITIVE);
        let ends = [(before_m, link.ends[0]), (whole_m - before_m, link.ends[1])];
        let junction = ends.into_iter().find(|(metres, _)| *metres < AT_JUNCTION_M);
        let usable = |points: Vec<ArcPoint>| -> Vec<ArcPoint> {
            let is_usable =
                |arc| self.is_connected(arc, vehicle) && only.is_none_or(|it| it == arc);
            points.into_iter().filter(|point| is_usable(point.arc)).collect()
        };
        let (starts, goals) = match junction.filter(|_| only.is_none()) {
            Some((_, junction)) => {
                position = map.junctions[junction as usize].position;
                let exits = self.graph.exits.of(junction).iter();
                let starts = exits.clone().map(|arc| ArcPoint { arc: *arc, share: 0.0 });
                let goals = exits.map(|arc| ArcPoint { arc: arc ^ 1, share: 1.0 });
                (usable(starts.collect()), usable(goals.collect()))
            }
            None => {
                let share = (before_m / whole_m).min(1.0);
                let back = ArcPoint { arc: arc + 1, share: 1.0 - share };
                let points = usable(vec![ArcPoint { arc, share }, back]);
                (points.clone(), points)
            }
        };
        Snap { position, gap_m: distance_m(at, position), arc, starts, goals }
    }
}
