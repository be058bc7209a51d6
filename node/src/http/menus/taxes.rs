//! Tax classes of the city, from which restaurants choose one for each dish.

use crate::http::request::auth::{MenuKeys, Staff};
use crate::http::request::error::ApiResult;
use crate::http::request::reading::{FdIndex, Reads};
use api::terms as shape;
use axum::response::IntoResponse;
use domain::Rejection;
use domain::city::{CityTerms, Taxes};
use node_process::clock;
use std::sync::Arc;

/// List the tax classes that a restaurant's dishes can have
///
/// Returns the classes and rates that apply now. A dish names its class in `tax_class`.
#[utoipa::path(get, path = "/restaurant/{id}/taxes", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_..")),
    responses((status = 200, body = shape::Taxes, description = "The city's tax classes")))]
pub(super) async fn show(_staff: Staff<MenuKeys>, reads: Reads) -> ApiResult<impl IntoResponse> {
    let read = reads.current().await?;
    let founded = read.view.city()?.ok_or(Rejection::CityUnknown)?;
    let terms = read.view.terms()?.unwrap_or_else(|| Arc::new(CityTerms::founding(&founded)));
    let Taxes { included, classes, fees_class } = terms.taxes.at(clock::now()).clone();
    let taxes = shape::Taxes { included, classes, fees_class, effective_from: None };
    Ok((FdIndex(read.index), axum::Json(taxes)))
}
