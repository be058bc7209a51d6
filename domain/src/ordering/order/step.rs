//! Steps on the timeline of an order.

use super::{Order, OrderState};
use crate::ids::AccountId;
use crate::limits::TIMELINE_STEPS;
use crate::money::Money;
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};

/// A step on the timeline of an order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderStep {
    /// When the step was recorded.
    pub at: Timestamp,
    pub what: StepKind,
    /// When the step happened, if an offline phone reported it later.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub occurred_at: Option<Timestamp>,
    /// Author and content of a change or a voucher. `None` below feature level 5.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub detail: Option<Box<StepDetail>>,
}

/// Author and content of a step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepDetail {
    pub by: ChangedBy,
    /// `None` if no person has sent the command.
    pub account_id: Option<AccountId>,
    pub parts: Vec<OrderPart>,
    /// The new total, or the value of a voucher. `None` if the total has not changed.
    pub amount: Option<Money>,
}

/// Party that has changed an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ChangedBy {
    Customer,
    Restaurant,
    Support,
}

/// Part of an order that can change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OrderPart {
    Address,
    Contact,
    Note,
    Time,
    Dishes,
    /// The city's couriers deliver in place of the restaurant.
    Carrier,
}

impl StepDetail {
    pub(crate) fn of_change(
        old: &Order,
        new: &Order,
        by: ChangedBy,
        account_id: Option<AccountId>,
    ) -> Self {
        let parts = [
            (OrderPart::Address, old.destination != new.destination),
            (OrderPart::Contact, old.contact != new.contact),
            (OrderPart::Note, old.note != new.note),
            (OrderPart::Time, (old.when, old.ready_at) != (new.when, new.ready_at)),
            (OrderPart::Dishes, old.receipt.lines.len() != new.receipt.lines.len()),
            (OrderPart::Carrier, old.is_own_delivery() != new.is_own_delivery()),
        ];
        let parts = parts.into_iter().filter_map(|(part, differs)| differs.then_some(part));
        let amount = Some(new.receipt.total).filter(|it| *it != old.receipt.total);
        Self { by, account_id, parts: parts.collect(), amount }
    }
}

impl Order {
    /// Adds a step. A full timeline loses its oldest step but the first.
    pub(crate) fn add_step(
        &mut self,
        at: Timestamp,
        what: StepKind,
        occurred_at: Option<Timestamp>,
    ) {
        if self.timeline.len() >= TIMELINE_STEPS {
            self.timeline.remove(1);
        }
        self.timeline.push(OrderStep { at, what, occurred_at, detail: None });
    }

    pub(crate) fn explain_last_step(&mut self, detail: StepDetail) {
        if let Some(step) = self.timeline.last_mut() {
            step.detail = Some(Box::new(detail));
        }
    }
}

/// Kind of step on a timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StepKind {
    Order(OrderState),
    Delivery(crate::delivery::DeliveryState),
    Delayed,
    /// The kitchen should start a scheduled order.
    KitchenDue,
    SubstitutionProposed,
    SubstitutionAnswered,
    Refunded,
    /// Another courier is sent to fetch the food from the first one.
    HandOver,
    /// The kitchen is asked to cook the order again.
    Remake,
    /// Door, contact, note, time or dishes have changed.
    Changed,
    /// The kitchen has a new note or time, or is asked for more dishes.
    TicketChanged,
    ReadyUndone,
    /// The desk has corrected a wrong "delivered".
    Corrected,
    /// Support has given the customer a voucher because of this order.
    VoucherGiven,
}
