//! `fdload bench evening`: whole orders, from the first search to the rating, with the requests of
//! the apps. Finds the highest rate at which searches and orders keep their limits.

mod browsing;
mod costs;
mod courier;
mod customer;
mod desk;
mod food;
mod kitchen;
mod past;
mod period;
mod phone;
mod photos;
pub mod rush;
pub mod small;
mod stage;
mod streets;

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use anyhow::{Result, ensure};
use rustix::process::{getpriority_process, setpriority_process};
use serde_json::json;
use tokio::task::JoinSet;

use crate::bench::pings::couriers::start_city;
use crate::bench::shop::BenchCity;
use crate::bench::{cores, print_data};
use crate::cluster::{CitySetup, Cluster};
use crate::random::Random;
use period::{Counters, Period};
use stage::{Cast, Stage};

/// Couriers on shift for each order a second. A simulated delivery takes about 15 seconds.
const COURIERS_AN_ORDER: f64 = 25.0;
/// Factor between two rates until one misses a limit.
const STEP: f64 = 1.5;
/// Number of rates that are then tried between the last two.
const HALVINGS: usize = 2;
/// Priority of the generator, as the value of `nice`.
const GENERATOR_NICE: i32 = -10;
/// Length of the overload, and of the measurement after it.
const OVERLOAD: Duration = Duration::from_secs(60);
/// Time for which the last orders may go on.
const SERVED_WITHIN: Duration = Duration::from_secs(120);

/// Options of `fdload bench evening`.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Orders per second at which the search for the highest rate begins.
    #[arg(long, default_value_t = 20.0, value_parser = rate)]
    pub from: f64,
    /// Highest rate that is tried. 25 couriers sign up for each order a second.
    #[arg(long, default_value_t = 160.0, value_parser = rate)]
    pub upto: f64,
    /// Seconds for which each rate is measured, after it has run for as long.
    #[arg(long, default_value_t = 20, value_parser = clap::value_parser!(u64).range(1..))]
    pub seconds: u64,
    /// Restaurants in the city.
    #[arg(long, default_value_t = 1_000)]
    pub restaurants: usize,
    /// Customers. Each orders repeatedly.
    #[arg(long, default_value = "2000")]
    pub customers: std::num::NonZero<usize>,
    /// At the end, offer twice the highest rate for a minute, and then half of it.
    #[arg(long)]
    pub overload: bool,
    /// Load orders and lists after each event, like the apps of release 0.3.
    #[arg(long)]
    pub reload: bool,
    /// Print one JSON document instead of a table.
    #[arg(long)]
    pub json: bool,
}

fn rate(text: &str) -> Result<f64, String> {
    let rate = text.parse().ok().filter(|rate| (0.1..=2_000.0).contains(rate));
    rate.ok_or_else(|| "use 0.1 to 2000 orders a second".to_owned())
}

/// A running evening.
struct Evening<'a> {
    cluster: &'a mut Cluster,
    stage: Arc<Stage>,
    /// Tasks of kitchens and couriers.
    people: JoinSet<()>,
    customers: JoinSet<()>,
    on_shift: usize,
    meals: u64,
    random: Random,
    periods: Vec<Period>,
}

/// Starts a city, measures, checks the orders, and stops the city.
///
/// # Errors
/// A program does not start or ends early, or an acknowledged order is missing.
pub async fn run(options: &Options, setup: &CitySetup) -> Result<()> {
    let couriers = (options.upto.max(options.from) * COURIERS_AN_ORDER).ceil() as usize;
    // Kitchens have their usual time to answer, with its alerts.
    let setup = CitySetup { accept_s: None, ..setup.clone() };
    let (mut cluster, mailbox) = start_city(&setup, 3 * couriers + options.restaurants).await?;
    let measured = async {
        let counts = [options.restaurants, options.customers.get(), couriers];
        let shop = BenchCity::open(&cluster, false).await?;
        let cast = Cast { counts, reloads: options.reload, ..Cast::default() };
        let stage = Stage::build(shop, &cluster, &mailbox, cast).await?;
        let _priority = raise_priority();
        Evening::begin(&mut cluster, stage).measure(options).await
    };
    let measured = measured.await;
    cluster.stop().await;
    measured
}

/// Former priority of the generator. It returns at the drop, so that later nodes inherit it.
struct RaisedPriority(i32);

/// Prefers the generator, since phones do not wait for the cores of the nodes.
fn raise_priority() -> RaisedPriority {
    let former = getpriority_process(None).unwrap_or(0);
    if setpriority_process(None, GENERATOR_NICE).is_err() {
        eprintln!("the generator has the usual priority: its own waits count as the city's");
    }
    RaisedPriority(former)
}

impl Drop for RaisedPriority {
    fn drop(&mut self) {
        let _ = setpriority_process(None, self.0);
    }
}

impl<'a> Evening<'a> {
    /// Opens the kitchens.
    fn begin(cluster: &'a mut Cluster, stage: Arc<Stage>) -> Self {
        let work = |number| kitchen::work(Arc::clone(&stage), number);
        let people = (0..stage.kitchens.len()).map(work).collect();
        let (customers, periods, random) = (JoinSet::new(), Vec::new(), Random::new(5));
        Self { cluster, stage, people, customers, on_shift: 0, meals: 0, random, periods }
    }

    /// Waits for the last orders, and stops all people.
    async fn end(&mut self) {
        let served = async { while self.customers.join_next().await.is_some() {} };
        let _ = tokio::time::timeout(SERVED_WITHIN, served).await; // the rest is not delivered
        tokio::join!(self.people.shutdown(), self.customers.shutdown());
    }

    async fn measure(mut self, options: &Options) -> Result<()> {
        let lasts = Duration::from_secs(options.seconds);
        let highest = self.find_highest(options, lasts).await?;
        if let Some(rate) = highest.filter(|_| options.overload) {
            self.offer(rate, lasts).await;
            self.period("overload", 2.0 * rate, OVERLOAD).await?;
            self.period("recovering", rate / 2.0, OVERLOAD).await?;
            self.period("recovered", rate / 2.0, lasts).await?;
        }
        self.end().await;
        let delivered = self.stage.delivered.load(Ordering::Relaxed);
        let (acknowledged, missing) = self.stage.check_orders(self.cluster).await?;
        let text = match options.json {
            true => json!({
                "bench": "evening", "cores": cores(), "highest_rate": highest,
                "periods": self.periods, "acknowledged": acknowledged, "missing": missing,
                "delivered": delivered,
            })
            .to_string(),
            false => format!(
                "{}\nhighest rate within the limits: {}; {} cores for all programs\n\
                 acknowledged {acknowledged}, delivered {delivered}, \
                 missing {missing} (each looked for at each node)",
                period::table(self.periods.iter()),
                highest.map_or("none".to_owned(), |rate| format!("{rate:.0} orders a second")),
                cores(),
            ),
        };
        print_data(&text)?;
        ensure!(missing == 0, "{missing} acknowledged orders are missing");
        Ok(())
    }

    /// Raises the rate until it misses a limit, and then narrows it down.
    async fn find_highest(&mut self, options: &Options, lasts: Duration) -> Result<Option<f64>> {
        let (mut kept, mut missed, mut halvings) = (None, None, 0);
        let mut next = Some(options.from);
        while let Some(rate) = next {
            self.offer(rate, lasts).await;
            match self.period("rate", rate, lasts).await? {
                true => kept = Some(rate),
                false => missed = Some(rate),
            }
            next = match (kept, missed) {
                (Some(kept), None) => (kept < options.upto).then(|| options.upto.min(kept * STEP)),
                (Some(kept), Some(missed)) if halvings < HALVINGS => {
                    halvings += 1;
                    Some(f64::midpoint(kept, missed))
                }
                (Some(_) | None, _) => None,
            };
            if missed == Some(rate) {
                // The backlog must not count for the next rate.
                self.offer(options.from / 2.0, lasts).await;
            }
        }
        Ok(kept)
    }

    /// Measures a rate, and returns whether it has kept the limits.
    async fn period(&mut self, name: &'static str, rate: f64, lasts: Duration) -> Result<bool> {
        let before = Counters::read(self.cluster).await?;
        self.stage.take_tally();
        self.offer(rate, lasts).await;
        let tally = self.stage.take_tally();
        self.cluster.check_alive()?;
        let period = Period::of((name, rate), tally, &before, &Counters::read(self.cluster).await?);
        eprintln!("{}", period.line());
        let keeps_limits = period.keeps_limits;
        self.periods.push(period);
        Ok(keeps_limits)
    }

    /// Lets customers arrive at random moments, whether or not the earlier ones were served.
    async fn offer(&mut self, rate: f64, lasts: Duration) {
        self.begin_shifts((rate * COURIERS_AN_ORDER).ceil() as usize);
        let mut due = tokio::time::Instant::now();
        let end = due + lasts;
        loop {
            due += Duration::from_secs_f64(self.random.wait_s(rate));
            tokio::time::sleep_until(due.min(end)).await;
            if due >= end {
                return;
            }
            self.serve(due);
        }
    }

    /// Lets couriers begin until this many work.
    fn begin_shifts(&mut self, needed: usize) {
        while self.on_shift < needed.min(self.stage.roster.couriers.len()) {
            self.people.spawn(courier::work(Arc::clone(&self.stage), self.on_shift));
            self.on_shift += 1;
        }
    }

    /// Starts the order of a customer who came at `due`. False if it would have ended by now.
    fn serve(&mut self, due: tokio::time::Instant) -> bool {
        while self.customers.try_join_next().is_some() {}
        self.meals += 1;
        let meal = customer::Meal::of(&self.stage, self.meals, due);
        meal.map(|meal| self.customers.spawn(meal.order())).is_some()
    }
}
