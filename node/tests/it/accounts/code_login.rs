//! Tests the login by code that is the same for new and known people.

use super::codes::{other_than, outbox};
use crate::city::{CitySetup, FOUNDER, FOUNDER_PASSWORD, TestCity, until};
use crate::people::TestPerson;
use api::codes::Code;
use serde_json::json;

const ASK: &str = "/v1/login/otp";
const VERIFY: &str = "/v1/login/otp/verify";

async fn city_with(tables: &str) -> TestCity {
    let setup = CitySetup { tables: tables.to_owned(), ..CitySetup::default() };
    TestCity::one_node_in("EUR", &setup).await
}

pub(crate) async fn login_code(city: &TestCity, founder: &TestPerson, login: &str) -> String {
    let before = outbox(city, founder, 1).await.len();
    city.at(1).post(ASK, json!({"login": login})).await.ok(202);
    let sent = until("the code is sent", async || {
        let sent = outbox(city, founder, 1).await;
        let mut new =
            sent[..sent.len() - before].iter().filter_map(|it| it["text"].as_str()?.get(..6));
        new.find(|it| it.parse::<u32>().is_ok()).map(str::to_owned)
    });
    sent.await
}

#[tokio::test(flavor = "multi_thread")]
async fn name_is_needed_only_after_a_correct_code_of_a_new_contact_at_level_two() {
    let city = city_with("[upgrade]\nnewest_level = 2").await;
    let founder = city.founder().await;
    let login = "+34699111222";
    let code = login_code(&city, &founder, " +34 699-111 222 ").await;
    let pasted = json!({"login": login, "code": format!(" {} {}\n", &code[..3], &code[3..])});
    let asked = city.at(1).post(VERIFY, pasted).await.ok(200);
    assert_eq!(asked, json!({"needs_name": true, "needs_password": false}));
    let named = |code: &str, name: &str| json!({"login": login, "code": code, "name": name});
    assert_eq!(city.at(1).post(VERIFY, named(&code, "")).await.code(), Code::FieldInvalid);
    let joined = city.at(1).post(VERIFY, named(&code, "Zoe")).await.ok(200);
    assert_eq!(city.at(1).post(VERIFY, named(&code, "Zoe")).await.code(), Code::CodeWrong);

    let code = login_code(&city, &founder, login).await;
    let back = city.at(1).post(VERIFY, json!({"login": login, "code": code})).await.ok(200);
    let token = back["session"]["access_token"].as_str().unwrap();
    let me = city.at(1).with(token).get("/v1/me").await.ok(200);
    assert_eq!(me["account_id"], joined["session"]["account_id"]);
    assert_eq!((&me["name"], &me["has_password"]), (&json!("Zoe"), &json!(false)));
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn founder_keeps_the_password_after_logging_in_by_code() {
    let city = city_with("").await;
    let founder = city.founder().await;
    let by_password = json!({"login": FOUNDER, "password": FOUNDER_PASSWORD});
    let mut said = json!({"login": FOUNDER, "code": login_code(&city, &founder, FOUNDER).await});
    let asked = city.at(1).post(VERIFY, said.clone()).await.ok(200);
    assert_eq!(asked, json!({"needs_name": false, "needs_password": true, "can_keep": true}));
    said["password"] = json!("short");
    assert_eq!(city.at(1).post(VERIFY, said.clone()).await.code(), Code::FieldInvalid);
    city.at(1).post("/login", by_password.clone()).await.ok(200);

    said["password"] = json!(FOUNDER_PASSWORD);
    let entered = city.at(1).post(VERIFY, said).await.ok(200);
    let token = entered["session"]["access_token"].as_str().unwrap();
    let me = city.at(1).with(token).get("/v1/me").await.ok(200);
    assert_eq!((&me["verified"], &me["has_password"]), (&json!(true), &json!(true)));
    assert_eq!(city.by(1, &founder).get("/v1/me").await.status, 401, "older logins end");

    let code = login_code(&city, &city.founder().await, FOUNDER).await;
    let again = city.at(1).post(VERIFY, json!({"login": FOUNDER, "code": code})).await.ok(200);
    assert!(again["session"].is_object(), "{again}");
    city.at(1).post("/login", by_password).await.ok(200);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn wrong_codes_and_limits_are_the_same_for_new_and_known_contacts() {
    let city = city_with("[limits]\nlogins_per_address = 1000\nlogins_per_account = 1000").await;
    let (founder, ana) = (city.founder().await, city.somebody().await);
    for login in [ana.login.as_str(), "+34699999999"] {
        let good = login_code(&city, &founder, login).await;
        for code in [other_than(&good); 5].into_iter().chain([good.as_str()]) {
            let said = city.at(1).post(VERIFY, json!({"login": login, "code": code})).await;
            assert_eq!(said.code(), Code::CodeWrong, "{login}");
        }
        for _ in 0..4 {
            login_code(&city, &founder, login).await;
        }
        assert_eq!(city.at(1).post(ASK, json!({"login": login})).await.code(), Code::RateLimited);
        for purpose in ["log_in", "sign_up"] {
            let asked = json!({"login": login, "purpose": purpose});
            assert_eq!(city.at(1).post("/v1/otp", asked).await.code(), Code::RateLimited);
        }
    }
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn city_without_sms_says_so_and_refuses_phone_numbers() {
    let mail_server = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let tables = format!(
        "[notices]\nadapter = \"http\"\nemail_url = \"smtp://{}\"\n\
         mail_from = \"Marisol <no-reply@city.example>\"\n",
        mail_server.local_addr().unwrap()
    );
    let city = city_with(&tables).await;
    city.founder().await;
    let channels = city.at(1).get("/v1/login/channels").await.ok(200);
    assert_eq!(channels, json!({"sms": false, "email": true, "test_mode": false}));
    let refused = city.at(1).post(ASK, json!({"login": "+34699111222"})).await;
    assert_eq!(refused.code(), Code::FieldInvalid);
    city.end().await;
}
