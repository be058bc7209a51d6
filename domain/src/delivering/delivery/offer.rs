//! Offers deliveries to couriers.

use super::{Delivery, DeliveryStatus};
use crate::Rule;
use crate::account::OperatorRole;
use crate::authority::{is_operator, is_system};
use crate::city::DispatchTerms;
use crate::correction::RequestKey;
use crate::courier::Courier;
use crate::deadline::Due;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::{CourierId, DeliveryId, OfferId};
use crate::level::Level;
use crate::limits::OFFER_MS;
use crate::order::case::OrderCase;
use crate::outcome::{Outcome, Stop};
use crate::rejection::Rejection;
use crate::time::Timestamp;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Offers an unassigned delivery to a courier. Proposed by the leader or an operator. Rejected
/// unless the delivery still has this fencing number and the courier is free. An operator who has
/// talked to the courier may repeat a declined offer, replace an open one, and exceed the portions
/// and the range of the vehicle.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OfferDelivery {
    pub delivery_id: DeliveryId,
    pub courier_id: CourierId,
    /// The delivery's fencing token at the time when the courier was chosen.
    pub fence: u32,
    /// Identifies the request, so that its late repeat changes nothing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key: Option<RequestKey>,
}

impl OfferDelivery {
    pub(crate) fn since(&self) -> Level {
        if self.key.is_some() { Level::FIVE } else { Level::ONE }
    }
}

pub(crate) fn offer_delivery(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: OfferDelivery,
) -> Result<Outcome, Stop> {
    let OfferDelivery { delivery_id, courier_id, fence, key } = command;
    let by_operator = !is_system(actor);
    if by_operator && !is_operator(city, actor, OperatorRole::Support)? {
        return Err(Rejection::Forbidden.into());
    }
    let insists = by_operator && stamp.level.has(Rule::OperatorsInsist);
    let delivery = city.delivery(delivery_id)?.ok_or(Rejection::DeliveryUnknown)?;
    let courier = city.courier(courier_id)?.ok_or(Rejection::CourierUnknown)?;
    if key.is_some() {
        city.order(delivery.order_id)?.ok_or(Rejection::DeliveryUnknown)?.stop_repeat(key)?;
    }
    let is_with_them = insists && delivery.status.busy_with() == Some(courier_id);
    if is_with_them || is_offered_so(&delivery, courier_id, fence) {
        return Ok(Outcome::unchanged(delivery.revision));
    }
    let free = match delivery.status {
        DeliveryStatus::Unassigned => delivery.fence == fence,
        DeliveryStatus::Offering { .. } => insists && delivery.fence == fence,
        DeliveryStatus::Waiting
        | DeliveryStatus::Assigned { .. }
        | DeliveryStatus::AtStore { .. }
        | DeliveryStatus::PickedUp { .. }
        | DeliveryStatus::AtDoor { .. }
        | DeliveryStatus::Delivered { .. }
        | DeliveryStatus::Failed { .. }
        | DeliveryStatus::Returning { .. }
        | DeliveryStatus::Returned { .. }
        | DeliveryStatus::Disposed { .. }
        | DeliveryStatus::Cancelled
        | DeliveryStatus::Lost { .. } => false,
    };
    let declined = !insists && !delivery.may_ask(courier_id, stamp.at);
    let terms = DispatchTerms::at(city, stamp.at)?;
    let fits = match by_operator {
        true => terms.has_room(&courier),
        false => terms.misfit(city, &courier, &delivery, None)?.is_none(),
    };
    if !free || !fits || !may_be_asked(&courier) || declined {
        return Err(Rejection::NotOfferable.into());
    }
    let mut case =
        OrderCase::load(city, stamp, delivery.order_id)?.ok_or(Rejection::DeliveryUnknown)?;
    case.keep_request(key);
    case.withdraw_offer();
    case.offer_to(Arc::unwrap_or_clone(courier));
    Ok(case.yes())
}

impl OrderCase {
    /// Offers the unassigned delivery to a courier, increases its fencing number, and schedules the
    /// offer's expiry.
    pub(super) fn offer_to(&mut self, courier: Courier) {
        let Some(delivery) = self.delivery() else { return };
        let (delivery_id, order_id, fence) = (delivery.id, delivery.order_id, delivery.fence + 1);
        let (courier_id, expires_at) = (courier.id, self.offer_expiry());
        let offer_id = OfferId::of(delivery_id, fence);
        self.turn_to(courier_id);
        self.fix_pay();
        self.replace_courier(courier);
        self.change_courier(|courier| courier.offered = Some(delivery_id));
        self.change_delivery(|delivery| delivery.fence = fence);
        self.move_delivery(DeliveryStatus::Offering { offer_id, courier_id, expires_at });
        self.set_deadline(expires_at, Due::OfferExpires(delivery_id, fence));
        self.event(Event::DeliveryOffered { delivery_id, order_id, courier_id, expires_at, fence });
    }

    /// Time at which an offer that is made now expires.
    pub(super) fn offer_expiry(&self) -> Timestamp {
        self.at().plus_ms(self.rules().offer_ms.clamp(*OFFER_MS.start(), *OFFER_MS.end()))
    }
}

/// Whether the delivery's open offer was created by an identical command, so that this command is a
/// retry.
pub(super) fn is_offered_so(delivery: &Delivery, courier_id: CourierId, seen: u32) -> bool {
    matches!(delivery.status, DeliveryStatus::Offering { courier_id: asked, .. }
        if asked == courier_id && seen.checked_add(1) == Some(delivery.fence))
}

/// True if the courier may work, is on shift, and has no open offer.
pub(super) fn may_be_asked(courier: &Courier) -> bool {
    courier.may_carry() && courier.online && courier.offered.is_none()
}
