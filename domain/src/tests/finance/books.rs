//! Sellers, papers and daily sums, for fixed and for random orders.

use crate::calendar::LocalDate;
use crate::city::{RestoreCommand, Seller};
use crate::ledger::Holder;
use crate::paper::{NoInvoice, PaperKind};
use crate::sales::{Figure, Period, SoldItem, Sums};
use crate::script::Script;
use crate::{Actor, Command};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;

/// Runs script lines without a time. Returns false if one is rejected.
fn tries(script: &mut Script, lines: &str) -> bool {
    lines.split("; ").all(|line| !script.line(&format!("12:00 {line}")).contains(" no  "))
}

#[track_caller]
fn run(script: &mut Script, lines: &str) {
    lines.split("; ").for_each(|line| assert!(tries(script, line), "{line}"));
}

/// A city with tax of 10 % on food and fees, and of 21 % in the class `services`.
fn city(selling: &str, tax: &str, price: i64) -> Script {
    let mut script = Script::new();
    run(&mut script, "open r1; courier carl; online carl car; terms fees base 250 service 179");
    run(&mut script, &format!("terms taxes {tax}: standard 100000, services 210000"));
    run(&mut script, &format!("menu r1: meal {price}; terms selling {selling}"));
    script
}

fn deliver(script: &mut Script, name: &str, order: &str) {
    run(script, &format!("place {name} at r1 by ann-{name} {order}"));
    let pays = if order.contains("cash") { String::new() } else { "pay #; ".to_owned() };
    let steps = "accept # by r1; ready # by r1; offer # to carl; take # by carl; pick_up # by carl";
    run(script, &format!("{pays}{steps}; deliver # by carl").replace('#', name));
    tries(script, &format!("pay {name}"));
}

fn owed(script: &Script, holder: Holder) -> i64 {
    script.city.balances.get(&holder).map_or(0, |balance| -balance.amount.0)
}

fn restaurant_and_tax(script: &mut Script) -> [i64; 2] {
    [Holder::Restaurant(script.restaurant_id("r1")), Holder::Tax].map(|it| owed(script, it))
}

fn numbers(script: &Script) -> Vec<String> {
    let mut all: Vec<_> = script.city.papers.values().filter_map(|it| it.number()).collect();
    all.sort();
    all
}

#[test]
fn restaurant_that_sells_gets_the_tax_on_its_food_and_pays_tax_on_the_commission() {
    for (selling, expected) in [("restaurant class services", [1_716, 123]), ("", [1_600, 239])] {
        let mut script = city(selling, "in", 2_200);
        deliver(&mut script, "o1", "tip 0: 1 meal");
        assert_eq!(script.city.orders.values().next().unwrap().receipt.total.0, 2_629);
        assert_eq!(restaurant_and_tax(&mut script), expected, "{selling}");
    }
}

#[test]
fn refund_follows_the_seller_of_its_order_after_the_city_has_chosen_another() {
    // The restaurant always returns the tax of refunded dishes, since the credit note is its own.
    for (fault, expected) in [("restaurant", [0, 39]), ("platform", [1_516, 123])] {
        let mut script = city("restaurant class services", "in", 2_200);
        deliver(&mut script, "o1", "tip 0: 1 meal");
        run(
            &mut script,
            &format!("terms selling platform; refund o1 as f1 {fault}: 1 of 0; pay o1"),
        );
        assert_eq!(restaurant_and_tax(&mut script), expected, "{fault}");
        run(&mut script, "calls o1 event e1 unrefunded f1");
        assert_eq!(restaurant_and_tax(&mut script), [1_716, 123], "{fault}");
        let notes = script.city.papers.values().filter(|it| it.kind == PaperKind::CreditNote);
        let mut notes: Vec<_> = notes.map(|it| (it.sequence, it.seller, it.total().0)).collect();
        notes.sort_unstable();
        assert_eq!(notes, [(1, Seller::Restaurant, -2_200), (2, Seller::Restaurant, 2_200)]);
    }
}

#[test]
fn repeat_takes_no_number_and_a_restore_begins_a_new_series() {
    let mut script = city("platform", "in", 2_200);
    deliver(&mut script, "o1", "cash: 1 meal");
    run(&mut script, "deliver o1 by carl; refund o1 as f1 amount 5 platform; again");
    deliver(&mut script, "o2", "cash: 1 meal");
    let (at, kept) = (script.city.at, script.city.index);
    script.propose(at, Actor::System, Command::Restore(RestoreCommand::Begin { kept }));
    let (actor, _) = script.commands("12:00 logout - by op").1.remove(0);
    script.propose(at, actor, Command::Restore(RestoreCommand::Open));
    deliver(&mut script, "o3", "cash: 1 meal");
    let all = ["C1-2026-000001", "R1-2026-000001", "R1-2026-000002", "R1-2026-69A57BC0-000001"];
    assert_eq!(numbers(&script), all);
    assert!(script.city.papers.values().all(|it| it.no_invoice == Some(NoInvoice::DetailsMissing)));
}

#[test]
fn series_and_days_follow_the_local_year() {
    let mut script = city("platform", "in", 2_200);
    let mut founded = script.city.city.as_deref().unwrap().clone();
    founded.time_zone = "Europe/Berlin".to_owned();
    script.city.city = Some(founded.into());
    deliver(&mut script, "o1", "cash: 1 meal");
    for (refund, at) in [("f1", "2026-12-31T22:59:59Z"), ("f2", "2026-12-31T23:00:00Z")] {
        let line = format!("12:00 refund o1 as {refund} amount 5 platform");
        let (actor, command) = script.commands(&line).1.remove(0);
        script.propose(at.parse().unwrap(), actor, command);
    }
    assert_eq!(numbers(&script), ["C1-2026-000001", "C1-2027-000001", "R1-2026-000001"]);
    let new_year = Period::Day("2027-01-01".parse().unwrap());
    assert_eq!(script.city.period_sums[&(new_year, None)].sums.figures.get(Figure::Margin), -5);
}

#[test]
fn period_is_covered_by_whole_months_and_the_remaining_days() {
    let date = |text: &str| text.parse::<LocalDate>().unwrap();
    let found = Period::covering(date("2028-01-31"), date("2028-03-01"));
    let (first, last) = (Period::Day(date("2028-01-31")), Period::Day(date("2028-03-01")));
    assert_eq!(found, [first, Period::Month(date("2028-02-01")), last]);
    assert_eq!(Period::covering(date("2028-02-01"), date("2028-02-28")).len(), 28);
}

/// Checks that sums, papers and ledger have the same tax, sales and earnings.
fn check_agreement(script: &mut Script) {
    let mut sums = Sums::default();
    let of_city = script.city.period_sums.values().filter(|it| it.restaurant_id.is_none());
    of_city.for_each(|it| sums.add(&it.sums));
    let [restaurant, tax] = restaurant_and_tax(script);
    let of_platform = sums.taxes.iter().filter(|row| row.seller == Seller::Platform);
    assert_eq!(of_platform.map(|row| row.tax.0 - row.refunded_tax.0).sum::<i64>(), tax);
    assert_eq!(sums.earnings.values().map(|it| it.0).sum::<i64>(), restaurant);
    assert_eq!(sums.figures.get(Figure::Margin), owed(script, Holder::Platform));
    let holder = Holder::Restaurant(script.restaurant_id("r1"));
    assert_eq!(script.city.balances[&holder].unpaid, sums.earnings);
    for seller in [Seller::Platform, Seller::Restaurant] {
        let papers = script.city.papers.values().filter(|paper| paper.seller == seller);
        let lines = papers.flat_map(|paper| &paper.lines);
        let billed = lines.fold((0, 0), |(net, tax), it| (net + it.net.0, tax + it.tax.0));
        let rows =
            sums.taxes.iter().filter(|it| it.seller == seller && it.item != SoldItem::Commission);
        let sold = rows.fold((0, 0), |(net, tax), it| {
            (net + it.net.0 - it.refunded_net.0, tax + it.tax.0 - it.refunded_tax.0)
        });
        assert_eq!(billed, sold, "{seller:?}");
    }
    let tips: i64 = script.city.papers.values().map(|paper| paper.tip.0).sum();
    assert_eq!(tips, sums.figures.get(Figure::Tips));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(96))]

    #[test]
    fn sums_papers_and_ledger_agree_after_any_refunds(
        selling in select(&["platform", "restaurant class services"][..]),
        tax in select(&["in", "added"][..]),
        price in 300..3_000_i64,
        how in select(&["tip 0", "cash", "tip 150", "coupon OFF", "cash tip 99 coupon OFF"][..]),
        refunds in vec((1..2_500_i64, select(&["restaurant", "courier", "platform"][..])), 0..4),
    ) {
        let mut script = city(selling, tax, price);
        run(&mut script, "coupon OFF fixed 277");
        deliver(&mut script, "o1", &format!("{how}: 3 meal"));
        check_agreement(&mut script);
        for (number, (amount, fault)) in refunds.into_iter().enumerate() {
            tries(&mut script, &format!("refund o1 as f{number} amount {amount} {fault}; pay o1"));
            check_agreement(&mut script);
        }
        tries(&mut script, "calls o1 event e1 unrefunded f0");
        check_agreement(&mut script);
    }

    #[test]
    fn refunds_of_everything_at_the_restaurants_cost_leave_it_and_the_tax_at_zero(
        price in 300..3_000_i64,
        first in 1..900_i64,
    ) {
        let mut script = city("restaurant class services", "in", price);
        deliver(&mut script, "o1", "tip 0: 3 meal");
        let rest = 3 * price + 429 - first;
        run(&mut script, &format!("refund o1 as f1 amount {first} restaurant; pay o1"));
        run(&mut script, &format!("refund o1 as f2 amount {rest} restaurant; pay o1"));
        prop_assert_eq!(restaurant_and_tax(&mut script), [0, 0]);
    }
}
