//! View of the current batch on top of the database. Each log entry sees the changes of the earlier
//! ones, although nothing is written until the batch is committed.

use crate::books::HolderGroup;
use crate::column::Column;
use crate::commit::Batch;
use crate::decided::Decided;
use crate::error::Error;
use crate::orders;
use crate::query::corrupt_row;
use crate::record::{self, Record};
use crate::row::RowKey;
use crate::state::State;
use domain::records::*;
use domain::{OrderOwner, RecordResult, Unreadable, View};
use quick_cache::DefaultHashBuilder;
use std::cell::RefCell;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::collections::HashMap;
use std::sync::Arc;

/// Records of one kind that this batch has read or changed.
#[derive(Debug)]
pub(crate) struct BatchRecords<T: Record> {
    seen: RefCell<HashMap<T::Key, BatchRecord<T>, DefaultHashBuilder>>,
}

#[derive(Debug)]
pub(crate) struct BatchRecord<T> {
    /// The record as it was before this batch. Not read if the kind has no index keys and the
    /// record is only written.
    pub(crate) before: Option<Arc<T>>,
    /// The record after all log entries that this batch contains so far.
    pub(crate) now: Option<Arc<T>>,
    /// Number of the record's last write in [`Decided`]. 0 if it is unchanged.
    pub(crate) write: usize,
    changed: bool,
}

impl<T: Record> Default for BatchRecords<T> {
    fn default() -> Self {
        Self { seen: RefCell::default() }
    }
}

impl<T: Record> BatchRecords<T> {
    pub(crate) fn get(&self, state: &State, key: T::Key) -> Result<Option<Arc<T>>, Error> {
        if let Some(seen) = self.seen.borrow().get(&key) {
            return Ok(seen.now.clone());
        }
        let found = state.load::<T>(key)?;
        let seen =
            BatchRecord { before: found.clone(), now: found.clone(), write: 0, changed: false };
        self.seen.borrow_mut().insert(key, seen);
        Ok(found)
    }

    /// Stores or removes a record. Returns the previous one if the kind has index keys.
    pub(crate) fn put(
        &mut self,
        state: &State,
        decided: &mut Decided,
        key: T::Key,
        now: Option<Arc<T>>,
    ) -> Result<Option<Arc<T>>, Error> {
        let write = decided.record(key, now.clone());
        let all = self.seen.get_mut();
        if let Some(seen) = all.get_mut(&key) {
            (seen.changed, seen.write) = (true, write);
            return Ok(std::mem::replace(&mut seen.now, now));
        }
        let before = if T::INDEXED { state.load::<T>(key)? } else { None };
        all.insert(key, BatchRecord { before: before.clone(), now, write, changed: true });
        Ok(before)
    }

    /// Returns the current version of each record that this batch has changed and `wanted` accepts.
    pub(crate) fn newest(&self, wanted: impl Fn(&T) -> bool) -> Vec<Arc<T>> {
        let all = self.seen.borrow();
        let changed = all.values().filter(|seen| seen.changed);
        let now = changed.filter_map(|seen| seen.now.clone());
        now.filter(|record| wanted(record)).collect()
    }

    /// Returns what `part` takes from each stored record that this batch has deleted.
    pub(crate) fn removed<P>(&self, part: impl Fn(&T) -> Option<P>) -> Vec<P> {
        let all = self.seen.borrow();
        let removed = all.values().filter(|seen| seen.now.is_none());
        removed.filter_map(|seen| part(seen.before.as_deref()?)).collect()
    }

    /// Returns true if this batch has read or written the record, and it exists.
    pub(crate) fn has(&self, key: T::Key) -> bool {
        self.seen.borrow().get(&key).is_some_and(|seen| seen.now.is_some())
    }

    pub(crate) fn changed(&mut self) -> impl Iterator<Item = (T::Key, &BatchRecord<T>)> {
        let all = self.seen.get_mut().iter();
        all.filter(|(_, seen)| seen.changed).map(|(key, seen)| (*key, seen))
    }
}

macro_rules! overlay {
    ($($(#[$doc:meta])* $field:ident: $name:ident($($arg:ident: $of:ty),*) -> $kind:ty = $key:expr,
        $write:tt;)*) => {
        /// Records of all kinds that this batch has read or changed.
        #[derive(Debug, Default)]
        pub(crate) struct Overlay {
            $(pub(crate) $field: BatchRecords<$kind>,)*
            pub(crate) ledger: BatchRecords<LedgerEntry>,
            /// Logins that this batch has changed, with their accounts.
            pub(crate) logins: HashMap<Digest, Option<AccountId>>,
        }

        impl Overlay {
            /// Calls the visitor for each kind.
            pub(crate) fn visit<V: Visit>(&mut self, visitor: &mut V) -> Result<(), Error> {
                $(visitor.kind(&mut self.$field)?;)*
                visitor.kind(&mut self.ledger)
            }
        }
    };
}

domain::records!(overlay);

/// An operation for every kind of record.
pub(crate) trait Visit {
    fn kind<T: Record>(&mut self, kept: &mut BatchRecords<T>) -> Result<(), Error>;
}

macro_rules! reads {
    ($($(#[$doc:meta])* $field:ident: $name:ident($($arg:ident: $of:ty),*) -> $kind:ty = $key:expr,
        $write:tt;)*) => {
        $(fn $name(&self, $($arg: $of),*) -> RecordResult<$kind> {
            let found = self.overlay.$field.get(&self.state, $key)?;
            if let Some(id) = domain::cold_id!($name, $key).filter(|_| found.is_none()) {
                domain::cold::require_unmoved(self, id)?;
            }
            Ok(found)
        })*
    };
}

impl View for Batch {
    domain::records!(reads);

    fn account_by_login(&self, login: Digest) -> Result<Option<AccountId>, Unreadable> {
        if let Some(changed) = self.overlay.logins.get(&login) {
            return Ok(*changed);
        }
        let found = self.state.get(Column::Accounts, record::login_row(login))?;
        Ok(found.map(|id| account_id(&id)).transpose()?)
    }

    fn logins_of(&self, id: AccountId, most: usize) -> Result<Vec<SessionId>, Unreadable> {
        let list = record::session::of_account(id);
        let moment = self.state.database().moment();
        let mut found = Vec::new();
        for row in moment.rows(Column::Index, list.as_ref(), list.behind()).take(most) {
            let (key, _) = row?;
            found.push(record::session::session(&key).ok_or_else(|| corrupt_row(&key))?);
        }
        let of_batch = self.overlay.sessions.newest(|session| session.account_id == id);
        found.extend(of_batch.into_iter().map(|session| session.id));
        found.sort_unstable();
        found.dedup();
        found.truncate(most);
        Ok(found)
    }

    fn claims_by(&self, customer: AccountId) -> Result<Vec<ClaimId>, Unreadable> {
        let list = record::claim::of_customer(customer);
        let moment = self.state.database().moment();
        let mut found =
            record::claim::ids(moment.rows(Column::Index, list.as_ref(), list.behind()))?;
        let of_batch = self.overlay.claims.newest(|claim| claim.customer_id == customer);
        found.extend(of_batch.iter().map(|claim| claim.id));
        Ok(found)
    }

    fn funds_of(&self, holder: Holder) -> Result<Vec<OrderId>, Unreadable> {
        let (list, moment) = (record::funds::of_holder(holder), self.state.database().moment());
        let of_batch = self.overlay.funds.newest(|funds| funds.holders().any(|it| it == holder));
        let mut found = Vec::from_iter(of_batch.iter().map(|funds| funds.order_id));
        for row in moment.rows(Column::Index, list.as_ref(), list.behind()) {
            let (key, _) = row?;
            found.push(record::funds::order(&key).ok_or_else(|| corrupt_row(&key))?);
        }
        Ok(found)
    }

    fn payees_with_rows(&self) -> Result<Vec<Holder>, Unreadable> {
        let (mut all, moment) = (BTreeMap::new(), self.state.database().moment());
        for (first, last) in HolderGroup::PAYEES.into_iter().flat_map(HolderGroup::ranges) {
            let (from, end) = (Balance::row(first), Balance::row(last).behind());
            for row in moment.rows(Balance::COLUMN, from.as_ref(), end) {
                let balance = Balance::of_bytes(&row?.1)?;
                all.insert(balance.holder, balance.uncollected.len());
            }
        }
        let of_batch = self.overlay.balances.newest(|_| true);
        all.extend(of_batch.iter().map(|it| (it.holder, it.uncollected.len())));
        Ok(all.into_iter().filter(|(_, rows)| *rows > 0).map(|(holder, _)| holder).collect())
    }

    /// Returns the newest orders of a customer or restaurant, from the stored index and from this
    /// batch.
    fn newest_orders(&self, of: OrderOwner, most: usize) -> Result<Vec<OrderId>, Unreadable> {
        let moment = self.state.database().moment();
        let rows = |from: RowKey, end| moment.rows(Column::Index, from.as_ref(), end);
        // Orders that this batch has forgotten are still in the stored index.
        let Overlay { orders: hot, cold_stubs: cold, .. } = &self.overlay;
        let mut forgotten = cold.removed(|stub| of.place_of(stub));
        forgotten.extend(hot.removed(|order| of.has(order).then_some((order.placed_at, order.id))));
        let is_gone =
            |(_, id): &(Timestamp, OrderId)| !hot.has(*id) && !cold.has(ColdId::Order(*id));
        let forgotten: Vec<_> = forgotten.into_iter().filter(is_gone).collect();
        let mut found = orders::newest(of, most + forgotten.len(), rows)?;
        found.retain(|(Reverse(at), id)| !forgotten.contains(&(*at, *id)));
        let moved = cold.newest(|_| true);
        found.extend(moved.iter().filter_map(|it| of.place_of(it)).map(|it| (Reverse(it.0), it.1)));
        let of_batch = self.overlay.orders.newest(|order| of.has(order));
        found.extend(of_batch.into_iter().map(|order| (Reverse(order.placed_at), order.id)));
        found.sort_unstable();
        found.dedup();
        found.truncate(most);
        Ok(found.into_iter().map(|(_, id)| id).collect())
    }

    fn feed_trimmed(&self) -> Result<u64, Unreadable> {
        Ok(self.trimmed()?)
    }
}

/// Decodes the account id that is stored for a login.
pub(crate) fn account_id(bytes: &[u8]) -> Result<AccountId, Error> {
    bytes.try_into().map(AccountId).map_err(|_| Error::Corrupt {
        what: "the account of a login",
        detail: format!("{} bytes", bytes.len()),
    })
}
