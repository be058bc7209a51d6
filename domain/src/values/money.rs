//! Amounts as integers in the minor unit of the city's currency. Never floating point.

use serde::{Deserialize, Serialize};
use std::fmt;

/// An amount in minor units, such as cents. The city has one currency, so amounts do not repeat it.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[serde(transparent)]
pub struct Money(pub i64);

impl Money {
    pub const ZERO: Self = Self(0);

    pub fn is_zero(&self) -> bool {
        *self == Self::ZERO
    }

    /// Adds an amount. `None` on overflow.
    pub fn checked_add(self, other: Self) -> Option<Self> {
        self.0.checked_add(other.0).map(Self)
    }

    /// Subtracts an amount. `None` on overflow.
    pub fn checked_sub(self, other: Self) -> Option<Self> {
        self.0.checked_sub(other.0).map(Self)
    }

    /// Multiplies the amount. `None` on overflow.
    pub fn checked_mul(self, count: i64) -> Option<Self> {
        self.0.checked_mul(count).map(Self)
    }

    /// A share of the amount in millionths, rounded half away from zero. `None` on overflow.
    pub fn part(self, millionths: i64) -> Option<Self> {
        let exact = i128::from(self.0).checked_mul(i128::from(millionths))?;
        let half = if exact < 0 { -500_000 } else { 500_000 };
        i64::try_from((exact + half) / 1_000_000).ok().map(Self)
    }

    /// Text of the amount in major units with decimals: 4109 cents are `41.09`.
    pub fn in_units(self, currency: &str) -> String {
        let decimals = decimals(currency);
        let digits = format!("{:0width$}", self.0.unsigned_abs(), width = decimals + 1);
        let (whole, part) = digits.split_at(digits.len() - decimals);
        let sign = if self.0 < 0 { "-" } else { "" };
        let point = if part.is_empty() { "" } else { "." };
        format!("{sign}{whole}{point}{part}")
    }
}

/// Number of decimals of a currency: 2 for EUR, 0 for JPY. 2 for an unknown currency.
pub fn decimals(currency: &str) -> usize {
    crate::currency::decimals(currency).map_or(2, |decimals| decimals as usize)
}

impl std::iter::Sum for Money {
    fn sum<I: Iterator<Item = Self>>(amounts: I) -> Self {
        Self(amounts.map(|amount| amount.0).sum())
    }
}

impl fmt::Display for Money {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

/// An ISO 4217 code of three capital letters.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Currency([u8; 3]);

impl Currency {
    pub fn as_str(&self) -> &str {
        std::str::from_utf8(&self.0).unwrap_or("???")
    }
}

impl fmt::Debug for Currency {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a currency is three capital letters, as in EUR")]
pub struct CurrencyError;

impl TryFrom<String> for Currency {
    type Error = CurrencyError;

    fn try_from(text: String) -> Result<Self, CurrencyError> {
        let letters: [u8; 3] = text.as_bytes().try_into().map_err(|_| CurrencyError)?;
        if letters.iter().all(u8::is_ascii_uppercase) {
            Ok(Self(letters))
        } else {
            Err(CurrencyError)
        }
    }
}

impl From<Currency> for String {
    fn from(currency: Currency) -> Self {
        currency.as_str().to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fraction_of_an_amount_is_rounded_half_up() {
        assert_eq!(Money(1250).part(60_000), Some(Money(75)));
        assert_eq!(Money(25).part(100_000), Some(Money(3)), "2.5 is 3");
        assert_eq!(Money(24).part(100_000), Some(Money(2)));
        assert_eq!(Money(-25).part(100_000), Some(Money(-3)));
        assert_eq!(Money(i64::MAX).part(2_000_000), None);
    }

    #[test]
    fn amounts_are_formatted_with_the_decimals_of_their_currency() {
        let units = |amount, currency| Money(amount).in_units(currency);
        assert_eq!(units(4_109, "EUR"), "41.09");
        assert_eq!([units(5, "EUR"), units(-5, "EUR"), units(0, "EUR")], ["0.05", "-0.05", "0.00"]);
        assert_eq!([units(1_200, "JPY"), units(0, "JPY")], ["1200", "0"]);
        assert_eq!(units(12_345, "KWD"), "12.345");
        assert_eq!(units(i64::MIN, "USD"), "-92233720368547758.08");
    }

    #[test]
    fn currency_codes_need_three_capital_letters() {
        assert!(Currency::try_from("EUR".to_owned()).is_ok());
        assert!(Currency::try_from("eur".to_owned()).is_err());
        assert!(Currency::try_from("EURO".to_owned()).is_err());
    }
}
