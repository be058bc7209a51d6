//! Detects a city that exists twice, and keeps the two apart.
//!
//! Founders ask only each other whether they are empty. If all of them have lost their disks, nodes
//! that were added later may still have the city. These nodes go on calling the founders'
//! addresses. Each founding has a number, which is part of every call.

use crate::city::Node;
use crate::wire::proto;
use crate::world;
use parking_lot::Mutex;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::time::Instant;
use tonic::Status;

/// Time after a call from the other city in which that city is assumed to run. Its nodes call
/// several times within it.
const REMEMBERED: Duration = Duration::from_secs(10);

/// The last call from a node of another founding: the id of that node, and the time.
#[derive(Debug, Default)]
pub(crate) struct OtherCity(Mutex<Option<(u64, Instant)>>);

impl OtherCity {
    /// Returns the node that has called recently.
    pub(crate) fn caller(&self) -> Option<u64> {
        let last = *self.0.lock();
        last.filter(|(_, at)| at.elapsed() < REMEMBERED).map(|(id, _)| id)
    }

    /// Records a call. Returns true if there was no recent one before it.
    fn note(&self, id: u64) -> bool {
        let before = self.0.lock().replace((id, Instant::now()));
        before.is_none_or(|(_, at)| at.elapsed() >= REMEMBERED)
    }
}

impl Node {
    /// Returns advice for operators if a node of another founding has called recently.
    pub(crate) fn other_city(&self) -> Option<String> {
        let (own, caller) = (self.settings.node_id, self.condition.other_city.caller()?);
        Some(format!(
            "node {caller} has the data of an earlier city of this name, to which node {own} \
             belonged. If node {own} has lost its disk, stop it and replace it with a node that \
             has a new id: `fdctl config join`, `fdctl node add`, `fdctl node remove {own}`. If a \
             majority of the nodes have lost their disks, see `fdnode restore --help` to continue \
             the city from node {caller}. If you want a new city, stop node {caller}"
        ))
    }

    /// Records a Raft message to a founder that waits, unless it is from the founding that this
    /// node has joined. No city is founded while such messages arrive.
    pub(crate) fn note_call_before_founding(&self, route: &proto::Route) {
        let is_for_this_node =
            self.folder.is_slug(&route.city_id) && route.to == self.settings.node_id;
        if is_for_this_node && (route.founding == 0 || route.founding != self.folder.founding()) {
            self.condition.other_city.note(route.from);
        }
    }

    /// Checks that the sender of a Raft message has the same `secrets.city_key`. An empty node with
    /// another one stops before it stores anything, so that correcting its key is enough.
    ///
    /// # Errors
    /// The keys differ.
    pub(crate) fn check_key(&self, route: &proto::Route) -> Result<(), Status> {
        if route.key == 0 || route.key == self.writer.key().id() {
            return Ok(());
        }
        let id = self.settings.node_id;
        let caller = route.from;
        if !self.has_data.load(Ordering::Acquire) {
            self.gate.close();
            self.stopped.send_replace(Some(format!(
                "secrets.city_key is not the key of this city: node {caller} has another one. \
                 Nothing was stored. Give all nodes the same key, then start again"
            )));
        }
        let what = format!("nodes {id} and {caller} differ in secrets.city_key");
        Err(Status::failed_precondition(what))
    }

    /// Checks that the sender of a Raft message comes from the same founding as this node. An empty
    /// node that waits to be added adopts the sender's number. So does a member that has none,
    /// because it was added while it ran release 0.1.
    ///
    /// # Errors
    /// The sender comes from another founding.
    pub(crate) async fn check_founding(&self, route: &proto::Route) -> Result<(), Status> {
        let (own, theirs) = (self.folder.founding(), route.founding);
        if own == theirs {
            return Ok(());
        }
        let is_new = !self.settings.founds && !self.has_data.load(Ordering::Acquire);
        if is_new || (own == 0 && self.is_member(route.from)) {
            let folder = Arc::clone(&self.folder);
            let written = world::blocking(move || folder.set_founding(theirs)).await;
            return written.and_then(|written| written).map_err(|error| {
                Status::internal(format!("cannot write the number of the founding: {error}"))
            });
        }
        // Only a founder can have begun a second city. Release 0.1 sends no number, so a founder
        // accepts such a call from the nodes that it knows.
        let founders = self.folder.founders();
        let is_founder = founders.iter().any(|founder| founder.folder == self.folder.number());
        let is_known = founders.iter().any(|founder| founder.id == route.from);
        if own == 0 || (theirs == 0 && (!is_founder || is_known || self.is_member(route.from))) {
            return Ok(());
        }
        if is_founder
            && self.condition.other_city.note(route.from)
            && let Some(advice) = self.other_city()
        {
            tracing::error!("{advice}");
        }
        let id = self.settings.node_id;
        Err(Status::failed_precondition(format!(
            "node {id} belongs to another city of this name: see its log and `/ready`"
        )))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn other_city_is_forgotten_when_its_nodes_stop_calling() {
        let other = OtherCity::default();
        assert_eq!(other.caller(), None);
        assert!(other.note(4));
        tokio::time::advance(REMEMBERED / 2).await;
        assert!(!other.note(5), "it is logged once");
        tokio::time::advance(REMEMBERED / 2).await;
        assert_eq!(other.caller(), Some(5));
        tokio::time::advance(REMEMBERED / 2).await;
        assert_eq!(other.caller(), None);
        assert!(other.note(4));
    }
}
