//! The usual VAT rates of some countries, which a new city gets as a suggestion.

use crate::terms::Taxes;
use domain::city::{GENERAL, STANDARD};
use domain::country::{Country, RATES_AS_OF};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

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
        let (food, general) = Country::of(country)?.rates_in(time_zone)?;
        let classes = [(STANDARD.to_owned(), food), (GENERAL.to_owned(), general)];
        let (classes, fees_class) = (classes.into(), GENERAL.to_owned());
        let taxes = Taxes { included: true, classes, fees_class, effective_from: None };
        Some(Self { country: country.to_owned(), as_of: RATES_AS_OF.to_owned(), taxes })
    }
}
