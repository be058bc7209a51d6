//! Computes what one ended order or one ledger entry adds to the daily sums. New records and those
//! of the past are counted by the same functions.

use super::{
    DELIVERY_LAST_MINUTES, DELIVERY_STEP_MINUTES, Figure, SoldDishes, SoldItem, Sums, TaxSum,
};
use crate::books::founded;
use crate::calendar::LocalDate;
use crate::city::{DayStart, Seller};
use crate::delivery::DeliveryState;
use crate::ids::RestaurantId;
use crate::ledger::{Holder, LedgerEntry, LedgerKind, Posting, PostingKind, add_earning};
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::order::{Fulfilment, Order, OrderStatus, OrderTiming};
use crate::outcome::Changes;
use crate::payment::Method;
use crate::refund::parts::{coupon_parts, even_parts, paid_parts};
use crate::refund::{PaidItem, PaidPart};
use crate::shop::OrderSource;
use crate::time::{MINUTE_MS, Timestamp};
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};

/// Amounts to add to the sums of one day and restaurant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DayTally {
    pub date: LocalDate,
    /// Payee id of the restaurant's company. `None` for money that belongs to no order.
    pub restaurant_id: Option<RestaurantId>,
    pub sums: Sums,
    pub dishes: SoldDishes,
}

impl DayTally {
    fn empty(at: Timestamp, order: Option<&Order>, time_zone: &str) -> Self {
        Self {
            date: LocalDate::of_entry(at, time_zone),
            restaurant_id: order.map(Order::payee_id),
            sums: Sums::default(),
            dishes: SoldDishes::new(),
        }
    }

    pub fn is_empty(&self) -> bool {
        self.sums == Sums::default()
    }

    /// Counts an ended order: its sales, dishes and delivery time.
    pub fn of_order(order: &Order, is_cash: bool, time_zone: &str) -> Self {
        let ended_at = order.ended_at.unwrap_or(order.placed_at);
        let mut tally = Self::empty(ended_at, Some(order), time_zone);
        let sums = &mut tally.sums;
        let is_completed = order.status == OrderStatus::Completed;
        match order.kind.source {
            OrderSource::App => {}
            OrderSource::OwnPage => sums.figures.add(Figure::PageOrders, is_completed.into()),
            OrderSource::Phone => sums.figures.add(Figure::PhoneOrders, is_completed.into()),
            OrderSource::CourierRequest => {
                sums.figures.add(Figure::CourierRequests, is_completed.into());
                return tally;
            }
        }
        sums.figures.add(Figure::Orders, is_completed.into());
        sums.figures.add(Figure::CashOrders, (is_completed && is_cash).into());
        sums.figures.add(Figure::Cancelled, (!is_completed && order.came_to_the_kitchen()).into());
        if order.is_own_delivery() {
            sums.figures.add(Figure::OwnDeliveries, is_completed.into());
        } else if is_completed && order.fulfilment == Fulfilment::Delivery {
            sums.count_delivery(
                order,
                order.moment_of(DeliveryState::Delivered).unwrap_or(ended_at),
            );
        }
        let Some(bill) = order.bill.filter(|bill| bill.is_owed_for()) else { return tally };
        for part in paid_parts(order) {
            let Some(row) = sums.row_of(order, &part) else { continue };
            row.net.0 += part.net.0;
            row.tax.0 += part.tax.0;
            let cash =
                if order.is_restaurants(part.item) { Figure::CashDishes } else { Figure::CashFees };
            sums.figures.add(cash, if is_cash { part.gross().0 } else { 0 });
        }
        for part in coupon_parts(order) {
            let Some(row) = sums.row_of(order, &part) else { continue };
            row.net.0 += part.net.0;
            row.tax.0 += part.tax.0;
        }
        let receipt = &order.receipt;
        for line in &receipt.lines {
            sums.figures.add(Figure::DishDiscounts, line.discount.0);
            let sold = tally.dishes.entry(line.dish_id).or_default();
            *sold = (sold.0 + u64::from(line.quantity), Money(sold.1.0 + receipt.whole(line).0));
        }
        if is_completed || bill.courier_paid {
            sums.figures.add(Figure::FeeDiscounts, receipt.delivery_discount.0);
        }
        tally
    }

    /// Counts a ledger entry of the past. The parts of a refund are estimated from its amount.
    pub fn of_past_entry(entry: &LedgerEntry, order: Option<&Order>, time_zone: &str) -> Self {
        Self::of_entry(entry, order, None, time_zone)
    }

    fn of_entry(
        entry: &LedgerEntry,
        order: Option<&Order>,
        refunded: Option<&[PaidPart]>,
        time_zone: &str,
    ) -> Self {
        let mut tally = Self::empty(entry.at, order, time_zone);
        if entry.what.is_payout() {
            return tally;
        }
        let is_refund = matches!(entry.what, LedgerKind::Refunded | LedgerKind::RefundedByHand);
        let sign = i64::from(is_refund) - i64::from(entry.what == LedgerKind::RefundReturned);
        for posting in &entry.postings {
            tally.sums.count_posting(entry.what, posting, order, sign != 0);
            if let (LedgerKind::PayRefused | LedgerKind::Adjusted, Holder::Restaurant(id)) =
                (entry.what, posting.holder)
            {
                tally.restaurant_id = Some(id);
            }
        }
        let Some(order) = order.filter(|_| sign != 0) else { return tally };
        let parts = refunded.map_or_else(|| estimated_parts(entry, order), <[_]>::to_vec);
        for part in parts {
            if let Some(row) = tally.sums.row_of(order, &part) {
                row.refunded_net.0 += sign * part.net.0;
                row.refunded_tax.0 += sign * part.tax.0;
            } else {
                tally.sums.figures.add(Figure::Tips, -sign * part.net.0);
            }
        }
        tally
    }
}

/// Divides a refund without a split. Money that was captured without being owed has no parts.
fn estimated_parts(entry: &LedgerEntry, order: &Order) -> Vec<PaidPart> {
    let sum = |holders: &[Holder]| {
        let postings = entry.postings.iter().filter(|it| holders.contains(&it.holder));
        Money(postings.map(|it| it.amount.0).sum::<i64>().abs())
    };
    if !sum(&[Holder::Customer(order.customer_id)]).is_zero() {
        return Vec::new();
    }
    let amount = sum(&[Holder::Gateway, Holder::Till, Holder::RefundsOwed]);
    even_parts(order, amount, sum(&[Holder::Tax]))
}

impl Sums {
    /// Returns the row of a payment's part. `None` for a tip, and for an amount of zero.
    fn row_of(&mut self, order: &Order, part: &PaidPart) -> Option<&mut TaxSum> {
        let (seller, item) = match part.item {
            _ if part.gross().is_zero() => return None,
            PaidItem::Line(_) => (order.seller(), SoldItem::Dishes),
            PaidItem::DeliveryFee if order.kind.own.is_some() => {
                (order.seller(), SoldItem::OwnDelivery)
            }
            PaidItem::DeliveryFee | PaidItem::OtherFees => (Seller::Platform, SoldItem::Fees),
            PaidItem::Tip => return None,
        };
        Some(self.tax_row(seller, item, part.millionths))
    }

    fn count_delivery(&mut self, order: &Order, delivered_at: Timestamp) {
        self.figures.add(Figure::Delivered, 1);
        self.figures.add(Figure::Late, (delivered_at > order.promised.to).into());
        if order.when != OrderTiming::Asap {
            return;
        }
        let took_ms = delivered_at.ms_since(order.placed_at).max(0);
        self.figures.add(Figure::DeliveryMs, took_ms);
        let minutes = u16::try_from(took_ms / MINUTE_MS).unwrap_or(u16::MAX);
        let step = (minutes - minutes % DELIVERY_STEP_MINUTES).min(DELIVERY_LAST_MINUTES);
        *self.delivery_minutes.entry(step).or_default() += 1;
    }

    fn count_posting(
        &mut self,
        what: LedgerKind,
        &Posting { holder, kind, amount }: &Posting,
        order: Option<&Order>,
        is_refund: bool,
    ) {
        let earned = -amount.0;
        if kind == PostingKind::Tip && (earned > 0) != (what == LedgerKind::EndReversed) {
            self.figures.add(Figure::Tips, earned);
        }
        if holder == Holder::Platform {
            self.figures.add(Figure::Margin, earned);
            let is_lost = what == LedgerKind::DisputeLost;
            self.figures.add(Figure::Disputes, if is_lost { amount.0 } else { 0 });
        }
        let is_pay = !matches!(kind, PostingKind::Tip | PostingKind::Refund) && !is_refund;
        if matches!(holder, Holder::Courier(_)) && is_pay {
            self.figures.add(Figure::CourierPay, earned);
        }
        if !matches!(holder, Holder::Restaurant(_))
            || matches!(kind, PostingKind::Cash | PostingKind::ShopPayment)
        {
            return;
        }
        add_earning(&mut self.earnings, kind, earned);
        if let (PostingKind::CourierFee | PostingKind::CourierFeeTax, Some(hire)) =
            (kind, order.and_then(|it| it.kind.hire.as_ref()))
        {
            let row = self.tax_row(Seller::Platform, SoldItem::CourierFees, hire.fee.millionths);
            let sum = if kind == PostingKind::CourierFee { &mut row.net } else { &mut row.tax };
            sum.0 += amount.0;
        }
        let is_commission = matches!(kind, PostingKind::Commission | PostingKind::CommissionTax);
        let rate = order.and_then(|order| order.commission_tax.as_ref());
        let Some(rate) = rate.filter(|_| is_commission) else { return };
        let row = self.tax_row(Seller::Platform, SoldItem::Commission, rate.millionths);
        match (kind == PostingKind::Commission, is_refund) {
            (true, false) => row.net.0 += amount.0,
            (false, false) => row.tax.0 += amount.0,
            (true, true) => row.refunded_net.0 += earned,
            (false, true) => row.refunded_tax.0 += earned,
        }
    }
}

impl Changes {
    /// Adds a new ledger entry to the daily sums. `refunded` are the parts of a refund's split.
    pub(crate) fn count_entry(
        &mut self,
        city: &impl View,
        entry: &LedgerEntry,
        order: Option<&Order>,
        refunded: Option<&[PaidPart]>,
    ) -> Result<(), Unreadable> {
        let tally = DayTally::of_entry(entry, order, refunded, &founded(city)?.time_zone);
        self.add_tally(city, &DayTally { date: DayStart::booking_date(city, entry.at)?, ..tally })
    }
}

impl OrderCase {
    /// Adds the order to the daily sums at its end.
    pub(crate) fn count_sale(&mut self, city: &impl View) -> Result<(), Unreadable> {
        self.order_mut().counted = true;
        let (is_cash, level) = (self.payment().method == Method::Cash, self.level());
        let (changes, order) = self.changes_and_order();
        let mut tally = DayTally::of_order(order, is_cash, &founded(city)?.time_zone);
        if order.counts_for_the_kitchen(level) && !order.came_to_the_kitchen() {
            tally.sums.figures.add(Figure::Cancelled, 1);
        }
        let date = DayStart::booking_date(city, order.ended_at.unwrap_or(order.placed_at))?;
        changes.add_tally(city, &DayTally { date, ..tally })
    }

    /// Takes a completed order out of the sums: its money today, like its credit note and its
    /// ledger entry, and its counts on the day that has them.
    pub(crate) fn uncount_sale(&mut self, city: &impl View) -> Result<(), Unreadable> {
        self.order_mut().counted = false;
        let (now, is_cash) = (self.at(), self.payment().method == Method::Cash);
        let (changes, order) = self.changes_and_order();
        let mut counts = DayTally::of_order(order, is_cash, &founded(city)?.time_zone);
        counts.date = DayStart::booking_date(city, order.ended_at.unwrap_or(now))?;
        let mut sums = Sums { taxes: std::mem::take(&mut counts.sums.taxes), ..Sums::default() };
        sums.taxes.iter_mut().for_each(|row| (row.net.0, row.tax.0) = (-row.net.0, -row.tax.0));
        for figure in
            [Figure::CashDishes, Figure::CashFees, Figure::DishDiscounts, Figure::FeeDiscounts]
        {
            sums.figures.add(figure, -counts.sums.figures.0.remove(&figure).unwrap_or(0));
        }
        changes.remove_counts(city, &counts)?;
        let date = DayStart::booking_date(city, now)?;
        changes.add_tally(city, &DayTally { date, sums, dishes: SoldDishes::new(), ..counts })
    }
}
