//! `fdctl claim`: lists and settles complaints about orders.

use crate::amount::TypedAmount;
use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::listing::Listing;
use crate::output::{Columns, amount, facts, name, or_dash};
use crate::request_key;
use crate::word::word;
use anyhow::bail;
use api::claims::{Claim, LineCount, SettleClaimRequest};
use api::client::ApiCall;
use api::wire::Page;
use domain::claim::ClaimState;
use domain::ids::ClaimId;
use domain::order::Fault;

const CLAIMS: &str = "/v1/admin/claims";

/// List and decide claims about orders
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// List customers' claims about problems with orders, newest first
    List {
        /// Only claims in these states, such as open,contested; the others are settled and refused
        #[arg(long, value_delimiter = ',', value_parser = word::<ClaimState>)]
        state: Vec<ClaimState>,
        #[command(flatten)]
        listing: Listing,
    },
    /// Show a claim with all details
    Show {
        /// Claim id, starting with clm_
        id: ClaimId,
    },
    /// Decide a customer's claim: refund an amount, or refuse it
    Settle(Settle),
}

/// The arguments of `claim settle`.
#[derive(Debug, clap::Args)]
pub(crate) struct Settle {
    /// Claim id, starting with clm_
    id: ClaimId,
    /// With an amount of 0, grant a claim about dishes that a voucher has paid
    #[arg(long)]
    to_voucher: bool,
    /// Amount to refund, with decimals, such as 6.00; 0 refuses the claim
    #[arg(long, value_parser = crate::amount::not_negative)]
    amount: TypedAmount,
    /// Party that pays for the refund: customer, restaurant, courier or platform
    #[arg(long, value_parser = word::<Fault>)]
    fault: Fault,
    /// Reason, shown to the customer and the restaurant and kept in the audit chain
    #[arg(long)]
    reason: String,
    /// Reason that the restaurant or courier reads if it loses pay
    #[arg(long)]
    explanation: Option<String>,
    /// Idempotency key, any unique text: a repeated command with the same key has no second effect.
    /// Derived from the other arguments if omitted
    #[arg(long)]
    key: Option<String>,
}

/// Runs a command of `fdctl claim`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    match command {
        Command::List { state, listing } => {
            let names: Vec<String> = state.iter().map(name).collect();
            let query: Vec<_> =
                if names.is_empty() { Vec::new() } else { vec![("state", names.join(","))] };
            return listing.print(&city, global.output(), CLAIMS, &query, &COLUMNS).await;
        }
        Command::Show { id } => {
            let claim = find(&city, id).await?;
            global.output().value(&claim, || shown(&claim))?;
        }
        Command::Settle(settle) => {
            let Settle { id, amount, fault, reason, explanation, to_voucher, key } = settle;
            let amount = amount.minor(&city.currency().await?)?;
            let body = SettleClaimRequest { amount, fault, reason, explanation, to_voucher };
            let key = key.map_or_else(|| request_key::derived("claim settle", id, &body), Ok)?;
            let path = format!("{CLAIMS}/{id}/settle");
            let claim: Claim = city.send(ApiCall::post(&path, &body).key(key)).await?;
            global.output().value(&claim, || shown(&claim))?;
        }
    }
    Ok(Exit::Yes)
}

/// Finds a claim in the list of all claims, newest first. The API has no route for a single claim.
async fn find(city: &CityClient, id: ClaimId) -> anyhow::Result<Claim> {
    let mut cursor: Option<String> = None;
    loop {
        let mut query = vec![("limit", api::wire::PAGE_MOST.to_string())];
        query.extend(cursor.take().map(|cursor| ("cursor", cursor)));
        let page: Page<Claim> = city.get(CLAIMS, &query).await?;
        if let Some(claim) = page.data.into_iter().find(|claim| claim.claim_id == id) {
            return Ok(claim);
        }
        cursor = page.next_cursor;
        if cursor.is_none() {
            bail!("claim_unknown: claim {id} not found");
        }
    }
}

/// Columns of a list of claims.
pub(crate) const COLUMNS: Columns<Claim, 9> = Columns {
    names: ["claim", "order", "made", "kind", "asks for", "state", "answer by", "gets", "fault"],
    lines: |claim| vec![line(claim)],
};

fn line(claim: &Claim) -> [String; 9] {
    [
        claim.claim_id.to_string(),
        claim.order_id.to_string(),
        local(claim.made_at),
        name(&claim.kind),
        amount(&claim.asked),
        name(&claim.state),
        or_dash(claim.answer_by.map(local)),
        or_dash(claim.amount.as_ref().map(amount)),
        or_dash(claim.fault.as_ref().map(name)),
    ]
}

fn shown(claim: &Claim) -> String {
    let mut known = vec![
        ("claim", claim.claim_id.to_string()),
        ("order", claim.order_id.to_string()),
        ("restaurant", claim.restaurant_id.to_string()),
        ("made", local(claim.made_at)),
        ("kind", name(&claim.kind)),
    ];
    if !claim.lines.is_empty() {
        let line = |it: &LineCount| format!("{}x line {}", it.quantity, it.line);
        let lines: Vec<String> = claim.lines.iter().map(line).collect();
        known.push(("about", lines.join(", ")));
    }
    if !claim.photos.is_empty() {
        known.push(("photos", claim.photos.join(", ")));
    }
    let text = |text: &Option<String>| text.clone();
    known.extend(text(&claim.text).map(|text| ("customer", text)));
    known.extend(text(&claim.answer).map(|text| ("kitchen", text)));
    known.push(("asks for", amount(&claim.asked)));
    known.push(("state", name(&claim.state)));
    known.extend(claim.answer_by.map(|at| ("answer by", local(at))));
    known.extend(text(&claim.decision).map(|text| ("decision", text)));
    known.extend(claim.amount.as_ref().map(|money| ("gets", amount(money))));
    known.extend(claim.fault.as_ref().map(|fault| ("fault", name(fault))));
    known.extend(claim.refund_id.map(|refund| ("refund", refund.to_string())));
    facts(known)
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::expect;

    #[test]
    fn claim_is_shown_with_statements_of_all_parties() {
        let claim: Claim = serde_json::from_value(serde_json::json!({
            "claim_id": ClaimId([1; 16]),
            "order_id": domain::ids::OrderId([2; 16]),
            "restaurant_id": domain::ids::RestaurantId([3; 16]),
            "kind": "missing",
            "lines": [{ "line": 0, "quantity": 1 }],
            "photos": [],
            "text": "One bowl was not in the bag",
            "asked": { "amount": 1480, "currency": "EUR" },
            "state": "settled",
            "answer": "Both bowls were in the bag",
            "decision": "the photo shows it",
            "amount": { "amount": 600, "currency": "EUR" },
            "fault": "restaurant",
            "refund_id": domain::ids::RefundId([4; 16]),
            "made_at": "2026-03-01T18:30:00.000Z",
            "revision": 9,
        }))
        .unwrap();
        expect![[r#"
            claim       clm_01040g2081040g2081040g2081
            order       ord_02081040g2081040g2081040g2
            restaurant  res_030c1g60r30c1g60r30c1g60r3
            made        2026-03-01T18:30:00.000Z
            kind        missing
            about       1x line 0
            customer    One bowl was not in the bag
            kitchen     Both bowls were in the bag
            asks for    14.80 EUR
            state       settled
            decision    the photo shows it
            gets        6.00 EUR
            fault       restaurant
            refund      ref_040g2081040g2081040g208104
        "#]]
        .assert_eq(&shown(&claim));
        let row = COLUMNS.table(&[claim]);
        assert!(row.contains("14.80 EUR  settled  -          6.00 EUR  restaurant"), "{row}");
    }
}
