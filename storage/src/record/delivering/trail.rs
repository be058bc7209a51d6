//! Way that a courier took for an order. Key: kind, order id.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::RowKey;
use domain::ids::OrderId;
use domain::tracking::Trail;

impl Record for Trail {
    type Key = OrderId;
    const COLUMN: Column = Column::Orders;

    fn row(key: OrderId) -> RowKey {
        RowKey::new(KeyKind::Trail).bytes(&key.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::round_trip;
    use domain::ids::CourierId;
    use domain::sealed::Sealed;
    use domain::time::Timestamp;

    #[test]
    fn golden_bytes_of_a_trail_do_not_change() {
        let trail = Trail {
            order_id: OrderId([b'o'; 16]),
            courier_id: CourierId([b'c'; 16]),
            points: Sealed(b"way".to_vec()),
            expires_at: Timestamp(70),
            revision: 35,
        };
        expect_test::expect![[r#"
            \01\01\85\a8order_id\c4\10oooooooooooooooo\aacourier_id\c4\10cccccccccccccccc\a6p
            oints\c4\03way\aaexpires_atF\a8revision#
        "#]]
        .assert_eq(&round_trip(&trail));
    }
}
