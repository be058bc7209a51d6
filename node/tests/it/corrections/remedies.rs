//! Vouchers, and remedies for differences with the gateway.

use crate::city::{CitySetup, until};
use crate::fake_stripe::{Bank, FakeStripe};
use crate::few_couriers::town::Town;
use crate::people::KITCHEN;
use api::codes::Code;
use serde_json::json;

#[test]
fn voucher_is_limited_and_works_once_for_its_owner() {
    Town::play(async |town| {
        let giver = town.staff("support").await;
        let give = async |to: &str, key: &str, amount: i64| {
            let body = json!({"amount": amount, "reason": "cold food"});
            town.by(&giver)
                .post_keyed(&format!("/v1/admin/account/{to}/vouchers"), key, &body)
                .await
        };
        let ana = &town.customer.account_id;
        give(&giver.account_id, "own", 500).await.ok(403);
        assert_eq!(give(ana, "large", 50_000).await.code(), Code::VoucherLimit);
        let given = give(ana, "a", 500).await.ok(201);
        assert_eq!(give(ana, "a", 500).await.ok(201), given);
        assert_eq!(town.eater().get("/v1/me/vouchers").await.ok(200), given);
        let mut body = town.cash_order();
        body["coupon_code"] = given["data"][0]["code"].clone();
        assert_eq!(
            town.by(&giver).post("/v1/order", body.clone()).await.code(),
            Code::CouponRefused
        );
        assert_eq!(town.places(body.clone()).await.1["receipt"]["discount"]["amount"], 500);
        assert_eq!(town.eater().post("/v1/order", body).await.code(), Code::CouponRefused);
        assert_eq!(town.eater().get("/v1/me/vouchers").await.ok(200)["data"], json!([]));
    });
}

#[tokio::test(flavor = "multi_thread")]
async fn refund_in_the_gateways_dashboard_is_a_task_and_is_booked_without_a_second_one() {
    const DIFFERENCES: &str = "/v1/admin/differences";
    let stripe = FakeStripe::start().await;
    let town = Town::open(
        CitySetup { tables: stripe.tables(), files: stripe.files(), ..Default::default() },
        1,
    )
    .await;
    let (courier, desk) = (town.courier("bicycle", KITCHEN).await, town.desk());
    let mut body = town.cash_order();
    body["payment"] = json!({"method": "card", "token": stripe.card(Bank::Pays)});
    let id = town.assigned(&courier, body).await;
    town.reports(&courier, &id, "picked_up delivered").await;
    let paid = until("it is paid", async || {
        Some(town.own_order(&id).await).filter(|it| it["payment_state"] == "captured")
    })
    .await;
    stripe.edit_intents(|all| all[0]["latest_charge"]["amount_refunded"] = json!(1_500));
    town.step(600).await;
    let compare = async || {
        desk.post("/v1/admin/payments/reconcile", json!({"since_s": 172_800})).await.ok(200)
    };
    compare().await;
    assert!(town.has_need("payment_difference").await);
    let open = desk.get(DIFFERENCES).await.ok(200)["data"][0].take();
    assert_eq!(open["unbooked_refund"]["amount"], 1_500);
    let remedy = json!({"gateway_ref": open["difference"]["gateway_ref"], "kind": "refunded",
        "revision": open["revision"], "fault": "restaurant", "reason": "in the dashboard"});
    for _ in 0..2 {
        desk.post(DIFFERENCES, remedy.clone()).await.ok(200);
    }
    assert_eq!(compare().await["differences"], json!([]));
    assert!(!town.has_need("payment_difference").await);

    let rest = paid["receipt"]["total"]["amount"].as_i64().unwrap() - 1_500 - 100;
    let body = json!({"amount": rest, "fault": "platform", "reason": "the rest but the tip"});
    desk.post_keyed(&format!("/v1/admin/order/{id}/refund"), "a", &body).await.ok(201);
    until("only the rest is sent", async || (stripe.refunds() == [rest]).then_some(())).await;
    town.city.end().await;
}

#[test]
fn timeline_says_who_has_changed_what_and_shows_a_voucher() {
    Town::play(async |town| {
        let (id, _) = town.places(town.cash_order()).await;
        let order = format!("/v1/order/{id}");
        town.eater().patch(&order, json!({"note": "No leek"})).await.ok(200);
        town.desk().patch(&order, json!({"phone": "+34611000999"})).await.ok(200);
        let vouchers = format!("/v1/admin/account/{}/vouchers", town.customer.account_id);
        let gift = json!({"amount": 500, "reason": "late", "order_id": id});
        town.desk().post_keyed(&vouchers, "a", &gift).await.ok(201);
        let details = async |reader: crate::http::Api| {
            let all = reader.get(&order).await.ok(200)["timeline"].take();
            let shown = all.as_array().unwrap().iter();
            let shown =
                shown.filter(|it| it["by"].is_string() || it["what"] == "order.voucher_given");
            let short = |it: &serde_json::Value| {
                json!([
                    it["by"],
                    it["parts"],
                    it["amount"]["amount"],
                    it["by_account_id"].is_string()
                ])
            };
            json!(Vec::from_iter(shown.map(short)))
        };
        let seen = |has_id: bool| {
            json!([
                ["customer", ["note"], null, has_id],
                ["support", ["contact"], null, has_id],
                ["support", null, 500, has_id]
            ])
        };
        assert_eq!(details(town.desk()).await, seen(true));
        assert_eq!(details(town.eater()).await, seen(false));
        assert_eq!(details(town.by(&town.kitchen.staff)).await, json!([]));
    });
}
