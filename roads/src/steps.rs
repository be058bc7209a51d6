//! Divides a leg into steps, with one step for each decision that a courier has to make.

use crate::geometry::{first_bearing, reversed};
use crate::map::{Road, RoadClass};
use crate::network::Network;
use crate::route::{Leg, Segment};
use domain::courier::Vehicle;
use domain::position::Position;
use std::ops::RangeInclusive;

/// Change of direction in degrees below which a road simply goes on.
const ONWARD: i32 = 30;
/// Change of direction in degrees below which a branch belongs to a fork.
const BRANCH: i32 = 45;
/// Change of direction in degrees from which a turn is no longer slight.
const CORNER: i32 = 60;

/// Action at the beginning of a step. The names are those of OSRM.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Maneuver {
    /// Begin the leg.
    Depart,
    /// Turn into another road.
    Turn,
    /// Go on where the road changes its name.
    NewName,
    /// Turn to stay on the same road, or turn around.
    Continue,
    /// Join a fast road from a ramp.
    Merge,
    /// Take the ramp to a fast road.
    OnRamp,
    /// Leave a fast road.
    OffRamp,
    /// Keep to one side where the road divides.
    Fork,
    /// Turn where the road ends at another.
    EndOfRoad,
    /// Go through a roundabout.
    Roundabout {
        /// Exit to take, from 1. `None` if the leg ends in the roundabout.
        exit: Option<u8>,
    },
    /// Leave the roundabout in which the leg began.
    ExitRoundabout,
    /// Board a ferry.
    Ferry,
    /// End the leg.
    Arrive,
}

impl Maneuver {
    /// Value of `type` in OSRM's answers.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Depart => "depart",
            Self::Turn => "turn",
            Self::NewName => "new name",
            Self::Continue => "continue",
            Self::Merge => "merge",
            Self::OnRamp => "on ramp",
            Self::OffRamp => "off ramp",
            Self::Fork => "fork",
            Self::EndOfRoad => "end of road",
            Self::Roundabout { .. } => "roundabout",
            Self::ExitRoundabout => "exit roundabout",
            Self::Ferry => "notification",
            Self::Arrive => "arrive",
        }
    }
}

/// Direction of a maneuver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Modifier {
    /// Change of direction of less than 20 degrees.
    Straight,
    /// Turn of 20 to 59 degrees to the right.
    SlightRight,
    /// Turn of 60 to 119 degrees to the right.
    Right,
    /// Turn of 120 to 169 degrees to the right.
    SharpRight,
    /// Turn of 170 degrees or more.
    UTurn,
    /// Turn of 120 to 169 degrees to the left.
    SharpLeft,
    /// Turn of 60 to 119 degrees to the left.
    Left,
    /// Turn of 20 to 59 degrees to the left.
    SlightLeft,
}

impl Modifier {
    fn of(angle: i32) -> Self {
        match angle {
            -19..20 => Self::Straight,
            20..60 => Self::SlightRight,
            60..120 => Self::Right,
            120..170 => Self::SharpRight,
            -59..-19 => Self::SlightLeft,
            -119..-59 => Self::Left,
            -169..-119 => Self::SharpLeft,
            _ => Self::UTurn,
        }
    }

    fn slight(is_left: bool) -> Self {
        if is_left { Self::SlightLeft } else { Self::SlightRight }
    }

    pub(crate) fn is_left(self) -> bool {
        matches!(self, Self::SlightLeft | Self::Left | Self::SharpLeft)
    }

    /// Value of `modifier` in OSRM's answers.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Straight => "straight",
            Self::SlightRight => "slight right",
            Self::Right => "right",
            Self::SharpRight => "sharp right",
            Self::UTurn => "uturn",
            Self::SharpLeft => "sharp left",
            Self::Left => "left",
            Self::SlightLeft => "slight left",
        }
    }
}

/// Way of moving during a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// On foot.
    Walking,
    /// On a bicycle.
    Cycling,
    /// On foot, with a bicycle.
    PushingBike,
    /// By scooter or car.
    Driving,
    /// On a ferry.
    Ferry,
}

impl Mode {
    fn of(vehicle: Vehicle, road: Option<&Road>) -> Self {
        match vehicle {
            _ if road.is_some_and(|road| road.class == RoadClass::Ferry) => Self::Ferry,
            Vehicle::Foot => Self::Walking,
            Vehicle::Bicycle if road.is_some_and(|road| road.is_pushed) => Self::PushingBike,
            Vehicle::Bicycle => Self::Cycling,
            Vehicle::Scooter | Vehicle::Car => Self::Driving,
        }
    }

    /// Value of `mode` in OSRM's answers.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Walking => "walking",
            Self::Cycling => "cycling",
            Self::PushingBike => "pushing bike",
            Self::Driving => "driving",
            Self::Ferry => "ferry",
        }
    }
}

/// Name, number and kind of a road, as used in directions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RoadName {
    /// Name of the road. Empty if it has none.
    pub name: String,
    /// Number on signs, such as `A 28`. Empty if there is none.
    pub reference: String,
    /// Kind of road.
    pub class: RoadClass,
    /// Whether it is a ramp or a slip road.
    pub is_ramp: bool,
}

impl RoadName {
    pub(crate) fn of(road: &Road) -> Self {
        let Road { name, reference, class, is_ramp, .. } = road;
        Self { name: name.clone(), reference: reference.clone(), class: *class, is_ramp: *is_ramp }
    }

    /// Name of the road, or else its number on signs. Empty if it has neither.
    pub fn label(&self) -> &str {
        if self.name.is_empty() { &self.reference } else { &self.name }
    }
}

/// Junction that a step passes, or an end of its leg.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Intersection {
    /// Coordinates of the junction, or of the end of the leg.
    pub position: Position,
    /// Roads that meet, clockwise from north: the direction in which each leaves, and whether the
    /// vehicle may take it.
    pub roads: Vec<(u16, bool)>,
    /// Index of the road by which the route arrives. `None` at the departure.
    pub arrives_by: Option<usize>,
    /// Index of the road by which the route leaves. `None` at the arrival.
    pub leaves_by: Option<usize>,
}

/// A maneuver and the way to the next one.
#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    /// Action that the courier takes at the beginning of the step.
    pub maneuver: Maneuver,
    /// Direction of the maneuver, such as left. `None` at the departure and the arrival.
    pub modifier: Option<Modifier>,
    /// Direction before the maneuver in degrees, clockwise from north. Zero at the departure.
    pub bearing_before: u16,
    /// Direction after the maneuver. Zero at the arrival.
    pub bearing_after: u16,
    /// Road after the maneuver. `None` if the leg is estimated as a straight line.
    pub road: Option<RoadName>,
    /// Way of moving during the step, such as walking or cycling.
    pub mode: Mode,
    /// Indices of the step's points in [`Leg::line`]. The arrival has one point.
    pub points: RangeInclusive<usize>,
    /// Length in metres.
    pub distance_m: f64,
    /// Time in seconds.
    pub duration_s: f64,
    /// Junctions that the step passes, beginning with the one at which its maneuver happens.
    pub intersections: Vec<Intersection>,
}

fn departure(leg: &Leg, road: Option<RoadName>, mode: Mode) -> Step {
    let bearing = first_bearing(leg.line.iter().copied());
    let (position, roads) = (leg.line[0], vec![(bearing, true)]);
    Step {
        maneuver: Maneuver::Depart,
        modifier: None,
        bearing_before: 0,
        bearing_after: bearing,
        road,
        mode,
        points: 0..=0,
        distance_m: 0.0,
        duration_s: 0.0,
        intersections: vec![Intersection { position, roads, arrives_by: None, leaves_by: Some(0) }],
    }
}

/// Appends the arrival to a leg's steps, and extends each step to the beginning of the next.
fn finished(leg: &Leg, mut steps: Vec<Step>, road: Option<RoadName>, mode: Mode) -> Vec<Step> {
    let mut end = leg.line.len() - 1;
    let back = first_bearing(leg.line.iter().rev().copied());
    let (position, roads) = (leg.line[end], vec![(back, true)]);
    steps.push(Step {
        maneuver: Maneuver::Arrive,
        bearing_before: reversed(back),
        bearing_after: 0,
        points: end..=end,
        intersections: vec![Intersection { position, roads, arrives_by: Some(0), leaves_by: None }],
        ..departure(leg, road, mode)
    });
    for step in steps.iter_mut().rev() {
        let start = *step.points.start();
        Segment { distance_m: step.distance_m, duration_s: step.duration_s } =
            Segment::sum(&leg.segments[start..end]);
        (step.points, end) = (start..=end, start);
    }
    steps
}

/// Steps of a leg that passes no junction.
pub(crate) fn straight(leg: &Leg, vehicle: Vehicle, road: Option<RoadName>) -> Vec<Step> {
    let mode = Mode::of(vehicle, None);
    finished(leg, vec![departure(leg, road.clone(), mode)], road, mode)
}

/// Steps of a leg on roads. Each arc comes with the index of its first point in the line.
pub(crate) fn along(network: &Network, leg: &Leg, arcs: &[(u32, usize)], by: Vehicle) -> Vec<Step> {
    let name = |arc| Some(RoadName::of(network.map.road(arc)));
    let mode = |arc| Mode::of(by, Some(network.map.road(arc)));
    let (first, last) = (arcs[0].0, arcs[arcs.len() - 1].0);
    let (mut steps, mut step) = (Vec::new(), departure(leg, name(first), mode(first)));
    let mut exits_passed = 0_u8;
    for pair in arcs.windows(2) {
        let ((from, _), (to, point)) = (pair[0], pair[1]);
        let turn = Turn { network, vehicle: by, from, to };
        let in_circle = step.maneuver == Maneuver::Roundabout { exit: None };
        let decision = match (turn.road(from).is_roundabout, turn.road(to).is_roundabout) {
            (true, true) => {
                exits_passed = exits_passed.saturating_add(u8::from(turn.passes_an_exit()));
                None
            }
            (true, false) if in_circle => {
                step.maneuver = Maneuver::Roundabout { exit: Some(exits_passed.saturating_add(1)) };
                (step.road, step.mode) = (name(to), mode(to));
                None
            }
            (true, false) => Some((Maneuver::ExitRoundabout, Modifier::of(turn.angle(to)))),
            (false, true) => {
                exits_passed = 0;
                Some((Maneuver::Roundabout { exit: None }, Modifier::of(turn.angle(to))))
            }
            (false, false) => turn.decision(&step),
        };
        if let Some((maneuver, modifier)) = decision {
            let next = Step {
                maneuver,
                modifier: Some(modifier),
                bearing_before: network.last_bearing(from),
                bearing_after: network.bearings[to as usize],
                road: name(to),
                mode: mode(to),
                points: point..=point,
                distance_m: 0.0,
                duration_s: 0.0,
                intersections: Vec::new(),
            };
            steps.push(std::mem::replace(&mut step, next));
        }
        if decision.is_some() || turn.exits().len() > 2 {
            step.intersections.push(turn.intersection(leg.line[point]));
        }
    }
    steps.push(step);
    finished(leg, steps, name(last), mode(last))
}

/// Passage of a route through a junction.
struct Turn<'a> {
    network: &'a Network,
    vehicle: Vehicle,
    from: u32,
    to: u32,
}

impl Turn<'_> {
    fn road(&self, arc: u32) -> &Road {
        self.network.map.road(arc)
    }

    fn angle(&self, to: u32) -> i32 {
        self.network.angle(self.from, to)
    }

    fn exits(&self) -> &[u32] {
        self.network.graph.exits.of(self.network.map.tail(self.to))
    }

    fn allowed(&self) -> impl Iterator<Item = u32> {
        self.network.graph.onward(&self.network.map, self.from, self.vehicle)
    }

    /// Other arcs at the junction that the courier could take by mistake. Driveways and footpaths
    /// count only if the route itself continues on such a minor road.
    fn rivals(&self) -> impl Iterator<Item = u32> {
        let is_minor = |arc| self.road(arc).class >= RoadClass::Service;
        let others = self.allowed().filter(|arc| ![self.to, self.from ^ 1].contains(arc));
        others.filter(move |arc| is_minor(self.to) || !is_minor(*arc))
    }

    fn passes_an_exit(&self) -> bool {
        let mut roads = self.allowed().map(|arc| self.road(arc));
        roads.any(|road| !road.is_roundabout && road.class < RoadClass::Cycleway)
    }

    /// Maneuver outside of roundabouts. `None` if the current step simply goes on.
    fn decision(&self, current: &Step) -> Option<(Maneuver, Modifier)> {
        let (before, after) = (self.road(self.from), self.road(self.to));
        let (angle, mode) = (self.angle(self.to), Mode::of(self.vehicle, Some(after)));
        let modifier = Modifier::of(angle);
        if self.to == self.from ^ 1 {
            return Some((Maneuver::Continue, Modifier::UTurn));
        }
        if mode != current.mode {
            return Some((
                if mode == Mode::Ferry { Maneuver::Ferry } else { Maneuver::Turn },
                modifier,
            ));
        }
        let straightest = self.rivals().min_by_key(|arc| self.angle(*arc).abs());
        let side = Modifier::slight(angle < straightest.map_or(0, |arc| self.angle(arc)));
        let is_fast = |road: &Road| road.class <= RoadClass::Trunk;
        match (before.is_ramp, after.is_ramp) {
            (false, true) if is_fast(before) && straightest.is_some() => {
                return Some((Maneuver::OffRamp, side));
            }
            (false, true) if is_fast(after) && !is_fast(before) => {
                return Some((Maneuver::OnRamp, modifier));
            }
            (true, false) if is_fast(after) && angle.abs() < CORNER => {
                return Some((Maneuver::Merge, Modifier::slight(!self.network.keeps_left)));
            }
            _ => {}
        }
        let name = RoadName::of(after);
        let is_named = !name.label().is_empty();
        let is_same =
            is_named && current.road.as_ref().is_some_and(|it| it.label() == name.label());
        let is_straightest = straightest.is_none_or(|arc| self.angle(arc).abs() > angle.abs());
        let is_branch = |arc: u32| {
            let rival = self.road(arc);
            let is_lesser =
                is_same || rival.class > after.class || (rival.is_ramp && !after.is_ramp);
            self.angle(arc).abs() < BRANCH && !(is_straightest && is_lesser)
        };
        if angle.abs() < BRANCH && straightest.is_some_and(is_branch) {
            return Some((Maneuver::Fork, side));
        }
        let limit = if is_same || straightest.is_none() { CORNER } else { ONWARD };
        if self.exits().len() <= 2 || (is_straightest && angle.abs() < limit) {
            let maneuver = if angle.abs() < CORNER { Maneuver::NewName } else { Maneuver::Turn };
            return (is_named && !is_same).then_some((maneuver, modifier));
        }
        let ends = self.exits().iter().all(|arc| self.angle(*arc).abs() >= CORNER);
        let maneuver = match (is_same, ends) {
            (true, _) => Maneuver::Continue,
            (false, true) => Maneuver::EndOfRoad,
            (false, false) => Maneuver::Turn,
        };
        Some((maneuver, modifier))
    }

    fn intersection(&self, position: Position) -> Intersection {
        let bearing = |arc: u32| self.network.bearings[arc as usize];
        let mut arcs = self.exits().to_vec();
        arcs.sort_by_key(|arc| bearing(*arc));
        let may_take =
            |arc| arc == self.to || (arc != self.from ^ 1 && self.allowed().any(|it| it == arc));
        Intersection {
            position,
            roads: arcs.iter().map(|arc| (bearing(*arc), may_take(*arc))).collect(),
            arrives_by: arcs.iter().position(|arc| *arc == self.from ^ 1),
            leaves_by: arcs.iter().position(|arc| *arc == self.to),
        }
    }
}
