//! Tests Web Push with a push service that decrypts.

use super::push_service::PushPeer;
use crate::city::{CitySetup, TestCity, until};
use crate::orders::walks::{kitchen_says, state_is};
use crate::people::{DOOR, KITCHEN};
use crate::phones::fake_twilio::FakeTwilio;
use crate::phones::trackers::{TrackerForm, new_key, now_s, report};
use crate::phones::{Cast, PLAIN_PUSH};
use api::codes::Code;
use serde_json::json;
use std::collections::BTreeSet;
use std::time::Duration;

/// The curve's generator, a valid public key of somebody else.
const OTHER_KEY: &str =
    "BGsX0fLhLEJH-Lzm5WOkQPJ3A32BLeszoPShOUXYmMKWT-NC4v4af5uO5-tKfA-eFivOM1drMV7Oy7ZAaDe_UfU";

#[tokio::test(flavor = "multi_thread")]
async fn order_reaches_kitchen_courier_and_customer_without_any_page() {
    let Some(service) = PushPeer::start().await else { return };
    let setup = CitySetup { tables: PLAIN_PUSH.to_owned(), ..CitySetup::default() };
    let mut city = TestCity::start_as(&setup.on_three_nodes()).await;
    let cast = Cast::of(&city, "Café \"Ñ\" <b> 🍜").await;
    let courier = city.courier(&cast.founder).await;
    let tablet = service.subscribe(&city.by(1, &cast.kitchen.staff), "kitchen").await;
    let pocket = service.subscribe(&city.by(2, &courier.person), "courier").await;
    let phone = service.subscribe(&city.by(3, &cast.ana), "customer").await;
    let key = new_key(&city.by(1, &courier.person)).await;
    let tracker = (TrackerForm::Form, &*key);
    setup.clock.forward(std::time::Duration::from_secs(300));
    report(&city.at(2), tracker, KITCHEN, now_s() - 300, 0.0).await.ok(200);

    let id = cast.places(&city).await;
    let news = tablet.told("kitchen_new", &id).await;
    assert_eq!((&news["title"], &news["city"]), (&json!("Café \"Ñ\" <b> 🍜"), &json!("marisol")));
    for status in ["accepted", "preparing", "ready"] {
        kitchen_says(&city, 1, &cast.kitchen, &id, json!({"status": status})).await.ok(200);
    }
    pocket.told("courier_offer", &id).await;
    let killed = city.leading().unwrap();
    city.kill_node(killed).await;
    let node = city.leader().await;
    let (own, path) = (city.by(node, &courier.person), format!("/delivery/me/order/{id}/status"));
    for status in ["accepted", "at_store", "picked_up"] {
        own.patch(&path, json!({"status": status})).await.ok(200);
    }
    state_is(&city.by(node, &cast.ana), &id, "handed_off").await;
    phone.told("order_picked_up", &id).await;
    let offers = pocket.messages().await.into_iter().filter(|it| it["kind"] == "courier_offer");
    assert_eq!(offers.map(|it| it["id"].to_string()).collect::<BTreeSet<_>>().len(), 1);

    until("the tracker's points arrive at the door", async || {
        report(&city.at(node), tracker, DOOR, now_s(), 0.0).await.ok(200);
        phone.messages().await.iter().find(|it| it["kind"] == "courier_at_door").map(drop)
    })
    .await;
    let status = city.by(node, &cast.ana).get(&format!("/order/{id}/status")).await.ok(200);
    assert_eq!(status["delivery_state"], "at_door");
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn urgent_push_without_a_receipt_goes_on_by_text_message() {
    let Some(service) = PushPeer::start().await else { return };
    let twilio = FakeTwilio::start().await;
    let setup = twilio.setup(PLAIN_PUSH);
    let city = TestCity::start_as(&setup).await;
    let cast = Cast::of(&city, "Casa Marisol").await;
    let phone = service.subscribe(&city.by(1, &cast.ana), "customer").await;

    let calm = phone.told("order_accepted", &cast.answered(&city, "accepted").await).await;
    assert_eq!(calm.get("receipt"), None);
    let seen = phone.told("order_rejected", &cast.answered(&city, "rejected").await).await;
    let path = format!("/v1/notices/{}/received", seen["id"].as_str().unwrap());
    for node in [2, 3] {
        city.at(node).post(&path, json!({"receipt": seen["receipt"]})).await.ok(204);
    }
    let id = cast.answered(&city, "rejected").await;
    let unseen = phone.told("order_rejected", &id).await;
    let stolen = city.at(1).post(&path, json!({"receipt": unseen["receipt"]})).await;
    assert_eq!(stolen.code(), Code::FieldInvalid);
    assert_eq!(cast.notices(&city, "waiting", 1).await[0]["order_id"], id);
    assert!(twilio.requests().is_empty());

    setup.clock.forward(Duration::from_secs(31));
    assert_eq!(twilio.request(1).await.form["Body"], unseen["text"]);
    cast.notices(&city, "waiting", 0).await;
    assert_eq!(twilio.requests().len(), 1);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn nothing_is_pushed_after_a_logout_and_expired_devices_are_forgotten() {
    let Some(service) = PushPeer::start().await else { return };
    let setup = CitySetup { tables: PLAIN_PUSH.to_owned(), ..CitySetup::default() };
    let city = TestCity::start_as(&setup).await;
    let cast = Cast::of(&city, "Casa Marisol").await;
    let staff = city.by(1, &cast.kitchen.staff);
    let other_login = city.at(2).with(&city.log_in_again(&cast.kitchen.staff).await);
    let (tablet, expired) =
        (service.subscribe(&staff, "kitchen").await, service.subscribe(&staff, "kitchen").await);
    let lent = service.subscribe(&other_login, "kitchen").await;
    let foreign = service.subscribe_with(&staff, "customer", json!(OTHER_KEY)).await;
    let test = async |device: &str| {
        staff.post(&format!("/v1/me/devices/{device}/test"), json!({})).await.ok(200)
    };
    assert_eq!(test(&lent.device_id).await, json!({"sent": true, "provider": "web_push"}));
    assert_eq!(lent.messages().await[0]["kind"], "test");
    let refused = test(&foreign.device_id).await;
    assert!(refused["reason"].as_str().unwrap().starts_with("refused: 400 Invalid"), "{refused}");

    assert!(other_login.post("/v1/logout", json!({})).await.status < 300);
    expired.expire().await;
    tablet.told("kitchen_new", &cast.places(&city).await).await;
    until("the expired device is forgotten", async || {
        let devices = staff.get("/v1/me/devices").await.text();
        (!devices.contains(&expired.device_id)).then_some(())
    })
    .await;
    assert_eq!(lent.messages().await.len(), 1, "only the test");
    city.end().await;
}
