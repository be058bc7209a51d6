//! The state after one commit. All readers share it until the next commit has finished, so a view
//! costs no call of the database, and can always use the cache of records.

use crate::engine::DatabaseSnapshot;
use crate::recent_events::RecentEvents;
use crate::state::State;
use std::sync::Arc;

self_cell::self_cell!(
    /// All rows at one moment, and the database that they belong to.
    struct OwnedSnapshot {
        owner: Arc<State>,
        #[covariant]
        dependent: DatabaseSnapshot,
    }
);

/// All rows of a state between two commits. They never change.
pub(crate) struct CommittedState {
    rows: OwnedSnapshot,
    /// Version of the state in these rows. Cached records are used only if they are not newer.
    pub(crate) version: u64,
    /// The last events in these rows. `None` if none are kept in memory.
    pub(crate) recent: Option<RecentEvents>,
}

impl CommittedState {
    /// Captures the current rows. Only the writer may call this, between two commits.
    pub(crate) fn capture(state: Arc<State>, recent: Option<RecentEvents>) -> Self {
        let version = state.version();
        Self { rows: OwnedSnapshot::new(state, |state| state.database().moment()), version, recent }
    }

    pub(crate) fn state(&self) -> &Arc<State> {
        self.rows.borrow_owner()
    }

    pub(crate) fn moment(&self) -> &DatabaseSnapshot<'_> {
        self.rows.borrow_dependent()
    }
}

impl std::fmt::Debug for CommittedState {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "the city at {:?}", self.moment())
    }
}
