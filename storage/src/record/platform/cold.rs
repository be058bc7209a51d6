//! Records of cold storage. A stub takes over the list keys of its order or paper.
//!
//! - progress: kind
//! - batch: kind, id. Lists, oldest first: kind, order of the list, kind of batch, padding, then
//!   the time or the log index of the newest record, and the id
//! - stub and waiting record: kind, kind of record, id
//! - block of the ledger: kind, holder or order, last log index of the block

use crate::column::{Column, KeyKind};
use crate::record::{IndexRow, Record, ledger, order, paper};
use crate::row::RowKey;
use domain::cold::{ColdBatch, ColdId, ColdKind, ColdProgress, ColdStub, ColdWaiting};
use domain::cold::{LedgerOwner, ListedStub};

/// Order of a list of batches.
#[derive(Clone, Copy, Debug)]
pub(crate) enum BatchOrder {
    ByTime = 1,
    ByIndex = 2,
}

/// Returns the start of the keys of all batches.
pub(crate) fn batches() -> RowKey {
    RowKey::new(KeyKind::ColdBatch)
}

/// Returns the start of a list of batches. The numbers must never change.
pub(crate) fn batch_list(order: BatchOrder, kind: ColdKind) -> RowKey {
    let kind = match kind {
        ColdKind::Pictures => 1,
        ColdKind::Audit => 2,
        ColdKind::Orders => 3,
        ColdKind::Papers => 4,
        ColdKind::Ledger => 5,
    };
    RowKey::new(KeyKind::ColdBatchOfKind).byte(order as u8).byte(kind).bytes(&[0; 14])
}

/// Returns the start of the list of moved ledger blocks with entries of an owner.
pub(crate) fn ledger_blocks(owner: LedgerOwner) -> RowKey {
    match owner {
        LedgerOwner::Holder(it) => ledger::with_holder(RowKey::new(KeyKind::BlockOfHolder), it),
        LedgerOwner::Order(id) => RowKey::new(KeyKind::BlockOfOrder).bytes(&id.0),
    }
}

/// Returns the number at the end of a key.
pub(crate) fn last_number(row: &[u8]) -> Option<u64> {
    row.last_chunk().copied().map(u64::from_be_bytes)
}

fn with_id(kind: KeyKind, id: ColdId) -> RowKey {
    let (of, bytes) = match id {
        ColdId::Order(id) => (KeyKind::Order, id.0),
        ColdId::Payment(id) => (KeyKind::Payment, id.0),
        ColdId::Delivery(id) => (KeyKind::Delivery, id.0),
        ColdId::Refund(id) => (KeyKind::Refund, id.0),
        ColdId::Paper(id) => (KeyKind::Paper, id.0),
    };
    RowKey::new(kind).byte(of as u8).bytes(&bytes)
}

impl Record for ColdProgress {
    type Key = ();
    const COLUMN: Column = Column::Accounts;
    const USUALLY_ABSENT: bool = true;

    fn row((): ()) -> RowKey {
        RowKey::new(KeyKind::ColdProgress)
    }
}

impl Record for ColdBatch {
    type Key = u64;
    const COLUMN: Column = Column::Accounts;
    const INDEXED: bool = true;

    fn row(id: u64) -> RowKey {
        batches().number(id)
    }

    fn index(&self, into: &mut Vec<IndexRow>) {
        let Some(last) = self.blocks.last() else { return };
        let by_time = batch_list(BatchOrder::ByTime, self.kind).time(self.last_at());
        let by_index = batch_list(BatchOrder::ByIndex, self.kind).number(last.last_index);
        for row in [by_time].into_iter().chain((last.last_index > 0).then_some(by_index)) {
            into.push(IndexRow::new(Column::Index, row.number(self.id)));
        }
    }
}

impl Record for ColdStub {
    type Key = ColdId;
    const COLUMN: Column = Column::Orders;
    const INDEXED: bool = true;

    fn row(id: ColdId) -> RowKey {
        with_id(KeyKind::ColdStub, id)
    }

    fn index(&self, into: &mut Vec<IndexRow>) {
        match (self.id, &self.listed) {
            (
                ColdId::Order(id),
                Some(ListedStub::Order { customer_id, restaurant_id, state, placed_at, .. }),
            ) => {
                let lists = order::lists(*customer_id, *restaurant_id, *state);
                into.extend(lists.map(|list| IndexRow::listed(list, *placed_at, id.0)));
            }
            (ColdId::Paper(id), Some(ListedStub::Paper { kind, issued_at, payee })) => {
                let lists = paper::lists(*payee, *kind);
                into.extend(lists.map(|list| IndexRow::listed(list, *issued_at, id.0)));
            }
            _ => {}
        }
    }
}

impl Record for ColdWaiting {
    type Key = ColdId;
    const COLUMN: Column = Column::Orders;

    fn row(id: ColdId) -> RowKey {
        with_id(KeyKind::ColdWaiting, id)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::{round_trip, samples};
    use domain::calendar::LocalDate;
    use domain::cold::{BlockPlace, ColdBlock, ColdFile, MoveRequest, NextBlock};
    use domain::sealed::Digest;
    use domain::time::Timestamp;
    use expect_test::expect;

    #[test]
    fn golden_bytes_of_the_records_of_cold_storage_do_not_change() {
        let (order, hash, at) = (samples::order(), samples::image().hash, Timestamp(70));
        let (id, digest) = (ColdId::Order(order.id), Digest([b'h'; 32]));
        let listed = Some(ListedStub::Order {
            is_withheld: false,
            customer_id: order.customer_id,
            restaurant_id: order.restaurant_id,
            state: order.status.state(),
            placed_at: at,
            proofs: vec![hash],
        });
        let file = ColdFile { hash: digest, bytes: 90 };
        let batch = ColdBatch {
            id: 40,
            kind: ColdKind::Audit,
            day: LocalDate::EPOCH,
            rows: 3,
            sealed: file,
            tables: vec![("audit".to_owned(), file)],
            blocks: vec![ColdBlock { end: 90, last_at: at, last_index: 39, picture: Some(hash) }],
            chain: Some((digest, digest)),
            forgotten_at: Some(at),
        };
        let progress = ColdProgress {
            passed: [(ColdKind::Orders, at)].into(),
            moving: Some(NextBlock { batch: 40, block: 1 }),
            request: Some(MoveRequest { index: 41, before: Some(at) }),
            ..ColdProgress::default()
        };
        let all = [
            round_trip(&ColdStub { id, place: BlockPlace(40, 2), listed }),
            round_trip(&ColdWaiting { id, since: at }),
            round_trip(&batch),
            round_trip(&progress),
        ];
        expect![[r#"
            \01\01\83\a2id\81\a5order\c4\10oooooooooooooooo\a5place\92(\02\a6listed\81\a5orde
            r\85\abcustomer_id\c4\10aaaaaaaaaaaaaaaa\adrestaurant_id\c4\10rrrrrrrrrrrrrrrr\a5
            state\a6placed\a9placed_atF\a6proofs\91\d9 abababababababababababababababab
            \01\01\82\a2id\81\a5order\c4\10oooooooooooooooo\a5sinceF
            \01\01\89\a2id(\a4kind\a5audit\a3day\aa1970-01-01\a4rows\03\a6sealed\82\a4hash\c4
             hhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhh\a5bytesZ\a6tables\91\92\a5audit\82\a4hash\c4 hh
            hhhhhhhhhhhhhhhhhhhhhhhhhhhhhh\a5bytesZ\a6blocks\91\84\a3endZ\a7last_atF\aalast_i
            ndex'\a7picture\d9 abababababababababababababababab\a5chain\92\c4 hhhhhhhhhhhhhhh
            hhhhhhhhhhhhhhhhh\c4 hhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhh\acforgotten_atF
            \01\01\de\00\15\aaaudit_upto\00\aaaudit_hash\c0\afaudit_forgotten\00\abledger_upt
            o\00\a6passed\81\a6ordersF\a9has_stubs\c2\aalast_batch\00\a6moving\82\a5batch(\a5
            block\01\aaforgetting\c0\a4rows\80\a5bytes\00\a7recalls\00\a8moved_at\c0\adchange
            d_index\00\a7catalog\c0\a7request\82\a5index)\a6beforeF\a7problem\c0\a5marks\80\aa
            dated_upto\c0\a8is_dated\c2\aepictures_shown\00
        "#]]
        .assert_eq(&all.concat());
    }
}
