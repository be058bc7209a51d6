//! Tests the recovery file: its download, its proof, and a restore from it on an empty machine.

use super::process::ServedNode;
use crate::city::{CitySetup, TestCity, until};
use crate::http::{Api, HttpResponse, send};
use crate::people::{DOOR, PASSWORD, menu, point, profile};
use api::codes::Code;
use api::setup::recovery::{PASSPHRASE_LINE, RecoveryDownload};
use domain::ids::{CityNumber, RestaurantId};
use reqwest::Method;
use serde_json::{Value, json};
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::time::Duration;

const STATUS: &str = "/v1/admin/recovery";
const FILE: &str = "/v1/admin/recovery/file";
pub(super) const BACKUP: &str = "/v1/admin/services/backup";

/// Returns the line with the passphrase, followed by the file.
pub(crate) async fn download(desk: &Api) -> String {
    let answer = desk.post(FILE, json!({})).await;
    assert_eq!(answer.header("cache-control"), Some("no-store"));
    let RecoveryDownload { text, passphrase, .. } = serde_json::from_value(answer.ok(200)).unwrap();
    format!("{PASSPHRASE_LINE}{passphrase}\n{text}")
}

pub(super) async fn upload(desk: &Api, text: &str) -> HttpResponse {
    let request = || desk.request(Method::POST, "/v1/admin/recovery/proof").body(text.to_owned());
    let ask = async || Some(send(request()).await).filter(|it| it.status != 503);
    until("the last proof has deleted its copy", ask).await
}

/// Proves a file, after which the backup has all earlier changes.
pub(crate) async fn prove(desk: &Api, text: &str) {
    upload(desk, text).await.ok(200);
    let ended = result(desk).await;
    assert_eq!(ended["state"], "proved", "{ended}");
}

async fn result(desk: &Api) -> Value {
    let mut looks = tokio::time::interval(Duration::from_millis(250));
    let look = async || {
        looks.tick().await;
        Some(desk.get(STATUS).await.ok(200)).filter(|it| it["state"] != "running")
    };
    until("the proof ends", look).await
}

/// Returns whether the checklist's step is done. `None` if there is no such step.
pub(super) async fn step(desk: &Api) -> Option<bool> {
    let list = desk.get("/v1/opening").await.ok(200);
    list["steps"].as_array()?.iter().find(|it| it["step"] == "keys")?["done"].as_bool()
}

/// Prepares an empty machine that has the file `keys.txt`, and knows its passphrase.
pub(crate) fn machine_with(download: &str) -> ServedNode {
    let (line, text) = download.split_once('\n').unwrap();
    let mut node = ServedNode::new();
    node.passphrase = line.strip_prefix(PASSPHRASE_LINE).map(str::to_owned);
    fs::write(node.home.path().join("keys.txt"), text).unwrap();
    node
}

pub(super) async fn refused(node: &mut ServedNode, options: &[&str], cause: &str) {
    let said = node.refusal(options).await;
    assert!(said.contains(cause), "{said}");
}

/// Places an order for cash, and returns its path and the token of its customer.
pub(super) async fn order(node: &ServedNode, desk: &Api) -> (String, String) {
    let id = RestaurantId::derive(CityNumber(1), &[b"casa"]).to_string();
    let items = json!({"items": [
        {"op": "put_restaurant", "restaurant_id": id, "profile": profile("Casa")},
        {"op": "put_menu", "restaurant_id": id, "menu": menu()},
    ]});
    desk.post("/v1/admin/bulk", items).await.ok(207);
    let menu = desk.get(&format!("/v1/restaurants/{id}/menu")).await.ok(200);
    let ramen = menu["dishes"].as_array().unwrap().iter().find(|it| it["ref"] == "ramen").unwrap();
    let ana = json!({"name": "Ana", "phone": "+34600111222", "password": PASSWORD});
    let ana = node.api().post("/signup", ana).await.ok(201);
    let token = ana["access_token"].as_str().unwrap().to_owned();
    let body = json!({
        "restaurant_id": id, "basket": [{"dish_id": ramen["dish_id"]}],
        "address": {"point": point(DOOR), "lines": "Calle Mayor 1"}, "payment": {"method": "cash"},
    });
    let placed = node.api().with(&token).post_keyed("/order", "first", &body).await.ok(201);
    (format!("/v1/order/{}", placed["order_id"].as_str().unwrap()), token)
}

/// Checks that a restored city is one closed node, and opens it.
async fn reopen(node: &ServedNode) -> Api {
    let desk = node.by(&node.log_in().await);
    let status = desk.get(STATUS).await.ok(200);
    assert!(status["restored_to"].is_string() && status["one_server"] == true, "{status}");
    assert_eq!(desk.get("/v1/admin/cluster").await.ok(200)["closed"], true);
    desk.post("/v1/admin/cluster/open", json!({})).await.ok(200);
    desk
}

async fn restore_from_before_the_move(old: &ServedNode, file: &str) {
    let mut stale = machine_with(file);
    refused(&mut stale, &["--restore", "keys.txt", "--s3-region", "x"], "the backup moved to")
        .await;
    let place = old.dir.join("storage/first");
    stale.spawn(&["--restore", "keys.txt", "--from", place.to_str().unwrap()]);
    stale.printed("Warning: the backup moved to").await;
}

mod counterparts {
    use super::*;
    use test_needs::S3Server;

    #[tokio::test(flavor = "multi_thread")]
    async fn lost_server_comes_back_from_file_and_bucket_also_with_new_credentials() {
        let store = tempfile::tempdir().unwrap();
        let Some(server) = S3Server::start(store.path(), &["city"]) else { return };
        let (old, operator) = ServedNode::found(&[]).await;
        let desk = old.by(&operator);
        let bucket = json!({"place": {"to": "s3://city", "endpoint": server.endpoint(),
            "access_key_id": "fd-test", "secret_access_key": "fd-test-secret"}});
        desk.put(BACKUP, bucket.clone()).await.ok(200);
        let text = download(&desk).await;
        desk.put("/v1/admin/services/cold", bucket).await.ok(200);
        let (path, token) = order(&old, &desk).await;
        let sample = desk.get("/v1/city").await.ok(200);
        crate::site::extract::write_marisol(&old.home.path().join("m.osm.pbf"));
        old.fdctl(&operator, &["map", "upload", "m.osm.pbf", "--area", "concejo"]).await.unwrap();
        let map = async |api: Api| api.get("/v1/city").await.ok(200)["map"]["hash"].take();
        let changed = async || Some(map(old.api()).await).filter(|it| *it != sample["map"]["hash"]);
        let uploaded = until("the uploaded map is shown", changed).await;
        prove(&desk, &text).await;
        let services = desk.get("/v1/admin/services").await.ok(200)["services"].take();
        // Kills the process, and deletes its folder.
        drop(old);

        let mut new = machine_with(&text);
        new.start(&["--restore", "keys.txt"]).await;
        let found = new.api().with(&token).get(&path).await.text();
        assert!(found.contains("Calle Mayor 1"), "{found}");
        until("the map is back", async || (map(new.api()).await == uploaded).then_some(())).await;
        let desk = reopen(&new).await;
        assert_eq!(desk.get("/v1/admin/services").await.ok(200)["services"], services);
        desk.patch("/v1/me", json!({"name": "Olga Nueva"})).await.ok(200);
        prove(&desk, &text).await;
        drop((new, server));

        let server = S3Server::start_with_secret(store.path(), &[], "another-secret").unwrap();
        let (mut last, endpoint) = (machine_with(&text), server.endpoint());
        let line = ["--restore", "keys.txt", "--s3-endpoint", &endpoint, "--s3-credentials", "s3"];
        refused(&mut last, &line[..4], "SignatureDoesNotMatch").await;
        let credentials = S3Server::CREDENTIALS.replace("fd-test-secret", "another-secret");
        fs::write(last.home.path().join("s3"), credentials).unwrap();
        last.start(&line).await;
        let desk = reopen(&last).await;
        assert_eq!(desk.get("/v1/me").await.ok(200)["name"], "Olga Nueva");
        assert_eq!(step(&desk).await, Some(false));
        desk.post("/v1/admin/services/cold/try", json!({})).await.ok(200);
        prove(&desk, &download(&desk).await).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn file_is_proved_and_restores_an_earlier_moment_from_a_moved_folder() {
    let (mut old, operator) = ServedNode::found(&[]).await;
    let desk = old.by(&operator);
    assert_eq!(desk.post(FILE, json!({})).await.code(), Code::ServiceRefused);
    desk.put(BACKUP, json!({"place": {"to": "first"}})).await.ok(200);
    let first = download(&desk).await;
    assert_eq!(step(&desk).await, Some(false));
    prove(&desk, &first).await;
    assert_eq!(step(&desk).await, Some(true));
    let again = download(&desk).await;
    assert_eq!(step(&desk).await, Some(false), "nobody has tried its passphrase");
    prove(&desk, &again).await;
    desk.put(BACKUP, json!({"place": {"to": old.dir.join("storage/second")}})).await.ok(200);
    assert_eq!(step(&desk).await, Some(false));

    let (save, saved) = (["backup", "download-keys", "k"], old.home.path().join("k"));
    let passphrase = old.fdctl(&operator, &save).await.unwrap();
    assert!(old.fdctl(&operator, &save).await.unwrap_err().contains("name a new file"));
    assert_eq!(saved.metadata().unwrap().permissions().mode() & 0o777, 0o600);
    let file = fs::read_to_string(saved).unwrap();
    let text = format!("{PASSPHRASE_LINE}{passphrase}{file}");
    let letters = file.split_once("RECOVERY-2-----").unwrap().1.split_once("-----").unwrap().0;
    let content = data_encoding::BASE64.decode(letters.replace('\n', "").as_bytes()).unwrap();
    assert!(!String::from_utf8_lossy(&content).contains("city-key"), "the keys are encrypted");
    for (wrong, cause) in [
        (&*first, "outdated"),
        ("dish,price", "file_unknown"),
        (&text[..text.len() / 2], "file_damaged"),
        (&text.replace("-----\nZmRi", "-----\nZmRj"), "file_damaged"),
        (&text.replace("RECOVERY-2", "RECOVERY-3"), "file_newer"),
        (&file, "passphrase_missing"),
        (&format!("{PASSPHRASE_LINE}ABCD\n{file}"), "passphrase_wrong"),
    ] {
        assert_eq!(upload(&desk, wrong).await.ok(422)["cause"], cause);
    }
    let (path, token) = order(&old, &desk).await;
    let told = old.fdctl(&operator, &["backup", "prove", "k"]).await.unwrap_err();
    assert!(told.contains("FD_PASSPHRASE"), "{told}");
    old.passphrase = Some(passphrase.trim().to_lowercase());
    old.fdctl(&operator, &["backup", "prove", "k"]).await.unwrap();
    let moment = desk.get("/v1/admin/cluster").await.ok(200)["time"]["now"].take();
    let scratch = old.dir.join("data/node1/proof.part");
    until("the copy is deleted", async || (!scratch.exists()).then_some(())).await;
    let desk = old.by(&old.log_in().await);
    desk.patch("/v1/me", json!({"name": "A mistake"})).await.ok(200);
    prove(&desk, &text).await;
    refused(&mut old, &["--restore", "k"], "never replaces").await;
    restore_from_before_the_move(&old, &first).await;

    let edited = format!("\u{feff}{}", file.replace('\n', "\r\n"));
    let mut new = machine_with(&format!("no passphrase\n{edited}"));
    refused(&mut new, &["--restore", "keys.txt"], "needs the passphrase").await;
    new.passphrase = old.passphrase.take();
    fs::rename(old.dir.join("storage"), new.home.path().join("disk")).unwrap();
    let lost = old.dir.join("storage/second").display().to_string();
    drop(old);
    let line = ["--restore", "keys.txt", "--from", "disk/second", "--at", moment.as_str().unwrap()];
    refused(&mut new, &line[..2], &format!("{lost}, and this machine has no such folder")).await;
    assert_eq!(fs::read_dir(&new.dir).unwrap().count(), 0);
    // A killed restore leaves this.
    fs::create_dir_all(new.dir.join("restore-unfinished/data/node1")).unwrap();
    refused(&mut new, &[], "repeat its line").await;
    new.start(&line).await;
    refused(&mut new, &line[..4], "never replaces").await;
    fs::remove_file(new.home.path().join("keys.txt")).unwrap();
    new.start(&line).await;
    let desk = reopen(&new).await;
    assert_eq!(desk.get("/v1/me").await.ok(200)["name"], "Olga");
    assert!(new.api().with(&token).get(&path).await.text().contains("Calle Mayor 1"));
    let text = download(&desk).await;
    prove(&desk, &text).await;

    for file in fs::read_dir(new.home.path().join("disk/second/files")).unwrap().flatten() {
        let mut bytes = fs::read(file.path()).unwrap();
        *bytes.last_mut().unwrap() ^= 1;
        fs::write(file.path(), bytes).unwrap();
    }
    upload(&desk, &text).await.ok(200);
    let ended = result(&desk).await;
    assert!(ended["advice"].to_string().contains("Choose another folder"), "{ended}");
    assert_eq!(step(&desk).await, Some(false));
}

#[tokio::test(flavor = "multi_thread")]
async fn file_from_before_a_new_backup_key_is_answered_with_the_request_for_the_newer_one() {
    let (_place, setup) = crate::cluster::backup::place();
    let mut city = TestCity::prepare(&setup).only_first();
    city.configure(|config| config.setup.download_keys = true);
    city.start_all().await;
    let desk = city.by(1, &city.founder().await);
    let older = download(&desk).await;
    prove(&desk, &older).await;
    city.stop_all().await;
    let key = city.dir().join("new-key");
    fs::write(&key, "B".repeat(42) + "E=").unwrap();
    city.set_secrets(1, |it| it.backup_keys.insert(0, cluster_config::KeySource::File(key)));
    city.start_all().await;
    prove(&desk, &download(&desk).await).await;
    until("the backup is encrypted again", async || {
        let status = desk.get("/v1/admin/cluster/backup").await.ok(200);
        (status["needs_older_keys"] == false).then_some(())
    })
    .await;
    city.stop_all().await;
    let said = machine_with(&older).refusal(&["--restore", "keys.txt"]).await;
    assert!(said.contains("after the last change of") && !said.contains("--index"), "{said}");
}

#[tokio::test(flavor = "multi_thread")]
async fn three_nodes_hand_out_keys_only_as_their_files_allow_and_come_back_as_one() {
    let (store, vault) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
    let (to, vault) = (store.path(), vault.path());
    let tables = format!("[backup]\nto = {to:?}\nevery_s = 1\nvault = {{ to = {vault:?} }}");
    let setup = CitySetup { tables, ..CitySetup::default() }.on_three_nodes();
    let mut city = TestCity::prepare(&setup);
    city.configure(|config| config.setup.download_keys = config.node.id != 2);
    let program = format!("run:cat {}", city.dir().join("key").display());
    city.set_secrets(3, |secrets| secrets.city_key = program.parse().unwrap());
    city.start_all().await;
    let (founder, helper) = (city.founder().await, city.somebody().await);
    let desk = city.by(1, &founder);
    let role = json!({"role": "support", "reason": "a test"});
    desk.put(&format!("/v1/admin/roles/{}", helper.account_id), role).await.ok(200);
    let key = desk.post("/v1/keys", json!({"label": "feed", "scopes": ["events"]})).await.ok(201);
    let (text, by_key) = (download(&desk).await, desk.with(key["bearer"].as_str().unwrap()));
    for other in [city.by(2, &founder), city.by(3, &founder), city.by(1, &helper), by_key] {
        other.post(FILE, json!({})).await.ok(403);
        upload(&other, &text).await.ok(403);
    }
    for node in [2, 3] {
        let list = city.at(node).get("/v1/opening").await.text();
        assert!(list.contains("copied_keys"), "it asks for the operator's own copy: {list}");
    }
    let audit = desk.get("/v1/admin/audit?limit=100").await.text();
    assert_eq!(audit.matches("\"download_keys\"").count(), 1, "{audit}");
    prove(&desk, &text).await;

    let mut new = machine_with(&text);
    new.start(&["--restore", "keys.txt"]).await;
    let copy = new.by(&new.log_in().await);
    assert_eq!(upload(&copy, &text).await.ok(422)["cause"], "closed");
    assert_eq!(copy.get(STATUS).await.ok(200)["one_server"], true);
    assert_eq!(new.by(&helper).get("/v1/me").await.ok(200)["name"], "Ana");
    // The folder is now that of a city with another key.
    fs::write(new.dir.join("secrets/city-key"), format!("{}=", "Q".repeat(43))).unwrap();
    assert_eq!(upload(&copy, &text).await.ok(422)["cause"], "file_foreign");
    refused(&mut new, &["--restore", "keys.txt"], "another city").await;

    setup.clock.forward(Duration::from_secs(16 * 60));
    assert_eq!(desk.keeping_its_login().post(FILE, json!({})).await.code(), Code::LoginNotFresh);
    city.end().await;
}
