//! Key of a row, stored on the stack. Keys are created for every read and have a limited length.

use crate::column::KeyKind;
use domain::time::Timestamp;

/// A key that is built from left to right.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct RowKey {
    bytes: [u8; RowKey::LONGEST],
    len: u8,
}

impl RowKey {
    /// Length of the longest key: kind, owner, state, time, id.
    pub(crate) const LONGEST: usize = 1 + 16 + 1 + 8 + 16 + 6;

    pub(crate) fn new(kind: KeyKind) -> Self {
        Self::empty().byte(kind as u8)
    }

    /// Starts a key without a kind, for columns that contain only one.
    pub(crate) fn empty() -> Self {
        Self { bytes: [0; Self::LONGEST], len: 0 }
    }

    pub(crate) fn byte(self, byte: u8) -> Self {
        self.bytes(&[byte])
    }

    pub(crate) fn bytes(mut self, bytes: &[u8]) -> Self {
        let (start, end) = (usize::from(self.len), usize::from(self.len) + bytes.len());
        self.bytes[start..end].copy_from_slice(bytes);
        self.len = u8::try_from(end).expect("the longest is below 256");
        self
    }

    pub(crate) fn number(self, number: u64) -> Self {
        self.bytes(&number.to_be_bytes())
    }

    pub(crate) fn short(self, number: u32) -> Self {
        self.bytes(&number.to_be_bytes())
    }

    /// Appends a time. Earlier times come first, also those before 1970.
    pub(crate) fn time(self, at: Timestamp) -> Self {
        self.number(at.0 as u64 ^ (1 << 63))
    }

    /// Appends a time in reverse order. Later times come first.
    pub(crate) fn time_backwards(self, at: Timestamp) -> Self {
        self.number(!(at.0 as u64 ^ (1 << 63)))
    }

    /// Returns the first key after all keys that start with this one. `None` if there can be none.
    pub(crate) fn behind(self) -> Option<Vec<u8>> {
        let mut end = self.as_ref().to_vec();
        while let Some(last) = end.pop() {
            if last < u8::MAX {
                end.push(last + 1);
                return Some(end);
            }
        }
        None
    }
}

impl AsRef<[u8]> for RowKey {
    fn as_ref(&self) -> &[u8] {
        &self.bytes[..usize::from(self.len)]
    }
}

impl std::fmt::Debug for RowKey {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.as_ref().iter().try_for_each(|byte| write!(f, "{byte:02x}"))
    }
}

impl PartialOrd for RowKey {
    fn partial_cmp(&self, other: &Self) -> Option<std::cmp::Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for RowKey {
    fn cmp(&self, other: &Self) -> std::cmp::Ordering {
        self.as_ref().cmp(other.as_ref())
    }
}

/// Reads the parts of a key from left to right. A read returns `None` if the rest of the key is too
/// short.
#[derive(Debug)]
pub(crate) struct KeyReader<'a>(pub(crate) &'a [u8]);

impl KeyReader<'_> {
    pub(crate) fn array<const N: usize>(&mut self) -> Option<[u8; N]> {
        let (head, rest) = self.0.split_first_chunk::<N>()?;
        self.0 = rest;
        Some(*head)
    }

    pub(crate) fn byte(&mut self) -> Option<u8> {
        self.array::<1>().map(|[byte]| byte)
    }

    pub(crate) fn number(&mut self) -> Option<u64> {
        self.array().map(u64::from_be_bytes)
    }

    pub(crate) fn short(&mut self) -> Option<u32> {
        self.array().map(u32::from_be_bytes)
    }

    pub(crate) fn time(&mut self) -> Option<Timestamp> {
        self.number().map(|number| Timestamp((number ^ (1 << 63)) as i64))
    }

    pub(crate) fn time_backwards(&mut self) -> Option<Timestamp> {
        self.number().map(|number| Timestamp((!number ^ (1 << 63)) as i64))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn keys_are_ordered_by_time(a: i64, b: i64) {
            let row = |at| RowKey::new(KeyKind::Deadline).time(Timestamp(at));
            let back = |at| RowKey::new(KeyKind::Deadline).time_backwards(Timestamp(at));
            prop_assert_eq!(row(a).cmp(&row(b)), a.cmp(&b));
            prop_assert_eq!(back(a).cmp(&back(b)), b.cmp(&a));
            let (forth, back) = (row(a), back(a));
            prop_assert_eq!(KeyReader(&forth.as_ref()[1..]).time(), Some(Timestamp(a)));
            prop_assert_eq!(KeyReader(&back.as_ref()[1..]).time_backwards(), Some(Timestamp(a)));
        }

        #[test]
        fn prefix_upper_bound_sorts_after_all_its_keys(owner: [u8; 16], rest: [u8; 8]) {
            let row = RowKey::new(KeyKind::OrderOfRestaurant).bytes(&owner);
            let behind = row.behind().unwrap();
            prop_assert!(row.bytes(&rest).as_ref() < behind.as_slice());
            prop_assert!(row.bytes(&[u8::MAX; 8]).as_ref() < behind.as_slice());
        }
    }
}
