//! Reports deliveries that failed after pick-up. An operator decides what happens to the food.

use super::advance::{moment, order_of_courier};
use super::{Delivery, DeliveryStatus};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{CourierId, OrderId};
use crate::level::Level;
use crate::limits::{ABSENT_WAIT_MS, CONTACTS_BEFORE_ABSENT};
use crate::outcome::{Outcome, Stop};
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::time::Timestamp;
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Reports a failed delivery after pick-up. Allowed only for the courier of the delivery.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FailDelivery {
    pub courier_id: CourierId,
    pub order_id: OrderId,
    pub reason: FailReason,
    pub fence: Option<u32>,
    pub occurred_at: Option<Timestamp>,
    /// Id of the phone's report, so that sending it twice changes nothing.
    pub event_id: Option<Digest>,
    /// True if the courier reports an absent customer without a position near the door.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub away: bool,
}

impl FailDelivery {
    pub(crate) fn since(&self) -> Level {
        if self.away { Level::FOUR } else { Level::ONE }
    }
}

/// Reason why a delivery failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FailReason {
    CustomerAbsent,
    WrongAddress,
    Refused,
    Unsafe,
    Damaged,
    Lost,
    Accident,
    Vehicle,
}

impl FailReason {
    /// Name in the API and in the audit chain.
    pub fn name(self) -> &'static str {
        match self {
            Self::CustomerAbsent => "customer_absent",
            Self::WrongAddress => "wrong_address",
            Self::Refused => "refused",
            Self::Unsafe => "unsafe",
            Self::Damaged => "damaged",
            Self::Lost => "lost",
            Self::Accident => "accident",
            Self::Vehicle => "vehicle",
        }
    }
}

pub(crate) fn fail_delivery(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: FailDelivery,
) -> Result<Outcome, Stop> {
    let FailDelivery { courier_id, order_id, reason, fence, occurred_at, event_id, away } = command;
    let mut case = order_of_courier(city, stamp, actor, courier_id, order_id, fence, event_id)?;
    let delivery = case.delivery().ok_or(Rejection::OrderUnknown)?;
    let delivery_id = delivery.id;
    match delivery.status {
        DeliveryStatus::PickedUp { .. } | DeliveryStatus::AtDoor { .. } => {}
        DeliveryStatus::Failed { reason: said, .. } if said == reason => {
            return Ok(case.accept_repeated_step(event_id));
        }
        DeliveryStatus::Waiting
        | DeliveryStatus::Unassigned
        | DeliveryStatus::Offering { .. }
        | DeliveryStatus::Assigned { .. }
        | DeliveryStatus::AtStore { .. }
        | DeliveryStatus::Delivered { .. }
        | DeliveryStatus::Failed { .. }
        | DeliveryStatus::Returning { .. }
        | DeliveryStatus::Returned { .. }
        | DeliveryStatus::Disposed { .. }
        | DeliveryStatus::Cancelled
        | DeliveryStatus::Lost { .. } => {
            let state = delivery.status.state();
            return Err(Rejection::OutOfOrder { state }.into());
        }
    }
    let occurred_at = moment(delivery, stamp.at, occurred_at)?;
    if reason == FailReason::CustomerAbsent && !has_waited(delivery, stamp.at, occurred_at) {
        let rule = "absent: only after 8 minutes at the door and 2 attempts to reach the customer";
        return Err(field::invalid("/reason", rule).into());
    }
    if away {
        return Err(Rejection::NotAtDoor.into());
    }
    case.change_delivery(|delivery| {
        delivery.last_step_at = Some(occurred_at);
        delivery.fail_reason = Some(reason);
    });
    case.happened_at(occurred_at);
    case.hear(event_id);
    case.move_delivery(DeliveryStatus::Failed { courier_id, reason });
    case.event(Event::DeliveryFailed { delivery_id, order_id, courier_id, reason });
    Ok(case.yes())
}

/// Whether the courier waited long enough at the door and tried often enough to reach the customer.
/// Both times are from the courier's clock, unless the arrival was only detected.
fn has_waited(delivery: &Delivery, now: Timestamp, occurred_at: Timestamp) -> bool {
    // A clock that runs ahead must not lengthen the wait.
    let until = occurred_at.min(now);
    let arrived_at = delivery.detected_at.or(delivery.last_step_at);
    matches!(delivery.status, DeliveryStatus::AtDoor { .. })
        && arrived_at.is_some_and(|since| until.ms_since(since) >= ABSENT_WAIT_MS)
        && delivery.contacts.len() >= CONTACTS_BEFORE_ABSENT
}
