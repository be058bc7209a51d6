//! Corrections of orders, disruptions and remedies, which began with level 4.

use super::scene::{SAME, Scene, YES};
use domain::Command;
use domain::books::BooksCommand;
use domain::city::{Disruption, EndDisruption};
use domain::correction::{CorrectionCommand as Correction, *};
use domain::coupon::GiveVoucher;
use domain::courier::{SetCourierShift, Shift, ShiftChange};
use domain::delivery::{DirectDelivery, Direction, DispatchCommand};
use domain::ids::{BookingId, DeliveryId, DisruptionId};
use domain::ledger::{AdjustPay, Payee};
use domain::money::Money;
use domain::order::OrderTiming;
use domain::paper::ReissueReceipt;
use domain::payment::{DifferenceKind, RecordDifference};
use domain::payment::{Remedy, SettleDifference};
use domain::position::Position;
use domain::pricing::BasketLine;
use domain::script::{NUMBER, digest};
use domain::sealed::Sealed;
use domain::time::{HOUR_MS, MINUTE_MS, Timestamp};

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.lines(&["open r1-fix", "courier carl-fix"]);
    scene.edited("terms selling restaurant allowance 100", YES, |command| {
        if let Command::SetTerms(terms) = command
            && let domain::city::TermsSection::Selling(it) = &mut terms.section
        {
            it.tax_invoices = Some(true);
        }
    });
    disrupted_order(scene);
    changes(scene);
    addition(scene);
    steps_back(scene);
    remedies(scene);
    scene.line("terms selling restaurant allowance 100", YES);
}

pub(super) fn key(name: &str) -> RequestKey {
    RequestKey { id: digest(name), content: digest(name) }
}

/// Sends a command as a stranger, as the right person, and again.
#[track_caller]
fn guarded(scene: &mut Scene<'_>, by: &str, refusal: &str, command: impl Into<Command>) {
    let command = command.into();
    for (by, expected) in [("ann-cap", refusal), (by, YES), (by, SAME)] {
        scene.send(by, command.clone(), expected);
    }
}

fn disrupted_order(scene: &mut Scene<'_>) {
    for (pauses, expected) in [(true, "RestaurantPaused"), (false, YES)] {
        let (id, from) =
            (DisruptionId::derive(NUMBER, &[expected.as_bytes()]), scene.script.city.at);
        let rain = Disruption {
            id,
            from,
            until: from.plus_ms(HOUR_MS),
            zone_id: None,
            restaurant_id: Some(scene.script.restaurant_id("r1-fix")),
            pauses,
            extra_minutes: 20,
            notice: "Rain".to_owned(),
        };
        guarded(scene, "op", "Forbidden", Command::AnnounceDisruption(rain));
        scene.edited("place o1-fix at r1-fix by ann-fix: 2 ramen", expected, |command| {
            if let Command::PlaceOrder(order) = command {
                order.phone_tag = Some(7);
            }
        });
        guarded(scene, "op", "Forbidden", Command::EndDisruption(EndDisruption { id }));
    }
    scene.line("pay o1-fix", YES);
}

fn changes(scene: &mut Scene<'_>) {
    let order_id = scene.script.order_id("o1-fix");
    let start = Timestamp((scene.script.city.at.0 / HOUR_MS + 3) * HOUR_MS);
    for (by, degrees, when) in
        [("ann-fix", 0.001, OrderTiming::Slot { start }), ("op", 0.004, OrderTiming::Asap)]
    {
        let mut destination = scene.script.city.orders[&order_id].destination.clone().unwrap();
        let old = destination.position;
        destination.position = Position::from_degrees(old.lat() - degrees, old.lng()).unwrap();
        let change = ChangeOrder {
            order_id,
            key: key(by),
            door: Some(NewDoor { destination, distance_m: 1_400, road: None }),
            contact: Some((Sealed(vec![1; 40]), 8)),
            note: Some(Sealed(vec![2; 40])),
            when: Some(when),
            forecast: None,
            expected_total: None,
            keep_price: by == "op",
        };
        guarded(scene, by, "OrderUnknown", Correction::Change(change));
    }
    let message = SendMessage {
        order_id,
        key: key("hello"),
        to: MessageParty::Desk,
        content: Sealed(vec![3; 40]),
    };
    guarded(scene, "ann-fix", "OrderUnknown", Correction::SendMessage(message));
}

fn addition(scene: &mut Scene<'_>) {
    let order_id = scene.script.order_id("o1-fix");
    let order = scene.script.city.orders[&order_id].clone();
    let line = &order.receipt.lines[0];
    let amount = Money(order.receipt.total.0 + line.unit.0);
    let wanted = BasketLine {
        dish_id: line.dish_id,
        quantity: 1,
        options: Vec::new(),
        note: Sealed::default(),
        if_unavailable: line.if_unavailable,
        none_of: Vec::new(),
    };
    let add = Correction::AddDishes(AddDishes {
        order_id,
        key: key("more"),
        basket: vec![wanted],
        expected_total: Some(amount),
        pin: None,
    });
    scene.send("ann-fix", add.clone().into(), "PaymentTooLow");
    let raise = RaisePayment {
        order_id,
        payment_id: scene.script.payment_id("p2-fix"),
        amount,
        card: None,
    };
    guarded(scene, "ann-fix", "OrderUnknown", Correction::RaisePayment(raise));
    scene.line("pay o1-fix of p2-fix", YES);
    guarded(scene, "ann-fix", "OrderUnknown", add);
    let revision = scene.script.city.orders[&order_id].revision;
    let answer =
        AnswerAddition { order_id, restaurant_id: order.restaurant_id, revision, accept: true };
    guarded(scene, "r1-fix", "Forbidden", Correction::AnswerAddition(answer));
    assert_eq!(scene.script.city.orders[&order_id].receipt.total, amount);
    scene.line("cancel o1-fix by ann-fix", YES);
}

fn steps_back(scene: &mut Scene<'_>) {
    let (restaurant_id, courier_id) =
        (scene.script.restaurant_id("r1-fix"), scene.script.courier_id("carl-fix"));
    for (name, truth) in [
        ("o2-fix", DeliveryTruth::NotDelivered),
        ("o3-fix", DeliveryTruth::CashNotCollected),
        ("o4-fix", DeliveryTruth::UnderWay),
    ] {
        let play = |scene: &mut Scene<'_>, lines: &str| {
            lines.replace('#', name).split("; ").for_each(|line| scene.line(line, YES));
        };
        let order_id = scene.script.order_id(name);
        play(scene, "place # at r1-fix by ann-# cash: 1 ramen");
        play(scene, "accept # by r1-fix; ready # by r1-fix");
        guarded(
            scene,
            "r1-fix",
            "Forbidden",
            Correction::UndoReady(UndoReady { order_id, restaurant_id, key: key("undo") }),
        );
        play(scene, "ready # by r1-fix; offer # to carl-fix; take # by carl-fix");
        play(scene, "pick_up # by carl-fix; at_door # by carl-fix");
        guarded(
            scene,
            "carl-fix",
            "Forbidden",
            Correction::LeaveDoor(LeaveDoor {
                courier_id,
                order_id,
                fence: None,
                event_id: Some(digest(name)),
            }),
        );
        play(scene, "deliver # by carl-fix");
        let reissue = ReissueReceipt { order_id, key: key("firm"), buyer: Sealed(vec![4; 40]) };
        guarded(scene, "op", "OrderUnknown", Correction::ReissueReceipt(reissue));
        let correct = CorrectDelivered {
            order_id,
            key: key("slip"),
            truth,
            fault: domain::order::Fault::Platform,
            reason: "a slip".to_owned(),
        };
        guarded(scene, "op", "Forbidden", Correction::CorrectDelivered(correct));
    }
    scene.line("at_door o4-fix by carl-fix", YES);
    scene.wait(9 * MINUTE_MS);
    scene.lines(&["contact o4-fix by carl-fix event a", "contact o4-fix by carl-fix event b"]);
    scene.line("fail o4-fix by carl-fix absent away", "NotAtDoor");
    let delivery_id = DeliveryId::of(scene.script.order_id("o4-fix"));
    let absent = DirectDelivery { delivery_id, to: Direction::Absent, reason: "called".to_owned() };
    guarded(scene, "op", "Forbidden", Command::DirectDelivery(absent));
    scene.line("direct o4-fix disposed by op", YES);
}

fn remedies(scene: &mut Scene<'_>) {
    let (courier_id, account_id) =
        (scene.script.courier_id("carl-fix"), scene.script.account_id("ann-fix"));
    let (amount, reason, books) =
        (Money(500), || "storm".to_owned(), |it| Command::Books(Box::new(it)));
    let voucher = GiveVoucher {
        code: "GIFT-FIX".to_owned(),
        account_id,
        amount,
        reason: reason(),
        order_id: None,
    };
    guarded(scene, "op", "Forbidden", Command::GiveVoucher(voucher));
    let bonus = AdjustPay {
        booking_id: BookingId::derive(NUMBER, &[b"bonus"]),
        payee: Payee::Courier(courier_id),
        amount,
        reason: reason(),
        request: digest("bonus"),
    };
    guarded(scene, "op", "Forbidden", books(BooksCommand::AdjustPay(bonus)));

    let [gateway_ref, ours, theirs] = ["ch_79", "", "captured"].map(str::to_owned);
    let kind = DifferenceKind::OnlyTheirs;
    let key = domain::payment::difference_key(&gateway_ref, kind);
    scene.send(
        "system",
        Command::RecordDifference(RecordDifference {
            gateway_ref,
            payment_id: None,
            kind,
            ours,
            theirs,
        }),
        YES,
    );
    let settle = SettleDifference {
        key,
        revision: scene.script.city.index,
        remedy: Remedy::Book(amount),
        reason: reason(),
    };
    guarded(scene, "op", "Forbidden", books(BooksCommand::SettleDifference(settle)));

    for hours in [24, 30] {
        let from = scene.script.city.at.plus_ms(hours * HOUR_MS);
        let change = ShiftChange::One {
            replaces: None,
            shift: Some(Shift { from, until: from.plus_ms(HOUR_MS) }),
        };
        guarded(
            scene,
            "carl-fix",
            "Forbidden",
            Command::Dispatch(Box::new(DispatchCommand::Shift(SetCourierShift {
                courier_id,
                change,
            }))),
        );
    }
}
