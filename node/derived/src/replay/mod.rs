//! Plays a city's past days again through the planner, with other shifts. It only reads.
//!
//! `past` reads the orders, and `habits` measures from them how fast couriers really are. Nothing
//! is fitted to the waiting times, so the difference between the unchanged replay and what happened
//! shows the error.

mod day;
mod figures;
mod habits;
mod past;
mod restaurants;
mod suggest;

pub use restaurants::restaurant_costs;

use api::couriers::replays::{CourierWeek, Replay};
use api::restaurants::Hours;
use day::{PastDay, Staff};
use dispatch::simulation::Conditions;
use domain::calendar::{LocalDate, WeeklyHours};
use domain::city::{DayStart, DispatchTerms};
use domain::courier::{Courier, Shift};
use domain::ids::CourierId;
use domain::time::{MINUTE_MS, Timestamp};
use domain::working::LONGEST_RECORDED_MS;
use figures::DayRuns;
use habits::CityHabits;
use node_live::roads::CityRoads;
use node_process::facts::CityFacts;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};
use storage::CityView;
use tokio_util::sync::CancellationToken;

/// Most deliveries of a day that can be played.
const DAY_ORDERS: usize = 2_000;
/// Most times that each day is played.
const RUNS: u64 = 5;
/// Time after which a replay ends with the days that it has.
const LONGEST: Duration = Duration::from_secs(27);
/// Time within which further runs must end, and after which the search for shifts ends.
const USUAL: Duration = Duration::from_secs(15);
/// Time after the last delivery at which a shift with a forgotten end is taken to end.
const FORGOTTEN_AFTER_MS: i64 = 30 * MINUTE_MS;

/// Weekly shifts that replace those which couriers have worked.
pub type Weeks = BTreeMap<CourierId, WeeklyHours>;

/// Reason why past orders cannot be evaluated.
#[derive(Debug, thiserror::Error)]
pub enum PastError {
    #[error("this period has too many orders: choose fewer or quieter days")]
    TooLarge,
    #[error("orders of this period are in cold storage: begin on {0} or later")]
    Cold(LocalDate),
    #[error("the database cannot be read")]
    Storage(#[from] storage::Error),
    #[error("a record cannot be read")]
    Record(#[from] domain::Unreadable),
}

/// Past days of a city.
#[derive(Debug)]
pub struct PastPeriod<'a> {
    pub view: &'a CityView,
    pub facts: &'a CityFacts,
    pub now: Timestamp,
    /// First and last day.
    pub days: (LocalDate, LocalDate),
}

impl PastPeriod<'_> {
    /// Start of a day, as reports count it.
    fn start_of(&self, date: LocalDate) -> Result<Timestamp, PastError> {
        Ok(DayStart::at(self.view, self.now)?
            .start_of(date, &self.facts.time_zone)
            .unwrap_or(self.now))
    }

    fn end_of(&self, date: LocalDate) -> Result<Timestamp, PastError> {
        self.start_of(date.plus_days(1).unwrap_or(date))
    }
}

/// Changes to try.
#[derive(Clone, Debug)]
pub struct Trial {
    pub weeks: Weeks,
    pub orders_per_trip: Option<u32>,
    /// Percentage of kept promises for which shifts are searched.
    pub suggest_for_percent: Option<u32>,
}

/// Everything that the days of one replay share.
struct Player<'a> {
    zone: &'a str,
    staff: Staff,
    habits: CityHabits,
    began: Instant,
    stop: &'a CancellationToken,
}

impl Player<'_> {
    fn has_time(&self, limit: Duration) -> bool {
        self.began.elapsed() < limit && !self.stop.is_cancelled()
    }
}

/// Plays the days as they were, and with the trial's changes. Takes up to 27 seconds of one thread,
/// and ends early at `stop`.
///
/// # Errors
/// If not even one day can be played in that time, or the database cannot be read.
pub fn replay(
    period: &PastPeriod<'_>,
    roads: &CityRoads,
    mut trial: Trial,
    stop: &CancellationToken,
) -> Result<Replay, PastError> {
    let (began, orders, times) = (Instant::now(), past::read(period, stop)?, roads.times());
    let seconds = move |from, to, vehicle| times.seconds(from, to, vehicle);
    let staff = staff_of(period, &trial.weeks)?;
    let habits = CityHabits::measure(&orders, &staff, &seconds);
    let (mut days, mut left_out) = (Vec::new(), Vec::new());
    for orders in orders.chunk_by(|one, next| one.date == next.date) {
        let date = orders[0].date;
        let span = period.start_of(date)?..period.end_of(date)?;
        if orders.len() > DAY_ORDERS || !staff.has_shifts_for(orders) {
            left_out.push((date, orders.len() > DAY_ORDERS));
        } else {
            days.push(PastDay::new(span, orders, &habits, Arc::new(seconds.clone())));
        }
    }
    days.sort_by_key(|day| Reverse(day.orders.len()));
    let player = Player { zone: &period.facts.time_zone, staff, habits, began, stop };
    let terms = DispatchTerms::at(period.view, period.now)?;
    let declines_permille = player.habits.declines_permille;
    let unchanged =
        Conditions { terms, declines_permille, moves_every: 0, rests: true, ..Default::default() };
    let mut tried = unchanged.clone();
    let DispatchTerms { foot, bicycle, scooter, car, .. } = &mut tried.terms;
    for limits in [foot, bicycle, scooter, car] {
        limits.orders = trial.orders_per_trip.unwrap_or(limits.orders);
    }
    if let Some(percent) = trial.suggest_for_percent {
        suggest::search(&player, &days, &tried, percent, &mut trial.weeks);
    }
    let mut played =
        play_all(&player, &days, [(&Weeks::new(), &unchanged), (&trial.weeks, &tried)]);
    left_out.extend(days[played.len()..].iter().map(|day| (day.date(), true)));
    if played.is_empty() && left_out.iter().any(|(_, is_large)| *is_large) {
        return Err(PastError::TooLarge);
    }
    played.sort_by_key(|runs| runs.day.date());
    left_out.sort_unstable();
    let weeks = trial.weeks.iter();
    let weeks = weeks.map(|(id, week)| CourierWeek { courier_id: *id, week: Hours::of(week) });
    Ok(Replay {
        days_left_out: left_out.into_iter().map(|(date, _)| date).collect(),
        suggested: trial
            .suggest_for_percent
            .filter(|_| !played.is_empty())
            .map(|_| weeks.collect()),
        ..figures::summary(period.facts, &played)
    })
}

/// Plays as many of the days as there is time for, and repeats them while that is quick.
fn play_all<'a>(
    player: &Player<'_>,
    days: &'a [PastDay<'a>],
    worlds: [(&Weeks, &Conditions); 2],
) -> Vec<DayRuns<'a>> {
    let run = |day: &PastDay<'_>, chance| {
        let play = |(weeks, world): (&Weeks, &Conditions), before| {
            day.play(player, weeks, (&Conditions { chance, ..world.clone() }, before), LONGEST)
        };
        let unchanged = play(worlds[0], None)?;
        let tried = play(worlds[1], Some(&unchanged))?;
        Some([unchanged, tried])
    };
    let began = Instant::now();
    let first = |day| Some(DayRuns { day, real: day.real(player), runs: vec![run(day, 0)?] });
    let mut played: Vec<DayRuns<'a>> = days.iter().map_while(first).collect();
    let pass = began.elapsed();
    for chance in (1..RUNS).take_while(|_| began.elapsed() + pass < USUAL) {
        let all: Option<Vec<_>> = played.iter().map(|it| run(it.day, chance)).collect();
        played.iter_mut().zip(all.into_iter().flatten()).for_each(|(it, run)| it.runs.push(run));
    }
    played
}

/// Reads the couriers who have worked in the period or are in `weeks`, with their times at work.
fn staff_of(period: &PastPeriod<'_>, weeks: &Weeks) -> Result<Staff, PastError> {
    let (from, to) = (period.start_of(period.days.0)?, period.end_of(period.days.1)?);
    // Orders of the last night may be delivered by shifts of the next day.
    let begun = from.plus_ms(-LONGEST_RECORDED_MS)..to.plus_ms(domain::time::DAY_MS);
    let mut couriers = BTreeMap::<CourierId, (Arc<Courier>, Vec<Shift>)>::new();
    for courier in period.view.all_couriers()? {
        let mut worked = Vec::new();
        for (shift, _) in courier.shifts_begun(period.view, begun.clone(), period.now)? {
            let last = shift.last_delivery_at.unwrap_or(shift.times.from);
            let end = if shift.is_doubtful { last.plus_ms(FORGOTTEN_AFTER_MS) } else { period.now };
            let periods = shift.times.periods().map(|it| Shift { until: it.until.min(end), ..it });
            worked.extend(periods.filter(|it| it.from.max(from) < it.until));
        }
        if !worked.is_empty() || weeks.contains_key(&courier.id) {
            couriers.insert(courier.id, (courier, worked));
        }
    }
    Ok(Staff { couriers, now: period.now })
}
