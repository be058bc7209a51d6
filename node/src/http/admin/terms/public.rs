//! Publishes the settings from which the apps explain ranking, reviews and dispatch.

use super::convert::render_dispatch;
use crate::http::AppState;
use crate::http::request::error::ApiResult;
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use api::decisions::CityRules;
use axum::extract::State;
use axum::response::IntoResponse;
use cluster_config::DispatchMethod;
use domain::limits;
use domain::time::DAY_MS;

/// Get the settings by which the city ranks, dispatches, pays couriers and scores
#[utoipa::path(get, path = "/city/rules", tag = "browse",
    security(()),
    responses((status = 200, body = CityRules, description = "The settings in force")))]
pub(crate) async fn city_rules(
    State(parts): State<AppState>,
    reads: Reads,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.browsing().await?;
    let (terms, now) = (super::terms(&view)?, parts.clock.now());
    let (search, rules, tracking) =
        (terms.search.at(now), terms.rules.at(now), parts.tracking.settings());
    let answer = CityRules {
        rating_millionths: search.rating_millionths,
        half_score_m: search.half_score_m,
        name_millionths: search.name_millionths,
        cuisine_millionths: search.cuisine_millionths,
        description_millionths: search.description_millionths,
        rate_within_days: limits::RATE_WITHIN_MS / DAY_MS,
        is_planned: parts.plans.settings.method == DispatchMethod::Planner,
        vehicles: render_dispatch(terms.dispatch.at(now), None),
        offer_ms: rules.offer_ms,
        courier_base: parts.facts.money(rules.courier_base),
        courier_per_km: parts.facts.money(rules.courier_per_km),
        callout_fee: parts.facts.money(rules.callout_fee),
        courier_loss_millionths: terms.policy.at(now).courier_loss_millionths,
        detects_arrivals: tracking.detect_arrivals,
        proposes_quarantine: tracking.quarantine,
        trail_days: limits::TRAIL_KEPT_MS / DAY_MS,
        score_days: limits::QUALITY_DAYS,
        warning_points: limits::QUALITY_WARNING,
        limit_points: limits::QUALITY_LIMIT,
        pause_points: limits::QUALITY_PAUSE,
        answer_days: limits::DECISION_ANSWER_MS / DAY_MS,
    };
    Ok((FdIndex(index), axum::Json(answer)))
}
