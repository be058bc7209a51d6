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
