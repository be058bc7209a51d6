//! Tests that people whose encryption key is lost are counted, and get a new one.

use super::backup::{fdnode, make_base, path_of, place};
use super::backup_losses::{
    Customer, VERIFY, backed_up, empty, home, metric, one_node, restore, warnings,
};
use crate::accounts::codes::code;
use crate::city::{TestCity, until};
use crate::people::{PASSWORD, order};
use api::codes::Code;
use reqwest::Method;
use serde_json::{Value, json};
use std::fs;
use std::path::PathBuf;

const LOST: &str = "/v1/admin/cluster/lost-keys";

fn reason() -> Value {
    json!({"reason": "the disks have burnt"})
}

fn key_file(city: &TestCity, node: usize) -> PathBuf {
    city.config(node).node.data_dir.join("vault/keys")
}

async fn counts(city: &TestCity, node: usize, people: u64) {
    until("people without a key are counted", async || {
        (metric(city, node, "fd_people_without_key").await == people).then_some(())
    })
    .await;
    let told = warnings(city, node).await;
    assert_eq!(told.contains(&format!("cannot order: {people}.")), people > 0, "{told}");
}

#[tokio::test(flavor = "multi_thread")]
async fn people_order_again_after_a_restore_without_their_keys() {
    let (place, setup) = place();
    let (mut city, founder) = one_node(&setup).await;
    let kitchen = city.kitchen(&founder, "Ramen Bar").await;
    let ana = Customer::of(&city, &kitchen).await;
    let (bea, gone) = (city.somebody().await, city.somebody().await);
    let card = json!({"method": "card", "token": "tok_visa"});
    city.by(1, &ana.person).post("/v1/me/payment-methods", card.clone()).await.ok(201);
    city.by(1, &gone).delete("/v1/me", json!({"password": PASSWORD})).await.ok(200);
    make_base(&city, 1, &founder).await;
    let desk = city.by(1, &founder);

    // Keys that the backup has are not lost.
    city.stop_all().await;
    fs::remove_file(key_file(&city, 1)).unwrap();
    city.start_all().await;
    assert_eq!(desk.post(LOST, reason()).await.ok(200)["replaced"], 0);
    ana.has_everything(&city).await;

    // Nor are those that come back after the node has searched for them.
    city.stop_all().await;
    let (vault, aside) = (place.path().join("vault"), place.path().join("aside"));
    fs::remove_file(key_file(&city, 1)).unwrap();
    fs::rename(&vault, &aside).unwrap();
    fs::create_dir(&vault).unwrap();
    city.start_all().await;
    counts(&city, 1, 3).await;
    make_base(&city, 1, &founder).await;
    let copied =
        std::process::Command::new("cp").arg("-R").arg(aside.join("keys")).arg(&vault).status();
    assert!(copied.unwrap().success());
    assert_eq!(desk.post(LOST, reason()).await.ok(200)["replaced"], 0);
    ana.has_everything(&city).await;

    city.stop_all().await;
    empty(&place.path().join("vault"));
    restore(&city, &["--without-keys"]).unwrap();
    city.start_all().await;
    counts(&city, 1, 3).await;
    assert_eq!(desk.post(LOST, json!({"reason": " "})).await.code(), Code::FieldInvalid);
    for replaced in [3, 0] {
        let done = desk.post(LOST, reason()).await.ok(200);
        assert_eq!(done, json!({"replaced": replaced, "erased": 0, "left": 0}));
    }
    counts(&city, 1, 0).await;
    let audit = desk.get("/v1/admin/audit/find?command=replace_lost_key").await.text();
    assert_eq!(audit.matches("the disks have burnt").count(), 3, "{audit}");
    desk.post("/v1/admin/cluster/open", json!({})).await.ok(200);

    assert_eq!(city.by(1, &ana.person).get("/v1/me").await.status, 401);
    let own = city.at(1).with(&city.log_in_again(&ana.person).await);
    let me = own.patch("/v1/me", json!({"name": "Ana Sá"})).await.ok(200);
    assert_eq!((&me["name"], &me["contact"]), (&json!("Ana Sá"), &json!(ana.person.login)));
    for (path, body) in [("/v1/me/addresses", home()), ("/v1/me/payment-methods", card)] {
        assert!(own.get(path).await.ok(200).to_string().contains("[]"), "{path}");
        own.post(path, body).await.ok(201);
    }
    let placed = own.post("/v1/order", order(&kitchen, 2)).await.ok(201);
    assert_eq!(own.get(&path_of(&placed)).await.ok(200)["address"]["lines"], "Calle Mayor 1, 2B");
    let staff = city.at(1).with(&city.log_in_again(&kitchen.staff).await);
    for reader in [&own, &staff, &desk] {
        assert_eq!(reader.get(&ana.order).await.ok(200)["address"], Value::Null);
    }
    own.post("/v1/me/export", json!({})).await.ok(200);

    let digits = code(&city, &founder, 1, &bea.login, "log_in").await;
    let typed =
        json!({"login": bea.login.replace("+34", "+34 "), "purpose": "log_in", "code": digits});
    let tokens = city.at(1).post("/v1/otp/verify", typed).await.ok(200);
    let own = city.at(1).with(tokens["access_token"].as_str().unwrap());
    assert_eq!(own.get("/v1/me").await.ok(200)["contact"], bea.login);
    let login = json!({"login": gone.login, "password": PASSWORD});
    assert_eq!(city.at(1).post("/login", login).await.code(), Code::CredentialsWrong);
    make_base(&city, 1, &founder).await;
    backed_up(&city, &founder).await;
    fdnode(city.config(1), &VERIFY).unwrap();
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn key_that_any_node_has_or_has_destroyed_is_not_replaced() {
    let mut city = TestCity::start_three().await;
    let founder = city.founder().await;
    let (kept, gone) = (city.somebody().await, city.somebody().await);
    city.by(3, &gone).get("/v1/me").await.ok(200);
    let two_keys = key_file(&city, 3).metadata().unwrap().len();
    let lost = city.somebody().await;
    city.by(1, &founder).post("/v1/admin/cluster/snapshot", json!({})).await.ok(200);
    city.by(3, &gone).delete("/v1/me", json!({"password": PASSWORD})).await.ok(200);
    city.stop_all().await;

    // A snapshot from before the erasure is left, and a part of the keys of node 3.
    let keys = fs::read(key_file(&city, 3)).unwrap();
    fs::remove_file(key_file(&city, 1)).unwrap();
    let old = city.config(1).node.data_dir.to_str().unwrap();
    let mut new = TestCity::prepare(&Default::default());
    new.fill_from_first();
    fdnode(new.config(1), &["restore", "--from-snapshot", old]).unwrap();
    for node in 1..=3 {
        new.try_start_node(node).await.unwrap();
    }
    for node in 1..=3 {
        counts(&new, node, 3).await;
    }
    new.stop_node(3).await;
    fs::write(key_file(&new, 3), &keys[..two_keys as usize]).unwrap();
    let desk = new.by(1, &founder).at_once();
    until("the silent node is named", async || {
        let refused = desk.request(Method::POST, LOST).json(&reason()).send().await.unwrap();
        assert_eq!(refused.status(), 503);
        refused.text().await.unwrap().contains("node 3 does not answer").then_some(())
    })
    .await;

    new.try_start_node(3).await.unwrap();
    let done = desk.post(LOST, reason()).await.ok(200);
    assert_eq!((&done["replaced"], &done["erased"]), (&json!(1), &json!(1)));
    for node in 1..=3 {
        assert_eq!(new.by(node, &kept).get("/v1/me").await.ok(200)["name"], "Ana");
        counts(&new, node, 0).await;
    }
    let own = new.at(3).with(&new.log_in_again(&lost).await);
    assert_eq!(own.get("/v1/me").await.ok(200)["contact"], lost.login);
    let login = json!({"login": gone.login, "password": PASSWORD});
    assert_eq!(new.at(1).post("/login", login).await.code(), Code::CredentialsWrong);
    new.end().await;
}
