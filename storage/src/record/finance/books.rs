//! Records of the bookkeeping: its progress, payout runs, accounts for payouts, and bookings by
//! hand. Key: kind, and the id or holder. Runs are in lists, newest first: of the city, and of
//! those that wait for the backup.

use crate::column::{Column, KeyKind};
use crate::record::{IndexRow, Record, ledger};
use crate::row::RowKey;
use domain::records::{Booking, BookingId, Books, Holder, PayeeTerms, PayoutRun, RunId};

impl Record for Books {
    type Key = ();
    const COLUMN: Column = Column::Accounts;

    fn row((): ()) -> RowKey {
        RowKey::new(KeyKind::Books)
    }
}

impl Record for PayeeTerms {
    type Key = Holder;
    const COLUMN: Column = Column::Accounts;
    const USUALLY_ABSENT: bool = true;

    fn row(owner: Holder) -> RowKey {
        ledger::with_holder(RowKey::new(KeyKind::PayeeTerms), owner)
    }
}

impl Record for Booking {
    type Key = BookingId;
    const COLUMN: Column = Column::Orders;

    fn row(key: BookingId) -> RowKey {
        RowKey::new(KeyKind::Booking).bytes(&key.0)
    }
}

impl Record for PayoutRun {
    type Key = RunId;
    const COLUMN: Column = Column::Orders;
    const INDEXED: bool = true;

    fn row(key: RunId) -> RowKey {
        RowKey::new(KeyKind::PayoutRun).bytes(&key.0)
    }

    fn index(&self, into: &mut Vec<IndexRow>) {
        let waiting = (!self.is_released).then_some(KeyKind::UnreleasedRun);
        for list in [KeyKind::RunOfCity].into_iter().chain(waiting) {
            into.push(IndexRow::listed(RowKey::new(list), self.made_at, self.id.0));
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::record::{Record, round_trip};
    use domain::calendar::LocalDate;
    use domain::ledger::Payee;
    use domain::paper::PaperKind;
    use domain::payout::*;
    use domain::records::*;
    use domain::script::Script;
    use domain::sealed::Sealed;

    const DATE: LocalDate = LocalDate::EPOCH;

    fn keys<T: Record + PartialEq + std::fmt::Debug>(record: &T, key: T::Key) -> String {
        let mut lists = Vec::new();
        record.index(&mut lists);
        let keys = [T::row(key)].into_iter().chain(lists.iter().map(|it| it.row));
        keys.map(|key| format!("{key:?}\n")).collect::<String>() + &round_trip(record)
    }

    #[test]
    fn golden_bytes_of_payout_runs_and_accounts_do_not_change() {
        let (sealed, digest) = (Sealed(b"iban".to_vec()), Digest([b'd'; 32]));
        let mut payout = crate::record::samples::payout();
        payout.details = Some(Box::new(PayoutDetails {
            run_id: Some(RunId([b'r'; 16])),
            upto: 1,
            since: Some(DATE),
            through: DATE,
            earned: payout.amount,
            earnings: [(domain::ledger::PostingKind::CommissionTax, payout.cash)].into(),
            name: Some(sealed.clone()),
            route: PayoutRoute::Connect("acct".to_owned()),
            state: PayoutState::Refused("no".to_owned()),
            attempt: 2,
            changed_at: Timestamp(3),
            revision: 4,
        }));
        let run = PayoutRun {
            file: None,
            id: RunId([b'r'; 16]),
            through: DATE,
            reason: "week".to_owned(),
            payouts: vec![payout.id],
            debtor: Some(sealed.clone()),
            is_released: false,
            download: Some(FileDownload { count: 1, at: Timestamp(2), key: digest }),
            made_by: payout.made_by,
            made_at: Timestamp(3),
            made_index: 4,
            request: digest,
            revision: 5,
        };
        let terms = PayeeTerms {
            former: None,
            next_commission: None,
            employment: domain::payout::Employment::default(),
            tax: None,
            owner: Holder::InTransit,
            commission_millionths: Some(1),
            bank: Some(BankAccount { sealed, digest, number: digest }),
            connect: Some(ConnectAccount {
                is_restricted: false,
                id: "a".to_owned(),
                is_ready: true,
                is_chosen: false,
            }),
            held_until: Some(Timestamp(2)),
            revision: 3,
            changed_at: None,
            set_through: None,
            restaurant_id: None,
        };
        let (id, holder) = (BookingId([b'b'; 16]), Holder::RefundsOwed);
        let booking = Booking { id, holder, made_index: 1, request: digest };
        let all = [
            keys(&payout, payout.id),
            keys(&run, run.id),
            keys(&terms, terms.owner),
            keys(&booking, id),
            keys(&Books::default(), ()),
        ];
        expect_test::expect![[r#"
            0a70707070707070707070707070707070
            857ffffffffffffeb570707070707070707070707070707070
            86636363636363636363636363636363637ffffffffffffeb570707070707070707070707070707070
            877ffffffffffffeb570707070707070707070707070707070
            \01\01\8a\a2id\c4\10pppppppppppppppp\a5payee\81\a7courier\c4\10cccccccccccccccc\a6
            amount\cd\13\88\a4cash\cd\04\b0\a6reason\a7week 12\a7made_by\c4\10aaaaaaaaaaaaaaa
            a\a7made_at\cd\01J\aamade_index-\a7request\c4 qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqq\a7
            details\8c\a6run_id\c4\10rrrrrrrrrrrrrrrr\a4upto\01\a5since\aa1970-01-01\a7throug
            h\aa1970-01-01\a6earned\cd\13\88\a8earnings\81\aecommission_tax\cd\04\b0\a4name\c4
            \04iban\a5route\81\a7connect\a4acct\a5state\81\a7refused\a2no\a7attempt\02\aachan
            ged_at\03\a8revision\04
            7b72727272727272727272727272727272
            887ffffffffffffffc72727272727272727272727272727272
            897ffffffffffffffc72727272727272727272727272727272
            \01\01\8c\a2id\c4\10rrrrrrrrrrrrrrrr\a7through\aa1970-01-01\a6reason\a4week\a7pay
            outs\91\c4\10pppppppppppppppp\a6debtor\c4\04iban\abis_released\c2\a8download\83\a5
            count\01\a2at\02\a3key\c4 dddddddddddddddddddddddddddddddd\a7made_by\c4\10aaaaaaa
            aaaaaaaaa\a7made_at\03\aamade_index\04\a7request\c4 ddddddddddddddddddddddddddddd
            ddd\a8revision\05
            7e0b00000000000000000000000000000000
            \01\01\86\a5owner\aain_transit\b5commission_millionths\01\a4bank\83\a6sealed\c4\04
            iban\a6digest\c4 dddddddddddddddddddddddddddddddd\a6number\c4 ddddddddddddddddddd
            ddddddddddddd\a7connect\83\a2id\a1a\a8is_ready\c3\a9is_chosen\c2\aaheld_until\02\a8
            revision\03
            7c62626262626262626262626262626262
            \01\01\84\a2id\c4\10bbbbbbbbbbbbbbbb\a6holder\acrefunds_owed\aamade_index\01\a7re
            quest\c4 dddddddddddddddddddddddddddddddd
            7f
            \01\01\84\a4past\81\a6orders\c0\adnext_invoices\c0\acpayout_index\00\a9run_index\00

        "#]]
        .assert_eq(&all.concat());
    }

    #[test]
    fn golden_bytes_of_papers_and_sums_do_not_change() {
        let mut script = Script::new();
        for line in [
            "open r1",
            "terms selling restaurant",
            "place o1 at r1 by ann cash pickup buyer Nowak: 1 ramen",
            "accept o1 by r1",
            "ready o1 by r1",
            "hand_over o1 by r1 pin 123456",
            "refund o1 as f1 amount 100 restaurant",
        ] {
            assert!(!script.line(&format!("12:00 {line}")).contains(" no  "), "{line}");
        }
        let (r1, city) = (script.restaurant_id("r1"), &script.city);
        let is_chosen = |it: &&std::sync::Arc<Paper>| {
            it.kind == PaperKind::CreditNote && it.payee == Some(Payee::Restaurant(r1))
        };
        let paper = city.papers.values().find(is_chosen).unwrap();
        let (series, refund) = (city.paper_series.values().next(), city.refunds.values().next());
        let (sums, dishes) = (city.period_sums.iter().last(), city.period_dishes.iter().next());
        let all = [
            keys(&**paper, paper.id),
            series.map(|it| keys(&**it, it.id)).unwrap(),
            sums.map(|(key, it)| keys(&**it, *key)).unwrap(),
            dishes.map(|(key, it)| keys(&**it, *key)).unwrap(),
            refund.map(|it| keys(&**it, it.id)).unwrap(),
            round_trip(&*city.balances[&Holder::Restaurant(r1)]),
            round_trip(&city.terms.as_ref().unwrap().selling),
        ];
        expect_test::expect![[r#"
            7d0001454ba85eda8f65b2073bac4119d9
            83437ffffe63519499ff0001454ba85eda8f65b2073bac4119d9
            840001887b79e69987033598f481c51317437ffffe63519499ff0001454ba85eda8f65b2073bac4119d9
            \01\01\de\00\12\a2id\c4\10\00\01EK\a8^\da\8fe\b2\07;\acA\19\d9\a4kind\abcredit_no
            te\a6series\aeC1-0WA4RQ-2026\a8sequence\01\a9issued_at\cf\00\00\01\9c\aekf\00\a4d
            ate\aa2026-03-02\a8language\a2en\a8currency\a3EUR\a6seller\aarestaurant\a6issuer\83
            \a4name\a2r1\a7address\b6Rua das Flores 1\0aPorto\a6vat_id\a0\a7partner\a5Porto\a9
            recipient\81\a6person\c4\05Nowak\a5payee\81\aarestaurant\c4\10\00\01\88{y\e6\99\87
            \035\98\f4\81\c5\13\17\a7subject\81\a5order\83\a8order_id\c4\10\00\01\f2\b8B}\a4?
            p\f2\ccp\01\95\f4|\adrestaurant_id\c4\10\00\01\88{y\e6\99\87\035\98\f4\81\c5\13\17
            \a7is_cash\c3\a8corrects\82\a6number\b5R1-0WA4RQ-2026-000001\a4date\aa2026-03-02\a5
            lines\91\85\a4item\81\a4dish\a5ramen\a8quantity\00\aamillionths\ce\00\01\86\a0\a3
            net\d0\a5\a3tax\f7\aano_invoice\afdetails_missing\aetransliterates\c3
            800001a7839caf7afb10f9fa604e698115
            \01\01\82\a2id\c4\10\00\01\a7\83\9c\afz\fb\10\f9\fa`Ni\81\15\a5count\01
            81020000000000005021010001887b79e69987033598f481c51317
            \01\01\83\a6period\81\a5month\aa2026-03-01\adrestaurant_id\c4\10\00\01\88{y\e6\99
            \87\035\98\f4\81\c5\13\17\a4sums\84\a7figures\85\a6orders\01\abcash_orders\01\abc
            ash_dishes\cd\04\b0\a9cash_feesc\a6margin\cd\01"\a5taxes\93\87\a6seller\a8platfor
            m\a4item\a4fees\aamillionths\ce\00\01\86\a0\a3netZ\a3tax\09\acrefunded_net\00\acr
            efunded_tax\00\87\a6seller\a8platform\a4item\aacommission\aamillionths\ce\00\01\86
            \a0\a3net\cc\da\a3tax\16\acrefunded_net\12\acrefunded_tax\02\87\a6seller\aarestau
            rant\a4item\a6dishes\aamillionths\ce\00\01\86\a0\a3net\cd\04C\a3taxm\acrefunded_n
            et[\acrefunded_tax\09\a8earnings\85\a6dishes\cd\04C\aacommission\d1\ff8\a3taxd\a6
            refund\d0\a5\aecommission_tax\ec\b0delivery_minutes\80
            82010000000000005022010001887b79e69987033598f481c51317
            \01\01\83\a6period\81\a3day\aa2026-03-02\adrestaurant_id\c4\10\00\01\88{y\e6\99\87
            \035\98\f4\81\c5\13\17\a6dishes\81\c4\10\00\01\c2\bfr\e0\fal\87kl\c2\9b\8cW\cd\92
            \01\cd\04\b0
            060001af76e00d1780bf398961490eb8ae
            8a7ffffe63519499ff0001af76e00d1780bf398961490eb8ae
            \01\01\8f\a2id\c4\10\00\01\afv\e0\0d\17\80\bf9\89aI\0e\b8\ae\a8order_id\c4\10\00\01
            \f2\b8B}\a4?p\f2\ccp\01\95\f4|\aapayment_id\c4\10\00\01\01\09\f8\a2\c3Y!\90,\88\d6
            \c0\bb\f1\a6amountd\a5lines\90\a5fault\aarestaurant\a6reason\a5sorry\a6status\a7b
            y_hand\a4work\c0\a7made_at\cf\00\00\01\9c\aekf\00\aamade_index\0c\a7request\c4 \c4
            \0f\8f\b5\84\ca\9b\0c2\167\12\c3\0e\b6r\1f\09\b8\1f\14\f0/\f2\cfn\c9\00M\c4\f6\82
            \a8revision\0c\a5split\87\a5parts\91\85\a4item\81\a4line\00\a5class\a8standard\aa
            millionths\ce\00\01\86\a0\a3net[\a3tax\09\aatax_on_top\c2\a5borne[\a8tip_back\00\af
            commission_back\12\b3commission_tax_back\02\abcoupon_back\00\a7is_owed\c3
            \01\01\85\a6holder\81\aarestaurant\c4\10\00\01\88{y\e6\99\87\035\98\f4\81\c5\13\17
            \a6amount\cd\01\a3\a7entries\03\a8revision\0c\a6unpaid\86\a6dishes\cd\04C\aacommi
            ssion\d1\ff8\a3taxd\a4cash\d1\fa\ed\a6refund\d0\a5\aecommission_tax\ec
            \01\01\82\a3now\84\a6seller\aarestaurant\b0commission_class\c0\acrefuses_cash\c2\ac
            tax_invoices\c0\a4next\c0
        "#]]
        .assert_eq(&all.concat());
    }
}
