//! A cluster with fault injection: begins and ends faults and returns the evidence for each.

use super::abilities::Abilities;
use super::cpu::CpuLimit;
use super::fault::{CityFault, Fault, Packets, cut_links};
use super::kind::FaultKind;
use super::strobe::Strobe;
use crate::cities::Neighbourhood;
use crate::cluster::{Cluster, ClusterSetup};
use crate::disk::corrupt::DamagedRange;
use crate::gateway::Gateway;
use crate::leftovers;
use crate::preload::DiskCounts;
use crate::process::Pulse;
use crate::random::Random;
use crate::transport::DroppedTraffic;
use anyhow::{Context, Result, ensure};
use serde_json::{Map, Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// Directed link between two node ids: from, to.
pub(crate) type Link = (u64, u64);

/// Nodes with their environment, the external gateway and the active faults.
#[derive(Debug)]
pub struct Testbed {
    /// Nodes of the cluster.
    pub cluster: Cluster,
    /// External payment gateway. `None` if the run has none.
    pub gateway: Option<Gateway>,
    /// Second city and directory. `None` if the run has one city.
    pub(crate) cities: Option<Box<Neighbourhood>>,
    pub(super) random: Random,
    pub(super) voters: BTreeSet<u64>,
    abilities: Abilities,
    /// Last known leader.
    leader: Option<u64>,
    active: Vec<ActiveFault>,
}

/// An active fault.
#[derive(Debug)]
struct ActiveFault {
    fault: Fault,
    nodes: Vec<u64>,
    held: FaultState,
}

/// Data that is needed to end a fault and to prove its effect.
#[derive(Debug)]
pub(super) enum FaultState {
    Nothing,
    /// Nodes that were ended by the signal of this fault.
    Killed(Vec<u64>),
    Cut(BTreeMap<Link, DroppedTraffic>),
    Paused(BTreeMap<u64, Pulse>),
    Strobes(BTreeMap<u64, Strobe>),
    Disks(BTreeMap<u64, DiskCounts>),
    Clocks(BTreeMap<u64, i64>, Vec<Strobe>),
    Wounds(BTreeMap<u64, DamagedRange>),
    Joined(u64),
    Misdeeds(BTreeMap<String, u64>),
    /// A packet fault: the ids of all nodes, and each affected node's count of disturbed traffic
    /// before the fault.
    Disturbed(Vec<u64>, BTreeMap<u64, u64>),
    Starved(BTreeMap<u64, CpuLimit>),
    /// A fault of two cities, and the traffic that their proxies had blocked before it.
    Cities(CityFault, u64),
}

/// Result of starting a fault: details for the history, and the state needed to end it.
pub(super) type FaultStart = (Map<String, Value>, FaultState);

/// Evidence of an ended fault: a number that is 0 if the fault had no effect, and details.
pub(super) type FaultEffect = (u64, Value);

impl Testbed {
    /// Starts a cluster in the new folder `dir`, with a gateway if the setup contains a port for
    /// it. First removes the remains of ended runs.
    ///
    /// # Errors
    /// If the cluster does not start or this machine does not support the setup.
    pub async fn start(dir: &Path, setup: ClusterSetup) -> Result<Self> {
        for removed in leftovers::sweep() {
            eprintln!("removed what a run left behind that is gone: {removed}");
        }
        let mut random = Random::new(setup.seed);
        let (cluster, cities) = if setup.neighbour {
            let (cluster, cities) = Box::pin(Neighbourhood::start(dir, setup)).await?;
            (cluster, Some(Box::new(cities)))
        } else {
            (Cluster::start(dir, setup).await?, None)
        };
        let gateway = match setup.gateway_port {
            Some(port) => {
                let seed = random.below(usize::MAX) as u64;
                Some(Gateway::start(dir, port, seed, &cluster).await?)
            }
            None => None,
        };
        let voters = cluster.ids().into_iter().collect();
        let abilities = Abilities::of(&setup);
        Ok(Self {
            cluster,
            gateway,
            cities,
            random,
            voters,
            abilities,
            leader: None,
            active: Vec::new(),
        })
    }

    /// Faults that this run supports.
    pub fn abilities(&self) -> Abilities {
        self.abilities
    }

    /// Checks whether any fault of a kind is supported.
    ///
    /// # Errors
    /// The missing requirement and how to provide it.
    pub fn possible(&self, kind: FaultKind) -> Result<(), String> {
        self.abilities.kind(kind)
    }

    /// Whether there are enough unused node ids for the nodes that join during this fault. A long
    /// run may use them up.
    pub fn has_room_for(&self, fault: &Fault) -> bool {
        let newcomers = match fault {
            Fault::Corrupt(who, ..) | Fault::Wipe(who) | Fault::Remove(who) => {
                who.among(&self.cluster.ids()).len() as u64
            }
            Fault::Join => 1,
            Fault::Cut(..)
            | Fault::Packets(..)
            | Fault::Kill(_)
            | Fault::Pause(_)
            | Fault::Strobe(..)
            | Fault::RollingRestart
            | Fault::Starve(..)
            | Fault::PowerLoss(_)
            | Fault::Disk(..)
            | Fault::Clock(..)
            | Fault::Gateway(_)
            | Fault::Cities(_)
            | Fault::Distance(_)
            | Fault::RegionLoss(_) => 0,
        };
        newcomers <= self.cluster.ids_left()
    }

    /// Begins a fault. Returns its details: the affected `nodes`, the `leader` at this time,
    /// whether a `quorum` can work during all active faults, and more for some faults.
    ///
    /// # Errors
    /// If the fault could not be injected. The run is then worthless, and the fault may be partly
    /// active.
    pub async fn begin(&mut self, fault: &Fault) -> Result<Value> {
        self.abilities.fault(fault).map_err(anyhow::Error::msg).context(fault.name())?;
        self.reap()?;
        let places = self.places().await;
        let nodes = fault.who().map(|who| who.among(&places)).unwrap_or_default();
        let begun = self.break_down(fault, &places, &nodes).await;
        let (mut details, held) = begun.with_context(|| format!("to begin: {fault:?}"))?;
        let nodes = match &held {
            FaultState::Cut(links) => links.keys().flat_map(|(from, to)| [*from, *to]).collect(),
            FaultState::Nothing
            | FaultState::Killed(_)
            | FaultState::Paused(_)
            | FaultState::Strobes(_)
            | FaultState::Disks(_)
            | FaultState::Clocks(..)
            | FaultState::Wounds(_)
            | FaultState::Joined(_)
            | FaultState::Misdeeds(_)
            | FaultState::Disturbed(..)
            | FaultState::Cities(..)
            | FaultState::Starved(_) => nodes,
        };
        let told: BTreeSet<_> = nodes.iter().copied().collect();
        details.insert("nodes".to_owned(), json!(told));
        details.insert("leader".to_owned(), json!(self.leader));
        self.active.push(ActiveFault { fault: fault.clone(), nodes, held });
        details.insert("quorum".to_owned(), json!(self.quorum()));
        Ok(Value::Object(details))
    }

    /// Ends a fault and returns its evidence. Null means that the fault had no effect. If no other
    /// fault is active, all nodes that should run are ready afterwards.
    ///
    /// # Errors
    /// If the fault was not active or could not be ended. The cause may be a bug in the cluster.
    pub async fn end(&mut self, fault: &Fault) -> Result<Value> {
        let at = self.active.iter().rposition(|active| active.fault == *fault);
        let at = at.with_context(|| format!("it has not begun: {fault:?}"))?;
        let ActiveFault { fault, nodes, held } = self.active.remove(at);
        let mended = self.mend(&fault, &nodes, held).await;
        let (count, mut observed) = mended.with_context(|| format!("to end: {fault:?}"))?;
        if self.active.is_empty() {
            self.all_ready().await.with_context(|| format!("after {fault:?}"))?;
        }
        if count == 0 {
            return Ok(Value::Null);
        }
        observed["count"] = json!(count);
        Ok(observed)
    }

    /// Ends all active faults, the last one first, and waits until all nodes are ready.
    ///
    /// # Errors
    /// See [`Self::end`].
    pub async fn heal_all(&mut self) -> Result<Vec<(Fault, Value)>> {
        let mut healed = Vec::new();
        while let Some(last) = self.active.last() {
            let fault = last.fault.clone();
            let observed = self.end(&fault).await?;
            healed.push((fault, observed));
        }
        self.all_ready().await?;
        Ok(healed)
    }

    /// Cuts and restores the power of these nodes. Returns the details recorded when the fault
    /// began, and the evidence that it had an effect.
    ///
    /// # Errors
    /// See [`Self::begin`] and [`Self::end`].
    pub async fn power_cycle(&mut self, who: super::FaultTarget) -> Result<(Value, Value)> {
        let fault = Fault::PowerLoss(who);
        Ok((self.begin(&fault).await?, self.end(&fault).await?))
    }

    /// Whether a majority of nodes works and is connected, so that writes can be acknowledged.
    pub fn quorum(&self) -> bool {
        let ill = |id: &u64| {
            self.active.iter().any(|active| active.fault.disables() && active.nodes.contains(id))
        };
        let well: Vec<_> = self.voters.iter().copied().filter(|id| !ill(id)).collect();
        let cut: BTreeSet<Link> = self
            .active
            .iter()
            .filter_map(|active| match &active.held {
                FaultState::Cut(links) => Some(links.keys().copied()),
                FaultState::Nothing
                | FaultState::Killed(_)
                | FaultState::Paused(_)
                | FaultState::Strobes(_)
                | FaultState::Disks(_)
                | FaultState::Clocks(..)
                | FaultState::Wounds(_)
                | FaultState::Joined(_)
                | FaultState::Misdeeds(_)
                | FaultState::Disturbed(..)
                | FaultState::Cities(..)
                | FaultState::Starved(_) => None,
            })
            .flatten()
            .collect();
        let hear = |a: u64, b: u64| !cut.contains(&(a, b)) && !cut.contains(&(b, a));
        let majority = self.voters.len() / 2 + 1;
        well.iter().any(|leader| {
            well.iter().filter(|other| *other == leader || hear(*leader, **other)).count()
                >= majority
        })
    }

    async fn break_down(
        &mut self,
        fault: &Fault,
        places: &[u64],
        nodes: &[u64],
    ) -> Result<FaultStart> {
        match fault {
            Fault::Cut(cuts, manner) => {
                self.begin_cut(*cuts, *manner, &cut_links(*cuts, places)).await
            }
            Fault::Packets(_, packets) => self.begin_packets(nodes, *packets).await,
            Fault::Kill(_) => self.begin_kill(nodes).await,
            Fault::Pause(_) => self.begin_pause(nodes).await,
            Fault::Strobe(_, every) => self.begin_strobe(nodes, *every),
            // The restarts are part of its end, so that the history has them inside the fault.
            Fault::RollingRestart => Ok((Map::new(), FaultState::Nothing)),
            Fault::Starve(_, percent) => self.begin_starve(nodes, *percent),
            Fault::PowerLoss(_) => self.begin_power_loss(nodes).await,
            Fault::Disk(_, disk) => self.begin_disk(nodes, *disk).await,
            Fault::Corrupt(_, store, damage) => self.begin_corrupt(nodes, *store, *damage).await,
            Fault::Clock(_, clock) => self.begin_clock(nodes, *clock),
            Fault::Wipe(_) => self.begin_wipe(nodes).await,
            Fault::Remove(_) => self.begin_remove(nodes).await,
            Fault::Join => self.begin_join().await,
            Fault::Gateway(what) => self.begin_gateway(*what).await,
            Fault::Cities(what) => self.begin_city_fault(*what).await,
            Fault::Distance(ms) => self.begin_packets(nodes, Packets::round_trip(*ms)).await,
            Fault::RegionLoss(_) => self.begin_region_loss(places, nodes).await,
        }
    }

    async fn mend(
        &mut self,
        fault: &Fault,
        nodes: &[u64],
        held: FaultState,
    ) -> Result<FaultEffect> {
        match (held, fault) {
            (FaultState::Cut(before), Fault::RegionLoss(_)) => self.end_region_loss(before).await,
            (FaultState::Cut(before), _) => self.end_cut(before).await,
            (FaultState::Disturbed(all, before), _) => self.end_packets(&all, &before).await,
            (FaultState::Paused(pulses), _) => self.end_pause(&pulses),
            (FaultState::Strobes(strobes), _) => self.end_strobe(strobes),
            (FaultState::Starved(starved), _) => end_starve(starved),
            (FaultState::Nothing, Fault::RollingRestart) => self.rolling_restart().await,
            (FaultState::Disks(before), Fault::Disk(_, disk)) => {
                self.end_disk(&before, *disk).await
            }
            (FaultState::Clocks(before, strobes), _) => self.end_clock(&before, strobes).await,
            (FaultState::Wounds(wounds), Fault::Corrupt(_, store, _)) => {
                self.end_corrupt(&wounds, *store).await
            }
            (FaultState::Cities(what, before), _) => self.end_city_fault(what, before).await,
            (FaultState::Joined(id), _) => self.end_join(id).await,
            (FaultState::Misdeeds(before), _) => self.end_gateway(&before).await,
            (FaultState::Nothing, Fault::Gateway(_)) => self.end_gateway_kill().await,
            (FaultState::Nothing, Fault::Wipe(_) | Fault::Remove(_)) => self.replace(nodes).await,
            (FaultState::Nothing, Fault::PowerLoss(_)) => self.end_power_loss(nodes).await,
            (FaultState::Killed(killed), _) => self.end_kill(nodes, &killed),
            (FaultState::Nothing | FaultState::Disks(_) | FaultState::Wounds(_), _) => {
                Ok((0, Value::Null))
            }
        }
    }

    /// Ids of all nodes, the leader first.
    async fn places(&mut self) -> Vec<u64> {
        let sights = self.cluster.sights().await;
        let leads = sights.iter().filter(|(_, sight)| sight.role == "leader");
        let leads = leads.max_by_key(|(_, sight)| sight.term).map(|(id, _)| *id);
        // If there is no leader, use the last known one.
        self.leader = leads.or(self.leader);
        let mut places = self.cluster.ids();
        places.sort_by_key(|id| (Some(*id) != self.leader, *id));
        places
    }

    /// Restarts these nodes, except those that another fault keeps down.
    pub(super) fn restart(&mut self, nodes: &[u64]) -> Result<()> {
        for id in nodes {
            let held = self
                .active
                .iter()
                .any(|active| active.fault.keeps_down() && active.nodes.contains(id));
            if !held && !self.cluster.runs(*id) {
                self.cluster.restart(*id)?;
            }
        }
        Ok(())
    }

    /// Collects the exit status of nodes that stopped during an injected disk fault. Such a stop is
    /// expected and not a failure.
    fn reap(&mut self) -> Result<()> {
        for active in
            self.active.iter().filter(|active| matches!(active.held, FaultState::Disks(_)))
        {
            for id in &active.nodes {
                self.cluster.process(*id)?.try_ended()?;
            }
        }
        Ok(())
    }

    /// Stops the tasks that repeatedly pause and continue these nodes. Call it before their
    /// processes end, or a signal could reach another process that reuses the id.
    pub(super) fn end_strobes_of(&mut self, nodes: &[u64]) {
        for active in &mut self.active {
            if let FaultState::Strobes(strobes) = &mut active.held {
                strobes.retain(|id, _| !nodes.contains(id));
            }
        }
    }

    async fn all_ready(&mut self) -> Result<()> {
        for id in self.cluster.ids() {
            ensure!(self.cluster.runs(id), "node {id} does not run, and nothing holds it down");
            self.cluster.wait_ready(id).await?;
        }
        Ok(())
    }
}

fn end_starve(starved: BTreeMap<u64, CpuLimit>) -> Result<FaultEffect> {
    let mut throttled = 0;
    for starved in starved.values() {
        throttled += starved.throttled()?;
    }
    Ok((throttled, json!({"throttled": throttled})))
}
