//! Keeps the counts of a coupon in step with an order that holds it, and gives stamps.

use super::offer::automatic_at;
use super::redeem::{Redemption, SaleTime, use_of};
use super::{Coupon, CouponHold, CouponUse, Shopper};
use crate::event::Event;
use crate::ids::CouponId;
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::outcome::{Stop, Write};
use crate::pricing::Receipt;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use std::sync::Arc;

impl OrderCase {
    /// Counts the coupon of a new order.
    pub(crate) fn redeem(&mut self, city: &impl View, found: Redemption) -> Result<(), Unreadable> {
        let (order, held) = (self.order(), found.hold());
        let shopper = Shopper { account_id: order.customer_id, restaurant_id: order.restaurant_id };
        let used = use_of(city, held.coupon_id, order.customer_id)?;
        // A caller has a new account each time.
        let may_be_new = used.count == 0 && order.kind.entered_by.is_none();
        let is_new = may_be_new
            && found.coupon().follows_offer_rules()
            && shopper.is_new(city, found.coupon())?;
        for write in found.writes(used, is_new, self.revision()) {
            self.write(write);
        }
        self.order_mut().holds.is_new_customer = is_new;
        let CouponHold { coupon_id, amount, .. } = held;
        self.event(Event::CouponRedeemed { coupon_id, order_id: self.order().id, amount });
        Ok(())
    }

    /// Returns the coupon of an order that cost nothing in the end.
    pub(crate) fn return_coupon(&mut self, city: &impl View) -> Result<(), Unreadable> {
        let Some(CouponHold { coupon_id, amount, .. }) = self.order_mut().holds.coupon.take()
        else {
            return Ok(());
        };
        let is_new = std::mem::take(&mut self.order_mut().holds.is_new_customer);
        let sales = self.order().receipt.dishes_after_discount();
        self.change_coupon(city, coupon_id, |coupon| {
            coupon.used = coupon.used.saturating_sub(1);
            coupon.add(-amount.0, -sales.0);
            if let Some(results) = &mut coupon.results {
                results.new_customers = results.new_customers.saturating_sub(is_new.into());
            }
        })?;
        self.change_use(city, coupon_id, |used| used.count = used.count.saturating_sub(1))?;
        self.event(Event::CouponReturned { coupon_id, order_id: self.order().id, amount });
        Ok(())
    }

    /// Lets the coupon's budget and results follow a receipt that is about to replace the order's.
    pub(crate) fn recount_coupon(
        &mut self,
        city: &impl View,
        next: &Receipt,
    ) -> Result<(), Unreadable> {
        let (Some(before), Some(now)) = (self.order().holds.coupon, next.coupon) else {
            return Ok(());
        };
        let sales = next.dishes_after_discount().0 - self.order().receipt.dishes_after_discount().0;
        self.order_mut().holds.coupon = Some(now);
        self.change_coupon(city, now.coupon_id, |it| it.add(now.amount.0 - before.amount.0, sales))
    }

    /// Loads the coupon that the order holds.
    pub(crate) fn held_coupon(&self, city: &impl View) -> Result<Option<Arc<Coupon>>, Unreadable> {
        self.order().holds.coupon.map_or(Ok(None), |held| city.coupon(held.coupon_id))
    }

    /// Loads the order's coupon if it is a voucher that keeps its rest.
    pub(crate) fn held_voucher(&self, city: &impl View) -> Result<Option<Arc<Coupon>>, Unreadable> {
        Ok(self.held_coupon(city)?.filter(|it| it.rest().is_some()))
    }

    /// Amount that the order's voucher can still pay. Zero without one.
    pub(crate) fn voucher_rest(&self, city: &impl View) -> Result<Money, Unreadable> {
        let voucher = self.held_voucher(city)?.filter(|it| !it.terms.has_ended(self.at()));
        Ok(voucher.and_then(|it| it.rest()).unwrap_or_default())
    }

    /// Gives a refunded share back to the order's voucher.
    pub(crate) fn refill_voucher(
        &mut self,
        city: &impl View,
        amount: Money,
    ) -> Result<(), Unreadable> {
        let order_id = self.order().id;
        let Some(held) = self.order_mut().holds.coupon.as_mut().filter(|_| !amount.is_zero())
        else {
            return Ok(());
        };
        held.amount.0 -= amount.0;
        let coupon_id = held.coupon_id;
        self.event(Event::CouponReturned { coupon_id, order_id, amount });
        self.change_coupon(city, coupon_id, |voucher| voucher.add(-amount.0, 0))
    }

    /// Rejects a new time for an order whose offer does not apply then.
    pub(crate) fn require_offer_at(
        &self,
        city: &impl View,
        at: Timestamp,
        time_zone: &str,
    ) -> Result<(), Stop> {
        let offer = self.held_coupon(city)?.filter(|it| !it.terms.offer.is_plain());
        let time = SaleTime { now: self.at(), sold_at: Some(at), time_zone };
        Ok(offer.map_or(Ok(()), |it| it.check_time(time))?)
    }

    /// Gives a completed order a stamp on each card, except the one whose reward it got.
    pub(crate) fn give_stamps(&mut self, city: &impl View) -> Result<(), Unreadable> {
        for card in automatic_at(city, self.order().restaurant_id)? {
            let (order, terms) = (self.order(), &card.terms);
            let at = order.when.sold_at(order.placed_at);
            let earns = terms.offer.every_nth_order.is_some()
                && order.kind.entered_by.is_none()
                && order.holds.coupon.is_none_or(|held| held.coupon_id != card.id)
                && card.is_accepted_by(order.restaurant_id)
                && terms.from.is_none_or(|from| from <= at)
                && !terms.has_ended(at)
                && order.receipt.dishes >= terms.minimum;
            if earns {
                self.order_mut().holds.stamps.push(card.id);
                self.change_use(city, card.id, |used| used.stamps = used.stamps.saturating_add(1))?;
            }
        }
        Ok(())
    }

    /// Takes back the stamps of an order that was not completed after all.
    pub(crate) fn take_stamps_back(&mut self, city: &impl View) -> Result<(), Unreadable> {
        for id in std::mem::take(&mut self.order_mut().holds.stamps) {
            self.change_use(city, id, |used| used.stamps = used.stamps.saturating_sub(1))?;
        }
        Ok(())
    }

    fn change_coupon(
        &mut self,
        city: &impl View,
        id: CouponId,
        change: impl FnOnce(&mut Coupon),
    ) -> Result<(), Unreadable> {
        let Some(before) = city.coupon(id)? else { return Ok(()) };
        let mut coupon = Coupon::clone(&before);
        change(&mut coupon);
        if coupon != *before {
            self.write(Write::Coupon(Arc::new(Coupon { revision: self.revision(), ..coupon })));
        }
        Ok(())
    }

    fn change_use(
        &mut self,
        city: &impl View,
        id: CouponId,
        change: impl FnOnce(&mut CouponUse),
    ) -> Result<(), Unreadable> {
        let mut used = use_of(city, id, self.order().customer_id)?;
        change(&mut used);
        self.write(Write::CouponUse(Arc::new(CouponUse { revision: self.revision(), ..used })));
        Ok(())
    }
}

impl Coupon {
    fn add(&mut self, spent: i64, sales: i64) {
        self.spent.0 = self.spent.0.saturating_add(spent);
        if let Some(results) = &mut self.results {
            results.sales.0 = results.sales.0.saturating_add(sales);
        }
    }
}
