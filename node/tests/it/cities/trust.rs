//! Tests which cities trust each other, and the limits of their calls.

use super::logins::{ANA, NOBODY, log_in, log_in_from, sign_up, token};
use super::network::Network;
use crate::city::{CitySetup, own_ports, until};
use crate::http::send;
use crate::people::PASSWORD;
use api::codes::Code;
use cluster_config::KeySource;
use domain::Level;
use domain::ids::{AccountId, CityNumber, SessionId};
use node_people::tokens::Tokens;
use node_people::vault::CityKeys;
use node_process::clock;
use reqwest::Method;
use std::os::unix::fs::PermissionsExt;

const FIND: &str = "/v1/between-cities/find-home";
const QUESTION: &str = r#"{"spellings":["ana@example.org",null]}"#;

/// Adds up the lines of a city's metrics that contain this text.
async fn metric(network: &Network, city: usize, text: &str) -> usize {
    let all = network.city(city).at(1).get("/metrics").await.text();
    let lines = all.lines().filter(|line| !line.starts_with('#') && line.contains(text));
    lines.map(|line| line.rsplit(' ').next().unwrap().parse::<usize>().unwrap()).sum()
}

/// Counts the answered calls of this name that a city has made.
pub(super) async fn calls(network: &Network, city: usize, name: &str) -> usize {
    let with = |result| format!("call=\"{name}\",result=\"{result}\"");
    metric(network, city, &with("ok")).await + metric(network, city, &with("refused")).await
}

/// Waits until a city has the keys of this many others.
pub(super) async fn trusts(network: &Network, city: usize, others: usize) {
    until("a city has the keys of the others", async || {
        (metric(network, city, "fd_cities_trusted").await == others).then_some(())
    })
    .await;
}

/// Signs with the key of the test city `owner`, in the name of the city `number`.
fn signer(owner: u8, number: u16) -> Tokens {
    let keys = CityKeys::new(&[owner - 1; 32]);
    Tokens::new(&[*keys.signing_seed()], keys.heads_seed(), CityNumber(number))
}

fn access_token(signer: &Tokens, city: u16) -> String {
    let city = CityNumber(city);
    let (account, session) = (AccountId::derive(city, &[b"a"]), SessionId::derive(city, &[b"s"]));
    signer.sign(clock::now(), Level::THREE, account, session, 0)
}

fn call_by(signer: &Tokens) -> String {
    signer.sign_call(clock::now(), CityNumber(1), FIND, QUESTION.as_bytes())
}

/// Sends a call to city 1, and returns the status of the answer.
async fn call(network: &Network, jwt: &str) -> u16 {
    let request = network.city(1).at(1).with(jwt).request(Method::POST, FIND);
    send(request.header("X-Forwarded-For", "192.0.2.1").body(QUESTION)).await.status
}

#[tokio::test(flavor = "multi_thread")]
async fn call_with_wrong_audience_type_content_age_or_key_is_refused() {
    let network = Network::start(2).await;
    let (ribera, heads) = (signer(2, 2), *CityKeys::new(&[1; 32]).heads_seed());
    let signed = |shift_s: i64, to, path, body: &str| {
        let at = clock::now().plus_ms(shift_s * 1_000);
        ribera.sign_call(at, CityNumber(to), path, body.as_bytes())
    };
    assert_eq!(call(&network, &signed(0, 1, FIND, QUESTION)).await, 200);
    for (wrong, jwt) in [
        ("audience", signed(0, 3, FIND, QUESTION)),
        ("path", signed(0, 1, "/v1/between-cities/login", QUESTION)),
        ("body", signed(0, 1, FIND, "{}")),
        ("too old", signed(-61, 1, FIND, QUESTION)),
        ("too new", signed(300, 1, FIND, QUESTION)),
        ("type", access_token(&ribera, 2)),
        ("key", call_by(&signer(3, 2))),
        ("key of the audit chain", call_by(&Tokens::new(&[heads], &heads, CityNumber(2)))),
        ("unlisted city", call_by(&signer(3, 3))),
        ("the city itself", call_by(&signer(1, 1))),
        ("form", "a.b.c".to_owned()),
    ] {
        assert_eq!(call(&network, &jwt).await, 401, "{wrong}");
    }
    for jwt in [call_by(&ribera), access_token(&ribera, 1), access_token(&ribera, 3)] {
        assert_eq!(network.at(1).with(&jwt).get("/v1/me").await.code(), Code::TokenInvalid);
    }
    assert_eq!(calls(&network, 1, "visit").await, 0);
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn limits_and_signatures_are_checked_before_other_cities_are_asked() {
    let tables = "[limits]\nper_address = 2\nlogins_per_address = 2".to_owned();
    let mut network = Network::prepare(2, 1, &CitySetup { tables, ..CitySetup::default() });
    network.start_all().await;
    trusts(&network, 1, 1).await;
    let mut answers = Vec::new();
    for number in 3..9 {
        let login = format!("guess{number}@example.org");
        let unknown = signer(number, 2);
        answers.push([
            log_in_from("198.51.100.4", &network.at(1), &login, PASSWORD).await,
            call(&network, &call_by(&unknown)).await,
        ]);
        assert_eq!(call(&network, &call_by(&signer(2, 2))).await, 200, "no limit for addresses");
        let visitor = network.city(1).at(1).with(&access_token(&unknown, 2));
        assert_eq!(visitor.get("/v1/me").await.code(), Code::TokenInvalid);
    }
    assert_eq!(answers, [401, 401, 429, 429, 429, 429].map(|status| [status; 2]));
    assert_eq!(calls(&network, 1, "find-home").await, 2);
    let fetches = metric(&network, 1, r#"to="ribera",call="keys",result="ok""#).await;
    assert_eq!(fetches, 2, "one at the start, and one for all unknown keys");
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn trust_follows_the_directory_and_new_keys_and_outlasts_a_restart() {
    let mut network = Network::prepare(2, 1, &CitySetup::default());
    let (_kept, unused) = own_ports();
    let stopped = format!("http://127.0.0.1:{}", unused[0]);
    network.city_mut(1).configure(|config| config.cities.directories.insert(0, stopped.clone()));
    network.start_directory(&[1]).await;
    network.start_city(1).await;
    network.city_mut(2).start_all().await;
    sign_up(&network.city(2).at(1), ANA, PASSWORD).await.ok(201);
    assert_eq!(log_in(&network.at(1), ANA, PASSWORD).await.code(), Code::CredentialsWrong);
    assert_eq!(metric(&network, 1, "fd_cities_calls").await, 0);
    network.start_directory(&[1, 2]).await;
    trusts(&network, 1, 1).await;

    network.city_mut(2).stop_all().await;
    let file = network.city(2).dir().join("new-token-key");
    std::fs::write(&file, data_encoding::BASE64.encode(&[77; 32])).unwrap();
    std::fs::set_permissions(&file, std::fs::Permissions::from_mode(0o600)).unwrap();
    network.city_mut(2).set_secrets(1, |it| it.token_keys = vec![KeySource::File(file)]);
    network.start_city(2).await;
    let home = log_in(&network.anywhere(), ANA, PASSWORD).await.ok(200);
    network.at(1).with(token(&home)).get("/v1/me").await.ok(200);
    assert_eq!(call(&network, &call_by(&signer(2, 2))).await, 401, "the old key");

    network.stop_directory().await;
    network.city_mut(1).stop_all().await;
    network.city_mut(1).start_all().await;
    let visitor = network.city(1).at(1).with(token(&home));
    visitor.get("/v1/me").await.ok(200);

    network.start_directory(&[1]).await;
    trusts(&network, 1, 0).await;
    assert_eq!(visitor.get("/v1/me").await.code(), Code::TokenInvalid);
    assert_eq!(log_in(&network.city(1).at(1), ANA, PASSWORD).await.status, 401);
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn city_whose_directory_never_ran_refuses_unknown_logins_as_before() {
    let mut network = Network::prepare(1, 1, &CitySetup::default());
    network.city_mut(1).start_all().await;
    let city = network.city(1).at(1);
    assert_eq!(log_in(&city, NOBODY, PASSWORD).await.code(), Code::CredentialsWrong);
    let stranger = city.with(&access_token(&signer(2, 2), 2));
    assert_eq!(stranger.get("/v1/me").await.code(), Code::TokenInvalid);
    assert_eq!(call(&network, &call_by(&signer(2, 2))).await, 404);
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn data_of_a_city_without_the_table_cities_calls_nobody_and_has_nobody() {
    let mut network = Network::start(2).await;
    let ana = sign_up(&network.at(2), ANA, PASSWORD).await.ok(201);
    sign_up(&network.at(1), "bea@example.org", PASSWORD).await.ok(201);
    network.at(1).with(token(&ana)).get("/v1/me").await.ok(200);
    // Like a trial copy, it keeps the keys, the visitors and the saved list of cities.
    network.city_mut(1).stop_all().await;
    network.city_mut(1).configure(|config| config.cities.directories.clear());
    network.start_city(1).await;
    assert_eq!(network.at(1).with(token(&ana)).get("/v1/me").await.code(), Code::TokenInvalid);
    assert_eq!(log_in(&network.at(1), ANA, PASSWORD).await.code(), Code::CredentialsWrong);
    assert_eq!(metric(&network, 1, "fd_cities_calls").await, 0);
    assert_eq!(log_in(&network.at(2), "bea@example.org", PASSWORD).await.status, 401);
    network.kill_city(1).await;
    assert_eq!(log_in(&network.at(2), NOBODY, PASSWORD).await.status, 401);
    network.end().await;
}
