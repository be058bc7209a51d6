//! Linearizable reads on any node: they contain every write that was acknowledged before. The node
//! asks the leader for its log position, and the leader confirms that it still leads. Then the node
//! waits until its replica has applied that position.
//!
//! Concurrent reads share one request. Reads that arrive while it is running use the next one.

use crate::city::Node;
use crate::error::{ReadError, Refusal};
use crate::wire::{self, proto};
use crate::write::propose::{read_refusal, why_forward, write_refusal};
use domain::mutant::{Mutant, is_planted};
use openraft::ReadPolicy;
use openraft::errors::{LinearizableReadError, RaftError};
use std::io;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use storage::CityView;
use tokio::sync::{mpsc, oneshot};
use tokio::time::{Instant, sleep_until, timeout_at};

/// Pause after a request that found no leader.
const PAUSE: Duration = Duration::from_millis(10);

/// A read that waits for the log position of the leader.
#[derive(Debug)]
pub(crate) struct PendingRead {
    until: Instant,
    reply: oneshot::Sender<Result<u64, ReadError>>,
}

/// Returns the index of the last log entry that this view of the state contains, or 0 before the
/// first entry.
///
/// # Errors
/// The database could not be read.
pub fn reflected(view: &CityView) -> io::Result<u64> {
    let bytes = view.applied_bytes().map_err(io::Error::other)?.unwrap_or_default();
    let position: proto::Position = wire::from_bytes(bytes.as_slice())?;
    Ok(position.log_id.map_or(0, |id| id.index))
}

impl Node {
    pub(crate) async fn read_barrier(&self, deadline: Duration) -> Result<u64, ReadError> {
        let began = Instant::now();
        let until = began + deadline + self.barrier_delay();
        let (reply, answer) = oneshot::channel();
        let asking = PendingRead { until, reply };
        let index = timeout_at(until, async {
            self.reads.send(asking).await.map_err(|_| ReadError::Stopped)?;
            answer.await.map_err(|_| ReadError::Stopped)?
        });
        let index = index.await.unwrap_or_else(|_| Err(self.nobody_answered()))?;
        let applied = self.wait_applied(index, until).await?;
        let mut current = self.current.lock();
        *current = (*current).max(Some(began));
        Ok(applied)
    }

    /// Returns true if a read barrier that began at most `age` ago has succeeded.
    pub(crate) fn is_current_within(&self, age: Duration) -> bool {
        self.current.lock().is_some_and(|at| at.elapsed() <= age)
    }

    pub(crate) async fn wait_applied(&self, index: u64, until: Instant) -> Result<u64, ReadError> {
        let applied = self.progress.applied();
        if applied >= index {
            return Ok(applied);
        }
        match timeout_at(until, self.progress.reaches(index)).await {
            Ok(Ok(applied)) => Ok(applied),
            Ok(Err(_)) => Err(ReadError::Stopped),
            Err(_) => Err(ReadError::Behind { applied: self.progress.applied(), wanted: index }),
        }
    }

    fn nobody_answered(&self) -> ReadError {
        match self.leader() {
            Some(_) => ReadError::NoQuorum,
            None => ReadError::NoLeader,
        }
    }

    /// Returns the index that a linearizable read must contain. Only works on the leader.
    pub(crate) async fn read_index_here(&self) -> Result<u64, proto::NotProposed> {
        if is_planted(Mutant::StaleRead) {
            return Ok(self.progress.applied());
        }
        match self.raft.get_read_linearizer(ReadPolicy::ReadIndex).await {
            Ok(linearizer) => Ok(linearizer.read_log_id().index()),
            Err(RaftError::APIError(LinearizableReadError::ForwardToLeader(forward))) => {
                let (leader, why) = why_forward(forward);
                Err(write_refusal(leader.as_ref(), why))
            }
            Err(RaftError::APIError(LinearizableReadError::QuorumNotEnough(_))) => {
                Err(write_refusal(None, Refusal::NoQuorum))
            }
            Err(RaftError::Fatal(_)) => Err(write_refusal(None, Refusal::Stopped)),
        }
    }

    /// Asks the leader once. `None` if there is no leader or the answer was lost.
    async fn ask_leader(&self) -> Option<Result<u64, proto::NotProposed>> {
        let leader = self.leader()?;
        if leader.id == self.settings.node_id {
            return Some(self.read_index_here().await);
        }
        let mut links = self.peers.links(leader.id, &leader.raft_addr)?;
        let request = proto::ReadIndexRequest { route: Some(self.peers.route(leader.id)) };
        let answer = links.urgent.read_index(request).await.ok()?.into_inner();
        Some(match answer.result? {
            proto::read_index_response::Result::Index(index) => Ok(index),
            proto::read_index_response::Result::Refused(refusal) => Err(refusal),
        })
    }

    /// Asks the leader for its log position until there is an answer. Reads can be repeated without
    /// harm.
    async fn round(&self, until: Instant) -> Result<u64, ReadError> {
        let mut leadership = self.leadership.subscribe();
        let mut trouble = ReadError::NoLeader;
        loop {
            leadership.mark_unchanged();
            let answer = tokio::select! {
                answer = timeout_at(until, self.ask_leader()) => answer,
                // The old leader may be dead, so its connection is not waited for.
                _ = leadership.changed() => continue,
            };
            trouble = match answer {
                Ok(Some(Ok(index))) => return Ok(index),
                Ok(Some(Err(refusal))) => match read_refusal(refusal) {
                    // The leader has already waited for a whole lease.
                    Some((_, Refusal::NoQuorum)) => ReadError::NoQuorum,
                    _ => ReadError::NoLeader,
                },
                Ok(None) => trouble,
                Err(_) => return Err(self.nobody_answered()),
            };
            let again = Instant::now() + PAUSE;
            if again >= until {
                return Err(trouble);
            }
            tokio::select! {
                () = sleep_until(again) => {}
                _ = leadership.changed() => {}
            }
        }
    }
}

pub(crate) async fn rounds(node: Arc<Node>, mut queue: mpsc::Receiver<PendingRead>) {
    while let Some(first) = queue.recv().await {
        let mut together = vec![first];
        while let Ok(next) = queue.try_recv() {
            together.push(next);
        }
        together.retain(|asking| !asking.reply.is_closed());
        let Some(until) = together.iter().map(|asking| asking.until).max() else { continue };
        node.read_barriers.fetch_add(1, Ordering::Relaxed);
        let index = node.round(until).await;
        for asking in together {
            let _ = asking.reply.send(index); // the caller may have given up
        }
    }
}
