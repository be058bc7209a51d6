//! Tests wallets and local methods with a fake of Stripe.

use super::{Business, Restaurant, cents, messages, rows, text};
use crate::city::{CitySetup, TestCity, until};
use crate::fake_stripe::FakeStripe;
use crate::fdctl::fdctl;
use api::codes::Code;
use serde_json::{Value, json};

/// A city with a domain, whose customers can pay by iDEAL.
pub(super) async fn open(stripe: &FakeStripe) -> (TestCity, Business, Restaurant) {
    let more = "allow_test_cards = true\nreturn_url = \"https://food.example/app/\"\n\
        [http]\ncors_origins = [\"https://food.example\"]\n";
    let setup =
        CitySetup { tables: stripe.tables() + more, files: stripe.files(), ..Default::default() };
    let (city, business, casa) = Business::start(&setup).await;
    fdctl(&city, &city.founder().await, "payments methods --on iDEAL").await.unwrap();
    (city, business, casa)
}

pub(super) fn local(kind: &str) -> Value {
    let payer = json!({"name": "Ana Peeters", "email": "ana@example.com", "phone": "611 222 333",
        "code": "123 456"});
    json!({"payment": {"method": "wallet", "type": kind, "payer": payer}})
}

impl Business {
    pub(super) async fn order_has(&self, id: &str, pointer: &str, value: &str) -> Value {
        let (ana, path) = (self.by(&self.customer), format!("/v1/order/{id}"));
        until(value, async || {
            Some(ana.get(&path).await.ok(200))
                .filter(|it| it.pointer(pointer).is_some_and(|it| it == value))
        })
        .await
    }

    /// Orders a meal and bread for 24.99, and waits until the bank asks.
    pub(super) async fn at_bank(&self, at: &Restaurant, kind: &str) -> String {
        let id = text(
            &self.order(at, &[("meal", 1), ("bread", 1)], local(kind)).await.ok(201)["order_id"],
        )
        .to_owned();
        self.order_has(&id, "/payment_state", "action_required").await;
        id
    }

    /// Pays such an order without a webhook, and lets the kitchen answer.
    pub(super) async fn answered(
        &self,
        stripe: &FakeStripe,
        at: &Restaurant,
        kind: &str,
        answer: Value,
    ) -> String {
        let id = self.at_bank(at, kind).await;
        stripe.confirm(&id);
        self.order_has(&id, "/state", "placed").await;
        self.desk
            .patch(&format!("/restaurant/{}/order/{id}/status", at.kitchen.id), answer)
            .await
            .ok(200);
        id
    }

    pub(super) async fn differences(&self) -> Vec<Value> {
        rows(&self.get("/v1/admin/differences").await["data"]).to_vec()
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn money_paid_at_once_is_owed_until_delivery_and_a_hold_is_only_released() {
    let stripe = FakeStripe::start().await;
    let (city, business, casa) = open(&stripe).await;
    let (ana, reject) =
        (&business.customer.account_id, json!({"status": "rejected", "reason": "busy"}));
    let id = business.answered(&stripe, &casa, "ideal", json!({"status": "accepted"})).await;
    assert_eq!([business.balance(ana).await, business.balance("gateway").await], [-2_499, 2_499]);
    business.complete(&casa, id).await;
    let id = business.answered(&stripe, &casa, "ideal", reject.clone()).await;
    business.order_has(&id, "/refund_state", "refunded").await;
    let rated = business
        .by(&business.customer)
        .post(&format!("/v1/rate/order/{id}"), json!({"restaurant": {"stars": 1}}))
        .await;
    assert_eq!(rated.code(), Code::NotRateable);
    business.desk.put("/v1/admin/payment-methods/paypal", json!({"is_on": true})).await.ok(200);
    let id = business.answered(&stripe, &casa, "paypal", reject).await;
    business.order_has(&id, "/payment_state", "voided").await;
    assert_eq!([business.balance(ana).await, business.balance("gateway").await], [0, 2_499]);
    assert_eq!(
        (stripe.refunds(), stripe.requests("/capture").len(), business.differences().await),
        (vec![2_499], 0, vec![])
    );
    assert_eq!(messages(&city, "wants you to confirm").await, 0);
    assert!(!stripe.shapes().contains("Peeters"), "these methods need no name");
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn added_dish_is_a_new_payment_whose_rest_goes_back_even_if_the_end_is_corrected() {
    let stripe = FakeStripe::start().await;
    let (city, business, casa) = open(&stripe).await;
    let id = business.answered(&stripe, &casa, "ideal", json!({"status": "accepted"})).await;
    let bread = rows(&casa.menu["dishes"]).iter().find(|it| it["ref"] == "bread").unwrap();
    let body = json!({"basket": [{"dish_id": bread["dish_id"]}], "expected_total": 3_499,
        "payment": local("ideal")["payment"]});
    let asked = business
        .by(&business.customer)
        .post_keyed(&format!("/v1/order/{id}/addition"), "a", &body)
        .await;
    assert_eq!(asked.code(), Code::PaymentTooLow);
    business.order_has(&id, "/payments/1/state", "action_required").await;
    stripe.call(&business.node, "payment_intent.succeeded", &stripe.confirm_last()).await;
    until("the customer is told", async || {
        (messages(&city, "replaced payment").await == 1).then_some(())
    })
    .await;
    // The customer never comes back to ask for the bread again.
    business.complete(&casa, id.clone()).await;
    assert_eq!(stripe.refunds(), [2_499, 1_000]);
    let truth = json!({"truth": "not_delivered", "fault": "courier", "reason": "never came"});
    business.desk.post_keyed(&format!("/v1/admin/order/{id}/correct"), "c", &truth).await.ok(200);
    business.settled().await;
    assert_eq!(stripe.refunds(), [2_499, 1_000, 2_499]);
    assert_eq!(
        [business.balance(&business.customer.account_id).await, business.balance("gateway").await],
        [0, 0]
    );
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn automatic_refund_that_fails_is_a_task_and_is_paid_once() {
    let stripe = FakeStripe::start().await;
    let (city, business, casa) = open(&stripe).await;
    let id = business.answered(&stripe, &casa, "ideal", json!({"status": "accepted"})).await;
    stripe.edit_intents(|all| all.last_mut().unwrap()["latest_charge"]["disputed"] = json!(true));
    business
        .desk
        .post(
            &format!("/v1/admin/order/{id}/cancel"),
            json!({"reason": "operator", "fault": "platform"}),
        )
        .await
        .ok(200);
    let task = until("a task", async || business.differences().await.pop()).await;
    assert!(text(&task["difference"]["theirs"]).contains("24.99 EUR has failed"), "{task}");
    let refund = json!({"amount": 1, "fault": "platform", "reason": "again"});
    assert_eq!(
        business
            .desk
            .post_keyed(&format!("/v1/admin/order/{id}/refund"), "r", &refund)
            .await
            .code(),
        Code::OverCaptured
    );
    let done = json!({"gateway_ref": task["difference"]["gateway_ref"], "kind": "refused",
        "revision": task["revision"], "reason": "sent"});
    for _ in 0..2 {
        business.desk.post("/v1/admin/differences", done.clone()).await.ok(200);
    }
    assert_eq!(
        [business.balance(&business.customer.account_id).await, business.balance("bank").await],
        [0, -2_499]
    );
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn payment_at_once_that_stripe_refunds_or_the_city_has_lost_is_a_task() {
    let stripe = FakeStripe::start().await;
    let (city, business, casa) = open(&stripe).await;
    let id = business.answered(&stripe, &casa, "ideal", json!({"status": "accepted"})).await;
    let mut lost = stripe.intent(&id);
    lost["id"] = json!("pi_lost");
    stripe.edit_intents(|all| {
        all.last_mut().unwrap()["latest_charge"]["amount_refunded"] = json!(2_499);
        all.push(lost);
    });
    let tasks =
        until("two tasks", async || Some(business.differences().await).filter(|it| it.len() == 2))
            .await;
    assert!(json!(tasks).to_string().contains("unless the food came"), "{tasks:?}");
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn only_working_methods_are_offered_and_wrong_details_order_nothing() {
    let stripe = FakeStripe::start().await;
    let (city, business, casa) = open(&stripe).await;
    let switch = async |kind: &str, is_on| {
        business
            .desk
            .put(&format!("/v1/admin/payment-methods/{kind}"), json!({"is_on": is_on}))
            .await
    };
    stripe.platform(|it| it.inactive = "bizum");
    assert!(switch("bizum", true).await.text().contains("Activate this type"));
    assert!(switch("blik", true).await.text().contains("only in PLN"));
    assert!(switch("sepa_debit", true).await.text().contains("takes days"));
    let slip = json!({"is_on": false, "flow": "card"});
    assert!(
        business
            .desk
            .put("/v1/admin/payment-methods/ideal", slip)
            .await
            .text()
            .contains("is fixed")
    );
    assert_eq!(switch("idael", true).await.code(), Code::FieldInvalid);
    for (kind, is_on) in [("apple_pay", true), ("mb_way", true), ("ideal", false)] {
        switch(kind, is_on).await.ok(200);
    }
    assert_eq!(stripe.platform(|it| it.domains[0]["domain_name"].clone()), "food.example");
    let offered = business.get("/v1/city").await;
    assert_eq!(
        Vec::from_iter(rows(&offered["payment"]["methods"]).iter().map(|it| text(&it["type"]))),
        ["apple_pay", "mb_way"]
    );
    for (field, value) in [
        ("type", json!("ideal")),
        ("type", json!("apple_pay")),
        ("payer", json!({"phone": "12"})),
        ("return_url", json!("javascript://x/%0A1")),
        ("method", json!("cash")),
    ] {
        let mut wrong = local("mb_way");
        wrong["payment"][field] = value;
        assert_eq!(
            business.order(&casa, &[("meal", 1)], wrong).await.code(),
            Code::FieldInvalid,
            "{field}"
        );
    }
    let id = business.at_bank(&casa, "mb_way").await;
    business.order_has(&id, "/payments/0/action_url", "bank-app:").await;
    assert!(stripe.shapes().contains("+34611222333"));
    assert_eq!(crate::accounts::vault::holding(city.dir(), b"611222333").len(), 0);
    stripe.platform(|it| it.inactive = "mb_way");
    business
        .by(&business.customer)
        .post(&format!("/v1/order/{id}/payment"), local("mb_way"))
        .await
        .ok(201);
    assert!(
        !business.order_has(&id, "/payment_state", "failed").await.to_string().contains("Activate")
    );
    assert!(
        text(&business.differences().await[0]["difference"]["theirs"])
            .contains("Activate this type")
    );
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn way_back_shows_one_payment_without_a_login_for_two_days() {
    let stripe = FakeStripe::start().await;
    let (city, business, casa) = open(&stripe).await;
    let intent = stripe.intent(&business.at_bank(&casa, "ideal").await);
    let (_, query) = text(&intent["next_action"]["redirect_to_url"]["return_url"])
        .split_once("/app/paid?payment_id=")
        .unwrap();
    let path = format!("/v1/payment-results/{}", query.replace("&proof=", "/"));
    let shown = business.node.get(&path).await.ok(200);
    assert_eq!((text(&shown["result"]), cents(&shown["amount"])), ("waiting", 2_499));
    assert_eq!(business.node.get(&format!("{path}x")).await.code(), Code::PaymentUnknown);
    CitySetup::default().clock.forward(std::time::Duration::from_secs(49 * 3_600));
    assert_eq!(business.node.get(&path).await.code(), Code::LinkEnded);
    city.end().await;
}
