//! Daily sums of orders and money, from which reports are made.
//!
//! The entry that ends an order or books money adds it to the city's day, and to the restaurant's
//! day and month. Days are those of the city's time zone. A refund counts on its own day.

mod count;
pub(crate) mod past;

pub use count::DayTally;
pub use past::{CountPast, PastCursor};

use crate::calendar::LocalDate;
use crate::city::Seller;
use crate::ids::{DishId, RestaurantId};
use crate::ledger::{Earnings, add_earning};
use crate::money::Money;
use crate::outcome::{Changes, Write};
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::sync::Arc;

/// Width in minutes of the steps in which delivery times are counted.
pub const DELIVERY_STEP_MINUTES: u16 = 5;
/// Start of the last of those steps, which has no end.
pub const DELIVERY_LAST_MINUTES: u16 = 120;

/// A day or a month in the city's time zone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Period {
    Day(LocalDate),
    /// The month that begins on this date.
    Month(LocalDate),
}

impl Period {
    /// Covers the days from `first` to `last` with whole months and the remaining days.
    pub fn covering(first: LocalDate, last: LocalDate) -> Vec<Self> {
        let (mut periods, mut next) = (Vec::new(), Some(first));
        while let Some(day) = next.filter(|day| *day <= last) {
            let is_month = day == day.month_start() && day.month_end() <= last;
            periods.push(if is_month { Self::Month(day) } else { Self::Day(day) });
            next = if is_month { day.month_end() } else { day }.plus_days(1);
        }
        periods
    }
}

/// Kind of taxed sale.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SoldItem {
    Dishes,
    Fees,
    /// Commission on orders that restaurants sell.
    Commission,
    /// Delivery fees of restaurants that deliver.
    OwnDelivery,
    /// Fees that shops pay for couriers.
    CourierFees,
}

/// Sales and refunds of one seller and kind at one tax rate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TaxSum {
    pub seller: Seller,
    pub item: SoldItem,
    pub millionths: i64,
    pub net: Money,
    pub tax: Money,
    pub refunded_net: Money,
    pub refunded_tax: Money,
}

/// Figures of a period. Those that are zero are not stored.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Figures(BTreeMap<Figure, i64>);

/// Name of a count or an amount in minor units.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Figure {
    /// Completed orders.
    Orders,
    /// Orders that reached the kitchen and were not completed.
    Cancelled,
    /// Completed orders that were paid in cash.
    CashOrders,
    /// Dishes of cash orders, with tax.
    CashDishes,
    /// Fees of cash orders, with tax.
    CashFees,
    /// Discounts of coupons on dishes.
    DishDiscounts,
    /// Discounts of coupons on the delivery fee.
    FeeDiscounts,
    /// Tips, less those that were refunded.
    Tips,
    CourierPay,
    /// Profit of the platform, without tax.
    Margin,
    /// Payments that were lost in disputes.
    Disputes,
    /// Completed deliveries.
    Delivered,
    /// Deliveries that came after the promised time.
    Late,
    /// Sum of the times from placing to delivery, for orders without a time slot.
    DeliveryMs,
    /// Completed orders by telephone.
    PhoneOrders,
    /// Completed orders from a restaurant's own page.
    PageOrders,
    /// Completed orders that the restaurant has delivered.
    OwnDeliveries,
    /// Completed courier requests, which are in no other count.
    CourierRequests,
}

impl Figures {
    pub fn get(&self, figure: Figure) -> i64 {
        self.0.get(&figure).copied().unwrap_or(0)
    }

    fn add(&mut self, figure: Figure, value: i64) {
        if value != 0 {
            let sum = self.0.entry(figure).or_default();
            *sum = sum.saturating_add(value);
        }
    }
}

/// Everything that is summed for a period, except the dishes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sums {
    pub figures: Figures,
    /// Sorted by seller, kind and rate.
    pub taxes: Vec<TaxSum>,
    /// Earnings of restaurants, without the cash that they took at their counters.
    pub earnings: Earnings,
    /// Numbers of deliveries without a time slot, by the first minute of their step.
    pub delivery_minutes: BTreeMap<u16, u64>,
}

impl Sums {
    /// Adds the sums of another period or restaurant.
    pub fn add(&mut self, other: &Self) {
        other.figures.0.iter().for_each(|(figure, value)| self.figures.add(*figure, *value));
        for more in &other.taxes {
            let row = self.tax_row(more.seller, more.item, more.millionths);
            row.net.0 += more.net.0;
            row.tax.0 += more.tax.0;
            row.refunded_net.0 += more.refunded_net.0;
            row.refunded_tax.0 += more.refunded_tax.0;
        }
        for (kind, amount) in &other.earnings {
            add_earning(&mut self.earnings, *kind, amount.0);
        }
        for (minutes, count) in &other.delivery_minutes {
            *self.delivery_minutes.entry(*minutes).or_default() += count;
        }
    }

    fn tax_row(&mut self, seller: Seller, item: SoldItem, millionths: i64) -> &mut TaxSum {
        let key = (seller, item, millionths);
        let found = self.taxes.binary_search_by_key(&key, |it| (it.seller, it.item, it.millionths));
        let place = found.unwrap_or_else(|place| {
            let [net, tax, refunded_net, refunded_tax] = [Money::ZERO; 4];
            let row = TaxSum { seller, item, millionths, net, tax, refunded_net, refunded_tax };
            self.taxes.insert(place, row);
            place
        });
        &mut self.taxes[place]
    }
}

/// Sold portions and their price with tax, by dish. Refunds are not subtracted.
pub type SoldDishes = BTreeMap<DishId, (u64, Money)>;

/// Adds sold dishes to others.
pub fn add_dishes(sold: &mut SoldDishes, more: &SoldDishes) {
    for (id, (portions, price)) in more {
        let sum = sold.entry(*id).or_default();
        *sum = (sum.0 + portions, Money(sum.1.0 + price.0));
    }
}

/// Stored sums of a period.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PeriodSums {
    pub period: Period,
    /// `None` for the whole city, which has sums for days only.
    pub restaurant_id: Option<RestaurantId>,
    pub sums: Sums,
}

/// Dishes that a restaurant has sold in a period. They are a record of their own, since only the
/// end of an order changes them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PeriodDishes {
    pub period: Period,
    pub restaurant_id: RestaurantId,
    pub dishes: SoldDishes,
}

/// Sums that one log entry has changed.
#[derive(Debug, Default)]
pub(crate) struct SalesChanges {
    sums: BTreeMap<(Period, Option<RestaurantId>), PeriodSums>,
    dishes: BTreeMap<(Period, RestaurantId), PeriodDishes>,
}

impl SalesChanges {
    /// Returns the writes of all changed sums.
    pub(crate) fn close(self) -> impl Iterator<Item = Write> {
        let sums = self.sums.into_values().map(|it| Write::PeriodSums(Arc::new(it)));
        sums.chain(self.dishes.into_values().map(|it| Write::PeriodDishes(Arc::new(it))))
    }

    fn sums_mut(
        &mut self,
        city: &impl View,
        (period, restaurant_id): (Period, Option<RestaurantId>),
    ) -> Result<&mut Sums, Unreadable> {
        let stored = match self.sums.entry((period, restaurant_id)) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => {
                let empty = || PeriodSums { period, restaurant_id, sums: Sums::default() };
                let stored = city.period_sums(period, restaurant_id)?;
                new.insert(stored.map_or_else(empty, Arc::unwrap_or_clone))
            }
        };
        Ok(&mut stored.sums)
    }

    fn dishes_mut(
        &mut self,
        city: &impl View,
        (period, restaurant_id): (Period, RestaurantId),
    ) -> Result<&mut SoldDishes, Unreadable> {
        let stored = match self.dishes.entry((period, restaurant_id)) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => {
                let empty = || PeriodDishes { period, restaurant_id, dishes: SoldDishes::new() };
                let stored = city.period_dishes(period, restaurant_id)?;
                new.insert(stored.map_or_else(empty, Arc::unwrap_or_clone))
            }
        };
        Ok(&mut stored.dishes)
    }
}

impl Changes {
    /// Adds a tally to the city's day, and to its restaurant's day and month.
    fn add_tally(&mut self, city: &impl View, tally: &DayTally) -> Result<(), Unreadable> {
        if tally.is_empty() {
            return Ok(());
        }
        self.sales.sums_mut(city, (Period::Day(tally.date), None))?.add(&tally.sums);
        let Some(restaurant_id) = tally.restaurant_id else { return Ok(()) };
        for period in [Period::Day(tally.date), Period::Month(tally.date.month_start())] {
            self.sales.sums_mut(city, (period, Some(restaurant_id)))?.add(&tally.sums);
            if !tally.dishes.is_empty() {
                add_dishes(self.sales.dishes_mut(city, (period, restaurant_id))?, &tally.dishes);
            }
        }
        Ok(())
    }

    /// Subtracts the figures, delivery times and dishes of a tally that was added before.
    fn remove_counts(&mut self, city: &impl View, tally: &DayTally) -> Result<(), Unreadable> {
        let (day, month) = (Period::Day(tally.date), Period::Month(tally.date.month_start()));
        for (period, owner) in
            [(day, None), (day, tally.restaurant_id), (month, tally.restaurant_id)]
        {
            let sums = self.sales.sums_mut(city, (period, owner))?;
            tally.sums.figures.0.iter().for_each(|(figure, it)| sums.figures.add(*figure, -it));
            sums.delivery_minutes.retain(|minutes, count| {
                *count =
                    count.saturating_sub(*tally.sums.delivery_minutes.get(minutes).unwrap_or(&0));
                *count > 0
            });
            let Some(id) = owner else { continue };
            self.sales.dishes_mut(city, (period, id))?.retain(|id, sold| {
                let (portions, price) = tally.dishes.get(id).copied().unwrap_or_default();
                *sold = (sold.0.saturating_sub(portions), Money(sold.1.0 - price.0));
                sold.0 > 0
            });
        }
        Ok(())
    }
}
