//! Rule of level 3: an order from a quote brings a forecast of its own.

use super::super::scene::YES;
use super::Scene;
use domain::order::{Forecast, RelativeWindow};
use domain::time::MINUTE_MS;
use domain::{Command, Level};

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.lines(&["open r-anew", "quote q-anew at r-anew by ann-anew after 20 within 30: 1 ramen"]);
    for (minutes, expected) in [(39, "FieldInvalid"), (55, YES)] {
        scene.edited("place o-anew from q-anew by ann-anew cash", expected, |command| {
            let Command::PlaceOrder(order) = command else { panic!("{command:?}") };
            let window = RelativeWindow { from_ms: 40 * MINUTE_MS, to_ms: minutes * MINUTE_MS };
            order.forecast = Some(Forecast { queue: 1, window: Some(window) });
            assert_eq!(command.since(), Level::THREE);
        });
    }
    let id = scene.script.order_id("o-anew");
    let order = &scene.script.city.orders[&id];
    assert_eq!(order.promised.to.ms_since(order.placed_at), 55 * MINUTE_MS);
}
