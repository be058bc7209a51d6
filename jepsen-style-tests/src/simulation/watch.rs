//! Invariants that are checked on all nodes after every step of the simulation.
//!
//! Committed entries never change on any node, even after crashes and snapshots. They are in the
//! logs of a majority and of every later leader. All nodes apply them in the same order with the
//! same result, so the heads of their audit chains are equal.
//!
//! Having one leader per term is not an invariant here. openraft identifies a leader by term and
//! node id, in this order, and a node with a greater id may take over within a term. Log entries
//! contain both values, so entries with the same term and node come from one leader.

use super::plan::SimulatedFault;
use super::stage::{RunningNode, Stage};
use domain::sealed::Digest;
use raft::{LogEntry, Role, Status};
use std::collections::{BTreeMap, BTreeSet};

/// Maximum size of the entries that are read at once, in bytes.
const READ_BYTES: usize = 8 << 20;

/// Leaders, committed entries and snapshots seen in all steps of the simulation so far.
#[derive(Debug, Default)]
pub(super) struct Watch {
    /// Leaders by term and node id.
    leaders: BTreeSet<(u64, u64)>,
    /// Committed entries by log index.
    committed: BTreeMap<u64, CommittedEntry>,
    /// Newest hash of the audit chain after each log index, which must be equal on all nodes.
    heads: BTreeMap<u64, (Option<Digest>, u64)>,
    /// Log indices up to which each running node has been checked against the committed entries.
    compared: BTreeMap<u64, ComparedIndexes>,
    /// Highest Raft term seen on any node so far.
    pub(super) newest_term: u64,
    /// Number of created and installed snapshots.
    pub(super) snapshots: u64,
    /// Snapshots that came from another node, by node id and log index.
    installed: BTreeSet<(u64, u64)>,
}

/// A committed entry, which must never change.
#[derive(Clone, Debug)]
pub(super) struct CommittedEntry {
    bytes: Vec<u8>,
    pub(super) entry: LogEntry,
}

#[derive(Clone, Copy, Debug, Default)]
struct ComparedIndexes {
    committed: u64,
    applied: u64,
    snapshot: u64,
}

impl Watch {
    /// Committed entries in order.
    pub(super) fn log(&self) -> impl Iterator<Item = &CommittedEntry> {
        self.committed.values()
    }

    /// Number of snapshots that nodes installed from another node.
    pub(super) fn installed(&self) -> usize {
        self.installed.len()
    }

    /// Forgets how far a stopped node's log was checked, so that it is checked from the beginning
    /// after a restart.
    pub(super) fn forget(&mut self, id: u64) {
        self.compared.remove(&id);
    }

    /// Checks the Raft invariants on all running nodes.
    pub(super) fn look(&mut self, stage: &Stage) {
        let living = stage.living().clone();
        let statuses: BTreeMap<u64, Status> =
            living.iter().map(|(id, node)| (*id, node.city.status())).collect();
        for (id, node) in &living {
            let status = &statuses[id];
            self.a_leader(stage, *id, status, node);
            self.same_log(stage, *id, status, &living);
            self.same_state(stage, *id, node, status);
        }
    }

    fn a_leader(&mut self, stage: &Stage, id: u64, status: &Status, node: &RunningNode) {
        self.newest_term = self.newest_term.max(status.term);
        if status.role != Role::Leader {
            return;
        }
        if self.leaders.insert((status.term, id)) {
            self.leader_is_complete(stage, id, status, node);
        }
    }

    /// Checks that a leader has all entries that were committed under earlier leaders. These
    /// include leaders of the same term with a smaller node id.
    fn leader_is_complete(&self, stage: &Stage, id: u64, status: &Status, node: &RunningNode) {
        let before = |committed: &&CommittedEntry| {
            (committed.entry.term, committed.entry.node) < (status.term, id)
        };
        let Some(newest) = self.committed.values().rev().find(before) else { return };
        let index = newest.entry.index;
        if status.last_log < Some(index) {
            stage.complain(format!(
                "leader completeness: node {id} leads in term {} up to {:?}, and {index} was \
                 committed",
                status.term, status.last_log
            ));
        } else if status.purged < Some(index)
            && read(stage, id, node, index, index + 1).first() != Some(&newest.bytes)
        {
            stage.complain(format!(
                "leader completeness: node {id} leads in term {} with another entry {index}",
                status.term
            ));
        }
    }

    fn same_log(
        &mut self,
        stage: &Stage,
        id: u64,
        status: &Status,
        living: &BTreeMap<u64, RunningNode>,
    ) {
        let done = self.compared.entry(id).or_default().committed;
        let first = status.purged.map_or(0, |purged| purged + 1).max(done);
        let end = status.committed.map_or(0, |committed| committed + 1);
        if first >= end {
            return;
        }
        for bytes in read(stage, id, &living[&id], first, end) {
            let entry = match raft::read_entry(bytes.clone()) {
                Ok(entry) => entry,
                Err(error) => {
                    stage.complain(format!("node {id} has an entry that cannot be read: {error}"));
                    return;
                }
            };
            let index = entry.index;
            if let Some(known) = self.committed.get(&index) {
                if known.bytes != bytes {
                    stage.complain(format!(
                        "committed entry {index} of term {} is another one of term {} on node {id}",
                        known.entry.term, entry.term
                    ));
                }
            } else {
                self.on_a_majority(stage, index, &bytes, status, living);
                self.committed.insert(index, CommittedEntry { bytes, entry });
            }
            self.compared.entry(id).or_default().committed = index + 1;
        }
    }

    /// Checks that a committed entry is in the logs of a majority. Nodes that are down or have
    /// truncated that part of the log are assumed to have had it.
    fn on_a_majority(
        &self,
        stage: &Stage,
        index: u64,
        bytes: &[u8],
        status: &Status,
        living: &BTreeMap<u64, RunningNode>,
    ) {
        // During a membership change two majorities are needed, and the check does not know which.
        if stage.plan.troubles.contains(&SimulatedFault::Members) {
            return;
        }
        let voters = status.members.iter().filter(|member| member.voter);
        let voters: Vec<u64> = voters.map(|member| member.member.id).collect();
        let lacks = |id: &&u64| {
            living.get(*id).is_some_and(|node| {
                let purged = node.city.status().purged >= Some(index);
                let here = read(stage, **id, node, index, index + 1);
                !purged && here.first().is_none_or(|here| here.as_slice() != bytes)
            })
        };
        let lacking = voters.iter().filter(lacks).count();
        if (voters.len() - lacking) * 2 <= voters.len() {
            stage.complain(format!(
                "entry {index} was committed, and {lacking} of {} voters lack it",
                voters.len()
            ));
        }
    }

    fn same_state(&mut self, stage: &Stage, id: u64, node: &RunningNode, status: &Status) {
        let seen = self.compared.entry(id).or_default();
        let snapshot = status.snapshot.unwrap_or(0);
        if snapshot > seen.snapshot {
            seen.snapshot = snapshot;
            self.snapshots += 1;
        }
        // A node that creates a snapshot itself keeps the last entries before it, so this one came
        // from another node.
        if snapshot > 0 && status.purged >= status.snapshot {
            self.installed.insert((id, snapshot));
        }
        let applied = node.city.applied();
        if applied == seen.applied {
            return;
        }
        if applied < seen.applied {
            stage.complain(format!("node {id} went back from {} to {applied}", seen.applied));
        }
        seen.applied = applied;
        match node.reader.view().audit_head() {
            Ok(head) => match self.heads.get(&applied) {
                Some((known, by)) if *known != head => stage.complain(format!(
                    "after entry {applied} nodes {by} and {id} have decided differently"
                )),
                Some(_) => {}
                None => drop(self.heads.insert(applied, (head, id))),
            },
            Err(error) => stage.complain(format!("node {id} cannot read its audit: {error}")),
        }
    }
}

fn read(stage: &Stage, id: u64, node: &RunningNode, first: u64, end: u64) -> Vec<Vec<u8>> {
    node.log.read(first, end, READ_BYTES).unwrap_or_else(|error| {
        stage.complain(format!("node {id} cannot read its log: {error}"));
        Vec::new()
    })
}
