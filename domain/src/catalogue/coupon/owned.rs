//! Rules for coupons that restaurants make at their own cost.

use super::{Coupon, CouponOwner, CouponTerms, CouponsOf, Payer};
use crate::field;
use crate::ids::{CouponId, RestaurantId};
use crate::limits::{OWN_COUPON_CODES, OWN_COUPONS_RUNNING};
use crate::outcome::{Changes, Stop, Write};
use crate::rejection::Rejection;
use crate::time::Timestamp;
use crate::view::View;
use std::sync::Arc;

pub(super) fn code_taken() -> Rejection {
    field::invalid("/code", "another code, because this one is taken")
}

/// Checks a restaurant's change of its own coupon, and adds a new one to its list.
pub(super) fn put_by_restaurant(
    city: &impl View,
    changes: &mut Changes,
    restaurant_id: RestaurantId,
    coupon_id: CouponId,
    before: Option<&Coupon>,
    terms: &CouponTerms,
) -> Result<CouponOwner, Stop> {
    let (at, revision) = (changes.stamp().at, changes.stamp().index);
    check_own_cost(restaurant_id, terms)?;
    if before.and_then(|coupon| coupon.owner).is_some_and(|owner| owner.locked) {
        return Err(Rejection::Forbidden.into());
    }
    let mut ids = city.coupons_of(restaurant_id)?.map(|all| all.ids.clone()).unwrap_or_default();
    if is_running(terms, at) {
        let mut others = 0;
        for id in ids.iter().filter(|id| **id != coupon_id) {
            others += u32::from(city.coupon(*id)?.is_some_and(|it| is_running(&it.terms, at)));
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
        changes.write(Write::CouponsOf(Arc::new(CouponsOf { restaurant_id, ids, revision })));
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

fn is_running(terms: &CouponTerms, at: Timestamp) -> bool {
    !terms.disabled && terms.until.is_none_or(|until| at < until)
}
