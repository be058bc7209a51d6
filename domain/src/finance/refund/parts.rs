//! Divides a payment into parts with one tax rate each, and takes refunds out of them. A part never
//! gives more than it has left, so all refunds together return exactly the tax of each rate.

use crate::claim::ClaimLine;
use crate::ledger::order_end::CustomerPayment;
use crate::money::Money;
use crate::order::Order;
use crate::pricing::rounding::{share, spread};
use crate::pricing::{Receipt, TaxLine};
use serde::{Deserialize, Serialize};

/// Something that a customer has paid for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PaidItem {
    /// A line of the receipt, by its position.
    Line(u32),
    DeliveryFee,
    OtherFees,
    Tip,
}

impl PaidItem {
    pub fn is_dish(self) -> bool {
        matches!(self, Self::Line(_))
    }

    pub fn is_fee(self) -> bool {
        matches!(self, Self::DeliveryFee | Self::OtherFees)
    }
}

/// An amount for one item at one tax rate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PaidPart {
    pub item: PaidItem,
    /// Tax class. Empty for a tip.
    pub class: String,
    pub millionths: i64,
    /// Amount without tax.
    pub net: Money,
    pub tax: Money,
}

impl PaidPart {
    pub(super) fn tip(net: Money) -> Self {
        Self { item: PaidItem::Tip, class: String::new(), millionths: 0, net, tax: Money::ZERO }
    }

    pub(super) fn is_same_as(&self, other: &Self) -> bool {
        self.item == other.item && self.class == other.class
    }

    /// Amount with tax.
    pub fn gross(&self) -> Money {
        Money(self.net.0 + self.tax.0)
    }
}

/// Sums the parts of the chosen items, with tax.
pub(super) fn gross_of(parts: &[PaidPart], is_chosen: impl Fn(PaidItem) -> bool) -> Money {
    parts.iter().filter(|part| is_chosen(part.item)).map(PaidPart::gross).sum()
}

/// The items that a refund is meant for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum RefundTarget {
    /// No item in particular.
    Order,
    Lines(Vec<ClaimLine>),
    DeliveryFee,
    /// All fees, also that for the delivery.
    Fees,
    Tip,
    /// Money that was captured without being owed, and so paid for no item.
    Unowed,
}

/// Parts of what the customer pays for an ended order.
pub(crate) fn paid_parts(order: &Order) -> Vec<PaidPart> {
    let mut parts = Vec::new();
    let Some(bill) = order.bill.filter(|bill| bill.is_owed_for()) else { return parts };
    let (receipt, paid) = (&order.receipt, CustomerPayment::of(order, &bill));
    for (place, line) in (0..).zip(&receipt.lines) {
        for TaxLine { class, millionths, base, tax } in line.taxes(receipt.tax_on_top) {
            let net = if receipt.tax_on_top { base } else { Money(base.0 - tax.0) };
            parts.push(PaidPart { item: PaidItem::Line(place), class, millionths, net, tax });
        }
    }
    let pays_fees = bill.customer_pays > receipt.dishes_with_tax();
    if let Some(TaxLine { class, millionths, tax, .. }) =
        receipt.tax_of_fees().filter(|_| pays_fees)
    {
        let fee = |item, net, tax| PaidPart { item, class: class.clone(), millionths, net, tax };
        parts.push(fee(PaidItem::DeliveryFee, paid.delivery, receipt.delivery_tax));
        parts.push(fee(PaidItem::OtherFees, paid.fees, Money(tax.0 - receipt.delivery_tax.0)));
    }
    parts.push(PaidPart::tip(paid.tip));
    parts
}

/// Parts of the restaurant's taxable price that the platform pays through its coupon.
pub(crate) fn coupon_parts(order: &Order) -> Vec<PaidPart> {
    let mut parts = Vec::new();
    let is_sold = order.bill.is_some_and(|bill| bill.is_owed_for());
    if !is_sold || !order.settlement.is_some_and(|it| it.is_coupon_taxed) {
        return parts;
    }
    for (place, line) in (0..).zip(&order.receipt.lines) {
        for (full, paid) in line.taxes_after(Money::ZERO, false).into_iter().zip(line.taxes(false))
        {
            let tax = Money(full.tax.0 - paid.tax.0);
            let net = Money(full.base.0 - paid.base.0 - tax.0);
            let TaxLine { class, millionths, .. } = full;
            parts.push(PaidPart { item: PaidItem::Line(place), class, millionths, net, tax });
        }
    }
    parts.retain(|part| !part.gross().is_zero());
    parts
}

/// Adds amounts to the parts with the same item and class, and appends the others.
pub(crate) fn with_parts(parts: &[PaidPart], more: &[PaidPart]) -> Vec<PaidPart> {
    let mut parts = parts.to_vec();
    for added in more {
        match parts.iter_mut().find(|it| it.is_same_as(added)) {
            Some(part) => {
                (part.net.0, part.tax.0) = (part.net.0 + added.net.0, part.tax.0 + added.tax.0)
            }
            None => parts.push(added.clone()),
        }
    }
    parts
}

/// Divides a refund without a split among the parts of its order, each with the same share.
pub(crate) fn even_parts(order: &Order, amount: Money, tax: Money) -> Vec<PaidPart> {
    let mut left = Unrefunded(paid_parts(order));
    left.subtract_evenly(amount, tax);
    let gone = |(whole, left): (PaidPart, PaidPart)| PaidPart {
        net: Money(whole.net.0 - left.net.0),
        tax: Money(whole.tax.0 - left.tax.0),
        ..whole
    };
    paid_parts(order).into_iter().zip(left.0).map(gone).collect()
}

/// The parts of a payment that have not been refunded.
#[derive(Debug)]
pub(super) struct Unrefunded(pub(super) Vec<PaidPart>);

impl Unrefunded {
    /// Subtracts a part of an earlier refund.
    pub(super) fn subtract(&mut self, gone: &PaidPart) {
        if let Some(part) = self.0.iter_mut().find(|part| part.is_same_as(gone)) {
            part.net.0 = (part.net.0 - gone.net.0).max(0);
            part.tax.0 = (part.tax.0 - gone.tax.0).max(0);
        }
    }

    /// Subtracts refunds from below feature level 3, which took the same share of every part.
    pub(super) fn subtract_evenly(&mut self, amount: Money, tax: Money) {
        let (nets, taxes): (Vec<_>, Vec<_>) = self.0.iter().map(|it| (it.net, it.tax)).unzip();
        let gone = spread(Money(amount.0 - tax.0), &nets).into_iter().zip(spread(tax, &taxes));
        for (part, (net, tax)) in self.0.iter_mut().zip(gone) {
            part.net.0 -= net.0;
            part.tax.0 -= tax.0;
        }
    }

    /// Takes an amount from its target. The rest comes from the dishes, then from the fees, and
    /// last from the tip. `before` are the lines of earlier refunds.
    pub(super) fn refund(
        mut self,
        amount: Money,
        target: &RefundTarget,
        receipt: &Receipt,
        before: Vec<ClaimLine>,
    ) -> Vec<PaidPart> {
        let mut taken = Vec::new();
        if let RefundTarget::Lines(lines) = target {
            for (line, part) in lines.iter().zip(spread(amount, &prices(receipt, before, lines))) {
                taken.extend(self.take(part, |item| item == PaidItem::Line(line.line)));
            }
        }
        let steps: [&dyn Fn(PaidItem) -> bool; 4] =
            [&|item| target.names(item), &PaidItem::is_dish, &PaidItem::is_fee, &|_| true];
        for is_chosen in steps {
            let rest = Money(amount.0 - gross_of(&taken, |_| true).0);
            taken.extend(self.take(rest, is_chosen));
        }
        taken
    }

    /// Takes up to this amount from the chosen items, in proportion to what they have left.
    fn take(&mut self, amount: Money, is_chosen: impl Fn(PaidItem) -> bool) -> Vec<PaidPart> {
        let chosen: Vec<_> = self.0.iter_mut().filter(|part| is_chosen(part.item)).collect();
        let left: Vec<Money> = chosen.iter().map(|part| part.gross()).collect();
        let shares = chosen.into_iter().zip(spread(amount, &left));
        let taken = shares.filter(|(_, gross)| *gross > Money::ZERO).map(|(part, gross)| {
            let tax = share(part.tax, gross.0, part.gross().0);
            let net = Money(gross.0 - tax.0);
            part.net.0 -= net.0;
            part.tax.0 -= tax.0;
            PaidPart { net, tax, ..part.clone() }
        });
        taken.collect()
    }
}

impl RefundTarget {
    /// Whether the refund is expressly meant for this item.
    pub(super) fn names(&self, item: PaidItem) -> bool {
        match self {
            Self::Lines(lines) => lines.iter().any(|it| item == PaidItem::Line(it.line)),
            Self::DeliveryFee => item == PaidItem::DeliveryFee,
            Self::Fees => item.is_fee(),
            Self::Tip => item == PaidItem::Tip,
            Self::Order | Self::Unowed => false,
        }
    }
}

/// Price of each of these lines, rounded as [`Receipt::part_after`] rounds their sum.
fn prices(receipt: &Receipt, mut before: Vec<ClaimLine>, lines: &[ClaimLine]) -> Vec<Money> {
    let price = |line: &ClaimLine| {
        let price = receipt.part_after(&before, &[*line]).or_else(|| receipt.part_of(&[*line]));
        before.push(*line);
        price.unwrap_or_default()
    };
    lines.iter().map(price).collect()
}
