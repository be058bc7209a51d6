//! Orders that others ended while a kitchen had them.

use super::render;
use crate::http::request::auth::{OrderKeys, Staff};
use crate::http::request::error::ApiResult;
use crate::http::request::params::{Paging, Params, order_page};
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use api::orders as shape;
use api::wire::Page;
use axum::extract::State;
use axum::response::IntoResponse;
use domain::order::Order;
use node_people::vault::Vault;
use node_process::facts::CityFacts;
use std::sync::Arc;

/// List the cancellations that a restaurant has not confirmed
///
/// A customer, an operator or a timeout ended these orders while the kitchen had them. Confirm each
/// with `POST /v1/restaurant/{id}/order/{order_id}/seen`.
#[utoipa::path(get, path = "/restaurant/{id}/cancellations", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("limit" = Option<u32>, Query,
            description = "Rows per page, 1 to 100; 20 if absent", minimum = 1, maximum = 100),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent")),
    responses((status = 200, body = Page<shape::Order>, description = "One page")))]
pub(super) async fn unconfirmed(
    State(facts): State<Arc<CityFacts>>,
    State(vault): State<Vault>,
    staff: Staff<OrderKeys>,
    reads: Reads,
    Params(paging): Params<Paging>,
) -> ApiResult<impl IntoResponse> {
    let (cursor, limit) = (paging.order_cursor()?, paging.limit()?);
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let page = view.unseen_ends(staff.restaurant_id, cursor, limit)?;
    let reader = &staff.caller;
    let render = |order: Arc<Order>| render::kitchen_order(&facts, &vault, &view, &order, reader);
    Ok((FdIndex(index), axum::Json(order_page(page, render)?)))
}
