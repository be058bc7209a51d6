//! Concepts that dishes and queries have in common: dishes, cuisines, ingredients and wishes.

use super::data::Kind;
use super::lexicon::{LEXICON, Record};
use domain::menu::Allergen;
use std::collections::BTreeSet;
use std::sync::LazyLock;

/// Dish, cuisine, ingredient or wish from the data files in `search/meaning`. Its number is valid
/// only in this process. Its name never changes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Concept(pub(super) u16);

impl std::fmt::Debug for Concept {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.name())
    }
}

/// Families whose dishes have too little in common to stand in for each other.
const TOO_WIDE: [&str; 7] =
    ["fast_food", "street_food", "meat_dish", "starter", "side", "drink", "alcoholic_drink"];

impl Concept {
    /// Returns the concept with this name, such as "hot_dog". `None` if there is none.
    pub fn named(name: &str) -> Option<Self> {
        LEXICON.named(name).map(Self)
    }

    /// Concept of a `cuisine=` value, such as "hot_dog", "Tex-Mex" or "ice cream". `None` if the
    /// value is unknown.
    pub fn of_cuisine(value: &str) -> Option<Self> {
        LEXICON.of_value(value).map(Self)
    }

    /// All concepts.
    pub fn all() -> impl Iterator<Item = Self> {
        (0..LEXICON.records.len() as u16).map(Self)
    }

    /// Position among [`Self::all`].
    pub(crate) fn number(self) -> usize {
        self.0.into()
    }

    /// Name in the data files, for indexes, logs and tests.
    pub fn name(self) -> &'static str {
        &self.record().name
    }

    /// Title in a language. It is English if there is no translation.
    pub fn title(self, language: &str) -> &'static str {
        let titles = &self.record().titles;
        let language = language.get(..2).unwrap_or_default();
        titles.get(language).or_else(|| titles.get("en")).map_or(self.name(), String::as_str)
    }

    /// Returns whether normalised words equal the concept's display title in any language. Its
    /// other names do not count.
    pub(crate) fn has_title(self, words: &str) -> bool {
        self.record().titles.values().any(|title| crate::normalise(title) == words)
    }

    /// Names in all languages, normalised and without words such as "the". If a text index contains
    /// them, a search for "hamburguesa" finds a "Burger".
    pub fn words(self) -> impl Iterator<Item = &'static str> {
        self.record().words.iter().map(String::as_str)
    }

    /// Kind of the concept: dish, drink, cuisine, ingredient or wish.
    pub fn kind(self) -> Kind {
        self.record().kind
    }

    /// Families to which the concept belongs directly: "pasta" for a carbonara.
    pub fn families(self) -> impl Iterator<Item = Self> {
        self.record().parents.iter().map(|parent| Self(*parent))
    }

    /// Main ingredients of the concept: tuna for a "Pizza Tonno".
    pub fn ingredients(self) -> impl Iterator<Item = Self> {
        self.record().ingredients.iter().map(|ingredient| Self(*ingredient))
    }

    /// Cuisines of the concept, including wider regions.
    pub fn cuisines(self) -> impl Iterator<Item = Self> {
        self.record().cuisines.iter().map(|cuisine| Self(*cuisine))
    }

    /// Family of a dish whose name only joins that family with ingredients: "soup" for a tomato
    /// soup. `None` for all other concepts.
    pub fn composed_of(self) -> Option<Self> {
        let family = self.families().find(|family| self.name().contains(family.name()));
        // Pizzas have Italian names. A Greek salad is more than a salad with feta.
        let is_named = |it: Self| {
            self.name().starts_with("pizza")
                || self.name().contains(it.name().trim_end_matches('s'))
        };
        family.filter(|_| self.kind() == Kind::Dish && self.ingredients().any(is_named))
    }

    /// Concepts whose dishes can stand in for this one, the closest first: those that its entry
    /// names, its family and the family of that one, its meat, and without a family its
    /// narrowest cuisine.
    pub fn stand_ins(self) -> impl Iterator<Item = Self> {
        let family_of = |it: Self| it.families().find(|family| !TOO_WIDE.contains(&family.name()));
        let family = family_of(self);
        let wider = family.filter(|_| self.kind() == Kind::Dish).and_then(family_of);
        let cuisines = self.cuisines().filter(|_| family.is_none());
        let cuisine = cuisines.max_by_key(|cuisine| cuisine.cuisines().count());
        let named = self.record().like.iter().map(|like| Self(*like));
        named.chain(family).chain(wider).chain(self.meat()).chain(cuisine)
    }

    /// Returns whether the concept's entry in the data files names others that stand in for it.
    pub(crate) fn has_substitute(self) -> bool {
        !self.record().like.is_empty()
    }

    /// Returns whether the concept is usually served with another dish: a side dish, a sauce or a
    /// drink.
    pub(crate) fn comes_along(self) -> bool {
        static FAMILIES: LazyLock<[Concept; 4]> = LazyLock::new(|| {
            let named = |name| Concept::named(name).expect("the data files have these families");
            ["side", "sauce", "extra", "drink"].map(named)
        });
        FAMILIES.iter().any(|family| self.is(*family))
    }

    /// Returns whether a bowl of this is still the same dish. A bowl with falafel is another one.
    pub(crate) fn is_served_in_bowls(self) -> bool {
        let families = ["soup", "noodles", "pasta", "curry", "ice_cream"];
        families.into_iter().filter_map(Self::named).any(|family| self.is(family))
    }

    /// Concepts whose dishes are related to a dish, drink or cuisine, the closest first: its
    /// family, the concepts under `like` in its entry, and the meat of a meat dish.
    pub(crate) fn kin(self) -> impl Iterator<Item = Self> {
        let has_family = matches!(self.kind(), Kind::Dish | Kind::Drink | Kind::Cuisine);
        let family = self.families().find(|it| has_family && !TOO_WIDE.contains(&it.name()));
        let named = self.record().like.iter().filter(move |_| has_family).map(|like| Self(*like));
        family.into_iter().chain(named).chain(self.meat())
    }

    /// Main ingredient of a meat dish. `None` for other concepts.
    fn meat(self) -> Option<Self> {
        let is_meat = Self::named("meat_dish").is_some_and(|meat| self.is(meat));
        self.ingredients().next().filter(|_| is_meat)
    }

    /// Whether it is the same concept as `family` or belongs to it.
    pub fn is(self, family: Self) -> bool {
        self.record().reach.iter().any(|(concept, worth)| *concept == family.0 && *worth >= 1.0)
    }

    /// Returns whether the concept is an allergen, or an ingredient that a diet avoids.
    pub(super) fn is_avoided(self) -> bool {
        let record = self.record();
        record.allergen.is_some() || record.without.is_some() && record.kind == Kind::Ingredient
    }

    pub(super) fn record(self) -> &'static Record {
        &LEXICON.records[self.0 as usize]
    }
}

/// Concepts of a dish, sorted. Each has a value from 0 to 1 (`worth`), which tells how well the
/// dish matches it. The dish itself has 1. Lower values are for ingredients, suitable meals, and
/// other food of the restaurant.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Concepts {
    pub(super) found: Vec<(Concept, f32)>,
    pub(super) brings: BTreeSet<Allergen>,
}

impl Concepts {
    /// Returns the value of a concept for this dish. 0 if the dish does not have the concept.
    pub fn worth(&self, concept: Concept) -> f32 {
        let place = self.found.binary_search_by_key(&concept, |(found, _)| *found);
        place.map_or(0.0, |place| self.found[place].1)
    }

    /// All concepts of the dish with their values.
    pub fn iter(&self) -> impl Iterator<Item = (Concept, f32)> {
        self.found.iter().copied()
    }

    /// Allergens of the named concepts. [`MenuWording`](super::MenuWording) knows more words, and
    /// is what filters use.
    pub fn allergens(&self) -> &BTreeSet<Allergen> {
        &self.brings
    }

    /// Adds a concept with its families, cuisines and ingredients. If the dish already has one of
    /// them, the higher value is kept.
    pub(super) fn add(&mut self, concept: Concept, worth: f32) {
        for (reached, its) in &concept.record().reach {
            self.add_alone(Concept(*reached), worth * its);
        }
    }

    /// Lowers the values of some concepts to a maximum.
    pub(super) fn limit(&mut self, most: f32, applies: impl Fn(Concept) -> bool) {
        for (_, worth) in self.found.iter_mut().filter(|(concept, _)| applies(*concept)) {
            *worth = worth.min(most);
        }
    }

    pub(super) fn add_alone(&mut self, concept: Concept, worth: f32) {
        match self.found.binary_search_by_key(&concept, |(found, _)| *found) {
            Ok(place) => self.found[place].1 = self.found[place].1.max(worth),
            Err(place) => self.found.insert(place, (concept, worth)),
        }
    }
}
