//! Staff, payees and customers work together through every command that can move money. After each
//! step, pay must match the money, nothing is taken twice, and no customer pays more than agreed.

use super::town::{COOK, Town};
use crate::payment::PaymentStatus;
use crate::{Command, Level};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use std::collections::{BTreeMap, BTreeSet};

/// The owner `boss` is a member of support, and the courier `carl` cooks too. `heir` has the contact
/// that `ann` has given up, and `vera` is a visitor. `r1` and `dora` cook, and `cora` only carries.
const PEOPLE: &str = "role boss support; grant carl at r1 kitchen; courier cora; connect r1; \
    coupon OURS fixed 8000; coupon THEIRS percent 90 by_restaurant; terms fees per 100; \
    credit r1 limit 20000; place past at r1 by ann cash pickup: 1 crumb; accept past by r1; \
    ready past by r1; hand_over past by r1 pin 123456; takes ann other; joins heir ann; \
    visits vera vera";
/// `new-#` is an account for one order.
const CUSTOMERS: [&str; 8] = ["ann", "ann", "heir", "heir", "vera", "boss", "carl", "new-#"];
const ORDERS: [&str; 24] = [
    "coupon CITY percent 100 set 2 auto budget 90000; place # at r1 by @ cash: 2 gold; \
        coupon CITY percent 100 set 2 auto budget 90000 disabled",
    "coupon TWO percent 100 set 2 auto only r1 by_restaurant; place # at r1 by @: 2 gold; \
        coupon TWO percent 100 set 2 auto only r1 by_restaurant disabled",
    "voucher GIFT-# to @ amount 20000; place # at r1 by @ coupon GIFT-#: 1 gold",
    "place # at r1 by @ cash: 2 gold",
    "place # at r1 by @ cash: 2 gold",
    "place # at r1 by @ cash: 1 crumb",
    "place # at r1 by @ cash: 1 crumb",
    "place # at r1 by @ cash pickup: 1 gold",
    "place # at r1 by @ cash coupon OURS: 1 gold",
    "place # at r1 by @ tip 300: 1 gold",
    "place # at r1 by @ coupon OURS: 1 gold",
    "place # at r1 by @ coupon THEIRS pickup: 1 gold",
    "place # at r1 by @ ideal: 1 gold",
    "place # at r1 by @: 1 crumb; pay # declined; retry # as p# by @",
    "place # at r1 by @: 1 crumb; pay #; reject # by r1 too_busy",
    "shop r1 both; place # at r1 by @ cash: 1 gold; shop r1 city",
    "shop r1 both; place # at r1 by @: 1 gold; shop r1 city",
    "shop r1 both; place # at r1 by @: 1 gold; pay #; accept # by r1; pass_on #; shop r1 city",
    "phone_order # at r1 cash by boss: 1 gold",
    "hire # at r1 tip 400 by carl",
    "hire # at r1 collect 9000",
    "place # at r1 by @: 1 gold; pay #; ban @ for spam cancel_open; due -; unban @",
    "place # at r1 by @: 1 gold; pay #; ban r1 restaurant for dirt cancel_open; \
        due -; unban r1 restaurant",
    "rules enforce if 0: account_orders_hour 1 40; place # at r1 by @: 1 gold; pay #; \
        decide # deny; rules shadow if 1: account_orders_hour 1 40",
];
/// Standing deliveries that a courier has made or edited.
const STANDING: [&str; 3] = [
    "standing s# by carl; book # at r1 of s# tip 400; rehire # opens 0 closes 60",
    "standing s# by boss; book # at r1 of s# collect 9000; rehire # opens 0 closes 60",
    "standing s# by carl; standing s# hour 12; credit r1 limit 0; book # at r1 of s#; \
        credit r1 limit 20000; settle_standing s# day 0 retry; book # at r1 of s# collect 400; \
        rehire # opens 0 closes 60; end_standing s#",
];
/// Steps while the kitchen cooks.
const CHANGES: [&str; 14] = [
    "employ % cost 1500",
    "employ %",
    "seen # by r1",
    "seen # by r1",
    "seen # by r1",
    "raise # amount 90000 by boss; pay # raised; add # by boss: 5 gold; add_them #",
    "raise # amount 90000 by sam; pay # raised; add # by sam: 5 gold; add_them #",
    "add # by sam: 1 gold; raise # amount 90000 by @; pay # raised; agree # by @; add_them #",
    "raise # amount 90000 by @; pay # raised; add # by @: 1 crumb; add_them #",
    "move # metres 4500 by sam; agree # by sam; disagree # by @",
    "move # metres 4500 by @",
    "propose # line 0 by r1: 1 gold; answer # accept by sam",
    "propose # line 0 fewer 1 by r1; answer # accept by @",
    "rehire # collect 400 tip 300 by carl",
];
const FETCH: &str = "ready # by r1; online %; offer # to %; take # by %";
const ENDS: [&str; 19] = [
    "FETCH; pick_up # by %; deliver # by %; hand_over # by r1 pin 123456; bring # delivered",
    "FETCH; pick_up # by %; deliver # by %; hand_over # by r1 pin 123456; bring # delivered",
    "FETCH; pick_up # by %; deliver # by %; hand_over # by r1 pin 123456; bring # delivered",
    "FETCH; pick_up # by %; deliver # by %; hand_over # by r1 pin 123456; bring # delivered",
    "FETCH; pick_up # by %; deliver # by %; correct # unpaid by sam",
    "FETCH; pick_up # by %; deliver # by %; withheld r1 order # refuse",
    "cancel # by @",
    "cancel # by @; clear @",
    "cancel # by @; erase @ password argon2",
    "cancel # by @; erase @ password argon2; joins next-# @",
    "FETCH; unhire #; cancel # by r1",
    "FETCH; cancel # by sam out_of_stock",
    "FETCH; wait; no_show # by r1; due -",
    "FETCH; pick_up # by %; fail # by % refused; direct # disposed by op",
    "FETCH; pick_up # by %; fail # by % lost",
    "FETCH; pick_up # by %; direct # delivered by sam",
    "FETCH; pick_up # by %; meet # to cora; take # by cora; pick_up # by cora; deliver # by cora",
    "FETCH; pick_up # by %; remake #; cancel # by @",
    "bring # out; wait; bring # absent; FETCH; unassign #",
];
const AFTERWARDS: [&str; 50] = [
    "pay #",
    "pay #",
    "calls # event a# capture_failed",
    "pay #; calls # event b# disputed d1 amount 9000",
    "calls # event c# won d1",
    "calls # event d# lost d1",
    "tip # as t# by @ amount 150; pay # of t#; pay # of t#",
    "calls # of t# event e# disputed d2 amount 150",
    "correct # unpaid",
    "correct # unpaid by boss",
    "correct # not_delivered platform by sam",
    "correct # not_delivered courier",
    "correct # under_way; deliver # by %",
    "refund # as f# restaurant: 1 of 0; pay #",
    "refund # as f# restaurant: 1 of 0; pay #",
    "refund # as g# platform amount 90 by sam; pay #; hand_refund -",
    "calls # event f# unrefunded f#",
    "pay #; dashboard_refund #",
    "pay #; claim # as c# by @ missing: 1 of 0; concede c# by boss; pay #",
    "claim # as c# by @ never_came; settle c# as h# amount 100 courier by sam; pay #",
    "hand_in %",
    "hand_in % by boss",
    "hand_in % amount 100",
    "hand_in % amount 100",
    "hand_in % amount -100",
    "clear @",
    "clear @ forgiven",
    "place #x at r1 by heir cash: 1 crumb; accept #x by r1; start #x by r1; cancel #x by heir; \
        clear heir",
    "clear @ by sam",
    "withheld r1 order # refuse",
    "withheld r1 refuse",
    "withheld % courier pay",
    "review confirms",
    "review dismisses",
    "run -",
    "run -; transfer -; settle_run -",
    "run -; settle_run -",
    "run -; settle_run failed",
    "run -; transfer failed; settle_payout failed",
    "payout r1 as q# all",
    "adjust r1 amount 500; shop_paid r1 amount 700; pay_tax -",
    "sell r1 to buyer-# by boss",
    "sell r1 to buyer-#",
    "erase @ password argon2; joins next-# @",
    "erase @ password argon2; joins_by_code next-# @; clear next-#",
    "erase @ password argon2; takes sam @",
    "erase @ password argon2; takes_at_home vera @",
    "erase @ password argon2; visits guest-# @; claims owner-# @",
    "takes_at_home vera other-#; joins next-# vera; clear next-#",
    "erase cora password argon2",
];

/// Customer, courier and steps of each order. A later step is about that order or the one before.
type Plot = Vec<([&'static str; 5], Vec<(&'static str, usize)>)>;

fn plots() -> impl Strategy<Value = Plot> {
    let parts = [&CUSTOMERS[..], &["carl", "cora"], &ORDERS, &CHANGES, &ENDS].map(select);
    vec((parts, vec((select(&AFTERWARDS[..]), 0..2_usize), 0..6)), 1..5)
}

fn town_of(level: Level) -> Town {
    let mut town = Town::new(level);
    town.must(PEOPLE);
    // Feature level 4 trusts a courier with ten allowances.
    if level > Level::FOUR {
        town.books.allowance = 40;
        town.must("terms selling allowance 40");
    }
    town
}

/// Plays a plot. Returns its faults, each with the accepted lines up to it.
fn play(town: &mut Town, plot: &Plot) -> BTreeMap<&'static str, Vec<String>> {
    let (mut found, mut played) = (BTreeMap::new(), Vec::new());
    let is_old = Level::of(&town.script.city).unwrap() == Level::FOUR;
    let payees = ["boss", "carl"].map(|name| town.script.account_id(name));
    for (number, ([_, _, order, change, end], later)) in plot.iter().enumerate() {
        for (lines, back) in [order, &COOK, change, end].map(|it| (*it, 0)).iter().chain(later) {
            let number = number.saturating_sub(*back);
            let [customer, courier, ..] = plot[number].0;
            let lines = lines.replace("FETCH", FETCH).replace('@', customer).replace('%', courier);
            for line in lines.replace('#', &format!("o{number}")).split("; ") {
                // Feature level 4 trusts support, and counts a capture from its request on.
                let is_trusted = is_old && line.starts_with("clear");
                let line = if is_trusted { line.trim_end_matches(" by sam") } else { line };
                if town.line(line).contains("=> no ") {
                    continue;
                }
                played.push(line.to_owned());
                let mut payments = town.script.city.payments.values();
                let waits = is_old && payments.any(|it| it.status == PaymentStatus::Capturing);
                let faults = town.books.faults(&town.script, |it| payees.contains(&it.customer_id));
                for fault in faults.into_iter().filter(|it| !waits || *it != "overpaid") {
                    found.entry(fault).or_insert_with(|| played.clone());
                }
            }
        }
    }
    found
}

fn seeded_plots() -> impl Iterator<Item = Plot> {
    let mut runner = TestRunner::deterministic();
    std::iter::repeat_with(move || plots().new_tree(&mut runner).unwrap().current())
}

#[test]
fn pay_never_exceeds_the_money_and_each_command_is_generated_or_moves_none() {
    let (start, mut moving) = (town_of(Level::NEWEST), BTreeSet::new());
    // Some commands move money only beside a debt, which chance would seldom bring about.
    let after_a_debt = AFTERWARDS.into_iter().flat_map(|step| {
        let order = |customer| [customer, "carl", ORDERS[0], CHANGES[0], "cancel # by @"];
        ["heir", "new-#"].map(|customer| vec![(order(customer), vec![(step, 0)])])
    });
    let standing = STANDING.into_iter().flat_map(|order| ENDS.map(|end| (order, end)));
    let standing = standing.zip(AFTERWARDS.into_iter().cycle()).flat_map(|((order, end), step)| {
        let later = vec![(step, 0), ("run -; settle_run -", 0), ("end_standing s#", 0)];
        ["carl", "cora"].map(|by| vec![(["ann", by, order, CHANGES[0], end], later.clone())])
    });
    for plot in after_a_debt.chain(standing).chain(seeded_plots().take(700)) {
        let mut town = start.clone();
        let found = play(&mut town, &plot);
        assert!(found.is_empty(), "{found:#?}");
        for ((.., command), outcome) in town.script.entries.iter().zip(&town.script.outcomes) {
            moving.extend(outcome.moves_money().then(|| command.name()));
        }
    }
    let still = BTreeSet::from_iter(crate::script::commands_without_money());
    let unclear =
        Vec::from_iter(Command::names().filter(|it| moving.contains(it) == still.contains(it)));
    assert!(
        unclear.is_empty(),
        "let these move money in a step above, or else list them in script/no_money.txt: {}",
        unclear.join(" ")
    );
}

#[test]
fn same_steps_find_the_faults_of_level_four() {
    let mut missing = vec![
        ("overpaid", "hand_in"),
        ("overpaid", "clear"),
        ("charged too much", "deliver"),
        ("taken twice", "refund"),
    ];
    let start = town_of(Level::FOUR);
    for plot in seeded_plots().take(6_000) {
        let found = play(&mut start.clone(), &plot);
        let last_step = |fault: &str| found.get(fault).and_then(|lines| lines.last());
        missing.retain(|(fault, verb)| !last_step(fault).is_some_and(|it| it.starts_with(verb)));
        if missing.is_empty() {
            return;
        }
    }
    panic!("not found: {missing:?}");
}
