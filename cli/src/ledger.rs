//! `fdctl ledger`: shows ledger entries and balances, and makes payouts.

use crate::amount::TypedAmount;
use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::listing::Listing;
use crate::output::{Columns, amount, facts, name, or_dash};
use crate::request_key;
use api::client::ApiCall;
use api::money::{BalanceRow, LedgerRow, PayoutRequest, PayoutView, PostingView};
use domain::ids::OrderId;

const LEDGER: &str = "/v1/admin/ledger";
const BALANCES: &str = "/v1/admin/balances";
const PAYOUTS: &str = "/v1/admin/payouts";

/// Show ledger entries and balances, and record payouts
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// List ledger entries, oldest first
    Show {
        /// Only entries of this balance: gateway, till, bank, platform, tax, disputed, the id of a
        /// customer (acc_..), restaurant (res_..) or courier (cou_..), or cash:cou_.. for the cash
        /// that a courier holds
        #[arg(long, conflicts_with = "order")]
        holder: Option<String>,
        /// Only entries of the order with this id, ord_..
        #[arg(long)]
        order: Option<OrderId>,
        #[command(flatten)]
        listing: Listing,
    },
    /// List the balances of restaurants, couriers, customers and the city; negative ones are owed
    /// by the city
    Balances {
        #[command(flatten)]
        listing: Listing,
    },
    /// List payouts to restaurants and couriers
    Payouts {
        #[command(flatten)]
        listing: Listing,
    },
    /// Record a payout of all earnings, minus collected cash, to a restaurant or courier; make the
    /// bank transfer yourself
    Pay(PayArgs),
}

/// The arguments of `ledger pay`.
#[derive(Debug, clap::Args)]
pub(crate) struct PayArgs {
    /// Id of a restaurant (res_..) or courier (cou_..)
    payee: String,
    /// Earnings minus collected cash, such as 19.64; refused if the balances in `fdctl ledger
    /// balances` give another amount. Negative if the payee pays the city
    #[arg(long, allow_hyphen_values = true, value_parser = crate::amount::any)]
    amount: TypedAmount,
    /// Reference on the bank statement
    #[arg(long, default_value = "")]
    reason: String,
    /// Any unique text, so that repeating the command with it does not record the payout twice
    #[arg(long)]
    key: Option<String>,
}

/// Runs a command of `fdctl ledger`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    match command {
        Command::Show { holder, order, listing } => {
            let mut query = Vec::new();
            query.extend(holder.map(|holder| ("holder", holder)));
            query.extend(order.map(|order| ("order_id", order.to_string())));
            listing.print(&city, global.output(), LEDGER, &query, &ENTRIES).await
        }
        Command::Balances { listing } => {
            listing.print(&city, global.output(), BALANCES, &[], &BALANCE).await
        }
        Command::Payouts { listing } => {
            listing.print(&city, global.output(), PAYOUTS, &[], &PAYOUT).await
        }
        Command::Pay(PayArgs { payee, amount, reason, key }) => {
            let amount = amount.minor(&city.currency().await?)?;
            let body = PayoutRequest { payee, amount, reason };
            let key =
                key.map_or_else(|| request_key::derived("ledger pay", &body.payee, &body), Ok)?;
            let payout: PayoutView = city.send(ApiCall::post(PAYOUTS, &body).key(key)).await?;
            global.output().value(&payout, || paid(&payout))?;
            Ok(Exit::Yes)
        }
    }
}

/// Columns of ledger entries, with one line for each posting.
const ENTRIES: Columns<LedgerRow, 7> = Columns {
    names: ["entry", "at", "what", "order", "holder", "for", "amount"],
    lines: |row| row.postings.iter().map(|posting| entry(row, posting)).collect(),
};

fn entry(row: &LedgerRow, posting: &PostingView) -> [String; 7] {
    [
        row.place.clone(),
        local(row.at),
        name(&row.what),
        or_dash(row.order_id),
        posting.holder.clone(),
        name(&posting.kind),
        amount(&posting.amount),
    ]
}

const BALANCE: Columns<BalanceRow, 3> = Columns {
    names: ["holder", "amount", "entries"],
    lines: |row| vec![[row.holder.clone(), amount(&row.amount), row.entries.to_string()]],
};

const PAYOUT: Columns<PayoutView, 6> = Columns {
    names: ["payout", "made", "payee", "amount", "cash kept", "reason"],
    lines: |row| vec![payout(row)],
};

fn payout(row: &PayoutView) -> [String; 6] {
    [
        row.payout_id.to_string(),
        local(row.made_at),
        row.payee.clone(),
        amount(&row.amount),
        amount(&row.cash),
        row.reason.clone(),
    ]
}

fn paid(payout: &PayoutView) -> String {
    facts(vec![
        ("payout", payout.payout_id.to_string()),
        ("payee", payout.payee.clone()),
        ("amount", amount(&payout.amount)),
        ("cash kept", amount(&payout.cash)),
        ("made", local(payout.made_at)),
        ("by", payout.made_by.to_string()),
    ])
}
