//! Agreements and standing deliveries of shops, by id, and slugs of their pages, by hash.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::RowKey;
use crate::{CityView, Error};
use domain::ids::{RestaurantId, StandingId};
use domain::sealed::Digest;
use domain::shop::{Agreement, PageSlug, StandingDelivery, StandingList};
use std::sync::Arc;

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

impl Record for StandingDelivery {
    type Key = StandingId;
    const COLUMN: Column = Column::Menus;

    fn row(key: StandingId) -> RowKey {
        RowKey::new(KeyKind::StandingDelivery).bytes(&key.0)
    }
}

impl Record for StandingList {
    type Key = RestaurantId;
    const COLUMN: Column = Column::Menus;

    fn row(key: RestaurantId) -> RowKey {
        RowKey::new(KeyKind::StandingList).bytes(&key.0)
    }
}

impl CityView {
    /// Returns the lists of all shops that have standing deliveries.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn standing_lists(&self) -> Result<Vec<Arc<StandingList>>, Error> {
        let kind = || RowKey::new(KeyKind::StandingList);
        let rows = self.rows(StandingList::COLUMN, kind(), kind().behind());
        rows.map(|row| StandingList::of_bytes(&row?.1).map(Arc::new)).collect()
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

    #[test]
    fn golden_bytes_of_a_standing_delivery_and_its_list_do_not_change() {
        use domain::shop::{BookingFailure, FailedDate, StandingSchedule};
        let (restaurant_id, id) = (RestaurantId([b'r'; 16]), StandingId([b's'; 16]));
        let date = "2027-01-08".parse().unwrap();
        let rule = StandingDelivery {
            id,
            restaurant_id,
            payee_id: restaurant_id,
            schedule: StandingSchedule {
                weekdays: [4].into(),
                window: domain::calendar::Range { from: 5, to: 65 },
                ready_minute: Some(1),
                first_day: Some(date),
                last_day: None,
                skipped: [date].into(),
            },
            template: domain::sealed::Sealed(vec![b't'; 2]),
            digest: Digest([b'd'; 32]),
            details_index: 2,
            dropped: vec![date],
            editors: vec![domain::ids::AccountId([b'a'; 16])],
            by_kitchen: true,
            since: date,
            settled: [date].into(),
            booked: vec![(date, OrderId([b'o'; 16]))],
            version: 3,
        };
        let failed =
            FailedDate { standing_id: id, date, cause: BookingFailure::Credit, at: Timestamp(4) };
        let list = StandingList {
            restaurant_id,
            rules: vec![id],
            failures: vec![failed],
            staff_erased_at: Some(Timestamp(5)),
        };
        expect_test::expect![[r#"
            \01\01\8e\a2id\c4\10ssssssssssssssss\adrestaurant_id\c4\10rrrrrrrrrrrrrrrr\a8paye
            e_id\c4\10rrrrrrrrrrrrrrrr\a8schedule\86\a8weekdays\91\04\a6window\82\a4from\05\a2
            toA\acready_minute\01\a9first_day\aa2027-01-08\a8last_day\c0\a7skipped\91\aa2027-
            01-08\a8template\c4\02tt\a6digest\c4 dddddddddddddddddddddddddddddddd\addetails_i
            ndex\02\a7dropped\91\aa2027-01-08\a7editors\91\c4\10aaaaaaaaaaaaaaaa\aaby_kitchen
            \c3\a5since\aa2027-01-08\a7settled\91\aa2027-01-08\a6booked\91\92\aa2027-01-08\c4
            \10oooooooooooooooo\a7version\03
            \01\01\84\adrestaurant_id\c4\10rrrrrrrrrrrrrrrr\a5rules\91\c4\10ssssssssssssssss\a8
            failures\91\84\abstanding_id\c4\10ssssssssssssssss\a4date\aa2027-01-08\a5cause\a6
            credit\a2at\04\afstaff_erased_at\05
        "#]]
        .assert_eq(&(round_trip(&rule) + &round_trip(&list)));
    }
}
