//! Cases about money that the gate's count does not decide: higher prices, couriers on request,
//! sales, corrections and debts.

use super::town::{DELIVER, Town};
use crate::Level;
use crate::ledger::Holder;

const CASH: &str = "place # at r1 by ann cash: 2 gold";

impl Town {
    fn total(&mut self, order: &str) -> i64 {
        let id = self.script.order_id(order);
        self.script.city.orders[&id].receipt.total.0
    }

    fn debt(&mut self, name: &str) -> i64 {
        let id = self.script.account_id(name);
        let debt = self.script.city.tabs.get(&id).map_or(0, |it| it.debt.0);
        assert_eq!(debt, self.balance(Holder::Customer(id)));
        debt
    }

    fn cash(&mut self) -> i64 {
        let holder = Holder::CourierCash(self.script.courier_id("carl"));
        self.balance(holder)
    }
}

#[test]
fn higher_price_that_the_desk_enters_waits_for_the_customer() {
    let mut town = Town::new(Level::NEWEST);
    town.order("o1", CASH, "terms fees per 100");
    let before = town.total("o1");
    town.must("add o1 by sam: 1 gold");
    town.refuses("add_them o1", "ProposalClosed");
    town.refuses("agree o1 by sam", "Forbidden");
    town.must("disagree o1 by ann");
    town.refuses("agree o1 by ann", "ProposalClosed");
    town.must("add o1 by sam: 1 crumb; agree o1 by ann; again; add_them o1");
    assert_eq!(town.total("o1"), before + 100);
    town.must("move o1 metres 4500 by sam");
    assert_eq!(town.total("o1"), before + 100);
    town.must("agree o1 by ann");
    assert!(town.total("o1") > before + 100);
    town.order("o2", "place # at r1 by bob: 1 gold", "seen # by r1");
    town.refuses("raise o2 amount 90000 by sam", "Forbidden");
    town.must("add o2 by sam: 1 crumb");
    town.refuses("agree o2 by bob", "PaymentTooLow");
}

#[test]
fn staff_do_not_replace_the_dishes_that_a_customer_has_asked_for() {
    let mut town = Town::new(Level::NEWEST);
    town.order("o1", CASH, "role boss support; add # by ann: 1 gold");
    let before = town.total("o1");
    town.refuses("add o1 by boss: 1 crumb", "OwnMatter");
    town.must("add o1 by sam: 1 crumb; add_them o1");
    assert_eq!(town.total("o1"), before + 9_000);
}

#[test]
fn failed_refund_of_a_claim_or_a_correction_can_be_made_good_once() {
    let mut town = Town::new(Level::NEWEST);
    town.order("o1", "place # at r1 by ann: 1 gold", DELIVER);
    town.must("pay o1; claim o1 as c1 by ann missing: 1 of 0; concede c1 by boss");
    town.must("pay o1 declined; refund o1 as f1 restaurant: 1 of 0");
    town.order("o2", "place # at r1 by bob: 1 gold", DELIVER);
    town.must("pay o2; correct o2 not_delivered platform");
    assert!(town.line("pay o2 declined").contains("DifferenceFound"));
    // The task asks for a transfer, which clears the customer's balance.
    town.refuses("refund o2 as f2 amount 100", "OverCaptured");
}

#[test]
fn shop_tips_within_a_limit_and_nobody_carries_their_own_request() {
    let mut town = Town::new(Level::NEWEST);
    town.must("grant carl at r1 kitchen; hire o1 at r1 tip 100 by carl; hire o2 at r1");
    town.refuses("hire o3 at r1 tip 4500", "TipTooHigh");
    town.refuses("rehire o2 tip 4500", "TipTooHigh");
    town.refuses("offer o1 to carl", "NotOfferable");
    town.refuses("offer o1 to carl by op", "NotOfferable");
    town.must("offer o2 to carl; take o2 by carl");
    town.refuses("rehire o2 tip 100 by carl", "OwnMatter");
}

#[test]
fn more_cash_is_told_to_the_courier_and_stays_within_their_limit() {
    let mut town = Town::new(Level::NEWEST);
    town.order("o1", CASH, DELIVER);
    town.must("terms selling allowance 5000; hire o2 at r1; offer o2 to carl; take o2 by carl");
    let room = 50_000 - town.cash();
    town.refuses(&format!("rehire o2 collect {}", room + 1), "FieldInvalid");
    assert!(town.line(&format!("rehire o2 collect {room}")).contains("CashRaised"));
}

#[test]
fn sale_with_a_debt_needs_an_operator_and_claims_stay_with_the_seller() {
    let mut town = Town::new(Level::NEWEST);
    let pickup = "ready # by r1; hand_over # by r1 pin 123456";
    town.order("o1", "place # at r1 by ann cash pickup: 2 gold", pickup);
    town.must("claim o1 as c1 by ann missing: 1 of 0");
    town.refuses("sell r1 to buyer by boss", "FieldInvalid");
    town.must("sell r1 to buyer");
    town.refuses("concede c1 by boss", "ClaimUnknown");
    assert!(town.line("claim o1 as c2 by ann missing: 1 of 0").contains("ClaimContested"));
}

#[test]
fn no_party_blocks_a_correction() {
    let claim =
        "terms selling allowance 5000; claim o1 as c1 by ann missing: 1 of 0; concede c1 by boss";
    let tip = "tip o1 as t1 by ann; pay o1 of t1";
    for truth in ["unpaid", "not_delivered courier"] {
        for block in [
            &format!("{tip} declined"),
            &format!("{tip}; pay o1 of t1"),
            claim,
            "erase ann password argon2",
        ] {
            let mut town = Town::new(Level::NEWEST);
            town.order("o1", CASH, DELIVER);
            town.must(&format!("{block}; correct o1 {truth}"));
            let owed = town.total("o1") - if block == claim { 9_000 } else { 0 };
            let owed = if truth == "unpaid" { owed } else { 0 };
            assert_eq!((town.cash(), town.debt("ann")), (0, owed), "{block}; {truth}");
            assert_eq!(town.balance(Holder::RefundsOwed), 0);
        }
    }
    let mut town = Town::new(Level::NEWEST);
    town.must("hire o1 at r1 collect 100");
    (1..=40).for_each(|cash| town.must(&format!("rehire o1 collect {cash}")));
    town.must(&format!("{DELIVER}; correct # unpaid").replace('#', "o1"));
    assert_eq!(town.cash(), 0);
}

#[test]
fn refund_lowers_a_debt_and_is_handed_over_once_that_is_paid() {
    let mut town = Town::new(Level::NEWEST);
    town.order("o1", CASH, DELIVER);
    town.must("terms selling allowance 5000; correct o1 unpaid");
    town.must("claim o1 as c1 by ann missing: 1 of 0; concede c1 by boss");
    assert_eq!(town.debt("ann"), town.total("o1") - 9_000);
    let mut forgiven = town.clone();
    forgiven.must("clear ann forgiven");
    forgiven.refuses("refund o1 as f1 amount 100", "OverCaptured");
    town.must("clear ann; refund o1 as f1 amount 100");
    assert_eq!(town.balance(Holder::RefundsOwed), -100);
}

#[test]
fn debt_and_ban_follow_a_contact_from_the_telephone_and_from_a_visitor() {
    for (debtor, contact) in [
        ("signup eva; phone_order o1 at r1 cash for eva: 1 gold", "signup eva"),
        ("phone_order o1 at r1 cash for eva: 1 gold", "signup eva"),
        (
            "visits vera eva; place o1 at r1 by vera cash: 1 gold",
            "takes_at_home vera other; signup eva",
        ),
    ] {
        let mut town = Town::new(Level::NEWEST);
        town.order("o1", debtor, DELIVER);
        town.must(&format!("correct o1 unpaid; {contact}"));
        town.refuses("place o2 at r1 by eva cash: 1 crumb", "CashBarred");
        town.must("clear eva; place o2 at r1 by eva cash: 1 crumb");
        assert_eq!(town.payable(0), town.earned());
    }
    let mut town = Town::new(Level::NEWEST);
    town.must("visits vera eva; ban vera for spam; takes_at_home vera other; signup eva");
    town.refuses("place o1 at r1 by eva: 1 crumb", "OrderDeclined");
}
