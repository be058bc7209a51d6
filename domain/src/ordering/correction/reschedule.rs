//! Moves an order to another time, before its kitchen has started.

use crate::city::terms_of;
use crate::entry::Stamp;
use crate::field;
use crate::limits::SCHEDULED_MS;
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::order::place::OrderRequest;
use crate::order::sale::{check_time, planned, takes_orders};
use crate::order::schedule::OrderTiming;
use crate::order::{Forecast, OrderState, OrderStatus};
use crate::outcome::Stop;
use crate::pricing::{BasketLine, BasketOption};
use crate::rejection::Rejection;
use crate::sealed::Sealed;
use crate::slot::hold::take;
use crate::stock::hold::{portions, reserve};
use crate::time::Timestamp;
use crate::view::{Unreadable, View};

impl OrderCase {
    pub(super) fn reschedule(
        &mut self,
        city: &impl View,
        stamp: &Stamp,
        (when, forecast): (OrderTiming, Option<Forecast>),
        by_desk: bool,
    ) -> Result<(), Stop> {
        let (order, now) = (self.order(), stamp.at);
        order.require_sale()?;
        if order.holds.cooked {
            return Err(self.moved_on());
        }
        // Many kitchens cook without reporting the start.
        if !by_desk && order.status == OrderStatus::Accepted && !order.kitchen_awaited {
            return Err(Rejection::SupportNeeded.into());
        }
        check_time(when, now)?;
        // The authorization of a card expires after a week.
        if when.sold_at(now).ms_since(order.placed_at) > *SCHEDULED_MS.end() {
            return Err(field::invalid("/when/slot", "at most 6 days after the order").into());
        }
        let founded = city.city()?.ok_or(Rejection::CityUnknown)?;
        let restaurant =
            city.restaurant(order.restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
        let terms = terms_of(city, &founded)?;
        let wanted = OrderRequest { when, forecast, ..order.as_request() };
        takes_orders(&restaurant, &founded, &terms, order.fulfilment, when.sold_at(now))?;
        let plan = planned(&restaurant, &terms, &wanted, stamp)?;
        self.require_same_prices(city, when)?;
        if !by_desk {
            self.require_offer_at(city, when.sold_at(now), &founded.time_zone)?;
        }
        let slot = take(city, &founded, &restaurant, &wanted, &plan, &order.receipt, stamp)?;
        // A dish that is sold out for today has no reservation in an order for tomorrow.
        let mut unreserved = portions(&order.receipt);
        unreserved.retain(|target, _| order.holds.stock.iter().all(|it| it.target != *target));
        let stock = reserve(city, restaurant.id, &unreserved, plan.kitchen_at)?;
        let (old, new) = (order.holds.slot, slot.as_ref().map(|it| it.held));
        let moves = old.map(|it| it.start) != new.map(|it| it.start);
        if let Some(old) = old.filter(|_| moves) {
            self.give_back_slot(city, &old)?;
        }
        self.take(stock.stocks, slot.filter(|_| moves));
        let is_pending = self.order().status.state() == OrderState::Pending;
        if !is_pending {
            self.drop_order_deadlines();
        }
        self.set_promise(plan.promised);
        let order = self.order_mut();
        order.holds.stock.extend(stock.holds);
        order.holds.slot = if moves { new } else { old };
        (order.when, order.kitchen_at) = (when, plan.kitchen_at);
        (order.corrections.slowed, order.corrections.timed_at) = (plan.is_slowed, Some(now));
        order.ready_at = (when != OrderTiming::Asap).then_some(plan.ready_at);
        self.change_delivery(|delivery| delivery.ready_at = plan.ready_at);
        if self.order().status == OrderStatus::Accepted {
            self.accept_again(city, plan.ready_at)?;
        } else if !is_pending {
            self.await_start();
            let accept_by = self.accept_by(&founded, &terms, &restaurant);
            self.order_mut().status = OrderStatus::Placed { accept_by };
            self.await_answer(accept_by, &founded, &terms, &restaurant);
        }
        self.alert_kitchen();
        Ok(())
    }

    /// Frees and pays a courier who has set out, and alerts the kitchen if it must start now.
    fn accept_again(&mut self, city: &impl View, ready_at: Timestamp) -> Result<(), Unreadable> {
        let courier = self.holder().filter(|_| !self.order().is_by_employee());
        self.restart_delivery();
        if courier.is_some() {
            self.book_rescue(city, courier, false)?;
        }
        self.await_start();
        self.accept(ready_at);
        if !self.order().kitchen_awaited {
            self.kitchen_is_due();
            self.ring(self.at());
        }
        Ok(())
    }

    /// Rejects a time at which a dish is not sold or costs more, such as a lunch offer at night.
    fn require_same_prices(&self, city: &impl View, when: OrderTiming) -> Result<(), Stop> {
        let order = self.order();
        for line in &order.receipt.lines {
            let options = line
                .options
                .iter()
                .map(|it| BasketOption { option_id: it.option_id, quantity: it.quantity });
            let wanted = BasketLine {
                dish_id: line.dish_id,
                quantity: line.quantity,
                options: options.collect(),
                note: Sealed::default(),
                if_unavailable: line.if_unavailable,
                none_of: Vec::new(),
            };
            let price_at = |at| match self.price_line(city, &wanted, at) {
                Ok(line) => Ok(line.unit),
                Err(stop) => stop.rejection().map(|_| Money(i64::MAX)),
            };
            if price_at(when.sold_at(self.at()))? > price_at(order.when.sold_at(order.placed_at))? {
                let rule = format!("a time at which {} is sold at the same price", line.title);
                return Err(field::invalid("/when", rule).into());
            }
        }
        Ok(())
    }
}
