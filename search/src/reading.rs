//! Converts the meaning of a search text to what the index looks for: terms with their concepts,
//! excluded ingredients, and filters.

use crate::filters::{Allergens, Diets, Filters};
use crate::meaning::{Concept, Filter, How, Kind, Meaning, Part, Sense, Sort, understand};
use crate::meaning::{READ_LETTERS, corrections, diets_of_title};
use crate::query::Answer;
use crate::text::{MAX_WORDS, question};
use domain::menu::{Allergen, Diet};
use domain::money::Money;
use domain::order::Fulfilment;
use std::borrow::Cow;

/// Maximum number of meanings that are searched for one part of a text.
const SENSES: usize = 6;
/// Minimum length of a text that counts as the name of a chain although it is incomplete.
const MIN_BEGUN_BRAND: usize = 6;
/// Maximum number of words such as "large" that are looked for, and their minimum length.
const MAX_FILLERS: usize = 2;
const MIN_FILLER: usize = 4;

/// Search text with its meaning.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Reading {
    /// Text in lower case.
    pub(crate) text: String,
    /// Words that results must match, at most [`MAX_WORDS`]. Words for filters and words such as
    /// "the" or "with" are not among them.
    pub(crate) terms: Vec<Term>,
    /// Chain of restaurants that the text names. Its words are plain terms.
    pub(crate) brand: Option<Concept>,
    /// Diets that a dish with the text as its title claims to suit.
    pub(crate) title_diets: Diets,
    meaning: Meaning,
}

/// Word that results must match, literally or by one of its concepts. A compound word such as
/// "Hühnercurry" has one term for each part.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Term {
    /// Normalised word.
    pub(crate) word: String,
    /// Position of the word in the text.
    pub(crate) place: usize,
    /// Concepts that the word may name, the most likely first.
    pub(crate) senses: Vec<Sense>,
    /// Words that a mistyped word may mean, the most likely first. A [`Reading`] has those of the
    /// word lists, and each search adds those of the menus.
    pub(crate) corrections: Vec<Correction>,
    /// Whether an unknown word stands on a nearby menu. Each search sets it.
    pub(crate) is_on_menu: bool,
    /// Position in the query of the first word of the name, such as "hot dog", that this term
    /// belongs to. When a query is relaxed, terms with the same position and role are left out
    /// together.
    pub(crate) name: usize,
    /// Number of the dish that the word describes: "sushi or ramen" has two.
    pub(crate) dish: usize,
    pub(crate) role: Role,
}

/// Word that a mistyped one may mean.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Correction {
    pub(crate) word: String,
    /// Difference from the typed word. A wrong letter costs 10, and a common mistake less.
    pub(crate) cost: u32,
    /// Whether no other word is clearly closer.
    pub(crate) is_likely: bool,
}

/// Importance of a term. If a query has no results, the least important terms are left out first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Role {
    /// Side dish, meal or quality: the fries of "burger with fries".
    Extra,
    /// Word without a known meaning.
    Plain,
    Ingredient,
    Cuisine,
    Dish,
    /// Dish that decides the kind of the whole: the pizza of "barbecue chicken pizza".
    Base,
}

impl Term {
    /// Kind of match between the word and its most likely concept. `None` for a plain word.
    pub(crate) fn how(&self) -> Option<How> {
        self.senses.first().map(|sense| sense.how)
    }

    /// Whether the word names a concept without any guess.
    pub(crate) fn is_known(&self) -> bool {
        self.how() == Some(How::Written)
    }

    /// Whether the word may be a typo.
    pub(crate) fn is_doubtful(&self) -> bool {
        let is_mistyped = |sense: &Sense| matches!(sense.how, How::Mistyped(_));
        !self.is_known() && (!self.corrections.is_empty() || self.senses.iter().any(is_mistyped))
    }

    /// Creates a search term for a concept that is searched instead of a dish that had no results.
    pub(crate) fn of_concept(concept: Concept) -> Self {
        let senses = vec![Sense { concept, weight: 1.0, how: How::Written }];
        Self { senses, role: Role::Dish, ..Self::plain(concept.name().to_owned(), 0) }
    }

    /// Creates the term for a word without a known meaning.
    fn plain(word: String, place: usize) -> Self {
        Self {
            word,
            place,
            senses: Vec::new(),
            corrections: Vec::new(),
            is_on_menu: false,
            name: place,
            dish: 0,
            role: Role::Plain,
        }
    }

    /// Creates the term for one word of a name. Beside other names, one with several meanings gets
    /// the least important role: "asado" alone is a barbecue, but a way of cooking in "salmón
    /// asado".
    fn of_part(part: &Part, place: usize, word: String, is_alone: bool) -> Self {
        let role = |sense: &Sense| match sense.concept.kind() {
            _ if part.beside => Role::Extra,
            Kind::Wish => Role::Extra,
            Kind::Brand => Role::Plain,
            Kind::Ingredient => Role::Ingredient,
            Kind::Cuisine => Role::Cuisine,
            Kind::Dish if sense.concept.is_base() => Role::Base,
            Kind::Dish | Kind::Drink => Role::Dish,
        };
        let mut senses: Vec<Sense> = part.senses.iter().take(SENSES).copied().collect();
        let best = senses.first().map_or(0.0, |sense| sense.weight);
        let equal = senses.iter().filter(|sense| sense.how == How::Written && sense.weight >= best);
        let least = equal.map(role).min().filter(|_| !is_alone);
        let role = least.or_else(|| senses.first().map(role)).unwrap_or(Role::Plain);
        if role == Role::Plain {
            senses.clear();
        }
        let is_mistyped = senses.first().is_some_and(|it| matches!(it.how, How::Mistyped(_)));
        let meant = if is_mistyped { corrections(&word) } else { Vec::new() };
        let likely =
            |(word, cost): (&str, _)| Correction { word: word.into(), cost, is_likely: true };
        let corrections = meant.into_iter().map(likely).collect();
        let (name, dish) = (part.words.start, part.dish);
        Self { senses, corrections, name, dish, role, ..Self::plain(word, place) }
    }
}

impl Reading {
    /// Interprets a text for a city with this currency. At most 300 characters are
    /// read. There is no query syntax.
    pub fn of(text: &str, currency: &str) -> Self {
        let text = text.char_indices().nth(READ_LETTERS).map_or(text, |(end, _)| &text[..end]);
        let meaning = understand(text, &[], currency);
        let mut terms = Vec::new();
        for (place, word) in meaning.words.iter().enumerate() {
            let parts = meaning.parts.iter().filter(|part| part.words.contains(&place));
            let before = terms.len();
            let is_alone = meaning.parts.len() == 1;
            terms.extend(parts.map(|part| Term::of_part(part, place, word.clone(), is_alone)));
            if terms.len() == before && meaning.plain.contains(&place) {
                // Currency signs are no words of the index, and long words are shortened there.
                terms.extend(question(word).into_iter().map(|word| Term::plain(word, place)));
            }
        }
        terms.truncate(MAX_WORDS);
        let mut senses = meaning.parts.iter().filter_map(|part| part.senses.first());
        let is_clear = |it: &Sense| it.how != How::Begun || text.len() >= MIN_BEGUN_BRAND;
        let brand = senses.find(|it| it.concept.kind() == Kind::Brand && is_clear(it));
        let brand = brand.map(|it| it.concept);
        let title_diets = match meaning.filters.is_empty() {
            true => Diets::default(),
            false => diets_of_title(text),
        };
        // The answer says that a guessed diet holds, so a title must not get around it.
        let diet = |(filter, _): &(Filter, _)| {
            if let Filter::Diet(it) = filter { Some(*it) } else { None }
        };
        let title_diets = title_diets.and(meaning.guessed.iter().filter_map(diet).collect());
        Self { text: text.to_lowercase(), terms, brand, title_diets, meaning }
    }

    /// All words of the text, normalised.
    pub(crate) fn words(&self) -> &[String] {
        &self.meaning.words
    }

    /// Whether the text has words that are not searched for, such as filters. They may still be
    /// part of a name, as in "Vegan Planet".
    pub(crate) fn has_other_words(&self) -> bool {
        (0..self.words().len()).any(|place| self.terms.iter().all(|term| term.place != place))
    }

    /// Returns the words such as "large" that a result should have, but need not. A sentence has
    /// many of them, and then none counts.
    pub(crate) fn fillers(&self) -> Vec<&str> {
        let is_alone = |place: &&usize| self.terms.iter().all(|term| term.place != **place);
        let words = self.meaning.fillers.iter().filter(is_alone).map(|it| &*self.words()[*it]);
        let words = Vec::from_iter(words.filter(|word| word.len() >= MIN_FILLER));
        if self.meaning.fillers.len() > MAX_FILLERS { Vec::new() } else { words }
    }

    /// Returns a text of one word as a plain term, if only a part of that word is known:
    /// "Pizzarella".
    pub(crate) fn partly_known(&self) -> Option<Term> {
        let ([word], [term, ..]) = (self.words(), self.terms.as_slice()) else { return None };
        let is_partly_known = !self.meaning.plain.is_empty() && !term.senses.is_empty();
        is_partly_known.then(|| Term::plain(word.clone(), term.place))
    }

    /// Whether the text asks for any food: it has only filters or words such as "hungry".
    pub(crate) fn asks_for_anything(&self) -> bool {
        let is_clear = self.meaning.unclear.is_empty() || self.filters_dishes();
        self.terms.is_empty() && is_clear && !self.words().is_empty()
    }

    pub(crate) fn filters(&self) -> impl Iterator<Item = Filter> {
        self.meaning.filters.iter().chain(&self.meaning.guessed).map(|(filter, _)| *filter)
    }

    /// Whether the text has a filter for dishes, such as "vegan" or "under 10 euros".
    pub fn filters_dishes(&self) -> bool {
        self.filters().any(|filter| match filter {
            Filter::Diet(_)
            | Filter::FreeOf(_)
            | Filter::Without(_)
            | Filter::NoAlcohol
            | Filter::UpTo(_) => true,
            Filter::Minutes(_)
            | Filter::OpenNow
            | Filter::Delivery
            | Filter::FreeDelivery
            | Filter::Pickup
            | Filter::Offers => false,
        })
    }

    /// Returns whether the text asks for offers, as in "pizza deals". The caller sets
    /// [`Filters::offers`] for it if the city has any.
    pub fn asks_for_offers(&self) -> bool {
        self.filters().any(|filter| filter == Filter::Offers)
    }

    /// Words of the query that have no effect, apart from stop words: an unknown ingredient after
    /// "without", and the wish for offers if the search does not filter by them.
    pub(crate) fn ignored(&self, applied: &Filters) -> Vec<String> {
        let offers = self.meaning.filters.iter().filter(|(filter, _)| !applies(*filter, applied));
        let offers = offers.flat_map(|(_, words)| words.clone());
        let is_guessed = |place: &usize| self.meaning.guessed.iter().any(|it| it.1.contains(place));
        let places =
            self.meaning.unclear.iter().copied().filter(|it| !is_guessed(it)).chain(offers);
        // The rest of a text that reaches a limit may have had an exclusion.
        let is_cut = self.words().len() >= crate::meaning::MAX_WORDS
            || self.text.chars().count() >= READ_LETTERS;
        let words = places.filter_map(|place| self.words().get(place).cloned());
        words.chain(is_cut.then(|| "…".to_owned())).collect()
    }

    /// Sort order that the text asks for, as in "cheap pizza". `None` if it asks for none.
    pub fn sort(&self) -> Option<Sort> {
        self.meaning.sort
    }

    /// Kind of order that the text asks for, as in "sushi to go". `None` if it names none.
    pub fn fulfilment(&self) -> Option<Fulfilment> {
        let has = |wanted| self.filters().any(|filter| filter == wanted);
        if has(Filter::Delivery) || has(Filter::FreeDelivery) {
            Some(Fulfilment::Delivery)
        } else {
            has(Filter::Pickup).then_some(Fulfilment::Pickup)
        }
    }

    /// Allergens that the text excludes, as in "pizza without nuts" or "gluten free".
    pub fn avoided_allergens(&self) -> impl Iterator<Item = Allergen> {
        let named = self.filters().filter_map(|filter| {
            if let Filter::FreeOf(allergen) = filter {
                return Some(allergen);
            }
            (filter == Filter::Diet(Diet::GlutenFree)).then_some(Allergen::Gluten)
        });
        named.flat_map(meant_by)
    }

    /// Adds the filters of the text to those of the request. Of two limits, the stricter applies.
    pub fn narrow(&self, filters: &mut Filters) {
        fn lower<T: Ord + Copy>(limit: &mut Option<T>, to: T) {
            *limit = Some(limit.map_or(to, |limit| limit.min(to)));
        }
        for filter in self.filters() {
            match filter {
                Filter::Diet(diet) => filters.diets = filters.diets.and(Diets::from_iter([diet])),
                Filter::FreeOf(allergen) => {
                    let avoided: Allergens = meant_by(allergen).collect();
                    filters.without = filters.without.and(avoided);
                }
                Filter::UpTo(price) => lower(&mut filters.highest_price, price),
                Filter::Minutes(minutes) => lower(&mut filters.longest_minutes, minutes.into()),
                Filter::OpenNow => filters.open = true,
                Filter::FreeDelivery => lower(&mut filters.highest_fee, Money::ZERO),
                // The index excludes ingredients itself. For the others see `fulfilment` and
                // `asks_for_offers`.
                Filter::Without(_)
                | Filter::NoAlcohol
                | Filter::Delivery
                | Filter::Pickup
                | Filter::Offers => {}
            }
        }
    }

    /// Returns the text without the guesses that an answer has not followed, for
    /// [`Self::understood`].
    pub fn as_searched(&self, answer: &Answer) -> Cow<'_, Self> {
        let is_overruled = |part: &Part| answer.overruled.iter().any(|it| part.words.contains(it));
        let mut reading = Cow::Borrowed(self);
        if self.meaning.parts.iter().any(is_overruled) {
            reading.to_mut().meaning.parts.retain(|part| !is_overruled(part));
        }
        reading
    }

    /// Describes the text for the user, in a language. `applied` has the filters of the search.
    /// `None` if the text has neither filters nor a sort order.
    pub fn understood(&self, applied: &Filters, language: &str, currency: &str) -> Option<String> {
        let applies = |filter| applies(filter, applied);
        let has_effect = self.sort().is_some() || self.filters().any(applies);
        has_effect.then(|| self.meaning.said_with(language, currency, applies))
    }
}

/// Returns whether a filter of the text has an effect on a search with the filters `applied`.
fn applies(filter: Filter, applied: &Filters) -> bool {
    filter != Filter::Offers || applied.offers
}

/// Allergens that people mean by the name of one: in everyday speech peanuts are nuts.
fn meant_by(allergen: Allergen) -> impl Iterator<Item = Allergen> {
    (allergen == Allergen::Nuts).then_some(Allergen::Peanuts).into_iter().chain([allergen])
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(reading: &Reading) -> Vec<&str> {
        reading.terms.iter().map(|term| term.word.as_str()).collect()
    }

    #[test]
    fn filters_are_removed_from_text_and_added_to_request() {
        let reading = Reading::of("vegan burger under 10 euros", "EUR");
        assert_eq!(words(&reading), ["burger"]);
        for (requested, applies) in [(700, 700), (1_500, 1_000)] {
            let highest_price = Some(Money(requested));
            let mut filters = Filters { highest_price, ..Filters::default() };
            reading.narrow(&mut filters);
            assert_eq!(filters.diets, Diets::from_iter([Diet::Vegan]));
            assert_eq!(filters.highest_price, Some(Money(applies)));
        }
        let said = reading.understood(&Filters::default(), "en", "EUR");
        assert!(said.is_some_and(|said| said.contains("vegan")));
    }

    #[test]
    fn text_with_only_filters_searches_for_any_food() {
        assert!(Reading::of("open now", "EUR").asks_for_anything());
        assert!(!Reading::of("", "EUR").asks_for_anything());
        assert!(!Reading::of("without xyzzy", "EUR").asks_for_anything());
    }

    #[test]
    fn unknown_exclusion_and_unapplied_offers_are_reported_and_not_searched() {
        let reading = Reading::of("pizza deals without xyzzy", "EUR");
        assert_eq!(words(&reading), ["pizza"]);
        let none = Filters::default();
        assert_eq!(reading.ignored(&none), ["without", "xyzzy", "deals"]);
        assert_eq!(reading.understood(&none, "en", "EUR"), None);
        let offers = Filters { offers: reading.asks_for_offers(), ..none };
        assert_eq!(reading.ignored(&offers), ["without", "xyzzy"]);
        assert_eq!(reading.understood(&offers, "en", "EUR").as_deref(), Some("pizza, offers"));
    }
}
