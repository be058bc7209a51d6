//! Makes sure that each loss which staff cause has a decision.

use super::entries;
use super::funds::OrderFunds;
use crate::cold::hot_order;
use crate::decision::{DecisionRecord, DecisionState, Matter, PayCause};
use crate::ids::DecisionId;
use crate::ledger::{LedgerKind, Payee, PostingKind};
use crate::money::Money;
use crate::overlay::Overlay;
use crate::view::{Unreadable, View};
use crate::{Outcome, Stamp, Write};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Returns the refusals of a payee's pay for an order that no review has reversed.
pub(super) fn standing_refusals(
    city: &dyn View,
    funds: &OrderFunds,
    payee: Payee,
) -> Result<Vec<(DecisionId, Money)>, Unreadable> {
    let mut standing = Vec::new();
    for refusal in funds.share_of(payee).into_iter().flat_map(|it| &it.refused) {
        if city.decision(refusal.0)?.is_none_or(|it| it.state != DecisionState::Reversed) {
            standing.push(*refusal);
        }
    }
    Ok(standing)
}

/// Adds a decision for each payee from whom a command of staff takes pay without one.
pub(super) fn add_decisions(
    city: &dyn View,
    stamp: &Stamp,
    explanation: &str,
    outcome: &mut Outcome,
) -> Result<(), Unreadable> {
    // A refusal has its own decision, and passes its amount on if the gate gives that back.
    let is_loss = |what: LedgerKind| !what.is_payout() && what != LedgerKind::PayRefused;
    let all = Vec::from_iter(entries(&outcome.writes).filter(|it| is_loss(it.what)).cloned());
    // A shop's fee and tip for a courier are a price, and no loss.
    if all.iter().all(|it| matches!(it.what, LedgerKind::OrderEnded | LedgerKind::CashCollected)) {
        return Ok(());
    }
    let order_id = all.iter().find_map(|it| it.order_id);
    let after: &dyn View = &Overlay { city, writes: &outcome.writes };
    let order = order_id.map(|id| hot_order(&after, id)).transpose()?.flatten();
    // An order that goes on pays again at its end.
    if order.is_some_and(|it| it.ended_at.is_none()) {
        return Ok(());
    }
    let mut losses = BTreeMap::new();
    for posting in all.iter().flat_map(|it| &it.postings) {
        use PostingKind::{Cash, CommissionTax, CourierFeeTax, Tax};
        if !matches!(posting.kind, Cash | Tax | CommissionTax | CourierFeeTax) {
            *losses.entry(posting.holder).or_insert(0) += posting.amount.0;
        }
    }
    for (holder, loss) in losses {
        let Some(payee) = Payee::of(holder).filter(|_| loss > 0) else { continue };
        let cause = if order_id.is_some() { PayCause::Cancelled } else { PayCause::Deduction };
        let draft = DecisionRecord::of_pay(&city, stamp, payee, Money(loss), cause)?;
        let is_known = |it: &Write| {
            matches!(it, Write::Decision(it) if it.subject == draft.subject
                && !matches!(it.matter, Matter::Pay { cause: PayCause::Uncollected, .. }))
        };
        if !outcome.writes.iter().any(is_known) {
            let draft = DecisionRecord { order_id, explanation: explanation.to_owned(), ..draft };
            outcome.writes.push(Write::Decision(Arc::new(draft)));
        }
    }
    Ok(())
}
