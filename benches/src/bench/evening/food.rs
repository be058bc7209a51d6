//! Food that has not been picked up, as cooks and couriers see it at the counter.

use std::time::Duration;

use tokio::time::Instant;

/// Least time from placing to ready food in which a courier can ride to the restaurant.
pub(super) const NOTICE: Duration = Duration::from_secs(300);

/// Food of one order.
#[derive(Clone, Copy, Debug)]
pub(super) struct Food {
    /// Moment at which the cook finishes it.
    pub(super) ready_at: Instant,
    /// True if the order belongs to the time before the start, and its courier must catch up.
    pub(super) is_backdated: bool,
    /// True once the cook has reported it.
    pub(super) is_ready: bool,
    pub(super) is_offered: bool,
}

impl Food {
    /// Creates the food of an order that has just been placed.
    pub(super) fn new(ready_at: Instant) -> Self {
        let is_backdated = ready_at < Instant::now() + NOTICE;
        Self { ready_at, is_backdated, is_ready: false, is_offered: false }
    }

    /// Time since the food is ready. `None` if it is backdated, which is not the city's fault.
    pub(super) fn waited(&self) -> Option<Duration> {
        (!self.is_backdated).then(|| self.ready_at.elapsed())
    }

    /// Time for which the ready food has waited for its first offer. Zero after that offer.
    pub(super) fn unoffered(&self) -> Duration {
        self.waited().filter(|_| !self.is_offered).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wait_for_an_offer_counts_only_for_ready_food_that_the_city_knew_in_time() {
        let (early, past) = (Food::new(Instant::now() + 2 * NOTICE), Instant::now() - NOTICE);
        let waiting = Food { ready_at: past, ..early };
        assert!(waiting.unoffered() >= NOTICE);
        for food in [early, Food::new(past), Food { is_offered: true, ..waiting }] {
            assert_eq!(food.unoffered(), Duration::ZERO, "{food:?}");
        }
    }
}
