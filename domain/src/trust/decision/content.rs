//! Reports of reviews, replies, dishes and pictures, and their removal.

use super::{DecisionRecord, DecisionState, DecisionSubject, Matter};
use crate::authority::{AffectedParty, person};
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::ids::{AccountId, CityNumber, DecisionId, DishId, RatingId, RestaurantId};
use crate::image::ImageHash;
use crate::limits::{REPORTS_A_DAY, UNNAMED_REPORTS_A_DAY};
use crate::menu::put::write_menu;
use crate::menu::{Dish, Menu};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rating::moderate::moderate_review;
use crate::rating::{ModerateReview, ReportReason};
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::time::{DAY_MS, Timestamp};
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Public content that can be reported and hidden.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Content {
    Review(RatingId),
    Reply(RatingId),
    Dish(RestaurantId, DishId),
    Picture(RestaurantId, ImageHash),
}

/// Reports content to the operators. Allowed for anybody.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportContent {
    pub content: Content,
    pub reason: ReportReason,
    /// The reporter's words, as an encrypted reason. May be empty.
    pub text: String,
    /// Keyed hash of the reporter's confirmed account, or of their network and the day.
    pub from: Digest,
}

impl DecisionId {
    /// Derives the id of the decision that hides a picture. That record itself is the block.
    pub fn of_picture(city: CityNumber, hash: ImageHash) -> Self {
        Self::derive(city, &[b"picture", &hash.0])
    }

    fn of_dish(at: RestaurantId, id: DishId) -> Self {
        Self::derive(at.city(), &[b"dish", &at.0, &id.0])
    }
}

/// Returns whether operators have hidden the content.
///
/// # Errors
/// If the state cannot be read.
pub fn is_blocked(city: &impl View, content: Content) -> Result<bool, Unreadable> {
    let moderation =
        |id| city.rating(id).map(|it| it.and_then(|it| it.moderation).unwrap_or_default());
    let id = match content {
        Content::Review(id) => return Ok(moderation(id)?.text_hidden),
        Content::Reply(id) => return Ok(moderation(id)?.reply_hidden),
        Content::Dish(at, id) => DecisionId::of_dish(at, id),
        Content::Picture(at, hash) => DecisionId::of_picture(at.city(), hash),
    };
    Ok(city.decision(id)?.is_some_and(|it| it.is_reversible()))
}

impl Content {
    pub(super) fn parties(self, city: &impl View) -> Result<Vec<AffectedParty>, Unreadable> {
        Ok(match self {
            Self::Review(id) | Self::Reply(id) => city.rating(id)?.map_or_else(Vec::new, |it| {
                vec![
                    AffectedParty::Account(it.customer_id),
                    AffectedParty::Restaurant(it.restaurant_id),
                ]
            }),
            Self::Dish(id, _) | Self::Picture(id, _) => vec![AffectedParty::Restaurant(id)],
        })
    }

    fn is_public(self, city: &impl View) -> Result<bool, Unreadable> {
        let exists = match self {
            Self::Review(id) => city.rating(id)?.is_some_and(|it| !it.withdrawn),
            Self::Reply(id) => {
                city.rating(id)?.is_some_and(|it| !it.withdrawn && it.reply.is_some())
            }
            Self::Dish(at, id) => city.dish(at, id)?.is_some_and(|it| !it.hidden && !it.archived),
            Self::Picture(_, hash) => city.image(hash)?.is_some_and(|it| !it.private),
        };
        Ok(exists && !is_blocked(city, self)?)
    }
}

impl ReportContent {
    /// Finds the id that this report has or would get, or its rejection. Nodes ask first, so that a
    /// flood does not reach the log.
    ///
    /// The reports of a day have numbered ids, so the limit needs no counter.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn place(
        &self,
        city: &impl View,
        by: Option<AccountId>,
        now: Timestamp,
    ) -> Result<Result<DecisionId, Rejection>, Unreadable> {
        let Some(founded) = city.city()? else { return Ok(Err(Rejection::CityUnknown)) };
        let known = by
            .map(|id| city.account(id))
            .transpose()?
            .flatten()
            .filter(|it| it.verified_at.is_some());
        let (pool, day) = (known.map_or([0; 16], |it| it.id.0), now.0.div_euclid(DAY_MS));
        let mut own = 0;
        for number in (0_u32..).take(UNNAMED_REPORTS_A_DAY) {
            let id = DecisionId::derive(
                founded.number,
                &[b"report", &pool, &day.to_be_bytes(), &number.to_be_bytes()],
            );
            let Some(made) = city.decision(id)? else {
                if own >= REPORTS_A_DAY {
                    break;
                }
                let gone =
                    field::invalid("/content", "a review, reply, dish or picture that is shown");
                return Ok(if self.content.is_public(city)? { Ok(id) } else { Err(gone) });
            };
            if (made.matter, &made.request, made.subject)
                == (self.matter(), &self.text, by.map(DecisionSubject::Account))
            {
                return Ok(Ok(id));
            }
            own += usize::from(
                matches!(made.matter, Matter::Report { from, .. } if from == self.from),
            );
        }
        Ok(Err(Rejection::TooOften { until: Timestamp((day + 1) * DAY_MS) }))
    }

    fn matter(&self) -> Matter {
        Matter::Report { content: self.content, reason: self.reason, from: self.from }
    }
}

pub(super) fn report(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: ReportContent,
) -> Result<Outcome, Stop> {
    field::reason(stamp.level, &command.text, 0)?;
    let id = command.place(city, person(actor), stamp.at)??;
    if let Some(made) = city.decision(id)? {
        return Ok(Outcome::unchanged(made.revision));
    }
    let (blank, subject) = (
        DecisionRecord::blank(stamp, id, command.matter()),
        person(actor).map(DecisionSubject::Account),
    );
    let mut changes = Changes::new(stamp);
    changes.add_decision(DecisionRecord {
        subject,
        state: DecisionState::Proposed,
        request: command.text,
        ..blank
    });
    Ok(changes.yes())
}

/// Hides content with a decision for its author, or shows it again. `None` if it is so already.
pub(super) fn set_hidden(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    content: Content,
    hidden: bool,
) -> Result<Option<Outcome>, Stop> {
    if is_blocked(city, content)? == hidden {
        return Ok(None);
    }
    let mut changes = Changes::new(stamp);
    let (at, id) = match content {
        Content::Review(rating_id) | Content::Reply(rating_id) => {
            let is_reply = content == Content::Reply(rating_id);
            let (text_hidden, reply_hidden) =
                ((!is_reply).then_some(hidden), is_reply.then_some(hidden));
            let wish = ModerateReview {
                rating_id,
                text_hidden,
                reply_hidden,
                reason: rating_id.to_string(),
            };
            return moderate_review(city, stamp, actor, wish).map(Some);
        }
        Content::Dish(at, id) => {
            if let (Some(dish), Some(restaurant), Some(menu)) =
                (city.dish(at, id)?, city.restaurant(at)?, city.menu(at)?)
            {
                changes.write(Write::Dish(Arc::new(Dish { hidden, ..Arc::unwrap_or_clone(dish) })));
                let version = restaurant.menu_version + 1;
                write_menu(
                    &mut changes,
                    restaurant,
                    Menu { version, ..Arc::unwrap_or_clone(menu) },
                );
            }
            (at, DecisionId::of_dish(at, id))
        }
        Content::Picture(at, hash) => (at, DecisionId::of_picture(at.city(), hash)),
    };
    if hidden {
        changes.add_decision(DecisionRecord {
            id,
            ..DecisionRecord::draft(stamp, DecisionSubject::Restaurant(at), Matter::Hidden(content))
        });
    }
    Ok(Some(changes.yes()))
}
