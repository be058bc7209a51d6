//! The feature level of the city: the rules and commands that all its nodes support.
//!
//! During an upgrade, old and new programs apply the same log. So each new rule belongs to a level
//! and takes effect when the city reaches it. A log entry raises the level once every node runs a
//! program that supports it. A level applies to:
//!
//! - a command, or a new field of an old one: [`Command::since`](crate::Command::since);
//! - a changed decision of an old command: [`Rule`](crate::Rule);
//! - a new kind of event or record: only commands of its level write it.

use crate::account::OperatorRole;
use crate::authority::{is_operator, is_system};
use crate::entry::{Actor, Stamp};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::rule::Rule;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::sync::Arc;

/// A feature level: a set of rules and commands. Each level includes the ones below it.
///
/// A release adds at most one level. The level can change until the release is tagged, and never
/// afterwards.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Level(pub u32);

impl Level {
    /// Feature level of the first release, and of every city whose level was never raised.
    pub const ONE: Self = Self(1);
    /// Feature level 2. Adds the command that raises the city's feature level.
    pub const TWO: Self = Self(2);
    /// Feature level of release 0.3.
    pub const THREE: Self = Self(3);
    /// Feature level of release 0.4.
    pub const FOUR: Self = Self(4);
    /// Feature level of release 0.5.
    pub const FIVE: Self = Self(5);
    /// Feature level 6. It is not released, and takes every new command, field and rule.
    pub const SIX: Self = Self(6);
    /// The newest level that this program supports. The first use of the open level raises it.
    /// Until then, a city can go back to the last release.
    pub const NEWEST: Self = Self::SIX;

    /// Current feature level of the city.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn of(city: &impl View) -> Result<Self, Unreadable> {
        Ok(city.level()?.map_or(Self::ONE, |raised| raised.level))
    }

    #[must_use]
    pub fn next(self) -> Self {
        Self(self.0.saturating_add(1))
    }

    /// The next lower feature level. For the first level, returns that level itself.
    #[must_use]
    pub fn before(self) -> Self {
        Self(self.0.saturating_sub(1)).max(Self::ONE)
    }
}

impl fmt::Display for Level {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// The stored level of the city. This record does not exist until the level is raised for the first
/// time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CityLevel {
    pub level: Level,
    /// Log index of the entry that raised the level last.
    pub revision: u64,
    /// Log index of the entry that raised the level to 2. `None` until it is raised again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub two_since: Option<u64>,
    /// Log indexes of the entries that raised the level to 3, 4 and so on, without the last one.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub later_raises: Vec<u64>,
}

impl CityLevel {
    /// Log index of the entry that raised the level to 2.
    pub fn reached_two_at(&self) -> u64 {
        self.two_since.unwrap_or(self.revision)
    }

    /// Log index of the entry after which a rule applies. `None` if it does not apply yet.
    pub fn start_of(&self, rule: Rule) -> Option<u64> {
        let start = match rule.level().0.checked_sub(Level::THREE.0) {
            None => self.reached_two_at(),
            Some(place) => self.later_raises.get(place as usize).copied().unwrap_or(self.revision),
        };
        self.level.has(rule).then_some(start)
    }
}

/// Raises the level of the city by one. It can never be lowered, because older programs cannot read
/// what a newer level writes. Proposed by the leader, or by an operator who does not want to wait.
///
/// The state does not tell whether every member supports the level. The leader asks them all before
/// it appends this command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RaiseLevel {
    /// The new level.
    pub to: Level,
}

pub(crate) fn raise_level(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: RaiseLevel,
) -> Result<Outcome, Stop> {
    let RaiseLevel { to } = command;
    if !is_system(actor) && !is_operator(city, actor, OperatorRole::Operator)? {
        return Err(Rejection::Forbidden.into());
    }
    if to <= stamp.level {
        let raised_by = city.level()?.map_or(0, |raised| raised.revision);
        return Ok(Outcome::unchanged(raised_by));
    }
    // `Command::since` has rejected commands that raise it by more than one.
    let mut changes = Changes::new(stamp);
    let before = city.level()?;
    let two_since = before.as_ref().map(|before| before.reached_two_at());
    let later_raises = before
        .filter(|before| before.level >= Level::THREE)
        .map(|before| [&before.later_raises[..], &[before.revision]].concat())
        .unwrap_or_default();
    let raised = CityLevel { level: to, revision: stamp.index, two_since, later_raises };
    changes.write(Write::Level(Arc::new(raised)));
    if to.has(Rule::MoneyGate) && !stamp.level.has(Rule::MoneyGate) {
        crate::gate::take_over_withheld_pay(city, &mut changes)?;
    }
    if to == Rule::SecretDoorHashes.level() {
        draw_door_secret(city, &mut changes)?;
    }
    Ok(changes.yes())
}

/// Gives a city that exists its secret for doors. The fraud histories of addresses begin anew.
fn draw_door_secret(city: &impl View, changes: &mut Changes) -> Result<(), Unreadable> {
    let Some(founded) = city.city()? else { return Ok(()) };
    // The founder may be erased, but some operator is not.
    let roster = city.roster()?;
    let mut contacts = Vec::new();
    for id in roster.iter().flat_map(|it| it.grants.keys()).chain([&founded.founder]) {
        contacts.extend(city.account(*id)?.map(|account| account.contact.clone()));
    }
    let door_secret = Some(crate::city::door_secret(&contacts));
    let founded = crate::city::City { door_secret, ..Arc::unwrap_or_clone(founded) };
    changes.write(Write::City(Arc::new(founded)));
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::MemoryCity;
    use crate::time::Timestamp;
    use crate::{Command, Verdict};

    fn raise(city: &mut MemoryCity, actor: Actor, to: u32) -> Verdict {
        let command = Command::RaiseLevel(RaiseLevel { to: Level(to) });
        city.propose(Timestamp(0), actor, command).verdict
    }

    #[test]
    fn feature_level_rises_by_one_at_a_time_and_never_falls() {
        let mut city = MemoryCity::default();
        assert_eq!(Level::of(&city).unwrap(), Level::ONE, "a city that was never raised");
        assert_eq!(raise(&mut city, Actor::Anyone, 2), Verdict::No(Rejection::Forbidden));
        let above = Verdict::No(Rejection::AboveLevel { needed: Level(2) });
        assert_eq!(raise(&mut city, Actor::System, 3), above);
        assert_eq!(Level::of(&city).unwrap(), Level::ONE);

        assert_eq!(raise(&mut city, Actor::System, 2), Verdict::Yes { changed: true, index: 3 });
        assert_eq!(Level::of(&city).unwrap(), Level::TWO);
        let repeat = Verdict::Yes { changed: false, index: 3 };
        assert_eq!(raise(&mut city, Actor::System, 2), repeat);
        assert_eq!(raise(&mut city, Actor::System, 1), repeat);
        assert_eq!(raise(&mut city, Actor::System, 3), Verdict::Yes { changed: true, index: 6 });
        assert_eq!(Level::of(&city).unwrap(), Level(3));
        assert_eq!(city.level.as_ref().unwrap().reached_two_at(), 3);
    }

    #[test]
    fn start_of_a_rule_stays_when_the_level_rises_further() {
        let mut city = MemoryCity::default();
        let starts = [2, 3, 4, 5].map(|to| {
            raise(&mut city, Actor::System, to);
            let level = city.level.as_ref().unwrap();
            [Rule::RenameEvent, Rule::GatewayTags].map(|rule| level.start_of(rule))
        });
        assert_eq!(starts[0], [Some(1), None]);
        assert_eq!(starts[1..], [[Some(1), Some(2)]; 3]);
    }

    #[test]
    fn command_that_needs_a_higher_feature_level_than_the_city_has_is_rejected() {
        let mut city = MemoryCity::default();
        let command = Command::RaiseLevel(RaiseLevel { to: Level(7) });
        let outcome = city.propose(Timestamp(0), Actor::System, command);
        assert_eq!(outcome, Outcome::rejected(Rejection::AboveLevel { needed: Level(6) }));
    }
}
