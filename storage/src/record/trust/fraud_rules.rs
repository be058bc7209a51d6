//! The fraud rules that operators have set. Key: kind.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::RowKey;
use domain::fraud::FraudRules;

impl Record for FraudRules {
    type Key = ();
    const COLUMN: Column = Column::Accounts;
    const USUALLY_ABSENT: bool = true;

    fn row((): ()) -> RowKey {
        RowKey::new(KeyKind::FraudRules)
    }
}

#[cfg(test)]
mod tests {
    use crate::record::{round_trip, samples};

    #[test]
    fn golden_bytes_of_the_fraud_rules_do_not_change() {
        expect_test::expect![[r#"
            \01\01\83\a7version\02\a3set\86\a5rules\91\83\a6signal\b3account_orders_hour\a8at
            _least\05\a6points(\abreview_from(\a9deny_fromP\a4mode\a7enforce\a9review_ms\ce\00
            \09'\c0\aaunreviewed\a7release\a8revision-
        "#]]
        .assert_eq(&round_trip(&samples::fraud_rules()));
    }
}
