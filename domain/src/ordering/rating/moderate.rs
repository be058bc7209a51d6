//! Restaurants report reviews, and operators hide or keep them. From feature level 4 on, the
//! stars of a hidden review do not count.

use super::Rating;
use crate::account::{OperatorRole, StaffRole};
use crate::authority::{AffectedParty, require_operator, require_other_judge, require_staff};
use crate::decision::{Content, DecisionSubject, Matter};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::{RatingId, RestaurantId};
use crate::level::Level;
use crate::outcome::{Changes, Outcome, Stop, Write, repeated};
use crate::rating::withdraw::{needs_recount, recount};
use crate::rejection::Rejection;
use crate::sealed::Sealed;
use crate::time::Timestamp;
use crate::view::View;
use crate::{Rule, field};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Report about a review, and the parts of it that operators have hidden.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReviewModeration {
    /// `None` if the restaurant has not reported the review.
    pub report: Option<ReviewReport>,
    pub text_hidden: bool,
    pub reply_hidden: bool,
}

/// A restaurant's request to hide a review.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReviewReport {
    pub reason: ReportReason,
    pub at: Timestamp,
    /// True once an operator has hidden or kept the text.
    pub decided: bool,
}

/// Reason for reporting a review.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ReportReason {
    PersonalData,
    Abuse,
    Spam,
    OffTopic,
    Untrue,
}

/// Asks the operators to hide the text of a review. Allowed for managers of the restaurant, once
/// for each text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportReview {
    pub rating_id: RatingId,
    pub restaurant_id: RestaurantId,
    pub reason: ReportReason,
}

/// Hides or shows the text of a review, or the reply to it. Allowed for support and operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ModerateReview {
    pub rating_id: RatingId,
    /// Either value decides a report. `None` changes neither the text nor the report.
    pub text_hidden: Option<bool>,
    /// `None` leaves the reply as it is.
    pub reply_hidden: Option<bool>,
    pub reason: String,
}

pub(crate) fn report_review(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: ReportReview,
) -> Result<Outcome, Stop> {
    let ReportReview { rating_id, restaurant_id, reason } = command;
    require_staff(city, actor, restaurant_id, StaffRole::Manager)?;
    let rating = city.rating(rating_id)?.filter(|rating| rating.restaurant_id == restaurant_id);
    let rating = rating.ok_or(Rejection::RatingUnknown)?;
    let mut moderation = rating.moderation.unwrap_or_default();
    if let Some(report) = moderation.report {
        return repeated(report.reason == reason, rating.revision);
    }
    if moderation.text_hidden || rating.words == Sealed::default() {
        return Err(field::invalid("/rating_id", "a review whose text is shown").into());
    }
    moderation.report = Some(ReviewReport { reason, at: stamp.at, decided: false });
    let event = Event::RatingReported { order_id: rating.order_id, restaurant_id };
    Ok(store(stamp, rating, moderation, event).yes())
}

pub(crate) fn moderate_review(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: ModerateReview,
) -> Result<Outcome, Stop> {
    let ModerateReview { rating_id, text_hidden, reply_hidden, reason } = command;
    require_operator(city, actor, OperatorRole::Support)?;
    field::newer_reason(stamp.level, &reason, 1)?;
    if text_hidden.or(reply_hidden).is_none() {
        return Err(field::invalid("/text_hidden", "given, unless reply_hidden is").into());
    }
    let rating = city.rating(rating_id)?.ok_or(Rejection::RatingUnknown)?;
    let (order_id, restaurant_id) = (rating.order_id, rating.restaurant_id);
    let concerned =
        [AffectedParty::Account(rating.customer_id), AffectedParty::Restaurant(restaurant_id)];
    require_other_judge(city, stamp, actor, &concerned)?;
    let carrier = rating.courier_id.filter(|_| stamp.level.has(Rule::Decisions));
    require_other_judge(city, stamp, actor, carrier.map(AffectedParty::Courier).as_slice())?;
    if reply_hidden == Some(true) && rating.reply.is_none() {
        return Err(field::invalid("/reply_hidden", "only for a review with a reply").into());
    }
    let before = rating.moderation.unwrap_or_default();
    let decides = text_hidden.is_some();
    let moderation = ReviewModeration {
        report: before.report.map(|it| ReviewReport { decided: it.decided || decides, ..it }),
        text_hidden: text_hidden.unwrap_or(before.text_hidden),
        reply_hidden: reply_hidden.unwrap_or(before.reply_hidden),
    };
    let is_banned = city.account(rating.customer_id)?.is_some_and(|it| it.is_banned_at(stamp.at));
    let out = moderation.text_hidden || is_banned;
    let recounts = stamp.level.has(Rule::Decisions) && needs_recount(&rating, out);
    if moderation == before && !recounts {
        return Ok(Outcome::unchanged(rating.revision));
    }
    let mut changes = store(
        stamp,
        Arc::clone(&rating),
        moderation,
        Event::RatingModerated { order_id, restaurant_id },
    );
    if moderation.text_hidden && !before.text_hidden {
        changes.decide(
            DecisionSubject::Account(rating.customer_id),
            Matter::Hidden(Content::Review(rating_id)),
        );
    }
    if moderation.reply_hidden && !before.reply_hidden {
        changes.decide(
            DecisionSubject::Restaurant(restaurant_id),
            Matter::Hidden(Content::Reply(rating_id)),
        );
    }
    if recounts {
        recount(
            city,
            &mut changes,
            Rating { moderation: Some(moderation), ..Arc::unwrap_or_clone(rating) },
            out,
        )?;
    }
    Ok(changes.yes())
}

/// Returns the moderation of a rating that its author changes. A hidden text stays hidden. One that
/// was kept can be reported again if it is rewritten.
pub(super) fn after_edit(before: &Rating, words: &Sealed) -> Option<ReviewModeration> {
    let mut moderation = before.moderation?;
    if before.words != *words && !moderation.text_hidden {
        moderation.report = moderation.report.filter(|report| !report.decided);
    }
    Some(moderation)
}

fn store(
    stamp: &Stamp,
    rating: Arc<Rating>,
    moderation: ReviewModeration,
    event: Event,
) -> Changes {
    let mut rating = Arc::unwrap_or_clone(rating);
    rating.moderation = Some(moderation);
    rating.revision = stamp.index;
    let mut changes = Changes::new(stamp);
    changes.write(Write::Rating(Arc::new(rating)));
    changes.event(event);
    changes
}

impl Rating {
    /// True if operators have hidden the review, and its stars therefore do not count.
    pub(crate) fn is_struck(&self, level: Level) -> bool {
        level.has(Rule::Decisions) && self.moderation.is_some_and(|it| it.text_hidden)
    }
}
