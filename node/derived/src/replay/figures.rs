//! Sums up the runs of a replay by hour, by day and in total.

use super::day::{DayOutcome, PastDay};
use api::couriers::replays::{
    HourOutcome, Replay, ReplayComparison, ReplayDay, ReplayFigures, ReplayHour, ReplayRange,
};
use api::wire::Time;
use domain::courier::Shift;
use domain::money::Money;
use domain::time::{HOUR_MS, MINUTE_MS, Timestamp};
use node_process::facts::CityFacts;

/// Fewest orders, and largest errors in minutes and in the share of late orders, with which a
/// replay matches reality.
const MATCH: (u32, f64, f64) = (20, 3.0, 0.1);

/// Outcomes of one day.
pub(super) struct DayRuns<'a> {
    pub(super) day: &'a PastDay<'a>,
    pub(super) real: DayOutcome,
    /// Unchanged and tried outcome of each run. All days have the same number.
    pub(super) runs: Vec<[DayOutcome; 2]>,
}

impl DayRuns<'_> {
    /// Outcomes of column 0 (real), 1 (unchanged) or 2 (tried).
    fn column(&self, column: usize) -> Vec<&DayOutcome> {
        match column.checked_sub(1) {
            None => vec![&self.real],
            Some(world) => self.runs.iter().map(|run| &run[world]).collect(),
        }
    }
}

pub(super) fn summary(facts: &CityFacts, played: &[DayRuns<'_>]) -> Replay {
    let total = comparison(facts, played);
    let (real, replayed) = (&total.real, &total.unchanged);
    let minutes = real.to_door_minutes.zip(replayed.to_door_minutes);
    let matches_reality = total.orders >= MATCH.0
        && minutes.is_none_or(|(real, replayed)| (real.mean - replayed.mean).abs() <= MATCH.1)
        && (real.late.mean - replayed.late.mean).abs() <= MATCH.2 * f64::from(total.orders);
    let day = |runs: &DayRuns<'_>| ReplayDay {
        date: runs.day.date(),
        figures: comparison(facts, std::slice::from_ref(runs)),
        hours: hours(runs),
    };
    Replay {
        total,
        days: played.iter().map(day).collect(),
        days_left_out: Vec::new(),
        runs: played.first().map_or(0, |it| it.runs.len() as u32),
        matches_reality,
        suggested: None,
    }
}

fn comparison(facts: &CityFacts, days: &[DayRuns<'_>]) -> ReplayComparison {
    let [real, unchanged, tried] = [0, 1, 2].map(|column| {
        // Sums a value over the days, for each run.
        let sums = |value: &dyn Fn(&PastDay<'_>, &DayOutcome) -> f64| {
            let mut sums = Vec::new();
            for runs in days {
                let outcomes = runs.column(column);
                sums.resize(outcomes.len(), 0.0);
                sums.iter_mut().zip(outcomes).for_each(|(sum, it)| *sum += value(runs.day, it));
            }
            sums
        };
        let waited = sums(&|day, it| waits(day, it).sum());
        let waiting = sums(&|day, it| waits(day, it).count() as f64);
        let to_door = waited.iter().zip(waiting).filter(|it| it.1 > 0.0).map(|it| it.0 / it.1);
        let to_door: Vec<f64> = to_door.collect();
        let hours = sums(&|day, it| hours_within(&it.worked, day.span.start, day.span.end));
        ReplayFigures {
            late: range(&sums(&|day, it| day.late(it).len() as f64)),
            undelivered: range(&sums(&|_, it| {
                it.doors.iter().filter(|it| it.is_none()).count() as f64
            })),
            to_door_minutes: (!to_door.is_empty()).then(|| range(&to_door)),
            courier_hours: range(&hours).mean,
            cost: facts.money(Money(range(&sums(&|_, it| it.cost)).mean.round() as i64)),
        }
    });
    let orders = days.iter().map(|it| it.day.orders.len() as u32).sum();
    let late =
        |run| days.iter().map(|it| it.day.late_by_new_promises(&it.runs[run])).sum::<usize>();
    let runs = 0..days.first().map_or(0, |it| it.runs.len());
    let late_by_new_promises = range(&Vec::from_iter(runs.map(|run| late(run) as f64)));
    ReplayComparison { orders, real, unchanged, tried, late_by_new_promises }
}

/// Minutes from order to door, without scheduled orders.
fn waits(day: &PastDay<'_>, outcome: &DayOutcome) -> impl Iterator<Item = f64> {
    let ends =
        day.orders.iter().zip(&outcome.doors).filter_map(|(it, door)| it.waits_from.zip(*door));
    ends.map(|(from, to)| to.ms_since(from) as f64 / MINUTE_MS as f64)
}

pub(super) fn hours_within(shifts: &[Shift], from: Timestamp, to: Timestamp) -> f64 {
    let ms = shifts.iter().map(|it| it.until.min(to).ms_since(it.from.max(from)).max(0));
    ms.sum::<i64>() as f64 / HOUR_MS as f64
}

fn hours(runs: &DayRuns<'_>) -> Vec<ReplayHour> {
    let day = runs.day;
    let hour_of = |at: Timestamp| at.ms_since(day.span.start).div_euclid(HOUR_MS);
    let all = || day.orders.iter().map(|order| hour_of(order.ready));
    let hour = |hour: i64| {
        let from = day.span.start.plus_ms(hour * HOUR_MS);
        let [real, unchanged, tried] = [0, 1, 2].map(|column| {
            let mean = |value: &dyn Fn(&DayOutcome) -> f64| {
                range(&Vec::from_iter(runs.column(column).into_iter().map(value))).mean
            };
            let late = |it: &DayOutcome| {
                day.late(it).iter().filter(|order| hour_of(order.ready) == hour).count() as f64
            };
            let couriers = mean(&|it| hours_within(&it.worked, from, from.plus_ms(HOUR_MS)));
            HourOutcome { couriers, late: mean(&late) }
        });
        let orders = all().filter(|it| *it == hour).count() as u32;
        ReplayHour { from: Time(from), orders, real, unchanged, tried }
    };
    (all().min().unwrap_or(0)..=all().max().unwrap_or(0)).map(hour).collect()
}

fn range(values: &[f64]) -> ReplayRange {
    let mean = values.iter().fold(0.0, |sum, it| sum + it) / values.len().max(1) as f64;
    let [low, high] = [f64::min, f64::max].map(|pick| values.iter().copied().fold(mean, pick));
    let [mean, low, high] = [mean, low, high].map(tenths);
    ReplayRange { mean, low, high }
}

pub(super) fn tenths(value: f64) -> f64 {
    (value * 10.0).round() / 10.0
}
