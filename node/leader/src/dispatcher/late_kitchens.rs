//! Frees couriers who would wait long at a late kitchen while other food is ready.

use super::FRESH_MS;
use super::candidates::{Candidates, is_unasked};
use super::holders::{Consignment, Holder};
use dispatch::fleet::Timing;
use domain::delivery::{Delivery, DispatchCommand, PassReason};
use domain::position::Position;
use domain::time::MINUTE_MS;
use std::sync::Arc;
use storage::Error;

/// Shortest wait for which a courier is freed: still ahead if the kitchen has reported a delay,
/// and past the stated time if it has not.
const LONG_WAIT_MS: i64 = 8 * MINUTE_MS;
/// Time for which a courier keeps overdue food that they have just accepted.
const SETTLED_MS: i64 = 3 * MINUTE_MS;
/// Time for which a courier is not freed from the same delivery again.
const AGAIN_AFTER_MS: i64 = 15 * MINUTE_MS;
/// Time before and after its stated time in which food counts as ready without a report.
const ABOUT_READY_MS: i64 = 2 * MINUTE_MS;
/// Number of open deliveries, the most urgent first, for which a round may free couriers.
const RELIEVED: usize = 32;

/// Search for couriers whose time is better spent on other food.
pub(super) struct Relief<'a> {
    city: &'a Candidates<'a>,
    timing: &'a Timing,
    /// Ready food for which no courier is idle, and none has been freed in this round.
    ready: Vec<Consignment>,
}

impl<'a> Relief<'a> {
    pub(super) fn new(
        city: &'a Candidates<'a>,
        timing: &'a Timing,
        open: &[Arc<Delivery>],
    ) -> Result<Self, Error> {
        let mut relief = Self { city, timing, ready: Vec::new() };
        for delivery in open.iter().take(RELIEVED) {
            let Some(order) = city.view.order(delivery.order_id)? else { continue };
            let load = Consignment { delivery: Arc::clone(delivery), order };
            if relief.is_ready(&load) && !city.has_idle_unasked(delivery) {
                relief.ready.push(load);
            }
        }
        Ok(relief)
    }

    /// Frees a courier from late food if it holds up their other deliveries, or an open one.
    pub(super) fn free(&mut self, holder: &Holder) -> Option<DispatchCommand> {
        let from = holder.seen.as_ref().filter(|seen| seen.age_ms <= FRESH_MS)?.position;
        let (late, wait_ms) =
            holder.awaited().find_map(|load| Some((load, self.wait_ms(holder, from, load)?)))?;
        let release = holder.release(late, PassReason::KitchenLate);
        if holder.awaited().any(|load| !load.is_cooking()) {
            return Some(release);
        }
        if holder.awaited().any(|load| self.wait_ms(holder, from, load).is_none()) {
            return None;
        }
        let trip_ms = |it: &Delivery| {
            holder.ride_ms(self.timing, from, it.pickup)
                + holder.ride_ms(self.timing, it.pickup, it.drop)
        };
        // The ready food gains the wait and the late trip. The late food loses the other trip,
        // less the wait.
        let gained_ms = wait_ms + trip_ms(&late.delivery);
        let helped = self.ready.iter().position(|Consignment { delivery, .. }| {
            self.city.fits(&holder.courier, from, delivery)
                && is_unasked(delivery, &holder.courier)
                && gained_ms > trip_ms(delivery) - wait_ms
        })?;
        self.ready.remove(helped);
        Some(release)
    }

    fn is_ready(&self, load: &Consignment) -> bool {
        let off_ms = load.delivery.ready_at.ms_since(self.city.now).abs();
        !load.is_cooking() || off_ms <= self.timing.scaled_ms(ABOUT_READY_MS)
    }

    /// Expected wait of a courier for late food. `None` unless it is a reason to free them.
    fn wait_ms(&self, holder: &Holder, from: Position, load: &Consignment) -> Option<i64> {
        let (delivery, now) = (&load.delivery, self.city.now);
        let is_within = |at, ms| now.ms_since(at) < self.timing.scaled_ms(ms);
        let was_freed = delivery.pass_of(holder.courier.id).is_some_and(|pass| {
            pass.reason == PassReason::KitchenLate && is_within(pass.at, AGAIN_AFTER_MS)
        });
        if was_freed || !load.is_cooking() {
            return None;
        }
        let left_ms = delivery.ready_at.ms_since(now);
        let wait_ms = if left_ms > 0 {
            let is_delayed = load.order.first_ready_at.is_some_and(|at| at < delivery.ready_at);
            is_delayed.then(|| left_ms - holder.ride_ms(self.timing, from, delivery.pickup))
        } else {
            // Some kitchens never report food as ready. Only a courier who waits there shows that
            // it is late. It is expected to take as long again.
            let came = delivery.at_store_at.or(delivery.assigned_at);
            let has_waited = came.is_none_or(|at| !is_within(at, SETTLED_MS));
            (has_waited && holder.is_at(delivery.pickup)).then_some(-left_ms)
        };
        wait_ms.filter(|ms| *ms >= self.timing.scaled_ms(LONG_WAIT_MS))
    }
}
