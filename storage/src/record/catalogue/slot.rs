//! Reserved capacity of a restaurant in a slot of 15 minutes. Key: kind, restaurant id, start time.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::RowKey;
use domain::ids::RestaurantId;
use domain::slot::Slot;
use domain::time::Timestamp;

impl Record for Slot {
    type Key = (RestaurantId, Timestamp);
    const COLUMN: Column = Column::Menus;

    fn row((restaurant, start): Self::Key) -> RowKey {
        RowKey::new(KeyKind::Slot).bytes(&restaurant.0).time(start)
    }
}

#[cfg(test)]
mod tests {
    use crate::record::{round_trip, samples};

    #[test]
    fn golden_bytes_of_a_time_slot_do_not_change() {
        expect_test::expect![[r#"
            \01\01\86\adrestaurant_id\c4\10rrrrrrrrrrrrrrrr\a5start\ce\00\0d\bb\a0\a6orders\02
            \a6dishes\05\a5money\cd\17p\a8revision 
        "#]]
        .assert_eq(&round_trip(&samples::slot()));
    }
}
