//! Lets couriers take a delivery that waits, without an open offer.

use super::{Delivery, DeliveryStatus, Pass, PassReason};
use crate::authority::require_courier;
use crate::city::DispatchTerms;
use crate::courier::Courier;
use crate::entry::{Actor, Stamp};
use crate::ids::{CourierId, DeliveryId, OrderId};
use crate::order::case::OrderCase;
use crate::outcome::{Changes, Outcome, Stop};
use crate::rejection::Rejection;
use crate::time::{MINUTE_MS, Timestamp};
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Time before the food is ready from which couriers may take a delivery themselves.
const TAKEN_AHEAD_MS: i64 = 15 * MINUTE_MS;

/// Assigns a waiting delivery to the courier who asks for it, and withdraws their open offer of
/// another one. Repeating it changes nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TakeDelivery {
    pub courier_id: CourierId,
    pub order_id: OrderId,
}

impl Delivery {
    /// Returns whether a courier may take the delivery at `now`, provided that it fits them.
    pub fn waits_for(&self, courier: &Courier, now: Timestamp) -> bool {
        let courier_id = courier.id;
        if self.requested_by.contains(&courier_id) {
            return false;
        }
        let reason = self.pass_of(courier_id).map(|pass| pass.reason);
        if let DeliveryStatus::Offering { courier_id: asked, .. } = self.status {
            // A courier whose phone was silent may be standing at the counter.
            return asked == courier_id || reason == Some(PassReason::Silent);
        }
        let is_due = self.fence > 0 || self.ready_at.ms_since(now) <= TAKEN_AHEAD_MS;
        let is_removed = reason == Some(PassReason::Removed) && !self.may_ask(courier_id, now);
        // Choosing their own orders would let couriers turn coupons into pay.
        let is_own = reason.is_none() && self.customer_id == courier.account_id;
        self.status == DeliveryStatus::Unassigned && is_due && !is_removed && !is_own
    }

    /// Returns whether the last offer was this courier's, and has expired.
    pub(super) fn was_just_missed_by(&self, courier_id: CourierId) -> bool {
        let is_last = |pass: &Pass| pass.reason == PassReason::Missed && pass.fence == self.fence;
        self.status == DeliveryStatus::Unassigned && self.pass_of(courier_id).is_some_and(is_last)
    }
}

pub(super) fn take_delivery(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: TakeDelivery,
) -> Result<Outcome, Stop> {
    let TakeDelivery { courier_id, order_id } = command;
    require_courier(city, actor, courier_id)?;
    let delivery = city.delivery(DeliveryId::of(order_id))?.ok_or(Rejection::OrderUnknown)?;
    if delivery.status.holder() == Some(courier_id) {
        return Ok(Outcome::unchanged(delivery.revision));
    }
    let courier = city.courier(courier_id)?.ok_or(Rejection::CourierUnknown)?;
    if !delivery.waits_for(&courier, stamp.at) {
        return Err(Rejection::OfferClosed.into());
    }
    if courier.offered == Some(delivery.id) {
        let answer = super::TakeOffer { courier_id, order_id, fence: None };
        return super::answer::take_offer(city, stamp, actor, answer);
    }
    let misfit = DispatchTerms::at(city, stamp.at)?.misfit(city, &courier, &delivery, None)?;
    if !courier.online || !courier.may_carry() || misfit.is_some() {
        return Err(Rejection::NotOfferable.into());
    }
    let (mut changes, mut courier) = (Changes::new(stamp), Arc::unwrap_or_clone(courier));
    if let Some(other) = courier.offered {
        let mut case = OrderCase::of_courier(city, changes, other, courier)?;
        case.withdraw_offer();
        (changes, courier) = case.save_but_courier()?;
    }
    let mut case = match delivery.status.busy_with() {
        Some(asked) => {
            let asked = city.courier(asked)?.ok_or(Rejection::CourierUnknown)?;
            let asked = Arc::unwrap_or_clone(asked);
            let mut case = OrderCase::of_courier(city, changes, delivery.id, asked)?;
            case.withdraw_offer();
            case.replace_courier(courier);
            case
        }
        None => OrderCase::of_courier(city, changes, delivery.id, courier)?,
    };
    // The app of a courier who answers late goes on with the fencing number of the offer.
    let fence = delivery.fence + u32::from(!delivery.was_just_missed_by(courier_id));
    case.assign(courier_id, fence, stamp.at);
    Ok(case.yes())
}
