//! Tests corrections of orders, messages, disruptions and remedies over HTTP.

mod changes;
mod disruptions;
mod messages;
mod remedies;
mod rules;
mod steps_back;

use crate::few_couriers::town::{Town, away, delivery_of, lasting, order_to};
use crate::http::Api;
use crate::people::{TestCourier, TestPerson};
use domain::time::MINUTE_MS;
use serde_json::{Value, json};

/// Time of the API that is these minutes after the start of this quarter of an hour.
fn in_minutes(minutes: i64) -> String {
    let now = node_process::clock::now();
    now.plus_ms(minutes * MINUTE_MS - now.0 % (15 * MINUTE_MS)).to_string()
}

impl Town {
    /// Body of a cash order for a door 1 km to the east.
    pub(crate) fn cash_order(&self) -> Value {
        let mut body = order_to(&self.kitchen, away(1_000.0, 0.0), 1);
        body["payment"] = json!({"method": "cash"});
        body
    }

    /// Places an order, which is cooked and which a courier accepts. Returns its id.
    pub(crate) async fn assigned(&self, courier: &TestCourier, body: Value) -> String {
        let (id, _) = self.places(body).await;
        self.assign(courier, &id).await;
        id
    }

    async fn assign(&self, courier: &TestCourier, id: &str) {
        self.kitchen_says(&self.kitchen, id, json!({"status": "accepted"})).await.ok(200);
        self.cooked(&self.kitchen, id).await;
        self.offered(courier, id, 60).await;
        self.reports(courier, id, "accepted").await;
    }

    pub(crate) async fn reports(&self, courier: &TestCourier, id: &str, steps: &str) {
        for step in steps.split(' ') {
            if step == "delivered" {
                let door = self.own_order(id).await["address"]["point"].take();
                self.heads_for(
                    courier,
                    (door["lat"].as_f64().unwrap(), door["lng"].as_f64().unwrap()),
                    30.0,
                );
                self.step(300).await;
            }
            self.says(courier, id, step).await.ok(200);
        }
    }

    pub(crate) async fn decides(&self, id: &str, action: &str, body: Value) {
        self.desk()
            .post(&format!("/v1/admin/delivery/{}/{action}", delivery_of(id)), body)
            .await
            .ok(200);
    }

    pub(crate) fn eater(&self) -> Api {
        self.by(&self.customer)
    }

    pub(crate) async fn own_order(&self, id: &str) -> Value {
        self.eater().get(&format!("/v1/order/{id}")).await.ok(200)
    }

    async fn staff(&self, role: &str) -> TestPerson {
        let person = lasting(&self.city, self.city.somebody().await);
        let path = format!("/v1/admin/roles/{}", person.account_id);
        self.desk().put(&path, json!({"role": role, "reason": "hired"})).await.ok(200);
        person
    }

    async fn has_need(&self, kind: &str) -> bool {
        self.step(5).await;
        let overview = self.desk().get("/v1/admin/overview").await.ok(200);
        overview["needs"].as_array().unwrap().iter().any(|it| it["kind"] == kind)
    }
}
