//! `fdctl paper`: receipts, credit notes, commission invoices and statements.

use super::{Scope, print_csv, save};
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::listing::Listing;
use crate::output::{Columns, amount, name, or_dash};
use api::client::ApiCall;
use api::papers::PaperRow;
use domain::calendar::LocalDate;
use domain::ids::{OrderId, PaperId};
use domain::paper::PaperKind;
use std::path::PathBuf;

const PAPERS: &str = "/v1/admin/papers";

#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// List papers, newest first
    List(ListArgs),
    /// Save one paper as PDF
    Save {
        /// Id of the paper, doc_..
        paper: PaperId,
        /// Save the structured invoice (EN 16931) instead
        #[arg(long)]
        xml: bool,
        /// New file to write
        #[arg(long)]
        out: PathBuf,
    },
    /// Save the journal, the payouts and all papers of a period as one ZIP file
    Accountant {
        /// First day, such as 2026-03-01; that of the last month if omitted
        #[arg(long)]
        from: Option<LocalDate>,
        /// Last day; the end of the first day's month if omitted
        #[arg(long, requires = "from")]
        to: Option<LocalDate>,
        /// Leave out the PDF and XML files, so that the period may have any number of orders
        #[arg(long)]
        tables_only: bool,
        /// New file to write
        #[arg(long)]
        out: PathBuf,
    },
    /// Print the yearly report on sellers (DAC7) as CSV
    Sellers {
        /// Calendar year; the last one if omitted
        #[arg(long)]
        year: Option<u16>,
    },
    /// Save the yearly report on sellers (DAC7) in the OECD's XML format
    SellersXml {
        /// Calendar year; the last one if omitted
        #[arg(long)]
        year: Option<u16>,
        /// Tax number of your company
        #[arg(long)]
        tax_number: String,
        /// Leave out the sellers whose details are missing
        #[arg(long)]
        only_complete: bool,
        /// New file to write
        #[arg(long)]
        out: PathBuf,
    },
    /// Save all receipts of an order as one PDF
    Receipt {
        /// Id of the order, ord_..
        order: OrderId,
        /// New file to write
        #[arg(long)]
        out: PathBuf,
    },
}

/// The arguments of `paper list`.
#[derive(Debug, clap::Args)]
pub(crate) struct ListArgs {
    /// Only one kind: receipt, credit_note, commission_invoice or statement
    #[arg(long, value_parser = crate::word::word::<PaperKind>)]
    kind: Option<PaperKind>,
    #[command(flatten)]
    scope: Scope,
    /// Print CSV, with one line for each paper and tax rate
    #[arg(long, conflicts_with = "limit")]
    csv: bool,
    #[command(flatten)]
    listing: Listing,
}

/// Runs a command of `fdctl paper`.
///
/// # Errors
/// If the request is rejected, no node answers, or the file cannot be written.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    let (path, out) = match command {
        Command::Save { paper, xml, out } => {
            (format!("/v1/papers/{paper}/{}", if xml { "xml" } else { "pdf" }), out)
        }
        Command::Accountant { from, to, tables_only, out } => {
            let city = city.allowing(global, 3_600);
            let mut query = Scope { from, to, restaurant: None, payee: None }.query();
            query.extend(tables_only.then(|| ("tables_only", "true".to_owned())));
            return save(
                &city,
                global,
                ApiCall::get("/v1/admin/accountant").query(&query).slow(),
                &out,
            )
            .await;
        }
        Command::Sellers { year } => {
            let city = city.allowing(global, 3_600);
            let query = Vec::from_iter(year.map(|it| ("year", it.to_string())));
            return super::print_table(&city, global, "/v1/admin/seller-report", query).await;
        }
        Command::SellersXml { year, tax_number, only_complete, out } => {
            let mut query =
                vec![("tax_number", tax_number), ("only_complete", only_complete.to_string())];
            query.extend(year.map(|it| ("year", it.to_string())));
            let call = ApiCall::get("/v1/admin/seller-report/xml").query(&query).slow();
            return save(&city.allowing(global, 3_600), global, call, &out).await;
        }
        Command::Receipt { order, out } => (format!("/v1/order/{order}/receipt.pdf"), out),
        Command::List(ListArgs { kind, scope, csv, listing }) => {
            let mut query = scope.query();
            query.extend(kind.map(|kind| ("kind", name(&kind))));
            if csv {
                return print_csv(&city, global, PAPERS, query).await;
            }
            return listing.print(&city, global.output(), PAPERS, &query, &COLUMNS).await;
        }
    };
    save(&city, global, ApiCall::get(&path), &out).await
}

const COLUMNS: Columns<PaperRow, 8> = Columns {
    names: ["paper", "number", "date", "kind", "issuer", "recipient", "total", "no tax invoice"],
    lines: |row| {
        vec![[
            row.paper_id.to_string(),
            row.number.clone(),
            row.date.to_string(),
            name(&row.kind),
            row.issuer.clone(),
            or_dash(row.recipient.as_ref()),
            amount(&row.total),
            or_dash(row.no_invoice.map(|why| name(&why))),
        ]]
    },
};
