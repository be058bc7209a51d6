//! Starts scheduled orders: notifies the kitchen, and searches for a courier.

use super::case::OrderCase;
use super::{OrderState, StepKind};
use crate::deadline::Deadline;
use crate::entry::Stamp;
use crate::event::Event;
use crate::ids::OrderId;
use crate::outcome::{Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::view::View;

pub(crate) fn kitchen_at(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    order_id: OrderId,
) -> Result<Outcome, Stop> {
    let mut case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::NotDue)?;
    if !case.order().kitchen_awaited || case.order().kitchen_at != deadline.due_at {
        return Err(Rejection::NotDue.into());
    }
    case.write(Write::DropDeadline(deadline));
    case.kitchen_is_due();
    // An order that is not accepted yet has alerts of its own, and accepting it starts the search.
    if case.order().status.state() != OrderState::Placed {
        if !case.order().is_courier_request() {
            case.order_mut().seen_at = None;
            case.ring(stamp.at);
        }
        case.open_search();
    }
    Ok(case.yes())
}

impl OrderCase {
    /// Records that the kitchen should now start a scheduled order, and emits the event that
    /// notifies it.
    pub(crate) fn kitchen_is_due(&mut self) {
        let (order_id, restaurant_id) = (self.order().id, self.order().restaurant_id);
        self.order_mut().kitchen_awaited = false;
        self.step(StepKind::KitchenDue);
        self.event(Event::OrderKitchenDue { order_id, restaurant_id });
    }
}
