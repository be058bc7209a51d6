//! Attempts to avoid the fraud rules, and people who must not be mistaken for fraudsters.

use crate::script::check;
use expect_test::expect;

/// The rules assess the card that pays, not the one that was named first.
#[test]
fn payment_with_another_card_is_checked_for_fraud_again() {
    check(expect![[r#"
        11:00:00  open   r1                                          => yes
        11:00:00  rules  enforce if 0: card_accounts 3 40, declines_hour 3 40 => yes FraudRulesChanged version=1
        11:00:01  place  o1 at r1 by alice card visa: 1 ramen        => yes OrderPending o1 total=1598
        11:00:01  place  o2 at r1 by bob card visa: 1 ramen          => yes OrderPending o2 total=1598
        11:00:02  place  o3 at r1 by carol device phone card own: 1 ramen => yes OrderPending o3 total=1598
        11:00:03  pay    o3 declined                                 => yes PaymentFailed o3
        11:00:04  judged o3                                          => Allow, 0 points: account_orders_hour=1 account_orders_day=1 account_orders_week=1 device_orders_hour=1 device_orders_day=1 card_orders_hour=1 card_orders_day=1 address_orders_hour=3 address_orders_day=3 device_accounts=1 card_accounts=1 address_accounts=3 new_account_total=1598
        11:00:05  retry  o3 as p3 by carol card visa                 => yes FraudCaseOpened fcs_0007s20j2cqnfrr43ya26af98r
                                                                        PaymentOpened o3
        11:00:05  again                                              => yes (unchanged)
        11:00:06  judged o3                                          => Review, 40 points: account_orders_hour=1 account_orders_day=1 account_orders_week=1 device_orders_hour=1 device_orders_day=1 card_orders_hour=3 card_orders_day=3 address_orders_hour=3 address_orders_day=3 device_accounts=1 card_accounts=3 address_accounts=3 new_account_total=1598 declines_hour=1 declines_day=1
        11:00:06  case   o3                                          => Open, 40 points: card_accounts=3 for 40
        11:00:07  pay    o3 declined                                 => yes PaymentFailed o3
        11:00:08  retry  o3 as p4 by carol card third                => yes PaymentOpened o3
        11:00:09  pay    o3 declined                                 => yes PaymentFailed o3
        11:00:10  retry  o3 as p5 by carol cash                      => yes PaymentOpened o3
        11:00:11  case   o3                                          => Open, 40 points: declines_hour=3 for 40
        11:00:11  show   o3                                          => Pending; CashDue 1598 of 1598; Waiting by nobody, fence 0
        11:00:12  place  o4 at r1 by dave card visa: 1 ramen         => yes OrderPending o4 total=1598
                                                                        FraudCaseOpened fcs_0006vvakch2mqagh5s1xb5ka4z
        11:00:13  judged o4                                          => Review, 40 points: account_orders_hour=1 account_orders_day=1 account_orders_week=1 card_orders_hour=4 card_orders_day=4 address_orders_hour=4 address_orders_day=4 card_accounts=4 address_accounts=4 new_account_total=1598 declines_hour=1 declines_day=1 no_device=1
    "#]]);
}

#[test]
fn second_payment_attempt_with_a_suspicious_card_is_denied() {
    check(expect![[r#"
        11:00:00  open   r1                                   => yes
        11:00:00  rules  enforce if 0: card_accounts 2 80     => yes FraudRulesChanged version=1
        11:00:01  place  o1 at r1 by alice card visa: 1 ramen => yes OrderPending o1 total=1598
        11:00:02  place  o2 at r1 by bob card own: 1 ramen    => yes OrderPending o2 total=1598
        11:00:03  pay    o2 declined                          => yes PaymentFailed o2
        11:00:04  retry  o2 as p2 by bob card visa            => no  OrderDeclined
        11:00:04  case   o2                                   => Denied, 80 points: card_accounts=2 for 80
        11:00:05  retry  o2 as p3 by bob card visa            => no  OrderDeclined
        11:00:06  ban    own card for theft                   => yes MarkBanned subject=Card(cmk_000792t1jdycgw1e8x62wtjxhr) until=None
                                                                 DecisionChanged Made
        11:00:07  retry  o2 as p4 by bob cash                 => no  OrderDeclined
        11:10:01  due                                         => yes OrderCancelled o1 reason=PaymentFailed fault=Customer
                                                                 DeliveryCancelled o1
    "#]]);
}

#[test]
fn order_denied_as_fraud_links_its_device_to_the_account_but_adds_to_no_order_count() {
    check(expect![[r#"
        11:00:00  open   r1                                          => yes
        11:00:00  rules  enforce if 0: new_account_total 2000 80     => yes FraudRulesChanged version=1
        11:00:01  place  o1 at r1 by alice device phone card visa: 3 ramen => no  OrderDeclined
        11:00:02  place  o2 at r1 by alice device tablet card visa: 1 ramen => yes OrderPending o2 total=1598
        11:00:03  judged o2                                          => Allow, 0 points: account_orders_hour=1 account_orders_day=1 account_orders_week=1 device_orders_hour=1 device_orders_day=1 card_orders_hour=1 card_orders_day=1 address_orders_hour=1 address_orders_day=1 device_accounts=1 card_accounts=1 address_accounts=1 new_account_total=1598
        11:00:04  ban    alice for fraud                             => yes AccountBanned alice until=None
                                                                        DecisionChanged Made
        11:00:05  place  o3 at r1 by bob device phone card own door 9: 1 ramen => yes OrderPending o3 total=1598
        11:00:06  judged o3                                          => Allow, 0 points: account_orders_hour=1 account_orders_day=1 account_orders_week=1 device_orders_hour=1 device_orders_day=1 card_orders_hour=1 card_orders_day=1 address_orders_hour=1 address_orders_day=1 device_accounts=2 card_accounts=1 address_accounts=1 new_account_total=1598 like_banned=1
    "#]]);
}

#[test]
fn fraud_rules_are_suspended_for_a_day_after_an_operator_allows_an_order() {
    check(expect![[r#"
        11:00:00  open   r1                                     => yes
        11:00:00  rules  enforce if 0: account_orders_week 1 40 => yes FraudRulesChanged version=1
        11:00:01  place  o1 at r1 by alice cash: 1 ramen        => yes OrderPending o1 total=1598
                                                                   FraudCaseOpened fcs_0004bbc8vycvkpdcb6x72a2z7t
        11:01:00  decide o1 allow for friend                    => yes FraudCaseDecided fcs_0004bbc8vycvkpdcb6x72a2z7t
                                                                   OrderPlaced o1 accept_by=11:06:00
        11:02:00  place  o2 at r1 by alice cash: 1 ramen        => yes OrderPending o2 total=1598
                                                                   OrderPlaced o2 accept_by=11:07:00
        36:02:00  place  o3 at r1 by alice cash: 1 ramen        => yes OrderPending o3 total=1598
                                                                   FraudCaseOpened fcs_0007s20j2cqnfrr43ya26af98r
    "#]]);
}

/// Relatives and neighbours of a banned person share an address or a device with them.
#[test]
fn similarity_to_a_banned_person_leads_at_most_to_a_review() {
    check(expect![[r#"
        11:00:00  open   r1                                          => yes
        11:00:00  rules  enforce if 0: like_banned 1 20, like_banned 2 60, account_orders_hour 2 40 => yes FraudRulesChanged version=1
        11:00:01  place  o1 at r1 by alice device tablet card visa: 1 ramen => yes OrderPending o1 total=1598
        11:00:02  ban    alice for fraud                             => yes AccountBanned alice until=None
                                                                        DecisionChanged Made
        11:00:03  place  o2 at r1 by neighbour device own card own: 1 ramen => yes OrderPending o2 total=1598
        11:00:04  judged o2                                          => Allow, 0 points: account_orders_hour=1 account_orders_day=1 account_orders_week=1 device_orders_hour=1 device_orders_day=1 card_orders_hour=1 card_orders_day=1 address_orders_hour=2 address_orders_day=2 device_accounts=1 card_accounts=1 address_accounts=2 new_account_total=1598
        11:00:05  place  o3 at r1 by brother device tablet card visa: 1 ramen => yes OrderPending o3 total=1598
                                                                        FraudCaseOpened fcs_0007s20j2cqnfrr43ya26af98r
        11:00:06  case   o3                                          => Open, 80 points: like_banned=3 for 20, like_banned=3 for 60
        11:00:07  place  o4 at r1 by brother device tablet card visa: 1 ramen => no  OrderDeclined
    "#]]);
}

#[test]
fn missing_device_id_is_suspicious_for_new_accounts_and_coupons() {
    check(expect![[r#"
        11:00:00  open   r1                                          => yes
        11:00:00  coupon HELLO fixed 200                             => yes CouponPut HELLO version=1
        11:00:01  place  o1 at r1 by alice cash: 1 ramen             => yes OrderPending o1 total=1598
                                                                        OrderPlaced o1 accept_by=11:05:01
        11:00:01  judged o1                                          => Allow, 10 points: account_orders_hour=1 account_orders_day=1 account_orders_week=1 address_orders_hour=1 address_orders_day=1 address_accounts=1 new_account_total=1598 no_device=1
        11:00:02  place  o2 at r1 by bob device phone cash: 1 ramen  => yes OrderPending o2 total=1598
                                                                        OrderPlaced o2 accept_by=11:05:02
        11:00:02  judged o2                                          => Allow, 0 points: account_orders_hour=1 account_orders_day=1 account_orders_week=1 device_orders_hour=1 device_orders_day=1 address_orders_hour=2 address_orders_day=2 device_accounts=1 address_accounts=2 new_account_total=1598
        36:00:00  place  o3 at r1 by alice cash: 1 ramen             => yes OrderPending o3 total=1598
                                                                        OrderPlaced o3 accept_by=36:05:00
        36:00:00  judged o3                                          => Allow, 0 points: account_orders_hour=1 account_orders_day=1 account_orders_week=2 address_orders_hour=1 address_orders_day=1 address_accounts=2
        36:00:01  place  o4 at r1 by alice cash coupon HELLO: 1 ramen => yes OrderPending o4 total=1398
                                                                        CouponRedeemed HELLO o4 amount=200
                                                                        OrderPlaced o4 accept_by=36:05:01
        36:00:01  judged o4                                          => Allow, 10 points: account_orders_hour=2 account_orders_day=2 account_orders_week=3 address_orders_hour=2 address_orders_day=2 address_accounts=2 no_device=1
    "#]]);
}

/// A rule that can never match is rejected, and so is a decision without a reason.
#[test]
fn fraud_rules_that_never_match_and_decisions_without_reason_are_rejected() {
    check(expect![[r#"
        11:00:00  open   r1                                     => yes
        11:00:00  rules  enforce if 0: device_accounts 13 40    => no  FieldInvalid /rules/0/at_least: a number from 1 to 12
        11:00:00  rules  enforce if 0: like_banned 4 40         => no  FieldInvalid /rules/0/at_least: a number from 1 to 3
        11:00:00  rules  enforce if 0: account_orders_hour 1 40 => yes FraudRulesChanged version=1
        11:00:01  place  o1 at r1 by alice cash: 1 ramen        => yes OrderPending o1 total=1598
                                                                   FraudCaseOpened fcs_0004bbc8vycvkpdcb6x72a2z7t
        11:00:02  decide o1 allow for none                      => no  FieldInvalid /reason: from 1 to 2000 letters
    "#]]);
}

#[test]
fn cancellation_is_not_the_fault_of_a_restaurant_that_closed_during_a_fraud_review() {
    check(expect![[r#"
        11:00:00  open   r1                                     => yes
        11:00:00  rules  enforce if 0: account_orders_hour 1 40 => yes FraudRulesChanged version=1
        11:00:01  place  o1 at r1 by alice cash: 1 ramen        => yes OrderPending o1 total=1598
                                                                   FraudCaseOpened fcs_0004bbc8vycvkpdcb6x72a2z7t
        11:01:00  pause  r1 today                               => yes AvailabilityChanged r1 mode=Paused until=24:00:00
        11:02:00  decide o1 allow for friend                    => yes FraudCaseDecided fcs_0004bbc8vycvkpdcb6x72a2z7t
                                                                   OrderCancelled o1 reason=RestaurantClosed fault=Platform
                                                                   DeliveryCancelled o1
    "#]]);
}
