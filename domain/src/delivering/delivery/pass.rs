//! Remembers the couriers who did not take or keep a delivery, and decides when to ask them again.
//!
//! Couriers are asked in turns. Those who missed an offer wait until nobody has been asked for a
//! while, so everybody else who can take the delivery comes first.

use super::{Delivery, DeliveryPairing, DeliveryStatus};
use crate::Rule;
use crate::entry::Stamp;
use crate::ids::{CourierId, DeliveryId};
use crate::order::case::OrderCase;
use crate::outcome::{Outcome, Stop};
use crate::rejection::Rejection;
use crate::time::{MINUTE_MS, SECOND_MS, Timestamp};
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// Time without an offer after which couriers who missed one are asked again.
const NEXT_TURN_MS: i64 = 20 * SECOND_MS;
/// Pause after a courier's first refusal of a delivery. Each further one adds as much.
const REFUSED_MS: i64 = 3 * MINUTE_MS;
/// Longest pause before a courier is asked again.
const LONGEST_PAUSE_MS: i64 = 10 * MINUTE_MS;
/// Pause after a courier was freed from a late kitchen, in which they are offered other food.
const KITCHEN_LATE_MS: i64 = MINUTE_MS;
/// Most passes that a delivery remembers.
const PASSES: usize = 64;
/// Number of offers of a delivery after which repeating a missed one causes no notification.
const NOTIFIED_OFFERS: u32 = 3;

/// Occasion on which a courier did not take a delivery, or did not keep it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pass {
    pub courier_id: CourierId,
    pub reason: PassReason,
    pub at: Timestamp,
    /// Fencing number of the offer or assignment that has ended.
    pub fence: u32,
    /// Number of times that the courier has refused this delivery so far.
    pub refusals: u32,
    /// True if this delivery already counts as given back in the courier's score.
    pub marked: bool,
}

/// Reason why a courier did not take or keep a delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PassReason {
    /// The offer expired.
    Missed,
    /// The courier declined the offer.
    Declined,
    /// The courier gave the delivery back.
    GaveBack,
    /// An operator took the delivery away.
    Removed,
    /// The courier's shift ended.
    ShiftEnded,
    /// The courier sent neither positions nor steps.
    Silent,
    /// The courier came no nearer to the restaurant.
    NoProgress,
    /// The food was late, and other food was ready.
    KitchenLate,
}

impl Delivery {
    /// Returns whether the dispatcher may offer the delivery to this courier at `now`.
    pub fn may_ask(&self, courier_id: CourierId, now: Timestamp) -> bool {
        let is_free = !self.declined_by.contains(&courier_id)
            || self.status == DeliveryStatus::Unassigned
                && self.asks_again_at(courier_id).is_some_and(|at| at <= now);
        is_free && !self.requested_by.contains(&courier_id)
    }

    /// Couriers to whom the dispatcher may not offer the delivery at `now`.
    pub fn barred(&self, now: Timestamp) -> BTreeSet<CourierId> {
        self.declined_by
            .union(&self.requested_by)
            .copied()
            .filter(|id| !self.may_ask(*id, now))
            .collect()
    }

    /// Latest pass of a courier. `None` if there was none since feature level 3.
    pub fn pass_of(&self, courier_id: CourierId) -> Option<&Pass> {
        self.passes.iter().find(|pass| pass.courier_id == courier_id)
    }

    /// End of the pause after a courier's pass. `None` if no pass is stored.
    pub fn asks_again_at(&self, courier_id: CourierId) -> Option<Timestamp> {
        let pass = self.pass_of(courier_id)?;
        let pause_ms = match pass.reason {
            PassReason::ShiftEnded => return Some(pass.at),
            PassReason::Missed | PassReason::Silent => 0,
            PassReason::KitchenLate => KITCHEN_LATE_MS,
            PassReason::Declined | PassReason::GaveBack | PassReason::NoProgress => {
                (REFUSED_MS * i64::from(pass.refusals)).min(LONGEST_PAUSE_MS)
            }
            PassReason::Removed => LONGEST_PAUSE_MS,
        };
        Some(pass.at.plus_ms(pause_ms).max(self.passes.last()?.at.plus_ms(NEXT_TURN_MS)))
    }

    /// Returns whether the courier has ever missed, declined or lost the delivery.
    pub fn was_passed_by(&self, courier_id: CourierId) -> bool {
        self.declined_by.contains(&courier_id) || self.pass_of(courier_id).is_some()
    }
}

/// Returns whether an offer needs no notification: the courier keeps missing it, or took the
/// delivery without being asked.
pub(crate) fn is_quiet_offer(
    city: &impl View,
    delivery_id: DeliveryId,
    courier_id: CourierId,
    (fence, expires_at): (u32, Timestamp),
) -> Result<bool, Unreadable> {
    let Some(delivery) = city.delivery(delivery_id)? else { return Ok(false) };
    let missed = delivery.pass_of(courier_id).is_some_and(|pass| pass.reason == PassReason::Missed);
    Ok(missed && fence > NOTIFIED_OFFERS || delivery.assigned_at == Some(expires_at))
}

impl OrderCase {
    /// Records that a courier did not take or keep the delivery under its current fencing number.
    pub(super) fn note_pass(&mut self, courier_id: CourierId, reason: PassReason, marked: bool) {
        use PassReason::{Declined, GaveBack, NoProgress};
        let (at, level) = (self.at(), self.level());
        self.change_delivery(|delivery| {
            delivery.declined_by.insert(courier_id);
            if !level.has(Rule::RepeatedOffers) {
                return;
            }
            let before = delivery.pass_of(courier_id).copied();
            let refuses = matches!(reason, Declined | GaveBack | NoProgress);
            let refusals = before.map_or(0, |pass| pass.refusals) + u32::from(refuses);
            let marked = marked || before.is_some_and(|pass| pass.marked);
            let fence = delivery.fence;
            delivery.passes.retain(|pass| pass.courier_id != courier_id);
            delivery.passes.push(Pass { courier_id, reason, at, fence, refusals, marked });
            if delivery.passes.len() > PASSES {
                let oldest = delivery.passes.remove(0);
                delivery.declined_by.remove(&oldest.courier_id);
            }
        });
    }

    /// Prepares the unassigned delivery for an offer to this courier. Asking somebody again begins
    /// a new turn for all whose pause has ended.
    pub(super) fn turn_to(&mut self, courier_id: CourierId) {
        let (now, level) = (self.at(), self.level());
        self.change_delivery(|delivery| {
            if level.has(Rule::RepeatedOffers) && delivery.declined_by.remove(&courier_id) {
                delivery.declined_by = delivery.barred(now);
            }
        });
    }
}

pub(super) fn ask_again(
    city: &impl View,
    stamp: &Stamp,
    pairing: DeliveryPairing,
) -> Result<Outcome, Stop> {
    let (delivery, courier) = pairing.load(city)?;
    if !delivery.declined_by.contains(&courier.id) {
        return Ok(Outcome::unchanged(delivery.revision));
    }
    if !pairing.is_current(&delivery, &courier) {
        return Err(Rejection::NotDue.into());
    }
    let mut case =
        OrderCase::load(city, stamp, delivery.order_id)?.ok_or(Rejection::DeliveryUnknown)?;
    case.change_delivery(|delivery| {
        delivery.declined_by.remove(&courier.id);
    });
    Ok(case.yes())
}
