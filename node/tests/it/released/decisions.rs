//! Decisions about people, their reviews, and reports of content, for the log of level 4.

use super::scene::{SAME, Scene, YES};
use domain::books::BooksCommand;
use domain::correction::{CorrectDelivered, DeliveryTruth};
use domain::decision::DecisionState::{Dismissed, Made, Reversed, Upheld};
use domain::decision::{
    AskReview, Content, DecisionCommand, DecisionState, Explained, ReportContent, SettleDecision,
};
use domain::fraud::{FraudCommand, PutFraudRules};
use domain::ids::{BookingId, DecisionId, RatingId};
use domain::ledger::{AdjustPay, Holder, Payee};
use domain::limits::{DECISION_ANSWER_MS, REPORTS_A_DAY};
use domain::money::Money;
use domain::order::Fault;
use domain::payment::{DifferenceKind, RecordDifference, Remedy, SettleDifference};
use domain::payout::{DecideUncollected, SetCommission};
use domain::quality::QualitySubject;
use domain::rating::{ReportReason, Tally};
use domain::sealed::Digest;
use domain::shop::{AgreedTerms, SetAgreement, ShopCommand};
use domain::{Command, Event};

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.lines(&["open r1-why auto", "courier carl-why"]);
    withheld_pay(scene);
    taken_pay(scene);
    card_refunds(scene);
    marks_and_fraud(scene);
    restrictions(scene);
    reports(scene);
    commission(scene);
}

fn newest(scene: &Scene<'_>) -> DecisionId {
    let mut events = scene.script.outcomes.last().unwrap().events.iter().rev();
    events
        .find_map(|it| {
            if let Event::DecisionChanged { decision_id, .. } = it {
                Some(*decision_id)
            } else {
                None
            }
        })
        .expect("a decision")
}

/// Confirms the proposal of the last entry.
pub(super) fn confirm(scene: &mut Scene<'_>) {
    let wish = SettleDecision { decision_id: newest(scene), state: Made, answer: String::new() };
    scene.send("op", DecisionCommand::Settle(wish).into(), YES);
}

#[track_caller]
fn settle(scene: &mut Scene<'_>, decision_id: DecisionId, state: DecisionState, expected: &str) {
    let command = Command::from(DecisionCommand::Settle(SettleDecision {
        decision_id,
        state,
        answer: "checked".to_owned(),
    }));
    scene.send("r1-why", command.clone(), "Forbidden");
    scene.send(
        "op",
        Command::Explained(Box::new(Explained { command, explanation: "rude".to_owned() })),
        expected,
    );
}

/// Plays lines about an order that the courier has taken. `#` stands for the order.
fn carried(scene: &mut Scene<'_>, order: &str, then: &str) {
    let taken = "place # at r1-why by ann-# cash: 2 ramen; ready # by r1-why; offer # to carl-why; \
                 take # by carl-why";
    format!("{taken}; {then}")
        .replace('#', order)
        .split("; ")
        .for_each(|line| scene.line(line, YES));
}

/// Earnings of the courier, and the number of problems in their score.
fn standing(scene: &mut Scene<'_>) -> (i64, i64) {
    let id = scene.script.courier_id("carl-why");
    let city = &scene.script.city;
    let score = city.qualities[&QualitySubject::Courier(id)].score(city.at, Tally::default());
    (-city.balances[&Holder::Courier(id)].amount.0, score.parts.iter().map(|it| it.count).sum())
}

fn withheld_pay(scene: &mut Scene<'_>) {
    let lost = "pick_up # by carl-why; direct # lost by op";
    carried(scene, "o1-why", lost);
    let (decision_id, (pay, _)) = (newest(scene), standing(scene));
    assert!(pay > 0);
    let ask = |text: &str| {
        DecisionCommand::AskReview(AskReview { decision_id, text: text.to_owned() }).into()
    };
    scene.send("carl-why", ask("early"), "DecisionUnknown");
    for (state, expected) in
        [(Reversed, "DecisionClosed"), (Made, YES), (Made, SAME), (Upheld, "DecisionClosed")]
    {
        settle(scene, decision_id, state, expected);
    }
    assert_eq!(standing(scene), (0, 1));
    for (by, text, expected) in [
        ("r1-why", "no", "DecisionUnknown"),
        ("carl-why", "", "FieldInvalid"),
        ("carl-why", "no", YES),
        ("system", "no", SAME),
        ("op", "more", "DecisionClosed"),
    ] {
        scene.send(by, ask(text), expected);
    }
    for (state, expected) in
        [(Upheld, YES), (Reversed, YES), (Reversed, SAME), (Made, "DecisionClosed")]
    {
        settle(scene, decision_id, state, expected);
    }
    assert_eq!(standing(scene), (pay, 0));

    // Pay that was refused as uncollected is not taken a second time.
    carried(scene, "o2-why", lost);
    let (proposal, payee) = (newest(scene), Payee::Courier(scene.script.courier_id("carl-why")));
    let wish = DecideUncollected {
        booking_id: BookingId([67; 16]),
        payee,
        order_id: None,
        amount: Money(pay),
        pay: false,
        reason: "odd".to_owned(),
        request: Digest([1; 32]),
    };
    scene.send("op", Command::Books(Box::new(BooksCommand::DecideUncollected(wish))), YES);
    settle(scene, proposal, Made, "DecisionClosed");
    assert_eq!(standing(scene), (pay, 1));

    carried(
        scene,
        "o3-why",
        "pick_up # by carl-why; fail # by carl-why damaged; direct # returning by op; \
         returned # by carl-why code 4321",
    );
    settle(scene, newest(scene), Dismissed, YES);
    assert_eq!(scene.script.withheld(payee), []);
    carried(scene, "o4-why", lost);
    for (ms, problems) in [(DECISION_ANSWER_MS - 1, 2), (1, 1)] {
        scene.wait(ms);
        scene.fire_deadlines();
        assert_eq!(standing(scene), (3 * pay, problems));
    }
}

fn taken_pay(scene: &mut Scene<'_>) {
    let delivered =
        "pick_up # by carl-why; deliver # by carl-why; claim # as c-# by ann-# missing: 1 of 0";
    for (order, line) in [
        ("o5-why", "refund o5-why as ref1-why amount 137 courier"),
        ("o6-why", "settle c-o6-why as ref2-why amount 137 courier"),
    ] {
        carried(scene, order, delivered);
        let before = standing(scene);
        scene.line(line, YES);
        assert!(standing(scene).0 < before.0 && standing(scene).1 > before.1);
        settle(scene, newest(scene), Reversed, YES);
        assert_eq!(standing(scene), before);
    }
    carried(scene, "o7-why", "cancel # by op courier_at_fault");
    settle(scene, newest(scene), Reversed, YES);
    carried(scene, "o8-why", "pick_up # by carl-why; remake # unpaid");
    settle(scene, newest(scene), Reversed, YES);
    scene.line("cancel o8-why by op", YES);
    carried(scene, "o9-why", "pick_up # by carl-why; deliver # by carl-why");
    let wish = CorrectDelivered {
        order_id: scene.script.order_id("o9-why"),
        key: super::corrections::key("why"),
        truth: DeliveryTruth::NotDelivered,
        fault: Fault::Courier,
        reason: "kept".to_owned(),
    };
    let before = standing(scene);
    scene.send("op", domain::correction::CorrectionCommand::CorrectDelivered(wish).into(), YES);
    settle(scene, newest(scene), Reversed, YES);
    assert_eq!(standing(scene), before);
    let payee = Payee::Courier(scene.script.courier_id("carl-why"));
    let wish = AdjustPay {
        booking_id: BookingId([68; 16]),
        payee,
        amount: Money(-1),
        reason: "bag".to_owned(),
        request: Digest([1; 32]),
    };
    scene.send("op", Command::Books(Box::new(BooksCommand::AdjustPay(wish))), YES);
}

fn card_refunds(scene: &mut Scene<'_>) {
    let lines = "place # at r1-why by ann-#: 2 ramen; pay #; ready # by r1-why; \
                 offer # to carl-why; take # by carl-why; pick_up # by carl-why; \
                 deliver # by carl-why; pay #";
    lines.replace('#', "o10-why").split("; ").for_each(|line| scene.line(line, YES));
    // A refund that fails after its reversal must not leave a gain.
    let before = standing(scene);
    scene.line("refund o10-why as ref3-why amount 137 courier", YES);
    settle(scene, newest(scene), Reversed, YES);
    scene.line("pay o10-why declined", YES);
    assert_eq!(standing(scene), before);

    let (order_id, kind) = (scene.script.order_id("o10-why"), DifferenceKind::Refunded);
    let payment_id = Some(scene.script.city.orders[&order_id].payment_id);
    let [gateway_ref, ours, theirs] =
        ["ch_why".to_owned(), Money(0).to_string(), Money(50).to_string()];
    let key = domain::payment::difference_key(&gateway_ref, kind);
    scene.send(
        "system",
        Command::RecordDifference(RecordDifference { gateway_ref, payment_id, kind, ours, theirs }),
        YES,
    );
    let wish = SettleDifference {
        key,
        revision: scene.script.city.index,
        remedy: Remedy::Refund(Fault::Courier),
        reason: "by hand".to_owned(),
    };
    scene.send("op", Command::Books(Box::new(BooksCommand::SettleDifference(wish))), YES);
}

fn marks_and_fraud(scene: &mut Scene<'_>) {
    let rules = scene.script.city.fraud_rules.clone().unwrap();
    scene.line(
        &format!("rules enforce if {}: device_accounts 2 40, card_accounts 2 80", rules.version),
        YES,
    );
    scene.lines(&[
        "place f1-why at r1-why by eva-why device d-why card c-why: 2 ramen",
        "place f2-why at r1-why by max-why device d-why: 2 ramen",
        "decide f2-why deny",
        "place f3-why at r1-why by tim-why: 2 ramen",
        "pay f3-why declined",
    ]);
    scene.line("retry f3-why as p3-why by tim-why card c-why", "OrderDeclined");
    let refused = "place f4-why at r1-why by lea-why card c-why: 2 ramen";
    scene.line(refused, "OrderDeclined");
    settle(scene, newest(scene), Reversed, YES);
    scene.line(refused, YES);
    let wish = PutFraudRules {
        set: rules.set.clone(),
        if_version: rules.version + 1,
        reason: String::new(),
    };
    scene.send("op", Command::Fraud(Box::new(FraudCommand::PutRules(wish))), YES);

    // Two people have used this device, and neither may read words about the other.
    scene.edited("ban d-why device", YES, |it| {
        *it = Command::Explained(Box::new(Explained {
            command: it.clone(),
            explanation: "Eva".to_owned(),
        }))
    });
    assert_eq!(scene.script.city.decisions[&newest(scene)].explanation, "");
}

fn restrictions(scene: &mut Scene<'_>) {
    let id = scene.script.courier_id("carl-why");
    let may_carry = |scene: &Scene<'_>| scene.script.city.couriers[&id].may_carry();
    scene.line("quarantine carl-why", YES);
    assert!(may_carry(scene));
    settle(scene, newest(scene), Made, YES);
    assert!(!may_carry(scene));
    scene.line("quarantine carl-why off by op", YES);
    scene.line("quarantine carl-why", YES);
    settle(scene, newest(scene), Dismissed, YES);
    scene.line("quarantine carl-why", SAME);
    for line in ["ban ann-o1-why for spam", "ban r1-why restaurant for dirt"] {
        scene.line(line, YES);
        settle(scene, newest(scene), Reversed, YES);
    }

    // Reversing a restriction that was replaced leaves its successor.
    for line in ["ban carl-why courier for", "measure carl-why courier pause for"] {
        let both = ["first", "second"].map(|why| {
            scene.wait(1);
            scene.line(&format!("{line} {why}"), YES);
            newest(scene)
        });
        for decision in both {
            assert!(!may_carry(scene));
            settle(scene, decision, Reversed, YES);
        }
        assert!(may_carry(scene));
    }
}

fn reports(scene: &mut Scene<'_>) {
    let (at, rating) =
        (scene.script.restaurant_id("r1-why"), RatingId::of(scene.script.order_id("o5-why")));
    let report = |content, number: usize| {
        DecisionCommand::Report(ReportContent {
            content,
            reason: ReportReason::Abuse,
            text: number.to_string(),
            from: Digest([1; 32]),
        })
        .into()
    };
    let stars = |scene: &Scene<'_>| scene.script.city.restaurants[&at].rating_sum;
    scene.send("anyone", report(Content::Review(rating), 0), "FieldInvalid");
    scene.line("rate o5-why by ann-o5-why stars 2", YES);
    scene.send("anyone", report(Content::Review(rating), 0), YES);
    settle(scene, newest(scene), Made, YES);
    let hidden = newest(scene);
    scene.as_founder("role carl-why support");
    let own = SettleDecision { decision_id: hidden, state: Reversed, answer: String::new() };
    scene.send("carl-why", DecisionCommand::Settle(own).into(), "OwnMatter");
    // Neither an edit nor the end of a ban lets hidden stars count.
    scene.lines(&["rate o5-why by ann-o5-why stars 1", "ban ann-o5-why", "unban ann-o5-why"]);
    scene.fire_deadlines();
    assert_eq!(stars(scene), 0);
    settle(scene, hidden, Reversed, YES);
    assert_eq!(stars(scene), 1);

    let dish = scene.script.city.menus[&at].dish_ids[0];
    for number in 1..REPORTS_A_DAY {
        scene.send("anyone", report(Content::Dish(at, dish), number), YES);
    }
    let last = newest(scene);
    scene.send("anyone", report(Content::Dish(at, dish), 1), SAME);
    scene.send("anyone", report(Content::Dish(at, dish), 0), "TooOften");
    settle(scene, last, Made, YES);
    let hidden = newest(scene);
    scene.line("menu r1-why", SAME);
    assert!(scene.script.city.dishes[&(at, dish)].hidden);
    settle(scene, hidden, Reversed, YES);
    assert!(!scene.script.city.dishes[&(at, dish)].hidden);
}

fn commission(scene: &mut Scene<'_>) {
    let (restaurant_id, from) =
        (scene.script.restaurant_id("r1-why"), scene.script.city.at.plus_ms(1_000));
    let terms = AgreedTerms { own_page_millionths: Some(1), ..AgreedTerms::default() };
    let agreed = ShopCommand::SetAgreement(SetAgreement { restaurant_id, terms });
    let own = BooksCommand::SetCommission(SetCommission {
        restaurant_id,
        millionths: Some(300_000),
        from: Some(from),
    });
    for command in [
        DecisionCommand::AnnounceCommission(vec![restaurant_id]).into(),
        Command::Books(Box::new(own)),
        Command::Shop(Box::new(agreed)),
    ] {
        for (by, expected) in [("r1-why", "Forbidden"), ("op", YES), ("op", SAME)] {
            scene.send(by, command.clone(), expected);
        }
    }
    let terms = &scene.script.city.payees[&Holder::Restaurant(restaurant_id)];
    assert_eq!([-1, 0].map(|ms| terms.commission_at(from.plus_ms(ms))), [None, Some(300_000)]);
}
