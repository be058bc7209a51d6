//! Tests cities that share a gateway account.

use super::network::{Network, SLUGS};
use crate::city::{CitySetup, TestCity, until};
use crate::clock::TestClock;
use crate::money::sandbox::{SECRET, Sandbox};
use crate::people::order;
use serde_json::json;
use std::time::Duration;

fn paying_at(sandbox: &Sandbox) -> CitySetup {
    let tables = format!(
        "[payments]\ngateway = \"sandbox\"\nurl = \"{}\"\nreconcile_s = 3600\n\
         webhook_secret_file = \"webhook-secret\"\n",
        sandbox.url
    );
    CitySetup { tables, files: vec![("webhook-secret", SECRET.to_owned())], ..CitySetup::default() }
}

#[tokio::test(flavor = "multi_thread")]
async fn cities_with_one_number_release_none_of_each_others_authorizations() {
    let dir = tempfile::tempdir().unwrap();
    let sandbox = Sandbox::start(dir.path());
    let setup = paying_at(&sandbox);
    let other_setup = CitySetup { clock: TestClock::separate(), ..setup.clone() };
    let city = TestCity::one_node_in("EUR", &setup).await;
    let other = TestCity::one_node_in("EUR", &other_setup).await;
    let kitchen = city.kitchen(&city.founder().await, "Ramen").await;
    let ana = city.by(1, &city.somebody().await);
    ana.post_keyed("/order", "lunch", &order(&kitchen, 1)).await.ok(201);
    until("the card is authorized", async || sandbox.charges().await.pop()).await;

    other_setup.clock.forward(Duration::from_secs(16 * 60));
    let operator = other.by(1, &other.founder().await);
    let report = operator.post("/v1/admin/payments/reconcile", json!({})).await.ok(200);
    assert_eq!((&report["let_go"], &report["differences"]), (&json!([]), &json!([])));
    assert_eq!(report["complete"], true);
    assert_eq!(sandbox.charges().await[0]["state"], "authorized");
    tokio::join!(city.end(), other.end());
}

#[tokio::test(flavor = "multi_thread")]
async fn signed_webhook_reaches_the_second_city() {
    let dir = tempfile::tempdir().unwrap();
    let sandbox = Sandbox::start(dir.path());
    let mut network = Network::prepare(2, 1, &paying_at(&sandbox));
    network.start_all().await;
    let hook = |slug| format!("{}/v1/gateway/sandbox?city={slug}", network.url());
    let settings = json!({"webhook_urls": [hook(SLUGS[0]), hook(SLUGS[1])]});
    sandbox.api().put("/settings", settings).await.ok(204);
    let (_, wish) = network.kitchen(2).await;
    let ana = network.anywhere().with(&network.city(2).somebody().await.token);
    ana.post_keyed("/order", "lunch", &wish).await.ok(201);
    for (number, result) in [(1, "unknown"), (2, "taken")] {
        until(&format!("city {number} counts the event as {result}"), async || {
            let metrics = network.city(number).at(1).get("/metrics").await.text();
            let mut events = metrics.lines().filter(|it| it.starts_with("fd_gateway_events"));
            events.any(|it| it.contains(result) && !it.ends_with(" 0")).then_some(())
        })
        .await;
    }
    network.end().await;
}
