//! Tests that nothing which a command brings can be read in the files of a city without its keys.

use super::folder::{Folder, ReleasedNode, until_free};
use super::story::CommandHistory;
use super::{backup, cold, people, same_answers, write};
use crate::city::{PATIENCE, until};
use crate::cold::move_all;
use crate::marks::{Marks, files_in};
use domain::{Command, Level, Proposal};
use raft::CityHandle;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use storage::codec;

/// Start of every marked text.
const MARK: &str = "marked-";
/// Fewest letters of a field and its text. A shorter pair occurs in ciphertext by chance.
const SHORTEST: usize = 5;
/// Door, card token, a kitchen's answer to a claim, and reasons of a bonus and a fraud case.
const ONCE_READABLE: [&str; 5] = [
    "place_order lat_e7",
    "place_order token",
    "answer_claim text",
    "adjust_pay reason",
    "decide_fraud_case reason",
];

/// Adds each text and coordinate in a value, with the name of its field.
fn add_fields(marks: &mut Marks, command: &str, field: &str, value: &Value) {
    let name = format!("{command} {field}");
    match value {
        Value::Object(fields) => {
            fields.iter().for_each(|(field, value)| add_fields(marks, command, field, value));
        }
        Value::Array(items) => items.iter().for_each(|it| add_fields(marks, command, field, it)),
        Value::String(text) if !text.is_empty() && field.len() + text.len() >= SHORTEST => {
            marks.add_field(&name, field, text);
        }
        Value::Number(number) if field.ends_with("_e7") => {
            marks.add_field(&name, field, &number.as_i64());
        }
        Value::String(_) | Value::Number(_) | Value::Bool(_) | Value::Null => {}
    }
}

/// Returns the marks of all commands of the story, or of those with one name.
fn marks_of(story: &CommandHistory, only: Option<&str>) -> Marks {
    let mut marks = Marks::default();
    for (_, _, command) in &story.entries {
        if only.is_none_or(|name| name == command.name()) {
            add_fields(&mut marks, command.name(), "", &serde_json::to_value(command).unwrap());
        }
    }
    marks
}

/// Replaces each free text of a command with a mark. Names of variants stay, since the command
/// could not be decoded otherwise.
fn marked(command: &Command) -> Command {
    fn texts<'a>(value: &'a Value, field: &'a str, all: &mut BTreeSet<(&'a str, &'a str)>) {
        match value {
            Value::Object(fields) => fields.iter().for_each(|(field, it)| texts(it, field, all)),
            Value::Array(items) => items.iter().for_each(|it| texts(it, field, all)),
            Value::String(text) => drop(all.insert((field, text))),
            Value::Number(_) | Value::Bool(_) | Value::Null => {}
        }
    }
    let pair = |field: &str, text: &str| {
        [&codec::encode(&field)[2..], &codec::encode(&text)[2..]].concat()
    };
    let json = serde_json::to_value(command).unwrap();
    let mut all = BTreeSet::new();
    texts(&json, "", &mut all);
    // The open tables of cold storage have the published name of a restaurant.
    if json.to_string().contains("\"profile\":") {
        all.retain(|(field, _)| *field != "name");
    }
    let mut bytes = codec::encode(command);
    for (field, text) in all {
        let old = pair(field, text);
        let Some(at) = bytes.windows(old.len()).position(|it| it == old) else { continue };
        let new = pair(field, &format!("{MARK}{field}"));
        let changed = [&bytes[..at], &new, &bytes[at + old.len()..]].concat();
        if codec::decode::<Command>(&changed).is_ok() {
            bytes = changed;
        }
    }
    codec::decode(&bytes).unwrap()
}

/// Sends the story to the city in a folder, and then one marked copy of each kind of command.
async fn tell_story(data: &Path) -> CommandHistory {
    let (writer, reader) = storage::open(data, &storage::Settings::for_tests()).unwrap();
    let clock = Arc::new(AtomicI64::new(0));
    let city = CityHandle::start(write::settings(&clock), writer).await.unwrap();
    city.leadership().wait_for(|now| now.leads).await.unwrap();
    let story = CommandHistory::of(&reader, city.read_barrier(PATIENCE).await.unwrap());
    let mut last_of_kind = BTreeMap::new();
    for (number, (at, actor, command)) in story.entries.iter().cloned().enumerate() {
        clock.fetch_max(at.0, Ordering::Relaxed);
        let proposal = Proposal { actor, request_id: format!("req-{number}"), command };
        let applied = city.propose(&proposal, PATIENCE).await.unwrap();
        assert_eq!(applied.verdict, story.verdicts[number], "{proposal:?}");
        if number == story.middle {
            city.snapshot(PATIENCE).await.unwrap();
        }
        last_of_kind.insert(proposal.command.name(), proposal);
    }
    let sent = last_of_kind.keys().copied().chain(["found_city", "set_first_operator"]);
    let missing = Vec::from_iter(&BTreeSet::from_iter(Command::names()) - &sent.collect());
    assert!(missing.is_empty(), "use these commands in the story: {missing:?}");
    for proposal in last_of_kind.into_values() {
        // Most are rejected, and reach only the log and the audit chain. None closes the city.
        let command = marked(&proposal.command);
        if command != proposal.command {
            let request_id = format!("{MARK}request");
            city.propose(&Proposal { command, request_id, ..proposal }, PATIENCE).await.unwrap();
        }
    }
    city.shutdown().await;
    story
}

#[tokio::test(flavor = "multi_thread")]
async fn nothing_of_any_command_is_readable_in_node_backup_or_cold_storage_without_keys() {
    let dir = tempfile::tempdir().unwrap();
    let data = dir.path().join("data");
    write::lay_out(dir.path());
    let logs = tempfile::tempdir().unwrap();
    let output = fs::File::create(logs.path().join("output")).unwrap();
    let filter = tracing_subscriber::EnvFilter::new("debug,openraft=info,h2=info,hyper_util=info");
    let subscriber = tracing_subscriber::fmt().with_env_filter(filter).with_writer(output);
    subscriber.try_init().expect("this test reads the log itself: unset RUST_LOG");
    let dir = write::found_by_link(dir).await;
    let story = tell_story(&data).await;
    until_free(&data).await;

    let without_backup = backup::configure_backup(dir.path());
    let opened = ReleasedNode::start(dir, story.end.0, &people::founder()).await;
    backup::status(&opened, "base", Value::is_u64).await;
    let last = opened.node.city().applied();
    backup::status(&opened, "shipped", |it| it.as_u64() >= Some(last)).await;
    let dir = opened.stop().await;

    // A city with a backup would need a second place for cold storage.
    cold::create_marked_place(dir.path()).await;
    fs::write(dir.path().join("node.toml"), without_backup + cold::TABLE).unwrap();
    let opened = ReleasedNode::start(dir, story.end.0, &people::founder()).await;
    let stored = move_all(opened.by(&json!("founder"))).await["stored"].take();
    assert!(stored["orders"].as_u64() > Some(5), "{stored}");
    let dir = opened.stop().await;

    let mut marks = marks_of(&story, None);
    marks.add("a marked text", MARK.as_bytes());
    assert_eq!(marks.found_in(dir.path(), None), BTreeMap::new());
    let log = marks.found_in(&data.join("raft-log"), Some(&storage::Settings::for_tests().key));
    assert!(log.contains_key("a marked text") && log.len() > 100, "{log:?}");
    for printed in ["lat_e7", "tok_", "the city has a leader"] {
        marks.add(printed, printed.as_bytes());
    }
    let found = marks.found_in(logs.path(), None);
    assert_eq!(Vec::from_iter(found.keys()), ["the city has a leader"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn data_of_the_last_release_is_encrypted_in_the_background_even_if_the_node_is_killed() {
    let folder = Folder::all().into_iter().find(|it| it.level == Level::FIVE.0).unwrap();
    let dir = folder.unpack();
    let data = dir.path().join("data");
    let story = CommandHistory::in_memory();
    for name in ONCE_READABLE {
        let command = name.split(' ').next();
        let found = marks_of(&story, command).found_in(&data, None);
        assert!(found.contains_key(name), "{name} is not among {found:?}");
    }
    let config = dir.path().join("node.toml");
    fs::write(&config, fs::read_to_string(&config).unwrap() + "[upgrade]\nsoak_s = 0\n").unwrap();

    let opened = folder.start_in(dir).await;
    let city = opened.node.city().clone();
    let is_raised = async || (city.levels().unwrap().city >= Level::SIX).then_some(());
    until("the level rises", is_raised).await;
    // Ends the cleanup at the entry that it adds after the rows, before any file is replaced.
    let raised = city.applied();
    tokio::select! {
        _ = city.wait_applied(raised + 1, PATIENCE) => city.halt().await,
        result = city.clean_up() => panic!("it ended without an entry: {result:?}"),
    }
    drop(city);
    let opened = opened.restart().await;
    until("the cleanup ends", async || {
        let last = fs::read_to_string(data.join("cleaned")).ok()?;
        last.contains("encrypted state-").then_some(())
    })
    .await;
    let opened = opened.restart().await;
    same_answers(&folder, &opened).await;
    let _dir = opened.stop().await;
    assert_eq!(marks_of(&story, None).found_in(&data, None), BTreeMap::new());
    let snapshots = files_in(&data).into_iter().filter(|it: &PathBuf| it.ends_with("SNAPSHOT.pb"));
    assert_eq!(snapshots.count(), 1);
}
