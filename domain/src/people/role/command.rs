//! Commands about operator roles. Each variant has a file of its own.

use super::grant::{GrantRole, grant_role};
use super::take::{TakeRole, take_role};
use crate::command_table::commands;
use crate::entry::{Actor, Stamp};
use crate::ids::AccountId;
use crate::level::Level;
use crate::outcome::{Outcome, Stop};
use crate::view::View;
use serde::{Deserialize, Serialize};

commands! {
    /// Grants or removes an operator role.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum RoleCommand {
        Grant(c: GrantRole) = "grant_role", login Fresh, since Level::ONE, about c.account_id,
            because &*c.reason => grant_role(city, stamp, actor, c);
        Take(c: TakeRole) = "take_role", login Fresh, since Level::ONE, about c.account_id,
            because &*c.reason => take_role(city, stamp, actor, c);
    }

    /// Account whose role changes.
    pub fn account_id(&self) -> AccountId;
    pub fn reason(&self) -> &str;
    pub(crate) fn decide(city: &impl View, stamp: &Stamp, actor: &Actor) -> Result<Outcome, Stop>;
}
