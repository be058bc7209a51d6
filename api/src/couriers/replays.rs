//! Replays: past orders, played again through the planner with other shifts.

use crate::restaurants::Hours;
use crate::wire::{Money, Time};
use domain::calendar::LocalDate;
use domain::ids::CourierId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Request body of `POST /v1/admin/replays`.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReplayTrial {
    /// First day; six days before `to` if absent, and not earlier.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = Date, example = "2026-03-23")]
    pub from: Option<LocalDate>,
    /// Last day, within the last 28; yesterday if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = Date, example = "2026-03-29")]
    pub to: Option<LocalDate>,
    /// Up to 200 couriers with other shifts. An empty week keeps a courier at home. All others
    /// work as they did.
    #[serde(default)]
    pub rota: Vec<CourierWeek>,
    /// Most orders on one trip, from 1 to 4; as in the city's terms if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 4)]
    pub orders_per_trip: Option<u32>,
    /// Searches for a cheaper `rota` that keeps this percentage of the promises, from 50 to 99. It
    /// changes the shifts of its employees, or of all its couriers if it has no employee.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 50, maximum = 99)]
    pub suggest_for_percent: Option<u32>,
}

/// Weekly shifts of one courier.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CourierWeek {
    #[schema(value_type = String)]
    pub courier_id: CourierId,
    pub week: Hours,
}

/// Result of a replay. Customers order as they did, however long they would have to wait.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Replay {
    /// Figures of all days that were played.
    pub total: ReplayComparison,
    /// Days with orders that were played, oldest first.
    pub days: Vec<ReplayDay>,
    /// Days with orders that were left out: the replay would take too long, or no shifts were
    /// recorded then.
    #[schema(value_type = Vec<String>, example = json!(["2026-03-24"]))]
    pub days_left_out: Vec<LocalDate>,
    /// Number of times that each day was played, with other chance. The ranges come from these.
    pub runs: u32,
    /// True if there were at least 20 orders, and the unchanged replay is within three minutes and
    /// ten points of late orders of what happened.
    pub matches_reality: bool,
    /// Suggested weeks of the couriers in `rota`; absent unless requested, and without orders.
    /// `tried` then has their figures, which may miss the percentage.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub suggested: Option<Vec<CourierWeek>>,
}

/// One day of a replay.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ReplayDay {
    /// Date of the day.
    #[schema(value_type = String, format = Date, example = "2026-03-27")]
    pub date: LocalDate,
    pub figures: ReplayComparison,
    /// Hours from the day's first order to its last one.
    pub hours: Vec<ReplayHour>,
}

/// Figures of what happened, and of two replays. Compare `tried` with `unchanged`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ReplayComparison {
    /// Orders that couriers delivered, or for which none was found.
    pub orders: u32,
    /// Figures of what happened.
    pub real: ReplayFigures,
    /// Replay with the shifts that were worked.
    pub unchanged: ReplayFigures,
    /// Replay with the changes of the request.
    pub tried: ReplayFigures,
    /// Late orders of `tried` by the times that fd would have promised with its shifts. Promises
    /// grow with the queue, so reports would show this number.
    pub late_by_new_promises: ReplayRange,
}

/// Results of a day or a week.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ReplayFigures {
    /// Orders that came later than was promised on that day, or not at all.
    pub late: ReplayRange,
    /// Part of these that found no courier.
    pub undelivered: ReplayRange,
    /// Mean minutes from order to door, without scheduled orders; absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to_door_minutes: Option<ReplayRange>,
    /// Hours of all couriers.
    pub courier_hours: f64,
    /// Hours of employees and pay for the others' deliveries, at today's rates.
    pub cost: Money,
}

/// Mean of all runs, with the lowest and the highest value.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
pub struct ReplayRange {
    /// Mean, to one decimal place.
    pub mean: f64,
    /// Lowest value.
    pub low: f64,
    /// Highest value.
    pub high: f64,
}

/// Orders whose food was ready in one hour.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
pub struct ReplayHour {
    /// Start of the hour.
    pub from: Time,
    /// Number of orders.
    pub orders: u32,
    pub real: HourOutcome,
    pub unchanged: HourOutcome,
    pub tried: HourOutcome,
}

/// Couriers and late orders of an hour.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
pub struct HourOutcome {
    /// Mean number of couriers at work.
    pub couriers: f64,
    /// Orders that came after their promise, or not at all, as the mean of all runs.
    pub late: f64,
}
