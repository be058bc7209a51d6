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
use api::refunds::Bill;
use api::wire::Confirmation;
use axum::extract::{Path, State};
use axum::response::{IntoResponse, Response};
use domain::delivery::Delivery;
use domain::ids::OrderId;
use domain::order::{
    CancelOrder, CancelReason, Fault, Order, cancellation, fault_by_platform, late_cancellation,
    late_party,
};
use domain::time::Timestamp;
use domain::{Command, Rule};
use node_derived::eta::Eta;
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
/// With `?dry_run=true` nothing is cancelled: the answer shows the cost. It is free while the
/// order's status says `overdue`; `fault` is then the party that was late.
#[utoipa::path(post, path = "/order/{order_id}/cancel", tag = "orders",
    params(("order_id" = String, Path, description = "Order id, ord_.."),
        ("dry_run" = Option<bool>, Query,
            description = "Cancel nothing, and show what it would cost and who would pay")),
    request_body = shape::CancelRequest,
    responses((status = 200, body = Confirmation,
            description = "Cancelled; for a dry run, the cost")))]
pub(super) async fn cancel(
    context: CancelContext,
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
        let is_wish = if eyes == OrderAudience::Kitchen {
            order.is_unfetched(delivery_of(&view, &order)?.as_deref(), clock::now())
        } else {
            body.reason.is_customers()
        };
        return Ok(axum::Json(context.cost(&view, &order, fault, is_wish)?).into_response());
    }
    let order_id = params::id(&order_id, Code::OrderUnknown)?;
    let command = context.command(&reads.here(), order_id, body.reason, None)?;
    let done = log.propose(person.caller.actor(), command).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })).into_response())
}

/// Services needed to judge a cancellation by the arrival that the customer is shown.
#[derive(axum::extract::FromRequestParts)]
#[from_request(state(crate::http::AppState))]
pub(crate) struct CancelContext {
    #[from_request(via(State))]
    facts: Arc<CityFacts>,
    #[from_request(via(State))]
    eta: Arc<Eta>,
}

impl CancelContext {
    /// Creates the command. It has the shown arrival only if the order is overdue, which none is
    /// below feature level 3.
    pub(crate) fn command(
        &self,
        view: &CityView,
        order_id: OrderId,
        reason: CancelReason,
        fault: Option<Fault>,
    ) -> ApiResult<Command> {
        let mut expected_at = None;
        if let Some(order) = view.order(order_id)? {
            let (delivery, now) = (delivery_of(view, &order)?, clock::now());
            let shown = self.eta.arrival(&order, delivery.as_deref());
            let late = late(view, &order, delivery.as_deref(), now, shown)?;
            expected_at = late.and(shown).map(|shown| shown.likely.0);
        }
        Ok(Command::CancelOrder(CancelOrder { order_id, reason, fault, expected_at }))
    }

    /// Calculates the current cost of cancelling an order. If that is the customer's wish, a late
    /// party takes the place of `fault`.
    pub(crate) fn cost(
        &self,
        view: &CityView,
        order: &Order,
        fault: Fault,
        is_wish: bool,
    ) -> ApiResult<Bill> {
        let now = clock::now();
        let founded = view.city()?.ok_or_else(|| ApiError::new(Code::Internal))?;
        let rules = match view.terms()? {
            Some(terms) => terms.rules.at(now).clone(),
            None => founded.rules.clone(),
        };
        let delivery = delivery_of(view, order)?;
        let delivery = delivery.as_deref();
        let shown = self.eta.arrival(order, delivery);
        let bill = match late(view, order, delivery, now, shown)?.filter(|_| is_wish) {
            // The courier is paid as if the platform were late, until an operator decides.
            Some(Fault::Courier) if view.has_rule(Rule::Decisions)? => domain::order::Bill {
                fault: Some(Fault::Courier),
                ..late_cancellation(order, delivery, Fault::Platform, &rules)?
            },
            Some(late) => late_cancellation(order, delivery, late, &rules)?,
            None => cancellation(order, delivery, fault, &rules)?,
        };
        Ok(render_bill(&self.facts, order, &bill))
    }
}

/// The late party of an order that is overdue. `None` if it is not.
pub(super) fn late(
    view: &CityView,
    order: &Order,
    delivery: Option<&Delivery>,
    now: Timestamp,
    shown: Option<shape::Arrival>,
) -> ApiResult<Option<Fault>> {
    late_party(view, order, delivery, now, shown.map(|shown| shown.likely.0))
        .map_err(|error| ApiError::internal("reading the city's policy", &error))
}

/// Converts a bill to its form in the API.
pub(super) fn render_bill(facts: &CityFacts, order: &Order, bill: &domain::order::Bill) -> Bill {
    // An employee's wasted trip is not billed, unless the restaurant caused it.
    let is_free = order.is_by_employee() && bill.fault != Some(Fault::Restaurant);
    Bill {
        customer_pays: facts.money(bill.customer_pays),
        restaurant_paid: bill.restaurant_paid,
        courier_paid: bill.courier_paid,
        callout: facts.money(if is_free { Default::default() } else { bill.callout }),
        fault: bill.fault,
    }
}
