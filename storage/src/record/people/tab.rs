//! Debt of a customer. Key: kind, account id.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::RowKey;
use domain::account::Tab;
use domain::ids::AccountId;

impl Record for Tab {
    type Key = AccountId;
    const COLUMN: Column = Column::Accounts;
    const USUALLY_ABSENT: bool = true;

    fn row(key: AccountId) -> RowKey {
        RowKey::new(KeyKind::Tab).bytes(&key.0)
    }
}

#[cfg(test)]
mod tests {
    use crate::record::{round_trip, samples};

    #[test]
    fn golden_bytes_of_a_debt_do_not_change() {
        expect_test::expect![[r#"
            \01\01\84\aaaccount_id\c4\10aaaaaaaaaaaaaaaa\aecharged_orders\03\a4debt\cd\0a\82\a8
            revision#
        "#]]
        .assert_eq(&round_trip(&samples::tab()));
    }
}
