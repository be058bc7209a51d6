//! Tasks of the desk, hand-overs and new meals.

use super::town::{Town, away, delivery_of, order_to};
use crate::http::HttpResponse;
use crate::people::{KITCHEN, TestCourier, point};
use api::codes::Code;
use serde_json::{Value, json};

/// Kind and cause of an order's task. Empty if it has none.
async fn task(town: &Town, id: &str) -> String {
    let Some(task) = town.task(id).await else { return String::new() };
    [&task["kind"], &task["detail"]].map(|it| it.as_str().unwrap_or("-")).join(" ")
}

async fn desk_does(town: &Town, id: &str, action: &str, body: Value) -> HttpResponse {
    town.desk().post(&format!("/v1/admin/delivery/{}/{action}", delivery_of(id)), body).await
}

async fn fits(town: &Town, id: &str) -> Vec<Value> {
    let path = format!("/v1/admin/delivery/{}/couriers", delivery_of(id));
    let list = town.desk().get(&path).await.ok(200);
    list["data"].as_array().unwrap().iter().map(|it| it["fit"].clone()).collect()
}

async fn fetches(town: &Town, courier: &TestCourier, id: &str) {
    town.cooked(&town.kitchen, id).await;
    town.offered(courier, id, 60).await;
    for status in ["accepted", "picked_up"] {
        town.says(courier, id, status).await.ok(200);
    }
}

/// Returns a courier at the restaurant, with an order for a door 1.5 km to the east.
async fn with_food(town: &Town) -> (TestCourier, String) {
    let courier = town.courier("bicycle", KITCHEN).await;
    let id = town.accepted(&town.kitchen, away(1_500.0, 0.0), 5).await;
    fetches(town, &courier, &id).await;
    (courier, id)
}

async fn earnings(town: &Town, courier: &TestCourier) -> Value {
    town.by(&courier.person).get("/v1/delivery/me/earnings").await.ok(200)
}

#[test]
fn task_names_why_an_order_has_no_courier_and_ends_with_its_cause() {
    Town::play(async |town| {
        let (id, _) = town.places(order_to(&town.kitchen, away(900.0, 0.0), 12)).await;
        assert_eq!(task(town, &id).await, "courier_missing nobody_on_shift");
        let word = json!({"status": "accepted", "ready_in_minutes": 40});
        town.kitchen_says(&town.kitchen, &id, word).await.ok(200);
        let walker = town.courier("foot", KITCHEN).await;
        assert_eq!(task(town, &id).await, "courier_missing too_large");
        let distant = town.courier("bicycle", away(0.0, -13_000.0)).await;
        assert_eq!(task(town, &id).await, "courier_missing too_far");
        assert_eq!(fits(town, &id).await, ["too_far", "too_large"]);
        for courier in [&walker, &distant] {
            town.shift(courier, json!({"online": false})).await.ok(200);
            town.set_silent(courier, true);
        }
        let near = town.courier("bicycle", KITCHEN).await;
        assert_eq!(task(town, &id).await, "");

        town.set_silent(&near, true);
        town.step(181).await;
        assert_eq!(task(town, &id).await, "courier_missing nobody_reachable");
        assert_eq!(fits(town, &id).await, ["unreachable", "off_shift", "off_shift"]);
        let counts = town.desk().get("/v1/admin/overview").await.ok(200)["counts"].take();
        assert_eq!([&counts["couriers_unreachable"], &counts["couriers_free_unreachable"]], [1, 1]);

        town.set_silent(&near, false);
        town.step(1).await;
        town.cooked(&town.kitchen, &id).await;
        town.offered(&near, &id, 30).await;
        assert_eq!(task(town, &id).await, "");
        town.pass(40).await;
        for _ in 0..15 {
            assert_eq!(task(town, &id).await, "courier_missing nobody_accepts");
            town.pass(10).await;
        }
        town.offered(&near, &id, 60).await;
        town.says(&near, &id, "accepted").await.ok(200);
        assert_eq!(task(town, &id).await, "");
        town.set_silent(&near, true);
        town.pass(190).await;
        assert!(task(town, &id).await.starts_with("courier_"), "silent before the pickup");
    });
}

#[test]
fn waiting_food_silence_before_the_pickup_and_bans_are_tasks() {
    Town::play(async |town| {
        // The last position is too old for an offer, but the courier is not silent yet.
        let courier = town.courier("bicycle", KITCHEN).await;
        town.set_silent(&courier, true);
        town.step(16).await;
        let id = town.accepted(&town.kitchen, away(900.0, 0.0), 5).await;
        town.cooked(&town.kitchen, &id).await;
        town.step(90).await;
        assert_eq!(task(town, &id).await, "");
        town.step(31).await;
        assert_eq!(task(town, &id).await, "courier_missing food_waits");

        town.set_silent(&courier, false);
        town.offered(&courier, &id, 30).await;
        town.says(&courier, &id, "accepted").await.ok(200);
        town.set_silent(&courier, true);
        town.step(181).await;
        assert_eq!(task(town, &id).await, "courier_silent before_pickup");
        town.says(&courier, &id, "picked_up").await.ok(200);
        assert_eq!(task(town, &id).await, "");

        let ban = json!({"courier_id": courier.courier_id, "reason": "theft"});
        town.desk().post("/v1/admin/bans", ban).await.ok(200);
        assert_eq!(task(town, &id).await, "courier_left banned");
        let (other, id) = with_food(town).await;
        let ban = json!({"account_id": other.person.account_id, "reason": "theft"});
        town.desk().post("/v1/admin/bans", ban).await.ok(200);
        assert_eq!(task(town, &id).await, "courier_left banned");
    });
}

#[test]
fn queued_food_is_a_task_only_once_its_promise_is_at_risk() {
    Town::play(async |town| {
        let (courier, carried) = with_food(town).await;
        town.rides_to(&courier, away(500.0, 0.0), 20.0).await;
        let queued = town.accepted(&town.kitchen, away(0.0, 900.0), 5).await;
        town.cooked(&town.kitchen, &queued).await;
        town.step(200).await;
        assert_eq!(task(town, &queued).await, "");
        town.step(40 * 60).await;
        assert_eq!(task(town, &queued).await, "courier_missing all_busy");
        town.shift(&courier, json!({"online": false})).await.ok(200);
        assert_eq!(task(town, &carried).await, "courier_left shift_ended");
    });
}

#[test]
fn food_of_a_silent_courier_is_handed_over_and_delivered() {
    Town::play(async |town| {
        let (first, id) = with_food(town).await;
        let (place, order) = (away(1_400.0, 0.0), format!("/v1/order/{id}"));
        town.rides_to(&first, place, 25.0).await;
        town.set_silent(&first, true);
        let second = town.courier("bicycle", away(1_400.0, 500.0)).await;
        town.step(170).await;
        assert_eq!(task(town, &id).await, "");
        town.step(11).await;
        assert_eq!(task(town, &id).await, "courier_silent with_food");
        assert_eq!(fits(town, &id).await, ["has_food", "free"]);

        for (wrong, code) in [
            (json!({"reason": "", "to": first.courier_id}), Code::NotOfferable),
            (json!({"reason": "", "from": second.courier_id}), Code::NotYours),
            (json!({"reason": "", "place": point((0.0, 0.0))}), Code::FieldInvalid),
        ] {
            assert_eq!(desk_does(town, &id, "hand-over", wrong).await.code(), code);
        }
        assert_eq!(town.work(&first).await["deliveries"][0]["state"], "picked_up");
        for _ in 0..2 {
            let body = json!({"reason": "flat tyre", "note": "At the fountain"});
            desk_does(town, &id, "hand-over", body).await.ok(200);
        }
        assert_eq!(town.says(&first, &id, "delivered").await.code(), Code::NotYours);
        assert_eq!(town.by(&first.person).get(&order).await.code(), Code::OrderUnknown);

        let offer = town.offered(&second, &id, 20).await;
        assert_eq!(offer["pickup"]["from_courier"], true);
        assert!(offer["pickup"]["label"].is_null() && offer["pickup"]["door_note"].is_null());
        town.says(&second, &id, "accepted").await.ok(200);
        assert_eq!(task(town, &id).await, "");
        let stop = town.work(&second).await["deliveries"][0]["stops"][0].take();
        assert_eq!(stop["door_note"], "At the fountain");
        assert!((stop["point"]["lng"].as_f64().unwrap() - place.1).abs() < 1e-4, "{stop}");
        let route = town.by(&second.person).get("/v1/delivery/me/route").await.ok(200);
        assert_eq!(route["stops"][0]["point"], stop["point"]);
        town.rides_to(&second, place, 20.0).await;
        town.pass(360).await;
        assert_eq!(task(town, &id).await, "hand_over_stuck -");
        let door = town.work(&second).await["deliveries"][0]["stops"][1].take();
        assert!(door.is_object() && door["recipient"].is_null(), "{door}");
        town.says(&second, &id, "picked_up").await.ok(200);
        assert!(town.work(&second).await["deliveries"][0]["stops"][0]["recipient"].is_string());
        town.says(&second, &id, "delivered").await.ok(200);
        assert_eq!(town.desk().get(&order).await.ok(200)["state"], "completed");
        assert_eq!(earnings(town, &second).await["balance"], offer["pay"]);
        let paid = earnings(town, &first).await["data"].take();
        assert_eq!(paid.as_array().unwrap().len(), 1, "{paid}");
        assert_eq!(paid[0]["parts"][0]["kind"], "call_out");
    });
}

#[test]
fn hand_over_makes_a_task_of_the_other_order_in_the_bag_and_says_why_it_is_refused() {
    Town::play(async |town| {
        let (courier, first) = with_food(town).await;
        let second = town.accepted(&town.kitchen, away(1_500.0, 100.0), 5).await;
        let early = desk_does(town, &second, "hand-over", json!({"reason": ""})).await.ok(409);
        assert!(early["detail"].as_str().unwrap().contains("`unassign`"), "{early}");
        town.cooked(&town.kitchen, &second).await;
        desk_does(town, &second, "offer", json!({"courier_id": courier.courier_id})).await.ok(200);
        for status in ["accepted", "picked_up"] {
            town.says(&courier, &second, status).await.ok(200);
        }
        desk_does(town, &first, "hand-over", json!({"reason": "fell"})).await.ok(200);
        town.step(1).await;
        assert_eq!(task(town, &second).await, "courier_left shift_ended");
        let body = json!({"reason": "", "to": courier.courier_id});
        assert_eq!(desk_does(town, &first, "hand-over", body).await.code(), Code::OutOfOrder);
    });
}

#[test]
fn kitchen_that_cooks_again_is_paid_twice_and_the_customer_pays_once() {
    Town::play(async |town| {
        let (courier, id) = with_food(town).await;
        let (kitchen, order) = (town.by(&town.kitchen.staff), format!("/v1/order/{id}"));
        let before = kitchen.get(&order).await.ok(200);
        for _ in 0..2 {
            let body = json!({"reason": "spilt", "pay_courier": false});
            desk_does(town, &id, "remake", body).await.ok(200);
        }
        let again = kitchen.get(&order).await.ok(200);
        assert_eq!(again["state"], "accepted");
        assert_ne!(again["ticket_id"], before["ticket_id"]);
        assert_eq!(town.says(&courier, &id, "delivered").await.code(), Code::NotYours);
        assert_eq!(earnings(town, &courier).await["data"], json!([]));
        town.pass(200).await;
        assert_eq!(task(town, &id).await, "kitchen_silent not_started");

        fetches(town, &courier, &id).await;
        town.rides_to(&courier, away(1_500.0, 0.0), 25.0).await;
        town.says(&courier, &id, "delivered").await.ok(200);
        let ended = town.desk().get(&order).await.ok(200);
        assert_eq!(ended["bill"]["customer_pays"], before["receipt"]["total"]);
        let path = format!("/v1/restaurant/{}/earnings", town.kitchen.id);
        let rows = town.desk().get(&path).await.ok(200)["data"].take();
        assert_eq!([&rows[0]["what"], &rows[1]["what"]], ["rescued", "order_ended"]);
        assert_eq!(rows[0]["amount"], rows[1]["amount"]);
    });
}

#[test]
fn hand_over_that_nobody_takes_ends_at_no_cost_to_customer_or_kitchen() {
    Town::play(async |town| {
        for customer_cancels in [true, false] {
            let (courier, id) = with_food(town).await;
            let order = format!("/v1/order/{id}");
            desk_does(town, &id, "hand-over", json!({"reason": "fell"})).await.ok(200);
            town.set_silent(&courier, true);
            assert_eq!(task(town, &id).await, "courier_missing nobody_on_shift");
            if customer_cancels {
                let body = json!({"reason": "too_slow"});
                town.by(&town.customer).post(&format!("{order}/cancel"), body).await.ok(200);
            } else {
                // The search outlasts the promise, however long that is.
                town.step(3 * 3_600).await;
            }
            let bill = town.desk().get(&order).await.ok(200)["bill"].take();
            assert_eq!(bill["customer_pays"]["amount"], 0, "{bill}");
            assert!(bill["fault"] == "platform" && bill["restaurant_paid"] == true, "{bill}");
        }
    });
}

#[test]
fn courier_who_takes_a_handed_over_order_back_is_paid_once() {
    Town::play(async |town| {
        let (courier, id) = with_food(town).await;
        town.rides_to(&courier, away(1_400.0, 0.0), 25.0).await;
        let mut pay = Value::Null;
        for _ in 0..2 {
            desk_does(town, &id, "hand-over", json!({"reason": "flat tyre"})).await.ok(200);
            assert_eq!(earnings(town, &courier).await["balance"]["amount"], 300);
            town.shift(&courier, json!({"online": true})).await.ok(200);
            pay = town.offered(&courier, &id, 60).await["pay"].take();
            for status in ["accepted", "picked_up"] {
                town.says(&courier, &id, status).await.ok(200);
            }
        }
        town.says(&courier, &id, "delivered").await.ok(200);
        assert_eq!(earnings(town, &courier).await["balance"], pay);
    });
}
