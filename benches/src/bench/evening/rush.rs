//! `fdload bench rush`: the middle of a dinner rush at true pace, in cities of rising size. Finds
//! the largest that keeps the limits and delivers as well as the first.

use std::fmt::Write as _;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Result, ensure};
use serde::Serialize;
use serde_json::json;
use tokio::time::{Instant, sleep};

use super::period::{self, DeliveryFigures, Period};
use super::stage::{Cast, Stage};
use super::streets::Streets;
use super::{Evening, customer, raise_priority};
use crate::bench::pings::couriers::{allow_connections, start_city};
use crate::bench::shop::BenchCity;
use crate::bench::{cores, print_data};
use crate::cluster::{CitySetup, Cluster};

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
    /// Seconds for which each city is measured.
    #[arg(long, default_value_t = 900, value_parser = clap::value_parser!(u32).range(1..))]
    pub seconds: u32,
    /// Seconds before the measurement, in which the backdated orders are delivered.
    #[arg(long, default_value_t = 900, value_name = "SECONDS")]
    pub settle: u32,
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
}

/// Measures one city after the other, until one is too large.
///
/// # Errors
/// The map cannot be read, a program does not start or ends early, or an order is missing.
pub async fn run(options: &Options, setup: &CitySetup) -> Result<()> {
    let rises = options.rates.is_sorted_by(|one, next| one < next);
    ensure!(rises, "--rates must rise, since each city is compared with the first");
    allow_connections(options.rates.last().map_or(0, |rate| (rate * CONNECTIONS) as usize))?;
    let (mut cities, mut largest) = (Vec::new(), None);
    for &rate in &options.rates {
        cities.push(Box::pin(play(options, setup, rate)).await?);
        let [first, last] = [0, cities.len() - 1].map(|at| &cities[at].period);
        if !last.keeps_limits || !delivers_as_well(&last.deliveries, &first.deliveries) {
            break;
        }
        largest = Some(rate);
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

async fn play(options: &Options, setup: &CitySetup, rate: f64) -> Result<CityRush> {
    let (folder, radius_m) = (tempfile::tempdir()?, RADIUS_M * rate.sqrt());
    let (file, reach_m) = (folder.path().join("city.roads"), radius_m + customer::LIVES_WITHIN_M);
    let streets = Streets::prepare(options.map.as_deref(), reach_m, &file)?;
    let setup = CitySetup {
        data: setup.data.as_ref().map(|data| data.join(format!("rate-{rate}"))),
        base_port: setup.base_port,
        single_node: options.single_node,
        roads: Some((file, streets.extent)),
        https: true,
        backup: true,
        ..CitySetup::default()
    };
    let (mut cluster, mailbox) = start_city(&setup, (rate * CONNECTIONS) as usize).await?;
    let measured = async {
        let cast = Cast {
            counts: PEOPLE.map(|each| (each * rate).ceil() as usize),
            streets: Some((streets, radius_m)),
            reloads: false,
        };
        let stage =
            Stage::build(BenchCity::empty(&cluster).await?, &cluster, &mailbox, cast).await?;
        measure(&mut cluster, stage, rate, options).await
    };
    let measured = measured.await;
    cluster.stop().await;
    measured
}

async fn measure(
    cluster: &mut Cluster,
    stage: Arc<Stage>,
    rate: f64,
    options: &Options,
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
    tokio::join!(evening.people.shutdown(), evening.customers.shutdown());
    let (acknowledged, missing) = evening.stage.check_orders(evening.cluster).await?;
    ensure!(missing == 0, "{missing} acknowledged orders are missing");
    Ok(CityRush { deliveries: period.deliveries, period, open, acknowledged })
}

fn tables(cities: &[CityRush], largest: Option<f64>) -> String {
    let mut text = period::table(cities.iter().map(|city| &city.period));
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
