//! Ledger balance of an account holder, such as a restaurant or courier. Key: kind, holder.

use crate::column::{Column, KeyKind};
use crate::record::{Record, ledger};
use crate::row::RowKey;
use domain::ledger::{Balance, Holder};

/// Returns the start of the keys of all balances.
pub(crate) fn all() -> RowKey {
    RowKey::new(KeyKind::Balance)
}

impl Record for Balance {
    type Key = Holder;
    const COLUMN: Column = Column::Orders;

    fn row(key: Holder) -> RowKey {
        ledger::with_holder(all(), key)
    }
}

#[cfg(test)]
mod tests {
    use crate::record::{round_trip, samples};

    #[test]
    fn golden_bytes_of_a_balance_do_not_change() {
        expect_test::expect![[r#"
            \01\01\84\a6holder\81\accourier_cash\c4\10cccccccccccccccc\a6amount\d1\fa\ba\a7en
            tries\03\a8revision,
        "#]]
        .assert_eq(&round_trip(&samples::balance()));
    }
}
