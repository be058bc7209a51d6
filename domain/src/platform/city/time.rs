//! Guards against a clock that jumps ahead while no other clock contradicts it.
//!
//! The leader notes the time regularly, so a jump shows as a gap since the last note, also after a
//! restart. An operator then confirms the time, or sets it back. Setting it back is the only entry
//! after which the log's time is earlier than before. It changes no order and no paper.

use crate::account::OperatorRole;
use crate::authority::{require_operator, require_system};
use crate::books::Books;
use crate::calendar::LocalDate;
use crate::command::Command;
use crate::command_table::{commands, text};
use crate::entry::{Actor, Stamp};
use crate::level::Level;
use crate::limits::{TIME_AHEAD_MS, TIME_SETBACKS};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::time::Timestamp;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Stored knowledge about the time of the log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimeHistory {
    /// Latest time that was reached without a large jump, or that an operator has confirmed.
    pub trusted: Timestamp,
    /// The last entries that have set the time back, oldest first.
    pub setbacks: Vec<TimeSetback>,
}

/// A log entry that has set the time back.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimeSetback {
    pub index: u64,
    /// Time of that entry.
    pub from: Timestamp,
    /// Time at which the log continued.
    pub to: Timestamp,
}

impl TimeHistory {
    /// Returns the latest moment at which the entry with this index and time was really written.
    /// Unlike the times themselves, these moments never decrease along the log.
    pub fn in_order(&self, index: u64, at: Timestamp) -> Timestamp {
        self.setbacks.iter().filter(|it| index <= it.index).map(|it| it.to).fold(at, Ord::min)
    }
}

commands! {
    /// Commands about the time of the log.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum TimeCommand {
        /// Notes a time that the leader has reached without a large jump.
        Note { at: Timestamp } = "note_time", login Any, since Level::FOUR
            => note(city, stamp, actor, at);
        /// Confirms the time after a large jump. Requires the full operator role.
        Confirm { at: Timestamp } = "confirm_time", login Any, since Level::FOUR, about text(at)
            => confirm(city, stamp, actor, at);
        /// Lets the log continue at an earlier time. Requires the full operator role.
        SetBack { to: Timestamp } = "set_time_back", login Any, since Level::FOUR, about text(to)
            => set_back(city, stamp, actor, to);
    }

    /// The time that an operator has named, for the audit chain.
    pub fn subject(&self) -> Option<String>;
    pub fn reason(&self) -> Option<&str>;
    pub(crate) fn decide(city: &impl View, stamp: &Stamp, actor: &Actor) -> Result<Outcome, Stop>;
}

impl Command {
    /// Returns the time at which the log continues if this command changes the state. `None` for
    /// all commands but [`TimeCommand::SetBack`].
    pub fn sets_time_back(&self) -> Option<Timestamp> {
        if let Self::Time(TimeCommand::SetBack { to }) = self { Some(*to) } else { None }
    }
}

fn note(city: &impl View, stamp: &Stamp, actor: &Actor, at: Timestamp) -> Result<Outcome, Stop> {
    require_system(actor)?;
    trust(city, stamp, at)
}

fn confirm(city: &impl View, stamp: &Stamp, actor: &Actor, at: Timestamp) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Operator)?;
    trust(city, stamp, at)
}

/// Trusts the time that the sender has judged. The clock may have jumped since, either way.
fn trust(city: &impl View, stamp: &Stamp, at: Timestamp) -> Result<Outcome, Stop> {
    let mut record = Arc::unwrap_or_clone(city.city()?.ok_or(Rejection::CityUnknown)?);
    let (history, at) = (record.time.get_or_insert_default(), at.min(stamp.at));
    if at <= history.trusted {
        return Ok(Outcome::unchanged(stamp.index));
    }
    history.trusted = at;
    let mut changes = Changes::new(stamp);
    changes.write(Write::City(Arc::new(record)));
    Ok(changes.yes())
}

fn set_back(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    to: Timestamp,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Operator)?;
    let mut record = Arc::unwrap_or_clone(city.city()?.ok_or(Rejection::CityUnknown)?);
    let history = record.time.get_or_insert_default();
    if stamp.at.ms_since(to) <= TIME_AHEAD_MS || history.setbacks.iter().any(|it| it.to == to) {
        return Ok(Outcome::unchanged(stamp.index));
    }
    if history.setbacks.len() == TIME_SETBACKS {
        history.setbacks.remove(0);
    }
    history.setbacks.push(TimeSetback { index: stamp.index, from: stamp.at, to });
    history.trusted = to;
    let mut changes = Changes::new(stamp);
    // Months that were closed too early still need their invoices.
    let next_invoices = Some(LocalDate::of_entry(to, &record.time_zone).month_start());
    let books = Books::of(city)?;
    if books.next_invoices > next_invoices {
        changes.write(Write::Books(Arc::new(Books { next_invoices, ..books })));
    }
    changes.write(Write::City(Arc::new(record)));
    Ok(changes.yes())
}
