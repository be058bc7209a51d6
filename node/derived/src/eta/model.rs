//! Statistics of a city's finished orders, and the times that follow from them. Reads no clock and
//! no database. All times are milliseconds after an order is placed.
//!
//! Each value of a restaurant starts at that of the city and moves to its own with more orders.

mod learn;
mod queue;

use super::facts::{BANDS, OrderFacts, StepTimes};
use super::habits::Habits;
use super::margins::Margins;
use super::statistics::{HALF_TRUSTED, INPUTS, Mean, Regression, Spread};
use domain::ids::{DishId, RestaurantId};
use domain::time::MINUTE_MS;
use queue::OpenOrders;
use std::collections::HashMap;
use std::sync::{Arc, LazyLock};

/// Minimum number of finished orders before the city's statistics are used for estimates.
pub(super) const LEARNT_FROM: u64 = 20;
/// Lower limit for durations, since their logarithm needs a positive value.
const SHORTEST_MS: f64 = 100.0;
/// Lower and upper limit of the correction that is added to a ready time entered by a kitchen.
const WORD_BIAS_MS: [f64; 2] = [-5.0 * MINUTE_MS as f64, 15.0 * MINUTE_MS as f64];
/// Number of samples at which a fast-adapting mean, such as the effect of a dish, weighs
/// as much as its default, usually the city's mean.
const FEW: f64 = 3.0;

/// Statistics of a restaurant without orders.
static NEW_KITCHEN: LazyLock<KitchenStatistics> = LazyLock::new(KitchenStatistics::default);

/// Early, likely and late time: the 20th, 50th and 80th percentile.
pub(super) type Quantiles = [f64; 3];

/// Statistics of a city's finished orders, for estimating times. Clones share the data of each
/// restaurant until it changes.
#[derive(Clone, Debug, Default)]
pub(super) struct Model {
    /// Number of orders that were learnt from.
    orders: u64,
    city: Means,
    /// Mean logarithm of the ratio of actual preparation time to the time in the restaurant's
    /// profile.
    understated: Mean,
    /// Effect of the basket's size, the queue and the slowest dish on the logarithm of the
    /// preparation time.
    effects: Regression,
    pub habits: Habits,
    pub margins: Margins,
    kitchens: HashMap<RestaurantId, Arc<KitchenStatistics>>,
}

/// Statistics that are kept both for the whole city and for each restaurant.
#[derive(Clone, Debug, Default)]
struct Means {
    /// Mean of each input of the regression for preparation time: basket size, queue length and
    /// slowest dish.
    inputs: [Mean; INPUTS],
    /// Mean time by which food was ready later than the kitchen had announced, by part of the day.
    word_bias: [Mean; BANDS],
    /// Means of `x * y` and `x * x`, where `x` is the ready time that the kitchen announced and `y`
    /// the actual one, both minus the model's estimate. Their ratio is the weight that announced
    /// times get.
    word_fit: [Mean; 2],
    /// Mean time by which food was ready later than planned when the order was accepted.
    late_by: Mean,
    /// Histogram of past estimation errors for each kind of estimate in [`Stage`].
    spreads: [Spread; 2],
}

#[derive(Clone, Debug, Default)]
struct KitchenStatistics {
    means: Means,
    /// Mean logarithm of the preparation time of the restaurant's average order.
    level: Mean,
    /// Effect of each part of the day on the logarithm of the restaurant's preparation time.
    bands: [Mean; BANDS],
    /// Effect of each dish on the logarithm of the preparation time of orders that contain it.
    dishes: HashMap<DishId, Mean>,
    open: OpenOrders,
}

/// Step of an order after which its food is estimated.
#[derive(Clone, Copy, Debug)]
enum Stage {
    FoodAfterPlacing,
    FoodAfterAcceptance,
}

/// Present state of an order.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Progress {
    pub steps: StepTimes,
    /// Current time, in milliseconds after the order was placed.
    pub now: f64,
    /// Time by which overdue orders of the kitchen delay its other ones.
    pub backlog_ms: f64,
}

fn ln_ms(ms: f64) -> f64 {
    ms.max(SHORTEST_MS).ln()
}

impl Model {
    /// Creates empty statistics. `speed` is the factor by which simulated couriers are faster.
    pub(super) fn new(speed: u32) -> Self {
        Self { habits: Habits::new(1.0 / f64::from(speed.max(1))), ..Self::default() }
    }

    /// Whether enough orders have finished for the statistics to be used.
    pub(super) fn has_learnt(&self) -> bool {
        self.orders >= LEARNT_FROM
    }

    /// Estimates when the food is ready.
    pub(super) fn food(&self, facts: &OrderFacts, progress: &Progress) -> Quantiles {
        if let Some(ready) = progress.steps.food() {
            return [ready; 3];
        }
        let (stage, ms) = self.food_ms(facts, &progress.steps);
        let usual = self.quantiles(facts, stage, ms, 0.0);
        let by_now = self.quantiles(facts, stage, ms, progress.now);
        let delayed = progress.steps.delayed_to.map_or(0.0, |to| to - usual[1]);
        let shift = delayed.max(progress.backlog_ms);
        std::array::from_fn(|it| by_now[it].max(usual[it] + shift))
    }

    fn own(&self, facts: &OrderFacts) -> &KitchenStatistics {
        self.kitchens.get(&facts.restaurant_id).map_or(&NEW_KITCHEN, |kitchen| kitchen)
    }

    /// Turns the estimated duration `ms` into an early, likely and late one, using the errors of
    /// past estimates. Assumes that the duration exceeds `passed_ms`, which has already elapsed.
    fn quantiles(&self, facts: &OrderFacts, stage: Stage, ms: f64, passed_ms: f64) -> Quantiles {
        let own = &self.own(facts).means.spreads[stage as usize];
        own.factors(&self.city.spreads[stage as usize], passed_ms / ms).map(|factor| factor * ms)
    }

    /// Inputs of the regression for preparation time: basket size, queue length and slowest dish.
    /// The first and last are `None` for an empty basket, which stands for an average order.
    fn inputs(&self, facts: &OrderFacts) -> [Option<f64>; INPUTS] {
        let items: f64 = facts.basket.iter().map(|(_, quantity)| f64::from(*quantity)).sum();
        let dishes = &self.own(facts).dishes;
        let slowness = |dish| dishes.get(dish).map_or(0.0, |it: &Mean| it.shrunk(0.0, FEW));
        let slowest = facts.basket.iter().map(|(dish, _)| slowness(dish)).reduce(f64::max);
        [slowest.map(|_| items.ln_1p()), Some(f64::from(facts.load.queue).ln_1p()), slowest]
    }

    /// Inputs of the regression for preparation time, each minus its mean in this restaurant.
    fn centred(&self, facts: &OrderFacts) -> [f64; INPUTS] {
        let (inputs, own) = (self.inputs(facts), &self.own(facts).means.inputs);
        std::array::from_fn(|it| {
            let centre = |input| input - own[it].shrunk(self.city.inputs[it].or(input), FEW);
            inputs[it].map_or(0.0, centre)
        })
    }

    /// Estimates the logarithm of the preparation time of the restaurant's average order.
    fn level(&self, facts: &OrderFacts) -> f64 {
        let stated = ln_ms(facts.stated_ms as f64) + self.understated.or(0.0);
        self.own(facts).level.shrunk(stated, HALF_TRUSTED)
    }

    /// Estimates the time from placing an order until its food is ready, ignoring any ready time
    /// that the kitchen announced.
    fn preparation_ms(&self, facts: &OrderFacts) -> f64 {
        let band = self.own(facts).bands[facts.band].shrunk(0.0, HALF_TRUSTED);
        let log = self.level(facts) + band + self.effects.at(&self.centred(facts));
        log.exp() + facts.load.busy_ms as f64
    }

    /// Ready time that the kitchen announced, corrected by the kitchen's usual error. `None` if it
    /// announced none.
    fn word_ms(&self, facts: &OrderFacts, steps: &StepTimes) -> Option<f64> {
        let named = steps.planned.filter(|_| steps.is_named)?;
        let in_city = self.city.word_bias[facts.band].or(0.0);
        let bias = self.own(facts).means.word_bias[facts.band].shrunk(in_city, 1.0);
        Some(named + bias.clamp(WORD_BIAS_MS[0], WORD_BIAS_MS[1]))
    }

    /// Estimates when the food is ready, as a weighted mean of the model's estimate and the time
    /// that the kitchen announced, if any.
    fn food_ms(&self, facts: &OrderFacts, steps: &StepTimes) -> (Stage, f64) {
        let ms = self.preparation_ms(facts);
        let Some(word) = self.word_ms(facts, steps) else { return (Stage::FoodAfterPlacing, ms) };
        let own = &self.own(facts).means.word_fit;
        let [agrees, varies] =
            [0, 1].map(|it| own[it].shrunk(self.city.word_fit[it].or(1.0), HALF_TRUSTED));
        let trust = (agrees / varies.max(1.0)).clamp(0.0, 1.0);
        (Stage::FoodAfterAcceptance, (ms + trust * (word - ms)).max(SHORTEST_MS))
    }
}
