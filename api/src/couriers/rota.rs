//! Weekly rotas, hourly costs, and checks with an expiry.

use crate::choices;
use crate::restaurants::Hours;
use crate::shifts::NextShift;
use crate::wire::{Money, Time};
use domain::calendar::LocalDate;
use domain::courier::Vehicle;
use domain::ids::{AccountId, CourierId};
use domain::working::CheckKind;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Answer to `GET /v1/admin/rota`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct CityRota {
    /// Up to 500 approved couriers: employees, then others with a rota, then the rest.
    pub couriers: Vec<CourierRota>,
    /// Number of couriers who are not listed.
    pub more_couriers: usize,
}

/// A courier with their weekly shifts.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct CourierRota {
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
    /// True if the courier is paid by the hour now. Only operators change their rota then.
    pub is_employed: bool,
    /// Changes of the hourly cost, oldest first. Only full operators get them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub hourly_costs: Vec<HourlyCost>,
    /// Shifts of each week, in the city's time.
    pub week: Hours,
    /// Days on which no shift of the week begins.
    pub days_off: Vec<DaysOff>,
    /// Version of the week and the days off.
    pub version: u64,
    /// Announced shifts: those of the rota's next eight days, and single ones.
    pub shifts: Vec<NextShift>,
    /// Path of a calendar with the shifts, which needs no login. Only the courier gets it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "/v1/calendars/cou_0004hnq5w1k60vy4q8d3j2m7zc_9f86d081884c7d65.ics")]
    pub calendar_path: Option<String>,
}

/// Cost of an hour of a courier's work, from a moment on.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct HourlyCost {
    /// Start of this cost. It may be in the future.
    pub since: Time,
    /// Absent if the courier is paid for each delivery from then on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cost: Option<Money>,
}

/// Request body of `PUT /v1/admin/couriers/{id}/hourly-cost`.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct HourlyCostRequest {
    /// Cost of an hour for the company, in minor units. `null` ends the employment.
    #[serde(deserialize_with = "Option::deserialize")]
    #[schema(required = true, example = 1650)]
    pub amount: Option<i64>,
    /// First day; now if absent. A cost may begin in the past, where booked pay stays.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = Date, example = "2026-04-01")]
    pub from: Option<LocalDate>,
}

/// Days without the shifts of the week.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DaysOff {
    /// First day.
    #[schema(value_type = String, format = Date, example = "2026-08-03")]
    pub from: LocalDate,
    /// Last day.
    #[schema(value_type = String, format = Date, example = "2026-08-16")]
    pub to: LocalDate,
}

/// Request body of `PUT /v1/delivery/{id}/rota`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RotaRequest {
    /// Up to three shifts a day, of 15 minutes to 12 hours, without overlaps.
    pub week: Hours,
    /// Up to 32 periods. Those in the past are dropped.
    #[serde(default)]
    pub days_off: Vec<DaysOff>,
    /// Version that was read. The change is refused if the rota has another one by now.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub version: Option<u64>,
}

/// Request body of `PATCH /v1/admin/rota`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CityRotaPatch {
    /// Up to 200 couriers. All of their rotas are saved, or none.
    pub couriers: Vec<CourierRotaRequest>,
}

/// New rota of one courier.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CourierRotaRequest {
    #[schema(value_type = String)]
    pub courier_id: CourierId,
    pub rota: RotaRequest,
}

/// Documents of a courier or restaurant that an operator has seen. fd stores no files.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DocumentChecks {
    /// At most one of each kind.
    pub checks: Vec<DocumentCheck>,
}

/// A document with its expiry.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DocumentCheck {
    #[schema(value_type = choices::CheckKind)]
    pub kind: CheckKind,
    /// Last day on which it is valid. Operators have a task from 30 days before.
    #[schema(value_type = String, format = Date, example = "2027-03-31")]
    pub valid_until: LocalDate,
}
