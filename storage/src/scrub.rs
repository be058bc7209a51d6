//! Reads all data in small steps, so that damage is found before the data is needed. Every block of
//! a file has a checksum, but only a read compares it.
//!
//! A disk does not report lost or changed bits. If damage on one node is found in time, two
//! complete copies remain. If a second node is damaged at other places too, the city may have no
//! complete copy.

use crate::Writer;
use crate::column::Column;
use crate::engine::Database;
use crate::error::Error;

/// Progress of a pass over all rows: first those of the raft log, then those of the state. Rows
/// that are written in the meantime may be skipped.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scrub {
    columns_done: usize,
    pub(crate) next: Vec<u8>,
    /// Number of rows that were read, or encrypted.
    pub rows: u64,
    /// Total size of the keys and values that were read.
    pub bytes: u64,
}

impl Scrub {
    /// Whether all data was read.
    pub fn is_done(&self) -> bool {
        self.column().is_none()
    }

    pub(crate) fn column(&self) -> Option<Column> {
        Column::OF_LOG.into_iter().chain(Column::ALL).nth(self.columns_done)
    }

    pub(crate) fn end_column(&mut self) {
        self.next.clear();
        self.columns_done += 1;
    }

    fn read_on(&mut self, database: &Database, column: Column, limit: u64) -> Result<(), Error> {
        let moment = database.moment();
        for row in moment.stored_rows(column, &self.next) {
            let (key, value) = row?;
            self.rows += 1;
            self.bytes += (key.len() + value.len()) as u64;
            if self.bytes >= limit {
                self.next = [&key[..], &[0]].concat(); // the first key after this one
                return Ok(());
            }
        }
        self.end_column();
        Ok(())
    }
}

impl Writer {
    /// Reads about `bytes` more of the stored data to verify its checksums. Blocks while the disk
    /// is working, so do not call it in async code.
    ///
    /// # Errors
    /// `Corrupt` if the data differs from what was written. `Io` if the disk cannot read it or the
    /// error is temporary. [`Writer::damage`] distinguishes these two cases.
    pub fn scrub(&self, scrub: &mut Scrub, bytes: u64) -> Result<(), Error> {
        let limit = scrub.bytes + bytes;
        while scrub.bytes < limit
            && let Some(column) = scrub.column()
        {
            self.with_database_of(column, |database| scrub.read_on(database, column, limit))?;
        }
        Ok(())
    }

    pub(crate) fn with_database_of<R>(
        &self,
        column: Column,
        with: impl FnOnce(&Database) -> R,
    ) -> R {
        if Column::OF_LOG.contains(&column) {
            return with(self.log.database());
        }
        with(self.reader.live.state().database())
    }

    /// Returns the first damage that any read of the log or a state has found: changed bytes
    /// or an unreadable place. Contains the file if it is known.
    pub fn damage(&self) -> Option<String> {
        let of_log = self.log.database().engine().damage().map(str::to_owned);
        of_log.or_else(|| self.reader.live.damage().map(str::to_owned))
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)] // also in shared test functions
mod tests {
    use super::*;
    use crate::{Settings, open};
    use rand_pcg::Pcg64;
    use rand_pcg::rand_core::{Rng, SeedableRng};
    use std::fs;
    use std::os::unix::fs::FileExt;
    use std::path::{Path, PathBuf};

    const STEP: u64 = 20_000;

    fn everything(writer: &Writer) -> Result<Scrub, Error> {
        let mut scrub = Scrub::default();
        while !scrub.is_done() {
            writer.scrub(&mut scrub, STEP)?;
        }
        Ok(scrub)
    }

    /// Creates a state in files, with data that cannot be compressed.
    fn fill(dir: &Path) -> u64 {
        let (writer, _reader) = open(dir, &Settings::for_tests()).unwrap();
        let mut random = Pcg64::seed_from_u64(7);
        for row in 0..40_u32 {
            let mut noise = vec![0; 5_000];
            random.fill_bytes(&mut noise);
            let mut changes = crate::engine::RowChanges::default();
            changes.put(Column::Images, row.to_be_bytes(), noise);
            writer.reader.live.state().write(&changes).unwrap();
        }
        writer.flush().unwrap();
        everything(&writer).unwrap().rows
    }

    fn largest_table(dir: &Path) -> PathBuf {
        let folders = fs::read_dir(dir).unwrap().map(|entry| entry.unwrap().path());
        let folders = folders.filter(|path| path.is_dir());
        let files = folders.flat_map(|folder| fs::read_dir(folder).unwrap());
        let tables = files.map(|entry| entry.unwrap().path());
        let tables = tables.filter(|path| path.extension().is_some_and(|end| end == "sst"));
        tables.max_by_key(|path| fs::metadata(path).unwrap().len()).unwrap()
    }

    #[test]
    fn scrub_finds_a_flipped_bit_in_data_that_nobody_has_read() {
        let dir = tempfile::tempdir().unwrap();
        let rows = fill(dir.path());
        {
            let (writer, _reader) = open(dir.path(), &Settings::for_tests()).unwrap();
            let scrub = everything(&writer).unwrap();
            assert_eq!((scrub.rows, writer.damage()), (rows, None));
            assert!(scrub.bytes > 200_000, "{scrub:?}");
        }
        let table = largest_table(dir.path());
        let file = fs::File::options().read(true).write(true).open(&table).unwrap();
        let (middle, mut byte) = (file.metadata().unwrap().len() / 2, [0]);
        file.read_exact_at(&mut byte, middle).unwrap();
        file.write_all_at(&[byte[0] ^ 4], middle).unwrap();
        let (writer, reader) = open(dir.path(), &Settings::for_tests()).unwrap();
        assert_eq!(writer.damage(), None, "nobody has read it");
        assert!(matches!(everything(&writer), Err(Error::Corrupt { .. })));
        assert!(writer.damage().is_some());
        assert!(reader.view().fingerprint().is_err());
    }

    #[test]
    fn damage_stays_known_after_a_snapshot_has_replaced_the_state() {
        let [dir, other] = [(); 2].map(|()| tempfile::tempdir().unwrap());
        let snapshot = other.path().join("snapshot");
        let (sender, _reader) = open(&other.path().join("data"), &Settings::for_tests()).unwrap();
        sender.checkpoint(&snapshot).unwrap();
        fill(dir.path());
        let file = fs::File::options().write(true).open(largest_table(dir.path())).unwrap();
        file.write_all_at(&[0; 4_096], file.metadata().unwrap().len() / 2).unwrap();
        let (writer, _reader) = open(dir.path(), &Settings::for_tests()).unwrap();
        assert!(everything(&writer).is_err());
        writer.install(&snapshot).unwrap();
        assert!(everything(&writer).is_ok(), "the new state is intact");
        assert!(writer.damage().is_some_and(|damage| damage.contains("corrupt")));
    }

    #[test]
    fn corruption_found_by_a_reader_is_reported_by_the_writer() {
        let dir = tempfile::tempdir().unwrap();
        fill(dir.path());
        let table = largest_table(dir.path());
        let file = fs::File::options().write(true).open(&table).unwrap();
        let middle = file.metadata().unwrap().len() / 2;
        file.write_all_at(&[0; 4_096], middle).unwrap();
        let (writer, reader) = open(dir.path(), &Settings::for_tests()).unwrap();
        assert!(reader.view().fingerprint().is_err());
        assert!(writer.damage().is_some_and(|damage| damage.contains("corrupt")));
    }
}
