//! Interprets a search text: concepts, filters and sort order.

mod exclude;
mod markers;
mod negation;

pub use markers::may_exclude;

use super::amount::{Amount, amount};
use super::concept::Concept;
use super::data::{Condition, Kind};
use super::grammar::Small;
use super::language::Languages;
use super::lexicon::{LEXICON, Lexicon};
use super::names::{Guess, How, Name, Names, take_apart};
use super::tokens::{Before, Token, tokens};
use domain::menu::{Allergen, Diet};
use domain::money::Money;
use std::ops::Range;

/// Maximum number of words of a search text that are read.
pub const MAX_WORDS: usize = 64;
/// Maximum number of characters of a search text that are read. An allergy often comes at the end
/// of a long sentence.
pub(crate) const READ_LETTERS: usize = 300;
/// Maximum number of meanings for one part of a text.
const MAX_SENSES: usize = 8;

/// Weight of a meaning in a language that the user does not read, if the word was typed exactly.
const FOREIGN: f32 = 0.6;
/// Weight of a meaning in a language that the user does not read, if the word was guessed.
const FOREIGN_GUESS: f32 = 0.7;

/// Possible meaning of a search text. Any text may also be a name: a search by [`Meaning::words`]
/// finds a restaurant called "Vegan Planet". Of its filters, only those for allergens apply to
/// restaurants that are found by name.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Meaning {
    /// All words in their order, normalised as in the index.
    pub words: Vec<String>,
    /// Concepts that the user is looking for.
    pub parts: Vec<Part>,
    /// Filters, each with the words that it comes from.
    pub filters: Vec<(Filter, Range<usize>)>,
    /// Requested sort order.
    pub sort: Option<Sort>,
    /// Positions of words without a known meaning. They are searched as text.
    pub plain: Vec<usize>,
    /// Positions of words such as "large" or "fresh". No result needs them, but a dish that has
    /// them comes first.
    pub fillers: Vec<usize>,
    /// Positions of words after "without" whose meaning is unknown. They are not searched, and the
    /// user should be told that they were not understood.
    pub unclear: Vec<usize>,
    /// Exclusions that unclear words probably mean, as in "without nust". They apply as a
    /// precaution, and are shown as guesses.
    pub guessed: Vec<(Filter, Range<usize>)>,
}

/// Part of a text with its possible meanings.
#[derive(Clone, Debug, PartialEq)]
pub struct Part {
    /// Positions of its words in the search text.
    pub words: Range<usize>,
    /// Possible meanings, the most likely first.
    pub senses: Vec<Sense>,
    /// Number of the dish. Parts with the same number belong to one dish: "pizza with ham and a
    /// burger" has two dishes.
    pub dish: usize,
    /// Whether it may be a side dish, such as the fries in "burger with fries".
    pub beside: bool,
}

/// Possible meaning of some words.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Sense {
    /// Concept that the words may mean.
    pub concept: Concept,
    /// Probability that the concept was meant, up to 1.
    pub weight: f32,
    /// Kind of match between the typed words and the name of the concept.
    pub how: How,
}

/// Filter that hides results. Only exclusions are guessed from a typo or an incomplete word.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Filter {
    /// The dish is declared suitable for this diet.
    Diet(Diet),
    /// The dish is free of this allergen.
    FreeOf(Allergen),
    /// The menu does not name this ingredient for the dish.
    Without(Concept),
    /// The dish or drink contains no alcohol.
    NoAlcohol,
    /// Maximum price of the dish.
    UpTo(Money),
    /// Maximum delivery time in minutes.
    Minutes(u32),
    /// The restaurant accepts orders now.
    OpenNow,
    /// The restaurant delivers.
    Delivery,
    /// The delivery is free.
    FreeDelivery,
    /// The restaurant offers pickup.
    Pickup,
    /// The restaurant has a special offer.
    Offers,
}

/// Sort order of results that match equally well.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sort {
    Cheapest,
    Fastest,
    Nearest,
    Best,
}

/// Interprets a text for a user who reads these languages (BCP 47, the preferred one first), in a
/// city with this currency.
///
/// ```
/// let meaning = search::meaning::understand("vegane Burger bis 10 €", &["de"], "EUR");
/// assert_eq!(meaning.said("en", "EUR"), "burger, vegan, up to 10.00 EUR");
/// ```
pub fn understand(text: &str, languages: &[&str], currency: &str) -> Meaning {
    let cut = text.char_indices().nth(READ_LETTERS).map_or(text, |(end, _)| &text[..end]);
    let tokens = take_apart(&LEXICON, markers::corrected(tokens(cut, MAX_WORDS)), Guess::Yes);
    let mut languages = Languages::of(languages);
    if languages.0 == 0 {
        languages = Languages::ALL;
    }
    let amount = amount(&LEXICON.small, &tokens, currency);
    let names = Names::new(&LEXICON, &tokens, Guess::Yes);
    let mut reader = QueryReader {
        lexicon: &LEXICON,
        tokens: &tokens,
        names,
        languages,
        amount: amount.as_ref().map(|(_, range)| range.clone()),
        meaning: Meaning { words: words(&tokens), ..Meaning::default() },
        join: Join::Same,
    };
    if let Some((amount, range)) = amount {
        let filter = match amount {
            Amount::UpTo(money) => Filter::UpTo(money),
            Amount::Minutes(minutes) => Filter::Minutes(minutes),
        };
        let range = reader.written(range);
        reader.meaning.filters.push((filter, range));
    }
    let mut at = 0;
    while at < tokens.len() {
        at = reader.read(at);
    }
    reader.report_unused_allergy();
    let mut meaning = reader.meaning;
    if !meaning.parts.is_empty() || !meaning.filters.is_empty() {
        // The number of "2 pizzas" is an amount. That of "Saigon 9" is part of a name.
        let is_number =
            |word: usize| tokens.iter().any(|it| it.word == word && it.number.is_some());
        meaning.plain.retain(|word| !is_number(*word));
    }
    meaning.filters.sort_by_key(|(_, words)| words.start);
    meaning
}

/// Returns the words as they were written. Split compound words are joined again.
fn words(tokens: &[Token]) -> Vec<String> {
    let mut words: Vec<String> = Vec::with_capacity(tokens.len());
    for token in tokens {
        match words.get_mut(token.word) {
            Some(word) => word.push_str(&token.text),
            None => words.push(token.text.clone()),
        }
    }
    words
}

/// Relation between a dish of the query and the previous one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Join {
    Same,
    With,
    And,
}

struct QueryReader<'a> {
    lexicon: &'static Lexicon,
    tokens: &'a [Token],
    names: Names<'a>,
    languages: Languages,
    amount: Option<Range<usize>>,
    meaning: Meaning,
    join: Join,
}

impl QueryReader<'_> {
    /// Reads the part that starts at a token. Returns the position after it.
    fn read(&mut self, at: usize) -> usize {
        if let Some(amount) = self.amount.as_ref().filter(|amount| amount.contains(&at)) {
            return amount.end;
        }
        if self.tokens[at].before != Before::Nothing {
            self.join = Join::And;
        }
        let found = self.best(at);
        if let Some(next) = self.exclusion(at, &found) {
            return next;
        }
        let Some(first) = found.first().copied().filter(|name| !self.is_verb(name)) else {
            self.pass(at);
            return at + 1;
        };
        if !self.ask(&first) && !self.is_vessel(&first) {
            self.look_for(&found);
        }
        first.to
    }

    /// Returns whether a name is only the bowl in which the next dish is served: "a bowl of ramen".
    fn is_vessel(&self, name: &Name) -> bool {
        let is_word = is_written(name) && name.to == name.from + 1;
        if !is_word || Concept(name.concept).name() != "bowl" {
            return false;
        }
        let next = name.to + usize::from(self.is(name.to, Small::Link));
        let is_served = |it: &Name| is_written(it) && Concept(it.concept).is_served_in_bowls();
        self.tokens.get(name.to).is_some_and(|token| token.before == Before::Nothing)
            && self.best(next).first().is_some_and(is_served)
    }

    fn is(&self, at: usize, role: Small) -> bool {
        self.tokens.get(at).is_some_and(|token| self.lexicon.small.is(token, role))
    }

    fn written(&self, range: Range<usize>) -> Range<usize> {
        self.tokens[range.start].word..self.tokens[range.end - 1].word + 1
    }

    /// Returns the names of concepts that start at this word, the best first. All of them end at
    /// the same word.
    fn best(&self, at: usize) -> Vec<Name> {
        if at >= self.tokens.len() {
            return Vec::new();
        }
        let mut names = self.names.at(at);
        if let Some(amount) = self.amount.as_ref().filter(|amount| at < amount.start) {
            names.retain(|name| name.to <= amount.start);
        }
        names.retain(|name| !self.hides_exclusion(name));
        // A small word alone is never treated as a typo.
        if self.lexicon.small.knows(&self.tokens[at]) {
            names.retain(|name| name.exact || name.to > at + 1 && name.how != How::Begun);
        }
        // Exact matches are preferred to guesses, and longer names to shorter ones. A dish with one
        // mistyped word is still preferred to its first word: "hot chocolat".
        let is_sure = |name: &Name| {
            let is_dish = matches!(Concept(name.concept).kind(), Kind::Dish | Kind::Drink);
            is_written(name) || is_dish && name.to > at + 1 && name.how == How::Mistyped(1)
        };
        let Some(to) = names.iter().max_by_key(|name| (is_sure(name), name.to)).map(|n| n.to)
        else {
            return names;
        };
        names.retain(|name| name.to == to);
        names.sort_by(|a, b| self.weight(b).total_cmp(&self.weight(a)));
        names
    }

    fn weight(&self, name: &Name) -> f32 {
        let is_own = name.languages.shares(self.languages);
        let foreign = if is_written(name) { FOREIGN } else { FOREIGN_GUESS };
        name.worth * if is_own { 1.0 } else { foreign }
    }

    fn add_filter(&mut self, filter: Filter, words: Range<usize>) {
        if !self.meaning.filters.iter().any(|(known, _)| *known == filter) {
            self.meaning.filters.push((filter, words));
        }
    }

    /// Adds the filter or sort order of a name such as "vegan" or "open now". Returns whether the
    /// name has one.
    fn ask(&mut self, name: &Name) -> bool {
        let asked = self.lexicon.records[name.concept as usize].asked;
        let Some(asked) = asked.filter(|_| is_written(name)) else { return false };
        self.add_wish(wish(asked), self.written(name.from..name.to));
        true
    }

    fn add_wish(&mut self, wish: Wish, words: Range<usize>) {
        match wish {
            Wish::Filter(filter) => self.add_filter(filter, words),
            Wish::Sort(sort) => self.meaning.sort = self.meaning.sort.or(Some(sort)),
        }
    }

    fn look_for(&mut self, found: &[Name]) {
        let Some(first) = found.first() else { return };
        let words = self.written(first.from..first.to);
        let mut senses: Vec<Sense> = Vec::new();
        for name in found {
            let concept = Concept(name.concept);
            // An incomplete "vegetarian" may still sort such dishes first. An incomplete "open" has
            // no effect.
            let is_vague = concept.record().asked.is_some() && concept.diet().is_none();
            if !is_vague && !senses.iter().any(|sense| sense.concept == concept) {
                senses.push(Sense { concept, weight: self.weight(name), how: name.how });
            }
        }
        senses.truncate(MAX_SENSES);
        if senses.is_empty() {
            self.meaning.plain.extend(words);
            return;
        }
        let (dish, beside) = self.place(senses[0].concept);
        self.meaning.parts.push(Part { words, senses, dish, beside });
        self.join = if beside { Join::With } else { Join::Same };
    }

    /// Returns which of the query's dishes the next concept belongs to, as a number, and whether it
    /// is a side dish.
    fn place(&self, concept: Concept) -> (usize, bool) {
        let last = self.meaning.parts.last().map_or(0, |part| part.dish);
        let is_dish = |concept: Concept| matches!(concept.kind(), Kind::Dish | Kind::Drink);
        let before = self.meaning.parts.iter().filter(|part| part.dish == last && !part.beside);
        let mut before = before.map(|part| part.senses[0].concept).filter(|c| is_dish(*c));
        if !is_dish(concept) {
            return (last, false);
        }
        let Some(main) = before.next() else {
            // An ingredient may be the main dish: "chicken and chips".
            let first = self.meaning.parts.last().map(|part| part.senses[0].concept.kind());
            let is_side = self.join != Join::Same && concept.comes_along();
            return (last, first == Some(Kind::Ingredient) && is_side);
        };
        let comes_along = concept.comes_along() && !main.comes_along();
        match self.join {
            Join::With => (last, true),
            Join::And | Join::Same if comes_along => (last, true),
            Join::And => (last + 1, false),
            Join::Same => (last, false),
        }
    }

    /// Handles a word that names no concept: "with", "and" and "or" connect dishes, and an unknown
    /// word is kept to be searched as plain text.
    fn pass(&mut self, at: usize) {
        let token = &self.tokens[at];
        if self.is(at, Small::With) {
            self.join = Join::With;
        } else if self.is(at, Small::And) || self.is(at, Small::Or) {
            self.join = Join::And;
        }
        if self.is(at, Small::Filler) {
            self.meaning.fillers.push(token.word);
        }
        if !self.lexicon.small.knows(token) && self.meaning.plain.last() != Some(&token.word) {
            self.meaning.plain.push(token.word);
        }
    }
}

fn is_written(name: &Name) -> bool {
    name.how == How::Written
}

/// Whether the name is that of an ingredient, which a dish can be without.
fn is_thing(name: &Name) -> bool {
    LEXICON.records[name.concept as usize].kind == Kind::Ingredient
}

/// Effect of a wish: a filter or a sort order.
enum Wish {
    Filter(Filter),
    Sort(Sort),
}

fn wish(asked: Condition) -> Wish {
    Wish::Filter(match asked {
        Condition::Vegan => Filter::Diet(Diet::Vegan),
        Condition::Vegetarian => Filter::Diet(Diet::Vegetarian),
        Condition::Halal => Filter::Diet(Diet::Halal),
        Condition::Kosher => Filter::Diet(Diet::Kosher),
        Condition::GlutenFree => Filter::Diet(Diet::GlutenFree),
        Condition::LactoseFree => Filter::Diet(Diet::LactoseFree),
        Condition::LowSugar => Filter::Diet(Diet::LowSugar),
        Condition::Organic => Filter::Diet(Diet::Organic),
        Condition::NoAlcohol => Filter::NoAlcohol,
        Condition::OpenNow => Filter::OpenNow,
        Condition::Delivery => Filter::Delivery,
        Condition::FreeDelivery => Filter::FreeDelivery,
        Condition::Pickup => Filter::Pickup,
        Condition::Offers => Filter::Offers,
        Condition::Near => return Wish::Sort(Sort::Nearest),
        Condition::Cheapest => return Wish::Sort(Sort::Cheapest),
        Condition::Fastest => return Wish::Sort(Sort::Fastest),
        Condition::Best => return Wish::Sort(Sort::Best),
    })
}

impl Concept {
    /// Diet that the concept asks for. `None` if it asks for none.
    pub fn diet(self) -> Option<Diet> {
        match wish(self.record().asked?) {
            Wish::Filter(Filter::Diet(diet)) => Some(diet),
            Wish::Filter(_) | Wish::Sort(_) => None,
        }
    }
}
