//! Compares the matches and scores of clauses with those of Tantivy's own queries.

use super::{Clause, Conditions};
use crate::postings::TextIndex;
use crate::schema::RESTAURANT;
use proptest::prelude::*;
use std::collections::BTreeMap;
use tantivy::indexer::NoMergePolicy;
use tantivy::query::{
    BooleanQuery, BoostQuery, ConstScoreQuery, DisjunctionMaxQuery, EnableScoring, Occur, Query,
    TermQuery,
};
use tantivy::schema::{FAST, Field, INDEXED, IndexRecordOption, Schema, TEXT};
use tantivy::{DocSet, Index, IndexWriter, TERMINATED, Term, doc};

const DOCUMENTS: u64 = 900;
/// Numbers whose multiples contain a word. So some words fill several blocks, and one is missing.
const WORDS: [u64; 7] = [1, 2, 3, 5, 17, 211, 5_000];

/// Creates an index with three segments and removed documents.
fn index() -> (TextIndex, Field) {
    let mut schema = Schema::builder();
    let number = schema.add_u64_field(RESTAURANT, FAST | INDEXED);
    let text: Field = schema.add_text_field("text", TEXT);
    let index = Index::create_in_ram(schema.build());
    let mut writer: IndexWriter = index.writer_with_num_threads(1, 15_000_000).unwrap();
    writer.set_merge_policy(Box::new(NoMergePolicy));
    for own in 1..=DOCUMENTS {
        let words = WORDS.iter().filter(|it| own % **it == 0);
        let words = words.map(|it| format!("w{it} ").repeat((1 + own / it % 3) as usize));
        writer.add_document(doc!(number => own, text => words.collect::<String>())).unwrap();
        if own % 7 == 0 {
            writer.delete_term(Term::from_field_u64(number, own - 3));
        }
        if own % 300 == 0 {
            writer.commit().unwrap();
        }
    }
    (TextIndex::of(index.reader().unwrap().searcher(), (vec![text], text)).unwrap(), text)
}

/// Clause, and the same condition for Tantivy.
#[derive(Debug)]
struct Both(Clause<'static>, Box<dyn Query>);

impl Clone for Both {
    fn clone(&self) -> Self {
        Self(self.0.clone(), self.1.box_clone())
    }
}

fn apart(all: Vec<Both>) -> (Vec<Clause<'static>>, Vec<Box<dyn Query>>) {
    all.into_iter().map(|Both(clause, query)| (clause, query)).unzip()
}

fn word((index, field): &'static (TextIndex, Field), number: u64, factor: f32) -> Both {
    let text = format!("w{number}");
    let entry = index.dictionary.get(&text);
    let rarity = index.rarity(entry.map_or(0, |entry| entry.counts[0]));
    let query = TermQuery::new(Term::from_field_text(*field, &text), IndexRecordOption::WithFreqs);
    let clause = Clause::Word(index.postings(0, entry).unwrap(), rarity * factor);
    Both(clause, Box::new(BoostQuery::new(Box::new(query), factor)))
}

fn by_tantivy(index: &TextIndex, parts: [Vec<Box<dyn Query>>; 3]) -> BTreeMap<u32, f32> {
    let parts = [Occur::Must, Occur::Should, Occur::MustNot].into_iter().zip(parts);
    let parts = parts.flat_map(|(occur, all)| all.into_iter().map(move |it| (occur, it)));
    let scoring = EnableScoring::enabled_from_searcher(&index.searcher);
    let weight = BooleanQuery::new(parts.collect()).weight(scoring).unwrap();
    let mut found = BTreeMap::new();
    for segment in index.searcher.segment_readers() {
        let numbers = segment.fast_fields().u64(RESTAURANT).unwrap();
        let mut scorer = weight.scorer(segment, 1.0).unwrap();
        while scorer.doc() != TERMINATED {
            if !segment.is_deleted(scorer.doc()) {
                found.insert(numbers.first(scorer.doc()).unwrap() as u32, scorer.score());
            }
            scorer.advance();
        }
    }
    found
}

#[test]
fn matches_and_scores_equal_those_of_tantivy() {
    let indexed = &*Box::leak(Box::new(index()));
    let index = &indexed.0;
    let words = (prop::sample::select(&WORDS[..]), 0.0_f32..3.0);
    let words = words.prop_map(move |(number, factor)| word(indexed, number, factor));
    let clause = words.prop_recursive(3, 12, 3, |inner| {
        prop_oneof![
            (inner.clone(), 0.0_f32..9.0).prop_map(|(Both(clause, query), score)| {
                Both(clause.scored(score), Box::new(ConstScoreQuery::new(query, score)))
            }),
            prop::collection::vec(inner.clone(), 1..3).prop_map(apart).prop_map(
                |(all, queries)| {
                    Both(Clause::All(all), Box::new(BooleanQuery::intersection(queries)))
                }
            ),
            prop::collection::vec(inner, 1..4).prop_map(apart).prop_map(|(any, queries)| {
                Both(Clause::Any(any), Box::new(DisjunctionMaxQuery::new(queries)))
            }),
        ]
    });
    let some = |count| prop::collection::vec(clause.clone(), count).prop_map(apart);
    proptest!(|(must in some(1..3), should in some(0..3), must_not in some(0..2))| {
        let (required, bonuses, excluded) = (must.0, should.0, must_not.0);
        let conditions = Conditions { required, bonuses, excluded, ..Conditions::default() };
        let [matching, ..] = conditions.matching(index.size());
        let next = |last: &u32| matching.next_from(last + 1);
        let documents = Vec::from_iter(std::iter::successors(matching.next_from(0), next));
        let expected = by_tantivy(index, [must.1, should.1, must_not.1]);
        prop_assert_eq!(documents.len(), expected.len());
        for (document, score) in documents.iter().zip(conditions.scores(&documents)) {
            let expected = expected[&index.owners[*document as usize].restaurant];
            prop_assert!((score - expected).abs() < 1e-3, "{} and {}", score, expected);
        }
    });
}
