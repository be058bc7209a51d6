//! Random baskets with offers, vouchers, changes and refunds. The expected discounts come from a
//! model that shares no code with the pricing.

use super::offers::START;
use crate::city::Seller;
use crate::ids::{AccountId, CouponId};
use crate::ledger::{Holder, PostingKind};
use crate::order::{Order, OrderState};
use crate::paper::PaperSubject;
use crate::script::{self, MemoryCity, Script};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use std::collections::{BTreeMap, BTreeSet};

const MENU: [(&str, i64); 4] = [("ramen", 1_200), ("gyoza", 600), ("tea", 300), ("cider", 400)];
const DELIVERY_FEE: i64 = 299;
const VOUCHER: i64 = 2_000;
/// Code, terms and budget of each offer. The restaurant makes and pays those with `own`.
const OFFERS: [(&str, &str, i64); 6] = [
    ("TWO", "percent 100 set 2 on gyoza/cider own", 2_500),
    ("FIFTH", "percent 20 up_to 450 on ramen/tea only r1", 1_500),
    ("WAY", "percent 50 off_way minimum 900", 600),
    ("CARD", "fixed 900 nth 3 own", 9_000),
    ("NEW", "fixed 350 first own", 9_000),
    ("NOON", "percent 50 set 3 hour 12", 2_000),
];
const PEOPLE: [&str; 2] = ["alice", "bob"];
/// Ways to order. A quote waits until the next order has been placed.
const WAYS: [&str; 6] = ["", "pickup", "pickup", "slot", "pickup coupon GIFT-@", "coupon GIFT-@"];
const CHANGES: [&str; 6] = [
    "add # by @: 1 cider, 2 gyoza; add_them #",
    "add # by @: 1 ramen",
    "propose # line 0 remove; answer # cancel_line by @",
    "propose # line 0 fewer 1; answer # accept by @",
    "cancel # by @",
    "cancel # by r1",
];
const FINISH: &str = "add_them #; ready # by r1; hand_over # by r1 pin 123456; \
    offer # to carl by op; take # by carl; pick_up # by carl; deliver # by carl";
const REFUNDS: [&str; 7] = [
    "refund # as a# restaurant: 1 of 0",
    "refund # as b# restaurant: 1 of 1",
    "refund # as c#: 1 of 0",
    "refund # as d# restaurant amount 133",
    "refund # as e# fees",
    "claim # as f# missing by @: 1 of 0; concede f# at r1",
    "correct # not_delivered platform",
];

#[derive(Clone, Debug)]
struct Purchase {
    person: &'static str,
    way: &'static str,
    basket: Vec<((&'static str, i64), i64)>,
    /// Whether another order is placed between the quote and its order.
    is_overtaken: bool,
    changes: Vec<&'static str>,
    is_finished: bool,
    refunds: Vec<&'static str>,
}

fn purchases() -> impl Strategy<Value = Vec<Purchase>> {
    let basket = vec((select(&MENU[..]), 1..4_i64), 1..4);
    let later = (vec(select(&CHANGES[..]), 0..2), 0..5, vec(select(&REFUNDS[..]), 0..4));
    let one = (select(&PEOPLE[..]), select(&WAYS[..]), basket, any::<bool>(), later).prop_map(
        |(person, way, basket, is_overtaken, (changes, finish, refunds))| Purchase {
            person,
            way,
            basket,
            is_overtaken,
            changes,
            is_finished: finish > 0,
            refunds,
        },
    );
    vec(one, 4..12)
}

fn id(code: &str) -> CouponId {
    CouponId::of(script::NUMBER, code)
}

/// Whether an order has got a coupon, and has not ended free of charge.
fn keeps(order: &Order, code: &str) -> bool {
    order.receipt.coupon.is_some_and(|it| it.coupon_id == id(code))
        && order.bill.is_none_or(|bill| bill.is_owed_for())
}

/// Sums the discounts of a coupon from receipts and refunds.
fn spent(city: &MemoryCity, code: &str) -> i64 {
    let of_order = |order: &Order| {
        let splits = order.refunds.iter().filter_map(|id| city.refunds[id].split.as_ref());
        let back: i64 = splits.map(|it| it.voucher_back.0).sum();
        assert!(back <= order.receipt.discount.0, "{order:?}");
        order.receipt.discount.0 + order.receipt.delivery_discount.0 - back
    };
    city.orders.values().filter(|it| keeps(it, code)).map(|it| of_order(it)).sum()
}

/// Computes the highest discount that a customer can get for a purchase.
fn best_discount(city: &MemoryCity, customer: AccountId, it: &Purchase, hour: i64) -> i64 {
    let prices = |names: &[&str]| {
        let lines = it.basket.iter().filter(|((name, _), _)| names.contains(name));
        let mut all =
            Vec::from_iter(lines.flat_map(|((_, price), count)| (0..*count).map(|_| *price)));
        all.sort_by_key(|price| -price);
        all
    };
    let all = prices(&MENU.map(|it| it.0));
    let sum: i64 = all.iter().sum();
    if it.way.contains("GIFT") {
        return sum.min(VOUCHER - spent(city, &format!("GIFT-{}", it.person)));
    }
    let own = Vec::from_iter(city.orders.values().filter(|it| it.customer_id == customer));
    let count = |is: &dyn Fn(&Order) -> bool| own.iter().filter(|it| is(it)).count();
    let stamps = count(&|it| it.status.state() == OrderState::Completed && !keeps(it, "CARD"));
    let is_full = stamps >= 2 * (count(&|it| keeps(it, "CARD")) + 1);
    let is_new = count(&|it| it.status.state() != OrderState::Cancelled || keeps(it, "NEW")) == 0;
    let discounts = [
        prices(&["gyoza", "cider"]).iter().skip(1).step_by(2).sum(),
        (prices(&["ramen", "tea"]).iter().sum::<i64>() / 5).min(450),
        if it.way != "pickup" && sum >= 900 { (DELIVERY_FEE + 1) / 2 } else { 0 },
        if is_full { sum.min(900) } else { 0 },
        if is_new { sum.min(350) } else { 0 },
        if hour == 12 { all.iter().skip(2).step_by(3).sum::<i64>() / 2 } else { 0 },
    ];
    let fits = OFFERS
        .iter()
        .zip(discounts)
        .filter(|((code, _, most), off)| spent(city, code) + off <= *most);
    fits.map(|(_, discount)| discount).max().unwrap_or(0)
}

fn check_sums(city: &MemoryCity) {
    for (code, _, budget) in OFFERS {
        let coupon = &city.coupons[&id(code)];
        assert!(coupon.spent.0 == spent(city, code) && coupon.spent.0 <= budget, "{coupon:?}");
        let orders = city.orders.values().filter(|it| keeps(it, code));
        let sales: i64 = orders.map(|it| it.receipt.dishes.0 - it.receipt.discount.0).sum();
        assert_eq!(coupon.results.unwrap().sales.0, sales, "{coupon:?}");
    }
    for code in PEOPLE.map(|name| format!("GIFT-{name}")) {
        // The rest of an ended voucher is what has expired.
        assert_eq!(VOUCHER, spent(city, &code) + city.coupons[&id(&code)].rest().unwrap().0);
    }
    for order in city.orders.values() {
        assert_eq!(order.receipt.checks(), Ok(()));
        check_tax(city, order);
    }
}

/// Compares the restaurant's papers of an order with the tax and the coupon that it has received.
fn check_tax(city: &MemoryCity, order: &Order) {
    let is_own = |subject: &PaperSubject| match subject {
        PaperSubject::Order { order_id, .. } => *order_id == order.id,
        PaperSubject::Month(_) | PaperSubject::Payout { .. } => false,
    };
    let papers =
        city.papers.values().filter(|it| it.seller == Seller::Restaurant && is_own(&it.subject));
    let lines = papers.clone().flat_map(|it| &it.lines);
    let posted = |is_holder: fn(Holder) -> bool, kind| -> i64 {
        let entries = city.ledger.values().filter(|it| it.order_id == Some(order.id));
        let postings = entries.flat_map(|it| &it.postings);
        postings.filter(|it| is_holder(it.holder) && it.kind == kind).map(|it| it.amount.0).sum()
    };
    let received = -posted(|it| matches!(it, Holder::Restaurant(_)), PostingKind::Tax);
    assert_eq!(lines.clone().map(|it| it.tax.0).sum::<i64>(), received, "{order:?}");
    let paid = posted(|it| it == Holder::Platform, PostingKind::Coupon);
    assert_eq!(papers.map(|it| it.paid_by_platform.0).sum::<i64>(), paid, "{order:?}");
    for line in lines {
        let exact = line.net.0 * line.millionths.unwrap() / 1_000_000;
        assert!((line.tax.0 - exact).abs() <= 2, "{line:?}");
    }
}

/// Plays purchases, and notes the kinds of things that have happened in `seen`.
fn play(purchases: &[Purchase], seen: &mut BTreeSet<String>) {
    let mut script = Script::new();
    script.run(&format!("{START}\n08:00 courier carl"));
    for (code, terms, budget) in OFFERS {
        let terms = terms.replace("own", "only r1 by_restaurant of r1");
        assert!(
            script
                .line(&format!("08:00 coupon {code} {terms} auto budget {budget}"))
                .contains("yes")
        );
    }
    for name in PEOPLE {
        script.line(&format!("08:00 voucher GIFT-{name} to {name} amount {VOUCHER}"));
    }
    let mut quoted = BTreeMap::new();
    for (number, it) in (0..).zip(purchases) {
        let (hour, name) = (9 + number, format!("o{number}"));
        let run = |script: &mut Script, lines: &str| {
            for line in lines.split("; ") {
                script.line(&format!(
                    "{hour}:00 {}",
                    line.replace('#', &name).replace('@', it.person)
                ));
                check_sums(&script.city);
            }
        };
        let customer = script.account_id(it.person);
        let best = best_discount(&script.city, customer, it, hour + i64::from(it.way == "slot"));
        let basket =
            Vec::from_iter(it.basket.iter().map(|((dish, _), count)| format!("{count} {dish}")));
        let (way, basket) =
            (it.way.replace("slot", &format!("slot {}:00", hour + 1)), basket.join(", "));
        run(&mut script, &format!("quote q# at r1 by @ {way}: {basket}"));
        let quote_id = script.quote_id(&format!("q{name}"));
        let Some(quote) = script.city.quotes.get(&quote_id).cloned() else {
            assert_eq!(
                (best, it.way.contains("GIFT")),
                (0, true),
                "only an empty voucher is refused"
            );
            continue;
        };
        assert_eq!(quote.receipt.coupon.map_or(0, |it| it.amount.0), best, "{it:?}");
        if it.is_overtaken {
            run(&mut script, &format!("place x# at r1 by @ cash {way}: {basket}"));
        }
        run(&mut script, "place # from q# by @ cash");
        let order_id = script.order_id(&name);
        let Some(order) = script.city.orders.get(&order_id) else {
            assert!(it.is_overtaken && best > 0, "{it:?}");
            seen.insert("new quote".to_owned());
            continue;
        };
        assert_eq!(order.receipt.total, quote.receipt.total);
        if it.changes.iter().all(|it| !it.starts_with("add")) {
            quoted.insert(order_id, quote.receipt.total);
        }
        run(&mut script, "accept # by r1");
        let finish = it.is_finished.then_some(&FINISH);
        it.changes
            .iter()
            .chain(finish)
            .chain(&it.refunds)
            .for_each(|lines| run(&mut script, lines));
    }
    let city = &script.city;
    for (id, most) in quoted {
        let order = &city.orders[&id];
        assert!(order.bill.map_or(order.receipt.total, |it| it.customer_pays) <= most, "{order:?}");
    }
    seen.extend(OFFERS.iter().filter(|it| spent(city, it.0) > 0).map(|it| it.0.to_owned()));
    for refund in
        city.refunds.values().filter(|it| it.split.as_ref().is_some_and(|it| it.voucher_back.0 > 0))
    {
        seen.insert(format!("voucher refund with money: {}", !refund.amount.is_zero()));
    }
    let grew = |it: &Order| it.receipt.discount > it.placed_receipt().discount;
    seen.extend(city.orders.values().any(|it| grew(it)).then(|| "voucher pays more".to_owned()));
}

#[test]
fn customer_gets_the_best_offer_and_budgets_vouchers_and_taxes_add_up() {
    let (mut runner, mut seen) = (TestRunner::default(), BTreeSet::new());
    for _ in 0..80 {
        play(&purchases().new_tree(&mut runner).unwrap().current(), &mut seen);
    }
    assert_eq!(seen.len(), OFFERS.len() + 4, "{seen:?}");
}
