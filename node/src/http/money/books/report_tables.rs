//! The tables of a report as CSV.

use super::percent;
use super::report_sums::ReportScope;
use crate::http::request::csv_table::CsvChunk;
use crate::http::request::error::ApiResult;
use crate::http::request::names;
use api::reports::ReportFigures;
use api::wire::Money;

/// Columns of the figures for everybody, and the further ones for operators.
const FIGURES: [&str; 16] = [
    "orders",
    "cancelled",
    "cash_orders",
    "delivered",
    "late",
    "average_delivery_s",
    "currency",
    "sales",
    "card_sales",
    "cash_sales",
    "discounts",
    "refunds",
    "tax",
    "commission",
    "commission_tax",
    "restaurant_earnings",
];
const PLATFORM: [&str; 5] = ["fees", "tips", "courier_pay", "disputes", "margin"];
const EMPLOYEES: [&str; 2] = ["employee_hours", "employee_cost"];

#[derive(Clone, Copy, Debug)]
pub(super) enum ReportTable {
    Days,
    Restaurants,
    /// One row for each day, seller, kind and rate.
    Taxes,
    Dishes,
    Kinds,
}

impl ReportTable {
    pub(super) fn named(name: Option<&str>) -> ApiResult<Self> {
        let all = [
            ("days", Self::Days),
            ("restaurants", Self::Restaurants),
            ("taxes", Self::Taxes),
            ("dishes", Self::Dishes),
            ("kinds", Self::Kinds),
        ];
        let name = name.unwrap_or("days");
        let found = all.iter().find(|(known, _)| *known == name).map(|(_, table)| *table);
        found.ok_or_else(|| names::unknown("table", name, all.map(|(known, _)| known)))
    }

    pub(super) fn write(self, scope: &ReportScope<'_>) -> ApiResult<CsvChunk> {
        let platform = if scope.is_for_operator { &PLATFORM[..] } else { &[] };
        let with_figures = |first: &[&str]| CsvChunk::new(&[first, &FIGURES, platform].concat());
        match self {
            Self::Days => {
                // Only a city with employees has their columns.
                let hours = scope.employed_shifts()?;
                let more = if hours.is_empty() { &[] } else { &EMPLOYEES[..] };
                let mut table = CsvChunk::new(&[&["date"], &FIGURES[..], platform, more].concat());
                for (date, sums) in scope.days()? {
                    let figures = scope.figures_with(&sums, hours.get(&date));
                    let mut row = cells(vec![date.to_string()], &figures);
                    let own = figures.platform.and_then(|it| it.employees);
                    let own = own.map(|it| [CsvChunk::hours(it.worked_s), it.cost.in_units()]);
                    row.extend(
                        own.unwrap_or(["0"; 2].map(String::from)).into_iter().take(more.len()),
                    );
                    table.row(&row);
                }
                Ok(table)
            }
            Self::Restaurants => {
                let mut table = with_figures(&["restaurant_id", "name"]);
                for row in scope.restaurants()? {
                    table.row(&cells(vec![row.restaurant_id.to_string(), row.name], &row.figures));
                }
                Ok(table)
            }
            Self::Taxes => taxes(scope),
            Self::Dishes => dishes(scope),
            Self::Kinds => kinds(scope),
        }
    }
}

/// Appends the figures to the first cells of a row.
fn cells(mut cells: Vec<String>, it: &ReportFigures) -> Vec<String> {
    let counts = [it.orders, it.cancelled, it.cash_orders, it.delivered, it.late];
    cells.extend(counts.map(|count| count.to_string()));
    cells.push(it.average_delivery_s.map(|seconds| seconds.to_string()).unwrap_or_default());
    cells.push(it.sales.currency.clone());
    let cards = Money { amount: it.sales.amount - it.cash_sales.amount, ..it.sales.clone() };
    let sold = [&it.sales, &cards, &it.cash_sales, &it.discounts, &it.refunds, &it.tax];
    let earned = [&it.commission, &it.commission_tax, &it.restaurant_earnings];
    let own = it.platform.iter();
    let own = own.flat_map(|it| [&it.fees, &it.tips, &it.courier_pay, &it.disputes, &it.margin]);
    cells.extend(sold.into_iter().chain(earned).chain(own).map(Money::in_units));
    cells
}

fn taxes(scope: &ReportScope<'_>) -> ApiResult<CsvChunk> {
    let head = ["date", "seller", "item", "percent", "net", "tax", "gross", "refunded", "currency"];
    let mut table = CsvChunk::new(&head);
    for (date, sums) in scope.days()? {
        for row in scope.taxes(&sums) {
            let mut cells = vec![date.to_string(), CsvChunk::word(&row.seller)];
            cells.extend([CsvChunk::word(&row.item), percent(row.millionths)]);
            cells.extend([&row.net, &row.tax, &row.gross, &row.refunded].map(Money::in_units));
            cells.push(row.net.currency);
            table.row(&cells);
        }
    }
    Ok(table)
}

fn dishes(scope: &ReportScope<'_>) -> ApiResult<CsvChunk> {
    let head = ["restaurant_id", "restaurant", "dish_id", "dish", "portions", "sales", "currency"];
    let mut table = CsvChunk::new(&head);
    for row in scope.dishes()? {
        let [sales, currency] = CsvChunk::money(&row.sales);
        let (restaurant_id, dish_id) = (row.restaurant_id.to_string(), row.dish_id.to_string());
        let portions = row.portions.to_string();
        table.row(&[restaurant_id, row.restaurant, dish_id, row.title, portions, sales, currency]);
    }
    Ok(table)
}

fn kinds(scope: &ReportScope<'_>) -> ApiResult<CsvChunk> {
    let mut table = CsvChunk::new(&[
        "date",
        "phone_orders",
        "own_page_orders",
        "own_deliveries",
        "courier_requests",
        "courier_fees",
        "collected_cash",
        "currency",
    ]);
    for (date, sums) in scope.days()? {
        let Some(it) = scope.figures(&sums).kinds else { continue };
        let mut cells = vec![date.to_string()];
        cells.extend(
            [it.phone_orders, it.own_page_orders, it.own_deliveries, it.courier_requests]
                .map(|count| count.to_string()),
        );
        cells.push(it.courier_fees.in_units());
        cells.extend(CsvChunk::money(&it.collected_cash));
        table.row(&cells);
    }
    Ok(table)
}
