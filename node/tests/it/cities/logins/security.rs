//! Tests a visitor's second factor and contacts, which their home stores.

use super::{ANA, city_of, log_in, sign_up, token};
use crate::accounts::notices::setup_for;
use crate::accounts::second_factor::{Authenticator, challenged};
use crate::cities::network::Network;
use crate::city::until;
use crate::http::Api;
use crate::people::PASSWORD;
use crate::relay::Relay;
use api::codes::Code;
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
    until("the other login ends", async || (local.get("/v1/me").await.status == 401).then_some(()))
        .await;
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
