//! Expands a typed word to the words on menus that it may mean, each with a weight.
//!
//! The fuzzy and prefix queries of Tantivy give every match the same score. "Pizza" and "piazza"
//! would then be equally good answers to "pizza".

use crate::clause::Clause;
use crate::collect::WordFacts;
use crate::concept_words::{ConceptWord, Grade};
use crate::dictionary::Entry;
use crate::error::SearchError;
use crate::ladder::RARE_DOCUMENTS;
use crate::meaning::{How, Kind, Mistyped, Sense, typos};
use crate::postings::TextIndex;
use crate::query::{Section, Way, Weights};
use crate::reading::{self, Correction, Reading, Role};
use crate::schema::{Searched, SearchedFields};
use std::borrow::Cow;
use std::cmp::Reverse;

/// Maximum number of words that a typed prefix can stand for.
const MAX_PREFIX_WORDS: usize = 50;
/// Minimum length of a prefix if the query has only one word. A single letter would match too much.
const MIN_PREFIX_LETTERS: usize = 2;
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
    /// Like `Close`, and rare words have their likely corrections.
    RareTypos,
    /// Known words also match wherever a menu mentions them.
    Loose,
    /// Like `Loose`, and unknown words have all their corrections.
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

    /// Returns whether typos are corrected.
    pub(crate) fn corrects(&self) -> bool {
        matches!(self.step, Step::RareTypos | Step::AllTypos)
    }

    /// Returns the corrections of a term that are allowed at the current strictness. `documents` is
    /// the number of those that contain the word as typed.
    pub(crate) fn corrections<'t>(
        &self,
        term: &'t reading::Term,
        documents: u32,
    ) -> impl Iterator<Item = &'t Correction> + use<'t> {
        let step = self.step;
        term.corrections.iter().filter(move |it| match step {
            Step::WholeName | Step::Close | Step::Loose => false,
            Step::RareTypos => it.is_likely && documents < RARE_DOCUMENTS,
            Step::AllTypos => true,
        })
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
pub(crate) struct Expansion<'a> {
    pub(crate) words: Vec<Word<'a>>,
    pub(crate) facts: WordFacts,
}

/// Word on a menu, several words that must occur in the same field, or a concept.
#[derive(Debug)]
pub(crate) struct Word<'a> {
    pub(crate) field: Searched,
    pub(crate) text: Cow<'a, str>,
    pub(crate) way: Way,
    /// Number of documents that contain the word.
    pub(crate) documents: u32,
    /// Weight of the field, multiplied by the weight of the kind of match.
    pub(crate) weight: f32,
    pub(crate) clause: Clause<'a>,
}

/// Word of the menus that a term may mean, before the weight of a field is applied.
#[derive(Clone, Copy, Debug)]
struct Spelling<'a> {
    word: &'a Entry,
    /// Second word, if the typed one is split in two.
    second: Option<&'a Entry>,
    way: Way,
    weight: f32,
}

impl Spelling<'_> {
    /// Number of documents that contain the word in a field. Of two words, the rarer one counts.
    fn documents(&self, field: Searched) -> u32 {
        let own = self.word.counts[field.place];
        self.second.map_or(own, |second| own.min(second.counts[field.place]))
    }
}

/// Finds the words in one index that a typed word may mean.
pub(crate) struct Expander<'a> {
    pub(crate) index: &'a TextIndex,
    pub(crate) section: Section,
    pub(crate) fields: SearchedFields,
    pub(crate) weights: &'a Weights,
}

impl<'a> Expander<'a> {
    /// Expands a term. The last word of the text may be a prefix.
    pub(crate) fn expand(
        &self,
        lookup: &Lookup<'_>,
        term: &reading::Term,
    ) -> Result<Expansion<'a>, SearchError> {
        let mut expansion = Expansion::default();
        expansion.facts.documents =
            self.index.dictionary.get(&term.word).map_or(0, Entry::documents);
        self.add_concepts(lookup, term, &mut expansion)?;
        let is_narrow = lookup.is_by_concept(term) && !lookup.is_loose(term);
        let has_plain = lookup.terms.iter().any(|term| term.role == Role::Plain);
        let spellings = self.spellings(lookup, term, expansion.facts.documents);
        for field in self.fields.texts() {
            let counts = match self.section {
                Section::Dishes => field.place == self.fields.name.place,
                // "Agua" alone is water, but "Agua Clara" may be a street.
                Section::Restaurants => field.name != "area" || has_plain,
            };
            // The fries of "Burger Lab" are no burger, however loose the search is.
            if (counts || !is_narrow) && (field.own || !term.is_known()) {
                let is_fixed = lookup.is_by_concept(term) && self.section == Section::Dishes;
                self.add_spellings(field, &spellings, is_fixed, &mut expansion)?;
            }
        }
        Ok(expansion)
    }

    fn add_concepts(
        &self,
        lookup: &Lookup<'_>,
        term: &reading::Term,
        expansion: &mut Expansion<'a>,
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
            let mut add = |text: Cow<'a, str>, documents, weight: f32, clause: Clause<'a>| {
                let clause = clause.scored(weight * CONCEPT_SCORE);
                expansion.facts.telling = expansion.facts.telling.max(weight * CONCEPT_SCORE);
                let way = Way::Synonym;
                expansion.words.push(Word { field, text, way, documents, weight, clause });
            };
            for (grade, share) in least.and_better() {
                let word = self.index.concept(ConceptWord::Graded(grade, concept))?;
                let documents = word.documents.len() as u32;
                if documents > 0 {
                    add(concept.name().into(), documents, weight * share, Clause::Has(word, 0.0));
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
                let documents = all.bits(self.index.size()).len();
                if documents > 0 {
                    add(text.into(), documents, weight * COMPOSED, all);
                }
            }
        }
        Ok(())
    }

    /// Adds the words of one field that a search term may mean. With `is_fixed`, these words score
    /// below the term's concepts even if they are rare.
    fn add_spellings(
        &self,
        field: Searched,
        spellings: &[Spelling<'a>],
        is_fixed: bool,
        expansion: &mut Expansion<'a>,
    ) -> Result<(), SearchError> {
        // All words that one typed word may mean count as equally common. Otherwise a rare
        // misspelling on a menu would score higher than the right word.
        let most = spellings.iter().map(|it| it.documents(field)).max().unwrap_or(0);
        if most == 0 {
            return Ok(());
        }
        let rarity = self.index.rarity(most);
        let telling = (1.0 + self.index.searcher.num_docs() as f32 / most as f32).ln();
        for spelling in spellings.iter().filter(|it| it.documents(field) > 0) {
            let Spelling { word, second, way, weight } = *spelling;
            let weight = field.weight * weight * if is_fixed { ONLY_THE_WORD } else { 1.0 };
            expansion.facts.telling = expansion.facts.telling.max(weight * telling);
            let one = |word, share: f32| {
                let postings = self.index.postings(field.place, Some(word))?;
                Ok::<_, SearchError>(Clause::Word(postings, weight * rarity * share))
            };
            let (text, clause) = match second {
                None => (Cow::from(&*word.text), one(word, 1.0)?),
                Some(second) => (
                    format!("{} {}", word.text, second.text).into(),
                    Clause::All(vec![one(word, 0.5)?, one(second, 0.5)?]),
                ),
            };
            let clause = if is_fixed { clause.scored(weight * CONCEPT_SCORE) } else { clause };
            let documents = spelling.documents(field);
            expansion.words.push(Word { field, text, way, documents, weight, clause });
        }
        Ok(())
    }

    /// Returns the words of the index that a term may mean. `documents` contain it as typed.
    fn spellings(
        &self,
        lookup: &Lookup<'_>,
        term: &reading::Term,
        documents: u32,
    ) -> Vec<Spelling<'a>> {
        let (words, weights, typed) = (&self.index.dictionary, self.weights, term.word.as_str());
        let mut all: Vec<Spelling<'a>> = Vec::new();
        // The first match of a word has the highest weight, so later ones are ignored.
        let mut add = |word: Option<&'a Entry>, second: Option<&'a Entry>, way, weight| {
            let is_same =
                |word, it: &Spelling<'_>| std::ptr::eq(it.word, word) && it.second.is_none();
            let new =
                word.filter(|word| second.is_some() || !all.iter().any(|it| is_same(*word, it)));
            all.extend(new.map(|word| Spelling { word, second, way, weight }));
        };
        add(words.get(typed), None, Way::Typed, 1.0);
        for joined in joined(lookup.reading.words(), term) {
            add(words.get(&joined), None, Way::Synonym, weights.joined);
        }
        for (first, second) in halves(typed).filter(|_| documents < RARE_DOCUMENTS) {
            if let Some(second) = words.get(second) {
                add(words.get(first), Some(second), Way::Synonym, weights.joined);
            }
        }
        let may_be_prefix = term.place + 1 == lookup.reading.words().len()
            && (term.place > 0 || typed.chars().count() >= MIN_PREFIX_LETTERS)
            && (!term.is_known() || lookup.is_loose(term));
        if may_be_prefix {
            let mut begun = Vec::from_iter(words.beginning(typed));
            begun.sort_by_key(|word| Reverse(word.documents()));
            for word in begun.into_iter().take(MAX_PREFIX_WORDS) {
                add(Some(word), None, Way::Beginning, weights.prefix);
            }
        }
        for Correction { word, cost, .. } in lookup.corrections(term, documents) {
            let weight = match typos(*cost) {
                _ if !Mistyped::is_whole(*cost) => weights.one_typo * weights.prefix,
                1 => weights.one_typo,
                _ => weights.two_typos,
            };
            add(words.get(word), None, Way::Typo, weight);
        }
        all
    }
}

/// Returns a search term joined with each neighbouring word of the query.
fn joined(words: &[String], term: &reading::Term) -> impl Iterator<Item = String> {
    let around = words.get(term.place.saturating_sub(1)..words.len().min(term.place + 2));
    let around = around.filter(|_| words.get(term.place) == Some(&term.word)).unwrap_or_default();
    around.windows(2).map(<[String]>::concat)
}

/// Returns all ways to split a word in two.
fn halves(word: &str) -> impl Iterator<Item = (&str, &str)> {
    let cuts = (word.chars().count() + 1).saturating_sub(2 * MIN_PART_LETTERS);
    word.char_indices().skip(MIN_PART_LETTERS).take(cuts).map(|(at, _)| word.split_at(at))
}
