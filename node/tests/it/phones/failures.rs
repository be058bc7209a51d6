//! Tests that a provider which hangs or refuses delays nobody else, and is reported.

use super::fake_twilio::{FakeTwilio, Reaction};
use super::{Cast, PLAIN_PUSH, subscription_at};
use crate::city::{CitySetup, TestCity, until};
use api::codes::Code;
use axum::extract::{Path, State};
use axum::http::{HeaderMap, StatusCode};
use data_encoding::BASE64URL_NOPAD;
use parking_lot::Mutex;
use serde_json::json;
use std::sync::Arc;
use std::time::Duration;

/// Endpoints and headers of the requests to a push service.
pub(super) type PushRequests = Arc<Mutex<Vec<(String, HeaderMap)>>>;

/// Starts a push service that reacts by the name of the endpoint. Returns its URL.
pub(super) async fn push_service() -> (String, PushRequests) {
    async fn take(
        State(seen): State<PushRequests>,
        Path(name): Path<String>,
        headers: HeaderMap,
    ) -> (StatusCode, &'static str) {
        seen.lock().push((name.clone(), headers));
        match name.as_str() {
            "hangs" => std::future::pending().await,
            "refuses" => (StatusCode::FORBIDDEN, r#"{"reason":"BadJwtToken"}"#),
            "unknown" => (StatusCode::NOT_FOUND, ""),
            _ => (StatusCode::CREATED, ""),
        }
    }
    let (seen, listener) = (PushRequests::default(), tokio::net::TcpListener::bind("127.0.0.1:0"));
    let listener = listener.await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let router = axum::Router::new().route("/{name}", axum::routing::post(take));
    let router = router.with_state(Arc::clone(&seen));
    tokio::spawn(async move { axum::serve(listener, router).await.unwrap() });
    (url, seen)
}

fn count(seen: &PushRequests, name: &str) -> usize {
    seen.lock().iter().filter(|(endpoint, _)| endpoint == name).count()
}

#[tokio::test(flavor = "multi_thread")]
async fn hanging_endpoint_and_hanging_twilio_hold_up_no_other_message() {
    let (twilio, (url, seen)) = (FakeTwilio::start().await, push_service().await);
    twilio.reacts([Reaction::Takes(Duration::from_secs(600)); 3]);
    let mut setup = twilio.setup(PLAIN_PUSH);
    // No request to the endpoint ends while the test runs, so whatever arrives did not wait for one.
    setup.tables = setup.tables.replace("[notices]", "[notices]\ntimeout_ms = 60000");
    let city = TestCity::start_as(&setup.on_three_nodes()).await;
    let cast = Cast::of(&city, "Casa Marisol").await;
    let staff = city.by(1, &cast.kitchen.staff);
    for name in ["hangs", "tablet"] {
        let subscription = subscription_at(&staff, &format!("{url}/{name}"), "kitchen").await;
        staff.post("/v1/me/devices", subscription).await.ok(201);
    }
    for number in 1..=4 {
        let id = cast.places(&city).await;
        until("the tablet rings", async || (count(&seen, "tablet") == number).then_some(())).await;
        let path = format!("/restaurant/{}/order/{id}/status", cast.kitchen.id);
        staff.patch(&path, json!({"status": "rejected", "reason": "busy"})).await.ok(200);
        twilio.request(number).await;
    }
    assert_eq!(count(&seen, "hangs"), 4, "an open request is not made again");
    until("the silence of Twilio is reported", async || {
        let health = city.at(city.leader().await).get("/health").await.json();
        let warning = "sms messages fail at Twilio: unknown result: time-out";
        health["warnings"].as_array()?.contains(&json!(warning)).then_some(())
    })
    .await;
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn push_has_the_required_headers_and_refusals_show_the_reason_of_the_service() {
    let (url, seen) = push_service().await;
    let setup = CitySetup { tables: PLAIN_PUSH.to_owned(), ..CitySetup::default() };
    let city = TestCity::start_as(&setup.on_three_nodes()).await;
    let cast = Cast::of(&city, "Casa Marisol").await;
    let (desk, staff) = (city.by(3, &cast.founder), city.by(1, &cast.kitchen.staff));
    let ana = city.by(2, &cast.ana);
    let none = cast.tests(&city, "push", None).await;
    assert!(none["reason"].as_str().unwrap().contains("not switched on"), "{none}");
    let stored = cast.tests(&city, "email", Some("ana@example.org")).await;
    assert_eq!((&stored["sent"], &stored["provider"]), (&json!(false), &json!("unsent")));

    let refusing = subscription_at(&desk, &format!("{url}/refuses"), "desk").await;
    desk.post("/v1/me/devices", refusing).await.ok(201);
    for _ in 0..3 {
        assert_eq!(cast.tests(&city, "push", None).await["reason"], "refused: 403 BadJwtToken");
    }
    let company = json!({"brand": "Reparto", "support_email": "help@example.org"});
    crate::site::company::change(&desk, 0, company).await.ok(200);
    let last_subject = || {
        let token = seen.lock().last().unwrap().1["authorization"].to_str().unwrap().to_owned();
        let claims = BASE64URL_NOPAD.decode(token.split('.').nth(1).unwrap().as_bytes()).unwrap();
        serde_json::from_slice::<serde_json::Value>(&claims).unwrap()["sub"].take()
    };
    cast.tests(&city, "push", None).await;
    assert_eq!(last_subject(), "mailto:help@example.org");
    let of_push =
        async || desk.get("/v1/admin/notices/channels").await.ok(200)["channels"][0].take();
    assert_eq!(of_push().await, json!({"channel": "push", "providers": ["web_push", "unsent"]}));
    let refusing = subscription_at(&ana, &format!("{url}/refuses"), "customer").await;
    ana.post("/v1/me/devices", refusing).await.ok(201);
    for _ in 0..3 {
        cast.answered(&city, "accepted").await;
    }
    let problem = until("a problem", async || of_push().await.get("problem").cloned()).await;
    let at = city.leader().await;
    assert_eq!(
        problem,
        format!("the push service 127.0.0.1: refused: 403 BadJwtToken (at node {at})")
    );
    let health = city.at(city.leader().await).get("/health").await.text();
    assert!(health.contains("push messages fail") && !health.contains("BadJwtToken"), "{health}");

    for (name, app) in [("tablet", "kitchen"), ("unknown", "kitchen"), ("own", "customer")] {
        let subscription = subscription_at(&staff, &format!("{url}/{name}"), app).await;
        assert_eq!(staff.post("/v1/me/devices", subscription).await.ok(201)["app"], app);
    }
    cast.places(&city).await;
    until("the unknown device is forgotten", async || {
        let devices = staff.get("/v1/me/devices").await.ok(200);
        (devices["devices"].as_array()?.len() == 2 && count(&seen, "tablet") == 1).then_some(())
    })
    .await;
    assert_eq!(count(&seen, "own"), 0, "the customer app gets nothing for the kitchen");
    let headers = seen.lock().iter().find(|it| it.0 == "tablet").unwrap().1.clone();
    assert_eq!(last_subject(), "mailto:help@example.org");
    let ttl_s: u32 = headers["ttl"].to_str().unwrap().parse().unwrap();
    assert!((860..=900).contains(&ttl_s), "{ttl_s}");
    assert_eq!((&headers["urgency"], headers.get("topic")), (&"high".parse().unwrap(), None));
    assert_eq!(headers["content-type"], "application/octet-stream");
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn subscription_with_a_private_endpoint_or_wrong_keys_is_refused() {
    let city = TestCity::one_node_in("EUR", &CitySetup::default()).await;
    let ana = city.by(1, &city.somebody().await);
    let good = subscription_at(&ana, "https://push.example/a", "customer").await;
    for (pointer, value) in [
        ("/endpoint", json!("http://127.0.0.1:8090/a")),
        ("/endpoint", json!("https://127.0.0.1:8090/a")),
        ("/keys/p256dh", json!("AAAA")),
        ("/keys/auth", json!("")),
    ] {
        let mut wrong = good.clone();
        *wrong.pointer_mut(pointer).unwrap() = value;
        let answer = ana.post("/v1/me/devices", wrong).await;
        assert_eq!(answer.code(), Code::FieldInvalid);
        assert_eq!(answer.json()["errors"][0]["pointer"], pointer);
    }
    let without_app = json!({"endpoint": good["endpoint"], "keys": good["keys"]});
    assert_eq!(ana.post("/v1/me/devices", without_app).await.code(), Code::FieldInvalid);
    assert_eq!(ana.get("/v1/me/devices").await.ok(200)["devices"], json!([]));
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn copy_of_a_city_pushes_nothing_and_public_nodes_hide_their_metrics() {
    let (url, seen) = push_service().await;
    let setup = CitySetup { tables: PLAIN_PUSH.to_owned(), ..CitySetup::default() };
    let mut city = TestCity::one_node_in("EUR", &setup).await;
    let cast = Cast::of(&city, "Casa Marisol").await;
    let ana = city.by(1, &cast.ana);
    let subscription = subscription_at(&ana, &format!("{url}/phone"), "customer").await;
    ana.post("/v1/me/devices", subscription).await.ok(201);
    city.stop_all().await;
    city.configure(|config| {
        (config.notices.web_push, config.http.monitors) = (false, Some(vec![[10, 0, 0, 9].into()]));
    });
    city.start_node(1).await;
    assert_eq!(ana.get("/v1/city").await.ok(200).get("push_key"), None);
    cast.answered(&city, "accepted").await;
    until("the message is stored instead", async || {
        let stored = city.by(1, &cast.founder).get("/v1/admin/notices/outbox").await.ok(200);
        (stored["messages"][0]["channel"] == "sms").then_some(())
    })
    .await;
    assert!(seen.lock().is_empty());

    assert_eq!(ana.get("/metrics").await.status, 200);
    for (caller, status) in [("10.0.0.9", 200), ("203.0.113.7", 403)] {
        let request =
            ana.request(reqwest::Method::GET, "/metrics").header("x-forwarded-for", caller);
        assert_eq!(crate::http::send(request).await.status, status);
    }
    city.end().await;
}
