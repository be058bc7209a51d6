//! The city: its record, and the rules that operators can change.

pub(crate) mod amounts;
pub(crate) mod certificates;
mod country_terms;
pub(crate) mod day_start;
mod dispatch;
pub(crate) mod disruption;
pub(crate) mod founding;
pub(crate) mod lost_key;
mod map;
pub(crate) mod operate;
pub(crate) mod policy;
pub(crate) mod restore;
pub(crate) mod search_weights;
mod selling;
pub(crate) mod set_terms;
pub(crate) mod terms;
mod time;
pub(crate) mod trim_feed;

pub use amounts::{EURO_MEAL_PRICE, MEAL_PRICE, MealPrice, SetMealPrice};
pub use certificates::{
    AcmeAccount, CertificateFailure, CertificateOrder, Certificates, HostCertificate,
    IssuedCertificate,
};
pub use country_terms::{CountryStart, CountryTerms};
pub use day_start::DayStart;
pub use dispatch::{DispatchTerms, Misfit, TRIP_ORDERS, VehicleLimits};
pub use disruption::{Disruption, Disruptions, EndDisruption};
pub use founding::{FirstTerms, FoundCity};
pub use lost_key::{RecoverContact, ReplaceLostKey};
pub use map::{
    MapCommand, MapPiece, OpenMapUpload, StoredMap, StoredMapContent, UploadedExtract, UploadedMaps,
};
pub use operate::Operate;
pub use policy::Policy;
pub use restore::{LastRestore, RestoreCommand};
pub use search_weights::SearchWeights;
pub use selling::{CommissionTax, Seller, Selling};
pub use set_terms::{SetTerms, TermsSection};
pub use terms::{
    CityTerms, DeliveryFee, Fees, GENERAL, Peak, STANDARD, ScheduledValue, Taxes, Zone, ZoneFound,
};
pub use time::{TimeCommand, TimeHistory, TimeSetback};
pub use trim_feed::TrimFeed;

use crate::ids::{AccountId, CityNumber};
use crate::money::{Currency, Money};
use crate::order::AlertTimes;
use crate::position::Position;
use crate::time::{DAY_MS, MINUTE_MS, SECOND_MS, Timestamp};
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// A city: one Raft group with an area, a currency, a language and a time zone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct City {
    /// The first two bytes of every id created in this city.
    pub number: CityNumber,
    pub name: String,
    /// Currency of every amount.
    pub currency: Currency,
    /// IANA time zone of all calendars.
    pub time_zone: String,
    /// BCP 47 tag of the language used where a translation is missing.
    pub language: String,
    /// Centre of the city, and of the map that tracks courier positions.
    pub centre: Position,
    /// Waiting times, fees and limits.
    pub rules: Rules,
    /// The first operator.
    pub founder: AccountId,
    /// The last restore from a backup. `None` if there was none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub restored: Option<LastRestore>,
    /// Trusted time and setbacks. `None` until the first command about the time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub time: Option<TimeHistory>,
    /// `None` if the city was founded without a country, or below level 5.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub start: Option<CountryStart>,
    /// Secret that the hashes of doors include. They are keys of rows, which are not encrypted, and
    /// anybody could otherwise try every door of the city. `None` below level 6.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub door_secret: Option<crate::sealed::Digest>,
}

/// Derives [`City::door_secret`] from encrypted contacts, each of which has a random nonce.
pub(crate) fn door_secret<'a>(
    contacts: impl IntoIterator<Item = &'a crate::sealed::Sealed>,
) -> crate::sealed::Digest {
    use sha2::{Digest as _, Sha256};
    let mut hash = Sha256::new();
    contacts.into_iter().for_each(|contact| hash.update(&contact.0));
    crate::sealed::Digest(hash.finalize().into())
}

impl City {
    /// Whether the city was restored from a backup and is not open yet.
    pub fn is_closed(&self) -> bool {
        self.restored.is_some_and(|restored| restored.closed)
    }
}

/// Loads the city's zones, fees, taxes and holidays, or the defaults if operators have set none.
///
/// # Errors
/// If the state cannot be read.
pub fn terms_of(city: &impl View, founded: &City) -> Result<Arc<CityTerms>, Unreadable> {
    Ok(city.terms()?.unwrap_or_else(|| Arc::new(CityTerms::founding(founded))))
}

/// The city's waiting times, fees and limits that apply at a moment.
///
/// # Errors
/// If the state cannot be read.
pub fn rules_at(city: &impl View, founded: &City, at: Timestamp) -> Result<Rules, Unreadable> {
    Ok(city.terms()?.map_or_else(|| founded.rules.clone(), |terms| terms.rules.at(at).clone()))
}

/// Waiting times, fees and limits that each city sets for itself. Durations are in milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Rules {
    /// Validity of a quote's price.
    pub quote_ms: i64,
    /// Time that an order waits for its payment.
    pub pay_by_ms: i64,
    /// Time that an order waits for the kitchen's answer.
    pub accept_ms: i64,
    /// Time in which a courier can answer an offer.
    pub offer_ms: i64,
    /// Time after which ready food without a courier causes the order to be cancelled.
    pub no_courier_ms: i64,
    /// Fee added to each order for the platform.
    pub service_fee: Money,
    /// Tax on all prices, in millionths, until operators set tax classes.
    pub tax_millionths: i64,
    /// Time in which a customer can answer a substitution proposal.
    pub substitution_ms: i64,
    /// Time in which a restaurant can answer a claim.
    pub claim_answer_ms: i64,
    /// Highest claim that is refunded without an answer from the restaurant.
    pub claim_limit: Money,
    /// Total from which a delivery needs a PIN. `None` if no order needs one.
    pub pin_from: Option<Money>,
    /// Pay of a courier who arrived at a kitchen for an order that was cancelled.
    pub callout_fee: Money,
    /// Time after an order's end in which the customer can give a tip.
    pub tip_ms: i64,
    /// Commission on dishes before tax, in millionths.
    pub commission_millionths: i64,
    /// Pay of a courier for each delivery.
    pub courier_base: Money,
    /// Pay of a courier for each kilometre from the kitchen to the door.
    pub courier_per_km: Money,
    /// When a kitchen that ignores an order is alerted again.
    pub alerts: AlertTimes,
}

/// The amounts are euros. [`MealPrice`] fits them to other currencies.
impl Default for Rules {
    fn default() -> Self {
        Self {
            quote_ms: 5 * MINUTE_MS,
            pay_by_ms: 10 * MINUTE_MS,
            accept_ms: 5 * MINUTE_MS,
            offer_ms: 30 * SECOND_MS,
            no_courier_ms: 45 * MINUTE_MS,
            service_fee: Money(99),
            tax_millionths: 100_000,
            substitution_ms: 5 * MINUTE_MS,
            claim_answer_ms: DAY_MS,
            claim_limit: Money(2_000),
            pin_from: None,
            callout_fee: Money(300),
            tip_ms: DAY_MS,
            commission_millionths: 200_000,
            courier_base: Money(300),
            courier_per_km: Money(60),
            alerts: AlertTimes::default(),
        }
    }
}
