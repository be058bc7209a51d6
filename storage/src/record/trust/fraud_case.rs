//! Suspicious orders for review. Key: kind, case id. Lists, newest first:
//!
//! - of the city: kind, state and padding to the length of an id, time in reverse order, case id
//! - of a customer: kind, account id, time in reverse order, case id

use crate::column::{Column, KeyKind};
use crate::record::{IndexRow, Record};
use crate::row::RowKey;
use domain::fraud::{CaseAbout, CaseState, FraudCase};
use domain::ids::{AccountId, CaseId};

/// Returns the start of the keys of all cases in one state.
pub(crate) fn of_city(state: CaseState) -> RowKey {
    RowKey::new(KeyKind::CaseOfCity).byte(state_byte(state)).bytes(&[0; 15])
}

/// Returns the start of the keys of cases about one customer's orders.
pub(crate) fn of_customer(id: AccountId) -> RowKey {
    RowKey::new(KeyKind::CaseOfCustomer).bytes(&id.0)
}

/// Returns the number of a state in stored keys. It must never change.
fn state_byte(state: CaseState) -> u8 {
    match state {
        CaseState::Open => 1,
        CaseState::Allowed => 2,
        CaseState::Denied => 3,
        CaseState::Moot => 4,
    }
}

impl Record for FraudCase {
    type Key = CaseId;
    const COLUMN: Column = Column::Accounts;
    const INDEXED: bool = true;

    fn row(key: CaseId) -> RowKey {
        RowKey::new(KeyKind::FraudCase).bytes(&key.0)
    }

    fn index(&self, into: &mut Vec<IndexRow>) {
        let CaseAbout::Order { customer_id, .. } = self.about;
        let lists = [of_city(self.status.state()), of_customer(customer_id)];
        let rows = lists.map(|list| list.time_backwards(self.opened_at).bytes(&self.id.0));
        into.extend(rows.map(|row| IndexRow::new(Column::Index, row)));
    }
}

#[cfg(test)]
mod tests {
    use crate::record::{round_trip, samples};

    #[test]
    fn golden_bytes_of_a_fraud_case_do_not_change() {
        expect_test::expect![[r#"
            \01\01\8a\a2id\c4\10ffffffffffffffff\a5about\81\a5Order\82\a8order_id\c4\10oooooo
            oooooooooo\abcustomer_id\c4\10aaaaaaaaaaaaaaaa\a5marks\83\a6device\c4\10ddddddddd
            ddddddd\a4card\c4\10kkkkkkkkkkkkkkkk\aethrowaway_mail\c3\a5total\cd\0c\1a\a6point
            s-\a4hits\91\82\a4rule\83\a6signal\b3account_orders_hour\a8at_least\05\a6points(\a5
            value\06\adrules_version\02\a9opened_at2\a6status\81\a6Denied\83\a2by\c4\10uuuuuu
            uuuuuuuuuu\a6reason\a2no\a2at<\a8revision,
        "#]]
        .assert_eq(&round_trip(&samples::fraud_case()));
    }
}
