//! Predicts preparation times and orders, from what has happened earlier on the same day. Only
//! [`means`] looks at the whole day.

use crate::instance::Instance;
use dispatch::planner::{KitchenDemand, PlaceId, ReadyTime};
use domain::time::{MINUTE_MS, Timestamp};

/// Preparation times in minutes that are assumed as long as too few orders are ready.
const BEFORE_ANY: [i32; 8] = [6, 10, 13, 16, 19, 23, 28, 38];
/// Assumed deviations from the mean preparation time, in minutes. They are added to the list of
/// measured ones, so that a forecast is possible from the start.
const MISSES: [i32; 8] = [-11, -7, -5, -3, 0, 3, 7, 14];
/// Number of orders at which a restaurant's own mean preparation time has the same weight in the
/// forecast as the mean of the whole city.
const OWN_AFTER: f64 = 2.0;
/// Number of orders that is added to the count of each restaurant, so that orders are also expected
/// from restaurants without any.
const UNSEEN: f64 = 0.7;
/// Factor that shortens the forecast preparation times. The forecast has only eight quantiles,
/// which miss the quickest orders, and for those a nearby courier matters most.
const CAUTION: f64 = 0.85;
/// Period over which the city's order rate is measured, in minutes.
const RATE_OVER: i32 = 45;

/// Predictions at one moment.
pub struct Forecast<'a> {
    instance: &'a Instance,
    now: i32,
    /// Mean preparation time of each restaurant. If preparation times are uncertain, the planner
    /// gets no better information about food that is not ready.
    means: &'a [i32],
    /// Actual preparation time minus the restaurant's mean, for each order whose food is ready. In
    /// ascending order.
    misses: Vec<i32>,
}

impl<'a> Forecast<'a> {
    pub fn new(instance: &'a Instance, means: &'a [i32], now: i32) -> Self {
        let done = instance.orders.iter().filter(|order| order.ready <= now);
        let off = done.map(|order| order.ready - order.placed - means[order.restaurant]);
        let mut misses: Vec<i32> = off.chain(MISSES).collect();
        misses.sort_unstable();
        Self { instance, now, means, misses }
    }

    /// Predicted time at which food will be ready, given how long it has taken so far.
    pub fn ready(&self, order: usize) -> ReadyTime {
        let order = &self.instance.orders[order];
        if order.ready <= self.now {
            return ReadyTime::at(moment(order.ready));
        }
        let expected = order.placed + self.means[order.restaurant];
        let passed = self.misses.partition_point(|miss| expected + miss <= self.now);
        let left = &self.misses[passed..];
        let at = |permille: usize| match left.get(left.len() * permille / 1_000) {
            Some(miss) => moment(expected + miss),
            None => moment(self.now + 2),
        };
        ReadyTime { early: at(200), likely: at(500) }
    }
}

/// Mean preparation time of each restaurant over the day, in whole minutes.
pub fn means(instance: &Instance) -> Vec<i32> {
    let mut sums = vec![(0, 0); instance.restaurants.len()];
    for order in &instance.orders {
        sums[order.restaurant].0 += order.ready - order.placed;
        sums[order.restaurant].1 += 1;
    }
    let mean = |(sum, count): (i32, i32)| (f64::from(sum) / f64::from(count.max(1))).round() as i32;
    sums.into_iter().map(mean).collect()
}

/// Mean preparation time of each restaurant from the food that is ready by `now`, in whole minutes.
/// With few orders it is near the mean of the city.
pub fn means_so_far(instance: &Instance, now: i32) -> Vec<i32> {
    let mut sums = vec![(0.0, 0.0); instance.restaurants.len()];
    let mut city = (f64::from(BEFORE_ANY.iter().sum::<i32>()), BEFORE_ANY.len() as f64);
    for order in instance.orders.iter().filter(|order| order.ready <= now) {
        for (minutes, count) in [&mut sums[order.restaurant], &mut city] {
            *minutes += f64::from(order.ready - order.placed);
            *count += 1.0;
        }
    }
    let mean = |(minutes, count): (f64, f64)| {
        (minutes + OWN_AFTER * city.0 / city.1) / (count + OWN_AFTER)
    };
    sums.into_iter().map(|sum| mean(sum).round() as i32).collect()
}

/// Predicts the orders of each restaurant in the next hour, from the first `placed` orders. If
/// `uncertain`, only the preparation times of ready food are known.
pub fn demand(instance: &Instance, placed: usize, now: i32, uncertain: bool) -> Vec<KitchenDemand> {
    let mut seen = vec![(0.0, 0.0, UNSEEN); instance.restaurants.len()];
    let mut cooking = Vec::new();
    for order in &instance.orders[..placed] {
        let seen = &mut seen[order.restaurant];
        seen.2 += 1.0;
        if !uncertain || order.ready <= now {
            let minutes = order.ready - order.placed;
            cooking.push(minutes);
            seen.0 += f64::from(minutes);
            seen.1 += 1.0;
        }
    }
    if cooking.len() < BEFORE_ANY.len() {
        cooking.extend(BEFORE_ANY);
    }
    cooking.sort_unstable();
    let eighths: [f64; 8] =
        std::array::from_fn(|at| f64::from(cooking[(2 * at + 1) * cooking.len() / 16]));
    let mean =
        cooking.iter().map(|minutes| f64::from(*minutes)).sum::<f64>() / cooking.len() as f64;
    let lately = instance.orders[..placed].iter().rev();
    let lately = lately.take_while(|order| order.placed > now - RATE_OVER).count();
    let hourly = (lately as f64 + 1.0) * 60.0 / f64::from(RATE_OVER);
    let all: f64 = seen.iter().map(|(.., weight)| weight).sum();
    let kitchen = |(at, (minutes, count, weight)): (usize, (f64, f64, f64))| {
        let own = (minutes + OWN_AFTER * mean) / (count + OWN_AFTER) / mean.max(1.0);
        KitchenDemand {
            place: PlaceId(at as u32),
            orders_permille: (hourly * weight / all * 1_000.0).round() as u32,
            cooking_s: eighths.map(|minutes| (minutes * own * CAUTION * 60.0) as i32),
        }
    };
    seen.into_iter().enumerate().map(kitchen).collect()
}

/// Converts a minute of the day to a timestamp.
pub fn moment(minute: i32) -> Timestamp {
    Timestamp(i64::from(minute) * MINUTE_MS)
}
