//! Items that a person has saved for later orders. Key: kind, account id.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::RowKey;
use domain::account::Belongings;
use domain::ids::AccountId;

impl Record for Belongings {
    type Key = AccountId;
    const COLUMN: Column = Column::Accounts;

    fn row(key: AccountId) -> RowKey {
        RowKey::new(KeyKind::Belongings).bytes(&key.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::{round_trip, samples, unshown};

    #[test]
    fn golden_bytes_of_saved_items_do_not_change() {
        expect_test::expect![[r#"
            \01\01\86\aaaccount_id\c4\10aaaaaaaaaaaaaaaa\a9addresses\91\85\a2id\c4\10hhhhhhhh
            hhhhhhhh\a8contents\c4\07address\a7request\c4 qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqq\a4
            said\c4 ssssssssssssssssssssssssssssssss\a8revision-\aafavourites\92\81\aarestaur
            ant\c4\10rrrrrrrrrrrrrrrr\81\a4dish\92\c4\10rrrrrrrrrrrrrrrr\c4\10ddddddddddddddd
            d\afpayment_methods\91\84\a2id\c4\10pppppppppppppppp\a8contents\c4\04card\a7reque
            st\c4 tttttttttttttttttttttttttttttttt\a8revision.\b6default_payment_method\c4\10
            pppppppppppppppp\a8revision/
        "#]]
        .assert_eq(&round_trip(&samples::belongings()));
    }

    /// A record without any of the fields that were added later.
    const OLD: &str = r"\01\01\82\aaaccount_id\c4\10aaaaaaaaaaaaaaaa\a8revision/";

    #[test]
    fn saved_items_of_an_older_release_can_be_read() {
        let old: Belongings = crate::codec::decode(&unshown(OLD)).unwrap();
        let id = samples::belongings().account_id;
        assert_eq!(old, Belongings { revision: 47, ..Belongings::none(id) });
    }
}
