//! Content of a block in cold storage: records in the same encoding as in the state, each after
//! the number of its kind and its length. An order's other records follow the order.

use crate::codec;
use crate::error::Error;
use crate::record::{Record, audit};
use crate::row::KeyReader;
use domain::audit::AuditEntry;
use domain::cold::{BlockStep, ColdCase, ColdId, LedgerOwner, NextBlock};
use domain::records::*;
use serde::Serialize;

/// Numbers of the kinds of records. They must never change.
const ORDER: u8 = 1;
const PAYMENT: u8 = 2;
const DELIVERY: u8 = 3;
const REFUND: u8 = 4;
const PAPER: u8 = 5;
const LEDGER: u8 = 6;
const AUDIT: u8 = 7;
const PICTURE: u8 = 8;

/// Records of one block. Only those of the batch's kind are not empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ColdRows {
    pub cases: Vec<ColdCase>,
    pub papers: Vec<Paper>,
    pub ledger: Vec<LedgerEntry>,
    pub audit: Vec<AuditEntry>,
    pub pictures: Vec<Image>,
}

fn corrupt(detail: String) -> Error {
    Error::Corrupt { what: "a block of cold storage", detail }
}

fn add(bytes: &mut Vec<u8>, kind: u8, schema: u8, value: &impl Serialize) -> Result<(), Error> {
    bytes.extend_from_slice(&[kind, 0, 0, 0, 0]);
    let start = bytes.len();
    codec::append(value, schema, bytes)?;
    let length = u32::try_from(bytes.len() - start).expect("a record is far below 4 GiB");
    bytes[start - 4..start].copy_from_slice(&length.to_be_bytes());
    Ok(())
}

fn add_all<T: Record>(bytes: &mut Vec<u8>, kind: u8, records: &[T]) -> Result<(), Error> {
    records.iter().try_for_each(|record| add(bytes, kind, T::SCHEMA, record))
}

impl ColdRows {
    /// Encodes the records.
    ///
    /// # Errors
    /// If a record cannot be encoded, which is a bug.
    pub fn encode(&self) -> Result<Vec<u8>, Error> {
        let mut bytes = Vec::new();
        for case in &self.cases {
            add(&mut bytes, ORDER, Order::SCHEMA, &case.order)?;
            add_all(&mut bytes, PAYMENT, &case.payments)?;
            add_all(&mut bytes, DELIVERY, case.delivery.as_slice())?;
            add_all(&mut bytes, REFUND, &case.refunds)?;
        }
        add_all(&mut bytes, PAPER, &self.papers)?;
        add_all(&mut bytes, LEDGER, &self.ledger)?;
        self.audit.iter().try_for_each(|entry| add(&mut bytes, AUDIT, audit::SCHEMA, entry))?;
        add_all(&mut bytes, PICTURE, &self.pictures)?;
        Ok(bytes)
    }

    /// Decodes the records of a block.
    ///
    /// # Errors
    /// `NewerFormat` if a newer release wrote the bytes, `Corrupt` if they are invalid.
    pub fn decode(bytes: &[u8]) -> Result<Self, Error> {
        let (mut rows, mut rest) = (Self::default(), KeyReader(bytes));
        while let Some(kind) = rest.byte() {
            let row = rest.short().and_then(|length| rest.0.split_at_checked(length as usize));
            let (row, after) = row.ok_or_else(|| corrupt("it is cut off".to_owned()))?;
            rest.0 = after;
            match (kind, rows.cases.last_mut()) {
                (ORDER, _) => rows.cases.push(ColdCase {
                    order: Order::of_bytes(row)?,
                    payments: Vec::new(),
                    delivery: None,
                    refunds: Vec::new(),
                }),
                (PAYMENT, Some(case)) => case.payments.push(Payment::of_bytes(row)?),
                (DELIVERY, Some(case)) => case.delivery = Some(Delivery::of_bytes(row)?),
                (REFUND, Some(case)) => case.refunds.push(Refund::of_bytes(row)?),
                (PAPER, _) => rows.papers.push(Paper::of_bytes(row)?),
                (LEDGER, _) => rows.ledger.push(LedgerEntry::of_bytes(row)?),
                (AUDIT, _) => rows.audit.push(codec::decode_up_to(audit::SCHEMA, row)?),
                (PICTURE, _) => rows.pictures.push(Image::of_bytes(row)?),
                _ => return Err(corrupt(format!("it has a record of the unknown kind {kind}"))),
            }
        }
        Ok(rows)
    }

    /// Lists the keys of the records, for the commands that move and forget them.
    pub fn step(&self, at: NextBlock) -> BlockStep {
        let papers = self.papers.iter().map(|paper| ColdId::Paper(paper.id));
        let owners = self.ledger.iter().flat_map(|entry| {
            let holders = entry.postings.iter().map(|it| LedgerOwner::Holder(it.holder));
            holders.chain(entry.order_id.map(LedgerOwner::Order))
        });
        BlockStep {
            at,
            ids: self.cases.iter().flat_map(ColdCase::ids).chain(papers).collect(),
            entries: self.ledger.iter().map(|entry| (entry.index, entry.number)).collect(),
            owners: owners.collect(),
        }
    }

    /// Returns the order that a record belongs to.
    pub(crate) fn case(&self, id: ColdId) -> Result<&ColdCase, Error> {
        let found = self.cases.iter().find(|case| case.ids().any(|it| it == id));
        found.ok_or_else(|| corrupt(format!("{id} is missing")))
    }

    pub(crate) fn paper(&self, id: PaperId) -> Result<&Paper, Error> {
        let found = self.papers.iter().find(|paper| paper.id == id);
        found.ok_or_else(|| corrupt(format!("{id} is missing")))
    }

    pub(super) fn picture(&self, hash: ImageHash) -> Result<&Image, Error> {
        let found = self.pictures.iter().find(|picture| picture.hash == hash);
        found.ok_or_else(|| corrupt(format!("{hash} is missing")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::{samples, shown};
    use proptest::prelude::*;

    fn sample() -> ColdRows {
        let case = ColdCase {
            order: samples::order(),
            payments: vec![samples::payment(), samples::payment()],
            delivery: Some(samples::delivery()),
            refunds: vec![samples::refund()],
        };
        let cases = vec![ColdCase { delivery: None, ..case.clone() }, case];
        ColdRows { cases, pictures: vec![samples::image()], ..ColdRows::default() }
    }

    #[test]
    fn golden_bytes_of_a_block_do_not_change() {
        assert_eq!(ColdRows::decode(&sample().encode().unwrap()).unwrap(), sample());
        let block = ColdRows { pictures: vec![samples::image()], ..ColdRows::default() };
        let bytes = block.encode().unwrap();
        assert_eq!(bytes[5..], codec::encode(&samples::image()));
        expect_test::expect![[r#"
            \08\00\00\00\a1
        "#]]
        .assert_eq(&shown(&bytes[..5]));
    }

    proptest! {
        #[test]
        fn block_that_is_cut_off_never_equals_the_whole(part in 0.0..1.0) {
            let bytes = sample().encode().unwrap();
            let cut = &bytes[..(bytes.len() as f64 * part) as usize];
            prop_assert!(ColdRows::decode(cut).ok() != Some(sample()));
        }
    }
}
