//! Requests that the leader must send to the payment gateway. Key: kind, log index, number. So they
//! are ordered by creation.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::{KeyReader, RowKey};
use domain::payment::{Work, WorkId};

impl Record for Work {
    type Key = WorkId;
    const COLUMN: Column = Column::Queues;

    fn row(key: WorkId) -> RowKey {
        RowKey::new(KeyKind::Work).number(key.index).short(key.number)
    }
}

/// Returns the id of a request to the payment gateway from its key.
pub(crate) fn id_of(row: &[u8]) -> Option<WorkId> {
    let mut parts = KeyReader(row.get(1..)?);
    Some(WorkId { index: parts.number()?, number: parts.short()? })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::{round_trip, samples};

    #[test]
    fn golden_bytes_of_a_gateway_request_do_not_change() {
        expect_test::expect![[r#"
            \01\01\81\a9Authorize\81\aapayment_id\c4\10pppppppppppppppp
        "#]]
        .assert_eq(&round_trip(&samples::work()));
    }

    #[test]
    fn key_of_a_gateway_request_contains_its_id() {
        let id = WorkId { index: 1 << 40, number: 3 };
        assert_eq!(id_of(Work::row(id).as_ref()), Some(id));
    }
}
