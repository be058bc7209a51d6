//! Payments: reports of the gateway in any order, several attempts, tips and disputes.

use crate::Level;
use crate::script::{Script, check};
use expect_test::expect;

const START: &str = "
    11:00 open    r1
    11:00 courier carl
";
/// Script lines that deliver an order.
const DELIVERED: &str = "
    12:00 accept  o1 by r1
    12:00 ready   o1 by r1
    12:00 offer   o1 to carl
    12:00 take    o1 by carl
    12:00 pick_up o1 by carl
    12:00 deliver o1 by carl
";

#[test]
fn payment_report_from_a_client_is_rejected() {
    check(expect![[r#"
        11:00  open   r1                              => yes
        12:00  place  o1 at r1 by alice: 1 ramen      => yes OrderPending o1 total=1598
        12:00  calls  o1 event e1 authorized by alice => no  Forbidden
        12:00  pay    o1 by alice                     => no  Forbidden
        12:00  accept o1 by r1                        => no  OrderUnknown
        12:01  pay    o1 declined                     => yes PaymentFailed o1
        12:02  calls  o1 event e1 authorized by r1    => no  Forbidden
        12:02  accept o1 by r1                        => no  OrderUnknown
        12:02  show   o1                              => Pending; Failed 0 of 1598; Waiting by nobody, fence 0
        12:10  due    -                               => yes OrderCancelled o1 reason=PaymentFailed fault=Customer
                                                         DeliveryCancelled o1
        12:10  accept o1 by r1                        => no  OrderMovedOn state=Cancelled
    "#]]);
}

/// The buyer who gets no portion must not be charged.
#[test]
fn last_portion_is_sold_once_while_a_buyer_confirms_their_card_payment() {
    check(expect![[r#"
        11:00    open   r1                         => yes
        11:00    stock  r1: ramen 1                => yes StockChanged ramen
        12:00    place  o1 at r1 by alice: 1 ramen => yes OrderPending o1 total=1598
        12:00    pay    o1 action                  => yes PaymentActionRequired o1
        12:01    place  o2 at r1 by bob: 1 ramen   => no  OutOfStock dishes=ramen options=
        12:10    due    -                          => yes OrderCancelled o1 reason=PaymentFailed fault=Customer
                                                      DeliveryCancelled o1
                                                      PaymentVoiding o1
        12:10:01 place  o3 at r1 by bob: 1 ramen   => yes OrderPending o3 total=1598
        12:10:02 calls  o1 event e1 authorized     => yes
        12:10:03 pay    o3                         => yes PaymentAuthorized o3
                                                      OrderPlaced o3 accept_by=12:15:03
        12:10:04 pay    o1                         => yes PaymentVoided o1
        12:10:05 show   o1                         => Cancelled; Voided 0 of 1598; Cancelled by nobody, fence 0
        12:10:05 show   o3                         => Placed; Authorized 1598 of 1598; Waiting by nobody, fence 0
    "#]]);
}

/// The late authorization of the first card is voided.
#[test]
fn only_one_of_several_payment_attempts_is_captured() {
    let mut script = Script::new();
    script.run(START);
    script.check(expect![[r#"
        12:00 place  o1 at r1 by alice: 1 ramen   => yes OrderPending o1 total=1598
        12:00 retry  o1 as p2                     => no  PaymentOpen
        12:00 pay    o1 action                    => yes PaymentActionRequired o1
        12:01 retry  o1 as p2                     => yes PaymentVoiding o1
                                                     PaymentOpened o1
        12:01 again                               => yes (unchanged)
        12:01 retry  o1 as p2 token tok_third     => no  IdReused
        12:01 pay    o1 of p2 declined            => yes PaymentFailed o1
        12:02 retry  o1 as p3 by bob              => no  OrderUnknown
        12:02 retry  o1 as p3                     => yes PaymentOpened o1
        12:02 pay    o1 of p3                     => yes PaymentAuthorized o1
                                                     OrderPlaced o1 accept_by=12:07:00
        12:02 retry  o1 as p4                     => no  OrderMovedOn state=Placed
        12:02 calls  o1 event e2 of p2 authorized => yes PaymentVoiding o1
        12:02 pay    o1 of p2                     => yes PaymentVoided o1
    "#]]);
    let rest = script.run(DELIVERED) + &script.run("12:30 pay o1\n12:31 ledger o1\n12:31 books -");
    expect![[r#"
        12:00:00 accept   o1   yes OrderAccepted o1 ready_at=12:17:00
                                   DeliveryOpened o1
        12:00:00 ready    o1   yes OrderReady o1
        12:00:00 offer    o1   yes DeliveryOffered o1 carl expires_at=12:02:30 fence=1
        12:00:00 take     o1   yes DeliveryAssigned o1 carl fence=1
        12:00:00 pick_up  o1   yes DeliveryPickedUp o1 carl
                                   OrderHandedOff o1
        12:00:00 deliver  o1   yes RideImpossible o1 carl distance_m=1200 took_ms=0
                                   DeliveryDelivered o1 carl
                                   OrderCompleted o1
                                   PaymentCapturing o1 amount=1598
        12:30:00 pay      o1   yes PaymentCaptured o1 amount=1598
        12:31:00 ledger   o1   OrderEnded: platform Commission -218, platform DeliveryFee -272, platform Fees -90, platform DeliveryBase +300, platform Distance +72, tax Tax -145, alice Dishes +1091, alice DeliveryFee +272, alice Fees +90, alice Tax +145, r1 Dishes -1091, r1 Commission +218, carl DeliveryBase -300, carl Distance -72
        12:31:00 ledger   o1   Captured: gateway Capture +1598, alice Capture -1598
        12:31:00 books    -    gateway +1598, platform -208, tax -145, r1 -873, carl -372
    "#]].assert_eq(&rest);
    let captured = script
        .city
        .ledger
        .values()
        .filter(|entry| entry.what == crate::ledger::LedgerKind::Captured);
    assert_eq!(captured.count(), 1);
}

#[test]
fn gateway_reports_that_arrive_too_early_are_applied_later_and_duplicates_are_ignored() {
    let mut script = Script::new();
    script.run(START);
    script.check(expect![[r#"
        12:00 place  o1 at r1 by alice: 1 ramen         => yes OrderPending o1 total=1598
        12:00 calls  o1 event e2 captured               => yes
        12:00 again                                     => yes (unchanged)
        12:00 calls  o1 event e4 won d1                 => yes
        12:00 calls  o1 event e1 authorized             => yes PaymentAuthorized o1
                                                           OrderPlaced o1 accept_by=12:05:00
        12:00 again                                     => yes (unchanged)
        12:00 pay    o1                                 => no  WorkUnknown
        12:00 calls  o1 event e3 disputed d1 amount 700 => yes
    "#]]);
    let rest = script.run(DELIVERED) + &script.run("12:31 show o1\n12:31 ledger o1\n12:31 books -");
    expect![[r#"
        12:00:00 accept   o1   yes OrderAccepted o1 ready_at=12:15:00
                                   DeliveryOpened o1
        12:00:00 ready    o1   yes OrderReady o1
        12:00:00 offer    o1   yes DeliveryOffered o1 carl expires_at=12:00:30 fence=1
        12:00:00 take     o1   yes DeliveryAssigned o1 carl fence=1
        12:00:00 pick_up  o1   yes DeliveryPickedUp o1 carl
                                   OrderHandedOff o1
        12:00:00 deliver  o1   yes RideImpossible o1 carl distance_m=1200 took_ms=0
                                   DeliveryDelivered o1 carl
                                   OrderCompleted o1
                                   PaymentCapturing o1 amount=1598
                                   PaymentCaptured o1 amount=1598
                                   PaymentDisputed o1 amount=700
                                   DisputeClosed o1 won=true
        12:31:00 show     o1   Completed; Captured 1598 of 1598; Delivered by carl, fence 1
        12:31:00 ledger   o1   OrderEnded: platform Commission -218, platform DeliveryFee -272, platform Fees -90, platform DeliveryBase +300, platform Distance +72, tax Tax -145, alice Dishes +1091, alice DeliveryFee +272, alice Fees +90, alice Tax +145, r1 Dishes -1091, r1 Commission +218, carl DeliveryBase -300, carl Distance -72
        12:31:00 ledger   o1   Captured: gateway Capture +1598, alice Capture -1598
        12:31:00 ledger   o1   DisputeOpened: gateway Dispute -700, disputed Dispute +700
        12:31:00 ledger   o1   DisputeWon: gateway Dispute +700, disputed Dispute -700
        12:31:00 books    -    gateway +1598, platform -208, tax -145, r1 -873, carl -372
    "#]].assert_eq(&rest);
    assert!(script.city.works.is_empty());
}

#[test]
fn payment_with_bank_confirmation_waits_for_the_customer() {
    check(expect![[r#"
        11:00    open   r1                         => yes
        12:00    place  o1 at r1 by alice: 1 ramen => yes OrderPending o1 total=1598
        12:00    place  o2 at r1 by alice: 1 ramen => yes OrderPending o2 total=1598
        12:00    place  o3 at r1 by alice: 1 ramen => yes OrderPending o3 total=1598
        12:00:05 pay    o1 action                  => yes PaymentActionRequired o1
        12:00:05 pay    o2 action                  => yes PaymentActionRequired o2
        12:00:05 pay    o3 action                  => yes PaymentActionRequired o3
        12:00:06 calls  o1 event e1 action         => yes
        12:02    pay    o1                         => yes PaymentAuthorized o1
                                                      OrderPlaced o1 accept_by=12:07:00
        12:02    pay    o2 declined                => yes PaymentFailed o2
        12:02    show   o2                         => Pending; Failed 0 of 1598; Waiting by nobody, fence 0
        12:10    due    -                          => yes OrderAlerted o1 step=Push
                                                      yes OrderAlerted o1 step=Sms
                                                      yes OrderAlerted o1 step=Call
                                                      yes OrderAlerted o1 step=Operators
                                                      yes OrderExpired o1
                                                      DeliveryCancelled o1
                                                      PaymentVoiding o1
                                                      yes OrderCancelled o2 reason=PaymentFailed fault=Customer
                                                      DeliveryCancelled o2
                                                      yes OrderCancelled o3 reason=PaymentFailed fault=Customer
                                                      DeliveryCancelled o3
                                                      PaymentVoiding o3
        12:10    pay    o3                         => yes PaymentVoided o3
        12:11    calls  o3 event e9 authorized     => yes PaymentVoiding o3
        12:11    pay    o3                         => yes PaymentVoided o3
    "#]]);
}

#[test]
fn authorization_below_the_total_is_voided() {
    check(expect![[r#"
        11:00 open   r1                         => yes
        12:00 place  o1 at r1 by alice: 1 ramen => yes OrderPending o1 total=1598
        12:00 pay    o1 amount 1597             => yes PaymentVoiding o1
        12:00 show   o1                         => Pending; Voiding 0 of 1598; Waiting by nobody, fence 0
        12:01 retry  o1 as p2                   => yes PaymentOpened o1
        12:01 pay    o1                         => yes PaymentAuthorized o1
                                                   OrderPlaced o1 accept_by=12:06:00
        12:01 show   o1                         => Placed; Authorized 1598 of 1598; Waiting by nobody, fence 0
    "#]]);
}

#[test]
fn failed_capture_becomes_a_debt() {
    let mut script = Script::new();
    script.run(START);
    script.run("12:00 place o1 at r1 by alice: 1 ramen\n12:00 pay o1");
    script.run(DELIVERED);
    script.check(expect![[r#"
        13:00 due    -                                => yes PaymentStuck o1 status=Capturing
        36:00 due    -                                => yes PaymentStuck o1 status=Capturing
        36:00 pay    o1 declined                      => yes PaymentFailed o1
                                                         DebtAdded alice o1 amount=1598
        36:00 books  -                                => platform -208, tax -145, alice +1598, r1 -873, carl -372
        36:01 place  o2 at r1 by alice cash: 1 ramen  => no  CashBarred debt=1598
        36:02 clear  alice debt 1598                  => yes DebtCleared alice amount=1598
        36:02 books  -                                => till +1598, platform -208, tax -145, r1 -873, carl -372
        36:03 calls  o1 event e1 captured amount 1598 => yes PaymentCaptured o1 amount=1598
                                                         RefundPending ref_0007pzy6ytkdx5stz75t7j20ef o1 amount=1598 fault=Platform
        36:03 books  -                                => gateway +1598, till +1598, platform -208, tax -145, alice -1598, r1 -873, carl -372
        36:04 pay    o1                               => yes RefundDone ref_0007pzy6ytkdx5stz75t7j20ef o1 amount=1598
        36:04 books  -                                => till +1598, platform -208, tax -145, r1 -873, carl -372
    "#]]);
}

#[test]
fn completed_order_can_be_tipped() {
    let mut script = Script::new();
    script.run(START);
    script.run("12:00 place o1 at r1 by alice cash: 1 ramen");
    let early = script.run("12:00 tip o1 as t0 amount 100");
    script.run(DELIVERED);
    let told = early
        + &script.run(
            "
            12:30 tip    o1 as t1 amount 200
            12:30 again
            12:30 tip    o1 as t1 amount 300
            12:30 tip    o1 as t2 amount 300 by bob
            12:30 tip    o1 as t2 amount 0
            12:30 tip    o1 as t2 amount 300 cash
            12:31 pay    o1 of t1
            12:31 pay    o1 of t1
            12:31 tip    o1 as t2 kitchen amount 150
            12:31 calls  o1 event e1 of t2 action
            12:32 calls  o1 event e2 of t2 authorized
            12:32 calls  o1 event e3 of t2 captured
            12:33 tip    o1 as t3
            12:33 calls  o1 event e4 of t3 action
            12:34 tip    o1 as t4
            12:34 tip    o1 as t5
            12:34 pay    o1 of t5 declined
            12:35 tip    o1 as t6
            12:44 due    -
            12:44 pay    o1 of t4
            12:45 books  -
            36:01 tip    o1 as t7
            ",
        );
    expect![[r#"
        12:00:00 tip      o1   no  OrderMovedOn state=Placed
        12:30:00 tip      o1   yes PaymentOpened o1
        12:30:00 again         yes (unchanged)
        12:30:00 tip      o1   no  IdReused
        12:30:00 tip      o1   no  OrderUnknown
        12:30:00 tip      o1   no  FieldInvalid /amount: a number from 1 to 100000000
        12:30:00 tip      o1   no  FieldInvalid /payment/method: card or wallet
        12:31:00 pay      o1   yes PaymentAuthorized o1
                                   PaymentCapturing o1 amount=200
        12:31:00 pay      o1   yes PaymentCaptured o1 amount=200
                                   CourierTipped o1 amount=200 carl
        12:31:00 tip      o1   yes PaymentOpened o1
        12:31:00 calls    o1   yes PaymentActionRequired o1
        12:32:00 calls    o1   yes PaymentAuthorized o1
                                   PaymentCapturing o1 amount=150
        12:32:00 calls    o1   yes PaymentCaptured o1 amount=150
                                   KitchenTipped o1 amount=150
        12:33:00 tip      o1   yes PaymentOpened o1
        12:33:00 calls    o1   yes PaymentActionRequired o1
        12:34:00 tip      o1   yes PaymentOpened o1
        12:34:00 tip      o1   yes PaymentOpened o1
        12:34:00 pay      o1   yes PaymentFailed o1
        12:35:00 tip      o1   no  FieldInvalid /tips: from 1 to 5 of them
        12:44:00 due      -    yes PaymentVoiding o1
        12:44:00 due      -    yes PaymentStuck o1 status=Authorizing
        12:44:00 pay      o1   yes PaymentVoiding o1
        12:45:00 books    -    gateway +350, platform -208, tax -145, r1 -1023, carl -572, cash of carl +1598
        36:01:00 tip      o1   no  FieldInvalid /tips: from 1 to 5 of them
    "#]].assert_eq(&told);
}

#[test]
fn disputes_and_returned_refunds_update_the_ledger() {
    let mut script = Script::new();
    script.run(START);
    script.run("12:00 place o1 at r1 by alice tip 100: 2 ramen, 1 tea\n12:00 pay o1");
    script.run(DELIVERED);
    script.run("12:30 pay o1");
    script.check(expect![[r#"
        13:00 refund o1 as ref1 amount 1000              => yes RefundPending ref1 o1 amount=1000 fault=Platform
        13:00 pay    o1                                  => yes RefundDone ref1 o1 amount=1000
        13:00 books  -                                   => gateway +2198, platform +428, tax -190, r1 -1964, carl -472
        13:01 calls  o1 event e1 unrefunded ref1         => yes RefundFailed ref1 o1
                                                            DifferenceFound gateway_ref="ref_00063f2vx7a1nnjtpfqv5j20b1" pay_00040gky52rdcj341ch3bc1ezh kind=Refused
        13:01 books  -                                   => gateway +3198, platform -481, tax -281, r1 -1964, carl -472
        13:02 calls  o1 event e2 refunded ref1           => yes
        13:03 calls  o1 event e3 disputed d1 amount 3198 => yes PaymentDisputed o1 amount=3198
        13:03 refund o1 as ref2 amount 100               => no  PaymentMovedOn status=Disputed
        13:03 calls  o1 event e4 disputed d2 amount 50   => yes
        13:03 books  -                                   => platform -481, tax -281, disputed +3198, r1 -1964, carl -472
        13:04 calls  o1 event e5 won d1                  => yes DisputeClosed o1 won=true
                                                            PaymentDisputed o1 amount=50
        13:05 calls  o1 event e6 lost d2                 => yes DisputeClosed o1 won=false
        13:05 calls  o1 event e7 won d2                  => yes
        13:05 books  -                                   => gateway +3148, platform -431, tax -281, r1 -1964, carl -472
        13:05 show   o1                                  => Completed; Lost 3198 of 3198; Delivered by carl, fence 1
    "#]]);
}

#[test]
fn records_of_old_gateway_webhook_calls_are_deleted() {
    check(expect![[r#"
        11:00   open   r1                         => yes
        12:00   place  o1 at r1 by alice: 1 ramen => yes OrderPending o1 total=1598
        12:00   calls  o1 event e1 declined       => yes PaymentFailed o1
        12:10   due    -                          => yes OrderCancelled o1 reason=PaymentFailed fault=Customer
                                                     DeliveryCancelled o1
        1452:00 due    -                          => yes
        1452:01 calls  o1 event e1 declined       => yes
    "#]]);
}

/// Technical payment failures say nothing about a card, so they are not counted as declines.
/// Feature level 1 counted them, and must keep doing so.
#[test]
fn only_declines_by_the_bank_count_in_the_fraud_history() {
    let cases = [
        (Level::TWO, "insufficient_funds", true),
        (Level::TWO, "fraudulent", true),
        (Level::TWO, "card_unusable", false),
        (Level::TWO, "amount_too_small", false),
        (Level::TWO, "canceled", false),
        (Level::ONE, "card_unusable", true),
    ];
    for (level, reason, counts) in cases {
        let mut script = Script::of_level(level);
        let told = script.run(&format!(
            "
            11:00 open  r1
            12:00 place o1 at r1 by alice: 1 ramen
            12:01 pay   o1 declined because {reason}
            12:02 place o2 at r1 by alice: 1 ramen
            "
        ));
        assert!(told.contains("PaymentFailed o1"), "{told}");
        let judged = script.line("12:03 judged o2");
        assert_eq!(judged.contains("declines_hour=1"), counts, "{level} {reason}: {judged}");
    }
}

#[test]
fn short_capture_leaves_a_debt_and_a_larger_refund_that_the_gateway_refuses_moves_nothing() {
    let mut script = Script::new();
    script.run(START);
    script.run("12:00 place o1 at r1 by alice: 1 ramen\n12:00 pay o1");
    script.run(DELIVERED);
    script.check(expect![[r#"
        13:00 refund o1 as ref1 amount 300 => yes RefundPending ref1 o1 amount=300 fault=Platform
        13:00 pay    o1 amount 1           => yes DifferenceFound gateway_ref="ch_1" pay_00040gky52rdcj341ch3bc1ezh kind=Captured
                                              PaymentCaptured o1 amount=1
                                              DebtAdded alice o1 amount=1597
        13:00 books  -                     => gateway +1, platform -208, tax -145, alice +1597, r1 -873, carl -372
        13:01 pay    o1 declined           => yes RefundFailed ref1 o1
                                              DifferenceFound gateway_ref="ref_00063f2vx7a1nnjtpfqv5j20b1" pay_00040gky52rdcj341ch3bc1ezh kind=Refused
        13:01 books  -                     => gateway +1, platform -208, tax -145, alice +1597, r1 -873, carl -372
    "#]]);
}
