//! Decides once for each search what its unknown words may mean, from the menus and the word lists
//! together. A word that stands on a nearby menu is no typo.

use crate::error::SearchError;
use crate::index::Texts;
use crate::meaning::{BESIDE, How, Mistyped, corrections, is_known_word};
use crate::nearby::Nearby;
use crate::reading::{Correction, Reading, Role, Term};
use std::cmp::Reverse;

/// Maximum number of words that a mistyped one may mean.
const CANDIDATES: usize = 4;
/// Maximum number of similar words for which the nearby menus are checked.
const CHECKED: usize = 24;

/// Word that a mistyped one may mean, before the best are chosen.
struct Candidate<'a> {
    word: &'a str,
    cost: u32,
    /// Whether the word lists propose it.
    is_listed: bool,
    is_nearby: bool,
    documents: u32,
}

/// Checks the spelling of a search against the menus around the user.
pub(crate) struct Speller<'a, 'q> {
    pub(crate) texts: &'a Texts,
    pub(crate) nearby: &'a Nearby<'a, 'q>,
}

impl<'a> Speller<'a, '_> {
    /// Returns the terms of a text with their corrections. They lose those guesses of the word
    /// lists that the menus contradict.
    pub(crate) fn terms(&self, reading: &Reading) -> Result<Vec<Term>, SearchError> {
        let mut terms = reading.terms.clone();
        for name in terms.chunk_by_mut(|one, next| one.name == next.name) {
            let (mut has_unknown, mut keeps_guess) = (false, false);
            for term in name.iter_mut().filter(|term| !term.is_known()) {
                let is_last = term.place + 1 == reading.words().len();
                let is_contradicted = self.correct(term, is_last)?;
                if !is_known_word(&term.word) {
                    has_unknown = true;
                    keeps_guess |= !is_contradicted;
                }
            }
            let is_guessed = name[0].senses.iter().any(|it| matches!(it.how, How::Mistyped(_)));
            if is_guessed && has_unknown && !keeps_guess {
                name.iter_mut().for_each(drop_guess);
            }
        }
        Ok(terms)
    }

    fn is_nearby(&self, word: &str) -> Result<bool, SearchError> {
        Ok(self.nearby.has_word(&self.texts.dishes, word)?
            || self.nearby.has_word(&self.texts.restaurants, word)?)
    }

    /// Sets the corrections of a term. Returns whether the menus know better than the word lists
    /// what it means.
    fn correct(&self, term: &mut Term, is_last: bool) -> Result<bool, SearchError> {
        term.is_on_menu = self.is_nearby(&term.word)?;
        let Some(typed) = Mistyped::of(&term.word) else { return Ok(term.is_on_menu) };
        if term.is_on_menu {
            // Menus have the usual mistakes too, and one "chiken" must not hide all chicken.
            let usual = usual_spelling(&term.word);
            term.corrections.retain(|other| Some(&*other.word) == usual);
            return Ok(term.corrections.is_empty());
        }
        let mut all = self.candidates(term, &typed)?;
        let usable = all.iter().filter(|it| it.is_nearby || it.is_listed).map(|it| it.cost).min();
        let best = usable.or_else(|| all.first().map(|it| it.cost)).unwrap_or(0);
        let is_likely = |it: &Candidate<'_>| it.cost <= best + BESIDE;
        // A menu's "burgers" confirms the lists' "burger".
        let confirms = |word: &str| term.corrections.iter().any(|it| word.starts_with(&it.word));
        let is_contradicted = !term.corrections.is_empty()
            && !all.iter().any(|it| is_likely(it) && confirms(it.word));
        if is_last && !all.iter().any(|it| it.is_nearby) {
            all.extend(self.begun(&term.word, &typed)?);
        }
        let is_likely = |it: &Candidate<'_>| is_likely(it) && Mistyped::is_whole(it.cost);
        all.sort_by_key(|it| (!is_likely(it), !it.is_nearby));
        all.truncate(CANDIDATES);
        all.sort_by_key(|it| (it.cost, !it.is_listed));
        let correction = |it: &Candidate<'_>| Correction {
            word: it.word.to_owned(),
            cost: it.cost,
            is_likely: is_likely(it),
        };
        term.corrections = all.iter().map(correction).collect();
        Ok(is_contradicted)
    }

    /// Returns the similar words of the menus and of the word lists, the closest first.
    fn candidates<'t>(
        &self,
        term: &'t Term,
        typed: &Mistyped,
    ) -> Result<Vec<Candidate<'t>>, SearchError>
    where
        'a: 't,
    {
        let listed = term.corrections.iter().map(|it| (it.word.as_str(), it.cost, u32::MAX));
        let of_menus = self.texts.both().into_iter().flat_map(|it| it.dictionary.near(typed));
        let of_menus = of_menus.map(|(entry, cost)| (&*entry.text, cost, entry.documents()));
        let mut all =
            self.checked(listed.chain(of_menus).filter(|(word, ..)| *word != term.word))?;
        // A misspelling on a menu brings its usual spelling along, and comes after it.
        let Some(first) = all.first().filter(|it| !it.is_listed) else { return Ok(all) };
        if let Some(word) = usual_spelling(first.word) {
            let (cost, is_nearby) = (first.cost, self.is_nearby(word)?);
            all.retain(|it| it.word != word);
            all.insert(0, Candidate { word, cost, is_listed: true, is_nearby, documents: 0 });
        }
        Ok(all)
    }

    /// Returns the words of the menus whose beginning is similar to an incomplete word.
    fn begun(&self, word: &str, typed: &Mistyped) -> Result<Vec<Candidate<'a>>, SearchError> {
        let first = word.chars().next().map_or("", |letter| &word[..letter.len_utf8()]);
        let words = self.texts.both().into_iter().flat_map(|it| it.dictionary.beginning(first));
        self.checked(words.filter_map(|entry| {
            Some((&*entry.text, typed.cost_as_beginning(&entry.text)?, entry.documents()))
        }))
    }

    /// Looks up which of the closest words stand on a nearby menu. Each comes with its cost and its
    /// number of documents, which is `u32::MAX` for a word of the lists.
    fn checked<'t>(
        &self,
        words: impl Iterator<Item = (&'t str, u32, u32)>,
    ) -> Result<Vec<Candidate<'t>>, SearchError> {
        let mut all = Vec::from_iter(words.map(|(word, cost, documents)| Candidate {
            word,
            cost,
            is_listed: documents == u32::MAX,
            is_nearby: false,
            documents,
        }));
        all.sort_unstable_by_key(|it| (it.word, Reverse(it.documents)));
        all.dedup_by_key(|it| it.word);
        all.sort_by_key(|it| (it.cost, Reverse(it.documents)));
        all.truncate(CHECKED);
        for candidate in &mut all {
            candidate.is_nearby = self.is_nearby(candidate.word)?;
        }
        Ok(all)
    }
}

/// Returns the word of the lists that this one only spells in another way: "chicken" for "chiken".
fn usual_spelling(word: &str) -> Option<&'static str> {
    let (usual, _) = *corrections(word).first()?;
    Mistyped::of(word)?.is_spelling_of(usual).then_some(usual)
}

/// Removes the meanings that a term has only with a typo. The words of a guessed name, such as
/// "batter chicken", then count one by one.
fn drop_guess(term: &mut Term) {
    term.senses.retain(|sense| !matches!(sense.how, How::Mistyped(_)));
    if !term.senses.is_empty() {
        return;
    }
    (term.name, term.role) = (term.place, Role::Plain);
    if is_known_word(&term.word)
        && let [alone] = &Reading::of(&term.word, "").terms[..]
        && alone.is_known()
    {
        (term.senses, term.role) = (alone.senses.clone(), alone.role);
    }
}
