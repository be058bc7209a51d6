//! Tests the operators' app: open orders, orders that need attention, and offers to a courier that
//! the operator chooses.

use crate::city::{TestCity, until};
use crate::orders::walks::{kitchen_says, state_is};
use crate::people::{KITCHEN, TestCourier, order};
use api::codes::Code;
use serde_json::{Value, json};

async fn offers(city: &TestCity, courier: &TestCourier) -> Value {
    city.by(2, &courier.person).get("/delivery/assignments").await.ok(200)["offers"].clone()
}

/// A customer calls an operator and reads out the number of an order. The operator offers its
/// delivery to a courier.
#[tokio::test(flavor = "multi_thread")]
async fn order_is_found_by_its_number_and_offered_to_a_courier() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let desk = city.by(1, &founder);
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let ana = city.somebody().await;
    // The position of the second courier is unknown, so only operators can make an offer.
    let (near, called) = (city.courier(&founder).await, city.courier(&founder).await);
    let _rides = city.rides(1, &near, KITCHEN);
    let placed = city.by(2, &ana).post("/order", order(&kitchen, 1)).await.ok(201);
    let id = placed["order_id"].as_str().unwrap().to_owned();
    state_is(&city.by(3, &ana), &id, "placed").await;
    kitchen_says(&city, 3, &kitchen, &id, json!({"status": "accepted"})).await.ok(200);

    let number = id[id.len() - 4..].to_owned();
    let found = desk.get(&format!("/v1/admin/orders?number=%23{number}")).await.ok(200);
    assert_eq!(found["data"][0]["order_id"], id, "{found}");
    assert_eq!(found["data"].as_array().unwrap().len(), 1);
    let delivery_id = found["data"][0]["delivery_id"].as_str().unwrap().to_owned();
    assert_eq!(desk.get("/v1/admin/orders?number=K7").await.code(), Code::ParamInvalid);

    until("the near one is asked", async || {
        (offers(&city, &near).await != json!([])).then_some(())
    })
    .await;
    let path = format!("/v1/admin/delivery/{delivery_id}/offer");
    let wish = json!({"courier_id": called.courier_id});
    desk.post(&path, wish.clone()).await.ok(200);
    city.by(3, &founder).post(&path, wish).await.ok(200);
    assert_eq!(offers(&city, &called).await[0]["order_id"], id);
    assert_eq!(offers(&city, &near).await, json!([]));

    let overview = desk.get("/v1/admin/overview").await.ok(200);
    let counts = &overview["counts"];
    for (name, expected) in [
        ("open_orders", 1),
        ("late_orders", 0),
        ("couriers_online", 2),
        ("couriers_free", 1),
        ("couriers_unapproved", 0),
        ("restaurants_open", 1),
        ("claims", 0),
    ] {
        assert_eq!(counts[name], expected, "{name}: {counts}");
    }
    assert_eq!(overview["needs"], json!([]));

    let all = desk.get("/v1/admin/couriers?all=true").await.ok(200);
    let couriers = all["data"].as_array().unwrap();
    assert_eq!((couriers.len(), &all["has_more"]), (2, &json!(false)));
    let with_places = couriers.iter().filter(|courier| courier["position"].is_object());
    let with_places: Vec<_> = with_places.map(|courier| &courier["courier_id"]).collect();
    assert_eq!(with_places, [&json!(near.courier_id)]);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn late_repeats_neither_offer_a_delivery_again_nor_take_it_from_its_next_courier() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    // The courier's position is unknown, so only operators make offers.
    let (ana, courier) = (city.somebody().await, city.courier(&founder).await);
    let placed = city.by(2, &ana).post("/order", order(&kitchen, 1)).await.ok(201);
    let id = placed["order_id"].as_str().unwrap().to_owned();
    state_is(&city.by(3, &ana), &id, "placed").await;
    kitchen_says(&city, 3, &kitchen, &id, json!({"status": "accepted"})).await.ok(200);
    let (desk, own) = (city.by(1, &founder), city.by(2, &courier.person));
    let delivery_id = crate::few_couriers::town::delivery_of(&id);
    let [offer, unassign] =
        ["offer", "unassign"].map(|verb| format!("/v1/admin/delivery/{delivery_id}/{verb}"));
    let (whom, why) = (json!({"courier_id": courier.courier_id}), json!({"reason": "no answer"}));
    let (step, yes) = (format!("/delivery/me/order/{id}/status"), json!({"status": "accepted"}));

    desk.post_keyed(&offer, "first", &whom).await.ok(200);
    own.patch(&step, yes.clone()).await.ok(200);
    desk.post_keyed(&unassign, "first", &why).await.ok(200);
    desk.post_keyed(&offer, "first", &whom).await.ok(200);
    assert_eq!(offers(&city, &courier).await, json!([]));

    desk.post_keyed(&offer, "second", &whom).await.ok(200);
    own.patch(&step, yes).await.ok(200);
    desk.post_keyed(&unassign, "first", &why).await.ok(200);
    assert_eq!(own.get("/delivery/assignments").await.ok(200)["deliveries"][0]["order_id"], id);
    city.end().await;
}
