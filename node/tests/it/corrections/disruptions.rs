//! Pauses and extra minutes, and shifts for a week.

use super::in_minutes;
use crate::city::CitySetup;
use crate::few_couriers::town::{Town, away, minutes_until};
use crate::orders::prices::put;
use crate::people::{KITCHEN, point};
use api::codes::Code;
use serde_json::{Value, json};

const DISRUPTIONS: &str = "/v1/admin/disruptions";

async fn browse(town: &Town, path: &str) -> Value {
    let (lat, lng) = away(1_000.0, 0.0);
    town.eater().get(&format!("/v1/{path}lat={lat}&lng={lng}")).await.ok(200)
}

/// Checks that quote and order, and the lists or the slots, all say the same about a time.
async fn all_agree(town: &Town, slot: Option<&str>, is_open: bool) {
    town.step(1).await;
    let (restaurant, mut body) = (format!("restaurants/{}", town.kitchen.id), town.cash_order());
    if let Some(slot) = slot {
        let slots = browse(town, &format!("{restaurant}/slots?")).await.to_string();
        assert_eq!(slots.contains(&format!("\"from\":\"{slot}\"")), is_open, "{slot}");
        body["when"] = json!({"slot": slot});
    } else {
        for (path, open) in [
            ("restaurants?", "/data/0/open"),
            ("search?q=marisol&", "/restaurants/0/open"),
            (&format!("{restaurant}?"), "/delivery/open"),
        ] {
            let answer = browse(town, path).await;
            assert_eq!(answer.pointer(open), Some(&json!(is_open)), "{path}: {answer}");
        }
    }
    let order = town.eater().post("/v1/order", body.clone()).await;
    body.as_object_mut().unwrap().retain(|name, _| name != "payment" && name != "tip");
    let quote = town.eater().post("/v1/quotes", body).await;
    if !is_open {
        return assert_eq!([order.code(), quote.code()], [Code::RestaurantPaused; 2]);
    }
    quote.ok(201);
    let cancel = format!("/v1/order/{}/cancel", order.ok(201)["order_id"].as_str().unwrap());
    town.eater().post(&cancel, json!({"reason": "customer_changed_mind"})).await.ok(200);
}

#[tokio::test(flavor = "multi_thread")]
async fn pause_begins_and_ends_by_itself_also_under_another_leader() {
    let mut town = Town::open(CitySetup::default(), 3).await;
    town.courier("bicycle", KITCHEN).await;
    let [before, from, last, until] = [45, 60, 105, 120].map(in_minutes);
    let mut body = town.cash_order();
    body["when"] = json!({"slot": last});
    let (taken, _) = town.places(body).await;
    let pause = json!({"from": from, "until": until, "pauses": true, "notice": "Ice"});
    let pause = town.desk().post(DISRUPTIONS, pause).await.ok(201);
    let listed = format!("{DISRUPTIONS}/{}/orders", pause["disruption_id"].as_str().unwrap());
    assert_eq!(town.desk().get(&listed).await.ok(200)["data"][0]["order_id"], taken);
    town.kitchen_says(&town.kitchen, &taken, json!({"status": "rejected", "reason": "busy"}))
        .await
        .ok(200);
    for (slot, is_open) in [(&before, true), (&from, false), (&last, false), (&until, true)] {
        all_agree(&town, Some(slot), is_open).await;
    }
    all_agree(&town, None, true).await;
    town.step(3_600).await;
    all_agree(&town, None, false).await;

    town.city.kill_node(town.city.leader().await).await;
    town.city.leader().await;
    all_agree(&town, None, false).await;
    assert_eq!(browse(&town, "disruptions?").await["data"][0]["notice"], "Ice");
    town.step(3_600).await;
    all_agree(&town, None, true).await;
    assert_eq!(browse(&town, "disruptions?").await["data"], json!([]));
    town.city.end().await;
}

#[test]
fn disruption_holds_only_for_its_zone_or_restaurant_and_its_minutes_are_promised() {
    Town::play(async |town| {
        town.courier("bicycle", KITCHEN).await;
        let zones = [3_000.0, -3_000.0].map(|east| {
            let area = [away(0.0, 900.0), away(0.0, -900.0), away(east, 0.0)].map(point);
            json!({"name": east.to_string(), "area": area})
        });
        put(&town.desk(), "zones", json!({"zones": zones})).await.ok(200);
        let zones = town.desk().get("/v1/admin/zones").await.ok(200)["now"]["zones"].take();
        for (field, id, is_open) in [
            ("zone_id", &zones[0]["zone_id"], false),
            ("restaurant_id", &json!(town.kitchen.id), false),
            ("zone_id", &zones[1]["zone_id"], true),
        ] {
            let pause = json!({field: id, "until": in_minutes(90), "pauses": true});
            let pause = town.desk().post(DISRUPTIONS, pause).await.ok(201);
            for slot in [None, Some(&*in_minutes(60))] {
                all_agree(town, slot, is_open).await;
            }
            let path = format!("{DISRUPTIONS}/{}", pause["disruption_id"].as_str().unwrap());
            town.desk().delete(&path, json!({})).await.ok(200);
        }
        let times = async || {
            town.step(1).await;
            let row = browse(town, "restaurants?").await["data"][0].take();
            let (id, placed) = town.places(town.cash_order()).await;
            town.kitchen_says(&town.kitchen, &id, json!({"status": "rejected", "reason": "busy"}))
                .await
                .ok(200);
            [row["minutes"].as_f64().unwrap(), minutes_until(&placed["promised"]["from"])]
        };
        let dry = times().await;
        town.desk()
            .post(DISRUPTIONS, json!({"until": in_minutes(90), "extra_minutes": 30}))
            .await
            .ok(201);
        for (wet, dry) in times().await.into_iter().zip(dry) {
            assert!((wet - dry - 30.0).abs() < 2.0, "{dry} {wet}");
        }
    });
}

#[test]
fn courier_announces_lunch_and_dinner_and_the_desk_is_warned_before_the_last_end() {
    Town::play(async |town| {
        let courier = town.courier("bicycle", KITCHEN).await;
        let announce = async |from, until| {
            let body = json!({"shift": {"from": in_minutes(from), "until": in_minutes(until)}});
            town.by(&courier.person).patch("/v1/delivery/me/shifts", body).await
        };
        for from in [1_500, 1_140, 1_500] {
            announce(from, from + 120).await.ok(200);
        }
        assert_eq!(announce(1_200, 1_300).await.code(), Code::FieldInvalid);
        let work = town.work(&courier).await;
        assert_eq!(work["next_shift"]["from"], in_minutes(1_140));
        assert_eq!(
            work["later_shifts"],
            json!([{"from": in_minutes(1_500), "until": in_minutes(1_620)}])
        );
        assert!(!town.has_need("last_shift_ends").await);
        town.shift(&courier, json!({"online": true, "until": in_minutes(25)})).await.ok(200);
        assert!(town.has_need("last_shift_ends").await);
        announce(25, 200).await.ok(200);
        assert!(!town.has_need("last_shift_ends").await);
    });
}
