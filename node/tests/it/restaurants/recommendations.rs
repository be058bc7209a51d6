//! Tests dish recommendations, from a city without orders to the erasure of a customer.

use crate::city::{CitySetup, TestCity, until};
use crate::http::Api;
use crate::people::{DOOR, PASSWORD, TestKitchen, order};
use api::codes::Code;
use serde_json::{Value, json};
use std::time::Duration;

/// A restaurant with mains, sides and drinks. Each dish is titled by its `ref`.
struct Diner {
    kitchen: TestKitchen,
    staff: Api,
    dishes: Vec<Value>,
}

impl Diner {
    async fn open(city: &TestCity) -> Self {
        let founder = city.founder().await;
        let kitchen = city.kitchen(&founder, "Casa Marisol").await;
        let dish = |name: &str, price: u32, mut more: Value| {
            (more["ref"], more["title"]) = (json!(name), json!({"en": name}));
            more["price"] = json!(price);
            more
        };
        let category =
            |name: &str, refs: &[&str]| json!({"ref": name, "title": {"en": name}, "dishes": refs});
        let menu = json!({
            "categories": [category("mains", &["ramen", "curry", "secret"]),
                category("sides", &["gyoza", "rice"]), category("drinks", &["beer", "tea"])],
            "dishes": [
                dish("ramen", 1250, json!({"allergens": ["gluten"]})),
                dish("curry", 1100, json!({"allergens": ["nuts"]})),
                dish("secret", 900, json!({"hidden": true})),
                dish("gyoza", 590, json!({})),
                dish("rice", 300, json!({"no_allergens": true, "diet": ["vegan"]})),
                dish("beer", 350, json!({"alcohol": true})),
                dish("tea", 200, json!({"no_allergens": true,
                    "prices_by": [{"fulfilment": "pickup", "price": 150}]}))],
        });
        let put = json!({"items": [{"op": "put_menu", "restaurant_id": kitchen.id, "menu": menu}]});
        let answer = city.by(1, &founder).post("/v1/admin/bulk", put).await.ok(207);
        assert_eq!(answer["results"][0]["status"], 200, "{answer}");
        let menu = city.at(1).get(&format!("/v1/restaurants/{}/menu", kitchen.id)).await.ok(200);
        let dishes = menu["dishes"].as_array().unwrap().clone();
        Self { staff: city.by(1, &kitchen.staff), kitchen, dishes }
    }

    fn id(&self, name: &str) -> &str {
        self.dishes.iter().find(|it| it["ref"] == name).unwrap()["dish_id"].as_str().unwrap()
    }

    fn path(&self, query: &str) -> String {
        format!("/v1/restaurants/{}/recommendations?{query}", self.kitchen.id)
    }

    /// Places an order, waits until it is paid, and returns its id.
    async fn order(&self, customer: &Api, names: &[&str]) -> String {
        let mut wish = order(&self.kitchen, 1);
        wish["basket"] = names.iter().map(|name| json!({"dish_id": self.id(name)})).collect();
        let placed = customer.post("/v1/order", wish).await.json();
        let id = placed["order_id"].as_str().unwrap_or_else(|| panic!("{placed}")).to_owned();
        until("the order is placed", async || {
            let order = customer.get(&format!("/v1/order/{id}")).await.ok(200);
            (order["state"] == "placed").then_some(())
        })
        .await;
        id
    }
}

/// Returns the recommended titles, each with its reason unless that is `from_menu`.
async fn shown(api: &Api, path: &str) -> String {
    let answer = api.get(path).await.ok(200);
    let row = |it: &Value| format!("{}:{}", it["title"]["en"], it["reason"]);
    let rows: Vec<String> = answer["data"].as_array().unwrap().iter().map(row).collect();
    rows.join(" ").replace('"', "").replace(":from_menu", "")
}

fn home() -> String {
    format!("/v1/recommendations?lat={}&lng={}", DOOR.0, DOOR.1)
}

#[tokio::test(flavor = "multi_thread")]
async fn restaurant_without_orders_recommends_suitable_dishes_of_its_menu() {
    let city = TestCity::start().await;
    let (diner, guest) = (Diner::open(&city).await, city.at(2));
    let ramen = diner.id("ramen");
    for (query, expected) in [
        ("with=", "ramen gyoza tea curry rice"),
        (&format!("with={ramen}"), "tea gyoza rice curry"),
        (&format!("with=gone,{ramen},,{ramen}&limit=2"), "tea gyoza"),
        ("without=nuts", "ramen rice tea"),
        ("diet=vegan", "rice"),
    ] {
        assert_eq!(shown(&guest, &diner.path(query)).await, expected, "{query}");
    }
    assert_eq!(shown(&guest, &home()).await, "");
    assert_eq!(guest.get(&diner.path("without=cars")).await.code(), Code::ParamInvalid);
    let pickup = guest.get(&diner.path("fulfilment=pickup")).await.ok(200);
    assert_eq!(pickup["data"][2]["price"]["amount"], 150);

    let sold_out = json!({"lines": [{"ref": "tea", "state": "out_of_stock"}]});
    let stock = format!("/v1/restaurant/{}/stock", diner.kitchen.id);
    diner.staff.patch(&stock, sold_out).await.ok(207);
    assert_eq!(shown(&guest, &diner.path("")).await, "ramen gyoza curry rice");
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn recommendations_follow_orders_cancellations_and_erasure_at_each_node() {
    let setup = CitySetup::default();
    let mut city = TestCity::start_as(&setup.on_three_nodes()).await;
    let (diner, guest) = (Diner::open(&city).await, city.at(2));
    let (ana, ben) = (city.by(1, &city.somebody().await), city.by(1, &city.somebody().await));
    let with_curry = diner.path(&format!("with={}", diner.id("curry")));
    let first = diner.order(&ana, &["curry", "rice"]).await;
    assert_eq!(shown(&guest, &with_curry).await, "tea gyoza rice ramen", "one order is private");
    assert_eq!(shown(&ana, &home()).await, "curry:order_again rice:order_again");
    assert_eq!(shown(&ana, &diner.path("limit=1")).await, "curry:order_again");
    assert_eq!(shown(&ana, "/v1/recommendations?lat=44.5&lng=-5.9").await, "");
    assert_eq!(shown(&ben, &home()).await, "");

    diner.order(&ben, &["curry", "rice"]).await;
    let third = diner.order(&ben, &["curry"]).await;
    city.stop_node(3).await;
    city.start_node(3).await;
    until("the node has read the orders without a request", async || {
        let metrics = city.at(3).get("/metrics").await.text();
        let name = "fd_memory_bytes{part=\"recommendations\"} ";
        metrics.lines().find_map(|line| line.strip_prefix(name)).filter(|it| *it != "0").map(drop)
    })
    .await;
    for node in 1..=3 {
        assert_eq!(shown(&city.at(node), &with_curry).await, "rice:goes_well tea gyoza ramen");
        assert_eq!(shown(&city.at(node), &home()).await, "curry:popular");
    }
    let why = json!({"reason": "customer_changed_mind"});
    ben.post(&format!("/v1/order/{third}/cancel"), why.clone()).await.ok(200);
    assert_eq!(shown(&guest, &home()).await, "");
    let (first_dish, own) = (diner.path("limit=1"), "curry:order_again");
    assert_eq!(shown(&ben, &first_dish).await, own);
    let fourth = diner.order(&ben, &["ramen"]).await;
    assert_eq!(shown(&ben, &first_dish).await, "ramen:order_again");
    ben.post(&format!("/v1/order/{fourth}/cancel"), why).await.ok(200);
    assert_eq!(shown(&ben, &first_dish).await, own);

    setup.clock.forward(Duration::from_secs(360));
    until("the order has expired", async || {
        let order = ana.get(&format!("/v1/order/{first}")).await.ok(200);
        (order["state"] == "expired").then_some(())
    })
    .await;
    assert_eq!(shown(&city.at(1), &with_curry).await, "rice:goes_well tea gyoza ramen");
    ana.delete("/v1/me", json!({"password": PASSWORD})).await.ok(200);
    assert_eq!(shown(&guest, &with_curry).await, "tea gyoza rice ramen");
    city.end().await;
}
