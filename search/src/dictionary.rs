//! Finds the words of an index that equal a typed word, begin with it, or differ by typos. Each
//! comes with its number of documents.

use crate::error::SearchError;
use crate::postings::TextIndex;
use quick_cache::sync::Cache;
use std::collections::BTreeMap;
use tantivy::Term;
use tantivy::query::{DfaWrapper, FuzzyTermQuery};
use tantivy::schema::Field;

/// Most results of a search for typos that is cached.
const CACHED_WORDS: usize = 16;

/// Cache of the words that are near a typed one. Each step of a relaxed query asks for them again.
pub(crate) type NearWords = Cache<(Term, Typos), Vec<(String, u64)>>;

/// Ways to correct one typed word. Each is prepared once for all fields, if one needs it.
#[derive(Default)]
pub(crate) struct Corrections {
    /// Automata for words with one typo, for words that begin so, and for words with two typos.
    automata: [Option<DfaWrapper>; 3],
}

impl Corrections {
    fn automaton(&mut self, term: Term, typos: Typos) -> Result<&DfaWrapper, SearchError> {
        Ok(match &mut self.automata[typos as usize] {
            Some(known) => known,
            empty => empty.insert(
                match typos {
                    Typos::One => FuzzyTermQuery::new(term, 1, true),
                    Typos::OneInPrefix => FuzzyTermQuery::new_prefix(term, 1, true),
                    Typos::Two => FuzzyTermQuery::new(term, 2, true),
                }
                .automaton()?,
            ),
        })
    }
}

/// Largest difference between a typed word and a word that it may mean.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Typos {
    One,
    OneInPrefix,
    Two,
}

impl TextIndex {
    /// Returns the word if the field contains it. For several words, the field must contain each of
    /// them.
    pub(crate) fn exactly(
        &self,
        field: Field,
        text: &str,
    ) -> Result<Vec<(String, u64)>, SearchError> {
        let mut fewest = u64::MAX;
        for word in text.split(' ') {
            fewest = fewest.min(self.postings(field, word)?.count);
            if fewest == 0 {
                return Ok(Vec::new());
            }
        }
        Ok(vec![(text.to_owned(), fewest)])
    }

    /// Returns the words of one field with this prefix, the most common first.
    pub(crate) fn beginning(
        &self,
        field: Field,
        typed: &str,
    ) -> Result<Vec<(String, u64)>, SearchError> {
        // No byte in UTF-8 has the highest value. So the last byte plus 1 ends the range.
        let mut end = typed.as_bytes().to_vec();
        if let Some(last) = end.last_mut() {
            *last += 1;
        }
        let mut words = BTreeMap::new();
        for segment in self.searcher.segment_readers() {
            let inverted = segment.inverted_index(field)?;
            let mut stream = inverted.terms().range().ge(typed).lt(&end).into_stream()?;
            while stream.advance() {
                count(&mut words, stream.key(), stream.value().doc_freq);
            }
        }
        let mut words: Vec<_> = words.into_iter().collect();
        words.sort_by_key(|(_, documents)| std::cmp::Reverse(*documents));
        Ok(words)
    }

    /// Returns the words of one field that have at most these typos. Those with the same first
    /// letter come first, then the most common.
    pub(crate) fn near(
        &self,
        field: Field,
        typed: &str,
        typos: Typos,
        corrections: &mut Corrections,
    ) -> Result<Vec<(String, u64)>, SearchError> {
        let key = (Term::from_field_text(field, typed), typos);
        if let Some(known) = self.near_words.get(&key) {
            return Ok(known);
        }
        let automaton = corrections.automaton(key.0.clone(), typos)?;
        let mut words = BTreeMap::new();
        for segment in self.searcher.segment_readers() {
            let inverted = segment.inverted_index(field)?;
            let mut stream = inverted.terms().search(automaton).into_stream()?;
            while stream.advance() {
                count(&mut words, stream.key(), stream.value().doc_freq);
            }
        }
        let first = typed.chars().next();
        let mut words: Vec<_> = words.into_iter().collect();
        words.sort_by_key(|(word, documents)| {
            (word.chars().next() != first, std::cmp::Reverse(*documents))
        });
        if words.len() <= CACHED_WORDS {
            self.near_words.insert(key, words.clone());
        }
        Ok(words)
    }
}

fn count(words: &mut BTreeMap<String, u64>, word: &[u8], documents: u32) {
    if let Ok(word) = std::str::from_utf8(word) {
        *words.entry(word.to_owned()).or_default() += u64::from(documents);
    }
}
