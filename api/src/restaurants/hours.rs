//! Opening hours of a restaurant: weekly hours, closings, current availability and slots.

use crate::choices;
use crate::restaurants::{Hours, range};
use crate::wire::Time;
use domain::calendar::{LocalDate, Range};
use domain::ids::{ClosingId, RestaurantId};
use domain::order::Fulfilment;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// `PUT /v1/restaurant/{id}/hours`: replaces all opening hours. Hours that are not sent are
/// removed.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"hours": {"friday": ["11:30-15:00", "18:00-02:00"]},
    "holiday_hours": [], "last_order_minutes": 15}))]
pub struct OpeningHours {
    /// Opening hours for delivery.
    pub hours: Hours,
    /// Opening hours for pickup; the same as for delivery if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pickup_hours: Option<Hours>,
    /// Opening hours on the city's holidays; the usual ones if absent, closed if empty.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub holiday_hours: Option<Vec<String>>,
    /// Minutes before closing when the last order is accepted.
    #[serde(default)]
    #[schema(maximum = 240)]
    pub last_order_minutes: u16,
}

/// `POST /v1/restaurant/{id}/closings`: a closing, or special opening hours, on certain dates.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"from": "2026-12-24", "to": "2026-12-26", "reason": "Christmas"}))]
pub struct ClosingRequest {
    /// First day, as a local date.
    #[schema(value_type = String, format = "date", example = "2026-12-24")]
    pub from: LocalDate,
    /// Last day; the first one if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = "date", example = "2026-12-26")]
    pub to: Option<LocalDate>,
    /// Opening hours on these days; closed if absent.
    #[serde(default)]
    pub ranges: Vec<String>,
    /// Reason, shown to customers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "asked by the restaurant")]
    pub reason: Option<String>,
}

/// A closing, or special opening hours, on certain dates.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Closing {
    #[schema(value_type = String)]
    pub closing_id: ClosingId,
    /// First day, as a local date.
    #[schema(value_type = String, format = "date", example = "2026-12-24")]
    pub from: LocalDate,
    /// Last day, as a local date.
    #[schema(value_type = String, format = "date", example = "2026-12-26")]
    pub to: LocalDate,
    /// Opening hours on these days; closed if empty.
    #[schema(example = json!(["10:00-14:00"]))]
    pub ranges: Vec<String>,
    /// Reason, shown to customers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Christmas")]
    pub reason: Option<String>,
}

/// Opening hours of the next 14 days, returned after a change of the opening hours.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(example = json!({"index": 42, "closing_id": "cls_00400000000000000000000000", "days": [
    {"date": "2026-12-24", "rule": "closing", "ranges": [], "pickup_ranges": [],
     "closing_id": "cls_00400000000000000000000000", "reason": "Christmas"},
    {"date": "2026-12-25", "rule": "week", "ranges": ["11:30-15:00"],
     "pickup_ranges": ["11:30-15:00"]}]}))]
pub struct NextDays {
    /// Log index at which the change was stored.
    pub index: u64,
    /// Id of the new closing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub closing_id: Option<ClosingId>,
    /// Days from today on.
    pub days: Vec<Day>,
}

/// Opening hours of one day.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Day {
    /// Local date.
    #[schema(value_type = String, format = "date", example = "2026-12-24")]
    pub date: LocalDate,
    /// Why the day has these hours.
    pub rule: Rule,
    /// Opening hours for delivery. A range that ends at or before its start ends on the next day.
    pub ranges: Vec<String>,
    /// Opening hours for pickup.
    pub pickup_ranges: Vec<String>,
    /// Id of the closing or special opening hours.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub closing_id: Option<ClosingId>,
    /// Reason that the restaurant gave.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "asked by the restaurant")]
    pub reason: Option<String>,
}

/// Why a day has its opening hours.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Rule {
    /// Closed on this date.
    Closing,
    /// Special opening hours on this date.
    Special,
    /// A holiday of the city.
    Holiday,
    /// Usual opening hours.
    Week,
}

/// Whether the restaurant accepts orders for delivery or for pickup, and until when.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
#[schema(example = json!({"open": false, "until": "2026-03-01T18:00:00.000Z",
    "next_open": "2026-03-01T18:00:00.000Z", "reason": "closed"}))]
pub struct OpenState {
    /// Whether an order can be placed now.
    pub open: bool,
    /// When `open` changes next, if within eight days.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Time>,
    /// When an order can be placed next, if not now.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next_open: Option<Time>,
    /// Reason why no order can be placed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<ClosedReason>,
}

/// Reason why no order can be placed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = Why)]
pub enum ClosedReason {
    /// Outside of the opening hours.
    Closed,
    /// Closed on this date.
    Closing,
    /// Outside of the special opening hours of this date.
    Special,
    /// Outside of the opening hours on holidays.
    Holiday,
    /// The restaurant has paused orders.
    Paused,
    /// The restaurant does not offer delivery, or pickup, at the moment.
    Off,
    /// The restaurant is not approved yet.
    NotApproved,
}

/// Request body of `PUT /v1/restaurant/{id}/availability`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"mode": "busy", "extra_minutes": 20,
    "until": "2026-03-01T20:00:00.000Z"}))]
pub struct Availability {
    /// Whether the restaurant takes orders.
    pub mode: AvailabilityMode,
    /// When `busy` or `paused` ends; the end of the business day if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Time>,
    /// With `busy`: additional minutes for each order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 120)]
    pub extra_minutes: Option<i64>,
    /// Whether delivery is offered.
    #[serde(default = "yes")]
    pub delivery: bool,
    /// Whether pickup is offered.
    #[serde(default = "yes")]
    pub pickup: bool,
}

fn yes() -> bool {
    true
}

/// Whether a restaurant takes orders at the moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = Mode)]
pub enum AvailabilityMode {
    /// Takes orders during its opening hours.
    Open,
    /// Takes orders with longer preparation times.
    Busy,
    /// Takes no orders.
    Paused,
}

/// `PUT /v1/restaurant/{id}/capacity`: limits for each 15 minutes. Limits that are not sent are
/// removed.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"orders": 10, "dishes": 40}))]
pub struct Capacity {
    /// Maximum number of orders.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub orders: Option<u32>,
    /// Maximum number of dishes in all orders together.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub dishes: Option<u32>,
    /// Maximum price of all dishes together, in minor units of the city's currency.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub money: Option<i64>,
}

/// Free time slots by day.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(example = json!({"restaurant_id": "res_00400000000000000000000000",
    "fulfilment": "pickup", "days": [{"date": "2026-03-01", "slots": [
        {"from": "2026-03-01T18:00:00.000Z", "to": "2026-03-01T18:15:00.000Z"}]}]}))]
pub struct Slots {
    /// The restaurant.
    #[schema(value_type = String)]
    pub restaurant_id: RestaurantId,
    /// Delivery or pickup.
    #[schema(value_type = choices::Fulfilment)]
    pub fulfilment: Fulfilment,
    /// Days with free slots, as local dates.
    pub days: Vec<SlotDay>,
}

/// Free slots of one day.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SlotDay {
    /// Local date.
    #[schema(value_type = String, format = "date", example = "2026-03-01")]
    pub date: LocalDate,
    /// Slots in order of time.
    pub slots: Vec<TimeSlot>,
}

/// A slot of 15 minutes for delivery or pickup.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Slot)]
pub struct TimeSlot {
    pub from: Time,
    pub to: Time,
}

/// Parses time ranges such as `18:00-02:00`.
///
/// # Errors
/// Index of the first range that cannot be parsed.
pub fn ranges(texts: &[String]) -> Result<Vec<Range>, usize> {
    let read = |(place, text): (usize, &String)| range(text).ok_or(place);
    texts.iter().enumerate().map(read).collect()
}

/// Formats time ranges as text.
pub fn format_ranges(ranges: &[Range]) -> Vec<String> {
    let clock = |minute: u16| format!("{:02}:{:02}", minute / 60, minute % 60);
    ranges.iter().map(|range| format!("{}-{}", clock(range.from), clock(range.to))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hours_requests_default_omitted_fields_and_reject_invalid_dates_and_ranges() {
        let closing: ClosingRequest = serde_json::from_str(r#"{"from":"2026-12-24"}"#).unwrap();
        assert_eq!((closing.to, closing.ranges.len()), (None, 0));
        assert!(serde_json::from_str::<ClosingRequest>(r#"{"from":"24.12.2026"}"#).is_err());
        let word: Availability = serde_json::from_str(r#"{"mode":"paused"}"#).unwrap();
        assert!(word.delivery && word.pickup && word.until.is_none());
        assert_eq!(ranges(&["10:00-12:00".to_owned(), "noon".to_owned()]), Err(1));
        assert_eq!(format_ranges(&ranges(&["18:00-02:00".to_owned()]).unwrap()), ["18:00-02:00"]);
    }
}
