//! Input of a plan. The caller reads the facts from storage at one log index, and the positions
//! from the courier map.

use domain::city::VehicleLimits;
use domain::courier::Vehicle;
use domain::ids::{CourierId, DeliveryId, OrderId};
use domain::position::Position;
use domain::time::{MINUTE_MS, SECOND_MS, Timestamp};
use std::collections::BTreeSet;

/// State of the city at one moment. The order of the lists does not matter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Snapshot {
    /// Time of the snapshot.
    pub now: Timestamp,
    /// Deliveries that no courier has accepted yet. Accepted ones are only counted, in
    /// [`Courier::carrying`].
    pub jobs: Vec<DeliveryJob>,
    /// Available couriers with a known position.
    pub couriers: Vec<Courier>,
}

/// Delivery that needs a courier.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct DeliveryJob {
    /// Estimated time at which the food is ready.
    pub ready_at: Timestamp,
    /// Id of the delivery.
    pub delivery: DeliveryId,
    /// Fence of the delivery: a number that rises whenever its courier changes. Offers contain it,
    /// so that an offer based on an old snapshot is rejected.
    pub fence: u32,
    /// Id of the order.
    pub order: OrderId,
    /// Position of the restaurant.
    pub pickup: Position,
    /// Position of the customer.
    pub drop: Position,
    /// Size in portions; 0 if unknown.
    pub size: u32,
    /// Couriers who have declined the delivery.
    pub declined_by: BTreeSet<CourierId>,
    /// Says whether the delivery is currently offered to a courier.
    pub state: JobState,
}

/// State of a delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum JobState {
    /// No courier has an offer.
    Open,
    /// One courier has an open offer.
    Offered {
        /// Id of the courier.
        courier: CourierId,
    },
}

/// Courier who could take a delivery.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Courier {
    /// Id of the courier.
    pub id: CourierId,
    /// Position from which the courier can leave: the current one, or the last stop of the current
    /// trip.
    pub position: Position,
    /// Time since the courier last reported their position, in milliseconds.
    pub position_age_ms: i64,
    /// Earliest time to leave. It is in the past if the courier is free.
    pub free_at: Timestamp,
    /// Number of accepted deliveries.
    pub carrying: u32,
    /// Maximum number of accepted deliveries.
    pub capacity: u32,
    /// Size of the accepted deliveries together.
    pub portions: u32,
    /// Load and range of the vehicle.
    pub limits: VehicleLimits,
    /// Vehicle of the courier, which determines their speed.
    pub vehicle: Vehicle,
}

/// Assumptions about the city, and weights of a plan. Each city can set its own.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Weights {
    /// An offer is sent this long before the courier must leave. This leaves time for an answer,
    /// for a rejection, and for food that is ready early. Too early is better than too late: with
    /// uncertain preparation times, six minutes avoided most of the additional waiting (measured on
    /// public instances).
    pub lead_ms: i64,
    /// Maximum age of a position. Couriers with an older one get no offers.
    pub stale_after_ms: i64,
    /// Radii around the restaurant in which couriers are searched, in metres and in ascending
    /// order. A larger one is used if nobody within the smaller ones arrives in time.
    pub rings_m: [i64; 3],
    /// Time after the food is ready within which a courier's arrival still counts as in time.
    pub patience_ms: i64,
    /// Time that a courier takes from the street to the restaurant's counter.
    pub walk_in_ms: i64,
    /// Time that a courier spends at the restaurant's counter.
    pub hand_over_ms: i64,
    /// Time that a courier takes from the street to the customer's door.
    pub door_in_ms: i64,
    /// Length of streets relative to the straight line, in thousandths.
    pub detour_permille: i64,
    /// Speed on foot, in metres per hour.
    pub foot_m_per_h: i64,
    /// Speed by bicycle, in metres per hour.
    pub bicycle_m_per_h: i64,
    /// Speed by scooter, in metres per hour.
    pub scooter_m_per_h: i64,
    /// Speed by car, in metres per hour.
    pub car_m_per_h: i64,
}

impl Default for Weights {
    fn default() -> Self {
        Self {
            lead_ms: 6 * MINUTE_MS,
            stale_after_ms: 15 * SECOND_MS,
            rings_m: [2_000, 4_000, 7_000],
            patience_ms: 2 * MINUTE_MS,
            walk_in_ms: 2 * MINUTE_MS,
            hand_over_ms: 2 * MINUTE_MS,
            door_in_ms: 2 * MINUTE_MS,
            detour_permille: 1_400,
            foot_m_per_h: 5_000,
            bicycle_m_per_h: 15_000,
            scooter_m_per_h: 22_000,
            car_m_per_h: 20_000,
        }
    }
}

impl Weights {
    /// Returns the weights for simulated couriers who are this many times faster than real ones.
    #[must_use]
    pub fn faster(self, speed: u32) -> Self {
        let speed = i64::from(speed.max(1));
        Self {
            lead_ms: self.lead_ms / speed,
            patience_ms: self.patience_ms / speed,
            walk_in_ms: self.walk_in_ms / speed,
            hand_over_ms: self.hand_over_ms / speed,
            door_in_ms: self.door_in_ms / speed,
            foot_m_per_h: self.foot_m_per_h * speed,
            bicycle_m_per_h: self.bicycle_m_per_h * speed,
            scooter_m_per_h: self.scooter_m_per_h * speed,
            car_m_per_h: self.car_m_per_h * speed,
            ..self
        }
    }

    /// Travel time for a straight distance in metres, in milliseconds, rounded up. The caller also
    /// needs it to estimate when a busy courier is free.
    pub fn travel_ms(&self, metres: i64, vehicle: Vehicle) -> i64 {
        let metres_per_hour = match vehicle {
            Vehicle::Foot => self.foot_m_per_h,
            Vehicle::Bicycle => self.bicycle_m_per_h,
            Vehicle::Scooter => self.scooter_m_per_h,
            Vehicle::Car => self.car_m_per_h,
        };
        let thousandths = i128::from(metres.max(0)) * i128::from(self.detour_permille.max(0));
        let metres_per_hour = i128::from(metres_per_hour.max(1));
        let ms = (thousandths * 3_600 + metres_per_hour - 1) / metres_per_hour;
        i64::try_from(ms).unwrap_or(i64::MAX)
    }

    /// Largest radius around a restaurant in which couriers are searched, in metres.
    pub(crate) fn reach_m(&self) -> i64 {
        self.rings_m.into_iter().max().unwrap_or(0)
    }
}
