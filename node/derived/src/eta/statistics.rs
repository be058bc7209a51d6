//! Running statistics of constant size that forget old values.

use std::sync::LazyLock;

/// Factor by which the weight of all earlier values falls with each new one.
const FORGETTING: f64 = 0.995;
/// Number of values at which a restaurant's own statistics count as much as those of the city.
pub(super) const HALF_TRUSTED: f64 = 20.0;
/// Number of bins in a histogram of estimation errors.
const BINS: usize = 32;
/// Largest estimation error that the histogram distinguishes, as a natural logarithm: a factor of
/// 12.
const WIDEST: f64 = 2.5;
/// Weight, in samples, of the prior distribution of estimation errors, which applies until a city
/// has data of its own.
const ASSUMED_VALUES: f64 = 5.0;
/// Scale of the logistic prior distribution of estimation errors: 60 % of the actual times are
/// within 23 % of their estimate.
const ASSUMED_SCALE: f64 = 0.15;
/// Shares of the orders that are done before the early, the likely and the late estimate.
const SHARES: [f64; 3] = [0.2, 0.5, 0.8];
/// Number of inputs of a [`Regression`].
pub(super) const INPUTS: usize = 3;
/// Initial and maximum variance of each slope of a [`Regression`].
const SLOPE_VARIANCE: f64 = 1.0;

/// Bin edges of the histogram of estimation errors. Bins are narrow near 0, so that punctual
/// kitchens get narrow time ranges.
static EDGES: LazyLock<[f64; BINS + 1]> = LazyLock::new(|| {
    let steepness = 4.0_f64;
    std::array::from_fn(|edge| {
        let place = 2.0 * edge as f64 / BINS as f64 - 1.0;
        WIDEST * (place * steepness).sinh() / steepness.sinh()
    })
});

/// Probability of each histogram bin in the prior distribution of estimation errors.
static ASSUMED: LazyLock<[f64; BINS]> = LazyLock::new(|| {
    let below = |edge: usize| 1.0 / (1.0 + (-EDGES[edge] / ASSUMED_SCALE).exp());
    std::array::from_fn(|bin| below(bin + 1) - below(bin))
});

/// Mean in which recent values count more.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Mean {
    value: f64,
    weight: f64,
}

impl Mean {
    /// Adds a value. Older values lose weight, so that the mean reflects about the last 200.
    pub(super) fn add(&mut self, value: f64) {
        self.add_forgetting(value, FORGETTING);
    }

    /// Adds a value, and multiplies the weight of all earlier ones by `forgetting`.
    pub(super) fn add_forgetting(&mut self, value: f64, forgetting: f64) {
        self.weight = self.weight * forgetting + 1.0;
        self.value += (value - self.value) / self.weight;
    }

    /// The mean, or `default` before the first value.
    pub(super) fn or(&self, default: f64) -> f64 {
        if self.weight > 0.0 { self.value } else { default }
    }

    /// The mean as if `count` further samples had the value `prior`. With few real samples it stays
    /// close to `prior`.
    pub(super) fn shrunk(&self, prior: f64, count: f64) -> f64 {
        prior + (self.value - prior) * self.weight / (self.weight + count)
    }
}

/// Histogram of estimation errors. Each error is the logarithm of the ratio of actual to estimated
/// time.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Spread([f32; BINS]);

impl Spread {
    /// Adds an estimation error to the histogram, and lowers the weight of all earlier ones.
    pub(super) fn add(&mut self, error: f64) {
        self.0.iter_mut().for_each(|weight| *weight *= FORGETTING as f32);
        let bin = EDGES[1..BINS].partition_point(|edge| *edge <= error);
        self.0[bin] += 1.0;
    }

    /// Returns the factors that turn an estimate into the early, the likely and the late time, from
    /// the past errors of a restaurant and of its city. `passed` is the elapsed time divided by the
    /// estimate: only past orders with a greater ratio count.
    pub(super) fn factors(&self, city: &Self, passed: f64) -> [f64; 3] {
        let least = passed.max(f64::MIN_POSITIVE).ln();
        let in_city = f64::from(city.0.iter().sum::<f32>()) + ASSUMED_VALUES;
        let start = |bin: usize| EDGES[bin].max(least);
        let ahead: [f64; BINS] = std::array::from_fn(|bin| {
            (EDGES[bin + 1] - start(bin)).max(0.0) / (EDGES[bin + 1] - EDGES[bin])
        });
        // Few orders were very late, so the assumed spread counts again when most time has passed.
        let rest: f64 = ASSUMED.iter().zip(&ahead).map(|(share, ahead)| share * ahead).sum();
        let in_tail = ASSUMED_VALUES * (1.0 - rest).powi(4) / rest.max(1e-12);
        let weights: [f64; BINS] = std::array::from_fn(|bin| {
            let usual = (f64::from(city.0[bin]) + ASSUMED_VALUES * ASSUMED[bin]) / in_city;
            (f64::from(self.0[bin]) + HALF_TRUSTED * usual + in_tail * ASSUMED[bin]) * ahead[bin]
        });
        let all: f64 = weights.iter().sum();
        SHARES.map(|share| {
            let mut left = share * all;
            for (bin, weight) in weights.iter().enumerate() {
                if left < *weight {
                    return (start(bin) + (EDGES[bin + 1] - start(bin)) * left / weight).exp();
                }
                left -= weight;
            }
            // Later than the last bin: the tail of the assumed spread.
            (least - ASSUMED_SCALE * (1.0 - share).ln()).exp()
        })
    }
}

/// Linear function through the origin, fitted by recursive least squares.
#[derive(Clone, Copy, Debug)]
pub(super) struct Regression {
    slopes: [f64; INPUTS],
    covariance: [[f64; INPUTS]; INPUTS],
}

impl Default for Regression {
    fn default() -> Self {
        let row = |row| std::array::from_fn(|it| if it == row { SLOPE_VARIANCE } else { 0.0 });
        Self { slopes: [0.0; INPUTS], covariance: std::array::from_fn(row) }
    }
}

impl Regression {
    /// Value of the function for these inputs.
    pub(super) fn at(&self, inputs: &[f64; INPUTS]) -> f64 {
        dot(&self.slopes, inputs)
    }

    /// Adds an observation.
    pub(super) fn add(&mut self, inputs: &[f64; INPUTS], value: f64) {
        // The variance for an input that never changes would grow without limit by forgetting.
        let is_vague = (0..INPUTS).any(|it| self.covariance[it][it] > SLOPE_VARIANCE);
        let forgetting = if is_vague { 1.0 } else { FORGETTING };
        let gains = self.covariance.map(|row| dot(&row, inputs));
        let scale = forgetting + dot(&gains, inputs);
        let error = value - self.at(inputs);
        for ((slope, row), gain) in self.slopes.iter_mut().zip(&mut self.covariance).zip(gains) {
            *slope += gain * error / scale;
            for (cell, other) in row.iter_mut().zip(gains) {
                *cell = (*cell - gain * other / scale) / forgetting;
            }
        }
    }
}

fn dot(one: &[f64; INPUTS], other: &[f64; INPUTS]) -> f64 {
    one.iter().zip(other).map(|(one, other)| one * other).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn twenty_samples_weigh_as_much_as_the_prior_in_a_mean() {
        let mut mean = Mean::default();
        assert_eq!((mean.or(7.0), mean.shrunk(7.0, HALF_TRUSTED)), (7.0, 7.0));
        (0..20).for_each(|_| mean.add(1.0));
        assert!((mean.shrunk(0.0, HALF_TRUSTED) - 0.5).abs() < 0.02);
    }

    #[test]
    fn histogram_of_estimation_errors_returns_their_percentiles() {
        let mut spread = Spread::default();
        // Evenly from -0.5 to 0.5, in a mixed order.
        (0..2_000).for_each(|step| spread.add(f64::from(step * 37 % 100) / 100.0 - 0.495));
        for (factor, error) in spread.factors(&spread, 0.0).into_iter().zip([-0.3, 0.0, 0.3]) {
            assert!((factor.ln() - error).abs() < 0.02, "{factor} for {error}");
        }
        let [_, likely, _] = spread.factors(&spread, 1.0);
        assert!((likely.ln() - 0.25).abs() < 0.02, "half of the time has passed: {likely}");
    }

    #[test]
    fn estimated_duration_is_always_longer_than_the_elapsed_time() {
        let mut spread = Spread::default();
        (0..500).for_each(|_| spread.add(0.0));
        for passed in [0.0, 0.5, 1.0, 1.5, 12.0, 13.0, 1e9] {
            let [early, likely, late] = spread.factors(&spread, passed);
            assert!(passed < early && early < likely && likely < late, "{passed}: {likely}");
        }
    }

    #[test]
    fn regression_finds_the_slopes_even_if_one_input_never_changes() {
        let mut line = Regression::default();
        for step in 0..200_000 {
            let inputs = [f64::from(step % 7) - 3.0, f64::from(step % 5) - 2.0, 0.0];
            line.add(&inputs, 0.3 * inputs[0] - 0.1 * inputs[1]);
        }
        assert!((line.at(&[1.0, 1.0, 1.0]) - 0.2).abs() < 0.001, "{line:?}");
    }
}
