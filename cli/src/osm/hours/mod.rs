//! Converts the `opening_hours` of OpenStreetMap, as people write them, into weekly hours and
//! closings.
//!
//! A text is parsed by the syntax of the map, or else by the words of eight languages
//! (`spelling.rs`). Uncertain parts count as closed and are reported (`certain_hours.rs`). The rest
//! is evaluated for each date of a year (`dates.rs`).

mod certain_hours;
mod dates;
mod spelling;
mod sun;
mod synonyms;
mod usual_hours;

pub(crate) use certain_hours::HoursDoubt;
pub(crate) use dates::{Closing, national_holidays};
pub(crate) use sun::Sun;
pub(crate) use usual_hours::usual;

use certain_hours::{TextDetails, decides, keep_certain};
use cluster_config::customs_of;
use dates::{Year, year};
use domain::calendar::{LocalDate, Range, WeeklyHours};
use opening_hours_syntax::rules::OpeningHoursExpression;
use spelling::spelled;
use std::collections::BTreeSet;

/// The longest value that OpenStreetMap stores, in characters.
const VALUE_LETTERS: usize = 255;

/// Opening hours read from one `opening_hours` text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ParsedHours {
    /// Weekly hours.
    pub(crate) hours: WeeklyHours,
    /// Hours on public holidays, empty if closed. `None` if the text does not mention them.
    pub(crate) holiday_hours: Option<Vec<Range>>,
    /// Dates on which the place is closed or has other hours than usual.
    pub(crate) closings: Vec<Closing>,
    /// Parts that are uncertain or were not understood.
    pub(crate) doubts: BTreeSet<HoursDoubt>,
}

/// Location and date for which a text is read.
#[derive(Clone, Debug)]
pub(crate) struct HoursContext {
    /// Current date in the city.
    pub(crate) today: LocalDate,
    /// Country code of ISO 3166.
    pub(crate) country: Option<String>,
    /// Public holidays that the city's operators entered.
    pub(crate) holidays: BTreeSet<LocalDate>,
    /// Other dates that may be public holidays. On them, a time counts as open only if it is open
    /// both on holidays and on ordinary days.
    pub(crate) likely_holidays: BTreeSet<LocalDate>,
    pub(crate) sun: Option<Sun>,
}

/// Parses several opening-hours texts and returns the hours that are open in all of them. Parts
/// that are not understood count as closed.
pub(crate) fn read_all(texts: &[&str], there: &HoursContext) -> ParsedHours {
    let unread =
        || ParsedHours { doubts: BTreeSet::from([HoursDoubt::Text]), ..ParsedHours::default() };
    let parsed: Option<Vec<_>> = texts.iter().map(|text| parse(text, there)).collect();
    let Some(parsed) = parsed else { return unread() };
    let (expressions, doubts): (Vec<_>, Vec<_>) = parsed.into_iter().unzip();
    let mut doubts: BTreeSet<HoursDoubt> = doubts.into_iter().flatten().collect();
    let Some(Year { hours, holiday_hours, closings, is_cut }) = year(&expressions, there) else {
        return unread();
    };
    if is_cut {
        doubts.insert(HoursDoubt::Dates);
    }
    ParsedHours { hours, holiday_hours, closings, doubts }
}

/// Parses an opening-hours text, and keeps only the parts whose meaning is certain. `None` if the
/// text is not understood.
fn parse(
    text: &str,
    there: &HoursContext,
) -> Option<(OpeningHoursExpression, BTreeSet<HoursDoubt>)> {
    if text.chars().count() > VALUE_LETTERS {
        return None;
    }
    let customs = there.country.as_deref().and_then(customs_of);
    let language = customs.and_then(|customs| customs.language.split('-').next());
    let by_words = || Some((spelled(&without_remarks(text)?, language)?, TextDetails::in_words()));
    let by_syntax = opening_hours_syntax::parse(&as_meant(text)).ok();
    let read = by_syntax.map(|expression| (expression, TextDetails::of(text))).or_else(by_words);
    let (expression, said) = read?;
    Some(keep_certain(expression, said, there.sun.as_ref()))
}

/// Corrects common mistakes of mappers: a `;` at the end, too many spaces, and a space in a list of
/// days. By the syntax, `Fr, Sa 12:00-02:00` means that Friday is open around the clock, but people
/// mean both days.
fn as_meant(text: &str) -> String {
    const DAYS: [&str; 9] = ["Mo", "Tu", "We", "Th", "Fr", "Sa", "Su", "PH", "SH"];
    let is_day = |text: &str| DAYS.iter().any(|day| text.eq_ignore_ascii_case(day));
    let words = text.split_whitespace().collect::<Vec<_>>().join(" ");
    let parts = words.trim_end_matches([';', ' ']).split(',');
    let mut meant = String::with_capacity(words.len());
    for part in parts {
        if !meant.is_empty() {
            meant.push(',');
        }
        let before = meant.trim_end_matches([',', ' ']);
        let before = before.get(before.len().saturating_sub(2)..);
        let is_list = before.is_some_and(is_day) && part.trim_start().get(..2).is_some_and(is_day);
        meant.push_str(if is_list { part.trim_start() } else { part });
    }
    meant
}

/// Removes quoted remarks. `None` if a remark restricts the hours.
fn without_remarks(text: &str) -> Option<String> {
    let parts = text.split(['"', '\u{201c}', '\u{201d}', '\u{201e}', '\u{ab}', '\u{bb}']);
    let mut plain = String::with_capacity(text.len());
    for (n, part) in parts.enumerate() {
        if n % 2 == 0 {
            plain.push_str(part);
        } else if decides(part) {
            return None;
        }
    }
    Some(plain)
}

#[cfg(test)]
pub(crate) mod tests;
