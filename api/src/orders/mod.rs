//! Orders: placing, tracking and cancelling.

mod arrival;
pub mod claims;
pub mod corrections;
mod courier_status;
mod payment;
pub mod quotes;
pub mod ratings;
pub mod receipts;
pub mod substitutions;
pub mod timeline;

pub use arrival::{Arrival, WaitsFor};
pub use courier_status::{CourierStatus, CourierStatusPatch};
pub use payment::{Payment, PaymentMethod};

use crate::choices;
pub use crate::deliveries::CourierOnMap;
use crate::quotes::BasketLine;
pub use crate::receipts::{Receipt, ReceiptLine, ReceiptOption, TaxLine, UsedCoupon};
pub use crate::refunds::CancelRequest;
use crate::refunds::{Bill, Refund};
use crate::substitutions::Substitution;
pub use crate::timeline::TimelineStep;
use crate::wire::{Point, Time};
use domain::delivery::DeliveryState;
use domain::ids::{
    AccountId, AddressId, ClaimId, CourierId, DeliveryId, OrderId, QuoteId, RestaurantId,
};
use domain::menu::Allergen;
use domain::order::{CancelReason, Fault, Fulfilment, OrderState, RejectReason};
use domain::payment::PaymentStatus;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A delivery address.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Address {
    pub point: Point,
    /// Street, number, floor.
    #[schema(example = "Calle Mayor 1, 2B")]
    pub lines: String,
    /// Directions for the courier.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Ring twice")]
    pub door_note: Option<String>,
}

/// `POST /order`: places an order from a quote, or from a basket that is priced now.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PlaceOrderRequest {
    /// Id of a quote; or send `restaurant_id` and `basket`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub quote_id: Option<QuoteId>,
    /// Restaurant of the basket.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub restaurant_id: Option<RestaurantId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub basket: Option<Vec<BasketLine>>,
    /// Delivery address for a basket; or send `address_id`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub address: Option<Address>,
    /// Id of a saved address from `GET /v1/me/addresses`, instead of `address`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub address_id: Option<AddressId>,
    /// Coupon code for a basket. A quote has its own.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "WELCOME10")]
    pub coupon_code: Option<String>,
    /// For a basket: delivery or pickup.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::Fulfilment>)]
    pub fulfilment: Option<Fulfilment>,
    /// For a basket: as soon as possible, or a time slot.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub when: Option<OrderTiming>,
    /// Whether to leave the food at the door. The courier takes a photo as proof.
    #[serde(default, skip_serializing_if = "is_false")]
    pub contactless: bool,
    /// Whether to hand the food over only for a PIN. `GET /order/{order_id}` shows it to the
    /// customer.
    #[serde(default, skip_serializing_if = "is_false")]
    pub pin_at_door: bool,
    /// Payment method; the default from `GET /v1/me/payment-methods` if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub payment: Option<Payment>,
    /// Tip for the courier, in minor units.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tip: Option<i64>,
    /// Note for the restaurant.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "no onions")]
    pub note: Option<String>,
    /// Allergens that the customer must avoid, for the restaurant. If absent, the quote of a
    /// reorder passes on those of the earlier order. Below feature level 4 they join the `note`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Vec<choices::Allergen>>, example = json!(["peanuts"]))]
    pub allergies: Option<Vec<Allergen>>,
    /// The total that the customer saw, in minor units. If it has changed, the answer is
    /// `price_changed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_total: Option<i64>,
    /// Number for calls about this order; the code of the city's country may be left out.
    /// Like `recipient`, it is not stored while the city is below feature level 3.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "+351912345678")]
    pub phone: Option<String>,
    /// Name on the bell, or of the person who picks the order up; the account's name if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Ana Sousa")]
    pub recipient: Option<String>,
    /// Buyer to name on the receipts; they name nobody if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub invoice_to: Option<crate::papers::InvoiceTo>,
    /// True if the customer came from the restaurant's own page.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub from_own_page: bool,
}

#[allow(clippy::trivially_copy_pass_by_ref)] // serde requires a reference
fn is_false(flag: &bool) -> bool {
    !flag
}

/// When the customer wants the food.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(example = json!({"slot": "2026-03-01T18:30:00.000Z"}))]
#[schema(as = When)]
pub enum OrderTiming {
    /// As soon as possible.
    #[default]
    Asap,
    /// In the slot of 15 minutes that starts at this time, from 30 minutes to 6 days ahead.
    Slot(Time),
}

impl From<OrderTiming> for domain::order::OrderTiming {
    fn from(when: OrderTiming) -> Self {
        match when {
            OrderTiming::Asap => Self::Asap,
            OrderTiming::Slot(Time(start)) => Self::Slot { start },
        }
    }
}

impl From<domain::order::OrderTiming> for OrderTiming {
    fn from(when: domain::order::OrderTiming) -> Self {
        match when {
            domain::order::OrderTiming::Asap => Self::Asap,
            domain::order::OrderTiming::Slot { start } => Self::Slot(Time(start)),
        }
    }
}

/// The order as it was placed. Read its status for later changes.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct OrderPlaced {
    #[schema(value_type = String)]
    pub order_id: OrderId,
    /// Short number of the order, as in messages.
    #[serde(default)]
    #[schema(required = true, example = "M7ZC")]
    pub number: String,
    #[schema(value_type = String)]
    pub restaurant_id: RestaurantId,
    /// `pending` until the payment is authorized, otherwise `placed`.
    #[schema(value_type = choices::OrderState)]
    pub state: OrderState,
    pub placed_at: Time,
    /// Promised time of delivery, or when the food is ready for pickup. It never changes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub promised: Option<EtaWindow>,
    pub receipt: Receipt,
    /// Log index of the order.
    pub index: u64,
    pub links: OrderLinks,
}

/// URLs of the order, its status and its live events.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct OrderLinks {
    /// URL of the order with all details.
    #[schema(example = "/v1/order/ord_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub order: String,
    /// URL of the order's current status.
    #[schema(example = "/v1/order/ord_0004hnq5w1k60vy4q8d3j2m7zc/status")]
    pub status: String,
    /// URL of the order's live events (server-sent events).
    #[schema(example = "/v1/order/ord_0004hnq5w1k60vy4q8d3j2m7zc/stream")]
    pub stream: String,
}

/// An order, with the fields that the caller may see.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Order {
    #[schema(value_type = String)]
    pub order_id: OrderId,
    /// Short number of the order, as in messages.
    #[serde(default)]
    #[schema(required = true, example = "M7ZC")]
    pub number: String,
    /// The customer; shown to the customer and to operators.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub account_id: Option<AccountId>,
    #[schema(value_type = String)]
    pub restaurant_id: RestaurantId,
    /// Current name of the restaurant.
    #[serde(default)]
    #[schema(required = true, example = "Ramen Bar")]
    pub restaurant_name: String,
    #[schema(value_type = choices::OrderState)]
    pub state: OrderState,
    #[schema(value_type = choices::PaymentState)]
    pub payment_state: PaymentStatus,
    /// State of the delivery; absent for pickup orders.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::DeliveryState>)]
    pub delivery_state: Option<DeliveryState>,
    /// Delivery id; shown to operators.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "dlv_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub delivery_id: Option<DeliveryId>,
    #[schema(value_type = choices::Fulfilment)]
    pub fulfilment: Fulfilment,
    pub when: OrderTiming,
    /// Promised time of delivery, or when the food is ready for pickup.
    pub promised: EtaWindow,
    /// Whether the food is left at the door.
    #[serde(default, skip_serializing_if = "is_false")]
    pub contactless: bool,
    /// Version of the seller's details and legal texts that applies, for `GET /v1/company`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub company_version: Option<u64>,
    /// PIN to tell the restaurant at pickup; shown to the customer only.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "042137")]
    pub pickup_pin: Option<String>,
    /// PIN to tell the courier at the door; shown to the customer only.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "4711")]
    pub door_pin: Option<String>,
    /// Code to tell a courier who takes the food early or brings it back; shown to the restaurant
    /// only.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "0815")]
    pub handover_code: Option<String>,
    pub placed_at: Time,
    /// Time by which the restaurant must answer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub accept_by: Option<Time>,
    /// When the food is expected to be ready, or was.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ready_at: Option<Time>,
    pub receipt: Receipt,
    /// Number given for this order. Shown to the customer, to the courier from the pick-up to the
    /// end, and to the restaurant's staff while a pickup order runs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "+351912345678")]
    pub phone: Option<String>,
    /// Name of the person who gets the food; shown like `phone`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Ana Sousa")]
    pub recipient: Option<String>,
    /// Allergens that the customer must avoid. Shown to the customer, and to the restaurant and
    /// operators while the order runs or has a claim. API keys also get them at the top of `note`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(value_type = Vec<choices::Allergen>, example = json!(["peanuts"]))]
    pub allergies: Vec<Allergen>,
    /// Delivery address; not shown to the restaurant. Cold storage rounds its point to 0.01°.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub address: Option<Address>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "no onions")]
    pub note: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub courier_id: Option<CourierId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::RejectReason>)]
    pub reject_reason: Option<RejectReason>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::CancelReason>)]
    pub cancel_reason: Option<CancelReason>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::Fault>)]
    pub fault: Option<Fault>,
    /// Substitution that waits for the customer's answer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub substitution: Option<Substitution>,
    /// The original receipt, if a substitution has changed it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub first_receipt: Option<Receipt>,
    /// Costs of an ended order, and who pays them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bill: Option<Bill>,
    /// `partially_refunded` or `refunded`; absent without a refund.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::RefundedPart>)]
    pub refund_state: Option<String>,
    /// All payment attempts, then all tips; shown to the customer.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub payments: Vec<crate::money::PaymentView>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub refunds: Vec<Refund>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(value_type = Vec<String>)]
    pub claim_ids: Vec<ClaimId>,
    /// Id of the kitchen ticket. The restaurant's printer uses it to avoid printing the same ticket
    /// twice.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "ord_00000000000000000000000000.0")]
    pub ticket_id: Option<String>,
    /// When somebody at the restaurant first saw the alert for this order, which stops the alert on
    /// all tablets. Shown to the restaurant and operators.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seen_at: Option<Time>,
    /// When operators were alerted that the restaurant does not react.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unanswered_at: Option<Time>,
    /// True if no courier can fetch the food. Only in a restaurant's list of orders.
    #[serde(default, skip_serializing_if = "is_false")]
    pub lacks_courier: bool,
    /// Time at which a courier will probably fetch the food. Only in a restaurant's list of orders.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub courier_expected_at: Option<Time>,
    pub timeline: Vec<TimelineStep>,
    /// Increases with each change.
    pub revision: u64,
    /// The last request for more dishes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub addition: Option<corrections::Addition>,
    /// Change by support that costs more, and waits for the customer's answer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub proposed_change: Option<Box<corrections::ProposedChange>>,
    /// Messages of the running order. Absent for others than its customer, courier and support.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub conversation: Option<corrections::Conversation>,
    /// First name and initial of the customer. Only for support staff and operators.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Ana S.")]
    pub customer_name: Option<String>,
    /// Short name of the courier, for the same readers as `customer_name`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Rui M.")]
    pub courier_name: Option<String>,
    /// True if the delivery has a photo as its proof.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_photo: bool,
    /// Origin and carrier; absent for an order from the app that the restaurant does not deliver.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kind: Option<crate::shops::OrderKind>,
}

/// Answer to `GET /order/{order_id}/status`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct OrderStatus {
    #[schema(value_type = String)]
    pub order_id: OrderId,
    /// Short number of the order, as in messages.
    #[serde(default)]
    #[schema(required = true, example = "M7ZC")]
    pub number: String,
    #[schema(value_type = choices::OrderState)]
    pub state: OrderState,
    #[schema(value_type = choices::PaymentState)]
    pub payment_state: PaymentStatus,
    /// The current payment attempt, with the link to confirm it or the reason why it failed; shown
    /// to the customer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub payment: Option<crate::money::PaymentView>,
    /// State of the delivery; absent for pickup orders.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::DeliveryState>)]
    pub delivery_state: Option<DeliveryState>,
    #[schema(value_type = choices::Fulfilment)]
    pub fulfilment: Fulfilment,
    /// Promised time of delivery, or when the food is ready for pickup.
    pub promised: EtaWindow,
    /// When the food is expected to be ready, or was.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ready_at: Option<Time>,
    /// Current estimate of the time of delivery; absent for pickup orders.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub eta: Option<EtaWindow>,
    /// Current estimate of the time of delivery, or when the food is ready for pickup; absent once
    /// the order has ended.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub arrival: Option<Arrival>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub courier: Option<CourierOnMap>,
    /// Number of the courier; shown to the customer while the delivery runs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "+351912345678")]
    pub courier_phone: Option<String>,
    /// Whether the order is so late that the customer can cancel it for free, also after pick-up.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub overdue: bool,
    /// Time after which a delivery is `overdue` at the latest, if it makes no progress.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub overdue_at: Option<Time>,
    pub timeline: Vec<TimelineStep>,
    pub revision: u64,
    /// Whether the newest changes may be missing.
    pub stale: bool,
}

/// A range of time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct EtaWindow {
    pub from: Time,
    pub to: Time,
}

impl From<domain::order::Window> for EtaWindow {
    fn from(window: domain::order::Window) -> Self {
        Self { from: Time(window.from), to: Time(window.to) }
    }
}

impl From<&EtaWindow> for domain::order::Window {
    fn from(window: &EtaWindow) -> Self {
        Self { from: window.from.0, to: window.to.0 }
    }
}

/// Request body of `PATCH /restaurant/{id}/order/{order_id}/status`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct StaffStatusPatch {
    #[schema(example = "/v1/order/ord_0004hnq5w1k60vy4q8d3j2m7zc/status")]
    pub status: StaffStatus,
    /// With `accepted`: when the food will be ready.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ready_at: Option<Time>,
    /// With `accepted`, instead of `ready_at`: in how many minutes the food will be ready.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 2, maximum = 179)]
    pub ready_in_minutes: Option<i64>,
    /// Reason; required with `rejected` and `cancelled`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::KitchenReason>)]
    pub reason: Option<String>,
    /// With `handed_over`, for pickup orders: the PIN that the customer tells you. After five wrong
    /// PINs only an operator can hand the order over.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "042137")]
    pub pin: Option<String>,
}

/// Order statuses that a restaurant can report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum StaffStatus {
    Accepted,
    Rejected,
    Preparing,
    Ready,
    HandedOver,
    NoShow,
    Cancelled,
}

/// Request body of `POST /v1/restaurant/{id}/order/{order_id}/delay`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DelayRequest {
    /// New time at which the food will be ready.
    pub ready_at: Time,
}

/// Message from a tablet over `/v1/restaurant/{id}/live`: somebody has seen the alert.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = OrderSeen)]
pub struct OrderSeenMessage {
    /// The order that was seen.
    #[schema(value_type = String, example = "ord_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub seen: OrderId,
}
