//! Files of RocksDB after a crash: synced data is there, no change is there in part, and a log that
//! has lost confirmed data is rejected.

use crate::city::TestStore;
use crate::engine::open;
use crate::log::{entries, log, synced};
use crate::samples;
use domain::Write;
use domain::order::OrderStatus;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};
use storage::Error;
use tempfile::TempDir;

#[test]
fn power_failure_loses_an_unflushed_change_and_its_applied_log_index_together() {
    let mut city = TestStore::new();
    city.apply([Write::Order(samples::order().into())]);
    city.writer.flush().unwrap();
    let durable = |city: &TestStore| city.writer.durable_position().unwrap();
    assert_eq!(durable(&city), Some(1u64.to_be_bytes().to_vec()));

    let mut accepted = samples::order();
    accepted.status = OrderStatus::Accepted;
    city.apply([Write::Order(accepted.clone().into())]);
    assert_eq!(city.writer.position().unwrap(), Some(2u64.to_be_bytes().to_vec()));
    assert_eq!(durable(&city), Some(1u64.to_be_bytes().to_vec()), "only in memory");

    // Simulates a power failure: copies the files without the memtables.
    let cut = tempfile::tempdir().unwrap();
    copy_tree(city.dir.path(), cut.path());
    let mut city = TestStore::open(cut);
    assert_eq!(city.index, 1, "the position went back together with its effects");
    let view = city.reader.view();
    assert_eq!(view.order(accepted.id).unwrap(), Some(samples::order().into()));
    let list = view.orders_of_restaurant(accepted.restaurant_id, &[], None, 9).unwrap();
    assert_eq!(list.orders, [samples::order().into()]);

    city.apply([Write::Order(accepted.clone().into())]); // raft applies entry 2 again
    let view = city.reader.view();
    assert_eq!(view.order(accepted.id).unwrap(), Some(accepted.clone().into()));
    assert_eq!(view.verify_audit(0, 9).unwrap().unwrap().entries, 2);
}

#[tokio::test]
async fn synced_data_survives_a_crash() {
    let dir = TempDir::new().unwrap();
    let opened = log(dir.path());
    opened.log.put_meta("vote", b"vote 1".to_vec()).await.unwrap();
    opened.log.append(entries(0..100)).await.unwrap();
    synced(&opened.log).await.unwrap();
    // Simulates `kill -9`: copies the files while the database is open.
    let killed = TempDir::new().unwrap();
    copy_log(dir.path(), killed.path());
    let again = log(killed.path());
    assert_eq!(again.log.last().unwrap().unwrap().0, 99);
    assert_eq!(again.log.read(0, 100, usize::MAX).unwrap().len(), 100);
    assert_eq!(again.log.get_meta("vote").unwrap().as_deref(), Some(&b"vote 1"[..]));
}

/// Lets `lose` damage the files of a node that has confirmed data. Returns whether its next start
/// is rejected.
async fn quarantined(lose: impl AsyncFnOnce(&Path)) -> bool {
    let dir = TempDir::new().unwrap();
    let opened = log(dir.path());
    opened.log.put_meta("vote", b"vote 1".to_vec()).await.unwrap();
    opened.log.append(entries(0..10)).await.unwrap();
    synced(&opened.log).await.unwrap();
    let old = TempDir::new().unwrap();
    copy_log(dir.path(), old.path());
    opened.log.put_meta("vote", b"vote 2".to_vec()).await.unwrap();
    opened.log.append(entries(10..20)).await.unwrap();
    synced(&opened.log).await.unwrap();
    let mark = fs::read(dir.path().join("raft-log.mark")).unwrap();
    drop(opened);
    fs::write(old.path().join("raft-log.mark"), mark).unwrap();
    lose(old.path()).await;
    match open(old.path()) {
        Ok(_) => false,
        Err(Error::Quarantined { .. }) => true,
        Err(other) => panic!("{other}"),
    }
}

#[tokio::test]
async fn log_that_lost_confirmed_entries_is_quarantined() {
    assert!(quarantined(async |_: &Path| ()).await, "ten entries and a vote are missing");
    let empty = async |dir: &Path| fs::remove_dir_all(dir.join("raft-log")).unwrap();
    assert!(quarantined(empty).await, "all of it is missing");
    let both = async |dir: &Path| {
        fs::remove_dir_all(dir.join("raft-log")).unwrap();
        fs::remove_file(dir.join("raft-log.mark")).unwrap();
    };
    assert!(!quarantined(both).await, "an empty directory is a new node");
}

#[tokio::test]
async fn log_that_lost_a_confirmed_vote_is_quarantined() {
    let dir = TempDir::new().unwrap();
    let opened = log(dir.path());
    opened.log.append(entries(0..10)).await.unwrap();
    opened.log.put_meta("vote", b"vote 1".to_vec()).await.unwrap();
    synced(&opened.log).await.unwrap();
    let old = TempDir::new().unwrap();
    copy_log(dir.path(), old.path());
    opened.log.put_meta("vote", b"vote 2".to_vec()).await.unwrap();
    opened.log.put_meta("committed", b"no vote".to_vec()).await.unwrap();
    synced(&opened.log).await.unwrap();
    let mark = fs::read(dir.path().join("raft-log.mark")).unwrap();
    fs::write(old.path().join("raft-log.mark"), mark).unwrap();
    let Err(error) = open(old.path()) else { panic!("the vote is missing") };
    expect_test::expect![[r#"
        the Raft log has lost data that this node had confirmed:
        promised LogExtent { end:
        10, votes:
        2 }, found LogExtent { end:
        10, votes:
        1 }; replace this node"#]]
    .assert_eq(&error.to_string().replace(": ", ":\n"));
}

/// Copies the log and the file with its confirmed extent (the mark), but not the state.
fn copy_log(from: &Path, to: &Path) {
    fs::create_dir_all(to.join("raft-log")).unwrap();
    for entry in fs::read_dir(from.join("raft-log")).unwrap() {
        let entry = entry.unwrap();
        if entry.file_name() != "LOCK" {
            fs::copy(entry.path(), to.join("raft-log").join(entry.file_name())).unwrap();
        }
    }
    fs::copy(from.join("raft-log.mark"), to.join("raft-log.mark")).unwrap();
}

/// Copies the files of open databases as they are at one moment. RocksDB compacts in the
/// background, so the copy is repeated until no file has changed meanwhile.
fn copy_tree(from: &Path, to: &Path) {
    const TRIES: usize = 1_000;
    let copy = |name: &PathBuf| {
        fs::create_dir_all(to.join(name).parent().unwrap())?;
        fs::copy(from.join(name), to.join(name))
    };
    let is_whole_copy = || {
        fs::remove_dir_all(to)?;
        fs::create_dir(to)?;
        let before = file_lengths(from, Path::new(""))?;
        before.keys().try_for_each(|name| copy(name).map(drop))?;
        io::Result::Ok(file_lengths(from, Path::new(""))? == before)
    };
    for _ in 0..TRIES {
        match is_whole_copy() {
            Ok(true) => return,
            Ok(false) => {}
            Err(error) => assert_eq!(error.kind(), io::ErrorKind::NotFound),
        }
    }
    panic!("the files changed during each of {TRIES} copies");
}

/// Returns the length of each file below a folder of `root`, except lock files.
fn file_lengths(root: &Path, folder: &Path) -> io::Result<BTreeMap<PathBuf, u64>> {
    let mut lengths = BTreeMap::new();
    for entry in fs::read_dir(root.join(folder))? {
        let entry = entry?;
        let (name, about) = (folder.join(entry.file_name()), entry.metadata()?);
        if about.is_dir() {
            lengths.extend(file_lengths(root, &name)?);
        } else if entry.file_name() != "LOCK" {
            lengths.insert(name, about.len());
        }
    }
    Ok(lengths)
}
