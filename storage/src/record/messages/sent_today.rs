//! Number of paid messages of one day, in one record. Key: kind.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::RowKey;
use domain::notice::SentToday;

impl Record for SentToday {
    type Key = ();
    const COLUMN: Column = Column::Accounts;

    fn row((): ()) -> RowKey {
        RowKey::new(KeyKind::SentToday)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::round_trip;

    #[test]
    fn golden_bytes_of_the_count_of_paid_messages_do_not_change() {
        let day = "2026-12-24".parse().ok();
        let sent = SentToday { day, count: 2, nonces: vec![5, 6], revision: 7 };
        expect_test::expect![[r#"
            \01\01\84\a3day\aa2026-12-24\a5count\02\a6nonces\92\05\06\a8revision\07
        "#]]
        .assert_eq(&round_trip(&sent));
    }
}
