//! Lengths of trips, for offers, pay and fees.

use crate::estimate;
use crate::geometry::distance_m;
use crate::search::Piece;
use crate::snap::{Motion, Snap};
use crate::times::TravelTimes;
use domain::courier::Vehicle;
use domain::position::Position;

/// Metres by which a car must get closer to the doors than a bicycle, for its route to count.
const CLOSER_M: f64 = 100.0;

/// Start and goal of a trip on the roads of one vehicle.
struct RoadEnds {
    vehicle: Vehicle,
    start: Snap,
    goal: Snap,
}

impl RoadEnds {
    /// Metres between the road and the two positions.
    fn gaps_m(&self) -> f64 {
        self.start.gap_m + self.goal.gap_m
    }
}

impl TravelTimes {
    /// Length in metres of the way between two doors, whoever rides it: the route of a bicycle, or
    /// that of a car where no bicycle gets. It is the [`estimate`] if there is no route.
    pub fn delivery_m(&self, from: Position, to: Position) -> f64 {
        let ends = |vehicle| self.road_ends(from, Motion::Stopped, to, vehicle);
        let by_bicycle = ends(Vehicle::Bicycle);
        let to_beat_m = by_bicycle.as_ref().map_or(f64::MAX, |it| it.gaps_m() - CLOSER_M);
        let by_car = if to_beat_m > 0.0 { ends(Vehicle::Car) } else { None };
        self.length_m(from, to, by_car.filter(|it| it.gaps_m() < to_beat_m).or(by_bicycle))
    }

    /// Length in metres of a courier's way to a door. It is the [`estimate`] if there is no route.
    pub fn approach_m(&self, from: Position, to: Position, vehicle: Vehicle) -> f64 {
        self.length_m(from, to, self.road_ends(from, Motion::Unknown, to, vehicle))
    }

    fn road_ends(
        &self,
        from: Position,
        motion: Motion,
        to: Position,
        vehicle: Vehicle,
    ) -> Option<RoadEnds> {
        let start = self.snap(from, vehicle, motion)?;
        Some(RoadEnds { vehicle, start, goal: self.snap(to, vehicle, Motion::Stopped)? })
    }

    fn length_m(&self, from: Position, to: Position, ends: Option<RoadEnds>) -> f64 {
        // Places that are closer to each other than to the road, as in one yard, need no road.
        let ends = ends.filter(|it| distance_m(from, to) > it.start.gap_m.min(it.goal.gap_m));
        let on_roads = self.0.as_ref().zip(ends).and_then(|(roads, ends)| {
            let pieces = roads.pieces(&ends.start, &ends.goal, ends.vehicle)?;
            let map = &roads.network.map;
            let metres = |it: &Piece| f64::from(map.link(it.arc).length_m) * (it.to - it.from);
            Some(pieces.iter().map(metres).sum::<f64>() + ends.gaps_m())
        });
        on_roads.unwrap_or_else(|| estimate::distance_m(from, to))
    }
}
