//! Quality records of restaurants and couriers. Key: kind, party kind (a number), id. List, those
//! with the most lost points first: kind, party kind and padding to the length of an id, lost
//! points in reverse order, id.

use crate::column::{Column, KeyKind};
use crate::record::{IndexRow, Record};
use crate::row::{KeyReader, RowKey};
use domain::ids::{CourierId, RestaurantId};
use domain::quality::{Quality, QualityKind, QualitySubject};
use domain::time::Timestamp;

/// Returns the number of a kind in stored keys. It must never change.
fn kind_byte(kind: QualityKind) -> u8 {
    match kind {
        QualityKind::Restaurant => 1,
        QualityKind::Courier => 2,
    }
}

/// Returns the key prefix of the index that lists the quality records of all restaurants, or of all
/// couriers.
pub(crate) fn of_kind(kind: QualityKind) -> RowKey {
    RowKey::new(KeyKind::QualityOfCity).byte(kind_byte(kind)).bytes(&[0; 15])
}

/// Converts the lost points of a quality score to a timestamp for an index key. Indexes are ordered
/// by time, newest first, so the most lost points come first.
pub(crate) fn lost(points: u32) -> Timestamp {
    Timestamp(points.into())
}

/// Returns the restaurant or courier that a quality record is about, from its kind and the id at
/// the end of its index key.
pub(crate) fn of_list(kind: QualityKind, id: [u8; 16]) -> QualitySubject {
    match kind {
        QualityKind::Restaurant => QualitySubject::Restaurant(RestaurantId(id)),
        QualityKind::Courier => QualitySubject::Courier(CourierId(id)),
    }
}

/// Appends a restaurant or courier to a key.
pub(crate) fn with_of(row: RowKey, of: QualitySubject) -> RowKey {
    row.byte(kind_byte(of.kind())).bytes(&id_of(of))
}

/// Reads a restaurant or courier from a key.
pub(crate) fn of(parts: &mut KeyReader<'_>) -> Option<QualitySubject> {
    let byte = parts.byte()?;
    let kind = QualityKind::ALL.into_iter().find(|kind| kind_byte(*kind) == byte)?;
    Some(of_list(kind, parts.array()?))
}

/// Returns the id of a restaurant or courier as stored in keys.
pub(crate) fn id_of(of: QualitySubject) -> [u8; 16] {
    match of {
        QualitySubject::Restaurant(id) => id.0,
        QualitySubject::Courier(id) => id.0,
    }
}

impl Record for Quality {
    type Key = QualitySubject;
    const COLUMN: Column = Column::Accounts;
    const INDEXED: bool = true;

    fn row(key: QualitySubject) -> RowKey {
        with_of(RowKey::new(KeyKind::Quality), key)
    }

    fn index(&self, into: &mut Vec<IndexRow>) {
        let list = of_kind(self.of.kind()).time_backwards(lost(self.lost));
        into.push(IndexRow::new(Column::Index, list.bytes(&id_of(self.of))));
    }
}

#[cfg(test)]
mod tests {
    use crate::record::{round_trip, samples};

    #[test]
    fn golden_bytes_of_a_quality_record_do_not_change() {
        expect_test::expect![[r#"
            \01\01\86\a2of\81\a7Courier\c4\10cccccccccccccccc\a4days\92\92\01\98\01\00\00\00\00
            \00\00\00\92\02\98\00\00\00\00\00\01\00\00\a4lost\cd\01\90\a4step\a4warn\adtruste
            d_until\09\a8revision.
        "#]]
        .assert_eq(&round_trip(&samples::quality()));
    }
}
