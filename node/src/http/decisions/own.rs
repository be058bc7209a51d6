//! Lets people read the decisions about them and ask for a review, with a login or with a link.

use super::render::for_subject;
use super::{find, page, review_of};
use crate::http::AppState;
use crate::http::request::auth::{CourierSelf, Person};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params;
use crate::http::request::params::{Paging, Params};
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::reasons::person_of;
use crate::http::request::writing::{Log, WriteResult};
use api::codes::Code;
use api::decisions::{DecisionReviewRequest, DecisionView, OwnChoice};
use api::wire::{Page, Time};
use axum::extract::{Path, State};
use axum::http::header;
use axum::response::{IntoResponse, Response};
use domain::decision::{DecisionRecord, DecisionSubject};
use domain::ids::DeliveryId;
use domain::time::SECOND_MS;
use domain::{Actor, Rejection};
use node_outbound::links::opens_decision;
use std::sync::Arc;
use storage::{CityView, DecisionList, PAGE};

/// Pages of the city's newest orders in which a courier's figures are looked for.
const CHOICE_PAGES: usize = 5;
/// Most choices in one answer.
const CHOICES: usize = 20;

/// List the decisions about me and the restaurants that I manage, and my reports, newest first
#[utoipa::path(get, path = "/me/decisions", tag = "accounts",
    params(("limit" = Option<u32>, Query, description = "Rows per page, 1 to 100; 20 if absent",
            minimum = 1, maximum = 100),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent")),
    responses((status = 200, body = Page<DecisionView>, description = "One page")))]
pub(super) async fn own_decisions(
    State(parts): State<AppState>,
    person: Person,
    reads: Reads,
    Params(paging): Params<Paging>,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let own = Vec::from_iter(DecisionSubject::all_of(&person.account));
    let Page { data, has_more, next_cursor } =
        page(&view, DecisionList::Of(&own), &paging, |it| {
            let is_own = !is_sellers(&view, it)?;
            is_own.then(|| for_subject(&parts.facts, &parts.vault, &view, it)).transpose()
        })?;
    let data = data.into_iter().flatten().collect();
    Ok((FdIndex(index), axum::Json(Page::<DecisionView> { data, has_more, next_cursor })))
}

fn is_sellers(view: &CityView, decision: &DecisionRecord) -> ApiResult<bool> {
    let found = decision.is_of_former_company(&view.recent());
    found.map_err(|error| ApiError::internal("reading a decision", &error))
}

/// Ask for the review of a decision about me
///
/// Possible once. An operator answers within 14 days.
#[utoipa::path(post, path = "/me/decisions/{id}/review", tag = "accounts",
    params(("id" = String, Path, description = "Decision id, dec_..")),
    request_body = DecisionReviewRequest,
    responses((status = 200, body = DecisionView, description = "Done")))]
pub(super) async fn review_own_decision(
    State(parts): State<AppState>,
    person: Person,
    log: Log,
    reads: Reads,
    Path(id): Path<String>,
    Json(body): Json<DecisionReviewRequest>,
) -> ApiResult<Response> {
    let found = find(&reads.newest().await?.view, &id)?;
    if !found.is_told()
        || is_sellers(&reads.here(), &found)?
        || !DecisionSubject::all_of(&person.account).any(|it| Some(it) == found.subject)
    {
        return Err(Rejection::DecisionUnknown.into());
    }
    ask(&parts, (&log, &reads), person.caller.actor(), &found, &body.text).await
}

/// Read a decision or report by its link, without a login
#[utoipa::path(get, path = "/decisions/{id}/{secret}", tag = "accounts",
    security(()),
    params(("id" = String, Path, description = "Decision id, dec_.."),
        ("secret" = String, Path, description = "Last part of the link")),
    responses((status = 200, body = DecisionView, description = "Found")))]
pub(super) async fn linked_decision(
    State(parts): State<AppState>,
    reads: Reads,
    Path(link): Path<(String, String)>,
) -> ApiResult<impl IntoResponse> {
    let found = open(&parts, &reads, link).await?;
    let shown = for_subject(&parts.facts, &parts.vault, &reads.here(), &found)?;
    Ok(([(header::CACHE_CONTROL, "no-store")], axum::Json(shown)))
}

/// Ask for the review of a decision by its link, without a login
#[utoipa::path(post, path = "/decisions/{id}/{secret}/review", tag = "accounts",
    security(()),
    params(("id" = String, Path, description = "Decision id, dec_.."),
        ("secret" = String, Path, description = "Last part of the link")),
    request_body = DecisionReviewRequest,
    responses((status = 200, body = DecisionView, description = "Done")))]
pub(super) async fn review_linked_decision(
    State(parts): State<AppState>,
    log: Log,
    reads: Reads,
    Path(link): Path<(String, String)>,
    Json(body): Json<DecisionReviewRequest>,
) -> ApiResult<Response> {
    let found = open(&parts, &reads, link).await?;
    ask(&parts, (&log, &reads), Actor::System, &found, &body.text).await
}

/// Reads the decision of a link. The links of an erased person open nothing.
async fn open(
    parts: &AppState,
    reads: &Reads,
    (id, secret): (String, String),
) -> ApiResult<Arc<DecisionRecord>> {
    if !opens_decision(&parts.vault, params::id(&id, Code::DecisionUnknown)?, &secret) {
        return Err(Rejection::DecisionUnknown.into());
    }
    let view = reads.newest().await?.view;
    let found = find(&view, &id)?;
    let person = person_of(&view, found.subject)?.map(|id| view.account(id)).transpose()?.flatten();
    if person.is_some_and(|it| it.erased.is_some()) {
        return Err(Rejection::DecisionUnknown.into());
    }
    Ok(found)
}

async fn ask(
    parts: &AppState,
    (log, reads): (&Log, &Reads),
    actor: Actor,
    found: &DecisionRecord,
    text: &str,
) -> ApiResult<Response> {
    let command = review_of(&parts.vault, &reads.here(), found, text)?;
    let done = if found.is_reviewable() {
        log.propose(actor, command).await?
    } else {
        WriteResult { index: found.revision, changed: false }
    };
    let view = reads.after_write(done.index).await?.view;
    let asked = view.decision(found.id)?.ok_or(Rejection::DecisionUnknown)?;
    Ok((done, axum::Json(for_subject(&parts.facts, &parts.vault, &view, &asked)?)).into_response())
}

/// List a courier's own figures for the latest deliveries for which they were compared
///
/// Shows the last choice of each delivery, and nothing about other couriers.
#[utoipa::path(get, path = "/delivery/{id}/choices", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own")),
    responses((status = 200, body = Page<OwnChoice>, description = "One page")))]
pub(super) async fn own_choices(
    courier: CourierSelf,
    reads: Reads,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let (view, mut data, mut before) = (view.recent(), Vec::new(), None);
    for _ in 0..CHOICE_PAGES {
        let page = view.orders(&[], before, PAGE)?;
        for order in &page.orders {
            let Some(choice) =
                view.delivery(DeliveryId::of(order.id))?.and_then(|it| it.choice.clone())
            else {
                continue;
            };
            let Some(own) = choice.candidates.iter().find(|it| it.courier_id == courier.courier_id)
            else {
                continue;
            };
            data.push(OwnChoice {
                at: Time(choice.at),
                restaurant_name: view
                    .restaurant(order.restaurant_id)?
                    .map(|it| it.profile.name.clone())
                    .unwrap_or_default(),
                verdict: own.verdict,
                to_door_s: own.door_at.ms_since(choice.at).max(0) / SECOND_MS,
                dearer_by_s: own.dearer_by_s,
            });
        }
        before = page.next.filter(|_| data.len() < CHOICES);
        if before.is_none() {
            break;
        }
    }
    data.truncate(CHOICES);
    Ok((FdIndex(index), axum::Json(Page { data, next_cursor: None, has_more: false })))
}
