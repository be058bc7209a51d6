//! Payouts that were made. Key: kind, payout id. Those with details are in lists, newest first:
//! of the city, of their payee, and of open transfers.

use crate::column::{Column, KeyKind};
use crate::record::{IndexRow, Record};
use crate::row::RowKey;
use domain::ids::PayoutId;
use domain::ledger::{Payee, Payout};

/// Returns the start of the keys of all payouts.
pub(crate) fn all() -> RowKey {
    RowKey::new(KeyKind::Payout)
}

/// Returns the start of the list of a payee's payouts, or with `None` of all.
pub(crate) fn list(payee: Option<Payee>) -> RowKey {
    match payee {
        Some(payee) => RowKey::new(KeyKind::PayoutOfPayee).bytes(&payee.id_bytes()),
        None => RowKey::new(KeyKind::PayoutOfCity),
    }
}

impl Record for Payout {
    type Key = PayoutId;
    const COLUMN: Column = Column::Orders;
    const INDEXED: bool = true;

    fn row(key: PayoutId) -> RowKey {
        all().bytes(&key.0)
    }

    fn index(&self, into: &mut Vec<IndexRow>) {
        let Some(details) = &self.details else { return };
        let is_open_transfer = details.is_transfer() && details.is_open();
        let open = is_open_transfer.then(|| RowKey::new(KeyKind::OpenTransfer));
        let lists = [list(None), list(Some(self.payee))].into_iter().chain(open);
        into.extend(lists.map(|list| IndexRow::listed(list, self.made_at, self.id.0)));
    }
}

#[cfg(test)]
mod tests {
    use crate::record::{round_trip, samples};

    #[test]
    fn golden_bytes_of_a_payout_do_not_change() {
        expect_test::expect![[r#"
            \01\01\89\a2id\c4\10pppppppppppppppp\a5payee\81\a7courier\c4\10cccccccccccccccc\a6
            amount\cd\13\88\a4cash\cd\04\b0\a6reason\a7week 12\a7made_by\c4\10aaaaaaaaaaaaaaa
            a\a7made_at\cd\01J\aamade_index-\a7request\c4 qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqq
        "#]]
        .assert_eq(&round_trip(&samples::payout()));
    }
}
