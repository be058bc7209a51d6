//! Remembers the batches whose check or read has failed at this node, until a full check passes.
//! The list is a file beside the node's data, so that a restart hides no damage.

use domain::time::Timestamp;
use node_process::clock;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

/// Largest number of batches in the list. A full check finds the others again.
const LISTED: usize = 1_000;

/// Batches of cold storage with a file that is missing, changed or unreadable.
#[derive(Debug, Default)]
pub(crate) struct FailedBatches {
    /// Not set in a program that runs no node.
    file: OnceLock<PathBuf>,
    /// Time of the first failure, by the id of the batch.
    since: Mutex<BTreeMap<u64, Timestamp>>,
}

impl FailedBatches {
    /// Loads the list from a node's data folder, and saves it there from now on.
    pub(super) fn keep_in(&self, data_dir: &Path) {
        let saved = std::fs::read(self.file.get_or_init(|| data_dir.join("cold-failures")));
        *self.since.lock() = serde_json::from_slice(&saved.unwrap_or_default()).unwrap_or_default();
    }

    pub(super) fn add(&self, batch: u64) {
        self.change(|since| {
            if since.len() < LISTED {
                since.entry(batch).or_insert_with(clock::now);
            }
        });
    }

    /// Removes the batches above `after` and up to `last`, which have passed a full check.
    pub(crate) fn clear(&self, after: u64, last: u64) {
        self.change(|since| since.retain(|batch, _| *batch <= after || last < *batch));
    }

    /// Describes the last failure, without naming a place. `None` if there is none.
    pub(super) fn warning(&self) -> Option<String> {
        let (at, batch) = self.since.lock().iter().map(|(batch, at)| (*at, *batch)).max()?;
        Some(format!(
            "a check or read of cold storage failed at {at}: batch {batch} has missing, damaged \
             or unreadable files. Run `fdctl cold verify --full`, put back the files that it \
             names, and run it again"
        ))
    }

    fn change(&self, change: impl FnOnce(&mut BTreeMap<u64, Timestamp>)) {
        let mut since = self.since.lock();
        let before = since.len();
        change(&mut since);
        let Some(file) = self.file.get().filter(|_| since.len() != before) else { return };
        let bytes = serde_json::to_vec(&*since).expect("numbers have a form in JSON");
        if let Err(error) = std::fs::write(file, bytes) {
            tracing::warn!(%error, "the failures of cold storage cannot be saved");
        }
    }
}
