//! Injects faults into a simulation. Each selected kind of fault repeats independently: it begins,
//! lasts for a while, ends and pauses. All faults end before the final checks.

use super::disk::Disk;
use super::plan::SimulatedFault;
use super::stage::{Order, Stage};
use super::watch::Watch;
use super::{MOST_NODES, host, node};
use crate::random::Random;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use storage::SyncFault;
use turmoil::Sim;

/// Directed links between the first three nodes.
const LINKS: [(u64, u64); 6] = [(1, 2), (1, 3), (2, 1), (2, 3), (3, 1), (3, 2)];
/// Number of link states. A state is a bit set of the links that work.
const STATES: usize = 1 << LINKS.len();
/// Bit set of working links in which all six links work.
const WHOLE: usize = STATES - 1;

/// An active fault.
#[derive(Clone, Debug)]
enum Fault {
    /// Only some links work.
    Links,
    /// Messages between two nodes are held back and delivered at the end.
    Held(u64, u64),
    /// All messages are slow.
    Slow,
    /// Connections between two nodes fail at random.
    Lossy(u64, u64),
    /// These nodes are down.
    Dead(Vec<u64>),
    /// The disk of this node is slow.
    SlowDisk(u64),
    /// A momentary fault, such as a clock step, that leaves nothing to undo.
    Done,
}

/// Schedule of one kind of fault.
#[derive(Debug)]
struct FaultSchedule {
    trouble: SimulatedFault,
    random: Random,
    next: Duration,
    now: Option<Fault>,
}

/// All faults of a simulation.
#[derive(Debug)]
pub(super) struct Faults {
    lanes: Vec<FaultSchedule>,
    disks: BTreeMap<u64, Disk>,
    dead: BTreeSet<u64>,
    /// Ids of existing nodes.
    pub(super) born: BTreeSet<u64>,
    random: Random,
    offsets: BTreeMap<u64, i64>,
    /// Maximum latency of a message without faults.
    latency: Duration,
    /// Raft vote of each node in the previous step of the simulation.
    promises: BTreeMap<u64, Option<(u64, u64)>>,
    /// Number of faults by name.
    pub(super) counts: BTreeMap<&'static str, u64>,
}

impl Faults {
    pub(super) fn new(stage: &Arc<Stage>, random: &mut Random, disks: BTreeMap<u64, Disk>) -> Self {
        let troubles = stage.plan.troubles.iter();
        let lanes = troubles.map(|trouble| FaultSchedule {
            trouble: *trouble,
            random: random.fork(),
            next: Duration::ZERO,
            now: None,
        });
        Self {
            lanes: lanes.collect(),
            disks,
            dead: BTreeSet::new(),
            born: (1..=3).collect(),
            random: random.fork(),
            offsets: BTreeMap::new(),
            latency: stage.plan.latency.1,
            promises: BTreeMap::new(),
            counts: BTreeMap::new(),
        }
    }

    /// Advances the clock of each node, with its own offset from the correct time.
    pub(super) fn turn_clocks(&self, stage: &Arc<Stage>, sim: &Sim<'static>) {
        let elapsed = i64::try_from(sim.elapsed().as_millis()).unwrap_or(i64::MAX);
        let truth = super::BEGIN_MS + elapsed * stage.plan.clock_rate;
        for id in 1..=MOST_NODES {
            let offset = self.offsets.get(&id).copied().unwrap_or(0);
            stage.clock(id).store(truth + offset, Ordering::Relaxed);
        }
    }

    /// Restarts nodes that stopped by themselves, for example after a failed sync.
    pub(super) fn restart_stopped(&mut self, sim: &mut Sim<'static>, watch: &mut Watch) {
        for id in self.born.clone() {
            if !self.dead.contains(&id) && !sim.is_host_running(host(id)) {
                self.disks[&id].kill();
                watch.forget(id);
                sim.bounce(host(id));
            }
        }
    }

    /// Begins and ends faults for one step of the simulation.
    pub(super) fn step(&mut self, stage: &Arc<Stage>, sim: &mut Sim<'static>, watch: &mut Watch) {
        self.restart_stopped(sim, watch);
        let now = sim.elapsed();
        let mut lanes = std::mem::take(&mut self.lanes);
        for lane in &mut lanes {
            if lane.trouble == SimulatedFault::SpitefulPowerLosses && lane.now.is_none() {
                if let Some(voter) = self.somebody_votes(&mut lane.random) {
                    self.count("power lost while voting");
                    lane.now = Some(self.crash(stage, sim, watch, vec![voter], true));
                    lane.next = now + between(&mut lane.random, 50, 2_000);
                }
                continue;
            }
            if now < lane.next {
                continue;
            }
            lane.next = now + between(&mut lane.random, 100, 2_500);
            match lane.now.take() {
                Some(Fault::Links) if lane.random.below(2) == 0 => {
                    // Change to the next link state without repairing the links in between.
                    lane.now = Some(self.cut(stage, sim, &mut lane.random));
                }
                Some(fault) => self.end(sim, watch, fault),
                None => lane.now = self.begin(stage, sim, watch, lane),
            }
            if matches!(&lane.now, Some(Fault::Dead(dead)) if dead.len() == 1)
                && lane.random.below(4) == 0
            {
                // Long enough for the other nodes to truncate their logs, so that this node needs a
                // snapshot.
                lane.next = now + between(&mut lane.random, 3_000, 7_000);
            }
        }
        self.lanes = lanes;
    }

    fn begin(
        &mut self,
        stage: &Arc<Stage>,
        sim: &mut Sim<'static>,
        watch: &mut Watch,
        lane: &mut FaultSchedule,
    ) -> Option<Fault> {
        let random = &mut lane.random;
        let id = 1 + random.below(3) as u64;
        let other = id % 3 + 1;
        Some(match lane.trouble {
            SimulatedFault::Cuts => self.cut(stage, sim, random),
            SimulatedFault::Holds => {
                self.count("hold");
                sim.hold(host(id), host(other));
                Fault::Held(id, other)
            }
            SimulatedFault::Delays => {
                self.count("delay");
                let longest = stage.plan.timings.election_max_ms;
                sim.set_max_message_latency(Duration::from_millis(longest));
                Fault::Slow
            }
            SimulatedFault::Losses => {
                self.count("loss");
                sim.set_link_fail_rate(host(id), host(other), 0.02);
                Fault::Lossy(id, other)
            }
            SimulatedFault::Kills => {
                let dead = some_of(random, &self.born);
                self.count("kill");
                self.crash(stage, sim, watch, dead, false)
            }
            SimulatedFault::PowerLosses => {
                let dead = some_of(random, &self.born);
                self.count("power loss");
                self.crash(stage, sim, watch, dead, true)
            }
            SimulatedFault::SpitefulPowerLosses => return None,
            SimulatedFault::Disks if random.below(3) == 0 && !self.dead.contains(&id) => {
                self.count("failed sync");
                let fault = if random.below(2) == 0 { SyncFault::Io } else { SyncFault::NoSpace };
                self.disks[&id].fail_next_sync(fault);
                Fault::Done
            }
            SimulatedFault::Disks => {
                self.count("slow disk");
                self.disks[&id].slow_down(between(random, 20, 600));
                Fault::SlowDisk(id)
            }
            SimulatedFault::Clocks => {
                self.count("clock step");
                let most = usize::try_from(2 * stage.plan.skew_ms + 1).unwrap_or(1);
                let offset = random.below(most) as i64 - stage.plan.skew_ms;
                self.offsets.insert(id, offset);
                Fault::Done
            }
            SimulatedFault::Operators => {
                let order = match random.below(3) {
                    0 => Order::Transfer(None),
                    1 => Order::Transfer(Some(other)),
                    _ => Order::Snapshot,
                };
                self.count("order");
                self.tell(stage, id, order);
                Fault::Done
            }
            SimulatedFault::Members => self.members(stage, sim, random, id),
        })
    }

    fn end(&mut self, sim: &mut Sim<'static>, watch: &mut Watch, fault: Fault) {
        match fault {
            Fault::Links => self.set_links(sim, WHOLE),
            Fault::Held(a, b) => sim.release(host(a), host(b)),
            Fault::Slow => sim.set_max_message_latency(self.latency),
            Fault::Lossy(a, b) => {
                sim.set_link_fail_rate(host(a), host(b), 0.0);
                sim.repair(host(a), host(b));
            }
            Fault::Dead(ids) => self.start(sim, watch, &ids),
            Fault::SlowDisk(id) => self.disks[&id].at_usual_speed(),
            Fault::Done => {}
        }
    }

    /// Ends all faults.
    pub(super) fn heal(&mut self, stage: &Arc<Stage>, sim: &mut Sim<'static>, watch: &mut Watch) {
        let mut lanes = std::mem::take(&mut self.lanes);
        for fault in lanes.iter_mut().filter_map(|lane| lane.now.take()) {
            self.end(sim, watch, fault);
        }
        let born: Vec<u64> = self.born.iter().copied().collect();
        for (place, a) in born.iter().enumerate() {
            for b in &born[place + 1..] {
                sim.release(host(*a), host(*b));
                sim.repair(host(*a), host(*b));
            }
        }
        sim.set_max_message_latency(stage.plan.latency.1);
        self.offsets.clear();
        self.start(sim, watch, &born);
    }

    fn cut(&mut self, stage: &Arc<Stage>, sim: &Sim<'static>, random: &mut Random) -> Fault {
        let state = random.below(STATES);
        self.count("cut");
        self.set_links(sim, state);
        if self.born.contains(&4) {
            // The links of the fourth node are cut at random.
            for id in 1..=3 {
                if random.below(3) == 0 {
                    sim.partition_oneway(host(4), host(id));
                }
            }
        }
        tracing::debug!(state, at = ?sim.elapsed(), phase = ?stage.phase(), "links");
        Fault::Links
    }

    fn set_links(&self, sim: &Sim<'static>, state: usize) {
        for (bit, (from, to)) in LINKS.into_iter().enumerate() {
            match state >> bit & 1 {
                0 => sim.partition_oneway(host(from), host(to)),
                _ => sim.repair_oneway(host(from), host(to)),
            }
        }
        if self.born.contains(&4) && state == WHOLE {
            (1..=3).for_each(|id| sim.repair(host(4), host(id)));
        }
    }

    /// Stops these nodes at the same moment. turmoil closes their connections in any case, as a
    /// kernel does for a killed process. Connections that stay open after a power loss are not
    /// simulated.
    fn crash(
        &mut self,
        stage: &Arc<Stage>,
        sim: &mut Sim<'static>,
        watch: &mut Watch,
        ids: Vec<u64>,
        power: bool,
    ) -> Fault {
        let ids: Vec<u64> = ids.into_iter().filter(|id| !self.dead.contains(id)).collect();
        for id in &ids {
            self.dead.insert(*id);
            watch.forget(*id);
            stage.living().remove(id);
            let lost = match power {
                true => self.disks[id].lose_power(&mut self.random),
                false => self.disks[id].kill(),
            };
            tracing::debug!(id, power, lost, at = ?sim.elapsed(), "crash");
            *self.counts.entry("writes lost").or_default() += lost as u64;
            sim.crash(host(*id));
        }
        Fault::Dead(ids)
    }

    fn start(&mut self, sim: &mut Sim<'static>, watch: &mut Watch, ids: &[u64]) {
        for id in ids {
            if self.dead.remove(id) {
                watch.forget(*id);
                sim.bounce(host(*id));
            }
        }
    }

    /// Selects a node that has voted for another one since the last step, so that its vote is still
    /// being sent. Each such node is skipped with a probability of 50 %. `None` if none is
    /// selected.
    fn somebody_votes(&mut self, random: &mut Random) -> Option<u64> {
        let mut voted = None;
        for id in &self.born {
            let promise = raft::promise_of(*id);
            let before = self.promises.insert(*id, promise).flatten();
            if promise > before && !self.dead.contains(id) && random.below(2) == 0 {
                voted = Some(*id);
            }
        }
        voted
    }

    fn members(
        &mut self,
        stage: &Arc<Stage>,
        sim: &mut Sim<'static>,
        random: &mut Random,
        id: u64,
    ) -> Fault {
        if !self.born.contains(&4) {
            self.count("joined");
            self.born.insert(4);
            super::add_host(stage, sim, self.disks[&4].clone(), 4);
            return Fault::Done;
        }
        let order = match random.below(3) {
            0 => Order::Remove(4),
            _ => Order::Add(node::member(4)),
        };
        self.count("members");
        self.tell(stage, id, order);
        Fault::Done
    }

    fn tell(&self, stage: &Arc<Stage>, id: u64, order: Order) {
        if let Some(node) = stage.living().get(&id) {
            tracing::debug!(id, ?order, "order");
            let _ = node.orders.send(order);
        }
    }

    fn count(&mut self, what: &'static str) {
        *self.counts.entry(what).or_default() += 1;
    }
}

/// Selects one, two, three or all nodes.
fn some_of(random: &mut Random, born: &BTreeSet<u64>) -> Vec<u64> {
    let mut all: Vec<u64> = born.iter().copied().collect();
    random.shuffle(&mut all);
    all.truncate([1, 1, 1, 2, 2, 3, all.len()][random.below(7)]);
    all
}

fn between(random: &mut Random, shortest_ms: usize, longest_ms: usize) -> Duration {
    Duration::from_millis((shortest_ms + random.below(longest_ms - shortest_ms)) as u64)
}
