//! Reads the documents of each word from one version of an index, and keeps them decoded.
//!
//! Texts rarely repeat, but their words do. Documents are numbered through all segments, so a query
//! works on plain sorted lists.

use crate::dictionary::NearWords;
use crate::error::SearchError;
use crate::schema::{DISH, RESTAURANT};
use quick_cache::sync::{Cache, DefaultLifecycle};
use quick_cache::{DefaultHashBuilder, OptionsBuilder, Weighter};
use std::mem::size_of;
use std::sync::Arc;
use tantivy::columnar::ColumnValues;
use tantivy::query::Bm25StatisticsProvider;
use tantivy::schema::{Field, IndexRecordOption};
use tantivy::{Searcher, SegmentReader, Term};

/// Constants of BM25: how soon repeats of a word stop counting, and how much a long text loses.
const SATURATION: f32 = 1.2;
const LENGTH_SHARE: f32 = 0.75;
/// Size of the cache in bytes: for each document, and at least.
const BYTES_A_DOCUMENT: u64 = 128;
const LEAST_BYTES: u64 = 1 << 20;
/// Number of parts of the cache. With more, the list of a common word would not fit into one.
const SHARDS: usize = 2;
/// Number of words for which the cache is laid out.
const WORDS: usize = 16_384;
/// Cached searches for typos for each document, so that a small index stays small.
const NEAR_WORDS_A_DOCUMENT: usize = 4;

/// Documents that contain one word in one field.
#[derive(Debug)]
pub(crate) struct Postings {
    pub(crate) term: Term,
    /// Number of documents, including removed ones until their segment is rewritten.
    pub(crate) count: u64,
    /// Numbers of the documents that are not removed, in rising order.
    pub(crate) documents: Vec<u32>,
    /// Score of the word in each of these documents, without its rarity.
    pub(crate) scores: Vec<f32>,
}

#[derive(Clone, Copy, Debug)]
struct Bytes;

impl Weighter<Term, Arc<Postings>> for Bytes {
    fn weight(&self, term: &Term, postings: &Arc<Postings>) -> u64 {
        let lists = postings.documents.capacity() * (size_of::<u32>() + size_of::<f32>());
        (2 * (size_of::<Postings>() + term.serialized_value_bytes().len()) + lists) as u64
    }
}

/// Restaurant and dish numbers of the documents in one segment.
struct Columns {
    /// Number of the segment's first document.
    first: u32,
    restaurant: Arc<dyn ColumnValues<u64>>,
    dish: Option<Arc<dyn ColumnValues<u64>>>,
}

impl Columns {
    fn open(segment: &SegmentReader, first: u32) -> Result<Self, SearchError> {
        let columns = segment.fast_fields();
        let restaurant = columns.u64(RESTAURANT)?.first_or_default_col(0);
        let dish = columns.column_opt::<u64>(DISH)?.map(|it| it.first_or_default_col(0));
        Ok(Self { first, restaurant, dish })
    }
}

/// One version of the index of restaurants or of dishes.
pub(crate) struct TextIndex {
    pub(crate) searcher: Searcher,
    /// Number of documents, including removed ones.
    pub(crate) size: u32,
    segments: Vec<Columns>,
    words: Cache<Term, Arc<Postings>, Bytes>,
    pub(crate) near_words: NearWords,
}

impl TextIndex {
    pub(crate) fn of(searcher: Searcher) -> Result<Self, SearchError> {
        let (mut segments, mut size) = (Vec::new(), 0);
        for segment in searcher.segment_readers() {
            segments.push(Columns::open(segment, size)?);
            size += segment.max_doc();
        }
        let options = OptionsBuilder::new()
            .shards(SHARDS)
            .estimated_items_capacity(WORDS)
            .weight_capacity(LEAST_BYTES.max(u64::from(size) * BYTES_A_DOCUMENT))
            .build()
            .expect("both capacities are set");
        let (hasher, lifecycle) = (DefaultHashBuilder::default(), DefaultLifecycle::default());
        let words = Cache::with_options(options, Bytes, hasher, lifecycle);
        let near_words = Cache::new(WORDS.min(size as usize * NEAR_WORDS_A_DOCUMENT));
        Ok(Self { searcher, size, segments, words, near_words })
    }

    /// Returns the documents that contain a word in a field.
    pub(crate) fn postings(&self, field: Field, word: &str) -> Result<Arc<Postings>, SearchError> {
        let term = Term::from_field_text(field, word);
        if let Some(known) = self.words.get(&term) {
            return Ok(known);
        }
        let postings = Arc::new(self.read(term.clone())?);
        self.words.insert(term, Arc::clone(&postings));
        Ok(postings)
    }

    fn read(&self, term: Term) -> Result<Postings, SearchError> {
        let (field, count) = (term.field(), self.searcher.doc_freq(&term)?);
        let mut documents = Vec::with_capacity(count as usize);
        let mut scores = Vec::with_capacity(count as usize);
        if count == 0 {
            return Ok(Postings { term, count, documents, scores });
        }
        let usual_length = self.searcher.total_num_tokens(field)? as f32 / self.size as f32;
        for (segment, columns) in self.searcher.segment_readers().iter().zip(&self.segments) {
            let inverted = segment.inverted_index(field)?;
            let found = inverted.read_block_postings(&term, IndexRecordOption::WithFreqs)?;
            let Some(mut block) = found else { continue };
            let lengths = segment.get_fieldnorms_reader(field)?;
            while block.block_len() > 0 {
                let all = block.docs().iter().zip(block.freqs());
                for (document, times) in all.filter(|(it, _)| !segment.is_deleted(**it)) {
                    documents.push(columns.first + document);
                    scores.push(score(*times, lengths.fieldnorm(*document) as f32 / usual_length));
                }
                block.advance();
            }
        }
        Ok(Postings { term, count, documents, scores })
    }

    /// Returns the factor for the scores of a word that this many documents contain.
    pub(crate) fn rarity(&self, count: u64) -> f32 {
        let others = u64::from(self.size).saturating_sub(count);
        (1.0 + (others as f32 + 0.5) / (count as f32 + 0.5)).ln()
    }

    /// Returns the numbers of a document's restaurant and dish. The dish of a restaurant is 0.
    pub(crate) fn numbers(&self, document: u32) -> (u32, u32) {
        let after = self.segments.partition_point(|segment| segment.first <= document);
        let Columns { first, restaurant, dish } = &self.segments[after - 1];
        let dish = dish.as_ref().map_or(0, |dish| dish.get_val(document - first));
        (restaurant.get_val(document - first) as u32, dish as u32)
    }
}

/// Returns the score of a word that occurs so many times in a text. A usual text has the length 1.
fn score(times: u32, length: f32) -> f32 {
    let times = times as f32;
    (1.0 + SATURATION) * times / (times + SATURATION * (1.0 - LENGTH_SHARE + LENGTH_SHARE * length))
}
