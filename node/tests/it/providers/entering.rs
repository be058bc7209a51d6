//! Tests the trials of entered providers, and that all nodes follow them.

use super::{MAIL, Mailbox, PAYMENTS, PLAIN, TWILIO, account_of, keys_of, with};
use crate::city::{CitySetup, TestCity, until};
use crate::fake_stripe::{Bank, FakeStripe};
use crate::http::HttpResponse;
use crate::money::gateways::{PaymentCity, payment_of};
use crate::people::{PASSWORD, order};
use crate::phones::fake_twilio::FakeTwilio;
use crate::phones::subscription_at;
use crate::receiver::Receiver;
use api::codes::Code;
use serde_json::{Value, json};

#[track_caller]
fn is_refused(answer: &HttpResponse, why: &str) {
    assert!(answer.status >= 400 && answer.text().contains(why), "{why}: {}", answer.text());
}

/// Waits until each running node shows a value at a public route.
async fn all_show(city: &TestCity, path: &str, pointer: &str, value: Value) {
    for node in city.running() {
        until(&format!("node {node} shows {pointer} {value}"), async || {
            (city.at(node).get(path).await.json().pointer(pointer) == Some(&value)).then_some(())
        })
        .await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn stripe_replaces_the_imitation_on_all_nodes_and_open_payments_keep_their_account() {
    let (stripe, live) = (FakeStripe::start().await, FakeStripe::start().await);
    let mut paying = PaymentCity::open(&CitySetup::default().on_three_nodes()).await;
    let desk = paying.city.by(2, &paying.founder);
    let enter = async |at, secret, public| desk.put(PAYMENTS, keys_of(at, secret, public)).await;
    // Both fakes count from 1, and their payments must have different ids.
    live.card(Bank::Pays);
    live.roll_key("rk_test_reads");
    for (at, secret, public, why) in [
        (&stripe, "sk_test_wrong", "pk_test_1", "Stripe answers 401: Invalid API Key"),
        (&stripe, "sk_test_fake", "pk_test_unknown", "provided: pk_test_"),
        (&stripe, "pk_test_1", "sk_test_fake", "must begin with"),
        (&stripe, "sk_test_fake", "pk_live_1", "both test keys"),
        (&live, "rk_test_reads", "pk_test_1", "rak_charge_write"),
    ] {
        is_refused(&enter(at, secret, public).await, why);
    }
    paying.city.stop_node(3).await;
    paying.city.leader().await;
    enter(&stripe, "sk_test_fake", "pk_test_1").await.ok(200);
    assert_eq!(stripe.requests("POST").len(), 0, "a trial changes nothing");
    paying.city.start_node(3).await;
    paying.city.make_leader(3, &paying.founder).await;
    let id = paying.place(1, "test", &stripe.card(Bank::Pays)).await;
    paying.order_is(&id, "state", "placed").await;
    assert_eq!(stripe.intent(&id)["status"], "requires_capture");
    all_show(&paying.city, "/v1/city", "/payment/public_key", json!("pk_test_1")).await;
    stripe.call(&paying.city.at(1), "customer.created", &json!({})).await;
    let page = paying.city.at(1).get(&format!("{}/", api::apps::App::Customer.path())).await;
    assert!(page.header("content-security-policy").unwrap().contains("js.stripe.com"));
    assert!(page.header("permissions-policy").unwrap().contains("\"https://*.js.stripe.com\""));

    live.roll_key("sk_test_other");
    is_refused(&enter(&live, "sk_test_other", "pk_test_1").await, &id);
    is_refused(&desk.delete(PAYMENTS, json!({})).await, "card payments are open");
    // The capture waits, since its key was revoked.
    stripe.roll_key("rk_test_next");
    paying.hand_over(&id).await;
    live.roll_key("sk_live_1");
    is_refused(&enter(&live, "sk_live_1", "pk_live_1").await, &id);
    enter(&stripe, "rk_test_next", "pk_test_2").await.ok(200);
    paying.payment_is(&payment_of(&id), "captured").await;

    enter(&live, "sk_live_1", "pk_live_1").await.ok(200);
    let real = paying.place(1, "live", &live.card(Bank::Pays)).await;
    paying.hand_over(&real).await;
    paying.payment_is(&payment_of(&real), "captured").await;
    assert_eq!((stripe.intents().len(), live.intents().len()), (1, 1));
    all_show(&paying.city, "/v1/city", "/samples_blocked", json!(true)).await;
    let unsent = json!(["messages are not sent, only shown to operators"]);
    all_show(&paying.city, "/health", "/test_only", unsent).await;
    // No key could make this refund, so it holds up no change.
    paying.refund(&id, "of the test account", 100).await;
    desk.delete(PAYMENTS, json!({})).await.ok(200);
    // The imitation would report that refund as paid.
    all_show(&paying.city, "/v1/city", "/payment/gateway", json!("none")).await;
    paying.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn city_without_imitations_sells_for_cash_and_sends_only_new_messages_once_it_can() {
    let (mailbox, twilio, pushes) =
        tokio::join!(Mailbox::start(), FakeTwilio::start(), Receiver::start());
    let tables = format!("{PLAIN}[setup]\nimitations = false\n");
    let PaymentCity { city, founder, kitchen, ana } =
        PaymentCity::open(&CitySetup { tables, ..CitySetup::default() }).await;
    let channels = |on: bool| json!({"sms": on, "email": on, "test_mode": false});
    all_show(&city, "/v1/login/channels", "", channels(false)).await;
    let (desk, staff) = (city.by(1, &founder), city.by(1, &kitchen.staff));
    let device = subscription_at(&staff, &pushes.url("/push"), "kitchen").await;
    staff.post("/v1/me/devices", device).await.ok(201);
    let person = json!({"name": "Zoe", "email": "zoe@example.org", "password": PASSWORD});
    let zoe = city.at(1).post("/signup", person).await.ok(201);
    let (zoe, mut wish) =
        (city.at(1).with(zoe["access_token"].as_str().unwrap()), order(&kitchen, 1));
    assert_eq!(zoe.post("/order", wish.clone()).await.code(), Code::MethodOff);
    wish["payment"] = json!({"method": "cash"});
    zoe.post_keyed("/order", "early", &wish).await.ok(201);
    // The second push shows that the messages about the first order are settled.
    pushes.has(1).await;
    city.by(1, &ana).post("/order", wish.clone()).await.ok(201);
    pushes.has(2).await;

    let (mail, account) = (|| mailbox.settings(), || account_of(&twilio));
    for (path, settings, why) in [
        (MAIL, with(mail(), "password", "mistyped"), "535 5.7.8 Bad credentials"),
        (MAIL, with(mail(), "from", "a@other.example"), "553 5.7.1 Sender is not yours"),
        (MAIL, with(mail(), "security", "starttls"), "STARTTLS"),
        (MAIL, with(mail(), "test_to", "no-reply@example.org"), "No such mailbox"),
        (TWILIO, with(account(), "account", &format!("AC{:032}", 1)), "20003 Authenticate"),
        (TWILIO, with(account(), "from", "+34911000098"), "has no number +34911000098"),
        (TWILIO, with(account(), "test_to", "+351912345678"), "none of the chosen countries"),
    ] {
        is_refused(&desk.put(path, settings).await, why);
    }
    desk.put(MAIL, mail()).await.ok(200);
    desk.put(TWILIO, with(account(), "test_to", "+34600999999")).await.ok(200);
    assert_eq!(twilio.request(1).await.form["To"], "+34600999999");
    all_show(&city, "/v1/login/channels", "", channels(true)).await;
    wish["basket"] = order(&kitchen, 2)["basket"].take();
    let late = zoe.post_keyed("/order", "late", &wish).await.ok(201);
    let late: domain::ids::OrderId = late["order_id"].as_str().unwrap().parse().unwrap();
    let mails = mailbox.has(&late.number()).await;
    assert_eq!(mails.len(), 1, "{mails:?}");
    city.at(2).post("/v1/login/otp", json!({"login": "eva@example.org"})).await.ok(202);
    mailbox.has("is your code").await;
    for path in [MAIL, TWILIO] {
        desk.delete(path, json!({})).await.ok(200);
    }
    all_show(&city, "/v1/login/channels", "", channels(false)).await;
    city.end().await;
}
