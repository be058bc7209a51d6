//! A set of changed rows that are written atomically. It is the same for every engine, and needs
//! one or two allocations.

use crate::column::Column;

/// Rows to put and delete, in order. A later change of a key overrides an earlier one.
#[derive(Clone, Default)]
pub(crate) struct RowChanges {
    steps: Vec<PackedChange>,
    /// Keys and values of all changes, one after another.
    bytes: Vec<u8>,
}

/// Change of the database: a written row, a deleted row, or a deleted range of keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RowChange<'a> {
    Put {
        column: Column,
        key: &'a [u8],
        value: &'a [u8],
    },
    Delete {
        column: Column,
        key: &'a [u8],
    },
    /// Deletes all keys from `from` up to but not including `end`.
    DeleteRange {
        column: Column,
        from: &'a [u8],
        end: &'a [u8],
    },
}

#[derive(Clone, Copy)]
struct PackedChange {
    does: ChangeKind,
    column: Column,
    /// Length of the key, or of the first key of a range, in bytes.
    first: usize,
    /// Length of the value, or of the end key of a range, in bytes.
    second: usize,
}

#[derive(Clone, Copy)]
enum ChangeKind {
    Put,
    Delete,
    DeleteRange,
}

impl RowChanges {
    /// Creates an empty set with room for this number of changes and their keys and values.
    pub(crate) fn with_capacity(changes: usize, bytes: usize) -> Self {
        Self { steps: Vec::with_capacity(changes), bytes: Vec::with_capacity(bytes) }
    }

    /// Removes all changes, and keeps at most `bytes` of memory in each of the two buffers.
    pub(crate) fn reset(&mut self, bytes: usize) {
        self.steps.clear();
        self.steps.shrink_to(bytes / size_of::<PackedChange>());
        self.bytes.clear();
        self.bytes.shrink_to(bytes);
    }

    pub(crate) fn put(&mut self, column: Column, key: impl AsRef<[u8]>, value: impl AsRef<[u8]>) {
        self.step(ChangeKind::Put, column, key.as_ref(), value.as_ref());
    }

    pub(crate) fn delete(&mut self, column: Column, key: impl AsRef<[u8]>) {
        self.step(ChangeKind::Delete, column, key.as_ref(), &[]);
    }

    pub(crate) fn delete_range(
        &mut self,
        column: Column,
        from: impl AsRef<[u8]>,
        end: impl AsRef<[u8]>,
    ) {
        self.step(ChangeKind::DeleteRange, column, from.as_ref(), end.as_ref());
    }

    fn step(&mut self, does: ChangeKind, column: Column, first: &[u8], second: &[u8]) {
        self.steps.push(PackedChange { does, column, first: first.len(), second: second.len() });
        self.bytes.extend_from_slice(first);
        self.bytes.extend_from_slice(second);
    }

    /// Number of changes.
    pub(crate) fn len(&self) -> usize {
        self.steps.len()
    }

    /// Total size of all keys and values.
    pub(crate) fn bytes(&self) -> usize {
        self.bytes.len()
    }

    /// Returns all changes in order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = RowChange<'_>> {
        let mut rest = self.bytes.as_slice();
        self.steps.iter().map(move |step| {
            let (first, behind) = rest.split_at(step.first);
            let (second, behind) = behind.split_at(step.second);
            rest = behind;
            let column = step.column;
            match step.does {
                ChangeKind::Put => RowChange::Put { column, key: first, value: second },
                ChangeKind::Delete => RowChange::Delete { column, key: first },
                ChangeKind::DeleteRange => {
                    RowChange::DeleteRange { column, from: first, end: second }
                }
            }
        })
    }
}

impl std::fmt::Debug for RowChanges {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} changes in {} bytes", self.len(), self.bytes())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn row_changes_are_iterated_in_the_order_they_were_added() {
        let mut changes = RowChanges::default();
        changes.put(Column::Orders, b"key", b"value");
        changes.delete(Column::Index, b"gone");
        changes.put(Column::Meta, b"empty", b"");
        changes.delete_range(Column::Feed, b"a", b"bb");
        let all: Vec<_> = changes.iter().collect();
        assert_eq!(
            all,
            [
                RowChange::Put { column: Column::Orders, key: b"key", value: b"value" },
                RowChange::Delete { column: Column::Index, key: b"gone" },
                RowChange::Put { column: Column::Meta, key: b"empty", value: b"" },
                RowChange::DeleteRange { column: Column::Feed, from: b"a", end: b"bb" },
            ]
        );
        assert_eq!((changes.len(), changes.bytes()), (4, 20));
    }
}
