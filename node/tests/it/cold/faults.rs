//! Tests that a move loses nothing when its leader dies, or its place misbehaves.

use super::bucket::{Bucket, Fault};
use super::crowd::Crowd;
use super::{COLD, Shop, folders, move_all, run_ends, start_run};
use crate::city::{CitySetup, PATIENCE, TestCity, until};
use api::codes::Code;
use serde_json::{Value, json};
use std::path::Path;
use std::time::Duration;

/// Last request of an order batch, but for a look at the mark.
const LAST_READ: &str = "GET /history/tables/deliveries/day=2";
/// A request of the ledger, which moves last.
const LEDGER_READ: &str = "GET /history/tables/postings/day=2";

/// Lets a held batch go on, and kills the leader after this many further log entries.
async fn kill_leader(shop: &mut Shop, bucket: &Bucket, entries: u64, next: Fault) -> usize {
    bucket.holds().await;
    let (leader, applied) = (shop.city.leader().await, shop.city.applied());
    if entries > 0 {
        bucket.set(Fault::None);
        shop.city.log(leader).wait_applied(applied + entries, PATIENCE).await.unwrap();
    }
    shop.city.log(leader).halt().await;
    bucket.set(next);
    shop.city.kill_node(leader).await;
    leader
}

#[tokio::test(flavor = "multi_thread")]
async fn leader_that_is_killed_after_each_step_loses_and_doubles_nothing() {
    let (bucket, setup) = Bucket::start().await;
    let mut shop = Shop::open(setup, 3).await;
    Crowd::gather(&shop, [1, 20, 10], 100).await.orders(&shop, 160).await;
    let before = shop.history().await;
    // The steps: chosen, uploaded, read back and recorded, partly moved, and moved without a catalog.
    let steps = [
        (Fault::Holds("PUT /history/tables/orders/day=2"), 0),
        (Fault::Holds(LAST_READ), 0),
        (Fault::Holds("GET /history/tables/payments/day=2"), 1),
        (Fault::Holds("GET /history/tables/order_steps/day=2"), 3),
    ];
    bucket.set(steps[0].0);
    start_run(&shop.desk()).await;
    for (number, (_, entries)) in steps.into_iter().enumerate() {
        let next = steps.get(number + 1).map_or(Fault::Holds(LEDGER_READ), |step| step.0);
        let killed = kill_leader(&mut shop, &bucket, entries, next).await;
        shop.city.start_node(killed).await;
    }
    bucket.holds().await;
    bucket.set(Fault::Holds("PUT /history/catalog"));
    let killed = kill_leader(&mut shop, &bucket, 0, Fault::None).await;
    shop.city.start_node(killed).await;
    let status = run_ends(&shop.desk()).await;
    assert_eq!(status["problem"], Value::Null);
    let stored = ["orders", "papers", "ledger_entries", "pictures"].map(|it| &status["stored"][it]);
    assert_eq!(stored, [160, 160, 320, 16], "{status}");
    assert_eq!(shop.history().await, before);
    shop.fdctl(&["audit", "verify"]).await.unwrap();
    shop.hashes_agree().await;
    shop.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn full_or_lying_place_stops_the_move() {
    let (bucket, setup) = Bucket::start().await;
    let shop = Shop::open(setup, 1).await;
    Crowd::gather(&shop, [1, 20, 10], 100).await.orders(&shop, 100).await;
    let before = shop.history().await;
    for (fault, words) in [
        (Fault::Full, "the bucket is full"),
        (Fault::ChangesByte("PUT /history/pictures"), "is not read back as it was written"),
        (Fault::ChangesByte("PUT /history/tables/payments/day=2"), "is not read back"),
    ] {
        bucket.set(fault);
        let refused = shop.fdctl(&["cold", "run", "--older-than", "0s"]).await.unwrap_err();
        assert!(refused.contains(words) && refused.contains("cold.to"), "{refused}");
        let has_ended =
            async || Some(shop.desk().get(COLD).await.ok(200)).filter(|it| it["running"] == false);
        assert_eq!(until("the run is given up", has_ended).await["stored"]["orders"], 0);
        assert!(shop.fdctl(&["doctor"]).await.unwrap_err().contains("cannot be moved"));
    }
    bucket.set(Fault::None);
    assert_eq!(move_all(&shop.desk()).await["stored"]["orders"], 100);
    assert_eq!(shop.history().await, before);
    shop.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn rest_of_a_batch_that_has_lost_a_file_is_written_again() {
    // A batch moves within milliseconds, so on a busy machine the kill can miss it.
    for _ in 0..5 {
        let (bucket, setup) = Bucket::start().await;
        let mut shop = Shop::open(setup, 1).await;
        Crowd::gather(&shop, [1, 20, 10], 100).await.orders(&shop, 100).await;
        let before = shop.history().await;
        bucket.set(Fault::Holds(LAST_READ));
        start_run(&shop.desk()).await;
        kill_leader(&mut shop, &bucket, 2, Fault::None).await;
        let known = bucket.paths().into_iter().filter(|path| !path.contains("/order_lines/day=2"));
        bucket.lose_all_but(&Vec::from_iter(known));
        shop.city.start_node(1).await;
        let status = run_ends(&shop.desk()).await;
        assert_eq!((&status["problem"], &status["waiting"]), (&Value::Null, &json!(0)));
        assert_eq!(shop.history().await, before);
        shop.city.end().await;
        if status["stored"]["orders"].as_u64() > Some(100) {
            return;
        }
    }
    panic!("the rest has never moved again");
}

#[tokio::test(flavor = "multi_thread")]
async fn nothing_moves_without_a_place_or_to_a_folder_of_one_node_or_of_another_city() {
    let mut shop = Shop::open(CitySetup::default(), 3).await;
    shop.deliver(&shop.ana, "a", &shop.order_body()).await;
    assert_eq!(shop.desk().post(&format!("{COLD}/run"), json!({})).await.code(), Code::ColdOff);
    assert!(shop.fdctl(&["cold", "status"]).await.unwrap_err().contains("cold.to"));
    let (places, setup) = folders();
    shop.city.stop_all().await;
    shop.city.configure(|config| {
        let own = places.path().join(config.node.id.to_string());
        std::fs::create_dir(&own).unwrap();
        config.cold.place.to = Some(own.display().to_string());
    });
    shop.city.start_all().await;
    start_run(&shop.desk()).await;
    let status = run_ends(&shop.desk()).await;
    assert!(
        status["problem"].to_string().contains("a folder must be one that they share"),
        "{status}"
    );
    assert_eq!(status["bytes"], 0);

    let mut other = Shop::open(setup, 1).await;
    move_all(&other.desk()).await;
    other.city.stop_all().await;
    shop.city.stop_all().await;
    shop.city.configure(|config| {
        config.cold = other.city.config(1).cold.clone();
        config.secrets.cold_keys = vec![cluster_config::KeySource::File(places.path().join("key"))];
    });
    std::fs::write(places.path().join("key"), "B".repeat(42) + "A=").unwrap();
    shop.city.start_all().await;
    start_run(&shop.desk()).await;
    let status = run_ends(&shop.desk()).await;
    assert!(status["problem"].to_string().contains("belongs to another city"), "{status}");
    assert_eq!(status["bytes"], 0);
    shop.city.end().await;
}

/// Restarts the city with these cold keys. Each letter stands for one key, and names its file.
async fn restart_with_keys(shop: &mut Shop, dir: &Path, letters: &str) {
    let mut keys = Vec::new();
    for letter in letters.chars().map(String::from) {
        std::fs::write(dir.join(&letter), letter.repeat(42) + "A=").unwrap();
        keys.push(cluster_config::KeySource::File(dir.join(&letter)));
    }
    shop.city.stop_all().await;
    shop.city.configure(|config| config.secrets.cold_keys.clone_from(&keys));
    shop.city.start_all().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn old_key_can_be_removed_once_the_full_check_says_that_no_file_needs_it() {
    let (places, _) = folders();
    let mut shop = Shop::open(CitySetup::default(), 1).await;
    let (dir, verify) = (places.path(), ["cold", "verify", "--full"]);
    shop.city.configure(|config| config.cold.place.to = Some(dir.join("to").display().to_string()));
    restart_with_keys(&mut shop, dir, "B").await;
    // This only marks the place, since nothing is due.
    shop.fdctl(&["cold", "run"]).await.unwrap();

    restart_with_keys(&mut shop, dir, "CB").await;
    move_all(&shop.desk()).await;
    let said = shop.fdctl(&verify).await.unwrap();
    assert!(said.contains("/B, which is not the first: no file needs it"), "{said}");

    restart_with_keys(&mut shop, dir, "DC").await;
    move_all(&shop.desk()).await;
    let said = shop.fdctl(&verify).await.unwrap();
    assert!(said.contains("/C, which is not the first: keep it"), "{said}");

    restart_with_keys(&mut shop, dir, "D").await;
    let refused = shop.fdctl(&verify).await.unwrap_err();
    assert!(refused.contains("sealed/") && refused.contains("secrets.cold_keys"), "{refused}");
    shop.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn leader_with_an_age_of_its_own_deletes_no_picture() {
    let tables = "[pictures]\nkeep_private_days = 200\n".to_owned();
    let setup = CitySetup { tables, ..CitySetup::default() };
    let mut shop = Shop::open(setup.clone(), 3).await;
    let id = shop.deliver(&shop.ana, "a", &shop.order_body()).await;
    shop.city.stop_all().await;
    shop.city.configure(|config| config.pictures.keep_private_days = Some(config.node.id as u32));
    setup.clock.forward(Duration::from_secs(5 * 86_400));
    shop.city.start_all().await;
    let status = async || shop.desk().get(COLD).await.ok(200)["problem"].as_str().map(String::from);
    assert!(until("the leader gives up", status).await.contains("do not agree"));
    assert_eq!(shop.desk().get(&format!("/v1/order/{id}/proof/photo")).await.status, 200);
    shop.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn node_does_not_start_with_one_folder_under_two_names() {
    let (places, mut setup) = folders();
    std::os::unix::fs::symlink(places.path().join("to"), places.path().join("link")).unwrap();
    setup.tables += &format!("copy = {{ to = {:?} }}\n", places.path().join("link"));
    let refused = TestCity::prepare(&setup).only_first().try_start_node(1).await.unwrap_err();
    assert!(format!("{refused:#}").contains("cold.to and cold.copy share a folder"), "{refused:#}");
}
