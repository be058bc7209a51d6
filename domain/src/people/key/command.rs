//! Commands about API keys. Each variant has a file of its own.

use super::make::{MakeKey, make_key};
use super::revoke::{RevokeKey, revoke_key};
use crate::command_table::commands;
use crate::entry::{Actor, Stamp};
use crate::ids::ApiKeyId;
use crate::level::Level;
use crate::outcome::{Outcome, Stop};
use crate::view::View;
use serde::{Deserialize, Serialize};

commands! {
    /// Creates or revokes an API key.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum KeyCommand {
        Make(c: MakeKey) = "make_key", login Fresh, since c.since(), about c.key_id
            => make_key(city, stamp, actor, c);
        Revoke(c: RevokeKey) = "revoke_key", login Any, since Level::ONE, about c.key_id
            => revoke_key(city, stamp, actor, c);
    }

    /// Key that the command is about.
    pub fn key_id(&self) -> ApiKeyId;
    pub(crate) fn reason(&self) -> Option<&str>;
    pub(crate) fn decide(city: &impl View, stamp: &Stamp, actor: &Actor) -> Result<Outcome, Stop>;
}
