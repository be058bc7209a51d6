//! Commands that follow from positions: detected arrivals, trails and quarantines.

use crate::deadline::Due;
use crate::level::Level;
use crate::limits::TRAIL_KEPT_MS;
use crate::script::Script;
use crate::{Actor, Command};
use expect_test::expect;

/// Creates a city in which `carl` has accepted the order `o1`, whose food is ready.
fn city(level: Level) -> Script {
    let mut script = Script::of_level(level);
    script.run(
        "11:00:00 open r1 auto
         11:00:00 courier carl
         11:00:00 courier cora
         12:00:00 place o1 at r1 by alice cash: 1 ramen
         12:00:00 place o2 at r1 by bob cash: 1 ramen
         12:00:00 offer o1 to carl
         12:00:01 take o1 by carl
         12:00:02 ready o1 by r1",
    );
    script
}

/// Creates a city in which `carl` has delivered the order `o1`.
fn delivered() -> Script {
    let mut script = city(Level::TWO);
    script.run("12:05:00 pick_up o1 by carl\n12:15:00 deliver o1 by carl");
    script
}

#[test]
fn arrival_is_recorded_once_and_only_by_a_node_for_the_current_courier() {
    city(Level::TWO).check(expect![[r#"
        12:01:00  arrive  o1 of carl by carl => no  Forbidden
        12:01:00  arrive  o1 of cora         => no  NotYours
        12:01:00  arrive  o1 of carl fence 7 => no  NotYours
        12:01:00  arrive  o1 of carl door    => no  OutOfOrder state=Assigned
        12:01:00  arrive  o1 of carl         => yes CourierAtStore o1 carl
                                                ArrivalDetected o1 carl age_ms=40 accuracy_m=8
        12:01:00  again                      => yes (unchanged)
    "#]]);
}

#[test]
fn reports_of_a_courier_who_does_not_know_of_a_detected_arrival_are_accepted() {
    city(Level::TWO).check(expect![[r#"
        12:03:00  arrive   o1 of carl                => yes CourierAtStore o1 carl
                                                        ArrivalDetected o1 carl age_ms=40 accuracy_m=8
        12:03:01  take     o1 by carl                => yes (unchanged)
        12:03:02  at_store o1 by carl since 12:01:00 => yes
        12:03:02  again                              => yes (unchanged)
        12:03:03  pick_up  o1 by carl since 12:02:00 => yes DeliveryPickedUp o1 carl
                                                        OrderHandedOff o1
        12:15:00  arrive   o1 of carl door           => yes CourierAtDoor o1 carl
                                                        ArrivalDetected o1 carl age_ms=40 accuracy_m=8
        12:15:01  pick_up  o1 by carl                => yes (unchanged)
        12:15:02  deliver  o1 by carl since 12:14:00 => yes DeliveryDelivered o1 carl
                                                        OrderCompleted o1
                                                        CashCollected o1 carl
    "#]]);
}

#[test]
fn wait_for_an_absent_customer_begins_with_the_detected_arrival_at_the_door() {
    for button in ["", "12:20:00 at_door o1 by carl"] {
        let mut script = city(Level::TWO);
        script.run(
            "12:05:00 pick_up o1 by carl
             12:15:00 arrive o1 of carl door
             12:16:00 contact o1 by carl event a
             12:17:00 contact o1 by carl event b",
        );
        script.run(button);
        let early = script.line("12:22:59 fail o1 by carl absent");
        assert!(early.contains("no  FieldInvalid"), "{early}");
        let in_time = script.line("12:23:00 fail o1 by carl absent");
        assert!(in_time.contains("yes DeliveryFailed"), "{in_time}");
    }
}

#[test]
fn courier_in_quarantine_gets_no_offer_but_keeps_deliveries_and_can_start_a_shift() {
    city(Level::TWO).check(expect![[r#"
        12:01:00  quarantine carl by op   => no  Forbidden
        12:01:00  quarantine carl         => yes CourierQuarantined carl score=100
        12:01:00  again                   => yes (unchanged)
        12:01:01  offer      o2 to carl   => no  NotOfferable
        12:01:01  plan       o2 to carl   => no  NotOfferable
        12:01:02  at_store   o1 by carl   => yes CourierAtStore o1 carl
        12:01:03  offline    carl by carl => yes CourierWentOffline carl
        12:01:04  online     carl by carl => yes CourierWentOnline carl
        12:02:00  quarantine carl off     => yes QuarantineEnded carl
        12:02:01  offer      o2 to carl   => yes DeliveryOffered o2 carl expires_at=12:02:31 fence=1
    "#]]);
}

#[test]
fn trail_is_stored_once_for_an_ended_order_and_read_only_by_operators() {
    city(Level::TWO).check(expect![[r#"
        12:01:00  trail o1 of carl => no  NotDue
    "#]]);
    delivered().check(expect![[r#"
        12:16:00  trail     o1 of carl by op => no  Forbidden
        12:16:00  trail     o1 of cora       => no  NotYours
        12:16:00  trail     o1 of carl       => yes
        12:16:00  again                      => yes (unchanged)
        12:17:00  see_trail o1 by alice      => no  Forbidden
        12:17:00  see_trail o9               => no  OrderUnknown
        12:17:00  see_trail o1               => yes
    "#]]);
}

#[test]
fn trail_is_deleted_30_days_after_the_end_of_its_order_and_cannot_be_stored_again() {
    let mut script = delivered();
    let ended_at = script.city.at;
    script.line("12:16:00 trail o1 of carl");
    let mut deadlines = script.city.deadlines.iter().copied();
    let end = deadlines.find(|it| matches!(it.due, Due::TrailEnds(_))).unwrap();
    assert_eq!(end.due_at, ended_at.plus_ms(TRAIL_KEPT_MS));
    script.propose(end.due_at.plus_ms(-1), Actor::System, Command::FireDeadline(end));
    assert_eq!(script.city.trails.len(), 1);
    script.propose(end.due_at, Actor::System, Command::FireDeadline(end));
    assert!(script.line("12:16:00 again").contains("no  NotDue"));
    assert!(script.city.trails.is_empty() && !script.city.deadlines.contains(&end));
}

#[test]
fn trail_is_deleted_with_its_customer_and_not_stored_for_an_erased_courier() {
    let mut script = delivered();
    script.line("12:16:00 trail o1 of carl");
    assert_eq!(script.city.trails.len(), 1);
    script.line("12:17:00 erase alice by op for letter");
    assert!(script.line("12:18:00 trail o1 of carl").contains("no  AccountUnknown"));
    assert!(script.city.trails.is_empty());
    assert!(script.city.deadlines.iter().all(|it| !matches!(it.due, Due::TrailEnds(_))));

    let mut script = delivered();
    script.line("12:15:30 erase carl by op for letter");
    assert!(script.line("12:16:00 trail o1 of carl").contains("no  AccountUnknown"));
}

#[test]
fn commands_about_positions_are_rejected_at_feature_level_one() {
    let mut script = city(Level::ONE);
    for line in ["arrive o1 of carl", "trail o1 of carl", "see_trail o1", "quarantine carl"] {
        let answer = script.line(&format!("12:01:00 {line}"));
        assert!(answer.contains("no  AboveLevel"), "{answer}");
    }
}
