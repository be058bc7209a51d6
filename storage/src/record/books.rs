//! Records of the bookkeeping: its progress, payout runs, accounts for payouts, and bookings by
//! hand. Key: kind, and the id or holder. Runs are in lists, newest first: of the city, and of those
//! that wait for the backup.

use super::{IndexRow, Record, ledger};
use crate::column::{Column, KeyKind};
use crate::row::RowKey;
use domain::records::{Booking, BookingId, Books, Holder, PayeeTerms, PayoutRun, RunId};

impl Record for Books {
    type Key = ();
    const COLUMN: Column = Column::Accounts;

    fn row((): ()) -> RowKey {
        RowKey::new(KeyKind::Books)
    }
}

impl Record for PayeeTerms {
    type Key = Holder;
    const COLUMN: Column = Column::Accounts;
    const USUALLY_ABSENT: bool = true;

    fn row(owner: Holder) -> RowKey {
        ledger::with_holder(RowKey::new(KeyKind::PayeeTerms), owner)
    }
}

impl Record for Booking {
    type Key = BookingId;
    const COLUMN: Column = Column::Orders;

    fn row(key: BookingId) -> RowKey {
        RowKey::new(KeyKind::Booking).bytes(&key.0)
    }
}

impl Record for PayoutRun {
    type Key = RunId;
    const COLUMN: Column = Column::Orders;
    const INDEXED: bool = true;

    fn row(key: RunId) -> RowKey {
        RowKey::new(KeyKind::PayoutRun).bytes(&key.0)
    }

    fn index(&self, into: &mut Vec<IndexRow>) {
        let waiting = (!self.is_released).then_some(KeyKind::UnreleasedRun);
        for list in [KeyKind::RunOfCity].into_iter().chain(waiting) {
            into.push(IndexRow::listed(RowKey::new(list), self.made_at, self.id.0));
        }
    }
}
