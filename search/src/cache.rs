//! Cache of the matches of queries, which outlives small changes of menus.
//!
//! Matches stay valid after a commit if none of the changed restaurants was among them, and if the
//! query finds nothing in a small index of only these restaurants. Their scores then still use the
//! earlier frequencies of words. So the cache is replaced when a hundredth of the city has changed.

use crate::collect::Matches;
use crate::doc::RestaurantDoc;
use crate::error::SearchError;
use crate::index::Texts;
use crate::postings::TextIndex;
use crate::schema::{DishFields, RestaurantFields};
use quick_cache::Weighter;
use quick_cache::sync::Cache;
use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};
use tantivy::directory::RamDirectory;
use tantivy::schema::Schema;
use tantivy::{Index, IndexReader, ReloadPolicy, TantivyDocument};

/// Number of restaurants in the index for each one that may change before the cache is replaced.
const RESTAURANTS_A_CHANGE: u64 = 100;
/// Maximum number of changes of restaurants before the cache is replaced, however large the city.
pub(crate) const MAX_CHANGES: usize = 50;
/// Memory with which the writer of a commit's small index begins, in bytes.
const COMMIT_INDEX_BYTES: usize = 200_000;

/// Cache of the matches of earlier queries. The key contains the text of the query, or the
/// words of the index that it has come to mean.
pub(crate) type MatchCache = Cache<Vec<u8>, CachedMatches, Bytes>;

/// Matches of a query, with the version of the index for which they are known to be right.
#[derive(Clone, Debug)]
pub(crate) struct CachedMatches {
    /// Number of commits between the creation of the cache and that version.
    pub(crate) commits: usize,
    pub(crate) matches: Arc<Matches>,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Bytes;

impl Weighter<Vec<u8>, CachedMatches> for Bytes {
    fn weight(&self, key: &Vec<u8>, cached: &CachedMatches) -> u64 {
        (key.capacity() + cached.matches.bytes()) as u64
    }
}

/// Creates an empty cache of this size in bytes.
pub(crate) fn empty_cache(bytes: u64) -> Arc<MatchCache> {
    // A typical query has several hundred matches.
    let questions = (bytes / 8_192).clamp(1, 4_096) as usize;
    Arc::new(Cache::with_weighter(questions, bytes, Bytes))
}

/// Returns whether a cache may still be used after this many changes in a city of this many
/// restaurants.
pub(crate) fn outlives(changes: usize, restaurants: u64) -> bool {
    changes <= MAX_CHANGES && changes as u64 * RESTAURANTS_A_CHANGE <= restaurants
}

/// The restaurants that one commit has changed.
pub(crate) struct Commit {
    /// New version of each restaurant, by its number. `None` for a removed one.
    pub(crate) changed: BTreeMap<u32, Option<RestaurantDoc>>,
    texts: OnceLock<Texts>,
}

impl Commit {
    pub(crate) fn of(changed: BTreeMap<u32, Option<RestaurantDoc>>) -> Self {
        Self { changed, texts: OnceLock::new() }
    }

    /// Returns whether the commit has changed the restaurant with this number.
    pub(crate) fn has(&self, number: u32) -> bool {
        self.changed.contains_key(&number)
    }

    /// Indexes of only the changed restaurants. The first query that needs them builds them.
    pub(crate) fn texts(&self) -> Result<&Texts, SearchError> {
        if let Some(texts) = self.texts.get() {
            return Ok(texts);
        }
        let changed = || self.changed.values().flatten();
        let (schema, restaurant_fields) = RestaurantFields::schema();
        let restaurants = small_index(schema, changed().map(|it| restaurant_fields.document(it)))?;
        let (schema, dish_fields) = DishFields::schema();
        let dishes = small_index(schema, changed().flat_map(|it| dish_fields.documents(it)))?;
        Ok(self.texts.get_or_init(|| Texts { restaurants, restaurant_fields, dishes, dish_fields }))
    }
}

/// Builds an index on the calling thread.
fn small_index(
    schema: Schema,
    documents: impl Iterator<Item = TantivyDocument>,
) -> Result<Arc<TextIndex>, SearchError> {
    let builder = Index::builder().schema(schema);
    let mut writer =
        builder.single_segment_index_writer(RamDirectory::create(), COMMIT_INDEX_BYTES)?;
    for document in documents {
        writer.add_document(document)?;
    }
    let reader = writer.finalize()?.reader_builder().reload_policy(ReloadPolicy::Manual);
    let reader: IndexReader = reader.try_into()?;
    TextIndex::of(reader.searcher()).map(Arc::new)
}

#[cfg(test)]
mod tests;
