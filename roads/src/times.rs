//! Travel times between places, on roads or estimated from the straight line.

use crate::estimate;
use crate::hierarchy::{CLOSED, Side};
use crate::map::{RoadMap, VEHICLES, slot};
use crate::network::Network;
use crate::snap::Motion;
use crate::weights::{Percents, TripEnd, Weights, tenths};
use domain::courier::Vehicle;
use domain::position::Position;
use quick_cache::sync::Cache;
use std::sync::Arc;

/// Starts and goals that are cached for one vehicle: in a town, and at most. Each takes about 2 KB.
const CACHED_ENDS: usize = 8_192;
const MOST_CACHED_ENDS: usize = 65_536;
/// Starts and goals for each courier, so that those of a round of planning last until the next.
const ENDS_A_COURIER: usize = 8;

/// Travel times on one map with one set of speeds. It never changes, and is cheap to clone. The
/// default has no map and answers with the [`estimate`].
#[derive(Clone, Default)]
pub struct TravelTimes(pub(crate) Option<Arc<OnRoads>>);

pub(crate) struct OnRoads {
    pub network: Arc<Network>,
    vehicles: [Arc<VehicleTimes>; 4],
    version: u64,
}

struct VehicleTimes {
    weights: Weights,
    /// Cache of positions that were prepared as the start or goal of trips. The value is `None` for
    /// a position without a road nearby.
    ends: Cache<(Position, Side), Option<Arc<TripEnd>>>,
}

/// Position that is prepared for many trips with one vehicle. Cheap to clone.
#[derive(Clone, Debug)]
pub struct Place {
    position: Position,
    vehicle: Vehicle,
    version: u64,
    /// Search data of the place as a start and as a goal of trips. `None` if no road is near.
    ends: Option<Arc<[TripEnd; 2]>>,
}

impl std::fmt::Debug for TravelTimes {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("TravelTimes").field("version", &self.version()).finish_non_exhaustive()
    }
}

impl VehicleTimes {
    fn new(network: &Network, vehicle: Vehicle, percents: Percents) -> Arc<Self> {
        let weights = Weights::new(network, vehicle, percents);
        Arc::new(Self { weights, ends: Cache::new(CACHED_ENDS) })
    }
}

impl OnRoads {
    pub(crate) fn weights(&self, vehicle: Vehicle) -> &Weights {
        &self.vehicles[slot(vehicle)].weights
    }

    fn end(&self, at: Position, vehicle: Vehicle, side: Side) -> Option<TripEnd> {
        let snap = self.network.snap(at, vehicle, Motion::Stopped)?;
        Some(self.weights(vehicle).trip_end(&self.network, &snap, side))
    }

    fn cached_end(&self, at: Position, vehicle: Vehicle, side: Side) -> Option<Arc<TripEnd>> {
        let cache = &self.vehicles[slot(vehicle)].ends;
        cache.get(&(at, side)).unwrap_or_else(|| {
            let end = self.end(at, vehicle, side).map(Arc::new);
            cache.insert((at, side), end.clone());
            end
        })
    }

    /// The same roads with other speeds. `None` if the speeds are the same.
    pub(crate) fn with_speeds(&self, mut percents: [Percents; 4]) -> Option<TravelTimes> {
        if VEHICLES.iter().all(|it| self.weights(*it).percents == percents[slot(*it)]) {
            return None;
        }
        let vehicles = VEHICLES.map(|vehicle| {
            let percents = std::mem::take(&mut percents[slot(vehicle)]);
            match percents == self.weights(vehicle).percents {
                true => Arc::clone(&self.vehicles[slot(vehicle)]),
                false => VehicleTimes::new(&self.network, vehicle, percents),
            }
        });
        let network = Arc::clone(&self.network);
        Some(TravelTimes(Some(Arc::new(Self { network, vehicles, version: self.version + 1 }))))
    }
}

/// Converts the weight of a trip to its time in seconds, rounded up. `None` if the trip is not
/// possible.
fn seconds_in(weight: u32) -> Option<u32> {
    (weight < CLOSED).then(|| tenths(weight).div_ceil(10))
}

fn seconds_between(start: &TripEnd, goal: &TripEnd) -> Option<u32> {
    seconds_in(start.weight_to(goal, start.label.weight_to(&goal.label)))
}

impl TravelTimes {
    /// Makes a map ready for use, with the usual speeds. This takes a fraction of a second for a
    /// city. `country` (ISO 3166) tells on which side traffic keeps, if the map does not show it.
    pub fn on(map: RoadMap, country: Option<&str>) -> Self {
        let network = Arc::new(Network::new(map, country));
        let vehicles = VEHICLES.map(|it| VehicleTimes::new(&network, it, Percents::new()));
        Self(Some(Arc::new(OnRoads { network, vehicles, version: 1 })))
    }

    /// Whether there is a map.
    pub fn has_map(&self) -> bool {
        self.0.is_some()
    }

    /// Returns the road map. `None` if travel times are only estimated.
    pub fn map(&self) -> Option<&RoadMap> {
        self.0.as_ref().map(|roads| &roads.network.map)
    }

    /// Whether traffic keeps left. False without a map.
    pub fn keeps_left(&self) -> bool {
        self.0.as_ref().is_some_and(|roads| roads.network.keeps_left)
    }

    /// Checks whether distances are in miles: by the country, or else by the map's speed limits.
    pub(crate) fn uses_miles(&self) -> bool {
        self.0.as_ref().is_some_and(|roads| roads.network.uses_miles)
    }

    /// Number that rises with each change of the live speeds. Zero without a map.
    pub fn version(&self) -> u64 {
        self.0.as_ref().map_or(0, |roads| roads.version)
    }

    /// Number of arcs whose time comes from live speeds, added up over the vehicles.
    pub fn measured_arcs(&self) -> usize {
        let vehicles = self.0.iter().flat_map(|roads| &roads.vehicles);
        vehicles.map(|vehicle| vehicle.weights.percents.len()).sum()
    }

    /// Time of a trip in seconds, rounded up. Places that were asked for before are cached.
    pub fn seconds(&self, from: Position, to: Position, vehicle: Vehicle) -> u32 {
        let on_roads = self.0.as_ref().and_then(|roads| {
            let start = roads.cached_end(from, vehicle, Side::Start)?;
            seconds_between(&start, &*roads.cached_end(to, vehicle, Side::Goal)?)
        });
        on_roads.unwrap_or_else(|| estimate::seconds(from, to, vehicle))
    }

    /// Sizes the cache of [`Self::seconds`] for a city with this many couriers.
    pub fn make_room_for(&self, couriers: usize) {
        let ends = couriers.saturating_mul(ENDS_A_COURIER).clamp(CACHED_ENDS, MOST_CACHED_ENDS);
        for vehicle in self.0.iter().flat_map(|roads| &roads.vehicles) {
            vehicle.ends.set_capacity(ends as u64);
        }
    }

    /// Prepares a position for many trips. The place stays valid while [`Self::version`] does.
    pub fn place(&self, at: Position, vehicle: Vehicle) -> Place {
        let ends = self.0.as_ref().and_then(|roads| {
            let (network, weights) = (&roads.network, roads.weights(vehicle));
            let snap = network.snap(at, vehicle, Motion::Stopped)?;
            Some(Arc::new([Side::Start, Side::Goal].map(|it| weights.trip_end(network, &snap, it))))
        });
        Place { position: at, vehicle, version: self.version(), ends }
    }

    /// Travel times in seconds from each start to each goal, with one row for each start.
    pub fn table(&self, from: &[Position], to: &[Position], vehicle: Vehicle) -> Vec<u32> {
        let end = |at, side| self.0.as_ref()?.end(at, vehicle, side);
        let goals: Vec<_> = to.iter().map(|at| end(*at, Side::Goal)).collect();
        let mut table = Vec::with_capacity(from.len() * to.len());
        for from in from {
            let start = end(*from, Side::Start);
            let row = self.0.as_ref().zip(start.as_ref()).map(|(roads, start)| {
                let labels = goals.iter().flatten().map(|goal| &goal.label);
                roads.network.hierarchy.row(&start.label, labels)
            });
            let mut row = row.into_iter().flatten();
            table.extend(to.iter().zip(&goals).map(|(to, goal)| {
                let ends = start.as_ref().zip(goal.as_ref());
                let on_roads = ends.and_then(|(a, b)| seconds_in(a.weight_to(b, row.next()?)));
                on_roads.unwrap_or_else(|| estimate::seconds(*from, *to, vehicle))
            }));
        }
        table
    }
}

impl Place {
    /// Time of the trip to another place in seconds, rounded up. It is estimated from the straight
    /// line if either place has no road, or if the two were prepared for different vehicles or
    /// speeds.
    pub fn seconds_to(&self, to: &Self) -> u32 {
        let is_alike = (self.vehicle, self.version) == (to.vehicle, to.version);
        let ends = self.ends.as_deref().zip(to.ends.as_deref()).filter(|_| is_alike);
        let on_roads = ends.and_then(|([start, _], [_, goal])| seconds_between(start, goal));
        on_roads.unwrap_or_else(|| estimate::seconds(self.position, to.position, self.vehicle))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Extract;

    #[test]
    fn cache_keeps_the_places_of_a_large_fleet_and_stays_small_in_a_town() {
        let at = |north: i32| Position { lat_e7: 435_500_000 + north, lng_e7: -59_200_000 };
        let mut extract = Extract::default();
        extract.add_point(1, at(0), &[]);
        extract.add_point(2, at(20_000), &[]);
        extract.add_way(1, [1, 2], &[("highway", "residential")]);
        let times = TravelTimes::on(extract.prepare().unwrap(), None);
        let cached = [100, 4_000].map(|couriers| {
            times.make_room_for(couriers);
            for north in 1..20_000 {
                times.seconds(at(north), at(0), Vehicle::Car);
            }
            times.0.as_ref().unwrap().vehicles[slot(Vehicle::Car)].ends.len()
        });
        assert_eq!(cached, [CACHED_ENDS, 20_000]);
    }
}
