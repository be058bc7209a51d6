//! Statistics of a city's finished orders, and the times that follow from them. Reads no clock and
//! no database. All times are milliseconds after an order is placed.
//!
//! Each value of a restaurant starts at that of the city and moves to its own with more orders.

mod learn;
mod queue;

use super::facts::{BANDS, OrderFacts, PlannedRide, StepTimes};
use super::statistics::{HALF_TRUSTED, INPUTS, Mean, Regression, Spread};
use crate::lists::pace::Pace;
use domain::ids::{DishId, RestaurantId};
use domain::time::{MINUTE_MS, SECOND_MS};
use queue::OpenOrders;
use std::collections::HashMap;
use std::sync::{Arc, LazyLock};

/// Minimum number of finished orders before the city's statistics are used for estimates.
pub(super) const LEARNT_FROM: u64 = 20;
/// Lower limit for durations, since their logarithm needs a positive value.
const SHORTEST_MS: f64 = 100.0;
/// Assumed duration of a courier's stop at the restaurant or at the customer, until one was
/// measured.
const STOP_MS: f64 = 90.0 * SECOND_MS as f64;
/// Time that a courier needs to set off and to park, which is added to the travel time from the
/// map.
const SET_OFF_MS: f64 = 30.0 * SECOND_MS as f64;
/// Travel time per metre of straight-line distance without a road map: a route 1.4 times as long,
/// at 15 km/h.
const PLANNED_MS_PER_M: f64 = 336.0;
/// Lower and upper limit of the correction that is added to a ready time entered by a kitchen.
const WORD_BIAS_MS: [f64; 2] = [-5.0 * MINUTE_MS as f64, 15.0 * MINUTE_MS as f64];
/// Number of samples at which a fast-adapting mean, such as a district's wait for couriers, weighs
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
    /// Mean logarithm of the time that a courier spends at the customer's door.
    door: Mean,
    /// Effect of traffic in each part of the day: the logarithm of the ratio of actual to planned
    /// travel time, minus its mean over the whole day.
    traffic: [Mean; BANDS],
    /// Waiting and travel statistics of couriers over the whole city.
    couriers: CourierMeans,
    districts: HashMap<[i32; 2], CourierMeans>,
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
    /// Mean logarithm of the hand-over time at the restaurant: from when both food and courier are
    /// there until the courier leaves.
    hand_over: Mean,
    /// Mean ratio of the travel time by the road map to that estimated from the straight-line
    /// distance.
    detour: Mean,
    /// Histogram of past estimation errors for each kind of estimate in [`Stage`].
    spreads: [Spread; 6],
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

#[derive(Clone, Copy, Debug, Default)]
struct CourierMeans {
    /// Mean time that ready food waited for its courier.
    lag: Mean,
    /// Mean logarithm of the ratio of actual to planned travel time.
    ride: Mean,
}

/// Kind of estimate: what is estimated (food ready, or arrival at the door), and after which step
/// of the order.
#[derive(Clone, Copy, Debug)]
enum Stage {
    FoodAfterPlacing,
    FoodAfterAcceptance,
    DoorAfterPlacing,
    DoorAfterAcceptance,
    DoorAfterFood,
    DoorAfterPickup,
}

/// Present state of an order.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Progress {
    pub steps: StepTimes,
    /// Current time, in milliseconds after the order was placed.
    pub now: f64,
    /// Time by which overdue orders of the kitchen delay its other ones.
    pub backlog_ms: f64,
    /// Travel time from the courier's position to the order's next stop. `None` without a courier
    /// or a recent position.
    pub courier_ms: Option<i64>,
}

fn ln_ms(ms: f64) -> f64 {
    ms.max(SHORTEST_MS).ln()
}

impl Model {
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

    /// Estimates when the customer has the food, or can pick it up.
    pub(super) fn arrival(&self, facts: &OrderFacts, progress: &Progress) -> Quantiles {
        let Some(ride) = facts.ride else { return self.food(facts, progress) };
        let Progress { steps, now, courier_ms, .. } = *progress;
        if let Some(picked_up) = steps.picked_up {
            return self.arrival_on_the_way(facts, ride, picked_up, progress);
        }
        let (food, courier) = (self.food(facts, progress)[1], self.lag_ms(facts));
        let onward = self.onward_ms(facts, ride);
        let comes = match (steps.at_store, courier_ms) {
            (Some(_), _) => now,
            (None, Some(planned_ms)) => now + self.ride_ms(facts, planned_ms),
            (None, None) => now + courier,
        };
        let (times, shift) = match steps.ready {
            Some(ready) => {
                let times = self.quantiles(facts, Stage::DoorAfterFood, courier + onward, 0.0);
                (times.map(|ms| ready + ms), 0.0)
            }
            None => {
                let (food_stage, food_ms) = self.food_ms(facts, &steps);
                let stage = match steps.accepted {
                    Some(_) => Stage::DoorAfterAcceptance,
                    None => Stage::DoorAfterPlacing,
                };
                let usual_food = self.quantiles(facts, food_stage, food_ms, 0.0)[1];
                (self.quantiles(facts, stage, food_ms + courier + onward, 0.0), food - usual_food)
            }
        };
        let shift = shift.max(comes + onward - times[1]).max(0.0);
        times.map(|ms| (ms + shift).max(now))
    }

    fn arrival_on_the_way(
        &self,
        facts: &OrderFacts,
        ride: PlannedRide,
        picked_up: f64,
        progress: &Progress,
    ) -> Quantiles {
        let now = progress.now;
        let (start, riding) = match (progress.steps.at_door, progress.courier_ms) {
            (Some(at_door), _) => (at_door, 0.0),
            (None, Some(planned_ms)) => (now, self.ride_ms(facts, planned_ms)),
            (None, None) => (picked_up, self.ride_ms(facts, ride.planned_ms)),
        };
        let ms = riding + self.door_ms();
        self.quantiles(facts, Stage::DoorAfterPickup, ms, now - start).map(|ms| start + ms)
    }

    /// Precomputes the pickup and delivery times of a restaurant's average order, for restaurant
    /// lists and search results.
    pub(super) fn pace(&self, usual: &OrderFacts, backlog_ms: f64) -> Pace {
        let food = self.preparation_ms(usual);
        let detour = self.own(usual).means.detour.shrunk(self.city.detour.or(1.0), FEW);
        let next_door = self.onward_ms(usual, PlannedRide { distance_m: 0, planned_ms: 0 });
        let door = food + self.lag_ms(usual) + next_door;
        let ms_per_m = self.ride_factor(usual) * detour * PLANNED_MS_PER_M;
        let times =
            |stage, ms| self.quantiles(usual, stage, ms, 0.0).map(|ms| (ms + backlog_ms) as f32);
        Pace {
            pickup_ms: times(Stage::FoodAfterPlacing, food),
            delivery_ms: times(Stage::DoorAfterPlacing, door),
            ms_per_m: self
                .quantiles(usual, Stage::DoorAfterPlacing, ms_per_m, 0.0)
                .map(|ms| ms as f32),
        }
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

    /// Expected time that ready food waits for its courier in the restaurant's district.
    fn lag_ms(&self, facts: &OrderFacts) -> f64 {
        let in_city = self.couriers.lag.or(0.0);
        self.districts.get(&facts.district).map_or(in_city, |it| it.lag.shrunk(in_city, FEW))
    }

    /// Time from when food and courier are at the counter until the customer has the food.
    fn onward_ms(&self, facts: &OrderFacts, ride: PlannedRide) -> f64 {
        let in_city = self.city.hand_over.or(STOP_MS.ln());
        let hand_over = self.own(facts).means.hand_over.shrunk(in_city, HALF_TRUSTED).exp();
        hand_over + self.ride_ms(facts, ride.planned_ms) + self.door_ms()
    }

    /// Expected ratio of actual to planned travel time, for the order's district and part of the
    /// day.
    fn ride_factor(&self, facts: &OrderFacts) -> f64 {
        let in_city = self.couriers.ride.or(0.0);
        let district = self.districts.get(&facts.district);
        let all_day = district.map_or(in_city, |it| it.ride.shrunk(in_city, HALF_TRUSTED));
        (all_day + self.traffic[facts.band].shrunk(0.0, HALF_TRUSTED)).exp()
    }

    fn ride_ms(&self, facts: &OrderFacts, planned_ms: i64) -> f64 {
        (planned_ms as f64 + SET_OFF_MS) * self.ride_factor(facts)
    }

    fn door_ms(&self) -> f64 {
        self.door.or(STOP_MS.ln()).exp()
    }
}
