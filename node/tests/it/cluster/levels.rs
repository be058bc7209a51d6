//! Tests the upgrade of a city on one node after another, while customers order. The old release is
//! the present program with the setting `upgrade.newest_level = 1`.

use crate::city::{CitySetup, TestCity, until};
use crate::people::{TestKitchen, TestPerson, order};
use api::codes::Code;
use serde_json::{Value, json};

const NEWEST: u32 = domain::Level::NEWEST.0;
const LEVEL: &str = "/v1/admin/cluster/level";

/// Feature level of the city, as a node returns it to an operator.
async fn level(city: &TestCity, node: usize, founder: &TestPerson) -> Value {
    city.by(node, founder).get(LEVEL).await.ok(200)
}

/// Waits until a node gives this reason for not raising the level. It may give another one for a
/// moment, because a busy node counts as one that does not answer.
async fn waits_for(city: &TestCity, node: usize, founder: &TestPerson, why: &str) -> Value {
    until(why, async || {
        Some(level(city, node, founder).await).filter(|level| level["waits_for"] == why)
    })
    .await
}

/// Places an order at each running node. Returns how many were placed.
async fn order_everywhere(city: &TestCity, kitchen: &TestKitchen, ana: &TestPerson) -> usize {
    let nodes = city.running();
    for node in &nodes {
        city.by(*node, ana).post("/order", order(kitchen, 1)).await.ok(201);
    }
    nodes.len()
}

/// Makes each node the leader in turn, and checks that none of them raises the feature level.
async fn waits_at_every_leader(city: &TestCity, founder: &TestPerson, why: &str) {
    for leader in 1..=3 {
        city.make_leader(leader, founder).await;
        for node in 1..=3 {
            assert_eq!(level(city, node, founder).await["level"], 1);
            for to in [2, 3] {
                let path = format!("{LEVEL}/raise");
                until(why, async || {
                    let refused = city.by(node, founder).post(&path, json!({"to": to})).await;
                    assert_eq!(refused.code(), Code::FeatureWaits, "node {node}, leader {leader}");
                    refused.text().contains(why).then_some(())
                })
                .await;
            }
        }
    }
    let entries = city.by(1, founder).get("/v1/admin/audit/find?command=raise_level").await;
    assert!(!entries.ok(200).to_string().contains("raise_level"), "{}", entries.text());
}

/// Checks that all nodes have the same data, by comparing hashes of their state after the same log
/// entry.
async fn same_state(city: &TestCity, founder: &TestPerson) {
    until("the nodes are at the same entry", async || {
        let mut hashes = Vec::new();
        for node in 1..=3 {
            let answer = city.by(node, founder).get("/v1/admin/cluster/hash").await;
            let hash = (answer.status == 200).then(|| answer.json())?;
            hashes.push((hash["applied"].clone(), hash["hash"].clone()));
        }
        let still = hashes.iter().all(|(applied, _)| *applied == hashes[0].0);
        still.then(|| assert!(hashes.iter().all(|hash| *hash == hashes[0]), "{hashes:?}"))
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn city_is_upgraded_on_one_node_after_another() {
    let tables = "[upgrade]\nsoak_s = 0\nnewest_level = 1\n".to_owned();
    let mut city =
        TestCity::start_as(&CitySetup { tables, ..CitySetup::default() }.on_three_nodes()).await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let ana = city.somebody().await;
    let mut orders = order_everywhere(&city, &kitchen, &ana).await;
    let old = waits_for(&city, 1, &founder, "a release with a higher feature level").await;
    assert_eq!((&old["level"], &old["supported_level"]), (&json!(1), &json!(1)), "{old}");

    // Two nodes are upgraded. One of them is downgraded and upgraded again.
    for (node, newest) in [(1, None), (2, None), (1, Some(1)), (1, None)] {
        city.stop_node(node).await;
        orders += order_everywhere(&city, &kitchen, &ana).await;
        city.set_newest_level(node, newest);
        city.start_node(node).await;
        orders += order_everywhere(&city, &kitchen, &ana).await;
    }
    let mixed = waits_for(&city, 2, &founder, "node 3, which only supports level 1").await;
    let supported = mixed["members"].as_array().unwrap().iter();
    let supported: Vec<_> = supported.map(|member| member["supported_level"].clone()).collect();
    assert_eq!(supported, [NEWEST, NEWEST, 1]);
    waits_at_every_leader(&city, &founder, "node 3, which only supports level 1").await;
    same_state(&city, &founder).await;

    // An operator holds the level until the last node was checked.
    let hold = |hold: bool| (format!("{LEVEL}/hold"), json!({"hold": hold}));
    let (path, body) = hold(true);
    city.by(2, &founder).put(&path, body).await.ok(200);
    city.stop_node(3).await;
    waits_for(&city, 1, &founder, "node 3, which does not answer").await;
    city.set_newest_level(3, None);
    city.start_node(3).await;
    let held = level(&city, 3, &founder).await;
    assert_eq!((&held["level"], &held["held"]), (&json!(1), &json!(true)), "{held}");
    let (path, body) = hold(false);
    city.by(1, &founder).put(&path, body).await.ok(200);

    // The level is raised automatically. Afterwards no node can be downgraded.
    until("the level is raised on every node", async || {
        let mut raised = true;
        for node in 1..=3 {
            raised &= level(&city, node, &founder).await["level"] == NEWEST;
        }
        raised.then_some(())
    })
    .await;
    orders += order_everywhere(&city, &kitchen, &ana).await;
    city.stop_node(2).await;
    city.set_newest_level(2, Some(1));
    let refused = city.try_start_node(2).await.unwrap_err();
    let said = format!(
        "the city is at feature level {NEWEST}, but this release only supports levels up to 1"
    );
    assert!(format!("{refused:#}").contains(&said), "{refused:#}");
    city.set_newest_level(2, None);
    city.start_node(2).await;

    let kept = city.by(3, &ana).get("/v1/orders?limit=100").await.ok(200);
    assert_eq!(kept["data"].as_array().unwrap().len(), orders, "every order is there");
    same_state(&city, &founder).await;
    let metrics = city.at(1).get("/metrics").await.text();
    assert!(metrics.contains(&format!("fd_city_level {NEWEST}\n")), "{metrics}");
    assert!(metrics.contains(&format!("fd_supported_level {NEWEST}\n")), "{metrics}");
    city.end().await;
}

/// No node of a new city has run an older release, so there is nothing to go back to.
#[tokio::test(flavor = "multi_thread")]
async fn new_city_starts_at_the_newest_feature_level() {
    let city = TestCity::start_three().await;
    let founder = city.founder().await;
    assert_eq!(level(&city, 1, &founder).await["level"], NEWEST);
    // A repeated request to raise the level changes nothing.
    let path = format!("{LEVEL}/raise");
    let again = until("all nodes answer", async || {
        let answer = city.by(2, &founder).post(&path, json!({"to": NEWEST})).await;
        (answer.status == 200 || answer.code() != Code::FeatureWaits).then_some(answer)
    })
    .await;
    assert_eq!(again.ok(200)["level"], NEWEST);
    assert_eq!(again.header("idempotency-replayed"), Some("true"));
    until("the reason is the release", async || {
        let unknown = city.by(2, &founder).post(&path, json!({"to": NEWEST + 1})).await;
        assert_eq!(unknown.code(), Code::FeatureWaits);
        unknown.text().contains("a release with a higher feature level").then_some(())
    })
    .await;
    city.end().await;
}
