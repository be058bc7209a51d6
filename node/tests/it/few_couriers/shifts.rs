//! Tests the times of shifts, remembered demand, and the coming hours of the desk.

use super::town::{Town, away, order_to};
use crate::people::KITCHEN;
use api::codes::Code;
use domain::calendar::{local_minute, next_local_minute};
use domain::time::{DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS, Timestamp};
use node_process::clock;
use serde_json::{Value, json};

const END: &str = "/v1/delivery/me/shift/end";
const NEXT: &str = "/v1/delivery/me/shift/next";
const HOURS: &str = "/v1/admin/coming-hours";

/// Returns a function that names the time some minutes after the start of the current hour.
fn minutes() -> impl Fn(i64) -> Value {
    let hour = Timestamp(clock::now().0 / HOUR_MS * HOUR_MS);
    move |minutes| json!(hour.plus_ms(minutes * MINUTE_MS).to_string())
}

async fn coming(town: &Town) -> Value {
    town.desk().get(&format!("{HOURS}?hours=5")).await.ok(200)
}

/// One figure of each of the next five hours.
async fn column(town: &Town, name: &str) -> Value {
    coming(town).await["hours"].as_array().unwrap().iter().map(|it| it[name].clone()).collect()
}

#[test]
fn shift_ends_by_itself_and_the_courier_finishes_the_accepted_pickup() {
    Town::play(async |town| {
        let (at, door) = (minutes(), away(30.0, 0.0));
        let ana = town.courier("bicycle", KITCHEN).await;
        town.shift(&ana, json!({"online": true, "until": at(480)})).await.ok(200);
        town.shift(&ana, json!({"online": true})).await.ok(200);
        assert_eq!(town.work(&ana).await["shift_until"], at(480), "an old app keeps the end");
        let id = town.accepted(&town.kitchen, door, 2).await;
        town.offered(&ana, &id, 120).await;
        town.says(&ana, &id, "accepted").await.ok(200);
        for until in [3, 5] {
            town.by(&ana.person).put(END, json!({"until": at(until)})).await.ok(200);
        }
        let ended = async || Some(town.work(&ana).await).filter(|it| it["online"] == false);
        assert!(town.within(330, "the shift ends", ended).await["shift_until"].is_null());
        assert_eq!(clock::now().0 % HOUR_MS / MINUTE_MS, 5);

        let later = town.accepted(&town.kitchen, door, 2).await;
        town.cooked(&town.kitchen, &later).await;
        town.pass(20).await;
        assert_eq!(town.work(&ana).await["offers"], json!([]));
        town.cooked(&town.kitchen, &id).await;
        for step in ["at_store", "picked_up", "at_door", "delivered"] {
            town.says(&ana, &id, step).await.ok(200);
        }
        let hours = coming(town).await;
        assert_eq!(hours["deliveries_measured"], 1);
        assert_eq!(hours["delivery_minutes"], 19, "5 minutes beside three assumed ones of 24");
    });
}

#[test]
fn announced_courier_counts_until_they_fail_to_come() {
    Town::play(async |town| {
        let (at, there) = (minutes(), async || column(town, "couriers_there").await);
        let ana = town.courier("bicycle", KITCHEN).await;
        assert_eq!(there().await, json!([1, 1, 1, 0, 0]), "an open-ended shift");
        town.set_silent(&ana, true);
        town.step(200).await;
        assert_eq!(there().await, json!([0, 0, 0, 0, 0]), "a forgotten shift");
        town.shift(&ana, json!({"online": false})).await.ok(200);
        let next = NEXT.replace("/me/", &format!("/{}/", ana.courier_id));
        town.desk().put(&next, json!({"from": at(60), "until": at(210)})).await.ok(200);
        assert_eq!(there().await, json!([0, 1, 1, 0, 0]), "half an hour leaves a gap");
        town.step(62 * 60).await;
        assert_eq!(there().await, json!([1, 1, 0, 0, 0]));
        town.step(6 * 60).await;
        assert_eq!(there().await, json!([0, 0, 0, 0, 0]));
        assert_eq!(coming(town).await["couriers"][0]["state"], "absent");

        town.shift(&ana, json!({"online": true})).await.ok(200);
        assert_eq!(town.work(&ana).await["shift_until"], at(210));
        town.desk().put(&next, json!({"from": at(210), "until": at(300)})).await.ok(200);
        assert_eq!(there().await, json!([1, 1, 1, 1, 0]));
        town.step(140 * 60).await;
        assert_eq!(town.work(&ana).await["shift_until"], at(300), "the two shifts are one");
    });
}

#[test]
fn shifts_are_checked_private_exported_and_erased() {
    Town::play(async |town| {
        let (at, ana) = (minutes(), town.courier("bicycle", KITCHEN).await);
        let (own, other) = (town.by(&ana.person), town.by(&town.customer));
        let shift = json!({"from": at(1_440), "until": at(1_920)});
        let next = NEXT.replace("/me/", &format!("/{}/", ana.courier_id));
        other.put(&next, shift.clone()).await.ok(403);
        other.get(HOURS).await.ok(403);
        assert_eq!(town.desk().get(&format!("{HOURS}?hours=193")).await.code(), Code::ParamInvalid);
        let backwards = own.put(NEXT, json!({"from": at(90), "until": at(60)})).await;
        assert_eq!(backwards.code(), Code::FieldInvalid);
        let past = town.shift(&ana, json!({"online": true, "until": at(-1)})).await;
        assert_eq!(past.code(), Code::FieldInvalid);
        for (path, field, body) in
            [(END, "shift_until", json!({"until": at(60)})), (NEXT, "next_shift", shift.clone())]
        {
            own.put(path, body.clone()).await.ok(200);
            own.delete(path, json!({})).await.ok(200);
            assert!(town.work(&ana).await[field].is_null());
            own.put(path, body).await.ok(200);
        }
        let archive = own.get("/v1/me/export").await.ok(200);
        assert_eq!((&archive["shift_until"], &archive["next_shift"]), (&at(60), &shift));

        let account = archive["account"]["account_id"].as_str().unwrap();
        let erase = format!("/v1/admin/people/{account}/erase");
        town.desk().post(&erase, json!({"reason": "Asked by letter"})).await.ok(200);
        let listed = town.desk().get("/v1/admin/couriers").await.ok(200)["data"][0].take();
        assert_eq!(listed["online"], false);
        assert!(listed["shift_until"].is_null() && listed["next_shift"].is_null());
        assert_eq!(coming(town).await["couriers"], json!([]));
    });
}

#[test]
fn demand_is_remembered_by_weekday_and_hour_after_a_restart() {
    Town::play(async |town| {
        let (at, opened) = (minutes(), clock::now());
        assert_eq!(column(town, "couriers_needed").await, json!([1, 1, 1, 1, 1]));
        let mut body = order_to(&town.kitchen, away(500.0, 0.0), 1);
        for _ in 0..3 {
            town.places(body.clone()).await;
        }
        body["when"] = json!({"slot": at(195)});
        town.places(body).await;
        assert_eq!(column(town, "orders_expected").await, json!([3, 3, 3, 1, 0]));
        assert_eq!(column(town, "orders_scheduled").await, json!([0, 0, 0, 1, 0]));

        let city = town.desk().get("/v1/city").await.ok(200);
        let zone = city["time_zone"].as_str().unwrap();
        for (days, basis) in [(1, "days"), (7, "weeks")] {
            let before = opened.plus_ms(days * DAY_MS - 2 * HOUR_MS);
            let then = next_local_minute(before, local_minute(opened, zone) + 1, zone);
            town.step(then.ms_since(clock::now()) / SECOND_MS).await;
            assert_eq!(column(town, "orders_expected").await, json!([3, 0, 0, 1, 0]));
            assert_eq!(column(town, "basis").await[0], basis);
        }
        town.city.stop_all().await;
        town.city.start_all().await;
        assert_eq!(column(town, "couriers_needed").await, json!([2, 0, 0, 1, 0]));
        let busiest = column(town, "busiest").await[0][0].take();
        assert_eq!((&busiest["name"], &busiest["orders"]), (&json!("Casa Marisol"), &json!(3.0)));

        let ana = town.courier("bicycle", away(1_200.0, 0.0)).await;
        let advised = async || town.work(&ana).await.get("wait_at").cloned();
        assert_eq!(town.within(180, "a place to wait", advised).await["label"], "Casa Marisol");
    });
}
