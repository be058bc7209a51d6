//! Decides what a refund consists of and who bears it. The result is stored with the refund, so
//! that one that a bank returns is undone exactly.

use super::Refund;
use super::make::{NewRefund, given_back, standing_refunds};
use super::parts::{PaidItem, PaidPart, RefundTarget, Unrefunded, gross_of, paid_parts};
use crate::Rule;
use crate::city::Policy;
use crate::ids::RefundId;
use crate::ledger::order_end::{by_platform, worth};
use crate::level::Level;
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::order::{Fault, Order, Settlement};
use crate::payment::Purpose;
use crate::pricing::rounding::share;
use crate::pricing::{TaxLine, count};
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
                undo_sale(
                    &mut split,
                    order,
                    &earlier,
                    target,
                    Settlement { commission, ..settlement },
                    level,
                );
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

/// Sets the commission and the coupon that go back with dishes that the restaurant bears. Both are
/// computed for this refund and its `earlier` ones together, so that rounding does not add up.
fn undo_sale(
    split: &mut RefundSplit,
    order: &Order,
    earlier: &[Arc<Refund>],
    target: &RefundTarget,
    Settlement { commission, payer, .. }: Settlement,
    level: Level,
) {
    let receipt = &order.receipt;
    let earlier = earlier.iter().filter_map(|refund| refund.split.as_ref());
    let parts = earlier.clone().flat_map(|it| &it.parts).chain(&split.parts);
    let parts: Vec<PaidPart> = parts.cloned().collect();
    // If a coupon made all dishes free, a refund of the fees still leaves the sale alone.
    let is_only_fees =
        target.names(PaidItem::DeliveryFee) && !parts.iter().any(|it| it.item.is_dish());
    let is_everything =
        !is_only_fees && gross_of(&parts, |item| item != PaidItem::Tip) == receipt.without_tip();
    let coupons = (0..).zip(&receipt.lines).map(|(place, line)| {
        let whole = by_platform(receipt, line, payer, level);
        let back = gross_of(&parts, |item| item == PaidItem::Line(place));
        // A line that the coupon made free has no amount of its own to refund.
        if is_everything { whole } else { share(whole, back.0, receipt.whole(line).0) }
    });
    let coupon: Money = coupons.sum();
    let lost = net_of(&parts, PaidItem::is_dish).0 + coupon.0;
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
