//! Finds the arcs of a route.
//!
//! Unlike a table of travel times, a route avoids needless turns, and turns around only if there is
//! no sensible other way. That needs a search from arc to arc (A*). The contraction hierarchy gives
//! the exact remaining weight without turns, so the search visits little more than the route
//! itself.

use crate::hierarchy::{CLOSED, WeightsToGoal};
use crate::network::Network;
use crate::weights::{TripEnd, Weights};
use domain::courier::Vehicle;
use std::cmp::Reverse;
use std::collections::{BinaryHeap, HashMap};

/// Least change of direction that counts as a turn, in degrees.
const TURN_DEGREES: i32 = 30;
/// Weight of a turn across oncoming traffic, in tenths of a second.
const ACROSS: u32 = 40;
/// Weight of a turn that does not cross oncoming traffic, in tenths of a second.
const ASIDE: u32 = 20;
/// Weight of turning around in a dead end, or with a bicycle.
const EASY_U_TURN: u32 = 100;
/// Weight of turning a motor vehicle around where the road goes on.
const U_TURN: u32 = 1_800;

/// Part of an arc, between two fractions of its length.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Piece {
    pub arc: u32,
    pub from: f64,
    pub to: f64,
}

/// Best known way to the end of an arc.
#[derive(Clone, Copy)]
struct Reached {
    weight: u64,
    /// Arc before this one on the best known path. `None` on the first arc.
    previous: Option<u32>,
    /// Fraction of the arc's length at which the path enters the arc.
    from: f64,
}

impl Network {
    /// Weight of a turn. It decides between routes, and is not part of their time.
    pub(crate) fn turn_weight(&self, from: u32, to: u32, vehicle: Vehicle) -> u32 {
        if to == from ^ 1 {
            let goes_on = self.graph.onward(&self.map, from, vehicle).any(|arc| arc != to);
            return match vehicle {
                Vehicle::Foot => 0,
                Vehicle::Scooter | Vehicle::Car if goes_on => U_TURN,
                Vehicle::Bicycle | Vehicle::Scooter | Vehicle::Car => EASY_U_TURN,
            };
        }
        let angle = self.angle(from, to);
        let is_bend = self.graph.exits.of(self.map.tail(to)).len() <= 2;
        if is_bend || angle.abs() < TURN_DEGREES || self.map.road(from).is_roundabout {
            return 0;
        }
        if vehicle != Vehicle::Foot && (angle > 0) == self.keeps_left { ACROSS } else { ASIDE }
    }

    /// Finds the best route. It is empty if both ends are the same. `None` if there is none.
    pub(crate) fn search(
        &self,
        by: &Weights,
        start: &TripEnd,
        goal: &TripEnd,
    ) -> Option<Vec<Piece>> {
        if start.position == goal.position {
            return Some(Vec::new());
        }
        // Weight, last piece and the arc before it.
        let mut best = start.along_one_arc(goal).map(|(weight, from, to)| {
            (u64::from(weight), Piece { arc: from.arc, from: from.share, to: to.share }, None)
        });
        let mut rest = WeightsToGoal::new(&self.hierarchy, &by.shortcuts, &goal.label);
        let mut reached: HashMap<u32, Reached> = HashMap::new();
        let mut queue = BinaryHeap::new();
        let mut next: Vec<(u32, Reached)> = Vec::new();
        next.extend(start.points.iter().map(|(point, before)| {
            let weight = u64::from(by.arcs[point.arc as usize] - before);
            (point.arc, Reached { weight, previous: None, from: point.share })
        }));
        loop {
            for (arc, way) in next.drain(..) {
                let rest = rest.at(self.graph.arrival[arc as usize]);
                if rest < CLOSED && reached.get(&arc).is_none_or(|old| way.weight < old.weight) {
                    reached.insert(arc, way);
                    queue.push(Reverse((way.weight + u64::from(rest), way.weight, arc)));
                }
            }
            let Some(Reverse((at_least, weight, arc))) = queue.pop() else { break };
            if best.is_some_and(|(best, ..)| best <= at_least) {
                break;
            }
            if reached[&arc].weight < weight {
                continue;
            }
            for onto in self.graph.onward(&self.map, arc, by.vehicle) {
                let turned = weight + u64::from(self.turn_weight(arc, onto, by.vehicle));
                for (point, before) in goal.points.iter().filter(|(point, _)| point.arc == onto) {
                    let whole = turned + u64::from(*before);
                    if best.is_none_or(|(best, ..)| whole < best) {
                        let last = Piece { arc: onto, from: 0.0, to: point.share };
                        best = Some((whole, last, Some(arc)));
                    }
                }
                let weight = turned + u64::from(by.arcs[onto as usize]);
                next.push((onto, Reached { weight, previous: Some(arc), from: 0.0 }));
            }
        }
        let (_, last, mut previous) = best?;
        let mut pieces = vec![last];
        while let Some(arc) = previous {
            pieces.push(Piece { arc, from: reached[&arc].from, to: 1.0 });
            previous = reached[&arc].previous;
        }
        pieces.retain(|piece| piece.from < piece.to);
        pieces.reverse();
        Some(pieces)
    }
}
