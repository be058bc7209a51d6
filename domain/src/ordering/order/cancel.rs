//! Cancels orders, and decides who bears the loss.

use super::case::OrderCase;
use super::ending::OrderEnding;
use super::{Bill, Fault, Order, OrderState, OrderStatus, Situation, late_party};
use crate::account::{OperatorRole, StaffRole};
use crate::authority::{
    AffectedParty, is_operator, is_own_matter, is_staff, is_system, person, require_other_judge,
};
use crate::city::Rules;
use crate::deadline::Deadline;
use crate::delivery::{Delivery, DeliveryState};
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::ids::OrderId;
use crate::level::Level;
use crate::outcome::{Outcome, Stop};
use crate::rejection::Rejection;
use crate::time::Timestamp;
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Cancels an order before hand-off, or a late one before it reaches the door. Allowed for its
/// customer, staff of its restaurant, operators, and the leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CancelOrder {
    pub order_id: OrderId,
    pub reason: CancelReason,
    /// Party that bears the loss, if an operator overrides what follows from the reason.
    #[serde(default)]
    pub fault: Option<Fault>,
    /// Arrival that the customer is shown, from the node that received the request.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_at: Option<Timestamp>,
}

impl CancelOrder {
    pub(crate) fn since(&self) -> Level {
        if self.expected_at.is_some() { Level::THREE } else { Level::ONE }
    }
}

/// Reason for a cancellation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CancelReason {
    CustomerChangedMind,
    WrongAddress,
    TooSlow,
    OutOfStock,
    RestaurantClosed,
    NoCourier,
    PaymentFailed,
    Fraud,
    Undeliverable,
    Duplicate,
    Operator,
}

impl CancelReason {
    /// Whether customers can give this reason.
    pub fn is_customers(self) -> bool {
        match self {
            Self::CustomerChangedMind | Self::WrongAddress | Self::TooSlow | Self::Duplicate => {
                true
            }
            Self::OutOfStock
            | Self::RestaurantClosed
            | Self::NoCourier
            | Self::PaymentFailed
            | Self::Fraud
            | Self::Undeliverable
            | Self::Operator => false,
        }
    }

    /// Name in the API and in the audit chain.
    pub fn name(self) -> &'static str {
        match self {
            Self::CustomerChangedMind => "customer_changed_mind",
            Self::WrongAddress => "wrong_address",
            Self::TooSlow => "too_slow",
            Self::OutOfStock => "out_of_stock",
            Self::RestaurantClosed => "restaurant_closed",
            Self::NoCourier => "no_courier",
            Self::PaymentFailed => "payment_failed",
            Self::Fraud => "fraud",
            Self::Undeliverable => "undeliverable",
            Self::Duplicate => "duplicate",
            Self::Operator => "operator",
        }
    }
}

/// The party that cancels an order. Decides who pays what.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum CancellingParty {
    Customer,
    Kitchen,
    Platform,
}

pub(crate) fn cancel_order(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: CancelOrder,
) -> Result<Outcome, Stop> {
    let CancelOrder { order_id, reason, fault, expected_at } = command;
    let mut case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::OrderUnknown)?;
    let side = side(city, stamp, actor, &case)?;
    if side == CancellingParty::Customer && !reason.is_customers() {
        let rule = "a reason for customers";
        return Err(field::invalid("/reason", rule).into());
    }
    // Only operators can assign the fault.
    if side != CancellingParty::Platform && fault.is_some() {
        return Err(field::invalid("/fault", "for operators only").into());
    }
    match case.order().status {
        OrderStatus::Cancelled { reason: said, .. } if said == reason => {
            return Ok(Outcome::unchanged(case.order().revision));
        }
        // Before accepting an order, a kitchen rejects it, with reasons of its own.
        OrderStatus::Placed { .. } if side == CancellingParty::Kitchen => {
            let state = OrderState::Placed;
            return Err(Rejection::OrderMovedOn { state }.into());
        }
        OrderStatus::Pending { .. }
        | OrderStatus::Placed { .. }
        | OrderStatus::Accepted
        | OrderStatus::Preparing
        | OrderStatus::Ready
        | OrderStatus::HandedOff
        | OrderStatus::Completed
        | OrderStatus::Rejected { .. }
        | OrderStatus::Expired
        | OrderStatus::Cancelled { .. }
        | OrderStatus::NoShow => {}
    }
    case.changes_and_order().0.is_blamed_by_operator = fault.is_some();
    let (order, delivery) = (case.order(), case.delivery());
    let is_wish = match side {
        // A kitchen need not keep overdue food that nobody fetches.
        CancellingParty::Kitchen => order.is_unfetched(delivery, stamp.at),
        CancellingParty::Customer | CancellingParty::Platform => {
            fault.is_none() && reason.is_customers()
        }
    };
    let late = late_party(city, order, delivery, stamp.at, expected_at)?.filter(|_| is_wish);
    let fault = fault.or(late).unwrap_or(fault_of(side, reason));
    let situation = match late {
        Some(_) => late_situation(order, delivery, fault)?,
        None => situation(order, delivery, fault)?,
    };
    if matches!(situation, Situation::LateOnTheWay(_)) {
        case.dispose();
    }
    case.end(city, OrderEnding::Cancelled(reason, fault), situation)?;
    if side == CancellingParty::Kitchen {
        case.order_mut().end_unseen = false;
    }
    Ok(case.yes())
}

/// Previews the bill of a cancellation.
///
/// # Errors
/// If the order can no longer be cancelled.
pub fn cancellation(
    order: &Order,
    delivery: Option<&Delivery>,
    fault: Fault,
    rules: &Rules,
) -> Result<Bill, Rejection> {
    let situation = situation(order, delivery, fault)?;
    Ok(Bill::of(order, situation, rules.callout_fee))
}

/// Previews the bill of a cancellation for which [`late_party`] has named the `fault`.
///
/// # Errors
/// If the order has ended.
pub fn late_cancellation(
    order: &Order,
    delivery: Option<&Delivery>,
    fault: Fault,
    rules: &Rules,
) -> Result<Bill, Rejection> {
    Ok(Bill::of(order, late_situation(order, delivery, fault)?, rules.callout_fee))
}

fn late_situation(
    order: &Order,
    delivery: Option<&Delivery>,
    fault: Fault,
) -> Result<Situation, Rejection> {
    if order.status == OrderStatus::HandedOff && delivery.is_none_or(|it| it.meeting.is_none()) {
        return Ok(Situation::LateOnTheWay(fault));
    }
    situation(order, delivery, fault)
}

/// Classifies a cancellation by the progress of the order, which decides who pays what.
pub(crate) fn situation(
    order: &Order,
    delivery: Option<&Delivery>,
    fault: Fault,
) -> Result<Situation, Rejection> {
    let came = delivery.map(|delivery| delivery.status.state());
    let at_store = came == Some(DeliveryState::AtStore);
    let assigned = at_store || came == Some(DeliveryState::Assigned);
    let after_accept = |started: bool| match fault {
        Fault::Customer if started => Situation::CustomerLate { assigned },
        Fault::Customer => Situation::CustomerEarly { at_store },
        Fault::Restaurant => Situation::Restaurant { assigned },
        Fault::Courier | Fault::Platform => Situation::Platform { fault, started, assigned },
    };
    match order.status {
        OrderStatus::Pending { .. } | OrderStatus::Placed { .. } => {
            Ok(Situation::BeforeAccept(fault))
        }
        OrderStatus::Accepted => Ok(after_accept(false)),
        OrderStatus::Preparing | OrderStatus::Ready => Ok(after_accept(true)),
        OrderStatus::HandedOff
            if fault == Fault::Platform && delivery.is_some_and(|it| it.meeting.is_some()) =>
        {
            Ok(after_accept(true))
        }
        OrderStatus::HandedOff
        | OrderStatus::Completed
        | OrderStatus::Rejected { .. }
        | OrderStatus::Expired
        | OrderStatus::Cancelled { .. }
        | OrderStatus::NoShow => Err(Rejection::OrderMovedOn { state: order.status.state() }),
    }
}

/// Cancels an order that was not paid in time.
pub(crate) fn cancel_unpaid_order(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    order_id: OrderId,
) -> Result<Outcome, Stop> {
    let mut case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::NotDue)?;
    if (case.order().status != OrderStatus::Pending { pay_by: deadline.due_at }) {
        return Err(Rejection::NotDue.into());
    }
    let ending = OrderEnding::Cancelled(CancelReason::PaymentFailed, Fault::Customer);
    case.end(city, ending, Situation::BeforeAccept(Fault::Customer))?;
    Ok(case.yes())
}

/// Cancels an order for which no courier was found.
pub(crate) fn cancel_order_without_courier(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    order_id: OrderId,
) -> Result<Outcome, Stop> {
    let mut case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::NotDue)?;
    let awaited = case.delivery().and_then(|delivery| delivery.no_courier_at);
    if awaited != Some(deadline.due_at) {
        return Err(Rejection::NotDue.into());
    }
    let Ok(situation) = situation(case.order(), case.delivery(), Fault::Platform) else {
        return Err(Rejection::NotDue.into());
    };
    case.end(city, OrderEnding::Cancelled(CancelReason::NoCourier, Fault::Platform), situation)?;
    Ok(case.yes())
}

fn side(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    case: &OrderCase,
) -> Result<CancellingParty, Stop> {
    let order = case.order();
    if is_system(actor) {
        return Ok(CancellingParty::Platform);
    }
    if person(actor) == Some(order.customer_id) {
        return Ok(CancellingParty::Customer);
    }
    let is_support = is_operator(city, actor, OperatorRole::Support)?;
    if is_support {
        let carrier = case.carrier().map(AffectedParty::Courier);
        require_other_judge(city, stamp, actor, carrier.as_slice())?;
    }
    // Must come before the check for staff: operators may act as staff, but they cancel as the
    // platform. At a restaurant where they work they count as staff, because others must decide who
    // bears the loss.
    let own = [AffectedParty::Restaurant(order.restaurant_id)];
    let is_own = is_own_matter(city, stamp, actor, &own)?;
    if is_support && !is_own {
        return Ok(CancellingParty::Platform);
    }
    let hidden = matches!(order.status, OrderStatus::Pending { .. }) && !order.kind.by_kitchen;
    if !hidden && is_staff(city, actor, order.restaurant_id, StaffRole::Kitchen)? {
        return Ok(CancellingParty::Kitchen);
    }
    Err(Rejection::OrderUnknown.into())
}

fn fault_of(side: CancellingParty, reason: CancelReason) -> Fault {
    match side {
        CancellingParty::Customer => Fault::Customer,
        CancellingParty::Kitchen => Fault::Restaurant,
        CancellingParty::Platform => fault_by_platform(reason),
    }
}

/// Party that bears the loss if the platform cancels an order for this reason and no operator
/// decides otherwise.
pub fn fault_by_platform(reason: CancelReason) -> Fault {
    match reason {
        CancelReason::CustomerChangedMind
        | CancelReason::WrongAddress
        | CancelReason::Duplicate
        | CancelReason::PaymentFailed
        | CancelReason::Fraud => Fault::Customer,
        CancelReason::TooSlow | CancelReason::OutOfStock | CancelReason::RestaurantClosed => {
            Fault::Restaurant
        }
        CancelReason::NoCourier | CancelReason::Undeliverable | CancelReason::Operator => {
            Fault::Platform
        }
    }
}
