//! Tests of predicted delivery times (forecasts) that the node attaches to a quote or an order, and
//! that become the time promised to the customer.

use crate::Level;
use crate::order::{KitchenLoad, Order};
use crate::script::Script;
use crate::time::MINUTE_MS;

fn order(script: &mut Script, name: &str) -> Order {
    let id = script.order_id(name);
    Order::clone(&script.city.orders[&id])
}

/// Promised period of an order, in minutes after it was placed.
fn promised(script: &mut Script, name: &str) -> [i64; 2] {
    let Order { promised, placed_at, .. } = order(script, name);
    [promised.from, promised.to].map(|at| at.ms_since(placed_at) / MINUTE_MS)
}

#[test]
fn order_promises_its_forecast_time_and_a_retry_with_another_forecast_changes_nothing() {
    let mut script = Script::new();
    script.run("11:00 open r1\n12:00 place o1 at r1 by alice cash after 31 within 45: 1 ramen");
    assert_eq!(promised(&mut script, "o1"), [31, 45]);
    let first = order(&mut script, "o1");
    assert_eq!(first.kitchen_load, Some(KitchenLoad { queue: 2, busy_ms: 0 }));

    let (at, actor, mut again) = script.entries.last().cloned().unwrap();
    let crate::Command::PlaceOrder(place) = &mut again else { panic!("{again:?}") };
    let crate::order::OrderContent::Basket(wanted) = &mut place.goods else { panic!("a quote") };
    wanted.forecast = None;
    let verdict = script.propose(at.plus_ms(MINUTE_MS), actor, again).verdict;
    assert_eq!(verdict, crate::Verdict::Yes { changed: false, index: first.placed_index });

    script.run("12:02 accept o1 by r1 ready 13:00\n12:50 delay o1 by r1 ready 13:20");
    assert_eq!(order(&mut script, "o1").delays, 1);
    assert_eq!(promised(&mut script, "o1"), [31, 45]);
}

#[test]
fn order_promises_the_forecast_of_its_quote_plus_the_current_busy_mode_delay() {
    let mut script = Script::new();
    script.run(
        "11:00 open r1
         12:00 quote q1 at r1 by alice after 31 within 45: 1 ramen
         12:01 busy r1 minutes 20 until 13:00
         12:02 place o1 from q1 by alice cash",
    );
    assert_eq!(promised(&mut script, "o1"), [51, 65]);
    let load = KitchenLoad { queue: 2, busy_ms: 20 * MINUTE_MS };
    assert_eq!(order(&mut script, "o1").kitchen_load, Some(load));
}

#[test]
fn invalid_time_forecast_is_rejected_and_scheduled_orders_ignore_the_forecast() {
    let mut script = Script::new();
    script.run("11:00 open r1");
    for window in ["after -1 within 9", "after 30 within 20", "after 5 within 481"] {
        let answer = script.line(&format!("12:00 place o1 at r1 by alice cash {window}: 1 ramen"));
        assert!(answer.contains("FieldInvalid /forecast/window"), "{answer}");
    }
    script.run("12:00 place o1 at r1 by alice cash slot 14:00 after 1 within 11: 1 ramen");
    assert_eq!(promised(&mut script, "o1"), [120, 135]);
}

#[test]
fn feature_level_one_rejects_forecasts_and_promises_times_without_them() {
    let mut script = Script::of_level(Level::ONE);
    script.run("11:00 open r1");
    for command in ["place o1", "quote q1"] {
        let answer = script.line(&format!("12:00 {command} at r1 by alice within 45: 1 ramen"));
        assert!(answer.contains("AboveLevel"), "{answer}");
    }
    script.run("12:00 place o1 at r1 by alice cash: 1 ramen");
    assert_eq!(promised(&mut script, "o1"), [23, 33]);
    assert_eq!(order(&mut script, "o1").kitchen_load, None);
}
