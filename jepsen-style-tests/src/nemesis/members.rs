//! Faults of the membership: nodes that lose their data, are removed or join.

use super::processes::object;
use super::world::{FaultEffect, FaultStart, FaultState, Testbed};
use crate::cluster::{READY_WITHIN, until};
use anyhow::Result;
use api::client::ApiCall;
use serde_json::{Map, Value, json};
use std::path::PathBuf;
use std::time::Duration;
use tokio::time::interval;

/// Time within which a leadership transfer must succeed.
const LEADS_WITHIN: Duration = Duration::from_secs(20);
/// Interval between two reads of a node's log file while waiting for a message.
const LOOK: Duration = Duration::from_millis(100);
/// Log message of a node that rejects a snapshot because its content differs from the sender's
/// description.
const REFUSED: &str = "a snapshot is refused";

impl Testbed {
    /// Deletes the disks of these nodes and removes them from the cluster.
    pub(super) async fn begin_wipe(&mut self, nodes: &[u64]) -> Result<FaultStart> {
        // Truncate the logs of the other nodes, so that new nodes need a snapshot.
        for id in self.cluster.ids().into_iter().filter(|id| !nodes.contains(id)) {
            self.cluster.snapshot(id).await?;
        }
        self.kill(nodes).await?;
        for id in nodes {
            self.cluster.wipe(*id)?;
            self.cluster.remove(*id).await?;
            self.voters.remove(id);
        }
        Ok((object(json!({"wiped": nodes})), FaultState::Nothing))
    }

    /// Removes these nodes from the cluster while they run. Their messages must have no effect
    /// afterwards.
    pub(super) async fn begin_remove(&mut self, nodes: &[u64]) -> Result<FaultStart> {
        for id in nodes {
            self.cluster.remove(*id).await?;
            self.voters.remove(id);
        }
        Ok((object(json!({"removed": nodes})), FaultState::Nothing))
    }

    pub(super) async fn begin_join(&mut self) -> Result<FaultStart> {
        let id = self.cluster.next_id();
        self.cluster.join(id).await?;
        self.voters.insert(id);
        Ok((object(json!({"joined": id})), FaultState::Joined(id)))
    }

    pub(super) async fn end_join(&mut self, id: u64) -> Result<FaultEffect> {
        self.cluster.remove(id).await?;
        self.voters.remove(&id);
        self.kill(&[id]).await?;
        self.cluster.wipe(id)?;
        Ok((1, json!({"left": id})))
    }

    /// Replaces these nodes by new ones with unused ids. Returns as evidence that each new node is
    /// a voter and has the whole state.
    pub(super) async fn replace(&mut self, nodes: &[u64]) -> Result<FaultEffect> {
        let mut joined = Map::new();
        for old in nodes {
            if self.cluster.ids().contains(old) {
                self.kill(&[*old]).await?;
                self.cluster.wipe(*old)?;
            }
            let new = self.cluster.next_id();
            self.cluster.join(new).await?;
            self.voters.insert(new);
            let sight = self.cluster.sight(new).await;
            let seen = json!({
                "id": new,
                "applied": sight.as_ref().map(|sight| sight.applied),
                "snapshot": sight.and_then(|sight| sight.snapshot),
            });
            joined.insert(old.to_string(), seen);
        }
        Ok((joined.len() as u64, json!({"replaced_by": joined})))
    }

    /// Adds a node while `holder`, whose newest snapshot is damaged, is the leader. The new node
    /// receives the damaged snapshot, unless the holder has created another one since. It must
    /// reject this snapshot and join with the next one.
    pub(super) async fn offer_snapshot(&mut self, holder: u64) -> Result<Value> {
        self.cluster.wait_ready(holder).await?;
        until(LEADS_WITHIN, "the holder of a damaged snapshot to lead", async || {
            if self.cluster.leader().await.ok()? == holder {
                return Some(());
            }
            // This fails while the holder is not up to date.
            let _ = self.cluster.transfer(Some(holder)).await;
            None
        })
        .await?;
        let new = self.cluster.next_id();
        let refused = told(self.cluster.log_file(new), REFUSED);
        let another = self.cluster.operator_at(holder)?.with_deadline(READY_WITHIN);
        let mut was_refused = false;
        {
            let joined = self.cluster.join(new);
            tokio::pin!(joined, refused);
            tokio::select! {
                done = &mut joined => done?,
                () = &mut refused => {
                    was_refused = true;
                    // Create the next snapshot now. Otherwise it would take up to a quarter of an
                    // hour.
                    let snapshot = ApiCall::post("/v1/admin/cluster/snapshot", &());
                    another.send::<_, ()>(snapshot).await?;
                    joined.await?;
                }
            }
        }
        self.voters.insert(new);
        Ok(json!({"to": new, "refused": was_refused}))
    }
}

/// Waits until a node's log file contains this text.
async fn told(log: PathBuf, words: &str) {
    let mut looks = interval(LOOK);
    loop {
        looks.tick().await;
        let text = std::fs::read(&log).unwrap_or_default();
        if String::from_utf8_lossy(&text).contains(words) {
            return;
        }
    }
}
