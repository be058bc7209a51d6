//! Commands about permissions: staff and operator roles, API keys, and searches for people by
//! operators.

use crate::account::find::find_people;
use crate::account::security::SecurityCommand;
use crate::account::show_contact::show_contact;
use crate::account::staff::grant_staff;
use crate::account::visit::VisitCommand;
use crate::account::{FindPeople, GrantStaff, ShowContact};
use crate::command_table::{commands, text};
use crate::entry::{Actor, Stamp};
use crate::joining::JoinCommand;
use crate::key::KeyCommand;
use crate::level::Level;
use crate::outcome::{Outcome, Stop};
use crate::role::RoleCommand;
use crate::view::View;
use serde::{Deserialize, Serialize};

commands! {
    /// Changes a permission, or records that an operator looked at personal data.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum AccessCommand {
        Staff(c: GrantStaff) = "grant_staff", login Fresh, since Level::ONE,
            about text(c.account_id) => grant_staff(city, stamp, actor, c);
        Join(c: JoinCommand) in JoinCommand => c.decide(city, stamp, actor);
        Key(c: KeyCommand) in KeyCommand, about text(c.key_id()) => c.decide(city, stamp, actor);
        Role(c: RoleCommand) in RoleCommand, about text(c.account_id())
            => c.decide(city, stamp, actor);
        Find(c: FindPeople) = "find_people", login Any, since Level::TWO, about c.subject()
            => find_people(city, stamp, actor, &c);
        ShowContact(c: ShowContact) = "show_contact", login Any, since Level::THREE,
            about c.subject() => show_contact(city, stamp, actor, &c);
        Visit(c: VisitCommand) in VisitCommand => c.decide(city, stamp, actor);
        Security(c: Box<SecurityCommand>) in SecurityCommand => c.decide(city, stamp, actor);
    }

    /// Id of the account, key or role that the command changes, for the audit chain.
    pub fn subject(&self) -> String;
    pub fn reason(&self) -> Option<&str>;
    pub(crate) fn decide(city: &impl View, stamp: &Stamp, actor: &Actor) -> Result<Outcome, Stop>;
}
