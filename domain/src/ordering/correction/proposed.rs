//! Changes that staff enter and that cost more. They wait for the customer's answer.

use super::{AddDishes, ChangeOrder, RequestKey, add, change, own_or_desk};
use crate::authority::require_other_judge;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::OrderId;
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::order::{Order, OrderState};
use crate::outcome::{Outcome, Stop, Write};
use crate::overlay::Overlay;
use crate::pricing::ReceiptLine;
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// A change that waits for the customer. The next one replaces it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProposedChange {
    pub wish: ChangeWish,
    /// Sender, with whose rights the change is made.
    pub by: Actor,
    /// Prices of the added dishes.
    pub lines: Vec<ReceiptLine>,
    /// Total of the order after the change.
    pub total: Money,
    /// Log index of the request.
    pub revision: u64,
}

/// Request that can raise the total of an order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ChangeWish {
    Details(Box<ChangeOrder>),
    Dishes(AddDishes),
}

/// Answers a proposed change. The customer may agree or refuse, and the desk may withdraw it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AnswerChange {
    pub order_id: OrderId,
    pub key: RequestKey,
    /// Revision of the proposal that the sender saw.
    pub revision: u64,
    pub accept: bool,
    /// Total that the customer agrees to. `None` for that of the proposal.
    pub expected_total: Option<Money>,
}

impl Order {
    /// Change that the customer can still agree to.
    pub fn proposed_change(&self) -> Option<&ProposedChange> {
        use OrderState::{Accepted, Placed, Preparing};
        let takes_dishes = matches!(self.status.state(), Placed | Accepted | Preparing);
        self.corrections.proposed.as_deref().filter(|it| takes_dishes || it.lines.is_empty())
    }

    /// Total with the dishes that the kitchen has yet to accept.
    pub(crate) fn highest_total(&self) -> Money {
        let asked = self.open_addition().and_then(|it| self.receipt.with_lines(&it.lines));
        asked.map_or(self.receipt.total, |it| it.total)
    }
}

/// Stores a request that its handler has checked, in place of carrying it out.
pub(crate) fn propose(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    wish: ChangeWish,
) -> Result<Outcome, Stop> {
    let (order_id, key, total, basket) = match &wish {
        ChangeWish::Details(it) => (it.order_id, it.key, it.expected_total, &[][..]),
        ChangeWish::Dishes(it) => (it.order_id, it.key, it.expected_total, &it.basket[..]),
    };
    let (mut case, _) = own_or_desk(city, stamp, actor, order_id)?;
    require_other_judge(city, stamp, actor, &case.parties())?;
    case.begin_correction(key, true)?;
    let at = case.order().when.sold_at(stamp.at);
    let lines = basket.iter().map(|it| case.price_line(city, it, at)).collect::<Result<_, _>>()?;
    let (by, total) = (actor.clone(), total.ok_or(Rejection::Forbidden)?);
    let proposed = ProposedChange { wish, by, lines, total, revision: stamp.index };
    case.order_mut().corrections.proposed = Some(Box::new(proposed));
    case.event(Event::ChangeProposed { order_id, total });
    Ok(case.yes())
}

pub(super) fn answer_change(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    AnswerChange { order_id, key, revision, accept, expected_total }: AnswerChange,
) -> Result<Outcome, Stop> {
    let (mut case, by_desk) = own_or_desk(city, stamp, actor, order_id)?;
    case.order().stop_repeat(Some(key))?;
    let seen = case.order().proposed_change().filter(|it| it.revision == revision).cloned();
    let ProposedChange { wish, by, total, .. } = seen.ok_or(Rejection::ProposalClosed)?;
    case.order_mut().corrections.proposed = None;
    if !accept {
        return close(case, key);
    }
    if by_desk {
        return Err(Rejection::Forbidden.into());
    }
    let writes = &[Write::Order(Arc::new(case.order().clone()))];
    let answered: &dyn View = &Overlay { city, writes };
    let expected_total = expected_total.or(Some(total));
    let made = match wish {
        ChangeWish::Details(it) => {
            change::change_order(&answered, stamp, &by, ChangeOrder { key, expected_total, ..*it })
        }
        ChangeWish::Dishes(it) => {
            add::add_dishes(&answered, stamp, &by, AddDishes { key, expected_total, ..it })
        }
    };
    match made {
        // The sender has lost their role.
        Err(Stop::Rejected(Rejection::OrderUnknown)) => Err(Rejection::ProposalClosed.into()),
        Ok(outcome) if outcome.writes.is_empty() => close(case, key),
        other => other,
    }
}

fn close(mut case: OrderCase, key: RequestKey) -> Result<Outcome, Stop> {
    case.begin_correction(key, true)?;
    case.event(Event::ChangeDropped { order_id: case.order().id });
    Ok(case.yes())
}
