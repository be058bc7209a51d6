//! Restoring a city from the folder of one node. Nodes of the original city are rejected
//! afterwards.

use crate::founding::{founded_by_all, founder};
use crate::group::{Group, PATIENCE, is_not_proposed, wish, within};
use raft::{Member, Settings};
use std::time::Duration;

/// Restores a city from the folder of a node, like `fdnode restore`.
pub(crate) async fn restore(group: &Group, id: u64, members: &[Member]) -> std::io::Result<u64> {
    let opened = storage::open(group.dir(id), &storage::Settings::for_tests());
    let (writer, _reader) = opened.expect("nobody uses the folder");
    raft::restore(writer, members).await
}

async fn requests(group: &Group) -> Vec<String> {
    group.same_history().await.into_iter().map(|entry| entry.request_id).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn city_is_restored_from_one_folder() {
    let mut group = founded_by_all().await;
    for n in 1..=20 {
        group.propose(n % 3 + 1, &wish(n)).await.unwrap();
    }
    let before = requests(&group).await;
    for id in 1..=3 {
        group.kill(id).await;
    }
    assert!(restore(&group, 1, &[]).await.unwrap() > 0);
    group.empty(2);
    let settings = founder(&group, 1);
    group.start_with(1, settings).await.unwrap();
    group.start(2).await.unwrap();
    group.propose(2, &wish(21)).await.unwrap();

    // Node 3 still has the data of the original city. It is rejected and changes nothing.
    let settings = founder(&group, 3);
    group.start_with(3, settings).await.unwrap();
    let old = group.city(3);
    is_not_proposed(&old, &wish(666), Duration::from_secs(2)).await;
    drop(old);
    group.kill(3).await;
    group.empty(3);
    group.start(3).await.unwrap();
    let caught_up = group.city(1).applied();
    group.city(3).wait_applied(caught_up, PATIENCE).await.unwrap();
    let mut expected = before;
    expected.push("r21".to_owned());
    assert_eq!(requests(&group).await, expected);

    // The restored nodes keep their new incarnation after a restart.
    for id in 1..=3 {
        group.kill(id).await;
    }
    for id in [2, 3] {
        group.start(id).await.unwrap();
    }
    group.propose(3, &wish(22)).await.unwrap();
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn restored_copy_runs_separately_from_the_original_city() {
    let mut group = founded_by_all().await;
    group.propose(1, &wish(1)).await.unwrap();
    let leader = group.leader().await;
    group.city(leader).wait_applied(group.city(leader).applied(), PATIENCE).await.unwrap();
    group.kill(1).await;
    group.copy(1, 11);
    let settings = founder(&group, 1);
    group.start_with(1, settings).await.unwrap();

    // The copy is node 1 of a city of three at other addresses.
    let place = |group: &Group, id: u64| Member { id, ..group.member(id + 10) };
    let members: Vec<_> = (1..=3).map(|id| place(&group, id)).collect();
    assert!(restore(&group, 11, &members).await.unwrap() > 0);
    for id in 1..=3 {
        let theirs = group.settings(id + 10);
        let (listen, raft_addr) = (theirs.listen, theirs.raft_addr);
        let settings = Settings { listen, raft_addr, founds: false, ..founder(&group, id) };
        group.start_with(id + 10, settings).await.unwrap();
    }
    let copy = group.city(12);
    copy.propose(&wish(2), PATIENCE).await.unwrap();
    within(copy.applied_watch().wait_for(|applied| *applied > 1)).await.unwrap();
    drop(copy);
    for id in 11..=13 {
        group.kill(id).await;
    }
    group.propose(2, &wish(3)).await.unwrap();
    assert_eq!(requests(&group).await, ["r1", "r3"]);
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn empty_folder_cannot_be_restored() {
    let mut group = Group::new();
    group.start(1).await.unwrap();
    group.kill(1).await;
    let error = restore(&group, 1, &[]).await.unwrap_err();
    assert_eq!(error.to_string(), "this folder contains no city");
    group.end().await;
}
