//! Appends proposals to the leader's log in groups.
//!
//! Messages, syncs, commits and changes of thread cost about the same for one entry as for fifty.
//! So proposals that arrive while a group is being decided wait for it, and form the next group.
//! Only the leader's own proposals may wait longer (gather.rs).

use crate::city::Node;
use crate::error::UnknownCause;
use crate::settings::{FAR_GROUP_WAIT, GROUP_WAIT};
use crate::types::{Command, TypeConfig};
use crate::world;
use crate::write::gather::Gatherer;
use crate::write::propose::{ProposeResult, QueuedProposal, applied, not_written, unknown};
use futures_util::StreamExt;
use futures_util::stream::BoxStream;
use openraft::errors::Fatal;
use openraft::raft::{WriteOption, WriteResult};
use std::sync::Arc;
use tokio::sync::{mpsc, oneshot};
use tokio::time::{Instant, timeout, timeout_at};

/// Results of a group of proposals, in their order.
type GroupResults = BoxStream<'static, Result<WriteResult<TypeConfig>, Fatal<TypeConfig>>>;

/// Passes waiting proposals to openraft, one group after another. The gate limits their number.
pub(crate) async fn groups(node: Arc<Node>, queue: mpsc::Receiver<QueuedProposal>) {
    let mut gatherer = Gatherer::new(queue, |it| it.is_urgent);
    while let Some(mut group) = gatherer.next().await {
        group.retain(|waiting| !waiting.reply.is_closed()); // abandoned: not appended
        let Some(until) = group.iter().map(|waiting| waiting.until).max() else { continue };
        let at_ms = node.clock.stamp();
        // An entry that got its time before a setback and follows it would undo it. So a setback is
        // the last of its group, and the next group waits for it.
        let is_ahead = at_ms > node.clock.times().1;
        let has_setback = is_ahead && group.iter().any(is_setback);
        if has_setback {
            group.sort_by_cached_key(is_setback);
        }
        let (commands, replies): (Vec<_>, Vec<_>) = group
            .into_iter()
            .map(|QueuedProposal { proposal, reply, .. }| (Command { at_ms, proposal }, reply))
            .unzip();
        let written = node.raft.client_write_many(commands, WriteOption::default());
        // After an error, the dropped replies tell the callers that this node has stopped.
        let Ok(results) = written.await else { continue };
        let mut answered = Box::pin(answer(results, replies, until));
        let is_far = node.peers.round_trips.majority_takes(GROUP_WAIT);
        let wait = if is_far { FAR_GROUP_WAIT } else { GROUP_WAIT };
        if has_setback {
            answered.await;
        } else if timeout(wait, &mut answered).await.is_err() {
            world::spawn(answered);
        }
    }
}

fn is_setback(waiting: &QueuedProposal) -> bool {
    let proposal = storage::codec::decode_proposal(&waiting.proposal);
    proposal.is_ok_and(|it| it.command.sets_time_back().is_some())
}

/// Sends each result to its caller. `until` is the latest deadline of the callers.
async fn answer(
    mut results: GroupResults,
    replies: Vec<oneshot::Sender<ProposeResult>>,
    until: Instant,
) {
    for reply in replies {
        let outcome = match timeout_at(until, results.next()).await {
            Ok(Some(Ok(Ok(done)))) => applied(done.log_id.index(), done.response),
            Ok(Some(Ok(Err(error)))) => Err(not_written(error)),
            Ok(Some(Err(_)) | None) => return, // this node has stopped
            Err(_) => Err(unknown(UnknownCause::Deadline)),
        };
        let _ = reply.send(outcome); // the caller may have given up
    }
}
