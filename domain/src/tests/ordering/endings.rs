//! All ways in which an order can end, and what happens to the payment.

use crate::script::check;
use expect_test::expect;

#[test]
fn payment_of_a_rejected_order_is_voided() {
    check(expect![[r#"
        11:00:00  open    r1                         => yes
        12:00:00  place   o1 at r1 by alice: 1 ramen => yes OrderPending o1 total=1598
        12:00:01  accept  o1 by r1                   => no  OrderUnknown
        12:00:01  pay     o1                         => yes PaymentAuthorized o1
                                                        OrderPlaced o1 accept_by=12:05:01
        12:02:00  reject  o1 by r1                   => yes OrderRejected o1 reason=Busy
                                                        DeliveryCancelled o1
                                                        PaymentVoiding o1
        12:02:00  show    o1                         => Rejected; Voiding 0 of 1598; Cancelled by nobody, fence 0
        12:02:01  pay     o1                         => yes PaymentVoided o1
        12:02:01  show    o1                         => Rejected; Voided 0 of 1598; Cancelled by nobody, fence 0
        99:00:00  due     -
    "#]]);
}

#[test]
fn restaurant_is_paused_after_three_unanswered_orders() {
    check(expect![[r#"
        11:00:00  open    r1                              => yes
        12:00:00  place   o1 at r1 by alice: 1 ramen      => yes OrderPending o1 total=1598
        12:00:00  pay     o1                              => yes PaymentAuthorized o1
                                                             OrderPlaced o1 accept_by=12:05:00
        12:00:00  place   o2 at r1 by alice cash: 1 ramen => yes OrderPending o2 total=1598
                                                             OrderPlaced o2 accept_by=12:05:00
        12:00:00  place   o3 at r1 by alice cash: 2 ramen => yes OrderPending o3 total=2798
                                                             OrderPlaced o3 accept_by=12:05:00
        12:04:59  due     -                               => yes OrderAlerted o2 step=Push
                                                             yes OrderAlerted o3 step=Push
                                                             yes OrderAlerted o1 step=Push
                                                             yes OrderAlerted o2 step=Sms
                                                             yes OrderAlerted o3 step=Sms
                                                             yes OrderAlerted o1 step=Sms
                                                             yes OrderAlerted o2 step=Call
                                                             yes OrderAlerted o3 step=Call
                                                             yes OrderAlerted o1 step=Call
                                                             yes OrderAlerted o2 step=Operators
                                                             yes OrderAlerted o3 step=Operators
                                                             yes OrderAlerted o1 step=Operators
        12:05:00  due     -                               => yes OrderExpired o2
                                                             DeliveryCancelled o2
                                                             yes OrderExpired o3
                                                             DeliveryCancelled o3
                                                             yes OrderExpired o1
                                                             DeliveryCancelled o1
                                                             PaymentVoiding o1
                                                             AvailabilityChanged r1 mode=Paused until=12:35:00
        12:05:00  show    o1                              => Expired; Voiding 0 of 1598; Cancelled by nobody, fence 0
        12:05:00  show    o2                              => Expired; None 0 of 1598; Cancelled by nobody, fence 0
        12:05:01  accept  o1 by r1                        => no  OrderMovedOn state=Expired
        12:10:00  place   o4 at r1 by alice cash: 1 ramen => no  RestaurantPaused until=12:35:00
        12:35:00  place   o4 at r1 by alice cash: 1 ramen => yes OrderPending o4 total=1598
                                                             OrderPlaced o4 accept_by=12:40:00
    "#]]);
}

#[test]
fn answered_order_resets_the_count_of_unanswered_ones() {
    check(expect![[r#"
        11:00:00  open    r1                              => yes
        12:00:00  place   o1 at r1 by alice cash: 1 ramen => yes OrderPending o1 total=1598
                                                             OrderPlaced o1 accept_by=12:05:00
        12:00:00  place   o2 at r1 by alice cash: 1 ramen => yes OrderPending o2 total=1598
                                                             OrderPlaced o2 accept_by=12:05:00
        12:05:00  due     -                               => yes OrderAlerted o2 step=Push
                                                             yes OrderAlerted o1 step=Push
                                                             yes OrderAlerted o2 step=Sms
                                                             yes OrderAlerted o1 step=Sms
                                                             yes OrderAlerted o2 step=Call
                                                             yes OrderAlerted o1 step=Call
                                                             yes OrderAlerted o2 step=Operators
                                                             yes OrderAlerted o1 step=Operators
                                                             yes OrderExpired o2
                                                             DeliveryCancelled o2
                                                             yes OrderExpired o1
                                                             DeliveryCancelled o1
        12:06:00  place   o3 at r1 by alice cash: 1 ramen => yes OrderPending o3 total=1598
                                                             OrderPlaced o3 accept_by=12:11:00
        12:06:00  accept  o3 by r1                        => yes OrderAccepted o3 ready_at=12:21:00
                                                             DeliveryOpened o3
        12:07:00  place   o4 at r1 by alice cash: 1 ramen => yes OrderPending o4 total=1598
                                                             OrderPlaced o4 accept_by=12:12:00
        12:12:00  due     -                               => yes OrderAlerted o4 step=Push
                                                             yes OrderAlerted o4 step=Sms
                                                             yes OrderAlerted o4 step=Call
                                                             yes OrderAlerted o4 step=Operators
                                                             yes OrderExpired o4
                                                             DeliveryCancelled o4
        12:12:00  place   o5 at r1 by alice cash: 1 ramen => yes OrderPending o5 total=1598
                                                             OrderPlaced o5 accept_by=12:17:00
    "#]]);
}

#[test]
fn accepting_an_order_twice_changes_nothing_and_accepting_too_late_is_rejected() {
    check(expect![[r#"
        11:00:00  open    r1                              => yes
        11:00:00  open    r9                              => yes
        12:00:00  place   o1 at r1 by alice cash: 2 ramen => yes OrderPending o1 total=2798
                                                             OrderPlaced o1 accept_by=12:05:00
        12:02:00  accept  o1 by r1 ready 12:02:30         => no  FieldInvalid /ready_at: a moment from 1 to 180 minutes ahead
        12:02:00  accept  o1 by r1 ready 16:02:30         => no  FieldInvalid /ready_at: a moment from 1 to 180 minutes ahead
        12:02:00  accept  o1 by r9 ready 12:20:00         => no  OrderUnknown
        12:02:00  accept  o1 at r1 by r9 ready 12:20:00   => no  Forbidden
        12:02:00  accept  o1 by r1 ready 12:20:00         => yes OrderAccepted o1 ready_at=12:20:00
                                                             DeliveryOpened o1
        12:02:05  accept  o1 by r1 ready 12:20:00         => yes (unchanged)
        12:02:05  accept  o1 by r1 ready 12:21:00         => no  OrderMovedOn state=Accepted
        12:03:00  place   o2 at r1 by alice cash: 2 ramen => yes OrderPending o2 total=2798
                                                             OrderPlaced o2 accept_by=12:08:00
        12:08:01  accept  o2 by r1                        => no  TooLate
    "#]]);
}

#[test]
fn unpaid_order_is_cancelled_at_its_deadline() {
    check(expect![[r#"
        11:00:00  open    r1                         => yes
        12:00:00  place   o1 at r1 by alice: 1 ramen => yes OrderPending o1 total=1598
        12:00:00  place   o2 at r1 by alice: 1 ramen => yes OrderPending o2 total=1598
        12:00:05  pay     o1 declined                => yes PaymentFailed o1
        12:00:05  show    o1                         => Pending; Failed 0 of 1598; Waiting by nobody, fence 0
        12:09:59  due     -
        12:10:00  due     -                          => yes OrderCancelled o2 reason=PaymentFailed fault=Customer
                                                        DeliveryCancelled o2
                                                        yes OrderCancelled o1 reason=PaymentFailed fault=Customer
                                                        DeliveryCancelled o1
        12:10:00  show    o2                         => Cancelled; Authorizing 0 of 1598; Cancelled by nobody, fence 0
        12:11:00  pay     o2                         => yes PaymentVoiding o2
        12:11:01  pay     o2                         => yes PaymentVoided o2
        12:11:01  show    o2                         => Cancelled; Voided 0 of 1598; Cancelled by nobody, fence 0
        12:12:00  place   o3 at r1 by alice: 1 ramen => yes OrderPending o3 total=1598
        12:12:00  cancel  o3 by alice                => yes OrderCancelled o3 reason=CustomerChangedMind fault=Customer
                                                        DeliveryCancelled o3
        12:12:01  pay     o3 declined                => yes PaymentFailed o3
        12:12:01  show    o3                         => Cancelled; Failed 0 of 1598; Cancelled by nobody, fence 0
        99:00:00  due     -
    "#]]);
}

#[test]
fn cancellation_cost_depends_on_how_far_the_order_has_progressed() {
    check(expect![[r#"
        11:00:00  open    r1                                 => yes
        11:00:00  courier carl                               => yes
        12:00:00  place   o1 at r1 by alice tip 100: 1 ramen => yes OrderPending o1 total=1698
        12:00:00  pay     o1                                 => yes PaymentAuthorized o1
                                                                OrderPlaced o1 accept_by=12:05:00
        12:00:00  cancel  o1 by alice                        => yes OrderCancelled o1 reason=CustomerChangedMind fault=Customer
                                                                DeliveryCancelled o1
                                                                PaymentVoiding o1
        12:00:00  show    o1                                 => Cancelled; Voiding 0 of 1698; Cancelled by nobody, fence 0
        12:00:00  place   o2 at r1 by alice tip 100: 1 ramen => yes OrderPending o2 total=1698
        12:00:00  pay     o2                                 => yes PaymentAuthorized o2
                                                                OrderPlaced o2 accept_by=12:05:00
        12:00:00  accept  o2 by r1                           => yes OrderAccepted o2 ready_at=12:15:00
                                                                DeliveryOpened o2
        12:00:00  cancel  o2 by alice                        => yes OrderCancelled o2 reason=CustomerChangedMind fault=Customer
                                                                DeliveryCancelled o2
                                                                PaymentVoiding o2
        12:00:00  show    o2                                 => Cancelled; Voiding 0 of 1698; Cancelled by nobody, fence 0
        12:00:00  place   o3 at r1 by alice tip 100: 1 ramen => yes OrderPending o3 total=1698
        12:00:00  pay     o3                                 => yes PaymentAuthorized o3
                                                                OrderPlaced o3 accept_by=12:05:00
        12:00:00  accept  o3 by r1                           => yes OrderAccepted o3 ready_at=12:15:00
                                                                DeliveryOpened o3
        12:00:00  start   o3 by r1                           => yes OrderStarted o3
        12:00:00  offer   o3 to carl                         => yes DeliveryOffered o3 carl expires_at=12:00:30 fence=1
        12:00:00  take    o3 by carl                         => yes DeliveryAssigned o3 carl fence=1
        12:00:00  cancel  o3 by alice                        => yes OrderCancelled o3 reason=CustomerChangedMind fault=Customer
                                                                DeliveryUnassigned o3 carl
                                                                DeliveryCancelled o3
                                                                PaymentCapturing o3 amount=1200
        12:00:00  show    o3                                 => Cancelled; Capturing 1200 of 1698; Cancelled by nobody, fence 1
        12:00:00  pay     o3                                 => yes PaymentCaptured o3 amount=1200
        12:00:00  show    o3                                 => Cancelled; Captured 1200 of 1698; Cancelled by nobody, fence 1
        12:00:00  place   o4 at r1 by alice tip 100: 1 ramen => yes OrderPending o4 total=1698
        12:00:00  pay     o4                                 => yes PaymentAuthorized o4
                                                                OrderPlaced o4 accept_by=12:05:00
        12:00:00  cancel  o4 by r1 out_of_stock              => no  OrderMovedOn state=Placed
        12:00:00  accept  o4 by r1                           => yes OrderAccepted o4 ready_at=12:15:00
                                                                DeliveryOpened o4
        12:00:00  ready   o4 by r1                           => yes OrderReady o4
        12:00:00  offer   o4 to carl                         => yes DeliveryOffered o4 carl expires_at=12:00:30 fence=1
        12:00:00  cancel  o4 by r1 out_of_stock              => yes OrderCancelled o4 reason=OutOfStock fault=Restaurant
                                                                OfferWithdrawn o4 carl
                                                                DeliveryCancelled o4
                                                                PaymentVoiding o4
        12:00:00  show    o4                                 => Cancelled; Voiding 0 of 1698; Cancelled by nobody, fence 1
        12:00:00  place   o5 at r1 by alice cash: 1 ramen    => yes OrderPending o5 total=1598
                                                                OrderPlaced o5 accept_by=12:05:00
        12:00:00  cancel  o5 by bob                          => no  OrderUnknown
        12:00:00  cancel  o5 by alice operator               => no  FieldInvalid /reason: a reason for customers
        12:00:00  cancel  o5 by op operator                  => yes OrderCancelled o5 reason=Operator fault=Platform
                                                                DeliveryCancelled o5
        12:00:00  show    o5                                 => Cancelled; None 0 of 1598; Cancelled by nobody, fence 0
    "#]]);
}

#[test]
fn order_without_a_courier_is_cancelled() {
    check(expect![[r#"
        11:00:00  open    r1                         => yes
        11:00:00  courier carl                       => yes
        12:00:00  place   o1 at r1 by alice: 1 ramen => yes OrderPending o1 total=1598
        12:00:00  pay     o1                         => yes PaymentAuthorized o1
                                                        OrderPlaced o1 accept_by=12:05:00
        12:00:00  accept  o1 by r1 ready 12:20:00    => yes OrderAccepted o1 ready_at=12:20:00
                                                        DeliveryOpened o1
        12:10:00  offer   o1 to carl                 => yes DeliveryOffered o1 carl expires_at=12:10:30 fence=1
        12:10:30  due     -                          => yes OfferExpired o1 carl
        12:10:31  offer   o1 to carl                 => no  NotOfferable
        12:20:00  delay   o1 by r1 ready 12:30:00    => yes OrderDelayed o1 ready_at=12:30:00
        12:34:00  ready   o1 by r1                   => yes OrderReady o1
        13:18:59  due     -                          => yes CourierMissing o1
        13:19:00  due     -                          => yes OrderCancelled o1 reason=NoCourier fault=Platform
                                                        DeliveryCancelled o1
                                                        PaymentVoiding o1
        13:19:00  show    o1                         => Cancelled; Voiding 0 of 1598; Cancelled by nobody, fence 1
    "#]]);
}

#[test]
fn undelivered_order_ends_when_its_food_is_returned() {
    check(expect![[r#"
        11:00:00  open    r1                                 => yes
        11:00:00  courier carl                               => yes
        12:00:00  place   o1 at r1 by alice tip 100: 1 ramen => yes OrderPending o1 total=1698
        12:00:00  pay     o1                                 => yes PaymentAuthorized o1
                                                                OrderPlaced o1 accept_by=12:05:00
        12:00:00  accept  o1 by r1                           => yes OrderAccepted o1 ready_at=12:15:00
                                                                DeliveryOpened o1
        12:00:00  ready   o1 by r1                           => yes OrderReady o1
        12:00:00  offer   o1 to carl                         => yes DeliveryOffered o1 carl expires_at=12:00:30 fence=1
        12:00:00  take    o1 by carl                         => yes DeliveryAssigned o1 carl fence=1
        12:00:00  pick_up o1 by carl                         => yes DeliveryPickedUp o1 carl
                                                                OrderHandedOff o1
        12:00:00  fail    o1 by carl absent                  => no  FieldInvalid /reason: absent: only after 8 minutes at the door and 2 attempts to reach the customer
        12:10:00  at_door o1 by carl                         => yes CourierAtDoor o1 carl
        12:11:00  contact o1 by carl event c1                => yes CustomerContacted o1 carl
        12:11:00  again   -                                  => yes (unchanged)
        12:17:59  fail    o1 by carl absent                  => no  FieldInvalid /reason: absent: only after 8 minutes at the door and 2 attempts to reach the customer
        12:18:00  fail    o1 by carl absent                  => no  FieldInvalid /reason: absent: only after 8 minutes at the door and 2 attempts to reach the customer
        12:18:00  contact o1 by carl event c2                => yes CustomerContacted o1 carl
        12:18:00  fail    o1 by carl absent                  => yes DeliveryFailed o1 carl reason=CustomerAbsent
        12:18:00  cancel  o1 by alice                        => no  OrderMovedOn state=HandedOff
        12:18:00  cancel  o1 by op operator                  => no  OrderMovedOn state=HandedOff
        12:18:00  returned o1 by carl                        => no  OutOfOrder state=Failed
        12:20:00  return  o1 by carl                         => yes DeliveryReturning o1 carl
        12:30:00  returned o1 by carl                        => no  ProofMissing needed=Code
        12:30:00  returned o1 by carl code 4321              => yes DeliveryReturned o1 carl
                                                                OrderNoShow o1
                                                                PaymentCapturing o1 amount=1598
        12:30:00  show    o1                                 => NoShow; Capturing 1598 of 1698; Returned by carl, fence 1
        12:40:00  place   o2 at r1 by alice tip 100: 1 ramen => yes OrderPending o2 total=1698
        12:40:00  pay     o2                                 => yes PaymentAuthorized o2
                                                                OrderPlaced o2 accept_by=12:45:00
        12:40:00  accept  o2 by r1                           => yes OrderAccepted o2 ready_at=12:55:00
                                                                DeliveryOpened o2
        12:40:00  ready   o2 by r1                           => yes OrderReady o2
        12:40:00  offer   o2 to carl                         => yes DeliveryOffered o2 carl expires_at=12:40:30 fence=1
        12:40:00  take    o2 by carl                         => yes DeliveryAssigned o2 carl fence=1
        12:40:00  pick_up o2 by carl                         => yes DeliveryPickedUp o2 carl
                                                                OrderHandedOff o2
        12:50:00  fail    o2 by carl                         => yes DeliveryFailed o2 carl reason=Damaged
        12:50:00  return  o2 by carl                         => yes DeliveryReturning o2 carl
        12:50:00  returned o2 by carl code 4321              => yes DeliveryReturned o2 carl
                                                                OrderCancelled o2 reason=Undeliverable fault=Courier
                                                                PaymentVoiding o2
                                                                DecisionChanged Proposed
        12:50:00  show    o2                                 => Cancelled; Voiding 0 of 1698; Returned by carl, fence 1
        12:50:00  rate    o2 by alice stars 1                => no  NotRateable
        12:50:00  rate    o1 by alice stars 1                => yes OrderRated o1 stars=1
        12:50:00  rate    o1 by bob stars 1                  => no  OrderUnknown
    "#]]);
}

#[test]
fn cash_order_is_collected_at_delivery() {
    check(expect![[r#"
        11:00:00  open    r1 auto                         => yes
        11:00:00  courier carl                            => yes
        12:00:00  place   o1 at r1 by alice cash: 1 ramen => yes OrderPending o1 total=1598
                                                             OrderPlaced o1 accept_by=12:05:00
                                                             OrderAccepted o1 ready_at=12:15:00
                                                             DeliveryOpened o1
        12:00:00  ready   o1 by r1                        => yes OrderReady o1
        12:00:00  offer   o1 to carl                      => yes DeliveryOffered o1 carl expires_at=12:00:30 fence=1
        12:00:00  take    o1 by carl                      => yes DeliveryAssigned o1 carl fence=1
        12:00:00  pick_up o1 by carl                      => yes DeliveryPickedUp o1 carl
                                                             OrderHandedOff o1
        12:10:00  deliver o1 by carl                      => yes DeliveryDelivered o1 carl
                                                             OrderCompleted o1
                                                             CashCollected o1 carl
        12:10:00  show    o1                              => Completed; CashCollected 1598 of 1598; Delivered by carl, fence 1
        99:00:00  due     -
    "#]]);
}
