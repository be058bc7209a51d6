//! A map with everything that is derived from it and does not depend on speeds.

use crate::geometry::{angle, first_bearing, reversed};
use crate::graph::Graph;
use crate::hierarchy::Hierarchy;
use crate::map::{RoadMap, VEHICLES, Vehicles, slot};
use crate::snap::Grid;
use domain::country::{Country, Distances};

#[derive(Debug)]
pub(crate) struct Network {
    pub map: RoadMap,
    pub graph: Graph,
    pub hierarchy: Hierarchy,
    pub grid: Grid,
    /// For each arc, the vehicles that can begin and end a trip on it.
    pub connected: Vec<Vehicles>,
    /// For each arc, the direction in which it begins, in degrees clockwise from north.
    pub bearings: Vec<u16>,
    pub keeps_left: bool,
    pub uses_miles: bool,
}

impl Network {
    pub(crate) fn new(map: RoadMap, country: Option<&str>) -> Self {
        let graph = Graph::of(&map);
        let connected = VEHICLES.map(|vehicle| graph.connected_arcs(&map, vehicle));
        let vehicles = |arc: u32| Vehicles::matching(|it| connected[slot(it)][arc as usize]);
        let country = country.and_then(Country::of);
        let by_country = country.is_some_and(|it| it.keeps_left);
        Self {
            hierarchy: Hierarchy::new(&graph, &map.order),
            grid: Grid::of(&map),
            connected: map.arcs().map(vehicles).collect(),
            bearings: map.arcs().map(|arc| first_bearing(map.line(arc))).collect(),
            keeps_left: map.keeps_left.unwrap_or(by_country),
            uses_miles: country.map_or(map.uses_miles, |it| it.distances != Distances::Metres),
            graph,
            map,
        }
    }

    /// Direction in which an arc ends.
    pub(crate) fn last_bearing(&self, arc: u32) -> u16 {
        reversed(self.bearings[arc as usize ^ 1])
    }

    /// Change of direction between two arcs in degrees, positive to the right.
    pub(crate) fn angle(&self, from: u32, to: u32) -> i32 {
        angle(self.last_bearing(from), self.bearings[to as usize])
    }
}
