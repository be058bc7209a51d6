//! Cancels orders, and calculates the cost of a cancellation.

use super::render::OrderAudience;
use super::{delivery_of, visible};
use crate::http::request::auth::Person;
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params;
use crate::http::request::params::Params;
use crate::http::request::reading::Reads;
use crate::http::request::writing::Log;
use api::codes::Code;
use api::orders as shape;
use api::problem::Problem;
use api::refunds::Bill;
use api::wire::Confirmation;
use axum::extract::{Path, State};
use axum::response::{IntoResponse, Response};
use domain::Command;
use domain::order::{CancelOrder, Fault, Order, cancellation, fault_by_platform};
use node_process::clock;
use node_process::facts::CityFacts;
use serde::Deserialize;
use std::sync::Arc;
use storage::CityView;

/// Query of a cancellation. With `?dry_run=true` the cost is calculated and nothing is cancelled.
#[derive(Debug, Default, Deserialize)]
pub(crate) struct DryRun {
    /// Only calculate the cost, without cancelling.
    #[serde(default)]
    pub(crate) dry_run: bool,
}

/// Cancel an order
///
/// With `?dry_run=true` nothing is cancelled: the answer shows the cost.
#[utoipa::path(post, path = "/order/{order_id}/cancel", tag = "orders",
    security(("bearer" = [])),
    params(("order_id" = String, Path, description = "Order id, ord_.."),
        ("dry_run" = Option<bool>, Query,
            description = "Cancel nothing, and show what it would cost and who would pay")),
    request_body = shape::CancelRequest,
    responses((status = 200, body = Confirmation,
            description = "Cancelled; for a dry run, the cost"),
        (status = "default", body = Problem, description = "Error; `code` names the reason")))]
pub(super) async fn cancel(
    State(facts): State<Arc<CityFacts>>,
    person: Person,
    log: Log,
    reads: Reads,
    Path(order_id): Path<String>,
    Params(asked): Params<DryRun>,
    Json(body): Json<shape::CancelRequest>,
) -> ApiResult<Response> {
    if asked.dry_run {
        let view = reads.current().await?.view;
        let (order, eyes) = visible(&view, &person.account, &order_id)?;
        let fault = match eyes {
            OrderAudience::Customer => Fault::Customer,
            OrderAudience::Operator => fault_by_platform(body.reason),
            OrderAudience::Kitchen => Fault::Restaurant,
            OrderAudience::Courier => return Err(ApiError::new(Code::OrderUnknown)),
        };
        return Ok(axum::Json(cost(&facts, &view, &order, fault)?).into_response());
    }
    let order_id = params::id(&order_id, Code::OrderUnknown)?;
    let command = Command::CancelOrder(CancelOrder { order_id, reason: body.reason, fault: None });
    let done = log.propose(person.caller.actor(), command).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })).into_response())
}

/// Calculates the current cost of cancelling an order.
pub(crate) fn cost(
    facts: &CityFacts,
    view: &CityView,
    order: &Order,
    fault: Fault,
) -> ApiResult<Bill> {
    let founded = view.city()?.ok_or_else(|| ApiError::new(Code::Internal))?;
    let rules = match view.terms()? {
        Some(terms) => terms.rules.at(clock::now()).clone(),
        None => founded.rules.clone(),
    };
    let delivery = delivery_of(view, order)?;
    let bill = cancellation(order, delivery.as_deref(), fault, &rules)?;
    Ok(render_bill(facts, &bill))
}

/// Converts a bill to its form in the API.
pub(super) fn render_bill(facts: &CityFacts, bill: &domain::order::Bill) -> Bill {
    Bill {
        customer_pays: facts.money(bill.customer_pays),
        restaurant_paid: bill.restaurant_paid,
        courier_paid: bill.courier_paid,
        callout: facts.money(bill.callout),
        fault: bill.fault,
    }
}
