//! Filters and sort orders for lists of restaurants and for searches.

use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::names::{nearest, unknown};
use crate::http::request::params;
use api::choices;
use api::codes::Code;
use api::wire::Time;
use domain::money::Money;
use domain::order::Fulfilment;
use node_derived::lists::door::{Occasion, Sorting};
use node_process::clock;
use search::Filters;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use utoipa::IntoParams;

/// Sort orders and their names in the API.
const SORTINGS: [(&str, Sorting); 5] = [
    ("distance", Sorting::Distance),
    ("rating", Sorting::Rating),
    ("delivery_fee", Sorting::DeliveryFee),
    ("minutes", Sorting::Minutes),
    ("minimum", Sorting::Minimum),
];
/// Most values of one query parameter. Further ones are ignored.
const VALUES: usize = 20;

/// Query parameters that filter and sort lists of restaurants and search results.
#[derive(Debug, Default, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub(crate) struct FilterQuery {
    /// Only restaurants with one of these cuisines, such as thai,pizza
    cuisine: Option<String>,
    /// Only restaurants with a dish that fits all of these diets, such as vegan,gluten_free
    diet: Option<String>,
    /// Only restaurants with a dish that contains none of these allergens, such as nuts,milk.
    /// Dishes without allergen information do not count
    without: Option<String>,
    /// Only restaurants with a dish up to this price, in minor units (cents)
    max_price: Option<i64>,
    /// Delivery or pickup; delivery if absent
    #[param(value_type = Option<choices::Fulfilment>)]
    fulfilment: Option<Fulfilment>,
    /// Time for which opening state, prices and fees are shown; now if absent
    #[param(value_type = Option<String>)]
    at: Option<Time>,
    /// Only restaurants that take orders at that time
    open_now: Option<bool>,
    /// Maximum delivery fee, in minor units (cents)
    max_fee: Option<i64>,
    /// Maximum time until an order is delivered or ready for pickup, in minutes
    max_minutes: Option<i64>,
    /// Only these price levels, such as 1,2; from 1 (cheap) to 4 (expensive)
    price_level: Option<String>,
    /// Minimum average rating, in stars
    #[param(minimum = 1, maximum = 5)]
    min_rating: Option<f64>,
    /// Only restaurants with an offer: a public coupon that is valid at that time
    offers: Option<bool>,
    /// Only real restaurants (false), or only those with an invented menu (true); both if absent
    sample: Option<bool>,
    /// Sort order: distance, rating, delivery_fee, minutes or minimum. If absent, lists are sorted
    /// by distance, and searches by relevance
    sort: Option<String>,
}

impl FilterQuery {
    /// Returns the customer's coordinates, the requested time, and the choice of delivery or
    /// pickup, for which restaurants are listed.
    pub(crate) fn question(&self, lat: f64, lng: f64) -> ApiResult<Occasion> {
        let (place, now) = (params::place(lat, lng)?, clock::now());
        let at = self.at.map_or(now, |at| at.0);
        Ok(Occasion { place, fulfilment: self.fulfilment.unwrap_or_default(), now, at })
    }

    /// Whether the request chooses between delivery and pickup.
    pub(super) fn has_fulfilment(&self) -> bool {
        self.fulfilment.is_some()
    }

    /// Returns the sort order, if one was sent, and whether an unknown one was ignored.
    pub(super) fn sorting(&self) -> ApiResult<(Option<Sorting>, bool)> {
        let Some(word) = self.sort.as_deref() else { return Ok((None, false)) };
        let known = SORTINGS.iter().find(|(name, _)| *name == word);
        let names = SORTINGS.map(|(name, _)| name);
        match known {
            Some((_, sorting)) => Ok((Some(*sorting), false)),
            None if nearest(word, names).is_some() => Err(unknown("sort", word, names)),
            None => Ok((None, true)),
        }
    }

    /// Converts the filters to the types of the search.
    pub(super) fn filters(&self) -> ApiResult<Filters> {
        let cuisines = self.cuisine.iter().flat_map(|all| all.split(',').take(VALUES));
        let cuisines = cuisines.map(|one| one.trim().to_lowercase()).filter(|one| !one.is_empty());
        Ok(Filters {
            diets: listed("diet", self.diet.as_deref())?.into_iter().collect(),
            without: listed("without", self.without.as_deref())?.into_iter().collect(),
            highest_price: self.max_price.map(Money),
            open: self.open_now == Some(true),
            cuisines: cuisines.collect(),
            highest_fee: self.max_fee.map(Money),
            longest_minutes: self.max_minutes,
            price_levels: self.price_levels()?,
            least_stars: self.min_rating,
            offers: self.offers == Some(true),
            sample: self.sample,
        })
    }

    fn price_levels(&self) -> ApiResult<Vec<u8>> {
        let levels = self.price_level.iter().flat_map(|all| all.split(',').take(VALUES));
        let level = |text: &str| -> ApiResult<u8> {
            match text.trim().parse::<u8>() {
                Ok(level @ 1..=4) => Ok(level),
                Ok(_) | Err(_) => Err(ApiError::field(
                    Code::ParamInvalid,
                    "price_level",
                    "is from 1 to 4, as in 1,2",
                )),
            }
        };
        levels.map(level).collect()
    }
}

/// Parses a list of values, separated by commas.
pub(super) fn listed<T: DeserializeOwned>(name: &str, text: Option<&str>) -> ApiResult<Vec<T>> {
    let words = text.iter().flat_map(|text| text.split(',').take(VALUES));
    let one = |word: &str| serde_json::from_value(word.trim().into());
    let all = words.map(one).collect::<Result<Vec<T>, serde_json::Error>>();
    all.map_err(|error| ApiError::field(Code::ParamInvalid, name, error.to_string()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use search::{Allergens, Diets};

    fn wishes(query: &str) -> FilterQuery {
        params::query(&format!("/restaurants?{query}").parse().unwrap()).unwrap()
    }

    #[test]
    fn filters_and_sort_order_are_parsed_from_the_query() {
        let all = "cuisine=Thai,%20pizza,&diet=vegan,halal&without=nuts&price_level=1,%202&\
            open_now=true&max_price=900&min_rating=4.5&offers=true";
        let filters = wishes(all).filters().unwrap();
        assert_eq!(filters.cuisines, ["thai", "pizza"]);
        assert_eq!(filters.price_levels, [1, 2]);
        assert!(filters.offers);
        assert!(filters.open && !filters.diets.is_empty() && !filters.without.is_empty());
        assert_eq!((filters.highest_price, filters.least_stars), (Some(Money(900)), Some(4.5)));
        let none = wishes("lat=1").filters().unwrap();
        assert_eq!((none.diets, none.without), (Diets::default(), Allergens::default()));
        assert_eq!(none, Filters::default());
        for wrong in ["diet=tasty", "without=cars", "price_level=5", "price_level=x"] {
            assert!(wishes(wrong).filters().is_err(), "{wrong}");
        }
        assert_eq!(wishes("sort=minutes").sorting().unwrap(), (Some(Sorting::Minutes), false));
        assert_eq!(wishes("sort=price").sorting().unwrap(), (None, true));
        assert!(wishes("sort=ratings").sorting().is_err());
    }
}
