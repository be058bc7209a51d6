//! Records that a restaurant has seen an order, or its cancellation.

use super::OrderState;
use super::case::OrderCase;
use super::kitchen::order_of_kitchen;
use crate::Rule;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::{OrderId, RestaurantId};
use crate::outcome::{Outcome, Stop};
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};

/// Stops the alerts for an order that somebody has seen, or confirms that it was cancelled.
/// Allowed for staff of the restaurant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeenOrder {
    pub order_id: OrderId,
    pub restaurant_id: RestaurantId,
}

pub(crate) fn seen_order(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: SeenOrder,
) -> Result<Outcome, Stop> {
    let SeenOrder { order_id, restaurant_id } = command;
    let mut case = order_of_kitchen(city, stamp, actor, restaurant_id, order_id)?;
    // Accepted in any state, because a slow tablet may report it after the order has advanced.
    if case.order().seen_at.is_some() && !case.order().end_unseen {
        return Ok(Outcome::unchanged(case.order().revision));
    }
    case.order_mut().seen_at.get_or_insert(stamp.at);
    case.order_mut().end_unseen = false;
    case.was_seen();
    case.event(Event::OrderSeen { order_id, restaurant_id });
    Ok(case.yes())
}

impl OrderCase {
    /// Needs no confirmation of an end that the kitchen caused, unless an operator acted for it.
    pub(crate) fn ended_by(&mut self, city: &impl View, actor: &Actor) -> Result<(), Unreadable> {
        let restaurant_id = self.order().restaurant_id;
        let is_kitchen = match actor {
            Actor::Account { account_id, .. } => {
                city.account(*account_id)?.is_some_and(|it| it.staff.contains_key(&restaurant_id))
            }
            Actor::Key { .. } => true,
            Actor::Anyone | Actor::System => false,
        };
        self.order_mut().end_unseen &= !is_kitchen;
        Ok(())
    }

    /// Asks the kitchen to confirm the end of an order that it still has. Call it before the order
    /// moves. The kitchen's own commands clear `end_unseen` again.
    pub(super) fn tell_kitchen_of_end(&mut self) {
        let in_kitchen = match self.order().status.state() {
            OrderState::Placed
            | OrderState::Accepted
            | OrderState::Preparing
            | OrderState::Ready => true,
            OrderState::Pending
            | OrderState::HandedOff
            | OrderState::Completed
            | OrderState::Rejected
            | OrderState::Expired
            | OrderState::Cancelled
            | OrderState::NoShow => false,
        };
        if in_kitchen && self.level().has(Rule::UnseenEndings) {
            self.order_mut().end_unseen = true;
        }
    }
}
