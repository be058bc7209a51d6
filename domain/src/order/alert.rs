//! Alerts kitchens that ignore an order, in several steps, and finally the operators.
//!
//! Only the next step has a deadline, so an order that is answered at once needs only one deadline
//! record. When somebody sees the alert, the kitchen is not alerted again. Operators are still
//! alerted if the order stays unanswered.

use super::OrderState;
use super::case::OrderCase;
use crate::deadline::{Deadline, Due};
use crate::entry::Stamp;
use crate::event::Event;
use crate::ids::OrderId;
use crate::outcome::{Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::time::{SECOND_MS, Timestamp};
use crate::view::View;
use serde::{Deserialize, Serialize};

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

/// Sends the next alert for an order that the kitchen ignores, and schedules the alert after it.
pub(crate) fn escalate_order_alert(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    order_id: OrderId,
    step: AlertStep,
) -> Result<Outcome, Stop> {
    let mut case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::NotDue)?;
    let awaited = case.order().alert;
    let Some(Alert { since, .. }) =
        awaited.filter(|alert| alert.step == step && alert.due_at == deadline.due_at)
    else {
        return Err(Rejection::NotDue.into());
    };
    case.write(Write::DropDeadline(deadline));
    let restaurant_id = case.order().restaurant_id;
    case.event(Event::OrderAlerted { order_id, restaurant_id, step });
    match step.next() {
        Some(next) => case.await_step(since, next),
        None => {
            case.order_mut().alert = None;
            case.order_mut().unanswered_at = Some(stamp.at);
        }
    }
    Ok(case.yes())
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
        let due_at = since.plus_ms(self.rules().alerts.of(step));
        self.order_mut().alert = Some(Alert { since, step, due_at });
        self.set_deadline(due_at, Due::Alert(order_id, step));
    }

    fn drop_step(&mut self) {
        let order_id = self.order().id;
        if let Some(Alert { step, due_at, .. }) = self.order().alert {
            self.order_mut().alert = None;
            self.drop_deadline(due_at, Due::Alert(order_id, step));
        }
    }
}
