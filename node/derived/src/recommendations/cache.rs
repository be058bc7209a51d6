//! Keeps the order histories of the restaurants that customers look at. A history is read after the
//! node's start, or by the first request that misses it; later requests read only the orders that
//! events have named since. A customer's own dishes are kept until one of their orders changes.

use super::history::{self, Evidence, History, OwnDishes};
use domain::Event;
use domain::ids::{AccountId, DishId, OrderId, RestaurantId};
use node_process::clock;
use node_process::memory::budget;
use node_process::threads::LongReads;
use parking_lot::{Mutex, MutexGuard};
use quick_cache::Weighter;
use quick_cache::unsync::Cache;
use std::collections::BTreeSet;
use std::hash::Hash;
use std::sync::{Arc, OnceLock};
use storage::{OrderCursor, PAGE, Reader};
use tokio::sync::Notify;

/// Number of a restaurant's newest orders from which additions to a basket are computed.
pub const BASKET_DEPTH: usize = 2_000;
/// Number of a restaurant's newest orders that decide which of its dishes are popular.
pub(super) const POPULAR_DEPTH: usize = 200;
/// Most orders in all histories of one depth together.
const CACHED_ORDERS: usize = 500_000;
/// Memory of one order in a history, in bytes.
const ORDER_BYTES: u64 = 150;
/// Most changed orders that wait for the next request. With more, the history is dropped.
const WAITING_ORDERS: usize = 200;
/// Weight of a history without orders, in orders. It covers the ids that may wait.
const EMPTY_WEIGHT: u64 = 50;
/// Most customers whose own dishes are kept.
const CUSTOMERS: usize = 5_000;
/// Number of the city's newest orders whose restaurants and customers are read in advance.
const PRELOADED_ORDERS: usize = 50_000;
/// Number of those orders that one step handles, so that a node that stops waits only briefly.
const PRELOAD_STEP: usize = 20;

/// Restaurant and depth of a history.
type HistoryKey = (RestaurantId, usize);
type HistoryCache = Cache<HistoryKey, CachedHistory, BySize>;

/// Cache of the newest orders of restaurants.
#[derive(Debug)]
pub struct OrderHistories {
    reader: Reader,
    /// Histories for popular dishes, and for baskets. The long ones must not push the short ones
    /// out, which every menu page needs.
    caches: [Mutex<HistoryCache>; 2],
    /// An entry is made before its orders are read, so that a change meanwhile removes it.
    customers: Mutex<Cache<AccountId, Arc<OnceLock<OwnDishes>>>>,
    /// Signals that the caches were emptied.
    emptied: Notify,
}

#[derive(Debug, Default)]
struct CachedHistory {
    shared: Arc<SharedHistory>,
    size: usize,
}

/// A history and its changes. They have separate locks, so that events never wait for a request.
#[derive(Debug, Default)]
struct SharedHistory {
    history: Mutex<Option<History>>,
    changed: Mutex<BTreeSet<OrderId>>,
}

#[derive(Clone, Debug)]
struct BySize;

impl Weighter<HistoryKey, CachedHistory> for BySize {
    fn weight(&self, _: &HistoryKey, cached: &CachedHistory) -> u64 {
        EMPTY_WEIGHT + cached.size as u64
    }
}

impl OrderHistories {
    /// Creates an empty cache.
    pub fn new(reader: Reader) -> Self {
        let orders = budget().scaled(CACHED_ORDERS) as u64;
        let empty = |()| Mutex::new(Cache::with_weighter(orders, BySize));
        let customers = Mutex::new(Cache::new(budget().scaled(CUSTOMERS)));
        Self { reader, caches: [(); 2].map(empty), customers, emptied: Notify::new() }
    }

    /// Returns the approximate size of all histories in memory, in bytes.
    pub fn bytes(&self) -> u64 {
        self.caches.iter().map(|cache| cache.lock().weight()).sum::<u64>() * ORDER_BYTES
    }

    /// Drops all histories.
    pub(crate) fn clear(&self) {
        self.caches.iter().for_each(|cache| cache.lock().clear());
        self.customers.lock().clear();
        self.emptied.notify_one();
    }

    /// Fills the caches whenever they were emptied, so that no menu page waits for old orders.
    /// Returns when the node stops.
    pub(crate) async fn preload(self: Arc<Self>, aside: LongReads) {
        loop {
            self.emptied.notified().await;
            let mut before = None;
            for _ in 0..budget().scaled(PRELOADED_ORDERS) / PRELOAD_STEP {
                let this = Arc::clone(&self);
                before = match aside.block(move || this.preload_step(before)).await {
                    None => return,
                    Some(Ok(None)) => break,
                    Some(Ok(next)) => next,
                    Some(Err(error)) => {
                        tracing::warn!(%error, "orders for recommendations cannot be preloaded");
                        break;
                    }
                };
            }
        }
    }

    /// Reads the histories of the restaurants and customers of a few orders, as far as the caches
    /// have room. Returns the place of the next older orders.
    fn preload_step(
        &self,
        before: Option<OrderCursor>,
    ) -> Result<Option<OrderCursor>, storage::Error> {
        let page = self.reader.view().orders(&[], before, PRELOAD_STEP)?;
        for order in &page.orders {
            if has_room(&self.caches[0].lock()) {
                self.evidence(order.restaurant_id, &BTreeSet::new())?;
            }
            if has_room(&self.customers.lock()) {
                self.own_dishes(order.customer_id)?;
            }
        }
        Ok(page.next)
    }

    fn cache(&self, (_, depth): HistoryKey) -> MutexGuard<'_, HistoryCache> {
        self.caches[usize::from(depth > POPULAR_DEPTH)].lock()
    }

    /// Marks an order as changed, or drops the histories that contain an erased person.
    #[expect(clippy::wildcard_enum_match_arm, reason = "few events decide if an order counts")]
    pub(crate) fn note(&self, event: &Event) -> Result<(), storage::Error> {
        match *event {
            Event::OrderPending { order_id, restaurant_id, .. }
            | Event::OrderPlaced { order_id, restaurant_id, .. }
            | Event::OrderAccepted { order_id, restaurant_id, .. }
            | Event::OrderRejected { order_id, restaurant_id, .. }
            | Event::OrderCancelled { order_id, restaurant_id, .. } => {
                self.keep_if(restaurant_id, |shared| {
                    let mut changed = shared.changed.lock();
                    changed.insert(order_id);
                    changed.len() <= WAITING_ORDERS
                });
                if let Some(order) = self.reader.view().order(order_id)? {
                    self.customers.lock().remove(&order.customer_id);
                }
            }
            Event::AccountErased { account_id } => {
                self.customers.lock().remove(&account_id);
                let page = self.reader.view().orders_of_customer(account_id, None, PAGE)?;
                page.orders.iter().for_each(|order| self.keep_if(order.restaurant_id, |_| false));
                if page.next.is_some() {
                    self.clear();
                }
            }
            _ => {}
        }
        Ok(())
    }

    /// Visits the cached histories of a restaurant, and drops those for which `keeps` is false.
    fn keep_if(&self, id: RestaurantId, keeps: impl Fn(&SharedHistory) -> bool) {
        for key in [(id, BASKET_DEPTH), (id, POPULAR_DEPTH)] {
            let mut cache = self.cache(key);
            if cache.peek(&key).is_some_and(|cached| !keeps(&cached.shared)) {
                cache.remove(&key);
            }
        }
    }

    /// Brings a history up to date and evaluates it for a basket.
    pub(super) fn evidence(
        &self,
        id: RestaurantId,
        basket: &BTreeSet<DishId>,
    ) -> Result<Arc<Evidence>, storage::Error> {
        let key = (id, if basket.is_empty() { POPULAR_DEPTH } else { BASKET_DEPTH });
        let shared = self.entry(key);
        let mut kept = shared.history.lock();
        let changed = std::mem::take(&mut *shared.changed.lock());
        // Taken last, so every change is in this view or will be marked for the next request.
        let view = self.reader.view();
        // After an error nothing is kept, and the next request reads everything.
        let mut history = match kept.take() {
            Some(history) => history,
            None => History::read(&view, key.0, key.1)?,
        };
        for id in changed {
            if let Some(order) = view.order(id)? {
                history.put(&view, &order)?;
            }
        }
        self.resize(key, &shared, history.size());
        Ok(kept.insert(history).evidence(basket, clock::now()))
    }

    /// Returns the dishes that a customer has ordered.
    pub(super) fn own_dishes(&self, id: AccountId) -> Result<OwnDishes, storage::Error> {
        let entry = {
            let mut customers = self.customers.lock();
            let entry = customers.get(&id).cloned().unwrap_or_default();
            customers.insert(id, Arc::clone(&entry));
            entry
        };
        if let Some(dishes) = entry.get() {
            return Ok(Arc::clone(dishes));
        }
        let dishes = history::own_dishes(&self.reader.view(), id)?;
        Ok(Arc::clone(entry.get_or_init(|| dishes)))
    }

    fn entry(&self, key: HistoryKey) -> Arc<SharedHistory> {
        let mut cache = self.cache(key);
        if let Some(cached) = cache.get(&key) {
            return Arc::clone(&cached.shared);
        }
        let cached = CachedHistory::default();
        let shared = Arc::clone(&cached.shared);
        cache.insert(key, cached);
        shared
    }

    /// Updates the weight of a history, unless it was dropped meanwhile and has missed events.
    fn resize(&self, key: HistoryKey, shared: &Arc<SharedHistory>, size: usize) {
        let mut cache = self.cache(key);
        if cache.peek(&key).is_some_and(|it| Arc::ptr_eq(&it.shared, shared) && it.size != size) {
            cache.insert(key, CachedHistory { shared: Arc::clone(shared), size });
        }
    }
}

/// Whether a cache is less than nine tenths full. Preloading then pushes out nothing newer.
fn has_room<K: Eq + Hash, V, W: Weighter<K, V>>(cache: &Cache<K, V, W>) -> bool {
    cache.weight() < cache.capacity() / 10 * 9
}
