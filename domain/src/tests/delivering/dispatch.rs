//! Commands of planned dispatch: offers with versions, additions, withdrawals and exchanges.

use crate::ids::DeliveryId;
use crate::level::Level;
use crate::script::Script;
use expect_test::expect;

/// Creates a city with two couriers, three orders at `r1` and one at `r2`.
fn city(level: Level) -> Script {
    let mut script = Script::of_level(level);
    script.run(
        "11:00:00 open r1 auto
         11:00:00 open r2 auto
         11:00:00 courier carl
         11:00:00 courier cora
         12:00:00 place o1 at r1 by alice cash: 1 ramen
         12:00:00 place o2 at r1 by bob cash: 1 ramen
         12:00:00 place o3 at r1 by cleo cash: 1 ramen
         12:00:00 place o4 at r2 by dan cash: 1 ramen",
    );
    script
}

#[test]
fn dispatcher_offer_with_an_outdated_fencing_token_or_courier_version_is_rejected() {
    city(Level::TWO).check(expect![[r#"
        12:00:00  plan    o1 to carl by op   => no  Forbidden
        12:00:00  plan    o1 to carl stale   => no  NotOfferable
        12:00:00  plan    o1 to carl fence 1 => no  NotOfferable
        12:00:00  plan    o1 to carl         => yes DeliveryOffered o1 carl expires_at=12:00:30 fence=1
        12:00:00  again                      => yes (unchanged)
        12:00:00  plan    o1 to cora         => no  NotOfferable
        12:00:00  plan    o2 to carl         => no  NotOfferable
        12:00:01  recall  o1 to cora         => no  OfferClosed
        12:00:01  recall  o1 to carl stale   => no  OfferClosed
        12:00:01  recall  o1 to carl         => yes OfferWithdrawn o1 carl
        12:00:01  again                      => yes (unchanged)
        12:00:02  take    o1 by carl         => no  OfferClosed
        12:00:02  plan    o1 to carl         => yes DeliveryOffered o1 carl expires_at=12:00:32 fence=2
        12:00:03  decline o1 by carl         => yes OfferDeclined o1 carl
        12:00:03  plan    o1 to carl         => no  NotOfferable
        12:00:03  plan    o1 to cora         => yes DeliveryOffered o1 cora expires_at=12:00:33 fence=3
        12:00:04  take    o1 by cora         => yes DeliveryAssigned o1 cora fence=3
        12:00:05  recall  o1 to cora         => no  OfferClosed
    "#]]);
}

#[test]
fn delivery_is_added_without_offer_only_if_courier_opted_in_has_room_and_same_restaurant() {
    city(Level::TWO).check(expect![[r#"
        12:00:00  plan    o1 to carl       => yes DeliveryOffered o1 carl expires_at=12:00:30 fence=1
        12:00:01  take    o1 by carl       => yes DeliveryAssigned o1 carl fence=1
        12:00:02  join    o2 to carl       => no  NotOfferable
        12:00:02  auto    carl on by cora  => no  Forbidden
        12:00:02  auto    carl on by carl  => yes
        12:00:02  again                    => yes (unchanged)
        12:00:02  auto    cora on by cora  => yes
        12:00:03  join    o2 to cora       => no  NotOfferable
        12:00:03  join    o4 to carl       => no  NotOfferable
        12:00:03  join    o2 to carl stale => no  NotOfferable
        12:00:03  join    o2 to carl       => yes DeliveryOffered o2 carl expires_at=12:00:33 fence=1
                                              DeliveryAssigned o2 carl fence=1
        12:00:03  again                    => yes (unchanged)
        12:00:04  join    o3 to carl       => no  NotOfferable
        12:00:05  drop    o2 by carl       => yes DeliveryUnassigned o2 carl
        12:00:06  join    o2 to carl       => no  NotOfferable
        12:00:07  ready   o1 by r1         => yes OrderReady o1 carl
        12:00:08  pick_up o1 by carl       => yes DeliveryPickedUp o1 carl
                                              OrderHandedOff o1
        12:00:09  join    o3 to carl       => no  NotOfferable
    "#]]);
}

#[test]
fn swap_exchanges_deliveries_of_two_couriers_and_rejects_their_old_fencing_tokens() {
    let mut script = city(Level::TWO);
    script.run(
        "12:00:00 plan o1 to carl
         12:00:00 take o1 by carl
         12:00:00 plan o2 to cora
         12:00:00 take o2 by cora
         12:00:00 plan o4 to cora
         12:00:00 take o4 by cora
         12:00:00 auto carl on by carl
         12:01:00 at_store o1 by carl
         12:01:00 ready o2 by r1",
    );
    script.check(expect![[r#"
        12:02:00  swap    o1 to carl and o2 with cora       => no  NotOfferable
        12:02:00  auto    cora on by cora                   => yes
        12:02:00  swap    o1 to carl and o4 with cora       => no  NotOfferable
        12:02:00  swap    o1 to cora and o2 with carl       => no  NotOfferable
        12:02:00  swap    o1 to carl and o1 with carl       => no  NotOfferable
        12:02:00  swap    o1 to carl and o2 with cora stale => no  NotOfferable
        12:02:00  swap    o1 to carl and o2 with cora       => yes DeliveryUnassigned o1 carl
                                                               DeliveryUnassigned o2 cora
                                                               DeliveryOffered o1 cora expires_at=12:02:30 fence=2
                                                               DeliveryAssigned o1 cora fence=2
                                                               DeliveryOffered o2 carl expires_at=12:02:30 fence=2
                                                               DeliveryAssigned o2 carl fence=2
                                                               CourierAtStore o2 carl
        12:02:00  again                                     => yes (unchanged)
        12:02:01  pick_up o2 by cora fence 1                => no  NotYours
        12:02:01  pick_up o2 by carl fence 2                => yes DeliveryPickedUp o2 carl
                                                               OrderHandedOff o2
        12:02:02  swap    o1 to cora and o2 with carl       => no  NotOfferable
    "#]]);
    for (courier, orders) in [("carl", &["o2"][..]), ("cora", &["o1", "o4"])] {
        let carried = orders.iter().map(|order| DeliveryId::of(script.order_id(order))).collect();
        let id = script.courier_id(courier);
        assert_eq!(script.city.couriers[&id].carrying, carried, "{courier}");
    }
    // Fails if a deadline with an old fence was left behind.
    let fired = script.run("12:28:00 due -");
    assert!(fired.contains("DeliveryUnassigned o1 cora") && !fired.contains(" no "), "{fired}");
}

#[test]
fn counting_of_offer_answers_and_planned_dispatch_require_feature_level_two() {
    for (level, counted) in [(Level::ONE, (0, 0)), (Level::TWO, (1, 2))] {
        let mut script = city(level);
        script.run(
            "12:00:00 offer o1 to carl
             12:00:01 decline o1 by carl
             12:00:02 offer o2 to carl
             12:00:32 due -
             12:00:33 offer o3 to carl
             12:00:34 take o3 by carl",
        );
        let id = script.courier_id("carl");
        let answers = script.city.couriers[&id].answers;
        assert_eq!((answers.accepted, answers.missed), counted);
        let planned = script.run("12:00:35 plan o1 to cora");
        assert_eq!(planned.contains("AboveLevel"), level == Level::ONE, "{planned}");
    }
}
