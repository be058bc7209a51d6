//! Opens a session for a person of another city, and finds, links or creates their account.

use super::link::{displace, drop_saved, follow_verification, set_aside, unlisted_login};
use super::revocation::{SeenAtHome, read_again};
use super::{Home, HomeLogin, NO_REFRESH, Visitor};
use crate::Rule;
use crate::account::attempts::may_use_password;
use crate::account::code::{CodePurpose, check_code, mark_verified};
use crate::account::erased_contact::inherit;
use crate::account::security::require_checked;
use crate::account::session::{NewSession, end_where, open_with};
use crate::account::sign_up::{check, new_account};
use crate::account::takeover::clear_account;
use crate::account::{Account, SignUp};
use crate::authority::require_system;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{AccountId, SessionId};
use crate::level::Level;
use crate::limits::ADMITTED_SESSIONS;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::sealed::{Digest, Sealed};
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use std::sync::Arc;

/// Admits a person whose login another city has just confirmed. A wrong code in `proof` is counted,
/// so the command is then accepted without opening a session.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AdmitVisitor {
    /// The person's account at home. It is one of this city if they have logged in with a code or
    /// password of a visited city, and come back with that token.
    pub home_id: AccountId,
    pub login: HomeLogin,
    /// Id of the local session, derived from `login`.
    pub session_id: SessionId,
    /// Keyed hash of the phone number or e-mail address.
    pub contact: Digest,
    /// Whether the other city has verified the contact.
    pub verified: bool,
    pub seen: SeenAtHome,
    /// Account to create, without a password. `None` if the node has found one.
    pub account: Option<SignUp>,
    /// `None` unless the person answers `link_needed`.
    pub proof: Option<LinkProof>,
    /// Keyed hash of the login and of the client's IP network, by which wrong proofs are counted.
    pub from: Option<Digest>,
    /// Name of the device, encrypted for `account` or for the account that was found.
    pub device: Sealed,
    /// Time at which the person gave a password or code in the other city. `None` if that is
    /// unknown. Ignored below feature level 4, like `taken_over`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub login_at: Option<Timestamp>,
    /// Value of [`Account::taken_over`] at home.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub taken_over: bool,
    /// True if one of this city's people has shown its second factor in a visited city.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub second_factor: bool,
    /// Value of [`crate::account::Session::limited`] in the other city.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub limited: bool,
}

/// Proof that a visitor owns the local account with their contact.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LinkProof {
    /// SHA-256 of the stored password hash that the node has checked the password against.
    Password(Digest),
    /// Keyed hash of the digits of a login code, and of the login.
    Code(Digest),
}

/// Account that a visitor gets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Placement {
    /// Their account from an earlier visit, or their own one at home.
    Known(Arc<Account>),
    /// A local account with the same contact.
    Link(Arc<Account>),
    /// A new account. Holds the account that has the same contact, if any.
    Create(Option<Arc<Account>>),
    /// None until they prove that this account with the same contact is theirs.
    ProofNeeded(Arc<Account>),
}

impl AdmitVisitor {
    pub(super) fn since(&self) -> Level {
        if self.limited { Level::SIX } else { Level::THREE }
    }

    /// Chooses the account, assuming that `proof` is right.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn placement(&self, city: &impl View) -> Result<Placement, Unreadable> {
        let existing = |id: Option<AccountId>| -> Result<Option<Arc<Account>>, Unreadable> {
            Ok(id.map(|id| city.account(id)).transpose()?.flatten().filter(|it| it.is_anybody()))
        };
        let holder = existing(city.account_by_login(self.contact)?)?;
        let earlier = existing(city.visitor(self.home_id)?.map(|it| it.account_id))?;
        let has_ended = |it: &Account| it.home.as_ref().is_some_and(|home| home.ended);
        // Such a link ends as soon as this city reads the home: see `follow_verification`.
        let is_outdated = |it: &Account| {
            let is_unproven = it.home.as_ref().is_some_and(|home| home.linked && !home.verified);
            self.verified && is_unproven && it.verified_at.is_none()
        };
        let is_owner = |it: &Account| {
            self.proof.is_some() || (self.verified && it.verified_at.is_some() && !it.has_role())
        };
        let level = Level::of(city)?;
        Ok(match (earlier, holder) {
            (Some(earlier), _) if is_outdated(&earlier) => match self.proof {
                Some(_) => Placement::Link(earlier),
                None => Placement::ProofNeeded(earlier),
            },
            (Some(earlier), Some(holder)) if has_ended(&earlier) && !is_owner(&holder) => {
                Placement::ProofNeeded(holder)
            }
            (Some(earlier), _) => Placement::Known(earlier),
            (None, None) => Placement::Create(None),
            (None, Some(holder)) if self.displaces(&holder, level) => {
                Placement::Create(Some(holder))
            }
            (None, Some(holder)) if !is_owner(&holder) => Placement::ProofNeeded(holder),
            (None, Some(holder)) if holder.id == self.home_id => Placement::Known(holder),
            (None, Some(holder)) if holder.home.is_none() => Placement::Link(holder),
            (None, Some(holder)) => Placement::Create(Some(holder)),
        })
    }

    /// Returns whether the person owns the contact of an account that may be a stranger's. A code
    /// shows that, or the home of that account, which has given the contact to a new one.
    fn displaces(&self, holder: &Account, level: Level) -> bool {
        let is_owner = if holder.is_resident() {
            self.has_code() && holder.id != self.home_id
        } else {
            self.verified && holder.home_city() == Some(self.home_id.city())
        };
        // A ban must not be lost in this way.
        is_owner
            && holder.ban.is_none()
            && holder.may_be_of_stranger(level)
            && level.has(Rule::ContactOwnersBeginAnew)
    }

    fn has_code(&self) -> bool {
        matches!(self.proof, Some(LinkProof::Code(_)))
    }

    /// Links the account to the person's home.
    fn link(&self, changes: &mut Changes, account: &mut Account, linked: bool) {
        let (verified, mut seen) = (self.verified || self.has_code(), self.seen.clone());
        if !changes.stamp().level.has(Rule::LoginSecurity) {
            (seen.second_factor, seen.factors, seen.contacts_index) = (false, Vec::new(), None);
        }
        account.home =
            Some(Home { account_id: self.home_id, verified, linked, ended: false, seen });
        let visitor = Visitor { home_id: self.home_id, account_id: account.id };
        changes.write(Write::Visitor(Arc::new(visitor)));
    }
}

pub(super) fn admit_visitor(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: AdmitVisitor,
) -> Result<Outcome, Stop> {
    require_system(actor)?;
    city.city()?.ok_or(Rejection::CityUnknown)?;
    let session_id = command.session_id;
    if let Some(session) = city.session(session_id)? {
        return Ok(Outcome::unchanged(session.revision));
    }
    field::sealed("/device", &command.device)?;
    let mut changes = Changes::new(stamp);
    if !check_proof(city, &mut changes, &command)? {
        return Ok(changes.yes());
    }
    let mut account = match command.placement(city)? {
        Placement::ProofNeeded(_) => return Err(Rejection::LinkNeeded.into()),
        Placement::Known(account) => resume(city, &mut changes, &command, account)?,
        Placement::Link(account) => {
            let mut account = take_over(city, &mut changes, &command, account)?;
            command.link(&mut changes, &mut account, true);
            if account.has_second_factor() && account.factors().is_empty() {
                end_where(city, &mut changes, &account, |_| true)?;
            }
            account
        }
        Placement::Create(holder) => create(city, &mut changes, &command, holder)?,
    };
    if account.is_banned_at(stamp.at) {
        return Err(Rejection::Banned.into());
    }
    if account.admitted.contains(&session_id) {
        return Err(Rejection::SessionEnded.into());
    }
    // A login at home has shown the factor of the home, but not that of a linked account.
    let is_back = account.id == command.home_id;
    if (is_back && !command.second_factor) || (!is_back && !account.factors().is_empty()) {
        require_checked(&account, session_id)?;
    }
    if account.admitted.len() >= ADMITTED_SESSIONS {
        account.admitted.remove(0);
    }
    account.admitted.push(session_id);
    account.lost_login = None;
    account.revision = stamp.index;
    // Another node may have created the account in the meantime, with another key.
    let is_readable = command.account.as_ref().is_none_or(|new| new.key == account.key);
    let device = if is_readable { command.device } else { Sealed::default() };
    let home = (account.id != command.home_id).then_some(command.login);
    let opening = NewSession { session_id, refresh: NO_REFRESH, device };
    let is_by_token = command.proof.is_none() && stamp.level.has(Rule::VisitorsKeepLoginTime);
    let login_at = is_by_token.then(|| command.login_at.unwrap_or_default().min(stamp.at));
    open_with(city, &mut changes, &account, opening, |it| {
        it.home = home;
        it.login_at = login_at;
        it.limited = command.limited;
    })?;
    if home.is_some() {
        // The home may have banned or erased the person since it answered.
        read_again(city, &mut changes, &account)?;
    }
    changes.write(Write::Account(Arc::new(account)));
    Ok(changes.yes())
}

/// Returns false for a wrong code, which is counted in `changes`.
fn check_proof(
    city: &impl View,
    changes: &mut Changes,
    command: &AdmitVisitor,
) -> Result<bool, Stop> {
    match command.proof {
        None => Ok(true),
        Some(LinkProof::Code(code)) => {
            check_code(city, changes, (command.contact, command.from), CodePurpose::LogIn, code)
        }
        Some(LinkProof::Password(checked)) => {
            let id = city.account_by_login(command.contact)?.ok_or(Rejection::CredentialsWrong)?;
            let holder = city.account(id)?.ok_or(Rejection::CredentialsWrong)?;
            may_use_password(city, &changes.stamp(), &holder, command.from)?;
            let stored = Digest(Sha256::digest(holder.password.as_bytes()).into());
            if holder.password.is_empty() || stored != checked {
                return Err(Rejection::CredentialsWrong.into());
            }
            Ok(true)
        }
    }
}

/// Returns the account of somebody who has been here before.
fn resume(
    city: &impl View,
    changes: &mut Changes,
    command: &AdmitVisitor,
    account: Arc<Account>,
) -> Result<Account, Stop> {
    if account.id == command.home_id {
        return take_over(city, changes, command, account);
    }
    let mut account = Arc::unwrap_or_clone(account);
    if command.verified {
        follow_verification(city, changes, &mut account, command.taken_over)?;
    }
    if let Some(home) = &mut account.home {
        home.ended = false;
    }
    Ok(account)
}

/// Returns a local account for the person who has proven it. If a code verifies it for the first
/// time, a stranger may have signed up, so their password, sessions and saved items are removed.
fn take_over(
    city: &impl View,
    changes: &mut Changes,
    command: &AdmitVisitor,
    account: Arc<Account>,
) -> Result<Account, Stop> {
    let mut account = Arc::unwrap_or_clone(account);
    if command.has_code() && account.verified_at.is_none() {
        account = mark_verified(account);
        account.verified_at = Some(changes.stamp().at);
        drop_saved(city, changes, &mut account)?;
        clear_account(city, changes, &mut account)?;
    }
    Ok(account)
}

fn create(
    city: &impl View,
    changes: &mut Changes,
    command: &AdmitVisitor,
    holder: Option<Arc<Account>>,
) -> Result<Account, Stop> {
    // Both fail only if the person was erased after the node had looked.
    let wish = command.account.clone().ok_or(Rejection::SessionEnded)?;
    if city.account(wish.account_id)?.is_some() {
        return Err(Rejection::SessionEnded.into());
    }
    check(&wish)?;
    let stamp = changes.stamp();
    let login = match holder {
        None => command.contact,
        Some(holder) if command.displaces(&holder, stamp.level) => {
            displace(city, changes, holder, wish.account_id)?;
            command.contact
        }
        // A second home must not be a way around a ban.
        Some(holder) if holder.is_banned_at(stamp.at) && !holder.is_unproven_visitor() => {
            return Err(Rejection::Banned.into());
        }
        Some(holder) if holder.is_unproven_visitor() => {
            set_aside(changes, holder);
            command.contact
        }
        Some(_) => unlisted_login(wish.account_id),
    };
    let mut account = new_account(&stamp, SignUp { login, password: String::new(), ..wish });
    account.verified_at = (command.verified || command.has_code()).then_some(stamp.at);
    command.link(changes, &mut account, false);
    changes.event(Event::AccountSignedUp { account_id: account.id });
    inherit(city, changes, &account)?;
    Ok(account)
}
