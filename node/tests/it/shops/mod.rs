//! Tests a restaurant's own business over HTTP: couriers on request, telephone orders, own
//! deliveries and its page.

mod counterparts;
mod own;
mod phone;
mod requests;

use crate::city::CitySetup;
use crate::few_couriers::town::Town;
use crate::http::{Api, HttpResponse};
use crate::people::{DOOR, TestCourier, point};
use crate::relay::{Relay, TOKEN};
use serde_json::{Value, json};

const PHONE: &str = "+34611222333";

fn with(mut body: Value, more: &Value) -> Value {
    body.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
    body
}

pub(crate) fn parcel(more: Value) -> Value {
    let address = json!({"point": point(DOOR), "lines": "Calle Oculta 7"});
    with(json!({"address": address, "recipient": "Rosalind Quill", "phone": PHONE}), &more)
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
