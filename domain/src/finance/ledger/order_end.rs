//! Posts the end of an order to the ledger, according to its bill.
//!
//! The customer's payment is split as on the receipt: tax to the state, dishes to the restaurant,
//! fees to the platform, the tip to the courier, or to the restaurant for pickup. A restaurant that
//! sells the food also gets its tax, and pays tax on the commission. The platform deducts its
//! commission and pays the courier. The payer of a coupon bears the discount. The platform bears
//! pay for which no customer was charged, except for a courier's wasted trip that the restaurant
//! caused.

use super::{Holder, LedgerDraft, LedgerKind, PostingKind};
use crate::Rule;
use crate::city::{Rules, Seller};
use crate::coupon::Payer;
use crate::ids::CourierId;
use crate::level::Level;
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::order::{Bill, Fault, Order, Settlement};
use crate::pricing::{Receipt, ReceiptLine};
use crate::view::{Unreadable, View};

/// Parts of the customer's payment.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct CustomerPayment {
    /// Dishes after the coupon, without tax.
    pub(crate) dishes: Money,
    /// Delivery fee after the coupon, without tax.
    pub(crate) delivery: Money,
    /// Other fees of the platform, without tax.
    pub(crate) fees: Money,
    pub(crate) tax: Money,
    /// Part of `tax` that is on the dishes.
    pub(crate) dish_tax: Money,
    pub(crate) tip: Money,
}

impl CustomerPayment {
    pub(crate) fn of(order: &Order, bill: &Bill) -> Self {
        if !bill.is_owed_for() {
            return Self::default();
        }
        let receipt = &order.receipt;
        let dish_tax = Money(receipt.lines.iter().map(|line| line.tax.0).sum());
        let dishes_paid = receipt.dishes_with_tax();
        let dishes = Money(dishes_paid.0 - dish_tax.0);
        let mut parts = Self { dishes, tax: dish_tax, dish_tax, ..Self::default() };
        let completed = bill.fault.is_none();
        if completed || bill.courier_paid {
            let way_paid = receipt.delivery_with_tax();
            let rest_paid = receipt.without_tip().0 - dishes_paid.0 - way_paid.0;
            let all_tax = receipt.tax_included.0 + receipt.tax_added.0;
            parts.delivery = Money(way_paid.0 - receipt.delivery_tax.0);
            parts.fees = Money(rest_paid - (all_tax - dish_tax.0 - receipt.delivery_tax.0));
            parts.tax = Money(all_tax);
        }
        if completed {
            parts.tip = receipt.tip;
        }
        parts
    }
}

/// Tax included in the customer's payment for a finished order.
pub(crate) fn tax_of(order: &Order, bill: &Bill) -> Money {
    CustomerPayment::of(order, bill).tax
}

/// Price of the dishes as the restaurant earns it: without tax, and before a coupon that the
/// platform pays.
pub(crate) fn worth(receipt: &Receipt, payer: Option<Payer>, level: Level) -> Money {
    let of_line = |line: &ReceiptLine| {
        Money(receipt.whole(line).0 - line.tax.0 + by_platform(receipt, line, payer, level).0)
    };
    receipt.lines.iter().map(of_line).sum()
}

/// Amount that the platform pays the restaurant for its coupon on a line. From feature level 3 on
/// it leaves out the tax that the discount has saved, which the restaurant would not have earned.
pub(crate) fn by_platform(
    receipt: &Receipt,
    line: &ReceiptLine,
    payer: Option<Payer>,
    level: Level,
) -> Money {
    match payer {
        Some(Payer::Platform) if receipt.tax_on_top || !level.has(Rule::NetPlatformCoupons) => {
            line.discount
        }
        Some(Payer::Platform) => {
            Money(line.discount.0 - (line.tax_after(Money::ZERO, false).0 - line.tax.0))
        }
        Some(Payer::Restaurant) | None => Money::ZERO,
    }
}

impl OrderCase {
    /// Posts the end of an order to the ledger. `courier` delivered it, or came to the kitchen in
    /// vain.
    pub(crate) fn book_end(
        &mut self,
        city: &impl View,
        bill: &Bill,
        courier: Option<CourierId>,
    ) -> Result<(), Unreadable> {
        let settlement = self.settlement(city, bill, self.level())?;
        if self.level().has(Rule::RefundSplits)
            && (bill.is_owed_for() || self.order().is_courier_request())
        {
            self.order_mut().settlement = Some(settlement);
        }
        let draft = self.end_draft(bill, settlement, courier);
        self.cover_end(city, &draft, bill, courier)?;
        self.book(city, draft)
    }

    /// Posts the opposite of a completed order's end.
    pub(crate) fn reverse_end(&mut self, city: &impl View) -> Result<(), Unreadable> {
        let Some((bill, settlement)) = self.order().bill.zip(self.order().settlement) else {
            return Ok(());
        };
        let mut draft = self.end_draft(&bill, settlement, self.carrier());
        self.uncover_end(city, &draft)?;
        draft.what = LedgerKind::EndReversed;
        draft.postings.values_mut().for_each(|amount| *amount = -*amount);
        self.book(city, draft)
    }

    pub(super) fn end_draft(
        &self,
        bill: &Bill,
        settlement: Settlement,
        courier: Option<CourierId>,
    ) -> LedgerDraft {
        let mut draft = self.draft(LedgerKind::OrderEnded);
        sell(&mut draft, self.order(), bill, courier, settlement.payer);
        pay_kitchen(&mut draft, self.order(), bill, settlement, self.level());
        self.order().post_hire(&mut draft, bill, courier);
        if let Some(courier) = courier {
            pay_courier(&mut draft, self.order(), bill, self.rules(), courier);
            // A courier who has lost the delivery before was paid for a wasted trip then.
            let before = self.delivery().and_then(|it| it.called_out.get(&courier).copied());
            let before = before.filter(|_| !self.order().is_by_employee());
            let twice =
                Money(settlement.courier_pay.0 + bill.callout.0).min(before.unwrap_or_default());
            draft.owe(Holder::Courier(courier), Holder::Platform, PostingKind::CallOut, twice);
        }
        draft
    }

    /// Computes the commission at the current rate and the pay, by the rules of a feature level.
    pub(crate) fn settlement(
        &self,
        city: &impl View,
        bill: &Bill,
        level: Level,
    ) -> Result<Settlement, Unreadable> {
        let (order, rules) = (self.order(), self.rules());
        let payer = match order.receipt.coupon {
            Some(held) => city.coupon(held.coupon_id)?.map(|coupon| coupon.terms.payer),
            None => None,
        };
        let own = city.payee(Holder::Restaurant(order.restaurant_id))?;
        let rate =
            order.kind.commission_millionths.or(own.and_then(|it| it.commission_at(self.at())));
        let commission =
            worth(&order.receipt, payer, level).part(rate.unwrap_or(rules.commission_millionths));
        let pay = order.agreed_pay(rules).total();
        let courier_pay =
            if bill.courier_paid && !order.is_by_employee() { pay } else { Money::ZERO };
        // A third party's payment belongs to the taxable amount (VAT Directive, Article 73).
        let is_coupon_taxed = level.has(Rule::TaxOnPaidCoupons)
            && payer == Some(Payer::Platform)
            && order.seller() == Seller::Restaurant
            && !order.receipt.tax_on_top;
        Ok(Settlement {
            commission: commission.unwrap_or_default(),
            courier_pay,
            payer,
            is_coupon_taxed,
        })
    }
}

/// Posts what the customer owes, and to whom.
fn sell(
    draft: &mut LedgerDraft,
    order: &Order,
    bill: &Bill,
    courier: Option<CourierId>,
    payer: Option<Payer>,
) {
    let customer = Holder::Customer(order.customer_id);
    let restaurant = Holder::Restaurant(order.payee_id());
    let CustomerPayment { dishes, delivery, fees, tax, dish_tax, tip } =
        CustomerPayment::of(order, bill);
    draft.owe(customer, restaurant, PostingKind::Dishes, dishes);
    // A restaurant that delivers sells the way like a dish.
    let carrier = if order.kind.own.is_some() { restaurant } else { Holder::Platform };
    let way_tax = if carrier == restaurant && tax > dish_tax {
        order.receipt.delivery_tax
    } else {
        Money::ZERO
    };
    let dish_tax = Money(dish_tax.0 + way_tax.0);
    draft.owe(customer, carrier, PostingKind::DeliveryFee, delivery);
    draft.owe(customer, Holder::Platform, PostingKind::Fees, fees);
    draft.owe(customer, dish_tax_holder(order), PostingKind::Tax, dish_tax);
    draft.owe(customer, Holder::Tax, PostingKind::Tax, Money(tax.0 - dish_tax.0));
    draft.owe(customer, courier.map_or(restaurant, Holder::Courier), PostingKind::Tip, tip);
    let whole = bill.is_owed_for() && (bill.fault.is_none() || bill.courier_paid);
    if whole && payer == Some(Payer::Restaurant) {
        let free_way = order.receipt.delivery_discount;
        draft.owe(restaurant, carrier, PostingKind::Coupon, free_way);
    }
}

/// Posts the commission, and what the platform pays the restaurant: a coupon at its cost, or dishes
/// that the customer does not pay for.
fn pay_kitchen(
    draft: &mut LedgerDraft,
    order: &Order,
    bill: &Bill,
    Settlement { commission, payer, .. }: Settlement,
    level: Level,
) {
    if !bill.restaurant_paid {
        return;
    }
    let restaurant = Holder::Restaurant(order.payee_id());
    let receipt = &order.receipt;
    let worth = worth(receipt, payer, level);
    if bill.is_owed_for() {
        let coupon = Money(worth.0 - CustomerPayment::of(order, bill).dishes.0);
        draft.owe(Holder::Platform, restaurant, PostingKind::Coupon, coupon);
        draft.pay_coupon_tax(restaurant, order.tax_in_coupon());
    } else {
        draft.owe(Holder::Platform, restaurant, PostingKind::Loss, worth);
    }
    charge_commission(draft, order, commission);
}

impl LedgerDraft {
    /// Posts the tax in the platform's payment for a coupon, or takes it back if negative. For the
    /// platform it is a cost of the coupon.
    pub(super) fn pay_coupon_tax(&mut self, restaurant: Holder, tax: Money) {
        *self.postings.entry((Holder::Platform, PostingKind::Coupon)).or_default() += tax.0;
        *self.postings.entry((restaurant, PostingKind::Tax)).or_default() -= tax.0;
    }
}

/// Posts the commission for an order, and the tax on it.
pub(crate) fn charge_commission(draft: &mut LedgerDraft, order: &Order, commission: Money) {
    let restaurant = Holder::Restaurant(order.payee_id());
    draft.owe(restaurant, Holder::Platform, PostingKind::Commission, commission);
    let tax = order.tax_on_commission(commission);
    draft.owe(restaurant, Holder::Tax, PostingKind::CommissionTax, tax);
}

/// Returns the holder that receives the tax on an order's dishes.
pub(super) fn dish_tax_holder(order: &Order) -> Holder {
    match order.seller() {
        Seller::Platform => Holder::Tax,
        Seller::Restaurant => Holder::Restaurant(order.payee_id()),
    }
}

/// Posts the courier's pay, at the cost of the platform or of a restaurant that caused a wasted
/// trip. The platform keeps an employee's pay.
fn pay_courier(
    draft: &mut LedgerDraft,
    order: &Order,
    bill: &Bill,
    rules: &Rules,
    courier: CourierId,
) {
    let courier = if order.is_by_employee() { Holder::Platform } else { Holder::Courier(courier) };
    let bearer = match bill.fault {
        // The fee of a hired courier covers this.
        _ if order.kind.hire.is_some() => Holder::Platform,
        Some(Fault::Restaurant) => Holder::Restaurant(order.payee_id()),
        Some(Fault::Customer | Fault::Courier | Fault::Platform) | None => Holder::Platform,
    };
    if bill.courier_paid {
        let pay = order.agreed_pay(rules);
        draft.owe(Holder::Platform, courier, PostingKind::DeliveryBase, pay.base);
        draft.owe(Holder::Platform, courier, PostingKind::Distance, pay.way);
        draft.owe(bearer, Holder::Platform, PostingKind::CallOut, pay.total());
    }
    draft.owe(bearer, courier, PostingKind::CallOut, bill.callout);
}
