//! Tests reports, papers, payout runs and cash over HTTP. Prices include tax: 10 % for a meal, 21 %
//! for wine, the fees and the commission, none for bread. The commission is 20 %.

mod access;
mod cash;
mod connect;
mod counterparts;
mod day_start;
mod exports;
mod former_couriers;
mod gate;
mod guards;
mod invoice_details;
mod language_counterparts;
mod local_methods;
mod model;
mod outside;
mod reasons;
mod restores;
mod runs;
mod scripts;
mod sellers;
mod stripe_refunds;
mod uncollected;
mod week;

use crate::city::{CitySetup, TestCity, until};
use crate::http::{Api, HttpResponse};
use crate::orders::prices::put;
use crate::people::{TestCourier, TestKitchen, TestPerson, order, profile};
use serde_json::{Value, json};

const RUNS: &str = "/v1/admin/payout-runs";
/// Valid IBANs from the banks' own examples.
const IBANS: [&str; 3] =
    ["DE89370400440532013000", "ES9121000418450200051332", "PL61109010140000071219812874"];
const DISHES: [(&str, i64, &str); 3] =
    [("meal", 1_100, "food"), ("wine", 1_210, "standard"), ("bread", 1_000, "basic")];

fn cents(money: &Value) -> i64 {
    money["amount"].as_i64().unwrap_or_else(|| panic!("no amount: {money}"))
}

fn rows(list: &Value) -> &[Value] {
    list.as_array().unwrap_or_else(|| panic!("no list: {list}"))
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_else(|| panic!("no text: {value}"))
}

/// Counts the notices with these words that any node has sent.
async fn messages(city: &TestCity, words: &str) -> usize {
    let (founder, mut found) = (city.founder().await, std::collections::BTreeSet::new());
    for node in 1..=3 {
        let outbox = city.by(node, &founder).get("/v1/admin/notices/outbox").await.ok(200);
        let sent = rows(&outbox["messages"]).iter().filter(|it| text(&it["text"]).contains(words));
        found.extend(sent.map(|it| it["notice_id"].to_string()));
    }
    found.len()
}

/// A restaurant whose staff member is its owner.
struct Restaurant {
    kitchen: TestKitchen,
    menu: Value,
}

/// The people of a city in which restaurants sell the food, with their clients at one node.
struct Business {
    node: Api,
    desk: Api,
    customer: TestPerson,
    courier: TestCourier,
}

impl Business {
    /// Starts three nodes and one restaurant.
    async fn start(setup: &CitySetup) -> (TestCity, Self, Restaurant) {
        let city = TestCity::start_as(setup).await;
        let founder = city.founder().await;
        let business = Self::open(&city, &founder, city.somebody().await).await;
        let restaurant = business.restaurant(&city, &founder, "Casa Marisol").await;
        (city, business, restaurant)
    }

    async fn open(city: &TestCity, founder: &TestPerson, customer: TestPerson) -> Self {
        let (node, desk) = (city.at(1), city.by(1, founder));
        let classes = json!({"standard": 210_000, "food": 100_000, "basic": 0});
        put(&desk, "taxes", json!({"included": true, "classes": classes})).await.ok(200);
        put(&desk, "fees", json!({"service": 149})).await.ok(200);
        let business = Self { node, desk, customer, courier: city.courier(founder).await };
        business.set_seller("restaurant").await;
        business
    }

    async fn set_seller(&self, seller: &str) {
        let selling = json!({"seller": seller, "cash": true, "tax_invoices": true});
        put(&self.desk, "selling", selling).await.ok(200);
    }

    fn by(&self, person: &TestPerson) -> Api {
        self.node.with(&person.token)
    }

    async fn restaurant(&self, city: &TestCity, founder: &TestPerson, name: &str) -> Restaurant {
        let mut profile = profile(name);
        (profile["legal_name"], profile["vat_id"]) = (json!(name), json!("ESB12345674"));
        let kitchen = city.kitchen_with(founder, name, profile).await;
        let dishes = DISHES.map(|(name, price, class)| {
            json!({"ref": name, "title": {"en": name}, "price": price, "tax_class": class,
                "alcohol": false})
        });
        let all = json!({"ref": "all", "title": {"en": "All"}, "dishes": DISHES.map(|it| it.0)});
        let menu = json!({"dishes": dishes, "categories": [all]});
        let item = json!({"op": "put_menu", "restaurant_id": kitchen.id, "menu": menu});
        let answer = self.desk.post("/v1/admin/bulk", json!({"items": [item]})).await.ok(207);
        assert_eq!(answer["results"][0]["status"], 200, "{answer}");
        let owner = json!({"account_id": kitchen.staff.account_id, "role": "owner"});
        self.desk.post(&format!("/v1/restaurant/{}/staff", kitchen.id), owner).await.ok(200);
        let menu = self.get(&format!("/v1/restaurants/{}/menu", kitchen.id)).await;
        Restaurant { kitchen, menu }
    }

    /// Reads as the operator.
    async fn get(&self, path: &str) -> Value {
        self.desk.get(path).await.ok(200)
    }

    /// Orders dishes with these further fields, in cash unless they say otherwise.
    async fn order(&self, at: &Restaurant, basket: &[(&str, i64)], more: Value) -> HttpResponse {
        let line = |(name, quantity): &(&str, i64)| {
            let dish = rows(&at.menu["dishes"]).iter().find(|it| it["ref"] == *name).unwrap();
            json!({"dish_id": dish["dish_id"], "quantity": quantity})
        };
        let mut body = order(&at.kitchen, 1);
        (body["basket"], body["tip"]) = (basket.iter().map(line).collect(), json!(0));
        body["payment"] = json!({"method": "cash"});
        let fields = body.as_object_mut().unwrap();
        fields.extend(more.as_object().unwrap().clone());
        if fields.get("fulfilment").is_some_and(|it| it == "pickup") {
            fields.remove("address");
        }
        self.by(&self.customer).post("/order", body).await
    }

    /// Completes an order, waits for its payment, and returns its id.
    async fn sell(&self, at: &Restaurant, basket: &[(&str, i64)], more: Value) -> String {
        self.complete(at, self.accepted(at, basket, more).await).await
    }

    /// Places an order, has it accepted, and returns its id.
    async fn accepted(&self, at: &Restaurant, basket: &[(&str, i64)], more: Value) -> String {
        let id = text(&self.order(at, basket, more).await.ok(201)["order_id"]).to_owned();
        crate::orders::walks::state_is(&self.by(&self.customer), &id, "placed").await;
        let counter = format!("/restaurant/{}/order/{id}/status", at.kitchen.id);
        self.desk.patch(&counter, json!({"status": "accepted"})).await.ok(200);
        id
    }

    /// Completes an accepted order.
    async fn complete(&self, at: &Restaurant, id: String) -> String {
        let customer = self.by(&self.customer);
        let counter = format!("/restaurant/{}/order/{id}/status", at.kitchen.id);
        self.desk.patch(&counter, json!({"status": "ready"})).await.ok(200);
        let order = customer.get(&format!("/v1/order/{id}")).await.ok(200);
        if let Some(delivery) = self.get(&format!("/v1/order/{id}")).await["delivery_id"].as_str() {
            let courier = self.by(&self.courier.person);
            courier.put("/v1/delivery/me/online", json!({"online": true})).await.ok(200);
            let offer = json!({"courier_id": self.courier.courier_id});
            self.desk.post(&format!("/v1/admin/delivery/{delivery}/offer"), offer).await.ok(200);
            for status in ["accepted", "picked_up", "delivered"] {
                let path = format!("/delivery/me/order/{id}/status");
                courier.patch(&path, json!({"status": status})).await.ok(200);
            }
        } else {
            let word = json!({"status": "handed_over", "pin": order["pickup_pin"]});
            self.desk.patch(&counter, word).await.ok(200);
        }
        self.settled().await;
        id
    }

    /// Waits until the gateway has answered all requests about payments.
    async fn settled(&self) {
        until("the gateway has answered", async || {
            rows(&self.get("/v1/admin/payments/unsettled").await["data"]).is_empty().then_some(())
        })
        .await;
    }

    async fn refund(&self, id: &str, mut body: Value) -> Value {
        body["reason"] = json!("cold food");
        let (path, key) = (format!("/v1/admin/order/{id}/refund"), format!("{id} {body}"));
        let refund = self.desk.post_keyed(&path, &key, &body).await.ok(201);
        self.settled().await;
        refund
    }

    /// Returns the balance of a holder, with the ledger's sign.
    async fn balance(&self, holder: &str) -> i64 {
        let all = self.get("/v1/admin/balances").await;
        let row = rows(&all["data"]).iter().find(|row| row["holder"] == holder);
        row.map_or(0, |row| cents(&row["amount"]))
    }

    async fn set_bank(&self, owner: &str, holder: &str, iban: &str) -> HttpResponse {
        let path = format!("/v1/admin/payout-accounts/{owner}");
        self.desk.put(&path, json!({"holder": holder, "iban": iban})).await
    }

    /// Returns the request that confirms the preview with this query.
    async fn confirmation(&self, query: &str) -> Value {
        let seen = self.get(&format!("/v1/admin/payout-preview?{query}")).await;
        json!({"through": seen["through"], "upto": seen["upto"], "total": cents(&seen["total"]),
            "keep_cash": query.contains("keep_cash=true"), "by_hand": query.contains("by_hand=true"),
            "reason": "week 13"})
    }

    /// Makes a run, and returns its path.
    async fn run(&self, query: &str) -> String {
        let body = self.confirmation(query).await;
        let run = self.desk.post_keyed(RUNS, &body.to_string(), &body).await.ok(201);
        format!("{RUNS}/{}", text(&run["run_id"]))
    }

    async fn file(&self, run: &str, key: &str, again: bool) -> HttpResponse {
        self.desk.post_keyed(&format!("{run}/file"), key, &json!({"again": again})).await
    }

    /// Waits until the first payout of a run has a state, and returns it.
    async fn payout_is(&self, run: &str, state: &str) -> Value {
        until(state, async || {
            Some(self.get(run).await["payouts"][0].take()).filter(|it| it["state"] == state)
        })
        .await
    }

    /// Has a restaurant paid through the gateway. `onboard` enters its details there.
    async fn connect(&self, at: &Restaurant, onboard: impl FnOnce()) {
        let path = format!("/v1/restaurant/{}/payout-account/connect", at.kitchen.id);
        let (owner, check) = (self.by(&at.kitchen.staff), format!("{path}/check"));
        let link = owner.post(&path, json!({})).await.ok(200);
        assert!(text(&link["url"]).starts_with("https://connect.example/"), "{link}");
        // Coming back from the gateway's page proves nothing.
        assert_eq!(owner.post(&check, json!({})).await.ok(200)["way"], Value::Null);
        onboard();
        assert_eq!(owner.post(&check, json!({})).await.ok(200)["way"], "connect");
    }
}
