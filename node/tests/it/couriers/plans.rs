//! Tests dispatch that plans ahead. Every node must show the couriers' plans and routes, and why a
//! courier was chosen. Also tests a courier's setting to accept deliveries automatically.

use crate::city::{CitySetup, PATIENCE, TestCity, until};
use crate::live::Phone;
use crate::orders::walks::{kitchen_says, state_is};
use crate::people::{DOOR, KITCHEN, TestCourier, TestKitchen, TestPerson, order, point};
use api::codes::Code;
use serde_json::{Value, json};

/// Places an order that the kitchen accepts. Returns the ids of the order and its delivery.
async fn accepted(
    city: &TestCity,
    kitchen: &TestKitchen,
    ana: &TestPerson,
    minutes: u32,
) -> (String, String) {
    let placed = city.by(1, ana).post("/order", order(kitchen, 1)).await.ok(201);
    let id = placed["order_id"].as_str().unwrap().to_owned();
    state_is(&city.by(2, ana), &id, "placed").await;
    let word = json!({"status": "accepted", "ready_in_minutes": minutes});
    kitchen_says(city, 3, kitchen, &id, word).await.ok(200);
    let delivery = domain::ids::DeliveryId::of(id.parse().unwrap());
    (id, delivery.to_string())
}

/// Waits until the courier is offered an order, and accepts it.
async fn takes(city: &TestCity, courier: &TestCourier, id: &str) {
    let own = city.by(2, &courier.person);
    until("the courier is asked", async || {
        let work = own.get("/delivery/assignments").await.ok(200);
        (work["offers"][0]["order_id"] == id).then_some(())
    })
    .await;
    let path = format!("/delivery/me/order/{id}/status");
    own.patch(&path, json!({"status": "accepted"})).await.ok(200);
}

async fn why(city: &TestCity, node: usize, founder: &TestPerson, delivery: &str) -> Value {
    city.by(node, founder).get(&format!("/v1/admin/delivery/{delivery}/why")).await.ok(200)
}

fn field<'a>(stops: &'a Value, name: &str) -> Vec<&'a str> {
    stops.as_array().unwrap().iter().map(|stop| stop[name].as_str().unwrap()).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn every_node_shows_a_couriers_route_with_two_orders_and_why_the_courier_was_chosen() {
    let city = TestCity::start_three().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let (ana, courier) = (city.somebody().await, city.courier(&founder).await);
    let own = city.by(1, &courier.person);
    own.put("/v1/delivery/me/rules", json!({"auto_accept": true})).await.ok(200);
    assert_eq!(own.get("/v1/delivery/me").await.ok(200)["auto_accept"], true);
    assert_eq!(own.get("/v1/delivery/me/route").await.ok(200)["stops"], json!([]));
    let _rides = city.rides(1, &courier, KITCHEN);
    let (first, offered) = accepted(&city, &kitchen, &ana, 5).await;
    takes(&city, &courier, &first).await;
    let (_, joined) = accepted(&city, &kitchen, &ana, 2).await;
    until("the second order is added without an offer", async || {
        let work = own.get("/delivery/assignments").await.ok(200);
        assert_eq!(work["offers"], json!([]));
        (work["deliveries"].as_array().unwrap().len() == 2).then_some(())
    })
    .await;
    let path = format!("/v1/delivery/{}/route", courier.courier_id);
    for (node, reader) in [(1, &courier.person), (2, &founder), (3, &courier.person)] {
        let route = city.by(node, reader).get(&path).await.ok(200);
        assert_eq!(field(&route["stops"], "kind"), ["pickup", "pickup", "drop", "drop"]);
        assert_eq!(route["stops"][3]["point"], point(DOOR));
        assert_eq!(route["directions"]["routes"][0]["legs"].as_array().unwrap().len(), 4);
        for (delivery, source) in [(&offered, "offer"), (&joined, "join")] {
            let why = why(&city, node, &founder, delivery).await;
            assert_eq!(why["source"], source, "{why}");
            assert_eq!(why["candidates"][0]["courier_id"], courier.courier_id);
            assert_eq!(why["candidates"][0]["verdict"], "chosen");
        }
    }
    assert_eq!(city.by(1, &ana).get(&path).await.code(), Code::CourierUnknown);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn order_that_is_ready_much_later_is_planned_and_its_courier_is_told_where_to_wait() {
    let city = TestCity::start_three().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let (ana, courier) = (city.somebody().await, city.courier(&founder).await);
    let _rides = city.rides(1, &courier, DOOR);
    let (id, delivery) = accepted(&city, &kitchen, &ana, 25).await;
    for node in 1..=3 {
        let plan = until("the node shows the plan", async || {
            let plans = city.by(node, &founder).get("/v1/admin/plans").await.ok(200);
            Some(plans["data"][0].clone()).filter(|plan| plan["stops"][0]["order_id"] == id)
        })
        .await;
        assert_eq!(plan["courier_id"], courier.courier_id);
        assert_eq!(field(&plan["stops"], "commitment"), ["planned", "planned"]);
        let planned = until("the node explains the plan", async || {
            Some(why(&city, node, &founder, &delivery).await).filter(|why| why["source"] == "plan")
        });
        assert_eq!(planned.await["state"], "unassigned");
    }
    let own = city.by(1, &courier.person);
    assert_eq!(own.get("/v1/delivery/me/route").await.ok(200)["stops"], json!([]));
    let follower = city.leader().await % 3 + 1;
    let mut phone = Phone::open(&city, follower, &courier).await;
    let told = async {
        while phone.last()["wait_at"].is_null() {
            phone.next().await;
        }
    };
    // Waiting places are chosen once a minute, so one may have been missed.
    tokio::time::timeout(3 * PATIENCE, told).await.expect("a waiting place");
    assert_eq!(phone.last()["wait_at"]["label"], "Casa Marisol");
    assert_eq!(phone.last()["offers"], json!([]));
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn deliveries_are_still_offered_at_feature_level_one_and_with_one_at_a_time_dispatch() {
    let one_at_a_time = "[dispatch]\nmethod = \"one_at_a_time\"";
    for tables in ["[upgrade]\nnewest_level = 1", one_at_a_time] {
        let setup = CitySetup { tables: tables.to_owned(), ..CitySetup::default() };
        let city = TestCity::start_as(&setup).await;
        let founder = city.founder().await;
        let kitchen = city.kitchen(&founder, "Casa Marisol").await;
        let (ana, courier) = (city.somebody().await, city.courier(&founder).await);
        let _rides = city.rides(1, &courier, KITCHEN);
        for minutes in [5, 2] {
            let (id, delivery) = accepted(&city, &kitchen, &ana, minutes).await;
            takes(&city, &courier, &id).await;
            assert_eq!(why(&city, 1, &founder, &delivery).await["source"], "none");
        }
        if tables == one_at_a_time {
            let plans = city.by(2, &founder).get("/v1/admin/plans").await.ok(200);
            assert_eq!((&plans["available"], plans["note"].is_string()), (&json!(false), true));
        } else {
            let (own, rules) = (city.by(2, &courier.person), json!({"auto_accept": true}));
            assert_eq!(own.put("/v1/delivery/me/rules", rules).await.code(), Code::FeatureWaits);
        }
        city.end().await;
    }
}
