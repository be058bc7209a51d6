//! Checks that data of released versions gives the same state in this version, entry by entry.
//!
//! Each folder of `released/` contains the state at one entry, and the whole log up to a later one
//! with every kind of command. `expected.json` describes both states as the released version
//! computed them, and from level 2 on has hashes of the states between. If a rule decides an old
//! entry differently, or a record has other bytes, a hash differs. docs/develop/compatibility.md says what
//! to do then.

use super::*;
use crate::settings::WallClock;
use domain::bulk::UploaderClass;
use openraft::storage::RaftStateMachine;
use serde_json::{Value, json};
use std::path::Path;
use std::process::Command;
use storage::{LogDb, Reader, Settings};
use tempfile::TempDir;

const HELP: &str = "\
this version decides or stores something otherwise than the released one did, so that nodes of both \
would differ, and old data would change. Put the old behaviour back. Is the new one meant? Then it \
begins with a new level, and entries below that level keep the old one. docs/develop/compatibility.md, \
\"When a check fails\", says how.";

/// Unpacked folder of a released version.
struct Folder {
    name: String,
    expected: Value,
    dir: TempDir,
}

fn folders() -> Vec<Folder> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../released");
    let mut found = Vec::new();
    for entry in std::fs::read_dir(root).unwrap() {
        let path = entry.unwrap().path();
        let packed = path.join("node.tar.gz");
        if !packed.exists() {
            continue;
        }
        let dir = tempfile::tempdir().unwrap();
        let tar = Command::new("tar").arg("-xzf").arg(&packed).current_dir(dir.path()).status();
        assert!(tar.unwrap().success(), "tar cannot unpack {}", packed.display());
        let expected = std::fs::read(path.join("expected.json")).unwrap();
        let expected = serde_json::from_slice(&expected).unwrap();
        let name = path.file_name().unwrap().to_string_lossy().into_owned();
        found.push(Folder { name, expected, dir });
    }
    assert!(!found.is_empty(), "released/ holds no folder");
    found
}

/// A state to which a log is applied.
struct Replica {
    machine: StateMachine,
    reader: Reader,
}

impl Replica {
    fn open(dir: &Path) -> Self {
        let (writer, reader) = storage::open(dir, &Settings::for_tests()).unwrap();
        let machine = StateMachine::open(Arc::new(writer), 0, WallClock::default()).unwrap();
        Self { machine, reader }
    }

    /// Applies the log up to and including an entry.
    async fn follow(&mut self, log: &LogDb, upto: u64) {
        let next = self.machine.applied().unwrap().0.map_or(0, |id| id.index() + 1);
        let entries = log.read(next, upto + 1, usize::MAX).unwrap();
        assert_eq!(entries.len() as u64, upto + 1 - next, "the log has every entry");
        let entries = entries.into_iter().map(|bytes| Ok((wire::decode_entry(bytes)?, None)));
        self.machine.apply(futures_util::stream::iter(entries)).await.unwrap();
    }

    /// Applies the log up to an entry, and compares each hash that was recorded on the way.
    async fn follow_hashes(&mut self, folder: &Folder, log: &LogDb, upto: u64) {
        let mut equal = self.machine.applied().unwrap().0.map_or(0, |id| id.index());
        for recorded in folder.expected["hashes"].as_array().into_iter().flatten() {
            let index = recorded[0].as_u64().unwrap();
            if index <= equal || index >= upto {
                continue;
            }
            self.follow(log, index).await;
            assert!(
                recorded[1] == hex(self.reader.view().fingerprint().unwrap().0),
                "{}: the state is another one after one of these entries: {:?}\n{HELP}",
                folder.name,
                Vec::from_iter(
                    (equal + 1..=index).filter_map(|at| Some((at, command(log, at)?.name())))
                )
            );
            equal = index;
        }
        self.follow(log, upto).await;
    }

    /// Checks that the state equals the one that the released version recorded under the name
    /// `point`.
    fn is_at(&self, folder: &Folder, point: &str) {
        let expected = &folder.expected[point];
        let index = self.machine.applied().unwrap().0.map(|id| id.index());
        assert_eq!(json!(index), expected["index"], "{}", folder.name);
        let view = self.reader.view();
        let checked = view.verify_audit(0, u64::MAX).unwrap();
        let checked = checked.unwrap_or_else(|broken| panic!("{}: {broken}", folder.name));
        let differ = self.kinds_that_differ(&expected["kinds"]);
        let found = json!([hex(view.fingerprint().unwrap().0), hex(checked.head.0)]);
        assert!(
            found == json!([expected["hash"], expected["audit_head"]]),
            "{}, entry {index:?}: the state is another one in: {differ:?}\n{HELP}",
            folder.name
        );
    }

    /// Returns each column and kind of record (storage/src/column.rs) that differs from the
    /// released state, with its number of rows then and now.
    fn kinds_that_differ(&self, expected: &Value) -> Vec<String> {
        let now = self.reader.view().fingerprints().unwrap();
        let now = now.into_iter().map(|(kind, it)| (kind, json!([it.rows, hex(it.hash.0)])));
        let now: std::collections::BTreeMap<String, Value> = now.collect();
        let before = expected.as_object().unwrap();
        let kinds = before.keys().chain(now.keys().filter(|kind| !before.contains_key(*kind)));
        let differ = kinds.filter(|kind| before.get(*kind) != now.get(*kind));
        let rows = |kinds: Option<&Value>| kinds.map_or(json!(0), |it| it[0].clone());
        let told = |kind: &String| {
            format!("{kind} ({} rows, now {})", rows(before.get(kind)), rows(now.get(kind)))
        };
        differ.map(told).collect()
    }
}

/// Reads the command of a log entry. `None` for an entry of Raft itself.
fn command(log: &LogDb, index: u64) -> Option<domain::Command> {
    let bytes = log.read(index, index + 1, usize::MAX).unwrap().remove(0);
    let openraft::EntryPayload::Normal(logged) = wire::decode_entry(bytes).unwrap().payload else {
        return None;
    };
    Some(storage::codec::decode_proposal(&logged.proposal).unwrap().command)
}

/// Checks that each command needs the level that it needed in the release. A replay does not notice
/// a lower one, with which the command could reach a node that does not know it.
fn needs_the_same_levels(folder: &Folder, log: &LogDb) {
    // The first release had only one level.
    let Some(recorded) = folder.expected.get("levels") else { return };
    let (first, levels): (u64, Vec<u32>) = serde_json::from_value(recorded.clone()).unwrap();
    for (index, level) in (first..).zip(levels) {
        let command = command(log, index).unwrap();
        let (release, name) = (&folder.name, command.name());
        assert_eq!(command.since().0, level, "{release}, level of entry {index}, {name}:\n{HELP}");
    }
}

fn hex(bytes: [u8; 32]) -> String {
    data_encoding::HEXLOWER.encode(&bytes)
}

#[tokio::test(flavor = "multi_thread")]
async fn replaying_the_log_of_a_released_version_gives_the_states_that_it_recorded() {
    for folder in folders() {
        let upto = |point: &str| folder.expected[point]["index"].as_u64().unwrap();
        let mut old = Replica::open(&folder.dir.path().join("data"));
        let log = old.machine.writer.log();
        old.is_at(&folder, "first");
        needs_the_same_levels(&folder, &log);

        // Starts with an empty state, since a node that is rebuilt from the log must have
        // the same one.
        let dir = tempfile::tempdir().unwrap();
        let mut new = Replica::open(dir.path());
        for point in ["first", "last"] {
            new.follow_hashes(&folder, &log, upto(point)).await;
            new.is_at(&folder, point);
        }

        old.follow(&log, upto("last")).await;
        old.is_at(&folder, "last");
    }
}

/// A log that reaches these limits would be too large for the repository.
#[test]
fn largest_upload_limits_of_level_two_do_not_change() {
    let classes = [UploaderClass::Courier, UploaderClass::Staff, UploaderClass::Platform];
    let limits = classes.map(|class| (class.bytes_a_day(), class.pictures_a_day()));
    assert_eq!(limits, [(200 << 20, 400), (1 << 30, 2_000), (u64::MAX, 2_000)], "{HELP}");
}
