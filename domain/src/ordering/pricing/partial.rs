//! Computes partial refunds and substitutions from a stored receipt, whatever the current menu or
//! terms are.

use super::rounding::{bounded, share};
use super::{Receipt, ReceiptLine, TaxLine};
use crate::city::Taxes;
use crate::claim::ClaimLine;
use crate::money::Money;
use std::collections::BTreeMap;

impl Receipt {
    /// Sum of all amounts that make the total. `None` on overflow.
    pub(super) fn sum(&self) -> Option<Money> {
        let added = [
            self.delivery_fee,
            self.service_fee,
            self.small_order_fee,
            self.bag_fee,
            self.tax_added,
            self.tip,
        ];
        let off = [self.discount, self.delivery_discount];
        let sum = added.into_iter().try_fold(self.dishes, Money::checked_add)?;
        off.into_iter().try_fold(sum, Money::checked_sub)
    }

    /// Price of the dishes after the coupon, with added tax.
    pub fn dishes_with_tax(&self) -> Money {
        Money(self.lines.iter().map(|line| self.whole(line).0).sum())
    }

    /// Price of the dishes after the coupon, without added tax.
    pub(crate) fn dishes_after_discount(&self) -> Money {
        Money(self.dishes.0 - self.discount.0)
    }

    /// Price of the delivery after the coupon, with added tax.
    pub fn delivery_with_tax(&self) -> Money {
        let on_top = if self.tax_on_top { self.delivery_tax.0 } else { 0 };
        Money(self.delivery_fee.0 - self.delivery_discount.0 + on_top)
    }

    /// Total without the tip.
    pub fn without_tip(&self) -> Money {
        Money(self.total.0 - self.tip.0)
    }

    /// Adds a tip. `None` if the total exceeds the limit.
    pub fn with_tip(mut self, tip: Money) -> Option<Self> {
        let untipped = self.total.checked_sub(self.tip)?;
        self.total = bounded(untipped.checked_add(tip))?;
        self.tip = tip;
        Some(self)
    }

    /// Price paid for some lines of the receipt, after the coupon and with added tax. `None` if the
    /// receipt does not contain these lines.
    ///
    /// A whole line has its exact price. A part of a line is rounded down, so that parts never
    /// exceed the whole. For several partial refunds use [`Receipt::part_after`].
    pub fn part_of(&self, lines: &[ClaimLine]) -> Option<Money> {
        self.part_after(&[], lines)
    }

    /// Price to refund for the receipt lines in `lines`, given that those in `before` were already
    /// refunded. All partial refunds add up to exactly the whole price, in any order. `None` if
    /// they exceed what was bought.
    pub fn part_after(&self, before: &[ClaimLine], lines: &[ClaimLine]) -> Option<Money> {
        let mut taken = BTreeMap::new();
        self.take(&mut taken, before)?;
        let earlier = self.value(&taken)?;
        self.take(&mut taken, lines)?;
        self.value(&taken)?.checked_sub(earlier)
    }

    /// Replaces or removes a line. The discount shrinks in proportion, tax follows the line's own
    /// rate, and fees stay the same, so that the customer keeps free delivery. The total never
    /// increases, and the revision increases by one.
    ///
    /// `None` if the line does not exist, if the new one costs more, or if no line would be left.
    pub fn replaced(&self, line: usize, with: Option<ReceiptLine>) -> Option<Self> {
        let old = self.lines.get(line)?;
        let mut next = self.clone();
        let mut taxes = ReceiptTaxes::of(self);
        taxes.count(old, -1);
        next.discount.0 -= old.discount.0;
        next.dishes.0 -= old.total.0;
        match with {
            Some(mut new) => {
                if !(Money::ZERO..=old.total).contains(&new.total) {
                    return None;
                }
                new.discount = share(old.discount, new.total.0, old.total.0);
                new.tax = new.tax_after(new.discount, self.tax_on_top);
                if self.whole(&new) > self.whole(old) {
                    return None;
                }
                taxes.count(&new, 1);
                next.discount.0 += new.discount.0;
                next.dishes.0 += new.total.0;
                next.lines[line] = new;
            }
            None if self.lines.len() == 1 => return None,
            None => {
                next.lines.remove(line);
            }
        }
        next.revised(taxes)
    }

    /// Adds priced lines with their discounts. Fees stay. `None` if the total exceeds the limit.
    pub fn with_lines(&self, lines: &[ReceiptLine]) -> Option<Self> {
        let (mut next, mut taxes) = (self.clone(), ReceiptTaxes::of(self));
        for line in lines {
            let line =
                ReceiptLine { tax: line.tax_after(line.discount, self.tax_on_top), ..line.clone() };
            taxes.count(&line, 1);
            next.dishes = next.dishes.checked_add(line.total)?;
            next.discount.0 += line.discount.0;
            next.lines.push(line);
        }
        next.revised(taxes)
    }

    /// Sets the delivery fee, of which a coupon pays no more than before. `rates` count only if the
    /// receipt has had no fee yet.
    pub(crate) fn with_delivery_fee(&self, fee: Money, rates: &Taxes) -> Option<Self> {
        let usual = || (rates.fees_class.clone(), rates.rate(Some(&rates.fees_class)));
        let (class, rate) = self.tax_of_fees().map_or_else(usual, |it| (it.class, it.millionths));
        let (mut next, mut taxes) = (self.clone(), ReceiptTaxes::of(self));
        (next.delivery_fee, next.delivery_discount) = (fee, self.delivery_discount.min(fee));
        let [old, new] = [self, &next].map(|it| it.delivery_fee.0 - it.delivery_discount.0);
        next.delivery_tax = super::rounding::tax(Money(new), rate, self.tax_on_top);
        let more_tax = Money(next.delivery_tax.0 - self.delivery_tax.0);
        taxes.tax.0 += more_tax.0;
        super::count(&mut taxes.table, &class, rate, Money(new - old), more_tax);
        next.revised(taxes)
    }

    /// Completes a changed receipt with its sums and the next revision.
    fn revised(mut self, taxes: ReceiptTaxes) -> Option<Self> {
        if let Some(coupon) = &mut self.coupon {
            coupon.amount = Money(self.discount.0 + self.delivery_discount.0);
        }
        if self.tax_on_top {
            self.tax_added = taxes.tax;
        } else {
            self.tax_included = taxes.tax;
        }
        self.taxes = taxes.table;
        self.total = bounded(self.sum())?;
        self.revision = self.revision.checked_add(1)?;
        Some(self)
    }

    /// Returns a receipt line with a lower quantity, to pass to [`Receipt::replaced`]. `None` if
    /// the quantity is zero or not lower.
    pub fn fewer(&self, line: usize, quantity: u32) -> Option<ReceiptLine> {
        let mut fewer = self.lines.get(line)?.clone();
        if quantity == 0 || quantity >= fewer.quantity {
            return None;
        }
        fewer.total = fewer.unit.checked_mul(quantity.into())?.min(fewer.total);
        fewer.quantity = quantity;
        Some(fewer)
    }

    /// Price of a line after discount, with added tax.
    pub(crate) fn whole(&self, line: &ReceiptLine) -> Money {
        let on_top = if self.tax_on_top { line.tax.0 } else { 0 };
        Money(line.total.0 - line.discount.0 + on_top)
    }

    fn take(&self, taken: &mut BTreeMap<usize, u32>, lines: &[ClaimLine]) -> Option<()> {
        for ClaimLine { line, quantity } in lines {
            let place = usize::try_from(*line).ok()?;
            let bought = self.lines.get(place)?.quantity;
            let so_far = taken.entry(place).or_insert(0);
            *so_far = so_far.checked_add(*quantity).filter(|n| *quantity > 0 && *n <= bought)?;
        }
        Some(())
    }

    fn value(&self, taken: &BTreeMap<usize, u32>) -> Option<Money> {
        let mut sum = Money::ZERO;
        for (place, quantity) in taken {
            let line = self.lines.get(*place)?;
            let part = i128::from(self.whole(line).0) * i128::from(*quantity);
            let part = part.checked_div(i128::from(line.quantity))?;
            sum = sum.checked_add(Money(i64::try_from(part).ok()?))?;
        }
        Some(sum)
    }

    /// Checks that the amounts of a receipt add up and none is negative.
    ///
    /// # Errors
    /// Names the amount that is wrong.
    pub fn checks(&self) -> Result<(), &'static str> {
        let sum = |of: fn(&ReceiptLine) -> Money| -> Money {
            Money(self.lines.iter().map(|line| of(line).0).sum())
        };
        let within = |part: Money, whole: Money| (Money::ZERO..=whole).contains(&part);
        let fees = [self.service_fee, self.small_order_fee, self.bag_fee, self.tip];
        let tax = if self.tax_on_top { self.tax_added } else { self.tax_included };
        let other_tax = if self.tax_on_top { self.tax_included } else { self.tax_added };
        let row = |of: fn(&TaxLine) -> i64| -> Money { Money(self.taxes.iter().map(of).sum()) };
        let gross = self.without_tip().0 - self.tax_added.0;
        let given = Money(self.discount.0 + self.delivery_discount.0);
        let rules = [
            (sum(|line| line.total) == self.dishes, "the lines make the dishes"),
            (sum(|line| line.discount) == self.discount, "their discounts make the discount"),
            (
                self.lines.iter().all(|line| within(line.discount, line.total)),
                "no line gets more than it costs",
            ),
            (within(self.delivery_discount, self.delivery_fee), "nor does the way"),
            (fees.iter().all(|fee| *fee >= Money::ZERO), "no fee is below nothing"),
            (self.coupon.is_none_or(|held| held.amount == given), "the coupon gave the discounts"),
            (self.coupon.is_some() || given == Money::ZERO, "only a coupon gives discounts"),
            (self.sum() == Some(self.total), "the parts make the total"),
            (self.total >= self.tip, "the total is not below the tip"),
            (other_tax == Money::ZERO && tax >= Money::ZERO, "tax is in it or on it, not both"),
            (row(|row| row.tax.0) == tax, "the table makes the tax"),
            (row(|row| row.base.0).0 == gross, "the table taxes everything but the tip"),
        ];
        rules.iter().find(|(holds, _)| !holds).map_or(Ok(()), |(_, rule)| Err(*rule))
    }
}

/// Running tax totals of a receipt, used to recompute them when one of its lines changes.
struct ReceiptTaxes {
    /// Whether the receipt stores taxes by class. Old receipts do not, and none are added to them.
    known: bool,
    on_top: bool,
    table: Vec<TaxLine>,
    tax: Money,
}

impl ReceiptTaxes {
    fn of(receipt: &Receipt) -> Self {
        let tax = if receipt.tax_on_top { receipt.tax_added } else { receipt.tax_included };
        let table = receipt.taxes.clone();
        Self { known: !table.is_empty(), on_top: receipt.tax_on_top, table, tax }
    }

    fn count(&mut self, line: &ReceiptLine, sign: i64) {
        self.tax.0 += sign * line.tax.0;
        if self.known {
            line.count_in(&mut self.table, self.on_top, sign);
        }
    }
}
