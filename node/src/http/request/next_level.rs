//! Explains what the city's next feature level waits for.

use super::error::ApiError;
use api::codes::Code;
use node_process::clock;
use raft::{CityHandle, Levels, MemberLevel, NextLevel, ProposeError, Refusal};
use std::time::Duration;

pub(crate) fn rises_in(levels: &Levels) -> Option<Duration> {
    match levels.next {
        NextLevel::In(wait) => Some(wait),
        NextLevel::Now => Some(Duration::ZERO),
        NextLevel::None | NextLevel::Members(_) | NextLevel::Held => None,
    }
}

pub(crate) fn ms(wait: Duration) -> i64 {
    i64::try_from(wait.as_millis()).unwrap_or(i64::MAX)
}

/// Describes in words what must happen before the city's feature level can rise.
pub(crate) fn waits_for(levels: &Levels) -> String {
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
    if waits && city.levels().is_ok() { waiting_for_level(city) } else { error.into() }
}

/// Creates the error `feature_waits`, which says what the upgrade is waiting for.
pub(crate) fn waiting_for_level(city: &CityHandle) -> ApiError {
    let Ok(levels) = city.levels() else { return ApiError::new(Code::FeatureWaits) };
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
    use domain::Level;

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
