//! Estimates where the next orders will come from, by the orders of the last hour.

use super::Job;
use super::timing::Places;
use crate::planner::KitchenDemand;
use domain::ids::{DeliveryId, RestaurantId};
use domain::position::Position;
use domain::time::{MINUTE_MS, SECOND_MS, Timestamp};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// Time for which a past order counts towards the expected demand: one hour.
pub(super) const HOUR_MS: i64 = 60 * MINUTE_MS;
/// Number of recent orders that are kept for each restaurant.
const ORDERS: usize = 8;
/// Number of restaurants with the most orders near which couriers may be asked to wait.
const KITCHENS: usize = 64;

/// Recent orders of all restaurants.
#[derive(Debug, Default)]
pub(super) struct Demand {
    kitchens: BTreeMap<RestaurantId, RecentOrders>,
}

#[derive(Debug)]
struct RecentOrders {
    position: Position,
    /// Preparation times of a restaurant's recent orders in seconds, keyed by the time of the order
    /// and its delivery.
    cooking_s: BTreeMap<(Timestamp, DeliveryId), i32>,
}

impl Demand {
    /// Counts an order. Counting it again only updates its preparation time.
    pub(super) fn count(&mut self, job: &Job) {
        let new = || RecentOrders { position: job.delivery.pickup, cooking_s: BTreeMap::new() };
        let kitchen = self.kitchens.entry(job.delivery.restaurant_id).or_insert_with(new);
        let cooking_ms = job.ready.likely.ms_since(job.placed_at).clamp(0, HOUR_MS);
        kitchen.cooking_s.insert((job.placed_at, job.delivery.id), (cooking_ms / SECOND_MS) as i32);
        if kitchen.cooking_s.len() > ORDERS {
            kitchen.cooking_s.pop_first();
        }
    }

    /// Forgets the orders that were placed before a moment.
    pub(super) fn forget_before(&mut self, moment: Timestamp) {
        self.kitchens.retain(|_, kitchen| {
            kitchen.cooking_s.retain(|(placed_at, _), _| *placed_at >= moment);
            !kitchen.cooking_s.is_empty()
        });
    }

    /// Positions of the restaurants with the most orders.
    pub(super) fn positions(&self) -> Vec<Position> {
        self.busiest().map(|(_, kitchen)| kitchen.position).collect()
    }

    /// Expected orders of the restaurants with the most orders.
    pub(super) fn expected(&self, now: Timestamp, places: &mut Places) -> Vec<KitchenDemand> {
        let hour_ms = places.timing.scaled_ms(HOUR_MS);
        let demand = |(id, kitchen): (&RestaurantId, &RecentOrders)| {
            let mut times: Vec<i32> = kitchen.cooking_s.values().copied().collect();
            times.sort_unstable();
            // A full list covers less than the hour.
            let oldest = kitchen.cooking_s.keys().next().filter(|_| times.len() == ORDERS);
            let span_ms = oldest.map_or(hour_ms, |(placed_at, _)| now.ms_since(*placed_at));
            let span_ms = span_ms.clamp(hour_ms / 12, hour_ms);
            KitchenDemand {
                place: places.counter(*id, kitchen.position),
                orders_permille: (times.len() as i64 * 1_000 * hour_ms / span_ms) as u32,
                cooking_s: std::array::from_fn(|at| times[at * times.len() / 8]),
            }
        };
        self.busiest().map(demand).collect()
    }

    fn busiest(&self) -> impl Iterator<Item = (&RestaurantId, &RecentOrders)> {
        let mut all: Vec<_> = self.kitchens.iter().collect();
        all.sort_by_key(|(_, it)| Reverse((it.cooking_s.len(), it.cooking_s.keys().next())));
        all.into_iter().take(KITCHENS)
    }
}
