//! Carries bans, logouts, changes of the profile, exports and erasures between a person's cities.

pub(crate) mod bans;
pub(crate) mod erasure;
pub(crate) mod export;
mod home_request;
pub(crate) mod profile;

pub(crate) use home_request::{CityLinks, HOME_WITHIN, HomeRequest};

use super::FromCity;
use crate::http::AppState;
use crate::http::request::auth::visitor::home_unreachable;
use crate::http::request::error::{ApiError, ApiResult};
use api::codes::Code;
use axum::routing::post;
use axum::{Json, Router};
use node_outbound::cities::CALL_PATH;
use node_outbound::revocations::{FactsAnswer, FactsQuestion, PeopleList, READ_AGAIN, READ_PEOPLE};

/// Routes with their whole paths, `/v1/between-cities/NAME`.
pub(super) fn routes() -> Router<AppState> {
    let path = |name: &str| format!("{CALL_PATH}{name}");
    Router::new()
        .route(&path(READ_AGAIN), post(read_again))
        .route(&path(READ_PEOPLE), post(read_people))
        .route(&path(bans::BAN), post(bans::at_home))
        .route(&path(erasure::ERASE), post(erasure::at_home))
        .route(&path(erasure::MAY_ERASE), post(erasure::may_erase))
        .route(&path(export::EXPORT), post(export::at_home))
        .route(&path(export::EXPORT_VISITOR), post(export::of_visitor))
        .route(&path(profile::CHANGE_PROFILE), post(profile::at_home))
}

async fn read_again(
    links: CityLinks,
    FromCity { city, body }: FromCity<PeopleList>,
) -> ApiResult<Json<PeopleList>> {
    let revocations = links.revocations().ok_or_else(|| ApiError::new(Code::RouteUnknown))?;
    let done = revocations.read(city, &body.accounts).await;
    Ok(Json(PeopleList { accounts: done.ok_or_else(home_unreachable)? }))
}

async fn read_people(
    links: CityLinks,
    FromCity { city, body }: FromCity<Vec<FactsQuestion>>,
) -> ApiResult<Json<Vec<FactsAnswer>>> {
    let revocations = links.revocations().ok_or_else(|| ApiError::new(Code::RouteUnknown))?;
    let answers = revocations.tell(city, &body).await;
    answers.map(Json).ok_or_else(home_unreachable)
}
