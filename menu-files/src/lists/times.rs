//! Reads the dates and times that people write into a list.

use crate::text::bare;
use domain::calendar::{LocalDate, Range};

/// Length of the window for a single time, in minutes.
pub(super) const SINGLE_MINUTES: u16 = 30;
/// Days of the week in the five languages, from Monday on.
const WEEKDAYS: [&str; 7] = [
    "monday mon montag mo lunes lundi segunda",
    "tuesday tue dienstag di martes mardi terca",
    "wednesday wed mittwoch mi miercoles mercredi quarta",
    "thursday thu donnerstag do jueves jeudi quinta",
    "friday fri freitag fr viernes vendredi sexta",
    "saturday sat samstag sa sonnabend sabado samedi",
    "sunday sun sonntag so domingo dimanche",
];
/// Beginnings of the months in the five languages.
const MONTHS: [&str; 12] = [
    "jan ene",
    "feb fev",
    "mar maer",
    "apr abr avr",
    "may mai",
    "jun juin",
    "jul juil",
    "aug ago aou",
    "sep set",
    "oct okt out",
    "nov",
    "dec dez dic",
];
/// Words that may stand around times.
const FILLERS: &str = "from to and between at von bis und zwischen um uhr de a y entre las la et \
    das as e h hs hrs horas";

/// Divides a text such as `2027-01-09 07:30` into its date of three numbers and the rest.
pub(super) fn split_date(text: &str) -> (Option<&str>, &str) {
    let (first, rest) = text.split_once(' ').unwrap_or((text, ""));
    let is_date = ['-', '.', '/'].into_iter().any(|sign| {
        let parts = Vec::from_iter(first.trim_end_matches(',').split(sign));
        parts.len() == 3 && parts.iter().all(|it| it.parse::<u16>().is_ok())
    });
    if is_date { (Some(first), rest) } else { (None, text) }
}

/// Finds the one of these days that a text names. So `1/9` can have either order.
pub(super) fn date(text: &str, days: &[LocalDate]) -> Result<LocalDate, String> {
    let plain = bare(text);
    let numbers = plain.split(|c: char| !c.is_ascii_digit()).filter_map(|it| it.parse().ok());
    let numbers: Vec<u32> = numbers.collect();
    let words = plain.split(|c: char| !c.is_alphabetic());
    let words =
        Vec::from_iter(words.filter(|it| {
            !" de th st nd rd er feira ".contains(&format!(" {it} ")) && !it.is_empty()
        }));
    let fits = |day: &&LocalDate| {
        let parts: Vec<u32> = day.to_string().split('-').filter_map(|it| it.parse().ok()).collect();
        let [y, m, d] = parts[..] else { return false };
        let is_weekday = |word: &&str| WEEKDAYS[day.weekday()].split(' ').any(|it| it == *word);
        let is_month =
            |word: &&str| MONTHS[m as usize - 1].split(' ').any(|it| word.starts_with(it));
        let has_month = words.iter().any(|word| is_month(word) && !is_weekday(word));
        let forms: &[&[u32]] = if has_month {
            &[&[d], &[d, y], &[d, y % 100]]
        } else {
            &[
                &[y, m, d],
                &[d, m, y],
                &[m, d, y],
                &[d, m, y % 100],
                &[m, d, y % 100],
                &[d, m],
                &[m, d],
            ]
        };
        let is_named = numbers.is_empty() && words.iter().any(is_weekday) && !has_month;
        words.iter().all(|word| is_weekday(word) || is_month(word))
            && (is_named || forms.contains(&numbers.as_slice()))
    };
    let (Some(first), Some(last)) = (days.first(), days.last()) else { return Err(String::new()) };
    days.iter().find(fits).copied().ok_or_else(|| {
        format!("write a day from {first} to {last}; for later ones, set up a standing delivery")
    })
}

/// Reads the minutes of one or two times, such as `7`, `7.30`, `7h30`, `07:30:00` or `2-3 pm`.
fn minutes(text: &str) -> Option<Vec<u16>> {
    let text = text.to_lowercase().replace("a.m.", "am").replace("p.m.", "pm").replace('à', "a");
    let mut times: Vec<(u16, Option<bool>)> = Vec::new();
    let mut rest = text.as_str();
    while let Some(start) = rest.find(char::is_alphanumeric) {
        rest = &rest[start..];
        let is_time = rest.starts_with(|c: char| c.is_ascii_digit());
        let ends = |c: char| {
            if is_time { !c.is_ascii_digit() && !":.h".contains(c) } else { !c.is_alphabetic() }
        };
        let length = rest.find(ends).unwrap_or(rest.len());
        let word = rest.get(..length).filter(|it| !it.is_empty())?;
        rest = &rest[length..];
        if is_time {
            let mut parts = word.split([':', '.', 'h']).filter(|it| !it.is_empty());
            let hour: u16 = parts.next()?.parse().ok().filter(|it| *it <= 24)?;
            let minute = parts.next().unwrap_or("00");
            let minute = minute.parse::<u16>().ok().filter(|it| *it < 60 && minute.len() == 2)?;
            times.push((hour * 60 + minute, None));
        } else if matches!(word, "am" | "pm") {
            times.last_mut().filter(|it| it.0 < 13 * 60)?.1 = Some(word == "pm");
        } else if !FILLERS.split(' ').any(|it| it == word) {
            return None;
        }
    }
    let of = |(minute, is_pm): (u16, Option<bool>)| {
        is_pm.map_or(minute, |it| minute % 720 + u16::from(it) * 720)
    };
    // In `2-3 pm` the last word counts for both, but not in `11-1 pm`.
    if let [(from, open @ None), to @ (_, Some(true))] = &mut times[..]
        && of((*from, Some(true))) < of(*to)
    {
        *open = Some(true);
    }
    Some(times.into_iter().map(of).collect::<Vec<_>>())
        .filter(|all| all.iter().all(|it| *it <= 1_440))
}

/// Reads one time of day, as its minute.
pub(super) fn time(text: &str) -> Result<u16, String> {
    match minutes(text).as_deref() {
        Some([minute]) => Ok(*minute),
        Some(_) | None => Err("write one time, such as 07:30".to_owned()),
    }
}

/// Reads a window, or the time at which a short one begins.
pub(super) fn window(text: &str) -> Result<Range, String> {
    // "Until 12" names an end, and must not become a start.
    let is_end = ["to ", "bis "].iter().any(|word| text.to_lowercase().starts_with(word));
    match minutes(text).as_deref() {
        Some([from]) if !is_end && !text.starts_with(['-', '<']) => {
            Ok(Range { from: *from, to: (from + SINGLE_MINUTES) % 1_440 })
        }
        Some([from, to]) => Ok(Range { from: *from, to: *to }),
        Some(_) | None => Err("write a time or a period, such as 07:00-08:00".to_owned()),
    }
}
