//! People who lose a role or API key, and operators who decide about themselves.

use crate::fraud::TraceKey;
use crate::image::{ImageHash, PutImage, Variant};
use crate::limits::{BYTES_A_DAY, PICTURES_A_DAY};
use crate::menu::{Dish, LocalizedText};
use crate::notice::{AlertPhone, NoticeCommand, SetAlertPhone};
use crate::order::OrderContent;
use crate::pricing::BasketLine;
use crate::script::{Script, check};
use crate::sealed::Sealed;
use crate::{Actor, Command, Level, Rejection, Verdict};
use expect_test::expect;

#[test]
fn webhook_is_disabled_when_the_responsible_person_loses_the_permission() {
    check(expect![[r#"
        10:00  open    r1                        => yes
        10:00  grant   mia manager at r1         => yes StaffGranted r1 mia
        10:00  grant   tom manager at r1         => yes StaffGranted r1 tom
        10:00  webhook w1 by mia for r1          => yes WebhookPut w1 r1 version=1
        10:00  key     k1 by op for r1: webhooks => yes KeyMade k1 r1
        10:00  webhook w2 by k1 for r1           => yes WebhookPut w2 r1 version=1
        10:00  webhook w3 by tom for r1          => yes WebhookPut w3 r1 version=1
        10:01  endhook w1 by op                  => no  Forbidden
        10:01  endhook w1                        => no  NotDue
        10:01  endhook w2                        => no  NotDue
        10:02  grant   mia kitchen at r1         => yes StaffGranted r1 mia
        10:02  unkey   k1 for r1                 => yes KeyRevoked k1 r1
        10:02  ban     tom for spam              => yes AccountBanned tom until=None
                                                    DecisionChanged Made
        10:03  endhook w1                        => yes WebhookTurnedOff w1 r1 mia why=RightEnded
        10:03  again   -                         => yes (unchanged)
        10:03  endhook w2                        => yes WebhookTurnedOff w2 r1 op why=RightEnded
        10:03  endhook w3                        => yes WebhookTurnedOff w3 r1 tom why=RightEnded
        10:04  rehook  w1 on by mia              => no  WebhookUnknown
        10:04  rehook  w1 on by op               => yes WebhookPut w1 r1 version=2
        10:04  endhook w1                        => no  NotDue
        10:04  hook    w1                        => on, v2, done 10, 0 taken 0 not 0 given up 0 gaps, secrets 1
    "#]]);
}

/// A phone number that belongs to the restaurant, and not to the employee, stays.
#[test]
fn alert_phone_of_a_former_employee_is_removed() {
    for (level, owner, stays) in
        [(Level::TWO, "mia", false), (Level::TWO, "the kitchen", true), (Level::ONE, "mia", true)]
    {
        let mut script = Script::of_level(level);
        script.run("10:00 open r1\n10:00 grant mia manager at r1");
        let restaurant_id = script.restaurant_id("r1");
        let digest = script.sign_up_of(owner).login;
        let phone = Some(AlertPhone { number: Sealed(vec![1]), digest });
        let wish = NoticeCommand::Phone(SetAlertPhone { restaurant_id, phone });
        let op = Actor::Account { account_id: script.account_id("op"), session_id: None, epoch: 0 };
        script.propose(script.city.at, op, Command::Notice(Box::new(wish)));
        script.run("10:01 grant mia kitchen at r1");
        assert!(script.city.restaurants[&restaurant_id].alert_phone.is_some());
        script.run("10:02 grant mia none at r1");
        let phone = &script.city.restaurants[&restaurant_id].alert_phone;
        assert_eq!(phone.is_some(), stays, "{owner} at level {level}");
    }
}

/// Sue is a customer and support staff. Carl is a courier and an operator. Mia manages a restaurant
/// and is an operator.
#[test]
fn operators_cannot_decide_about_themselves_or_their_restaurant() {
    for (level, is_refused) in [(Level::TWO, true), (Level::ONE, false)] {
        let mut script = Script::of_level(level);
        script.run(
            "
            10:00  open    r1
            10:00  courier carl
            10:00  role    sue support
            10:00  role    tom support
            10:00  role    mia operator
            10:00  role    carl operator by mia
            10:00  role    carl operator
            10:00  grant   mia manager at r1
            10:00  place   o1 at r1 by sue cash: 2 ramen
            10:01  accept  o1 by r1
            10:10  ready   o1 by r1
            10:10  offer   o1 to carl
            10:10  take    o1 by carl
            10:11  pick_up o1 by carl
            10:20  deliver o1 by carl
            10:30  claim   o1 as c1 by sue missing: 1 of 0
            ",
        );
        for line in [
            "10:40 refund o1 as ref1 by sue amount 100",
            "10:40 settle c1 by sue as ref2 amount 100",
            "10:40 refund o1 as ref1 by carl amount 100",
            "10:40 settle c1 by carl as ref2 amount 100",
            "10:40 clear sue by sue",
            "10:40 refund o1 as ref1 by mia amount 100",
            "10:40 payout r1 as po1 by mia amount 100",
            "10:40 measure r1 warn for noise by mia",
            "10:40 unban r1 restaurant by mia",
            "10:40 payout carl courier as po1 by carl amount 100",
        ] {
            let said = script.clone().line(line);
            assert_eq!(said.contains("no  OwnMatter"), is_refused, "level {level}: {said}");
        }
        for line in [
            "10:40 refund o1 as ref1 by tom amount 100",
            "10:40 settle c1 by tom as ref2 amount 100",
            "10:40 clear sue by tom",
            "10:40 measure r1 warn for noise by op",
        ] {
            let said = script.clone().line(line);
            assert!(said.contains(" yes "), "level {level}: {said}");
        }
    }
}

/// The party at fault pays for a cancelled or lost order. So operators may not name that party for
/// orders that they placed or carry, or of a restaurant where they work. At level 1 they may.
#[test]
fn operators_cannot_decide_who_is_at_fault_for_their_own_orders() {
    for (level, judges) in [(Level::TWO, false), (Level::ONE, true)] {
        let mut script = Script::of_level(level);
        script.run(
            "
            10:00  open    r1
            10:00  courier carl
            10:00  courier dora
            10:00  role    sue support
            10:00  role    dora support
            10:00  role    mia operator
            10:00  grant   mia manager at r1
            10:00  place   o1 at r1 by alice cash: 2 ramen
            10:00  place   o2 at r1 by sue cash: 2 ramen
            10:00  place   o3 at r1 by alice cash pickup: 2 ramen
            10:01  accept  o1 by r1
            10:01  accept  o2 by r1
            10:01  accept  o3 by r1
            10:10  ready   o2 by r1
            10:10  ready   o3 by r1
            10:10  offer   o1 to dora
            10:10  take    o1 by dora
            10:10  offer   o2 to carl
            10:10  take    o2 by carl
            10:11  pick_up o2 by carl
            ",
        );
        for line in [
            "10:12 cancel o1 by mia operator courier_at_fault",
            "10:12 cancel o1 by dora operator courier_at_fault",
            "10:12 cancel o1 by dora out_of_stock",
            "10:12 direct o2 lost by sue",
            "10:12 direct o2 lost by mia",
            "10:12 hand_over o3 at r1 by mia",
        ] {
            let said = script.clone().line(line);
            assert_eq!(said.contains(" yes "), judges, "level {level}: {said}");
        }
        for line in [
            "10:12 cancel o1 by mia out_of_stock",
            "10:12 cancel o1 by op operator courier_at_fault",
            "10:12 direct o2 lost by op",
            "10:12 hand_over o3 at r1 by mia pin 123456",
        ] {
            let said = script.clone().line(line);
            assert!(said.contains(" yes "), "level {level}: {said}");
        }
    }
}

/// Every quote and every order is stored in the log, whether it is used, paid for or neither.
#[test]
fn quotes_and_orders_count_towards_the_daily_upload_limit() {
    for line in ["10:00 quote q1 at r1 by alice: 1 ramen", "10:00 place o1 at r1 by alice: 1 ramen"]
    {
        for (level, counts) in [(Level::TWO, true), (Level::ONE, false)] {
            let mut script = Script::of_level(level);
            script.run("10:00 open r1");
            script.run(line);
            let key = TraceKey::Account(script.account_id("alice"));
            let trace = script.city.traces.get(&key);
            let brought = trace.map_or(0, |trace| trace.load.of_day(script.city.at));
            assert_eq!(brought > 0, counts, "level {level}: {line}: {brought}");
        }
    }
}

/// The orders are never paid, and each has notes of 400 KB.
#[test]
fn orders_above_the_daily_upload_limit_are_rejected() {
    let mut script = Script::new();
    script.run("10:00 open r1");
    let mut place = |number: u32| {
        let line = format!("10:00 place o{number} at r1 by alice: 1 ramen");
        let (at, mut wishes) = script.commands(&line);
        let (actor, Command::PlaceOrder(mut wish)) = wishes.remove(0) else { panic!("an order") };
        let OrderContent::Basket(wanted) = &mut wish.goods else { panic!("a basket") };
        let line = BasketLine { note: Sealed(vec![7; 8_000]), ..wanted.basket[0].clone() };
        wanted.basket = vec![line; 50];
        script.propose(at, actor, Command::PlaceOrder(wish)).verdict
    };
    let placed = (0..100).take_while(|number| matches!(place(*number), Verdict::Yes { .. }));
    let placed = placed.count();
    assert!((50..70).contains(&placed), "{placed}");
    let refused = place(100);
    assert!(matches!(refused, Verdict::No(Rejection::TooMuch { .. })), "{refused:?}");
    assert!(script.line("10:00 place b1 at r1 by bob: 1 ramen").contains(" yes "));
}

/// Uploads a small image for this person, and returns the answer.
fn picture(script: &mut Script, name: &str, number: i64) -> Verdict {
    let (account_id, session_id, epoch) = (script.account_id(name), None, 0);
    let bytes = Sealed(vec![1, 2, 3]);
    let variants = vec![Variant { width: 320, extension: "jpg".to_owned(), bytes }];
    let hash = ImageHash(i128::from(number).to_be_bytes());
    let wish = PutImage { hash, private: false, closed_for: None, variants };
    let by = Actor::Account { account_id, session_id, epoch };
    script.propose(script.city.at, by, Command::PutImage(Box::new(wish))).verdict
}

/// Builds a command that replaces the menu by 500 new dishes with long descriptions, more than a
/// megabyte in all.
fn large_menu(script: &mut Script, round: u32) -> (Actor, Command) {
    let (_, mut wishes) = script.commands("12:00 menu r1 by mia: ramen 1200");
    let (actor, Command::PutMenu(mut wish)) = wishes.remove(0) else { panic!("a menu") };
    let template = wish.dishes[0].clone();
    let dish = |number: u32| {
        let id = script.dish_id(&format!("{round}-{number}"));
        let description = LocalizedText::from([("en".to_owned(), "x".repeat(2_000))]);
        Dish { id, description, ..template.clone() }
    };
    wish.dishes = (0..500).map(dish).collect();
    wish.categories[0].dish_ids = wish.dishes.iter().map(|dish| dish.id).collect();
    (actor, Command::PutMenu(wish))
}

#[test]
fn unapproved_restaurant_has_the_upload_limit_of_a_customer() {
    let mut script = Script::new();
    script.run("12:00 put r1 by mia");
    for (line, said) in [
        ("12:00 key k1 by mia for r1: orders", "no  NotApproved"),
        ("12:00 webhook w1 by mia for r1", "no  NotApproved"),
        ("12:00 webhook w2 by op for r1", "yes WebhookPut"),
        ("12:00 rehook w2 by mia to https://example.net/mine", "no  NotApproved"),
        ("12:00 rehook w2 by mia off", "yes WebhookPut"),
        ("12:00 rehook w2 by mia on", "no  NotApproved"),
    ] {
        let answer = script.line(line);
        assert!(answer.contains(said), "{answer}");
    }
    for number in 0..PICTURES_A_DAY {
        let verdict = picture(&mut script, "mia", number);
        assert!(matches!(verdict, Verdict::Yes { changed: true, .. }), "{number}: {verdict:?}");
    }
    let verdict = picture(&mut script, "mia", PICTURES_A_DAY);
    assert!(matches!(verdict, Verdict::No(Rejection::TooOften { .. })), "{verdict:?}");

    let mut megabytes = 0;
    loop {
        let (actor, command) = large_menu(&mut script, megabytes);
        assert!((1 << 20..2 << 20).contains(&command.bytes()), "{}", command.bytes());
        match script.propose(script.city.at, actor, command).verdict {
            Verdict::Yes { .. } => megabytes += 1,
            Verdict::No(why) => {
                assert!(matches!(why, Rejection::TooMuch { .. }), "{why:?}");
                break;
            }
        }
        assert_eq!(script.city.dishes.len(), 500, "what nobody can have bought is not kept");
    }
    assert!((10..=BYTES_A_DAY >> 20).contains(&u64::from(megabytes)), "{megabytes}");

    // After its approval the restaurant has the higher limit.
    script.run("12:00 approve r1");
    let (actor, command) = large_menu(&mut script, megabytes);
    let verdict = script.propose(script.city.at, actor, command).verdict;
    assert!(matches!(verdict, Verdict::Yes { .. }), "{verdict:?}");
    assert_eq!(script.city.dishes.len(), 1_000, "receipts may name the old ones");
    let verdict = picture(&mut script, "mia", PICTURES_A_DAY);
    assert!(matches!(verdict, Verdict::Yes { .. }), "{verdict:?}");
    assert!(script.line("12:00 key k1 by mia for r1: orders").contains("yes KeyMade"));
}

#[test]
fn one_of_two_removed_operators_gets_the_role_back_at_once() {
    let mut script = Script::new();
    script.run(
        "10:00 role mia operator
        10:00 role sam operator
        10:00 role sam operator by mia
        10:00 unrole mia
        10:00 unrole sam",
    );
    assert!(script.line("10:01 role eve operator").contains("RoleWished"));
    assert!(script.line("10:01 role mia operator").contains("RoleGranted"));
}

#[test]
fn applicant_stays_the_owner_until_the_application_is_decided() {
    let mut script = Script::new();
    script.run("10:00 put r7 by eve");
    assert!(script.line("10:01 grant eve at r7 by eve").contains("FieldInvalid"));
    script.run("10:02 approve r7");
    assert!(script.line("10:03 grant eve at r7 by eve").contains("StaffGranted"));
}
