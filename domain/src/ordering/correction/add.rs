//! Adds dishes to an order: the customer asks, and the kitchen answers. Prices, stock and receipt
//! follow the code of substitutions. The request never holds the order up.

use super::{RequestKey, own_or_desk};
use crate::coupon::CouponProblem;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{OrderId, RestaurantId};
use crate::limits::BASKET_LINES;
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::order::kitchen::order_of_kitchen;
use crate::order::{ChangedBy, Order, OrderState, Pin};
use crate::outcome::{Outcome, Stop};
use crate::pricing::rounding::spread;
use crate::pricing::{BasketLine, Receipt, ReceiptLine};
use crate::rejection::{BasketProblem, Rejection};
use crate::stock::StockHold;
use crate::stock::hold::{portions, reserve};
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Asks the kitchen for more dishes, in place of an earlier request that is still open. Allowed for
/// the customer, support staff and operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AddDishes {
    pub order_id: OrderId,
    pub key: RequestKey,
    /// Empty to withdraw the request.
    pub basket: Vec<BasketLine>,
    /// New total that the sender has agreed to.
    pub expected_total: Option<Money>,
    /// PIN for the door, in case the new total needs one.
    pub pin: Option<Pin>,
}

/// Answers a request for more dishes. Allowed for staff of the restaurant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AnswerAddition {
    pub order_id: OrderId,
    pub restaurant_id: RestaurantId,
    /// Revision of the request that the kitchen saw.
    pub revision: u64,
    pub accept: bool,
}

/// A request for more dishes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Addition {
    pub lines: Vec<ReceiptLine>,
    pub state: AdditionState,
    pub pin: Option<Pin>,
    /// Log index of the request.
    pub revision: u64,
}

/// State of a request for more dishes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AdditionState {
    Asked,
    Accepted,
    /// The kitchen has refused, or has finished the order without an answer.
    Refused,
}

impl Order {
    /// Request for more dishes that the kitchen has yet to answer.
    pub fn open_addition(&self) -> Option<&Addition> {
        self.corrections.addition.as_deref().filter(|it| it.state == AdditionState::Asked)
    }
}

pub(super) fn add_dishes(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    AddDishes { order_id, key, basket, expected_total, pin }: AddDishes,
) -> Result<Outcome, Stop> {
    let (mut case, by_desk) = own_or_desk(city, stamp, actor, order_id)?;
    case.begin_correction(key, by_desk)?;
    case.order().require_sale()?;
    if !matches!(
        case.order().status.state(),
        OrderState::Placed | OrderState::Accepted | OrderState::Preparing
    ) {
        return Err(case.moved_on());
    }
    if basket.is_empty() && case.order().open_addition().is_none() {
        return Err(Rejection::ProposalClosed.into());
    }
    let room = BASKET_LINES.saturating_sub(case.order().receipt.lines.len());
    field::length("/basket", basket.len(), 0..=room)?;
    case.order_mut().corrections.addition = None;
    let mut lines = Vec::new();
    for wanted in &basket {
        field::sealed("/basket/note", &wanted.note)?;
        lines.push(case.price_line(city, wanted, case.order().when.sold_at(stamp.at))?);
    }
    let totals: Vec<Money> = lines.iter().map(|line| line.total).collect();
    let shares = spread(case.voucher_rest(city)?, &totals);
    for (line, share) in lines.iter_mut().zip(shares).filter(|(_, share)| !share.is_zero()) {
        (line.discount, line.tax) = (share, line.tax_after(share, case.order().receipt.tax_on_top));
    }
    if !lines.is_empty() {
        let (receipt, _) = case.with_dishes(city, &lines)?;
        if !by_desk && !case.passes_rules(city, stamp, receipt.total, case.order().marks)? {
            return Err(Rejection::SupportNeeded.into());
        }
        case.agree(city, stamp, &receipt, expected_total)?;
        let needs_pin = case.rules().pin_from.is_some_and(|from| receipt.total >= from);
        let pin = pin.filter(|_| {
            needs_pin && case.order().destination.is_some() && !case.order().is_for_guest()
        });
        let addition = Addition { lines, state: AdditionState::Asked, pin, revision: stamp.index };
        case.order_mut().corrections.addition = Some(Box::new(addition));
    }
    case.alert_kitchen();
    Ok(case.yes())
}

pub(super) fn answer_addition(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    AnswerAddition { order_id, restaurant_id, revision, accept }: AnswerAddition,
) -> Result<Outcome, Stop> {
    let mut case = order_of_kitchen(city, stamp, actor, restaurant_id, order_id)?;
    let seen = case.order().corrections.addition.clone().filter(|it| it.revision == revision);
    let seen = seen.ok_or(Rejection::ProposalClosed)?;
    match (seen.state, accept) {
        (AdditionState::Asked, _) => case.close_addition(accept),
        (AdditionState::Accepted, true) | (AdditionState::Refused, false) => {
            return Ok(Outcome::unchanged(case.order().revision));
        }
        (AdditionState::Accepted | AdditionState::Refused, _) => {
            return Err(Rejection::ProposalClosed.into());
        }
    }
    if accept {
        // Another order may have used the voucher's rest since the customer agreed to the total.
        let rest = case.held_voucher(city)?.and_then(|it| it.rest()).unwrap_or_default();
        if seen.lines.iter().map(|line| line.discount).sum::<Money>() > rest {
            return Err(CouponProblem::UsedUp.into());
        }
        let before = case.order().clone();
        let (receipt, holds) = case.with_dishes(city, &seen.lines)?;
        case.agree(city, stamp, &receipt, Some(receipt.total))?;
        for hold in &holds {
            case.change_stock(city, hold.target, |stock| stock.reserve(hold.quantity))?;
        }
        case.add_portions(city, holds)?;
        case.put_receipt(city, receipt)?;
        case.measure_delivery(city)?;
        let pins = &mut case.order_mut().pins;
        pins.door = pins.door.take().or(seen.pin);
        case.report_change(&before, actor, ChangedBy::Restaurant);
    }
    Ok(case.yes())
}

impl OrderCase {
    /// Returns the receipt with more lines, and the stock that they need.
    fn with_dishes(
        &self,
        city: &impl View,
        lines: &[ReceiptLine],
    ) -> Result<(Receipt, Vec<StockHold>), Stop> {
        let (order, problem) = (self.order(), BasketProblem::AmountTooLarge);
        let receipt =
            order.receipt.with_lines(lines).ok_or(Rejection::BasketInvalid { line: 0, problem })?;
        let needed = portions(&Receipt { lines: lines.to_vec(), ..Receipt::default() });
        let cooks_at = order.kitchen_at.max(self.at());
        Ok((receipt, reserve(city, order.restaurant_id, &needed, cooks_at)?.holds))
    }

    /// Refuses an open request, because the food is ready or the order has ended.
    pub(crate) fn lapse_addition(&mut self) {
        if self.order().open_addition().is_some() {
            self.close_addition(false);
        }
    }

    fn close_addition(&mut self, accepted: bool) {
        let (order_id, restaurant_id) = (self.order().id, self.order().restaurant_id);
        if let Some(addition) = &mut self.order_mut().corrections.addition {
            addition.state =
                if accepted { AdditionState::Accepted } else { AdditionState::Refused };
        }
        self.event(Event::AdditionAnswered { order_id, restaurant_id, accepted });
    }
}
