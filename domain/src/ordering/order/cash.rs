//! Decides whether a customer may pay an order in cash.

use crate::account::BoundAccounts;
use crate::cold::hot_order;
use crate::entry::Stamp;
use crate::ids::{AccountId, OrderId};
use crate::limits::OWN_ORDERS_LOOKED_AT;
use crate::money::Money;
use crate::outcome::Stop;
use crate::payment::Method;
use crate::rejection::Rejection;
use crate::view::{OrderOwner, View};

/// Rejects cash in a city without it, and from customers who owe money for an earlier cash order.
/// Also rejects a local method that is off.
pub(crate) fn cash_allowed(
    city: &impl View,
    stamp: &Stamp,
    customer_id: AccountId,
    method: &Method,
) -> Result<(), Stop> {
    match method {
        Method::Cash => {}
        Method::Local(_) => return method.require_offered(city, stamp),
        Method::Card { .. } | Method::Wallet { .. } | Method::SingleUse { .. } => return Ok(()),
    }
    if city.terms()?.is_some_and(|terms| terms.selling.at(stamp.at).refuses_cash) {
        return Err(Rejection::CashOff.into());
    }
    let debt = BoundAccounts::of(city, customer_id)?.debt(city)?;
    if debt > Money::ZERO { Err(Rejection::CashBarred { debt: debt.0 }.into()) } else { Ok(()) }
}

/// Rejects cash if the open cash orders of a customer without a confirmed contact would together
/// exceed the city's limit.
pub(crate) fn check_cash_limit(
    city: &impl View,
    stamp: &Stamp,
    (order_id, customer_id): (OrderId, AccountId),
    method: &Method,
    total: Money,
) -> Result<(), Stop> {
    if *method != Method::Cash {
        return Ok(());
    }
    let limit = city.terms()?.and_then(|it| it.selling.at(stamp.at).unconfirmed_cash_limit);
    let Some(Money(limit)) = limit else { return Ok(()) };
    if city.account(customer_id)?.is_some_and(|it| it.verified_at.is_some()) {
        return Ok(());
    }
    let newest = city.newest_orders(OrderOwner::Customer(customer_id), OWN_ORDERS_LOOKED_AT)?;
    let mut sum = total.0;
    for id in newest.iter().filter(|id| **id != order_id) {
        if let Some(open) = hot_order(city, *id)?.filter(|it| !it.status.state().is_terminal())
            && city.payment(open.payment_id)?.is_some_and(|it| it.method == Method::Cash)
        {
            sum += open.receipt.total.0;
        }
    }
    // A full list may hide open orders behind cancelled ones.
    if sum > limit || newest.len() >= OWN_ORDERS_LOOKED_AT {
        return Err(Rejection::CashLimit { limit }.into());
    }
    Ok(())
}
