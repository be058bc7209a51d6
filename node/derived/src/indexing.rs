//! Updates the search index beside the reader of the event feed. So a pause or a new price never
//! waits for the index to be written.

use super::menu_indexer::MenuIndexer;
use crate::lists::kitchens::Kitchens;
use domain::ids::RestaurantId;
use node_process::threads::LongReads;
use parking_lot::Mutex;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Notify;
use tokio::sync::watch;
use tokio::time::{Instant, sleep_until, timeout};

/// Shortest time between the beginnings of two updates of the search index. Changes in between are
/// collected.
const INDEX_EVERY: Duration = Duration::from_millis(50);
/// Interval of checks whether suggestions are due, while nothing changes.
const LOOK_EVERY: Duration = Duration::from_secs(1);

/// The writer of the search index, with the changes that wait for it.
#[derive(Debug)]
pub(crate) struct Indexing {
    indexer: Mutex<MenuIndexer>,
    backlog: Mutex<Backlog>,
    /// Signals that the backlog has restaurants.
    changed: Notify,
    kitchens: Arc<Kitchens>,
}

#[derive(Debug, Default)]
struct Backlog {
    /// Restaurants that must be indexed. Repeated changes are indexed once.
    restaurants: BTreeSet<RestaurantId>,
    /// Index of the last log entry whose changes were handed over.
    covers: u64,
    /// True if restaurants were taken from the backlog, and are not searchable yet.
    is_writing: bool,
}

impl Indexing {
    pub(crate) fn new(indexer: MenuIndexer, kitchens: Arc<Kitchens>) -> Self {
        let (backlog, changed) = Default::default();
        Self { indexer: Mutex::new(indexer), backlog, changed, kitchens }
    }

    /// Takes the restaurants that changed up to the log entry `covers`, and returns at once.
    pub(crate) fn hand_over(&self, changed: BTreeSet<RestaurantId>, covers: u64) {
        let mut backlog = self.backlog.lock();
        backlog.restaurants.extend(changed);
        backlog.covers = covers.max(backlog.covers);
        if !backlog.restaurants.is_empty() {
            self.changed.notify_one();
        } else if !backlog.is_writing {
            raise(&self.kitchens.searchable, covers);
        }
    }

    /// Indexes all restaurants of the city, even unchanged ones. Blocks until they are searchable.
    pub(crate) fn index_all(&self, all: BTreeSet<RestaurantId>, covers: u64) {
        let mut indexer = self.indexer.lock();
        indexer.forget();
        indexer.commit(all, covers);
        indexer.suggest();
    }

    /// Works off the backlog on the threads for long reads, until these stop.
    pub(crate) async fn run(self: Arc<Self>, aside: LongReads) {
        loop {
            let has_work = self.indexer.try_lock().is_none_or(|indexer| indexer.has_new_words());
            let pause = if has_work { LOOK_EVERY } else { Duration::MAX };
            let _ = timeout(pause, self.changed.notified()).await;
            let (began, this) = (Instant::now(), Arc::clone(&self));
            match aside.block(move || this.work()).await {
                Some(true) => sleep_until(began + INDEX_EVERY).await,
                Some(false) => {}
                None => return,
            }
        }
    }

    /// Indexes the restaurants of the backlog. Returns whether there were any.
    fn work(&self) -> bool {
        let mut indexer = self.indexer.lock();
        let mut backlog = self.backlog.lock();
        let (changed, covers) = (std::mem::take(&mut backlog.restaurants), backlog.covers);
        let has_changes = !changed.is_empty();
        backlog.is_writing = has_changes;
        drop(backlog);
        if has_changes {
            indexer.commit(changed, covers);
            let mut backlog = self.backlog.lock();
            backlog.is_writing = false;
            let covers = if backlog.restaurants.is_empty() { backlog.covers } else { covers };
            raise(&self.kitchens.searchable, covers);
        }
        if indexer.are_suggestions_due() {
            indexer.suggest();
        }
        has_changes
    }
}

/// Raises a log index and wakes those who wait for it. It never falls.
pub(crate) fn raise(reached: &watch::Sender<u64>, index: u64) {
    reached.send_if_modified(|reached| {
        let newer = index > *reached;
        *reached = index.max(*reached);
        newer
    });
}
