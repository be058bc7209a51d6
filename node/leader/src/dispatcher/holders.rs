//! Judges couriers who have accepted food and not picked it up: are they still coming?

use super::candidates::Candidates;
use dispatch::fleet::Timing;
use domain::courier::Courier;
use domain::delivery::{
    Delivery, DeliveryPairing, DeliveryState, DispatchCommand, PassReason, ReleaseCourier,
};
use domain::ids::{CourierId, DeliveryId};
use domain::limits::{COURIER_SILENT_MS, NO_PROGRESS_MS};
use domain::order::{Order, OrderState};
use domain::position::{Position, metres_between};
use domain::time::{MINUTE_MS, SECOND_MS, Timestamp};
use geo_index::NearbyCourier;
use std::sync::Arc;
use storage::Error;

/// Silence after which a delivery is freed if another courier could take it.
const REPLACED_AFTER_MS: i64 = COURIER_SILENT_MS + 30 * SECOND_MS;
/// Silence after which a delivery is freed in any case.
const GONE_AFTER_MS: i64 = 10 * MINUTE_MS;
/// Time without progress after which a courier who should be on the way loses a delivery. It is
/// twice as long at a counter or a door.
const STALLED_AFTER_MS: i64 = 10 * MINUTE_MS;
/// Metres by which a courier must come nearer to a stop. Less may be an error of the position.
const PROGRESS_M: i64 = 100;
/// Travel time that a courier must gain instead, where the road leads away from the stop.
const PROGRESS_MS: i64 = MINUTE_MS;
/// Distance within which a courier is at a stop, in metres.
const AT_STOP_M: i64 = 200;

/// A delivery with its order.
pub(super) struct Consignment {
    pub(super) delivery: Arc<Delivery>,
    pub(super) order: Arc<Order>,
}

impl Consignment {
    pub(super) fn awaits_pickup(&self) -> bool {
        matches!(self.delivery.status.state(), DeliveryState::Assigned | DeliveryState::AtStore)
    }

    /// Returns whether the kitchen has yet to report the food as ready.
    pub(super) fn is_cooking(&self) -> bool {
        matches!(self.order.status.state(), OrderState::Accepted | OrderState::Preparing)
    }
}

/// A courier who has yet to pick up at least one of their deliveries.
pub(super) struct Holder {
    pub(super) courier: Arc<Courier>,
    pub(super) seen: Option<NearbyCourier>,
    pub(super) loads: Vec<Consignment>,
}

/// A courier's progress since their last step.
#[derive(Debug, Default)]
pub(super) struct Approach {
    /// Deliveries of the courier, with fencing number and state.
    stage: Vec<(DeliveryId, u32, DeliveryState)>,
    /// Shortest way to each stop so far, in metres and in milliseconds.
    nearest: Vec<(i64, i64)>,
    /// Last time at which the courier came nearer, or had no reason to.
    at: Timestamp,
}

impl Holder {
    /// Reads a courier. `None` if they have nothing to pick up.
    pub(super) fn read(city: &Candidates<'_>, id: CourierId) -> Result<Option<Self>, Error> {
        let Some(courier) = city.view.courier(id)? else { return Ok(None) };
        let mut loads = Vec::new();
        for delivery_id in &courier.carrying {
            let Some(delivery) = city.view.delivery(*delivery_id)? else { continue };
            let order = city.view.order(delivery.order_id)?;
            loads.extend(order.map(|order| Consignment { delivery, order }));
        }
        let seen = city.desk.couriers.get(id, city.desk.clock.outside());
        let holds = loads.iter().any(Consignment::awaits_pickup);
        Ok(holds.then_some(Self { courier, seen, loads }))
    }

    /// Deliveries that the courier has yet to pick up.
    pub(super) fn awaited(&self) -> impl Iterator<Item = &Consignment> {
        self.loads.iter().filter(|load| load.awaits_pickup())
    }

    pub(super) fn release(&self, load: &Consignment, reason: PassReason) -> DispatchCommand {
        let pairing = DeliveryPairing::of(&load.delivery, &self.courier);
        DispatchCommand::Release(ReleaseCourier { pairing, reason })
    }

    /// Travel time of this courier between two places.
    pub(super) fn ride_ms(&self, timing: &Timing, from: Position, to: Position) -> i64 {
        i64::from(timing.ride_s(from, to, self.courier.vehicle)) * SECOND_MS
    }

    pub(super) fn is_at(&self, place: Position) -> bool {
        self.seen.as_ref().is_some_and(|seen| metres_between(seen.position, place) <= AT_STOP_M)
    }

    /// Frees a delivery if the courier is silent or comes no nearer. `led_ms` is the time for which
    /// this node has been the leader.
    pub(super) fn judge(
        &self,
        city: &Candidates<'_>,
        timing: &Timing,
        approach: &mut Approach,
        led_ms: i64,
    ) -> Option<DispatchCommand> {
        let silent_ms = self.silent_ms(city.now, led_ms);
        if silent_ms >= REPLACED_AFTER_MS {
            let is_gone = silent_ms >= GONE_AFTER_MS;
            let load = self.awaited().find(|it| is_gone || city.idle(&it.delivery).is_some())?;
            return Some(self.release(load, PassReason::Silent));
        }
        let seen = self.seen.as_ref().filter(|seen| seen.age_ms <= super::FRESH_MS)?;
        self.follow(approach, seen.position, timing, city.now);
        let is_at_stop = self.stops().any(|stop| self.is_at(stop));
        let patience_ms = STALLED_AFTER_MS * if is_at_stop { 2 } else { 1 };
        let load = self.awaited().min_by_key(|load| load.delivery.ready_at)?;
        let is_stalled = city.now.ms_since(approach.at) >= patience_ms;
        is_stalled.then(|| self.release(load, PassReason::NoProgress))
    }

    /// Renews a stored deadline that comes near. It only ends deliveries that no leader watches.
    pub(super) fn extension(&self, now: Timestamp) -> Option<DispatchCommand> {
        let is_near = |at: Timestamp| at.ms_since(now) < NO_PROGRESS_MS / 2;
        let load = self.awaited().find(|load| load.delivery.no_progress_at.is_some_and(is_near))?;
        Some(DispatchCommand::Extend(DeliveryPairing::of(&load.delivery, &self.courier)))
    }

    /// Time since the last position or step. A leader that knows no position counts from its start.
    fn silent_ms(&self, now: Timestamp, led_ms: i64) -> i64 {
        let deliveries = self.loads.iter().map(|load| &load.delivery);
        let steps = deliveries.flat_map(|it| [it.assigned_at, it.at_store_at, it.last_step_at]);
        let unseen_ms = self.seen.as_ref().map_or(led_ms, |seen| seen.age_ms);
        steps.flatten().map(|at| now.ms_since(at)).fold(unseen_ms, i64::min)
    }

    /// Places that the courier has a reason to go to. After an arrival at the counter these include
    /// the door, since couriers forget to report the pick-up.
    fn stops(&self) -> impl Iterator<Item = Position> {
        self.loads.iter().flat_map(|load| {
            let has_arrived = load.delivery.status.state() != DeliveryState::Assigned;
            std::iter::once(load.delivery.pickup).chain(has_arrived.then_some(load.delivery.drop))
        })
    }

    /// Updates the courier's progress with their position.
    fn follow(&self, approach: &mut Approach, from: Position, timing: &Timing, now: Timestamp) {
        let deliveries = self.loads.iter().map(|load| &load.delivery);
        let stage: Vec<_> = deliveries.map(|it| (it.id, it.fence, it.status.state())).collect();
        let way = |stop| (metres_between(from, stop), self.ride_ms(timing, from, stop));
        let ways: Vec<(i64, i64)> = self.stops().map(way).collect();
        let waits = self.awaited().any(|it| it.is_cooking() && self.is_at(it.delivery.pickup));
        let has_time = self.awaited().all(|load| {
            load.delivery.ready_at.ms_since(now) > self.ride_ms(timing, from, load.delivery.pickup)
        });
        if waits || has_time || stage != approach.stage {
            *approach = Approach { stage, nearest: ways, at: now };
            return;
        }
        for (best, (metres, ms)) in approach.nearest.iter_mut().zip(ways) {
            if metres <= best.0 - PROGRESS_M || ms <= best.1 - timing.scaled_ms(PROGRESS_MS) {
                *best = (best.0.min(metres), best.1.min(ms));
                approach.at = now;
            }
        }
    }
}
