//! Complaints about orders: customers make them, restaurants answer, operators decide.

use super::visible;
use crate::http::middleware::frame::Key;
use crate::http::request::auth::{Operator, Person, Staff, Writes};
use crate::http::request::body::{Json, KeyedJson};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::headers::KEY;
use crate::http::request::params::{self, Paging, Params};
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::writing::Log;
use api::choices;
use api::claims as shape;
use api::codes::Code;
use api::wire::{Page, Time};
use axum::extract::{Path, State};
use axum::http::StatusCode;
use axum::response::IntoResponse;
use domain::Command;
use domain::claim::{
    AnswerClaim, Claim, ClaimLine, ClaimState, ClaimStatus, MakeClaim, SettleClaim,
};
use domain::ids::{CityNumber, ClaimId, OrderId, RefundId};
use domain::image::ImageHash;
use domain::limits::TEXT_LETTERS;
use domain::money::Money;
use node_people::vault::Vault;
use node_process::facts::CityFacts;
use serde::Deserialize;
use std::sync::Arc;
use storage::{ClaimCursor, ClaimPage};

/// Query parameter `?state=`, which filters a list of claims by their state.
#[derive(Debug, Default, Deserialize)]
pub(super) struct ByClaimState {
    state: Option<String>,
}

impl ByClaimState {
    fn states(&self) -> ApiResult<Vec<ClaimState>> {
        let named = self.state.iter().flat_map(|text| text.split(','));
        let state = |name: &str| {
            serde_json::from_value(serde_json::Value::String(name.trim().to_owned())).map_err(
                |_| ApiError::field(Code::ParamInvalid, "state", "must be a state of claims"),
            )
        };
        named.filter(|name| !name.trim().is_empty()).map(state).collect()
    }
}

/// Claim a refund because of a problem with an order
///
/// Possible until 48 hours after the order has ended. The amount is computed from the receipt.
#[utoipa::path(post, path = "/order/{order_id}/claims", tag = "claims",
    params(("order_id" = String, Path, description = "Order id, ord_.."),
        ("Idempotency-Key" = Option<String>, Header,
            description = "Any unique text; a retry with the same key returns the same claim")),
    request_body = shape::ClaimRequest,
    responses((status = 201, body = shape::Claim, description = "The claim")))]
pub(super) async fn make(
    State(vault): State<Vault>,
    State(city): State<CityNumber>,
    State(facts): State<Arc<CityFacts>>,
    Person { caller, .. }: Person,
    log: Log,
    reads: Reads,
    Path(order_id): Path<String>,
    KeyedJson { body, key, request }: KeyedJson<shape::ClaimRequest>,
) -> ApiResult<impl IntoResponse> {
    let order_id: OrderId = params::id(&order_id, Code::OrderUnknown)?;
    let key = Key::or_drawn(key, &vault)?;
    let customer = caller.account_id();
    let claim_id = ClaimId::derive(city, &[&customer.0, &order_id.0, key.text.as_bytes()]);
    let text = body.text.unwrap_or_default();
    if text.chars().count() > TEXT_LETTERS {
        return Err(ApiError::field(Code::FieldInvalid, "/text", "must be at most 2000 letters"));
    }
    let command = Command::MakeClaim(Box::new(MakeClaim {
        claim_id,
        order_id,
        kind: body.kind,
        lines: lines(&body.lines),
        photos: photos(&body.photos)?,
        text: vault.seal(customer, &text)?,
        request,
    }));
    let done = log.propose(caller.actor(), command).await?;
    let view = reads.after_write(done.index).await?.view;
    let claim = view.claim(claim_id)?.ok_or_else(|| ApiError::new(Code::ClaimUnknown))?;
    let answer = axum::Json(render_claim(&facts, &vault, &claim));
    Ok((StatusCode::CREATED, [(KEY, key.text)], done, answer))
}

/// List the claims about an order, oldest first
#[utoipa::path(get, path = "/order/{order_id}/claims", tag = "claims",
    params(("order_id" = String, Path,
    description = "Order id, ord_..")),
    responses((status = 200, body = Vec<shape::Claim>, description = "The claims")))]
pub(super) async fn of_order(
    State(vault): State<Vault>,
    State(facts): State<Arc<CityFacts>>,
    person: Person,
    reads: Reads,
    Path(order_id): Path<String>,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let (order, eyes) = visible(&view, &person.account, &order_id)?;
    if eyes == super::render::OrderAudience::Courier {
        return Err(ApiError::because(Code::Forbidden, "couriers cannot see claims"));
    }
    let claims = view.claims_of_order(order.id)?;
    let shown: Vec<_> = claims.iter().map(|claim| render_claim(&facts, &vault, claim)).collect();
    Ok((FdIndex(index), axum::Json(shown)))
}

/// List my claims about problems with orders, newest first
#[utoipa::path(get, path = "/claims", tag = "claims",
    params(("limit" = Option<u32>, Query,
        description = "Rows per page, 1 to 100; 20 if absent", minimum = 1, maximum = 100),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent")),
    responses((status = 200, body = Page<shape::Claim>, description = "One page")))]
pub(super) async fn own(
    State(vault): State<Vault>,
    State(facts): State<Arc<CityFacts>>,
    Person { caller, .. }: Person,
    reads: Reads,
    Params(paging): Params<Paging>,
) -> ApiResult<impl IntoResponse> {
    let (cursor, limit) = (cursor(&paging)?, paging.limit()?);
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let page = view.claims_of_customer(caller.account_id(), cursor, limit)?;
    Ok((FdIndex(index), axum::Json(claim_page(&facts, &vault, page))))
}

/// List the claims about a restaurant's orders, newest first
#[utoipa::path(get, path = "/restaurant/{id}/claims", tag = "claims",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("state" = Option<Vec<choices::ClaimState>>, Query, explode = false,
            description = "Only claims in these states, separated by commas; all if absent"),
        ("limit" = Option<u32>, Query,
            description = "Rows per page, 1 to 100; 20 if absent", minimum = 1, maximum = 100),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent")),
    responses((status = 200, body = Page<shape::Claim>, description = "One page")))]
pub(super) async fn of_restaurant(
    State(vault): State<Vault>,
    State(facts): State<Arc<CityFacts>>,
    staff: Staff,
    reads: Reads,
    Params(by_state): Params<ByClaimState>,
    Params(paging): Params<Paging>,
) -> ApiResult<impl IntoResponse> {
    let (cursor, limit, states) = (cursor(&paging)?, paging.limit()?, by_state.states()?);
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let mut page = view.claims_of_restaurant(staff.restaurant_id, &states, cursor, limit)?;
    if view.restaurant(staff.restaurant_id)?.is_some_and(|it| !it.companies.former.is_empty()) {
        for claim in std::mem::take(&mut page.claims) {
            let order = view.order(claim.order_id)?.map(|it| super::is_sellers(&view, &it));
            page.claims.extend((order.transpose()? == Some(false)).then_some(claim));
        }
    }
    Ok((FdIndex(index), axum::Json(claim_page(&facts, &vault, page))))
}

/// Accept or contest a customer's claim, as the restaurant
///
/// For managers and owners of the restaurant. Accepting refunds the customer; contesting leaves the
/// decision to an operator.
#[utoipa::path(post, path = "/restaurant/{id}/claims/{claim_id}/answer", tag = "claims",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("claim_id" = String, Path, description = "Claim id, clm_..")),
    request_body = shape::AnswerClaimRequest,
    responses((status = 200, body = shape::Claim, description = "The changed claim")))]
pub(super) async fn answer(
    State(vault): State<Vault>,
    State(facts): State<Arc<CityFacts>>,
    staff: Staff,
    log: Log,
    reads: Reads,
    Path(path): Path<(String, String)>,
    Json(body): Json<shape::AnswerClaimRequest>,
) -> ApiResult<impl IntoResponse> {
    let claim_id: ClaimId = params::id(&path.1, Code::ClaimUnknown)?;
    let shape::AnswerClaimRequest { accept, text } = body;
    let restaurant_id = staff.restaurant_id;
    let wish = AnswerClaim { claim_id, restaurant_id, accept, text };
    let done = log.propose(staff.caller.actor(), Command::AnswerClaim(wish)).await?;
    let view = reads.after_write(done.index).await?.view;
    let claim = view.claim(claim_id)?.ok_or_else(|| ApiError::new(Code::ClaimUnknown))?;
    Ok((done, axum::Json(render_claim(&facts, &vault, &claim))))
}

/// List customers' claims about problems with orders, newest first
#[utoipa::path(get, path = "/claims", tag = "admin",
    params(("state" = Option<Vec<choices::ClaimState>>, Query, explode = false,
            description = "Only claims in these states, separated by commas; all if absent"),
        ("limit" = Option<u32>, Query,
            description = "Rows per page, 1 to 100; 20 if absent", minimum = 1, maximum = 100),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent")),
    responses((status = 200, body = Page<shape::Claim>, description = "One page")))]
pub(super) async fn all(
    State(vault): State<Vault>,
    State(facts): State<Arc<CityFacts>>,
    _: Operator,
    reads: Reads,
    Params(by_state): Params<ByClaimState>,
    Params(paging): Params<Paging>,
) -> ApiResult<impl IntoResponse> {
    let (cursor, limit, states) = (cursor(&paging)?, paging.limit()?, by_state.states()?);
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let page = view.claims(&states, cursor, limit)?;
    Ok((FdIndex(index), axum::Json(claim_page(&facts, &vault, page))))
}

/// Decide a customer's claim: refund an amount, or refuse it
///
/// Requires an Idempotency-Key, so that a repeated request does not refund twice.
#[utoipa::path(post, path = "/claims/{id}/settle", tag = "admin",
    params(("id" = String, Path, description = "Claim id, clm_.."),
        ("Idempotency-Key" = String, Header,
            description = "Any unique text, required; the same key is executed only once")),
    request_body = shape::SettleClaimRequest,
    responses((status = 200, body = shape::Claim,
        description = "The decided claim; an amount of 0 means that it was refused")))]
pub(super) async fn settle(
    State(vault): State<Vault>,
    State(city): State<CityNumber>,
    State(facts): State<Arc<CityFacts>>,
    operator: Operator<Writes>,
    mut log: Log,
    reads: Reads,
    Path(id): Path<String>,
    KeyedJson { body, key, .. }: KeyedJson<shape::SettleClaimRequest>,
) -> ApiResult<impl IntoResponse> {
    let claim_id: ClaimId = params::id(&id, Code::ClaimUnknown)?;
    let key = Key::required(key)?;
    let account_id = operator.caller.account_id();
    let parts: [&[u8]; 3] = [&account_id.0, &claim_id.0, key.text.as_bytes()];
    let refund_id = RefundId::derive(city, &parts);
    let shape::SettleClaimRequest { amount, fault, reason, explanation, to_voucher } = body;
    log.explain(explanation);
    let wish =
        SettleClaim { claim_id, amount: Money(amount), fault, reason, refund_id, to_voucher };
    let done = log.propose(operator.caller.actor(), Command::SettleClaim(wish)).await?;
    let view = reads.after_write(done.index).await?.view;
    let claim = view.claim(claim_id)?.ok_or_else(|| ApiError::new(Code::ClaimUnknown))?;
    Ok(([(KEY, key.text)], done, axum::Json(render_claim(&facts, &vault, &claim))))
}

/// Converts receipt lines to the types of the domain.
pub(crate) fn lines(lines: &[shape::LineCount]) -> Vec<ClaimLine> {
    let line = |it: &shape::LineCount| ClaimLine { line: it.line, quantity: it.quantity };
    lines.iter().map(line).collect()
}

fn photos(names: &[String]) -> ApiResult<Vec<ImageHash>> {
    let named = names.iter().enumerate();
    let photo = |(place, name): (usize, &String)| {
        let pointer = format!("/photos/{place}");
        let hash = name.parse::<ImageHash>();
        hash.map_err(|error| ApiError::field(Code::FieldInvalid, pointer, error.to_string()))
    };
    named.map(photo).collect()
}

fn cursor(paging: &Paging) -> ApiResult<Option<ClaimCursor>> {
    let found = paging.time_cursor()?;
    Ok(found.map(|(made_at, id)| ClaimCursor { made_at, id: ClaimId(id) }))
}

fn claim_page(facts: &CityFacts, vault: &Vault, page: ClaimPage) -> Page<shape::Claim> {
    let next_cursor = page.next.map(|cursor| params::after(cursor.made_at, cursor.id.0));
    let has_more = next_cursor.is_some();
    let data = page.claims.iter().map(|claim| render_claim(facts, vault, claim)).collect();
    Page { data, next_cursor, has_more }
}

pub(crate) fn render_claim(facts: &CityFacts, vault: &Vault, claim: &Claim) -> shape::Claim {
    let line = |it: &ClaimLine| shape::LineCount { line: it.line, quantity: it.quantity };
    let (mut answer_by, mut settled) = (None, None);
    match claim.status {
        ClaimStatus::Open { answer_by: by } => answer_by = Some(Time(by)),
        ClaimStatus::Settled { amount, fault, refund_id } => {
            settled = Some((amount, fault, refund_id));
        }
        ClaimStatus::Contested | ClaimStatus::Refused => {}
    }
    shape::Claim {
        claim_id: claim.id,
        order_id: claim.order_id,
        restaurant_id: claim.restaurant_id,
        kind: claim.kind,
        lines: claim.lines.iter().map(line).collect(),
        photos: claim.photos.iter().map(ToString::to_string).collect(),
        text: vault.open(claim.customer_id, &claim.text).filter(|text| !text.is_empty()),
        asked: facts.money(claim.asked),
        to_voucher: Some(facts.money(claim.to_voucher)).filter(|it| it.amount > 0),
        state: claim.status.state(),
        answer_by,
        answer: claim.answer.clone(),
        decision: claim.decision.as_deref().map(|reason| vault.open_reason(reason)),
        amount: settled.map(|(amount, _, _)| facts.money(amount)),
        fault: settled.map(|(_, fault, _)| fault),
        refund_id: settled.and_then(|(_, _, refund_id)| refund_id),
        made_at: Time(claim.made_at),
        revision: claim.revision,
    }
}
