//! Predicts orders from what has happened earlier on the same day.

use crate::instance::Instance;
use dispatch::planner::{KitchenDemand, PlaceId};
use dispatch::simulation::Forecast;

const BEFORE_ANY: [i32; 8] = Forecast::BEFORE_ANY;
const OWN_AFTER: f64 = Forecast::OWN_AFTER as f64;
/// Number of orders that is added to the count of each restaurant, so that orders are also expected
/// from restaurants without any.
const UNSEEN: f64 = 0.7;
/// Factor that shortens the forecast preparation times. The forecast has only eight quantiles,
/// which miss the quickest orders, and for those a nearby courier matters most.
const CAUTION: f64 = 0.85;
/// Period over which the city's order rate is measured, in minutes.
const RATE_OVER: i32 = 45;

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
