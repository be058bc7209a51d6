//! Keeps the estimate that customers see from changing with every request.

use api::orders::Arrival;
use domain::ids::OrderId;
use domain::time::{MINUTE_MS, Timestamp};
use quick_cache::sync::Cache;

/// Maximum number of orders whose last estimate is remembered.
const ORDERS: usize = 20_000;
/// The arrival time that a customer sees is updated only if the estimate changes by more than this.
const SMALLEST_CHANGE_MS: i64 = MINUTE_MS;
/// The arrival time that a customer sees is updated only if the estimate changes by more than the
/// remaining time divided by this.
const SMALLEST_PART: i64 = 10;
/// After the shown arrival time has moved, it does not move in the opposite direction for this
/// long.
const NO_RETURN_MS: i64 = 2 * MINUTE_MS;

/// Cache of the arrival estimate that this node last showed for each order.
#[derive(Debug)]
pub(super) struct ShownArrivals(Cache<OrderId, ShownArrival>);

#[derive(Clone, Copy, Debug)]
struct ShownArrival {
    arrival: Arrival,
    /// Revision that the order had when the estimate was made.
    revision: u64,
    since: Timestamp,
    /// Difference between this estimate's likely arrival time and that of the one shown before.
    moved_ms: i64,
}

impl ShownArrivals {
    pub(super) fn new() -> Self {
        Self(Cache::new(ORDERS))
    }

    /// Returns the arrival estimate to show. Keeps the one shown last, unless the order has
    /// changed or waits for something else, the shown time has passed, or
    /// the new estimate differs enough.
    pub(super) fn choose(
        &self,
        (order_id, revision): (OrderId, u64),
        arrival: Arrival,
        now: Timestamp,
    ) -> Arrival {
        let mut moved_ms = 0;
        if let Some(last) = self.0.get(&order_id).filter(|last| last.revision == revision) {
            moved_ms = arrival.likely.0.ms_since(last.arrival.likely.0);
            let left_ms = last.arrival.likely.0.ms_since(now);
            let is_small = moved_ms.abs() <= SMALLEST_CHANGE_MS.max(left_ms / SMALLEST_PART);
            let returns = moved_ms.signum() == -last.moved_ms.signum()
                && now.ms_since(last.since) < NO_RETURN_MS;
            if left_ms > 0 && arrival.waits_for == last.arrival.waits_for && (is_small || returns) {
                return last.arrival;
            }
        }
        self.0.insert(order_id, ShownArrival { arrival, revision, since: now, moved_ms });
        arrival
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use api::wire::Time;

    #[test]
    fn shown_arrival_time_is_kept_unless_it_is_far_off_or_past_or_the_order_changed() {
        let shown = ShownArrivals::new();
        for (now_s, revision, likely_s, expected_s, why) in [
            (0, 1, 1_800, 1_800, "the first estimate"),
            (10, 1, 1_950, 1_800, "less than a tenth of the remaining time"),
            (20, 1, 2_100, 2_100, "more than a tenth"),
            (30, 1, 1_700, 2_100, "back within two minutes"),
            (150, 1, 1_700, 1_700, "back after two minutes"),
            (160, 2, 1_710, 1_710, "a new step"),
            (1_700, 2, 1_760, 1_710, "less than a minute"),
            (1_711, 2, 1_760, 1_760, "the likely time has passed"),
        ] {
            let at = Time(Timestamp(likely_s * 1_000));
            let arrival =
                Arrival { from: at, to: at, early: at, likely: at, late: at, waits_for: None };
            let now = Timestamp(now_s * 1_000);
            let chosen = shown.choose((OrderId([1; 16]), revision), arrival, now);
            assert_eq!(chosen.likely.0, Timestamp(expected_s * 1_000), "{why}");
        }
    }
}
