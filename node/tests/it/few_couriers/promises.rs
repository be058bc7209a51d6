//! Tests that lists, promises and estimates follow the couriers on shift and their work.

use super::town::{Place, Town, away, minutes_until, order_to};
use crate::live::Stream;
use crate::people::{KITCHEN, TestCourier};
use futures_util::future::join_all;
use serde_json::{Value, json};

/// Likely minutes that the list shows for the restaurant. The search must show the same.
async fn listed(town: &Town, door: Place) -> f64 {
    let (api, place) = (town.desk(), format!("lat={}&lng={}", door.0, door.1));
    town.pass(10).await;
    crate::city::until("list and search show the same minutes", async || {
        let list = api.get(&format!("/v1/restaurants?{place}")).await.ok(200);
        let found = api.get(&format!("/v1/search?q=ramen&{place}")).await.json();
        let minutes = list["data"][0]["minutes"].as_f64();
        minutes.filter(|_| minutes == found["dishes"][0]["restaurant"]["minutes"].as_f64())
    })
    .await
}

async fn quote(town: &Town, door: Place, bowls: u32) -> Value {
    let order = order_to(&town.kitchen, door, bowls);
    let body = json!({"restaurant_id": order["restaurant_id"], "basket": order["basket"],
        "address": order["address"]});
    town.by(&town.customer).post("/v1/quotes", body).await.ok(201)
}

fn promised_by(answer: &Value) -> f64 {
    minutes_until(&answer["promised"]["to"])
}

/// Minutes until the likely arrival of an order, and its `waits_for`.
async fn expected(town: &Town, id: &str) -> (f64, Value) {
    let arrival = town.status(id).await["arrival"].take();
    (minutes_until(&arrival["likely"]), arrival["waits_for"].clone())
}

async fn accept(town: &Town, id: &str) {
    town.kitchen_says(&town.kitchen, id, json!({"status": "accepted"})).await.ok(200);
}

/// Places an order, which a courier at the restaurant picks up at once. Returns its id.
async fn picked_up(town: &Town, courier: &TestCourier, door: Place) -> String {
    let id = town.accepted(&town.kitchen, door, 5).await;
    town.cooked(&town.kitchen, &id).await;
    town.offered(courier, &id, 60).await;
    for step in ["accepted", "at_store", "picked_up"] {
        town.says(courier, &id, step).await.ok(200);
    }
    id
}

#[test]
fn times_are_longer_while_no_courier_is_on_shift_in_reach_or_large_enough() {
    Town::play(async |town| {
        let door = away(0.0, 1_000.0);
        let is_long = async |bowls| {
            let minutes = promised_by(&quote(town, door, bowls).await);
            assert!(!(35.0..50.0).contains(&minutes), "neither usual nor long: {minutes}");
            minutes > 35.0
        };
        assert!(is_long(1).await && listed(town, door).await > 40.0, "nobody is on shift");

        let courier = town.courier("bicycle", KITCHEN).await;
        assert!(!is_long(1).await && listed(town, door).await <= 20.0);
        assert!(is_long(20).await, "too much for a bicycle");
        town.set_silent(&courier, true);
        town.step(60).await;
        assert!(!is_long(1).await, "a position from a minute ago counts");
        town.step(130).await;
        assert!(is_long(1).await && listed(town, door).await > 40.0, "the courier is silent");

        for online in [false, true] {
            town.shift(&courier, json!({"online": online})).await.ok(200);
            assert_eq!(is_long(1).await, !online, "a new shift counts without a position");
        }
        let until = node_process::clock::now().plus_ms(20 * 60_000).to_string();
        town.shift(&courier, json!({"online": true, "until": until})).await.ok(200);
        town.set_silent(&courier, false);
        town.step(17 * 60).await;
        assert!(is_long(1).await, "the shift ends before the food is ready");
    });
}

#[test]
fn ready_food_without_a_courier_and_a_silent_courier_are_never_near() {
    Town::play(async |town| {
        let id = town.accepted(&town.kitchen, away(0.0, 300.0), 5).await;
        town.cooked(&town.kitchen, &id).await;
        town.step(10 * 60).await;
        let (minutes, waits_for) = expected(town, &id).await;
        assert!(minutes > 25.0 && waits_for == "courier", "{minutes} {waits_for}");
        let path = format!("/v1/order/{id}/stream?arrival=true");
        let mut stream = Stream::open(&town.by(&town.customer), &path).await;
        let sent = stream.until_event("arrival").await.pop().unwrap();
        assert_eq!(sent.data, town.status(&id).await["arrival"]);

        let courier = town.courier("bicycle", KITCHEN).await;
        town.offered(&courier, &id, 60).await;
        let (minutes, waits_for) = expected(town, &id).await;
        assert!((9.0..15.0).contains(&minutes) && waits_for == "courier", "{minutes} {waits_for}");
        for step in ["accepted", "at_store", "picked_up"] {
            town.says(&courier, &id, step).await.ok(200);
        }
        while stream.until_event("arrival").await.pop().unwrap().data["waits_for"] == "courier" {}

        town.set_silent(&courier, true);
        for _ in 0..4 {
            town.step(200).await;
            let (minutes, waits_for) = expected(town, &id).await;
            assert!(minutes > 8.0 && waits_for == "signal", "{minutes} {waits_for}");
        }
        town.set_silent(&courier, false);
        town.pass(10).await;
        let (minutes, waits_for) = expected(town, &id).await;
        assert!(minutes < 6.0 && waits_for.is_null(), "{minutes} {waits_for}");
    });
}

/// Places six orders at once for the only courier, and compares their times with the plan.
async fn six_orders_follow_the_plan(town: &Town) {
    let door = away(0.0, 1_000.0);
    let (old_quote, calm) = (quote(town, door, 1).await, listed(town, door).await);
    let orders = join_all((0..6).map(|_| town.places(order_to(&town.kitchen, door, 1)))).await;
    join_all(orders.iter().map(|(id, _)| accept(town, id))).await;
    assert!(listed(town, door).await > calm + 30.0);

    let plans = town.desk().get("/v1/admin/plans").await.ok(200);
    let stops = plans["data"][0]["stops"].as_array().unwrap_or_else(|| panic!("{plans}"));
    let drops = stops.iter().filter(|stop| stop["kind"] == "drop");
    let planned: Vec<f64> = drops.map(|stop| minutes_until(&stop["at"])).collect();
    let mut promised: Vec<f64> = orders.iter().map(|(_, placed)| promised_by(placed)).collect();
    let mut likely = join_all(orders.iter().map(async |(id, _)| expected(town, id).await.0)).await;
    promised.sort_by(f64::total_cmp);
    likely.sort_by(f64::total_cmp);
    let times = format!("planned {planned:?}, promised {promised:?}, likely {likely:?}");
    assert!(planned.len() == 6 && promised[0] < 35.0, "{times}");
    for ((planned, promised), likely) in planned.iter().zip(&promised).zip(&likely) {
        assert!(planned <= promised && (planned - likely).abs() < 5.0, "{times}");
    }

    let body = json!({"quote_id": old_quote["quote_id"], "payment": {"method": "cash"}});
    let (_, seventh) = town.places(body).await;
    assert!(promised_by(&old_quote) < 35.0 && promised_by(&seventh) > planned[5], "{seventh}");
}

#[test]
fn orders_placed_at_once_are_promised_their_places_in_the_queue() {
    Town::play(async |town| {
        town.courier("bicycle", KITCHEN).await;
        six_orders_follow_the_plan(town).await;
    });
}

#[test]
fn queue_and_missing_couriers_count_in_a_city_that_has_learnt_short_times() {
    Town::play(async |town| {
        let (courier, door) = (town.courier("bicycle", KITCHEN).await, away(0.0, 30.0));
        for _ in 0..22 {
            let id = picked_up(town, &courier, door).await;
            town.says(&courier, &id, "delivered").await.ok(200);
        }
        town.shift(&courier, json!({"online": false})).await.ok(200);
        assert!(listed(town, door).await > 30.0);
        town.shift(&courier, json!({"online": true})).await.ok(200);
        assert!(listed(town, door).await < 12.0, "the kitchen has never needed its 5 minutes");
        six_orders_follow_the_plan(town).await;
    });
}

#[test]
fn promise_and_estimate_follow_the_route_of_a_courier_on_foot() {
    Town::play(async |town| {
        let (courier, door) = (town.courier("foot", away(0.0, -2_200.0)).await, away(0.0, 2_990.0));
        let in_list = listed(town, door).await;
        let (id, placed) = town.places(order_to(&town.kitchen, door, 1)).await;
        accept(town, &id).await;
        town.offered(&courier, &id, 60).await;
        town.says(&courier, &id, "accepted").await.ok(200);
        town.heads_for(&courier, KITCHEN, 3.6);
        for walked in [0.0, 10.0] {
            let route = town.by(&courier.person).get("/v1/delivery/me/route").await.ok(200);
            let routed = minutes_until(&route["stops"][1]["at"]);
            let promised = minutes_until(&placed["promised"]["from"])..promised_by(&placed);
            assert!(routed > 80.0 && promised.contains(&routed), "{routed} {promised:?}");
            for minutes in [expected(town, &id).await.0, in_list - walked] {
                assert!((minutes - routed).abs() < 4.0, "{minutes} instead of {routed}");
            }
            for _ in 0..10 {
                town.step(60).await;
            }
        }
    });
}

#[test]
fn missed_offer_keeps_its_place_before_a_later_order() {
    Town::play(async |town| {
        let other = town.kitchen_at("Casa Nova", away(300.0, 0.0), 5).await;
        let courier = town.courier("bicycle", KITCHEN).await;
        let first = town.accepted(&town.kitchen, away(0.0, 1_000.0), 5).await;
        town.cooked(&town.kitchen, &first).await;
        let missed = town.offered(&courier, &first, 60).await;
        let later = town.accepted(&other, away(0.0, -1_500.0), 5).await;
        town.cooked(&other, &later).await;
        let next = town.within(90, "the courier is asked again", async || {
            let offer = town.work(&courier).await["offers"][0].clone();
            (offer.is_object() && offer["offer_id"] != missed["offer_id"]).then_some(offer)
        });
        assert_eq!(next.await["order_id"], first);
    });
}
