//! Tests a visitor's second factor and contacts, which their home stores.

use super::{ANA, city_of, log_in, sign_up, token};
use crate::accounts::notices::setup_for;
use crate::accounts::second_factor::{Authenticator, challenged};
use crate::cities::network::Network;
use crate::city::until;
use crate::http::{Api, send};
use crate::people::PASSWORD;
use crate::relay::Relay;
use api::codes::Code;
use reqwest::Method;
use serde_json::{Value, json};

const VERIFY: &str = "/v1/login/otp/verify";

/// Starts two cities. Returns the client in city 1 of a confirmed person whose home is city 2.
async fn start() -> (Network, Relay, Api) {
    let relay = Relay::start().await;
    let mut network = Network::prepare(2, 1, &setup_for(&relay));
    network.start_all().await;
    let (abroad, home) = (network.at(1), network.at(2));
    let own = home.with(token(&sign_up(&home, ANA, PASSWORD).await.ok(201)));
    relay.set_contact(&own, ANA).await.ok(200);
    let visitor = abroad.with(token(&log_in(&abroad, ANA, PASSWORD).await.ok(200)));
    (network, relay, visitor)
}

/// Asks for a login code, and returns the body that enters it.
async fn by_code(relay: &Relay, at: &Api, login: &str) -> Value {
    let code = relay.code(at, "/v1/login/otp", json!({"login": login})).await;
    json!({"login": login, "code": code})
}

#[tokio::test(flavor = "multi_thread")]
async fn visitor_enrols_abroad_and_both_cities_ask_for_the_factor_of_the_home() {
    let (mut network, relay, visitor) = start().await;
    let abroad = network.at(1);
    let local = abroad.post(VERIFY, by_code(&relay, &abroad, ANA).await).await.ok(200);
    let local = abroad.with(token(&local["session"]));
    let app = Authenticator::enrol(&visitor).await;
    until_ended(&local).await;
    let body = json!({"login": ANA, "password": PASSWORD});
    for city in [1, 2] {
        let entered = challenged(&network.at(city), "/login", &body, &app.recovery[city]).await;
        assert_eq!(usize::from(city_of(&entered.ok(200))), city);
    }
    assert_eq!(visitor.get("/v1/me/login").await.ok(200)["recovery_codes_left"], 8);

    let (said, code) = (by_code(&relay, &abroad, ANA).await, app.code());
    assert_eq!(city_of(&challenged(&abroad, VERIFY, &said, &code).await.ok(200)["session"]), 1);
    let again = challenged(&network.at(2), "/login", &body, &code).await;
    assert_eq!(again.code(), Code::SecondFactorWrong, "a code works in one city only");

    network.kill_city(2).await;
    let said = by_code(&relay, &abroad, ANA).await;
    assert_eq!(abroad.post(VERIFY, said).await.code(), Code::HomeUnreachable);
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn contact_that_a_visitor_replaces_abroad_opens_neither_city() {
    const NEW: &str = "ana.new@example.org";
    let (network, relay, visitor) = start().await;
    assert_eq!(relay.set_contact(&visitor, NEW).await.ok(200)["contacts"], json!([NEW]));
    relay.told("email", ANA, "has changed").await;
    let me = until("the visited city has the new contact", async || {
        Some(visitor.get("/v1/me").await.ok(200)).filter(|me| me["contact"] == NEW)
    })
    .await;
    for at in [network.at(1), network.at(2)] {
        assert_eq!(log_in(&at, ANA, PASSWORD).await.code(), Code::CredentialsWrong);
        let stranger = at.post(VERIFY, by_code(&relay, &at, ANA).await).await.ok(200);
        assert_eq!(stranger, json!({"needs_name": true, "needs_password": false}));
        log_in(&at, NEW, PASSWORD).await.ok(200);
    }
    let abroad = network.at(1);
    let back = abroad.post(VERIFY, by_code(&relay, &abroad, NEW).await).await.ok(200);
    assert_eq!(back["session"]["account_id"], me["account_id"]);
    network.end().await;
}

async fn until_ended(login: &Api) {
    until("the login ends", async || (login.get("/v1/me").await.status == 401).then_some(())).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn removing_a_factor_ends_a_login_by_a_code_of_the_visited_city() {
    let (network, relay, visitor) = start().await;
    let (lost, abroad) = (Authenticator::enrol(&visitor).await, network.at(1));
    Authenticator::enrol(&visitor).await;
    until_known(&network, &visitor).await;
    let said = by_code(&relay, &abroad, ANA).await;
    let entered = challenged(&abroad, VERIFY, &said, &lost.code()).await.ok(200);
    let phone = abroad.with(token(&entered["session"]));
    // The home answers this login, since it has shown the factor.
    let id = phone.get("/v1/me/login").await.ok(200)["factors"][0]["factor_id"].take();
    send(visitor.request(Method::DELETE, &format!("/v1/me/second-factor/{id}"))).await.ok(200);
    until_ended(&phone).await;
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn link_ends_logins_without_the_factor_and_ends_itself_with_the_shared_contact() {
    const BEA: &str = "bea@example.org";
    const PHONE: &str = "+34699111222";
    let (network, relay, _) = start().await;
    let (abroad, home) = (network.at(1), network.at(2));
    let at_home = sign_up(&home, BEA, PASSWORD).await.ok(201);
    let (bea, visiting) = (home.with(token(&at_home)), abroad.with(token(&at_home)));
    relay.set_contact(&bea, BEA).await.ok(200);
    let app = Authenticator::enrol(&bea).await;
    // A thief with access to her mail adds the address to an account in the other city.
    let other = sign_up(&abroad, PHONE, PASSWORD).await.ok(201);
    let local = abroad.with(token(&other));
    for contact in [PHONE, BEA] {
        relay.set_contact(&local, contact).await.ok(200);
    }
    assert_eq!(visiting.get("/v1/me").await.ok(200)["account_id"], other["account_id"]);
    assert_eq!(home.with(token(&other)).get("/v1/me").await.status, 401);
    let body = json!({"login": PHONE, "password": PASSWORD});
    let local =
        abroad.with(token(&challenged(&abroad, "/login", &body, &app.code()).await.ok(200)));
    send(local.request(Method::DELETE, "/v1/me/contacts").json(&json!({"contact": BEA})))
        .await
        .ok(200);
    assert_eq!(log_in(&abroad, PHONE, PASSWORD).await.ok(200)["home_city"], Value::Null);
    assert_ne!(visiting.get("/v1/me").await.json()["account_id"], other["account_id"]);
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn unconfirmed_visitor_cannot_swap_the_contact() {
    let (network, relay, _) = start().await;
    let stranger = sign_up(&network.at(2), "victim@example.org", PASSWORD).await.ok(201);
    let stranger = network.at(1).with(token(&stranger));
    let swapped = relay.set_contact(&stranger, "own@example.org").await;
    assert_eq!(swapped.code(), Code::ContactUnconfirmed);
    network.end().await;
}

/// Waits until city 1 knows of the visitor's factor, and therefore leaves its reset to the home.
async fn until_known(network: &Network, visitor: &Api) {
    let id = visitor.get("/v1/me").await.ok(200)["account_id"].take();
    let path = format!("/v1/admin/accounts/{}/reset-second-factor", id.as_str().unwrap());
    let desk = network.city(1).by(1, &network.city(1).founder().await);
    until("the visited city knows the factor", async || {
        (desk.post(&path, json!({"reason": "lost phone"})).await.status == 403).then_some(())
    })
    .await;
}
