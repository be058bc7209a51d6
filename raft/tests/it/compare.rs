//! Tests that a replica whose data differs from the others is detected, and that correct ones cause
//! no false alarm.

use crate::group::{Group, PATIENCE, TIMINGS, found_city, wish, within};
use crate::restoring::restore;
use domain::time::Timestamp;
use domain::{Proposal, Stamp};
use futures_util::future::join_all;
use raft::{Difference, ReplicaStatus, Settings, StartError, Subject, Timings};
use std::time::Duration;
use storage::Writer;

/// Starts a node that compares all its data several times a second.
async fn start_eager(group: &mut Group, id: u64) {
    let timings = Timings { compare_ms: 30, compare_data_ms: 200, compare_soon_ms: 200, ..TIMINGS };
    let settings = Settings { timings, ..group.settings(id) };
    group.start_with(id, settings).await.unwrap();
}

/// Stops a node, and changes its stored state directly, without a log entry.
async fn tamper(group: &mut Group, id: u64, change: impl FnOnce(&Writer)) {
    group.same_history().await;
    group.shut_down(id).await;
    let (writer, _reader) = storage::open(group.dir(id), &storage::Settings::for_tests()).unwrap();
    change(&writer);
    writer.flush().unwrap();
}

/// Decides a proposal that no other node has seen, so that the next decisions differ.
fn decide_alone(proposal: Proposal) -> impl FnOnce(&Writer) {
    move |writer| {
        let (mut batch, stamp) = (writer.begin(), Stamp::newest(1, Timestamp(1)));
        let outcome = domain::apply(&batch, &stamp, proposal.clone()).unwrap();
        batch.record(&stamp, b"", &proposal, outcome).unwrap();
        batch.commit().unwrap();
    }
}

/// Changes one stored row without affecting any decision: appends an unknown protobuf field to the
/// stored list of members.
fn change_a_row(writer: &Writer) {
    let mut batch = writer.begin();
    batch.set_membership([writer.membership().unwrap().unwrap(), vec![15 << 3, 1]].concat());
    batch.commit().unwrap();
}

async fn reason_to_stop(group: &Group, id: u64) -> String {
    let mut stopped = group.city(id).stopped();
    within(stopped.wait_for(Option::is_some)).await.unwrap().clone().unwrap()
}

/// Waits until a node's result of comparing its replica with the others fulfils a condition.
async fn reports(group: &Group, id: u64, is_wanted: impl Fn(&ReplicaStatus) -> bool) {
    let mut looks = tokio::time::interval(Duration::from_millis(10));
    within(async {
        while !is_wanted(&group.city(id).status().replica) {
            assert_eq!(group.city(id).status().stopped, None, "node {id}");
            looks.tick().await;
        }
    })
    .await;
}

/// Checks that all running nodes have the same data after a new log entry, and that each reports
/// its agreement with the majority.
async fn all_agree(group: &Group) {
    let entry = wish(u64::MAX);
    let views: Vec<_> = group.nodes.values().map(|node| node.city.view_after(&entry)).collect();
    let index = group.propose(group.leader().await, &entry).await.unwrap().index;
    let views = within(join_all(views)).await;
    let hashes: Vec<_> =
        views.into_iter().map(|view| view.unwrap().fingerprint().unwrap()).collect();
    assert!(hashes.iter().all(|hash| *hash == hashes[0]), "{hashes:?}");
    for id in group.nodes.keys() {
        reports(group, *id, |it| it.decisions_confirmed >= Some(index) && it.undecided.is_none())
            .await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn leader_whose_state_differs_stops_and_is_repaired_once_but_not_a_second_time() {
    let mut group = Group::new();
    group.kept_entries = 1;
    group.found().await;
    let (right, wrong) = (group.leader().await, group.follower().await);
    tamper(&mut group, wrong, decide_alone(found_city())).await;
    group.start(wrong).await.unwrap();
    group.make_leader(wrong).await;
    group.city(wrong).snapshot(PATIENCE).await.unwrap();
    let index = group.propose(right, &wish(1)).await.unwrap().index;
    let why = reason_to_stop(&group, wrong).await;
    assert!(why.contains(&format!("the decision of log entry {index}. Start it again")), "{why}");
    assert!(!group.city(wrong).leadership().borrow().leads, "it has handed over");
    assert!(group.dir(wrong).join("evidence/CURRENT").is_file());
    let snapshot = format!("snapshot-{:020}", group.city(wrong).status().snapshot.unwrap());
    group.shut_down(wrong).await;

    // The others go on, and cut their logs behind the end of the stopped node's.
    for n in 2..10 {
        group.propose(right, &wish(n)).await.unwrap();
    }
    group.same_history().await;
    for id in group.nodes.keys() {
        group.city(*id).snapshot(PATIENCE).await.unwrap();
    }
    group.start(wrong).await.unwrap();
    assert_eq!(group.nodes[&wrong].reader.view().city().unwrap(), None, "right from the start");
    assert!(!group.dir(wrong).join(snapshot).exists(), "it had the wrong state");
    all_agree(&group).await;
    let status = group.city(wrong).status();
    assert!(status.replica.repaired_ms.is_some());
    assert!(status.warnings()[0].contains("its data was replaced"), "{status:?}");
    std::fs::remove_dir_all(group.dir(wrong).join("evidence")).unwrap();
    reports(&group, wrong, |it| it.warnings().is_empty()).await;

    tamper(&mut group, wrong, decide_alone(wish(20))).await;
    group.start(wrong).await.unwrap();
    group.propose(right, &wish(21)).await.unwrap();
    assert!(reason_to_stop(&group, wrong).await.contains("second time within a week"));
    group.shut_down(wrong).await;
    let refused = group.start(wrong).await;
    assert!(matches!(refused, Err(StartError::DiffersAgain { .. })), "{refused:?}");
    all_agree(&group).await;
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn node_with_a_tampered_row_stops_and_serves_again_only_with_another_nodes_state() {
    let mut group = Group::founded().await;
    group.propose(1, &found_city()).await.unwrap();
    let wrong = group.follower().await;
    tamper(&mut group, wrong, change_a_row).await;
    start_eager(&mut group, wrong).await;
    let why = reason_to_stop(&group, wrong).await;
    assert!(why.contains("the data after log entry"), "{why}");
    group.same_history().await;
    let before = group.city(wrong).status();
    for id in 1..=3 {
        group.kill(id).await;
    }
    let refused = restore(&group, wrong, &[]).await.unwrap_err();
    assert!(refused.to_string().contains("differs from that of the other nodes"), "{refused}");
    let refused = group.start(wrong).await;
    assert!(matches!(refused, Err(StartError::NotRepaired { .. })), "{refused:?}");

    // One node without a majority is enough as the source, and then needs the repaired one's vote.
    group.start(wrong % 3 + 1).await.unwrap();
    start_eager(&mut group, wrong).await;
    all_agree(&group).await;
    let after = group.city(wrong).status();
    assert_eq!(after.purged, None, "it has kept its log");
    assert!(after.term > before.term);
    reports(&group, wrong, |it| it.data_confirmed_ms.is_some()).await;
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn differing_replicas_report_it_but_keep_running_if_neither_has_a_majority() {
    let mut group = Group::founded().await;
    let (right, wrong) = (group.leader().await, group.follower().await);
    let away = 6 - right - wrong;
    tamper(&mut group, wrong, decide_alone(found_city())).await;
    group.start(wrong).await.unwrap();
    group.kill(away).await;
    let subject = Subject::Decision(group.propose(right, &wish(1)).await.unwrap().index);
    for (id, other) in [(right, wrong), (wrong, right)] {
        let expected = Some(Difference { subject, nodes: vec![other] });
        reports(&group, id, |it| it.undecided == expected).await;
        let status = group.city(id).status();
        assert!(status.warnings()[0].contains("no majority agrees"), "{status:?}");
        group.propose(id, &wish(id + 1)).await.unwrap();
    }
    assert!(!group.dir(wrong).join("differs").exists());

    // The third node decides the same entry, and with it who is right.
    group.start(away).await.unwrap();
    assert!(reason_to_stop(&group, wrong).await.contains("the decision of log entry"));
    reports(&group, right, |it| it.undecided.is_none()).await;
    group.shut_down(wrong).await;
    all_agree(&group).await;
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn nodes_of_different_releases_compare_their_data_but_not_the_results_of_entries() {
    let mut group = Group::founded().await;
    let (right, wrong) = (group.leader().await, group.follower().await);
    tamper(&mut group, wrong, decide_alone(found_city())).await;
    let timings = Timings { compare_ms: 30, compare_soon_ms: 1_000, ..TIMINGS };
    let settings = Settings { release: "next".to_owned(), timings, ..group.settings(wrong) };
    group.start_with(wrong, settings).await.unwrap();
    group.propose(right, &wish(1)).await.unwrap();
    let why = reason_to_stop(&group, wrong).await;
    assert!(why.contains("the data after log entry"), "{why}");
    group.end().await;
}

/// Makes a snapshot, and waits until the log before it is removed.
async fn purge(group: &Group, id: u64) {
    let made = group.city(id).snapshot(PATIENCE).await.unwrap();
    let is_purged = || group.city(id).status().purged >= Some(made - group.kept_entries);
    reports(group, id, |_| is_purged()).await;
}

/// Checks that no running node has seen a difference.
fn is_calm(group: &Group) {
    for (id, node) in &group.nodes {
        let status = node.city.status();
        assert_eq!((status.stopped, status.replica.undecided), (None, None), "node {id}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn replica_comparison_has_no_false_alarm_from_restarts_snapshots_joins_or_a_restore() {
    let mut group = Group::new();
    group.kept_entries = 1;
    for id in 1..=3 {
        start_eager(&mut group, id).await;
    }
    group.bootstrap().await;
    group.propose(1, &found_city()).await.unwrap();
    for writer in 1..=4 {
        let city = group.city(1);
        group.run_on(1, async move {
            for n in (writer << 32)..((writer + 1) << 32) {
                drop(city.propose(&wish(n), PATIENCE).await); // some fail during an election
                // A stopped node refuses at once, and its runtime could never end this task.
                tokio::task::yield_now().await;
            }
        });
    }
    let compared_again = async |group: &Group| {
        for id in group.nodes.keys() {
            let before = group.city(*id).status().replica;
            reports(group, *id, |it| it.data_confirmed_ms > before.data_confirmed_ms).await;
            reports(group, *id, |it| it.decisions_confirmed > before.decisions_confirmed).await;
        }
        is_calm(group);
    };
    compared_again(&group).await;
    group.make_leader(2).await;
    group.kill(2).await; // the leader, whose state is not flushed
    start_eager(&mut group, 2).await;
    compared_again(&group).await;

    group.shut_down(3).await;
    compared_again(&group).await;
    // A leader keeps entries that it is trying to send, so the next one cuts its log before.
    let next = group.follower().await;
    purge(&group, next).await;
    group.make_leader(next).await;
    start_eager(&mut group, 3).await;
    start_eager(&mut group, 4).await;
    group.city(1).add_node(group.member(4)).await.unwrap();
    compared_again(&group).await;
    assert!(group.city(3).status().snapshot.is_some(), "it has installed one");

    // Node 4 stays in the original city, and calls the nodes of the restored one.
    for id in 1..=4 {
        group.kill(id).await;
    }
    start_eager(&mut group, 4).await; // after a restart it is not the leader
    let members: Vec<_> = (1..=3).map(|id| group.member(id)).collect();
    restore(&group, 2, &members).await.unwrap();
    group.empty(1);
    group.empty(3);
    for id in 1..=3 {
        start_eager(&mut group, id).await;
    }
    for id in 1..=3 {
        reports(&group, id, |it| it.data_confirmed_ms.is_some()).await;
    }
    is_calm(&group);
    group.kill(4).await;
    all_agree(&group).await;
    group.end().await;
}
