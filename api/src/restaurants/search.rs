//! Search for restaurants and dishes.

use crate::choices;
use crate::images::Picture;
use crate::restaurants::RestaurantSummary;
use crate::wire::Money;
use domain::ids::{DishId, RestaurantId};
use domain::menu::Allergen;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use utoipa::ToSchema;

/// Answer to `GET /v1/search`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SearchAnswer {
    /// Restaurants whose name, cuisine or area matches, open ones first.
    pub restaurants: Vec<RestaurantSummary>,
    /// Matching dishes: the best one of each restaurant.
    pub dishes: Vec<DishFound>,
    /// Dishes that do not match but are related, such as other salads after the only Caesar salad.
    /// Empty unless just one or two dishes match.
    #[serde(default)]
    pub similar_dishes: Vec<DishFound>,
    /// Match level: 1 all words match, 2 all words match after typos were corrected, 3 some words
    /// were ignored, 4 only the cuisine matches.
    pub rung: u8,
    /// Words of the search text that were ignored.
    #[schema(example = json!(["dsh_0004hnq5w1k60vy4q8d3j2m7zc"]))]
    pub left_out: Vec<String>,
    /// Whether there were too many matches to compare all of them.
    pub truncated: bool,
    /// Whether changes up to the log index in `after` may be missing.
    pub stale: bool,
    /// Cursor for the next page. Absent on the last page, after 1,000 results, and with `offset`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "AAABk3nK4gA")]
    pub next_cursor: Option<String>,
    /// Whether one of the sections has more results.
    #[serde(default)]
    pub has_more: bool,
    /// Suggested search text, if another spelling has many more results.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "ramen")]
    pub did_you_mean: Option<String>,
    /// Interpretation of the search text, if it contains filters such as a diet or a price.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "burger, vegan, up to 10.00 EUR")]
    pub understood: Option<String>,
    /// The cuisine that matches, if only a cuisine matched (`rung` is 4).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "japanese")]
    pub cuisine: Option<String>,
    /// Restaurants that match but do not deliver to the position now; listed only if nothing else
    /// matches. Their fields describe pickup, not delivery.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub elsewhere: Vec<RestaurantSummary>,
    /// Allergens that the search text excludes, such as `milk` for "pizza without milk".
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    #[schema(value_type = Vec<choices::Allergen>, example = json!(["milk"]))]
    pub without: BTreeSet<Allergen>,
}

/// A dish that matches a search.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DishFound {
    #[schema(value_type = String)]
    pub dish_id: DishId,
    #[schema(example = "Ramen")]
    pub title: String,
    /// Current price without options.
    pub price: Money,
    /// Whether the dish can be ordered now.
    #[serde(default)]
    pub available_now: bool,
    /// Availability of the dish.
    #[serde(default)]
    pub stock: crate::stock::Stock,
    pub restaurant: RestaurantSummary,
    /// Number of other matching dishes of the same restaurant.
    pub more: u32,
    /// Description of the dish.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Pork broth, noodles, an egg")]
    pub description: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub picture: Option<Picture>,
}

/// Answer to `GET /v1/cuisines`: the number of restaurants for each cuisine and price level, and
/// with an offer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Cuisines {
    /// Cuisines, most common first.
    pub cuisines: Vec<CuisineCount>,
    /// Number of restaurants in each of the four price levels, cheapest first. All are 0 if the
    /// city has too few restaurants to compare.
    #[schema(example = json!([12, 31, 20, 4]))]
    pub price_levels: Vec<u32>,
    /// Number of restaurants with an offer.
    #[serde(default)]
    #[schema(example = 7)]
    pub offers: u32,
}

/// A cuisine, and the number of restaurants that offer it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CuisineCount {
    #[schema(example = "japanese")]
    pub cuisine: String,
    pub restaurants: u32,
}

/// Answer to `GET /v1/autocomplete`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Suggestions {
    #[schema(example = json!(["ramen"]))]
    pub suggestions: Vec<String>,
}

/// Answer to `GET /v1/admin/search`: the search index of the node that answers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SearchStats {
    /// Number of restaurants in the index.
    pub restaurants: u64,
    /// Number of restaurants that customers should find. A lower number in `restaurants` means that
    /// the index is incomplete.
    pub expected: u64,
    /// Number of dishes in the index.
    pub dishes: u64,
    /// Number of index segments that each search reads.
    pub segments: u64,
    /// Number of words whose lists of dishes and restaurants are decoded in memory.
    pub kept: u64,
    /// Size of these lists, in bytes.
    pub kept_bytes: u64,
    /// Log index up to which all changes are in the index.
    pub covers: u64,
}

/// Answer to `GET /v1/admin/search/explain`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
#[schema(as = Explained)]
pub struct SearchExplanation {
    /// Words on menus that match the search text.
    pub words: Vec<WordExplained>,
    /// First results: restaurants, then dishes.
    pub found: Vec<FoundExplained>,
}

/// A word on a menu that matches a typed word.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct WordExplained {
    /// Typed word.
    #[schema(example = "raman")]
    pub typed: String,
    /// Section in which the word has results: `restaurants` or `dishes`.
    #[schema(example = "dishes")]
    pub section: String,
    /// Field that contains the word: `name`, `cuisine`, `area`, `restaurant_name` or `description`.
    #[schema(example = "name")]
    pub field: String,
    /// Word on the menu.
    #[schema(example = "ramen")]
    pub word: String,
    /// Type of the match: `typed`, `synonym`, `beginning` or `typo`.
    #[schema(example = "typo")]
    pub way: String,
    /// Number of restaurants or dishes that contain the word.
    pub documents: u64,
    /// Weight of the match. A higher weight raises the score.
    pub weight: f64,
}

/// A search result with its score: the text score multiplied by a factor for the restaurant.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct FoundExplained {
    #[schema(value_type = String)]
    pub restaurant_id: RestaurantId,
    #[schema(example = "Ramen Bar")]
    pub name: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub dish_id: Option<DishId>,
    /// Whether the restaurant takes orders now.
    pub open: bool,
    /// Distance to the customer, in metres.
    pub distance_m: u32,
    /// Score by which the results are sorted.
    pub score: f64,
    /// Score of the text match, before the factor for the restaurant.
    pub words: f64,
}
