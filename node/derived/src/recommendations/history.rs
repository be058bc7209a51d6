//! The dishes of a restaurant's or a customer's newest orders.

use super::model::{self, DishScore};
use domain::ids::{AccountId, DishId, OrderId, RestaurantId};
use domain::order::{Order, OrderState};
use domain::time::Timestamp;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::Arc;
use storage::{CityView, PAGE};

/// Age from which an order no longer counts: 90 days.
const RECENT_MS: i64 = 90 * 86_400_000;
/// Most dishes of a restaurant that are called popular.
const POPULAR_DISHES: usize = 10;
/// Fewest orders of a dish that is called popular.
const POPULAR_FROM: usize = 3;
/// Number of a customer's newest orders whose dishes are offered again.
const OWN_ORDERS: usize = 50;

/// Dishes that a customer has ordered, each once, the latest first.
pub(super) type OwnDishes = Arc<[(RestaurantId, DishId)]>;

/// Newest orders of one restaurant. Those that do not count keep their place, without dishes. So a
/// history that was updated equals one that is read anew.
#[derive(Debug)]
pub(super) struct History {
    depth: usize,
    /// Customer and dish numbers of each order that counts, sorted as the database lists them.
    orders: BTreeMap<(Reverse<Timestamp>, OrderId), Option<PastOrder>>,
    numbers: HashMap<DishId, u32>,
    /// Result for an empty basket since the last change, with the time of its oldest order.
    for_menu: Option<(Timestamp, Arc<Evidence>)>,
}

#[derive(Debug)]
struct PastOrder {
    customer: AccountId,
    dishes: Box<[u32]>,
}

/// Conclusions from a restaurant's orders for one basket.
#[derive(Debug)]
pub(super) struct Evidence {
    /// Number of orders that count.
    pub(super) orders: usize,
    pub(super) scores: HashMap<DishId, DishScore>,
    pub(super) popular: Vec<DishId>,
}

/// Returns the dishes that the customer chose, or none if the order does not count. An order that
/// the kitchen did not answer still shows what people want.
fn chosen_dishes(order: &Order) -> impl Iterator<Item = DishId> {
    let lines = match order.status.state() {
        OrderState::Pending | OrderState::Rejected | OrderState::Cancelled => &[][..],
        OrderState::Placed
        | OrderState::Accepted
        | OrderState::Preparing
        | OrderState::Ready
        | OrderState::HandedOff
        | OrderState::Completed
        | OrderState::Expired
        | OrderState::NoShow => &order.placed_receipt().lines[..],
    };
    lines.iter().map(|line| line.dish_id)
}

/// Reads the dishes of a customer's newest orders.
pub(super) fn own_dishes(view: &CityView, id: AccountId) -> Result<OwnDishes, storage::Error> {
    let (mut dishes, mut seen) = (Vec::new(), BTreeSet::new());
    for order in view.orders_of_customer(id, None, OWN_ORDERS)?.orders {
        let new = chosen_dishes(&order).filter(|id| seen.insert(*id));
        dishes.extend(new.map(|id| (order.restaurant_id, id)));
    }
    Ok(dishes.into())
}

impl History {
    /// Reads the newest `depth` orders of a restaurant.
    pub(super) fn read(
        view: &CityView,
        id: RestaurantId,
        depth: usize,
    ) -> Result<Self, storage::Error> {
        let (orders, numbers) = (BTreeMap::new(), HashMap::new());
        let mut history = Self { depth, orders, numbers, for_menu: None };
        let mut before = None;
        loop {
            let page = view.orders_of_restaurant(id, &[], before, PAGE.min(depth))?;
            for order in &page.orders {
                history.put(view, order)?;
            }
            before = page.next;
            if before.is_none() || history.orders.len() >= depth {
                return Ok(history);
            }
        }
    }

    /// Adds an order, or replaces it by its present state.
    pub(super) fn put(&mut self, view: &CityView, order: &Order) -> Result<(), storage::Error> {
        self.for_menu = None;
        let customer = order.customer_id;
        let is_erased = view.account(customer)?.is_none_or(|it| it.erased.is_some());
        let mut dishes = BTreeSet::new();
        for dish in chosen_dishes(order).filter(|_| !is_erased) {
            let next = self.numbers.len() as u32;
            dishes.insert(*self.numbers.entry(dish).or_insert(next));
        }
        let dishes: Box<[u32]> = dishes.into_iter().collect();
        let past = (!dishes.is_empty()).then_some(PastOrder { customer, dishes });
        self.orders.insert((Reverse(order.placed_at), order.id), past);
        if self.orders.len() > self.depth {
            self.orders.pop_last();
        }
        Ok(())
    }

    /// Number of orders and dishes in memory.
    pub(super) fn size(&self) -> usize {
        self.orders.len() + self.numbers.len()
    }

    pub(super) fn evidence(&mut self, basket: &BTreeSet<DishId>, now: Timestamp) -> Arc<Evidence> {
        let since = now.plus_ms(-RECENT_MS);
        if !basket.is_empty() {
            return Arc::new(self.evaluate(basket, since));
        }
        let known = self.for_menu.take().filter(|(oldest, _)| *oldest >= since);
        let known = known.unwrap_or_else(|| {
            let oldest = self.orders.keys().rev().map(|(at, _)| at.0).find(|at| *at >= since);
            (oldest.unwrap_or(now), Arc::new(self.evaluate(basket, since)))
        });
        Arc::clone(&self.for_menu.insert(known).1)
    }

    fn evaluate(&self, basket: &BTreeSet<DishId>, since: Timestamp) -> Evidence {
        let recent = self.orders.iter().take_while(|((Reverse(at), _), _)| *at >= since);
        let recent: Vec<&PastOrder> = recent.filter_map(|(_, order)| order.as_ref()).collect();
        let mut demand = vec![Demand::default(); self.numbers.len()];
        for order in &recent {
            order.dishes.iter().for_each(|dish| demand[*dish as usize].add(order.customer));
        }
        // A dish may still have a number after its last order has left the history.
        let basket = basket.iter().filter_map(|id| self.numbers.get(id).copied());
        let basket: Vec<u32> = basket.filter(|dish| demand[*dish as usize].orders > 0).collect();
        let orders: Vec<&[u32]> = recent.iter().map(|order| &*order.dishes).collect();
        let scores = model::scores(&orders, self.numbers.len(), &basket);
        Evidence {
            orders: orders.len(),
            scores: self.numbers.iter().map(|(id, dish)| (*id, scores[*dish as usize])).collect(),
            popular: self.popular(&demand),
        }
    }

    /// Returns the most ordered dishes that several customers chose, and none below the average.
    fn popular(&self, demand: &[Demand]) -> Vec<DishId> {
        let ordered = demand.iter().filter(|it| it.orders > 0).count();
        let average = demand.iter().map(|it| it.orders).sum::<usize>() / ordered.max(1);
        let mut best: Vec<_> =
            self.numbers.iter().map(|(id, dish)| (*id, demand[*dish as usize])).collect();
        best.retain(|(_, it)| it.has_several_customers && it.orders >= average.max(POPULAR_FROM));
        best.sort_unstable_by_key(|(id, it)| (Reverse(it.orders), *id));
        best.into_iter().take(POPULAR_DISHES).map(|(id, _)| id).collect()
    }
}

/// Orders and customers of one dish.
#[derive(Clone, Copy, Default)]
struct Demand {
    orders: usize,
    first_customer: Option<AccountId>,
    has_several_customers: bool,
}

impl Demand {
    fn add(&mut self, customer: AccountId) {
        self.orders += 1;
        self.has_several_customers =
            self.has_several_customers || *self.first_customer.get_or_insert(customer) != customer;
    }
}
