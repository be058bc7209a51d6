//! Bans of people, restaurants, couriers, devices and cards.
//!
//! A ban takes effect with its own log entry. Its effects on orders and ratings follow immediately,
//! one order in each entry, because each changes stock, slots, payments and averages. Until then
//! the banned party cannot act on these orders.

mod appeal;
mod enforce;
mod impose;
mod lift;

pub(crate) use enforce::{apply_ban_to_order, follow_orders};
pub(crate) use impose::check_ban;
pub(crate) use lift::end_ban;

pub use appeal::NoteAppeal;
pub use impose::ImposeBan;
pub use lift::LiftBan;

use crate::command_table::{commands, text};
use crate::deadline::{Deadline, Due};
use crate::entry::{Actor, Stamp};
use crate::ids::{AccountId, CardMark, CourierId, DeviceMark, IdError, RestaurantId};
use crate::level::Level;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::quality::{TakeMeasure, take_measure};
use crate::rating::moderate::{ModerateReview, ReportReview, moderate_review, report_review};
use crate::sealed::Sealed;
use crate::time::Timestamp;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

/// Subject of a ban. The order of the variants is part of the storage keys: add new ones at the
/// end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum BanSubject {
    Account(AccountId),
    Restaurant(RestaurantId),
    Courier(CourierId),
    Device(DeviceMark),
    Card(CardMark),
}

/// Kind of thing that is banned, used to filter lists of bans.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum BanKind {
    Account,
    Restaurant,
    Courier,
    Device,
    Card,
}

impl BanKind {
    pub const ALL: [Self; 5] =
        [Self::Account, Self::Restaurant, Self::Courier, Self::Device, Self::Card];
}

impl BanSubject {
    pub fn kind(self) -> BanKind {
        match self {
            Self::Account(_) => BanKind::Account,
            Self::Restaurant(_) => BanKind::Restaurant,
            Self::Courier(_) => BanKind::Courier,
            Self::Device(_) => BanKind::Device,
            Self::Card(_) => BanKind::Card,
        }
    }
}

impl fmt::Display for BanSubject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Account(id) => id.fmt(f),
            Self::Restaurant(id) => id.fmt(f),
            Self::Courier(id) => id.fmt(f),
            Self::Device(id) => id.fmt(f),
            Self::Card(id) => id.fmt(f),
        }
    }
}

impl FromStr for BanSubject {
    type Err = IdError;

    /// Parses the id of something that can be banned. The id's prefix says whether it is an
    /// account, restaurant, courier, device or card.
    fn from_str(text: &str) -> Result<Self, IdError> {
        match text.get(..4) {
            Some(RestaurantId::PREFIX) => text.parse().map(Self::Restaurant),
            Some(CourierId::PREFIX) => text.parse().map(Self::Courier),
            Some(DeviceMark::PREFIX) => text.parse().map(Self::Device),
            Some(CardMark::PREFIX) => text.parse().map(Self::Card),
            Some(_) | None => text.parse().map(Self::Account),
        }
    }
}

/// Ban of an account, restaurant, courier, device or card, with its reason and duration.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ban {
    /// Reason for the ban, shown to operators.
    pub reason: String,
    /// When the ban began.
    pub at: Timestamp,
    /// When the ban ends. `None` for a permanent ban. The deadline `BanEnds` is set for this time.
    pub until: Option<Timestamp>,
    /// The operator who imposed the ban.
    #[serde(default)]
    pub by: Option<AccountId>,
    /// Whether open orders were cancelled.
    #[serde(default)]
    pub cancel_open: bool,
    #[serde(default)]
    pub appeal: Option<Appeal>,
}

/// An appeal against a ban, written down by an operator.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Appeal {
    /// The person's appeal. Encrypted with their key if an account or a courier is banned.
    #[serde(default)]
    pub words: Sealed,
    pub at: Timestamp,
    pub by: Option<AccountId>,
}

impl Ban {
    pub fn holds_at(&self, at: Timestamp) -> bool {
        self.until.is_none_or(|until| at < until)
    }

    /// Copies the appeal from the ban that this one replaces.
    pub(crate) fn in_place_of(self, before: Option<Self>) -> Self {
        Self { appeal: before.and_then(|ban| ban.appeal).or(self.appeal), ..self }
    }

    /// Whether the ban has this reason, end and effect on orders.
    pub(crate) fn says(&self, reason: &str, until: Option<Timestamp>, cancel_open: bool) -> bool {
        self.reason == reason && self.until == until && self.cancel_open == cancel_open
    }
}

/// Replaces the deadline at which a ban ends. `before` and `now` are `None` if there is no ban.
pub(crate) fn move_end(
    changes: &mut Changes,
    subject: BanSubject,
    before: Option<&Ban>,
    now: Option<&Ban>,
) {
    let due = Due::BanEnds(subject);
    if let Some(due_at) = before.and_then(|ban| ban.until) {
        changes.write(Write::DropDeadline(Deadline { due_at, due }));
    }
    if let Some(due_at) = now.and_then(|ban| ban.until) {
        changes.write(Write::Deadline(Deadline { due_at, due }));
    }
}

commands! {
    /// Commands about bans, quality measures and reviews.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum ModerationCommand {
        Impose(c: ImposeBan) = "impose_ban", login Any, since Level::ONE, about text(c.subject),
            because &*c.reason => impose::impose_ban(city, stamp, actor, c);
        Lift(c: LiftBan) = "lift_ban", login Any, since Level::ONE, about text(c.subject),
            because &*c.reason => lift::lift_ban(city, stamp, actor, c);
        Appeal(c: NoteAppeal) = "note_appeal", login Any, since Level::ONE, about text(c.subject)
            => appeal::note_appeal(city, stamp, actor, c);
        Measure(c: TakeMeasure) = "take_measure", login Any, since Level::ONE, about text(c.of),
            because &*c.reason => take_measure(city, stamp, actor, c);
        ReportReview(c: ReportReview) = "report_review", login Any, since Level::THREE,
            about text(c.rating_id) => report_review(city, stamp, actor, c);
        ModerateReview(c: ModerateReview) = "moderate_review", login Any, since Level::THREE,
            about text(c.rating_id), because &*c.reason => moderate_review(city, stamp, actor, c);
    }

    /// Id of the account, restaurant, courier, device or card that the command is about, for the
    /// audit chain.
    pub fn subject(&self) -> String;
    pub fn reason(&self) -> Option<&str>;
    pub(crate) fn decide(city: &impl View, stamp: &Stamp, actor: &Actor) -> Result<Outcome, Stop>;
}
