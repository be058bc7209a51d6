//! Redeems coupons when an order is placed, and returns them if nothing is charged.

use super::{Coupon, CouponHold, CouponProblem, CouponUse};
use crate::city::City;
use crate::ids::{AccountId, CouponId, RestaurantId};
use crate::money::Money;
use crate::order::reservations::tab_of;
use crate::outcome::{Stop, Write};
use crate::pricing::Receipt;
use crate::rejection::Rejection;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use std::sync::Arc;

impl From<CouponProblem> for Stop {
    fn from(problem: CouponProblem) -> Self {
        Rejection::CouponRefused { problem }.into()
    }
}

/// A valid coupon that an order is about to redeem.
#[derive(Clone, Debug)]
pub(crate) struct Redemption {
    coupon: Arc<Coupon>,
    used: CouponUse,
    amount: Money,
}

impl Redemption {
    pub(crate) fn coupon(&self) -> &Coupon {
        &self.coupon
    }

    /// The coupon as the order stores it.
    pub(crate) fn hold(&self) -> CouponHold {
        CouponHold { coupon_id: self.coupon.id, amount: self.amount }
    }

    /// Counts the redemption for the coupon and for the customer.
    pub(crate) fn writes(self, revision: u64) -> [Write; 2] {
        let mut coupon = Arc::unwrap_or_clone(self.coupon);
        coupon.used = coupon.used.saturating_add(1);
        coupon.spent.0 = coupon.spent.0.saturating_add(self.amount.0);
        coupon.revision = revision;
        let mut used = self.used;
        used.count = used.count.saturating_add(1);
        used.revision = revision;
        [Write::Coupon(Arc::new(coupon)), Write::CouponUse(Arc::new(used))]
    }
}

/// Finds a coupon that this customer can use at this restaurant now. `redeem` checks the rules that
/// depend on the basket.
pub(crate) fn find_coupon(
    city: &impl View,
    founded: &City,
    at: Timestamp,
    account_id: AccountId,
    restaurant_id: RestaurantId,
    code: &str,
) -> Result<Redemption, Stop> {
    let coupon_id = CouponId::of(founded.number, code);
    let coupon = city.coupon(coupon_id)?.filter(|it| it.only_for.is_none_or(|id| id == account_id));
    let coupon = coupon.ok_or(CouponProblem::Unknown)?;
    let terms = &coupon.terms;
    let elsewhere = !terms.restaurants.is_empty() && !terms.restaurants.contains(&restaurant_id);
    let problem = if terms.disabled {
        Some(CouponProblem::Over)
    } else if terms.from.is_some_and(|from| at < from) {
        Some(CouponProblem::NotYet)
    } else if terms.until.is_some_and(|until| at >= until) {
        Some(CouponProblem::Over)
    } else if elsewhere {
        Some(CouponProblem::Elsewhere)
    } else if terms.total.is_some_and(|total| coupon.used >= total) {
        Some(CouponProblem::UsedUp)
    } else {
        None
    };
    if let Some(problem) = problem {
        return Err(problem.into());
    }
    let tab = tab_of(city, account_id)?;
    if terms.first_order && tab.charged_orders > 0 {
        return Err(CouponProblem::FirstOrderOnly.into());
    }
    let used = city.coupon_use(coupon_id, account_id)?;
    let used = used
        .map_or(CouponUse { coupon_id, account_id, count: 0, revision: 0 }, Arc::unwrap_or_clone);
    let mut count = used.count;
    for earlier in tab.earlier {
        count = count.saturating_add(city.coupon_use(coupon_id, earlier)?.map_or(0, |it| it.count));
    }
    // Open orders are not charged yet, but they use up a first-order coupon too.
    if terms.first_order && count > 0 {
        return Err(CouponProblem::FirstOrderOnly.into());
    }
    if terms.per_person.is_some_and(|bound| count >= bound) {
        return Err(CouponProblem::UsedByPerson.into());
    }
    Ok(Redemption { coupon, used, amount: Money::ZERO })
}

/// Computes the discount for a receipt that was priced with the coupon.
pub(crate) fn redeem(
    redemption: Redemption,
    receipt: &Receipt,
) -> Result<Redemption, CouponProblem> {
    let terms = &redemption.coupon.terms;
    if receipt.dishes < terms.minimum {
        return Err(CouponProblem::BelowMinimum);
    }
    let amount = Money(receipt.discount.0.saturating_add(receipt.delivery_discount.0));
    if amount <= Money::ZERO {
        return Err(CouponProblem::Nothing);
    }
    let spent = redemption.coupon.spent.checked_add(amount);
    if terms.budget.is_some_and(|budget| spent.is_none_or(|spent| spent > budget)) {
        return Err(CouponProblem::UsedUp);
    }
    Ok(Redemption { amount, ..redemption })
}

/// Returns a coupon of an order that cost nothing in the end.
pub(crate) fn returned(
    city: &impl View,
    revision: u64,
    account_id: AccountId,
    held: &CouponHold,
) -> Result<Vec<Write>, Unreadable> {
    let mut writes = Vec::new();
    if let Some(coupon) = city.coupon(held.coupon_id)? {
        let mut coupon = Arc::unwrap_or_clone(coupon);
        coupon.used = coupon.used.saturating_sub(1);
        coupon.spent.0 = coupon.spent.0.saturating_sub(held.amount.0);
        coupon.revision = revision;
        writes.push(Write::Coupon(Arc::new(coupon)));
    }
    if let Some(used) = city.coupon_use(held.coupon_id, account_id)? {
        let mut used = Arc::unwrap_or_clone(used);
        used.count = used.count.saturating_sub(1);
        used.revision = revision;
        writes.push(Write::CouponUse(Arc::new(used)));
    }
    Ok(writes)
}
