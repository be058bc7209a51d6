//! Tests one-time codes through other cities than the person's home.

use super::{ANA, NOBODY, OTHER_PASSWORD, city_of, log_in, sign_up, token};
use crate::cities::network::Network;
use crate::city::until;
use crate::http::Api;
use crate::people::PASSWORD;
use api::codes::Code;
use serde_json::{Value, json};

const VERIFY: &str = "/v1/login/otp/verify";

/// The messages that a city has stored instead of sending them.
struct Outbox(Api);

impl Outbox {
    async fn of(network: &Network, city: usize) -> Self {
        Self(network.city(city).by(1, &network.city(city).founder().await))
    }

    async fn messages(&self) -> Vec<Value> {
        self.0.get("/v1/admin/notices/outbox").await.ok(200)["messages"].as_array().unwrap().clone()
    }

    /// Asks for a code, and waits until this city has sent it.
    async fn code(&self, at: &Api, login: &str, purpose: Option<&str>) -> String {
        let before = self.messages().await.len();
        let (path, body) = match purpose {
            Some(purpose) => ("/v1/otp", json!({"login": login, "purpose": purpose})),
            None => ("/v1/login/otp", json!({"login": login})),
        };
        at.post(path, body).await.ok(202);
        until("the code is sent", async || {
            let sent = self.messages().await;
            (sent.len() > before).then(|| sent[0]["text"].as_str().unwrap()[..6].to_owned())
        })
        .await
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn home_sends_and_checks_the_codes_for_logins_and_resets() {
    let network = Network::start(2).await;
    let (home, anywhere, abroad) =
        (Outbox::of(&network, 2).await, network.anywhere(), network.at(1));
    sign_up(&network.at(2), ANA, PASSWORD).await.ok(201);
    let mut said = json!({"login": ANA, "code": home.code(&abroad, ANA, None).await});
    for login in [ANA, NOBODY] {
        let wrong = abroad.post(VERIFY, json!({"login": login, "code": "wrong"})).await;
        assert_eq!(wrong.code(), Code::CodeWrong);
    }
    assert_eq!(abroad.post(VERIFY, said.clone()).await.ok(200)["needs_password"], true);
    said["password"] = json!(PASSWORD);
    let visit = abroad.post(VERIFY, said).await.ok(200)["session"].take();
    assert_eq!((city_of(&visit), &visit["home_city"]), (1, &json!(2)));

    let code = home.code(&anywhere, ANA, Some("log_in")).await;
    let said = json!({"login": ANA, "purpose": "log_in", "code": code});
    assert_eq!(city_of(&anywhere.post("/v1/otp/verify", said).await.ok(200)), 2);

    let code = home.code(&abroad, ANA, Some("reset")).await;
    let said = json!({"login": ANA, "code": code, "password": OTHER_PASSWORD});
    let reset = abroad.post("/v1/password/reset", said).await.ok(200);
    let earlier = abroad.with(token(&visit));
    until("the old visit ends", async || (earlier.get("/v1/me").await.status == 401).then_some(()))
        .await;
    let me = abroad.with(token(&reset)).get("/v1/me").await.ok(200);
    assert_eq!(me["account_id"], visit["account_id"]);
    log_in(&network.at(2), ANA, OTHER_PASSWORD).await.ok(200);
    assert_eq!(Outbox::of(&network, 1).await.messages().await.len(), 0);
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn visitor_who_verifies_the_contact_in_an_app_keeps_the_account_and_its_order() {
    let network = Network::start(2).await;
    let (home, abroad) = (Outbox::of(&network, 2).await, network.at(1));
    let (_, order) = network.kitchen(1).await;
    let before = abroad.with(token(&sign_up(&network.at(2), ANA, PASSWORD).await.ok(201)));
    let placed = before.post("/order", order).await.ok(201);

    let mut said = json!({"login": ANA, "code": home.code(&abroad, ANA, None).await});
    assert_eq!(abroad.post(VERIFY, said.clone()).await.ok(200)["needs_password"], true);
    said["password"] = json!(PASSWORD);
    let after = abroad.with(token(&abroad.post(VERIFY, said).await.ok(200)["session"]));
    after.get(&format!("/v1/order/{}", placed["order_id"].as_str().unwrap())).await.ok(200);
    let me = after.get("/v1/me").await.ok(200);
    assert_eq!((&me["verified"], &me["home_city"]), (&json!(true), &json!(2)));
    assert_eq!(before.get("/v1/me").await.code(), Code::TokenExpired);
    log_in(&abroad, ANA, PASSWORD).await.ok(200);
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn owner_of_a_contact_who_lacks_the_password_gets_nothing_of_a_visitor() {
    let network = Network::start(2).await;
    let (home, abroad) = (Outbox::of(&network, 2).await, network.at(1));
    let (_, order) = network.kitchen(1).await;
    let before = abroad.with(token(&sign_up(&network.at(2), ANA, PASSWORD).await.ok(201)));
    let placed = before.post("/order", order).await.ok(201);

    let code = home.code(&abroad, ANA, None).await;
    let said = json!({"login": ANA, "code": code, "password": OTHER_PASSWORD});
    let after = abroad.with(token(&abroad.post(VERIFY, said).await.ok(200)["session"]));
    let path = format!("/v1/order/{}", placed["order_id"].as_str().unwrap());
    assert_eq!(after.get(&path).await.code(), Code::OrderUnknown);
    assert_eq!(before.get("/v1/me").await.code(), Code::TokenExpired);
    assert_eq!(log_in(&abroad, ANA, PASSWORD).await.code(), Code::CredentialsWrong);
    log_in(&abroad, ANA, OTHER_PASSWORD).await.ok(200);
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn verified_visitors_and_new_people_use_local_codes_while_the_home_is_down() {
    let mut network = Network::start(2).await;
    let code = Outbox::of(&network, 2).await.code(&network.at(2), ANA, None).await;
    let joined =
        network.at(2).post(VERIFY, json!({"login": ANA, "code": code, "name": "Ana"})).await;
    let visitor = network.at(1).with(token(&joined.ok(200)["session"]));
    let me = visitor.get("/v1/me").await.ok(200);
    network.kill_city(2).await;

    let local = Outbox::of(&network, 1).await;
    for at in [network.at(1), network.anywhere()] {
        assert_eq!(log_in(&at, ANA, PASSWORD).await.code(), Code::HomeUnreachable);
        let reset = at.post("/v1/otp", json!({"login": ANA, "purpose": "reset"})).await;
        assert_eq!(reset.code(), Code::HomeUnreachable);
        let said = json!({"login": ANA, "code": local.code(&at, ANA, None).await});
        assert_eq!(at.post(VERIFY, said).await.ok(200)["session"]["account_id"], me["account_id"]);
    }
    let code = local.code(&network.at(1), NOBODY, None).await;
    let said = json!({"login": NOBODY, "code": code, "name": "Noa"});
    assert_eq!(city_of(&network.at(1).post(VERIFY, said).await.ok(200)["session"]), 1);
    network.end().await;
}
