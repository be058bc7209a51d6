//! Tests that people and keys cannot do more than they may: after a role or key was taken away, and
//! for data of somebody else.

use crate::accounts::codes::code;
use crate::city::{CitySetup, TestCity, until};
use crate::live::Stream;
use crate::orders::walks::state_is;
use crate::people::{PASSWORD, TestPerson, order};
use crate::receiver::Receiver;
use api::codes::Code;
use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use image::codecs::jpeg::JpegEncoder;
use image::{Rgb, RgbImage};
use reqwest::Method;
use serde_json::{Value, json};

/// Registers a person and gives them a role on the operators' side, such as `support`.
async fn with_role(city: &TestCity, founder: &TestPerson, role: &str) -> TestPerson {
    let person = city.somebody().await;
    let path = format!("/v1/admin/roles/{}", person.account_id);
    let wish = json!({"role": role, "reason": "a test"});
    city.by(1, founder).put(&path, wish).await.ok(200);
    person
}

/// Some actions of operators, such as a change of the nodes, are not commands in the city's log.
/// They must write an entry for the audit chain before they start.
#[tokio::test(flavor = "multi_thread")]
async fn support_staff_cannot_change_nodes_and_changes_by_operators_are_audited() {
    let city = TestCity::start_three().await;
    let founder = city.founder().await;
    let support = with_role(&city, &founder, "support").await;
    let cluster = "/v1/admin/cluster";
    let node = json!({"id": 4, "raft_addr": "127.0.0.1:1", "http_addr": "127.0.0.1:2"});
    let wishes = [
        (Method::POST, "nodes", node),
        (Method::DELETE, "nodes/3", json!({})),
        (Method::POST, "snapshot", json!({})),
        (Method::PUT, "level/hold", json!({"hold": true})),
        (Method::POST, "transfer", json!({"to": 2})),
    ];
    for (method, path, body) in wishes.clone() {
        let request = city.by(2, &support).request(method, &format!("{cluster}/{path}"));
        let refused = crate::http::send(request.json(&body)).await;
        assert_eq!(refused.code(), Code::Forbidden, "{path}");
    }
    let found = async |command: &str| {
        let path = format!("/v1/admin/audit/find?command={command}");
        city.by(3, &founder).get(&path).await.ok(200)["data"].clone()
    };
    assert_eq!(found("remove_node").await, json!([]));

    for (method, path, body) in wishes.into_iter().skip(2) {
        let request = city.by(2, &founder).request(method, &format!("{cluster}/{path}"));
        crate::http::send(request.json(&body)).await.ok(200);
    }
    city.by(2, &founder).post("/v1/admin/search/rebuild", json!({})).await.ok(200);
    for (command, subject) in [
        ("transfer_leader", json!("node 2")),
        ("make_snapshot", json!("node 2")),
        ("rebuild_search", json!("node 2")),
    ] {
        let entries = found(command).await;
        assert_eq!(entries[0]["subject"], subject, "{entries}");
        assert_eq!(entries[0]["actor"], founder.account_id, "{entries}");
    }
    assert_eq!(found("hold_level").await.as_array().unwrap().len(), 1);
    city.end().await;
}

/// Many passwords are tried at once, so that all requests arrive before the first wrong one is
/// counted.
#[tokio::test(flavor = "multi_thread")]
async fn correct_password_after_many_wrong_ones_is_rejected() {
    let setup = CitySetup { has_real_hashes: true, ..CitySetup::default() };
    let city = TestCity::start_as(&setup.on_three_nodes()).await;
    let ana = city.somebody().await;
    let works = json!({"login": ana.login, "password": PASSWORD});
    // A person without a restaurant gets another error, but only if the password is correct.
    let nowhere = city.at(2).post("/restaurant/login", works.clone()).await;
    assert_eq!(nowhere.code(), Code::Forbidden);

    let wrong = json!({"login": ana.login, "password": "not my password"});
    let guesses = (0..39).map(async |_| city.at(1).post("/login", wrong.clone()).await);
    let mut guesses: FuturesUnordered<_> = guesses.collect();
    // After the first answer, all requests have arrived. The correct password comes after them.
    let first = guesses.next().await.unwrap();
    let last = async { city.at(1).post("/login", works.clone()).await.code() };
    let (mut guesses, last) = tokio::join!(guesses.collect::<Vec<_>>(), last);
    guesses.push(first);
    assert_eq!(last, Code::RateLimited, "the right one, as the last of forty");
    let told = guesses.iter().filter(|guess| guess.code() == Code::CredentialsWrong).count();
    assert!(told <= 10, "{told}");
    for path in ["/login", "/restaurant/login", "/delivery/login"] {
        let refused = city.at(3).post(path, works.clone()).await;
        assert_eq!(refused.code(), Code::RateLimited, "{path}");
    }
    city.end().await;
}

/// Takes away the role or key with which a webhook was created, and then causes an event for all
/// webhooks of the restaurant.
#[tokio::test(flavor = "multi_thread")]
async fn webhook_is_turned_off_with_the_role_or_key_that_created_it() {
    let tables = "[webhooks]\nplain_on_loopback = true".to_owned();
    let city = TestCity::start_as(&CitySetup { tables, ..CitySetup::default() }).await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let by_founder = city.by(1, &founder);
    let key = json!({"label": "till", "restaurant_id": kitchen.id, "scopes": ["webhooks"]});
    let key = by_founder.post("/v1/keys", key).await.ok(201);
    let makers = [
        city.by(2, &kitchen.staff),
        city.at(3).with(key["bearer"].as_str().unwrap()),
        by_founder.clone(),
    ];
    let mut hooks = Vec::new();
    for maker in makers {
        let receiver = Receiver::start().await;
        let body = json!({"url": receiver.url("/"), "restaurant_id": kitchen.id,
            "types": ["order.placed"]});
        let made = maker.post("/v1/webhooks", body).await.ok(201);
        hooks.push((receiver, format!("/v1/webhooks/{}", made["webhook_id"].as_str().unwrap())));
    }
    let ana = city.somebody().await;
    city.by(2, &ana).post("/order", order(&kitchen, 1)).await.ok(201);
    for (receiver, _) in &hooks {
        receiver.has(1).await;
    }

    let grant = json!({"account_id": kitchen.staff.account_id, "role": "kitchen"});
    by_founder.post(&format!("/v1/restaurant/{}/staff", kitchen.id), grant).await.ok(200);
    let key_id = key["key"]["key_id"].as_str().unwrap();
    let revoked = format!("/v1/keys/{key_id}?restaurant_id={}", kitchen.id);
    by_founder.delete(&revoked, json!({})).await.ok(200);
    for (_, path) in &hooks[..2] {
        until("the webhook is off", async || {
            let seen = by_founder.get(path).await.ok(200);
            (seen["off"]["why"] == "right_ended").then_some(())
        })
        .await;
    }
    city.by(2, &ana).post("/order", order(&kitchen, 1)).await.ok(201);
    hooks[2].0.has(2).await;
    assert_eq!((hooks[0].0.got().len(), hooks[1].0.got().len()), (1, 1), "nothing more is sent");

    // An authorized person activates the webhook again. It first gets the events that it missed.
    by_founder.patch(&hooks[0].1, json!({"state": "on"})).await.ok(200);
    hooks[0].0.has(2).await;
    city.end().await;
}

/// A manager becomes a cook, support staff lose their role, and an API key is revoked.
#[tokio::test(flavor = "multi_thread")]
async fn event_stream_ends_with_the_role_or_key_that_opened_it() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let support = with_role(&city, &founder, "support").await;
    let by_founder = city.by(1, &founder);
    let key = json!({"label": "till", "restaurant_id": kitchen.id, "scopes": ["events"]});
    let key = by_founder.post("/v1/keys", key).await.ok(201);
    let till = city.at(3).with(key["bearer"].as_str().unwrap());
    let of_kitchen = format!("/v1/events/stream?restaurant_id={}", kitchen.id);
    let streams = [
        Stream::open(&city.by(2, &kitchen.staff), &of_kitchen).await,
        Stream::open(&city.by(3, &support), "/v1/events/stream").await,
        Stream::open(&till, &of_kitchen).await,
    ];

    let grant = json!({"account_id": kitchen.staff.account_id, "role": "kitchen"});
    by_founder.post(&format!("/v1/restaurant/{}/staff", kitchen.id), grant).await.ok(200);
    let role = format!("/v1/admin/roles/{}", support.account_id);
    by_founder.delete(&role, json!({"reason": "a test"})).await.ok(200);
    let key_id = key["key"]["key_id"].as_str().unwrap();
    let revoked = format!("/v1/keys/{key_id}?restaurant_id={}", kitchen.id);
    by_founder.delete(&revoked, json!({})).await.ok(200);
    for mut stream in streams {
        stream.until_event("end").await;
        assert!(stream.next_or_end().await.is_none());
    }
    city.end().await;
}

/// The first order is cancelled before its card was accepted, and the second one after the
/// restaurant has seen it.
#[tokio::test(flavor = "multi_thread")]
async fn restaurant_does_not_see_an_order_that_was_never_paid() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let ana = city.somebody().await;
    let (own, staff) = (city.by(2, &ana), city.by(3, &kitchen.staff));
    let mut ids = Vec::new();
    for (token, state) in [("tok_declined_1", "pending"), ("tok_visa", "placed")] {
        let mut wish = order(&kitchen, 1);
        wish["payment"]["token"] = json!(token);
        let placed = own.post("/order", wish).await.ok(201);
        let id = placed["order_id"].as_str().unwrap().to_owned();
        state_is(&own, &id, state).await;
        let reason = json!({"reason": "customer_changed_mind"});
        own.post(&format!("/v1/order/{id}/cancel"), reason).await.ok(200);
        ids.push(id);
    }
    let list = format!("/v1/restaurant/{}/orders", kitchen.id);
    for path in [list.clone(), format!("{list}?state=cancelled")] {
        let page = staff.get(&path).await.ok(200);
        let seen: Vec<&Value> = page["data"].as_array().unwrap().iter().collect();
        assert_eq!(seen.len(), 1, "{page}");
        assert_eq!(seen[0]["order_id"], ids[1]);
    }
    for path in ["", "/status", "/claims"] {
        let hidden = staff.get(&format!("/v1/order/{}{path}", ids[0])).await;
        assert_eq!(hidden.code(), Code::OrderUnknown, "{path}");
        staff.get(&format!("/v1/order/{}{path}", ids[1])).await.ok(200);
    }
    own.get(&format!("/v1/order/{}", ids[0])).await.ok(200);
    city.end().await;
}

/// Events about API keys and payouts are visible to managers of a restaurant, but not to its cooks.
#[tokio::test(flavor = "multi_thread")]
async fn cooks_get_events_about_orders_and_managers_also_about_api_keys() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let cook = city.somebody().await;
    let grant = json!({"account_id": cook.account_id, "role": "kitchen"});
    let staff = format!("/v1/restaurant/{}/staff", kitchen.id);
    city.by(1, &founder).post(&staff, grant).await.ok(200);
    let key = json!({"label": "till", "restaurant_id": kitchen.id, "scopes": ["orders"]});
    city.by(1, &founder).post("/v1/keys", key).await.ok(201);
    let ana = city.somebody().await;
    let placed = city.by(2, &ana).post("/order", order(&kitchen, 1)).await.ok(201);
    state_is(&city.by(2, &ana), placed["order_id"].as_str().unwrap(), "placed").await;
    for (person, hears) in [(&cook, false), (&kitchen.staff, true), (&founder, true)] {
        let path = format!("/v1/events?restaurant_id={}", kitchen.id);
        let told = city.by(2, person).get(&path).await.ok(200)["events"].to_string();
        assert!(told.contains("order.placed"), "{told}");
        assert_eq!(told.contains("key.made"), hears, "{told}");
    }
    city.end().await;
}

fn picture(shade: u8) -> Vec<u8> {
    let mut bytes = Vec::new();
    let flat = RgbImage::from_pixel(8, 8, Rgb([shade.wrapping_mul(6), 40, 90]));
    JpegEncoder::new_with_quality(&mut bytes, 90).encode_image(&flat).unwrap();
    bytes
}

/// The owner of a restaurant that is not approved yet may upload as many pictures a day as a
/// customer. The file above the limit is not a picture, but the answer is about the limit, which is
/// checked first.
#[tokio::test(flavor = "multi_thread")]
async fn picture_above_the_daily_limit_is_rejected_before_it_is_read() {
    let city = TestCity::start().await;
    let mia = city.somebody().await;
    let own = city.by(2, &mia);
    let casa = own.post("/v1/restaurant", crate::people::profile("Casa Mia")).await.ok(201);
    let upload = async |bytes: Vec<u8>| {
        let request = own.request(Method::POST, "/v1/images");
        crate::http::send(request.header("content-type", "image/jpeg").body(bytes)).await
    };
    for shade in 0..40 {
        upload(picture(shade)).await.ok(201);
    }
    assert_eq!(upload(b"no picture".to_vec()).await.code(), Code::RateLimited);
    assert_eq!(upload(picture(40)).await.code(), Code::RateLimited);
    let again = upload(picture(3)).await;
    assert_eq!(again.header("idempotency-replayed"), Some("true"), "{}", again.text());
    let key = json!({"label": "till", "restaurant_id": casa["restaurant_id"], "scopes": ["menu"]});
    let refused = own.post("/v1/keys", key).await;
    assert_eq!(refused.code(), Code::Forbidden);
    assert!(refused.text().contains("approval"), "{}", refused.text());
    city.end().await;
}

/// The stranger knows the guest's phone number. They request all one-time codes that are allowed,
/// guess codes, and try passwords.
#[tokio::test(flavor = "multi_thread")]
async fn guest_can_log_in_while_a_stranger_exhausts_login_attempts_for_their_phone_number() {
    let tables = "[limits]\nproxies = [\"127.0.0.1\"]\nlogins_per_address = 1000
        logins_per_account = 1000";
    let city =
        TestCity::start_as(&CitySetup { tables: tables.to_owned(), ..CitySetup::default() }).await;
    let (founder, ana) = (city.founder().await, city.somebody().await);
    let post = async |from: &str, path: &str, body: Value| {
        let request = city.at(2).request(Method::POST, path).header("X-Forwarded-For", from);
        crate::http::send(request.json(&body)).await
    };
    let (home, stranger) = ("198.51.100.7", "203.0.113.9");
    for purpose in ["sign_up", "log_in", "reset"] {
        let wish = json!({"login": ana.login, "purpose": purpose});
        for _ in 0..5 {
            assert_eq!(post(stranger, "/v1/otp", wish.clone()).await.status, 202, "{purpose}");
        }
        assert_eq!(post(stranger, "/v1/otp", wish).await.code(), Code::RateLimited, "{purpose}");
    }
    let sent = async || {
        let outbox = city.by(2, &founder).get("/v1/admin/notices/outbox").await.ok(200);
        outbox["messages"].as_array().unwrap().clone()
    };
    let before = until("all that the stranger asked for is sent", async || {
        let sent = sent().await.len();
        (sent >= 15).then_some(sent)
    })
    .await;
    let wish = json!({"login": ana.login, "purpose": "log_in"});
    assert_eq!(post(home, "/v1/otp", wish).await.status, 202);
    let text = until("the owner's code is sent", async || {
        let sent = sent().await;
        (sent.len() > before).then(|| sent[0]["text"].as_str().unwrap().to_owned())
    })
    .await;
    let code = text.split(' ').next().unwrap().to_owned();
    let say = |code: &str| json!({"login": ana.login, "purpose": "log_in", "code": code});
    let wrong = if code == "000000" { "111111" } else { "000000" };
    for _ in 0..6 {
        let guess = post(stranger, "/v1/otp/verify", say(wrong)).await;
        assert_eq!(guess.code(), Code::CodeWrong);
    }
    post(home, "/v1/otp/verify", say(&code)).await.ok(200);
    city.end().await;
}

/// The city pays for each text message with a one-time code, even if somebody invented the phone
/// number.
#[tokio::test(flavor = "multi_thread")]
async fn one_time_codes_to_unverified_numbers_have_a_limit_for_the_whole_city() {
    let tables = "[limits]\ncodes_to_strangers = 4".to_owned();
    let city =
        TestCity::start_as(&CitySetup { tables, ..CitySetup::default() }.on_three_nodes()).await;
    let (founder, ana) = (city.founder().await, city.somebody().await);
    let ask = async |n: usize| {
        let request = city.at(n % 3 + 1).request(Method::POST, "/v1/otp");
        let request = request.header("X-Forwarded-For", format!("203.0.113.{n}"));
        let wish = json!({"login": format!("+3469911100{n}"), "purpose": "sign_up"});
        crate::http::send(request.json(&wish)).await
    };
    for n in 0..4 {
        assert_eq!(ask(n).await.status, 202, "{n}");
    }
    let refused = ask(4).await;
    assert_eq!((refused.status, refused.code()), (429, Code::RateLimited));
    assert!(refused.header("retry-after").is_some());
    // Requests from this machine do not count.
    assert_eq!(code(&city, &founder, 2, &ana.login, "log_in").await.len(), 6);
    city.end().await;
}
