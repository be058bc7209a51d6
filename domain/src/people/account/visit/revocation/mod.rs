//! Carries bans, logouts and erasures from a person's home to the cities that they have visited.
//!
//! The home's outbox only says "read this person again". The visited city then reads the current
//! facts, so repeats and their order do no harm.

mod follow;
mod logout;
mod outbox;

pub use follow::{AccountAtHome, FollowHome, HomeFacts, HomeState};
pub use logout::{LogOutAtHome, LogoutOfAll, Logouts};
pub use outbox::Revocation;

pub(crate) use logout::{pass_on_logout, pass_on_logout_of_all};
pub(crate) use outbox::{read_again, with_outbox};

use super::VisitCommand;
use crate::account::Account;
use crate::authority::require_system;
use crate::command_table::{commands, text};
use crate::entry::{Actor, Stamp};
use crate::ids::{AccountId, CityNumber};
use crate::level::Level;
use crate::moderation::Ban;
use crate::outcome::{Outcome, Stop};
use crate::sealed::Digest;
use crate::view::View;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

/// State of the account at home when this city last read it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct SeenAtHome {
    /// Log index at home. Facts with a lower [`HomeFacts::version`] are outdated.
    pub version: u64,
    pub epoch: u32,
    /// SHA-256 of the encrypted name, which shows a change and nothing else.
    pub name: Option<Digest>,
    pub locale: Option<String>,
    /// `None` if the home has not banned the person.
    pub ban: Option<Box<HomeBan>>,
    /// True once the home has erased the person. This city follows when their orders have ended.
    pub erased: bool,
    /// Logouts in this city that the home has not confirmed.
    pub logouts: Logouts,
    /// True if the home asks for a second factor.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub second_factor: bool,
    /// Value of [`Account::contacts_index`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contacts_index: Option<u64>,
    /// Ids of the second factors at home, which show that one was removed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub factors: Vec<u32>,
}

impl SeenAtHome {
    /// Describes an account at its home, for a city that admits the person.
    pub fn of(account: &Account) -> Self {
        Self {
            version: account.revision,
            epoch: account.epoch,
            name: Some(name_mark(account)),
            locale: account.locale.clone(),
            second_factor: account.has_second_factor(),
            factors: account.factors().iter().map(|it| it.id).collect(),
            contacts_index: account.contacts_index,
            ..Self::default()
        }
    }
}

fn name_mark(account: &Account) -> Digest {
    Digest(Sha256::digest(&account.name.0).into())
}

/// Ban by a visitor's home, and the one of this city. `Account::ban` is the one that ends later.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HomeBan {
    pub ban: Ban,
    /// `None` if this city has not banned the person itself.
    pub local: Option<Ban>,
    /// True if the home has lost the ban in a restore. It stays until this city lifts it.
    pub lost: bool,
}

impl HomeBan {
    /// Combines both bans into the one that the account carries.
    pub(crate) fn in_force(&self) -> Ban {
        let Some(local) = &self.local else { return self.ban.clone() };
        let ends_first = local.until.is_some_and(|until| self.ban.holds_at(until));
        let longer = if ends_first { &self.ban } else { local };
        Ban { cancel_open: local.cancel_open || self.ban.cancel_open, ..longer.clone() }
    }
}

impl Account {
    /// The ban by this visitor's home. `None` if there is none.
    pub fn home_ban(&self) -> Option<&HomeBan> {
        self.home.as_ref()?.seen.ban.as_deref()
    }

    pub(crate) fn home_ban_mut(&mut self) -> Option<&mut HomeBan> {
        self.home.as_mut()?.seen.ban.as_deref_mut()
    }
}

commands! {
    /// Commands that follow from a change in another city.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum RevocationCommand {
        /// Deletes an outbox record, unless it has changed since `revision`.
        Confirm { city: CityNumber, account_id: AccountId, revision: u64 } = "confirm_revocation",
            login Any, since Level::THREE, about text(account_id), while_closed true
            => Ok(outbox::confirm(view, stamp, (city, account_id), revision)?);
        Follow(c: Box<FollowHome>) = "follow_home", login Any, since Level::THREE,
            about text(c.account_id), while_closed true
            => Ok(follow::follow_home(view, stamp, &c)?);
        LogOut(c: LogOutAtHome) = "log_out_at_home", login Any, since Level::THREE,
            about text(c.account_id), while_closed true
            => Ok(logout::log_out_at_home(view, stamp, &c)?);
        /// Makes the restored city `own` and each of `others` read all visitors from each other
        /// again.
        ReadAll { own: CityNumber, others: Vec<CityNumber> } = "read_all_visitors", login Any,
            since Level::THREE, about text(own), while_closed true
            => Ok(outbox::read_all(view, stamp, own, &others)?);
        /// Makes the city `own` read all its visitors from a `home` that was restored.
        ReadVisitors { own: CityNumber, home: CityNumber } = "read_visitors", login Any,
            since Level::THREE, about text(home), while_closed true
            => Ok(outbox::read_visitors(view, stamp, own, home)?);
    }

    /// Id of the account or number of the city that the command is about, for the audit chain.
    pub fn subject(&self) -> String;
    pub(crate) fn reason(&self) -> Option<&str>;
    fn decide(view: &impl View, stamp: &Stamp) -> Result<Outcome, Stop>;
}

impl From<RevocationCommand> for crate::Command {
    fn from(command: RevocationCommand) -> Self {
        VisitCommand::Revocation(command).into()
    }
}

pub(crate) fn apply_revocation(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: RevocationCommand,
) -> Result<Outcome, Stop> {
    require_system(actor)?;
    command.decide(city, stamp)
}
