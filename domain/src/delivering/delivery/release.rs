//! Takes a delivery from its courier before pick-up, or gives the courier more time.

use super::planned::awaits_pickup;
use super::{DeliveryPairing, DeliveryState, DeliveryStatus, PassReason};
use crate::Rule;
use crate::account::OperatorRole;
use crate::authority::{is_operator, is_system, require_courier};
use crate::correction::RequestKey;
use crate::courier::Courier;
use crate::deadline::Deadline;
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::ids::{CourierId, DeliveryId, OrderId};
use crate::level::Level;
use crate::limits::NO_PROGRESS_MS;
use crate::order::case::OrderCase;
use crate::outcome::{Changes, Outcome, Stop};
use crate::rejection::Rejection;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};

/// Returns a delivery that the courier cannot make. Allowed only for its courier, before pick-up.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DropDelivery {
    pub courier_id: CourierId,
    pub order_id: OrderId,
    pub fence: Option<u32>,
}

/// Takes the delivery from its courier. Allowed for operators and the leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnassignDelivery {
    pub delivery_id: DeliveryId,
    pub reason: String,
    /// Identifies the request, so that its late repeat changes nothing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key: Option<RequestKey>,
}

impl UnassignDelivery {
    pub(crate) fn since(&self) -> Level {
        if self.key.is_some() { Level::FIVE } else { Level::ONE }
    }
}

/// Takes the delivery from its courier, for a reason that the leader has observed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReleaseCourier {
    pub pairing: DeliveryPairing,
    /// Only `NoProgress` counts in the courier's score.
    pub reason: PassReason,
}

pub(crate) fn drop_delivery(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: DropDelivery,
) -> Result<Outcome, Stop> {
    let DropDelivery { courier_id, order_id, fence } = command;
    require_courier(city, actor, courier_id)?;
    let mut case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::OrderUnknown)?;
    let delivery = case.delivery().ok_or(Rejection::OrderUnknown)?;
    if delivery.status.holder() != Some(courier_id) {
        // The courier has given it back already.
        return Err(if delivery.was_passed_by(courier_id) {
            Stop::Repeated(delivery.revision)
        } else {
            Rejection::NotYours.into()
        });
    }
    if fence.is_some_and(|fence| fence != delivery.fence) {
        return Err(Rejection::NotYours.into());
    }
    Ok(match delivery.status {
        DeliveryStatus::Assigned { .. } | DeliveryStatus::AtStore { .. } => {
            case.let_go_with_mark(city, PassReason::GaveBack)?;
            case.yes()
        }
        DeliveryStatus::Waiting
        | DeliveryStatus::Unassigned
        | DeliveryStatus::Offering { .. }
        | DeliveryStatus::PickedUp { .. }
        | DeliveryStatus::AtDoor { .. }
        | DeliveryStatus::Delivered { .. }
        | DeliveryStatus::Failed { .. }
        | DeliveryStatus::Returning { .. }
        | DeliveryStatus::Returned { .. }
        | DeliveryStatus::Disposed { .. }
        | DeliveryStatus::Cancelled
        | DeliveryStatus::Lost { .. } => {
            return Err(Rejection::OutOfOrder { state: delivery.status.state() }.into());
        }
    })
}

pub(crate) fn unassign_delivery(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: UnassignDelivery,
) -> Result<Outcome, Stop> {
    let UnassignDelivery { delivery_id, reason, key } = command;
    if !is_system(actor) && !is_operator(city, actor, OperatorRole::Support)? {
        return Err(Rejection::Forbidden.into());
    }
    let delivery = city.delivery(delivery_id)?.ok_or(Rejection::DeliveryUnknown)?;
    field::newer_reason(stamp.level, &reason, 0)?;
    let mut case =
        OrderCase::load(city, stamp, delivery.order_id)?.ok_or(Rejection::DeliveryUnknown)?;
    case.order().stop_repeat(key)?;
    Ok(match delivery.status {
        DeliveryStatus::Assigned { .. } | DeliveryStatus::AtStore { .. } => {
            case.keep_request(key);
            case.give_back();
            case.yes()
        }
        // The delivery has no courier, as requested.
        DeliveryStatus::Unassigned | DeliveryStatus::Offering { .. } => {
            Outcome::unchanged(delivery.revision)
        }
        DeliveryStatus::Waiting
        | DeliveryStatus::PickedUp { .. }
        | DeliveryStatus::AtDoor { .. }
        | DeliveryStatus::Delivered { .. }
        | DeliveryStatus::Failed { .. }
        | DeliveryStatus::Returning { .. }
        | DeliveryStatus::Returned { .. }
        | DeliveryStatus::Disposed { .. }
        | DeliveryStatus::Cancelled
        | DeliveryStatus::Lost { .. } => {
            return Err(Rejection::OutOfOrder { state: delivery.status.state() }.into());
        }
    })
}

/// Takes the delivery from a courier who did not arrive at the kitchen, and searches for another
/// one.
pub(crate) fn replace_silent_courier(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    delivery_id: DeliveryId,
    fence: u32,
) -> Result<Outcome, Stop> {
    let delivery = city.delivery(delivery_id)?;
    let awaited = delivery.filter(|delivery| {
        delivery.fence == fence && delivery.no_progress_at == Some(deadline.due_at)
    });
    let delivery = awaited.ok_or(Rejection::NotDue)?;
    let mut case = OrderCase::load(city, stamp, delivery.order_id)?.ok_or(Rejection::NotDue)?;
    case.let_go_with_mark(city, PassReason::NoProgress)?;
    Ok(case.yes())
}

pub(super) fn release_courier(
    city: &impl View,
    stamp: &Stamp,
    command: ReleaseCourier,
) -> Result<Outcome, Stop> {
    let ReleaseCourier { pairing, reason } = command;
    let (delivery, courier) = pairing.load(city)?;
    let holds = delivery.status.holder() == Some(courier.id);
    if !holds && delivery.pass_of(courier.id).is_some_and(|pass| pass.fence == pairing.fence) {
        return Ok(Outcome::unchanged(delivery.revision));
    }
    if !holds || !awaits_pickup(&delivery) || !pairing.is_current(&delivery, &courier) {
        return Err(Rejection::NotDue.into());
    }
    let mut case = OrderCase::load(city, stamp, delivery.order_id)?.ok_or(Rejection::NotDue)?;
    if reason == PassReason::NoProgress {
        case.let_go_with_mark(city, reason)?;
    } else {
        case.let_go(reason, false);
    }
    Ok(case.yes())
}

/// Renews the deadline for the courier's arrival at the kitchen, once half of its time is over.
pub(super) fn extend_deadline(
    city: &impl View,
    stamp: &Stamp,
    pairing: DeliveryPairing,
) -> Result<Outcome, Stop> {
    let (delivery, courier) = pairing.load(city)?;
    let due_at = delivery.no_progress_at.filter(|_| pairing.is_current(&delivery, &courier));
    if due_at.ok_or(Rejection::NotDue)?.ms_since(stamp.at) > NO_PROGRESS_MS / 2 {
        return Ok(Outcome::unchanged(delivery.revision));
    }
    let mut case = OrderCase::load(city, stamp, delivery.order_id)?.ok_or(Rejection::NotDue)?;
    case.expect_progress(DeliveryState::Assigned);
    Ok(case.yes())
}

/// Frees the food that a courier whose shift ends has not picked up, from feature level 3 on. If
/// the courier ends it, that counts as giving one delivery back. The caller writes their record.
pub(crate) fn release_at_shift_end(
    city: &impl View,
    mut changes: Changes,
    mut courier: Courier,
    mut by_courier: bool,
) -> Result<(Changes, Courier), Unreadable> {
    if changes.stamp().level.has(Rule::StrandedDeliveries) {
        for delivery_id in courier.carrying.clone() {
            let mut case = OrderCase::of_courier(city, changes, delivery_id, courier)?;
            if case.delivery().is_some_and(awaits_pickup) && std::mem::take(&mut by_courier) {
                case.let_go_with_mark(city, PassReason::ShiftEnded)?;
            } else {
                case.let_go(PassReason::ShiftEnded, false);
            }
            (changes, courier) = case.save_but_courier()?;
        }
    }
    Ok((changes, courier))
}

impl OrderCase {
    /// Takes the delivery from its courier, and counts that in their score once for each delivery.
    fn let_go_with_mark(&mut self, city: &impl View, reason: PassReason) -> Result<(), Unreadable> {
        let Some(courier_id) = self.holder() else { return Ok(()) };
        let before = self.delivery().and_then(|delivery| delivery.pass_of(courier_id));
        if !before.is_some_and(|pass| pass.marked) {
            self.judge_given_back(city, courier_id)?;
        }
        self.let_go(reason, true);
        Ok(())
    }
}
