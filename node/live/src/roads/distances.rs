//! Measures distances by road for offers, pay and fees.

use super::CityRoads;
use domain::courier::Vehicle;
use domain::order::RoadDistance;
use domain::position::Position;
use geo_index::haversine_m;
use roads::{TravelTimes, estimate};
use tokio::time::{Instant, timeout_at};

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
    Loaded(TravelTimes),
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
            RoadState::Loaded(times) => (times.delivery_m(kitchen, door), true),
        };
        let metres = metres.max(haversine_m(kitchen, door)).ceil() as u32;
        Some(RoadDistance { metres, for_fees })
    }

    /// Metres by road from a courier to a kitchen. `None` while this node has no roads.
    pub fn approach_m(&self, from: Position, kitchen: Position, vehicle: Vehicle) -> Option<u32> {
        let RoadState::Loaded(times) = self.state() else { return None };
        Some(times.approach_m(from, kitchen, vehicle).ceil() as u32)
    }

    fn state(&self) -> RoadState {
        self.state.borrow().clone()
    }
}
