//! Finds the country of a time zone, for cities whose configuration names no country.

use domain::country::Country;
use std::collections::BTreeMap;
use std::sync::LazyLock;

const TABLE: &str = include_str!("../zones.tab");

pub(crate) const COUNTRY: &str = "must be a country code of ISO 3166, such as ES";

/// Country code of each time zone.
static ZONES: LazyLock<BTreeMap<&str, &str>> = LazyLock::new(|| {
    let lines = TABLE.lines().filter(|line| !line.starts_with('#'));
    lines
        .flat_map(|line| {
            let mut words = line.split(' ');
            let country = words.next().unwrap_or_default();
            words.map(move |zone| (zone, country))
        })
        .collect()
});

/// Country of a time zone. `None` for zones without a country, such as UTC.
pub fn country_of(time_zone: &str) -> Option<&'static str> {
    ZONES.get(time_zone).copied()
}

/// Defaults of a country, for cities whose configuration does not set them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CountryDefaults {
    /// Currency code (ISO 4217).
    pub currency: &'static str,
    /// Language that most people read, as a BCP 47 tag.
    pub language: &'static str,
}

/// Defaults of a country, by its two-letter code (ISO 3166).
pub fn customs_of(country: &str) -> Option<CountryDefaults> {
    Country::of(country).map(|it| CountryDefaults { currency: it.currency, language: it.language })
}

pub(crate) fn is_country(text: &str) -> bool {
    ZONES.values().any(|country| *country == text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn country_is_found_by_the_time_zone() {
        for (zone, country) in [
            ("Europe/Madrid", "ES"),
            ("Atlantic/Canary", "ES"),
            ("Europe/Lisbon", "PT"),
            ("America/Indiana/Knox", "US"),
            ("Asia/Calcutta", "IN"),
            ("Europe/Kyiv", "UA"),
            ("Europe/Kiev", "UA"),
        ] {
            assert_eq!(country_of(zone), Some(country), "{zone}");
        }
        assert_eq!(
            (country_of("UTC"), country_of("Etc/GMT+1"), country_of("")),
            (None, None, None)
        );
        for country in ZONES.values() {
            let customs = customs_of(country);
            let Some(CountryDefaults { currency, language }) = customs else { panic!("{country}") };
            assert!(domain::currency::decimals(currency).is_some(), "{country}: {currency}");
            assert!(crate::checks::is_language(language), "{country}: {language}");
        }
        let germany = CountryDefaults { currency: "EUR", language: "de" };
        assert_eq!((customs_of("DE"), customs_of("#")), (Some(germany), None));
        assert!(is_country("GB") && !is_country("UK") && !is_country("es") && !is_country(""));
    }
}
