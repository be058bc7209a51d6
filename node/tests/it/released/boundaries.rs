//! Both sides of the limits of level 4, and the rules that only rare cases show.

use super::corrections::key;
use super::level_three::visits::{HOME, admit};
use super::logins::{send_code, use_code};
use super::scene::{Scene, YES};
use domain::account::CodePurpose;
use domain::account::security::OwnContact;
use domain::account::visit::{
    AccountAtHome, FollowHome, HomeFacts, HomeState, Logouts, RevocationCommand, VisitCommand,
};
use domain::books::BooksCommand;
use domain::calendar::LocalDate;
use domain::city::{DayStart, Disruption, TermsSection};
use domain::correction::{CorrectionCommand as Correction, *};
use domain::coupon::GiveVoucher;
use domain::courier::{SetCourierShift, Shift, ShiftChange};
use domain::delivery::DispatchCommand;
use domain::ids::{AccountId, BookingId, DisruptionId, OrderId};
use domain::key::{KeyCommand, Scope};
use domain::ledger::{AdjustPay, Holder, Payee};
use domain::limits::*;
use domain::money::Money;
use domain::order::{Fault, OrderContent, OrderTiming};
use domain::paper::{IssueInvoices, ReissueReceipt};
use domain::payment::{DifferenceKind, RecordDifference};
use domain::payout::{
    CompanyName, Employment, SealedTaxDetails, SetRestaurantCompany, SetTaxDetails,
};
use domain::script::{NUMBER, digest};
use domain::sealed::Sealed;
use domain::shop::{ShopCommand, Tariff};
use domain::time::{DAY_MS, HOUR_MS, Timestamp};
use domain::{AccessCommand, Actor, Command};

const INVALID: &str = "FieldInvalid";
const SUPPORT: &str = "SupportNeeded";

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.play(include_str!("boundaries.txt"));
    fields(scene);
    lists(scene);
    visitor(scene);
    changes(scene);
    additions(scene);
    steps_back(scene);
    disruptions(scene);
    vouchers(scene);
    payees(scene);
    late_corrections(scene);
    invoices(scene);
    scene.line("terms selling restaurant allowance 100", YES);
}

/// Runs lines that `; ` separates. `#` stands for `name`.
#[track_caller]
fn play(scene: &mut Scene<'_>, name: &str, lines: &str) {
    for line in lines.replace('#', name).split("; ") {
        scene.line(line, YES);
    }
}

/// The numbers from 1 to one above a limit, with the answer to each.
fn up_to(most: usize, then: &str) -> impl Iterator<Item = (usize, &str)> {
    (1..=most + 1).map(move |number| (number, if number > most { then } else { YES }))
}

/// The number above a limit and the limit itself, with the answer to each.
fn around(most: usize) -> [(usize, &'static str); 2] {
    [(most + 1, INVALID), (most, YES)]
}

fn books(command: BooksCommand) -> Command {
    Command::Books(Box::new(command))
}

fn fields(scene: &mut Scene<'_>) {
    scene.edited("menu r1-end: ramen 1200, beer 400", YES, |command| {
        let Command::PutMenu(menu) = command else { return };
        menu.dishes[1].alcohol = true;
    });
    let line = "place o11-end at r1-end by cy-end cash pickup: 1 beer, 1 ramen";
    scene.edited(line, YES, |command| {
        let Command::PlaceOrder(order) = command else { return };
        order.from_page = true;
    });
    play(scene, "o11-end", "ready # by r1-end; hand_over # by r1-end pin 123456 age");
    let tariff = Some(Tariff { base: Money(400), included_m: 1_000, per_km: Money(90) });
    scene.edited("credit r1-end limit 50000", YES, |command| {
        let Command::Shop(shop) = command else { return };
        let ShopCommand::SetAgreement(it) = &mut **shop else { return };
        (it.terms.tariff, it.terms.own_delivery_millionths) = (tariff, Some(50_000));
    });
    scene.line("hire o17-end at r1-end", YES);
    for (size, expected) in [(1_000, INVALID), (999, YES)] {
        scene.edited("hire o12-end at r1-end", expected, |command| {
            let Command::Shop(shop) = command else { return };
            let ShopCommand::RequestCourier(it) = &mut **shop else { return };
            (it.size, it.quoted) = (size, Some(Money(555)));
        });
    }
    scene.lines(&["unhire o12-end at r1-end", "unhire o17-end at r1-end"]);
    scene.edited("key k1-end by op for r1-end: orders", YES, |command| {
        let Command::Access(access) = command else { return };
        let AccessCommand::Key(KeyCommand::Make(key)) = &mut **access else { return };
        key.scopes.insert(Scope::Deliveries);
    });
    for (begins_hour, expected) in [(DAY_START_HOUR + 1, INVALID), (DAY_START_HOUR, YES), (0, YES)]
    {
        scene.edited("terms methods", expected, |command| {
            let Command::SetTerms(terms) = command else { return };
            terms.section = TermsSection::Day(DayStart { begins_hour });
        });
    }
    for (letters, expected) in around(TEXT_LETTERS) {
        let (gateway_ref, ours, theirs) = ("ch_end".into(), String::new(), "a".repeat(letters));
        let kind = DifferenceKind::OnlyTheirs;
        let wish = RecordDifference { gateway_ref, payment_id: None, kind, ours, theirs };
        scene.send("system", Command::RecordDifference(wish), expected);
    }
}

fn lists(scene: &mut Scene<'_>) {
    for (number, expected) in up_to(PAGE_SLUGS, INVALID) {
        scene.line(&format!("shop r1-night slug night-{number}"), expected);
    }
    scene.line("shop r1-end slug night-1", INVALID);
    for (count, letters, expected) in [(41, 9, INVALID), (1, 41, INVALID), (40, 40, YES)] {
        scene.edited("terms methods", expected, |command| {
            let Command::SetTerms(terms) = command else { return };
            let TermsSection::Methods(all) = &mut terms.section else { return };
            all[0].name = "a".repeat(letters);
            *all = vec![all[0].clone(); count];
        });
    }
    scene.line("terms methods", YES);
    let (courier_id, mut from) = (scene.script.courier_id("carl-end"), scene.script.city.at);
    for (_, expected) in up_to(28, INVALID) {
        from = from.plus_ms(HOUR_MS);
        let shift = Some(Shift { from, until: from.plus_ms(HOUR_MS) });
        let change = ShiftChange::One { replaces: None, shift };
        let wish = DispatchCommand::Shift(SetCourierShift { courier_id, change });
        scene.send("carl-end", Command::Dispatch(Box::new(wish)), expected);
    }
}

/// A visitor's second factors and contact change at home.
fn visitor(scene: &mut Scene<'_>) {
    let mut command = admit("guest-end", 0, None);
    if let Command::Access(access) = &mut command
        && let AccessCommand::Visit(visit) = &mut **access
        && let VisitCommand::Admit(it) = visit
    {
        (it.seen.second_factor, it.seen.factors) = (true, vec![1]);
        it.login_at = Some(scene.script.city.at.plus_ms(-HOUR_MS));
    }
    scene.send("system", command, YES);
    let home_id = AccountId::derive(HOME, &[b"guest-end"]);
    let account_id = scene.script.city.visitors[&home_id].account_id;
    for (revision, contacts_index) in [(10, None), (20, Some(15))] {
        let now = AccountAtHome {
            verified: contacts_index.is_some(),
            factors: vec![2],
            second_factor: true,
            contacts_index,
            ..AccountAtHome::of(&scene.script.city.accounts[&account_id])
        };
        let facts = HomeFacts::only(HomeState::Present(Box::new(now)), revision);
        let contact = Some(OwnContact { login: digest("moved"), contact: Sealed(vec![1; 40]) });
        let logouts = Logouts::default();
        let wish = FollowHome { account_id, home_id, facts, name: None, logouts, contact };
        scene.send("system", RevocationCommand::Follow(Box::new(wish)).into(), YES);
    }
}

fn change(order_id: OrderId, name: &str) -> ChangeOrder {
    ChangeOrder {
        order_id,
        key: key(name),
        door: None,
        contact: None,
        note: None,
        when: None,
        forecast: None,
        expected_total: None,
        keep_price: false,
    }
}

fn changes(scene: &mut Scene<'_>) {
    play(scene, "o13-end", "open r1-busy auto; place # at r1-busy by ann-# cash: 1 ramen");
    let order_id = scene.script.order_id("o13-end");
    let destination = scene.script.city.orders[&order_id].destination.clone().unwrap();
    let numbered = |number: usize| {
        // The first move is free. The second ends a metre beyond `FREE_MOVE_M`.
        let door = [26_980, 27_080].get(number - 1).map(|south| {
            let mut destination = destination.clone();
            destination.position.lat_e7 -= south;
            NewDoor { destination, distance_m: 1_500, road: None }
        });
        let note = Some(Sealed(vec![2; 40]));
        Correction::Change(ChangeOrder { door, note, ..change(order_id, &number.to_string()) })
            .into()
    };
    for (number, expected) in up_to(CUSTOMER_CORRECTIONS, SUPPORT) {
        scene.send("ann-o13-end", numbered(number), expected);
        assert_eq!(
            scene.script.city.orders[&order_id].corrections.priced_door.is_some(),
            number == 1
        );
    }
    // From feature level 5 on, the desk has a share of its own.
    for (number, expected) in up_to(2 * ORDER_CORRECTIONS, INVALID).skip(CUSTOMER_CORRECTIONS) {
        scene.send("op", numbered(number), expected);
    }
    let message = |to, name: &str| {
        let wish = SendMessage { order_id, key: key(name), to, content: Sealed(vec![3; 40]) };
        Command::from(Correction::SendMessage(wish))
    };
    scene.send("ann-o13-end", message(MessageParty::Courier, "early"), INVALID);
    play(scene, "o13-end", "courier carl-busy; offer # to carl-busy; take # by carl-busy");
    scene.send("carl-busy", message(MessageParty::Customer, "hello"), INVALID);
    for (number, expected) in up_to(ORDER_MESSAGES as usize, "LimitReached") {
        scene.send("ann-o13-end", message(MessageParty::Courier, &number.to_string()), expected);
    }
    scene.send("carl-busy", message(MessageParty::Customer, "hello"), YES);
    scene.send("op", message(MessageParty::Customer, "desk"), YES);
    scene.line("cancel o13-end by op operator", YES);
}

/// An accepted order gets more dishes, and then another time.
fn additions(scene: &mut Scene<'_>) {
    play(scene, "o18-end", "stock r1-busy by op: tea 9; place # at r1-busy by ann-# cash: 1 ramen");
    let order_id = scene.script.order_id("o18-end");
    let order = scene.script.city.orders[&order_id].clone();
    let (restaurant_id, mut wanted) = (order.restaurant_id, Vec::new());
    if let Command::PlaceOrder(place) =
        scene.script.commands("0:00 place - at -: 1 tea").1.remove(0).1
        && let OrderContent::Basket(request) = place.goods
    {
        wanted = request.basket;
    }
    for (name, more, expected, answer) in [
        ("a", 299, "PriceChanged", None),
        ("b", 300, YES, Some(false)),
        ("c", 300, YES, Some(true)),
        ("d", 600, YES, None),
    ] {
        let (basket, expected_total) = (wanted.clone(), Some(Money(order.receipt.total.0 + more)));
        let wish = AddDishes { order_id, key: key(name), basket, expected_total, pin: None };
        scene.send("ann-o18-end", Correction::AddDishes(wish).into(), expected);
        let (Some(first), revision) = (answer, scene.script.city.index) else { continue };
        for (accept, expected) in [(first, YES), (!first, "ProposalClosed")] {
            let wish = AnswerAddition { order_id, restaurant_id, revision, accept };
            scene.send("r1-busy", Correction::AnswerAddition(wish).into(), expected);
        }
    }
    play(scene, "o18-end", "offer # to carl-busy; take # by carl-busy");
    let start = Timestamp((scene.script.city.at.0 / HOUR_MS + 3) * HOUR_MS);
    for (by, when, expected) in [
        ("ann-o18-end", OrderTiming::Slot { start }, SUPPORT),
        ("op", OrderTiming::Slot { start }, YES),
        ("ann-o18-end", OrderTiming::Asap, YES),
    ] {
        let wish = ChangeOrder { when: Some(when), ..change(order_id, by) };
        scene.send(by, Correction::Change(wish).into(), expected);
    }
    scene.line("cancel o18-end by op operator", YES);
}

fn steps_back(scene: &mut Scene<'_>) {
    scene.line("place o14-end at r1-busy by dan-end cash: 1 ramen", YES);
    let (order_id, courier_id) =
        (scene.script.order_id("o14-end"), scene.script.courier_id("carl-busy"));
    let restaurant_id = scene.script.restaurant_id("r1-busy");
    // Late enough for the new ready time to count from the step back.
    scene.wait(HOUR_MS / 5);
    for (number, expected) in up_to(STEPS_BACK, SUPPORT) {
        scene.line("ready o14-end by r1-busy", YES);
        let wish = UndoReady { order_id, restaurant_id, key: key(&number.to_string()) };
        scene.send("r1-busy", Correction::UndoReady(wish).into(), expected);
    }
    play(scene, "o14-end", "offer # to carl-busy; take # by carl-busy; pick_up # by carl-busy");
    for (_, expected) in up_to(STEPS_BACK, SUPPORT) {
        scene.line("at_door o14-end by carl-busy", YES);
        let wish = LeaveDoor { courier_id, order_id, fence: None, event_id: None };
        scene.send("carl-busy", Correction::LeaveDoor(wish).into(), expected);
    }
    scene.line("deliver o14-end by carl-busy", YES);
    for (number, expected) in up_to(STEPS_BACK, SUPPORT) {
        let (key, buyer) = (key(&format!("firm {number}")), Sealed(vec![4; 40 + number]));
        let wish = ReissueReceipt { order_id, key, buyer };
        scene.send("dan-end", Correction::ReissueReceipt(wish).into(), expected);
    }
}

fn disruptions(scene: &mut Scene<'_>) {
    let (from, restaurant_id) =
        (scene.script.city.at, Some(scene.script.restaurant_id("r1-night")));
    let announce = |number: usize, ms, extra_minutes| {
        Command::AnnounceDisruption(Disruption {
            id: DisruptionId::derive(NUMBER, &[number.to_string().as_bytes()]),
            from,
            until: from.plus_ms(ms),
            zone_id: None,
            restaurant_id,
            pauses: false,
            extra_minutes,
            notice: String::new(),
        })
    };
    for (ms, minutes, expected) in
        [(DISRUPTION_MS + 1, 120, INVALID), (1, 121, INVALID), (DISRUPTION_MS, 120, YES)]
    {
        scene.send("op", announce(1, ms, minutes), expected);
    }
    for (number, expected) in up_to(DISRUPTIONS, INVALID).skip(1) {
        scene.send("op", announce(number, 1, 1), expected);
    }
}

/// Support gives one allowance to a customer, and four in a day.
fn vouchers(scene: &mut Scene<'_>) {
    scene.as_founder("role sam-end support");
    for (name, amount, expected) in [
        ("ann-end", 101, "VoucherLimit"),
        ("ann-end", 100, YES),
        ("bob-end", 100, YES),
        ("cy-end", 100, YES),
        ("dan-end", 100, YES),
        ("ann-night", 1, "VoucherLimit"),
    ] {
        let (code, account_id) = (name.to_uppercase(), scene.script.account_id(name));
        let (amount, reason) = (Money(amount), "cold".into());
        let wish = GiveVoucher { code, account_id, amount, reason, order_id: None };
        scene.send("sam-end", Command::GiveVoucher(wish), expected);
    }
    let line = "place o15-end at r1-busy by cy-end cash coupon DAN-END: 1 ramen";
    scene.line(line, "Coupon");
    scene.lines(&[&line.replace("cy-end", "dan-end"), "cancel o15-end by op operator"]);
}

fn payees(scene: &mut Scene<'_>) {
    let payee = Payee::Courier(scene.script.courier_id("carl-end"));
    for (letters, expected) in around(ADJUSTMENT_LETTERS) {
        let (booking_id, reason) = (BookingId([69; 16]), "a".repeat(letters));
        let wish = AdjustPay { booking_id, payee, amount: Money(1), reason, request: digest("") };
        scene.send("op", books(BooksCommand::AdjustPay(wish)), expected);
    }
    for (letters, expected) in around(12) {
        let (sealed, postcode) = (Sealed("tax".into()), "1".repeat(letters));
        let details = Some(SealedTaxDetails { sealed, digest: digest("tax"), postcode });
        let employment = Some(Employment { is_employed: true, from: None, until: None });
        let wish = SetTaxDetails { payee, details, employment };
        scene.send("op", books(BooksCommand::SetTaxDetails(wish)), expected);
    }
    // The first code of the account removes the courier's tax details.
    scene.send("anyone", send_code("carl-end", CodePurpose::LogIn, None, None), YES);
    scene.send("anyone", use_code("carl-end", None, "carl-end"), YES);

    scene.line("grant mia-end at r1-busy manager", YES);
    let restaurant_id = scene.script.restaurant_id("r1-busy");
    let by_staff = up_to(FORMER_COMPANIES_BY_STAFF, INVALID).map(|it| ("mia-end", it));
    let by_operator = up_to(FORMER_COMPANIES, INVALID).map(|it| ("op", it));
    for (by, (number, expected)) in by_staff.chain(by_operator.skip(FORMER_COMPANIES_BY_STAFF)) {
        let text = format!("{number:02}").repeat(5);
        let name = CompanyName { legal_name: text.clone(), vat_id: text };
        let wish = SetRestaurantCompany { restaurant_id, name, is_sold: true };
        scene.send(by, books(BooksCommand::SetRestaurantCompany(wish)), expected);
    }
}

fn late_corrections(scene: &mut Scene<'_>) {
    let correct = |scene: &mut Scene<'_>, order: &str, truth, expected: &str| {
        let (order_id, reason) = (scene.script.order_id(order), "slip".to_owned());
        let (key, fault) = (key(&scene.script.city.index.to_string()), Fault::Platform);
        let wish = CorrectDelivered { order_id, key, truth, fault, reason };
        scene.send("op", Correction::CorrectDelivered(wish).into(), expected);
    };
    correct(scene, "o5-end", DeliveryTruth::NotDelivered, YES);
    correct(scene, "o3-end", DeliveryTruth::CashNotCollected, YES);
    let lines = "place # at r1-busy by ann-# cash: 1 ramen; ready # by r1-busy; \
        offer # to carl-busy; take # by carl-busy; pick_up # by carl-busy; deliver # by carl-busy";
    play(scene, "o16-end", lines);
    scene.wait(REOPEN_MS);
    correct(scene, "o14-end", DeliveryTruth::UnderWay, YES);
    scene.wait(1);
    correct(scene, "o16-end", DeliveryTruth::UnderWay, "TooLate");
    scene.line("deliver o14-end by carl-busy", YES);
    scene.wait(CORRECT_DELIVERED_MS - REOPEN_MS);
    correct(scene, "o16-end", DeliveryTruth::CashNotCollected, "TooLate");
    scene.wait(REOPEN_MS);
    correct(scene, "o14-end", DeliveryTruth::CashNotCollected, YES);
}

/// Erases the guests of `shops`, and issues invoices. One mentions its restaurant's debt.
fn invoices(scene: &mut Scene<'_>) {
    scene.wait(8 * DAY_MS);
    scene.fire_deadlines();
    let payees =
        scene.script.city.balances.keys().filter_map(|holder| {
            if let Holder::Restaurant(id) = holder { Some(*id) } else { None }
        });
    let (payees, last) = (Vec::from_iter(payees), "2026-09-01".parse().ok());
    while let Some(month) = next_invoices(scene).filter(|it| Some(*it) <= last) {
        for part in payees.chunks(INVOICES_AT_ONCE) {
            let restaurants = part.iter().copied().collect();
            let wish = IssueInvoices { month, restaurants, is_last: part.last() == payees.last() };
            let command = books(BooksCommand::IssueInvoices(wish));
            // A part without sales in this month changes nothing.
            scene.script.propose(scene.script.city.at, Actor::System, command);
        }
        assert!(next_invoices(scene) > Some(month), "the month is over");
    }
}

fn next_invoices(scene: &Scene<'_>) -> Option<LocalDate> {
    scene.script.city.books.as_ref()?.next_invoices
}
