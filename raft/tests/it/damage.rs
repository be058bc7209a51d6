//! Disks that return other data than was written.

use crate::group::{Group, PATIENCE, wish, within};
use std::fs;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};

fn tables(dir: &Path, found: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(dir).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            tables(&path, found);
        } else if path.extension().is_some_and(|end| end == "sst") {
            found.push(path);
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn node_stops_after_finding_disk_damage_in_data_that_no_request_reads() {
    let mut group = Group::founded().await;
    for n in 0..40 {
        group.propose(1, &wish(n)).await.unwrap();
    }
    group.same_history().await;
    let hurt = group.follower().await;
    // A snapshot flushes the state, so that there are files to damage.
    group.city(hurt).snapshot(PATIENCE).await.unwrap();
    group.kill(hurt).await;
    let mut found = Vec::new();
    // A file that only the snapshot still has would not be read.
    let state = fs::read_to_string(group.dir(hurt).join("CURRENT_STATE")).unwrap();
    tables(&group.dir(hurt).join(state.trim_end()), &mut found);
    let largest = found.into_iter().max_by_key(|path| fs::metadata(path).unwrap().len()).unwrap();
    let file = fs::File::options().write(true).open(&largest).unwrap();
    // Damages the first block, which no other read needs soon.
    file.write_all_at(&[0x5a; 16], 16).unwrap();
    group.start(hurt).await.unwrap();
    let mut stopped = group.city(hurt).stopped();
    let why = within(stopped.wait_for(Option::is_some)).await.unwrap().clone().unwrap();
    assert!(why.contains("damaged") && why.contains("replace this node"), "{why}");
    assert!(group.propose(hurt, &wish(100)).await.is_err(), "it acknowledges nothing");
    group.shut_down(hurt).await; // as its process does, since it may be the leader
    let whole = (1..=3).find(|id| *id != hurt).unwrap();
    group.propose(whole, &wish(101)).await.unwrap();
    group.end().await;
}

/// An unreadable sector: the data is not known to be wrong, but no read can continue after it.
#[tokio::test(flavor = "multi_thread")]
async fn node_with_an_unreadable_sector_stops_and_reports_the_place() {
    let (dir, disk) = (tempfile::tempdir().unwrap(), storage::MemoryDisk::new(1));
    let few = storage::Settings {
        block_cache_bytes: 0,
        cached_records: 100,
        ..storage::Settings::for_tests()
    };
    let (writer, _reader) = storage::open_in_memory(&disk, dir.path(), &few).unwrap();
    disk.lose_a_sector();
    let city = raft::CityHandle::start(Group::new().settings(1), writer).await.unwrap();
    let mut stopped = city.stopped();
    let why = within(stopped.wait_for(Option::is_some)).await.unwrap().clone().unwrap();
    assert!(why.contains("input/output error") && why.contains("raft-log"), "{why}");
    assert!(why.contains("replace this node"), "{why}");
    city.shutdown().await;
}

/// The state may be on disk before the log, since a majority has the entries.
#[tokio::test(flavor = "multi_thread")]
async fn stored_state_that_is_newer_than_the_stored_log_does_not_count_as_disk_damage() {
    let mut group = Group::founded().await;
    for n in 0..20 {
        group.propose(1, &wish(n)).await.unwrap();
    }
    let ahead = group.follower().await;
    group.city(ahead).snapshot(PATIENCE).await.unwrap();
    for n in 20..40 {
        group.propose(ahead, &wish(n)).await.unwrap();
    }
    // The state is flushed now, and the node is about to lose the last entries of its log. All
    // nodes restart before that: a running leader would remember that this node has confirmed these
    // entries, which it never does before they are synced. Both other nodes have them too.
    group.same_history().await;
    group.shut_down(ahead).await;
    for id in (1..=3).filter(|id| *id != ahead) {
        group.shut_down(id).await;
    }
    {
        let settings = storage::Settings::for_tests();
        let (writer, _reader) = storage::open(group.dir(ahead), &settings).unwrap();
        let log = writer.log();
        let (last, _) = log.last().unwrap().unwrap();
        log.truncate_from(last - 5).await.unwrap();
        let (done, synced) = tokio::sync::oneshot::channel();
        log.sync(Box::new(move |result| done.send(result).unwrap())).unwrap();
        synced.await.unwrap().unwrap();
    }
    for id in 1..=3 {
        group.start(id).await.unwrap();
    }
    group.propose(ahead, &wish(100)).await.unwrap();
    group.same_history().await;
    group.end().await;
}
