//! Shared state of a simulation: the plan, running nodes, clocks, and all requests with their
//! answers. Everything runs in one thread, so locks never block.

use super::plan::SimulationPlan;
use super::rpc::{NodeRequest, NodeResponse};
use domain::script::Script;
use domain::{Actor, Command, Proposal};
use raft::{CityHandle, WallClock};
use serde_json::Value;
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::atomic::{AtomicI64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;
use storage::{LogDb, Reader};
use tokio::sync::{mpsc, watch};

/// Phase of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Phase {
    /// The city is founded and filled with data, without faults.
    Furnishing,
    /// Faults are injected.
    Faulty,
    /// The faults have ended, and everything must recover.
    Healed,
    /// All clients have finished.
    Over,
}

/// Operator command for a node.
#[derive(Clone, Debug)]
pub(super) enum Order {
    Snapshot,
    Transfer(Option<u64>),
    Add(raft::Member),
    Remove(u64),
}

/// A running node.
#[derive(Clone, Debug)]
pub(super) struct RunningNode {
    pub(super) city: CityHandle,
    pub(super) reader: Reader,
    pub(super) log: LogDb,
    pub(super) orders: mpsc::UnboundedSender<Order>,
}

/// A request with its answer.
#[derive(Clone, Debug)]
pub(super) struct Op {
    pub(super) process: u64,
    pub(super) node: u64,
    /// Name of the operation in the history.
    pub(super) f: &'static str,
    pub(super) key: String,
    pub(super) value: Value,
    /// Idempotency key. It is the same in all attempts.
    pub(super) idem: Option<String>,
    pub(super) asked: Duration,
    pub(super) question: NodeRequest,
    /// Time and content of the answer. `None` if the client stopped before it arrived.
    pub(super) heard: Option<(Duration, NodeResponse)>,
}

/// Shared state of a simulation.
#[derive(Debug)]
pub(super) struct Stage {
    pub(super) plan: SimulationPlan,
    /// Folder with the files of the nodes.
    pub(super) root: PathBuf,
    pub(super) phase: watch::Sender<Phase>,
    /// Parser that converts lines of the test script language to commands.
    script: Mutex<Script>,
    living: Mutex<BTreeMap<u64, RunningNode>>,
    clocks: BTreeMap<u64, Arc<AtomicI64>>,
    ops: Mutex<Vec<Op>>,
    complaints: Mutex<Vec<String>>,
}

impl Stage {
    pub(super) fn new(plan: SimulationPlan, root: PathBuf) -> Self {
        let clocks = (1..=super::MOST_NODES).map(|id| (id, Arc::default())).collect();
        Self {
            plan,
            root,
            phase: watch::Sender::new(Phase::Furnishing),
            script: Mutex::new(Script::new()),
            living: Mutex::default(),
            clocks,
            ops: Mutex::default(),
            complaints: Mutex::default(),
        }
    }

    pub(super) fn script(&self) -> MutexGuard<'_, Script> {
        lock(&self.script)
    }

    /// Parses a line of the test script language into one command and its sender.
    pub(super) fn wish(&self, line: &str) -> (Actor, Command) {
        let (_, mut wishes) = self.script().commands(&format!("12:00:00 {line}"));
        wishes.pop().expect("a line asks for something")
    }

    pub(super) fn phase(&self) -> Phase {
        *self.phase.borrow()
    }

    pub(super) fn living(&self) -> MutexGuard<'_, BTreeMap<u64, RunningNode>> {
        lock(&self.living)
    }

    pub(super) fn ops(&self) -> MutexGuard<'_, Vec<Op>> {
        lock(&self.ops)
    }

    /// Records a violation. Only the first ones are kept.
    pub(super) fn complain(&self, what: String) {
        let mut complaints = lock(&self.complaints);
        tracing::error!(what, "violation");
        if complaints.len() < 20 && !complaints.contains(&what) {
            complaints.push(what);
        }
    }

    pub(super) fn complaints(&self) -> Vec<String> {
        lock(&self.complaints).clone()
    }

    /// Wall clock of a node in milliseconds since 1970.
    pub(super) fn clock(&self, id: u64) -> &Arc<AtomicI64> {
        &self.clocks[&id]
    }

    pub(super) fn wall_clock(&self, id: u64) -> WallClock {
        let clock = Arc::clone(&self.clocks[&id]);
        WallClock::of(move || clock.load(Ordering::Relaxed))
    }
}

/// Wraps a command, its sender and a request id into a proposal for the Raft log.
pub(super) fn proposal((actor, command): (Actor, Command), request_id: &str) -> Proposal {
    Proposal { actor, request_id: request_id.to_owned(), command }
}

/// Time since the start of the simulation, in simulated time.
pub(super) fn now() -> Duration {
    turmoil::sim_elapsed().unwrap_or_default()
}

fn lock<T>(shared: &Mutex<T>) -> MutexGuard<'_, T> {
    shared.lock().expect("nobody panics with it in hand")
}
