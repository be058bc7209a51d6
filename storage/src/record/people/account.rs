//! Accounts. Key: kind, account id. Accounts are found by login with another key: kind, keyed hash
//! of the contact -> account id. Lists:
//!
//! - staff of a restaurant: kind, restaurant id, account id
//! - operators: kind, padding to the length of an id, account id
//! - accounts that are set aside: kind, first half of the lost login, account id
//! - those of them with a role: kind, padding to the length of an id, account id

use crate::column::{Column, KeyKind};
use crate::record::{IndexRow, Record, ban};
use crate::row::{KeyReader, RowKey};
use domain::account::Account;
use domain::ids::{AccountId, RestaurantId};
use domain::moderation::BanSubject;
use domain::sealed::Digest;

/// Start of the keys of all accounts.
pub(crate) const ACCOUNTS: KeyKind = KeyKind::Account;

/// Returns the key that contains the account id of a login.
pub(crate) fn login_row(login: Digest) -> RowKey {
    RowKey::new(KeyKind::Login).bytes(&login.0)
}

/// Returns the start of the keys of a restaurant's staff.
pub(crate) fn staff_of(id: RestaurantId) -> RowKey {
    RowKey::new(KeyKind::StaffOfRestaurant).bytes(&id.0)
}

/// Returns the start of the keys of the accounts that have lost a login.
pub(crate) fn losers_of(login: Digest) -> RowKey {
    RowKey::new(KeyKind::LostLogin).bytes(&login.0[..16])
}

/// Returns the start of the keys of partners who are locked out.
pub(crate) fn locked_out() -> RowKey {
    RowKey::new(KeyKind::LockedOutPartners).bytes(&[0; 16])
}

/// Returns the account id at the end of a key in one of the lists.
pub(crate) fn person(row: &[u8]) -> Option<AccountId> {
    let mut parts = KeyReader(row.get(1 + 16..)?);
    Some(AccountId(parts.array()?))
}

impl Record for Account {
    type Key = AccountId;
    const COLUMN: Column = Column::Accounts;
    const INDEXED: bool = true;

    fn row(key: AccountId) -> RowKey {
        RowKey::new(KeyKind::Account).bytes(&key.0)
    }

    fn index(&self, into: &mut Vec<IndexRow>) {
        for login in self.logins().filter(|_| self.is_anybody()) {
            let value = RowKey::empty().bytes(&self.id.0);
            into.push(IndexRow { column: Column::Accounts, row: login_row(login), value });
        }
        for restaurant_id in self.staff.keys() {
            let row = staff_of(*restaurant_id).bytes(&self.id.0);
            into.push(IndexRow::new(Column::Index, row));
        }
        if let Some(lost) = self.lost_login.as_ref().filter(|_| self.is_set_aside()) {
            into.push(IndexRow::new(Column::Index, losers_of(lost.login).bytes(&self.id.0)));
        }
        if self.is_locked_out_partner() {
            into.push(IndexRow::new(Column::Index, locked_out().bytes(&self.id.0)));
        }
        let subject = BanSubject::Account(self.id);
        into.extend(self.ban.as_ref().map(|it| ban::lead(subject, it)));
        if self.operator.is_some() {
            let row = RowKey::new(KeyKind::Operators).bytes(&[0; 16]).bytes(&self.id.0);
            into.push(IndexRow::new(Column::Index, row));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::{round_trip, samples, unshown};
    use domain::moderation::Ban;
    use domain::sealed::Sealed;

    #[test]
    fn golden_bytes_of_an_account_do_not_change() {
        expect_test::expect![[r#"
            \01\01\de\00\12\a2id\c4\10aaaaaaaaaaaaaaaa\a5login\c4 lllllllllllllllllllllllllll
            lllll\a7contact\c4\07contact\a4name\c4\04name\a8password\aa$argon2id$\a6locale\a2
            pt\aacreated_at\cd\03\e8\adcreated_index\07\a7request\c4 qqqqqqqqqqqqqqqqqqqqqqqq
            qqqqqqqq\a5epoch\02\a3ban\86\a6reason\a5fraud\a2at\cd\07\d0\a5until\c0\a2by\c4\10
            uuuuuuuuuuuuuuuu\abcancel_open\c3\a6appeal\83\a5words\c4\02no\a2at\cd\07\d1\a2by\c4
            \10uuuuuuuuuuuuuuuu\a5staff\81\c4\10rrrrrrrrrrrrrrrr\a7manager\a7courier\c4\10ccc
            ccccccccccccc\a8operator\a7support\a3key\c4\10kkkkkkkkkkkkkkkk\a6erased\c0\abveri
            fied_at\cd\05\dc\a8revision\0f
        "#]]
        .assert_eq(&round_trip(&samples::account()));
    }

    /// An account stored before accounts had encryption keys, and when a ban had only a reason.
    const OLD: &str = r"
        \01\01\8f\a2id\c4\10aaaaaaaaaaaaaaaa\a5login\c4 llllllllllllllllllllllllllllllll\a7
        contact\c4\07contact\a4name\c4\04name\a8password\aa$argon2id$\a6locale\a2pt\aacre
        ated_at\cd\03\e8\adcreated_index\07\a7request\c4 qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqq
        \a5epoch\02\a3ban\83\a6reason\a5fraud\a2at\cd\07\d0\a5until\c0\a5staff\81\c4\10rr
        rrrrrrrrrrrrrr\a7manager\a7courier\c4\10cccccccccccccccc\a8operator\a7support\a8r
        evision\0f";

    #[test]
    fn account_stored_before_encryption_keys_can_be_read() {
        let old: Account = crate::codec::decode(&unshown(OLD)).unwrap();
        let ban = samples::account().ban;
        let ban = ban.map(|ban| Ban { by: None, cancel_open: false, appeal: None, ..ban });
        assert_eq!(old, Account { key: None, verified_at: None, ban, ..samples::account() });
    }

    /// An account stored when appeals against a ban were not encrypted. Their text is no longer
    /// shown.
    const NOTED: &str = r"
        \01\01\de\00\12\a2id\c4\10aaaaaaaaaaaaaaaa\a5login\c4 lllllllllllllllllllllllllll
        lllll\a7contact\c4\07contact\a4name\c4\04name\a8password\aa$argon2id$\a6locale\a2
        pt\aacreated_at\cd\03\e8\adcreated_index\07\a7request\c4 qqqqqqqqqqqqqqqqqqqqqqqq
        qqqqqqqq\a5epoch\02\a3ban\86\a6reason\a5fraud\a2at\cd\07\d0\a5until\c0\a2by\c4\10
        uuuuuuuuuuuuuuuu\abcancel_open\c3\a6appeal\83\a4note\a2no\a2at\cd\07\d1\a2by\c4\10
        uuuuuuuuuuuuuuuu\a5staff\81\c4\10rrrrrrrrrrrrrrrr\a7manager\a7courier\c4\10cccccc
        cccccccccc\a8operator\a7support\a3key\c4\10kkkkkkkkkkkkkkkk\a6erased\c0\abverifie
        d_at\cd\05\dc\a8revision\0f";

    #[test]
    fn account_with_an_unencrypted_appeal_can_be_read() {
        let old: Account = crate::codec::decode(&unshown(NOTED)).unwrap();
        let mut now = samples::account();
        let appeal = now.ban.as_mut().and_then(|ban| ban.appeal.as_mut()).unwrap();
        appeal.words = Sealed::default();
        assert_eq!(old, now);
    }
}
