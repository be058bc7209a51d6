//! List of bans. The bans themselves are stored in the records of their subjects. Key: kind,
//! subject kind (a number), padding to the length of an id, time in reverse order, id.

use crate::column::{Column, KeyKind};
use crate::record::IndexRow;
use crate::row::{KeyReader, RowKey};
use domain::ids::{AccountId, CardMark, CourierId, DeviceMark, RestaurantId};
use domain::moderation::{Ban, BanKind, BanSubject};

/// Returns the number of a kind in stored keys. It must never change.
fn kind_byte(kind: BanKind) -> u8 {
    match kind {
        BanKind::Account => 1,
        BanKind::Restaurant => 2,
        BanKind::Courier => 3,
        BanKind::Device => 4,
        BanKind::Card => 5,
    }
}

/// Returns the start of the keys of all bans of one kind.
pub(crate) fn of_kind(kind: BanKind) -> RowKey {
    RowKey::new(KeyKind::BanOfCity).byte(kind_byte(kind)).bytes(&[0; 15])
}

/// Returns the index key of a ban.
pub(crate) fn lead(subject: BanSubject, ban: &Ban) -> IndexRow {
    let row = of_kind(subject.kind()).time_backwards(ban.at).bytes(&id_of(subject));
    IndexRow::new(Column::Index, row)
}

/// Returns the banned account, restaurant, courier, device or card, from the kind of the ban and
/// the id at the end of its index key.
pub(crate) fn subject_of(kind: BanKind, id: [u8; 16]) -> BanSubject {
    match kind {
        BanKind::Account => BanSubject::Account(AccountId(id)),
        BanKind::Restaurant => BanSubject::Restaurant(RestaurantId(id)),
        BanKind::Courier => BanSubject::Courier(CourierId(id)),
        BanKind::Device => BanSubject::Device(DeviceMark(id)),
        BanKind::Card => BanSubject::Card(CardMark(id)),
    }
}

/// Appends a subject to a key.
pub(crate) fn with_subject(row: RowKey, subject: BanSubject) -> RowKey {
    row.byte(kind_byte(subject.kind())).bytes(&id_of(subject))
}

/// Reads a subject from a key.
pub(crate) fn subject(parts: &mut KeyReader<'_>) -> Option<BanSubject> {
    let byte = parts.byte()?;
    let kind = BanKind::ALL.into_iter().find(|kind| kind_byte(*kind) == byte)?;
    Some(subject_of(kind, parts.array()?))
}

/// Returns the id of a subject as stored in keys.
pub(crate) fn id_of(subject: BanSubject) -> [u8; 16] {
    match subject {
        BanSubject::Account(id) => id.0,
        BanSubject::Restaurant(id) => id.0,
        BanSubject::Courier(id) => id.0,
        BanSubject::Device(id) => id.0,
        BanSubject::Card(id) => id.0,
    }
}
