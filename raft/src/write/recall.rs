//! Repeats a command that needs records from cold storage, after bringing them back. This is the
//! one place for requests, webhooks and the leader's tasks.

use super::propose::{AppliedProposal, ProposeResult};
use crate::city::Node;
use domain::cold::{ColdCommand, ColdId};
use domain::{Actor, Command, Proposal, Rejection, Verdict};
use std::time::Duration;
use tokio::time::Instant;

/// Largest number of recalls for one command. A refund needs its order, and a receipt of each
/// seller.
const RECALLS: usize = 8;

impl Node {
    /// Proposes a command. It stays rejected with `Cold` if cold storage cannot be read.
    pub(crate) async fn propose_with_recalls(
        &self,
        wish: &Proposal,
        deadline: Duration,
    ) -> ProposeResult {
        let mut applied = self.propose(wish, deadline).await?;
        for _ in 0..RECALLS {
            let AppliedProposal { index, verdict: Verdict::No(Rejection::Cold { id }) } = applied
            else {
                break;
            };
            if !Box::pin(self.recall(id, index, wish, deadline)).await {
                break;
            }
            applied = Box::pin(self.propose(wish, deadline)).await?;
        }
        Ok(applied)
    }

    /// Brings back a record that was cold at the log entry `index`. Returns false if that fails.
    async fn recall(&self, id: ColdId, index: u64, wish: &Proposal, deadline: Duration) -> bool {
        if self.wait_applied(index, Instant::now() + deadline).await.is_err() {
            return false;
        }
        let view = self.writer.reader().view();
        let recall = match tokio::task::spawn_blocking(move || view.recall(id)).await {
            Ok(Ok(Some(recall))) => recall,
            Ok(Ok(None)) => return true,
            Ok(Err(error)) => {
                tracing::warn!(%id, %error, "a record cannot come back from cold storage");
                return false;
            }
            Err(_) => return false,
        };
        let command = Command::Cold(Box::new(ColdCommand::Recall(recall)));
        let request_id = wish.request_id.clone();
        self.propose(&Proposal { actor: Actor::System, request_id, command }, deadline)
            .await
            .is_ok()
    }
}
