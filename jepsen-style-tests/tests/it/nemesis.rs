//! Tests each kind of fault on real nodes: it has an observed effect, and the cluster recovers.
//! Faults that this machine does not support are skipped with a message.

use crate::root;
use anyhow::{Context, Result, ensure};
use api::client::Client;
use jepsen_style_tests::cluster::{ClusterSetup, READY_WITHIN, until};
use jepsen_style_tests::nemesis::{
    Clock, CutLinks, CutMode, Damage, Disk, Fault, FaultKind, FaultTarget, Packets, Store, Testbed,
};
use jepsen_style_tests::transport::TransportKind;
use serde_json::Value;
use std::time::Duration;

/// Starts a cluster without customers, with an operator who can read its status.
async fn city(name: &str, setup: ClusterSetup) -> Result<Testbed> {
    let dir = root().join(format!("nemesis-{name}"));
    if dir.exists() {
        std::fs::remove_dir_all(&dir).with_context(|| dir.display().to_string())?;
    }
    let mut world = Testbed::start(&dir, setup).await?;
    log_in(&mut world).await?;
    world.cluster.leader().await?;
    Ok(world)
}

/// Setup with proxies, for tests that rely on the leader that they have seen.
fn steady(seed: u64) -> ClusterSetup {
    ClusterSetup { transport: TransportKind::Proxy, steady: true, seed, ..ClusterSetup::default() }
}

/// Logs the operator in at any node that answers.
async fn log_in(world: &mut Testbed) -> Result<()> {
    let doors = world.cluster.doors();
    let urls = doors.read().expect("nobody panics with the doors in hand").clone();
    let founder = Client::new(urls.into_iter().map(|(_, url)| url).collect())?;
    let (login, password) = world.cluster.founder();
    let founded = until(READY_WITHIN, "the founder's login", async || {
        founder.login(login, password).await.ok()
    });
    let login = founded.await?;
    world.cluster.set_operator(login.tokens.access_token);
    Ok(())
}

/// Injects a fault and ends it. Returns its details and the evidence that it had an effect, which
/// must not be empty.
async fn happens(world: &mut Testbed, fault: Fault) -> Result<(Value, Value)> {
    let before = disturbed(world).await;
    let details = world.begin(&fault).await?;
    if matches!(fault, Fault::Packets(..)) {
        // Heartbeats are sent all the time, so the fault affects some packets soon.
        let met = until(READY_WITHIN, "packets that meet it", async || {
            (disturbed(world).await > before).then_some(())
        });
        met.await?;
    }
    let observed = world.end(&fault).await?;
    eprintln!("{}: {details} {observed}", fault.name());
    ensure!(observed["count"].as_u64() > Some(0), "{fault:?} has not happened: {observed}");
    world.cluster.leader().await?;
    Ok((details, observed))
}

/// Number of packets or bytes affected so far, over all nodes.
async fn disturbed(world: &Testbed) -> u64 {
    let all = world.cluster.ids();
    let mut sum = 0;
    for node in &all {
        let others: Vec<_> = all.iter().copied().filter(|other| other != node).collect();
        sum += world.cluster.transport().disturbed(*node, &others).await.unwrap_or(0);
    }
    sum
}

fn skipped(why: Result<(), String>) -> bool {
    if let Err(why) = &why {
        test_needs::skip(why);
    }
    why.is_err()
}

/// These faults work on any machine, since none needs root.
#[tokio::test]
async fn link_and_process_faults_work_without_root() -> Result<()> {
    let setup = steady(7);
    let mut world = city("proxy", setup).await?;
    let old = world.cluster.leader().await?;
    // Isolate the leader. The other nodes continue without it.
    let isolated = Fault::Cut(CutLinks::of([(0, 1), (0, 2), (1, 0), (2, 0)]), CutMode::Silent);
    let details = world.begin(&isolated).await?;
    ensure!(details["leader"] == old && details["class"] == 9, "{details}");
    ensure!(details["quorum"] == true && world.quorum());
    until(READY_WITHIN, "another leader", async || {
        let sights = world.cluster.sights().await;
        let leads = |id: u64| sights.get(&id).is_some_and(|sight| sight.role == "leader");
        sights.keys().any(|id| *id != old && leads(*id)).then_some(())
    })
    .await?;
    let observed = world.end(&isolated).await?;
    ensure!(observed["bytes"].as_u64() > Some(0), "{observed}");
    world.cluster.leader().await?;

    let nobody = Fault::Cut(CutLinks::of([(0, 1), (0, 2), (1, 2)]), CutMode::Loud);
    let details = world.begin(&nobody).await?;
    ensure!(details["class"] == 10 && details["quorum"] == false, "{details}");
    world.end(&nobody).await?;
    world.cluster.leader().await?;

    let delay = Packets::Delay { delay_ms: 30, jitter_ms: 10 };
    happens(&mut world, Fault::Packets(FaultTarget::All, delay)).await?;
    happens(&mut world, Fault::Packets(FaultTarget::Leader, Packets::Rate { kbit_s: 800 })).await?;
    happens(&mut world, Fault::Kill(FaultTarget::Two(0))).await?;
    happens(&mut world, Fault::Pause(FaultTarget::Leader)).await?;
    let strobe = Fault::Strobe(FaultTarget::Follower(1), Duration::from_millis(200));
    happens(&mut world, strobe).await?;
    happens(&mut world, Fault::RollingRestart).await?;
    happens(&mut world, Fault::Join).await?;
    happens(&mut world, Fault::Remove(FaultTarget::Follower(0))).await?;
    let (_, observed) = happens(&mut world, Fault::Wipe(FaultTarget::Leader)).await?;
    ensure!(world.cluster.ids().len() == 3 && world.cluster.next_id() == 7, "{observed}");
    world.cluster.check_healthy()
}

/// A node that cannot confirm writes must report that it is not ready, even if it knows the leader
/// and can still send messages to it. Otherwise clients would be sent to it.
#[tokio::test]
async fn node_that_receives_nothing_from_the_leader_is_not_ready() -> Result<()> {
    let setup = steady(14);
    let mut world = city("deaf", setup).await?;
    let one_way = Fault::Cut(CutLinks::of([(0, 1)]), CutMode::Silent);
    let details = world.begin(&one_way).await?;
    let link = details["links"][0].as_str().context("one link is cut")?;
    let deaf: u64 = link.rsplit('>').next().context("a link has an end")?.parse()?;
    let doors = world.cluster.doors().read().expect("nobody panics with it in hand").clone();
    let (_, url) = doors.into_iter().find(|(id, _)| *id == deaf).context("it has a door")?;
    // Create the client only once. This is slow and would block the proxies, which run on this
    // thread.
    let client = reqwest::Client::new();
    let what = "a node that hears nothing, knows who leads, and is not ready";
    until(READY_WITHIN, what, async || {
        let health = client.get(format!("{url}/ready")).send().await.ok()?;
        let refuses = health.status() == 503;
        let said: Value = health.json().await.ok()?;
        (refuses && said["leader_id"] == details["leader"]).then_some(())
    })
    .await?;
    world.end(&one_way).await?;
    world.cluster.wait_ready(deaf).await?;
    world.cluster.check_healthy()
}

/// Two faults overlap: a node that both keep down restarts when both have ended.
#[tokio::test]
async fn overlapping_faults_all_end_and_the_cluster_recovers() -> Result<()> {
    let setup =
        ClusterSetup { transport: TransportKind::Proxy, seed: 8, ..ClusterSetup::default() };
    let mut world = city("overlap", setup).await?;
    world.begin(&Fault::Pause(FaultTarget::Leader)).await?;
    ensure!(world.quorum());
    world.begin(&Fault::Kill(FaultTarget::All)).await?;
    ensure!(!world.quorum());
    world.begin(&Fault::Cut(CutLinks::of([(1, 2)]), CutMode::Silent)).await?;
    let healed = world.heal_all().await?;
    let names: Vec<_> = healed.iter().map(|(fault, _)| fault.name()).collect();
    ensure!(names == ["cut", "kill", "pause"], "{names:?}");
    world.cluster.leader().await?;
    world.cluster.check_healthy()
}

#[tokio::test]
async fn link_cuts_and_packet_faults_take_effect_between_network_namespaces() -> Result<()> {
    let setup =
        ClusterSetup { transport: TransportKind::Namespaces, seed: 9, ..ClusterSetup::default() };
    if skipped(setup.transport.possible()) {
        return Ok(());
    }
    let mut world = city("namespaces", setup.ready_for(FaultKind::Partition)).await?;
    for manner in [CutMode::Silent, CutMode::Loud] {
        // Cut only one direction of one link, from the leader.
        let one_way = Fault::Cut(CutLinks::of([(0, 1)]), manner);
        let (details, observed) = happens(&mut world, one_way).await?;
        ensure!(details["class"] == 2, "{details}");
        ensure!(observed["dropped"].as_u64() > Some(0), "the kernel counts it: {observed}");
    }
    let percent = 20;
    for packets in [
        Packets::Loss { percent },
        Packets::Duplicate { percent },
        Packets::Reorder { percent },
        Packets::Rate { kbit_s: 20 },
    ] {
        happens(&mut world, Fault::Packets(FaultTarget::All, packets)).await?;
    }
    world.cluster.leader().await?;
    world.cluster.check_healthy()
}

#[tokio::test]
async fn power_losses_and_full_disks_have_an_observed_effect() -> Result<()> {
    let setup = ClusterSetup { seed: 10, ..ClusterSetup::default() }.ready_for(FaultKind::Power);
    let mut world = city("power", setup).await?;
    if skipped(world.possible(FaultKind::Power)) {
        return Ok(());
    }
    for who in [FaultTarget::Leader, FaultTarget::Two(1), FaultTarget::All] {
        let (_, lost) = happens(&mut world, Fault::PowerLoss(who)).await?;
        ensure!(lost["canary"] == true, "{lost}");
    }
    happens(&mut world, Fault::Disk(FaultTarget::Follower(0), Disk::Full)).await?;
    // A leader with a full disk must give up its leadership, so that another node can acknowledge
    // writes.
    let before = world.cluster.leader().await?;
    let full = Fault::Disk(FaultTarget::Leader, Disk::Full);
    world.begin(&full).await?;
    let another = until(READY_WITHIN, "somebody else to lead", async || {
        world.cluster.leader().await.is_ok_and(|now| now != before).then_some(())
    });
    another.await?;
    log_in(&mut world).await?;
    let observed = world.end(&full).await?;
    ensure!(observed["count"].as_u64() > Some(0), "{observed}");
    world.cluster.leader().await?;
    world.cluster.check_healthy()
}

#[tokio::test]
async fn clock_and_disk_faults_have_an_observed_effect() -> Result<()> {
    let setup = ClusterSetup { seed: 11, ..ClusterSetup::default() }.ready_for(FaultKind::Clock);
    let mut world = city("steered", setup).await?;
    if skipped(world.possible(FaultKind::Clock)) {
        return Ok(());
    }
    for clock in [
        Clock::Step { by_s: 3_600 },
        Clock::Step { by_s: -3_600 },
        Clock::Strobe { by_s: 3_600, every_ms: 50 },
        Clock::Drift { thousandths: 2_000 },
    ] {
        let fault = Fault::Clock(FaultTarget::Leader, clock);
        world.begin(&fault).await?;
        // Transfer the leadership, so that a node reads its clock.
        world.cluster.transfer(None).await.ok();
        let observed = world.end(&fault).await?;
        ensure!(observed["count"].as_u64() > Some(0), "{clock:?}: {observed}");
    }
    for disk in [Disk::Slow { delay_ms: 100 }, Disk::Broken, Disk::Torn] {
        let fault = Fault::Disk(FaultTarget::Follower(0), disk);
        world.begin(&fault).await?;
        // Every node writes the log entry of a login. The fault ends only after the follower has
        // met it.
        log_in(&mut world).await?;
        log_in(&mut world).await?;
        let observed = world.end(&fault).await?;
        eprintln!("{disk:?}: {observed}");
        ensure!(observed["count"].as_u64() > Some(0), "{disk:?}: {observed}");
        world.cluster.leader().await?;
    }
    world.cluster.check_healthy()
}

/// Proves that the tests would detect missing syncs: a power loss on disks that only pretend to
/// sync must lose acknowledged data.
#[tokio::test]
async fn disks_that_lie_about_syncs_lose_acknowledged_data() -> Result<()> {
    let setup = ClusterSetup { lying_disks: true, seed: 13, ..ClusterSetup::default() };
    let setup = setup.ready_for(FaultKind::Swarm);
    if setup.volume_mb.is_none() || !setup.preload {
        test_needs::skip("needs root, loop devices, xfsprogs and a C compiler");
        return Ok(());
    }
    let mut world = city("lying", setup).await?;
    let leader = world.cluster.leader().await?;
    let written = async |world: &Testbed| {
        world.cluster.status(leader).await?.last_log.context("it has a log")
    };
    // A login is a log entry, and it is acknowledged when the request is answered.
    log_in(&mut world).await?;
    let before = written(&world).await?;
    match world.power_cycle(FaultTarget::All).await {
        // The nodes may detect the loss of acknowledged data by themselves.
        Err(error) => eprintln!("a node does not come back: {error:#}"),
        // Or they have lost so much that they cannot detect it.
        Ok((_, lost)) => {
            world.cluster.leader().await?;
            let after = written(&world).await?;
            ensure!(after < before, "nothing is lost: {before} entries, then {after}; {lost}");
        }
    }
    Ok(())
}

#[tokio::test]
async fn node_with_corrupted_files_is_replaced_and_the_cluster_stays_healthy() -> Result<()> {
    let setup =
        ClusterSetup { transport: TransportKind::Proxy, seed: 12, ..ClusterSetup::default() };
    let mut world = city("corrupt", setup).await?;
    for (store, damage) in [
        (Store::Wal, Damage::Flip),
        (Store::Manifest, Damage::Truncate),
        (Store::Table, Damage::RollBack),
    ] {
        let fault = Fault::Corrupt(FaultTarget::Follower(0), store, damage);
        happens(&mut world, fault).await?;
    }
    world.cluster.check_healthy()
}
