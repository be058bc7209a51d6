//! Tests that a node with the secrets of another city does not accept requests. Nobody could log in
//! there.

use crate::city::{CitySetup, PATIENCE, TestCity, until};
use cluster_config::{Cluster, KeySource, Secrets};
use node::node::Node;
use raft::WallClock;
use serde_json::json;

/// Returns a secret key that does not belong to the city.
fn other_key(city: &TestCity) -> KeySource {
    KeySource::File(city.dir().join("other"))
}

fn setup() -> CitySetup {
    CitySetup { files: vec![("other", "B".repeat(42) + "E=")], ..CitySetup::default() }
}

/// Reason why a node is not ready, as `/ready` names it in `missing`. `None` if the node is ready.
async fn missing(city: &TestCity, node: usize) -> Option<String> {
    let answer = city.at(node).try_get("/ready").await?;
    (answer.status == 503).then(|| answer.json()["missing"].to_string())
}

#[tokio::test(flavor = "multi_thread")]
async fn node_with_wrong_secrets_does_not_start_or_is_not_ready() {
    let mut city = TestCity::start_as(&setup().on_three_nodes()).await;
    let ana = city.somebody().await;
    let other = other_key(&city);
    let good = city.config(2).secrets.clone();
    city.stop_node(2).await;

    let wrong: [(&str, Secrets); 2] = [
        (
            "secrets.city_key is not the key of this city",
            Secrets { city_key: other.clone(), ..good.clone() },
        ),
        (
            "secrets.vault_keys does not contain the key",
            Secrets { vault_keys: vec![other.clone()], ..good.clone() },
        ),
    ];
    for (why, secrets) in wrong {
        city.set_secrets(2, |it| *it = secrets);
        let refused = format!("{:#}", city.try_start_node(2).await.unwrap_err());
        assert!(refused.contains(why), "{refused}");
    }

    // The stored data does not contain the keys that sign tokens, so the node compares them with
    // the other nodes.
    city.set_secrets(2, |it| *it = Secrets { token_keys: vec![other], ..good.clone() });
    city.try_start_node(2).await.unwrap();
    until("node 2 is not ready", async || {
        missing(&city, 2).await.filter(|why| why.contains("secrets.token_keys"))
    })
    .await;
    assert_eq!(missing(&city, 1).await, None, "the majority is right");
    city.stop_node(2).await;

    city.set_secrets(2, |it| *it = good);
    city.start_node(2).await;
    assert_eq!(city.by(2, &ana).get("/v1/me").await.ok(200)["name"], "Ana");
    city.end().await;
}

/// A new node has no data yet to check its secrets with when it starts.
#[tokio::test(flavor = "multi_thread")]
async fn new_node_detects_wrong_secrets_when_it_joins_the_city() {
    let city = TestCity::start_as(&setup().on_three_nodes()).await;
    let founder = city.founder().await;
    let mut config = city.config(3).clone();
    // The next ports are also reserved for this city.
    let [http, raft] = [1, 2].map(|more| {
        let mut at = city.config(3).node.raft_listen;
        at.set_port(at.port() + more);
        at
    });
    config.node.id = 4;
    config.node.data_dir = city.dir().join("node-4");
    (config.node.http_listen, config.node.http_advertise) = (http, http.to_string());
    (config.node.raft_listen, config.node.raft_advertise) = (raft, raft.to_string());
    config.cluster = Cluster { bootstrap: false, members: Vec::new() };
    let right = config.clone();
    config.secrets.city_key = other_key(&city);
    let fourth = Node::start_by(config, WallClock::default()).await.unwrap();
    let member = json!({"id": 4, "raft_addr": raft.to_string(), "http_addr": http.to_string()});
    // Adding the node can succeed or fail, depending on whether it detects the mistake first.
    let adding = city.by(1, &founder);
    let adding = adding.post("/v1/admin/cluster/nodes", member);
    let (_, why) = tokio::join!(adding, tokio::time::timeout(PATIENCE, fourth.failed()));
    let why = why.expect("it stops");
    assert!(why.contains("secrets.city_key is not the key of this city"), "{why}");
    fourth.stop().await;

    let start = async || Node::start_by(right.clone(), WallClock::default()).await.ok();
    let fourth = until("the corrected key is enough", start).await;
    let member = json!({"id": 4, "raft_addr": raft.to_string(), "http_addr": http.to_string()});
    until("the node is added", async || {
        let added = city.by(1, &founder).post("/v1/admin/cluster/nodes", member.clone()).await;
        (added.status == 200).then_some(())
    })
    .await;
    fourth.stop().await;
    city.end().await;
}

/// The program `fdctl` sends an operator's token only to nodes that its user has named. So one node
/// must also return the status of the others.
#[tokio::test(flavor = "multi_thread")]
async fn every_node_returns_the_status_of_the_other_nodes() {
    let city = TestCity::start_three().await;
    let founder = city.founder().await;
    let leader = city.leader().await;
    let follower = leader % 3 + 1;
    let by = city.by(follower, &founder);
    let seen = by.get(&format!("/v1/admin/cluster?node={leader}")).await.ok(200);
    assert_eq!((&seen["node_id"], &seen["role"]), (&json!(leader), &json!("leader")));
    assert!(seen["members"][0]["lag"].is_u64(), "{seen}");
    for node in 1..=3 {
        let hash = by.get(&format!("/v1/admin/cluster/hash?node={node}")).await.ok(200);
        assert_eq!(hash["node_id"], node);
    }
    let nobody = by.get("/v1/admin/cluster?node=9").await;
    assert_eq!(nobody.code(), api::codes::Code::NodeUnknown);
    let stranger = city.somebody().await;
    let refused = city.by(1, &stranger).get("/v1/admin/cluster?node=2").await;
    assert_eq!(refused.code(), api::codes::Code::Forbidden);
    city.end().await;
}
