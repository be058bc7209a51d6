//! Free cancelling of late orders, and who bears it.

use crate::level::Level;
use crate::order::Fault;
use crate::order::Fault::{Courier, Customer, Platform, Restaurant};
use crate::quality::Flaw;
use crate::script::Script;

/// Runs the steps of a cash order, which is promised by 12:33, or for pickup by 12:25. Returns the
/// fault, and the balances.
fn end(level: Level, how: &str, steps: &str) -> (Option<Fault>, String) {
    let mut script = Script::of_level(level);
    script.run("11:00 open r1\n11:00 courier carl");
    script.run(&format!("12:00 place o1 at r1 by alice cash {how}: 1 ramen"));
    let told = script.run(&format!("12:00 accept o1 by r1; {steps}").replace("; ", "\n"));
    crate::tests::random::check_books(&script.city);
    let bill = script.city.orders.values().next().unwrap().bill;
    assert_eq!(told.contains(" no  "), bill.is_none(), "{told}");
    let fault = bill.and_then(|bill| bill.fault);
    assert_eq!(
        script.city.tabs.values().any(|tab| tab.debt.0 > 0),
        fault == Some(Customer),
        "{told}"
    );
    (fault, script.line("20:00 books -").split_once('-').unwrap().1.trim().to_owned())
}

const COOKS: &str = "12:01 start o1 by r1";
const DELAYED: &str = "12:01 start o1 by r1; 12:02 delay o1 by r1 ready 12:44:59";
const READY: &str = "12:15 ready o1 by r1";
const TAKEN: &str = "12:01 start o1 by r1; 12:02 offer o1 to carl; 12:02 take o1 by carl";

#[test]
fn cancelling_is_free_from_the_limit_on_at_the_cost_of_the_late_party() {
    let waits = &*format!("{TAKEN}; {READY}");
    let rides = &*format!("{waits}; 12:16 pick_up o1 by carl");
    let refuses = "13:00 fail o1 by carl refused; 13:00 direct o1 disposed by op";
    for (how, before, last, fault) in [
        ("", DELAYED, "12:03 cancel o1", Customer),
        ("", DELAYED, "12:03 delay o1 by r1 ready 12:45; 12:03 cancel o1", Restaurant),
        ("", DELAYED, "12:03 cancel o1 wrong_address expected 12:53", Restaurant),
        ("", DELAYED, "12:34 cancel o1", Restaurant),
        ("", READY, "12:33 cancel o1", Customer),
        ("", READY, "12:33:01 cancel o1", Platform),
        ("", READY, "12:34 offer o1 to carl; 12:34 cancel o1 by op", Platform),
        ("", READY, "12:50 cancel o1 by op fraud", Customer),
        ("", READY, "12:16 terms policy no_courier 5; 12:38 cancel o1", Customer),
        ("", READY, "12:44 offer o1 to carl; 12:44 take o1 by carl; 12:45 cancel o1", Platform),
        ("", COOKS, "12:40 cancel o1", Platform),
        ("", COOKS, "12:44 offer o1 to carl; 12:44 take o1 by carl; 12:45 cancel o1", Platform),
        ("", TAKEN, "12:44 cancel o1", Customer),
        ("", TAKEN, "12:45 cancel o1", Restaurant),
        ("", TAKEN, "12:16 terms policy late 30; 12:54 cancel o1", Customer),
        ("", waits, "12:45 cancel o1", Courier),
        ("", rides, "12:53 cancel o1", Courier),
        ("", rides, "12:20 cancel o1 expected 12:53", Platform),
        ("", rides, &format!("12:52 at_door o1 by carl; {refuses}"), Customer),
        ("", rides, &format!("12:53 at_door o1 by carl; {refuses}"), Courier),
        ("pickup", COOKS, "12:44 cancel o1", Customer),
        ("pickup", COOKS, "12:45 cancel o1", Restaurant),
        ("pickup", READY, "12:50 cancel o1", Customer),
        ("pickup", COOKS, "12:45 ready o1 by r1; 12:46 cancel o1", Restaurant),
        ("slot 14:00", "13:50 ready o1 by r1", "14:15 cancel o1", Customer),
        ("slot 14:00", "13:50 ready o1 by r1", "14:16 cancel o1", Platform),
        ("pickup slot 14:00", "13:50 start o1 by r1", "14:35 cancel o1", Restaurant),
    ] {
        let steps = format!("{before}; {last}");
        assert_eq!(end(Level::THREE, how, &steps).0, Some(fault), "{how}: {steps}");
    }
    for last in ["12:52 cancel o1", "12:30 at_door o1 by carl; 13:00 cancel o1"] {
        assert_eq!(end(Level::THREE, "", &format!("{rides}; {last}")).0, None);
    }
    assert_eq!(end(Level::TWO, "", &format!("{READY}; 12:55 cancel o1")).0, Some(Customer));
}

#[test]
fn late_kitchen_pays_the_courier_who_has_its_food() {
    let steps = format!("{TAKEN}; 12:50 ready o1 by r1; 12:50 pick_up o1 by carl; 12:51 cancel o1");
    assert_eq!(end(Level::THREE, "", &steps), (Some(Restaurant), "r1 +372, carl -372".to_owned()));
}

/// A courier is found only after the promised time.
const FOUND_LATE: &str = "12:44 offer o1 to carl; 12:44 take o1 by carl; 12:48 at_store o1 by carl";

#[test]
fn kitchen_does_not_pay_for_the_wait_for_a_courier() {
    let found = &*format!("{COOKS}; {FOUND_LATE}");
    for (before, last, fault) in [
        (found, "12:49 cancel o1", Platform),
        (found, "12:49 ready o1 by r1; 12:50 cancel o1", Platform),
        (found, "13:15 cancel o1", Restaurant),
        (FOUND_LATE, "12:48 start o1 by r1; 13:15 cancel o1", Platform),
        (COOKS, "12:02 delay o1 by r1 ready 12:28; 12:03 cancel o1 expected 13:10", Platform),
        (COOKS, "12:02 ready o1 by r1; 12:22 cancel o1 expected 12:34", Customer),
        (COOKS, "12:02 ready o1 by r1; 12:23 cancel o1 expected 12:33", Customer),
        (COOKS, "12:02 ready o1 by r1; 12:23 cancel o1 expected 12:34", Platform),
        (READY, "12:30 cancel o1 by r1", Restaurant),
        (READY, "12:34 cancel o1 by r1", Platform),
    ] {
        let steps = format!("{before}; {last}");
        assert_eq!(end(Level::THREE, "", &steps).0, Some(fault), "{steps}");
    }
}

#[test]
fn scores_allow_for_vehicle_other_stops_and_the_wait_for_a_courier() {
    let alone = format!("{TAKEN}; {READY}; 12:25 pick_up o1 by carl");
    let walks = format!("12:00 online carl foot; {alone}");
    let second = format!(
        "12:00 place o2 at r1 by bob cash: 1 ramen; 12:00 accept o2 by r1; 12:00 ready o2 by r1; \
        12:00 offer o2 to carl; 12:00 take o2 by carl; {alone}; 12:25 pick_up o2 by carl; \
        12:37 deliver o2 by carl"
    );
    let postponed = format!("{FOUND_LATE}; 12:59 ready o1 by r1; 12:59 pick_up o1 by carl");
    let slow = format!("{COOKS}; {postponed}");
    for (before, at, flaw) in [
        (&alone, "12:50", Some(Flaw::CourierLate)),
        (&walks, "12:50", None),
        (&walks, "13:10", Some(Flaw::CourierLate)),
        (&second, "12:55", None),
        (&second, "13:20", Some(Flaw::CourierLate)),
        (&postponed, "13:08", None),
        (&slow, "13:08", Some(Flaw::KitchenLate)),
    ] {
        let mut script = Script::of_level(Level::THREE);
        script
            .run("11:00 open r1\n11:00 courier carl\n12:00 place o1 at r1 by alice cash: 1 ramen");
        let steps = format!("12:00 accept o1 by r1; {before}; {at} deliver o1 by carl");
        let told = script.run(&steps.replace("; ", "\n"));
        assert!(!told.contains(" no  "), "{told}");
        let flaws = script.city.orders.values().flat_map(|order| order.flaws.iter().copied());
        assert_eq!(Vec::from_iter(flaws), Vec::from_iter(flaw), "{steps}");
    }
}

#[test]
fn claim_about_the_wait_for_a_courier_goes_to_operators() {
    let mut script = Script::of_level(Level::THREE);
    let steps = format!(
        "11:00 open r1; 11:00 courier carl; 12:00 place o1 at r1 by alice cash: 1 ramen; \
        12:00 accept o1 by r1; {COOKS}; {FOUND_LATE}; 12:49 ready o1 by r1; \
        12:49 pick_up o1 by carl; 12:58 deliver o1 by carl; 13:00 claim o1 as c1 late"
    );
    let told = script.run(&steps.replace("; ", "\n"));
    assert!(told.contains("ClaimContested"), "{told}");
}
