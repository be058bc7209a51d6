//! Writes the folder of this version in `released/`. `cargo xtask release` runs it once for each
//! release, with the programs of that release. The folder is never changed afterwards.

use super::folder::{ADDRESSES, EXPECTED, Folder, PACKED, ReleasedNode};
use super::people::{self, FOUNDER, FOUNDER_PASSWORD, ReplayData};
use super::story::CommandHistory;
use crate::city::PATIENCE;
use crate::http::{Api, http};
use cluster_config::Secrets;
use domain::sealed::Digest;
use domain::time::Timestamp;
use domain::{Level, Proposal};
use node_people::vault::CityKeys;
use raft::{CityHandle, Limits, Settings, Snapshots, Timings, WallClock};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;
use storage::{Reader, Writer};
use tempfile::TempDir;

/// Time at which the city of the test data is created.
const FOUNDED: &str = "2026-03-02T00:00:00Z";
const SLUG: &str = "porto";
/// Time without a new log entry, after which the leader's tasks have nothing left to do.
const QUIET: Duration = Duration::from_secs(3);
/// Number of log entries between two recorded hashes. Many records, such as login attempts, are
/// deleted before the story ends, so the last state says nothing about them.
const HASH_EVERY: u64 = 25;

/// Fields that are not recorded, by the beginning of their path. They describe the running node,
/// or are estimates and scores that a later version may improve.
const NOT_RECORDED: [(&str, &[&str]); 6] = [
    ("/v1/city", &["version", "languages"]),
    ("/v1/restaurants?", &["minutes", "minutes_from", "minutes_to", "next_cursor"]),
    ("/v1/search?", &["minutes", "minutes_from", "minutes_to", "next_cursor"]),
    ("/v1/events", &["head"]),
    ("/v1/order/", &["arrival", "eta"]),
    ("/v1/admin/search/explain", &["score", "words"]),
];

/// Facts about the story in the node's log.
struct LoggedStory {
    /// Index of the log entry after which a snapshot was made.
    half: u64,
    /// Time of the last command.
    end: Timestamp,
    /// Log indexes, each with the hash of the state after it.
    hashes: Vec<(u64, String)>,
    /// Log index of the first command, and the level that each command needs.
    levels: (u64, Vec<Level>),
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "`cargo xtask release` runs it, once for each release"]
async fn data_folder_of_this_release_is_written() {
    let to = std::env::var_os("FD_RELEASE_TO").expect("`cargo xtask release` says where to");
    let to = PathBuf::from(to);
    assert!(to.ends_with(format!("level-{}", Level::NEWEST)), "this version has another level");
    let dir = tempfile::tempdir().unwrap();
    let data = dir.path().join("data");
    lay_out(dir.path());

    let dir = found_by_link(dir).await;
    let LoggedStory { half, end, hashes, levels } = tell_story(&data).await;
    super::folder::until_free(&data).await;
    let opened = ReleasedNode::start(dir, end.0, &people::founder()).await;
    let lived = people::live(&opened).await;
    rest(opened.node.city()).await;
    let dir = opened.stop().await;

    let last = point(&data);
    has_every_command(&data);
    go_back_to(&data, half);
    pack(dir.path(), &["data"], &to.join(PACKED));
    let mut first = point(&data);
    first["index"] = json!(half);
    let ReplayData { people, order, questions } = lived;
    let mut expected = json!({
        "clock_ms": end.0, "people": people, "order": order, "first": first, "last": last,
        "hashes": hashes, "levels": levels, "commands": command_names(), "answers": [],
    });
    save(&to.join(EXPECTED), &expected);
    expected["answers"] = answers(&to, &questions).await;
    save(&to.join(EXPECTED), &expected);
    super::backup::write(&Folder::read(&to)).await;
    eprintln!("written to {}", to.display());
}

/// Founds the city without a login, as `fdnode serve` does, and lets its operator choose one.
pub(super) async fn found_by_link(dir: TempDir) -> TempDir {
    let file = dir.path().join("node.toml");
    let text = fs::read_to_string(&file).unwrap();
    fs::write(&file, text.replace(FOUNDER, Secrets::UNCLAIMED_LOGIN)).unwrap();
    let founded: Timestamp = FOUNDED.parse().unwrap();
    let opened = ReleasedNode::start(dir, founded.0, &json!({})).await;
    let mark = CityKeys::new(&[0; 32]).mark("first operator", &founded.0.to_string());
    let claim = json!({"secret": hex(mark)[..32], "name": "Olga", "login": FOUNDER,
        "password": FOUNDER_PASSWORD});
    let api = Api::new(http(), format!("http://{}", opened.node.http()));
    api.post("/v1/first-operator", claim).await.ok(200);
    fs::write(&file, text).unwrap();
    opened.stop().await
}

/// Writes the configuration of the node, with secrets that are used only here.
pub(super) fn lay_out(dir: &Path) {
    let [http, raft] = ADDRESSES;
    let config = format!(
        r#"# A city that nobody lives in; its secrets are in the open.
[city]
number = 1
slug = "{SLUG}"
name = "Porto"
currency = "EUR"
time_zone = "Europe/Lisbon"
language = "en"
centre = {{ lat = 41.1496, lng = -8.6109973 }}
[node]
id = 1
data_dir = "data"
http_listen = "{http}"
raft_listen = "{raft}"
[cluster]
bootstrap = true
members = [{{ id = 1, raft = "{raft}", http = "{http}" }}]
[tls]
plain_on_loopback = true
[secrets]
city_key = "secrets/city-key"
founder_login = "{FOUNDER}"
founder_password_file = "secrets/founder-password"
[storage]
block_cache_mib = 8
# So that no event of the story is forgotten.
[feed]
keep_days = 3650
"#
    );
    fs::create_dir(dir.join("secrets")).unwrap();
    fs::write(dir.join("node.toml"), config).unwrap();
    // 32 bytes in base64.
    fs::write(dir.join("secrets/city-key"), "A".repeat(43) + "=").unwrap();
    fs::write(dir.join("secrets/founder-password"), FOUNDER_PASSWORD).unwrap();
}

/// Stores the prepared list of test commands in the node's log one by one, at their times.
async fn tell_story(data: &Path) -> LoggedStory {
    let (writer, reader) = storage::open(data, &storage::Settings::for_tests()).unwrap();
    let clock = Arc::new(AtomicI64::new(0));
    let city = CityHandle::start(settings(&clock), writer).await.unwrap();
    city.leadership().wait_for(|now| now.leads).await.unwrap();
    let before = city.read_barrier(PATIENCE).await.unwrap();
    let story = CommandHistory::of(&reader, before);
    let levels = story.entries.iter().map(|(_, _, command)| command.since()).collect();
    let (mut half, mut hashes) = (0, Vec::new());
    for (number, (at, actor, command)) in story.entries.into_iter().enumerate() {
        let index = before + 1 + number as u64;
        clock.fetch_max(at.0, Ordering::Relaxed);
        let proposal = Proposal { actor, request_id: format!("req-{index}"), command };
        let applied = city.propose(&proposal, PATIENCE).await.unwrap();
        assert_eq!(applied.index, index, "nobody else proposes");
        assert_eq!(applied.verdict, story.verdicts[number], "{proposal:?}");
        if index.is_multiple_of(HASH_EVERY) {
            hashes.push((index, hex(reader.view().fingerprint().unwrap())));
        }
        if number == story.middle {
            half = city.snapshot(PATIENCE).await.unwrap();
            assert_eq!(half, index);
        }
    }
    city.shutdown().await;
    LoggedStory { half, end: story.end, hashes, levels: (before + 1, levels) }
}

pub(super) fn settings(clock: &Arc<AtomicI64>) -> Settings {
    let clock = Arc::clone(clock);
    Settings {
        city_id: SLUG.to_owned(),
        node_id: 1,
        listen: "127.0.0.1:0".parse().unwrap(),
        raft_addr: ADDRESSES[1].to_owned(),
        http_addr: ADDRESSES[0].to_owned(),
        tls: None,
        dial: BTreeMap::new(),
        timings: Timings::default(),
        limits: Limits { free_disk_percent: 0, ..Limits::default() },
        snapshots: Snapshots::default(),
        wall_clock: WallClock::of(move || clock.load(Ordering::Relaxed)),
        release: env!("CARGO_PKG_VERSION").to_owned(),
        level: Level::NEWEST.0,
        level_soak: Duration::ZERO,
        regions: raft::Regions::default(),
        process: 1,
        founds: true,
    }
}

/// Waits until the leader's tasks have nothing left to do.
pub(super) async fn rest(city: &CityHandle) {
    let mut applied = city.applied_watch();
    while tokio::time::timeout(QUIET, applied.changed()).await.is_ok() {}
}

fn open(data: &Path) -> (Writer, Reader) {
    storage::open(data, &storage::Settings::for_tests()).unwrap()
}

/// Index of the last log entry, with hashes of the state and the audit chain.
fn point(data: &Path) -> Value {
    let (writer, reader) = open(data);
    let view = reader.view();
    let checked = view.verify_audit(0, u64::MAX).unwrap().unwrap();
    let kinds = view.fingerprints().unwrap().into_iter();
    let kinds: BTreeMap<_, _> = kinds.map(|(kind, it)| (kind, (it.rows, hex(it.hash)))).collect();
    json!({
        "kinds": kinds,
        "index": writer.log().last().unwrap().unwrap().0,
        "hash": hex(view.fingerprint().unwrap()),
        "audit_head": hex(checked.head),
    })
}

/// Checks that the log contains every kind of command. Otherwise nobody would notice if a later
/// version decides differently about a missing one.
fn has_every_command(data: &Path) {
    let (_writer, reader) = open(data);
    let mut missing = command_names();
    assert!(!missing.is_empty(), "the names of commands stand in domain/src");
    let view = reader.view();
    let end = view.look_through_audit(0, usize::MAX, |entry| {
        missing.remove(&entry.command);
        true
    });
    assert_eq!(end.unwrap(), None);
    assert!(missing.is_empty(), "tell of these in story.txt or unscripted.rs: {missing:?}");
}

/// Operators can search the audit chain for one kind of command. The list of names that the search
/// accepts must be complete.
#[test]
fn every_command_can_be_searched_for_in_the_audit_chain() {
    let listed: Vec<_> = command_names().into_iter().collect();
    assert_eq!(listed, api::commands::COMMANDS, "a table is not nested in `Command`");
}

/// Names of all commands, read from the source code.
pub(super) fn command_names() -> BTreeSet<String> {
    let mut folders = vec![Path::new(env!("CARGO_MANIFEST_DIR")).join("../domain/src")];
    let mut names = BTreeSet::new();
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            if path.is_dir() {
                folders.push(path);
                continue;
            }
            let text = fs::read_to_string(path).unwrap();
            let Some((_, rest)) = text.split_once("\ncommands! {") else { continue };
            let rows = rest.split("\n}").next().unwrap().split("= \"").skip(1);
            names.extend(rows.map(|row| row.split('"').next().unwrap().to_owned()));
        }
    }
    names
}

fn hex(hash: Digest) -> String {
    data_encoding::HEXLOWER.encode(&hash.0)
}

/// Replaces the newest state with an earlier one, as after a power failure before the data was on
/// disk. The log contains the changes since then.
fn go_back_to(data: &Path, index: u64) {
    let state = fs::read_to_string(data.join("CURRENT_STATE")).unwrap();
    let state = data.join(state.trim());
    fs::remove_dir_all(&state).unwrap();
    fs::create_dir(&state).unwrap();
    for file in fs::read_dir(data.join(format!("snapshot-{index:020}"))).unwrap() {
        let (path, name) = (file.as_ref().unwrap().path(), file.unwrap().file_name());
        match path.extension().and_then(|end| end.to_str()) {
            Some("pb") => {}
            Some("sst") => fs::hard_link(path, state.join(name)).unwrap(),
            _ => drop(fs::copy(path, state.join(name)).unwrap()),
        }
    }
}

/// Packs the node's configuration, its secrets and these folders, without the log files of RocksDB.
pub(super) fn pack(dir: &Path, folders: &[&str], to: &Path) {
    let mut tar = Command::new("tar");
    tar.args(["--exclude=LOG", "--exclude=LOG.old.*", "--exclude=LOCK", "--sort=name"]);
    tar.args(["--owner=0", "--group=0", "--numeric-owner", "--use-compress-program=gzip -9n"]);
    let packed =
        tar.arg("-cf").arg(to).args(["node.toml", "secrets"]).args(folders).current_dir(dir);
    assert!(packed.status().unwrap().success(), "tar cannot write {}", to.display());
}

pub(super) fn save(to: &Path, expected: &Value) {
    // One line for each part and each answer, so that people can see differences.
    let text = expected.to_string().replace("{\"answer\":", "\n{\"answer\":");
    fs::write(to, text + "\n").unwrap();
}

/// Sends requests to the node and returns its answers, without values that differ each time.
async fn answers(to: &Path, questions: &[(&'static str, String)]) -> Value {
    let folder = Folder::read(to);
    let mut told = Vec::new();
    for _ in 0..2 {
        let opened = folder.open().await;
        told.push(ask(&opened, questions).await);
        opened.stop().await;
    }
    let (again, mut answers) = (told.pop().unwrap(), told.pop().unwrap());
    answers.retain(|answer| {
        let same = again.contains(answer);
        if !same {
            eprintln!("left out, since it changes: {}", answer["path"]);
        }
        same && !answer["answer"].is_null()
    });
    json!(answers)
}

/// Sends each request once. The answer to a refused one is null.
pub(super) async fn ask(opened: &ReleasedNode, questions: &[(&str, String)]) -> Vec<Value> {
    let mut answers = Vec::new();
    for (by, path) in questions {
        let answer = opened.by(&json!(by)).get(path).await;
        if answer.status != 200 {
            eprintln!("left out: {path}, {} {}", answer.status, answer.text());
        }
        let mut body = if answer.status == 200 { answer.json() } else { Value::Null };
        for (_, fields) in NOT_RECORDED.iter().filter(|(of, _)| path.starts_with(of)) {
            remove(&mut body, fields);
        }
        answers.push(json!({"answer": body, "by": by, "path": path}));
    }
    answers
}

/// Removes these fields at every depth.
fn remove(value: &mut Value, fields: &[&str]) {
    if let Some(object) = value.as_object_mut() {
        object.retain(|name, _| !fields.contains(&name.as_str()));
        object.values_mut().for_each(|inner| remove(inner, fields));
    } else if let Some(list) = value.as_array_mut() {
        list.iter_mut().for_each(|inner| remove(inner, fields));
    }
}
