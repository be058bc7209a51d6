//! A kitchen of the evening. Like the app, it gets its orders from its stream.

use std::collections::HashSet;
use std::sync::Arc;
use std::time::Duration;

use api::wire::Page;
use domain::ids::OrderId;
use domain::order::OrderState;
use hyper::Method;
use serde::Deserialize;
use serde_json::json;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep, sleep_until};

use crate::bench::evening::food::Food;
use crate::bench::evening::stage::{News, Stage};
use crate::http::HttpRequest;
use crate::nodes::PATIENCE;
use crate::world::person::SimulatedPerson;
use crate::world::send;

/// States of the orders that the app shows.
const STATES: &str = "placed,accepted,preparing,ready,handed_off";
/// Time until a cook accepts an order, and at least from then until it is ready.
const STEP_TAKES: Duration = Duration::from_millis(1_500);

/// The fields of an order that a cook needs.
#[derive(Debug, Deserialize)]
struct Ticket {
    order_id: OrderId,
    state: OrderState,
}

/// The part of an event `state` that a cook needs.
#[derive(Debug, Deserialize)]
struct Tickets {
    orders: Vec<Ticket>,
}

/// Serves the orders of one restaurant. Never returns.
pub(super) async fn work(stage: Arc<Stage>, number: usize) {
    let kitchen = &stage.kitchens[number];
    let (path, cook) = (format!("/v1/restaurant/{}", kitchen.menu.restaurant_id), &*kitchen.cook);
    let (mut begun, mut stove) = (HashSet::new(), JoinSet::new());
    loop {
        let mut events = stage.follow(cook, stage.node_of(number), &path).await;
        while let Some(news) = async { events.as_mut()?.next().await }.await {
            let states = news.states.iter().filter_map(|it| serde_json::from_str(it).ok());
            let mut tickets: Vec<_> = states.flat_map(|it: Tickets| it.orders).collect();
            if stage.reloads {
                tickets.extend(reload(&stage, (cook, &path), &news).await.unwrap_or_default());
            }
            for Ticket { order_id, state } in tickets {
                if state == OrderState::Placed && begun.insert(order_id) {
                    stove.spawn(prepare(Arc::clone(&stage), number, order_id));
                }
            }
            while stove.try_join_next().is_some() {}
        }
        sleep(STEP_TAKES).await;
    }
}

/// Loads the lists that these events may have changed. Returns the current orders.
async fn reload(
    stage: &Stage,
    (cook, path): (&SimulatedPerson, &str),
    news: &News,
) -> Option<Vec<Ticket>> {
    let has = |kind| news.types.iter().any(|it| it.starts_with(kind));
    if !has("order.") && !has("delivery.") {
        return None;
    }
    let list = |name| HttpRequest::get(&format!("{path}/{name}after={}", news.index));
    let orders = stage.ask("orders", cook, list(format!("orders?state={STATES}&limit=100&")));
    let ended = has("order.").then(|| list("cancellations?".to_owned()));
    let ended = async { stage.ask("cancellations", cook, ended?).await };
    let page = tokio::join!(orders, ended).0?;
    Some(serde_json::from_slice::<Page<Ticket>>(&page.body).ok()?.data)
}

async fn prepare(stage: Arc<Stage>, number: usize, order: OrderId) {
    let kitchen = &stage.kitchens[number];
    let path = format!("/v1/restaurant/{}/order/{order}/status", kitchen.menu.restaurant_id);
    sleep(STEP_TAKES).await;
    // The customer knows the time of the food, but may not have the order's id yet.
    let began = Instant::now();
    while stage.is_true_pace() && !stage.food().contains_key(&order) && began.elapsed() < PATIENCE {
        sleep(STEP_TAKES).await;
    }
    let ready_at = stage.food().entry(order).or_insert(Food::new(Instant::now())).ready_at;
    let minutes = ((ready_at - Instant::now()).as_secs() + 30) / 60;
    let minutes = (stage.is_true_pace() || stage.is_past()).then_some(minutes.max(2));
    let accept = json!({"status": "accepted", "ready_in_minutes": minutes});
    stage.ask("accepted", &kitchen.cook, send(Method::PATCH, &path, &accept)).await;
    sleep_until(ready_at.max(Instant::now() + STEP_TAKES)).await;
    let ready = send(Method::PATCH, &path, &json!({"status": "ready"}));
    stage.ask("ready", &kitchen.cook, ready).await;
    stage.food().entry(order).and_modify(|food| food.is_ready = true);
}
