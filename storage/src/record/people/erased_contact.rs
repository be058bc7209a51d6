//! Erased account of a contact. Key: kind, keyed hash of the contact.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::RowKey;
use domain::account::ErasedContact;
use domain::sealed::Digest;

impl Record for ErasedContact {
    type Key = Digest;
    const COLUMN: Column = Column::Accounts;

    fn row(key: Digest) -> RowKey {
        RowKey::new(KeyKind::ErasedContact).bytes(&key.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::round_trip;
    use domain::ids::AccountId;
    use domain::time::Timestamp;

    #[test]
    fn golden_bytes_of_an_erased_contact_do_not_change() {
        let (login, account_id) = (Digest([b'l'; 32]), AccountId([b'a'; 16]));
        let record = ErasedContact { login, account_id, ends_at: Timestamp(1), is_barred: false };
        expect_test::expect![[r#"
            \01\01\83\a5login\c4 llllllllllllllllllllllllllllllll\aaaccount_id\c4\10aaaaaaaaa
            aaaaaaa\a7ends_at\01
        "#]]
        .assert_eq(&round_trip(&record));
    }
}
