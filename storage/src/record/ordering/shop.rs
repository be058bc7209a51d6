//! Agreements of shops, by restaurant id, and slugs of their pages, by hash.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::RowKey;
use domain::ids::RestaurantId;
use domain::sealed::Digest;
use domain::shop::{Agreement, PageSlug};

impl Record for Agreement {
    type Key = RestaurantId;
    const COLUMN: Column = Column::Menus;

    fn row(key: RestaurantId) -> RowKey {
        RowKey::new(KeyKind::Agreement).bytes(&key.0)
    }
}

impl Record for PageSlug {
    type Key = Digest;
    const COLUMN: Column = Column::Menus;

    fn row(key: Digest) -> RowKey {
        RowKey::new(KeyKind::PageSlug).bytes(&key.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::round_trip;
    use domain::ids::OrderId;
    use domain::money::Money;
    use domain::shop::{AgreedTerms, Tariff};
    use domain::time::Timestamp;

    #[test]
    fn golden_bytes_of_an_agreement_and_a_slug_do_not_change() {
        let restaurant_id = RestaurantId([b'r'; 16]);
        let tariff = Some(Tariff { base: Money(1), included_m: 2, per_km: Money(3) });
        let (terms, hires) =
            (AgreedTerms { tariff, ..AgreedTerms::default() }, vec![OrderId([b'o'; 16])]);
        let agreement =
            Agreement { restaurant_id, terms, hires, calls: vec![(Timestamp(4), 5)], revision: 6 };
        let slug = PageSlug { key: PageSlug::key_of("casa-lola"), restaurant_id };
        expect_test::expect![[r#"
            \01\01\85\adrestaurant_id\c4\10rrrrrrrrrrrrrrrr\a5terms\84\a6tariff\83\a4base\01\aa
            included_m\02\a6per_km\03\accredit_limit\c0\b7own_delivery_millionths\c0\b3own_pa
            ge_millionths\c0\a5hires\91\c4\10oooooooooooooooo\a5calls\91\92\04\05\a8revision\06

            \01\01\82\a3key\c4 A\92a:{$ \11\96\ab\b7\15\1b\d1\87\ae\e5\ca;\e6\f9\ae6\82M\a7\a3
            \ed\cfH\93\a5\adrestaurant_id\c4\10rrrrrrrrrrrrrrrr
        "#]]
        .assert_eq(&(round_trip(&agreement) + &round_trip(&slug)));
    }
}
