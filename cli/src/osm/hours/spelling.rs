//! Parses opening hours written in the words of eight languages, and converts them to
//! OpenStreetMap's `opening_hours` syntax.
//!
//! Day names are ambiguous: `Do` is Thursday in German and Sunday in Portuguese. The language of
//! the country is therefore preferred. If the text is not valid in it, all other languages must
//! agree on the meaning.

use super::synonyms::{DAYS, Token, fold, is_hour, meaning, without_phrases};
use opening_hours_syntax::rules::OpeningHoursExpression;

const DAY: u16 = 1_440;
const NOON: u16 = 720;
/// Times that a 12-hour clock shows, 1:00 to 12:59, in minutes.
const HALF_DAY_TIMES: std::ops::Range<u16> = 60..13 * 60;
/// Start of the evening, in minutes after midnight. A range without minutes crosses midnight only
/// if it starts at `EVENING` or later and ends by `NIGHT_ENDS`: `18-2` does, but `9-5` is
/// ambiguous.
const EVENING: u16 = 17 * 60;
const NIGHT_ENDS: u16 = 6 * 60;
const DAY_NAMES: [&str; 7] = ["Mo", "Tu", "We", "Th", "Fr", "Sa", "Su"];
const MONTH_NAMES: [&str; 12] =
    ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/// Parses opening hours that do not follow the `opening_hours` syntax. `None` if a word is unknown,
/// or if its meaning differs between languages. `language` is that of the country, such as `de`.
pub(super) fn spelled(text: &str, language: Option<&str>) -> Option<OpeningHoursExpression> {
    let text = without_phrases(&fold(text));
    let mut readings = Vec::new();
    for (name, days) in &DAYS {
        let rules = tokens(&text, name, days).and_then(|tokens| rules(&tokens));
        let read = rules.map(written);
        let Some(read) = read.and_then(|text| opening_hours_syntax::parse(&text).ok()) else {
            continue;
        };
        if language == Some(*name) {
            return Some(read);
        }
        readings.push(read);
    }
    let one = readings.pop()?;
    readings.iter().all(|other| *other == one).then_some(one)
}

/// Splits a text in lower case without accents into tokens, using the day names of one language.
/// `None` if a word is unknown.
fn tokens(text: &str, language: &str, days: &[&str; 7]) -> Option<Vec<Token>> {
    let (mut tokens, mut rest): (Vec<Token>, _) = (Vec::new(), text);
    while let Some(letter) = rest.chars().next() {
        let token = if letter.is_ascii_digit() {
            number(&mut rest, language)?
        } else if letter.is_alphabetic() {
            let word = take(&mut rest, char::is_alphabetic);
            rest = rest.strip_prefix('.').unwrap_or(rest);
            meaning(word, days)?
        } else {
            rest = &rest[letter.len_utf8()..];
            match letter {
                '-' => Token::To,
                ',' | '/' | '&' => Token::And,
                '+' => Token::Plus,
                '.' => Token::Dot,
                ';' | '|' => Token::End,
                '?' => Token::Late,
                ' ' | ':' | '(' | ')' | '\'' | '*' => Token::Noise,
                _ => return None,
            }
        };
        // Repeated range signs count once, such as two dashes, or "feira -" before "to".
        if token != Token::Noise && !(token == Token::To && tokens.last() == Some(&token)) {
            tokens.push(token);
        }
    }
    Some(tokens)
}

fn take<'t>(rest: &mut &'t str, is_part: impl Fn(char) -> bool) -> &'t str {
    let text = *rest;
    let end = text.find(|letter| !is_part(letter)).unwrap_or(text.len());
    let (taken, left) = text.split_at(end);
    *rest = left;
    taken
}

/// Reads a number, and signs or words that make it a time: `11`, `11:30`, `11.30`, `11h30`,
/// `11 Uhr`, `1130`, `11 pm`.
fn number(rest: &mut &str, language: &str) -> Option<Token> {
    let digits = take(rest, |letter| letter.is_ascii_digit());
    let (number, text): (u16, &str) = (digits.parse().ok()?, *rest);
    // Portuguese counts weekdays from Sunday, so "2a feira" is Monday.
    if let (true, 2..=6, Some(behind)) = (language == "pt", number, text.strip_prefix('a'))
        && !behind.starts_with(char::is_alphabetic)
    {
        *rest = behind;
        return Some(Token::Day(usize::from(number) - 2));
    }
    let mut minutes = None;
    if let (1..=2, Some((minute, behind))) = (digits.len(), minutes_of(text)) {
        *rest = behind;
        minutes = Some(number * 60 + minute);
    } else if digits.len() == 4 {
        let is_year = (1_990..2_060).contains(&number) && number % 100 % 15 != 0;
        if is_year || number / 100 > 24 || number % 100 >= 60 {
            return None;
        }
        minutes = Some(number / 100 * 60 + number % 100);
    } else if digits.len() > 2 {
        return None;
    }
    let mut behind = rest.trim_start();
    let word = take(&mut behind, char::is_alphabetic);
    if word == "am" || word == "pm" {
        let on_the_clock = minutes.unwrap_or(number * 60);
        *rest = behind;
        let noon = if word == "pm" { NOON } else { 0 };
        let time = Token::HalfDayClock(on_the_clock % NOON + noon);
        return HALF_DAY_TIMES.contains(&on_the_clock).then_some(time);
    }
    if is_hour(word) {
        *rest = behind;
        return Some(Token::Clock(minutes.unwrap_or(number * 60)));
    }
    Some(minutes.map_or(Token::Number(number), Token::Clock))
}

/// Reads minutes such as `:30`, and returns the rest of the text. The month of a date such as
/// `24.12.` is not read as minutes.
fn minutes_of(text: &str) -> Option<(u16, &str)> {
    let mut behind = text.strip_prefix([':', '.', 'h'])?;
    let digits = take(&mut behind, |letter| letter.is_ascii_digit());
    let minute: u16 = digits.parse().ok()?;
    let is_date = text.starts_with('.') && behind.starts_with('.') && (1..=12).contains(&minute);
    (digits.len() == 2 && minute < 60 && !is_date).then_some((minute, behind))
}

/// Opening hours on some days or dates.
#[derive(Debug, Default)]
struct Rule {
    /// Dates of the rule. Like the other text fields of this struct, they are in OpenStreetMap's
    /// `opening_hours` syntax.
    dates: Vec<String>,
    days: Vec<String>,
    holidays: Vec<&'static str>,
    spans: Vec<TimeSpan>,
    closed: bool,
    /// Whether the days follow the word "closed", as in "closed on Mondays and Tuesdays".
    days_last: bool,
    /// True if a semicolon precedes the rule, so that it overrides earlier rules for its days.
    replaces: bool,
}

/// Start and end in minutes after midnight. `to` is `None` if the end is open.
#[derive(Clone, Copy, Debug)]
struct TimeSpan {
    from: u16,
    to: Option<u16>,
}

impl TimeSpan {
    fn touches(self, other: Self) -> bool {
        let end = |span: Self| match span.to {
            Some(to) if to <= span.from => to + DAY,
            to => to.unwrap_or(DAY),
        };
        self.from < end(other) && other.from < end(self)
    }
}

impl Rule {
    fn names_days(&self) -> bool {
        !(self.dates.is_empty() && self.days.is_empty() && self.holidays.is_empty())
    }

    fn is_whole(&self) -> bool {
        self.closed || !self.spans.is_empty()
    }

    /// Prepares this opening-hours rule for parsing more days. If it is already complete, moves it
    /// to `rules` and starts a new one.
    fn before_days(&mut self, rules: &mut Vec<Self>) {
        if self.closed && self.spans.is_empty() && !self.names_days() {
            self.days_last = true;
        } else if self.is_whole() && !self.days_last {
            rules.push(std::mem::take(self));
        }
    }
}

/// Combines tokens into rules. `None` if they are contradictory or incomplete.
fn rules(tokens: &[Token]) -> Option<Vec<Rule>> {
    let (mut rules, mut rule, mut rest) = (Vec::new(), Rule::default(), tokens);
    let mut is_from = false;
    while let [token, behind @ ..] = rest {
        if let Some(left) = date(rest, &mut rule, &mut rules)? {
            rest = left;
            continue;
        }
        if let Some((name, left)) = days(rest) {
            rule.before_days(&mut rules);
            rule.days.push(name);
            rest = left;
            continue;
        }
        if let Token::Clock(_) | Token::HalfDayClock(_) | Token::Number(_) = token {
            let (span, left) = span(rest, is_from)?;
            if rule.days_last {
                return None;
            }
            rule.spans.push(span);
            (rest, is_from) = (left, false);
            continue;
        }
        rest = behind;
        if let Token::PublicHoliday | Token::SchoolHoliday = token {
            rule.before_days(&mut rules);
            rule.holidays.push(if *token == Token::PublicHoliday { "PH" } else { "SH" });
        } else if *token == Token::Closed {
            if rule.is_whole() {
                rules.push(std::mem::take(&mut rule));
            }
            rule.closed = true;
        } else if *token == Token::From {
            is_from = true;
        } else if *token == Token::End {
            if rule.is_whole() {
                rules.push(std::mem::take(&mut rule));
            } else if rule.names_days() {
                return None;
            }
            rule.replaces = true;
        } else if *token == Token::Late {
            return None;
        }
    }
    if rule.is_whole() {
        rules.push(rule);
    } else if rule.names_days() {
        return None;
    }
    (!rules.is_empty()).then_some(rules)
}

fn days(tokens: &[Token]) -> Option<(String, &[Token])> {
    let (from, to, rest) = match tokens {
        [Token::Day(from), Token::To, Token::Day(to), rest @ ..] => (*from, *to, rest),
        [Token::Day(day), rest @ ..] => (*day, *day, rest),
        [Token::Days(from, to), rest @ ..] => (*from, *to, rest),
        _ => return None,
    };
    let (first, last) = (DAY_NAMES[from], DAY_NAMES[to]);
    let name = if from == to { first.to_owned() } else { format!("{first}-{last}") };
    Some((name, rest))
}

/// Reads one time span. `None` if it is ambiguous, or if it has no end and is not marked as
/// open-ended.
fn span(tokens: &[Token], is_from: bool) -> Option<(TimeSpan, &[Token])> {
    // Returns the minutes, and whether they were written as a plain number of hours.
    let minutes = |token: &Token| {
        if let Token::Clock(minutes) | Token::HalfDayClock(minutes) = *token {
            Some((minutes, false))
        } else if let Token::Number(hour @ 0..=26) = *token {
            Some((hour * 60, true))
        } else {
            None
        }
    };
    let (first, rest) = tokens.split_first()?;
    let (from, is_bare) = minutes(first)?;
    if let [Token::To, second, behind @ ..] = rest
        && let Some((to, is_end_bare)) = minutes(second)
    {
        let (from, to) = in_halves_of_the_day((*first, from), (*second, to));
        let is_evening = from >= EVENING && to <= NIGHT_ENDS;
        let is_clear = to > from || is_evening || !(is_bare && is_end_bare);
        // "18:00-23:00+" means until 23:00 at least. The plus is ignored.
        let behind = behind.strip_prefix(&[Token::Plus]).unwrap_or(behind);
        return (from < DAY && is_clear).then_some((TimeSpan { from, to: Some(to) }, behind));
    }
    // "24 hours" means the whole day.
    if from == DAY {
        return Some((TimeSpan { from: 0, to: Some(DAY) }, rest));
    }
    let behind = match rest {
        [Token::Plus, behind @ ..] => Some(behind),
        [Token::To, Token::Late | Token::Open | Token::Closed, behind @ ..] => Some(behind),
        _ => is_from.then_some(rest),
    };
    Some((TimeSpan { from, to: None }, behind?))
}

/// Completes a span of which only one end says "am" or "pm", such as `5-10pm` or `11am-9`. The
/// other end lies in the half of the day that makes the span shorter. A start at 12 is noon.
fn in_halves_of_the_day((first, from): (Token, u16), (second, to): (Token, u16)) -> (u16, u16) {
    let halves = |time: u16| [time % NOON, time % NOON + NOON];
    let length = |(from, to): &(u16, u16)| (to + DAY - from - 1) % DAY;
    let [starts_so, ends_so] = [first, second].map(|it| matches!(it, Token::HalfDayClock(_)));
    let spans = match (starts_so, ends_so) {
        (false, true) if (60..NOON).contains(&from) => halves(from).map(|from| (from, to)),
        (true, false) if HALF_DAY_TIMES.contains(&to) => halves(to).map(|to| (from, to)),
        _ => return (from, to),
    };
    spans.into_iter().min_by_key(length).unwrap_or((from, to))
}

/// Reads a date or a range of dates into the rule. `None` if a date does not exist, and
/// `Some(None)` if the tokens do not begin with a date.
fn date<'t>(
    tokens: &'t [Token],
    rule: &mut Rule,
    rules: &mut Vec<Rule>,
) -> Option<Option<&'t [Token]>> {
    use Token::{Dot, Month, Number, To};
    let begins = matches!(
        tokens,
        [Month(_), ..]
            | [Number(_), Month(_), ..]
            | [Number(_), Dot, Month(_) | Number(_) | To, ..]
            | [Number(_), To, Number(_), Month(_), ..]
            | [Number(_), To, Number(_), Dot, Month(_) | Number(_), ..]
    );
    if !begins {
        return Some(None);
    }
    let (mut first, mut rest) = day_of_year(tokens);
    let mut last = None;
    if let [To, behind @ ..] = rest
        && let [Month(_) | Number(_), ..] = behind
    {
        let (end, left) = day_of_year(behind);
        // In "24.-26. December", both days have the month of the second one.
        first.0 = first.0.or(end.0);
        last = Some((end.0.or(first.0), end.1));
        rest = left;
    }
    let name = |(month, day): (Option<usize>, Option<u16>)| {
        let month = *MONTH_NAMES.get(month?)?;
        match day {
            None => Some(month.to_owned()),
            Some(day) => (1..=31).contains(&day).then(|| format!("{month} {day}")),
        }
    };
    let mut text = name(first)?;
    if let Some(last) = last {
        if first.1.is_some() != last.1.is_some() {
            return None;
        }
        text.push('-');
        text.push_str(&name(last)?);
    }
    rule.before_days(rules);
    rule.dates.push(text);
    Some(Some(rest))
}

/// Reads a month, a day of the month, or both.
fn day_of_year(tokens: &[Token]) -> ((Option<usize>, Option<u16>), &[Token]) {
    use Token::{Clock, Dot, HalfDayClock, Month, Number, To};
    let (month, day, taken) = match tokens {
        // The number after the month belongs to hours or to another date.
        [Month(month), Number(_), To, Clock(_) | HalfDayClock(_), ..]
        | [Month(month), Number(_), Month(_), ..] => (Some(*month), None, 1),
        [Month(month), Number(day), Dot, ..] => (Some(*month), Some(*day), 3),
        [Month(month), Number(day), ..] => (Some(*month), Some(*day), 2),
        [Month(month), ..] => (Some(*month), None, 1),
        [Number(day), Dot, Month(month), ..] => (Some(*month), Some(*day), 3),
        [Number(day), Dot, Number(month), Dot, ..] => {
            // Month 0 wraps around to an index without a month, so that the date is rejected.
            (Some(usize::from(*month).wrapping_sub(1)), Some(*day), 4)
        }
        [Number(day), Month(month), ..] => (Some(*month), Some(*day), 2),
        [Number(day), Dot, ..] => (None, Some(*day), 2),
        [Number(day), ..] => (None, Some(*day), 1),
        _ => (None, None, 0),
    };
    ((month, day), &tokens[taken..])
}

/// Writes the rules in OpenStreetMap's `opening_hours` syntax, in which later rules override
/// earlier ones. People also write "closed on Mondays, daily 12-22", so rules that close certain
/// days are moved to the end.
fn written(mut rules: Vec<Rule>) -> String {
    rules.sort_by_key(|rule| rule.closed && rule.names_days());
    let mut text = String::new();
    let mut before: Vec<TimeSpan> = Vec::new();
    for rule in &rules {
        let clock = |minutes: u16| format!("{:02}:{:02}", minutes / 60, minutes % 60);
        let span = |span: &TimeSpan| match span.to {
            Some(to) => format!("{}-{}", clock(span.from), clock(to)),
            None => format!("{}+", clock(span.from)),
        };
        let days = rule.days.iter().map(String::as_str).chain(rule.holidays.iter().copied());
        let parts = [
            rule.dates.join(","),
            days.collect::<Vec<_>>().join(","),
            rule.spans.iter().map(span).collect::<Vec<_>>().join(","),
            if rule.closed { "off".to_owned() } else { String::new() },
        ];
        // In "Monday to Friday 12-15, Monday to Saturday 18-22", both rules apply. In "daily 12-22,
        // Sundays 12-20", the second rule replaces the first one, because their hours overlap.
        let clashes = before.iter().any(|one| rule.spans.iter().any(|span| one.touches(*span)));
        let replaces = rule.replaces || rule.closed || clashes || !rule.names_days();
        if !text.is_empty() {
            text.push_str(if replaces { "; " } else { ", " });
        }
        before.extend(&rule.spans);
        let parts = parts.iter().filter(|part| !part.is_empty()).map(String::as_str);
        text.push_str(&parts.collect::<Vec<_>>().join(" "));
    }
    text
}
