//! Reads the documents of each word from one version of an index.
//!
//! Documents are numbered through all segments, so a query works on plain sorted lists. The list of
//! a word is decoded at its first use, and lives as long as that version.

use crate::bits::Bits;
use crate::concept_words::ConceptWord;
use crate::dictionary::{Dictionary, Entry};
use crate::error::SearchError;
use crate::schema::{DISH, RESTAURANT, TEXT_FIELDS};
use std::sync::OnceLock;
use tantivy::query::Bm25StatisticsProvider;
use tantivy::schema::{Field, IndexRecordOption};
use tantivy::{Searcher, Term};

/// Constants of BM25: how soon repeats of a word stop counting, and how much a long text loses.
const SATURATION: f32 = 1.2;
const LENGTH_SHARE: f32 = 0.75;
/// A word counts as common if more than one in so many documents has it.
const COMMON_ONE_IN: usize = 64;

/// List of a word that no document has.
static NOWHERE: Postings = Postings { documents: Vec::new(), scores: Vec::new(), bits: None };

/// Documents that contain one word in one field.
#[derive(Debug, Default)]
pub(crate) struct Postings {
    /// Numbers of the documents that are not removed, in rising order.
    pub(crate) documents: Vec<u32>,
    /// Score of the word in each of these documents, without its rarity.
    pub(crate) scores: Vec<f32>,
    /// The same documents as a set. `None` unless the word is common.
    pub(crate) bits: Option<Bits>,
}

/// List of a word, once a query has asked for it.
pub(crate) type Decoded = OnceLock<Box<Postings>>;

/// Restaurant and dish that a document describes.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Owner {
    pub(crate) restaurant: u32,
    /// Number of the dish in its restaurant. 0 in the index of restaurants.
    pub(crate) dish: u32,
    /// Number of the next document that belongs to another restaurant.
    pub(crate) end: u32,
}

/// One version of the index of restaurants or of dishes.
pub(crate) struct TextIndex {
    pub(crate) searcher: Searcher,
    /// Owner of each document, including removed ones.
    pub(crate) owners: Vec<Owner>,
    pub(crate) dictionary: Dictionary,
    /// Fields with the words of menus, at most [`TEXT_FIELDS`].
    texts: Vec<Field>,
    concept_field: Field,
    concepts: Vec<Decoded>,
}

impl TextIndex {
    pub(crate) fn of(
        searcher: Searcher,
        (texts, concept_field): (Vec<Field>, Field),
    ) -> Result<Self, SearchError> {
        assert!(texts.len() <= TEXT_FIELDS, "an entry of the dictionary has room for each field");
        let (owners, dictionary) = (owners(&searcher)?, Dictionary::of(&searcher, &texts)?);
        let concepts = std::iter::repeat_with(OnceLock::new).take(ConceptWord::count()).collect();
        Ok(Self { searcher, owners, dictionary, texts, concept_field, concepts })
    }

    /// Number of documents, including removed ones.
    pub(crate) fn size(&self) -> usize {
        self.owners.len()
    }

    /// Returns the documents that contain a word in the field with this position.
    pub(crate) fn postings<'a>(
        &'a self,
        place: usize,
        word: Option<&'a Entry>,
    ) -> Result<&'a Postings, SearchError> {
        let Some(word) = word.filter(|word| word.counts[place] > 0) else { return Ok(&NOWHERE) };
        decoded(&word.lists[place], || self.read(self.texts[place], &word.text))
    }

    /// Returns the documents that have a concept.
    pub(crate) fn concept(&self, word: ConceptWord) -> Result<&Postings, SearchError> {
        decoded(&self.concepts[word.number()], || self.read_concept(&word.to_string()))
    }

    /// Decodes the list of any word in the field of concepts.
    pub(crate) fn read_concept(&self, word: &str) -> Result<Postings, SearchError> {
        // Concepts have fixed scores.
        Ok(Postings { scores: Vec::new(), ..self.read(self.concept_field, word)? })
    }

    fn read(&self, field: Field, word: &str) -> Result<Postings, SearchError> {
        let term = Term::from_field_text(field, word);
        let count = self.searcher.doc_freq(&term)? as usize;
        let (mut documents, mut scores) = (Vec::with_capacity(count), Vec::with_capacity(count));
        let usual_length = self.searcher.total_num_tokens(field)? as f32 / self.size() as f32;
        let mut first = 0;
        for segment in self.searcher.segment_readers() {
            let inverted = segment.inverted_index(field)?;
            let mut found = inverted.read_block_postings(&term, IndexRecordOption::WithFreqs)?;
            let lengths = segment.get_fieldnorms_reader(field)?;
            while let Some(block) = found.as_mut().filter(|block| block.block_len() > 0) {
                let all = block.docs().iter().zip(block.freqs());
                for (document, times) in all.filter(|(it, _)| !segment.is_deleted(**it)) {
                    documents.push(first + document);
                    scores.push(score(*times, lengths.fieldnorm(*document) as f32 / usual_length));
                }
                block.advance();
            }
            first += segment.max_doc();
        }
        let is_common = documents.len() * COMMON_ONE_IN > self.size();
        let bits = is_common.then(|| Bits::of(self.size(), &documents));
        Ok(Postings { documents, scores, bits })
    }

    /// Returns the factor for the scores of a word that this many documents contain.
    pub(crate) fn rarity(&self, count: u32) -> f32 {
        let others = self.size().saturating_sub(count as usize);
        (1.0 + (others as f32 + 0.5) / (count as f32 + 0.5)).ln()
    }

    /// Returns the approximate size in memory, in bytes.
    pub(crate) fn bytes(&self) -> u64 {
        let own = size_of_val(&*self.owners) + size_of_val(self.dictionary.beginning(""));
        let of_tantivy = self.searcher.space_usage().map_or(0, |it| it.total().get_bytes());
        of_tantivy + (own + self.decoded_bytes().sum::<usize>()) as u64
    }

    /// Returns the size in bytes of each list that is decoded.
    pub(crate) fn decoded_bytes(&self) -> impl Iterator<Item = usize> {
        let words = self.dictionary.beginning("").iter().flat_map(|word| &word.lists);
        words.chain(&self.concepts).filter_map(OnceLock::get).map(|list| {
            let bits = list.bits.as_ref().map_or(0, |_| self.size() / 8);
            size_of_val(&*list.documents) + size_of_val(&*list.scores) + bits
        })
    }
}

fn decoded(
    list: &Decoded,
    read: impl FnOnce() -> Result<Postings, SearchError>,
) -> Result<&Postings, SearchError> {
    if let Some(known) = list.get() {
        return Ok(known);
    }
    let new = Box::new(read()?);
    Ok(list.get_or_init(|| new))
}

fn owners(searcher: &Searcher) -> Result<Vec<Owner>, SearchError> {
    let mut all = Vec::new();
    for segment in searcher.segment_readers() {
        let columns = segment.fast_fields();
        let restaurants = columns.u64(RESTAURANT)?.first_or_default_col(0);
        let dishes = columns.column_opt::<u64>(DISH)?.map(|it| it.first_or_default_col(0));
        all.extend((0..segment.max_doc()).map(|document| Owner {
            restaurant: restaurants.get_val(document) as u32,
            dish: dishes.as_ref().map_or(0, |dishes| dishes.get_val(document) as u32),
            end: 0,
        }));
    }
    let mut end = 0;
    for menu in all.chunk_by_mut(|one, next| one.restaurant == next.restaurant) {
        end += menu.len() as u32;
        menu.iter_mut().for_each(|owner| owner.end = end);
    }
    Ok(all)
}

/// Returns the score of a word that occurs so many times in a text. A usual text has the length 1.
fn score(times: u32, length: f32) -> f32 {
    let times = times as f32;
    (1.0 + SATURATION) * times / (times + SATURATION * (1.0 - LENGTH_SHARE + LENGTH_SHARE * length))
}
