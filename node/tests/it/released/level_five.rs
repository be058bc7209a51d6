//! Commands, fields and rules that began with level 5.

use super::scene::{SAME, Scene, YES};
use domain::account::{
    AttemptCommand, ChangeProfile, CodePurpose, LATE_SUCCESSORS, OwnCommand, SendCode,
};
use domain::city::Operate;
use domain::company::CompanyCommand;
use domain::language::*;
use domain::level::RaiseLevel;
use domain::limits::{CODE_MS, REFRESH_GRACE_MS, SEALED_BYTES};
use domain::script::digest;
use domain::sealed::Sealed;
use domain::setup::{SetSetup, SetupPart};
use domain::shop::{SettleStanding, ShopCommand};
use domain::time::HOUR_MS;
use domain::working::*;
use domain::{Actor, Command, Level};

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.send("system", Command::RaiseLevel(RaiseLevel { to: Level::FIVE }), SAME);
    heartbeat(scene);
    scene.send("r1-own", Command::Operate(Operate::KeepHistory), "Forbidden");
    scene.send("op", Command::Operate(Operate::KeepHistory), YES);
    late_refreshes(scene);
    repeated_code_requests(scene);
    food_filter(scene);
    late_repeats(scene);
    money_gate(scene);
    money_guards(scene);
    callers_of_a_paused_kitchen(scene);
    offers(scene);
    regular_clients(scene);
    language_packs(scene);
    country_terms(scene);
    working_time(scene);
    new_keys(scene);
}

fn country_terms(scene: &mut Scene<'_>) {
    for wrong in
        ["age 15", "age 26", "age 18 lower 15", "age 18 lower 18", "lower 16", "papers USA"]
    {
        scene.line(&format!("terms country {wrong}"), "FieldInvalid");
    }
    scene.lines(&[
        "terms country age 16",
        "terms country age 25 lower 24 papers US",
        "open r1-age",
    ]);
    scene.edited("menu r1-age by op: wine 900", YES, |command| {
        let Command::PutMenu(menu) = command else { return };
        menu.dishes.iter_mut().for_each(|dish| dish.alcohol = true);
    });
    scene.lines(&["place o1-age at r1-age by ana-age pickup: 1 wine", "terms country"]);
}

fn language_packs(scene: &mut Scene<'_>) {
    let set = |tag: &str, change: &dyn Fn(&mut SetLanguage)| {
        let mut wish = SetLanguage::default();
        wish.pack.tag = tag.to_owned();
        change(&mut wish);
        Command::Company(CompanyCommand::SetLanguage(Box::new(wish)))
    };
    let words =
        |bytes| set("it", &|it| it.paper_words = [(String::new(), "a".repeat(bytes))].into());
    let texts = |bytes: usize| {
        let text = Translation { source: 1, forms: vec!["a".repeat(bytes - 2)] };
        set("it", &|it| it.pack.texts = [(String::new(), text.clone())].into())
    };
    let plurals = |bytes| set("it", &|it| it.pack.plurals = "1".repeat(bytes));
    scene.send("r1-own", words(1), "Forbidden");
    for (command, expected) in [
        (set("IT", &|_| ()), "FieldInvalid"),
        (plurals(PLURAL_RULE_BYTES + 1), "FieldInvalid"),
        (plurals(PLURAL_RULE_BYTES), YES),
        (texts(PACK_BYTES + 1), "FieldInvalid"),
        (texts(PACK_BYTES), YES),
        (words(PAPER_WORDING_BYTES + 1), "FieldInvalid"),
        (words(PAPER_WORDING_BYTES), YES),
        (set("it", &|it| it.removes = true), YES),
        (set("it", &|it| it.removes = true), SAME),
    ] {
        scene.send("op", command, expected);
    }
    for (number, letter) in ('a'..='z').enumerate().take(PACKS + 1) {
        let expected = if number < PACKS { YES } else { "FieldInvalid" };
        scene.send("op", set(&format!("q{letter}"), &|_| ()), expected);
    }
    // The papers of the following orders name these words.
    let own = set("qa", &|it| it.paper_words = [("paper.TOTAL".into(), "Sum".into())].into());
    scene.send("op", own.clone(), YES);
    scene.send("op", own, SAME);
}

fn working_time(scene: &mut Scene<'_>) {
    scene.lines(&["open r1-job", "signup ann-job", "courier emma", "employ emma cost 1500"]);
    scene.line("employ emma cost 1500", SAME);
    scene.line("employ emma from 2020-01-01", "FieldInvalid");
    scene.line("employ emma by emma", "Forbidden");
    let (courier_id, began) = (scene.script.courier_id("emma"), scene.script.city.at);
    let mut shifts = WeeklyShifts::default();
    shifts.week.0.fill(vec![domain::calendar::Range { from: 0, to: 720 }]);
    for (by, version, expected) in
        [("emma", 0, "Forbidden"), ("op", 1, "VersionChanged"), ("op", 0, YES), ("op", 0, SAME)]
    {
        let rotas = vec![RotaChange { courier_id, shifts: shifts.clone(), version: Some(version) }];
        scene.send(by, WorkingCommand::SetRotas(SetRotas { rotas }).into(), expected);
    }
    scene.lines(&[
        "place o1-job at r1-job by ann-job: 1 ramen",
        "pay o1-job",
        "accept o1-job by r1-job",
        "ready o1-job by r1-job",
        "offer o1-job to emma",
        "take o1-job by emma",
        "pick_up o1-job by emma",
        "deliver o1-job by emma",
        "offline emma",
        "online emma",
    ]);
    scene.wait(25 * HOUR_MS);
    scene.fire_deadlines();
    for (hours, expected) in [(25, "FieldInvalid"), (2, YES), (2, SAME)] {
        let times =
            ShiftTimes { from: began, until: began.plus_ms(hours * HOUR_MS), breaks: vec![] };
        let (replaces, times, reason) = (Some(began), Some(times), Sealed::default());
        let wish = CorrectHours { courier_id, replaces, times, reason };
        scene.send("op", WorkingCommand::CorrectHours(wish).into(), expected);
    }
    let of = domain::quality::QualitySubject::Courier(courier_id);
    for (day, expected) in
        [("1999-12-31", "FieldInvalid"), ("2030-01-01", YES), ("2030-01-01", SAME)]
    {
        let valid_until = [(CheckKind::Insurance, day.parse().unwrap())].into();
        scene.send("op", WorkingCommand::SetChecks(Checks { of, valid_until }).into(), expected);
    }
    scene.line("erase emma by op", YES);
}

fn regular_clients(scene: &mut Scene<'_>) {
    scene.line("open r1-std", YES);
    for (line, expected) in [
        ("hire o1-std at r1-std opens 30 closes 45 till 7", YES),
        ("hire o2-std at r1-std opens 30 closes 44", "FieldInvalid"),
        ("hire o2-std at r1-std till 7", SAME),
        ("rehire o1-std at r1-std opens 60 closes 120", YES),
        ("unhire o1-std at r1-std", YES),
        ("hire o2-std at r1-std till 7", YES),
        ("standing s1 at r1-std last -1", "FieldInvalid"),
        ("standing s1 at r1-std", YES),
        ("standing s1 at r1-std", SAME),
        ("standing s1 at r1-std skip 3", YES),
        ("book o3-std at r1-std of s1 collect 1000000000000", YES),
        ("settle_standing s1 at r1-std day 5", SAME),
        ("standing s1 at r1-std skip 4", YES),
        ("book o3-std at r1-std of s1", YES),
        ("unhire o3-std at r1-std", YES),
        ("unhire o2-std at r1-std", YES),
        ("standing s2 at r1-std", YES),
        ("book o4-std at r1-std of s2 collect 1000000000000", YES),
    ] {
        scene.line_now(line, expected);
    }
    let failed = scene.script.city.standing_lists.values().next().unwrap().failures[0];
    let (standing_id, restaurant_id) = (failed.standing_id, scene.script.restaurant_id("r1-std"));
    let wish = SettleStanding { standing_id, restaurant_id, date: failed.date, retry: false };
    scene.send("r1-std", ShopCommand::SettleStanding(wish).into(), YES);
    scene.lines(&["end_standing s1 at r1-std", "end_standing s2 at r1-std"]);
    scene.line("standing s1 at r1-std", "IdReused");
}

fn offers(scene: &mut Scene<'_>) {
    scene.lines(&["open r1-offer", "signup ann-offer", "terms selling restaurant"]);
    scene.line("login op session op-offer token a", YES);
    let account_id = scene.script.account_id("op");
    let session_id = Some(scene.script.session_id("op-offer"));
    let epoch = scene.script.city.accounts[&account_id].epoch;
    for (line, expected) in [
        ("coupon CITY percent 50 auto only r1-offer", "FieldInvalid"),
        ("coupon CITY percent 50 on ramen/tea auto only r1-offer budget 600", YES),
        ("voucher GIFT-OFFER to ann-offer amount 2000", YES),
    ] {
        let (_, command) = scene.script.commands(&format!("0:00 {line}")).1.remove(0);
        scene.send_as(Actor::Account { account_id, session_id, epoch }, command, expected);
    }
    scene.line("coupon CARD fixed 500 nth 21 auto only r1-offer by_restaurant", "FieldInvalid");
    scene.lines(&[
        "coupon CARD fixed 500 nth 2 auto only r1-offer by_restaurant",
        "coupon TWO percent 100 set 2 under all auto only r1-offer by_restaurant",
        "coupon WAY percent 50 off_way first auto only r1-offer by_restaurant of r1-offer",
        "edit r1-offer: tea 400",
        "quote q1-offer at r1-offer by ann-offer pickup: 1 ramen",
    ]);
    for (order, goods) in [("o1-offer", ": 1 ramen"), ("o2-offer", " coupon GIFT-OFFER: 2 gyoza")] {
        scene.line(&format!("place {order} at r1-offer by ann-offer cash pickup{goods}"), YES);
        for step in
            ["accept # by r1-offer", "ready # by r1-offer", "hand_over # by r1-offer pin 123456"]
        {
            scene.line(&step.replace('#', order), YES);
        }
        scene.line(&format!("refund {order} as f{order} restaurant: 1 of 0"), YES);
    }
    scene.lines(&[
        "claim o2-offer as c-offer missing by ann-offer: 1 of 0",
        "settle c-offer to_voucher as g-offer",
    ]);
    scene.line("place o3-offer from q1-offer by ann-offer cash", "QuoteExpired");
    scene.line("place o3-offer at r1-offer by ann-offer cash: 1 tea, 1 gyoza", YES);
    scene.line("cancel o3-offer by ann-offer", YES);
}

fn callers_of_a_paused_kitchen(scene: &mut Scene<'_>) {
    scene.lines(&["open r1-call", "signup ann-call", "pause r1-call by r1-call today"]);
    scene.line("quote q1-call at r1-call by ann-call: 1 ramen", "RestaurantPaused");
    scene.line("quote q2-call at r1-call by r1-call: 1 ramen", YES);
    scene.line("place o1-call from q2-call by r1-call", "RestaurantPaused");
    scene.line("pause r1-call by r1-call", YES);
}

fn late_refreshes(scene: &mut Scene<'_>) {
    scene.lines(&["signup cellar", "login cellar session cellar token a"]);
    scene.line("rotate cellar from a to b late never", YES);
    scene.wait(REFRESH_GRACE_MS);
    scene.line("rotate cellar from a to b late never", SAME);
    scene.wait(1);
    for late in 0..=LATE_SUCCESSORS {
        for expected in [YES, SAME] {
            scene.line(&format!("rotate cellar from a to b late b{late}"), expected);
        }
    }
    scene.line("rotate cellar from b0 to c late never", "CredentialsWrong");
    scene.lines(&["rotate cellar from b1 to c late never", "rotate cellar from b to d over c"]);
    scene.line("rotate cellar from c to e late never", "SessionUnknown");
}

fn repeated_code_requests(scene: &mut Scene<'_>) {
    let (login, code, request) = (digest("cellar@example.org"), digest("1"), Some(digest("key")));
    let purpose = CodePurpose::LogIn;
    let send = SendCode { login, purpose, code, from: None, to_strangers: None, request };
    let send = Command::Attempt(Box::new(AttemptCommand::SendCode(send)));
    for (wait_ms, expected) in [(0, YES), (CODE_MS - 1, SAME), (1, YES)] {
        scene.wait(wait_ms);
        scene.send("anyone", send.clone(), expected);
    }
}

fn food_filter(scene: &mut Scene<'_>) {
    let account_id = scene.script.account_id("cellar");
    for (bytes, expected) in
        [(SEALED_BYTES + 1, "FieldInvalid"), (9, YES), (0, YES), (0, SAME), (9, YES)]
    {
        let food_filter = Some(Sealed(vec![3; bytes]));
        let wish = ChangeProfile { food_filter, ..ChangeProfile::none(account_id) };
        scene.send("cellar", Command::Own(Box::new(OwnCommand::Profile(wish))), expected);
    }
}

fn new_keys(scene: &mut Scene<'_>) {
    let (part, sealed) = (SetupPart::Keys, Some(Sealed(vec![1; 9])));
    let set = Command::SetSetup(SetSetup { part, expected_version: 0, sealed });
    scene.send("r1-own", set.clone(), "Forbidden");
    scene.send("op", set.clone(), "LoginNotFresh");
    scene.line("login op session op-keys token a", YES);
    let account_id = scene.script.account_id("op");
    let session_id = Some(scene.script.session_id("op-keys"));
    let epoch = scene.script.city.accounts[&account_id].epoch;
    for expected in [YES, "SessionEnded"] {
        scene.send_as(Actor::Account { account_id, session_id, epoch }, set.clone(), expected);
    }
    scene.send("op", set, SAME);
}

fn heartbeat(scene: &mut Scene<'_>) {
    let set = |expected_version, sealed| {
        Command::SetSetup(SetSetup { part: SetupPart::Heartbeat, expected_version, sealed })
    };
    for (by, expected) in [("r1-own", "Forbidden"), ("op", "LoginNotFresh"), ("system", YES)] {
        scene.send(by, set(0, Some(Sealed(vec![1; 9]))), expected);
    }
    scene.send("system", set(1, None), YES);
}

fn money_gate(scene: &mut Scene<'_>) {
    scene.lines(&["open r1-gate", "courier carl-gate"]);
    for order in ["o1-gate", "o2-gate"] {
        let lines = [
            "place # at r1-gate by ann-gate cash: 2 ramen",
            "accept # by r1-gate",
            "ready # by r1-gate",
            "offer # to carl-gate by op",
            "take # by carl-gate",
            "pick_up # by carl-gate",
            "deliver # by carl-gate",
        ];
        lines.iter().for_each(|line| scene.line(&line.replace('#', order), YES));
    }
    scene.lines(&[
        "withheld r1-gate order o2-gate refuse",
        "refund o2-gate as f1-gate restaurant: 1 of 0",
        "hand_in carl-gate amount 3000",
        "hand_in carl-gate amount -2500",
        "withheld r1-gate pay",
    ]);
}

fn money_guards(scene: &mut Scene<'_>) {
    let deliver = "ready # by r1-gate; offer # to carl-gate by op; \
        take # by carl-gate; pick_up # by carl-gate; deliver # by carl-gate";
    let lines = [
        ("o3-gate", "place # at r1-gate by ann-gate cash: 2 ramen; add #: 1 tea"),
        ("o3-gate", "agree # => Forbidden; disagree # by ann-gate; add #: 1 gyoza"),
        ("o3-gate", "agree # by ann-gate; agree # by ann-gate => ProposalClosed"),
        ("o3-gate", "accept # by r1-gate"),
        ("o3-gate", deliver),
        ("o3-gate", "tip # as t-gate by ann-gate; refund # as f2-gate amount 100"),
        ("o3-gate", "correct # under_way => FieldInvalid; correct # unpaid"),
        ("o3-gate", "refund # as f3-gate amount 100; clear ann-gate debt DEBT forgiven"),
        ("o3-gate", "refund # as f4-gate amount 100 => OverCaptured"),
        ("o4-gate", "phone_order # at r1-gate cash for eva-gate: 1 ramen"),
        ("o4-gate", deliver),
        ("o4-gate", "correct # unpaid"),
        ("o5-gate", "place # at r1-gate by eva-gate cash: 1 ramen => CashBarred"),
        ("o6-gate", "credit r1-gate limit 20000"),
        ("o6-gate", "grant carl-gate at r1-gate manager; hire # at r1-gate tip 4500 => TipTooHigh"),
        ("o6-gate", "hire # at r1-gate by carl-gate; offer # to carl-gate by op => NotOfferable"),
        ("o7-gate", "hire # at r1-gate; offer # to carl-gate by op; take # by carl-gate"),
        ("o7-gate", "rehire # at r1-gate collect 50000 => FieldInvalid"),
        ("o7-gate", "terms selling restaurant allowance 5000"),
        (
            "o7-gate",
            "rehire # at r1-gate collect 500; terms selling restaurant allowance 100; unhire # at r1-gate",
        ),
        ("o6-gate", "adjust r1-gate amount -9000; sell r1-gate to b by carl-gate => FieldInvalid"),
        ("o6-gate", "unhire # at r1-gate"),
    ];
    for (order, lines) in lines {
        for line in lines.replace('#', order).split("; ") {
            let (line, expected) = line.split_once(" => ").unwrap_or((line, YES));
            let ann = scene.script.account_id("ann-gate");
            let debt = scene.script.city.tabs.get(&ann).map_or(0, |it| it.debt.0);
            scene.line(&line.replace("DEBT", &debt.to_string()), expected);
        }
    }
}

fn late_repeats(scene: &mut Scene<'_>) {
    let keyed = |scene: &mut Scene<'_>, line: &str, expected: &str| {
        let key = Some(super::corrections::key(line));
        scene.edited(line, expected, |command| {
            if let Command::ProposeSubstitution(it) = command {
                it.key = key;
            } else if let Command::OfferDelivery(it) = command {
                it.key = key;
            } else if let Command::UnassignDelivery(it) = command {
                it.key = key;
            }
        });
    };
    scene.lines(&[
        "open r1-twice",
        "courier carl-twice",
        "place o1-twice at r1-twice by ann-twice: 2 ramen",
        "pay o1-twice",
        "accept o1-twice by r1-twice",
    ]);
    let propose = "propose o1-twice line 0 fewer 1 by r1-twice";
    keyed(scene, propose, YES);
    scene.line("answer o1-twice accept by ann-twice", YES);
    keyed(scene, propose, SAME);
    let (offer, take) = ("offer o1-twice to carl-twice by op", "take o1-twice by carl-twice");
    keyed(scene, offer, YES);
    scene.line(take, YES);
    keyed(scene, "unassign o1-twice", YES);
    keyed(scene, offer, SAME);
    scene.lines(&[offer, take]);
    keyed(scene, "unassign o1-twice", SAME);
    scene.line("cancel o1-twice by op", YES);
}
