//! Breaking changes since the last release, and exceptions. `released/breaks.toml` allows single
//! changes, each with a reason. `released/accepted.toml` lists values that the release accepted in
//! requests, but its API document does not name.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use anyhow::{Context, Result, bail};
use serde_json::Value;

/// A change that breaks programs written for the last release.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Break {
    pub(crate) place: String,
    pub(crate) what: String,
    pub(crate) advice: String,
}

impl Break {
    pub(crate) fn new(
        place: impl Into<String>,
        what: impl Into<String>,
        advice: impl Into<String>,
    ) -> Self {
        Self { place: place.into(), what: what.into(), advice: advice.into() }
    }

    /// Key by which `released/breaks.toml` names this breaking change.
    pub(crate) fn key(&self) -> String {
        format!("{}: {}", self.place, self.what)
    }
}

impl fmt::Display for Break {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} ({})", self.key(), self.advice)
    }
}

/// Reads lines `"key" = value`. A value is a text or a list of texts, which TOML and JSON write in
/// the same way. `#` begins a comment.
fn lines(file: &str, text: &str) -> Result<Vec<(String, Value)>> {
    let mut lines = Vec::new();
    for (number, line) in text.lines().enumerate().map(|(at, line)| (at + 1, line.trim())) {
        if line.is_empty() || line.starts_with('#') {
            continue;
        }
        let place = || format!("{file}:{number}: expected `\"...\" = value` on one line");
        let mut key = serde_json::Deserializer::from_str(line).into_iter::<String>();
        let name = key.next().with_context(place)?.with_context(place)?;
        let rest = line[key.byte_offset()..].trim_start().strip_prefix('=').with_context(place)?;
        lines.push((name, serde_json::from_str(rest).with_context(place)?));
    }
    Ok(lines)
}

/// Breaking changes that are allowed, with their reasons.
#[derive(Debug)]
pub(crate) struct AllowedBreaks(Vec<(String, String)>);

pub(crate) const ALLOWED: &str = "released/breaks.toml";

impl AllowedBreaks {
    pub(crate) fn parse(text: &str) -> Result<Self> {
        let reason = |(key, reason): (String, Value)| match reason.as_str() {
            Some(reason) if reason.trim().len() > 8 => Ok((key, reason.to_owned())),
            _ => bail!("{ALLOWED}: `{key}` needs a sentence that says why"),
        };
        let allowed = lines(ALLOWED, text)?.into_iter().map(reason);
        Ok(Self(allowed.collect::<Result<_>>()?))
    }

    /// Assigns breaking changes to the lines in `released/breaks.toml` that allow them. The others
    /// are returned separately.
    pub(crate) fn sort(&self, found: Vec<Break>) -> SortedBreaks {
        let mut lines: Vec<_> = self.0.iter().map(|line| (line.clone(), Vec::new())).collect();
        let mut open = Vec::new();
        for one in found {
            let key = one.key();
            match lines.iter_mut().find(|((pattern, _), _)| matches(pattern, &key)) {
                Some((_, allowed)) => allowed.push(one),
                None => open.push(one),
            }
        }
        SortedBreaks { open, lines }
    }
}

#[derive(Debug)]
pub(crate) struct SortedBreaks {
    pub(crate) open: Vec<Break>,
    /// Key and reason of each line in `released/breaks.toml`, and the breaking changes that it
    /// allows.
    pub(crate) lines: Vec<((String, String), Vec<Break>)>,
}

/// Whether a text matches a pattern, in which `*` stands for any text.
fn matches(pattern: &str, text: &str) -> bool {
    let Some((head, rest)) = pattern.split_once('*') else { return pattern == text };
    let Some(text) = text.strip_prefix(head) else { return false };
    let ends = text.char_indices().map(|(at, _)| at).chain([text.len()]);
    ends.into_iter().any(|at| matches(rest, &text[at..]))
}

/// Values that the release accepted for fields that its document describes as free text. No other
/// values were ever accepted.
#[derive(Debug, Default)]
pub(crate) struct AcceptedValues(BTreeMap<String, BTreeSet<String>>);

pub(crate) const ACCEPTED: &str = "released/accepted.toml";

impl AcceptedValues {
    pub(crate) fn parse(text: &str) -> Result<Self> {
        let values = |(place, values): (String, Value)| {
            let values = values.as_array().with_context(|| format!("{ACCEPTED}: {place}: a list"));
            // Values are written as JSON, like in a schema.
            Ok((place, values?.iter().map(Value::to_string).collect()))
        };
        let accepted = lines(ACCEPTED, text)?.into_iter().map(values);
        Ok(Self(accepted.collect::<Result<_>>()?))
    }

    /// Whether `values` contains every value that the release accepted for the field or flag
    /// `place`.
    pub(crate) fn are_all(&self, place: &str, values: &BTreeSet<String>) -> bool {
        self.0.get(place).is_some_and(|accepted| accepted.is_subset(values))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn exception_in_breaks_toml_allows_only_the_breaking_change_that_it_names() {
        let text = "# why\n\"GET /a: is gone\" = \"it told everybody's phone number\"\n\
                    \"request *: takes only date\" = \"others were refused before\"\n\
                    \"GET /old: is gone\" = \"nobody has asked it since\"\n";
        let found = ["GET /a: is gone", "request A.b: takes only date", "GET /c: is gone"];
        let found = found.map(|key| {
            let (place, what) = key.split_once(": ").expect("place and what");
            Break::new(place, what, "")
        });
        let sorted = AllowedBreaks::parse(text).expect("good lines").sort(found.to_vec());
        assert_eq!(sorted.open, found[2..]);
        let used: Vec<usize> = sorted.lines.iter().map(|(_, allowed)| allowed.len()).collect();
        assert_eq!(used, [1, 1, 0]);
    }

    #[test]
    fn allowed_breaking_change_needs_a_reason() {
        for line in ["\"GET /a: is gone\" = \"\"", "\"GET /a: is gone\"", "GET = \"a reason\""] {
            assert!(AllowedBreaks::parse(line).is_err(), "{line}");
        }
    }
}
