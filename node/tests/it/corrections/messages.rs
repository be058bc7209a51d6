//! Messages in an order.

use crate::accounts::vault::holding;
use crate::few_couriers::town::Town;
use crate::live::Phone;
use crate::people::KITCHEN;
use crate::shops::town_with_relay;
use api::codes::Code;
use serde_json::{Value, json};

const MARKUP: &str = "<img src=x onerror=alert(1)> =1+1 {number} \"Zoë\" & 後門";

fn texts(of: &Value) -> Vec<&str> {
    let all = of["conversation"]["messages"].as_array().into_iter().flatten();
    all.filter_map(|it| it["text"].as_str().or(it["phrase"].as_str())).collect()
}

#[test]
fn messages_stay_text_have_limits_and_reach_only_their_parties() {
    Town::play(async |town| {
        let courier = town.courier("bicycle", KITCHEN).await;
        let id = town.assigned(&courier, town.cash_order()).await;
        let (order, ana, carl) =
            (format!("/v1/order/{id}"), town.eater(), town.by(&courier.person));
        let (path, to) =
            (format!("{order}/messages"), |to: &str, text: &str| json!({"to": to, "text": text}));
        assert_eq!(carl.post(&path, to("customer", "Hi")).await.code(), Code::FieldInvalid);
        for text in [" ", &"ü".repeat(301)] {
            assert_eq!(ana.post(&path, to("courier", text)).await.code(), Code::FieldInvalid);
        }
        for _ in 0..2 {
            ana.post_keyed(&path, "a", &to("courier", MARKUP)).await.ok(200);
        }
        carl.post(&path, json!({"to": "customer", "phrase": "understood"})).await.ok(200);
        carl.post(&path, to("desk", "Flat tyre")).await.ok(200);
        assert!(town.has_need("message").await);
        town.desk().post(&path, to("courier", "Wait")).await.ok(200);
        assert!(!town.has_need("message").await);
        assert_eq!(texts(&town.own_order(&id).await), [MARKUP, "understood"]);
        let live = Phone::open(&town.city, 1, &courier).await.last().clone();
        assert_eq!(texts(&live["deliveries"][0]), [MARKUP, "understood", "Flat tyre", "Wait"]);
        for other in [&town.kitchen.staff, &town.staff("auditor").await] {
            assert_eq!(texts(&town.by(other).get(&order).await.ok(200)), [""; 0]);
            town.by(other).post(&path, to("customer", "Hi")).await.ok(404);
        }
        assert_eq!(holding(town.city.dir(), b"onerror=alert").len(), 0);

        for _ in 1..20 {
            ana.post(&path, to("desk", &"🍜".repeat(300))).await.ok(200);
        }
        assert_eq!(ana.post(&path, to("desk", "More")).await.code(), Code::LimitReached);
        town.desk().post(&path, to("customer", "Enjoy")).await.ok(200);
        town.reports(&courier, &id, "picked_up delivered").await;
        assert_eq!(texts(&town.desk().get(&order).await.ok(200)), [""; 0]);
        assert!(!ana.get("/v1/me/export").await.ok(200).to_string().contains("onerror"));
        carl.post(&path, to("customer", "Bye")).await.ok(409);
    });
}

#[test]
fn messages_are_exported_and_erased_with_their_author() {
    Town::play(async |town| {
        let first = town.courier("bicycle", KITCHEN).await;
        let id = town.assigned(&first, town.cash_order()).await;
        let path = format!("/v1/order/{id}/messages");
        for (author, to, text) in
            [(&town.customer, "courier", MARKUP), (&first.person, "customer", "Soon")]
        {
            town.by(author).post(&path, json!({"to": to, "text": text})).await.ok(200);
            let own = town.by(author).get("/v1/me/export").await.ok(200)["order_messages"].take();
            assert_eq!([&own[0]["text"], &own[1]], [&json!(text), &Value::Null]);
        }
        town.decides(&id, "unassign", json!({"reason": "ill"})).await;
        town.by(&first.person).post(&path, json!({"to": "customer", "text": "Hi"})).await.ok(404);
        town.shift(&first, json!({"online": false})).await.ok(200);
        town.set_silent(&first, true);
        let erase = format!("/v1/admin/people/{}/erase", first.person.account_id);
        town.desk().post(&erase, json!({"reason": "a letter"})).await.ok(200);
        assert_eq!(texts(&town.own_order(&id).await), [MARKUP]);
        let next = town.courier("bicycle", KITCHEN).await;
        town.offered(&next, &id, 120).await;
        town.reports(&next, &id, "accepted").await;
        assert_eq!(texts(&town.work(&next).await["deliveries"][0]), [""; 0]);
    });
}

#[test]
fn question_to_support_outlasts_its_order_until_it_is_answered() {
    Town::play(async |town| {
        let courier = town.courier("bicycle", KITCHEN).await;
        let id = town.assigned(&courier, town.cash_order()).await;
        let (order, ana, carl) =
            (format!("/v1/order/{id}"), town.eater(), town.by(&courier.person));
        let (path, to) =
            (format!("{order}/messages"), |to: &str, text: &str| json!({"to": to, "text": text}));
        ana.post(&path, to("courier", "Gate 4711")).await.ok(200);
        ana.post(&path, to("desk", "Invoice?")).await.ok(200);
        carl.post(&path, to("desk", "Toll?")).await.ok(200);
        town.reports(&courier, &id, "picked_up delivered").await;
        assert_eq!(texts(&town.desk().get(&order).await.ok(200)), ["Invoice?", "Toll?"]);
        assert_eq!(ana.get("/v1/me/export").await.ok(200)["order_messages"][0]["text"], "Invoice?");
        assert_eq!(ana.post(&path, to("courier", "Hi")).await.code(), Code::FieldInvalid);
        for party in ["customer", "courier"] {
            assert!(town.has_need("message").await);
            town.desk().post(&path, to(party, party)).await.ok(200);
        }
        assert!(!town.has_need("message").await);
        assert_eq!(texts(&town.own_order(&id).await), ["Invoice?", "customer"]);
        assert_eq!(texts(&carl.get(&order).await.ok(200)), ["Toll?", "courier"]);

        ana.post(&path, to("desk", "And?")).await.ok(200);
        assert!(town.has_need("message").await);
        let erase = format!("/v1/admin/people/{}/erase", town.customer.account_id);
        town.desk().post(&erase, json!({"reason": "a letter"})).await.ok(200);
        assert!(!town.has_need("message").await);
    });
}

#[tokio::test(flavor = "multi_thread")]
async fn customer_without_push_gets_the_couriers_words_at_their_contact() {
    let (town, relay) = town_with_relay().await;
    let courier = town.courier("bicycle", KITCHEN).await;
    let id = town.assigned(&courier, town.cash_order()).await;
    town.reports(&courier, &id, "picked_up").await;
    let lost = json!({"to": "customer", "phrase": "cannot_find"});
    let order = town.by(&courier.person).post(&format!("/v1/order/{id}/messages"), lost).await;
    let number = order.ok(200)["number"].take();
    town.pass(5).await;
    let words = format!("Courier ({}): I cannot find the entrance.", number.as_str().unwrap());
    let login = &town.customer.login;
    relay.told(if login.contains('@') { "email" } else { "sms" }, login, &words).await;
    town.city.end().await;
}

#[test]
fn kept_messages_are_deleted_a_week_after_their_answer() {
    Town::play(async |town| {
        let (id, _) = town.places(town.cash_order()).await;
        let (order, path) = (format!("/v1/order/{id}"), format!("/v1/order/{id}/messages"));
        town.eater().post(&path, json!({"to": "desk", "text": "Why?"})).await.ok(200);
        town.eater().post(&format!("{order}/cancel"), json!({"reason": "duplicate"})).await.ok(200);
        let kept = async |days: i64| {
            town.step(days * 24 * 3_600).await;
            town.step(5).await;
            texts(&town.desk().get(&order).await.ok(200)).len()
        };
        assert_eq!(kept(8).await, 1);
        town.desk().post(&path, json!({"to": "customer", "text": "So"})).await.ok(200);
        assert_eq!([kept(6).await, kept(2).await], [2, 0]);
    });
}
