//! Writer of the search index. It replaces and removes restaurants, commits changes, and rebuilds
//! the whole index.

use crate::doc::RestaurantDoc;
use crate::error::SearchError;
use crate::index::{MenuIndex, Shared, Texts, VersionedWeights, View};
use crate::nearby::Location;
use crate::postings::TextIndex;
use crate::query::Weights;
use crate::schema::{DishFields, RestaurantFields};
use crate::suggest::{PhraseBook, Phrases};
use arc_swap::ArcSwap;
use std::collections::HashMap;
use std::hash::BuildHasher;
use std::sync::Arc;
use tantivy::indexer::{IndexWriterOptions, LogMergePolicy};
use tantivy::schema::{Field, Schema};
use tantivy::{Index, IndexReader, IndexWriter, ReloadPolicy, Term};

/// Number of segments of similar size that are merged into one.
const MERGE_SEGMENTS: usize = 4;
/// Share of removed documents from which a segment is rewritten. Until then their words still
/// affect the scores.
const MERGE_REMOVED_SHARE: f32 = 0.2;

/// Settings of the index.
#[derive(Clone, Debug, PartialEq)]
pub struct Settings {
    /// Memory that each of the two indexes may use before it writes a segment, in bytes. Tantivy
    /// requires at least 15 MB, which is the default.
    pub writer_bytes: usize,
    /// Weights of matches, until [`MenuIndex::weigh`] changes them.
    pub weights: Weights,
}

impl Default for Settings {
    fn default() -> Self {
        Self { writer_bytes: 15_000_000, weights: Weights::default() }
    }
}

/// Writer of the index. There is only one, and its changes are visible only after a commit.
///
/// A commit takes some milliseconds and a rebuild seconds. Call both where blocking is allowed.
pub struct MenuWriter {
    settings: Settings,
    shared: Arc<Shared>,
    generation: Generation,
}

impl std::fmt::Debug for MenuWriter {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("MenuWriter").field("settings", &self.settings).finish_non_exhaustive()
    }
}

impl MenuIndex {
    /// Creates an empty index in memory, and its writer.
    ///
    /// # Errors
    /// [`SearchError::Broken`] if the settings are out of range or threads cannot be started.
    pub fn in_memory(settings: Settings) -> Result<(Self, MenuWriter), SearchError> {
        let mut generation = Generation::empty(&settings)?;
        let view = ArcSwap::from_pointee(generation.view(0)?);
        let phrases = ArcSwap::from_pointee(Phrases::default());
        let weighed = VersionedWeights { version: 0, weights: settings.weights.clone() };
        let weighed = ArcSwap::from_pointee(weighed);
        let shared = Arc::new(Shared { view, phrases, weighed });
        let writer = MenuWriter { settings, shared: Arc::clone(&shared), generation };
        Ok((Self { shared }, writer))
    }
}

impl MenuWriter {
    /// Adds a restaurant with its menu, and replaces its previous version.
    ///
    /// # Errors
    /// [`SearchError::Broken`].
    pub fn replace_restaurant(&mut self, restaurant: &RestaurantDoc) -> Result<(), SearchError> {
        self.generation.replace(restaurant)
    }

    /// Removes a restaurant and its dishes, by its number.
    pub fn remove_restaurant(&mut self, number: u32) {
        self.generation.remove(number);
    }

    /// Makes all changes visible. `covers` is the index of the last log entry whose changes the
    /// caller has passed on. Answers contain it. It is updated even if there are no changes to
    /// commit.
    ///
    /// # Errors
    /// [`SearchError::Broken`]; the previous state stays visible.
    pub fn commit(&mut self, covers: u64) -> Result<(), SearchError> {
        let view = self.generation.view(covers)?;
        self.shared.view.store(Arc::new(view));
        Ok(())
    }

    /// Updates the suggestions with all changes. It is separate from [`commit`](Self::commit),
    /// because it sorts all phrases of the city, and few changes add a new one. Call it after an
    /// import, and at regular intervals.
    pub fn refresh_suggestions(&mut self) {
        self.shared.phrases.store(Arc::new(self.generation.phrases.phrases()));
    }

    /// Fills a new index with all restaurants, and then replaces the old one, which answers queries
    /// until then. Changes without a commit are lost.
    ///
    /// # Errors
    /// [`SearchError::Broken`]; the old index stays.
    pub fn rebuild(
        &mut self,
        restaurants: impl IntoIterator<Item = RestaurantDoc>,
        covers: u64,
    ) -> Result<(), SearchError> {
        let mut next = Generation::empty(&self.settings)?;
        for restaurant in restaurants {
            next.replace(&restaurant)?;
        }
        let view = next.view(covers)?;
        let phrases = next.phrases.phrases();
        self.generation = next;
        self.shared.view.store(Arc::new(view));
        self.shared.phrases.store(Arc::new(phrases));
        Ok(())
    }
}

/// Indexes of restaurants and of dishes, with the numbers of the restaurants in them. A rebuild
/// creates new ones.
struct Generation {
    restaurants: SectionIndex,
    restaurant_fields: RestaurantFields,
    dishes: SectionIndex,
    dish_fields: DishFields,
    locations: Arc<Vec<Location>>,
    /// Hash of the texts in the index of restaurants, by number. A change of only the menu does not
    /// write that index.
    profiles: HashMap<u32, u64>,
    phrases: PhraseBook,
}

impl Generation {
    fn empty(settings: &Settings) -> Result<Self, SearchError> {
        let (restaurant_schema, restaurant_fields) = RestaurantFields::schema();
        let (dish_schema, dish_fields) = DishFields::schema();
        Ok(Self {
            restaurants: SectionIndex::in_memory(
                restaurant_schema,
                restaurant_fields.indexed(),
                settings,
            )?,
            restaurant_fields,
            dishes: SectionIndex::in_memory(dish_schema, dish_fields.indexed(), settings)?,
            dish_fields,
            locations: Arc::default(),
            profiles: HashMap::new(),
            phrases: PhraseBook::default(),
        })
    }

    fn replace(&mut self, restaurant: &RestaurantDoc) -> Result<(), SearchError> {
        let number = restaurant.number;
        let location = Location { id: restaurant.id, place_m: restaurant.place_m };
        if self.locations.get(number as usize) != Some(&location) {
            // The list is copied only if a query still reads the old one.
            let locations = Arc::make_mut(&mut self.locations);
            let count = locations.len().max(number as usize + 1);
            locations.resize(count, location);
            locations[number as usize] = location;
        }
        let RestaurantDoc { name, cuisines, area, .. } = restaurant;
        let profile = self.profiles.hasher().hash_one((name, cuisines, area));
        if self.profiles.get(&number) != Some(&profile) {
            self.restaurants.remove(self.restaurant_fields.restaurant, number);
            self.restaurants.add(self.restaurant_fields.document(restaurant))?;
            self.profiles.insert(number, profile);
        }
        self.dishes.remove(self.dish_fields.restaurant, number);
        for document in self.dish_fields.documents(restaurant) {
            self.dishes.add(document)?;
        }
        self.phrases.replace(restaurant);
        Ok(())
    }

    fn remove(&mut self, number: u32) {
        self.profiles.remove(&number);
        self.restaurants.remove(self.restaurant_fields.restaurant, number);
        self.dishes.remove(self.dish_fields.restaurant, number);
        self.phrases.remove(number);
    }

    /// Commits both indexes and returns the new state for readers.
    fn view(&mut self, covers: u64) -> Result<View, SearchError> {
        self.restaurants.commit()?;
        self.dishes.commit()?;
        let texts = Texts {
            restaurants: Arc::clone(&self.restaurants.committed),
            dishes: Arc::clone(&self.dishes.committed),
        };
        Ok(View { texts, locations: Arc::clone(&self.locations), covers })
    }
}

/// One of the two indexes, for restaurants or for dishes, with its writer and its reader.
struct SectionIndex {
    writer: IndexWriter,
    reader: IndexReader,
    /// Fields with the words of menus, and the field of concepts.
    fields: (Vec<Field>, Field),
    /// Version of the last commit.
    committed: Arc<TextIndex>,
    /// Whether there are changes since the last commit.
    dirty: bool,
}

impl SectionIndex {
    fn in_memory(
        schema: Schema,
        fields: (Vec<Field>, Field),
        settings: &Settings,
    ) -> Result<Self, SearchError> {
        let index = Index::create_in_ram(schema);
        // One thread for each index, because more would slow down queries.
        let options = IndexWriterOptions::builder()
            .memory_budget_per_thread(settings.writer_bytes)
            .num_worker_threads(1)
            .num_merge_threads(1)
            .build();
        let writer = index.writer_with_options(options)?;
        let mut merging = LogMergePolicy::default();
        merging.set_min_num_segments(MERGE_SEGMENTS);
        merging.set_del_docs_ratio_before_merge(MERGE_REMOVED_SHARE);
        writer.set_merge_policy(Box::new(merging));
        // Reloaded manually, so that a commit is visible when it returns.
        let reader: IndexReader =
            index.reader_builder().reload_policy(ReloadPolicy::Manual).try_into()?;
        let committed = Arc::new(TextIndex::of(reader.searcher(), fields.clone())?);
        Ok(Self { writer, reader, fields, committed, dirty: false })
    }

    fn add(&mut self, document: tantivy::TantivyDocument) -> Result<(), SearchError> {
        self.dirty = true;
        self.writer.add_document(document)?;
        Ok(())
    }

    fn remove(&mut self, field: Field, number: u32) {
        self.dirty = true;
        self.writer.delete_term(Term::from_field_u64(field, number.into()));
    }

    fn commit(&mut self) -> Result<(), SearchError> {
        if self.dirty {
            self.writer.commit()?;
            self.reader.reload()?;
            self.committed = Arc::new(TextIndex::of(self.reader.searcher(), self.fields.clone())?);
        }
        self.dirty = false;
        Ok(())
    }
}
