//! Expiry dates of documents that operators have seen.

use crate::http::request::auth::{FullAccess, Operator};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::writing::Log;
use api::codes::Code;
use api::couriers::rota::{DocumentCheck, DocumentChecks};
use api::wire::Confirmation;
use axum::extract::Path;
use axum::response::IntoResponse;
use domain::quality::QualitySubject;
use domain::working::{Checks, WorkingCommand};
use storage::CityView;

pub(crate) fn checks_of(view: &CityView, of: QualitySubject) -> ApiResult<Vec<DocumentCheck>> {
    let all = view.checks(of)?.map(|it| it.valid_until.clone()).unwrap_or_default();
    Ok(all.into_iter().map(|(kind, valid_until)| DocumentCheck { kind, valid_until }).collect())
}

fn subject(id: &str) -> ApiResult<QualitySubject> {
    id.parse().map_err(|_| ApiError::field(Code::ParamInvalid, "id", "must be cou_.. or res_.."))
}

/// List the checked documents of a courier or restaurant
#[utoipa::path(get, path = "/checks/{id}", tag = "admin",
    params(("id" = String, Path, description = "Courier or restaurant, cou_.. or res_..")),
    responses((status = 200, body = DocumentChecks, description = "The checks")))]
pub(super) async fn show_checks(
    _: Operator,
    reads: Reads,
    Path(id): Path<String>,
) -> ApiResult<impl IntoResponse> {
    let (of, ReadSnapshot { view, index, .. }) = (subject(&id)?, reads.current().await?);
    match of {
        QualitySubject::Courier(id) => view.courier(id)?.map(drop).ok_or(Code::CourierUnknown),
        QualitySubject::Restaurant(id) => {
            view.restaurant(id)?.map(drop).ok_or(Code::RestaurantUnknown)
        }
    }
    .map_err(ApiError::new)?;
    Ok((FdIndex(index), axum::Json(DocumentChecks { checks: checks_of(&view, of)? })))
}

/// Replace the checked documents of a courier or restaurant
///
/// For full operators. An expiry is a task from 30 days before. It restricts nobody by itself.
#[utoipa::path(put, path = "/checks/{id}", tag = "admin",
    params(("id" = String, Path, description = "Courier or restaurant, cou_.. or res_..")),
    request_body = DocumentChecks,
    responses((status = 200, body = Confirmation, description = "Done")))]
pub(super) async fn put_checks(
    operator: Operator<FullAccess>,
    log: Log,
    Path(id): Path<String>,
    Json(body): Json<DocumentChecks>,
) -> ApiResult<impl IntoResponse> {
    let valid_until = body.checks.iter().map(|it| (it.kind, it.valid_until)).collect();
    let checks = Checks { of: subject(&id)?, valid_until };
    if checks.valid_until.len() < body.checks.len() {
        return Err(ApiError::field(Code::FieldInvalid, "/checks", "at most one of each kind"));
    }
    let done =
        log.propose(operator.caller.actor(), WorkingCommand::SetChecks(checks).into()).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })))
}
