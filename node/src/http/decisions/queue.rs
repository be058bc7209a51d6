//! Operators list decisions, answer those that wait, and end quarantines.

use super::render::for_operators;
use super::{find, page, party_of};
use crate::http::AppState;
use crate::http::request::auth::{FullAccess, Operator, Writes};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params;
use crate::http::request::params::{Paging, Params};
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::reasons::seal_words;
use crate::http::request::writing::Log;
use api::codes::Code;
use api::decisions::{DecisionTask, SettleDecisionRequest};
use api::wire::{Confirmation, Page};
use axum::extract::{Path, State};
use axum::response::IntoResponse;
use domain::Command;
use domain::decision::{DecisionCommand, DecisionState, DecisionSubject, Matter, SettleDecision};
use domain::tracking::{SetQuarantine, TrackingCommand};
use serde::Deserialize;
use storage::DecisionList;

/// Query that chooses a list of decisions.
#[derive(Debug, Deserialize)]
pub(super) struct DecisionsQuery {
    #[serde(default)]
    all: bool,
    subject: Option<String>,
}

/// List the reviews, proposals and reports that wait for an answer, the earliest deadline first
#[utoipa::path(get, path = "/decisions", tag = "admin",
    params(("all" = Option<bool>, Query, description = "List all decisions instead, newest first"),
        ("subject" = Option<String>, Query,
            description = "List those about this restaurant or person instead, such as cou_.."),
        ("limit" = Option<u32>, Query, description = "Rows per page, 1 to 100; 20 if absent",
            minimum = 1, maximum = 100),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent")),
    responses((status = 200, body = Page<DecisionTask>, description = "One page")))]
pub(super) async fn list_decisions(
    State(parts): State<AppState>,
    _: Operator,
    reads: Reads,
    Params(asked): Params<DecisionsQuery>,
    Params(paging): Params<Paging>,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let wrong =
        || ApiError::field(Code::ParamInvalid, "subject", "must be acc_.., cou_.. or res_..");
    let party =
        asked.subject.map(|it| it.parse().ok().and_then(party_of).ok_or_else(wrong)).transpose()?;
    let mut parties = Vec::from_iter(party);
    if let Some(DecisionSubject::Account(id)) = party {
        parties.extend(view.account(id)?.and_then(|it| it.courier).map(DecisionSubject::Courier));
    }
    let list = match party {
        Some(_) => DecisionList::Of(&parties),
        None if asked.all => DecisionList::All,
        None => DecisionList::Queue,
    };
    Ok((
        FdIndex(index),
        axum::Json(page(&view, list, &paging, |it| for_operators(&parts, &view, it))?),
    ))
}

/// Answer a review, proposal or report, or reverse a decision
///
/// A reversal ends the restriction, and gives back pay and score. The subject is told.
#[utoipa::path(post, path = "/decisions/{id}/settle", tag = "admin",
    params(("id" = String, Path, description = "Decision id, dec_..")),
    request_body = SettleDecisionRequest,
    responses((status = 200, body = DecisionTask, description = "Done")))]
pub(super) async fn settle_decision(
    State(parts): State<AppState>,
    operator: Operator<Writes>,
    mut log: Log,
    reads: Reads,
    Path(id): Path<String>,
    Json(SettleDecisionRequest { state, answer, explanation }): Json<SettleDecisionRequest>,
) -> ApiResult<impl IntoResponse> {
    let view = reads.newest().await?.view;
    let (found, text) = (find(&view, &id)?, answer.unwrap_or_default());
    let is_silent = text.trim().is_empty() && state != DecisionState::Upheld;
    let answer = if is_silent {
        String::new()
    } else {
        seal_words(&parts.vault, &view, found.subject, "/answer", &text)?
    };
    log.explain(explanation);
    let command = DecisionCommand::Settle(SettleDecision { decision_id: found.id, state, answer });
    let done = log.propose(operator.caller.actor(), command.into()).await?;
    if let (Matter::Application, Some(DecisionSubject::Restaurant(id))) =
        (found.matter, found.subject)
    {
        log.explain(None);
        super::announce_planned(&log, &reads, operator.caller.actor(), id).await?;
    }
    let view = reads.after_write(done.index).await?.view;
    Ok((done, axum::Json(for_operators(&parts, &view, &*find(&view, &id)?)?)))
}

/// End a courier's quarantine
#[utoipa::path(delete, path = "/couriers/{id}/quarantine", tag = "admin",
    params(("id" = String, Path, description = "Courier id, cou_..")),
    responses((status = 200, body = Confirmation, description = "Done")))]
pub(super) async fn end_quarantine(
    operator: Operator<FullAccess>,
    log: Log,
    Path(id): Path<String>,
) -> ApiResult<impl IntoResponse> {
    let wish = SetQuarantine {
        courier_id: params::id(&id, Code::CourierUnknown)?,
        quarantined: false,
        score: 0,
    };
    let done = log
        .propose(
            operator.caller.actor(),
            Command::Tracking(Box::new(TrackingCommand::Quarantine(wish))),
        )
        .await?;
    Ok((done, axum::Json(Confirmation { index: done.index })))
}
