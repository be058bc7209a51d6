//! Tests the arrival times of orders. A new city uses the preparation times that restaurants state,
//! and later those that it has learnt from finished orders.

use crate::city::{CitySetup, TestCity, until};
use crate::orders::walks::kitchen_says;
use crate::people::{DOOR, TestKitchen, TestPerson};
use domain::time::{MINUTE_MS, Timestamp};
use serde_json::{Value, json};

/// Number of finished orders from which nodes use learnt preparation times instead of the one that
/// the restaurant states.
const LEARNT_FROM: usize = 20;
/// Preparation time that the kitchen states. No test order takes nearly as long.
const STATED_MINUTES: i64 = 120;

fn basket(kitchen: &TestKitchen) -> Value {
    let lines = json!([{"dish_id": kitchen.ramen}]);
    json!({"restaurant_id": kitchen.id, "fulfilment": "pickup", "basket": lines})
}

fn for_cash(kitchen: &TestKitchen) -> Value {
    let mut order = basket(kitchen);
    order["payment"] = json!({"method": "cash"});
    order
}

fn minutes_between(from: &Value, to: &Value) -> i64 {
    let [from, to] = [from, to].map(|at| at.as_str().unwrap().parse::<Timestamp>().unwrap());
    to.ms_since(from) / MINUTE_MS
}

/// Returns the time window in which a new order is promised to arrive: its start in minutes after
/// the order was placed, and its length in minutes.
fn promised(placed: &Value) -> (i64, i64) {
    let (from, to) = (&placed["promised"]["from"], &placed["promised"]["to"]);
    (minutes_between(&placed["placed_at"], from), minutes_between(from, to))
}

/// Returns the earliest, likely and latest minutes until pickup that a node's list of restaurants
/// shows for its first row. `None` while the list has no such row.
async fn listed(city: &TestCity, node: usize) -> Option<[i64; 3]> {
    let path = format!("/restaurants?lat={}&lng={}&fulfilment=pickup", DOOR.0, DOOR.1);
    let row = city.at(node).get(&path).await.json()["data"][0].clone();
    let minutes = |name: &str| row[name].as_i64();
    Some([minutes("minutes_from")?, minutes("minutes")?, minutes("minutes_to")?])
}

async fn list_is_learnt(city: &TestCity, node: usize) {
    let [from, likely, to] = until("the list shows learnt times", async || {
        listed(city, node).await.filter(|[_, likely, _]| *likely < STATED_MINUTES)
    })
    .await;
    assert!(from <= likely && likely <= to && to - from >= 10, "{from} {likely} {to}");
}

/// Starts a city with a customer, and a restaurant that states a preparation time of two hours.
async fn slow_on_paper(setup: &CitySetup) -> (TestCity, TestKitchen, TestPerson) {
    let city = TestCity::start_as(setup).await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let mut profile = crate::people::profile("Casa Marisol");
    profile["preparation_minutes"] = STATED_MINUTES.into();
    city.by(1, &founder).put(&format!("/v1/restaurant/{}", kitchen.id), profile).await.ok(200);
    let ana = city.somebody().await;
    (city, kitchen, ana)
}

async fn finish_orders(city: &TestCity, kitchen: &TestKitchen) {
    let mut customer = city.somebody().await;
    for number in 1..=LEARNT_FROM {
        let api = city.by(1, &customer);
        let placed = api.post("/order", for_cash(kitchen)).await.ok(201);
        let id = placed["order_id"].as_str().unwrap();
        let pin = api.get(&format!("/v1/order/{id}")).await.ok(200)["pickup_pin"].clone();
        for status in ["accepted", "ready"] {
            kitchen_says(city, 1, kitchen, id, json!({"status": status})).await.ok(200);
        }
        let handed_over = json!({"status": "handed_over", "pin": pin});
        kitchen_says(city, 1, kitchen, id, handed_over).await.ok(200);
        // Many orders of one person in a short time would be held for a review.
        if number % 4 == 0 && number < LEARNT_FROM {
            customer = city.somebody().await;
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn new_orders_get_learnt_arrival_times_and_earlier_ones_keep_their_promised_time() {
    let (mut city, kitchen, ana) = slow_on_paper(&CitySetup::default().on_three_nodes()).await;
    let order = for_cash(&kitchen);
    let first = city.by(1, &ana).post_keyed("/order", "first", &order).await.ok(201);
    assert_eq!(promised(&first), (STATED_MINUTES, 10));
    let status = format!("/order/{}/status", first["order_id"].as_str().unwrap());
    let shown = city.by(1, &ana).get(&status).await.ok(200);
    assert_eq!((&shown["arrival"]["to"], shown.get("eta")), (&first["promised"]["to"], None));
    until("the list shows the stated time", async || {
        listed(&city, 1).await.filter(|minutes| *minutes == [120, 120, 130])
    })
    .await;

    finish_orders(&city, &kitchen).await;
    list_is_learnt(&city, 2).await;
    let second = city.by(2, &ana).post_keyed("/order", "second", &order).await.ok(201);
    let (starts, length) = promised(&second);
    assert!(starts < STATED_MINUTES / 2 && length >= 10, "{second}");
    let quote = city.by(2, &ana).post("/v1/quotes", basket(&kitchen)).await.ok(201);
    let quoted = minutes_between(&second["placed_at"], &quote["promised"]["from"]);
    assert!(quoted < STATED_MINUTES / 2, "{quote}");

    city.stop_node(3).await;
    city.start_node(3).await;
    let quote = city.by(3, &ana).at_once().post("/v1/quotes", basket(&kitchen)).await.ok(201);
    let quoted = minutes_between(&second["placed_at"], &quote["promised"]["from"]);
    assert!(quoted < STATED_MINUTES / 2, "a node that has just started: {quote}");
    list_is_learnt(&city, 3).await;
    for (key, placed) in [("first", &first), ("second", &second)] {
        assert_eq!(&city.by(3, &ana).post_keyed("/order", key, &order).await.ok(201), placed);
    }
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn order_at_feature_level_one_is_promised_the_restaurants_stated_time_not_a_learnt_one() {
    let tables = "[upgrade]\nnewest_level = 1\n".to_owned();
    let (city, kitchen, ana) = slow_on_paper(&CitySetup { tables, ..CitySetup::default() }).await;
    finish_orders(&city, &kitchen).await;
    list_is_learnt(&city, 2).await;
    let placed = city.by(2, &ana).post("/order", for_cash(&kitchen)).await.ok(201);
    assert_eq!(promised(&placed), (STATED_MINUTES, 10));
    city.end().await;
}
