//! Alerts for orders that a kitchen ignores.

use crate::script::{Script, check};
use expect_test::expect;

#[test]
fn unanswered_order_triggers_each_alert_step_once() {
    check(expect![[r#"
        11:00:00  open    r1                              => yes
        12:00:00  place   o1 at r1 by alice cash: 1 ramen => yes OrderPending o1 total=1598
                                                             OrderPlaced o1 accept_by=12:05:00
        12:00:44  due     -
        12:00:45  due     -                               => yes OrderAlerted o1 step=Push
        12:00:45  due     -
        12:01:30  due     -                               => yes OrderAlerted o1 step=Sms
        12:02:30  due     -                               => yes OrderAlerted o1 step=Call
        12:02:59  due     -
        12:03:00  due     -                               => yes OrderAlerted o1 step=Operators
        12:04:59  due     -
        12:05:00  due     -                               => yes OrderExpired o1
                                                             DeliveryCancelled o1
        36:00:00  due     -
    "#]]);
}

#[test]
fn answered_or_cancelled_order_triggers_no_more_alerts() {
    let mut script = Script::new();
    script.check(expect![[r#"
        11:00:00  open    r1                              => yes
        12:00:00  place   o1 at r1 by alice cash: 1 ramen => yes OrderPending o1 total=1598
                                                             OrderPlaced o1 accept_by=12:05:00
        12:00:00  place   o2 at r1 by alice cash: 1 ramen => yes OrderPending o2 total=1598
                                                             OrderPlaced o2 accept_by=12:05:00
        12:00:00  place   o3 at r1 by alice cash: 1 ramen => yes OrderPending o3 total=1598
                                                             OrderPlaced o3 accept_by=12:05:00
        12:00:45  due     -                               => yes OrderAlerted o2 step=Push
                                                             yes OrderAlerted o3 step=Push
                                                             yes OrderAlerted o1 step=Push
        12:00:50  accept  o1 by r1                        => yes OrderAccepted o1 ready_at=12:15:50
                                                             DeliveryOpened o1
        12:00:50  reject  o2 by r1                        => yes OrderRejected o2 reason=Busy
                                                             DeliveryCancelled o2
        12:00:50  cancel  o3 by alice                     => yes OrderCancelled o3 reason=CustomerChangedMind fault=Customer
                                                             DeliveryCancelled o3
        12:10:00  due     -
    "#]]);
    assert!(script.city.orders.values().all(|order| order.alert.is_none()));
}

#[test]
fn order_that_the_kitchen_saw_but_did_not_answer_alerts_only_operators() {
    check(expect![[r#"
        11:00:00  open    r1                              => yes
        12:00:00  place   o1 at r1 by alice cash: 1 ramen => yes OrderPending o1 total=1598
                                                             OrderPlaced o1 accept_by=12:05:00
        12:00:45  due     -                               => yes OrderAlerted o1 step=Push
        12:00:50  seen    o1 by r1                        => yes OrderSeen o1
        12:02:59  due     -
        12:03:00  due     -                               => yes OrderAlerted o1 step=Operators
        12:03:01  seen    o1 by r1                        => yes (unchanged)
        12:04:00  accept  o1 by r1                        => yes OrderAccepted o1 ready_at=12:19:00
                                                             DeliveryOpened o1
        12:30:00  due     -
    "#]]);
}

#[test]
fn scheduled_order_alerts_the_kitchen_when_it_opens_and_when_cooking_is_due() {
    let mut script = Script::new();
    script.check(expect![[r#"
        09:00:00  open    r1 from 10:00 to 22:00                     => yes
        23:00:00  place   o1 at r1 by alice cash slot 43:00: 1 ramen => yes OrderPending o1 total=1598
                                                                        OrderPlaced o1 accept_by=34:30:00
        23:30:00  due     -
        34:00:44  due     -
        34:00:45  due     -                                          => yes OrderAlerted o1 step=Push
        34:01:00  seen    o1 by r1                                   => yes OrderSeen o1
        34:01:10  accept  o1 by r1                                   => yes OrderAccepted o1 ready_at=42:52:00
        42:37:00  due     -                                          => yes OrderKitchenDue o1
                                                                        DeliveryOpened o1
        42:37:45  due     -                                          => yes OrderAlerted o1 step=Push
        42:38:00  seen    o1 by r1                                   => yes OrderSeen o1
        42:50:00  due     -
    "#]]);
}

#[test]
fn kitchen_that_starts_a_scheduled_order_is_not_alerted_any_more() {
    let mut script = Script::new();
    script.check(expect![[r#"
        09:00:00  open    r1 auto from 10:00 to 22:00                => yes
        12:00:00  place   o1 at r1 by alice cash slot 18:00: 1 ramen => yes OrderPending o1 total=1598
                                                                        OrderPlaced o1 accept_by=12:30:00
                                                                        OrderAccepted o1 ready_at=17:52:00
        17:37:00  due     -                                          => yes OrderKitchenDue o1
                                                                        DeliveryOpened o1
        17:40:00  due     -                                          => yes OrderAlerted o1 step=Push
                                                                        yes OrderAlerted o1 step=Sms
                                                                        yes OrderAlerted o1 step=Call
                                                                        yes OrderAlerted o1 step=Operators
        17:40:01  start   o1 by r1                                   => yes OrderStarted o1
        17:50:00  due     -
    "#]]);
    assert!(script.city.orders.values().all(|order| order.unanswered_at.is_none()));
}
