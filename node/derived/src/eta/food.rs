//! Estimates when the food of an order is ready.

use super::Estimate;
use super::facts::{OrderFacts, StepTimes, band, was_repeated};
use super::model::{Model, Progress};
use crate::lists::kitchens::Kitchens;
use crate::supply::MINUTE;
use domain::order::{Order, OrderState, OrderTiming};
use domain::restaurant::Restaurant;
use domain::time::Timestamp;

/// Assumed time for the payment and the kitchen's acceptance, until it is learnt.
const ACCEPTANCE_MS: f64 = MINUTE;
/// Usual error of a time that a kitchen states, as a share of what is left of it, and at least.
const STATED_ERROR: f64 = 0.2;
const STATED_ERROR_MS: f64 = 1.5 * MINUTE;
/// Distance from the 20th to the 80th percentile, in standard deviations.
pub(super) const EARLY_TO_LATE: f64 = 1.68;

/// Kitchens and their statistics at one moment.
#[derive(Clone, Copy, Debug)]
pub(super) struct FoodTimes<'a> {
    pub model: &'a Model,
    pub kitchens: &'a Kitchens,
    pub now: Timestamp,
}

impl FoodTimes<'_> {
    /// Returns the inputs for estimating an order, and the times of its steps so far. `None` if its
    /// restaurant is not in memory yet.
    pub(super) fn facts_of(&self, order: &Order) -> Option<(OrderFacts, StepTimes)> {
        let restaurant = self.kitchens.get(order.restaurant_id)?;
        let usual =
            OrderFacts::usual(&restaurant, band(order.kitchen_at, &self.kitchens.time_zone));
        let load = order.kitchen_load.unwrap_or_default();
        let lines = order.placed_receipt().lines.iter();
        let basket = lines.map(|line| (line.dish_id, line.quantity)).collect();
        let steps = StepTimes::of(order, usual.stated_ms.saturating_add(load.busy_ms));
        Some((OrderFacts { load, basket, ..usual }, steps))
    }

    /// Returns the inputs for estimating an average order that is placed now, without busy mode.
    pub(super) fn usual(&self, restaurant: &Restaurant, band: usize) -> OrderFacts {
        let mut facts = OrderFacts::usual(restaurant, band);
        facts.load.queue = self.model.queue(restaurant.id, self.now);
        facts
    }

    /// Estimates the food of an order that is placed now.
    pub(super) fn of_new(&self, facts: &OrderFacts) -> Estimate {
        if !self.model.has_learnt() {
            return Estimate::exactly(self.now.plus_ms(facts.stated_ms));
        }
        let backlog_ms = self.model.backlog_ms(facts.restaurant_id, self.now);
        let progress = Progress { backlog_ms, ..Progress::default() };
        Estimate::after(self.now, self.model.food(facts, &progress))
    }

    /// Estimates when the food of an order is ready, or returns when it was.
    pub(super) fn of_order(&self, order: &Order) -> Estimate {
        let Self { model, now, .. } = *self;
        let found = self.facts_of(order);
        let is_learnt =
            model.has_learnt() && order.when == OrderTiming::Asap && !order.is_courier_request();
        if let Some((facts, steps)) = found.as_ref().filter(|_| is_learnt && !was_repeated(order)) {
            let backlog_ms = model.backlog_ms(order.restaurant_id, now);
            let now = now.ms_since(order.placed_at) as f64;
            let progress = Progress { steps: *steps, now, backlog_ms };
            return Estimate::after(order.placed_at, model.food(facts, &progress));
        }
        if let Some(ms) = StepTimes::of(order, 0).food().filter(|_| !is_awaited(order)) {
            return Estimate::exactly(order.placed_at.plus_ms(ms as i64));
        }
        let stated_ms = found.map_or(0, |(facts, _)| facts.stated_ms + facts.load.busy_ms);
        let stated = match order.delivery_id {
            Some(_) => order.placed_at.plus_ms(stated_ms),
            None => order.promised.from,
        };
        Estimate::exactly(order.ready_at.unwrap_or(stated).max(now))
    }

    /// Likely moment and usual error of food that is not ready yet.
    pub(super) fn with_error(&self, food: Estimate, is_accepted: bool) -> (f64, f64) {
        let (likely, tempo) = (food.likely.0 as f64, self.model.habits.tempo);
        if food.early < food.late {
            return (likely, food.late.ms_since(food.early) as f64 / EARLY_TO_LATE);
        }
        let left_ms = (food.likely.ms_since(self.now) as f64).min(30.0 * MINUTE);
        let acceptance_ms = if is_accepted { 0.0 } else { ACCEPTANCE_MS * tempo };
        (likely + acceptance_ms, (STATED_ERROR * left_ms).max(STATED_ERROR_MS * tempo))
    }
}

/// Returns whether the food of an order is not ready yet.
pub(super) fn is_awaited(order: &Order) -> bool {
    use OrderState::{Accepted, Pending, Placed, Preparing};
    matches!(order.status.state(), Pending | Placed | Accepted | Preparing)
}
