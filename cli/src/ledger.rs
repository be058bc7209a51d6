//! `fdctl ledger`: shows ledger entries and balances, and records single payments.

use crate::amount::TypedAmount;
use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::listing::Listing;
use crate::output::{Columns, amount, facts, name, or_dash};
use crate::request_key;
use api::client::ApiCall;
use api::money::{BalanceRow, LedgerRow, PayoutRequest, PayoutView, PostingView};
use api::payouts::{Booked, CashRequest, OwedRefund, RefundPaidRequest, TaxPaymentRequest};
use api::refunds::Refund;
use domain::ids::{CourierId, OrderId, RefundId};
use domain::time::Timestamp;

const LEDGER: &str = "/v1/admin/ledger";
const BALANCES: &str = "/v1/admin/balances";
const PAYOUTS: &str = "/v1/admin/payouts";

/// Show ledger entries and balances, and record payouts
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// List ledger entries, oldest first
    Show {
        /// Only entries of this balance: gateway, till, bank, platform, tax, disputed, in_transit,
        /// refunds_owed, the id of a customer (acc_..), restaurant (res_..) or courier (cou_..), or
        /// cash:cou_.. for the cash that a courier holds
        #[arg(long, conflicts_with = "order")]
        holder: Option<String>,
        /// Only entries of the order with this id, ord_..
        #[arg(long)]
        order: Option<OrderId>,
        /// Only entries from this time on, such as 2026-03-23T00:00:00+01:00
        #[arg(long)]
        from: Option<Timestamp>,
        /// Only entries before this time
        #[arg(long)]
        to: Option<Timestamp>,
        #[command(flatten)]
        listing: Listing,
    },
    /// List the balances of restaurants, couriers, customers and the city; negative ones are owed
    /// by the city
    Balances {
        /// Only one kind of holder; `own` is the city itself, `cash` what couriers hold
        #[arg(long, value_parser = ["own", "customers", "restaurants", "couriers", "cash"])]
        kind: Option<String>,
        #[command(flatten)]
        listing: Listing,
    },
    /// List payouts to restaurants and couriers, newest first
    Payouts {
        /// Only payouts to this restaurant (res_..) or courier (cou_..)
        #[arg(long)]
        payee: Option<String>,
        #[command(flatten)]
        listing: Listing,
    },
    /// Record a payout of all earnings, minus collected cash, to a restaurant or courier; or a
    /// payment of tax. Make the bank transfer yourself
    Pay(PayArgs),
    /// Record that a courier has handed in cash; their pay does not change
    Cash {
        /// Id of the courier, cou_..
        courier: CourierId,
        /// Cash that you have received, such as 10.00; negative to correct a hand-in
        #[arg(long, allow_hyphen_values = true, value_parser = crate::amount::any)]
        amount: TypedAmount,
        /// Any unique text, to record the same amount again on the same day
        #[arg(long)]
        key: Option<String>,
    },
    /// List refunds of cash orders that customers have not received yet
    Owed {
        #[command(flatten)]
        listing: Listing,
    },
    /// Record that a customer has received the refund of a cash order
    Refunded {
        /// Id of the refund, ref_..
        refund: RefundId,
        /// It was a bank transfer, not cash from the till
        #[arg(long)]
        by_bank: bool,
    },
}

/// The arguments of `ledger pay`.
#[derive(Debug, clap::Args)]
pub(crate) struct PayArgs {
    /// Id of a restaurant (res_..) or courier (cou_..), or tax for any amount of tax
    payee: String,
    /// Earnings minus collected cash, such as 19.64; refused if the balances in `fdctl ledger
    /// balances` give another amount. Negative if the payee pays the city
    #[arg(long, allow_hyphen_values = true, value_parser = crate::amount::any)]
    amount: TypedAmount,
    /// Reference on the bank statement
    #[arg(long, default_value = "")]
    reason: String,
    /// Any unique text, to record the same amount for the same reason again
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
        Command::Show { holder, order, from, to, listing } => {
            let mut query = Vec::new();
            query.extend(from.map(|from| ("from", from.to_string())));
            query.extend(to.map(|to| ("to", to.to_string())));
            query.extend(holder.map(|holder| ("holder", holder)));
            query.extend(order.map(|order| ("order_id", order.to_string())));
            listing.print(&city, global.output(), LEDGER, &query, &ENTRIES).await
        }
        Command::Balances { kind, listing } => {
            let query = Vec::from_iter(kind.map(|kind| ("kind", kind)));
            listing.print(&city, global.output(), BALANCES, &query, &BALANCE).await
        }
        Command::Payouts { payee, listing } => {
            let query = Vec::from_iter(payee.map(|payee| ("payee", payee)));
            listing.print(&city, global.output(), PAYOUTS, &query, &PAYOUT).await
        }
        Command::Cash { courier, amount, key } => {
            let body = CashRequest { amount: amount.minor(&city.currency().await?)? };
            let path = format!("/v1/admin/courier/{courier}/cash");
            book(&city, global, (&path, &body), key, "cash left").await
        }
        Command::Owed { listing } => {
            listing.print(&city, global.output(), "/v1/admin/refunds/owed", &[], &OWED).await
        }
        Command::Refunded { refund, by_bank } => {
            let path = format!("/v1/admin/refunds/{refund}/paid");
            let refund: Refund = city.post_for(&path, &RefundPaidRequest { by_bank }).await?;
            global.output().value(&refund, || facts(vec![("paid", amount(&refund.amount))]))?;
            Ok(Exit::Yes)
        }
        Command::Pay(PayArgs { payee, amount, reason, key }) if payee == "tax" => {
            let body = TaxPaymentRequest { amount: amount.minor(&city.currency().await?)?, reason };
            book(&city, global, ("/v1/admin/tax-payments", &body), key, "tax left").await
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

/// Sends a booking. Its key includes the day, since the same amount may come every week.
async fn book(
    city: &CityClient,
    global: &GlobalOptions,
    (path, body): (&str, &impl serde::Serialize),
    key: Option<String>,
    left: &str,
) -> anyhow::Result<Exit> {
    let key =
        key.map_or_else(|| request_key::derived(path, crate::city_time::today(), body), Ok)?;
    let booked: Booked = city.send(ApiCall::post(path, body).key(key)).await?;
    global.output().value(&booked, || facts(vec![(left, amount(&booked.left))]))?;
    Ok(Exit::Yes)
}

const OWED: Columns<OwedRefund, 6> = Columns {
    names: ["refund", "made", "order", "customer", "amount", "reason"],
    lines: |row| {
        let (order, customer) = (row.order_id.to_string(), row.customer_id.to_string());
        let (made, owed) = (local(row.made_at), amount(&row.amount));
        vec![[row.refund_id.to_string(), made, order, customer, owed, row.reason.clone()]]
    },
};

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

const BALANCE: Columns<BalanceRow, 4> = Columns {
    names: ["holder", "amount", "entries", "name"],
    lines: |row| {
        let name = row.name.clone().unwrap_or_default();
        vec![[row.holder.clone(), amount(&row.amount), row.entries.to_string(), name]]
    },
};

pub(crate) const PAYOUT: Columns<PayoutView, 9> = Columns {
    names: ["payout", "made", "payee", "amount", "cash kept", "reason", "name", "way", "state"],
    lines: |row| vec![payout(row)],
};

fn payout(row: &PayoutView) -> [String; 9] {
    let state = row.state.map_or("paid".to_owned(), |state| name(&state));
    [
        row.payout_id.to_string(),
        local(row.made_at),
        row.payee.clone(),
        amount(&row.amount),
        amount(&row.cash),
        row.reason.clone(),
        row.name.clone(),
        or_dash(row.way.map(|way| name(&way))),
        row.problem.as_ref().map_or(state.clone(), |problem| format!("{state}: {problem}")),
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
