//! Tests of one contact with accounts in two cities.

use super::*;
use crate::people::point;

const LINK: &str = "/v1/me/link";
pub(crate) const PASSWORDS: [&str; 2] = ["first city's password", "second city's password"];

/// Starts two cities in each of which these contacts signed up before the directory ran.
pub(crate) async fn twins<const N: usize>(emails: [&str; N]) -> (Network, [[Value; 2]; N]) {
    let mut network = Network::prepare(2, 1, &CitySetup::default());
    let mut accounts = emails.map(|_| [Value::Null, Value::Null]);
    for city in [1, 2] {
        network.city_mut(city).start_all().await;
        for (email, both) in emails.iter().zip(&mut accounts) {
            both[city - 1] = sign_up(&network.city(city).at(1), email, PASSWORDS[city - 1]).await;
        }
        network.city_mut(city).stop_all().await;
    }
    network.start_all().await;
    (network, accounts)
}

/// Requests a login code of a city, and reads it from that city's outbox.
async fn code(network: &Network, city: usize, email: &str) -> String {
    let desk = operator(network, city).await;
    let outbox = async || desk.get("/v1/admin/notices/outbox").await.ok(200)["messages"].take();
    let before = outbox().await;
    network.at(city).post("/v1/otp", json!({"login": email, "purpose": "log_in"})).await.ok(202);
    until("the code is sent", async || {
        let sent = outbox().await;
        let new = sent.as_array()?.iter().filter(|it| !before.as_array().unwrap().contains(it));
        let mut beginnings = new.filter_map(|it| it["text"].as_str()?.get(..6));
        beginnings.find(|it| it.parse::<u32>().is_ok()).map(str::to_owned)
    })
    .await
}

pub(crate) async fn by_code(network: &Network, city: usize, email: &str) -> Value {
    enter_code(network, &network.at(city), city, email).await
}

/// Logs in by code on a device that has this login, so that an unconfirmed account stays.
pub(crate) async fn by_code_on(
    network: &Network,
    city: usize,
    email: &str,
    login: &Value,
) -> Value {
    enter_code(network, &network.at(city).with(&token(login)), city, email).await
}

async fn enter_code(network: &Network, api: &Api, city: usize, email: &str) -> Value {
    let said =
        json!({"login": email, "purpose": "log_in", "code": code(network, city, email).await});
    api.post("/v1/otp/verify", said).await.ok(200)
}

async fn by_password(network: &Network, city: usize, email: &str, password: &str) -> HttpResponse {
    network.at(city).post("/login", json!({"login": email, "password": password})).await
}

async fn save_address_and_card(api: &Api) {
    let address = json!({"point": point(moved(DOOR, 2)), "lines": "Calle Secreta 1"});
    api.post("/v1/me/addresses", address).await.ok(201);
    let card = json!({"method": "card", "token": "tok_visa", "brand": "Secreta"});
    api.post("/v1/me/payment-methods", card).await.ok(201);
}

/// Whether the account has the saved address, and the saved card.
async fn saved(api: &Api) -> [bool; 2] {
    let has = async |path: &str| api.get(path).await.ok(200).to_string().contains("Secreta");
    [has("/v1/me/addresses").await, has("/v1/me/payment-methods").await]
}

#[tokio::test(flavor = "multi_thread")]
async fn unverified_account_opens_its_twin_only_with_that_password() {
    let email = "ana@example.org";
    let (network, [ana, eve]) = twins([email, "eve@example.org"]).await;
    for (city, other) in [(1, 2), (2, 1)] {
        let own = by_password(&network, city, email, PASSWORDS[city - 1]).await.ok(200);
        assert_eq!(own["account_id"], ana[city - 1]["account_id"]);
        assert_eq!(by_password(&network, other, email, PASSWORDS[city - 1]).await.status, 401);
        assert_eq!(me(&network, other, &token(&own)).await.code(), Code::LinkNeeded);
        assert_eq!(exchange(&network, other, &token(&own)).await.code(), Code::LinkNeeded);
    }
    let visiting = network.at(2).with(&token(&ana[0]));
    assert_eq!(visiting.post(LINK, json!({})).await.code(), Code::FieldInvalid);
    for _ in 0..2 {
        let linked = visiting.post(LINK, json!({"password": PASSWORDS[1]})).await.ok(200);
        assert_eq!(linked["account_id"], ana[1]["account_id"]);
    }
    visiting.get("/v1/me").await.ok(200);
    assert_eq!(me(&network, 1, &token(&ana[1])).await.code(), Code::LinkNeeded);
    // Whoever proves the contact at home may be another person than the one who linked.
    let owner = token(&by_code(&network, 1, email).await);
    assert_eq!(me(&network, 2, &owner).await.code(), Code::LinkNeeded);
    by_password(&network, 2, email, PASSWORDS[1]).await.ok(200);

    let guessing = network.at(2).with(&token(&eve[0]));
    for _ in 0..domain::limits::LOGIN_TRIES {
        let wrong = guessing.post(LINK, json!({"password": PASSWORDS[0]})).await;
        assert_eq!(wrong.code(), Code::CredentialsWrong);
    }
    let late = guessing.post(LINK, json!({"password": PASSWORDS[1]})).await;
    assert_eq!(late.code(), Code::RateLimited);
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn verified_twins_are_linked_by_a_visit_unless_one_has_a_role() {
    let emails = ["ana@example.org", "bea@example.org", "eve@example.org"];
    let (network, [ana, bea, eve]) = twins(emails).await;
    by_code_on(&network, 2, emails[0], &ana[1]).await;
    assert_eq!(me(&network, 2, &token(&ana[0])).await.code(), Code::LinkNeeded);
    let home = token(&by_code_on(&network, 1, emails[0], &ana[0]).await);
    assert_eq!(me(&network, 2, &home).await.ok(200)["account_id"], ana[1]["account_id"]);
    let local = token(&by_code(&network, 2, emails[0]).await);
    assert_eq!(me(&network, 1, &local).await.ok(200)["account_id"], ana[0]["account_id"]);

    let courier = network.at(2).with(&token(&by_code_on(&network, 2, emails[1], &bea[1]).await));
    courier.post("/v1/delivery/signup", json!({"vehicle": "bicycle"})).await.ok(201);
    let visiting = network.at(2).with(&token(&by_code_on(&network, 1, emails[1], &bea[0]).await));
    assert_eq!(visiting.get("/v1/me").await.code(), Code::LinkNeeded);
    let used_up = code(&network, 2, emails[1]).await;
    for _ in 0..domain::limits::CODE_TRIES {
        assert_eq!(visiting.post(LINK, json!({"code": "1"})).await.code(), Code::CodeWrong);
    }
    assert_eq!(visiting.post(LINK, json!({"code": used_up})).await.code(), Code::CodeWrong);
    let linked = visiting.post(LINK, json!({"code": code(&network, 2, emails[1]).await})).await;
    assert_eq!(linked.ok(200)["account_id"], bea[1]["account_id"]);

    let stranger = network.at(2).with(&token(&eve[1]));
    save_address_and_card(&stranger).await;
    let owner = network.at(2).with(&token(&eve[0]));
    let new = owner.post(LINK, json!({"code": code(&network, 2, emails[2]).await})).await.ok(200);
    assert_ne!(new["account_id"], eve[1]["account_id"]);
    assert_eq!(saved(&owner).await, [false; 2]);
    assert_eq!(stranger.get("/v1/me").await.code(), Code::TokenExpired);
    assert_eq!(by_password(&network, 2, emails[2], PASSWORDS[1]).await.status, 401);
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn owner_of_a_contact_locks_out_a_stranger_who_travelled_with_it() {
    let network = Network::start(2).await;
    let (_, order) = network.kitchen(2).await;
    for (proving_city, email) in [(2, "ana@example.org"), (1, "bea@example.org")] {
        let foreign = token(&sign_up(&network.at(1), email, PASSWORD).await);
        let local = exchange(&network, 2, &foreign).await.ok(200);
        let stranger = network.at(2).with(&foreign);
        save_address_and_card(&stranger).await;
        assert_eq!(saved(&stranger).await, [true; 2]);
        let placed = stranger.post("/order", order.clone()).await.ok(201);

        let owner = network.at(2).with(&token(&by_code(&network, proving_city, email).await));
        assert_eq!(saved(&owner).await, [false; 2]);
        assert_eq!(stranger.get("/v1/me").await.code(), Code::TokenExpired);
        assert_eq!(refresh(&network, &local).await.status, 401);
        assert_ne!(by_password(&network, 2, email, PASSWORD).await.status, 200);
        let path = format!("/v1/order/{}", text(&placed, "order_id"));
        assert_eq!(owner.get(&path).await.code(), Code::OrderUnknown);
        if proving_city == 2 {
            let again = token(&by_password(&network, 1, email, PASSWORD).await.ok(200));
            assert_eq!(me(&network, 2, &again).await.code(), Code::LinkNeeded);
        }
    }
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn visitor_needs_a_fresh_login_for_a_bank_account_and_loses_it_in_a_takeover_at_home() {
    let (setup, email) = (CitySetup::default(), "ana@example.org");
    let mut network = Network::prepare(2, 1, &setup);
    network.start_all().await;
    let old = sign_up(&network.at(1), email, PASSWORDS[0]).await;
    setup.clock.forward(std::time::Duration::from_secs(16 * 60));
    let old = token(&refresh(&network, &old).await.ok(200));
    let old = network.at(2).with(&token(&exchange(&network, 2, &old).await.ok(200)));
    old.post("/v1/delivery/signup", json!({"vehicle": "bicycle"})).await.ok(201);
    let path = "/v1/delivery/me/payout-account";
    let bank = json!({"holder": "Eve", "iban": "DE89370400440532013000"});
    assert_eq!(old.put(path, bank.clone()).await.code(), Code::LoginNotFresh);
    let fresh = by_password(&network, 1, email, PASSWORDS[0]).await.ok(200);
    network.at(2).with(&token(&fresh)).put(path, bank).await.ok(200);
    save_address_and_card(&old).await;

    let owner = network.at(2).with(&token(&by_code_on(&network, 1, email, &fresh).await));
    assert_eq!(owner.get(path).await.ok(200)["bank"], Value::Null);
    assert_eq!(saved(&owner).await, [false, false]);
    network.end().await;
}
