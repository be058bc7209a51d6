//! Tests the ways to phones in pockets: Web Push, Twilio, tracker apps and HTTPS.

mod counterparts;
mod failures;
pub(crate) mod fake_twilio;
mod trackers;
mod twilio;
mod undelivered;

use crate::city::{TestCity, until};
use crate::orders::walks::state_is;
use crate::people::{TestKitchen, TestPerson, order};
use serde_json::{Value, json};

/// Lets nodes push to this machine.
const PLAIN_PUSH: &str = "[webhooks]\nplain_on_loopback = true\n";

/// A city's operator, one restaurant and one customer.
struct Cast {
    founder: TestPerson,
    kitchen: TestKitchen,
    ana: TestPerson,
}

impl Cast {
    async fn of(city: &TestCity, restaurant: &str) -> Self {
        let founder = city.founder().await;
        let kitchen = city.kitchen(&founder, restaurant).await;
        Self { founder, kitchen, ana: city.somebody().await }
    }

    /// Places an order, and waits until it has reached the kitchen.
    async fn places(&self, city: &TestCity) -> String {
        let ana = city.by(city.running()[0], &self.ana);
        let placed = ana.post("/order", order(&self.kitchen, 1)).await.ok(201);
        let id = placed["order_id"].as_str().unwrap().to_owned();
        state_is(&ana, &id, "placed").await;
        id
    }

    /// Places an order that the kitchen answers. Its rejection is urgent, its acceptance is not.
    async fn answered(&self, city: &TestCity, status: &str) -> String {
        let id = self.places(city).await;
        let mut word = json!({"status": status});
        if status == "rejected" {
            word["reason"] = json!("busy");
        }
        let path = format!("/restaurant/{}/order/{id}/status", self.kitchen.id);
        city.by(city.running()[0], &self.kitchen.staff).patch(&path, word).await.ok(200);
        id
    }

    /// Waits until this number of stored messages has a state, and returns them.
    async fn notices(&self, city: &TestCity, state: &str, count: usize) -> Vec<Value> {
        let desk = city.by(city.running()[0], &self.founder);
        until(&format!("{count} messages are {state}"), async || {
            let page = desk.get(&format!("/v1/admin/notices?state={state}")).await.ok(200);
            page["data"].as_array().cloned().filter(|all| all.len() == count)
        })
        .await
    }

    /// Sends a test as the operator.
    async fn tests(&self, city: &TestCity, channel: &str, to: Option<&str>) -> Value {
        let desk = city.by(*city.running().last().unwrap(), &self.founder);
        desk.post("/v1/admin/notices/test", json!({"channel": channel, "to": to})).await.ok(200)
    }
}

/// Returns a subscription with valid keys, for a push service that does not decrypt.
pub(crate) async fn subscription_at(api: &crate::http::Api, endpoint: &str, app: &str) -> Value {
    // Any point of the curve will do.
    let key = api.get("/v1/city").await.ok(200)["push_key"].take();
    json!({"endpoint": endpoint, "keys": {"p256dh": key, "auth": "A".repeat(22)}, "app": app})
}
