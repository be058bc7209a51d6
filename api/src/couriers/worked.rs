//! Hours that couriers have worked, and what each restaurant takes of them.

use crate::wire::{Money, Time};
use domain::calendar::LocalDate;
use domain::ids::{AccountId, CourierId, RestaurantId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Shifts that began in a period.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct HoursWorked {
    /// First day.
    #[schema(value_type = String, format = Date, example = "2026-03-01")]
    pub from: LocalDate,
    /// Last day.
    #[schema(value_type = String, format = Date, example = "2026-03-31")]
    pub to: LocalDate,
    /// Couriers with a shift in the period, by name.
    pub couriers: Vec<CourierHours>,
}

/// Shifts of one courier.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct CourierHours {
    #[schema(value_type = String)]
    pub courier_id: CourierId,
    /// Name of the courier; absent if the person was erased.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Ana Garcia")]
    pub name: Option<String>,
    /// Sum of the shifts without their breaks, in seconds.
    pub worked_s: i64,
    /// Part of that time for which the courier was employed.
    pub employed_s: i64,
    /// Cost of the employed time; absent for the courier.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cost: Option<Money>,
    /// Shifts, oldest first.
    pub shifts: Vec<WorkedShift>,
}

/// A shift as it was worked. It lasts until the last accepted delivery has ended.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct WorkedShift {
    /// Day on which the shift began. All of it counts for this day.
    #[schema(value_type = String, format = Date, example = "2026-03-29")]
    pub date: LocalDate,
    /// Times of the shift. One that was removed ends at its start.
    pub times: ShiftTimes,
    /// Time without the breaks, in seconds.
    pub worked_s: i64,
    /// Part of that time for which the courier was employed.
    pub employed_s: i64,
    /// Cost of the employed time; absent for the courier.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cost: Option<Money>,
    /// True if the shift has not ended. Its times reach to the present.
    pub is_running: bool,
    /// True if an employee has probably forgotten to end it. It counts in full until an operator
    /// corrects or confirms it.
    pub needs_check: bool,
    /// End of the shift's last delivery; absent if it had none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_delivery_at: Option<Time>,
    /// Last correction; absent if there was none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub correction: Option<ShiftCorrection>,
}

/// Start, end and breaks of a shift.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ShiftTimes {
    /// Start of the shift.
    pub from: Time,
    /// End of the shift.
    pub until: Time,
    /// Times off shift of up to 90 minutes, and breaks that an operator has entered.
    #[serde(default)]
    pub breaks: Vec<ShiftBreak>,
}

/// A break within a shift.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ShiftBreak {
    /// Start of the break.
    pub from: Time,
    /// End of the break.
    pub until: Time,
}

/// An operator's correction of a shift.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ShiftCorrection {
    /// Time of the correction.
    pub at: Time,
    /// Account of the operator.
    #[schema(value_type = String, example = "acc_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub by: AccountId,
    /// Reason; absent if the courier was erased.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Forgot to end the shift")]
    pub reason: Option<String>,
    /// Times before any correction; absent if an operator has added the shift.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recorded: Option<ShiftTimes>,
}

/// Request body of `PATCH /v1/admin/couriers/{id}/hours`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct HoursPatch {
    /// Start of the shift to correct, exactly as it was listed. Absent to add a shift.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replaces: Option<Time>,
    /// New times, in the past and at most 24 hours long. Absent to remove the shift.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub times: Option<ShiftTimes>,
    /// Reason of 1 to 200 characters. The courier sees it.
    #[schema(example = "Forgot to end the shift")]
    pub reason: String,
}

/// Answer to `GET /v1/admin/restaurant-costs`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RestaurantCosts {
    /// First day.
    #[schema(value_type = String, format = Date, example = "2026-03-01")]
    pub from: LocalDate,
    /// Last day.
    #[schema(value_type = String, format = Date, example = "2026-03-28")]
    pub to: LocalDate,
    /// Restaurants whose orders couriers have picked up, those with the most first.
    pub restaurants: Vec<RestaurantCost>,
}

/// Couriers' time and margin for one restaurant.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RestaurantCost {
    #[schema(value_type = String)]
    pub restaurant_id: RestaurantId,
    /// Name of the restaurant.
    #[schema(example = "Casa Marisol")]
    pub name: String,
    pub total: DeliveryCosts,
    /// Hours of the day in which couriers have picked up its orders.
    pub hours: Vec<HourCosts>,
}

/// Costs of the orders that were picked up in one hour of the day.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct HourCosts {
    /// Hour on the city's clocks, from 0 to 23.
    pub hour: u16,
    pub costs: DeliveryCosts,
}

/// Time and margin of deliveries. Orders on one trip share its time.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DeliveryCosts {
    /// Number of deliveries.
    pub deliveries: u32,
    /// Couriers' time from accepting to handing over, in minutes.
    pub courier_minutes: f64,
    /// Part of it on the way to the restaurant and to the door.
    pub riding_minutes: f64,
    /// Part of it spent waiting for food after the time that the kitchen had first named.
    pub waiting_minutes: f64,
    /// The platform's margin, less the hourly cost of employees for `courier_minutes`.
    pub margin: Money,
    /// That margin for each hour of `courier_minutes`.
    pub margin_per_courier_hour: Money,
}
