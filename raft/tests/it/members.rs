//! Added and removed nodes, snapshots, and transfers of leadership.

use crate::group::{Group, PATIENCE, until, wish};
use raft::MembershipError;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// Makes enough proposals that a snapshot and a purge remove all earlier ones from the log.
async fn fill(group: &Group, from: u64, count: u64) {
    for n in from..from + count {
        group.propose(n % 3 + 1, &wish(n)).await.unwrap();
    }
    group.same_history().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn new_node_receives_a_snapshot_if_the_log_is_purged() {
    let mut group = Group::new();
    group.kept_entries = 0;
    group.found().await;
    fill(&group, 0, 60).await;
    for id in 1..=3 {
        let made = group.city(id).snapshot(PATIENCE).await.unwrap();
        let status = group.city(id).status();
        assert!(made >= 60 && status.snapshot == Some(made), "{status:?}");
    }
    let leader = group.leader().await;
    let lost = group.follower().await;
    until(async || group.city(leader).status().purged >= Some(60)).await;

    group.kill(lost).await;
    group.start(4).await.unwrap();
    let operator = group.city(leader);
    operator.add_node(group.member(4)).await.unwrap();
    operator.remove_node(lost).await.unwrap();
    let status = operator.status();
    let members: Vec<_> = status.members.iter().map(|m| (m.member.id, m.voter)).collect();
    let mut expected: Vec<_> = [1, 2, 3, 4].into_iter().filter(|id| *id != lost).collect();
    expected.sort_unstable();
    assert_eq!(members, expected.into_iter().map(|id| (id, true)).collect::<Vec<_>>());

    let installed = group.city(4).status();
    assert!(installed.snapshot >= Some(60), "{installed:?}");
    assert!(group.same_history().await.len() >= 60);

    // A node that has installed a snapshot can restart, survive a crash, and lead.
    group.propose(4, &wish(1_000)).await.unwrap();
    group.kill(4).await;
    group.start(4).await.unwrap();
    group.make_leader(4).await;
    group.propose(4, &wish(1_001)).await.unwrap();
    assert_eq!(group.same_history().await.last().unwrap().request_id, "r1001");
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn returning_node_receives_a_snapshot_after_a_long_absence() {
    let mut group = Group::new();
    group.kept_entries = 0;
    group.found().await;
    let away = group.follower().await;
    group.kill(away).await;
    let leader = group.leader().await;
    for n in 0..40 {
        group.propose(leader, &wish(n)).await.unwrap();
    }
    let other = 6 - leader - away;
    group.same_history().await;
    for id in [leader, other] {
        group.city(id).snapshot(PATIENCE).await.unwrap();
    }
    // The new leader had no reason to keep the entries that the absent node lacks.
    until(async || group.city(other).status().purged >= Some(40)).await;
    group.make_leader(other).await;
    group.start(away).await.unwrap();
    assert_eq!(group.same_history().await.len(), 40);
    until(async || group.city(away).status().snapshot >= Some(40)).await;
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn members_can_be_changed_on_any_node_and_invalid_changes_are_rejected() {
    let mut group = Group::founded_steady().await;
    let follower = group.city(group.follower().await);
    let invalid = |done: Result<(), MembershipError>| {
        let error = done.unwrap_err();
        let MembershipError::Invalid(why) = error else { panic!("{error}") };
        why
    };
    let mut moved = group.member(1);
    moved.raft_addr = "127.0.0.1:1".into();
    assert_eq!(invalid(follower.add_node(moved).await), "node 1 is a member with another address");
    follower.add_node(group.member(2)).await.expect("a repeat is fine");
    follower.remove_node(77).await.expect("it is gone, as asked");
    assert_eq!(invalid(follower.transfer_leader(Some(9)).await), "node 9 cannot vote");

    group.start(5).await.unwrap();
    follower.add_node(group.member(5)).await.unwrap();
    group.propose(5, &wish(1)).await.unwrap();
    follower.remove_node(5).await.unwrap();
    until(async || follower.status().members.len() == 3).await;
    group.kill(5).await;
    let reused = invalid(group.city(1).add_node(group.member(0)).await);
    assert_eq!(reused, "the id was already used: choose one above 3");
    group.end().await;
}

/// Checks that an emptied disk is rejected under the id of a removed node.
async fn is_refused(group: &Group, at: u64, id: u64) {
    let refused = group.city(at).add_node(group.member(id)).await.unwrap_err();
    let MembershipError::Invalid(why) = &refused else { panic!("{refused}") };
    assert_eq!(why, "the id was already used: choose one above 5", "node {id}, asked at {at}");
}

#[tokio::test(flavor = "multi_thread")]
async fn id_of_a_removed_node_is_never_used_again() {
    let mut group = Group::steady();
    group.kept_entries = 0;
    group.found().await;
    group.raise_level(1, 2).await;
    for id in [4, 5] {
        group.start(id).await.unwrap();
        group.city(1).add_node(group.member(id)).await.unwrap();
    }
    for id in [5, 4] {
        group.city(2).remove_node(id).await.unwrap();
        group.kill(id).await;
        group.empty(id);
        group.start(id).await.unwrap();
    }
    for (at, id) in [(1, 5), (2, 5), (3, 4)] {
        is_refused(&group, at, id).await;
    }

    for id in [4, 5] {
        group.kill(id).await;
    }

    // The id stays used after the log was purged, and on a node that has the city from a snapshot.
    fill(&group, 0, 10).await;
    for id in 1..=3 {
        group.city(id).snapshot(PATIENCE).await.unwrap();
    }
    group.start(6).await.unwrap();
    group.city(1).add_node(group.member(6)).await.unwrap();
    group.city(1).remove_node(6).await.unwrap();
    group.kill(6).await;
    group.start(7).await.unwrap();
    let refused = group.city(3).add_node(group.member(6)).await.unwrap_err();
    assert!(refused.to_string().contains("choose one above 6"), "{refused}");
    group.city(3).add_node(group.member(7)).await.unwrap();
    group.make_leader(7).await;
    let refused = group.city(7).add_node(group.member(5)).await.unwrap_err();
    assert!(refused.to_string().contains("choose one above 7"), "{refused}");
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn leader_can_be_removed() {
    let mut group = Group::founded_steady().await;
    let leader = group.leader().await;
    group.city(leader).remove_node(leader).await.unwrap();
    group.kill(leader).await;
    let next = group.leader().await;
    assert_ne!(next, leader);
    group.propose(next, &wish(1)).await.unwrap();
    assert_eq!(group.city(next).status().members.len(), 2);
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn change_of_members_waits_for_a_leader_before_it_is_refused() {
    let mut group = Group::new();
    group.start(1).await.unwrap();
    let began = std::time::Instant::now();
    let refused = group.city(1).remove_node(2).await.unwrap_err();
    assert!(matches!(refused, MembershipError::NotProposed { leader: None, .. }), "{refused}");
    assert!(began.elapsed().as_secs() >= 4, "{:?}", began.elapsed());
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn removal_is_rejected_if_no_majority_would_remain() {
    let mut group = Group::founded_steady().await;
    let leader = group.leader().await;
    let dead = group.follower().await;
    let other = 6 - leader - dead;
    group.kill(dead).await;
    let error = group.city(leader).remove_node(other).await.unwrap_err();
    let MembershipError::Invalid(why) = error else { panic!("{error}") };
    assert!(why.contains(&format!("node {dead} would remain and does not answer")), "{why}");
    assert_eq!(group.city(leader).status().members.len(), 3);

    group.propose(leader, &wish(1)).await.unwrap();
    group.city(leader).remove_node(dead).await.unwrap();
    assert_eq!(group.city(leader).status().members.len(), 2);
    group.propose(leader, &wish(2)).await.unwrap();
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn leadership_can_be_transferred_during_proposals() {
    let group = Group::founded_steady().await;
    let cities: Vec<_> = (1..=3).map(|id| group.city(id)).collect();
    let is_over = Arc::new(AtomicBool::new(false));
    let proposer = tokio::spawn({
        let (city, is_over) = (cities[0].clone(), Arc::clone(&is_over));
        async move {
            let mut indexes = Vec::new();
            for n in (0..).take_while(|n| *n < 200 || !is_over.load(Ordering::SeqCst)) {
                indexes.push(city.propose(&wish(n), PATIENCE).await.unwrap().index);
            }
            indexes
        }
    });
    for to in [2, 3, 1] {
        let now = cities[0].applied();
        cities[0].wait_applied(now + 10, PATIENCE).await.unwrap();
        cities[0].transfer_leader(Some(to)).await.unwrap();
        assert_eq!(group.leader().await, to);
    }
    is_over.store(true, Ordering::SeqCst);
    let indexes = proposer.await.unwrap();
    let history = group.same_history().await;
    assert_eq!(history.iter().map(|e| e.index).collect::<Vec<_>>(), indexes);
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn city_accepts_proposals_again_after_a_transfer_to_a_dead_node() {
    let mut group = Group::founded().await;
    group.same_history().await;
    let (leader, dead) = (group.leader().await, group.follower().await);
    let term = group.city(leader).status().term;
    group.kill(dead).await;
    let done = group.city(leader).transfer_leader(Some(dead)).await;
    assert!(matches!(done, Ok(()) | Err(MembershipError::Unknown(_))), "{done:?}");
    group.propose(leader, &wish(1)).await.unwrap();
    assert!(group.city(leader).status().term > term);
    group.end().await;
}
