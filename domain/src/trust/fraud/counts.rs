//! Counts events within the last hour, day, week and 90 days. Events are grouped by period, so the
//! size of a record does not depend on their number.
//!
//! An hour has periods of 5 minutes, a day and a week have hours, and 90 days have days. The
//! current period is included.

use crate::pieces::{KINDS, PeriodCounts};
use crate::time::{DAY_MS, HOUR_MS, MINUTE_MS, Timestamp};
use serde::{Deserialize, Serialize};

/// Kinds of events that are counted. The order of the variants is part of the stored form: add new
/// ones at the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum CounterKind {
    /// Orders placed, whatever their result.
    Orders,
    /// Payments declined by a bank.
    Declines,
    Refunds,
    Claims,
    Coupons,
    /// Orders that failed through the customer's fault after pick-up.
    Refusals,
    /// Deliveries that arrived faster than possible.
    ImpossibleRides,
    /// Images uploaded. Not a sign of fraud, but each person has a daily limit.
    Pictures,
}

// A kind outside of the row would silently not be counted.
const _: () = assert!((CounterKind::Pictures as usize) < KINDS);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum CountWindow {
    Hour,
    Day,
    Week,
    Quarter,
}

/// Counts of recent events per period. Keeps at most 12 periods of 5 minutes, 168 of an hour and 90
/// of a day.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecentCounts {
    minutes: PeriodCounts,
    hours: PeriodCounts,
    days: PeriodCounts,
}

const SHORT_MS: i64 = 5 * MINUTE_MS;
/// Number of 5-minute periods that are added up for the count of the last hour.
const SHORTS: i64 = 12;
const HOURS_OF_DAY: i64 = 24;
const HOURS_OF_WEEK: i64 = 168;
const DAYS: i64 = 90;

impl RecentCounts {
    /// Counts an event.
    pub fn add(&mut self, what: CounterKind, at: Timestamp) {
        self.minutes.add(what as usize, at.0.div_euclid(SHORT_MS), SHORTS);
        self.hours.add(what as usize, at.0.div_euclid(HOUR_MS), HOURS_OF_WEEK);
        self.days.add(what as usize, at.0.div_euclid(DAY_MS), DAYS);
    }

    /// Number of events within the given time before `at`.
    pub fn count(&self, what: CounterKind, within: CountWindow, at: Timestamp) -> i64 {
        let hour = at.0.div_euclid(HOUR_MS);
        match within {
            CountWindow::Hour => self.minutes.sum(what as usize, at.0.div_euclid(SHORT_MS), SHORTS),
            CountWindow::Day => self.hours.sum(what as usize, hour, HOURS_OF_DAY),
            CountWindow::Week => self.hours.sum(what as usize, hour, HOURS_OF_WEEK),
            CountWindow::Quarter => self.days.sum(what as usize, at.0.div_euclid(DAY_MS), DAYS),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    /// Counts the events in the last `pieces` periods one by one, to check [`RecentCounts::count`].
    fn counted(moments: &[i64], now: i64, piece_ms: i64, pieces: i64) -> i64 {
        let slot = now.div_euclid(piece_ms);
        let inside = |at: &&i64| (slot - pieces + 1..=slot).contains(&at.div_euclid(piece_ms));
        moments.iter().filter(inside).count() as i64
    }

    proptest! {
        #[test]
        fn event_counts_from_time_buckets_equal_counting_each_event(
            gaps in prop::collection::vec(0..3 * DAY_MS, 0..120),
            wait in 0..10 * DAY_MS,
        ) {
            let mut counts = RecentCounts::default();
            let (mut at, mut moments) = (0, Vec::new());
            for gap in gaps {
                // Creates clusters, because most real events follow another one closely.
                at += if gap % 3 == 0 { gap } else { gap % HOUR_MS };
                counts.add(CounterKind::Orders, Timestamp(at));
                moments.push(at);
            }
            let now = at + wait;
            let count = |within| counts.count(CounterKind::Orders, within, Timestamp(now));
            prop_assert_eq!(count(CountWindow::Hour), counted(&moments, now, SHORT_MS, SHORTS));
            prop_assert_eq!(count(CountWindow::Day), counted(&moments, now, HOUR_MS, HOURS_OF_DAY));
            let in_week = counted(&moments, now, HOUR_MS, HOURS_OF_WEEK);
            prop_assert_eq!(count(CountWindow::Week), in_week);
            prop_assert_eq!(count(CountWindow::Quarter), counted(&moments, now, DAY_MS, DAYS));
            prop_assert!(counts.minutes.len() <= SHORTS as usize);
            prop_assert!(counts.hours.len() <= HOURS_OF_WEEK as usize);
            prop_assert!(counts.days.len() <= DAYS as usize);
            let claims = counts.count(CounterKind::Claims, CountWindow::Quarter, Timestamp(now));
            prop_assert_eq!(claims, 0);
        }
    }
}
