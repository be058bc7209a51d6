//! Simulates restaurants. Their cooks accept or sometimes reject new orders, prepare them and mark
//! them as ready. A restaurant gets its staff with its first order.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use api::accounts::StaffRequest;
use api::orders::{Order, OrderTiming, StaffStatus, StaffStatusPatch};
use api::wire::{Page, Time};
use domain::account::StaffRole;
use domain::ids::{OrderId, RestaurantId};
use domain::order::{Fulfilment, OrderState};
use domain::time::Timestamp;
use hyper::Method;
use tokio::task::JoinSet;

use crate::http::HttpRequest;
use crate::random::Random;
use crate::world::{Cook, RequestFailure, World, counter, send};

/// States of the orders that a cook handles. They include orders that were accepted automatically,
/// and orders that another cook or an earlier run has left unfinished.
const OPEN: &str = "placed,accepted,preparing,ready";
/// Interval between checks for new orders.
const LOOKS_EVERY: Duration = Duration::from_millis(1_200);
/// Share of orders that a restaurant rejects, in percent.
const REFUSES_PERCENT: u32 = 4;
/// Share of orders with a missing dish, in percent.
const MISSES_PERCENT: u32 = 3;
/// Time from when a pickup order is ready until the customer arrives, before the simulation's speed
/// factor is applied.
const COMES_AFTER: Duration = Duration::from_secs(240);
/// Number of checks for new orders between two checks for claims.
const COMPLAINTS_EVERY: u64 = 8;
/// Range of preparation times in seconds, before the simulation's speed factor is applied.
const COOKS_FOR: std::ops::Range<u64> = 240..900;
/// Preparation time that a simulated cook promises. The city requires at least a minute from when
/// it processes the request, and the rest is a margin for a busy machine.
const PROMISE: Duration = Duration::from_secs(80);

/// Staffs a restaurant, unless it has staff already.
pub fn open(world: &Arc<World>, restaurant: RestaurantId) {
    let number = {
        let mut staffed = world.staffed.lock();
        if !staffed.insert(restaurant) {
            return;
        }
        staffed.len()
    };
    let world = Arc::clone(world);
    tokio::spawn(async move {
        let cook = &world.cooks[number % world.cooks.len()];
        if hire(&world, cook, restaurant).await.is_err() {
            // The error has been counted. The next order for this restaurant tries again.
            world.staffed.lock().remove(&restaurant);
            return;
        }
        // The error has been counted. Without counted stock, the restaurant sells all dishes.
        let _ = counter::count_stock(&world, &cook.person, restaurant).await;
        work(&world, number, restaurant).await;
    });
}

/// Adds a cook to the restaurant's staff.
///
/// # Errors
/// The city rejects it.
pub async fn hire(
    world: &World,
    cook: &Cook,
    restaurant: RestaurantId,
) -> Result<(), RequestFailure> {
    let request = StaffRequest { account_id: cook.account_id, role: Some(StaffRole::Manager) };
    let ask = send(Method::POST, &format!("/v1/restaurant/{restaurant}/staff"), &request);
    let ask = ask.with_key(&format!("hire-{restaurant}-{}", cook.account_id));
    world.ask("hire", &world.operator, ask).await.map(drop)
}

/// Handles the orders of a restaurant until the simulation ends.
async fn work(world: &Arc<World>, number: usize, restaurant: RestaurantId) {
    let cook = &world.cooks[number % world.cooks.len()];
    let path = format!("/restaurant/{restaurant}/orders?state={OPEN}&limit=100");
    let mut begun = BTreeSet::new();
    let mut stove = JoinSet::<(OrderId, bool)>::new();
    let mut random = Random::actor(world.plan.seed, 700 + number as u64);
    for look in 0_u64.. {
        if world.is_closing() {
            break;
        }
        tokio::time::sleep(LOOKS_EVERY).await;
        if look % COMPLAINTS_EVERY == 0 {
            let cook = &cook.person;
            let _ = counter::answer_claims(world, cook, restaurant, &mut random).await;
        }
        while let Some(Ok((order, done))) = stove.try_join_next() {
            // The error has been counted. If the order is still on the list at the next check, the
            // cook continues with it. It is not if the customer has cancelled it.
            if !done {
                begun.remove(&order);
            }
        }
        let page = world.read::<Page<Order>>("orders", &cook.person, HttpRequest::get(&path)).await;
        let Ok(page) = page else {
            continue;
        };
        for order in page.data {
            if is_ours(&order) && begun.insert(order.order_id) {
                let world = Arc::clone(world);
                stove.spawn(async move {
                    let made = make(&world, number, restaurant, &order).await;
                    (order.order_id, made.is_ok())
                });
            }
        }
    }
}

/// Whether a cook has to handle the order now. Scheduled orders wait, and a courier collects ready
/// orders for delivery.
fn is_ours(order: &Order) -> bool {
    let asap = matches!(order.when, OrderTiming::Asap) || order.state == OrderState::Placed;
    asap && (order.state != OrderState::Ready || order.fulfilment == Fulfilment::Pickup)
}

async fn make(
    world: &World,
    number: usize,
    restaurant: RestaurantId,
    order: &Order,
) -> Result<(), RequestFailure> {
    let cook = &world.cooks[number % world.cooks.len()].person;
    let (state, fulfilment, later) =
        (order.state, order.fulfilment, !matches!(order.when, OrderTiming::Asap));
    let lines = order.receipt.lines.len();
    // Not the id, which differs between two cities with the same seed.
    let letters = format!("{} {} {lines}", order.restaurant_name, order.receipt.total);
    let order = order.order_id;
    let chance =
        letters.bytes().fold(0_u64, |sum, letter| sum * 31 % 1_000_003 + u64::from(letter));
    let mut random = Random::actor(world.plan.seed, chance);
    let refuses = random.chance(REFUSES_PERCENT);
    let span = usize::try_from(COOKS_FOR.end - COOKS_FOR.start).unwrap_or(0);
    let cooks_for = Duration::from_secs(COOKS_FOR.start + random.below(span) as u64);
    if state == OrderState::Placed {
        if refuses {
            return say(world, number, restaurant, order, StaffStatus::Rejected, None).await;
        }
        let promised = (!later).then(promise);
        say(world, number, restaurant, order, StaffStatus::Accepted, promised).await?;
    }
    if later {
        // The scheduled time is after the end of the demo.
        return Ok(());
    }
    if state != OrderState::Ready {
        if state != OrderState::Preparing {
            tokio::time::sleep(world.plan.compressed(Duration::from_secs(60))).await;
            say(world, number, restaurant, order, StaffStatus::Preparing, None).await?;
        }
        // Only for new orders, so that there is at most one proposal for an order.
        if state == OrderState::Placed && lines > 1 && random.chance(MISSES_PERCENT) {
            counter::propose(world, cook, restaurant, order).await?;
        }
        tokio::time::sleep(world.plan.compressed(cooks_for)).await;
        say(world, number, restaurant, order, StaffStatus::Ready, None).await?;
    }
    if fulfilment == Fulfilment::Pickup {
        tokio::time::sleep(world.plan.compressed(COMES_AFTER)).await;
        if !counter::hand_over(world, cook, restaurant, order).await? {
            return Err(RequestFailure { what: "hand over", code: "nobody came yet".to_owned() });
        }
    }
    Ok(())
}

async fn say(
    world: &World,
    number: usize,
    restaurant: RestaurantId,
    order: OrderId,
    status: StaffStatus,
    promised: Option<Time>,
) -> Result<(), RequestFailure> {
    let (what, ready_at, reason) = match status {
        StaffStatus::Accepted => ("accept", promised, None),
        StaffStatus::Rejected => ("reject", None, Some("busy".to_owned())),
        StaffStatus::Preparing => ("prepare", None, None),
        StaffStatus::Ready => ("ready", None, None),
        StaffStatus::HandedOver | StaffStatus::NoShow | StaffStatus::Cancelled => {
            ("staff", None, None)
        }
    };
    let request = StaffStatusPatch { status, ready_at, ready_in_minutes: None, reason, pin: None };
    let path = format!("/restaurant/{restaurant}/order/{order}/status");
    let cook = &world.cooks[number % world.cooks.len()];
    world.ask(what, &cook.person, send(Method::PATCH, &path, &request)).await.map(drop)
}

fn promise() -> Time {
    let now = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH);
    let at = now.map(|now| now + PROMISE).unwrap_or_default();
    Time(Timestamp(i64::try_from(at.as_millis()).unwrap_or(i64::MAX)))
}
