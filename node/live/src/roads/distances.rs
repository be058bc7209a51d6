//! Measures distances by road for offers, pay and fees.

use super::CityRoads;
use domain::courier::Vehicle;
use domain::order::RoadDistance;
use domain::position::Position;
use geo_index::haversine_m;
use quick_cache::sync::Cache;
use roads::{TravelTimes, estimate};
use std::sync::Arc;
use tokio::time::{Instant, timeout_at};

/// Most cached ways from a courier to a kitchen. Each idle courier's list shows ten.
const APPROACHES: usize = 50_000;
/// Side of the square in which a courier counts as standing still: at most 22 m.
const STILL_E7: i32 = 2_000;

/// Metres to a kitchen, by the courier's square and vehicle.
type Approaches = Cache<([i32; 2], Position, u8), u32>;

/// State of a node's roads.
#[derive(Clone, Debug, Default)]
pub(super) enum RoadState {
    /// The city has no roads.
    #[default]
    Absent,
    /// The roads are being loaded. Requests wait for them until this moment.
    Loading(Instant),
    /// The file is missing or damaged.
    Unusable,
    /// The roads with their usual speeds. Live speeds differ between nodes and from minute to
    /// minute, so they must not choose a route that is paid for.
    Loaded(TravelTimes, Arc<Approaches>),
}

impl RoadState {
    pub(super) fn loaded(times: TravelTimes) -> Self {
        Self::Loaded(times, Arc::new(Cache::new(APPROACHES)))
    }
}

impl CityRoads {
    /// Waits for the roads if the node has just started. Returns whether they are still loading.
    pub async fn are_still_loading(&self) -> bool {
        let RoadState::Loading(until) = self.state() else { return false };
        let mut states = self.state.subscribe();
        let ended = states.wait_for(|state| !matches!(state, RoadState::Loading(_)));
        timeout_at(until, ended).await.is_err()
    }

    /// Measures the way from a kitchen to a door, which is never shorter than the straight line.
    /// `None` if the city has no roads. If only this node lacks them, the way is an estimate that
    /// counts for pay but not for fees.
    pub fn delivery(&self, kitchen: Position, door: Position) -> Option<RoadDistance> {
        let (metres, for_fees) = match self.state() {
            RoadState::Absent => return None,
            RoadState::Loading(_) | RoadState::Unusable => {
                (estimate::distance_m(kitchen, door), false)
            }
            RoadState::Loaded(times, _) => (times.delivery_m(kitchen, door), true),
        };
        let metres = metres.max(haversine_m(kitchen, door)).ceil() as u32;
        Some(RoadDistance { metres, for_fees })
    }

    /// Metres by road from a courier to a kitchen, or from a few steps beside them: it is shown,
    /// but not paid. `None` while this node has no roads.
    pub fn approach_m(&self, from: Position, kitchen: Position, vehicle: Vehicle) -> Option<u32> {
        let RoadState::Loaded(times, known) = self.state() else { return None };
        let square = [from.lat_e7, from.lng_e7].map(|it| it.div_euclid(STILL_E7));
        let key = (square, kitchen, vehicle as u8);
        Some(known.get(&key).unwrap_or_else(|| {
            let metres = times.approach_m(from, kitchen, vehicle).ceil() as u32;
            known.insert(key, metres);
            metres
        }))
    }

    fn state(&self) -> RoadState {
        self.state.borrow().clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use roads::Extract;

    fn north(e7: i32) -> Position {
        Position { lat_e7: 435_500_000 + e7, lng_e7: -59_200_000 }
    }

    /// Loads a street of 1,112 m to the north, with a bend of this size in its middle.
    fn load(roads: &CityRoads, bend_e7: i32) {
        let bend = Position { lng_e7: north(0).lng_e7 + bend_e7, ..north(50_000) };
        let mut extract = Extract::default();
        (1..)
            .zip([north(0), bend, north(100_000)])
            .for_each(|(id, at)| extract.add_point(id, at, &[]));
        extract.add_way(1, [1, 2, 3], &[("highway", "residential")]);
        let times = TravelTimes::on(extract.prepare().unwrap(), None);
        roads.state.send_replace(RoadState::loaded(times));
    }

    #[test]
    fn way_to_a_kitchen_is_measured_again_only_after_a_move_or_on_a_new_map() {
        let roads = CityRoads::default();
        let tens = |[from, to]: [i32; 2]| {
            roads.approach_m(north(from), north(to), Vehicle::Bicycle).unwrap() / 10
        };
        load(&roads, 0);
        let ways = [[0, 100_000], [1_900, 100_000], [2_500, 100_000], [0, 50_000]];
        assert_eq!(ways.map(tens), [111, 111, 108, 55]);
        load(&roads, 70_000);
        assert_eq!(tens(ways[0]), 158);
    }
}
