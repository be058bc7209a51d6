//! Status, runs and checks of cold storage.

use super::members::ask_others;
use crate::http::AppState;
use crate::http::request::auth::{FullAccess, Operator};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::Params;
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::writing::Log;
use api::codes::Code;
use api::cold::{
    ColdBatch, ColdCounts, ColdRunRequest, ColdStatus, ColdVerified, ColdVerifyRequest,
};
use api::wire::{Confirmation, Page, Time};
use axum::extract::State;
use axum::response::IntoResponse;
use domain::cold::{ColdCommand, ColdKind};
use domain::{Command, Rejection};
use node_people::vault::PeerTopic;
use node_process::time_check::TimeCheck;
use serde::Deserialize;
use std::time::Duration;
use storage::PAGE;

const NO_PLACE: &str = "enter a place for cold storage in the desk, or in `cold.to` on every node";
/// Timeout for one request of a check. It is below the time limit of all requests.
const CHECK_WITHIN: Duration = Duration::from_secs(9);
/// Timeout for telling the other nodes that a check has passed.
const TELL_WITHIN: Duration = Duration::from_millis(800);

/// Get the status of cold storage, which keeps old orders outside of the nodes
#[utoipa::path(get, path = "/cold", tag = "admin",
    responses((status = 200, body = ColdStatus, description = "Settings, amounts and problems")))]
pub(super) async fn show(
    State(parts): State<AppState>,
    _: Operator,
    reads: Reads,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let (cold, progress) = (parts.cold.current(), view.cold_progress()?);
    let rows = |kind| progress.rows.get(&kind).copied().unwrap_or(0);
    let status = ColdStatus {
        city: parts.facts.slug.clone(),
        incarnation: parts.city.incarnation(),
        places: cold.settings.places().filter_map(|(_, place)| place.to.clone()).collect(),
        read_only: parts.cold.is_read_only(),
        after_days: cold.settings.after_days,
        keep_years: cold.settings.keep_years,
        keep_private_days: cold.keep_private_days,
        stored: ColdCounts {
            orders: rows(ColdKind::Orders),
            papers: rows(ColdKind::Papers),
            ledger_entries: rows(ColdKind::Ledger),
            audit_entries: rows(ColdKind::Audit),
            pictures: rows(ColdKind::Pictures),
        },
        bytes: progress.bytes,
        moved_at: progress.moved_at.map(Time),
        orders_before: progress.passed.get(&ColdKind::Orders).copied().map(Time),
        waiting: view.waiting_for_cold().count() as u64,
        oldest_due: cold.oldest_due(&view, parts.clock.now())?.map(|(at, _)| Time(at)),
        running: progress.request.is_some(),
        audit_forgotten: progress.audit_forgotten,
        problem: progress.problem.clone(),
        node_problem: cold.node_problem(&view).or_else(|| cold.damage()),
    };
    Ok((FdIndex(index), axum::Json(status)))
}

/// Move old records to cold storage now
///
/// The leader does this every hour by itself. `running` in the status is true until it ends.
/// Orders that are not settled stay, whatever their age.
#[utoipa::path(post, path = "/cold/run", tag = "admin", request_body = ColdRunRequest,
    responses((status = 200, body = Confirmation, description = "Started")))]
pub(super) async fn run(
    State(parts): State<AppState>,
    operator: Operator<FullAccess>,
    log: Log,
    Json(ColdRunRequest { older_than_s }): Json<ColdRunRequest>,
) -> ApiResult<impl IntoResponse> {
    let cold = parts.cold.current();
    if cold.writable().is_none() {
        let is_copy = cold.places.is_some();
        let why = if is_copy { "cold.read_only is set, as for a copy of a city" } else { NO_PLACE };
        return Err(ApiError::because(Code::ColdOff, why));
    }
    if parts.reader.view().city()?.is_some_and(|city| city.is_closed()) {
        return Err(Rejection::CityClosed.into());
    }
    if let Some(why) = TimeCheck::of(&parts.city).warning() {
        return Err(ApiError::because(Code::TimeInDoubt, why));
    }
    let command = Command::Cold(Box::new(ColdCommand::Request { older_than_s }));
    let done = log.propose(operator.caller.actor(), command).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })))
}

/// Query of the list of batches.
#[derive(Debug, Deserialize)]
pub(super) struct BatchQuery {
    cursor: Option<String>,
}

/// List the batches of cold storage with their files, oldest first
#[utoipa::path(get, path = "/cold/batches", tag = "admin",
    params(("cursor" = Option<String>, Query,
        description = "`next_cursor` of the previous page; the first page if absent")),
    responses((status = 200, body = Page<ColdBatch>, description = "Up to 200 batches")))]
pub(super) async fn batches(
    _: Operator,
    reads: Reads,
    Params(asked): Params<BatchQuery>,
) -> ApiResult<impl IntoResponse> {
    let wrong =
        |_| ApiError::field(Code::ParamInvalid, "cursor", "must be a cursor from this list");
    let after = asked.cursor.as_deref().map_or(Ok(0), str::parse).map_err(wrong)?;
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let (mut all, mut data) = (view.cold_batches(after), Vec::new());
    for batch in all.by_ref().take(PAGE) {
        let batch = batch?;
        data.push(ColdBatch {
            batch: batch.id,
            kind: batch.kind.name().to_owned(),
            day: batch.day.to_string(),
            records: batch.rows,
            files: batch.files().map(|(path, _)| path).collect(),
            forgotten_at: batch.forgotten_at.map(Time),
        });
    }
    let has_more = all.next().is_some();
    let next_cursor = data.last().filter(|_| has_more).map(|last| last.batch.to_string());
    Ok((FdIndex(index), axum::Json(Page { data, next_cursor, has_more })))
}

/// Check the files of cold storage, and mend one place from the other
///
/// Each request checks some batches. Repeat it with `next_after` until that is absent.
#[utoipa::path(post, path = "/cold/verify", tag = "admin", request_body = ColdVerifyRequest,
    responses((status = 200, body = ColdVerified, description = "Findings in these batches")))]
pub(super) async fn verify(
    State(parts): State<AppState>,
    _: Operator<FullAccess>,
    reads: Reads,
    Json(asked): Json<ColdVerifyRequest>,
) -> ApiResult<axum::Json<ColdVerified>> {
    let places = parts.cold.current().places.clone();
    let places = places.ok_or_else(|| ApiError::because(Code::ColdOff, NO_PLACE))?;
    let view = reads.newest().await?.view;
    let batches = view.cold_batches(asked.after).take(PAGE).collect::<Result<Vec<_>, _>>()?;
    drop(view);
    let may_write = !parts.cold.is_read_only();
    // Hashing whole files must not delay requests.
    let checked =
        parts.long_reads.run(async move { places.verify(&batches, asked, may_write).await });
    let why = match tokio::time::timeout(CHECK_WITHIN, checked).await {
        Ok(Some(Ok(found))) => {
            if asked.full && found.problems.is_empty() {
                clear_failures(&parts, asked.after, found.next_after.unwrap_or(u64::MAX)).await;
            }
            return Ok(axum::Json(found));
        }
        Ok(Some(Err(error))) => error.to_string(),
        Ok(None) | Err(_) => "a place of cold storage does not answer in time".to_owned(),
    };
    Err(ApiError::because(Code::HistoryAway, why))
}

/// Ends the warnings of all nodes about the batches above `after` and up to `last`.
async fn clear_failures(parts: &AppState, after: u64, last: u64) {
    parts.cold.current().places.iter().for_each(|places| places.failed.clear(after, last));
    let told = ask_others::<bool>(parts, PeerTopic::ColdIntact { after, last });
    // A node that misses this warns until the next full check.
    let _ = tokio::time::timeout(TELL_WITHIN, told).await;
}
