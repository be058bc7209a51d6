//! The city's terms for dispatch, with the load and range of each vehicle.

use crate::choices;
use crate::wire::Time;
use domain::city::{self, Misfit};
use domain::courier::Vehicle;
use domain::ids::CourierId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Settings for accepting deliveries and giving them to couriers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DispatchTerms {
    /// True if a delivery is refused while no courier can bring it.
    pub refuse_without_courier: bool,
    /// True if delivery fees and radii count the way by road instead of the straight line.
    pub road_fees: bool,
    pub foot: VehicleLimits,
    pub bicycle: VehicleLimits,
    pub scooter: VehicleLimits,
    pub car: VehicleLimits,
    /// When the change takes effect; at once if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub effective_from: Option<Time>,
}

/// Load and range of a kind of vehicle.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct VehicleLimits {
    /// Most orders at once, from 1 to 4.
    #[schema(example = 2)]
    pub orders: u32,
    /// Most portions of all these orders together. A main dish is one portion.
    #[schema(example = 16)]
    pub portions: u32,
    /// Longest straight line from the courier to the restaurant, in metres.
    #[schema(example = 12000)]
    pub to_restaurant_m: u32,
    /// Longest straight line from the restaurant to the door, in metres.
    #[schema(example = 10000)]
    pub to_door_m: u32,
}

/// Answer to `GET /v1/delivery/{id}/vehicles`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct VehicleChoices {
    /// Every kind of vehicle. Empty while the city is below feature level 3.
    pub data: Vec<VehicleChoice>,
}

/// A kind of vehicle with its load and range.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
pub struct VehicleChoice {
    #[schema(value_type = choices::Vehicle)]
    pub vehicle: Vehicle,
    pub limits: VehicleLimits,
}

/// A courier on shift whose vehicle cannot take a delivery now.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
pub struct UnfitCourier {
    #[schema(value_type = String)]
    pub courier_id: CourierId,
    #[schema(value_type = choices::Vehicle)]
    pub vehicle: Vehicle,
    #[schema(value_type = choices::Misfit)]
    pub reason: Misfit,
    pub limits: VehicleLimits,
}

impl From<city::VehicleLimits> for VehicleLimits {
    fn from(limits: city::VehicleLimits) -> Self {
        let city::VehicleLimits { orders, portions, to_restaurant_m, to_door_m } = limits;
        Self { orders, portions, to_restaurant_m, to_door_m }
    }
}

impl From<VehicleLimits> for city::VehicleLimits {
    fn from(limits: VehicleLimits) -> Self {
        let VehicleLimits { orders, portions, to_restaurant_m, to_door_m } = limits;
        Self { orders, portions, to_restaurant_m, to_door_m }
    }
}
