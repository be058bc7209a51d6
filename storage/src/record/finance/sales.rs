//! Sums and sold dishes of days and months. Key: kind, 1 for a day or 2 for a month, its first day,
//! then 0 for the city, or 1 and the id of a restaurant.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::RowKey;
use domain::calendar::LocalDate;
use domain::ids::RestaurantId;
use domain::sales::{Period, PeriodDishes, PeriodSums};

/// Returns the start of the keys of all restaurants' records of one kind and period.
pub(crate) fn of_restaurants(kind: KeyKind, period: Period) -> RowKey {
    of_period(kind, period).byte(1)
}

fn of_period(kind: KeyKind, period: Period) -> RowKey {
    let (length, first) = match period {
        Period::Day(day) => (1, day),
        Period::Month(first) => (2, first),
    };
    RowKey::new(kind).byte(length).number(first.days_since(LocalDate::EPOCH).cast_unsigned())
}

impl Record for PeriodSums {
    type Key = (Period, Option<RestaurantId>);
    const COLUMN: Column = Column::Accounts;

    fn row((period, restaurant): Self::Key) -> RowKey {
        match restaurant {
            Some(id) => of_restaurants(KeyKind::PeriodSums, period).bytes(&id.0),
            None => of_period(KeyKind::PeriodSums, period).byte(0),
        }
    }
}

impl Record for PeriodDishes {
    type Key = (Period, RestaurantId);
    const COLUMN: Column = Column::Accounts;

    fn row((period, restaurant): Self::Key) -> RowKey {
        of_restaurants(KeyKind::PeriodDishes, period).bytes(&restaurant.0)
    }
}
