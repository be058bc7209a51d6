//! Restaurants report reviews, and operators hide or keep them.

use super::ratings::review;
use crate::http::request::auth::{Operator, Staff, Writes};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::{self, Paging, Params};
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::writing::Log;
use api::codes::Code;
use api::ratings as shape;
use api::wire::{Confirmation, Page, Time};
use axum::extract::{Path, State};
use axum::response::IntoResponse;
use domain::Command;
use domain::ids::{RatingId, RestaurantId};
use domain::moderation::ModerationCommand;
use domain::rating::{ModerateReview, Rating, ReportReview};
use node_people::vault::Vault;
use serde::Deserialize;
use storage::{CityView, RatingCursor, RatingPage};

/// List a restaurant's reviews with its reports and their outcome, newest first
#[utoipa::path(get, path = "/restaurant/{id}/reviews", tag = "ratings",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("limit" = Option<u32>, Query,
            description = "Rows per page, 1 to 100; 20 if absent", minimum = 1, maximum = 100),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent")),
    responses((status = 200, body = Page<shape::ModeratedReview>, description = "One page")))]
pub(super) async fn own_reviews(
    State(vault): State<Vault>,
    staff: Staff,
    reads: Reads,
    Params(paging): Params<Paging>,
) -> ApiResult<impl IntoResponse> {
    let (cursor, limit) = (cursor_of(&paging)?, paging.limit()?);
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let mut found = view.ratings_of_restaurant(staff.restaurant_id, cursor, limit)?;
    let is_hidden = |it: &Rating| it.moderation.is_some_and(|it| it.text_hidden);
    found.ratings.retain(|it| it.stars.restaurant > 0 && (!it.withdrawn || is_hidden(it)));
    let page = page_of(&found, |rating| for_staff(&vault, &view, rating))?;
    Ok((FdIndex(index), axum::Json(page)))
}

/// Report a review to the operators
///
/// For managers and owners, once for each text. The review stays public until an operator hides it.
#[utoipa::path(post, path = "/restaurant/{id}/reviews/{rating_id}/report", tag = "ratings",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("rating_id" = String, Path, description = "Rating id, rat_..")),
    request_body = shape::ReportReviewRequest,
    responses((status = 200, body = Confirmation, description = "Reported")))]
pub(super) async fn report_review(
    staff: Staff,
    log: Log,
    Path(path): Path<(String, String)>,
    Json(body): Json<shape::ReportReviewRequest>,
) -> ApiResult<impl IntoResponse> {
    let rating_id: RatingId = params::id(&path.1, Code::RatingUnknown)?;
    let wish = ReportReview { rating_id, restaurant_id: staff.restaurant_id, reason: body.reason };
    let command = Command::Moderation(Box::new(ModerationCommand::ReportReview(wish)));
    let done = log.propose(staff.caller.actor(), command).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })))
}

/// Query that chooses one of the operators' lists of reviews.
#[derive(Debug, Deserialize)]
pub(super) struct ReviewsQuery {
    #[serde(default)]
    hidden: bool,
    restaurant_id: Option<String>,
}

/// List the reported reviews that wait for a decision, newest first
#[utoipa::path(get, path = "/reviews", tag = "admin",
    params(("hidden" = Option<bool>, Query,
            description = "List the reviews with a hidden text or reply instead"),
        ("restaurant_id" = Option<String>, Query,
            description = "List all reviews of this restaurant instead"),
        ("limit" = Option<u32>, Query,
            description = "Rows per page, 1 to 100; 20 if absent", minimum = 1, maximum = 100),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent")),
    responses((status = 200, body = Page<shape::ModeratedReview>, description = "One page")))]
pub(super) async fn review_queue(
    State(vault): State<Vault>,
    _: Operator,
    reads: Reads,
    Params(asked): Params<ReviewsQuery>,
    Params(paging): Params<Paging>,
) -> ApiResult<impl IntoResponse> {
    let (cursor, limit) = (cursor_of(&paging)?, paging.limit()?);
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let found = match (asked.restaurant_id, asked.hidden) {
        (None, false) => view.reported_reviews(cursor, limit)?,
        (None, true) => view.hidden_reviews(cursor, limit)?,
        (Some(id), false) => {
            let id: RestaurantId = params::id(&id, Code::RestaurantUnknown)?;
            view.restaurant(id)?.ok_or_else(|| ApiError::new(Code::RestaurantUnknown))?;
            view.ratings_of_restaurant(id, cursor, limit)?
        }
        (Some(_), true) => {
            let rule = "cannot be combined with restaurant_id";
            return Err(ApiError::field(Code::ParamInvalid, "hidden", rule));
        }
    };
    let page = page_of(&found, |rating| for_operators(&vault, &view, rating))?;
    Ok((FdIndex(index), axum::Json(page)))
}

/// Hide, keep or show again a review's text or the restaurant's reply
///
/// A hidden text stays hidden if its author changes it. From feature level 4 on, its stars do not
/// count, and its author is told.
#[utoipa::path(post, path = "/reviews/{rating_id}/moderate", tag = "admin",
    params(("rating_id" = String, Path, description = "Rating id, rat_..")),
    request_body = shape::ModerateReviewRequest,
    responses((status = 200, body = shape::ModeratedReview, description = "The review")))]
pub(super) async fn moderate_review(
    State(vault): State<Vault>,
    operator: Operator<Writes>,
    mut log: Log,
    reads: Reads,
    Path(rating_id): Path<String>,
    Json(body): Json<shape::ModerateReviewRequest>,
) -> ApiResult<impl IntoResponse> {
    let rating_id: RatingId = params::id(&rating_id, Code::RatingUnknown)?;
    let shape::ModerateReviewRequest { text_hidden, reply_hidden, reason, explanation } = body;
    if explanation.is_some() && text_hidden == Some(true) && reply_hidden == Some(true) {
        let rule = "is for one author: hide the text and the reply in two requests";
        return Err(ApiError::field(Code::FieldInvalid, "/explanation", rule));
    }
    log.explain(explanation);
    let wish = ModerateReview { rating_id, text_hidden, reply_hidden, reason };
    let command = Command::Moderation(Box::new(ModerationCommand::ModerateReview(wish)));
    let done = log.propose(operator.caller.actor(), command).await?;
    let view = reads.after_write(done.index).await?.view;
    let rating = view.rating(rating_id)?.ok_or_else(|| ApiError::new(Code::Internal))?;
    Ok((done, axum::Json(for_operators(&vault, &view, &rating)?)))
}

fn cursor_of(paging: &Paging) -> ApiResult<Option<RatingCursor>> {
    Ok(paging.time_cursor()?.map(|(rated_at, id)| RatingCursor { rated_at, id: RatingId(id) }))
}

fn page_of(
    found: &RatingPage,
    render: impl Fn(&Rating) -> ApiResult<shape::ModeratedReview>,
) -> ApiResult<Page<shape::ModeratedReview>> {
    let next_cursor = found.next.map(|cursor| params::after(cursor.rated_at, cursor.id.0));
    let data = found.ratings.iter().map(|rating| render(rating)).collect::<ApiResult<_>>()?;
    Ok(Page { data, has_more: next_cursor.is_some(), next_cursor })
}

/// Shows the public text, and the restaurant's own reply even if it is hidden.
fn for_staff(vault: &Vault, view: &CityView, rating: &Rating) -> ApiResult<shape::ModeratedReview> {
    let moderation = rating.moderation.unwrap_or_default();
    let restaurant = view.restaurant(rating.restaurant_id)?;
    let reply = rating.reply.as_ref().map(|reply| reply.text.clone());
    Ok(shape::ModeratedReview {
        review: shape::Review { reply, ..review(vault, rating) },
        restaurant_id: rating.restaurant_id,
        restaurant_name: restaurant.map(|it| it.profile.name.clone()).unwrap_or_default(),
        order_id: None,
        report: moderation.report.map(|report| shape::ReviewReport {
            reason: report.reason,
            at: Time(report.at),
            decided: report.decided,
        }),
        text_hidden: moderation.text_hidden,
        reply_hidden: moderation.reply_hidden,
    })
}

fn for_operators(
    vault: &Vault,
    view: &CityView,
    rating: &Rating,
) -> ApiResult<shape::ModeratedReview> {
    let mut shown = for_staff(vault, view, rating)?;
    shown.order_id = Some(rating.order_id);
    shown.review.text = vault.open(rating.customer_id, &rating.words).filter(|it| !it.is_empty());
    Ok(shown)
}
