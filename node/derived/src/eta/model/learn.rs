//! Updates the statistics for time estimates with the times of a finished order.

use super::{KitchenStatistics, Model, Stage, ln_ms};
use crate::eta::facts::{OrderFacts, StepTimes};
use domain::ids::RestaurantId;
use domain::time::{HOUR_MS, MINUTE_MS, SECOND_MS};
use std::sync::Arc;

/// Number of finished orders after which estimation errors are recorded. Earlier estimates are
/// mostly guesses.
const SETTLED_FROM: u64 = 10;
/// Maximum duration of an order that is added to the statistics. In a longer one, somebody probably
/// forgot to report a step.
const LONGEST_MS: f64 = 4.0 * HOUR_MS as f64;
/// Limit for a time difference that one order adds to a mean, such as the delay of a kitchen. Caps
/// outliers.
const OUTLIER_MS: f64 = 30.0 * MINUTE_MS as f64;
/// If a kitchen reports "ready" at most this long before the pickup, the food may have been ready
/// earlier and only reported because the courier came.
const WITH_PICKUP_MS: f64 = 20.0 * SECOND_MS as f64;
/// If a courier waits longer than this at the restaurant, the food was really not ready when they
/// came.
const WAITED_MS: f64 = 2.0 * MINUTE_MS as f64;
/// Decay factor per sample for moving averages that must follow the last ten or twenty orders.
const FAST: f64 = 0.9;
/// Maximum number of dishes per restaurant whose effect on the preparation time is tracked.
const DISHES: usize = 128;

/// Returns whether the reported ready time `food` is exact and not just an upper bound. Many
/// kitchens report "ready" only when a courier asks.
fn is_exact(steps: &StepTimes, food: f64) -> bool {
    let Some(picked_up) = steps.picked_up else { return true };
    let at_store = steps.at_store.unwrap_or(picked_up);
    // A tenth of the whole time is a long wait, too, for food that is made quickly.
    let has_waited = food - at_store > WAITED_MS.min(food / 10.0);
    has_waited || food < at_store || picked_up - food > WITH_PICKUP_MS
}

impl Model {
    /// Adds the times of a completed order to the statistics. Not for scheduled orders.
    pub(in crate::eta) fn learn(&mut self, facts: &OrderFacts, steps: &StepTimes) {
        let Some(reported) = steps.food() else { return };
        if !(0.0..=LONGEST_MS).contains(&steps.delivered.unwrap_or(reported)) {
            return;
        }
        let exact = is_exact(steps, reported);
        // Errors are those of the estimates before this order changes them.
        if self.orders >= SETTLED_FROM {
            self.learn_errors(facts, steps, reported, exact);
        }
        let food = if exact { reported } else { reported.min(self.food_ms(facts, steps).1) };
        self.learn_word(facts, steps, food);
        // The extra time of a busy kitchen says nothing about its usual speed.
        if facts.load.busy_ms == 0 {
            self.learn_preparation(facts, food);
        }
        self.orders += 1;
    }

    pub(super) fn own_mut(&mut self, id: RestaurantId) -> &mut KitchenStatistics {
        Arc::make_mut(self.kitchens.entry(id).or_default())
    }

    /// Changes the statistics of both the city and the order's restaurant.
    fn both(&mut self, facts: &OrderFacts, change: impl Fn(&mut super::Means)) {
        change(&mut self.city);
        change(&mut self.own_mut(facts.restaurant_id).means);
    }

    fn learn_errors(&mut self, facts: &OrderFacts, steps: &StepTimes, food: f64, exact: bool) {
        let at_placing = self.preparation_ms(facts);
        let (_, at_acceptance) = self.food_ms(facts, steps);
        let word = self.word_ms(facts, steps).filter(|_| exact);
        let mut errors = Vec::with_capacity(2);
        errors.extend(exact.then_some((Stage::FoodAfterPlacing, food, at_placing)));
        errors.extend(word.map(|_| (Stage::FoodAfterAcceptance, food, at_acceptance)));
        self.both(facts, |means| {
            for (stage, real, estimated) in &errors {
                means.spreads[*stage as usize].add(ln_ms(*real) - ln_ms(*estimated));
            }
            if let Some(word) = word {
                let [said, real] =
                    [word, food].map(|ms| (ms - at_placing).clamp(-OUTLIER_MS, OUTLIER_MS));
                means.word_fit[0].add(said * real);
                means.word_fit[1].add(said * said);
            }
        });
    }

    fn learn_word(&mut self, facts: &OrderFacts, steps: &StepTimes, food: f64) {
        let Some(planned) = steps.planned else { return };
        let late_by = (food - planned).clamp(-OUTLIER_MS, OUTLIER_MS);
        self.both(facts, |means| means.late_by.add(late_by));
        if steps.is_named {
            self.city.word_bias[facts.band].add(late_by);
            let own = &mut self.own_mut(facts.restaurant_id).means;
            own.word_bias[facts.band].add_forgetting(late_by, FAST);
        }
    }

    fn learn_preparation(&mut self, facts: &OrderFacts, food: f64) {
        let (real, inputs, centred) = (ln_ms(food), self.inputs(facts), self.centred(facts));
        let of_usual_order = real - self.effects.at(&centred);
        // Compared with the restaurant's plain mean, so that the shrinking of its level is not
        // mistaken for an effect of hours or dishes.
        let level = self.own(facts).level.or(of_usual_order);
        let [items, queue, _] = centred;
        let of_dishes = real - level - self.effects.at(&[items, queue, 0.0]);
        let band = self.own(facts).bands[facts.band].shrunk(0.0, super::HALF_TRUSTED);
        self.effects.add(&centred, real - level - band);
        self.understated.add(of_usual_order - ln_ms(facts.stated_ms as f64));
        self.both(facts, |means| {
            for (mean, input) in means.inputs.iter_mut().zip(inputs) {
                input.into_iter().for_each(|input| mean.add(input));
            }
        });
        let own = self.own_mut(facts.restaurant_id);
        own.level.add(of_usual_order);
        own.bands[facts.band].add(of_usual_order - level);
        for (dish, _) in &facts.basket {
            if own.dishes.len() < DISHES || own.dishes.contains_key(dish) {
                own.dishes.entry(*dish).or_default().add(of_dishes - band);
            }
        }
    }
}
