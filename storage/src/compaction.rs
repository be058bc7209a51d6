//! Gives the space of moved records back. RocksDB would do that only after weeks, since their
//! stubs are too small to cause a compaction.

use crate::Reader;
use crate::column::Column;
use crate::engine::Engine;

/// A range of keys that is compacted at once. `None` is the start or the end of the column.
#[derive(Debug)]
pub struct CompactionStep {
    column: Column,
    keys: [Option<Vec<u8>>; 2],
}

impl Reader {
    /// Returns the size of the state's files, in bytes.
    pub fn state_bytes(&self) -> u64 {
        let state = self.live.state();
        state.engine().rocks().map_or(0, |rocks| rocks.file_bytes())
    }

    /// Returns the memory of the state's parts with their names, in bytes.
    pub fn memory(&self) -> [(&'static str, u64); 4] {
        /// Usual size of a decoded record.
        const RECORD_BYTES: u64 = 1_024;
        let state = self.live.state();
        let [blocks, buffers, files] = state.engine().rocks().map_or([0; 3], |it| it.memory());
        let records = state.hot.len() as u64 * RECORD_BYTES;
        [("blocks", blocks), ("write_buffers", buffers), ("files", files), ("records", records)]
    }

    /// Divides a compaction into steps of about one file each.
    pub fn compaction_steps(&self) -> Vec<CompactionStep> {
        let state = self.live.state();
        let of_column = |column| {
            let starts = state.engine().rocks().map(|rocks| rocks.file_starts(column));
            let inner = starts.into_iter().flatten().skip(1).map(Some);
            let bounds: Vec<_> = [None].into_iter().chain(inner).chain([None]).collect();
            let step = |keys: &[_]| CompactionStep {
                column,
                keys: [0, 1].map(|it| Clone::clone(&keys[it])),
            };
            bounds.windows(2).map(step).collect::<Vec<_>>()
        };
        Column::ALL.into_iter().flat_map(of_column).collect()
    }

    /// Rewrites the files of one step without their deleted rows. Blocks for seconds.
    pub fn compact(&self, step: &CompactionStep) {
        let [from, to] = &step.keys;
        if let Some(rocks) = self.live.state().engine().rocks() {
            rocks.compact(step.column, from.as_deref(), to.as_deref());
        }
    }

    /// Ends a running [`Self::compact`], and all other background work. Only for a node that stops.
    pub fn end_compactions(&self) {
        if let Some(rocks) = self.live.state().engine().rocks() {
            rocks.end_background_work();
        }
    }
}

impl Engine {
    /// Returns RocksDB. `None` for the engine in memory, which has no files to compact.
    fn rocks(&self) -> Option<&crate::engine::rocks::RocksEngine> {
        match self {
            Self::Rocks(engine) => Some(engine),
            #[cfg(feature = "memory")]
            Self::Memory(_) => None,
        }
    }
}
