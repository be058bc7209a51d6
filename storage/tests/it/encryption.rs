//! Encryption of rows, and the conversion of those that were written below level 6.

use crate::city::TestStore;
use crate::samples;
use domain::ids::OrderId;
use domain::level::CityLevel;
use domain::order::Order;
use domain::{Level, Write};
use std::path::Path;
use std::sync::Arc;
use storage::{Error, Key, Scrub, Settings};

/// Name of a field that every order has.
const FIELD: &[u8] = b"restaurant_id";

fn order(number: u16, revision: u64) -> Write {
    let mut id = [0; 16];
    id[..2].copy_from_slice(&number.to_be_bytes());
    Write::Order(Arc::new(Order { id: OrderId(id), revision, ..samples::order() }))
}

fn level(level: Level) -> Write {
    let later_raises = Vec::new();
    Write::Level(Arc::new(CityLevel { level, revision: 1, two_since: None, later_raises }))
}

/// Closes the store, so that no compaction deletes a file, and searches its state.
fn is_readable(store: TestStore) -> bool {
    let TestStore { writer, reader, dir, .. } = store;
    writer.flush().unwrap();
    let state = dir.path().join(writer.state_name());
    drop((writer, reader));
    let files = std::fs::read_dir(&state).unwrap().map(|it| std::fs::read(it.unwrap().path()));
    let mut contents = files.flatten().chain([storage::stored_bytes(&state).unwrap()]);
    contents.any(|bytes| bytes.windows(FIELD.len()).any(|it| it == FIELD))
}

#[test]
fn rows_are_encrypted_from_level_six_on_with_the_same_fingerprint() {
    let [mut old, mut new] = [TestStore::new(), TestStore::new()];
    old.apply([level(Level::FIVE), order(1, 1)]);
    new.apply([level(Level::SIX), order(1, 1)]);
    let orders = |it: &TestStore| it.reader.view().fingerprints().unwrap()["orders 1"];
    assert_eq!(orders(&old), orders(&new));
    assert!(is_readable(old), "the release before must be able to read it");
    let mut new = new.reopen();
    new.apply([order(2, 1)]);
    assert!(!is_readable(new), "before and after a restart");
}

#[test]
fn folder_opens_only_with_its_key_and_another_changes_nothing() {
    let mut store = TestStore::new();
    store.apply([level(Level::SIX), order(1, 1)]);
    let hash = store.reader.view().fingerprint().unwrap();
    let TestStore { writer, reader, dir, .. } = store;
    writer.flush().unwrap();
    drop((writer, reader));
    let open = |dir: &Path, key| storage::open(dir, &Settings::with_key(key)).map(drop);
    for key in [Key::of_city(&[1; 32]), Key::UNKNOWN] {
        assert!(matches!(open(dir.path(), key), Err(Error::WrongKey)));
    }
    assert_eq!(TestStore::open(dir).reader.view().fingerprint().unwrap(), hash);
}

#[test]
fn old_rows_are_encrypted_in_steps_that_undo_no_write_and_survive_a_restart() {
    const ORDERS: u16 = 600;
    let [mut converted, mut untouched] = [TestStore::new(), TestStore::new()];
    for store in [&mut converted, &mut untouched] {
        store.apply((0..ORDERS).map(|number| order(number, 1)));
        store.writer.flush().unwrap();
        store.apply([level(Level::SIX)]);
    }
    let mut progress = Scrub::default();
    while progress.rows == 0 {
        converted.writer.encrypt_old_rows(&mut progress).unwrap();
    }
    assert!(progress.rows < u64::from(ORDERS));
    let mut converted = converted.reopen();

    let mut progress = Scrub::default();
    let writer = &converted.writer;
    let writes = || (0..ORDERS).step_by(3).map(|number| order(number, 2));
    std::thread::scope(|threads| {
        threads.spawn(|| {
            while !progress.is_done() {
                writer.encrypt_old_rows(&mut progress).unwrap();
            }
        });
        for write in writes() {
            for writer in [writer, &untouched.writer] {
                let mut batch = writer.begin();
                let stamp = domain::Stamp::newest(3, domain::time::Timestamp(0));
                let outcome = crate::city::outcome(3, vec![write.clone()], Vec::new());
                batch.record(&stamp, b"", &crate::city::proposal(), outcome).unwrap();
                batch.commit().unwrap();
            }
        }
    });
    let old = converted.writer.old_files().unwrap();
    assert!(converted.writer.check_replaced(&old).is_err());
    for store in [&mut converted, &mut untouched] {
        store.apply([order(0, 3)]);
    }
    assert!(!converted.writer.has_view_before(&old).unwrap());
    let reader = &converted.reader;
    reader.compaction_steps().iter().for_each(|step| reader.compact(step));
    converted.writer.check_replaced(&old).unwrap();
    assert_eq!(
        reader.view().fingerprint().unwrap(),
        untouched.reader.view().fingerprint().unwrap()
    );
    assert!(!is_readable(converted));
    assert!(is_readable(untouched));
}
