//! Tests the sizes of orders, and the load and range of vehicles.

use super::town::{Place, Town, away, delivery_of, order_to};
use crate::city::CitySetup;
use crate::http::{HttpResponse, send};
use crate::people::{KITCHEN, TestCourier};
use domain::city::{DispatchTerms, Misfit};
use domain::position::Position;
use reqwest::Method;
use serde_json::{Value, json};

const TERMS: &str = "/v1/admin/dispatch";

fn one_at_a_time() -> CitySetup {
    let tables = "[dispatch]\nmethod = \"one_at_a_time\"".to_owned();
    CitySetup { tables, ..CitySetup::default() }
}

/// Places an order that is ready in two minutes. Returns its id.
async fn ordered(town: &Town, basket: Value, door: Place) -> String {
    let mut body = order_to(&town.kitchen, door, 1);
    body["basket"] = basket;
    let (id, _) = town.places(body).await;
    let word = json!({"status": "accepted", "ready_in_minutes": 2});
    town.kitchen_says(&town.kitchen, &id, word).await.ok(200);
    id
}

async fn mains(town: &Town, quantity: u32) -> String {
    let basket = json!([{"dish_id": town.kitchen.ramen, "quantity": quantity}]);
    ordered(town, basket, away(0.0, 900.0)).await
}

async fn why(town: &Town, id: &str) -> Value {
    town.desk().get(&format!("/v1/admin/delivery/{}/why", delivery_of(id))).await.ok(200)
}

async fn set_limit(town: &Town, pointer: &str, number: u32) -> HttpResponse {
    let mut seen = town.desk().get(TERMS).await.ok(200);
    *seen["now"].pointer_mut(pointer).unwrap() = json!(number);
    replace(town, TERMS, &seen["now"]).await
}

async fn replace(town: &Town, path: &str, body: &Value) -> HttpResponse {
    let tag = format!("\"{}\"", town.desk().get(path).await.ok(200)["version"]);
    send(town.desk().request(Method::PUT, path).header("if-match", tag).json(body)).await
}

async fn is_not_asked(town: &Town, courier: &TestCourier) {
    for _ in 0..4 {
        town.pass(10).await;
        assert_eq!(town.work(courier).await["offers"], json!([]));
    }
}

async fn takes(town: &Town, courier: &TestCourier, id: &str) -> HttpResponse {
    town.by(&courier.person).post(&format!("/v1/delivery/me/order/{id}/take"), json!({})).await
}

/// Accepts the courier's next offer, and returns it.
async fn accepts_next(town: &Town, courier: &TestCourier) -> Value {
    let next = async || town.work(courier).await["offers"].get(0).cloned();
    let offer = town.within(120, "the courier is asked", next).await;
    town.says(courier, offer["order_id"].as_str().unwrap(), "accepted").await.ok(200);
    offer
}

async fn large_orders_go_to_the_car(town: &mut Town) {
    let bicycle = town.courier("bicycle", KITCHEN).await;
    let ids = [mains(town, 40).await, mains(town, 40).await];
    is_not_asked(town, &bicycle).await;
    assert_eq!(why(town, &ids[0]).await["unfit"][0]["reason"], "too_large");
    takes(town, &bicycle, &ids[0]).await.ok(409);

    let car = town.courier("car", away(2_500.0, 0.0)).await;
    for _ in ids {
        assert_eq!(accepts_next(town, &car).await["size"], 40);
        assert_eq!(town.work(&bicycle).await["offers"], json!([]));
    }
    assert_eq!(town.work(&car).await["deliveries"][1]["size"], 40);

    // Each of these fits the bicycle, but not both.
    let first = mains(town, 10).await;
    assert_eq!(accepts_next(town, &bicycle).await["order_id"], first);
    let second = mains(town, 10).await;
    is_not_asked(town, &bicycle).await;
    assert_eq!(why(town, &second).await["unfit"][0]["reason"], "no_room");
}

#[test]
fn planner_gives_large_orders_to_the_car() {
    Town::play(large_orders_go_to_the_car);
}

#[test]
fn one_at_a_time_gives_large_orders_to_the_car() {
    Town::play_as(one_at_a_time(), large_orders_go_to_the_car);
}

async fn range_limits_both_ways(town: &mut Town) {
    set_limit(town, "/bicycle/to_restaurant_m", 5_000).await.ok(200);
    set_limit(town, "/foot/to_door_m", 800).await.ok(200);
    let walker = town.courier("foot", KITCHEN).await;
    let bicycle = town.courier("bicycle", away(8_000.0, 0.0)).await;
    let id = mains(town, 1).await;
    for (place, courier) in [&walker, &bicycle].into_iter().enumerate() {
        is_not_asked(town, courier).await;
        assert_eq!(why(town, &id).await["unfit"][place]["reason"], "too_far");
        takes(town, courier, &id).await.ok(409);
    }
    set_limit(town, "/bicycle/to_restaurant_m", 9_000).await.ok(200);
    town.offered(&bicycle, &id, 30).await;
}

#[test]
fn default_ranges_allow_usual_ways_and_no_bicycle_from_30_km() {
    let at = |north_m| {
        let (lat, lng) = away(0.0, north_m);
        Position::from_degrees(lat, lng).unwrap()
    };
    let DispatchTerms { foot, bicycle, .. } = DispatchTerms::default();
    for (limits, size, from_m, door_m, expected) in [
        (foot, 2, -2_200.0, 3_000.0, None),
        (bicycle, 12, -10_000.0, 5_000.0, None),
        (bicycle, 1, -30_000.0, 500.0, Some(Misfit::TooFar)),
    ] {
        assert_eq!(limits.misfit(size, Some(at(from_m)), at(0.0), at(door_m)), expected);
    }
}

#[test]
fn planner_keeps_to_the_range_of_vehicles() {
    Town::play(range_limits_both_ways);
}

#[test]
fn one_at_a_time_keeps_to_the_range_of_vehicles() {
    Town::play_as(one_at_a_time(), range_limits_both_ways);
}

#[test]
fn order_that_fits_nobody_is_a_task_and_an_operator_can_offer_it() {
    Town::play(async |town| {
        let courier = town.courier("car", KITCHEN).await;
        let id = mains(town, 20).await;
        town.offered(&courier, &id, 60).await;
        town.shift(&courier, json!({"online": true, "vehicle": "bicycle"})).await.ok(200);
        town.says(&courier, &id, "accepted").await.ok(409);
        town.within(60, "the desk has a task", async || town.task(&id).await).await;

        let path = format!("/v1/admin/delivery/{}/offer", delivery_of(&id));
        town.desk().post(&path, json!({"courier_id": courier.courier_id})).await.ok(200);
        town.pass(10).await;
        town.says(&courier, &id, "accepted").await.ok(200);
        town.pass(30).await;
        assert_eq!(town.work(&courier).await["deliveries"][0]["size"], 20);
    });
}

#[test]
fn city_can_allow_four_orders_on_a_trip() {
    Town::play(async |town| {
        for (pointer, wrong) in [("/car/orders", 5), ("/foot/portions", 0), ("/car/to_door_m", 9)] {
            let refused = set_limit(town, pointer, wrong).await.ok(422);
            assert_eq!(refused["errors"][0]["pointer"], pointer);
        }
        set_limit(town, "/car/orders", 4).await.ok(200);
        for _ in 0..5 {
            mains(town, 1).await;
        }
        let car = town.courier("car", KITCHEN).await;
        let app = town.by(&car.person);
        app.get(TERMS).await.ok(403);
        let vehicles = app.get("/v1/delivery/me/vehicles").await.ok(200);
        assert_eq!(vehicles["data"][3]["limits"]["orders"], 4);
        for _ in 0..4 {
            accepts_next(town, &car).await;
        }
        is_not_asked(town, &car).await;
        let route = app.get("/v1/delivery/me/route").await.ok(200);
        assert_eq!(route["stops"].as_array().unwrap().len(), 8);
    });
}

fn pizzeria() -> Value {
    let dish =
        |title: &str, price: u32| json!({"ref": title, "title": {"en": title}, "price": price});
    json!({
        "categories": [
            {"ref": "a", "title": {"en": "Pizzas"}, "dishes": ["Diavola", "Funghi"]},
            {"ref": "b", "title": {"pt": "Bebidas"}, "dishes": ["Sumol"]},
            {"ref": "c", "title": {"en": "More"}, "dishes": ["Ketchup", "Cannolo"]}],
        "dishes": [dish("Diavola", 1_100), dish("Funghi", 900), dish("Sumol", 300),
            dish("Ketchup", 90), dish("Cannolo", 150)],
    })
}

#[test]
fn size_follows_the_menu_the_owner_and_substitutions() {
    Town::play(async |town| {
        let (desk, path) = (town.desk(), format!("/v1/restaurant/{}/menu", town.kitchen.id));
        replace(town, &path, &pizzeria()).await.ok(200);
        let menu = desk.get(&path).await.ok(200);
        let ten = async |title: &str| {
            let mut dishes = menu["dishes"].as_array().unwrap().iter();
            let dish = dishes.find(|dish| dish["title"]["en"] == title).unwrap();
            let basket = json!([{"dish_id": dish["dish_id"], "quantity": 10}]);
            ordered(town, basket, away(0.0, 900.0)).await
        };
        for (title, size) in [("Funghi", 10), ("Sumol", 2), ("Ketchup", 1), ("Cannolo", 2)] {
            assert_eq!(why(town, &ten(title).await).await["size"], size, "{title}");
        }

        desk.post(&path, json!({"ref": "Funghi", "size": "large"})).await.ok(200);
        replace(town, &path, &pizzeria()).await.ok(200);
        let id = ten("Funghi").await;
        assert_eq!(why(town, &id).await["size"], 20, "a menu without sizes keeps them");

        desk.post(&path, json!({"ref": "Funghi", "size": "auto"})).await.ok(200);
        let propose = format!("/v1/restaurant/{}/order/{id}/substitution", town.kitchen.id);
        let fewer = json!({"line": 0, "instead": {"fewer": {"quantity": 3}}});
        town.by(&town.kitchen.staff).post(&propose, fewer).await.ok(200);
        let (answer, yes) =
            (format!("/v1/order/{id}/substitution"), json!({"answer": "accept", "revision": 0}));
        town.by(&town.customer).post(&answer, yes).await.ok(200);
        assert_eq!(why(town, &id).await["size"], 3);
    });
}

#[test]
fn full_round_of_dispatch_shows_in_the_metrics_until_a_delivery_gets_an_offer() {
    Town::play_as(one_at_a_time(), async |town| {
        let mut body = order_to(&town.kitchen, away(500.0, 0.0), 1);
        body["payment"] = json!({"method": "cash"});
        let accepted = async |_| {
            let placed = town.by(&town.customer).post("/order", body.clone()).await.ok(201);
            let (id, word) = (placed["order_id"].as_str().unwrap(), json!({"status": "accepted"}));
            town.kitchen_says(&town.kitchen, id, word).await.ok(200);
        };
        for _ in 0..20 {
            futures_util::future::join_all((0..25).map(&accepted)).await;
        }
        let shows = async |value: u8| {
            let line = format!("fd_limit_reached{{task=\"dispatch\"}} {value}");
            town.desk().get("/metrics").await.text().contains(&line).then_some(())
        };
        town.within(30, "the round is full", async || shows(1).await).await;
        town.courier("bicycle", away(0.0, 900.0)).await;
        town.within(300, "the round has room", async || shows(0).await).await;
    });
}
