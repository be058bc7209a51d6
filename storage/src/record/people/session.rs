//! Logins on one device. Key: kind, session id. List of an account: kind, account id, session id.

use crate::column::{Column, KeyKind};
use crate::record::{IndexRow, Record};
use crate::row::{KeyReader, RowKey};
use domain::account::Session;
use domain::ids::{AccountId, SessionId};

/// Returns the start of the keys of an account's logins.
pub(crate) fn of_account(id: AccountId) -> RowKey {
    RowKey::new(KeyKind::SessionOfAccount).bytes(&id.0)
}

/// Returns the session id at the end of a key in an account's list of logins.
pub(crate) fn session(row: &[u8]) -> Option<SessionId> {
    let mut parts = KeyReader(row.get(1 + 16..)?);
    Some(SessionId(parts.array()?))
}

impl Record for Session {
    type Key = SessionId;
    const COLUMN: Column = Column::Accounts;
    const INDEXED: bool = true;

    fn row(key: SessionId) -> RowKey {
        RowKey::new(KeyKind::Session).bytes(&key.0)
    }

    fn index(&self, into: &mut Vec<IndexRow>) {
        let row = of_account(self.account_id).bytes(&self.id.0);
        into.push(IndexRow::new(Column::Index, row));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::{round_trip, samples, unshown};

    #[test]
    fn golden_bytes_of_a_login_session_do_not_change() {
        expect_test::expect![[r#"
            \01\01\8a\a2id\c4\10ssssssssssssssss\aaaccount_id\c4\10aaaaaaaaaaaaaaaa\a7refresh
            \c4 ffffffffffffffffffffffffffffffff\a8previous\82\a7refresh\c4 ppppppppppppppppp
            ppppppppppppppp\abreplaced_at\05\a9opened_at\01\a7ends_at\09\a5epoch\02\a6device\c4
            \05phone\a7seen_at\06\a8revision\10
        "#]]
        .assert_eq(&round_trip(&samples::session()));
    }

    /// A login stored before devices had names.
    const OLD: &str = r"
        \01\01\88\a2id\c4\10ssssssssssssssss\aaaccount_id\c4\10aaaaaaaaaaaaaaaa\a7refresh
        \c4 ffffffffffffffffffffffffffffffff\a8previous\82\a7refresh\c4 ppppppppppppppppp
        ppppppppppppppp\abreplaced_at\05\a9opened_at\01\a7ends_at\09\a5epoch\02\a8revisio
        n\10";

    #[test]
    fn login_session_of_an_older_release_can_be_read() {
        let old: Session = crate::codec::decode(&unshown(OLD)).unwrap();
        let nameless = Session { device: Default::default(), seen_at: None, ..samples::session() };
        assert_eq!(old, nameless);
    }
}
