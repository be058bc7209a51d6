//! `fdctl paper`: receipts, credit notes, commission invoices and statements.

use super::{Scope, print_csv, save};
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::listing::Listing;
use crate::output::{Columns, amount, name, or_dash};
use api::client::ApiCall;
use api::papers::PaperRow;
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
        Command::Save { paper, out } => (format!("/v1/papers/{paper}/pdf"), out),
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
