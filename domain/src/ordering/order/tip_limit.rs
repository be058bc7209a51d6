//! Limits the tips of an order to a multiple of its price, so that a mistyped one is refused.

use super::Order;
use crate::Rule;
use crate::city::Policy;
use crate::entry::Stamp;
use crate::money::Money;
use crate::outcome::Stop;
use crate::pricing::Receipt;
use crate::refund::make::standing_refunds;
use crate::rejection::Rejection;
use crate::view::{Unreadable, View};

/// Rejects a tip that exceeds the city's limit together with those that were `given` before.
pub(crate) fn check_tip_limit(
    city: &impl View,
    stamp: &Stamp,
    receipt: &Receipt,
    given: Money,
    tip: Money,
) -> Result<(), Stop> {
    if !stamp.level.has(Rule::TipLimit) || tip == Money::ZERO {
        return Ok(());
    }
    let price = Money(receipt.without_tip().0 + receipt.discount.0 + receipt.delivery_discount.0);
    check_tip_for(city, stamp, price, given, tip)
}

/// Checks a tip like [`check_tip_limit`], for any price.
pub(crate) fn check_tip_for(
    city: &impl View,
    stamp: &Stamp,
    price: Money,
    given: Money,
    tip: Money,
) -> Result<(), Stop> {
    let limit = price.part(Policy::at(city, stamp.at)?.tip_limit_millionths).unwrap_or_default();
    let at_most = (limit.0 - given.0).max(0);
    if tip.0 <= at_most {
        return Ok(());
    }
    let currency = city.city()?.ok_or(Rejection::CityUnknown)?.currency.into();
    Err(Rejection::TipTooHigh { at_most, currency }.into())
}

/// Sum of the order's tips that have neither failed nor been refunded.
pub(crate) fn tipped(city: &impl View, order: &Order) -> Result<Money, Unreadable> {
    let mut sum = order.receipt.tip.0;
    for id in &order.tips {
        sum += city.payment(*id)?.map_or(0, |tip| tip.to_capture.0 - tip.unowed.0);
    }
    for refund in standing_refunds(city, order)? {
        sum -= refund.split.as_ref().map_or(0, |split| split.tip().0);
    }
    Ok(Money(sum))
}
