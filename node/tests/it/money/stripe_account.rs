//! Tests what a city keeps at Stripe, and that it leaves objects of other cities alone. All test
//! cities have the same number, slug and secrets, so they derive the same ids.

use crate::city::{CitySetup, TestCity, until};
use crate::cluster::backup::{fdnode, make_base, place};
use crate::cluster::restores::keys_backed_up;
use crate::fake_stripe::{Bank, FakeStripe, StripeFault};
use crate::money::gateways::{PaymentCity, payment_of};
use crate::people::{PASSWORD, TestPerson, order};
use domain::ids::{CityNumber, PaymentId};
use serde_json::{Value, json};

/// Settings for the fake. `more` continues the table `payments`.
pub(super) fn setup(stripe: &FakeStripe, more: &str) -> CitySetup {
    CitySetup { tables: stripe.tables() + more, files: stripe.files(), ..CitySetup::default() }
}

/// Starts a city of one node. Its customer has the same id in every city.
pub(super) async fn open(currency: &str, setup: &CitySetup) -> PaymentCity {
    let city = TestCity::one_node_in(currency, setup).await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let login = "+34611222333".to_owned();
    let body = json!({"name": "Ana", "phone": login, "password": PASSWORD});
    let answer = city.at(1).post("/signup", body).await.ok(201);
    let text = |name: &str| answer[name].as_str().unwrap().to_owned();
    let ana = TestPerson { account_id: text("account_id"), token: text("access_token"), login };
    PaymentCity { city, founder, kitchen, ana }
}

/// Places an order with a new card, and waits until its amount is held.
pub(super) async fn hold(stripe: &FakeStripe, paying: &PaymentCity, key: &str) -> String {
    let id = paying.place(1, key, &stripe.card(Bank::Pays)).await;
    paying.order_is(&id, "state", "placed").await;
    id
}

/// Makes all payment intents older.
pub(super) fn age(stripe: &FakeStripe, seconds: i64) {
    stripe.edit_intents(|all| {
        for one in all {
            one["created"] = json!(one["created"].as_i64().unwrap() - seconds);
        }
    });
}

/// Adds a copy of a payment intent, for a payment that no city has.
fn add_orphan(stripe: &FakeStripe, like: &Value, id: &str) {
    let mut orphan = like.clone();
    orphan["id"] = json!(id);
    orphan["metadata"]["payment_id"] =
        json!(PaymentId::derive(CityNumber(1), &[id.as_bytes()]).to_string());
    stripe.edit_intents(|all| all.push(orphan));
}

fn canceled(stripe: &FakeStripe) -> Vec<Value> {
    let all = stripe.intents().into_iter().filter(|one| one["status"] == "canceled");
    all.map(|one| one["id"].clone()).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn cities_on_one_stripe_account_touch_only_their_own_objects() {
    let stripe = FakeStripe::start().await;
    let setup = setup(&stripe, "");
    let (one, other) = tokio::join!(open("EUR", &setup), open("EUR", &setup));
    let id = hold(&stripe, &one, "same").await;
    stripe.index();
    assert_eq!(hold(&stripe, &other, "same").await, id);
    hold(&stripe, &other, "only there").await;
    let intents = stripe.intents();
    assert_eq!((intents.len(), stripe.customers()), (3, 2));

    let mut untagged = intents[0].clone();
    untagged["metadata"].as_object_mut().unwrap().remove("city");
    add_orphan(&stripe, &untagged, "pi_of_an_older_release");
    add_orphan(&stripe, &intents[0], "pi_lost");
    age(&stripe, 16 * 60);
    for paying in [&one, &other] {
        assert_eq!(paying.reconcile(false).await["complete"], true);
    }
    assert_eq!(canceled(&stripe), ["pi_lost"]);

    // The other city's webhook must not pay an order that has the same id here.
    let unpaid = one.place(1, "only there", &stripe.card(Bank::Asks)).await;
    one.order_is(&unpaid, "payment_state", "action_required").await;
    stripe.call(&one.city.at(1), "payment_intent.amount_capturable_updated", &intents[2]).await;
    one.order_is(&unpaid, "payment_state", "action_required").await;
    let (path, why) = (format!("/v1/order/{unpaid}/cancel"), "customer_changed_mind");
    one.city.by(1, &one.ana).post(&path, json!({"reason": why})).await.ok(200);

    for paying in [&one, &other] {
        paying.hand_over(&id).await;
        paying.order_is(&id, "payment_state", "captured").await;
        paying.refund(&id, "same", 300).await;
        paying.settled().await;
    }
    assert_eq!(stripe.refunds(), [300, 300]);
    stripe.dispute_intent(&stripe.intents()[1], "needs_response", &[-500]);
    other.payment_is(&payment_of(&id), "disputed").await;
    assert_eq!(one.reconcile(false).await["differences"], json!([]));
    one.payment_is(&payment_of(&id), "captured").await;

    stripe.index();
    one.city.by(1, &one.ana).delete("/v1/me", json!({"password": PASSWORD})).await.ok(200);
    until("one customer is deleted", async || (stripe.customers() == 1).then_some(())).await;
    let card = intents[1]["payment_method"].as_str().unwrap();
    other.order_is(&other.place(1, "later", card).await, "state", "placed").await;
    tokio::join!(one.city.end(), other.city.end());
}

#[tokio::test(flavor = "multi_thread")]
async fn stripe_payments_stay_the_citys_own_after_an_upgrade_and_a_restore() {
    let (stripe, (_place, backup)) = (FakeStripe::start().await, place());
    let more = format!("[upgrade]\nnewest_level = 2\n{}", backup.tables);
    let mut paying = open("EUR", &setup(&stripe, &more)).await;
    let card = stripe.card(Bank::Pays);
    let held =
        place_with(&paying, json!({"method": "card", "token": card, "save_card": false})).await;
    paying.order_is(&held, "state", "placed").await;
    stripe.index();
    // Stripe holds this amount, but the city learns that only at level 3.
    stripe.set_outage(Some("GET /v1/payment_intents"));
    stripe.trouble("/payment_intents", &[StripeFault::Done]);
    let open = paying.place(1, "open", &card).await;
    until("it is held", async || (stripe.intents().len() == 2).then_some(())).await;
    paying.city.stop_node(1).await;
    paying.city.set_newest_level(1, None);
    paying.city.start_node(1).await;
    let desk = paying.city.by(1, &paying.founder);
    desk.post("/v1/admin/cluster/level/raise", json!({"to": 3})).await.ok(200);
    stripe.set_outage(None);
    let new = paying.place(1, "new", &card).await;
    for (id, is_tagged) in [(&held, false), (&open, false), (&new, true)] {
        paying.hand_over(id).await;
        paying.order_is(id, "payment_state", "captured").await;
        assert_eq!(stripe.intent(id)["metadata"]["city"].is_string(), is_tagged);
    }
    assert_eq!(stripe.customers(), 1);
    stripe.dispute(&held, "needs_response", &[-500]);
    paying.payment_is(&payment_of(&held), "disputed").await;

    let kept = make_base(&paying.city, 1, &paying.founder).await;
    let lost = hold(&stripe, &paying, "lost").await;
    keys_backed_up(&paying.city, 1, &paying.founder).await;
    paying.city.stop_all().await;
    paying.city.lose_everything();
    fdnode(paying.city.config(1), &["restore", "--index", &kept.to_string()]).unwrap();
    age(&stripe, 16 * 60);
    paying.city.start_node(1).await;
    let desk = paying.city.by(1, &paying.city.founder().await);
    desk.post("/v1/admin/cluster/open", json!({})).await.ok(200);
    let is_released = || stripe.intent(&lost)["status"] == "canceled";
    until("the hold of the lost order is released", async || is_released().then_some(())).await;
    paying.city.end().await;
}

async fn place_with(paying: &PaymentCity, payment: Value) -> String {
    let wish = json!({"restaurant_id": paying.kitchen.id, "fulfilment": "pickup",
        "basket": order(&paying.kitchen, 2)["basket"], "payment": payment});
    let placed = paying.city.by(1, &paying.ana).post("/order", wish).await.ok(201);
    placed["order_id"].as_str().unwrap().to_owned()
}

#[tokio::test(flavor = "multi_thread")]
async fn stripe_keeps_no_card_that_its_customer_does_not_want_saved() {
    let stripe = FakeStripe::start().await;
    let paying = open("EUR", &setup(&stripe, "")).await;
    let own = paying.city.by(1, &paying.ana);
    for (method, save, is_kept) in [
        ("card", Some(false), false),
        ("wallet", Some(false), false),
        ("card", Some(true), true),
        // Programs of earlier releases use the token again.
        ("card", None, true),
    ] {
        let cards = [Bank::Pays, Bank::Asks, Bank::Pays].map(|bank| stripe.card(bank));
        let with = |token: &str| json!({"method": method, "token": token, "save_card": save});
        let confirmed = place_with(&paying, with(&cards[1])).await;
        paying.order_is(&confirmed, "payment_state", "action_required").await;
        stripe.confirm(&confirmed);

        let id = place_with(&paying, with(&stripe.card(Bank::Declines("expired_card")))).await;
        paying.order_is(&id, "payment_state", "failed").await;
        let again = json!({"payment": with(&cards[0])});
        own.post(&format!("/v1/order/{id}/payment"), again).await.ok(201);
        paying.hand_over(&id).await;
        let tip = json!({"amount": 150, "to": "kitchen", "payment": with(&cards[2])});
        let tip = own.post_keyed(&format!("/v1/order/{id}/tip"), "tip", &tip).await.ok(201);
        paying.payment_is(tip["payment_id"].as_str().unwrap(), "captured").await;
        assert_eq!(
            cards.map(|card| stripe.owner(&card).is_some()),
            [is_kept; 3],
            "{method} {save:?}"
        );
    }
    paying.city.end().await;
}
