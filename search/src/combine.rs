//! Combines the expansions of all terms into one query of the text index.

use crate::concept_words::{ANYTHING, FOOD, Grade, MAIN_DISH, SPECIAL, title_word};
use crate::expand::{Expansion, Lookup, Step, Word};
use crate::meaning::{Concept, Filter, How};
use crate::query::Section;
use crate::schema::SearchedFields;
use domain::menu::Diet;
use tantivy::Term;
use tantivy::query::{
    BooleanQuery, BoostQuery, ConstScoreQuery, DisjunctionMaxQuery, Occur, Query, TermQuery,
};
use tantivy::schema::{Field, IndexRecordOption};

/// Score of a name or title that was typed as a whole. It is higher than all other scores.
const WHOLE_NAME: f32 = 1_000.0;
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

/// Query for one word in a field, scored by how rare the word and how short the text is.
pub(crate) fn text_query(field: Field, word: &str) -> Box<dyn Query> {
    Box::new(TermQuery::new(Term::from_field_text(field, word), IndexRecordOption::WithFreqs))
}

/// Gives all matches of a query the same score.
pub(crate) fn scored(query: Box<dyn Query>, score: f32) -> Box<dyn Query> {
    Box::new(ConstScoreQuery::new(query, score))
}

/// Query for documents to which a concept, such as pizza, applies at least as strongly as the given
/// grade.
pub(crate) fn concept_query(field: Field, concept: Concept, least: Grade) -> Box<dyn Query> {
    let grades = least.and_better().map(|(grade, _)| text_query(field, &grade.word(concept)));
    Box::new(BooleanQuery::union(grades.collect()))
}

/// Creates the Tantivy query for the search terms. `expansions` has, for each term, the words of
/// the index that the term may mean. `None` if no document can match.
pub(crate) fn combine(
    section: Section,
    fields: &SearchedFields,
    lookup: &Lookup<'_>,
    expansions: &[Expansion],
) -> Option<Box<dyn Query>> {
    if lookup.step == Step::WholeName {
        return whole_name(section, fields, lookup);
    }
    let required = match lookup.terms {
        [] => vec![anything(section, fields.concept.field, lookup)?],
        _ => all_of(expansions)?,
    };
    let mut parts: Vec<_> = required.into_iter().map(|query| (Occur::Must, query)).collect();
    for term in lookup.terms.iter().filter(|term| term.is_known()) {
        let in_name = BoostQuery::new(text_query(fields.name.field, &term.word), IN_NAME_BONUS);
        parts.push((Occur::Should, Box::new(in_name)));
    }
    if section == Section::Dishes {
        let concepts = fields.concept.field;
        parts.extend(varieties(fields, lookup).into_iter().map(|query| (Occur::Should, query)));
        // "Spaghe" begins both "Spaghetti" and "Spaghettieis", but most likely means pasta.
        let begun = lookup.terms.iter().filter_map(|term| term.senses.first());
        for sense in begun.filter(|sense| sense.how == How::Begun) {
            let meant = concept_query(concepts, sense.concept, Grade::Typical);
            parts.push((Occur::Should, scored(meant, BEGUN_BONUS * fields.concept.weight)));
        }
        if lookup.has_concepts() {
            parts.push((Occur::Should, scored(text_query(concepts, MAIN_DISH), MAIN_DISH_BONUS)));
        }
        for filter in lookup.reading.filters() {
            if let Filter::Without(concept) = filter {
                parts.push((Occur::MustNot, concept_query(concepts, concept, Grade::Trace)));
            } else if filter == Filter::NoAlcohol {
                let alcohol = concept_query(concepts, SPECIAL.alcohol, Grade::Trace);
                parts.push((Occur::MustNot, alcohol));
            }
        }
    }
    Some(Box::new(BooleanQuery::new(parts)))
}

/// Queries that add a bonus for titles with the typed words, if these words may name a special
/// variety of a concept. So "rice pudding" ranks before other puddings.
fn varieties(fields: &SearchedFields, lookup: &Lookup<'_>) -> Vec<Box<dyn Query>> {
    let mut all = Vec::new();
    for name in lookup.terms.chunk_by(|one, next| one.name == next.name) {
        let words: Vec<&str> = name.iter().map(|term| term.word.as_str()).collect();
        let (first, phrase) = (&name[0], words.join(" "));
        if first.is_known() && !first.senses.iter().any(|it| it.concept.has_title(&phrase)) {
            let in_title = words.iter().map(|word| text_query(fields.name.field, word)).collect();
            let bonus = VARIETY_BONUS * fields.concept.weight * words.len() as f32;
            all.push(scored(Box::new(BooleanQuery::intersection(in_title)), bonus));
        }
    }
    all
}

/// Query for restaurants whose name has all words of the text, or for dishes with the text as their
/// title.
fn whole_name(
    section: Section,
    fields: &SearchedFields,
    lookup: &Lookup<'_>,
) -> Option<Box<dyn Query>> {
    let text = &lookup.reading.text;
    Some(match section {
        Section::Restaurants => {
            let words = crate::text::question(text);
            let all: Vec<_> = words.iter().map(|it| text_query(fields.name.field, it)).collect();
            if all.is_empty() {
                return None;
            }
            Box::new(BoostQuery::new(Box::new(BooleanQuery::intersection(all)), WHOLE_NAME))
        }
        Section::Dishes => scored(text_query(fields.concept.field, &title_word(text)), WHOLE_NAME),
    })
}

/// Query for a text that names no food, such as "vegan" or "open now". Drinks and sauces match only
/// in a relaxed search. If the text has a filter for dishes, a restaurant itself matches only if it
/// specialises in that diet.
fn anything(section: Section, field: Field, lookup: &Lookup<'_>) -> Option<Box<dyn Query>> {
    let reading = lookup.reading;
    let query: Box<dyn Query> = match section {
        Section::Restaurants if reading.filters_dishes() => {
            let asks = |diet| reading.filters().any(|filter| filter == Filter::Diet(diet));
            let suits = |diet| asks(diet) || diet == Diet::Vegan && asks(Diet::Vegetarian);
            let diets = Concept::all().filter(|concept| concept.diet().is_some_and(suits));
            let any: Vec<_> = diets.map(|diet| concept_query(field, diet, Grade::Itself)).collect();
            if any.is_empty() {
                return None;
            }
            Box::new(BooleanQuery::union(any))
        }
        Section::Restaurants => text_query(field, ANYTHING),
        Section::Dishes if lookup.step != Step::Close => text_query(field, ANYTHING),
        Section::Dishes if reading.filters().any(|filter| filter == Filter::NoAlcohol) => {
            concept_query(field, SPECIAL.drink, Grade::Typical)
        }
        Section::Dishes => text_query(field, FOOD),
    };
    Some(scored(query, 1.0))
}

/// Queries that a document must all match: one for each term, in which the best expansion counts.
/// At least one term must match a field of the document itself, and not only of its restaurant.
fn all_of(expansions: &[Expansion]) -> Option<Vec<Box<dyn Query>>> {
    let ways = |expansion: &Expansion, own: bool| -> Vec<Box<dyn Query>> {
        let words = expansion.words.iter().filter(|word| word.field.own || !own);
        words.map(|word: &Word| word.query.box_clone()).collect()
    };
    let is_alone = expansions.len() == 1;
    let mut parts: Vec<Box<dyn Query>> = Vec::new();
    for expansion in expansions {
        let ways = ways(expansion, is_alone);
        if ways.is_empty() {
            return None;
        }
        parts.push(Box::new(DisjunctionMaxQuery::new(ways)));
    }
    let has_foreign = expansions.iter().flat_map(|it| &it.words).any(|word| !word.field.own);
    if !is_alone && has_foreign {
        let own: Vec<_> = expansions.iter().flat_map(|expansion| ways(expansion, true)).collect();
        if own.is_empty() {
            return None;
        }
        parts.push(scored(Box::new(BooleanQuery::union(own)), 0.0));
    }
    Some(parts)
}
