//! Tests distances by road in offers, pay, fees and the delivery radius.

use super::town::{Place, Town, away, order_to};
use crate::city::CitySetup;
use crate::http::HttpResponse;
use crate::orders::prices::put;
use crate::people::KITCHEN;
use domain::position::Position;
use roads::Extract;
use serde_json::{Value, json};
use std::path::Path;

/// Builds the roads of two river banks, 350 m apart. The bridge is 2 km east of the kitchen.
fn river() -> Vec<u8> {
    let mut extract = Extract::default();
    let corners = [(-1_000.0, 0.0), (2_000.0, 0.0), (2_000.0, 350.0), (-1_000.0, 350.0)];
    for (id, (east, north)) in (1..).zip(corners) {
        let (lat, lng) = away(east, north);
        extract.add_point(id, Position::from_degrees(lat, lng).unwrap(), &[]);
    }
    for (id, bridge) in [(1, "no"), (2, "yes"), (3, "no")] {
        extract.add_way(id, [id, id + 1], &[("highway", "residential"), ("bridge", bridge)]);
    }
    extract.prepare().unwrap().to_bytes()
}

/// Door opposite the kitchen, 4,350 m away by road.
fn opposite() -> Place {
    away(0.0, 350.0)
}

fn with_roads(file: &Path) -> CitySetup {
    CitySetup { tables: format!("[map]\nroads = \"{}\"", file.display()), ..CitySetup::default() }
}

fn at_the_river(story: impl AsyncFnOnce(&mut Town)) {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, river()).unwrap();
    Town::play_as(with_roads(file.path()), story);
}

/// Changes one value of the city's terms.
async fn set(town: &Town, section: &str, name: &str, value: Value) {
    let path = format!("/v1/admin/{section}");
    let mut terms = town.desk().get(&path).await.ok(200)["now"].take();
    terms[name] = value;
    put(&town.desk(), section, terms).await.ok(200);
    town.step(0).await;
}

async fn charge_by_distance(town: &Town) {
    set(town, "fees", "delivery", json!({"base": 100, "included_m": 0, "per_100m": 10})).await;
}

async fn quote(town: &Town, door: Place) -> HttpResponse {
    let mut body = order_to(&town.kitchen, door, 1);
    body.as_object_mut().unwrap().retain(|name, _| name != "payment" && name != "tip");
    town.by(&town.customer).post("/v1/quotes", body).await
}

async fn page(town: &Town, (lat, lng): Place) -> Value {
    let path = format!("/v1/restaurants/{}?lat={lat}&lng={lng}", town.kitchen.id);
    town.by(&town.customer).get(&path).await.ok(200)
}

/// Delivery fee of a restaurant or a receipt, and whether it may be higher.
fn fee(of: &Value) -> (i64, bool) {
    (of["delivery_fee"]["amount"].as_i64().unwrap(), of["delivery_fee_is_lowest"] == true)
}

#[test]
fn offer_shows_the_way_over_the_bridge_and_its_pay_is_booked_despite_new_rates() {
    at_the_river(async |town| {
        let id = town.accepted(&town.kitchen, opposite(), 5).await;
        town.cooked(&town.kitchen, &id).await;
        set(town, "settings", "courier_base", json!(400)).await;
        let courier = town.courier("bicycle", away(1_000.0, 350.0)).await;
        let offer = town.offered(&courier, &id, 60).await;
        let metres = ["distance_m", "road_distance_m", "road_to_pickup_m"].map(|it| &offer[it]);
        assert_eq!(json!(metres), json!([400, 4_400, 3_400]));
        let pay = 400 + 261 + 100;
        assert_eq!(offer["pay"]["amount"], pay, "base, 4.35 km at 60, and the tip");

        set(town, "settings", "courier_per_km", json!(1)).await;
        town.says(&courier, &id, "accepted").await.ok(200);
        assert_eq!(town.work(&courier).await["deliveries"][0]["pay"], offer["pay"]);
        for (goal, step) in [(KITCHEN, "picked_up"), (opposite(), "delivered")] {
            town.rides_to(&courier, goal, 30.0).await;
            town.says(&courier, &id, step).await.ok(200);
        }
        let ledger = town.desk().get(&format!("/v1/admin/ledger?order_id={id}")).await.ok(200);
        let entries = ledger["data"].as_array().unwrap().iter();
        let postings = entries.flat_map(|it| it["postings"].as_array().unwrap());
        let own = postings.filter(|it| it["holder"] == courier.courier_id.as_str());
        assert_eq!(own.map(|it| -it["amount"]["amount"].as_i64().unwrap()).sum::<i64>(), pay);
    });
}

#[test]
fn fee_and_radius_follow_the_road_only_with_the_setting() {
    at_the_river(async |town| {
        charge_by_distance(town).await;
        let (api, (lat, lng), far) = (town.by(&town.customer), opposite(), away(-900.0, 350.0));
        let list = format!("/restaurants?lat={lat}&lng={lng}");
        let (early, _) = town.places(order_to(&town.kitchen, opposite(), 1)).await;
        let mut seen = town.desk().get("/v1/admin/dispatch").await.ok(200);
        seen["now"]["road_fees"] = json!(true);
        let preview = town.desk().request(reqwest::Method::PUT, "/v1/admin/dispatch?dry_run=true");
        let preview = preview.header("if-match", format!("\"{}\"", seen["version"]));
        let tried = crate::http::send(preview.json(&seen["now"])).await.ok(200);
        assert_eq!(tried["dry_run"]["dearer"], 1);
        let promised = quote(town, far).await.ok(201);
        for (by_road, expected) in [(false, 140), (true, 540)] {
            set(town, "dispatch", "road_fees", json!(by_road)).await;
            let quoted = quote(town, opposite()).await.ok(201);
            let (_, placed) = town.places(order_to(&town.kitchen, opposite(), 1)).await;
            let again = api.post(&format!("/v1/order/{early}/reorder"), json!({})).await.ok(201);
            let shown = page(town, opposite()).await;
            let all = [&shown, &quoted["receipt"], &placed["receipt"], &again["quote"]["receipt"]];
            assert_eq!(all.map(fee), [(expected, false); 4]);
            assert!(shown["distance_m"].as_u64().unwrap() < 360, "it stays the straight line");
            assert_eq!(fee(&api.get(&list).await.ok(200)["data"][0]), (140, by_road));
            assert_eq!(page(town, far).await["delivers_there"], !by_road);
        }
        assert_eq!(quote(town, far).await.json()["code"], "not_deliverable");
        let payment = json!({"method": "card", "token": "tok_visa"});
        let (_, placed) =
            town.places(json!({"quote_id": promised["quote_id"], "payment": payment})).await;
        assert_eq!(fee(&placed["receipt"]), fee(&promised["receipt"]), "a quote stays valid");

        let off_the_map = away(0.0, -900.0);
        assert_eq!(fee(&page(town, off_the_map).await), (230, false), "1.4 times 900 m");
        assert_eq!(fee(&quote(town, off_the_map).await.ok(201)["receipt"]), (230, false));
    });
}

#[test]
fn node_gives_no_fee_by_road_while_it_loads_and_the_lowest_if_its_roads_are_damaged() {
    let dir = tempfile::tempdir().unwrap();
    let pipe = dir.path().join("town.roads");
    // The node reads from a pipe, so it loads until the test writes.
    assert!(std::process::Command::new("mkfifo").arg(&pipe).status().unwrap().success());
    Town::play_as(with_roads(&pipe), async |town| {
        charge_by_distance(town).await;
        assert_eq!(fee(&quote(town, opposite()).await.ok(201)["receipt"]), (140, false));
        set(town, "dispatch", "road_fees", json!(true)).await;
        assert_eq!(fee(&page(town, opposite()).await), (140, true));
        let once = town.by(&town.customer).request(reqwest::Method::POST, "/order");
        let refused = once.json(&order_to(&town.kitchen, opposite(), 1)).send().await.unwrap();
        assert_eq!(refused.json::<Value>().await.unwrap()["code"], "warming");

        std::fs::write(&pipe, "no roads").unwrap();
        assert_eq!(fee(&quote(town, opposite()).await.ok(201)["receipt"]), (140, false));
    });
}

#[test]
fn courier_in_the_sample_city_gets_directions_with_street_names() {
    Town::play_as(CitySetup { tables: "[map]".to_owned(), ..CitySetup::default() }, async |town| {
        let courier = town.courier("bicycle", away(400.0, 300.0)).await;
        let id = town.accepted(&town.kitchen, away(-900.0, 600.0), 5).await;
        town.cooked(&town.kitchen, &id).await;
        let offer = town.offered(&courier, &id, 60).await;
        assert!(offer["road_distance_m"].as_u64() > offer["distance_m"].as_u64(), "{offer}");
        town.says(&courier, &id, "accepted").await.ok(200);
        let route = town.by(&courier.person).get("/v1/delivery/me/route?language=en").await.ok(200);
        let directions = &route["directions"];
        assert_eq!(directions["source"], "roads");
        assert!(directions["attribution"].is_null(), "the streets are invented");
        assert!(directions.to_string().contains(" onto Calle "), "{directions}");
    });
}
