//! Searches for cheap shifts that keep a share of the promises. Each day first gets hours where its
//! orders are late, and then loses the quietest ones that it can do without: many at once, and
//! fewer after each failure. The days take turns, so the search can end at any time.

use super::day::PastDay;
use super::figures::hours_within;
use super::{Player, USUAL, Weeks};
use dispatch::simulation::Conditions;
use domain::calendar::{Range, WeeklyHours};
use domain::courier::Shift;
use domain::ids::CourierId;
use domain::time::{MINUTE_MS, Timestamp};
use domain::working::WeeklyShifts;
use std::collections::{BTreeMap, BTreeSet};

/// Seeds of the search. The answer is played with others, so it gains nothing from their luck.
const CHANCES: [u64; 2] = [100, 101];
/// Routes that the planner evaluates in a round. A town needs few.
const EFFORT: u64 = 500;
/// Minutes by which a shift changes, and of the shortest one.
const STEP: i64 = 60;
const SHORTEST: i64 = 120;
/// Most minutes of a courier in a day and in a week, up to which shifts are added.
const MOST: [i64; 2] = [9 * 60, 40 * 60];
/// Most shifts of a day, up to which they are added or split.
const SHIFTS: usize = 2;
/// Late orders of an hour, summed over the seeds, for which one courier is added.
const LATE_FOR_A_COURIER: usize = 5;
const DAY_MINUTES: i64 = 1_440;

/// Start and end in minutes after the day's midnight.
type Span = (i64, i64);

struct DaySearch<'a> {
    player: &'a Player<'a>,
    day: &'a PastDay<'a>,
    /// Couriers whose shifts may change.
    free: &'a [CourierId],
    world: Conditions,
    midnight: Timestamp,
    /// Most late orders, summed over the seeds.
    allowed: usize,
    /// Hour of each late order with the present shifts, for each seed.
    late: Vec<i64>,
    /// Hours in which more couriers have not helped.
    hopeless: BTreeSet<i64>,
    /// Number of cuts to try at once.
    cuts: usize,
    /// Times in which one courier fewer has made too many orders late.
    needed: BTreeSet<Span>,
}

/// Changes the weeks of the employees, or all weeks if there is none.
pub(super) fn search(
    player: &Player<'_>,
    days: &[PastDay<'_>],
    world: &Conditions,
    percent: u32,
    weeks: &mut Weeks,
) {
    let has_employee = weeks.keys().any(|id| player.staff.hourly_cost(*id).is_some());
    let free = weeks.keys().filter(|id| !has_employee || player.staff.hourly_cost(**id).is_some());
    let free: Vec<CourierId> = free.copied().collect();
    let begin = |day| {
        let mut search = DaySearch {
            player,
            day,
            free: &free,
            world: Conditions { effort: EFFORT, ..world.clone() },
            midnight: day.date().begins(player.zone)?,
            allowed: day.orders.len() * CHANCES.len() * (100 - percent as usize) / 100,
            late: Vec::new(),
            hopeless: BTreeSet::new(),
            cuts: 0,
            needed: BTreeSet::new(),
        };
        let planned: i64 = free.iter().map(|id| minutes(&search.spans(&weeks[id]))).sum();
        search.cuts = (planned / STEP / 3).max(1) as usize;
        search.late = search.late_with(weeks)?;
        Some(search)
    };
    let mut searches: Vec<DaySearch<'_>> = days.iter().map_while(begin).collect();
    while !searches.is_empty() {
        searches.retain_mut(|search| search.step(weeks).is_some());
    }
}

fn span_of(range: &Range) -> Span {
    let (from, to) = (i64::from(range.from), i64::from(range.to));
    (from, if to <= from { to + DAY_MINUTES } else { to })
}

fn minutes(spans: &[Span]) -> i64 {
    spans.iter().map(|(from, to)| to - from).sum()
}

/// Adds a time to shifts, and joins those that then touch.
fn with(spans: &[Span], added: Span) -> Vec<Span> {
    let mut all = [spans, &[added]].concat();
    all.sort_unstable();
    all.dedup_by(|later, first| {
        let touches = later.0 <= first.1;
        first.1 = if touches { first.1.max(later.1) } else { first.1 };
        touches
    });
    all
}

impl DaySearch<'_> {
    /// Tries one set of changes. `None` if there is none left, or no time.
    fn step(&mut self, weeks: &mut Weeks) -> Option<()> {
        let (mut tried, mut counts) = (weeks.clone(), BTreeMap::<i64, usize>::new());
        if self.late.len() > self.allowed {
            let hours = self.late.iter().filter(|hour| !self.hopeless.contains(hour));
            hours.for_each(|hour| *counts.entry(*hour).or_default() += 1);
        }
        let worst = counts.values().copied().max().unwrap_or(0);
        counts.retain(|_, late| 2 * *late >= worst);
        for (hour, late) in &counts {
            (0..late.div_ceil(LATE_FOR_A_COURIER)).for_each(|_| self.add(*hour, &mut tried));
        }
        if !counts.is_empty() {
            let late = if tried == *weeks { self.late.clone() } else { self.late_with(&tried)? };
            match late.len() < self.late.len() {
                true => (*weeks, self.late) = (tried, late),
                false => self.hopeless.extend(counts.keys()),
            }
            return Some(());
        }
        let cut = || self.player.has_time(USUAL).then(|| self.cut(&mut tried)).flatten();
        let lost: Vec<Span> = std::iter::from_fn(cut).take(self.cuts).collect();
        let (first, late) = (*lost.first()?, self.late_with(&tried)?);
        if late.len() <= self.late.len().max(self.allowed) {
            (*weeks, self.late) = (tried, late);
        } else if lost.len() == 1 {
            self.needed.insert(first);
        } else {
            self.cuts = lost.len() / 2;
        }
        Some(())
    }

    fn late_with(&self, weeks: &Weeks) -> Option<Vec<i64>> {
        let mut hours = Vec::new();
        for chance in CHANCES {
            let world = Conditions { chance, ..self.world.clone() };
            let late = self.day.late(&self.day.play(self.player, weeks, (&world, None), USUAL)?);
            let ready = late.iter().map(|order| order.ready.ms_since(self.midnight));
            hours.extend(ready.map(|ms| ms / (STEP * MINUTE_MS)));
        }
        Some(hours)
    }

    fn spans(&self, week: &WeeklyHours) -> Vec<Span> {
        week.0[self.day.date().weekday()].iter().map(span_of).collect()
    }

    /// Returns a week with other shifts on this day. `None` if no rota may have them.
    fn changed(&self, week: &WeeklyHours, spans: &[Span]) -> Option<WeeklyHours> {
        let range = |&(from, to): &Span| {
            let to = if to > DAY_MINUTES { to - DAY_MINUTES } else { to };
            Some(Range { from: from.try_into().ok()?, to: to.try_into().ok()? })
        };
        let mut rota = WeeklyShifts { week: week.clone(), days_off: Vec::new() };
        rota.week.0[self.day.date().weekday()] = spans.iter().map(range).collect::<Option<_>>()?;
        let is_split = spans.len() > SHIFTS.max(self.spans(week).len());
        (!is_split && rota.check("").is_ok()).then_some(rota.week)
    }

    /// Adds a courier to an hour in the cheapest way, if there is one.
    fn add(&self, hour: i64, weeks: &mut Weeks) {
        let (from, to, mut options) = (hour * STEP, (hour + 1) * STEP, Vec::new());
        for id in self.free {
            let old = self.spans(&weeks[id]);
            if old.iter().any(|it| it.0 <= from && to <= it.1) {
                continue;
            }
            let longer = old.iter().map(|it| (it.0.min(from), it.1.max(to)));
            // A shift begins on its own day.
            for added in longer.chain([(from.min(DAY_MINUTES - STEP), from + SHORTEST)]) {
                let spans = with(&old, added);
                let Some(week) = self.changed(&weeks[id], &spans) else { continue };
                let of_week = minutes(&Vec::from_iter(week.0.iter().flatten().map(span_of)));
                // A second shift on a day is the last resort.
                let split = i64::from(spans.len() > old.len().max(1)) * SHORTEST;
                let (more, rate) =
                    (minutes(&spans) - minutes(&old), self.player.staff.hourly_cost(*id));
                if minutes(&spans) <= MOST[0] && of_week <= MOST[1] {
                    options.push(((more + split, rate, of_week), *id, week));
                }
            }
        }
        weeks.extend(options.into_iter().min_by_key(|it| it.0).map(|(_, id, week)| (id, week)));
    }

    /// Removes the part of a shift with the fewest orders for each other courier, and returns it.
    fn cut(&self, weeks: &mut Weeks) -> Option<Span> {
        let shifts = Vec::from_iter(self.day.shifts(self.player, weeks).iter().map(|it| it.1));
        let mut options = Vec::new();
        for id in self.free {
            let old = self.spans(&weeks[id]);
            let of_week = minutes(&Vec::from_iter(weeks[id].0.iter().flatten().map(span_of)));
            for &(from, to) in &old {
                for start in (from..to - STEP).step_by(STEP as usize).chain([to - STEP]) {
                    let [before, after] = [(from, start), (start + STEP, to)]
                        .map(|part| (minutes(&[part]) >= SHORTEST).then_some(part));
                    let lost = (before.map_or(from, |it| it.1), after.map_or(to, |it| it.0));
                    let kept = old.iter().copied().filter(|it| *it != (from, to));
                    let mut spans = Vec::from_iter(kept.chain(before).chain(after));
                    spans.sort_unstable();
                    let rate = self.player.staff.hourly_cost(*id).unwrap_or(0);
                    let order =
                        (self.load(lost, &shifts), spans.len() > old.len(), -rate, -of_week);
                    options.push((order, *id, lost, spans));
                }
            }
        }
        options.retain(|(_, _, lost, _)| !self.needed.contains(lost));
        options.sort_unstable();
        let (id, lost, week) = options.into_iter().find_map(|(_, id, lost, spans)| {
            Some((id, lost, self.changed(&weeks[&id], &spans)?))
        })?;
        weeks.insert(id, week);
        Some(lost)
    }

    /// Orders for each hour of the other couriers in the busiest hour of a time, in hundredths.
    fn load(&self, (from, to): Span, shifts: &[Shift]) -> u64 {
        let of_hour = |start: i64| {
            let end = to.min(start + STEP);
            let [from, to] = [start, end].map(|it| self.midnight.plus_ms(it * MINUTE_MS));
            let orders = self.day.orders.iter().filter(|it| (from..to).contains(&it.ready)).count();
            let others = hours_within(shifts, from, to) - (end - start) as f64 / 60.0;
            (orders as f64 * 100.0 / others.max(0.01)) as u64
        };
        (from..to).step_by(STEP as usize).map(of_hour).max().unwrap_or(0)
    }
}
