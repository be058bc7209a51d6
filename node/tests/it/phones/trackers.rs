//! Tests positions from tracker apps, and offers to couriers whose phone is asleep.

use super::failures::push_service;
use super::{PLAIN_PUSH, subscription_at};
use crate::city::{CitySetup, TestCity, until};
use crate::few_couriers::town::{Place, Town, away};
use crate::http::{Api, HttpResponse, send};
use crate::people::{DOOR, KITCHEN, TestCourier, point};
use api::codes::Code;
use domain::time::{SECOND_MS, Timestamp};
use node_process::clock;
use reqwest::Method;
use serde_json::{Value, json};

/// Forms in which tracker apps report.
#[derive(Clone, Copy, Debug)]
pub(super) enum TrackerForm {
    Query,
    Json,
    Form,
    OwnTracks,
}

pub(super) async fn new_key(own: &Api) -> String {
    let made = send(own.request(Method::POST, "/v1/delivery/me/tracker")).await.ok(201);
    made["key"].as_str().unwrap().to_owned()
}

/// Reports a position, measured in the whole second `at_s`.
pub(super) async fn report(
    node: &Api,
    (form, key): (TrackerForm, &str),
    (lat, lon): Place,
    at_s: i64,
    km_per_h: f64,
) -> HttpResponse {
    let knots = km_per_h / 1.852;
    let fields = format!(
        "id={key}&timestamp={at_s}&lat={lat}&lon={lon}&speed={knots}&bearing=90.0&altitude=3.0&\
         accuracy=8.0&batt=77.0"
    );
    let post = |path: &str| node.request(Method::POST, &format!("/v1/track/{path}"));
    send(match form {
        TrackerForm::Query => post(&format!("osmand?city=marisol&{fields}")),
        TrackerForm::Form => {
            post("osmand").header("content-type", "application/x-www-form-urlencoded").body(fields)
        }
        TrackerForm::Json => post("osmand").json(&json!({"device_id": key, "location": {
            "timestamp": Timestamp(at_s * SECOND_MS).to_string(), "coords": {"latitude": lat,
            "longitude": lon, "speed": km_per_h / 3.6, "heading": 90, "accuracy": 8}}})),
        TrackerForm::OwnTracks => post("owntracks").basic_auth("ana", Some(key)).json(&json!({
            "_type": "location", "lat": lat, "lon": lon, "tst": at_s, "vel": km_per_h, "cog": 90,
            "acc": 8})),
    })
    .await
}

pub(super) fn now_s() -> i64 {
    clock::now().0 / SECOND_MS
}

async fn shown_at(own: &Api) -> Value {
    own.get("/v1/delivery/me").await.ok(200)["position"].take()
}

fn is_at(shown: &Value, (lat, lng): Place) -> bool {
    let is_near =
        |name: &str, to: f64| shown[name].as_f64().is_some_and(|it| (it - to).abs() < 1e-6);
    is_near("lat", lat) && is_near("lng", lng)
}

/// Adds a courier who has accepted an order and reports only by a tracker. Returns both and the key.
async fn on_the_way(town: &Town, from: Place) -> (TestCourier, String, String) {
    let courier = town.courier("bicycle", from).await;
    let id = town.accepted(&town.kitchen, DOOR, 2).await;
    town.offered(&courier, &id, 120).await;
    town.says(&courier, &id, "accepted").await.ok(200);
    town.set_silent(&courier, true);
    let key = new_key(&town.by(&courier.person)).await;
    (courier, id, key)
}

#[test]
fn one_ride_gives_the_same_trail_and_speeds_in_each_form() {
    use TrackerForm::*;
    Town::play(async |town| {
        let (node, mut rides) = (town.city.at(1), Vec::new());
        for form in [Query, Json, Form, OwnTracks] {
            let (courier, id, key) = on_the_way(town, away(-900.0, 0.0)).await;
            town.step(20).await;
            let began_s = now_s();
            for step in 1..=12 {
                town.short_step(10).await;
                let place = away(-900.0 + f64::from(step) * 50.0, f64::from(step % 3) * 40.0);
                let answer =
                    report(&node, (form, &key), place, began_s + i64::from(step) * 10 - 1, 18.0);
                assert_eq!(answer.await.status, 200);
            }
            let trail = town.desk().get(&format!("/v1/admin/order/{id}/trail")).await.ok(200);
            let points = trail["points"].as_array().unwrap().iter().map(|it| it["point"].clone());
            let points: Vec<Value> = points.filter(|it| !is_at(it, away(-900.0, 0.0))).collect();
            assert!(points.len() >= 6, "{form:?}: {trail}");
            rides.push(points);
            // Couriers arrive below 5 m/s, which is 18 km/h.
            town.step(60).await;
            for (km_per_h, state) in [(19.0, "assigned"), (17.0, "at_store")] {
                for east_m in [-9.0, 9.0, -8.0] {
                    town.step(5).await;
                    report(&node, (form, &key), away(east_m, 0.0), now_s(), km_per_h).await.ok(200);
                }
                town.step(1).await;
                let has_state = async || town.status(&id).await["delivery_state"] == state;
                until(state, async || has_state().await.then_some(())).await;
            }
            town.cooked(&town.kitchen, &id).await;
            town.says(&courier, &id, "picked_up").await.ok(200);
            town.step(240).await;
            report(&node, (form, &key), DOOR, now_s(), 0.0).await.ok(200);
            town.says(&courier, &id, "delivered").await.ok(200);
            town.shift(&courier, json!({"online": false})).await.ok(200);
        }
        assert!(rides.iter().all(|ride| *ride == rides[0]), "{rides:?}");
    });
}

#[test]
fn five_hundred_buffered_points_cause_no_suspicion_and_no_arrival() {
    Town::play(async |town| {
        let (courier, id, key) = on_the_way(town, away(-400.0, 0.0)).await;
        let (node, tracker, began_s) = (town.city.at(1), (TrackerForm::Form, &*key), now_s() + 10);
        town.step(520).await;
        // The courier rides to the restaurant, stands there for a while, and rides on.
        let east_m = |step: i32| f64::from((step - 100).min(0) + (step - 200).max(0)) * 4.0;
        for step in 0..500 {
            let km_per_h = if east_m(step) == 0.0 { 0.0 } else { 14.4 };
            let at_s = began_s + i64::from(step);
            let answer = report(&node, tracker, away(east_m(step), 0.0), at_s, km_per_h).await;
            assert_eq!(answer.status, 200, "{}", answer.text());
        }
        town.step(1).await;
        let own = town.by(&courier.person);
        assert!(is_at(&shown_at(&own).await, away(east_m(499), 0.0)));
        assert_ne!(own.get("/v1/delivery/me").await.ok(200)["quarantined"], true);
        assert_eq!(town.status(&id).await["delivery_state"], "assigned");
    });
}

#[tokio::test(flavor = "multi_thread")]
async fn valid_key_always_gets_200_and_ends_with_a_new_key_or_a_ban() {
    let tables =
        "[limits]\nloopback = true\nper_address = 100\nlogins_per_address = 999".to_owned();
    let mut city =
        TestCity::start_as(&CitySetup { tables, ..CitySetup::default() }.on_three_nodes()).await;
    let founder = city.founder().await;
    let courier = city.courier(&founder).await;
    let (own, node) = (city.by(1, &courier.person), city.at(2));
    let (old, key) = (new_key(&own).await, new_key(&own).await);
    let tracker = (TrackerForm::Query, &*key);
    let ended = report(&node, (TrackerForm::OwnTracks, &old), KITCHEN, now_s(), 0.0).await;
    assert_eq!(ended.code(), Code::KeyInvalid);
    assert_eq!(node.with(&key).get("/v1/me").await.status, 401, "it only reports positions");

    own.put("/v1/delivery/me/online", json!({"online": false})).await.ok(200);
    report(&node, tracker, DOOR, now_s() - 60, 0.0).await.ok(200);
    own.put("/v1/delivery/me/online", json!({"online": true})).await.ok(200);
    // The positions below are up to a minute old, and must lie within the shift.
    CitySetup::default().clock.forward(std::time::Duration::from_secs(61));
    let useless =
        [(KITCHEN, now_s() - 3_600), (KITCHEN, now_s() + 3_600), ((0.0, 0.0), now_s() - 50)];
    for (place, at_s) in useless.into_iter().cycle().take(150) {
        report(&node, tracker, place, at_s, 0.0).await.ok(200);
    }
    node.get(&format!("/v1/track/osmand?id={key}&alt=3&latt=")).await.ok(200);
    let empty = node.request(Method::POST, "/v1/track/owntracks").basic_auth("", Some(&key));
    assert_eq!(send(empty).await.ok(200), json!([]));
    let there = city.by(2, &courier.person);
    assert_eq!(shown_at(&there).await, Value::Null);
    for asked in [&own, &there] {
        assert!(asked.get("/v1/delivery/me/tracker").await.ok(200)["heard_at"].is_string());
    }

    // While the page reports at one node, another ignores the tracker.
    let by_page = |at_s: i64| {
        json!({"positions": [{"point": point(KITCHEN),
        "occurred_at": Timestamp(at_s * SECOND_MS).to_string()}]})
    };
    let began_s = now_s() - 40;
    own.post("/v1/delivery/me/positions", by_page(began_s)).await.ok(200);
    until("node 2 knows it", async || is_at(&shown_at(&there).await, KITCHEN).then_some(())).await;
    report(&node, tracker, away(20.0, 0.0), began_s + 5, 0.0).await.ok(200);
    assert!(is_at(&shown_at(&there).await, KITCHEN));
    report(&node, tracker, away(30.0, 0.0), began_s + 11, 0.0).await.ok(200);
    until("node 1 knows it", async || is_at(&shown_at(&own).await, away(30.0, 0.0)).then_some(()))
        .await;
    report(&city.at(1), tracker, away(40.0, 0.0), began_s + 12, 0.0).await.ok(200);
    assert!(is_at(&shown_at(&own).await, away(40.0, 0.0)), "the tracker goes on at any node");

    let desk = city.by(1, &founder);
    let ban = json!({"courier_id": courier.courier_id, "reason": "a test of keys"});
    for method in [Method::POST, Method::DELETE] {
        assert!(send(desk.request(method, "/v1/admin/bans").json(&ban)).await.status < 300);
        assert_eq!(report(&node, tracker, DOOR, now_s(), 0.0).await.code(), Code::KeyInvalid);
    }
    assert_eq!(own.get("/v1/delivery/me/tracker").await.ok(200), json!({"active": false}));
    let key = new_key(&own).await;
    there.get("/v1/delivery/me/tracker").await.ok(200);
    city.kill_node(1).await;
    city.kill_node(3).await;
    report(&node.at_once(), (TrackerForm::Json, &key), DOOR, now_s(), 0.0).await.ok(200);
    city.end().await;
}

fn with_push(more: &str) -> CitySetup {
    CitySetup { tables: format!("{PLAIN_PUSH}{more}"), ..CitySetup::default() }
}

async fn silent_courier_is_asked_by_push_after_the_others(town: &mut Town) {
    let (url, seen) = push_service().await;
    let (asleep, deaf) =
        (town.courier("bicycle", KITCHEN).await, town.courier("car", KITCHEN).await);
    let awake = town.courier("bicycle", away(1_500.0, 0.0)).await;
    let own = town.by(&asleep.person);
    let subscription = subscription_at(&own, &format!("{url}/pocket"), "courier").await;
    own.post("/v1/me/devices", subscription).await.ok(201);
    town.set_silent(&asleep, true);
    town.set_silent(&deaf, true);
    town.pass(300).await;
    let counts = town.desk().get("/v1/admin/overview").await.ok(200)["counts"].take();
    assert_eq!(counts["couriers_unreachable"], 1, "only the one without push");

    let id = town.accepted(&town.kitchen, DOOR, 2).await;
    town.offered(&awake, &id, 60).await;
    assert!(seen.lock().is_empty());
    town.says(&awake, &id, "declined").await.ok(200);
    town.offered(&asleep, &id, 60).await;
    let headers = until("the push", async || seen.lock().first().map(|it| it.1.clone())).await;
    let ttl_s: u32 = headers["ttl"].to_str().unwrap().parse().unwrap();
    assert!((1..=30).contains(&ttl_s), "the life of the offer, not {ttl_s}");
    assert_eq!(town.work(&deaf).await["offers"], json!([]));

    town.shift(&awake, json!({"online": false})).await.ok(200);
    town.pass(360).await;
    assert_eq!(town.work(&asleep).await["offers"], json!([]), "after ten minutes");
    assert_eq!(town.task(&id).await.unwrap()["detail"], "nobody_reachable");
}

#[test]
fn planner_asks_a_silent_courier_by_push_after_those_with_fresh_positions() {
    Town::play_as(with_push(""), silent_courier_is_asked_by_push_after_the_others);
}

#[test]
fn simple_dispatch_asks_a_silent_courier_by_push_after_those_with_fresh_positions() {
    let setup = with_push("[dispatch]\nmethod = \"one_at_a_time\"");
    Town::play_as(setup, silent_courier_is_asked_by_push_after_the_others);
}

#[test]
fn written_times_are_read_with_and_without_a_zone() {
    Town::play(async |town| {
        let courier = town.courier("bicycle", away(0.0, 0.0)).await;
        town.set_silent(&courier, true);
        let own = town.by(&courier.person);
        let key = new_key(&own).await;
        let cases = [
            ("UTC", "%F %T.000", 0),
            ("Europe/Madrid", "%F %T.000", 0),
            ("Europe/Madrid", "%FT%T", 0),
            ("Asia/Kolkata", "%FT%T%:z", 0),
            ("America/Lima", "%F %T %z", 0),
            ("UTC", "%F %T UTC", 0),
            ("Europe/Madrid", "%F %T", 86_400),
        ];
        for (step, (zone, form, age_s)) in (1..).zip(cases) {
            town.step(20).await;
            let at = jiff::Timestamp::from_second(now_s() - age_s).unwrap().in_tz(zone).unwrap();
            let (at, (lat, lon)) = (at.strftime(form).to_string(), away(f64::from(step * 50), 0.0));
            let path = format!("/v1/track/osmand?id={key}&location={lat},{lon}&timestamp={at}");
            town.city.at(1).get(&path).await.ok(200);
            let shown = shown_at(&own).await;
            assert_eq!(is_at(&shown, (lat, lon)), age_s == 0, "{at}: {shown}");
        }
    });
}
