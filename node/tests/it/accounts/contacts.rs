//! Tests adding, replacing and removing a person's phone number and e-mail address.

use super::codes::other_than;
use super::notices::{places, setup_for};
use crate::city::{FOUNDER, FOUNDER_PASSWORD, TestCity, until};
use crate::clock::TestClock;
use crate::http::{Api, HttpResponse};
use crate::orders::walks::kitchen_says;
use crate::people::{PASSWORD, TestPerson, order};
use crate::relay::Relay;
use api::codes::Code;
use serde_json::{Value, json};
use std::time::Duration;

const CONTACTS: &str = "/v1/me/contacts";
const ASK: &str = "/v1/me/contacts/code";
const PHONE: &str = "+34699111222";
const MAIL: &str = "ana@example.org";
const WARNING: &str = "address of your account has changed";

impl Relay {
    /// Sends a request for a code, and waits until that reaches its `login` or `contact`.
    pub(crate) async fn code(&self, at: &Api, path: &str, body: Value) -> String {
        let before = self.taken().len();
        let asked = at.post(path, body.clone()).await;
        assert!(asked.status < 300, "{}", asked.text());
        let to = body.get("login").unwrap_or(&body["contact"]);
        until("the code is sent", async || {
            let mut new = self.taken().into_iter().skip(before);
            let sent = new.find(|it| *to == it.to && it.text.contains("is your code"))?;
            Some(sent.text.chars().filter(char::is_ascii_digit).take(6).collect::<String>())
        })
        .await
    }

    /// Adds, replaces or confirms a contact with the right code.
    pub(crate) async fn set_contact(&self, own: &Api, contact: &str) -> HttpResponse {
        let code = self.code(own, ASK, json!({"contact": contact})).await;
        own.post(CONTACTS, json!({"contact": contact, "code": code})).await
    }
}

/// Starts a city with a person whose phone number is confirmed.
pub(super) async fn start() -> (TestCity, Relay, TestPerson) {
    let relay = Relay::start().await;
    let city = TestCity::start_as(&setup_for(&relay)).await;
    let ana = city.somebody().await;
    relay.set_contact(&city.by(1, &ana), &ana.login).await.ok(200);
    (city, relay, ana)
}

pub(super) async fn log_in(city: &TestCity, login: &str, password: &str) -> HttpResponse {
    city.at(1).post("/login", json!({"login": login, "password": password})).await
}

pub(super) async fn is_step_done(city: &TestCity, step: &str) -> bool {
    let list = city.at(1).get("/v1/opening").await.ok(200);
    list["steps"].as_array().unwrap().iter().find(|it| it["step"] == step).unwrap()["done"] == true
}

pub(super) fn pass_minutes(minutes: u64) {
    TestClock::default().forward(Duration::from_secs(minutes * 60));
}

#[tokio::test(flavor = "multi_thread")]
async fn replaced_contact_is_warned_no_longer_logs_in_and_can_sign_up_anew() {
    let (city, relay, ana) = start().await;
    let (own, other) = (city.by(1, &ana), city.at(1).with(&city.log_in_again(&ana).await));
    let early = relay.code(&city.at(1), "/v1/login/otp", json!({"login": ana.login})).await;
    let code = relay.code(&own, ASK, json!({"contact": PHONE})).await;
    for _ in 0..2 {
        let ways = own.post(CONTACTS, json!({"contact": PHONE, "code": code})).await.ok(200);
        assert_eq!(ways["contacts"], json!([PHONE]));
    }
    relay.told("sms", &ana.login, WARNING).await;
    assert_eq!(other.get("/v1/me").await.status, 401);
    assert_eq!(log_in(&city, &ana.login, PASSWORD).await.code(), Code::CredentialsWrong);
    let said = json!({"login": ana.login, "purpose": "log_in", "code": early});
    assert_eq!(city.at(1).post("/v1/otp/verify", said).await.code(), Code::CodeWrong);

    let again = json!({"name": "Ana", "phone": ana.login, "password": PASSWORD});
    assert_ne!(city.at(1).post("/signup", again).await.ok(201)["account_id"], ana.account_id);
    assert_eq!(log_in(&city, PHONE, PASSWORD).await.ok(200)["account_id"], ana.account_id);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn second_contact_logs_in_and_gets_messages_until_it_is_removed() {
    let (city, relay, ana) = start().await;
    let own = city.by(1, &ana);
    let remove = |contact: &str| own.delete(CONTACTS, json!({"contact": contact}));
    assert_eq!(relay.set_contact(&own, MAIL).await.ok(200)["contacts"], json!([ana.login, MAIL]));
    let path = format!("/v1/admin/people/{}/contact", ana.account_id);
    let card =
        city.by(1, &city.founder().await).post(&path, json!({})).await.ok(200)["data"][0].take();
    assert_eq!([&card["phone"], &card["login"]], [&json!(ana.login), &json!(MAIL)]);
    for _ in 0..2 {
        assert_eq!(remove(&ana.login).await.ok(200)["contacts"], json!([MAIL]));
    }
    assert_eq!(remove(MAIL).await.code(), Code::FieldInvalid, "the last one stays");

    relay.set_contact(&own, PHONE).await.ok(200);
    assert_eq!(own.get("/v1/me").await.ok(200)["second_contact"], PHONE);
    assert_eq!(log_in(&city, PHONE, PASSWORD).await.ok(200)["account_id"], ana.account_id);
    let code = relay.code(&city.at(1), "/v1/login/otp", json!({"login": PHONE})).await;
    let said = json!({"login": PHONE, "code": code});
    let entered = city.at(1).post("/v1/login/otp/verify", said).await.ok(200);
    assert_eq!(entered["session"]["account_id"], ana.account_id);

    let kitchen = city.kitchen(&city.founder().await, "Casa").await;
    let id = places(&city, &kitchen, &ana).await;
    kitchen_says(&city, 1, &kitchen, &id, json!({"status": "accepted"})).await.ok(200);
    let word = json!({"status": "cancelled", "reason": "out_of_stock"});
    kitchen_says(&city, 1, &kitchen, &id, word).await.ok(200);
    relay.told("sms", PHONE, "was cancelled").await;

    remove(PHONE).await.ok(200);
    relay.told("sms", PHONE, WARNING).await;
    for gone in [PHONE, ana.login.as_str()] {
        assert_eq!(log_in(&city, gone, PASSWORD).await.code(), Code::CredentialsWrong);
    }
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn new_contact_must_be_free_and_needs_its_own_code_and_a_fresh_login() {
    let (city, relay, ana) = start().await;
    let (own, ben) = (city.by(1, &ana), city.somebody().await);
    assert_eq!(relay.set_contact(&own, &ben.login).await.code(), Code::ContactTaken);
    pass_minutes(13);
    let code = relay.code(&own, ASK, json!({"contact": MAIL})).await;
    let said = |code: &str| json!({"contact": MAIL, "code": code});
    assert_eq!(own.post(CONTACTS, said(other_than(&code))).await.code(), Code::CodeWrong);
    assert_eq!(city.by(1, &ben).post(CONTACTS, said(&code)).await.code(), Code::CodeWrong);
    let joining = json!({"login": MAIL, "purpose": "sign_up", "code": code, "name": "Zoe"});
    assert_eq!(city.at(1).post("/v1/otp/verify", joining).await.code(), Code::CodeWrong);

    pass_minutes(3);
    assert_eq!(own.post(ASK, json!({"contact": PHONE})).await.code(), Code::LoginNotFresh);
    assert_eq!(own.post(CONTACTS, said(&code)).await.code(), Code::LoginNotFresh);
    own.with(&city.log_in_again(&ana).await).post(CONTACTS, said(&code)).await.ok(200);
    assert_eq!(own.delete(CONTACTS, json!({"contact": MAIL})).await.code(), Code::LoginNotFresh);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn unconfirmed_contact_is_replaced_by_either_kind_and_the_founder_completes_the_step() {
    let (city, relay, _) = start().await;
    assert!(!is_step_done(&city, "contact").await);
    for (person, new) in [(city.somebody().await, MAIL), (city.founder().await, PHONE)] {
        let ways = relay.set_contact(&city.by(1, &person), new).await.ok(200);
        assert_eq!((&ways["contacts"], &ways["verified"]), (&json!([new]), &json!(true)));
    }
    assert!(is_step_done(&city, "contact").await);
    assert_eq!(log_in(&city, FOUNDER, FOUNDER_PASSWORD).await.code(), Code::CredentialsWrong);
    log_in(&city, PHONE, FOUNDER_PASSWORD).await.ok(200);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn debtor_can_add_a_contact_but_neither_replace_nor_remove_one() {
    let (city, relay, ana) = start().await;
    let (own, kitchen) = (city.by(1, &ana), city.kitchen(&city.founder().await, "Casa").await);
    let mut cash = order(&kitchen, 1);
    cash["payment"] = json!({"method": "cash"});
    let placed = own.post("/order", cash).await.ok(201);
    let id = placed["order_id"].as_str().unwrap();
    for status in ["accepted", "preparing"] {
        kitchen_says(&city, 1, &kitchen, id, json!({"status": status})).await.ok(200);
    }
    let reason = json!({"reason": "customer_changed_mind"});
    own.post(&format!("/v1/order/{id}/cancel"), reason).await.ok(200);
    assert_eq!(relay.set_contact(&own, PHONE).await.code(), Code::DebtOpen);
    relay.set_contact(&own, MAIL).await.ok(200);
    assert_eq!(own.delete(CONTACTS, json!({"contact": ana.login})).await.code(), Code::DebtOpen);
    city.end().await;
}
