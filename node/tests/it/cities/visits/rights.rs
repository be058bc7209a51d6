//! Tests of what a token of another city does not allow, and of the data that follows it.

use super::*;
use crate::accounts::vault::holding;
use crate::city::FOUNDER_PASSWORD;
use domain::Level;
use domain::ids::CityNumber;
use node_people::tokens::Tokens;
use node_people::vault::CityKeys;
use node_process::clock;

const ROLES: &str = "/v1/admin/roles";

#[tokio::test(flavor = "multi_thread")]
async fn roles_and_api_keys_stay_in_their_city() {
    let network = Network::start(2).await;
    let (first, second) = (operator(&network, 1).await, operator(&network, 2).await);
    let ana = network.city(1).somebody().await;
    let path = format!("{ROLES}/{}", ana.account_id);
    let role = |role: &str| json!({"role": role, "reason": "joins the team"});
    first.put(&path, role("operator")).await.ok(200);
    assert_eq!(second.put(&path, role("support")).await.code(), Code::AccountUnknown);
    let visiting = network.at(2).with(&ana.token);
    assert_eq!(visiting.get(ROLES).await.code(), Code::Forbidden);
    second.put(&path, role("support")).await.ok(200);
    assert_eq!(visiting.get("/v1/me").await.ok(200)["operator"], "support");
    second.get(&format!("/v1/admin/orders?account_id={}", ana.account_id)).await.ok(200);
    second.delete(&path, json!({"reason": "has left"})).await.ok(200);
    assert_eq!(visiting.get(ROLES).await.code(), Code::Forbidden);

    let key = first.post("/v1/keys", json!({"label": "feed", "scopes": ["events"]})).await.ok(201);
    let key = text(&key, "bearer");
    assert_eq!(network.at(2).with(&key).get("/v1/events").await.code(), Code::KeyInvalid);
    assert_eq!(exchange(&network, 2, &key).await.code(), Code::ScopeMissing);

    // Both founders have the same contact.
    let founder = network.at(2).with(&network.city(1).founder().await.token);
    assert_eq!(founder.get(ROLES).await.code(), Code::LinkNeeded);
    founder.post("/v1/me/link", json!({"password": FOUNDER_PASSWORD})).await.ok(200);
    founder.get(ROLES).await.ok(200);
    second.get(ROLES).await.ok(200);
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn session_that_ended_in_the_visited_city_is_not_opened_again() {
    let network = Network::start(2).await;
    let ana = network.city(1).somebody().await;
    network.at(2).with(&ana.token).post("/v1/logout", json!({})).await.ok(204);
    assert_eq!(me(&network, 2, &ana.token).await.code(), Code::TokenExpired);
    assert_eq!(exchange(&network, 2, &ana.token).await.code(), Code::TokenExpired);

    let again = network.city(1).log_in_again(&ana).await;
    me(&network, 2, &again).await.ok(200);
    let id = &ana.account_id;
    let (desk, ban) = (operator(&network, 2).await, json!({"account_id": id, "reason": "fraud"}));
    desk.post("/v1/admin/bans", ban.clone()).await.ok(200);
    let newest = network.city(1).log_in_again(&ana).await;
    for token in [&again, &newest] {
        assert_eq!(me(&network, 2, token).await.code(), Code::Banned);
    }
    desk.delete("/v1/admin/bans", ban).await.ok(200);
    me(&network, 2, &newest).await.ok(200);
    assert_eq!(me(&network, 2, &again).await.code(), Code::TokenExpired);
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn key_of_a_city_speaks_only_for_its_own_sessions() {
    let network = Network::start(3).await;
    let ana = sign_up(&network.at(1), "ana@example.org", PASSWORD).await;
    let eve = sign_up(&network.at(2), "eve@example.org", PASSWORD).await;
    let visitor = exchange(&network, 2, &token(&ana)).await.ok(200);
    let keys = CityKeys::new(&[1; 32]);
    let signed = |city: u16, account: &Value, login: &Value| {
        let session = text(login, "refresh_token").split('.').next().unwrap().parse().unwrap();
        let account = text(account, "account_id").parse().unwrap();
        let tokens = Tokens::new(&[*keys.signing_seed()], keys.heads_seed(), CityNumber(city));
        tokens.sign(clock::now(), Level::THREE, account, session, 0)
    };
    for city in [1, 3] {
        for token in [signed(1, &ana, &ana), signed(2, &ana, &ana), signed(2, &visitor, &eve)] {
            assert_eq!(me(&network, city, &token).await.status, 401, "city {city}");
        }
        let own = me(&network, city, &signed(2, &eve, &eve)).await.ok(200);
        assert_eq!(own["contact"], "eve@example.org");
    }
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn personal_data_reaches_only_a_visited_city_and_is_sealed_there() {
    let network = Network::start(2).await;
    let zoe = sign_up(&network.at(1), "zquintanilha@example.org", PASSWORD).await;
    let desk = operator(&network, 2).await;
    let found = async || {
        let found = desk.get("/v1/admin/accounts?q=zquintanilha@example.org").await.ok(200);
        found.to_string().contains("acc_")
    };
    for path in [recommendations(2), recommendations(2).replace("recommendations", "restaurants")] {
        network.at(2).with(&token(&zoe)).get(&path).await.ok(200);
    }
    assert!(!found().await, "browsing admits nobody");
    assert_eq!(me(&network, 1, &token(&zoe)).await.ok(200).get("visited_cities"), None);

    assert_eq!(me(&network, 2, &token(&zoe)).await.ok(200)["locale"], "pt");
    assert!(found().await);
    let is_stored = |word: &[u8]| !holding(network.city(2).dir(), word).is_empty();
    assert!(is_stored(b"home_id"), "the city's key opens the admission in the log");
    assert!(!is_stored(b"uintanilha"));
    network.end().await;
}
