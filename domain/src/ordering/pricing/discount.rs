//! Computes the discount of a coupon for each line, and for the delivery fee.

use super::ReceiptLine;
use super::rounding::{ONE, share, spread};
use crate::coupon::{Coupon, CouponDiscount};
use crate::money::Money;
use std::cmp::Reverse;
use std::iter::repeat_n;

/// Returns each line's share of the discount. `covered` says which lines count for the coupon.
pub(super) fn of_lines(coupon: &Coupon, lines: &[ReceiptLine], covered: &[bool]) -> Vec<Money> {
    let (gives, mut shares) = (coupon.terms.gives, vec![Money::ZERO; lines.len()]);
    if coupon.terms.is_for_delivery() {
        return shares;
    }
    let Some(nth) = coupon.terms.offer.every_nth_item else {
        let total =
            |(line, counts): (&ReceiptLine, &bool)| Money(line.total.0 * i64::from(*counts));
        let totals: Vec<Money> = lines.iter().zip(covered).map(total).collect();
        let discount = off(gives, totals.iter().copied().sum());
        return spread(coupon.rest().map_or(discount, |rest| discount.min(rest)), &totals);
    };
    let counted = lines.iter().enumerate().filter(|(place, _)| covered[*place]);
    let portions = counted.flat_map(|(place, it)| repeat_n((it.unit, place), it.quantity as usize));
    let mut portions: Vec<(Money, usize)> = portions.collect();
    // Sets of neighbours in price give the customer the most.
    portions.sort_by_key(|(unit, _)| Reverse(*unit));
    let mut left = match gives {
        CouponDiscount::Percent { up_to: Some(most), .. } => most,
        CouponDiscount::Percent { .. }
        | CouponDiscount::Fixed { .. }
        | CouponDiscount::FreeDelivery => Money(i64::MAX),
    };
    // The whole set shares the discount, so that each tax rate gets its part, and no dish is free
    // after another one was removed.
    for set in portions.chunks_exact(nth as usize) {
        let units: Vec<Money> = set.iter().map(|(unit, _)| *unit).collect();
        let discount = off(gives, units[units.len() - 1]).min(left);
        left.0 -= discount.0;
        for ((_, place), part) in set.iter().zip(spread(discount, &units)) {
            shares[*place].0 += part.0;
        }
    }
    shares
}

/// Returns the discount on a delivery fee.
pub(super) fn of_delivery(coupon: &Coupon, fee: Money) -> Money {
    if coupon.terms.is_for_delivery() { off(coupon.terms.gives, fee) } else { Money::ZERO }
}

/// Returns the discount on a price, at most that price.
fn off(gives: CouponDiscount, price: Money) -> Money {
    match gives {
        CouponDiscount::Percent { millionths, up_to } => {
            let part = share(price, millionths, ONE).min(price);
            up_to.map_or(part, |up_to| part.min(up_to))
        }
        CouponDiscount::Fixed { amount } => amount.min(price),
        CouponDiscount::FreeDelivery => price,
    }
}
