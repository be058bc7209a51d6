//! Corrections of orders: another door or time, added dishes, steps back, and messages.

mod add;
mod change;
mod message;
mod proposed;
mod reopen;
mod reschedule;
mod total;
mod undo;

pub use add::{AddDishes, Addition, AdditionState, AnswerAddition};
pub use change::{ChangeOrder, NewDoor};
pub(crate) use message::end_messages;
pub use message::{MessageParty, OrderMessage, SendMessage};
pub(crate) use proposed::propose;
pub use proposed::{AnswerChange, ChangeWish, ProposedChange};
pub use reopen::{CorrectDelivered, DeliveryTruth};
pub use total::RaisePayment;
pub use undo::{LeaveDoor, UndoReady};

use crate::account::{OperatorRole, StaffRole};
use crate::authority::{is_operator, is_staff, person};
use crate::command_table::{commands, text};
use crate::deadline::Due;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::{OrderId, PaymentId};
use crate::level::Level;
use crate::limits::{CUSTOMER_CORRECTIONS, ORDER_CORRECTIONS};
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::order::{ChangedBy, Order, StepDetail, StepKind, Window};
use crate::outcome::{Outcome, Stop, repeated};
use crate::paper::{ReissueReceipt, reissue};
use crate::position::Position;
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use crate::{Command, Rule, field};
use serde::{Deserialize, Serialize};

commands! {
    /// A command that corrects an order.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum CorrectionCommand {
        Change(c: ChangeOrder) = "change_order", login Any, since Level::FOUR,
            about text(c.order_id) => change::change_order(city, stamp, actor, c);
        AddDishes(c: AddDishes) = "add_dishes", login Any, since Level::FOUR, about text(c.order_id)
            => add::add_dishes(city, stamp, actor, c);
        AnswerAddition(c: AnswerAddition) = "answer_addition", login Any, since Level::FOUR,
            about text(c.order_id), scope Orders => add::answer_addition(city, stamp, actor, c);
        RaisePayment(c: RaisePayment) = "raise_payment", login Any, since Level::FOUR,
            about text(c.order_id) => total::raise_payment(city, stamp, actor, c);
        UndoReady(c: UndoReady) = "undo_ready", login Any, since Level::FOUR,
            about text(c.order_id), scope Orders => undo::undo_ready(city, stamp, actor, c);
        LeaveDoor(c: LeaveDoor) = "leave_door", login Any, since Level::FOUR, about text(c.order_id)
            => undo::leave_door(city, stamp, actor, c);
        CorrectDelivered(c: CorrectDelivered) = "correct_delivered", login Any, since Level::FOUR,
            about text(c.order_id), because &*c.reason
            => reopen::correct_delivered(city, stamp, actor, c);
        SendMessage(c: SendMessage) = "send_message", login Any, since Level::FOUR,
            about text(c.order_id) => message::send_message(city, stamp, actor, c);
        ReissueReceipt(c: ReissueReceipt) = "reissue_receipt", login Any, since Level::FOUR,
            about text(c.order_id) => reissue::reissue_receipt(city, stamp, actor, c);
        AnswerChange(c: AnswerChange) = "answer_change", login Any, since Level::FIVE,
            about text(c.order_id) => proposed::answer_change(city, stamp, actor, c);
    }

    /// Id of the order, for the audit chain.
    pub fn subject(&self) -> Option<String>;
    pub fn reason(&self) -> Option<&str>;
    pub(crate) fn decide(city: &impl View, stamp: &Stamp, actor: &Actor) -> Result<Outcome, Stop>;
}

impl From<CorrectionCommand> for Command {
    fn from(command: CorrectionCommand) -> Self {
        Self::Correction(Box::new(command))
    }
}

/// Data that corrections keep in an order. It is empty in most orders.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Corrections {
    /// Requests that were carried out, so that a late repeat does not undo a newer one.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub requests: Vec<RequestKey>,
    /// Door that the price is for, after a move at the same price. Deleted at the order's end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub priced_door: Option<Position>,
    /// Distance that the price is for, after a move at the same price.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub priced_m: Option<u32>,
    /// Time of the last change of `when`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub timed_at: Option<Timestamp>,
    /// Pay for the way that the courier was offered or has ridden, after a move.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub least_way_pay: Option<Money>,
    /// Length of the timeline when an arrival at the door was last taken back.
    #[serde(default, skip_serializing_if = "is_default")]
    pub steps_before_return: usize,
    /// True if an operator has refused pay for the completed order.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub pay_refused: bool,
    /// True if the food never came, although the order stays completed because of its refunds.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_undelivered: bool,
    /// Time that was promised at first. `None` if it has not changed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub first_promised: Option<Window>,
    /// The last request for more dishes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub addition: Option<Box<Addition>>,
    /// Authorization that replaces the order's payment as soon as the bank grants it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub raise: Option<PaymentId>,
    /// Messages, oldest first. After the order's end, only those about a question that was open.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub messages: Vec<OrderMessage>,
    /// Number of times that the order's papers were cancelled.
    #[serde(default, skip_serializing_if = "is_default")]
    pub edition: u8,
    /// True if the order was completed by mistake. A card is charged already then.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub reopened: bool,
    /// True if a disruption has added minutes to the promise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub slowed: bool,
    /// Change that waits for the customer. Deleted at the order's end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub proposed: Option<Box<ProposedChange>>,
}

/// Identifies a request, so that its repeat is recognised.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RequestKey {
    /// Keyed hash of the sender and their idempotency key.
    pub id: Digest,
    /// Keyed hash of the request's body.
    pub content: Digest,
}

pub(crate) fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

impl RequestKey {
    /// Stops a command whose key is among the known ones.
    fn require_new(self, mut known: impl Iterator<Item = Self>, revision: u64) -> Result<(), Stop> {
        match known.find(|it| it.id == self.id) {
            Some(earlier) => repeated(earlier == self, revision).map(drop),
            None => Ok(()),
        }
    }
}

impl Order {
    /// Stops a command whose key [`OrderCase::keep_request`] has stored.
    pub(crate) fn stop_repeat(&self, key: Option<RequestKey>) -> Result<(), Stop> {
        let known = self.corrections.requests.iter().copied();
        key.map_or(Ok(()), |key| key.require_new(known, self.revision))
    }
}

/// Loads an order for its customer or for the desk. The flag is true for the desk.
pub(crate) fn own_or_desk(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    order_id: OrderId,
) -> Result<(OrderCase, bool), Stop> {
    let case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::OrderUnknown)?;
    let order = case.order();
    // A kitchen has the customer's rights in the telephone orders that it has entered.
    let for_caller = order.kind.by_kitchen
        && !order.is_courier_request()
        && is_staff(city, actor, order.restaurant_id, StaffRole::Kitchen)?
        && !is_operator(city, actor, OperatorRole::Support)?;
    let by_desk = person(actor) != Some(order.customer_id) && !for_caller;
    if by_desk && !is_operator(city, actor, OperatorRole::Support)? {
        return Err(Rejection::OrderUnknown.into());
    }
    Ok((case, by_desk))
}

impl OrderCase {
    /// Stores the key of a correction, and stops its repeat. Nobody else can use up the desk's
    /// limit.
    pub(crate) fn begin_correction(&mut self, key: RequestKey, by_desk: bool) -> Result<(), Stop> {
        let has_more = by_desk && self.level().has(Rule::MoneyGate);
        self.store_key(key, by_desk, ORDER_CORRECTIONS * if has_more { 2 } else { 1 })
    }

    /// Stores the key of a kitchen's correction, and stops its repeat.
    pub(crate) fn begin_kitchen_correction(&mut self, key: RequestKey) -> Result<(), Stop> {
        self.store_key(key, true, ORDER_CORRECTIONS)
    }

    fn store_key(&mut self, key: RequestKey, by_staff: bool, most: usize) -> Result<(), Stop> {
        let known = &self.order().corrections.requests;
        key.require_new(known.iter().copied(), self.order().revision)?;
        field::length("/corrections", known.len() + 1, 1..=most)?;
        if !by_staff && known.len() >= CUSTOMER_CORRECTIONS {
            return Err(Rejection::SupportNeeded.into());
        }
        self.order_mut().corrections.requests.push(key);
        Ok(())
    }

    /// Stores the key of a command that must also work when the list is full.
    pub(crate) fn keep_request(&mut self, key: Option<RequestKey>) {
        let has_room = self.order().corrections.requests.len() < ORDER_CORRECTIONS;
        if let Some(key) = key.filter(|_| has_room) {
            self.order_mut().corrections.requests.push(key);
        }
    }

    pub(crate) fn moved_on(&self) -> Stop {
        Rejection::OrderMovedOn { state: self.order().status.state() }.into()
    }

    fn require_running(&self) -> Result<(), Stop> {
        if self.order().status.state().is_terminal() { Err(self.moved_on()) } else { Ok(()) }
    }

    fn set_promise(&mut self, promised: Window) {
        let order = self.order_mut();
        if order.promised != promised {
            order.corrections.first_promised.get_or_insert(order.promised);
            order.promised = promised;
        }
    }

    /// Tells all parties that the order has changed, and notes how it differs from `before`.
    pub(crate) fn report_change(&mut self, before: &Order, actor: &Actor, by: ChangedBy) {
        let (order_id, total) = (self.order().id, self.order().receipt.total);
        self.step(StepKind::Changed);
        if self.level().has(Rule::ExplainedChanges) {
            let detail = StepDetail::of_change(before, self.order(), by, person(actor));
            self.order_mut().explain_last_step(detail);
        }
        self.event(Event::OrderChanged { order_id, courier_id: self.holder(), total });
    }

    /// Deletes what only a running order needs.
    pub(crate) fn end_corrections(&mut self, city: &impl View) -> Result<(), Unreadable> {
        self.lapse_addition();
        let (holder, keeps) = (self.holder(), self.level().has(Rule::OpenQuestions));
        let order = self.order_mut();
        (order.corrections.priced_door, order.corrections.proposed) = (None, None);
        if keeps {
            order.keep_open_questions(holder);
        } else {
            order.corrections.messages.clear();
        }
        if !self.order().corrections.messages.is_empty() {
            let due = Due::MessagesEnd(self.order().id);
            self.set_deadline(self.at().plus_ms(message::MESSAGES_KEPT_MS), due);
        }
        self.drop_raise(city)
    }
}
