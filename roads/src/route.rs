//! Routes through stops, with their lines and times.

use crate::estimate;
use crate::geometry::distance_m;
use crate::hierarchy::Side;
use crate::network::Network;
use crate::search::Piece;
use crate::snap::{ArcPoint, Motion, Snap};
use crate::steps::{self, RoadName, Step};
use crate::times::{OnRoads, TravelTimes};
use crate::weights::{Weights, tenths};
use domain::courier::Vehicle;
use domain::position::Position;

/// Basis of a time or a route.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    /// The route follows the roads of the map.
    Roads,
    /// The route is a straight line, since there is no map or no road nearby.
    Estimate,
}

/// Position through which a route leads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stop {
    /// Position, which may lie beside the road.
    pub position: Position,
    /// Direction of travel in degrees, clockwise from north. `None` if any will do.
    pub heading_deg: Option<u16>,
}

/// Point on a road at which trips to and from a requested position end.
#[derive(Clone, Debug, PartialEq)]
pub struct Waypoint {
    /// Point on the road, or the requested position itself if no road is near.
    pub position: Position,
    /// Distance between the position and the road in metres.
    pub gap_m: f64,
    /// Name of the road that the point lies on. `None` if no road is near.
    pub road: Option<RoadName>,
}

/// Route through stops.
#[derive(Clone, Debug, PartialEq)]
pub struct Route {
    /// [`Source::Estimate`] if any leg is estimated.
    pub source: Source,
    /// Point on the road for each stop of the route.
    pub waypoints: Vec<Waypoint>,
    /// Parts of the route, one from each stop to the next.
    pub legs: Vec<Leg>,
}

/// Part of a route from one stop to the next.
#[derive(Clone, Debug, PartialEq)]
pub struct Leg {
    /// Length in metres.
    pub distance_m: f64,
    /// Time in seconds.
    pub duration_s: f64,
    /// Points along the leg, at least two.
    pub line: Vec<Position>,
    /// Length and time from each point of the leg's line to the next.
    pub segments: Vec<Segment>,
    /// Turn-by-turn directions from the departure to the arrival.
    pub steps: Vec<Step>,
}

/// Straight piece of a leg.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Segment {
    /// Length in metres.
    pub distance_m: f64,
    /// Time in seconds.
    pub duration_s: f64,
}

impl Route {
    /// Length in metres.
    pub fn distance_m(&self) -> f64 {
        self.legs.iter().fold(0.0, |sum, leg| sum + leg.distance_m)
    }

    /// Time in seconds, without any time at the stops.
    pub fn duration_s(&self) -> f64 {
        self.legs.iter().fold(0.0, |sum, leg| sum + leg.duration_s)
    }

    /// Line of all legs. A point at which two legs meet is listed once.
    pub fn line(&self) -> Vec<Position> {
        let first = self.legs.iter().take(1).map(|leg| leg.line[0]);
        first.chain(self.legs.iter().flat_map(|leg| leg.line[1..].iter().copied())).collect()
    }
}

impl Leg {
    /// Creates a leg from its points and segments, without turn-by-turn directions.
    fn of(line: Vec<Position>, segments: Vec<Segment>) -> Self {
        let Segment { distance_m, duration_s } = Segment::sum(&segments);
        Self { distance_m, duration_s, line, segments, steps: Vec::new() }
    }

    fn straight(from: Position, to: Position, vehicle: Vehicle, road: Option<RoadName>) -> Self {
        let distance_m = estimate::distance_m(from, to);
        let duration_s = estimate::duration_s(from, to, vehicle);
        let leg = Self::of(vec![from, to], vec![Segment { distance_m, duration_s }]);
        Self { steps: steps::straight(&leg, vehicle, road), ..leg }
    }
}

impl Segment {
    pub(crate) fn sum(segments: &[Self]) -> Self {
        segments.iter().fold(Self { distance_m: 0.0, duration_s: 0.0 }, |sum, it| Self {
            distance_m: sum.distance_m + it.distance_m,
            duration_s: sum.duration_s + it.duration_s,
        })
    }
}

impl TravelTimes {
    /// Finds the route through these positions, in their order.
    pub fn route(&self, stops: &[Position], vehicle: Vehicle) -> Route {
        let stop = |position: &Position| Stop { position: *position, heading_deg: None };
        self.route_through(&stops.iter().map(stop).collect::<Vec<_>>(), vehicle)
    }

    /// Finds the route through stops that may have a direction of travel.
    pub fn route_through(&self, stops: &[Stop], vehicle: Vehicle) -> Route {
        let motion = |stop: &Stop| stop.heading_deg.map_or(Motion::Stopped, Motion::Heading);
        self.route_with(stops.iter().map(|stop| (stop.position, motion(stop))), vehicle)
    }

    /// Finds the route of a courier who is at the first position. Unlike a stop, that position may
    /// be on a bridge, in a tunnel or on a motorway.
    pub fn route_under_way(&self, positions: &[Position], vehicle: Vehicle) -> Route {
        let motions = std::iter::once(Motion::Unknown).chain(std::iter::repeat(Motion::Stopped));
        self.route_with(positions.iter().copied().zip(motions), vehicle)
    }

    fn route_with(
        &self,
        stops: impl Iterator<Item = (Position, Motion)>,
        vehicle: Vehicle,
    ) -> Route {
        let (stops, mut snaps): (Vec<_>, Vec<_>) =
            stops.map(|(at, motion)| (at, self.snap(at, vehicle, motion))).unzip();
        // A start far from every door can only be a vehicle on its way.
        if let Some(start) = snaps.first_mut().filter(|start| start.is_none()) {
            *start = self.snap(stops[0], vehicle, Motion::Unknown);
        }
        let waypoints = stops.iter().zip(&snaps);
        let waypoints: Vec<_> =
            waypoints.map(|(stop, snap)| self.waypoint_of(*stop, snap.as_ref())).collect();
        let mut source = if self.has_map() { Source::Roads } else { Source::Estimate };
        let mut legs = Vec::new();
        for (snaps, ends) in snaps.windows(2).zip(waypoints.windows(2)) {
            let on_roads = || self.0.as_ref()?.leg(snaps[0].as_ref()?, snaps[1].as_ref()?, vehicle);
            legs.push(on_roads().unwrap_or_else(|| {
                source = Source::Estimate;
                Leg::straight(ends[0].position, ends[1].position, vehicle, None)
            }));
        }
        Route { source, waypoints, legs }
    }

    /// Point at which trips to and from a position end.
    pub fn waypoint(&self, position: Position, vehicle: Vehicle) -> Waypoint {
        let snap = self.snap(position, vehicle, Motion::Stopped);
        self.waypoint_of(position, snap.as_ref())
    }

    /// Nearest points of up to `count` pieces of road on which the vehicle may stop, the nearest
    /// first. Empty without a map, or if there is none within [`crate::FARTHEST_M`].
    pub fn nearest(&self, at: Position, vehicle: Vehicle, count: usize) -> Vec<Waypoint> {
        let snaps = self.0.iter().flat_map(|roads| roads.network.nearest(at, vehicle, count));
        snaps.map(|snap| self.waypoint_of(at, Some(&snap))).collect()
    }

    pub(crate) fn snap(&self, at: Position, vehicle: Vehicle, motion: Motion) -> Option<Snap> {
        self.0.as_ref()?.network.snap(at, vehicle, motion)
    }

    fn waypoint_of(&self, position: Position, snap: Option<&Snap>) -> Waypoint {
        match self.map().zip(snap) {
            Some((map, snap)) => {
                let road = Some(RoadName::of(map.road(snap.arc)));
                Waypoint { position: snap.position, gap_m: snap.gap_m, road }
            }
            None => Waypoint { position, gap_m: 0.0, road: None },
        }
    }
}

impl OnRoads {
    pub(crate) fn pieces(&self, from: &Snap, to: &Snap, vehicle: Vehicle) -> Option<Vec<Piece>> {
        let (network, by) = (&self.network, self.weights(vehicle));
        let start = by.trip_end(network, from, Side::Start);
        network.search(by, &start, &by.trip_end(network, to, Side::Goal))
    }

    fn leg(&self, from: &Snap, to: &Snap, vehicle: Vehicle) -> Option<Leg> {
        let (network, pieces) = (&self.network, self.pieces(from, to, vehicle)?);
        if pieces.is_empty() {
            let road = RoadName::of(network.map.road(from.arc));
            return Some(Leg::straight(from.position, to.position, vehicle, Some(road)));
        }
        let (mut line, mut segments, mut arcs) = (vec![from.position], Vec::new(), Vec::new());
        for (number, piece) in pieces.iter().enumerate() {
            let first = line.len() - 1;
            arcs.push((piece.arc, first));
            line.extend(inner_points(network, *piece));
            let junction = network.map.junctions[network.map.head(piece.arc) as usize].position;
            line.push(if number + 1 == pieces.len() { to.position } else { junction });
            segments.extend(timed(&line[first..], seconds_of(self.weights(vehicle), *piece)));
        }
        let leg = Leg::of(line, segments);
        Some(Leg { steps: steps::along(network, &leg, &arcs, vehicle), ..leg })
    }
}

fn seconds_of(by: &Weights, Piece { arc, from, to }: Piece) -> f64 {
    let [from, to] = [from, to].map(|share| tenths(by.up_to(ArcPoint { arc, share })));
    f64::from(to - from) / 10.0
}

/// Points along the travelled part of an arc, without its two ends.
fn inner_points(network: &Network, piece: Piece) -> Vec<Position> {
    /// Distance in metres within which a point counts as an end of the travelled part.
    const SAME_M: f64 = 0.05;
    let whole_m = f64::from(network.map.link(piece.arc).length_m);
    let inside = piece.from * whole_m + SAME_M..piece.to * whole_m - SAME_M;
    let line = || network.map.line(piece.arc);
    let mut passed_m = 0.0;
    let points = line().zip(line().skip(1)).filter(|(from, to)| {
        passed_m += distance_m(*from, *to);
        inside.contains(&passed_m)
    });
    points.map(|(_, to)| to).collect()
}

/// Splits a line into segments, and divides `seconds` among them by their length.
fn timed(line: &[Position], seconds: f64) -> Vec<Segment> {
    let lengths: Vec<f64> = line.windows(2).map(|pair| distance_m(pair[0], pair[1])).collect();
    let (whole_m, count) = (lengths.iter().sum::<f64>(), lengths.len() as f64);
    let share = |metres| if whole_m > 0.0 { metres / whole_m } else { 1.0 / count };
    let segment = |distance_m| Segment { distance_m, duration_s: seconds * share(distance_m) };
    lengths.iter().copied().map(segment).collect()
}
