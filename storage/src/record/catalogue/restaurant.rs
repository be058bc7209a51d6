//! Restaurants. Key: kind, restaurant id.

use crate::column::{Column, KeyKind};
use crate::record::{IndexRow, Record, ban};
use crate::row::RowKey;
use domain::ids::RestaurantId;
use domain::moderation::BanSubject;
use domain::restaurant::Restaurant;

/// Start of the keys of all restaurants, which are ordered by id.
pub(crate) const RESTAURANTS: KeyKind = KeyKind::Restaurant;

impl Record for Restaurant {
    type Key = RestaurantId;
    const COLUMN: Column = Column::Menus;
    const INDEXED: bool = true;

    fn row(key: RestaurantId) -> RowKey {
        RowKey::new(KeyKind::Restaurant).bytes(&key.0)
    }

    fn index(&self, into: &mut Vec<IndexRow>) {
        let subject = BanSubject::Restaurant(self.id);
        into.extend(self.ban.as_ref().map(|it| ban::lead(subject, it)));
    }
}

#[cfg(test)]
mod tests {
    use crate::record::{round_trip, samples, unshown};
    use domain::payout::{Companies, CompanyName, FormerCompany};
    use domain::restaurant::Restaurant;

    #[test]
    fn golden_bytes_of_former_companies_do_not_change() {
        let mut sold = samples::restaurant();
        let name = CompanyName { legal_name: "Alba".to_owned(), vat_id: "ES1".to_owned() };
        let (payee_id, address, until) = (sold.id, "Rua 1".to_owned(), domain::time::Timestamp(2));
        let former = vec![FormerCompany { payee_id, name: name.clone(), address, until }];
        sold.companies = Companies { payee_id: Some(payee_id), former, replaced: Some((name, 3)) };
        expect_test::expect![[r#"
            \01\01\de\00\11\a2id\c4\10rrrrrrrrrrrrrrrr\a7profile\de\00\11\a4name\a5Ramen\a8po
            sition\82\a6lat_e7\ce\18\86\ee@\a6lng_e7\d2\fa\de\10\eb\a7address\a5Rua 1\a8cuisi
            nes\91\a5ramen\a5hours\97\91\82\a4from\cd\02X\a2to\cd\05(\90\90\90\90\90\90\acpic
            kup_hours\97\91\82\a4from\cd\02X\a2to\cd\05(\90\90\90\90\90\90\adholiday_hours\91
            \82\a4from\cd\02\d0\a2to\cd\03\84\b2last_order_minutes\0f\b1delivery_radius_m\cd\0f
            \a0\addelivery_area\93\82\a6lat_e7\ce\18\86\ee@\a6lng_e7\d2\fa\de\10\eb\82\a6lat_
            e7\ce\18\8e\9f\00\a6lng_e7\d2\fa\de\10\eb\82\a6lat_e7\ce\18\86\ee@\a6lng_e7\d2\fa
            \df\be\80\acdelivery_fee\cc\c7\a7minimum\cd\03\e8\aepreparation_ms\ce\00\0d\bb\a0
            \abauto_accept\c2\a6sample\c3\abdescription\b1Broth of 18 hours\a7picture\d9 abab
            abababababababababababababab\a8approved\c3\acavailability\84\a4mode\81\a4busy\81\a8
            extra_ms\ce\00\09'\c0\a5until\03\a8delivery\c3\a6pickup\c2\a8capacity\83\a6orders
            \04\a6dishes\14\a5money\cdu0\abdated_hours\91\85\a2id\c4\10xxxxxxxxxxxxxxxx\a4fro
            m\aa2026-12-24\a2to\aa2026-12-26\a6ranges\90\a6reason\a9Christmas\acmenu_version\04
            \aadish_count\01\aarating_sum\05\acrating_count\01\a7tallies\83\a4food\82\a3sum\05
            \a5count\02\a9packaging\82\a3sum\04\a5count\02\a8accuracy\82\a3sum\03\a5count\02\aa
            unanswered\01\abalert_phone\82\a6number\c4\05phone\a6digest\c4 nnnnnnnnnnnnnnnnnn
            nnnnnnnnnnnnnn\a3ban\86\a6reason\a5fraud\a2at\cd\07\d0\a5until\c0\a2by\c4\10uuuuu
            uuuuuuuuuuu\abcancel_open\c3\a6appeal\83\a5words\c4\02no\a2at\cd\07\d1\a2by\c4\10
            uuuuuuuuuuuuuuuu\a7measure\85\a4step\a5limit\a2at\cd\07\d2\a5until\cd\0b\b8\a2by\c4
            \10uuuuuuuuuuuuuuuu\a6reason\a4late\a8revision\0c\a9companies\83\a8payee_id\c4\10
            rrrrrrrrrrrrrrrr\a6former\91\84\a8payee_id\c4\10rrrrrrrrrrrrrrrr\a4name\82\aalega
            l_name\a4Alba\a6vat_id\a3ES1\a7address\a5Rua 1\a5until\02\a8replaced\92\82\aalega
            l_name\a4Alba\a6vat_id\a3ES1\03
        "#]]
        .assert_eq(&round_trip(&sold));
    }

    #[test]
    fn golden_bytes_of_a_restaurant_do_not_change() {
        expect_test::expect![[r#"
            \01\01\de\00\10\a2id\c4\10rrrrrrrrrrrrrrrr\a7profile\de\00\11\a4name\a5Ramen\a8po
            sition\82\a6lat_e7\ce\18\86\ee@\a6lng_e7\d2\fa\de\10\eb\a7address\a5Rua 1\a8cuisi
            nes\91\a5ramen\a5hours\97\91\82\a4from\cd\02X\a2to\cd\05(\90\90\90\90\90\90\acpic
            kup_hours\97\91\82\a4from\cd\02X\a2to\cd\05(\90\90\90\90\90\90\adholiday_hours\91
            \82\a4from\cd\02\d0\a2to\cd\03\84\b2last_order_minutes\0f\b1delivery_radius_m\cd\0f
            \a0\addelivery_area\93\82\a6lat_e7\ce\18\86\ee@\a6lng_e7\d2\fa\de\10\eb\82\a6lat_
            e7\ce\18\8e\9f\00\a6lng_e7\d2\fa\de\10\eb\82\a6lat_e7\ce\18\86\ee@\a6lng_e7\d2\fa
            \df\be\80\acdelivery_fee\cc\c7\a7minimum\cd\03\e8\aepreparation_ms\ce\00\0d\bb\a0
            \abauto_accept\c2\a6sample\c3\abdescription\b1Broth of 18 hours\a7picture\d9 abab
            abababababababababababababab\a8approved\c3\acavailability\84\a4mode\81\a4busy\81\a8
            extra_ms\ce\00\09'\c0\a5until\03\a8delivery\c3\a6pickup\c2\a8capacity\83\a6orders
            \04\a6dishes\14\a5money\cdu0\abdated_hours\91\85\a2id\c4\10xxxxxxxxxxxxxxxx\a4fro
            m\aa2026-12-24\a2to\aa2026-12-26\a6ranges\90\a6reason\a9Christmas\acmenu_version\04
            \aadish_count\01\aarating_sum\05\acrating_count\01\a7tallies\83\a4food\82\a3sum\05
            \a5count\02\a9packaging\82\a3sum\04\a5count\02\a8accuracy\82\a3sum\03\a5count\02\aa
            unanswered\01\abalert_phone\82\a6number\c4\05phone\a6digest\c4 nnnnnnnnnnnnnnnnnn
            nnnnnnnnnnnnnn\a3ban\86\a6reason\a5fraud\a2at\cd\07\d0\a5until\c0\a2by\c4\10uuuuu
            uuuuuuuuuuu\abcancel_open\c3\a6appeal\83\a5words\c4\02no\a2at\cd\07\d1\a2by\c4\10
            uuuuuuuuuuuuuuuu\a7measure\85\a4step\a5limit\a2at\cd\07\d2\a5until\cd\0b\b8\a2by\c4
            \10uuuuuuuuuuuuuuuu\a6reason\a4late\a8revision\0c
        "#]]
        .assert_eq(&round_trip(&samples::restaurant()));
    }

    /// A restaurant stored before restaurants had a description and an image.
    const OLD: &str = r"
        \01\01\de\00\10\a2id\c4\10rrrrrrrrrrrrrrrr\a7profile\8f\a4name\a5Ramen\a8position
        \82\a6lat_e7\ce\18\86\ee@\a6lng_e7\d2\fa\de\10\eb\a7address\a5Rua 1\a8cuisines\91
        \a5ramen\a5hours\97\91\82\a4from\cd\02X\a2to\cd\05(\90\90\90\90\90\90\acpickup_ho
        urs\97\91\82\a4from\cd\02X\a2to\cd\05(\90\90\90\90\90\90\adholiday_hours\91\82\a4
        from\cd\02\d0\a2to\cd\03\84\b2last_order_minutes\0f\b1delivery_radius_m\cd\0f\a0\ad
        delivery_area\93\82\a6lat_e7\ce\18\86\ee@\a6lng_e7\d2\fa\de\10\eb\82\a6lat_e7\ce\18
        \8e\9f\00\a6lng_e7\d2\fa\de\10\eb\82\a6lat_e7\ce\18\86\ee@\a6lng_e7\d2\fa\df\be\80
        \acdelivery_fee\cc\c7\a7minimum\cd\03\e8\aepreparation_ms\ce\00\0d\bb\a0\abauto_a
        ccept\c2\a6sample\c3\a8approved\c3\acavailability\84\a4mode\81\a4busy\81\a8extra_
        ms\ce\00\09'\c0\a5until\03\a8delivery\c3\a6pickup\c2\a8capacity\83\a6orders\04\a6
        dishes\14\a5money\cdu0\abdated_hours\91\85\a2id\c4\10xxxxxxxxxxxxxxxx\a4from\aa20
        26-12-24\a2to\aa2026-12-26\a6ranges\90\a6reason\a9Christmas\acmenu_version\04\aad
        ish_count\01\aarating_sum\05\acrating_count\01\a7tallies\83\a4food\82\a3sum\05\a5
        count\02\a9packaging\82\a3sum\04\a5count\02\a8accuracy\82\a3sum\03\a5count\02\aau
        nanswered\01\abalert_phone\82\a6number\c4\05phone\a6digest\c4 nnnnnnnnnnnnnnnnnnn
        nnnnnnnnnnnnn\a3ban\86\a6reason\a5fraud\a2at\cd\07\d0\a5until\c0\a2by\c4\10uuuuuu
        uuuuuuuuuu\abcancel_open\c3\a6appeal\83\a5words\c4\02no\a2at\cd\07\d1\a2by\c4\10u
        uuuuuuuuuuuuuuu\a7measure\85\a4step\a5limit\a2at\cd\07\d2\a5until\cd\0b\b8\a2by\c4
        \10uuuuuuuuuuuuuuuu\a6reason\a4late\a8revision\0c";

    #[test]
    fn restaurant_of_an_older_release_can_be_read_and_keeps_its_encoding() {
        let old: Restaurant = crate::codec::decode(&unshown(OLD)).unwrap();
        let mut now = samples::restaurant();
        (now.profile.description, now.profile.picture) = (None, None);
        assert_eq!(old, now);
        assert_eq!(crate::codec::encode(&now), unshown(OLD));
    }

    #[test]
    fn flag_for_sample_opening_hours_is_stored_with_the_restaurant() {
        let mut restaurant = samples::restaurant();
        restaurant.profile.sample_hours = true;
        let bytes = round_trip(&restaurant).replace('\n', "");
        assert!(bytes.contains("\\acsample_hours\\c3"), "{bytes}");
    }
}
