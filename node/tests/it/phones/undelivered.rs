//! Tests text messages that do not arrive: whose fault that is, and what is sent in their place.

use super::Cast;
use super::fake_twilio::{FakeTwilio, Reaction, TOKEN, TwilioRequest};
use crate::city::{TestCity, until};
use crate::clock::TestClock;
use crate::http::send;
use crate::relay::{self, Relay};
use reqwest::{Method, Url};
use ring::hmac;
use serde_json::json;
use std::time::Duration;

const MAIL: &str = "ana@example.org";

async fn start() -> (FakeTwilio, Relay, TestCity, Cast) {
    let (twilio, relay) = (FakeTwilio::start().await, Relay::start().await);
    let url = relay.tables().lines().find(|it| it.contains("email_url")).map(str::to_owned);
    let mut setup = twilio.setup("");
    let with_relay = format!("[notices]\ntoken_file = \"token\"\n{}", url.unwrap());
    setup.tables = setup.tables.replace("[notices]", &with_relay);
    setup.files.push(("token", relay::TOKEN.to_owned()));
    let city = TestCity::start_as(&setup).await;
    let cast = Cast::of(&city, "Casa Marisol").await;
    (twilio, relay, city, cast)
}

/// Reports a failure with this error code, or without one a delivery.
async fn report(city: &TestCity, request: &TwilioRequest, code: &str) {
    let status = if code.is_empty() { "delivered" } else { "undelivered" };
    let form = [("ErrorCode", code), ("MessageStatus", status), ("To", &*request.form["To"])];
    let url = &request.form["StatusCallback"];
    let signed = form.iter().fold(url.clone(), |text, (name, value)| text + name + value);
    let key = hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, TOKEN.as_bytes());
    let signature = data_encoding::BASE64.encode(hmac::sign(&key, signed.as_bytes()).as_ref());
    let body = form_urlencoded::Serializer::new(String::new()).extend_pairs(form).finish();
    let callback = city.at(1).request(Method::POST, Url::parse(url).unwrap().path());
    let callback = callback.header("content-type", "application/x-www-form-urlencoded");
    send(callback.header("X-Twilio-Signature", signature).body(body)).await.ok(204);
}

async fn problem(city: &TestCity, cast: &Cast) -> Option<String> {
    let all = city.by(1, &cast.founder).get("/v1/admin/notices/channels").await.ok(200);
    all["channels"][1]["problem"].as_str().map(str::to_owned)
}

#[tokio::test(flavor = "multi_thread")]
async fn lost_codes_count_against_twilio_until_one_is_delivered() {
    let (twilio, _, city, mut cast) = start().await;
    let mut number = 0;
    for (code, needed) in [("30007", 3), ("30008", 3), ("30003", 10)] {
        for _ in 0..needed {
            assert_eq!(problem(&city, &cast).await, None, "{code} {number}");
            number += 1;
            let login = json!({"login": format!("+346009990{number:02}")});
            if code == "30003" {
                cast.ana = city.somebody().await;
                cast.answered(&city, "rejected").await;
            } else {
                city.at(1).post("/v1/login/otp", login).await.ok(202);
            }
            for _ in 0..2 {
                report(&city, &twilio.request(number).await, code).await;
            }
        }
        assert!(problem(&city, &cast).await.unwrap().contains(code));
        number += 1;
        cast.answered(&city, "rejected").await;
        let accepted = twilio.request(number).await;
        cast.notices(&city, "waiting", 0).await;
        let metrics = city.at(1).get("/metrics").await.text();
        assert!(metrics.contains("fd_notices_provider_failing{channel=\"sms\"} 1"), "{code}");
        report(&city, &accepted, "").await;
    }
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn codes_for_unknown_phones_or_one_number_and_old_losses_do_not_add_up() {
    let (twilio, _, city, mut cast) = start().await;
    let unknown = (10..20).map(|phone| (phone, "30005", 5));
    let filtered = [(20, 20), (20, 20), (20, 20), (21, 25 * 60), (22, 0)];
    let filtered = filtered.map(|(phone, minutes)| (phone, "30007", minutes));
    for (number, (phone, code, minutes)) in (1..).zip(unknown.chain(filtered)) {
        let login = json!({"login": format!("+346009990{phone}")});
        city.at(1).post("/v1/login/otp", login).await.ok(202);
        report(&city, &twilio.request(number).await, code).await;
        assert_eq!(problem(&city, &cast).await, None, "{number}");
        TestClock::default().forward(Duration::from_secs(minutes * 60));
        cast.founder = city.founder().await;
    }
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn failures_of_one_number_do_not_count_and_its_messages_go_by_mail() {
    let (twilio, relay, city, mut cast) = start().await;
    let ana = city.by(1, &cast.ana);
    let asked = ana.post("/v1/me/contacts/code", json!({"contact": cast.ana.login})).await;
    assert!(asked.status < 300, "{}", asked.text());
    let code = twilio.request(1).await.form["Body"][..6].to_owned();
    ana.post("/v1/me/contacts", json!({"contact": cast.ana.login, "code": code})).await.ok(200);
    relay.set_contact(&ana, MAIL).await.ok(200);
    // The number is warned of the new contact.
    twilio.request(2).await;
    let is_mailed = async |request: &TwilioRequest| {
        relay.told("email", MAIL, &request.form["Body"]).await;
    };
    for number in 3..=5 {
        cast.answered(&city, "rejected").await;
        report(&city, &twilio.request(number).await, "30008").await;
        is_mailed(&twilio.request(number).await).await;
    }
    for (number, code) in (6..).zip([21_612, 21_612, 21_612, 21_610]) {
        twilio.reacts([Reaction::Refuses(400, code)]);
        cast.answered(&city, "rejected").await;
        is_mailed(&twilio.request(number).await).await;
    }
    let failed = cast.notices(&city, "failed", 7).await;
    assert!(failed[0]["error"].as_str().unwrap().starts_with("replaced by an e-mail"));

    let id: domain::ids::OrderId = cast.answered(&city, "rejected").await.parse().unwrap();
    until("the confirmation and the rejection are mailed", async || {
        let is_it = |it: &&relay::Message| it.to == MAIL && it.text.contains(&id.number());
        (relay.taken().iter().filter(is_it).count() == 2).then_some(())
    })
    .await;
    assert_eq!(twilio.requests().len(), 9, "the STOP is remembered");
    assert_eq!(problem(&city, &cast).await, None);

    let first = std::mem::replace(&mut cast.ana, city.somebody().await);
    for (failed, code) in (8..).zip([21_610, 21_211, 21_614, 21_606, 21_606]) {
        assert_eq!(problem(&city, &cast).await, None, "{code}");
        twilio.reacts([Reaction::Refuses(400, code)]);
        cast.answered(&city, "rejected").await;
        cast.notices(&city, "failed", failed).await;
        if code != 21_606 {
            cast.ana = city.somebody().await;
        }
    }
    assert!(problem(&city, &cast).await.unwrap().contains("21606"), "the sender is wrong");

    TestClock::default().forward(Duration::from_secs(25 * 3_600));
    cast.ana = first;
    for person in [&mut cast.ana, &mut cast.kitchen.staff] {
        person.token = city.log_in_again(person).await;
    }
    cast.answered(&city, "rejected").await;
    assert_eq!(twilio.request(15).await.form["To"], cast.ana.login, "she may have sent START");
    city.end().await;
}
