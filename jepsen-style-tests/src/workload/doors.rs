//! Changes of an order's door, and reads of it. Each change has a note of its own.

use super::worker::{Op, Worker};
use crate::http::Request;
use serde_json::{Value, json};

/// About 450 m, which a customer may not move the door after the pickup.
const FAR_DEGREES: f64 = 0.004;

/// An order with its first address.
#[derive(Clone, Debug)]
pub(super) struct OrderDoor {
    pub(super) order_id: String,
    /// Token of the customer.
    pub(super) customer: String,
    pub(super) address: Value,
    /// True once a far move was sent. There is only one, so it is certainly far.
    pub(super) was_moved: bool,
}

impl OrderDoor {
    /// Sends a change as the customer. Without `expected_total`, the price cannot change.
    pub(super) async fn change(&self, worker: &mut Worker, is_far: bool) {
        let note = format!("door {}-{}", worker.number, worker.random.below(1 << 30));
        let mut address = self.address.clone();
        let south = if is_far || self.was_moved { FAR_DEGREES } else { 0.000_1 };
        address["point"]["lat"] = json!(address["point"]["lat"].as_f64().map(|it| it - south));
        address["door_note"] = json!(note);
        let path = format!("/v1/order/{}", self.order_id);
        let request = Request::patch(path, &self.customer, json!({"address": address}));
        let value = json!({"door": note, "far": is_far});
        let op =
            Op { f: "change", key: Some(&self.order_id), value: value.clone(), request: &request };
        let node = worker.any_door();
        worker.ask_at(&node, op, |_| value).await;
    }

    /// Reads the door as the customer and as the desk. Couriers read it with their work.
    pub(super) async fn read(&self, worker: &mut Worker) {
        for token in [self.customer.clone(), worker.scene.shop.operator.clone()] {
            let request =
                Request::get(format!("/v1/order/{}?read=linearizable", self.order_id), &token);
            let op = Op {
                f: "door_read",
                key: Some(&self.order_id),
                value: Value::Null,
                request: &request,
            };
            let node = worker.any_door();
            worker.ask_at(&node, op, |order| json!({"door": order["address"]["door_note"]})).await;
        }
    }
}
