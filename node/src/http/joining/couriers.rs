//! Applications of couriers.

use super::{checked_reason, propose};
use crate::http::request::auth::{CourierSelf, FullAccess, Operator};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params;
use crate::http::request::reading::Reads;
use crate::http::request::writing::Log;
use api::codes::Code;
use api::couriers::CourierSignupRequest;
use api::joining as shape;
use api::wire::Confirmation;
use axum::extract::{Path, State};
use axum::response::IntoResponse;
use domain::courier::Courier;
use domain::joining::{JoinCommand, ReapplyCourier, RejectCourier};
use node_people::vault::Vault;
use storage::CityView;

/// Returns whether an operator still has to decide. Erased people do not wait.
pub(crate) fn awaits_approval(view: &CityView, courier: &Courier) -> Result<bool, storage::Error> {
    let is_open = !courier.approved && courier.decision.is_none();
    Ok(is_open && view.account(courier.account_id)?.is_some_and(|it| it.is_anybody()))
}

/// Reject a courier who has signed up
///
/// The courier gets a message, reads the reason in the app, and can apply again.
#[utoipa::path(post, path = "/courier/{id}/reject", tag = "admin",
    params(("id" = String, Path, description = "Courier id, cou_..")),
    request_body = shape::RejectApplicationRequest,
    responses((status = 200, body = Confirmation, description = "Rejected")))]
pub(super) async fn reject_courier(
    State(vault): State<Vault>,
    operator: Operator<FullAccess>,
    mut log: Log,
    reads: Reads,
    Path(id): Path<String>,
    Json(body): Json<shape::RejectApplicationRequest>,
) -> ApiResult<impl IntoResponse> {
    let courier_id = params::id(&id, Code::CourierUnknown)?;
    let unknown = || ApiError::new(Code::CourierUnknown);
    let view = reads.newest().await?.view;
    let account_id = view.courier(courier_id)?.ok_or_else(unknown)?.account_id;
    view.account(account_id)?.filter(|it| it.is_anybody()).ok_or_else(unknown)?;
    let reason = vault.seal(account_id, checked_reason(&body)?)?;
    log.explain(Some(body.reason));
    let command = JoinCommand::RejectCourier(RejectCourier { courier_id, reason });
    propose(&log, operator.caller.actor(), command).await
}

/// Apply again as a courier after a rejection
#[utoipa::path(post, path = "/delivery/{id}/reapply", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own")),
    request_body = CourierSignupRequest,
    responses((status = 200, body = Confirmation, description = "No longer rejected")))]
pub(super) async fn reapply_courier(
    courier: CourierSelf,
    log: Log,
    Json(body): Json<CourierSignupRequest>,
) -> ApiResult<impl IntoResponse> {
    let wish = ReapplyCourier { courier_id: courier.courier_id, vehicle: body.vehicle };
    propose(&log, courier.caller.actor(), JoinCommand::ReapplyCourier(wish)).await
}
