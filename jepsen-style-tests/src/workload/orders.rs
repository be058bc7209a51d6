//! Workload C: orders from placement to delivery, with kitchens, couriers and stock.
//!
//! Clients also send requests that must be rejected: orders from too far away, deliveries that were
//! not picked up, and requests with the fence of an expired offer. Two dishes have limited stock.
//! They sell out, return to stock when orders are cancelled, and are refilled.

use super::doors::OrderDoor;
use super::worker::{Op, Worker};
use super::{ClientSpawner, PLACE, PLACE_FAR};
use crate::evidence::StockLine;
use crate::http::Request;
use crate::workload::courier;
use anyhow::{Result, bail};
use serde_json::{Value, json};
use std::collections::{BTreeMap, VecDeque};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

/// Number of couriers.
pub(super) const COURIERS: usize = 6;
/// Number of clients that act as customers.
const CUSTOMERS: usize = 4;
const COOKS: usize = 4;
const COUNTERS: usize = 2;
/// Interval between two orders of a customer.
const ORDER_PACE: Duration = Duration::from_millis(350);
const COOK_PACE: Duration = Duration::from_millis(80);
const COUNT_PACE: Duration = Duration::from_millis(250);
/// Maximum number of accepted orders that wait for a courier or are being delivered, since there
/// are few couriers.
const UNDER_WAY: usize = 40;
/// Maximum stock of a dish with limited stock.
const PORTIONS: usize = 12;
/// Error code for customers with unpaid debts.
const BARRED: &str = "cash_barred";
/// Index of the restaurant that has dishes with limited stock. `COUNTED` is the number of these
/// dishes.
const COUNTED_KITCHEN: usize = 0;
const COUNTED: usize = 2;

/// An order that a kitchen or courier still has to act on.
#[derive(Clone, Debug)]
struct OpenOrder {
    order_id: String,
    restaurant_id: String,
    customer: String,
}

/// Orders that kitchens or couriers still have to act on.
#[derive(Debug, Default)]
pub(super) struct OrderBoard {
    placed: VecDeque<OpenOrder>,
    cooking: VecDeque<OpenOrder>,
    /// Orders that can be cancelled, in any state.
    any: VecDeque<OpenOrder>,
    under_way: usize,
    /// All placed orders, by id.
    doors: BTreeMap<String, OrderDoor>,
}

impl OrderBoard {
    /// Makes room for an order that waits.
    pub(super) fn end_delivery(&mut self) {
        self.under_way = self.under_way.saturating_sub(1);
    }

    /// Returns the door of an order, and notes that it is about to be moved far if `moves` is set.
    pub(super) fn door(&mut self, order_id: &str, moves: bool) -> Option<OrderDoor> {
        let door = self.doors.get_mut(order_id)?;
        let before = door.clone();
        door.was_moved |= moves;
        Some(before)
    }
}

/// Open orders, shared by all clients.
pub(super) type SharedBoard = Arc<Mutex<OrderBoard>>;

pub(super) fn let_in(crowd: &mut ClientSpawner<'_>) {
    let board = let_customers_in(crowd);
    for _ in 0..COOKS {
        let cook = Cook { worker: crowd.worker(COOK_PACE), board: board.clone() };
        crowd.people.spawn(cook.run());
    }
    for _ in 0..COUNTERS {
        let worker = crowd.worker(COUNT_PACE);
        crowd.people.spawn(count(worker));
    }
    courier::let_in(crowd, &board);
}

/// Starts only the customers, without kitchens.
pub(super) fn let_customers_in(crowd: &mut ClientSpawner<'_>) -> SharedBoard {
    let board = SharedBoard::default();
    for number in 0..CUSTOMERS {
        let customer = Customer { worker: crowd.worker(ORDER_PACE), board: board.clone(), number };
        crowd.people.spawn(customer.run());
    }
    board
}

pub(super) fn lock(board: &SharedBoard) -> MutexGuard<'_, OrderBoard> {
    board.lock().expect("nobody panics with the board in hand")
}

struct Customer {
    worker: Worker,
    board: SharedBoard,
    number: usize,
}

impl Customer {
    async fn run(mut self) -> Result<()> {
        for order in 0_u64.. {
            if !self.worker.goes_on().await {
                break;
            }
            match self.worker.random.below(10) {
                0 => self.call_off().await,
                1 => self.place(order, PLACE_FAR).await?,
                _ => self.place(order, PLACE).await?,
            }
        }
        Ok(())
    }

    /// Places an order and retries it with the same key until the result is known or the workload
    /// ends.
    async fn place(&mut self, order: u64, f: &str) -> Result<()> {
        let key = format!("c{}-{order}", self.worker.number);
        let scene = Arc::clone(&self.worker.scene);
        let customer = &scene.shop.customers[self.number % scene.shop.customers.len()];
        let meal = scene.shop.meal(&key, f == PLACE_FAR, &mut self.worker.random);
        let request = Request::post("/v1/order", customer, &key, meal.clone());
        let answer = self.worker.insist(f, None, meal.clone(), &request, Value::clone).await;
        let body = match answer {
            None => return Ok(()),
            Some(Ok(body)) => body,
            Some(Err(why)) if why.starts_with(BARRED) => return self.pay_debt(customer).await,
            Some(Err(why)) if as_it_should_be(f, &why) => return Ok(()),
            Some(Err(why)) => bail!("{key} was refused for good: {why}"),
        };
        let text = |member: &str| body[member].as_str().unwrap_or_default().to_owned();
        let open = OpenOrder {
            order_id: text("order_id"),
            restaurant_id: text("restaurant_id"),
            customer: customer.clone(),
        };
        let (order_id, address) = (open.order_id.clone(), meal["address"].clone());
        let door = OrderDoor { order_id, customer: customer.clone(), address, was_moved: false };
        if order.is_multiple_of(4) {
            door.change(&mut self.worker, false).await;
            door.read(&mut self.worker).await;
        }
        let mut board = lock(&self.board);
        board.doors.insert(open.order_id.clone(), door);
        board.any.push_back(open.clone());
        board.placed.push_back(open);
        Ok(())
    }

    /// Pays the debt of a customer who cancelled an order during preparation.
    async fn pay_debt(&mut self, customer: &str) -> Result<()> {
        let operator = self.worker.scene.shop.operator.clone();
        let asked = self.worker.prepare(&Request::get("/v1/me", customer)).await;
        let Some(Ok(me)) = asked else { return Ok(()) };
        let account = me["account_id"].as_str().unwrap_or_default();
        let path = format!("/v1/admin/accounts/{account}/tab");
        let Some(Ok(tab)) = self.worker.prepare(&Request::get(path, &operator)).await else {
            return Ok(());
        };
        let debt = tab.pointer("/debt/amount").and_then(Value::as_i64).unwrap_or(0);
        let path = format!("/v1/admin/accounts/{account}/clear-debt");
        let body = json!({"debt": debt, "reason": "paid at the counter"});
        // This fails if the debt has changed meanwhile. It is then paid the next time.
        self.worker.prepare(&Request::say(path, &operator, body)).await;
        Ok(())
    }

    async fn call_off(&mut self) {
        let open = {
            let mut board = lock(&self.board);
            // The newest order can usually still be cancelled free of charge. Older ones are mostly
            // in preparation.
            let place = match self.worker.random.below(2) {
                0 => board.any.len().saturating_sub(1),
                _ => self.worker.random.below(board.any.len()),
            };
            board.any.remove(place)
        };
        let Some(open) = open else { return };
        let path = format!("/v1/order/{}/cancel", open.order_id);
        let body = json!({"reason": "customer_changed_mind"});
        let key = format!("off-{}", open.order_id);
        let request = Request::post(path, &open.customer, &key, body);
        let value = json!({"order": open.order_id});
        let shown = value.clone();
        let called_off =
            self.worker.insist("cancel", Some(&open.order_id), value, &request, |_| shown.clone());
        called_off.await;
    }
}

/// Whether a rejection is expected. Restaurants may also be closed or changed by other workloads.
fn as_it_should_be(f: &str, why: &str) -> bool {
    let begins = |word: &str| why.starts_with(word);
    match f {
        PLACE_FAR => begins(super::TOO_FAR) || begins("restaurant_"),
        _ => begins("out_of_stock") || begins("restaurant_"),
    }
}

struct Cook {
    worker: Worker,
    board: SharedBoard,
}

impl Cook {
    async fn run(mut self) -> Result<()> {
        while self.worker.goes_on().await {
            if self.worker.random.below(2) == 0 {
                self.begin().await;
            } else {
                self.end().await;
            }
        }
        Ok(())
    }

    async fn begin(&mut self) {
        let open = {
            let mut board = lock(&self.board);
            let full = board.under_way >= UNDER_WAY;
            if full { None } else { board.placed.pop_front() }
        };
        let Some(open) = open else { return };
        match self.worker.random.below(12) {
            0 => {
                let no = json!({"status": "rejected", "reason": "busy"});
                self.say("reject", &open, no).await;
            }
            // Not accepted yet, so this must be rejected.
            1 => {
                self.say("ready", &open, json!({"status": "ready"})).await;
                lock(&self.board).placed.push_back(open);
            }
            _ => {
                if self.say("accept", &open, json!({"status": "accepted"})).await {
                    let mut board = lock(&self.board);
                    board.under_way += 1;
                    board.cooking.push_back(open);
                }
            }
        }
    }

    async fn end(&mut self) {
        let open = lock(&self.board).cooking.pop_front();
        let Some(open) = open else { return };
        let is_ready = self.say("ready", &open, json!({"status": "ready"})).await;
        if is_ready && self.worker.random.below(3) == 0 {
            // This races with the pickup.
            let (id, key) = (&open.order_id, format!("undo-{}", self.worker.random.below(1 << 30)));
            let path = format!("/v1/restaurant/{}/order/{id}/undo", open.restaurant_id);
            let request = Request::post(path, &self.worker.scene.shop.operator, &key, json!({}));
            self.worker.insist("undo", Some(id), Value::Null, &request, |_| Value::Null).await;
            lock(&self.board).cooking.push_back(open);
        }
    }

    /// Sends a status update of the kitchen. Returns whether it was accepted.
    async fn say(&mut self, f: &str, open: &OpenOrder, word: Value) -> bool {
        let path = format!("/v1/restaurant/{}/order/{}/status", open.restaurant_id, open.order_id);
        let request = Request::patch(path, &self.worker.scene.shop.operator, word);
        let value = json!({"order": open.order_id});
        let shown = value.clone();
        let heard = self.worker.insist(f, Some(&open.order_id), value, &request, |_| shown.clone());
        matches!(heard.await, Some(Ok(_)))
    }
}

/// Refills the dishes with limited stock and reads their stock.
async fn count(mut worker: Worker) -> Result<()> {
    while worker.goes_on().await {
        let menu = &worker.scene.shop.menus[COUNTED_KITCHEN];
        let dish = menu.dishes[worker.random.below(COUNTED)].dish_id.to_string();
        let path = format!("/v1/restaurant/{}/stock", menu.restaurant_id);
        let operator = worker.scene.shop.operator.clone();
        if worker.random.below(4) == 0 {
            let quantity = worker.random.below(PORTIONS + 1);
            let line = json!({"dish_id": dish, "state": "quantity", "quantity": quantity});
            let request = Request::patch(path, &operator, json!({"lines": [line]}));
            let value = json!({"free": quantity});
            let shown = value.clone();
            let op = Op { f: "stock_set", key: Some(&dish), value, request: &request };
            worker.ask(op, |_| shown.clone()).await;
        } else {
            let request = Request::get(path + "?read=linearizable", &operator);
            let value = Value::Null;
            let op = Op { f: "stock_read", key: Some(&dish), value, request: &request };
            let show = |body: &Value| {
                let line = counted(body).into_iter().find(|line| line.key == dish)?;
                let StockLine { free, reserved, sold, .. } = line;
                Some(json!({"free": free, "reserved": reserved, "sold": sold}))
            };
            worker.ask_to_read(op, show).await;
        }
    }
    Ok(())
}

/// Extracts the free, reserved and sold portions of each dish with limited stock from a stock list.
/// Dishes whose stock was never set are left out.
pub fn counted(list: &Value) -> Vec<StockLine> {
    let lines = list["lines"].as_array().into_iter().flatten();
    let counted = lines.filter(|line| line["state"] == "quantity");
    let counted = counted.filter_map(|line| {
        Some(StockLine {
            key: line["dish_id"].as_str()?.to_owned(),
            free: line["left"].as_i64()?,
            reserved: line["reserved"].as_i64()?,
            sold: line["sold"].as_i64()?,
        })
    });
    counted.collect()
}
