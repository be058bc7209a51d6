//! Random payments: a gateway that answers late, twice and in any order, with several cards, cash,
//! tips, refunds and disputes. The ledger must balance, each order is paid at most once, and the
//! gateway has exactly the tasks that payments wait for.

use crate::money::Money;
use crate::order::OrderState;
use crate::payment::{Payment, PaymentStatus, Purpose, Work};
use crate::script::{MemoryCity, Script};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use std::collections::BTreeMap;

const START: &str = "
    08:00 open    r1
    08:00 courier carl
    08:00 terms   methods
    08:00 coupon  OURS fixed 300
    08:00 coupon  THEIRS percent 10 by_restaurant
";
const LINES: [&str; 45] = [
    "place {o} at r1 by alice coupon OURS tip 50: 1 ramen",
    "place {o} at r1 by alice pickup coupon THEIRS: 2 ramen",
    "place {o} at r1 by alice cash: 1 ramen, 1 tea",
    "pay {o} {p}",
    "pay {o} {p}",
    "pay {o} {p} declined",
    "pay {o} {p} action",
    "pay {o} {p} amount 1",
    "retry {o} as {n}",
    "retry {o} as {n}",
    "retry {o} as {n} cash",
    "retry {o} as {n} ideal",
    "tip {o} as {n} ideal amount 80",
    "place {o} at r1 by alice ideal pickup: 2 ramen",
    "tip {o} as {n} amount 120",
    "tip {o} as {n} kitchen amount 70",
    "calls {o} {p} event {e} authorized",
    "calls {o} {p} event {e} authorized",
    "calls {o} {p} event {e} action",
    "calls {o} {p} event {e} declined",
    "calls {o} {p} event {e} captured",
    "calls {o} {p} event {e} captured",
    "calls {o} {p} event {e} capture_failed",
    "calls {o} {p} event {e} voided",
    "calls {o} {p} event {e} void_failed",
    "calls {o} {p} event {e} refunded {o}r1",
    "calls {o} {p} event {e} unrefunded {o}r1",
    "calls {o} {p} event {e} disputed d1 amount 200",
    "calls {o} {p} event {e} disputed d2 amount 200",
    "calls {o} {p} event {e} won d1",
    "calls {o} {p} event {e} lost d1",
    "calls {o} {p} event {e} lost d1",
    "calls {o} {p} event {e} lost d2",
    "refund {o} as {o}r1 amount 300",
    "refund {o} as {o}r2 amount 111",
    "refund {o} as {o}r3 fees restaurant",
    "refund {o} {p} as {o}r4 tip",
    "cancel {o} by alice",
    "cancel {o} by r1",
    "cancel {o} by op operator",
    "fail {o} by carl refused",
    "direct {o} disposed by op",
    "hand_over {o} by op",
    "clear alice debt 1598",
    "due -",
];

#[derive(Clone, Debug)]
struct MoneyStep {
    later: i64,
    order: u32,
    payment: u32,
    event: u32,
    /// Script line to run. `None` to advance the order by its next normal step instead.
    line: Option<&'static str>,
}

fn life() -> impl Strategy<Value = Vec<MoneyStep>> {
    let line = prop_oneof![
        3 => Just(None),
        2 => (0..LINES.len()).prop_map(|place| Some(LINES[place])),
    ];
    let moment = (0..90_i64, 1..=4_u32, 0..4_u32, 0..60_u32, line).prop_map(
        |(later, order, payment, event, line)| MoneyStep { later, order, payment, event, line },
    );
    proptest::collection::vec(moment, 1..140)
}

/// Returns the script line that advances an order by its next normal step.
fn push(script: &mut Script, name: &str, pick: u32) -> String {
    let order_id = script.order_id(name);
    let Some(order) = script.city.orders.get(&order_id) else {
        let cash = [" cash", "", "", " ideal"][pick as usize % 4];
        return format!("place {name} at r1 by alice{cash}: 1 ramen");
    };
    let carried = order.delivery_id.map(|id| script.city.deliveries[&id].status);
    let asked = carried.is_some_and(|status| status.holder().is_some());
    let offered = script.city.couriers.values().any(|courier| courier.offered.is_some());
    match order.status.state() {
        OrderState::Pending if pick.is_multiple_of(4) => format!("pay {name} action"),
        OrderState::Pending => format!("pay {name}"),
        OrderState::Placed => format!("accept {name} by r1"),
        OrderState::Accepted | OrderState::Preparing => format!("ready {name} by r1"),
        OrderState::Ready if carried.is_none() => format!("hand_over {name} by op"),
        OrderState::Ready if asked => format!("pick_up {name} by carl"),
        OrderState::Ready if offered => format!("take {name} by carl"),
        OrderState::Ready => format!("offer {name} to carl"),
        OrderState::HandedOff => format!("deliver {name} by carl"),
        OrderState::Completed
        | OrderState::Rejected
        | OrderState::Expired
        | OrderState::Cancelled
        | OrderState::NoShow => match pick % 8 {
            0..5 => format!("pay {name}"),
            5 => format!("calls {name} event {pick} disputed d1 amount 200"),
            6 => format!("calls {name} event {pick} lost d1"),
            _ => format!("tip {name} as {name}p2 amount 90"),
        },
    }
}

fn live(life: &[MoneyStep], mut look: impl FnMut(&MemoryCity)) -> Script {
    println!("--");
    let mut script = Script::new();
    script.run(START);
    let mut second = 9 * 3600;
    for MoneyStep { later, order, payment, event, line } in life {
        second += later;
        let order = format!("o{order}");
        // The order's current payment, or one of three others that may exist.
        let named = format!("{order}p{payment}");
        let chosen = if *payment == 0 { String::new() } else { format!("of {named}") };
        let line = match line {
            None => push(&mut script, &order, *event),
            Some(line) => line
                .replace("{o}", &order)
                .replace("{p}", &chosen)
                .replace("{n}", &named)
                .replace("{e}", &format!("e{event}")),
        };
        let clock = format!("{:02}:{:02}:{:02}", second / 3600, second / 60 % 60, second % 60);
        println!("{clock} {line}");
        script.line(&format!("{clock} {line}"));
        look(&script.city);
    }
    script
}

fn check(city: &MemoryCity) {
    crate::tests::random::check_books(city);
    for payment in city.payments.values() {
        check_payment(city, payment);
    }
}

/// Returns the most that can be refunded. It includes the debt for cash that nobody has collected,
/// and for a capture that fell short.
pub(crate) fn charged(order: &crate::order::Order, payment: &Payment) -> Money {
    let is_cash_debt =
        payment.method == crate::payment::Method::Cash && payment.status == PaymentStatus::None;
    let may_be_short = order.payment_id == payment.id && payment.gateway_ref.is_some();
    match order.bill {
        Some(bill) if is_cash_debt => bill.customer_pays,
        Some(bill) if may_be_short => bill.customer_pays.max(payment.to_capture),
        Some(_) | None => payment.to_capture,
    }
}

fn check_payment(city: &MemoryCity, payment: &Payment) {
    let open: Vec<&Work> = city
        .works
        .values()
        .map(AsRef::as_ref)
        .filter(|work| work.payment_id() == payment.id && !matches!(work, Work::Refund { .. }))
        .collect();
    let payment_id = payment.id;
    let awaited = match payment.status {
        PaymentStatus::Authorizing => Some(Work::Authorize { payment_id }),
        PaymentStatus::ActionRequired => Some(Work::Confirm { payment_id }),
        PaymentStatus::Capturing => Some(Work::Capture { payment_id }),
        PaymentStatus::Voiding => Some(Work::Void { payment_id }),
        PaymentStatus::None
        | PaymentStatus::CashDue
        | PaymentStatus::CashCollected
        | PaymentStatus::Failed
        | PaymentStatus::Authorized
        | PaymentStatus::Captured
        | PaymentStatus::Voided
        | PaymentStatus::Disputed
        | PaymentStatus::Lost => None,
    };
    assert_eq!(open, awaited.iter().collect::<Vec<_>>(), "{payment:?}");
    assert_eq!(payment.work.is_some(), awaited.is_some(), "{payment:?}");
    let order = &city.orders[&payment.order_id];
    let charged = charged(order, payment);
    assert!(payment.refunded.0 + payment.refunding.0 <= charged.0, "{payment:?}");
    let current = order.payment_id == payment.id;
    if payment.status == PaymentStatus::Authorized {
        assert!(current && !order.status.state().is_terminal(), "{payment:?}");
        assert_eq!(payment.purpose, Purpose::Order);
    }
    if payment.method.is_at_once()
        && payment.status == PaymentStatus::Captured
        && payment.purpose == Purpose::Order
    {
        let owed = order.bill.filter(|_| current).map_or(0, |bill| bill.customer_pays.0);
        assert_eq!(payment.to_capture.0 - payment.unowed.0, owed, "{payment:?}");
        assert!(
            payment.refunded.0 + payment.refunding.0 + payment.unreturned.0 >= payment.unowed.0
        );
    }
    assert!(payment.refunded >= Money::ZERO && payment.refunding >= Money::ZERO);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(300))]

    #[test]
    fn ledger_balances_after_random_gateway_reports(life in life()) {
        let first = live(&life, check);
        let again = live(&life, |_| {});
        prop_assert_eq!(&first.city, &again.city);
    }
}

/// The random scripts are only useful if they reach every status.
#[test]
fn random_payments_reach_every_status() {
    let mut runner = TestRunner::deterministic();
    let mut seen = BTreeMap::<PaymentStatus, u32>::new();
    for _ in 0..200 {
        let life = life().new_tree(&mut runner).expect("a life").current();
        live(&life, |city| {
            for payment in city.payments.values() {
                *seen.entry(payment.status).or_default() += 1;
            }
        });
    }
    // Nothing is free in these scripts, so this status does not occur.
    let rare: Vec<_> = PaymentStatus::ALL
        .iter()
        .filter(|status| **status != PaymentStatus::None)
        .filter(|status| seen.get(status).is_none_or(|count| *count < 20))
        .collect();
    assert!(rare.is_empty(), "{seen:?}");
}
