//! Remembers projections of open orders, to compare them with the real arrivals.

use super::margins::{Margins, ProjectedArrival};
use super::survey::{Survey, awaits_pickup};
use domain::delivery::DeliveryState;
use domain::ids::OrderId;
use domain::time::{HOUR_MS, Timestamp};
use std::collections::HashMap;
use std::sync::Arc;

/// Most orders whose projections are remembered.
const ORDERS: usize = 2_000;
/// Most projections that are made in one round.
const AT_ONCE: usize = 64;
/// Time after which an order that has not arrived is forgotten.
const KEPT_MS: i64 = 3 * HOUR_MS;

/// The first projection of each order without a courier, with one, and after the pickup.
#[derive(Debug, Default)]
pub(super) struct Samples(HashMap<OrderId, (Timestamp, [Option<ProjectedArrival>; 3])>);

impl Samples {
    /// Projects the orders that have taken a step.
    pub(super) fn take(&mut self, survey: &Survey<'_>) {
        // Until then the errors are those of assumptions that learning corrects anyway.
        if !survey.model.has_learnt() || !survey.model.habits.is_settled() {
            return self.0.clear();
        }
        self.0.retain(|_, (since, _)| survey.now.ms_since(*since) < KEPT_MS);
        let (loads, mut left) = (Arc::clone(&survey.eta.projector.supply.read().loads), AT_ONCE);
        for load in loads.iter() {
            let Some(delivery) = &load.delivery else { continue };
            let steps = [
                delivery.status.holder().is_none(),
                awaits_pickup(delivery),
                delivery.status.state() == DeliveryState::PickedUp,
            ];
            let has_room = self.0.len() < ORDERS || self.0.contains_key(&delivery.order_id);
            let Some(step) = steps.iter().position(|is| *is && has_room) else { continue };
            let (_, own) = self.0.entry(delivery.order_id).or_insert((survey.now, [None; 3]));
            if own[step].is_none() && left > 0 {
                own[step] = Some(survey.of_delivery(delivery, load).0);
                left -= 1;
            }
        }
    }

    /// Learns from the real arrival of an order.
    pub(super) fn settle(&self, order_id: OrderId, door: f64, margins: &mut Margins) {
        let own = self.0.get(&order_id).into_iter().flat_map(|(_, own)| own.iter().flatten());
        own.for_each(|projected| margins.learn(projected, door));
    }

    /// Forgets an order that has ended.
    pub(super) fn forget(&mut self, order_id: OrderId) {
        self.0.remove(&order_id);
    }
}
