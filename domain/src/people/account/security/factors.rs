//! Adds and removes a person's passkeys, authenticator apps and recovery codes.

use super::{own_account, require_fresh, save_own};
use crate::account::Account;
use crate::account::session::end_other_sessions;
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::ids::{AccountId, SessionId};
use crate::limits::{FACTOR_BYTES, FACTORS, RECOVERY_CODES};
use crate::outcome::{Changes, Outcome, Stop};
use crate::rejection::Rejection;
use crate::sealed::{Digest, Sealed};
use crate::time::Timestamp;
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Second factors of one account, and the recent attempts at them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SecondFactor {
    /// Empty for a visitor, whose home has them.
    pub factors: Vec<Factor>,
    /// Keyed hashes of the unused recovery codes.
    pub recovery: Vec<Digest>,
    /// Times of the last day's wrong answers, oldest first.
    pub wrong: Vec<Timestamp>,
    /// The last sessions for which a right answer was given, oldest first.
    pub checked: Vec<SessionId>,
}

/// One passkey or authenticator app.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Factor {
    /// Random number.
    pub id: u32,
    pub kind: FactorKind,
    /// Name that the person gave it, encrypted with their key.
    pub name: Sealed,
    /// Shared secret or public key, encrypted with the city's key, so that a lost key of the person
    /// does not lock them out.
    pub secret: Sealed,
    /// Time of the last accepted code or challenge. The next must be later, so each works once.
    pub used_at: Timestamp,
}

/// Kind of a second factor.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FactorKind {
    Passkey,
    /// An app that shows time-based codes (TOTP).
    Authenticator,
}

impl Account {
    /// Passkeys and authenticator apps that this city stores for the person.
    pub fn factors(&self) -> &[Factor] {
        self.second_factor.as_ref().map_or(&[], |it| &it.factors)
    }

    /// Returns whether a login needs a second factor, of this city or of the person's home.
    pub fn has_second_factor(&self) -> bool {
        !self.factors().is_empty() || self.home.as_ref().is_some_and(|it| it.seen.second_factor)
    }

    /// False while a second factor could keep the real owner of the contact out.
    pub fn may_add_factor(&self) -> bool {
        self.verified_at.is_some() || self.operator.is_some()
    }
}

/// Adds a factor that the node has seen working. The first one ends the person's other sessions, so
/// that every open session has shown a factor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AddFactor {
    pub account_id: AccountId,
    pub factor: Factor,
    /// Keyed hashes of recovery codes. Stored only with the first factor.
    pub recovery: Vec<Digest>,
}

/// Removes a factor, and ends the person's other sessions. The recovery codes go with the last one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DropFactor {
    pub account_id: AccountId,
    pub id: u32,
}

/// Replaces all recovery codes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetRecoveryCodes {
    pub account_id: AccountId,
    /// Keyed hashes of the codes.
    pub recovery: Vec<Digest>,
}

pub(super) fn add_factor(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: AddFactor,
) -> Result<Outcome, Stop> {
    let AddFactor { account_id, factor, recovery } = command;
    let mut account = own_account(city, actor, account_id)?;
    if account.factors().iter().any(|it| it.id == factor.id) {
        return Ok(Outcome::unchanged(account.revision));
    }
    require_fresh(city, stamp, actor)?;
    if !account.may_add_factor() {
        return Err(Rejection::ContactUnconfirmed.into());
    }
    if account.factors().len() >= usize::from(FACTORS) {
        return Err(Rejection::LimitReached { at_most: FACTORS.into() }.into());
    }
    field::sealed("/name", &factor.name)?;
    field::length("/answer", factor.secret.0.len(), 1..=FACTOR_BYTES)?;
    field::length("/recovery", recovery.len(), 1..=RECOVERY_CODES)?;
    let mut changes = Changes::new(stamp);
    if account.factors().is_empty() {
        end_other_sessions(city, &mut changes, &account, actor)?;
        account.second_factor = Some(Box::new(SecondFactor { recovery, ..Default::default() }));
    }
    account.second_factor.get_or_insert_default().factors.push(factor);
    save_own(changes, account)
}

pub(super) fn drop_factor(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: &DropFactor,
) -> Result<Outcome, Stop> {
    let mut account = own_account(city, actor, command.account_id)?;
    if account.factors().iter().all(|it| it.id != command.id) {
        return Ok(Outcome::unchanged(account.revision));
    }
    require_fresh(city, stamp, actor)?;
    account.second_factor.get_or_insert_default().factors.retain(|it| it.id != command.id);
    account.second_factor.take_if(|it| it.factors.is_empty());
    let mut changes = Changes::new(stamp);
    // The device with that factor may be lost, and still logged in.
    end_other_sessions(city, &mut changes, &account, actor)?;
    save_own(changes, account)
}

pub(super) fn set_recovery_codes(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: SetRecoveryCodes,
) -> Result<Outcome, Stop> {
    let mut account = own_account(city, actor, command.account_id)?;
    // Comes before the repeat, whose answer shows the codes again.
    require_fresh(city, stamp, actor)?;
    let own = account.second_factor.as_mut().filter(|it| !it.factors.is_empty());
    let own = own.ok_or(Rejection::SecondFactorMissing)?;
    if own.recovery.iter().any(|it| command.recovery.contains(it)) {
        return Ok(Outcome::unchanged(account.revision));
    }
    field::length("/recovery", command.recovery.len(), 1..=RECOVERY_CODES)?;
    own.recovery = command.recovery;
    save_own(Changes::new(stamp), account)
}
