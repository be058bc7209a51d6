//! Tests logins and sign-ups through other cities than the person's home.

mod codes;
mod security;

use super::network::Network;
use super::trust::{calls, trusts};
use crate::city::{CitySetup, until};
use crate::http::{Api, HttpResponse, send};
use crate::people::PASSWORD;
use api::codes::Code;
use domain::ids::AccountId;
use reqwest::Method;
use serde_json::{Value, json};
use std::sync::Arc;

pub(super) const ANA: &str = "ana@example.org";
pub(super) const NOBODY: &str = "nobody@example.org";
const OTHER_PASSWORD: &str = "another long password";

pub(super) async fn sign_up(at: &Api, login: &str, password: &str) -> HttpResponse {
    let field = if login.contains('@') { "email" } else { "phone" };
    at.post("/signup", json!({"name": "Ana", field: login, "password": password})).await
}

pub(super) async fn log_in(at: &Api, login: &str, password: &str) -> HttpResponse {
    at.post("/login", json!({"login": login, "password": password})).await
}

/// Logs in as a proxy would for a client with this address.
pub(super) async fn log_in_from(address: &str, at: &Api, login: &str, password: &str) -> u16 {
    let request = at.request(Method::POST, "/login").header("X-Forwarded-For", address);
    send(request.json(&json!({"login": login, "password": password}))).await.status
}

pub(super) fn token(answer: &Value) -> &str {
    answer["access_token"].as_str().unwrap()
}

fn city_of(answer: &Value) -> u16 {
    answer["account_id"].as_str().unwrap().parse::<AccountId>().unwrap().city().0
}

#[tokio::test(flavor = "multi_thread")]
async fn login_gets_tokens_of_the_named_city_or_else_of_the_home() {
    let network = Network::start(2).await;
    for (home, other, login) in [(1, 2, ANA), (2, 1, "bea@example.org")] {
        sign_up(&network.at(home), login, PASSWORD).await.ok(201);
        let answer = log_in(&network.anywhere(), &login.to_uppercase(), PASSWORD).await;
        assert_eq!(answer.header("fd-city"), Some(super::network::SLUGS[home - 1]));
        let person = network.anywhere().with(token(&answer.ok(200)));
        let me = person.get("/v1/me").await.ok(200);
        assert_eq!((city_of(&me), &me["visited_cities"]), (home as u16, &Value::Null));
        let (_, order) = network.kitchen(other).await;
        person.post_keyed("/order", "first", &order).await.ok(201);

        let visit = log_in(&network.at(other), login, PASSWORD).await.ok(200);
        assert_eq!((city_of(&visit), &visit["home_city"]), (other as u16, &json!(home)));
        let again = log_in(&network.anywhere(), login, PASSWORD).await.ok(200);
        assert_eq!(again["account_id"], me["account_id"]);
    }
    let asked = calls(&network, 1, "find-home").await;
    assert_eq!(log_in(&network.at(1), ANA, OTHER_PASSWORD).await.status, 401);
    log_in(&network.anywhere(), ANA, PASSWORD).await.ok(200);
    assert_eq!(calls(&network, 1, "find-home").await, asked, "a local password asks nobody");
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn staff_and_couriers_find_their_home_and_have_only_local_roles() {
    let network = Network::start(2).await;
    let founder = network.city(2).founder().await;
    let (staff, courier) =
        (network.kitchen(2).await.0.staff, network.city(2).courier(&founder).await);
    for (path, person) in [("/restaurant/login", &staff), ("/delivery/login", &courier.person)] {
        let body = json!({"login": person.login, "password": PASSWORD});
        let answer = network.anywhere().post(path, body.clone()).await.ok(200);
        assert_eq!(answer["account_id"], person.account_id);
        assert_eq!(network.at(1).post(path, body).await.code(), Code::Forbidden);
        let me = network.at(2).with(&person.token).get("/v1/me").await.ok(200);
        assert_eq!(me["visited_cities"], Value::Null);
    }
    let visitor = network.at(1).with(&staff.token);
    let joined = visitor.post("/v1/delivery/signup", json!({"vehicle": "bicycle"})).await.ok(201);
    let body = json!({"login": staff.login, "password": PASSWORD});
    let answer = network.at(1).post("/delivery/login", body).await.ok(200);
    assert_eq!((&answer["courier_id"], &answer["home_city"]), (&joined["courier_id"], &json!(2)));
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn each_password_of_a_contact_with_two_homes_opens_its_own_account() {
    let mut network = Network::start(2).await;
    network.stop_directory().await;
    for (city, password) in [(1, PASSWORD), (2, OTHER_PASSWORD)] {
        sign_up(&network.city(city).at(1), ANA, password).await.ok(201);
    }
    network.start_directory(&[1, 2]).await;
    tokio::join!(network.reachable(1), network.reachable(2));
    for (city, other, password) in [(1, 2, PASSWORD), (2, 1, OTHER_PASSWORD)] {
        for at in [network.at(city), network.anywhere()] {
            assert_eq!(city_of(&log_in(&at, ANA, password).await.ok(200)), city as u16);
        }
        assert_eq!(log_in(&network.at(other), ANA, password).await.code(), Code::CredentialsWrong);
        assert_eq!(city_of(&sign_up(&network.at(city), ANA, password).await.ok(201)), city as u16);
    }
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn silent_city_stops_only_unknown_logins_and_no_sign_up() {
    let mut network = Network::start(3).await;
    network.kill_city(1).await;
    let first = sign_up(&network.at(2), ANA, PASSWORD).await.ok(201);
    assert_eq!(log_in(&network.at(2), NOBODY, PASSWORD).await.code(), Code::HomeUnreachable);
    for city in [2, 3] {
        assert_eq!(log_in(&network.at(city), ANA, OTHER_PASSWORD).await.status, 401);
        log_in(&network.at(city), ANA, PASSWORD).await.ok(200);
    }
    network.start_city(1).await;
    let repeated = sign_up(&network.anywhere(), ANA, PASSWORD).await.ok(201);
    assert_eq!(repeated["account_id"], first["account_id"]);
    for at in [network.anywhere(), network.at(1), network.at(3)] {
        assert_eq!(sign_up(&at, ANA, OTHER_PASSWORD).await.code(), Code::ContactTaken);
    }
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn home_counts_wrong_passwords_of_all_cities_by_the_callers_network() {
    let network = Network::start(3).await;
    sign_up(&network.at(2), ANA, PASSWORD).await.ok(201);
    for guess in 0..domain::limits::LOGIN_TRIES {
        let at = network.at(1 + guess % 3);
        assert_eq!(log_in_from("198.51.100.4", &at, ANA, OTHER_PASSWORD).await, 401);
    }
    for city in 1..=3 {
        assert_eq!(log_in_from("198.51.100.4", &network.at(city), ANA, PASSWORD).await, 429);
    }
    assert_eq!(log_in_from("203.0.113.7", &network.at(3), ANA, PASSWORD).await, 200);
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn national_number_logs_in_abroad_and_no_refusal_or_log_reveals_it() {
    let log = tempfile::NamedTempFile::new().unwrap();
    let logger = tracing_subscriber::fmt().with_env_filter("info,node=trace,directory=trace");
    // With `RUST_LOG`, another test of this process may have taken the log.
    let has_log = logger.with_writer(Arc::new(log.reopen().unwrap())).try_init().is_ok();
    let mut network = Network::prepare(2, 1, &CitySetup::default());
    network.city_mut(2).configure(|config| config.city.country = Some("DE".to_owned()));
    network.start_all().await;
    tokio::join!(trusts(&network, 1, 1), trusts(&network, 2, 1));
    sign_up(&network.at(2), "0151 23456789", PASSWORD).await.ok(201);
    sign_up(&network.at(2), "+34699111222", PASSWORD).await.ok(201);
    let mut refusals = Vec::new();
    for login in ["0151 23456789", "0151 23456780", "699111222", NOBODY] {
        let answer = log_in(&network.anywhere(), login, OTHER_PASSWORD).await;
        let mut problem = answer.ok(401);
        problem["request_id"].take();
        refusals.push((problem, answer.header("fd-city").map(str::to_owned)));
    }
    assert!(refusals.iter().all(|refusal| *refusal == refusals[0]), "{refusals:?}");
    assert_eq!(calls(&network, 1, "login").await, 2, "passwords go only to homes");
    for login in ["0151 23456789", "699111222"] {
        assert_eq!(city_of(&log_in(&network.anywhere(), login, PASSWORD).await.ok(200)), 2);
        assert_eq!(city_of(&log_in(&network.at(1), login, PASSWORD).await.ok(200)), 1);
    }
    assert_eq!(log_in(&network.at(1), "ana", PASSWORD).await.code(), Code::FieldInvalid);
    network.kill_city(2).await;
    assert_eq!(log_in(&network.at(1), NOBODY, PASSWORD).await.code(), Code::HomeUnreachable);
    network.end().await;
    let logged = std::fs::read_to_string(log.path()).unwrap();
    assert_eq!(logged.contains("find-home"), has_log);
    for private in ["23456789", "699111222", NOBODY, PASSWORD, OTHER_PASSWORD] {
        assert!(!logged.contains(private), "{private}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn visitor_changes_the_password_at_home_and_stays_logged_in() {
    let network = Network::start(2).await;
    let home = sign_up(&network.at(1), ANA, PASSWORD).await.ok(201);
    let visit = log_in(&network.at(2), ANA, PASSWORD).await.ok(200);
    let visitor = network.at(2).with(token(&visit));
    let change = |old| visitor.put("/v1/me/password", json!({"old": old, "new": OTHER_PASSWORD}));
    assert_eq!(change("not the password").await.code(), Code::CredentialsWrong);
    let changed = change(PASSWORD).await.ok(200);
    assert_eq!(network.at(1).with(token(&home)).get("/v1/me").await.status, 401);
    until("the old visit ends", async || (visitor.get("/v1/me").await.status == 401).then_some(()))
        .await;
    let me = network.at(2).with(token(&changed)).get("/v1/me").await.ok(200);
    assert_eq!(me["account_id"], visit["account_id"]);
    assert_eq!(log_in(&network.at(2), ANA, PASSWORD).await.status, 401);
    log_in(&network.at(1), ANA, OTHER_PASSWORD).await.ok(200);
    network.end().await;
}
