//! Rules for coupons that restaurants make at their own cost.

use super::{Coupon, CouponOwner, CouponTerms, CouponsOf, Payer};
use crate::field;
use crate::ids::{CouponId, RestaurantId};
use crate::limits::{OWN_COUPON_CODES, OWN_COUPONS_RUNNING};
use crate::outcome::Stop;
use crate::rejection::Rejection;
use crate::time::Timestamp;
use crate::view::View;

pub(super) fn code_taken() -> Rejection {
    field::invalid("/code", "another code, because this one is taken")
}

/// Checks a restaurant's change of its own coupon, and adds a new one to its list.
pub(super) fn put_by_restaurant(
    city: &impl View,
    list: &mut CouponsOf,
    at: Timestamp,
    coupon_id: CouponId,
    before: Option<&Coupon>,
    terms: &CouponTerms,
) -> Result<CouponOwner, Stop> {
    let CouponsOf { restaurant_id, ref mut ids, .. } = *list;
    check_own_cost(restaurant_id, terms)?;
    if before.and_then(|coupon| coupon.owner).is_some_and(|owner| owner.locked) {
        return Err(Rejection::Forbidden.into());
    }
    if !terms.has_ended(at) {
        let mut others = 0;
        for id in ids.iter().filter(|id| **id != coupon_id) {
            others += u32::from(city.coupon(*id)?.is_some_and(|it| !it.terms.has_ended(at)));
        }
        if others >= OWN_COUPONS_RUNNING {
            return Err(Rejection::LimitReached { at_most: OWN_COUPONS_RUNNING }.into());
        }
    }
    if before.is_none() {
        // Anybody can apply with a restaurant, and must not take codes away from the others.
        if !city.restaurant(restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?.approved {
            return Err(Rejection::NotApproved.into());
        }
        if ids.len() >= OWN_COUPON_CODES {
            let rule = format!("one of your {OWN_COUPON_CODES} codes: change an ended coupon");
            return Err(field::invalid("/code", rule).into());
        }
        ids.push(coupon_id);
    }
    Ok(CouponOwner { restaurant_id, locked: false })
}

/// Checks an operator's change, and returns the coupon's owner. `None` for the platform's coupons.
pub(super) fn put_by_operator(
    before: Option<&Coupon>,
    terms: &CouponTerms,
) -> Result<Option<CouponOwner>, Rejection> {
    let Some(owner) = before.and_then(|coupon| coupon.owner) else { return Ok(None) };
    check_own_cost(owner.restaurant_id, terms)?;
    Ok(Some(CouponOwner { locked: terms.disabled, ..owner }))
}

fn check_own_cost(restaurant_id: RestaurantId, terms: &CouponTerms) -> Result<(), Rejection> {
    if !terms.restaurants.iter().eq([&restaurant_id]) {
        return Err(field::invalid("/restaurants", "only the restaurant that made the coupon"));
    }
    match terms.payer {
        Payer::Restaurant => Ok(()),
        Payer::Platform => Err(field::invalid("/payer", "the restaurant that made the coupon")),
    }
}
