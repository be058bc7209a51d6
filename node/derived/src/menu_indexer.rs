//! Updates the search index when restaurants or menus change. Each changed restaurant is read from
//! the database as a whole.

use crate::lists::cards::{Cards, all_words, categories};
use crate::lists::kitchens::Kitchens;
use domain::ids::RestaurantId;
use search::{DishDoc, MenuIndex, MenuWriter, RestaurantDoc, SearchError, Settings};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;
use std::time::{Duration, Instant};
use storage::Reader;

/// Maximum number of restaurants in one update of the search index. So the first ones of a large
/// import can be found early.
const RESTAURANTS_A_COMMIT: usize = 500;
/// Number of restaurants from which suggestions are not updated with each change. An update sorts
/// all phrases of the city.
const SUGGESTED_AT_ONCE_BELOW: usize = 500;
/// Shortest time between two updates of the suggestions in a larger city.
const SUGGEST_EVERY: Duration = Duration::from_secs(5);

/// Writes the search index of this node. There is no other writer.
pub struct MenuIndexer {
    reader: Reader,
    writer: MenuWriter,
    /// Restaurants in memory, which also get the search result entries of their dishes.
    kitchens: Arc<Kitchens>,
    language: String,
    /// True if texts changed since the last update of the suggestions.
    has_new_words: bool,
    /// Time of the last update of the suggestions. `None` before the first one.
    suggested: Option<Instant>,
    /// Hash of the document that the index contains for each restaurant. A restaurant whose
    /// document is unchanged, for example after a new price, is not indexed again.
    indexed: BTreeMap<RestaurantId, u64>,
}

impl fmt::Debug for MenuIndexer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "MenuIndexer({} restaurants)", self.indexed.len())
    }
}

impl MenuIndexer {
    /// Creates an empty index and its writer. The search result entries of dishes are stored in
    /// `kitchens`, in this language if the menu has it.
    ///
    /// # Errors
    /// If the index cannot be created.
    pub fn new(
        reader: Reader,
        kitchens: &Arc<Kitchens>,
        language: &str,
    ) -> Result<(MenuIndex, Self), SearchError> {
        let (index, writer) = MenuIndex::in_memory(Settings::default())?;
        let (kitchens, language) = (Arc::clone(kitchens), language.to_owned());
        let (indexed, has_new_words, suggested) = (BTreeMap::new(), false, None);
        Ok((index, Self { reader, writer, kitchens, language, has_new_words, suggested, indexed }))
    }

    /// Makes the indexer write each restaurant again at its next change, as if none had been
    /// indexed.
    pub fn forget(&mut self) {
        self.indexed.clear();
    }

    /// Indexes these restaurants. Afterwards searches include all changes up to the log entry
    /// `covers`.
    pub fn commit(&mut self, changed: BTreeSet<RestaurantId>, covers: u64) {
        let changed = changed.into_iter().filter_map(|id| Some((self.kitchens.number(id)?, id)));
        let mut changed: Vec<_> = changed.collect();
        // Searches read restaurants in the order of their numbers.
        changed.sort_unstable();
        for some in changed.chunks(RESTAURANTS_A_COMMIT) {
            for (number, id) in some.iter().copied() {
                match self.index(number, id) {
                    Ok(changed) => self.has_new_words |= changed,
                    Err(error) => tracing::error!(%id, %error, "a restaurant cannot be indexed"),
                }
            }
            self.write(covers);
        }
        self.kitchens.set_levels();
        if self.indexed.len() < SUGGESTED_AT_ONCE_BELOW || self.suggested.is_none() {
            self.suggest();
        }
    }

    /// Returns true if texts have changed since the last [`Self::suggest`].
    pub(crate) fn has_new_words(&self) -> bool {
        self.has_new_words
    }

    /// Returns whether [`Self::suggest`] should be called now.
    pub(crate) fn are_suggestions_due(&self) -> bool {
        self.has_new_words && self.suggested.is_none_or(|last| last.elapsed() >= SUGGEST_EVERY)
    }

    /// Updates the suggestions, if texts have changed.
    pub fn suggest(&mut self) {
        if std::mem::take(&mut self.has_new_words) {
            self.writer.refresh_suggestions();
            self.suggested = Some(Instant::now());
        }
    }

    fn write(&mut self, covers: u64) {
        if let Err(error) = self.writer.commit(covers) {
            tracing::error!(%error, "the search index cannot be committed");
        }
    }

    /// Indexes one restaurant. Returns whether the index changed.
    fn index(&mut self, number: u32, id: RestaurantId) -> Result<bool, IndexError> {
        // Read before the database, so that the menu includes at least the changes that it counts.
        let Some(kitchen) = self.kitchens.kitchen(id) else { return Ok(false) };
        let view = self.reader.view();
        let sells = view.restaurant(id)?.filter(|restaurant| restaurant.is_listed());
        let Some(restaurant) = sells else {
            self.writer.remove_restaurant(number);
            return Ok(self.indexed.remove(&id).is_some());
        };
        let menu = view.menu_graph(id)?;
        let before = kitchen.cards_so_far();
        let stocks = view.stock_of_restaurant(id)?;
        let cards = Cards::new(
            menu.as_ref(),
            &stocks,
            &self.language,
            self.kitchens.slug.as_deref(),
            before.map(|cards| &**cards),
        );
        let dishes = menu.iter().flat_map(|menu| menu.dishes.iter());
        let categories = categories(menu.as_ref());
        // Sold-out dishes are found and shown as sold out. Hidden dishes are not found.
        let dishes = dishes.filter_map(|dish| {
            let number = cards.number(dish.id).filter(|number| cards.get(*number).is_some())?;
            let (name, description) = (all_words(&dish.title), all_words(&dish.description));
            let category = categories.get(&dish.id).copied().map(all_words).unwrap_or_default();
            Some(DishDoc { number, name, description, category })
        });
        let document = RestaurantDoc {
            number,
            id,
            name: restaurant.profile.name.clone(),
            cuisines: restaurant.profile.cuisines.clone(),
            area: restaurant.profile.address.clone(),
            place_m: self
                .kitchens
                .area
                .metres(restaurant.profile.position)
                .map(|m| m.round() as i32),
            dishes: dishes.collect(),
        };
        self.kitchens.put_cards(id, cards, kitchen.menu_changes);
        let mut words = DefaultHasher::new();
        document.hash(&mut words);
        let words = words.finish();
        if self.indexed.get(&id) == Some(&words) {
            return Ok(false);
        }
        self.writer.replace_restaurant(&document)?;
        self.indexed.insert(id, words);
        Ok(true)
    }
}

#[derive(Debug, thiserror::Error)]
enum IndexError {
    #[error(transparent)]
    Storage(#[from] storage::Error),
    #[error(transparent)]
    Search(#[from] SearchError),
}
