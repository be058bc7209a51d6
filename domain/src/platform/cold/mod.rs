//! Cold storage: old records lie in files outside of the state, and small stubs stay. All of it
//! needs feature level 3.
//!
//! The leader writes a batch of records to files, reads them back, and records the batch. Then it
//! moves one block after the other (`moving.rs`). A command that reads a moved record is rejected
//! with [`Rejection::Cold`](crate::Rejection::Cold). The node then brings the record back
//! (`recall.rs`), and repeats the command.

mod case;
mod command;
mod forget;
mod moving;
pub(crate) mod pictures;
mod progress;
mod recall;

pub use case::{ColdCase, hot_order};
pub(crate) use command::apply_cold;
pub use command::{BlockStep, ColdCommand};
pub use moving::PassWindow;
pub use pictures::{DatePictures, DropPictures, is_picture_needed};
pub use progress::{ColdNote, ColdProgress, MoveRequest, NextBlock};
pub use recall::{ColdUnit, Recall};

use crate::calendar::LocalDate;
use crate::ids::{AccountId, DeliveryId, OrderId, PaperId, PaymentId, RefundId, RestaurantId};
use crate::image::ImageHash;
use crate::ledger::{Holder, Payee};
use crate::order::OrderState;
use crate::paper::PaperKind;
use crate::sealed::Digest;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::fmt::{self, Write as _};

/// Kind of the records in a batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ColdKind {
    /// Private pictures.
    Pictures,
    Audit,
    /// Orders with their payments, deliveries and refunds.
    Orders,
    Papers,
    Ledger,
}

impl ColdKind {
    pub const ALL: [Self; 5] =
        [Self::Pictures, Self::Audit, Self::Orders, Self::Papers, Self::Ledger];

    /// Name in the API and in the catalog.
    pub fn name(self) -> &'static str {
        match self {
            Self::Pictures => "pictures",
            Self::Audit => "audit",
            Self::Orders => "orders",
            Self::Papers => "papers",
            Self::Ledger => "ledger",
        }
    }
}

/// Id of a record that leaves a stub when it moves.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ColdId {
    Order(OrderId),
    Payment(PaymentId),
    Delivery(DeliveryId),
    Refund(RefundId),
    Paper(PaperId),
}

impl fmt::Display for ColdId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Order(id) => id.fmt(f),
            Self::Payment(id) => id.fmt(f),
            Self::Delivery(id) => id.fmt(f),
            Self::Refund(id) => id.fmt(f),
            Self::Paper(id) => id.fmt(f),
        }
    }
}

/// Id of a batch, and the number of a block in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct BlockPlace(pub u64, pub u32);

/// Remainder of a moved record. Without it, a repeated order would be charged again.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ColdStub {
    pub id: ColdId,
    pub place: BlockPlace,
    /// `None` for records that are in no list.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub listed: Option<ListedStub>,
}

/// Facts that keep a moved record in its lists.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ListedStub {
    Order {
        customer_id: AccountId,
        restaurant_id: RestaurantId,
        state: OrderState,
        placed_at: Timestamp,
        /// Photo and signature of the delivery, which an erasure deletes.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        proofs: Vec<ImageHash>,
        /// True if the order ended before its restaurant got it.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        is_withheld: bool,
    },
    Paper {
        kind: PaperKind,
        issued_at: Timestamp,
        payee: Option<Payee>,
    },
}

/// An order or paper that is older than the moved ones and still in the state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ColdWaiting {
    pub id: ColdId,
    /// Time at which it was recalled. 0 if it was left behind because it was not settled.
    pub since: Timestamp,
}

/// Records of one kind and one day that were written to files together.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ColdBatch {
    /// Log index at which the batch began. The files have all changes up to it.
    pub id: u64,
    pub kind: ColdKind,
    /// Day of the records in the city's time zone.
    pub day: LocalDate,
    /// Number of records.
    pub rows: u64,
    /// The encrypted file with the exact records.
    pub sealed: ColdFile,
    /// Open tables, each with its name.
    pub tables: Vec<(String, ColdFile)>,
    /// Parts of the sealed file, in its order. Empty once the batch is forgotten.
    pub blocks: Vec<ColdBlock>,
    /// For the audit chain: `prev` of the first entry, and the hash of the last.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub chain: Option<(Digest, Digest)>,
    /// Time since which only backups can need the files.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub forgotten_at: Option<Timestamp>,
}

/// A file in cold storage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ColdFile {
    /// SHA-256 of the content.
    pub hash: Digest,
    pub bytes: u64,
}

/// Part of a sealed file that is read at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ColdBlock {
    /// Offset after the block's last byte.
    pub end: u64,
    /// Time of the newest record.
    pub last_at: Timestamp,
    /// Log index of the last entry of the audit chain or the ledger. Otherwise 0.
    pub last_index: u64,
    /// The block's only picture, in a batch of pictures.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub picture: Option<ImageHash>,
}

/// Holder or order whose ledger entries are listed together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LedgerOwner {
    Holder(Holder),
    Order(OrderId),
}

impl ColdFile {
    fn hex(&self) -> String {
        self.hash.0.iter().fold(String::new(), |mut text, byte| {
            let _ = write!(text, "{byte:02x}");
            text
        })
    }

    /// Path of this file as a part of an open table.
    pub fn table_path(&self, table: &str, day: LocalDate) -> String {
        format!("tables/{table}/day={day}/{}.parquet", self.hex())
    }
}

impl ColdBatch {
    /// Path of the sealed file in cold storage.
    pub fn sealed_path(&self) -> String {
        let folder = if self.kind == ColdKind::Pictures { "pictures" } else { "sealed" };
        format!("{folder}/{}", self.sealed.hex())
    }

    /// All files with their paths, the sealed one first.
    pub fn files(&self) -> impl Iterator<Item = (String, ColdFile)> {
        let tables =
            self.tables.iter().map(|(name, file)| (file.table_path(name, self.day), *file));
        [(self.sealed_path(), self.sealed)].into_iter().chain(tables)
    }

    /// Size of all files.
    pub fn bytes(&self) -> u64 {
        self.sealed.bytes + self.tables.iter().map(|(_, file)| file.bytes).sum::<u64>()
    }

    /// Time of the newest record.
    pub fn last_at(&self) -> Timestamp {
        self.blocks.iter().map(|block| block.last_at).max().unwrap_or_default()
    }

    /// Returns a block by its number.
    pub fn block(&self, number: u32) -> Option<&ColdBlock> {
        self.blocks.get(number as usize)
    }

    /// Returns the range of a block in the sealed file.
    pub fn range(&self, number: u32) -> Option<std::ops::Range<u64>> {
        let start = number.checked_sub(1).and_then(|before| self.block(before));
        Some(start.map_or(0, |before| before.end)..self.block(number)?.end)
    }
}

/// A rule has read a record that is in cold storage. `apply` turns this into a rejection.
#[derive(Clone, Copy, Debug, thiserror::Error)]
#[error("{0} is in cold storage")]
pub(crate) struct MovedAway(pub(crate) ColdId);

/// Returns the stub of a record. `None` if the record has not moved.
///
/// # Errors
/// If the state cannot be read.
pub fn stub_of(city: &impl View, id: ColdId) -> crate::RecordResult<ColdStub> {
    // The progress is cached, so a city without cold storage pays for no second lookup.
    if city.cold()?.is_some_and(|progress| progress.has_stubs) {
        return city.cold_stub(id);
    }
    Ok(None)
}

/// Fails if a record that the state lacks has moved. The views of `apply` call this, so that no
/// rule can take a moved record for a missing one.
///
/// # Errors
/// If the record has moved, or the state cannot be read.
pub fn require_unmoved(city: &impl View, id: ColdId) -> Result<(), Unreadable> {
    stub_of(city, id)?.map_or(Ok(()), |_| Err(Unreadable(Box::new(MovedAway(id)))))
}

/// Gives the [`ColdId`] for the name of a read in [`records!`](crate::records) and its key. `None`
/// for kinds that leave no stub.
#[macro_export]
macro_rules! cold_id {
    (order, $key:expr) => {
        Some($crate::cold::ColdId::Order($key))
    };
    (payment, $key:expr) => {
        Some($crate::cold::ColdId::Payment($key))
    };
    (delivery, $key:expr) => {
        Some($crate::cold::ColdId::Delivery($key))
    };
    (refund, $key:expr) => {
        Some($crate::cold::ColdId::Refund($key))
    };
    (paper, $key:expr) => {
        Some($crate::cold::ColdId::Paper($key))
    };
    ($other:ident, $key:expr) => {
        None::<$crate::cold::ColdId>
    };
}
