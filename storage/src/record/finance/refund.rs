//! Refunds to customers. Key: kind, refund id. An order contains the ids of its refunds. Those that
//! are owed have a list: kind, time in reverse order, refund id.

use crate::column::{Column, KeyKind};
use crate::error::Error;
use crate::query::CityView;
use crate::record::{IndexRow, Record};
use crate::row::RowKey;
use domain::cold::ColdId;
use domain::ids::RefundId;
use domain::refund::Refund;

impl Record for Refund {
    type Key = RefundId;
    const COLUMN: Column = Column::Orders;
    const INDEXED: bool = true;

    fn row(key: RefundId) -> RowKey {
        RowKey::new(KeyKind::Refund).bytes(&key.0)
    }

    fn index(&self, into: &mut Vec<IndexRow>) {
        if self.is_owed {
            into.push(IndexRow::listed(RowKey::new(KeyKind::OwedRefund), self.made_at, self.id.0));
        }
    }

    fn moved(view: &CityView, id: RefundId) -> Result<Option<Self>, Error> {
        let case = view.cold_case(ColdId::Refund(id))?;
        Ok(case.and_then(|case| case.refunds.into_iter().find(|it| it.id == id)))
    }
}

#[cfg(test)]
mod tests {
    use crate::record::{round_trip, samples};

    #[test]
    fn golden_bytes_of_a_refund_do_not_change() {
        expect_test::expect![[r#"
            \01\01\8d\a2id\c4\10ffffffffffffffff\a8order_id\c4\10oooooooooooooooo\aapayment_i
            d\c4\10pppppppppppppppp\a6amount\cd\05F\a5lines\91\82\a4line\00\a8quantity\01\a5f
            ault\aarestaurant\a6reason\b2a dish was missing\a6status\a7pending\a4work\82\a5in
            dex%\a6number\00\a7made_at\cd\016\aamade_index%\a7request\c4 qqqqqqqqqqqqqqqqqqqq
            qqqqqqqqqqqq\a8revision&
        "#]]
        .assert_eq(&round_trip(&samples::refund()));
    }
}
