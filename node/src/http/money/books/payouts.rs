//! Single payouts: their lists, and the operators' decisions about them.

use super::runs::{RunStep, await_release};
use super::{BooksContext, name_of, page, position};
use crate::http::middleware::frame::Key;
use crate::http::money::earnings::{part, require_manager};
use crate::http::request::auth::{CourierSelf, FullAccess, Operator, Staff, Writes};
use crate::http::request::body::{Json, KeyedJson};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::headers::KEY;
use crate::http::request::params::{self, Paging, Params};
use crate::http::request::reading::{FdIndex, ReadSnapshot};
use api::codes::Code;
use api::money::{PayoutRequest, PayoutView};
use api::payouts::{FailureRequest, PayoutStatus, PayoutWay};
use api::wire::{Page, Time};
use axum::extract::Path;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use domain::books::BooksCommand;
use domain::ids::{PaperId, PayoutId};
use domain::ledger::{MakePayout, Payee, Payout};
use domain::money::Money;
use domain::payout::{PayoutRoute, PayoutState, RetryTransfer, SettlePayout};
use domain::sales::PastCursor;
use domain::{Actor, Command};
use serde::Deserialize;
use std::sync::Arc;
use storage::{CityView, ListPosition, PAGE};

#[derive(Debug, Default, Deserialize)]
pub(super) struct PayoutQuery {
    payee: Option<String>,
    cursor: Option<String>,
    limit: Option<usize>,
}

/// Record a payout of all earnings to a restaurant or courier
///
/// Covers all earnings that are not paid out yet, minus the cash that the payee holds. The city
/// only records the payout: make the bank transfer yourself. Requires an Idempotency-Key, so that a
/// repeated request does not record it twice.
#[utoipa::path(post, path = "/payouts", tag = "admin",
    params(("Idempotency-Key" = String, Header,
        description = "Any unique text, required; the same key is executed only once")),
    request_body = PayoutRequest,
    responses((status = 201, body = PayoutView, description = "The payout")))]
pub(super) async fn pay(
    operator: Operator<Writes>,
    context: BooksContext,
    KeyedJson { body, key, request }: KeyedJson<PayoutRequest>,
) -> ApiResult<impl IntoResponse> {
    let key = Key::required(key)?;
    let PayoutRequest { payee, amount, reason } = body;
    let payee = parse_payee(Code::FieldInvalid, "/payee", &payee)?;
    let parts: [&[u8]; 2] = [&operator.caller.account_id().0, key.text.as_bytes()];
    let payout_id = PayoutId::derive(context.facts.city_number, &parts);
    let wish = MakePayout { payout_id, payee, amount: Money(amount), reason, request };
    let done = context.log.propose(operator.caller.actor(), Command::MakePayout(wish)).await?;
    let view = context.reads.after_write(done.index).await?.view;
    let payout = shown(&context, &view, &*load(&view, payout_id)?)?;
    Ok((StatusCode::CREATED, [(KEY, key.text)], done, axum::Json(payout)))
}

/// List payouts to restaurants and couriers
///
/// The newest come first. While an upgraded city counts its past, they are ordered by id.
#[utoipa::path(get, path = "/payouts", tag = "admin",
    params(
        ("payee" = Option<String>, Query, description = "Only those to res_.. or cou_.."),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent"),
        ("limit" = Option<usize>, Query, description = "Rows per page, 1 to 199; 100 if absent")),
    responses((status = 200, body = Page<PayoutView>,
            description = "The payouts")))]
pub(super) async fn payouts(
    _: Operator,
    context: BooksContext,
    Params(asked): Params<PayoutQuery>,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = context.reads.current().await?;
    let limit = asked.limit.unwrap_or(PAGE / 2);
    if !(1..PAGE).contains(&limit) {
        return Err(ApiError::field(Code::ParamInvalid, "limit", "must be from 1 to 199"));
    }
    let payee = asked.payee.as_deref().map(|it| parse_payee(Code::ParamInvalid, "payee", it));
    let payee = payee.transpose()?;
    let wrong = || ApiError::field(Code::ParamInvalid, "cursor", "must be a cursor from this list");
    let after: Option<PayoutId> =
        asked.cursor.map(|it| it.parse().map_err(|_| wrong())).transpose()?;
    let mut found = if view.books()?.is_some_and(|books| books.past == PastCursor::Done) {
        let last = after.map(|id| view.payout(id)?.ok_or_else(wrong)).transpose()?;
        let before = last.map(|last| ListPosition { at: last.made_at, id: last.id.0 });
        view.newest_payouts(payee, before, limit + 1)?.records
    } else {
        view.payouts(after, limit + 1)?
    };
    let has_more = found.len() > limit;
    found.truncate(limit);
    let next_cursor = found.last().filter(|_| has_more).map(|last| last.id.to_string());
    let listed = found.iter().filter(|payout| payee.is_none_or(|payee| payout.payee == payee));
    let data = listed.map(|payout| shown(&context, &view, payout)).collect::<ApiResult<_>>()?;
    Ok((FdIndex(index), axum::Json(Page::<PayoutView> { data, next_cursor, has_more })))
}

/// List a restaurant's payouts, newest first
///
/// For its managers and owners.
#[utoipa::path(get, path = "/restaurant/{id}/payouts", tag = "restaurants",
    params(
        ("id" = String, Path, description = "Restaurant id, res_.."),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent"),
        ("limit" = Option<usize>, Query, description = "Rows per page, 1 to 100")),
    responses((status = 200, body = Page<PayoutView>,
            description = "The payouts")))]
pub(super) async fn restaurant_payouts(
    staff: Staff,
    context: BooksContext,
    Params(paging): Params<Paging>,
) -> ApiResult<Response> {
    let read = context.reads.current().await?;
    require_manager(&read.view, &staff)?;
    let payee = Payee::Restaurant(read.view.present_payee(staff.restaurant_id)?);
    own_list(&context, &read, payee, &paging)
}

/// List your payouts as a courier, newest first
#[utoipa::path(get, path = "/delivery/{id}/payouts", tag = "couriers",
    params(
        ("id" = String, Path, description = "Courier id, cou_.., or `me` for your own"),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent"),
        ("limit" = Option<usize>, Query, description = "Rows per page, 1 to 100")),
    responses((status = 200, body = Page<PayoutView>,
            description = "The payouts")))]
pub(super) async fn courier_payouts(
    courier: CourierSelf,
    context: BooksContext,
    Params(paging): Params<Paging>,
) -> ApiResult<Response> {
    own_list(&context, &context.reads.current().await?, Payee::Courier(courier.courier_id), &paging)
}

fn own_list(
    context: &BooksContext,
    ReadSnapshot { view, index, .. }: &ReadSnapshot,
    payee: Payee,
    paging: &Paging,
) -> ApiResult<Response> {
    let found = view.newest_payouts(Some(payee), position(paging)?, paging.limit()?)?;
    let found = page(&found, |payout| shown_to_payee(context, view, payout))?;
    Ok((FdIndex(*index), axum::Json(found)).into_response())
}

/// Mark one payout of a run as paid
///
/// A transfer can be marked only while it is `refused`, if you have made it in another way, or
/// while the city is closed after a restore that has lost it.
#[utoipa::path(post, path = "/payouts/{id}/paid", tag = "admin",
    params(
        ("id" = String, Path, description = "Payout id, pot_..")),
    responses((status = 200, body = PayoutView,
            description = "The payout")))]
pub(super) async fn payout_paid(
    operator: Operator<FullAccess>,
    context: BooksContext,
    Path(id): Path<String>,
) -> ApiResult<Response> {
    let payout = load(&context.reads.newest().await?.view, params::id(&id, Code::PayoutUnknown)?)?;
    if let Some(run_id) = payout.details.as_ref().and_then(|details| details.run_id) {
        await_release(&context, run_id, RunStep::Paid).await?;
    }
    let wish = BooksCommand::SettlePayout(SettlePayout { payout_id: payout.id, failure: None });
    change(&context, operator.caller.actor(), payout.id, wish).await
}

/// Mark one payout of a run as failed, and give its balance back
///
/// Also for a paid one that the bank has returned. A transfer can fail only while it is `refused`.
#[utoipa::path(post, path = "/payouts/{id}/fail", tag = "admin",
    params(
        ("id" = String, Path, description = "Payout id, pot_..")),
    request_body = FailureRequest,
    responses((status = 200, body = PayoutView,
            description = "The payout")))]
pub(super) async fn fail_payout(
    operator: Operator<FullAccess>,
    context: BooksContext,
    Path(id): Path<String>,
    Json(body): Json<FailureRequest>,
) -> ApiResult<Response> {
    let payout_id = params::id(&id, Code::PayoutUnknown)?;
    let wish = BooksCommand::SettlePayout(SettlePayout { payout_id, failure: Some(body.reason) });
    change(&context, operator.caller.actor(), payout_id, wish).await
}

/// Try a refused transfer again now
///
/// The city does so every ten minutes by itself.
#[utoipa::path(post, path = "/payouts/{id}/retry", tag = "admin",
    params(
        ("id" = String, Path, description = "Payout id, pot_..")),
    responses((status = 200, body = PayoutView,
            description = "The payout")))]
pub(super) async fn retry_payout(
    operator: Operator<FullAccess>,
    context: BooksContext,
    Path(id): Path<String>,
) -> ApiResult<Response> {
    let payout = load(&context.reads.newest().await?.view, params::id(&id, Code::PayoutUnknown)?)?;
    let refused = payout.details.as_ref().map_or(0, |details| details.attempt);
    let wish = BooksCommand::RetryTransfer(RetryTransfer { payout_id: payout.id, refused });
    change(&context, operator.caller.actor(), payout.id, wish).await
}

async fn change(
    context: &BooksContext,
    actor: Actor,
    id: PayoutId,
    command: BooksCommand,
) -> ApiResult<Response> {
    let (done, view) = context.write(actor, command).await?;
    Ok((done, axum::Json(shown(context, &view, &*load(&view, id)?)?)).into_response())
}

fn load(view: &CityView, id: PayoutId) -> ApiResult<Arc<Payout>> {
    view.payout(id)?.ok_or_else(|| ApiError::new(Code::PayoutUnknown))
}

fn parse_payee(code: Code, name: &str, text: &str) -> ApiResult<Payee> {
    let payee = text.parse().ok().and_then(Payee::of);
    payee.ok_or_else(|| ApiError::field(code, name, "must be res_.. or cou_.."))
}

pub(super) fn way_of(route: &PayoutRoute) -> PayoutWay {
    match route {
        PayoutRoute::Connect(_) => PayoutWay::Connect,
        PayoutRoute::Sepa(_) => PayoutWay::Sepa,
        PayoutRoute::ByHand(_) => PayoutWay::ByHand,
        PayoutRoute::SetOff => PayoutWay::SetOff,
    }
}

/// Converts a payout without the gateway's explanation, which is about the platform's account.
pub(super) fn shown_to_payee(
    context: &BooksContext,
    view: &CityView,
    payout: &Payout,
) -> ApiResult<PayoutView> {
    let mut shown = shown(context, view, payout)?;
    if let (Some(PayoutStatus::Refused), Some(problem)) = (shown.state, &mut shown.problem) {
        problem.truncate(problem.find(':').unwrap_or(problem.len()));
    }
    Ok(shown)
}

pub(super) fn shown(
    BooksContext { facts, vault, .. }: &BooksContext,
    view: &CityView,
    payout: &Payout,
) -> ApiResult<PayoutView> {
    let details = payout.details.as_deref();
    let (state, problem) = details.map_or((None, None), |it| match &it.state {
        PayoutState::InTransit => (Some(PayoutStatus::InTransit), None),
        PayoutState::Refused(code) => (Some(PayoutStatus::Refused), Some(code.clone())),
        PayoutState::Paid => (Some(PayoutStatus::Paid), None),
        PayoutState::Failed(reason) => (Some(PayoutStatus::Failed), Some(reason.clone())),
    });
    let earnings = details.iter().flat_map(|details| &details.earnings);
    let parts: Vec<_> = earnings.map(|(kind, amount)| part(facts, *kind, amount.0)).collect();
    let known: i64 = parts.iter().map(|part| part.amount.amount).sum();
    Ok(PayoutView {
        payout_id: payout.id,
        payee: payout.payee.holder().to_string(),
        amount: facts.money(payout.amount),
        cash: facts.money(payout.cash),
        reason: payout.reason.clone(),
        made_by: payout.made_by,
        made_at: Time(payout.made_at),
        name: name_of(view, vault, payout.payee)?,
        run_id: details.and_then(|details| details.run_id),
        way: details.map(|details| way_of(&details.route)),
        state,
        problem,
        through: details.map(|details| details.through),
        parts,
        other: Some(facts.money(Money(payout.amount.0 + payout.cash.0 - known))),
        statement_id: view
            .has_paper(PaperId::of_statement(payout.id))?
            .then(|| PaperId::of_statement(payout.id)),
    })
}
