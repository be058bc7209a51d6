//! Splits the lines and fees of a receipt by tax class.

use super::rounding::{spread, tax};
use super::{Receipt, ReceiptLine, TaxLine};
use crate::money::Money;
use std::iter::once;

impl ReceiptLine {
    /// Price after the coupon and tax of this line by class, the dish's own class first.
    pub fn taxes(&self, on_top: bool) -> Vec<TaxLine> {
        if !self.other_classes.is_empty() {
            return self.taxes_after(self.discount, on_top);
        }
        let (class, base) = (self.tax_class.clone(), Money(self.total.0 - self.discount.0));
        vec![TaxLine { class, millionths: self.tax_millionths, base, tax: self.tax }]
    }

    /// Computes the tax that the line has with this discount.
    pub(crate) fn tax_after(&self, discount: Money, on_top: bool) -> Money {
        if self.other_classes.is_empty() {
            return tax(Money(self.total.0 - discount.0), self.tax_millionths, on_top);
        }
        self.taxes_after(discount, on_top).iter().map(|row| row.tax).sum()
    }

    /// Spreads the discount over the classes of the line, and rounds the tax of each once.
    pub(crate) fn taxes_after(&self, discount: Money, on_top: bool) -> Vec<TaxLine> {
        let others = self.other_classes.iter();
        let totals = others.clone().map(|it| Money(it.unit.0 * i64::from(self.quantity)));
        let own = Money(self.total.0 - totals.clone().sum::<Money>().0);
        let totals: Vec<Money> = once(own).chain(totals).collect();
        let discounts = spread(discount, &totals);
        let bases = totals.iter().zip(discounts).map(|(total, off)| Money(total.0 - off.0));
        once((&self.tax_class, self.tax_millionths))
            .chain(others.map(|it| (&it.class, it.millionths)))
            .zip(bases)
            .map(|((class, millionths), base)| {
                let tax = tax(base, millionths, on_top);
                TaxLine { class: class.clone(), millionths, base, tax }
            })
            .collect()
    }

    /// Adds the line to a table of taxes, or with a `sign` of -1 takes it out.
    pub(super) fn count_in(&self, table: &mut Vec<TaxLine>, on_top: bool, sign: i64) {
        for TaxLine { class, millionths, base, tax } in self.taxes(on_top) {
            count(table, &class, millionths, Money(sign * base.0), Money(sign * tax.0));
        }
    }
}

impl Receipt {
    /// Class, rate and tax of all fees together. `None` if no fee was charged.
    pub(crate) fn tax_of_fees(&self) -> Option<TaxLine> {
        let mut table = self.taxes.clone();
        for line in &self.lines {
            line.count_in(&mut table, self.tax_on_top, -1);
        }
        table.into_iter().find(|row| row.base > Money::ZERO)
    }
}

/// Adds amounts to the row of a tax class, or subtracts negative ones. Removes an empty row. The
/// table is sorted by class.
pub(crate) fn count(
    table: &mut Vec<TaxLine>,
    class: &str,
    millionths: i64,
    base: Money,
    tax: Money,
) {
    let key = (class, millionths);
    let place = table.binary_search_by(|row| (row.class.as_str(), row.millionths).cmp(&key));
    let place = place.unwrap_or_else(|place| {
        let zero = Money::ZERO;
        table.insert(place, TaxLine { class: class.to_owned(), millionths, base: zero, tax: zero });
        place
    });
    let row = &mut table[place];
    row.base.0 += base.0;
    row.tax.0 += tax.0;
    if row.base == Money::ZERO && row.tax == Money::ZERO {
        table.remove(place);
    }
}
