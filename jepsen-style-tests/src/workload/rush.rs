//! Customers who only place orders, many a second, for tests that control each step. Each order is
//! sent with the same key to one node after another until it gets a definite answer.

use super::worker::Worker;
use super::{ClientSpawner, PLACE, PLACE_FAR, TOO_FAR};
use crate::http::Request;
use anyhow::{Result, bail, ensure};
use serde_json::Value;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;

/// Every fourth order is too far away and must be rejected, also by a node that has just started.
const FAR_EVERY: u64 = 4;
/// Number of clients. Several share a customer.
const PEOPLE: usize = 6;
/// Time within which each open order gets a definite answer after all faults have ended.
const SETTLE_WITHIN: Duration = Duration::from_secs(30);

pub(super) fn let_in(crowd: &mut ClientSpawner<'_>, pace: Duration) {
    for _ in 0..PEOPLE {
        let worker = crowd.worker(pace);
        crowd.people.spawn(order(worker));
    }
}

async fn order(mut worker: Worker) -> Result<()> {
    for number in 0_u64.. {
        if !worker.goes_on().await {
            break;
        }
        let far = number % FAR_EVERY == FAR_EVERY - 1;
        let key = format!("w{}-{number}", worker.number);
        place(&mut worker, &key, far).await?;
    }
    Ok(())
}

async fn place(worker: &mut Worker, key: &str, far: bool) -> Result<()> {
    let scene = Arc::clone(&worker.scene);
    let customer = &scene.shop.customers[worker.number % scene.shop.customers.len()];
    let meal = scene.shop.meal(key, far, &mut worker.random);
    let request = Request::post("/v1/order", customer, key, meal.clone());
    let f = if far { PLACE_FAR } else { PLACE };
    let mut give_up = None;
    loop {
        match worker.insist(f, None, meal.clone(), &request, Value::clone).await {
            Some(Ok(_)) => return Ok(()),
            Some(Err(why)) if far && why.starts_with(TOO_FAR) => return Ok(()),
            Some(Err(why)) => bail!("{key} was refused for good: {why}"),
            // The workload has ended, but not this order.
            None => {
                let give_up = *give_up.get_or_insert_with(|| Instant::now() + SETTLE_WITHIN);
                ensure!(Instant::now() < give_up, "nobody could say what became of {key}");
                worker.goes_on().await;
            }
        }
    }
}
