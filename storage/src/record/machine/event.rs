//! Events of the feed. Key: log index, number in that entry. Value: time and event.

use crate::codec;
use crate::row::{KeyReader, RowKey};
use domain::time::Timestamp;
use domain::{Cursor, Event};
use serde::{Deserialize, Serialize};

/// Version of the stored form. Increased with a new level of the city when the meaning of a field
/// changes.
pub(crate) const SCHEMA: u8 = codec::FIRST_SCHEMA;

/// Stored form of an event. Its position is in the key.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub(crate) struct StoredEvent {
    pub(crate) at: Timestamp,
    pub(crate) event: Event,
}

/// Borrowed form of [`StoredEvent`]. The names and order of the fields must be the same, so that
/// the encoding is too.
#[derive(Debug, Serialize)]
pub(crate) struct EventToStore<'a> {
    pub(crate) at: Timestamp,
    pub(crate) event: &'a Event,
}

pub(crate) fn row(cursor: Cursor) -> RowKey {
    RowKey::empty().number(cursor.index).short(cursor.number)
}

pub(crate) fn cursor_of(row: &[u8]) -> Option<Cursor> {
    let mut parts = KeyReader(row);
    Some(Cursor { index: parts.number()?, number: parts.short()? })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::{samples, shown};

    #[test]
    fn golden_bytes_of_an_event_do_not_change() {
        let event = samples::event();
        let bytes = codec::encode(&EventToStore { at: Timestamp(5), event: &event });
        expect_test::expect![[r#"
            \01\01\82\a2at\05\a5event\81\abOrderPlaced\83\a8order_id\c4\10oooooooooooooooo\ad
            restaurant_id\c4\10rrrrrrrrrrrrrrrr\a9accept_by<
        "#]]
        .assert_eq(&shown(&bytes));
        let back: StoredEvent = codec::decode(&bytes).unwrap();
        assert_eq!(back, StoredEvent { at: Timestamp(5), event });
    }

    #[test]
    fn event_key_contains_its_cursor() {
        let cursor = Cursor { index: 1 << 33, number: 2 };
        assert_eq!(cursor_of(row(cursor).as_ref()), Some(cursor));
    }
}
