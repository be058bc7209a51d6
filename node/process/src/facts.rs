//! Facts about the city that all parts of a node read.

use domain::ids::CityNumber;
use domain::money::Money;

/// Facts about the city that never change while the node runs.
#[derive(Clone, Debug)]
pub struct CityFacts {
    /// Number of the city. The first two bytes of all its ids contain it.
    pub city_number: CityNumber,
    /// Short name of the city.
    pub slug: String,
    /// Currency of all amounts.
    pub currency: String,
    /// IANA time zone of opening hours and dates.
    pub time_zone: String,
    /// Language of menus and messages for people whose own language is not available.
    pub language: String,
    /// Parts of this node that must not be used in production, such as a simulated payment gateway.
    /// `/ready` lists them.
    pub test_only: Vec<String>,
    /// Area that the city serves. `None` if the configuration names no file.
    pub boundary: Option<cluster_config::Boundary>,
}

impl CityFacts {
    /// Converts an amount of money to the form in which the API returns it.
    pub fn money(&self, amount: Money) -> api::wire::Money {
        api::wire::Money::of(amount, &self.currency)
    }
}
