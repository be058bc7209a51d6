//! Brings a visitor's account in line with the facts that their home has told.

use super::outbox::read_again;
use super::{HomeBan, Logouts, name_mark};
use crate::account::ban::set_ban;
use crate::account::erase::{erase, is_erasable};
use crate::account::erased_contact::{inherit_from, remember_login};
use crate::account::security::OwnContact;
use crate::account::session::{end_where, live_sessions};
use crate::account::visit::link::{follow_verification, set_aside, unlisted_login};
use crate::account::visit::{Home, HomeLogin};
use crate::account::{Account, Session};
use crate::city::LastRestore;
use crate::entry::Stamp;
use crate::event::Event;
use crate::ids::AccountId;
use crate::moderation::Ban;
use crate::outcome::{Changes, Outcome, Write};
use crate::sealed::{Digest, Sealed};
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use crate::{Level, Rule};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Facts that a home tells about a person.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HomeFacts {
    pub state: HomeState,
    /// Log index of the account's last change. 0 if it is unknown.
    pub revision: u64,
    /// `None` if the home was never restored.
    pub restored: Option<LastRestore>,
    /// The ended ones of the logins that were asked about. A login that is admitted while the
    /// answer is on its way is therefore never ended by it.
    pub ended: Vec<HomeLogin>,
}

impl HomeFacts {
    /// Facts that a visited city knows without asking.
    pub fn only(state: HomeState, revision: u64) -> Self {
        Self { state, revision, restored: None, ended: Vec::new() }
    }

    /// Orders the facts about one person. It also grows with a restore, unlike `revision`.
    pub fn version(&self) -> u64 {
        self.revision.max(self.restored.map_or(0, |restore| restore.from))
    }

    /// Whether a restore has lost the log entry with this index.
    fn has_lost(&self, index: u64) -> bool {
        self.restored.is_some_and(|restore| restore.kept < index && index < restore.from)
    }
}

/// Existence of an account at home.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum HomeState {
    Present(Box<AccountAtHome>),
    Erased,
    /// The home was restored to a time before the sign-up, or has left the directory.
    Unknown,
}

/// The parts of an account that visited cities follow. A change of any adds an outbox record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AccountAtHome {
    /// Grows with a ban, a new password, a logout on all devices and the erasure.
    pub epoch: u32,
    pub ban: Option<Ban>,
    pub verified: bool,
    /// SHA-256 of the encrypted name.
    pub name: Digest,
    pub locale: Option<String>,
    /// Value of [`Account::taken_over`]. Ignored below feature level 4.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub taken_over: bool,
    /// True if the home asks for a second factor. Ignored below feature level 4.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub second_factor: bool,
    /// Value of [`Account::contacts_index`]. Ignored below feature level 4.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contacts_index: Option<u64>,
    /// Ids of the second factors at home, which show that one was removed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub factors: Vec<u32>,
}

impl AccountAtHome {
    pub fn of(account: &Account) -> Self {
        Self {
            epoch: account.epoch,
            ban: account.ban.clone().map(|ban| Ban { by: None, appeal: None, ..ban }),
            verified: account.verified_at.is_some(),
            name: name_mark(account),
            locale: account.locale.clone(),
            second_factor: account.has_second_factor(),
            factors: account.factors().iter().map(|it| it.id).collect(),
            contacts_index: account.contacts_index,
            taken_over: account.taken_over,
        }
    }
}

/// Applies the facts of a visitor's home, unless newer ones were applied.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FollowHome {
    /// The account in this city.
    pub account_id: AccountId,
    /// The account at home. Nothing changes if the two are no longer linked.
    pub home_id: AccountId,
    pub facts: HomeFacts,
    /// Name at home, encrypted for the account in this city. `None` if a key is missing.
    pub name: Option<Sealed>,
    /// Logouts that the home has carried out before it told the facts.
    pub logouts: Logouts,
    /// Contact at home, for the account in this city. `None` if it was never replaced, or a key is
    /// missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contact: Option<OwnContact>,
}

impl FollowHome {
    /// Whether the command would change the state. Most readings need no log entry.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn is_needed(&self, city: &impl View, now: Timestamp) -> Result<bool, Unreadable> {
        let stamp = Stamp { level: Level::of(city)?, ..Stamp::newest(0, now) };
        Ok(!follow_home(city, &stamp, self)?.writes.is_empty())
    }

    fn ends(&self, session: &Session) -> bool {
        session.home.is_some_and(|login| self.facts.ended.contains(&login))
    }
}

pub(super) fn follow_home(
    city: &impl View,
    stamp: &Stamp,
    command: &FollowHome,
) -> Result<Outcome, Unreadable> {
    let before = city.account(command.account_id)?.filter(|it| it.is_anybody());
    let home = before.as_ref().and_then(|it| it.home.clone());
    let (Some(before), Some(mut home)) =
        (before, home.filter(|it| it.account_id == command.home_id))
    else {
        return Ok(Outcome::unchanged(stamp.index));
    };
    if home.seen.erased || command.facts.state == HomeState::Erased {
        return follow_erasure(city, stamp, before, home);
    }
    let (mut account, mut changes) = (Account::clone(&before), Changes::new(stamp));
    home.seen.logouts.remove(&command.logouts);
    let (mut ban, mut ends_local, mut verified) = (account.ban.clone(), false, None);
    if is_current(city, &account, &home, command)? {
        let is_rolled_back = command.facts.has_lost(home.seen.version);
        if let HomeState::Present(now) = &command.facts.state {
            // A logout of all devices that began here has ended the local sessions already.
            let expected = command.logouts.all.map(|all| all.epoch.saturating_add(1));
            ends_local =
                is_rolled_back || (now.epoch != home.seen.epoch && Some(now.epoch) != expected);
            verified = now.verified.then_some(now);
            let told = now.ban.clone().filter(|ban| ban.holds_at(stamp.at));
            ban = follow_ban(&mut home, ban, told, is_rolled_back, stamp.at);
            follow_profile(&mut changes, &mut account, &mut home, now, command);
            if stamp.level.has(Rule::LoginSecurity) {
                ends_local |=
                    follow_login(city, &mut changes, &mut account, &mut home, now, command)?;
            }
        } else {
            // Somebody else may sign up there with the contact, and get the same id.
            home.ended = true;
            ban = follow_ban(&mut home, ban, None, true, stamp.at);
        }
        home.seen.version = command.facts.version();
    }
    account.home = Some(home);
    // Otherwise another city could lock out the people who run this one.
    if account.operator.is_some() && !account.password.is_empty() {
        ban.clone_from(&account.ban);
        account.home.iter_mut().for_each(|home| home.seen.ban = None);
    }
    let is_banned = ban.as_ref().is_some_and(|ban| ban.holds_at(stamp.at));
    // The sessions of a banned person stay invalid in the state, so that their tokens get `banned`.
    let has_ended =
        |it: &Session| !is_banned && (command.ends(it) || (ends_local && it.home.is_none()));
    let ended = end_where(city, &mut changes, &account, has_ended)?;
    if let Some(now) = verified {
        follow_verification(city, &mut changes, &mut account, now.taken_over)?;
    }
    if ban != account.ban {
        return Ok(set_ban(city, changes, account, ban)?.yes());
    }
    if account != *before {
        account.revision = stamp.index;
        changes.write(Write::Account(Arc::new(account)));
    } else if ended == 0 {
        return Ok(Outcome::unchanged(before.revision));
    }
    Ok(changes.yes())
}

/// Whether the facts are at least as new as the last ones, and as every admitted login.
fn is_current(
    city: &impl View,
    account: &Account,
    home: &Home,
    command: &FollowHome,
) -> Result<bool, Unreadable> {
    if command.facts.version() < home.seen.version {
        return Ok(false);
    }
    let HomeState::Present(now) = &command.facts.state else { return Ok(true) };
    let is_newer = |it: &Arc<Session>| {
        !command.ends(it) && it.home.is_some_and(|login| login.epoch > now.epoch)
    };
    Ok(!live_sessions(city, account)?.iter().any(is_newer))
}

/// Takes over the home's second factor and new contact. A linked account keeps its own contact.
/// Returns whether logins with this city's codes and passwords must end.
fn follow_login(
    city: &impl View,
    changes: &mut Changes,
    account: &mut Account,
    home: &mut Home,
    now: &AccountAtHome,
    command: &FollowHome,
) -> Result<bool, Unreadable> {
    let is_first_factor = now.second_factor && !home.seen.second_factor;
    let has_lost_one = home.seen.factors.iter().any(|id| !now.factors.contains(id));
    (home.seen.second_factor, home.seen.factors) = (now.second_factor, now.factors.clone());
    if home.linked || home.seen.contacts_index == now.contacts_index {
        return Ok(is_first_factor || has_lost_one);
    }
    if command.contact.as_ref().is_none_or(|new| new.login != account.login) {
        remember_login(city, changes, account.id, account.login)?;
    }
    // The old contact must not log in, even if the new one is unknown or another account has it.
    account.login = unlisted_login(account.id);
    if let Some(new) = &command.contact {
        if city.account_by_login(new.login)?.is_none_or(|holder| holder == account.id) {
            account.login = new.login;
            inherit_from(city, changes, account.id, new.login)?;
        }
        (account.contact, home.seen.contacts_index) = (new.contact.clone(), now.contacts_index);
    }
    Ok(true)
}

/// Takes over a name or language that has changed at home, unless a restore has changed it back.
fn follow_profile(
    changes: &mut Changes,
    account: &mut Account,
    home: &mut Home,
    now: &AccountAtHome,
    command: &FollowHome,
) {
    let seen = &mut home.seen;
    if !command.facts.has_lost(seen.version) {
        if let Some(name) = command.name.as_ref().filter(|_| seen.name != Some(now.name)) {
            account.name = name.clone();
            changes.event(Event::AccountRenamed { account_id: account.id });
        }
        if seen.locale != now.locale {
            account.locale.clone_from(&now.locale);
        }
    }
    (seen.epoch, seen.name, seen.locale) = (now.epoch, Some(now.name), now.locale.clone());
}

/// Notes the home's ban, and returns the ban that the account must carry instead of `carried`.
fn follow_ban(
    home: &mut Home,
    carried: Option<Ban>,
    told: Option<Ban>,
    is_rolled_back: bool,
    now: Timestamp,
) -> Option<Ban> {
    let wanted = match (home.seen.ban.take(), told) {
        (None, None) => return carried,
        (Some(mut known), None) if known.lost || is_rolled_back => {
            known.lost = true;
            home.seen.ban = Some(known);
            return carried;
        }
        (Some(known), None) => known.local.filter(|ban| ban.holds_at(now))?,
        (known, Some(ban)) => {
            let local = known.map_or_else(|| carried.clone(), |known| known.local);
            home.seen.ban.insert(Box::new(HomeBan { ban, local, lost: false })).in_force()
        }
    };
    Some(wanted.in_place_of(carried))
}

/// Erases the person. While they have open orders, they are logged out and their contact is free.
fn follow_erasure(
    city: &impl View,
    stamp: &Stamp,
    account: Arc<Account>,
    mut home: Home,
) -> Result<Outcome, Unreadable> {
    if is_erasable(city, &account)? {
        return erase(city, stamp, account);
    }
    if std::mem::replace(&mut home.seen.erased, true) {
        return Ok(Outcome::unchanged(account.revision));
    }
    let account =
        Account { home: Some(home), revision: stamp.index, ..Arc::unwrap_or_clone(account) };
    let mut changes = Changes::new(stamp);
    read_again(city, &mut changes, &account)?;
    if account.operator.is_some() {
        // They may be the only one who can give the role to somebody else.
        end_where(city, &mut changes, &account, |_| true)?;
        changes.write(Write::Account(Arc::new(account)));
    } else {
        set_aside(&mut changes, Arc::new(account));
    }
    Ok(changes.yes())
}
