//! Reads the list after a negation: "without nuts and milk", "no egg noodles".

use super::exclude::{NO_NEGATES, is_avoided, is_rarely_wanted};
use super::markers::is_allergy;
use super::{QueryReader, is_thing, is_written};
use crate::meaning::concept::Concept;
use crate::meaning::data::Kind;
use crate::meaning::grammar::Small;
use crate::meaning::tokens::Before;

/// Maximum number of unknown words between "without" and an allergen.
const MAX_STRANGE: usize = 4;

/// Connection of a word to the negation before it, from the loosest to the closest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Connection {
    /// The word follows an excluded thing without any sign.
    Space,
    Comma,
    And,
    /// "Or", or another negation.
    Nor,
    /// The word is the first after the negation.
    First,
}

impl QueryReader<'_> {
    /// Reads the words or the sign between two items of a list. Returns the position after them.
    pub(super) fn connection(&self, mut at: usize) -> (Connection, usize) {
        let mut connection = match self.tokens.get(at).map(|token| token.before) {
            Some(Before::And) => Connection::And,
            Some(Before::Break) => Connection::Comma,
            Some(Before::Nothing) | None => Connection::Space,
        };
        loop {
            if self.is(at, Small::Or) || self.is(at, Small::Without) {
                connection = Connection::Nor;
            } else if self.is(at, Small::And) {
                connection = connection.max(Connection::And);
            } else {
                return (connection, at);
            }
            at += 1;
        }
    }

    /// Reads an exclusion such as "without nuts and milk". Returns the position after it. `None` if
    /// no concept follows.
    pub(super) fn denied(&mut self, at: usize) -> Option<usize> {
        let (mut end, mut connection, mut place) = (None, Connection::First, at + 1);
        while let Some(object) = self.object(place, end.is_none()) {
            let Some(mut to) = self.deny_item(at, object, connection) else { break };
            // The sauce of "ohne Erdnusssauce" is not wanted.
            while self.tokens.get(to).is_some_and(|it| it.word == self.tokens[to - 1].word) {
                if let Some(part) = self.thing_at(to).filter(is_avoided) {
                    self.deny(&part, at..part.to);
                }
                to += 1;
            }
            // The "allergy" of "no eggs, nut allergy chicken" does not exclude the chicken.
            if self.is_free(to, self.thing_at(object).as_ref()) {
                return Some(to + 1);
            }
            // An unknown word does not end a list: "no milk powder or nuts".
            let (after, next) = self.connection(to + 1);
            let is_unknown =
                self.connection(to).0 == Connection::Space && !self.best(to).iter().any(is_written);
            if after > Connection::Space
                && is_unknown
                && self.is_allergen(next)
                && !self.is_allergen(to)
            {
                to += 1;
            }
            end = Some(to);
            (connection, place) = self.connection(to);
            // Another negation is read by itself, since it may begin a name: "no delivery fee".
            if (to..place).any(|at| self.is(at, Small::Without)) {
                break;
            }
        }
        end
    }

    /// Excludes the thing at `object`, if the negation at `at` refers to it. Returns its end.
    fn deny_item(&mut self, at: usize, object: usize, connection: Connection) -> Option<usize> {
        let found = self.best(object);
        let written = found.iter().find(|name| is_thing(name) && is_written(name));
        let written = written.or_else(|| found.first().filter(|name| is_written(name))).copied();
        let (guesses, guessed_to) = self.guesses(object);
        if !guesses.is_empty() {
            // A word without "and" or a comma before it may be a mistyped dish.
            if connection == Connection::Space
                && found.first().is_some_and(|it| !is_rarely_wanted(it))
            {
                return None;
            }
            let from = if connection == Connection::First { at } else { object };
            self.guess(guesses, from..guessed_to);
            return Some(guessed_to);
        }
        let Some(name) = written.or_else(|| self.thing_at(object)) else {
            return self.deny_unknown(at, object, connection);
        };
        let is_article = object == at + 1 && self.is(at, Small::Link);
        let concept = Concept(name.concept);
        let start = self.thing_at(object).filter(|it| it.to < name.to && concept.diet().is_none());
        let is_last =
            name.to == self.tokens.len() || self.connection(name.to).0 > Connection::Space;
        let counts = match connection {
            // "Allergy friendly pizza".
            Connection::First
                if is_allergy(&self.tokens[at]) && !self.is(at + 1, Small::Towards) =>
            {
                is_thing(&name) || !self.named_allergens(object..name.to).is_empty()
            }
            Connection::First => !is_article || name.languages.shares(NO_NEGATES),
            Connection::Nor => concept.record().asked.is_none(),
            Connection::And => {
                let is_sauce = Concept::named("sauce").is_some_and(|sauce| concept.is(sauce));
                is_thing(&name) || is_sauce || start.is_some_and(|it| is_avoided(&it))
            }
            Connection::Comma => is_thing(&name),
            Connection::Space => {
                is_rarely_wanted(&name) && (is_last || concept.families().next().is_none())
                    || is_avoided(&name) && is_last && is_allergy(&self.tokens[at])
            }
        };
        if !counts {
            return None;
        }
        if let Some(start) = start {
            // "No egg noodles" asks for noodles, but "soup without egg noodles" does not.
            let has_dish =
                self.meaning.parts.iter().any(|it| it.senses[0].concept.kind() == Kind::Dish);
            let is_rest_wanted = !has_dish
                && !self.is(at, Small::But)
                && (is_avoided(&start) || self.best(start.to).iter().any(is_written));
            if is_rest_wanted || is_avoided(&start) {
                self.deny(&start, at..start.to);
            }
            if is_rest_wanted {
                return Some(start.to);
            }
        }
        self.deny(&name, at..name.to);
        Some(name.to)
    }

    /// Reports an unknown word after the negation at `at`. Returns the position after it.
    fn deny_unknown(&mut self, at: usize, object: usize, connection: Connection) -> Option<usize> {
        let is_first = connection == Connection::First;
        if connection == Connection::Space || !is_first && self.is_small(object) {
            return None;
        }
        let is_listed = self.connection(object + 1).0 > Connection::Space;
        // Unknown words before the allergen: "Ohne diese verflixten Nüsse".
        let mut near = object + 1..=object + MAX_STRANGE;
        let next = near.find(|at| self.best(*at).iter().any(is_written));
        let next = next.and_then(|at| self.thing_at(at)).filter(is_avoided);
        if let Some(allergen) = next.filter(|_| !is_listed) {
            self.deny(&allergen, at..allergen.to);
            return Some(allergen.to);
        }
        if connection == Connection::Comma && !is_listed {
            return None;
        }
        self.guess(Vec::new(), if is_first { at } else { object }..object + 1);
        Some(object + 1)
    }
}
