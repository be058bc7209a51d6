//! The seller of the food, and the ways to pay. They apply from feature level 3 on.

use super::{CityTerms, STANDARD, Taxes};
use crate::Rule;
use crate::entry::Stamp;
use crate::field;
use crate::money::Money;
use crate::rejection::Rejection;
use serde::{Deserialize, Serialize};

/// Time zones of Portugal, Spain and Italy, where invoices must come from certified software or
/// pass through a system of the state.
const ZONES_WITH_OWN_SYSTEM: [&str; 7] = [
    "Europe/Lisbon",
    "Atlantic/Azores",
    "Atlantic/Madeira",
    "Europe/Madrid",
    "Africa/Ceuta",
    "Atlantic/Canary",
    "Europe/Rome",
];

/// Party that sells the food to the customer, and so owes the tax on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Seller {
    Platform,
    Restaurant,
}

/// Section of the terms about sales.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Selling {
    /// `None` until operators choose. The platform sells then.
    pub seller: Option<Seller>,
    /// Tax class of the commission if restaurants sell. `None` for the highest rate.
    pub commission_class: Option<String>,
    pub refuses_cash: bool,
    /// True if papers may serve as tax invoices. `None` to decide by the city's time zone.
    pub tax_invoices: Option<bool>,
    /// Pay for which no money came in that one run gives one payee. `None` for the default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub uncollected_allowance: Option<Money>,
    /// Highest sum of the open cash orders of a customer without a confirmed contact. `None` for no
    /// limit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unconfirmed_cash_limit: Option<Money>,
}

/// Tax on the commission of an order that its restaurant sells.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommissionTax {
    pub class: String,
    pub millionths: i64,
}

impl CityTerms {
    /// Returns the tax on the commission of a new order. `None` if the platform sells.
    pub fn commission_tax(&self, stamp: &Stamp) -> Option<CommissionTax> {
        (self.selling.at(stamp.at).seller == Some(Seller::Restaurant))
            .then(|| self.service_tax(stamp))
    }

    /// Tax on the platform's services to restaurants.
    pub(crate) fn service_tax(&self, stamp: &Stamp) -> CommissionTax {
        let (selling, taxes) = (self.selling.at(stamp.at), self.taxes.at(stamp.at));
        let named =
            selling.commission_class.as_deref().filter(|it| taxes.classes.contains_key(*it));
        // `standard` is the class of food, which often has a reduced rate.
        let highest = taxes.classes.iter().max_by_key(|(class, rate)| (**rate, *class == STANDARD));
        let highest = highest.filter(|_| stamp.level.has(Rule::GeneralRateOnCommission));
        let class = named.or(highest.map(|(class, _)| class.as_str()));
        CommissionTax { class: class.unwrap_or(STANDARD).to_owned(), millionths: taxes.rate(class) }
    }
}

impl Selling {
    /// Returns whether papers may serve as tax invoices in a city with this time zone.
    pub fn allows_tax_invoices(&self, time_zone: &str) -> bool {
        self.tax_invoices.unwrap_or(!ZONES_WITH_OWN_SYSTEM.contains(&time_zone))
    }

    pub(super) fn check(&self, taxes: &Taxes) -> Result<(), Rejection> {
        field::amount("/uncollected_allowance", self.uncollected_allowance.unwrap_or_default())?;
        field::amount("/unconfirmed_cash_limit", self.unconfirmed_cash_limit.unwrap_or_default())?;
        if self.commission_class.as_ref().is_none_or(|class| taxes.classes.contains_key(class)) {
            return Ok(());
        }
        let classes: Vec<&str> = taxes.classes.keys().map(String::as_str).collect();
        let rule = format!("one of the city's tax classes: {}", classes.join(", "));
        Err(field::invalid("/commission_class", rule))
    }
}
