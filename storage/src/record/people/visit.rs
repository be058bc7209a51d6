//! Records about people who use several cities. Keys:
//!
//! - visitor: kind, account id at home
//! - outbox record: kind, number of the city that must read, account id at home

use crate::column::{Column, KeyKind};
use crate::error::Error;
use crate::query::CityView;
use crate::record::Record;
use crate::row::RowKey;
use domain::account::Account;
use domain::account::visit::{Revocation, Visitor};
use domain::ids::{AccountId, CityNumber};
use std::sync::Arc;

impl Record for Visitor {
    type Key = AccountId;
    const COLUMN: Column = Column::Accounts;

    fn row(key: AccountId) -> RowKey {
        RowKey::new(KeyKind::Visitor).bytes(&key.0)
    }
}

impl Record for Revocation {
    type Key = (CityNumber, AccountId);
    const COLUMN: Column = Column::Accounts;

    fn row((city, account_id): Self::Key) -> RowKey {
        RowKey::new(KeyKind::Revocation).bytes(&city.0.to_be_bytes()).bytes(&account_id.0)
    }
}

impl CityView {
    /// Returns the local account of a person by their id at home. It may be erased.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn visitor_account(&self, home_id: AccountId) -> Result<Option<Arc<Account>>, Error> {
        self.visitor(home_id)?.map_or(Ok(None), |it| self.account(it.account_id))
    }

    /// Lists the pairs of a reading city and a home for which the outbox has records.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn revocation_pairs(&self) -> Result<Vec<(CityNumber, CityNumber)>, Error> {
        let kind = RowKey::new(KeyKind::Revocation);
        let (mut pairs, mut from) = (Vec::new(), Some(kind));
        while let Some(row) =
            from.and_then(|it| self.rows(Column::Accounts, it, kind.behind()).next())
        {
            let record = Revocation::of_bytes(&row?.1)?;
            let (reader, home) = (record.city, record.account_id.city());
            pairs.push((reader, home));
            let next = ((u32::from(reader.0) << 16) | u32::from(home.0)).checked_add(1);
            from = next.map(|next| kind.bytes(&next.to_be_bytes()));
        }
        Ok(pairs)
    }

    /// Returns the outbox records for `reader` that follow `after` and have the same home.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn revocations_after(
        &self,
        reader: CityNumber,
        after: AccountId,
        most: usize,
    ) -> Result<Vec<Revocation>, Error> {
        let list = RowKey::new(KeyKind::Revocation).bytes(&reader.0.to_be_bytes());
        self.of_one_home(list, after, most)
    }

    /// Returns the visitors whose id at home follows `after` and has the same city.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn visitors_after(&self, after: AccountId, most: usize) -> Result<Vec<Visitor>, Error> {
        self.of_one_home(RowKey::new(KeyKind::Visitor), after, most)
    }

    fn of_one_home<R: Record>(
        &self,
        list: RowKey,
        after: AccountId,
        most: usize,
    ) -> Result<Vec<R>, Error> {
        let (from, end) = (list.bytes(&after.0).bytes(&[0]), list.bytes(&after.0[..2]).behind());
        self.rows(R::COLUMN, from, end).take(most).map(|row| R::of_bytes(&row?.1)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::round_trip;

    #[test]
    fn golden_bytes_of_a_visitor_do_not_change() {
        let visitor = Visitor { home_id: AccountId([b'h'; 16]), account_id: AccountId([b'a'; 16]) };
        expect_test::expect![[r#"
            \01\01\82\a7home_id\c4\10hhhhhhhhhhhhhhhh\aaaccount_id\c4\10aaaaaaaaaaaaaaaa
        "#]]
        .assert_eq(&round_trip(&visitor));
    }

    #[test]
    fn golden_bytes_of_a_revocation_do_not_change() {
        let (account_id, since) = (AccountId([b'h'; 16]), domain::time::Timestamp(3));
        let record = Revocation { city: CityNumber(2), account_id, since, revision: 4 };
        expect_test::expect![[r#"
            \01\01\84\a4city\02\aaaccount_id\c4\10hhhhhhhhhhhhhhhh\a5since\03\a8revision\04
        "#]]
        .assert_eq(&round_trip(&record));
    }
}
