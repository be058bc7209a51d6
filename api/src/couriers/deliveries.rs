//! Delivery offers and the deliveries of a courier.

use crate::choices;
use crate::orders::CourierStatus;
use crate::plans::WaitingPlace;
use crate::problem::Problem;
use crate::wire::{Money, Point, Time};
use domain::courier::Vehicle;
use domain::delivery::{DeliveryState, Direction, FailReason, ProofNeeded};
use domain::ids::{CourierId, DeliveryId, OfferId, OrderId, RestaurantId};
use domain::image::ImageHash;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Answer to `GET /delivery/assignments`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Assignments {
    #[schema(value_type = String)]
    pub courier_id: CourierId,
    /// Whether the courier is on shift.
    pub online: bool,
    /// End of the courier's current shift; absent if none was announced.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shift_until: Option<Time>,
    /// Next shift of the courier; absent if none was announced.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next_shift: Option<crate::shifts::NextShift>,
    /// Announced shifts after the next one.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub later_shifts: Vec<crate::shifts::NextShift>,
    /// True if the courier is paid by the hour. The `pay` of a delivery is then only its tip.
    #[serde(default)]
    pub is_employed: bool,
    /// Open offers.
    pub offers: Vec<Offer>,
    /// Current deliveries of the courier.
    pub deliveries: Vec<AssignedDelivery>,
    /// Suggested place to wait, if the courier is idle and a better one is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub wait_at: Option<WaitingPlace>,
    /// Reason why this courier gets no offers, also on shift.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::NoOffers>)]
    pub no_offers: Option<NoOffers>,
    /// End of a pause in which the city takes no orders for delivery.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub city_paused_until: Option<Time>,
}

/// Restriction that keeps offers from a courier.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum NoOffers {
    Banned,
    Quarantined,
    /// A measure for low quality.
    Paused,
}

/// An offer of a delivery.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Offer {
    #[schema(value_type = String)]
    pub offer_id: OfferId,
    #[schema(value_type = String)]
    pub delivery_id: DeliveryId,
    #[schema(value_type = String)]
    pub order_id: OrderId,
    pub expires_at: Time,
    /// Fencing token of the offer. Send it with each status update, so that updates for an older
    /// offer are rejected.
    pub fence: u32,
    pub pickup: RouteStop,
    pub drop: RouteStop,
    pub ready_at: Time,
    /// Short number of the order.
    #[serde(default)]
    #[schema(required = true, example = "M7ZC")]
    pub number: String,
    /// Pay for the delivery including the tip, if it succeeds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pay: Option<Money>,
    /// Amount to collect at the door; absent unless the customer pays in cash.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cash: Option<Money>,
    /// Straight-line distance from the restaurant to the approximate address, in metres.
    #[serde(default)]
    #[schema(required = true, example = 900)]
    pub distance_m: u32,
    /// Metres by road from the restaurant to the door, rounded up to 100; absent without roads.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub road_distance_m: Option<u32>,
    /// Metres by road from the courier to the restaurant, rounded up to 100; absent without roads
    /// or without a position.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub road_to_pickup_m: Option<u32>,
    /// Proof needed at the door.
    #[serde(default)]
    #[schema(value_type = Vec<choices::ProofNeeded>, required = true, example = json!(["pin"]))]
    pub proof: Vec<ProofNeeded>,
    /// Size of the order in portions, where a main dish is one; absent if unknown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 3)]
    pub size: Option<u32>,
}

/// A delivery that the courier has accepted.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Assigned)]
pub struct AssignedDelivery {
    #[schema(value_type = String)]
    pub delivery_id: DeliveryId,
    #[schema(value_type = String)]
    pub order_id: OrderId,
    #[schema(value_type = choices::DeliveryState)]
    pub state: DeliveryState,
    /// Fencing token of the accepted offer. Send it with each status update, so that updates for an
    /// older offer are rejected.
    pub fence: u32,
    pub ready_at: Time,
    /// The next stops, in driving order.
    pub stops: Vec<RouteStop>,
    /// Short number of the order.
    #[serde(default)]
    #[schema(required = true, example = "M7ZC")]
    pub number: String,
    /// Pay for the delivery including the tip, if it succeeds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pay: Option<Money>,
    /// Straight-line distance from the restaurant to the customer, in metres.
    #[serde(default)]
    #[schema(required = true, example = 912)]
    pub distance_m: u32,
    /// Metres by road from the restaurant to the door, which are paid; absent without roads.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub road_distance_m: Option<u32>,
    /// Proof needed at the door.
    #[serde(default)]
    #[schema(value_type = Vec<choices::ProofNeeded>, required = true, example = json!(["pin"]))]
    pub proof: Vec<ProofNeeded>,
    /// Size of the order in portions, where a main dish is one; absent if unknown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 3)]
    pub size: Option<u32>,
    /// Messages of the running order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub conversation: Option<crate::orders::corrections::Conversation>,
    /// Amount to collect at the door; absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cash: Option<Money>,
    /// Highest age that the goods require; absent if they have none.
    #[schema(example = 18)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub min_age: Option<u8>,
    /// True for a shop's own sale, which has no dishes and needs no code at the pickup.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_request: bool,
    /// Period in which the recipient expects the goods. The pickup is then refused before
    /// `ready_at`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub arrive_between: Option<crate::orders::EtaWindow>,
}

/// The courier, as shown to the customer.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct CourierOnMap {
    #[schema(value_type = String)]
    pub courier_id: CourierId,
    /// First name; absent in events of a stream.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Carl")]
    pub first_name: Option<String>,
    /// Vehicle; absent in events of a stream.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::Vehicle>)]
    pub vehicle: Option<Vehicle>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub position: Option<Point>,
    /// Age of the position in milliseconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub age_ms: Option<i64>,
    /// Whether the position is too old to be shown on a map.
    pub stale: bool,
    /// True if the courier is near another customer's door. `position` stays where it was before.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub at_other_stop: bool,
}

/// A stop on the courier's route.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Stop)]
pub struct RouteStop {
    pub kind: StopKind,
    pub point: Point,
    /// Name of the restaurant, or the customer's address after pickup.
    #[schema(example = "Ramen Bar")]
    pub label: Option<String>,
    /// Directions to the door, written by the customer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Ring twice")]
    pub door_note: Option<String>,
    /// Name on the bell; only after the pick-up.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Ana Sousa")]
    pub recipient: Option<String>,
    /// Number that the customer gave for this order; only after the pick-up.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "+351912345678")]
    pub phone: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub restaurant_id: Option<RestaurantId>,
    /// True if the food is fetched from another courier. After the offer is accepted, `label` and
    /// `phone` are that courier's, and `door_note` describes the meeting place.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub from_courier: bool,
}

/// Type of a stop: picking food up or handing it over.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum StopKind {
    Pickup,
    Drop,
}

/// Proof that a courier sends with a status update. If a required proof is absent, the error
/// `proof_missing` names it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Proof {
    /// With `delivered`: the PIN that the customer tells the courier.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "4711")]
    pub pin: Option<String>,
    /// The restaurant's handover code: with `picked_up` for food that is not marked as ready yet,
    /// and always with `returned`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "0815")]
    pub code: Option<String>,
    /// With `delivered`: hash of a photo uploaded with `POST .../proof`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "5d41402abc4b2a76b9719d911017c592")]
    pub photo: Option<ImageHash>,
    /// With `delivered`: hash of a signature uploaded with `POST .../proof`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "7d793037a0760186574b0282f2f435e7")]
    pub signature: Option<ImageHash>,
    /// With `delivered`: whether the courier has checked the customer's age.
    #[serde(default)]
    pub age_checked: bool,
}

/// Type of a proof picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ProofKind {
    /// The food at the customer's door.
    Photo,
    /// The recipient's signature.
    Signature,
}

/// The answer to `POST /v1/delivery/{id}/order/{order_id}/proof`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ProofTaken {
    /// Log index at which the change was stored.
    pub index: u64,
    /// Hash of the picture, for `proof` of the step `delivered`. It is attached to the delivery
    /// already.
    #[schema(value_type = String, example = "5d41402abc4b2a76b9719d911017c592")]
    pub hash: ImageHash,
}

/// Request body of `POST /v1/delivery/{id}/order/{order_id}/contact`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ContactRequest {
    /// An id that the app chooses for this attempt to reach the customer. Requests with the same id
    /// count as one attempt.
    #[schema(example = "call-1", min_length = 1, max_length = 100)]
    pub event_id: String,
    /// Fencing token (`fence`) of the courier's assignment; the current one if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fence: Option<u32>,
}

/// `POST /v1/delivery/{id}/batch`: status updates that a courier made while the phone was offline.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BatchRequest {
    /// Events in any order. Those of one order are applied in the order in which they occurred.
    #[schema(min_items = 1, max_items = 100)]
    pub events: Vec<BatchEvent>,
}

/// A delivery step that was made while the phone was offline.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BatchEvent {
    /// An id that the app chooses for this event. Repeating it is safe.
    #[schema(example = "e-17", min_length = 1, max_length = 100)]
    pub event_id: String,
    #[schema(value_type = String)]
    pub order_id: OrderId,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fence: Option<u32>,
    #[schema(example = "/v1/order/ord_0004hnq5w1k60vy4q8d3j2m7zc/status")]
    pub status: CourierStatus,
    /// Time on the phone's clock, at most 12 hours ago.
    pub occurred_at: Time,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub proof: Option<Proof>,
    /// Reason; required with `failed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::FailReason>)]
    pub reason: Option<FailReason>,
}

/// One result for each event, in the order sent.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct BatchAnswer {
    pub results: Vec<BatchResult>,
}

/// Result of one event of a batch.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct BatchResult {
    #[schema(example = "e-17")]
    pub event_id: String,
    /// HTTP status that this event would get as a request of its own.
    #[schema(example = 200)]
    pub status: u16,
    /// Log index at which the change was stored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub index: Option<u64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub problem: Option<Problem>,
}

/// Request body of `POST /v1/admin/delivery/{id}/direct`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DirectRequest {
    /// Decision about the delivery: `returning`, `returned`, `disposed`, `resumed` or `lost`. After
    /// five wrong PINs also `delivered`, which needs a photo.
    #[schema(value_type = choices::DeliveryDirection)]
    pub to: Direction,
    /// Reason for this change, recorded in the audit chain.
    #[schema(example = "the kitchen is closed by now")]
    pub reason: String,
}

/// Request body of `POST /v1/admin/delivery/{id}/offer`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct OfferRequest {
    /// The courier to offer it to. They must be on shift and have capacity.
    #[schema(value_type = String, example = "cou_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub courier_id: CourierId,
}
