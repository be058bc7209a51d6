//! Lists the words of one version of an index, and finds those that equal a typed word, begin with
//! it, or differ by typos.
//!
//! Tantivy has a dictionary for each field of each segment. This one joins them, so that a query
//! looks each word up once.

use crate::error::SearchError;
use crate::meaning::{Mistyped, Shape};
use crate::postings::Decoded;
use crate::schema::TEXT_FIELDS;
use tantivy::Searcher;
use tantivy::schema::Field;

/// Word of the menus.
#[derive(Debug)]
pub(crate) struct Entry {
    pub(crate) text: Box<str>,
    /// Number of documents with the word in each field. It includes removed ones until their
    /// segment is rewritten.
    pub(crate) counts: [u32; TEXT_FIELDS],
    pub(crate) lists: [Decoded; TEXT_FIELDS],
}

impl Entry {
    /// Number of documents that contain the word, in the field where it is most common.
    pub(crate) fn documents(&self) -> u32 {
        self.counts.into_iter().max().unwrap_or(0)
    }
}

/// All words of an index, sorted.
#[derive(Debug)]
pub(crate) struct Dictionary {
    words: Vec<Entry>,
    /// Shape of each word. They lie apart from the words, since a search for typos reads them all.
    shapes: Vec<Shape>,
}

impl Dictionary {
    pub(crate) fn of(searcher: &Searcher, fields: &[Field]) -> Result<Self, SearchError> {
        let mut found: Vec<(Box<str>, usize, u32)> = Vec::new();
        for (place, field) in fields.iter().enumerate() {
            for segment in searcher.segment_readers() {
                let inverted = segment.inverted_index(*field)?;
                let mut stream = inverted.terms().stream()?;
                while let Some((word, list)) = stream.next() {
                    found.push((String::from_utf8_lossy(word).into(), place, list.doc_freq));
                }
            }
        }
        found.sort();
        let mut words: Vec<Entry> = Vec::new();
        for same in found.chunk_by_mut(|one, next| one.0 == next.0) {
            let mut counts = [0; TEXT_FIELDS];
            same.iter().for_each(|(_, place, count)| counts[*place] += count);
            let text = std::mem::take(&mut same[0].0);
            words.push(Entry { text, counts, lists: Default::default() });
        }
        let shapes = words.iter().map(|word| Shape::of(&word.text)).collect();
        Ok(Self { words, shapes })
    }

    pub(crate) fn get(&self, word: &str) -> Option<&Entry> {
        let place = self.words.binary_search_by(|entry| (*entry.text).cmp(word)).ok()?;
        self.words.get(place)
    }

    /// Returns the words with this prefix.
    pub(crate) fn beginning(&self, typed: &str) -> &[Entry] {
        let later = &self.words[self.words.partition_point(|entry| &*entry.text < typed)..];
        &later[..later.partition_point(|entry| entry.text.starts_with(typed))]
    }

    /// Returns the words that a mistyped one may mean, each with the cost of the correction.
    pub(crate) fn near<'a>(&'a self, typed: &Mistyped) -> impl Iterator<Item = (&'a Entry, u32)> {
        let alike = self.shapes.iter().zip(&self.words).filter(|(shape, _)| typed.may_be(**shape));
        alike.filter_map(|(_, entry)| Some((entry, typed.cost(&entry.text)?)))
    }
}
