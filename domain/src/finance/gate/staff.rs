//! Checks the commands of people with a role at the platform, by the money that they have moved.

use super::book::carrier;
use super::entries;
use crate::account::Account;
use crate::account::security::require_fresh_if_chosen;
use crate::authority::{AffectedParty, is_own_matter, person};
use crate::cold::hot_order;
use crate::coupon::Payer;
use crate::ledger::{Holder, LedgerKind, Payee};
use crate::money::Money;
use crate::outcome::Stop;
use crate::overlay::Overlay;
use crate::view::{Unreadable, View};
use crate::{Actor, Command, Outcome, Rejection, Stamp, Verdict, Write};
use std::collections::BTreeSet;
use std::sync::Arc;

/// Rejects a command that moves money of its sender, or of their restaurant, by the rights of their
/// role at the platform. They keep the rights that they have as a customer, cook or courier.
pub(super) fn require_other_matter(
    city: &dyn View,
    stamp: &Stamp,
    actor: &Actor,
    command: Command,
    outcome: &Outcome,
) -> Result<(), Stop> {
    if !is_own_matter(&city, stamp, actor, &parties(city, &outcome.writes)?)? {
        return Ok(());
    }
    let account = person(actor).map(|id| city.account(id)).transpose()?.flatten();
    let without_role = account.map(|it| Account { operator: None, ..Arc::unwrap_or_clone(it) });
    let writes = &Vec::from_iter(without_role.map(|it| Write::Account(Arc::new(it))));
    let plain: &dyn View = &Overlay { city, writes };
    match command.decide(&plain, stamp, actor) {
        Ok(Outcome { verdict: Verdict::Yes { .. }, writes, .. })
            if entries(&writes).zip(entries(&outcome.writes)).all(|(one, other)| one == other) =>
        {
            Ok(())
        }
        Err(Stop::Unreadable(error)) => Err(error.into()),
        Ok(_) | Err(Stop::Rejected(_) | Stop::Repeated(_)) => Err(Rejection::OwnMatter.into()),
    }
}

/// Lists the parties whose money these writes move, promise or release.
fn parties(city: &dyn View, writes: &[Write]) -> Result<Vec<AffectedParty>, Unreadable> {
    let (mut holders, mut orders, mut parties) = (BTreeSet::new(), BTreeSet::new(), Vec::new());
    // A run sets cash off against pay. That claims no payment, whoever's pay it releases.
    let is_payout = entries(writes).any(|it| it.what == LedgerKind::PaidOut);
    for write in writes {
        if let Write::Ledger(entry) = write {
            holders.extend(entry.postings.iter().map(|it| it.holder));
            orders.extend(entry.order_id);
        } else if let Write::Refund(refund) = write {
            orders.insert(refund.order_id);
        } else if let Write::Payment(now) = write {
            let is_same = city.payment(now.id)?.is_some_and(|it| it.amount == now.amount);
            orders.extend((!is_same).then_some(now.order_id));
        } else if let Write::Order(now) = write {
            let before = hot_order(&city, now.id)?;
            orders
                .extend(before.filter(|it| it.receipt.total != now.receipt.total).map(|it| it.id));
        } else if let Write::Coupon(now) = write
            && now.terms.payer == Payer::Platform
            && !now.terms.disabled
            && city.coupon(now.id)?.is_none_or(|it| it.terms != now.terms)
        {
            parties.extend(now.terms.restaurants.iter().copied().map(AffectedParty::Restaurant));
            parties.extend(now.only_for.map(AffectedParty::Account));
        } else if let Some((id, now)) = funds_in(write).filter(|_| !is_payout) {
            for share in city.order_funds(id)?.iter().flat_map(|it| &it.shares) {
                let is_released = now.map_or(0, |it| it.withheld(share.payee)) < share.withheld.0;
                holders.extend(is_released.then(|| share.payee.holder()));
            }
        }
    }
    let after: &dyn View = &Overlay { city, writes };
    for id in orders {
        let Some(order) = hot_order(&after, id)? else { continue };
        holders.extend([Holder::Customer(order.customer_id), Holder::Restaurant(order.payee_id())]);
        holders.extend(carrier(after, &order)?.map(Holder::Courier));
    }
    for holder in holders {
        if let Holder::Customer(id) = holder {
            parties.push(AffectedParty::Account(id));
        } else if let Holder::CourierCash(id) = holder {
            parties.push(AffectedParty::Courier(id));
        } else if let Some(payee) = Payee::of(holder) {
            parties.push(payee.concerned(&city)?);
        }
    }
    Ok(parties)
}

fn funds_in(write: &Write) -> Option<(crate::ids::OrderId, Option<&super::OrderFunds>)> {
    if let Write::OrderFunds(it) = write {
        return Some((it.order_id, Some(it)));
    }
    if let Write::DropOrderFunds(id) = write { Some((*id, None)) } else { None }
}

/// Asks for a fresh login if a restaurant or courier gains without an order, whatever the command's
/// row says.
pub(super) fn require_fresh_for_gains(
    city: &dyn View,
    stamp: &Stamp,
    actor: &Actor,
    outcome: &Outcome,
) -> Result<(), Stop> {
    let without_order = entries(&outcome.writes).filter(|it| it.order_id.is_none());
    let mut postings = without_order.flat_map(|it| &it.postings);
    if postings.any(|it| Payee::of(it.holder).is_some() && it.amount < Money::ZERO) {
        require_fresh_if_chosen(&city, stamp, actor)?;
    }
    Ok(())
}
