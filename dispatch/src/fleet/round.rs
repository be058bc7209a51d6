//! Chooses the deliveries without a courier that one round plans.
//!
//! The search of a round has a fixed time. Food that is far from ready would take it away from the
//! offers that are due, so a large city plans only the next minutes.

use domain::delivery::Delivery;
use domain::time::{MINUTE_MS, Timestamp};
use std::sync::Arc;

/// Most deliveries in a round.
pub const ROUND_DELIVERIES: usize = 10_000;
/// Number of deliveries that a round plans whenever their food is ready.
const ALWAYS: usize = 1_000;
/// Further deliveries are planned if their food is ready within this time.
const AHEAD_MS: i64 = 5 * MINUTE_MS;

/// Open deliveries of one round.
#[derive(Debug)]
pub struct RoundDeliveries {
    /// Deliveries, by the time at which their food is ready.
    pub open: Vec<Arc<Delivery>>,
    /// True if some may be missing whose food is ready soon.
    pub is_full: bool,
}

impl RoundDeliveries {
    /// Chooses the deliveries. `first` reads up to a number of them, the earliest food first.
    ///
    /// # Errors
    /// The error of `first`.
    pub fn choose<E>(
        now: Timestamp,
        first: impl Fn(usize) -> Result<Vec<Arc<Delivery>>, E>,
    ) -> Result<Self, E> {
        let is_soon = |it: &Arc<Delivery>| it.ready_at.ms_since(now) <= AHEAD_MS;
        let mut open = first(ALWAYS)?;
        // A list may lack a few that got an offer while it was read, so its length says little.
        if open.len() > ALWAYS / 2 && open.last().is_some_and(is_soon) {
            open = first(ROUND_DELIVERIES)?;
            open.truncate(open.partition_point(is_soon).max(ALWAYS));
        }
        Ok(Self { is_full: open.len() >= ROUND_DELIVERIES, open })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::script::Script;

    #[test]
    fn food_that_waits_does_not_push_food_that_is_ready_soon_out_of_a_round() {
        let mut script = Script::of_level(domain::Level::NEWEST);
        script.run("11:00:00 open r1 auto\n12:00:00 place o1 at r1 by ann cash: 1 ramen");
        let blank = script.city.deliveries.values().next().unwrap();
        let at = |ms| Arc::new(Delivery { ready_at: Timestamp(ms), ..Delivery::clone(blank) });
        for ([waiting, soon, later], expected) in [
            ([0, 10, 20], (30, false)),
            ([0, 10, 5_000], (1_000, false)),
            ([1_500, 700, 5_000], (2_200, false)),
            ([9_000, 2_000, 0], (10_000, true)),
        ] {
            let all =
                [vec![at(-1); waiting], vec![at(AHEAD_MS); soon], vec![at(AHEAD_MS + 1); later]];
            let first = |most| Ok::<_, ()>(all.iter().flatten().take(most).cloned().collect());
            let round = RoundDeliveries::choose(Timestamp(0), first).unwrap();
            assert_eq!((round.open.len(), round.is_full), expected);
        }
    }
}
