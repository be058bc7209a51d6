//! Tests that restores and repairs give exactly the right data.

use crate::accounts::vault::{holding, is_in_clear_nowhere, somebody_with_words};
use crate::city::{TestCity, until};
use crate::cluster::backup::{BACKUP, fdnode, make_base, path_of, place, shipped};
use crate::people::{PASSWORD, TestPerson, order};
use crate::receiver::Receiver;
use api::codes::Code;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fs;
use std::hash::{BuildHasher, RandomState};
use std::path::PathBuf;
use std::process::Command;

#[tokio::test(flavor = "multi_thread")]
async fn restore_to_a_random_log_entry_gives_the_state_hash_that_a_node_had_at_that_entry() {
    let (place, setup) = place();
    let mut city = TestCity::start_as(&setup.on_three_nodes()).await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Ramen Bar").await;
    make_base(&city, 1, &founder).await;
    let people = [city.somebody().await, city.somebody().await, city.somebody().await];
    let mut hashes = BTreeMap::new();
    for (n, person) in people.iter().cycle().take(24).enumerate() {
        // Some may be refused, and the entries of their payments follow in the background.
        drop(city.by(n % 3 + 1, person).post("/v1/order", order(&kitchen, 1)).await);
        let seen = until("no other test computes a hash", async || {
            let seen = city.by(n % 3 + 1, &founder).get("/v1/admin/cluster/hash").await;
            (seen.status == 200).then(|| seen.json())
        });
        let seen = seen.await;
        hashes.insert(seen["applied"].as_u64().unwrap(), seen["hash"].as_str().unwrap().to_owned());
        if n == 12 {
            make_base(&city, 2, &founder).await;
        }
    }
    shipped(&city, &founder, *hashes.keys().next_back().unwrap()).await;
    city.stop_all().await;

    let (mut hashes, random) = (Vec::from_iter(hashes), RandomState::new());
    hashes.sort_by_key(|(index, _)| random.hash_one(index));
    for (index, hash) in &hashes[..10] {
        let (to, index) = (place.path().join(format!("at-{index}")), index.to_string());
        let words = ["restore", "--index", &index, "--to", to.to_str().unwrap()];
        let told = fdnode(city.config(1), &words).unwrap();
        assert!(told.contains(&format!("at that entry was {hash}.")), "entry {index}: {told}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn restore_to_a_time_has_the_orders_up_to_that_time() {
    let (_place, setup) = place();
    let mut city = TestCity::start_as(&setup.on_three_nodes()).await;
    let founder = city.founder().await;
    let (kitchen, ana) = (city.kitchen(&founder, "Ramen Bar").await, city.somebody().await);
    make_base(&city, 1, &founder).await;
    let first = city.by(2, &ana).post("/v1/order", order(&kitchen, 1)).await.ok(201);
    make_base(&city, 2, &founder).await; // too new for this restore
    let second = city.by(3, &ana).post("/v1/order", order(&kitchen, 2)).await;
    shipped(&city, &founder, second.index()).await;
    city.stop_all().await;
    city.lose_everything();

    let too_early = fdnode(city.config(1), &["restore", "--at", "2001-01-01T00:00:00Z"]);
    assert!(too_early.unwrap_err().contains("does not go back so far"));
    fdnode(city.config(1), &["restore", "--at", first["placed_at"].as_str().unwrap()]).unwrap();
    city.start_all().await;
    let by_founder = city.by(2, &city.founder().await);
    by_founder.get(&path_of(&first)).await.ok(200);
    assert_eq!(by_founder.get(&path_of(&second.ok(201))).await.code(), Code::OrderUnknown);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn restored_city_calls_no_webhook_until_it_is_opened() {
    let (_place, mut setup) = place();
    setup.tables += "[webhooks]\nplain_on_loopback = true\n";
    let (mut city, receiver) =
        (TestCity::start_as(&setup.on_three_nodes()).await, Receiver::start().await);
    let (founder, eve) = (city.founder().await, city.somebody().await);
    make_base(&city, 1, &founder).await;
    let hook = json!({"url": receiver.url("/bans"), "types": ["account.banned"]});
    let made = city.by(1, &founder).post("/v1/webhooks", hook).await;
    made.ok(201);
    shipped(&city, &founder, made.index()).await;
    city.stop_all().await;
    city.lose_everything();

    fdnode(city.config(1), &["restore"]).unwrap();
    city.start_all().await;
    let founder = city.founder().await;
    let ban = json!({"account_id": eve.account_id, "reason": "fraud"});
    city.by(2, &founder).post("/v1/admin/bans", ban).await.ok(200);
    // Gives the leader time: an open city would call within milliseconds.
    make_base(&city, 3, &founder).await;
    assert_eq!(receiver.got().len(), 0);
    city.by(2, &founder).post("/v1/admin/cluster/open", json!({})).await.ok(200);
    assert!(receiver.has(1).await[0].body.contains(&eve.account_id));
    city.end().await;
}

/// Waits until a node has backed up all personal encryption keys that it has now.
pub(crate) async fn keys_backed_up(city: &TestCity, node: usize, founder: &TestPerson) {
    let time = async || city.by(node, founder).get(BACKUP).await.ok(200)["keys_at"].clone();
    // The first upload may have begun earlier.
    for _ in 0..2 {
        let before = time().await;
        until("keys are backed up", async || (time().await != before).then_some(())).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn restore_to_a_time_before_an_erasure_does_not_bring_the_person_back() {
    let (place, setup) = place();
    let mut city = TestCity::start_as(&setup.on_three_nodes()).await;
    let founder = city.founder().await;
    let leaving = somebody_with_words(&city, &founder).await;
    let (kitchen, ana) = (city.kitchen(&founder, "Sushi Bar").await, city.somebody().await);
    let stays = city.by(2, &ana).post("/v1/order", order(&kitchen, 1)).await.ok(201);
    let then = make_base(&city, 2, &founder).await; // her order is open
    keys_backed_up(&city, 2, &founder).await;
    let (own, cancel) =
        (city.at(1).with(&leaving.token), json!({"reason": "customer_changed_mind"}));
    own.post(&format!("{}/cancel", leaving.order), cancel).await.ok(200);
    let left = own.delete("/v1/me", json!({"password": PASSWORD})).await.ok(200);
    shipped(&city, &founder, left["index"].as_u64().unwrap()).await;
    city.stop_all().await;
    city.lose_everything();

    fdnode(city.config(1), &["restore", "--index", &then.to_string()]).unwrap();
    city.start_all().await;
    let founder = city.founder().await;
    for node in 1..=3 {
        let (by_founder, other) = (city.by(node, &founder), path_of(&stays));
        assert_eq!(by_founder.get(&other).await.ok(200)["address"]["lines"], "Calle Mayor 1, 2B");
        let order = by_founder.get(&leaving.order).await.ok(200);
        assert_eq!((&order["address"], &order["note"]), (&Value::Null, &Value::Null), "{order}");
        let found = by_founder.get("/v1/admin/accounts?q=quetzalina@canary.example").await;
        assert!(!found.ok(200).to_string().contains(&leaving.id), "node {node}");
        assert_eq!(city.at(node).with(&leaving.token).get("/v1/me").await.status, 401);
    }
    until("no node has her key", async || {
        holding(city.dir(), &leaving.key).is_empty().then_some(())
    })
    .await;
    city.stop_all().await;
    is_in_clear_nowhere(city.dir());
    is_in_clear_nowhere(place.path());
}

#[tokio::test(flavor = "multi_thread")]
async fn city_is_restored_from_the_newest_intact_snapshot_if_log_and_state_are_lost() {
    let mut city = TestCity::start_three().await;
    let founder = city.founder().await;
    let (kitchen, ana) = (city.kitchen(&founder, "Ramen Bar").await, city.somebody().await);
    let mut orders = Vec::new();
    for count in 1..=3 {
        orders.push(path_of(
            &city.by(2, &ana).post("/v1/order", order(&kitchen, count)).await.ok(201),
        ));
        if count < 3 {
            city.by(2, &founder).post("/v1/admin/cluster/snapshot", json!({})).await.ok(200);
        }
    }
    city.stop_all().await;
    let old = city.config(2).node.data_dir.clone();
    fs::remove_dir_all(old.join("raft-log")).unwrap();
    fs::remove_file(old.join("CURRENT_STATE")).unwrap();
    let from = ["restore", "--from-snapshot", old.to_str().unwrap()];

    let mut new = TestCity::prepare(&crate::city::CitySetup::default());
    new.fill_from_first();
    let mut other = new.config(1).clone();
    other.city.number += 1;
    assert!(fdnode(&other, &from).unwrap_err().contains("but the configuration is that of"));
    let newest = fdnode(new.config(1), &from).unwrap();
    new.start_all().await;
    let founder = new.founder().await;
    for node in 1..=3 {
        let found = new.by(node, &founder).get(&orders[1]).await.ok(200);
        assert_eq!(found["address"]["lines"], "Calle Mayor 1, 2B", "node {node} has the keys");
    }
    assert_eq!(new.by(1, &founder).get(&orders[2]).await.code(), Code::OrderUnknown);
    assert_eq!(
        new.by(1, &ana).post("/v1/order", order(&kitchen, 4)).await.code(),
        Code::CityClosed
    );
    new.by(2, &founder).post("/v1/admin/cluster/open", json!({})).await.ok(200);
    new.by(3, &ana).post("/v1/order", order(&kitchen, 4)).await.ok(201);
    new.stop_all().await;

    // A damaged snapshot is passed over.
    let folders = fs::read_dir(&old).unwrap().map(|entry| entry.unwrap().path());
    let mut snapshots: Vec<PathBuf> =
        folders.filter(|it| it.join("SNAPSHOT.pb").exists()).collect();
    snapshots.sort();
    let damage = |snapshot: &PathBuf| {
        let file = snapshot.join("CURRENT");
        fs::write(&file, fs::read(&file).unwrap().to_ascii_lowercase()).unwrap();
        fs::remove_dir_all(&new.config(1).node.data_dir).unwrap();
        fdnode(new.config(1), &from)
    };
    let entry = |told: &str| -> u64 {
        told.split_once("after entry ").unwrap().1.split('.').next().unwrap().parse().unwrap()
    };
    assert!(entry(&damage(&snapshots[1]).unwrap()) < entry(&newest));
    assert!(damage(&snapshots[0]).unwrap_err().contains("there is no intact snapshot"));
}

#[tokio::test(flavor = "multi_thread")]
async fn node_with_wrong_data_is_repaired_once_and_exits_with_code_78_if_it_recurs() {
    let mut city = TestCity::start_three().await;
    let founder = city.founder().await;
    let (kitchen, ana) = (city.kitchen(&founder, "Ramen Bar").await, city.somebody().await);
    city.stop_node(3).await;
    let dir = city.config(3).node.data_dir.clone();
    let mark = |at_ms: u64| {
        let text =
            format!("fd-differs 1\ntime {at_ms}\nnodes 1 2\nin the data after log entry 3\n");
        fs::write(dir.join("differs"), text).unwrap();
    };
    mark(5_000);
    fs::create_dir(dir.join("evidence")).unwrap();
    city.start_node(3).await;
    let index = city.by(3, &ana).post("/v1/order", order(&kitchen, 1)).await.index();
    let health = until("the order is compared", async || {
        let health = city.at(3).get("/ready").await.json();
        (health["confirmed"].as_u64() >= Some(index)).then_some(health)
    });
    let warnings = health.await["warnings"].to_string();
    assert!(warnings.contains("its data was replaced"), "{warnings}");
    let metrics = city.at(3).get("/metrics").await;
    assert!(metrics.text().contains("\nfd_replica_repaired_timestamp_seconds 5\n"));

    city.stop_node(3).await;
    mark(6_000);
    let mut fdnode = Command::new(env!("CARGO_BIN_EXE_fdnode"));
    let ended = fdnode.arg("--config").arg(city.file(3)).output().unwrap();
    let said = String::from_utf8_lossy(&ended.stderr);
    assert_eq!(ended.status.code(), Some(78), "{said}");
    assert!(said.contains("second time within a week"), "{said}");
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn wiped_nodes_do_not_create_a_new_city_while_a_backup_of_data_or_keys_exists() {
    let (place, setup) = place();
    let mut city = TestCity::start_as(&setup.on_three_nodes()).await;
    let founder = city.founder().await;
    let index = make_base(&city, 1, &founder).await;
    shipped(&city, &founder, index).await;
    keys_backed_up(&city, 1, &founder).await;
    city.stop_all().await;
    let mut stays_empty = async || {
        for node in 1..=3 {
            fs::remove_dir_all(&city.config(node).node.data_dir).unwrap();
            city.try_start_node(node).await.unwrap();
        }
        let health = until("node 1 has looked at the backup", async || {
            let health = city.at(1).get("/ready").await.json();
            health["missing"].to_string().contains("but the backup has a city").then_some(health)
        });
        assert_eq!(health.await["leader_id"], Value::Null);
        city.stop_all().await;
    };
    stays_empty().await;
    let (backup, aside) = (place.path().join("backup"), place.path().join("aside"));
    fs::rename(&backup, &aside).unwrap();
    fs::create_dir(&backup).unwrap();
    stays_empty().await;
    fs::rename(&aside, &backup).unwrap();

    city.lose_everything();
    fdnode(city.config(1), &["restore"]).unwrap();
    city.start_all().await;
    assert_eq!(city.founder().await.account_id, founder.account_id);
}
