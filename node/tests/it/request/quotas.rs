//! Tests the limits on wrong coupon codes, invitations and applications.

use crate::city::TestCity;
use crate::people::{order, profile};
use api::codes::Code;
use serde_json::{Value, json};

#[tokio::test(flavor = "multi_thread")]
async fn no_coupon_code_is_answered_after_20_wrong_ones() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let coupon = json!({"code": "LUNCH2", "gives": {"fixed": {"amount": 200}}});
    city.by(1, &founder).post("/v1/admin/coupons", coupon.clone()).await.ok(201);
    let (ana, ben) = (city.by(1, &kitchen.staff), city.by(1, &city.somebody().await));
    let place = async |code: &str, key: &str| {
        let mut body = order(&kitchen, 1);
        body["coupon_code"] = json!(code);
        ana.post_keyed("/v1/order", key, &body).await
    };
    let quote = |code: Option<&str>| {
        let order = order(&kitchen, 1);
        json!({"restaurant_id": kitchen.id, "basket": order["basket"],
            "address": order["address"], "coupon_code": code})
    };
    place("LUNCH2", "first").await.ok(201);
    for code in (0..10).map(|number| format!("WRONG{number}")) {
        assert_eq!(place(&code, &code).await.code(), Code::CouponRefused);
        assert_eq!(ana.post("/v1/quotes", quote(Some(&code))).await.code(), Code::CouponRefused);
    }
    for code in ["WRONG", "LUNCH2"] {
        place(code, code).await.ok(429);
        ana.post("/v1/quotes", quote(Some(code))).await.ok(429);
    }
    ana.post(&format!("/v1/restaurant/{}/coupons", kitchen.id), coupon).await.ok(429);
    place("LUNCH2", "first").await.ok(201);
    ana.post("/v1/quotes", quote(None)).await.ok(201);
    ben.post("/v1/quotes", quote(Some("LUNCH2"))).await.ok(201);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn restaurant_sends_40_invitations_a_day() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let path = format!("/v1/restaurant/{}/invitations", kitchen.id);
    let body = json!({"contact": "cook@example.org", "role": "kitchen"});
    // A refused invitation is not counted.
    city.by(1, &kitchen.staff).post(&path, body.clone()).await.ok(403);
    for _ in 0..40 {
        city.by(1, &founder).post(&path, body.clone()).await.ok(200);
    }
    let refused = city.by(1, &founder).post(&path, body).await.ok(429);
    assert_eq!(refused["detail"], "40 requests a day (invitations)");
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn owner_has_five_open_applications_and_pages_list_them_all() {
    let city = TestCity::start().await;
    let (operator, owner) = (city.by(1, &city.founder().await), city.by(1, &city.somebody().await));
    let apply = async || owner.post("/v1/restaurant", profile("Tasca")).await;
    let id = |row: &Value| row["restaurant_id"].as_str().unwrap().to_owned();
    let mut ids = Vec::new();
    for _ in 0..5 {
        ids.push(id(&apply().await.ok(201)));
    }
    assert_eq!(apply().await.ok(409)["at_most"], 5);
    let rejected = ids.remove(0);
    let reject = format!("/v1/admin/restaurant/{rejected}/reject");
    operator.post(&reject, json!({"reason": "No menu"})).await.ok(200);
    ids.push(id(&apply().await.ok(201)));
    owner.post(&format!("/v1/restaurant/{rejected}/reapply"), json!({})).await.ok(409);

    ids.sort();
    ids.push(rejected);
    let mut cursor = String::new();
    for (expected, has_more) in ids.chunks(2).zip([true, true, false]) {
        let page = operator.get(&format!("/v1/admin/applications?limit=2{cursor}")).await.ok(200);
        assert_eq!(page["data"].as_array().unwrap().iter().map(id).collect::<Vec<_>>(), expected);
        assert_eq!(page["has_more"], has_more);
        cursor = format!("&cursor={}", page["next_cursor"].as_str().unwrap_or_default());
    }
    assert_eq!(operator.get("/v1/admin/applications?cursor=x").await.code(), Code::ParamInvalid);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn staff_list_goes_on_after_200_people() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let path = format!("/v1/restaurant/{}/staff", city.kitchen(&founder, "Tasca").await.id);
    let operator = city.by(1, &founder);
    for _ in 0..200 {
        let grant = json!({"account_id": city.somebody().await.account_id, "role": "kitchen"});
        operator.post(&path, grant).await.ok(200);
    }
    assert_eq!(operator.get(&path).await.ok(200)["data"].as_array().unwrap().len(), 201);
    city.end().await;
}
