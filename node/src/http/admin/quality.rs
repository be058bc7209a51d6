//! Quality scores of restaurants and couriers: for themselves, and for operators.

use crate::http::request::auth::{CourierSelf, Operator, Staff, Writes};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::{Paging, Params};
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::writing::Log;
use api::choices;
use api::codes::Code;
use api::quality as shape;
use api::wire::{Page, Time};
use axum::extract::{Path, State};
use axum::response::IntoResponse;
use domain::Command;
use domain::limits::QUALITY_DAYS;
use domain::moderation::ModerationCommand;
use domain::quality::{Measure, PartScore, Quality, QualityKind, QualitySubject, TakeMeasure};
use domain::rating::Tally;
use node_people::vault::Vault;
use node_process::clock;
use serde::Deserialize;
use std::sync::Arc;
use storage::{CityView, QualityCursor};

/// Get a restaurant's quality score
///
/// The score is for the last 84 days. The answer also says what lowered it, and which measure
/// follows from it.
#[utoipa::path(get, path = "/restaurant/{id}/quality", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_..")),
    responses((status = 200, body = shape::Quality, description = "The current score")))]
pub(super) async fn of_restaurant(
    State(vault): State<Vault>,
    staff: Staff,
    reads: Reads,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let shown = shown(&vault, &view, QualitySubject::Restaurant(staff.restaurant_id))?;
    Ok((FdIndex(index), axum::Json(shown)))
}

/// Get my quality score as a courier
///
/// The score is for the last 84 days. Declining an offer never lowers it.
#[utoipa::path(get, path = "/delivery/{id}/quality", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own")),
    responses((status = 200, body = shape::Quality, description = "The current score")))]
pub(super) async fn of_courier(
    State(vault): State<Vault>,
    courier: CourierSelf,
    reads: Reads,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let shown = shown(&vault, &view, QualitySubject::Courier(courier.courier_id))?;
    Ok((FdIndex(index), axum::Json(shown)))
}

/// Query parameter `?kind=`: whether the quality scores of restaurants or of couriers are listed.
#[derive(Debug, Deserialize)]
pub(super) struct QualityKindQuery {
    kind: Option<QualityKind>,
}

/// List the quality scores of restaurants or couriers, worst first
///
/// The order is that of the last count, and the scores shown are current.
#[utoipa::path(get, path = "/quality", tag = "admin",
    params(("kind" = Option<choices::QualityKind>, Query,
        description = "Whether to list restaurants or couriers; restaurants if absent"),
        ("limit" = Option<u32>, Query,
            description = "Rows per page, 1 to 100; 20 if absent", minimum = 1, maximum = 100),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent")),
    responses((status = 200, body = Page<shape::Quality>, description = "One page")))]
pub(super) async fn list(
    State(vault): State<Vault>,
    _: Operator,
    reads: Reads,
    Params(asked): Params<QualityKindQuery>,
    Params(paging): Params<Paging>,
) -> ApiResult<impl IntoResponse> {
    let (cursor, limit) = (paging.id_cursor::<AfterQuality>()?, paging.limit()?);
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let kind = asked.kind.unwrap_or(QualityKind::Restaurant);
    let page = view.qualities(kind, cursor.map(|after| after.0), limit)?;
    let next_cursor = page.next.map(|it| format!("{}-{}", it.lost, it.of));
    let has_more = next_cursor.is_some();
    let data = page.qualities.iter().map(|quality| shown(&vault, &view, quality.of));
    let data = data.collect::<ApiResult<Vec<_>>>()?;
    Ok((FdIndex(index), axum::Json(Page { data, next_cursor, has_more })))
}

/// Cursor of the list of quality scores: the lost points and the restaurant or courier of the last
/// row on the previous page.
struct AfterQuality(QualityCursor);

impl std::str::FromStr for AfterQuality {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        let (lost, of) = text.split_once('-').ok_or(())?;
        let lost = lost.parse().map_err(drop)?;
        Ok(Self(QualityCursor { lost, of: of.parse().map_err(drop)? }))
    }
}

/// Get the quality score of a restaurant or courier
#[utoipa::path(get, path = "/quality/{id}", tag = "admin",
    params(("id" = String, Path, description = "Id of a restaurant or courier, res_.. or cou_..")),
    responses((status = 200, body = shape::Quality, description = "The current score")))]
pub(super) async fn show(
    State(vault): State<Vault>,
    _: Operator,
    reads: Reads,
    Path(id): Path<String>,
) -> ApiResult<impl IntoResponse> {
    let of = named(&id)?;
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    Ok((FdIndex(index), axum::Json(shown(&vault, &view, of)?)))
}

/// Take a measure against a restaurant or courier, such as a warning or pause
///
/// Replaces the current measure and notifies them. `clear` ends it, and the score causes no new
/// measure for 7 days.
#[utoipa::path(post, path = "/quality/{id}/action", tag = "admin",
    params(("id" = String, Path, description = "Id of a restaurant or courier, res_.. or cou_..")),
    request_body = shape::ActionRequest,
    responses((status = 200, body = shape::Quality,
        description = "The score and the new measure")))]
pub(super) async fn act(
    State(vault): State<Vault>,
    operator: Operator<Writes>,
    log: Log,
    reads: Reads,
    Path(id): Path<String>,
    Json(body): Json<shape::ActionRequest>,
) -> ApiResult<impl IntoResponse> {
    let of = named(&id)?;
    let shape::ActionRequest { action, until, reason } = body;
    let (step, until) = (action.step(), until.map(|time| time.0));
    let wish = ModerationCommand::Measure(TakeMeasure { of, step, until, reason });
    let done = log.propose(operator.caller.actor(), Command::Moderation(Box::new(wish))).await?;
    let view = reads.after_write(done.index).await?.view;
    Ok((done, axum::Json(shown(&vault, &view, of)?)))
}

/// Parses the id of a restaurant or courier in a path.
fn named(id: &str) -> ApiResult<QualitySubject> {
    let unknown = match id.get(..4) {
        Some("cou_") => Code::CourierUnknown,
        Some(_) | None => Code::RestaurantUnknown,
    };
    id.parse().map_err(|_| ApiError::new(unknown))
}

fn shown(vault: &Vault, view: &CityView, of: QualitySubject) -> ApiResult<shape::Quality> {
    let (measure, stars) = match of {
        QualitySubject::Restaurant(id) => {
            let found =
                view.restaurant(id)?.ok_or_else(|| ApiError::new(Code::RestaurantUnknown))?;
            (found.measure.clone(), Tally::default())
        }
        QualitySubject::Courier(id) => {
            let found = view.courier(id)?.ok_or_else(|| ApiError::new(Code::CourierUnknown))?;
            let stars = Tally { sum: found.rating_sum, count: found.rating_count };
            (found.measure.clone(), stars)
        }
    };
    let quality = view.quality(of)?.map_or_else(|| Quality::new(of), Arc::unwrap_or_clone);
    let now = clock::now();
    let score = quality.score(now, stars);
    let holds = |measure: &Measure| measure.until.is_none_or(|until| now < until);
    Ok(shape::Quality {
        kind: of.kind(),
        subject: of.to_string(),
        score: score.points,
        orders: score.orders,
        window_days: QUALITY_DAYS,
        parts: score.parts.iter().map(part).collect(),
        measure: measure.filter(holds).map(|it| told(vault, it)),
        trusted_until: quality.trusted_until.filter(|until| now < *until).map(Time),
    })
}

fn part(part: &PartScore) -> shape::QualityPart {
    let PartScore { part, count, permille, lost, at_most } = *part;
    shape::QualityPart { part, count, permille, lost, at_most }
}

fn told(vault: &Vault, measure: Measure) -> shape::Measure {
    let Measure { step, at, until, by, reason } = measure;
    shape::Measure {
        action: step,
        since: Time(at),
        until: until.map(Time),
        by_score: by.is_none(),
        reason: Some(vault.open_reason(&reason)).filter(|reason| !reason.is_empty()),
    }
}
