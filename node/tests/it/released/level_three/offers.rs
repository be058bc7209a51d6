//! Rules of level 3 for repeated offers, and for couriers who take or lose a delivery.

use super::Scene;
use crate::released::scene::{SAME, YES};
use domain::delivery::{
    DeliveryPairing, DispatchCommand, PassReason, ReleaseCourier, TakeDelivery,
};
use domain::ids::DeliveryId;
use domain::time::{MINUTE_MS, SECOND_MS};
use domain::{Command, Level};

const OFFER: &str = "offer o-turn to tilda";

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.lines(&["signup turner", "open r-turn", "courier tilda", "courier tom"]);
    scene.lines(&["place o-turn at r-turn by turner: 2 ramen", "pay o-turn"]);
    scene.lines(&["accept o-turn by r-turn", OFFER]);
    repeated_offers(scene);
    taking_and_losing(scene);
    scene.lines(&["offline tom", "cancel o-turn by op operator", "pay o-turn"]);
}

fn repeated_offers(scene: &mut Scene<'_>) {
    let expire = |scene: &mut Scene<'_>| {
        scene.wait(2 * MINUTE_MS);
        scene.fire_deadlines();
    };
    expire(scene);
    scene.line(OFFER, "NotOfferable");
    scene.wait(20 * SECOND_MS);
    scene.lines(&[OFFER, "decline o-turn by tilda"]);
    scene.line("take o-turn by tilda", "OfferClosed");
    scene.wait(170 * SECOND_MS);
    scene.line(OFFER, "NotOfferable");
    scene.wait(10 * SECOND_MS);
    scene.lines(&[OFFER, "decline o-turn by tilda"]);
    let missing = DispatchCommand::ReportMissing(scene.script.order_id("o-turn"));
    for command in [missing, DispatchCommand::AskAgain(pairing(scene))] {
        send(scene, &command, &[("tilda", "Forbidden"), ("system", YES), ("system", SAME)]);
    }
    scene.line(OFFER, YES);
    expire(scene);
    scene.line("take o-turn by tilda fence 1", "OfferClosed");
    scene.line("take o-turn by tilda fence 4", YES);
    scene.line("decline o-turn by tilda", "OfferClosed");
}

fn taking_and_losing(scene: &mut Scene<'_>) {
    let order_id = scene.script.order_id("o-turn");
    let [by_tilda, by_tom] = ["tilda", "tom"].map(|name| {
        DispatchCommand::Take(TakeDelivery { courier_id: scene.script.courier_id(name), order_id })
    });
    let extend = DispatchCommand::Extend(pairing(scene));
    send(scene, &extend, &[("system", SAME)]);
    scene.wait(13 * MINUTE_MS);
    send(scene, &extend, &[("tilda", "Forbidden"), ("system", YES), ("system", SAME)]);
    for reason in [PassReason::KitchenLate, PassReason::NoProgress, PassReason::Silent] {
        let release = DispatchCommand::Release(ReleaseCourier { pairing: pairing(scene), reason });
        send(scene, &release, &[("tom", "Forbidden"), ("system", YES), ("system", SAME)]);
        if reason == PassReason::Silent {
            scene.line("offer o-turn to tom", YES);
        }
        send(scene, &by_tilda, &[("tom", "Forbidden"), ("tilda", YES), ("tilda", SAME)]);
        send(scene, &release, &[("system", "NotDue")]);
    }
    send(scene, &by_tom, &[("tom", "OfferClosed")]);
    scene.line("offline tilda", YES);
    send(scene, &by_tilda, &[("tilda", "NotOfferable")]);
    send(scene, &by_tom, &[("tom", YES)]);
    scene.line("unassign o-turn", YES);
    send(scene, &by_tom, &[("tom", "OfferClosed")]);
}

fn pairing(scene: &mut Scene<'_>) -> DeliveryPairing {
    let delivery_id = DeliveryId::of(scene.script.order_id("o-turn"));
    let courier_id = scene.script.courier_id("tilda");
    let city = &scene.script.city;
    DeliveryPairing::of(&city.deliveries[&delivery_id], &city.couriers[&courier_id])
}

#[track_caller]
fn send(scene: &mut Scene<'_>, command: &DispatchCommand, answers: &[(&str, &str)]) {
    assert_eq!(command.since(), Level::THREE);
    for (by, expected) in answers {
        scene.send(by, Command::Dispatch(Box::new(command.clone())), expected);
    }
}
