//! Rules of level 3 for payments.

use super::super::scene::YES;
use super::Scene;
use domain::payment::Method;
use domain::{Command, Level};

/// Pays an order, a second attempt and a tip with cards that the gateway must not keep.
pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.lines(&["signup una", "open r-once", "courier carl-once"]);
    let place = "place o-once at r-once by una: 2 ramen";
    scene.edited(place, "FieldInvalid", single_use(""));
    scene.edited(place, YES, single_use("first"));
    scene.line("pay o-once declined", YES);
    scene.edited("retry o-once as p-once by una", YES, single_use("second"));
    scene.lines(&[
        "pay o-once",
        "accept o-once by r-once",
        "ready o-once by r-once",
        "offer o-once to carl-once",
        "take o-once by carl-once",
        "pick_up o-once by carl-once",
        "deliver o-once by carl-once",
        "pay o-once",
    ]);
    scene.edited("tip o-once as t-once by una amount 200", YES, single_use("third"));
    scene.lines(&["pay o-once of t-once", "pay o-once of t-once"]);
}

fn single_use(token: &'static str) -> impl Fn(&mut Command) {
    move |command| {
        let method = Method::SingleUse { token: token.to_owned() };
        if let Command::PlaceOrder(order) = command {
            order.method = method;
        } else if let Command::RetryPayment(retry) = command {
            retry.method = method;
        } else if let Command::TipOrder(tip) = command {
            tip.method = method;
        }
        assert_eq!(command.since(), Level::THREE);
    }
}
