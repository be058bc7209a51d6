//! Workload D: customers who pay by card, each with one order after another from placement to its
//! end. [`crate::buyers`] contains their requests. This workload records them in the history.
//! Meanwhile two operators pay the restaurants, often at the same moment.

use super::ClientSpawner;
use super::worker::{CallResult, Op, Worker};
use crate::buyers::{Market, is_sold_out};
use crate::http::Request;
use crate::shop::Shop;
use anyhow::Result;
use serde_json::{Value, json};
use std::sync::Arc;
use std::time::Duration;

/// Number of concurrent orders.
pub(super) const BUYERS: usize = 12;
/// Pause between two orders of a customer.
const PACE: Duration = Duration::from_millis(200);
/// Number of operators who make payout runs.
const PAYERS: usize = 2;
/// Pause between two runs of an operator.
const PAYOUT_PACE: Duration = Duration::from_secs(1);
/// Name of a payout run in the history.
const RUN: &str = "payout_run";

pub(super) fn let_in(crowd: &mut ClientSpawner<'_>, buyers: usize) {
    for _ in 0..buyers {
        let worker = crowd.worker(PACE);
        crowd.people.spawn(buy(worker));
    }
    for _ in 0..PAYERS {
        let worker = crowd.worker(PAYOUT_PACE);
        crowd.people.spawn(pay(worker));
    }
}

/// Makes one payout run after another. Every second restaurant is paid through the gateway, and the
/// others by hand.
async fn pay(mut worker: Worker) -> Result<()> {
    let shop = Arc::clone(&worker.scene.shop);
    for menu in shop.menus.iter().step_by(2) {
        let path = format!("/v1/restaurant/{}/payout-account/connect", menu.restaurant_id);
        let Some(done) = worker.prepare(&Request::say(path, &shop.operator, json!({}))).await
        else {
            return Ok(());
        };
        done.map_err(anyhow::Error::msg)?;
    }
    let preview = Request::get("/v1/admin/payout-preview?by_hand=true", &shop.operator);
    for number in 0_u64.. {
        if !worker.goes_on().await {
            break;
        }
        let Some(Ok(seen)) = worker.prepare(&preview).await else { continue };
        let (through, upto, total) = (&seen["through"], &seen["upto"], &seen["total"]["amount"]);
        if *total == 0 {
            continue;
        }
        let body = json!({"through": through, "upto": upto, "total": total, "by_hand": true});
        let key = format!("run-{}-{number}", worker.number);
        let run = Request::post("/v1/admin/payout-runs", &shop.operator, &key, body.clone());
        let show = |made: &Value| json!({"run_id": made["run_id"]});
        let Some(Ok(made)) = worker.insist(RUN, None, body.clone(), &run, show).await else {
            continue;
        };
        // As after a lost answer.
        let (door, op) = (worker.any_door(), Op { f: RUN, key: None, value: body, request: &run });
        let _: CallResult = worker.ask_at(&door, op, show).await;
        let id = made["run_id"].as_str().unwrap_or_default();
        let step = if worker.random.below(4) == 0 { "cancel" } else { "paid" };
        let path = format!("/v1/admin/payout-runs/{id}/{step}");
        worker.prepare(&Request::say(path, &shop.operator, json!({"reason": "refused"}))).await;
    }
    Ok(())
}

/// Places one order after another, and follows each to its end even if the workload stops
/// meanwhile.
async fn buy(mut worker: Worker) -> Result<()> {
    let scene = Arc::clone(&worker.scene);
    let shop: Arc<Shop> = Arc::clone(&scene.shop);
    let (doors, asker) = (Arc::clone(&scene.doors), scene.asker.clone());
    let market = Market { shop, doors, asker, scene: Some(Arc::clone(&scene)) };
    for order in 0_u64.. {
        if !worker.goes_on().await {
            break;
        }
        let key = format!("{}-{order}", worker.number);
        match market.buy(&key, worker.random.fork()).await {
            Err(error) if is_sold_out(&error) => {}
            bought => bought?,
        }
    }
    Ok(())
}
