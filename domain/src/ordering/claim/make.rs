//! Creates claims of customers.

use super::{Claim, ClaimKind, ClaimLine, ClaimStatus};
use crate::Rule;
use crate::authority::person;
use crate::deadline::Due;
use crate::delivery::{DeliveryState, DeliveryStatus};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::fraud::CounterKind;
use crate::ids::{AccountId, ClaimId, OrderId};
use crate::image::ImageHash;
use crate::limits::{
    BASKET_LINES, CLAIM_PHOTOS, CLAIM_WITHIN_MS, LATE_MS, ORDER_CLAIMS, QUALITY_WAIT_MS,
};
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::order::late::kitchen_delay_ms;
use crate::order::{OrderState, travel_ms};
use crate::outcome::{Outcome, Stop, Write, repeated};
use crate::payment::PaymentStatus;
use crate::payout::is_of_former_company;
use crate::pricing::Receipt;
use crate::refund::make::refunded_lines;
use crate::rejection::Rejection;
use crate::sealed::{Digest, Sealed};
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Creates a claim about a finished order, within 48 hours. Allowed only for the customer of the
/// order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MakeClaim {
    pub claim_id: ClaimId,
    pub order_id: OrderId,
    pub kind: ClaimKind,
    pub lines: Vec<ClaimLine>,
    pub photos: Vec<ImageHash>,
    pub text: Sealed,
    pub request: Digest,
}

pub(crate) fn make_claim(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: MakeClaim,
) -> Result<Outcome, Stop> {
    let order = city.order(command.order_id)?;
    if order.is_none_or(|order| person(actor) != Some(order.customer_id)) {
        return Err(Rejection::OrderUnknown.into());
    }
    if let Some(claim) = city.claim(command.claim_id)? {
        return repeated(
            claim.order_id == command.order_id && claim.request == command.request,
            claim.made_index,
        );
    }
    let mut case =
        OrderCase::load(city, stamp, command.order_id)?.ok_or(Rejection::OrderUnknown)?;
    check(city, case.order().customer_id, &command)?;
    can_claim(&case, command.kind, case.held_voucher(city)?.is_some())?;
    let before = earlier(city, &case)?;
    let asked = asked(&case, &command, &before)?;
    case.count(city, CounterKind::Claims)?;
    let is_sold = stamp.level.has(Rule::MoneyGate) && is_of_former_company(city, case.order())?;
    case.make_claim(city, command, asked, is_sold)?;
    Ok(case.yes())
}

/// Checks the fields, and that the photos belong to the customer.
fn check(city: &impl View, customer_id: AccountId, wish: &MakeClaim) -> Result<(), Stop> {
    field::sealed("/text", &wish.text)?;
    field::length("/photos", wish.photos.len(), 0..=CLAIM_PHOTOS)?;
    for hash in &wish.photos {
        if city.image(*hash)?.is_none_or(|image| image.owner != customer_id) {
            return Err(Rejection::ImageUnknown.into());
        }
    }
    Ok(())
}

/// Rejects claims that the order's state does not allow.
fn can_claim(case: &OrderCase, kind: ClaimKind, has_voucher: bool) -> Result<(), Rejection> {
    let order = case.order();
    let state = order.status.state();
    if !state.is_terminal() {
        return Err(Rejection::OrderMovedOn { state });
    }
    // A customer of a cancelled order has no food that could be missing or cold.
    if state != OrderState::Completed && kind != ClaimKind::NeverCame {
        return Err(Rejection::ClaimClosed);
    }
    // An undelivered cash order leaves a debt and no payment. The customer must be able to claim
    // that nobody came.
    let owed = order.bill.is_some_and(|bill| bill.customer_pays > Money::ZERO);
    let charged = case.charged() > Money::ZERO;
    let heard = charged || has_voucher || (owed && kind == ClaimKind::NeverCame);
    if !heard {
        return Err(Rejection::ClaimClosed);
    }
    let ended_at = order.ended_at.unwrap_or(order.placed_at);
    if case.at().ms_since(ended_at) > CLAIM_WITHIN_MS {
        return Err(Rejection::ClaimClosed);
    }
    field::length("/claims", order.claims.len() + 1, 1..=ORDER_CLAIMS)
}

/// Parts of the order that earlier claims were about.
#[derive(Debug, Default)]
struct EarlierClaims {
    lines: Vec<ClaimLine>,
    late: bool,
    never_came: bool,
}

fn earlier(city: &impl View, case: &OrderCase) -> Result<EarlierClaims, Unreadable> {
    let mut earlier =
        EarlierClaims { lines: refunded_lines(city, case)?, ..EarlierClaims::default() };
    let order = case.order();
    // Claims about an end that was cancelled have got no money.
    let since = order.ended_at.filter(|_| order.corrections.reopened);
    for claim_id in &order.claims {
        let Some(claim) = city.claim(*claim_id)?.filter(|it| Some(it.made_at) >= since) else {
            continue;
        };
        earlier.lines.extend_from_slice(&claim.lines);
        earlier.late |= claim.kind == ClaimKind::Late;
        earlier.never_came |= claim.kind == ClaimKind::NeverCame;
    }
    Ok(earlier)
}

/// Computes the claimed amount from the receipt. At most what the customer was charged.
fn asked(case: &OrderCase, wish: &MakeClaim, before: &EarlierClaims) -> Result<Money, Rejection> {
    let charged = case.charged();
    match wish.kind {
        ClaimKind::Missing | ClaimKind::Wrong | ClaimKind::Quality | ClaimKind::Allergy => {
            let asked = price_of(&case.order().receipt, &before.lines, &wish.lines)?;
            Ok(asked.min(charged))
        }
        ClaimKind::Late | ClaimKind::NeverCame if !wish.lines.is_empty() => {
            Err(field::invalid("/lines", "none: this is about the whole order"))
        }
        // Lateness can be claimed once.
        ClaimKind::Late if before.late => Err(Rejection::ClaimClosed),
        ClaimKind::NeverCame if before.never_came => Err(Rejection::ClaimClosed),
        ClaimKind::Late if case.order().destination.is_none() => {
            Err(field::invalid("/kind", "late refunds the delivery fee, and this order had none"))
        }
        ClaimKind::Late if !is_late(case) => {
            Err(field::invalid("/kind", "late: from 20 minutes after the promised time on"))
        }
        ClaimKind::Late => Ok(case.order().receipt.delivery_with_tax().min(charged)),
        ClaimKind::NeverCame => Ok(charged),
    }
}

/// Price paid for these lines, after the coupon and with tax. Without the quantities in `before`,
/// which were claimed earlier.
pub(crate) fn price_of(
    receipt: &Receipt,
    before: &[ClaimLine],
    lines: &[ClaimLine],
) -> Result<Money, Rejection> {
    field::length("/lines", lines.len(), 1..=BASKET_LINES)?;
    if lines.iter().any(|line| line.quantity == 0) {
        return Err(field::invalid("/lines", "at least one of each line"));
    }
    let rule = "lines of the receipt, in quantities that were not claimed before";
    receipt.part_after(before, lines).ok_or_else(|| field::invalid("/lines", rule))
}

/// Whether the order arrived so late that its delivery fee is refunded.
fn is_late(case: &OrderCase) -> bool {
    let order = case.order();
    let latest = order.promised.to.plus_ms(LATE_MS);
    let promised = order.promised.to > Timestamp::default();
    promised && arrived_at(case).is_some_and(|came| came > latest)
}

/// When the courier arrived at the door. Uses the phone's time if it was offline.
fn arrived_at(case: &OrderCase) -> Option<Timestamp> {
    if case.order().is_own_delivery() {
        return case
            .order()
            .ended_at
            .filter(|_| case.order().status == crate::order::OrderStatus::Completed);
    }
    let delivery = case.delivery()?;
    match delivery.status {
        DeliveryStatus::Delivered { .. } => delivery.last_step_at.or(case.order().ended_at),
        DeliveryStatus::Waiting
        | DeliveryStatus::Unassigned
        | DeliveryStatus::Offering { .. }
        | DeliveryStatus::Assigned { .. }
        | DeliveryStatus::AtStore { .. }
        | DeliveryStatus::PickedUp { .. }
        | DeliveryStatus::AtDoor { .. }
        | DeliveryStatus::Failed { .. }
        | DeliveryStatus::Returning { .. }
        | DeliveryStatus::Returned { .. }
        | DeliveryStatus::Disposed { .. }
        | DeliveryStatus::Cancelled
        | DeliveryStatus::Lost { .. } => None,
    }
}

/// True if the food was ready so late that the courier could not be on time. From feature level 3
/// on, a report that only followed a late courier does not count, nor does a rescued order.
fn kitchen_was_late(case: &OrderCase) -> bool {
    let order = case.order();
    let found = order.moment_of(DeliveryState::Assigned);
    if order.was_rescued() {
        return false;
    }
    if case.level().has(Rule::BlameByPlan) && found < order.ready_at {
        return case
            .delivery()
            .is_some_and(|it| kitchen_delay_ms(order, it, case.at()) > QUALITY_WAIT_MS);
    }
    let due = order.promised.to.plus_ms(-travel_ms(order.distance_m));
    order.ready_at.is_some_and(|ready_at| ready_at > due)
}

impl OrderCase {
    /// Amount charged to the customer, including what was refunded since.
    pub(super) fn charged(&self) -> Money {
        let payment = self.payment();
        match payment.status {
            _ if payment.method.is_at_once() => {
                self.order().bill.map_or(Money::ZERO, |bill| bill.customer_pays)
            }
            PaymentStatus::Capturing
            | PaymentStatus::Captured
            | PaymentStatus::CashCollected
            | PaymentStatus::Disputed
            | PaymentStatus::Lost => payment.to_capture,
            PaymentStatus::None
            | PaymentStatus::CashDue
            | PaymentStatus::Authorizing
            | PaymentStatus::ActionRequired
            | PaymentStatus::Failed
            | PaymentStatus::Authorized
            | PaymentStatus::Voiding
            | PaymentStatus::Voided => self.price_on_tab(),
        }
    }

    /// Saves the claim, and asks the restaurant or an operator to decide.
    fn make_claim(
        &mut self,
        city: &impl View,
        wish: MakeClaim,
        asked: Money,
        is_sold: bool,
    ) -> Result<(), Unreadable> {
        let MakeClaim { claim_id, order_id, kind, lines, photos, text, request } = wish;
        let restaurant_id = self.order().restaurant_id;
        let restaurants = match kind {
            _ if is_sold => false,
            _ if self.order().is_own_delivery() => true,
            ClaimKind::Missing | ClaimKind::Wrong | ClaimKind::Quality | ClaimKind::Allergy => true,
            ClaimKind::Late => kitchen_was_late(self),
            ClaimKind::NeverCame => false,
        };
        let answer_by = self.at().plus_ms(self.rules().claim_answer_ms);
        let status =
            if restaurants { ClaimStatus::Open { answer_by } } else { ClaimStatus::Contested };
        let (made_at, made_index) = (self.at(), self.revision());
        let mut claim = Claim {
            to_voucher: Money::ZERO,
            id: claim_id,
            order_id,
            customer_id: self.order().customer_id,
            restaurant_id,
            kind,
            lines,
            photos,
            text,
            asked,
            status,
            answer: None,
            decision: None,
            made_at,
            made_index,
            request,
            revision: made_index,
        };
        claim.to_voucher = self.voucher_share(city, &claim.conceded(asked))?;
        self.write(Write::Claim(Arc::new(claim)));
        self.order_mut().claims.push(claim_id);
        self.event(Event::ClaimMade { claim_id, order_id, restaurant_id });
        match status {
            ClaimStatus::Open { answer_by } => {
                self.set_deadline(answer_by, Due::ClaimAnswerBy(claim_id));
            }
            ClaimStatus::Contested => {
                self.event(Event::ClaimContested { claim_id, order_id, restaurant_id });
            }
            ClaimStatus::Settled { .. } | ClaimStatus::Refused => {}
        }
        Ok(())
    }
}
