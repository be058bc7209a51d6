//! An order's seller and taxes. The rates are those at the moment of supply.

use super::case::OrderCase;
use super::{Order, OrderTiming};
use crate::Rule;
use crate::city::{CityTerms, Seller, Taxes};
use crate::level::Level;
use crate::money::Money;
use crate::refund::PaidItem;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};

impl Order {
    /// Party that sells the dishes of this order.
    pub fn seller(&self) -> Seller {
        if self.commission_tax.is_some() { Seller::Restaurant } else { Seller::Platform }
    }

    /// True if the restaurant earns this part of the payment.
    pub(crate) fn is_restaurants(&self, item: PaidItem) -> bool {
        item.is_dish() || (item == PaidItem::DeliveryFee && self.kind.own.is_some())
    }

    /// Tax in the platform's payment for its coupon, which a restaurant that sells owes.
    pub fn tax_in_coupon(&self) -> Money {
        crate::refund::parts::coupon_parts(self).iter().map(|part| part.tax).sum()
    }

    /// Computes the tax on a commission for this order.
    pub(crate) fn tax_on_commission(&self, commission: Money) -> Money {
        commission
            .part(self.commission_tax.as_ref().map_or(0, |it| it.millionths))
            .unwrap_or_default()
    }
}

impl CityTerms {
    /// Returns the taxes with which an order for this time is priced.
    pub(crate) fn taxes_for(&self, when: OrderTiming, now: Timestamp, level: Level) -> &Taxes {
        self.taxes.at(match when {
            OrderTiming::Slot { start } if level.has(Rule::TaxOfSupply) => start.max(now),
            OrderTiming::Slot { .. } | OrderTiming::Asap => now,
        })
    }
}

impl OrderCase {
    /// Applies the present rates to an order that ends, since its papers bear this date.
    pub(super) fn tax_supply(&mut self, city: &impl View) -> Result<(), Unreadable> {
        let terms = city.terms()?.filter(|_| self.level().has(Rule::TaxOfSupply));
        let Some(terms) = terms else { return Ok(()) };
        let rates = &terms.taxes.at(self.at()).classes;
        let order = self.order_mut();
        order.receipt.change_rates(rates);
        if let Some(tax) = &mut order.commission_tax {
            tax.millionths = rates.get(&tax.class).copied().unwrap_or(tax.millionths);
        }
        Ok(())
    }
}
