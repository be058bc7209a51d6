//! Waits until all payments are settled: none is open, and a comparison with the gateway finds no
//! difference.

use crate::cluster::until;
use crate::http::{HttpClient, HttpOutcome, Request};
use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use std::time::Duration;

/// Time within which all payments must be settled after the faults.
const SETTLED_WITHIN: Duration = Duration::from_secs(90);

/// Waits until all payments are settled. Retries pending ones at once, as an operator can.
///
/// # Errors
/// If a payment is not settled in time or the two sides differ.
pub(crate) async fn settle(
    asker: &HttpClient,
    urls: &[(u64, String)],
    operator: &str,
) -> Result<()> {
    let any = async |request: Request| {
        for (_, url) in urls {
            if let HttpOutcome::Done { body, .. } = asker.send(url, &request).await {
                return Some(body);
            }
        }
        None
    };
    let mut seen = Value::Null;
    let at_rest = until(SETTLED_WITHIN, "all money to come to rest", async || {
        let open = any(Request::get("/v1/admin/payments/unsettled", operator)).await?;
        for payment in open["data"].as_array()? {
            let id = payment["payment_id"].as_str()?;
            let retry = format!("/v1/admin/payments/{id}/retry");
            any(Request::say(retry, operator, json!({}))).await;
        }
        let since = json!({"since_s": 86_400});
        let report = any(Request::say("/v1/admin/payments/reconcile", operator, since)).await?;
        seen = json!({"open": open, "report": report});
        let empty = |name: &str| report[name] == json!([]);
        let quiet = empty("repaired") && empty("let_go") && report["left"] == 0;
        let payouts = any(Request::get("/v1/admin/payouts?limit=199", operator)).await?;
        let is_open = |it: &Value| it["way"] == "connect" && it["state"] == "in_transit";
        let quiet = quiet && !payouts["data"].as_array()?.iter().any(is_open);
        (open["data"] == json!([]) && quiet && report["complete"] == true).then_some(report)
    });
    let report = at_rest.await.with_context(|| format!("{seen}"))?;
    ensure!(report["differences"] == json!([]), "{report}");
    Ok(())
}
