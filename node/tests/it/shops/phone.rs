//! Orders by telephone.

use super::{PHONE, call, id_of, route_of, texts_to, town_with_relay};
use crate::few_couriers::town::Town;
use crate::http::Api;
use crate::orders::walks::state_is;
use crate::people::{DOOR, KITCHEN, PASSWORD, point};
use api::codes::Code;
use serde_json::{Value, json};

#[tokio::test(flavor = "multi_thread")]
async fn caller_pays_by_link_and_a_kitchen_sends_few_messages() {
    let (town, relay) = town_with_relay().await;
    let (anybody, by_link) =
        (town.city.at(1), call(&town.kitchen.ramen, json!({"pay_by_link": true})));
    let order = town.shop_posts("phone-orders", by_link.clone()).await.ok(201);
    let (id, url) = (id_of(&order), &order["kind"]["tracking_url"]);
    relay.told("sms", PHONE, url.as_str().unwrap()).await;
    let pay = format!("{}/payment", route_of(url));
    anybody.post(&pay, json!({"payment": {"method": "cash"}})).await.ok(422);
    let card = json!({"method": "card", "token": "tok_visa"});
    for _ in 0..2 {
        anybody.post_keyed(&pay, "a", &json!({"payment": card})).await.ok(201);
    }
    state_is(&town.cook(), id, "placed").await;
    let audit = town.desk().get(&format!("/v1/admin/audit?subject={id}")).await.text();
    assert!(
        audit.contains("place_phone_order") && audit.contains(&town.kitchen.staff.account_id),
        "{audit}"
    );
    let (path, mut more) =
        (format!("/v1/order/{id}/addition"), json!({"basket": by_link["basket"], "payment": card}));
    more["expected_total"] =
        town.cook().post(&path, more.clone()).await.ok(409)["receipt"]["total"]["amount"].take();
    let with_card = town.cook().post(&path, more.clone()).await;
    assert_eq!(with_card.code(), Code::Forbidden, "staff try no cards");
    more.as_object_mut().unwrap().remove("payment");
    assert!(town.cook().post(&path, more).await.text().contains("enter a second order"));

    for _ in 0..2 {
        let order = town.shop_posts("phone-orders", by_link.clone()).await.ok(201);
        town.cook()
            .post(&format!("/v1/order/{}/cancel", id_of(&order)), json!({"reason": "duplicate"}))
            .await
            .ok(200);
        relay
            .told(
                "sms",
                PHONE,
                &format!("{} by telephone was cancelled", order["number"].as_str().unwrap()),
            )
            .await;
    }
    assert_eq!(town.shop_posts("phone-orders", by_link).await.code(), Code::FieldInvalid);
    let sent = texts_to(&relay, PHONE);
    let total = order["receipt"]["total"]["amount"].as_i64().unwrap();
    let asks = format!("Casa Marisol: please pay €{}.{:02} for", total / 100, total % 100);
    assert!(sent[0].starts_with(&asks), "{sent:?}");
    let mut others = sent.iter().map(|it| it.trim_start_matches(&asks));
    assert!(others.all(|it| !it.contains("Casa") && !it.contains("Rosalind")), "{sent:?}");
    for phone in [PHONE, "+34611000999"] {
        let order = town
            .shop_posts("phone-orders", call(&town.kitchen.ramen, json!({"phone": phone})))
            .await
            .ok(201);
        assert_eq!(order["state"], "accepted");
        let path = format!("/v1/order/{}", id_of(&order));
        town.cook().patch(&path, json!({"phone": PHONE})).await.ok(200);
        town.cook().post(&format!("{path}/cancel"), json!({"reason": "duplicate"})).await.ok(200);
    }
    town.pass(30).await;
    assert_eq!(texts_to(&relay, PHONE), sent);
    town.city.end().await;
}

#[test]
fn kitchen_finds_only_the_addresses_that_it_has_entered() {
    Town::play(async |town| {
        let regular = town.city.confirmed(&town.city.somebody().await, PASSWORD).await;
        town.by(&regular)
            .post("/v1/me/addresses", json!({"point": point(DOOR), "lines": "Saved 1"}))
            .await
            .ok(201);
        let number = json!({"phone": regular.login});
        let found = async |by: Api| {
            let known = by.post(&town.at_shop("callers"), number.clone()).await.ok(200);
            Value::from_iter(
                known["addresses"].as_array().unwrap().iter().map(|it| it["lines"].clone()),
            )
        };
        let (path, body) =
            (town.at_shop("phone-orders"), call(&town.kitchen.ramen, number.clone()));
        town.eater().post(&path, body.clone()).await.ok(403);
        let order = town.desk().post_keyed(&path, "a", &body).await.ok(201);
        assert_eq!(id_of(&town.desk().post_keyed(&path, "a", &body).await.ok(201)), id_of(&order));
        assert_eq!(found(town.desk()).await, json!(["Calle Oculta 7", "Saved 1"]));
        assert_eq!(found(town.cook()).await, json!([]));
        let ticket =
            town.cook().get(&format!("/v1/order/{}", id_of(&order))).await.ok(200).to_string();
        assert!(!ticket.contains("Oculta") && !ticket.contains("/app/t/"), "{ticket}");
        town.cook().post(&path, body).await.ok(201);
        assert_eq!(found(town.cook()).await, json!(["Calle Oculta 7"]));
    });
}

#[test]
fn refused_cash_order_is_the_kitchens_risk_or_bars_the_desks_caller() {
    Town::play(async |town| {
        let courier = town.courier("bicycle", KITCHEN).await;
        let (path, body) = (town.at_shop("phone-orders"), call(&town.kitchen.ramen, json!({})));
        for (by, is_paid) in [(town.cook(), false), (town.desk(), true)] {
            let order = by.post(&path, body.clone()).await.ok(201);
            let id = id_of(&order);
            town.kitchen_says(&town.kitchen, id, json!({"status": "accepted"})).await.ok(200);
            town.cooked(&town.kitchen, id).await;
            town.fetches(&courier, id).await;
            town.fails(&courier, id, "refused").await;
            assert_eq!(
                by.get(&format!("/v1/order/{id}")).await.ok(200)["bill"]["restaurant_paid"],
                is_paid
            );
        }
        assert_eq!(town.desk().post(&path, body).await.code(), Code::OrderDeclined);
    });
}

#[tokio::test(flavor = "multi_thread")]
async fn landline_gets_no_link_and_its_order_becomes_cash() {
    let (town, relay) = town_with_relay().await;
    for (phone, no_sms) in [(PHONE, false), ("985 123 456", true), ("611 222 333 ext. 4", true)] {
        let known = town.shop_posts("callers", json!({"phone": phone})).await.ok(200);
        assert_eq!(known["no_sms"] == true, no_sms, "{phone}");
    }
    let wish = call(&town.kitchen.ramen, json!({"pay_by_link": true, "phone": "985 123 456"}));
    let order = town.shop_posts("phone-orders", wish).await.ok(201);
    town.pass(30).await;
    assert_eq!(texts_to(&relay, "+34985123456"), [""; 0]);
    let cash = format!("phone-orders/{}/cash", id_of(&order));
    town.eater().post(&town.at_shop(&cash), json!({})).await.ok(403);
    for _ in 0..2 {
        let paid = town.shop_posts(&cash, json!({})).await.ok(200);
        assert_eq!([&paid["state"], &paid["payment_state"]], ["accepted", "cash_due"]);
    }
    town.cooked(&town.kitchen, id_of(&order)).await;
    let cancel = format!("/v1/admin/order/{}/cancel?dry_run=true", id_of(&order));
    let bill = town.desk().post(&cancel, json!({"reason": "operator", "fault": "customer"})).await;
    assert_eq!(bill.ok(200)["restaurant_paid"], false, "the kitchen bears the risk of its cash");
    let mut own = town.cash_order();
    own["payment"] = json!({"method": "card", "token": "tok_declined"});
    let unpaid = town.eater().post_keyed("/order", "a", &own).await.json();
    let of_customer = town.at_shop(&format!("phone-orders/{}/cash", id_of(&unpaid)));
    town.desk().post(&of_customer, json!({})).await.ok(404);
    town.city.end().await;
}

#[test]
fn paused_kitchen_serves_callers_with_an_extension_or_without_a_number() {
    Town::play(async |town| {
        let dish = &town.kitchen.ramen;
        town.cook().put(&town.at_shop("availability"), json!({"mode": "paused"})).await.ok(200);
        let by_desk = town.desk().post(&town.at_shop("phone-orders"), call(dish, json!({}))).await;
        assert_eq!(by_desk.code(), Code::RestaurantPaused);
        assert_eq!(
            town.cook().post("/order", town.cash_order()).await.ok(409)["code"],
            "restaurant_paused"
        );
        for typed in
            ["985 123 456 ext. 12", "985123456,12", "+34 985 123 456 (DW 12)", "985123456x12"]
        {
            let order = town.shop_posts("phone-orders", call(dish, json!({"phone": typed}))).await;
            assert_eq!(order.ok(201)["phone"], "+34985123456,12", "{typed}");
        }
        let known = town.shop_posts("callers", json!({"phone": "985123456"})).await.ok(200);
        assert_eq!(known["recipient"], "Rosalind Quill");
        for wrong in ["", "ext. 12", "985123456 or 12"] {
            town.shop_posts("phone-orders", call(dish, json!({"phone": wrong}))).await.ok(422);
        }

        let withheld = json!({"recipient": "Rosa", "basket": [{"dish_id": dish}]});
        let order = town.shop_posts("phone-orders", withheld).await.ok(201);
        let (id, link) = (id_of(&order), route_of(&order["kind"]["tracking_url"]));
        let (anybody, receipt) = (town.city.at(1), format!("{link}/receipt.pdf"));
        anybody.get(&receipt).await.ok(404);
        town.cooked(&town.kitchen, id).await;
        town.kitchen_says(&town.kitchen, id, json!({"status": "handed_over"})).await.ok(200);
        assert_eq!(anybody.get(&link).await.json()["has_receipt"], true);
        assert!(anybody.get(&receipt).await.body.starts_with(b"%PDF"));
        anybody.get(&format!("{link}x/receipt.pdf")).await.ok(404);
    });
}
