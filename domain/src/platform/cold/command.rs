//! Commands of cold storage. Only the request is an operator's; nodes send all others.

use super::progress::{self, MoveRequest};
use super::{ColdBatch, ColdId, ColdNote, ColdProgress, LedgerOwner, NextBlock};
use super::{DatePictures, DropPictures, PassWindow, Recall, forget, moving, pictures, recall};
use crate::account::OperatorRole;
use crate::authority::{require_operator, require_system};
use crate::command_table::{commands, text};
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::level::Level;
use crate::limits::COLD_BLOCK_KEYS;
use crate::outcome::{Changes, Outcome, Stop};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

commands! {
    /// A command about cold storage or old pictures.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum ColdCommand {
        /// Asks the leader to move records now: those of this age, or else of the configured one.
        Request { older_than_s: Option<u32> } = "request_cold_run", login Any, since Level::THREE
            => request(city, stamp, older_than_s);
        /// Gives the leader a log index as the id of its next batch.
        Begin = "begin_cold_batch", login Any, since Level::THREE
            => Ok(ColdProgress::of(city)?.save(Changes::new(stamp)));
        /// Records a batch whose files are written and checked.
        Record(c: ColdBatch) = "record_cold_batch", login Any, since Level::THREE, about text(c.id)
            => moving::record(city, stamp, c);
        /// Deletes the records of one block from the state.
        Move(c: BlockStep) = "move_cold_block", login Any, since Level::THREE,
            about text(c.at.batch) => moving::move_block(city, stamp, &c);
        /// Gives up the blocks of a batch that have not moved, because its file is lost.
        Abandon { batch: u64 } = "abandon_cold_batch", login Any, since Level::THREE,
            about text(batch) => moving::abandon(city, stamp, batch);
        Pass(c: PassWindow) = "pass_cold_window", login Any, since Level::THREE
            => moving::pass(city, stamp, c);
        // Also for a closed city, since operators may change old orders there.
        Recall(c: Recall) = "recall_cold_record", login Any, since Level::THREE,
            about text(c.unit.id()), while_closed true => recall::recall(city, stamp, c);
        /// Deletes what the state still has of one block of an expired batch.
        Forget(c: BlockStep) = "forget_cold_block", login Any, since Level::THREE,
            about text(c.at.batch) => forget::forget_block(city, stamp, &c);
        DatePictures(c: DatePictures) = "date_pictures", login Any, since Level::THREE
            => pictures::date(city, stamp, c);
        DropPictures(c: DropPictures) = "drop_pictures", login Any, since Level::THREE
            => pictures::drop_old(city, stamp, &c);
        Note(c: ColdNote) = "note_cold_storage", login Any, since Level::THREE
            => progress::note(city, stamp, c);
    }

    /// Id of the thing that the command changes, for the audit chain.
    pub fn subject(&self) -> Option<String>;
    pub(crate) fn reason(&self) -> Option<&str>;
    fn decide(city: &impl View, stamp: &Stamp) -> Result<Outcome, Stop>;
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
    command.decide(city, stamp)
}

fn request(city: &impl View, stamp: &Stamp, older_than_s: Option<u32>) -> Result<Outcome, Stop> {
    let before = older_than_s.map(|age| stamp.at.plus_ms(-i64::from(age) * 1_000));
    let request = Some(MoveRequest { index: stamp.index, before });
    let progress = ColdProgress { request, problem: None, ..ColdProgress::of(city)? };
    Ok(progress.save(Changes::new(stamp)))
}
