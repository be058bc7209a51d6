//! The prepared roads of a city: everything that takes long to compute from an extract.

use domain::courier::Vehicle;
use domain::position::Position;
use serde::{Deserialize, Serialize};

/// All vehicles, in the order of [`slot`].
pub(crate) const VEHICLES: [Vehicle; 4] =
    [Vehicle::Foot, Vehicle::Bicycle, Vehicle::Scooter, Vehicle::Car];

/// Index of a vehicle in arrays with a value for each.
pub(crate) fn slot(vehicle: Vehicle) -> usize {
    match vehicle {
        Vehicle::Foot => 0,
        Vehicle::Bicycle => 1,
        Vehicle::Scooter => 2,
        Vehicle::Car => 3,
    }
}

/// Set of vehicles.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Vehicles(u8);

impl Vehicles {
    pub(crate) fn matching(mut test: impl FnMut(Vehicle) -> bool) -> Self {
        Self(VEHICLES.into_iter().filter(|it| test(*it)).map(|it| 1 << slot(it)).sum())
    }

    pub(crate) fn has(self, vehicle: Vehicle) -> bool {
        self.0 & (1 << slot(vehicle)) != 0
    }

    pub(crate) fn is_empty(self) -> bool {
        self.0 == 0
    }
}

/// Kind of road. Roads for cars come first, the more important ones before the others.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum RoadClass {
    /// Motorway.
    Motorway,
    /// Fast road below the standard of a motorway.
    Trunk,
    /// Main road.
    Main,
    /// Street in a quarter, or minor road.
    Street,
    /// Access to a building or a car park.
    Service,
    /// Road through fields or woods.
    Track,
    /// Path for bicycles.
    Cycleway,
    /// Pavement, footpath or pedestrian street.
    Footway,
    /// Stairs.
    Steps,
    /// Ferry.
    Ferry,
}

/// Properties of an OpenStreetMap way, which all its links share.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Road {
    /// Empty if the road has no name.
    pub name: String,
    /// Number on signs, such as `A 28`. Empty if there is none.
    pub reference: String,
    pub class: RoadClass,
    pub is_ramp: bool,
    pub is_roundabout: bool,
    /// Whether a bicycle has to be pushed.
    pub is_pushed: bool,
    /// Speed of each vehicle, forwards and backwards. Zero where it is not allowed.
    pub km_per_h: [[f32; 4]; 2],
    /// Vehicles that may use the road only to reach or leave a place on it.
    pub ends_only: Vehicles,
}

/// Point at which roads meet or end, or at which a barrier stands.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Junction {
    pub position: Position,
    /// Usual wait at a traffic signal.
    pub delay_s: u8,
    /// Vehicles that may pass only to reach or leave a place behind it, as at a private gate.
    pub ends_only: Vehicles,
}

/// Piece of road between two junctions. Link `n` has the arcs `2n` (forwards) and `2n + 1`.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Link {
    /// Junctions at the start and at the end.
    pub ends: [u32; 2],
    pub road: u32,
    /// Index of the first and of the last point in [`RoadMap::points`].
    pub points: [u32; 2],
    pub length_m: f32,
    /// Usual wait at traffic signals between the junctions, or for a ferry.
    pub delay_s: u16,
}

/// Turn from one arc into another that some vehicles must not make.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct BannedTurn {
    pub from: u32,
    pub to: u32,
    pub vehicles: Vehicles,
}

/// Numbers of things that an import used or left out.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportCounts {
    /// Junctions, including dead ends.
    pub junctions: usize,
    /// Pieces of road between two junctions.
    pub links: usize,
    /// Total length of the roads.
    pub length_km: usize,
    /// Gates, bollards and the like that stop some vehicle.
    pub barriers: usize,
    /// Turn restrictions that routes obey.
    pub restrictions: usize,
    /// Turn restrictions that are incomplete, depend on the time or lead over several roads.
    pub skipped_restrictions: usize,
    /// Roads with points that are missing in the extract. Their other parts are used.
    pub cut_roads: usize,
    /// Speed limits that could not be read. The usual speed of the road applies.
    pub unreadable_limits: usize,
}

/// The prepared roads of a city. [`crate::TravelTimes::on`] makes them ready for use.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RoadMap {
    pub(crate) counts: ImportCounts,
    /// Whether traffic keeps left. `None` if the extract does not show it.
    pub(crate) keeps_left: Option<bool>,
    /// Whether most speed limits are in miles per hour.
    pub(crate) uses_miles: bool,
    pub(crate) roads: Vec<Road>,
    pub(crate) junctions: Vec<Junction>,
    pub(crate) links: Vec<Link>,
    /// Points that give the shape of all road pieces (links), one link after the other.
    pub(crate) points: Vec<Position>,
    /// Turns that some vehicles must not make, sorted by the arcs that they lead from and to.
    pub(crate) bans: Vec<BannedTurn>,
    /// Nodes of the [`crate::graph::Graph`], from the least to the most important.
    pub(crate) order: Vec<u32>,
    /// For each road, the vehicles whose trips do not end on it. In a file this list follows the
    /// other fields. Empty if the file has format 1.
    #[serde(skip)]
    pub(crate) no_stops: Vec<Vehicles>,
    /// True if the roads are not from OpenStreetMap.
    #[serde(skip)]
    pub(crate) is_invented: bool,
    /// Checksum of the file.
    #[serde(skip)]
    pub(crate) checksum: u32,
}

impl RoadMap {
    /// Numbers of things that the import used or left out.
    pub fn counts(&self) -> ImportCounts {
        self.counts
    }

    /// Identifier of this version of the road map: its checksum in hexadecimal.
    pub fn name(&self) -> String {
        format!("{:08x}", self.checksum)
    }

    /// Whether traffic keeps left, as roundabouts show. `None` if there are too few of them.
    pub fn keeps_left(&self) -> Option<bool> {
        self.keeps_left
    }

    /// True if the file is from a release that did not read tunnels, bridges, ways in buildings and
    /// compulsory cycle paths. It works, but should be made again.
    pub fn is_outdated(&self) -> bool {
        self.no_stops.is_empty()
    }

    /// Marks the roads as invented, so that OpenStreetMap gets no credit for them.
    pub fn invented(self) -> Self {
        Self { is_invented: true, ..self }
    }

    /// Credit that must be shown with routes. `None` for invented roads.
    pub fn attribution(&self) -> Option<&'static str> {
        (!self.is_invented).then_some(crate::ATTRIBUTION)
    }

    /// Positions of all junctions and dead ends.
    pub fn junction_positions(&self) -> impl Iterator<Item = Position> + '_ {
        self.junctions.iter().map(|junction| junction.position)
    }

    pub(crate) fn arcs(&self) -> std::ops::Range<u32> {
        0..2 * self.links.len() as u32
    }

    pub(crate) fn link(&self, arc: u32) -> &Link {
        &self.links[arc as usize / 2]
    }

    pub(crate) fn road(&self, arc: u32) -> &Road {
        &self.roads[self.link(arc).road as usize]
    }

    /// Junction at which an arc begins.
    pub(crate) fn tail(&self, arc: u32) -> u32 {
        self.link(arc).ends[arc as usize % 2]
    }

    /// Junction at which an arc ends.
    pub(crate) fn head(&self, arc: u32) -> u32 {
        self.tail(arc ^ 1)
    }

    /// Usual speed. Zero if the vehicle must not use the arc.
    pub(crate) fn km_per_h(&self, arc: u32, vehicle: Vehicle) -> f32 {
        self.road(arc).km_per_h[arc as usize % 2][slot(vehicle)]
    }

    pub(crate) fn is_open(&self, arc: u32, vehicle: Vehicle) -> bool {
        self.km_per_h(arc, vehicle) > 0.0
    }

    /// True if a vehicle can stop on an arc to reach a door.
    pub(crate) fn may_stop(&self, arc: u32, vehicle: Vehicle) -> bool {
        match self.no_stops.get(self.link(arc).road as usize) {
            Some(no_stop) => !no_stop.has(vehicle),
            None => self.road(arc).class != RoadClass::Motorway,
        }
    }

    /// Points along a directed road piece (arc), in the direction of travel.
    pub(crate) fn line(&self, arc: u32) -> impl Iterator<Item = Position> + '_ {
        let [first, last] = self.link(arc).points;
        let index = move |step| if arc.is_multiple_of(2) { first + step } else { last - step };
        (0..=last - first).map(move |step| self.points[index(step) as usize])
    }
}
