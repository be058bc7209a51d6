//! Datagrams to every other member, outside of the log. They can be lost or arrive out of order,
//! and are not retried.
//!
//! They have their own connection, so that many of them do not delay a heartbeat. Use them only for
//! data of which the newest value is enough (docs/adr/0004).

use crate::city::{CityHandle, Node};
use crate::wire::proto;
use bytes::Bytes;
use parking_lot::Mutex;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::broadcast;

/// The largest datagram, in bytes.
pub const DATAGRAM_BYTES: usize = 1 << 20;
/// Maximum number of received datagrams that are kept for a slow receiver.
const HEARD: usize = 256;
/// Timeout for sending one datagram to a peer. After it the datagram is dropped, so that the next
/// one can be sent.
const WITHIN: Duration = Duration::from_secs(1);

/// Received datagrams, and peers to which one is being sent.
#[derive(Clone, Debug)]
pub(crate) struct Datagrams {
    heard: broadcast::Sender<Bytes>,
    /// Peers to which a datagram is being sent. There is one at a time for each, and further ones
    /// are dropped.
    busy: Arc<Mutex<BTreeSet<u64>>>,
}

impl Default for Datagrams {
    fn default() -> Self {
        Self { heard: broadcast::channel(HEARD).0, busy: Arc::default() }
    }
}

impl CityHandle {
    /// Sends a datagram to every other member, without waiting. A datagram larger than
    /// [`DATAGRAM_BYTES`] is not sent.
    pub fn tell_all(&self, datagram: Bytes) {
        if datagram.len() > DATAGRAM_BYTES {
            tracing::warn!(bytes = datagram.len(), "a datagram is too large");
            return;
        }
        let node = &self.node;
        let own = node.settings.node_id;
        let stored = node.membership();
        for (id, member) in stored.membership().nodes().filter(|(id, _)| **id != own) {
            let Some(links) = node.peers.links(*id, &member.raft_addr) else { continue };
            if !node.datagrams.busy.lock().insert(*id) {
                continue;
            }
            let message = proto::TellRequest {
                route: Some(node.peers.route(*id)),
                datagram: datagram.clone(),
            };
            let (id, busy, mut client) = (*id, Arc::clone(&node.datagrams.busy), links.soft);
            tokio::spawn(async move {
                // Datagrams may be lost, so the result does not matter.
                let _ = tokio::time::timeout(WITHIN, client.tell(message)).await;
                busy.lock().remove(&id);
            });
        }
    }

    /// Returns the datagrams of other members from now on.
    pub fn datagrams(&self) -> broadcast::Receiver<Bytes> {
        self.node.datagrams.heard.subscribe()
    }
}

impl Node {
    /// Passes a received datagram to the receivers. It is not an error if there are none.
    pub(crate) fn hear(&self, datagram: Bytes) {
        let _ = self.datagrams.heard.send(datagram);
    }
}
