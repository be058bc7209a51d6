//! Combines the expansions of all terms into one query of the text index.

use crate::clause::{Clause, Conditions};
use crate::concept_words::{ConceptWord, Grade, SPECIAL};
use crate::error::SearchError;
use crate::expand::{Expander, Expansion, Lookup, Step};
use crate::meaning::{Concept, Filter, How};
use crate::query::Section;
use crate::reading::Role;
use domain::menu::Diet;

/// Score of a name or title that was typed as a whole. It is higher than all other scores.
pub(crate) const WHOLE_NAME: f32 = 1_000.0;
/// Score that a main dish gets in addition, so that "thai" shows a curry before a starter.
const MAIN_DISH_BONUS: f32 = 0.6;
/// Bonus for each typed word in a title that names a special variety of a dish, such as "rice
/// pudding". It is multiplied by the weight of concepts.
const VARIETY_BONUS: f32 = 2.5;
/// Weight of the text score of a recognised word, such as "pizza", in a title or name. It ranks
/// results that have the same concept.
const IN_NAME_BONUS: f32 = 0.1;
/// Bonus for the dish that an incomplete word most likely means. It is multiplied by the weight of
/// concepts.
const BEGUN_BONUS: f32 = 4.0;

impl<'a> Expander<'a> {
    /// Creates the query for the search terms. `expansions` has, for each term, the words of the
    /// index that the term may mean.
    pub(crate) fn combine(
        &self,
        lookup: &Lookup<'_>,
        expansions: &[Expansion<'a>],
    ) -> Result<Conditions<'a>, SearchError> {
        let required = match lookup.terms {
            [] => vec![self.anything(lookup)?.scored(1.0)],
            _ => all_of(expansions).unwrap_or_default(),
        };
        let mut all = Conditions { required, ..Conditions::default() };
        for term in lookup.terms.iter().filter(|term| term.is_known()) {
            all.bonuses.push(self.in_name(&term.word, IN_NAME_BONUS)?);
        }
        if self.section == Section::Restaurants {
            return Ok(all);
        }
        all.bonuses.extend(self.varieties(lookup)?);
        all.has_concepts = lookup.has_concepts();
        all.names_dish = lookup.terms.iter().any(|term| term.role >= Role::Dish);
        // One name means its concept in any language, as long as anybody nearby sells it.
        let has_several_names = lookup.terms.windows(2).any(|it| it[0].name != it[1].name);
        let is_loose = matches!(lookup.step, Step::Loose | Step::AllTypos);
        let fillers = lookup.reading.fillers().into_iter().map(|word| self.in_own_texts(word));
        all.fillers = fillers.collect::<Result<_, _>>()?;
        all.needs_fillers = !has_several_names && !is_loose && all.has_concepts;
        if !all.needs_fillers || !all.fillers.is_empty() {
            for (term, expansion) in lookup.terms.iter().zip(expansions) {
                let corrections = lookup.corrections(term, expansion.facts.documents);
                let words = corrections.map(|it| &it.word).chain([&term.word]);
                let any = words.map(|word| self.in_own_texts(word));
                all.literal.push(Clause::Any(any.collect::<Result<_, _>>()?));
            }
        }
        // "Spaghe" begins both "Spaghetti" and "Spaghettieis", but most likely means pasta.
        let begun = lookup.terms.iter().filter_map(|term| term.senses.first());
        for sense in begun.filter(|sense| sense.how == How::Begun) {
            let meant = self.concept(sense.concept, Grade::Typical)?;
            all.bonuses.push(meant.scored(BEGUN_BONUS * self.fields.concept.weight));
        }
        if all.has_concepts {
            all.bonuses.push(self.in_concepts(ConceptWord::MainDish)?.scored(MAIN_DISH_BONUS));
        }
        for filter in lookup.reading.filters() {
            if let Filter::Without(concept) = filter {
                all.excluded.push(self.concept(concept, Grade::Trace)?);
            } else if filter == Filter::NoAlcohol {
                all.excluded.push(self.concept(SPECIAL.alcohol, Grade::Trace)?);
            }
        }
        Ok(all)
    }

    /// Clause for documents with a word in their name, whose text score is multiplied by a factor.
    fn in_name(&self, word: &str, factor: f32) -> Result<Clause<'a>, SearchError> {
        let (place, word) = (self.fields.name.place, self.index.dictionary.get(word));
        let rarity = self.index.rarity(word.map_or(0, |word| word.counts[place]));
        Ok(Clause::Word(self.index.postings(place, word)?, rarity * factor))
    }

    /// Clause for documents that have a word in a text of their own, such as a dish's description.
    pub(crate) fn in_own_texts(&self, word: &str) -> Result<Clause<'a>, SearchError> {
        let (own, word) =
            (self.fields.texts().filter(|it| it.own), self.index.dictionary.get(word));
        let any = own.map(|it| Ok(Clause::Has(self.index.postings(it.place, word)?, 0.0)));
        any.collect::<Result<_, _>>().map(Clause::Any)
    }

    fn in_concepts(&self, word: ConceptWord) -> Result<Clause<'a>, SearchError> {
        Ok(Clause::Has(self.index.concept(word)?, 0.0))
    }

    /// Clause for documents to which a concept, such as pizza, applies at least as strongly as the
    /// given grade.
    pub(crate) fn concept(
        &self,
        concept: Concept,
        least: Grade,
    ) -> Result<Clause<'a>, SearchError> {
        let grades = least
            .and_better()
            .map(|(grade, _)| self.in_concepts(ConceptWord::Graded(grade, concept)));
        grades.collect::<Result<_, _>>().map(Clause::Any)
    }

    /// Bonuses for titles with the typed words, if these words may name a special variety of a
    /// concept. So "rice pudding" ranks before other puddings.
    fn varieties(&self, lookup: &Lookup<'_>) -> Result<Vec<Clause<'a>>, SearchError> {
        let mut all = Vec::new();
        for name in lookup.terms.chunk_by(|one, next| one.name == next.name) {
            let words: Vec<&str> = name.iter().map(|term| term.word.as_str()).collect();
            let (first, phrase) = (&name[0], words.join(" "));
            if first.is_known() && !first.senses.iter().any(|it| it.concept.has_title(&phrase)) {
                let in_title = words.iter().map(|word| self.in_name(word, 1.0));
                let bonus = VARIETY_BONUS * self.fields.concept.weight * words.len() as f32;
                all.push(Clause::All(in_title.collect::<Result<_, _>>()?).scored(bonus));
            }
        }
        Ok(all)
    }

    /// Clause for restaurants whose name has all words of the text.
    pub(crate) fn whole_name(&self, text: &str) -> Result<Clause<'a>, SearchError> {
        let words = crate::text::question(text).into_iter().map(|it| self.in_name(&it, WHOLE_NAME));
        words.collect::<Result<_, _>>().map(Clause::All)
    }

    /// Clause for a text that names no food, such as "vegan" or "open now". Drinks and sauces match
    /// only in a relaxed search. If the text has a filter for dishes, a restaurant itself matches
    /// only if it specialises in that diet.
    fn anything(&self, lookup: &Lookup<'_>) -> Result<Clause<'a>, SearchError> {
        let reading = lookup.reading;
        match self.section {
            Section::Restaurants if reading.filters_dishes() => {
                let asks = |diet| reading.filters().any(|filter| filter == Filter::Diet(diet));
                let suits = |diet| asks(diet) || diet == Diet::Vegan && asks(Diet::Vegetarian);
                let diets = Concept::all().filter(|concept| concept.diet().is_some_and(suits));
                let any = diets.map(|diet| self.concept(diet, Grade::Itself));
                any.collect::<Result<_, _>>().map(Clause::Any)
            }
            Section::Restaurants => self.in_concepts(ConceptWord::Anything),
            Section::Dishes if lookup.step != Step::Close => {
                self.in_concepts(ConceptWord::Anything)
            }
            Section::Dishes if reading.filters().any(|filter| filter == Filter::NoAlcohol) => {
                self.concept(SPECIAL.drink, Grade::Typical)
            }
            Section::Dishes => self.in_concepts(ConceptWord::Food),
        }
    }
}

/// Clauses that a document must all match: one for each term, in which the best expansion counts.
/// At least one term must match a field of the document itself, and not only of its restaurant.
fn all_of<'a>(expansions: &[Expansion<'a>]) -> Option<Vec<Clause<'a>>> {
    let ways = |expansion: &Expansion<'a>, own: bool| -> Vec<Clause<'a>> {
        let words = expansion.words.iter().filter(|word| word.field.own || !own);
        words.map(|word| word.clause.clone()).collect()
    };
    let is_alone = expansions.len() == 1;
    let mut parts = Vec::new();
    for expansion in expansions {
        let ways = ways(expansion, is_alone);
        if ways.is_empty() {
            return None;
        }
        parts.push(Clause::Any(ways));
    }
    let has_foreign = |it: &Expansion<'_>| it.words.iter().any(|word| !word.field.own);
    if !is_alone && expansions.iter().all(has_foreign) {
        let own: Vec<_> = expansions.iter().flat_map(|expansion| ways(expansion, true)).collect();
        if own.is_empty() {
            return None;
        }
        parts.push(Clause::Any(own).scored(0.0));
    }
    Some(parts)
}
