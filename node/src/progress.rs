//! Tells how much of the log the derived data of a node includes.

use crate::http::AppState;
use node_derived::lists::kitchens::Kitchens;
use node_live::hub::LiveHub;
use node_people::vault::People;
use std::sync::Arc;
use tokio::sync::watch;

/// Progress of the data that a node derives from its log in the background. A copy keeps the node's
/// files open.
#[derive(Clone, Debug)]
pub struct DerivedProgress {
    lists: watch::Receiver<u64>,
    kitchens: Arc<Kitchens>,
    live: LiveHub,
    people: People,
}

impl DerivedProgress {
    pub(crate) fn of(parts: &AppState) -> Self {
        Self {
            lists: parts.reached.clone(),
            kitchens: Arc::clone(&parts.kitchens),
            live: parts.live.clone(),
            people: parts.vault.people().clone(),
        }
    }

    /// Index of the last log entry that lists and event streams include.
    pub fn reached(&self) -> u64 {
        self.live.head().index.min(*self.lists.borrow())
    }

    /// Index of the last log entry that searches include.
    pub fn searchable(&self) -> u64 {
        *self.kitchens.searchable.borrow()
    }

    /// Whether the node still asks other nodes for the encryption keys of some people.
    pub fn lacks_keys(&self) -> bool {
        !self.people.missing(1).is_empty()
    }
}
