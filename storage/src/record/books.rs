//! Records of the bookkeeping: its progress, payout runs, accounts for payouts, and bookings by
//! hand. Key: kind, and the id or holder. Runs are in lists, newest first: of the city, and of
//! those that wait for the backup.

use super::{IndexRow, Record, ledger};
use crate::column::{Column, KeyKind};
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
            id: RunId([b'r'; 16]),
            through: DATE,
            reason: "week".to_owned(),
            payouts: vec![payout.id],
            debtor: Some(sealed.clone()),
            is_released: false,
            follows_restore: true,
            download: Some(FileDownload { count: 1, at: Timestamp(2), key: digest }),
            made_by: payout.made_by,
            made_at: Timestamp(3),
            made_index: 4,
            request: digest,
            revision: 5,
        };
        let terms = PayeeTerms {
            owner: Holder::InTransit,
            commission_millionths: Some(1),
            bank: Some(BankAccount { sealed, digest, number: digest }),
            connect: Some(ConnectAccount { id: "a".to_owned(), is_ready: true, is_chosen: false }),
            held_until: Some(Timestamp(2)),
            revision: 3,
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
        expect_test::expect![[r#""#]].assert_eq(&all.concat());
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
        expect_test::expect![[r#""#]].assert_eq(&all.concat());
    }
}
