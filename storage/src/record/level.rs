//! The feature level of the city, if it was ever raised. Key: kind.

use super::Record;
use crate::column::{Column, KeyKind};
use crate::row::RowKey;
use domain::level::CityLevel;

impl Record for CityLevel {
    type Key = ();
    const COLUMN: Column = Column::Accounts;
    const USUALLY_ABSENT: bool = true;

    fn row((): ()) -> RowKey {
        RowKey::new(KeyKind::Level)
    }
}

#[cfg(test)]
mod tests {
    use crate::record::round_trip;
    use domain::Level;
    use domain::level::CityLevel;

    #[test]
    fn golden_bytes_of_the_level_do_not_change() {
        expect_test::expect![[r#"
            \01\01\82\a5level\02\a8revision,
        "#]]
        .assert_eq(&round_trip(&CityLevel { level: Level::TWO, revision: 44, two_since: None }));
    }
}
