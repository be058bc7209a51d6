//! Records a batch, and deletes its records from the state. A record that has changed since the
//! batch began stays, and moves with a later one.

use super::{BlockPlace, BlockStep, ColdBatch, ColdCase, ColdId, ColdKind, ColdProgress};
use super::{ColdStub, ColdWaiting, ListedStub, NextBlock, stub_of};
use crate::audit::GENESIS;
use crate::books::Books;
use crate::entry::Stamp;
use crate::field;
use crate::ids::{OrderId, PaperId};
use crate::image::{Image, ImageHash};
use crate::limits::{COLD_BLOCKS, COLD_WAITING};
use crate::mutant::{Mutant, is_planted};
use crate::outcome::{Changes, Outcome, Stop, Write, repeated};
use crate::rejection::Rejection;
use crate::sales::PastCursor;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Notes that all orders or papers from before a time have moved, except for some that wait.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PassWindow {
    pub kind: ColdKind,
    pub before: Timestamp,
    pub waiting: Vec<ColdId>,
}

pub(super) fn record(city: &impl View, stamp: &Stamp, batch: ColdBatch) -> Result<Outcome, Stop> {
    if let Some(known) = city.cold_batch(batch.id)? {
        return repeated(known.sealed == batch.sealed, stamp.index);
    }
    let mut progress = ColdProgress::of(city)?;
    field::length("/blocks", batch.blocks.len(), 1..=COLD_BLOCKS)?;
    let last_index = batch.blocks.last().map_or(0, |block| block.last_index);
    // A former leader may still send a batch from before the newest one.
    let is_next = progress.moving.is_none() && progress.last_batch < batch.id;
    let is_ready = match batch.kind {
        ColdKind::Pictures | ColdKind::Papers => true,
        ColdKind::Audit => {
            let prev = progress.audit_hash.unwrap_or(GENESIS);
            batch.chain.is_some_and(|chain| chain.0 == prev) && last_index > progress.audit_upto
        }
        // The sums of an upgraded city's past are made from its orders and its ledger.
        ColdKind::Orders | ColdKind::Ledger => Books::of(city)?.past == PastCursor::Done,
    };
    if !is_next || !is_ready || batch.id >= stamp.index || last_index >= batch.id {
        return Err(Rejection::NotDue.into());
    }
    let mut changes = Changes::new(stamp);
    if batch.kind == ColdKind::Audit {
        cut_audit(city, &mut changes, progress.audit_upto + 1, last_index)?;
        (progress.audit_upto, progress.audit_hash) = (last_index, batch.chain.map(|it| it.1));
    } else {
        progress.moving = Some(NextBlock { batch: batch.id, block: 0 });
    }
    progress.has_stubs |= matches!(batch.kind, ColdKind::Orders | ColdKind::Papers);
    *progress.rows.entry(batch.kind).or_default() += batch.rows;
    progress.bytes += batch.bytes();
    (progress.last_batch, progress.moved_at) = (batch.id, Some(stamp.at));
    progress.changed_index = stamp.index;
    changes.write(Write::ColdBatch(Arc::new(ColdBatch { forgotten_at: None, ..batch })));
    Ok(progress.save(changes))
}

/// Deletes a range of the audit chain. The entry of the founding stays, since its hash names the
/// city at the payment gateway.
fn cut_audit(
    city: &impl View,
    changes: &mut Changes,
    first: u64,
    last: u64,
) -> Result<(), Unreadable> {
    let founder = city.city()?.map(|it| city.account(it.founder)).transpose()?.flatten();
    let kept = founder.map(|it| it.created_index).filter(|index| (first..=last).contains(index));
    let ranges = match kept {
        Some(kept) => [first..kept, kept + 1..last + 1],
        None => [first..last + 1, 0..0],
    };
    for range in ranges.into_iter().filter(|range| !range.is_empty()) {
        changes.write(Write::CutAudit(range.start, range.end));
    }
    Ok(())
}

pub(super) fn move_block(
    city: &impl View,
    stamp: &Stamp,
    step: &BlockStep,
) -> Result<Outcome, Stop> {
    let mut progress = ColdProgress::of(city)?;
    let batch = city.cold_batch(step.at.batch)?.ok_or(Rejection::NotDue)?;
    match progress.moving.filter(|next| next.batch == batch.id) {
        Some(next) if next.block == step.at.block => {}
        Some(next) if next.block < step.at.block => return Err(Rejection::NotDue.into()),
        Some(_) | None => return Err(Stop::Repeated(stamp.index)),
    }
    step.check()?;
    let block = batch.block(step.at.block).ok_or(Rejection::NotDue)?;
    let (place, mut changes) = (BlockPlace(batch.id, step.at.block), Changes::new(stamp));
    for id in &step.ids {
        match *id {
            ColdId::Order(id) => move_order(city, stamp, &mut changes, id, place)?,
            ColdId::Paper(id) => move_paper(city, &mut changes, id, place)?,
            ColdId::Payment(_) | ColdId::Delivery(_) | ColdId::Refund(_) => {}
        }
    }
    if let Some(hash) = block.picture {
        move_picture(city, &mut changes, hash, place)?;
    }
    if batch.kind == ColdKind::Ledger {
        let indexes = progress.ledger_upto + 1..=block.last_index;
        if indexes.is_empty() || !step.entries.iter().all(|(index, _)| indexes.contains(index)) {
            return Err(field::invalid("/entries", "the oldest entries of the ledger").into());
        }
        step.entries.iter().for_each(|entry| changes.write(Write::DropLedger(*entry)));
        for owner in &step.owners {
            changes.write(Write::LedgerBlock(*owner, block.last_index));
        }
        progress.ledger_upto = block.last_index;
    }
    let next = NextBlock { block: step.at.block + 1, ..step.at };
    progress.moving = batch.block(next.block).map(|_| next);
    Ok(progress.save(changes))
}

fn move_order(
    city: &impl View,
    stamp: &Stamp,
    changes: &mut Changes,
    id: OrderId,
    place: BlockPlace,
) -> Result<(), Unreadable> {
    let Some(case) = ColdCase::load(city, id)? else { return Ok(()) };
    let claims = case.claims(city)?;
    let is_as_written = case.revision(&claims) <= place.0 || is_planted(Mutant::RevisionIgnored);
    if is_as_written && case.may_move(&claims, stamp.at) {
        case.stubs(place, stamp.level).try_for_each(|stub| replace(city, changes, stub))?;
    }
    Ok(())
}

/// Moves a paper. Papers never change.
fn move_paper(
    city: &impl View,
    changes: &mut Changes,
    id: PaperId,
    place: BlockPlace,
) -> Result<(), Unreadable> {
    if stub_of(city, ColdId::Paper(id))?.is_some() {
        return Ok(());
    }
    let Some(paper) = city.paper(id)? else { return Ok(()) };
    let (kind, issued_at, payee) = (paper.kind, paper.issued_at, paper.payee);
    let listed = Some(ListedStub::Paper { kind, issued_at, payee });
    replace(city, changes, ColdStub { id: ColdId::Paper(id), place, listed })
}

/// Replaces a record with its stub.
fn replace(city: &impl View, changes: &mut Changes, stub: ColdStub) -> Result<(), Unreadable> {
    changes.write(match stub.id {
        ColdId::Order(id) => Write::DropOrder(id),
        ColdId::Payment(id) => Write::DropPayment(id),
        ColdId::Delivery(id) => Write::DropDelivery(id),
        ColdId::Refund(id) => Write::DropRefund(id),
        ColdId::Paper(id) => Write::DropPaper(id),
    });
    if stub.listed.is_some() && city.cold_waiting(stub.id)?.is_some() {
        changes.write(Write::DropColdWaiting(stub.id));
    }
    changes.write(Write::ColdStub(Arc::new(stub)));
    Ok(())
}

/// Removes the files of a picture. The rest stays, since rules read nothing else.
fn move_picture(
    city: &impl View,
    changes: &mut Changes,
    hash: ImageHash,
    place: BlockPlace,
) -> Result<(), Unreadable> {
    let is_as_written = |it: &Arc<Image>| it.private && it.cold.is_none() && it.revision <= place.0;
    if let Some(image) = city.image(hash)?.filter(is_as_written) {
        let Image { owner, private, closed_for, stored_at, revision, .. } = *image;
        let (variants, cold) = (Vec::new(), Some(place));
        let stub = Image { hash, owner, private, closed_for, variants, stored_at, cold, revision };
        changes.write(Write::Image(Arc::new(stub)));
    }
    Ok(())
}

pub(super) fn abandon(city: &impl View, stamp: &Stamp, id: u64) -> Result<Outcome, Stop> {
    let mut progress = ColdProgress::of(city)?;
    let Some(next) = progress.moving.take_if(|next| next.batch == id) else {
        return Err(Stop::Repeated(stamp.index));
    };
    let mut batch = Arc::unwrap_or_clone(city.cold_batch(id)?.ok_or(Rejection::NotDue)?);
    batch.blocks.truncate(next.block as usize);
    progress.changed_index = stamp.index;
    if batch.blocks.is_empty() {
        progress.remove(&mut batch, stamp);
    }
    let mut changes = Changes::new(stamp);
    changes.write(Write::ColdBatch(Arc::new(batch)));
    Ok(progress.save(changes))
}

pub(super) fn pass(city: &impl View, stamp: &Stamp, window: PassWindow) -> Result<Outcome, Stop> {
    let PassWindow { kind, before, waiting } = window;
    let mut progress = ColdProgress::of(city)?;
    if before <= progress.passed(kind) {
        return Err(Stop::Repeated(stamp.index));
    }
    if before > stamp.at {
        return Err(Rejection::NotDue.into());
    }
    field::length("/waiting", waiting.len(), 0..=COLD_WAITING)?;
    let mut changes = Changes::new(stamp);
    for id in waiting {
        if stub_of(city, id)?.is_none() && city.cold_waiting(id)?.is_none() {
            let waiting = ColdWaiting { id, since: Timestamp::default() };
            changes.write(Write::ColdWaiting(Arc::new(waiting)));
        }
    }
    progress.passed.insert(kind, before);
    Ok(progress.save(changes))
}
