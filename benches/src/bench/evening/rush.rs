//! `fdload bench rush`: the middle of a dinner rush at true pace, in cities of rising size. Finds
//! the largest that keeps the limits and delivers as well as the first.

use std::fmt::Write as _;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Result, ensure};
use serde::Serialize;
use serde_json::json;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep};

use super::costs::PageCosts;
use super::past::Past;
use super::period::{self, DeliveryFigures, Period};
use super::stage::{Cast, Stage};
use super::streets::Streets;
use super::{Evening, browsing, customer, desk, raise_priority};
use crate::bench::pings::couriers::{allow_connections, start_city};
use crate::bench::pings::mailbox::Mailbox;
use crate::bench::shop::BenchCity;
use crate::bench::{cores, print_data};
use crate::cluster::{CitySetup, Cluster, NODES, reconfigure};

/// Restaurants, customers and couriers for each order a second.
const PEOPLE: [f64; 3] = [500.0, 1_000.0, 1_500.0];
/// Streams and sockets for each order a second.
const CONNECTIONS: f64 = 4_000.0;
/// Radius in which the restaurants lie at one order a second. The area grows with the rate.
const RADIUS_M: f64 = 4_500.0;
/// Time before the start from which orders may still be open.
const HISTORY: Duration = Duration::from_secs(45 * 60);
/// Pause between two orders from the time before the start.
const CATCH_UP_EVERY: Duration = Duration::from_millis(50);
/// Time in which the couriers connect, for each order a second.
const CONNECTING: Duration = Duration::from_secs(5);
/// Seconds of the rush that bring as many orders as a whole day.
const DAY_S: f64 = 7.0 * 3_600.0;
/// Time limit for the start of a city with its history.
const UP_WITHIN: Duration = Duration::from_secs(300);
const DESKS: usize = 5;
/// Connections of a flood. They are more than a node lets wait.
const FLOODING: usize = 1_024;
/// Most failed requests for each order.
const FAILURES: f64 = 0.01;
/// Longest wait of ready food for an offer, in seconds.
const OFFERED_WITHIN_S: f64 = 60.0;
/// Longest time to the door, as a multiple of that in the first city.
const SLOWER_BY: f64 = 1.05;

/// Options of `fdload bench rush`.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Orders per second of each city, the smallest first. Each means about 2,000 open orders.
    #[arg(long, default_value = "0.5,1,2,4", value_delimiter = ',', value_parser = rate)]
    pub rates: Vec<f64>,
    /// Seconds for which each city is measured. 0 measures only the cost of single pages.
    #[arg(long, default_value_t = 900)]
    pub seconds: u32,
    /// Seconds before the measurement, in which the backdated orders are delivered.
    #[arg(long, default_value_t = 900, value_name = "SECONDS")]
    pub settle: u32,
    /// Days of history with which each city begins. A day has the orders of seven such hours.
    #[arg(long, default_value_t = 45.0, value_parser = days)]
    pub days: f64,
    /// Most seconds for which the history is made. With `--data`, later runs use it again.
    #[arg(long, default_value_t = 600, value_name = "SECONDS")]
    pub history_seconds: u32,
    /// Seconds at the end in which searches overload the nodes.
    #[arg(long, default_value_t = 60, value_name = "SECONDS")]
    pub flood_seconds: u32,
    /// Send the requests of the apps of release 0.4.
    #[arg(long)]
    pub old_apps: bool,
    /// OpenStreetMap extract with the roads [default: a generated grid].
    #[arg(long, value_name = "FILE")]
    pub map: Option<PathBuf>,
    /// Give each city one node instead of three.
    #[arg(long)]
    pub single_node: bool,
    /// Print one JSON document instead of tables.
    #[arg(long)]
    pub json: bool,
}

fn rate(text: &str) -> Result<f64, String> {
    let rate = text.parse().ok().filter(|rate| (0.005..=10.0).contains(rate));
    rate.ok_or_else(|| "use 0.005 to 10 orders a second".to_owned())
}

fn days(text: &str) -> Result<f64, String> {
    let days = text.parse().ok().filter(|days| (0.0..=3_650.0).contains(days));
    days.ok_or_else(|| "use 0 to 3650 days".to_owned())
}

/// Results of one city.
#[derive(Debug, Serialize)]
struct CityRush {
    #[serde(flatten)]
    period: Period,
    #[serde(flatten)]
    deliveries: DeliveryFigures,
    /// Orders that were open at the end.
    open: usize,
    acknowledged: usize,
    past_orders: u64,
    pages: PageCosts,
    flood: Option<Period>,
}

/// Measures one city after the other, until one is too large.
///
/// # Errors
/// The map cannot be read, a program does not start or ends early, or an order is missing.
pub async fn run(options: &Options, setup: &CitySetup) -> Result<()> {
    let rises = options.rates.is_sorted_by(|one, next| one < next);
    ensure!(rises, "--rates must rise, since each city is compared with the first");
    allow_connections(
        options.rates.last().map_or(0, |rate| (rate * CONNECTIONS) as usize) + FLOODING,
    )?;
    let (mut cities, mut largest) = (Vec::new(), None);
    for &rate in &options.rates {
        let Some(city) = Box::pin(play(options, setup, rate)).await? else { continue };
        cities.push(city);
        let [first, last] = [0, cities.len() - 1].map(|at| &cities[at].period);
        if !last.keeps_limits || !delivers_as_well(&last.deliveries, &first.deliveries) {
            break;
        }
        largest = Some(rate);
    }
    if cities.is_empty() {
        return Ok(());
    }
    let json =
        json!({"bench": "rush", "cores": cores(), "highest_rate": largest, "cities": cities});
    print_data(&if options.json { json.to_string() } else { tables(&cities, largest) })
}

fn delivers_as_well(city: &DeliveryFigures, small: &DeliveryFigures) -> bool {
    city.longest_unoffered_s <= OFFERED_WITHIN_S
        && city.failures <= FAILURES
        && city.to_door_min > 0.0
        && city.to_door_min <= small.to_door_min * SLOWER_BY
}

/// Plays the rush of one city. `None` if only its pages are measured, whose costs it prints.
async fn play(options: &Options, setup: &CitySetup, rate: f64) -> Result<Option<CityRush>> {
    let (temporary, radius_m) = (tempfile::tempdir()?, RADIUS_M * rate.sqrt());
    let folder = std::path::absolute(setup.data.as_deref().unwrap_or(temporary.path()))?;
    let name = format!(
        "rate-{rate}-days-{}-{}",
        options.days,
        if options.single_node { 1 } else { NODES }
    );
    let [city, kept, file] = ["", "-kept", ".roads"].map(|end| folder.join(format!("{name}{end}")));
    std::fs::create_dir_all(&folder)?;
    if city.exists() {
        std::fs::remove_dir_all(&city)?;
    }
    let streets =
        Streets::prepare(options.map.as_deref(), radius_m + customer::LIVES_WITHIN_M, &file)?;
    let setup = CitySetup {
        data: Some(city.clone()),
        base_port: setup.base_port,
        level: setup.level,
        single_node: options.single_node,
        roads: Some((file, streets.extent)),
        https: true,
        backup: true,
        up_within: Some(UP_WITHIN),
        ..CitySetup::default()
    };
    let streets = Arc::new(streets);
    let cast = |past| Cast {
        counts: PEOPLE.map(|each| (each * rate).ceil() as usize),
        streets: Some((Arc::clone(&streets), radius_m)),
        past,
        reloads: false,
        old_apps: options.old_apps,
    };
    if !kept.exists() {
        let limits = ((options.days * rate * DAY_S) as u64, options.history_seconds.into());
        Box::pin(make_past(&setup, cast(None), limits)).await?.keep(&city, &kept)?;
    }
    let (past, mailbox) = (Past::restore(&kept, &city)?, Mailbox::open().await?);
    reconfigure(&city, setup.nodes(), |config| {
        config.notices.email_url = Some(format!("http://{}/", mailbox.address));
        Ok(())
    })?;
    let (mut cluster, past_orders) = (Cluster::start(&setup).await?, past.orders);
    let measured = async {
        let shop = BenchCity::empty(&cluster).await?;
        let stage = Stage::build(shop, &cluster, &mailbox, cast(Some(past))).await?;
        let pages = PageCosts::measure(&cluster, &stage).await?;
        if options.seconds == 0 {
            let json = json!({"past_orders": past_orders, "pages": pages}).to_string();
            print_data(&if options.json { json } else { page_line(past_orders, pages) })?;
            return Ok(None);
        }
        measure(&mut cluster, stage, (rate, options), (past_orders, pages)).await.map(Some)
    };
    let measured = measured.await;
    cluster.stop().await;
    measured
}

/// Founds a city, delivers orders up to a number and for up to some seconds, and stops the city.
async fn make_past(setup: &CitySetup, cast: Cast, (orders, seconds): (u64, u64)) -> Result<Past> {
    let (mut cluster, mailbox) = start_city(setup, 0).await?;
    let made = async {
        let stage =
            Stage::build(BenchCity::empty(&cluster).await?, &cluster, &mailbox, cast).await?;
        let limits = (orders, Duration::from_secs(seconds));
        Past::make(Evening::begin(&mut cluster, stage), &mailbox, limits).await
    };
    let made = made.await;
    cluster.stop().await;
    made
}

async fn measure(
    cluster: &mut Cluster,
    stage: Arc<Stage>,
    (rate, options): (f64, &Options),
    (past_orders, pages): (u64, PageCosts),
) -> Result<CityRush> {
    let [settles, lasts] =
        [options.settle, options.seconds].map(|it| Duration::from_secs(it.into()));
    let _priority = raise_priority();
    let mut evening = Evening::begin(cluster, stage);
    let couriers = evening.stage.roster.couriers.len();
    for count in 1..=couriers {
        evening.begin_shifts(count);
        sleep(CONNECTING.div_f64(PEOPLE[2])).await;
    }
    for number in 0..DESKS {
        evening.people.spawn(desk::work(Arc::clone(&evening.stage), number));
    }
    eprintln!("placing the orders of the last {} minutes", HISTORY.as_secs() / 60);
    let mut due = Instant::now() - HISTORY;
    while due < Instant::now() {
        if evening.serve(due) {
            sleep(CATCH_UP_EVERY).await;
        }
        due += Duration::from_secs_f64(evening.random.wait_s(rate));
    }
    evening.offer(rate, settles).await;
    eprintln!("failed before the measurement: {:?}", evening.stage.take_tally().failed);
    eprintln!("measuring {rate} orders a second for {} s", lasts.as_secs());
    evening.period("rush", rate, lasts).await?;
    while evening.customers.try_join_next().is_some() {}
    let (open, period) = (evening.customers.len(), evening.periods.remove(0));
    eprintln!("{open} open orders, {:.2?}", period.deliveries);
    if options.flood_seconds > 0 {
        let flood = |number| browsing::flood(Arc::clone(&evening.stage), number);
        let _flood = JoinSet::from_iter((0..FLOODING).map(flood));
        evening.period("flood", rate, Duration::from_secs(options.flood_seconds.into())).await?;
    }
    tokio::join!(evening.people.shutdown(), evening.customers.shutdown());
    let (acknowledged, missing) = evening.stage.check_orders(evening.cluster).await?;
    ensure!(missing == 0, "{missing} acknowledged orders are missing");
    let (deliveries, flood) = (period.deliveries, evening.periods.pop());
    Ok(CityRush { period, deliveries, open, acknowledged, past_orders, pages, flood })
}

fn page_line(past_orders: u64, pages: PageCosts) -> String {
    let PageCosts { first_menu_ms, menu_ms, overview_ms, waiting_ms } = pages;
    format!(
        "after {past_orders} orders, processor time in ms: menu page {menu_ms:.2} (at first \
         {first_menu_ms:.2}), overview {overview_ms:.2}, waiting deliveries {waiting_ms:.3}"
    )
}

fn tables(cities: &[CityRush], largest: Option<f64>) -> String {
    let mut text =
        period::table(cities.iter().flat_map(|it| [&it.period].into_iter().chain(&it.flood)));
    for city in cities {
        text += &format!("\n{}", page_line(city.past_orders, city.pages));
    }
    text += "\n\noffered  open orders  to door, min  food waits, min  longest without offer, s  \
             round, ms  cores of the busiest node\n";
    for CityRush { period, open, .. } in cities {
        let DeliveryFigures { to_door_min, food_waits_min, longest_unoffered_s, round_ms, .. } =
            period.deliveries;
        let _ = writeln!(
            text,
            "{:>7} {open:>12} {to_door_min:>13.1} {food_waits_min:>16.1} \
             {longest_unoffered_s:>25.0} {round_ms:>10.0} {:>26.2}",
            period.offered_per_s, period.busiest_node_cores,
        );
    }
    let largest = largest.map_or("none".to_owned(), |rate| format!("{rate} orders a second"));
    format!(
        "{text}\nlargest city that keeps the limits, offers ready food within {OFFERED_WITHIN_S} \
         s, and needs at most\n{SLOWER_BY} of the first city's time to the door: {largest}; {} \
         cores for all programs",
        cores()
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn city_is_too_large_if_food_comes_later_or_waits_for_an_offer() {
        let city = |to_door_min, longest_unoffered_s| DeliveryFigures {
            to_door_min,
            longest_unoffered_s,
            ..DeliveryFigures::default()
        };
        assert!(delivers_as_well(&city(31.4, 60.0), &city(30.0, 0.0)));
        let failing = DeliveryFigures { failures: 0.02, ..city(30.0, 0.0) };
        for worse in [city(31.6, 0.0), city(28.0, 61.0), city(0.0, 0.0), failing] {
            assert!(!delivers_as_well(&worse, &city(30.0, 0.0)), "{worse:?}");
        }
    }
}
