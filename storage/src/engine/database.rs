//! An engine whose rows are encrypted as they are written, and decrypted as they are read. No code
//! outside this folder can get around that.

use super::cipher::{Cipher, is_encrypted, is_protected};
use super::{Engine, EngineSnapshot, KeyValue, RowChanges, Rows};
use crate::column::Column;
use crate::error::Error;
use parking_lot::Mutex;
use std::borrow::Cow;
use std::sync::Arc;

/// The raft log or a state.
#[derive(Debug)]
pub(crate) struct Database {
    engine: Engine,
    cipher: Arc<Cipher>,
    /// Held during each write, so that encrypting an old row never undoes a newer change of it.
    writing: Mutex<()>,
}

/// Result of one step of [`Database::encrypt_old_rows`].
pub(crate) struct EncryptedRange {
    pub(crate) rows: u64,
    /// Key at which the next step begins. `None` at the end of the column.
    pub(crate) next: Option<Vec<u8>>,
}

impl Database {
    pub(crate) fn new(engine: Engine, cipher: &Arc<Cipher>) -> Self {
        Self { engine, cipher: Arc::clone(cipher), writing: Mutex::new(()) }
    }

    /// Returns the engine, for all work that reads and writes no rows.
    pub(crate) fn engine(&self) -> &Engine {
        &self.engine
    }

    pub(crate) fn cipher(&self) -> &Cipher {
        &self.cipher
    }

    /// Passes the newest value of a key to `with`.
    pub(crate) fn read<R>(
        &self,
        column: Column,
        key: &[u8],
        with: impl FnOnce(&[u8]) -> R,
    ) -> Result<Option<R>, Error> {
        let decrypted = |stored: &[u8]| self.cipher.read(column, key, stored, with);
        self.engine.read(column, key, decrypted)?.transpose()
    }

    /// Returns a consistent view of all current rows.
    pub(crate) fn moment(&self) -> DatabaseSnapshot<'_> {
        DatabaseSnapshot { stored: self.engine.moment(), cipher: &self.cipher }
    }

    /// Writes changes. They are visible at once, and durable after the next flush of a state or
    /// sync of a log. Waits while the engine is overloaded.
    pub(crate) fn write(&self, changes: &RowChanges) -> Result<(), Error> {
        let _writing = self.writing.lock();
        self.engine.write(&*self.stored_form(changes)?)
    }

    /// Writes changes if that is possible without waiting. Otherwise it writes nothing and returns
    /// false.
    pub(crate) fn write_at_once(&self, changes: &RowChanges) -> Result<bool, Error> {
        let Some(_writing) = self.writing.try_lock() else { return Ok(false) };
        self.engine.write_at_once(&*self.stored_form(changes)?)
    }

    fn stored_form<'a>(&self, changes: &'a RowChanges) -> Result<Cow<'a, RowChanges>, Error> {
        if !self.cipher.is_on() {
            return Ok(Cow::Borrowed(changes));
        }
        self.cipher.encrypt(changes).map(Cow::Owned)
    }

    /// Encrypts the plain rows among about `bytes` of a column, from the key `from` on.
    pub(crate) fn encrypt_old_rows(
        &self,
        column: Column,
        from: &[u8],
        bytes: usize,
    ) -> Result<EncryptedRange, Error> {
        let is_plain = |value: &[u8]| is_protected(column, value) && !is_encrypted(column, value);
        let mut plain_keys = Vec::new();
        let mut next = None;
        let mut read = 0;
        let moment = self.engine.moment();
        for row in moment.rows_once(column, from) {
            let (key, value) = row?;
            if read >= bytes {
                next = Some(key.into_vec());
                break;
            }
            read += key.len() + value.len();
            if is_plain(&value) {
                plain_keys.push(key);
            }
        }
        let _writing = self.writing.lock();
        let mut changes = RowChanges::default();
        for key in plain_keys {
            // The row may have been replaced or deleted before the lock was taken.
            let current = self.engine.read(column, &key, <[u8]>::to_vec)?;
            if let Some(value) = current.filter(|value| is_plain(value)) {
                changes.put(column, key, value);
            }
        }
        self.engine.write(&self.cipher.encrypt(&changes)?)?;
        Ok(EncryptedRange { rows: changes.len() as u64, next })
    }
}

/// Consistent view of all rows at one moment.
#[derive(Debug)]
pub(crate) struct DatabaseSnapshot<'a> {
    stored: EngineSnapshot<'a>,
    cipher: &'a Cipher,
}

impl DatabaseSnapshot<'_> {
    /// Passes the value of a key to `with`.
    pub(crate) fn read<R>(
        &self,
        column: Column,
        key: &[u8],
        with: impl FnOnce(&[u8]) -> R,
    ) -> Result<Option<R>, Error> {
        let decrypted = |stored: &[u8]| self.cipher.read(column, key, stored, with);
        self.stored.read(column, key, decrypted)?.transpose()
    }

    /// Returns the rows of a column from `from` up to but not including `end`. In a column with
    /// prefixes, a range within one prefix is faster.
    pub(crate) fn rows(
        &self,
        column: Column,
        from: &[u8],
        end: Option<Vec<u8>>,
    ) -> DecryptedRows<'_> {
        self.decrypted(column, self.stored.rows(column, from, end))
    }

    /// Returns the rows of a column from `from` on, without keeping them in the cache.
    pub(crate) fn rows_once(&self, column: Column, from: &[u8]) -> DecryptedRows<'_> {
        self.decrypted(column, self.stored.rows_once(column, from))
    }

    /// Returns all rows of a column in reverse order.
    pub(crate) fn rows_backwards(&self, column: Column) -> DecryptedRows<'_> {
        self.decrypted(column, self.stored.rows_backwards(column))
    }

    /// Returns rows like [`Self::rows_once`], but as they are on disk.
    pub(crate) fn stored_rows<'a>(
        &'a self,
        column: Column,
        from: &[u8],
    ) -> impl Iterator<Item = Result<KeyValue, Error>> + use<'a> {
        self.stored.rows_once(column, from)
    }

    fn decrypted<'a>(&'a self, column: Column, stored: Rows<'a>) -> DecryptedRows<'a> {
        DecryptedRows { stored, column, cipher: self.cipher }
    }
}

/// Iterator over the rows of a [`DatabaseSnapshot`].
pub(crate) struct DecryptedRows<'a> {
    stored: Rows<'a>,
    column: Column,
    cipher: &'a Cipher,
}

impl Iterator for DecryptedRows<'_> {
    type Item = Result<KeyValue, Error>;

    fn next(&mut self) -> Option<Self::Item> {
        let row = self.stored.next()?;
        Some(row.and_then(|row| self.cipher.decrypt(self.column, row)))
    }
}
