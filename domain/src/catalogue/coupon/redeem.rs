//! Decides which coupons a customer can use, and redeems one when an order is placed.

use super::offer::automatic_at;
use super::{Coupon, CouponHold, CouponProblem, CouponUse, Payer};
use crate::cold::{ColdId, ListedStub, stub_of};
use crate::ids::{AccountId, CouponId, RestaurantId};
use crate::money::Money;
use crate::order::OrderState;
use crate::order::reservations::tab_of;
use crate::outcome::{Stop, Write};
use crate::pricing::Receipt;
use crate::rejection::Rejection;
use crate::time::Timestamp;
use crate::view::{OrderOwner, Unreadable, View};
use std::sync::Arc;

/// Number of a customer's newest orders that decide whether they are new to a restaurant.
const NEW_CUSTOMER_ORDERS: usize = 100;

impl From<CouponProblem> for Stop {
    fn from(problem: CouponProblem) -> Self {
        Rejection::CouponRefused { problem }.into()
    }
}

/// A customer at a restaurant.
#[derive(Clone, Copy, Debug)]
pub struct Shopper {
    pub account_id: AccountId,
    pub restaurant_id: RestaurantId,
}

/// Times by which a coupon is judged.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SaleTime<'a> {
    pub(crate) now: Timestamp,
    /// Moment for which the food is ordered. `None` if a quote has checked it.
    pub(crate) sold_at: Option<Timestamp>,
    pub(crate) time_zone: &'a str,
}

/// A customer's earlier uses of a coupon, including those of erased accounts with their contact.
#[derive(Clone, Copy, Debug)]
pub struct Standing {
    /// Reason why the customer cannot use the coupon with any basket. `None` if they can.
    pub problem: Option<CouponProblem>,
    /// Stamps that no order has used up.
    pub stamps: u32,
}

/// A valid coupon that an order is about to redeem.
#[derive(Clone, Debug)]
pub(crate) struct Redemption {
    coupon: Arc<Coupon>,
    amount: Money,
    /// Price of the dishes after the discount.
    sales: Money,
}

impl Redemption {
    pub(crate) fn coupon(&self) -> &Coupon {
        &self.coupon
    }

    /// The coupon as the order stores it.
    pub(crate) fn hold(&self) -> CouponHold {
        self.coupon.hold(self.amount)
    }

    /// Counts the redemption for the coupon and for the customer.
    pub(super) fn writes(self, mut used: CouponUse, is_new: bool, revision: u64) -> [Write; 2] {
        let mut coupon = Arc::unwrap_or_clone(self.coupon);
        coupon.used = coupon.used.saturating_add(1);
        coupon.spent.0 = coupon.spent.0.saturating_add(self.amount.0);
        if let Some(results) = &mut coupon.results {
            results.new_customers = results.new_customers.saturating_add(is_new.into());
            results.sales.0 = results.sales.0.saturating_add(self.sales.0);
        }
        coupon.revision = revision;
        used.count = used.count.saturating_add(1);
        used.revision = revision;
        [Write::Coupon(Arc::new(coupon)), Write::CouponUse(Arc::new(used))]
    }

    /// Checks the rules that depend on a receipt that was priced with the coupon.
    pub(crate) fn of_receipt(self, receipt: &Receipt) -> Result<Self, CouponProblem> {
        let terms = &self.coupon.terms;
        if receipt.dishes < terms.minimum {
            return Err(CouponProblem::BelowMinimum);
        }
        let amount = Money(receipt.discount.0.saturating_add(receipt.delivery_discount.0));
        if amount <= Money::ZERO {
            return Err(CouponProblem::Nothing);
        }
        let spent = self.coupon.spent.checked_add(amount);
        if terms.budget.is_some_and(|budget| spent.is_none_or(|spent| spent > budget)) {
            return Err(CouponProblem::UsedUp);
        }
        Ok(Self { amount, sales: receipt.dishes_after_discount(), ..self })
    }
}

impl Coupon {
    /// Checks the period and the hours. Offers go by the time for which the food is ordered.
    pub(crate) fn check_time(&self, time: SaleTime<'_>) -> Result<(), CouponProblem> {
        let terms = &self.terms;
        let at = if terms.offer.is_plain() { Some(time.now) } else { time.sold_at };
        let Some(at) = at else { return Ok(()) };
        if terms.from.is_some_and(|from| at < from) {
            Err(CouponProblem::NotYet)
        } else if terms.until.is_some_and(|until| at >= until) {
            Err(CouponProblem::Over)
        } else if terms.offer.hours.as_ref().is_some_and(|it| !it.state_at(at, time.time_zone).open)
        {
            Err(CouponProblem::OtherHours)
        } else {
            Ok(())
        }
    }

    pub(super) fn is_accepted_by(&self, restaurant_id: RestaurantId) -> bool {
        self.terms.restaurants.is_empty() || self.terms.restaurants.contains(&restaurant_id)
    }

    /// Whether further accounts would get a person more of the discount, as fraud rules assume.
    pub(crate) fn invites_fraud(&self) -> bool {
        !self.terms.offer.automatic || self.terms.is_personal()
    }
}

impl Shopper {
    /// Finds a coupon that this customer can use here. [`Redemption::of_receipt`] checks the rest.
    pub(crate) fn find(
        self,
        city: &impl View,
        id: CouponId,
        time: SaleTime<'_>,
    ) -> Result<Redemption, Stop> {
        let coupon =
            city.coupon(id)?.filter(|it| it.only_for.is_none_or(|id| id == self.account_id));
        Ok(self.judge(city, coupon.ok_or(CouponProblem::Unknown)?, time)??)
    }

    /// Finds the offers without a code that this customer can use here.
    pub(crate) fn offers(
        self,
        city: &impl View,
        time: SaleTime<'_>,
    ) -> Result<Vec<Redemption>, Unreadable> {
        let mut found = Vec::new();
        for coupon in automatic_at(city, self.restaurant_id)? {
            found.extend(self.judge(city, coupon, time)?);
        }
        Ok(found)
    }

    fn judge(
        self,
        city: &impl View,
        coupon: Arc<Coupon>,
        time: SaleTime<'_>,
    ) -> Result<Result<Redemption, CouponProblem>, Unreadable> {
        let terms = &coupon.terms;
        let problem = if terms.disabled {
            Some(CouponProblem::Over)
        } else if let Err(problem) = coupon.check_time(time) {
            Some(problem)
        } else if !coupon.is_accepted_by(self.restaurant_id) {
            Some(CouponProblem::Elsewhere)
        } else if terms.total.is_some_and(|total| coupon.used >= total)
            || coupon.rest() == Some(Money::ZERO)
        {
            Some(CouponProblem::UsedUp)
        } else {
            standing(city, &coupon, self)?.problem
        };
        let redemption = Redemption { coupon, amount: Money::ZERO, sales: Money::ZERO };
        Ok(problem.map_or(Ok(redemption), Err))
    }

    /// Whether the customer has no order that counts for the coupon: at the restaurant that made
    /// it, or else in the city.
    pub(super) fn is_new(self, city: &impl View, coupon: &Coupon) -> Result<bool, Unreadable> {
        let tab = tab_of(city, self.account_id)?;
        if coupon.owner.is_none() || !coupon.follows_offer_rules() {
            return Ok(tab.charged_orders == 0);
        }
        for account_id in [self.account_id].into_iter().chain(tab.earlier) {
            for id in city.newest_orders(OrderOwner::Customer(account_id), NEW_CUSTOMER_ORDERS)? {
                let found = match stub_of(city, ColdId::Order(id))?.and_then(|it| it.listed.clone())
                {
                    Some(ListedStub::Order { restaurant_id, state, .. }) => {
                        Some((restaurant_id, state))
                    }
                    Some(ListedStub::Paper { .. }) => None,
                    None => city.order(id)?.map(|it| (it.restaurant_id, it.status.state())),
                };
                let failed = [OrderState::Rejected, OrderState::Expired, OrderState::Cancelled];
                if found.is_some_and(|it| it.0 == self.restaurant_id && !failed.contains(&it.1)) {
                    return Ok(false);
                }
            }
        }
        Ok(true)
    }

    /// Whether the price may be that of a caller, who has no account yet. Staff ask for such prices
    /// with their own account.
    fn may_be_caller(self, city: &impl View) -> Result<bool, Unreadable> {
        let account = city.account(self.account_id)?;
        Ok(account
            .is_none_or(|it| it.operator.is_some() || it.staff.contains_key(&self.restaurant_id)))
    }
}

/// Checks the rules of a coupon that depend on the customer.
///
/// # Errors
/// If the state cannot be read.
pub fn standing(city: &impl View, coupon: &Coupon, of: Shopper) -> Result<Standing, Unreadable> {
    let (terms, mut count, mut stamps) = (&coupon.terms, 0_u32, 0_u32);
    if terms.is_personal() {
        for account_id in [of.account_id].into_iter().chain(tab_of(city, of.account_id)?.earlier) {
            let used = use_of(city, coupon.id, account_id)?;
            (count, stamps) =
                (count.saturating_add(used.count), stamps.saturating_add(used.stamps));
        }
    }
    let needed = terms.offer.every_nth_order.map_or(0, |nth| nth - 1);
    // An open order has used its stamps up, so no second one gets the same reward.
    let stamps = stamps.saturating_sub(count.saturating_mul(needed));
    let is_for_accounts = terms.is_personal() || terms.payer == Payer::Platform;
    let problem = if terms.offer.automatic && is_for_accounts && of.may_be_caller(city)? {
        Some(CouponProblem::Nothing)
    // Open orders are not charged yet, but they use up a first-order coupon too.
    } else if terms.first_order && (count > 0 || !of.is_new(city, coupon)?) {
        Some(CouponProblem::FirstOrderOnly)
    } else if terms.per_person.is_some_and(|bound| count >= bound) {
        Some(CouponProblem::UsedByPerson)
    } else {
        (stamps < needed).then_some(CouponProblem::StampsMissing)
    };
    Ok(Standing { problem, stamps })
}

pub(super) fn use_of(
    city: &impl View,
    coupon_id: CouponId,
    account_id: AccountId,
) -> Result<CouponUse, Unreadable> {
    let unused = CouponUse { coupon_id, account_id, count: 0, stamps: 0, revision: 0 };
    Ok(city.coupon_use(coupon_id, account_id)?.map_or(unused, Arc::unwrap_or_clone))
}
