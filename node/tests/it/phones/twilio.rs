//! Tests that Twilio gets each message once, and none beyond the city's limits.

use super::Cast;
use super::fake_twilio::{FakeTwilio, Reaction};
use crate::city::{CitySetup, TestCity, until};
use crate::clock::keep_clear_of;
use crate::http::send;
use crate::orders::walks::kitchen_says;
use crate::relay::{Relay, TOKEN};
use api::codes::Code;
use reqwest::Method;
use serde_json::json;
use std::time::Duration;

async fn start(more: &str) -> (FakeTwilio, CitySetup, TestCity, Cast) {
    start_on(more, false).await
}

async fn start_on(more: &str, has_three_nodes: bool) -> (FakeTwilio, CitySetup, TestCity, Cast) {
    let twilio = FakeTwilio::start().await;
    let setup = CitySetup { has_three_nodes, ..twilio.setup(more) };
    let city = TestCity::start_as(&setup).await;
    let cast = Cast::of(&city, "Casa Marisol").await;
    (twilio, setup, city, cast)
}

/// Moves the clock on by the time after which the leader asks Twilio, once this many attempts have
/// an unknown result.
async fn gives_up_waiting(city: &TestCity, setup: &CitySetup, cast: &Cast, tries: u32) {
    until("the result is unknown", async || {
        let waiting = cast.notices(city, "waiting", 1).await.remove(0);
        let error = waiting["error"].as_str()?;
        (error.starts_with("unknown result") && waiting["tries"] == tries).then_some(())
    })
    .await;
    setup.clock.forward(Duration::from_secs(21));
}

#[tokio::test(flavor = "multi_thread")]
async fn slow_answer_and_killed_leader_give_one_text_message_each() {
    let (twilio, setup, mut city, cast) = start_on("", true).await;
    twilio.reacts([
        Reaction::Takes(Duration::from_secs(4)),
        Reaction::Takes(Duration::from_secs(600)),
    ]);
    cast.answered(&city, "rejected").await;
    let first = twilio.request(1).await;
    assert_eq!(first.form["To"], cast.ana.login);
    let validity_s: u32 = first.form["ValidityPeriod"].parse().unwrap();
    assert!((7_100..=7_200).contains(&validity_s), "{validity_s}");
    cast.notices(&city, "waiting", 0).await;
    assert_eq!(twilio.requests().len(), 1);

    cast.answered(&city, "rejected").await;
    twilio.request(2).await;
    city.kill_node(city.leader().await).await;
    city.leader().await;
    cast.notices(&city, "waiting", 1).await;
    setup.clock.forward(Duration::from_secs(21));
    cast.notices(&city, "waiting", 0).await;
    cast.notices(&city, "failed", 0).await;
    assert_eq!(twilio.requests().len(), 2);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn message_with_an_unknown_result_is_repeated_only_if_it_is_missing_and_urgent() {
    let (twilio, setup, city, cast) = start("").await;
    let lost = Reaction::Refuses(500, 20_500);
    twilio.reacts([Reaction::TakesAndFails]);
    cast.answered(&city, "rejected").await;
    gives_up_waiting(&city, &setup, &cast, 0).await;
    cast.notices(&city, "waiting", 0).await;
    assert_eq!(twilio.requests().len(), 1, "Twilio lists it");

    twilio.reacts([lost]);
    cast.answered(&city, "accepted").await;
    gives_up_waiting(&city, &setup, &cast, 0).await;
    let failed = cast.notices(&city, "failed", 1).await.remove(0);
    assert!(failed["error"].as_str().unwrap().starts_with("Twilio does not list it"), "{failed}");
    assert_eq!(twilio.requests().len(), 2, "it is not urgent");

    twilio.reacts([lost, lost]);
    cast.answered(&city, "rejected").await;
    gives_up_waiting(&city, &setup, &cast, 0).await;
    twilio.request(4).await;
    // The second attempt shows the error of the first until it has its own.
    until("the message has failed", async || {
        setup.clock.forward(Duration::from_secs(1));
        let failed = city.by(1, &cast.founder).get("/v1/admin/notices?state=failed").await.ok(200);
        failed["data"].get(1).map(drop)
    })
    .await;
    assert_eq!(twilio.requests().len(), 4, "it is sent once more, and no third time");
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn overload_and_a_wrong_token_are_retried_and_other_refusals_show_their_code() {
    let (twilio, setup, city, cast) = start_on("", true).await;
    twilio.reacts([Reaction::Refuses(429, 20_429), Reaction::Refuses(401, 20_003)]);
    cast.answered(&city, "rejected").await;
    for (tries, wait_s) in [(1, 5), (2, 30)] {
        until("the attempt is recorded", async || {
            (cast.notices(&city, "waiting", 1).await[0]["tries"] == tries).then_some(())
        })
        .await;
        if tries == 2 {
            let all = city.by(1, &cast.founder).get("/v1/admin/notices/channels").await.ok(200);
            let problem = format!(
                "Twilio: not accepted: 401, error 20003 No message to … today; check account and \
                 Auth Token (at node {})",
                city.leader().await
            );
            assert_eq!(all["channels"][1]["problem"], problem, "{all}");
            assert_eq!(all["twilio"]["countries"], json!(["ES"]));
        }
        setup.clock.forward(Duration::from_secs(wait_s));
    }
    assert!(twilio.request(3).await.is_taken);

    twilio.reacts([Reaction::Refuses(400, 21_610)]);
    cast.answered(&city, "rejected").await;
    let failed = cast.notices(&city, "failed", 1).await.remove(0);
    assert_eq!(failed["error"], "refused: 400, error 21610 No message to … today");

    *twilio.undelivered.lock() = Some(30_034);
    let test = cast.tests(&city, "sms", Some("600 000 001")).await;
    let reason = "refused: undelivered, see https://www.twilio.com/docs/api/errors/30034";
    assert_eq!(test, json!({"sent": false, "provider": "twilio", "reason": reason}));
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn other_countries_and_messages_beyond_the_daily_limit_get_no_request() {
    keep_clear_of(0);
    let (twilio, setup, city, cast) =
        start_on("daily_limit = 3\ncountries = [\"ES\", \"US\"]", true).await;
    // Portugal, and Jamaica, which shares its country code with the United States.
    for abroad in ["+351912345678", "+18762101234"] {
        let test = cast.tests(&city, "sms", Some(abroad)).await;
        assert!(test["reason"].as_str().unwrap().contains("notices.twilio.countries"), "{test}");
        let code = city.at(1).post("/v1/login/otp", json!({"login": abroad})).await;
        assert_eq!(code.code(), Code::FieldInvalid);
    }
    assert_eq!(twilio.requests().len(), 0);

    for (node, login) in [(1, "+34600999001"), (2, "+12025550123")] {
        city.at(node).post("/v1/login/otp", json!({"login": login})).await.ok(202);
        assert_eq!(twilio.request(node).await.form["ValidityPeriod"], "300");
    }
    cast.answered(&city, "rejected").await;
    twilio.request(3).await;
    cast.answered(&city, "rejected").await;
    let used_up = "refused: today's 3 messages are used up (notices.twilio.daily_limit)";
    assert_eq!(cast.notices(&city, "failed", 1).await[0]["error"], used_up);
    assert_eq!(cast.tests(&city, "voice", Some("+34600999001")).await["reason"], used_up);
    let metrics = city.at(city.leader().await).get("/metrics").await.text();
    assert!(metrics.contains("fd_notices_provider_failing{channel=\"sms\"} 1"), "{metrics}");
    assert_eq!(twilio.requests().len(), 3);

    let now = domain::time::Timestamp(setup.clock.now_ms());
    setup.clock.forward_to(domain::calendar::next_local_minute(now, 1, "Europe/Madrid").0);
    city.at(3).post("/v1/login/otp", json!({"login": "+34600999002"})).await.ok(202);
    twilio.request(4).await;
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn codes_and_tests_leave_a_fifth_of_the_daily_limit_to_orders() {
    keep_clear_of(0);
    let (twilio, setup, city, cast) = start("daily_limit = 5").await;
    for number in 1..=4 {
        let login = json!({"login": format!("+3460099900{number}")});
        city.at(1).post("/v1/login/otp", login).await.ok(202);
        twilio.request(number).await;
    }
    let test = cast.tests(&city, "sms", Some("+34600999001")).await;
    assert!(test["reason"].as_str().unwrap().contains("used up"), "{test}");
    // An operator with a phone number is warned of the company's account, which is no order.
    let (desk, colleague) = (city.by(1, &cast.founder), city.somebody().await);
    let role = json!({"role": "support", "reason": "a test"});
    desk.put(&format!("/v1/admin/roles/{}", colleague.account_id), role).await.ok(200);
    let bank = json!({"holder": "Reparto", "iban": "DE89370400440532013000"});
    desk.put("/v1/admin/payout-accounts/company", bank).await.ok(200);
    cast.answered(&city, "rejected").await;
    assert_eq!(twilio.request(5).await.form["To"], cast.ana.login);
    setup.clock.forward(Duration::from_secs(25 * 3_600));
    assert_eq!(twilio.request(6).await.form["To"], colleague.login);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn customer_is_told_of_a_call_at_the_account_if_the_order_has_a_foreign_number() {
    let (twilio, _, city, cast) = start("").await;
    let (desk, courier) = (city.by(1, &cast.founder), city.courier(&cast.founder).await);
    let mut body = crate::people::order(&cast.kitchen, 1);
    (body["phone"], body["payment"]) = (json!("+351912345678"), json!({"method": "cash"}));
    let placed = city.by(1, &cast.ana).post("/v1/order", body).await.ok(201);
    let id = placed["order_id"].as_str().unwrap();
    for status in ["accepted", "ready"] {
        kitchen_says(&city, 1, &cast.kitchen, id, json!({"status": status})).await.ok(200);
    }
    let order = desk.get(&format!("/v1/order/{id}")).await.ok(200);
    let offer = format!("/v1/admin/delivery/{}/offer", order["delivery_id"].as_str().unwrap());
    desk.post(&offer, json!({"courier_id": courier.courier_id})).await.ok(200);
    let (own, path) = (city.by(1, &courier.person), format!("/v1/delivery/me/order/{id}"));
    for status in ["accepted", "picked_up"] {
        own.patch(&format!("{path}/status"), json!({"status": status})).await.ok(200);
    }
    own.post(&format!("{path}/contact"), json!({"event_id": "first"})).await.ok(200);
    let told = until("the customer is told", async || {
        twilio.requests().into_iter().find(|it| it.form["Body"].contains("trying to reach you"))
    });
    assert_eq!(told.await.form["To"], cast.ana.login);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn relay_serves_until_the_city_is_at_level_three_and_a_channel_without_one_is_reported() {
    let (twilio, relay) = (FakeTwilio::start().await, Relay::start().await);
    let sms_url = relay.tables().lines().find(|it| it.contains("sms_url")).map(str::to_owned);
    let mut setup = twilio.setup("");
    let with_relay = format!("[notices]\ntoken_file = \"token\"\n{}", sms_url.unwrap());
    setup.tables = setup.tables.replace("[notices]", &with_relay);
    setup.files.push(("token", TOKEN.to_owned()));
    let mut city = TestCity::prepare(&setup);
    (1..=3).for_each(|node| city.set_newest_level(node, Some(2)));
    city.start_all().await;
    city.at(1).post("/v1/login/otp", json!({"login": "+34600999001"})).await.ok(202);
    relay.told("sms", "+34600999001", "").await;
    let health = city.at(1).get("/health").await.text();
    assert!(health.contains("voice messages fail at Twilio: it needs feature level 3"), "{health}");
    assert!(!health.contains("sms messages") && twilio.requests().is_empty(), "{health}");
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn repeated_test_is_sent_once() {
    let (twilio, _, city, cast) = start_on("", true).await;
    twilio.reacts([Reaction::Takes(Duration::from_secs(600))]);
    let test = async |node: usize| {
        let request = city.by(node, &cast.founder).request(Method::POST, "/v1/admin/notices/test");
        let body = json!({"channel": "sms", "to": "+34600999001"});
        send(request.header("idempotency-key", "one").json(&body)).await.ok(200)["reason"].take()
    };
    let (first, second) = tokio::join!(test(1), async {
        twilio.request(1).await;
        test(2).await
    });
    assert_eq!(first, "unknown result: no answer within 8 seconds");
    assert_eq!(second, "unknown result: an earlier attempt of this request has sent it");
    assert_eq!(twilio.requests().len(), 1);
    city.end().await;
}
