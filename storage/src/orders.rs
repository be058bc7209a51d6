//! Reads of orders through the index: the newest ones of a customer or restaurant, and searches by
//! operators.

use crate::column::Column;
use crate::engine::DecryptedRows;
use crate::error::Error;
use crate::query::{CityView, ListPosition, OrderCursor, OrderPage, PAGE, corrupt_row, or_all};
use crate::record::{order, tail};
use crate::row::RowKey;
use domain::OrderOwner;
use domain::cold::ColdId;
use domain::ids::{AccountId, OrderId, RestaurantId};
use domain::order::{Order, OrderState};
use domain::time::Timestamp;
use std::cmp::Reverse;
use std::sync::Arc;

/// Returns at most `most` orders of a customer or restaurant, newest first. `rows` reads the index.
pub(crate) fn newest<'a>(
    of: OrderOwner,
    most: usize,
    rows: impl Fn(RowKey, Option<Vec<u8>>) -> DecryptedRows<'a>,
) -> Result<Vec<(Reverse<Timestamp>, OrderId)>, Error> {
    let lists: Vec<RowKey> = match of {
        OrderOwner::Customer(id) => vec![order::of_customer(id)],
        OrderOwner::Restaurant(id) => {
            OrderState::ALL.iter().map(|state| order::of_restaurant(id, *state)).collect()
        }
    };
    let mut found = Vec::new();
    for list in lists {
        for row in rows(list, list.behind()).take(most) {
            let (key, _) = row?;
            let (at, id) = tail(&key).ok_or_else(|| corrupt_row(&key))?;
            found.push((Reverse(at), OrderId(id)));
        }
    }
    found.sort_unstable();
    found.truncate(most);
    Ok(found)
}

/// Orders that one search reads at most. The next page continues after them.
const LOOKED_THROUGH: usize = 2_000;

/// Keys that one search by order number reads at most. The orders themselves are not read.
const NAMES_LOOKED_THROUGH: usize = 10_000;

/// Filter for orders. Empty fields match all orders.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OrderFilter {
    /// Only orders of this customer. `None` for all customers.
    pub customer: Option<AccountId>,
    /// Only orders of this restaurant. `None` for all restaurants.
    pub restaurant: Option<RestaurantId>,
    /// The allowed states. All if empty.
    pub states: Vec<OrderState>,
    /// Only orders that were reported to operators because the restaurant does not react.
    pub unanswered: bool,
    /// Short order number, as [`OrderId::number`] returns it. Several orders can have the same one.
    pub number: Option<String>,
    /// Earliest time of the order.
    pub from: Option<Timestamp>,
    /// Time before which the order was placed.
    pub to: Option<Timestamp>,
}

impl OrderFilter {
    fn has(&self, order: &Order) -> bool {
        self.customer.is_none_or(|id| order.customer_id == id)
            && self.restaurant.is_none_or(|id| order.restaurant_id == id)
            && (self.states.is_empty() || self.states.contains(&order.status.state()))
    }

    /// Returns the key prefixes of the narrowest indexes that contain all orders that match the
    /// filter.
    fn lists(&self) -> Vec<RowKey> {
        let states = or_all(&self.states).iter();
        match (self.customer, self.restaurant) {
            _ if self.unanswered => vec![order::unanswered()],
            (Some(id), _) => vec![order::of_customer(id)],
            (None, Some(id)) => states.map(|state| order::of_restaurant(id, *state)).collect(),
            (None, None) => states.map(|state| order::of_city(*state)).collect(),
        }
    }
}

impl CityView {
    /// Returns true if cold storage or an erasure has rounded the door of an order. It stays
    /// rounded when the order comes back.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn has_rounded_door(&self, order: &Order) -> Result<bool, Error> {
        let Some(door) = order.destination.as_ref().filter(|it| it.looks_rounded()) else {
            return Ok(false);
        };
        let (id, is_erased) = (ColdId::Order(order.id), door.address.0.is_empty());
        Ok(is_erased || self.stub(id)?.is_some() || self.cold_waiting(id)?.is_some())
    }

    /// Returns the ids of up to a page of a customer's newest orders, without those in cold storage
    /// that were placed before `since`. Reads no cold storage.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn latest_order_ids(&self, of: AccountId, since: Timestamp) -> Result<Vec<OrderId>, Error> {
        let rows = |from: RowKey, end| self.rows(Column::Index, from, end);
        let mut ids = Vec::new();
        for (Reverse(placed_at), id) in newest(OrderOwner::Customer(of), PAGE, rows)? {
            if placed_at >= since || self.stub(ColdId::Order(id))?.is_none() {
                ids.push(id);
            }
        }
        Ok(ids)
    }

    /// Returns a page of merged lists. If cold storage fails, the page ends before its first moved
    /// order, so that the newer ones are still seen.
    pub(crate) fn order_page(
        &self,
        lists: impl Iterator<Item = RowKey>,
        before: Option<OrderCursor>,
        limit: usize,
    ) -> Result<OrderPage, Error> {
        let before = before.map(|cursor| ListPosition { at: cursor.placed_at, id: cursor.id.0 });
        let (places, next) = self.newest_first(lists, before, limit)?;
        let next = next.map(|place| OrderCursor { placed_at: place.at, id: OrderId(place.id) });
        let (mut hot, mut stubs) = (Vec::new(), Vec::new());
        for id in places.iter().map(|place| OrderId(place.id)) {
            let order = self.hot_record::<Order>(id)?;
            if order.is_none() {
                let detail = format!("{id:?} is missing");
                let missing = Error::Corrupt { what: "an order of a list", detail };
                stubs.push(self.cold_stub(ColdId::Order(id))?.ok_or(missing)?);
            }
            hot.push(order);
        }
        if stubs.is_empty() || self.cold.is_none() {
            let orders = hot.into_iter().flatten().collect();
            return Ok(OrderPage { orders, next: next.filter(|_| stubs.is_empty()) });
        }
        let (blocks, mut stubs) = (self.blocks_of(&stubs)?, stubs.iter());
        let mut orders: Vec<Arc<Order>> = Vec::new();
        for order in hot {
            if let Some(order) = order {
                orders.push(order);
                continue;
            }
            let stub = stubs.next().expect("each order that is not in the state has a stub");
            match (&blocks[&stub.place], orders.last()) {
                (Ok(rows), _) => orders.push(Arc::new(self.case_in(rows, stub.id)?.order)),
                (Err(failure), None) => return Err(failure.clone().into()),
                (Err(_), Some(last)) => {
                    let next = Some(OrderCursor { placed_at: last.placed_at, id: last.id });
                    return Ok(OrderPage { orders, next });
                }
            }
        }
        Ok(OrderPage { orders, next })
    }

    /// Returns time and id of up to `most` orders that were placed in a period, newest first. Reads
    /// only keys.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn order_ids(
        &self,
        placed: std::ops::Range<Timestamp>,
        most: usize,
    ) -> Result<Vec<(Timestamp, OrderId)>, Error> {
        let mut found = Vec::new();
        for list in OrderState::ALL.map(order::of_city) {
            let newest = list.time_backwards(placed.end.plus_ms(-1));
            for row in self.rows(Column::Index, newest, list.behind()).take(most) {
                let (key, _) = row?;
                let (at, id) = tail(&key).ok_or_else(|| corrupt_row(&key))?;
                if at < placed.start {
                    break;
                }
                found.push((at, OrderId(id)));
            }
        }
        found.sort_unstable_by_key(|order| Reverse(*order));
        found.truncate(most);
        Ok(found)
    }

    /// Returns matching orders, newest first, after the cursor `before`. Returns at most `limit`. A
    /// page can have fewer orders or none without being the last, if many orders had to be read.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn find_orders(
        &self,
        wanted: &OrderFilter,
        before: Option<OrderCursor>,
        limit: usize,
    ) -> Result<OrderPage, Error> {
        // The last position with that time. All that follow it in the list are older.
        let until = wanted.to.map(|to| OrderCursor { placed_at: to, id: OrderId([u8::MAX; 16]) });
        let mut before = match (before, until) {
            (Some(before), Some(until)) if before.placed_at >= until.placed_at => Some(until),
            (None, until) => until,
            (before, _) => before,
        };
        if let Some(number) = &wanted.number {
            return self.orders_called(number, wanted, before, limit);
        }
        let (mut orders, mut looked) = (Vec::new(), 0);
        loop {
            let page =
                match self.order_page(wanted.lists().into_iter(), before, limit - orders.len()) {
                    Err(Error::Cold(_)) if !orders.is_empty() => {
                        return Ok(OrderPage { orders, next: before });
                    }
                    page => page?,
                };
            looked += page.orders.len();
            let is_older = |order: &Order| wanted.from.is_some_and(|from| order.placed_at < from);
            let ends = page.orders.last().is_some_and(|order| is_older(order));
            let found = page.orders.into_iter().filter(|it| !is_older(it) && wanted.has(it));
            orders.extend(found);
            before = page.next.filter(|_| !ends);
            if before.is_none() || orders.len() >= limit || looked >= LOOKED_THROUGH {
                return Ok(OrderPage { orders, next: before });
            }
        }
    }

    /// Reads all orders that have not ended, and returns the wanted ones, newest first.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn running_orders(
        &self,
        is_wanted: impl Fn(&Order) -> bool,
    ) -> Result<Vec<Arc<Order>>, Error> {
        let states = Vec::from_iter(OrderState::ALL.into_iter().filter(|it| !it.is_terminal()));
        let (mut found, mut before) = (Vec::new(), None);
        loop {
            let page = self.orders(&states, before, PAGE)?;
            found.extend(page.orders.into_iter().filter(|it| is_wanted(it)));
            before = page.next;
            if before.is_none() {
                return Ok(found);
            }
        }
    }

    /// Returns the courier requests of a shop that are not in cold storage, newest first.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn courier_requests(
        &self,
        id: RestaurantId,
        before: Option<OrderCursor>,
        limit: usize,
    ) -> Result<OrderPage, Error> {
        self.order_page([order::tagged(&id.0)].into_iter(), before, limit)
    }

    /// Returns the newest orders whose short number or phone tag has these bytes. The index lacks
    /// orders from below feature level 4 and those in cold storage.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn tagged_orders(&self, tag: &[u8]) -> Result<Vec<Arc<Order>>, Error> {
        Ok(self.order_page([order::tagged(tag)].into_iter(), None, PAGE)?.orders)
    }

    /// Finds orders of any age by number. Reads the ids of orders, newest first.
    fn orders_called(
        &self,
        number: &str,
        wanted: &OrderFilter,
        before: Option<OrderCursor>,
        limit: usize,
    ) -> Result<OrderPage, Error> {
        let mut before =
            before.map(|cursor| ListPosition { at: cursor.placed_at, id: cursor.id.0 });
        let (mut orders, mut looked) = (Vec::new(), 0);
        loop {
            let (places, next) = self.newest_first(wanted.lists().into_iter(), before, PAGE)?;
            looked += places.len();
            for ListPosition { at, id } in places {
                if wanted.from.is_some_and(|from| at < from) {
                    return Ok(OrderPage { orders, next: None });
                }
                let id = OrderId(id);
                if id.number() == number {
                    let found = self.all_of::<Order>("an order of a list", std::iter::once(id))?;
                    orders.extend(found.into_iter().filter(|order| wanted.has(order)));
                }
                if orders.len() >= limit {
                    let next = Some(OrderCursor { placed_at: at, id });
                    return Ok(OrderPage { orders, next });
                }
            }
            before = next;
            if before.is_none() || looked >= NAMES_LOOKED_THROUGH {
                let next = before.map(|ListPosition { at, id }| (at, OrderId(id)));
                let next = next.map(|(placed_at, id)| OrderCursor { placed_at, id });
                return Ok(OrderPage { orders, next });
            }
        }
    }
}
