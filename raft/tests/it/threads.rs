//! Tests that a node keeps its leadership while requests occupy its threads, because consensus runs
//! on threads of its own.

use crate::group::{Group, PATIENCE, TIMINGS, end, until, wish};
use raft::Timings;
use std::time::{Duration, Instant};
use tokio::runtime::{Builder, Runtime};

fn threads(id: u64) -> Runtime {
    let mut threads = Builder::new_multi_thread();
    threads.worker_threads(1).thread_name(format!("log-{id}")).enable_all();
    threads.build().expect("a runtime")
}

#[tokio::test(flavor = "multi_thread")]
async fn busy_node_still_sends_heartbeats() {
    let mut group = Group::new();
    group.timings = Timings { election_min_ms: 1_500, election_max_ms: 2_000, ..TIMINGS };
    let logs: Vec<Runtime> = (1..=3).map(threads).collect();
    for (id, log) in (1..).zip(&logs) {
        let settings = group.settings(id);
        group.start_on(id, settings, Some(log.handle().clone())).await.unwrap();
    }
    group.bootstrap().await;
    group.propose(1, &wish(0)).await.unwrap();
    let leader = group.leader().await;
    let before = group.city(leader).leadership().borrow().clone();

    // Blocks all nodes for longer than an election timeout, as long searches would.
    let busy = [group.freeze(1).await, group.freeze(2).await, group.freeze(3).await];
    let (began, long) = (Instant::now(), Duration::from_millis(3 * group.timings.election_max_ms));
    let mut n = 0;
    while began.elapsed() < long {
        n += 1;
        group.propose(n % 3 + 1, &wish(n)).await.unwrap();
    }
    for id in 1..=3 {
        let now = group.city(id).leadership().borrow().clone();
        assert_eq!((now.term, now.leader), (before.term, before.leader.clone()), "node {id}");
    }
    assert!(group.city(2).read_barrier(PATIENCE).await.is_ok());
    // Heartbeats begin again after the last append.
    let answered = || {
        let heartbeats = group.city(leader).status().heartbeats;
        heartbeats.sent - heartbeats.late
    };
    let earlier = answered();
    until(async || answered() >= earlier + 10).await;
    drop(busy);
    assert_eq!(group.same_history().await.len() as u64, n + 1);
    for log in logs {
        end(log).await;
    }
    group.end().await;
}
