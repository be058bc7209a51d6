//! Expands a typed word to the words on menus that it may mean, each with a weight.
//!
//! The fuzzy and prefix queries of Tantivy give every match the same score. "Pizza" and "piazza"
//! would then be equally good answers to "pizza".

use crate::clause::{Clause, Conditions};
use crate::collect::WordFacts;
use crate::concept_words::Grade;
use crate::dictionary::{Corrections, Typos};
use crate::error::SearchError;
use crate::ladder::RARE_DOCUMENTS;
use crate::meaning::{How, Kind, Sense, is_known_word};
use crate::postings::{Postings, TextIndex};
use crate::query::{Section, Way, Weights};
use crate::reading::{self, Reading, Role};
use crate::schema::{Searched, SearchedFields};
use std::collections::BTreeMap;
use tantivy::Term;
use tantivy::schema::Field;

/// Maximum number of words in one field that a typed prefix can stand for.
const MAX_PREFIX_WORDS: usize = 50;
/// Maximum number of words in one field that are found by correcting one typo.
const MAX_ONE_TYPO_WORDS: usize = 50;
/// Maximum number of words in one field that are found by correcting two typos.
const MAX_TWO_TYPOS_WORDS: usize = 20;
/// Minimum length of a prefix if the query has only one word. A single letter would match too much.
const MIN_PREFIX_LETTERS: usize = 2;
/// Minimum length of a word in which one typo is corrected. Too many words differ from "tea" by one
/// letter.
const MIN_ONE_TYPO_LETTERS: usize = 4;
/// Minimum length of an incomplete word in which a typo is corrected.
const MIN_PREFIX_TYPO_LETTERS: usize = 5;
/// Minimum length of a word in which two typos are corrected.
const MIN_TWO_TYPOS_LETTERS: usize = 8;
/// Minimum length of each part when a word is split in two.
const MIN_PART_LETTERS: usize = 3;
/// Score of a concept before weights are applied. It is about the text score of a word that few
/// dishes have.
const CONCEPT_SCORE: f32 = 5.0;
/// Weight of a title that contains the typed word but is not that food: a "Coffee sundae" for the
/// query "coffee".
const ONLY_THE_WORD: f32 = 0.15;
/// Weight of a match with a dish that only has the family and the ingredients of the searched one:
/// a pizza with tuna for the query "Pizza Tonno".
const COMPOSED: f32 = 0.8;
/// Share of the best correction's weight that others need in order to be tried together with it.
const LIKELY_CORRECTION: f32 = 0.9;

/// Strictness of a lookup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Step {
    /// The whole text is the name of a restaurant or the title of a dish.
    WholeName,
    /// Known words match what they name. Other words match literally, or as a prefix.
    Close,
    /// Like `Close`, and typos are corrected in rare words.
    RareTypos,
    /// Known words also match wherever a menu mentions them.
    Loose,
    /// Like `Loose`, and typos are corrected in all unknown words and in the prefix of the last.
    AllTypos,
}

/// Search terms to look up in the index, and the strictness with which they must match.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Lookup<'a> {
    pub(crate) reading: &'a Reading,
    /// Terms of the parsed query, or only some of them if it is relaxed.
    pub(crate) terms: &'a [reading::Term],
    pub(crate) step: Step,
}

impl Lookup<'_> {
    /// Whether concepts decide the score, and not only the text.
    pub(crate) fn has_concepts(&self) -> bool {
        self.terms.is_empty() || self.terms.iter().any(|term| self.is_by_concept(term))
    }

    /// Returns whether no word is corrected, loosened or left out.
    pub(crate) fn is_as_typed(&self) -> bool {
        matches!(self.step, Step::WholeName | Step::Close) && self.terms == self.reading.terms
    }

    /// Whether a term is looked up by its concept rather than by its letters, at the current
    /// strictness of the search.
    fn is_by_concept(&self, term: &reading::Term) -> bool {
        let is_mistyped = matches!(term.how(), Some(How::Mistyped(_)));
        term.is_known() || is_mistyped && self.step == Step::RareTypos
    }

    /// Returns whether a term matches wherever a menu mentions it. A drink never does, since a stew
    /// "in red wine" is none. Neither does a dish with further terms or filters: a chicken wrap
    /// with salad is no "chicken salad". Neither does a dish for which the data files name a
    /// substitute.
    fn is_loose(&self, term: &reading::Term) -> bool {
        let is_drink = term.senses.first().is_some_and(|it| it.concept.kind() == Kind::Drink);
        let has_more = self.terms.len() > 1 || self.reading.filters_dishes();
        let has_substitute = term.senses.first().is_some_and(|it| it.concept.has_substitute());
        let is_strict = is_drink || term.role >= Role::Dish && (has_more || has_substitute);
        matches!(self.step, Step::Loose | Step::AllTypos) && !(term.is_known() && is_strict)
    }

    /// Returns the meanings of a search term that are allowed at the current strictness of the
    /// lookup.
    fn senses<'t>(&self, term: &'t reading::Term) -> impl Iterator<Item = &'t Sense> {
        let (step, best) = (self.step, term.senses.first().map_or(0.0, |sense| sense.weight));
        let only_best = term.is_known() && !self.is_loose(term);
        let corrected = term.senses.iter().find(|sense| matches!(sense.how, How::Mistyped(_)));
        let likely = corrected.map_or(0.0, |sense| sense.weight * LIKELY_CORRECTION);
        term.senses.iter().filter(move |sense| match sense.how {
            _ if only_best => sense.weight >= best,
            How::Written | How::Begun => true,
            How::Mistyped(_) if step == Step::RareTypos => sense.weight >= likely,
            How::Mistyped(_) => step == Step::AllTypos,
        })
    }
}

/// Words in the index that a term may mean.
#[derive(Debug, Default)]
pub(crate) struct Expansion {
    pub(crate) words: Vec<Word>,
    pub(crate) facts: WordFacts,
}

/// Word on a menu, several words that must occur in the same field, or a concept.
#[derive(Debug)]
pub(crate) struct Word {
    pub(crate) field: Searched,
    pub(crate) text: String,
    pub(crate) way: Way,
    /// Number of documents that contain the word.
    pub(crate) documents: u64,
    /// Weight of the field, multiplied by the weight of the kind of match.
    pub(crate) weight: f32,
    pub(crate) clause: Clause,
}

/// Match of a word in one field, before the weight of the field is applied.
#[derive(Clone, Copy, Debug)]
struct Spelling {
    way: Way,
    weight: f32,
    documents: u64,
}

/// Finds the words in one index that a typed word may mean.
pub(crate) struct Expander<'a> {
    pub(crate) index: &'a TextIndex,
    pub(crate) section: Section,
    pub(crate) fields: SearchedFields,
    weights: &'a Weights,
    /// Number of documents that contain each word, for the score. All words that one typed word may
    /// mean count as equally common. Otherwise a rare misspelling on a menu would score higher than
    /// the right word.
    commonness: BTreeMap<Term, u64>,
}

impl<'a> Expander<'a> {
    pub(crate) fn new(
        index: &'a TextIndex,
        section: Section,
        fields: SearchedFields,
        weights: &'a Weights,
    ) -> Self {
        Self { index, section, fields, weights, commonness: BTreeMap::new() }
    }

    /// Returns the factor for the scores of a word, given all words that were found so far.
    pub(crate) fn rarity(&self, word: &Postings) -> f32 {
        self.index.rarity(self.commonness.get(&word.term).copied().unwrap_or(word.count))
    }

    /// Number of documents that contain a word, in the field where it is most common.
    fn documents(&self, word: &str) -> Result<u64, SearchError> {
        let mut most = 0;
        for Searched { field, .. } in self.fields.texts() {
            most = most.max(self.index.postings(field, word)?.count);
        }
        Ok(most)
    }

    /// Expands the term at position `place`. The last word of the text may be a prefix.
    pub(crate) fn expand(
        &mut self,
        lookup: &Lookup<'_>,
        place: usize,
    ) -> Result<Expansion, SearchError> {
        let term = &lookup.terms[place];
        let (mut expansion, mut corrections) = (Expansion::default(), Corrections::default());
        expansion.facts.documents = self.documents(&term.word)?;
        self.add_concepts(lookup, term, &mut expansion)?;
        let is_narrow = lookup.is_by_concept(term) && !lookup.is_loose(term);
        // A "Coffee sundae" is no result for "coffee" while anybody sells coffee.
        let is_sold = lookup.terms.len() == 1
            && term.is_known()
            && term.role >= Role::Cuisine
            && !expansion.words.is_empty();
        let has_plain = lookup.terms.iter().any(|term| term.role == Role::Plain);
        for field in self.fields.texts().collect::<Vec<_>>() {
            let counts = match self.section {
                Section::Dishes => field.field == self.fields.name.field && !is_sold,
                // "Agua" alone is water, but "Agua Clara" may be a street.
                Section::Restaurants => field.name != "area" || has_plain,
            };
            // The fries of "Burger Lab" are no burger, however loose the search is.
            if (counts || !is_narrow) && (field.own || !term.is_known()) {
                let typed = (term, &expansion.facts, &mut corrections);
                let spellings = self.spellings(field.field, lookup, typed)?;
                let is_fixed = lookup.is_by_concept(term) && self.section == Section::Dishes;
                self.add_spellings(field, spellings, is_fixed, &mut expansion)?;
            }
        }
        if lookup.is_by_concept(term) && !term.is_known() && !expansion.words.is_empty() {
            let meant = term.meant.first();
            expansion.facts.nearest = meant.map(|word| ((*word).to_owned(), u64::MAX));
        }
        Ok(expansion)
    }

    fn add_concepts(
        &self,
        lookup: &Lookup<'_>,
        term: &reading::Term,
        expansion: &mut Expansion,
    ) -> Result<(), SearchError> {
        let field = self.fields.concept;
        let best = term.senses.first().map_or(1.0, |sense| sense.weight);
        for Sense { concept, weight, .. } in lookup.senses(term).copied() {
            let weight =
                field.weight * if lookup.is_by_concept(term) { weight / best } else { weight };
            let least = match concept.kind() {
                _ if lookup.is_loose(term) => Grade::Mentioned,
                _ if self.section == Section::Restaurants => Grade::Likely,
                // Most ingredients and side dishes are only named in descriptions.
                Kind::Ingredient => Grade::Mentioned,
                _ if term.role == Role::Extra => Grade::Mentioned,
                Kind::Wish => Grade::Implied,
                Kind::Cuisine | Kind::Dish | Kind::Drink | Kind::Brand => Grade::Likely,
            };
            let mut add = |text: String, documents, weight: f32, clause: Clause| {
                let clause = clause.scored(weight * CONCEPT_SCORE);
                expansion.facts.telling = expansion.facts.telling.max(weight * CONCEPT_SCORE);
                let way = Way::Synonym;
                expansion.words.push(Word { field, text, way, documents, weight, clause });
            };
            for (grade, share) in least.and_better() {
                let word = self.index.postings(field.field, &grade.word(concept))?;
                if word.count > 0 {
                    add(concept.name().to_owned(), word.count, weight * share, Clause::Word(word));
                }
            }
            if let Some(family) = concept.composed_of().filter(|_| self.section == Section::Dishes)
            {
                let mut all = vec![self.concept(family, Grade::Likely)?];
                let mut text = family.name().to_owned();
                for ingredient in concept.ingredients() {
                    all.push(self.concept(ingredient, Grade::Mentioned)?);
                    text.extend([" + ", ingredient.name()]);
                }
                let all = Clause::All(all);
                let documents = Conditions::of(all.clone()).matching(self.index.size).count();
                if documents > 0 {
                    add(text, documents as u64, weight * COMPOSED, all);
                }
            }
        }
        Ok(())
    }

    /// Adds the words of one field that a search term may mean. With `is_fixed`, these words score
    /// below the term's concepts even if they are rare.
    fn add_spellings(
        &mut self,
        field: Searched,
        spellings: BTreeMap<String, Spelling>,
        is_fixed: bool,
        expansion: &mut Expansion,
    ) -> Result<(), SearchError> {
        let total = self.index.searcher.num_docs().max(1) as f32;
        let most = spellings.values().map(|found| found.documents).max().unwrap_or(0);
        for (text, Spelling { way, weight, documents }) in spellings {
            let weight = field.weight * weight * if is_fixed { ONLY_THE_WORD } else { 1.0 };
            let facts = &mut expansion.facts;
            facts.telling = facts.telling.max(weight * (1.0 + total / most.max(1) as f32).ln());
            let nearest = facts.nearest.as_ref().map_or(0, |(_, documents)| *documents);
            if way == Way::Typo && field.own && documents > nearest {
                facts.nearest = Some((text.clone(), documents));
            }
            let mut words = Vec::new();
            for word in text.split(' ') {
                let word = self.index.postings(field.field, word)?;
                let common = self.commonness.entry(word.term.clone()).or_insert(most);
                *common = most.max(*common);
                words.push(Clause::Word(word));
            }
            let share = weight / words.len() as f32;
            let one = if words.len() == 1 { words.pop() } else { None };
            let all = one.unwrap_or(Clause::All(words));
            let clause = match is_fixed {
                true => all.scored(weight * CONCEPT_SCORE),
                false => all.weighted(share),
            };
            expansion.words.push(Word { field, text, way, documents, weight, clause });
        }
        Ok(())
    }

    /// Returns the words of one field that a term may mean.
    fn spellings(
        &self,
        field: Field,
        lookup: &Lookup<'_>,
        (term, facts, corrections): (&reading::Term, &WordFacts, &mut Corrections),
    ) -> Result<BTreeMap<String, Spelling>, SearchError> {
        let (index, weights, typed) = (self.index, self.weights, term.word.as_str());
        let (letters, is_rare) = (typed.chars().count(), facts.documents < RARE_DOCUMENTS);
        let may_be_prefix = term.place + 1 == lookup.reading.words().len()
            && (term.place > 0 || letters >= MIN_PREFIX_LETTERS)
            && (!term.is_known() || lookup.is_loose(term));
        let mut all = BTreeMap::new();
        let mut add = |words: Vec<(String, u64)>, way: Way, weight: f32, limit: usize| {
            // The first match of a word has the highest weight, so later ones are ignored.
            let new = words.into_iter().filter(|(word, _)| !all.contains_key(word));
            for (word, documents) in new.take(limit).collect::<Vec<_>>() {
                all.insert(word, Spelling { way, weight, documents });
            }
        };
        add(index.exactly(field, typed)?, Way::Typed, 1.0, 1);
        for other in other_spaces(lookup.reading.words(), term, is_rare) {
            add(index.exactly(field, &other)?, Way::Synonym, weights.joined, 1);
        }
        if may_be_prefix {
            add(index.beginning(field, typed)?, Way::Beginning, weights.prefix, MAX_PREFIX_WORDS);
        }
        let with_typos = match lookup.step {
            Step::WholeName | Step::Close | Step::Loose => false,
            Step::RareTypos => is_rare,
            Step::AllTypos => true,
        };
        if !with_typos || term.is_known() || letters < MIN_ONE_TYPO_LETTERS {
            return Ok(all);
        }
        let mut near = |typos| {
            let mut words = index.near(field, typed, typos, corrections)?;
            // The lexicon knows better which of its words was meant: "piza" is pizza, and not pita.
            if lookup.is_by_concept(term) && !matches!(typos, Typos::OneInPrefix) {
                let is_meant = |word: &str| term.meant.contains(&word);
                words.retain(|(word, _)| !is_known_word(word) || is_meant(word));
            }
            Ok::<_, SearchError>(words)
        };
        add(near(Typos::One)?, Way::Typo, weights.one_typo, MAX_ONE_TYPO_WORDS);
        if may_be_prefix && letters >= MIN_PREFIX_TYPO_LETTERS && lookup.step == Step::AllTypos {
            let weight = weights.one_typo * weights.prefix;
            add(near(Typos::OneInPrefix)?, Way::Typo, weight, MAX_PREFIX_WORDS);
        }
        if letters >= MIN_TWO_TYPOS_LETTERS {
            add(near(Typos::Two)?, Way::Typo, weights.two_typos, MAX_TWO_TYPOS_WORDS);
        }
        Ok(all)
    }
}

/// Returns spellings of a search term that differ only in spaces: joined with a neighbouring word
/// of the query, or split in two if the term is rare.
fn other_spaces(words: &[String], term: &reading::Term, is_rare: bool) -> Vec<String> {
    let (word, place) = (&term.word, term.place);
    let around = words.get(place.saturating_sub(1)..words.len().min(place + 2));
    let around = around.filter(|_| words.get(place) == Some(word)).unwrap_or_default();
    let mut all: Vec<String> = around.windows(2).map(|pair| pair[0].clone() + &pair[1]).collect();
    let letters = word.chars().count();
    if is_rare && letters >= 2 * MIN_PART_LETTERS {
        let cuts = word.char_indices().map(|(at, _)| at);
        let cuts = cuts.skip(MIN_PART_LETTERS).take(letters + 1 - 2 * MIN_PART_LETTERS);
        all.extend(cuts.map(|at| format!("{} {}", &word[..at], &word[at..])));
    }
    all
}
