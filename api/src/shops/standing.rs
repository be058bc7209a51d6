//! Standing deliveries, by which a shop gets a courier on the same days of each week.

use crate::choices;
use crate::orders::Address;
use domain::calendar::LocalDate;
use domain::ids::{OrderId, StandingId};
use domain::order::OrderState;
use domain::shop::{BookingFailure, DoorProof};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Day of the week.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DayOfWeek {
    Monday,
    Tuesday,
    Wednesday,
    Thursday,
    Friday,
    Saturday,
    Sunday,
}

impl DayOfWeek {
    pub const ALL: [Self; 7] = [
        Self::Monday,
        Self::Tuesday,
        Self::Wednesday,
        Self::Thursday,
        Self::Friday,
        Self::Saturday,
        Self::Sunday,
    ];
}

/// Days, recipient and goods of a standing delivery. Times are those of the city's clocks.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct StandingRule {
    /// The recipient's door.
    pub address: Address,
    /// The recipient's name. A change may leave it out, and it then stays.
    #[schema(example = "Café Sol")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recipient: Option<String>,
    /// The recipient's number. A change may leave it out, and it then stays.
    #[schema(example = "+351912345678")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    /// Days of the week.
    #[schema(value_type = Vec<choices::DayOfWeek>)]
    pub days: Vec<DayOfWeek>,
    /// Period of the arrival, from 15 minutes to 12 hours long.
    #[schema(example = "07:00-08:00")]
    pub arrive_between: String,
    /// Time at which the goods are ready; whenever a courier needs them if absent.
    #[schema(example = "06:45")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ready_at: Option<String>,
    /// First day; the next possible one if absent.
    #[schema(value_type = Option<String>, example = "2027-01-09")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub first_day: Option<LocalDate>,
    /// Last day; no end if absent.
    #[schema(value_type = Option<String>, example = "2027-01-09")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_day: Option<LocalDate>,
    /// Up to 100 days without a delivery. Past ones are dropped.
    #[schema(value_type = Vec<String>, example = json!(["2027-01-06"]))]
    #[serde(default)]
    pub skipped: Vec<LocalDate>,
    /// Text for the invoice, without personal data.
    #[schema(example = "Customer 17")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// Note for the courier.
    #[schema(example = "Back door")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
    /// Size in portions; 1 if absent.
    #[schema(example = 2)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub size: Option<u32>,
    /// Minor units that the courier collects each time.
    #[schema(example = 2450)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cash_to_collect: Option<i64>,
    /// Minor units that the shop gives the courier each time.
    #[schema(example = 100)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tip: Option<i64>,
    /// Proof at the door.
    #[schema(value_type = Option<choices::DoorProof>)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub proof: Option<DoorProof>,
    /// Age that the courier checks.
    #[schema(example = 18)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub min_age: Option<u8>,
}

/// A standing delivery, and its next dates.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct StandingDelivery {
    /// Id of the standing delivery.
    #[schema(value_type = String, example = "std_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub standing_id: StandingId,
    /// Version, for `If-Match`.
    pub version: u64,
    /// The rule. Only staff and its editors get the recipient.
    pub rule: StandingRule,
    /// Dates that have failed, running deliveries, and the next seven dates that are planned.
    pub dates: Vec<StandingDate>,
    /// In the answer to a change: its effect on each delivery that was booked already.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub booked: Vec<BookedChange>,
}

/// One date of a standing delivery. It is only planned if it has neither an order nor a failure.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct StandingDate {
    /// Day on which the window begins.
    #[schema(value_type = String, example = "2027-01-09")]
    pub date: LocalDate,
    /// Its delivery.
    #[schema(value_type = Option<String>)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub order_id: Option<OrderId>,
    /// State of that order.
    #[schema(value_type = Option<choices::OrderState>)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub state: Option<OrderState>,
    /// Reason why no courier was requested.
    #[schema(value_type = Option<choices::BookingFailure>)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub failure: Option<BookingFailure>,
}

/// Effect of a change on a delivery that was booked already.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct BookedChange {
    /// Day of the delivery.
    #[schema(value_type = String, example = "2027-01-09")]
    pub date: LocalDate,
    /// Its order.
    #[schema(value_type = String)]
    pub order_id: OrderId,
    /// The effect. A delivery that is `kept` takes place as it was booked.
    #[schema(value_type = choices::BookedOutcome)]
    pub outcome: BookedOutcome,
    /// Reason why it was kept against the wish, in English.
    #[schema(example = "a courier has accepted")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub why: Option<String>,
}

/// Name of the effect of a change on a booked delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum BookedOutcome {
    Changed,
    Cancelled,
    Kept,
}

/// Answer to the deletion of a standing delivery.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct StandingEnded {
    /// Effect on each delivery that was booked already.
    pub booked: Vec<BookedChange>,
}

/// Decision about a date that has failed.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FailureDecision {
    /// The date.
    #[schema(value_type = String, example = "2027-01-09")]
    pub date: LocalDate,
    /// True requests the courier again. False gives the date up.
    pub retry: bool,
}
