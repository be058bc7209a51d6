//! Refunds, and orders that operators cancel.

use crate::http::middleware::frame::Key;
use crate::http::orders::claims::lines;
use crate::http::orders::endings::{CancelContext, DryRun};
use crate::http::orders::render;
use crate::http::request::auth::{Operator, Writes};
use crate::http::request::body::{Json, KeyedJson};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::headers::KEY;
use crate::http::request::params::{self, Params};
use crate::http::request::reading::Reads;
use crate::http::request::writing::Log;
use api::codes::Code;
use api::refunds as shape;
use api::wire::{Confirmation, Time};
use axum::extract::{Path, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use domain::Command;
use domain::ids::{CityNumber, OrderId, RefundId};
use domain::money::Money;
use domain::order::fault_by_platform;
use domain::refund::{Refund, RefundContent, RefundOrder, RefundSplit};
use node_process::facts::CityFacts;
use std::sync::Arc;

/// Refund an order or a tip
///
/// At most the amount that was charged. Requires an Idempotency-Key, so that a repeated request
/// does not refund twice.
#[utoipa::path(post, path = "/order/{id}/refund", tag = "admin",
    params(("id" = String, Path, description = "Order id, ord_.."),
        ("Idempotency-Key" = String, Header,
            description = "Any unique text, required; the same key is executed only once")),
    request_body = shape::RefundRequest,
    responses((status = 201, body = shape::Refund, description = "The refund")))]
pub(super) async fn make(
    State(city): State<CityNumber>,
    State(facts): State<Arc<CityFacts>>,
    operator: Operator<Writes>,
    mut log: Log,
    reads: Reads,
    Path(id): Path<String>,
    KeyedJson { body, key, request }: KeyedJson<shape::RefundRequest>,
) -> ApiResult<impl IntoResponse> {
    let order_id: OrderId = params::id(&id, Code::OrderUnknown)?;
    let key = Key::required(key)?;
    let account_id = operator.caller.account_id();
    let parts: [&[u8]; 3] = [&account_id.0, &order_id.0, key.text.as_bytes()];
    let refund_id = RefundId::derive(city, &parts);
    let what = match (body.amount.map(Money), body.lines, body.fees, body.tip) {
        (Some(amount), None, false, None) => RefundContent::Amount(amount),
        (None, Some(list), false, None) => RefundContent::Lines(lines(&list)),
        (amount, None, true, None) => RefundContent::Fees { amount },
        (amount, None, false, Some(payment_id)) => RefundContent::Tip { payment_id, amount },
        _ => {
            let rule = "send one of amount, lines, fees and tip; fees and tip may have an amount";
            return Err(ApiError::field(Code::FieldInvalid, "", rule));
        }
    };
    let (fault, reason) = (body.fault, body.reason);
    log.explain(body.explanation);
    let wish = RefundOrder { refund_id, order_id, what, fault, reason, request };
    let command = Command::RefundOrder(Box::new(wish));
    let done = log.propose(operator.caller.actor(), command).await?;
    let view = reads.after_write(done.index).await?.view;
    let refund = view.refund(refund_id)?.ok_or_else(|| ApiError::new(Code::Internal))?;
    let answer = axum::Json(render_refund(&facts, &refund));
    Ok((StatusCode::CREATED, [(KEY, key.text)], done, answer))
}

/// Cancel an order as an operator
///
/// Names who pays for it. With `?dry_run=true` nothing is cancelled: the answer shows the cost.
#[utoipa::path(post, path = "/order/{id}/cancel", tag = "admin",
    params(("id" = String, Path, description = "Order id, ord_.."),
        ("dry_run" = Option<bool>, Query,
            description = "Cancel nothing, and show what it would cost and who would pay")),
    request_body = shape::AdminCancelRequest,
    responses((status = 200, body = Confirmation,
            description = "Cancelled; for a dry run, the cost")))]
pub(super) async fn cancel(
    context: CancelContext,
    operator: Operator,
    mut log: Log,
    reads: Reads,
    Path(id): Path<String>,
    Params(asked): Params<DryRun>,
    Json(body): Json<shape::AdminCancelRequest>,
) -> ApiResult<Response> {
    if !asked.dry_run {
        operator.may_write()?;
    }
    let order_id: OrderId = params::id(&id, Code::OrderUnknown)?;
    let shape::AdminCancelRequest { reason, fault, explanation } = body;
    log.explain(explanation);
    if asked.dry_run {
        let view = reads.current().await?.view;
        let order = view.order(order_id)?.ok_or_else(|| ApiError::new(Code::OrderUnknown))?;
        let is_wish = fault.is_none() && reason.is_customers();
        let fault = fault.unwrap_or(fault_by_platform(reason));
        let bill = context.cost(&view, &order, fault, is_wish)?;
        return Ok(axum::Json(bill).into_response());
    }
    let command = context.command(&reads.here(), order_id, reason, fault)?;
    let done = log.propose(operator.caller.actor(), command).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })).into_response())
}

/// Converts a refund to its form in the API.
pub(crate) fn render_refund(facts: &CityFacts, refund: &Refund) -> shape::Refund {
    let split = refund.split.as_ref();
    let part = |of: fn(&RefundSplit) -> Money| {
        split.map(of).filter(|amount| *amount > Money::ZERO).map(|amount| facts.money(amount))
    };
    shape::Refund {
        refund_id: refund.id,
        amount: facts.money(refund.amount),
        state: refund.status,
        fault: refund.fault,
        made_at: Time(refund.made_at),
        payment_id: Some(refund.payment_id),
        taxes: render::taxes(facts, &split.map(RefundSplit::taxes).unwrap_or_default()),
        fees: part(RefundSplit::fees),
        tip: part(RefundSplit::tip),
        to_voucher: part(|split| split.voucher_back),
        owed: refund.is_owed,
    }
}
