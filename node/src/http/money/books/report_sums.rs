//! Makes a report from the stored sums. It reads one record for each day, and one for each
//! restaurant and month or remaining day, however many orders there were. Employees' hours are read
//! by courier and month.

use crate::http::money::earnings::part;
use crate::http::request::error::ApiResult;
use crate::http::working::hours::shifts_of;
use api::couriers::worked::WorkedShift;
use api::reports::{
    DeliveryTimes, EmployeeFigures, KindFigures, PlatformFigures, REPORT_DISHES, Report, ReportDay,
    ReportDish, ReportFigures, ReportRestaurant, ReportTax,
};
use domain::calendar::LocalDate;
use domain::city::Seller;
use domain::ids::RestaurantId;
use domain::ledger::PostingKind;
use domain::money::Money;
use domain::pricing::in_language;
use domain::sales::{
    DELIVERY_LAST_MINUTES, DELIVERY_STEP_MINUTES, Figure, PastCursor, Period, SoldDishes, SoldItem,
    Sums, TaxSum, add_dishes,
};
use node_process::facts::CityFacts;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use storage::CityView;

/// Period and reader of a report.
pub(super) struct ReportScope<'a> {
    pub(super) view: &'a CityView,
    pub(super) facts: &'a CityFacts,
    pub(super) from: LocalDate,
    pub(super) to: LocalDate,
    /// Payee ids of a restaurant's companies. The only entry is `None` for the whole city.
    pub(super) payees: Vec<Option<RestaurantId>>,
    /// False for owners, who see nothing of fees, couriers and margin.
    pub(super) is_for_operator: bool,
}

impl ReportScope<'_> {
    pub(super) fn report(&self) -> ApiResult<Report> {
        let days = self.days()?;
        let mut total = Sums::default();
        days.iter().for_each(|(_, sums)| total.add(sums));
        let hours = self.employed_shifts()?;
        let day = |(date, sums): &(LocalDate, Sums)| ReportDay {
            date: *date,
            figures: self.figures_with(sums, hours.get(date)),
        };
        let times = |(from_minutes, deliveries): (&u16, &u64)| DeliveryTimes {
            from_minutes: *from_minutes,
            to_minutes: (*from_minutes < DELIVERY_LAST_MINUTES)
                .then(|| from_minutes + DELIVERY_STEP_MINUTES),
            deliveries: *deliveries,
        };
        Ok(Report {
            from: self.from,
            to: self.to,
            time_zone: self.facts.time_zone.clone(),
            is_complete: self.view.books()?.is_some_and(|books| books.past == PastCursor::Done),
            total: self.figures_with(&total, hours.values()),
            days: days.iter().map(day).collect(),
            restaurants: if self.payees.contains(&None) { self.restaurants()? } else { Vec::new() },
            taxes: self.taxes(&total),
            earnings: total
                .earnings
                .iter()
                .map(|(kind, it)| part(self.facts, *kind, it.0))
                .collect(),
            dishes: self.dishes()?,
            delivery_times: total.delivery_minutes.iter().map(times).collect(),
        })
    }

    /// Returns the shifts of employees by day. A restaurant's report has none.
    pub(super) fn employed_shifts(&self) -> ApiResult<BTreeMap<LocalDate, Vec<WorkedShift>>> {
        let mut days = BTreeMap::<_, Vec<_>>::new();
        if self.payees.contains(&None) {
            for courier in self.view.all_couriers()?.iter().filter(|it| !it.costs.is_empty()) {
                let shifts =
                    shifts_of((self.facts, None), self.view, courier, (self.from, self.to))?;
                for shift in shifts.into_iter().filter(|it| it.employed_s > 0) {
                    days.entry(shift.date).or_default().push(shift);
                }
            }
        }
        Ok(days)
    }

    /// Returns the figures of some days, with the cost of their employees' shifts.
    pub(super) fn figures_with<'a>(
        &self,
        sums: &Sums,
        days: impl IntoIterator<Item = &'a Vec<WorkedShift>>,
    ) -> ReportFigures {
        let (mut figures, shifts) =
            (self.figures(sums), Vec::from_iter(days.into_iter().flatten()));
        if let Some(platform) = figures.platform.as_mut().filter(|_| !shifts.is_empty()) {
            let cost: i64 = shifts.iter().flat_map(|it| &it.cost).map(|it| it.amount).sum();
            platform.margin = self.facts.money(Money(platform.margin.amount - cost));
            platform.employees = Some(EmployeeFigures {
                worked_s: shifts.iter().map(|it| it.employed_s).sum(),
                cost: self.facts.money(Money(cost)),
                shifts_to_check: shifts.iter().filter(|it| it.needs_check).count() as u32,
            });
        }
        figures
    }

    /// Returns the sums of every day, oldest first.
    pub(super) fn days(&self) -> ApiResult<Vec<(LocalDate, Sums)>> {
        let dates = std::iter::successors(Some(self.from), |date| date.plus_days(1));
        let read = |date| {
            let mut sums = Sums::default();
            for payee in &self.payees {
                if let Some(stored) = self.view.period_sums(Period::Day(date), *payee)? {
                    sums.add(&stored.sums);
                }
            }
            Ok((date, sums))
        };
        dates.take_while(|date| *date <= self.to).map(read).collect()
    }

    /// Returns the figures of each restaurant in the scope, those with the most sales first.
    pub(super) fn restaurants(&self) -> ApiResult<Vec<ReportRestaurant>> {
        let mut all = BTreeMap::<RestaurantId, Sums>::new();
        for payee in &self.payees {
            for (id, sums) in self.view.sums_by_restaurant((self.from, self.to), *payee)? {
                all.entry(self.view.restaurant_of_payee(id)?).or_default().add(&sums);
            }
        }
        let mut rows = Vec::new();
        for (restaurant_id, sums) in all {
            let (name, figures) = (self.name(restaurant_id)?, self.figures(&sums));
            rows.push(ReportRestaurant { restaurant_id, name, figures });
        }
        rows.sort_by_key(|row| Reverse(row.figures.sales.amount));
        Ok(rows)
    }

    /// Returns the dishes with the most portions.
    pub(super) fn dishes(&self) -> ApiResult<Vec<ReportDish>> {
        let mut all = BTreeMap::<RestaurantId, SoldDishes>::new();
        for payee in &self.payees {
            for (id, sold) in self.view.dishes_by_restaurant((self.from, self.to), *payee)? {
                add_dishes(all.entry(self.view.restaurant_of_payee(id)?).or_default(), &sold);
            }
        }
        let of_each = all.iter().flat_map(|(id, sold)| sold.iter().map(move |it| (*id, it)));
        let mut best: Vec<_> = of_each.collect();
        best.sort_by_key(|(_, (_, sold))| Reverse(**sold));
        let row = |(restaurant_id, (dish_id, (portions, sales))): (_, (&_, &(u64, Money)))| {
            let dish = self.view.dish(restaurant_id, *dish_id)?;
            let title = dish.map(|dish| in_language(&dish.title, &self.facts.language));
            Ok(ReportDish {
                restaurant_id,
                restaurant: self.name(restaurant_id)?,
                dish_id: *dish_id,
                title: title.unwrap_or_else(|| dish_id.to_string()),
                portions: *portions,
                sales: self.facts.money(*sales),
            })
        };
        best.into_iter().take(REPORT_DISHES).map(row).collect()
    }

    fn name(&self, id: RestaurantId) -> ApiResult<String> {
        Ok(self.view.restaurant(id)?.map(|it| it.profile.name.clone()).unwrap_or_default())
    }

    /// Returns the rows of the taxes that the reader may see.
    fn visible<'a>(&self, sums: &'a Sums) -> impl Iterator<Item = &'a TaxSum> + Clone + use<'a> {
        let sees_fees = self.is_for_operator;
        sums.taxes.iter().filter(move |row| sees_fees || row.item != SoldItem::Fees)
    }

    pub(super) fn taxes(&self, sums: &Sums) -> Vec<ReportTax> {
        let money = |amount| self.facts.money(Money(amount));
        let mut rows: Vec<&TaxSum> = self.visible(sums).collect();
        rows.sort_by_key(|row| row.seller != Seller::Restaurant);
        let shown = |row: &TaxSum| {
            let (net, tax) = (row.net.0 - row.refunded_net.0, row.tax.0 - row.refunded_tax.0);
            ReportTax {
                seller: row.seller,
                item: row.item,
                millionths: row.millionths,
                net: money(net),
                tax: money(tax),
                gross: money(net + tax),
                refunded: money(row.refunded_net.0 + row.refunded_tax.0),
            }
        };
        rows.into_iter().map(shown).collect()
    }

    pub(super) fn figures(&self, sums: &Sums) -> ReportFigures {
        let money = |amount| self.facts.money(Money(amount));
        let figure = |figure| sums.figures.get(figure);
        let of_fees = |name| if self.is_for_operator { figure(name) } else { 0 };
        let sold = self
            .visible(sums)
            .filter(|row| !matches!(row.item, SoldItem::Commission | SoldItem::CourierFees));
        let sum = |of: fn(&TaxSum) -> i64| money(sold.clone().map(of).sum());
        let cost = |kind| money(sums.earnings.get(&kind).map_or(0, |earned| -earned.0));
        let timed = i64::try_from(sums.delivery_minutes.values().sum::<u64>()).unwrap_or(i64::MAX);
        ReportFigures {
            kinds: self.kinds(sums),
            orders: figure(Figure::Orders),
            cancelled: figure(Figure::Cancelled),
            cash_orders: figure(Figure::CashOrders),
            sales: sum(|row| row.net.0 + row.tax.0),
            cash_sales: money(figure(Figure::CashDishes) + of_fees(Figure::CashFees)),
            discounts: money(figure(Figure::DishDiscounts) + of_fees(Figure::FeeDiscounts)),
            refunds: sum(|row| row.refunded_net.0 + row.refunded_tax.0),
            tax: sum(|row| row.tax.0 - row.refunded_tax.0),
            commission: cost(PostingKind::Commission),
            commission_tax: cost(PostingKind::CommissionTax),
            restaurant_earnings: money(sums.earnings.values().map(|earned| earned.0).sum()),
            delivered: figure(Figure::Delivered),
            late: figure(Figure::Late),
            average_delivery_s: (figure(Figure::DeliveryMs) / 1_000).checked_div(timed),
            platform: self.is_for_operator.then(|| PlatformFigures {
                fees: sum(|row| if row.item == SoldItem::Fees { row.net.0 + row.tax.0 } else { 0 }),
                tips: money(figure(Figure::Tips)),
                courier_pay: money(figure(Figure::CourierPay)),
                disputes: money(figure(Figure::Disputes)),
                margin: money(figure(Figure::Margin)),
                employees: None,
            }),
        }
    }

    fn kinds(&self, sums: &Sums) -> Option<KindFigures> {
        let earned = |kind| sums.earnings.get(&kind).map_or(0, |it| it.0);
        let counts = [
            Figure::PhoneOrders,
            Figure::PageOrders,
            Figure::OwnDeliveries,
            Figure::CourierRequests,
        ]
        .map(|it| sums.figures.get(it));
        let amounts = [
            -earned(PostingKind::CourierFee) - earned(PostingKind::CourierFeeTax),
            earned(PostingKind::CollectedCash),
        ];
        let [phone_orders, own_page_orders, own_deliveries, courier_requests] = counts;
        let [courier_fees, collected_cash] = amounts.map(|it| self.facts.money(Money(it)));
        (counts != [0; 4] || amounts != [0; 2]).then_some(KindFigures {
            phone_orders,
            own_page_orders,
            own_deliveries,
            courier_requests,
            courier_fees,
            collected_cash,
        })
    }
}
