//! The company, its versions and its opening checklist. Key: kind, and the number of a version.

use super::Record;
use crate::column::{Column, KeyKind};
use crate::row::RowKey;
use domain::company::{Company, CompanyVersion, ConfirmedSteps};

impl Record for Company {
    type Key = ();
    const COLUMN: Column = Column::Accounts;
    const USUALLY_ABSENT: bool = true;

    fn row((): ()) -> RowKey {
        RowKey::new(KeyKind::Company)
    }
}

impl Record for CompanyVersion {
    type Key = u64;
    const COLUMN: Column = Column::Accounts;

    fn row(version: u64) -> RowKey {
        RowKey::new(KeyKind::CompanyVersion).number(version)
    }
}

impl Record for ConfirmedSteps {
    type Key = ();
    const COLUMN: Column = Column::Accounts;

    fn row((): ()) -> RowKey {
        RowKey::new(KeyKind::ConfirmedSteps)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::round_trip;
    use domain::company::LegalPage;

    #[test]
    fn golden_bytes_of_the_company_do_not_change() {
        let legal = [(LegalPage::Terms, [("pt".to_owned(), "Termos".to_owned())].into())].into();
        let version = CompanyVersion { version: 2, legal, ..CompanyVersion::default() };
        let confirmed = ConfirmedSteps { steps: ["fees".to_owned()].into(), revision: 7 };
        let all = [round_trip(&version), round_trip(&version.summary()), round_trip(&confirmed)];
        expect_test::expect![[""]].assert_eq(&all.concat());
    }
}
