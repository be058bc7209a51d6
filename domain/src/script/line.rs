//! Splits a script line into words.

use crate::time::{HOUR_MS, MINUTE_MS, SECOND_MS};

/// A line such as `12:00:00 place o1 at r1 by alice tip 100: 2 ramen, 1 tea`: a time, a verb, a
/// subject, pairs of words, and a list after the colon.
#[derive(Clone, Debug)]
pub(super) struct ScriptLine<'a> {
    line: &'a str,
    pub(super) at_ms: i64,
    pub(super) verb: &'a str,
    pub(super) subject: &'a str,
    rest: Vec<&'a str>,
    pub(super) list: Vec<&'a str>,
}

impl<'a> ScriptLine<'a> {
    pub(super) fn read(line: &'a str) -> Self {
        let (head, list) = line.split_once(": ").unwrap_or((line, ""));
        let mut words = head.split_whitespace();
        let time = words.next().unwrap_or("");
        let at_ms = clock_ms(time).unwrap_or_else(|| panic!("no time of day: {line}"));
        let verb = words.next().unwrap_or_else(|| panic!("no verb: {line}"));
        Self {
            line,
            at_ms,
            verb,
            subject: words.next().unwrap_or(""),
            rest: words.collect(),
            list: list.split(", ").map(str::trim).filter(|text| !text.is_empty()).collect(),
        }
    }

    /// The word after `key`. `None` if the line has no such word.
    pub(super) fn get(&self, key: &str) -> Option<&'a str> {
        let place = self.rest.iter().position(|word| *word == key)?;
        self.rest.get(place + 1).copied()
    }

    /// The word after `key`. Panics if the line has no such word.
    pub(super) fn need(&self, key: &str) -> &'a str {
        self.get(key).unwrap_or_else(|| self.wrong(key))
    }

    /// Whether the line contains a word.
    pub(super) fn has(&self, word: &str) -> bool {
        self.rest.contains(&word)
    }

    /// The number after `key`. `None` if the line has no such word.
    pub(super) fn number(&self, key: &str) -> Option<i64> {
        self.get(key).map(|word| word.parse().unwrap_or_else(|_| self.wrong(key)))
    }

    /// The time of day after `key` in milliseconds. `None` if the line has no such word.
    pub(super) fn clock(&self, key: &str) -> Option<i64> {
        self.get(key).map(|word| clock_ms(word).unwrap_or_else(|| self.wrong(key)))
    }

    /// Takes pairs of a word and a value, and returns the value of the first word that the script
    /// line contains.
    pub(super) fn choose<T: Copy>(&self, choices: &[(&str, T)]) -> Option<T> {
        choices.iter().find(|(word, _)| self.has(word)).map(|(_, choice)| *choice)
    }

    /// Reports a mistake in a script line. Panics, because the script would test something else.
    pub(super) fn wrong(&self, what: &str) -> ! {
        panic!("the script does not say it right ({what}): {}", self.line)
    }
}

/// Parses a time of day. `36:00:30` is half a minute past noon of the second day.
fn clock_ms(text: &str) -> Option<i64> {
    let mut parts = text.split(':').map(|part| part.parse::<i64>().ok());
    let (hours, minutes) = (parts.next()??, parts.next()??);
    let seconds = parts.next().unwrap_or(Some(0))?;
    Some(hours * HOUR_MS + minutes * MINUTE_MS + seconds * SECOND_MS)
}
