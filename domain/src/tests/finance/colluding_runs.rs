//! An owner, customers and couriers work together through random allowed commands. Runs must not
//! pay more than the payments have brought in, plus the allowances.

use crate::books::BooksCommand;
use crate::ids::{BookingId, PaymentId, RunId};
use crate::ledger::{Earnings, HandInCash, Holder, Payee};
use crate::money::Money;
use crate::payment::PaymentStatus;
use crate::payout::{MakeRun, RunLine, UncollectedCause, UncollectedPay};
use crate::script::{NUMBER, Script, digest};
use crate::{Command, Level, Rejection, Verdict};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use std::collections::BTreeMap;
use std::sync::Arc;

const ALLOWANCE: i64 = 100;
const START: &str = "open r1; grant boss at r1 owner; menu r1: gold 9000, crumb 1000; \
    courier carl; courier cora; coupon OURS fixed 8000; coupon THEIRS percent 90 by_restaurant; \
    terms selling allowance 100";
/// Orders with a card and the platform's coupon come only from payees: others get it as a gift.
const ORDERS: [(&str, &str); 9] = [
    ("new-#", "cash pickup: 2 gold"),
    ("new-#", "cash tip 500: 2 gold"),
    ("new-#", "cash pickup coupon OURS: 1 gold"),
    ("new-#", "cash coupon OURS: 1 gold"),
    ("new-#", "coupon THEIRS: 1 crumb"),
    ("new-#", "tip 500: 1 gold"),
    ("boss", "coupon OURS: 1 gold"),
    ("boss", "pickup: 1 gold"),
    ("carl", "cash: 1 crumb"),
];
const FETCH: &str = "online carl; offer # to carl; take # by carl";
const ENDS: [&str; 9] = [
    "cancel # by @",
    "FETCH; cancel # by @",
    "FETCH; cancel # by r1",
    "ready # by r1; WAIT; no_show # by r1; due -",
    "ready # by r1; FETCH; pick_up # by carl; fail # by carl refused; direct # disposed by op",
    "ready # by r1; hand_over # by r1 pin 123456; \
        FETCH; pick_up # by carl; deliver # by carl",
    "ready # by r1; hand_over # by r1 pin 123456; \
        FETCH; pick_up # by carl; meet #; FETCH; pick_up # by carl; \
        deliver # by carl",
    "ready # by r1; hand_over # by r1 pin 123456; \
        FETCH; pick_up # by carl; meet # to cora; take # by cora; \
        pick_up # by cora; deliver # by cora",
    "ready # by r1; FETCH; pick_up # by carl; remake #; cancel # by @",
];
const GOODWILL: &str = "pay #; GOODWILL; pay #";
const ERASE: &str = "erase @ password argon2";
const AFTERWARDS: [&str; 11] = [
    "calls # event e1# capture_failed",
    "pay #; calls # event e2# disputed d1 amount 9000",
    "calls # event e3# lost d1",
    "calls # event e4# won d1",
    "pay #; claim # as c# by @ missing: 1 of 0; concede c# by boss; pay #",
    GOODWILL,
    "tip # as t# by @ amount 400; pay # of t#; pay # of t#; \
        calls # of t# event e5# disputed d2 amount 400",
    ERASE,
    "erase cora password argon2",
    "RUN",
    "RUN; RUN",
];

type Plot = Vec<((&'static str, &'static str), &'static str, Vec<&'static str>)>;

fn plots() -> impl Strategy<Value = Plot> {
    vec((select(&ORDERS[..]), select(&ENDS[..]), vec(select(&AFTERWARDS[..]), 0..4)), 1..5)
}

/// A city, and the money that the test has counted without the ledger.
#[derive(Default)]
struct Scheme {
    script: Script,
    minutes: i64,
    /// Planted defect: the city forgets uncollected pay with this cause.
    forgets: Option<UncollectedCause>,
    /// Most money that each card payment had brought in at any run.
    collected: BTreeMap<PaymentId, i64>,
    allowed: i64,
    paid: i64,
    overpaid: i64,
    /// Credit that the operator has given the shop.
    credit: i64,
}

impl Scheme {
    /// A city with the rows of feature level 4, in which defects can be planted.
    fn of_level_four() -> Self {
        Self { script: Script::of_level(Level::FOUR), ..Self::default() }
    }

    fn play(&mut self, lines: &str) {
        for line in lines.split("; ") {
            match line {
                "WAIT" => self.minutes += 120,
                "RUN" => self.run(),
                _ => drop(self.script.line(&format!("{:02}:00 {line}", 10 + self.minutes / 60))),
            }
        }
    }

    /// Pays everybody as much as `apply` accepts.
    fn run(&mut self) {
        for balance in self.script.city.balances.values_mut() {
            Arc::make_mut(balance).uncollected.retain(|it| Some(it.cause) != self.forgets);
        }
        for balance in self.script.city.balances.clone().into_values() {
            let Some(payee) = Payee::of(balance.holder) else { continue };
            let (city, earned) = (&self.script.city, Money(-balance.amount.0));
            let payable =
                balance.payable(city, city.at, (earned, city.index), Money::ZERO).unwrap();
            assert!(!self.pays(payee, earned, Money(payable.0 + 1)));
            if payable > Money::ZERO {
                assert!(self.pays(payee, earned, payable));
                (self.paid, self.allowed) = (self.paid + payable.0, self.allowed + ALLOWANCE);
            }
        }
        for payment in self.script.city.payments.values() {
            use PaymentStatus::{Captured, Capturing, Disputed, Lost};
            let is_disputed = matches!(payment.status, Disputed | Lost);
            let disputed =
                payment.dispute.as_ref().filter(|_| is_disputed).map_or(0, |it| it.amount.0);
            if is_disputed || matches!(payment.status, Capturing | Captured) {
                let most = self.collected.entry(payment.id).or_default();
                *most = (payment.to_capture.0 - payment.refunded.0 - disputed).max(*most);
            }
        }
        // Couriers never hand their cash in here, and a restaurant keeps its own.
        let balances = self.script.city.balances.values();
        let cash = balances.filter(|it| matches!(it.holder, Holder::CourierCash(_)));
        let most = if Level::of(&self.script.city).unwrap() == Level::FOUR { 10 } else { 0 };
        let trusted: i64 = cash.map(|it| it.amount.0.min(most * ALLOWANCE)).sum();
        let limit = self.collected.values().sum::<i64>() + trusted + self.allowed + self.credit;
        self.overpaid = self.overpaid.max(self.paid - limit);
    }

    fn pays(&mut self, payee: Payee, earned: Money, amount: Money) -> bool {
        let (actor, _) = self.script.commands("10:00 logout - by op").1.remove(0);
        let (upto, earnings, cash) = (self.script.city.index, Earnings::new(), Money::ZERO);
        let run = BooksCommand::MakeRun(MakeRun {
            run_id: RunId::derive(NUMBER, &[&upto.to_be_bytes()]),
            seen: upto,
            through: "2026-03-02".parse().unwrap(),
            by_hand: true,
            reason: String::new(),
            lines: vec![RunLine {
                payee,
                upto,
                since: None,
                earned,
                earnings,
                cash,
                amount,
                name: None,
            }],
            request: digest(""),
        });
        let outcome =
            self.script.propose(self.script.city.at, actor, Command::Books(Box::new(run)));
        matches!(outcome.verdict, Verdict::Yes { .. })
    }
}

/// Plays a plot, and returns by how much the runs have paid too much.
fn overpaid(plot: &Plot, level: Level, forgets: Option<UncollectedCause>) -> i64 {
    let mut scheme = Scheme { script: Script::of_level(level), forgets, ..Scheme::default() };
    scheme.play(START);
    for (number, ((customer, order), end, afterwards)) in plot.iter().enumerate() {
        let placed = format!("place # at r1 by @ {order}; pay #; accept # by r1; start # by r1");
        // Goodwill for a stranger is an operator's decision.
        let goodwill =
            if *customer == "boss" { "refund # as f# platform: 1 of 0" } else { "pay #" };
        for lines in [placed.as_str(), end].iter().chain(afterwards) {
            let lines = lines.replace("FETCH", FETCH).replace("GOODWILL", goodwill);
            scheme.play(&lines.replace('@', customer).replace('#', &format!("o{number}")));
        }
    }
    scheme.run();
    scheme.overpaid
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(500))]

    #[test]
    fn runs_pay_colluding_people_no_more_than_was_collected_plus_the_allowances(plot in plots()) {
        prop_assert_eq!(overpaid(&plot, Level::NEWEST, None), 0);
        // Level 4 is closed, with the fault of the next test.
        let has_erased_owner = plot.iter().any(|it| it.0.0 == "boss" && it.2.contains(&ERASE));
        let has_goodwill = plot.iter().any(|it| it.0.0 == "boss" && it.2.contains(&GOODWILL));
        prop_assert!(has_erased_owner && has_goodwill || overpaid(&plot, Level::FOUR, None) == 0);
    }
}

#[test]
fn goodwill_for_an_erased_owner_is_overpaid_only_at_level_four() {
    let plot = vec![(ORDERS[6], ENDS[0], vec![ERASE, GOODWILL])];
    assert_eq!([Level::FOUR, Level::NEWEST].map(|it| overpaid(&plot, it, None)), [1_000, 0]);
}

#[test]
fn won_dispute_of_an_order_does_not_cover_its_disputed_tip() {
    let afterwards = [6, 1, 3].map(|step| AFTERWARDS[step]).to_vec();
    let plot = vec![(ORDERS[6], ENDS[5], afterwards)];
    assert_eq!([Level::FOUR, Level::NEWEST].map(|it| overpaid(&plot, it, None)), [0, 0]);
}

#[test]
fn colluding_people_find_each_planted_defect() {
    use UncollectedCause::*;
    for cause in [Unpaid, NotCharged, Coupon, CashWithCourier, Refunded, Disputed] {
        let mut runner = TestRunner::deterministic();
        let mut all = (0..500).map(|_| plots().new_tree(&mut runner).unwrap().current());
        assert!(
            all.any(|plot| {
                let [with, without] =
                    [Some(cause), None].map(|it| overpaid(&plot, Level::FOUR, it));
                with > without
            }),
            "{cause:?}"
        );
    }
}

fn uncollected(scheme: &mut Scheme) -> Vec<UncollectedPay> {
    let holder = Holder::Restaurant(scheme.script.restaurant_id("r1"));
    scheme.script.city.balances[&holder].still_uncollected(&scheme.script.city).unwrap()
}

#[test]
fn accepted_claim_about_cash_that_never_came_waits_for_operators_and_is_taken_once() {
    for way in ["cash pickup", "cash"] {
        let mut scheme = Scheme::default();
        scheme.play(&format!("{START}; place o1 at r1 by ann {way}: 1 gold; accept o1 by r1"));
        scheme.play(&ENDS[5].replace("FETCH", FETCH).replace('#', "o1"));
        scheme.play("claim o1 as c1 by ann missing: 1 of 0");
        let answers = scheme.script.run("10:00 concede c1 by boss\n10:00 again");
        assert!(answers.contains("ClaimContested") && answers.contains("unchanged"), "{answers}");
        assert!(scheme.script.city.refunds.is_empty());
        scheme.play("refund o1 as f1 restaurant: 1 of 0");
        assert_eq!((scheme.script.city.refunds.len(), uncollected(&mut scheme)), (1, Vec::new()));
    }
}

#[test]
fn orders_beyond_the_list_are_summed_and_paid_debts_make_room() {
    let mut scheme = Scheme::of_level_four();
    scheme.play(START);
    let lines = "place # at r1 by new-# cash pickup: 1 gold; accept # by r1; start # by r1; cancel # by new-#";
    for number in 0..103 {
        scheme.play(&lines.replace('#', &format!("o{number}")));
        let first = scheme.script.account_id("new-o0");
        scheme.play(&format!("clear new-o0 debt {}", scheme.script.city.tabs[&first].debt.0));
    }
    let rows = uncollected(&mut scheme);
    assert_eq!(
        (rows.len(), rows[100].order_id, rows[100].amount.0),
        (101, None, 2 * rows[0].amount.0)
    );
}

/// Lets `ann` cancel a cash order late, and returns the answer to clearing her debt.
fn clear_new_debt(scheme: &mut Scheme, order: &str, how: &str) -> String {
    let lines = "place # at r1 by ann cash pickup: 1 gold; accept # by r1; start # by r1; \
        cancel # by ann";
    scheme.play(&lines.replace('#', order));
    let ann = scheme.script.account_id("ann");
    let debt = scheme.script.city.tabs[&ann].debt.0;
    scheme.script.line(&format!("10:00 clear ann debt {debt} {how}"))
}

#[test]
fn forgiven_debt_withholds_only_its_own_order() {
    let mut scheme = Scheme::default();
    scheme.play(START);
    for (order, how) in [("o1", "by op"), ("o2", "forgiven"), ("o3", "by op")] {
        assert!(clear_new_debt(&mut scheme, order, how).contains("DebtCleared"));
    }
    let orders = Vec::from_iter(uncollected(&mut scheme).iter().map(|it| it.order_id));
    assert_eq!(orders, [Some(scheme.script.order_id("o2"))]);
}

#[test]
fn support_cannot_record_the_debt_or_cash_for_which_their_own_pay_waits() {
    let mut scheme = Scheme::of_level_four();
    scheme.play(&format!("{START}; role boss support; role sam support"));
    assert!(clear_new_debt(&mut scheme, "o1", "by sam").contains("DebtCleared"));
    assert!(clear_new_debt(&mut scheme, "o2", "by boss").contains("OwnMatter"));
    scheme.play("place o3 at r1 by bob cash: 1 gold; accept o3 by r1");
    scheme.play(&ENDS[5].replace("FETCH", FETCH).replace('#', "o3"));
    let (at, mut lines) = scheme.script.commands("10:00 logout - by boss");
    let wish = BooksCommand::HandInCash(HandInCash {
        booking_id: BookingId([1; 16]),
        courier_id: scheme.script.courier_id("carl"),
        amount: Money(9_000),
        request: digest(""),
    });
    let outcome = scheme.script.propose(at, lines.remove(0).0, Command::Books(Box::new(wish)));
    assert_eq!(outcome.verdict, Verdict::No(Rejection::OwnMatter));
}

const CREDIT: i64 = 1_500;
/// Orders that the shop enters or carries itself.
const SHOP_ORDERS: [&str; 9] = [
    "hire # at r1 tip 900",
    "hire # at r1 collect 50000",
    "hire # at r1; rehire # tip 5000; rehire # collect 400 tip 700",
    "shop r1 city; phone_order # at r1 cash: 2 gold",
    "shop r1 both; phone_order # at r1 cash: 2 gold; pass_on #",
    "shop r1 both; place # at r1 by @ cash tip 500: 2 gold",
    "shop r1 both; place # at r1 by @ cash coupon OURS: 1 gold",
    "shop r1 both; place # at r1 by @ tip 500: 1 gold",
    "shop r1 both; place # at r1 by @ cash: 1 gold; accept # by r1; pass_on #",
];
const SHOP_ENDS: [&str; 5] = [
    "FETCH; unhire #",
    "FETCH; WAIT; unhire #",
    "bring # delivered",
    "bring # out; WAIT; bring # absent",
    "bring # out; WAIT; due -; WAIT; due -",
];

fn shop_plots() -> impl Strategy<Value = Vec<(&'static str, &'static str, Vec<&'static str>)>> {
    let afterwards = Vec::from_iter(AFTERWARDS.into_iter().filter(|it| !it.contains("GOODWILL")));
    vec(
        (
            select(&SHOP_ORDERS[..]),
            select([&ENDS[..], &SHOP_ENDS].concat()),
            vec(select(afterwards), 0..3),
        ),
        1..7,
    )
}

/// Plays a plot in a city that enforces `limit`, and returns the loss beyond [`CREDIT`].
fn overpaid_to_shop(
    plot: &[(&str, &str, Vec<&str>)],
    limit: i64,
    forgets: Option<UncollectedCause>,
) -> i64 {
    let city = if forgets.is_some() { Scheme::of_level_four() } else { Scheme::default() };
    let mut scheme = Scheme { credit: CREDIT, forgets, ..city };
    scheme.play(&format!("{START}; credit r1 limit {limit}"));
    for (number, (order, end, afterwards)) in plot.iter().enumerate() {
        for lines in [*order, "pay #; accept # by r1; start # by r1", end].iter().chain(afterwards)
        {
            let id = scheme.script.order_id(&format!("o{number}"));
            if lines == order || scheme.script.city.orders.contains_key(&id) {
                scheme.play(
                    &lines
                        .replace("FETCH", FETCH)
                        .replace('@', "new-#")
                        .replace('#', &format!("o{number}")),
                );
            }
        }
    }
    scheme.run();
    scheme.overpaid
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(300))]

    #[test]
    fn colluding_shop_gains_at_most_its_credit_from_orders_of_its_own(plot in shop_plots()) {
        prop_assert_eq!(overpaid_to_shop(&plot, CREDIT, None), 0);
    }
}

#[test]
fn colluding_shop_finds_a_missing_credit_limit_and_each_planted_defect() {
    use UncollectedCause::*;
    for (limit, cause) in
        [(1_000_000, None), (CREDIT, Some(CashWithCourier)), (CREDIT, Some(Coupon))]
    {
        let mut runner = TestRunner::deterministic();
        let mut all = (0..300).map(|_| shop_plots().new_tree(&mut runner).unwrap().current());
        assert!(all.any(|plot| overpaid_to_shop(&plot, limit, cause) > 0), "{cause:?}");
    }
}
