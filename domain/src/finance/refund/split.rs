//! Decides what a refund consists of and who bears it. The result is stored with the refund, so
//! that one that a bank returns is undone exactly.

use super::Refund;
use super::make::{NewRefund, given_back, standing_refunds};
use super::parts::{
    PaidItem, PaidPart, RefundTarget, Unrefunded, coupon_parts, gross_of, paid_parts,
};
use crate::Rule;
use crate::city::Policy;
use crate::claim::ClaimLine;
use crate::ids::RefundId;
use crate::ledger::order_end::{by_platform, worth};
use crate::level::Level;
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::order::{Fault, Order, Settlement};
use crate::payment::Purpose;
use crate::pricing::rounding::share;
use crate::pricing::{Receipt, TaxLine, count};
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Contents of a refund, and the shares of those who bear it. The platform bears the rest.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundSplit {
    pub parts: Vec<PaidPart>,
    /// Whether the order's tax was added to its prices.
    pub tax_on_top: bool,
    /// Share of the party at fault, without tax.
    pub borne: Money,
    /// Tip that its recipient gives back.
    pub tip_back: Money,
    /// Commission that the restaurant gets back.
    pub commission_back: Money,
    /// Tax on that commission.
    #[serde(default, skip_serializing_if = "Money::is_zero")]
    pub commission_tax_back: Money,
    /// Payment for the platform's coupon that the restaurant gives back.
    pub coupon_back: Money,
    /// That payment by tax rate, if it was part of the restaurant's taxable price.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub coupon_parts: Vec<PaidPart>,
    /// Refunded portions that the coupon had made free. From feature level 5 on.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub free_lines: Vec<ClaimLine>,
    /// Amount that goes back to the order's voucher.
    #[serde(default, skip_serializing_if = "Money::is_zero")]
    pub voucher_back: Money,
}

impl RefundSplit {
    /// Refunded amounts and taxes by class, in the form of the receipt's table.
    pub fn taxes(&self) -> Vec<TaxLine> {
        let mut table = Vec::new();
        for part in self.parts.iter().filter(|part| part.item != PaidItem::Tip) {
            let base = if self.tax_on_top { part.net } else { part.gross() };
            count(&mut table, &part.class, part.millionths, base, part.tax);
        }
        table
    }

    /// Refunded fees, with tax.
    pub fn fees(&self) -> Money {
        gross_of(&self.parts, PaidItem::is_fee)
    }

    /// Refunded tip.
    pub fn tip(&self) -> Money {
        gross_of(&self.parts, |item| item == PaidItem::Tip)
    }
}

impl OrderCase {
    /// Splits a new refund. `None` below feature level 3, and for money that was not owed.
    pub(super) fn split(
        &self,
        city: &impl View,
        gift: &NewRefund,
    ) -> Result<Option<RefundSplit>, Unreadable> {
        let (order, target) = (self.order(), &gift.target);
        let applies = self.level().has(Rule::RefundSplits) && *target != RefundTarget::Unowed;
        let Some(bill) = order.bill.filter(|_| applies) else { return Ok(None) };
        let before = given_back(city, self)?;
        let parts = self.unrefunded(city)?.refund(gift.amount, target, &order.receipt, before);
        let tax_on_top = order.receipt.tax_on_top;
        let mut split = RefundSplit { parts, tax_on_top, ..RefundSplit::default() };
        if *target == RefundTarget::Tip {
            split.tip_back = split.tip();
            return Ok(Some(split));
        }
        let (settlement, level) = match order.settlement {
            Some(settlement) => (settlement, Level::THREE),
            None => (self.settlement(city, &bill, Level::TWO)?, Level::TWO),
        };
        let policy = Policy::at(city, self.at())?;
        let mut earlier = self.refunds_of_payment(city)?;
        let has_offers = self.level().has(Rule::Offers);
        if let (RefundTarget::Lines(lines), true) = (target, has_offers) {
            split.free_lines =
                lines.iter().filter(|it| is_free(&order.receipt, it)).copied().collect();
        }
        // If a coupon made all dishes free, a refund of the fees still leaves the sale alone.
        let may_end_sale = |parts: &[PaidPart]| match target {
            RefundTarget::Lines(_) => !has_offers,
            RefundTarget::DeliveryFee | RefundTarget::Fees => {
                parts.iter().any(|it| it.item.is_dish())
            }
            RefundTarget::Order | RefundTarget::Tip | RefundTarget::Unowed => true,
        };
        if let Some(held) = order.holds.coupon.filter(|_| bill.is_owed_for())
            && self.held_voucher(city)?.is_some()
        {
            let all = RefundedDishes::of(&order.receipt, &earlier, &split, may_end_sale);
            let lines = (0..).zip(&order.receipt.lines);
            let back = lines.map(|(place, line)| all.share(place, line.discount)).sum();
            // A refund that has failed leaves its share with the voucher.
            split.voucher_back = rest(back, Money(order.receipt.discount.0 - held.amount.0));
        }
        earlier.retain(|refund| refund.fault == gift.fault);
        match gift.fault {
            Fault::Restaurant => {
                split.borne =
                    net_of(&split.parts, |item| order.is_restaurants(item) || target.names(item));
                if self.carrier().is_none() {
                    split.tip_back = split.tip();
                }
                let commission = settlement.commission.part(policy.commission_back_millionths);
                let commission = commission.unwrap_or_default();
                let refunded = RefundedDishes::of(&order.receipt, &earlier, &split, may_end_sale);
                let settlement = Settlement { commission, ..settlement };
                undo_sale(&mut split, order, &earlier, &refunded, settlement, level);
            }
            Fault::Courier => {
                let limit = settlement.courier_pay.part(policy.courier_loss_millionths);
                let lost =
                    earlier.iter().map(|it| it.split.as_ref().map_or(it.amount, |it| it.borne));
                let left = rest(limit.unwrap_or_default(), lost.sum());
                split.borne = net_of(&split.parts, |item| item != PaidItem::Tip).min(left);
            }
            Fault::Customer | Fault::Platform => {}
        }
        Ok(Some(split))
    }

    /// The parts of the payment that no completed or pending refund has taken.
    pub(super) fn unrefunded(&self, city: &impl View) -> Result<Unrefunded, Unreadable> {
        let payment = self.payment();
        let mut left = Unrefunded(match payment.purpose {
            Purpose::Order => paid_parts(self.order()),
            // A tip that was captured without being owed has never reached its recipient.
            Purpose::Tip { .. }
                if self.order().refunds.contains(&RefundId::of_unowed(payment.id)) =>
            {
                Vec::new()
            }
            Purpose::Tip { .. } => vec![PaidPart::tip(payment.to_capture)],
        });
        let earlier = self.refunds_of_payment(city)?;
        let unsplit = earlier.iter().filter(|it| it.split.is_none()).map(|it| it.amount).sum();
        left.subtract_evenly(unsplit, self.tax_in(unsplit));
        for split in earlier.iter().filter_map(|refund| refund.split.as_ref()) {
            split.parts.iter().for_each(|part| left.subtract(part));
        }
        Ok(left)
    }

    /// Completed and pending refunds of what was owed for this payment.
    fn refunds_of_payment(&self, city: &impl View) -> Result<Vec<Arc<Refund>>, Unreadable> {
        let id = self.payment().id;
        let mut refunds = standing_refunds(city, self.order())?;
        refunds.retain(|it| it.payment_id == id && !RefundId::all_unowed(id).contains(&it.id));
        Ok(refunds)
    }
}

/// Whether a portion of a line has cost the customer less than the smallest unit of money.
fn is_free(receipt: &Receipt, wanted: &ClaimLine) -> bool {
    let line = receipt.lines.get(wanted.line as usize);
    line.is_some_and(|it| !it.discount.is_zero() && receipt.whole(it).0 < i64::from(it.quantity))
}

/// Contents of a new refund together with earlier ones.
struct RefundedDishes<'a> {
    receipt: &'a Receipt,
    parts: Vec<PaidPart>,
    free_lines: Vec<ClaimLine>,
    is_everything: bool,
}

impl<'a> RefundedDishes<'a> {
    /// `may_end_sale` says whether free lines count as refunded once all money is.
    fn of(
        receipt: &'a Receipt,
        earlier: &[Arc<Refund>],
        new: &RefundSplit,
        may_end_sale: impl Fn(&[PaidPart]) -> bool,
    ) -> Self {
        let splits = earlier.iter().filter_map(|refund| refund.split.as_ref()).chain([new]);
        let parts: Vec<PaidPart> = splits.clone().flat_map(|it| &it.parts).cloned().collect();
        let is_everything = may_end_sale(&parts)
            && gross_of(&parts, |item| item != PaidItem::Tip) == receipt.without_tip();
        let free_lines = splits.flat_map(|it| &it.free_lines).copied().collect();
        Self { receipt, parts, free_lines, is_everything }
    }

    /// Returns as much of an amount as was refunded of a line.
    fn share(&self, place: u32, whole: Money) -> Money {
        let Some(line) = self.receipt.lines.get(place as usize) else { return Money::ZERO };
        let portions = self.free_lines.iter().filter(|it| it.line == place);
        let portions: i64 = portions.map(|it| i64::from(it.quantity)).sum();
        let back = gross_of(&self.parts, |item| item == PaidItem::Line(place));
        if self.is_everything {
            whole
        } else if portions > 0 {
            share(whole, portions.min(line.quantity.into()), line.quantity.into())
        } else {
            share(whole, back.0, self.receipt.whole(line).0)
        }
    }
}

/// Sets the commission and the coupon that go back with dishes that the restaurant bears. Both are
/// computed for this refund and its `earlier` ones together, so that rounding does not add up.
fn undo_sale(
    split: &mut RefundSplit,
    order: &Order,
    earlier: &[Arc<Refund>],
    refunded: &RefundedDishes<'_>,
    Settlement { commission, payer, .. }: Settlement,
    level: Level,
) {
    let receipt = &order.receipt;
    let earlier = earlier.iter().filter_map(|refund| refund.split.as_ref());
    let lines = (0..).zip(&receipt.lines);
    let coupons =
        lines.map(|(place, it)| refunded.share(place, by_platform(receipt, it, payer, level)));
    let mut coupon: Money = coupons.sum();
    let taxed = coupon_parts(order);
    if !taxed.is_empty() {
        coupon = earlier.clone().map(|it| it.coupon_back).sum();
    }
    for part in taxed {
        let PaidItem::Line(place) = part.item else { continue };
        let gone =
            earlier.clone().flat_map(|it| &it.coupon_parts).filter(|it| it.is_same_as(&part));
        let net = rest(refunded.share(place, part.net), gone.clone().map(|it| it.net).sum());
        let tax = rest(refunded.share(place, part.tax), gone.map(|it| it.tax).sum());
        coupon.0 += net.0;
        split.coupon_parts.extend((net.0 + tax.0 > 0).then_some(PaidPart { net, tax, ..part }));
    }
    let lost = net_of(&refunded.parts, PaidItem::is_dish).0 + coupon.0;
    let commission = share(commission, lost, worth(receipt, payer, level).0);
    split.coupon_back = rest(coupon, earlier.clone().map(|it| it.coupon_back).sum());
    split.commission_back = rest(commission, earlier.clone().map(|it| it.commission_back).sum());
    let tax = order.tax_on_commission(commission);
    split.commission_tax_back = rest(tax, earlier.map(|it| it.commission_tax_back).sum());
}

fn net_of(parts: &[PaidPart], is_chosen: impl Fn(PaidItem) -> bool) -> Money {
    parts.iter().filter(|part| is_chosen(part.item)).map(|part| part.net).sum()
}

fn rest(whole: Money, gone: Money) -> Money {
    Money((whole.0 - gone.0).max(0))
}
