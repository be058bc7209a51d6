//! `fdload bench soak`: sends orders and positions together for a long time, and kills the leader
//! again and again. It measures memory and the latency of orders, and checks that every
//! acknowledged order exists on every node.

mod report;

use std::cell::Cell;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use futures_util::future::join_all;

use crate::bench::orders::{OPEN_CONNECTIONS, WARM_UP};
use crate::bench::pings::count;
use crate::bench::pings::counters::Counters;
use crate::bench::pings::couriers::{Roster, start_city};
use crate::bench::pings::phones::Phones;
use crate::bench::pings::traffic::while_sending;
use crate::bench::print_data;
use crate::bench::shop::BenchCity;
use crate::cluster::{CitySetup, Cluster, NODES};
use crate::http::{Connection, HttpRequest};
use crate::ledger::AcknowledgedOrder;
use crate::load::acknowledged_order;
use report::{Period, PlacedOrders, Report};

/// Number of positions in the frame that each courier sends once a second.
const POINTS: u32 = 2;
/// Shortest time after a kill that counts as its failover. It covers the election, the orders that
/// waited for it, and the couriers who connect again.
const FAILOVER: Duration = Duration::from_secs(10);
/// Longest delay at which an order is still sent. It ends a run in which the city is overloaded.
const SENT_WITHIN: Duration = Duration::from_secs(30);
/// Beginning of the line in `/metrics` with the delay of deadlines.
const DEADLINE_DELAY: &str = "fd_deadlines_delay_seconds ";

/// Options of `fdload bench soak`.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Duration in minutes. It is rounded up to a whole number of kills.
    #[arg(long, default_value_t = 10.0)]
    pub minutes: f64,
    /// Seconds between two kills of the leader.
    #[arg(long, default_value_t = 60, value_parser = clap::value_parser!(u64).range(2..=3_600))]
    pub kill_every: u64,
    /// Cash orders per second.
    #[arg(long, default_value_t = 300, value_parser = count(1..=100_000))]
    pub orders: usize,
    /// Number of couriers. Each has a connection and sends two positions per second.
    #[arg(long, default_value_t = 10_000, value_parser = count(1..=19_000))]
    pub couriers: usize,
    /// Seconds in which orders are measured first, without positions and kills.
    #[arg(long, default_value_t = 30, value_parser = clap::value_parser!(u64).range(1..=600))]
    pub quiet_seconds: u64,
    /// Give kitchens an hour to answer. Otherwise each order causes four alerts and a cancellation.
    #[arg(long)]
    pub without_alerts: bool,
    /// Print one JSON document instead of a table.
    #[arg(long)]
    pub json: bool,
}

impl Options {
    fn period(&self) -> Duration {
        Duration::from_secs(self.kill_every)
    }

    fn kills(&self) -> u32 {
        (self.minutes * 60.0 / self.kill_every as f64).ceil() as u32
    }
}

/// Starts a city, measures, checks the orders, and stops the city.
///
/// # Errors
/// A program does not start or ends by itself, no new leader is elected, or an acknowledged order
/// is missing.
pub async fn run(options: &Options, setup: &CitySetup) -> Result<()> {
    let is_valid = options.minutes > 0.0 && options.minutes <= 600.0;
    ensure!(is_valid, "--minutes must be above 0 and at most 600");
    let (mut cluster, mailbox) = start_city(setup, options.couriers).await?;
    let measured = async {
        let shop = BenchCity::open(&cluster, true).await?;
        if options.without_alerts {
            shop.postpone_alerts().await?;
        }
        let roster = Roster::sign_up(&cluster, &shop, &mailbox, options.couriers).await?;
        measure(options, &mut cluster, &shop, &roster).await
    };
    let measured = Box::pin(measured).await;
    cluster.stop().await;
    let report = measured?;
    match options.json {
        true => print_data(&report.to_json(options).to_string())?,
        false => print_data(&report.to_table(options))?,
    }
    let missing = report.missing;
    ensure!(missing.is_empty(), "{} are missing, the first: {:?}", missing.len(), missing[0]);
    Ok(())
}

async fn measure(
    options: &Options,
    cluster: &mut Cluster,
    shop: &BenchCity,
    roster: &Arc<Roster>,
) -> Result<Report> {
    eprintln!("orders alone, {} s", options.quiet_seconds);
    let quiet_for = Duration::from_secs(options.quiet_seconds);
    let warm_up = place(options, shop, "warm-up", Instant::now(), WARM_UP.min(quiet_for)).await;
    let quiet = place(options, shop, "quiet", Instant::now(), quiet_for).await;
    ensure!(!quiet.orders.is_empty(), "no order was acknowledged: {:?}", quiet.failed);

    let mut phones = Phones::connect(roster, &cluster.addresses, options.couriers).await?;
    let start = Instant::now();
    let orders = place(options, shop, "busy", start, options.period() * options.kills());
    let kills = kill_leaders(options, cluster, shop, start);
    let work = async { tokio::try_join!(async { anyhow::Ok(orders.await) }, kills) };
    let (busy, periods) = while_sending(phones.send(1.0, POINTS), work).await?;
    let broken_sockets = phones.broken;
    drop(phones);

    let all = [&warm_up, &quiet, &busy].into_iter().flat_map(|placed| &placed.orders);
    let orders: Vec<_> = all.map(|(order, _)| order.clone()).collect();
    let missing = shop.missing_orders(cluster, &orders).await?;
    cluster.check_alive()?;
    Ok(Report { quiet, busy, periods, broken_sockets, acknowledged: orders.len(), missing })
}

/// Places orders at a fixed rate. Like an app, it repeats a request at other nodes until one
/// answers. The latency of an order starts when the order is due.
async fn place(
    options: &Options,
    shop: &BenchCity,
    run: &str,
    start: Instant,
    lasts: Duration,
) -> PlacedOrders {
    let next = Cell::new(0_usize);
    let buyer = async || {
        let mut placed = PlacedOrders::default();
        loop {
            let number = next.replace(next.get() + 1);
            let due = start + Duration::from_secs_f64(number as f64 / options.orders as f64);
            if due >= start + lasts {
                return placed;
            }
            tokio::time::sleep_until(due.into()).await;
            match order(shop, run, number, due).await {
                Ok(order) => placed.orders.push((order, due..Instant::now())),
                Err(code) => *placed.failed.entry(code).or_default() += 1,
            }
        }
    };
    let mut all = PlacedOrders::default();
    for part in join_all((0..OPEN_CONNECTIONS).map(|_| buyer())).await {
        all.orders.extend(part.orders);
        for (code, count) in part.failed {
            *all.failed.entry(code).or_default() += count;
        }
    }
    all
}

/// Places one order. Returns the reason if it is not acknowledged.
async fn order(
    shop: &BenchCity,
    run: &str,
    number: usize,
    due: Instant,
) -> Result<AcknowledgedOrder, String> {
    if due.elapsed() > SENT_WITHIN {
        return Err("not sent, because earlier orders took too long".to_owned());
    }
    let shot = &shop.shots[number % shop.shots.len()];
    let ask = shot.ask.clone().with_key(&format!("{run}-{number}"));
    let answer = shop.customers[shot.customer].ask(&shop.nodes, "order", ask).await;
    let answer = answer.map_err(|failure| failure.code)?;
    let order_id = acknowledged_order(&answer).ok_or_else(|| answer.code())?;
    Ok(AcknowledgedOrder { order_id, customer: shot.customer, index: answer.index() })
}

/// Kills the leader in the middle of each period, and starts it again when another node leads.
async fn kill_leaders(
    options: &Options,
    cluster: &mut Cluster,
    shop: &BenchCity,
    start: Instant,
) -> Result<Vec<Period>> {
    let (mut periods, length) = (Vec::new(), options.period());
    // Number of positions that each node had stored at the last reading.
    let mut stored = [0; NODES];
    let mut begin = start;
    for number in 1..=options.kills() {
        let end = start + length * number;
        tokio::time::sleep_until((end - length / 2).into()).await;
        let operator = shop.operator.bearer(&shop.nodes).await?;
        let killed = cluster.wait_for_leader(&operator).await?;
        let mut positions = new_positions(cluster, &mut stored).await?;
        let (before, delay_before) = (memory(cluster), deadline_delay_s(cluster).await?);
        let kill = Instant::now();
        cluster.kill(killed).await?;
        stored[killed] = 0;
        cluster.wait_for_leader(&operator).await?;
        cluster.restart(killed)?;
        cluster.wait_until_ready().await?;
        let failover = kill..Instant::now().max(kill + FAILOVER.min(length / 4));
        tokio::time::sleep_until(end.into()).await;
        positions += new_positions(cluster, &mut stored).await?;
        let after = memory(cluster);
        let memory_bytes = std::array::from_fn(|place| before[place].max(after[place]));
        let deadline_delay_s = deadline_delay_s(cluster).await?.max(delay_before);
        let time = begin..Instant::now();
        begin = time.end;
        periods.push(Period { time, failover, killed, positions, memory_bytes, deadline_delay_s });
        eprintln!("kill {number} of {}: node {} is back", options.kills(), killed + 1);
    }
    Ok(periods)
}

/// Returns the number of positions that all nodes have stored since the last call.
async fn new_positions(cluster: &Cluster, stored: &mut [u64; NODES]) -> Result<u64> {
    let mut new = 0;
    for (address, before) in cluster.addresses.iter().zip(stored) {
        let now = Counters::of_node(*address).await?.stored;
        new += now.saturating_sub(std::mem::replace(before, now));
    }
    Ok(new)
}

/// Returns the seconds for which the leader's oldest deadline has been due.
async fn deadline_delay_s(cluster: &Cluster) -> Result<f64> {
    let mut longest = 0.0_f64;
    for address in &cluster.addresses {
        let answer = Connection::new(*address).send(&HttpRequest::get("/metrics")).await?;
        let metrics = String::from_utf8_lossy(&answer.body);
        let delay = metrics.lines().find_map(|line| line.strip_prefix(DEADLINE_DELAY));
        longest = longest.max(delay.context("/metrics has no delay of deadlines")?.parse()?);
    }
    Ok(longest)
}

fn memory(cluster: &Cluster) -> [u64; NODES] {
    std::array::from_fn(|place| cluster.memory_bytes(place).unwrap_or(0))
}
