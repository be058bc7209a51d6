//! Stored records, with one file for each kind. Each file defines the column and key of the record,
//! and the index keys that refer to it. The value is a type of the domain, encoded with `codec`.

mod catalogue;
mod delivering;
mod finance;
#[cfg(test)]
mod level_three;
mod machine;
mod messages;
mod ordering;
mod people;
mod platform;
#[cfg(test)]
pub(crate) mod samples;
mod trust;

use catalogue::restaurant;
pub(crate) use catalogue::{coupon, image, stock};
use delivering::courier;
pub(crate) use delivering::delivery;
pub(crate) use finance::{balance, difference, funds, ledger, paper, payout, sales, work};
use machine::variant;
pub(crate) use machine::{audit, deadline, event};
pub(crate) use messages::{notice, webhook};
pub(crate) use ordering::{claim, order, rating};
pub(crate) use people::{account, session};
pub(crate) use platform::cold;
use trust::trace;
pub(crate) use trust::{ban, decision, fraud_case, quality};

use crate::cache::HasCache;
use crate::codec;
use crate::column::Column;
use crate::error::Error;
use crate::query::CityView;
use crate::row::{KeyReader, RowKey};
use domain::time::Timestamp;
use serde::{Serialize, de::DeserializeOwned};
use std::fmt::Debug;
use std::hash::Hash;

pub(crate) use account::{ACCOUNTS, login_row};
pub(crate) use courier::COURIERS;
pub(crate) use restaurant::RESTAURANTS;

/// A kind of stored record.
pub(crate) trait Record:
    HasCache + Serialize + DeserializeOwned + Debug + Send + Sync + 'static
{
    /// The id of a record.
    type Key: Copy + Eq + Hash + Debug + Send + Sync;

    /// The column that contains the records.
    const COLUMN: Column;
    /// Version of the stored form. Increased with a new level of the city when the meaning of a
    /// field changes, but not for a new field. [`Record::of_bytes`] must then convert the older
    /// schemas.
    const SCHEMA: u8 = codec::FIRST_SCHEMA;
    /// Whether the kind has index keys. If not, a change does not need the old record.
    const INDEXED: bool = false;
    /// True if the same missing records are asked for again and again, so that their absence is
    /// cached too.
    const USUALLY_ABSENT: bool = false;

    /// Returns the key in the column.
    fn row(key: Self::Key) -> RowKey;

    /// Decodes a record of any supported schema.
    ///
    /// # Errors
    /// `NewerFormat` if a newer release wrote the bytes, `Corrupt` if they are invalid.
    fn of_bytes(bytes: &[u8]) -> Result<Self, Error> {
        codec::decode_up_to(Self::SCHEMA, bytes)
    }

    /// Adds the index keys that refer to the record in its current state. A commit writes only the
    /// difference to the old ones.
    fn index(&self, _into: &mut Vec<IndexRow>) {}

    /// Reads a record that the state lacks from cold storage. `None` if it is not there.
    ///
    /// # Errors
    /// The database or cold storage could not be read.
    fn moved(_view: &CityView, _key: Self::Key) -> Result<Option<Self>, Error> {
        Ok(None)
    }
}

/// A key that refers to a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct IndexRow {
    pub(crate) column: Column,
    pub(crate) row: RowKey,
    /// Value of the row. Empty if the key contains everything.
    pub(crate) value: RowKey,
}

impl IndexRow {
    pub(crate) fn new(column: Column, row: RowKey) -> Self {
        Self { column, row, value: RowKey::empty() }
    }

    /// Returns the key of a record in a list that is ordered newest first.
    pub(crate) fn listed(list: RowKey, at: Timestamp, id: [u8; 16]) -> Self {
        Self::new(Column::Index, list.time_backwards(at).bytes(&id))
    }
}

/// Returns the time and id at the end of a key in a list that is ordered newest first.
pub(crate) fn tail(row: &[u8]) -> Option<(Timestamp, [u8; 16])> {
    let start = row.len().checked_sub(8 + 16)?;
    let mut parts = KeyReader(row.get(start..)?);
    Some((parts.time_backwards()?, parts.array()?))
}

/// Checks in a test that a record is the same after encoding and decoding. Returns its bytes as
/// text.
#[cfg(test)]
pub(crate) fn round_trip<T: Serialize + DeserializeOwned + PartialEq + Debug>(value: &T) -> String {
    let bytes = crate::codec::encode(value);
    assert_eq!(&crate::codec::decode::<T>(&bytes).unwrap(), value);
    shown(&bytes)
}

/// Converts the text of [`shown`] back to bytes. Lines may be indented, but must not begin with a
/// space that is one of the bytes.
#[cfg(test)]
pub(crate) fn unshown(text: &str) -> Vec<u8> {
    let text: String = text.lines().map(str::trim_start).collect();
    let mut parts = text.split('\\');
    let mut bytes = parts.next().unwrap().as_bytes().to_vec();
    for part in parts {
        let (byte, letters) = part.split_at(2);
        bytes.push(u8::from_str_radix(byte, 16).unwrap());
        bytes.extend_from_slice(letters.as_bytes());
    }
    bytes
}

/// Converts bytes to text. Letters stay readable, so that field names can be recognized.
#[cfg(test)]
pub(crate) fn shown(bytes: &[u8]) -> String {
    use std::fmt::Write;
    const WIDTH: usize = 80;
    let (mut text, mut line) = (String::new(), 0);
    for byte in bytes {
        let before = text.len();
        match byte {
            b' '..=b'~' if *byte != b'\\' => text.push(char::from(*byte)),
            _ => write!(text, "\\{byte:02x}").unwrap(),
        }
        line += text.len() - before;
        if line > WIDTH {
            text.push('\n');
            line = 0;
        }
    }
    text + "\n"
}
