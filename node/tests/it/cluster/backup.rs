//! Tests backups with real nodes, and restores by the programs that operators use.

use crate::city::{CitySetup, TestCity, until};
use crate::cluster::restores::keys_backed_up;
use crate::people::{PASSWORD, TestPerson, order};
use api::codes::Code;
use archive::{Archive, Destination, Keys, Segment, Writer};
use cluster_config::{Config, KeySource};
use serde_json::{Value, json};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;
use tempfile::TempDir;

pub(crate) const BACKUP: &str = "/v1/admin/cluster/backup";
/// A restored city continues its log at an index that is a multiple of this number.
const GAP: u64 = 1 << 32;

/// Creates a temporary folder for backups, and the settings of a city that uses it.
pub(crate) fn place() -> (TempDir, CitySetup) {
    let dir = tempfile::tempdir().unwrap();
    let folder = |name: &str| {
        let path = dir.path().join(name);
        fs::create_dir(&path).unwrap();
        path.display().to_string()
    };
    let (to, vault) = (folder("backup"), folder("vault"));
    let tables = format!("[backup]\nto = \"{to}\"\nevery_s = 1\nvault = {{ to = \"{vault}\" }}\n");
    (dir, CitySetup { tables, ..CitySetup::default() })
}

/// Runs `fdnode` with this configuration. Returns its output, followed by its error if it
/// fails.
pub(crate) fn fdnode(config: &Config, words: &[&str]) -> Result<String, String> {
    let dir = tempfile::tempdir().unwrap();
    let file = dir.path().join("node.toml");
    fs::write(&file, config.to_toml()).unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_fdnode"));
    let output = command.args(words).arg("--config").arg(&file).output().unwrap();
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    if output.status.success() {
        Ok(text(&output.stdout))
    } else {
        Err(text(&[output.stdout, output.stderr].concat()))
    }
}

/// Backs up the whole state from one node, and returns its last log entry.
pub(crate) async fn make_base(city: &TestCity, node: usize, founder: &TestPerson) -> u64 {
    let own = city.by(node, founder);
    let applied = city.log(node).applied();
    own.post(BACKUP, json!({})).await.ok(200);
    let status = until("the state is backed up", async || {
        let status = own.get(BACKUP).await.ok(200);
        (status["making"] != json!(true) && status["base"].is_u64()).then_some(status)
    })
    .await;
    let base = status["base"].as_u64().unwrap();
    assert!(base >= applied, "the backup ends before entry {applied}: {status}");
    base
}

/// Waits until the log is backed up to this entry.
pub(crate) async fn shipped(city: &TestCity, founder: &TestPerson, index: u64) {
    until("the log is backed up", async || {
        for node in 1..=3 {
            let status = city.by(node, founder).get(BACKUP).await.ok(200);
            if status["shipped"].as_u64().is_some_and(|shipped| shipped >= index) {
                return Some(());
            }
        }
        None
    })
    .await;
}

pub(crate) fn path_of(order: &Value) -> String {
    format!("/v1/order/{}", order["order_id"].as_str().unwrap())
}

/// Makes full backups until one is not followed by a new log entry. Returns its log index and a
/// running node's state hash at that index.
async fn quiet_base(city: &TestCity, founder: &TestPerson) -> (u64, Value) {
    until("no entry follows the backup", async || {
        let index = make_base(city, 2, founder).await;
        let hash = city.by(3, founder).get("/v1/admin/cluster/hash").await.ok(200);
        (hash["applied"] == json!(index)).then(|| (index, hash["hash"].clone()))
    })
    .await
}

#[tokio::test(flavor = "multi_thread")]
async fn state_is_backed_up_again_after_the_configured_number_of_log_entries() {
    let (_place, mut setup) = place();
    setup.tables += "base_every_entries = 10\n";
    let city = TestCity::start_as(&setup.on_three_nodes()).await;
    let founder = city.founder().await;
    let first = make_base(&city, city.leader().await % 3 + 1, &founder).await;
    until("a later state is backed up", async || {
        city.somebody().await;
        let status = city.by(1, &founder).get(BACKUP).await.ok(200);
        status["base"].as_u64().filter(|base| *base >= first + 10)
    })
    .await;
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn city_is_backed_up_during_orders_and_restored_on_new_machines() {
    let (_place, setup) = place();
    let mut city = TestCity::start_as(&setup.on_three_nodes()).await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Ramen Bar").await;
    let (ana, bea) = (city.somebody().await, city.somebody().await);
    let ordering = async {
        for node in [1, 2, 3].into_iter().cycle() {
            // Some may be refused, because nobody may order so much.
            drop(city.by(node, &bea).post("/v1/order", order(&kitchen, 1)).await);
        }
    };
    let first = tokio::select! {
        () = ordering => unreachable!("it never ends"),
        index = make_base(&city, 2, &founder) => index,
    };
    let (index, hash) = quiet_base(&city, &founder).await;
    assert!(index > first);
    let last = city.by(3, &ana).post("/v1/order", order(&kitchen, 2)).await;
    let (last_index, last) = (last.index(), last.ok(201));
    shipped(&city, &founder, last_index).await;
    keys_backed_up(&city, 2, &founder).await;
    city.stop_all().await;

    // The first copy of the state and the log after it give the state that the nodes had.
    let drilled = fdnode(city.config(1), &["backup", "drill", "--json"]).unwrap();
    let drilled: Value = serde_json::from_str(&drilled).unwrap();
    assert_eq!((&drilled["to_index"], &drilled["compared"]), (&json!(index), &json!(true)));
    assert_eq!(drilled["state_hash"], hash);
    let verified = fdnode(city.config(1), &["backup", "verify", "--full"]).unwrap();
    assert!(verified.starts_with("Can be restored: "), "{verified}");

    let mut new = TestCity::prepare(&setup);
    new.fill_from_first();
    let told = fdnode(new.config(1), &["restore"]).unwrap();
    assert!(told.contains("It is closed"), "{told}");
    new.start_all().await;
    let founder = new.founder().await;
    for node in 1..=3 {
        let found = new.by(node, &founder).get(&path_of(&last)).await.ok(200);
        assert_eq!(found["address"]["lines"], "Calle Mayor 1, 2B", "node {node} has the keys");
    }

    // Nobody but operators can change anything until the city is opened.
    let closed = new.by(1, &ana).post("/v1/order", order(&kitchen, 3)).await;
    assert_eq!(closed.code(), Code::CityClosed);
    let events = new.by(2, &founder).get("/v1/events?after=5.0").await;
    assert_eq!(events.code(), Code::CursorExpired);
    new.by(2, &founder).post("/v1/admin/cluster/open", json!({})).await.ok(200);
    let placed = new.by(3, &ana).post("/v1/order", order(&kitchen, 3)).await;
    placed.ok(201);
    assert!(placed.index() > GAP, "{}", placed.index());
    new.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn erased_person_stays_erased_when_an_earlier_moment_is_restored() {
    let (_place, setup) = place();
    let mut city = TestCity::start_as(&setup.on_three_nodes()).await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Ramen Bar").await;
    let (ana, leaving) = (city.somebody().await, city.somebody().await);
    make_base(&city, 1, &founder).await;
    let first = city.by(2, &ana).post("/v1/order", order(&kitchen, 1)).await;
    let (then, first) = (first.index(), first.ok(201));
    let second = city.by(3, &ana).post("/v1/order", order(&kitchen, 2)).await.ok(201);
    keys_backed_up(&city, 2, &founder).await;
    let left = city.by(1, &leaving).delete("/v1/me", json!({"password": PASSWORD})).await;
    shipped(&city, &founder, left.ok(200)["index"].as_u64().unwrap()).await;
    city.stop_all().await;
    city.lose_everything();

    let told = fdnode(city.config(1), &["restore", "--index", &then.to_string()]).unwrap();
    assert!(told.contains(&format!("after entry {then}.")), "{told}");
    assert!(told.contains("erased since then, and are erased again: 1."), "{told}");
    city.start_all().await;
    let founder = city.founder().await;
    let by_founder = city.by(2, &founder);
    by_founder.get(&path_of(&first)).await.ok(200);
    assert_eq!(by_founder.get(&path_of(&second)).await.code(), Code::OrderUnknown);
    let login = json!({"login": leaving.login, "password": PASSWORD});
    assert_eq!(city.at(1).post("/login", login).await.code(), Code::CredentialsWrong);

    // The restored city continues the backup, and can be restored again.
    by_founder.post("/v1/admin/cluster/open", json!({})).await.ok(200);
    let third = city.by(1, &ana).post("/v1/order", order(&kitchen, 3)).await;
    third.ok(201);
    make_base(&city, 3, &founder).await;
    shipped(&city, &founder, third.index()).await;
    city.stop_all().await;
    city.lose_everything();
    let told = fdnode(city.config(1), &["restore"]).unwrap();
    let (_, rest) = told.split_once("after entry ").unwrap();
    let restored: u64 = rest.split('.').next().unwrap().parse().unwrap();
    assert!(restored >= third.index() && third.index() > GAP, "{told}");
}

/// Returns the folder of an incarnation's last writer.
pub(crate) fn writer_folder(backup: &Path, incarnation: u64) -> PathBuf {
    let names = fs::read_dir(backup).unwrap().map(|entry| entry.unwrap().file_name());
    let writers = names.filter_map(|name| Writer::parse(name.to_str()?));
    backup.join(writers.filter(|it| it.incarnation == incarnation).max().unwrap().to_string())
}

/// Damages a backup by cutting off the last byte of its newest file of log entries.
fn cut_off(backup: &Path) {
    let log = writer_folder(backup, 0).join("log");
    let log = fs::read_dir(log).unwrap().map(|entry| entry.unwrap().path());
    let newest: PathBuf = log.max().unwrap();
    let bytes = fs::read(&newest).unwrap();
    fs::write(&newest, &bytes[..bytes.len() - 1]).unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn backup_that_is_damaged_or_from_another_city_is_refused_with_a_clear_message() {
    let (place, setup) = place();
    let mut city = TestCity::start_as(&setup.on_three_nodes()).await;
    let founder = city.founder().await;
    let index = make_base(&city, 1, &founder).await;
    city.somebody().await;
    let applied = until("node 1 has entries after the backup", async || {
        let applied = city.at(1).get("/health").await.json()["applied"].as_u64()?;
        (applied > index).then_some(applied)
    })
    .await;
    shipped(&city, &founder, applied).await;
    city.stop_all().await;
    let config = city.config(1).clone();
    let to = place.path().join("restored");
    let to = to.to_str().unwrap();
    let refused = |config: &Config, words: &[&str], why: &str| {
        let error = fdnode(config, words).unwrap_err();
        assert!(error.contains(why), "{words:?}: {error}");
    };
    refused(&config, &["restore"], "is not empty. Stop the node");

    let mut other = config.clone();
    other.city.slug = "porto".to_owned();
    refused(&other, &["restore", "--to", to], "contains the backup of marisol");
    fs::write(city.dir().join("other"), "B".repeat(42) + "E=").unwrap();
    let mut other = config.clone();
    other.secrets.backup_keys = vec![KeySource::File(city.dir().join("other"))];
    refused(&other, &["restore", "--to", to], "a key that is not in secrets.backup_keys");
    let nowhere = place.path().join("nowhere").display().to_string();
    refused(&config, &["backup", "verify", "--from", &nowhere], "there is no such folder");

    // A copy in one file is a complete backup, even if the original is damaged later.
    let copy = place.path().join("city.tar").display().to_string();
    fdnode(&config, &["backup", "copy", &copy]).unwrap();
    cut_off(&place.path().join("backup"));
    refused(&config, &["backup", "verify"], "the backup is incomplete: problems found: 1");
    refused(&config, &["restore", "--to", to], "choose one with --index");
    assert_eq!(fs::read_dir(to).unwrap().count(), 0, "nothing is left of it");
    let index = index.to_string();
    fdnode(&config, &["restore", "--to", to, "--index", &index]).unwrap();
    let again = place.path().join("again").display().to_string();
    let told = fdnode(&config, &["restore", "--from", &copy, "--to", &again]).unwrap();
    assert!(Path::new(&again).join("node.id").is_file(), "{told}");

    // A node does not start with half a restore.
    fs::write(Path::new(&again).join("restore-unfinished"), "").unwrap();
    let mut half = config;
    half.node.data_dir = again.into();
    refused(&half, &[], "was interrupted: run `fdctl backup restore` again");
}

#[tokio::test(flavor = "multi_thread")]
async fn leaders_continue_the_log_of_release_0_4_and_of_each_other_as_one_history() {
    let (place, setup) = place();
    let mut city = TestCity::prepare(&setup.on_three_nodes());
    let settings = city.config(1).backup.clone();
    city.set_backup(|backup| *backup = Default::default());
    city.start_all().await;
    let founder = city.founder().await;
    // All leaders of that release write into the folder of the incarnation.
    let to = Destination { to: settings.place.to.clone().unwrap(), ..Destination::default() };
    let keys = Arc::new(Keys::new(&[Keys::of_city(&[0; 32])]));
    let archive = Archive::open(&to, keys, "0.4.0").unwrap();
    archive.mark_open(0).await.unwrap();
    let old = archive.histories().await.unwrap().all.remove(0);
    let logged = city.log(1).logged(0, usize::MAX).await.unwrap().unwrap();
    let raft::CommittedEntries { first, times_ms, entries } = logged;
    archive.put_segment(&old, Segment { first, times_ms, previous: None, entries }).await.unwrap();
    assert!(place.path().join("backup/0/log").is_dir());
    city.stop_all().await;

    city.set_backup(|backup| backup.clone_from(&settings));
    city.start_all().await;
    for node in [1, 2, 3, 1] {
        city.make_leader(node, &founder).await;
        city.somebody().await;
        make_base(&city, node % 3 + 1, &founder).await;
        assert_eq!(city.by(node, &founder).get(BACKUP).await.ok(200)["problem"], Value::Null);
    }
    city.stop_all().await;
    let found = archive.histories().await.unwrap();
    assert!(matches!(found.current()[..], [only] if only.has(old.writer())), "{found:?}");
    for check in ["verify", "drill"] {
        fdnode(city.config(1), &["backup", check]).unwrap();
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn rehearsal_cannot_be_opened_and_writes_nothing_to_the_backup() {
    let (place, setup) = place();
    let mut city = TestCity::start_as(&setup.on_three_nodes()).await;
    make_base(&city, 1, &city.founder().await).await;
    city.stop_all().await;
    city.lose_everything();
    let before = super::backup_losses::files(place.path());
    let told = fdnode(city.config(1), &["restore", "--rehearse"]).unwrap();
    assert!(told.contains("This is a rehearsal") && !told.contains("city open"), "{told}");
    city.start_node(1).await;
    let founder = city.founder().await;
    for line in ["city open", "backup create"] {
        let refused = crate::fdctl::fdctl(&city, &founder, line).await.unwrap_err();
        assert!(refused.contains("restored as a rehearsal"), "{refused}");
    }
    assert_eq!(city.by(1, &founder).get("/v1/admin/recovery").await.json()["rehearsal"], true);
    city.stop_all().await;
    assert_eq!(super::backup_losses::files(place.path()), before);
}

#[tokio::test(flavor = "multi_thread")]
async fn damaged_end_of_the_log_is_reported_and_does_not_stop_the_uploads() {
    let (place, setup) = place();
    let (mut city, founder) = super::backup_losses::one_node(&setup).await;
    make_base(&city, 1, &founder).await;
    city.stop_all().await;
    cut_off(&place.path().join("backup"));
    city.start_all().await;
    make_base(&city, 1, &founder).await;
    let status = city.by(1, &founder).get(BACKUP).await.text();
    assert!(status.contains("its end cannot be read"), "{status}");
    city.end().await;
}
