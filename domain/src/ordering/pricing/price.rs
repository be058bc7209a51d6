//! Computes the receipt of a basket.

use super::fees::{BasketFees, fees};
use super::line::price_line;
use super::rounding::{bounded, share, tax};
use super::{BasketLine, OnSale, Receipt, ReceiptLine, Terms, count, discount};
use crate::city::{STANDARD, Taxes};
use crate::coupon::Coupon;
use crate::ids::DishId;
use crate::limits::BASKET_LINES;
use crate::money::Money;
use crate::rejection::{BasketProblem, Rejection};
use std::collections::BTreeMap;

/// Prices a basket: first the lines, then the discount, the fees and the taxes. A tip is added
/// later ([`Receipt::with_tip`]) and not taxed.
///
/// # Errors
/// If a line cannot be ordered, or dishes are not sold at the moment.
pub fn price(
    basket: &[BasketLine],
    on_sale: &OnSale,
    terms: &Terms<'_>,
) -> Result<Receipt, Rejection> {
    if basket.is_empty() {
        return Err(impossible(0, BasketProblem::Empty));
    }
    if basket.len() > BASKET_LINES {
        return Err(impossible(BASKET_LINES, BasketProblem::TooManyLines));
    }
    let (mut lines, dishes) = price_lines(basket, on_sale, terms)?;
    let covers = |coupon: &Coupon, line: &ReceiptLine| {
        on_sale.menu.as_ref().is_none_or(|menu| coupon.covers(line.dish_id, menu, terms.at))
    };
    let coupon = terms.coupon.filter(|coupon| lines.iter().any(|line| covers(coupon, line)));
    if let Some(coupon) = coupon {
        let covered: Vec<bool> = lines.iter().map(|line| covers(coupon, line)).collect();
        let shares = discount::of_lines(coupon, &lines, &covered);
        lines.iter_mut().zip(shares).for_each(|(line, share)| line.discount = share);
    }
    let discount = lines.iter().map(|line| line.discount).sum();
    let mut receipt =
        Receipt { lines, dishes, discount, menu_version: terms.menu_version, ..Receipt::default() };
    let off_fee = |fee| coupon.map_or(Money::ZERO, |coupon| discount::of_delivery(coupon, fee));
    complete(&mut receipt, off_fee, terms)
        .ok_or_else(|| impossible(0, BasketProblem::AmountTooLarge))?;
    if let Some(coupon) = terms.coupon {
        // At most one of the two is above zero.
        let amount = Money(receipt.discount.0 + receipt.delivery_discount.0);
        receipt.coupon = Some(coupon.hold(amount));
    }
    Ok(receipt)
}

/// Prices a receipt again with other terms: the same dishes, prices and discount, but new fees and
/// taxes. Shows the effect of planned terms. `None` if the total exceeds the limit.
pub fn reprice(receipt: &Receipt, terms: &Terms<'_>) -> Option<Receipt> {
    let mut other = receipt.clone();
    for line in &mut other.lines {
        let others = line.other_classes.iter_mut().map(|it| (&mut it.class, &mut it.millionths));
        for (class, millionths) in others.chain([(&mut line.tax_class, &mut line.tax_millionths)]) {
            *millionths = terms.taxes.rate(Some(class));
            if !terms.taxes.classes.contains_key(class) {
                *class = STANDARD.to_owned();
            }
        }
    }
    // A coupon still pays the same share of the delivery fee.
    let off_fee = |fee| share(fee, receipt.delivery_discount.0, receipt.delivery_fee.0);
    complete(&mut other, off_fee, terms)?;
    if let Some(coupon) = &mut other.coupon {
        coupon.amount = Money(other.discount.0 + other.delivery_discount.0);
    }
    Some(other)
}

impl Receipt {
    /// Divides the same prices by other tax rates. A class without a new rate keeps its own. Tax
    /// that is added to prices stays, since the customer has agreed to the total.
    pub(crate) fn change_rates(&mut self, rates: &BTreeMap<String, i64>) {
        let rate = |class: &str, old: i64| rates.get(class).copied().unwrap_or(old);
        let is_same = self.taxes.iter().all(|it| rate(&it.class, it.millionths) == it.millionths);
        if is_same || self.tax_on_top {
            return;
        }
        let fees = self.tax_of_fees().map(|row| (row.class, row.millionths));
        let (fees_class, of_fees) = fees.unwrap_or_default();
        for line in &mut self.lines {
            line.tax_millionths = rate(&line.tax_class, line.tax_millionths);
            for other in &mut line.other_classes {
                other.millionths = rate(&other.class, other.millionths);
            }
        }
        let classes = [(fees_class.clone(), rate(&fees_class, of_fees))].into();
        add_tax(self, &Taxes { included: true, classes, fees_class });
    }
}

/// Adds fees, taxes and the total.
fn complete(
    receipt: &mut Receipt,
    off_fee: impl Fn(Money) -> Money,
    terms: &Terms<'_>,
) -> Option<()> {
    let added = fees(receipt.dishes, receipt.discount, terms)?;
    let BasketFees { delivery, service, small_order, bag } = added;
    receipt.delivery_fee = delivery;
    receipt.delivery_discount = off_fee(delivery);
    receipt.service_fee = service;
    receipt.small_order_fee = small_order;
    receipt.bag_fee = bag;
    receipt.zone_id = terms.zone.map(|zone| zone.id);
    receipt.terms_version = terms.terms_version;
    add_tax(receipt, terms.taxes);
    receipt.total = bounded(receipt.sum())?;
    Some(())
}

/// Prices a single line without a coupon, with its tax. Used for substitutes.
///
/// # Errors
/// If the line cannot be ordered.
pub fn price_line_alone(
    wanted: &BasketLine,
    on_sale: &OnSale,
    terms: &Terms<'_>,
) -> Result<ReceiptLine, BasketProblem> {
    let mut line = price_line(wanted, on_sale, terms)?;
    if is_hidden(wanted.dish_id, on_sale) {
        return Err(BasketProblem::DishUnknown);
    }
    line.tax = line.tax_after(Money::ZERO, !terms.taxes.included);
    Ok(line)
}

/// Prices the lines of a basket before discount and tax. Returns the receipt lines and their sum.
fn price_lines(
    basket: &[BasketLine],
    on_sale: &OnSale,
    terms: &Terms<'_>,
) -> Result<(Vec<ReceiptLine>, Money), Rejection> {
    let mut lines = Vec::with_capacity(basket.len());
    let mut hidden = Vec::new();
    let mut dishes = Money::ZERO;
    for (place, wanted) in basket.iter().enumerate() {
        let line = price_line(wanted, on_sale, terms).map_err(|why| impossible(place, why))?;
        if is_hidden(wanted.dish_id, on_sale) && !hidden.contains(&wanted.dish_id) {
            hidden.push(wanted.dish_id);
        }
        dishes = bounded(dishes.checked_add(line.total))
            .ok_or_else(|| impossible(place, BasketProblem::AmountTooLarge))?;
        lines.push(line);
    }
    if hidden.is_empty() {
        return Ok((lines, dishes));
    }
    Err(Rejection::OutOfStock { dishes: hidden, options: Vec::new() })
}

fn is_hidden(dish_id: DishId, on_sale: &OnSale) -> bool {
    on_sale.dishes.get(&dish_id).is_some_and(|dish| dish.hidden)
}

/// Adds the taxes of each line and fee, each rounded once.
fn add_tax(receipt: &mut Receipt, taxes: &Taxes) {
    receipt.tax_on_top = !taxes.included;
    for line in &mut receipt.lines {
        line.tax = line.tax_after(line.discount, receipt.tax_on_top);
    }
    let class = if taxes.classes.contains_key(&taxes.fees_class) {
        taxes.fees_class.as_str()
    } else {
        STANDARD
    };
    let rate = taxes.rate(Some(class));
    let of = |amount: Money| tax(amount, rate, receipt.tax_on_top);
    let way = Money(receipt.delivery_fee.0 - receipt.delivery_discount.0);
    let delivery_tax = of(way);
    let mut table = Vec::new();
    for line in &receipt.lines {
        line.count_in(&mut table, receipt.tax_on_top, 1);
    }
    for fee in [way, receipt.service_fee, receipt.small_order_fee, receipt.bag_fee] {
        count(&mut table, class, rate, fee, of(fee));
    }
    let sum = Money(table.iter().map(|row| row.tax.0).sum());
    (receipt.tax_included, receipt.tax_added) =
        if receipt.tax_on_top { (Money::ZERO, sum) } else { (sum, Money::ZERO) };
    receipt.delivery_tax = delivery_tax;
    receipt.taxes = table;
}

fn impossible(line: usize, problem: BasketProblem) -> Rejection {
    Rejection::BasketInvalid { line: u32::try_from(line).unwrap_or(u32::MAX), problem }
}
