//! Parses the files in `search/meaning`. They are part of the program, and tests report errors in
//! them with file, entry and line.

use domain::menu::Allergen;
use serde::Deserialize;
use std::collections::BTreeMap;

/// Kind of a concept in the data files.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Kind {
    /// Cuisine of a country or region.
    Cuisine,
    /// Dish or family of dishes.
    Dish,
    /// Drink.
    Drink,
    /// Ingredient of dishes.
    Ingredient,
    /// Diet, meal of the day, quality, or a wish about the delivery and its time.
    Wish,
    /// Chain of restaurants. Its name is searched as text, and its food stands in where it has no
    /// branch.
    Brand,
}

/// Name, kind of entries and text of each data file.
pub(super) fn files() -> [(&'static str, Kind, &'static str); 11] {
    [
        ("cuisines.toml", Kind::Cuisine, include_str!("../../meaning/cuisines.toml")),
        ("dishes.toml", Kind::Dish, include_str!("../../meaning/dishes.toml")),
        ("dishes-europe.toml", Kind::Dish, include_str!("../../meaning/dishes-europe.toml")),
        ("dishes-asia.toml", Kind::Dish, include_str!("../../meaning/dishes-asia.toml")),
        (
            "dishes-americas-africa.toml",
            Kind::Dish,
            include_str!("../../meaning/dishes-americas-africa.toml"),
        ),
        ("sweets.toml", Kind::Dish, include_str!("../../meaning/sweets.toml")),
        ("drinks.toml", Kind::Drink, include_str!("../../meaning/drinks.toml")),
        ("ingredients.toml", Kind::Ingredient, include_str!("../../meaning/ingredients.toml")),
        ("wishes.toml", Kind::Wish, include_str!("../../meaning/wishes.toml")),
        ("cravings.toml", Kind::Wish, include_str!("../../meaning/cravings.toml")),
        ("brands.toml", Kind::Brand, include_str!("../../meaning/brands.toml")),
    ]
}

/// Concept as written in a data file. Lists of names are separated by spaces, lists of words by
/// commas.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct Entry {
    /// Names of the families that the concept belongs to, such as "pasta".
    pub(super) is: String,
    /// Names of the cuisines that the concept belongs to.
    pub(super) of: String,
    /// Names of the meals and qualities that the concept suits, such as "breakfast".
    pub(super) at: String,
    /// Names of the ingredients that the dish always has.
    pub(super) with: String,
    /// Names of the concepts that stand in for this one if nobody sells it, the closest first.
    pub(super) like: String,
    /// Other values of OpenStreetMap's `cuisine=` tag with this meaning.
    pub(super) also: String,
    /// Names of the concept that are the same in all languages.
    pub(super) any: String,
    pub(super) en: String,
    pub(super) de: String,
    pub(super) es: String,
    pub(super) pt: String,
    pub(super) fr: String,
    pub(super) it: String,
    /// Allergen that a query excludes by "without" and this concept, as in "without nuts".
    pub(super) allergen: Option<Allergen>,
    /// Allergens in this ingredient or dish.
    pub(super) contains: String,
    /// Wish that a query states by "without" and this concept: vegetarian for "without meat", and
    /// cheap for "not expensive".
    pub(super) without: String,
    /// Filter or sort order that a query requests by this wish.
    pub(super) filter: Option<Condition>,
    /// Whether every main dish suits this meal.
    pub(super) main_dishes: bool,
}

/// Filter or sort order that a query can request, for example by the word "vegan".
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Condition {
    Vegan,
    Vegetarian,
    Halal,
    Kosher,
    GlutenFree,
    LactoseFree,
    LowSugar,
    Organic,
    NoAlcohol,
    OpenNow,
    Delivery,
    FreeDelivery,
    Pickup,
    Offers,
    Near,
    Cheapest,
    Fastest,
    Best,
}

/// Words with a grammatical role in one language, such as "with" or "under". Each list is separated
/// by spaces.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Grammar {
    pub(super) links: String,
    pub(super) with: String,
    pub(super) and: String,
    pub(super) or: String,
    pub(super) without: String,
    pub(super) free: String,
    pub(super) towards: String,
    pub(super) fillers: String,
    pub(super) up_to: String,
    pub(super) over: String,
    pub(super) than: String,
    pub(super) or_less: String,
    pub(super) minutes: String,
    pub(super) counted: String,
    pub(super) undecided: String,
    pub(super) anything: String,
    pub(super) but: String,
    pub(super) numbers: BTreeMap<String, String>,
    pub(super) currencies: BTreeMap<String, String>,
    pub(super) said: Phrases,
    pub(super) places: Places,
}

/// Words such as "without" and "up to", by language, for showing users which filters were read from
/// their search text.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Phrases {
    pub(super) without: BTreeMap<String, String>,
    pub(super) up_to: BTreeMap<String, String>,
    pub(super) minutes: BTreeMap<String, String>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Places {
    pub(super) names: String,
}

/// Parses the entries of a data file. The keys are the names of the concepts.
pub(super) fn entries(file: &str, text: &str) -> Result<BTreeMap<String, Entry>, String> {
    toml::from_str(text).map_err(|error| format!("search/meaning/{file}: {error}"))
}

pub(super) fn grammar() -> Result<Grammar, String> {
    let text = include_str!("../../meaning/grammar.toml");
    toml::from_str(text).map_err(|error| format!("search/meaning/grammar.toml: {error}"))
}

/// Parses a list of allergens.
pub(super) fn allergens(list: &str) -> Result<Vec<Allergen>, String> {
    use serde::de::IntoDeserializer;
    use serde::de::value::{Error, StrDeserializer};
    let one = |name: &str| {
        let name: StrDeserializer<'_, Error> = name.into_deserializer();
        Allergen::deserialize(name).map_err(|error| error.to_string())
    };
    list.split_whitespace().map(one).collect()
}
