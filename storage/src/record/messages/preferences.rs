//! Notification settings of a person. Key: kind, account id.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::RowKey;
use domain::ids::AccountId;
use domain::notice::Preferences;

impl Record for Preferences {
    type Key = AccountId;
    const COLUMN: Column = Column::Accounts;
    const USUALLY_ABSENT: bool = true;

    fn row(key: AccountId) -> RowKey {
        RowKey::new(KeyKind::Preferences).bytes(&key.0)
    }
}

#[cfg(test)]
mod tests {
    use crate::record::{round_trip, samples};

    #[test]
    fn golden_bytes_of_notification_settings_do_not_change() {
        expect_test::expect![[r#"
            \01\01\86\aaaccount_id\c4\10aaaaaaaaaaaaaaaa\a8language\a2pt\a8channels\81\a6orde
            rs\92\a4push\a5email\a5quiet\82\a4from\cd\05(\a2to\cd\01\a4\a7devices\91\84\a2id\c4
            \10vvvvvvvvvvvvvvvv\a5token\c4\05token\aasession_id\c4\10ssssssssssssssss\aarenew
            ed_at2\a8revision)
        "#]]
        .assert_eq(&round_trip(&samples::preferences()));
    }
}
