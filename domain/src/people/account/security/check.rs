//! Asks for the second factor at a login.
//!
//! A command that would open a session is rejected with `SecondFactorNeeded` once its password,
//! code or token is found right. A rejection writes nothing, so the node proposes [`CheckFactor`]
//! and then the same command again.

use super::{FactorKind, SecondFactor, existing};
use crate::account::Account;
use crate::account::attempts::limit_end;
use crate::authority::require_system;
use crate::entry::{Actor, Stamp};
use crate::ids::{AccountId, SessionId};
use crate::limits::{CHECKED_SESSIONS, WRONG_FACTORS};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::sealed::{Digest, Sealed};
use crate::time::{DAY_MS, HOUR_MS, Timestamp};
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Uses up a right answer and lets one session open, or counts a wrong answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckFactor {
    pub account_id: AccountId,
    pub session_id: SessionId,
    pub proof: FactorProof,
}

/// Result of the node's check of an answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FactorProof {
    /// The factor `id` has made the code, or signed the challenge, of the time `at`. `secret` has
    /// a passkey's new counter.
    Factor { id: u32, at: Timestamp, secret: Sealed },
    /// Keyed hash of any other answer, which may be a recovery code.
    Recovery(Digest),
    /// The visitor's home has accepted the answer.
    AtHome,
}

impl SecondFactor {
    /// Time until which codes of apps are refused. Passkeys and recovery codes cannot be guessed,
    /// and keep working, so that somebody with the password cannot lock the person out.
    pub fn locked_until(&self, now: Timestamp) -> Option<Timestamp> {
        WRONG_FACTORS.iter().filter_map(|limit| limit_end(&self.wrong, *limit, now)).max()
    }

    /// Returns whether the proof is right and unused, and marks it as used.
    fn redeem(&mut self, proof: FactorProof, is_locked: bool) -> bool {
        match proof {
            FactorProof::AtHome => self.factors.is_empty(),
            FactorProof::Recovery(code) => {
                self.recovery.extract_if(.., |it| *it == code).count() > 0
            }
            FactorProof::Factor { id, at, secret } => {
                // Nodes accept only an `at` within half an hour of their clock. So a use that is
                // over an hour later was dated by a clock that was ahead.
                let is_new = |used_at: Timestamp| !(0..=HOUR_MS).contains(&used_at.ms_since(at));
                let factor = self.factors.iter_mut().find(|it| it.id == id && is_new(it.used_at));
                let factor = factor.filter(|it| !is_locked || it.kind == FactorKind::Passkey);
                factor.map(|it| (it.used_at, it.secret) = (at, secret)).is_some()
            }
        }
    }
}

impl Account {
    /// Returns whether this session may open, as far as the second factor is concerned.
    pub fn is_checked_for(&self, session_id: SessionId) -> bool {
        !self.has_second_factor()
            || self.second_factor.as_ref().is_some_and(|it| it.checked.contains(&session_id))
    }
}

/// Rejects a login that has not shown the account's second factor.
pub(crate) fn require_checked(account: &Account, session_id: SessionId) -> Result<(), Rejection> {
    let needed = Rejection::SecondFactorNeeded { account_id: account.id };
    if account.is_checked_for(session_id) { Ok(()) } else { Err(needed) }
}

pub(super) fn check_factor(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: CheckFactor,
) -> Result<Outcome, Stop> {
    let CheckFactor { account_id, session_id, proof } = command;
    require_system(actor)?;
    let mut account = existing(city, account_id)?;
    if account.is_checked_for(session_id) {
        return Ok(Outcome::unchanged(account.revision));
    }
    let own = account.second_factor.get_or_insert_default();
    let is_locked = own.locked_until(stamp.at).is_some();
    if own.redeem(proof, is_locked) {
        own.wrong.clear();
        own.checked.push(session_id);
        own.checked.drain(..own.checked.len().saturating_sub(CHECKED_SESSIONS));
    } else if is_locked {
        return Ok(Outcome::unchanged(account.revision));
    } else {
        own.wrong.retain(|at| stamp.at.ms_since(*at) < DAY_MS);
        own.wrong.push(stamp.at);
    }
    account.revision = stamp.index;
    let mut changes = Changes::new(stamp);
    changes.write(Write::Account(Arc::new(account)));
    Ok(changes.yes())
}
