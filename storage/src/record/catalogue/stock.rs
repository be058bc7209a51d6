//! Stock of a dish or option. Key: kind, restaurant id, a number for dish or option, its id.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::{KeyReader, RowKey};
use domain::ids::{DishId, OptionId, RestaurantId};
use domain::stock::{Stock, StockTarget};

/// Numbers that stand for a dish or an option in stored keys. They must never change.
const DISH: u8 = 1;
const OPTION: u8 = 2;

/// Returns the start of the keys of a restaurant's stock.
pub(crate) fn of_restaurant(id: RestaurantId) -> RowKey {
    RowKey::new(KeyKind::Stock).bytes(&id.0)
}

/// Appends a dish or option to a key.
pub(crate) fn with_target(row: RowKey, target: StockTarget) -> RowKey {
    match target {
        StockTarget::Dish(id) => row.byte(DISH).bytes(&id.0),
        StockTarget::Option(id) => row.byte(OPTION).bytes(&id.0),
    }
}

/// Reads a dish or option from the end of a stock record's key.
pub(crate) fn target(parts: &mut KeyReader<'_>) -> Option<StockTarget> {
    match parts.byte()? {
        DISH => Some(StockTarget::Dish(DishId(parts.array()?))),
        OPTION => Some(StockTarget::Option(OptionId(parts.array()?))),
        _ => None,
    }
}

impl Record for Stock {
    type Key = (RestaurantId, StockTarget);
    const COLUMN: Column = Column::Menus;
    const USUALLY_ABSENT: bool = true;

    fn row((restaurant, target): Self::Key) -> RowKey {
        with_target(of_restaurant(restaurant), target)
    }
}

#[cfg(test)]
mod tests {
    use crate::record::{round_trip, samples};

    #[test]
    fn golden_bytes_of_a_stock_record_do_not_change() {
        expect_test::expect![[r#"
            \01\01\8a\adrestaurant_id\c4\10rrrrrrrrrrrrrrrr\a6target\81\a6Option\c4\10ooooooo
            ooooooooo\a6supply\a8quantity\a5added\0a\a4free\05\a8reserved\02\a4sold\03\aaretu
            rns_at\cd\03 \a6set_by\c4 ssssssssssssssssssssssssssssssss\a8revision\1f
        "#]]
        .assert_eq(&round_trip(&samples::stock()));
    }
}
