//! Proposals and reads without failures, and rejected proposals.

use crate::group::{Group, PATIENCE, found_city, is_yes, until, wish};
use domain::Verdict;
use futures_util::future::join_all;
use raft::{Limits, PROPOSAL_BYTES, ProposeError, Refusal, Timings};
use std::time::{Duration, Instant};

#[tokio::test(flavor = "multi_thread")]
async fn proposals_on_every_node_have_the_same_result_everywhere() {
    let group = Group::founded_steady().await;
    let mut indexes = Vec::new();
    for round in 0..5 {
        let wishes: Vec<_> = (1..=3).map(|id| wish(10 * round + id)).collect();
        let proposed = (1..=3).zip(&wishes).map(|(id, wish)| group.propose(id, wish));
        for applied in join_all(proposed).await {
            indexes.push(applied.unwrap().index);
        }
    }
    indexes.sort_unstable();
    let history = group.same_history().await;
    assert_eq!(history.iter().map(|e| e.index).collect::<Vec<_>>(), indexes);
    assert!(history.is_sorted_by_key(|e| e.at), "time never moves back");
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn each_of_many_simultaneous_proposals_gets_the_index_of_its_own_entry() {
    let group = Group::founded_steady().await;
    let wishes: Vec<_> = (0..150).map(wish).collect();
    let proposed = (0..).zip(&wishes).map(|(n, wish)| group.propose(n % 3 + 1, wish));
    let answers = join_all(proposed).await;
    let history = group.same_history().await;
    for (wish, answer) in wishes.iter().zip(answers) {
        let index = answer.unwrap().index;
        let entry = history.iter().find(|entry| entry.index == index).unwrap();
        assert_eq!(entry.request_id, wish.request_id);
    }
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn read_barrier_includes_writes_acknowledged_by_other_nodes() {
    let group = Group::founded_steady().await;
    for n in 0..30 {
        let (at, reader) = (n % 3 + 1, (n + 1) % 3 + 1);
        let applied = group.propose(at, &wish(n)).await.unwrap();
        let seen = group.city(reader).read_barrier(PATIENCE).await.unwrap();
        assert!(seen >= applied.index);
        let view = group.nodes[&reader].reader.view();
        let entry = view.audit(applied.index).unwrap().unwrap();
        assert_eq!(entry.request_id, format!("r{n}"));
    }
    // Simultaneous reads share one request to the leader.
    let follower = group.city(group.follower().await);
    let barriers = (0..500).map(|_| follower.read_barrier(PATIENCE));
    assert!(join_all(barriers).await.iter().all(Result::is_ok));
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn proposal_sent_a_hundred_times_is_applied_once() {
    let group = Group::founded_steady().await;
    assert!(is_yes(&group.propose(2, &found_city()).await.unwrap()));
    let wish = wish(1);
    let repeats = (0..100).map(|n| group.propose(n % 3 + 1, &wish));
    let answers: Vec<_> = join_all(repeats).await.into_iter().map(Result::unwrap).collect();
    let first = answers.iter().map(|a| a.index).min().unwrap();
    for answer in answers {
        let changed = answer.index == first;
        assert_eq!(answer.verdict, Verdict::Yes { changed, index: first });
    }
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn too_large_proposal_is_rejected_before_it_is_sent() {
    let group = Group::founded_steady().await;
    let mut large = wish(1);
    large.request_id = "x".repeat(PROPOSAL_BYTES);
    for id in 1..=3 {
        let error = group.propose(id, &large).await.unwrap_err();
        let ProposeError::NotProposed { why: Refusal::TooLarge, .. } = error else {
            panic!("{error}");
        };
    }
    assert_eq!(group.same_history().await, []);
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn proposals_above_the_limit_are_rejected_and_others_succeed() {
    let mut group = Group::steady();
    group.limits = Limits { proposals_in_flight: 8, ..group.limits };
    group.found().await;
    let city = group.city(group.follower().await);
    let wishes: Vec<_> = (0..200).map(wish).collect();
    let answers = join_all(wishes.iter().map(|wish| city.propose(wish, PATIENCE))).await;
    let happened = answers.iter().filter(|a| a.is_ok()).count();
    for error in answers.iter().filter_map(|a| a.as_ref().err()) {
        let ProposeError::NotProposed { why: Refusal::Overloaded, .. } = error else {
            panic!("{error}");
        };
    }
    assert!((8..200).contains(&happened), "{happened}");
    assert_eq!(group.same_history().await.len(), happened);
    assert_eq!(city.status().proposals_in_flight, 0);
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn wait_for_a_future_log_index_ends_at_the_deadline() {
    let group = Group::founded_steady().await;
    group.same_history().await; // the new leader has written an entry
    let city = group.city(1);
    let error = city.wait_applied(1_000_000, Duration::from_millis(50)).await.unwrap_err();
    let applied = city.applied();
    assert_eq!(error, raft::ReadError::Behind { applied, wanted: 1_000_000 });
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn follower_sends_its_proposals_to_each_new_leader() {
    let group = Group::founded_steady().await;
    let mut sent = 0;
    for leader in [1, 2, 1] {
        group.make_leader(leader).await;
        let known = || group.city(3).leadership().borrow().leader.as_ref().map(|it| it.id);
        until(async || known() == Some(leader)).await;
        // Without retries: the first opens the stream to this leader, and later ones use it.
        for _ in 0..5 {
            sent += 1;
            group.city(3).propose(&wish(sent), PATIENCE).await.unwrap();
        }
    }
    assert_eq!(group.same_history().await.len() as u64, sent);
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn appends_take_the_place_of_heartbeats() {
    let mut group = Group::steady();
    group.timings = Timings { heartbeat_ms: 600, ..group.timings };
    group.found().await;
    let leader = group.city(group.leader().await);
    let lasts = Duration::from_millis(3 * group.timings.heartbeat_ms);
    // A stall of the machine causes a heartbeat, so the test tries again.
    until(async || {
        let (began, before) = (Instant::now(), leader.status().heartbeats.sent);
        while began.elapsed() < lasts {
            leader.propose(&wish(0), PATIENCE).await.unwrap();
        }
        leader.status().heartbeats.sent == before
    })
    .await;
    group.end().await;
}
