//! Answers a claim in the restaurant's name. If the restaurant does not answer, small claims are
//! accepted.

use super::make::price_of;
use super::{Claim, ClaimLine, ClaimStatus};
use crate::Rule;
use crate::account::StaffRole;
use crate::authority::require_staff;
use crate::cold::hot_order;
use crate::deadline::{Deadline, Due};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{ClaimId, RefundId, RestaurantId};
use crate::limits::TEXT_LETTERS;
use crate::money::Money;
use crate::order::Fault;
use crate::order::case::OrderCase;
use crate::outcome::{Outcome, Stop, Write};
use crate::payout::is_of_former_company;
use crate::refund::make::{NewRefund, refunded_lines};
use crate::rejection::Rejection;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Accepts or contests a claim. Allowed for managers of the restaurant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AnswerClaim {
    pub claim_id: ClaimId,
    pub restaurant_id: RestaurantId,
    pub accept: bool,
    pub text: Option<String>,
}

pub(crate) fn answer_claim(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: AnswerClaim,
) -> Result<Outcome, Stop> {
    let AnswerClaim { claim_id, restaurant_id, accept, text } = command;
    require_staff(city, actor, restaurant_id, StaffRole::Manager)?;
    let claim = city.claim(claim_id)?.filter(|claim| claim.restaurant_id == restaurant_id);
    let claim = claim.ok_or(Rejection::ClaimUnknown)?;
    if claim.is_of_former_company(city, stamp)? {
        return Err(Rejection::ClaimUnknown.into());
    }
    check(accept, text.as_deref())?;
    let accepted = Some(text.clone().unwrap_or_default());
    match claim.status {
        ClaimStatus::Open { .. } => {}
        // Repeating the answer that settled the claim changes nothing.
        ClaimStatus::Settled { .. }
            if accept && claim.decision.is_none() && claim.answer == text =>
        {
            return Ok(Outcome::unchanged(claim.revision));
        }
        ClaimStatus::Contested
            if claim.answer == accepted && stamp.level.has(Rule::UncollectedPayWaits) =>
        {
            return Ok(Outcome::unchanged(claim.revision));
        }
        ClaimStatus::Contested if !accept && claim.answer == text => {
            return Ok(Outcome::unchanged(claim.revision));
        }
        ClaimStatus::Contested | ClaimStatus::Settled { .. } | ClaimStatus::Refused => {
            return Err(Rejection::ClaimClosed.into());
        }
    }
    let mut case = OrderCase::load(city, stamp, claim.order_id)?.ok_or(Rejection::ClaimUnknown)?;
    let claim = Claim { answer: text, ..Arc::unwrap_or_clone(claim) };
    let taken = refunded_lines(city, &case)?;
    if accept {
        case.concede(city, claim, &taken)?;
    } else {
        case.contest(claim);
    }
    Ok(case.yes())
}

/// Rejects a contested claim without an explanation. An accepted one needs none.
fn check(accept: bool, text: Option<&str>) -> Result<(), Rejection> {
    let least = usize::from(!accept);
    field::letters("/text", text.unwrap_or(""), least..=TEXT_LETTERS)
}

/// Decides a claim that the restaurant did not answer: small ones are refunded, operators decide
/// the others.
pub(crate) fn decide_unanswered_claim(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    claim_id: ClaimId,
) -> Result<Outcome, Stop> {
    let awaited = ClaimStatus::Open { answer_by: deadline.due_at };
    let claim = city.claim(claim_id)?.filter(|claim| claim.status == awaited);
    let claim = claim.ok_or(Rejection::NotDue)?;
    let mut case = OrderCase::load(city, stamp, claim.order_id)?.ok_or(Rejection::NotDue)?;
    // Counts all refunds of the order, so that many small claims do not avoid the limit.
    let given = case.gone().0 + case.payment().unreturned.0 - case.payment().unowed.0;
    let held = case.order().receipt.coupon.zip(case.order().holds.coupon);
    let given =
        given + claim.to_voucher.0 + held.map_or(0, |(first, now)| first.amount.0 - now.amount.0);
    let small = given.saturating_add(claim.asked.0) <= case.rules().claim_limit.0;
    let claim = Arc::unwrap_or_clone(claim);
    let taken = refunded_lines(city, &case)?;
    if !small || claim.is_of_former_company(city, stamp)? {
        case.contest(claim);
    } else if let Err(stop) = case.concede(city, claim.clone(), &taken) {
        // An operator decides a claim that cannot be refunded automatically.
        stop.rejection()?;
        case.contest(claim);
    }
    Ok(case.yes())
}

impl Claim {
    /// Describes the refund of this claim at the restaurant's cost.
    pub(super) fn conceded(&self, amount: Money) -> NewRefund {
        NewRefund {
            refund_id: RefundId::of(self.id),
            amount,
            lines: Vec::new(),
            target: self.target(),
            fault: Fault::Restaurant,
            reason: format!("claim {}", self.id),
            request: self.request,
        }
    }

    fn is_of_former_company(&self, city: &impl View, stamp: &Stamp) -> Result<bool, Unreadable> {
        let order = hot_order(city, self.order_id)?.filter(|_| stamp.level.has(Rule::MoneyGate));
        order.map_or(Ok(false), |it| is_of_former_company(city, &it))
    }
}

impl OrderCase {
    /// Accepts the claim at the restaurant's cost. Refunds the claimed amount, less earlier
    /// refunds. Operators decide if the restaurant's balance cannot bear it.
    fn concede(&mut self, city: &impl View, claim: Claim, taken: &[ClaimLine]) -> Result<(), Stop> {
        // An operator has refunded these lines already.
        if !claim.lines.is_empty() && price_of(&self.order().receipt, taken, &claim.lines).is_err()
        {
            return Err(Rejection::OverCaptured { left: 0 }.into());
        }
        let amount = claim.asked.min(self.refundable());
        if !self.covers_cash_refund(city, amount)? {
            // An answer, even an empty one, makes a repeat recognisable.
            self.contest(Claim { answer: Some(claim.answer.unwrap_or_default()), ..claim });
            return Ok(());
        }
        let gift = claim.conceded(amount);
        self.settle_claim(city, claim, gift)
    }

    /// Passes the claim on to operators.
    fn contest(&mut self, mut claim: Claim) {
        let (claim_id, order_id) = (claim.id, claim.order_id);
        let restaurant_id = claim.restaurant_id;
        self.answered(&claim);
        claim.status = ClaimStatus::Contested;
        self.keep_claim(claim);
        self.event(Event::ClaimContested { claim_id, order_id, restaurant_id });
    }

    /// Deletes the deadline for the restaurant's answer.
    pub(super) fn answered(&mut self, claim: &Claim) {
        match claim.status {
            ClaimStatus::Open { answer_by } => {
                self.drop_deadline(answer_by, Due::ClaimAnswerBy(claim.id));
            }
            ClaimStatus::Contested | ClaimStatus::Settled { .. } | ClaimStatus::Refused => {}
        }
    }

    pub(super) fn keep_claim(&mut self, mut claim: Claim) {
        claim.revision = self.revision();
        self.write(Write::Claim(Arc::new(claim)));
    }
}
