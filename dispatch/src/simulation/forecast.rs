//! Predicts preparation times from what has happened earlier on the same day. Only [`means`] looks
//! at the whole day.

use super::{Day, Order, Scenario, moment};
use crate::planner::ReadyTime;

/// Assumed deviations from the mean preparation time, in minutes. They are added to the list of
/// measured ones, so that a forecast is possible from the start.
const MISSES: [i32; 8] = [-11, -7, -5, -3, 0, 3, 7, 14];

/// Predictions at one moment.
#[derive(Debug)]
pub struct Forecast {
    now: i32,
    /// Mean preparation time of each restaurant. If preparation times are uncertain, the planner
    /// gets no better information about food that is not ready, unless the kitchen states a time.
    means: Vec<i32>,
    /// Actual minus expected preparation time, for each order whose food is ready. In ascending
    /// order.
    misses: Vec<i32>,
}

impl Forecast {
    /// Preparation times in minutes that are assumed as long as too few orders are ready.
    pub const BEFORE_ANY: [i32; 8] = [6, 10, 13, 16, 19, 23, 28, 38];
    /// Number of orders at which a restaurant's own mean preparation time has the same weight in
    /// the forecast as the mean of the whole city.
    pub const OWN_AFTER: i32 = 2;

    /// Learns from the food that is ready in the day's present minute.
    pub fn new(day: &Day<'_>) -> Self {
        let done = day.scenario.orders.iter().filter(|order| order.ready <= day.now);
        let off = done.map(|order| order.ready - order.expected(&day.means));
        let mut misses: Vec<i32> = off.chain(MISSES).collect();
        misses.sort_unstable();
        Self { now: day.now, means: day.means.clone(), misses }
    }

    /// Predicted time at which food will be ready, given how long it has taken so far.
    pub fn ready(&self, order: &Order) -> ReadyTime {
        if order.ready <= self.now {
            return ReadyTime::at(moment(order.ready));
        }
        let expected = order.expected(&self.means);
        let passed = self.misses.partition_point(|miss| expected + miss <= self.now);
        let left = &self.misses[passed..];
        let at = |permille: usize| match left.get(left.len() * permille / 1_000) {
            Some(miss) => moment(expected + miss),
            None => moment(self.now + 2),
        };
        ReadyTime { early: at(200), likely: at(500) }
    }
}

impl Order {
    /// Minute in which the food is first expected.
    pub(super) fn expected(&self, means: &[i32]) -> i32 {
        self.stated.map_or(self.placed + means[self.restaurant], |it| it.ready)
    }
}

/// Mean preparation time of each restaurant over the day, in whole minutes.
pub(super) fn means(scenario: &Scenario) -> Vec<i32> {
    sums(scenario, i32::MAX).into_iter().map(|(sum, count)| rounded(sum, count.max(1))).collect()
}

/// Mean preparation time of each restaurant from the food that is ready by `now`, in whole minutes.
/// With few orders it is near the mean of the city.
pub(super) fn means_so_far(scenario: &Scenario, now: i32) -> Vec<i32> {
    let (sums, own) = (sums(scenario, now), i64::from(Forecast::OWN_AFTER));
    let assumed = Forecast::BEFORE_ANY.map(|minutes| (minutes.into(), 1));
    let (all, orders) = sums.iter().chain(&assumed).fold((0, 0), |a, b| (a.0 + b.0, a.1 + b.1));
    let mean = |(sum, count): (i64, i64)| rounded(sum * orders + own * all, (count + own) * orders);
    sums.into_iter().map(mean).collect()
}

/// Minutes and number of each restaurant's orders that are ready by `now`.
fn sums(scenario: &Scenario, now: i32) -> Vec<(i64, i64)> {
    let mut sums = vec![(0, 0); scenario.restaurants];
    for order in scenario.orders.iter().filter(|order| order.ready <= now) {
        sums[order.restaurant].0 += i64::from(order.ready - order.placed);
        sums[order.restaurant].1 += 1;
    }
    sums
}

fn rounded(sum: i64, count: i64) -> i32 {
    ((2 * sum + count) / (2 * count)) as i32
}
