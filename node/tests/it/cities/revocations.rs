//! Tests bans, logouts and changes of the profile over cities.

use super::network::Network;
use super::visits::links::{by_code, by_code_on};
use super::visits::{exchange, me, operator, refresh, sign_up, text, token};
use crate::accounts::vault::holding;
use crate::city::{CitySetup, until};
use crate::cluster::backup::fdnode;
use crate::fake_stripe::FakeStripe;
use crate::http::Api;
use crate::live::Stream;
use crate::people::PASSWORD;
use api::codes::Code;
use serde_json::{Value, json};
use std::process::Command;
use std::time::Duration;

const BANS: &str = "/v1/admin/bans";

/// Exchanges a token. Returns a client with the local one, and the local account id.
pub(super) async fn visit(network: &Network, city: usize, home_token: &str) -> (Api, String) {
    let local = exchange(network, city, home_token).await.ok(200);
    (network.city(city).at(1).with(&token(&local)), text(&local, "account_id"))
}

/// Waits until a login is refused with this code.
pub(super) async fn until_refused(api: &Api, code: Code) {
    until_profile(api, "code", json!(code.as_str())).await;
}

async fn until_profile(api: &Api, field: &str, value: Value) {
    let has_it = async || (api.try_get("/v1/me").await?.json()[field] == value).then_some(());
    until(&format!("{field} is {value}"), has_it).await;
}

/// Waits until a city lists bans with exactly these reasons.
async fn until_bans(desk: &Api, reasons: &[&str]) {
    until(&format!("the bans are {reasons:?}"), async || {
        let all = desk.get(BANS).await.ok(200);
        all["data"]
            .as_array()?
            .iter()
            .map(|ban| &ban["reason"])
            .eq(reasons.iter().copied())
            .then_some(())
    })
    .await;
}

fn about(account_id: &str, reason: &str) -> Value {
    json!({"account_id": account_id, "reason": reason})
}

#[tokio::test(flavor = "multi_thread")]
async fn home_ban_reaches_each_city_when_it_answers_and_leaves_local_bans() {
    let mut network = Network::start(3).await;
    let ana = network.city(1).somebody().await;
    let (second, _) = visit(&network, 2, &ana.token).await;
    let (third, id) = visit(&network, 3, &ana.token).await;
    let (home, desk) = (operator(&network, 1).await, operator(&network, 3).await);
    let mut stream = Stream::open(&third, "/v1/events/stream").await;
    network.kill_city(2).await;

    home.post(BANS, about(&ana.account_id, "chargebacks")).await.ok(200);
    while stream.next_or_end().await.is_some() {}
    assert_eq!(third.get("/v1/me").await.code(), Code::Banned);
    assert_eq!(me(&network, 3, &ana.token).await.code(), Code::Banned);
    assert_eq!(desk.get(BANS).await.ok(200)["data"][0]["home_city"], 1);
    assert_eq!(desk.delete(BANS, about(&id, "appeal")).await.code(), Code::FieldInvalid);
    network.start_city(2).await;
    until_refused(&second, Code::Banned).await;

    let mut local = about(&id, "rude");
    local["expires_at"] = json!("2099-01-01T00:00:00.000Z");
    desk.post(BANS, local).await.ok(200);
    until_bans(&desk, &["chargebacks"]).await;
    for city in 1..=3 {
        assert!(holding(network.city(city).dir(), b"chargebacks").is_empty());
    }
    home.delete(BANS, about(&ana.account_id, "appeal")).await.ok(200);
    until_bans(&desk, &["rude"]).await;
    until_refused(&second, Code::TokenExpired).await;
    let again = network.city(1).log_in_again(&ana).await;
    me(&network, 2, &again).await.ok(200);
    assert_eq!(me(&network, 3, &again).await.code(), Code::Banned);
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn ban_everywhere_needs_the_role_in_the_home_too() {
    let network = Network::start(2).await;
    let (ana, boss) = (network.city(1).somebody().await, network.city(2).somebody().await);
    let (there, id) = visit(&network, 2, &ana.token).await;
    let promote = async |city: usize| {
        let (path, role) = (
            format!("/v1/admin/roles/{}", boss.account_id),
            json!({"role": "operator", "reason": "joins"}),
        );
        me(&network, city, &boss.token).await.ok(200);
        operator(&network, city).await.put(&path, role).await.ok(200);
    };
    promote(2).await;
    let desk = network.at(2).with(&boss.token);
    let ban = json!({"account_id": id, "reason": "fraud", "everywhere": true});
    for stranger in [&desk, &operator(&network, 2).await] {
        assert_eq!(
            stranger.post(BANS, ban.clone()).await.ok(403)["home_account_id"],
            ana.account_id
        );
    }
    let letter = async |what: &str| {
        desk.post(&format!("/v1/admin/people/{id}/{what}"), json!({"reason": "letter"})).await
    };
    assert_eq!(letter("erase").await.code(), Code::Forbidden);
    assert_eq!(letter("export").await.ok(200)["missing"][0]["slug"], "marisol");
    there.get("/v1/me").await.ok(200);

    promote(1).await;
    desk.post(BANS, ban.clone()).await.ok(200);
    assert_eq!(me(&network, 1, &ana.token).await.code(), Code::Banned);
    until_refused(&there, Code::Banned).await;
    desk.delete(BANS, ban).await.ok(200);
    until_bans(&desk, &[]).await;
    let again = network.city(1).log_in_again(&ana).await;
    assert_eq!(letter("export").await.ok(200)["cities"][0]["city"]["slug"], "marisol");
    letter("erase").await.ok(200);
    assert_eq!(me(&network, 1, &again).await.code(), Code::TokenExpired);
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn every_end_of_a_login_at_home_ends_it_in_the_visited_city() {
    let mut network = Network::prepare(2, 3, &CitySetup::default());
    network.start_all().await;
    let email = "zoe@example.org";
    let first = token(&sign_up(&network.at(1), email, PASSWORD).await);
    let (kept, _) = visit(&network, 2, &first).await;
    let device = async || {
        let login = json!({"login": email, "password": PASSWORD});
        let tokens = network.at(1).post("/login", login).await.ok(200);
        let (there, _) = visit(&network, 2, &token(&tokens)).await;
        (network.at(1).with(&token(&tokens)), there, tokens)
    };
    let (home, there, _) = device().await;
    home.post("/v1/logout", json!({})).await.ok(204);
    until_refused(&there, Code::TokenExpired).await;

    let (_, there, stolen) = device().await;
    refresh(&network, &refresh(&network, &stolen).await.ok(200)).await.ok(200);
    assert_eq!(refresh(&network, &stolen).await.code(), Code::RefreshReused);
    until_refused(&there, Code::TokenExpired).await;
    kept.get("/v1/me").await.ok(200);

    device().await.0.post("/v1/logout/all", json!({})).await.ok(204);
    until_refused(&kept, Code::TokenExpired).await;

    let (home, there, _) = device().await;
    let change = json!({"old": PASSWORD, "new": "another long password"});
    let renewed = token(&home.put("/v1/me/password", change).await.ok(200));
    let (next, _) = visit(&network, 2, &renewed).await;
    until_refused(&there, Code::TokenExpired).await;
    next.get("/v1/me").await.ok(200);
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn verification_travels_and_logins_by_a_local_code_follow_the_home() {
    let setup = CitySetup::default();
    let mut network = Network::prepare(2, 1, &setup);
    network.start_all().await;
    let email = "zoe@example.org";
    let unverified = sign_up(&network.at(1), email, PASSWORD).await;
    let (before, _) = visit(&network, 2, &token(&unverified)).await;
    let owner = token(&by_code_on(&network, 1, email, &unverified).await);
    until_refused(&before, Code::TokenExpired).await;
    network.kill_city(1).await;
    let local = network.at(2).with(&token(&by_code(&network, 2, email).await));
    assert_eq!(local.get("/v1/me").await.ok(200)["home_city"], 1);
    network.start_city(1).await;
    network.at(1).with(&owner).post("/v1/logout/all", json!({})).await.ok(204);
    until_refused(&local, Code::TokenExpired).await;

    let home = operator(&network, 1).await;
    network.kill_city(2).await;
    home.post(BANS, about(&text(&unverified, "account_id"), "fraud")).await.ok(200);
    setup.clock.forward(Duration::from_secs(25 * 3_600));
    until("the metric shows a day", async || {
        let (all, name) =
            (home.get("/metrics").await.text(), "fd_revocations_oldest_seconds{to=\"ribera\"} ");
        all.lines()
            .find_map(|line| line.strip_prefix(name)?.parse().ok())
            .filter(|s: &u32| *s > 86_400)
    })
    .await;
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn logouts_and_names_in_a_visited_city_reach_all_others() {
    let mut network = Network::start(3).await;
    let ana = network.city(1).somebody().await;
    let device = async || {
        let token = network.city(1).log_in_again(&ana).await;
        (visit(&network, 2, &token).await.0, visit(&network, 3, &token).await.0)
    };
    let (phone, tablet, home) = (device().await, device().await, network.at(1).with(&ana.token));
    let changed = phone.0.patch("/v1/me", json!({"name": "Ana Rey", "locale": "de"})).await.ok(200);
    assert_eq!(changed["name"], "Ana Rey");
    assert_eq!(home.get("/v1/me").await.ok(200)["name"], "Ana Rey");
    until_profile(&phone.1, "name", json!("Ana Rey")).await;
    until_profile(&phone.1, "locale", json!("de")).await;

    phone.0.post("/v1/logout", json!({})).await.ok(204);
    until_refused(&phone.1, Code::TokenExpired).await;
    tablet.1.get("/v1/me").await.ok(200);

    network.kill_city(1).await;
    assert_eq!(tablet.0.patch("/v1/me", json!({"name": "A"})).await.code(), Code::HomeUnreachable);
    assert_eq!(tablet.0.patch("/v1/me", json!({"locale": "fr"})).await.ok(200)["name"], "Ana Rey");
    tablet.0.post("/v1/logout/all", json!({})).await.ok(204);
    network.start_city(1).await;
    until_refused(&home, Code::TokenExpired).await;
    until_refused(&tablet.1, Code::TokenExpired).await;
    network.end().await;
}

/// Copies the data folder of a city, for [`restore`].
async fn keep_copy(network: &mut Network, number: usize) {
    let city = network.city_mut(number);
    city.stop_all().await;
    let folders = [city.config(1).node.data_dir.clone(), city.dir().join("copy")];
    assert!(Command::new("cp").arg("-a").args(folders).status().unwrap().success());
    network.start_city(number).await;
}

/// Restores a city from its copy, and leaves it closed.
async fn restore(network: &mut Network, number: usize) {
    let city = network.city_mut(number);
    city.stop_all().await;
    let data = &city.config(1).node.data_dir;
    std::fs::remove_dir_all(data).unwrap();
    std::fs::rename(city.dir().join("copy"), data).unwrap();
    let told = fdnode(city.config(1), &["restore", "--from-node", data.to_str().unwrap()]).unwrap();
    assert!(told.contains("It is closed"), "{told}");
    city.start_node(1).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn restored_city_reads_its_visitors_again_before_it_opens() {
    let mut network = Network::start(2).await;
    let (ana, bob) = (network.city(1).somebody().await, network.city(1).somebody().await);
    let (banned, _) = visit(&network, 2, &ana.token).await;
    let (erased, _) = visit(&network, 2, &bob.token).await;
    keep_copy(&mut network, 2).await;
    operator(&network, 1).await.post(BANS, about(&ana.account_id, "fraud")).await.ok(200);
    until_refused(&banned, Code::Banned).await;
    network.at(1).with(&bob.token).delete("/v1/me", json!({"password": PASSWORD})).await.ok(200);
    restore(&mut network, 2).await;
    until_refused(&banned, Code::Banned).await;
    until_refused(&erased, Code::TokenExpired).await;
    super::erasure::until_destroyed_keys(&network, 2, 1).await;
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn closed_city_has_no_code_sent_at_a_home_and_deletes_at_stripe_once_it_is_open() {
    let stripe = FakeStripe::start().await;
    let setup =
        CitySetup { tables: stripe.tables(), files: stripe.files(), ..CitySetup::default() };
    let mut network = Network::prepare(2, 1, &setup);
    network.start_all().await;
    let (home, desk) = (operator(&network, 1).await, operator(&network, 2).await);
    let (ana, bob) = (network.city(1).somebody().await, network.city(1).somebody().await);
    visit(&network, 2, &ana.token).await;
    visit(&network, 2, &bob.token).await;
    keep_copy(&mut network, 2).await;
    network.kill_city(2).await;
    network.at(1).with(&bob.token).delete("/v1/me", json!({"password": PASSWORD})).await.ok(200);
    // Each deletion begins with a search.
    let deletions = || stripe.requests("/v1/customers/search").len();
    until("the home deletes him", async || (deletions() == 1).then_some(())).await;

    restore(&mut network, 2).await;
    super::erasure::until_destroyed_keys(&network, 2, 1).await;
    let outbox = async || home.get("/v1/admin/notices/outbox").await.ok(200)["messages"].take();
    let (before, copy) = (outbox().await, network.city(2).at(1));
    let reset = json!({"login": ana.login, "purpose": "reset"});
    for (path, body) in [("/v1/otp", &reset), ("/v1/login/otp", &json!({"login": ana.login}))] {
        assert_eq!(copy.post(path, body.clone()).await.code(), Code::CityClosed, "{path}");
    }
    copy.post("/login", json!({"login": ana.login, "password": PASSWORD})).await.ok(200);
    assert_eq!((outbox().await, deletions()), (before.clone(), 1));

    desk.post("/v1/admin/cluster/open", json!({})).await.ok(200);
    until("the opened city deletes him", async || (deletions() > 1).then_some(())).await;
    copy.post("/v1/otp", reset).await.ok(202);
    until("the home sends the code", async || (outbox().await != before).then_some(())).await;
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn restored_home_learns_its_visits_again_and_undoes_nothing() {
    let mut network = Network::start(2).await;
    let (ana, bob) = (network.city(1).somebody().await, network.city(1).somebody().await);
    let (home, desk) = (operator(&network, 1).await, operator(&network, 2).await);
    keep_copy(&mut network, 1).await;
    let (banned, id) = visit(&network, 2, &ana.token).await;
    let (renamed, _) = visit(&network, 2, &bob.token).await;
    let (lost, _) = visit(&network, 2, &network.city(1).somebody().await.token).await;
    renamed.patch("/v1/me", json!({"name": "Bob"})).await.ok(200);
    home.post(BANS, about(&ana.account_id, "fraud")).await.ok(200);
    until_refused(&banned, Code::Banned).await;

    restore(&mut network, 1).await;
    home.post("/v1/admin/cluster/open", json!({})).await.ok(200);
    until_refused(&lost, Code::TokenExpired).await;
    until("the ban is the visited city's", async || {
        desk.get(BANS).await.ok(200)["data"][0]["home_city"].is_null().then_some(())
    })
    .await;
    assert_eq!(banned.get("/v1/me").await.code(), Code::Banned);
    desk.delete(BANS, about(&id, "appeal")).await.ok(200);
    assert_eq!(renamed.get("/v1/me").await.ok(200)["name"], "Bob");
    home.post(BANS, about(&bob.account_id, "fraud")).await.ok(200);
    until_refused(&renamed, Code::Banned).await;
    network.end().await;
}
