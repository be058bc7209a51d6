//! Tracks the orders that each kitchen is preparing.

use super::{HALF_TRUSTED, Model};
use domain::ids::{OrderId, RestaurantId};
use domain::time::{HOUR_MS, MINUTE_MS, Timestamp};

/// Maximum number of open orders that are tracked for one kitchen.
const OPEN_ORDERS: usize = 256;
/// An order counts as being prepared only within this time before and after its food is due.
/// Earlier it is a scheduled order that waits, and later somebody has forgotten to report it.
const OCCUPIES_MS: i64 = HOUR_MS;
/// An order is overdue once its food is this much later than is usual for the kitchen.
const OVERDUE_MS: f64 = 10.0 * MINUTE_MS as f64;
/// Minimum number of overdue orders at which the estimates for a kitchen's other orders are
/// delayed.
const OVERDUE_ORDERS: usize = 3;
/// Maximum delay that a kitchen's overdue orders add to the estimates for its other orders.
const BACKLOG_MS: f64 = 15.0 * MINUTE_MS as f64;

/// Accepted orders whose food is not ready, each with the time at which it is due, earliest first.
#[derive(Clone, Debug, Default)]
pub(super) struct OpenOrders(Vec<(Timestamp, OrderId)>);

impl OpenOrders {
    /// Returns the orders whose food is due within an hour before or after `now`, earliest first.
    fn around(&self, now: Timestamp) -> &[(Timestamp, OrderId)] {
        let before = |ms| self.0.partition_point(|(at, _)| *at < now.plus_ms(ms));
        &self.0[before(-OCCUPIES_MS)..before(OCCUPIES_MS)]
    }
}

impl Model {
    /// Records when an order's food is due. `None` removes the order from the kitchen's queue.
    pub(in crate::eta) fn plan(
        &mut self,
        restaurant_id: RestaurantId,
        order_id: OrderId,
        ready_at: Option<Timestamp>,
        now: Timestamp,
    ) {
        let OpenOrders(open) = &mut self.own_mut(restaurant_id).open;
        open.retain(|(at, id)| *id != order_id && now.ms_since(*at) <= OCCUPIES_MS);
        if let Some(ready_at) = ready_at {
            open.insert(open.partition_point(|(at, _)| *at <= ready_at), (ready_at, order_id));
            open.truncate(OPEN_ORDERS);
        }
    }

    /// Number of orders that a kitchen is preparing.
    pub(in crate::eta) fn queue(&self, restaurant_id: RestaurantId, now: Timestamp) -> u32 {
        self.kitchens.get(&restaurant_id).map_or(0, |it| it.open.around(now).len() as u32)
    }

    /// Time by which a kitchen's overdue orders delay its other ones.
    pub(in crate::eta) fn backlog_ms(&self, restaurant_id: RestaurantId, now: Timestamp) -> f64 {
        let Some(own) = self.kitchens.get(&restaurant_id) else { return 0.0 };
        let Some((planned, _)) = own.open.around(now).get(OVERDUE_ORDERS - 1) else { return 0.0 };
        let usual = own.means.late_by.shrunk(self.city.late_by.or(0.0), HALF_TRUSTED);
        let overdue = now.ms_since(*planned) as f64 - usual.max(0.0);
        if overdue >= OVERDUE_MS { overdue.min(BACKLOG_MS) } else { 0.0 }
    }
}
