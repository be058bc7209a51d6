//! Tests that a city of a released version gets sums for its past once its level is raised.

use super::folder::Folder;
use crate::city::until;
use crate::http::Api;
use serde_json::{Value, json};
use std::collections::BTreeMap;

const REPORT: &str = "/v1/admin/report?from=2026-01-01&to=2026-12-31";

async fn all_rows(desk: &Api, path: &str) -> Vec<Value> {
    let (mut rows, mut cursor) = (Vec::new(), String::new());
    loop {
        let mut page = desk.get(&format!("{path}?limit=50{cursor}")).await.ok(200);
        rows.append(page["data"].as_array_mut().unwrap());
        let Some(next) = page["next_cursor"].as_str() else { return rows };
        cursor = format!("&cursor={next}");
    }
}

fn cents(money: &Value) -> i64 {
    money["amount"].as_i64().unwrap()
}

/// Sums the ledger without payouts and cash at counters, by the start of each holder's name.
fn earned(entries: &[Value]) -> BTreeMap<&str, i64> {
    let mut sums = BTreeMap::new();
    let is_earning = |it: &&Value| it["what"] != "paid_out" && it["what"] != "cash_collected";
    for posting in
        entries.iter().filter(is_earning).flat_map(|it| it["postings"].as_array().unwrap())
    {
        let holder = posting["holder"].as_str().unwrap();
        *sums.entry(holder.split('_').next().unwrap()).or_default() -= cents(&posting["amount"]);
    }
    sums
}

#[tokio::test(flavor = "multi_thread")]
async fn released_cities_get_sums_and_receipts_for_their_past() {
    // From level 3 on, a city has its sums from the beginning.
    for folder in Folder::all().into_iter().filter(|it| it.level < 3) {
        let dir = folder.unpack();
        let config = dir.path().join("node.toml");
        let text = std::fs::read_to_string(&config).unwrap();
        std::fs::write(config, text + "\n[upgrade]\nsoak_s = 0\n").unwrap();
        let opened = folder.start_in(dir).await;
        let desk = opened.by(&json!("founder"));
        let report = until("the past is counted", async || {
            Some(desk.get(REPORT).await.ok(200)).filter(|report| report["is_complete"] == true)
        })
        .await;
        let (total, entries) = (&report["total"], all_rows(desk, "/v1/admin/ledger").await);
        let (sums, platform) = (earned(&entries), &total["platform"]);
        let found = [&platform["margin"], &total["tax"], &total["restaurant_earnings"]].map(cents);
        assert_eq!(found, ["platform", "tax", "res"].map(|holder| sums[holder]), "{report}");

        let orders = all_rows(desk, "/v1/admin/orders").await;
        let completed: Vec<_> = orders.iter().filter(|it| it["state"] == "completed").collect();
        assert!(completed.len() > 5 && total["orders"] == completed.len(), "{total}");
        for order in completed {
            let path = format!("/v1/order/{}/receipt.pdf", order["order_id"].as_str().unwrap());
            assert!(desk.get(&path).await.body.starts_with(b"%PDF"), "{path}");
        }
        let payouts = all_rows(desk, "/v1/admin/payouts").await;
        let booked = entries.iter().filter(|entry| entry["what"] == "paid_out").count();
        assert!(payouts.len() == booked && payouts.iter().all(|it| it["state"] == "paid"));

        let seen = desk.get("/v1/admin/payout-preview?by_hand=true").await.ok(200);
        let body = json!({"through": seen["through"], "upto": seen["upto"], "by_hand": true,
            "total": cents(&seen["total"])});
        let run = desk.post_keyed("/v1/admin/payout-runs", "first", &body).await.ok(201);
        assert!(cents(&run["total"]) > 0 && run["total"] == seen["total"], "{run}");
        let opened = opened.restart().await;
        let again = opened.by(&json!("founder")).get(REPORT).await.ok(200);
        assert_eq!(again["total"], report["total"], "{}", folder.name);
        opened.stop().await;
    }
}
