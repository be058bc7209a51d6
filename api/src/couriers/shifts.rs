//! Shifts of couriers, and the orders and couriers of the coming hours.

use crate::choices;
use crate::wire::Time;
use domain::courier::Vehicle;
use domain::ids::{AccountId, CourierId, RestaurantId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// An announced shift. Also the request body of `PUT /v1/delivery/{id}/shift/next`.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NextShift {
    /// Start, within the next 14 days.
    pub from: Time,
    /// End, within 24 hours after the start.
    pub until: Time,
}

/// Change of one announced shift. The others stay.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ShiftPatch {
    /// Start of the shift to withdraw.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replaces: Option<Time>,
    /// Shift to announce.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shift: Option<NextShift>,
}

impl NextShift {
    /// Lists a courier's announced shifts after the next one.
    pub fn later(courier: &domain::courier::Courier, now: domain::time::Timestamp) -> Vec<Self> {
        courier.announced_shifts(now).skip(1).map(Self::from).collect()
    }
}

impl From<domain::courier::Shift> for NextShift {
    fn from(shift: domain::courier::Shift) -> Self {
        Self { from: Time(shift.from), until: Time(shift.until) }
    }
}

/// Request body of `PUT /v1/delivery/{id}/shift/end`.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ShiftEndRequest {
    /// End of the current shift, within the next 24 hours.
    pub until: Time,
}

/// Answer to `GET /v1/admin/coming-hours`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ComingHours {
    /// Hours of the city's clocks, beginning with the current one.
    pub hours: Vec<ComingHour>,
    /// Minutes of a courier's time that one delivery takes in this city.
    pub delivery_minutes: u32,
    /// Number of recent deliveries from which that time was measured; 0 if it is assumed.
    pub deliveries_measured: usize,
    /// Couriers who may work: up to 50 in each state, in the order of their times.
    pub couriers: Vec<CourierShifts>,
    /// Number of couriers who are not listed. The hours count them too.
    pub more_couriers: usize,
}

/// Orders and couriers of one hour. Pickup orders do not count.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ComingHour {
    /// Start of the hour.
    pub from: Time,
    /// Orders expected in the whole hour, including the scheduled ones.
    pub orders_expected: u32,
    /// Scheduled orders whose time slot starts in this hour, and that are not picked up yet.
    pub orders_scheduled: u32,
    /// Number of those that shops have booked, with the standing deliveries that will be.
    #[serde(default)]
    pub shop_deliveries: u32,
    #[schema(value_type = choices::DemandBasis)]
    pub basis: DemandBasis,
    /// Couriers needed for the expected orders.
    pub couriers_needed: u32,
    /// Fewest couriers on shift in any remaining quarter of the hour. A shift without an end counts
    /// in this hour and the next two.
    pub couriers_there: u32,
    /// Up to three restaurants that usually have the most orders in this hour.
    pub busiest: Vec<RestaurantDemand>,
}

/// Usual orders of a restaurant in one hour.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RestaurantDemand {
    #[schema(value_type = String)]
    pub restaurant_id: RestaurantId,
    /// Name of the restaurant.
    #[schema(example = "Casa Marisol")]
    pub name: String,
    /// Mean number of orders, to one decimal place.
    pub orders: f64,
}

/// Source of an expected number of orders.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DemandBasis {
    /// Orders of this hour and weekday in recent weeks.
    Weeks,
    /// Orders of this hour on recent days.
    Days,
    /// The orders of the last 60 minutes.
    LastHour,
    /// No past orders.
    #[default]
    Nothing,
}

/// A courier with the times of their shifts.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct CourierShifts {
    #[schema(value_type = String)]
    pub courier_id: CourierId,
    #[schema(value_type = String)]
    pub account_id: AccountId,
    /// Name of the courier; absent if it is not known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Ana Garcia")]
    pub name: Option<String>,
    #[schema(value_type = choices::Vehicle)]
    pub vehicle: Vehicle,
    #[schema(value_type = choices::ShiftState)]
    pub state: ShiftState,
    /// End of the current shift; absent if it has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shift_until: Option<Time>,
    /// Announced shift; absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next_shift: Option<NextShift>,
    /// Announced shifts after the next one.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub later_shifts: Vec<NextShift>,
}

/// State of a courier's shift. Those that need a call come first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ShiftState {
    /// The announced shift has begun without the courier, who no longer counts.
    Absent,
    /// On shift, but without a recent position. Counts only if the shift has an end.
    Silent,
    /// On shift.
    Working,
    /// Expected for an announced shift.
    Coming,
    /// Not on shift, and none is announced.
    Off,
}
