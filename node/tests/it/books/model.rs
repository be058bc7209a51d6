//! Computes what a week's orders must give, from their menu prices. It uses no code of fd.

use std::collections::BTreeMap;

/// Pay for a delivery to the tests' address.
pub(super) const COURIER_PAY: i64 = 356;
const DELIVERY_FEE: i64 = 250;
const SERVICE_FEE: i64 = 149;
/// Tax on fees and on the commission, in percent.
const STANDARD: i64 = 21;

/// A completed order.
#[derive(Clone, Debug, Default)]
pub(super) struct Sale {
    pub(super) restaurant: String,
    pub(super) restaurant_sells: bool,
    pub(super) commission_percent: i64,
    /// Price and tax in percent of each line.
    pub(super) lines: Vec<(i64, i64)>,
    /// Discount of a coupon on one or two lines, and whether the platform pays for it.
    pub(super) coupon: (i64, bool),
    pub(super) is_pickup: bool,
    pub(super) is_cash: bool,
    pub(super) tip: i64,
    /// Higher delivery fee and higher pay, after a move to another door.
    pub(super) moved: (i64, i64),
    /// True if the restaurant sells the delivery, and then whether a hired courier makes it.
    pub(super) own: (bool, bool),
}

/// Expected amounts in cents.
#[derive(Debug, Default)]
pub(super) struct Expected {
    /// Figures of the report, by date and name.
    pub(super) days: BTreeMap<(String, &'static str), i64>,
    /// Net and tax, by seller, kind and percent.
    pub(super) taxes: BTreeMap<(String, String, i64), (i64, i64)>,
    /// Amounts to pay out, by payee. The courier is `courier`.
    pub(super) payable: BTreeMap<String, i64>,
    /// Cash that the courier holds.
    pub(super) cash: i64,
    /// Commission with its tax, by restaurant.
    pub(super) invoices: BTreeMap<String, i64>,
    /// Commission on the platform's own sales, which an invoice with courier fees leaves out.
    margins: BTreeMap<String, i64>,
}

fn rounded(numerator: i64, denominator: i64) -> i64 {
    (2 * numerator + denominator) / (2 * denominator)
}

fn tax_in(gross: i64, percent: i64) -> i64 {
    rounded(gross * percent, 100 + percent)
}

impl Sale {
    /// Share of a line in the discount.
    fn off(&self, price: i64) -> i64 {
        rounded(self.coupon.0 * price, self.lines.iter().map(|(price, _)| price).sum())
    }

    /// Part of a price that the platform pays to a restaurant that sells, and that is taxed.
    fn paid_by_platform(&self, price: i64) -> i64 {
        if self.coupon.1 && self.restaurant_sells { self.off(price) } else { 0 }
    }

    /// Price of the dishes without tax, on which the commission is due.
    fn worth(&self) -> i64 {
        let earned = |price: i64| price - if self.coupon.1 { 0 } else { self.off(price) };
        self.lines.iter().map(|(it, percent)| earned(*it) - tax_in(earned(*it), *percent)).sum()
    }

    fn commission(&self) -> i64 {
        rounded(self.worth() * self.commission_percent, 100)
    }

    fn fees(&self) -> Vec<i64> {
        if self.is_pickup {
            vec![SERVICE_FEE]
        } else {
            vec![SERVICE_FEE, DELIVERY_FEE + self.moved.0]
        }
    }

    pub(super) fn total(&self) -> i64 {
        let dishes: i64 = self.lines.iter().map(|(price, _)| price - self.off(*price)).sum();
        dishes + self.fees().iter().sum::<i64>() + self.tip
    }
}

impl Expected {
    pub(super) fn add(&mut self, date: &str, figure: &'static str, amount: i64) {
        *self.days.entry((date.to_owned(), figure)).or_default() += amount;
    }

    pub(super) fn total(&self, figure: &str) -> i64 {
        self.days.iter().filter(|((_, name), _)| *name == figure).map(|(_, it)| it).sum()
    }

    fn earn(&mut self, date: &str, sale: &Sale, amount: i64) {
        self.add(date, "restaurant_earnings", amount);
        *self.payable.entry(sale.restaurant.clone()).or_default() += amount;
    }

    fn taxed(&mut self, by_restaurant: bool, item: &str, percent: i64, net: i64, tax: i64) {
        let seller = if by_restaurant { "restaurant" } else { "platform" };
        let row = self.taxes.entry((seller.to_owned(), item.to_owned(), percent)).or_default();
        *row = (row.0 + net, row.1 + tax);
    }

    /// Books dishes with their tax, or with a `sign` of -1 their refund. Returns the net amount.
    fn dishes(&mut self, date: &str, sale: &Sale, (gross, percent): (i64, i64), sign: i64) -> i64 {
        let tax = tax_in(gross, percent);
        self.taxed(sale.restaurant_sells, "dishes", percent, sign * (gross - tax), sign * tax);
        self.add(date, "tax", sign * tax);
        self.earn(date, sale, if sale.restaurant_sells { sign * tax } else { 0 });
        gross - tax
    }

    /// Charges commission, or with a `sign` of -1 gives it back.
    fn charge(&mut self, date: &str, sale: &Sale, commission: i64, sign: i64) {
        let tax =
            if sale.restaurant_sells { sign * rounded(commission * STANDARD, 100) } else { 0 };
        let commission = sign * commission;
        if sale.restaurant_sells {
            self.taxed(false, "commission", STANDARD, commission, tax);
        } else {
            *self.margins.entry(sale.restaurant.clone()).or_default() += commission;
        }
        self.add(date, "commission", commission);
        self.add(date, "commission_tax", tax);
        self.add(date, "margin", commission);
        self.earn(date, sale, -commission - tax);
        *self.invoices.entry(sale.restaurant.clone()).or_default() += commission + tax;
    }

    pub(super) fn sell(&mut self, date: &str, sale: &Sale) {
        self.add(date, "orders", 1);
        self.add(date, "sales", sale.total() - sale.tip);
        self.add(date, "cash_sales", if sale.is_cash { sale.total() - sale.tip } else { 0 });
        self.add(date, "discounts", sale.coupon.0);
        let mut paid_net = 0;
        for (price, percent) in &sale.lines {
            let paid = sale.paid_by_platform(*price);
            self.add(date, "sales", paid);
            paid_net +=
                self.dishes(date, sale, (price - sale.off(*price) + paid, *percent), 1) - paid;
        }
        self.earn(date, sale, sale.worth());
        self.add(date, "margin", paid_net - sale.worth());
        self.charge(date, sale, sale.commission(), 1);
        for (place, fee) in sale.fees().into_iter().enumerate() {
            let tax = tax_in(fee, STANDARD);
            if sale.own.0 && place == 1 {
                self.own_way(date, sale);
                continue;
            }
            self.taxed(false, "fees", STANDARD, fee - tax, tax);
            self.add(date, "tax", tax);
            self.add(date, "margin", fee - tax);
        }
        let cash = if sale.is_cash { sale.total() } else { 0 };
        if sale.is_pickup || sale.own == (true, false) {
            self.add(date, "tips", sale.tip);
            self.earn(date, sale, sale.tip);
            *self.payable.entry(sale.restaurant.clone()).or_default() -= cash;
            return;
        }
        self.pay(date, "courier", COURIER_PAY + sale.moved.1);
        self.tip_courier(date, sale.tip);
        self.cash += cash;
    }

    /// Pays the courier or a restaurant at the platform's cost.
    pub(super) fn pay(&mut self, date: &str, payee: &str, amount: i64) {
        self.add(
            date,
            if payee == "courier" { "courier_pay" } else { "restaurant_earnings" },
            amount,
        );
        self.add(date, "margin", -amount);
        *self.payable.entry(payee.to_owned()).or_default() += amount;
    }

    /// Counts an order on the day of its true end. Its money stays on the day of the wrong one,
    /// because the opposite entries and the new ones cancel each other.
    pub(super) fn deliver_again(&mut self, first_date: &str, date: &str) {
        self.add(first_date, "orders", -1);
        self.add(date, "orders", 1);
    }

    pub(super) fn tip_courier(&mut self, date: &str, tip: i64) {
        self.add(date, "tips", tip);
        *self.payable.entry("courier".to_owned()).or_default() += tip;
    }

    /// Refunds the first line of an order. If it has a coupon, the platform has paid that to a
    /// restaurant that sells, and the restaurant is at fault.
    pub(super) fn refund(&mut self, date: &str, sale: &Sale, by_restaurant: bool) {
        self.add(date, "refunds", sale.lines[0].0);
        let net = self.dishes(date, sale, sale.lines[0], -1);
        if by_restaurant {
            self.add(date, "margin", sale.paid_by_platform(sale.lines[0].0));
            self.earn(date, sale, -net);
            self.charge(date, sale, rounded(sale.commission() * net, sale.worth()), -1);
        } else {
            self.add(date, "margin", -net);
        }
    }

    pub(super) fn lose_dispute(&mut self, date: &str, sale: &Sale) {
        self.add(date, "disputes", sale.total());
        self.add(date, "margin", -sale.total());
    }

    /// Counts the delivery fee of a restaurant that delivers.
    fn own_way(&mut self, date: &str, sale: &Sale) {
        let (fee, tax) = (DELIVERY_FEE, tax_in(DELIVERY_FEE, STANDARD));
        self.taxed(sale.restaurant_sells, "own_delivery", STANDARD, fee - tax, tax);
        self.add(date, "tax", tax);
        self.earn(date, sale, if sale.restaurant_sells { fee } else { fee - tax });
    }

    /// Counts what a shop pays for a courier, and the cash that the courier collects for it.
    pub(super) fn hire(&mut self, date: &str, shop: &str, [fee, tip, cash]: [i64; 3]) {
        let tax = tax_in(fee, STANDARD);
        self.taxed(false, "courier_fees", STANDARD, fee - tax, tax);
        for (figure, amount) in [
            ("margin", fee - tax),
            ("courier_fees", fee),
            ("collected_cash", cash),
            ("restaurant_earnings", cash - fee - tip),
        ] {
            self.add(date, figure, amount);
        }
        *self.payable.entry(shop.to_owned()).or_default() += cash - fee - tip;
        *self.invoices.entry(shop.to_owned()).or_default() +=
            fee - self.margins.remove(shop).unwrap_or(0);
        self.tip_courier(date, tip);
        self.cash += cash;
    }
}
