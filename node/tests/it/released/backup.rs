//! Writes the backup and the cold files in a folder of `released/`, and restores each of them with
//! this version.

use super::folder::{Folder, ReleasedNode, config, unpack};
use super::{cold, people, same_answers, takes_an_order, write};
use crate::city::until;
use crate::cluster::backup::{BACKUP, fdnode};
use crate::cold::{COLD, move_all};
use crate::http::Api;
use serde_json::{Value, json};
use std::fs;
use std::path::Path;

const PACKED: &str = "backup.tar.gz";
const EXPECTED: &str = "backup.json";
/// Maximum size in bytes of a packed backup. It has the whole log, the last state and cold files.
const PACKED_BYTES: u64 = 6 << 20;
/// Folders of the backup: one for the state and the log, and one for the keys of people.
const PLACES: [&str; 2] = ["backup", "backup-keys"];
/// Beginnings of the paths whose answers are compared. A restore sets the city's time to the
/// present, so they must not depend on it.
const TIMELESS: [&str; 9] = [
    "/v1/me",
    "/v1/order",
    "/v1/admin/orders",
    "/v1/admin/accounts",
    "/v1/admin/balances",
    "/v1/admin/ledger",
    "/v1/admin/audit?",
    "/v1/admin/papers",
    "/v1/admin/payout-runs",
];

#[tokio::test(flavor = "multi_thread")]
async fn backup_of_every_released_version_is_restored_with_its_state_and_answers() {
    // The first release made no backups.
    let folders: Vec<_> = Folder::all().into_iter().filter(|it| it.level > 1).collect();
    assert!(!folders.is_empty(), "released/ holds no backup");
    for mut folder in folders {
        let size = fs::metadata(folder.path.join(PACKED)).unwrap().len();
        assert!(size <= PACKED_BYTES, "{}: {size} bytes packed", folder.name);
        let expected = fs::read(folder.path.join(EXPECTED)).unwrap();
        folder.expected = serde_json::from_slice(&expected).unwrap();
        let dir = unpack(&folder.path.join(PACKED));
        let plain = configure_backup(dir.path());
        // From level 3 on, the answers come from cold files that the release has written.
        let has_cold_files = folder.level >= 3;
        assert_eq!(plain.contains(cold::TABLE), has_cold_files, "{}", folder.name);
        let config = config(dir.path());
        fs::write(dir.path().join("node.toml"), plain).unwrap();

        fdnode(&config, &["backup", "verify", "--full"]).unwrap();
        let last = &folder.expected["last"];
        let told = fdnode(&config, &["restore", "--index", &last["index"].to_string()]).unwrap();
        let hash = last["hash"].as_str().unwrap();
        assert!(told.contains(hash), "{}: the state had the hash {hash}\n{told}", folder.name);

        let opened = folder.start_in(dir).await;
        // While the city is closed: afterwards, the deadlines since the release end its orders.
        same_answers(&folder, &opened).await;
        let desk = opened.by(&json!("founder"));
        if has_cold_files {
            assert_eq!(desk.get(COLD).await.ok(200)["stored"], folder.expected["cold"]);
            cold_files_are_intact(desk).await;
        }
        desk.post("/v1/admin/cluster/open", json!({})).await.ok(200);
        takes_an_order(&folder, &opened).await;
        opened.stop().await;
    }
}

/// Reads every cold file, and compares its hash.
async fn cold_files_are_intact(desk: &Api) {
    let mut asked = json!({"full": true, "after": 0});
    while !asked["after"].is_null() {
        let mut found = desk.post(&format!("{COLD}/verify"), asked.clone()).await.ok(200);
        assert_eq!(found["problems"], json!([]));
        asked["after"] = found["next_after"].take();
    }
}

/// Adds the places of the backup to the node's configuration. Returns its text without them.
pub(super) fn configure_backup(dir: &Path) -> String {
    let [to, keys] = PLACES.map(|name| {
        fs::create_dir_all(dir.join(name)).unwrap();
        dir.join(name).display().to_string()
    });
    let plain = fs::read_to_string(dir.join("node.toml")).unwrap();
    let table = format!("[backup]\nto = \"{to}\"\nevery_s = 1\nvault = {{ to = \"{keys}\" }}\n");
    fs::write(dir.join("node.toml"), format!("{plain}{table}")).unwrap();
    plain
}

/// Lets the node of a folder back itself up. One more person orders after the copy of the state, so
/// that a restore needs the log and a later copy of keys. Then the history moves to cold storage.
pub(super) async fn write(folder: &Folder) {
    let dir = folder.unpack();
    cold::create_marked_place(dir.path()).await;
    let file = dir.path().join("node.toml");
    fs::write(&file, fs::read_to_string(&file).unwrap() + cold::TABLE).unwrap();
    let plain = configure_backup(dir.path());
    let mut opened = folder.start_in(dir).await;
    let base = status(&opened, "base", Value::is_u64).await;
    let (login, mut questions) = people::latecomer(&opened, &folder.expected["order"]).await;
    opened.log_in(people::LATECOMER, &login).await;
    let moved = move_all(opened.by(&json!("founder"))).await["stored"].take();
    assert!(moved.as_object().unwrap().values().all(|rows| rows.as_u64() > Some(0)), "{moved}");
    write::rest(opened.node.city()).await;

    let asked = folder.expected["answers"].as_array().unwrap().iter();
    let asked = asked.map(|it| (it["by"].as_str().unwrap(), it["path"].as_str().unwrap().into()));
    questions.extend(asked);
    questions.retain(|(_, path)| TIMELESS.iter().any(|start| path.starts_with(start)));
    let answers = write::ask(&opened, &questions).await;
    assert!(answers.iter().all(|it| !it["answer"].is_null()), "a request was refused");

    let last = opened.by(&json!("founder")).get("/v1/admin/cluster/hash").await.ok(200);
    assert!(base.as_u64() < last["applied"].as_u64());
    status(&opened, "shipped", |it| it.as_u64() >= last["applied"].as_u64()).await;
    // The first upload that ends may have begun before the last key was made.
    let mut seen = Value::Null;
    for _ in 0..3 {
        seen = status(&opened, "keys_at", |it| *it != seen).await;
    }
    let dir = opened.stop().await;
    fs::write(dir.path().join("node.toml"), plain).unwrap();
    write::pack(dir.path(), &[PLACES[0], PLACES[1], cold::PLACE], &folder.path.join(PACKED));

    let of_node = &folder.expected;
    let mut expected = json!({
        "clock_ms": of_node["clock_ms"], "people": of_node["people"], "order": of_node["order"],
        "base": base, "last": {"index": last["applied"], "hash": last["hash"]}, "answers": answers,
        "cold": moved,
    });
    expected["people"][people::LATECOMER] = login;
    write::save(&folder.path.join(EXPECTED), &expected);
}

/// Waits until a field of the backup's status has a wanted value, and returns it.
pub(super) async fn status(
    opened: &ReleasedNode,
    field: &str,
    wanted: impl Fn(&Value) -> bool,
) -> Value {
    let founder = opened.by(&json!("founder"));
    until("the backup has advanced", async || {
        opened.tick();
        Some(founder.get(BACKUP).await.ok(200)[field].take()).filter(&wanted)
    })
    .await
}
