//! The usual VAT rates of some countries, which a new city gets as a suggestion.

use crate::terms::Taxes;
use domain::city::{GENERAL, STANDARD};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Day on which [`RATES`] applied.
const AS_OF: &str = "2026-01-01";
/// Country, rate for delivered meals and general rate, in thousandths.
const RATES: [(&str, i64, i64); 18] = [
    ("AT", 100, 200),
    ("AU", 100, 100),
    ("BE", 60, 210),
    ("CH", 26, 81),
    ("CZ", 120, 210),
    ("DE", 70, 190),
    ("DK", 250, 250),
    ("ES", 100, 210),
    ("FI", 135, 255),
    ("FR", 100, 200),
    ("GB", 200, 200),
    ("IT", 100, 220),
    ("LU", 30, 170),
    ("NL", 90, 210),
    ("NO", 150, 250),
    ("NZ", 150, 150),
    ("PL", 80, 230),
    ("PT", 130, 230),
];
/// Time zones of regions whose rates are not those of their country.
const OWN_RATES: [&str; 5] =
    ["Africa/Ceuta", "Atlantic/Azores", "Atlantic/Canary", "Atlantic/Madeira", "Europe/Busingen"];

/// Usual VAT rates of the city's country. Check them, since laws change.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct UsualTaxes {
    /// Country code of ISO 3166.
    #[schema(example = "DE")]
    pub country: String,
    /// Day on which these rates applied.
    #[schema(format = Date, example = "2026-01-01")]
    pub as_of: String,
    /// Body for `PUT /v1/admin/taxes`: `standard` for food, `general` for everything else.
    pub taxes: Taxes,
}

impl UsualTaxes {
    /// Looks up the rate for food, in millionths. `None` if it is unknown.
    pub fn on_food(country: &str, time_zone: &str) -> Option<i64> {
        Self::of(country, time_zone).map(|usual| usual.taxes.classes[STANDARD])
    }

    /// Looks the rates up. `None` if those of this country or region are unknown.
    pub fn of(country: &str, time_zone: &str) -> Option<Self> {
        let row = RATES.iter().find(|row| row.0 == country);
        let (_, food, general) = row.filter(|_| !OWN_RATES.contains(&time_zone))?;
        let classes = [(STANDARD.to_owned(), food * 1_000), (GENERAL.to_owned(), general * 1_000)];
        let (classes, fees_class) = (classes.into(), GENERAL.to_owned());
        let taxes = Taxes { included: true, classes, fees_class, effective_from: None };
        Some(Self { country: country.to_owned(), as_of: AS_OF.to_owned(), taxes })
    }
}
