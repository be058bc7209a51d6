//! Assesses orders with the fraud rules, in the entry that places them.

use super::case::{CaseAbout, CaseStatus, FraudCase};
use super::counts::{CountWindow, CounterKind};
use super::rules::{FraudVerdict, RuleSet, RulesMode};
use super::signal::{Signal, Values};
use super::{Marks, Trace, TraceKey};
use crate::account::Account;
use crate::city::City;
use crate::decision::{DecisionSubject, Matter};
use crate::entry::Stamp;
use crate::ids::{AccountId, CaseId, OrderId};
use crate::limits::DENIED_CASE_MS;
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::order::{Destination, Order};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::time::{DAY_MS, Timestamp};
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Minimum number of a person's orders from which the share of refunded or refused ones is
/// computed.
const ORDERS_OF_A_SHARE: i64 = 5;
/// Minimum number of a person's order totals from which their median is computed.
const TOTALS_OF_A_MEDIAN: usize = 5;

/// Result of the fraud rules for an order, with the values they used.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Assessment {
    /// Value of every fraud signal for the order. Stored so that new fraud rules can be tried on
    /// past orders.
    pub values: Values,
    /// Sum of the points of all matching rules.
    pub points: u32,
    /// Verdict of the rules, even if they are only being tested.
    pub verdict: FraudVerdict,
    /// Version of the fraud rules. 0 for the defaults.
    pub rules_version: u64,
    /// Whether the rules were only being tested, so that the verdict had no effect.
    pub shadow: bool,
}

/// An order or payment to be assessed.
pub(crate) struct AssessmentRequest<'a> {
    pub(crate) order_id: OrderId,
    pub(crate) customer: &'a Account,
    pub(crate) marks: Marks,
    pub(crate) destination: Option<&'a Destination>,
    pub(crate) total: Money,
    pub(crate) coupon: bool,
    /// The existing order, if the customer changes it or its payment.
    pub(crate) before: Option<&'a Order>,
}

/// An assessed order, with the fraud history of its customer, device, card and address.
pub(crate) struct AssessedOrder {
    pub(crate) assessment: Assessment,
    pub(crate) set: RuleSet,
    traces: BTreeMap<TraceKey, Trace>,
    links: OrderLinks,
    order_id: OrderId,
    marks: Marks,
    total: Money,
}

/// Customer, device, card and address of an order.
struct OrderLinks {
    customer_id: AccountId,
    /// Whether the customer is also a courier.
    carries: bool,
    /// Histories (traces) in which this order has not been counted yet.
    fresh: Vec<TraceKey>,
}

/// Assesses an order, and counts it in the fraud history of its customer, device, card and address.
pub(crate) fn judge(
    city: &impl View,
    founded: &City,
    stamp: &Stamp,
    asked: &AssessmentRequest<'_>,
) -> Result<AssessedOrder, Unreadable> {
    let rules = city.fraud_rules()?;
    let rules_version = rules.as_ref().map_or(0, |rules| rules.version);
    let set = rules.map_or_else(RuleSet::default, |rules| rules.set.clone());
    let account = TraceKey::Account(asked.customer.id);
    let door = asked.destination.map(|it| TraceKey::door(founded, it.position));
    let mut traces = BTreeMap::new();
    for key in std::iter::once(account).chain(asked.marks.keys()).chain(door) {
        traces.insert(key, Trace::load(city, key)?);
    }
    let pass = traces.get(&account).and_then(|trace| trace.pass_until);
    // The median is computed before this order is added.
    let median = traces.get(&account).and_then(|trace| median(&trace.totals));
    let links = OrderLinks {
        customer_id: asked.customer.id,
        carries: asked.customer.courier.is_some(),
        fresh: traces.keys().copied().filter(|key| asked.is_new(*key, founded)).collect(),
    };
    for trace in traces.values_mut() {
        links.tell(trace, stamp.at);
    }
    count_order(&mut traces, stamp.at, asked, &links.fresh);
    let mut values = values(&traces, stamp.at, asked, median);
    if let Some(order) = asked.before
        && let Some(known) = &order.assessment
    {
        // The stored totals now include this order, so the value from before is scaled.
        let share = Signal::TotalPercentOfMedian;
        let (before, total) = (known.values.get(share), order.placed_receipt().total);
        let is_same = asked.total == order.receipt.total || total.is_zero();
        values.set(
            share,
            if is_same { before } else { before.saturating_mul(asked.total.0) / total.0 },
        );
    }
    let points = set.points(&values);
    let believed = pass.is_some_and(|until| stamp.at < until);
    let verdict = if believed { FraudVerdict::Allow } else { set.verdict(&values) };
    let shadow = set.mode == RulesMode::Shadow;
    let assessment = Assessment { values, points, verdict, rules_version, shadow };
    let (order_id, marks, total) = (asked.order_id, asked.marks, asked.total);
    Ok(AssessedOrder { assessment, set, traces, links, order_id, marks, total })
}

impl AssessmentRequest<'_> {
    /// Whether the order has not been counted in this fraud history yet.
    fn is_new(&self, key: TraceKey, founded: &City) -> bool {
        let Some(order) = self.before else { return true };
        match key {
            TraceKey::Account(_) => false,
            TraceKey::Address(_) => {
                order.door().is_some_and(|it| TraceKey::door(founded, it) != key)
            }
            TraceKey::Device(_) | TraceKey::Card(_) => !order.marks.keys().any(|it| it == key),
        }
    }
}

impl OrderLinks {
    /// Adds the customer, device, card and address of the order to a fraud history.
    fn tell(&self, trace: &mut Trace, at: Timestamp) {
        let own = trace.key;
        match own {
            TraceKey::Account(_) => {
                self.fresh.iter().filter(|key| **key != own).for_each(|key| trace.used(*key));
            }
            TraceKey::Device(_) | TraceKey::Card(_) | TraceKey::Address(_) => {
                if self.fresh.contains(&own) {
                    trace.link(self.customer_id, self.carries, at);
                }
            }
        }
    }
}

/// Counts the order in the fraud history of its customer, device, card and address.
fn count_order(
    traces: &mut BTreeMap<TraceKey, Trace>,
    at: Timestamp,
    asked: &AssessmentRequest<'_>,
    fresh: &[TraceKey],
) {
    for trace in traces.values_mut().filter(|trace| fresh.contains(&trace.key)) {
        trace.counts.add(CounterKind::Orders, at);
        if asked.coupon {
            trace.counts.add(CounterKind::Coupons, at);
        }
        if matches!(trace.key, TraceKey::Account(_)) {
            trace.paid(asked.total);
        }
    }
}

/// Median of the latest order totals.
fn median(totals: &[Money]) -> Option<Money> {
    if totals.len() < TOTALS_OF_A_MEDIAN {
        return None;
    }
    let mut sorted = totals.to_vec();
    sorted.sort_unstable();
    sorted.get(sorted.len() / 2).copied()
}

fn values(
    traces: &BTreeMap<TraceKey, Trace>,
    at: Timestamp,
    asked: &AssessmentRequest<'_>,
    median: Option<Money>,
) -> Values {
    let mut values = Values::default();
    for trace in traces.values() {
        let orders = |within| trace.counts.count(CounterKind::Orders, within, at);
        let people = i64::try_from(trace.links_at(at).count()).unwrap_or(i64::MAX);
        match trace.key {
            TraceKey::Account(_) => of_account(&mut values, trace, at, asked.total, median),
            TraceKey::Device(_) => {
                values.set(Signal::DeviceOrdersHour, orders(CountWindow::Hour));
                values.set(Signal::DeviceOrdersDay, orders(CountWindow::Day));
                values.set(Signal::DeviceAccounts, people);
                let others = trace.links_at(at).filter(|link| link.account_id != asked.customer.id);
                let couriers = others.filter(|link| link.courier).count();
                values.set(Signal::SharesDeviceWithCourier, couriers.try_into().unwrap_or(1));
            }
            TraceKey::Card(_) => {
                values.set(Signal::CardOrdersHour, orders(CountWindow::Hour));
                values.set(Signal::CardOrdersDay, orders(CountWindow::Day));
                values.set(Signal::CardAccounts, people);
            }
            TraceKey::Address(_) => {
                values.set(Signal::AddressOrdersHour, orders(CountWindow::Hour));
                values.set(Signal::AddressOrdersDay, orders(CountWindow::Day));
                values.set(Signal::AddressAccounts, people);
            }
        }
    }
    let young = at.ms_since(asked.customer.created_at) < DAY_MS;
    if young {
        values.set(Signal::NewAccountTotal, asked.total.0);
    }
    // Rules about devices cannot see orders without a device.
    let unnamed = asked.marks.device.is_none() && (young || asked.coupon);
    values.set(Signal::NoDevice, unnamed.into());
    values.set(Signal::ThrowawayMail, asked.marks.throwaway_mail.into());
    across(&mut values, traces, at, asked);
    values
}

/// Share of the orders in a fraud history of the last 90 days that had the result `what`, in
/// thousandths. `None` if there were too few orders.
fn permille(trace: &Trace, what: CounterKind, at: Timestamp) -> Option<i64> {
    let count = |what| trace.counts.count(what, CountWindow::Quarter, at);
    let orders = count(CounterKind::Orders) - 1;
    (orders >= ORDERS_OF_A_SHARE).then(|| count(what) * 1_000 / orders)
}

/// Computes the signals that need only the customer's own history.
fn of_account(
    values: &mut Values,
    trace: &Trace,
    at: Timestamp,
    total: Money,
    median: Option<Money>,
) {
    let count = |what, within| trace.counts.count(what, within, at);
    values.set(Signal::AccountOrdersHour, count(CounterKind::Orders, CountWindow::Hour));
    values.set(Signal::AccountOrdersDay, count(CounterKind::Orders, CountWindow::Day));
    values.set(Signal::AccountOrdersWeek, count(CounterKind::Orders, CountWindow::Week));
    for (signal, what) in [
        (Signal::RefundPermille, CounterKind::Refunds),
        (Signal::ClaimPermille, CounterKind::Claims),
    ] {
        values.set(signal, permille(trace, what, at).unwrap_or(0));
    }
    values.set(Signal::RefusedOnTheWay, count(CounterKind::Refusals, CountWindow::Quarter));
    if let Some(median) = median.filter(|median| *median > Money::ZERO) {
        values.set(Signal::TotalPercentOfMedian, total.0.saturating_mul(100) / median.0);
    }
    let lately = trace.couriers.iter().filter(|it| at.ms_since(it.at) < 7 * DAY_MS);
    let mut by_courier = BTreeMap::new();
    lately.for_each(|it| *by_courier.entry(it.courier_id).or_insert(0) += 1);
    values.set(Signal::SameCourierWeek, by_courier.into_values().max().unwrap_or(0));
}

/// Computes the signals that combine customer, device, card and address.
fn across(
    values: &mut Values,
    traces: &BTreeMap<TraceKey, Trace>,
    at: Timestamp,
    asked: &AssessmentRequest<'_>,
) {
    let customer = TraceKey::Account(asked.customer.id);
    // Neighbours share an address, and their cards must not count for each other.
    let own = || traces.values().filter(|trace| !matches!(trace.key, TraceKey::Address(_)));
    let most =
        |what, within| own().map(|trace| trace.counts.count(what, within, at)).max().unwrap_or(0);
    values.set(Signal::DeclinesHour, most(CounterKind::Declines, CountWindow::Hour));
    values.set(Signal::DeclinesDay, most(CounterKind::Declines, CountWindow::Day));
    let rides = own().filter_map(|trace| permille(trace, CounterKind::ImpossibleRides, at)).max();
    values.set(Signal::ImpossibleRidePermille, rides.unwrap_or(0));
    if asked.coupon {
        let quarter =
            |trace: &Trace| trace.counts.count(CounterKind::Coupons, CountWindow::Quarter, at);
        let own = traces.get(&customer).map_or(0, quarter);
        values.set(Signal::CouponByOthers, most(CounterKind::Coupons, CountWindow::Quarter) - own);
    }
    let is_like = |trace: &&Trace| {
        trace.links_at(at).any(|link| link.banned && link.account_id != asked.customer.id)
    };
    let (doors, own): (Vec<&Trace>, Vec<&Trace>) =
        traces.values().filter(is_like).partition(|it| matches!(it.key, TraceKey::Address(_)));
    // A neighbour of a banned person is not suspicious. An address counts only together with a
    // device or card.
    let like = if own.is_empty() { 0 } else { own.len() + doors.len() };
    values.set(Signal::LikeBanned, like.try_into().unwrap_or(i64::MAX));
}

impl AssessedOrder {
    /// Verdict to act on. Always `Allow` while the rules are only being tested.
    pub(crate) fn verdict(&self) -> FraudVerdict {
        if self.assessment.shadow { FraudVerdict::Allow } else { self.assessment.verdict }
    }

    /// Creates a fraud case for operators.
    fn case(&self, stamp: &Stamp, status: CaseStatus) -> FraudCase {
        FraudCase {
            id: CaseId::of(self.order_id),
            about: CaseAbout::Order {
                order_id: self.order_id,
                customer_id: self.links.customer_id,
            },
            marks: self.marks,
            total: self.total,
            points: self.assessment.points,
            hits: self.set.hits(&self.assessment.values),
            rules_version: self.assessment.rules_version,
            opened_at: stamp.at,
            status,
            revision: stamp.index,
        }
    }

    /// Rejects the order. Nothing is reserved, but a fraud case is stored. Each person creates at
    /// most one case an hour, so that repeated attempts cannot fill the storage.
    pub(crate) fn deny(self, city: &impl View, stamp: &Stamp) -> Result<Outcome, Stop> {
        let why = Rejection::OrderDeclined;
        let own = TraceKey::Account(self.links.customer_id);
        let before = self.traces.get(&own).and_then(|trace| trace.denied_at);
        if before.is_some_and(|at| stamp.at.ms_since(at) < DENIED_CASE_MS) {
            return Err(why.into());
        }
        let mut changes = Changes::new(stamp);
        let case = self.case(stamp, CaseStatus::denied_by_rules(stamp.at));
        // An existing order may have a case already. Its decision stays.
        if city.fraud_case(case.id)?.is_none() {
            changes
                .decide(DecisionSubject::Account(self.links.customer_id), Matter::Fraud(case.id));
            changes.event(crate::Event::FraudCaseOpened { case_id: case.id });
            changes.write(Write::FraudCase(Arc::new(case)));
        }
        for key in self.traces.into_keys() {
            // Loads the traces without this order, because a denied order is not counted.
            let mut trace = Trace::load(city, key)?;
            self.links.tell(&mut trace, stamp.at);
            if key == own {
                trace.denied_at = Some(stamp.at);
            }
            trace.save(&mut changes);
        }
        Ok(changes.no(why))
    }

    /// Accepts the order, or holds it for review. Stores the assessment and the changed histories.
    pub(crate) fn keep(
        self,
        city: &impl View,
        stamp: &Stamp,
        case: &mut OrderCase,
    ) -> Result<(), Unreadable> {
        if self.verdict() == FraudVerdict::Review {
            self.hold(city, stamp, case)?;
        }
        case.order_mut().assessment = Some(Box::new(self.keep_traces(case)));
        Ok(())
    }

    /// Stores only the marks and the changed histories.
    pub(crate) fn keep_traces(self, case: &mut OrderCase) -> Assessment {
        case.order_mut().marks = self.marks;
        for trace in self.traces.into_values() {
            case.traces().put(trace);
        }
        self.assessment
    }

    /// Opens a fraud case for the order, or updates an open one.
    fn hold(
        &self,
        city: &impl View,
        stamp: &Stamp,
        case: &mut OrderCase,
    ) -> Result<(), Unreadable> {
        if case.order().held_until.is_none() {
            let decide_by = stamp.at.plus_ms(self.set.review_ms);
            case.hold(self.case(stamp, CaseStatus::Open { decide_by }), decide_by);
            return Ok(());
        }
        if let Some(open) = city.fraud_case(CaseId::of(self.order_id))? {
            let now = self.case(stamp, open.status.clone());
            let now = FraudCase { opened_at: open.opened_at, ..now };
            case.write(Write::FraudCase(Arc::new(now)));
        }
        Ok(())
    }
}
