//! Tests card payments with a fake of Stripe that behaves as Stripe's documentation says.

use crate::accounts::vault::holding;
use crate::city::{CitySetup, until};
use crate::fake_stripe::{Bank, FakeStripe, StripeFault};
use crate::money::gateways::{PaymentCity, payment_of};
use crate::people::PASSWORD;
use serde_json::{Value, json};
use std::path::PathBuf;

async fn open() -> (FakeStripe, PaymentCity) {
    open_as(CitySetup::default()).await
}

async fn open_on_three_nodes() -> (FakeStripe, PaymentCity) {
    open_as(CitySetup::default().on_three_nodes()).await
}

async fn open_as(setup: CitySetup) -> (FakeStripe, PaymentCity) {
    let stripe = FakeStripe::start().await;
    let setup = CitySetup { tables: stripe.tables(), files: stripe.files(), ..setup };
    let paying = PaymentCity::open(&setup).await;
    (stripe, paying)
}

#[tokio::test(flavor = "multi_thread")]
async fn saved_card_can_pay_several_orders_but_only_for_its_owner() {
    let (stripe, paying) = open_on_three_nodes().await;
    let (card, other) = (stripe.card(Bank::Pays), stripe.card(Bank::Pays));
    let first = paying.place(1, "first", &card).await;
    paying.hand_over(&first).await;
    paying.order_is(&first, "payment_state", "captured").await;
    let tip = json!({"amount": 150, "to": "kitchen", "payment": {"method": "card", "token": card}});
    let path = format!("/v1/order/{first}/tip");
    let tip = paying.city.by(2, &paying.ana).post_keyed(&path, "tip", &tip).await.ok(201);
    paying.payment_is(tip["payment_id"].as_str().unwrap(), "captured").await;

    // Every leader finds the same customer, before and after Stripe's search contains them.
    for (leader, token) in [(1, &card), (2, &other), (3, &card)] {
        paying.city.make_leader(leader, &paying.founder).await;
        let id = paying.place(leader, &format!("led by {leader}"), token).await;
        paying.order_is(&id, "state", "placed").await;
        stripe.index();
    }
    assert_eq!(stripe.customers(), 1);
    assert_eq!(stripe.owner(&card), stripe.owner(&other));

    let (ben, his) = (paying.city.somebody().await, stripe.card(Bank::Pays));
    let good = paying.place_by(&ben, 1, "his", &his).await;
    paying.payment_is(&payment_of(&good), "authorized").await;
    let bad = paying.place_by(&ben, 2, "hers", &card).await;
    let case = paying.payment_is(&payment_of(&bad), "failed").await;
    assert_eq!(case["ours"]["decline"], "card_unusable", "{case}");
    assert_eq!(stripe.customers(), 2);
    assert_ne!(stripe.owner(&card), stripe.owner(&his));
    paying.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn repeated_stripe_errors_neither_stop_nor_duplicate_payments() {
    use StripeFault::{Busy, Done, Failed};
    let (stripe, paying) = open().await;
    let card = stripe.card(Bank::Pays);
    let mut ids = Vec::new();
    for (number, ahead) in [&[Done][..], &[Failed, Busy, Failed], &[Busy, Done]].iter().enumerate()
    {
        stripe.trouble("/payment_intents", ahead);
        let id = paying.place(1 + number, &format!("k{number}"), &card).await;
        paying.order_is(&id, "state", "placed").await;
        ids.push(id);
    }
    stripe.trouble("/customers", &[Failed, Done]);
    let ben = paying.city.somebody().await;
    let his = paying.place_by(&ben, 1, "his", &stripe.card(Bank::Pays)).await;
    paying.payment_is(&payment_of(&his), "authorized").await;

    stripe.trouble("/capture", &[Failed, Done]);
    paying.hand_over(&ids[0]).await;
    let order = paying.order_is(&ids[0], "payment_state", "captured").await;
    stripe.trouble("/refunds", &[Failed, Done]);
    paying.refund(&ids[0], "cold", 500).await;
    paying.refund(&ids[0], "late", 100).await;
    stripe.trouble("/cancel", &[Failed, Done]);
    let path = format!("/v1/order/{}/cancel", ids[1]);
    let body = json!({"reason": "customer_changed_mind"});
    paying.city.by(1, &paying.ana).post(&path, body).await.ok(200);
    paying.order_is(&ids[1], "payment_state", "voided").await;
    paying.settled().await;

    let taken = stripe.intent(&ids[0]);
    assert_eq!(taken["amount_received"], order["receipt"]["total"]["amount"], "{taken}");
    let mut refunds = stripe.refunds();
    refunds.sort_unstable();
    assert_eq!(refunds, [100, 500]);
    assert_eq!(stripe.intent(&ids[1])["status"], "canceled");
    assert_eq!(stripe.intent(&ids[2])["status"], "requires_capture");
    let report = paying.reconcile(true).await;
    assert_eq!(report["differences"], json!([]), "{report}");
    paying.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn payment_that_failed_before_it_reached_the_bank_is_repeated() {
    let (stripe, paying) = open().await;
    stripe.trouble("/payment_intents", &[StripeFault::BrokenOff]);
    let id = paying.place(1, "k", &stripe.card(Bank::Pays)).await;
    paying.order_is(&id, "state", "placed").await;
    paying.hand_over(&id).await;
    paying.order_is(&id, "payment_state", "captured").await;
    paying.city.end().await;
}

/// After an error, Stripe may complete a payment by itself. Then it has two payment intents for one
/// payment, and cancels the one that the node does not know.
#[tokio::test(flavor = "multi_thread")]
async fn event_of_an_unknown_payment_intent_does_not_change_the_payment() {
    let (stripe, paying) = open().await;
    let id = paying.place(1, "k", &stripe.card(Bank::Pays)).await;
    paying.order_is(&id, "state", "placed").await;
    let mut twin = stripe.intent(&id);
    twin["id"] = json!("pi_twin");
    twin["status"] = json!("canceled");
    let (node, path) = (paying.city.at(3), format!("payments/{}", payment_of(&id)));
    stripe.call(&node, "payment_intent.canceled", &twin).await;
    let case = paying.admin(&path).await;
    assert_eq!(case["ours"]["state"], "authorized", "{case}");

    // An event of the known intent changes the payment.
    twin["id"] = stripe.intent(&id)["id"].clone();
    stripe.call(&node, "payment_intent.canceled", &twin).await;
    let case = paying.admin(&path).await;
    assert_ne!(case["ours"]["state"], "authorized", "{case}");
    paying.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn invalid_request_error_from_stripe_alerts_operators_and_is_no_card_decline() {
    let (stripe, paying) = open().await;
    stripe.set_refuses(true);
    let id = paying.place(1, "k", &stripe.card(Bank::Pays)).await;
    let by_founder = paying.city.by(2, &paying.founder);
    let told = until("operators are told", async || {
        let path = "/v1/events?types=payment.difference_found";
        by_founder.get(path).await.ok(200)["events"].get(0).cloned()
    })
    .await;
    assert_eq!(told["data"]["kind"], "refused", "{told}");
    let about = told["subject"].as_str().unwrap();
    assert!(about.contains("authorize") && about.contains("parameter_unknown"), "{about}");
    let path = format!("payments/{}", payment_of(&id));
    let case = paying.admin(&path).await;
    assert_eq!(
        (&case["ours"]["state"], &case["ours"]["decline"]),
        (&json!("authorizing"), &Value::Null)
    );

    stripe.set_refuses(false);
    by_founder.post(&format!("/v1/admin/{path}/retry"), json!({})).await.ok(200);
    paying.order_is(&id, "state", "placed").await;
    assert_eq!(stripe.intent(&id)["status"], "requires_capture");
    paying.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn customer_deleted_at_stripe_is_created_again_without_an_alert() {
    let (stripe, paying) = open().await;
    for key in ["before", "after"] {
        let id = paying.place(1, key, &stripe.card(Bank::Pays)).await;
        paying.order_is(&id, "state", "placed").await;
        assert_eq!(stripe.customers(), 1, "{key}");
        stripe.delete_customers();
    }
    let path = "/v1/events?types=payment.difference_found";
    let told = paying.city.by(3, &paying.founder).get(path).await.ok(200);
    assert_eq!(told["events"], json!([]), "{told}");
    paying.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn customers_see_public_decline_reasons_and_operators_those_of_the_bank() {
    let (stripe, paying) = open().await;
    let cards = [
        (stripe.card(Bank::Declines("stolen_card")), "stolen_card", "card_declined"),
        (
            stripe.card(Bank::Declines("insufficient_funds")),
            "insufficient_funds",
            "insufficient_funds",
        ),
        ("pm_of_nobody".to_owned(), "card_unusable", "card_unusable"),
        ("../customers/search?query=".to_owned(), "card_unusable", "card_unusable"),
    ];
    for (number, (card, said, public)) in cards.iter().enumerate() {
        let id = paying.place(1 + number % 3, &format!("k{number}"), card).await;
        let order = paying.order_is(&id, "payment_state", "failed").await;
        assert_eq!(order["payments"][0]["decline"], *public, "{order}");
        let case = paying.payment_is(&payment_of(&id), "failed").await;
        assert_eq!(case["ours"]["decline"], *said, "{case}");

        // The customer can still pay the order with another card.
        let again = json!({"payment": {"method": "card", "token": stripe.card(Bank::Pays)}});
        let path = format!("/v1/order/{id}/payment");
        paying.city.by(1, &paying.ana).post_keyed(&path, "again", &again).await.ok(201);
        paying.order_is(&id, "state", "placed").await;
    }
    paying.city.end().await;
}

/// Stripe sends no webhooks in this test, so the node must find the disputes in Stripe's list.
#[tokio::test(flavor = "multi_thread")]
async fn payment_counts_as_disputed_only_after_stripe_has_withdrawn_the_money() {
    let (stripe, paying) = open().await;
    let card = stripe.card(Bank::Pays);
    let mut ids = Vec::new();
    for number in 0..3 {
        let id = paying.place(1 + number, &format!("k{number}"), &card).await;
        paying.hand_over(&id).await;
        paying.order_is(&id, "payment_state", "captured").await;
        ids.push(id);
    }
    let [asked, prevented, lost] = &ids[..] else { panic!("three orders") };
    let total = stripe.intent(asked)["amount_received"].as_i64().unwrap();
    stripe.dispute(asked, "warning_needs_response", &[]);
    stripe.dispute(prevented, "prevented", &[]);
    stripe.dispute(lost, "needs_response", &[-total]);
    paying.payment_is(&payment_of(lost), "disputed").await;
    let report = paying.reconcile(false).await;
    let differences = report["differences"].as_array().unwrap();
    assert_eq!(differences.len(), 1, "{report}");
    assert_eq!(differences[0]["kind"], "inquiry");
    assert_eq!(differences[0]["payment_id"], payment_of(asked).as_str());

    // The inquiry becomes a dispute, and the other dispute is lost.
    stripe.dispute(asked, "needs_response", &[-total]);
    stripe.dispute(lost, "lost", &[-total]);
    paying.payment_is(&payment_of(asked), "disputed").await;
    paying.payment_is(&payment_of(lost), "lost").await;
    stripe.dispute(asked, "won", &[-total, total]);
    paying.payment_is(&payment_of(asked), "captured").await;
    let report = paying.reconcile(true).await;
    assert_eq!((&report["differences"], &report["repaired"]), (&json!([]), &json!([])), "{report}");
    paying.payment_is(&payment_of(prevented), "captured").await;
    paying.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn secret_for_confirming_a_payment_is_shown_only_to_its_customer() {
    let (stripe, paying) = open().await;
    let id = paying.place(1, "k", &stripe.card(Bank::Asks)).await;
    let order = paying.order_is(&id, "payment_state", "action_required").await;
    let secret = stripe.intent(&id)["client_secret"].as_str().unwrap().to_owned();
    assert_eq!(order["payments"][0]["action_url"], format!("stripe:{secret}"));
    let listed = paying.city.by(2, &paying.ana).get("/v1/orders").await.ok(200);
    assert_eq!(listed["data"][0]["payments"], order["payments"]);

    let by_founder = paying.city.by(2, &paying.founder);
    let payment = format!("/v1/admin/payments/{}", payment_of(&id));
    for path in [&*format!("/v1/order/{id}"), &payment, "/v1/events", "/v1/admin/audit"] {
        let answer = by_founder.get(path).await;
        assert_eq!(answer.status, 200, "{}", answer.text());
        assert!(!answer.text().contains(&secret), "{path}");
    }
    stripe.confirm(&id);
    let order = paying.order_is(&id, "state", "placed").await;
    assert_eq!(order["payments"][0]["action_url"], Value::Null);
    paying.city.end().await;
}

/// The secret reaches the city in the answer to the payment, in a webhook, and in the list that is
/// compared with the city's payments.
#[tokio::test(flavor = "multi_thread")]
async fn secret_for_confirming_a_payment_is_in_no_file_and_every_node_can_fetch_it() {
    let (stripe, mut paying) = open_on_three_nodes().await;
    let id = paying.place(1, "k", &stripe.card(Bank::Asks)).await;
    paying.order_is(&id, "payment_state", "action_required").await;
    let intent = stripe.intent(&id);
    let secret = intent["client_secret"].as_str().unwrap();
    stripe.call(&paying.city.at(2), "payment_intent.requires_action", &intent).await;
    paying.reconcile(false).await;
    let stored = format!("stripe:{}", intent["id"].as_str().unwrap());
    assert!(!holding(paying.city.dir(), stored.as_bytes()).is_empty(), "files can be searched");
    assert_eq!(holding(paying.city.dir(), secret.as_bytes()), [] as [PathBuf; 0]);

    // A node that has just started remembers nothing about the payment.
    paying.city.stop_node(3).await;
    paying.city.start_node(3).await;
    paying.city.ready().await;
    for node in 1..=3 {
        let order = paying.city.by(node, &paying.ana).get(&format!("/v1/order/{id}")).await.ok(200);
        assert_eq!(order["payments"][0]["action_url"], format!("stripe:{secret}"), "node {node}");
    }
    paying.city.end().await;
}

/// Stripe's search does not find the customer yet, and this node has never made a payment for her,
/// so it does not know her id at Stripe.
#[tokio::test(flavor = "multi_thread")]
async fn account_deleted_right_after_paying_is_also_deleted_at_stripe() {
    let (stripe, paying) = open_on_three_nodes().await;
    let id = paying.place(1, "k", &stripe.card(Bank::Pays)).await;
    paying.hand_over(&id).await;
    paying.order_is(&id, "payment_state", "captured").await;
    assert_eq!(stripe.customers(), 1);
    let other = paying.city.leader().await % 3 + 1;
    let own = paying.city.by(other, &paying.ana);
    own.delete("/v1/me", json!({"password": PASSWORD})).await.ok(200);
    until("Stripe has forgotten her", async || (stripe.customers() == 0).then_some(())).await;
    paying.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn deleted_cards_and_customers_are_deleted_at_stripe() {
    let (stripe, paying) = open().await;
    let (card, kept) = (stripe.card(Bank::Pays), stripe.card(Bank::Pays));
    let own = paying.city.by(2, &paying.ana);
    let mut saved = Vec::new();
    for (number, token) in [&card, &kept].into_iter().enumerate() {
        let method = json!({"method": "card", "token": token});
        let method = own.post("/v1/me/payment-methods", method).await.ok(201);
        saved.push(method["payment_method_id"].as_str().unwrap().to_owned());
        let id = paying.place(1 + number, &format!("k{number}"), token).await;
        paying.hand_over(&id).await;
        paying.order_is(&id, "payment_state", "captured").await;
    }
    assert!(stripe.owner(&card).is_some());
    let path = format!("/v1/me/payment-methods/{}", saved[0]);
    own.delete(&path, json!({})).await.ok(204);
    until("Stripe has forgotten the card", async || stripe.owner(&card).is_none().then_some(()))
        .await;
    assert!(stripe.owner(&kept).is_some());

    stripe.index();
    own.delete("/v1/me", json!({"password": PASSWORD})).await.ok(200);
    until("Stripe has forgotten her", async || (stripe.customers() == 0).then_some(())).await;
    paying.city.end().await;
}
