//! Simulates whole clusters in one thread, where a seed determines everything: the real domain, log
//! and storage run on simulated disks, sockets and clocks (docs/adr/0016-simulation.md).
//!
//! A run has three parts. First the city is founded and filled with data (`scenario`). Then clients
//! use it at all nodes (`people`, `door`) while faults are injected (`faults`), and all nodes are
//! checked after every step (`watch`). At the end all faults stop, the cluster must recover in
//! time, and the whole run is checked (`judge`).
//!
//! The same seed gives the same run, byte by byte. A separate test checks this, since a failing
//! seed must be reproducible.

mod determinism;
mod disk;
mod export;
mod faults;
mod judge;
mod life;
mod node;
mod people;
mod plan;
mod records;
mod rpc;
mod scenario;
mod stage;
mod summary;
pub mod sweep;
mod watch;

pub use plan::{Scenario, SimulatedFault, SimulationPlan};

use crate::history::History;
use crate::random::Random;
use anyhow::{Context, Result};
use data_encoding::HEXLOWER;
use disk::Disk;
use domain::level::RaiseLevel;
use domain::mutant::plant;
use domain::{Actor, Command, Level, Verdict};
use faults::Faults;
use people::{SimulatedClient, Title, nothing};
use raft::Role;
use rpc::{NodeRequest, NodeResponse};
use rustix::time::{ClockId, clock_gettime};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use stage::{Phase, Stage, proposal};
use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::AtomicU64;
use std::time::{Duration, Instant};
use turmoil::Sim;
use watch::Watch;

/// Maximum number of nodes: three permanent ones and one that joins and leaves.
const MOST_NODES: u64 = 4;
/// Simulated wall-clock time at which every run begins, in milliseconds since 1970. It is noon.
const BEGIN_MS: i64 = 1_772_409_600_000 + 12 * 3_600_000;
/// Time within which everything must work after the faults.
const RECOVERY: Duration = Duration::from_secs(30);
/// Maximum delay between the expiry of a timer and its firing.
const LATE: Duration = Duration::from_secs(6);
/// Maximum duration of a run in simulated time.
const LONGEST: Duration = Duration::from_secs(300);
/// Maximum processor time of a run, in seconds. A longer run is an error of the test harness. Time
/// by the clock has no limit, because CI runs the simulation at idle priority.
const PATIENCE_S: i64 = 600;

/// Prefix of the folders with the files of simulated nodes.
const FOLDER: &str = "fdsim-";

/// Result of a seed.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Report {
    /// Seed of the run.
    pub seed: u64,
    /// Settings that the seed chose for this run, as text.
    pub plan: String,
    /// Violations. Empty if the run passed.
    pub violations: Vec<String>,
    /// Number of requests.
    pub asked: usize,
    /// Number of requests with a definite answer.
    pub answered: usize,
    /// Number of committed log entries.
    pub entries: usize,
    /// Highest Raft term that the run reached.
    pub terms: u64,
    /// Number of created and installed snapshots.
    pub snapshots: u64,
    /// Number of snapshots that came from another node.
    pub installed: usize,
    /// Number of faults by name.
    pub faults: BTreeMap<String, u64>,
    /// Duration in simulated time, in milliseconds.
    pub simulated_ms: u64,
    /// Duration in real time, in milliseconds.
    pub took_ms: u64,
    /// Hash of all requests, answers and committed entries. It is equal for equal seeds.
    pub digest: String,
}

/// Runs one seed. Its files are in a folder below `root` that is removed at the end. Also returns
/// the history of the clients for other checks.
///
/// **Call this only once per process.** Tokio numbers its tasks for the whole process, and the
/// order in which the tasks of a crashed node end depends on these numbers. A second run would
/// therefore differ.
///
/// # Errors
/// If the test harness fails. This proves nothing about the cluster.
pub fn run(plan: &SimulationPlan, root: &Path) -> Result<(Report, History)> {
    let began = Instant::now();
    let folder = tempfile::Builder::new().prefix(FOLDER).tempdir_in(root);
    let folder = folder.context("making a folder for the nodes")?;
    raft::set_seed(plan.seed);
    plant(plan.mutant);
    let mut random = Random::new(plan.seed ^ 0x5eed);
    let stage = Arc::new(Stage::new(plan.clone(), folder.path().to_owned()));
    let disks =
        (1..=MOST_NODES).map(|id| (id, Disk::new(plan.seed ^ id))).collect::<BTreeMap<_, _>>();
    let mut faults = Faults::new(&stage, &mut random, disks.clone());
    let mut watch = Watch::default();
    let mut sim = builder(plan).build();
    faults.turn_clocks(&stage, &sim);
    for id in 1..=3 {
        add_host(&stage, &mut sim, disks[&id].clone(), id);
    }
    let crowd = people_of(stage.clone(), random.fork());
    sim.client("people", crowd);
    let lived = catch_unwind(AssertUnwindSafe(|| drive(&stage, &mut sim, &mut faults, &mut watch)));
    match lived {
        Ok(lived) => lived?,
        Err(panic) => stage.complain(format!("panic: {}", words_of(&*panic))),
    }
    let over_ms =
        BEGIN_MS + i64::try_from(sim.elapsed().as_millis()).unwrap_or(i64::MAX) * plan.clock_rate;
    // The final checks must run without the planted bug.
    plant(None);
    judge::judge(&stage, &watch, over_ms);
    let simulated = sim.elapsed();
    stage.living().clear();
    drop(catch_unwind(AssertUnwindSafe(move || drop(sim))));
    let report = report(&stage, &watch, faults.counts, (simulated, began.elapsed()));
    let history = export::history(plan, &stage.ops());
    Ok((report, history))
}

fn builder(plan: &SimulationPlan) -> turmoil::Builder {
    let mut builder = turmoil::Builder::new();
    builder
        .rng_seed(plan.seed)
        .epoch(std::time::UNIX_EPOCH + Duration::from_millis(BEGIN_MS.unsigned_abs()))
        .tick_duration(plan.tick)
        .min_message_latency(plan.latency.0)
        .max_message_latency(plan.latency.1)
        .simulation_duration(LONGEST)
        .tcp_capacity(1_024)
        .enable_random_order();
    builder
}

/// Host name of a node.
fn host(id: u64) -> String {
    format!("node-{id}")
}

fn add_host(stage: &Arc<Stage>, sim: &mut Sim<'static>, disk: Disk, id: u64) {
    let stage = stage.clone();
    sim.host(host(id), move || node::live(stage.clone(), disk.clone(), id));
}

/// Runs the simulation step by step until all clients have finished and all nodes are equal.
fn drive(
    stage: &Arc<Stage>,
    sim: &mut Sim<'static>,
    faults: &mut Faults,
    watch: &mut Watch,
) -> Result<()> {
    let (mut faulty_since, mut healed_at) = (None, None);
    loop {
        let used = clock_gettime(ClockId::ProcessCPUTime);
        anyhow::ensure!(used.tv_sec < PATIENCE_S, "the simulation takes too long");
        let now = sim.elapsed();
        faults.turn_clocks(stage, sim);
        match stage.phase() {
            Phase::Furnishing => {
                anyhow::ensure!(now < RECOVERY, "the city is not furnished in time")
            }
            Phase::Faulty if now < *faulty_since.get_or_insert(now) + stage.plan.faulty => {
                faults.step(stage, sim, watch);
            }
            Phase::Faulty => {
                faults.heal(stage, sim, watch);
                healed_at = Some(now);
                stage.phase.send_replace(Phase::Healed);
            }
            Phase::Healed | Phase::Over => {
                faults.restart_stopped(sim, watch);
                let late = healed_at.is_none_or(|healed| now > healed + RECOVERY);
                let rested = healed_at.is_some_and(|healed| now > healed + LATE + LATE);
                let converged = stage.phase() == Phase::Over && converged(stage);
                if converged && rested {
                    return Ok(());
                }
                if late {
                    stage.complain(format!("liveness: {}", lacks(stage)));
                    return Ok(());
                }
            }
        }
        if let Err(error) = sim.step() {
            stage.complain(format!("a host failed: {error}"));
            return Ok(());
        }
        watch.look(stage);
    }
}

/// Whether all nodes follow one leader and all members have applied the same entries.
fn converged(stage: &Stage) -> bool {
    let living = stage.living();
    let statuses: Vec<_> = living.values().map(|node| node.city.status()).collect();
    let leaders: Vec<_> = statuses.iter().filter(|it| it.role == Role::Leader).collect();
    let [leader] = leaders.as_slice() else { return false };
    leader.members.iter().all(|member| {
        let member = statuses.iter().find(|status| status.node_id == member.member.id);
        member.is_some_and(|status| {
            status.applied == leader.applied
                && status.last_log == leader.last_log
                && status.leader.as_ref().map(|it| it.id) == Some(leader.node_id)
        })
    })
}

/// Describes why a cluster did not recover.
fn lacks(stage: &Stage) -> String {
    let living = stage.living();
    let told = living.iter().map(|(id, node)| {
        let status = node.city.status();
        let leader = status.leader.map_or(0, |leader| leader.id);
        format!(
            "{id}: {:?} term {} leader {leader} applied {}",
            status.role, status.term, status.applied
        )
    });
    let told: Vec<_> = told.collect();
    let phase = stage.phase();
    format!("not recovered in {} s ({phase:?}): {}", RECOVERY.as_secs(), told.join("; "))
}

/// Runs all clients, from the founding of the city to the last request.
async fn people_of(stage: Arc<Stage>, mut random: Random) -> turmoil::Result {
    let numbers = Arc::new(AtomicU64::new(1));
    let mut founder = SimulatedClient::new(stage.clone(), random.fork(), numbers.clone());
    furnish(&mut founder).await;
    stage.phase.send_replace(Phase::Faulty);
    let people = (0..stage.plan.people).map(|number| {
        let person = SimulatedClient::new(stage.clone(), random.fork(), numbers.clone());
        tokio::spawn(scenario::live(person, number))
    });
    for person in people.collect::<Vec<_>>() {
        person.await?;
    }
    let mut healed = stage.phase.subscribe();
    healed.wait_for(|phase| *phase >= Phase::Healed).await?;
    for node in 1..=3 {
        until_it_works(&mut founder, node).await;
    }
    stage.phase.send_replace(Phase::Over);
    // Keep this task running while the nodes catch up. It must not count as a client.
    std::future::pending().await
}

/// Raises the city to the newest feature level and runs the commands that create its test data,
/// retrying until all have succeeded.
async fn furnish(founder: &mut SimulatedClient) {
    let raises = (Level::ONE.next().0..=Level::NEWEST.0).map(|to| {
        let to = Level(to);
        (Actor::System, Command::RaiseLevel(RaiseLevel { to }))
    });
    let said = {
        let mut script = founder.stage.script();
        for line in scenario::furniture() {
            script.line(&line);
        }
        script.entries.clone()
    };
    let wishes = raises.chain(said.into_iter().map(|(_, actor, command)| (actor, command)));
    for (number, wish) in wishes.enumerate() {
        let name = format!("f{number}");
        let wish = proposal(wish, &name);
        let title = Title::new("furnish", name.clone(), nothing());
        let question = NodeRequest::Propose(Box::new(wish));
        while !matches!(
            founder.ask(1, &title, Some(name.clone()), question.clone()).await,
            NodeResponse::Applied(_, Verdict::Yes { .. } | Verdict::No(_))
        ) {}
    }
}

/// Repeats a write and a read at this node until both succeed. The caller enforces the time limit.
async fn until_it_works(founder: &mut SimulatedClient, node: u64) {
    let kitchen = scenario::KITCHENS[0];
    let title = Title::new("probe", super::simulation::host(node), nothing());
    loop {
        let number = founder.number();
        let wish = founder.stage.wish(&format!("quote q{number} at {kitchen} by alice: 1 tea"));
        let name = format!("p{number}");
        let question = NodeRequest::Propose(Box::new(proposal(wish, &name)));
        // A rejection also proves that the node works, for example if the restaurant has no stock.
        if matches!(
            founder.ask(node, &title, Some(name), question).await,
            NodeResponse::Applied(..)
        ) {
            break;
        }
    }
    while !matches!(
        founder.ask(node, &title, None, NodeRequest::Read(Vec::new())).await,
        NodeResponse::Records(..)
    ) {}
}

fn report(
    stage: &Stage,
    watch: &Watch,
    faults: BTreeMap<&'static str, u64>,
    (simulated, took): (Duration, Duration),
) -> Report {
    let ops = stage.ops();
    let mut digest = Sha256::new();
    for op in ops.iter() {
        digest.update(format!("{op:?}\n"));
    }
    for committed in watch.log() {
        digest.update(format!("{:?}\n", committed.entry));
    }
    let definite = |answer: &NodeResponse| !matches!(answer, NodeResponse::Unknown(_));
    let answered = ops.iter().filter(|op| op.heard.as_ref().is_some_and(|(_, it)| definite(it)));
    let millis = |time: Duration| u64::try_from(time.as_millis()).unwrap_or(u64::MAX);
    Report {
        seed: stage.plan.seed,
        plan: stage.plan.to_string(),
        violations: stage.complaints(),
        asked: ops.len(),
        answered: answered.count(),
        entries: watch.log().count(),
        terms: watch.newest_term,
        snapshots: watch.snapshots,
        installed: watch.installed(),
        faults: faults.into_iter().map(|(what, count)| (what.to_owned(), count)).collect(),
        simulated_ms: millis(simulated),
        took_ms: millis(took),
        digest: HEXLOWER.encode(&digest.finalize()),
    }
}

fn words_of(panic: &(dyn std::any::Any + Send)) -> String {
    let text = panic.downcast_ref::<String>().cloned();
    let text = text.or_else(|| panic.downcast_ref::<&str>().map(|text| (*text).to_owned()));
    text.unwrap_or_else(|| "without words".to_owned())
}
