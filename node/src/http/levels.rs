//! Routes for the city's feature level: they show what blocks the next level, and let operators
//! control upgrades.

use super::auth::{AsKnown, FullAccess, Operator};
use super::body::Json;
use super::error::{ApiError, ApiResult};
use super::reading::Reads;
use super::writing::Log;
use crate::clock;
use api::admin as shape;
use api::codes::Code;
use api::problem::Problem;
use axum::extract::State;
use domain::city::Operate;
use domain::level::RaiseLevel;
use domain::{Command, Level};
use raft::{CityHandle, Levels, MemberLevel, NextLevel, ProposeError, Refusal};
use std::time::Duration;

/// Get the feature level: the features that all nodes of the city support
///
/// The feature level says which features the city uses. It rises after an upgrade, when all nodes
/// support the next one.
#[utoipa::path(get, path = "/cluster/level", tag = "admin", security(("bearer" = [])),
    responses((status = 200, body = shape::CityLevel, description = "The level"),
        (status = "default", body = Problem, description = "Error; `code` names the reason")))]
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
#[utoipa::path(post, path = "/cluster/level/raise", tag = "admin", security(("bearer" = [])),
    request_body = shape::RaiseLevelRequest,
    responses((status = 200, body = shape::CityLevel, description = "Raised"),
        (status = "default", body = Problem, description = "Error; `code` names the reason")))]
pub(super) async fn raise(
    State(city): State<CityHandle>,
    operator: Operator<FullAccess>,
    log: Log,
    reads: Reads,
    Json(body): Json<shape::RaiseLevelRequest>,
) -> ApiResult<(super::writing::WriteResult, axum::Json<shape::CityLevel>)> {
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
#[utoipa::path(put, path = "/cluster/level/hold", tag = "admin", security(("bearer" = [])),
    request_body = shape::HoldLevelRequest,
    responses((status = 200, body = shape::CityLevel, description = "Done"),
        (status = "default", body = Problem, description = "Error; `code` names the reason")))]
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

fn rises_in(levels: &Levels) -> Option<Duration> {
    match levels.next {
        NextLevel::In(wait) => Some(wait),
        NextLevel::Now => Some(Duration::ZERO),
        NextLevel::None | NextLevel::Members(_) | NextLevel::Held => None,
    }
}

fn ms(wait: Duration) -> i64 {
    i64::try_from(wait.as_millis()).unwrap_or(i64::MAX)
}

/// Describes in words what must happen before the city's feature level can rise.
fn waits_for(levels: &Levels) -> String {
    match &levels.next {
        NextLevel::None => "a release with a higher feature level".to_owned(),
        NextLevel::Members(ids) => {
            let members = levels.members.iter().filter(|member| ids.contains(&member.id));
            members.map(lacking).collect::<Vec<_>>().join("; ")
        }
        NextLevel::Held => {
            "an operator: automatic upgrades are held, see `fdctl city level release`".to_owned()
        }
        NextLevel::In(_) | NextLevel::Now => {
            "the waiting time in `upgrade.soak_s`, during which nodes can go back to the old \
             release"
                .to_owned()
        }
    }
}

fn lacking(member: &MemberLevel) -> String {
    match member.supported {
        Some(level) if member.answers => {
            format!("node {}, which only supports level {level}", member.id)
        }
        Some(_) | None => format!("node {}, which does not answer", member.id),
    }
}

/// Converts a failed proposal to an API error. If the command needs a higher feature level, the
/// error says what the upgrade is waiting for.
pub(super) fn explained(city: &CityHandle, error: ProposeError) -> ApiError {
    let waits = matches!(
        error,
        ProposeError::NotProposed { why: Refusal::Upgrading | Refusal::Unreadable, .. }
    );
    let (true, Ok(levels)) = (waits, city.levels()) else { return error.into() };
    let waiting = format!(
        "the city is still at feature level {}. The next level waits for {}",
        levels.city,
        waits_for(&levels)
    );
    match rises_in(&levels) {
        Some(wait) => {
            let at = clock::now().plus_ms(ms(wait));
            let said = format!("{waiting}: until {at}");
            ApiError::because(Code::FeatureWaits, said)
                .retry_after_ms(ms(wait).unsigned_abs().max(1))
        }
        None => ApiError::because(Code::FeatureWaits, waiting),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn levels(next: NextLevel) -> Levels {
        let member = |id, supported, answers| MemberLevel {
            id,
            release: None,
            supported: Some(Level(supported)),
            answers,
        };
        Levels {
            city: Level::ONE,
            supported: Level::TWO,
            members: vec![member(1, 2, true), member(2, 1, true), member(3, 2, false)],
            held: false,
            founded: true,
            next,
        }
    }

    #[test]
    fn message_names_the_nodes_that_block_the_next_feature_level() {
        let said = waits_for(&levels(NextLevel::Members(vec![2, 3])));
        assert_eq!(said, "node 2, which only supports level 1; node 3, which does not answer");
        let soaking = levels(NextLevel::In(Duration::from_secs(60)));
        assert_eq!(rises_in(&soaking), Some(Duration::from_secs(60)));
        assert_eq!(rises_in(&levels(NextLevel::Held)), None);
    }
}
