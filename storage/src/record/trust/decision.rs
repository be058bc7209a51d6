//! Decisions about people, by id. The lists of the city and of each subject begin with the newest,
//! and the queue of operators with the one that is due first.

use crate::column::{Column, KeyKind};
use crate::record::{IndexRow, Record};
use crate::row::RowKey;
use domain::decision::{DecisionRecord, DecisionSubject};
use domain::ids::DecisionId;
use domain::time::Timestamp;

pub(crate) fn of_city(is_queue: bool) -> RowKey {
    RowKey::new(KeyKind::DecisionOfCity).byte(is_queue.into()).bytes(&[0; 15])
}

pub(crate) fn of_subject(subject: DecisionSubject) -> RowKey {
    RowKey::new(KeyKind::DecisionOfSubject).bytes(&subject.id_bytes())
}

impl Record for DecisionRecord {
    type Key = DecisionId;
    const COLUMN: Column = Column::Accounts;
    const INDEXED: bool = true;

    fn row(key: DecisionId) -> RowKey {
        RowKey::new(KeyKind::Decision).bytes(&key.0)
    }

    fn index(&self, into: &mut Vec<IndexRow>) {
        let own = self.subject.filter(|_| self.is_told()).map(|it| (of_subject(it), self.at));
        let queue =
            self.due_at().map(|at| (of_city(true), Timestamp(i64::MAX.saturating_sub(at.0))));
        for (list, at) in [(of_city(false), self.at)].into_iter().chain(own).chain(queue) {
            into.push(IndexRow::new(Column::Index, list.time_backwards(at).bytes(&self.id.0)));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::round_trip;
    use domain::decision::{DecisionState, Matter, PayCause};
    use domain::ids::CourierId;
    use domain::ledger::Payee;
    use domain::money::Money;
    use domain::quality::QualityCounter;

    #[test]
    fn golden_bytes_of_a_decision_do_not_change() {
        let id = CourierId([b'c'; 16]);
        let matter = Matter::Pay {
            payee: Payee::Courier(id),
            amount: Money(1),
            cause: PayCause::Late,
            refund_id: None,
        };
        let decision = DecisionRecord {
            id: DecisionId([b'd'; 16]),
            subject: Some(DecisionSubject::Courier(id)),
            matter,
            order_id: None,
            marks: vec![QualityCounter::Failed],
            by: None,
            explanation: "e".into(),
            at: Timestamp(2),
            state: DecisionState::InReview,
            request: "r".into(),
            asked_at: Some(Timestamp(3)),
            answer: "a".into(),
            revision: 4,
        };
        expect_test::expect![[r#"
            \01\01\8d\a2id\c4\10dddddddddddddddd\a7subject\81\a7Courier\c4\10cccccccccccccccc
            \a6matter\81\a3Pay\84\a5payee\81\a7courier\c4\10cccccccccccccccc\a6amount\01\a5ca
            use\a4late\a9refund_id\c0\a8order_id\c0\a5marks\91\a6Failed\a2by\c0\abexplanation
            \a1e\a2at\02\a5state\a9in_review\a7request\a1r\a8asked_at\03\a6answer\a1a\a8revis
            ion\04
        "#]]
        .assert_eq(&round_trip(&decision));
    }
}
