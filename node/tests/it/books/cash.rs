//! Tests cash from couriers, refunds of cash orders, and cities without cash or cards.

use super::{Business, cents, rows, text};
use crate::city::CitySetup;
use crate::orders::prices::put;
use api::codes::Code;
use serde_json::json;

#[tokio::test(flavor = "multi_thread")]
async fn cash_is_handed_in_once_for_each_key_and_cash_refunds_are_owed_until_paid() {
    let (city, business, casa) = Business::start(&CitySetup::default()).await;
    let id = business.sell(&casa, &[("meal", 2)], json!({"tip": 30})).await;
    let (courier, desk) = (&business.courier.courier_id, &business.desk);
    let (pay, held) = (business.balance(courier).await, format!("cash:{courier}"));
    assert_eq!(business.balance(&held).await, 2_629);
    let path = format!("/v1/admin/courier/{courier}/cash");
    for node in [1, 2] {
        let desk = city.by(node, &city.founder().await);
        let booked = desk.post_keyed(&path, "one", &json!({"amount": 1_000})).await.ok(201);
        assert_eq!(cents(&booked["left"]), 1_629);
    }
    assert_eq!((business.balance(courier).await, business.balance("till").await), (pay, 1_000));
    let too_much = desk.post_keyed(&path, "two", &json!({"amount": 1_630})).await;
    assert!(too_much.text().contains("16.29 EUR"), "{}", too_much.text());
    for (key, amount, left) in [("typo", 1_600, 29), ("undo", -1_600, 1_629)] {
        let booked = desk.post_keyed(&path, key, &json!({"amount": amount})).await.ok(201);
        assert_eq!(cents(&booked["left"]), left);
    }
    let tax = json!({"amount": 15_300, "reason": "March"});
    let too_much = desk.post_keyed("/v1/admin/tax-payments", "tax", &tax).await;
    assert!(too_much.text().contains("1.53 EUR that you owe"), "{}", too_much.text());
    let cash = business.get("/v1/admin/balances?kind=cash").await;
    assert_eq!((rows(&cash["data"]).len(), &cash["data"][0]["name"]), (1, &json!("Ana")));

    let refund = business.refund(&id, json!({"amount": 500, "fault": "platform"})).await;
    assert_eq!((&refund["state"], &refund["owed"]), (&json!("by_hand"), &json!(true)));
    assert_eq!(
        (business.balance("refunds_owed").await, business.balance("till").await),
        (-500, 1_000)
    );
    let owed = async || business.get("/v1/admin/refunds/owed").await["data"].take();
    assert_eq!(owed().await[0]["refund_id"], refund["refund_id"]);
    for _ in 0..2 {
        let path = format!("/v1/admin/refunds/{}/paid", text(&refund["refund_id"]));
        assert!(desk.post(&path, json!({})).await.ok(200)["owed"].is_null());
    }
    assert_eq!((owed().await, business.balance("till").await), (json!([]), 500));

    put(desk, "selling", json!({"cash": false})).await.ok(200);
    assert_eq!(business.get("/v1/city").await["payment"]["no_cash"], true);
    assert_eq!(business.order(&casa, &[("meal", 1)], json!({})).await.code(), Code::MethodOff);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn city_without_a_gateway_takes_only_cash() {
    let tables = "[payments]\ngateway = \"none\"\n".to_owned();
    let (city, business, casa) = Business::start(&CitySetup { tables, ..Default::default() }).await;
    assert_eq!(business.get("/v1/city").await["payment"]["gateway"], "none");
    let steps = business.get("/v1/opening").await;
    let payments = rows(&steps["steps"]).iter().find(|step| step["step"] == "payments");
    assert_eq!(payments.unwrap()["done"], true);
    let card = json!({"payment": {"method": "card", "token": "tok_visa"}});
    assert_eq!(business.order(&casa, &[("meal", 1)], card.clone()).await.code(), Code::MethodOff);
    let id = business.sell(&casa, &[("meal", 1)], json!({})).await;
    let tip = json!({"amount": 100, "to": "courier", "payment": card["payment"]});
    let customer = business.by(&business.customer);
    let tipped = customer.post_keyed(&format!("/v1/order/{id}/tip"), "tip", &tip).await;
    assert_eq!(tipped.code(), Code::MethodOff);
    let neither = put(&business.desk, "selling", json!({"cash": false})).await;
    assert_eq!(neither.code(), Code::FieldInvalid);
    city.end().await;
}
