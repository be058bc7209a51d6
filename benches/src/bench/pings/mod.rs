//! `fdload bench pings`: measures how many positions of couriers one node of three stores, one by
//! one and in batches, optionally in turns with Redis. Then it measures how soon customers at
//! another node see a position.

pub(super) mod counters;
pub(super) mod couriers;
mod fleet;
mod follow;
pub(super) mod mailbox;
pub(super) mod phones;
mod redis;
mod report;
pub(super) mod socket;
pub(super) mod traffic;

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use api::pings::{BATCH_POSITIONS, FRAMES_A_SECOND};
use clap::builder::RangedU64ValueParser;
use futures_util::future::try_join_all;
use futures_util::{StreamExt, TryStreamExt, stream};

use crate::bench::shop::BenchCity;
use crate::bench::{peer, print_data};
use crate::cluster::{CitySetup, Cluster, NODES};
use counters::Counters;
use couriers::{Roster, start_city};
use fleet::Fleet;
use follow::{CarriedOrder, Delays};
use mailbox::Mailbox;
use phones::Phones;
use redis::{Redis, RedisFleet, RedisPhones};
use report::{Report, Row, Workload};
use traffic::{fleets_of, while_sending};

/// Positions per second of each connection that sends them one by one. It is below the limit of a
/// courier's socket, so that a short delay leads to no refusal.
const PER_CONNECTION: u32 = FRAMES_A_SECOND - 1;
/// Number of orders that are picked up at the same time.
const PICKUPS_AT_ONCE: usize = 16;

/// Server that positions are compared with.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum PositionStore {
    /// One Redis server with `GEOADD`.
    Redis,
}

/// Options of `fdload bench pings`.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Also measure this server, in turns with fd.
    #[arg(long)]
    pub against: Option<PositionStore>,
    /// Number of couriers with a connection of their own. Each sends four positions per second.
    #[arg(long, default_value_t = 10_000, value_parser = count(1..=19_000))]
    pub connections: usize,
    /// Number of couriers in batches [default: as many as connections].
    #[arg(long, value_parser = count(1..=100_000))]
    pub couriers: Option<usize>,
    /// Number of connections that send batches.
    #[arg(long, default_value_t = 4, value_parser = count(1..=32))]
    pub fleets: usize,
    /// Number of customers who follow a courier at another node.
    #[arg(long, default_value_t = 100, value_parser = count(1..=500))]
    pub customers: usize,
    /// Positions per second that arrive while the customers follow their couriers [default: two for
    /// each connection].
    #[arg(long, value_parser = count(1..=76_000))]
    pub rate: Option<usize>,
    /// Duration of each measurement in seconds.
    #[arg(long, default_value_t = 10, value_parser = clap::value_parser!(u64).range(1..=600))]
    pub seconds: u64,
    /// Number of measurements of each server and each way of sending.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u8).range(1..))]
    pub rounds: u8,
    /// Print one JSON document instead of a table.
    #[arg(long)]
    pub json: bool,
}

/// Parser of an option that counts something.
pub(super) fn count(allowed: std::ops::RangeInclusive<u64>) -> RangedU64ValueParser<usize> {
    RangedU64ValueParser::new().range(allowed)
}

impl Options {
    fn fleet_couriers(&self) -> usize {
        self.couriers.unwrap_or(self.connections)
    }

    fn background_rate(&self) -> usize {
        self.rate.unwrap_or(2 * self.connections)
    }

    fn lasts(&self) -> Duration {
        Duration::from_secs(self.seconds)
    }
}

/// City under test, with its couriers.
#[derive(Debug)]
struct PingCity<'a> {
    options: &'a Options,
    cluster: &'a Cluster,
    shop: BenchCity,
    roster: Arc<Roster>,
    /// Position in the cluster of the node that receives all positions.
    receiver: usize,
    /// Address of the node that customers connect to.
    customer_node: SocketAddr,
}

/// Starts a city and Redis, measures, and stops all programs. If Redis is not installed, only the
/// city is measured, and the report says so.
///
/// # Errors
/// A program does not start or ends early, a request fails, or a customer misses positions.
pub async fn run(options: &Options, setup: &CitySetup) -> Result<()> {
    let most = options.connections * PER_CONNECTION as usize;
    ensure!(options.background_rate() <= most, "these connections allow a --rate of up to {most}");
    let (mut cluster, mailbox) = start_city(setup, options.connections).await?;
    let measured = start_redis_and_measure(options, &cluster, &mailbox).await;
    let alive = cluster.check_alive();
    cluster.stop().await;
    let report = alive.and(measured)?;
    match options.json {
        true => print_data(&report.to_json(options).to_string())?,
        false => print_data(&report.to_table(options))?,
    }
    let unseen = report.delays.unseen;
    ensure!(unseen == 0, "{unseen} positions did not reach their customers");
    Ok(())
}

async fn start_redis_and_measure(
    options: &Options,
    cluster: &Cluster,
    mailbox: &Mailbox,
) -> Result<Report> {
    let program = options.against.map(|_| peer::installed("redis-server", "redis-server"));
    let Some(Ok(program)) = &program else {
        let not_measured = program.and_then(Result::err).map(|error| error.to_string());
        return Ok(Report { not_measured, ..measure(options, cluster, mailbox, None).await? });
    };
    let mut redis = Redis::start(program, options.connections).await?;
    let measured = measure(options, cluster, mailbox, Some(&redis)).await;
    let alive = redis.processes.check_alive();
    redis.processes.stop().await;
    Ok(Report { redis_version: Some(redis.version), ..alive.and(measured)? })
}

async fn measure(
    options: &Options,
    cluster: &Cluster,
    mailbox: &Mailbox,
    redis: Option<&Redis>,
) -> Result<Report> {
    let shop = BenchCity::open(cluster, true).await?;
    let senders = options.connections.max(options.fleet_couriers());
    let roster = Roster::sign_up(cluster, &shop, mailbox, senders + options.customers).await?;
    let pickups = stream::iter(senders..senders + options.customers);
    let pickups = pickups.map(|courier| CarriedOrder::pick_up(&shop, &roster, courier));
    let orders: Vec<_> = pickups.buffered(PICKUPS_AT_ONCE).try_collect().await?;
    orders[0].wait_for_all_nodes(&shop, &cluster.addresses).await?;
    // The leader also plans deliveries, which Redis does not do.
    let leader = cluster.wait_for_leader(&shop.operator.bearer(&shop.nodes).await?).await?;
    let (receiver, customer_node) = ((leader + 1) % NODES, cluster.addresses[(leader + 2) % NODES]);
    let city = PingCity { options, cluster, shop, roster, receiver, customer_node };

    let workloads = Workload::ALL.into_iter().filter(|it| it.is_fd() || redis.is_some());
    let mut rows: Vec<_> = workloads.map(Row::of).collect();
    for round in 1..=options.rounds {
        let mut turns: Vec<_> = rows.iter_mut().collect();
        if round % 2 == 0 {
            turns.reverse();
        }
        for row in turns {
            let name = row.workload.name();
            eprintln!("round {round} of {}: {name}", options.rounds);
            Box::pin(city.take_turn(row, redis)).await.context(name)?;
        }
    }
    eprintln!("{} customers follow their couriers", orders.len());
    let (delays, background) = Box::pin(city.follow(&orders)).await?;
    Ok(Report { rows, delays, background, redis_version: None, not_measured: None })
}

impl PingCity<'_> {
    /// Opens the connections of one workload, measures it once, and closes them again.
    async fn take_turn(&self, row: &mut Row, redis: Option<&Redis>) -> Result<()> {
        let redis = || redis.context("Redis does not run");
        let counted = match row.workload {
            Workload::FdOneByOne => self.fd_one_by_one(row).await?,
            Workload::RedisOneByOne => self.redis_one_by_one(redis()?, row).await?,
            Workload::FdBatches => self.fd_batches().await?,
            Workload::RedisPipelined => self.redis_batches(redis()?, 1).await?,
            Workload::RedisOneCommand => self.redis_batches(redis()?, BATCH_POSITIONS).await?,
        };
        row.rounds.push(counted);
        Ok(())
    }

    async fn fd_one_by_one(&self, row: &mut Row) -> Result<Counters> {
        let memory = || self.cluster.memory_bytes(self.receiver).unwrap_or(0);
        let (before, count) = (memory(), self.options.connections);
        let mut phones = Phones::connect(&self.roster, &[self.address()], count).await?;
        let counted = while_sending(phones.send(PER_CONNECTION.into(), 1), self.count_fd()).await?;
        row.note_memory(before, memory(), count);
        ensure!(phones.broken == 0, "{} sockets of couriers broke", phones.broken);
        Ok(counted)
    }

    async fn redis_one_by_one(&self, redis: &Redis, row: &mut Row) -> Result<Counters> {
        let (before, count) = (redis.processes.memory_bytes(), self.options.connections);
        let (routes, rate) = (&self.roster.routes, PER_CONNECTION.into());
        let mut phones = RedisPhones::connect(redis.address, routes, count, rate).await?;
        let counted = while_sending(phones.send(), self.count_redis(redis, 1)).await?;
        row.note_memory(before, redis.processes.memory_bytes(), count);
        Ok(counted)
    }

    async fn fd_batches(&self) -> Result<Counters> {
        let operator = self.shop.operator.bearer(&self.shop.nodes).await?;
        let mut fleets = Vec::new();
        for couriers in fleets_of(self.options.fleet_couriers(), self.options.fleets) {
            fleets.push(Fleet::connect(self.address(), &operator, &self.roster, couriers).await?);
        }
        let sending = async { try_join_all(fleets.into_iter().map(Fleet::send)).await.map(drop) };
        while_sending(sending, self.count_fd()).await
    }

    async fn redis_batches(&self, redis: &Redis, per_command: usize) -> Result<Counters> {
        let (routes, mut fleets) = (&self.roster.routes, Vec::new());
        for couriers in fleets_of(self.options.fleet_couriers(), self.options.fleets) {
            fleets.push(RedisFleet::connect(redis.address, routes, couriers, per_command).await?);
        }
        let fleets = fleets.into_iter().map(RedisFleet::send);
        let sending = async { try_join_all(fleets).await.map(drop) };
        while_sending(sending, self.count_redis(redis, per_command)).await
    }

    /// Measures the delays until customers see positions, while all other couriers send theirs to
    /// the same node. Also returns that node's counters.
    async fn follow(&self, orders: &[CarriedOrder]) -> Result<(Delays, Counters)> {
        let (options, to) = (self.options, self.address());
        let mut phones = Phones::connect(&self.roster, &[to], options.connections).await?;
        let work = async {
            let mut followed = Vec::new();
            for order in orders {
                followed
                    .push(order.follow(&self.shop, &self.roster, to, self.customer_node).await?);
            }
            tokio::try_join!(follow::measure(followed, options.lasts()), self.count_fd())
        };
        let frames_per_s = options.background_rate() as f64 / options.connections as f64;
        while_sending(phones.send(frames_per_s, 1), work).await
    }

    async fn count_fd(&self) -> Result<Counters> {
        let cpu_s = |offset| self.cluster.node_cpu_s((self.receiver + offset) % NODES);
        let read = async || {
            let positions = Counters::of_node(self.address()).await?;
            let receiver_cpu_s = cpu_s(0).context("the receiving node has ended")?;
            let others_cpu_s = (1..NODES).filter_map(cpu_s).sum();
            anyhow::Ok(Counters { receiver_cpu_s, others_cpu_s, ..positions })
        };
        Counters::over(self.options.lasts(), read).await
    }

    async fn count_redis(&self, redis: &Redis, per_command: usize) -> Result<Counters> {
        let read = async || {
            let stored = redis.commands().await? * per_command as u64;
            let receiver_cpu_s = redis.processes.cpu_s();
            anyhow::Ok(Counters { stored, receiver_cpu_s, ..Counters::default() })
        };
        Counters::over(self.options.lasts(), read).await
    }

    /// Address of the node that receives all positions.
    fn address(&self) -> SocketAddr {
        self.cluster.addresses[self.receiver]
    }
}
