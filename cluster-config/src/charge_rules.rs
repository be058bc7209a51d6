//! Units, steps and minimum charges of each payment gateway in each currency. Amounts in fd have as
//! many decimals as ISO 4217 defines (`domain::currency`).

use crate::payments::Gateway;
use domain::currency::decimals;
use domain::money::Money;

/// Currencies for which Stripe uses other decimals than ISO 4217, with the number of decimals.
const STRIPE_DECIMALS: [(&str, u32); 3] = [("ISK", 2), ("UGX", 2), ("MGA", 0)];

/// Currencies in which Stripe cannot charge, including ISO 4217 codes that are only units of
/// account.
const NOT_BY_STRIPE: &str = "BOV BTN CHE CHW CLF COU CUP ERN IQD IRR KPW LYD MXV SDG SSP SYP TMT \
    USN UYI UYW VED";

/// Minimum charges that Stripe documents, in Stripe's unit.
const STRIPE_SMALLEST: [(&str, i64); 31] = [
    ("AED", 200),
    ("ARS", 50),
    ("AUD", 50),
    ("BRL", 50),
    ("CAD", 50),
    ("CHF", 50),
    ("COP", 50),
    ("CZK", 1_500),
    ("DKK", 250),
    ("EUR", 50),
    ("GBP", 30),
    ("HKD", 400),
    ("HUF", 17_500),
    ("IDR", 50),
    ("ILS", 50),
    ("INR", 50),
    ("JPY", 50),
    ("KRW", 50),
    ("MXN", 1_000),
    ("MYR", 200),
    ("NOK", 300),
    ("NZD", 50),
    ("PHP", 50),
    ("PLN", 200),
    ("RON", 200),
    ("RUB", 50),
    ("SEK", 300),
    ("SGD", 50),
    ("THB", 1_000),
    ("USD", 50),
    ("ZAR", 50),
];

/// Rules of a gateway for charges in one currency.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ChargeRules {
    /// Number of decimals of amounts in fd.
    here: u32,
    /// Number of decimals of amounts at the gateway.
    there: u32,
    /// Charges must be multiples of this amount, in the gateway's unit.
    step: i64,
    /// Minimum charge in the gateway's unit.
    smallest: i64,
}

impl Gateway {
    /// Rules of this gateway for a currency. `None` if the gateway does not support it or it does
    /// not exist.
    pub fn charging(self, currency: &str) -> Option<ChargeRules> {
        let here = decimals(currency)?;
        match self {
            // These gateways move no money and accept every amount.
            Self::Embedded | Self::Sandbox | Self::None => {
                Some(ChargeRules { here, there: here, step: 1, smallest: 1 })
            }
            Self::Stripe => stripe(currency, here),
        }
    }
}

fn stripe(currency: &str, here: u32) -> Option<ChargeRules> {
    if NOT_BY_STRIPE.split_whitespace().any(|code| code == currency) {
        return None;
    }
    let other = STRIPE_DECIMALS.iter().find(|(code, _)| *code == currency);
    let there = other.map_or(here, |(_, decimals)| *decimals);
    let step = match (here, there) {
        // The last of three decimals must be 0.
        (_, 3) => 10,
        // Stripe charges whole units only, but expects two decimals.
        (0, 2) => 100,
        _ => 1,
    };
    let smallest = STRIPE_SMALLEST.iter().find(|(code, _)| *code == currency);
    Some(ChargeRules { here, there, step, smallest: smallest.map_or(step, |(_, amount)| *amount) })
}

impl ChargeRules {
    /// Converts an amount to the gateway's unit. It is rounded down to a multiple of the step.
    pub fn there(self, amount: Money) -> i64 {
        let exact = scaled(amount.0, self.here, self.there);
        exact - exact.rem_euclid(self.step)
    }

    /// Converts an amount of the gateway to the unit of fd.
    pub fn here(self, amount: i64) -> Money {
        Money(scaled(amount, self.there, self.here))
    }

    /// Minimum charge in the unit of fd.
    pub fn smallest(self) -> Money {
        let least = self.here(self.smallest);
        if self.there(least) < self.smallest { Money(least.0 + 1) } else { least }
    }
}

/// Converts an amount to another number of decimals. Decimals that do not fit are cut off.
fn scaled(amount: i64, from: u32, to: u32) -> i64 {
    let scaled = i128::from(amount) * 10_i128.pow(to) / 10_i128.pow(from);
    i64::try_from(scaled).unwrap_or(i64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn by_stripe(currency: &str) -> ChargeRules {
        Gateway::Stripe.charging(currency).unwrap()
    }

    #[test]
    fn amounts_are_converted_to_the_unit_of_stripe() {
        let asked = [
            ("EUR", 1_250, 1_250),
            ("JPY", 500, 500),
            // 2,490 kr are sent with two decimals, which are always 0.
            ("ISK", 2_490, 249_000),
            ("UGX", 5, 500),
            // The last of three decimals must be 0.
            ("KWD", 5_120, 5_120),
            ("KWD", 5_124, 5_120),
            ("TND", 9, 0),
            ("MGA", 1_000, 10),
            ("HUF", 104_500, 104_500),
            // Only payouts must be whole units in these two.
            ("HUF", 104_545, 104_545),
            ("TWD", 80_045, 80_045),
        ];
        for (currency, here, there) in asked {
            let charging = by_stripe(currency);
            assert_eq!(charging.there(Money(here)), there, "{here} {currency}");
            let back = charging.here(there).0;
            assert!(back <= here, "{currency}: nobody pays more than the receipt says");
            assert_eq!(charging.there(Money(back)), there, "{currency}");
        }
    }

    #[test]
    fn minimum_charge_of_stripe_is_known_for_each_currency() {
        let least = [("EUR", 50), ("GBP", 30), ("HUF", 17_500), ("JPY", 50), ("ISK", 1)];
        for (currency, amount) in least {
            assert_eq!(by_stripe(currency).smallest(), Money(amount), "{currency}");
        }
        assert_eq!(by_stripe("KWD").smallest(), Money(10));
        assert_eq!(by_stripe("MGA").smallest(), Money(100));
    }

    #[test]
    fn unsupported_currency_has_no_charging_rules() {
        assert_eq!(Gateway::Stripe.charging("KPW"), None);
        assert!(Gateway::Embedded.charging("KPW").is_some());
        for gateway in [Gateway::Embedded, Gateway::Sandbox, Gateway::Stripe] {
            assert_eq!(gateway.charging("EUX"), None);
        }
        let sandbox = Gateway::Sandbox.charging("KWD").unwrap();
        assert_eq!((sandbox.there(Money(5_124)), sandbox.smallest()), (5_124, Money(1)));
    }

    #[test]
    fn every_currency_in_the_stripe_tables_exists() {
        let smallest = STRIPE_SMALLEST.iter().map(|(code, _)| *code);
        let others = STRIPE_DECIMALS.iter().map(|(code, _)| *code);
        for code in smallest.chain(others).chain(NOT_BY_STRIPE.split_whitespace()) {
            assert!(decimals(code).is_some(), "{code}");
        }
    }
}
