//! The feature level of the city, if it was ever raised. Key: kind.

use crate::column::{Column, KeyKind};
use crate::record::Record;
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
        let mut level =
            CityLevel { level: Level::TWO, revision: 44, two_since: None, later_raises: vec![] };
        expect_test::expect![[r#"
            \01\01\82\a5level\02\a8revision,
        "#]]
        .assert_eq(&round_trip(&level));
        (level.level, level.two_since, level.later_raises) = (Level::FOUR, Some(7), vec![9]);
        expect_test::expect![[r#"
            \01\01\84\a5level\04\a8revision,\a9two_since\07\aclater_raises\91\09
        "#]]
        .assert_eq(&round_trip(&level));
    }
}
