//! Shows operators the way that the courier of an order took.

use crate::http::request::auth::Operator;
use crate::http::request::error::ApiResult;
use crate::http::request::params;
use crate::http::request::reading::Reads;
use crate::http::request::writing::Log;
use api::codes::Code;
use api::trails as shape;
use api::wire::Time;
use axum::extract::{Path, State};
use axum::response::IntoResponse;
use domain::Command;
use domain::delivery::Delivery;
use domain::ids::{AccountId, DeliveryId, OrderId};
use domain::tracking::{ReadTrail, TrackingCommand};
use node_live::tracking::{Tracking, TrailPoint, decode_trail};
use node_people::vault::Vault;
use storage::CityView;

/// Get the way that the courier of an order took
///
/// The audit chain records each request. The trail of an open order comes from the memory of this
/// node. That of an ended order is stored for 30 days.
#[utoipa::path(get, path = "/order/{id}/trail", tag = "admin",
    params(("id" = String, Path, description = "Order id, ord_..")),
    responses((status = 200, body = shape::Trail, description = "The trail")))]
pub(super) async fn show(
    State(tracking): State<Tracking>,
    State(vault): State<Vault>,
    operator: Operator,
    log: Log,
    reads: Reads,
    Path(id): Path<String>,
) -> ApiResult<impl IntoResponse> {
    let order_id: OrderId = params::id(&id, Code::OrderUnknown)?;
    let wish = Command::Tracking(Box::new(TrackingCommand::ReadTrail(ReadTrail { order_id })));
    let done = log.propose(operator.caller.actor(), wish).await?;
    let view = reads.after_write(done.index).await?.view;
    let delivery = view.delivery(DeliveryId::of(order_id))?;
    let courier_id = delivery.as_ref().and_then(|delivery| delivery.status.holder());
    let mut answer = shape::Trail { order_id, courier_id, expires_at: None, points: Vec::new() };
    if let (Some(delivery), Some(courier_id)) = (&delivery, courier_id)
        && let Some(owner) = owner_of_trail(&view, delivery)?
    {
        // The memory is read first, since a node deletes a trail from it once the trail is stored.
        let mut points = tracking.live_trail(courier_id, order_id);
        if let Some(stored) = reads.here().trail(order_id)? {
            let opened = vault.open_bytes(owner, &stored.points);
            points = opened.and_then(|bytes| decode_trail(&bytes)).unwrap_or(points);
            answer.expires_at = Some(Time(stored.expires_at));
        }
        let shown =
            |it: TrailPoint| shape::TrailPoint { at: Time(it.at), point: it.position.into() };
        answer.points = points.into_iter().map(shown).collect();
    }
    Ok((done, axum::Json(answer)))
}

/// Account whose key encrypts the trail of a delivery. `None` if the delivery has no courier, or
/// if its courier or customer was erased.
fn owner_of_trail(view: &CityView, delivery: &Delivery) -> ApiResult<Option<AccountId>> {
    let Some(courier_id) = delivery.status.holder() else { return Ok(None) };
    let Some(courier) = view.courier(courier_id)? else { return Ok(None) };
    for person in [courier.account_id, delivery.customer_id] {
        if view.account(person)?.is_none_or(|account| account.erased.is_some()) {
            return Ok(None);
        }
    }
    Ok(Some(courier.account_id))
}
