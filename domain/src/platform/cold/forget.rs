//! Deletes the stubs of a batch that has expired, which bounds the size of the state. The batch
//! keeps the names of its files, since backups may still need them.

use super::{BlockPlace, BlockStep, ColdBatch, ColdKind, ColdProgress, NextBlock};
use crate::entry::Stamp;
use crate::limits::COLD_KEPT_MS;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::view::View;
use std::sync::Arc;

impl ColdProgress {
    /// Takes a batch out of the history.
    pub(super) fn remove(&mut self, batch: &mut ColdBatch, stamp: &Stamp) {
        let rows = self.rows.entry(batch.kind).or_default();
        *rows = rows.saturating_sub(batch.rows);
        self.bytes = self.bytes.saturating_sub(batch.bytes());
        self.changed_index = stamp.index;
        batch.blocks.clear();
        batch.forgotten_at = Some(stamp.at);
    }
}

pub(super) fn forget_block(
    city: &impl View,
    stamp: &Stamp,
    step: &BlockStep,
) -> Result<Outcome, Stop> {
    let mut progress = ColdProgress::of(city)?;
    let batch = city.cold_batch(step.at.batch)?.ok_or(Rejection::NotDue)?;
    let due = progress.forgetting.unwrap_or(NextBlock { batch: batch.id, block: 0 });
    if batch.forgotten_at.is_some() || (due.batch == batch.id && step.at.block < due.block) {
        return Err(Stop::Repeated(stamp.index));
    }
    let is_moving = progress.moving.is_some_and(|next| next.batch == batch.id);
    let block = batch.block(step.at.block).filter(|_| step.at == due && !is_moving);
    let block = block.ok_or(Rejection::NotDue)?;
    step.check()?;
    let place = BlockPlace(batch.id, step.at.block);
    let picture = block.picture.map(|hash| city.image(hash)).transpose()?.flatten();
    let picture = picture.filter(|image| image.cold == Some(place));
    let is_empty = batch.kind == ColdKind::Pictures && picture.is_none();
    if !is_empty && stamp.at.ms_since(batch.last_at()) < COLD_KEPT_MS {
        return Err(Rejection::NotDue.into());
    }
    let mut changes = Changes::new(stamp);
    picture.into_iter().for_each(|image| changes.write(Write::DropImage(image.hash)));
    for id in &step.ids {
        if city.cold_stub(*id)?.is_some_and(|stub| stub.place == place) {
            changes.write(Write::DropColdStub(*id));
        }
    }
    for owner in &step.owners {
        changes.write(Write::DropLedgerBlock(*owner, block.last_index));
    }
    let next = NextBlock { block: step.at.block + 1, ..step.at };
    progress.forgetting = batch.block(next.block).map(|_| next);
    if progress.forgetting.is_none() {
        if batch.kind == ColdKind::Audit {
            progress.audit_forgotten = progress.audit_forgotten.max(block.last_index);
        }
        let mut batch = ColdBatch::clone(&batch);
        progress.remove(&mut batch, stamp);
        changes.write(Write::ColdBatch(Arc::new(batch)));
    }
    Ok(progress.save(changes))
}
