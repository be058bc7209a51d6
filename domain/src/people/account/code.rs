//! One-time codes prove that somebody can read messages sent to a contact. A code has six digits
//! and is valid for five minutes and five attempts. Five can be requested in an hour. The node that
//! generates a code sends it; the log contains only a keyed hash.

use super::attempts::{Attempts, load_attempts, since_from};
use super::erased_contact::inherit;
use super::security::require_checked;
use super::session::{NewSession, open};
use super::sign_up::{SignUp, create_account};
use super::takeover::clear_account;
use super::unverified::{self, UnverifiedLimit};
use super::visit::link::end_unproven_link;
use super::{Account, NO_REQUEST};
use crate::Rule;
use crate::entry::Stamp;
use crate::event::Event;
use crate::field;
use crate::ids::SessionId;
use crate::level::Level;
use crate::limits::{
    ATTEMPTS_KEPT_MS, CODE_MS, CODE_TRIES, CODES_AN_HOUR, CODES_AN_HOUR_OF_ALL, NAME_LETTERS,
};
use crate::outcome::{Changes, Outcome, Stop, Write, repeated};
use crate::rejection::Rejection;
use crate::sealed::{Digest, Sealed};
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use std::sync::Arc;

/// Purpose of a one-time code. The code is valid for no other purpose.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CodePurpose {
    /// Log in without a password.
    LogIn,
    /// Create an account.
    SignUp,
    /// Set a new password.
    Reset,
}

/// One-time code that was sent to a phone number or e-mail address.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OneTimeCode {
    pub purpose: CodePurpose,
    /// Keyed hash of the digits and the login.
    pub digest: Digest,
    pub expires_at: Timestamp,
    /// Number of wrong guesses.
    pub tries: u8,
    /// Keyed hash of the login and of the IP network that requested the code. The code is also
    /// stored in the login attempts of that network.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<Digest>,
}

/// Stores a new code. It replaces an earlier one for the same purpose. Codes for other purposes
/// stay valid, so requesting codes in somebody's name does not disturb them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SendCode {
    pub login: Digest,
    pub purpose: CodePurpose,
    /// Keyed hash of the digits and the login.
    pub code: Digest,
    /// Keyed hash of the login and of the IP network from which the one-time code is requested. See
    /// [`super::Attempts`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<Digest>,
    /// Limit for codes to unverified contacts. `None` if there is no limit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to_strangers: Option<UnverifiedLimit>,
    /// Keyed hash of the client's idempotency key and the purpose. A repeat changes nothing for
    /// five minutes, or until a code is used.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub request: Option<Digest>,
}

impl SendCode {
    pub(crate) fn since(&self) -> Level {
        match (self.request, self.to_strangers.is_some()) {
            (Some(_), _) => Level::FIVE,
            (None, true) => Level::TWO,
            (None, false) => since_from(self.from),
        }
    }
}

/// Redeems a code and opens a session.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UseCode {
    pub login: Digest,
    /// Keyed hash of the entered digits and the login.
    pub code: Digest,
    pub wish: CodeAction,
    pub session_id: SessionId,
    pub refresh: Digest,
    /// Name of the device, encrypted.
    pub device: Sealed,
    /// Keyed hash of the login and of the client's IP network. See [`super::Attempts`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<Digest>,
}

impl UseCode {
    pub(crate) fn since(&self) -> Level {
        if matches!(self.wish, CodeAction::Confirm(_)) {
            Level::FOUR
        } else {
            since_from(self.from)
        }
    }
}

/// Action that a correct code allows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum CodeAction {
    LogIn,
    /// Create this account.
    SignUp(Box<SignUp>),
    /// Set this password, a PHC string, and end all other sessions.
    Reset(String),
    /// Log in and keep the account as it is, since the person knows its password too. Holds the
    /// SHA-256 of the stored hash that the node has checked. All other sessions end.
    Confirm(Digest),
}

impl CodeAction {
    fn purpose(&self) -> CodePurpose {
        match self {
            Self::LogIn | Self::Confirm(_) => CodePurpose::LogIn,
            Self::SignUp(_) => CodePurpose::SignUp,
            Self::Reset(_) => CodePurpose::Reset,
        }
    }
}

pub(crate) fn send_code(
    city: &impl View,
    stamp: &Stamp,
    command: SendCode,
) -> Result<Outcome, Stop> {
    if stamp.level.has(Rule::CodeLimitsByNetwork) {
        return send_code_to(city, stamp, command);
    }
    let SendCode { login, purpose, code, .. } = command;
    let mut changes = Changes::new(stamp);
    let mut attempts = load_attempts(city, &mut changes, login)?;
    attempts.asked.retain(|at| stamp.at.ms_since(*at) < ATTEMPTS_KEPT_MS);
    if let Some(first) = attempts.asked.first().filter(|_| attempts.asked.len() >= CODES_AN_HOUR) {
        let until = first.plus_ms(ATTEMPTS_KEPT_MS);
        return Err(Rejection::TooOften { until }.into());
    }
    attempts.asked.push(stamp.at);
    let expires_at = stamp.at.plus_ms(CODE_MS);
    let code = OneTimeCode { purpose, digest: code, expires_at, tries: 0, from: None };
    attempts.await_code(code);
    changes.write(Write::Attempts(Arc::new(attempts)));
    Ok(changes.yes())
}

/// Stores a one-time code by the rules of feature level 2: each purpose and each IP network has its
/// own limit.
fn send_code_to(city: &impl View, stamp: &Stamp, command: SendCode) -> Result<Outcome, Stop> {
    let SendCode { login, purpose, code, from, to_strangers, request } = command;
    let is_recent = |at: Timestamp| stamp.at.ms_since(at) < CODE_MS;
    if let Some(known) = city.attempts(login)?
        && known.requests.iter().any(|(it, at)| Some(*it) == request && is_recent(*at))
    {
        return Ok(Outcome::unchanged(known.revision));
    }
    let of_all = if from.is_some() { CODES_AN_HOUR_OF_ALL } else { CODES_AN_HOUR };
    let expires_at = stamp.at.plus_ms(CODE_MS);
    let code = OneTimeCode { purpose, digest: code, expires_at, tries: 0, from };
    let mut changes = Changes::new(stamp);
    let too_many_until = match to_strangers {
        Some(bound) if unverified::is_stranger(city, login, purpose)? => {
            unverified::count(city, &mut changes, bound)?
        }
        _ => None,
    };
    if let (CodePurpose::SignUp, Some(until)) = (purpose, too_many_until) {
        return Err(Rejection::TooOften { until }.into());
    }
    for (asked, most) in std::iter::once((login, of_all)).chain(from.map(|it| (it, CODES_AN_HOUR)))
    {
        let mut attempts = load_attempts(city, &mut changes, asked)?;
        if let Some(until) = attempts.limit_ends_at(purpose, most, stamp.at) {
            return Err(Rejection::TooOften { until }.into());
        }
        attempts.asked_for.push((purpose, stamp.at));
        attempts.requests.retain(|(_, at)| is_recent(*at));
        attempts.requests.extend(request.filter(|_| asked == login).map(|it| (it, stamp.at)));
        // A rejection would reveal that the account exists. So the answer is the same as if the
        // code was sent.
        if too_many_until.is_none() {
            attempts.await_code(code.clone());
        }
        changes.write(Write::Attempts(Arc::new(attempts)));
    }
    Ok(changes.yes())
}

/// Records of login attempts that are needed to check a one-time code: those from the client's IP
/// network, and those from all networks together.
struct CodesOfLogin {
    here: Option<Attempts>,
    anywhere: Option<Attempts>,
    /// Login attempts from the IP network that requested the latest one-time code, if that is not
    /// the client's network.
    elsewhere: Option<Attempts>,
    purpose: CodePurpose,
    now: Timestamp,
}

/// Result of checking a code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum CodeCheck {
    Right,
    Wrong,
    /// The login has no valid one-time code, so the entered code was not compared.
    InVain,
}

impl CodesOfLogin {
    fn load(
        city: &impl View,
        (login, from): (Digest, Option<Digest>),
        purpose: CodePurpose,
        now: Timestamp,
    ) -> Result<Self, Unreadable> {
        let load = |login: Option<Digest>| -> Result<Option<Attempts>, Unreadable> {
            let found = login.map(|login| city.attempts(login)).transpose()?;
            Ok(found.flatten().map(Arc::unwrap_or_clone))
        };
        let anywhere = load(Some(login))?;
        let awaited = anywhere.as_ref().and_then(|it| it.awaited(purpose, now));
        let asked_from = awaited.and_then(|code| code.from).filter(|it| Some(*it) != from);
        let (here, elsewhere) = (load(from)?, load(asked_from)?);
        Ok(Self { here, anywhere, elsewhere, purpose, now })
    }

    /// Returns the one-time codes that would be accepted: the one requested from the client's IP
    /// network, and the one requested last from any network. The second is for people who have
    /// changed networks since.
    fn awaited(&self) -> [Option<OneTimeCode>; 2] {
        let of = |it: &Attempts| it.awaited(self.purpose, self.now).cloned();
        [&self.here, &self.anywhere].map(|known| known.as_ref().and_then(of))
    }

    /// Checks an entered one-time code. A correct one can be used once. A wrong one counts against
    /// the code requested from the client's IP network, so guesses from other networks do not
    /// invalidate it.
    fn say(&mut self, code: Digest) -> CodeCheck {
        let purpose = self.purpose;
        let [here, anywhere] = self.awaited();
        if here.iter().chain(&anywhere).any(|it| it.digest == code) {
            let all = [&mut self.here, &mut self.anywhere, &mut self.elsewhere];
            all.into_iter().flatten().for_each(|known| known.forget_code(purpose));
            let tried = [&mut self.here, &mut self.anywhere];
            tried.into_iter().flatten().for_each(|known| known.wrong.clear());
            self.anywhere.iter_mut().for_each(|known| known.requests.clear());
            return CodeCheck::Right;
        }
        let is_own = here.is_some();
        let Some(mut guessed) = here.or(anywhere.clone()) else { return CodeCheck::InVain };
        guessed.tries += 1;
        let is_over = guessed.tries >= CODE_TRIES;
        // The record of all networks may contain the same code. It has no attempts left there
        // either.
        if is_own && is_over && anywhere.is_some_and(|it| it.digest == guessed.digest) {
            self.anywhere.iter_mut().for_each(|known| known.forget_code(purpose));
        }
        let counted = if is_own { &mut self.here } else { &mut self.anywhere };
        if let Some(known) = counted {
            known.forget_code(purpose);
            if !is_over {
                known.await_code(guessed);
            }
        }
        CodeCheck::Wrong
    }

    fn save(self, changes: &mut Changes) {
        let revision = changes.stamp().index;
        for known in [self.here, self.anywhere, self.elsewhere].into_iter().flatten() {
            changes.write(Write::Attempts(Arc::new(Attempts { revision, ..known })));
        }
    }
}

/// Whether this one-time code would be accepted now. Lets a caller check it before expensive work.
/// `login` holds the hashes of the login and of the client's IP network, as in [`UseCode`].
///
/// # Errors
/// If the state cannot be read.
pub fn is_awaited(
    city: &impl View,
    login: (Digest, Option<Digest>),
    purpose: CodePurpose,
    code: Digest,
    now: Timestamp,
) -> Result<bool, Unreadable> {
    let awaited = CodesOfLogin::load(city, login, purpose, now)?.awaited();
    Ok(awaited.iter().flatten().any(|it| it.digest == code))
}

/// Checks a code. A wrong guess must be counted, but a rejection writes nothing. So the command is
/// accepted without opening a session, and the node that proposed it answers `code_wrong`.
pub(crate) fn use_code(city: &impl View, stamp: &Stamp, command: UseCode) -> Result<Outcome, Stop> {
    let UseCode { login, code, wish, session_id, refresh, device, from } = command;
    if let Some(session) = city.session(session_id)? {
        return repeated(session.refresh == refresh, session.revision);
    }
    field::sealed("/device", &device)?;
    let mut changes = Changes::new(stamp);
    if !check_code(city, &mut changes, (login, from), wish.purpose(), code)? {
        return Ok(changes.yes());
    }
    let opening = NewSession { session_id, refresh, device };
    Ok(redeem_code(city, changes, login, wish, opening)?.yes())
}

/// Uses up a right code, or counts a wrong one. Returns whether it is right.
pub(super) fn check_code(
    city: &impl View,
    changes: &mut Changes,
    login: (Digest, Option<Digest>),
    purpose: CodePurpose,
    code: Digest,
) -> Result<bool, Stop> {
    let mut known = CodesOfLogin::load(city, login, purpose, changes.stamp().at)?;
    let is_right = match known.say(code) {
        CodeCheck::InVain => return Err(Rejection::CodeWrong.into()),
        CodeCheck::Wrong => false,
        CodeCheck::Right => true,
    };
    known.save(changes);
    Ok(is_right)
}

fn redeem_code(
    city: &impl View,
    mut changes: Changes,
    login: Digest,
    wish: CodeAction,
    opening: NewSession,
) -> Result<Changes, Stop> {
    let stamp = changes.stamp();
    let known = match city.account_by_login(login)? {
        Some(id) => city.account(id)?.filter(|account| account.is_anybody()),
        None => None,
    };
    let is_unconfirmed = known.as_ref().is_some_and(|it| it.verified_at.is_none());
    let is_takeover = is_unconfirmed && !matches!(wish, CodeAction::Confirm(_));
    let mut account = match (wish, known) {
        (CodeAction::SignUp(wish), None) => {
            let account = create_account(city, &stamp, *wish)?;
            if account.login != login {
                return Err(Rejection::CodeWrong.into());
            }
            account
        }
        (CodeAction::SignUp(_), Some(_)) => return Err(Rejection::ContactTaken.into()),
        // The same answer as for a wrong code, so that it does not reveal whether the account
        // exists.
        (CodeAction::LogIn | CodeAction::Reset(_) | CodeAction::Confirm(_), None) => {
            return Err(Rejection::CodeWrong.into());
        }
        (CodeAction::LogIn, Some(account)) => mark_verified(Arc::unwrap_or_clone(account)),
        (CodeAction::Confirm(checked), Some(account)) => {
            if checked != Digest(Sha256::digest(account.password.as_bytes()).into()) {
                return Err(Rejection::CredentialsWrong.into());
            }
            changes.event(Event::SessionsClosed { account_id: account.id });
            Account { epoch: account.epoch + 1, ..Arc::unwrap_or_clone(account) }
        }
        (CodeAction::Reset(password), Some(account)) => {
            field::letters("/password", &password, 1..=NAME_LETTERS)?;
            let mut account = Arc::unwrap_or_clone(account);
            account.password = password;
            account.request = NO_REQUEST;
            account.epoch += 1;
            changes.event(Event::PasswordSet { account_id: account.id });
            account
        }
    };
    if account.is_banned_at(stamp.at) {
        return Err(Rejection::Banned.into());
    }
    require_checked(&account, opening.session_id)?;
    if account.created_index == stamp.index {
        changes.event(Event::AccountSignedUp { account_id: account.id });
        inherit(city, &mut changes, &account)?;
    }
    if is_takeover {
        clear_account(city, &mut changes, &mut account)?;
    }
    end_unproven_link(city, &mut changes, &mut account)?;
    account.verified_at = account.verified_at.or(Some(stamp.at));
    account.lost_login = None;
    account.revision = stamp.index;
    open(city, &mut changes, &account, opening)?;
    changes.write(Write::Account(Arc::new(account)));
    Ok(changes)
}

/// Marks the account's contact as verified. If it was unverified, a stranger may have signed up
/// with it and set the password, so the password and all sessions become invalid. The real owner
/// sets a new password with a one-time code.
pub(super) fn mark_verified(mut account: Account) -> Account {
    if account.verified_at.is_none() && !account.password.is_empty() {
        account.password = String::new();
        account.request = NO_REQUEST;
        account.epoch += 1;
    }
    account
}
