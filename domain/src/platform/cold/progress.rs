//! Progress of cold storage. The leader finds its work here, and operators its status.

use super::ColdKind;
use crate::entry::Stamp;
use crate::field;
use crate::image::ImageHash;
use crate::limits::TEXT_LETTERS;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::sealed::Digest;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Progress of cold storage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ColdProgress {
    /// Log index up to which the audit chain has moved.
    pub audit_upto: u64,
    /// Hash of the last moved entry of the audit chain. `None` before the first.
    pub audit_hash: Option<Digest>,
    /// Log index up to which the audit chain is forgotten.
    pub audit_forgotten: u64,
    /// Log index up to which the ledger has moved.
    pub ledger_upto: u64,
    /// For orders and papers: all from before this time have moved, or wait.
    pub passed: BTreeMap<ColdKind, Timestamp>,
    /// True once an order or a paper has moved.
    pub has_stubs: bool,
    /// Id of the newest batch. 0 before the first.
    pub last_batch: u64,
    /// Next block to move of a batch that is recorded.
    pub moving: Option<NextBlock>,
    /// Next block to forget of a batch that has expired.
    pub forgetting: Option<NextBlock>,
    /// Number of records in the batches that are not forgotten.
    pub rows: BTreeMap<ColdKind, u64>,
    /// Size of the files of these batches.
    pub bytes: u64,
    /// Number of orders and papers that have come back.
    pub recalls: u64,
    /// Time at which the newest batch was recorded.
    pub moved_at: Option<Timestamp>,
    /// Log index of the last change to the list of batches.
    pub changed_index: u64,
    /// Incarnation of the city and log index for which the newest catalog was written.
    pub catalog: Option<(u64, u64)>,
    /// An operator's request that is not finished.
    pub request: Option<MoveRequest>,
    /// Reason why the leader's last attempt failed.
    pub problem: Option<String>,
    /// For each node, a hash of its settings and of what it has read in the places.
    pub marks: BTreeMap<u64, Digest>,
    /// Last picture that was checked for a missing date.
    pub dated_upto: Option<ImageHash>,
    /// True once all pictures have a date.
    pub is_dated: bool,
    /// Log index of the last command that may have put a public picture to use.
    pub pictures_shown: u64,
}

/// Place at which the work on a batch continues.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NextBlock {
    pub batch: u64,
    pub block: u32,
}

/// An operator's request to move records now.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoveRequest {
    /// Log index of the request.
    pub index: u64,
    /// Records from before this time move. `None` if the configured ages apply.
    pub before: Option<Timestamp>,
}

/// A fact that a node reports.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ColdNote {
    /// A node has this hash of its settings and of what it reads in the places.
    Mark { node: u64, mark: Digest },
    /// The catalog of the state at this log index was written.
    Catalog { incarnation: u64, index: u64 },
    /// The last attempt has failed, or with `None` succeeded.
    Problem(Option<String>),
    /// The request with this log index is done.
    Finished(u64),
}

impl ColdProgress {
    /// Loads the progress of the city.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn of(city: &impl View) -> Result<Self, Unreadable> {
        Ok(city.cold()?.map(Arc::unwrap_or_clone).unwrap_or_default())
    }

    /// Time before which all orders or papers have moved, or wait.
    pub fn passed(&self, kind: ColdKind) -> Timestamp {
        self.passed.get(&kind).copied().unwrap_or_default()
    }

    /// Stores the progress together with the other changes of a log entry.
    pub(super) fn save(self, mut changes: Changes) -> Outcome {
        changes.write(Write::ColdProgress(Arc::new(self)));
        changes.yes()
    }
}

pub(super) fn note(city: &impl View, stamp: &Stamp, note: ColdNote) -> Result<Outcome, Stop> {
    let before = ColdProgress::of(city)?;
    let mut now = before.clone();
    match note {
        ColdNote::Mark { node, mark } => drop(now.marks.insert(node, mark)),
        ColdNote::Catalog { incarnation, index } => now.catalog = Some((incarnation, index)),
        ColdNote::Problem(problem) => {
            field::letters("/problem", problem.as_deref().unwrap_or(""), 0..=TEXT_LETTERS)?;
            now.problem = problem;
        }
        ColdNote::Finished(index) => now.request = now.request.filter(|it| it.index != index),
    }
    if now == before {
        return Err(Stop::Repeated(stamp.index));
    }
    Ok(now.save(Changes::new(stamp)))
}
