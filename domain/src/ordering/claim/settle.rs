//! Lets operators decide claims.

use super::{Claim, ClaimStatus};
use crate::account::OperatorRole;
use crate::authority::{require_operator, require_other_judge};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{ClaimId, RefundId};
use crate::level::Level;
use crate::money::Money;
use crate::order::Fault;
use crate::order::case::OrderCase;
use crate::outcome::{Outcome, Stop};
use crate::refund::make::NewRefund;
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Decides an open or contested claim. Allowed for support staff and operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettleClaim {
    pub claim_id: ClaimId,
    /// Refunded amount. Zero refuses the claim.
    pub amount: Money,
    pub fault: Fault,
    pub reason: String,
    /// Id of the refund that this creates, if any.
    pub refund_id: RefundId,
    /// Grants the claimed share of a voucher, also with an amount of zero.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub to_voucher: bool,
}

impl SettleClaim {
    pub(crate) fn since(&self) -> Level {
        if self.to_voucher { Level::FIVE } else { Level::ONE }
    }
}

pub(crate) fn settle_claim(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: SettleClaim,
) -> Result<Outcome, Stop> {
    let SettleClaim { claim_id, amount, fault, reason, refund_id, to_voucher } = command;
    require_operator(city, actor, OperatorRole::Support)?;
    let claim = city.claim(claim_id)?.ok_or(Rejection::ClaimUnknown)?;
    let case = OrderCase::load(city, stamp, claim.order_id)?;
    let parties = case.as_ref().map(OrderCase::parties).unwrap_or_default();
    require_other_judge(city, stamp, actor, &parties)?;
    let wanted = ClaimStatus::Settled { amount, fault, refund_id: Some(refund_id) };
    let is_granted = amount > Money::ZERO || (to_voucher && !claim.to_voucher.is_zero());
    // An earlier refund may have left nothing to return.
    let without_refund = ClaimStatus::Settled { amount, fault, refund_id: None };
    match claim.status {
        ClaimStatus::Open { .. } | ClaimStatus::Contested => {}
        ClaimStatus::Settled { .. }
            if claim.status == wanted || (to_voucher && claim.status == without_refund) =>
        {
            return Ok(Outcome::unchanged(claim.revision));
        }
        ClaimStatus::Refused if amount == Money::ZERO && !is_granted => {
            return Ok(Outcome::unchanged(claim.revision));
        }
        ClaimStatus::Settled { .. } | ClaimStatus::Refused => {
            return Err(Rejection::ClaimClosed.into());
        }
    }
    field::reason(stamp.level, &reason, 1)?;
    field::amount("/amount", amount)?;
    if is_granted && city.refund(refund_id)?.is_some() {
        return Err(Rejection::IdReused.into());
    }
    let mut case = case.ok_or(Rejection::ClaimUnknown)?;
    let decision = Some(reason.clone());
    let claim = Claim { decision, ..Arc::unwrap_or_clone(claim) };
    if !is_granted {
        case.refuse_claim(claim);
        return Ok(case.yes());
    }
    let gift = NewRefund {
        refund_id,
        amount,
        lines: Vec::new(),
        target: claim.target(),
        fault,
        reason,
        request: claim.request,
    };
    case.settle_claim(city, claim, gift)?;
    Ok(case.yes())
}

impl OrderCase {
    /// Refunds the amount and closes the claim. With an amount of zero it only closes the claim,
    /// because the money was refunded before.
    pub(super) fn settle_claim(
        &mut self,
        city: &impl View,
        mut claim: Claim,
        gift: NewRefund,
    ) -> Result<(), Stop> {
        let (claim_id, order_id) = (claim.id, claim.order_id);
        let restaurant_id = claim.restaurant_id;
        let NewRefund { refund_id, amount, fault, .. } = gift;
        let refund_id = if !self.is_empty(city, &gift)? {
            self.give(city, gift)?;
            Some(refund_id)
        } else {
            None
        };
        self.judge_claim(city, claim.kind, fault)?;
        self.answered(&claim);
        claim.status = ClaimStatus::Settled { amount, fault, refund_id };
        self.keep_claim(claim);
        self.event(Event::ClaimSettled { claim_id, order_id, restaurant_id, amount, fault });
        Ok(())
    }

    /// Settles the open claims without money, because the end that they dispute was cancelled.
    pub(crate) fn close_claims(
        &mut self,
        city: &impl View,
        fault: Fault,
    ) -> Result<(), crate::Unreadable> {
        let (order_id, restaurant_id, amount) =
            (self.order().id, self.order().restaurant_id, Money::ZERO);
        for claim_id in self.order().claims.clone() {
            let is_open = |it: &Arc<Claim>| {
                matches!(it.status, ClaimStatus::Open { .. } | ClaimStatus::Contested)
            };
            let Some(claim) = city.claim(claim_id)?.filter(is_open) else { continue };
            self.answered(&claim);
            let status = ClaimStatus::Settled { amount, fault, refund_id: None };
            self.keep_claim(Claim { status, ..Arc::unwrap_or_clone(claim) });
            self.event(Event::ClaimSettled { claim_id, order_id, restaurant_id, amount, fault });
        }
        Ok(())
    }

    fn refuse_claim(&mut self, mut claim: Claim) {
        let (claim_id, order_id) = (claim.id, claim.order_id);
        let restaurant_id = claim.restaurant_id;
        self.answered(&claim);
        claim.status = ClaimStatus::Refused;
        self.keep_claim(claim);
        self.event(Event::ClaimRefused { claim_id, order_id, restaurant_id });
    }
}
