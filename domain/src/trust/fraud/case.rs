//! Fraud cases: suspicious orders that an operator reviews.

use super::counts::CounterKind;
use super::rules::{ReviewTimeoutAction, RuleHit};
use super::{Marks, RuleSet, Trace, TraceKey};
use crate::account::OperatorRole;
use crate::authority::{AffectedParty, person, require_operator, require_other_judge};
use crate::city::terms_of;
use crate::deadline::{Deadline, Due};
use crate::decision::{DecisionSubject, Matter};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{AccountId, CaseId, OrderId};
use crate::limits::FRAUD_PASS_MS;
use crate::money::Money;
use crate::order::case::{OrderCase, inconsistent};
use crate::order::ending::OrderEnding;
use crate::order::sale::takes_orders;
use crate::order::schedule::OrderTiming;
use crate::order::{CancelReason, Fault, OrderStatus, Situation};
use crate::outcome::{Outcome, Stop, Write};
use crate::payment::{PaymentStatus, Purpose};
use crate::rejection::Rejection;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// A suspicious order, and what was decided about it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FraudCase {
    /// Derived from the order.
    pub id: CaseId,
    pub about: CaseAbout,
    /// Keyed hashes that identify the device and the payment card of the order.
    pub marks: Marks,
    /// Total of the order.
    pub total: Money,
    /// Sum of the points of all matching rules.
    pub points: u32,
    /// Fraud rules that matched, with the values of their signals.
    pub hits: Vec<RuleHit>,
    /// Version of the fraud rules. 0 for the defaults.
    pub rules_version: u64,
    pub opened_at: Timestamp,
    pub status: CaseStatus,
    /// Log index of the last change.
    pub revision: u64,
}

/// Subject of a fraud case.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum CaseAbout {
    /// An order that waits for the review, or was rejected.
    Order { order_id: OrderId, customer_id: AccountId },
}

/// Status of a fraud case.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum CaseStatus {
    /// Waits for an operator until the deadline.
    Open { decide_by: Timestamp },
    /// The order was allowed. `by` is `None` if no operator reviewed it in time.
    Allowed { by: Option<AccountId>, reason: String, at: Timestamp },
    /// The order was denied. `by` is `None` if the rules denied it.
    Denied { by: Option<AccountId>, reason: String, at: Timestamp },
    /// The order ended before an operator reviewed it.
    Moot { at: Timestamp },
}

/// Name of the status of a fraud case, without details such as a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CaseState {
    Open,
    Allowed,
    Denied,
    Moot,
}

impl CaseState {
    pub const ALL: [Self; 4] = [Self::Open, Self::Allowed, Self::Denied, Self::Moot];
}

impl CaseStatus {
    /// The name of the status, without details such as a time.
    pub fn state(&self) -> CaseState {
        match self {
            Self::Open { .. } => CaseState::Open,
            Self::Allowed { .. } => CaseState::Allowed,
            Self::Denied { .. } => CaseState::Denied,
            Self::Moot { .. } => CaseState::Moot,
        }
    }

    pub(crate) fn denied_by_rules(at: Timestamp) -> Self {
        Self::Denied { by: None, reason: String::new(), at }
    }
}

/// Decision of an operator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Decision {
    /// Allows the order, or accepts the customer's appeal. The fraud rules then do not apply to the
    /// customer for a day.
    Allow,
    /// Cancels the order and releases its payment.
    Deny,
}

/// Decides an open case, or an appeal against a denied one. Allowed for operators only.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DecideCase {
    pub case_id: CaseId,
    pub decision: Decision,
    pub reason: String,
}

pub(crate) fn decide_case(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: DecideCase,
) -> Result<Outcome, Stop> {
    let DecideCase { case_id, decision, reason } = command;
    require_operator(city, actor, OperatorRole::Operator)?;
    let found = city.fraud_case(case_id)?.ok_or(Rejection::CaseUnknown)?;
    let CaseAbout::Order { customer_id, .. } = found.about;
    require_other_judge(city, stamp, actor, &[AffectedParty::Account(customer_id)])?;
    field::newer_reason(stamp.level, &reason, 1)?;
    let (by, at) = (person(actor), stamp.at);
    let decided = match decision {
        Decision::Allow => CaseStatus::Allowed { by, reason, at },
        Decision::Deny => CaseStatus::Denied { by, reason, at },
    };
    match (&found.status, decision) {
        (CaseStatus::Allowed { .. }, Decision::Allow)
        | (CaseStatus::Denied { .. }, Decision::Deny) => Ok(Outcome::unchanged(found.revision)),
        (CaseStatus::Open { .. }, _) => end_review(city, stamp, &found, decided),
        (CaseStatus::Denied { .. }, Decision::Allow) => believe(city, stamp, &found, decided),
        (CaseStatus::Allowed { .. } | CaseStatus::Moot { .. }, _) => {
            Err(Rejection::CaseClosed.into())
        }
    }
}

/// Decides an order that was not reviewed in time, as the fraud rules prescribe.
pub(crate) fn close_unreviewed_case(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    order_id: OrderId,
) -> Result<Outcome, Stop> {
    let found = city.fraud_case(CaseId::of(order_id))?;
    let awaited = CaseStatus::Open { decide_by: deadline.due_at };
    let found = found.filter(|case| case.status == awaited).ok_or(Rejection::NotDue)?;
    let rules = city.fraud_rules()?;
    let unreviewed = rules.map_or(RuleSet::default().unreviewed, |rules| rules.set.unreviewed);
    let (by, reason, at) = (None, "nobody looked in time".to_owned(), stamp.at);
    let decided = match unreviewed {
        ReviewTimeoutAction::Cancel => CaseStatus::Denied { by, reason, at },
        ReviewTimeoutAction::Release => CaseStatus::Allowed { by, reason, at },
    };
    end_review(city, stamp, &found, decided)
}

/// Sends the reviewed order to its kitchen, or cancels it.
fn end_review(
    city: &impl View,
    stamp: &Stamp,
    found: &FraudCase,
    decided: CaseStatus,
) -> Result<Outcome, Stop> {
    let CaseAbout::Order { order_id, customer_id } = found.about;
    let mut case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::NotDue)?;
    // An order that is already cooked or delivered cannot be cancelled here.
    if !matches!(case.order().status, OrderStatus::Pending { .. }) {
        case.decide(found, CaseStatus::Moot { at: stamp.at });
        return Ok(case.yes());
    }
    let state = decided.state();
    if let CaseStatus::Allowed { by: Some(_), .. } = decided {
        // Without this, the rules would stop the customer's next orders for the same reason.
        let (key, until) = (TraceKey::Account(customer_id), stamp.at.plus_ms(FRAUD_PASS_MS));
        case.traces().change(city, key, |trace| trace.pass_until = Some(until))?;
    }
    case.decide(found, decided);
    if state == CaseState::Allowed {
        case.send_if_paid(city)?;
    } else {
        let mut refusal = crate::decision::DecisionRecord::draft(
            stamp,
            DecisionSubject::Account(customer_id),
            Matter::Fraud(found.id),
        );
        refusal.order_id = Some(order_id);
        case.changes_and_order().0.add_decision(refusal);
        let ending = OrderEnding::Cancelled(CancelReason::Fraud, Fault::Customer);
        case.end(city, ending, Situation::BeforeAccept(Fault::Customer))?;
    }
    Ok(case.yes())
}

/// Accepts a customer's appeal against a denied order. The customer can order again, and the fraud
/// rules do not apply to them for a day.
fn believe(
    city: &impl View,
    stamp: &Stamp,
    found: &FraudCase,
    decided: CaseStatus,
) -> Result<Outcome, Stop> {
    let CaseAbout::Order { customer_id, .. } = found.about;
    let key = TraceKey::Account(customer_id);
    let mut trace = Trace::load(city, key)?;
    trace.pass_until = Some(stamp.at.plus_ms(FRAUD_PASS_MS));
    let mut changes = crate::outcome::Changes::new(stamp);
    trace.save(&mut changes);
    let case = FraudCase { status: decided, revision: stamp.index, ..found.clone() };
    changes.event(Event::FraudCaseDecided { case_id: case.id });
    changes.write(Write::FraudCase(Arc::new(case)));
    Ok(changes.yes())
}

impl OrderCase {
    /// Holds the order back from the kitchen until it is reviewed.
    pub(crate) fn hold(&mut self, case: FraudCase, decide_by: Timestamp) {
        let order_id = self.order().id;
        self.order_mut().held_until = Some(decide_by);
        self.set_deadline(decide_by, Due::ReviewBy(order_id));
        self.event(Event::FraudCaseOpened { case_id: case.id });
        self.write(Write::FraudCase(Arc::new(case)));
    }

    /// Stores the decision and deletes the deadline of the review.
    fn decide(&mut self, found: &FraudCase, status: CaseStatus) {
        let order_id = self.order().id;
        if let Some(decide_by) = self.order().held_until {
            self.drop_deadline(decide_by, Due::ReviewBy(order_id));
            self.order_mut().held_until = None;
        }
        let case = FraudCase { status, revision: self.revision(), ..found.clone() };
        self.event(Event::FraudCaseDecided { case_id: case.id });
        self.write(Write::FraudCase(Arc::new(case)));
    }

    /// Closes the review of an order that has ended.
    pub(crate) fn end_review(&mut self, city: &impl View) -> Result<(), Unreadable> {
        if self.order().held_until.is_none() {
            return Ok(());
        }
        if let Some(found) = city.fraud_case(CaseId::of(self.order().id))? {
            self.decide(&found, CaseStatus::Moot { at: self.at() });
        }
        Ok(())
    }

    /// Sends the order to its kitchen if it is paid. An unpaid one is sent when the payment
    /// succeeds.
    fn send_if_paid(&mut self, city: &impl View) -> Result<(), Unreadable> {
        let settled = match self.payment().status {
            PaymentStatus::None | PaymentStatus::CashDue | PaymentStatus::Authorized => true,
            PaymentStatus::Authorizing
            | PaymentStatus::ActionRequired
            | PaymentStatus::CashCollected
            | PaymentStatus::Failed
            | PaymentStatus::Capturing
            | PaymentStatus::Captured
            | PaymentStatus::Voiding
            | PaymentStatus::Voided
            | PaymentStatus::Disputed
            | PaymentStatus::Lost => false,
        };
        if !settled || !matches!(self.order().status, OrderStatus::Pending { .. }) {
            return Ok(());
        }
        if self.closed_during_review(city)? {
            let fault = Fault::Platform;
            let ending = OrderEnding::Cancelled(CancelReason::RestaurantClosed, fault);
            return self.end(city, ending, Situation::BeforeAccept(fault));
        }
        self.show(city)
    }

    /// Whether the kitchen has stopped taking orders since this one was placed. The order then ends
    /// without blame for the kitchen, because the review caused the delay.
    fn closed_during_review(&self, city: &impl View) -> Result<bool, Unreadable> {
        let order = self.order();
        if order.when != OrderTiming::Asap {
            return Ok(false);
        }
        let founded = city.city()?.ok_or_else(|| inconsistent("an order has no city"))?;
        let restaurant = city.restaurant(order.restaurant_id)?;
        let restaurant = restaurant.ok_or_else(|| inconsistent("an order has no restaurant"))?;
        if restaurant.is_banned_at(self.at()) {
            return Ok(false);
        }
        let terms = terms_of(city, &founded)?;
        let now = takes_orders(&restaurant, &founded, &terms, order.fulfilment, self.at());
        Ok(now.is_err())
    }

    /// Sends the order to its kitchen, or cancels it if the restaurant is no longer allowed to
    /// sell.
    pub(crate) fn show(&mut self, city: &impl View) -> Result<(), Unreadable> {
        let founded = city.city()?.ok_or_else(|| inconsistent("an order has no city"))?;
        let restaurant = city.restaurant(self.order().restaurant_id)?;
        let restaurant = restaurant.ok_or_else(|| inconsistent("an order has no restaurant"))?;
        if restaurant.is_banned_at(self.at()) {
            let fault = Fault::Restaurant;
            let ending = OrderEnding::Cancelled(CancelReason::RestaurantClosed, fault);
            return self.end(city, ending, Situation::BeforeAccept(fault));
        }
        let terms = terms_of(city, &founded)?;
        self.show_to_kitchen(&founded, &terms, &restaurant);
        Ok(())
    }

    /// Counts an event in the fraud history of the customer, their device and their card.
    pub(crate) fn count(&mut self, city: &impl View, what: CounterKind) -> Result<(), Unreadable> {
        let marks = self.order().marks;
        let of_marks = match what {
            // A tip can come from another card, which says nothing about the order's.
            CounterKind::Declines => self.payment().purpose == Purpose::Order,
            CounterKind::ImpossibleRides => true,
            CounterKind::Orders
            | CounterKind::Refunds
            | CounterKind::Claims
            | CounterKind::Coupons
            | CounterKind::Refusals
            | CounterKind::Pictures => false,
        };
        let at = self.at();
        let account = TraceKey::Account(self.order().customer_id);
        let keys = std::iter::once(account).chain(marks.keys().filter(|_| of_marks));
        for key in keys.collect::<Vec<_>>() {
            self.traces().change(city, key, |trace| trace.counts.add(what, at))?;
        }
        Ok(())
    }
}
