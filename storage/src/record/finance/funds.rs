//! Money and pay of an order. Key: kind, order id. List of a holder: kind, holder, order id.

use crate::column::{Column, KeyKind};
use crate::record::{IndexRow, Record, ledger};
use crate::row::RowKey;
use domain::gate::OrderFunds;
use domain::ids::OrderId;
use domain::ledger::Holder;

/// Returns the start of the keys of a holder's list.
pub(crate) fn of_holder(holder: Holder) -> RowKey {
    ledger::with_holder(RowKey::new(KeyKind::FundsOfHolder), holder)
}

/// Returns the order at the end of a key in such a list.
pub(crate) fn order(row: &[u8]) -> Option<OrderId> {
    row.last_chunk().copied().map(OrderId)
}

impl Record for OrderFunds {
    type Key = OrderId;
    const COLUMN: Column = Column::Orders;
    const INDEXED: bool = true;

    fn row(key: OrderId) -> RowKey {
        RowKey::new(KeyKind::OrderFunds).bytes(&key.0)
    }

    fn index(&self, into: &mut Vec<IndexRow>) {
        let rows = self.holders().map(|holder| of_holder(holder).bytes(&self.order_id.0));
        into.extend(rows.map(|row| IndexRow::new(Column::Index, row)));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::round_trip;
    use domain::gate::{OrderDebt, PayShare};
    use domain::ids::{CourierId, DecisionId};
    use domain::ledger::Payee;
    use domain::money::Money;
    use domain::payout::UncollectedCause;
    use domain::time::Timestamp;

    #[test]
    fn golden_bytes_and_index_keys_of_funds_do_not_change() {
        let (order_id, courier) = (OrderId([b'o'; 16]), CourierId([b'c'; 16]));
        let [expected, owed, handed_in, earned, allowed, withheld, left_out] =
            [1, 2, 3, 4, 5, 6, 7].map(Money);
        let (debtor, payee) = (Holder::CourierCash(courier), Payee::Courier(courier));
        let refused = vec![(DecisionId([b'd'; 16]), Money(8))];
        let funds = OrderFunds {
            is_forgiven: false,
            order_id,
            is_sum: false,
            is_hire: true,
            index: 9,
            expected,
            debts: vec![OrderDebt { debtor, owed, handed_in, at: Timestamp(10) }],
            shares: vec![PayShare { payee, earned, allowed, withheld, left_out, refused }],
            cause: UncollectedCause::Disputed,
        };
        let mut rows = Vec::new();
        funds.index(&mut rows);
        let keys = String::from_iter(rows.iter().map(|it| format!("{:?}\n", it.row)));
        expect_test::expect![[r#"
            \01\01\88\a8order_id\c4\10oooooooooooooooo\a6is_sum\c2\a7is_hire\c3\a5index\09\a8
            expected\01\a5debts\91\84\a6debtor\81\accourier_cash\c4\10cccccccccccccccc\a4owed
            \02\a9handed_in\03\a2at\0a\a6shares\91\86\a5payee\81\a7courier\c4\10ccccccccccccc
            ccc\a6earned\04\a7allowed\05\a8withheld\06\a8left_out\07\a7refused\91\92\c4\10ddd
            ddddddddddddd\08\a5cause\a8disputed
            a009636363636363636363636363636363636f6f6f6f6f6f6f6f6f6f6f6f6f6f6f6f
            a00a636363636363636363636363636363636f6f6f6f6f6f6f6f6f6f6f6f6f6f6f6f
        "#]]
        .assert_eq(&(round_trip(&funds) + &keys));
        assert!(rows.iter().all(|it| order(it.row.as_ref()) == Some(order_id)));
    }
}
