//! Reads records that have moved to cold storage, so that a view shows them like all others.
//!
//! The node provides the blocks through a [`BlockSource`]. Such a read waits for a disk or a
//! network, and fails if neither answers. Code that must not wait uses [`CityView::recent`].

mod due;
mod ledger;
mod rows;

pub use due::{DatedPicture, PictureClass};
pub use rows::ColdRows;

use crate::column::Column;
use crate::error::Error;
use crate::query::{CityView, corrupt_row};
use crate::record::cold::{self as keys, BatchOrder};
use crate::row::RowKey;
use domain::cold::{BlockPlace, ColdBatch, ColdBlock, ColdCase, ColdId, ColdKind, ColdProgress};
use domain::cold::{ColdStub, ColdUnit, Recall};
use domain::ids::PaperId;
use domain::image::Image;
use domain::time::Timestamp;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};

/// Usual size of a decoded block, in bytes.
const BLOCK_BYTES: u64 = 64 << 10;
/// Number of blocks that are read at once.
const AT_ONCE: usize = 8;

/// Reason why a block cannot be read.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ColdFailure {
    /// No place answers. The same read may succeed later.
    #[error("{0}")]
    Away(String),
    /// The file is missing or changed in each place.
    #[error("{0}")]
    Damaged(String),
}

/// A batch, and the number of one of its blocks.
pub type BatchBlock = (Arc<ColdBatch>, u32);
/// Reads blocks, and waits for them. Returns the plain bytes of each, in the same order.
pub type BlockSource =
    Box<dyn Fn(&[BatchBlock]) -> Vec<Result<Vec<u8>, ColdFailure>> + Send + Sync>;

type BlockResult = Result<Arc<ColdRows>, ColdFailure>;
type BlockCache = quick_cache::sync::Cache<BlockPlace, (Arc<ColdRows>, u64), ByBytes>;

/// Weighs a cached block by its size.
#[derive(Clone)]
struct ByBytes;

impl quick_cache::Weighter<BlockPlace, (Arc<ColdRows>, u64)> for ByBytes {
    fn weight(&self, _: &BlockPlace, (_, bytes): &(Arc<ColdRows>, u64)) -> u64 {
        *bytes
    }
}

/// Source and cache of blocks. Empty on a node without cold storage.
#[derive(Default)]
pub(crate) struct ColdBlocks {
    attached: OnceLock<(BlockSource, BlockCache)>,
    /// Memory for decoded blocks.
    cache_bytes: u64,
}

impl std::fmt::Debug for ColdBlocks {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("blocks of cold storage")
    }
}

impl ColdBlocks {
    pub(crate) fn new(cache_bytes: u64) -> Self {
        Self { attached: OnceLock::new(), cache_bytes }
    }

    pub(crate) fn attach(&self, source: BlockSource) {
        let blocks = (self.cache_bytes / BLOCK_BYTES) as usize;
        self.attached
            .get_or_init(|| (source, BlockCache::with_weighter(blocks, self.cache_bytes, ByBytes)));
    }

    /// Returns blocks in the given order.
    fn read(&self, wanted: &[BatchBlock]) -> Vec<BlockResult> {
        let Some((source, cache)) = self.attached.get() else {
            let why = "this is in cold storage, but `cold.to` is not set on this node";
            return vec![Err(ColdFailure::Away(why.to_owned())); wanted.len()];
        };
        let place = |(batch, block): &BatchBlock| BlockPlace(batch.id, *block);
        let cached: Vec<_> = wanted.iter().map(|it| cache.get(&place(it))).collect();
        let missing = wanted.iter().zip(&cached).filter(|(_, cached)| cached.is_none());
        let missing: Vec<BatchBlock> = missing.map(|(it, _)| it.clone()).collect();
        let mut read = if missing.is_empty() { Vec::new() } else { source(&missing) }.into_iter();
        let decoded = |(it, cached): (&BatchBlock, Option<(Arc<ColdRows>, u64)>)| {
            if let Some((rows, _)) = cached {
                return Ok(rows);
            }
            let bytes = read.next().expect("a source answers for each block")?;
            let unreadable = |why| ColdFailure::Damaged(format!("{}: {why}", it.0.sealed_path()));
            let rows = Arc::new(ColdRows::decode(&bytes).map_err(unreadable)?);
            // Pictures are large, and a check of the audit chain must read its files.
            if !matches!(it.0.kind, ColdKind::Pictures | ColdKind::Audit) {
                cache.insert(place(it), (Arc::clone(&rows), bytes.len() as u64));
            }
            Ok(rows)
        };
        wanted.iter().zip(cached).map(decoded).collect()
    }
}

/// These reads fail if the database or cold storage cannot be read.
impl CityView {
    /// Returns this view without cold storage: moved orders and papers look unknown, and lists of
    /// orders end where they begin.
    #[must_use]
    pub fn recent(&self) -> Self {
        Self { committed: Arc::clone(&self.committed), cold: None }
    }

    /// Returns the progress of cold storage, also of a city without it.
    pub fn cold_progress(&self) -> Result<Arc<ColdProgress>, Error> {
        Ok(self.cold()?.unwrap_or_default())
    }

    /// Returns the stub of a record. `None` if it has not moved.
    pub fn stub(&self, id: ColdId) -> Result<Option<Arc<ColdStub>>, Error> {
        if self.cold()?.is_some_and(|it| it.has_stubs) { self.cold_stub(id) } else { Ok(None) }
    }

    fn batch_block(&self, BlockPlace(id, block): BlockPlace) -> Result<BatchBlock, Error> {
        let missing =
            || Error::Corrupt { what: "a cold batch", detail: format!("{id} is missing") };
        Ok((self.cold_batch(id)?.ok_or_else(missing)?, block))
    }

    fn read_blocks(&self, wanted: &[BatchBlock]) -> Vec<BlockResult> {
        self.cold.as_deref().unwrap_or(&ColdBlocks::default()).read(wanted)
    }

    fn read_block(&self, wanted: BatchBlock) -> Result<Arc<ColdRows>, Error> {
        Ok(self.read_blocks(&[wanted]).remove(0)?)
    }

    /// Reads blocks one after the other, and more of them at once the longer the caller goes on.
    pub(crate) fn read_in_order(
        &self,
        mut wanted: impl Iterator<Item = Result<BatchBlock, Error>>,
    ) -> impl Iterator<Item = Result<Arc<ColdRows>, Error>> {
        let mut sizes = [1, 1, 2, 4].into_iter();
        let chunks = std::iter::from_fn(move || {
            let chunk = wanted.by_ref().take(sizes.next().unwrap_or(AT_ONCE));
            match chunk.collect::<Result<Vec<_>, _>>() {
                Ok(chunk) if chunk.is_empty() => None,
                Ok(chunk) => Some(self.read_blocks(&chunk).into_iter().map(|it| Ok(it?)).collect()),
                Err(error) => Some(vec![Err(error)]),
            }
        });
        chunks.flatten()
    }

    /// Reads the blocks of these stubs, several at once. Stops after the first that fails.
    pub(crate) fn blocks_of(
        &self,
        stubs: &[Arc<ColdStub>],
    ) -> Result<BTreeMap<BlockPlace, BlockResult>, Error> {
        let mut seen = BTreeSet::new();
        let places = stubs.iter().map(|stub| stub.place).filter(|place| seen.insert(*place));
        let mut found = BTreeMap::new();
        for chunk in Vec::from_iter(places).chunks(AT_ONCE) {
            let wanted = chunk.iter().map(|place| self.batch_block(*place));
            let read = self.read_blocks(&wanted.collect::<Result<Vec<_>, _>>()?);
            let has_failed = read.iter().any(Result::is_err);
            found.extend(chunk.iter().copied().zip(read));
            if has_failed {
                break;
            }
        }
        Ok(found)
    }

    /// Reads the blocks of those papers that have moved into the cache, several at once.
    pub fn fetch_papers(&self, ids: impl Iterator<Item = PaperId>) -> Result<(), Error> {
        let stubs = ids.filter_map(|id| self.stub(ColdId::Paper(id)).transpose());
        let stubs = stubs.filter(|_| self.cold.is_some()).collect::<Result<Vec<_>, _>>()?;
        self.blocks_of(&stubs)?.into_values().try_for_each(|block| Ok(block.map(drop)?))
    }

    /// Returns an order from its block, without the data of an erased customer.
    pub(crate) fn case_in(&self, rows: &ColdRows, id: ColdId) -> Result<ColdCase, Error> {
        let mut case = rows.case(id)?.clone();
        let unreadable = |error: domain::Unreadable| Error::Corrupt {
            what: "the customer of an order",
            detail: error.to_string(),
        };
        case.clear_if_erased(self).map_err(unreadable)?;
        Ok(case)
    }

    /// Reads the block of a record. `None` if it has not moved, or this view is only recent.
    pub(crate) fn block_with(&self, id: ColdId) -> Result<Option<Arc<ColdRows>>, Error> {
        let Some(stub) = self.stub(id)?.filter(|_| self.cold.is_some()) else { return Ok(None) };
        self.read_block(self.batch_block(stub.place)?).map(Some)
    }

    /// Reads the order that a moved record belongs to.
    pub(crate) fn cold_case(&self, id: ColdId) -> Result<Option<ColdCase>, Error> {
        self.block_with(id)?.map(|rows| self.case_in(&rows, id)).transpose()
    }

    /// Creates the command that brings a record back. `None` if it is in the state.
    pub fn recall(&self, id: ColdId) -> Result<Option<Recall>, Error> {
        let Some(stub) = self.stub(id)? else { return Ok(None) };
        let rows = self.read_block(self.batch_block(stub.place)?)?;
        let unit = match id {
            ColdId::Paper(id) => ColdUnit::Paper(Box::new(rows.paper(id)?.clone())),
            ColdId::Order(_) | ColdId::Payment(_) | ColdId::Delivery(_) | ColdId::Refund(_) => {
                ColdUnit::Order(Box::new(self.case_in(&rows, id)?))
            }
        };
        Ok(Some(Recall { batch: stub.place.0, unit }))
    }

    /// Returns a picture with its files, which may be in cold storage.
    pub fn with_files(&self, image: Arc<Image>) -> Result<Arc<Image>, Error> {
        let Some(place) = image.cold else { return Ok(image) };
        let rows = self.read_block(self.batch_block(place)?)?;
        Ok(Arc::new(rows.picture(image.hash)?.clone()))
    }

    /// Returns the batches after the id `after`, including the forgotten ones.
    pub fn cold_batches(&self, after: u64) -> impl Iterator<Item = Result<Arc<ColdBatch>, Error>> {
        let (all, from) = (keys::batches(), keys::batches().number(after.saturating_add(1)));
        self.scan(Column::Accounts, from, all.behind())
    }

    /// Returns the batches of a kind that are not forgotten, the one with the oldest records first.
    pub fn oldest_batches(
        &self,
        kind: ColdKind,
    ) -> impl Iterator<Item = Result<Arc<ColdBatch>, Error>> {
        let list = keys::batch_list(BatchOrder::ByTime, kind);
        self.listed_batches(list, list)
    }

    fn listed_batches(
        &self,
        list: RowKey,
        from: RowKey,
    ) -> impl Iterator<Item = Result<Arc<ColdBatch>, Error>> {
        self.rows(Column::Index, from, list.behind()).map(|row| {
            let (key, _) = row?;
            let id = keys::last_number(&key).ok_or_else(|| corrupt_row(&key))?;
            Ok(self.batch_block(BlockPlace(id, 0))?.0)
        })
    }

    /// Returns the blocks of the audit chain or the ledger that may have entries with the log
    /// indexes `first..=last`.
    pub(crate) fn blocks_between(
        &self,
        kind: ColdKind,
        (first, last): (u64, u64),
    ) -> impl Iterator<Item = Result<BatchBlock, Error>> {
        let list = keys::batch_list(BatchOrder::ByIndex, kind);
        let batches = (first <= last).then(|| self.listed_batches(list, list.number(first)));
        let blocks = batches.into_iter().flatten().flat_map(move |batch| match batch {
            Ok(batch) => numbered(&batch, |block| block.last_index >= first).map(Ok).collect(),
            Err(error) => vec![Err(error)],
        });
        // The first block that reaches `last` is the last one.
        let mut has_ended = false;
        blocks.take_while(move |it| {
            let reaches = it.as_ref().is_ok_and(|it| last_index(it) >= last);
            !std::mem::replace(&mut has_ended, reaches)
        })
    }

    /// Returns the first moved block of the audit chain or the ledger with an entry from a time on.
    pub(crate) fn block_at(
        &self,
        kind: ColdKind,
        at: Timestamp,
        moved_upto: u64,
    ) -> Result<Option<BatchBlock>, Error> {
        let list = keys::batch_list(BatchOrder::ByTime, kind);
        let batch = self.listed_batches(list, list.time(at)).next().transpose()?;
        let block = batch.and_then(|batch| numbered(&batch, |block| block.last_at >= at).next());
        Ok(block.filter(|it| last_index(it) <= moved_upto))
    }

    /// Returns the log index of the first moved audit entry from a time on.
    pub(crate) fn cold_audit_at(&self, at: Timestamp, upto: u64) -> Result<Option<u64>, Error> {
        let Some(block) = self.block_at(ColdKind::Audit, at, upto)? else { return Ok(None) };
        Ok(self.read_block(block)?.audit.iter().find(|it| it.at >= at).map(|it| it.index))
    }
}

/// Returns the blocks of a batch that `wanted` accepts.
fn numbered(
    batch: &Arc<ColdBatch>,
    wanted: impl Fn(&ColdBlock) -> bool,
) -> impl Iterator<Item = BatchBlock> {
    let blocks = (0..).zip(&batch.blocks).filter(move |(_, block)| wanted(block));
    blocks.map(|(number, _)| (Arc::clone(batch), number))
}

fn last_index((batch, number): &BatchBlock) -> u64 {
    batch.block(*number).map_or(0, |block| block.last_index)
}
