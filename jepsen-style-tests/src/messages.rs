//! Tests notifications: an external provider sends them while nodes and provider are killed. At the
//! end the provider's journal is compared with the event feed.

use crate::check::notifications::{self, ExpectedMessages, Violation};
use crate::drill::{GatewayRun, Nodes, misbehaviour};
use crate::http::Request;
use crate::random::Random;
use crate::shop::Shop;
use anyhow::{Context, Result, bail};
use domain::Cursor;
use domain::ids::{AccountId, CityNumber, DeviceId, NoticeId, OrderId};
use domain::notice::{Channel, Recipient};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep, timeout};

/// Number of concurrent orders.
const PEOPLE: u64 = 8;
/// The kitchen rejects one in this many orders.
const REFUSED: u64 = 3;
/// Time within which all notifications must be sent after the faults. A node waits two minutes
/// before it repeats a message that has failed three times.
const TOLD_WITHIN: Duration = Duration::from_secs(150);
/// Interval between two polls.
const LOOK: Duration = Duration::from_millis(100);
/// Minimum and maximum time between two faults in milliseconds.
const PAUSE_MS: (usize, usize) = (200, 1_000);
/// Maximum downtime of a killed process in milliseconds.
const DEAD_MS: usize = 1_500;
/// Maximum number of printed violations.
const SHOWN: usize = 10;

/// An app that receives notifications: account and device.
#[derive(Clone, Copy, Debug)]
struct App(AccountId, DeviceId);

/// A cluster whose notifications are sent to an external provider.
#[derive(Debug)]
pub struct MessageRun {
    run: GatewayRun,
    /// App of the restaurants, which share one account.
    tablet: App,
    /// Apps of the customers.
    apps: Vec<App>,
}

impl MessageRun {
    /// Starts nodes and provider in the folder `name` below `root` and registers an app for each
    /// account.
    ///
    /// # Errors
    /// If a process does not start.
    pub async fn begin(name: &'static str, root: &Path) -> Result<Self> {
        let run = GatewayRun::begin(name, root, true).await?;
        let (nodes, shop) = (&run.nodes, &run.shop);
        let mut apps = Vec::new();
        for (number, customer) in shop.customers.iter().enumerate() {
            apps.push(app(nodes, customer, &format!("app {number}")).await?);
        }
        let tablet = app(nodes, &shop.operator, "the tablet").await?;
        for menu in &shop.menus {
            let grant = json!({"account_id": tablet.0, "role": "owner"});
            let path = format!("/v1/restaurant/{}/staff", menu.restaurant_id);
            nodes.ask(&Request::post(path, &shop.operator, "grant", grant)).await?;
        }
        Ok(Self { run, tablet, apps })
    }

    /// Places and answers this many orders while processes are killed. Returns the customer of each
    /// order.
    ///
    /// # Errors
    /// If a request fails unexpectedly or a process does not restart.
    pub async fn order_while_things_break(
        &mut self,
        orders: u64,
    ) -> Result<BTreeMap<OrderId, usize>> {
        self.run.gateway.misbehave(misbehaviour()).await?;
        let next = Arc::new(AtomicU64::new(0));
        let mut people = JoinSet::new();
        for _ in 0..PEOPLE {
            let (nodes, shop) = (self.run.nodes.clone(), Arc::clone(&self.run.shop));
            let (next, mut random) = (Arc::clone(&next), self.run.random.fork());
            people.spawn(async move {
                let mut placed = Vec::new();
                loop {
                    let number = next.fetch_add(1, Ordering::Relaxed);
                    if number >= orders {
                        return anyhow::Ok(placed);
                    }
                    placed.push(one_order(&nodes, &shop, number, &mut random).await?);
                }
            });
        }
        let (mut placed, mut faults) = (BTreeMap::new(), 0);
        while !people.is_empty() {
            let pause = PAUSE_MS.0 + self.run.random.below(PAUSE_MS.1 - PAUSE_MS.0);
            let all_home = async {
                while let Some(ended) = people.join_next().await {
                    placed.extend(ended.context("somebody panicked")??);
                }
                anyhow::Ok(())
            };
            match timeout(Duration::from_millis(pause as u64), all_home).await {
                Ok(home) => home.with_context(|| self.run.place.to_string())?,
                Err(_) => {
                    let broken = self.break_something().await;
                    broken.with_context(|| self.run.place.to_string())?;
                    faults += 1;
                }
            }
        }
        eprintln!("{}: {} orders, {faults} faults", self.run.place, placed.len());
        Ok(placed)
    }

    async fn break_something(&mut self) -> Result<()> {
        let GatewayRun { cluster, gateway, random, .. } = &mut self.run;
        let dead = Duration::from_millis(random.below(DEAD_MS) as u64);
        if random.below(3) == 0 {
            gateway.kill().await?;
            sleep(dead).await;
            return gateway.rise().await;
        }
        let node = cluster.leader().await?;
        cluster.kill(node).await?;
        sleep(dead).await;
        cluster.restart(node)?;
        cluster.wait_ready(node).await
    }

    /// Waits until all notifications are sent and compares them with the feed.
    ///
    /// # Errors
    /// A violation.
    pub async fn end(mut self, placed: &BTreeMap<OrderId, usize>) -> Result<()> {
        let judged = self.judge(placed).await;
        let count = judged.with_context(|| self.run.place.to_string())?;
        // Bound first and therefore dropped last, after the processes of the cluster.
        let GatewayRun { place, cluster, gateway, .. } = self.run;
        eprintln!("{place}: {} orders, {count} messages, each once", placed.len());
        drop((cluster, gateway));
        place.remove_state()
    }

    async fn judge(&mut self, placed: &BTreeMap<OrderId, usize>) -> Result<usize> {
        self.run.gateway.misbehave(json!({})).await?;
        let path = "/v1/admin/notices?read=linearizable";
        let notices = Request::get(path, &self.run.shop.operator);
        // Any node may answer for the feed, so each must have all entries.
        for url in &self.run.nodes.urls {
            Nodes { urls: vec![url.clone()], ..self.run.nodes.clone() }.ask(&notices).await?;
        }
        let mut expected = self.expected(placed).await?;
        let until = Instant::now() + TOLD_WITHIN;
        loop {
            let taken = self.run.gateway.message_keys().await?;
            let mut violations = notifications::check(&expected, &taken);
            if violations.iter().any(|it| matches!(it, Violation::Stray { .. })) {
                // Its event may be newer than the last reading of the feed.
                expected = self.expected(placed).await?;
                violations = notifications::check(&expected, &taken);
            }
            let kept = self.run.nodes.ask(&notices).await?;
            let kept = kept["data"].as_array().map_or(0, Vec::len);
            if violations.is_empty() && kept == 0 {
                return Ok(taken.len());
            }
            if Instant::now() >= until {
                for violation in violations.iter().take(SHOWN) {
                    eprintln!("{violation}");
                }
                bail!("{} violations, {kept} messages still on record", violations.len());
            }
            sleep(LOOK).await;
        }
    }

    /// Notifications that follow from the feed. A kitchen needs none about an order that it has
    /// already rejected.
    async fn expected(&self, placed: &BTreeMap<OrderId, usize>) -> Result<ExpectedMessages> {
        let GatewayRun { cluster, nodes, shop, .. } = &self.run;
        let city = CityNumber(cluster.city_number());
        let mut events: Vec<(Cursor, String, OrderId)> = Vec::new();
        let mut expected = ExpectedMessages::default();
        let key = |cursor: Cursor, App(account, device): App| {
            let to = Recipient::Device(account, device);
            NoticeId::of(city, cursor, to, Channel::Push).to_string()
        };
        let mut after = "0".to_owned();
        loop {
            let path = format!("/v1/events?limit=1000&after={after}");
            let page = nodes.ask(&Request::get(path, &shop.operator)).await?;
            let rows = page["events"].as_array().context("a page has events")?;
            for event in rows {
                let id = event["id"].as_str().and_then(|id| id.split_once('.'));
                let (index, number) = id.context("an event has a place")?;
                let cursor = Cursor { index: index.parse()?, number: number.parse()? };
                let kind = event["type"].as_str().context("an event has a type")?;
                if let Some(order) = event["data"]["order_id"].as_str() {
                    events.push((cursor, kind.to_owned(), order.parse()?));
                } else if kind == "restaurant.measured" {
                    // A review of quality during the run warns kitchens that reject many orders.
                    expected.may.insert(key(cursor, self.tablet));
                }
            }
            if rows.is_empty() {
                break;
            }
            after = page["next"].as_str().context("a page says where the next begins")?.to_owned();
        }
        let refused: BTreeSet<_> = events
            .iter()
            .filter(|(_, kind, _)| kind == "order.rejected")
            .map(|(_, _, order)| *order)
            .collect();
        for (cursor, kind, order) in events {
            let customer = *placed.get(&order).context("an order that nobody has placed")?;
            let key = |app: App| key(cursor, app);
            let what = format!("{kind} of {order}");
            match kind.as_str() {
                "order.placed" if refused.contains(&order) => {
                    expected.may.insert(key(self.tablet));
                }
                "order.placed" => drop(expected.must.insert(key(self.tablet), what)),
                "order.accepted" | "order.rejected" => {
                    expected.must.insert(key(self.apps[customer]), what);
                }
                // The city has no couriers, which a leader reports after half a minute. The
                // tablet's account is also the operator's.
                "delivery.courier_missing" => drop(expected.must.insert(key(self.tablet), what)),
                // Sent only if a fault delayed the answer to an order.
                "order.alerted" => drop(expected.may.insert(key(self.tablet))),
                _ => {}
            }
        }
        Ok(expected)
    }
}

/// Registers an app for the account of this token.
async fn app(nodes: &Nodes, token: &str, name: &str) -> Result<App> {
    let me = nodes.ask(&Request::get("/v1/me", token)).await?;
    let account = me["account_id"].as_str().context("an account has an id")?.parse()?;
    let register = Request::post("/v1/me/devices", token, name, json!({"token": name}));
    let device = nodes.ask(&register).await?;
    let device = device["device_id"].as_str().context("a device has an id")?.parse()?;
    Ok(App(account, device))
}

/// Places an order that is paid in cash and sends the kitchen's answer.
async fn one_order(
    nodes: &Nodes,
    shop: &Shop,
    number: u64,
    random: &mut Random,
) -> Result<(OrderId, usize)> {
    let customer = random.below(shop.customers.len());
    let key = format!("order {number}");
    let meal = shop.meal(&key, false, random);
    let place = Request::post("/v1/order", &shop.customers[customer], &key, meal.clone());
    let placed = nodes.ask(&place).await?;
    let order_id: OrderId = placed["order_id"].as_str().context("an order has an id")?.parse()?;
    let restaurant = meal["restaurant_id"].as_str().context("a meal has a kitchen")?;
    let path = format!("/v1/restaurant/{restaurant}/order/{order_id}/status");
    let word = match number.is_multiple_of(REFUSED) {
        true => json!({"status": "rejected", "reason": "busy"}),
        false => json!({"status": "accepted"}),
    };
    nodes.ask(&Request::patch(path, &shop.operator, word)).await?;
    Ok((order_id, customer))
}
