//! `fdload demo --compare-dispatch`: two cities with the same seed run side by side, one with each
//! method of dispatch. All figures come from the timelines of their orders.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Result, ensure};
use api::orders::{Order, OrderTiming};
use cluster_config::{Dispatch, DispatchMethod};
use domain::ids::CourierId;
use domain::order::{Fulfilment, OrderState};
use tokio::task::JoinSet;

use crate::bench::print_data;
use crate::cluster::{self, CitySetup, Cluster};
use crate::demo::Options;
use crate::http::HttpRequest;
use crate::nodes::Nodes;
use crate::world::courier::{self, SimulatedCourier};
use crate::world::{World, WorldPlan, customer, operators, populate};

/// Highest simulation speed at which the preparation times that cooks promise are still realistic.
/// A city accepts no promise of less than a minute.
const FASTEST: f64 = 10.0;
/// Share of the run's duration, from its start, in which placed orders count for the results. The
/// rest of the run is for delivering them.
const COUNTED_SHARE: f64 = 0.5;

/// Runs both cities for the same time, and prints their figures.
///
/// # Errors
/// The speed is not supported, a program does not start, or a city delivers nothing.
pub async fn run(options: &Options) -> Result<()> {
    let speed = options.speed;
    let fits = (1.0..=FASTEST).contains(&speed) && speed.fract() == 0.0;
    ensure!(fits, "--compare-dispatch needs a whole --speed from 1 to {FASTEST}");
    let minutes = options.minutes.unwrap_or_default();
    let lasts = Duration::try_from_secs_f64(minutes * 60.0)?;
    print_data("starting two cities, and signing up their people")?;
    let mut cities = Vec::new();
    for method in [DispatchMethod::OneAtATime, DispatchMethod::Planner] {
        cities.push(found(options, method).await?);
    }
    print_data(&format!(
        "running for {minutes} minutes: {:.0} minutes for the simulated people, {} couriers",
        minutes * speed,
        options.couriers
    ))?;
    let mut people = JoinSet::new();
    for (_, world, fleet) in &mut cities {
        for courier in fleet.drain(..) {
            people.spawn(courier::ride(Arc::clone(world), courier));
        }
        let own = Arc::clone(world);
        people.spawn(async move { customer::order_until_closing(&own).await });
        people.spawn(operators::decide(Arc::clone(world)));
    }
    tokio::time::sleep(lasts).await;
    people.abort_all();
    for (_, world, _) in &cities {
        world.closing.send_replace(true);
    }
    let mut columns = Vec::new();
    for (cluster, world, _) in &mut cities {
        let trips = trips(world).await?;
        cluster.stop().await;
        columns.push(DispatchFigures::of(&trips, lasts.as_secs_f64(), options));
    }
    print_data(&table(&columns))?;
    ensure!(columns.iter().all(|it| it.delivered > 0), "a city has delivered nothing");
    Ok(())
}

/// Starts a city with this dispatch method, imports the restaurants and signs up the simulated
/// people.
async fn found(
    options: &Options,
    method: DispatchMethod,
) -> Result<(Cluster, Arc<World>, Vec<SimulatedCourier>)> {
    let dispatch = Dispatch { method, simulated_speed: options.speed as u32 };
    let setup = CitySetup { dispatch: Some(dispatch), ..CitySetup::default() };
    let cluster = Cluster::start(&setup).await?;
    // A restaurant that accepts by itself promises its usual time, which is not sped up.
    let restaurants = std::fs::read_to_string(cluster::sample()?)?;
    let file = tempfile::Builder::new().suffix(".ndjson").tempfile()?;
    std::fs::write(&file, restaurants.replace(r#""auto_accept":true"#, r#""auto_accept":false"#))?;
    cluster.load_city(Some(file.path())).await?;
    let plan = WorldPlan { lifelike: true, ..options.plan() };
    let nodes = Nodes::new(&cluster.addresses);
    let (world, fleet, _) = populate::settle(nodes, &cluster.founding, plan).await?;
    Ok((cluster, world, fleet))
}

/// Times of one order for delivery, in seconds of the machine's clock.
#[derive(Clone, Copy, Debug)]
struct Trip {
    placed: f64,
    ready: Option<f64>,
    /// Courier, and the time from which they had the delivery.
    assigned: Option<(CourierId, f64)>,
    picked_up: Option<f64>,
    delivered: Option<f64>,
}

/// Reads the orders that were wanted as soon as possible, and were not cancelled or rejected.
async fn trips(world: &World) -> Result<Vec<Trip>> {
    let mut trips = Vec::new();
    for order in world.ledger.orders() {
        let ask = HttpRequest::get(&format!("/v1/order/{}", order.order_id));
        let order: Order = world.read("order", &world.operator, ask).await?;
        let lost = order.state.is_terminal() && order.state != OrderState::Completed;
        let asap = matches!(order.when, OrderTiming::Asap);
        if lost || !asap || order.fulfilment != Fulfilment::Delivery {
            continue;
        }
        let at = |what: &str| {
            let step = order.timeline.iter().rev().find(|step| step.what == what)?;
            Some(step.at.0.0 as f64 / 1_000.0)
        };
        trips.push(Trip {
            placed: order.placed_at.0.0 as f64 / 1_000.0,
            ready: at("order.ready"),
            assigned: order.courier_id.zip(at("delivery.assigned")),
            picked_up: at("delivery.picked_up"),
            delivered: at("delivery.delivered"),
        });
    }
    Ok(trips)
}

/// Dispatch results of one city. Durations are in simulated time, not in that of the machine.
#[derive(Debug, PartialEq)]
struct DispatchFigures {
    /// Orders that were placed in the first part of the run.
    counted: usize,
    /// Number of orders that were placed in the first part of the run and were delivered.
    delivered: usize,
    /// Mean and 90th percentile of the minutes from order to door. An order that has not arrived
    /// counts as if it arrived at the end of the run.
    to_door: [f64; 2],
    /// Mean minutes that ready food waited for pickup, for the orders from the first part of the
    /// run.
    food_waits: f64,
    /// Deliveries per hour that a courier is on shift, over the whole run.
    per_shift_hour: f64,
    /// Deliveries per hour that a courier has an accepted delivery, over the whole run.
    per_busy_hour: f64,
}

impl DispatchFigures {
    fn of(trips: &[Trip], lasted_s: f64, options: &Options) -> Self {
        let minutes = |seconds: f64| seconds * options.speed / 60.0;
        let mean = |all: &[f64]| all.iter().sum::<f64>() / all.len().max(1) as f64;
        let began = trips.iter().map(|trip| trip.placed).fold(f64::INFINITY, f64::min);
        let end = began + lasted_s;
        let early = |trip: &&Trip| trip.placed <= began + lasted_s * COUNTED_SHARE;
        let counted: Vec<&Trip> = trips.iter().filter(early).collect();
        let to_door =
            counted.iter().map(|trip| minutes(trip.delivered.unwrap_or(end) - trip.placed));
        let mut to_door: Vec<f64> = to_door.collect();
        to_door.sort_by(f64::total_cmp);
        let waits = counted.iter().filter_map(|it| Some(it.picked_up.unwrap_or(end) - it.ready?));
        let waits: Vec<f64> = waits.map(minutes).collect();
        let deliveries = trips.iter().filter(|trip| trip.delivered.is_some()).count() as f64;
        let p90 = to_door.get(to_door.len() * 9 / 10).copied().unwrap_or_default();
        Self {
            counted: counted.len(),
            delivered: counted.iter().filter(|trip| trip.delivered.is_some()).count(),
            to_door: [mean(&to_door), p90],
            food_waits: mean(&waits),
            per_shift_hour: deliveries * 60.0 / (minutes(lasted_s) * options.couriers as f64),
            per_busy_hour: deliveries * 60.0 / minutes(busy_s(trips)).max(f64::EPSILON),
        }
    }
}

/// Seconds that all couriers together spent on finished deliveries. Time in which a courier has two
/// deliveries counts once.
fn busy_s(trips: &[Trip]) -> f64 {
    let finished = trips.iter().filter_map(|trip| trip.assigned.zip(trip.delivered));
    let mut spans: Vec<((CourierId, f64), f64)> = finished.collect();
    spans.sort_by(|a, b| a.0.1.total_cmp(&b.0.1));
    let mut counted_until: BTreeMap<CourierId, f64> = BTreeMap::new();
    let mut busy = 0.0;
    for ((courier, from), to) in spans {
        let until = counted_until.entry(courier).or_insert(from);
        busy += (to - until.max(from)).max(0.0);
        *until = until.max(to);
    }
    busy
}

fn table(columns: &[DispatchFigures]) -> String {
    let row = |name: &str, cell: fn(&DispatchFigures) -> String| {
        let cells = columns.iter().map(|figures| format!("{:>15}", cell(figures)));
        format!("{name:<44}{}\n", cells.collect::<String>())
    };
    [
        format!("\n{:<44}{:>15}{:>15}\n", "", "one at a time", "planner"),
        row("orders of the first half: delivered", |it| {
            format!("{} of {}", it.delivered, it.counted)
        }),
        row("  minutes from order to door, mean", |it| format!("{:.1}", it.to_door[0])),
        row("  minutes from order to door, p90", |it| format!("{:.1}", it.to_door[1])),
        row("  minutes that ready food waits, mean", |it| format!("{:.1}", it.food_waits)),
        row("orders for each courier hour on shift", |it| format!("{:.2}", it.per_shift_hour)),
        row("orders for each courier hour with an order", |it| format!("{:.2}", it.per_busy_hour)),
    ]
    .concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn courier_busy_time_counts_overlapping_deliveries_once() {
        let trip = |courier: u8, from: f64, to: Option<f64>| Trip {
            placed: 0.0,
            ready: None,
            assigned: Some((CourierId([courier; 16]), from)),
            picked_up: None,
            delivered: to,
        };
        let trips = [
            trip(1, 10.0, Some(30.0)),
            trip(1, 20.0, Some(40.0)),
            trip(1, 50.0, Some(55.0)),
            trip(2, 15.0, Some(25.0)),
            trip(2, 30.0, None),
        ];
        assert_eq!(busy_s(&trips), 45.0);
    }
}
