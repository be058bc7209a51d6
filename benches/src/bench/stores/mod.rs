//! `fdload bench orders --against STORE`: compares cash orders at three nodes with writes at three
//! servers of etcd or PostgreSQL. Both write to the same disk, and they take turns in one run.

mod etcd;
mod etcd_client;
mod postgres;
mod report;

use std::time::{Duration, Instant};

use anyhow::{Result, ensure};

use crate::bench::orders::{Options, ReplicatedStore, WARM_UP, load_of};
use crate::bench::peer::{self, PeerProcesses};
use crate::bench::postgres::programs;
use crate::bench::print_data;
use crate::bench::shop::BenchCity;
use crate::cluster::{CitySetup, Cluster, NODES};
use crate::latency::Latency;
use crate::ledger::AcknowledgedOrder;
use crate::load::{self, LoadPlan, OrderRate};
use crate::usage::own_cpu_s;
use etcd::Etcd;
use postgres::Postgres;
use report::{Comparison, Report, Turns, Writer};

/// Number of clients during the warm-up.
const WARM_UP_CLIENTS: usize = 16;
/// Interval over which the processor time of servers is compared with [`IDLE_SHARE`].
const IDLE_FOR: Duration = Duration::from_millis(300);
/// Share of one core below which three servers count as idle.
const IDLE_SHARE: f64 = 0.15;
/// Longest wait until servers are idle.
const IDLE_WITHIN: Duration = Duration::from_secs(10);

/// Results of the writes of one turn.
#[derive(Debug, Default)]
struct Writes {
    /// Has a value for each acknowledged write.
    latency: Latency,
    failed: u64,
    took: Duration,
}

/// The running servers of another store.
#[derive(Debug)]
enum Store {
    Etcd(Etcd),
    Postgres(Postgres),
}

impl Store {
    fn processes(&mut self) -> &mut PeerProcesses {
        match self {
            Self::Etcd(etcd) => &mut etcd.processes,
            Self::Postgres(postgres) => &mut postgres.processes,
        }
    }

    async fn write(&self, writer: Writer, clients: usize, lasts: Duration) -> Result<Writes> {
        match self {
            Self::Etcd(etcd) => {
                let shares = writer == Writer::EtcdSharedConnections;
                let connections = if shares { NODES.min(clients) } else { clients };
                etcd_client::put_values(&etcd.addresses, clients, connections, lasts).await
            }
            Self::Postgres(postgres) => postgres.place(clients, lasts).await,
        }
    }
}

/// Servers under test, and the orders that fd has acknowledged so far.
#[derive(Debug)]
struct Contest<'a> {
    cluster: &'a mut Cluster,
    shop: BenchCity,
    /// `None` if it is not installed.
    store: Option<&'a mut Store>,
    acknowledged: Vec<AcknowledgedOrder>,
}

/// Starts a city and a store, measures both, checks the orders, and stops all programs. If the
/// store is not installed, only the city is measured, and the report says so.
///
/// # Errors
/// A program does not start or ends early, or an acknowledged order is missing.
pub(super) async fn run(
    store: ReplicatedStore,
    options: &Options,
    setup: &CitySetup,
) -> Result<()> {
    let mut cluster = Cluster::start(setup).await?;
    let measured = start_and_measure(store, options, setup, &mut cluster).await;
    cluster.stop().await;
    let report = measured?;
    match options.json {
        true => print_data(&report.to_json(options).to_string())?,
        false => print_data(&report.to_table(options))?,
    }
    let missing = report.missing.unwrap_or_default();
    ensure!(missing.is_empty(), "{} are missing, the first: {:?}", missing.len(), missing[0]);
    Ok(())
}

async fn start_and_measure(
    store: ReplicatedStore,
    options: &Options,
    setup: &CitySetup,
    cluster: &mut Cluster,
) -> Result<Report> {
    let program = match store {
        ReplicatedStore::Etcd => peer::installed("etcd", "etcd-server"),
        ReplicatedStore::Postgres => programs("bin/postgres", "postgresql"),
    };
    let (program, data) = match program {
        Ok(program) => (program, setup.data.as_deref()),
        Err(error) => {
            let report = measure(options, cluster, None).await?;
            return Ok(Report { not_measured: Some(error.to_string()), ..report });
        }
    };
    let mut store = match store {
        ReplicatedStore::Etcd => Store::Etcd(Etcd::start(&program, data).await?),
        ReplicatedStore::Postgres => Store::Postgres(Postgres::start(&program, data).await?),
    };
    let measured = measure(options, cluster, Some(&mut store)).await;
    store.processes().stop().await;
    let (Store::Etcd(Etcd { version, .. }) | Store::Postgres(Postgres { version, .. })) = store;
    Ok(Report { store_version: Some(version), ..measured? })
}

async fn measure(
    options: &Options,
    cluster: &mut Cluster,
    store: Option<&mut Store>,
) -> Result<Report> {
    eprintln!("all servers are up; opening kitchens, signing up customers");
    let shop = BenchCity::open(cluster, true).await?;
    // Alerts about the orders of earlier turns would slow down the later turns of both servers.
    shop.postpone_alerts().await?;
    let writers = match store {
        Some(Store::Postgres(_)) => vec![Writer::Fd, Writer::Postgres],
        Some(Store::Etcd(_)) => {
            vec![Writer::Fd, Writer::EtcdOwnConnections, Writer::EtcdSharedConnections]
        }
        None => vec![Writer::Fd],
    };
    let mut contest = Contest { cluster, shop, store, acknowledged: Vec::new() };
    let lasts = Duration::from_secs(options.seconds);
    for writer in &writers {
        contest.take_turn(&mut Turns::of(*writer), WARM_UP_CLIENTS, WARM_UP.min(lasts)).await?;
    }
    let mut report = Report::default();
    for clients in options.connections.iter().copied() {
        let mut rows: Vec<_> = writers.iter().copied().map(Turns::of).collect();
        for round in 0..usize::from(options.rounds) {
            eprintln!("{clients} connections, round {} of {}", round + 1, options.rounds);
            // Each round begins with another server.
            for place in (0..writers.len()).cycle().skip(round).take(writers.len()) {
                contest.take_turn(&mut rows[place], clients, lasts).await?;
            }
        }
        report.comparisons.push(Comparison { clients, rows });
    }
    let Contest { cluster, shop, acknowledged, .. } = contest;
    report.acknowledged = acknowledged.len();
    if !options.skip_verify {
        report.missing = Some(shop.missing_orders(cluster, &acknowledged).await?);
    }
    Ok(report)
}

impl Contest<'_> {
    /// Measures one server for the time `lasts`, and adds the results to `turns`. Work that the
    /// server does after its last answer counts as its processor time, and the next turn waits for
    /// the end of that work.
    async fn take_turn(
        &mut self,
        turns: &mut Turns,
        clients: usize,
        lasts: Duration,
    ) -> Result<()> {
        let shots = self.shop.renewed_shots().await?;
        let writer = turns.writer;
        let (server_before, own_before) = (self.cpu_s(writer), own_cpu_s().unwrap_or(0.0));
        match self.store.as_mut().filter(|_| writer != Writer::Fd) {
            Some(store) => {
                let writes = store.write(writer, clients, lasts).await?;
                store.processes().check_alive()?;
                ensure!(writes.latency.count() > 0, "the other store acknowledged no write");
                turns.add(&writes.latency, writes.failed, writes.took);
            }
            None => {
                let plan = load_of(self.cluster, &self.shop, lasts, clients, OrderRate::Closed);
                let orders = load::run(LoadPlan { shots, ..plan }).await;
                self.cluster.check_alive()?;
                let refused = &orders.refused;
                ensure!(orders.latency.count() > 0, "no order was acknowledged: {refused:?}");
                if !refused.is_empty() {
                    eprintln!("rejected orders: {refused:?}");
                }
                turns.add(&orders.latency, refused.values().sum(), orders.took);
                self.acknowledged.extend(orders.acknowledged);
            }
        }
        turns.generator_cpu_s += own_cpu_s().unwrap_or(0.0) - own_before;
        self.wait_until_idle(writer).await;
        turns.server_cpu_s += self.cpu_s(writer) - server_before;
        Ok(())
    }

    /// Processor seconds that the three processes of a server have used so far.
    fn cpu_s(&mut self, writer: Writer) -> f64 {
        match self.store.as_mut().filter(|_| writer != Writer::Fd) {
            Some(store) => store.processes().cpu_s(),
            None => (0..NODES).filter_map(|place| self.cluster.node_cpu_s(place)).sum(),
        }
    }

    async fn wait_until_idle(&mut self, writer: Writer) {
        let give_up = Instant::now() + IDLE_WITHIN;
        while Instant::now() < give_up {
            let before = self.cpu_s(writer);
            tokio::time::sleep(IDLE_FOR).await;
            if self.cpu_s(writer) - before < IDLE_SHARE * IDLE_FOR.as_secs_f64() {
                return;
            }
        }
    }
}
