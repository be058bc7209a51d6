//! Lets people back in who have lost their second factor, or their password too.

use super::{existing, require_fresh, save};
use crate::account::visit::link::drop_link;
use crate::account::{Account, Attempts, NO_REQUEST, OperatorRole};
use crate::authority::{AffectedParty, require_operator, require_other_judge, require_system};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::AccountId;
use crate::limits::{NAME_LETTERS, RECOVERY_PASSWORD_MS};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::time::Timestamp;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Removes another person's second factors, and ends their sessions. Allowed for operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ResetFactors {
    pub account_id: AccountId,
    pub reason: String,
}

/// Sets a password that was made with the city's key. Removes second factors and all sessions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecoverAccount {
    pub account_id: AccountId,
    /// PHC string of the password.
    pub password: String,
    /// Time at which it was made. It recovers the account once, and only for a short time.
    pub made_at: Timestamp,
    /// Keyed hash of the login and of the client's IP network, whose wrong passwords are forgotten.
    pub from: Option<Digest>,
}

pub(super) fn reset_factors(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: &ResetFactors,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Operator)?;
    let account = existing(city, command.account_id)?;
    require_other_judge(city, stamp, actor, &[AffectedParty::Account(account.id)])?;
    if !account.has_second_factor() {
        return Ok(Outcome::unchanged(account.revision));
    }
    require_fresh(city, stamp, actor)?;
    field::newer_reason(stamp.level, command.reason.trim(), 1)?;
    Ok(without_factors(Changes::new(stamp), account))
}

pub(super) fn recover_account(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: RecoverAccount,
) -> Result<Outcome, Stop> {
    let RecoverAccount { account_id, password, made_at, from } = command;
    require_system(actor)?;
    let mut account = existing(city, account_id)?;
    if account.recovered_at >= Some(made_at) {
        return Ok(Outcome::unchanged(account.revision));
    }
    if stamp.at.0.abs_diff(made_at.0) > RECOVERY_PASSWORD_MS.unsigned_abs() {
        return Err(Rejection::CredentialsWrong.into());
    }
    field::letters("/password", &password, 1..=NAME_LETTERS)?;
    let mut changes = Changes::new(stamp);
    for tried in std::iter::once(account.login).chain(from) {
        if let Some(known) = city.attempts(tried)?.map(Arc::unwrap_or_clone) {
            let cleared = Attempts { wrong: Vec::new(), revision: stamp.index, ..known };
            changes.write(Write::Attempts(Arc::new(cleared)));
        }
    }
    (account.password, account.request) = (password, NO_REQUEST);
    account.recovered_at = Some(made_at);
    changes.event(Event::PasswordSet { account_id });
    Ok(without_factors(changes, account))
}

fn without_factors(mut changes: Changes, mut account: Account) -> Outcome {
    drop_link(&mut changes, &mut account);
    // The home may be gone for good. If it is not, the next reading brings its factor back.
    account.home.iter_mut().for_each(|home| home.seen.second_factor = false);
    changes.event(Event::SessionsClosed { account_id: account.id });
    save(
        changes,
        Account {
            second_factor: None,
            login_changes: Vec::new(),
            epoch: account.epoch + 1,
            ..account
        },
    )
}
