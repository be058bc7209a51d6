//! A customer of the evening: looks around, pays by card, follows the order like the app, and
//! mostly rates it.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use hyper::Method;
use serde_json::json;

use crate::bench::evening::stage::{Kitchen, Stage};
use crate::http::{ANSWER_WITHIN, HttpRequest};
use crate::ledger::AcknowledgedOrder;
use crate::load::acknowledged_order;
use crate::random::Random;
use crate::world::person::SimulatedPerson;
use crate::world::{RequestFailure, basket, customer, send, travel};

/// Numbers of searches, lists and menus before an order.
const READS: [usize; 3] = [5, 2, 3];
/// Time for which a customer looks at each of them.
const LOOKS_FOR: Duration = Duration::from_millis(100);
/// Largest distance between a door and its restaurant, in metres.
const LIVES_WITHIN_M: f64 = 1_500.0;
/// Share of the delivered orders with a rating, in percent.
const RATES_PERCENT: u32 = 60;
/// Events that end an order without food.
const FAILURES: [&str; 3] = ["order.cancelled", "order.rejected", "order.expired"];

/// Simulates one order. It ends at the first request that fails, except for searches.
pub(super) async fn meal(stage: Arc<Stage>, number: u64) {
    let mut random = Random::actor(6, number);
    let customer = number as usize % stage.shop.customers.len();
    let kitchen = &stage.kitchens[random.below(stage.kitchens.len())];
    let person = &stage.shop.customers[customer];
    look_around(&stage, number as usize, &mut random).await;
    let Some(order) = place(&stage, (customer, number), kitchen, &mut random).await else { return };
    if follow(&stage, (person, customer), &order).await.is_none() {
        return;
    }
    stage.count(|tally| tally.completed += 1);
    stage.delivered.fetch_add(1, Ordering::Relaxed);
    if random.chance(RATES_PERCENT) {
        let rating = json!({"restaurant": {"stars": 3 + random.below(3)}});
        let path = format!("/v1/rate/order/{}", order.order_id);
        stage.ask("rate", person, send(Method::POST, &path, &rating)).await;
    }
}

async fn look_around(stage: &Stage, number: usize, random: &mut Random) {
    let [searches, lists, menus] = READS;
    let mut asks = Vec::new();
    asks.extend((0..searches).filter_map(|_| random.pick(&stage.searches).cloned()));
    asks.extend((0..lists).filter_map(|_| random.pick(&stage.lists).cloned()));
    for kitchen in (0..menus).filter_map(|_| random.pick(&stage.kitchens)) {
        let id = kitchen.menu.restaurant_id;
        asks.push(HttpRequest::get(&format!("/v1/restaurants/{id}/menu")));
    }
    let nodes = &stage.shop.nodes;
    for ask in asks {
        let began = Instant::now();
        let failure = match nodes.ask_at(number % nodes.len(), &ask).await {
            Ok(answer) if answer.status.is_success() => None,
            Ok(answer) if answer.headers.contains_key("retry-after") => Some(answer.code()),
            Ok(answer) => Some(format!("{} without Retry-After", answer.code())),
            Err(error) => Some(error.to_string()),
        };
        let took = if failure.is_some() { ANSWER_WITHIN } else { began.elapsed() };
        stage.count(|tally| tally.reads.record(took));
        failure.into_iter().for_each(|code| stage.failed(&RequestFailure { what: "read", code }));
        tokio::time::sleep(LOOKS_FOR).await;
    }
}

async fn place(
    stage: &Stage,
    (customer, number): (usize, u64),
    kitchen: &Kitchen,
    random: &mut Random,
) -> Option<AcknowledgedOrder> {
    let door = travel::near(kitchen.position, LIVES_WITHIN_M, random);
    let order = json!({
        "restaurant_id": kitchen.menu.restaurant_id,
        "basket": basket::choose(&kitchen.menu, kitchen.minimum, random)?,
        "address": customer::address(door, number), "payment": customer::payment(false),
    });
    let ask = send(Method::POST, "/v1/order", &order).with_key(&format!("meal-{number}"));
    let began = Instant::now();
    let answer = stage.ask("place", &stage.shop.customers[customer], ask).await;
    let took = if answer.is_some() { began.elapsed() } else { ANSWER_WITHIN };
    stage.count(|tally| tally.orders.record(took));
    let answer = answer?;
    let order_id = acknowledged_order(&answer)?;
    let order = AcknowledgedOrder { order_id, customer, index: answer.index() };
    stage.count(|tally| tally.placed += 1);
    stage.ledger.acknowledge(order.clone());
    Some(order)
}

/// Loads the order and its status, and follows its stream. `None` if it is not delivered.
async fn follow(
    stage: &Stage,
    (person, number): (&SimulatedPerson, usize),
    order: &AcknowledgedOrder,
) -> Option<()> {
    let path = format!("/v1/order/{}", order.order_id);
    let load = async |after: Option<u64>| {
        let ask = |end| HttpRequest::get(&format!("{path}{end}?after={}", after.unwrap_or(0)));
        tokio::join!(
            stage.ask("order", person, ask("")),
            stage.ask("status", person, ask("/status"))
        )
    };
    load(order.index).await;
    let mut events = stage.follow(person, stage.node_of(number), &path).await?;
    loop {
        let news = events.next().await?;
        if stage.reloads {
            load(Some(news.index)).await;
        }
        if news.types.iter().any(|it| it == "order.completed") {
            return Some(());
        }
        if let Some(code) = news.types.into_iter().find(|it| FAILURES.contains(&&**it)) {
            stage.failed(&RequestFailure { what: "end", code });
            return None;
        }
    }
}
