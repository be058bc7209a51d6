//! Repeated offers, hand-overs and new meals: who is notified, and who pays.

use crate::level::Level;
use crate::notice::{NoticeKind, planned};
use crate::order::Fault;
use crate::script::Script;

/// The first courier fails well before the promised time.
const FAILS: &str = "12:15 ready o1 by r1; 12:15 offer o1 to carl; 12:15 take o1 by carl; \
    12:16 pick_up o1 by carl; 12:20 fail o1 by carl";
const REMAKE: &str = "12:21 remake o1; 12:40 ready o1 by r1";
const SECOND: &str = "12:46 offer o1 to cora; 12:46 take o1 by cora; 12:46 pick_up o1 by cora";

/// Returns a city with an accepted cash order, which is promised by 12:33.
fn accepted() -> Script {
    let mut script = Script::of_level(Level::THREE);
    run(&mut script, "11:00 open r1; 11:00 courier carl; 11:00 courier cora");
    run(&mut script, "12:00 place o1 at r1 by alice cash: 1 ramen; 12:00 accept o1 by r1");
    script
}

fn run(script: &mut Script, steps: &str) -> String {
    let told = script.run(&steps.replace("; ", "\n"));
    assert!(!told.contains(" no  "), "{told}");
    told
}

fn fault(steps: &str) -> Option<Fault> {
    let mut script = accepted();
    run(&mut script, steps);
    script.city.orders.values().next().unwrap().bill.unwrap().fault
}

/// Runs a line, and returns whether it notifies a courier of an offer.
fn notifies(script: &mut Script, line: &str) -> bool {
    let from = script.city.feed.len();
    run(script, line);
    let city = &script.city;
    let mut notices = city.feed[from..].iter().flat_map(|(_, it)| planned(city, it).unwrap());
    notices.any(|notice| notice.kind == NoticeKind::CourierOffer)
}

#[test]
fn courier_who_keeps_missing_an_offer_is_notified_three_times() {
    let mut script = accepted();
    for (minute, expected) in [(10, true), (12, true), (14, true), (16, false)] {
        assert_eq!(notifies(&mut script, &format!("12:{minute} offer o1 to carl")), expected);
        run(&mut script, &format!("12:{} due -", minute + 1));
    }
    assert!(notifies(&mut script, "12:18 offer o1 to cora"), "her first offer");
    run(&mut script, "12:18 decline o1 by cora");
    assert!(notifies(&mut script, "12:21 offer o1 to cora"), "she has answered the last one");
}

#[test]
fn late_acceptance_causes_no_notification_of_an_offer() {
    let mut script = accepted();
    run(&mut script, "12:10 offer o1 to carl; 12:11 due -");
    assert!(!notifies(&mut script, "12:11 take o1 by carl"));
}

#[test]
fn refusal_after_a_rescue_is_free_if_the_second_courier_came_too_late() {
    for rescue in [REMAKE, "12:21 meet o1"] {
        for (at, expected) in [("12:52", Fault::Customer), ("12:53", Fault::Platform)] {
            let steps = format!(
                "{FAILS}; {rescue}; {SECOND}; {at} at_door o1 by cora; \
                12:55 fail o1 by cora refused; 12:55 direct o1 disposed by op"
            );
            assert_eq!(fault(&steps), Some(expected), "{steps}");
        }
    }
}

#[test]
fn claim_about_a_late_second_meal_goes_to_operators() {
    let steps =
        format!("{FAILS}; {REMAKE}; {SECOND}; 12:55 deliver o1 by cora; 13:00 claim o1 as c1 late");
    let told = run(&mut accepted(), &steps);
    assert!(told.contains("ClaimContested"), "{told}");
}

#[test]
fn kitchen_that_cancels_is_paid_only_for_food_that_nobody_fetches() {
    let remade = &*format!("{FAILS}; {REMAKE}");
    let comes = "12:46 offer o1 to cora; 12:46 take o1 by cora; 12:49 at_store o1 by cora";
    for before in [remade, "12:40 ready o1 by r1"] {
        for (last, expected) in [
            ("12:49", Fault::Restaurant),
            ("12:50", Fault::Platform),
            (&*format!("{comes}; 12:50"), Fault::Restaurant),
        ] {
            let steps = format!("{before}; {last} cancel o1 by r1");
            assert_eq!(fault(&steps), Some(expected), "{steps}");
        }
    }
}
