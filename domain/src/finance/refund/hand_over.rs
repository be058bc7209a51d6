//! Records that a customer has received the refund of a cash order.

use super::{Refund, RefundStatus};
use crate::account::OperatorRole;
use crate::authority::{AffectedParty, require_operator, require_other_judge};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::RefundId;
use crate::ledger::{Holder, LedgerDraft, LedgerKind, PostingKind};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Marks the refund of a cash order as paid. Allowed for support staff and operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HandOverRefund {
    pub refund_id: RefundId,
    /// True for a bank transfer, false for cash from the till.
    pub by_bank: bool,
}

pub(crate) fn hand_over_refund(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    HandOverRefund { refund_id, by_bank }: HandOverRefund,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Support)?;
    let refund = city.refund(refund_id)?.filter(|it| it.status == RefundStatus::ByHand);
    let refund = refund.ok_or(Rejection::RefundUnknown)?;
    let order = city.order(refund.order_id)?.ok_or(Rejection::OrderUnknown)?;
    require_other_judge(city, stamp, actor, &[AffectedParty::Account(order.customer_id)])?;
    if !refund.is_owed {
        return Ok(Outcome::unchanged(refund.revision));
    }
    let (order_id, amount) = (order.id, refund.amount);
    let mut draft =
        LedgerDraft::about(LedgerKind::RefundHandedOver, order_id, Some(refund.payment_id));
    let source = if by_bank { Holder::Bank } else { Holder::Till };
    draft.owe(Holder::RefundsOwed, source, PostingKind::Refund, amount);
    let mut changes = Changes::new(stamp);
    changes.book(city, draft)?;
    let paid = Refund { is_owed: false, revision: stamp.index, ..Arc::unwrap_or_clone(refund) };
    changes.write(Write::Refund(Arc::new(paid)));
    changes.event(Event::RefundDone { refund_id, order_id, amount });
    Ok(changes.yes())
}
