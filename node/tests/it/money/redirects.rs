//! Tests the way to a bank and back in a real browser, with the sandbox's page of a bank.

use super::gateways::sandboxed;
use crate::city::{CitySetup, FOUNDER, FOUNDER_PASSWORD};
use crate::people::PASSWORD;
use crate::site::browser::{run_stories, web_folder};
use serde_json::json;
use tokio::process::Command;

/// Runs `web/tests/money/redirects.story.ts`. Its name puts it among the tests that need a browser.
#[tokio::test(flavor = "multi_thread")]
async fn people_use_the_apps() {
    let Some(web) = web_folder().await else { return };
    let (sandbox, paying, _dir) = sandboxed(CitySetup::default(), 1).await;
    let first = paying.place(1, "first", "tok_visa").await;
    paying.hand_over(&first).await;
    let node = paying.city.url(1);
    // A request to this address lets an unpaid order expire.
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let later = format!("http://{}", listener.local_addr().unwrap());
    let clock = CitySetup::default().clock;
    let forward = move || async move { clock.forward(std::time::Duration::from_secs(601)) };
    tokio::spawn(axum::serve(listener, axum::Router::new().fallback(forward)).into_future());
    let told = json!({"node": node, "bank": sandbox.url, "first": first, "later": later,
        "restaurant": paying.kitchen.id, "token": paying.founder.token,
        "customer": {"login": paying.ana.login, "password": PASSWORD},
        "operator": {"login": FOUNDER, "password": FOUNDER_PASSWORD}});
    let mut stories = Command::new("node");
    stories
        .args(["--test-reporter=spec", "tests/money/redirects.story.ts"])
        .current_dir(&web)
        .envs([("FD_NODES", format!("{node},{}", sandbox.url)), ("FD_CITY", told.to_string())]);
    run_stories(stories).await;
    assert_eq!(paying.reconcile(false).await["differences"], json!([]));
    paying.city.end().await;
}
