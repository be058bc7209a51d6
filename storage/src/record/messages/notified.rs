//! Position in the event feed up to which notifications were sent, in one record. Key: kind.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::RowKey;
use domain::notice::Notified;

impl Record for Notified {
    type Key = ();
    const COLUMN: Column = Column::Accounts;

    fn row((): ()) -> RowKey {
        RowKey::new(KeyKind::Notified)
    }
}

#[cfg(test)]
mod tests {
    use crate::record::{round_trip, samples};

    #[test]
    fn golden_bytes_of_the_notification_position_do_not_change() {
        expect_test::expect![[r#"
            \01\01\82\a7through\82\a5index,\a6number\02\a8revision-
        "#]]
        .assert_eq(&round_trip(&samples::notified()));
    }
}
