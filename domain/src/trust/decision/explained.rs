//! Adds a reason for the person to any command that makes a decision.

use crate::command_table::{Login, Names};
use crate::entry::{Actor, Stamp};
use crate::key::Scope;
use crate::outcome::{Outcome, Stop};
use crate::view::View;
use crate::{Command, Write, field};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// A command with the explanation for its decisions. The audit chain and the permissions see only
/// the command.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Explained {
    pub command: Command,
    /// An encrypted reason.
    pub explanation: String,
}

impl Explained {
    pub(crate) const NAMES: &[Names] = &[];

    pub(crate) fn name(&self) -> &'static str {
        self.command.name()
    }

    pub(crate) fn needed_login(&self) -> Login {
        self.command.needed_login()
    }

    pub(crate) fn scope(&self) -> Option<Scope> {
        self.command.scope()
    }

    pub(crate) fn decide(
        self,
        city: &impl View,
        stamp: &Stamp,
        actor: &Actor,
    ) -> Result<Outcome, Stop> {
        field::reason(stamp.level, &self.explanation, 1)?;
        let mut outcome = self.command.decide(city, stamp, actor)?;
        let mut drafts = outcome.writes.iter_mut().filter_map(|write| {
            if let Write::Decision(it) = write
                && it.is_draft()
            {
                Some(it)
            } else {
                None
            }
        });
        // Words about one user of a banned device or card must not reach the others.
        if let (Some(only), None) = (drafts.next(), drafts.next()) {
            Arc::make_mut(only).explanation = self.explanation;
        }
        Ok(outcome)
    }
}
