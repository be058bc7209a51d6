//! Bans and their effects.

use crate::script::{Script, check};
use expect_test::expect;

#[test]
fn ban_requires_a_reason_and_a_repeated_ban_keeps_the_appeal() {
    check(expect![[r#"
        11:00:00  open   r1                                    => yes
        11:00:00  ban    alice for none                        => no  FieldInvalid /reason: from 1 to 2000 letters
        11:00:00  ban    phone device for none                 => no  FieldInvalid /reason: from 1 to 2000 letters
        11:00:00  ban    phone device for fraud                => yes MarkBanned subject=Device(dmk_00040r1race38n48c6gj7484cr) until=None
        11:00:01  appeal phone device note sorry               => yes
        11:00:02  ban    phone device for fraud until 12:00:00 => yes MarkBanned subject=Device(dmk_00040r1race38n48c6gj7484cr) until=12:00:00
        11:00:03  appeal phone device note sorry               => yes (unchanged)
        11:00:04  unban  phone device for none                 => no  FieldInvalid /reason: from 1 to 2000 letters
        11:00:04  ban    alice for fraud                       => yes AccountBanned alice until=None
                                                                  DecisionChanged Made
        11:00:04  unban  alice for none                        => no  FieldInvalid /reason: from 1 to 2000 letters
    "#]]);
}

/// If operators could be banned, one of them could lock out all the others.
#[test]
fn operators_cannot_be_banned() {
    check(expect![[r#"
        11:00:00  open  r1             => yes
        11:00:00  ban   op for mistake => no  OperatorNotBanned
        11:00:00  ban   alice for spam => yes AccountBanned alice until=None
                                          DecisionChanged Made
    "#]]);
}

#[test]
fn banned_restaurant_sells_nothing_and_its_open_orders_are_rejected() {
    check(expect![[r#"
        11:00:00  open    r1                                    => yes
        11:00:00  grant   mia at r1 manager                     => yes StaffGranted r1 mia
        11:00:00  courier carl                                  => yes
        11:00:00  place   o1 at r1 by alice cash: 1 ramen       => yes OrderPending o1 total=1598
                                                                   OrderPlaced o1 accept_by=11:05:00
        11:00:00  place   o2 at r1 by bob: 1 ramen              => yes OrderPending o2 total=1598
        11:00:00  place   o3 at r1 by carol cash: 1 ramen       => yes OrderPending o3 total=1598
                                                                   OrderPlaced o3 accept_by=11:05:00
        11:00:30  accept  o3 by r1 ready 11:20:00               => yes OrderAccepted o3 ready_at=11:20:00
                                                                   DeliveryOpened o3
        11:01:00  ban     r1 restaurant by alice                => no  Forbidden
        11:01:00  ban     r9 restaurant                         => no  RestaurantUnknown
        11:01:00  ban     r1 restaurant for dirt until 12:00:00 => yes RestaurantBanned r1 until=12:00:00
                                                                   DecisionChanged Made
        11:01:00  again                                         => yes (unchanged)
        11:01:00  accept  o1 by r1 ready 11:20:00               => no  Banned
        11:01:00  due                                           => yes OrderAlerted o1 step=Push
                                                                   yes OrderCancelled o2 reason=RestaurantClosed fault=Restaurant
                                                                   DeliveryCancelled o2
                                                                   yes OrderRejected o1 reason=Other
                                                                   DeliveryCancelled o1
        11:01:00  show    o1                                    => Rejected; None 0 of 1598; Cancelled by nobody, fence 0
        11:01:00  show    o2                                    => Cancelled; Authorizing 0 of 1598; Cancelled by nobody, fence 0
        11:01:00  show    o3                                    => Accepted; CashDue 1598 of 1598; Unassigned by nobody, fence 0
        11:01:10  capacity r1 by mia orders 5                   => no  Forbidden
        11:01:10  place   o4 at r1 by alice cash: 1 ramen       => no  NotDeliverable
        11:01:10  ready   o3 by r1                              => yes OrderReady o3
        11:02:00  appeal  r1 restaurant by alice note clean     => no  Forbidden
        11:02:00  appeal  r1 restaurant note clean              => yes
        11:02:00  again                                         => yes (unchanged)
        12:00:00  due                                           => yes CourierMissing o3
                                                                   yes OrderCancelled o3 reason=NoCourier fault=Platform
                                                                   DeliveryCancelled o3
                                                                   yes RestaurantUnbanned r1
        12:00:00  appeal  r1 restaurant note late               => no  BanUnknown
        12:00:01  place   o5 at r1 by alice cash: 1 ramen       => yes OrderPending o5 total=1598
                                                                   OrderPlaced o5 accept_by=12:05:01
        12:00:01  unban   r1 restaurant                         => yes (unchanged)
        12:00:01  ban     r1 restaurant for dirt                => yes RestaurantBanned r1 until=None
                                                                   DecisionChanged Made
        12:00:02  unban   r1 restaurant                         => yes RestaurantUnbanned r1
    "#]]);
}

#[test]
fn banned_courier_cannot_deliver_but_can_order() {
    check(expect![[r#"
        11:00:00  open    r1                              => yes
        11:00:00  courier carl                            => yes
        11:00:00  place   o1 at r1 by alice cash: 1 ramen => yes OrderPending o1 total=1598
                                                             OrderPlaced o1 accept_by=11:05:00
        11:00:00  accept  o1 by r1 ready 11:10:00         => yes OrderAccepted o1 ready_at=11:10:00
                                                             DeliveryOpened o1
        11:00:00  offer   o1 to carl                      => yes DeliveryOffered o1 carl expires_at=11:00:30 fence=1
        11:00:01  take    o1 by carl                      => yes DeliveryAssigned o1 carl fence=1
        11:00:02  place   o2 at r1 by bob cash: 1 ramen   => yes OrderPending o2 total=1598
                                                             OrderPlaced o2 accept_by=11:05:02
        11:00:02  accept  o2 by r1 ready 11:10:00         => yes OrderAccepted o2 ready_at=11:10:00
                                                             DeliveryOpened o2
        11:05:00  ready   o1 by r1                        => yes OrderReady o1 carl
        11:06:00  at_store o1 by carl                     => yes CourierAtStore o1 carl
        11:06:00  pick_up o1 by carl                      => yes DeliveryPickedUp o1 carl
                                                             OrderHandedOff o1
        11:06:01  offer   o2 to carl                      => yes DeliveryOffered o2 carl expires_at=11:06:31 fence=1
        11:06:02  ban     carl courier for speeding       => yes CourierBanned carl until=None
                                                             DeliveryStranded o1 carl
                                                             OfferWithdrawn o2 carl
                                                             CourierWentOffline carl
                                                             DecisionChanged Made
        11:06:02  again                                   => yes (unchanged)
        11:06:03  at_door o1 by carl                      => no  Forbidden
        11:06:03  take    o2 by carl                      => no  Forbidden
        11:06:03  online  carl                            => no  Banned
        11:06:04  show    o1                              => HandedOff; CashDue 1598 of 1598; PickedUp by carl, fence 1
        11:06:04  show    o2                              => Accepted; CashDue 1598 of 1598; Unassigned by nobody, fence 1
        11:06:04  place   o3 at r1 by carl cash: 1 ramen  => yes OrderPending o3 total=1598
                                                             OrderPlaced o3 accept_by=11:11:04
        11:07:00  unban   carl courier                    => yes CourierUnbanned carl
        11:07:00  online  carl                            => yes CourierWentOnline carl
    "#]]);
}

#[test]
fn order_with_a_banned_device_or_card_is_rejected() {
    check(expect![[r#"
        11:00:00  open    r1                                         => yes
        11:00:00  ban     phone device for fraud until 12:00:00      => yes MarkBanned subject=Device(dmk_00040r1race38n48c6gj7484cr) until=12:00:00
        11:00:00  ban     visa card for fraud                        => yes MarkBanned subject=Card(cmk_00061kzp70gx4bant6g5rw2xxk) until=None
        11:00:00  place   o1 at r1 by alice device phone: 1 ramen    => no  OrderDeclined
        11:00:00  place   o2 at r1 by bob device other card visa: 1 ramen => no  OrderDeclined
        11:00:00  place   o3 at r1 by bob device other card amex: 1 ramen => yes OrderPending o3 total=1598
        12:00:00  due                                                => yes OrderCancelled o3 reason=PaymentFailed fault=Customer
                                                                        DeliveryCancelled o3
                                                                        yes MarkUnbanned subject=Device(dmk_00040r1race38n48c6gj7484cr)
        12:00:00  place   o1 at r1 by alice device phone: 1 ramen    => yes OrderPending o1 total=1598
        12:00:00  unban   visa card                                  => yes MarkUnbanned subject=Card(cmk_00061kzp70gx4bant6g5rw2xxk)
        12:00:00  again                                              => yes (unchanged)
        12:00:00  place   o4 at r1 by bob device other card visa: 1 ramen => yes OrderPending o4 total=1598
    "#]]);
}

#[test]
fn ban_cancels_open_orders_only_if_requested() {
    check(expect![[r#"
        11:00:00  open    r1                              => yes
        11:00:00  place   o1 at r1 by alice cash: 1 ramen => yes OrderPending o1 total=1598
                                                             OrderPlaced o1 accept_by=11:05:00
        11:00:00  accept  o1 by r1 ready 11:20:00         => yes OrderAccepted o1 ready_at=11:20:00
                                                             DeliveryOpened o1
        11:00:00  place   o2 at r1 by bob cash: 1 ramen   => yes OrderPending o2 total=1598
                                                             OrderPlaced o2 accept_by=11:05:00
        11:00:00  accept  o2 by r1 ready 11:20:00         => yes OrderAccepted o2 ready_at=11:20:00
                                                             DeliveryOpened o2
        11:00:00  place   o3 at r1 by bob: 1 ramen        => yes OrderPending o3 total=1598
        11:01:00  ban     alice for spam                  => yes AccountBanned alice until=None
                                                             DecisionChanged Made
        11:01:00  ban     bob for spam cancel_open        => yes AccountBanned bob until=None
                                                             DecisionChanged Made
        11:01:00  due                                     => yes OrderCancelled o2 reason=Operator fault=Customer
                                                             DeliveryCancelled o2
                                                             yes OrderCancelled o3 reason=Operator fault=Customer
                                                             DeliveryCancelled o3
        11:01:00  show    o1                              => Accepted; CashDue 1598 of 1598; Unassigned by nobody, fence 0
        11:01:00  show    o2                              => Cancelled; None 0 of 1598; Cancelled by nobody, fence 0
        11:01:00  show    o3                              => Cancelled; Authorizing 0 of 1598; Cancelled by nobody, fence 0
    "#]]);
}

#[test]
fn ratings_of_a_banned_person_count_again_after_the_ban() {
    let mut script = Script::new();
    script.run(
        "
        11:00:00  open    r1
        11:00:00  place   o1 at r1 by alice pickup cash: 1 ramen
        11:00:00  accept  o1 by r1 ready 11:10:00
        11:10:00  ready   o1 by r1
        11:11:00  hand_over o1 by r1 pin 123456
        11:12:00  rate    o1 by alice stars 1
        ",
    );
    let restaurant_id = script.restaurant_id("r1");
    let mut sums = |lines: &str| {
        script.run(lines);
        let restaurant = &script.city.restaurants[&restaurant_id];
        (restaurant.rating_sum, restaurant.rating_count)
    };
    assert_eq!(sums(""), (1, 1));
    assert_eq!(sums("12:00:00 ban alice for spam"), (1, 1), "in the entries behind it");
    assert_eq!(sums("12:00:00 due"), (0, 0));
    assert_eq!(sums("12:00:00 due"), (0, 0));
    assert_eq!(sums("12:01:00 unban alice\n12:01:00 due"), (1, 1));
    assert_eq!(sums("12:02:00 ban alice for spam\n12:02:00 unban alice\n12:02:00 due"), (1, 1));
    assert_eq!(sums("12:03:00 ban alice for spam\n12:03:00 due"), (0, 0));
    // The rating changes before the end of the ban has been applied to it.
    assert_eq!(sums("12:04:00 unban alice\n12:04:00 rate o1 by alice stars 5"), (5, 1));
    assert_eq!(sums("12:04:00 due"), (5, 1));
}

#[test]
fn every_command_of_a_banned_person_is_rejected() {
    let mut script = Script::new();
    script.run(
        "
        11:00:00  open    r1
        11:00:00  courier carl
        11:00:00  login   alice session s1 token t1
        11:00:00  place   o1 at r1 by alice cash: 1 ramen
        11:00:00  ban     alice for spam
        11:00:00  ban     carl for spam
        ",
    );
    for line in [
        "11:00:01 place  o2 at r1 by alice cash: 1 ramen",
        "11:00:01 quote  q1 at r1 by alice: 1 ramen",
        "11:00:01 cancel o1 by alice",
        "11:00:01 rate   o1 by alice stars 5",
        "11:00:01 login  alice session s2 token t2",
        "11:00:01 rotate s1 from t1 to t2",
        "11:00:01 online carl by carl",
    ] {
        let told = script.run(line);
        assert!(told.contains(" no  Banned"), "{told}");
    }
}
