//! An order with its payment, delivery and courier, while one log entry changes them.
//!
//! All steps of an order go through `OrderCase`. It keeps the records, their deadlines and the
//! timeline consistent, and writes each record once.

mod payments;

use super::{Order, OrderStatus, StepKind};
use crate::Rule;
use crate::account::Tab;
use crate::city::{Rules, rules_at};
use crate::courier::Courier;
use crate::deadline::{Deadline, Due};
use crate::delivery::{Delivery, DeliveryStatus};
use crate::entry::Stamp;
use crate::event::Event;
use crate::fraud::Traces;
use crate::ids::{CourierId, DeliveryId, OrderId};
use crate::level::Level;
use crate::outcome::{Changes, Outcome, Write};
use crate::payment::{Payment, PaymentStatus, Work, WorkId};
use crate::quality::Qualities;
use crate::stock::hold::new_stock;
use crate::stock::{Stock, StockTarget};
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The records of one order, and what this log entry has changed.
#[derive(Debug)]
pub(crate) struct OrderCase {
    changes: Changes,
    rules: Rules,
    order: Order,
    payment: Payment,
    /// Delivery of the order. `None` if the customer picks the order up.
    delivery: Option<Delivery>,
    /// The courier who has the delivery or is being asked.
    courier: Option<Courier>,
    /// The customer's debt record, if this log entry has changed it.
    tab: Option<Tab>,
    /// Stock records changed by this log entry.
    stocks: BTreeMap<StockTarget, Stock>,
    /// Fraud histories changed by this log entry.
    traces: Traces,
    /// Quality records changed by this log entry.
    qualities: Qualities,
    /// When the step happened, if it was reported later.
    occurred_at: Option<Timestamp>,
    touched: DirtyFlags,
    /// Payment status before this log entry, and how long it may last before operators are alerted.
    money_was: Option<(PaymentStatus, Option<i64>)>,
}

/// Marks which records were changed and must be written.
#[derive(Debug, Default)]
struct DirtyFlags {
    order: bool,
    payment: bool,
    delivery: bool,
    courier: bool,
}

/// An error for records that contradict each other. The node stops, because its state is damaged.
pub(crate) fn inconsistent(what: &'static str) -> Unreadable {
    Unreadable(what.into())
}

impl OrderCase {
    /// Creates the set of records for a new order.
    pub(crate) fn new(
        stamp: &Stamp,
        rules: Rules,
        order: Order,
        payment: Payment,
        delivery: Option<Delivery>,
    ) -> Self {
        let touched = DirtyFlags { order: true, payment: true, delivery: true, courier: false };
        let changes = Changes::new(stamp);
        let mut case = Self {
            changes,
            rules,
            order,
            payment,
            delivery,
            courier: None,
            tab: None,
            stocks: BTreeMap::new(),
            traces: Traces::default(),
            qualities: Qualities::default(),
            occurred_at: None,
            touched,
            money_was: None,
        };
        case.step(StepKind::Order(case.order.status.state()));
        case
    }

    /// Loads an existing order. `None` if it does not exist.
    pub(crate) fn load(
        city: &impl View,
        stamp: &Stamp,
        order_id: OrderId,
    ) -> Result<Option<Self>, Unreadable> {
        let Some(order) = city.order(order_id)? else {
            return Ok(None);
        };
        let delivery = match order.delivery_id {
            Some(id) => Some(
                city.delivery(id)?.ok_or_else(|| inconsistent("an order has lost its delivery"))?,
            ),
            None => None,
        };
        let busy = delivery.as_ref().and_then(|delivery| delivery.status.busy_with());
        let courier =
            match busy {
                Some(courier_id) => {
                    let courier = city.courier(courier_id)?;
                    Some(courier.ok_or_else(|| {
                        inconsistent("a delivery names a courier who is not there")
                    })?)
                }
                None => None,
            };
        let courier = courier.map(Arc::unwrap_or_clone);
        Self::with(city, Changes::new(stamp), order, delivery, courier).map(Some)
    }

    /// Loads the order of a payment, which can be an earlier attempt or a tip.
    pub(crate) fn of_payment(
        city: &impl View,
        stamp: &Stamp,
        payment: Arc<Payment>,
    ) -> Result<Option<Self>, Unreadable> {
        let Some(mut case) = Self::load(city, stamp, payment.order_id)? else {
            return Ok(None);
        };
        if case.payment.id != payment.id {
            case.money_was = Some((payment.status, payment.patience(&case.rules)));
            case.payment = Arc::unwrap_or_clone(payment);
        }
        Ok(Some(case))
    }

    /// Loads the order of a delivery that this courier has or is being offered. Later writes are
    /// added to the given `changes`.
    pub(crate) fn of_courier(
        city: &impl View,
        changes: Changes,
        delivery_id: DeliveryId,
        courier: Courier,
    ) -> Result<Self, Unreadable> {
        let delivery = city
            .delivery(delivery_id)?
            .ok_or_else(|| inconsistent("a courier has a missing delivery"))?;
        let order = city
            .order(delivery.order_id)?
            .ok_or_else(|| inconsistent("a delivery has no order"))?;
        Self::with(city, changes, order, Some(delivery), Some(courier))
    }

    fn with(
        city: &impl View,
        changes: Changes,
        order: Arc<Order>,
        delivery: Option<Arc<Delivery>>,
        courier: Option<Courier>,
    ) -> Result<Self, Unreadable> {
        let founded = city.city()?.ok_or_else(|| inconsistent("an order has no city"))?;
        let rules = rules_at(city, &founded, changes.stamp().at)?;
        let payment = city
            .payment(order.payment_id)?
            .ok_or_else(|| inconsistent("an order has no payment"))?;
        let money_was = Some((payment.status, payment.patience(&rules)));
        Ok(Self {
            money_was,
            changes,
            rules,
            order: Arc::unwrap_or_clone(order),
            payment: Arc::unwrap_or_clone(payment),
            delivery: delivery.map(Arc::unwrap_or_clone),
            courier,
            tab: None,
            stocks: BTreeMap::new(),
            traces: Traces::default(),
            qualities: Qualities::default(),
            occurred_at: None,
            touched: DirtyFlags::default(),
        })
    }

    pub(crate) fn at(&self) -> Timestamp {
        self.changes.stamp().at
    }

    /// Feature level of the city, which selects the version of the business rules.
    pub(crate) fn level(&self) -> Level {
        self.changes.stamp().level
    }

    pub(crate) fn rules(&self) -> &Rules {
        &self.rules
    }

    pub(crate) fn order(&self) -> &Order {
        &self.order
    }

    pub(crate) fn payment(&self) -> &Payment {
        &self.payment
    }

    /// Delivery of the order. `None` if the customer picks the order up.
    pub(crate) fn delivery(&self) -> Option<&Delivery> {
        self.delivery.as_ref()
    }

    pub(crate) fn courier(&self) -> Option<&Courier> {
        self.courier.as_ref()
    }

    /// The courier who has accepted the delivery.
    pub(crate) fn holder(&self) -> Option<CourierId> {
        self.delivery.as_ref().and_then(|delivery| delivery.status.holder())
    }

    /// Replaces the courier who has the delivery with the one who will be offered it.
    pub(crate) fn replace_courier(&mut self, courier: Courier) {
        let was_touched = std::mem::take(&mut self.touched.courier);
        if let Some(mut before) = self.courier.replace(courier).filter(|_| was_touched) {
            before.revision = self.revision();
            self.changes.write(Write::Courier(Arc::new(before)));
        }
    }

    pub(crate) fn order_mut(&mut self) -> &mut Order {
        self.touched.order = true;
        &mut self.order
    }

    pub(crate) fn payment_mut(&mut self) -> &mut Payment {
        self.touched.payment = true;
        &mut self.payment
    }

    /// Gives the order a new delivery, or none.
    pub(crate) fn set_delivery(&mut self, delivery: Option<Delivery>) {
        self.order_mut().delivery_id = delivery.as_ref().map(|it| it.id);
        (self.delivery, self.touched.delivery) = (delivery, true);
    }

    /// Changes the delivery. Does nothing for pickup orders.
    pub(crate) fn change_delivery(&mut self, change: impl FnOnce(&mut Delivery)) {
        if let Some(delivery) = self.delivery.as_mut() {
            self.touched.delivery = true;
            change(delivery);
        }
    }

    /// Changes the courier who has the delivery or is being asked. Does nothing if there is none.
    pub(crate) fn change_courier(&mut self, change: impl FnOnce(&mut Courier)) {
        if let Some(courier) = self.courier.as_mut() {
            self.touched.courier = true;
            change(courier);
        }
    }

    /// Index of the log entry that is being applied.
    pub(crate) fn revision(&self) -> u64 {
        self.changes.stamp().index
    }

    pub(super) fn take_tab(&mut self) -> Option<Tab> {
        self.tab.take()
    }

    pub(super) fn put_tab(&mut self, tab: Tab) {
        self.tab = Some(tab);
    }

    /// Loads the stock of a dish or option. Creates a record if its stock is not tracked yet.
    pub(crate) fn stock_or_new(
        &mut self,
        city: &impl View,
        target: StockTarget,
    ) -> Result<&Stock, Unreadable> {
        if !self.stocks.contains_key(&target) {
            let restaurant_id = self.order.restaurant_id;
            let found = city.stock(restaurant_id, target)?;
            let stock =
                found.map_or_else(|| new_stock(restaurant_id, target), Arc::unwrap_or_clone);
            self.stocks.insert(target, stock);
        }
        self.stocks.get(&target).ok_or_else(|| inconsistent("a stock that was just kept is gone"))
    }

    /// Changes the stock of a dish or option. Does nothing if its stock is not tracked.
    pub(crate) fn change_stock(
        &mut self,
        city: &impl View,
        target: StockTarget,
        change: impl FnOnce(&mut Stock),
    ) -> Result<(), Unreadable> {
        if let Some(stock) = self.stocks.get_mut(&target) {
            change(stock);
            return Ok(());
        }
        if let Some(stock) = city.stock(self.order.restaurant_id, target)? {
            let mut stock = Arc::unwrap_or_clone(stock);
            change(&mut stock);
            self.stocks.insert(target, stock);
        }
        Ok(())
    }

    /// Fraud histories of the customer and the order's device, card and address.
    pub(crate) fn traces(&mut self) -> &mut Traces {
        &mut self.traces
    }

    /// Quality records of the restaurant and the courier.
    pub(crate) fn qualities(&mut self) -> &mut Qualities {
        &mut self.qualities
    }

    pub(crate) fn event(&mut self, event: Event) {
        self.changes.event(event);
    }

    pub(crate) fn write(&mut self, write: Write) {
        self.changes.write(write);
    }

    /// Adds writes or events that do not belong to the order's records.
    pub(crate) fn with_changes(&mut self, change: impl FnOnce(&mut Changes)) {
        change(&mut self.changes);
    }

    /// Gives access to the writes while the order is read.
    pub(crate) fn changes_and_order(&mut self) -> (&mut Changes, &Order) {
        (&mut self.changes, &self.order)
    }

    /// Adds a request to the payment gateway. The payment does not wait for its answer.
    pub(crate) fn work(&mut self, work: Work) -> WorkId {
        self.changes.work(work)
    }

    /// Queues a request to the payment gateway, and makes the payment wait for it. Deletes the
    /// payment's previous request.
    pub(crate) fn ask(&mut self, work: Work) {
        self.drop_task();
        let work_id = self.changes.work(work);
        self.payment_mut().work = Some(work_id);
    }

    /// Deletes the request to the gateway that the payment waits for.
    pub(crate) fn drop_task(&mut self) {
        if let Some(work_id) = self.payment.work {
            self.payment_mut().work = None;
            self.changes.write(Write::DropWork(work_id));
        }
    }

    pub(crate) fn set_deadline(&mut self, due_at: Timestamp, due: Due) {
        self.changes.write(Write::Deadline(Deadline { due_at, due }));
    }

    pub(crate) fn drop_deadline(&mut self, due_at: Timestamp, due: Due) {
        self.changes.write(Write::DropDeadline(Deadline { due_at, due }));
    }

    pub(crate) fn move_order(&mut self, status: OrderStatus) {
        if status == OrderStatus::Ready {
            self.lapse_addition();
        }
        self.order_mut().status = status;
        self.step(StepKind::Order(status.state()));
    }

    pub(crate) fn move_payment(&mut self, status: PaymentStatus) {
        self.payment_mut().status = status;
    }

    /// Changes the status of the delivery, and adds the steps that customers see to the timeline.
    pub(crate) fn move_delivery(&mut self, status: DeliveryStatus) {
        let Some(before) = self.delivery.as_ref().map(|delivery| delivery.status.state()) else {
            return;
        };
        self.change_delivery(|delivery| {
            delivery.status = status;
            delivery.detected_at = None;
        });
        let state = status.state();
        self.expect_progress(state);
        if state.is_told_after(before) {
            self.step(StepKind::Delivery(state));
        }
    }

    /// Adds a step to the timeline. When it is full, removes the oldest step but the first.
    pub(crate) fn step(&mut self, what: StepKind) {
        let (at, occurred_at) = (self.at(), self.occurred_at);
        self.order_mut().add_step(at, what, occurred_at);
    }

    /// Backdates the timeline steps that this log entry adds to the order, because they were
    /// reported late.
    pub(crate) fn happened_at(&mut self, occurred_at: Timestamp) {
        self.occurred_at = Some(occurred_at).filter(|occurred_at| *occurred_at != self.at());
    }

    /// When the steps of this log entry happened.
    pub(crate) fn moment(&self) -> Timestamp {
        self.occurred_at.unwrap_or(self.at())
    }

    /// Removes the delivery from its courier's record. Returns the courier's id.
    pub(crate) fn free_courier(&mut self) -> Option<CourierId> {
        let delivery_id = self.delivery.as_ref()?.id;
        let now = (self.level().has(Rule::BlameByPlan)).then(|| self.at());
        self.change_courier(|courier| {
            if courier.carrying.remove(&delivery_id) && !courier.carrying.is_empty() {
                courier.other_stop_at = now;
            }
            if courier.offered == Some(delivery_id) {
                courier.offered = None;
            }
        });
        self.courier.as_ref().map(|courier| courier.id)
    }

    /// Writes all changed records and accepts the command.
    pub(crate) fn yes(self) -> Outcome {
        let courier_touched = self.touched.courier;
        let (mut changes, courier) = self.save();
        if let (true, Some(mut courier)) = (courier_touched, courier) {
            courier.revision = changes.stamp().index;
            changes.write(Write::Courier(Arc::new(courier)));
        }
        changes.yes()
    }

    /// Writes all changed records except the courier, whom the caller writes.
    pub(crate) fn save_but_courier(self) -> Result<(Changes, Courier), Unreadable> {
        let (changes, courier) = self.save();
        Ok((changes, courier.ok_or_else(|| inconsistent("a case has lost its courier"))?))
    }

    fn save(mut self) -> (Changes, Option<Courier>) {
        self.write_payment();
        let Self { mut changes, mut order, delivery, courier, tab, stocks, touched, .. } = self;
        let revision = changes.stamp().index;
        for mut stock in stocks.into_values() {
            stock.revision = revision;
            changes.write(Write::Stock(Arc::new(stock)));
        }
        self.traces.save(&mut changes);
        self.qualities.save(&mut changes);
        if let Some(mut tab) = tab {
            tab.revision = revision;
            changes.write(Write::Tab(Arc::new(tab)));
        }
        if touched.order {
            order.revision = revision;
            changes.write(Write::Order(Arc::new(order)));
        }
        if let (true, Some(mut delivery)) = (touched.delivery, delivery) {
            delivery.revision = revision;
            changes.write(Write::Delivery(Arc::new(delivery)));
        }
        (changes, courier)
    }
}
