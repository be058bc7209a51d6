//! Tests the first time slots of a kitchen's day, and what ends with that day.

use super::calendar::every_day;
use crate::city::TestCity;
use crate::clock::TestClock;
use crate::people::{DOOR, order, profile};
use api::codes::Code;
use domain::calendar::next_local_minute;
use domain::time::{MINUTE_MS, Timestamp};
use node_process::clock::now;
use serde_json::{Value, json};

/// Returns the next moment at which the city's clocks show a time such as 1830.
fn next(time: u16) -> Timestamp {
    next_local_minute(now(), time / 100 * 60 + time % 100, "Europe/Madrid")
}

fn moment(value: &Value) -> Timestamp {
    value.as_str().unwrap_or_else(|| panic!("no time: {value}")).parse().unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn first_slot_after_an_opening_a_break_or_a_pause_leaves_time_to_cook_and_ride() {
    TestClock::default().forward_to(next(700).0);
    let city = TestCity::start().await;
    let (founder, mut profile) = (city.founder().await, profile("Casa Marisol"));
    profile["hours"] = every_day(&["11:30-14:00", "18:00-22:00"]);
    profile["preparation_minutes"] = json!(30);
    let kitchen = city.kitchen_with(&founder, "Casa Marisol", profile).await;
    let (staff, ana) = (city.by(1, &kitchen.staff), city.by(1, &city.somebody().await));
    let first = async |way: &str, from: u16| {
        let query = format!("fulfilment={way}&lat={}&lng={}", DOOR.0, DOOR.1);
        let free = ana.get(&format!("/v1/restaurants/{}/slots?{query}", kitchen.id)).await.ok(200);
        let slots = free["days"][0]["slots"].as_array().unwrap();
        slots.iter().map(|it| moment(&it["from"])).find(|at| *at >= next(from)).unwrap()
    };
    let order_for = async |time: u16| {
        let mut body = order(&kitchen, 1);
        body["when"] = json!({"slot": next(time).to_string()});
        body["payment"] = json!({"method": "cash"});
        ana.post_keyed("/order", &time.to_string(), &body).await
    };
    for (way, from, slot) in [
        ("pickup", 800, 1200),
        ("delivery", 800, 1215),
        ("pickup", 1400, 1830),
        ("delivery", 1400, 1845),
    ] {
        assert_eq!(first(way, from).await, next(slot), "{way} from {from}");
    }
    for early in [1130, 1200] {
        let refused = order_for(early).await;
        assert_eq!(refused.code(), Code::SlotFull);
        assert_eq!(moment(&refused.json()["slots"][0]), next(1215));
    }

    let availability = format!("/v1/restaurant/{}/availability", kitchen.id);
    let busy = json!({"mode": "busy", "extra_minutes": 30, "until": next(1145).to_string()});
    staff.put(&availability, busy).await.ok(200);
    assert_eq!(first("pickup", 800).await, next(1215));
    let pause = json!({"mode": "paused", "until": next(1240).to_string()});
    staff.put(&availability, pause).await.ok(200);
    assert_eq!(first("pickup", 800).await, next(1315));
    assert_eq!(order_for(1245).await.code(), Code::SlotFull);
    order_for(1330).await.ok(201);
    let seen = staff.get(&format!("/restaurant/{}/orders", kitchen.id)).await.ok(200);
    let seen = &seen["data"][0];
    assert!(moment(&seen["accept_by"]) > next(1240), "{seen}");
    assert!(moment(&seen["ready_at"]).ms_since(next(1240)) >= 30 * MINUTE_MS, "{seen}");
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn pause_and_sold_out_dish_last_until_the_kitchens_day_ends() {
    let clock = TestClock::default();
    clock.forward_to(next(1200).0);
    let city = TestCity::start().await;
    let kitchen = city.kitchen(&city.founder().await, "Casa Marisol").await;
    let staff = city.by(1, &kitchen.staff);
    let own = |rest: &str| format!("/v1/restaurant/{}/{rest}", kitchen.id);
    // No closing lies in the hour that summer time skips or repeats.
    for (time, hours, pause_ends, dish_returns) in [
        (1210, &["11:00-14:00", "18:00-01:30"][..], 130, 130),
        (1220, &["04:00-13:00"], 0, 400),
        (1230, &["11:00-14:00", "18:00-22:00"], 0, 500),
        (1240, &["00:00-24:00"], 0, 500),
        (1900, &["18:00-01:45"], 145, 145),
        (1910, &["00:00-01:30", "18:00-24:00"], 130, 130),
        (2300, &["22:00-07:00"], 700, 700),
        (25, &["18:00-01:45"], 145, 145),
        (35, &["00:00-01:30", "18:00-24:00"], 130, 130),
        (45, &["11:00-22:00"], 0, 500),
        (430, &["04:00-13:00"], 0, 400),
        (600, &["22:00-07:00"], 700, 700),
    ] {
        clock.forward_to(next(time).0);
        let week = json!({"hours": every_day(hours), "last_order_minutes": 20});
        staff.put(&own("hours"), week).await.ok(200);
        staff.put(&own("availability"), json!({"mode": "paused"})).await.ok(200);
        let refused = staff.post("/order", order(&kitchen, 1)).await.json();
        assert_eq!(moment(&refused["until"]), next(pause_ends), "{hours:?} at {time}");
        let line = json!({"ref": "ramen", "state": "out_of_stock", "until": "next_reset"});
        staff.patch(&own("stock"), json!({"lines": [line]})).await.ok(207);
        let stock = staff.get(&own("stock")).await.ok(200);
        let ramen = stock["lines"].as_array().unwrap().iter().find(|it| it["ref"] == "ramen");
        assert_eq!(moment(&ramen.unwrap()["until"]), next(dish_returns), "{hours:?} at {time}");
    }
    city.end().await;
}
