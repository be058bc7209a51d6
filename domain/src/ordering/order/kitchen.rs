//! Shared steps of kitchens: permission checks, and sending orders to them.

use super::case::OrderCase;
use super::schedule::OrderTiming;
use super::{Fulfilment, OrderState, OrderStatus};
use crate::Rule;
use crate::account::StaffRole;
use crate::authority::require_staff;
use crate::city::{City, CityTerms};
use crate::deadline::Due;
use crate::delivery::DeliveryStatus;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::{OrderId, RestaurantId};
use crate::limits::{NO_SHOW_MS, SCHEDULED_ACCEPT_MS};
use crate::outcome::Stop;
use crate::rejection::Rejection;
use crate::restaurant::Restaurant;
use crate::time::Timestamp;
use crate::view::View;

/// Loads the order if the actor works at its restaurant, or is an operator.
pub(crate) fn order_of_kitchen(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    restaurant_id: RestaurantId,
    order_id: OrderId,
) -> Result<OrderCase, Stop> {
    require_staff(city, actor, restaurant_id, StaffRole::Kitchen)?;
    let case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::OrderUnknown)?;
    // The same answer as for a missing order, because the kitchen must not see unpaid orders or
    // those of others.
    let order = case.order();
    if order.restaurant_id != restaurant_id || order.status.state() == OrderState::Pending {
        return Err(Rejection::OrderUnknown.into());
    }
    Ok(case)
}

impl OrderCase {
    /// Sends the order to the kitchen. Accepts it at once if the restaurant accepts automatically.
    pub(crate) fn show_to_kitchen(
        &mut self,
        founded: &City,
        terms: &CityTerms,
        restaurant: &Restaurant,
    ) {
        let order_id = self.order().id;
        let restaurant_id = self.order().restaurant_id;
        let accept_by = self.accept_by(founded, terms, restaurant);
        self.move_order(OrderStatus::Placed { accept_by });
        self.event(Event::OrderPlaced { order_id, restaurant_id, accept_by });
        self.await_start();
        if restaurant.profile.auto_accept
            || (self.order().kind.by_kitchen && !self.order().placed_as_pending)
        {
            let ready_at = self.planned_ready(restaurant);
            self.accept(ready_at);
        } else {
            self.await_answer(accept_by, founded, terms, restaurant);
        }
    }

    /// Sets the deadline at which the kitchen starts a scheduled order.
    pub(crate) fn await_start(&mut self) {
        let (order_id, at) = (self.order().id, self.at());
        let kitchen_at = self.order().kitchen_at;
        if matches!(self.order().when, OrderTiming::Slot { .. }) && kitchen_at > at {
            self.order_mut().kitchen_awaited = true;
            self.set_deadline(kitchen_at, Due::KitchenAt(order_id));
        }
    }

    /// Sets the deadline for the kitchen's answer, and starts the alerts.
    pub(crate) fn await_answer(
        &mut self,
        accept_by: Timestamp,
        founded: &City,
        terms: &CityTerms,
        restaurant: &Restaurant,
    ) {
        self.set_deadline(accept_by, Due::AcceptBy(self.order().id));
        let since = self.alerts_start_at(founded, terms, restaurant);
        self.ring(since);
    }

    /// When the alerts begin. For a scheduled order this is not before the kitchen opens.
    fn alerts_start_at(
        &self,
        founded: &City,
        terms: &CityTerms,
        restaurant: &Restaurant,
    ) -> Timestamp {
        let at = self.at();
        match self.order().when {
            OrderTiming::Asap => at,
            OrderTiming::Slot { .. } => {
                let (zone, holidays) = (&founded.time_zone, terms.holidays.at(at));
                let at = self.after_pause(restaurant);
                restaurant.calendar(self.order().fulfilment, zone, holidays).after_open_ms(at, 0)
            }
        }
    }

    /// Deadline for the kitchen's answer: a few minutes from now. For a scheduled order, it is half
    /// an hour from now, counting only opening hours, and before the kitchen should start.
    pub(crate) fn accept_by(
        &self,
        founded: &City,
        terms: &CityTerms,
        restaurant: &Restaurant,
    ) -> Timestamp {
        let (at, accept_ms) = (self.at(), self.rules().accept_ms);
        match self.order().when {
            OrderTiming::Asap => at.plus_ms(accept_ms),
            OrderTiming::Slot { .. } => {
                let (zone, holidays) = (&founded.time_zone, terms.holidays.at(at));
                let calendar = restaurant.calendar(self.order().fulfilment, zone, holidays);
                let at = self.after_pause(restaurant);
                let open = calendar.after_open_ms(at, SCHEDULED_ACCEPT_MS);
                // An order for the first slot of the morning waits until the kitchen opens.
                let soon = calendar.after_open_ms(at, accept_ms);
                open.min(self.order().kitchen_at).max(soon)
            }
        }
    }

    /// Returns the time from which a scheduled order waits for an answer. The staff of a paused
    /// kitchen may have gone home.
    fn after_pause(&self, restaurant: &Restaurant) -> Timestamp {
        let pause = restaurant.paused_until(self.at());
        let counts = |until: &Timestamp| {
            self.level().has(Rule::SlotsAfterCooking) && *until <= self.order().kitchen_at
        };
        pause.filter(counts).unwrap_or(self.at())
    }

    /// When the food is ready by the usual preparation time.
    pub(crate) fn planned_ready(&self, restaurant: &Restaurant) -> Timestamp {
        // Busy mode may end before a scheduled order is cooked.
        let is_by_plan = self.level().has(Rule::SlotsAfterCooking);
        let begins = if is_by_plan { self.order().kitchen_at.max(self.at()) } else { self.at() };
        let from_now = self.at().plus_ms(restaurant.preparation_ms_at(begins));
        match self.order().when {
            OrderTiming::Asap => from_now,
            OrderTiming::Slot { .. } => {
                self.order().ready_at.map_or(from_now, |at| at.max(from_now))
            }
        }
    }

    /// Accepts the order and starts the search for a courier.
    pub(crate) fn accept(&mut self, ready_at: Timestamp) {
        let order_id = self.order().id;
        let restaurant_id = self.order().restaurant_id;
        self.silence();
        let order = self.order_mut();
        (order.ready_at, order.first_ready_at) = (Some(ready_at), Some(ready_at));
        self.move_order(OrderStatus::Accepted);
        self.event(Event::OrderAccepted { order_id, restaurant_id, ready_at });
        self.change_delivery(|delivery| delivery.ready_at = ready_at);
        self.expect_own(ready_at);
        if !self.order().kitchen_awaited {
            self.open_search();
        }
    }

    /// Starts the search for a courier.
    pub(crate) fn open_search(&mut self) {
        let order_id = self.order().id;
        let Some(delivery) = self.delivery() else { return };
        if delivery.status != DeliveryStatus::Waiting {
            return;
        }
        let (delivery_id, ready_at) = (delivery.id, delivery.ready_at);
        self.move_delivery(DeliveryStatus::Unassigned);
        self.event(Event::DeliveryOpened { delivery_id, order_id });
        self.search_until(Some(ready_at));
    }

    /// Sets when the food will be ready, and moves the search for a courier accordingly.
    pub(crate) fn promise(&mut self, ready_at: Timestamp) {
        let ready_at = self.order().earliest_pickup().map_or(ready_at, |at| at.max(ready_at));
        self.order_mut().ready_at = Some(ready_at);
        self.change_delivery(|delivery| delivery.ready_at = ready_at);
        self.expect_own(ready_at);
        if self.delivery().is_some_and(|delivery| delivery.no_courier_at.is_some()) {
            self.search_until(Some(ready_at));
        }
    }

    /// Sets the deadline for picking up the order.
    pub(crate) fn await_customer(&mut self) {
        if self.order().fulfilment != Fulfilment::Pickup {
            return;
        }
        let order_id = self.order().id;
        let no_show_at = self.order().promised.to.max(self.at()).plus_ms(NO_SHOW_MS);
        self.order_mut().no_show_at = Some(no_show_at);
        self.set_deadline(no_show_at, Due::NoShowAt(order_id));
    }
}
