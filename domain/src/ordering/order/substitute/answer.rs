//! Answers substitution proposals, by the customer or by default.

use super::{ItemChange, ProposalAnswer, Substitution, SubstitutionAnswer};
use crate::Rule;
use crate::account::OperatorRole;
use crate::authority::{is_operator, person};
use crate::deadline::{Deadline, Due};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::OrderId;
use crate::level::Level;
use crate::money::Money;
use crate::order::cancel::situation;
use crate::order::case::OrderCase;
use crate::order::ending::OrderEnding;
use crate::order::{CancelReason, Fault, StepKind};
use crate::outcome::{Outcome, Stop};
use crate::payment::PaymentStatus;
use crate::pricing::{IfUnavailable, Receipt};
use crate::rejection::Rejection;
use crate::stock::StockHold;
use crate::stock::hold::portions;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Answers a proposal. Allowed for the customer, and for an operator in their name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AnswerSubstitution {
    pub order_id: OrderId,
    pub answer: SubstitutionAnswer,
    /// Revision of the receipt that the customer saw. Protects against answering another proposal.
    #[serde(default)]
    pub revision: Option<u32>,
}

pub(crate) fn answer_substitution(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: AnswerSubstitution,
) -> Result<Outcome, Stop> {
    let AnswerSubstitution { order_id, answer, revision } = command;
    let mut case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::OrderUnknown)?;
    let theirs = person(actor) == Some(case.order().customer_id);
    if !theirs && !is_operator(city, actor, OperatorRole::Support)? {
        return Err(Rejection::OrderUnknown.into());
    }
    let order = case.order();
    // Each proposal has its own receipt revision, so an answer to an earlier one does not count.
    let meant = revision.is_none_or(|seen| seen == order.receipt.revision);
    let Some(open) = order.substitution.as_deref().filter(|_| meant) else {
        let said = order.last_answer.filter(|said| said.answer == answer);
        return Ok(match said {
            Some(said) if revision.is_none_or(|seen| seen == said.revision) => {
                Outcome::unchanged(order.revision)
            }
            Some(_) | None => return Err(Rejection::ProposalClosed.into()),
        });
    };
    // The deadline may fire late, but the time limit is exact.
    if stamp.at > open.answer_by {
        return Err(Rejection::ProposalClosed.into());
    }
    case.answer(city, answer)?;
    Ok(case.yes())
}

/// Answers a proposal for a customer who did not, with the preference that they set for the item.
pub(crate) fn end_unanswered_proposal(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    order_id: OrderId,
) -> Result<Outcome, Stop> {
    let mut case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::NotDue)?;
    let open = case.order().substitution.as_deref();
    let open = open.filter(|open| open.answer_by == deadline.due_at).ok_or(Rejection::NotDue)?;
    let answer = preference(&case.order().receipt, open, stamp.level);
    case.answer(city, answer)?;
    Ok(case.yes())
}

/// The customer's preference for the item. A substitute is never accepted by default if it has new
/// allergens, if its allergens are not stated, or if it needs a higher age.
fn preference(receipt: &Receipt, open: &Substitution, level: Level) -> SubstitutionAnswer {
    let line = usize::try_from(open.line).ok().and_then(|place| receipt.lines.get(place));
    let needs_answer = match (&open.instead, &open.priced, line) {
        (ItemChange::Replace(_), Some(new), Some(old)) if level.has(Rule::StatedAllergens) => {
            !new.allergens_stated || new.min_age > old.min_age
        }
        _ => false,
    };
    let is_safe = open.new_allergens.is_empty() && !needs_answer;
    match line.map(|line| line.if_unavailable).unwrap_or_default() {
        IfUnavailable::Substitute if is_safe => SubstitutionAnswer::Accept,
        IfUnavailable::Substitute | IfUnavailable::Remove => SubstitutionAnswer::CancelLine,
        IfUnavailable::CancelOrder => SubstitutionAnswer::CancelOrder,
    }
}

impl OrderCase {
    fn answer(&mut self, city: &impl View, answer: SubstitutionAnswer) -> Result<(), Unreadable> {
        let (order_id, restaurant_id) = (self.order().id, self.order().restaurant_id);
        let Some(open) = self.order_mut().substitution.take() else { return Ok(()) };
        let Substitution { line, priced, holds, answer_by, .. } = *open;
        self.drop_deadline(answer_by, Due::SubstitutionBy(order_id));
        let revision = self.order().receipt.revision;
        self.order_mut().last_answer = Some(ProposalAnswer { revision, answer });
        self.step(StepKind::SubstitutionAnswered);
        let place = usize::try_from(line).unwrap_or(usize::MAX);
        let (with, kept) = match answer {
            SubstitutionAnswer::Accept => (priced, true),
            SubstitutionAnswer::Refuse | SubstitutionAnswer::CancelLine => (None, false),
            SubstitutionAnswer::CancelOrder => (None, false),
        };
        if !kept {
            self.free_portions(city, &holds)?;
        }
        let receipt = match answer {
            SubstitutionAnswer::CancelOrder => None,
            SubstitutionAnswer::Accept
            | SubstitutionAnswer::Refuse
            | SubstitutionAnswer::CancelLine => self.order().receipt.replaced(place, with),
        };
        let total = receipt.as_ref().map_or(Money::ZERO, |receipt| receipt.total);
        let told = Event::SubstitutionAnswered { order_id, restaurant_id, line, answer, total };
        self.event(told);
        let Some(receipt) = receipt else {
            return self.cancel_for_missing_item(city);
        };
        self.put_receipt(city, receipt)?;
        self.measure_delivery(city)?;
        if kept {
            self.add_portions(city, holds)?;
        }
        self.release_unneeded_portions(city)
    }

    /// Cancels the order at the restaurant's cost, because nothing is left to cook or the customer
    /// wants nothing else.
    fn cancel_for_missing_item(&mut self, city: &impl View) -> Result<(), Unreadable> {
        let Ok(situation) = situation(self.order(), self.delivery(), Fault::Restaurant) else {
            return Ok(());
        };
        let ending = OrderEnding::Cancelled(CancelReason::OutOfStock, Fault::Restaurant);
        self.end(city, ending, situation)
    }

    /// Stores a changed receipt. The authorization of a card must cover its total.
    pub(crate) fn put_receipt(
        &mut self,
        city: &impl View,
        receipt: Receipt,
    ) -> Result<(), Unreadable> {
        let total = receipt.total;
        self.recount_coupon(city, &receipt)?;
        let order = self.order_mut();
        let before = std::mem::replace(&mut order.receipt, receipt);
        let (order_id, is_more) = (order.id, total > before.total);
        order.first_receipt.get_or_insert_with(|| Box::new(before));
        if self.payment().status == PaymentStatus::None && total > Money::ZERO {
            self.move_payment(PaymentStatus::CashDue);
        }
        match self.payment().status {
            PaymentStatus::CashDue => {
                let payment = self.payment_mut();
                (payment.amount, payment.to_capture) = (total, total);
                if let Some(courier_id) = self.holder().filter(|_| is_more)
                    && self.level().has(Rule::MoneyGate)
                {
                    self.event(Event::CashRaised { order_id, courier_id, amount: total });
                }
                if total == Money::ZERO {
                    self.move_payment(PaymentStatus::None);
                }
            }
            PaymentStatus::Authorized => self.payment_mut().to_capture = total,
            PaymentStatus::None
            | PaymentStatus::CashCollected
            | PaymentStatus::Authorizing
            | PaymentStatus::ActionRequired
            | PaymentStatus::Failed
            | PaymentStatus::Capturing
            | PaymentStatus::Captured
            | PaymentStatus::Voiding
            | PaymentStatus::Voided
            | PaymentStatus::Disputed
            | PaymentStatus::Lost => {}
        }
        Ok(())
    }

    /// Closes an open proposal when the order ends.
    pub(crate) fn drop_proposal(&mut self, city: &impl View) -> Result<(), Unreadable> {
        let order_id = self.order().id;
        if self.order().substitution.is_none() {
            return Ok(());
        }
        let Some(open) = self.order_mut().substitution.take() else { return Ok(()) };
        self.drop_deadline(open.answer_by, Due::SubstitutionBy(order_id));
        self.free_portions(city, &open.holds)
    }

    /// Returns the substitute's reserved portions to the stock.
    fn free_portions(&mut self, city: &impl View, holds: &[StockHold]) -> Result<(), Unreadable> {
        for hold in holds {
            self.change_stock(city, hold.target, |stock| stock.give_back(hold.quantity))?;
        }
        Ok(())
    }

    /// Adds the stock reserved for the substitute to the order's reservations. Counts it as sold if
    /// the kitchen has started.
    pub(crate) fn add_portions(
        &mut self,
        city: &impl View,
        holds: Vec<StockHold>,
    ) -> Result<(), Unreadable> {
        if self.order().holds.cooked {
            for hold in &holds {
                self.change_stock(city, hold.target, |stock| stock.sell(hold.quantity))?;
            }
        }
        let own = &mut self.order_mut().holds.stock;
        for hold in holds {
            match own.iter_mut().find(|held| held.target == hold.target) {
                Some(held) => held.quantity = held.quantity.saturating_add(hold.quantity),
                None => own.push(hold),
            }
        }
        Ok(())
    }

    /// Returns portions that the receipt no longer contains, unless the kitchen has started.
    fn release_unneeded_portions(&mut self, city: &impl View) -> Result<(), Unreadable> {
        if self.order().holds.cooked {
            return Ok(());
        }
        let needed: BTreeMap<_, _> = portions(&self.order().receipt);
        let held = std::mem::take(&mut self.order_mut().holds.stock);
        for StockHold { target, quantity } in held {
            let keep = quantity.min(needed.get(&target).copied().unwrap_or(0));
            let free = quantity - keep;
            if free > 0 {
                self.change_stock(city, target, |stock| stock.give_back(free))?;
            }
            if keep > 0 {
                self.order_mut().holds.stock.push(StockHold { target, quantity: keep });
            }
        }
        Ok(())
    }
}
