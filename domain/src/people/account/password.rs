//! Changes a password. All other sessions end, because somebody else may know the old one.

use super::NO_REQUEST;
use super::attempts::{may_use_password, since_from};
use crate::authority::person;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{AccountId, SessionId};
use crate::level::Level;
use crate::limits::NAME_LETTERS;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::view::View;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use std::sync::Arc;

/// Replaces the password. Allowed only for the person themselves. The node has checked the old one
/// against the hash named by `before`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetPassword {
    pub account_id: AccountId,
    /// SHA-256 of the stored password hash (a PHC string) that the old password was checked
    /// against.
    pub before: Digest,
    /// New password as a PHC string.
    pub password: String,
    /// The session that stays open, with a new refresh token.
    pub session_id: Option<SessionId>,
    pub refresh: Digest,
    /// Keyed hash of the login and of the IP network from which the old password was sent. See
    /// [`super::Attempts`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<Digest>,
}

impl SetPassword {
    pub(crate) fn since(&self) -> Level {
        since_from(self.from)
    }
}

pub(crate) fn set_password(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: SetPassword,
) -> Result<Outcome, Stop> {
    let SetPassword { account_id, before, password, session_id, refresh, from } = command;
    let own = person(actor) == Some(account_id);
    let account = city
        .account(account_id)?
        .filter(|it| own && it.is_anybody())
        .ok_or(Rejection::AccountUnknown)?;
    let hash: [u8; 32] = Sha256::digest(account.password.as_bytes()).into();
    if Digest(hash) != before {
        return Err(Rejection::CredentialsWrong.into());
    }
    may_use_password(city, stamp, &account, from)?;
    field::letters("/password", &password, 1..=NAME_LETTERS)?;
    let mut account = Arc::unwrap_or_clone(account);
    account.password = password;
    account.request = NO_REQUEST;
    account.epoch += 1;
    account.revision = stamp.index;
    let mut changes = Changes::new(stamp);
    let session = match session_id {
        Some(session_id) => city.session(session_id)?,
        None => None,
    };
    if let Some(session) = session.filter(|session| session.account_id == account_id) {
        let mut session = Arc::unwrap_or_clone(session);
        session.epoch = account.epoch;
        session.refresh = refresh;
        session.previous = None;
        session.seen_at = Some(stamp.at);
        session.revision = stamp.index;
        changes.write(Write::Session(Arc::new(session)));
    }
    changes.write(Write::Account(Arc::new(account)));
    changes.event(Event::PasswordSet { account_id });
    Ok(changes.yes())
}
