//! Reads for request handlers and for the leader's tasks. Each request uses one consistent view.

use crate::books::HolderGroup;
use crate::cold::ColdBlocks;
use crate::column::Column;
use crate::committed::CommittedState;
use crate::engine::{DatabaseSnapshot, DecryptedRows};
use crate::error::Error;
use crate::orders;
use crate::record::{self, ACCOUNTS, COURIERS, RESTAURANTS, Record};
use crate::row::RowKey;
use crate::view::account_id;
use domain::order::OrderState;
use domain::records::*;
use domain::{OrderOwner, RecordResult, Rule, Unreadable, View};
use std::sync::Arc;

/// The largest number of records in a page.
pub const PAGE: usize = 200;

/// Consistent view of the city at one moment. Cheap to create. Take one for each request, after any
/// read barrier, and drop it with the request: it keeps old files on disk, and after a snapshot
/// from the leader a whole directory.
#[derive(Debug)]
pub struct CityView {
    pub(crate) committed: Arc<CommittedState>,
    /// `None` if the view is only [recent](Self::recent).
    pub(crate) cold: Option<Arc<ColdBlocks>>,
}

/// Position after a page of orders. They are ordered by time, newest first, then by id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OrderCursor {
    /// Time at which the last order on the page was placed.
    pub placed_at: Timestamp,
    /// Id of the last order on the page.
    pub id: OrderId,
}

/// Position of a record in a list that is ordered newest first.
#[derive(Clone, Copy, Debug)]
pub struct ListPosition {
    pub at: Timestamp,
    pub id: [u8; 16],
}

/// A page of orders, newest first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OrderPage {
    /// Orders on this page, newest first.
    pub orders: Vec<Arc<Order>>,
    /// Cursor for the next page. `None` at the end.
    pub next: Option<OrderCursor>,
}

/// The current menu of a restaurant, with its dishes and options.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MenuGraph {
    /// Categories and version of the menu.
    pub menu: Arc<Menu>,
    /// All dishes on the menu, ordered by id.
    pub dishes: Vec<Arc<Dish>>,
    /// All option groups on the menu, ordered by id.
    pub option_groups: Vec<Arc<OptionGroup>>,
}

/// Current deliveries of a courier.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assignments {
    /// Deliveries that the courier has accepted.
    pub carrying: Vec<Arc<Delivery>>,
    /// Delivery that the courier is being offered.
    pub offered: Option<Arc<Delivery>>,
}

impl CityView {
    /// Whether the city has reached the feature level of this rule.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn has_rule(&self, rule: Rule) -> Result<bool, Error> {
        Ok(self.level()?.is_some_and(|raised| raised.level.has(rule)))
    }

    pub(crate) fn moment(&self) -> &DatabaseSnapshot<'_> {
        self.committed.moment()
    }

    /// Returns a record from the state, or else from cold storage.
    pub(crate) fn record<T: Record>(&self, key: T::Key) -> Result<Option<Arc<T>>, Error> {
        match self.hot_record(key)? {
            None => Ok(T::moved(self, key)?.map(Arc::new)),
            found => Ok(found),
        }
    }

    pub(crate) fn hot_record<T: Record>(&self, key: T::Key) -> Result<Option<Arc<T>>, Error> {
        let cache = T::shelf(&self.committed.state().hot);
        if let Some(cached) = cache.as_of(key, self.committed.version) {
            return Ok(cached);
        }
        let found = self.moment().read(T::COLUMN, T::row(key).as_ref(), T::of_bytes)?;
        Ok(found.transpose()?.map(Arc::new))
    }

    pub(crate) fn get(&self, column: Column, key: &[u8]) -> Result<Option<Vec<u8>>, Error> {
        self.moment().read(column, key, <[u8]>::to_vec)
    }

    /// Returns the rows of a column from `from` up to but not including `end`. In a column with
    /// prefixes, both must have the same prefix, unless `from` is shorter than a prefix.
    pub(crate) fn rows(
        &self,
        column: Column,
        from: RowKey,
        end: Option<Vec<u8>>,
    ) -> DecryptedRows<'_> {
        self.moment().rows(column, from.as_ref(), end)
    }

    /// Returns the last applied position in the log of this view, in raft's own encoding.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn applied_bytes(&self) -> Result<Option<Vec<u8>>, Error> {
        self.get(Column::Meta, crate::column::meta::POSITION.as_bytes())
    }

    /// Returns all restaurants, ordered by id, to rebuild data that depends on all of them.
    pub fn restaurants(&self) -> impl Iterator<Item = Result<Arc<Restaurant>, Error>> {
        let kind = RowKey::new(RESTAURANTS);
        let rows = self.rows(Column::Menus, kind, kind.behind());
        rows.map(|row| row.and_then(|(_, bytes)| Restaurant::of_bytes(&bytes).map(Arc::new)))
    }

    /// Returns all accounts, ordered by id, to build data at the start that depends on all of them.
    pub fn accounts(&self) -> impl Iterator<Item = Result<Arc<Account>, Error>> {
        let kind = RowKey::new(ACCOUNTS);
        let rows = self.rows(Column::Accounts, kind, kind.behind());
        rows.map(|row| row.and_then(|(_, bytes)| Account::of_bytes(&bytes).map(Arc::new)))
    }

    /// Returns up to [`PAGE`] logins of an account that began in this epoch, ordered by id. A ban,
    /// or logging out everywhere, starts a new epoch.
    ///
    /// # Errors
    /// The database could not be read, or a login is missing.
    pub fn sessions_of(&self, id: AccountId, epoch: u32) -> Result<Vec<Arc<Session>>, Error> {
        let mut found = Vec::new();
        for session_id in self.login_rows(id) {
            let session = self.record::<Session>(session_id?)?;
            found.extend(session.filter(|session| session.epoch == epoch));
            if found.len() == PAGE {
                break;
            }
        }
        Ok(found)
    }

    fn login_rows(&self, id: AccountId) -> impl Iterator<Item = Result<SessionId, Error>> + '_ {
        let list = record::session::of_account(id);
        self.rows(Column::Index, list, list.behind()).map(|row| {
            let (key, _) = row?;
            record::session::session(&key).ok_or_else(|| corrupt_row(&key))
        })
    }

    /// Returns the current menu of a restaurant, with its dishes and options. `None` if it has no
    /// menu.
    ///
    /// # Errors
    /// The database could not be read, or a dish of the menu is missing.
    pub fn menu_graph(&self, id: RestaurantId) -> Result<Option<MenuGraph>, Error> {
        let Some(menu) = self.record::<Menu>(id)? else { return Ok(None) };
        let dishes = menu.dish_ids.iter().map(|dish| (id, *dish));
        let dishes = self.all_of("a dish on a menu", dishes)?;
        let option_groups = menu.option_group_ids.iter().map(|group| (id, *group));
        let option_groups = self.all_of("an option group on a menu", option_groups)?;
        Ok(Some(MenuGraph { menu, dishes, option_groups }))
    }

    pub(crate) fn all_of<T: Record>(
        &self,
        what: &'static str,
        keys: impl Iterator<Item = T::Key>,
    ) -> Result<Vec<Arc<T>>, Error> {
        let missing = |key| Error::Corrupt { what, detail: format!("{key:?} is missing") };
        keys.map(|key| self.record::<T>(key)?.ok_or_else(|| missing(key))).collect()
    }

    /// Returns all couriers, sorted by id.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn all_couriers(&self) -> Result<Vec<Arc<Courier>>, Error> {
        let mut all: Vec<Arc<Courier>> = Vec::new();
        loop {
            let page = self.couriers(all.last().map(|courier| courier.id), crate::PAGE)?;
            let is_last = page.len() < crate::PAGE;
            all.extend(page);
            if is_last {
                return Ok(all);
            }
        }
    }

    /// Returns up to `limit` couriers (at most [`PAGE`]) after `after`, ordered by id.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn couriers(
        &self,
        after: Option<CourierId>,
        limit: usize,
    ) -> Result<Vec<Arc<Courier>>, Error> {
        let kind = RowKey::new(COURIERS);
        let from = match after {
            Some(id) => Courier::row(id).byte(0),
            None => kind,
        };
        self.rows(Column::Accounts, from, kind.behind())
            .take(limit.clamp(1, PAGE))
            .map(|row| row.and_then(|(_, bytes)| Courier::of_bytes(&bytes).map(Arc::new)))
            .collect()
    }

    /// Returns the current deliveries of a courier. `None` if there is no such courier.
    ///
    /// # Errors
    /// The database could not be read, or a delivery is missing.
    pub fn assignments(&self, id: CourierId) -> Result<Option<Assignments>, Error> {
        let Some(courier) = self.record::<Courier>(id)? else { return Ok(None) };
        let carrying =
            self.all_of("a delivery that a courier holds", courier.carrying.iter().copied())?;
        let mut offered =
            self.all_of("a delivery that a courier is offered", courier.offered.into_iter())?;
        Ok(Some(Assignments { carrying, offered: offered.pop() }))
    }

    /// Returns a restaurant's orders in these states (all if empty), newest first, after the cursor
    /// `before`. Returns at most [`PAGE`].
    ///
    /// # Errors
    /// The database could not be read.
    pub fn orders_of_restaurant(
        &self,
        id: RestaurantId,
        states: &[OrderState],
        before: Option<OrderCursor>,
        limit: usize,
    ) -> Result<OrderPage, Error> {
        let lists = or_all(states).iter().map(|state| record::order::of_restaurant(id, *state));
        self.order_page(lists, before, limit)
    }

    /// Returns the orders whose end a restaurant has not confirmed, newest first, after the cursor
    /// `before`. Returns at most [`PAGE`].
    ///
    /// # Errors
    /// The database could not be read.
    pub fn unseen_ends(
        &self,
        id: RestaurantId,
        before: Option<OrderCursor>,
        limit: usize,
    ) -> Result<OrderPage, Error> {
        self.order_page([record::order::end_unseen(id)].into_iter(), before, limit)
    }

    /// Returns the ended orders that still have messages, or only those with an unanswered one.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn ended_with_messages(&self, only_open: bool) -> Result<Vec<Arc<Order>>, Error> {
        use record::order::{KEPT_MESSAGES, OPEN_QUESTION, tagged};
        let tag = if only_open { OPEN_QUESTION } else { KEPT_MESSAGES };
        let (mut found, mut before) = (Vec::new(), None);
        loop {
            let page = self.order_page([tagged(tag)].into_iter(), before, PAGE)?;
            found.extend(page.orders);
            before = page.next;
            if before.is_none() {
                return Ok(found);
            }
        }
    }

    /// Returns a customer's orders, newest first, after the cursor `before`. Returns at most
    /// [`PAGE`].
    ///
    /// # Errors
    /// The database could not be read.
    pub fn orders_of_customer(
        &self,
        id: AccountId,
        before: Option<OrderCursor>,
        limit: usize,
    ) -> Result<OrderPage, Error> {
        self.order_page([record::order::of_customer(id)].into_iter(), before, limit)
    }

    /// Returns the city's orders in these states (all if empty), newest first, after the cursor
    /// `before`. Returns at most [`PAGE`].
    ///
    /// # Errors
    /// The database could not be read.
    pub fn orders(
        &self,
        states: &[OrderState],
        before: Option<OrderCursor>,
        limit: usize,
    ) -> Result<OrderPage, Error> {
        let lists = or_all(states).iter().map(|state| record::order::of_city(*state));
        self.order_page(lists, before, limit)
    }

    /// Merges lists that are each ordered newest first. Returns a page of positions after `before`,
    /// and the position after which the next page begins. Only reads keys.
    pub(crate) fn newest_first(
        &self,
        lists: impl Iterator<Item = RowKey>,
        before: Option<ListPosition>,
        limit: usize,
    ) -> Result<(Vec<ListPosition>, Option<ListPosition>), Error> {
        let limit = limit.clamp(1, PAGE);
        let mut found = Vec::new();
        for list in lists {
            let from = match before {
                Some(ListPosition { at, id }) => list.time_backwards(at).bytes(&id).byte(0),
                None => list,
            };
            // Reads one more than requested, to know whether there is a next page.
            for row in self.rows(Column::Index, from, list.behind()).take(limit + 1) {
                let (key, _) = row?;
                let (at, id) = record::tail(&key).ok_or_else(|| corrupt_row(&key))?;
                found.push(ListPosition { at, id });
            }
        }
        found.sort_unstable_by(|one, other| other.at.cmp(&one.at).then(one.id.cmp(&other.id)));
        let more = found.len() > limit;
        found.truncate(limit);
        let next = found.last().copied().filter(|_| more);
        Ok((found, next))
    }
}

pub(crate) fn or_all(states: &[OrderState]) -> &[OrderState] {
    if states.is_empty() { &OrderState::ALL } else { states }
}

pub(crate) fn corrupt_row(key: &[u8]) -> Error {
    Error::Corrupt { what: "an index key", detail: format!("{key:02x?}") }
}

macro_rules! lookups {
    ($($(#[$doc:meta])* $field:ident: $name:ident($($arg:ident: $of:ty),*) -> $kind:ty = $key:expr,
        $write:tt;)*) => {
        $($(#[$doc])* pub fn $name(&self, $($arg: $of),*) -> Result<Option<Arc<$kind>>, Error> {
            self.record::<$kind>($key)
        })*
    };
}

/// Reads of single records.
///
/// They fail only if the database could not be read.
impl CityView {
    domain::records!(lookups);

    /// Returns the account with this login.
    pub fn account_by_login(&self, login: Digest) -> Result<Option<Arc<Account>>, Error> {
        match self.get(Column::Accounts, record::login_row(login).as_ref())? {
            Some(id) => self.record::<Account>(account_id(&id)?),
            None => Ok(None),
        }
    }

    /// Returns up to a page of the accounts that are set aside and had this login.
    pub fn set_aside_accounts(&self, login: Digest) -> Result<Vec<Arc<Account>>, Error> {
        self.listed_accounts(record::account::losers_of(login)).take(PAGE).collect()
    }

    /// Returns the accounts of couriers and of restaurants' staff that are set aside.
    pub fn locked_out_partners(&self) -> impl Iterator<Item = Result<Arc<Account>, Error>> {
        self.listed_accounts(record::account::locked_out())
    }

    fn listed_accounts(&self, list: RowKey) -> impl Iterator<Item = Result<Arc<Account>, Error>> {
        self.rows(Column::Index, list, list.behind()).map(|row| {
            let (key, _) = row?;
            let id = record::account::person(&key).ok_or_else(|| corrupt_row(&key))?;
            self.record::<Account>(id)?.ok_or_else(|| corrupt_row(&key))
        })
    }
}

macro_rules! reads {
    ($($(#[$doc:meta])* $field:ident: $name:ident($($arg:ident: $of:ty),*) -> $kind:ty = $key:expr,
        $write:tt;)*) => {
        $(fn $name(&self, $($arg: $of),*) -> RecordResult<$kind> {
            Ok(self.record::<$kind>($key)?)
        })*
    };
}

/// Lets handlers use functions of the domain, for example to calculate a price.
impl View for CityView {
    domain::records!(reads);

    fn account_by_login(&self, login: Digest) -> Result<Option<AccountId>, Unreadable> {
        let found = self.get(Column::Accounts, record::login_row(login).as_ref())?;
        Ok(found.map(|id| account_id(&id)).transpose()?)
    }

    fn newest_orders(&self, of: OrderOwner, most: usize) -> Result<Vec<OrderId>, Unreadable> {
        let rows = |from: RowKey, end| self.rows(Column::Index, from, end);
        let found = orders::newest(of, most, rows)?;
        Ok(found.into_iter().map(|(_, id)| id).collect())
    }

    fn logins_of(&self, id: AccountId, most: usize) -> Result<Vec<SessionId>, Unreadable> {
        let rows = self.login_rows(id).take(most);
        Ok(rows.collect::<Result<Vec<_>, Error>>()?)
    }

    fn claims_by(&self, customer: AccountId) -> Result<Vec<ClaimId>, Unreadable> {
        let list = record::claim::of_customer(customer);
        record::claim::ids(self.rows(Column::Index, list, list.behind()))
    }

    fn funds_of(&self, holder: Holder) -> Result<Vec<OrderId>, Unreadable> {
        let (list, mut found) = (record::funds::of_holder(holder), Vec::new());
        for row in self.rows(Column::Index, list, list.behind()) {
            let (key, _) = row?;
            found.push(record::funds::order(&key).ok_or_else(|| corrupt_row(&key))?);
        }
        Ok(found)
    }

    fn payees_with_rows(&self) -> Result<Vec<Holder>, Unreadable> {
        let mut found = Vec::new();
        for balance in HolderGroup::PAYEES.into_iter().flat_map(|it| self.balances_of(it, None)) {
            let balance = balance?;
            found.extend((!balance.uncollected.is_empty()).then_some(balance.holder));
        }
        Ok(found)
    }

    fn feed_trimmed(&self) -> Result<u64, Unreadable> {
        Ok(self.feed_oldest()?.index)
    }
}
