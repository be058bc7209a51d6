//! Commands of a person about their own account.

use super::BelongingsChange;
use super::belongings::{ChangeBelongings, change_belongings};
use super::erase::{ErasePerson, erase_person};
use super::export::{ExportPerson, export_person};
use super::password::{SetPassword, set_password};
use super::profile::{ChangeProfile, change_profile};
use super::session::{CloseAllSessions, close_all_sessions};
use crate::command_table::commands;
use crate::entry::{Actor, Stamp};
use crate::ids::AccountId;
use crate::level::Level;
use crate::outcome::{Outcome, Stop};
use crate::view::View;
use serde::{Deserialize, Serialize};

commands! {
    /// A person's changes to their own account. Operators can propose some of them for the person.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum OwnCommand {
        CloseAllSessions(c: CloseAllSessions) = "close_all_sessions", login Any, since Level::ONE,
            about c.account_id => close_all_sessions(city, stamp, actor, c);
        SetPassword(c: SetPassword) = "set_password", login Any, since c.since(), about c.account_id
            => set_password(city, stamp, actor, c);
        Erase(c: ErasePerson) = "erase_person", login Fresh, since c.since(), about c.account_id,
            because c.reason.as_deref() => erase_person(city, stamp, actor, c);
        Export(c: ExportPerson) = "export_person", login Fresh, since Level::ONE,
            about c.account_id, because c.reason.as_deref() => export_person(city, stamp, actor, c);
        Profile(c: ChangeProfile) = "change_profile", login Any, since c.since(), about c.account_id
            => change_profile(city, stamp, actor, c);
        Belongings(c: ChangeBelongings) in BelongingsChange, about c.account_id
            => change_belongings(city, stamp, actor, c);
    }

    /// Account that the command is about.
    pub fn account_id(&self) -> AccountId;
    pub fn reason(&self) -> Option<&str>;
    pub(crate) fn decide(city: &impl View, stamp: &Stamp, actor: &Actor) -> Result<Outcome, Stop>;
}
