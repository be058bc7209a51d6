//! Changes the door, the contact, the note or the time of a running order.

use super::{RequestKey, own_or_desk};
use crate::authority::{AffectedParty, require_other_judge};
use crate::city::{DispatchTerms, terms_of};
use crate::delivery::DeliveryState;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::OrderId;
use crate::limits::FREE_MOVE_M;
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::order::place::OrderRequest;
use crate::order::sale::{check_destination, reaches};
use crate::order::schedule::OrderTiming;
use crate::order::{
    ChangedBy, Destination, Forecast, Order, OrderStatus, RoadDistance, StepKind, Window, travel_ms,
};
use crate::outcome::{Outcome, Stop};
use crate::position::metres_between;
use crate::pricing::{Receipt, TripFee};
use crate::rejection::Rejection;
use crate::sealed::Sealed;
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Changes a running order. Allowed for its customer, support staff and operators. A field that is
/// `None` stays as it is.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeOrder {
    pub order_id: OrderId,
    pub key: RequestKey,
    pub door: Option<NewDoor>,
    /// Name and phone number, encrypted, with the tag of that number.
    pub contact: Option<(Sealed, u16)>,
    /// Note for the kitchen, encrypted.
    pub note: Option<Sealed>,
    pub when: Option<OrderTiming>,
    /// Forecast for an order that gives up its time slot.
    pub forecast: Option<Forecast>,
    /// Total that the sender has agreed to. Required if the total changes.
    pub expected_total: Option<Money>,
    /// True if the desk leaves the price as it is.
    pub keep_price: bool,
}

/// A door with its distances from the kitchen.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewDoor {
    pub destination: Destination,
    pub distance_m: u32,
    pub road: Option<RoadDistance>,
}

pub(super) fn change_order(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: ChangeOrder,
) -> Result<Outcome, Stop> {
    let (mut case, by_desk) = own_or_desk(city, stamp, actor, command.order_id)?;
    let before = case.order().clone();
    case.begin_correction(command.key, by_desk)?;
    case.require_running()?;
    if command.keep_price && !by_desk {
        return Err(field::invalid("/keep_price", "for support only").into());
    }
    let when = command.when.filter(|when| *when != before.when);
    let (door, contact, note) = (command.door, command.contact, command.note);
    if door.is_none() && contact.is_none() && note.is_none() && when.is_none() {
        return Ok(Outcome::unchanged(before.revision));
    }
    if let Some((contact, tag)) = contact {
        field::sealed("/phone", &contact)?;
        let order = case.order_mut();
        (order.contact, order.phone_tag) = (Some(contact), Some(tag));
        case.count_call(city)?;
    }
    if let Some(note) = note {
        field::sealed("/note", &note)?;
        // The cooks would miss a later note, and it may name an allergy.
        if matches!(before.status, OrderStatus::Ready | OrderStatus::HandedOff) {
            return Err(case.moved_on());
        }
        case.order_mut().note = note;
        case.alert_kitchen();
    }
    let is_far = door.map(|door| case.move_door(city, door, by_desk)).transpose()? == Some(true);
    let is_doubted = case.order().door() != before.door()
        && !case.passes_rules(city, stamp, before.receipt.total, before.marks)?;
    if by_desk && (is_far || when.is_some()) {
        let carrier = case.holder().map(AffectedParty::Courier);
        require_other_judge(city, stamp, actor, carrier.as_slice())?;
    } else if is_far && is_doubted {
        return Err(Rejection::SupportNeeded.into());
    }
    if let Some(when) = when {
        case.reschedule(city, stamp, (when, command.forecast), by_desk)?;
    }
    if is_far && !command.keep_price {
        // The restaurant pays for the way, so its customer does not choose a longer one.
        if before.kind.hire.is_some() && !by_desk {
            return Err(Rejection::SupportNeeded.into());
        }
        case.reprice_hire(city, stamp)?;
    }
    if is_far || when.is_some() {
        let receipt = case.priced_way(city, is_far)?;
        // A courier keeps the pay that they have accepted, so the fee does not fall either.
        let stays = case.holder().is_some() && receipt.total < before.receipt.total;
        if !command.keep_price && !stays {
            let order = case.order_mut();
            order.corrections.priced_m.take_if(|_| is_far);
            if receipt.total == before.receipt.total {
                order.receipt.zone_id = receipt.zone_id;
            } else {
                case.agree(city, stamp, &receipt, command.expected_total)?;
                case.put_receipt(city, receipt)?;
            }
        }
    }
    case.report_change(&before, actor, changed_by(&before, by_desk));
    Ok(case.yes())
}

fn changed_by(order: &Order, by_desk: bool) -> ChangedBy {
    match by_desk {
        true => ChangedBy::Support,
        false if order.is_for_guest() => ChangedBy::Restaurant,
        false => ChangedBy::Customer,
    }
}

impl Order {
    /// Describes the order as a request without dishes, to check its door and time again.
    pub fn as_request(&self) -> OrderRequest {
        OrderRequest {
            restaurant_id: self.restaurant_id,
            basket: Vec::new(),
            fulfilment: self.fulfilment,
            when: self.when,
            destination: self.destination.clone(),
            distance_m: self.distance_m,
            road: self.road,
            coupon_code: None,
            forecast: None,
        }
    }
}

impl OrderCase {
    /// Sets the door. Returns whether it is too far from the priced one for the same price.
    pub(crate) fn move_door(
        &mut self,
        city: &impl View,
        door: NewDoor,
        by_desk: bool,
    ) -> Result<bool, Stop> {
        check_destination(&door.destination)?;
        let no_door = || field::invalid("/address", "no address for pickup orders");
        let (from, state) = self
            .delivery()
            .map(|it| (it.drop, it.status.state()))
            .or(self.order().door().map(|it| (it, DeliveryState::Waiting)))
            .ok_or_else(no_door)?;
        let (to, ride_ms) = (door.destination.position, self.order().ride_ms());
        self.order_mut().destination = Some(door.destination);
        if self.order().is_own_delivery() {
            self.alert_kitchen();
        }
        if from == to {
            return Ok(false);
        }
        let priced = self.order().corrections.priced_door.unwrap_or(from);
        let is_far = metres_between(priced, to) > FREE_MOVE_M;
        let has_come = matches!(
            state,
            DeliveryState::AtDoor | DeliveryState::Failed | DeliveryState::Returning
        );
        if !by_desk && (has_come || (is_far && self.order().status == OrderStatus::HandedOff)) {
            return Err(Rejection::SupportNeeded.into());
        }
        let terms = DispatchTerms::at(city, self.at())?;
        let order = self.order_mut();
        order.corrections.priced_door = (!is_far).then_some(priced);
        order.corrections.priced_m = order.corrections.priced_m.or(Some(order.charged_m()));
        order.distance_m = door.distance_m;
        order.road =
            door.road.map(|it| RoadDistance { for_fees: it.for_fees && terms.road_fees, ..it });
        self.change_delivery(|delivery| delivery.drop = to);
        if is_far {
            // The offer has named another place and another pay.
            self.withdraw_offer();
            let limits = self.courier().map(|it| terms.vehicle(it.vehicle));
            if limits
                .zip(self.delivery())
                .is_some_and(|(limits, it)| limits.misfit(0, None, it.pickup, to).is_some())
            {
                self.give_back();
            }
        }
        let onward_m = has_come.then(|| u32::try_from(metres_between(from, to)).unwrap_or(0));
        self.follow_door(onward_m);
        let Window { from, to } = self.order().promised;
        let late_ms = onward_m.map_or(0, |it| self.at().plus_ms(travel_ms(it)).ms_since(to));
        let later_ms = (self.order().ride_ms() - ride_ms).max(late_ms).max(0);
        if self.order().window().is_none() || self.order().status == OrderStatus::HandedOff {
            self.set_promise(Window { from: from.plus_ms(later_ms), to: to.plus_ms(later_ms) });
        }
        if state == DeliveryState::AtDoor {
            self.resume();
        }
        Ok(is_far)
    }

    /// Returns the receipt with the delivery fee for the present door and time.
    fn priced_way(&self, city: &impl View, is_new_door: bool) -> Result<Receipt, Stop> {
        let (order, now) = (self.order(), self.at());
        let Some(door) = order.door().filter(|_| !order.is_courier_request()) else {
            return Ok(order.receipt.clone());
        };
        let founded = city.city()?.ok_or(Rejection::CityUnknown)?;
        let restaurant =
            city.restaurant(order.restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
        let terms = terms_of(city, &founded)?;
        let zone = if is_new_door {
            reaches(
                &restaurant,
                order.kind.own.is_none().then_some(&terms),
                &order.as_request(),
                order.charged_m(),
                now,
            )?
        } else {
            terms.zones.at(now).iter().find(|zone| Some(zone.id) == order.receipt.zone_id)
        };
        if order.kind.own.is_some() {
            return Ok(order.receipt.clone());
        }
        let at = order.when.sold_at(order.corrections.timed_at.unwrap_or(order.placed_at));
        if zone.map(|it| it.id) != order.receipt.zone_id {
            terms
                .disruptions_for(order.fulfilment, Some(door), now)
                .require_open(restaurant.id, at.max(now))?;
        }
        let way = TripFee::new(terms.fees.at(now), zone, at, &founded.time_zone);
        let dishes = order.receipt.dishes.max(order.placed_receipt().dishes);
        let metres =
            order.corrections.priced_m.filter(|_| !is_new_door).unwrap_or(order.charged_m());
        let fee = way.fee(dishes, metres, restaurant.profile.delivery_fee);
        let taxes = terms.taxes_for(order.when, now, self.level());
        let receipt = fee.and_then(|fee| order.receipt.with_delivery_fee(fee, taxes));
        Ok(Receipt { zone_id: zone.map(|it| it.id), ..receipt.ok_or(Rejection::NotDeliverable)? })
    }

    /// Makes the tablets ring for a change that the cooks must see.
    pub(super) fn alert_kitchen(&mut self) {
        let (order_id, restaurant_id) = (self.order().id, self.order().restaurant_id);
        if self.order().came_to_the_kitchen() {
            self.order_mut().seen_at = None;
            self.step(StepKind::TicketChanged);
            self.event(Event::TicketChanged { order_id, restaurant_id });
        }
    }
}
