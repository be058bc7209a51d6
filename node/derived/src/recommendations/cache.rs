//! Keeps the order histories of the restaurants that customers look at. The first request reads a
//! history; later ones read only the orders that events have named since.

use super::history::{Evidence, History};
use domain::Event;
use domain::ids::{DishId, OrderId, RestaurantId};
use node_process::clock;
use parking_lot::Mutex;
use quick_cache::Weighter;
use quick_cache::unsync::Cache;
use std::collections::BTreeSet;
use std::sync::Arc;
use storage::{PAGE, Reader};

/// Number of a restaurant's newest orders from which its recommendations are computed.
pub const MENU_DEPTH: usize = 10_000;
/// Number of each restaurant's newest orders for the home page, which shows many restaurants.
pub(super) const HOME_DEPTH: usize = 400;
/// Most orders in all histories together. One takes about 150 bytes.
const CACHED_ORDERS: u64 = 500_000;
/// Most changed orders that wait for the next request. With more, the history is dropped.
const WAITING_ORDERS: usize = 500;
/// Weight of a history without orders, in orders. It covers the ids that may wait.
const EMPTY_WEIGHT: u64 = 100;
/// Expected number of histories in the cache.
const HISTORIES: usize = 1_000;

/// Restaurant and depth of a history.
type HistoryKey = (RestaurantId, usize);

/// Cache of the newest orders of restaurants.
#[derive(Debug)]
pub struct OrderHistories {
    reader: Reader,
    cache: Mutex<Cache<HistoryKey, CachedHistory, BySize>>,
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
        Self { reader, cache: Mutex::new(Cache::with_weighter(HISTORIES, CACHED_ORDERS, BySize)) }
    }

    /// Drops all histories.
    pub(crate) fn clear(&self) {
        self.cache.lock().clear();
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
            }
            Event::AccountErased { account_id } => {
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
        let mut cache = self.cache.lock();
        for key in [(id, MENU_DEPTH), (id, HOME_DEPTH)] {
            if cache.peek(&key).is_some_and(|cached| !keeps(&cached.shared)) {
                cache.remove(&key);
            }
        }
    }

    /// Brings a history up to date and evaluates it for a basket.
    pub(super) fn evidence(
        &self,
        key: HistoryKey,
        basket: &BTreeSet<DishId>,
    ) -> Result<Evidence, storage::Error> {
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

    fn entry(&self, key: HistoryKey) -> Arc<SharedHistory> {
        let mut cache = self.cache.lock();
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
        let mut cache = self.cache.lock();
        if cache.peek(&key).is_some_and(|it| Arc::ptr_eq(&it.shared, shared) && it.size != size) {
            cache.insert(key, CachedHistory { shared: Arc::clone(shared), size });
        }
    }
}
