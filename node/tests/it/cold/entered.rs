//! Tests backup and cold storage whose places are entered in the desk.

use super::{COLD, Shop, files_in, history, move_all};
use crate::city::{CitySetup, TestCity, until};
use crate::cluster::backup::{BACKUP, fdnode, shipped};
use crate::cluster::buckets::store;
use crate::http::{Api, HttpResponse};
use api::codes::Code;
use axum::extract::Request;
use axum::http::{HeaderValue, Method, StatusCode};
use axum::middleware::{Next, from_fn};
use axum::response::IntoResponse;
use serde_json::{Value, json};
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, SystemTime};
use tempfile::TempDir;
use tokio::sync::watch;

const SERVICES: &str = "/v1/admin/services";

fn allowed_folder() -> (TempDir, CitySetup) {
    let dir = tempfile::tempdir().unwrap();
    let tables = format!("[setup]\nfolders = {:?}\n[backup]\nevery_s = 1\n", dir.path());
    (dir, CitySetup { tables, ..CitySetup::default() })
}

fn folder(name: &str) -> Value {
    json!({"place": {"to": name}})
}

async fn enter(desk: &Api, service: &str, body: Value) -> HttpResponse {
    desk.put(&format!("{SERVICES}/{service}"), body).await
}

#[track_caller]
fn says(answer: &HttpResponse, is_accepted: bool, words: &str) {
    let text = answer.text();
    assert!((answer.status == 200) == is_accepted && text.contains(words), "{text}");
}

async fn backup_shows(desk: &Api, words: &str) {
    until(words, async || desk.get(BACKUP).await.text().contains(words).then_some(())).await;
}

async fn backup_works(desk: &Api) {
    until("the backup works", async || {
        let status = desk.get(BACKUP).await.ok(200);
        let has_all = status["base"].is_u64() && status["keys_at"].is_string();
        (has_all && status["problem"].is_null()).then_some(())
    })
    .await;
}

/// Writes an old file that nothing needs.
fn leftover(path: PathBuf) -> PathBuf {
    let long_ago = SystemTime::now() - Duration::from_secs(90 * 86_400);
    File::create(&path).unwrap().set_modified(long_ago).unwrap();
    path
}

/// Starts a bucket that knows one access key at a time and deletes nothing. Returns its address.
async fn bucket(key: watch::Receiver<&'static str>) -> String {
    let gate = move |mut request: Request, next: Next| {
        let ours = HeaderValue::from_static("Credential=ours/");
        let signed = request.headers_mut().insert("authorization", ours).unwrap();
        let is_known = signed.to_str().unwrap().contains(&format!("={}/", *key.borrow()));
        async move {
            if is_known && [Method::GET, Method::HEAD, Method::PUT].contains(request.method()) {
                return next.run(request).await;
            }
            let why = "<Error><Code>AccessDenied</Code><Message>Not you</Message></Error>";
            (StatusCode::FORBIDDEN, why).into_response()
        }
    };
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let endpoint = format!("http://{}", listener.local_addr().unwrap());
    let routes = axum::Router::new().fallback(store).with_state(Arc::default());
    let routes = routes.layer(from_fn(gate));
    tokio::spawn(async { axum::serve(listener, routes).await });
    endpoint
}

#[tokio::test(flavor = "multi_thread")]
async fn three_nodes_follow_a_new_backup_new_credentials_a_new_place_and_its_removal() {
    let ((dir, setup), (key, known)) = (allowed_folder(), watch::channel("first"));
    let (city, endpoint) = (TestCity::start_as(&setup.on_three_nodes()).await, bucket(known).await);
    let founder = city.founder().await;
    let desks = [1, 2, 3].map(|node| city.by(node, &founder));
    let with_key = |id: &str| {
        json!({"old_versions_expire": id == "second",
            "place": {"to": "s3://locked", "endpoint": endpoint, "access_key_id": id,
            "secret_access_key": "planted-secret"}})
    };
    says(&enter(&desks[0], "backup", with_key("wrong")).await, false, "Not you (AccessDenied)");
    for id in ["first", "second"] {
        key.send_replace(id);
        let answer = enter(&desks[0], "backup", with_key(id)).await;
        says(&answer, true, "may not delete");
        assert_eq!(answer.text().contains("old versions"), id == "first");
        city.somebody().await;
        shipped(&city, &founder, city.applied()).await;
        for desk in &desks {
            backup_works(desk).await;
        }
    }
    until("the leader warns", async || {
        let status = desks[city.leading()? - 1].get(BACKUP).await;
        status.text().contains("may not delete").then_some(())
    })
    .await;
    let saved = city.dir().join("node-3.places");
    assert!(!String::from_utf8_lossy(&fs::read(&saved).unwrap()).contains("planted"));
    fdnode(city.config(1), &["backup", "verify", "--full"]).unwrap();

    says(&enter(&desks[1], "backup", folder("near")).await, true, "no protection");
    for desk in &desks {
        backup_shows(desk, "no protection").await;
        backup_works(desk).await;
    }
    assert_eq!(fs::read_dir(dir.path().join("near-keys/keys")).unwrap().count(), 3);
    desks[2].delete(&format!("{SERVICES}/backup"), json!({})).await.ok(200);
    for desk in &desks {
        backup_shows(desk, "\"configured\":false").await;
    }
    until("the saved places are deleted", async || (!saved.exists()).then_some(())).await;
    city.end().await;

    // A city of the same name has other keys.
    let files = vec![("key", "E".repeat(43) + "=")];
    let other = TestCity::start_as(&CitySetup { files, ..setup }).await;
    let (desk, before) =
        (other.by(1, &other.founder().await), fs::read(dir.path().join("near/city")));
    for service in ["backup", "cold"] {
        says(&enter(&desk, service, folder("near")).await, false, "another city");
    }
    assert_eq!(fs::read(dir.path().join("near/city")).unwrap(), before.unwrap());
    other.end().await;
}

/// Moves all records to the folder `old`, and then cold storage to `new`.
async fn move_cold_storage(shop: &Shop, dir: &Path) {
    let desk = shop.desk();
    says(&enter(&desk, "cold", folder("old")).await, true, "no protection");
    assert_eq!(move_all(&desk).await["stored"]["orders"], 1);
    says(&desk.delete(&format!("{SERVICES}/cold"), json!({})).await, false, "cannot be removed");
    says(&enter(&desk, "cold", folder("new")).await, false, "the new place lacks");
    enter(&desk, "cold", json!({"place": {"to": "old"}, "copy": {"to": "new"}})).await.ok(200);
    until("the new place is filled", async || dir.join("new/city").exists().then_some(())).await;
    let file = files_in(&dir.join("new/sealed")).remove(0);
    fs::rename(&file, dir.join("away")).unwrap();
    says(&enter(&desk, "cold", folder("new")).await, false, "is missing");
    fs::rename(dir.join("away"), &file).unwrap();
    enter(&desk, "cold", folder("new")).await.ok(200);
    fs::rename(dir.join("old"), dir.join("gone")).unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn entered_places_are_guarded_pruned_and_only_read_by_a_restored_city_until_it_opens() {
    let (dir, setup) = allowed_folder();
    let (mut shop, dir) = (Shop::open(setup.clone(), 1).await, dir.path());
    let id = shop.deliver(&shop.ana, "a", &shop.order_body()).await;
    let whole = shop.history().await;
    move_cold_storage(&shop, dir).await;
    enter(&shop.desk(), "backup", folder("backup")).await.ok(200);
    backup_works(&shop.desk()).await;
    says(&enter(&shop.desk(), "cold", folder("backup")).await, false, "a folder of its own");
    assert_eq!(shop.desk().get(&format!("/v1/order/{id}/proof/photo")).await.status, 200);
    shipped(&shop.city, &shop.founder, shop.city.applied()).await;
    shop.city.stop_all().await;
    for command in ["drill", "prune"] {
        fdnode(shop.city.config(1), &["backup", command]).unwrap();
    }
    let other_key = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&other_key, "B".repeat(42) + "A=").unwrap();
    let mut mistaken = shop.city.config(1).clone();
    mistaken.secrets.city_key = cluster_config::KeySource::File(other_key.path().to_owned());
    let refused = fdnode(&mistaken, &["backup", "drill"]).unwrap_err();
    assert!(refused.contains("secrets.city_key is not the key of this city"), "{refused}");

    shop.city.lose_everything();
    shop.city.try_start_node(1).await.unwrap();
    until("the empty node founds no city", async || {
        shop.city.at(1).try_get("/ready").await?.text().contains("node-1.places").then_some(())
    })
    .await;
    shop.city.stop_all().await;
    shop.city.lose_everything();
    let old = ["backup/files/old", "new/sealed/old"].map(|name| leftover(dir.join(name)));
    let before = files_in(dir);
    fdnode(shop.city.config(1), &["restore"]).unwrap();
    shop.city.start_all().await;
    shop.founder = shop.city.founder().await;
    let (desk, config) = (shop.desk(), shop.city.file(1).display().to_string());
    assert_eq!(history(&desk).await, whole);
    let refused = shop.fdctl(&["backup", "create"]).await.unwrap_err();
    assert!(refused.contains("until this restored city is opened"), "{refused}");
    assert_eq!(desk.post(&format!("{COLD}/run"), json!({})).await.code(), Code::CityClosed);
    let prune = ["cold", "prune", "--config", &config];
    assert!(shop.fdctl(&prune).await.unwrap_err().contains("the city is closed"));
    assert_eq!(files_in(dir), before);

    desk.post("/v1/admin/cluster/open", json!({})).await.ok(200);
    backup_works(&desk).await;
    assert!(dir.join(format!("backup/{}/open", shop.city.log(1).incarnation())).exists());
    shop.fdctl(&prune).await.unwrap();
    for hours in [0, 25] {
        setup.clock.forward(Duration::from_secs(hours * 3_600));
        until("the backup prunes itself", async || {
            shop.city.run_rounds().await;
            (!old[0].exists()).then_some(())
        })
        .await;
        leftover(old[0].clone());
    }
    shop.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn no_record_leaves_the_backup_without_two_places_of_which_one_is_elsewhere() {
    let (_dir, setup) = allowed_folder();
    let (_key, known) = watch::channel("first");
    let shop = Shop::open(setup, 1).await;
    let desk = shop.desk();
    shop.deliver(&shop.ana, "a", &shop.order_body()).await;
    enter(&desk, "backup", folder("backup")).await.ok(200);
    let near = json!({"to": "near"});
    let far = json!({"to": "s3://fd-backup", "endpoint": bucket(known).await,
        "access_key_id": "first", "secret_access_key": "a"});
    for places in [json!({"place": far}), json!({"place": near, "copy": {"to": "beside"}})] {
        says(&enter(&desk, "cold", places).await, true, "no record moves");
        super::start_run(&desk).await;
        let status = until("the run has ended", async || {
            Some(desk.get(COLD).await.ok(200)).filter(|it| it["running"] == false)
        })
        .await;
        assert!(status["problem"].to_string().contains("enter a second place"), "{status}");
        assert_eq!(status["bytes"], 0);
    }
    let answer = enter(&desk, "cold", json!({"place": near, "copy": far})).await;
    assert!(!answer.text().contains("no record moves"), "{}", answer.text());
    assert_eq!(move_all(&desk).await["stored"]["orders"], 1);
    shop.city.end().await;
}
