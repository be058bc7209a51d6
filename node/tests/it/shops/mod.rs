//! Tests a restaurant's own business over HTTP: couriers on request, telephone orders, own
//! deliveries and its page.

pub(crate) mod counterparts;
mod invoices;
mod lists;
mod mornings;
mod own;
mod phone;
mod requests;
mod standing;

use crate::city::CitySetup;
use crate::few_couriers::town::{Town, delivery_of};
use crate::http::{Api, HttpResponse};
use crate::people::{DOOR, TestCourier, point};
use crate::relay::{Relay, TOKEN};
use domain::calendar::LocalDate;
use node_process::clock;
use serde_json::{Value, json};

const PHONE: &str = "+34611222333";
const ZONE: &str = "Europe/Madrid";

fn with(mut body: Value, more: &Value) -> Value {
    body.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
    body
}

pub(crate) fn parcel(more: Value) -> Value {
    let address = json!({"point": point(DOOR), "lines": "Calle Oculta 7"});
    with(json!({"address": address, "recipient": "Rosalind Quill", "phone": PHONE}), &more)
}

/// Returns a standing delivery for each morning.
pub(crate) fn every_day(more: Value) -> Value {
    let days = api::shops::standing::DayOfWeek::ALL;
    with(parcel(json!({"days": days, "arrive_between": "07:00-08:00"})), &more)
}

/// Returns the local date in this many days.
fn day(days: i64) -> LocalDate {
    LocalDate::of_entry(clock::now(), ZONE).plus_days(days).unwrap()
}

/// Returns a window that opens and closes in these minutes.
fn window(from: i64, to: i64) -> Value {
    let [from, to] = [from, to].map(|it| clock::now().plus_ms(it * 60_000).to_string());
    json!({"from": from, "to": to})
}

fn rows(list: &Value) -> &[Value] {
    list.as_array().unwrap()
}

pub(crate) fn call(dish: &str, more: Value) -> Value {
    with(parcel(json!({"basket": [{"dish_id": dish}]})), &more)
}

fn id_of(order: &Value) -> &str {
    order["order_id"].as_str().unwrap()
}

/// Returns the route that the page of a link reads.
fn route_of(link: &Value) -> String {
    let (kind, rest) = link.as_str().unwrap().split_once("/app/").unwrap().1.split_at(1);
    format!("/v1/{}{rest}", if kind == "t" { "tracking" } else { "carrying" })
}

pub(crate) async fn town_with_relay() -> (Town, Relay) {
    let relay = Relay::start().await;
    let setup = CitySetup {
        tables: relay.tables(),
        files: vec![("token", TOKEN.to_owned())],
        ..CitySetup::default()
    };
    (Town::open(setup, 1).await, relay)
}

fn texts_to(relay: &Relay, phone: &str) -> Vec<String> {
    relay.taken().into_iter().filter(|it| it.to == phone).map(|it| it.text).collect()
}

impl Town {
    fn cook(&self) -> Api {
        self.by(&self.kitchen.staff)
    }

    fn at_shop(&self, rest: &str) -> String {
        format!("/v1/restaurant/{}/{rest}", self.kitchen.id)
    }

    async fn shop_posts(&self, rest: &str, body: Value) -> HttpResponse {
        self.cook().post(&self.at_shop(rest), body).await
    }

    async fn set_shop(&self, body: Value) -> Value {
        self.desk().patch(&self.at_shop("shop"), body).await.ok(200)
    }

    /// Agrees on 5.00 for each delivery, and on this credit.
    pub(crate) async fn agree(&self, credit_limit: i64) {
        let desk = self.by(&self.city.founder().await);
        let tariff = json!({"base": 500, "included_m": 0, "per_km": 0});
        let path = format!("/v1/admin/restaurant/{}/agreement", self.kitchen.id);
        desk.put(&path, json!({"tariff": tariff, "credit_limit": credit_limit})).await.ok(200);
    }

    /// Lets time pass until the clocks show this hour of a day.
    pub(crate) async fn wait_for(&self, date: LocalDate, hour: u16) {
        self.step(date.at_minute(hour * 60, ZONE).unwrap().ms_since(clock::now()) / 1_000 + 1)
            .await;
    }

    /// Lets a courier bring a delivery whose pickup is due, with a photo.
    pub(crate) async fn delivers_request(&self, courier: &TestCourier, id: &str) {
        self.within(60, "the search begins", async || {
            let own = self.cook().get(&self.at_shop(&format!("deliveries/{id}"))).await.ok(200);
            (own["delivery_state"] != "waiting").then_some(())
        })
        .await;
        // The planner may have asked this courier already.
        let offer = format!("/v1/admin/delivery/{}/offer", delivery_of(id));
        self.desk().post(&offer, json!({"courier_id": courier.courier_id})).await;
        for step in ["accepted", "picked_up"] {
            self.says(courier, id, step).await.ok(200);
        }
        crate::couriers::shows(&self.city, 1, courier, id, "photo").await.ok(200);
        self.says(courier, id, "delivered").await.ok(200);
    }

    async fn fetches(&self, courier: &TestCourier, id: &str) {
        self.offered(courier, id, 300).await;
        for step in ["accepted", "picked_up"] {
            self.says(courier, id, step).await.ok(200);
        }
    }

    pub(crate) async fn fails(&self, courier: &TestCourier, id: &str, reason: &str) {
        let path = format!("/delivery/me/order/{id}/status");
        self.by(&courier.person)
            .patch(&path, json!({"status": "failed", "reason": reason}))
            .await
            .ok(200);
        self.decides(id, "direct", json!({"to": "disposed", "reason": reason})).await;
    }
}
