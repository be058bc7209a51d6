//! Evaluates opening hours for each date of the coming year. The result is the usual week and the
//! dates that differ from it, such as seasons, holidays and "closed on December 25".

use super::HoursContext;
use domain::calendar::{LocalDate, Range, WeeklyHours};
use domain::limits::RANGES_PER_DAY;
use opening_hours::localization::Country;
use opening_hours::{Context, ContextHolidays, OpeningHours};
use opening_hours_syntax::RuleKind;
use opening_hours_syntax::rules::OpeningHoursExpression;
use opening_hours_syntax::rules::day::{HolidayKind, WeekDayRange, Weekday};
use std::collections::BTreeSet;
use std::sync::Arc;

const DAY: u16 = 1_440;
/// Number of evaluated days: a year, and some time until the map is imported again.
pub(crate) const DAYS: i64 = 400;
/// Maximum length of one closing, in days.
const CLOSING_DAYS: usize = 366;
/// Maximum number of closings that are imported from the map for one restaurant. The restaurant can
/// add more itself.
const CLOSINGS: usize = 100;
/// Latest end, in minutes after midnight, of opening hours that begin at midnight and still count
/// as part of the evening before. They are dropped if the place is closed on that evening.
const NIGHT_ENDS: usize = 6 * 60;

/// Special hours on consecutive dates. Closed if `ranges` is empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Closing {
    pub(crate) from: LocalDate,
    pub(crate) to: LocalDate,
    pub(crate) ranges: Vec<Range>,
}

/// Opening hours of the coming year.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Year {
    pub(super) hours: WeeklyHours,
    pub(super) holiday_hours: Option<Vec<Range>>,
    pub(super) closings: Vec<Closing>,
    /// Whether too many dates have special hours. `hours` then contains only the hours that are
    /// valid on all dates.
    pub(super) is_cut: bool,
}

/// Open time on one date, in minutes after midnight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct OpenSpan {
    from: u16,
    to: u16,
}

/// Opening time ranges that begin on one day. They can end on the next day.
type DayRanges = Vec<Range>;

/// Returns the public holidays of a whole country (ISO 3166) in the evaluated days. Empty if they
/// are unknown.
pub(crate) fn national_holidays(country: &str, today: LocalDate) -> BTreeSet<LocalDate> {
    let Ok(country) = country.parse::<Country>() else { return BTreeSet::new() };
    let known = country.holidays();
    let is_holiday = |date: &LocalDate| {
        date.to_string().parse().is_ok_and(|date| known.get_public().contains(date))
    };
    (-1..=DAYS).filter_map(|day| today.plus_days(day)).filter(is_holiday).collect()
}

/// Computes the hours of the coming year in which all `opening_hours` expressions say open. `None`
/// if they cannot be evaluated.
pub(super) fn year(expressions: &[OpeningHoursExpression], there: &HoursContext) -> Option<Year> {
    let HoursContext { today, holidays, likely_holidays, .. } = there;
    // Includes the day before and the day after, because hours can cross midnight.
    let dates: Vec<_> = (-1..=DAYS).filter_map(|day| today.plus_days(day)).collect();
    let open = |public: PublicHolidays<'_>| {
        let each = expressions.iter().map(|expression| open_days(expression, &dates, public));
        each.reduce(|one, other| Some(both_days(&one?, &other?)))?
    };
    let plain = open(PublicHolidays::These(&BTreeSet::new()))?;
    let week = usual(&dates, &rows(&plain));
    let (mut all, mut holiday_hours): (_, Option<DayRanges>) = (plain, None);
    if expressions.iter().any(|it| conditions(it).contains(&(HolidayKind::Public, true))) {
        let always = open(PublicHolidays::EveryDay)?;
        // A holiday can be on any weekday, so only hours that are open on all weekdays count.
        let weekdays = usual(&dates, &rows(&always)).into_iter();
        let row = weekdays.reduce(|one, other| both_rows(&one, &other)).unwrap_or_default();
        // Cuts the hours at midnight, because the day after a holiday may have other hours.
        let to = |range: Range| if range.to <= range.from { DAY } else { range.to };
        holiday_hours = Some(row.into_iter().map(|it| Range { to: to(it), ..it }).collect());
        all = open(PublicHolidays::These(holidays))?;
        if !likely_holidays.is_empty() {
            all = both_days(&all, &open(PublicHolidays::These(likely_holidays))?);
        }
    }
    let rows = rows(&all);
    let usual_on = |date: LocalDate| match &holiday_hours {
        Some(hours) if holidays.contains(&date) => hours,
        Some(_) | None => &week[date.weekday()],
    };
    let last = dates.len() - 1;
    let closings = closings(&dates[1..last], &rows[1..last], usual_on);
    if closings.len() <= CLOSINGS {
        let hours = WeeklyHours(week);
        return Some(Year { hours, holiday_hours, closings, is_cut: false });
    }
    let mut always: [Option<DayRanges>; 7] = Default::default();
    for (date, row) in dates[1..last].iter().zip(&rows[1..last]) {
        let day = &mut always[date.weekday()];
        *day = Some(day.take().map_or_else(|| row.clone(), |before| both_rows(&before, row)));
    }
    let hours = WeeklyHours(always.map(Option::unwrap_or_default));
    let holiday_hours = holiday_hours.map(|_| Vec::new());
    Some(Year { hours, holiday_hours, closings: Vec::new(), is_cut: true })
}

/// Returns each kind of holiday (public or school) that an `opening_hours` expression names, with
/// `true` if it means the holiday itself and `false` if it means a day before or after.
fn conditions(expression: &OpeningHoursExpression) -> Vec<(HolidayKind, bool)> {
    let ranges = expression.rules.iter().flat_map(|rule| &rule.day_selector.weekday);
    let holiday = |range: &WeekDayRange| match range {
        WeekDayRange::Holiday { kind, offset } => Some((*kind, *offset == 0)),
        WeekDayRange::Fixed { .. } => None,
    };
    ranges.filter_map(holiday).collect()
}

/// Dates that count as public holidays.
#[derive(Clone, Copy)]
enum PublicHolidays<'h> {
    EveryDay,
    These(&'h BTreeSet<LocalDate>),
}

/// Returns the open times on each date. The dates of school holidays are unknown, so a time counts
/// only if it is open both during and outside of them.
fn open_days(
    expression: &OpeningHoursExpression,
    dates: &[LocalDate],
    public: PublicHolidays<'_>,
) -> Option<Vec<Vec<OpenSpan>>> {
    let is_public = |condition: &(HolidayKind, bool)| *condition == (HolidayKind::Public, true);
    let open = |others: bool| {
        let hours = as_if(expression, public, |condition| match is_public(&condition) {
            true => matches!(public, PublicHolidays::EveryDay),
            false => others,
        })?;
        dates.iter().map(|date| open_on(&hours, *date)).collect::<Option<Vec<_>>>()
    };
    let days = open(false)?;
    if conditions(expression).iter().any(|condition| !is_public(condition)) {
        return Some(both_days(&days, &open(true)?));
    }
    Some(days)
}

/// Evaluates an `opening_hours` expression as if every day were a holiday of each kind for which
/// `holds` is true. Otherwise public holidays fall on the dates in `public`.
fn as_if(
    expression: &OpeningHoursExpression,
    public: PublicHolidays<'_>,
    holds: impl Fn((HolidayKind, bool)) -> bool,
) -> Option<OpeningHours> {
    let every_day = || WeekDayRange::Fixed {
        range: Weekday::Mon..=Weekday::Sun,
        offset: 0,
        nth_from_start: [true; 5],
        nth_from_end: [true; 5],
    };
    let mut expression = expression.clone();
    for rule in &mut expression.rules {
        let days = &mut rule.day_selector.weekday;
        for range in days.iter_mut() {
            if let WeekDayRange::Holiday { kind, offset } = range
                && holds((*kind, *offset == 0))
            {
                *range = every_day();
            }
        }
        // The syntax does not allow weekdays after holidays.
        days.sort_by_key(|range| matches!(range, WeekDayRange::Holiday { .. }));
    }
    let hours: OpeningHours = expression.to_string().parse().ok()?;
    let PublicHolidays::These(holidays) = public else { return Some(hours) };
    let none = ContextHolidays::default();
    let mut known = none.get_public().clone();
    for date in holidays {
        known.insert(date.to_string().parse().ok()?);
    }
    let holidays = ContextHolidays::new(Arc::new(known), Arc::default());
    Some(hours.with_context(Context::default().with_holidays(holidays)))
}

/// Returns the open times on one date. The date is passed to the `opening_hours` library as text,
/// because that uses another date type.
fn open_on(hours: &OpeningHours, date: LocalDate) -> Option<Vec<OpenSpan>> {
    let parts = hours.schedule_at(date.to_string().parse().ok()?).into_iter();
    let open = parts.filter(|part| part.kind == RuleKind::Open).map(|part| OpenSpan {
        from: part.range.start.mins_from_midnight(),
        to: part.range.end.mins_from_midnight(),
    });
    Some(open.collect())
}

fn both(one: &[OpenSpan], other: &[OpenSpan]) -> Vec<OpenSpan> {
    let overlap = |a: &OpenSpan, b: &OpenSpan| {
        let span = OpenSpan { from: a.from.max(b.from), to: a.to.min(b.to) };
        (span.from < span.to).then_some(span)
    };
    one.iter().flat_map(|a| other.iter().filter_map(move |b| overlap(a, b))).collect()
}

fn both_days(one: &[Vec<OpenSpan>], other: &[Vec<OpenSpan>]) -> Vec<Vec<OpenSpan>> {
    one.iter().zip(other).map(|(one, other)| both(one, other)).collect()
}

fn both_rows(one: &[Range], other: &[Range]) -> DayRanges {
    let spans = |row: &[Range]| -> Vec<OpenSpan> {
        let to = |range: &Range| if range.to <= range.from { range.to + DAY } else { range.to };
        row.iter().map(|range| OpenSpan { from: range.from, to: to(range) }).collect()
    };
    let wrapped = |minute: u16| if minute > DAY { minute - DAY } else { minute };
    let both = both(&spans(one), &spans(other));
    both.into_iter().map(|span| Range { from: span.from, to: wrapped(span.to) }).collect()
}

/// Joins open times into ranges that can end on the next day, as people write them.
fn rows(days: &[Vec<OpenSpan>]) -> Vec<DayRanges> {
    let day_length = usize::from(DAY);
    let mut runs: Vec<(usize, usize)> = Vec::new();
    for (day, spans) in days.iter().enumerate() {
        for span in spans {
            let from = day * day_length + usize::from(span.from);
            let to = day * day_length + usize::from(span.to);
            if let Some((_, end)) = runs.last_mut().filter(|(_, end)| *end >= from) {
                *end = to.max(*end);
            } else {
                runs.push((from, to));
            }
        }
    }
    let mut rows = vec![DayRanges::new(); days.len()];
    for (mut from, to) in runs {
        if from > 0 && from.is_multiple_of(day_length) && to - from <= NIGHT_ENDS {
            continue;
        }
        while from < to {
            let (day, minute) = (from / day_length, from % day_length);
            // Splits long open times into whole days. The last range can cross midnight.
            let take = match to - from {
                left if minute == 0 => left.min(day_length),
                left if left <= day_length => left,
                _ => day_length - minute,
            };
            let end = minute + take;
            let end = if end <= day_length { end } else { end - day_length };
            if rows[day].len() < RANGES_PER_DAY {
                // Both numbers are at most 1,440, so they fit.
                rows[day].push(Range { from: minute as u16, to: end as u16 });
            }
            from += take;
        }
    }
    rows
}

/// Returns the most frequent hours of each weekday, Monday first.
fn usual(dates: &[LocalDate], rows: &[DayRanges]) -> [DayRanges; 7] {
    std::array::from_fn(|weekday| {
        let mut counted: Vec<(&DayRanges, usize)> = Vec::new();
        for (_, row) in dates.iter().zip(rows).filter(|(date, _)| date.weekday() == weekday) {
            match counted.iter_mut().find(|(known, _)| *known == row) {
                Some((_, count)) => *count += 1,
                None => counted.push((row, 1)),
            }
        }
        // Uses the earlier hours if two are equally frequent.
        let most = counted.iter().rev().max_by_key(|(_, count)| *count);
        most.map_or_else(DayRanges::new, |(row, _)| (*row).clone())
    })
}

/// Returns the dates with unusual hours. Consecutive dates with the same hours are combined.
fn closings<'a>(
    dates: &[LocalDate],
    rows: &[DayRanges],
    usual_on: impl Fn(LocalDate) -> &'a DayRanges,
) -> Vec<Closing> {
    let mut closings = Vec::new();
    let mut first = 0;
    while first < dates.len() {
        let row = &rows[first];
        if row == usual_on(dates[first]) {
            first += 1;
            continue;
        }
        // A weekday that is always closed does not split a longer closing.
        let alike = rows[first..].iter().take(CLOSING_DAYS).take_while(|other| *other == row);
        let alike = alike.count();
        let differs = |n: &usize| usual_on(dates[*n]) != row;
        let last = (first..first + alike).rev().find(differs).unwrap_or(first);
        closings.push(Closing { from: dates[first], to: dates[last], ranges: row.clone() });
        first = last + 1;
    }
    closings
}
