//! Quality of restaurants and couriers, and measures that follow from it.
//!
//! Each finished order is counted, and each kind of problem once, for the party that was
//! responsible. Problems caused by the other party or the platform do not count. So a score is
//! equal on every replica, and can be checked by counting the orders again.

mod blame;
mod measure;
mod score;

pub(crate) use blame::Qualities;
pub(crate) use measure::{end_measure, score_moved, take_measure};

pub use blame::Flaw;
pub use measure::{Measure, MeasureLevel, TakeMeasure};
pub use score::{PartScore, Score, ScoreCategory};

use crate::ids::{CourierId, IdError, RestaurantId};
use crate::limits::QUALITY_DAYS;
use crate::pieces::PeriodCounts;
use crate::rating::Tally;
use crate::time::{DAY_MS, Timestamp};
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

/// Restaurant or courier that a quality record is about. The order of the variants is part of the
/// stored keys: add new variants at the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum QualitySubject {
    Restaurant(RestaurantId),
    Courier(CourierId),
}

/// Subject of a quality record: a restaurant or a courier. Used to filter lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum QualityKind {
    Restaurant,
    Courier,
}

impl QualityKind {
    pub const ALL: [Self; 2] = [Self::Restaurant, Self::Courier];
}

impl QualitySubject {
    pub fn kind(self) -> QualityKind {
        match self {
            Self::Restaurant(_) => QualityKind::Restaurant,
            Self::Courier(_) => QualityKind::Courier,
        }
    }
}

impl fmt::Display for QualitySubject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Restaurant(id) => id.fmt(f),
            Self::Courier(id) => id.fmt(f),
        }
    }
}

impl FromStr for QualitySubject {
    type Err = IdError;

    /// Parses a courier id or a restaurant id, depending on the prefix of the text.
    fn from_str(text: &str) -> Result<Self, IdError> {
        match text.get(..4) {
            Some(CourierId::PREFIX) => text.parse().map(Self::Courier),
            Some(_) | None => text.parse().map(Self::Restaurant),
        }
    }
}

/// Kind of event that a quality record counts for each day. The order of the variants is part of
/// the stored form: add new variants at the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum QualityCounter {
    /// Orders that the restaurant or courier was responsible for, successful or not.
    Orders,
    /// Restaurants: rejected, cancelled or unanswered orders. Couriers: accepted deliveries that
    /// they gave back.
    Unfulfilled,
    Late,
    Inaccurate,
    Poor,
    /// Couriers: lost, damaged or undelivered orders.
    Failed,
}

impl QualityCounter {
    pub(crate) const ALL: [Self; 6] =
        [Self::Orders, Self::Unfulfilled, Self::Late, Self::Inaccurate, Self::Poor, Self::Failed];
}

/// Quality record of a restaurant or courier.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quality {
    pub of: QualitySubject,
    /// Events of the last 84 days.
    days: PeriodCounts,
    /// Points by which the quality score was below its maximum when the record last changed. Lists
    /// for operators are sorted by this number.
    pub lost: u32,
    /// The measure, such as a warning or a pause, that the quality score required when it was last
    /// checked.
    #[serde(default)]
    pub step: Option<MeasureLevel>,
    /// End of the grace period that begins when an operator lifts a measure. Until then a low score
    /// causes no automatic warning or sanction.
    #[serde(default)]
    pub trusted_until: Option<Timestamp>,
    /// Log index of the last change.
    pub revision: u64,
}

impl Quality {
    /// An empty record.
    pub fn new(of: QualitySubject) -> Self {
        Self {
            of,
            days: PeriodCounts::default(),
            lost: 0,
            step: None,
            trusted_until: None,
            revision: 0,
        }
    }

    /// Counts an event.
    pub fn add(&mut self, counted: QualityCounter, at: Timestamp) {
        self.days.add(counted as usize, day(at), QUALITY_DAYS);
    }

    /// Number of events in the last 84 days, in UTC days.
    pub fn count(&self, counted: QualityCounter, at: Timestamp) -> i64 {
        self.days.sum(counted as usize, day(at), QUALITY_DAYS)
    }

    /// Returns whether automatic warnings and sanctions are suspended at this moment, because an
    /// operator recently lifted one.
    fn is_trusted_at(&self, at: Timestamp) -> bool {
        self.trusted_until.is_some_and(|until| at < until)
    }
}

fn day(at: Timestamp) -> i64 {
    at.0.div_euclid(DAY_MS)
}

/// Star ratings that count in the score: those of a courier. Restaurants have none here, because
/// complaints about their food are counted for each order.
///
/// # Errors
/// If the state cannot be read.
pub fn stars_of(city: &impl View, of: QualitySubject) -> Result<Tally, Unreadable> {
    let courier = match of {
        QualitySubject::Restaurant(_) => None,
        QualitySubject::Courier(id) => city.courier(id)?,
    };
    Ok(courier.map_or_else(Tally::default, |courier| Tally {
        sum: courier.rating_sum,
        count: courier.rating_count,
    }))
}
