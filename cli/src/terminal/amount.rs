//! Amounts in the arguments of commands, such as `12.00` for 12 euros.
//!
//! The first release read amounts as cents, so that `--amount 12` refunded 0.12. A number without
//! decimals is therefore rejected with an explanation, because an old script may mean cents. Zero
//! and currencies without decimals have only one meaning and are accepted.

use crate::exit::WrongLine;
use domain::money::{Money, decimals};

/// An amount before its currency is known.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TypedAmount {
    is_negative: bool,
    whole: String,
    part: Option<String>,
}

impl TypedAmount {
    /// Converts the amount to minor units of the currency.
    ///
    /// # Errors
    /// If the amount does not have exactly the decimals of the currency. The error says what to
    /// type.
    pub(crate) fn minor(&self, currency: &str) -> Result<i64, WrongLine> {
        let Self { is_negative, whole, part } = self;
        let (decimals, sign) = (decimals(currency), if *is_negative { "-" } else { "" });
        let typed = part.as_deref().unwrap_or_default();
        let is_nothing = whole.bytes().chain(typed.bytes()).all(|digit| digit == b'0');
        if is_nothing {
            return Ok(0);
        }
        let digits = format!("{sign}{whole}{typed}");
        let number: i64 =
            digits.parse().map_err(|_| WrongLine("the amount is too large".to_owned()))?;
        if typed.len() == decimals {
            return Ok(number);
        }
        Err(WrongLine(match part {
            None => format!(
                "{digits} is ambiguous: earlier releases read it as {} {currency}. Enter \
                 {digits}.{} for {digits} {currency}. Nothing was changed",
                Money(number).in_units(currency),
                "0".repeat(decimals),
            ),
            Some(_) if decimals == 0 => {
                format!("amounts in {currency} have no decimals: enter {sign}{whole}")
            }
            Some(_) => format!(
                "{sign}{whole}.{typed}: amounts in {currency} have {decimals} decimals, such as {}",
                Money(12 * 10_i64.pow(decimals as u32)).in_units(currency),
            ),
        }))
    }
}

/// Parses an amount, which can be negative.
///
/// # Errors
/// If the text is not an amount.
pub(crate) fn any(text: &str) -> Result<TypedAmount, String> {
    let (is_negative, digits) = match text.strip_prefix('-') {
        Some(digits) => (true, digits),
        None => (false, text),
    };
    let (whole, part) = match digits.split_once(['.', ',']) {
        Some((whole, part)) => (whole, Some(part)),
        None => (digits, None),
    };
    let are_digits = |text: &str| !text.is_empty() && text.bytes().all(|b| b.is_ascii_digit());
    if !are_digits(whole) || !part.is_none_or(are_digits) {
        return Err("enter an amount such as 12.50".to_owned());
    }
    Ok(TypedAmount { is_negative, whole: whole.to_owned(), part: part.map(str::to_owned) })
}

/// Parses an amount of 0 or more.
///
/// # Errors
/// If the text is not an amount, or is negative.
pub(crate) fn not_negative(text: &str) -> Result<TypedAmount, String> {
    match any(text)? {
        TypedAmount { is_negative: true, .. } => Err("the amount cannot be negative".to_owned()),
        typed => Ok(typed),
    }
}

/// Parses an amount above 0.
///
/// # Errors
/// If the text is not an amount, or is not above 0.
pub(crate) fn positive(text: &str) -> Result<TypedAmount, String> {
    let typed = not_negative(text)?;
    match typed.minor("EUR") {
        Ok(0) => Err("the amount must be more than 0".to_owned()),
        Ok(_) | Err(_) => Ok(typed),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn minor(text: &str, currency: &str) -> Result<i64, String> {
        any(text).unwrap().minor(currency).map_err(|error| error.0)
    }

    #[test]
    fn amount_with_decimals_converts_to_minor_units() {
        for (text, currency, expected) in [
            ("12.00", "EUR", 1_200),
            ("12,50", "EUR", 1_250),
            ("0.12", "EUR", 12),
            ("-41.09", "EUR", -4_109),
            ("1200", "JPY", 1_200),
            ("1.250", "KWD", 1_250),
            ("0", "EUR", 0),
        ] {
            assert_eq!(minor(text, currency), Ok(expected), "{text} {currency}");
        }
    }

    #[test]
    fn amount_with_wrong_decimals_is_rejected() {
        let said = minor("12", "EUR").unwrap_err();
        assert!(said.contains("read it as 0.12 EUR"), "{said}");
        assert!(said.contains("Enter 12.00 for 12 EUR"), "{said}");
        for (text, currency) in
            [("500", "EUR"), ("-5", "USD"), ("1.5", "EUR"), ("1.250", "EUR"), ("12.00", "JPY")]
        {
            assert!(minor(text, currency).is_err(), "{text} {currency}");
        }
        assert!(minor("99999999999999999999.00", "EUR").is_err());
    }

    #[test]
    fn invalid_amount_text_is_rejected() {
        for wrong in ["", "-", ".", "1.", ".5", "1.2.3", "1e3", "12 EUR", "1,234.50", "+1", "١"] {
            assert!(any(wrong).is_err(), "{wrong}");
        }
        assert!(positive("0").is_err() && positive("0.00").is_err() && positive("-1.00").is_err());
        assert!(not_negative("0").is_ok() && not_negative("-1.00").is_err());
        assert!(positive("5.00").is_ok() && positive("500").is_ok());
    }
}
