//! Compares the arrival times that the demo's customers were shown with the real ones.
//!
//! Two baselines are scored on the same orders. The *kitchen's word* is the stated preparation
//! time, or the time named at acceptance, and a fixed rule for the ride. The *constant* is the mean
//! remaining time of the restaurant's earlier deliveries, or of the city's if it has none.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use api::orders::{Arrival, OrderStatus};
use api::restaurants::RestaurantSummary;
use api::wire::Time;
use domain::ids::RestaurantId;
use domain::order::{OrderState, travel_ms};
use domain::time::{MINUTE_MS, Timestamp};
use parking_lot::Mutex;

/// Number of deliveries that must have finished before arrival estimates are scored, so that the
/// city's estimator and the baseline of past averages have data.
const WARM_UP: u32 = 50;
/// Minimum number of scored deliveries that a restaurant needs for the bias of its arrival
/// estimates to be shown.
const BIAS_FROM: u32 = 5;
/// Number of restaurants that the report lists: those whose arrival estimates have the largest
/// bias.
const LISTED: usize = 3;
/// Steps of an order after which its arrival estimate is compared with the real arrival.
const STEPS: [&str; 3] = ["placing", "acceptance", "pickup"];

/// Errors of the estimates of all finished deliveries.
#[derive(Debug)]
pub struct ArrivalReport {
    /// Factor by which the simulation is faster than reality.
    speed: f64,
    sums: Mutex<Sums>,
}

#[derive(Debug, Default)]
struct Sums {
    scores: [Score; 3],
    /// Average time until delivery, measured from placing, from acceptance and from pickup.
    remaining: [Average; 3],
    restaurants: BTreeMap<RestaurantId, RestaurantSums>,
}

#[derive(Debug, Default)]
struct RestaurantSums {
    name: String,
    remaining: [Average; 3],
    /// Average of the estimated minus the real arrival time, for estimates made when the order was
    /// placed.
    bias: Average,
}

#[derive(Debug, Default)]
struct Score {
    /// Mean absolute errors of three arrival estimates: the city's, one from the restaurant's
    /// stated preparation time, and one from the average of past deliveries.
    errors: [Average; 3],
    /// Shares of the orders that arrived between the estimates `early` and `late`, and within the
    /// window shown to the customer.
    inside: [Average; 2],
}

#[derive(Clone, Copy, Debug, Default)]
struct Average {
    sum: f64,
    count: u32,
}

impl Average {
    fn add(&mut self, value: f64) {
        self.sum += value;
        self.count += 1;
    }

    fn value(self) -> Option<f64> {
        (self.count > 0).then(|| self.sum / f64::from(self.count))
    }
}

/// An order with the first estimate that its customer saw after each step.
#[derive(Debug)]
pub struct FollowedOrder {
    restaurant: (RestaurantId, String),
    placed_at: Timestamp,
    stated_ms: i64,
    ride_ms: i64,
    estimates: [Option<Estimates>; 3],
}

#[derive(Clone, Copy, Debug)]
struct Estimates {
    step_at: Timestamp,
    city: Arrival,
    word: Timestamp,
    constant: Timestamp,
    is_scored: bool,
}

impl FollowedOrder {
    /// Starts to track the arrival estimates of an order that was placed at this restaurant.
    pub fn new(restaurant: &RestaurantSummary, placed_at: Time) -> Self {
        Self {
            restaurant: (restaurant.restaurant_id, restaurant.name.clone()),
            placed_at: placed_at.0,
            stated_ms: restaurant.preparation_minutes * MINUTE_MS,
            ride_ms: travel_ms(restaurant.distance_m.unwrap_or(0)),
            estimates: [None; 3],
        }
    }
}

impl ArrivalReport {
    /// Creates an empty report for a simulation that is `speed` times as fast as reality.
    pub fn new(speed: f64) -> Self {
        Self { speed, sums: Mutex::default() }
    }

    /// Records the arrival estimate in a status that a customer has read. If the order was
    /// delivered, compares its estimates with the real arrival.
    pub fn look(&self, order: &mut FollowedOrder, status: &OrderStatus) {
        let at = |what: &str| {
            let step = status.timeline.iter().rfind(|step| step.what == what)?;
            Some(step.occurred_at.unwrap_or(step.at).0)
        };
        if let Some(door) = at("delivery.delivered") {
            return self.score(order, door);
        }
        let Some(city) = status.arrival.filter(|_| status.delivery_state.is_some()) else { return };
        // The baselines get the simulation's speed for free. The city has to learn it.
        let [stated, ride] =
            [order.stated_ms, order.ride_ms].map(|ms| (ms as f64 / self.speed) as i64);
        if order.estimates.iter().all(Option::is_none) {
            self.note(order, 0, order.placed_at, city, order.placed_at.plus_ms(stated + ride));
        }
        let cooks = matches!(status.state, OrderState::Accepted | OrderState::Preparing);
        if let (true, Some(accepted), Some(ready)) = (cooks, at("order.accepted"), status.ready_at)
        {
            self.note(order, 1, accepted, city, ready.0.plus_ms(ride));
        }
        if let (Some(left), None) = (at("delivery.picked_up"), at("delivery.at_door")) {
            self.note(order, 2, left, city, left.plus_ms(ride));
        }
    }

    fn note(
        &self,
        order: &mut FollowedOrder,
        step: usize,
        step_at: Timestamp,
        city: Arrival,
        word: Timestamp,
    ) {
        let sums = self.sums.lock();
        let own = sums.restaurants.get(&order.restaurant.0);
        let own = own.and_then(|own| own.remaining[step].value());
        let constant = step_at.plus_ms(own.or(sums.remaining[step].value()).unwrap_or(0.0) as i64);
        let is_scored =
            order.estimates[0].map_or(sums.remaining[0].count >= WARM_UP, |it| it.is_scored);
        order.estimates[step].get_or_insert(Estimates { step_at, city, word, constant, is_scored });
    }

    fn score(&self, order: &mut FollowedOrder, door: Timestamp) {
        let Sums { scores, remaining, restaurants } = &mut *self.sums.lock();
        let own = restaurants.entry(order.restaurant.0).or_default();
        own.name.clone_from(&order.restaurant.1);
        let minutes_off = |at: Timestamp| at.ms_since(door) as f64 * self.speed / MINUTE_MS as f64;
        for (step, estimates) in std::mem::take(&mut order.estimates).into_iter().enumerate() {
            let Some(Estimates { step_at, city, word, constant, is_scored }) = estimates else {
                continue;
            };
            remaining[step].add(door.ms_since(step_at) as f64);
            own.remaining[step].add(door.ms_since(step_at) as f64);
            if !is_scored {
                continue;
            }
            let Score { errors, inside } = &mut scores[step];
            for (error, at) in errors.iter_mut().zip([city.likely.0, word, constant]) {
                error.add(minutes_off(at).abs());
            }
            for (share, window) in
                inside.iter_mut().zip([city.early..=city.late, city.from..=city.to])
            {
                share.add(if window.contains(&Time(door)) { 100.0 } else { 0.0 });
            }
            if step == 0 {
                own.bias.add(minutes_off(city.likely.0));
            }
        }
    }

    /// The report as a table, in minutes of the simulated city.
    pub fn text(&self) -> String {
        let sums = self.sums.lock();
        if sums.scores[0].errors[0].count == 0 {
            let delivered = sums.remaining[0].count;
            return format!(
                "arrival times: none scored; the first {WARM_UP} deliveries are for learning, and \
                 {delivered} have finished"
            );
        }
        let mut text = "arrival times: mean absolute error in simulated minutes\n  \
            after       orders     fd  kitchen's word  constant  in p20..p80  in shown window\n"
            .to_owned();
        for (step, Score { errors, inside }) in STEPS.iter().zip(&sums.scores) {
            let [city, word, constant] = errors.map(|error| error.value().unwrap_or(f64::NAN));
            let [likely, shown] = inside.map(|share| share.value().unwrap_or(f64::NAN));
            let orders = errors[0].count;
            // Writing to a string cannot fail.
            let _ = writeln!(
                text,
                "  {step:<11} {orders:>6} {city:>6.1} {word:>15.1} {constant:>9.1} \
                 {likely:>10.0} % {shown:>14.0} %"
            );
        }
        text + &bias_line(&sums.restaurants)
    }
}

/// Describes by how much the estimates at placing were too late (+) or too early (-).
fn bias_line(restaurants: &BTreeMap<RestaurantId, RestaurantSums>) -> String {
    let known = restaurants.values().filter(|own| own.bias.count >= BIAS_FROM);
    let mut all: Vec<_> = known.filter_map(|own| Some((own.bias.value()?, own))).collect();
    all.sort_by(|one, other| other.0.abs().total_cmp(&one.0.abs()));
    let Some((median, _)) = all.get(all.len() / 2) else {
        return format!("  bias at placing: no restaurant has {BIAS_FROM} scored deliveries");
    };
    let largest = all
        .iter()
        .take(LISTED)
        .map(|(bias, own)| format!("{} {bias:+.1} ({} orders)", own.name, own.bias.count));
    format!(
        "  bias at placing, {} restaurants with {BIAS_FROM} or more deliveries: median size \
         {:.1}\n  largest (+ is later than real): {}",
        all.len(),
        median.abs(),
        largest.collect::<Vec<_>>().join(", "),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Adds a delivery to the report that took `real_s` seconds. The city had estimated 30 s, and
    /// the restaurant 20 s.
    fn deliver(report: &ArrivalReport, real_s: i64) {
        let at = |seconds: i64| Time(Timestamp(seconds * 1_000));
        let mut order = FollowedOrder {
            restaurant: (RestaurantId([1; 16]), "Ramen Bar".to_owned()),
            placed_at: at(0).0,
            stated_ms: 0,
            ride_ms: 0,
            estimates: [None; 3],
        };
        let city = Arrival {
            from: at(20),
            to: at(40),
            early: at(27),
            likely: at(30),
            late: at(33),
            waits_for: None,
        };
        for step in 0..STEPS.len() {
            report.note(&mut order, step, at(0).0, city, at(20).0);
        }
        report.score(&mut order, at(real_s).0);
    }

    #[test]
    fn arrival_report_skips_warm_up_orders_and_compares_estimates_with_two_baselines() {
        let report = ArrivalReport::new(60.0);
        (0..WARM_UP).for_each(|_| deliver(&report, 34));
        assert!(report.text().contains("none scored"), "{}", report.text());
        (0..BIAS_FROM).for_each(|_| deliver(&report, 34));
        let text = report.text().split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(text.contains("placing 5 4.0 14.0 0.0 0 % 100 %"), "{text}");
        assert!(text.ends_with("Ramen Bar -4.0 (5 orders)"), "{text}");
    }
}
