//! Alerts kitchens that ignore an order, in several steps, and finally the operators.
//!
//! Only the next step has a deadline, so an order that is answered at once needs only one deadline
//! record. When somebody sees the alert, the kitchen is not alerted again. Operators are still
//! alerted if the order stays unanswered.

use super::OrderState;
use super::case::{OrderCase, inconsistent};
use crate::city::rules_at;
use crate::deadline::{Deadline, Due};
use crate::entry::Stamp;
use crate::event::Event;
use crate::ids::OrderId;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::time::{SECOND_MS, Timestamp};
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// An escalation step for an order that the kitchen ignores. The steps follow the first
/// notification, which is sent for `order.placed`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AlertStep {
    /// Another notification to tablets and phones.
    Push,
    /// A text message.
    Sms,
    /// An automated phone call.
    Call,
    /// A notification to the operators.
    Operators,
}

impl AlertStep {
    pub const ALL: [Self; 4] = [Self::Push, Self::Sms, Self::Call, Self::Operators];

    fn next(self) -> Option<Self> {
        match self {
            Self::Push => Some(Self::Sms),
            Self::Sms => Some(Self::Call),
            Self::Call => Some(Self::Operators),
            Self::Operators => None,
        }
    }
}

/// Time from the first notification to each step, in milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct AlertTimes {
    pub push_ms: i64,
    pub sms_ms: i64,
    pub call_ms: i64,
    pub operators_ms: i64,
}

impl Default for AlertTimes {
    fn default() -> Self {
        Self {
            push_ms: 45 * SECOND_MS,
            sms_ms: 90 * SECOND_MS,
            call_ms: 150 * SECOND_MS,
            operators_ms: 180 * SECOND_MS,
        }
    }
}

impl AlertTimes {
    fn of(&self, step: AlertStep) -> i64 {
        match step {
            AlertStep::Push => self.push_ms,
            AlertStep::Sms => self.sms_ms,
            AlertStep::Call => self.call_ms,
            AlertStep::Operators => self.operators_ms,
        }
    }
}

/// The next alert for an order. The deadline `Alert` is set for this time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Alert {
    /// Time from which the steps are counted: the first notification, or the opening of the
    /// kitchen.
    pub since: Timestamp,
    /// The next escalation step, such as a text message or a call.
    pub step: AlertStep,
    pub due_at: Timestamp,
}

impl Alert {
    fn of_step(times: &AlertTimes, since: Timestamp, step: AlertStep) -> Self {
        Self { since, step, due_at: since.plus_ms(times.of(step)) }
    }
}

/// Sends the next alert for an order that the kitchen ignores, and schedules the alert after it.
/// It reads no [`OrderCase`], since payment and delivery do not change and are rarely cached.
pub(crate) fn escalate_order_alert(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    order_id: OrderId,
    step: AlertStep,
) -> Result<Outcome, Stop> {
    let order = city.order(order_id)?.ok_or(Rejection::NotDue)?;
    let Some(Alert { since, .. }) =
        order.alert.filter(|alert| alert.step == step && alert.due_at == deadline.due_at)
    else {
        return Err(Rejection::NotDue.into());
    };
    let founded = city.city()?.ok_or_else(|| inconsistent("an order has no city"))?;
    let times = rules_at(city, &founded, stamp.at)?.alerts;
    let mut changes = Changes::new(stamp);
    changes.write(Write::DropDeadline(deadline));
    changes.event(Event::OrderAlerted { order_id, restaurant_id: order.restaurant_id, step });
    let mut order = Arc::unwrap_or_clone(order);
    order.alert = step.next().map(|next| Alert::of_step(&times, since, next));
    match order.alert {
        Some(Alert { step, due_at, .. }) => {
            changes.write(Write::Deadline(Deadline { due_at, due: Due::Alert(order_id, step) }));
        }
        None => order.unanswered_at = Some(stamp.at),
    }
    order.revision = stamp.index;
    changes.write(Write::Order(Arc::new(order)));
    Ok(changes.yes())
}

impl OrderCase {
    /// Starts the alerts for an order at `since`.
    pub(crate) fn ring(&mut self, since: Timestamp) {
        self.silence();
        self.await_step(since, AlertStep::Push);
    }

    /// Stops the alerts after the kitchen has answered.
    pub(crate) fn silence(&mut self) {
        self.drop_step();
        if self.order().unanswered_at.is_some() {
            self.order_mut().unanswered_at = None;
        }
    }

    /// Stops alerting the kitchen after somebody has seen the order. Operators are still alerted if
    /// it stays unanswered.
    pub(crate) fn was_seen(&mut self) {
        if self.order().status.state() != OrderState::Placed {
            return self.silence();
        }
        let Some(Alert { since, .. }) = self.order().alert else { return };
        self.drop_step();
        self.await_step(since, AlertStep::Operators);
    }

    fn await_step(&mut self, since: Timestamp, step: AlertStep) {
        let order_id = self.order().id;
        let alert = Alert::of_step(&self.rules().alerts, since, step);
        self.order_mut().alert = Some(alert);
        self.set_deadline(alert.due_at, Due::Alert(order_id, step));
    }

    fn drop_step(&mut self) {
        let order_id = self.order().id;
        if let Some(Alert { step, due_at, .. }) = self.order().alert {
            self.order_mut().alert = None;
            self.drop_deadline(due_at, Due::Alert(order_id, step));
        }
    }
}
