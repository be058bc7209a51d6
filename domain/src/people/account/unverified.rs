//! Limits codes to unverified contacts. Anybody can enter any phone number in the world, and each
//! message costs money. So the city sends a limited number of them in an hour.

use super::Attempts;
use super::attempts::load_attempts;
use super::code::CodePurpose;
use crate::limits::{ATTEMPTS_KEPT_MS, STRANGERS_SHARES};
use crate::outcome::{Changes, Write};
use crate::sealed::Digest;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Key of the record that counts one-time codes sent to unverified contacts. No real contact has
/// this hash.
const STRANGERS: Digest = Digest([0; 32]);

/// Hourly limit for one-time codes sent to unverified phone numbers and e-mail addresses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnverifiedLimit {
    /// Maximum number of one-time codes to unverified contacts per hour in the whole city.
    pub most: u32,
    /// Keyed hash of the IP network that requests the one-time code. One network may use only a
    /// share of the city's hourly limit.
    pub network: Digest,
}

/// Returns whether a one-time code would go to an unverified phone number or e-mail address. Always
/// true for a sign-up, so that a refusal does not reveal whether an account exists.
pub(super) fn is_stranger(
    city: &impl View,
    login: Digest,
    purpose: CodePurpose,
) -> Result<bool, Unreadable> {
    if purpose == CodePurpose::SignUp {
        return Ok(true); // also where there is an account: nobody learns that from a refusal
    }
    let Some(id) = city.account_by_login(login)? else { return Ok(false) };
    Ok(city.account(id)?.is_some_and(|account| account.verified_at.is_none()))
}

/// Counts a one-time code to an unverified contact. If the hourly limit is reached, returns when
/// the next one can be sent.
pub(super) fn count(
    city: &impl View,
    changes: &mut Changes,
    bound: UnverifiedLimit,
) -> Result<Option<Timestamp>, Unreadable> {
    let now = changes.stamp().at;
    let most = usize::try_from(bound.most).unwrap_or(usize::MAX).max(1);
    let counted = [(STRANGERS, most), (bound.network, most.div_ceil(STRANGERS_SHARES))];
    for (who, most) in counted {
        let asked = city.attempts(who)?;
        if let Some(until) = asked.and_then(|asked| enough_until(&asked, most, now)) {
            return Ok(Some(until));
        }
    }
    for (who, _) in counted {
        let mut all = load_attempts(city, changes, who)?;
        all.asked.retain(|at| now.ms_since(*at) < ATTEMPTS_KEPT_MS);
        all.asked.push(now);
        changes.write(Write::Attempts(Arc::new(all)));
    }
    Ok(None)
}

fn enough_until(asked: &Attempts, most: usize, now: Timestamp) -> Option<Timestamp> {
    let lately = asked.asked.iter().filter(|at| now.ms_since(**at) < ATTEMPTS_KEPT_MS);
    let in_the_way = lately.clone().count().checked_sub(most)?;
    lately.copied().nth(in_the_way).map(|at| at.plus_ms(ATTEMPTS_KEPT_MS))
}

/// Whether a requested one-time code should be sent: false above the limit for unverified contacts.
/// `login` holds the hashes of the login and of the IP network, as in [`super::SendCode`].
///
/// # Errors
/// If the state cannot be read.
pub fn is_to_be_sent(
    city: &impl View,
    (login, from): (Digest, Option<Digest>),
    code: Digest,
) -> Result<bool, Unreadable> {
    let knows = |it: &Attempts| it.code.iter().chain(&it.others).any(|it| it.digest == code);
    for asked in std::iter::once(login).chain(from) {
        if city.attempts(asked)?.is_some_and(|attempts| knows(&attempts)) {
            return Ok(true);
        }
    }
    Ok(false)
}
