//! Tests one-time codes for logins on three nodes, and limits that count the attempts at all nodes
//! together.

use crate::city::{CitySetup, TestCity, until};
use crate::http::HttpResponse;
use crate::mail_server::MailServer;
use crate::people::{PASSWORD, TestPerson};
use api::codes::Code;
use serde_json::{Value, json};

/// Requests a one-time code from a node and reads it among the messages that the node has stored
/// instead of sending them.
pub(crate) async fn code(
    city: &TestCity,
    founder: &TestPerson,
    node: usize,
    login: &str,
    purpose: &str,
) -> String {
    let before = outbox(city, founder, node).await.len();
    let asked = json!({"login": login, "purpose": purpose});
    assert_eq!(city.at(node).post("/v1/otp", asked).await.status, 202);
    let sent = until("the code is sent", async || {
        let sent = outbox(city, founder, node).await;
        (sent.len() > before).then(|| sent[0].clone())
    });
    let text = sent.await["text"].as_str().unwrap().to_owned();
    text.split(' ').next().unwrap().to_owned()
}

pub(super) async fn outbox(city: &TestCity, founder: &TestPerson, node: usize) -> Vec<Value> {
    let all = city.by(node, founder).get("/v1/admin/notices/outbox").await.ok(200);
    all["messages"].as_array().unwrap().clone()
}

async fn say(city: &TestCity, node: usize, login: &str, purpose: &str, code: &str) -> HttpResponse {
    let said = json!({"login": login, "purpose": purpose, "code": code, "name": "Zoe"});
    city.at(node).post("/v1/otp/verify", said).await
}

pub(super) fn other_than(code: &str) -> &'static str {
    if code == "000000" { "111111" } else { "000000" }
}

#[tokio::test(flavor = "multi_thread")]
async fn one_time_code_is_valid_on_all_nodes_and_wrong_guesses_are_counted_together() {
    let city = TestCity::start_three().await;
    let founder = city.founder().await;
    let ana = city.somebody().await;
    let good = code(&city, &founder, 2, &ana.login, "log_in").await;
    assert_eq!(good.len(), 6);
    let tokens = say(&city, 3, &ana.login, "log_in", &good).await.ok(200);
    let own = city.at(1).with(tokens["access_token"].as_str().unwrap());
    assert_eq!(own.get("/v1/me").await.ok(200)["verified"], true);
    assert_eq!(say(&city, 3, &ana.login, "log_in", &good).await.code(), Code::CodeWrong);

    let good = code(&city, &founder, 1, &ana.login, "log_in").await;
    for node in [1, 2, 3, 1, 2] {
        let wrong = say(&city, node, &ana.login, "log_in", other_than(&good)).await;
        assert_eq!(wrong.code(), Code::CodeWrong);
    }
    assert_eq!(say(&city, 3, &ana.login, "log_in", &good).await.code(), Code::CodeWrong);

    // The answers do not reveal whether an account exists, and the limit applies in both cases.
    let stranger = "+34699999999";
    let asked = json!({"login": stranger, "purpose": "log_in"});
    for node in [1, 2, 3, 1, 2] {
        assert_eq!(city.at(node).post("/v1/otp", asked.clone()).await.status, 202);
    }
    let refused = city.at(3).post("/v1/otp", asked).await;
    assert_eq!((refused.status, refused.code()), (429, Code::RateLimited));
    assert!(refused.header("retry-after").is_some());
    assert_eq!(say(&city, 1, stranger, "log_in", "123456").await.code(), Code::CodeWrong);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn one_time_code_creates_an_account_or_sets_a_new_password() {
    let city = TestCity::start_three().await;
    let founder = city.founder().await;
    let login = "zoe@example.org";
    let good = code(&city, &founder, 1, login, "sign_up").await;
    let wrong = say(&city, 2, login, "sign_up", other_than(&good)).await;
    assert_eq!(wrong.code(), Code::CodeWrong);
    let joined = say(&city, 2, login, "sign_up", &good).await.ok(200);
    let first = joined["access_token"].as_str().unwrap();
    let me = city.at(3).with(first).get("/v1/me").await.ok(200);
    assert_eq!((&me["name"], &me["contact"]), (&json!("Zoe"), &json!(login)));
    let without = json!({"login": login, "password": ""});
    assert_eq!(city.at(1).post("/login", without).await.code(), Code::CredentialsWrong);
    let leave = city.at(1).with(first).delete("/v1/me", json!({"password": "none"})).await;
    assert_eq!(leave.code(), Code::CredentialsWrong);
    assert!(leave.text().contains("/v1/password/reset"), "it says what to do: {}", leave.text());
    let known = city.at(1).post("/v1/otp", json!({"login": login, "purpose": "sign_up"})).await;
    assert_eq!(known.status, 202, "as if nobody had it");

    let good = code(&city, &founder, 3, login, "reset").await;
    let weak = json!({"login": login, "code": good, "password": "password1"});
    assert_eq!(city.at(1).post("/v1/password/reset", weak).await.code(), Code::FieldInvalid);
    let reset = json!({"login": login, "code": good, "password": PASSWORD});
    let fresh = city.at(1).post("/v1/password/reset", reset).await.ok(200);
    for node in 1..=3 {
        let gone = city.at(node).with(first).at_once().post("/v1/me/export", json!({})).await;
        assert_eq!(gone.code(), Code::TokenExpired, "node {node}");
    }
    let token = fresh["access_token"].as_str().unwrap();
    city.at(2).with(token).post("/v1/me/export", json!({})).await.ok(200);
    city.at(2).post("/login", json!({"login": login, "password": PASSWORD})).await.ok(200);
    city.end().await;
}

/// After ten wrong passwords within a minute, even the correct one is rejected, whichever nodes
/// they were sent to.
#[tokio::test(flavor = "multi_thread")]
async fn wrong_passwords_on_all_nodes_are_counted_together() {
    let city = TestCity::start_three().await;
    let ana = city.somebody().await;
    let body = |password: &str| json!({"login": ana.login, "password": password});
    for node in [1, 2, 3, 1, 2, 3, 1, 2, 3, 1] {
        let wrong = city.at(node).post("/login", body("not my password")).await;
        assert_eq!(wrong.code(), Code::CredentialsWrong);
    }
    for node in 1..=3 {
        let refused = city.at(node).post("/login", body(PASSWORD)).await;
        assert_eq!(refused.code(), Code::RateLimited, "node {node}");
        let wait: u64 = refused.header("retry-after").unwrap().parse().unwrap();
        assert!((1..=60).contains(&wait), "{wait}");
    }
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn one_time_code_is_sent_by_mail() {
    let Some(server) = MailServer::start().await else { return };
    let tables = format!(
        "[notices]\nadapter = \"http\"\nemail_url = \"smtp://127.0.0.1:{}\"\n\
         mail_from = \"Marisol <no-reply@city.example>\"\n",
        server.port
    );
    let city = TestCity::start_as(&CitySetup { tables, ..CitySetup::default() }).await;
    let (desk, entered) =
        (city.by(1, &city.founder().await), crate::providers::mail_at(server.port));
    desk.post("/v1/admin/services/mail/try", entered).await.ok(200);
    let asked = json!({"login": "zoe@example.org", "purpose": "sign_up"});
    assert_eq!(city.at(2).post("/v1/otp", asked).await.status, 202);
    let text = until("the mail is there", async || {
        Some(server.text()).filter(|text| text.contains("END MESSAGE"))
    })
    .await;
    assert!(text.contains("To: zoe@example.org"), "{text}");
    assert!(text.contains("From: Marisol <no-reply@city.example>"), "{text}");
    let line = text.lines().find(|line| line.contains("is your code")).unwrap();
    let good: String = line.chars().filter(char::is_ascii_digit).take(6).collect();
    say(&city, 1, "zoe@example.org", "sign_up", &good).await.ok(200);
    city.end().await;
}
