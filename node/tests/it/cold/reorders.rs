//! Tests that customers can rate, tip, claim and repeat orders that have moved.

use super::{Shop, folders, move_all, text};
use crate::http::Api;
use crate::people::{DOOR, point};
use api::codes::Code;
use serde_json::{Value, json};

/// Places an order, and reads it.
async fn placed(own: &Api, body: Value) -> Value {
    own.get(text(&own.post("/order", body).await.ok(201)["links"]["order"])).await.ok(200)
}

async fn reordered(shop: &Shop, id: &str) -> Value {
    let (own, payment) = (shop.by(&shop.ana), shop.order_body()["payment"].take());
    let again = own.post(&format!("/v1/order/{id}/reorder"), json!({})).await.ok(201);
    placed(&own, json!({"quote_id": again["quote"]["quote_id"], "payment": payment})).await
}

#[tokio::test(flavor = "multi_thread")]
async fn moved_order_is_rated_tipped_claimed_and_repeated_to_its_exact_door() {
    let (_places, setup) = folders();
    let shop = Shop::open(setup, 1).await;
    let (own, mut body) = (shop.by(&shop.ana), shop.order_body());
    body["allergies"] = json!(["lupin"]);
    let id = shop.deliver(&shop.ana, "a", &body).await;
    let path = format!("/v1/order/{id}");
    let tip = json!({"amount": 150, "to": "courier", "payment": body["payment"]});
    let claim = json!({"kind": "missing", "lines": [{"line": 0, "quantity": 1}]});
    for (path, wish) in [
        (format!("/rate/{}", shop.kitchen.id), json!({"stars": 4})),
        (format!("/v1/rate/courier/{}", shop.courier.courier_id), json!({"stars": 5})),
        (format!("/v1/rate/order/{id}"), json!({"restaurant": {"stars": 3}})),
        (format!("{path}/tip"), tip),
        (format!("{path}/claims"), claim),
    ] {
        shop.settled().await;
        assert_eq!(move_all(&shop.desk()).await["waiting"], 0, "{path}");
        let answer = own.post_keyed(&path, &path, &wish).await;
        assert!(answer.status < 300, "{path}: {}", answer.text());
    }
    let claimed = shop.by(&shop.kitchen.staff).get(&path).await.ok(200);
    assert_eq!(claimed["allergies"], body["allergies"]);

    // The first order has come back, and the second one has not.
    let second = shop.deliver(&shop.ana, "b", &body).await;
    move_all(&shop.desk()).await;
    shop.refund(&id, "back").await.ok(201);
    for id in [&id, &second] {
        let new = reordered(&shop, id).await;
        assert_eq!((&new["address"], &new["allergies"]), (&body["address"], &body["allergies"]));
    }
    body["address"] = own.get(&path).await.ok(200)["address"].take();
    assert_ne!(body["address"]["point"], point(DOOR));
    assert_eq!(placed(&own, body).await["address"]["point"], point(DOOR));
    shop.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn order_of_level_three_has_allergies_in_its_note_and_is_repeated_to_a_saved_door() {
    let (_places, mut setup) = folders();
    setup.tables += "[upgrade]\nnewest_level = 3\n";
    let shop = Shop::open(setup, 1).await;
    let (own, mut body) = (shop.by(&shop.ana), shop.order_body());
    body["allergies"] = json!(["peanuts"]);
    let id = shop.deliver(&shop.ana, "a", &body).await;
    let seen = shop.by(&shop.kitchen.staff).get(&format!("/v1/order/{id}")).await.ok(200);
    assert_eq!(seen["note"], "ALLERGY: peanuts.\nplanted note");
    move_all(&shop.desk()).await;
    for (lines, at) in [
        ("Planted Street 9", (DOOR.0 + 0.001, DOOR.1)),
        ("Planted Street 7", (DOOR.0 - 0.01, DOOR.1)),
        ("planted  street 7", DOOR),
    ] {
        let asked = own.post(&format!("/v1/order/{id}/reorder"), json!({})).await;
        assert_eq!(asked.code(), Code::FieldInvalid, "before {lines}");
        own.post("/v1/me/addresses", json!({"lines": lines, "point": point(at)})).await.ok(201);
    }
    assert_eq!(reordered(&shop, &id).await["address"], body["address"]);
    shop.city.end().await;
}
