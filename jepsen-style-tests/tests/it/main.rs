//! Tests real processes that are killed and wiped while customers place orders. Each test prints
//! its seed and its counts. Histories and logs are kept in the target folder.

mod backup;
mod cells;
mod folders;
mod messages;
mod money;
mod nemesis;
mod payouts;
mod upgrade;

use anyhow::{Context, Result};
use jepsen_style_tests::cluster::{ClusterSetup, READY_WITHIN, until};
use jepsen_style_tests::drill::{DrillLoad, DrillRun};
use std::path::Path;

/// Setup with a log so short that every snapshot truncates it.
fn short_log() -> ClusterSetup {
    ClusterSetup {
        keep_log_entries: Some(10),
        snapshot_every_entries: Some(200),
        ..ClusterSetup::default()
    }
}

pub(crate) fn root() -> &'static Path {
    Path::new(env!("CARGO_TARGET_TMPDIR"))
}

#[tokio::test]
async fn wiped_node_is_replaced_under_a_new_id() -> Result<()> {
    let setup = ClusterSetup { certificates: true, ..short_log() };
    let mut run = DrillRun::begin("wiped", root(), setup, DrillLoad::BRIEF).await?;
    let mut nodes = run.cluster.ids();
    run.random.shuffle(&mut nodes);
    let (wiped, others) = (nodes[0], &nodes[1..]);
    run.kill(&[wiped]).await?;
    run.go_on().await?;
    run.cluster.wipe(wiped)?;
    run.note("wipe", wiped);
    run.cluster.remove(wiped).await?;
    run.go_on().await?;
    // No node has the beginning of the log any more, so the new node needs a snapshot.
    run.purge_beyond(others, 0).await?;

    let new = nodes.iter().max().context("a city has nodes")? + 1;
    run.cluster.join(new).await?;
    run.note("join", new);
    let joined = run.cluster.status(new).await?;
    let snapshot = joined.snapshot.context("the new node has no snapshot")?;
    eprintln!("node {new} began with a snapshot of {snapshot}");
    run.go_on().await?;

    // With another node down, writes succeed only if the new node votes.
    let old = others[0];
    run.kill(&[old]).await?;
    run.go_on().await?;
    run.restart(&[old]).await?;
    run.end().await.map(drop)
}

#[tokio::test]
async fn follower_catches_up_after_the_leader_deleted_log_entries_it_missed() -> Result<()> {
    let mut run = DrillRun::begin("purged", root(), short_log(), DrillLoad::BRIEF).await?;
    let leader = run.cluster.leader().await?;
    let mut followers = run.cluster.ids();
    followers.retain(|node| *node != leader);
    let away = followers[run.random.below(followers.len())];
    let last = run.cluster.status(away).await?.last_log;
    run.kill(&[away]).await?;
    for _ in 0..4 {
        run.go_on().await?;
    }
    // The follower may have written some entries between the status request and the kill. All of
    // them are before this index.
    let last = last.context("the follower has a log")? + 100;
    let mut here = run.cluster.ids();
    here.retain(|node| *node != away);
    run.purge_beyond(&here, last).await?;

    // Kill the node again while it recovers. A partly received snapshot must do no harm.
    run.wake(away)?;
    run.some_moment().await?;
    run.kill(&[away]).await?;
    run.restart(&[away]).await?;
    let caught_up = until(READY_WITHIN, "the follower to catch up", async || {
        let sight = run.cluster.sight(away).await?;
        (sight.snapshot? > last).then_some(sight)
    });
    let caught_up = caught_up.await?;
    eprintln!("node {away}: had up to {last} at most, snapshot {:?}", caught_up.snapshot);
    run.go_on().await?;
    run.end().await.map(drop)
}

#[tokio::test]
async fn cluster_recovers_after_all_nodes_are_killed_at_once() -> Result<()> {
    let mut run =
        DrillRun::begin("all-killed", root(), ClusterSetup::default(), DrillLoad::BRIEF).await?;
    let nodes = run.cluster.ids();
    for _ in 0..2 {
        run.kill(&nodes).await?;
        run.restart(&nodes).await?;
        run.go_on().await?;
    }
    run.end().await.map(drop)
}
