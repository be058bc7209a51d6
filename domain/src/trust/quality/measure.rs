//! Quality measures: warnings, limits and pauses that follow from a score or an operator's
//! decision.

use super::{Quality, QualitySubject, stars_of};
use crate::account::OperatorRole;
use crate::authority::{AffectedParty, person, require_operator, require_other_judge};
use crate::courier::Courier;
use crate::courier::online::end_shift;
use crate::deadline::{Deadline, Due};
use crate::decision::{DecisionRecord, DecisionSubject, Matter};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::AccountId;
use crate::limits::{QUALITY_PAUSE_MS, QUALITY_TRUST_MS};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::restaurant::Restaurant;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Quality measure, from mild to strict.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MeasureLevel {
    /// A warning.
    Warn,
    /// A restaurant gets half of its capacity, a courier one delivery at a time.
    Limit,
    /// A restaurant takes no orders, a courier cannot start a shift.
    Pause,
    /// The restaurant is hidden from customers.
    Hide,
}

/// A warning or sanction in force against a restaurant or courier for low quality.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Measure {
    pub step: MeasureLevel,
    /// When the measure began.
    pub at: Timestamp,
    /// When the measure ends. `None` if it has no end. The deadline `MeasureEnds` is set for this
    /// time.
    pub until: Option<Timestamp>,
    /// The operator who decided the measure. `None` if it follows from the score.
    pub by: Option<AccountId>,
    /// Reason given by the operator, also shown to the restaurant or courier.
    pub reason: String,
}

impl Measure {
    /// Whether the measure applies at this moment and is at least this strict.
    pub fn is_at_least(&self, step: MeasureLevel, at: Timestamp) -> bool {
        self.step >= step && self.until.is_none_or(|until| at < until)
    }

    /// Creates the measure that a low quality score triggers automatically. Only a pause has an end
    /// time.
    fn by_score(step: MeasureLevel, at: Timestamp) -> Self {
        let until = match step {
            MeasureLevel::Pause => Some(at.plus_ms(QUALITY_PAUSE_MS)),
            MeasureLevel::Warn | MeasureLevel::Limit | MeasureLevel::Hide => None,
        };
        Self { step, at, until, by: None, reason: String::new() }
    }

    /// Returns whether two measures have the same strictness, end and reason, and are either both
    /// automatic or both decided by an operator.
    fn says(&self, other: &Self) -> bool {
        (self.step, self.until, self.by.is_some()) == (other.step, other.until, other.by.is_some())
            && self.reason == other.reason
    }
}

/// Imposes or lifts a measure against a restaurant or courier, in place of the previous one.
/// Allowed for operators only. After one is lifted, the score causes no measures for a week.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TakeMeasure {
    pub of: QualitySubject,
    /// The new measure. `None` lifts the current one.
    pub step: Option<MeasureLevel>,
    /// End of the measure. If `None`, a pause lasts a week and other measures have no end.
    pub until: Option<Timestamp>,
    pub reason: String,
}

pub(crate) fn take_measure(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: TakeMeasure,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Operator)?;
    let TakeMeasure { of, step, until, reason } = command;
    let concerned = match of {
        QualitySubject::Restaurant(id) => AffectedParty::Restaurant(id),
        QualitySubject::Courier(id) => AffectedParty::Courier(id),
    };
    require_other_judge(city, stamp, actor, &[concerned])?;
    let subject = MeasuredParty::load(city, of)?.ok_or(match of {
        QualitySubject::Restaurant(_) => Rejection::RestaurantUnknown,
        QualitySubject::Courier(_) => Rejection::CourierUnknown,
    })?;
    check(stamp, of, step, until, &reason)?;
    let by = person(actor);
    let wanted = step.map(|step| {
        let until = until.or(Measure::by_score(step, stamp.at).until);
        Measure { step, at: stamp.at, until, by, reason }
    });
    let is_repeat = match (subject.measure(), &wanted) {
        // A repeated pause without an end keeps the end of the first one.
        (Some(now), Some(wanted)) if until.is_none() && now.step == MeasureLevel::Pause => {
            now.says(&Measure { until: now.until, ..wanted.clone() })
        }
        (Some(now), Some(wanted)) => now.says(wanted),
        (None, None) => true,
        (Some(_), None) | (None, Some(_)) => false,
    };
    if is_repeat {
        return Ok(Outcome::unchanged(subject.revision()));
    }
    let mut changes = Changes::new(stamp);
    if wanted.is_none() {
        let known = city.quality(of)?;
        let mut quality = known.map_or_else(|| Quality::new(of), Arc::unwrap_or_clone);
        quality.step = None;
        quality.trusted_until = Some(stamp.at.plus_ms(QUALITY_TRUST_MS));
        quality.revision = stamp.index;
        changes.write(Write::Quality(Arc::new(quality)));
    }
    Ok(subject.put(city, changes, wanted)?.yes())
}

fn check(
    stamp: &Stamp,
    of: QualitySubject,
    step: Option<MeasureLevel>,
    until: Option<Timestamp>,
    reason: &str,
) -> Result<(), Rejection> {
    let now = stamp.at;
    field::newer_reason(stamp.level, reason, 1)?;
    if until.is_some_and(|until| until <= now) {
        return Err(field::invalid("/until", "a time in the future"));
    }
    if matches!(of, QualitySubject::Courier(_)) && step == Some(MeasureLevel::Hide) {
        return Err(field::invalid(
            "/action",
            "warn, limit, pause or clear: couriers are not shown",
        ));
    }
    Ok(())
}

/// Applies the measure that a changed quality score requires, unless an operator has decided one
/// that is at least as strict.
pub(crate) fn score_moved(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    of: QualitySubject,
) -> Result<Outcome, Stop> {
    let (Some(quality), Some(subject)) = (city.quality(of)?, MeasuredParty::load(city, of)?) else {
        return Err(Rejection::NotDue.into());
    };
    let mut changes = Changes::new(stamp);
    changes.write(Write::DropDeadline(deadline));
    let asks_for = quality.asks_for(stamp.at, stars_of(city, of)?);
    if asks_for == quality.step || quality.is_trusted_at(stamp.at) {
        return Ok(changes.yes());
    }
    let mut quality = Arc::unwrap_or_clone(quality);
    quality.step = asks_for;
    quality.revision = stamp.index;
    changes.write(Write::Quality(Arc::new(quality)));
    let stays = subject.measure().is_some_and(|now| now.by.is_some() && Some(now.step) >= asks_for);
    if stays {
        return Ok(changes.yes());
    }
    let wanted = asks_for.map(|step| Measure::by_score(step, stamp.at));
    Ok(subject.put(city, changes, wanted)?.yes())
}

/// Ends a quality measure, such as a pause. Afterwards the quality score decides which measure
/// applies, but causes another pause only after the next problem with an order.
pub(crate) fn end_measure(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    of: QualitySubject,
) -> Result<Outcome, Stop> {
    let subject = MeasuredParty::load(city, of)?;
    let awaited = |subject: &MeasuredParty| {
        subject.measure().is_some_and(|measure| measure.until == Some(deadline.due_at))
    };
    let subject = subject.filter(awaited).ok_or(Rejection::NotDue)?;
    let mut changes = Changes::new(stamp);
    let quality = city.quality(of)?;
    let step =
        quality.as_ref().and_then(|quality| quality.step).map(|step| step.min(MeasureLevel::Limit));
    if let Some(quality) = quality.filter(|quality| quality.step != step) {
        let mut quality = Arc::unwrap_or_clone(quality);
        quality.step = step;
        quality.revision = stamp.index;
        changes.write(Write::Quality(Arc::new(quality)));
    }
    let wanted = step.map(|step| Measure::by_score(step, stamp.at));
    Ok(subject.put(city, changes, wanted)?.yes())
}

/// The restaurant or courier that a quality measure applies to.
enum MeasuredParty {
    Restaurant(Arc<Restaurant>),
    Courier(Arc<Courier>),
}

impl MeasuredParty {
    fn load(city: &impl View, of: QualitySubject) -> Result<Option<Self>, Unreadable> {
        Ok(match of {
            QualitySubject::Restaurant(id) => city.restaurant(id)?.map(Self::Restaurant),
            QualitySubject::Courier(id) => city.courier(id)?.map(Self::Courier),
        })
    }

    fn of(&self) -> QualitySubject {
        match self {
            Self::Restaurant(it) => QualitySubject::Restaurant(it.id),
            Self::Courier(it) => QualitySubject::Courier(it.id),
        }
    }

    fn measure(&self) -> Option<&Measure> {
        match self {
            Self::Restaurant(it) => it.measure.as_ref(),
            Self::Courier(it) => it.measure.as_ref(),
        }
    }

    fn revision(&self) -> u64 {
        match self {
            Self::Restaurant(it) => it.revision,
            Self::Courier(it) => it.revision,
        }
    }

    /// Stores or removes the quality measure of a restaurant or courier, and updates the deadline
    /// for its end.
    fn put(
        self,
        city: &impl View,
        mut changes: Changes,
        measure: Option<Measure>,
    ) -> Result<Changes, Unreadable> {
        let due = Due::MeasureEnds(self.of());
        if let Some(due_at) = self.measure().and_then(|now| now.until) {
            changes.write(Write::DropDeadline(Deadline { due_at, due }));
        }
        if let Some(due_at) = measure.as_ref().and_then(|measure| measure.until) {
            changes.write(Write::Deadline(Deadline { due_at, due }));
        }
        let step = measure.as_ref().map(|measure| measure.step);
        let until = measure.as_ref().and_then(|measure| measure.until);
        let by_hand = measure.as_ref().is_some_and(|measure| measure.by.is_some());
        let revision = changes.stamp().index;
        if let Some(now) = &measure
            && (by_hand || step > self.measure().map(|it| it.step))
        {
            let (stamp, stars) = (changes.stamp(), stars_of(city, self.of())?);
            let points = city.quality(self.of())?.and_then(|it| it.score(stamp.at, stars).points);
            let subject = match self.of() {
                QualitySubject::Restaurant(id) => DecisionSubject::Restaurant(id),
                QualitySubject::Courier(id) => DecisionSubject::Courier(id),
            };
            let draft = DecisionRecord::draft(
                &stamp,
                subject,
                Matter::Measure { step: now.step, until, points },
            );
            changes.add_decision(DecisionRecord { explanation: now.reason.clone(), ..draft });
        }
        match self {
            Self::Restaurant(found) => {
                let restaurant_id = found.id;
                let mut restaurant = Arc::unwrap_or_clone(found);
                restaurant.measure = measure;
                restaurant.revision = revision;
                changes.write(Write::Restaurant(Arc::new(restaurant)));
                changes.event(Event::RestaurantMeasured { restaurant_id, step, until, by_hand });
                Ok(changes)
            }
            Self::Courier(found) => {
                let courier_id = found.id;
                let mut courier = Arc::unwrap_or_clone(found);
                courier.measure = measure;
                changes.event(Event::CourierMeasured { courier_id, step, until, by_hand });
                // The courier finishes the deliveries that they have accepted.
                if step >= Some(MeasureLevel::Pause) {
                    (changes, courier) = end_shift(city, changes, courier)?;
                }
                courier.revision = revision;
                changes.write(Write::Courier(Arc::new(courier)));
                Ok(changes)
            }
        }
    }
}
