//! Kills the leader of a real city while offers are open. `cargo xtask test` builds the programs
//! first. Run with `--no-capture` to see how long the next leader takes to plan again.
#![allow(clippy::unwrap_used)] // tests may panic

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::{Duration, Instant};

use api::deliveries::{Assignments, StopKind};
use api::plans::{Plans, StopCommitment};
use benches::cluster::{CitySetup, Cluster};
use benches::http::HttpRequest;
use benches::nodes::Nodes;
use benches::world::courier::{self, SimulatedCourier};
use benches::world::{World, WorldPlan, customer, populate, send};
use domain::ids::OrderId;
use futures_util::future::join_all;
use hyper::Method;
use serde_json::{Value, json};

/// Longest wait for anything, on a busy machine.
const PATIENCE: Duration = Duration::from_secs(90);

async fn until<T>(what: &str, mut probe: impl AsyncFnMut() -> Option<T>) -> T {
    let (began, mut ticks) = (Instant::now(), tokio::time::interval(Duration::from_millis(50)));
    ticks.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    while began.elapsed() < PATIENCE {
        ticks.tick().await;
        if let Some(found) = probe().await {
            return found;
        }
    }
    panic!("not in time: {what}");
}

async fn get<T: serde::de::DeserializeOwned>(world: &World, path: &str) -> Option<T> {
    world.read("read", &world.operator, HttpRequest::get(path)).await.ok()
}

/// Orders in the leader's plans. `None` if the leader has not planned yet.
async fn planned(world: &World) -> Option<BTreeMap<OrderId, StopCommitment>> {
    let plans: Plans = get(world, "/v1/admin/plans?limit=100").await?;
    plans.planned_at?;
    let mut orders = BTreeMap::new();
    let stops = plans.data.iter().flat_map(|plan| &plan.stops);
    for stop in stops.filter(|stop| stop.kind == StopKind::Drop) {
        assert_eq!(orders.insert(stop.order_id, stop.commitment), None, "twice in {plans:?}");
    }
    Some(orders)
}

/// Returns whether an order is in a final state. A few orders reach one without ever getting a
/// courier.
async fn has_ended(world: &World, order: OrderId) -> bool {
    let order = get::<api::orders::Order>(world, &format!("/v1/order/{order}")).await;
    order.is_some_and(|order| order.state.is_terminal())
}

/// Returns the open offers of all couriers, each as its order id and fencing token.
async fn offers(world: &World, fleet: &[SimulatedCourier]) -> BTreeSet<(OrderId, u32)> {
    let mut offers = BTreeSet::new();
    for courier in fleet {
        let ask = HttpRequest::get("/delivery/assignments");
        let work = world.read::<Assignments>("assignments", &courier.person, ask).await;
        let open = work.into_iter().flat_map(|work| work.offers);
        offers.extend(open.map(|offer| (offer.order_id, offer.fence)));
    }
    offers
}

/// Lets all couriers try to accept each offer at the same time, and asserts that at most one
/// succeeds. Returns the number of accepted offers.
async fn accept_all(
    world: &World,
    fleet: &[SimulatedCourier],
    offers: &BTreeSet<(OrderId, u32)>,
) -> usize {
    let mut accepted = 0;
    for (order, fence) in offers {
        let path = format!("/delivery/me/order/{order}/status");
        let yes = json!({"status": "accepted", "fence": fence});
        let answers = fleet
            .iter()
            .map(|courier| world.ask("accept", &courier.person, send(Method::PATCH, &path, &yes)));
        let holders = join_all(answers).await.iter().flatten().count();
        assert!(holders <= 1, "{holders} couriers hold {order}");
        accepted += holders;
    }
    accepted
}

/// Lets all couriers try to take a delivery at the same time. Returns the number of successes.
async fn take_at_once(world: &World, fleet: &[SimulatedCourier], order: OrderId) -> usize {
    let path = format!("/v1/delivery/me/order/{order}/take");
    let take = || send(Method::POST, &path, &json!({}));
    let answers = fleet.iter().map(|courier| world.ask("take", &courier.person, take()));
    join_all(answers).await.iter().flatten().count()
}

/// Checks in the feed that no delivery was assigned while another courier had it.
async fn check_holders(world: &World) {
    let path = "/v1/events?after=0.0&limit=500&types=delivery.assigned,delivery.unassigned";
    let events = until("the feed has an assignment", async || {
        let page: Value = get(world, path).await?;
        page["events"].as_array().filter(|events| !events.is_empty()).cloned()
    });
    let mut held = BTreeSet::new();
    for event in events.await {
        let delivery = event["subject"].to_string();
        match event["type"] == "delivery.assigned" {
            true => assert!(held.insert(delivery), "assigned twice: {event}"),
            false => assert!(held.remove(&delivery), "never assigned: {event}"),
        }
    }
}

async fn kill_and_check(cluster: &mut Cluster, world: &Arc<World>, fleet: &[SimulatedCourier]) {
    let own = Arc::clone(world);
    let orders = tokio::spawn(async move { customer::order_until_closing(&own).await });
    let before = until("offers are open, and other deliveries only planned", async || {
        // More would not fit into the routes of four couriers.
        if world.ledger.len() >= 20 {
            orders.abort();
        }
        let orders = planned(world).await?;
        let count = |state| orders.values().filter(|it| **it == state).count();
        let is_busy = count(StopCommitment::Offered) >= 2 && count(StopCommitment::Planned) >= 2;
        is_busy.then_some(orders)
    })
    .await;
    orders.abort();
    let mut open = offers(world, fleet).await;
    let bearer = world.operator.bearer(&world.nodes).await.unwrap();
    let old = until("there is a leader", async || cluster.leader(&bearer).await).await;
    cluster.kill(old).await.unwrap();
    let killed = Instant::now();
    until("another node leads", async || cluster.leader(&bearer).await.filter(|it| *it != old))
        .await;
    let elected = killed.elapsed();
    until("every delivery is planned again", async || {
        let now = planned(world).await?;
        for order in before.keys().filter(|order| !now.contains_key(order)) {
            has_ended(world, *order).await.then_some(())?;
        }
        Some(())
    })
    .await;
    let (jobs, offered, took) = (before.len(), open.len(), killed.elapsed());
    eprintln!(
        "{jobs} deliveries, {offered} offers open: a new leader {elected:.2?} after the kill, all \
         planned again after {took:.2?}"
    );
    // On a slow machine, the offers of the old leader may have expired by now.
    until("an offer is accepted", async || {
        open.extend(offers(world, fleet).await);
        (accept_all(world, fleet, &open).await > 0).then_some(())
    })
    .await;
    for order in before.keys() {
        assert!(take_at_once(world, fleet, *order).await <= 1, "two couriers have taken {order}");
    }
    check_holders(world).await;
}

#[tokio::test]
async fn new_leader_plans_every_delivery_again_and_gives_none_to_two_couriers() {
    let mut cluster = Cluster::start(&CitySetup::default()).await.unwrap();
    cluster.load_city(None).await.unwrap();
    let plan =
        WorldPlan { customers: 4, couriers: 4, rate: 3.0, speed: 60.0, seed: 22, lifelike: false };
    let nodes = Nodes::new(&cluster.addresses);
    let (world, fleet, _) = populate::settle(nodes, &cluster.founding, plan).await.unwrap();
    let positions = async {
        let mut ticks = tokio::time::interval(Duration::from_secs(1));
        loop {
            ticks.tick().await;
            let reports = fleet.iter().map(|it| courier::report(&world, &it.person, it.id, it.at));
            join_all(reports).await;
        }
    };
    tokio::select! {
        () = positions => {}
        () = Box::pin(kill_and_check(&mut cluster, &world, &fleet)) => {}
    }
    // Dropping the cluster kills its programs.
    world.closing.send_replace(true);
}
