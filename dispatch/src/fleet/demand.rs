//! Estimates where the next orders will come from, by recent orders and by the usual ones.

use super::timing::{Places, Timing};
use super::{Job, UsualOrders};
use crate::planner::KitchenDemand;
use domain::ids::{DeliveryId, RestaurantId};
use domain::position::Position;
use domain::time::{HOUR_MS, SECOND_MS, Timestamp};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// Time for which an order counts towards its restaurant's share of the demand.
const REMEMBERED_MS: i64 = 12 * HOUR_MS;
/// Number of recent orders that are kept for each restaurant.
const ORDERS: usize = 16;
/// Number of restaurants with the most orders near which couriers may be asked to wait.
const KITCHENS: usize = 64;
/// Number of orders at which a restaurant's preparation times count as much as those of the city.
const OWN_AFTER: i64 = 2;
/// Factor for preparation times, in percent. Eight quantiles miss the quickest orders, for which a
/// near courier matters most.
const CAUTION: i64 = 85;
/// Preparation times in seconds that are assumed until the first order.
const ASSUMED_COOKING_S: [i64; 4] = [300, 600, 900, 1_200];

/// Recent orders of all restaurants.
#[derive(Debug, Default)]
pub(super) struct Demand {
    kitchens: BTreeMap<RestaurantId, RecentOrders>,
    /// Times of the first and the latest order. `None` before the first.
    period: Option<[Timestamp; 2]>,
}

#[derive(Debug)]
struct RecentOrders {
    position: Position,
    /// Preparation times of a restaurant's recent orders in seconds, keyed by the time of the order
    /// and its delivery.
    cooking_s: BTreeMap<(Timestamp, DeliveryId), i64>,
}

impl RecentOrders {
    /// Number of orders in the last `span_ms`, in thousandths. It is extrapolated if the list is
    /// too short for them.
    fn permille(&self, now: Timestamp, span_ms: i64) -> i64 {
        let ages = self.cooking_s.keys().map(|(placed_at, _)| now.ms_since(*placed_at));
        let within = ages.filter(|age_ms| *age_ms <= span_ms);
        let count = within.clone().count();
        let covered_ms = within.max().filter(|_| count == ORDERS).unwrap_or(span_ms);
        count as i64 * 1_000 * span_ms / covered_ms.max(span_ms / 12).max(1)
    }
}

impl Demand {
    /// Counts an order. Counting it again only updates its preparation time.
    pub(super) fn count(&mut self, job: &Job) {
        let new = || RecentOrders { position: job.delivery.pickup, cooking_s: BTreeMap::new() };
        let kitchen = self.kitchens.entry(job.delivery.restaurant_id).or_insert_with(new);
        let cooking_ms = job.ready.likely.ms_since(job.placed_at).clamp(0, HOUR_MS);
        kitchen.cooking_s.insert((job.placed_at, job.delivery.id), cooking_ms / SECOND_MS);
        if kitchen.cooking_s.len() > ORDERS {
            kitchen.cooking_s.pop_first();
        }
        let [first, latest] = self.period.unwrap_or([job.placed_at; 2]);
        self.period = Some([first.min(job.placed_at), latest.max(job.placed_at)]);
    }

    /// Restaurants that expect the most orders in the next hour. The last hour gives the number of
    /// orders, and a longer time each restaurant's share. Usual orders count half, if any are
    /// known. Without them it is empty after an hour without an order: an idle city plans nothing.
    pub(super) fn busiest(
        &self,
        now: Timestamp,
        usual: &[UsualOrders],
        timing: &Timing,
    ) -> Vec<UsualOrders> {
        let hour_ms = timing.scaled_ms(HOUR_MS);
        let period = self.period.filter(|[_, latest]| now.ms_since(*latest) <= hour_ms);
        if period.is_none() && usual.is_empty() {
            return Vec::new();
        }
        let first = period.map_or(now, |[first, _]| first);
        let long_ms = now.ms_since(first).clamp(hour_ms, timing.scaled_ms(REMEMBERED_MS));
        let [hourly, all] = [hour_ms, long_ms]
            .map(|span_ms| self.kitchens.values().map(|it| it.permille(now, span_ms)).sum::<i64>());
        let recent = self.kitchens.iter().map(|(id, kitchen)| UsualOrders {
            restaurant: *id,
            position: kitchen.position,
            orders_permille: (kitchen.permille(now, long_ms) * hourly / all.max(1)) as u32,
        });
        let sources = if usual.is_empty() { 1 } else { 2 };
        let mut mixed = BTreeMap::new();
        for part in usual.iter().copied().chain(recent).filter(|it| it.orders_permille > 0) {
            let sum =
                mixed.entry(part.restaurant).or_insert(UsualOrders { orders_permille: 0, ..part });
            sum.orders_permille =
                sum.orders_permille.saturating_add(part.orders_permille / sources);
        }
        let mut busiest: Vec<UsualOrders> = mixed.into_values().collect();
        busiest.sort_by_key(|kitchen| Reverse(kitchen.orders_permille));
        busiest.truncate(KITCHENS);
        busiest
    }

    /// Forgets old orders, and returns the [busiest](Self::busiest) restaurants with their
    /// preparation times.
    pub(super) fn expected(
        &mut self,
        now: Timestamp,
        usual: &[UsualOrders],
        places: &mut Places,
    ) -> Vec<KitchenDemand> {
        let oldest = now.plus_ms(-places.timing.scaled_ms(REMEMBERED_MS));
        self.kitchens.retain(|_, kitchen| {
            kitchen.cooking_s.retain(|(placed_at, _), _| *placed_at >= oldest);
            !kitchen.cooking_s.is_empty()
        });
        let all = self.kitchens.values().flat_map(|kitchen| kitchen.cooking_s.values());
        let mut all: Vec<i64> = all.copied().collect();
        if all.is_empty() {
            all.extend(
                ASSUMED_COOKING_S.map(|it| places.timing.scaled_ms(it * SECOND_MS) / SECOND_MS),
            );
        }
        all.sort_unstable();
        let mean = (all.iter().sum::<i64>() / all.len() as i64).max(1);
        let eighths: [i64; 8] = std::array::from_fn(|at| all[(2 * at + 1) * all.len() / 16]);
        let busiest = self.busiest(now, usual, &places.timing);
        let demand = |UsualOrders { restaurant, position, orders_permille }| {
            let own =
                self.kitchens.get(&restaurant).into_iter().flat_map(|it| it.cooking_s.values());
            let count = own.clone().count() as i64;
            let own = (own.sum::<i64>() + OWN_AFTER * mean) / (count + OWN_AFTER);
            KitchenDemand {
                place: places.counter(restaurant, position),
                orders_permille,
                cooking_s: eighths.map(|seconds| (seconds * own * CAUTION / (mean * 100)) as i32),
            }
        };
        busiest.into_iter().map(demand).collect()
    }
}
