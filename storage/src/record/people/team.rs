//! Appointments at a restaurant. Key: kind, restaurant id.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::RowKey;
use domain::account::Team;
use domain::ids::RestaurantId;

impl Record for Team {
    type Key = RestaurantId;
    const COLUMN: Column = Column::Accounts;

    fn row(key: RestaurantId) -> RowKey {
        RowKey::new(KeyKind::Team).bytes(&key.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::round_trip;
    use domain::ids::AccountId;
    use domain::time::Timestamp;

    #[test]
    fn golden_bytes_of_a_team_do_not_change() {
        let (one, other) = (AccountId([b'a'; 16]), AccountId([b'b'; 16]));
        let (at, payouts_from) = (Timestamp(1), Some(Timestamp(2)));
        let member = domain::account::Appointment { at, through: vec![other], payouts_from };
        let (members, removed) = ([(one, member)].into(), [(other, at)].into());
        let record = Team {
            restaurant_id: RestaurantId([b'r'; 16]),
            members,
            removed,
            agreed: [].into(),
            left: [].into(),
        };
        expect_test::expect![[r#"
            \01\01\83\adrestaurant_id\c4\10rrrrrrrrrrrrrrrr\a7members\81\c4\10aaaaaaaaaaaaaaa
            a\83\a2at\01\a7through\91\c4\10bbbbbbbbbbbbbbbb\acpayouts_from\02\a7removed\81\c4
            \10bbbbbbbbbbbbbbbb\01
        "#]]
        .assert_eq(&round_trip(&record));
    }
}
