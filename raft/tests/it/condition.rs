//! Nodes that should not lead because of their machine, and the status that they report.

use crate::certificates::{Authority, encrypted};
use crate::group::{Group, PATIENCE, until, wish, within};
use crate::story::said;
use domain::city::TrimFeed;
use domain::time::Timestamp;
use domain::{Actor, Command, Proposal};
use raft::{Limits, MembershipError, ProposeError, Refusal, Settings, WallClock};
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

const HOUR_MS: i64 = 3_600_000;

/// A clock of one machine, and the offset with which a test changes it.
fn turnable() -> (WallClock, Arc<AtomicI64>) {
    let (real, turned) = (WallClock::default(), Arc::new(AtomicI64::new(0)));
    let by = Arc::clone(&turned);
    (WallClock::even(move || real.now_ms() + by.load(Ordering::Relaxed)), turned)
}

fn is_refused(refused: &MembershipError) -> bool {
    matches!(refused, MembershipError::Invalid(why) if why.contains("cannot be the leader"))
}

/// Lets a node ask all members for their condition, until each has answered in time.
async fn ask_all(group: &Group, id: u64) {
    until(async || group.city(id).ask_levels().await.unwrap().members.iter().all(|it| it.answers))
        .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn node_with_a_wrong_clock_does_not_lead() {
    let mut group = Group::founded().await;
    let (wall_clock, turned) = turnable();
    group.kill(3).await;
    let settings = Settings { wall_clock, ..group.settings(3) };
    group.start_with(3, settings).await.unwrap();
    group.leader().await;
    group.city(3).read_barrier(PATIENCE).await.unwrap();
    group.make_leader(3).await;

    // The clock jumps two hours ahead, but no deadline becomes due.
    turned.store(2 * HOUR_MS, Ordering::Relaxed);
    let before = WallClock::default().now_ms();
    assert!((group.city(3).now_ms() - before).abs() < HOUR_MS);
    let next = group.leader_but(3).await;
    group.propose(3, &wish(1)).await.unwrap();
    let stamped = group.same_history().await.last().unwrap().at;
    assert!((stamped.0 - before).abs() < HOUR_MS, "{stamped}");
    let clock = group.city(3).status().clock;
    assert!(clock.is_off && clock.ahead_ms.is_some_and(|ms| ms > HOUR_MS), "{clock:?}");
    assert!(group.city(3).status().problems()[0].contains("ahead of the clocks of the others"));

    // The other nodes know about the wrong clock. They accept the node as a leader again after the
    // clock is corrected.
    ask_all(&group, next).await;
    let refused = group.city(next).transfer_leader(Some(3)).await.unwrap_err();
    assert!(is_refused(&refused), "{refused}");
    turned.store(0, Ordering::Relaxed);
    ask_all(&group, 3).await;
    assert_eq!(group.city(3).status().problems(), [] as [&str; 0]);
    ask_all(&group, next).await;
    group.make_leader(3).await;
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn clock_that_is_wrong_at_the_start_is_not_used_for_entries() {
    let mut group = Group::new();
    let (wall_clock, turned) = turnable();
    turned.store(2 * HOUR_MS, Ordering::Relaxed);
    for id in 1..=3 {
        let mut settings = group.settings(id);
        if id == 1 {
            settings.wall_clock = wall_clock.clone();
        }
        group.start_with(id, settings).await.unwrap();
    }
    // The founder is the first leader.
    group.bootstrap().await;
    for n in 1..=3 {
        said(&group.city(n), &wish(n)).await;
    }
    group.leader_but(1).await;
    let latest = Timestamp(WallClock::default().now_ms() + HOUR_MS);
    let history = group.same_history().await;
    assert!(history.len() >= 3);
    assert!(history.iter().all(|entry| entry.at < latest), "{history:?}");
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn leader_with_a_full_disk_transfers_leadership_and_reports_it() {
    let mut group = Group::new();
    for id in 1..=3 {
        let mut settings = group.settings(id);
        if id == 1 {
            // Requires more free space than the disk has.
            settings.limits =
                Limits { free_disk_percent: 200, free_disk_bytes: u64::MAX, ..group.limits };
        }
        group.start_with(id, settings).await.unwrap();
    }
    group.bootstrap().await;
    let next = group.leader_but(1).await;
    group.propose(next, &wish(1)).await.unwrap();
    let refused = group.propose(1, &wish(2)).await.unwrap_err();
    let ProposeError::NotProposed { why: Refusal::DiskFull, .. } = refused else {
        panic!("{refused}")
    };
    let said = group.city(1).status().problems();
    assert!(said[0].contains("the disk of this node is almost full"), "{said:?}");
    assert_eq!(group.city(next).status().problems(), [] as [&str; 0]);
    ask_all(&group, next).await;
    let refused = group.city(next).transfer_leader(Some(1)).await.unwrap_err();
    assert!(is_refused(&refused), "{refused}");
    group.end().await;
}

/// The node knows its leader from before the restart and cannot reach any node.
#[tokio::test(flavor = "multi_thread")]
async fn restarted_node_that_reaches_nobody_counts_its_time_without_a_leader_from_its_start() {
    let authority = Authority::new();
    let ended = authority.ended("node-3.testville.fd");
    let mut group = encrypted(authority);
    group.found().await;
    let leader = group.leader().await;
    if leader == 3 {
        group.city(3).transfer_leader(Some(1)).await.unwrap();
        group.leader_but(3).await;
    }
    group.propose(3, &wish(1)).await.unwrap();
    group.kill(3).await;
    let mut settings = group.settings(3);
    settings.tls = Some(ended);
    group.start_with(3, settings).await.unwrap();

    let city = group.city(3);
    let mut leadership = city.leadership();
    within(leadership.wait_for(|now| now.leader.is_some())).await.unwrap();
    let status = city.status();
    assert!(status.millis_since_leader_heard.is_some(), "{status:?}");
    assert!(status.warnings()[0].contains("expired at"), "{:?}", status.warnings());
    assert_eq!(group.city(1).status().warnings(), [] as [&str; 0]);

    // The node reports that it is cut off, and the leader counts its heartbeats as late.
    let late = |id| group.city(id).status().heartbeats.late;
    let (before, mut ticks) = (late(1) + late(2), tokio::time::interval(Duration::from_millis(50)));
    within(async {
        while city.status().cut_off().is_none() || late(1) + late(2) == before {
            ticks.tick().await;
        }
    })
    .await;
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn replicas_are_compared_at_the_same_log_entry_during_writes() {
    let group = Group::founded_steady().await;
    for writer in 1..=3u64 {
        let city = group.city(writer);
        group.run_on(writer, async move {
            for n in 0.. {
                if city.propose(&wish(writer * 1_000_000 + n), PATIENCE).await.is_err() {
                    return; // the node stops
                }
            }
        });
    }
    for round in 0..4 {
        let mark = Proposal {
            actor: Actor::System,
            request_id: format!("compare-{round}"),
            command: Command::TrimFeed(TrimFeed { upto: 0 }),
        };
        let shown: Vec<_> = (1..=3).map(|id| group.city(id).view_after(&mark)).collect();
        let made = group.propose(1 + round % 3, &mark).await.unwrap();
        let mut hashes = Vec::new();
        for view in shown {
            let view = within(view).await.unwrap();
            assert_eq!(raft::reflected(&view).unwrap(), made.index);
            hashes.push(view.fingerprint().unwrap());
        }
        assert!(hashes.iter().all(|hash| *hash == hashes[0]), "round {round}: {hashes:?}");
    }
    group.end().await;
}
