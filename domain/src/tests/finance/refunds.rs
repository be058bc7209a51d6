//! Refunds, which must never happen twice.

use crate::script::check;
use expect_test::expect;

#[test]
fn repeated_refund_request_refunds_once() {
    check(expect![[r#"
        11:00:00  open    r1                                => yes
        11:00:00  courier carl                              => yes
        12:00:00  place   o1 at r1 by alice: 2 ramen, 1 tea => yes OrderPending o1 total=3098
        12:00:00  refund  o1 as ref1 amount 500             => no  PaymentMovedOn status=Authorizing
        12:00:01  pay     o1                                => yes PaymentAuthorized o1
                                                               OrderPlaced o1 accept_by=12:05:01
        12:00:02  accept  o1 by r1                          => yes OrderAccepted o1 ready_at=12:15:02
                                                               DeliveryOpened o1
        12:00:02  refund  o1 as ref1 amount 500             => no  PaymentMovedOn status=Authorized
        12:10:00  ready   o1 by r1                          => yes OrderReady o1
        12:10:00  offer   o1 to carl                        => yes DeliveryOffered o1 carl expires_at=12:10:30 fence=1
        12:10:00  take    o1 by carl                        => yes DeliveryAssigned o1 carl fence=1
        12:11:00  pick_up o1 by carl                        => yes DeliveryPickedUp o1 carl
                                                               OrderHandedOff o1
        12:20:00  deliver o1 by carl                        => yes DeliveryDelivered o1 carl
                                                               OrderCompleted o1
                                                               PaymentCapturing o1 amount=3098
        12:20:01  pay     o1                                => yes PaymentCaptured o1 amount=3098
        12:30:00  refund  o1 as ref1 by alice amount 500    => no  Forbidden
        12:30:00  refund  o1 as ref1 amount 500             => yes RefundPending ref1 o1 amount=500 fault=Platform
        12:30:00  again   -                                 => yes (unchanged)
        12:30:00  refund  o1 as ref1 amount 400             => no  IdReused
        12:30:00  bill    o1                                => 2 ramen 2400, 1 tea 300; total 3098 (revision 0); Captured 3098, back 500 + 0
                                                               pays 3098; kitchen paid; courier paid, call-out 0; fault None
        12:30:01  pay     o1                                => yes RefundDone ref1 o1 amount=500
        12:30:01  pay     o1                                => no  WorkUnknown
        12:30:01  again   -                                 => no  WorkUnknown
        12:31:00  refund  o1 as ref1 amount 500             => yes (unchanged)
        12:31:00  refund  o1 as ref2 amount 0               => no  FieldInvalid /amount: a number from 1 to 100000000
        12:31:00  refund  o1 as ref2 amount 2599            => no  OverCaptured left=2598
        12:31:00  refund  o1 as ref2 restaurant: 1 of 0     => yes RefundPending ref2 o1 amount=1200 fault=Restaurant
                                                               DecisionChanged Made
        12:31:00  refund  o1 as ref3: 3 of 0                => no  FieldInvalid /lines: lines of the receipt, in quantities that were not claimed before
        12:31:00  refund  o1 as ref3: 1 of 7                => no  FieldInvalid /lines: lines of the receipt, in quantities that were not claimed before
        12:31:00  refund  o1 as ref3 amount 1399            => no  OverCaptured left=1398
        12:31:01  pay     o1 declined                       => yes RefundFailed ref2 o1
                                                               DifferenceFound gateway_ref="ref_0006c5v7a5k8gffkh4gemp58f6" pay_00040gky52rdcj341ch3bc1ezh kind=Refused
        12:31:01  bill    o1                                => 2 ramen 2400, 1 tea 300; total 3098 (revision 0); Captured 3098, back 0 + 500
                                                               pays 3098; kitchen paid; courier paid, call-out 0; fault None
        12:32:00  refund  o1 as ref3 amount 1398            => yes RefundPending ref3 o1 amount=1398 fault=Platform
        12:32:00  refund  o1 as ref4 amount 1               => yes RefundPending ref4 o1 amount=1 fault=Platform
        12:32:00  show    o1                                => Completed; Captured 3098 of 3098; Delivered by carl, fence 1
    "#]]);
}

#[test]
fn refund_waits_for_the_capture() {
    check(expect![[r#"
        11:00:00  open    r1                         => yes
        11:00:00  courier carl                       => yes
        12:00:00  place   o1 at r1 by alice: 1 ramen => yes OrderPending o1 total=1598
        12:00:00  pay     o1                         => yes PaymentAuthorized o1
                                                        OrderPlaced o1 accept_by=12:05:00
        12:00:00  accept  o1 by r1                   => yes OrderAccepted o1 ready_at=12:15:00
                                                        DeliveryOpened o1
        12:00:00  ready   o1 by r1                   => yes OrderReady o1
        12:00:00  offer   o1 to carl                 => yes DeliveryOffered o1 carl expires_at=12:00:30 fence=1
        12:00:00  take    o1 by carl                 => yes DeliveryAssigned o1 carl fence=1
        12:00:00  pick_up o1 by carl                 => yes DeliveryPickedUp o1 carl
                                                        OrderHandedOff o1
        12:00:00  deliver o1 by carl                 => yes RideImpossible o1 carl distance_m=1200 took_ms=0
                                                        DeliveryDelivered o1 carl
                                                        OrderCompleted o1
                                                        PaymentCapturing o1 amount=1598
        12:01:00  refund  o1 as ref1 amount 100      => yes RefundPending ref1 o1 amount=100 fault=Platform
        12:01:00  refund  o1 as ref2 amount 200      => yes RefundPending ref2 o1 amount=200 fault=Platform
        12:02:00  pay     o1                         => yes PaymentCaptured o1 amount=1598
        12:02:00  pay     o1                         => yes RefundDone ref1 o1 amount=100
        12:02:00  pay     o1                         => yes RefundDone ref2 o1 amount=200
        12:02:00  pay     o1                         => no  WorkUnknown
        12:02:00  bill    o1                         => 1 ramen 1200; total 1598 (revision 0); Captured 1598, back 0 + 300
                                                        pays 1598; kitchen paid; courier paid, call-out 0; fault None
    "#]]);
}

#[test]
fn refund_fails_if_the_capture_fails() {
    check(expect![[r#"
        11:00:00  open    r1                         => yes
        11:00:00  courier carl                       => yes
        12:00:00  place   o1 at r1 by alice: 1 ramen => yes OrderPending o1 total=1598
        12:00:00  pay     o1                         => yes PaymentAuthorized o1
                                                        OrderPlaced o1 accept_by=12:05:00
        12:00:00  accept  o1 by r1                   => yes OrderAccepted o1 ready_at=12:15:00
                                                        DeliveryOpened o1
        12:00:00  start   o1 by r1                   => yes OrderStarted o1
        12:00:00  cancel  o1 by alice                => yes OrderCancelled o1 reason=CustomerChangedMind fault=Customer
                                                        DeliveryCancelled o1
                                                        PaymentCapturing o1 amount=1200
        12:01:00  refund  o1 as ref1 amount 100      => yes RefundPending ref1 o1 amount=100 fault=Platform
        12:02:00  pay     o1 declined                => yes RefundFailed ref1 o1
                                                        PaymentFailed o1
                                                        DebtAdded alice o1 amount=1200
        12:02:00  bill    o1                         => 1 ramen 1200; total 1598 (revision 0); Failed 0, back 0 + 0
                                                        pays 1200; kitchen paid; courier unpaid, call-out 0; fault Some(Customer)
        12:03:00  refund  o1 as ref2 amount 100      => no  PaymentMovedOn status=Failed
    "#]]);
}

#[test]
fn refund_of_a_cash_order_is_paid_by_hand() {
    check(expect![[r#"
        11:00:00  open    r1                              => yes
        11:00:00  courier carl                            => yes
        12:00:00  place   o1 at r1 by alice cash: 1 ramen => yes OrderPending o1 total=1598
                                                             OrderPlaced o1 accept_by=12:05:00
        12:00:00  accept  o1 by r1                        => yes OrderAccepted o1 ready_at=12:15:00
                                                             DeliveryOpened o1
        12:00:00  ready   o1 by r1                        => yes OrderReady o1
        12:00:00  offer   o1 to carl                      => yes DeliveryOffered o1 carl expires_at=12:00:30 fence=1
        12:00:00  take    o1 by carl                      => yes DeliveryAssigned o1 carl fence=1
        12:00:00  pick_up o1 by carl                      => yes DeliveryPickedUp o1 carl
                                                             OrderHandedOff o1
        12:00:00  deliver o1 by carl                      => yes RideImpossible o1 carl distance_m=1200 took_ms=0
                                                             DeliveryDelivered o1 carl
                                                             OrderCompleted o1
                                                             CashCollected o1 carl
        12:01:00  refund  o1 as ref1 courier amount 1000  => yes RefundByHand ref1 o1 amount=1000 fault=Courier
                                                             DecisionChanged Made
        12:01:00  again   -                               => yes (unchanged)
        12:01:00  refund  o1 as ref2 amount 599           => no  OverCaptured left=598
        12:01:00  bill    o1                              => 1 ramen 1200; total 1598 (revision 0); CashCollected 1598, back 0 + 1000
                                                             pays 1598; kitchen paid; courier paid, call-out 0; fault None
    "#]]);
}

/// An operator and a claim both try to refund the same order line.
#[test]
fn order_line_is_refunded_once() {
    check(expect![[r#"
        11:00:00  open      r1                                       => yes
        12:00:00  place     o1 at r1 by alice cash pickup: 2 ramen, 1 gyoza => yes OrderPending o1 total=3099
                                                                        OrderPlaced o1 accept_by=12:05:00
        12:01:00  accept    o1 by r1                                 => yes OrderAccepted o1 ready_at=12:16:00
        12:05:00  ready     o1 by r1                                 => yes OrderReady o1
        12:06:00  hand_over o1 by r1 pin 123456                      => yes OrderCompleted o1
        12:07:00  claim     o1 as c1 missing: 1 of 1                 => yes ClaimMade c1 o1
        12:08:00  refund    o1 as ref1: 2 of 0                       => yes RefundByHand ref1 o1 amount=2400 fault=Platform
        12:09:00  refund    o1 as ref2: 1 of 0                       => no  FieldInvalid /lines: lines of the receipt, in quantities that were not claimed before
        12:10:00  claim     o1 as c2 wrong: 1 of 0                   => no  FieldInvalid /lines: lines of the receipt, in quantities that were not claimed before
        12:11:00  refund    o1 as ref3: 1 of 1                       => yes RefundByHand ref3 o1 amount=600 fault=Platform
        12:12:00  concede   c1                                       => no  OverCaptured left=0
    "#]]);
}
