//! Passes a logout in a visited city on to the home, which ends the login in all other cities. The
//! account keeps it until the home has answered, so it also works while the home is down.

use super::outbox::read_again;
use crate::account::session::{end_all, end_where};
use crate::account::visit::HomeLogin;
use crate::account::{Account, Session};
use crate::entry::Stamp;
use crate::ids::{AccountId, CityNumber};
use crate::limits::SESSIONS;
use crate::outcome::{Changes, Outcome, Write};
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Logouts of a person in a visited city.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Logouts {
    /// Single logins, at most [`SESSIONS`].
    pub logins: Vec<HomeLogin>,
    /// `None` unless the person has logged out on all devices.
    pub all: Option<LogoutOfAll>,
}

/// A logout on all devices.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogoutOfAll {
    /// Epoch at home, as far as the visited city knew it.
    pub epoch: u32,
    /// Time of the logout. If the home has a higher epoch, only older logins end, so that a repeat
    /// spares new ones.
    pub at: Timestamp,
}

impl Logouts {
    pub fn is_empty(&self) -> bool {
        self.logins.is_empty() && self.all.is_none()
    }

    pub(super) fn remove(&mut self, confirmed: &Self) {
        self.logins.retain(|login| !confirmed.logins.contains(login));
        self.all.take_if(|all| confirmed.all == Some(*all));
    }
}

/// Ends logins at home after a logout in a city that the person has visited.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogOutAtHome {
    pub account_id: AccountId,
    /// The visited city.
    pub city: CityNumber,
    pub logouts: Logouts,
}

/// Notes for the home that a visitor's session was logged out or stolen.
pub(crate) fn pass_on_logout(
    city: &impl View,
    changes: &mut Changes,
    session: &Session,
) -> Result<(), Unreadable> {
    let Some(account) = city.account(session.account_id)? else { return Ok(()) };
    let mut account = Arc::unwrap_or_clone(account);
    let Some(home) = &mut account.home else { return Ok(()) };
    let own = HomeLogin { session_id: session.id, epoch: session.epoch };
    home.seen.logouts.logins.insert(0, session.home.unwrap_or(own));
    home.seen.logouts.logins.truncate(SESSIONS);
    account.revision = changes.stamp().index;
    read_again(city, changes, &account)?;
    changes.write(Write::Account(Arc::new(account)));
    Ok(())
}

/// Notes for the home that a visitor has logged out on all devices. The caller writes the account.
pub(crate) fn pass_on_logout_of_all(
    city: &impl View,
    changes: &mut Changes,
    account: &mut Account,
) -> Result<(), Unreadable> {
    if let Some(home) = &mut account.home {
        home.seen.logouts.all =
            Some(LogoutOfAll { epoch: home.seen.epoch, at: changes.stamp().at });
    }
    read_again(city, changes, account)
}

pub(super) fn log_out_at_home(
    city: &impl View,
    stamp: &Stamp,
    command: &LogOutAtHome,
) -> Result<Outcome, Unreadable> {
    let Logouts { logins, all } = &command.logouts;
    let account = city.account(command.account_id)?;
    let Some(account) = account.filter(|it| it.is_anybody() && it.visited.contains(&command.city))
    else {
        return Ok(Outcome::unchanged(stamp.index));
    };
    if all.is_some_and(|all| account.epoch <= all.epoch) {
        return end_all(city, stamp, Arc::unwrap_or_clone(account));
    }
    // A login that began with a code of the visited city has a derived session here.
    let own = account.id.city();
    let ids: Vec<_> = logins.iter().flat_map(|it| [it.session_id, it.session_in(own)]).collect();
    let has_ended = |session: &Session| {
        ids.iter().any(|id| session.id == *id || session.parent == Some(*id))
            || all.is_some_and(|all| session.opened_at <= all.at)
    };
    let mut changes = Changes::new(stamp);
    Ok(match end_where(city, &mut changes, &account, has_ended)? {
        0 => Outcome::unchanged(account.revision),
        _ => changes.yes(),
    })
}
