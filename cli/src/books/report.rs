//! `fdctl report`: sales, refunds, margin, tax and delivery times of a period.

use super::{Scope, percent, print_csv};
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::output::{amount, facts, name, or_dash, table};
use api::reports::{Report, ReportFigures};

const REPORT: &str = "/v1/admin/report";

/// The arguments of `report`.
#[derive(Debug, clap::Args)]
pub(crate) struct ReportArgs {
    #[command(flatten)]
    scope: Scope,
    /// Table to show below the totals
    #[arg(long, default_value = "days")]
    #[arg(value_parser = ["days", "restaurants", "taxes", "dishes", "kinds"])]
    table: String,
    /// Print only the table, with all its columns, as CSV
    #[arg(long)]
    csv: bool,
}

/// Runs `fdctl report`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn run(args: ReportArgs, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let (city, mut query) = (CityClient::open(global).await?, args.scope.query());
    if args.csv {
        query.push(("table", args.table));
        return print_csv(&city, global, REPORT, query).await;
    }
    let report: Report = city.get(REPORT, &query).await?;
    if !report.is_complete {
        eprintln!("orders from before the upgrade are still missing in these sums");
    }
    let text = || format!("{}\n\n{}", totals(&report), details(&report, &args.table));
    global.output().value(&report, text)?;
    Ok(Exit::Yes)
}

fn totals(report: &Report) -> String {
    let total = &report.total;
    let minutes = total.average_delivery_s.map(|seconds| format!("{} min", (seconds + 30) / 60));
    let mut known = vec![
        ("period", format!("{} to {}, {}", report.from, report.to, report.time_zone)),
        ("orders", format!("{} completed, {} cancelled", total.orders, total.cancelled)),
        ("sales", format!("{}, {} in cash", amount(&total.sales), amount(&total.cash_sales))),
        ("refunds", amount(&total.refunds)),
        ("all tax", amount(&total.tax)),
        ("commission", amount(&total.commission)),
        ("its tax", amount(&total.commission_tax)),
        ("restaurants", amount(&total.restaurant_earnings)),
    ];
    if let Some(own) = &total.platform {
        let amounts = [("couriers", &own.courier_pay), ("tips", &own.tips)];
        let amounts =
            amounts.into_iter().chain(own.employees.iter().map(|it| ("employees", &it.cost)));
        let amounts = amounts.chain([("disputes", &own.disputes), ("margin", &own.margin)]);
        known.extend(amounts.map(|(name, money)| (name, amount(money))));
        let owed = report.taxes.iter().filter(|row| row.seller == domain::city::Seller::Platform);
        let mut tax = own.margin.clone();
        tax.amount = owed.map(|row| row.tax.amount).sum();
        known.push(("your tax", amount(&tax)));
    }
    known.push(("deliveries", format!("{}, {} late", total.delivered, total.late)));
    known.push(("on average", or_dash(minutes)));
    facts(known)
}

fn details(report: &Report, which: &str) -> String {
    let head = |first| [first, "orders", "sales", "refunds", "tax", "margin"];
    match which {
        "restaurants" => {
            let rows = report.restaurants.iter().map(|it| row(it.name.clone(), &it.figures));
            table(head("restaurant"), rows)
        }
        "taxes" => table(
            ["owed by", "on", "rate", "net", "tax", "gross"],
            report.taxes.iter().map(|it| {
                let [net, tax, gross] = [&it.net, &it.tax, &it.gross].map(amount);
                [name(&it.seller), name(&it.item), percent(it.millionths), net, tax, gross]
            }),
        ),
        "kinds" => table(
            ["day", "phone", "own page", "own delivery", "requests", "courier fees"],
            report.days.iter().filter_map(|day| {
                let it = day.figures.kinds.as_ref()?;
                let [phone, page, own, requests] =
                    [it.phone_orders, it.own_page_orders, it.own_deliveries, it.courier_requests]
                        .map(|it| it.to_string());
                Some([day.date.to_string(), phone, page, own, requests, amount(&it.courier_fees)])
            }),
        ),
        "dishes" => table(
            ["dish", "restaurant", "portions", "sales"],
            report.dishes.iter().map(|it| {
                [
                    it.title.clone(),
                    it.restaurant.clone(),
                    it.portions.to_string(),
                    amount(&it.sales),
                ]
            }),
        ),
        _ => table(head("day"), report.days.iter().map(|it| row(it.date.to_string(), &it.figures))),
    }
}

fn row(first: String, figures: &ReportFigures) -> [String; 6] {
    let [sales, refunds, tax] = [&figures.sales, &figures.refunds, &figures.tax].map(amount);
    let margin = or_dash(figures.platform.as_ref().map(|own| amount(&own.margin)));
    [first, figures.orders.to_string(), sales, refunds, tax, margin]
}
