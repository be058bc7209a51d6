//! Reads the dates and times that people write into a list.

use crate::text::bare;
use domain::calendar::{LocalDate, Range};

/// Length of the window for a single time, in minutes.
const SINGLE_MINUTES: u16 = 30;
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
/// Words that may stand before or after a time, and those that lead to the end of a period.
const FILLERS: &str =
    "from between at von ab zwischen um uhr de desde entre las la das h hs hrs horas";
const JOINTS: &str = "to and until bis und a y hasta et as e ate";
/// Longest window in minutes. A longer one has probably lost its "pm".
const LONGEST_MINUTES: u16 = 720;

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

/// A time as it was written.
#[derive(Clone, Copy)]
struct WrittenTime {
    minute: u16,
    is_pm: Option<bool>,
    /// True for a time such as `2:30`, which may mean the afternoon.
    is_doubtful: bool,
    /// True if a dash or a word such as "to" stands before it.
    follows_joint: bool,
}

impl WrittenTime {
    fn read(word: &str, follows_joint: bool) -> Option<Self> {
        let mut parts = word.split([':', '.', 'h']).filter(|it| !it.is_empty());
        let (hour, minute) = (parts.next()?, parts.next().unwrap_or("00"));
        let is_doubtful = ["1", "2", "3", "4", "5"].contains(&hour);
        let hour: u16 = hour.parse().ok().filter(|it| *it <= 24)?;
        let minute = minute.parse::<u16>().ok().filter(|it| *it < 60 && minute.len() == 2)?;
        Some(Self { minute: hour * 60 + minute, is_pm: None, is_doubtful, follows_joint })
    }

    fn of_day(self) -> Option<u16> {
        match self.is_pm {
            Some(is_pm) => Some(self.minute % 720 + u16::from(is_pm) * 720),
            None => Some(self.minute).filter(|it| *it <= 1_440 && !self.is_doubtful),
        }
    }
}

/// Reads the times of a text, such as `7`, `7.30`, `7 h 30`, `07:30:00` or `2-3 pm`.
fn written(text: &str) -> Option<Vec<WrittenTime>> {
    let text = text.to_lowercase().replace("a.m.", "am").replace("p.m.", "pm");
    let text = text.replace(['à', 'á'], "a").replace('é', "e").replace(['-', '–', '—'], " to ");
    let (mut times, mut has_joint) = (Vec::<WrittenTime>::new(), false);
    let mut rest = text.as_str();
    while let Some(start) = rest.find(|c| !" .,:".contains(c)) {
        rest = &rest[start..];
        let is_time = rest.starts_with(|c: char| c.is_ascii_digit());
        let goes_on = |c: char| {
            if is_time { c.is_ascii_digit() || ":.h".contains(c) } else { c.is_alphabetic() }
        };
        let word;
        (word, rest) = rest.split_at(rest.find(|c| !goes_on(c)).unwrap_or(rest.len()));
        let is_in = |words: &str| words.split(' ').any(|it| it == word);
        match times.last_mut() {
            // The minutes of `9 h 15`.
            Some(last) if is_time && !has_joint => {
                let is_whole = last.minute % 60 == 0 && word.len() == 2;
                last.minute += word.parse::<u16>().ok().filter(|it| *it < 60 && is_whole)?;
            }
            _ if is_time => times.push(WrittenTime::read(word, std::mem::take(&mut has_joint))?),
            Some(last) if is_in("am pm") && last.minute < 13 * 60 => {
                last.is_pm = Some(word == "pm")
            }
            _ if is_in(JOINTS) => has_joint = true,
            _ if is_in(FILLERS) => {}
            _ => return None,
        }
    }
    // In `2-3 pm` the last word counts for both, but not in `11-1 pm`.
    if let [from, to] = &mut times[..]
        && (from.is_pm, to.is_pm) == (None, Some(true))
        && from.minute % 720 < to.minute % 720
    {
        from.is_pm = Some(true);
    }
    Some(times)
}

/// Reads one time of day, as its minute.
pub(super) fn time(text: &str) -> Result<u16, String> {
    let minute = match written(text).as_deref() {
        Some([time]) => time.of_day(),
        Some(_) | None => None,
    };
    minute.ok_or_else(|| "write one time of the 24 hours, such as 07:30 or 14:00".to_owned())
}

/// Makes the window between two minutes, or the short one that begins at the first.
pub(super) fn between(from: u16, to: Option<u16>) -> Result<Range, String> {
    let to = to.unwrap_or((from + SINGLE_MINUTES) % 1_440);
    let is_usual = (1..=LONGEST_MINUTES).contains(&((to + 1_440 - from) % 1_440));
    is_usual.then_some(Range { from, to }).ok_or_else(|| PERIOD.to_owned())
}

const PERIOD: &str =
    "write a time, or a period of up to 12 hours, such as 07:00-08:00 or 14:00-15:00";

/// Reads a window, or the time at which a short one begins. "Until 12" names no start.
pub(super) fn window(text: &str) -> Result<Range, String> {
    let ends = match written(text).as_deref() {
        Some([from]) if !from.follows_joint => from.of_day().zip(Some(None)),
        Some([from, to]) => from.of_day().zip(to.of_day().map(Some)),
        Some(_) | None => None,
    };
    ends.map_or_else(|| Err(PERIOD.to_owned()), |(from, to)| between(from, to))
}
