//! Tests the first steps of an operator: asking for the version, and logging in to a new city.

use crate::city::{CitySetup, FOUNDER, FOUNDER_PASSWORD, TestCity, until};
use crate::http::HttpResponse;
use api::codes::Code;
use api::version::VERSION;
use serde_json::json;
use std::process::Command;

#[test]
fn programs_print_the_version_of_the_api() {
    for (program, name) in
        [(env!("CARGO_BIN_EXE_fdnode"), "fdnode"), (env!("CARGO_BIN_EXE_fdsandbox"), "fdsandbox")]
    {
        let output = Command::new(program).arg("--version").output().unwrap();
        assert_eq!(String::from_utf8_lossy(&output.stdout), format!("{name} {VERSION}\n"));
    }
    assert!(!VERSION.starts_with("0.0.0"));
}

#[track_caller]
fn says_when_to_retry(answer: &HttpResponse) {
    assert_eq!(answer.status, 503, "{}", answer.text());
    assert!(answer.header("retry-after").is_some(), "{}", answer.text());
}

#[tokio::test(flavor = "multi_thread")]
async fn login_before_the_city_is_founded_says_when_to_retry_instead_of_wrong_password() {
    let mut city = TestCity::prepare(&CitySetup::default());
    city.try_start_node(1).await.unwrap();
    let node = city.at(1).at_once();
    let log_in = async |path: &str, login: &str, password: &str| {
        node.post(path, json!({"login": login, "password": password})).await
    };
    // The node waits for the other founders, and knows no account.
    let answers = tokio::join!(
        log_in("/login", FOUNDER, FOUNDER_PASSWORD),
        log_in("/login?read=stale", FOUNDER, FOUNDER_PASSWORD),
        log_in("/login", FOUNDER, "another password"),
        log_in("/login", "nobody@marisol.example", FOUNDER_PASSWORD),
    );
    <[HttpResponse; 4]>::from(answers).iter().for_each(says_when_to_retry);

    // The operator keeps trying while the nodes elect a leader and found the city.
    let founding = async {
        for node in [2, 3] {
            city.try_start_node(node).await.unwrap();
        }
    };
    let trying = until("the founder can log in", async || {
        let answer = log_in("/login", FOUNDER, FOUNDER_PASSWORD).await;
        assert!(answer.status == 200 || answer.status >= 500, "{}", answer.text());
        if answer.status != 200 && matches!(answer.code(), Code::NoLeader | Code::Behind) {
            says_when_to_retry(&answer);
        }
        (answer.status == 200).then_some(())
    });
    tokio::join!(Box::pin(founding), trying);
    let wrong = until("the city answers", async || {
        let answer = log_in("/login", FOUNDER, "another password").await;
        (answer.status < 500).then_some(answer)
    });
    assert_eq!(wrong.await.code(), Code::CredentialsWrong);
    city.end().await;
}
