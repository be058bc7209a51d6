//! Cancels orders, calculates the cost of a cancellation, and quotes the dishes of an earlier order
//! for reordering.

use super::quotes;
use super::render::OrderAudience;
use super::{delivery_of, visible};
use crate::http::middleware::frame::Key;
use crate::http::request::auth::{Caller, Person};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::headers::KEY;
use crate::http::request::params::{self, Params};
use crate::http::request::reading::Reads;
use crate::http::request::writing::{Log, WriteResult};
use api::codes::Code;
use api::orders as shape;
use api::problem::Problem;
use api::refunds::Bill;
use api::substitutions::{DishChange, DishChangeKind, Reorder};
use api::wire::Confirmation;
use axum::extract::{Path, State};
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Response};
use domain::ids::{CityNumber, OrderId, QuoteId};
use domain::order::{
    CancelOrder, Fault, Order, OrderRequest, OrderTiming, cancellation, fault_by_platform,
};
use domain::pricing::{BasketLine, BasketOption, ReceiptLine};
use domain::quote::MakeQuote;
use domain::{Command, Rejection};
use node_derived::eta::Eta;
use node_people::vault::Vault;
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

/// Get a quote for the dishes of an earlier order, to order them again
///
/// Creates a quote for the dishes that are still available, at today's prices, and lists what has
/// changed.
#[utoipa::path(post, path = "/order/{order_id}/reorder", tag = "orders",
    security(("bearer" = [])),
    params(("order_id" = String, Path, description = "Order id, ord_.."),
        ("Idempotency-Key" = Option<String>, Header,
            description = "Any unique text; a retry with the same key returns the same quote")),
    responses((status = 201, body = Reorder, description = "The quote, and what has changed"),
        (status = "default", body = Problem, description = "Error; `code` names the reason")))]
pub(super) async fn reorder(
    State(eta): State<Arc<Eta>>,
    State(vault): State<Vault>,
    State(city): State<CityNumber>,
    State(facts): State<Arc<CityFacts>>,
    caller: Caller,
    log: Log,
    reads: Reads,
    Path(order_id): Path<String>,
    headers: HeaderMap,
) -> ApiResult<impl IntoResponse> {
    let order_id: OrderId = params::id(&order_id, Code::OrderUnknown)?;
    let key = Key::or_drawn(crate::http::request::body::idempotency_key(&headers)?, &vault)?;
    let customer = caller.account_id();
    let view = reads.newest().await?.view;
    let order = view.order(order_id)?.filter(|order| order.customer_id == customer);
    let order = order.ok_or_else(|| ApiError::new(Code::OrderUnknown))?;
    let parts: [&[u8]; 3] = [&customer.0, &order_id.0, key.text.as_bytes()];
    let quote_id = QuoteId::derive(city, &parts);
    let request = vault.digest(format!("reorder {order_id}").as_bytes());
    let mut lacking = Vec::new();
    for line in &order.placed_receipt().lines {
        if !is_there(&view, &order, line)? {
            lacking.push((line.clone(), DishChangeKind::Gone));
        }
    }
    drop(view);
    // The menu does not say what is sold out. The first quote finds that out, and the second one
    // asks for the rest.
    let mut tries = 0;
    let done: WriteResult = loop {
        let wanted = eta.with_forecast(again(&order, &lacking), node_process::clock::now());
        if wanted.basket.is_empty() {
            let changes = serde_json::json!(changes(&facts, &lacking, &[]));
            return Err(ApiError::new(Code::OutOfStock).with("changes", changes));
        }
        let wish = MakeQuote { quote_id, wanted, request };
        match log.decide(caller.actor(), Command::MakeQuote(Box::new(wish))).await? {
            Ok(done) => break done,
            Err(Rejection::OutOfStock { dishes, options }) if tries == 0 => {
                tries += 1;
                let lines = order.placed_receipt().lines.iter();
                let missing = lines.filter(|line| {
                    let option = |it: &domain::pricing::ReceiptOption| {
                        options.contains(&it.option_id)
                            || it.dish_id.is_some_and(|id| dishes.contains(&id))
                    };
                    dishes.contains(&line.dish_id) || line.options.iter().any(option)
                });
                lacking.extend(missing.map(|line| (line.clone(), DishChangeKind::OutOfStock)));
            }
            Err(why) => return Err(why.into()),
        }
    };
    let view = reads.after_write(done.index).await?.view;
    let quote = view.quote(quote_id)?.ok_or_else(|| ApiError::new(Code::QuoteExpired))?;
    let kept: Vec<ReceiptLine> = order
        .placed_receipt()
        .lines
        .iter()
        .filter(|line| !lacking.iter().any(|(gone, _)| gone == *line))
        .cloned()
        .collect();
    let pairs: Vec<_> = kept.iter().zip(&quote.receipt.lines).collect();
    let changes = changes(&facts, &lacking, &pairs);
    let answer = Reorder { quote: quotes::render_quote(&facts, &quote), changes };
    Ok((StatusCode::CREATED, [(KEY, key.text)], done, axum::Json(answer)))
}

/// Returns whether the menu still offers the dish and all options of one line of an earlier order.
fn is_there(view: &CityView, order: &Order, line: &ReceiptLine) -> ApiResult<bool> {
    let dish = view.dish(order.restaurant_id, line.dish_id)?;
    let Some(dish) = dish.filter(|dish| !dish.archived && !dish.hidden) else {
        return Ok(false);
    };
    let mut offered = Vec::new();
    for group_id in &dish.option_group_ids {
        if let Some(group) = view.option_group(order.restaurant_id, *group_id)? {
            offered.extend(group.options.iter().map(|option| option.id));
        }
    }
    Ok(line.options.iter().all(|option| offered.contains(&option.option_id)))
}

/// Builds a quote request that repeats an earlier order as soon as possible, without the dishes
/// that are no longer available.
fn again(order: &Order, lacking: &[(ReceiptLine, DishChangeKind)]) -> OrderRequest {
    let there = |line: &&ReceiptLine| !lacking.iter().any(|(gone, _)| gone == *line);
    let option = |it: &domain::pricing::ReceiptOption| BasketOption {
        option_id: it.option_id,
        quantity: it.quantity,
    };
    let line = |line: &ReceiptLine| BasketLine {
        dish_id: line.dish_id,
        quantity: line.quantity,
        options: line.options.iter().map(option).collect(),
        note: line.note.clone(),
        if_unavailable: line.if_unavailable,
    };
    OrderRequest {
        restaurant_id: order.restaurant_id,
        basket: order.placed_receipt().lines.iter().filter(there).map(line).collect(),
        fulfilment: order.fulfilment,
        when: OrderTiming::Asap,
        destination: order.destination.clone(),
        distance_m: order.distance_m,
        coupon_code: None,
        forecast: None,
    }
}

fn changes(
    facts: &CityFacts,
    lacking: &[(ReceiptLine, DishChangeKind)],
    pairs: &[(&ReceiptLine, &ReceiptLine)],
) -> Vec<DishChange> {
    let change = |line: &ReceiptLine, what, now: Option<&ReceiptLine>| DishChange {
        dish_id: line.dish_id,
        title: line.title.clone(),
        what,
        was: facts.money(line.unit),
        now: now.map(|now| facts.money(now.unit)),
    };
    let gone = lacking.iter().map(|(line, what)| change(line, *what, None));
    let dearer = pairs.iter().filter(|(was, now)| was.unit != now.unit);
    gone.chain(dearer.map(|(was, now)| change(was, DishChangeKind::Price, Some(*now)))).collect()
}
