//! Tests cold storage with real nodes.

mod answers;
mod bucket;
mod counterparts;
mod crowd;
mod doctor;
mod entered;
mod erasures;
mod faults;
mod pictures;
mod recalls;
mod reorders;
mod restores;
mod wrong_clock;
mod years;

use crate::city::{CitySetup, TestCity, until};
use crate::http::{Api, HttpResponse, send};
use crate::marks::files_in;
use crate::orders::walks::state_is;
use crate::people::{DOOR, TestCourier, TestKitchen, TestPerson, order, point};
use reqwest::Method;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use tempfile::TempDir;

pub(crate) const COLD: &str = "/v1/admin/cold";
const LIMITS: &str = "[limits]\nper_account = 1000000\nper_address = 1000000\n\
    logins_per_address = 100000\nlogins_per_account = 100000\n";

/// Creates the folders `to` and `copy`, and the settings of a city that uses the first.
fn folders() -> (TempDir, CitySetup) {
    let dir = tempfile::tempdir().unwrap();
    ["to", "copy"].iter().for_each(|name| std::fs::create_dir(dir.path().join(name)).unwrap());
    let tables = format!("[cold]\nto = {:?}\n", dir.path().join("to"));
    (dir, CitySetup { tables, ..CitySetup::default() })
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_else(|| panic!("no text: {value}"))
}

/// Reads all pages of a list. `path` must have a query.
pub(crate) async fn all_rows(by: &Api, path: &str) -> Vec<Value> {
    let (mut rows, mut cursor) = (Vec::new(), String::new());
    loop {
        let mut page = by.get(&format!("{path}{cursor}")).await.ok(200);
        rows.append(page["data"].as_array_mut().unwrap());
        let Some(next) = page["next_cursor"].as_str() else { return rows };
        cursor = format!("&cursor={next}");
    }
}

/// Asks for a run that moves everything.
pub(crate) async fn start_run(desk: &Api) {
    desk.post(&format!("{COLD}/run"), json!({"older_than_s": 0})).await.ok(200);
}

/// Waits until a run has finished or failed, and returns the status. The time limit is for each
/// batch, since a run may have hundreds.
pub(crate) async fn run_ends(desk: &Api) -> Value {
    let has_ended = |status: &Value| status["running"] == false || status["problem"].is_string();
    let mut known = desk.get(COLD).await.ok(200);
    while !has_ended(&known) {
        known = until("the run moves a batch or ends", async || {
            let status = desk.get(COLD).await.ok(200);
            (has_ended(&status) || status["bytes"] != known["bytes"]).then_some(status)
        })
        .await;
    }
    known
}

/// Moves everything, and returns the status.
pub(crate) async fn move_all(desk: &Api) -> Value {
    start_run(desk).await;
    let status = run_ends(desk).await;
    assert_eq!(status["problem"], Value::Null);
    status
}

/// Replaces each point that is not rounded to a square kilometre with the rounded one.
pub(crate) fn round_points(value: &mut Value) {
    match value {
        Value::Object(fields) => {
            for (name, field) in fields {
                match field.as_f64().filter(|_| name == "lat" || name == "lng") {
                    Some(degrees) => *field = json!(((degrees * 1e7).round() / 1e5).floor()),
                    None => round_points(field),
                }
            }
        }
        Value::Array(items) => items.iter_mut().for_each(round_points),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

fn jpeg(shade: u8) -> Vec<u8> {
    let picture = image::RgbImage::from_fn(400, 60, |x, y| image::Rgb([x as u8, y as u8, shade]));
    let mut bytes = Vec::new();
    image::codecs::jpeg::JpegEncoder::new(&mut bytes).encode_image(&picture).unwrap();
    bytes
}

async fn upload(by: &Api, path: &str, shade: u8) -> HttpResponse {
    send(by.request(Method::POST, path).header("content-type", "image/jpeg").body(jpeg(shade)))
        .await
}

/// A city with one restaurant, one courier and one customer.
struct Shop {
    city: TestCity,
    founder: TestPerson,
    kitchen: TestKitchen,
    courier: TestCourier,
    ana: TestPerson,
}

impl Shop {
    /// Starts a city of 1 or 3 nodes.
    async fn open(mut setup: CitySetup, nodes: usize) -> Self {
        setup.tables.insert_str(0, LIMITS);
        let city = TestCity::prepare(&setup);
        let mut city = if nodes == 1 { city.only_first() } else { city };
        city.start_all().await;
        let founder = city.founder().await;
        let (desk, rules) = (city.by(1, &founder), "/v1/admin/fraud/rules");
        let mut set = desk.get(rules).await.ok(200)["set"].take();
        set["mode"] = json!("shadow");
        send(desk.request(Method::PUT, rules).header("If-Match", "\"0\"").json(&set)).await.ok(200);
        let kitchen = city.kitchen(&founder, "Casa Marisol").await;
        let (courier, ana) = (city.courier(&founder).await, city.somebody().await);
        Self { city, founder, kitchen, courier, ana }
    }

    fn by(&self, person: &TestPerson) -> Api {
        self.city.by(self.city.running()[0], person)
    }

    fn desk(&self) -> Api {
        self.by(&self.founder)
    }

    /// Body of an order with texts that no table may have.
    fn order_body(&self) -> Value {
        let mut body = order(&self.kitchen, 2);
        body["address"] = json!({"point": point(DOOR), "lines": "Planted Street 7"});
        body["note"] = json!("planted note");
        body
    }

    /// Delivers an order with a photo. `key` is its idempotency key.
    async fn deliver(&self, customer: &TestPerson, key: &str, body: &Value) -> String {
        let (own, desk, courier) = (self.by(customer), self.desk(), self.by(&self.courier.person));
        let id = text(&own.post_keyed("/order", key, body).await.ok(201)["order_id"]).to_owned();
        state_is(&own, &id, "placed").await;
        for status in ["accepted", "ready"] {
            let path = format!("/restaurant/{}/order/{id}/status", self.kitchen.id);
            desk.patch(&path, json!({"status": status})).await.ok(200);
        }
        let offer =
            format!("/v1/admin/delivery/{}/offer", crate::few_couriers::town::delivery_of(&id));
        desk.post(&offer, json!({"courier_id": self.courier.courier_id})).await.ok(200);
        for status in ["accepted", "picked_up", "delivered"] {
            if status == "delivered" {
                let proof = format!("/v1/delivery/me/order/{id}/proof?kind=photo");
                upload(&courier, &proof, 90).await.ok(200);
            }
            let path = format!("/delivery/me/order/{id}/status");
            courier.patch(&path, json!({"status": status})).await.ok(200);
        }
        self.settled().await;
        id
    }

    /// Waits until the gateway has answered all requests.
    async fn settled(&self) {
        until("the gateway has answered", async || {
            let open = self.desk().get("/v1/admin/payments/unsettled").await.ok(200);
            (open["data"] == json!([])).then_some(())
        })
        .await;
    }

    async fn refund(&self, id: &str, key: &str) -> HttpResponse {
        let body = json!({"amount": 300, "fault": "restaurant", "reason": "planted reason"});
        let answer =
            self.desk().post_keyed(&format!("/v1/admin/order/{id}/refund"), key, &body).await;
        self.settled().await;
        answer
    }

    /// Returns the kinds of an order's ledger entries.
    async fn booked(&self, id: &str) -> String {
        let entries = all_rows(&self.desk(), &format!("/v1/admin/ledger?order_id={id}")).await;
        Vec::from_iter(entries.iter().map(|entry| text(&entry["what"]))).join(" ")
    }

    /// Returns all orders and ledger entries, with rounded doors.
    async fn history(&self) -> Value {
        history(&self.desk()).await
    }

    /// Waits until all running nodes report the same hash of their data at one log index.
    async fn hashes_agree(&self) {
        until("the nodes have the same data", async || {
            let mut seen = BTreeMap::new();
            for node in self.city.running() {
                let found = self.city.by(node, &self.founder).get("/v1/admin/cluster/hash").await;
                let mut found = found.ok(200);
                let (index, hash) = (found["applied"].to_string(), found["hash"].take());
                assert_eq!(*seen.entry(index).or_insert(hash.clone()), hash);
            }
            (seen.len() == 1).then_some(())
        })
        .await;
    }

    /// Runs `fdctl` as the founder. Returns its output, followed by its messages if it fails.
    async fn fdctl(&self, words: &[&str]) -> Result<String, String> {
        crate::fdctl::with_words(&self.city, &self.founder, words).await
    }
}

/// Returns all orders and ledger entries that an operator sees, with rounded doors.
pub(crate) async fn history(desk: &Api) -> Value {
    let orders = all_rows(desk, "/v1/admin/orders?limit=100").await;
    let mut all = json!([orders, all_rows(desk, "/v1/admin/ledger?limit=150").await]);
    round_points(&mut all);
    all
}
