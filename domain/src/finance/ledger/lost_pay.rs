//! Makes a decision of the pay that the end of an order takes from the party at fault.

use crate::Rule;
use crate::decision::{DecisionRecord, DecisionState, PayCause};
use crate::ids::DecisionId;
use crate::ledger::{Payee, balance_of};
use crate::limits::UNCOLLECTED_ROWS;
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::order::{Bill, Fault, Situation};
use crate::view::{Unreadable, View};

impl OrderCase {
    /// Returns the bill for this end. A courier whom no operator has blamed is paid, and the loss
    /// of that pay is only proposed.
    pub(crate) fn bill_with_decision(
        &mut self,
        city: &impl View,
        situation: Situation,
    ) -> Result<Bill, Unreadable> {
        let (fee, fault) = (self.rules().callout_fee, Fault::Platform);
        let bill = Bill::of(self.order(), situation, fee);
        let payee = match bill.fault.filter(|_| self.level().has(Rule::Decisions)) {
            Some(Fault::Courier) => self.carrier().map(Payee::Courier),
            Some(Fault::Restaurant) => Some(Payee::Restaurant(self.order().payee_id())),
            Some(Fault::Customer | Fault::Platform) | None => None,
        };
        let Some(payee) = payee else { return Ok(bill) };
        let (blameless, cause) = match situation {
            Situation::Courier => (Situation::LateOnTheWay(fault), PayCause::Lost),
            Situation::LateOnTheWay(_) => (Situation::LateOnTheWay(fault), PayCause::Late),
            Situation::Platform { started, assigned, .. } => {
                (Situation::Platform { fault, started, assigned }, PayCause::Cancelled)
            }
            Situation::Restaurant { assigned } => {
                let started = self.order().holds.cooked && self.level().has(Rule::MoneyGate);
                (Situation::Platform { fault, started, assigned }, PayCause::Cancelled)
            }
            Situation::Completed
            | Situation::BeforeAccept(_)
            | Situation::CustomerEarly { .. }
            | Situation::CustomerLate { .. }
            | Situation::Undelivered
            | Situation::PickupNoShow => return Ok(bill),
        };
        let paid = Bill::of(self.order(), blameless, fee);
        let earned = |bill: &Bill| {
            let settlement = self.settlement(city, bill, self.level());
            settlement
                .map(|it| self.end_draft(bill, it, self.carrier()).earned(Some(payee.holder())))
        };
        let amount = Money(earned(&paid)? - earned(&bill)?);
        let (changes, order) = self.changes_and_order();
        let draft = DecisionRecord {
            order_id: Some(order.id),
            ..DecisionRecord::of_pay(city, &changes.stamp(), payee, amount, cause)?
        };
        if changes.is_blamed_by_operator || bill.fault != Some(Fault::Courier) {
            changes.add_decision(draft);
            return Ok(bill);
        }
        // Pay that a full list only sums up waits for an operator anyway. A refusal of that sum
        // could not lower the proposal, so the pay could be taken twice.
        if changes.stamp().level.has(Rule::MoneyGate)
            || balance_of(city, payee.holder())?.still_uncollected(city)?.len() < UNCOLLECTED_ROWS
        {
            changes.add_decision(DecisionRecord {
                id: DecisionId::of_order(order.id),
                state: DecisionState::Proposed,
                ..draft
            });
        }
        Ok(Bill { courier_paid: paid.courier_paid, callout: paid.callout, ..bill })
    }
}
