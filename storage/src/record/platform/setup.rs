//! Settings that were entered in the desk. Key: kind, and the number of the part.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::RowKey;
use domain::setup::{SetupEntry, SetupPart};

impl Record for SetupEntry {
    type Key = SetupPart;
    const COLUMN: Column = Column::Accounts;

    fn row(part: SetupPart) -> RowKey {
        RowKey::new(KeyKind::Setup).byte(part as u8)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::round_trip;
    use domain::sealed::Sealed;
    use domain::time::Timestamp;

    #[test]
    fn golden_bytes_of_a_part_of_the_setup_do_not_change() {
        let (part, at, sealed) = (SetupPart::Mail, Timestamp(5), Some(Sealed(vec![1, 2])));
        let entry = SetupEntry { part, version: 2, at, by: None, sealed, revision: 7 };
        expect_test::expect![[r#"
            \01\01\86\a4part\a4mail\a7version\02\a2at\05\a2by\c0\a6sealed\c4\02\01\02\a8revis
            ion\07
        "#]]
        .assert_eq(&round_trip(&entry));
    }
}
