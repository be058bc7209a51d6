//! Categories of a menu. Its dishes and option groups are separate records. Key: kind, restaurant
//! id.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::RowKey;
use domain::ids::RestaurantId;
use domain::menu::Menu;

impl Record for Menu {
    type Key = RestaurantId;
    const COLUMN: Column = Column::Menus;

    fn row(key: RestaurantId) -> RowKey {
        RowKey::new(KeyKind::Menu).bytes(&key.0)
    }
}

#[cfg(test)]
mod tests {
    use crate::record::{round_trip, samples};

    #[test]
    fn golden_bytes_of_a_menu_do_not_change() {
        expect_test::expect![[r#"
            \01\01\85\adrestaurant_id\c4\10rrrrrrrrrrrrrrrr\a7version\04\aacategories\91\84\a2
            id\c4\10kkkkkkkkkkkkkkkk\a5title\81\a2en\a5Soups\a8dish_ids\91\c4\10ddddddddddddd
            ddd\a7windows\97\91\82\a4from\cd\02X\a2to\cd\05(\90\90\90\90\90\90\a8dish_ids\91\c4
            \10dddddddddddddddd\b0option_group_ids\91\c4\10gggggggggggggggg
        "#]]
        .assert_eq(&round_trip(&samples::menu()));
    }
}
