//! Compares this replica with those of the voters (docs/adr/0025-replica-checksums.md).
//!
//! | compared | how often | finds | file |
//! |---|---|---|---|
//! | checksums of the newest decisions | every few seconds | a wrong decision | `decisions.rs` |
//! | a hash of all data after one entry | daily | a changed or lost row | `data.rs` |
//!
//! Every node asks for itself, and only ever stops itself. Each answer is about exactly one entry,
//! and a node that has no answer for this entry says so. So lag, restarts and snapshots cause
//! missing answers, never different ones. `majority.rs` judges the answers, and `repair.rs` acts.

pub(crate) mod data;
mod decisions;
mod majority;
mod status;

pub use status::{Difference, ReplicaStatus, Subject};

use crate::city::Node;
use crate::recovery::repair::{self, Marker};
use crate::wire::proto;
use data::Data;
use decisions::Decisions;
use futures_util::future::join_all;
use majority::Judgement;
use parking_lot::Mutex;
use proto::compare_request::Compared;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{MissedTickBehavior, interval, timeout};

/// Timeout for the answer of a voter.
const ANSWER_WITHIN: Duration = Duration::from_secs(1);

/// Checksums of this replica, and the results of their comparison. Nothing of it is stored.
#[derive(Debug, Default)]
pub(crate) struct Checksums {
    pub(crate) decisions: Decisions,
    pub(crate) data: Data,
    status: Mutex<ReplicaStatus>,
}

impl Checksums {
    /// Forgets the checksums, since the state that they describe was replaced.
    pub(crate) fn forget(&self) {
        self.decisions.forget();
        self.data.forget();
    }

    pub(crate) fn status(&self) -> ReplicaStatus {
        self.status.lock().clone()
    }
}

/// Compares this node's checksums with those of the other voters regularly. Stops the node if a
/// majority of the voters contradicts it.
pub(crate) async fn watch(node: Arc<Node>) {
    let (dir, status) = (node.writer.data_dir(), &node.progress.checksums.status);
    let repaired_ms = repair::last(dir);
    status.lock().repaired_ms = repaired_ms;
    let mut ticks = interval(Duration::from_millis(node.settings.timings.compare_ms.max(1)));
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        ticks.tick().await;
        status.lock().has_evidence = repaired_ms.is_some() && repair::has_evidence(dir);
        if let Some(Difference { subject, nodes }) = node.compare().await {
            let at_ms = node.settings.wall_clock.now_ms();
            return node.stop_for_repair(Marker { at_ms, nodes, what: subject.to_string() }).await;
        }
    }
}

impl Node {
    /// Compares this node's checksums with those of the voters once. Returns a difference only if a
    /// majority of the voters contradicts this node.
    async fn compare(&self) -> Option<Difference> {
        let checksums = &self.progress.checksums;
        let open = checksums.status().undecided.map(|difference| difference.subject);
        let mut subjects = Vec::from_iter(open);
        subjects.extend(self.differing_decisions().await.into_iter().map(Subject::Decision));
        subjects.extend(checksums.data.hashed().map(|hashed| Subject::Data(hashed.index)));
        for subject in subjects {
            match self.judge(subject).await {
                Judgement::Unknown => {}
                Judgement::Confirmed => self.note_confirmed(subject),
                Judgement::Undecided(nodes) => self.note_undecided(Difference { subject, nodes }),
                Judgement::Outvoted(nodes) => return Some(Difference { subject, nodes }),
            }
        }
        None
    }

    /// Asks all voters for their checksum of one decision or of all data, and judges the result.
    async fn judge(&self, subject: Subject) -> Judgement {
        let compared = match subject {
            Subject::Decision(index) => {
                Compared::Decisions(proto::Span { first: index, last: index })
            }
            Subject::Data(index) => Compared::Data(index),
        };
        let Some(own) = self.own_checksum(compared) else { return Judgement::Unknown };
        let answers = self.ask_voters(compared).await.into_iter();
        let answers = answers.filter(|(_, answer)| answer.span == own.span);
        let mut answers: BTreeMap<_, _> = answers.map(|(id, answer)| (id, answer.sum)).collect();
        answers.insert(self.settings.node_id, own.sum.clone());
        majority::judge(&own.sum, &answers, self.membership().membership().get_joint_config())
    }

    fn note_confirmed(&self, subject: Subject) {
        let checksums = &self.progress.checksums;
        let hashed = checksums.data.hashed().filter(|it| Subject::Data(it.index) == subject);
        let mut status = checksums.status.lock();
        if let Some(hashed) = hashed
            && status.data_confirmed_ms.replace(hashed.at_ms) != Some(hashed.at_ms)
        {
            tracing::info!(index = hashed.index, "a majority of the nodes has the same data");
        }
        if status.undecided.take_if(|open| subject.settles(open.subject)).is_some() {
            tracing::info!(%subject, "a majority of the nodes agrees with this one again");
        }
    }

    fn note_undecided(&self, difference: Difference) {
        let mut status = self.progress.checksums.status.lock();
        if status.undecided.is_none() {
            tracing::error!("{difference}");
            status.undecided = Some(difference);
        }
    }

    /// Asks the other voters for a checksum. Omits those that return none.
    async fn ask_voters(&self, compared: Compared) -> Vec<(u64, proto::Checksum)> {
        let stored = self.membership();
        let others = stored.voter_ids().filter(|id| *id != self.settings.node_id);
        let others: Vec<u64> = others.collect();
        let answers = join_all(others.iter().map(|id| self.ask_checksum(*id, compared))).await;
        others.into_iter().zip(answers).filter_map(|(id, answer)| Some((id, answer?))).collect()
    }

    /// Asks one member for a checksum of its decisions or data. `None` if it does not answer, has
    /// no such checksum, or runs fd's first release.
    async fn ask_checksum(&self, id: u64, compared: Compared) -> Option<proto::Checksum> {
        let stored = self.membership();
        let mut client = self.peers.links(id, &stored.membership().get_node(&id)?.raft_addr)?.soft;
        let (route, release) = (Some(self.peers.route(id)), self.settings.release.clone());
        let request = proto::CompareRequest { route, release, compared: Some(compared) };
        timeout(ANSWER_WITHIN, client.compare(request)).await.ok()?.ok()?.into_inner().checksum
    }

    /// Returns the checksum that another member has asked for, to compare the replicas.
    pub(crate) fn tell_checksum(&self, request: &proto::CompareRequest) -> Option<proto::Checksum> {
        let compared = request.compared?;
        // Two releases must store the same, but may get there by other writes.
        let is_comparable = match compared {
            Compared::Decisions(_) => request.release == self.settings.release,
            Compared::Data(_) => true,
        };
        // A node that is about to stop must not outvote another one: two would be missing then.
        let counts = is_comparable && !repair::is_needed(self.writer.data_dir());
        self.own_checksum(compared).filter(|_| counts)
    }

    fn own_checksum(&self, compared: Compared) -> Option<proto::Checksum> {
        let checksums = &self.progress.checksums;
        match compared {
            Compared::Decisions(span) => checksums.decisions.checksum(span),
            Compared::Data(index) => {
                let hashed = checksums.data.hashed().filter(|hashed| hashed.index == index)?;
                let span = Some(proto::Span { first: 0, last: index });
                Some(proto::Checksum { span, sum: hashed.hash.0.to_vec() })
            }
        }
    }
}
