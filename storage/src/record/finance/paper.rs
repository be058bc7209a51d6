//! Papers and the counters of their series. Key: kind, id. Lists, newest first:
//!
//! - of the city: kind, letter of the paper's kind, time in reverse order, paper id
//! - of a restaurant or courier: kind, their id, letter, time in reverse order, paper id

use crate::column::{Column, KeyKind};
use crate::error::Error;
use crate::query::CityView;
use crate::record::{IndexRow, Record};
use crate::row::RowKey;
use domain::cold::ColdId;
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

/// Returns the starts of the lists that a paper is in.
pub(crate) fn lists(payee: Option<Payee>, kind: PaperKind) -> impl Iterator<Item = RowKey> {
    [None].into_iter().chain(payee.map(Some)).map(move |payee| list(payee, kind))
}

impl Record for Paper {
    type Key = PaperId;
    const COLUMN: Column = Column::Orders;
    const INDEXED: bool = true;

    fn row(key: PaperId) -> RowKey {
        RowKey::new(KeyKind::Paper).bytes(&key.0)
    }

    fn index(&self, into: &mut Vec<IndexRow>) {
        let lists = lists(self.payee, self.kind);
        into.extend(lists.map(|list| IndexRow::listed(list, self.issued_at, self.id.0)));
    }

    fn moved(view: &CityView, id: PaperId) -> Result<Option<Self>, Error> {
        view.block_with(ColdId::Paper(id))?.map(|rows| rows.paper(id).cloned()).transpose()
    }
}

impl Record for PaperSeries {
    type Key = PaperId;
    const COLUMN: Column = Column::Accounts;

    fn row(key: PaperId) -> RowKey {
        RowKey::new(KeyKind::PaperSeries).bytes(&key.0)
    }
}
