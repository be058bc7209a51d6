//! Tests that logins survive a lost answer, and that only the repeated request gains from that.

use super::code_login::login_code;
use super::codes::{other_than, outbox};
use super::contacts::{log_in, pass_minutes};
use super::second_factor::Authenticator;
use crate::city::{CitySetup, FOUNDER, FOUNDER_PASSWORD, TestCity};
use crate::http::{Api, HttpResponse, send};
use crate::people::PASSWORD;
use api::codes::Code;
use reqwest::Method;
use serde_json::{Value, json};

const VERIFY: &str = "/v1/login/otp/verify";

async fn refresh(city: &TestCity, tokens: &Value) -> HttpResponse {
    city.at(2).post("/v1/token/refresh", json!({"refresh_token": tokens["refresh_token"]})).await
}

fn client(city: &TestCity, tokens: &Value) -> Api {
    city.at(3).with(tokens["access_token"].as_str().unwrap())
}

#[tokio::test(flavor = "multi_thread")]
async fn refresh_token_works_until_a_successor_is_used_and_then_only_one_holder_goes_on() {
    let city = TestCity::start().await;
    let ana = city.somebody().await;
    for (used, other) in [(0, 1), (1, 0), (1, 2), (2, 3)] {
        let old = log_in(&city, &ana.login, PASSWORD).await.ok(200);
        let mut held = Vec::new();
        for _ in 0..3 {
            held.push(refresh(&city, &old).await.ok(200));
            pass_minutes(1);
        }
        held.push(old);
        let next = refresh(&city, &held[used]).await.ok(200);
        client(&city, &next).get("/v1/me").await.ok(200);
        assert_eq!(refresh(&city, &held[other]).await.code(), Code::RefreshReused);
        assert_eq!(refresh(&city, &next).await.code(), Code::CredentialsWrong);
    }
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn refresh_token_keeps_its_form_and_its_30_seconds_below_level_five() {
    let tables = "[upgrade]\nnewest_level = 4".to_owned();
    let city = TestCity::one_node_in("EUR", &CitySetup { tables, ..CitySetup::default() }).await;
    let old = log_in(&city, FOUNDER, FOUNDER_PASSWORD).await.ok(200);
    let body = json!({"refresh_token": old["refresh_token"]});
    let next = city.at(1).post("/v1/token/refresh", body.clone()).await.ok(200);
    assert_eq!(next["refresh_token"].as_str().unwrap().split_once('.').unwrap().1.len(), 43);
    pass_minutes(1);
    assert_eq!(city.at(1).post("/v1/token/refresh", body).await.code(), Code::RefreshReused);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn repeat_with_the_same_key_gets_the_login_of_a_used_code_and_nobody_else_does() {
    let city = TestCity::start().await;
    let (founder, ana) = (city.founder().await, city.somebody().await);
    let ways = [
        json!({"login": "+34699111222", "name": "Zoe"}),
        json!({"login": "+34699111222"}),
        json!({"login": ana.login, "password": PASSWORD}),
        json!({"login": city.somebody().await.login, "password": "another long password"}),
    ];
    for (way, mut body) in ways.into_iter().enumerate() {
        let code = login_code(&city, &founder, body["login"].as_str().unwrap()).await;
        let mut guess = body.clone();
        (body["code"], guess["code"]) = (json!(code), json!(other_than(&code)));
        let verify = async |key, body: &Value| city.at(2).post_keyed(VERIFY, key, body).await;
        let first = city.at(1).post_keyed(VERIFY, "own", &body).await.ok(200)["session"].take();
        pass_minutes(1);
        let again = verify("own", &body).await.ok(200)["session"].take();
        assert_eq!(again["refresh_token"], first["refresh_token"], "{body}");
        client(&city, &again).get("/v1/me").await.ok(200);
        assert_eq!(verify("other", &body).await.code(), Code::CodeWrong);
        assert_eq!(verify("own", &guess).await.code(), Code::CodeWrong);
        assert_eq!(city.at(1).post(VERIFY, body.clone()).await.code(), Code::CodeWrong);
        match way {
            0 => drop(refresh(&city, &again).await.ok(200)),
            1 => assert_eq!(client(&city, &again).post("/v1/logout", json!({})).await.status, 204),
            _ => pass_minutes(10),
        }
        assert_eq!(verify("own", &body).await.code(), Code::CodeWrong, "{body}");
    }
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn repeated_request_for_a_code_sends_one_and_uses_up_no_limit() {
    let city = TestCity::start().await;
    let (founder, ana) = (city.founder().await, city.somebody().await);
    let asked = json!({"login": ana.login, "purpose": "reset"});
    for _ in 0..7 {
        assert_eq!(city.at(1).post_keyed("/v1/otp", "ask", &asked).await.status, 202);
    }
    login_code(&city, &founder, "+34699111222").await;
    let sent = outbox(&city, &founder, 1).await;
    assert_eq!(sent.len(), 2, "{sent:?}");
    let code = &sent[1]["text"].as_str().unwrap()[..6];
    let body = json!({"login": ana.login, "code": code, "password": "another long password"});
    let first = city.at(1).post_keyed("/v1/password/reset", "set", &body).await.ok(200);
    let again = city.at(2).post_keyed("/v1/password/reset", "set", &body).await.ok(200);
    assert_eq!(again["refresh_token"], first["refresh_token"]);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn change_of_the_password_and_login_with_a_second_factor_can_be_repeated() {
    let city = TestCity::start().await;
    let before = log_in(&city, FOUNDER, FOUNDER_PASSWORD).await.ok(200);
    let new = "another long password";
    let change = async |key| {
        let request = client(&city, &before).at_once().request(Method::PUT, "/v1/me/password");
        send(
            request
                .header("Idempotency-Key", key)
                .json(&json!({"old": FOUNDER_PASSWORD, "new": new})),
        )
        .await
    };
    let (first, again) = (change("own").await.ok(200), change("own").await.ok(200));
    assert_eq!(again["refresh_token"], first["refresh_token"]);
    assert_eq!(change("other").await.status, 401);
    assert_eq!(refresh(&city, &before).await.code(), Code::CredentialsWrong);

    let app = Authenticator::enrol(&client(&city, &again)).await;
    let enter = async |key| {
        let request = city.at(1).request(Method::POST, "/login").header("Idempotency-Key", key);
        let request = request.header("Fd-Second-Factor", &app.recovery[0]);
        send(request.json(&json!({"login": FOUNDER, "password": new}))).await
    };
    let (first, again) = (enter("own").await.ok(200), enter("own").await.ok(200));
    assert_eq!(again["refresh_token"], first["refresh_token"]);
    assert_eq!(enter("other").await.code(), Code::SecondFactorWrong);
    assert_eq!(client(&city, &again).post("/v1/logout", json!({})).await.status, 204);
    assert_eq!(enter("own").await.code(), Code::SecondFactorWrong);
    city.end().await;
}
