//! Reads what a search text excludes: "without nuts", "nut free", "I can't eat gluten".

use super::{Filter, QueryReader, is_thing, is_written};
use crate::meaning::concept::Concept;
use crate::meaning::grammar::Small;
use crate::meaning::language::Languages;
use crate::meaning::names::Name;
use crate::meaning::tokens::Before;
use std::ops::Range;

/// Maximum number of unknown words between "without" and an allergen.
const MAX_STRANGE: usize = 2;
/// Languages in which "no" is a negation. In Portuguese it means "in the".
const NO_NEGATES: Languages = Languages(Languages::EN.0 | Languages::ES.0 | Languages::IT.0);

/// Returns whether a name is that of an allergen, or of something that a diet avoids.
fn is_avoided(name: &Name) -> bool {
    let record = Concept(name.concept).record();
    record.allergen.is_some() || record.without.is_some()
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
        if thing.is_some_and(|thing| self.is_verb(&thing)) {
            return None;
        }
        // "Free delivery" does not exclude the word before it, and neither does the article "los".
        let is_free = self.is(end, Small::Free)
            && !self.is(end, Small::Link)
            && !self.best(end).iter().any(is_written);
        let Some(thing) = thing else {
            // "Nutt free" must not find dishes with nuts, and "nutt" is not guessed.
            let is_known = found.iter().any(is_written) || self.is_small(at);
            let is_unclear = is_free && !is_known;
            let words = is_unclear.then(|| self.written(at..end + 1));
            self.meaning.unclear.extend(words.into_iter().flatten());
            return is_unclear.then_some(end + 1);
        };
        if !is_free && self.is_mistyped_free(&thing) {
            let words = self.written(at..end + 1);
            self.meaning.unclear.extend(words);
            return Some(end + 1);
        }
        let end = if is_free {
            end + 1
        } else if self.is_in_list_before_free(&thing) {
            end
        } else {
            self.negation_at_end(end)?
        };
        self.deny(thing.concept, at..end);
        Some(end)
    }

    /// Returns whether a name of food is a verb here, as the Spanish "soy" in "soy vegano".
    pub(super) fn is_verb(&self, name: &Name) -> bool {
        let is_diet = |next: &Name| is_written(next) && Concept(next.concept).diet().is_some();
        name.to == name.from + 1
            && self.is(name.from, Small::Filler)
            && is_thing(name)
            && (self.negates(name.to) && name.to + 1 < self.tokens.len()
                || self.best(name.to).iter().any(is_diet))
    }

    /// Returns whether a mistyped or incomplete "free" follows an allergen. "Gluten fre" must not
    /// find dishes with gluten.
    fn is_mistyped_free(&self, thing: &Name) -> bool {
        let resembles = |word: &str| word.starts_with("fr") && word.len() <= "freee".len();
        is_avoided(thing)
            && self.tokens.get(thing.to).is_some_and(|next| {
                resembles(&next.text)
                    && !self.is_small(thing.to)
                    && !self.lexicon.words.contains_key(&next.text)
            })
    }

    fn is_small(&self, at: usize) -> bool {
        self.lexicon.small.knows(&self.tokens[at])
    }

    /// Returns whether a token excludes what follows, as "without", "free from" and "anything but"
    /// do.
    fn negates(&self, at: usize) -> bool {
        let is_exception = at > 0 && self.is(at - 1, Small::Anything) && self.is(at, Small::But);
        is_exception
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

    /// Returns whether an allergen begins a list that ends with "free": "gluten and dairy free".
    fn is_in_list_before_free(&self, thing: &Name) -> bool {
        let (mut last, mut has_and) = (*thing, false);
        loop {
            let sign = self.tokens.get(last.to).map_or(Before::Nothing, |token| token.before);
            let is_and = self.is(last.to, Small::And);
            if !is_avoided(&last) || !is_and && sign == Before::Nothing {
                return false;
            }
            has_and |= is_and || sign == Before::And;
            let found = self.best(last.to + usize::from(is_and));
            let Some(next) = found.iter().find(|name| is_thing(name)).or(found.first()) else {
                return false;
            };
            // "Lactose free" and "laktosefrei" are names of a diet.
            let word = &self.tokens[next.to - 1].text;
            let is_free_diet = Concept(next.concept).diet().is_some()
                && (word.contains("frei") || word.ends_with("free"));
            if is_free_diet || self.is(next.to, Small::Free) {
                return has_and;
            }
            last = *next;
        }
    }

    /// Returns the end of the text if only a negation follows, as in "Fisch mag ich nicht".
    fn negation_at_end(&self, from: usize) -> Option<usize> {
        let last = self.tokens.len() - 1;
        let is_negated = from < last
            && (from..last).all(|at| self.is(at, Small::Filler))
            && self.is(last, Small::Without);
        is_negated.then_some(last + 1)
    }

    /// Returns the position of the first word that a negation can refer to. `None` if the sentence
    /// ends before, or if it says "I don't know".
    fn object(&self, mut at: usize, is_first: bool) -> Option<usize> {
        loop {
            let ends = is_first && self.tokens.get(at)?.before == Before::Break;
            if ends || self.is(at, Small::Undecided) {
                return None;
            }
            let is_passed = [Small::Link, Small::Filler].iter().any(|role| self.is(at, *role))
                || is_first && self.is(at, Small::Without);
            if !is_passed || self.best(at).iter().any(is_written) {
                return Some(at);
            }
            at += 1;
        }
    }

    /// Reads an exclusion such as "without nuts and milk". Returns the position after it. `None` if
    /// no concept follows.
    fn denied(&mut self, at: usize) -> Option<usize> {
        let mut end = None;
        let mut place = at + 1;
        loop {
            let Some(object) = self.object(place, end.is_none()) else { return end };
            let found = self.best(object);
            let thing = found.iter().find(|name| is_thing(name) && is_written(name));
            let thing = thing.or_else(|| found.first().filter(|name| is_written(name)));
            let is_article = object == at + 1 && self.is(at, Small::Link);
            match thing.copied() {
                Some(thing) if is_article && !thing.languages.shares(NO_NEGATES) => return None,
                Some(thing) if end.is_none() || is_thing(&thing) => {
                    self.deny(thing.concept, at..thing.to);
                    end = Some(thing.to);
                    place = thing.to;
                }
                None if end.is_none() && object < self.tokens.len() => {
                    // Unknown words before the allergen: "Ohne diese verflixten Nüsse".
                    if let Some(allergen) = self.allergen_after(object) {
                        place = allergen;
                        continue;
                    }
                    // The excluded word may be an allergen, so it is not guessed.
                    let words = self.written(at..object + 1);
                    self.meaning.unclear.extend(words);
                    return Some(object + 1);
                }
                Some(_) | None => return end,
            }
            let goes_on = [Small::And, Small::Or, Small::Without];
            let before = place;
            while goes_on.iter().any(|role| self.is(place, *role)) {
                place += 1;
            }
            let sign = self.tokens.get(place).map(|token| token.before);
            if place == before && sign.is_none_or(|sign| sign == Before::Nothing) {
                return end;
            }
        }
    }

    /// Returns the position of an allergen that follows closely. `None` if there is none.
    fn allergen_after(&self, place: usize) -> Option<usize> {
        let is_allergen =
            |name: &Name| is_written(name) && Concept(name.concept).record().allergen.is_some();
        (place + 1..=place + MAX_STRANGE).find(|at| self.best(*at).iter().any(is_allergen))
    }

    fn deny(&mut self, concept: u16, tokens: Range<usize>) {
        let record = Concept(concept).record();
        let words = self.written(tokens);
        if let Some(asked) = record.without.and_then(|wish| Concept(wish).record().asked) {
            self.add_wish(asked, words);
        } else if record.allergen.is_none() {
            self.add_filter(Filter::Without(Concept(concept)), words);
        } else {
            // Some names stand for several allergens: "shellfish" for two.
            for allergen in &record.brings {
                self.add_filter(Filter::FreeOf(*allergen), words.clone());
            }
        }
    }
}
