//! Tests that no delivery is stranded before its pick-up.

use super::town::{Town, away};
use crate::city::CitySetup;
use crate::http::HttpResponse;
use crate::people::{KITCHEN, TestCourier};
use api::codes::Code;
use api::wire::Time;
use domain::time::MINUTE_MS;
use node_process::clock;
use serde_json::{Value, json};

fn one_at_a_time() -> CitySetup {
    let tables = "[dispatch]\nmethod = \"one_at_a_time\"".to_owned();
    CitySetup { tables, ..CitySetup::default() }
}

/// Places an order whose food is ready. Returns its id.
async fn ready(town: &Town) -> String {
    let id = town.accepted(&town.kitchen, away(0.0, 600.0), 5).await;
    town.cooked(&town.kitchen, &id).await;
    id
}

async fn accepts(town: &Town, courier: &TestCourier, id: &str, within_s: i64) {
    town.offered(courier, id, within_s).await;
    town.says(courier, id, "accepted").await.ok(200);
}

async fn takes(town: &Town, courier: &TestCourier, id: &str) -> HttpResponse {
    town.by(&courier.person).post(&format!("/v1/delivery/me/order/{id}/take"), json!({})).await
}

async fn own(town: &Town, courier: &TestCourier, path: &str) -> Value {
    town.by(&courier.person).get(&format!("/v1/delivery/me/{path}")).await.ok(200)
}

async fn loss(town: &Town, courier: &TestCourier, id: &str) -> Value {
    own(town, courier, &format!("order/{id}/loss")).await
}

async fn holds(town: &Town, courier: &TestCourier, id: &str) -> bool {
    let work = town.work(courier).await;
    work["deliveries"].as_array().unwrap().iter().any(|it| it["order_id"] == id)
}

/// Number of deliveries that count as given back in a courier's score.
async fn marks(town: &Town, courier: &TestCourier) -> i64 {
    let quality = own(town, courier, "quality").await;
    let part = quality["parts"].as_array().unwrap().iter().find(|it| it["part"] == "given_back");
    part.unwrap()["count"].as_i64().unwrap()
}

async fn events(town: &Town, kind: &str) -> usize {
    let page = town.desk().get(&format!("/v1/events?after=0&types={kind}")).await.ok(200);
    page["events"].as_array().unwrap().len()
}

async fn minutes(town: &Town, count: u32) {
    for _ in 0..count {
        town.step(60).await;
    }
}

async fn missed_offers(town: &mut Town) {
    let near = town.courier("bicycle", KITCHEN).await;
    let id = ready(town).await;
    for fence in 1..=3 {
        assert_eq!(town.offered(&near, &id, 30).await["fence"], fence);
        town.step(31).await;
        assert_eq!(events(town, "delivery.courier_missing").await, 1);
    }
    // Everybody has a turn before the nearest courier is asked again, also beyond 7 km.
    let second = town.courier("bicycle", away(500.0, 0.0)).await;
    let far = town.courier("bicycle", away(-7_500.0, 0.0)).await;
    for courier in [&second, &far, &near, &second, &far] {
        town.offered(courier, &id, 30).await;
        town.step(31).await;
    }
    assert_eq!(town.says(&near, &id, "accepted").await.code(), Code::OfferClosed);
    town.says(&far, &id, "accepted").await.ok(200);
    assert_eq!(town.work(&far).await["deliveries"][0]["fence"], 8, "that of the missed offer");
    assert_eq!(marks(town, &near).await, 0);
}

#[test]
fn missed_offer_comes_again_in_turns_and_can_be_accepted_late() {
    Town::play(missed_offers);
}

#[test]
fn missed_offer_comes_again_without_the_planner() {
    Town::play_as(one_at_a_time(), missed_offers);
}

#[test]
fn refused_delivery_comes_again_after_minutes_or_in_a_new_shift_and_is_marked_once() {
    Town::play(async |town| {
        let courier = town.courier("bicycle", KITCHEN).await;
        let id = ready(town).await;
        town.offered(&courier, &id, 10).await;
        town.says(&courier, &id, "declined").await.ok(200);
        minutes(town, 2).await;
        assert_eq!(events(town, "delivery.offered").await, 1);
        accepts(town, &courier, &id, 70).await;
        town.says(&courier, &id, "dropped").await.ok(200);
        town.shift(&courier, json!({"online": false})).await.ok(200);
        town.step(1).await;
        town.shift(&courier, json!({"online": true})).await.ok(200);
        accepts(town, &courier, &id, 20).await;
        town.says(&courier, &id, "dropped").await.ok(200);
        assert_eq!(marks(town, &courier).await, 1);
    });
}

#[test]
fn delivery_that_was_missed_at_level_two_is_offered_again_after_the_upgrade() {
    let tables = "[upgrade]\nnewest_level = 2".to_owned();
    Town::play_as(CitySetup { tables, ..CitySetup::default() }, async |town| {
        let courier = town.courier("bicycle", KITCHEN).await;
        let id = ready(town).await;
        town.offered(&courier, &id, 10).await;
        minutes(town, 2).await;
        assert_eq!(events(town, "delivery.offered").await, 1);
        assert_eq!(own(town, &courier, "waiting").await["data"], json!([]));
        assert_eq!(takes(town, &courier, &id).await.code(), Code::FeatureWaits);
        town.city.stop_node(1).await;
        town.city.set_newest_level(1, None);
        town.city.start_all().await;
        town.desk().post("/v1/admin/cluster/level/raise", json!({"to": 3})).await.ok(200);
        accepts(town, &courier, &id, 60).await;
    });
}

#[test]
fn couriers_see_waiting_deliveries_that_fit_and_only_one_can_take_each() {
    Town::play(async |town| {
        let one = town.courier("bicycle", KITCHEN).await;
        let other = town.courier("bicycle", KITCHEN).await;
        let walker = town.courier("foot", away(-5_000.0, 0.0)).await;
        let id = town.accepted(&town.kitchen, away(0.0, 600.0), 14).await;
        let later = town.accepted(&town.kitchen, away(0.0, 600.0), 60).await;
        let list = own(town, &one, "waiting").await["data"].take();
        assert_eq!((&list[0]["order_id"], &list[1]), (&json!(id), &Value::Null), "{list}");
        assert!(list[0]["drop"]["label"].is_null() && list[0]["pay"].is_object(), "{list}");
        assert_eq!(own(town, &walker, "waiting").await["data"], json!([]));
        assert_eq!(takes(town, &walker, &id).await.code(), Code::NotOfferable);
        assert_eq!(takes(town, &one, &later).await.code(), Code::OfferClosed);

        let (first, second) = tokio::join!(takes(town, &one, &id), takes(town, &other, &id));
        let (winner, won, lost) = match holds(town, &one, &id).await {
            true => (&one, first, second),
            false => (&other, second, first),
        };
        won.ok(200);
        assert_eq!(lost.code(), Code::OfferClosed);
        takes(town, winner, &id).await.ok(200);
        assert_eq!(events(town, "delivery.assigned").await, 1);
    });
}

#[test]
fn end_of_a_shift_frees_food_unless_it_is_picked_up() {
    Town::play(async |town| {
        let leaver = town.courier("bicycle", KITCHEN).await;
        let id = ready(town).await;
        accepts(town, &leaver, &id, 10).await;
        let other = town.courier("bicycle", KITCHEN).await;
        town.shift(&leaver, json!({"online": false})).await.ok(200);
        accepts(town, &other, &id, 10).await;
        assert_eq!(loss(town, &leaver, &id).await["reason"], "shift_ended");
        assert_eq!(marks(town, &leaver).await, 1);
        town.says(&other, &id, "picked_up").await.ok(200);
        town.shift(&other, json!({"online": false})).await.ok(200);
        assert!(holds(town, &other, &id).await);
    });
}

#[test]
fn silence_frees_food_sooner_if_another_courier_is_idle_and_not_at_a_restart() {
    Town::play(async |town| {
        let quiet = town.courier("bicycle", KITCHEN).await;
        let id = ready(town).await;
        accepts(town, &quiet, &id, 10).await;
        town.says(&quiet, &id, "at_store").await.ok(200);
        town.set_silent(&quiet, true);
        minutes(town, 9).await;
        assert!(holds(town, &quiet, &id).await, "nobody else could take it");
        town.step(61).await;
        assert_eq!(loss(town, &quiet, &id).await["reason"], "silent");
        takes(town, &quiet, &id).await.ok(200);

        let other = town.courier("bicycle", away(500.0, 0.0)).await;
        minutes(town, 3).await;
        assert!(holds(town, &quiet, &id).await);
        town.offered(&other, &id, 40).await;
        assert_eq!(loss(town, &quiet, &id).await["may_take"], true);
        takes(town, &quiet, &id).await.ok(200);
        assert_eq!(town.work(&other).await["offers"], json!([]));

        minutes(town, 3).await;
        town.city.stop_node(1).await;
        town.city.start_all().await;
        minutes(town, 3).await;
        assert!(holds(town, &quiet, &id).await, "a new leader counts from its start");
        accepts(town, &other, &id, 180).await;
        assert_eq!(marks(town, &quiet).await, 0);
    });
}

#[test]
fn walker_keeps_a_delivery_while_coming_nearer_and_loses_it_by_standing_still() {
    Town::play(async |town| {
        let walker = town.courier("foot", away(2_800.0, 0.0)).await;
        let id = ready(town).await;
        accepts(town, &walker, &id, 10).await;
        town.heads_for(&walker, KITCHEN, 3.5);
        minutes(town, 39).await;
        town.heads_for(&walker, KITCHEN, 0.0);
        minutes(town, 7).await;
        assert!(holds(town, &walker, &id).await);
        minutes(town, 4).await;
        assert_eq!(loss(town, &walker, &id).await["reason"], "no_progress");
        assert_eq!(marks(town, &walker).await, 1);
    });
}

/// Lets the only courier wait at a late kitchen while another one has food ready.
async fn late_kitchen(town: &Town, reports: bool) {
    let courier = town.courier("bicycle", KITCHEN).await;
    let next_door = town.kitchen_at("Next Door", away(100.0, 0.0), 5).await;
    let late = town.accepted(&town.kitchen, away(0.0, 600.0), 5).await;
    accepts(town, &courier, &late, 300).await;
    town.says(&courier, &late, "at_store").await.ok(200);
    if reports {
        let path = format!("/v1/restaurant/{}/order/{late}/delay", town.kitchen.id);
        let delay = json!({"ready_at": Time(clock::now().plus_ms(25 * MINUTE_MS))});
        town.by(&town.kitchen.staff).post(&path, delay).await.ok(200);
    }
    minutes(town, if reports { 1 } else { 14 }).await;
    assert!(holds(town, &courier, &late).await, "freeing the courier would help nobody");

    let id = town.accepted(&next_door, away(500.0, 0.0), 5).await;
    town.cooked(&next_door, &id).await;
    accepts(town, &courier, &id, 10).await;
    town.step(1).await;
    assert_eq!(loss(town, &courier, &late).await["reason"], "kitchen_late");
    town.says(&courier, &id, "picked_up").await.ok(200);
    town.rides_to(&courier, away(500.0, 0.0), 15.0).await;
    town.says(&courier, &id, "delivered").await.ok(200);
    town.cooked(&town.kitchen, &late).await;
    accepts(town, &courier, &late, 30).await;
    assert_eq!(events(town, "delivery.unassigned").await, 1);
    assert_eq!(marks(town, &courier).await, 0);
}

#[test]
fn reported_delay_frees_the_courier_for_ready_food() {
    Town::play(async |town| late_kitchen(town, true).await);
}

#[test]
fn reported_delay_frees_the_courier_without_the_planner() {
    Town::play_as(one_at_a_time(), async |town| late_kitchen(town, true).await);
}

#[test]
fn overdue_food_frees_the_courier_for_ready_food() {
    Town::play(async |town| late_kitchen(town, false).await);
}

#[test]
fn order_without_couriers_alerts_operators_at_once_and_outlasts_its_promise() {
    Town::play(async |town| {
        let slow = town.kitchen_at("Slow Food", KITCHEN, 60).await;
        let id = town.accepted(&slow, away(0.0, 600.0), 5).await;
        minutes(town, 1).await;
        assert_eq!(events(town, "delivery.courier_missing").await, 1);
        town.step(60 * 60).await;
        assert_eq!(events(town, "order.cancelled").await, 0, "{}", town.status(&id).await);
        town.step(3 * 60 * 60).await;
        assert_eq!(events(town, "order.cancelled").await, 1);
        assert_eq!(events(town, "delivery.courier_missing").await, 1);
    });
}

#[test]
fn courier_cannot_take_their_own_order() {
    Town::play(async |town| {
        let courier = town.courier("bicycle", KITCHEN).await;
        // No offer comes without a fresh position.
        town.set_silent(&courier, true);
        town.step(30).await;
        let other = town.accepted(&town.kitchen, away(500.0, 0.0), 5).await;
        town.customer = courier.person.clone();
        let own = town.accepted(&town.kitchen, away(500.0, 0.0), 5).await;
        for (id, status) in [(own, 409), (other, 200)] {
            let path = format!("/v1/delivery/me/order/{id}/take");
            town.by(&courier.person).post(&path, json!({})).await.ok(status);
        }
    });
}
