//! Star ratings of a dish. Key: kind, restaurant id, dish id.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::RowKey;
use domain::ids::{DishId, RestaurantId};
use domain::rating::DishScore;

impl Record for DishScore {
    type Key = (RestaurantId, DishId);
    const COLUMN: Column = Column::Menus;

    fn row((restaurant, dish): Self::Key) -> RowKey {
        RowKey::new(KeyKind::DishScore).bytes(&restaurant.0).bytes(&dish.0)
    }
}

#[cfg(test)]
mod tests {
    use crate::record::{round_trip, samples};

    #[test]
    fn golden_bytes_of_a_dish_rating_do_not_change() {
        expect_test::expect![[r#"
            \01\01\84\adrestaurant_id\c4\10rrrrrrrrrrrrrrrr\a7dish_id\c4\10dddddddddddddddd\a5
            tally\82\a3sum\09\a5count\02\a8revision'
        "#]]
        .assert_eq(&round_trip(&samples::dish_score()));
    }
}
