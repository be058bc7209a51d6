//! Tests what customers and kitchens are told while couriers are short, and who pays for it.

use super::town::{Town, away, minutes_until, order_to};
use crate::http::HttpResponse;
use crate::orders::prices::put;
use crate::people::{KITCHEN, TestCourier};
use domain::time::{MINUTE_MS, Timestamp};
use node_process::clock;
use serde_json::{Value, json};

fn ramen(town: &Town, bowls: u32) -> Value {
    order_to(&town.kitchen, away(1_000.0, 0.0), bowls)
}

fn with(mut body: Value, name: &str, value: Value) -> Value {
    body[name] = value;
    body
}

async fn quote(town: &Town, order: &Value) -> HttpResponse {
    let kept = ["restaurant_id", "basket", "address", "when", "fulfilment"];
    let mut body = order.clone();
    body.as_object_mut().unwrap().retain(|name, _| kept.contains(&name.as_str()));
    town.by(&town.customer).post("/v1/quotes", body).await
}

/// Reads a route for the door of [`ramen`]. The path ends with `?` or `&`.
async fn browse(town: &Town, path: &str) -> Value {
    let (lat, lng) = away(1_000.0, 0.0);
    town.by(&town.customer).get(&format!("/v1/{path}lat={lat}&lng={lng}")).await.ok(200)
}

/// Checks the shortage in the list, the search and the restaurant.
async fn all_show(town: &Town, expected: Value) {
    town.pass(20).await;
    let restaurant = format!("restaurants/{}?", town.kitchen.id);
    for (path, row) in [
        ("restaurants?", "/data/0"),
        ("search?q=ramen&", "/dishes/0/restaurant"),
        (&*restaurant, ""),
    ] {
        let answer = browse(town, path).await;
        assert_eq!(answer.pointer(row).unwrap()["courier_shortage"], expected, "{path}");
    }
}

/// Minutes until each free slot.
async fn slots(town: &Town, fulfilment: &str) -> Vec<f64> {
    let path = format!("restaurants/{}/slots?fulfilment={fulfilment}&", town.kitchen.id);
    let answer = browse(town, &path).await;
    let all =
        answer["days"].as_array().unwrap().iter().flat_map(|day| day["slots"].as_array().unwrap());
    all.map(|slot| minutes_until(&slot["from"])).collect()
}

async fn ticket(town: &Town) -> Value {
    let path = format!("/restaurant/{}/orders", town.kitchen.id);
    town.by(&town.kitchen.staff).get(&path).await.ok(200)["data"][0].take()
}

/// Turns the setting on, and limits couriers on foot to 500 metres.
async fn refuse(town: &Town) {
    let mut terms = town.desk().get("/v1/admin/dispatch").await.ok(200)["now"].take();
    terms["refuse_without_courier"] = json!(true);
    terms["foot"]["to_door_m"] = json!(500);
    put(&town.desk(), "dispatch", terms).await.ok(200);
}

async fn refused(town: &Town, order: Value, why: &str) -> Value {
    let problem = town.by(&town.customer).post("/order", order).await.ok(409);
    assert!(problem["code"] == "no_courier" && problem["why"] == why, "{problem}");
    problem
}

#[test]
fn everybody_is_warned_until_a_courier_starts_a_shift() {
    Town::play(async |town| {
        let nobody = json!({"why": "nobody", "refused": false});
        all_show(town, nobody.clone()).await;
        assert_eq!(quote(town, &ramen(town, 1)).await.ok(201)["courier_shortage"], nobody);
        let tomorrow = clock::now().plus_ms(domain::time::DAY_MS);
        for query in ["fulfilment=pickup".to_owned(), format!("at={tomorrow}")] {
            let row = browse(town, &format!("restaurants?{query}&")).await["data"][0].take();
            assert!(row["open"] == true && row["courier_shortage"].is_null(), "{row}");
        }
        let later = slots(town, "delivery").await;
        assert!(later[0] > 75.0 && later.iter().any(|it| (1_430.0..1_450.0).contains(it)));
        assert!(slots(town, "pickup").await[0] <= 45.0);
        town.places(ramen(town, 1)).await;
        assert_eq!(ticket(town).await["lacks_courier"], true);

        town.courier("bicycle", KITCHEN).await;
        all_show(town, Value::Null).await;
        assert!(slots(town, "delivery").await[0] <= 45.0);
        let ticket = ticket(town).await;
        assert!(ticket["lacks_courier"].is_null());
        assert!(minutes_until(&ticket["courier_expected_at"]) < 12.0, "{ticket}");
    });
}

#[test]
fn setting_refuses_only_new_deliveries_that_nobody_can_bring() {
    Town::play(async |town| {
        let (ana, body) = (town.by(&town.customer), ramen(town, 1));
        let early = ana.post_keyed("/order", "early order", &body).await.ok(201);
        let quoted = quote(town, &body).await.ok(201);
        refuse(town).await;
        all_show(town, json!({"why": "nobody", "refused": true})).await;
        assert_eq!(quote(town, &body).await.ok(409)["code"], "no_courier");
        let by_quote = json!({"quote_id": quoted["quote_id"], "payment": body["payment"]});
        refused(town, by_quote.clone(), "nobody").await;
        let slot = refused(town, body.clone(), "nobody").await["slots"][0].take();
        assert_eq!(ana.get("/v1/orders").await.ok(200)["data"].as_array().unwrap().len(), 1);
        assert_eq!(ana.post_keyed("/order", "early order", &body).await.ok(201), early);
        assert_eq!(quote(town, &ramen(town, 0)).await.status, 422, "other errors come first");
        town.places(with(body.clone(), "when", json!({"slot": slot}))).await;
        let pickup = with(body.clone(), "fulfilment", json!("pickup"));
        town.places(with(pickup, "address", Value::Null)).await;

        town.courier("foot", KITCHEN).await;
        all_show(town, json!({"why": "too_far", "refused": true})).await;
        refused(town, body, "too_far").await;
        town.courier("bicycle", KITCHEN).await;
        refused(town, ramen(town, 20), "too_large").await;

        // A restarted node has no positions.
        town.city.stop_node(1).await;
        town.city.start_node(1).await;
        town.places(by_quote).await;
    });
}

#[test]
fn slots_follow_the_end_of_a_shift_and_the_queue() {
    Town::play(async |town| {
        let carl = town.courier("bicycle", KITCHEN).await;
        let until = clock::now().plus_ms(130 * domain::time::MINUTE_MS).to_string();
        town.shift(&carl, json!({"online": true, "until": until})).await.ok(200);
        let free = slots(town, "delivery").await;
        assert!(free[0] <= 45.0 && !free.iter().any(|it| (140.0..180.0).contains(it)), "{free:?}");
        for north_m in [2_500.0, -2_500.0, 2_400.0, -2_400.0] {
            town.places(order_to(&town.kitchen, away(0.0, north_m), 12)).await;
        }
        let left = slots(town, "delivery").await;
        assert!(left.len() < free.len() && left.last() > Some(&1_440.0), "{left:?}");
        assert!(quote(town, &ramen(town, 12)).await.ok(201)["courier_shortage"].is_object());
    });
}

#[test]
fn platform_pays_for_an_order_that_waited_for_a_courier() {
    Town::play(async |town| {
        let carl = town.courier("bicycle", KITCHEN).await;
        let (first, _) = town.places(ramen(town, 1)).await;
        let (second, _) = town.places(ramen(town, 1)).await;
        town.shift(&carl, json!({"online": false})).await.ok(200);
        for (id, status) in [(&first, "accepted"), (&second, "accepted"), (&second, "preparing")] {
            town.kitchen_says(&town.kitchen, id, json!({"status": status})).await.ok(200);
        }
        town.cooked(&town.kitchen, &first).await;
        let warned = town.accepted(&town.kitchen, away(1_000.0, 0.0), 5).await;
        town.cooked(&town.kitchen, &warned).await;
        let cancel = async |id: &str| {
            let (ana, path) = (town.by(&town.customer), format!("/v1/order/{id}"));
            assert_eq!(town.status(id).await["overdue"], true);
            ana.post(&format!("{path}/cancel"), json!({"reason": "too_slow"})).await.ok(200);
            let bill = ana.get(&path).await.ok(200)["bill"].take();
            assert!(bill["fault"] == "platform" && bill["restaurant_paid"] == true, "{bill}");
            assert_eq!(bill["customer_pays"]["amount"], 0);
        };
        let status = town.status(&first).await;
        assert_eq!(status["arrival"]["waits_for"], "courier");
        assert_eq!(status["overdue_at"], status["promised"]["to"]);
        town.step(34 * 60).await;
        cancel(&first).await;
        cancel(&warned).await;

        // The kitchen reports the other food only when a courier has come at last.
        town.step(12 * 60).await;
        town.shift(&carl, json!({"online": true})).await.ok(200);
        town.offered(&carl, &second, 180).await;
        for step in ["accepted", "at_store"] {
            town.says(&carl, &second, step).await.ok(200);
        }
        town.kitchen_says(&town.kitchen, &second, json!({"status": "ready"})).await.ok(200);
        cancel(&second).await;
    });
}

fn in_minutes(minutes: i64) -> String {
    Timestamp((clock::now().0 / MINUTE_MS + minutes) * MINUTE_MS).to_string()
}

#[test]
fn slot_needs_a_courier_who_reaches_the_door_within_it() {
    Town::play(async |town| {
        town.courier("foot", KITCHEN).await;
        let slot = |minutes, metres| {
            with(
                order_to(&town.kitchen, away(metres, 0.0), 1),
                "when",
                json!({"slot": in_minutes(minutes)}),
            )
        };
        let is_short =
            async |order| quote(town, &order).await.ok(201)["courier_shortage"].is_object();
        assert!(!is_short(slot(60, 300.0)).await);
        assert!(is_short(slot(60, 3_000.0)).await, "the walk takes 50 minutes");
        for _ in 0..4 {
            town.places(slot(150, 1_000.0)).await;
        }
        assert!(is_short(slot(150, 1_000.0)).await, "the courier is booked");
    });
}

#[test]
fn next_shift_extends_the_current_one_and_never_lengthens_a_promise() {
    Town::play(async |town| {
        let announce = async |courier: &TestCourier, minutes| {
            let shift = json!({"from": in_minutes(minutes), "until": in_minutes(240)});
            town.by(&courier.person).put("/v1/delivery/me/shift/next", shift).await.ok(200);
        };
        let (first, later) =
            (town.courier("car", KITCHEN).await, town.courier("car", KITCHEN).await);
        town.shift(&later, json!({"online": false})).await.ok(200);
        town.shift(&first, json!({"online": true, "until": in_minutes(30)})).await.ok(200);
        announce(&first, 30).await;
        town.step(28 * 60).await;
        assert_eq!(quote(town, &ramen(town, 1)).await.ok(201)["courier_shortage"], Value::Null);

        town.set_silent(&first, true);
        town.step(15 * 60).await;
        announce(&later, 85).await;
        let quoted = quote(town, &ramen(town, 1)).await.ok(201);
        assert!(minutes_until(&quoted["promised"]["to"]) < 80.0, "{quoted}");
    });
}
