//! Couriers of the orders workload. They are on shift, report their position, poll their
//! deliveries, and accept or decline offers.
//!
//! Each courier uses one node. Some offers are ignored until they expire. Sometimes a courier
//! accepts an expired offer with its old fence or delivers an order that was not picked up, and
//! both must be rejected. Sometimes an operator unassigns a delivery, and all later requests of
//! this courier for it must be rejected. Customers change the door during each pickup and delivery.

use super::ClientSpawner;
use super::orders::{SharedBoard, lock};
use super::worker::{CallResult, Op, Worker};
use crate::http::Request;
use crate::shop::Courier;
use anyhow::Result;
use serde_json::{Value, json};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

/// Interval between two polls.
const PACE: Duration = Duration::from_millis(200);
/// One of this many polls also reports the courier's position.
const PING_EVERY: u64 = 5;
/// Percentage of offers that are declined.
const DECLINES: usize = 10;
/// Percentage of offers that are ignored until they expire, since a run must test timers.
const IGNORES: usize = 5;
/// Percentage of delivery steps that a courier first tries in a way that must be rejected.
const WRONG: usize = 5;
/// Percentage of checked deliveries that an operator unassigns.
const TAKEN_AWAY: usize = 15;

/// Percentage of carried deliveries that an operator has handed over to another courier.
const HANDED_OVER: usize = 20;
/// Longest head start of a change. It needs a read first, and would otherwise lose every race.
const LEAD_MS: usize = 40;

pub(super) fn let_in(crowd: &mut ClientSpawner<'_>, board: &SharedBoard) {
    // The first offer is ignored, so that even the shortest run contains an expired one.
    let is_first_offer = Arc::new(AtomicBool::new(true));
    for courier in crowd.scene.shop.couriers.clone() {
        let worker = crowd.worker(PACE);
        let phone = Phone {
            worker,
            courier,
            customer: crowd.worker(PACE),
            board: Arc::clone(board),
            at: json!({"lat": 43.55, "lng": -5.92}),
            old: None,
            ignored: None,
            is_first_offer: Arc::clone(&is_first_offer),
        };
        crowd.people.spawn(phone.run());
    }
}

struct Phone {
    worker: Worker,
    courier: Courier,
    /// Client for the requests of customers that race with the courier's.
    customer: Worker,
    board: SharedBoard,
    at: Value,
    /// An offer that has certainly ended: its order id and fencing token.
    old: Option<(String, u64)>,
    /// The offer that is being ignored until it expires: its order id and fencing token.
    ignored: Option<(String, u64)>,
    /// True until a courier has seen the first delivery offer of this run.
    is_first_offer: Arc<AtomicBool>,
}

impl Phone {
    async fn start_shift(&mut self) {
        let path = format!("/v1/delivery/{}/online", self.courier.courier_id);
        let shift = Request::put(path, &self.courier.token, json!({"online": true}));
        self.worker.prepare(&shift).await;
    }

    async fn run(mut self) -> Result<()> {
        self.start_shift().await;
        for look in 0_u64.. {
            if !self.worker.goes_on().await {
                break;
            }
            if look.is_multiple_of(PING_EVERY) {
                self.ping().await;
            }
            self.look().await;
        }
        Ok(())
    }

    /// Reports the courier's position. It is not recorded in the history, and its loss does no
    /// harm.
    async fn ping(&mut self) {
        let path = format!("/v1/delivery/{}/positions", self.courier.courier_id);
        let body = json!({"positions": [{"point": self.at}]});
        let request = Request::say(path, &self.courier.token, body);
        let (_, url) = self.worker.door();
        let _ = self.worker.scene.asker.send(&url, &request).await;
    }

    async fn look(&mut self) {
        let path = "/v1/delivery/assignments?read=linearizable";
        let request = Request::get(path, &self.courier.token);
        let courier = self.courier.courier_id.clone();
        let op = Op { f: "look", key: Some(&courier), value: Value::Null, request: &request };
        let CallResult::Yes { body } = self.worker.ask(op, carried).await else { return };
        if body["online"] == false {
            // A hand-over has ended it.
            self.start_shift().await;
        }
        for offer in body["offers"].as_array().into_iter().flatten() {
            self.answer(offer).await;
        }
        // The food of one order may not be ready yet, so try all deliveries.
        for delivery in body["deliveries"].as_array().into_iter().flatten() {
            self.carry(delivery).await;
        }
        if self.worker.random.below(100) < WRONG
            && let Some((order, fence)) = self.old.clone()
        {
            self.say("take", &order, fence, json!({"status": "accepted"})).await;
        }
    }

    async fn answer(&mut self, offer: &Value) {
        let (order, fence) = named(offer);
        let this = Some((order.clone(), fence));
        if self.ignored == this {
            return;
        }
        let is_first = self.is_first_offer.swap(false, Ordering::Relaxed);
        if is_first || self.worker.random.below(100) < IGNORES {
            self.ignored = this;
            return;
        }
        if self.worker.random.below(100) < DECLINES {
            if self.say("decline", &order, fence, json!({"status": "declined"})).await {
                self.old = Some((order, fence));
            }
        } else {
            self.say("take", &order, fence, json!({"status": "accepted"})).await;
        }
    }

    async fn carry(&mut self, delivery: &Value) {
        let (order, fence) = named(delivery);
        let wrong = self.worker.random.below(100) < WRONG;
        let stop = delivery["stops"].as_array().and_then(|stops| stops.last()).cloned();
        match delivery["state"].as_str().unwrap_or_default() {
            "assigned" | "at_store" if wrong => {
                // Not picked up yet, so this must be rejected.
                self.say("deliver", &order, fence, json!({"status": "delivered"})).await;
            }
            "assigned" if self.worker.random.below(100) < TAKEN_AWAY => {
                self.taken_away(delivery, "unassign", json!({})).await;
                self.old = Some((order.clone(), fence));
                self.say("pick_up", &order, fence, json!({"status": "picked_up"})).await;
                lock(&self.board).end_delivery();
            }
            "assigned" | "at_store" => {
                self.race("pick_up", &order, fence, "picked_up").await;
            }
            "picked_up" if self.worker.random.below(100) < HANDED_OVER => {
                let body = json!({"from": self.courier.courier_id, "place": self.at});
                self.taken_away(delivery, "hand-over", body).await;
                self.say("deliver", &order, fence, json!({"status": "delivered"})).await;
            }
            "picked_up" | "at_door" => {
                // The cluster checks the courier's position when an order is handed over.
                if let Some(stop) = stop {
                    self.at = stop["point"].clone();
                    self.ping().await;
                }
                if self.race("deliver", &order, fence, "delivered").await {
                    lock(&self.board).end_delivery();
                }
            }
            _ => {}
        }
    }

    /// Reports a step while the customer changes the door. Returns whether the step was accepted.
    async fn race(&mut self, f: &str, order: &str, fence: u64, status: &str) -> bool {
        let is_pickup = f == "pick_up";
        let door = lock(&self.board).door(order, is_pickup);
        let word = json!({"status": status});
        let step = report(&mut self.worker, &self.courier, f, (order, fence), word);
        let Some(door) = door.filter(|it| !(is_pickup && it.was_moved)) else { return step.await };
        let lead = Duration::from_millis(self.customer.random.below(LEAD_MS) as u64);
        let step = async {
            tokio::time::sleep(lead).await;
            step.await
        };
        let ((), is_done) = tokio::join!(door.change(&mut self.customer, is_pickup), step);
        door.read(&mut self.customer).await;
        is_done
    }

    /// Takes the delivery away as an operator. It is then offered with a new fencing token.
    async fn taken_away(&mut self, delivery: &Value, action: &str, mut body: Value) {
        let id = delivery["delivery_id"].as_str().unwrap_or_default();
        let path = format!("/v1/admin/delivery/{id}/{action}");
        let operator = self.worker.scene.shop.operator.clone();
        body["reason"] = json!("a flat tyre");
        let request = Request::say(path, &operator, body);
        let (order, fence) = named(delivery);
        let value = json!({"order": order, "courier": self.courier.courier_id, "fence": fence,
            "by": action});
        let shown = value.clone();
        let op = Op { f: "unassign", key: Some(&order), value, request: &request };
        self.worker.ask(op, |_| shown.clone()).await;
    }

    async fn say(&mut self, f: &str, order: &str, fence: u64, word: Value) -> bool {
        report(&mut self.worker, &self.courier, f, (order, fence), word).await
    }
}

/// Sends a status update once. Returns whether it was accepted. The next poll shows the effect of
/// an unknown result.
async fn report(
    worker: &mut Worker,
    courier: &Courier,
    f: &str,
    (order, fence): (&str, u64),
    mut word: Value,
) -> bool {
    let path = format!("/v1/delivery/{}/order/{order}/status", courier.courier_id);
    word["fence"] = json!(fence);
    let request = Request::patch(path, &courier.token, word);
    let value = json!({"order": order, "courier": courier.courier_id, "fence": fence});
    let op = Op { f, key: Some(order), value: value.clone(), request: &request };
    matches!(worker.ask(op, |_| value).await, CallResult::Yes { .. })
}

/// Order id and fencing token of a delivery.
fn named(delivery: &Value) -> (String, u64) {
    let order = delivery["order_id"].as_str().unwrap_or_default().to_owned();
    (order, delivery["fence"].as_u64().unwrap_or(0))
}

/// Extracts id, order, state, fencing token and door of each delivery in a courier's list.
fn carried(body: &Value) -> Value {
    let rows = body["deliveries"].as_array().into_iter().flatten();
    let rows = rows.map(|row| {
        let door = row["stops"].as_array().and_then(|stops| stops.last());
        json!({"delivery": row["delivery_id"], "order": row["order_id"], "state": row["state"],
            "fence": row["fence"], "door": door.map(|stop| &stop["door_note"])})
    });
    rows.collect()
}
