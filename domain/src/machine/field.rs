//! Checks of single fields. Each rejection names the field by its JSON pointer in the request body.

use crate::calendar::WeeklyHours;
use crate::limits::{AMOUNT, RANGES_PER_DAY, SEALED_BYTES, SEALED_REASON_BYTES, TEXT_LETTERS};
use crate::money::Money;
use crate::position::Position;
use crate::rejection::Rejection;
use crate::sealed::{SEALED_REASON, Sealed};
use crate::{Level, Rule};
use std::ops::RangeInclusive;

/// Rejects a field with the rule that it breaks.
pub(crate) fn invalid(field: impl Into<String>, rule: impl Into<String>) -> Rejection {
    Rejection::FieldInvalid { field: field.into(), rule: rule.into() }
}

/// Checks the number of characters of a text.
pub(crate) fn letters(
    field: &str,
    text: &str,
    range: RangeInclusive<usize>,
) -> Result<(), Rejection> {
    // A text has at most as many characters as bytes, so most texts need no counting.
    let few = text.len() <= *range.end() && text.len() >= 4 * *range.start();
    if few || range.contains(&text.chars().count()) {
        return Ok(());
    }
    Err(invalid(field, format!("from {} to {} letters", range.start(), range.end())))
}

/// Checks the length of a reason about a person. Nodes count its letters before they encrypt it.
pub(crate) fn reason(level: Level, text: &str, at_least: usize) -> Result<(), Rejection> {
    let is_sealed = level.has(Rule::SealedReasons) && text.starts_with(SEALED_REASON);
    if is_sealed && text.len() <= SEALED_REASON_BYTES {
        return Ok(());
    }
    letters("/reason", text, at_least..=TEXT_LETTERS)
}

/// Checks a reason like [`reason`], for the commands whose reason is encrypted from level 6 on.
pub(crate) fn newer_reason(level: Level, text: &str, at_least: usize) -> Result<(), Rejection> {
    reason(if level.has(Rule::FullErasure) { level } else { Level::ONE }, text, at_least)
}

/// Checks that a price, fee or tip is neither negative nor too high.
pub(crate) fn amount(field: &str, money: Money) -> Result<(), Rejection> {
    if (0..=AMOUNT).contains(&money.0) {
        return Ok(());
    }
    Err(invalid(field, format!("an amount from 0 to {AMOUNT}")))
}

/// Checks that a number lies in a range.
pub(crate) fn number(field: &str, value: i64, range: RangeInclusive<i64>) -> Result<(), Rejection> {
    if range.contains(&value) {
        return Ok(());
    }
    Err(invalid(field, format!("a number from {} to {}", range.start(), range.end())))
}

/// Checks the number of items in a list.
pub(crate) fn length(
    field: &str,
    length: usize,
    range: RangeInclusive<usize>,
) -> Result<(), Rejection> {
    if range.contains(&length) {
        return Ok(());
    }
    Err(invalid(field, format!("from {} to {} of them", range.start(), range.end())))
}

/// Checks the size of an encrypted value.
pub(crate) fn sealed(field: &str, value: &Sealed) -> Result<(), Rejection> {
    if value.0.len() <= SEALED_BYTES {
        return Ok(());
    }
    Err(invalid(field, format!("at most {SEALED_BYTES} bytes, closed")))
}

/// Checks weekly hours: the number of ranges for each day, and that each lies within the day.
pub(crate) fn week(field: &str, hours: &WeeklyHours) -> Result<(), Rejection> {
    for (day, ranges) in hours.0.iter().enumerate() {
        length(&format!("{field}/{day}"), ranges.len(), 0..=RANGES_PER_DAY)?;
        for (place, range) in ranges.iter().enumerate() {
            number(&format!("{field}/{day}/{place}/from"), range.from.into(), 0..=1439)?;
            number(&format!("{field}/{day}/{place}/to"), range.to.into(), 0..=1440)?;
        }
    }
    Ok(())
}

/// Checks that a position lies on Earth.
pub(crate) fn position(field: &str, place: Position) -> Result<(), Rejection> {
    number(&format!("{field}/lat"), place.lat_e7.into(), -900_000_000..=900_000_000)?;
    number(&format!("{field}/lng"), place.lng_e7.into(), -1_800_000_000..=1_800_000_000)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_length_counts_characters_not_bytes() {
        assert!(letters("/name", "ééé", 1..=3).is_ok());
        assert!(letters("/name", "éééé", 1..=3).is_err());
        assert!(letters("/name", "", 1..=3).is_err());
        assert!(letters("/name", "a", 1..=3).is_ok());
        assert!(letters("/note", "", 0..=3).is_ok());
    }
}
