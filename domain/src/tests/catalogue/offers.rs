//! Offers without a code, stamp cards, and vouchers that keep their rest.

use crate::Level;
use crate::script::Script;
use expect_test::expect;

/// The restaurant `r1` sells dishes of two tax rates.
pub(super) const START: &str = "
    08:00 terms taxes: standard 100000, drink 210000
    08:00 terms selling restaurant
    08:00 open r1
    08:00 menu r1: ramen 1200, gyoza 600, tea 300, cider 400
";

fn city() -> Script {
    let mut script = Script::new();
    script.run(START);
    script
}

/// Completes a pickup order of `alice`.
fn sell(script: &mut Script, hour: u32, basket: &str) {
    let lines = [
        &format!("place o{hour} at r1 by alice cash pickup: {basket}"),
        &format!("accept o{hour} by r1"),
        &format!("ready o{hour} by r1"),
        &format!("hand_over o{hour} by r1 pin 123456"),
    ];
    for line in lines {
        assert!(!script.line(&format!("{}:00 {line}", 9 + hour)).contains(" no "), "{line}");
    }
}

#[test]
fn offer_with_impossible_terms_is_rejected() {
    city().check(expect![[r#"
        09:00 coupon CITY percent 10 auto                            => no  FieldInvalid /budget: an amount, since the platform pays for this offer
        09:00 coupon CARD fixed 500 nth 3                            => no  FieldInvalid /every_nth_order: together with automatic, and without first_order
        09:00 coupon CARD fixed 500 nth 21 auto only r1 by_restaurant => no  FieldInvalid /every_nth_order: a number from 2 to 20
        09:00 coupon WAY percent 50 off_way set 2                    => no  FieldInvalid /every_nth_item: only for a discount on dishes
        09:00 coupon DISH percent 10 on ramen                        => no  FieldInvalid /restaurants: the one restaurant of these dishes
        09:00 coupon DISH percent 10 on pizza only r1 by_restaurant  => no  FieldInvalid /dishes: dishes of the restaurant's menu
        09:00 coupon DISH percent 10 under drinks only r1 by_restaurant => no  FieldInvalid /categories: categories of the restaurant's menu
        09:00 coupon CARD fixed 500 nth 3 auto only r1 by_restaurant => yes CouponPut CARD version=1
        09:00 coupon CARD fixed 500 nth 2 auto only r1 by_restaurant => no  FieldInvalid /every_nth_order: unchanged: end this coupon and make a new one
        09:00 voucher GIFT to alice amount 500                       => yes VoucherGiven GIFT alice amount=500
        09:00 coupon GIFT fixed 500 auto budget 500                  => no  FieldInvalid /code: a new code, since a voucher or an older coupon cannot become an offer
        09:00 coupon GIFT fixed 500                                  => no  FieldInvalid /budget: the voucher's amount: change both together
        09:00 coupon GIFT fixed 900 budget 900                       => yes CouponPut GIFT version=2
    "#]]);
}

#[test]
fn two_for_one_is_spread_over_its_sets_and_applies_in_its_hours() {
    city().check(expect![[r#"
        09:00 coupon TWO percent 100 set 2 on ramen/cider hour 17 auto only r1 by_restaurant of r1 => yes CouponPut TWO version=1
        12:00 place o1 at r1 by alice cash: 2 ramen                  => yes OrderPending o1 total=2798
                                                                        OrderPlaced o1 accept_by=12:05:00
        12:00 place o2 at r1 by alice coupon TWO cash: 2 ramen       => no  CouponRefused problem=OtherHours
        12:00 place o2 at r1 by alice slot 17:45 cash seen 3998: 1 ramen, 1 cider, 1 gyoza, 1 ramen => yes OrderPending o2 total=2598
                                                                        CouponRedeemed TWO o2 amount=1200
                                                                        OrderPlaced o2 accept_by=12:30:00
        12:00 place o3 at r1 by bob slot 17:00 cash: 1 ramen, 1 cider, 1 gyoza => yes OrderPending o3 total=2198
                                                                        CouponRedeemed TWO o3 amount=400
                                                                        OrderPlaced o3 accept_by=12:30:00
        12:00 receipt o3                                             => dishes 2200, discount 400, delivery 299, service 99, tax_included 225, drink 52 of 300, standard 173 of 1898 = 2198, terms 2
        12:01 move o3 slot 18:00 by bob                              => no  CouponRefused problem=OtherHours
        12:01 move o3 slot 17:30 by bob                              => yes TicketChanged o3
                                                                        OrderChanged o3 total=2198
        12:02 results TWO                                            => new 1, sales 4000
        17:59 quote q1 at r1 by eve: 2 ramen                         => yes QuoteMade q1 r1
        18:01 place o4 from q1 by eve cash                           => yes OrderPending o4 total=1598
                                                                        CouponRedeemed TWO o4 amount=1200
                                                                        OrderPlaced o4 accept_by=18:06:00
    "#]]);
}

#[test]
fn quote_ends_when_its_offer_runs_out_and_a_typed_code_wins() {
    city().check(expect![[r#"
        09:00 coupon BIG percent 50 auto budget 1000                 => yes CouponPut BIG version=1
        09:00 coupon WAY percent 50 off_way auto only r1 by_restaurant of r1 => yes CouponPut WAY version=1
        09:00 coupon SMALL fixed 10                                  => yes CouponPut SMALL version=1
        12:00 quote q1 at r1 by alice: 1 ramen                       => yes QuoteMade q1 r1
        12:00 place o1 at r1 by bob cash: 1 ramen                    => yes OrderPending o1 total=998
                                                                        CouponRedeemed BIG o1 amount=600
                                                                        OrderPlaced o1 accept_by=12:05:00
        12:00 place o2 from q1 by alice cash                         => no  QuoteExpired
        12:00 place o2 at r1 by alice cash seen 998: 1 ramen         => no  PriceChanged total=1448
        12:00 place o2 at r1 by alice cash: 1 ramen                  => yes OrderPending o2 total=1448
                                                                        CouponRedeemed WAY o2 amount=150
                                                                        OrderPlaced o2 accept_by=12:05:00
        12:00 place o3 at r1 by alice coupon SMALL cash: 1 ramen     => yes OrderPending o3 total=1588
                                                                        CouponRedeemed SMALL o3 amount=10
                                                                        OrderPlaced o3 accept_by=12:05:00
        12:00 phone_order o4 at r1 cash: 1 gyoza                     => yes OrderPending o4 total=848
                                                                        CouponRedeemed WAY o4 amount=150
                                                                        OrderPlaced o4 accept_by=12:05:00
                                                                        OrderAccepted o4 ready_at=12:15:00
                                                                        DeliveryOpened o4
                                                                        GuestEntered acc_0006bt9n602b5kbwmqwnkrk3x6
    "#]]);
}

#[test]
fn full_stamp_card_rewards_one_order_and_a_cancellation_returns_it() {
    let mut script = city();
    script.line("09:00 coupon CARD fixed 500 nth 2 minimum 600 auto only r1 by_restaurant of r1");
    sell(&mut script, 1, "1 tea");
    sell(&mut script, 2, "1 ramen");
    script.check(expect![[r#"
        13:00 place o3 at r1 by alice cash pickup: 1 ramen           => yes OrderPending o3 total=799
                                                                        CouponRedeemed CARD o3 amount=500
                                                                        OrderPlaced o3 accept_by=13:05:00
        13:00 place o4 at r1 by alice cash pickup coupon CARD: 1 ramen => no  CouponRefused problem=StampsMissing
        13:00 place o4 at r1 by alice cash pickup: 1 ramen           => yes OrderPending o4 total=1299
                                                                        OrderPlaced o4 accept_by=13:05:00
        13:01 cancel o3 by alice                                     => yes OrderCancelled o3 reason=CustomerChangedMind fault=Customer
                                                                        CouponReturned CARD o3 amount=500
        13:02 place o5 at r1 by alice cash pickup: 1 ramen           => yes OrderPending o5 total=799
                                                                        CouponRedeemed CARD o5 amount=500
                                                                        OrderPlaced o5 accept_by=13:07:00
        13:02 used CARD                                              => version 1, used 1, spent 500, alice 1 with 1 stamps
    "#]]);
}

#[test]
fn public_percentage_leaves_out_a_dish_for_30_days_after_its_price_rose() {
    city().check(expect![[r#"
        09:00 coupon ALL percent 10 auto only r1 by_restaurant of r1 => yes CouponPut ALL version=1
        09:00 coupon SECRET percent 10                               => yes CouponPut SECRET version=1
        09:00 edit r1: ramen 1300, gyoza 500                         => yes MenuChanged r1 version=3
        12:00 place o1 at r1 by alice cash: 1 ramen, 1 gyoza         => yes OrderPending o1 total=2148
                                                                        CouponRedeemed ALL o1 amount=50
                                                                        OrderPlaced o1 accept_by=12:05:00
        12:00 place o2 at r1 by alice coupon SECRET cash: 1 ramen    => yes OrderPending o2 total=1568
                                                                        CouponRedeemed SECRET o2 amount=130
                                                                        OrderPlaced o2 accept_by=12:05:00
        728:59 place o3 at r1 by bob cash: 1 ramen                   => yes OrderPending o3 total=1698
                                                                        OrderPlaced o3 accept_by=729:04:00
        729:00 place o4 at r1 by eve cash: 1 ramen                   => yes OrderPending o4 total=1568
                                                                        CouponRedeemed ALL o4 amount=130
                                                                        OrderPlaced o4 accept_by=729:05:00
    "#]]);
}

#[test]
fn voucher_keeps_its_rest_pays_added_dishes_and_gets_refunds_back() {
    city().check(expect![[r#"
        09:00 voucher GIFT to alice amount 2000                      => yes VoucherGiven GIFT alice amount=2000
        12:00 place o1 at r1 by alice cash pickup coupon GIFT: 2 gyoza => yes OrderPending o1 total=99
                                                                        CouponRedeemed GIFT o1 amount=1200
                                                                        OrderPlaced o1 accept_by=12:05:00
        12:00 accept o1 by r1                                        => yes OrderAccepted o1 ready_at=12:15:00
        12:01 add o1 by alice: 1 ramen                               => yes TicketChanged o1
        12:01 add_them o1                                            => yes AdditionAnswered o1 accepted=true
                                                                        OrderChanged o1 total=499
        12:01 receipt o1                                             => dishes 2400, discount 2000, service 99, tax_included 45, standard 45 of 499 = 499, terms 2
        12:01 place o2 at r1 by alice cash coupon GIFT: 1 tea        => no  CouponRefused problem=UsedUp
        12:10 ready o1 by r1                                         => yes OrderReady o1
        12:11 hand_over o1 by r1 pin 123456                          => yes OrderCompleted o1
        12:20 refund o1 as f1 fees                                   => yes RefundByHand f1 o1 amount=99 fault=Platform
        12:20 refund o1 as f2 restaurant: 1 of 0                     => yes CouponReturned GIFT o1 amount=600
                                                                        DecisionChanged Made
        12:21 claim o1 as c1 missing by alice: 1 of 0                => yes ClaimMade c1 o1
        12:22 concede c1 at r1                                       => yes CouponReturned GIFT o1 amount=600
                                                                        ClaimSettled c1 o1 amount=0 fault=Restaurant
                                                                        DecisionChanged Made
        12:22 used GIFT                                              => version 1, used 1, spent 800, alice 1
        12:23 refund o1 as f3 restaurant: 1 of 1                     => yes CouponReturned GIFT o1 amount=800
                                                                        RefundByHand f3 o1 amount=400 fault=Restaurant
                                                                        DecisionChanged Made
        12:23 used GIFT                                              => version 1, used 1, spent 0, alice 1
    "#]]);
}

#[test]
fn restaurant_that_sells_owes_tax_on_the_platforms_coupon() {
    let mut script = city();
    script.line("09:00 coupon CITY fixed 1100 auto budget 9000");
    sell(&mut script, 1, "1 ramen, 1 cider");
    script.check(expect![[r#"
        13:00 ledger o1                                  => OrderEnded: platform Coupon +1100, platform Commission -284, platform Fees -90, tax Tax -9, tax CommissionTax -60, alice Dishes +444, alice Fees +90, alice Tax +65, r1 Dishes -444, r1 Coupon -978, r1 Commission +284, r1 Tax -178, r1 CommissionTax +60
                                                            CashCollected: alice Cash -599, r1 Cash +599
        13:00 refund o1 as f1 restaurant: 1 of 0, 1 of 1 => yes RefundByHand f1 o1 amount=500 fault=Restaurant
                                                            DecisionChanged Made
        13:00 ledger o1                                  => OrderEnded: platform Coupon +1100, platform Commission -284, platform Fees -90, tax Tax -9, tax CommissionTax -60, alice Dishes +444, alice Fees +90, alice Tax +65, r1 Dishes -444, r1 Coupon -978, r1 Commission +284, r1 Tax -178, r1 CommissionTax +60
                                                            CashCollected: alice Cash -599, r1 Cash +599
                                                            RefundedByHand: platform Coupon -1100, platform Commission +284, tax CommissionTax +60, r1 Coupon +978, r1 Commission -284, r1 Tax +178, r1 Refund +444, r1 CommissionTax -60, refunds_owed Tax -56, refunds_owed Refund -444
    "#]]);
}

#[test]
fn coupons_and_vouchers_from_level_four_keep_their_rules_after_the_upgrade() {
    let mut script = Script::of_level(Level::FOUR);
    script.run(START);
    script.run("08:00 open r2\n08:00 voucher GIFT to alice amount 2000");
    script.line("08:00 coupon OLD percent 10 first public only r2 by_restaurant of r2");
    sell(&mut script, 1, "1 ramen");
    let raise = crate::Command::RaiseLevel(crate::level::RaiseLevel { to: Level::FIVE });
    script.propose(script.city.at, crate::Actor::System, raise);
    script.check(expect![[r#"
        12:00 coupon NEW1 fixed 100 first auto only r1 by_restaurant of r1 => yes CouponPut NEW1 version=1
        12:00 coupon NEW2 fixed 100 first auto only r2 by_restaurant of r2 => yes CouponPut NEW2 version=1
        12:00 place o2 at r2 by alice cash coupon OLD: 1 ramen       => no  CouponRefused problem=FirstOrderOnly
        12:00 place o2 at r1 by alice cash: 1 ramen                  => yes OrderPending o2 total=1598
                                                                        OrderPlaced o2 accept_by=12:05:00
        12:00 place o3 at r2 by alice cash: 1 ramen                  => yes OrderPending o3 total=1498
                                                                        CouponRedeemed NEW2 o3 amount=100
                                                                        OrderPlaced o3 accept_by=12:05:00
        12:00 place o4 at r2 by alice cash: 1 ramen                  => yes OrderPending o4 total=1598
                                                                        OrderPlaced o4 accept_by=12:05:00
        12:00 results NEW2                                           => new 1, sales 1100
        12:00 place o5 at r1 by alice cash coupon GIFT: 1 gyoza      => yes OrderPending o5 total=398
                                                                        CouponRedeemed GIFT o5 amount=600
                                                                        OrderPlaced o5 accept_by=12:05:00
        12:00 place o6 at r1 by alice cash coupon GIFT: 1 gyoza      => no  CouponRefused problem=UsedUp
        12:00 edit r2: ramen 1300                                    => yes MenuChanged r2 version=2
        12:00 place o6 at r2 by bob cash coupon OLD: 1 ramen         => yes OrderPending o6 total=1568
                                                                        CouponRedeemed OLD o6 amount=130
                                                                        OrderPlaced o6 accept_by=12:05:00
        12:00 results OLD                                            => nothing
    "#]]);
}

#[test]
fn support_grants_a_contested_claim_about_a_dish_that_a_voucher_has_paid() {
    let mut script = city();
    script.run(
        "09:00 voucher GIFT to alice amount 2000
        12:00 place o1 at r1 by alice cash pickup coupon GIFT: 1 gyoza
        12:00 accept o1 by r1
        12:01 add o1 by alice: 1 tea",
    );
    let order = script.city.orders.values().next().unwrap();
    assert_eq!(order.open_addition().unwrap().lines[0].tax, crate::money::Money::ZERO);
    script.run(
        "12:02 add_them o1
        12:10 ready o1 by r1
        12:11 hand_over o1 by r1 pin 123456
        12:20 claim o1 as c1 missing by alice: 1 of 0
        12:20 claim o1 as c2 missing by alice: 1 of 1",
    );
    assert_eq!(script.city.claims.values().map(|it| it.to_voucher.0).sum::<i64>(), 900);
    script.check(expect![[r#"
        12:30 settle c1 restaurant to_voucher => yes CouponReturned GIFT o1 amount=600
                                                 ClaimSettled c1 o1 amount=0 fault=Restaurant
                                                 DecisionChanged Made
        12:30 again -                         => yes (unchanged)
        12:31 settle c2 restaurant as other   => yes ClaimRefused c2 o1
        12:32 used GIFT                       => version 1, used 1, spent 300, alice 1
    "#]]);
}
