//! Requests that the payment gateway has failed, as the leader knows them.

use domain::payment::WorkId;
use domain::time::Timestamp;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::Arc;

/// Time of the first failure and the last reason, for each request. Cheap to clone.
#[derive(Clone, Debug, Default)]
pub struct FailingPayments(Arc<Mutex<BTreeMap<WorkId, (Timestamp, String)>>>);

impl FailingPayments {
    /// Notes that an attempt which began at this time has failed.
    pub fn add(&self, id: WorkId, began: Timestamp, why: String) {
        self.0.lock().entry(id).or_insert((began, String::new())).1 = why;
    }

    pub fn remove(&self, id: WorkId) {
        self.0.lock().remove(&id);
    }

    pub fn clear(&self) {
        self.0.lock().clear();
    }

    /// Returns the failure of the oldest request. `None` if none fails.
    pub fn oldest(&self) -> Option<(Timestamp, String)> {
        self.0.lock().values().next().cloned()
    }
}
