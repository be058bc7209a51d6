//! Simulated customers who pay by card, or at once on their bank's page.
//! Each takes one order from placement to its end: picked up,
//! cancelled early or late, rejected by the kitchen, paid with a second card, confirmed with the
//! bank or not, refunded, tipped. Each request is sent one to five times, to different nodes, and
//! retried until it gets a definite answer.

use crate::cluster::NodeAddresses;
use crate::history::{HistoryLine, LineKind, Process};
use crate::http::{HttpClient, HttpOutcome, Request};
use crate::random::Random;
use crate::shop::Shop;
use crate::workload::Scene;
use anyhow::{Context, Result, bail, ensure};
use serde_json::{Value, json};
use std::sync::Arc;
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::{Instant, Interval, interval};

/// Interval between two retries or polls.
const AGAIN: Duration = Duration::from_millis(60);
/// Longest wait for any step of an order, while nodes and gateway are killed all the time.
const PATIENCE: Duration = Duration::from_secs(100);
/// Maximum number of times that one request is sent.
const REPEATS: usize = 5;

/// Course of an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OrderCourse {
    /// Accepted, prepared and handed over.
    Fetched,
    /// Like `Fetched`, but the payment is authorized late.
    FetchedLate,
    /// Like `Fetched`, with a partial refund in two steps.
    Refunded,
    /// Like `Fetched`, with a tip.
    Tipped,
    /// The first card is declined, the second one is accepted.
    SecondCard,
    /// The customer confirms the payment with their bank.
    Confirmed,
    /// The customer does not confirm the payment and gives up.
    NotConfirmed,
    /// The card is declined and the customer gives up.
    Declined,
    /// Cancelled before the kitchen answers.
    CalledOff,
    /// Cancelled at once, while the payment may still be pending.
    Abandoned,
    /// Cancelled during preparation: the dishes must be paid.
    CalledOffLate,
    /// Rejected by the kitchen.
    TurnedAway,
    /// Paid by card, after which the page of an abandoned payment at once pays too.
    PaidTwice,
    /// Cancelled, after which the page of its payment at once still pays.
    PaidTooLate,
}

/// Courses that an order can take. The common ones are repeated, so that they are chosen more
/// often.
const PLANS: [OrderCourse; 16] = [
    OrderCourse::Fetched,
    OrderCourse::Fetched,
    OrderCourse::Fetched,
    OrderCourse::FetchedLate,
    OrderCourse::Refunded,
    OrderCourse::Refunded,
    OrderCourse::Tipped,
    OrderCourse::Tipped,
    OrderCourse::SecondCard,
    OrderCourse::SecondCard,
    OrderCourse::Confirmed,
    OrderCourse::NotConfirmed,
    OrderCourse::Declined,
    OrderCourse::CalledOff,
    OrderCourse::CalledOffLate,
    OrderCourse::TurnedAway,
];

/// Shared context of all buyers.
#[derive(Clone, Debug)]
pub struct Market {
    /// Restaurants and accounts.
    pub shop: Arc<Shop>,
    /// Addresses of the nodes.
    pub doors: NodeAddresses,
    /// HTTP client.
    pub asker: HttpClient,
    /// Recorder of the history. `None` if nothing is recorded.
    pub scene: Option<Arc<Scene>>,
}

/// A request with its description for the history: operation, order, idempotency key and sender.
struct LabelledRequest<'a> {
    f: &'static str,
    /// Order id. `None` before the order exists.
    about: Option<&'a str>,
    request: Request,
}

/// A buyer with one order.
struct Buyer<'m> {
    market: &'m Market,
    random: Random,
    customer: String,
    key: String,
    /// True if the order is paid by a method that charges at once.
    at_once: bool,
}

impl Market {
    /// Places one order with a random plan and follows it to its end.
    ///
    /// # Errors
    /// If the cluster rejects a valid request or a step takes longer than `PATIENCE`.
    pub async fn buy(&self, name: &str, mut random: Random) -> Result<()> {
        let plan = match random.below(20) {
            0 => OrderCourse::Abandoned,
            1 => OrderCourse::PaidTwice,
            2 => OrderCourse::PaidTooLate,
            _ => PLANS[random.below(PLANS.len())],
        };
        let bought = self.order(&format!("b{name}"), plan, random).await;
        bought.map(drop).with_context(|| format!("order {name}, {plan:?}"))
    }

    /// Places one order with this plan and follows it to its end. Returns its id.
    ///
    /// # Errors
    /// See [`Self::buy`].
    pub async fn order(&self, key: &str, plan: OrderCourse, mut random: Random) -> Result<String> {
        let people = &self.shop.customers;
        let customer = people[random.below(people.len())].clone();
        let at_once = self.scene.is_some() && random.below(3) == 0;
        let mut buyer = Buyer { at_once, market: self, random, customer, key: key.to_owned() };
        buyer.live(plan).await
    }
}

/// Whether the order failed because the dish was sold out. This is expected if other workloads
/// change the stock.
pub fn is_sold_out(error: &anyhow::Error) -> bool {
    format!("{error:#}").contains("place: out_of_stock")
}

impl Market {
    /// Chooses a random node, which may be down.
    fn door(&self, random: &mut Random) -> (u64, String) {
        let doors = self.doors.read().expect("nobody panics with the doors in hand");
        doors[random.below(doors.len())].clone()
    }

    /// Sends a request once and records its invocation and its result. Each attempt is a process of
    /// its own in the history, since several run concurrently.
    async fn say(
        &self,
        (node, url): (u64, String),
        f: &'static str,
        about: Option<String>,
        request: &Request,
    ) -> HttpOutcome {
        let Some(scene) = &self.scene else { return self.asker.send(&url, request).await };
        let asked = HistoryLine {
            key: about,
            value: request.body(),
            node: Some(node),
            idem: request.key().map(str::to_owned),
            ..HistoryLine::new(Process::Customer(scene.process()), LineKind::Invoke, f)
        };
        scene.ask(&url, asked, request, |body| Some(body.clone())).await
    }
}

impl Buyer<'_> {
    async fn place(&mut self, plan: OrderCourse) -> Result<String> {
        let token = match plan {
            OrderCourse::PaidTwice | OrderCourse::PaidTooLate => "",
            OrderCourse::SecondCard | OrderCourse::Declined => "tok_declined",
            OrderCourse::Confirmed | OrderCourse::NotConfirmed => "tok_3ds",
            OrderCourse::FetchedLate => "tok_late",
            OrderCourse::Fetched
            | OrderCourse::Refunded
            | OrderCourse::Tipped
            | OrderCourse::CalledOff
            | OrderCourse::Abandoned
            | OrderCourse::CalledOffLate
            | OrderCourse::TurnedAway => "tok_visa",
        };
        let mut meal = self.market.shop.meal(&self.key, false, &mut self.random);
        meal["payment"] = json!({"method": "card", "token": token});
        self.at_once = token.is_empty() || (self.at_once && token == "tok_visa");
        if self.at_once {
            let on = Request::put(
                "/v1/admin/payment-methods/ideal",
                &self.market.shop.operator,
                json!({"is_on": true}),
            );
            self.until_done(&on).await?;
            meal["payment"] = json!({"method": "wallet", "type": "ideal"});
        }
        meal["fulfilment"] = json!("pickup");
        meal.as_object_mut().context("a meal is an object")?.remove("address");
        let placed = self.post("place", None, "/v1/order", "place", meal).await?;
        let id = placed["order_id"].as_str().context("an order has an id")?.to_owned();
        if self.at_once && !token.is_empty() && !matches!(plan, OrderCourse::Abandoned) {
            self.confirm(&id, true).await?;
        }
        Ok(id)
    }

    async fn until_done(&mut self, request: &Request) -> Result<()> {
        let mut looks = Poller::begin();
        loop {
            looks.next("switching a method on").await?;
            let (_, url) = self.market.door(&mut self.random);
            if let HttpOutcome::Done { .. } = self.market.asker.send(&url, request).await {
                return Ok(());
            }
        }
    }

    async fn live(&mut self, plan: OrderCourse) -> Result<String> {
        let id = self.place(plan).await?;
        match plan {
            OrderCourse::PaidTwice | OrderCourse::PaidTooLate => {
                let page = self.bank_page(&id).await?;
                if matches!(plan, OrderCourse::PaidTwice) {
                    self.pay_again(&id).await?;
                } else {
                    self.call_off(&id).await?;
                }
                self.answer_bank(&page, true).await?;
                if matches!(plan, OrderCourse::PaidTwice) {
                    self.fetch(&id).await?;
                }
                self.order_shows(&id, "the late payment", |order| {
                    order["payments"][0]["state"] == "captured"
                })
                .await?;
            }
            OrderCourse::Fetched | OrderCourse::FetchedLate => self.fetch(&id).await?,
            OrderCourse::Refunded => {
                self.fetch(&id).await?;
                self.order_is(&id, "payment_state", "captured").await?;
                self.refund(&id, "first", 300).await?;
                self.refund(&id, "second", 50).await?;
            }
            OrderCourse::Tipped => {
                self.fetch(&id).await?;
                self.tip(&id, 150).await?;
            }
            OrderCourse::SecondCard => {
                self.order_is(&id, "payment_state", "failed").await?;
                self.pay_again(&id).await?;
                self.fetch(&id).await?;
            }
            OrderCourse::Confirmed => {
                self.confirm(&id, true).await?;
                self.fetch(&id).await?;
            }
            OrderCourse::NotConfirmed => {
                self.confirm(&id, false).await?;
                self.order_is(&id, "payment_state", "failed").await?;
                self.call_off(&id).await?;
            }
            OrderCourse::Declined => {
                self.order_is(&id, "payment_state", "failed").await?;
                self.call_off(&id).await?;
            }
            OrderCourse::CalledOff => {
                self.order_is(&id, "state", "placed").await?;
                self.call_off(&id).await?;
            }
            OrderCourse::Abandoned => self.call_off(&id).await?,
            OrderCourse::CalledOffLate => {
                let order = self.order_is(&id, "state", "placed").await?;
                self.kitchen(&order, json!({"status": "accepted"})).await?;
                self.kitchen(&order, json!({"status": "preparing"})).await?;
                self.call_off(&id).await?;
            }
            OrderCourse::TurnedAway => {
                let order = self.order_is(&id, "state", "placed").await?;
                self.kitchen(&order, json!({"status": "rejected", "reason": "busy"})).await?;
            }
        }
        Ok(id)
    }

    /// Accepts, prepares and hands over the order.
    async fn fetch(&mut self, id: &str) -> Result<()> {
        let order = self.order_is(id, "state", "placed").await?;
        self.kitchen(&order, json!({"status": "accepted"})).await?;
        self.kitchen(&order, json!({"status": "ready"})).await?;
        let pin = order["pickup_pin"].clone();
        self.kitchen(&order, json!({"status": "handed_over", "pin": pin})).await
    }

    async fn pay_again(&mut self, id: &str) -> Result<()> {
        let other = json!({"payment": {"method": "card", "token": "tok_visa"}});
        let path = format!("/v1/order/{id}/payment");
        self.post("pay", Some(id), &path, "again", other).await.map(drop)
    }

    async fn call_off(&mut self, id: &str) -> Result<()> {
        let body = json!({"reason": "customer_changed_mind"});
        self.post("cancel", Some(id), &format!("/v1/order/{id}/cancel"), "off", body)
            .await
            .map(drop)
    }

    async fn refund(&mut self, id: &str, name: &str, amount: i64) -> Result<()> {
        let body = json!({"amount": amount, "fault": "platform", "reason": "cold"});
        let path = format!("/v1/admin/order/{id}/refund");
        let operator = &self.market.shop.operator;
        let request = Request::post(path, operator, &format!("{id}-{name}"), body);
        self.ask(LabelledRequest { f: "refund", about: Some(id), request }).await.map(drop)
    }

    /// Gives a tip and waits until it is paid.
    async fn tip(&mut self, id: &str, amount: i64) -> Result<()> {
        self.order_is(id, "state", "completed").await?;
        let payment = json!({"method": "card", "token": "tok_visa"});
        let body = json!({"amount": amount, "to": "kitchen", "payment": payment});
        let tip = self.post("tip", Some(id), &format!("/v1/order/{id}/tip"), "tip", body).await?;
        let paid = |payment: &Value| {
            payment["payment_id"] == tip["payment_id"]
                && payment["state"] == "captured"
                && payment["amount"]["amount"] == amount
        };
        let is_paid = |order: &Value| order["payments"].as_array().into_iter().flatten().any(paid);
        self.order_shows(id, "a paid tip", is_paid).await.map(drop)
    }

    /// Confirms or declines the payment on the bank's page that the customer is sent to.
    async fn confirm(&mut self, id: &str, yes: bool) -> Result<()> {
        let page = self.bank_page(id).await?;
        self.answer_bank(&page, yes).await
    }

    async fn bank_page(&mut self, id: &str) -> Result<String> {
        // The node reads the address from the gateway, which may fail.
        let mut looks = Poller::begin();
        loop {
            looks.next("the address of the bank's page").await?;
            let order = self.order_is(id, "payment_state", "action_required").await?;
            if let Some(page) = order.pointer("/payments/0/action_url").and_then(Value::as_str) {
                return Ok(page.to_owned());
            }
        }
    }

    async fn answer_bank(&self, url: &str, yes: bool) -> Result<()> {
        let mut looks = Poller::begin();
        loop {
            looks.next("the bank's page").await?;
            let answer = Request::say("", "", json!({"yes": yes}));
            match self.market.asker.send(url, &answer).await {
                HttpOutcome::Done { .. } => return Ok(()),
                // An earlier attempt succeeded, but its answer was lost.
                HttpOutcome::Unknown(why) if why == "status 409" => return Ok(()),
                HttpOutcome::Refused { .. } | HttpOutcome::Unknown(_) => {}
            }
        }
    }

    async fn kitchen(&mut self, order: &Value, word: Value) -> Result<()> {
        let text = |name: &str| order[name].as_str().map(str::to_owned);
        let restaurant = text("restaurant_id").context("an order has a restaurant")?;
        let id = text("order_id").context("an order has an id")?;
        let path = format!("/v1/restaurant/{restaurant}/order/{id}/status");
        let f = match word["status"].as_str().unwrap_or_default() {
            "accepted" => "accept",
            "preparing" => "preparing",
            "ready" => "ready",
            "handed_over" => "handed_over",
            _ => "reject",
        };
        let request = Request::patch(path, &self.market.shop.operator, word);
        self.ask(LabelledRequest { f, about: Some(&id), request }).await.map(drop)
    }

    async fn order_is(&mut self, id: &str, member: &str, value: &str) -> Result<Value> {
        self.order_shows(id, &format!("{member} {value}"), |order| order[member] == value).await
    }

    /// Waits until the customer sees an order for which `is_so` is true.
    async fn order_shows(
        &mut self,
        id: &str,
        what: &str,
        is_so: impl Fn(&Value) -> bool,
    ) -> Result<Value> {
        let request = Request::get(format!("/v1/order/{id}"), &self.customer);
        let what = format!("{id} has {what}");
        let mut looks = Poller::begin();
        loop {
            looks.next(&what).await?;
            let (_, url) = self.market.door(&mut self.random);
            let seen = self.market.asker.send(&url, &request).await;
            if let HttpOutcome::Done { body, .. } = seen
                && is_so(&body)
            {
                return Ok(body);
            }
        }
    }

    async fn post(
        &mut self,
        f: &'static str,
        about: Option<&str>,
        path: &str,
        name: &str,
        body: Value,
    ) -> Result<Value> {
        let key = format!("{}-{name}", self.key);
        let request = Request::post(path, &self.customer, &key, body);
        self.ask(LabelledRequest { f, about, request }).await
    }

    /// Sends one to five copies of a request concurrently, then retries it until it gets a definite
    /// answer.
    async fn ask(&mut self, words: LabelledRequest<'_>) -> Result<Value> {
        let LabelledRequest { f, about, request } = words;
        let about = about.map(str::to_owned);
        let at_once = 1 + self.random.below(REPEATS);
        let mut asked = JoinSet::new();
        for _ in 0..at_once {
            let (market, door) = (self.market.clone(), self.market.door(&mut self.random));
            let (about, request) = (about.clone(), request.clone());
            asked.spawn(async move { market.say(door, f, about, &request).await });
        }
        let (mut yes, mut no) = (None::<Value>, None);
        while let Some(outcome) = asked.join_next().await {
            match outcome.context("a request panicked")? {
                HttpOutcome::Done { body, .. } => {
                    let same = |first: &Value| first["order_id"] == body["order_id"];
                    ensure!(yes.as_ref().is_none_or(same), "two answers to one key: {body}");
                    yes = Some(body);
                }
                HttpOutcome::Refused { why, again: false } => no = Some(why),
                HttpOutcome::Refused { again: true, .. } | HttpOutcome::Unknown(_) => {}
            }
        }
        if let Some(yes) = yes {
            return Ok(yes);
        }
        if let Some(why) = no {
            bail!("{f}: {why}");
        }
        let mut looks = Poller::begin();
        loop {
            looks.next(f).await?;
            let door = self.market.door(&mut self.random);
            match self.market.say(door, f, about.clone(), &request).await {
                HttpOutcome::Done { body, .. } => return Ok(body),
                HttpOutcome::Refused { why, again: false } => bail!("{f}: {why}"),
                HttpOutcome::Refused { again: true, .. } | HttpOutcome::Unknown(_) => {}
            }
        }
    }
}

/// Polls at an interval until a timeout.
struct Poller {
    give_up: Instant,
    again: Interval,
}

impl Poller {
    fn begin() -> Self {
        Self { give_up: Instant::now() + PATIENCE, again: interval(AGAIN) }
    }

    async fn next(&mut self, what: &str) -> Result<()> {
        self.again.tick().await;
        ensure!(Instant::now() < self.give_up, "in vain: {what}");
        Ok(())
    }
}
