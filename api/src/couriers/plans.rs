//! Routes and plans of couriers, and the reasons for which a courier got a delivery.

use crate::choices;
use crate::deliveries::StopKind;
use crate::nav::Directions;
use crate::vehicles::UnfitCourier;
use crate::wire::{Point, Time};
use domain::courier::Vehicle;
use domain::delivery::{ChoiceVerdict, DeliveryState};
use domain::ids::{CourierId, DeliveryId, OrderId, RestaurantId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Pickup or handover of one delivery. Two orders from the same restaurant are two stops.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct PlanStop {
    pub kind: StopKind,
    #[schema(value_type = String)]
    pub delivery_id: DeliveryId,
    #[schema(value_type = String)]
    pub order_id: OrderId,
    /// Short number of the order.
    #[schema(example = "M7ZC")]
    pub number: String,
    #[schema(value_type = String)]
    pub restaurant_id: RestaurantId,
    pub point: Point,
    /// Estimated time of the pickup, or of the arrival at the customer.
    pub at: Time,
    #[schema(value_type = choices::StopCommitment)]
    pub commitment: StopCommitment,
}

/// State of a stop's delivery for its courier: accepted, offered, or only planned.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StopCommitment {
    /// The courier has accepted the delivery.
    Accepted,
    /// The delivery is offered to the courier, who has not answered yet.
    Offered,
    /// The delivery is not offered yet, and may still move to another courier.
    Planned,
}

/// Answer to `GET /v1/delivery/{id}/route`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct CourierRoute {
    #[schema(value_type = String)]
    pub courier_id: CourierId,
    /// Last known position of the courier. Without one, the route begins at its first stop.
    pub from: Option<Point>,
    /// Stops of the accepted deliveries, in driving order.
    pub stops: Vec<PlanStop>,
    /// Geometry and instructions, with one leg to each stop. Absent if there are no stops.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub directions: Option<Directions>,
}

/// Suggested restaurant near which an idle courier will probably get work sooner. The courier does
/// not have to accept or decline the suggestion.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct WaitingPlace {
    pub point: Point,
    #[schema(value_type = String)]
    pub restaurant_id: RestaurantId,
    /// Name of the restaurant.
    #[schema(example = "Ramen Bar")]
    pub label: String,
    /// Time at which the suggestion ends.
    pub until: Time,
}

/// Next stops of one courier.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct CourierPlan {
    #[schema(value_type = String)]
    pub courier_id: CourierId,
    #[schema(value_type = choices::Vehicle)]
    pub vehicle: Vehicle,
    /// Position of the courier when the plan was made.
    pub position: Option<Point>,
    /// Stops in driving order.
    pub stops: Vec<PlanStop>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub wait_at: Option<WaitingPlace>,
}

/// Answer to `GET /v1/admin/plans`.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct Plans {
    /// Whether the leader has answered with its plans. If not, `note` says why.
    pub available: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "the city has no leader at the moment")]
    pub note: Option<String>,
    /// Time of the last plan. Null if nothing had to be planned yet.
    pub planned_at: Option<Time>,
    /// Deliveries that no courier can take at the moment, at most 100.
    #[schema(value_type = Vec<String>, example = json!(["dlv_0004hnq5w1k60vy4q8d3j2m7zc"]))]
    pub unplanned: Vec<DeliveryId>,
    /// Couriers who have stops or a waiting place, by id.
    pub data: Vec<CourierPlan>,
    /// Value of `cursor` for the next page.
    #[schema(example = "cou_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub next_cursor: Option<String>,
    pub has_more: bool,
}

/// Answer to `GET /v1/admin/delivery/{id}/why`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct CourierReasons {
    #[schema(value_type = String)]
    pub delivery_id: DeliveryId,
    #[schema(value_type = choices::DeliveryState)]
    pub state: DeliveryState,
    /// Courier who has the delivery, is being asked, or is planned for it.
    #[schema(value_type = Option<String>)]
    pub courier_id: Option<CourierId>,
    #[schema(value_type = choices::ReasonSource)]
    pub source: ReasonSource,
    /// Why no reasons for the choice of the courier are known. Set if `source` is `none`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "the city has no leader at the moment")]
    pub note: Option<String>,
    /// Time at which the couriers were compared.
    pub at: Option<Time>,
    /// The chosen courier, then those who could have delivered soonest. At most 5.
    pub candidates: Vec<CourierCandidate>,
    /// Size of the order in portions, where a main dish is one; absent if unknown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 3)]
    pub size: Option<u32>,
    /// The nearest couriers whose vehicles cannot take the delivery now. At most 5, and none after
    /// the pickup.
    #[serde(default)]
    pub unfit: Vec<UnfitCourier>,
}

/// Source of the explanation why a courier was chosen for a delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ReasonSource {
    /// The reasons for choosing the courier were stored when the delivery was offered.
    Offer,
    /// The reasons for choosing the courier were stored when the delivery was added to another
    /// delivery from the same restaurant.
    Join,
    /// The courier got the delivery by exchanging deliveries with another courier at the
    /// restaurant.
    Swap,
    /// The reasons for choosing the courier come from the leader's current plan, since the delivery
    /// was not offered yet.
    Plan,
    /// It is not known why the courier was chosen.
    None,
}

/// A courier who was considered for a delivery.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct CourierCandidate {
    #[schema(value_type = String)]
    pub courier_id: CourierId,
    /// Estimated arrival at the customer if the courier had no other planned work.
    pub door_at: Time,
    #[schema(value_type = choices::ChoiceVerdict)]
    pub verdict: ChoiceVerdict,
    /// Seconds that all customers together would wait longer if this courier got the delivery. Set
    /// only if `verdict` is `dearer`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 95)]
    pub dearer_by_s: Option<i64>,
}

/// Request body of `PUT /v1/delivery/{id}/rules`.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CourierRulesRequest {
    /// Whether the city may add or exchange orders of a restaurant that the courier is going to,
    /// without asking.
    pub auto_accept: bool,
}
