//! Hash of all data of a replica. It is equal on replicas that have applied the same log, whatever
//! else happened to them. The audit chain proves that they made the same decisions. This hash
//! proves that they also stored the same results.

use crate::column::Column;
use crate::error::Error;
use crate::query::CityView;
use crate::row::RowKey;
use domain::sealed::Digest;
use sha2::{Digest as _, Sha256};
use std::collections::BTreeMap;

/// Columns of the first release, in the order in which they are hashed. Their names are part of the
/// hash even if they are empty, as in the first release. A later column is included only if it has
/// rows. Until then, a node with that column and one without it have the same hash.
const FIRST: [Column; 10] = [
    Column::Orders,
    Column::Accounts,
    Column::Menus,
    Column::Quotes,
    Column::Images,
    Column::Index,
    Column::Queues,
    Column::Feed,
    Column::Audit,
    Column::Meta,
];

/// Number and hash of the rows of one kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KindPrint {
    /// Number of rows.
    pub rows: u64,
    /// SHA-256 of the rows' keys and values, in order.
    pub hash: Digest,
}

/// Progress of a hash that is computed in steps, so that other work can use the disk in between.
#[derive(Clone, Debug, Default)]
pub struct Fingerprinting {
    hash: Sha256,
    columns_done: usize,
    /// Key at which the next step begins. Empty at the start of a column.
    next: Vec<u8>,
}

impl CityView {
    /// Returns the SHA-256 of all columns, keys and values, in order. Reads the whole state, which
    /// takes some seconds per gigabyte. Old files stay on disk until it is finished.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn fingerprint(&self) -> Result<Digest, Error> {
        let mut progress = Fingerprinting::default();
        loop {
            if let Some(hash) = self.fingerprint_step(&mut progress, u64::MAX)? {
                return Ok(hash);
            }
        }
    }

    /// Continues [`Self::fingerprint`] by about `bytes`, or to the end of a column. Returns the
    /// hash after the last step. All steps must use the same view.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn fingerprint_step(
        &self,
        progress: &mut Fingerprinting,
        bytes: u64,
    ) -> Result<Option<Digest>, Error> {
        let Fingerprinting { hash, columns_done, next } = progress;
        let later = Column::ALL.into_iter().filter(|column| !FIRST.contains(column));
        let Some(column) = FIRST.into_iter().chain(later).nth(*columns_done) else {
            return Ok(Some(Digest(hash.clone().finalize().into())));
        };
        let mut rows = self.moment().rows_once(column, next).peekable();
        if next.is_empty() && (FIRST.contains(&column) || rows.peek().is_some()) {
            part(hash, column.name().as_bytes());
        }
        let mut read = 0;
        for row in rows {
            let (key, value) = row?;
            part(hash, &key);
            part(hash, &value);
            read += (key.len() + value.len()) as u64;
            if read >= bytes {
                *next = [&key[..], &[0]].concat(); // the first key after this one
                return Ok(None);
            }
        }
        next.clear();
        *columns_done += 1;
        Ok(None)
    }

    /// Returns the number and hash of rows for each kind, to find where two replicas differ. The
    /// name consists of the column, and of the kind's number if the column has several.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn fingerprints(&self) -> Result<BTreeMap<String, KindPrint>, Error> {
        let mut kinds: BTreeMap<String, (u64, Sha256)> = BTreeMap::new();
        for column in Column::ALL {
            for row in self.rows(column, RowKey::empty(), None) {
                let (key, value) = row?;
                let (rows, hash) = kinds.entry(kind_name(column, &key)).or_default();
                *rows += 1;
                part(hash, &key);
                part(hash, &value);
            }
        }
        let print =
            |(rows, hash): (u64, Sha256)| KindPrint { rows, hash: Digest(hash.finalize().into()) };
        Ok(kinds.into_iter().map(|(name, kind)| (name, print(kind))).collect())
    }
}

/// Returns the name of a kind, such as `orders 1`, `feed` or `meta position`.
fn kind_name(column: Column, key: &[u8]) -> String {
    let name = column.name();
    match column {
        Column::Feed | Column::Audit | Column::Quotes | Column::Images | Column::Log => {
            name.to_owned()
        }
        Column::Meta | Column::LogMeta => format!("{name} {}", String::from_utf8_lossy(key)),
        Column::Orders | Column::Accounts | Column::Menus | Column::Index | Column::Queues => {
            format!("{name} {}", key.first().copied().unwrap_or(0))
        }
    }
}

/// Adds bytes to the hash together with their length, so that differently split parts never have
/// the same hash.
fn part(hash: &mut Sha256, bytes: &[u8]) {
    hash.update((bytes.len() as u64).to_be_bytes());
    hash.update(bytes);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::RowChanges;
    use crate::{Settings, open};
    use data_encoding::HEXLOWER;
    use std::collections::BTreeSet;

    fn fingerprint_of(positions: &[&str]) -> [u8; 32] {
        let dir = tempfile::tempdir().unwrap();
        let (writer, reader) = open(dir.path(), &Settings::for_tests()).unwrap();
        for position in positions {
            let mut batch = writer.begin();
            batch.set_position(position.as_bytes().to_vec());
            batch.commit().unwrap();
        }
        reader.view().fingerprint().unwrap().0
    }

    #[test]
    fn fingerprint_depends_only_on_the_stored_data() {
        assert_eq!(fingerprint_of(&["a", "b"]), fingerprint_of(&["b"]));
        assert_ne!(fingerprint_of(&["a"]), fingerprint_of(&["b"]));
    }

    #[test]
    fn stepwise_fingerprint_equals_the_one_shot_hash_and_changes_with_each_row() {
        let dir = tempfile::tempdir().unwrap();
        let (_writer, reader) = open(dir.path(), &Settings::for_tests()).unwrap();
        let mut seen = BTreeSet::new();
        for column in Column::ALL {
            for (key, value) in [(1, Some("a")), (2, Some("b")), (1, Some("c")), (1, None)] {
                let mut changes = RowChanges::default();
                match value {
                    Some(value) => changes.put(column, [key; 40], value),
                    None => changes.delete(column, [key; 40]),
                }
                reader.live.state().write(&changes).unwrap();
                reader.live.publish(reader.live.state(), None);
                let (view, mut progress) = (reader.view(), Fingerprinting::default());
                let step = || view.fingerprint_step(&mut progress, 1).unwrap();
                let hash = std::iter::repeat_with(step).flatten().next().unwrap();
                assert_eq!(hash, view.fingerprint().unwrap());
                assert!(seen.insert(hash.0), "{column:?} {key} {value:?}");
            }
        }
    }

    /// The hashes must equal those of the first release for the same states.
    #[test]
    fn golden_hashes_of_the_first_release_do_not_change() {
        let hex = |hash: [u8; 32]| HEXLOWER.encode(&hash);
        expect_test::expect!["8068fe5abf9ffda2ed7d68bdbe65ac34a177566e0022d2b958cb96d8a0db923e"]
            .assert_eq(&hex(fingerprint_of(&[])));
        expect_test::expect!["050eaed63bdc8d96509ae41c19f0c3379eaf543069f7e8a040b94da1ccde37ec"]
            .assert_eq(&hex(fingerprint_of(&["a"])));
    }

    #[test]
    fn fingerprints_show_which_kind_of_record_differs() {
        let prints = |position: &str| {
            let dir = tempfile::tempdir().unwrap();
            let (writer, reader) = open(dir.path(), &Settings::for_tests()).unwrap();
            let mut batch = writer.begin();
            batch.set_position(position.as_bytes().to_vec());
            batch.commit().unwrap();
            reader.view().fingerprints().unwrap()
        };
        let (one, other) = (prints("a"), prints("b"));
        let differ: Vec<_> = one.keys().filter(|kind| one[*kind] != other[*kind]).collect();
        assert_eq!(differ, ["meta position"]);
    }
}
