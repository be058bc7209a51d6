//! `fdload bench search`: measures how many searches and restaurant lists one node answers per
//! second, compared with the simplest request, and their latency at half of that rate, alone and
//! beside orders. PostgreSQL and Meilisearch get the same restaurants and searches. At the end the
//! city has ten times the restaurants.

mod beside;
mod compare;
mod crowd;
mod meilisearch;
mod postgres;
mod report;
mod task;

use std::collections::HashMap;
use std::num::NonZero;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use anyhow::Result;
use api::wire::Point;

use crate::bench::browse::searchable;
use crate::bench::dish_list::DishList;
use crate::bench::shop::BenchCity;
use crate::bench::town::Search;
use crate::bench::{print_data, town};
use crate::cluster::{CitySetup, Cluster};
use crate::http::HttpRequest;
use compare::{compare, found_by_node, recall};
use crowd::{Crowd, Reply, Target};
use report::{Report, Row};
use task::{SEARCHES, Task};

/// Options of `fdload bench search`.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Restaurants in the city, each with 24 dishes.
    #[arg(long, default_value_t = 5_000)]
    pub restaurants: usize,
    /// Dishes for the menus, in UTF-8: a title on each line, and after a tab its description
    /// [default: 8,789 food names with 3,000 words].
    #[arg(long, value_name = "FILE")]
    pub dishes: Option<PathBuf>,
    /// Use made-up dishes with about 150 words.
    #[arg(long, conflicts_with = "dishes")]
    pub few_words: bool,
    /// Number of connections. Each sends its requests one after another, without a pause.
    #[arg(long, default_value_t = 16)]
    pub connections: usize,
    /// Seconds of each measurement.
    #[arg(long, default_value_t = 10)]
    pub seconds: u64,
    /// Orders per second that are placed beside the searches.
    #[arg(long, default_value_t = 300.0)]
    pub orders: f64,
    /// Number of rounds into which the measurements with and without orders are divided.
    #[arg(long, default_value = "5")]
    pub rounds: NonZero<u32>,
    /// Measure again in a city with this many times as many restaurants. 1 skips that measurement.
    #[arg(long, default_value_t = 10)]
    pub times: usize,
    /// Give both cities one node instead of three. They are filled faster and need less memory.
    #[arg(long)]
    pub single_node: bool,
    /// Measure only fd, and no other search engine.
    #[arg(long)]
    pub alone: bool,
    /// One JSON document on stdout instead of a table.
    #[arg(long)]
    pub json: bool,
}

/// Starts a city, measures, and stops it. Then measures the other search engines and a larger city.
///
/// # Errors
/// A program of fd does not start, or a request fails. Other search engines may be missing.
pub async fn run(options: &Options, setup: &CitySetup) -> Result<()> {
    let dishes = options.dishes.as_deref().map_or_else(DishList::built_in, DishList::read)?;
    let dishes = (!options.few_words).then_some(dishes);
    let setup = CitySetup { single_node: options.single_node, ..setup.clone() };
    let mut cluster = Cluster::start(&setup).await?;
    let task = Task::new(cluster.founding.centre, options.restaurants, dishes.clone());
    let measured = measure(options, &task, &mut cluster).await;
    cluster.stop().await;
    let mut report = Report { rows: measured?, ..Report::default() };
    if !options.alone {
        for (name, rows) in [
            ("PostgreSQL", postgres::measure(options, &task).await),
            ("Meilisearch", meilisearch::measure(options, &task).await),
        ] {
            match rows {
                Ok(rows) => report.rows.extend(rows),
                Err(error) => report.missing.push(format!("{name}: {error:#}")),
            }
        }
    }
    if options.times > 1 {
        let data = setup.data.as_ref().map(|data| data.join("larger"));
        let mut cluster = Cluster::start(&CitySetup { data, ..setup }).await?;
        let task = Task::new(cluster.founding.centre, options.restaurants * options.times, dishes);
        let measured = measure_larger(options, &task, &mut cluster).await;
        cluster.stop().await;
        report.rows.extend(measured?);
    }
    match options.json {
        true => print_data(&report.to_json(options).to_string()),
        false => print_data(&report.to_table(options)),
    }
}

/// Fills the cluster with the restaurants, and runs all measurements against one of its nodes.
async fn measure(options: &Options, task: &Task, cluster: &mut Cluster) -> Result<Vec<Row>> {
    let shop = fill(task, cluster).await?;
    let [health, searches, lists] = targets(task, cluster);
    let (health, _) = measure_one("/health", &health, options, task).await?;
    let numbers = (0..task.houses.len()).map(|place| (town::id(place, cluster), place));
    let numbers: HashMap<_, _> = numbers.collect();
    let read = |_: usize, reply: &Reply| found_by_node(reply, &numbers);
    let recall = recall(task, &searches, &read).await?;
    let (mut searches, mut searchers) = measure_one("searches", &searches, options, task).await?;
    let (mut lists, mut browsers) = measure_one("lists", &lists, options, task).await?;
    let mut rare = Vec::new();
    for (mix, task) in task.rare_mixes() {
        let [_, target, _] = targets(&task, cluster);
        rare.push(compare(options, &task, format!("{mix} searches"), &target, &read).await?);
    }
    for row in rare.iter_mut().chain([&mut searches, &mut lists]) {
        let most = health.measured.per_second.max(f64::EPSILON);
        row.of_health = Some(row.measured.per_second / most);
    }
    searches.recall = Some(recall);
    searches.memory_bytes = cluster.memory_bytes(0);
    shop.postpone_alerts().await?;
    let city = (&shop, &*cluster);
    let by_searches = beside::orders(options, city, &mut searchers, &mut searches).await?;
    let by_lists = beside::orders(options, city, &mut browsers, &mut lists).await?;
    cluster.check_alive()?;
    Ok([health, searches].into_iter().chain(rare).chain([lists, by_searches, by_lists]).collect())
}

/// Measures searches and lists in a larger city.
async fn measure_larger(options: &Options, task: &Task, cluster: &mut Cluster) -> Result<Vec<Row>> {
    fill(task, cluster).await?;
    let [_, searches, lists] = targets(task, cluster);
    let (mut searches, _) = measure_one("searches", &searches, options, task).await?;
    let (lists, _) = measure_one("lists", &lists, options, task).await?;
    searches.memory_bytes = cluster.memory_bytes(0);
    cluster.check_alive()?;
    Ok(vec![searches, lists])
}

/// Creates all restaurants and waits until searches find them.
async fn fill(task: &Task, cluster: &Cluster) -> Result<BenchCity> {
    let shop = BenchCity::open(cluster, true).await?;
    eprintln!("opening {} restaurants", task.houses.len());
    let began = Instant::now();
    let index = town::open(&shop, cluster, &task.houses).await?;
    let Point { lat, lng } = task.centre;
    let newest = format!("/v1/search?q=pizza&lat={lat}&lng={lng}&after={index}");
    searchable(&cluster.addresses, &newest).await?;
    eprintln!("they can be found after {:.0} s", began.elapsed().as_secs_f64());
    Ok(shop)
}

/// Returns the three workloads: `/health`, searches and restaurant lists. All are sent to the first
/// node.
fn targets(task: &Task, cluster: &Cluster) -> [Target; 3] {
    let address = cluster.addresses[0];
    let searches = task.searches.iter().map(Search::ask).collect();
    [vec![HttpRequest::get("/health")], searches, town::lists(task.centre, SEARCHES)]
        .map(|asks| Target::Http { address, asks: asks.into() })
}

/// Measures one kind of request. Also returns the clients with their open connections.
async fn measure_one(
    name: &str,
    target: &Target,
    options: &Options,
    task: &Task,
) -> Result<(Row, Crowd)> {
    eprintln!("{name}, {} s", 2 * options.seconds);
    let mut crowd = Crowd::open(target, options.connections).await?;
    let first_ms = crowd.send_each_once().await?.as_secs_f64() * 1_000.0;
    eprintln!("{name}: {first_ms:.2} ms on average when each is sent for the first time, alone");
    let measured = crowd.measure(Duration::from_secs(options.seconds)).await?;
    Ok((Row::of(name.to_owned(), task.houses.len(), measured), crowd))
}
