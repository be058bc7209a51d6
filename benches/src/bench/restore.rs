//! `fdload bench restore`: measures the time from the start of `fdctl backup restore` until three
//! nodes are ready. One node first fills a city of the wanted size with orders, and backs it up.

use std::fmt::Write as _;
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use api::backups::BackupStatus;
use cluster_config::Config;
use jepsen_style_tests::programs::fdctl;
use serde_json::json;

use crate::bench::backup::median;
use crate::bench::orders::{OPEN_CONNECTIONS, load_of};
use crate::bench::print_data;
use crate::bench::shop::BenchCity;
use crate::cluster::{self, CitySetup, Cluster, NODES};
use crate::http::HttpRequest;
use crate::ledger::AcknowledgedOrder;
use crate::load::{self, LoadPlan, OrderRate};
use crate::world::parse;

/// Duration of the orders between two checks of the city's size.
const BURST: Duration = Duration::from_secs(1);
/// Time limit for each of these: a full backup, the upload of the log, the start of the nodes.
const PATIENCE: Duration = Duration::from_secs(30 * 60);
/// Interval between checks whether the log is in the backup.
const LOOK_EVERY: Duration = Duration::from_millis(250);
/// Number of bursts in a row without an acknowledged order that ends the benchmark.
const FAILURES: u32 = 30;
/// Number of the newest orders that are looked for after each restore.
const CHECKED: usize = 500;

/// Options of `fdload bench restore`.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Size of the state at which the full backup is made, in MB. Compactions then shrink it.
    #[arg(long, default_value_t = 100)]
    pub megabytes: u64,
    /// Log entries after the full backup, which each restore applies.
    #[arg(long, default_value_t = 100_000)]
    pub entries: u64,
    /// Number of restores.
    #[arg(long, default_value_t = 5, value_parser = clap::value_parser!(u32).range(1..))]
    pub rounds: u32,
    /// Print one JSON document instead of a table.
    #[arg(long)]
    pub json: bool,
}

/// City that exists only in its backup.
struct LostCity {
    shop: BenchCity,
    config: Config,
    /// Number of log entries after the full backup.
    entries: u64,
    newest_orders: Vec<AcknowledgedOrder>,
}

/// Customers who fill the city.
struct Orderer {
    shop: BenchCity,
    /// True if a customer has reached the limit of a day.
    is_limited: bool,
    /// Number of times that the customers were replaced.
    generation: usize,
    /// Number of the last bursts without an acknowledged order.
    failures: u32,
}

/// Result of one restore.
struct Round {
    state_mb: f64,
    /// Duration of `fdctl backup restore`.
    restore_s: f64,
    /// Time from the start of that command until all nodes were ready.
    ready_s: f64,
}

/// Fills a city, restores it several times, and prints the times.
///
/// # Errors
/// A program fails, or a restored city lacks an order that was in the backup.
pub async fn run(options: &Options, setup: &CitySetup) -> Result<()> {
    let temporary = tempfile::Builder::new().prefix("fd-city-").tempdir()?;
    let dir = setup.data.as_deref().unwrap_or(temporary.path());
    let (old, new) = (dir.join("lost"), dir.join("restored"));
    // A run that was stopped while it filled the city goes on.
    ensure!(!old.join("backup").exists(), "{} was used before: empty it", dir.display());
    // Both cities need the same address, since the customers are the same.
    let base_port = Some(setup.base_port.map_or_else(cluster::free_ports, Ok)?);
    let setup = CitySetup { base_port, up_within: Some(PATIENCE), ..setup.clone() };
    let single = CitySetup { data: Some(old.clone()), single_node: true, ..setup.clone() };
    let mut lost = Box::pin(fill_and_lose(options, &single, &old)).await?;

    cluster::configure(&new, &setup).await?;
    cluster::reconfigure(&new, NODES, |config| {
        config.secrets = lost.config.secrets.clone();
        config.backup = lost.config.backup.clone();
        config.cluster.bootstrap = false;
        Ok(())
    })?;
    let setup = CitySetup { data: Some(new.clone()), ..setup };
    let mut rounds = Vec::new();
    for number in 1..=options.rounds {
        let round = Box::pin(restore(&mut lost, &setup, &new)).await?;
        let Round { state_mb, ready_s, .. } = round;
        eprintln!("round {number}: all nodes are ready with {state_mb:.0} MB after {ready_s:.1} s");
        rounds.push(round);
    }
    print_data(&report(options, lost.entries, &rounds))
}

/// Fills a city, backs it up, and deletes its data folder. The backup begins only when the city is
/// full, which saves disk space.
async fn fill_and_lose(options: &Options, setup: &CitySetup, dir: &Path) -> Result<LostCity> {
    let mut cluster = Cluster::start(setup).await?;
    let mut orderer = Orderer {
        shop: BenchCity::open(&cluster, true).await?,
        is_limited: false,
        generation: 0,
        failures: 0,
    };
    let data_dir = Config::load(&dir.join("node1.toml"))?.node.data_dir;
    eprintln!("placing orders until the state has {} MB", options.megabytes);
    while state_bytes(&data_dir)? < options.megabytes.saturating_mul(1_000_000) {
        orderer.place(&mut cluster).await?;
    }
    cluster.stop().await;

    cluster::reconfigure(dir, 1, |config| {
        // Only one full backup is made, whatever the number of entries after it.
        config.backup.base_every_entries = options.entries.saturating_add(1 << 32);
        cluster::add_backup(config, dir)
    })?;
    let mut cluster = Cluster::start(setup).await?;
    eprintln!("backing up the state, then placing orders for {} entries", options.entries);
    let base = wait_for("a full backup", async || Ok(status(&orderer.shop).await?.base)).await?;
    let (newest_orders, last) = loop {
        let mut orders = orderer.place(&mut cluster).await?;
        let last = orders.iter().filter_map(|order| order.index).max().unwrap_or(0);
        if last > base.saturating_add(options.entries) {
            orders.sort_unstable_by_key(|order| std::cmp::Reverse(order.index));
            orders.truncate(CHECKED);
            break (orders, last);
        }
    };
    let shop = orderer.shop;
    let uploaded = async || {
        let BackupStatus { shipped, base, .. } = status(&shop).await?;
        let shipped = shipped.filter(|shipped| *shipped >= last);
        Ok(shipped.map(|shipped| shipped.saturating_sub(base.unwrap_or(0))))
    };
    let entries = wait_for("the upload of the log", uploaded).await?;
    cluster.kill(0).await?;
    cluster.stop().await;
    std::fs::remove_dir_all(&data_dir)?;
    Ok(LostCity { config: Config::load(&dir.join("node1.toml"))?, shop, entries, newest_orders })
}

/// Returns the size of the state's files in a data folder.
fn state_bytes(data_dir: &Path) -> Result<u64> {
    let name = std::fs::read_to_string(data_dir.join("CURRENT_STATE"))?;
    let files = std::fs::read_dir(data_dir.join(name.trim_end()))?;
    // A running node may delete a file meanwhile.
    Ok(files.flatten().filter_map(|file| file.metadata().ok()).map(|file| file.len()).sum())
}

impl Orderer {
    /// Places as many orders as possible for a moment.
    async fn place(&mut self, cluster: &mut Cluster) -> Result<Vec<AcknowledgedOrder>> {
        if self.is_limited {
            self.generation += 1;
            self.shop.replace_customers(self.generation).await?;
        }
        let plan = load_of(cluster, &self.shop, BURST, OPEN_CONNECTIONS, OrderRate::Closed);
        let done = load::run(LoadPlan { shots: self.shop.renewed_shots().await?, ..plan }).await;
        cluster.check_alive()?;
        self.failures = if done.acknowledged.is_empty() { self.failures + 1 } else { 0 };
        ensure!(self.failures < FAILURES, "no order was acknowledged: {:?}", done.refused);
        self.is_limited = done.refused.contains_key("rate_limited");
        Ok(done.acknowledged)
    }
}

async fn status(shop: &BenchCity) -> Result<BackupStatus> {
    let ask = HttpRequest::get("/v1/admin/cluster/backup");
    Ok(parse("backup status", &shop.operator.ask(&shop.nodes, "backup status", ask).await?)?)
}

async fn wait_for(what: &str, look: impl AsyncFn() -> Result<Option<u64>>) -> Result<u64> {
    let give_up = Instant::now() + PATIENCE;
    loop {
        if let Some(found) = look().await? {
            return Ok(found);
        }
        ensure!(Instant::now() < give_up, "{what} takes more than {PATIENCE:?}");
        tokio::time::sleep(LOOK_EVERY).await;
    }
}

/// Restores the city, starts its nodes, checks the newest orders, and deletes the data folders.
async fn restore(lost: &mut LostCity, setup: &CitySetup, dir: &Path) -> Result<Round> {
    let config = |number: usize| dir.join(format!("node{number}.toml"));
    let began = Instant::now();
    fdctl(&["backup", "restore", "--config", &config(1).display().to_string()], &[]).await?;
    let restore_s = began.elapsed().as_secs_f64();
    let state_mb = state_bytes(&Config::load(&config(1))?.node.data_dir)? as f64 / 1e6;
    let mut cluster = Cluster::start(setup).await?;
    let ready_s = began.elapsed().as_secs_f64();
    let missing = async {
        lost.shop.log_in_again().await?;
        lost.shop.missing_orders(&cluster, &lost.newest_orders).await
    };
    let missing = missing.await;
    cluster.stop().await;
    let missing = missing?;
    ensure!(missing.is_empty(), "{} are missing, the first: {:?}", missing.len(), missing[0]);
    for number in 1..=NODES {
        let data_dir = Config::load(&config(number))?.node.data_dir;
        std::fs::remove_dir_all(&data_dir).with_context(|| data_dir.display().to_string())?;
    }
    Ok(Round { state_mb, restore_s, ready_s })
}

fn report(options: &Options, entries: u64, rounds: &[Round]) -> String {
    let median_s = median(rounds.iter().map(|round| round.ready_s).collect());
    if options.json {
        let rounds = rounds.iter().map(|Round { state_mb, restore_s, ready_s }| {
            json!({"state_mb": state_mb, "restore_s": restore_s, "ready_s": ready_s})
        });
        let rounds: Vec<_> = rounds.collect();
        return json!({
            "bench": "restore", "entries": entries, "rounds": rounds, "median_ready_s": median_s,
        })
        .to_string();
    }
    let mut text = format!(
        "restore from a folder on the nodes' disk, with {entries} entries after the full backup\n\n\
         round  state MB  restore s  ready s\n"
    );
    for (number, Round { state_mb, restore_s, ready_s }) in (1..).zip(rounds) {
        let _ = writeln!(text, "{number:>5} {state_mb:>9.0} {restore_s:>10.1} {ready_s:>8.1}");
    }
    format!("{text}\nall nodes ready: median {median_s:.1} s")
}
