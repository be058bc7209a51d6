//! Papers and the counters of their series. Key: kind, id. Lists, newest first:
//!
//! - of the city: kind, letter of the paper's kind, time in reverse order, paper id
//! - of a restaurant or courier: kind, their id, letter, time in reverse order, paper id

use super::{IndexRow, Record};
use crate::column::{Column, KeyKind};
use crate::row::RowKey;
use domain::ids::PaperId;
use domain::ledger::Payee;
use domain::paper::{Paper, PaperKind, PaperSeries};

/// Returns the start of the list of a payee's papers of one kind, or with `None` of all of them.
pub(crate) fn list(payee: Option<Payee>, kind: PaperKind) -> RowKey {
    let owner = match payee {
        Some(payee) => RowKey::new(KeyKind::PaperOfPayee).bytes(&payee.id_bytes()),
        None => RowKey::new(KeyKind::PaperOfCity),
    };
    owner.byte(kind.letter())
}

impl Record for Paper {
    type Key = PaperId;
    const COLUMN: Column = Column::Orders;
    const INDEXED: bool = true;

    fn row(key: PaperId) -> RowKey {
        RowKey::new(KeyKind::Paper).bytes(&key.0)
    }

    fn index(&self, into: &mut Vec<IndexRow>) {
        for payee in [None].into_iter().chain(self.payee.map(Some)) {
            into.push(IndexRow::listed(list(payee, self.kind), self.issued_at, self.id.0));
        }
    }
}

impl Record for PaperSeries {
    type Key = PaperId;
    const COLUMN: Column = Column::Accounts;

    fn row(key: PaperId) -> RowKey {
        RowKey::new(KeyKind::PaperSeries).bytes(&key.0)
    }
}
