//! Types of search queries and their answers.

use crate::filters::{DishFacts, Filters};
use crate::meaning::Concept;
use crate::rank::Counted;
use crate::reading::Reading;
use domain::city::SearchWeights;
use domain::ids::RestaurantId;
use domain::money::Money;

/// Maximum number of results on one page.
pub const MAX_PAGE: usize = 100;
/// Maximum sum of offset and limit.
pub const MAX_DEPTH: usize = 1_000;
/// Maximum number of matches that one query visits in one index. Beyond it the answer is marked as
/// truncated.
pub const MAX_VISITED: usize = 250_000;

/// Search query.
#[derive(Clone, Copy)]
pub struct Query<'a> {
    /// Search text.
    pub reading: &'a Reading,
    /// Filters of the request and of the text, see [`Reading::narrow`]. This crate applies only
    /// those for dishes.
    pub filters: &'a Filters,
    /// Filters of the request, without those read from the search text. They apply where the text
    /// matches a name, such as "Vegan Planet".
    pub name_filters: &'a Filters,
    /// Sort order.
    pub order: Order,
    /// Maximum number of results in each section, at most [`MAX_PAGE`].
    pub limit: usize,
    /// Number of results to skip in each section.
    pub offset: usize,
    /// Function that returns the current state of a restaurant. Its argument is the restaurant's
    /// number in the index.
    pub standing: &'a dyn Fn(u32) -> Standing<'a>,
    /// Function that returns the current state of a dish whose [`DishFacts::varies`]. Its arguments
    /// are the numbers of the restaurant and of the dish.
    pub dish_state: &'a dyn Fn(u32, u32) -> DishState,
    /// Whether [`Answer::counted`] lists all matches.
    pub count: bool,
    /// Area outside which all restaurants are hidden, so that [`Self::standing`] is not asked about
    /// them. `None` if there is none.
    pub horizon: Option<Horizon>,
}

/// Circle around the user in which all restaurants lie that serve them.
#[derive(Clone, Copy, Debug)]
pub struct Horizon {
    /// Place of the user, in the coordinates of [`place_m`](crate::RestaurantDoc::place_m).
    pub from: [f32; 2],
    /// Radius in metres.
    pub within_m: f32,
}

/// Price and availability of a dish at the time of a query.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DishState {
    /// Price without options.
    pub price: Money,
    /// Whether the dish is in stock and sold at this hour.
    pub sold: bool,
}

/// Current state of a restaurant at the time of a query.
#[derive(Clone, Copy, Debug)]
pub struct Standing<'a> {
    /// Ranking factor and availability of the restaurant for this user.
    pub worth: Worth,
    /// Current price and availability of the restaurant's dishes, by dish number. It may be empty
    /// if no filter needs them and they are fixed for all dishes.
    pub dishes: &'a [DishFacts],
    /// Filters of the user that the restaurant does not match, one bit for each. A restaurant with
    /// such a bit is hidden, but still counted in [`Answer::counted`]. So a list can show how many
    /// results another filter would have.
    pub fails: u8,
}

impl Standing<'_> {
    /// Creates a restaurant's ranking data for one query, without prices and availability of its
    /// dishes.
    pub fn of(worth: Worth) -> Self {
        Self { worth, dishes: &[], fails: 0 }
    }
}

/// Availability of a restaurant for this user, with a factor that multiplies its score. The
/// restaurant is hidden if the factor is not a positive number.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Worth {
    /// The restaurant accepts orders now.
    Now(f32),
    /// The restaurant accepts orders later. It comes after all that accept orders now.
    Later(f32),
    /// The restaurant is hidden.
    Nothing,
}

impl Worth {
    /// Returns the factor, and whether the restaurant opens only later. `None` if it is hidden.
    pub(crate) fn factor(self) -> Option<(f32, bool)> {
        let (factor, later) = match self {
            Self::Now(factor) => (factor, false),
            Self::Later(factor) => (factor, true),
            Self::Nothing => return None,
        };
        (factor.is_finite() && factor > 0.0).then_some((factor, later))
    }
}

/// Sort order of restaurants that are equally available. Open ones always come before the others.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Order {
    /// By relevance: the text score multiplied by the restaurant's ranking factor.
    #[default]
    Fit,
    /// By the restaurant's ranking factor alone, ignoring the text score.
    Worth,
    /// By the restaurant's ranking factor, with weak matches after all others.
    FitThenWorth,
    /// By the price of the dish, with weak matches after all others. It needs [`Standing::dishes`].
    Cheapest,
}

/// Section of an answer: restaurants or dishes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Section {
    Restaurants,
    Dishes,
}

impl std::fmt::Debug for Query<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Query")
            .field("reading", &self.reading)
            .field("filters", &self.filters)
            .field("order", &self.order)
            .field("limit", &self.limit)
            .field("offset", &self.offset)
            .finish_non_exhaustive()
    }
}

/// Extent to which a query had to be relaxed to find results. Each variant is looser than the one
/// before.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rung {
    /// All words. Typos are allowed only in rare words.
    #[default]
    AllWords = 1,
    /// All words. Typos are allowed in all of them.
    Typos = 2,
    /// Some words were left out.
    FewerWords = 3,
    /// Only the family or the cuisine of the dish matches.
    Similar = 4,
}

/// Restaurant that was found by its name, cuisine or area.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Hit {
    /// Number that identifies the restaurant in the index, as in `RestaurantDoc`.
    pub number: u32,
    /// Id of the restaurant.
    pub restaurant: RestaurantId,
    /// Score. Higher is better. Scores are comparable within one section of one answer.
    pub score: f32,
    /// Score for the matching words alone, without the restaurant's ranking factor.
    pub text: f32,
}

/// Best matching dish of a restaurant.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct DishHit {
    /// Number that identifies the restaurant in the index, as in `RestaurantDoc`.
    pub number: u32,
    /// Id of the restaurant.
    pub restaurant: RestaurantId,
    /// Number of the dish in its restaurant.
    pub dish: u32,
    /// Score. Higher is better. Scores are comparable within one section of one answer.
    pub score: f32,
    /// Score for the matching words alone, without the restaurant's ranking factor.
    pub text: f32,
    /// Number of other matching dishes of this restaurant.
    pub more: u32,
    /// Whether the dish does not match itself, and only fills a short list with a related one.
    pub is_related: bool,
}

/// Results of a search, in two sections.
#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    /// Restaurants whose name, cuisine or area matches. Open ones come first, then those with the
    /// words as typed, then those with the higher score, then those with the lower id.
    pub restaurants: Vec<Hit>,
    /// Number of matching restaurants.
    pub restaurants_found: usize,
    /// Matching dishes, one for each restaurant, in the same order.
    pub dishes: Vec<DishHit>,
    /// Number of restaurants with a matching dish. Related dishes are not counted.
    pub dishes_found: usize,
    /// Extent to which the query had to be relaxed to find results.
    pub rung: Rung,
    /// Family of dishes or cuisine that was searched instead of the query. `None` unless the search
    /// was relaxed to [`Rung::Similar`].
    pub similar: Option<Concept>,
    /// Normalised words that were left out or not understood.
    pub left_out: Vec<String>,
    /// Suggested query, normalised. `None` unless another spelling has many more results. It keeps
    /// every word that stands on a nearby menu.
    pub did_you_mean: Option<String>,
    /// Positions of the words for which the menus have overruled a guess of the word lists. See
    /// [`Reading::as_searched`].
    pub overruled: Vec<usize>,
    /// Restaurants that match but are hidden from this user. Filled only if there are no results,
    /// or only similar dishes.
    pub elsewhere: Elsewhere,
    /// All restaurants that match the text, also those that a filter hides, by number. Empty unless
    /// [`Query::count`] is set.
    pub counted: Vec<Counted>,
    /// Whether the search stopped early, because it reached the limit [`MAX_VISITED`].
    pub truncated: bool,
    /// Index of the last log entry whose changes the answer includes.
    pub covers: u64,
}

/// Matching restaurants that are hidden from this user, by their numbers in the index.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Elsewhere {
    /// Numbers of the restaurants with a matching dish.
    pub with_dish: Vec<u32>,
    /// Numbers of the restaurants whose name, cuisine or area matches.
    pub restaurants: Vec<u32>,
}

/// Weights of fields and of kinds of matches.
#[derive(Clone, Debug, PartialEq)]
pub struct Weights {
    /// Weight of a match in the name of the dish or restaurant.
    pub name: f32,
    /// Weight of a match in a cuisine.
    pub cuisine: f32,
    /// Weight of a match in the name of the restaurant that offers a dish.
    pub restaurant_name: f32,
    /// Weight of a match in the description of a dish.
    pub description: f32,
    /// Weight of a match in the street or quarter of a restaurant.
    pub area: f32,
    /// Weight of a dish or restaurant that has the searched concept, whatever its name on the menu.
    pub concept: f32,
    /// Weight of a match by the beginning of a word. 1 is the weight of the whole word.
    pub prefix: f32,
    /// Weight of a match with other spaces: "hotdog" for "hot dog", or the reverse.
    pub joined: f32,
    /// Weight of a match with one typo.
    pub one_typo: f32,
    /// Weight of a match with two typos.
    pub two_typos: f32,
}

impl Default for Weights {
    fn default() -> Self {
        Self::from(&SearchWeights::default())
    }
}

impl From<&SearchWeights> for Weights {
    fn from(weights: &SearchWeights) -> Self {
        let of = |millionths: u32| millionths as f32 / 1e6;
        Self {
            name: of(weights.name_millionths),
            cuisine: of(weights.cuisine_millionths),
            restaurant_name: of(weights.restaurant_name_millionths),
            description: of(weights.description_millionths),
            area: of(weights.area_millionths),
            concept: of(weights.concept_millionths),
            prefix: of(weights.prefix_millionths),
            joined: of(weights.joined_millionths),
            one_typo: of(weights.one_typo_millionths),
            two_typos: of(weights.two_typos_millionths),
        }
    }
}

/// Kind of match between a typed word and a word on a menu.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Way {
    /// The menu contains the word exactly as typed.
    Typed,
    /// The menu contains a concept that the typed word names, or the same word with or without a
    /// space.
    Synonym,
    /// The typed word is the beginning of the word on the menu.
    Beginning,
    /// One or two typos.
    Typo,
}

/// Word on a menu that a typed word may mean. It explains why something was found.
#[derive(Clone, Debug, PartialEq)]
pub struct WordMeaning {
    /// Typed word, normalised.
    pub typed: String,
    /// Section of the results (restaurants or dishes) in which the word has matches.
    pub section: Section,
    /// Field that contains the word: "name", "cuisine", "area", "restaurant_name", "description" or
    /// "concept".
    pub field: &'static str,
    /// Word on the menu, which can differ from the typed one.
    pub word: String,
    /// Kind of match.
    pub way: Way,
    /// Number of documents that contain the word.
    pub documents: u64,
    /// Weight of the match.
    pub weight: f32,
}
