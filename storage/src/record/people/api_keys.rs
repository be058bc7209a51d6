//! API keys of the city or of one restaurant. Key: kind, and the restaurant's id if there is one.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::RowKey;
use domain::key::{ApiKeys, KeyOwner};

impl Record for ApiKeys {
    type Key = KeyOwner;
    const COLUMN: Column = Column::Accounts;

    fn row(key: KeyOwner) -> RowKey {
        let kind = RowKey::new(KeyKind::ApiKeys);
        match key {
            KeyOwner::City => kind,
            KeyOwner::Restaurant(id) => kind.bytes(&id.0),
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::record::{round_trip, samples};

    #[test]
    fn golden_bytes_of_api_keys_do_not_change() {
        expect_test::expect![[r#"
            \01\01\83\a5owner\81\aarestaurant\c4\10rrrrrrrrrrrrrrrr\a4keys\91\89\a2id\c4\10kk
            kkkkkkkkkkkkkk\a7made_by\c4\10aaaaaaaaaaaaaaaa\a5label\a4till\a6secret\c4 sssssss
            sssssssssssssssssssssssss\a6scopes\92\a6orders\a4menu\a7made_at\cd\01h\aamade_ind
            ex(\aaexpires_at\cd\03\84\a7request\c4 qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqq\a8revisio
            n+
        "#]]
        .assert_eq(&round_trip(&samples::api_keys()));
    }
}
