//! Weights of the arcs for one vehicle.
//!
//! The low bits of a weight are a time in tenths of a second. The high bits count how often a trip
//! enters roads that are open only for reaching a place on them. So the best trip enters as few of
//! them as possible, and its time can still be read from its weight.

use crate::hierarchy::{CLOSED, Label, Shortcuts, Side};
use crate::network::Network;
use crate::snap::{ArcPoint, Snap};
use domain::courier::Vehicle;
use domain::position::Position;
use std::collections::BTreeMap;

/// Weight of entering a private road. As a time, this is more than 19 days.
const ENTERING: u32 = 1 << 24;
/// Longest time of one arc in tenths of a second, which is more than a day.
const LONGEST: f64 = 1e6;

/// Extracts the travel time from a routing weight, in tenths of a second.
pub(crate) fn tenths(weight: u32) -> u32 {
    weight % ENTERING
}

/// Measured time of some arcs, in percent of their usual time.
pub(crate) type Percents = BTreeMap<u32, u16>;

/// Time of an arc without live speeds, in seconds. The arc must be open.
pub(crate) fn usual_s(network: &Network, arc: u32, vehicle: Vehicle) -> f64 {
    let (map, link) = (&network.map, network.map.link(arc));
    let moving = f64::from(link.length_m) * 3.6 / f64::from(map.km_per_h(arc, vehicle));
    let at_the_end = map.junctions[map.head(arc) as usize].delay_s;
    moving + f64::from(link.delay_s) + f64::from(at_the_end)
}

#[derive(Debug)]
pub(crate) struct Weights {
    pub vehicle: Vehicle,
    pub percents: Percents,
    /// Weight of each arc.
    pub arcs: Vec<u32>,
    pub shortcuts: Shortcuts,
}

/// Start or goal of trips, ready for searches.
#[derive(Debug)]
pub(crate) struct TripEnd {
    pub position: Position,
    /// Points on arcs, each with its weight from the beginning of the arc.
    pub points: Vec<(ArcPoint, u32)>,
    pub label: Label,
}

impl Weights {
    pub(crate) fn new(network: &Network, vehicle: Vehicle, percents: Percents) -> Self {
        let Network { map, graph, .. } = network;
        let is_private = |arc| map.road(arc).ends_only.has(vehicle);
        let enters = |arc| {
            let mut arriving = graph.exits.of(map.tail(arc)).iter().map(|exit| exit ^ 1);
            map.junctions[map.tail(arc) as usize].ends_only.has(vehicle)
                || (is_private(arc)
                    && arriving.any(|it| map.is_open(it, vehicle) && !is_private(it)))
        };
        let weight = |arc| {
            if !map.is_open(arc, vehicle) {
                return CLOSED;
            }
            let percent = percents.get(&arc).map_or(100.0, |percent| f64::from(*percent));
            let tenths = (usual_s(network, arc, vehicle) * percent / 10.0).round().min(LONGEST);
            (tenths as u32).max(1) + u32::from(enters(arc)) * ENTERING
        };
        let arcs: Vec<u32> = map.arcs().map(weight).collect();
        let of_edge = |(node, arc)| match graph.may_leave(map, node, arc, vehicle) {
            true => arcs[arc as usize],
            false => CLOSED,
        };
        let edges: Vec<u32> = graph.all_edges().map(of_edge).collect();
        Self { vehicle, percents, shortcuts: network.hierarchy.shortcuts(&edges), arcs }
    }

    /// Weight from the beginning of an arc to a point on it.
    pub(crate) fn up_to(&self, ArcPoint { arc, share }: ArcPoint) -> u32 {
        let whole = self.arcs[arc as usize];
        let entering = if share > 0.0 { whole - tenths(whole) } else { 0 };
        entering + (f64::from(tenths(whole)) * share).round() as u32
    }

    /// Nodes of the road graph next to a place, each with the weight of the trip from or to the
    /// place.
    pub(crate) fn nodes(&self, network: &Network, snap: &Snap, side: Side) -> Vec<(u32, u32)> {
        let Network { map, graph, .. } = network;
        let mut nodes = Vec::new();
        for point in snap.points(side) {
            let (arc, before) = (point.arc, self.up_to(*point));
            match side {
                Side::Start => {
                    nodes.push((graph.arrival[arc as usize], self.arcs[arc as usize] - before));
                }
                Side::Goal => {
                    nodes.extend(graph.entrances(map, arc, self.vehicle).map(|it| (it, before)));
                }
            }
        }
        nodes
    }

    pub(crate) fn trip_end(&self, network: &Network, snap: &Snap, side: Side) -> TripEnd {
        let nodes = self.nodes(network, snap, side);
        TripEnd {
            position: snap.position,
            points: snap.points(side).iter().map(|point| (*point, self.up_to(*point))).collect(),
            label: network.hierarchy.label(&self.shortcuts, side, &nodes),
        }
    }
}

impl TripEnd {
    /// Best trip to a goal without leaving one arc: the trip's weight, start and end. `None` if
    /// there is no such trip.
    pub(crate) fn along_one_arc(&self, goal: &Self) -> Option<(u32, ArcPoint, ArcPoint)> {
        let pairs =
            self.points.iter().flat_map(|from| goal.points.iter().map(move |to| (from, to)));
        let ahead =
            pairs.filter(|((from, _), (to, _))| from.arc == to.arc && from.share <= to.share);
        let trips = ahead.map(|((from, before), (to, after))| (after - before, *from, *to));
        trips.min_by_key(|(weight, ..)| *weight)
    }

    /// Weight of the best trip to a goal: either directly along one arc, or `through_junctions`,
    /// the weight of the best trip that passes a junction.
    pub(crate) fn weight_to(&self, goal: &Self, through_junctions: u32) -> u32 {
        if self.position == goal.position {
            return 0;
        }
        self.along_one_arc(goal).map_or(CLOSED, |(weight, ..)| weight).min(through_junctions)
    }
}
