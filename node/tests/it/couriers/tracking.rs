//! Tests what follows from the positions of couriers: who sees them, trails, detected arrivals and
//! the quarantine of couriers whose positions are faked.

use crate::city::{CitySetup, TestCity, until};
use crate::clock::TestClock;
use crate::couriers::{ready, says, takes};
use crate::live::{Frame, Socket, Stream, feed_of};
use crate::people::{DOOR, KITCHEN, PASSWORD, TestCourier, TestKitchen, TestPerson, order, point};
use api::codes::Code;
use domain::ids::{DeliveryId, OrderId};
use serde_json::{Value, json};
use std::time::Duration;

/// A place near the restaurant with seven decimals, and the same with five and with three.
const EXACT: (f64, f64) = (43.551_234_5, -5.918_765_4);
const FINE: (f64, f64) = (43.551_23, -5.918_77);
const COARSE: (f64, f64) = (43.551, -5.919);
/// A place 3.3 km from the restaurant.
const FAR: (f64, f64) = (43.580, -5.920);

/// A city with one order that a courier has accepted.
struct Scene {
    city: TestCity,
    founder: TestPerson,
    kitchen: TestKitchen,
    ana: TestPerson,
    courier: TestCourier,
    order_id: String,
}

impl Scene {
    async fn start(setup: &CitySetup) -> Self {
        let city = TestCity::start_as(setup).await;
        let founder = city.founder().await;
        let kitchen = city.kitchen(&founder, "Casa Marisol").await;
        let (ana, courier) = (city.somebody().await, city.courier(&founder).await);
        let order_id = ready(&city, &kitchen, &ana, order(&kitchen, 1)).await;
        takes_at_kitchen(&city, &courier, &order_id).await;
        Self { city, founder, kitchen, ana, courier, order_id }
    }

    /// Status of the order as a person reads it at node 3.
    async fn status(&self, person: &TestPerson) -> Value {
        let path = format!("/order/{}/status", self.order_id);
        self.city.by(3, person).get(&path).await.ok(200)
    }

    /// Reports a position at node 1 until the status of the order meets a condition for a person.
    async fn report_until(
        &self,
        report: Value,
        person: &TestPerson,
        is_met: impl Fn(&Value) -> bool,
    ) -> Value {
        until("the status follows the position", async || {
            send(&self.city, &self.courier, report.clone()).await;
            Some(self.status(person).await).filter(&is_met)
        })
        .await
    }

    /// Moves the courier, and waits until the customer is shown this position.
    async fn move_to(&self, place: (f64, f64), shown: (f64, f64)) {
        let is_shown = |status: &Value| status["courier"]["position"] == point(shown);
        self.report_until(json!({"point": point(place)}), &self.ana, is_shown).await;
    }

    /// Moves the courier, and waits until node 3 knows the position.
    async fn move_unseen_to(&self, place: (f64, f64)) {
        until("node 3 knows the position", async || {
            send(&self.city, &self.courier, json!({"point": point(place)})).await;
            let own = self.city.by(3, &self.courier.person).get("/v1/delivery/me").await.ok(200);
            (own["position"] == point(place)).then_some(())
        })
        .await;
    }

    async fn press(&self, status: &str) {
        let word = json!({"status": status});
        says(&self.city, 3, &self.courier, &self.order_id, word).await.ok(200);
    }

    async fn stream(&self) -> Stream {
        let path = format!("/v1/order/{}/stream", self.order_id);
        Stream::open(&self.city.by(3, &self.ana), &path).await
    }
}

async fn send(city: &TestCity, courier: &TestCourier, report: Value) {
    let body = json!({"positions": [report]});
    city.by(1, &courier.person).post("/v1/delivery/me/positions", body).await.ok(200);
}

/// Reports positions at the restaurant until the courier is offered an order, and accepts it. No
/// position is on its way to node 1 afterwards.
async fn takes_at_kitchen(city: &TestCity, courier: &TestCourier, order_id: &str) {
    until("the order is offered", async || {
        send(city, courier, json!({"point": point(KITCHEN)})).await;
        let work = city.by(1, &courier.person).get("/delivery/assignments").await.ok(200);
        (work["offers"][0]["order_id"] == order_id).then_some(())
    })
    .await;
    takes(city, courier, order_id).await;
}

async fn next_position(stream: &mut Stream) -> Value {
    stream.until_event("position").await.pop().unwrap().data
}

fn delivery_of(order_id: &str) -> DeliveryId {
    DeliveryId::of(order_id.parse::<OrderId>().unwrap())
}

#[tokio::test(flavor = "multi_thread")]
async fn position_is_rounded_before_the_pick_up_and_hidden_after_the_delivery() {
    let scene = Scene::start(&CitySetup::default()).await;
    let Scene { city, founder, kitchen, ana, courier, order_id } = &scene;
    let mut stream = scene.stream().await;
    let mut socket = Socket::open(city, 2, ana, &format!("/v1/order/{order_id}/live")).await;
    let seen_by = async |person| scene.status(person).await["courier"]["position"].clone();

    scene.move_to(FAR, FAR).await;
    assert_eq!(seen_by(&kitchen.staff).await, Value::Null, "the courier is 3.3 km away");
    scene.move_to(EXACT, COARSE).await;
    assert_eq!(seen_by(&kitchen.staff).await, point(FINE));
    assert_eq!(seen_by(founder).await, point(EXACT));
    while next_position(&mut stream).await["position"] != point(COARSE) {}

    scene.press("picked_up").await;
    scene.move_to(EXACT, FINE).await;
    assert_eq!(seen_by(&kitchen.staff).await, Value::Null, "the courier has left");
    while next_position(&mut stream).await["position"] != point(FINE) {}
    while socket.until("position").await["data"]["position"] != point(FINE) {
        send(city, courier, json!({"point": point(EXACT)})).await;
        socket.next().await;
    }

    scene.move_to(DOOR, DOOR).await;
    scene.press("delivered").await;
    stream.until_event("delivery.delivered").await;
    scene.move_unseen_to(FAR).await;
    assert_eq!(scene.status(ana).await["courier"], Value::Null);
    city.by(3, ana).post(&format!("/rate/{}", kitchen.id), json!({"stars": 5})).await.ok(201);
    let later: Vec<Frame> = stream.until_event("order.rated").await;
    assert!(later.iter().all(|frame| frame.event != "position"), "{later:?}");

    let own = city.by(1, &courier.person);
    own.put("/v1/delivery/me/online", json!({"online": false})).await.ok(200);
    send(city, courier, json!({"point": point(KITCHEN)})).await;
    let listed = city.by(1, founder).get("/v1/admin/couriers").await.ok(200);
    assert_eq!(listed["data"][0]["courier_id"], courier.courier_id);
    assert_eq!(listed["data"][0]["position"], Value::Null, "the courier is off shift");
    assert_eq!(own.get("/v1/delivery/me/route").await.ok(200)["from"], Value::Null);
    scene.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn courier_who_has_lost_a_delivery_is_no_longer_shown_to_its_customer() {
    let scene = Scene::start(&CitySetup::default()).await;
    let Scene { city, founder, ana, courier, order_id, .. } = &scene;
    let mut stream = scene.stream().await;
    let first_rides = city.rides(1, courier, EXACT);
    assert_eq!(next_position(&mut stream).await["courier_id"], courier.courier_id);

    let unassign = format!("/v1/admin/delivery/{}/unassign", delivery_of(order_id));
    city.by(3, founder).post(&unassign, json!({"reason": "no answer"})).await.ok(200);
    stream.until_event("delivery.unassigned").await;
    assert_eq!(scene.status(ana).await["courier"], Value::Null);

    let second = city.courier(founder).await;
    let second_rides = city.rides(2, &second, KITCHEN);
    takes(city, &second, order_id).await;
    for _ in 0..2 {
        let seen = next_position(&mut stream).await;
        assert_eq!(seen["courier_id"], second.courier_id);
        assert_eq!(seen["position"], point(KITCHEN));
    }
    drop((first_rides, second_rides));
    scene.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn position_is_frozen_while_the_courier_is_at_the_door_of_another_customer() {
    const OTHER_DOOR: (f64, f64) = (43.5540, -5.9240);
    let scene = Scene::start(&CitySetup::default()).await;
    let Scene { city, kitchen, ana, courier, .. } = &scene;
    let (bea, mut body) = (city.somebody().await, order(kitchen, 2));
    body["address"]["point"] = point(OTHER_DOOR);
    let other = ready(city, kitchen, &bea, body).await;
    takes_at_kitchen(city, courier, &other).await;
    scene.press("picked_up").await;
    says(city, 3, courier, &other, json!({"status": "picked_up"})).await.ok(200);

    let at_other_door = json!({"point": point(OTHER_DOOR)});
    let is_frozen = |status: &Value| status["courier"]["at_other_stop"] == true;
    // Node 3 learns of the second pick-up in the background, and freezes positions from then on.
    scene.report_until(at_other_door.clone(), ana, is_frozen).await;
    scene.move_to(EXACT, FINE).await;
    let frozen = scene.report_until(at_other_door, ana, is_frozen).await;
    assert_eq!(frozen["courier"]["position"], point(FINE));

    says(city, 3, courier, &other, json!({"status": "delivered"})).await.ok(200);
    scene.move_unseen_to((43.5545, OTHER_DOOR.1)).await;
    assert_eq!(next_position(&mut scene.stream().await).await["position"], point(FINE));
    scene.move_to(DOOR, DOOR).await;
    scene.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn slow_positions_at_a_stop_are_an_arrival_and_the_button_still_works() {
    let scene = Scene::start(&CitySetup::default()).await;
    for (place, state, next) in [(KITCHEN, "at_store", "picked_up"), (DOOR, "at_door", "delivered")]
    {
        let report = json!({"point": point(place), "speed_mps": 0.5});
        scene.report_until(report, &scene.ana, |status| status["delivery_state"] == state).await;
        scene.move_unseen_to(place).await;
        scene.press(state).await;
        scene.press(next).await;
    }
    let types = "&types=delivery.at_store,delivery.at_door,delivery.arrival_detected";
    let events = feed_of(&scene.city.by(3, &scene.founder), types).await;
    let kinds: Vec<_> = events.iter().map(|event| event["type"].as_str().unwrap()).collect();
    let detected = "delivery.arrival_detected";
    assert_eq!(kinds, ["delivery.at_store", detected, "delivery.at_door", detected]);
    scene.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn trail_is_stored_after_the_delivery_audited_when_read_and_erased_with_the_courier() {
    let clock = TestClock::default();
    let scene = Scene::start(&CitySetup { clock: clock.clone(), ..CitySetup::default() }).await;
    let Scene { city, founder, ana, courier, order_id, .. } = &scene;
    let path = format!("/v1/admin/order/{order_id}/trail");
    let trail_at = async |node| city.by(node, founder).get(&path).await.ok(200);
    let has = |trail: &Value, place| {
        trail["points"].as_array().unwrap().iter().any(|it| it["point"] == point(place))
    };
    scene.press("picked_up").await;
    for (place, kept) in [(EXACT, FINE), (DOOR, DOOR)] {
        for node in 1..=3 {
            until("the trail in memory has the position", async || {
                send(city, courier, json!({"point": point(place)})).await;
                let trail = trail_at(node).await;
                (has(&trail, kept) && trail["expires_at"].is_null()).then_some(())
            })
            .await;
        }
    }
    scene.press("delivered").await;
    scene.move_unseen_to(FAR).await;
    clock.forward(Duration::from_secs(61));
    let stored = until("the trail is stored", async || {
        Some(trail_at(2).await).filter(|trail| trail["expires_at"].is_string())
    })
    .await;
    assert!(has(&stored, FINE) && has(&stored, DOOR) && !has(&stored, FAR), "{stored}");
    assert_eq!(stored["courier_id"], courier.courier_id);

    assert_eq!(city.by(1, ana).get(&path).await.code(), Code::Forbidden);
    let read = city.by(3, founder).get(&path).await;
    let reads = format!("/v1/admin/audit/find?command=read_trail&subject={order_id}&limit=200");
    let audited = city.by(3, founder).get(&reads).await.ok(200).to_string();
    assert!(audited.contains(&founder.account_id) && audited.contains("read_trail"), "{audited}");
    assert!(has(&read.ok(200), DOOR));

    let work =
        city.by(1, &courier.person).get("/v1/me/export").await.ok(200)["courier_work"].take();
    assert_eq!(work["deliveries"][0]["trail"], stored["points"]);
    assert_eq!(work["earnings"][0]["order_id"], **order_id);

    city.by(1, &courier.person).delete("/v1/me", json!({"password": PASSWORD})).await.ok(200);
    for node in 1..=3 {
        assert_eq!(trail_at(node).await["points"], json!([]), "node {node}");
    }
    scene.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn confirmed_quarantine_stops_offers_until_a_minute_of_positions_was_plausible() {
    let tables = "[tracking]\nquarantine = true".to_owned();
    let city = TestCity::start_as(&CitySetup { tables, ..CitySetup::default() }).await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let (ana, courier) = (city.somebody().await, city.courier(&founder).await);

    let is_quarantined_after = async |later_ms: i64, place: (f64, f64)| {
        let clock = TestClock::default();
        clock.forward_to(clock.now_ms() + later_ms);
        send(&city, &courier, json!({"point": point(place)})).await;
        city.by(2, &courier.person).get("/v1/delivery/me").await.ok(200)["quarantined"] == true
    };
    let mut places = (0..40).map(|step| (43.45 + f64::from(step) * 0.005, KITCHEN.1)).cycle();
    let desk = city.by(1, &founder);
    let proposal = until("the quarantine is proposed", async || {
        assert!(!is_quarantined_after(1_000, places.next()?).await);
        let queue = desk.get("/v1/admin/decisions").await.ok(200);
        queue["data"][0]["decision"]["decision_id"].as_str().map(str::to_owned)
    })
    .await;
    desk.post(&format!("/v1/admin/decisions/{proposal}/settle"), json!({"state": "made"}))
        .await
        .ok(200);

    let work = city.by(1, &courier.person).get("/delivery/assignments").await.ok(200);
    assert_eq!(work["no_offers"], "quarantined");
    assert_eq!(desk.get("/v1/admin/overview").await.ok(200)["counts"]["couriers_free"], 0);
    let order_id = ready(&city, &kitchen, &ana, order(&kitchen, 1)).await;
    let offer = format!("/v1/admin/delivery/{}/offer", delivery_of(&order_id));
    let refused =
        city.by(3, &founder).post(&offer, json!({"courier_id": courier.courier_id})).await;
    assert_eq!(refused.code(), Code::NotOfferable);
    until("the quarantine has ended", async || {
        (!is_quarantined_after(15_000, KITCHEN).await).then_some(())
    })
    .await;
    takes_at_kitchen(&city, &courier, &order_id).await;
    let types = "&types=courier.quarantined,courier.quarantine_ended";
    let events = feed_of(&city.by(2, &founder), types).await;
    let kinds: Vec<_> = events.iter().map(|event| event["type"].as_str().unwrap()).collect();
    assert_eq!(kinds[..2], ["courier.quarantined", "courier.quarantine_ended"]);
    city.end().await;
}
