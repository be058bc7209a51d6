//! Number of times that a customer has redeemed a coupon. Key: kind, coupon id, account id.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::RowKey;
use domain::coupon::CouponUse;
use domain::ids::{AccountId, CouponId};

impl Record for CouponUse {
    type Key = (CouponId, AccountId);
    const COLUMN: Column = Column::Accounts;

    fn row((coupon, account): Self::Key) -> RowKey {
        RowKey::new(KeyKind::CouponUse).bytes(&coupon.0).bytes(&account.0)
    }
}

#[cfg(test)]
mod tests {
    use crate::record::{round_trip, samples};

    #[test]
    fn golden_bytes_of_a_redeemed_coupon_do_not_change() {
        expect_test::expect![[r#"
            \01\01\84\a9coupon_id\c4\10cccccccccccccccc\aaaccount_id\c4\10aaaaaaaaaaaaaaaa\a5
            count\01\a8revision"
        "#]]
        .assert_eq(&round_trip(&samples::coupon_use()));
    }
}
