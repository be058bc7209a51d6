//! Records attempts to reach the customer. A courier must have tried before reporting them absent.

use super::DeliveryStatus;
use super::advance::order_of_courier;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::{CourierId, OrderId};
use crate::limits::CONTACTS;
use crate::outcome::{Outcome, Stop};
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Records an attempt to reach the customer. Allowed only for the courier of the delivery.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogContact {
    pub courier_id: CourierId,
    pub order_id: OrderId,
    pub fence: Option<u32>,
    /// Id of the attempt, so that a repeat does not count twice.
    pub event_id: Digest,
}

pub(crate) fn log_contact(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: LogContact,
) -> Result<Outcome, Stop> {
    let LogContact { courier_id, order_id, fence, event_id } = command;
    let told = Some(event_id);
    let mut case = order_of_courier(city, stamp, actor, courier_id, order_id, fence, told)?;
    let delivery = case.delivery().ok_or(Rejection::OrderUnknown)?;
    let delivery_id = delivery.id;
    match delivery.status {
        DeliveryStatus::PickedUp { .. } | DeliveryStatus::AtDoor { .. } => {}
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
    case.change_delivery(|delivery| {
        if delivery.contacts.len() >= CONTACTS {
            delivery.contacts.remove(0);
        }
        delivery.contacts.push(stamp.at);
    });
    case.hear(told);
    case.event(Event::CustomerContacted { delivery_id, order_id, courier_id });
    Ok(case.yes())
}
