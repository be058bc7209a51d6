//! Reads what a search text excludes: "without nuts", "nut free", "I can't eat gluten".

use super::markers::{is_allergy, resembled};
use super::negation::Connection;
use super::{Filter, QueryReader, Wish, is_thing, is_written, wish};
use crate::meaning::allergens::allergens_named_by_words;
use crate::meaning::concept::Concept;
use crate::meaning::data::Kind;
use crate::meaning::grammar::Small;
use crate::meaning::language::Languages;
use crate::meaning::names::{How, Name};
use crate::meaning::tokens::Before;
use domain::menu::{Allergen, Diet};
use std::ops::Range;

/// Languages in which "no" is a negation. In Portuguese it means "in the".
pub(super) const NO_NEGATES: Languages =
    Languages(Languages::EN.0 | Languages::ES.0 | Languages::IT.0);

/// Returns whether a name is that of an allergen, or of something that a diet avoids.
pub(super) fn is_avoided(name: &Name) -> bool {
    Concept(name.concept).is_avoided()
}

/// Returns whether a name is that of an allergen which is no meal by itself. Beside an excluded
/// thing it is excluded too: "no eggs nuts". The fish of "no eggs fish" is wanted.
pub(super) fn is_rarely_wanted(name: &Name) -> bool {
    let is_meal = |it| matches!(it, Allergen::Fish | Allergen::Crustaceans | Allergen::Molluscs);
    let brings = &Concept(name.concept).record().brings;
    is_avoided(name) && brings.iter().any(|it| !is_meal(*it))
}

/// Filters, or the sort order, that "without" and a concept ask for.
fn wishes_without(concept: Concept) -> Vec<Wish> {
    let record = concept.record();
    if let Some(asked) = record.without.and_then(|wish| Concept(wish).record().asked) {
        vec![wish(asked)]
    } else if record.allergen.is_none() {
        vec![Wish::Filter(Filter::Without(concept))]
    } else {
        // Some names stand for several allergens: "shellfish" for two.
        record.brings.iter().map(|it| Wish::Filter(Filter::FreeOf(*it))).collect()
    }
}

impl QueryReader<'_> {
    /// Reads the exclusion that starts at a token, and returns the position after it. `None` if
    /// none starts there. `found` has the names that start at the token.
    pub(super) fn exclusion(&mut self, at: usize, found: &[Name]) -> Option<usize> {
        if self.negates(at) && !self.is_phrase(at, found) {
            return self.denied(at);
        }
        let end = found.first().map_or(at + 1, |name| name.to);
        let thing = found.iter().find(|name| is_thing(name) && is_written(name)).copied();
        let Some(thing) = thing else { return self.other_exclusion(at, found) };
        if self.is_verb(&thing) {
            return None;
        }
        let end = if self.is_free(end, Some(&thing)) {
            end + 1
        } else if self.is_mistyped_free(&thing) {
            self.guess(filters_without([Concept(thing.concept)]), at..end + 1);
            return Some(end + 1);
        } else if is_avoided(&thing) && self.is_in_list_before_free(end, Some(thing)) {
            end
        } else if let Some(end) = self.negation_at_end(&thing) {
            end
        } else if end == thing.to && self.is_loose_allergen(&thing) {
            self.guess(filters_without([Concept(thing.concept)]), at..end);
            return Some(end);
        } else {
            return None;
        };
        self.deny(&thing, at..end);
        Some(end)
    }

    /// Returns whether an allergen belongs to no dish, in a text that speaks of an allergy:
    /// "allergic to nuts as well as sesame".
    fn is_loose_allergen(&self, thing: &Name) -> bool {
        let is_food = |it: &Name| is_written(it) && Concept(it.concept).kind() != Kind::Wish;
        let is_joined = |at| self.is(at, Small::With) || self.is(at, Small::But);
        is_rarely_wanted(thing)
            && self.tokens.iter().any(is_allergy)
            && !thing.from.checked_sub(1).is_some_and(is_joined)
            && !self.best(thing.to).iter().any(is_food)
    }

    /// Reads an exclusion that begins with something else than a known ingredient: "nutt free",
    /// "glutenfrie", "sardine allergy".
    fn other_exclusion(&mut self, at: usize, found: &[Name]) -> Option<usize> {
        if let Some(name) = found.iter().find(|name| is_written(name)) {
            let is_excluded = Concept(name.concept).kind() == Kind::Dish
                && self.is_free(name.to, Some(name))
                && !self.named_allergens(at..name.to).is_empty();
            return is_excluded.then(|| {
                self.deny(name, at..name.to + 1);
                name.to + 1
            });
        }
        if self.is_small(at) {
            return None;
        }
        if let Some(name) = found.first().filter(|name| matches!(name.how, How::Mistyped(_)))
            && let Some(diet @ (Diet::GlutenFree | Diet::LactoseFree)) =
                Concept(name.concept).diet()
        {
            self.guess(vec![Filter::Diet(diet)], at..name.to);
            return Some(name.to);
        }
        let end = found.first().map_or(at + 1, |name| name.to);
        let is_free = self.is_free(end, None);
        if !is_free && !self.is_in_list_before_free(end, None) {
            return None;
        }
        let ((filters, _), end) = (self.guesses(at), end + usize::from(is_free));
        (is_free || !filters.is_empty()).then(|| {
            self.guess(filters, at..end);
            end
        })
    }

    /// Returns whether the token at `at` excludes the word before it, as "free" and "allergy" do.
    /// `thing` is that word, if it is known.
    pub(super) fn is_free(&self, at: usize, thing: Option<&Name>) -> bool {
        // "Los" is also an article, and "less" may begin an amount.
        let is_amount = self.amount.as_ref().is_some_and(|amount| amount.contains(&at));
        if !self.is(at, Small::Free) || self.is(at, Small::Link) || is_amount {
            return false;
        }
        if self.tokens[at].word == self.tokens[at - 1].word {
            return true;
        }
        if self.best(at).iter().any(is_written) {
            // "Fish free delivery" asks for fish.
            return thing.is_some_and(is_rarely_wanted);
        }
        let object = self.object(at + 1, true).filter(|_| self.negates(at));
        let Some(object) = object else { return true };
        // The word may refer to what follows: "fish allergic to nuts", "pollo alergia huevo".
        let is_allergen = self.is_allergen(object);
        if self.is(at + 1, Small::Towards) {
            return !is_allergen && thing.is_some_and(is_rarely_wanted);
        }
        let puts_thing_first = Languages(Languages::EN.0 | Languages::DE.0);
        let is_cause = match thing {
            Some(thing) => is_avoided(thing) && thing.languages.shares(puts_thing_first),
            None => self.is_allergen(at - 1),
        };
        !is_allergen || is_cause && self.tokens[at].before == Before::Nothing
    }

    /// Longest ingredient that starts at a token, even if it only begins the name of a dish.
    pub(super) fn thing_at(&self, at: usize) -> Option<Name> {
        let things = self.names.at(at).into_iter().filter(|it| is_thing(it) && is_written(it));
        things.max_by_key(|it| (it.to, it.exact, is_avoided(it)))
    }

    /// Returns whether an allergen starts at a token, perhaps a mistyped one.
    pub(super) fn is_allergen(&self, at: usize) -> bool {
        self.thing_at(at).is_some_and(|it| is_avoided(&it))
            || at < self.tokens.len() && !self.guesses(at).0.is_empty()
    }

    /// Returns whether the name of a dish reaches into an exclusion, as "chicken with cashews" does
    /// in "chicken no cashews" and in "chicken cashew allergy".
    pub(super) fn hides_exclusion(&self, name: &Name) -> bool {
        let is_dish = matches!(Concept(name.concept).kind(), Kind::Dish | Kind::Drink);
        let hides = |at: usize| {
            if self.is(at, Small::Without) {
                let is_no = |it: Name| self.is(at, Small::Link) && it.languages.shares(NO_NEGATES);
                return self.thing_at(at + 1).is_some_and(|it| it.to > name.to || is_no(it));
            }
            self.is(name.to, Small::Free) && self.thing_at(at).is_some_and(|it| is_avoided(&it))
        };
        is_dish && (name.from + 1..name.to).any(hides)
    }

    /// Returns whether a name of food is a verb here, as the Spanish "soy" in "soy vegano".
    pub(super) fn is_verb(&self, name: &Name) -> bool {
        let is_diet = |next: &Name| is_written(next) && Concept(next.concept).diet().is_some();
        name.to == name.from + 1
            && self.is(name.from, Small::Filler)
            && is_thing(name)
            && (self.negates(name.to) && name.to + 1 < self.tokens.len() && !self.is_soy_free(name)
                || self.best(name.to).iter().any(is_diet))
    }

    /// Returns whether an English word follows, as in "soy allergy noodles".
    fn is_soy_free(&self, name: &Name) -> bool {
        ["free", "allergy", "allergies", "allergic", "intolerant", "intolerance"]
            .contains(&self.tokens[name.to].text.as_str())
    }

    /// Returns whether a mistyped or incomplete "free" follows an allergen. "Gluten fre" must not
    /// find dishes with gluten.
    fn is_mistyped_free(&self, thing: &Name) -> bool {
        let resembles = |word: &str| {
            word.starts_with("fr") && word.len() <= "freee".len()
                || ["fere", "feee"].contains(&word)
        };
        is_avoided(thing)
            && self.tokens.get(thing.to).is_some_and(|next| {
                resembles(&next.text)
                    && !self.is_small(thing.to)
                    && !self.lexicon.words.contains_key(&next.text)
                    || ["safe", "fee"].contains(&next.text.as_str())
            })
    }

    pub(super) fn is_small(&self, at: usize) -> bool {
        self.lexicon.small.knows(&self.tokens[at])
    }

    /// Returns whether a token excludes what follows, as "without", "free from" and "anything but"
    /// do.
    fn negates(&self, at: usize) -> bool {
        let is_exception = at > 0 && self.is(at - 1, Small::Anything) && self.is(at, Small::But);
        let is_zero = self.tokens.get(at).is_some_and(|it| ["zero", "cero"].contains(&&*it.text));
        is_exception
            || is_zero && self.thing_at(at + 1).is_some_and(|it| is_rarely_wanted(&it))
            || self.is(at, Small::Without)
            || self.is(at, Small::Free) && self.is(at + 1, Small::Link)
    }

    /// Returns whether a negation is part of a name, as in "no delivery fee". "Sin gluten" does not
    /// count, since a list may follow.
    fn is_phrase(&self, at: usize, found: &[Name]) -> bool {
        let Some(phrase) = found.first().filter(|name| name.to > at + 1 && is_written(name)) else {
            return false;
        };
        let says_the_same = |name: &Name| {
            name.to == phrase.to && Concept(name.concept).record().without == Some(phrase.concept)
        };
        !self.best(at + 1).iter().any(says_the_same)
    }

    /// Returns whether the word before `end` begins a list that ends with "free": "gluten and dairy
    /// free". `first` is that word, if it is known.
    fn is_in_list_before_free(&self, mut end: usize, first: Option<Name>) -> bool {
        let is_bare = first.is_some_and(|it| it.to == it.from + 1 && is_rarely_wanted(&it));
        let mut has_and = false;
        while end < self.tokens.len() && !self.is(end, Small::Without) {
            let (connection, at) = self.connection(end);
            let is_negated = self.is(at - 1, Small::Without);
            if at == self.tokens.len() || is_negated || connection == Connection::Space && !is_bare
            {
                return false;
            }
            has_and |= connection >= Connection::And;
            let found = self.best(at);
            let next = found.iter().find(|name| is_thing(name)).or(found.first());
            end = next.map_or(at + 1, |name| name.to);
            // "Lactose free" and "laktosefrei" are names of a diet.
            let word = &self.tokens[end - 1].text;
            let diet = next.and_then(|name| Concept(name.concept).diet());
            let diet = diet.filter(|_| word.contains("frei") || word.ends_with("free"));
            if diet.is_some() {
                // "Milk lactose free" asks for milk, and "flour gluten free" for flour.
                let name = first.map(|it| Concept(it.concept).name());
                let is_version = name == Some("milk") && diet == Some(Diet::LactoseFree)
                    || name == Some("gluten_grain");
                return has_and || is_bare && !is_version;
            }
            if self.is_free(end, next.filter(|it| is_written(it))) {
                return has_and || is_bare;
            }
            if !self.is_allergen(at)
                && (connection == Connection::Space
                    || next.is_some_and(|it| is_written(it) && !is_thing(it)))
            {
                return false;
            }
        }
        false
    }

    /// Returns the position after a negation that ends the clause, as in "Fisch mag ich nicht" and
    /// "las nueces me dan alergia". `None` if there is none, or if other food comes first.
    fn negation_at_end(&self, thing: &Name) -> Option<usize> {
        let last = (thing.to..self.tokens.len()).find(|at| self.is(*at, Small::Without))?;
        let ends = self
            .tokens
            .get(last + 1)
            .is_none_or(|next| next.before == Before::Break && !self.is_allergen(last + 1));
        let is_allergy = is_avoided(thing) && is_allergy(&self.tokens[last]);
        let is_passed =
            |at| self.is(at, Small::Filler) || is_allergy && !self.best(at).iter().any(is_written);
        // "Fish without" is still being typed.
        let is_complete = thing.to < last || is_rarely_wanted(thing);
        (ends && is_complete && (thing.to..last).all(is_passed)).then_some(last + 1)
    }

    /// Returns the position of the first word that a negation can refer to. `None` if the sentence
    /// ends before, or if it says "I don't know".
    pub(super) fn object(&self, mut at: usize, is_first: bool) -> Option<usize> {
        loop {
            // "Allergies: nuts" goes on after the sign.
            let ends =
                self.tokens.get(at)?.before == Before::Break && is_first && !self.is_allergen(at);
            if ends || self.is(at, Small::Undecided) {
                return None;
            }
            let is_passed = [Small::Link, Small::Filler].iter().any(|role| self.is(at, *role))
                || is_first && (self.is(at, Small::Without) || self.is(at, Small::With));
            if !is_passed || self.best(at).iter().any(|it| is_written(it) && !self.is_verb(it)) {
                return Some(at);
            }
            at += 1;
        }
    }

    /// Exclusions that a mistyped, incomplete or rare word may stand for, and the position after
    /// it. There are none for a known word.
    pub(super) fn guesses(&self, at: usize) -> (Vec<Filter>, usize) {
        let names = self.names.at(at);
        let known = names.iter().filter(|it| is_written(it)).map(|it| it.to).max();
        let guessed = names.iter().filter(|it| is_avoided(it) && Some(it.to) > known);
        let best = guessed.max_by(|a, b| a.to.cmp(&b.to).then(a.worth.total_cmp(&b.worth)));
        let to = best.map_or(at + 1, |name| name.to);
        if self.is_small(at) || known.is_some() && best.is_none() {
            return (Vec::new(), to);
        }
        let mut filters = self.named_allergens(at..to);
        if to == at + 1 {
            filters.extend(filters_without(resembled(&self.tokens[at].text)));
        }
        if filters.is_empty() {
            filters = filters_without(best.map(|name| Concept(name.concept)));
        }
        (filters, to)
    }

    /// Filters for the allergens that some tokens would name on a menu.
    pub(super) fn named_allergens(&self, tokens: Range<usize>) -> Vec<Filter> {
        let words: Vec<_> = self.tokens[tokens].iter().map(|it| it.text.as_str()).collect();
        allergens_named_by_words(&words.join(" ")).into_iter().map(Filter::FreeOf).collect()
    }

    /// Marks the words of an exclusion as unclear, and adds the filters that they may mean.
    pub(super) fn guess(&mut self, filters: Vec<Filter>, tokens: Range<usize>) {
        let words = self.written(tokens);
        self.meaning.guessed.extend(filters.into_iter().map(|filter| (filter, words.clone())));
        self.meaning.unclear.extend(words);
    }

    pub(super) fn deny(&mut self, name: &Name, tokens: Range<usize>) {
        let words = self.written(tokens.clone());
        // A diet can rest on a dish's words alone, which is not enough for an allergy.
        if Concept(name.concept).record().allergen == Some(Allergen::Gluten)
            && self.tokens[tokens.clone()].iter().any(is_allergy)
        {
            self.add_filter(Filter::FreeOf(Allergen::Gluten), words.clone());
        }
        for wish in wishes_without(Concept(name.concept)) {
            self.add_wish(wish, words.clone());
        }
        // "No cheese" is a matter of taste, and "allergic to cheese" is not.
        let is_seafood = Concept(name.concept).name() == "seafood";
        if is_seafood || !is_avoided(name) && self.tokens[tokens].iter().any(is_allergy) {
            for filter in self.named_allergens(name.from..name.to) {
                self.add_filter(filter, words.clone());
            }
        }
    }

    /// Marks words such as "allergy" as unclear if the text excludes nothing.
    pub(super) fn report_unused_allergy(&mut self) {
        let excludes = |it| matches!(it, Filter::Diet(_) | Filter::FreeOf(_) | Filter::Without(_));
        let meaning = &mut self.meaning;
        if meaning.unclear.is_empty() && !meaning.filters.iter().any(|(it, _)| excludes(*it)) {
            meaning
                .unclear
                .extend(self.tokens.iter().filter(|it| is_allergy(it)).map(|it| it.word));
        }
    }
}

fn filters_without(concepts: impl IntoIterator<Item = Concept>) -> Vec<Filter> {
    let wishes = concepts.into_iter().flat_map(wishes_without);
    let filters = wishes.filter_map(|wish| match wish {
        Wish::Filter(filter) => Some(filter),
        Wish::Sort(_) => None,
    });
    filters.collect()
}
