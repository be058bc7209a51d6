//! Offers each delivery to the courier who can bring it soonest by straight line, without planning
//! ahead. It is the method of the first release.

use super::candidates::nearest_idle;
use super::{REACH_M, TICK};
use crate::LeaderContext;
use dispatch::{Courier, DeliveryJob, Intent, JobState, Snapshot, Weights};
use domain::city::DispatchTerms;
use domain::delivery::{Delivery, OfferDelivery};
use domain::ids::CourierId;
use domain::{Command, Level, Verdict};
use futures_util::future::join_all;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::sync::Arc;
use storage::CityView;
use tokio_util::sync::CancellationToken;

/// Maximum number of deliveries in one plan. Those whose food is ready first are preferred.
const JOBS: usize = 500;
/// Maximum number of couriers that are considered for one restaurant. Some of them are usually
/// busy.
const NEAR: usize = 32;

pub(super) async fn run(desk: LeaderContext, stop: CancellationToken) {
    let mut weights = Weights::default().faster(desk.plans.settings.simulated_speed);
    // The range of each vehicle limits the last ring.
    weights.rings_m[2] = domain::limits::DELIVERY_RADIUS_M.into();
    let (mut pacer, mut ticks) = (desk.clock.pacer(), desk.clock.ticks(TICK));
    loop {
        let has_work = desk.reader.open_deliveries(1).is_ok_and(|open| !open.is_empty());
        tokio::select! {
            () = stop.cancelled() => return,
            () = pacer.wait(ticks.next(has_work)) => {}
        }
        let snapshot = match snapshot(&desk, &weights) {
            Ok(Some(snapshot)) => snapshot,
            Ok(None) => continue,
            Err(error) => {
                tracing::error!(%error, "deliveries cannot be read");
                continue;
            }
        };
        let plan = dispatch::plan(&snapshot, &weights);
        let offers = plan.intents.into_iter().map(|intent| match intent {
            Intent::Offer(offer) => propose(&desk, offer),
        });
        let made = join_all(offers).await.into_iter().filter(|made| *made).count();
        desk.metrics.offers_made(made);
    }
}

async fn propose(desk: &LeaderContext, offer: dispatch::Offer) -> bool {
    tracing::debug!(delivery = %offer.delivery, courier = %offer.courier,
        ring_m = offer.ring_m, candidates = ?offer.candidates, "offering");
    let wish = OfferDelivery {
        delivery_id: offer.delivery,
        courier_id: offer.courier,
        fence: offer.fence,
        key: None,
    };
    let verdict = desk.propose("dispatcher", Command::OfferDelivery(wish)).await;
    matches!(verdict, Some(Verdict::Yes { .. }))
}

/// Reads the open deliveries and the couriers near their restaurants. `None` if no delivery is
/// open.
fn snapshot(desk: &LeaderContext, weights: &Weights) -> Result<Option<Snapshot>, storage::Error> {
    let open = desk.reader.open_deliveries(JOBS)?;
    desk.metrics.limit_reached("dispatch", open.len() >= JOBS);
    if open.is_empty() {
        return Ok(None);
    }
    let (now, outside) = (desk.clock.now(), desk.clock.outside());
    let view = desk.reader.view();
    let level = view.level()?.map_or(Level::ONE, |raised| raised.level);
    let terms = DispatchTerms::of(level, view.terms()?.as_deref(), now);
    let mut couriers: BTreeMap<CourierId, Option<Courier>> = BTreeMap::new();
    for delivery in &open {
        let near = desk.couriers.nearest_within(delivery.pickup, NEAR, REACH_M, outside, |seen| {
            // Skips couriers who were found unavailable for another restaurant of this plan.
            !matches!(couriers.get(&seen.courier), Some(None))
        });
        for seen in near {
            if let Entry::Vacant(unknown) = couriers.entry(seen.courier) {
                unknown.insert(courier(&view, &terms, &seen, now, weights)?);
            }
        }
    }
    for seen in nearest_idle(desk, &view, &open) {
        // A courier whose phone will be woken is asked from their last place.
        let seen = geo_index::NearbyCourier { age_ms: 0, ..seen };
        couriers.insert(seen.courier, courier(&view, &terms, &seen, now, weights)?);
    }
    let jobs = open.iter().map(|delivery| job(delivery, now)).collect();
    let couriers = couriers.into_values().flatten().collect();
    Ok(Some(Snapshot { now, jobs, couriers }))
}

/// Builds the dispatcher's input for a courier, with the place and time at which their last
/// delivery ends. `None` if they cannot receive an offer now.
fn courier(
    view: &CityView,
    terms: &DispatchTerms,
    seen: &geo_index::NearbyCourier,
    now: domain::time::Timestamp,
    weights: &Weights,
) -> Result<Option<Courier>, storage::Error> {
    let Some(courier) = view.courier(seen.courier)? else { return Ok(None) };
    let carrying = u32::try_from(courier.carrying.len()).unwrap_or(u32::MAX);
    let asked = courier.offered.is_some();
    if !courier.online || !courier.may_carry() || asked || !terms.has_room(&courier) {
        return Ok(None);
    }
    // A courier with deliveries starts from their last stop.
    let (mut position, mut free_at, mut portions) = (seen.position, now, 0_u32);
    for id in &courier.carrying {
        let Some(delivery) = view.delivery(*id)? else { continue };
        let metres = dispatch::metres_between(position, delivery.drop);
        let ride_ms = weights.travel_ms(metres, courier.vehicle);
        free_at = free_at.max(delivery.ready_at).plus_ms(ride_ms);
        position = delivery.drop;
        portions = portions.saturating_add(delivery.size);
    }
    Ok(Some(Courier {
        id: courier.id,
        position,
        position_age_ms: seen.age_ms,
        free_at,
        carrying,
        capacity: terms.orders(&courier),
        portions,
        limits: terms.vehicle(courier.vehicle),
        vehicle: courier.vehicle,
    }))
}

fn job(delivery: &Arc<Delivery>, now: domain::time::Timestamp) -> DeliveryJob {
    DeliveryJob {
        ready_at: delivery.ready_at,
        delivery: delivery.id,
        fence: delivery.fence,
        order: delivery.order_id,
        pickup: delivery.pickup,
        drop: delivery.drop,
        size: delivery.size,
        declined_by: delivery.barred(now),
        state: JobState::Open,
    }
}
