//! Views of the state exactly after a certain entry, while further entries are applied.
//!
//! Replicas can be compared only at the same entry. While a city accepts writes, each replica has
//! applied a different number of entries. So a view is requested from every node before a certain
//! proposal is made. Each node creates it right after it has applied the entry with that proposal.

use crate::city::CityHandle;
use crate::types::TypeConfig;
use bytes::Bytes;
use domain::Proposal;
use openraft::EntryPayload;
use openraft::storage::EntryResponder;
use parking_lot::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};
use storage::CityView;
use tokio::sync::oneshot;

/// Proposals for which a view of the state was requested.
#[derive(Debug, Default)]
pub(crate) struct ViewRequests {
    /// Whether any view is requested. If not, entries are applied without taking the lock.
    any: AtomicBool,
    waiting: Mutex<Vec<(Bytes, ViewSender)>>,
}

type ViewSender = oneshot::Sender<CityView>;
type Entries = Vec<EntryResponder<TypeConfig>>;

impl CityHandle {
    /// Returns the state of this replica exactly after the entry with this proposal. Must be called
    /// before the proposal is made. The view never arrives if this node installs a snapshot
    /// instead.
    pub fn view_after(&self, proposal: &Proposal) -> oneshot::Receiver<CityView> {
        self.node.progress.awaited.add(storage::codec::encode_proposal(proposal).into())
    }
}

impl ViewRequests {
    fn add(&self, proposal: Bytes) -> oneshot::Receiver<CityView> {
        let (show, shown) = oneshot::channel();
        let mut waiting = self.waiting.lock();
        waiting.push((proposal, show));
        self.any.store(true, Ordering::Release);
        shown
    }

    /// Splits log entries into groups, so that each entry after which a view of the state was
    /// requested ends a group.
    pub(crate) fn cut(&self, entries: Entries) -> Vec<(Entries, Option<ViewSender>)> {
        if !self.any.load(Ordering::Acquire) {
            return vec![(entries, None)];
        }
        let mut waiting = self.waiting.lock();
        waiting.retain(|(_, show)| !show.is_closed());
        let (mut parts, mut part) = (Vec::new(), Vec::new());
        for entry in entries {
            let place = match &entry.0.payload {
                EntryPayload::Normal(command) => {
                    waiting.iter().position(|(proposal, _)| *proposal == command.proposal)
                }
                EntryPayload::Blank | EntryPayload::Membership(_) => None,
            };
            part.push(entry);
            if let Some(place) = place {
                let (_, show) = waiting.swap_remove(place);
                parts.push((std::mem::take(&mut part), Some(show)));
            }
        }
        if !part.is_empty() {
            parts.push((part, None));
        }
        self.any.store(!waiting.is_empty(), Ordering::Release);
        parts
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::Command;
    use openraft::alias::{EntryOf, LogIdOf};
    use openraft::entry::RaftEntry;
    use openraft::impls::leader_id_adv::LeaderId;

    fn entries(proposals: &[&'static str]) -> Entries {
        let entry = |(index, proposal): (u64, &&'static str)| {
            let id = LogIdOf::<TypeConfig>::new(LeaderId { term: 1, node_id: 1 }, index);
            let command = Command { at_ms: 0, proposal: Bytes::from_static(proposal.as_bytes()) };
            (EntryOf::<TypeConfig>::new(id, EntryPayload::Normal(command)), None)
        };
        (1..).zip(proposals).map(entry).collect()
    }

    /// Splits entries with these proposals into groups. Returns the length of each group, and
    /// whether a view of the state is sent after it.
    fn cut(awaited: &ViewRequests, proposals: &[&'static str]) -> Vec<(usize, bool)> {
        let parts = awaited.cut(entries(proposals));
        parts.iter().map(|(entries, show)| (entries.len(), show.is_some())).collect()
    }

    #[test]
    fn view_is_taken_right_after_the_requested_entry() {
        let awaited = ViewRequests::default();
        assert_eq!(cut(&awaited, &["a", "b", "c"]), [(3, false)]);
        let (_b, _d) = (awaited.add("b".into()), awaited.add("d".into()));
        drop(awaited.add("c".into())); // the requester has given up
        assert_eq!(cut(&awaited, &["a", "b", "c"]), [(2, true), (1, false)]);
        assert_eq!(cut(&awaited, &["b"]), [(1, false)], "once");
        assert_eq!(cut(&awaited, &["d"]), [(1, true)]);
        assert!(!awaited.any.load(Ordering::Acquire), "nobody waits");
        assert_eq!(cut(&awaited, &["d", "b"]), [(2, false)]);
    }
}
