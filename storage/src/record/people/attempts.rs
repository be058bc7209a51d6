//! Recent attempts at a login. Key: kind, keyed hash of the contact.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::RowKey;
use domain::account::Attempts;
use domain::sealed::Digest;

impl Record for Attempts {
    type Key = Digest;
    const COLUMN: Column = Column::Accounts;

    fn row(login: Digest) -> RowKey {
        RowKey::new(KeyKind::Attempts).bytes(&login.0)
    }
}

#[cfg(test)]
mod tests {
    use crate::record::{round_trip, samples, unshown};
    use domain::account::Attempts;

    #[test]
    fn golden_bytes_of_login_attempts_do_not_change() {
        expect_test::expect![[r#"
            \01\01\87\a5login\c4 llllllllllllllllllllllllllllllll\a5wrong\91\05\a5asked\92\03
            \04\a4code\84\a7purpose\a5reset\a6digest\c4 cccccccccccccccccccccccccccccccc\aaex
            pires_at\cd\03\84\a5tries\02\a6others\91\84\a7purpose\a6log_in\a6digest\c4 cccccc
            cccccccccccccccccccccccccc\aaexpires_at\cd\03\84\a5tries\02\a7look_at\cd\03\e8\a8
            revision\11
        "#]]
        .assert_eq(&round_trip(&samples::attempts()));
    }

    /// A record stored when a login could have only one valid code.
    const OLD: &str = r"
        \01\01\86\a5login\c4 llllllllllllllllllllllllllllllll\a5wrong\91\05\a5asked\92\03
        \04\a4code\84\a7purpose\a5reset\a6digest\c4 cccccccccccccccccccccccccccccccc\aaex
        pires_at\cd\03\84\a5tries\02\a7look_at\cd\03\e8\a8revision\11";

    #[test]
    fn login_attempts_of_an_older_release_can_be_read() {
        let old: Attempts = crate::codec::decode(&unshown(OLD)).unwrap();
        assert_eq!(old, Attempts { others: Vec::new(), ..samples::attempts() });
    }
}
