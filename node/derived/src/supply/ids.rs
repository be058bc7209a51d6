//! Follows the event feed to know which couriers work and which orders are open, because the
//! database has no cheap list of either.

use domain::Event;
use domain::courier::Courier;
use domain::ids::{CourierId, OrderId};
use domain::order::{Order, OrderState};
use domain::time::{HOUR_MS, Timestamp};
use std::collections::BTreeMap;
use std::sync::Arc;
use storage::{CityView, Cursor, Error, FEED_PAGE, PAGE};

/// Most couriers that are read at a start.
const COURIERS: usize = 200_000;
/// Most open orders that are remembered, scheduled ones included.
const ORDERS: usize = 20_000;
/// Time before its cooking from which a scheduled order counts.
const AHEAD_MS: i64 = 3 * HOUR_MS;
const OPEN: [OrderState; 6] = [
    OrderState::Pending,
    OrderState::Placed,
    OrderState::Accepted,
    OrderState::Preparing,
    OrderState::Ready,
    OrderState::HandedOff,
];

/// Couriers and orders that may matter. Those that do not are forgotten when they are read.
#[derive(Debug)]
pub(crate) struct ActiveIds {
    cursor: Cursor,
    /// Couriers, each with the start of their shift or of this node.
    couriers: BTreeMap<CourierId, Timestamp>,
    /// Orders, each with the time from which it counts.
    orders: BTreeMap<OrderId, Timestamp>,
    /// True if an event has concerned them since the caller reset this.
    pub has_news: bool,
}

fn matters(courier: &Courier, now: Timestamp) -> bool {
    courier.is_working() || courier.coming_shift(now).is_some()
}

impl ActiveIds {
    /// Reads all couriers and open orders. The view must include the log entry `index`.
    pub(crate) fn read(view: &CityView, index: u64, now: Timestamp) -> Result<Self, Error> {
        let (mut couriers, mut after) = (BTreeMap::new(), None);
        for _ in 0..COURIERS / PAGE {
            let page = view.couriers(after, PAGE)?;
            let Some(last) = page.last() else { break };
            after = Some(last.id);
            couriers.extend(page.iter().filter(|it| matters(it, now)).map(|it| (it.id, now)));
        }
        let (mut orders, mut before) = (BTreeMap::new(), None);
        for _ in 0..ORDERS / PAGE {
            let page = view.orders(&OPEN, before, PAGE)?;
            orders.extend(page.orders.iter().map(|order| (order.id, Timestamp::default())));
            before = page.next;
            if before.is_none() {
                break;
            }
        }
        // A snapshot may have replaced the state since the caller read `index`.
        let cursor = Cursor::after_entry(index).max(view.feed_oldest()?);
        Ok(Self { cursor, couriers, orders, has_news: true })
    }

    /// Reads at most these pages of new events. Returns whether that were all.
    pub(crate) fn follow(&mut self, view: &CityView, pages: usize) -> Result<bool, Error> {
        for _ in 0..pages {
            let page = view.feed(self.cursor, FEED_PAGE)?;
            self.cursor = page.next;
            page.events.iter().for_each(|it| self.note(&it.event, it.at));
            if page.events.len() < FEED_PAGE {
                return Ok(true);
            }
        }
        Ok(false)
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "few events begin or end something")]
    fn note(&mut self, event: &Event, at: Timestamp) {
        match *event {
            Event::CourierWentOnline { courier_id } => {
                self.couriers.insert(courier_id, at);
            }
            Event::OrderPending { order_id, .. }
            | Event::OrderChanged { order_id, .. }
            | Event::DeliveredCorrected { order_id, under_way: true, .. }
                if self.orders.len() < ORDERS =>
            {
                self.orders.insert(order_id, Timestamp::default());
            }
            Event::OrderCompleted { order_id, .. }
            | Event::OrderCancelled { order_id, .. }
            | Event::OrderRejected { order_id, .. }
            | Event::OrderExpired { order_id, .. }
            | Event::OrderNoShow { order_id, .. } => {
                self.orders.remove(&order_id);
            }
            Event::TermsChanged { .. } => self.has_news = true,
            _ => {}
        }
        if let Some(courier_id) = event.courier_id() {
            self.couriers.entry(courier_id).or_insert(at);
            self.has_news = true;
        }
        self.has_news |= event.order_id().is_some() && !self.couriers.is_empty();
    }

    /// Returns whether further orders are left out.
    pub(crate) fn is_full(&self) -> bool {
        self.orders.len() >= ORDERS
    }

    /// Returns whether a projection would read at most so many couriers and orders.
    pub(crate) fn are_within(&self, couriers: usize, orders: usize, now: Timestamp) -> bool {
        let mut counting = self.orders.values().filter(|from| **from <= now);
        self.couriers.len() <= couriers && counting.nth(orders).is_none()
    }

    /// Reads the couriers who work or will, each with the start of their shift or of this node.
    pub(crate) fn couriers(
        &mut self,
        view: &CityView,
        now: Timestamp,
    ) -> Result<Vec<(Arc<Courier>, Timestamp)>, Error> {
        let mut found = Vec::with_capacity(self.couriers.len());
        for (id, since) in &self.couriers {
            found.extend(view.courier(*id)?.filter(|it| matters(it, now)).map(|it| (it, *since)));
        }
        self.couriers = found.iter().map(|(courier, since)| (courier.id, *since)).collect();
        Ok(found)
    }

    /// Reads the open orders for delivery. Without couriers they change nothing, so none is read.
    pub(crate) fn orders(
        &mut self,
        view: &CityView,
        now: Timestamp,
    ) -> Result<Vec<Arc<Order>>, Error> {
        let (mut found, mut ended) = (Vec::new(), Vec::new());
        let most = if self.couriers.is_empty() { 0 } else { ORDERS };
        for (id, from) in self.orders.iter_mut().filter(|(_, from)| **from <= now).take(most) {
            match view.order(*id)? {
                Some(it) if it.delivery_id.is_some() && !it.status.state().is_terminal() => {
                    *from = it.kitchen_at.plus_ms(-AHEAD_MS);
                    found.extend((*from <= now).then_some(it));
                }
                Some(_) | None => ended.push(*id),
            }
        }
        for id in &ended {
            self.orders.remove(id);
        }
        Ok(found)
    }
}
