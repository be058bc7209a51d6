//! Reads the city's books through its API: balances, payouts and the numbers of its papers.

use crate::evidence::{Balances, PayoutEvidence};
use anyhow::{Context, Result};
use serde_json::Value;
use std::collections::BTreeMap;

/// Reads all rows of a list. `path` ends with a query, and `get` requests a page.
///
/// # Errors
/// If a request fails.
pub async fn rows(get: &impl AsyncFn(String) -> Result<Value>, path: &str) -> Result<Vec<Value>> {
    let (mut rows, mut cursor) = (Vec::new(), String::new());
    loop {
        let mut page = get(format!("{path}&limit=100{cursor}")).await?;
        rows.append(page["data"].as_array_mut().context("a page has rows")?);
        match page["next_cursor"].as_str() {
            Some(next) => cursor = format!("&cursor={next}"),
            None => return Ok(rows),
        }
    }
}

/// Reads the books from a node that has applied the log up to `after`.
///
/// # Errors
/// If a request fails, or an answer lacks a field.
pub async fn read(get: &impl AsyncFn(String) -> Result<Value>, after: u64) -> Result<Balances> {
    let list = async |name: &str| rows(get, &format!("/v1/admin/{name}?after={after}")).await;
    let mut books = Balances::default();
    for row in list("balances").await? {
        books.accounts.push((text(&row, "holder")?, amount(&row)?));
    }
    for row in list("payouts").await? {
        let (payout_id, run_id) = (text(&row, "payout_id")?, text(&row, "run_id")?);
        let (way, state, amount) = (text(&row, "way")?, text(&row, "state")?, amount(&row)?);
        books.payouts.push(PayoutEvidence { payout_id, run_id, way, state, amount });
    }
    for row in list("papers").await? {
        let sequence = row["sequence"].as_u64().context("a paper has a sequence")?;
        books.papers.push((text(&row, "series")?, sequence));
    }
    let mut balances = BTreeMap::<String, i64>::new();
    for entry in list("ledger").await? {
        for posting in entry["postings"].as_array().context("an entry has postings")? {
            let holder = text(posting, "holder")?;
            let balance = balances.entry(holder.clone()).or_default();
            *balance += amount(posting)?;
            if entry["what"] == "paid_out" && holder.starts_with("res_") {
                books.after_payouts.push((holder, *balance));
            }
        }
    }
    Ok(books)
}

fn text(row: &Value, name: &str) -> Result<String> {
    row[name].as_str().map(str::to_owned).with_context(|| format!("{row} has no {name}"))
}

fn amount(row: &Value) -> Result<i64> {
    row["amount"]["amount"].as_i64().with_context(|| format!("{row} has no amount"))
}
