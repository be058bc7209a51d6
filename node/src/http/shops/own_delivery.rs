//! Steps of the orders that a restaurant delivers itself.

use crate::http::AppState;
use crate::http::orders::tickets::TicketReader;
use crate::http::request::auth::{DeliveryKeys, OrderKeys, Staff};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params;
use crate::http::request::reading::Reads;
use crate::http::request::writing::{Log, WriteResult};
use api::codes::Code;
use api::orders::Order as OrderShape;
use api::shops::{OwnDeliveryReport, OwnDeliveryStatus};
use api::wire::Confirmation;
use axum::extract::{Path, State};
use axum::response::IntoResponse;
use domain::ids::{OrderId, RestaurantId};
use domain::order::{Order, PinKind};
use domain::shop::{AdvanceOwnDelivery, OwnStep, PassToCity, ShopCommand};
use domain::{Actor, Rejection};
use node_people::vault::Vault;
use std::sync::Arc;

/// Report an own delivery
///
/// Also takes back an order that was passed to the city, until a courier accepts it. For staff,
/// and keys with `orders`.
#[utoipa::path(post, path = "/restaurant/{id}/order/{order_id}/own-delivery", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("order_id" = String, Path, description = "Order id, ord_..")),
    request_body = OwnDeliveryReport,
    responses((status = 200, body = OrderShape, description = "The order")))]
pub(super) async fn report_own_delivery(
    State(parts): State<AppState>,
    staff: Staff<OrderKeys>,
    log: Log,
    reads: Reads,
    Path(path): Path<(String, String)>,
    Json(body): Json<OwnDeliveryReport>,
) -> ApiResult<impl IntoResponse> {
    let ids = (params::id(&path.1, Code::OrderUnknown)?, staff.restaurant_id);
    let (done, order) =
        advance(&parts.vault, (&log, &reads), staff.caller.actor(), ids, body).await?;
    Ok((done, axum::Json(TicketReader::new(&parts, &reads.here(), &staff.caller).ticket(&order)?)))
}

/// Proposes a step, and returns the order after it.
pub(super) async fn advance(
    vault: &Vault,
    (log, reads): (&Log, &Reads),
    actor: Actor,
    (order_id, restaurant_id): (OrderId, RestaurantId),
    body: OwnDeliveryReport,
) -> ApiResult<(WriteResult, Arc<Order>)> {
    let no_reason = || ApiError::field(Code::FieldInvalid, "/reason", "is required for `failed`");
    let step = match body.status {
        OwnDeliveryStatus::Out => OwnStep::Out,
        OwnDeliveryStatus::Delivered => OwnStep::Delivered,
        OwnDeliveryStatus::Failed => OwnStep::Failed(body.reason.ok_or_else(no_reason)?),
    };
    let pin = body.pin.map(|pin| vault.pin_digest(order_id, PinKind::Door, &pin));
    let command =
        ShopCommand::AdvanceOwn(AdvanceOwnDelivery { order_id, restaurant_id, step, pin });
    let done = log.propose(actor, command.into()).await?;
    let order = reads
        .after_write(done.index)
        .await?
        .view
        .order(order_id)?
        .ok_or(Rejection::OrderUnknown)?;
    // The log accepts a wrong PIN, and counts it.
    if step == OwnStep::Delivered && order.ended_at.is_none() {
        return Err(Rejection::PinWrong { tries_left: order.pins.tries_left(PinKind::Door) }.into());
    }
    Ok((done, order))
}

/// Pass an order to the city
///
/// Needs `delivered_by` both. The restaurant keeps the customer's delivery fee and pays that of
/// its tariff. The courier gets the tip. For staff, and keys with `deliveries`.
#[utoipa::path(post, path = "/restaurant/{id}/order/{order_id}/courier", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("order_id" = String, Path, description = "Order id, ord_..")),
    responses((status = 200, body = Confirmation, description = "Passed on")))]
pub(super) async fn pass_to_city(
    staff: Staff<DeliveryKeys>,
    log: Log,
    Path(path): Path<(String, String)>,
) -> ApiResult<impl IntoResponse> {
    let wish = PassToCity {
        order_id: params::id(&path.1, Code::OrderUnknown)?,
        restaurant_id: staff.restaurant_id,
    };
    let done = log.propose(staff.caller.actor(), ShopCommand::PassToCity(wish).into()).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })))
}
