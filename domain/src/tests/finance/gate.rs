//! The gate for money: single cases, and random steps after each of which pay must match the money.

use crate::account::security::SecurityCommand;
use crate::decision::{DecisionSubject, Matter};
use crate::ids::OrderId;
use crate::ledger::{Holder, LedgerKind, Payee};
use crate::level::RaiseLevel;
use crate::money::Money;
use crate::payment::PaymentStatus;
use crate::script::Script;
use crate::{AccessCommand, Actor, Command, Level, Rejection, Verdict};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use std::collections::BTreeMap;

const START: &str = "open r1; grant boss at r1 owner; menu r1: gold 9000, crumb 100; \
    courier carl; terms methods; terms selling allowance 0; credit r1 limit 5000; role sam support";
const COOK: &str = "pay #; accept # by r1; start # by r1";
const DELIVER: &str = "ready # by r1; online carl; offer # to carl; take # by carl; \
    pick_up # by carl; deliver # by carl";

/// A city, and the money that the test has counted without the gate.
struct Town {
    script: Script,
    /// Cash that was handed in.
    handed_in: i64,
    /// Debts that an operator has recorded as paid.
    debts_paid: i64,
    /// Pay that an operator has allowed (positive) or refused, by order and payee.
    decided: Vec<(OrderId, Holder, i64)>,
}

impl Town {
    fn new(level: Level) -> Self {
        let mut town = Self {
            script: Script::of_level(level),
            handed_in: 0,
            debts_paid: 0,
            decided: Vec::new(),
        };
        town.must(START);
        town
    }

    /// Plays one line. `clear` and `hand_in` without an amount take all that is owed.
    fn line(&mut self, line: &str) -> String {
        let words = Vec::from_iter(line.split(' '));
        let (mut line, mut money) = (line.to_owned(), 0);
        if words[0] == "clear" {
            let id = self.script.account_id(words[1]);
            let debt = self.script.city.tabs.get(&id).map_or(0, |it| it.debt.0);
            money = if words.len() == 2 { debt } else { 0 };
            line += &format!(" debt {debt}");
        } else if words[0] == "hand_in" {
            let holder = Holder::CourierCash(self.script.courier_id(words[1]));
            let held = self.script.city.balances.get(&holder).map_or(0, |it| it.amount.0);
            money = words.get(3).and_then(|it| it.parse().ok()).unwrap_or(held);
            line += &format!(" amount {money}");
        }
        let before = self.rows();
        let answer = self.script.line(&format!("10:00 {line}"));
        let sum = if words[0] == "clear" { &mut self.debts_paid } else { &mut self.handed_in };
        *sum = (*sum + if is_refusal(&answer) { 0 } else { money }).max(0);
        if words[0] == "withheld" {
            let (after, sign) = (self.rows(), if words.contains(&"pay") { 1 } else { -1 });
            for (key @ (id, holder), amount) in before {
                self.decided.push((id, holder, sign * (amount - after.get(&key).unwrap_or(&0))));
            }
        }
        answer
    }

    fn must(&mut self, lines: &str) {
        for line in lines.split("; ") {
            let answer = self.line(line);
            assert!(line.starts_with("pay ") || !is_refusal(&answer), "{answer}");
        }
    }

    fn order(&mut self, name: &str, placed: &str, end: &str) {
        self.must(&format!("{placed}; {COOK}; {end}").replace('#', name));
    }

    fn payees(&mut self) -> [Payee; 2] {
        let script = &mut self.script;
        [Payee::Restaurant(script.restaurant_id("r1")), Payee::Courier(script.courier_id("carl"))]
    }

    /// Withheld pay by order and payee.
    fn rows(&mut self) -> BTreeMap<(OrderId, Holder), i64> {
        let mut all = BTreeMap::new();
        for payee in self.payees() {
            for row in self.script.withheld(payee) {
                *all.entry((row.order_id.unwrap(), payee.holder())).or_default() += row.amount.0;
            }
        }
        all
    }

    /// Earnings of the restaurant and the courier.
    fn earned(&mut self) -> [i64; 2] {
        let balances = self.script.city.balances.clone();
        self.payees().map(|it| balances.get(&it.holder()).map_or(0, |it| -it.amount.0))
    }

    /// Returns what a run may pay the restaurant and the courier, if it sets off this much cash.
    fn payable(&mut self, cash: i64) -> [i64; 2] {
        let (payees, city) = (self.payees(), &self.script.city);
        payees.map(|payee| {
            let Some(it) = city.balances.get(&payee.holder()) else { return 0 };
            it.payable(city, city.at, (Money(-it.amount.0), city.index), Money(cash)).unwrap().0
        })
    }

    /// Amounts of the restaurant's decisions about pay.
    fn decisions(&mut self) -> Vec<i64> {
        let subject = Some(DecisionSubject::Restaurant(self.script.restaurant_id("r1")));
        let own = self.script.city.decisions.values().filter(|it| it.subject == subject);
        own.filter_map(|it| {
            if let Matter::Pay { amount, .. } = it.matter { Some(amount.0) } else { None }
        })
        .collect()
    }

    /// Names the first rule that the city breaks.
    fn fault(&mut self) -> Option<&'static str> {
        let (rows, city) = (self.rows(), &self.script.city);
        let mut earned = BTreeMap::<_, [i64; 2]>::new();
        for entry in city.ledger.values() {
            let Some(id) = entry.order_id else { continue };
            for posting in entry.postings.iter().filter(|it| Payee::of(it.holder).is_some()) {
                let [whole, net] = earned.entry((id, posting.holder)).or_default();
                *whole -= if entry.what == LedgerKind::PayRefused { 0 } else { posting.amount.0 };
                *net -= posting.amount.0;
            }
        }
        let mut beyond = BTreeMap::<OrderId, i64>::new();
        for (id, holder, amount) in &self.decided {
            earned.entry((*id, *holder)).or_default()[1] += amount.min(&0);
            *beyond.entry(*id).or_default() -= amount.max(&0);
        }
        for (key, [whole, net]) in earned {
            if net < whole.min(0) {
                return Some("taken twice");
            }
            *beyond.entry(key.0).or_default() += (net - rows.get(&key).unwrap_or(&0)).max(0);
        }
        for payment in city.payments.values() {
            use PaymentStatus::{Captured, Disputed, Lost};
            let disputed = payment.dispute.as_ref().filter(|_| payment.status != Captured);
            let left =
                payment.to_capture.0 - payment.refunded.0 - disputed.map_or(0, |it| it.amount.0);
            if matches!(payment.status, Captured | Disputed | Lost) {
                *beyond.entry(payment.order_id).or_default() -= left.max(0);
            }
        }
        // Feature level 4 trusts a courier with ten allowances, which are zero here.
        (beyond.values().map(|it| it.max(&0)).sum::<i64>() > self.handed_in + self.debts_paid)
            .then_some("overpaid")
    }
}

fn is_refusal(answer: &str) -> bool {
    answer.contains(" no ") || answer.contains(" no:")
}

const ORDERS: [&str; 5] = [
    "place # at r1 by ann cash: 2 gold",
    "place # at r1 by bob cash: 1 crumb",
    "place # at r1 by new-# cash tip 300: 1 gold",
    "place # at r1 by new-# tip 300: 1 gold",
    "place # at r1 by new-# ideal: 1 gold",
];
const ENDS: [&str; 4] = [DELIVER, DELIVER, DELIVER, "cancel # by op"];
const STEPS: [&str; 21] = [
    "pay #",
    "pay #",
    "calls # event a# capture_failed",
    "pay #; calls # event b# disputed d1 amount 9000",
    "calls # event c# won d1",
    "correct # unpaid",
    "correct # unpaid",
    "correct # not_delivered platform",
    "correct # under_way; deliver # by carl",
    "refund # as f# restaurant: 1 of 0; pay #",
    "refund # as f# restaurant: 1 of 0; pay #",
    "hand_in carl",
    "hand_in carl amount 100",
    "hand_in carl amount -100",
    "clear ann",
    "clear bob",
    "clear ann forgiven",
    "clear ann by sam",
    "withheld r1 order # refuse",
    "withheld r1 refuse",
    "withheld carl courier pay",
];

type Plot = Vec<(&'static str, &'static str, Vec<(&'static str, usize)>)>;

fn plots() -> impl Strategy<Value = Plot> {
    let steps = vec((select(&STEPS[..]), 0..2_usize), 0..6);
    vec((select(&ORDERS[..]), select(&ENDS[..]), steps), 1..4)
}

/// Plays a plot, and names the first fault. A step is about the newest order or the one before.
fn fault_of(plot: &Plot, level: Level) -> Option<&'static str> {
    let mut town = Town::new(level);
    for (number, (placed, end, steps)) in plot.iter().enumerate() {
        let all = [(*placed, 0), (COOK, 0), (*end, 0)].into_iter().chain(steps.iter().copied());
        for (lines, back) in all {
            let lines = lines.replace('#', &format!("o{}", number.saturating_sub(back)));
            for line in lines.split("; ") {
                // Level 4 counts a capture from its request on, and trusts support.
                let line =
                    if level == Level::FOUR { line.replace(" by sam", "") } else { line.into() };
                town.line(&line);
                let mut payments = town.script.city.payments.values();
                let waits = level == Level::FOUR
                    && payments.any(|it| it.status == PaymentStatus::Capturing);
                if let Some(fault) = town.fault().filter(|_| !waits) {
                    return Some(fault);
                }
            }
        }
    }
    None
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(600))]

    #[test]
    fn pay_never_exceeds_the_money_and_is_never_taken_twice(plot in plots()) {
        prop_assert_eq!(fault_of(&plot, Level::NEWEST), None);
    }
}

#[test]
fn random_steps_find_both_faults_in_the_rules_of_level_four() {
    for fault in ["overpaid", "taken twice"] {
        let mut runner = TestRunner::deterministic();
        let mut all = (0..600).map(|_| plots().new_tree(&mut runner).unwrap().current());
        assert!(all.any(|plot| fault_of(&plot, Level::FOUR) == Some(fault)), "{fault}");
    }
}

#[test]
fn ordinary_orders_are_payable_once_their_money_is_in_and_leave_no_record() {
    let mut town = Town::new(Level::NEWEST);
    town.order("o1", ORDERS[3], DELIVER);
    assert_eq!(town.payable(0), [0, 0], "the capture is not confirmed");
    town.must("pay o1");
    town.order("o2", ORDERS[4], DELIVER);
    town.order(
        "o3",
        "place # at r1 by ann cash pickup: 1 gold",
        "ready # by r1; hand_over # by r1 pin 123456",
    );
    assert_eq!(town.payable(0), town.earned());
    assert!(town.script.city.funds.is_empty(), "{:?}", town.script.city.funds);
}

#[test]
fn cash_counts_when_it_is_handed_in_and_no_longer_when_that_is_taken_back() {
    let mut town = Town::new(Level::NEWEST);
    town.order("o1", ORDERS[0], DELIVER);
    let [kitchen, courier] = town.earned();
    assert_eq!((town.payable(0), town.payable(courier)), ([0, 0], [0, courier]));
    town.must("hand_in carl");
    assert_eq!(town.payable(0), [kitchen, courier]);
    town.must(&format!("hand_in carl amount {}", -town.handed_in));
    assert_eq!(town.payable(0), [0, 0]);
}

#[test]
fn hand_in_releases_nothing_for_cash_that_was_not_collected() {
    let mut town = Town::new(Level::NEWEST);
    town.order("o1", ORDERS[0], DELIVER);
    town.order("o2", ORDERS[1], DELIVER);
    town.must("correct o1 unpaid; hand_in carl");
    assert!(town.payable(0).iter().sum::<i64>() <= town.handed_in);
    town.must("clear ann");
    assert_eq!(town.payable(0), town.earned());
}

#[test]
fn debt_that_support_records_as_paid_waits_for_an_operator() {
    let mut town = Town::new(Level::NEWEST);
    town.order("o1", ORDERS[0], "cancel # by ann");
    town.must("clear ann by sam");
    assert_eq!(town.payable(0), [0, 0]);
    town.must("withheld r1 pay");
    assert_eq!(town.payable(0), town.earned());
}

#[test]
fn refund_and_correction_take_no_pay_that_was_refused() {
    for later in ["refund o1 as f1 restaurant: 2 of 0", "correct o1 under_way"] {
        let mut town = Town::new(Level::NEWEST);
        town.order("o1", ORDERS[0], DELIVER);
        let earned = town.earned()[0];
        town.must(&format!("withheld r1 refuse; {later}"));
        assert_eq!((town.earned()[0], town.decisions()), (0, vec![earned]), "{later}");
    }
}

#[test]
fn cash_of_a_courier_request_is_not_payable_before_its_hand_in() {
    let mut town = Town::new(Level::NEWEST);
    town.must(&format!("hire # at r1 collect 50000; {DELIVER}").replace('#', "o1"));
    assert_eq!(town.payable(0), [0, 0]);
    town.must("hand_in carl");
    assert_eq!(town.payable(0), town.earned());
}

#[test]
fn staff_move_no_money_of_their_own_restaurant_until_a_week_after_leaving_it() {
    let mut town = Town::new(Level::NEWEST);
    town.must("role boss support");
    town.order("o1", ORDERS[0], DELIVER);
    town.order("o2", "place # at r1 by bob pickup: 1 gold", "ready # by r1");
    let own = ["raise o2 amount 90000 by boss", "hand_in carl by boss"];
    for before in ["seen o2 at r1 by boss", "grant boss at r1 by boss"] {
        town.must(before);
        own.iter().for_each(|line| assert!(town.line(line).contains("OwnMatter"), "{line}"));
        town.must("seen o2 by r1");
    }
    let later = town.script.line("179:00 hand_in carl amount 9000 by boss");
    assert!(later.contains("CashHandedIn"), "{later}");
}

#[test]
fn staff_keep_their_rights_as_cooks_and_couriers() {
    let mut town = Town::new(Level::NEWEST);
    town.must("role boss support; role carl support");
    town.order("o1", ORDERS[0], DELIVER);
    let end = "ready # at r1 by boss; hand_over # at r1 by boss pin 123456";
    town.order("o2", "place # at r1 by bob pickup: 1 gold", end);
}

#[test]
fn losses_that_the_desk_causes_have_a_decision() {
    let own_delivery = "ready # by r1; bring # delivered; pay #";
    for (placed, end, loss) in [
        ("place # at r1 by ann pickup: 1 gold", "seen # by r1", "cancel o1 by op out_of_stock"),
        (
            "shop r1 both; place # at r1 by ann: 1 gold",
            own_delivery,
            "correct o1 not_delivered restaurant",
        ),
        ("place # at r1 by ann: 1 gold", "seen # by r1", "shop_paid r1 amount -500"),
    ] {
        let mut town = Town::new(Level::NEWEST);
        town.order("o1", placed, end);
        town.must(loss);
        assert_eq!(town.decisions().len(), 1, "{loss}");
    }
    let mut town = Town::new(Level::NEWEST);
    town.order("o1", "shop r1 both; place # at r1 by ann: 1 gold", own_delivery);
    town.must("correct o1 not_delivered platform");
    assert!(town.earned()[0] > 6_000, "the platform pays for the dishes");
}

#[test]
fn pay_that_level_four_withheld_stays_so_until_its_money_comes() {
    let mut town = Town::new(Level::FOUR);
    town.order("o1", ORDERS[0], "cancel # by ann");
    town.order("o2", ORDERS[2], DELIVER);
    town.order("o3", ORDERS[4], "ready # by r1");
    let (rows, at) = (town.rows(), town.script.city.at);
    town.script.propose(at, Actor::System, Command::RaiseLevel(RaiseLevel { to: Level::FIVE }));
    assert_eq!((rows.len(), town.rows()), (3, rows));
    town.must(&DELIVER.replace("ready # by r1; ", "").replace('#', "o3"));
    town.must("clear ann");
    assert_eq!(town.rows().len(), 2);
    town.must("hand_in carl");
    assert_eq!(town.payable(0), town.earned());
}

#[test]
fn old_login_neither_gives_money_nor_loosens_a_guard() {
    let mut town = Town::new(Level::NEWEST);
    town.order("o1", ORDERS[0], DELIVER);
    town.must("login op session desk token a");
    let script = &mut town.script;
    let (account_id, session_id) = (script.account_id("op"), script.session_id("desk"));
    let epoch = script.city.accounts[&account_id].epoch;
    let desk = Actor::Account { account_id, session_id: Some(session_id), epoch };
    let shorten = AccessCommand::Security(Box::new(SecurityCommand::ShortenSession { session_id }));
    script.propose(script.city.at, desk.clone(), Command::Access(Box::new(shorten)));
    for line in [
        "shop_paid r1 amount 5000000",
        "terms selling allowance 1000000",
        "credit r1 limit 1000000",
        "coupon GIFT fixed 1000000",
        "hand_in carl amount 100",
    ] {
        let mut script = script.clone();
        let command = script.commands(&format!("10:00 {line}")).1.remove(0).1;
        let (now, later) = (script.city.at, script.city.at.plus_ms(crate::time::HOUR_MS));
        let fresh = script.clone().propose(now, desk.clone(), command.clone()).verdict;
        assert!(matches!(fresh, Verdict::Yes { .. }), "{line}: {fresh:?}");
        let old = script.propose(later, desk.clone(), command).verdict;
        assert_eq!(old, Verdict::No(Rejection::LoginNotFresh), "{line}");
    }
}
