//! A customer of the evening: looks around, pays by card, follows the order like the app, and
//! mostly rates it.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use api::wire::Point;
use hyper::Method;
use serde_json::json;
use tokio::time::Instant;

use crate::bench::evening::browsing::look_around;
use crate::bench::evening::courier::TRUE_PACE;
use crate::bench::evening::food::{Food, NOTICE};
use crate::bench::evening::stage::Stage;
use crate::http::{ANSWER_WITHIN, HttpRequest};
use crate::ledger::AcknowledgedOrder;
use crate::load::acknowledged_order;
use crate::random::Random;
use crate::world::person::SimulatedPerson;
use crate::world::{RequestFailure, basket, customer, send, travel};

/// Largest distance between a door and its restaurant, in metres.
pub(super) const LIVES_WITHIN_M: f64 = 1_500.0;
/// Usual length of a ride, as a multiple of the straight line.
const DETOUR: f64 = 1.4;
/// Largest share by which food takes more or less than its kitchen's usual time.
const COOKING_VARIES: f64 = 0.2;
/// Share of the delivered orders with a rating, in percent.
const RATES_PERCENT: u32 = 60;
/// Events that end an order without food.
const FAILURES: [&str; 3] = ["order.cancelled", "order.rejected", "order.expired"];

/// One order that a customer wants.
#[derive(Debug)]
pub(super) struct Meal {
    stage: Arc<Stage>,
    number: u64,
    kitchen: usize,
    door: Point,
    /// Moment at which the customer came. It may lie before the start of the benchmark.
    due: Instant,
    ready_at: Instant,
    random: Random,
}

impl Meal {
    /// Chooses restaurant and door. `None` if the courier would be at the door by now.
    pub(super) fn of(stage: &Arc<Stage>, number: u64, due: Instant) -> Option<Self> {
        let mut random = Random::actor(6, number);
        let kitchen = random.below(stage.kitchens.len());
        let (from, mut ready_at) = (&stage.kitchens[kitchen], due);
        let door = stage.near(from.position, LIVES_WITHIN_M, &mut random);
        if stage.is_true_pace() {
            let share = 1.0 + COOKING_VARIES * (2.0 * random.fraction() - 1.0);
            ready_at += from.cooks_for.mul_f64(share);
        }
        let ride_s = travel::distance_m(from.position, door) * DETOUR / TRUE_PACE.speed_mps;
        let is_open = ready_at.elapsed() < TRUE_PACE.walk + Duration::from_secs_f64(ride_s);
        let stage = Arc::clone(stage);
        is_open.then_some(Self { stage, number, kitchen, door, due, ready_at, random })
    }

    /// Simulates the order. It ends at the first request that fails, except for searches.
    pub(super) async fn order(mut self) {
        let stage = Arc::clone(&self.stage);
        let customer = self.number as usize % stage.shop.customers.len();
        let person = &stage.shop.customers[customer];
        if self.due.elapsed() < NOTICE && !stage.is_past() {
            let (who, goal) = ((person, customer), (&stage.kitchens[self.kitchen], self.door));
            look_around(&stage, who, goal, &mut self.random).await;
        }
        let Some(order) = self.place(customer).await else { return };
        let (Ok(id), food) = (order.order_id.parse(), Food::new(self.ready_at)) else { return };
        stage.food().entry(id).or_insert(food);
        if follow(&stage, (person, customer), &order).await.is_none() {
            stage.food().remove(&id);
            return;
        }
        stage.count(|tally| {
            tally.completed += 1;
            tally.to_door.extend((!food.is_backdated).then(|| self.due.elapsed()));
        });
        stage.delivered.fetch_add(1, Ordering::Relaxed);
        if self.random.chance(RATES_PERCENT) {
            let rating = json!({"restaurant": {"stars": 3 + self.random.below(3)}});
            let path = format!("/v1/rate/order/{}", order.order_id);
            stage.ask("rate", person, send(Method::POST, &path, &rating)).await;
        }
    }

    async fn place(&mut self, customer: usize) -> Option<AcknowledgedOrder> {
        let (stage, number) = (&*self.stage, self.number);
        let (kitchen, person) = (&stage.kitchens[self.kitchen], &stage.shop.customers[customer]);
        let post = async |what, path, body| {
            // The history of a kept city has used the same numbers.
            let key = format!("{what}-{number}-{}", stage.began.0);
            let ask = send(Method::POST, path, &body).with_key(&key);
            let began = Instant::now();
            let answer = stage.ask(what, person, ask).await;
            let took = if answer.is_some() { began.elapsed() } else { ANSWER_WITHIN };
            stage.count(|tally| tally.orders.record(took));
            answer
        };
        let mut order = json!({
            "restaurant_id": kitchen.menu.restaurant_id,
            "basket": basket::choose(&kitchen.menu, kitchen.minimum, &mut self.random)?,
            "address": customer::address(self.door, number),
        });
        if stage.is_true_pace() {
            let quote = post("quote", "/v1/quotes", order).await?.json();
            order = json!({"quote_id": quote["quote_id"]});
        }
        order["payment"] = json!(customer::payment(false));
        let answer = post("place", "/v1/order", order).await?;
        let order_id = acknowledged_order(&answer)?;
        let order = AcknowledgedOrder { order_id, customer, index: answer.index() };
        stage.count(|tally| tally.placed += 1);
        stage.ledger.acknowledge(order.clone());
        Some(order)
    }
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
        let Some(news) = events.next().await else {
            stage.failed(&RequestFailure { what: "stream", code: "closed".to_owned() });
            return None;
        };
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
