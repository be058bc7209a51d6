//! Nodes that fail and return, and cities without a majority.

use crate::group::{Group, PATIENCE, TIMINGS, until, wish, within};
use futures_util::future::join_all;
use raft::{Leadership, ProposeError, ReadError, Refusal, Timings};
use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

#[tokio::test(flavor = "multi_thread")]
async fn acknowledged_proposals_survive_the_failure_of_each_node() {
    let mut group = Group::founded().await;
    let mut acknowledged = Vec::new();
    let mut n = 0;
    for victim in 1..=3 {
        group.kill(victim).await;
        let survivors: Vec<u64> = group.nodes.keys().copied().collect();
        for id in survivors.into_iter().cycle().take(10) {
            n += 1;
            // A proposal on its way to the dead leader may have an unknown result. No other may.
            match group.city(id).propose(&wish(n), PATIENCE).await {
                Ok(applied) => acknowledged.push((applied.index, format!("r{n}"))),
                Err(ProposeError::Unknown { .. }) => {}
                Err(error @ ProposeError::NotProposed { .. }) => panic!("{error}"),
            }
        }
        group.start(victim).await.unwrap();
        let mut recovered = group.city(victim).recovered();
        within(recovered.wait_for(|recovered| *recovered)).await.unwrap();
    }
    let history = group.same_history().await;
    let found: Vec<_> = history.into_iter().map(|e| (e.index, e.request_id)).collect();
    assert!(acknowledged.len() >= 24, "{}", acknowledged.len());
    assert!(acknowledged.iter().all(|a| found.contains(a)));
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn acknowledged_proposals_survive_the_failure_of_all_nodes() {
    let mut group = Group::founded().await;
    let is_over = Arc::new(AtomicBool::new(false));
    let proposers: Vec<_> = (0..24u64)
        .map(|p| {
            let (city, is_over) = (group.city(p % 3 + 1), Arc::clone(&is_over));
            tokio::spawn(async move {
                let mut acknowledged = Vec::new();
                for n in 0.. {
                    let wish = wish(p * 1_000_000 + n);
                    match city.propose(&wish, Duration::from_secs(2)).await {
                        Ok(applied) => acknowledged.push((applied.index, wish.request_id)),
                        Err(_) if is_over.load(Ordering::SeqCst) => break,
                        Err(_) => tokio::task::yield_now().await,
                    }
                }
                acknowledged
            })
        })
        .collect();
    within(group.city(1).applied_watch().wait_for(|applied| *applied > 300)).await.unwrap();
    is_over.store(true, Ordering::SeqCst);
    for id in 1..=3 {
        group.kill(id).await;
    }
    let mut acknowledged = Vec::new();
    for proposer in proposers {
        acknowledged.extend(proposer.await.unwrap());
    }
    for id in 1..=3 {
        group.start(id).await.unwrap();
    }
    let history = group.same_history().await;
    let found: BTreeSet<_> = history.into_iter().map(|e| (e.index, e.request_id)).collect();
    assert!(acknowledged.len() > 200, "{}", acknowledged.len());
    assert!(acknowledged.iter().all(|a| found.contains(a)));
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn single_node_rejects_proposals_until_a_second_one_returns() {
    let mut group = Group::founded().await;
    group.propose(1, &wish(1)).await.unwrap();
    let (leader, follower) = (group.leader().await, group.follower().await);
    let other = 6 - leader - follower;
    for dead in [follower, other] {
        group.kill(dead).await;
    }
    let alone = group.city(leader);
    let deadline = Duration::from_secs(2);
    let mut refused = 0;
    // The first result may be unknown, since the leader has not noticed yet that it is alone.
    while refused < 2 {
        match alone.propose(&wish(2), deadline).await.unwrap_err() {
            ProposeError::Unknown { .. } => {}
            ProposeError::NotProposed { why, .. } => {
                assert!(matches!(why, Refusal::NoQuorum | Refusal::NoLeader), "{why}");
                refused += 1;
            }
        }
    }
    let error = alone.read_barrier(deadline).await.unwrap_err();
    assert!(matches!(error, ReadError::NoQuorum | ReadError::NoLeader), "{error}");

    group.start(follower).await.unwrap();
    group.propose(follower, &wish(3)).await.unwrap();
    group.start(other).await.unwrap();
    let history = group.same_history().await;
    assert_eq!(history.iter().filter(|e| e.request_id == "r3").count(), 1);
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn proposal_during_an_election_waits_for_the_next_leader() {
    let mut group = Group::founded().await;
    let leader = group.leader().await;
    let survivor = group.follower().await;
    group.kill(leader).await;
    let proposed = group.city(survivor).propose(&wish(1), PATIENCE).await;
    match proposed {
        Ok(_) => {}
        // The proposal was sent before the connection to the dead leader broke.
        Err(ProposeError::Unknown { .. }) => {
            group.propose(survivor, &wish(1)).await.unwrap();
        }
        Err(error @ ProposeError::NotProposed { .. }) => panic!("{error}"),
    }
    assert_ne!(group.leader().await, leader);
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn killed_leader_is_replaced_before_its_lease_ends() {
    let mut group = Group::new();
    // The followers' turns are a third of a heartbeat. On a busy machine short ones overlap.
    group.timings = Timings {
        heartbeat_ms: 1_500,
        election_min_ms: 20_000,
        election_max_ms: 25_000,
        ..TIMINGS
    };
    group.found().await;
    let leader = group.leader().await;
    group.propose(leader, &wish(1)).await.unwrap();
    group.same_history().await;
    group.kill(leader).await;
    let half_a_lease = Duration::from_millis(group.timings.election_max_ms / 2);
    let next = tokio::time::timeout(half_a_lease, group.leader_but(leader)).await.unwrap();
    group.propose(next, &wish(2)).await.unwrap();
    assert_eq!(group.same_history().await.len(), 2);
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn killed_leader_is_replaced_before_two_heartbeats_are_missing() {
    let mut group = Group::new();
    group.timings = Timings {
        heartbeat_ms: 6_000,
        election_min_ms: 20_000,
        election_max_ms: 25_000,
        ..TIMINGS
    };
    group.found().await;
    let leader = group.leader().await;
    // The first entries may arrive while the leader still searches for the end of each log.
    for n in 1..=2 {
        group.propose(leader, &wish(n)).await.unwrap();
        group.same_history().await;
    }
    group.kill(leader).await;
    tokio::time::timeout(Duration::from_secs(10), group.leader_but(leader)).await.unwrap();
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn slow_leader_stays_although_its_port_seems_closed_to_one_follower() {
    let mut group = Group::founded_steady().await;
    let (leader, mistaken) = (group.leader().await, group.follower().await);
    let mut settings = group.settings(mistaken);
    settings.dial.insert(leader, group.member(9).raft_addr); // no such node runs
    group.kill(mistaken).await;
    group.start_with(mistaken, settings).await.unwrap();
    group.propose(leader, &wish(1)).await.unwrap();
    group.same_history().await;
    let term = group.city(leader).status().term;

    let thaw = group.freeze(leader).await;
    let silent_ms = || group.city(mistaken).status().millis_since_leader_heard;
    until(async || silent_ms() > Some(8 * TIMINGS.heartbeat_ms)).await;
    drop(thaw);
    group.propose(leader, &wish(2)).await.unwrap();
    assert_eq!(group.same_history().await.len(), 2);
    assert_eq!((group.leader().await, group.city(mistaken).status().term), (leader, term));
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn frozen_leader_is_replaced_and_follows_after_it_resumes() {
    let group = Group::founded().await;
    let leader = group.leader().await;
    let survivor = group.follower().await;
    let thaw = group.freeze(leader).await;
    let city = group.city(survivor);
    let wishes: Vec<_> = (1..=40).map(wish).collect();
    let first = join_all(wishes.iter().map(|wish| city.propose(wish, PATIENCE))).await;
    for answer in first {
        // Proposals that were running when the leader froze may have an unknown result.
        assert!(matches!(answer, Ok(_) | Err(ProposeError::Unknown { .. })), "{answer:?}");
    }
    let other = 6 - leader - survivor;
    for (n, id) in [(100, survivor), (101, other)] {
        let is_new = |now: &Leadership| now.leader.as_ref().is_some_and(|it| it.id != leader);
        within(group.city(id).leadership().wait_for(is_new)).await.unwrap();
        group.propose(id, &wish(n)).await.unwrap();
    }
    drop(thaw);
    let history = group.same_history().await;
    assert_eq!(history.iter().filter(|e| e.request_id == "r101").count(), 1);
    assert_ne!(group.leader().await, leader);
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn leader_transfers_leadership_before_a_clean_stop() {
    let mut group = Group::founded().await;
    let leader = group.leader().await;
    let survivor = group.follower().await;
    let mut watch = group.city(survivor).leadership();
    let term = watch.borrow_and_update().term;
    group.shut_down(leader).await;
    let next = group.leader().await;
    assert_ne!(next, leader);
    let seen = group.city(survivor).leadership().borrow().term;
    assert!(seen <= term + 2, "no election timed out: {term} -> {seen}");
    group.propose(survivor, &wish(1)).await.unwrap();

    group.start(leader).await.unwrap();
    assert_eq!(group.same_history().await.len(), 1);
    group.end().await;
}
