//! Claims, from their creation to the refund.

use crate::claim::ClaimState;
use crate::script::{Script, check};
use crate::{Actor, Command, Rejection, Verdict};
use expect_test::expect;

/// An order of two ramen and a tea, paid and delivered at 12:20.
const EATEN: &str = "
    11:00:00  open    r1
    11:00:00  courier carl
    11:00:00  grant   boss at r1 manager
    12:00:00  place   o1 at r1 by alice: 2 ramen, 1 tea
    12:00:00  pay     o1
    12:00:00  accept  o1 by r1
    12:00:00  ready   o1 by r1
    12:00:00  offer   o1 to carl
    12:00:00  take    o1 by carl
    12:00:00  pick_up o1 by carl
    12:20:00  deliver o1 by carl
    12:20:00  pay     o1
";

fn eaten(expected: expect_test::Expect) {
    let mut script = Script::new();
    script.run(EATEN);
    script.check(expected);
}

#[test]
fn accepted_claim_is_refunded_at_the_restaurants_cost() {
    eaten(expect![[r#"
        12:30:00  claim   o1 as c1 by bob missing: 1 of 0   => no  OrderUnknown
        12:30:00  claim   o1 as c1 missing                  => no  FieldInvalid /lines: from 1 to 100 of them
        12:30:00  claim   o1 as c1 missing: 0 of 0          => no  FieldInvalid /lines: at least one of each line
        12:30:00  claim   o1 as c1 missing: 3 of 0          => no  FieldInvalid /lines: lines of the receipt, in quantities that were not claimed before
        12:30:00  claim   o1 as c1 missing: 1 of 2          => no  FieldInvalid /lines: lines of the receipt, in quantities that were not claimed before
        12:30:00  claim   o1 as c1 missing photo p1: 1 of 0 => no  ImageUnknown
        12:30:00  photo   p1 by bob                         => yes ImagePut hash=f64551fcd6f07823cb87971cfb914464
        12:30:00  claim   o1 as c1 missing photo p1: 1 of 0 => no  ImageUnknown
        12:30:00  photo   p2 by alice                       => yes ImagePut hash=3946ca64ff78d93ca61090a437cbb6b3
        12:30:00  claim   o1 as c1 missing photo p2: 1 of 0 => yes ClaimMade c1 o1
        12:30:00  again   -                                 => yes (unchanged)
        12:30:00  claim   o1 as c1 missing: 2 of 0          => no  IdReused
        12:30:00  claim   o1 as c2 quality: 2 of 0          => no  FieldInvalid /lines: lines of the receipt, in quantities that were not claimed before
        12:31:00  concede c1 by r1                          => no  Forbidden
        12:31:00  concede c1 by boss                        => yes RefundPending of_c1 o1 amount=1200 fault=Restaurant
                                                               ClaimSettled c1 o1 amount=1200 fault=Restaurant
        12:31:00  again   -                                 => yes (unchanged)
        12:31:00  contest c1 by boss                        => no  ClaimClosed
        12:31:01  pay     o1                                => yes RefundDone of_c1 o1 amount=1200
        12:31:01  bill    o1                                => 2 ramen 2400, 1 tea 300; total 3098 (revision 0); Captured 3098, back 0 + 1200
                                                               pays 3098; kitchen paid; courier paid, call-out 0; fault None
        12:32:00  claim   o1 as c2 quality: 1 of 0, 1 of 1  => yes ClaimMade c2 o1
        12:33:00  concede c2 by boss text sorry             => yes RefundPending of_c2 o1 amount=1500 fault=Restaurant
                                                               ClaimSettled c2 o1 amount=1500 fault=Restaurant
        12:33:00  bill    o1                                => 2 ramen 2400, 1 tea 300; total 3098 (revision 0); Captured 3098, back 1500 + 1200
                                                               pays 3098; kitchen paid; courier paid, call-out 0; fault None
        12:33:00  claim   o1 as c3 never_came               => yes ClaimMade c3 o1
                                                               ClaimContested c3 o1
        12:34:00  settle  c3 as ref3 amount 1000            => no  OverCaptured left=398
        12:34:00  settle  c3 as ref3 amount 0               => yes ClaimRefused c3 o1
    "#]]);
}

#[test]
fn operator_decides_a_contested_claim() {
    eaten(expect![[r#"
        12:30:00  claim   o1 as c1 wrong: 1 of 1         => yes ClaimMade c1 o1
        12:31:00  contest c1 by boss text no             => yes ClaimContested c1 o1
        12:31:00  again   -                              => yes (unchanged)
        12:31:00  contest c1 by boss text never          => no  ClaimClosed
        12:31:00  concede c1 by boss                     => no  ClaimClosed
        12:32:00  settle  c1 by boss as ref1 amount 200  => no  Forbidden
        12:32:00  settle  c1 as ref1 courier amount 9999 => no  OverCaptured left=3098
        12:32:00  settle  c1 as ref1 courier amount 200  => yes RefundPending ref1 o1 amount=200 fault=Courier
                                                            ClaimSettled c1 o1 amount=200 fault=Courier
                                                            DecisionChanged Made
        12:32:00  again   -                              => yes (unchanged)
        12:32:00  settle  c1 as ref1 courier amount 100  => no  ClaimClosed
        12:32:00  contest c1 by boss text no             => no  ClaimClosed
        12:33:00  claim   o1 as c2 allergy: 1 of 0       => yes ClaimMade c2 o1
        12:33:00  settle  c2 as ref2 amount 0            => yes ClaimRefused c2 o1
        12:33:00  again   -                              => yes (unchanged)
        12:33:00  settle  c2 as ref2 amount 10           => no  ClaimClosed
        12:33:00  concede c2 by boss                     => no  ClaimClosed
        12:34:00  claim   o1 as c3 wrong: 1 of 0         => yes ClaimMade c3 o1
        12:34:00  settle  c3 as ref1 amount 10           => no  IdReused
        99:00:00  due     -                              => yes PaymentStuck o1 status=Captured
                                                            yes RefundPending of_c3 o1 amount=1200 fault=Restaurant
                                                            ClaimSettled c3 o1 amount=1200 fault=Restaurant
                                                            DecisionChanged Made
    "#]]);
}

#[test]
fn unanswered_small_claim_is_refunded() {
    eaten(expect![[r#"
        12:30:00  claim   o1 as c1 missing: 1 of 0         => yes ClaimMade c1 o1
        12:30:00  claim   o1 as c2 late                    => no  FieldInvalid /kind: late: from 20 minutes after the promised time on
        36:29:59  due     -
        36:30:00  due     -                                => yes RefundPending of_c1 o1 amount=1200 fault=Restaurant
                                                              ClaimSettled c1 o1 amount=1200 fault=Restaurant
                                                              DecisionChanged Made
        36:30:00  concede c1 by boss                       => yes (unchanged)
        36:30:00  bill    o1                               => 2 ramen 2400, 1 tea 300; total 3098 (revision 0); Captured 3098, back 1200 + 0
                                                              pays 3098; kitchen paid; courier paid, call-out 0; fault None
        36:31:00  claim   o1 as c3 quality: 2 of 0         => no  FieldInvalid /lines: lines of the receipt, in quantities that were not claimed before
        36:31:00  claim   o1 as c3 quality: 1 of 0, 1 of 1 => yes ClaimMade c3 o1
        60:00:00  due     -                                => yes PaymentStuck o1 status=Captured
        60:20:00  claim   o1 as c4 never_came              => yes ClaimMade c4 o1
                                                              ClaimContested c4 o1
        60:20:01  claim   o1 as c5 wrong: 1 of 0           => no  ClaimClosed
    "#]]);
}

#[test]
fn unanswered_large_claim_waits_for_an_operator() {
    eaten(expect![[r#"
        12:30:00  claim   o1 as c1 missing: 2 of 0          => yes ClaimMade c1 o1
        36:30:00  due     -                                 => yes ClaimContested c1 o1
        36:30:00  concede c1 by boss                        => no  ClaimClosed
        36:30:00  settle  c1 restaurant as ref1 amount 2400 => yes RefundPending ref1 o1 amount=2400 fault=Restaurant
                                                               ClaimSettled c1 o1 amount=2400 fault=Restaurant
                                                               DecisionChanged Made
    "#]]);
}

/// The kitchen has handed the food over, so it cannot know whether the food arrived. Operators
/// decide such a claim, however small its amount.
#[test]
fn claim_about_a_missing_delivery_goes_to_operators() {
    check(expect![[r#"
        11:00:00  open    r1                       => yes
        11:00:00  courier carl                     => yes
        12:00:00  place   o1 at r1 by alice: 1 tea => yes OrderPending o1 total=698
        12:00:01  pay     o1                       => yes PaymentAuthorized o1
                                                      OrderPlaced o1 accept_by=12:05:01
        12:00:02  accept  o1 by r1 ready 12:15:00  => yes OrderAccepted o1 ready_at=12:15:00
                                                      DeliveryOpened o1
        12:00:03  offer   o1 to carl               => yes DeliveryOffered o1 carl expires_at=12:00:33 fence=1
        12:00:04  take    o1 by carl               => yes DeliveryAssigned o1 carl fence=1
        12:15:00  ready   o1 by r1                 => yes OrderReady o1 carl
        12:15:00  pick_up o1 by carl               => yes DeliveryPickedUp o1 carl
                                                      OrderHandedOff o1
        12:30:00  deliver o1 by carl metres 20     => yes DeliveryDelivered o1 carl
                                                      OrderCompleted o1
                                                      PaymentCapturing o1 amount=698
        12:30:01  pay     o1                       => yes PaymentCaptured o1 amount=698
        12:40:00  claim   o1 as c1 never_came      => yes ClaimMade c1 o1
                                                      ClaimContested c1 o1
        36:40:01  due
        36:40:02  quality r1                       => no score of 1 orders: ; nothing done
        36:40:02  quality carl courier             => no score of 1 orders: ; nothing done
    "#]]);
}

/// The promised time ends at 12:33, so the order is late after 12:53.
#[test]
fn claim_about_a_late_order_is_charged_to_whoever_caused_the_delay() {
    let late = |ready: &str, delivered: &str, claim: &str| {
        let mut city = Script::new();
        city.run(
            "
            11:00 open    r1
            11:00 courier carl
            11:00 grant   boss at r1 manager
            12:00 place   o1 at r1 by alice: 2 ramen
            12:00 pay     o1
            12:00 accept  o1 by r1
            ",
        );
        city.run(&format!(
            "
            {ready} ready   o1 by r1
            {ready} offer   o1 to carl
            {ready} take    o1 by carl
            {ready} pick_up o1 by carl
            {delivered} deliver o1 by carl
            {delivered} pay     o1
            "
        ));
        city.run(claim)
    };
    let told = [
        late("12:15", "12:53:00", "12:54 claim o1 as c1 late"),
        late("12:15", "12:53:01", "12:54 claim o1 as c1 late"),
        late(
            "12:30",
            "13:00",
            "13:01 claim o1 as c1 late\n13:02 concede c1 by boss\n13:02 bill o1",
        ),
        late("12:30", "13:00", "13:01 claim o1 as c1 late: 1 of 0"),
        late("12:30", "13:00", "13:01 claim o1 as c1 late\n13:01 claim o1 as c2 late"),
    ];
    expect![[r#"
        12:54:00 claim    o1   no  FieldInvalid /kind: late: from 20 minutes after the promised time on
        12:54:00 claim    o1   yes ClaimMade c1 o1
                                   ClaimContested c1 o1
        13:01:00 claim    o1   yes ClaimMade c1 o1
        13:02:00 concede  c1   yes RefundPending of_c1 o1 amount=299 fault=Restaurant
                                   ClaimSettled c1 o1 amount=299 fault=Restaurant
        13:02:00 bill     o1   2 ramen 2400; total 2798 (revision 0); Captured 2798, back 299 + 0
                                   pays 2798; kitchen paid; courier paid, call-out 0; fault None
        13:01:00 claim    o1   no  FieldInvalid /lines: none: this is about the whole order
        13:01:00 claim    o1   yes ClaimMade c1 o1
        13:01:00 claim    o1   no  ClaimClosed
    "#]].assert_eq(&told.concat());
}

#[test]
fn claim_is_rejected_for_an_order_that_the_customer_was_not_charged_for() {
    check(expect![[r#"
        11:00:00  open    r1                              => yes
        11:00:00  courier carl                            => yes
        12:00:00  place   o1 at r1 by alice: 1 ramen      => yes OrderPending o1 total=1598
        12:00:00  claim   o1 as c1 missing: 1 of 0        => no  OrderMovedOn state=Pending
        12:00:00  cancel  o1 by alice                     => yes OrderCancelled o1 reason=CustomerChangedMind fault=Customer
                                                             DeliveryCancelled o1
        12:00:00  claim   o1 as c1 missing: 1 of 0        => no  ClaimClosed
        12:00:00  claim   o1 as c1 never_came             => no  ClaimClosed
        12:00:00  place   o2 at r1 by alice cash: 1 ramen => yes OrderPending o2 total=1598
                                                             OrderPlaced o2 accept_by=12:05:00
        12:00:00  accept  o2 by r1                        => yes OrderAccepted o2 ready_at=12:15:00
                                                             DeliveryOpened o2
        12:00:00  ready   o2 by r1                        => yes OrderReady o2
        12:00:00  offer   o2 to carl                      => yes DeliveryOffered o2 carl expires_at=12:00:30 fence=1
        12:00:00  take    o2 by carl                      => yes DeliveryAssigned o2 carl fence=1
        12:00:00  pick_up o2 by carl                      => yes DeliveryPickedUp o2 carl
                                                             OrderHandedOff o2
        12:00:00  fail    o2 by carl refused              => yes DeliveryFailed o2 carl reason=Refused
        12:00:00  return  o2 by carl                      => yes DeliveryReturning o2 carl
        12:00:00  returned o2 by carl code 4321           => yes DeliveryReturned o2 carl
                                                             OrderNoShow o2
                                                             DebtAdded alice o2 amount=1598
        12:00:00  bill    o2                              => 1 ramen 1200; total 1598 (revision 0); None 0, back 0 + 0
                                                             pays 1598; kitchen paid; courier paid, call-out 0; fault Some(Customer)
        12:01:00  claim   o2 as c2 missing: 1 of 0        => no  ClaimClosed
        12:01:00  claim   o2 as c2 never_came             => yes ClaimMade c2 o2
                                                             ClaimContested c2 o2
        12:01:00  settle  c2 as ref2 amount 100           => yes DebtCleared alice amount=100
                                                             RefundByHand ref2 o2 amount=100 fault=Platform
                                                             ClaimSettled c2 o2 amount=100 fault=Platform
    "#]]);
}

fn claim_in(state: ClaimState) -> Script {
    let way = match state {
        ClaimState::Open => "",
        ClaimState::Contested => "12:31 contest c1 by boss text no",
        ClaimState::Settled => "12:31 concede c1 by boss",
        ClaimState::Refused => "12:31 settle c1 by op amount 0",
    };
    let mut script = Script::new();
    script.run(EATEN);
    script.run("12:30 claim o1 as c1 missing: 1 of 1");
    script.run(way);
    assert_eq!(state_of(&mut script), state);
    script
}

fn state_of(script: &mut Script) -> ClaimState {
    let claim_id = script.claim_id("c1");
    script.city.claims[&claim_id].status.state()
}

/// A new claim state must be added to `claim_in`, which does not compile without it.
#[test]
fn every_claim_command_has_the_expected_effect_in_every_claim_state() {
    let lines = [
        ("concede", "concede c1 by boss"),
        ("contest", "contest c1 by boss text no"),
        ("settle", "settle c1 by op as ref9 amount 100"),
        ("refuse", "settle c1 by op as ref9 amount 0"),
        ("claim", "claim o1 as c1 missing: 1 of 1"),
    ];
    let mut table = format!("{:<10}", "");
    for (verb, _) in lines {
        table += &format!("{verb:<10}");
    }
    for state in ClaimState::ALL {
        let start = claim_in(state);
        table = format!("{}\n{:<10}", table.trim_end(), format!("{state:?}"));
        for (_, line) in lines {
            let mut script = start.clone();
            script.line(&format!("12:40 {line}"));
            let outcome = script.outcomes.last().unwrap();
            let cell = match &outcome.verdict {
                Verdict::Yes { changed: true, .. } => format!("{:?}", state_of(&mut script)),
                Verdict::Yes { changed: false, index } => {
                    assert!(*index < script.city.index && script.city.claims == start.city.claims);
                    "=".to_owned()
                }
                Verdict::No(why) => {
                    assert_eq!(*why, Rejection::ClaimClosed, "{line}");
                    String::new()
                }
            };
            table += &format!("{cell:<10}");
        }
    }
    let table = table.trim_end().to_owned() + "\n";
    expect![[r#"
                  concede   contest   settle    refuse    claim
        Open      Settled   Contested Settled   Refused   =
        Contested           =         Settled   Refused   =
        Settled   =                                       =
        Refused                                 =         =
    "#]]
    .assert_eq(&table);
}

#[test]
fn only_open_claims_have_a_deadline() {
    for state in ClaimState::ALL {
        let mut script = claim_in(state);
        let claim_id = script.claim_id("c1");
        let ours = |script: &Script| {
            let all = script.city.deadlines.iter().copied();
            all.filter(|it| it.due.subject() == claim_id.to_string()).collect::<Vec<_>>()
        };
        let waiting = ours(&script);
        assert_eq!(waiting.len(), usize::from(state == ClaimState::Open));
        for deadline in waiting {
            let fire = Command::FireDeadline(deadline);
            let first = script.propose(deadline.due_at, Actor::System, fire.clone());
            assert!(matches!(first.verdict, Verdict::Yes { changed: true, .. }), "{first:?}");
            let second = script.propose(deadline.due_at, Actor::System, fire);
            assert_eq!(second.verdict, Verdict::No(Rejection::NotDue));
            assert!(ours(&script).is_empty());
        }
    }
}

/// Pickup orders have no delivery fee that could be refunded.
#[test]
fn pickup_order_cannot_be_claimed_as_late() {
    check(expect![[r#"
        11:00:00  open    r1                                => yes
        12:00:00  place   o1 at r1 by alice pickup: 1 ramen => yes OrderPending o1 total=1299
        12:00:00  pay     o1                                => yes PaymentAuthorized o1
                                                               OrderPlaced o1 accept_by=12:05:00
        12:00:30  accept  o1 by r1                          => yes OrderAccepted o1 ready_at=12:15:30
        13:30:00  ready   o1 by r1                          => yes OrderReady o1
        13:31:00  hand_over o1 by r1 pin 123456             => yes OrderCompleted o1
                                                               PaymentCapturing o1 amount=1299
        13:31:00  bill    o1                                => 1 ramen 1200; total 1299 (revision 0); Capturing 1299, back 0 + 0
                                                               pays 1299; kitchen paid; courier unpaid, call-out 0; fault None
        13:32:00  claim   o1 as c1 late                     => no  FieldInvalid /kind: late refunds the delivery fee, and this order had none
        13:32:00  claim   o1 as c2 quality: 1 of 0          => yes ClaimMade c2 o1
    "#]]);
}

/// The customer paid for the dishes of a cancelled order. No food was handed over, so no item can
/// be claimed as missing.
#[test]
fn cancelled_order_cannot_be_claimed() {
    check(expect![[r#"
        11:00:00  open   r1                         => yes
        12:00:00  place  o1 at r1 by alice: 2 ramen => yes OrderPending o1 total=2798
        12:00:00  pay    o1                         => yes PaymentAuthorized o1
                                                       OrderPlaced o1 accept_by=12:05:00
        12:01:00  accept o1 by r1                   => yes OrderAccepted o1 ready_at=12:16:00
                                                       DeliveryOpened o1
        12:05:00  ready  o1 by r1                   => yes OrderReady o1
        12:06:00  cancel o1 by alice                => yes OrderCancelled o1 reason=CustomerChangedMind fault=Customer
                                                       DeliveryCancelled o1
                                                       PaymentCapturing o1 amount=2400
        12:07:00  pay    o1                         => yes PaymentCaptured o1 amount=2400
        12:08:00  claim  o1 as c1 missing: 1 of 0   => no  ClaimClosed
    "#]]);
}
