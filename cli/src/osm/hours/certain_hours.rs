//! Reduces opening hours to the parts that are certain.
//!
//! The syntax also allows "by appointment", "until sunset" and "open end". A restaurant that is
//! shown as open but is closed loses an order. Uncertain hours therefore count as closed, and are
//! reported.

use super::sun::Sun;
use super::synonyms::{fold, means_closed};
use opening_hours_syntax::rules::day::{HolidayKind, WeekDayRange};
use opening_hours_syntax::rules::time::{Time, TimeSelector, TimeSpan};
use opening_hours_syntax::rules::{OpeningHoursExpression, RuleSequence};
use opening_hours_syntax::{ExtendedTime, RuleKind};
use std::collections::BTreeSet;
use std::sync::Arc;

const DAY: i32 = 1_440;
/// Minutes for which a place is assumed to stay open if its hours have no closing time. No
/// restaurant opens for less.
const OPEN_END: i32 = 180;

/// Part of a text that is uncertain or was not understood.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum HoursDoubt {
    /// Unknown words.
    Text,
    /// The text names days but gives no times at which the place is open.
    NoHours,
    /// A condition, such as "by appointment" or "except in August".
    Condition,
    /// A remark that does not restrict the hours.
    Remark,
    /// An open end, such as `18:00+`.
    OpenEnd,
    Sun,
    /// School holidays, or days near holidays. The city does not know their dates.
    SchoolHolidays,
    /// The text has more dates with special hours than one restaurant can store.
    Dates,
}

impl HoursDoubt {
    /// Explains the problem, and how the hours were read.
    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Text => "not understood, treated as closed",
            Self::NoHours => "days without hours, treated as closed",
            Self::Condition => "a remark restricts the hours, treated as closed",
            Self::Remark => "a remark beside the hours was ignored",
            Self::OpenEnd => "no closing time, assumed to be open for 3 hours",
            Self::Sun => "hours depend on sunrise or sunset: only those valid all year are used",
            Self::SchoolHolidays => {
                "special hours for school holidays, or days near holidays, were ignored"
            }
            Self::Dates => {
                "hours differ on too many dates: only those valid on all of them are used"
            }
        }
    }
}

/// Word stems without accents, such as "appoint" or "except". A remark that contains one of them is
/// taken to restrict the opening hours.
const DECIDING: &str = "appoint reserv request demand anfrage vereinbar anmeld bestell cita \
    encargo encomenda rendez marcac commande prenota afspraak except ausser ausgenommen sauf \
    salvo exceto eccetto behalve privat group grupp event veranstalt season saison temporada \
    summer winter sommer verano invierno verao inverno weather wetter vary varia closed \
    geschlossen ruhetag cerrad ferme fechad encerrad chius maybe usual probab";

/// Whether a remark restricts the hours.
pub(super) fn decides(remark: &str) -> bool {
    let remark = fold(remark);
    DECIDING.split_whitespace().any(|part| remark.contains(part))
        || remark.split(|letter: char| !letter.is_alphabetic()).any(means_closed)
}

/// Details of an `opening_hours` text that parsing loses, such as whether it says `24/7`
/// explicitly.
#[derive(Clone, Copy, Debug)]
pub(super) struct TextDetails {
    /// Whether the text states 24 hours. `Mo 00:00-24:00` and `Mo` parse to the same syntax tree.
    whole_day: bool,
    /// Whether the text states midnight as the end. `18:00-24:00+` and `18:00+` parse to the same
    /// syntax tree.
    until_midnight: bool,
}

impl TextDetails {
    /// Finds the details that parsing loses, such as an explicit `24/7`, in a text in
    /// OpenStreetMap's `opening_hours` syntax.
    pub(super) fn of(text: &str) -> Self {
        let says = |parts: &[&str]| parts.iter().any(|part| text.contains(part));
        // `10:00-24:00` ends with `0:00-24:00` too.
        let is_hour_zero = |at: usize| !text[..at].ends_with(['1', '2']);
        let says_from_zero = |span| text.match_indices(span).any(|(at, _)| is_hour_zero(at));
        let whole_days = ["0:00-24:00", "0:00 - 24:00", "0:00-00:00"];
        Self {
            whole_day: says(&["24/7"]) || whole_days.into_iter().any(says_from_zero),
            until_midnight: says(&["-24:00+", "- 24:00+"]),
        }
    }

    /// Returns the details for opening hours that were written in ordinary words. Such a text
    /// always states its hours explicitly: see `spelling.rs`.
    pub(super) fn in_words() -> Self {
        Self { whole_day: true, until_midnight: false }
    }
}

/// Removes hours that are uncertain. Returns the rest, and the reasons for doubt.
pub(super) fn keep_certain(
    expression: OpeningHoursExpression,
    said: TextDetails,
    sun: Option<&Sun>,
) -> (OpeningHoursExpression, BTreeSet<HoursDoubt>) {
    let mut doubts = BTreeSet::new();
    // "Closed on Mondays" does not tell the hours of the other days.
    let closes_some =
        |rule: &RuleSequence| rule.kind == RuleKind::Closed && !rule.day_selector.is_empty();
    if expression.rules.iter().all(closes_some) {
        doubts.insert(HoursDoubt::NoHours);
    }
    let rules = expression.rules.into_iter();
    let rules = rules.map(|rule| certain_rule(rule, said, sun, &mut doubts)).collect();
    (OpeningHoursExpression { rules }, doubts)
}

fn certain_rule(
    mut rule: RuleSequence,
    said: TextDetails,
    sun: Option<&Sun>,
    doubts: &mut BTreeSet<HoursDoubt>,
) -> RuleSequence {
    let is_holiday = |day: &WeekDayRange| match day {
        WeekDayRange::Holiday { kind, offset } => *kind == HolidayKind::School || *offset != 0,
        WeekDayRange::Fixed { .. } => false,
    };
    if rule.day_selector.weekday.iter().any(is_holiday) {
        doubts.insert(HoursDoubt::SchoolHolidays);
    }
    let remark = std::mem::replace(&mut rule.comment, Arc::from(""));
    let is_whole_day = rule.time_selector == TimeSelector::default();
    match rule.kind {
        RuleKind::Closed => {
            rule.time_selector.spans = widest(&rule.time_selector, sun);
            return rule;
        }
        RuleKind::Unknown => {
            doubts.insert(HoursDoubt::Condition);
        }
        RuleKind::Open if !remark.is_empty() && decides(&remark) => {
            doubts.insert(HoursDoubt::Condition);
        }
        RuleKind::Open if is_whole_day && !said.whole_day => {
            doubts.insert(if remark.is_empty() {
                HoursDoubt::NoHours
            } else {
                HoursDoubt::Condition
            });
        }
        RuleKind::Open => {
            if !remark.is_empty() {
                doubts.insert(HoursDoubt::Remark);
            }
            let spans = rule.time_selector.spans.iter();
            let spans: Vec<_> = spans.filter_map(|span| open(span, said, sun, doubts)).collect();
            if !spans.is_empty() {
                rule.time_selector.spans = spans;
                return rule;
            }
        }
    }
    // An uncertain rule still replaces the rules before it.
    rule.kind = RuleKind::Unknown;
    rule.time_selector.spans = widest(&rule.time_selector, sun);
    rule
}

/// Earliest and latest value over the year of a time in opening hours, in minutes after midnight.
/// They differ only for times such as `sunset`. `None` for such a time if `sun` is `None`.
fn bounds(time: Time, sun: Option<&Sun>) -> Option<(i32, i32)> {
    match time {
        Time::Fixed(time) => {
            let minute = i32::from(time.mins_from_midnight());
            Some((minute, minute))
        }
        Time::Variable(time) => {
            let (earliest, latest) = sun?.bounds(time.event);
            let offset = i32::from(time.offset);
            Some((i32::from(earliest) + offset, i32::from(latest) + offset))
        }
    }
}

fn fixed(from: i32, to: i32) -> Option<TimeSpan> {
    let time =
        |minute: i32| u16::try_from(minute).ok().and_then(ExtendedTime::from_mins_from_midnight);
    Some(TimeSpan::fixed_range(time(from).filter(|_| from < DAY)?, time(to)?))
}

/// Returns the part of a time span in which the place is certainly open all year, even if the span
/// depends on sunrise or sunset. Adds the reasons for any uncertainty to `doubts`.
fn open(
    span: &TimeSpan,
    said: TextDetails,
    sun: Option<&Sun>,
    doubts: &mut BTreeSet<HoursDoubt>,
) -> Option<TimeSpan> {
    if span.repeats.is_some() {
        doubts.insert(HoursDoubt::Text); // single times, as in a bus timetable
        return None;
    }
    let by_sun = [span.range.start, span.range.end].iter().any(|it| it.as_time_event().is_some());
    if by_sun {
        doubts.insert(HoursDoubt::Sun);
    }
    let (from_first, from) = bounds(span.range.start, sun)?;
    let (to, to_last) = bounds(span.range.end, sun)?;
    if by_sun && from >= to && from_first < to_last {
        return None; // ends before it begins on some days
    }
    if span.open_end && to == DAY && !said.until_midnight {
        doubts.insert(HoursDoubt::OpenEnd);
        return fixed(from, (from + OPEN_END).min(DAY));
    }
    fixed(from, to)
}

/// Converts time spans to fixed times that cover them all year: `sunrise-sunset` runs from the
/// earliest sunrise to the latest sunset. Used for rules that count as closed. A span that cannot
/// be converted covers the whole day.
fn widest(hours: &TimeSelector, sun: Option<&Sun>) -> Vec<TimeSpan> {
    let whole_day = || TimeSpan::fixed_range(ExtendedTime::MIDNIGHT_00, ExtendedTime::MIDNIGHT_24);
    let span = |span: &TimeSpan| {
        let (from, _) = bounds(span.range.start, sun)?;
        let (_, to) = bounds(span.range.end, sun)?;
        fixed(from, to)
    };
    hours.spans.iter().map(|it| span(it).unwrap_or_else(whole_day)).collect()
}
