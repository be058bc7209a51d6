//! Protects logins: second factors, changes of contacts, short sessions, and the way back in from
//! the server (docs/concepts/second-factor.md).

mod check;
mod contacts;
mod factors;
mod first_operator;
mod limited;
mod requirements;
mod reset;
mod returning;

pub use check::{CheckFactor, FactorProof};
pub use contacts::{DropContact, OwnContact, SetContact};
pub use factors::{AddFactor, DropFactor, Factor, FactorKind, SecondFactor, SetRecoveryCodes};
pub use first_operator::SetFirstOperator;
pub use limited::{acting_account, is_limited_operator};
pub use requirements::{FactorRequirement, lacks_fresh_login, lacks_required_factor};
pub use reset::{RecoverAccount, ResetFactors};
pub use returning::ReturnAccount;

pub(crate) use check::require_checked;
pub(crate) use limited::require_reach_of;
pub(crate) use requirements::{
    require_fresh_if_chosen, require_owner_factor, require_strong_login,
};

use super::Account;
use super::attempts::limit_end;
use super::session::{is_fresh, shorten_session};
use crate::authority::person;
use crate::command_table::{commands, text};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::{AccountId, SessionId};
use crate::level::Level;
use crate::limits::LOGIN_CHANGES_A_DAY;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::time::DAY_MS;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

commands! {
    /// Commands about the ways in which a person logs in.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum SecurityCommand {
        AddFactor(c: AddFactor) = "add_second_factor", login Any, since Level::FOUR,
            about text(c.account_id) => factors::add_factor(city, stamp, actor, c);
        DropFactor(c: DropFactor) = "drop_second_factor", login Any, since Level::FOUR,
            about text(c.account_id) => factors::drop_factor(city, stamp, actor, &c);
        SetRecoveryCodes(c: SetRecoveryCodes) = "set_recovery_codes", login Any, since Level::FOUR,
            about text(c.account_id) => factors::set_recovery_codes(city, stamp, actor, c);
        CheckFactor(c: CheckFactor) = "check_second_factor", login Any, since Level::FOUR,
            about text(c.account_id), while_closed true
            => check::check_factor(city, stamp, actor, c);
        ResetFactors(c: ResetFactors) = "reset_second_factor", login Any, since Level::FOUR,
            about text(c.account_id), because &*c.reason
            => reset::reset_factors(city, stamp, actor, &c);
        Recover(c: RecoverAccount) = "recover_account", login Any, since Level::FOUR,
            about text(c.account_id), while_closed true
            => reset::recover_account(city, stamp, actor, c);
        Require(c: FactorRequirement) = "require_second_factor", login Any, since Level::FOUR,
            about format!("operators {}, owners {}", c.operators, c.owners)
            => requirements::set_requirement(city, stamp, actor, c);
        SetContact(c: SetContact) = "set_contact", login Any, since Level::FOUR,
            about text(c.account_id) => contacts::set_contact(city, stamp, actor, c);
        DropContact(c: DropContact) = "drop_contact", login Any, since Level::FOUR,
            about text(c.account_id) => contacts::drop_contact(city, stamp, actor, &c);
        /// Makes one of the actor's sessions end after a day without use.
        ShortenSession { session_id: SessionId } = "shorten_session", login Any, since Level::FOUR,
            about text(session_id) => shorten_session(city, stamp, actor, session_id);
        /// Takes the account's role at the platform from one session for good. Only nodes may.
        LimitSession { session_id: SessionId } = "limit_session", login Any, since Level::SIX,
            about text(session_id), while_closed true
            => limited::limit_session(city, stamp, actor, session_id);
        SetFirstOperator(c: SetFirstOperator) = "set_first_operator", login Any, since Level::FOUR,
            about text(c.account_id), while_closed true
            => first_operator::set_first_operator(city, stamp, actor, c);
        Return(c: ReturnAccount) = "return_account", login Any, since Level::SIX,
            about text(c.account_id), because &*c.reason
            => returning::return_account(city, stamp, actor, c);
    }

    /// Id of the account or session that the command is about, for the audit chain.
    pub fn subject(&self) -> String;
    pub(crate) fn reason(&self) -> Option<&str>;
    pub(crate) fn decide(city: &impl View, stamp: &Stamp, actor: &Actor) -> Result<Outcome, Stop>;
}

impl From<SecurityCommand> for crate::Command {
    fn from(command: SecurityCommand) -> Self {
        Self::Access(Box::new(crate::access::AccessCommand::Security(Box::new(command))))
    }
}

fn existing(city: &impl View, id: AccountId) -> Result<Account, Stop> {
    let account = city.account(id)?.filter(|it| it.is_anybody());
    Ok(Arc::unwrap_or_clone(account.ok_or(Rejection::AccountUnknown)?))
}

/// Returns the actor's own account. A visitor's login is changed at home.
fn own_account(city: &impl View, actor: &Actor, id: AccountId) -> Result<Account, Stop> {
    let account = existing(city, id)?;
    let is_own = person(actor) == Some(id) && account.is_resident();
    if is_own { Ok(account) } else { Err(Rejection::AccountUnknown.into()) }
}

fn require_fresh(city: &impl View, stamp: &Stamp, actor: &Actor) -> Result<(), Stop> {
    if is_fresh(city, stamp.at, actor)? { Ok(()) } else { Err(Rejection::LoginNotFresh.into()) }
}

/// Writes a person's own change like [`save`], unless they have made too many. Each sends a
/// warning, which may cost money.
fn save_own(changes: Changes, mut account: Account) -> Result<Outcome, Stop> {
    let now = changes.stamp().at;
    if let Some(until) = limit_end(&account.login_changes, (LOGIN_CHANGES_A_DAY, DAY_MS), now) {
        return Err(Rejection::TooOften { until }.into());
    }
    account.login_changes.retain(|at| now.ms_since(*at) < DAY_MS);
    account.login_changes.push(now);
    Ok(save(changes, account))
}

/// Writes an account whose ways to log in have changed.
fn save(mut changes: Changes, mut account: Account) -> Outcome {
    account.revision = changes.stamp().index;
    changes.event(Event::LoginChanged { account_id: account.id });
    changes.write(Write::Account(Arc::new(account)));
    changes.yes()
}
