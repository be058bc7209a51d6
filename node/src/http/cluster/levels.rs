//! Routes for the city's feature level: they show what blocks the next level, and let operators
//! control upgrades.

use crate::http::request::auth::{AsKnown, FullAccess, Operator};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::next_level::{ms, rises_in, waits_for};
use crate::http::request::reading::Reads;
use crate::http::request::writing::Log;
use api::admin as shape;
use api::codes::Code;
use axum::extract::State;
use domain::city::Operate;
use domain::level::RaiseLevel;
use domain::{Command, Level};
use node_process::clock;
use raft::{CityHandle, Levels, MemberLevel};

/// Get the feature level: the features that all nodes of the city support
///
/// The feature level says which features the city uses. It rises after an upgrade, when all nodes
/// support the next one.
#[utoipa::path(get, path = "/cluster/level", tag = "admin",
    responses((status = 200, body = shape::CityLevel, description = "The level")))]
pub(super) async fn show(
    State(city): State<CityHandle>,
    _: AsKnown<Operator>,
) -> ApiResult<axum::Json<shape::CityLevel>> {
    Ok(axum::Json(shown(&city.ask_levels().await?)))
}

/// Raise the feature level now, to turn on features of a newer release
///
/// Raises it by one. Every node must support the new level. Afterwards no node can go back to an
/// older release.
#[utoipa::path(post, path = "/cluster/level/raise", tag = "admin",
    request_body = shape::RaiseLevelRequest,
    responses((status = 200, body = shape::CityLevel, description = "Raised")))]
pub(super) async fn raise(
    State(city): State<CityHandle>,
    operator: Operator<FullAccess>,
    log: Log,
    reads: Reads,
    Json(body): Json<shape::RaiseLevelRequest>,
) -> ApiResult<(crate::http::request::writing::WriteResult, axum::Json<shape::CityLevel>)> {
    if body.to == 0 {
        return Err(ApiError::field(Code::FieldInvalid, "/to", "must be 1 or more"));
    }
    let command = Command::RaiseLevel(RaiseLevel { to: Level(body.to) });
    let done = log.propose(operator.caller.actor(), command).await?;
    reads.after_write(done.index).await?;
    Ok((done, axum::Json(shown(&city.levels()?))))
}

/// Choose whether new features turn on automatically after an upgrade
///
/// Usually the level rises by itself after all nodes run a newer release. While `hold` is true, it
/// stays as it is. The setting is lost if all nodes are stopped at the same time.
#[utoipa::path(put, path = "/cluster/level/hold", tag = "admin",
    request_body = shape::HoldLevelRequest,
    responses((status = 200, body = shape::CityLevel, description = "Done")))]
pub(super) async fn hold(
    State(city): State<CityHandle>,
    operator: Operator<FullAccess>,
    log: Log,
    Json(body): Json<shape::HoldLevelRequest>,
) -> ApiResult<axum::Json<shape::CityLevel>> {
    let wish = if body.hold { Operate::HoldLevel } else { Operate::ReleaseLevel };
    log.note(&operator.caller, wish).await?;
    city.hold_level(body.hold).await;
    Ok(axum::Json(shown(&city.levels()?)))
}

fn shown(levels: &Levels) -> shape::CityLevel {
    let member = |member: &MemberLevel| shape::MemberLevel {
        id: member.id,
        release: member.release.clone(),
        supported_level: member.supported.map(|level| level.0),
        answers: member.answers,
    };
    shape::CityLevel {
        level: levels.city.0,
        supported_level: levels.supported.0,
        held: levels.held,
        rises_at: rises_in(levels).map(|wait| clock::now().plus_ms(ms(wait)).into()),
        waits_for: waits_for(levels),
        members: levels.members.iter().map(member).collect(),
    }
}
