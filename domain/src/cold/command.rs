//! Commands of cold storage. Only the request is an operator's; nodes send all others.

use super::progress::{self, MoveRequest};
use super::{ColdBatch, ColdId, ColdNote, ColdProgress, LedgerOwner, NextBlock};
use super::{DatePictures, DropPictures, PassWindow, Recall, forget, moving, pictures, recall};
use crate::account::OperatorRole;
use crate::authority::{require_operator, require_system};
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::limits::COLD_BLOCK_KEYS;
use crate::outcome::{Changes, Outcome, Stop};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// A command about cold storage or old pictures.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ColdCommand {
    /// Asks the leader to move records now: those of this age, or else of the configured one.
    Request {
        older_than_s: Option<u32>,
    },
    /// Gives the leader a log index as the id of its next batch.
    Begin,
    /// Records a batch whose files are written and checked.
    Record(ColdBatch),
    /// Deletes the records of one block from the state.
    Move(BlockStep),
    /// Gives up the blocks of a batch that have not moved, because its file is lost.
    Abandon {
        batch: u64,
    },
    Pass(PassWindow),
    Recall(Recall),
    /// Deletes what the state still has of one block of an expired batch.
    Forget(BlockStep),
    DatePictures(DatePictures),
    DropPictures(DropPictures),
    Note(ColdNote),
}

/// A block of a batch, with the keys of its records.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BlockStep {
    pub at: NextBlock,
    /// Records that leave a stub.
    pub ids: Vec<ColdId>,
    /// Ledger entries, each by its log index and number.
    pub entries: Vec<(u64, u32)>,
    /// Holders and orders of these entries.
    pub owners: BTreeSet<LedgerOwner>,
}

impl BlockStep {
    pub(super) fn check(&self) -> Result<(), Rejection> {
        let keys = self.ids.len() + self.entries.len() + self.owners.len();
        field::length("/ids", keys, 0..=COLD_BLOCK_KEYS)
    }
}

impl ColdCommand {
    /// Id of the thing that the command changes, for the audit chain.
    pub fn subject(&self) -> Option<String> {
        match self {
            Self::Record(ColdBatch { id: batch, .. })
            | Self::Move(BlockStep { at: NextBlock { batch, .. }, .. })
            | Self::Forget(BlockStep { at: NextBlock { batch, .. }, .. })
            | Self::Abandon { batch } => Some(batch.to_string()),
            Self::Recall(it) => Some(it.unit.id().to_string()),
            Self::Request { .. }
            | Self::Begin
            | Self::Pass(_)
            | Self::DatePictures(_)
            | Self::DropPictures(_)
            | Self::Note(_) => None,
        }
    }
}

pub(crate) fn apply_cold(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: ColdCommand,
) -> Result<Outcome, Stop> {
    if matches!(command, ColdCommand::Request { .. }) {
        require_operator(city, actor, OperatorRole::Operator)?;
    } else {
        require_system(actor)?;
    }
    match command {
        ColdCommand::Request { older_than_s } => {
            let before = older_than_s.map(|age| stamp.at.plus_ms(-i64::from(age) * 1_000));
            let request = Some(MoveRequest { index: stamp.index, before });
            let progress = ColdProgress { request, problem: None, ..ColdProgress::of(city)? };
            Ok(progress.save(Changes::new(stamp)))
        }
        ColdCommand::Begin => Ok(ColdProgress::of(city)?.save(Changes::new(stamp))),
        ColdCommand::Record(batch) => moving::record(city, stamp, batch),
        ColdCommand::Move(step) => moving::move_block(city, stamp, &step),
        ColdCommand::Abandon { batch } => moving::abandon(city, stamp, batch),
        ColdCommand::Pass(window) => moving::pass(city, stamp, window),
        ColdCommand::Recall(it) => recall::recall(city, stamp, it),
        ColdCommand::Forget(step) => forget::forget_block(city, stamp, &step),
        ColdCommand::DatePictures(it) => pictures::date(city, stamp, it),
        ColdCommand::DropPictures(it) => pictures::drop_old(city, stamp, &it),
        ColdCommand::Note(note) => progress::note(city, stamp, note),
    }
}
