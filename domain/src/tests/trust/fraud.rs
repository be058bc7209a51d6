//! Orders that the fraud rules accept, hold or deny, and the decisions of operators.

use crate::deadline::{Deadline, Due};
use crate::fraud::TraceKey;
use crate::script::month::{AttackKind, Month};
use crate::script::{Script, check};
use expect_test::expect;

#[test]
fn suspicious_order_waits_for_a_review() {
    check(expect![[r#"
        11:00:00  open   r1                                          => yes
        11:00:00  rules  enforce by alice if 0: account_orders_hour 2 40 => no  Forbidden
        11:00:00  rules  enforce if 1: account_orders_hour 2 40      => no  VersionChanged version=0
        11:00:00  rules  enforce if 0: account_orders_hour 0 40      => no  FieldInvalid /rules/0/at_least: a number from 1 to 9223372036854775807
        11:00:00  rules  enforce if 0: account_orders_hour 2 40, account_orders_hour 4 40 => yes FraudRulesChanged version=1
        11:00:00  again                                              => yes (unchanged)
        11:00:01  place  o1 at r1 by alice cash: 1 ramen             => yes OrderPending o1 total=1598
                                                                        OrderPlaced o1 accept_by=11:05:01
        11:00:02  place  o2 at r1 by alice cash: 1 ramen             => yes OrderPending o2 total=1598
                                                                        FraudCaseOpened fcs_0004e4gt913xtb4fjh32f5g910
        11:00:02  again                                              => yes (unchanged)
        11:00:03  place  o3 at r1 by alice: 1 ramen                  => yes OrderPending o3 total=1598
                                                                        FraudCaseOpened fcs_0007s20j2cqnfrr43ya26af98r
        11:00:04  pay    o3                                          => yes PaymentAuthorized o3
        11:00:04  show   o3                                          => Pending; Authorized 1598 of 1598; Waiting by nobody, fence 0
        11:00:05  place  o4 at r1 by alice cash: 1 ramen             => no  OrderDeclined
        11:00:06  place  o5 at r1 by alice cash: 1 ramen             => no  OrderDeclined
        11:00:07  show   o2                                          => Pending; CashDue 1598 of 1598; Waiting by nobody, fence 0
        11:00:07  case   o1                                          => nothing
        11:00:07  case   o2                                          => Open, 40 points: account_orders_hour=2 for 40
        11:00:07  case   o4                                          => Denied, 80 points: account_orders_hour=4 for 40, account_orders_hour=4 for 40
        11:00:07  case   o5                                          => nothing
        11:01:00  decide o2 allow by alice                           => no  Forbidden
        11:01:00  decide o2 allow for friend                         => yes FraudCaseDecided fcs_0004e4gt913xtb4fjh32f5g910
                                                                        OrderPlaced o2 accept_by=11:06:00
        11:01:00  again                                              => yes (unchanged)
        11:01:00  decide o2 deny                                     => no  CaseClosed
        11:01:00  show   o2                                          => Placed; CashDue 1598 of 1598; Waiting by nobody, fence 0
        11:02:00  decide o3 deny for stranger                        => yes FraudCaseDecided fcs_0007s20j2cqnfrr43ya26af98r
                                                                        OrderCancelled o3 reason=Fraud fault=Customer
                                                                        DeliveryCancelled o3
                                                                        PaymentVoiding o3
                                                                        DecisionChanged Made
        11:02:00  show   o3                                          => Cancelled; Voiding 0 of 1598; Cancelled by nobody, fence 0
        11:03:00  decide o1 allow                                    => no  CaseUnknown
    "#]]);
}

#[test]
fn suspicious_order_reaches_the_kitchen_after_payment_and_review() {
    check(expect![[r#"
        11:00:00  open   r1                                     => yes
        11:00:00  rules  enforce if 0: account_orders_hour 1 40 => yes FraudRulesChanged version=1
        11:00:01  place  o1 at r1 by alice: 1 ramen             => yes OrderPending o1 total=1598
                                                                   FraudCaseOpened fcs_0004bbc8vycvkpdcb6x72a2z7t
        11:00:01  place  o2 at r1 by bob: 1 ramen               => yes OrderPending o2 total=1598
                                                                   FraudCaseOpened fcs_0004e4gt913xtb4fjh32f5g910
        11:00:01  place  o3 at r1 by carol: 1 ramen             => yes OrderPending o3 total=1598
                                                                   FraudCaseOpened fcs_0007s20j2cqnfrr43ya26af98r
        11:00:01  place  o4 at r1 by dave cash: 1 ramen         => yes OrderPending o4 total=1598
                                                                   FraudCaseOpened fcs_0006vvakch2mqagh5s1xb5ka4z
        11:00:02  pay    o1                                     => yes PaymentAuthorized o1
        11:00:02  accept o1 by r1 ready 11:20:00                => no  OrderUnknown
        11:01:00  decide o1 allow                               => yes FraudCaseDecided fcs_0004bbc8vycvkpdcb6x72a2z7t
                                                                   OrderPlaced o1 accept_by=11:06:00
        11:01:00  decide o2 allow                               => yes FraudCaseDecided fcs_0004e4gt913xtb4fjh32f5g910
        11:01:00  show   o2                                     => Pending; Authorizing 1598 of 1598; Waiting by nobody, fence 0
        11:01:01  pay    o2                                     => yes PaymentAuthorized o2
                                                                   OrderPlaced o2 accept_by=11:06:01
        11:01:02  cancel o4 by dave                             => yes FraudCaseDecided fcs_0006vvakch2mqagh5s1xb5ka4z
                                                                   OrderCancelled o4 reason=CustomerChangedMind fault=Customer
                                                                   DeliveryCancelled o4
        11:01:02  case   o4                                     => Moot, 40 points: account_orders_hour=1 for 40
        11:01:02  decide o4 allow                               => no  CaseClosed
        11:10:01  due                                           => yes OrderAlerted o1 step=Push
                                                                   yes OrderAlerted o2 step=Push
                                                                   yes OrderAlerted o1 step=Sms
                                                                   yes OrderAlerted o2 step=Sms
                                                                   yes OrderAlerted o1 step=Call
                                                                   yes OrderAlerted o2 step=Call
                                                                   yes OrderAlerted o1 step=Operators
                                                                   yes OrderAlerted o2 step=Operators
                                                                   yes OrderExpired o1
                                                                   DeliveryCancelled o1
                                                                   PaymentVoiding o1
                                                                   yes OrderExpired o2
                                                                   DeliveryCancelled o2
                                                                   PaymentVoiding o2
                                                                   yes FraudCaseDecided fcs_0007s20j2cqnfrr43ya26af98r
                                                                   OrderCancelled o3 reason=PaymentFailed fault=Customer
                                                                   DeliveryCancelled o3
        11:10:01  show   o3                                     => Cancelled; Authorizing 0 of 1598; Cancelled by nobody, fence 0
        11:10:01  case   o3                                     => Moot, 40 points: account_orders_hour=1 for 40
    "#]]);
}

#[test]
fn switching_to_cash_does_not_skip_the_fraud_review() {
    check(expect![[r#"
        11:00:00  open   r1                                     => yes
        11:00:00  rules  enforce if 0: account_orders_hour 1 40 => yes FraudRulesChanged version=1
        11:00:01  place  o1 at r1 by alice: 1 ramen             => yes OrderPending o1 total=1598
                                                                   FraudCaseOpened fcs_0004bbc8vycvkpdcb6x72a2z7t
        11:00:01  place  o2 at r1 by bob: 1 ramen               => yes OrderPending o2 total=1598
                                                                   FraudCaseOpened fcs_0004e4gt913xtb4fjh32f5g910
        11:00:02  pay    o1 declined                            => yes PaymentFailed o1
        11:00:02  pay    o2 declined                            => yes PaymentFailed o2
        11:00:03  retry  o1 as p2 by alice cash                 => yes PaymentOpened o1
        11:00:03  retry  o2 as p3 by bob cash                   => yes PaymentOpened o2
        11:00:04  show   o1                                     => Pending; CashDue 1598 of 1598; Waiting by nobody, fence 0
        11:00:05  accept o1 by r1 ready 11:20:00                => no  OrderUnknown
        11:01:00  decide o1 allow for friend                    => yes FraudCaseDecided fcs_0004bbc8vycvkpdcb6x72a2z7t
                                                                   OrderPlaced o1 accept_by=11:06:00
        11:01:01  accept o1 by r1 ready 11:20:00                => yes OrderAccepted o1 ready_at=11:20:00
                                                                   DeliveryOpened o1
        11:10:01  due                                           => yes FraudCaseDecided fcs_0004e4gt913xtb4fjh32f5g910
                                                                   OrderCancelled o2 reason=Fraud fault=Customer
                                                                   DeliveryCancelled o2
                                                                   DecisionChanged Made
        11:10:01  show   o2                                     => Cancelled; None 0 of 1598; Cancelled by nobody, fence 0
    "#]]);
}

#[test]
fn switching_to_cash_sends_no_order_to_a_banned_restaurant() {
    check(expect![[r#"
        11:00:00  open   r1                         => yes
        11:00:01  place  o1 at r1 by alice: 1 ramen => yes OrderPending o1 total=1598
        11:00:02  pay    o1 declined                => yes PaymentFailed o1
        11:00:03  ban    r1 restaurant for dirt     => yes RestaurantBanned r1 until=None
                                                       DecisionChanged Made
        11:00:04  retry  o1 as p2 by alice cash     => yes PaymentOpened o1
                                                       OrderCancelled o1 reason=RestaurantClosed fault=Restaurant
                                                       DeliveryCancelled o1
    "#]]);
}

#[test]
fn order_whose_fraud_review_times_out_is_released_if_the_rules_are_set_to_release() {
    check(expect![[r#"
        11:00:00  open   r1                                          => yes
        11:00:00  rules  enforce release if 0: account_orders_hour 1 40 => yes FraudRulesChanged version=1
        11:00:01  place  o1 at r1 by alice cash: 1 ramen             => yes OrderPending o1 total=1598
                                                                        FraudCaseOpened fcs_0004bbc8vycvkpdcb6x72a2z7t
        11:10:01  due                                                => yes FraudCaseDecided fcs_0004bbc8vycvkpdcb6x72a2z7t
                                                                        OrderPlaced o1 accept_by=11:15:01
        11:10:01  case   o1                                          => Allowed, 40 points: account_orders_hour=1 for 40
    "#]]);
}

#[test]
fn denied_orders_open_one_fraud_case_an_hour_and_allowing_it_permits_orders_for_a_day() {
    check(expect![[r#"
        11:00:00  open   r1                                    => yes
        11:00:00  rules  enforce if 0: account_orders_day 1 80 => yes FraudRulesChanged version=1
        11:00:01  place  o1 at r1 by alice cash: 1 ramen       => no  OrderDeclined
        11:00:02  again                                        => no  OrderDeclined
        11:00:03  place  o2 at r1 by alice cash: 1 ramen       => no  OrderDeclined
        11:00:04  case   o1                                    => Denied, 80 points: account_orders_day=1 for 80
        11:00:04  case   o2                                    => nothing
        12:00:02  place  o3 at r1 by alice cash: 1 ramen       => no  OrderDeclined
        12:00:03  case   o3                                    => Denied, 80 points: account_orders_day=1 for 80
        12:01:00  decide o1 allow for mistake                  => yes FraudCaseDecided fcs_0004bbc8vycvkpdcb6x72a2z7t
        12:02:00  place  o4 at r1 by alice cash: 1 ramen       => yes OrderPending o4 total=1598
                                                                  OrderPlaced o4 accept_by=12:07:00
        36:02:00  place  o5 at r1 by alice cash: 1 ramen       => no  OrderDeclined
    "#]]);
}

#[test]
fn fraud_rules_in_test_mode_accept_and_record_every_order() {
    check(expect![[r#"
        11:00:00  open   r1                                          => yes
        11:00:00  courier carl device phone                          => yes
        11:00:01  place  o1 at r1 by alice device phone card visa throwaway: 20 ramen => yes OrderPending o1 total=24398
        11:00:02  pay    o1 declined                                 => yes PaymentFailed o1
        11:00:03  place  o2 at r1 by bob device phone card visa: 1 ramen => yes OrderPending o2 total=1598
        11:00:04  ban    alice for fraud                             => yes AccountBanned alice until=None
                                                                        DecisionChanged Made
        11:00:05  place  o3 at r1 by carol device tablet card visa door 9: 1 ramen => yes OrderPending o3 total=1598
        11:00:06  unban  alice                                       => yes AccountUnbanned alice
        11:00:07  place  o4 at r1 by carol device tablet card visa door 9: 1 ramen => yes OrderPending o4 total=1598
        11:00:08  judged o1                                          => Deny, 100 points: account_orders_hour=1 account_orders_day=1 account_orders_week=1 device_orders_hour=1 device_orders_day=1 card_orders_hour=1 card_orders_day=1 address_orders_hour=1 address_orders_day=1 device_accounts=2 card_accounts=1 address_accounts=1 new_account_total=24398 shares_device_with_courier=1 throwaway_mail=1
        11:00:08  judged o2                                          => Review, 40 points: account_orders_hour=1 account_orders_day=1 account_orders_week=1 device_orders_hour=2 device_orders_day=2 card_orders_hour=2 card_orders_day=2 address_orders_hour=2 address_orders_day=2 device_accounts=3 card_accounts=2 address_accounts=2 new_account_total=1598 declines_hour=1 declines_day=1 shares_device_with_courier=1
        11:00:08  judged o3                                          => Allow, 20 points: account_orders_hour=1 account_orders_day=1 account_orders_week=1 device_orders_hour=1 device_orders_day=1 card_orders_hour=3 card_orders_day=3 address_orders_hour=1 address_orders_day=1 device_accounts=1 card_accounts=3 address_accounts=1 new_account_total=1598 declines_hour=1 declines_day=1 like_banned=1
        11:00:08  judged o4                                          => Allow, 0 points: account_orders_hour=2 account_orders_day=2 account_orders_week=2 device_orders_hour=2 device_orders_day=2 card_orders_hour=4 card_orders_day=4 address_orders_hour=2 address_orders_day=2 device_accounts=1 card_accounts=3 address_accounts=1 new_account_total=1598 declines_hour=1 declines_day=1
    "#]]);
}

#[test]
fn simulated_month_is_reproducible_and_every_kind_of_attack_is_detected() {
    let month = Month { seed: 20_260_302, days: 12, people: 120, attacks: 3 };
    let told = month.live();
    assert_eq!(told, month.live());
    for (kind, found) in &told.kinds {
        assert_eq!(found.planted, 3, "{kind:?}");
        assert!(found.detected > 0, "{kind:?}");
    }
    assert_eq!(told.kinds.len(), AttackKind::ALL.len());
    let flagged = told.honest.review + told.honest.deny;
    assert!(flagged * 50 < told.honest.sum(), "one in fifty: {:?}", told.honest);
}

#[test]
fn fraud_history_of_a_frequent_customer_stays_small() {
    let mut script = Script::new();
    script.run("00:00 open r1");
    for number in 0..600 {
        let (hour, person) = (number * 5, number % 40);
        let marks = format!("device phone card k{number} door {number}");
        let line = format!("{hour}:00 place o{number} at r1 by p{person} {marks} cash: 1 tea");
        assert!(script.line(&line).contains(" yes "), "{line}");
    }
    for trace in script.city.traces.values() {
        assert!(trace.links.len() <= crate::limits::TRACE_LINKS);
        assert!(trace.marks.len() <= crate::limits::TRACE_MARKS);
        assert!(trace.totals.len() <= crate::limits::TRACE_TOTALS);
    }
}

/// Couriers report a ride of 1,200 metres within a minute. Operators are notified of each such
/// ride, but the fraud rule matches only after many.
#[test]
fn impossibly_fast_delivery_is_reported_to_operators() {
    let mut script = Script::new();
    script.run("00:00 open r1\n 00:00 courier carl\n 00:00 courier cora");
    script.run("00:00 rules shadow if 0: impossible_ride_permille 400 40");
    let quick = "H:20:00 pick_up O by C\nH:20:39 deliver O by C metres 10";
    let rides = [
        ("as fast as is believed", "H:20:00 pick_up O by C\nH:20:40 deliver O by C metres 10"),
        ("next door", quick),
        ("never", quick),
        ("once", "H:20:00 pick_up O by C\nH:20:10 at_door O by C\nH:20:50 deliver O by C"),
        ("offline", "H:20:00 pick_up O by C since H:12:00\nH:20:01 deliver O by C since H:19:00"),
        ("two clocks", "H:20:38 pick_up O by C since H:16:00\nH:20:39 deliver O by C metres 10"),
        (
            "sent on again",
            "H:20:00 pick_up O by C\nH:30:00 fail O refused by C\nH:31:00 direct O resumed
            H:31:10 deliver O by C metres 10",
        ),
        ("again", quick),
        ("and again", quick),
        ("most of them", quick),
    ];
    let mut told = String::new();
    for (hour, (what, way)) in (1..).zip(rides) {
        let courier = if hour % 2 == 0 { "cora" } else { "carl" };
        let far = if what == "next door" { "far 500" } else { "" };
        let before = format!(
            "
            H:00:00 place  O at r1 by alice device d1 {far} cash: 1 tea
            H:00:01 judged O
            H:00:02 accept O by r1
            H:00:03 offer  O to C
            H:00:04 take   O by C
            H:10:00 ready  O by r1
            "
        );
        let lines = (before + way).replace("H:", &format!("{hour}:"));
        let lines = lines.replace(" O", &format!(" o{hour}"));
        let said = script.run(&lines.replace(" C", &format!(" {courier}")));
        assert!(said.contains("OrderCompleted"), "{said}");
        let after = |mark: &str| {
            let found = said.split_once(mark).map(|(_, rest)| rest.lines().next().unwrap());
            found.map_or("-".to_owned(), str::to_owned)
        };
        let verdict = after("judged");
        let verdict = verdict.split_whitespace().nth(2).unwrap().to_owned();
        let (share, ride) = (after("impossible_ride_permille="), after("RideImpossible"));
        told += &format!("{what}: {verdict} {share}, {}\n", ride.trim());
    }
    expect![[r#"
        as fast as is believed: 0 -, -
        next door: 0 -, -
        never: 0 -, o3 carl distance_m=1200 took_ms=39000
        once: 0 -, o4 cora distance_m=1200 took_ms=10000
        offline: 0 -, -
        two clocks: 40 400, -
        sent on again: 0 333, -
        again: 0 285, o8 cora distance_m=1200 took_ms=39000
        and again: 0 375, o9 carl distance_m=1200 took_ms=39000
        most of them: 40 444, o10 cora distance_m=1200 took_ms=39000
    "#]]
    .assert_eq(&told);
}

/// The fraud history of a banned person is kept.
#[test]
fn fraud_history_without_a_ban_is_deleted_after_90_days() {
    let mut script = Script::new();
    script.run(
        "
        00:00:00 open r1
        00:00:01 place o1 at r1 by alice device d1 card k1 door 1 cash: 1 tea
        00:00:02 place o2 at r1 by bob device d2 card k2 door 2 cash: 1 tea
        00:00:03 place o3 at r1 by bob device d3 card k3 door 2 cash: 1 tea
        00:00:04 cancel o1 by alice
        00:00:04 cancel o2 by bob
        00:00:04 cancel o3 by bob
        00:00:05 ban d3 device for fraud
        240:00:00 place o4 at r1 by bob device d2 card k2 door 2 cash: 1 tea
        240:00:01 cancel o4 by bob
        2159:59:59 due -
        ",
    );
    let known = |script: &Script| script.city.traces.len();
    assert_eq!(known(&script), 10, "alice and bob, three devices, three cards, two doors");
    // 90 days after each trace was first written. Bob's was changed ten days later.
    script.run("2160:00:10 due -");
    assert_eq!(known(&script), 5, "bob, d2, k2, door 2, and the banned d3");
    script.run("2399:59:59 due -");
    assert_eq!(known(&script), 5);
    script.run("2400:00:10 due -");
    assert_eq!(known(&script), 1, "d3");
    let due = |script: &Script| {
        let ends = |it: &&Deadline| matches!(it.due, Due::TraceEnds(_));
        script.city.deadlines.iter().filter(ends).count()
    };
    assert_eq!(due(&script), 1);
    script.run("2400:00:11 unban d3 device for mistake");
    script.run("4320:00:20 due -");
    assert_eq!((known(&script), due(&script)), (0, 0));
}

#[test]
fn erasure_of_a_person_deletes_their_fraud_history() {
    let mut script = Script::new();
    script.run(
        "
        00:00:00 open r1
        00:00:01 place o1 at r1 by alice device d1 card k1 door 1 cash: 1 tea
        00:00:04 cancel o1 by alice
        00:00:05 erase alice by op for letter
        ",
    );
    let kept = script.city.traces.keys().filter(|key| matches!(key, TraceKey::Account(_))).count();
    assert_eq!(kept, 0);
    let awaited = script.city.deadlines.iter().filter_map(|it| {
        let Due::TraceEnds(key) = it.due else { return None };
        Some(key)
    });
    assert!(awaited.eq(script.city.traces.keys().copied()), "device, card and door");
}
