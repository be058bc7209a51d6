//! Compares the matches and scores of clauses with those of Tantivy's own queries.

use super::{Clause, Conditions};
use crate::postings::{Postings, TextIndex};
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

/// Creates an index with three segments and removed documents, and returns its words.
fn index() -> (TextIndex, Vec<Clause>) {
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
    let index = TextIndex::of(index.reader().unwrap().searcher()).unwrap();
    let words = WORDS.map(|it| Clause::Word(index.postings(text, &format!("w{it}")).unwrap()));
    (index, words.to_vec())
}

fn query(clause: &Clause) -> Box<dyn Query> {
    match clause {
        Clause::Word(it) => Box::new(TermQuery::new(it.term.clone(), IndexRecordOption::WithFreqs)),
        Clause::Fixed(it, score) => Box::new(ConstScoreQuery::new(query(it), *score)),
        Clause::Weighted(it, factor) => Box::new(BoostQuery::new(query(it), *factor)),
        Clause::All(all) => Box::new(BooleanQuery::intersection(all.iter().map(query).collect())),
        Clause::Any(any) => Box::new(DisjunctionMaxQuery::new(any.iter().map(query).collect())),
    }
}

fn by_tantivy(index: &TextIndex, conditions: &Conditions) -> BTreeMap<u32, f32> {
    let Conditions { required, bonuses, excluded, .. } = conditions;
    let parts = [(Occur::Must, required), (Occur::Should, bonuses), (Occur::MustNot, excluded)];
    let parts = parts.iter().flat_map(|(occur, all)| all.iter().map(|it| (*occur, query(it))));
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
    let (index, words) = index();
    let clause = prop::sample::select(words).prop_recursive(3, 12, 3, |inner| {
        prop_oneof![
            (inner.clone(), 0.0_f32..9.0).prop_map(|(it, score)| it.scored(score)),
            (inner.clone(), 0.0_f32..3.0).prop_map(|(it, factor)| it.weighted(factor)),
            prop::collection::vec(inner.clone(), 1..3).prop_map(Clause::All),
            prop::collection::vec(inner, 1..4).prop_map(Clause::Any),
        ]
    });
    let some = |count| prop::collection::vec(clause.clone(), count);
    proptest!(|(required in some(1..3), bonuses in some(0..3), excluded in some(0..2))| {
        let conditions = Conditions { required, bonuses, excluded, literal: Vec::new() };
        let documents = Vec::from_iter(conditions.matching(index.size));
        let scores = conditions.scores(&documents, &|it: &Postings| index.rarity(it.count));
        let expected = by_tantivy(&index, &conditions);
        prop_assert_eq!(documents.len(), expected.len());
        for (document, score) in documents.into_iter().zip(scores) {
            let expected = expected[&index.numbers(document).0];
            prop_assert!((score - expected).abs() < 1e-3, "{} and {}", score, expected);
        }
    });
}
