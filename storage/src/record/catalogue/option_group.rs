//! Option groups of dishes. Key: kind, restaurant id, option group id.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::RowKey;
use domain::ids::{OptionGroupId, RestaurantId};
use domain::menu::OptionGroup;

impl Record for OptionGroup {
    type Key = (RestaurantId, OptionGroupId);
    const COLUMN: Column = Column::Menus;

    fn row((restaurant, id): Self::Key) -> RowKey {
        RowKey::new(KeyKind::OptionGroup).bytes(&restaurant.0).bytes(&id.0)
    }
}

#[cfg(test)]
mod tests {
    use crate::record::{round_trip, samples};

    #[test]
    fn golden_bytes_of_an_option_group_do_not_change() {
        expect_test::expect![[r#"
            \01\01\88\a2id\c4\10gggggggggggggggg\adrestaurant_id\c4\10rrrrrrrrrrrrrrrr\a5titl
            e\81\a2en\a3Egg\a3min\00\a3max\02\a4free\01\a7options\91\87\a2id\c4\10ooooooooooo
            ooooo\a5title\81\a2en\a4Soft\a5priced\acmax_quantity\02\a7default\c3\a9allergens\91
            \a4eggs\a7dish_id\c4\10eeeeeeeeeeeeeeee\a8archived\c2
        "#]]
        .assert_eq(&round_trip(&samples::option_group()));
    }
}
