//! Single cases of the gate for money. `collusion.rs` has the generated ones.

use super::town::{DELIVER, Town};
use crate::account::security::SecurityCommand;
use crate::level::RaiseLevel;
use crate::{AccessCommand, Actor, Command, Level, Rejection, Verdict};

const ORDERS: [&str; 5] = [
    "place # at r1 by ann cash: 2 gold",
    "place # at r1 by bob cash: 1 crumb",
    "place # at r1 by new-# cash tip 300: 1 gold",
    "place # at r1 by new-# tip 300: 1 gold",
    "place # at r1 by new-# ideal: 1 gold",
];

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
    town.must(&format!("hand_in carl amount {}", -town.books.handed_in()));
    assert_eq!(town.payable(0), [0, 0]);
}

#[test]
fn hand_in_releases_nothing_for_cash_that_was_not_collected() {
    let mut town = Town::new(Level::NEWEST);
    town.order("o1", ORDERS[0], DELIVER);
    town.order("o2", ORDERS[1], DELIVER);
    town.must("correct o1 unpaid; hand_in carl");
    assert!(town.payable(0).iter().sum::<i64>() <= town.books.handed_in());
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
        let taken = if later.starts_with("refund") { earned } else { 0 };
        assert_eq!((town.earned()[0], town.decisions().iter().sum()), (0, taken), "{later}");
    }
}

#[test]
fn order_that_never_came_pays_nobody_also_after_a_refund_or_a_debt() {
    for (placed, before) in [
        (ORDERS[3], "pay o1; refund o1 as f1 platform amount 1; pay o1"),
        (ORDERS[2], "correct o1 unpaid"),
    ] {
        let mut town = Town::new(Level::NEWEST);
        town.order("o1", placed, DELIVER);
        town.must(&format!("{before}; correct o1 not_delivered platform by sam; pay o1"));
        let customer = crate::ledger::Holder::Customer(town.script.account_id("new-o1"));
        assert!(town.payable(0).iter().sum::<i64>() <= 1, "{before}");
        assert_eq!(town.balance(customer), 0, "{before}");
    }
}

#[test]
fn later_tip_pays_only_its_recipient_if_the_price_goes_back() {
    let mut town = Town::new(Level::NEWEST);
    town.order("o1", "place # at r1 by ann: 1 gold", DELIVER);
    town.must("pay o1; tip o1 as t1 by ann amount 900; pay o1 of t1; pay o1 of t1");
    town.must("correct o1 not_delivered courier; pay o1");
    assert_eq!(town.payable(0), [0, 900]);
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
