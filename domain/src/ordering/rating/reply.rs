//! Answers ratings in the restaurant's name.

use super::RatingReply;
use crate::account::StaffRole;
use crate::authority::require_staff;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{RatingId, RestaurantId};
use crate::limits::TEXT_LETTERS;
use crate::outcome::{Changes, Outcome, Stop, Write, repeated};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Answers a rating publicly. Allowed for managers of the restaurant. The answer cannot be changed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReplyRating {
    pub rating_id: RatingId,
    pub restaurant_id: RestaurantId,
    pub text: String,
}

pub(crate) fn reply_rating(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: ReplyRating,
) -> Result<Outcome, Stop> {
    let ReplyRating { rating_id, restaurant_id, text } = command;
    require_staff(city, actor, restaurant_id, StaffRole::Manager)?;
    let rating = city.rating(rating_id)?.filter(|rating| rating.restaurant_id == restaurant_id);
    let rating = rating.ok_or(Rejection::RatingUnknown)?;
    if let Some(said) = &rating.reply {
        return repeated(said.text == text, rating.revision);
    }
    field::letters("/text", &text, 1..=TEXT_LETTERS)?;
    let mut rating = Arc::unwrap_or_clone(rating);
    let order_id = rating.order_id;
    rating.reply = Some(RatingReply { text, at: stamp.at });
    rating.revision = stamp.index;
    let mut changes = Changes::new(stamp);
    changes.write(Write::Rating(Arc::new(rating)));
    changes.event(Event::RatingReplied { order_id, restaurant_id });
    Ok(changes.yes())
}
