//! Reads of money records: ledger pages, balances, open requests to the gateway, payouts and
//! differences.

use crate::column::{Column, KeyKind};
use crate::error::Error;
use crate::query::{CityView, PAGE, corrupt_row};
use crate::record::{Record, balance, difference, ledger, payout, work};
use crate::row::RowKey;
use domain::cold::LedgerOwner;
use domain::ids::{OrderId, PayoutId};
use domain::ledger::{Balance, Holder, LedgerEntry, Payout};
use domain::payment::{Difference, Payment, Work, WorkId};
use domain::sealed::Digest;
use domain::time::Timestamp;
use std::sync::Arc;

/// Position of an entry in the ledger: the index of the log entry, and the number in it.
pub type LedgerPlace = (u64, u32);

/// A request to the payment gateway without an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnsettledWork {
    /// Id of the request.
    pub work_id: WorkId,
    /// Operation that the payment gateway is asked to perform.
    pub work: Work,
    /// The payment that the request belongs to.
    pub payment: Arc<Payment>,
}

impl CityView {
    /// Returns up to `limit` requests (at most [`PAGE`]) that the gateway has not answered, oldest
    /// first.
    ///
    /// # Errors
    /// The database could not be read, or a payment is missing.
    pub fn unsettled(&self, limit: usize) -> Result<Vec<UnsettledWork>, Error> {
        let kind = RowKey::new(KeyKind::Work);
        let rows = self.rows(Column::Queues, kind, kind.behind()).take(limit.clamp(1, PAGE));
        let mut open = Vec::new();
        for row in rows {
            let (key, value) = row?;
            let work_id = work::id_of(&key).ok_or_else(|| corrupt_row(&key))?;
            let work = Work::of_bytes(&value)?;
            let payment = self.payment(work.payment_id())?.ok_or_else(|| {
                let detail = format!("{} is missing", work.payment_id());
                Error::Corrupt { what: "a payment that is being asked about", detail }
            })?;
            open.push(UnsettledWork { work_id, work, payment });
        }
        Ok(open)
    }

    /// Returns up to `limit` ledger entries (at most [`PAGE`]) after `after`, oldest first.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn ledger(
        &self,
        after: Option<LedgerPlace>,
        limit: usize,
    ) -> Result<Vec<Arc<LedgerEntry>>, Error> {
        let limit = limit.clamp(1, PAGE);
        let mut found = self.cold_ledger(after, limit)?;
        if found.len() < limit {
            let after = after.unwrap_or_default().max((self.ledger_moved()?, u32::MAX));
            let from = LedgerEntry::row(after).byte(0);
            found.extend(self.decoded(from, ledger::all(), limit - found.len())?);
        }
        Ok(found)
    }

    /// Returns up to `limit` ledger entries (at most [`PAGE`]) of this holder, from a time on and
    /// after `after`, oldest first.
    ///
    /// # Errors
    /// The database could not be read, or an entry is missing.
    pub fn ledger_of(
        &self,
        holder: Holder,
        since: Timestamp,
        after: Option<&LedgerEntry>,
        limit: usize,
    ) -> Result<Vec<Arc<LedgerEntry>>, Error> {
        let list = ledger::of_holder(holder);
        let from = match after {
            Some(LedgerEntry { at, index, number, .. }) => {
                ledger::of_holder_at(holder, *at, *index, *number).byte(0)
            }
            None => list.time(since),
        };
        let (limit, after) = (limit.clamp(1, PAGE), after.map(|it| (it.index, it.number)));
        let mut found = self.cold_ledger_of(LedgerOwner::Holder(holder), (since, after), limit)?;
        if found.len() < limit {
            found.extend(self.entries(from, list, limit - found.len())?);
        }
        Ok(found)
    }

    /// Returns the ledger entries of an order, oldest first. Returns at most [`PAGE`].
    ///
    /// # Errors
    /// The database could not be read, or an entry is missing.
    pub fn ledger_of_order(&self, id: OrderId) -> Result<Vec<Arc<LedgerEntry>>, Error> {
        let all = (Timestamp(i64::MIN), None);
        let mut found = self.cold_ledger_of(LedgerOwner::Order(id), all, PAGE)?;
        found.extend(self.entries(ledger::of_order(id), ledger::of_order(id), PAGE)?);
        found.truncate(PAGE);
        Ok(found)
    }

    /// Returns one ledger entry. `None` if there is none at that position.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn ledger_entry(&self, place: LedgerPlace) -> Result<Option<Arc<LedgerEntry>>, Error> {
        match self.record::<LedgerEntry>(place)? {
            None => Ok(self.cold_ledger_entry(place)?.pop()),
            found => Ok(found),
        }
    }

    /// Returns up to `limit` balances (at most [`PAGE`]) after `after`, ordered by holder.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn balances(
        &self,
        after: Option<Holder>,
        limit: usize,
    ) -> Result<Vec<Arc<Balance>>, Error> {
        let from = after.map_or(balance::all(), |after| Balance::row(after).byte(0));
        self.decoded(from, balance::all(), limit)
    }

    /// Returns up to `limit` payouts (at most [`PAGE`]) after `after`, ordered by id.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn payouts(
        &self,
        after: Option<PayoutId>,
        limit: usize,
    ) -> Result<Vec<Arc<Payout>>, Error> {
        let from = after.map_or(payout::all(), |after| Payout::row(after).byte(0));
        self.decoded(from, payout::all(), limit)
    }

    /// Returns up to `limit` differences (at most [`PAGE`]) after `after`, ordered by key.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn differences(
        &self,
        after: Option<Digest>,
        limit: usize,
    ) -> Result<Vec<Arc<Difference>>, Error> {
        let from = after.map_or(difference::all(), |after| Difference::row(after).byte(0));
        self.decoded(from, difference::all(), limit)
    }

    /// Returns up to 100 differences that no operator has settled.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn open_differences(&self) -> Result<Vec<Arc<Difference>>, Error> {
        const MOST: usize = 100;
        let (mut open, mut after) = (Vec::new(), None);
        while open.len() < MOST {
            let page = self.differences(after, MOST - open.len())?;
            let Some(last) = page.last() else { break };
            after = Some(last.key);
            open.extend(page.into_iter().filter(|it| it.remedy.is_none()));
        }
        Ok(open)
    }

    /// Decodes records of one kind, starting at a key.
    fn decoded<T: Record>(
        &self,
        from: RowKey,
        kind: RowKey,
        limit: usize,
    ) -> Result<Vec<Arc<T>>, Error> {
        self.rows(T::COLUMN, from, kind.behind())
            .take(limit.clamp(1, PAGE))
            .map(|row| row.and_then(|(_, bytes)| T::of_bytes(&bytes).map(Arc::new)))
            .collect()
    }

    /// Reads a range of an index of the ledger, and returns the ledger entries to which its keys
    /// refer.
    fn entries(
        &self,
        from: RowKey,
        list: RowKey,
        limit: usize,
    ) -> Result<Vec<Arc<LedgerEntry>>, Error> {
        let mut places = Vec::new();
        for row in self.rows(Column::Index, from, list.behind()).take(limit.clamp(1, PAGE)) {
            let (key, _) = row?;
            places.push(ledger::entry_of(&key).ok_or_else(|| corrupt_row(&key))?);
        }
        self.all_of("an entry of the ledger", places.into_iter())
    }
}
